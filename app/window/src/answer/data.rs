//! Model of Answer: the list of questions with their states, and the current question.

mod card;
mod changes;
mod fields;

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{MemberId, NodeId, ReviewId, WorkspaceId};
use muster_core::text::{i18n::tr, labels, promise, refusal};
use muster_model::{
    rights::{Permission, refusal::Refusal},
    snapshot::{
        LaneView, Phase, Review, Workspace,
        progress::{Progress, required_questions},
        succession::PreviousAnswer,
    },
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{Framework, Node},
};
use serde::{Deserialize, Serialize};

pub use card::{AnswerCard, AnswerLevel, QuestionKind};
pub use changes::{ChangeRow, Changes};
pub(super) use fields::is_attached;
pub use fields::{AnswerFields, FieldProblem, SaveTrigger};

/// Answers that the window has sent to the node and that aren't saved yet; `None` clears an answer.
pub type PendingAnswers = BTreeMap<AnswerPlace, Option<Answer>>;

/// Identifies an answer.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AnswerPlace {
    /// The workspace.
    pub workspace: WorkspaceId,
    /// The review.
    pub review: ReviewId,
    /// The question.
    pub question: NodeId,
    /// The guest who answers; `None` for the user.
    pub guest: Option<MemberId>,
}

/// Filter of the questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnswerFilter {
    /// Questions assigned to the respondent.
    Mine,
    /// Assigned questions without an answer.
    Unanswered,
    /// Every question of the framework.
    All,
}

impl AnswerFilter {
    /// Every filter, in the order shown.
    pub const ALL: [Self; 3] = [Self::Mine, Self::Unanswered, Self::All];

    /// Returns its label.
    pub fn label(self) -> &'static str {
        match self {
            Self::Mine => tr!("answer-filter-mine"),
            Self::Unanswered => tr!("answer-filter-unanswered"),
            Self::All => tr!("answer-filter-all"),
        }
    }
}

/// The answers of one respondent in a review: the inputs of the page model.
#[derive(Debug, Clone, Copy)]
pub struct AnswerContext<'a> {
    /// The workspace.
    pub workspace: &'a Workspace,
    /// The review.
    pub review: &'a Review,
    /// Its framework.
    pub framework: &'a Framework,
    /// The guest whose answers are recorded; `None` for the user's own.
    pub guest: Option<MemberId>,
    /// Answers that aren't saved yet.
    pub pending: &'a PendingAnswers,
}

impl<'a> AnswerContext<'a> {
    /// Returns the member whose answers are shown: the user, or a guest.
    pub fn respondent(&self) -> Option<MemberId> {
        self.guest.or(self.workspace.me)
    }

    /// Returns the lane of the respondent.
    pub fn lane(&self) -> Option<&'a LaneView> {
        self.review.lanes.get(&self.respondent()?)
    }

    /// Returns a remark if the user gave answers in this review that this device can't read.
    pub fn sealed_note(&self) -> Option<&'static str> {
        labels::sealed_note(self.workspace, self.review).filter(|_| self.guest.is_none())
    }

    /// Returns whether the user has drafts to send, including those that aren't saved yet.
    pub fn has_drafts(&self) -> bool {
        let is_saving = self.workspace.keeps_drafts(self.review)
            && self.pending.keys().any(|it| self.contains(it));
        self.guest.is_none() && (is_saving || self.workspace.has_drafts(self.review))
    }

    /// Returns the place of the answer to `question`.
    pub fn place(&self, question: &NodeId) -> AnswerPlace {
        let workspace = self.workspace.id;
        let review = self.review.id;
        AnswerPlace { workspace, review, question: question.clone(), guest: self.guest }
    }

    /// Returns whether `place` belongs to this respondent and review.
    pub fn contains(&self, place: &AnswerPlace) -> bool {
        (place.workspace, place.review, place.guest)
            == (self.workspace.id, self.review.id, self.guest)
    }

    /// Returns the respondent's answer to `question`, also if it isn't saved yet.
    pub fn answer(&self, question: &NodeId) -> Option<&'a Answer> {
        if let Some(pending) = self.pending.get(&self.place(question)) {
            return pending.as_ref();
        }
        self.lane()?.answers.get(question)?.now.answer.as_deref()
    }

    /// Returns the respondent's saved note on a `question` without an answer; empty for none.
    pub fn note(&self, question: &NodeId) -> &'a str {
        let Some(lane) = self.lane() else { return "" };
        // The note of an interview stays while its level is being removed.
        let removed = lane
            .answers
            .get(question)
            .filter(|it| it.now.is_confidential && self.answer(question).is_none());
        let kept = removed.and_then(|it| it.now.answer.as_deref()).map(|it| &it.note);
        lane.notes.get(question).or(kept).map_or("", String::as_str)
    }

    /// Returns whether the respondent's devices have conflicting answers to `question`, and one can
    /// still be chosen.
    pub fn is_conflict(&self, question: &NodeId) -> bool {
        let stated = self.lane().and_then(|it| it.answers.get(question));
        self.review.phase() == Phase::Collecting
            && stated.is_some_and(muster_scoring::answer::AnswerState::is_conflict)
            && !self.pending.contains_key(&self.place(question))
    }

    /// Returns the respondent's answer to `question` in the previous review, if it may be repeated.
    pub fn previous_answer(&self, question: &Node) -> Option<PreviousAnswer> {
        self.workspace.answer_to_repeat(self.review, self.respondent()?, question)
    }

    /// Returns the reason why the user can't change the respondent's answers, if there is one.
    pub fn refusal(&self) -> Option<Refusal> {
        self.workspace.may(Permission::Answer(self.review.id, self.guest)).err()
    }

    /// Returns the progress of the respondent with `questions`, including answers that aren't saved
    /// yet.
    pub fn progress(&self, questions: &[&Node]) -> Progress {
        Progress::count(self.framework, questions, |it| self.answer(it).is_some())
    }

    /// Returns the questions assigned to the respondent.
    pub fn mine(&self) -> Vec<&'a Node> {
        let respondent = self.respondent();
        respondent.map_or_default(|it| self.review.questions_of(self.framework, it))
    }
}

/// Answer to a question, as shown by an icon in the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnswerStatus {
    /// Not answered.
    Unanswered,
    /// A level with its number. `step` is its position on the scale and the number of levels, which
    /// decide the colour.
    Level { number: usize, step: (usize, usize) },
    /// “Don't know”.
    DontKnow,
    /// “Not applicable”.
    NotApplicable,
    /// A text or a number.
    TextOrNumber,
    /// This number of conflicting values.
    Conflict(usize),
}

impl AnswerStatus {
    fn new(context: &AnswerContext<'_>, question: &Node) -> Self {
        if context.is_conflict(&question.id) {
            let stated = context.lane().and_then(|it| it.answers.get(&question.id));
            return Self::Conflict(stated.map_or(2, |it| it.conflicting_values.len() + 1));
        }
        match context.answer(&question.id).map(|it| &it.value) {
            None => Self::Unanswered,
            Some(AnswerValue::Option(option)) => {
                let number = labels::level_number(context.framework, question, option);
                match number.zip(labels::level_at(context.framework, question, option)) {
                    Some((number, step)) => Self::Level { number, step },
                    None => Self::TextOrNumber,
                }
            }
            Some(AnswerValue::DontKnow) => Self::DontKnow,
            Some(AnswerValue::NotApplicable { .. }) => Self::NotApplicable,
            Some(AnswerValue::Text(_) | AnswerValue::Number(_)) => Self::TextOrNumber,
        }
    }

    /// Returns it as text.
    pub fn describe(&self) -> String {
        match self {
            Self::Unanswered => tr!("answer-mark-open").to_owned(),
            Self::Level { number, .. } => tr!("labels-level", n = *number),
            Self::DontKnow => tr!("labels-dont-know").to_owned(),
            Self::NotApplicable => tr!("answer-mark-not-applicable").to_owned(),
            Self::TextOrNumber => tr!("answer-mark-written").to_owned(),
            Self::Conflict(n) => tr!("answer-mark-values", n = *n),
        }
    }
}

/// One line of the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnswerLine {
    /// Heading of a dimension, with the number of its required questions that are answered, and of
    /// all.
    Dimension { title: String, answered: usize, total: usize },
    /// A question.
    Question(AnswerRow),
}

/// A question in the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerRow {
    pub id: NodeId,
    /// Reference and short title.
    pub text: String,
    pub status: AnswerStatus,
    /// Whether the user marked it for later.
    pub flagged: bool,
    /// Whether it has a note, but no answer.
    pub has_only_note: bool,
}

impl AnswerRow {
    fn new(context: &AnswerContext<'_>, question: &Node, flagged: &BTreeSet<AnswerPlace>) -> Self {
        let id = &question.id;
        Self {
            id: id.clone(),
            text: labels::question_subject(context.framework, question),
            status: AnswerStatus::new(context, question),
            has_only_note: context.answer(id).is_none() && !context.note(id).is_empty(),
            flagged: flagged.contains(&context.place(id)),
        }
    }
}

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct AnswerPage {
    /// Review and scope: “2026 H2 · For: ships and offices”.
    pub scope: String,
    /// Lines of the list.
    pub lines: Vec<AnswerLine>,
    /// Progress with the questions assigned to the respondent; with all questions if none is.
    pub progress: Progress,
    /// The questions that `progress` counts. The others are optional.
    pub required: BTreeSet<NodeId>,
    /// Current filter.
    pub filter: AnswerFilter,
    /// Reason why the user can't answer, if so.
    pub why_not: Option<String>,
    /// Note that earlier answers can't be read here, or that new ones come too late.
    pub phase_note: Option<&'static str>,
    /// Note on who can read the answers.
    pub promise: Option<String>,
    /// Name of the imported table, if the answers are its and not the respondent's.
    pub source: Option<String>,
    /// Whether the respondent has submitted, and nothing is left to submit.
    pub is_submitted: bool,
    /// Whether there are changes since a submission, which wait for the next one.
    pub has_unsent_changes: bool,
    /// Set if the respondent starts from their answers in the previous review.
    pub changes: Option<Changes>,
}

impl AnswerPage {
    /// Returns whether a question that was answered last time has no answer today.
    pub fn has_answers_to_keep(&self) -> bool {
        self.changes.iter().flat_map(|it| &it.rows).any(|it| it.kept.is_some())
    }

    /// Computes the page model. The question `current` is listed, whatever the filter says.
    pub fn new(
        context: &AnswerContext<'_>,
        filter: Option<AnswerFilter>,
        flagged: &BTreeSet<AnswerPlace>,
        current: Option<&NodeId>,
    ) -> Self {
        let mine = context.mine();
        let has_assignments = !mine.is_empty();
        let default_filter = if has_assignments { AnswerFilter::Mine } else { AnswerFilter::All };
        let filter = filter.unwrap_or(default_filter);
        let asked =
            if has_assignments { mine } else { context.review.questions(context.framework) };
        let mut listed = listed_questions(context, filter, &asked);
        listed.extend(current);
        let closing = asked
            .last()
            .filter(|it| context.framework.is_closing_question(&it.id) && listed.remove(&it.id));
        let mut lines = answer_lines(context, &listed, flagged);
        lines.extend(closing.map(|it| AnswerLine::Question(AnswerRow::new(context, it, flagged))));
        let scope = labels::scope(context.workspace, context.review);
        let changed = changed_since_submission(context);
        // A change that is no draft is submitted again automatically, unless its device didn't know
        // of the submission yet.
        let may_submit =
            context.workspace.may(Permission::Submit(context.review.id, context.guest)).is_ok();
        let is_submitted =
            !context.has_drafts() && changed.is_some_and(|it| it == 0 || !may_submit);
        let required = required_questions(context.framework, &asked);
        Self {
            scope: if scope.is_empty() {
                context.review.title.clone()
            } else {
                tr!("answer-scope", review = &context.review.title, scope = scope)
            },
            lines,
            progress: context.progress(&asked),
            required: required.into_iter().map(|it| it.id.clone()).collect(),
            filter,
            why_not: context.refusal().map(|it| refusal::headline(&it)),
            phase_note: phase_note(context),
            promise: promise::for_user(context.workspace, context.review, context.guest),
            source: context.respondent().and_then(|it| labels::source_name(context.review, it)),
            changes: Changes::new(context, &asked),
            is_submitted,
            has_unsent_changes: changed.is_some() && context.has_drafts(),
        }
    }

    /// Returns the questions listed.
    pub fn questions(&self) -> Vec<&NodeId> {
        self.rows().map(|it| &it.id).collect()
    }

    /// Returns the question `steps` after `from`; the first or last one if the list ends before.
    pub fn step(&self, from: &NodeId, steps: isize) -> Option<NodeId> {
        let all = self.questions();
        let start = all.iter().position(|it| *it == from)?;
        let target = start.saturating_add_signed(steps).min(all.len().saturating_sub(1));
        all.get(target).map(|it| (*it).clone())
    }

    /// Returns the first unanswered question after `from`, else the one that follows it; `None` at
    /// the end.
    ///
    /// Once only optional questions are open, nothing is skipped, unless `from` is the question
    /// that was `just_answered`.
    pub fn next(&self, from: &NodeId, just_answered: Option<&NodeId>) -> Option<&NodeId> {
        let after = || self.rows().skip_while(|it| it.id != *from).skip(1);
        let unanswered = after().find(|it| it.status == AnswerStatus::Unanswered);
        if self.progress.unanswered() == 0 && just_answered == Some(from) {
            return unanswered.map(|it| &it.id);
        }
        unanswered
            .filter(|_| self.progress.unanswered() > 0)
            .or_else(|| after().next())
            .map(|it| &it.id)
    }

    /// Returns the first required question that has no answer.
    pub fn first_missing(&self) -> Option<&NodeId> {
        let unanswered = self.rows().filter(|it| it.status == AnswerStatus::Unanswered);
        unanswered.map(|it| &it.id).find(|it| self.required.contains(it))
    }

    fn rows(&self) -> impl Iterator<Item = &AnswerRow> {
        self.lines.iter().filter_map(|it| match it {
            AnswerLine::Question(row) => Some(row),
            AnswerLine::Dimension { .. } => None,
        })
    }
}

/// Returns the questions that `filter` lets through. `asked` are the assigned ones, or all if none
/// is assigned.
fn listed_questions<'a>(
    context: &AnswerContext<'a>,
    filter: AnswerFilter,
    asked: &[&'a Node],
) -> BTreeSet<&'a NodeId> {
    match filter {
        AnswerFilter::Mine => asked.iter().map(|it| &it.id).collect(),
        AnswerFilter::Unanswered => {
            let unanswered = asked.iter().filter(|it| context.answer(&it.id).is_none());
            unanswered.map(|it| &it.id).collect()
        }
        // Answered questions stay visible even if the review no longer asks them.
        AnswerFilter::All => {
            let in_review: BTreeSet<&NodeId> =
                context.review.questions(context.framework).into_iter().map(|it| &it.id).collect();
            let all = context.framework.questions().into_iter().map(|it| &it.id);
            all.filter(|it| in_review.contains(it) || context.answer(it).is_some()).collect()
        }
    }
}

fn answer_lines(
    context: &AnswerContext<'_>,
    listed: &BTreeSet<&NodeId>,
    flagged: &BTreeSet<AnswerPlace>,
) -> Vec<AnswerLine> {
    let mut lines = Vec::new();
    for dimension in context.framework.dimensions() {
        let mut questions = dimension.questions();
        questions.retain(|it| listed.contains(&it.id));
        let rows: Vec<AnswerRow> =
            questions.iter().map(|it| AnswerRow::new(context, it, flagged)).collect();
        if rows.is_empty() {
            continue;
        }
        let Progress { answered, total } = context.progress(&questions);
        let title = context.framework.localized(&dimension.text).to_owned();
        lines.push(AnswerLine::Dimension { title, answered, total });
        lines.extend(rows.into_iter().map(AnswerLine::Question));
    }
    lines
}

fn phase_note(context: &AnswerContext<'_>) -> Option<&'static str> {
    context.sealed_note().or(match context.review.phase() {
        Phase::Deciding | Phase::Correcting if context.workspace.counts_at_once(context.review) => {
            Some(tr!("answer-round-counts"))
        }
        Phase::Deciding | Phase::Correcting => Some(tr!("answer-round-late")),
        Phase::Collecting | Phase::Finished => None,
    })
}

/// Returns the number of answers that changed since the respondent submitted; `None` if they
/// haven't.
fn changed_since_submission(context: &AnswerContext<'_>) -> Option<usize> {
    let lane = context.lane()?;
    let (at, _) = lane.submitted.as_ref()?;
    let is_waiting = context.review.late_submissions.contains(&lane.member);
    Some(if context.review.phase() == Phase::Collecting || is_waiting {
        lane.answers.values().filter(|it| it.now.at > *at).count()
    } else {
        lane.late.len()
    })
}
