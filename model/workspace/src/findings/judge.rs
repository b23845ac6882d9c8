//! Writing the facilitator's judgement: strengths, quotations, and what a report says about its
//! authors.

use muster_base::ids::{NodeId, ReviewId};
use muster_scoring::answer::{
    judgement::{JudgementKey, JudgementValue},
    setting::Setting,
};

use crate::{
    content::action::{MAX_PARAGRAPH, MAX_TITLE},
    intent::{Changeset, Intent, IntentContext},
    rights::{
        Permission,
        refusal::{LimitedText, Refusal},
    },
    series::ChangeSettings,
    snapshot::{Phase, Review, Workspace},
};

/// Maximum length of a summary, an observation or a next step, in characters. More doesn't fit in
/// the board summary.
pub const MAX_JUDGEMENT_TEXT: usize = 1_000;

/// Sets texts of the judgement. An empty text takes one back.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
/// - [`Refusal::TooLong`] for a text
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WriteJudgement {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// Parts of one line, each at most once.
    pub texts: Vec<(JudgementKey, String)>,
}

impl Intent for WriteJudgement {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let review = judged_review(context.workspace, self.review)?;
        let mut parts = Vec::new();
        for (key, text) in &self.texts {
            let line = if let JudgementKey::Justification(_) | JudgementKey::Exclusion(_) = key {
                LimitedText::Reason.check_length(text, MAX_PARAGRAPH)?;
                text.trim().to_owned()
            } else {
                one_line(text)?
            };
            parts.push((key.clone(), (!line.is_empty()).then_some(JudgementValue::Text(line))));
        }
        prepare_changed(context, review, parts)
    }
}

/// Hides a strength. An empty text in [`WriteJudgement`] brings it back.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`] and [`Permission::WriteFindings`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HideJudgement {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    /// The question of the strength.
    pub strength: NodeId,
}

impl Intent for HideJudgement {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let key = JudgementKey::Strength(self.strength.clone());
        prepare_part(context, self.review, key, Some(JudgementValue::Removed))
    }
}

/// Lets the report quote an answer to an open question, without a name, or takes that back.
///
/// # Errors
///
/// - the refusals of [`Permission::Judge`] and [`Permission::WriteFindings`]
/// - [`Refusal::ClosedToJudgement`] in a closed review
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PickQuotation {
    /// A review that is neither closed nor secret.
    pub review: ReviewId,
    pub question: NodeId,
    pub text: String,
    pub is_quoted: bool,
}

impl Intent for PickQuotation {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let mut texts =
            context.workspace.review(self.review)?.settings.quotations(&self.question).to_vec();
        texts.retain(|it| *it != self.text);
        texts.extend(self.is_quoted.then(|| self.text.clone()));
        texts.sort();
        let value = (!texts.is_empty()).then_some(JudgementValue::Quotations(texts));
        prepare_part(context, self.review, JudgementKey::Quotations(self.question.clone()), value)
    }
}

/// Prepares one part of the judgement that would give away hidden answers.
fn prepare_part(
    context: &IntentContext<'_>,
    review: ReviewId,
    key: JudgementKey,
    value: Option<JudgementValue>,
) -> Result<Changeset, Refusal> {
    let review = judged_review(context.workspace, review)?;
    context.workspace.may(Permission::WriteFindings(review.id))?;
    prepare_changed(context, review, vec![(key, value)])
}

fn judged_review(workspace: &Workspace, id: ReviewId) -> Result<&Review, Refusal> {
    let review = workspace.review(id)?;
    workspace.may(Permission::Judge)?;
    if review.phase() == Phase::Finished { Err(Refusal::ClosedToJudgement) } else { Ok(review) }
}

/// Returns `text` with single spaces between its words.
pub(crate) fn one_line(text: &str) -> Result<String, Refusal> {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    LimitedText::Title.check_length(&line, MAX_TITLE)?;
    Ok(line)
}

/// Prepares those of `parts` that change a value or settle a conflict.
pub(super) fn prepare_changed(
    context: &IntentContext<'_>,
    review: &Review,
    mut parts: Vec<(JudgementKey, Option<JudgementValue>)>,
) -> Result<Changeset, Refusal> {
    parts.retain(|(key, value)| {
        has_conflict(review, key) || review.settings.judged(key) != value.as_ref()
    });
    let settings =
        parts.into_iter().map(|(key, value)| Setting::Judgement { key, value }).collect();
    ChangeSettings { assessment: review.assessment, review: Some(review.id), settings }
        .prepare(context)
}

fn has_conflict(review: &Review, key: &JudgementKey) -> bool {
    review.settings.judgement.get(key).is_some_and(|it| !it.conflicting_values.is_empty())
}
