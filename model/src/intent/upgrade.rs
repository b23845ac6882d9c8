//! Upgrading a workspace to the version of this program.

use super::{Caution, EditPlan, Intent, IntentContext};
use crate::{edit::Edit, refusal::Refusal, rights::Permission};

/// Raises the workspace to this program's [version](crate::version). The plan is empty if it has that version.
///
/// # Errors
///
/// The refusals of [`Permission::Upgrade`], and [`Refusal::NeedsNewerMuster`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Upgrade;

impl Intent for Upgrade {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::Upgrade)?;
        match workspace.compatibility.version.check_writable() {
            Err(Refusal::NeedsUpgrade) => {
                let caution = (!workspace.is_only_on_this_device()).then_some(Caution::Upgrades);
                Ok(EditPlan::new(context, vec![Edit::Upgrade]).with_cautions(caution))
            }
            checked => checked.map(|()| EditPlan::default()),
        }
    }
}
