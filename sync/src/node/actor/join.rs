//! Preview of a ticket, and joining with it, on the new device.
//!
//! A ticket names *hosts*: members' devices that can answer a join request. The new device creates its keys, keeps them
//! in the *joining folder* of the data directory, and sends the request in a background task. If it is admitted, the
//! reply carries the *genesis*, the first envelope of the workspace. The device creates the workspace from it, and
//! fetches the rest by a normal sync.

use std::{
    collections::{BTreeSet, btree_map::Entry},
    fs,
    path::PathBuf,
    time::Duration,
};

use muster_model::{ids::WorkspaceId, refusal::Refusal};
use n0_future::{FuturesUnordered, StreamExt as _};

use super::{NodeActor, request_files::TICKET_EXTENSION};
use crate::{
    engine::peers::PeerInput,
    envelope::{SealedEnvelope, VerifiedEnvelope},
    identity::{Identity, IdentityError},
    net::{self, NetError, NetworkEndpoint, NetworkPolicy},
    node::{
        clock,
        command::{
            CommandError, DeviceAddress, InvitePreview, JoinProgress, NetworkMode, ProxyUrl,
            RestoreRequest,
        },
        context::NodeMessage,
        open_workspace::OpenWorkspace,
        opening,
        pending_replies::{ReplySender, send_reply},
        randomness,
        workspace_dir::WorkspaceDir,
    },
    replica::{JoinAnswer, JoinRequest, RestoreError, Sitting, UNKNOWN_INVITATION},
    store::FileLock,
    ticket::Ticket,
    wire::DisconnectReason,
};

/// Time without new envelopes after which a joiner stops waiting for the workspace.
const JOIN_TIMEOUT: Duration = Duration::from_mins(1);
const REPLY_TIMEOUT: Duration = Duration::from_secs(9);
/// Time in which only the inviter's device is asked, so that usually one host writes the admission.
const INVITER_HEAD_START: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub(super) struct JoinAttempt {
    pub(super) ticket: Ticket,
    pub(super) mode: NetworkMode,
    pub(super) identity: Identity,
    pub(super) request: JoinRequest,
    /// Set if the request is made with the recovery code. The ticket then only names the host.
    pub(super) restore: Option<RestoreRequest>,
}

#[derive(Debug)]
pub(in crate::node) struct JoinOutcome {
    attempt: JoinAttempt,
    reply_sender: ReplySender<JoinReply>,
    outcome: Result<(NetworkEndpoint, JoinAnswer), CommandError>,
}

/// Result of a join request. The host chooses the kind of its answer, so that may not fit the request.
#[derive(Debug)]
pub(in crate::node) enum JoinReply {
    Preview(InvitePreview),
    Progress(JoinProgress),
}

impl JoinReply {
    pub(in crate::node) fn joined(workspace: WorkspaceId) -> Self {
        Self::Progress(JoinProgress::Joined(workspace))
    }

    pub(in crate::node) fn into_preview(self) -> Result<InvitePreview, CommandError> {
        match self {
            Self::Preview(preview) => Ok(preview),
            Self::Progress(_) => Err(unreadable_answer()),
        }
    }

    pub(in crate::node) fn into_progress(self) -> Result<JoinProgress, CommandError> {
        match self {
            Self::Progress(progress) => Ok(progress),
            Self::Preview(_) => Err(unreadable_answer()),
        }
    }

    pub(in crate::node) fn into_workspace(self) -> Result<WorkspaceId, CommandError> {
        match self.into_progress()? {
            JoinProgress::Joined(workspace) => Ok(workspace),
            JoinProgress::AwaitingApproval { .. } => Err(unreadable_answer()),
        }
    }
}

impl NodeActor {
    /// Sends a join request, which `new_request` makes, to the devices that a ticket names.
    pub(in crate::node) fn begin_join(
        &mut self,
        ticket: Ticket,
        mode: NetworkMode,
        reply_sender: ReplySender<JoinReply>,
        new_request: impl FnOnce(&Ticket, &Identity) -> JoinRequest,
    ) {
        let mode = self.context.options.mode.unwrap_or(mode);
        if mode == NetworkMode::Off {
            return send_reply(reply_sender, Err(CommandError::NetworkOff));
        }
        match self.check_ticket(&ticket).and_then(|()| self.joining_identity(&ticket)) {
            Ok(identity) => {
                let request = new_request(&ticket, &identity);
                self.send_attempt(
                    JoinAttempt { ticket, mode, identity, request, restore: None },
                    reply_sender,
                );
            }
            Err(err) => send_reply(reply_sender, Err(err)),
        }
    }

    /// Sends the request of `attempt` in a background task. [`Self::finish_join`] handles the answer.
    pub(super) fn send_attempt(
        &mut self,
        mut attempt: JoinAttempt,
        reply_sender: ReplySender<JoinReply>,
    ) {
        let messages = self.context.messages.clone();
        let proxy = ProxyUrl::read_setting(&self.context.options.data_dir);
        self.tasks.spawn(async move {
            let outcome = send_join_request(&mut attempt, proxy).await;
            let outcome = JoinOutcome { attempt, reply_sender, outcome };
            if messages.send(NodeMessage::JoinAnswered(Box::new(outcome))).await.is_err() {
                tracing::debug!("the node ended before the join request was answered");
            }
        });
    }

    /// Refuses a ticket to a workspace that this device is or was in. An expired ticket is refused too, unless this
    /// device has asked with it before: an owner may still accept that request.
    pub(super) fn check_ticket(&self, ticket: &Ticket) -> Result<(), CommandError> {
        let has_asked = self.joining_folder().join(ticket.invite_id().to_string()).exists()
            || self.awaiting_admission(ticket.workspace).is_some();
        if let Some(expires) = ticket.expires.filter(|it| clock::now() >= *it && !has_asked) {
            return Err(CommandError::Ticket(format!("it expired on {expires}")));
        }
        match self.open_workspaces.get(&ticket.workspace) {
            Some(it) if it.is_removed() => Err(Refusal::DeviceWasRemoved.into()),
            Some(it) if it.workspace.me.is_some() && !it.workspace.is_provisional => {
                Err(Refusal::MemberAlready.into())
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Returns this device's identity for joining with `ticket`. It is saved in the joining folder, so that every
    /// attempt with that ticket uses the same one.
    pub(super) fn joining_identity(&self, ticket: &Ticket) -> Result<Identity, CommandError> {
        // The workspace exists if an earlier attempt was admitted, but interrupted before the content arrived.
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

    /// Returns the files in the joining folder whose identity now belongs to an open workspace. These keys have no
    /// passphrase, and an interrupted join may leave them behind.
    pub(super) fn used_joining_files(&self) -> Vec<(WorkspaceId, PathBuf)> {
        let Ok(entries) = fs::read_dir(self.joining_folder()) else { return Vec::new() };
        let mut files = Vec::new();
        for path in entries.filter_map(Result::ok).map(|it| it.path()) {
            let Ok(identity) = Identity::load(&path) else { continue };
            let mut workspaces = self.open_workspaces.values();
            if let Some(open) =
                workspaces.find(|it| it.replica.identity().device_id() == identity.device_id())
            {
                files.extend([
                    (open.id(), path.with_extension(TICKET_EXTENSION)),
                    (open.id(), path),
                ]);
            }
        }
        files
    }

    pub(super) fn finish_join(&mut self, outcome: JoinOutcome) {
        let JoinOutcome { attempt, reply_sender, outcome } = outcome;
        let workspace = attempt.ticket.workspace;
        let outcome = match (outcome, &attempt.restore) {
            (Ok((net, JoinAnswer::Restorable(preview))), Some(_)) if attempt.request.is_preview => {
                self.close_network(net);
                return self.ask_for_admission(attempt, &preview, reply_sender);
            }
            (Err(CommandError::Unreachable), Some(_)) => Err(RestoreError::Unreachable.into()),
            (outcome, _) => outcome,
        };
        let reply = outcome.and_then(|(net, answer)| {
            let reply = match answer {
                JoinAnswer::Preview(preview) => Ok(JoinReply::Preview(preview)),
                JoinAnswer::Waiting { words, .. } => {
                    Ok(JoinReply::Progress(JoinProgress::AwaitingApproval { workspace, words }))
                }
                JoinAnswer::Refused(reason) if attempt.restore.is_some() => {
                    Err(RestoreError::Refused(reason).into())
                }
                JoinAnswer::Refused(reason) => Err(CommandError::Ticket(reason)),
                JoinAnswer::Restorable(_) => Err(unreadable_answer()),
                JoinAnswer::Admitted { genesis } => {
                    self.verify_and_create(&attempt, &genesis)?;
                    if let Some(restore) = &attempt.restore {
                        self.open_workspace(workspace)?
                            .replica
                            .enter_recovery_code(&restore.code)?;
                    }
                    self.connect_joined(&attempt, net)?;
                    return Ok(JoinReply::joined(workspace));
                }
            };
            self.close_network(net);
            reply
        });
        let now = self.context.now();
        match (reply, self.open_workspace(workspace)) {
            // The reply waits until the workspace has arrived.
            (Ok(JoinReply::Progress(JoinProgress::Joined(_))), Ok(open)) => {
                open.pending_replies.wait_for_admission(reply_sender, now, JOIN_TIMEOUT);
            }
            (reply, _) => send_reply(reply_sender, reply),
        }
    }

    fn close_network(&mut self, net: NetworkEndpoint) {
        self.tasks.spawn(async move { net.close(net::MAX_ROUND_TRIP).await });
    }

    /// Checks that `genesis` is the first envelope of the ticket's workspace, and creates that workspace on this
    /// device.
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
        if self.awaiting_admission(id).is_some() {
            self.open_workspace(id)?
                .write(|it| Ok(it.accept_records(&[genesis.record().to_vec()])?))?;
        }
        self.create_if_new(id, identity, &[genesis])
    }

    /// Returns this device's identity in `workspace`, if it has begun to answer there and has no admission yet.
    pub(in crate::node) fn awaiting_admission(&self, workspace: WorkspaceId) -> Option<Identity> {
        let replica = &self.open_workspaces.get(&workspace)?.replica;
        replica.is_provisional().then(|| replica.identity().clone())
    }

    /// Opens the questions of `ticket` in a provisional workspace. Returns `false` if it has none to show.
    pub(in crate::node) fn begin_sitting(
        &mut self,
        ticket: &Ticket,
        name: &str,
        device: &str,
    ) -> Result<bool, CommandError> {
        self.check_ticket(ticket)?;
        let (id, identity) = (ticket.workspace, self.joining_identity(ticket)?);
        if self.open_workspaces.get(&id).is_some_and(|it| it.replica.has_genesis()) {
            return Ok(false);
        }
        let request =
            JoinRequest::to_join(ticket, identity.device_card(device), name, identity.signer());
        let Some(sitting) = Sitting::new(ticket, request.clone(), clock::now()) else {
            return Ok(false);
        };
        request.check_name()?;
        self.create_if_new(id, identity, &[])?;
        self.open_workspace(id)?.write(|it| it.begin_sitting(sitting))?;
        self.remember_hosts(ticket).map(|()| true)
    }

    fn create_if_new(
        &mut self,
        id: WorkspaceId,
        identity: Identity,
        first: &[VerifiedEnvelope],
    ) -> Result<(), CommandError> {
        let dir = WorkspaceDir::new(&self.context.options.data_dir, id);
        if let Entry::Vacant(entry) = self.open_workspaces.entry(id) {
            let opened = opening::create_workspace(&dir, identity, first)?;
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

    /// Hands `net` over to the workspace that was just joined, and dials the ticket's hosts to fetch its content.
    fn connect_joined(
        &mut self,
        attempt: &JoinAttempt,
        net: NetworkEndpoint,
    ) -> Result<(), CommandError> {
        let JoinAttempt { ticket, mode, .. } = attempt;
        self.remember_hosts(ticket)?;
        let open = self.open_workspace(ticket.workspace)?;
        open.note_joined(*mode, ticket.relay.clone())?;
        // After an interrupted join, the workspace's network may already run, here or in another process. Then that
        // network fetches the content, and `net` is closed.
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

/// Opens a network endpoint and sends the join request through it, see [`request_from_all`]. Only the host that answered
/// stays in the ticket, because the others don't know this device yet.
async fn send_join_request(
    attempt: &mut JoinAttempt,
    proxy: Option<ProxyUrl>,
) -> Result<(NetworkEndpoint, JoinAnswer), CommandError> {
    let JoinAttempt { ticket, mode, identity, request, .. } = attempt;
    let policy = NetworkPolicy { mode: *mode, relay: ticket.relay.clone(), proxy };
    // The addresses in the ticket may be outdated, so hosts are also searched by mDNS. While an invitation is open,
    // they announce themselves under a name derived from the workspace's id.
    let service = net::service_name(ticket.workspace.as_bytes());
    let bound = NetworkEndpoint::bind(identity.endpoint_secret(), policy, Some(service)).await;
    let net = bound.map_err(|err| CommandError::Network(err.to_string()))?;
    let err = match (request_from_all(&net, ticket, request).await, net.health().relay.problem()) {
        (Ok((host, answer)), _) => {
            ticket.hosts.retain(|it| it.endpoint == host);
            return Ok((net, answer));
        }
        (Err(CommandError::Unreachable), Some(problem)) => CommandError::Relay(problem),
        (Err(err), _) => err,
    };
    net.close(net::MAX_ROUND_TRIP).await;
    Err(err)
}

/// Sends the request to all of the ticket's hosts concurrently, and again to each that is discovered on this network.
/// Returns an answer with its host's key.
///
/// Any answer of the inviter counts at once. Another host may know less or may be allowed less, so a better answer is
/// waited for after it refuses or asks to wait.
async fn request_from_all(
    net: &NetworkEndpoint,
    ticket: &Ticket,
    request: &JoinRequest,
) -> Result<([u8; 32], JoinAnswer), CommandError> {
    let request = request.to_bytes();
    let inviter = ticket.hosts.first().map(|it| it.endpoint);
    let send_request = |host: DeviceAddress| {
        let request = request.clone();
        async move {
            if Some(host.endpoint) != inviter {
                tokio::time::sleep(INVITER_HEAD_START).await;
            }
            (host.endpoint, net.ask_to_join(&host, request).await.map(|it| JoinAnswer::parse(&it)))
        }
    };
    let mut replies: FuturesUnordered<_> = ticket.hosts.iter().cloned().map(send_request).collect();
    let mut found = BTreeSet::new();
    let mut outcome = Err(CommandError::Unreachable);
    let out_of_time = tokio::time::sleep(REPLY_TIMEOUT);
    tokio::pin!(out_of_time);
    loop {
        tokio::select! {
            Some((host, reply)) = replies.next() => match reply {
                Ok(answer) if Some(host) == inviter => {
                    return Ok((host, answer.ok_or_else(unreadable_answer)?));
                }
                Ok(Some(JoinAnswer::Refused(why))) if why.contains(UNKNOWN_INVITATION) => {}
                Ok(Some(answer @ (JoinAnswer::Refused(_) | JoinAnswer::Waiting { .. }))) => {
                    outcome = Ok((host, answer));
                    out_of_time.set(tokio::time::sleep(net.policy().mode.response_time()));
                }
                Ok(Some(answer)) => return Ok((host, answer)),
                Ok(None) => outcome = outcome.or(Err(unreadable_answer())),
                Err(NetError::Refused(DisconnectReason::OtherVersion)) => {
                    outcome = outcome.or(Err(CommandError::OtherVersion));
                }
                Err(err) => tracing::debug!(%err, "a host of the ticket was not reached"),
            },
            endpoint = net.next_discovered() => {
                let is_host = ticket.hosts.iter().any(|it| it.endpoint == endpoint);
                if is_host && found.insert(endpoint) {
                    replies.push(send_request(DeviceAddress { endpoint, sockets: Vec::new(), relay: None }));
                }
            }
            () = &mut out_of_time => return outcome,
        }
        if replies.is_empty() && !net.uses_discovery() {
            return outcome;
        }
    }
}
