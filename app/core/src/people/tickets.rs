//! Making invitations, together with the edits that they need.

use muster_base::ids::{EnvelopeId, MemberId, WorkspaceId};
use muster_model::{
    content::edit::Contact,
    intent::{Changeset, Intent},
    people::{CreateTicket, InvitationTerms, InviteGuest},
};
use muster_sync::{
    format::ticket::Ticket,
    node::{NodeHandle, state::Handouts},
};

use super::invite::InvitePerson;
use crate::use_case::{CaseContext, CaseError, Outcome, UseCase, undo::UndoStep};

/// An invitation that is still to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WantedInvitation {
    pub recipient: Contact,
    pub terms: InvitationTerms,
}

impl WantedInvitation {
    /// Checks `ticket`. The recipient has no address yet.
    pub fn new(ticket: &CreateTicket, context: CaseContext<'_>) -> Result<Self, CaseError> {
        Ok(Self::with_terms(ticket.prepare(&context.for_intents()?)?))
    }

    fn with_terms(terms: InvitationTerms) -> Self {
        Self { recipient: Contact { name: terms.name.clone(), address: String::new() }, terms }
    }
}

/// Writes invitations and their edits in one transaction, and returns their tickets.
#[derive(Debug, Clone)]
pub struct MakeTickets {
    pub invitations: Vec<WantedInvitation>,
    /// The user's email address, to which the invited people can send their answers.
    pub reply_to: String,
    workspace: WorkspaceId,
    changeset: Changeset,
    /// Whether it adds people, so that Undo takes them back.
    is_addition: bool,
}

impl MakeTickets {
    /// Makes `invitations`, and changes nothing else.
    pub fn new(workspace: WorkspaceId, invitations: Vec<WantedInvitation>) -> Self {
        Self {
            invitations,
            reply_to: String::new(),
            workspace,
            changeset: Changeset::default(),
            is_addition: false,
        }
    }

    /// Invites a person by name.
    pub fn for_person(person: &InvitePerson, context: CaseContext<'_>) -> Result<Self, CaseError> {
        let context = context.for_intents()?;
        let (terms, changeset) = person.prepare(&context)?;
        Ok(Self::single(context.workspace.id, terms, changeset))
    }

    /// Invites a new device of a member.
    pub fn for_device(member: MemberId, context: CaseContext<'_>) -> Result<Self, CaseError> {
        let invitation = WantedInvitation::new(&CreateTicket::for_device(member), context)?;
        Ok(Self::new(context.seen()?.id, vec![invitation]))
    }

    /// Invites a guest to answer in Muster.
    pub fn for_guest(guest: MemberId, context: CaseContext<'_>) -> Result<Self, CaseError> {
        let context = context.for_intents()?;
        let (terms, changeset) = InviteGuest(guest).prepare(&context)?;
        Ok(Self::single(context.workspace.id, terms, changeset))
    }

    fn single(workspace: WorkspaceId, terms: InvitationTerms, changeset: Changeset) -> Self {
        Self { changeset, ..Self::new(workspace, vec![WantedInvitation::with_terms(terms)]) }
    }

    /// Gives the invitations the email address of their one recipient.
    #[must_use]
    pub fn addressed_to(mut self, address: &str) -> Self {
        for invitation in &mut self.invitations {
            address.clone_into(&mut invitation.recipient.address);
        }
        self
    }

    /// Adds people: `invitations` for some, and `guests` for the others.
    pub fn with_guests(
        invitations: Vec<WantedInvitation>,
        guests: &dyn Intent,
        context: CaseContext<'_>,
    ) -> Result<Self, CaseError> {
        let changeset = context.prepare(guests)?;
        Ok(Self { changeset, is_addition: true, ..Self::new(context.seen()?.id, invitations) })
    }
}

impl UseCase for MakeTickets {
    type Done = Vec<Ticket>;
    type Facts = Vec<Ticket>;

    fn workspace(&self) -> Option<WorkspaceId> {
        Some(self.workspace)
    }

    async fn run(&self, node: &NodeHandle) -> Result<Vec<Ticket>, CaseError> {
        let terms = self.invitations.iter().map(|it| it.terms.clone()).collect();
        let tickets = node.make_tickets(self.workspace, self.changeset.clone(), terms).await?;
        let invitations = tickets.iter().map(|it| (it.invite_id(), None)).collect();
        let handouts = Handouts { invitations, ..Handouts::default() };
        let invited = self.invitations.iter();
        let addresses = invited.map(|it| (it.terms.name.clone(), it.recipient.address.clone()));
        // The node keeps only the addresses of people whom it knows, so these notes come last. The
        // tickets' secrets are stored nowhere, and must not be lost over them.
        let noted = node.note_handouts(self.workspace, handouts).await;
        let kept = node.keep_email_addresses(self.workspace, addresses.collect()).await;
        if let Err(err) = noted.and(kept) {
            tracing::warn!(%err, "the notes on new invitations weren't saved");
        }
        Ok(tickets)
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        mut tickets: Vec<Ticket>,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<Vec<Ticket>>, CaseError> {
        for ticket in &mut tickets {
            ticket.reply_to.clone_from(&self.reply_to);
        }
        let undo = self.is_addition.then(|| {
            UndoStep::for_people(self.workspace, self.changeset.edits()).with_invitations(&tickets)
        });
        Ok(Outcome { undo, ..Outcome::silent(tickets) })
    }
}
