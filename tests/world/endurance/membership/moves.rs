//! The moves of the check, each made through the replica's public interface.

use muster_base::ids::MemberId;
use muster_model::{
    content::edit::{Edit, GuestEdit},
    control::op::{Role, WorkDecision},
};
use muster_sync::{
    format::{join_request::JoinRequest, keys::identity::RecoverySecret, ticket::Ticket},
    replica::{JoinAnswer, Sitting},
};
use muster_world::NOW;

use super::team::{Name, Team, answer, identity};

/// A user's action. People have the name of their first device.
#[derive(Debug, Clone, Copy)]
pub(super) enum Move {
    Remove(Name),
    SetRole(Name, Role),
    Revoke(Name),
    ReplaceCode,
    /// Admits a person who has answered the open invitation.
    Admit(Name),
    WithdrawInvitation,
    /// Invites a person again, and admits their new device.
    AddDevice(Name, Name),
    AddGuest(Name),
    /// Restores Ana on a new device, from a backup and with the first code, and restarts it.
    Restore,
    RestoreAndRevoke(Name),
    AcceptWork(Name),
    EndCollecting,
    Finish,
    /// Opens another review, answers and finishes it.
    RunReview,
}

impl Team {
    /// Makes a move; `None` if the replica refuses it.
    pub(super) fn make_move(&mut self, device: Name, makes: Move) -> Option<()> {
        if let Move::Restore | Move::RestoreAndRevoke(_) = makes {
            self.restore(device)?;
        }
        let shown = self.replica(device).snapshot();
        let member = |name| shown.members.values().find(|it| it.name == name).map(|it| it.id);
        let review = shown.current_review()?;
        let edit = match makes {
            Move::Remove(name) => Edit::Remove(member(name)?),
            Move::SetRole(name, role) => Edit::SetRole { member: member(name)?, role },
            Move::Revoke(name) | Move::RestoreAndRevoke(name) => {
                Edit::RevokeDevice(identity(name).device_id())
            }
            Move::ReplaceCode => Edit::ReplaceRecoveryCode,
            Move::Admit(name) => return self.admit(device, name, &self.invitation.clone()?),
            Move::WithdrawInvitation => Edit::RevokeInvite(self.invitation.as_ref()?.invite_id()),
            Move::AddDevice(person, name) => {
                let ticket = self.invite(device, name, Role::Respondent, Some(member(person)?))?;
                return self.admit(device, name, &ticket);
            }
            Move::AddGuest(name) => {
                Edit::Guest(GuestEdit::Add { name: name.to_owned(), dimensions: Vec::new() })
            }
            Move::Restore => return Some(()),
            Move::AcceptWork(name) => {
                Edit::DecideWork { member: member(name)?, decision: WorkDecision::Accept }
            }
            Move::EndCollecting => Edit::Reveal(review.id),
            Move::Finish => Edit::Finish {
                review: review.id,
                fingerprint: review.fingerprint.clone(),
                note: String::new(),
                author: None,
            },
            Move::RunReview => {
                let review = self.open_review(device, review.secrecy)?;
                self.edit(device, answer(review, 0))?;
                return self.make_move(device, Move::Finish);
            }
        };
        self.edit(device, edit)
    }

    pub(super) fn edit(&mut self, device: Name, edit: Edit) -> Option<()> {
        let written = self.replica(device).commit_edit(edit, NOW).ok()?;
        if let Some(code) = self.replica(device).take_new_recovery_code() {
            self.codes.push((written[0], code));
        }
        Some(())
    }

    pub(super) fn invite(
        &mut self,
        host: Name,
        name: Name,
        role: Role,
        member: Option<MemberId>,
    ) -> Option<Ticket> {
        let ticket = Ticket::new(self.workspace, self.crypto().random_bytes().unwrap());
        let invite = ticket.invite_id();
        let expires = NOW.plus_millis(1);
        let dimensions = Vec::new();
        self.edit(
            host,
            Edit::Invite { invite, role, member, dimensions, expires, name: name.to_owned() },
        )?;
        Some(ticket)
    }

    pub(super) fn admit(&mut self, host: Name, name: Name, ticket: &Ticket) -> Option<()> {
        let keys = identity(name);
        let request = JoinRequest::to_join(ticket, keys.device_card(name), name, keys.signer());
        self.add_device(name, &[])?;
        if let Some(asked) = &ticket.questionnaire {
            self.replica(name).begin_sitting(Sitting::new(ticket, request.clone(), NOW)).unwrap();
            self.edit(name, answer(asked.review, 0)).unwrap();
        }
        if let JoinAnswer::Waiting { .. } =
            self.replica(host).answer_join_request(&request, NOW).ok()?
        {
            self.edit(host, Edit::Accept(keys.device_id()))?;
        }
        let log = self.log_of(host);
        self.deliver(&log, name);
        Some(())
    }

    fn restore(&mut self, device: Name) -> Option<()> {
        self.add_device(device, &self.backup.clone())?;
        let keys = identity(device);
        let code = RecoverySecret::parse(&self.codes[0].1).unwrap();
        let ana = MemberId::of_first_device(identity("ana").device_id());
        let request = JoinRequest::with_code(
            self.workspace,
            &code,
            ana,
            keys.device_card(device),
            keys.signer(),
        );
        let replica = self.replica(device);
        replica.enter_recovery_code(&code).unwrap();
        replica.admit_with_code(&request, ana, NOW).unwrap();
        replica.write_due_operations(NOW).unwrap();
        let log = self.log_of(device);
        self.devices.remove(device);
        self.add_device(device, &log)
    }
}
