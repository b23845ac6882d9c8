//! The names that a review keeps from its first signature or its closing on.
//!
//! Members can be renamed at any time. Without fixed names, swapping two names would give one person's signed answers
//! to another. Titles can still be corrected, because users find reviews by them; views then name the earlier title.

use super::{Review, Workspace};
use crate::control::Member;

impl Workspace {
    /// Returns the workspace with the names that members have in `review`; `None` if these are the current
    /// ones. Every view of a single review is made from this workspace.
    pub fn with_names_of(&self, review: &Review) -> Option<Self> {
        let people = &review.fixed_names.as_ref()?.people;
        let differs = |it: &Member| people.get(&it.id).is_some_and(|fixed| *fixed != it.name);
        if !self.members.values().any(differs) {
            return None;
        }
        let mut workspace = self.clone();
        for (id, fixed) in people {
            if let Some(member) = workspace.members.get_mut(id) {
                member.name.clone_from(fixed);
            }
        }
        Some(workspace)
    }

    /// Returns the titles that changed since `review` was signed or closed: the earlier one and the current one.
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
