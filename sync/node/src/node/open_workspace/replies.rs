//! Request files with their replies: packing this device's own, and receiving those of invited
//! people.

use std::collections::BTreeMap;

use muster_base::ids::{DeviceId, FileId};
use tokio::sync::oneshot;

use super::OpenWorkspace;
use crate::{
    format::{bundle::RequestFile, join_request::JoinRequest},
    node::{
        clock,
        command::{CommandError, ExportedFile},
        local_values,
        state::NodeEvent,
    },
    replica::{BundleSummary, JoinAnswer, OpenedReply},
};

/// Most bytes of attached files in a reply. Further ones follow when the admitted device exchanges
/// changes.
const MAX_ATTACHED: usize = 54 << 20;
/// Name of the local value with the files that came from each device while it waited for its
/// admission.
const WAITING_FILES: &str = "files of waiting devices";

type WaitingFiles = BTreeMap<DeviceId, Vec<FileId>>;

impl OpenWorkspace {
    /// Answers a request that came by a connection. A malformed one gets no answer: `reply` is
    /// dropped.
    pub(super) fn answer_join_request(
        &mut self,
        remote: &[u8; 32],
        bytes: &[u8],
        reply: oneshot::Sender<Vec<u8>>,
    ) {
        let was_member = self.is_member_endpoint(remote);
        let had_asked = self.replica.has_request_from(remote);
        let Some((request, answer)) = self.answer_connection(remote, bytes) else { return };
        // The access list must contain the new device before it receives the answer.
        self.process_changes();
        if reply.send(answer.to_bytes()).is_err() {
            tracing::debug!("the device that asked to join has disconnected");
        }
        let admitted = self.is_member_endpoint(remote);
        if !was_member && (admitted || !had_asked && matches!(answer, JoinAnswer::Waiting { .. })) {
            let device = request.card.device;
            let name = self.replica.requester_name(&request);
            self.context.send_event(NodeEvent::JoinRequested {
                workspace: self.id(),
                device,
                name,
                admitted,
            });
        }
    }

    fn answer_connection(
        &mut self,
        remote: &[u8; 32],
        bytes: &[u8],
    ) -> Option<(JoinRequest, JoinAnswer)> {
        let Ok(file) = RequestFile::parse(bytes) else {
            // A device with the recovery code has no invitation with which to seal its request.
            let request = JoinRequest::parse(bytes)?;
            let answer = self.decide_request(&request).ok()?;
            return Some((request, answer));
        };
        let (request, mut answer) = self.receive_request(&file).ok()?;
        if matches!(answer, JoinAnswer::Admitted { .. }) && request.card.endpoint == *remote {
            answer = JoinAnswer::History(self.replica.control_records().ok()?);
        }
        Some((request, answer))
    }

    fn decide_request(&mut self, request: &JoinRequest) -> Result<JoinAnswer, CommandError> {
        match self.write(|it| it.answer_join_request(request, clock::now())) {
            Err(err @ CommandError::Refused(_)) => {
                Ok(JoinAnswer::Refused(self.context.describe_error(&err)))
            }
            answer => answer,
        }
    }

    /// Admits or lists the device that wrote `file`, and keeps its reply.
    pub(in crate::node) fn receive_request(
        &mut self,
        file: &RequestFile,
    ) -> Result<(JoinRequest, JoinAnswer), CommandError> {
        self.replica.refresh()?;
        let Some(request) = self.replica.open_request_file(file) else {
            let reason = "it was made with an invitation that this device doesn't know";
            return Err(CommandError::Request(reason.to_owned()));
        };
        let reply = self.replica.open_reply(file, &request)?;
        let mut answer = self.decide_request(&request)?;
        if let Some(reply) = reply
            && self.receive_reply(&reply)?
            && let JoinAnswer::Waiting { keeper } = &mut answer
        {
            *keeper = self.workspace.own_member().map(|it| it.name.clone());
        }
        Ok((request, answer))
    }

    /// Keeps a reply with its attached files, and returns whether it was needed. It counts once its
    /// sender is admitted.
    pub(super) fn receive_reply(&mut self, opened: &OpenedReply) -> Result<bool, CommandError> {
        let is_kept = self.write(|it| it.keep_reply(opened, clock::now()))?;
        self.process_changes();
        // The answers may have come by a connection, which carries no files before the admission.
        if is_kept || self.workspace.device_of_member(opened.sender()).is_some() {
            let before = self.files.local_files().clone();
            self.files.import_files(&opened.files, &mut BundleSummary::default())?;
            if !opened.files.is_empty() && self.workspace.requests.contains_key(&opened.sender()) {
                let mut waiting: WaitingFiles =
                    local_values::read_value(&mut self.replica, WAITING_FILES)?;
                let new = self.files.local_files().keys().filter(|it| !before.contains_key(it));
                waiting.entry(opened.sender()).or_default().extend(new);
                local_values::write_value(&mut self.replica, WAITING_FILES, &waiting)?;
            }
        }
        Ok(is_kept)
    }

    /// Deletes the files that came from devices which were declined.
    pub(super) fn delete_declined_files(&mut self) -> Result<(), CommandError> {
        for device in self.replica.control().refused_devices().collect::<Vec<_>>() {
            let mut waiting: WaitingFiles =
                local_values::read_value(&mut self.replica, WAITING_FILES)?;
            if let Some(files) = waiting.remove(&device) {
                files.into_iter().try_for_each(|it| self.files.discard_unreferenced(it))?;
                local_values::write_value(&mut self.replica, WAITING_FILES, &waiting)?;
            }
        }
        Ok(())
    }

    /// Packs the request file of a provisional workspace, with the answers if they are submitted.
    pub(in crate::node) fn pack_reply(&mut self) -> Result<ExportedFile, CommandError> {
        let (review, submission) = self.replica.provisional_submission().unzip();
        let (files, left_out) = review.map_or_default(|it| self.pack_own_files(it, MAX_ATTACHED));
        Ok(ExportedFile {
            content: self.replica.pack_reply(&files, clock::now())?.into(),
            envelopes: submission.map_or(0, |_| super::to_usize(self.replica.own_envelopes())),
            files: files.len(),
            left_out: left_out.len(),
            is_partial: false,
            submissions: Vec::from_iter(submission),
        })
    }
}
