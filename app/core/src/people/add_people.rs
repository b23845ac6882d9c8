//! Adding people who answer without Muster, and the rule for the names of all new people.

use muster_base::{
    ids::{EnvelopeId, MemberId},
    names::is_same_name,
};
use muster_model::{
    content::edit::Contact,
    control::Member,
    people::{AddGuests, CreateTicket, Invitee},
    review::Rename,
    rights::refusal::{NamedItem, Refusal},
    snapshot::Workspace,
};
use serde::Serialize;

use crate::{
    text::{advice::Advice, i18n::tr, labels},
    use_case::{CaseContext, CaseError, Doubt, EditCase, Outcome, Preview},
};

/// Adds guests in one transaction.
#[derive(Debug)]
pub struct AddPeople {
    guests: AddGuests,
    renames: Vec<Rename>,
    /// Names of removed guests who come back.
    returning: Vec<String>,
}

/// The guests who were added.
#[derive(Debug, Serialize)]
pub struct GuestsAdded {
    pub added: Vec<MemberId>,
}

impl AddPeople {
    /// Adds `guests`. `renames` replace the placeholders of the first start, which the guests would otherwise read.
    pub fn new(workspace: &Workspace, guests: AddGuests, renames: Vec<Rename>) -> Self {
        let was_guest = |name: &&str| {
            workspace
                .members
                .values()
                .any(|it| it.guest && it.removed.is_some() && is_same_name(&it.name, name))
        };
        let returning = guests
            .people
            .iter()
            .map(|it| it.name.trim())
            .filter(was_guest)
            .map(str::to_owned)
            .collect();
        Self { guests, renames, returning }
    }
}

impl EditCase for AddPeople {
    type Facts = GuestsAdded;

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        check_names(context.seen()?, &self.guests.people)?;
        let changeset = context.prepare(&self.renames)?.then(context.prepare(&self.guests)?);
        let note = |name: &String| {
            Doubt::note(tr!("collect-add-returns", name = name), tr!("collect-add-returns-remedy"))
        };
        Ok(Preview { changeset, doubts: self.returning.iter().map(note).collect() })
    }

    fn conclude(&self, workspace: &Workspace, _saved: &[EnvelopeId]) -> Outcome<GuestsAdded> {
        let typed = self.guests.people.first().map_or("", |it| it.name.trim());
        let first = current_members(workspace).find(|it| is_same_name(&it.name, typed));
        let name = first.map_or(typed, |it| &it.name).to_owned();
        let returned = current_members(workspace)
            .filter(|member| self.returning.iter().any(|it| is_same_name(&member.name, it)));
        let mut again = returned.map(|it| tr!("collect-added-again", name = &it.name));
        let headline = match self.guests.people.len() {
            1 => again.next().unwrap_or_else(|| tr!("collect-added-one", name = &name)),
            n => tr!("collect-added-several", n = n),
        };
        let added = current_members(workspace).filter(|member| {
            self.guests.people.iter().any(|it| is_same_name(&member.name, it.name.trim()))
        });
        let facts = GuestsAdded { added: added.map(|it| it.id).collect() };
        Outcome { details: again.collect(), ..Outcome::new(facts, headline) }
    }
}

fn current_members(workspace: &Workspace) -> impl Iterator<Item = &Member> {
    workspace.members.values().filter(|it| it.removed.is_none())
}

/// Refuses a list that is empty, repeats a name, or has that of a member. The error has all such names.
pub fn check_names(workspace: &Workspace, people: &[Contact]) -> Result<(), CaseError> {
    let mut taken: Vec<&str> = current_members(workspace).map(|it| it.name.as_str()).collect();
    let mut repeated = Vec::new();
    for name in people.iter().map(|it| it.name.trim()) {
        if taken.iter().any(|it| is_same_name(it, name)) {
            repeated.push(name);
        }
        taken.push(name);
    }
    match repeated.as_slice() {
        [] if people.is_empty() => Err(Advice::new(tr!("collect-add-first"), "").into()),
        [] => Ok(()),
        [name] => Err(Refusal::name_taken(NamedItem::Member, name).into()),
        names => {
            Err(Advice::new(tr!("collect-add-taken", names = labels::join_names(names)), "").into())
        }
    }
}

/// Returns the guest whom `ticket` names, if it is for a respondent. The caller invites a device of that
/// guest instead, so that they keep their answers and actions.
pub fn invited_guest(workspace: &Workspace, ticket: &CreateTicket) -> Option<MemberId> {
    if ticket.invitee != Invitee::DEFAULT {
        return None;
    }
    current_members(workspace)
        .find(|it| it.guest && is_same_name(&it.name, &ticket.name))
        .map(|it| it.id)
}
