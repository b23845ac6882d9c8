//! Scenarios of tabletop exercises, which a group talks through step by step. The decisions are recorded as comments on an
//! action of the plan.

use std::sync::OnceLock;

use serde::Deserialize;

use crate::{
    framework::{LocalizedText, parse::yaml::parse_yaml},
    ids::NodeId,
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
