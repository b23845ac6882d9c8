//! Model of a later review: the respondent's last answers beside today's.

use muster_base::{ids::NodeId, time::Date};
use muster_core::{navigation, text::labels};
use muster_model::snapshot::{
    last_answers::{LastAnswer, LastAnswerStatus},
    progress::required_questions,
};
use muster_scoring::{answer::Answer, framework::Node};

use super::AnswerContext;

/// Longest list that isn't divided into its dimensions.
const MAX_ROWS_WITHOUT_HEADINGS: usize = 15;

/// The questions of a respondent who answered most of them last time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Changes {
    /// Day of the previous review.
    pub since: Date,
    /// The optional questions come last.
    pub rows: Vec<ChangeRow>,
}

/// A question with the answer that Send would pass on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeRow {
    pub id: NodeId,
    pub title: String,
    /// Title of its dimension, if it is the first row of that in a long list; else empty.
    pub heading: String,
    pub is_required: bool,
    /// Number of the level, if the answer is one.
    pub number: Option<usize>,
    /// Meaning of the level, or else the answer in words; `None` without an answer.
    pub sentence: Option<String>,
    pub note: String,
    /// The last answer in brief, if today's differs.
    pub was: Option<String>,
    /// Whether the answer is the same as last time.
    pub is_unchanged: bool,
    /// The last answer, while it stands in for today's.
    pub kept: Option<Answer>,
    /// Whether it needs a new answer, because a finding about it was fixed since the last one.
    pub was_fixed: bool,
}

impl Changes {
    pub(super) fn new(context: &AnswerContext<'_>, asked: &[&Node]) -> Option<Self> {
        let AnswerContext { workspace, review, framework, .. } = *context;
        let before = workspace.review_before(review)?;
        if context.refusal().is_some() || context.sealed_note().is_some() {
            return None;
        }
        let last = workspace.last_answers(review, context.respondent()?, asked);
        let new_row = |question: &Node| ChangeRow::new(context, question, last.get(&question.id));
        let required = required_questions(framework, asked);
        if !navigation::content::shows_changes(workspace, review, &required, &last) {
            return None;
        }
        let mut rows: Vec<ChangeRow> =
            required.iter().map(|it| ChangeRow { is_required: true, ..new_row(it) }).collect();
        if rows.len() > MAX_ROWS_WITHOUT_HEADINGS {
            let mut previous = None;
            for row in &mut rows {
                let Some((index, dimension)) = framework.dimension_of(&row.id) else {
                    continue;
                };
                if previous.replace(index) != Some(index) {
                    framework.short_title(dimension).clone_into(&mut row.heading);
                }
            }
        }
        let optional =
            asked.iter().filter(|question| required.iter().all(|it| it.id != question.id));
        rows.extend(optional.map(|it| new_row(it)));
        Some(Self { since: before.as_of, rows })
    }

    /// Returns the required questions without an answer.
    pub fn open_rows(&self) -> impl Iterator<Item = &ChangeRow> {
        self.rows.iter().filter(|it| it.is_required && it.sentence.is_none())
    }
}

impl ChangeRow {
    fn new(context: &AnswerContext<'_>, question: &Node, last: Option<&LastAnswer>) -> Self {
        let framework = context.framework;
        let today = context.answer(&question.id);
        let is_fixed = last.is_some_and(|it| it.status == LastAnswerStatus::Fixed);
        // An answer from before a fix is only compared with today's.
        let last = last
            .filter(|it| it.is_offered() || (is_fixed && today.is_some()))
            .map(LastAnswer::to_answer);
        let shown = today.or(last.as_ref());
        let number_of = |it: &Answer| {
            labels::level_number(framework, question, it.value.option()?)
                .filter(|_| !labels::has_named_levels(framework, question))
        };
        let in_words = |it: &Answer| labels::describe_statement(framework, question, &it.value);
        let number = shown.and_then(number_of);
        let anchor = shown
            .and_then(|it| question.anchors.get(it.value.option()?))
            .filter(|_| number.is_some());
        let is_unchanged =
            last.as_ref().zip(shown).is_some_and(|(last, shown)| last.value == shown.value);
        Self {
            id: question.id.clone(),
            title: if question.scale.is_some() {
                framework.short_title(question)
            } else {
                framework.localized(&question.text)
            }
            .to_owned(),
            heading: String::new(),
            is_required: false,
            number,
            sentence: anchor
                .map(|it| framework.localized(it).to_owned())
                .or_else(|| shown.map(|it| labels::capitalize(&in_words(it)))),
            note: shown.map_or_default(|it| it.note.clone()),
            was: last
                .as_ref()
                .filter(|_| !is_unchanged)
                .map(|it| number_of(it).map_or_else(|| in_words(it), |n| n.to_string())),
            is_unchanged,
            was_fixed: is_fixed && today.is_none(),
            kept: last.filter(|_| today.is_none()),
        }
    }
}
