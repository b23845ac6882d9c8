//! Model of Discuss: the head of the page, the agenda, and the current question.

mod card;
mod form;

use std::collections::BTreeMap;

use muster_base::ids::{NodeId, ReviewId, WorkspaceId};
use muster_core::{
    brief::quotable_answers,
    discuss::discussion::{self, AgreementState, agreement_state},
    text::{i18n::tr, labels, promise},
};
use muster_model::{
    control::ReviewState,
    review::stake::Stake,
    snapshot::{Review, Workspace},
};
use muster_scoring::{advice::disagreement::Disagreement, framework::Framework};

use crate::{
    discuss::grid::data::{GridCard, NameDisplay, review_note},
    page::agenda::undecided_count,
};

pub use card::{AgreeCard, QuestionComment, RecordedAgreement};
pub use form::{AgreementChoice, AgreementForm};

/// The parts of the page that don't depend on the current question.
#[derive(Debug, Clone, PartialEq)]
pub struct DiscussPage {
    /// Sentences on answers that are read early or sealed; may be empty.
    pub remark: String,
    /// Number of questions that are left to decide.
    pub undecided: usize,
    /// Whether any question has a check.
    pub has_checks: bool,
    /// Number of answers to the closing question that the user is shown.
    pub concerns: usize,
    /// The answered questions that have no levels.
    pub in_words: Vec<GridCard>,
    /// The texts that the report can quote, by question, each with whether it does.
    pub quotable: Vec<(NodeId, BTreeMap<String, bool>)>,
}

impl DiscussPage {
    /// Computes the page model.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        names: NameDisplay,
    ) -> Self {
        let questions = framework.questions().into_iter().filter(|it| it.scale.is_none());
        let cards = questions.filter_map(|it| {
            let card = GridCard::new(workspace, review, &it.id, names)?;
            Some(GridCard { text: framework.localized(&it.text).to_owned(), ..card })
        });
        let remark = review_note(workspace, review).unwrap_or_default();
        let unread = promise::describe_unread_notes(workspace, review).unwrap_or_default();
        let quotable = quotable_answers(workspace, framework, review).into_iter();
        Self {
            remark: format!("{unread} {remark}").trim().to_owned(),
            quotable: quotable.map(|(question, texts)| (question.id.clone(), texts)).collect(),
            undecided: undecided_count(review),
            concerns: discussion::concerns(workspace, review).len(),
            has_checks: review
                .questions(framework)
                .iter()
                .any(|it| review.check_of(&it.id).is_some()),
            in_words: cards.filter(|it| !it.answers.is_empty()).collect(),
        }
    }
}

/// A question on the agenda.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AgendaRow {
    pub id: NodeId,
    /// Its short title.
    pub title: String,
    /// Lowest and highest level that were chosen; empty if they are the same, or known by their names.
    pub range: String,
    pub stake: Option<Stake>,
    pub state: AgreementState,
    /// Whether the group still has to decide it.
    pub is_undecided: bool,
}

/// The questions for the group to decide.
#[derive(Debug, Clone, PartialEq)]
pub struct Agenda {
    /// The most important first. The current question is listed even if it needs no decision.
    pub rows: Vec<AgendaRow>,
    /// The question shown; `None` if there is none to show.
    pub current: Option<NodeId>,
    /// Sentence about the differences that aren't listed; may be empty.
    pub unlisted: String,
}

impl Agenda {
    /// Returns the questions in the order of their importance now, the undecided ones first.
    pub fn order(review: &Review) -> Vec<NodeId> {
        let mut agenda = discussion::agenda(review);
        agenda.sort_by_key(|it| !it.1.is_pending());
        agenda.into_iter().map(|it| it.0.clone()).collect()
    }

    /// Lists the questions in `order`; those that are not in it come last. The current one is `requested` if that has
    /// answers, and else the first undecided one.
    pub fn new(
        review: &Review,
        framework: &Framework,
        requested: Option<&NodeId>,
        order: &[NodeId],
    ) -> Self {
        let agenda = if review.is_secret() { Vec::new() } else { discussion::agenda(review) };
        let stakes = BTreeMap::from_iter(review.stakes());
        let answers_to = |id: &NodeId| review.disagreements.iter().find(|it| it.question == *id);
        let is_on_agenda = |id: &NodeId| agenda.iter().any(|it| it.0 == id);
        let row = |id: &NodeId| {
            let node = framework.node(id).filter(|it| framework.scale_of(it).is_some())?;
            let state = agreement_state(review, node);
            let is_closed = review.state == ReviewState::Closed;
            Some(AgendaRow {
                id: id.clone(),
                title: framework.short_title(node).to_owned(),
                range: if labels::has_named_levels(framework, node) {
                    String::new()
                } else {
                    answers_to(id).and_then(describe_range).unwrap_or_default()
                },
                stake: stakes.get(id).copied(),
                state,
                is_undecided: state.is_pending() && is_on_agenda(id) && !is_closed,
            })
        };
        let is_agreed = |id: &NodeId| review.dossier.agreed.contains_key(id);
        let requested =
            requested.filter(|it| is_on_agenda(it) || answers_to(it).is_some() || is_agreed(it));
        // An outdated decision stays listed after it was made again.
        let decided = order.iter().filter(|it| is_agreed(it) && Some(*it) != requested);
        let others = decided.chain(requested).filter(|it| !is_on_agenda(it));
        let ids = agenda.iter().map(|it| it.0).chain(others);
        let mut rows: Vec<AgendaRow> = ids.filter_map(row).collect();
        rows.sort_by_cached_key(|row| {
            order.iter().position(|it| *it == row.id).unwrap_or(usize::MAX)
        });
        let current = rows.iter().find(|it| Some(&it.id) == requested);
        let current = current.or_else(|| rows.iter().find(|it| it.is_undecided)).or(rows.first());
        let unlisted = discussion::describe_unlisted(review);
        Self { current: current.map(|it| it.id.clone()), rows, unlisted }
    }

    /// Returns the row of the current question, with its index.
    pub fn current_row(&self) -> Option<(usize, &AgendaRow)> {
        self.rows.iter().enumerate().find(|it| Some(&it.1.id) == self.current.as_ref())
    }

    /// Returns the next undecided question after the current one, continuing at the top.
    pub fn next_undecided(&self) -> Option<&NodeId> {
        let (before, after) = self.rows.split_at_checked(self.current_row()?.0)?;
        after.iter().skip(1).chain(before).find(|it| it.is_undecided).map(|it| &it.id)
    }

    /// Returns the question `steps` after the current one.
    pub fn step(&self, steps: isize) -> Option<&NodeId> {
        Some(&self.rows.get(self.current_row()?.0.checked_add_signed(steps)?)?.id)
    }
}

fn describe_range(answers: &Disagreement) -> Option<String> {
    let (low, high) = answers.range.as_ref().filter(|_| answers.is_any())?;
    Some(tr!("agree-range", low = labels::format_figure(low), high = labels::format_figure(high)))
}

/// A question in a review of a workspace.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct AgreePlace {
    /// The workspace.
    pub workspace: WorkspaceId,
    /// The review.
    pub review: ReviewId,
    /// The question.
    pub question: NodeId,
}
