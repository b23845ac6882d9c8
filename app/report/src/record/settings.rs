//! Settings of the review: targets, baselines (the parts of the framework that apply), and numbers
//! that the framework asks for outside its questions.
//!
//! [`SettingFacts`] lists one [`SettingFact`] for each setting, with one [`StatedSetting`] for each
//! of its values. They are the model's [`EffectiveSetting`] and [`AuthoredSetting`] with texts and
//! names, as a report shows them.

use std::collections::BTreeSet;

use muster_base::{
    ids::{Name, NodeId, ReviewId},
    time::Timestamp,
};
use muster_core::text::{i18n::tr, labels};
use muster_scoring::answer::setting::{AuthoredSetting, EffectiveSetting, TargetLevel};
use serde::Serialize;

use crate::ReportSource;

/// Settings of a review.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct SettingFacts {
    pub targets: Vec<SettingFact>,
    /// Sentence about targets that were changed after the review was closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub later_targets: Option<String>,
    pub baselines: Option<SettingFact>,
    /// Numbers that the framework asks for outside its questions.
    pub numbers: Vec<SettingFact>,
}

/// A setting, with conflicting values that other members set concurrently.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct SettingFact {
    /// Id of the node or number that it is about; empty for baselines.
    pub about: String,
    pub title: String,
    /// The value that counts.
    pub current: StatedSetting,
    pub conflicting_values: Vec<StatedSetting>,
    /// Review in which it was set; `None` if it was set before the first one.
    pub since: Option<ReviewId>,
}

/// A setting with its author.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct StatedSetting {
    /// The chosen ids or numbers; empty if the setting was withdrawn.
    pub value: Vec<String>,
    /// The value as text.
    pub text: String,
    pub by: String,
    pub at: Timestamp,
}

/// Collects the settings of the review.
pub(super) fn gather_settings(source: ReportSource<'_>) -> SettingFacts {
    let ReportSource { review, framework, .. } = source;
    let target = |(node, setting): (&NodeId, &EffectiveSetting<TargetLevel>)| {
        let found = framework.node(node);
        let title =
            found.map_or_else(|| node.to_string(), |it| labels::question_subject(framework, it));
        let describe = |it: &TargetLevel| {
            let (TargetLevel::Option(id) | TargetLevel::Rung(id)) = it;
            (vec![id.to_string()], labels::target_level(framework, node, it))
        };
        setting_fact(node.to_string(), title, setting, source, describe)
    };
    let number = |(id, setting): (&Name, &EffectiveSetting<_>)| {
        let describe =
            |it: &muster_base::exact::Exact| (vec![it.to_string()], labels::format_figure(it));
        setting_fact(id.to_string(), id.to_string(), setting, source, describe)
    };
    let baselines = |setting: &EffectiveSetting<BTreeSet<Name>>| {
        let describe = |it: &BTreeSet<Name>| {
            let ids: Vec<String> = it.iter().map(ToString::to_string).collect();
            let text = if ids.is_empty() {
                tr!("reports-whole-framework").to_owned()
            } else {
                ids.join(", ")
            };
            (ids, text)
        };
        setting_fact(String::new(), tr!("reports-baselines").to_owned(), setting, source, describe)
    };
    SettingFacts {
        targets: review.settings.targets.iter().map(target).collect(),
        later_targets: labels::later_targets(framework, review),
        baselines: review.settings.baselines.as_ref().map(baselines),
        numbers: review.settings.facts.iter().map(number).collect(),
    }
}

/// Converts a setting. `describe` returns the ids or numbers of a value, and the value as text.
fn setting_fact<T>(
    about: String,
    title: String,
    setting: &EffectiveSetting<T>,
    source: ReportSource<'_>,
    describe: impl Fn(&T) -> (Vec<String>, String),
) -> SettingFact {
    let stated = |authored: &AuthoredSetting<T>| {
        let (value, text) = authored
            .value
            .as_ref()
            .map_or_else(|| (Vec::new(), tr!("labels-taken-back").to_owned()), &describe);
        StatedSetting {
            value,
            text,
            by: authored.by.map_or_else(String::new, |it| source.name_of(it)),
            at: authored.at,
        }
    };
    SettingFact {
        about,
        title,
        current: stated(&setting.now),
        conflicting_values: setting.conflicting_values.iter().map(stated).collect(),
        since: setting.since,
    }
}
