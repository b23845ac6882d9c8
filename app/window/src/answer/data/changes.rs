//! Model of a later review: the respondent's last answers beside today's.

use muster_base::{ids::NodeId, time::Date};
use muster_core::{navigation, text::labels};
use muster_model::{control::ReviewState, snapshot::progress::required_questions};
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
    /// Whether a finding about the question was fixed since `kept` was given.
    pub was_fixed: bool,
}

impl Changes {
    pub(super) fn new(context: &AnswerContext<'_>, asked: &[&Node]) -> Option<Self> {
        let AnswerContext { workspace, review, framework, .. } = *context;
        let before = workspace.review_before(review)?;
        let is_asked =
            review.state == ReviewState::Open || navigation::is_awaited(workspace, review);
        if !is_asked || context.refusal().is_some() || context.sealed_note().is_some() {
            return None;
        }
        let required = required_questions(framework, asked);
        let mut rows: Vec<ChangeRow> = required
            .iter()
            .map(|it| ChangeRow { is_required: true, ..ChangeRow::new(context, it) })
            .collect();
        if 2 * rows.iter().filter(|it| it.is_unchanged || it.was.is_some()).count() <= rows.len() {
            return None;
        }
        if rows.len() > MAX_ROWS_WITHOUT_HEADINGS {
            let mut previous = None;
            for row in &mut rows {
                let Some((index, dimension)) = labels::dimension_of(framework, &row.id) else {
                    continue;
                };
                if previous.replace(index) != Some(index) {
                    framework.short_title(dimension).clone_into(&mut row.heading);
                }
            }
        }
        let optional =
            asked.iter().filter(|question| required.iter().all(|it| it.id != question.id));
        rows.extend(optional.map(|it| ChangeRow::new(context, it)));
        let fixed = workspace.questions_fixed_since_last(review);
        for row in &mut rows {
            row.was_fixed = row.kept.is_some() && fixed.contains(&row.id);
            // Only the respondent can say that a fix has changed nothing.
            if row.was_fixed && context.guest.is_some() {
                row.kept = None;
            }
        }
        Some(Self { since: before.as_of, rows })
    }

    /// Returns the required questions without an answer, or whose last one is older than a fix.
    pub fn open_rows(&self) -> impl Iterator<Item = &ChangeRow> {
        self.rows.iter().filter(|it| it.is_required && (it.sentence.is_none() || it.was_fixed))
    }
}

impl ChangeRow {
    fn new(context: &AnswerContext<'_>, question: &Node) -> Self {
        let AnswerContext { workspace, review, framework, .. } = *context;
        let member = context.respondent().filter(|_| question.scale.is_some());
        let last = member.and_then(|it| workspace.repeatable_answer(review, it, &question.id));
        let today = context.answer(&question.id);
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
            note: shown.map(|it| it.note.clone()).unwrap_or_default(),
            was: last
                .as_ref()
                .filter(|_| !is_unchanged)
                .map(|it| number_of(it).map_or_else(|| in_words(it), |n| n.to_string())),
            is_unchanged,
            was_fixed: false,
            kept: last.filter(|_| today.is_none()),
        }
    }
}
