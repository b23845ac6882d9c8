//! Questions that the group should discuss, and the state of their agreed answers.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use muster_base::ids::{MemberId, NodeId};
use muster_model::{
    review::{Agree, Assign, stake::Stake},
    rights::Permission,
    snapshot::{LaneAccess, Phase, Review, Workspace},
};
use muster_scoring::{
    advice::disagreement::Disagreement,
    answer::{AnswerRoute, AnswerValue, judgement::Decision},
    framework::{Framework, Node},
};

use crate::{
    people::{assignment, waiting},
    text::{i18n::tr, labels},
};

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
pub fn agreement_state(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
) -> AgreementState {
    let agreements = review.dossier.agreed.get(question).map_or(&[][..], Vec::as_slice);
    match agreements {
        [] if review.contradicts_earlier_check(question) => AgreementState::Open,
        _ if review.check_of(question).is_some() => AgreementState::Checked,
        [] => AgreementState::Open,
        [(agreed, _, _)] => match review.changed_since_agreement(question, agreed).len() {
            // It is asked again in each review, in case the facts have changed or somebody knows.
            0 if workspace.stake_of_lasting_agreement(review, question).is_some()
                && !review.dossier.left_standing.contains(question) =>
            {
                AgreementState::Open
            }
            0 if review.earlier_agreement(question).is_some() => AgreementState::Carried,
            0 => AgreementState::Settled(agreed.decision),
            n => AgreementState::Outdated(n),
        },
        many => AgreementState::Conflicting(many.len()),
    }
}

/// Returns the questions for the group to decide, the most important first: those with a [`Stake`],
/// then others whose agreed answer is outdated or conflicting.
pub fn agenda<'a>(workspace: &Workspace, review: &'a Review) -> Vec<(&'a NodeId, AgreementState)> {
    muster_base::work::count(|it| &it.agendas);
    let mut all: Vec<_> = workspace
        .stakes(review)
        .into_iter()
        .map(|(id, _)| (id, agreement_state(workspace, review, id)))
        .collect();
    for question in review.dossier.agreed.keys() {
        let state = agreement_state(workspace, review, question);
        if state.is_pending() && all.iter().all(|&(listed, _)| listed != question) {
            all.push((question, state));
        }
    }
    all
}

/// Returns the number of questions that the group still has to decide.
pub fn count_undecided(workspace: &Workspace, review: &Review) -> usize {
    if review.phase() == Phase::Finished || review.is_secret() {
        return 0;
    }
    agenda(workspace, review).iter().filter(|(_, state)| state.is_pending()).count()
}

/// Returns an agreement for each question that is open only because of an earlier decision, and to
/// which all who chose a level chose the same.
pub fn confirm_unanimous(workspace: &Workspace, review: &Review) -> Vec<Agree> {
    if review.is_secret() || workspace.may(Permission::Agree(review.id)).is_err() {
        return Vec::new();
    }
    let confirm = |(question, stake): (&NodeId, Stake)| {
        let answers = review.disagreements.iter().find(|it| it.question == *question)?;
        let level = answers.choices.iter().map(|it| &it.option).all_equal_value().ok()?;
        let is_due = matches!(stake, Stake::EarlierAgreement | Stake::EarlierJudgement)
            && answers.not_applicable == 0
            && agreement_state(workspace, review, question) == AgreementState::Open;
        is_due.then(|| Agree {
            review: review.id,
            question: question.clone(),
            value: Some(AnswerValue::Option(level.clone())),
            decision: decision_with_dissent(review, question, 0),
            reason: String::new(),
            dissent: Vec::new(),
        })
    };
    workspace.stakes(review).into_iter().filter_map(confirm).collect()
}

/// Returns the kind of decision if `dissenters` of those who take part in `review` still disagree.
/// Without a majority, and after interviews, it is the facilitator's.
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
        && answers
            .all(|answer| answer.recording.is_some_and(|it| it.route == AnswerRoute::Interview))
}

/// Says why `question` is on the agenda. It isn't called unanswered while its answers may wait to
/// be accepted.
pub fn describe_reason(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
    stake: Stake,
) -> &'static str {
    if stake == Stake::Unanswered && waiting::awaits_request(workspace, review, question) {
        return tr!("agree-stake-waiting");
    }
    describe_stake(stake)
}

/// Returns whether the user may record checks in `review`, and turn its answers into findings.
pub fn may_add_findings(workspace: &Workspace, review: &Review) -> bool {
    review.phase() != Phase::Finished && workspace.may(Permission::WriteFindings(review.id)).is_ok()
}

pub(super) fn describe_stake(stake: Stake) -> &'static str {
    match stake {
        Stake::Unknown => tr!("agree-stake-unknown"),
        Stake::Unanswered => tr!("agree-stake-unanswered"),
        Stake::EarlierCheck => tr!("agree-stake-check"),
        Stake::EarlierAgreement => tr!("agree-stake-agreement"),
        Stake::EarlierJudgement => tr!("agree-stake-judgement"),
        Stake::WideGap => tr!("agree-stake-gap"),
        Stake::Tier => tr!("compare-splits"),
        Stake::Essential => tr!("agree-stake-essential"),
        Stake::Severity => tr!("agree-stake-severity"),
        Stake::Finding => tr!("agree-stake-finding"),
        Stake::Score => tr!("agree-stake-score"),
        Stake::Exclusion => tr!("agree-stake-exclusion"),
    }
}

/// Tells the user that `value` will be shown as their judgement, if it will.
pub fn describe_judgement(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
    value: &AnswerValue,
) -> Option<&'static str> {
    let framework = workspace.framework_of(review)?;
    if !review.would_be_judgement(framework, question, value, workspace.me) {
        return None;
    }
    // An earlier check outranks a higher agreement, so no reader would see it.
    let scale = framework.scale_of(framework.node(question)?)?;
    let checked = review.earlier_check(question).and_then(|it| scale.level_number(&it.level));
    let agreed = value.option().and_then(|it| scale.level_number(it));
    if checked.is_some() && agreed.is_none_or(|it| Some(it) >= checked) {
        return None;
    }
    Some(tr!("agree-is-judgement"))
}

/// Words of a respondent that the facilitator should read before deciding on findings. They never
/// have a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Concern<'a> {
    /// The question of a finding, for a note on it; `None` for an answer to the closing question.
    pub noted_on: Option<&'a NodeId>,
    pub text: &'a str,
}

/// Returns the answers to the closing question, and then colleagues' notes on the questions of open
/// findings. People who agree on a gap never meet its question in Discuss. Only facilitators get
/// them.
pub fn concerns<'a>(workspace: &Workspace, review: &'a Review) -> Vec<Concern<'a>> {
    let Some(framework) = workspace.framework_of(review).filter(|_| workspace.is_facilitating())
    else {
        return Vec::new();
    };
    let closing = framework.closing_question().map(|it| &it.id);
    let mut concerns = Vec::new();
    let mut notes: BTreeMap<&NodeId, BTreeSet<&str>> = BTreeMap::new();
    for lane in review.scored_lanes() {
        for (question, state) in lane.counted.iter() {
            let Some(answer) = &state.now.answer else { continue };
            // The user wrote their own notes, and usually those of interviews.
            let is_colleagues = workspace.me != Some(lane.member)
                && answer.recording.is_none_or(|it| it.route != AnswerRoute::Interview);
            if let AnswerValue::Text(text) = &answer.value
                && closing == Some(question)
                && !text.is_empty()
            {
                concerns.push(Concern { noted_on: None, text });
            } else if is_colleagues && !answer.note.trim().is_empty() {
                notes.entry(question).or_default().insert(&answer.note);
            }
        }
    }
    concerns.sort_unstable();
    if notes.is_empty() {
        return concerns;
    }
    let list = workspace.findings(review);
    // While the review is secret, the findings are those of the one before.
    let is_rated = list.rated.is_some_and(|it| it.id == review.id);
    for finding in list.findings.iter().filter(|it| is_rated && it.state().is_open()) {
        for (question, texts) in finding.questions.iter().filter_map(|it| notes.remove_entry(it)) {
            concerns
                .extend(texts.into_iter().map(|text| Concern { noted_on: Some(question), text }));
        }
    }
    concerns
}

/// Returns an intent for each person who could be asked the unrated `question`. It includes the
/// other unrated questions of its dimension, so that one email asks them all.
pub fn others_to_ask(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    question: &NodeId,
) -> Vec<Assign> {
    let dimension = |id: &NodeId| framework.dimension_of(id).map(|(position, _)| position);
    let mut unrated = workspace.stakes(review);
    unrated.retain(|(id, stake)| {
        (stake.is_unrated() || *stake == Stake::EarlierJudgement)
            && agreement_state(workspace, review, id).is_pending()
            && dimension(id) == dimension(question)
    });
    let mut members: Vec<_> = workspace.members.values().collect();
    members.retain(|it| {
        workspace.me != Some(it.id)
            && workspace.may_be_assigned(it.id).is_ok()
            && review.answer_of(it.id, question).is_none()
    });
    members.sort_by_key(|it| &it.name);
    let assign = |member: MemberId| {
        let has = framework.assigned_questions(&assignment::nodes_of(framework, review, member));
        let add = unrated
            .iter()
            .map(|(id, _)| (*id).clone())
            .filter(|id| has.iter().all(|it| it.id != *id));
        Assign { review: review.id, member, add: add.collect(), remove: Vec::new() }
    };
    members.into_iter().map(|it| assign(it.id)).collect()
}

/// Counts the disagreements that need no decision, in a sentence; empty if there are none.
pub fn describe_unlisted(workspace: &Workspace, review: &Review) -> String {
    let stakes = BTreeMap::from_iter(workspace.stakes(review));
    let minor =
        review.disagreements.iter().filter(|it| it.is_any() && !stakes.contains_key(&it.question));
    match minor
        .filter(|it| agreement_state(workspace, review, &it.question) == AgreementState::Open)
        .count()
    {
        0 => String::new(),
        n => tr!("agree-unlisted", n = n),
    }
}

/// Returns sentences about the answers to a question: their number, median and range, and those
/// without a level.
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
