//! Leaving questions out of a review.

use std::collections::BTreeSet;

use muster_base::ids::{NodeId, ReviewId};
use muster_scoring::{
    answer::{
        judgement::{JudgementKey, JudgementValue},
        setting::{ReviewSettings, Setting, supported::SettingError},
    },
    framework::{Framework, NaPolicy},
};

use crate::{
    findings::judge::one_line,
    intent::{Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
    series::ChangeSettings,
};

/// Leaves questions out from this review on, or asks them again. Answers to them are kept, and
/// don't count meanwhile.
///
/// # Errors
///
/// - the refusals of [`Permission::SetBaselines`]
/// - [`Refusal::Setting`] for an empty reason, and for questions that the framework can't do
///   without
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeaveOut {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// Questions, or groups of them.
    pub questions: BTreeSet<NodeId>,
    /// The reason, which reports print; `None` asks the questions again.
    pub reason: Option<String>,
}

impl LeaveOut {
    /// Checks that a review with `settings` can do without the questions or groups `ids`.
    pub fn check_dispensable(
        framework: &Framework,
        settings: &ReviewSettings,
        ids: &BTreeSet<NodeId>,
    ) -> Result<(), SettingError> {
        let questions = framework.assigned_questions(ids);
        for question in &questions {
            framework.check_dispensable(question)?;
        }
        if framework.pack().measures.iter().all(|it| it.na != Some(NaPolicy::Block)) {
            return Ok(());
        }
        for dimension in framework.dimensions() {
            let all = framework.assigned_questions(&[dimension.id.clone()].into());
            let mut scored = settings.asked_among(framework, all);
            scored.retain(|it| it.scale.is_some());
            if !scored.is_empty() && scored.iter().all(|it| questions.contains(it)) {
                return Err(SettingError::EmptyDimension(
                    framework.short_title(dimension).to_owned(),
                ));
            }
        }
        Ok(())
    }
}

impl Intent for LeaveOut {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        context.workspace.may(Permission::SetBaselines(Some(self.review)))?;
        let review = context.workspace.review(self.review)?;
        let framework = context.workspace.planning_framework(review.assessment)?;
        let reason = self.reason.as_deref().map(one_line).transpose()?;
        if let Some(reason) = &reason {
            Self::check_dispensable(framework, &review.settings, &self.questions)?;
            if reason.is_empty() {
                return Err(SettingError::NoReason.into());
            }
        }
        let value = reason.map(JudgementValue::Text);
        let keys = framework
            .assigned_questions(&self.questions)
            .into_iter()
            .map(|it| JudgementKey::LeftOut(it.id.clone()));
        let settings = keys.map(|key| Setting::Judgement { key, value: value.clone() }).collect();
        ChangeSettings { assessment: review.assessment, review: Some(review.id), settings }
            .prepare(context)
    }
}
