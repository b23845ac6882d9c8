//! Sets of questions to choose from for the new review.

use std::collections::BTreeSet;

use muster_base::ids::Name;
use muster_core::{people::assignment::count_selected, text::i18n::tr};
use muster_scoring::{answer::setting::ReviewSettings, framework::Framework};

/// All questions of a framework, or those of a baseline.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionSelection {
    /// The baseline; empty for all questions.
    pub baselines: BTreeSet<Name>,
    /// Title of the choice.
    pub title: String,
    /// Number of questions, in words.
    pub question_count: String,
}

impl QuestionSelection {
    /// Returns the choices that `framework` offers; empty if there is only one.
    pub(super) fn all(framework: &Framework, settings: Option<&ReviewSettings>) -> Vec<Self> {
        let choice = |baselines: BTreeSet<Name>, title: &str| Self {
            title: title.to_owned(),
            question_count: count_questions(framework, settings, &baselines),
            baselines,
        };
        let mut choices = Vec::new();
        for (id, baseline) in &framework.pack().baselines {
            choices.push(choice([id.clone()].into(), framework.localized(&baseline.title)));
        }
        if !choices.is_empty() {
            choices.push(choice(BTreeSet::new(), tr!("new-review-all-questions")));
        }
        choices
    }
}

/// Returns the number of questions that `baselines` select, in words. As on Answer, optional ones
/// aren't counted.
pub(super) fn count_questions(
    framework: &Framework,
    settings: Option<&ReviewSettings>,
    baselines: &BTreeSet<Name>,
) -> String {
    tr!("questions-count", n = count_selected(framework, settings, baselines))
}
