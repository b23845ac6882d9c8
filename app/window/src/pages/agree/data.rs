//! Model of Agree: the list of questions, each with the state of its agreed answer, and the current question.

mod card;
mod form;

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    framework::Framework,
    ids::{NodeId, ReviewId, WorkspaceId},
    rights::Permission,
    workspace::{Review, Workspace},
};
use muster_view::{
    review::discussion::{AgreementState, agreement_state, needs_discussion},
    text::{labels, refusal},
};

use crate::pages::compare::data::{BlindPhaseNotice, blind_phase_notice};

pub use card::{AgreeCard, AgreeLevel, QuestionComment, RecordedAgreement};
pub use form::{AgreementChoice, AgreementForm};

/// Filter of the questions.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum AgreeFilter {
    /// Questions whose agreed answer is missing, outdated or conflicting.
    #[default]
    Pending,
    /// All questions with an answer or an agreed answer.
    All,
}

/// A question in the list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AgreeRow {
    pub id: NodeId,
    /// Reference and text.
    pub text: String,
    pub state: AgreementState,
    /// Whether people differ on it or are unsure.
    pub is_disputed: bool,
}

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct AgreePage {
    /// Review and scope.
    pub subtitle: String,
    /// Notice that a blind review isn't revealed yet, with those who submitted and those who didn't.
    pub blind_phase: Option<BlindPhaseNotice>,
    /// Reason why nothing can be recorded, if so.
    pub why_not: Option<String>,
    /// The listed questions, those to discuss first at the top.
    pub rows: Vec<AgreeRow>,
    /// All questions in that order, whether they are listed or not.
    pub order: Vec<NodeId>,
    /// Number of questions with a current agreed answer.
    pub settled: usize,
    /// Number of questions with answers or an agreed answer.
    pub total: usize,
    /// Number of questions without an agreed answer on which all respondents are unanimous.
    pub unanimous: usize,
}

impl AgreePage {
    /// Computes the page model. The current question is listed, whatever the filter says.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        filter: AgreeFilter,
        current: Option<&NodeId>,
    ) -> Self {
        let all = agree_rows(review, framework);
        Self {
            subtitle: labels::review_and_scope(workspace, review),
            blind_phase: blind_phase_notice(workspace, review),
            why_not: workspace
                .may(Permission::Agree(review.id))
                .err()
                .map(|it| refusal::headline(&it)),
            unanimous: review.unanimous_answers().len(),
            settled: all.iter().filter(|it| !it.state.is_pending()).count(),
            total: all.len(),
            order: all.iter().map(|it| it.id.clone()).collect(),
            rows: match filter {
                AgreeFilter::All => all,
                AgreeFilter::Pending => {
                    let is_listed =
                        |it: &AgreeRow| it.state.is_pending() || Some(&it.id) == current;
                    all.into_iter().filter(is_listed).collect()
                }
            },
        }
    }

    /// Lists the questions in `order`; those that are not in it come last.
    pub fn keep_order(&mut self, order: &[NodeId]) {
        let positions: BTreeMap<&NodeId, usize> =
            order.iter().enumerate().map(|(position, id)| (id, position)).collect();
        self.rows.sort_by_key(|it| positions.get(&it.id).copied().unwrap_or(order.len()));
    }

    /// Returns the first pending question, a disputed one if there is any; else the first one listed.
    pub fn first_pending(&self) -> Option<NodeId> {
        let pending = || self.rows.iter().filter(|it| it.state.is_pending());
        let first = pending().find(|it| it.is_disputed).or_else(|| pending().next());
        first.or_else(|| self.rows.first()).map(|it| it.id.clone())
    }

    /// Returns the next pending question after `from`, continuing at the top. Disputed questions come first.
    pub fn next_pending(&self, from: &NodeId) -> Option<NodeId> {
        let start = self.rows.iter().position(|it| it.id == *from).map_or(0, |it| it + 1);
        let (before, after) = self.rows.split_at_checked(start)?;
        let is_candidate = |it: &&AgreeRow| it.state.is_pending() && it.id != *from;
        let pending = || after.iter().chain(before).filter(is_candidate);
        let next = pending().find(|it| it.is_disputed).or_else(|| pending().next());
        next.map(|it| it.id.clone())
    }

    /// Returns the question `steps` after `from`; the first or last one if the list ends before.
    pub fn step(&self, from: &NodeId, steps: isize) -> Option<NodeId> {
        let start = self.rows.iter().position(|it| it.id == *from)?;
        let target = start.saturating_add_signed(steps).min(self.rows.len().saturating_sub(1));
        self.rows.get(target).map(|it| it.id.clone())
    }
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

/// Returns the questions with answers, then those that only have an agreed answer.
fn agree_rows(review: &Review, framework: &Framework) -> Vec<AgreeRow> {
    // `disagreements` has an entry for each question with answers, even if all answers are the same.
    let answered = review.disagreements.iter().map(|it| &it.question);
    let with_answers: BTreeSet<&NodeId> = answered.clone().collect();
    let agreed_only = review.board.agreed.keys().filter(|it| !with_answers.contains(*it));
    let disputed = review.disagreements.iter().filter(|it| needs_discussion(it));
    let disputed: BTreeSet<&NodeId> = disputed.map(|it| &it.question).collect();
    let row = |id: &NodeId| {
        let node = framework.node(id).filter(|it| framework.scale_of(it).is_some())?;
        let text = labels::question_title(framework, node);
        let is_disputed = disputed.contains(id);
        Some(AgreeRow { id: id.clone(), text, state: agreement_state(review, node), is_disputed })
    };
    answered.chain(agreed_only).filter_map(row).collect()
}
