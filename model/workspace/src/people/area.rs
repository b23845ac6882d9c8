//! Areas of work, the job titles that suggest them, and the questions that each sees at first hand.
//!
//! The lists are kept beside the packs, so they change no pack's hash. They only steer
//! [sharing](super::sharing).

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use itertools::Itertools as _;
use muster_base::{
    ids::NodeId,
    language::{COMMON_WORDS, is_listed},
};
use muster_scoring::framework::Framework;
use serde::Deserialize;

/// Ids of dimensions, topics or questions, separated by spaces, by framework and area.
static LISTS: LazyLock<BTreeMap<&str, BTreeMap<Area, &str>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../assets/asking/areas.json")).unwrap_or_default()
});

/// A field of work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Area {
    Management,
    Finance,
    Hr,
    It,
    /// Buildings and grounds.
    Facilities,
    /// Production and logistics.
    Operations,
    Security,
    /// Any other work. Its list has only what every employee sees, and no job title suggests it.
    Other,
}

impl Area {
    pub const ALL: [Self; 8] = [
        Self::Management,
        Self::Finance,
        Self::Hr,
        Self::It,
        Self::Facilities,
        Self::Operations,
        Self::Security,
        Self::Other,
    ];

    /// Returns the area of a listed job, or the one that a title such as “Head of Finance” names
    /// alone. A word inside a longer title suggests nothing.
    pub fn of_title(title: &str) -> Option<Self> {
        let title = title.to_lowercase();
        let words = || title.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty());
        let field = words().filter(|it| !is_listed(it, COMMON_WORDS.rank_words));
        let names = [words().join(" "), Vec::from_iter(field).join(" ")];
        let lists = [
            (Self::Management, &COMMON_WORDS.management_jobs),
            (Self::Finance, &COMMON_WORDS.finance_jobs),
            (Self::Hr, &COMMON_WORDS.hr_jobs),
            (Self::It, &COMMON_WORDS.it_jobs),
            (Self::Facilities, &COMMON_WORDS.facilities_jobs),
            (Self::Operations, &COMMON_WORDS.operations_jobs),
            (Self::Security, &COMMON_WORDS.security_jobs),
        ];
        let is_named = |jobs: &[&str]| names.iter().any(|it| jobs.contains(&it.as_str()));
        lists.into_iter().find(|(_, jobs)| is_named(jobs)).map(|(area, _)| area)
    }

    /// Returns the nodes that people in this area can judge; none if `framework` has no list for
    /// it.
    pub fn nodes(self, framework: &Framework) -> BTreeSet<NodeId> {
        let list = LISTS.get(framework.pack().id.as_str()).and_then(|it| it.get(&self));
        let listed = list.into_iter().flat_map(|it| it.split(' '));
        let ids = listed.filter_map(|it| it.parse::<NodeId>().ok());
        // The lists serve every edition, and an earlier one lacks some nodes.
        ids.filter(|it| framework.node(it).is_some()).collect()
    }
}

/// Returns whether `text` looks like a job title, with or without an area.
pub fn is_job_title(text: &str) -> bool {
    has_any_word(text, COMMON_WORDS.title_words) || Area::of_title(text).is_some()
}

fn has_any_word(title: &str, patterns: &str) -> bool {
    let title = title.to_lowercase();
    let has = |pattern: &str| {
        title.split(|it: char| !it.is_alphabetic()).any(|word| {
            pattern.strip_suffix('*').map_or(word == pattern, |it| word.starts_with(it))
        })
    };
    patterns.split(' ').any(|it| it.split('+').all(has))
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_frameworks;

    use super::*;

    #[test]
    fn every_shipped_framework_has_lists_of_existing_nodes() {
        for framework in shipped_frameworks() {
            let id = framework.pack().id.as_str();
            for listed in LISTS[id].values().flat_map(|it| it.split(' ')) {
                assert!(framework.node(&listed.parse().unwrap()).is_some(), "{id} {listed}");
            }
        }
    }
}
