//! Attached files: messages of peers about them, and commands of the user.

use muster_base::{ids::FileId, time::Date};
use muster_model::{
    content::{
        action::{FollowUpKey, FollowUpValue},
        attachment::AttachFile,
        edit::Edit,
    },
    intent::{Changeset, Intent as _, IntentContext},
    review::AddEvidence,
    rights::refusal::Refusal,
};
use muster_scoring::answer::evidence::{Evidence, FileRef};

use super::{LinkId, OpenWorkspace, connections::MAX_QUEUED_FRAMES};
use crate::{
    format::{keys::ContentKey, randomness},
    node::{
        clock,
        command::{CommandError, OpenedFile},
    },
    transport::{
        attachments::FileTask,
        engine::{
            files::{FileInput, MAX_REQUESTS},
            wire::SyncMessage,
        },
    },
};

impl OpenWorkspace {
    pub(super) fn handle_file_input(&mut self, input: FileInput) {
        let now = self.context.now();
        if matches!(input, FileInput::Message(..)) {
            // No envelopes are counted, but the activity keeps a running `muster sync` waiting.
            self.pending_replies.note_transfer(now, 0, 0);
        }
        let tasks = self.files.handle_input(now, input);
        self.perform_file_tasks(tasks);
    }

    /// Serves file requests of a peer while little else waits to be sent, so that files never delay
    /// envelopes.
    pub(super) fn serve_files(&mut self, link_id: LinkId) {
        let Some(link) = self.links.get(&link_id) else { return };
        // `capacity` is the free room in the send queue. Each queued frame lowers the number of
        // requests served now.
        let queued_frames = MAX_QUEUED_FRAMES.saturating_sub(link.frames.capacity());
        if self.files.serve_requests(link_id, MAX_REQUESTS.saturating_sub(queued_frames)) > 0 {
            let now = self.context.now();
            self.pending_replies.note_transfer(now, 0, 0);
            let tasks = self.files.take_tasks(now);
            self.perform_file_tasks(tasks);
        }
    }

    pub(super) fn perform_file_tasks(&mut self, tasks: Vec<FileTask>) {
        for task in tasks {
            match task {
                FileTask::Send(link, message) => {
                    self.send_message(link, &SyncMessage::File(message));
                }
                FileTask::Disconnect(link, violation) => self.disconnect_violator(link, violation),
                FileTask::FileAdded(file) => {
                    tracing::debug!(file = %file.short(), "a file is complete");
                    self.has_changed = true;
                }
                FileTask::DiskFailed(err) => {
                    let sentence = format!("attached files can't be kept: {err}");
                    self.network_problem = Some(sentence.clone());
                    self.warn(sentence);
                    self.has_changed = true;
                }
            }
        }
    }

    /// Encrypts and stores `file`, and adds it to the answer in `edits`. If they have none, they get
    /// the stored one.
    fn add_attachment(
        &mut self,
        file: AttachFile,
        edits: &mut Vec<Edit>,
        stored: &mut Vec<FileId>,
    ) -> Result<(), CommandError> {
        let AttachFile { review, guest, date, .. } = file;
        let respondent = guest.or(self.workspace.me).ok_or(CommandError::NoWorkspace)?;
        let written = edits.iter_mut().rev().find_map(|it| it.answer_for(&file));
        let mut evidence = match &written {
            Some(answer) => answer.evidence.clone(),
            None => self.workspace.answer_to_prove(review, guest, &file.question)?.evidence.clone(),
        };
        evidence.retain(|it| it.is_of_kind(&file.kind) && it.date() == date);
        if self.find_attached(&evidence, &file.bytes).is_some() {
            return Ok(());
        }
        let key = randomness::random_bytes()?;
        let shown = self.workspace.reviews.get(&review);
        let id = if guest.is_none() && shown.is_some_and(|it| self.workspace.keeps_drafts(it)) {
            self.files.attach_to_draft(respondent, &file.bytes, &ContentKey::from_bytes(key))?
        } else {
            self.files.attach_file(respondent, &file.bytes, &ContentKey::from_bytes(key))?
        };
        stored.push(id);
        let size = u64::try_from(file.bytes.len()).unwrap_or(u64::MAX);
        let piece = Evidence::of_file(FileRef { id, key, size, name: file.name }, &file.kind, date);
        if let Some(answer) = written {
            answer.evidence.push(piece);
            return Ok(());
        }
        let now = clock::now();
        // `now` is in UTC, and the user's local date may be one day ahead.
        let today = Date::of_days(now.date().days_since_epoch().saturating_add(1));
        let context = IntentContext { workspace: &self.workspace, now, today };
        let addition = AddEvidence { review, guest, question: file.question, piece };
        edits.extend(addition.prepare(&context)?.into_edits());
        Ok(())
    }

    /// Checks the plan that `changeset` expects, and stores its files. Returns its edits, in which
    /// checks and answers refer to these files. `stored` gets their ids, also if a later one fails.
    pub(in crate::node) fn prepare_edits(
        &mut self,
        mut changeset: Changeset,
        stored: &mut Vec<FileId>,
    ) -> Result<Vec<Edit>, CommandError> {
        self.check_writable()?;
        self.replica.refresh()?;
        self.update_snapshot();
        changeset.check_plan(&self.workspace)?;
        let files = changeset.take_files();
        let attachments = changeset.take_attachments();
        let mut edits = changeset.into_edits();
        for file in attachments {
            self.add_attachment(file, &mut edits, stored)?;
        }
        for edit in &mut edits {
            let Edit::FollowUp { entries, .. } = edit else { continue };
            for entry in entries {
                let (FollowUpKey::CheckRecord(id), Some(FollowUpValue::CheckRecord(record))) =
                    entry
                else {
                    continue;
                };
                for (_, file) in files.iter().filter(|(check, _)| check == id) {
                    if self.find_attached(&record.check.evidence, &file.bytes).is_some() {
                        continue;
                    }
                    let key = randomness::random_bytes()?;
                    let id = self.files.attach_file(
                        record.check.by,
                        &file.bytes,
                        &ContentKey::from_bytes(key),
                    )?;
                    stored.push(id);
                    record.check.evidence.push(file.to_evidence(id, key));
                }
            }
        }
        Ok(edits)
    }

    /// Deletes files whose edits could not be saved.
    pub(in crate::node) fn discard_files(&mut self, files: &[FileId]) -> Result<(), CommandError> {
        Ok(files.iter().try_for_each(|it| self.files.discard_unreferenced(*it))?)
    }

    /// Returns the file among `evidence` that has these `bytes`, if there is one.
    fn find_attached(&mut self, evidence: &[Evidence], bytes: &[u8]) -> Option<FileId> {
        let size = u64::try_from(bytes.len()).ok();
        let files =
            evidence.iter().filter_map(Evidence::file_ref).filter(|it| Some(it.size) == size);
        files.map(|it| it.id).find(|file| self.open_file(*file).is_ok_and(|it| it.bytes == bytes))
    }

    /// Opens a file that a readable answer refers to.
    pub(in crate::node) fn open_file(&mut self, file: FileId) -> Result<OpenedFile, CommandError> {
        self.files.refresh();
        self.has_changed = true;
        let find = |it: &Self| match it.files.referenced_files().get(&file) {
            Some(reference) => reference.file.clone(),
            None => it.files.files_of_drafts().get(&file).cloned(),
        };
        if find(self).is_none() {
            self.read_all_reviews()?;
        }
        let FileRef { key, name, .. } = find(self).ok_or(Refusal::FileUnnamed)?;
        let bytes = self.files.read_file(file, &ContentKey::from_bytes(key))?;
        Ok(OpenedFile { name, bytes })
    }
}
