//! Creating an assessment, and continuing it with another version of its framework.

use std::sync::Arc;

use muster_base::ids::AssessmentId;
use muster_scoring::framework::Framework;

use crate::{
    content::edit::Edit,
    control::Assessment,
    editions::is_version_of,
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission, checked_name,
        refusal::{NamedItem, Refusal},
    },
    snapshot::Workspace,
};

/// Applies a framework to a scope.
///
/// # Errors
///
/// - the refusals of [`Permission::CreateAssessment`]
/// - [`Refusal::NoQuestions`] for the framework
/// - [`Refusal::BadName`] for the title or the scope, and [`Refusal::NameTaken`] for the title
#[derive(Debug, Clone)]
pub struct CreateAssessment {
    /// Its pack is stored in the workspace, so that all members get it.
    pub framework: Arc<Framework>,
    /// A title that no other assessment has.
    pub title: String,
    /// The assessed unit, site or programme; may be empty.
    pub scope: String,
}

impl CreateAssessment {
    /// Refuses a framework that has nothing to assess.
    pub fn check_framework(framework: &Framework) -> Result<(), Refusal> {
        if framework.questions().is_empty() { Err(Refusal::NoQuestions) } else { Ok(()) }
    }

    /// Returns the title and the scope as they are stored.
    pub(crate) fn checked_names(&self, workspace: &Workspace) -> Result<[String; 2], Refusal> {
        let title = checked_name(&self.title, NamedItem::Assessment)?;
        let scope = checked_name(&self.scope, NamedItem::Scope)?;
        if workspace.has_assessment(&title) {
            return Err(Refusal::name_taken(NamedItem::Assessment, &title));
        }
        Ok([title, scope])
    }

    pub(crate) fn edit(&self, workspace: &Workspace) -> Result<Edit, Refusal> {
        Self::check_framework(&self.framework)?;
        let [title, scope] = self.checked_names(workspace)?;
        Ok(Edit::CreateAssessment { pack: self.framework.canonical_bytes(), title, scope })
    }
}

impl Intent for CreateAssessment {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::CreateAssessment)?;
        Ok(Changeset::new(context, vec![self.edit(context.workspace)?]))
    }
}

/// Continues an assessment with another version of its framework. Nothing changes if its series has
/// that version.
///
/// # Errors
///
/// - the refusals of [`Permission::CreateAssessment`]
/// - those of [`Self::successor`]
#[derive(Debug, Clone)]
pub struct Migrate {
    /// The assessment to continue. It keeps its reviews and its version.
    pub from: AssessmentId,
    /// Another version of the assessment's framework, earlier or later.
    pub to: Arc<Framework>,
}

impl Migrate {
    /// Returns the assessment of the series that has the other version already, if there is one.
    ///
    /// # Errors
    ///
    /// [`Refusal::SameVersion`] for the framework that the assessment uses, and
    /// [`Refusal::OtherFramework`] for one that isn't a version of it.
    pub fn successor<'a>(
        &self,
        workspace: &'a Workspace,
    ) -> Result<Option<&'a Assessment>, Refusal> {
        let from = workspace.assessments.get(&self.from).ok_or(Refusal::NoAssessment)?;
        let current = workspace
            .frameworks
            .get(&from.framework)
            .ok_or_else(|| workspace.why_no_pack(from.framework))?;
        if current.hash() == self.to.hash() {
            return Err(Refusal::SameVersion);
        }
        if !is_version_of(current, &self.to) {
            return Err(Refusal::OtherFramework);
        }
        let mut all = workspace.assessments.values();
        Ok(all.find(|it| it.framework == self.to.hash() && workspace.is_same_series(from, it)))
    }

    pub(crate) fn edit(&self) -> Edit {
        Edit::Migrate { from: self.from, pack: self.to.canonical_bytes() }
    }
}

impl Intent for Migrate {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::CreateAssessment)?;
        Ok(match self.successor(context.workspace)? {
            Some(_) => Changeset::default(),
            None => Changeset::new(context, vec![self.edit()]),
        })
    }
}
