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
    review::{Agree, stake::Stake},
    snapshot::{Phase, Review, Workspace},
};
use muster_scoring::{
    advice::disagreement::Disagreement,
    framework::{Framework, Node},
};

use crate::discuss::grid::data::{GridCard, NameDisplay, review_note};

pub use card::{AgreeCard, QuestionComment, RecordedAgreement};
pub use form::{AgreementChoice, AgreementForm};

/// The parts of the page that don't depend on the current question.
#[derive(Debug, Clone, PartialEq)]
pub struct DiscussPage {
    /// Sentences on answers that are read early or sealed; may be empty.
    pub remark: String,
    /// Number of questions that are left to decide.
    pub undecided: usize,
    /// The agreements that one click records.
    pub unanimous: Vec<Agree>,
    /// Whether any question has a check.
    pub has_checks: bool,
    /// Number of answers to the closing question, and of `notes`, that the user is shown.
    pub concerns: usize,
    /// Colleagues' notes on the questions of open findings.
    pub notes: Vec<(NodeId, String)>,
    /// The answered questions that have no levels.
    pub in_words: Vec<(NodeId, GridCard)>,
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
            Some((
                it.id.clone(),
                GridCard { text: framework.localized(&it.text).to_owned(), ..card },
            ))
        });
        let remark = review_note(workspace, review).unwrap_or_default();
        let unread = promise::describe_unread_notes(workspace, review).unwrap_or_default();
        let concerns = discussion::concerns(workspace, review);
        let quotable = quotable_answers(workspace, framework, review).into_iter();
        Self {
            remark: format!("{unread} {remark}").trim().to_owned(),
            quotable: quotable.map(|(question, texts)| (question.id.clone(), texts)).collect(),
            undecided: discussion::count_undecided(workspace, review),
            unanimous: discussion::confirm_unanimous(workspace, review),
            concerns: concerns.len(),
            notes: concerns
                .iter()
                .filter_map(|it| Some((it.noted_on?.clone(), it.text.to_owned())))
                .collect(),
            has_checks: review
                .questions(framework)
                .iter()
                .any(|it| review.check_of(&it.id).is_some()),
            in_words: cards.filter(|(_, it)| !it.answers.is_empty()).collect(),
        }
    }
}

/// A question on the agenda.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AgendaRow {
    pub id: NodeId,
    /// Its short title.
    pub title: String,
    /// Lowest and highest level that were chosen; empty if they are the same, or known by their
    /// names.
    pub range: String,
    pub stake: Option<Stake>,
    /// The same in words.
    pub reason: Option<&'static str>,
    pub state: AgreementState,
    /// Whether its rating is the lead's judgement.
    pub is_judgement: bool,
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
}

impl Agenda {
    /// Returns the questions in the order of their importance now, the undecided ones first.
    pub fn order(workspace: &Workspace, review: &Review) -> Vec<NodeId> {
        let mut agenda = discussion::agenda(workspace, review);
        agenda.sort_by_key(|(_, state)| !state.is_pending());
        agenda.into_iter().map(|(id, _)| id.clone()).collect()
    }

    /// Lists the questions in `order`; those that are not in it come last. The current one is
    /// `requested` if that has answers, and else the first undecided one.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        requested: Option<&NodeId>,
        order: &[NodeId],
    ) -> Self {
        let mut on_agenda = Vec::new();
        if !review.is_secret() {
            on_agenda.extend(discussion::agenda(workspace, review).into_iter().map(|(id, _)| id));
        }
        let is_agreed = |id: &NodeId| review.dossier.agreed.contains_key(id);
        let requested = requested.filter(|id| {
            on_agenda.contains(id) || answers_to(review, id).is_some() || is_agreed(id)
        });

        // A question that was agreed on since the page was opened keeps its row.
        let mut listed = on_agenda.clone();
        for id in order.iter().filter(|id| is_agreed(id)).chain(requested) {
            if !listed.contains(&id) {
                listed.push(id);
            }
        }
        listed.sort_by_cached_key(|id| order.iter().position(|it| it == *id).unwrap_or(usize::MAX));

        let stakes = BTreeMap::from_iter(workspace.stakes(review));
        let can_decide = review.phase() != Phase::Finished;
        let mut rows = Vec::new();
        for id in listed {
            let Some(question) = framework.node(id).filter(|it| it.scale.is_some()) else {
                continue;
            };
            let state = agreement_state(workspace, review, id);
            rows.push(AgendaRow {
                id: id.clone(),
                title: framework.short_title(question).to_owned(),
                range: describe_range(review, framework, question).unwrap_or_default(),
                stake: stakes.get(id).copied(),
                reason: stakes
                    .get(id)
                    .map(|it| discussion::describe_reason(workspace, review, id, *it)),
                state,
                is_judgement: workspace.is_lead_judgement(review, id),
                is_undecided: can_decide && state.is_pending() && on_agenda.contains(&id),
            });
        }

        let current = rows
            .iter()
            .find(|it| Some(&it.id) == requested)
            .or_else(|| rows.iter().find(|it| it.is_undecided))
            .or(rows.first())
            .map(|it| it.id.clone());
        Self { rows, current }
    }

    /// Returns the row of the current question, with its index.
    pub fn current_row(&self) -> Option<(usize, &AgendaRow)> {
        self.rows.iter().enumerate().find(|(_, row)| Some(&row.id) == self.current.as_ref())
    }

    /// Returns the next undecided question after the current one, continuing at the top.
    pub fn next_undecided(&self) -> Option<&NodeId> {
        let (index, _) = self.current_row()?;
        let (before, after) = self.rows.split_at_checked(index)?;
        after.iter().skip(1).chain(before).find(|it| it.is_undecided).map(|it| &it.id)
    }

    /// Returns the question `steps` after the current one.
    pub fn step(&self, steps: isize) -> Option<&NodeId> {
        let (index, _) = self.current_row()?;
        Some(&self.rows.get(index.checked_add_signed(steps)?)?.id)
    }
}

fn answers_to<'a>(review: &'a Review, question: &NodeId) -> Option<&'a Disagreement> {
    review.disagreements.iter().find(|it| it.question == *question)
}

/// Names the lowest and the highest level that were chosen, if they differ and are known by their
/// numbers.
fn describe_range(review: &Review, framework: &Framework, question: &Node) -> Option<String> {
    if labels::has_named_levels(framework, question) {
        return None;
    }
    let answers = answers_to(review, &question.id)?;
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
