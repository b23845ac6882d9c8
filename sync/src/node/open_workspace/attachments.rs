//! Attached files: messages of peers about them, and commands of the user.

use muster_base::{ids::FileId, time::Date};
use muster_model::{
    findings::RecordCheck,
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
        command::{Attached, AttachedFile, AttachedTo, CommandError, OpenedFile},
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

    /// Encrypts and stores a file, then adds it to the answer or check.
    pub(in crate::node) fn attach_file(
        &mut self,
        attached: AttachedFile,
    ) -> Result<Attached, CommandError> {
        self.check_writable()?;
        self.replica.refresh()?;
        self.update_snapshot();
        let me = self.workspace.me.ok_or(CommandError::NoWorkspace)?;
        let (respondent, evidence) = match attached.to {
            AttachedTo::Answer(guest) => {
                let answer =
                    self.workspace.answer_to_prove(attached.review, guest, &attached.question)?;
                (guest.unwrap_or(me), answer.evidence.clone())
            }
            AttachedTo::Check => (
                me,
                RecordCheck::own(&self.workspace, attached.review, &attached.question)?.evidence,
            ),
        };
        if let Some(file) = self.find_attached(&evidence, &attached) {
            return Ok(Attached { file, envelopes: Vec::new() });
        }
        let AttachedFile { review, to, question, name, bytes, kind, date } = attached;
        let key = randomness::random_bytes()?;
        let is_draft = matches!(to, AttachedTo::Answer(None))
            && self
                .workspace
                .reviews
                .get(&review)
                .is_some_and(|it| self.workspace.keeps_drafts(it));
        let file = if is_draft {
            self.files.attach_to_draft(respondent, &bytes, &ContentKey::from_bytes(key))?
        } else {
            self.files.attach_file(respondent, &bytes, &ContentKey::from_bytes(key))?
        };
        let size = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        let piece = Evidence::of_file(FileRef { id: file, key, size, name }, &kind, date);
        let now = clock::now();
        // `now` is in UTC, and the user's local date may be one day ahead.
        let today = Date::of_days(now.date().days_since_epoch().saturating_add(1));
        let context = IntentContext { workspace: &self.workspace, now, today };
        let changeset = match to {
            AttachedTo::Answer(guest) => {
                AddEvidence { review, guest, question, piece }.prepare(&context)
            }
            AttachedTo::Check => {
                RecordCheck::own(&self.workspace, review, &question).and_then(|mut it| {
                    it.evidence.push(piece);
                    it.prepare(&context)
                })
            }
        };
        let edits = changeset.map(Changeset::into_edits).map_err(CommandError::from);
        match edits.and_then(|edits| self.write(|it| it.save_edits(edits, now))) {
            Ok(envelopes) => Ok(Attached { file, envelopes }),
            Err(err) => {
                self.files.discard_unreferenced(file)?;
                Err(err)
            }
        }
    }

    /// Returns the file that `evidence` already has with the same bytes, kind of evidence and date
    /// as `wanted`, if there is one.
    fn find_attached(&mut self, evidence: &[Evidence], wanted: &AttachedFile) -> Option<FileId> {
        let size = u64::try_from(wanted.bytes.len()).ok();
        let candidates =
            evidence.iter().filter(|it| it.is_of_kind(&wanted.kind) && it.date() == wanted.date);
        let files = candidates.filter_map(Evidence::file_ref).filter(|it| Some(it.size) == size);
        files
            .map(|it| it.id)
            .find(|file| self.open_file(*file).is_ok_and(|it| it.bytes == wanted.bytes))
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
