//! Opening an invitation, and the files that carry a request and its answer by hand.

use muster_model::{content::edit::Edit, rights::refusal::Refusal};

use super::NodeActor;
use crate::{
    format::{
        bundle::RequestFile, join_request::JoinRequest, keys::identity::Identity, randomness,
        ticket::Ticket,
    },
    node::{
        clock,
        command::{CommandError, JoinDecision, JoinFile},
    },
    replica::{JoinAnswer, Sitting},
};

impl NodeActor {
    /// Opens `ticket` in a provisional workspace, which asks to join from then on.
    pub(in crate::node) async fn join(
        &mut self,
        ticket: &Ticket,
        name: &str,
        device: &str,
    ) -> Result<(), CommandError> {
        self.load(ticket.workspace);
        self.begin_sitting(ticket, name, device)?;
        let open = self.open_workspace(ticket.workspace)?;
        // The questions are open in any case, and the state shows the network's problem.
        if let Err(err) = open.update_network().await {
            tracing::info!(%err, "the inviter can't be asked directly");
        }
        Ok(())
    }

    fn begin_sitting(
        &mut self,
        ticket: &Ticket,
        name: &str,
        device: &str,
    ) -> Result<(), CommandError> {
        self.check_ticket(ticket, name)?;
        let identity = match self.open_workspaces.get(&ticket.workspace) {
            Some(open) => open.replica.identity().clone(),
            None => Identity::from_seed(randomness::random_bytes()?),
        };
        let request =
            JoinRequest::to_join(ticket, identity.device_card(device), name, identity.signer());
        request.check_name()?;
        self.create_if_new(ticket.workspace, identity, &[])?;
        let open = self.open_workspace(ticket.workspace)?;
        open.write(|it| it.begin_sitting(Sitting::new(ticket, request, clock::now())))?;
        open.follow_ticket(ticket)
    }

    /// Refuses a ticket to a workspace that this device is or was in, and an expired one that it
    /// didn't open in time. Also refuses one for another person than the device has asked to join
    /// as.
    fn check_ticket(&self, ticket: &Ticket, name: &str) -> Result<(), CommandError> {
        if let Some(open) = self.open_workspaces.get(&ticket.workspace) {
            match open.replica.pending_sitting() {
                _ if open.is_removed() => return Err(Refusal::DeviceWasRemoved.into()),
                Some(sitting) if sitting.is_for_other_person(ticket, name) => {
                    let name = sitting.request.name.clone();
                    return Err(Refusal::JoinedAsOther { name }.into());
                }
                Some(sitting) if sitting.request.invite == ticket.invite_id() => return Ok(()),
                None if open.workspace.me.is_some() => return Err(Refusal::MemberAlready.into()),
                Some(_) | None => {}
            }
        }
        match ticket.expires {
            Some(expires) if expires <= clock::now() => Err(CommandError::TicketExpired {
                at: expires,
                inviter: ticket.heading.inviter.clone(),
            }),
            Some(_) | None => Ok(()),
        }
    }

    /// Handles a request file, and packs a bundle for its device once that is admitted. Handling
    /// the same file again gives the same answer.
    pub(in crate::node) fn answer_request_file(
        &mut self,
        bytes: &[u8],
        decision: JoinDecision,
    ) -> Result<JoinFile, CommandError> {
        let file = RequestFile::parse(bytes)?;
        let open = self.open_workspace(file.workspace)?;
        let (request, answer) = open.receive_request(&file)?;
        let device = request.card.device;
        let name = open.replica.requester_name(&request);
        let bundle = match (answer, decision) {
            (JoinAnswer::Refused(reason), _) => return Err(CommandError::Request(reason)),
            (JoinAnswer::Waiting { .. }, JoinDecision::AsTicketAllows) => None,
            (JoinAnswer::Waiting { .. }, JoinDecision::Admit) => {
                open.write(|it| it.commit_edit(Edit::Accept(device), clock::now()))?;
                Some(open.pack_for_device(&device)?)
            }
            _ => Some(open.pack_for_device(&device)?),
        };
        Ok(JoinFile {
            workspace: file.workspace,
            device,
            name,
            bundle,
            has_reply: file.reply.is_some(),
        })
    }
}
