//! Reviews for tests of the window, with members, questions and answers.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    ids::{EditId, MemberId, Name, NodeId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::{
        agreement::Agreement,
        finding::{FindingRecord, Occasion},
    },
    control::{Member, ReviewState, op::Secrecy},
    snapshot::{LaneAccess, Review, Workspace},
};
use muster_scoring::{
    advice::disagreement,
    answer::{
        Answer, AnswerState, AnswerValue, AnswerVersion,
        judgement::{Check, CheckMethod, Decision},
        setting::{AuthoredSetting, EffectiveSetting, TargetLevel},
    },
    framework::{Framework, shipped_frameworks},
    score::{self, ScoringInputs},
};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};

use super::fake_node::{self, NOW};

/// Members of the review. The first one is the user.
pub(super) const PEOPLE: [&str; 4] = ["Mara Okafor", "Jonas Weber", "Li Na", "Priya Raman"];
// Positions in `PEOPLE`.
pub(super) const MARA: usize = 0;
pub(super) const JONAS: usize = 1;
pub(super) const LI_NA: usize = 2;
pub(super) const PRIYA: usize = 3;

/// Fingerprint of every test review. It doesn't depend on the answers.
pub(super) const FINGERPRINT: &str = "KELO MIRA TUSK BENA";

/// Returns the default framework.
pub(super) fn framework() -> Arc<Framework> {
    shipped_frameworks().remove(0)
}

pub(super) fn node_id(id: &str) -> NodeId {
    id.parse().unwrap()
}

/// Returns the member at `position` in [`PEOPLE`].
pub(super) fn person(workspace: &Workspace, position: usize) -> MemberId {
    workspace.members.values().find(|it| it.seniority == position).unwrap().id
}

/// Returns an answer with this level. The lowest is 1.
pub(super) fn level(level: u32) -> Answer {
    let option: Name = format!("level{level}").parse().unwrap();
    Answer::new(AnswerValue::Option(option))
}

fn answer_version(answer: Answer, minutes_ago: u8) -> AnswerVersion {
    AnswerVersion {
        answer: Some(answer.into()),
        device: None,
        at: Timestamp(NOW.0 - 60_000 * u64::from(minutes_ago)),
        change: EditId::from_bytes([minutes_ago; 32]),
        level: None,
        is_confidential: false,
    }
}

/// Workspace with one review. All members are assigned the dimensions leadership and staffing.
pub(super) struct TestReview {
    pub(super) workspace: Workspace,
    pub(super) review: Review,
    pub(super) framework: Arc<Framework>,
}

impl TestReview {
    /// Has Mara choose the highest level wherever no one has answered, so that Discuss lists only
    /// disagreements.
    pub(super) fn rate_the_rest(mut self) -> Self {
        let framework = Arc::clone(&self.framework);
        for question in framework.questions() {
            let is_answered =
                self.review.lanes.values().any(|it| it.answers.contains_key(&question.id));
            if !is_answered && let Some(scale) = framework.scale_of(question) {
                let highest = AnswerValue::Option(scale.levels().last().unwrap().id.clone());
                self = self.answer(MARA, question.id.as_str(), Answer::new(highest));
            }
        }
        self
    }

    /// Creates a review without answers.
    pub(super) fn begin(secrecy: Secrecy, state: ReviewState) -> Self {
        Self::begin_with(framework(), secrecy, state)
    }

    pub(super) fn begin_with(
        framework: Arc<Framework>,
        secrecy: Secrecy,
        state: ReviewState,
    ) -> Self {
        let mut workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
        fake_node::open_review(&mut workspace, "2026 H2", secrecy, state);
        let hash = framework.hash();
        workspace.frameworks.insert(hash, Arc::clone(&framework));
        for it in workspace.assessments.values_mut() {
            it.framework = hash;
        }
        let id = ReviewId::from_bytes([3; 16]);
        let mut review = Review::clone(&workspace.reviews[&id]);
        let assigned: BTreeSet<NodeId> = ["leadership", "staffing"].map(node_id).into();
        review.assignments = workspace.members.keys().map(|it| (*it, assigned.clone())).collect();
        let hidden = secrecy != Secrecy::Open && state == ReviewState::Open;
        for lane in review.lanes.values_mut() {
            let is_own = Some(lane.member) == workspace.me;
            lane.access = match (is_own, hidden) {
                (true, _) => LaneAccess::Mine,
                (false, true) => LaneAccess::Sealed,
                (false, false) => LaneAccess::Readable,
            };
        }
        review.sealed = hidden;
        Self { workspace, review, framework }
    }

    /// Creates a revealed review in which Mara and Jonas disagree on two questions. One answer has
    /// a note.
    pub(super) fn with_disagreements() -> Self {
        let note = "The mandate was never signed".to_owned();
        Self::begin(Secrecy::Open, ReviewState::Revealed)
            .answer(MARA, "leadership.ownership", Answer { note, ..level(1) })
            .answer(JONAS, "leadership.ownership", level(4))
            .answer(MARA, "staffing.capacity", level(2))
            .answer(JONAS, "staffing.capacity", level(5))
    }

    /// Adds the answer of the member at `position` in [`PEOPLE`] to `question`.
    pub(super) fn answer(mut self, position: usize, question: &str, answer: Answer) -> Self {
        let member = person(&self.workspace, position);
        let lane = self.review.lanes.get_mut(&member).unwrap();
        let answer_state =
            AnswerState { now: answer_version(answer, 1), conflicting_values: Vec::new() };
        Arc::make_mut(&mut lane.answers).insert(node_id(question), answer_state);
        lane.counted = Arc::clone(&lane.answers);
        self
    }

    /// Adds a conflicting answer that the user's other device wrote concurrently.
    pub(super) fn conflicting_answer(mut self, question: &str, answer: Answer) -> Self {
        let member = person(&self.workspace, MARA);
        let lane = self.review.lanes.get_mut(&member).unwrap();
        let answer_state = Arc::make_mut(&mut lane.answers).get_mut(&node_id(question)).unwrap();
        answer_state.conflicting_values.push(answer_version(answer, 2));
        self
    }

    /// Lets every member answer every question that has levels with `common_level`.
    pub(super) fn answer_all(mut self, common_level: u32) -> Self {
        for position in 0..PEOPLE.len() {
            for question in self.framework.clone().questions() {
                if question.scale.is_some() {
                    self = self.answer(position, question.id.as_str(), level(common_level));
                }
            }
        }
        self
    }

    /// Replaces Priya's answer to the first question, so that she disagrees with the others.
    pub(super) fn priya_disagrees(self, her_level: u32) -> Self {
        self.answer(PRIYA, "leadership.ownership", level(her_level))
    }

    /// Adds the user's record that the group agreed on `agreed_level` for `question`.
    pub(super) fn agree(mut self, question: &str, agreed_level: u32) -> Self {
        let question = node_id(question);
        let agreed = Agreement {
            value: Some(level(agreed_level).value),
            decision: Decision::Agreed,
            reason: String::new(),
            dissent: Vec::new(),
            based_on: self.review.current_answers(&question),
        };
        self.review.dossier.agreed.insert(question, vec![(agreed, self.workspace.me, NOW)]);
        self
    }

    /// Sets the target of a dimension or question. `others` are conflicting targets, each with the
    /// position of its author in [`PEOPLE`] and its level.
    pub(super) fn target(mut self, node: &str, level: u32, others: &[(usize, u32)]) -> Self {
        let authored_setting = |position: usize, level: u32| AuthoredSetting {
            value: Some(TargetLevel::Option(format!("level{level}").parse().unwrap())),
            by: Some(person(&self.workspace, position)),
            at: NOW,
        };
        let setting = EffectiveSetting {
            now: authored_setting(MARA, level),
            conflicting_values: others
                .iter()
                .map(|(position, level)| authored_setting(*position, *level))
                .collect(),
            since: Some(self.review.id),
        };
        self.review.settings.targets.insert(node_id(node), setting);
        self
    }

    /// Narrows the review to the short form.
    pub(super) fn short_form(mut self) -> Self {
        let value = Some(["short".parse().unwrap()].into());
        let now = AuthoredSetting { value, by: None, at: NOW };
        self.review.settings.baselines =
            Some(EffectiveSetting { now, conflicting_values: Vec::new(), since: None });
        self
    }

    /// Stores an open finding about `question`, which was at level 1 then.
    pub(super) fn open_finding(mut self, question: &str) -> Self {
        let id = node_id(question);
        let plan = Arc::make_mut(self.workspace.plans.entry(self.review.assessment).or_default());
        let opened = Occasion {
            day: NOW.date(),
            by: None,
            review: self.review.id,
            is_after_review: false,
            check: None,
        };
        let mut record = FindingRecord::new(plan.follow_ups.len() + 1, opened, vec![id.clone()]);
        record.level = "level1".parse().ok();
        let (key, value) = record.into_follow_up(&id);
        plan.follow_ups.insert(key, value.unwrap());
        self
    }

    /// Records a test that found level 2 for every question that has levels.
    pub(super) fn check_all(mut self) -> Self {
        let mut inputs = ScoringInputs::new(NOW.date());
        for question in self.framework.questions().into_iter().filter(|it| it.scale.is_some()) {
            let check = Check {
                level: "level2".parse().unwrap(),
                method: CheckMethod::Tested,
                seen: "It failed.".to_owned(),
                date: NOW.date(),
                by: person(&self.workspace, MARA),
                evidence: Vec::new(),
            };
            inputs.checks.insert(question.id.clone(), check);
        }
        self.review.inputs = Some(Arc::new(inputs));
        self
    }

    /// Removes all answers to `question`.
    pub(super) fn clear_answer(mut self, question: &str) -> Self {
        for lane in self.review.lanes.values_mut() {
            Arc::make_mut(&mut lane.answers).remove(&node_id(question));
            lane.counted = Arc::clone(&lane.answers);
        }
        self
    }

    /// Scores the review and returns a node state with it.
    pub(super) fn node_state(mut self) -> NodeState {
        let mut inputs = ScoringInputs::new(NOW.date());
        if let Some(given) = &self.review.inputs {
            inputs.checks.clone_from(&given.checks);
        }
        for lane in self.review.lanes.values().filter(|it| it.access != LaneAccess::Sealed) {
            for (question, answer_state) in lane.counted.iter() {
                if let Some(answer) = &answer_state.now.answer {
                    inputs.answers_mut(question.clone()).insert(lane.member, answer.clone());
                }
            }
        }
        let role_name = |it: &Member| muster_core::text::labels::role(it.role).to_lowercase();
        let roles = self.workspace.members.values().map(|it| (it.id, role_name(it))).collect();
        let settings = &self.review.settings;
        let targets = self.framework.question_targets(&settings.targets());
        let baselines = settings.baselines();
        let inputs = ScoringInputs { roles, targets, baselines, ..inputs };
        self.review.result = Some(Arc::new(score::score_review(&self.framework, &inputs)));
        self.review.disagreements =
            disagreement::find_disagreements(&self.framework, &inputs).into();
        self.review.inputs = Some(Arc::new(inputs));
        FINGERPRINT.clone_into(&mut self.review.fingerprint);
        self.workspace.reviews.insert(self.review.id, Arc::new(self.review));
        fake_node::node_state(vec![(self.workspace, NetworkMode::Off)])
    }
}
