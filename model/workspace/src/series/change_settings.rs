//! Setting targets, baselines and facts.

use std::collections::BTreeSet;

use muster_base::ids::{AssessmentId, ReviewId};
use muster_scoring::answer::setting::Setting;

use crate::{
    content::edit::Edit,
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    snapshot::Review,
};

/// Sets targets, baselines or facts. Setting the same value again settles a conflict.
///
/// # Errors
///
/// - the refusals of [`Permission::SetTargets`] if all settings are targets, otherwise those of
///   [`Permission::SetBaselines`]
/// - [`Refusal::Setting`] for the first setting that is invalid
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeSettings {
    /// The assessment whose framework the settings refer to.
    pub assessment: AssessmentId,
    /// First review that they apply to; `None` while the assessment has none. A fact needs one.
    pub review: Option<ReviewId>,
    /// Settings, each at most once.
    pub settings: Vec<Setting>,
}

impl ChangeSettings {
    /// Returns the intent that asks all questions in `review`. The answers so far stay.
    pub fn all_questions(review: &Review) -> Self {
        let settings = vec![Setting::Baselines(BTreeSet::new())];
        Self { assessment: review.assessment, review: Some(review.id), settings }
    }
}

impl Intent for ChangeSettings {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let Self { assessment, review, settings } = self.clone();
        let are_targets = settings.iter().all(|it| matches!(it, Setting::Target { .. }));
        let permission =
            if are_targets { Permission::SetTargets } else { Permission::SetBaselines };
        workspace.may(permission(review))?;
        if settings.is_empty() {
            return Ok(Changeset::default());
        }
        let framework = workspace.planning_framework(assessment)?;
        for setting in &settings {
            framework.check_setting(setting, review)?;
        }
        Ok(Changeset::new(context, vec![Edit::Set { assessment, review, settings }]))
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
        intent::tests::{ASSESSMENT, REVIEW, TestWorkspace},
    };

    #[test]
    fn a_closed_review_takes_targets_but_no_baselines() {
        let it =
            TestWorkspace::new(Role::Facilitator).with_review(Secrecy::Open, ReviewState::Closed);
        let prepare = |setting| {
            let settings = vec![setting];
            it.prepare(&ChangeSettings { assessment: ASSESSMENT, review: Some(REVIEW), settings })
        };
        let target = Setting::Target { node: "staffing".parse().unwrap(), target_level: None };
        assert_eq!(prepare(target).unwrap().edits().len(), 1);
        assert_eq!(prepare(Setting::Baselines(BTreeSet::new())), Err(Refusal::ClosedToSettings));
    }
}
