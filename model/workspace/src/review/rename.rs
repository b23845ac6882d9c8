//! Correcting the name of a workspace, member, device, assessment, scope or review.

use super::SetDue;
use crate::{
    content::edit::Edit,
    control::op::RenameTarget,
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
};

/// Corrects one name. Nothing changes if the item has it already.
///
/// # Errors
///
/// - the refusals of [`Permission::Rename`]
/// - [`Refusal::BadName`], [`Refusal::OwnName`] or [`Refusal::NameTaken`] for the name
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rename {
    /// A title or scope is renamed in all assessments of its series.
    pub of: RenameTarget,
    /// The name as typed. Only a scope may be empty.
    pub to: String,
}

impl Intent for Rename {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let of = self.of;
        workspace.may(Permission::Rename(of))?;
        if workspace.name_of(of) == Some(self.to.trim()) {
            return Ok(Changeset::default());
        }
        let to = workspace.checked_new_name(of, &self.to)?;
        Ok(Changeset::new(context, vec![Edit::Rename { of, to }]))
    }
}

/// Several corrections that are saved together or not at all.
///
/// # Errors
///
/// The first refusal of a [`Rename`], or else that of [`SetDue`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Corrections {
    /// Names of different items.
    pub names: Vec<Rename>,
    /// `None` leaves all due dates as they are.
    pub due: Option<SetDue>,
}

impl Intent for Corrections {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        Ok(self.names.prepare(context)?.then(Vec::from_iter(self.due).prepare(context)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::{
            ReviewState,
            op::{Role, Secrecy},
        },
        intent::tests::{ASSESSMENT, REVIEW, TestWorkspace, member},
    };

    fn rename(of: RenameTarget, to: &str) -> Rename {
        Rename { of, to: to.to_owned() }
    }

    #[test]
    fn a_respondent_renames_only_themselves() {
        let test = TestWorkspace::new(Role::Respondent).with_member("Jonas", Role::Owner);
        let [me, other] = [0, 1].map(|it| RenameTarget::Member(member(it)));
        let renamed = Edit::Rename { of: me, to: "Mara O.".to_owned() };
        assert_eq!(test.prepare(&rename(me, " Mara O. ")).unwrap().edits(), [renamed]);
        assert!(test.prepare(&rename(me, "Mara ")).unwrap().is_empty());
        assert!(matches!(test.prepare(&rename(me, "jonas")), Err(Refusal::NameTaken { .. })));
        for of in [other, RenameTarget::Workspace] {
            assert_eq!(
                test.prepare(&rename(of, "")),
                Err(Refusal::RoleTooLow(Permission::Rename(of)))
            );
        }
    }

    #[test]
    fn one_refused_correction_refuses_all() {
        let it = TestWorkspace::new(Role::Owner).with_review(Secrecy::Blind, ReviewState::Open);
        let prepare = |title| {
            let scope = rename(RenameTarget::Scope(ASSESSMENT), "Plant");
            let names = vec![scope, rename(RenameTarget::Review(REVIEW), title)];
            it.prepare(&Corrections { names, due: None })
        };
        assert_eq!(prepare("2027").unwrap().edits().len(), 2);
        assert!(matches!(prepare(" "), Err(Refusal::BadName { .. })));
    }
}
