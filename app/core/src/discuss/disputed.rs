//! The questions that people answer differently, with each person's answer.

use std::collections::BTreeMap;

use muster_base::ids::{NodeId, OptionId};
use muster_model::{
    review::stake::Stake,
    snapshot::{LaneView, Review, Workspace},
};
use muster_scoring::{
    answer::Recording,
    framework::{Framework, Node},
};
use serde::Serialize;

use super::discussion::{self, AgreementState};
use crate::{collect::participation, text::labels};

/// The answers to one question.
#[derive(Debug, Serialize)]
pub struct DisputedQuestion<'a> {
    pub question: &'a NodeId,
    pub title: String,
    /// Whether it is on the [agenda](discussion::agenda).
    pub is_on_agenda: bool,
    pub stake: Option<Stake>,
    /// The same in words.
    #[serde(skip)]
    pub reason: Option<&'static str>,
    /// Whether the group still has to decide.
    pub is_pending: bool,
    /// The group's decision or its state, in words.
    pub outcome: Option<String>,
    /// Sentences about the number, median and range of the answers.
    pub spread: Vec<String>,
    pub choices: Vec<Choice<'a>>,
    /// Names of the people who were asked and haven't answered.
    pub without_answer: Vec<String>,
}

/// One person's answer or note.
#[derive(Debug, Serialize)]
pub struct Choice<'a> {
    pub name: String,
    /// The name, with the way in which the answer was recorded.
    pub author: String,
    pub recording: Option<Recording>,
    pub option: Option<&'a OptionId>,
    /// The level and the note, in words.
    pub text: String,
}

impl<'a> DisputedQuestion<'a> {
    /// Lists the agenda and the questions with several answers. Pending ones come first, each part
    /// with the most important on top.
    pub fn list(workspace: &Workspace, framework: &Framework, review: &'a Review) -> Vec<Self> {
        let agenda = discussion::agenda(workspace, review);
        let place = |id: &NodeId| agenda.iter().position(|&(listed, _)| listed == id);
        let mut all = Vec::new();
        let stakes = BTreeMap::from_iter(workspace.stakes(review));
        let several =
            review.disagreements.iter().filter(|it| it.choices.len() + it.without_level() > 1);
        let others = several.map(|it| &it.question).filter(|it| place(it).is_none());
        for id in agenda.iter().map(|(id, _)| *id).chain(others) {
            all.extend(
                Self::new(workspace, framework, review, id).map(|disputed| Self {
                    is_on_agenda: place(id).is_some(),
                    stake: stakes.get(id).copied(),
                    reason: stakes
                        .get(id)
                        .map(|it| discussion::describe_reason(workspace, review, id, *it)),
                    ..disputed
                }),
            );
        }
        all.sort_by_cached_key(|it| (!it.is_pending, !it.is_on_agenda, place(it.question)));
        all
    }

    fn new(
        workspace: &Workspace,
        framework: &Framework,
        review: &'a Review,
        id: &'a NodeId,
    ) -> Option<Self> {
        let question = framework.node(id)?;
        let state = discussion::agreement_state(workspace, review, id);
        let agreed = review.dossier.agreed.get(id).and_then(|it| it.first());
        let outcome = match (state, agreed) {
            (AgreementState::Open, None) => None,
            // Only the agreement of an earlier review is both recorded and open.
            (AgreementState::Open, Some((agreed, ..))) => agreed.value.as_ref().map(|value| {
                let why = if workspace.is_lead_judgement(review, id) {
                    labels::capitalize(discussion::describe_stake(Stake::EarlierJudgement))
                } else {
                    AgreementState::Carried.describe()
                };
                format!("{why}: {}", labels::describe_value(framework, Some(question), value))
            }),
            (AgreementState::Settled(_) | AgreementState::Carried, Some((agreed, ..))) => {
                Some(labels::describe_agreement(workspace, framework, Some(question), Some(agreed)))
            }
            _ => Some(state.describe()),
        };
        let answers = review.disagreements.iter().find(|it| it.question == *id);
        let choice = |lane| Choice::new(workspace, framework, review, question, lane);
        let missing = participation::without_answer(workspace, review, id);
        Some(Self {
            question: id,
            title: labels::question_title(framework, question),
            is_on_agenda: false,
            stake: None,
            reason: None,
            is_pending: state.is_pending(),
            outcome,
            spread: answers
                .map_or_default(|it| discussion::describe_disagreement(framework, question, it)),
            choices: review.scored_lanes().filter_map(choice).collect(),
            without_answer: missing.iter().map(|it| it.name.clone()).collect(),
        })
    }
}

impl<'a> Choice<'a> {
    fn new(
        workspace: &Workspace,
        framework: &Framework,
        review: &Review,
        question: &Node,
        lane: &'a LaneView,
    ) -> Option<Self> {
        let answer = lane.counted.get(&question.id).and_then(|it| it.now.answer.as_deref());
        let text = answer.map(|it| labels::describe_full_answer(framework, Some(question), it));
        let option = answer.and_then(|it| it.value.option());
        Some(Self {
            name: labels::lane_name(workspace, review, lane.member),
            author: labels::respondent_name(workspace, review, lane.member, answer),
            recording: answer.and_then(|it| it.recording),
            option,
            text: text.or_else(|| lane.notes.get(&question.id).cloned())?,
        })
    }
}
