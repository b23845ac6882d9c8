//! Adding guests, and the dimensions that any new person answers.

use std::collections::BTreeMap;

use super::{Assign, EditPlan, Intent, IntentContext, RevokeInvitation};
use crate::{
    answer::AnswerRoute,
    edit::{Contact, Edit, GuestEdit},
    framework::Framework,
    ids::{InviteId, NodeId, ReviewId},
    jobs::Job,
    names::{checked_name, is_same_name},
    progress::required_questions,
    refusal::{NamedItem, Refusal},
    rights::Permission,
    workspace::{Review, ReviewState, Workspace},
};

/// Largest number of questions that a guest is asked by default, if there is a shorter set.
const MAX_BY_DEFAULT: usize = 20;

/// Adds a member without Muster. A removed guest of this name comes back, with their answers.
///
/// # Errors
///
/// - the refusals of [`Permission::AddGuest`]
/// - [`Refusal::BadName`], [`Refusal::OwnName`] or [`Refusal::NameTaken`] for the name
/// - [`Refusal::NoOpenReview`] or [`Refusal::AssignedUnknown`] for the dimensions
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AddGuest {
    /// A name that no current member has. Spaces around it are dropped.
    pub name: String,
    /// Dimensions that the guest answers in every open review.
    pub dimensions: Vec<NodeId>,
}

impl AddGuest {
    /// Adds a guest who answers [all dimensions](Workspace::dimensions_for_newcomer).
    pub fn suggested(workspace: &Workspace, name: &str) -> Self {
        Self { name: name.to_owned(), dimensions: workspace.dimensions_for_newcomer() }
    }
}

impl Intent for AddGuest {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::AddGuest)?;
        let name = checked_name(&self.name, NamedItem::Member)?;
        let mut members = workspace.members.values().filter(|it| it.removed.is_none());
        if members.any(|it| is_same_name(&it.name, &name)) {
            return Err(Refusal::name_taken(NamedItem::Member, &name));
        }
        let dimensions = workspace.checked_dimensions(&self.dimensions)?;
        Ok(EditPlan::new(context, vec![Edit::Guest(GuestEdit::Add { name, dimensions })]))
    }
}

/// Adds several guests with the way in which they answer: all of them, or none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AddGuests {
    /// People with different names. Their addresses are kept only together with a route.
    pub people: Vec<Contact>,
    /// Dimensions that each answers in every open review.
    pub dimensions: Vec<NodeId>,
    /// Questions that single people answer instead, by their names in `people`.
    pub own_questions: BTreeMap<String, Vec<NodeId>>,
    /// The way in which they answer a review; `None` leaves it open.
    pub route: Option<(ReviewId, AnswerRoute)>,
    /// An invitation that is revoked, because its recipient becomes a guest instead.
    pub replaces: Option<InviteId>,
}

impl AddGuests {
    /// Adds guests with the dimensions of [`AddGuest::suggested`], and without a route.
    pub fn suggested(workspace: &Workspace, people: Vec<Contact>) -> Self {
        let dimensions = AddGuest::suggested(workspace, "").dimensions;
        Self { people, dimensions, own_questions: BTreeMap::new(), route: None, replaces: None }
    }

    /// Returns the intent that takes the user's own questions away if they begin with interviews: an assessor isn't
    /// one of the respondents.
    fn unassign_interviewer(&self, workspace: &Workspace) -> Option<Assign> {
        let (id, route) = self.route?;
        let (review, member) = (workspace.reviews.get(&id)?, workspace.me?);
        let has_answers = review.lanes.get(&member).is_some_and(|it| !it.answers.is_empty());
        let is_first = workspace.is_alone() && self.replaces.is_none();
        if route != AnswerRoute::Interview || !is_first || has_answers {
            return None;
        }
        let remove = review.assignments.get(&member)?.iter().cloned().collect();
        Some(Assign { review: id, member, add: Vec::new(), remove })
    }
}

impl Intent for AddGuests {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let mut plan =
            Vec::from_iter(self.unassign_interviewer(context.workspace)).plan(context)?;
        let mut guests: Vec<Contact> = Vec::new();
        for person in &self.people {
            let dimensions =
                self.own_questions.get(&person.name).unwrap_or(&self.dimensions).clone();
            let guest = AddGuest { name: person.name.clone(), dimensions };
            plan = plan.then(guest.plan(context)?);
            let name = checked_name(&person.name, NamedItem::Member)?;
            if guests.iter().any(|it| is_same_name(&it.name, &name)) {
                return Err(Refusal::name_taken(NamedItem::Member, &name));
            }
            guests.push(Contact { name, address: person.address.clone() });
        }
        if let Some((review, route)) = self.route {
            context.workspace.may(Permission::Ask(review))?;
            plan.edits.push(Edit::Guest(GuestEdit::SetRoute { review, route, guests }));
        }
        Ok(plan.then(Vec::from_iter(self.replaces.map(RevokeInvitation)).plan(context)?))
    }
}

fn open_reviews(workspace: &Workspace) -> impl Iterator<Item = &Review> {
    workspace.reviews.values().map(AsRef::as_ref).filter(|it| it.state == ReviewState::Open)
}

impl Workspace {
    /// Returns the frameworks of the open reviews. A new member can be assigned their dimensions.
    pub fn open_frameworks(&self) -> Vec<&Framework> {
        open_reviews(self).filter_map(|it| self.framework_of(it)).map(AsRef::as_ref).collect()
    }

    /// Returns the dimensions to assign so that a new guest or member is asked everything in the open reviews.
    ///
    /// A review without assignments adds none. All members are asked everything there, and a first assignment would end
    /// that for the others.
    pub fn dimensions_for_newcomer(&self) -> Vec<NodeId> {
        let assigned = open_reviews(self).filter(|it| !it.assignments.is_empty());
        let frameworks = assigned.filter_map(|it| self.framework_of(it));
        let mut ids: Vec<NodeId> =
            frameworks.flat_map(|it| it.dimensions()).map(|it| it.id.clone()).collect();
        ids.sort();
        ids.dedup();
        ids
    }

    /// Returns the questions for `job` in the open reviews; empty if none of them is asked.
    pub fn questions_for_job(&self, job: Job) -> Vec<NodeId> {
        let of_review = |review: &Review| {
            let framework = self.framework_of(review)?;
            let ids = job.questions(framework);
            review.questions(framework).iter().any(|it| ids.contains(&it.id)).then_some(ids)
        };
        open_reviews(self).filter_map(of_review).flatten().collect()
    }

    /// Returns the job of a guest for whom the user chooses none; `None` if they are asked everything.
    pub fn default_job(&self) -> Option<Job> {
        let is_long = |review: &Review| {
            self.framework_of(review).is_some_and(|it| {
                required_questions(it, &review.questions(it)).len() > MAX_BY_DEFAULT
            })
        };
        let is_useful = open_reviews(self).any(is_long)
            && open_reviews(self).all(|it| !it.assignments.is_empty())
            && !self.questions_for_job(Job::General).is_empty();
        is_useful.then_some(Job::General)
    }

    /// Returns `dimensions` sorted and each once, or refuses one that no open review has.
    pub(super) fn checked_dimensions(&self, dimensions: &[NodeId]) -> Result<Vec<NodeId>, Refusal> {
        let frameworks = self.open_frameworks();
        let is_unknown = |id: &&NodeId| frameworks.iter().all(|it| it.node(id).is_none());
        match dimensions.iter().find(is_unknown) {
            Some(_) if frameworks.is_empty() => return Err(Refusal::NoOpenReview),
            Some(node) => return Err(Refusal::AssignedUnknown { node: node.clone() }),
            None => {}
        }
        let mut ids = dimensions.to_vec();
        ids.sort();
        ids.dedup();
        Ok(ids)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::{
        control::op::{Role, Secrecy},
        intent::tests::{REVIEW, TestWorkspace, member},
    };

    fn with_assignment() -> TestWorkspace {
        let mut it =
            TestWorkspace::new(Role::Facilitator).with_review(Secrecy::Blind, ReviewState::Open);
        let review = Arc::make_mut(it.0.reviews.get_mut(&REVIEW).unwrap());
        review.assignments.insert(member(0), ["staffing".parse().unwrap()].into());
        it
    }

    #[test]
    fn a_guest_gets_all_dimensions_unless_the_review_asks_all_members() {
        let count = |it: TestWorkspace| AddGuest::suggested(&it.0, "Ida").dimensions.len();
        assert_eq!(count(with_assignment()), 5);
        let unassigned =
            TestWorkspace::new(Role::Owner).with_review(Secrecy::Open, ReviewState::Open);
        assert_eq!(count(unassigned), 0);
    }

    #[test]
    fn the_name_is_trimmed_and_must_be_free() {
        let it = TestWorkspace::new(Role::Facilitator);
        let plan = |name| it.plan(&AddGuest::suggested(&it.0, name));
        let added = GuestEdit::Add { name: "Ida".to_owned(), dimensions: Vec::new() };
        assert_eq!(plan(" Ida ").unwrap().edits(), [Edit::Guest(added)]);
        assert_eq!(plan("mara"), Err(Refusal::name_taken(NamedItem::Member, "mara")));
        assert_eq!(plan(" "), Err(Refusal::nameless_member()));
    }
}
