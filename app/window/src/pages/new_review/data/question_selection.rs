//! Sets of questions to choose from for a new assessment.

use muster_model::{framework::Framework, ids::Name};
use muster_view::text::i18n::tr;

use super::{NewReviewForm, ReviewSubject};

/// All questions of a framework, or those of a baseline.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionSelection {
    /// The baseline; `None` for all questions.
    pub baseline: Option<Name>,
    /// Title of the choice.
    pub title: String,
    /// Number of questions, in words.
    pub question_count: String,
}

impl QuestionSelection {
    /// Returns the choices for a new assessment with `framework`; empty if there is only one.
    pub(super) fn choices(framework: &Framework, form: &NewReviewForm) -> Vec<Self> {
        let baselines = &framework.pack().baselines;
        if baselines.is_empty() || form.subject != Some(ReviewSubject::New) {
            return Vec::new();
        }
        let choice = |baseline: Option<&Name>| {
            let selected = baseline.into_iter().cloned().collect();
            let questions =
                framework.questions().into_iter().filter(|it| framework.is_asked(it, &selected));
            let title = baseline.and_then(|it| baselines.get(it));
            let title = title.map(|it| framework.localized(&it.title).to_owned());
            Self {
                baseline: baseline.cloned(),
                title: title.unwrap_or_else(|| tr!("new-review-all-questions").to_owned()),
                question_count: tr!("new-review-n-questions", n = questions.count()),
            }
        };
        std::iter::once(None).chain(baselines.keys().map(Some)).map(choice).collect()
    }
}
