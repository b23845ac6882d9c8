//! X-ray: checks that look for weak points of a review before it is signed, such as missing answers or old evidence.
//!
//! Checks don't affect the result. A finding disappears once the group answers, agrees on an answer, or plans an
//! action, as far as the state of the review allows it. To add a check, add a variant to [`XrayCheck`] and
//! [`XrayCheck::ALL`], and its search to `XrayContext::find_places`.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    advice::find_standing,
    answer::{Answer, AnswerState, AnswerValue},
    edit::SharedDecision,
    findings::{FindingState, ReviewFinding},
    framework::{Framework, Node},
    gaps,
    ids::{MemberId, NodeId},
    plan::{ActionPlan, ActionState},
    scoring::{DueItem, Exact, QuestionValue, ReviewOutcome, ScoringInputs},
    setting::Setting,
    time::Date,
    workspace::{
        LaneAccess, LaneView, Review, ReviewState, Workspace,
        amendments::{Amendment, AmendmentKind},
    },
};

/// A check of the X-ray.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum XrayCheck {
    /// Answers or signatures from a device that another member admitted, and its own member hasn't approved.
    UnapprovedDevice,
    /// Unresolved conflicts between concurrent edits.
    Undecided,
    /// Respondents who haven't submitted.
    NotSubmitted,
    /// Submissions that came too late for the reveal and can still be accepted.
    LateSubmission,
    /// Late submissions that were accepted.
    AcceptedLate,
    /// Answers of removed members that were taken out.
    Excluded,
    /// Scored questions without an answer.
    Unanswered,
    /// Questions of an open review that aren't assigned.
    Unassigned,
    /// Agreed answers that were based on answers which have changed since.
    AgreementOutdated,
    /// Checks that have expired or whose answers changed, and tests that other answers outvote.
    CheckNeeded,
    /// Findings of earlier reviews that are still open although their question has reached its goal.
    FindingToClose,
    /// Disagreements that are worth discussing and have no agreed answer.
    NotAgreed,
    /// High levels without a test, evidence or planned action.
    NeverTested,
    /// Evidence that is older than its period of validity.
    EvidenceOld,
    /// Questions with only one respondent.
    SingleRespondent,
    /// “Not applicable” answers without a reason.
    NoReason,
    /// An unusually high share of “not applicable” questions.
    ManyNotApplicable,
    /// Questions below their target without a planned action.
    BelowTarget,
    /// Overdue actions.
    Overdue,
    /// Answers changed after the reveal, and decisions after the review was closed. They don't count.
    Late,
}

impl XrayCheck {
    /// Every check, the most important for the result first.
    pub const ALL: [Self; 20] = [
        Self::UnapprovedDevice,
        Self::Undecided,
        Self::NotSubmitted,
        Self::LateSubmission,
        Self::AcceptedLate,
        Self::Excluded,
        Self::Unanswered,
        Self::Unassigned,
        Self::AgreementOutdated,
        Self::CheckNeeded,
        Self::FindingToClose,
        Self::NotAgreed,
        Self::NeverTested,
        Self::EvidenceOld,
        Self::SingleRespondent,
        Self::NoReason,
        Self::ManyNotApplicable,
        Self::BelowTarget,
        Self::Overdue,
        Self::Late,
    ];
}

/// Result of a check that found something.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct XrayFinding {
    pub check: XrayCheck,
    /// Questions concerned, in the order of the framework; may be empty.
    pub questions: Vec<NodeId>,
    /// Members concerned; may be empty.
    pub people: Vec<MemberId>,
    /// Titles of actions concerned; may be empty.
    pub actions: Vec<String>,
    /// Amendments concerned; may be empty.
    pub amendments: Vec<Amendment>,
}

impl XrayFinding {
    /// Returns the number of questions, members or actions concerned.
    pub fn place_count(&self) -> usize {
        self.questions.len().max(self.people.len()).max(self.actions.len()).max(1)
    }
}

/// Numerator and denominator of the relative height from which a level is high: 3/4 is the fourth of five levels.
const HIGH_LEVEL: (usize, usize) = (3, 4);
/// Minimum number of “not applicable” questions for a finding.
const MIN_NOT_APPLICABLE: usize = 3;
/// Minimum share of “not applicable” questions for a finding: one in four.
const NOT_APPLICABLE_SHARE: usize = 4;

/// Checks `review` and the plan of its assessment as of `today`. Returns the most important findings
/// first.
///
/// Before the reveal of a blind review, checks that would disclose answers find nothing.
pub fn run_checks(
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
    today: Date,
) -> Vec<XrayFinding> {
    let (Some(outcome), Some(inputs)) = (&review.result, &review.inputs) else {
        return Vec::new();
    };
    let is_blind = review.hides_answers();
    let questions = review.questions(framework);
    let plan = workspace.plans.get(&review.assessment).map(AsRef::as_ref);
    let context = XrayContext {
        workspace,
        framework,
        review,
        outcome,
        inputs,
        plan,
        today,
        questions,
        is_blind,
    };
    XrayCheck::ALL.into_iter().filter_map(|it| context.run_check(it)).collect()
}

/// Data for the checks.
struct XrayContext<'a> {
    workspace: &'a Workspace,
    framework: &'a Framework,
    review: &'a Review,
    outcome: &'a ReviewOutcome,
    inputs: &'a ScoringInputs,
    plan: Option<&'a ActionPlan>,
    today: Date,
    /// Questions of the review.
    questions: Vec<&'a Node>,
    is_blind: bool,
}

/// Questions, members and actions that a check found.
#[derive(Default)]
struct FindingPlaces {
    questions: BTreeSet<NodeId>,
    people: BTreeSet<MemberId>,
    actions: Vec<String>,
}

impl FindingPlaces {
    fn from_questions(questions: BTreeSet<NodeId>) -> Self {
        Self { questions, ..Self::default() }
    }
}

impl<'a> XrayContext<'a> {
    fn run_check(&self, check: XrayCheck) -> Option<XrayFinding> {
        let found = self.find_places(check);
        if found.questions.is_empty() && found.people.is_empty() && found.actions.is_empty() {
            return None;
        }
        let in_order = self.questions.iter().filter(|it| found.questions.contains(&it.id));
        let mut questions: Vec<NodeId> = in_order.map(|it| it.id.clone()).collect();
        // A late target may belong to a group instead of a question. Groups come last.
        let groups = found.questions.iter().filter(|it| !questions.contains(it)).cloned();
        let groups: Vec<NodeId> = groups.collect();
        questions.extend(groups);
        let people = found.people.into_iter().collect();
        let actions = found.actions;
        Some(XrayFinding { check, questions, people, actions, amendments: self.amendments(check) })
    }

    fn find_places(&self, check: XrayCheck) -> FindingPlaces {
        match check {
            XrayCheck::UnapprovedDevice => {
                let uses = self.workspace.marked_devices_in(self.review);
                FindingPlaces {
                    people: uses.iter().map(|it| it.mark.member).collect(),
                    ..FindingPlaces::default()
                }
            }
            XrayCheck::Undecided => {
                let (questions, people) = (self.undecided_questions(), self.undecided_people());
                FindingPlaces { questions, people, ..FindingPlaces::default() }
            }
            XrayCheck::NotSubmitted => self.not_submitted(),
            XrayCheck::LateSubmission => FindingPlaces {
                people: self.review.late_submissions.clone(),
                ..FindingPlaces::default()
            },
            XrayCheck::AcceptedLate | XrayCheck::Excluded => {
                let people = self.amendments(check).iter().map(|it| it.member).collect();
                FindingPlaces { people, ..FindingPlaces::default() }
            }
            XrayCheck::Unanswered => FindingPlaces::from_questions(self.unanswered_questions()),
            XrayCheck::Unassigned => FindingPlaces::from_questions(self.unassigned_questions()),
            XrayCheck::AgreementOutdated => FindingPlaces::from_questions(self.changed_basis()),
            XrayCheck::CheckNeeded => {
                let doubted = self.review.doubted_checks(self.framework);
                FindingPlaces::from_questions(doubted.into_iter().map(|it| it.0).collect())
            }
            XrayCheck::FindingToClose => FindingPlaces::from_questions(self.recovered_questions()),
            XrayCheck::NotAgreed => FindingPlaces::from_questions(self.not_agreed()),
            XrayCheck::NeverTested => FindingPlaces::from_questions(self.never_tested()),
            XrayCheck::EvidenceOld => FindingPlaces::from_questions(self.old_evidence()),
            XrayCheck::SingleRespondent => FindingPlaces::from_questions(self.single_respondent()),
            XrayCheck::NoReason => FindingPlaces::from_questions(self.no_reason()),
            XrayCheck::ManyNotApplicable => {
                FindingPlaces::from_questions(self.many_not_applicable())
            }
            XrayCheck::BelowTarget => FindingPlaces::from_questions(self.below_target()),
            XrayCheck::Overdue => self.overdue_actions(),
            XrayCheck::Late => self.late_changes(),
        }
    }

    /// Returns the amendments that `check` reports.
    fn amendments(&self, check: XrayCheck) -> Vec<Amendment> {
        let check_of = |it: &Amendment| match it.kind {
            AmendmentKind::AcceptedUnaware | AmendmentKind::AcceptedAware => {
                XrayCheck::AcceptedLate
            }
            AmendmentKind::Excluded => XrayCheck::Excluded,
        };
        self.review.amendments.iter().filter(|it| check_of(it) == check).copied().collect()
    }

    /// Returns whether `question` has an agreed answer or a check.
    fn has_agreement(&self, question: &NodeId) -> bool {
        self.review.board.agreed.contains_key(question) || self.review.check_of(question).is_some()
    }

    /// Returns whether an action for `question` is planned, or was done since the review was opened.
    fn has_action(&self, question: &NodeId) -> bool {
        let opened_on = self.review.opened.date();
        let mut actions = self.plan.into_iter().flat_map(|it| it.actions.values());
        actions.any(|it| {
            it.node.as_ref() == Some(question)
                && match it.status {
                    ActionState::Open | ActionState::InProgress => true,
                    ActionState::Done(day) => day >= opened_on,
                    ActionState::Dropped(_) => false,
                }
        })
    }

    /// Returns the questions that have a scale.
    fn scored_questions(&self) -> impl Iterator<Item = &'a Node> {
        self.questions.iter().copied().filter(|it| self.framework.scale_of(it).is_some())
    }

    fn undecided_questions(&self) -> BTreeSet<NodeId> {
        if self.is_blind {
            return self.own_conflicts();
        }
        let conflicts = self.review.board.conflicts.keys();
        let differing = self.inputs.conflicts.iter().filter(|it| !self.has_agreement(it));
        differing.chain(conflicts).cloned().collect()
    }

    /// Returns the other members with conflicting answers, while these are hidden.
    fn undecided_people(&self) -> BTreeSet<MemberId> {
        if !self.is_blind {
            return BTreeSet::new();
        }
        let is_own = |it: &MemberId| {
            self.review.lanes.get(it).is_some_and(|it| it.access == LaneAccess::Mine)
        };
        self.review.members_with_conflicts().into_iter().filter(|it| !is_own(it)).collect()
    }

    /// Returns the questions with conflicting answers of this device's member, or of guests.
    fn own_conflicts(&self) -> BTreeSet<NodeId> {
        let is_own = |lane: &LaneView, state: &AnswerState| {
            let is_recorded = state.now.answer.as_ref().is_some_and(|it| it.recording.is_some());
            lane.access == LaneAccess::Mine || is_recorded
        };
        let mut questions = BTreeSet::new();
        for lane in self.review.lanes.values() {
            let conflicts =
                lane.answers.iter().filter(|(_, it)| it.is_conflict() && is_own(lane, it));
            questions.extend(conflicts.map(|(question, _)| question.clone()));
        }
        questions
    }

    fn not_submitted(&self) -> FindingPlaces {
        let awaited = self.workspace.awaited_members(self.review).into_iter();
        let people = awaited.filter(|it| self.review.assignments.contains_key(it)).collect();
        FindingPlaces { people, ..FindingPlaces::default() }
    }

    fn unanswered_questions(&self) -> BTreeSet<NodeId> {
        if self.is_blind {
            return BTreeSet::new();
        }
        let is_blank = |it: &&Node| {
            let found = self.outcome.questions.get(&it.id);
            found.is_some_and(|it| it.value == QuestionValue::Blank)
        };
        self.scored_questions().filter(is_blank).map(|it| it.id.clone()).collect()
    }

    fn unassigned_questions(&self) -> BTreeSet<NodeId> {
        if self.review.state != ReviewState::Open {
            return BTreeSet::new();
        }
        let is_unassigned = |it: &&&Node| !self.inputs.assigned.contains(&it.id);
        self.questions.iter().filter(is_unassigned).map(|it| it.id.clone()).collect()
    }

    fn changed_basis(&self) -> BTreeSet<NodeId> {
        let has_changed = |question: &NodeId| {
            let agreed = self.review.board.agreed.get(question).and_then(|it| it.first());
            self.review.check_of(question).is_none()
                && agreed.is_some_and(|(it, _, _)| {
                    !self.review.changed_since_agreement(question, it).is_empty()
                })
        };
        self.review.board.agreed.keys().filter(|it| has_changed(it)).cloned().collect()
    }

    fn recovered_questions(&self) -> BTreeSet<NodeId> {
        if self.is_blind || self.review.settings.carried_parts().next().is_none() {
            return BTreeSet::new();
        }
        let ranked = self.review.standings_for_findings(self.framework);
        let mut findings = self.review.findings_among(&ranked);
        findings.retain(|it| it.state == FindingState::StillOpen && it.content.status.is_none());
        let recovered = |it: &ReviewFinding| {
            let standing = find_standing(&ranked, it.content.questions.first()?)?;
            // A finding in a facilitator's words may have been raised at this very level.
            let has_risen = it.content.is_mere_shortfall()
                || self.review.earlier_level(it) < Some(standing.position().0);
            (has_risen && !standing.falls_short()).then(|| standing.question.id.clone())
        };
        findings.iter().filter_map(recovered).collect()
    }

    fn not_agreed(&self) -> BTreeSet<NodeId> {
        if self.is_blind {
            return BTreeSet::new();
        }
        let disagreements = self.review.disagreements.iter().filter(|it| it.is_worth_discussing());
        disagreements.map(|it| it.question.clone()).filter(|it| !self.has_agreement(it)).collect()
    }

    /// Returns the counted answers to `question`; none before the reveal of a blind review.
    fn counted_answers(&self, question: &NodeId) -> impl Iterator<Item = (MemberId, &'a Answer)> {
        let answers =
            if self.is_blind { Vec::new() } else { self.review.answers_with_words(question) };
        answers.into_iter()
    }

    fn never_tested(&self) -> BTreeSet<NodeId> {
        let is_untested = |node: &&&Node| {
            let evidence_kind = node.evidence.as_ref().map(|it| it.kind.as_str());
            let has_record = |it: &Answer| {
                it.test_days(evidence_kind).into_iter().any(|day| self.inputs.age_of(day) >= 0)
            };
            self.is_high(node)
                && self.review.check_of(&node.id).is_none()
                && !self.has_action(&node.id)
                && !self.counted_answers(&node.id).any(|(_, it)| has_record(it))
        };
        self.questions.iter().filter(is_untested).map(|it| it.id.clone()).collect()
    }

    /// Returns whether the value of `node` is high on a scale of at least three levels.
    fn is_high(&self, node: &Node) -> bool {
        let value = match self.outcome.questions.get(&node.id).map(|it| &it.value) {
            Some(QuestionValue::Value { value: Some(value), .. }) if !self.is_blind => value,
            Some(
                QuestionValue::Value { .. } | QuestionValue::NotApplicable | QuestionValue::Blank,
            )
            | None => return false,
        };
        let Some(scale) = self.framework.scale_of(node) else { return false };
        let values: BTreeSet<&Exact> =
            scale.options.iter().filter_map(|it| it.value.as_ref()).collect();
        let (Some(low), Some(high)) = (values.first(), values.last()) else { return false };
        let height = (value - *low).checked_div(&(*high - *low));
        let min_height = Exact::count(HIGH_LEVEL.0).checked_div(&Exact::count(HIGH_LEVEL.1));
        values.len() > 2 && height.zip(min_height).is_some_and(|(height, min)| height >= min)
    }

    /// Returns the questions whose evidence is too old, without those that have a planned action.
    fn old_evidence(&self) -> BTreeSet<NodeId> {
        if self.is_blind {
            return BTreeSet::new();
        }
        // Dates are optional, so a missing one is no weak point.
        let is_due = |it: &&DueItem| it.last.is_some() && !self.has_action(&it.question);
        self.outcome.due_items.iter().filter(is_due).map(|it| it.question.clone()).collect()
    }

    fn single_respondent(&self) -> BTreeSet<NodeId> {
        // A person who works alone knows that no one else has answered.
        if self.workspace.is_alone() {
            return BTreeSet::new();
        }
        let has_one_answer = |node: &&Node| {
            !self.has_agreement(&node.id) && self.counted_answers(&node.id).count() == 1
        };
        self.scored_questions().filter(has_one_answer).map(|it| it.id.clone()).collect()
    }

    fn no_reason(&self) -> BTreeSet<NodeId> {
        let lacks_reason = |it: &Answer| match &it.value {
            AnswerValue::NotApplicable { reason } => reason.trim().chars().count() < 3,
            AnswerValue::Option(_)
            | AnswerValue::DontKnow
            | AnswerValue::Text(_)
            | AnswerValue::Number(_) => false,
        };
        let is_found = |node: &&&Node| {
            !self.has_agreement(&node.id)
                && self.counted_answers(&node.id).any(|(_, it)| lacks_reason(it))
        };
        self.questions.iter().filter(is_found).map(|it| it.id.clone()).collect()
    }

    fn many_not_applicable(&self) -> BTreeSet<NodeId> {
        if self.is_blind {
            return BTreeSet::new();
        }
        let does_not_apply = |it: &&&Node| {
            let found = self.outcome.questions.get(&it.id);
            found.is_some_and(|it| it.value == QuestionValue::NotApplicable)
                && !self.has_agreement(&it.id)
        };
        let all: BTreeSet<NodeId> =
            self.questions.iter().filter(does_not_apply).map(|it| it.id.clone()).collect();
        let are_many = all.len() >= MIN_NOT_APPLICABLE
            && all.len().saturating_mul(NOT_APPLICABLE_SHARE) >= self.questions.len();
        if are_many { all } else { BTreeSet::new() }
    }

    fn below_target(&self) -> BTreeSet<NodeId> {
        let targets = self.review.settings.targets();
        if targets.is_empty() || self.is_blind {
            return BTreeSet::new();
        }
        let gaps = gaps::find_gaps(self.framework, self.inputs, &targets, self.outcome);
        gaps.questions.into_iter().map(|it| it.id).filter(|it| !self.has_action(it)).collect()
    }

    fn overdue_actions(&self) -> FindingPlaces {
        let all = self.plan.map(ActionPlan::actions_as_added).unwrap_or_default();
        let overdue = all.into_iter().filter(|it| it.is_overdue(self.today));
        FindingPlaces {
            actions: overdue.map(|it| it.title.clone()).collect(),
            ..FindingPlaces::default()
        }
    }

    fn late_changes(&self) -> FindingPlaces {
        let mut found = FindingPlaces::default();
        let lanes = self.review.lanes.values().filter(|it| it.access != LaneAccess::Sealed);
        for lane in lanes {
            let late: Vec<&NodeId> =
                lane.late.iter().filter(|it| !self.has_agreement(it)).collect();
            if !late.is_empty() {
                found.people.insert(lane.member);
                found.questions.extend(late.into_iter().cloned());
            }
        }
        for it in &self.review.board.late {
            found.people.extend(it.by);
            let node = match &it.decision {
                SharedDecision::Agreed { question: node, .. }
                | SharedDecision::Set(Setting::Target { node, .. }) => Some(node),
                SharedDecision::Set(
                    Setting::Baselines(_) | Setting::Fact { .. } | Setting::Judgement { .. },
                ) => None,
            };
            found.questions.extend(node.cloned());
        }
        found
    }
}
