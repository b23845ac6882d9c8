//! The discussion of a review, and the findings and actions that follow from it.

use muster_base::ids::{ActionId, NodeId, ReviewId};
use muster_model::{
    content::{
        action::{ActionAssignee, ActionEntry, ActionState},
        edit::Edit,
        finding::FindingEntry,
    },
    findings::ChangeFinding,
    plan::{ChangeActions, WriteSummary},
    review::Agree,
};
use muster_scoring::answer::{Answer, judgement::Decision};

use super::{FACILITATOR, Series, answers, sentence};
use crate::{NOW, rng::SeededRng};

/// One in this many questions is decided: 8 of 46.
const QUESTIONS_PER_DECISION: usize = 6;
const FINDINGS: usize = 3;
const ACTIONS: usize = 5;

/// Returns the group's decision for `answer`.
pub fn decision(review: ReviewId, question: NodeId, answer: Option<Answer>) -> Agree {
    let reason = "The audit confirmed it for two of the three sites.".to_owned();
    let value = answer.map(|it| it.value);
    Agree { review, question, value, decision: Decision::Agreed, reason, dissent: Vec::new() }
}

impl Series {
    /// Ends collecting, and records decisions, findings, a summary and actions.
    pub fn discuss(&mut self) {
        let review = self.review();
        let number = self.reviews.len();
        self.commit(FACILITATOR, vec![Edit::Submit(review), Edit::Reveal(review)]);
        let mut questions = Vec::new();
        let own = answers(&self.world.framework, 0, number);
        for (question, answer) in own.into_iter().step_by(QUESTIONS_PER_DECISION) {
            self.carry_out(&decision(review, question.clone(), answer));
            questions.push(question);
        }
        let mut rng = SeededRng::new(number as u64);
        self.write_findings(&questions, &mut rng);
        self.plan_actions(&questions, &mut rng);
    }

    fn write_findings(&mut self, questions: &[NodeId], rng: &mut SeededRng) {
        let review = self.review();
        for question in questions.iter().take(FINDINGS) {
            let entries = vec![
                FindingEntry::Questions(vec![question.clone()]),
                FindingEntry::Title(sentence(rng, 6)),
                FindingEntry::Observation(sentence(rng, 20)),
            ];
            self.carry_out(&ChangeFinding { review, id: question.clone(), entries });
        }
        self.carry_out(&WriteSummary { review, text: sentence(rng, 40) });
    }

    /// Marks the earlier actions as done, and adds new ones.
    fn plan_actions(&mut self, questions: &[NodeId], rng: &mut SeededRng) {
        let workspace = self.world.snapshot(FACILITATOR);
        let review = Some(self.review());
        let assessment = *workspace.assessments.keys().next().expect("a review has an assessment");
        let earlier = workspace.plans.values().flat_map(|it| it.actions.keys());
        let done =
            earlier.map(|it| (*it, ActionEntry::Status(ActionState::Done(Some(NOW.date())))));
        self.carry_out(&ChangeActions { assessment, review, entries: done.collect() });
        for (question, owner) in questions.iter().zip(workspace.members.keys()).take(ACTIONS) {
            let id = ActionId::from_bytes(u128::from(rng.next_number()).to_le_bytes());
            let fields = [
                ActionEntry::Title(sentence(rng, 6)),
                ActionEntry::Node(Some(question.clone())),
                ActionEntry::Owner(Some(ActionAssignee::Member(*owner))),
                ActionEntry::Due(Some(NOW.plus_millis(90 * 86_400_000).date())),
            ];
            let entries = fields.map(|it| (id, it)).into();
            self.carry_out(&ChangeActions { assessment, review, entries });
        }
    }
}
