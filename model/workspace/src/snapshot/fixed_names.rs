//! The names that a review keeps from its first signature or its closing on.
//!
//! Members can be renamed at any time. Without fixed names, swapping two names would give one
//! person's signed answers to another, so only their spelling can be corrected. Titles can still be
//! changed, because users find reviews by them; views then name the earlier title.

use std::collections::BTreeMap;

use muster_base::{ids::MemberId, names::look_alike};

use super::{Review, Workspace};
use crate::control::Member;

impl Workspace {
    /// Returns the workspace with the names that members have in `review`; `None` if these are the
    /// current ones. Every view of a single review is made from this workspace.
    pub fn with_names_of(&self, review: &Review) -> Option<Self> {
        let people = &review.fixed_names.as_ref()?.people;
        let keeps_fixed = |it: &Member| {
            people.get(&it.id).is_some_and(|fixed| *fixed != it.name) && !is_respelled(it, people)
        };
        if !self.members.values().any(keeps_fixed) {
            return None;
        }
        let mut workspace = self.clone();
        for (id, fixed) in people {
            if let Some(member) = workspace.members.get_mut(id)
                && keeps_fixed(member)
            {
                member.name.clone_from(fixed);
            }
        }
        Some(workspace)
    }

    /// Returns the titles that changed since `review` was signed or closed: the earlier one and the
    /// current one.
    pub fn changed_titles<'a>(&'a self, review: &'a Review) -> Vec<(&'a str, &'a str)> {
        let assessment = self.assessments.get(&review.assessment);
        let (Some(fixed), Some(assessment)) = (&review.fixed_names, assessment) else {
            return Vec::new();
        };
        let current = [&self.name, &assessment.title, &assessment.scope, &review.title];
        let changed = fixed.titles.iter().zip(current).filter(|(fixed, current)| fixed != current);
        changed.map(|(fixed, current)| (fixed.as_str(), current.as_str())).collect()
    }
}

/// Returns whether the current name of `member` differs from their `fixed` one only by a typo, and
/// resembles no other.
fn is_respelled(member: &Member, fixed: &BTreeMap<MemberId, String>) -> bool {
    let current = member.name.to_lowercase();
    // Number of letters that may be wrong, missing or swapped. Two would turn one short name into
    // another.
    let max_errors = if current.chars().count() > 7 { 2 } else { 1 };
    fixed.iter().all(|(id, name)| {
        let is_near = strsim::osa_distance(&name.to_lowercase(), &current) <= max_errors
            || look_alike(name, &member.name);
        is_near == (*id == member.id)
    })
}
