//! Questions that the group should discuss, and the state of their agreed answers.

use muster_base::ids::NodeId;
use muster_model::{
    review::stake::Stake,
    snapshot::{LaneAccess, Review},
};
use muster_scoring::{
    advice::disagreement::Disagreement,
    answer::{AnswerRoute, judgement::Decision},
    framework::{Framework, Node},
};

use crate::text::{i18n::tr, labels};

/// State of the agreed answer to a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AgreementState {
    /// No agreed answer is recorded.
    Open,
    /// An agreed answer is recorded.
    Settled(Decision),
    /// The decision of an earlier review still stands.
    Carried,
    /// A check outranks answers and decisions.
    Checked,
    /// An agreed answer is recorded, and this number of people changed their answer since.
    Outdated(usize),
    /// This number of different agreed answers was recorded concurrently.
    Conflicting(usize),
}

impl AgreementState {
    /// Returns whether the group still has to agree, or to agree again.
    pub fn is_pending(self) -> bool {
        match self {
            Self::Open | Self::Outdated(_) | Self::Conflicting(_) => true,
            Self::Settled(_) | Self::Carried | Self::Checked => false,
        }
    }

    /// Returns it as text.
    pub fn describe(self) -> String {
        match self {
            Self::Open => tr!("agree-state-open").to_owned(),
            Self::Settled(decision) => labels::decision(decision).to_owned(),
            Self::Carried => tr!("agree-state-carried").to_owned(),
            Self::Checked => tr!("agree-state-checked").to_owned(),
            Self::Outdated(n) => tr!("agree-state-moved", n = n),
            Self::Conflicting(n) => tr!("agree-state-rivals", n = n),
        }
    }
}

/// Returns the state of the agreed answer to `question`.
pub fn agreement_state(review: &Review, question: &Node) -> AgreementState {
    state_of(review, &question.id)
}

fn state_of(review: &Review, question: &NodeId) -> AgreementState {
    let agreements = review.dossier.agreed.get(question).map_or(&[][..], Vec::as_slice);
    match agreements {
        _ if review.check_of(question).is_some() => AgreementState::Checked,
        [] => AgreementState::Open,
        [(agreed, _, _)] => match review.changed_since_agreement(question, agreed).len() {
            0 if review.earlier_agreement(question).is_some() => AgreementState::Carried,
            0 => AgreementState::Settled(agreed.decision),
            n => AgreementState::Outdated(n),
        },
        many => AgreementState::Conflicting(many.len()),
    }
}

/// Returns the questions for the group to decide, the most important first: those with a [`Stake`], then others whose
/// agreed answer is outdated or conflicting.
pub fn agenda(review: &Review) -> Vec<(&NodeId, AgreementState)> {
    let with_stake =
        review.disagreements.iter().filter_map(|it| Some((review.stake_of(it)?, &it.question)));
    let mut ranked: Vec<_> = with_stake.collect();
    ranked.sort_by_key(|it| it.0);
    let mut all: Vec<_> = ranked.into_iter().map(|(_, id)| (id, state_of(review, id))).collect();
    for question in review.dossier.agreed.keys() {
        let state = state_of(review, question);
        if state.is_pending() && all.iter().all(|it| it.0 != question) {
            all.push((question, state));
        }
    }
    all
}

/// Returns the kind of decision if `dissenters` of those who take part in `review` still disagree. Without a majority,
/// and after interviews, it is the facilitator's.
pub fn decision_with_dissent(review: &Review, question: &NodeId, dissenters: usize) -> Decision {
    match dissenters {
        _ if is_from_interviews(review, question) => Decision::Facilitator,
        0 => Decision::Agreed,
        n if 2 * n < review.lanes.len() => Decision::Majority,
        _ => Decision::Facilitator,
    }
}

/// Returns whether other people answered `question` only in interviews.
fn is_from_interviews(review: &Review, question: &NodeId) -> bool {
    let others = review.lanes.values().filter(|it| it.access != LaneAccess::Mine);
    let mut answers =
        others.filter_map(|it| it.counted.get(question)?.now.answer.as_ref()).peekable();
    answers.peek().is_some()
        && answers.all(|it| it.recording.is_some_and(|it| it.route == AnswerRoute::Interview))
}

/// Says why a question is on the agenda.
pub fn describe_stake(stake: Stake) -> &'static str {
    match stake {
        Stake::Tier => tr!("compare-splits"),
        Stake::Essential => tr!("agree-stake-essential"),
        Stake::Finding => tr!("agree-stake-finding"),
        Stake::Score => tr!("agree-stake-score"),
        Stake::Exclusion => tr!("agree-stake-exclusion"),
    }
}

/// Counts the disagreements that need no decision, in a sentence; empty if there are none.
pub fn describe_unlisted(review: &Review) -> String {
    let minor =
        review.disagreements.iter().filter(|it| it.is_any() && review.stake_of(it).is_none());
    match minor.filter(|it| state_of(review, &it.question) == AgreementState::Open).count() {
        0 => String::new(),
        n => tr!("agree-unlisted", n = n),
    }
}

/// Returns sentences about the answers to a question: their number, median and range, and those without a level.
pub fn describe_disagreement(
    framework: &Framework,
    question: &Node,
    disagreement: &Disagreement,
) -> Vec<String> {
    let mut out = Vec::new();
    if disagreement.n == 1 {
        out.push(tr!("compare-one-answer").to_owned());
    }
    if let (Some(median), true) = (&disagreement.median, disagreement.n > 1) {
        out.push(tr!(
            "compare-n-median",
            n = disagreement.n,
            median = labels::format_level(framework, question, median)
        ));
    }
    if let Some((low, high)) = disagreement.range.as_ref().filter(|_| disagreement.n > 1) {
        out.push(if low == high {
            tr!("compare-all-same").to_owned()
        } else {
            tr!(
                "compare-from-to",
                low = labels::format_level(framework, question, low),
                high = labels::format_level(framework, question, high)
            )
        });
    }
    if disagreement.unsure > 0 {
        out.push(tr!("compare-unsure", n = disagreement.unsure));
    }
    if disagreement.not_applicable > 0 {
        out.push(tr!("compare-not-applicable", n = disagreement.not_applicable));
    }
    out
}
