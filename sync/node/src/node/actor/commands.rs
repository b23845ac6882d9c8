//! Commands that need more than one call on an open workspace.
//! [`NodeHandle`](crate::node::NodeHandle) documents them.

use muster_base::{ids::WorkspaceId, names::is_same_name, progress::WorkProgress};
use muster_model::{
    content::{edit::Edit, free_text::FreeTextEdit},
    control::op::RenameTarget,
    intent::Changeset,
    people::InvitationTerms,
    rights::refusal::{NamedItem, Refusal},
};

use super::NodeActor;
use crate::{
    format::{
        address::NetworkMode,
        keys::{LocalKey, identity::Identity},
        randomness,
        ticket::Ticket,
    },
    node::{
        clock,
        command::{CommandError, Committed, FirstEdits, NewRecoveryCode},
        open_workspace::{OpenWorkspace, write_recovery_code},
        opening,
        state::NodeEvent,
        workspace_dir::{WorkspaceDir, unsaved_text},
    },
    replica::{Replica, WorkspaceFounding},
    store::SqliteStore,
    transport::net::ProxyUrl,
};

impl NodeActor {
    /// Returns a workspace, after reading its log if necessary. If it fails to open, the error
    /// gives the reason.
    pub(in crate::node) fn open_workspace(
        &mut self,
        id: WorkspaceId,
    ) -> Result<&mut OpenWorkspace, CommandError> {
        self.load(id);
        let folder = WorkspaceDir::new(&self.context.options.data_dir, id).folder().to_owned();
        let unopened = self.failed_to_open.iter().find(|it| it.path == folder);
        let reason = unopened.map(|it| CommandError::Unopened(it.sentence.clone()));
        self.open_workspaces.get_mut(&id).ok_or(reason.unwrap_or(CommandError::NoWorkspace))
    }

    pub(in crate::node) async fn refresh(&mut self) -> Result<(), CommandError> {
        self.find_workspaces()?;
        self.load_all();
        for open in self.open_workspaces.values_mut() {
            open.read_external_changes().await;
        }
        self.start_networks().await;
        Ok(())
    }

    pub(in crate::node) async fn create_workspace(
        &mut self,
        name: &str,
        me: &str,
        device: &str,
        start: Option<FirstEdits>,
    ) -> Result<NewRecoveryCode, CommandError> {
        self.check_workspace_name(None, name)?;
        let seed = randomness::random_bytes()?;
        let identity = Identity::from_seed(seed);
        let founding = WorkspaceFounding::prepare(&identity, name, me, device, clock::now())?;
        let workspace = founding.workspace;
        let dir = WorkspaceDir::new(&self.context.options.data_dir, workspace);
        let opened =
            opening::create_workspace(&dir, identity, &founding.envelopes, |new, identity| {
                let Some(first_edits) = start else { return Ok(()) };
                write_recovery_code(new, identity, &founding.recovery)?;
                let log = SqliteStore::open(&new.log_path())?.with_local_key(identity.local_key());
                let mut replica = Replica::open(workspace, identity.clone(), Box::new(log))?;
                let edits = first_edits(&replica.snapshot())?;
                Ok(replica.commit_edits(edits, clock::now()).map(drop)?)
            })?;
        let open = OpenWorkspace::new(dir, opened, self.context.clone())
            .map_err(|err| CommandError::StoredUnopened(err.to_string()))?;
        self.open_workspaces.insert(workspace, open);
        self.start_networks().await;
        Ok(NewRecoveryCode { workspace, text: founding.recovery })
    }

    pub(in crate::node) async fn continue_workspace(
        &mut self,
        from: WorkspaceId,
        name: &str,
        device: &str,
    ) -> Result<NewRecoveryCode, CommandError> {
        let source = &mut self.open_workspace(from)?.replica;
        // An unread review counts as complete, even if its answers are missing or fail to load.
        source.read_all_reviews()?;
        let old = source.read_fully(Replica::snapshot)?;
        let me = old.own_member().ok_or(Refusal::NotAdmitted)?;
        let code = self.create_workspace(name, &me.name, device, None).await?;
        let open = self.open_workspace(code.workspace)?;
        let copied = open.write(|it| it.continue_from(&old, clock::now()));
        if copied.is_err() {
            self.remove_workspace(code.workspace).await?;
        }
        copied?;
        Ok(code)
    }

    pub(in crate::node) fn apply_changeset(
        &mut self,
        id: WorkspaceId,
        changeset: Changeset,
        progress: &WorkProgress,
    ) -> Result<Committed, CommandError> {
        if !changeset.needs_snapshot() {
            return self.apply_edits(id, changeset.into_edits(), progress);
        }
        let mut stored = Vec::new();
        let edits = self.open_workspace(id)?.prepare_edits(changeset, &mut stored);
        let committed = edits.and_then(|it| self.apply_edits(id, it, progress));
        if committed.is_err() {
            self.open_workspace(id)?.discard_files(&stored)?;
        }
        committed
    }

    pub(in crate::node) fn apply_edits(
        &mut self,
        id: WorkspaceId,
        edits: Vec<Edit>,
        progress: &WorkProgress,
    ) -> Result<Committed, CommandError> {
        for edit in &edits {
            if let Edit::Rename { of: RenameTarget::Workspace, to } = edit {
                self.check_workspace_name(Some(id), to)?;
            }
        }
        let open = self.open_workspace(id)?;
        let withdraws =
            edits.iter().any(|it| matches!(it, Edit::FreeText(FreeTextEdit::Withdraw { .. })));
        let envelopes = open.save_edits(edits, progress)?;
        if withdraws {
            open.erase_withdrawn_drafts()?;
        }
        Ok(Committed { envelopes, recovery_code: open.replica.take_new_recovery_code() })
    }

    /// Refuses `name` if another workspace on this device has it. `renamed` is the workspace that
    /// gets the name; `None` for a new one.
    fn check_workspace_name(
        &mut self,
        renamed: Option<WorkspaceId>,
        name: &str,
    ) -> Result<(), CommandError> {
        let mut others = self.workspace_names().into_iter().filter(|(id, _)| Some(*id) != renamed);
        if others.any(|(_, other)| is_same_name(&other, name)) {
            return Err(CommandError::Refused(Refusal::name_taken(NamedItem::Workspace, name)));
        }
        Ok(())
    }

    pub(in crate::node) fn make_tickets(
        &mut self,
        id: WorkspaceId,
        mut edits: Vec<Edit>,
        invitations: Vec<InvitationTerms>,
    ) -> Result<Vec<Ticket>, CommandError> {
        let mut tickets = Vec::new();
        for invitation in invitations {
            let expires = Some(invitation.expires);
            let ticket = Ticket { expires, ..self.open_workspace(id)?.new_ticket()? };
            edits.push(invitation.into_edit(ticket.invite_id()));
            tickets.push(ticket);
        }
        self.apply_edits(id, edits, &WorkProgress::default())?;
        let open = self.open_workspace(id)?;
        let complete = |ticket| open.write(|it| it.complete_ticket(ticket, clock::now()));
        tickets.into_iter().map(complete).collect()
    }

    pub(in crate::node) async fn go_online(
        &mut self,
        id: WorkspaceId,
        mode: NetworkMode,
    ) -> Result<(), CommandError> {
        let open = self.open_workspace(id)?;
        open.requested_mode = Some(mode);
        open.update_network().await
    }

    pub(in crate::node) async fn set_proxy(
        &mut self,
        proxy: Option<ProxyUrl>,
    ) -> Result<(), CommandError> {
        let path = self.context.options.data_dir.clone();
        ProxyUrl::write_setting(&path, proxy.as_ref())
            .map_err(|source| CommandError::DataDir { path, source })?;
        self.follow_proxy_setting().await;
        Ok(())
    }

    pub(in crate::node) fn store_unsaved_text(
        &self,
        id: WorkspaceId,
        bytes: &[u8],
    ) -> Result<(), CommandError> {
        let (dir, key) = self.unsaved_text_location(id)?;
        unsaved_text::write_unsaved_text(&dir, &key, bytes)
            .inspect_err(|_| {
                self.context.send_event(NodeEvent::UnsavedTextNotStored { workspace: id });
            })
            .map_err(|source| CommandError::DataDir { path: dir.unsaved_text_path(), source })
    }

    pub(in crate::node) fn read_unsaved_text(
        &self,
        id: WorkspaceId,
    ) -> Result<Vec<u8>, CommandError> {
        let (dir, key) = self.unsaved_text_location(id)?;
        unsaved_text::read_unsaved_text(&dir, &key)
            .map_err(|source| CommandError::DataDir { path: dir.unsaved_text_path(), source })
    }

    /// Returns the folder and the key for the unsaved text of a workspace.
    fn unsaved_text_location(
        &self,
        id: WorkspaceId,
    ) -> Result<(WorkspaceDir, LocalKey), CommandError> {
        let open = self.open_workspaces.get(&id).ok_or(CommandError::NoWorkspace)?;
        Ok((open.dir.clone(), open.replica.identity().local_key()))
    }

    pub(in crate::node) async fn remove_workspace(
        &mut self,
        id: WorkspaceId,
    ) -> Result<(), CommandError> {
        self.load(id);
        if let Some(mut open) = self.open_workspaces.remove(&id) {
            Box::pin(open.stop_network()).await;
        } else if self.failed_to_open.extract_if(.., |it| it.id() == Some(id)).count() == 0 {
            return Err(CommandError::NoWorkspace);
        }
        let dir = WorkspaceDir::new(&self.context.options.data_dir, id);
        let Err(source) = dir.delete_folder() else { return Ok(()) };
        // The workspace may still be whole.
        Box::pin(self.refresh()).await?;
        Err(CommandError::DataDir { path: dir.folder().to_owned(), source })
    }
}
