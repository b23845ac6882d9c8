//! Tabletop exercises, in which a group talks through a scenario step by step.
//!
//! An exercise is stored as an action of the plan: its description names the participants, and its comments are the
//! decisions. The actions for its findings name it as their origin. Its *record* is a file with the minutes, which is
//! attached to answers as evidence.

use std::sync::OnceLock;

use serde::Deserialize;

use crate::{
    evidence::Evidence,
    framework::{LocalizedText, Node, parse::yaml::parse_yaml},
    ids::{MemberId, NodeId},
    plan::{Action, ActionComment, ActionOrigin, ActionPlan, LinkedFinding},
    time::Timestamp,
};

/// A scenario of a tabletop exercise.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// Stable id, which the action stores.
    pub id: String,
    pub title: LocalizedText,
    /// Events and decisions in two sentences.
    pub summary: LocalizedText,
    /// Steps in the order in which the group plays them.
    pub steps: Vec<ScenarioStep>,
}

/// A step of a scenario.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScenarioStep {
    pub title: LocalizedText,
    /// Events that the group is told about.
    pub situation: LocalizedText,
    /// Question to the group.
    pub question: LocalizedText,
    /// Points that a good reaction contains.
    pub reaction: Vec<LocalizedText>,
    /// Questions of the default framework whose answers the step puts to the test.
    pub tries: Vec<NodeId>,
}

macro_rules! files {
    ($($name:literal)+) => {
        [$(include_str!(concat!("../../assets/exercises/", $name, ".yaml"))),+]
    };
}

const FILES: [&str; 6] = files! {
    "ransomware" "data-centre-outage" "severe-weather" "workplace-threat" "supplier-breach" "lost-key-person"
};

/// Returns the scenarios shipped with the program, parsed on first use. Invalid files are left out; a test checks that
/// there are none.
pub fn shipped_scenarios() -> &'static [Scenario] {
    static PARSED: OnceLock<Vec<Scenario>> = OnceLock::new();
    PARSED.get_or_init(|| {
        let read = |text: &&str| serde_json::from_value(parse_yaml(text).ok()?.to_value()).ok();
        FILES.iter().filter_map(read).collect()
    })
}

/// Returns the shipped scenario called `id`.
pub fn shipped_scenario(id: &str) -> Option<&'static Scenario> {
    shipped_scenarios().iter().find(|it| it.id == id)
}

/// Kind of evidence that the record of an exercise is. Frameworks refer to this id.
pub const RECORD_KIND: &str = "exercise-record";

/// Returns whether `question` asks for the record of an exercise as its evidence.
pub fn asks_for_record(question: &Node) -> bool {
    question.evidence.as_ref().is_some_and(|it| it.kind == RECORD_KIND)
}

/// An exercise in a plan, with its scenario.
#[derive(Debug, Clone, Copy)]
pub struct Exercise<'a> {
    /// The action that records it.
    pub action: &'a Action,
    /// The scenario that is played.
    pub scenario: &'a Scenario,
}

/// A decision that was noted during an exercise.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExerciseDecision<'a> {
    /// The decision, without the number of its step.
    pub text: &'a str,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// A finding of an exercise, with the action that addresses it.
#[derive(Debug, Clone, Copy)]
pub struct ExerciseFinding<'a> {
    /// Text of the finding; empty if only the action was named.
    pub text: &'a str,
    /// The action that addresses it.
    pub action: &'a Action,
}

impl<'a> Exercise<'a> {
    /// Returns the exercise that `action` records; `None` if it is another kind of action, or an unknown scenario.
    pub fn of_action(action: &'a Action) -> Option<Self> {
        let Some(ActionOrigin::Exercise(id)) = &action.origin else { return None };
        Some(Self { action, scenario: shipped_scenario(id)? })
    }

    /// Returns the exercises of a plan, the latest first.
    pub fn all(plan: Option<&'a ActionPlan>) -> Vec<Self> {
        let actions = plan.into_iter().flat_map(|it| it.actions.values());
        let mut exercises: Vec<Self> = actions.filter_map(Self::of_action).collect();
        exercises.sort_by_key(|it| std::cmp::Reverse((it.started_at(), it.action.id)));
        exercises
    }

    /// Returns the exercise that is being played. If two were started concurrently, it is the later one.
    pub fn running(plan: Option<&'a ActionPlan>) -> Option<Self> {
        Self::all(plan).into_iter().find(|it| it.is_running())
    }

    /// Returns whether it is still being played.
    pub fn is_running(self) -> bool {
        !self.action.is_closed()
    }

    /// Returns the time at which it began.
    pub fn started_at(self) -> Timestamp {
        self.action.created_by().map_or_else(Timestamp::default, |it| it.1)
    }

    /// Returns whether `evidence` is its record.
    pub fn is_record(self, evidence: &Evidence) -> bool {
        let name = evidence.file_ref().map(|it| it.name).unwrap_or_default();
        // Only the id is compared: the day in the name depends on the time zone of the device that wrote it.
        evidence.is_of_kind(RECORD_KIND) && name.contains(&self.action.id.short())
    }

    /// Returns the origin of an action for one of its findings.
    pub fn finding_origin(self, text: &str) -> ActionOrigin {
        let (exercise, text) = (self.action.id, text.to_owned());
        ActionOrigin::ExerciseFinding(LinkedFinding { exercise, text })
    }

    /// Returns the decisions noted in a step, in order.
    pub fn decisions(self, step: usize) -> Vec<ExerciseDecision<'a>> {
        let read = |it: &'a ActionComment| {
            let (decision_step, text) = split_decision(&it.text)?;
            (decision_step == step).then_some(ExerciseDecision { text, by: it.by, at: it.at })
        };
        self.action.comments.iter().filter_map(read).collect()
    }

    /// Returns whether a decision was noted in any step. Without one, the exercise has tested nothing.
    pub fn has_decisions(self) -> bool {
        self.action.comments.iter().any(|it| split_decision(&it.text).is_some())
    }

    /// Returns the step to continue with: the last one with a decision.
    pub fn latest_step(self) -> usize {
        let steps = self.action.comments.iter().filter_map(|it| Some(split_decision(&it.text)?.0));
        steps.max().unwrap_or(0).min(self.scenario.steps.len().saturating_sub(1))
    }

    /// Returns the findings, the most beneficial actions first.
    pub fn findings(self, plan: &'a ActionPlan) -> Vec<ExerciseFinding<'a>> {
        let read = |action: &'a Action| {
            let Some(ActionOrigin::ExerciseFinding(it)) = &action.origin else { return None };
            (it.exercise == self.action.id).then_some(ExerciseFinding { text: &it.text, action })
        };
        plan.ranked_actions().into_iter().filter_map(read).collect()
    }
}

/// Splits a comment into the step to which it belongs, from 0, and the decision: `2. Call the insurer`.
fn split_decision(comment: &str) -> Option<(usize, &str)> {
    let (number, text) = comment.split_once(". ")?;
    Some((number.parse::<usize>().ok()?.checked_sub(1)?, text))
}

/// Returns the comment that notes a decision in a step, counted from 0.
pub(crate) fn decision_comment(step: usize, text: &str) -> String {
    format!("{}. {}", step.saturating_add(1), text.trim())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::framework::shipped_framework;

    #[test]
    fn every_scenario_is_complete_and_tries_questions_of_the_default_framework() {
        let framework = shipped_framework("five-dimensions").unwrap();
        let ids: BTreeSet<&str> = shipped_scenarios().iter().map(|it| it.id.as_str()).collect();
        assert_eq!(ids.len(), FILES.len(), "{ids:?}");
        for scenario in shipped_scenarios() {
            assert!((5..=8).contains(&scenario.steps.len()), "{}", scenario.id);
            let mut texts = vec![&scenario.title, &scenario.summary];
            for step in &scenario.steps {
                texts.extend([&step.title, &step.situation, &step.question]);
                texts.extend(&step.reaction);
                assert!(step.reaction.len() > 1 && !step.tries.is_empty(), "{step:?}");
            }
            for text in texts {
                assert_eq!(text.keys().collect::<Vec<_>>(), ["de", "en"], "{text:?}");
            }
            let tried = scenario.steps.iter().flat_map(|it| &it.tries);
            let questions: Vec<_> = tried.map(|it| framework.node(it).unwrap()).collect();
            assert!(questions.iter().any(|it| it.evidence.is_some()), "{}", scenario.id);
        }
    }
}
