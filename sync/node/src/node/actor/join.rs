//! Joining a member's device with the recovery code, and creating a joined workspace.
//!
//! The new device keeps its keys in the *joining folder* of the data directory, and sends its
//! request in a background task. If it is admitted, the reply carries the *genesis*, the first
//! envelope of the workspace. The device creates the workspace from it, and fetches the rest by a
//! normal sync.

use std::{collections::btree_map::Entry, fs, path::PathBuf, time::Duration};

use muster_base::ids::WorkspaceId;

use super::NodeActor;
use crate::{
    format::{
        address::NetworkMode,
        envelope::{SealedEnvelope, VerifiedEnvelope},
        join_request::JoinRequest,
        keys::identity::{Identity, IdentityError},
        randomness,
        ticket::Ticket,
    },
    node::{
        command::{CommandError, RestoreRequest},
        context::NodeMessage,
        open_workspace::OpenWorkspace,
        opening,
        pending_replies::{ReplySender, send_reply},
        workspace_dir::WorkspaceDir,
    },
    replica::{JoinAnswer, RestoreError},
    store::FileLock,
    transport::{
        engine::{peers::PeerInput, wire::DisconnectReason},
        net::{self, NetError, NetworkEndpoint, NetworkPolicy, ProxyUrl},
    },
};

/// Time without new envelopes after which a joiner stops waiting for the workspace.
const JOIN_TIMEOUT: Duration = Duration::from_mins(1);

#[derive(Debug)]
pub(super) struct JoinAttempt {
    /// It only names the host.
    pub(super) ticket: Ticket,
    pub(super) mode: NetworkMode,
    pub(super) identity: Identity,
    pub(super) request: JoinRequest,
    pub(super) restore: RestoreRequest,
}

#[derive(Debug)]
pub(in crate::node) struct JoinOutcome {
    attempt: JoinAttempt,
    reply_sender: ReplySender<WorkspaceId>,
    outcome: Result<(NetworkEndpoint, JoinAnswer), CommandError>,
}

impl NodeActor {
    /// Sends the request of `attempt` in a background task. [`Self::finish_join`] handles the
    /// answer.
    pub(super) fn send_attempt(
        &mut self,
        attempt: JoinAttempt,
        reply_sender: ReplySender<WorkspaceId>,
    ) {
        let messages = self.context.messages.clone();
        let proxy = ProxyUrl::read_setting(&self.context.options.data_dir);
        self.tasks.spawn(async move {
            let outcome = send_join_request(&attempt, proxy).await;
            let outcome = JoinOutcome { attempt, reply_sender, outcome };
            if messages.send(NodeMessage::JoinAnswered(Box::new(outcome))).await.is_err() {
                tracing::debug!("the node ended before the join request was answered");
            }
        });
    }

    /// Returns this device's identity for joining with `ticket`. It is saved in the joining folder,
    /// so that every attempt with that ticket uses the same one.
    pub(super) fn joining_identity(&self, ticket: &Ticket) -> Result<Identity, CommandError> {
        // The workspace exists if an earlier attempt was admitted, but interrupted before the
        // content arrived.
        if let Some(open) = self.open_workspaces.get(&ticket.workspace) {
            return Ok(open.replica.identity().clone());
        }
        let path = self.joining_folder().join(ticket.invite_id().to_string());
        match Identity::load(&path) {
            Ok(identity) => Ok(identity),
            Err(IdentityError::Missing) => {
                let seed = randomness::random_bytes()?;
                let identity = Identity::from_seed(seed);
                identity.save(&path)?;
                Ok(identity)
            }
            Err(err) => Err(err.into()),
        }
    }

    pub(super) fn joining_folder(&self) -> PathBuf {
        self.context.options.data_dir.join("joining")
    }

    /// Returns the files in the joining folder whose identity now belongs to an open workspace.
    /// These keys have no passphrase, and an interrupted join may leave them behind.
    pub(super) fn used_joining_files(&self) -> Vec<(WorkspaceId, PathBuf)> {
        let Ok(entries) = fs::read_dir(self.joining_folder()) else { return Vec::new() };
        let mut files = Vec::new();
        for path in entries.filter_map(Result::ok).map(|it| it.path()) {
            let Ok(identity) = Identity::load(&path) else { continue };
            let mut workspaces = self.open_workspaces.values();
            if let Some(open) =
                workspaces.find(|it| it.replica.identity().device_id() == identity.device_id())
            {
                files.push((open.id(), path));
            }
        }
        files
    }

    pub(super) fn finish_join(&mut self, outcome: JoinOutcome) {
        let JoinOutcome { attempt, reply_sender, outcome } = outcome;
        let workspace = attempt.ticket.workspace;
        let joined = match outcome {
            Ok((net, JoinAnswer::Restorable(preview))) if attempt.request.is_preview => {
                self.close_network(net);
                return self.ask_for_admission(attempt, &preview, reply_sender);
            }
            Ok((net, JoinAnswer::Admitted { genesis })) => self
                .verify_and_create(&attempt, &genesis)
                .and_then(|()| self.connect_joined(&attempt, net)),
            Ok((net, answer)) => {
                self.close_network(net);
                if let JoinAnswer::Refused(reason) = answer {
                    Err(RestoreError::Refused(reason).into())
                } else {
                    Err(unreadable_answer())
                }
            }
            Err(err) => Err(err),
        };
        let now = self.context.now();
        match joined.and_then(|()| self.open_workspace(workspace)) {
            // The reply waits until the workspace has arrived.
            Ok(open) => open.pending_replies.wait_for_admission(reply_sender, now, JOIN_TIMEOUT),
            Err(err) => send_reply(reply_sender, Err(err)),
        }
    }

    fn close_network(&mut self, net: NetworkEndpoint) {
        self.tasks.spawn(async move { net.close(net::MAX_ROUND_TRIP).await });
    }

    /// Checks that `genesis` is the first envelope of the ticket's workspace, and creates that
    /// workspace on this device.
    fn verify_and_create(
        &mut self,
        attempt: &JoinAttempt,
        genesis: &[u8],
    ) -> Result<(), CommandError> {
        let id = attempt.ticket.workspace;
        let first = SealedEnvelope::parse(genesis).and_then(|it| it.verify(id)).ok();
        let Some(first) = first.filter(VerifiedEnvelope::is_genesis) else {
            let sentence = "the other device showed the beginning of another organisation";
            return Err(CommandError::Ticket(sentence.to_owned()));
        };
        self.create_workspace_if_new(id, attempt.identity.clone(), first)
    }

    /// Creates a workspace on this device, which joined it, unless it is here already.
    pub(super) fn create_workspace_if_new(
        &mut self,
        id: WorkspaceId,
        identity: Identity,
        genesis: VerifiedEnvelope,
    ) -> Result<(), CommandError> {
        if self.open_workspaces.get(&id).is_some_and(|it| it.replica.is_provisional()) {
            self.open_workspace(id)?
                .write(|it| Ok(it.accept_records(&[genesis.record().to_vec()])?))?;
        }
        self.create_if_new(id, identity, &[genesis])
    }

    pub(super) fn create_if_new(
        &mut self,
        id: WorkspaceId,
        identity: Identity,
        first: &[VerifiedEnvelope],
    ) -> Result<(), CommandError> {
        let dir = WorkspaceDir::new(&self.context.options.data_dir, id);
        if let Entry::Vacant(entry) = self.open_workspaces.entry(id) {
            let opened = opening::create_workspace(&dir, identity, first, |_, _| Ok(()))?;
            entry.insert(OpenWorkspace::new(dir, opened, self.context.clone())?);
        }
        self.remove_key_copies();
        Ok(())
    }

    /// Remembers the devices that a ticket names.
    pub(super) fn remember_hosts(&mut self, ticket: &Ticket) -> Result<(), CommandError> {
        let open = self.open_workspace(ticket.workspace)?;
        ticket.hosts.iter().try_for_each(|host| open.add_address(host.clone()))
    }

    /// Hands `net` over to the workspace that was just joined, and dials the ticket's hosts to
    /// fetch its content.
    fn connect_joined(
        &mut self,
        attempt: &JoinAttempt,
        net: NetworkEndpoint,
    ) -> Result<(), CommandError> {
        let JoinAttempt { ticket, mode, .. } = attempt;
        self.remember_hosts(ticket)?;
        let open = self.open_workspace(ticket.workspace)?;
        open.replica.enter_recovery_code(&attempt.restore.code)?;
        open.note_joined(*mode, ticket.relay.clone())?;
        // After an interrupted join, the workspace's network may already run, here or in another
        // process. Then that network fetches the content, and `net` is closed.
        let lock = match open.network {
            Some(_) => None,
            None => FileLock::try_take(&open.dir.network_lock())?,
        };
        match lock {
            Some(lock) => open.attach_network(net, lock)?,
            None => self.close_network(net),
        }
        let open = self.open_workspace(ticket.workspace)?;
        for host in &ticket.hosts {
            open.handle_peer_input(PeerInput::DialNow(host.endpoint));
        }
        Ok(())
    }
}

fn unreadable_answer() -> CommandError {
    CommandError::Ticket("its answer can't be read".to_owned())
}

/// Opens a network endpoint and sends the join request through it.
async fn send_join_request(
    attempt: &JoinAttempt,
    proxy: Option<ProxyUrl>,
) -> Result<(NetworkEndpoint, JoinAnswer), CommandError> {
    let JoinAttempt { ticket, mode, identity, request, .. } = attempt;
    let host = ticket.hosts.first().ok_or(RestoreError::Unreachable)?;
    let policy = NetworkPolicy { relay: ticket.relay.clone(), proxy, ..(*mode).into() };
    let bound = NetworkEndpoint::bind(identity.endpoint_secret(), policy, None).await;
    let net = bound.map_err(|err| CommandError::Network(err.to_string()))?;
    let err = match net.ask_to_join(host, request.to_bytes()).await.map(|it| JoinAnswer::parse(&it))
    {
        Ok(Some(answer)) => return Ok((net, answer)),
        Ok(None) => unreadable_answer(),
        Err(NetError::Refused(DisconnectReason::OtherVersion | DisconnectReason::Outdated)) => {
            CommandError::OtherVersion
        }
        Err(_) => net
            .health()
            .relay
            .problem()
            .map_or(RestoreError::Unreachable.into(), CommandError::Relay),
    };
    net.close(net::MAX_ROUND_TRIP).await;
    Err(err)
}
