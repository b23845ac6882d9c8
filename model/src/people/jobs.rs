//! Job titles, and the dimensions that people with each job know best.
//!
//! Both lists are kept beside the packs, so they change no pack's hash. They only steer [sharing](super::sharing).

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::ids::NodeId;
use muster_scoring::framework::Framework;
use serde::Deserialize;

/// Ids of dimensions, separated by spaces, by framework and job.
static DIMENSIONS: LazyLock<BTreeMap<&str, BTreeMap<Job, &str>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../assets/jobs/dimensions.json")).unwrap_or_default()
});

/// Words in English and German job titles. One that ends in `*` may go on. The first job that fits is taken.
static TITLE_WORDS: LazyLock<Vec<(Job, &str)>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../assets/jobs/titles.json")).unwrap_or_default()
});

/// A field of work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Job {
    Management,
    Finance,
    Hr,
    It,
    /// Buildings, plants and their operation.
    Site,
    Security,
    /// A job that suggests no dimension.
    Other,
}

impl Job {
    /// Returns the job that a title such as “Head of Finance” stands for; `None` if it doesn't look like a title.
    pub fn of_title(title: &str) -> Option<Self> {
        let title = title.to_lowercase();
        let has = |pattern: &str| {
            title.split(|it: char| !it.is_alphabetic()).any(|word| {
                pattern.strip_suffix('*').map_or(word == pattern, |it| word.starts_with(it))
            })
        };
        TITLE_WORDS.iter().find(|(_, words)| words.split(' ').any(has)).map(|(job, _)| *job)
    }

    /// Returns the jobs that know `dimension` best.
    pub(crate) fn suited_to(framework: &Framework, dimension: &NodeId) -> Vec<Self> {
        let jobs = DIMENSIONS.get(framework.pack().id.as_str()).into_iter().flatten();
        let suited = jobs.filter(|(_, ids)| ids.split(' ').any(|it| it == dimension.as_str()));
        suited.map(|(job, _)| *job).collect()
    }
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_framework;

    use super::*;

    #[test]
    fn every_listed_dimension_exists() {
        assert!(!DIMENSIONS.is_empty());
        for (id, jobs) in DIMENSIONS.iter() {
            let framework = shipped_framework(id).unwrap();
            for listed in jobs.values().flat_map(|it| it.split(' ')) {
                assert!(
                    framework.dimensions().iter().any(|it| it.id.as_str() == listed),
                    "{id} {listed}"
                );
            }
        }
    }
}
