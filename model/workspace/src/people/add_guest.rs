//! Adding guests, and the dimensions that any new person answers.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use muster_base::{
    ids::{InviteId, NodeId, ReviewId},
    names::is_same_name,
    time::Date,
};
use muster_scoring::{
    answer::{Answer, AnswerRoute},
    framework::Framework,
};

use super::{RevokeInvitation, sharing::Shares};
use crate::{
    content::edit::{Contact, Edit, GuestEdit},
    findings::judge::one_line,
    intent::{Changeset, Intent, IntentContext, check_answer},
    rights::{
        Permission, checked_name,
        refusal::{NamedItem, Refusal},
    },
    snapshot::{Phase, Review, Workspace},
};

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

impl Intent for AddGuest {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        workspace.may(Permission::AddGuest)?;
        let name = checked_name(&self.name, NamedItem::Member)?;
        let mut members = workspace.members.values().filter(|it| it.removed.is_none());
        if members.any(|it| is_same_name(&it.name, &name)) {
            return Err(Refusal::name_taken(NamedItem::Member, &name));
        }
        let dimensions = workspace.checked_dimensions(&self.dimensions)?;
        Ok(Changeset::new(context, vec![Edit::Guest(GuestEdit::Add { name, dimensions })]))
    }
}

/// Adds several guests with the way in which they answer: all of them, or none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AddGuests {
    /// People with different names. Their addresses are kept only together with a route.
    pub people: Vec<Contact>,
    /// The job title of each, for the report's list of participants; may be empty.
    pub titles: Vec<String>,
    /// Their questions, and the change of the user's own.
    pub shares: Shares,
    /// A review, and the way in which each of them answers it; `None` leaves that open.
    pub routes: Option<(ReviewId, Vec<AnswerRoute>)>,
    /// An invitation that is revoked, because its recipient becomes a guest instead.
    pub replaces: Option<InviteId>,
}

impl Intent for AddGuests {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let mut changeset = Changeset::default();
        let mut guests: Vec<Contact> = Vec::new();
        for (person, nodes) in self.people.iter().zip(&self.shares.newcomers) {
            let dimensions = if self.shares.late.is_some() { Vec::new() } else { nodes.clone() };
            let guest = AddGuest { name: person.name.clone(), dimensions };
            changeset = changeset.then(guest.prepare(context)?);
            let name = checked_name(&person.name, NamedItem::Member)?;
            if guests.iter().any(|it| is_same_name(&it.name, &name)) {
                return Err(Refusal::name_taken(NamedItem::Member, &name));
            }
            // An admission assigns questions only in open reviews.
            if let Some(review) = self.shares.late.filter(|_| !nodes.is_empty()) {
                context.workspace.may(Permission::Assign(review))?;
                let edit =
                    GuestEdit::AssignByName { name: name.clone(), review, nodes: nodes.clone() };
                changeset = changeset.then(Changeset::new(context, vec![Edit::Guest(edit)]));
            }
            guests.push(Contact { name, address: person.address.clone() });
        }
        let review = context.workspace.current_review().filter(|it| it.phase() != Phase::Finished);
        for (guest, title) in guests.iter().zip(&self.titles) {
            // A title that is too long is no reason to refuse the person.
            let title = one_line(title).unwrap_or_default();
            if let Some(review) = review.filter(|_| !title.is_empty()) {
                let (name, assessment) = (guest.name.clone(), review.assessment);
                let edit = GuestEdit::SetJobTitle { name, assessment, review: review.id, title };
                changeset = changeset.then(Changeset::new(context, vec![Edit::Guest(edit)]));
            }
        }
        if let Some((review, routes)) = &self.routes {
            let routed: Vec<_> = routes.iter().zip(guests).collect();
            for run in routed.chunk_by(|(one, _), (next, _)| one == next) {
                let Some((route, _)) = run.first() else { continue };
                context.workspace.may(Permission::Ask(*review))?;
                let guests = run.iter().map(|(_, guest)| guest.clone()).collect();
                let edit = GuestEdit::SetRoute { review: *review, route: **route, guests };
                changeset = changeset.then(Changeset::new(context, vec![Edit::Guest(edit)]));
            }
        }
        changeset = changeset.then(self.shares.own.prepare(context)?);
        Ok(changeset.then(Vec::from_iter(self.replaces.map(RevokeInvitation)).prepare(context)?))
    }
}

fn open_reviews(workspace: &Workspace) -> impl Iterator<Item = &Review> {
    workspace.reviews.values().map(AsRef::as_ref).filter(|it| it.phase() == Phase::Collecting)
}

impl Workspace {
    /// Returns the frameworks of the open reviews. A new member can be assigned their dimensions.
    pub fn open_frameworks(&self) -> Vec<&Framework> {
        open_reviews(self).filter_map(|it| self.framework_of(it)).map(AsRef::as_ref).collect()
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
        Ok(dimensions.iter().sorted().dedup().cloned().collect())
    }
}

/// Adds a guest together with their answers, and submits these. The guest is assigned the questions
/// that they answered.
///
/// # Errors
///
/// The refusals of [`AddGuest`] and [`Permission::Ask`], and [`Refusal::Answer`] for the first
/// invalid answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportGuest {
    pub person: Contact,
    pub review: ReviewId,
    pub route: AnswerRoute,
    /// Day on which the guest answered. A day in the future counts as today.
    pub date: Date,
    /// Question and answer, each question once.
    pub answers: Vec<(NodeId, Answer)>,
}

impl Intent for ImportGuest {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let workspace = context.workspace;
        let Self { person, review, route, date, answers } = self.clone();
        workspace.may(Permission::Ask(review))?;
        let running = workspace.review(review)?;
        let framework = workspace.framework_of(running).ok_or(Refusal::PackNotHere)?;
        let mut guest = AddGuest { name: person.name.clone(), dimensions: Vec::new() };
        for (question, answer) in &answers {
            check_answer(framework, question, answer, context.today)?;
        }
        // Without assignments all members are asked everything, and a first one would end that.
        if !running.assignments.is_empty() {
            let answered: BTreeSet<&NodeId> =
                answers.iter().map(|(question, _)| question).collect();
            guest.dimensions = framework.fewest_nodes(|it| answered.contains(it));
        }
        let answers = answers.into_iter().map(|(question, it)| (question, Some(it))).collect();
        let name = person.name.clone();
        let date = date.min(context.today);
        let edits = [
            GuestEdit::SetRoute { review, route, guests: vec![person] },
            GuestEdit::AnswerByName { name, review, answers, route, date },
        ];
        Ok(guest.prepare(context)?.then(Changeset::new(context, edits.map(Edit::Guest).into())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{control::op::Role, intent::tests::TestWorkspace};

    #[test]
    fn the_name_is_trimmed_and_must_be_free() {
        let it = TestWorkspace::new(Role::Facilitator);
        let prepare =
            |name: &str| it.prepare(&AddGuest { name: name.to_owned(), dimensions: Vec::new() });
        let added = GuestEdit::Add { name: "Ida".to_owned(), dimensions: Vec::new() };
        assert_eq!(prepare(" Ida ").unwrap().edits(), [Edit::Guest(added)]);
        assert_eq!(prepare("mara"), Err(Refusal::name_taken(NamedItem::Member, "mara")));
        assert!(matches!(prepare(" "), Err(Refusal::BadName { what: NamedItem::Member, .. })));
    }
}
