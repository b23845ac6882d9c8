//! Checks whether a name or title is already in use.
//!
//! Two devices may give the same name concurrently. Then both items keep it, and either can be
//! renamed.

use muster_base::{
    ids::{AssessmentId, ReviewId},
    names::{first_lookalikes, is_same_name, look_alike},
};

use super::{Review, Workspace};
use crate::control::{Assessment, Member, op::RenameTarget};

impl Workspace {
    /// Returns the current name of `target`; `None` if there is no such item.
    pub fn name_of(&self, target: RenameTarget) -> Option<&str> {
        let mut devices = self.members.values().flat_map(|it| &it.devices);
        Some(match target {
            RenameTarget::Workspace => &self.name,
            RenameTarget::Member(id) => &self.members.get(&id)?.name,
            RenameTarget::Device(id) => &devices.find(|it| it.device == id)?.name,
            RenameTarget::Assessment(id) => &self.assessments.get(&id)?.title,
            RenameTarget::Scope(id) => &self.assessments.get(&id)?.scope,
            RenameTarget::Review(id) => &self.reviews.get(&id)?.title,
        })
    }

    /// Returns whether `target` can't be renamed to `name`, because another item of its kind has
    /// that name or one that looks the same.
    pub fn is_taken(&self, target: RenameTarget, name: &str) -> bool {
        let same = |it: &str| is_same_name(it, name);
        match target {
            RenameTarget::Workspace | RenameTarget::Scope(_) => false,
            RenameTarget::Member(id) => {
                let mut others = self.members.values().filter(|it| it.id != id);
                others.any(|it| it.removed.is_none() && same(&it.name))
            }
            RenameTarget::Device(id) => {
                let owns_device =
                    |member: &&Member| member.devices.iter().any(|it| it.device == id);
                let devices = self.members.values().filter(owns_device).flat_map(|it| &it.devices);
                devices.into_iter().any(|it| it.device != id && same(&it.name))
            }
            RenameTarget::Assessment(id) => {
                let versions = self.versions_of(id);
                let mut others = self.assessments.values().filter(|it| !versions.contains(&it.id));
                others.any(|it| same(&it.title))
            }
            RenameTarget::Review(id) => {
                let assessment = self.reviews.get(&id).map(|it| it.assessment);
                assessment.is_some_and(|it| self.has_other_review(it, Some(id), name))
            }
        }
    }

    /// Returns the pairs of `selected` members whose names look alike, the one who joined earlier
    /// first.
    pub fn lookalikes(&self, selected: impl Fn(&Member) -> bool) -> Vec<(&Member, &Member)> {
        let members: Vec<&Member> = self.members_by_seniority().filter(|it| selected(it)).collect();
        let names: Vec<&str> = members.iter().map(|it| it.name.as_str()).collect();
        let pairs = members.iter().zip(first_lookalikes(&names)).filter_map(|(later, first)| {
            let earlier = *members.get(first)?;
            (earlier.id != later.id).then_some((earlier, *later))
        });
        pairs.collect()
    }

    /// Returns the other members who had the name of `member` at another time, and now have a
    /// different one.
    pub fn other_bearers<'a>(&'a self, member: &'a Member) -> impl Iterator<Item = &'a Member> {
        let is_same = |name: &String| look_alike(name, &member.name);
        let renamed =
            self.names_over_time.iter().filter(move |(_, names)| names.iter().any(is_same));
        renamed.filter_map(|(id, _)| self.members.get(id)).filter(move |it| !is_same(&it.name))
    }

    /// Returns the title of a review. Its short id is appended if another review in the same series
    /// of assessments has that title.
    pub fn distinct_title(&self, review: &Review) -> String {
        if self.is_taken(RenameTarget::Review(review.id), &review.title) {
            format!("{} ({})", review.title, review.id.short())
        } else {
            review.title.clone()
        }
    }

    /// Returns whether an assessment has this title, ignoring case, spacing and invisible
    /// characters.
    pub fn has_assessment(&self, title: &str) -> bool {
        self.assessments.values().any(|it| is_same_name(&it.title, title))
    }

    /// Returns whether a review of `assessment`, or of another assessment in its series, has the
    /// title already.
    pub fn has_review(&self, assessment: AssessmentId, title: &str) -> bool {
        self.has_other_review(assessment, None, title)
    }

    fn has_other_review(
        &self,
        target: AssessmentId,
        except: Option<ReviewId>,
        title: &str,
    ) -> bool {
        let versions = self.versions_of(target);
        let mut others = self.reviews.values().filter(|it| Some(it.id) != except);
        others.any(|it| versions.contains(&it.assessment) && is_same_name(&it.title, title))
    }

    /// Returns the assessment `id` and the others of its series: those with the same title and
    /// scope, and a version of the same framework.
    pub fn versions_of(&self, id: AssessmentId) -> Vec<AssessmentId> {
        let Some(assessment) = self.assessments.get(&id) else { return Vec::new() };
        let is_version = |it: &&Assessment| self.is_same_series(assessment, it);
        self.assessments.values().filter(is_version).map(|it| it.id).collect()
    }
}
