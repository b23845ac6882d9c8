//! Adding a list of people: the rule for guests and invitees, and the use case that adds guests.

use muster_base::{
    ids::{EnvelopeId, MemberId},
    names::{is_same_name, is_same_person},
};
use muster_model::{
    content::edit::Contact,
    control::Member,
    people::{
        AddGuests,
        sharing::{OwnShare, Share, Shares},
    },
    review::Rename,
    rights::refusal::{NamedItem, Refusal},
    snapshot::{Review, Workspace},
};
use muster_sync::{format::request_book::RequestBook, node::state::SyncedWorkspace};
use serde::Serialize;

use crate::{
    text::{advice::Advice, i18n::tr, labels},
    use_case::{CaseContext, CaseError, Doubt, EditCase, FollowUp, Outcome, Preview},
};

/// A person in a list of people to add.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ListedPerson {
    pub contact: Contact,
    /// Job title as the list has it; may be empty.
    pub title: String,
    /// `None` until a job title suggests an area, or the user chooses.
    pub share: Option<Share>,
}

/// The members and invited people, with their addresses as far as this device knows them.
#[derive(Debug, Default)]
pub struct KnownPeople(Vec<Contact>);

impl KnownPeople {
    /// `user` has the user's address, and their name if that isn't saved yet.
    pub fn new(synced: &SyncedWorkspace, book: Option<&RequestBook>, user: Contact) -> Self {
        let workspace = &synced.workspace;
        let review = workspace.current_review();
        let contact = |name: &String, member: Option<MemberId>| {
            let asked = member
                .and_then(|it| Some(book?.address(review?.id, it)))
                .filter(|it| !it.is_empty());
            let invited = synced.sync.email_addresses.get(name).map(String::as_str);
            Contact {
                name: name.clone(),
                address: asked.or(invited).unwrap_or_default().to_owned(),
            }
        };
        let members = current_members(workspace).map(|it| contact(&it.name, Some(it.id)));
        let invited = workspace.invites.values().filter(|invite| {
            workspace.awaits_newcomer(invite) && review.is_none_or(|it| invite.expires > it.opened)
        });
        Self(members.chain(invited.map(|it| contact(&it.name, None))).chain([user]).collect())
    }

    /// Returns whether `person` is one of them. Addresses decide where both are known, and else the
    /// names.
    pub fn contains(&self, person: &Contact) -> bool {
        let address = person.address.trim();
        self.0.iter().any(|it| {
            if address.is_empty() || it.address.is_empty() {
                !it.name.is_empty() && is_same_person(&it.name, person.name.trim())
            } else {
                address.eq_ignore_ascii_case(it.address.trim())
            }
        })
    }

    /// Leaves the known people out of `listed`, and shares out the questions among the others. A
    /// person without a share gets none.
    pub fn share_among_new<'a>(
        &self,
        workspace: &Workspace,
        review: Option<&Review>,
        listed: impl IntoIterator<Item = &'a ListedPerson>,
        own_share: OwnShare,
    ) -> (Vec<Contact>, Shares) {
        let mut people = Vec::new();
        let mut shares = Vec::new();
        for ListedPerson { contact, share, .. } in listed {
            if !self.contains(contact) {
                people.push(Contact {
                    name: contact.name.trim().to_owned(),
                    address: contact.address.trim().to_owned(),
                });
                shares.push(share.clone().unwrap_or(Share::Chosen(Vec::new())));
            }
        }
        (people, workspace.share_out(review, &shares, own_share))
    }

    /// Refuses new `people` if there are none, or if a name occurs twice or is a known person's.
    /// The error has all such names.
    pub fn check_names(&self, people: &[Contact]) -> Result<(), CaseError> {
        let mut taken: Vec<&str> =
            self.0.iter().map(|it| it.name.as_str()).filter(|it| !it.is_empty()).collect();
        let mut repeated = Vec::new();
        for name in people.iter().map(|it| it.name.trim()) {
            if taken.iter().any(|it| is_same_person(it, name)) {
                repeated.push(name);
            }
            taken.push(name);
        }
        match repeated.as_slice() {
            [] if people.is_empty() => Err(Advice::new(tr!("collect-add-first"), "").into()),
            [] => Ok(()),
            [name] => Err(Refusal::name_taken(NamedItem::Member, name).into()),
            names => {
                Err(Advice::new(tr!("collect-add-taken", names = labels::join_names(names)), "")
                    .into())
            }
        }
    }
}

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
    /// Adds `guests`. `renames` replace the placeholders of the first start, which the guests would
    /// otherwise read.
    pub fn new(workspace: &Workspace, guests: AddGuests, renames: Vec<Rename>) -> Self {
        let took_part = |member: MemberId| {
            workspace.reviews.values().any(|earlier| {
                earlier.is_unread() || earlier.respondents().iter().any(|it| it.member == member)
            })
        };
        let was_guest = |name: &&str| {
            workspace.members.values().any(|it| {
                it.guest && it.removed.is_some() && is_same_name(&it.name, name) && took_part(it.id)
            })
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
        let follow_up = self.guests.replaces.is_none().then_some(FollowUp::Undo);
        Outcome { details: again.collect(), follow_up, ..Outcome::new(facts, headline) }
    }
}

fn current_members(workspace: &Workspace) -> impl Iterator<Item = &Member> {
    workspace.members.values().filter(|it| it.removed.is_none())
}
