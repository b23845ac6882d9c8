//! Execution of the node's commands.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use muster_model::{
    control::op::{RenameTarget, Role},
    edit::Edit,
    ids::{MemberId, WorkspaceId},
    names::is_same_name,
    refusal::{NamedItem, Refusal},
};

use super::NodeActor;
use crate::{
    answer_opener::AnswerOpener,
    bundle::Passphrase,
    identity::{Identity, SignedStatement},
    keys::LocalKey,
    node::{
        clock,
        command::{
            CommandError, CommandReply, CommandResult, NetworkMode, NodeCommand as Command,
            TicketOptions,
        },
        draft,
        open_workspace::OpenWorkspace,
        opening,
        pending_replies::{ReplySender, send_reply},
        randomness,
        workspace_dir::WorkspaceDir,
    },
    replica::{JoinRequest, WorkspaceFounding},
    ticket::Ticket,
};

impl NodeActor {
    /// Executes a command and sends its reply. Joining, restoring and syncing reply later, when other devices have responded. All
    /// other commands reply as soon as the new state is published.
    #[expect(clippy::wildcard_enum_match_arm, reason = "all other commands are executed at once")]
    pub(super) async fn execute_command(&mut self, command: Command, reply_sender: ReplySender) {
        // Drafts are stored in a file of their own. All other commands need the logs to be read.
        if !matches!(command, Command::SaveDraft { .. } | Command::ReadDraft { .. }) {
            self.open_cached_workspaces();
        }
        match command {
            Command::PreviewTicket { ticket, mode } => {
                self.begin_join(ticket, mode, reply_sender, |ticket, me| {
                    JoinRequest::for_preview(ticket, me.device_card("?"), me.signer())
                });
            }
            Command::Join { ticket, name, device, mode } => {
                self.begin_join(ticket, mode, reply_sender, |ticket, me| {
                    JoinRequest::to_join(ticket, me.device_card(&device), &name, me.signer())
                });
            }
            Command::Restore(request) => self.restore(request, reply_sender),
            Command::SyncUntilIdle { workspace, timeout_ms } => {
                match self.open_workspace(workspace) {
                    Ok(open) => {
                        open.sync_until_idle(Duration::from_millis(timeout_ms), reply_sender);
                    }
                    Err(err) => send_reply(reply_sender, Err(err)),
                }
            }
            command => {
                let reply = self.execute_immediately(command).await;
                self.publish_state();
                send_reply(reply_sender, reply);
            }
        }
    }

    #[expect(clippy::too_many_lines, reason = "one arm for each command")]
    async fn execute_immediately(&mut self, command: Command) -> CommandResult {
        let reply = match command {
            Command::CreateWorkspace { name, me, device } => {
                return self.create_workspace(&name, &me, &device).await;
            }
            Command::Commit { workspace, plan } => {
                return self.apply_edits(workspace, plan.into_edits());
            }
            Command::MakeTicket { workspace, ticket } => {
                let me = self.open_workspace(workspace)?.workspace.me;
                let me = me.ok_or(CommandError::NoWorkspace)?;
                return self.make_ticket(workspace, ticket.own_device.then_some(me), ticket);
            }
            Command::JoinByFile(step) => return self.join_by_file(step),
            Command::InviteBack { workspace, member, valid_ms } => {
                // The role is a placeholder: a further device has the role of its member.
                let ticket = TicketOptions {
                    role: Role::Observer,
                    own_device: false,
                    dimensions: Vec::new(),
                    uses: 1,
                    valid_ms,
                    note: String::new(),
                };
                return self.make_ticket(workspace, Some(member), ticket);
            }
            Command::Recover { workspace, code } => {
                let open = self.open_workspace(workspace)?;
                let envelopes = open.write(|it| it.recover_ownership(&code, clock::now()))?;
                CommandReply::Saved { envelopes }
            }
            Command::ReplaceRecoveryCode { workspace } => {
                let open = self.open_workspace(workspace)?;
                let recovery = open.write(|it| it.replace_recovery_code(clock::now()))?;
                CommandReply::Created { workspace, recovery }
            }
            Command::SetMode { workspace, mode } => {
                let open = self.open_workspace(workspace)?;
                if mode == NetworkMode::Relay && open.settings.relay.is_none() {
                    return Err(CommandError::NoRelay);
                }
                open.set_mode(mode)?;
                open.update_network().await?;
                CommandReply::Done
            }
            Command::GoOnline { workspace, mode } => {
                let open = self.open_workspace(workspace)?;
                open.mode = mode;
                open.update_network().await?;
                CommandReply::Done
            }
            Command::SetRelay { workspace, relay } => {
                let open = self.open_workspace(workspace)?;
                let mode = match (&relay, open.mode) {
                    (Some(_), _) => NetworkMode::Relay,
                    (None, NetworkMode::Relay) => NetworkMode::Lan,
                    (None, mode) => mode,
                };
                open.settings.relay = relay;
                open.set_mode(mode)?;
                open.update_network().await?;
                CommandReply::Done
            }
            Command::Dial { workspace, address } => {
                self.open_workspace(workspace)?.dial_address(address)?;
                CommandReply::Done
            }
            Command::Address { workspace } => {
                let address = self.open_workspace(workspace)?.own_address()?;
                CommandReply::Address(address.ok_or(CommandError::NetworkOff)?)
            }
            Command::History { workspace, review, question, of } => {
                let replica = &mut self.open_workspace(workspace)?.replica;
                CommandReply::History(replica.read_fully(|it| it.history(review, &question, of))?)
            }
            Command::GuestHistory { workspace } => {
                let replica = &mut self.open_workspace(workspace)?.replica;
                CommandReply::GuestHistory(Arc::new(replica.read_fully(|it| it.guest_history())?))
            }
            Command::RequestBook { workspace } => {
                let replica = &self.open_workspace(workspace)?.replica;
                CommandReply::RequestBook(Arc::new(replica.request_book()))
            }
            Command::RecordRequests { workspace, review, asked } => {
                let open = self.open_workspace(workspace)?;
                let book = open.write(|it| it.record_requests(review, &asked, clock::now()))?;
                CommandReply::RequestBook(Arc::new(book))
            }
            Command::AgreementHistory { workspace } => {
                let replica = &self.open_workspace(workspace)?.replica;
                CommandReply::AgreementHistory(replica.agreement_history())
            }
            Command::ExportDocument { workspace, stream } => {
                let replica = &mut self.open_workspace(workspace)?.replica;
                CommandReply::Document(replica.read_fully(|it| it.export_document(stream))?)
            }
            Command::WorkspaceAt { workspace, moment } => {
                let replica = &mut self.open_workspace(workspace)?.replica;
                CommandReply::PastWorkspace(replica.read_fully(|it| it.snapshot_at(moment))?.into())
            }
            Command::Attach { workspace, attached } => {
                return self.open_workspace(workspace)?.attach_file(attached);
            }
            Command::OpenFile { workspace, file } => {
                return self.open_workspace(workspace)?.open_file(file);
            }
            Command::Verify { workspace } => return self.open_workspace(workspace)?.verify(),
            Command::ExportBundle { workspace, need, passphrase } => {
                let open = self.open_workspace(workspace)?;
                return open.pack_bundle(need.as_ref(), passphrase.as_ref());
            }
            Command::CreateNeedFile { workspace } => {
                return self.open_workspace(workspace)?.need_file();
            }
            Command::ImportBundle { bytes, passphrase, mode } => {
                return self.import_bundle(&bytes, passphrase.as_ref(), mode);
            }
            Command::Unlock { workspace, passphrase } => {
                return self.unlock(workspace, &passphrase).await;
            }
            Command::Protect { workspace, passphrase } => {
                let open = self.open_workspace(workspace)?;
                let identity = open.replica.identity();
                identity.set_passphrase(&open.dir.key_path(), passphrase.as_ref())?;
                self.remove_joining_keys();
                CommandReply::Done
            }
            Command::Sign { workspace, bytes } => {
                let signer = self.open_workspace(workspace)?.replica.identity().signer();
                CommandReply::Signed(SignedStatement::sign(signer, &bytes))
            }
            Command::AnswerOpener { workspace } => {
                let opener = AnswerOpener::new(self.open_workspace(workspace)?.replica.identity());
                CommandReply::AnswerOpener { workspace, opener }
            }
            Command::SaveDraft { workspace, draft } => {
                let (dir, key) = self.draft_location(workspace)?;
                draft::write_draft(&dir, &key, &draft)
                    .map_err(|source| CommandError::DataDir { path: dir.draft_path(), source })?;
                CommandReply::Done
            }
            Command::ReadDraft { workspace } => {
                let (dir, key) = self.draft_location(workspace)?;
                CommandReply::Draft { workspace, draft: draft::read_draft(&dir, &key) }
            }
            Command::Refresh => {
                self.load_workspaces(&BTreeMap::new())?;
                for open in self.open_workspaces.values_mut() {
                    open.read_external_changes().await;
                }
                self.start_networks().await;
                CommandReply::Done
            }
            Command::RemoveWorkspace { workspace } => {
                return self.remove_workspace(workspace).await;
            }
            // Not reached: `execute_command` and `run` handle these.
            Command::PreviewTicket { .. }
            | Command::Join { .. }
            | Command::Restore(_)
            | Command::SyncUntilIdle { .. }
            | Command::Stop => CommandReply::Done,
        };
        Ok(reply)
    }

    /// Looks up a workspace that is already open. If it failed to open, the error gives the reason.
    pub(super) fn open_workspace(
        &mut self,
        id: WorkspaceId,
    ) -> Result<&mut OpenWorkspace, CommandError> {
        let folder = WorkspaceDir::new(&self.context.options.data_dir, id).folder().to_owned();
        let unopened = self.failed_to_open.iter().find(|it| it.path == folder);
        let reason = unopened.map(|it| CommandError::Unopened(it.sentence.clone()));
        self.open_workspaces.get_mut(&id).ok_or(reason.unwrap_or(CommandError::NoWorkspace))
    }

    async fn create_workspace(&mut self, name: &str, me: &str, device: &str) -> CommandResult {
        self.check_workspace_name(None, name)?;
        let seed = randomness::random_bytes()?;
        let identity = Identity::from_seed(seed);
        let founding = WorkspaceFounding::prepare(&identity, name, me, device, clock::now())?;
        let workspace = founding.workspace;
        let dir = WorkspaceDir::new(&self.context.options.data_dir, workspace);
        let opened = opening::create_workspace(&dir, identity, &founding.envelopes)?;
        let open = OpenWorkspace::new(dir, opened, self.context.clone())?;
        self.open_workspaces.insert(workspace, open);
        self.start_networks().await;
        Ok(CommandReply::Created { workspace, recovery: founding.recovery })
    }

    pub(super) fn apply_edits(&mut self, id: WorkspaceId, edits: Vec<Edit>) -> CommandResult {
        for edit in &edits {
            if let Edit::Rename { of: RenameTarget::Workspace, to } = edit {
                self.check_workspace_name(Some(id), to)?;
            }
        }
        let open = self.open_workspace(id)?;
        let envelopes = open.write(|it| it.commit_edits(edits, clock::now()))?;
        Ok(match open.replica.take_new_recovery_code() {
            Some(recovery) => CommandReply::Created { workspace: id, recovery },
            None => CommandReply::Saved { envelopes },
        })
    }

    /// Refuses `name` if another workspace on this device has it. `renamed` is the workspace that gets the name; `None`
    /// for a new one.
    fn check_workspace_name(
        &self,
        renamed: Option<WorkspaceId>,
        name: &str,
    ) -> Result<(), CommandError> {
        let mut others = self.open_workspaces.iter().filter(|(id, _)| Some(**id) != renamed);
        if others.any(|(_, open)| is_same_name(&open.workspace.name, name)) {
            return Err(CommandError::Refused(Refusal::name_taken(NamedItem::Workspace, name)));
        }
        Ok(())
    }

    /// Makes a ticket for a new member, or for a further device of `member`.
    fn make_ticket(
        &mut self,
        id: WorkspaceId,
        member: Option<MemberId>,
        options: TicketOptions,
    ) -> CommandResult {
        let expires = clock::now().plus_millis(options.valid_ms);
        let ticket = Ticket { expires: Some(expires), ..self.open_workspace(id)?.new_ticket()? };
        // Only low-risk tickets admit a device without a member's approval: one for the user's own further device, or a
        // single-use one for a respondent or observer.
        let auto_admit = match member {
            Some(_) => options.own_device,
            None => options.uses == 1 && options.role <= Role::Respondent,
        };
        let edit = Edit::Invite {
            invite: ticket.invite_id(),
            role: options.role,
            member,
            dimensions: options.dimensions,
            uses: options.uses,
            expires,
            auto_admit,
            note: options.note,
        };
        self.apply_edits(id, vec![edit])?;
        Ok(CommandReply::Ticket(ticket))
    }

    async fn unlock(&mut self, id: WorkspaceId, passphrase: &Passphrase) -> CommandResult {
        if !self.failed_to_open.iter().any(|it| it.locked == Some(id)) {
            return self.open_workspace(id).map(|_| CommandReply::Done);
        }
        let dir = WorkspaceDir::new(&self.context.options.data_dir, id);
        let identity = Identity::load_protected(&dir.key_path(), passphrase)?;
        let opened = opening::open_workspace(&dir, identity, None)?;
        self.open_workspaces.insert(id, OpenWorkspace::new(dir, opened, self.context.clone())?);
        self.failed_to_open.retain(|it| it.locked != Some(id));
        self.remove_joining_keys();
        self.start_networks().await;
        Ok(CommandReply::Done)
    }

    /// Returns the folder and the key for the draft of a workspace.
    fn draft_location(&self, id: WorkspaceId) -> Result<(WorkspaceDir, LocalKey), CommandError> {
        if let Some(open) = self.open_workspaces.get(&id) {
            return Ok((open.dir.clone(), open.replica.identity().local_key()));
        }
        let cached = self.cached_workspaces.get(&id).ok_or(CommandError::NoWorkspace)?;
        Ok((cached.dir.clone(), cached.key.clone()))
    }

    async fn remove_workspace(&mut self, id: WorkspaceId) -> CommandResult {
        let mut open = self.open_workspaces.remove(&id).ok_or(CommandError::NoWorkspace)?;
        open.stop_network().await;
        let dir: WorkspaceDir = open.dir.clone();
        drop(open);
        dir.delete_folder()
            .map_err(|source| CommandError::DataDir { path: dir.folder().to_owned(), source })?;
        Ok(CommandReply::Done)
    }
}
