//! Settings that facilitators make for a review: targets, baselines that narrow the framework, and
//! facts, which are numbers counted outside the questions.
//!
//! Their [judgement](super::judgement) is stored in the same way.
//!
//! A setting applies from the review in which it was made, or from the first one. Later reviews
//! inherit it; earlier ones don't change. Facts and quotations are exceptions: they belong to one
//! review.

pub mod supported;

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{MemberId, Name, NodeId, OptionId, ReviewId, RungId},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    imported::SourceNumbers,
    judgement::{Carried, CarriedContent, CarriedKey, Check, JudgementKey, JudgementValue},
};
use crate::framework::{Framework, Node};

/// Target level.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum TargetLevel {
    /// An option of a question's scale. Set for a group, it is the target of every question below
    /// that has this option and no nearer target.
    Option(OptionId),
    /// A rung of the node's ladder.
    Rung(RungId),
}

/// A setting with its value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Setting {
    /// Target level.
    Target {
        /// A question, or a node above questions.
        node: NodeId,
        /// Target level; `None` clears it.
        target_level: Option<TargetLevel>,
    },
    /// The baselines that narrow the framework; empty for the whole framework.
    Baselines(BTreeSet<Name>),
    /// A number counted outside the questions.
    Fact {
        /// Id of the fact in the framework.
        id: Name,
        /// The number; `None` takes it back.
        number: Option<Exact>,
    },
    /// A part of the facilitator's judgement.
    Judgement {
        key: JudgementKey,
        /// Its content; `None` takes it back.
        value: Option<JudgementValue>,
    },
}

/// Key of a setting. A later setting with the same key replaces it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SettingKey {
    /// The target of a node.
    Target(NodeId),
    /// The baselines.
    Baselines,
    /// A fact.
    Fact(Name),
    /// A part of the judgement.
    Judgement(JudgementKey),
}

impl SettingKey {
    /// Returns the setting that clears the value under this key.
    pub fn into_cleared(self) -> Setting {
        match self {
            Self::Target(node) => Setting::Target { node, target_level: None },
            Self::Baselines => Setting::Baselines(BTreeSet::new()),
            Self::Fact(id) => Setting::Fact { id, number: None },
            Self::Judgement(key) => Setting::Judgement { key, value: None },
        }
    }

    /// Returns whether a setting also applies to later reviews.
    pub fn is_inherited(&self) -> bool {
        match self {
            Self::Target(_) | Self::Baselines => true,
            Self::Fact(_) => false,
            Self::Judgement(key) => key.is_inherited(),
        }
    }
}

impl Setting {
    /// Returns the key under which it is stored.
    pub fn key(&self) -> SettingKey {
        match self {
            Self::Target { node, .. } => SettingKey::Target(node.clone()),
            Self::Baselines(_) => SettingKey::Baselines,
            Self::Fact { id, .. } => SettingKey::Fact(id.clone()),
            Self::Judgement { key, .. } => SettingKey::Judgement(key.clone()),
        }
    }
}

/// A setting with its author.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "AuthoredSetting_{T}")]
pub struct AuthoredSetting<T> {
    /// Value; `None` if it was cleared.
    pub value: Option<T>,
    /// Author; `None` if unknown.
    pub by: Option<MemberId>,
    /// Time, as claimed by the author.
    pub at: Timestamp,
}

/// The effective setting, with the values that were set concurrently.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EffectiveSetting<T> {
    /// The current value, which counts.
    pub now: AuthoredSetting<T>,
    /// Different values that were set concurrently: a conflict, if there are any.
    pub conflicting_values: Vec<AuthoredSetting<T>>,
    /// The review in which it was set; `None` before the first.
    pub since: Option<ReviewId>,
}

impl<T> EffectiveSetting<T> {
    /// Returns the current value and those that conflict with it, regardless of author and time.
    pub fn values(&self) -> Vec<Option<&T>> {
        let all = std::iter::once(&self.now).chain(&self.conflicting_values);
        all.map(|it| it.value.as_ref()).collect()
    }
}

/// Everything that is set for a review.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ReviewSettings {
    /// Baselines that narrow the framework.
    pub baselines: Option<EffectiveSetting<BTreeSet<Name>>>,
    /// Facts: numbers counted outside the questions.
    pub facts: BTreeMap<Name, EffectiveSetting<Exact>>,
    /// Target levels by node.
    pub targets: BTreeMap<NodeId, EffectiveSetting<TargetLevel>>,
    /// The facilitator's judgement.
    pub judgement: BTreeMap<JudgementKey, EffectiveSetting<JudgementValue>>,
    /// Targets at the closing of the review, if they were changed since. They are only shown; gaps
    /// use the current ones.
    pub targets_at_closing: Option<BTreeMap<NodeId, TargetLevel>>,
}

impl ReviewSettings {
    /// Returns the effective baselines.
    pub fn baselines(&self) -> BTreeSet<Name> {
        let setting = self.baselines.as_ref().and_then(|it| it.now.value.clone());
        setting.unwrap_or_default()
    }

    /// Returns the questions that are left out, each with its reason. Those outside an imported
    /// file's scope have none.
    pub fn left_out(&self) -> BTreeMap<&NodeId, Option<&str>> {
        let mut questions = BTreeMap::new();
        if let Some(JudgementValue::Questions(ids)) = self.judged(&JudgementKey::OutOfScope) {
            questions.extend(ids.iter().map(|it| (it, None)));
        }
        for key in self.judgement.keys() {
            if let JudgementKey::LeftOut(id) = key
                && let Some(reason) = self.judged_text(key)
            {
                questions.insert(id, Some(reason));
            }
        }
        questions
    }

    /// Returns those of `questions` that are within the baselines and not left out.
    pub fn asked_among<'a>(
        &self,
        framework: &Framework,
        mut questions: Vec<&'a Node>,
    ) -> Vec<&'a Node> {
        let baselines = self.baselines();
        let left_out = self.left_out();
        questions.retain(|it| framework.is_asked(it, &baselines) && !left_out.contains_key(&it.id));
        questions
    }

    /// Returns the numbers of the file from which the review was imported.
    pub fn source_numbers(&self) -> Option<&SourceNumbers> {
        let JudgementValue::SourceNumbers(it) = self.judged(&JudgementKey::SourceNumbers)? else {
            return None;
        };
        Some(it)
    }

    /// Returns the effective facts.
    pub fn facts(&self) -> BTreeMap<Name, Exact> {
        current_values(&self.facts)
    }

    /// Returns the effective target of each node that has one.
    pub fn targets(&self) -> BTreeMap<NodeId, TargetLevel> {
        current_values(&self.targets)
    }

    /// Returns the effective content of a part of the judgement.
    pub fn judged(&self, key: &JudgementKey) -> Option<&JudgementValue> {
        self.judgement.get(key)?.now.value.as_ref()
    }

    /// Returns the text of a part of the judgement; `None` if it has none.
    pub fn judged_text(&self, key: &JudgementKey) -> Option<&str> {
        let (JudgementValue::Text(text) | JudgementValue::Summary { text, .. }) =
            self.judged(key)?
        else {
            return None;
        };
        Some(text)
    }

    /// Returns the answers to `question` that the report quotes.
    pub fn quotations(&self, question: &NodeId) -> &[String] {
        match self.judged(&JudgementKey::Quotations(question.clone())) {
            Some(JudgementValue::Quotations(texts)) => texts,
            Some(_) | None => &[],
        }
    }

    /// Returns a part that is carried over from the previous review, even if this review replaced
    /// it.
    pub fn carried(&self, key: CarriedKey) -> Option<&Carried> {
        let JudgementValue::Carried(it) = self.judged(&JudgementKey::Carried(key))? else {
            return None;
        };
        Some(it)
    }

    /// Returns all parts that are carried over.
    pub fn carried_parts(&self) -> impl Iterator<Item = (&CarriedKey, &Carried)> {
        self.judgement.iter().filter_map(|(key, setting)| match (key, &setting.now.value) {
            (JudgementKey::Carried(key), Some(JudgementValue::Carried(it))) => Some((key, &**it)),
            _ => None,
        })
    }

    /// Returns the latest check of each question, also those that are too old to count.
    pub fn checks(&self) -> BTreeMap<&NodeId, &Check> {
        let mut checks = BTreeMap::new();
        for (key, it) in self.carried_parts() {
            if let (CarriedKey::Check(question), CarriedContent::Check(check)) = (key, &it.content)
            {
                checks.insert(question, check);
            }
        }
        for (key, it) in &self.judgement {
            let (JudgementKey::Check(question), Some(value)) = (key, &it.now.value) else {
                continue;
            };
            if let JudgementValue::Check(check) = value {
                checks.insert(question, check);
            } else {
                checks.remove(question);
            }
        }
        checks
    }

    /// Returns the checks of `question` that were recorded at the same time as the one in
    /// [`Self::checks`].
    pub fn rival_checks(&self, question: &NodeId) -> impl Iterator<Item = &Check> + use<'_> {
        let setting = self.judgement.get(&JudgementKey::Check(question.clone()));
        let values = setting.into_iter().flat_map(|it| &it.conflicting_values);
        values.filter_map(|version| {
            if let Some(JudgementValue::Check(it)) = &version.value { Some(it) } else { None }
        })
    }

    /// Returns the setting that restores the current value of `key` after it was changed.
    pub fn restoring_setting(&self, key: &SettingKey) -> Setting {
        self.current_setting(key).unwrap_or_else(|| key.clone().into_cleared())
    }

    /// Returns the current value of `key` as a setting; `None` if it was never set.
    pub fn current_setting(&self, key: &SettingKey) -> Option<Setting> {
        match key {
            SettingKey::Target(node) => {
                let target_level = self.targets.get(node)?.now.value.clone();
                Some(Setting::Target { node: node.clone(), target_level })
            }
            SettingKey::Baselines => {
                self.baselines.as_ref().map(|_| Setting::Baselines(self.baselines()))
            }
            SettingKey::Fact(id) => {
                let number = self.facts.get(id)?.now.value.clone();
                Some(Setting::Fact { id: id.clone(), number })
            }
            SettingKey::Judgement(key) => {
                let value = self.judgement.get(key)?.now.value.clone();
                Some(Setting::Judgement { key: key.clone(), value })
            }
        }
    }

    /// Counts the settings that are new or different since `before`.
    pub fn count_changes_since(&self, before: Option<&Self>) -> usize {
        let no_settings = Self::default();
        let old = before.unwrap_or(&no_settings);
        let facts = self.facts.iter().filter(|(it, setting)| old.facts.get(*it) != Some(*setting));
        let targets =
            self.targets.iter().filter(|(it, setting)| old.targets.get(*it) != Some(*setting));
        let judgement =
            self.judgement.iter().filter(|(it, setting)| old.judgement.get(*it) != Some(*setting));
        let judgement = judgement.filter(|&(key, _)| {
            !matches!(key, JudgementKey::Carried(_) | JudgementKey::FindingNumbers)
        });
        let baselines = usize::from(self.baselines != old.baselines);
        facts.count() + targets.count() + judgement.count() + baselines
    }

    /// Returns whether nothing is set.
    pub fn is_empty(&self) -> bool {
        self.baselines.is_none()
            && self.facts.is_empty()
            && self.targets.is_empty()
            && self.judgement.is_empty()
    }
}

fn current_values<T: Clone>(settings: &BTreeMap<Name, EffectiveSetting<T>>) -> BTreeMap<Name, T> {
    let current = settings.iter().filter_map(|(id, it)| Some((id.clone(), it.now.value.clone()?)));
    current.collect()
}
