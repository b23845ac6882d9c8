//! Frameworks to choose from for the new review.

use std::{collections::BTreeSet, sync::Arc};

use muster_core::{
    setup::defaults,
    text::{i18n::tr, labels},
};
use muster_model::snapshot::Workspace;
use muster_scoring::framework::{Framework, shipped_framework};

use super::question_selection::count_questions;

// Not translated: ids.
/// The frameworks that a first review offers at once.
const COMMON: [&str; 4] = [defaults::FRAMEWORK, "nis2", "iso-27001-2022", "nist-csf-2.0"];

/// A framework to choose.
#[derive(Debug, Clone)]
pub struct FrameworkChoice {
    pub framework: Arc<Framework>,
    pub title: String,
    /// Its size and a reason to choose it. Version and origin are named where they tell two apart.
    pub facts: String,
    /// Whether it is a newer edition of the framework used so far.
    pub is_newer: bool,
    /// Whether it is shown before the user asks for all: it is chosen, used so far, a newer
    /// edition, or a common one for a first review.
    pub is_shortlisted: bool,
}

impl FrameworkChoice {
    /// Returns its facts, with the first sentence of its purpose below them.
    pub fn describe_fully(&self) -> String {
        let purpose = self.framework.localized(&self.framework.pack().purpose);
        let sentence = purpose.split_inclusive(". ").next().unwrap_or_default();
        labels::join_filled(&[&self.facts, sentence.trim()], "\n")
    }

    /// Returns the frameworks that only the workspace has, then the `available` ones. `used` is
    /// that of the last review.
    pub(super) fn all(
        workspace: &Workspace,
        available: &[Arc<Framework>],
        chosen: &Framework,
        used: Option<&Framework>,
    ) -> Vec<Self> {
        let own = workspace
            .frameworks
            .values()
            .filter(|own| available.iter().all(|it| it.hash() != own.hash()));
        let all: Vec<&Arc<Framework>> = own.chain(available).collect();
        let choice = |framework: &&Arc<Framework>| {
            let pack = framework.pack();
            let hash = framework.hash();
            let is_newer = used.is_some_and(|it| is_newer_edition(framework, it));
            let badge = if is_newer {
                Some(tr!("new-review-newer"))
            } else {
                (used.is_none() && pack.id.as_str() == defaults::FRAMEWORK)
                    .then_some(tr!("new-review-start"))
            };
            let origin = framework_origin(workspace, &all, framework);
            let version = if origin.is_empty() {
                String::new()
            } else {
                tr!("new-review-version", version = &pack.version)
            };
            let size = count_questions(framework, None, &BTreeSet::new());
            Self {
                framework: Arc::clone(framework),
                title: framework.localized(&pack.title).to_owned(),
                facts: labels::join_filled(
                    &[&version, &size, badge.unwrap_or_default(), origin],
                    " · ",
                ),
                is_newer,
                is_shortlisted: is_newer
                    || hash == chosen.hash()
                    || used.map_or(COMMON.contains(&pack.id.as_str()), |it| it.hash() == hash),
            }
        };
        all.iter().map(choice).collect()
    }
}

/// Returns whether `framework` has the id of `used` and a higher version.
fn is_newer_edition(framework: &Framework, used: &Framework) -> bool {
    let numbers = |framework: &Framework| -> Vec<u64> {
        let parts = framework.pack().version.split(|it: char| !it.is_ascii_digit());
        parts.filter_map(|it| it.parse().ok()).collect()
    };
    framework.pack().id == used.pack().id && numbers(framework) > numbers(used)
}

/// Returns the origin of `framework` in words; empty for a shipped one that can't be confused with
/// another.
fn framework_origin(
    workspace: &Workspace,
    all: &[&Arc<Framework>],
    framework: &Framework,
) -> &'static str {
    let id = &framework.pack().id;
    let hash = framework.hash();
    let is_used = workspace.assessments.values().any(|it| it.framework == hash);
    let has_variant = all.iter().any(|it| it.pack().id == *id && it.hash() != hash);
    let is_shipped = shipped_framework(id.as_str()).is_some_and(|it| it.hash() == hash);
    match (is_used, is_shipped, has_variant) {
        (true, _, _) => tr!("new-review-used-before"),
        (false, false, _) => tr!("new-review-imported"),
        (false, true, true) => tr!("new-review-as-it-comes"),
        (false, true, false) => "",
    }
}
