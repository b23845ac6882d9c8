//! Second implementation of the rules: invitations, and the people and devices that they admit.
//!
//! The history is read repeatedly, and `self.assumed` holds what the previous reading found.
//! `index` is the operation being applied, and a rule returns `None` if it has no effect. A
//! `Device` also identifies the person whose first device it is.

use muster_model::control::op::Role;

use super::{Admission, Author, Person, ReferenceFold, Ticket};
use crate::history::{Device, OpIndex, Operation, TicketNumber};

impl ReferenceFold<'_> {
    pub(super) fn apply_to_joining(
        &mut self,
        index: OpIndex,
        author: Author,
        operation: Operation,
    ) -> Option<()> {
        match operation {
            Operation::Invite { .. } => return self.invite(index, author, operation),
            Operation::RevokeInvite(ticket) => {
                let invitation = self.tickets.get(&ticket)?.clone();
                if self.people[author.person].first_device != invitation.by {
                    self.may_decide(author, invitation.member, invitation.role)?;
                }
                self.revoke_ticket(index, ticket);
                self.drop_requests();
            }
            Operation::Request { device, ticket, is_proven } => {
                let position = self.tickets.get(&ticket)?.position;
                let waits = self
                    .waiting
                    .get(&device)
                    .is_some_and(|it| self.tickets[it].position >= position);
                if !self.former.contains_key(&device) && (waits || self.is_present(device)) {
                    return Some(());
                }
                let invitation = self.ticket_for(index, ticket, device)?;
                if !self.takes_requests(&invitation)
                    || self.refused.contains(&(ticket, device))
                    || !is_proven
                {
                    return None;
                }
                self.waiting.insert(device, ticket);
            }
            Operation::Admit { device, ticket, is_proven: true } => {
                return self.admit(index, author, device, ticket);
            }
            Operation::AdmitStandIn { device, ticket, recorder }
                if recorder == self.entries[index].by =>
            {
                let is_guest = self.tickets.get(&ticket)?.member.is_none_or(|it| self.is_guest(it));
                self.admit(index, author, device, ticket)?;
                self.recorders.insert(device, recorder);
                let person = self.person_of(device)?;
                self.people[person].is_guest = is_guest;
                if is_guest {
                    self.marks.remove(&device);
                }
            }
            Operation::Refuse(device) => {
                let ticket = *self.waiting.get(&device)?;
                let invitation = self.tickets.get(&ticket)?.clone();
                self.may_decide(author, invitation.member, invitation.role)?;
                self.waiting.remove(&device);
                self.refused.insert((ticket, device));
            }
            _ => return None,
        }
        Some(())
    }

    fn invite(&mut self, index: OpIndex, author: Author, operation: Operation) -> Option<()> {
        let Operation::Invite { ticket, role, member, asked, .. } = operation else {
            return None;
        };
        // Further devices of a member get the member's role.
        let role = match member {
            Some(member) => {
                self.removal_was_known(index, member)?;
                self.people[self.person_index(member)?].role
            }
            None => role,
        };
        self.may_decide(author, member, role)?;
        if self.tickets.contains_key(&ticket) {
            return None;
        }
        let invitation = Ticket {
            role,
            member,
            asked,
            revoked_by: None,
            by: self.people[author.person].first_device,
            made: index,
            position: self.tickets.len(),
            made_on: self.entries[index].by,
            admitted: Vec::new(),
            exceeded: false,
        };
        self.tickets.insert(ticket, invitation);
        Some(())
    }

    fn admit(
        &mut self,
        index: OpIndex,
        author: Author,
        device: Device,
        ticket: TicketNumber,
    ) -> Option<()> {
        let invitation = self.ticket_for(index, ticket, device)?;
        // An author who could make a new invitation may also admit with a revoked, used or expired
        // one.
        self.may_decide(author, invitation.member, invitation.role)?;
        if let Some(member) = invitation.member {
            let is_promoted = self.assumed.revocations.keys().any(|it| {
matches!(self.entries[*it].operation, Operation::SetRole(who, role, _) if who == member && role > Role::Respondent) && self.are_concurrent(*it, index)
});
            if is_promoted && self.person_index(member)? != author.person {
                author.require(Role::Owner)?;
            }
            self.add_further_device(index, device, member, invitation.made_on)?;
        } else {
            if self.person_index(device).is_some() {
                return None;
            }
            self.add_person(device, invitation.role);
            if invitation.role >= Role::Respondent && invitation.asked {
                for review in self.reviews.values_mut().filter(|it| it.is_open()) {
                    review.assigned.insert(device);
                }
            }
        }
        self.use_ticket(index, device, ticket)
    }

    /// Gives `member` a further device, for which the device `voucher` vouches.
    fn add_further_device(
        &mut self,
        index: OpIndex,
        device: Device,
        member: Device,
        voucher: Device,
    ) -> Option<()> {
        self.removal_was_known(index, member)?;
        let person = self.person_index(member)?;
        self.people[person].devices.push(device);
        self.people[person].removed = None;
        if self.people[person].is_guest
            && matches!(self.entries[index].operation, Operation::Admit { .. })
        {
            self.rights_changes.insert(index, true);
        }
        self.people[person].is_guest = false;
        self.ask_again(member);
        let inviter = self.user_of(voucher)?;
        if inviter != person {
            self.marks.insert(device, Some(self.people[inviter].first_device));
        } else if let Some(inherited) = self.marks.get(&voucher).copied() {
            self.marks.insert(device, inherited);
        }
        Some(())
    }

    fn use_ticket(&mut self, index: OpIndex, device: Device, ticket: TicketNumber) -> Option<()> {
        self.admit_device(index, device);
        let used = self.tickets.get_mut(&ticket)?;
        let has_waited = self.waiting.remove(&device).is_some();
        let mut earlier =
            used.admitted.iter().map(|&(_, admission)| admission).chain(used.revoked_by);
        used.exceeded |= earlier.any(|it| !has_waited || !self.causal_pasts[index].contains(&it));
        used.admitted.push((device, index));
        Some(())
    }

    pub(super) fn add_person(&mut self, first_device: Device, role: Role) {
        self.people.push(Person {
            first_device,
            role,
            devices: vec![first_device],
            removed: None,
            is_guest: false,
            first_role: role,
            later_roles: Vec::new(),
        });
    }

    pub(super) fn admit_device(&mut self, index: OpIndex, device: Device) {
        let order = self.admissions.len();
        self.admissions.insert(device, Admission { by: index, order, recovery: None });
    }

    /// Returns `None` if the author may not decide on an invitation. An owner decides on all of
    /// them, each member on those for their own devices, and a facilitator on those for respondents
    /// and observers who are new or guests.
    fn may_decide(&self, author: Author, member: Option<Device>, invited_role: Role) -> Option<()> {
        let may = match author.role {
            Role::Owner => true,
            Role::Facilitator if member.is_none_or(|it| self.is_guest(it)) => {
                invited_role <= Role::Respondent
            }
            _ => member == Some(self.people[author.person].first_device),
        };
        may.then_some(())
    }

    pub(super) fn is_guest(&self, person: Device) -> bool {
        self.people.iter().any(|it| it.first_device == person && it.is_guest)
    }

    /// Returns whether devices may wait with `ticket`. A revoked one serves only a new person or a
    /// current guest.
    pub(super) fn takes_requests(&self, ticket: &Ticket) -> bool {
        let is_current_guest = |person| {
            self.people
                .iter()
                .any(|it| it.first_device == person && it.is_guest && it.removed.is_none())
        };
        ticket.revoked_by.is_none() || ticket.member.is_none_or(is_current_guest)
    }

    /// Revokes a ticket. Sets `exceeded` if a device had joined with it without the author of the
    /// operation knowing.
    pub(super) fn revoke_ticket(&mut self, index: OpIndex, ticket: TicketNumber) {
        let known = &self.causal_pasts[index];
        if let Some(invitation) = self.tickets.get_mut(&ticket) {
            invitation.revoked_by.get_or_insert(index);
            let mut admissions = invitation.admitted.iter().map(|(_, admission)| admission);
            invitation.exceeded |= !admissions.all(|it| known.contains(it));
        }
    }

    /// Returns the ticket, if the author of the operation had seen it and `device` is new.
    fn ticket_for(&self, index: OpIndex, ticket: TicketNumber, device: Device) -> Option<Ticket> {
        let invitation = self.tickets.get(&ticket).filter(|it| self.knew(index, it.made))?;
        let is_new = !self.is_present(device) && !self.former.contains_key(&device);
        is_new.then(|| invitation.clone())
    }

    /// Returns `None` if `member` was removed concurrently, so that the author didn't know.
    fn removal_was_known(&self, index: OpIndex, member: Device) -> Option<()> {
        let mut revocations = self.assumed.revocations.keys();
        let is_unknown = revocations.any(|it| {
            matches!(&self.entries[*it].operation, Operation::Remove(target, _) if *target == member)
                && self.are_concurrent(*it, index)
        });
        (!is_unknown).then_some(())
    }
}
