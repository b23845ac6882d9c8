//! A device that has opened an invitation. It asks to join on every way that it has, until its
//! admission arrives.
//!
//! All ways carry the same request file. A dial sends it to one of the ticket's hosts, a turn
//! leaves it in the shared folder, and the user can save it.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::{
    ids::EnvelopeId,
    version::{FORMAT, OtherFormat},
};
use serde::{Deserialize, Serialize};

use super::OpenWorkspace;
use crate::{
    format::{
        address::{DeviceAddress, NetworkMode},
        legacy::implied_format,
        ticket::{Ticket, verification_words},
    },
    node::{
        clock,
        command::CommandError,
        context::NetworkEvent,
        local_values,
        state::{FolderStatus, JoinStatus, delivery::DeliveryStage},
    },
    replica::JoinAnswer,
    transport::{
        engine::{peers::PeerInput, wire::DisconnectReason},
        folder::{self, FolderKind, FolderListing, FolderSync, JoinNews, ReadFiles},
        net::{MAX_JOIN, NetError},
    },
};

/// Name of the local value with the [`JoinProgress`].
const JOIN_PROGRESS: &str = "join progress";
/// Most characters of a host's text that are shown.
const MAX_TEXT: usize = 500;

/// Identifies the content of a request file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::node) struct RequestStamp {
    /// Hash of the request.
    request: [u8; 32],
    /// The submission in its reply.
    submission: Option<EnvelopeId>,
}

impl RequestStamp {
    fn without_reply(self) -> Self {
        Self { submission: None, ..self }
    }
}

/// A request file that this device wrote to a shared folder.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::node) struct PostedRequest {
    stamp: RequestStamp,
    folder: PathBuf,
    pub(in crate::node) path: String,
    length: u64,
}

/// The places that the request has reached.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct JoinProgress {
    /// The latest one comes last.
    posted: Vec<PostedRequest>,
    /// Folders that a facilitator has stopped using.
    abandoned: BTreeSet<PathBuf>,
    /// The request that a host has listed.
    listed: Option<[u8; 32]>,
    /// The reply that a facilitator has kept, and their name.
    kept: Option<(RequestStamp, String)>,
    /// The request that was refused, and the reason.
    refused: Option<([u8; 32], String)>,
    /// The format of the ticket, or of a host that has answered since; `None` if 0.3.0 opened the
    /// ticket.
    format: Option<u8>,
}

fn printable(text: &str) -> String {
    text.chars().filter(|it| !it.is_control()).take(MAX_TEXT).collect()
}

impl OpenWorkspace {
    pub(super) fn read_join_progress(&mut self) -> Result<(), CommandError> {
        self.join_progress = local_values::read_value(&mut self.replica, JOIN_PROGRESS)?;
        Ok(())
    }

    fn change_join_progress(
        &mut self,
        change: impl FnOnce(&mut JoinProgress),
    ) -> Result<(), CommandError> {
        self.read_join_progress()?;
        let before = self.join_progress.clone();
        change(&mut self.join_progress);
        if self.join_progress == before {
            return Ok(());
        }
        self.has_changed = true;
        local_values::write_value(&mut self.replica, JOIN_PROGRESS, &self.join_progress)
    }

    /// Adopts the hosts of `ticket`, and its way to reach them.
    pub(in crate::node) fn follow_ticket(&mut self, ticket: &Ticket) -> Result<(), CommandError> {
        self.change_join_progress(|it| it.format = Some(ticket.format))?;
        self.keep_email_addresses(
            [(ticket.heading.inviter.clone(), printable(&ticket.reply_to))].into(),
        )?;
        ticket.hosts.iter().try_for_each(|host| self.add_address(host.clone()))?;
        let mode = self
            .context
            .options
            .mode
            .filter(|it| *it != NetworkMode::Off && !ticket.hosts.is_empty());
        self.note_joined(mode.unwrap_or_else(|| ticket.required_mode()), ticket.relay.clone())
    }

    /// Returns the endpoints of the ticket's hosts, while this device is joining.
    pub(super) fn hosts(&self) -> Option<BTreeSet<[u8; 32]>> {
        Some(self.replica.pending_sitting()?.ticket.hosts.iter().map(|it| it.endpoint).collect())
    }

    fn request_stamp(&self) -> Option<RequestStamp> {
        let request = blake3::hash(&self.replica.pending_sitting()?.request.to_bytes()).into();
        Some(RequestStamp {
            request,
            submission: self.replica.provisional_submission().map(|(_, submission)| submission),
        })
    }

    pub(super) fn join_status(&self, folders: &[FolderStatus]) -> Option<JoinStatus> {
        let sitting = self.replica.pending_sitting()?;
        let heading = &sitting.ticket.heading;
        let stamp = self.request_stamp()?;
        let JoinProgress { listed, kept, refused, format, .. } = &self.join_progress;
        let is_too_old = self.disconnects.values().any(|it| *it == DisconnectReason::OtherVersion);
        let is_listed = *listed == Some(stamp.request);
        // A member's own device is asked for its words only if it isn't admitted at once.
        let needs_words = heading.needs_words || heading.is_known && is_listed;
        Some(JoinStatus {
            inviter: printable(&heading.inviter),
            since: sitting.began,
            other_format: if is_too_old {
                Some(OtherFormat::Newer)
            } else {
                OtherFormat::of(format.unwrap_or_else(implied_format))
            },
            words: needs_words.then(|| verification_words(self.id(), &self.workspace.device)),
            is_listed,
            is_in_folder: self
                .used_folders(folders)
                .any(|it| self.posted(&it.path, stamp).is_some()),
            keeper: kept.clone().filter(|(request, _)| *request == stamp).map(|(_, name)| name),
            has_files: self
                .replica
                .provisional_submission()
                .is_some_and(|(review, _)| !self.own_files(review).is_empty()),
            refusal: refused
                .clone()
                .filter(|(request, _)| *request == stamp.request)
                .map(|(_, reason)| reason),
        })
    }

    fn used_folders<'a>(
        &self,
        folders: &'a [FolderStatus],
    ) -> impl Iterator<Item = &'a FolderStatus> {
        folders.iter().filter(|it| !self.join_progress.abandoned.contains(&it.path))
    }

    /// Returns the stage of a provisional workspace's submission.
    pub(super) fn reply_stage(&self, folders: &[FolderStatus]) -> Option<DeliveryStage> {
        let submission = self.request_stamp()?.submission?;
        let status = self.join_status(folders)?;
        Some(if status.refusal.is_some() {
            DeliveryStage::Saved
        } else if status.keeper.is_some() && !status.has_files {
            DeliveryStage::Delivered
        } else if status.is_in_folder {
            DeliveryStage::InFolder
        } else if self.used_folders(folders).any(|it| it.problem.is_none()) {
            DeliveryStage::Leaving
        } else if self.exported_submissions.contains(&submission) {
            DeliveryStage::InBundle
        } else {
            DeliveryStage::Saved
        })
    }
}

/// Asking directly.
impl OpenWorkspace {
    /// Asks all hosts at once after a submission or another invitation.
    pub(super) fn ask_again_if_changed(&mut self) {
        if self.network.as_ref().is_some_and(|it| it.asked != self.request_stamp()) {
            for host in self.hosts().unwrap_or_default() {
                self.handle_peer_input(PeerInput::DialNow(host));
            }
        }
    }

    /// Sends the request to `host`, in place of a dial.
    pub(super) fn ask_host(&mut self, host: DeviceAddress) {
        let Some(mut stamp) = self.request_stamp() else { return };
        let reply =
            self.replica.pack_reply(&[], clock::now()).ok().filter(|it| it.len() <= MAX_JOIN);
        let id = self.id();
        let context = self.context.clone();
        let endpoint = host.endpoint;
        let Some(network) = &mut self.network else { return };
        network.asked = Some(stamp);
        let bytes = reply.unwrap_or_else(|| {
            // The answers follow the admission then.
            stamp = stamp.without_reply();
            self.replica.pack_request().map_or_default(|it| it.encode())
        });
        let net = Arc::clone(&network.net);
        let asking = network.tasks.spawn(async move {
            let event = match net.ask_to_join(&host, bytes).await {
                Err(NetError::Refused(reason)) if reason.other_format().is_some() => {
                    NetworkEvent::Dialled(endpoint, Err(NetError::Refused(reason)))
                }
                response => {
                    let answer = response.ok().and_then(|it| JoinAnswer::parse(&it));
                    NetworkEvent::JoinAnswered(endpoint, stamp, answer)
                }
            };
            context.send_network_event(id, event).await;
        });
        if let Some(previous) = network.dials.insert(endpoint, asking) {
            previous.abort();
        }
    }

    /// Connects to `host` if this device is admitted now. Otherwise asks again later.
    pub(super) fn handle_join_answer(
        &mut self,
        host: [u8; 32],
        stamp: RequestStamp,
        answer: Option<JoinAnswer>,
    ) {
        if let Some(answer) = answer.filter(|_| self.replica.is_joining())
            && let Err(err) = self.note_join_answer(stamp, answer)
        {
            self.warn_of(&err);
        }
        self.process_changes();
        let next = if self.is_member_endpoint(&host) && !self.replica.is_joining() {
            PeerInput::DialNow
        } else {
            PeerInput::DialFailed
        };
        self.handle_peer_input(next(host));
    }

    fn note_join_answer(
        &mut self,
        stamp: RequestStamp,
        answer: JoinAnswer,
    ) -> Result<(), CommandError> {
        self.pending_replies.note_round_end(self.context.now());
        self.change_join_progress(|it| it.format = Some(FORMAT))?;
        let reason = match answer {
            JoinAnswer::History(records)
                if self.write(|it| Ok(it.accept_admission(&records)?))? =>
            {
                self.pending_replies.note_admission(self.context.now());
                return Ok(());
            }
            JoinAnswer::Waiting { keeper } => {
                return self.change_join_progress(|it| {
                    it.listed = Some(stamp.request);
                    it.refused = None;
                    if let Some(name) = keeper {
                        it.kept = Some((stamp, printable(&name)));
                    }
                });
            }
            JoinAnswer::Refused(reason) => printable(&reason),
            JoinAnswer::History(_) | JoinAnswer::Admitted { .. } | JoinAnswer::Restorable(_) => {
                "the other device showed no admission to this organisation".to_owned()
            }
        };
        self.change_join_progress(|it| it.refused = Some((stamp.request, reason)))
    }
}

/// Asking through a shared folder. The request and the reply are two files, because a facilitator
/// deletes a settled reply.
impl OpenWorkspace {
    pub(in crate::node) fn request_files_in(
        &self,
        folder: &Path,
    ) -> impl Iterator<Item = &PostedRequest> {
        self.join_progress.posted.iter().rev().filter(move |it| it.folder == folder)
    }

    fn posted(&self, folder: &Path, stamp: RequestStamp) -> Option<&PostedRequest> {
        self.request_files_in(folder).find(|it| it.stamp == stamp)
    }

    pub(in crate::node) fn has_request_in(&self, folder: &Path) -> bool {
        self.request_stamp().is_some_and(|it| self.posted(folder, it.without_reply()).is_some())
    }

    /// Returns the stamps of the files that a folder should have.
    fn wanted_stamps(&self) -> Vec<RequestStamp> {
        let Some(stamp) = self.request_stamp() else { return Vec::new() };
        let is_refused = self
            .join_progress
            .refused
            .as_ref()
            .is_some_and(|(request, _)| *request == stamp.request);
        if stamp.submission.is_none() || is_refused {
            vec![stamp.without_reply()]
        } else {
            vec![stamp.without_reply(), stamp]
        }
    }

    /// Returns the files that `folder`, which has `listing`, lacks.
    pub(in crate::node) fn due_request_files(
        &mut self,
        folder: &Path,
        listing: &FolderListing,
    ) -> Result<Vec<(PostedRequest, Vec<u8>)>, CommandError> {
        let is_whole = |file: &PostedRequest| {
            listing.get(&file.path).copied().flatten().is_some_and(|it| it.length == file.length)
        };
        let mut due = Vec::new();
        for stamp in self.wanted_stamps() {
            if self.posted(folder, stamp).is_some_and(is_whole) {
                continue;
            }
            let bytes = match stamp.submission {
                Some(_) => self.pack_reply()?.content.to_bytes()?,
                None => self.replica.pack_request()?.encode(),
            };
            let path = folder::request_path(&bytes);
            let length = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
            due.push((PostedRequest { stamp, folder: folder.to_owned(), path, length }, bytes));
        }
        Ok(due)
    }

    /// Returns the files to delete. Answers that were sent with another invitation stay until they
    /// are sent with this one.
    pub(in crate::node) fn outdated_request_files(&self, folder: &Path) -> Vec<String> {
        let keeps_reply = self.request_stamp().is_some_and(|it| it.submission.is_none());
        let current: Vec<_> =
            self.wanted_stamps().into_iter().filter_map(|it| self.posted(folder, it)).collect();
        self.request_files_in(folder)
            .filter(|it| !current.contains(it))
            .filter(|it| !keeps_reply || it.stamp.submission.is_none())
            .map(|it| it.path.clone())
            .collect()
    }

    pub(in crate::node) fn note_request_file(
        &mut self,
        file: PostedRequest,
    ) -> Result<(), CommandError> {
        self.change_join_progress(|it| it.posted.push(file))
    }

    pub(in crate::node) fn forget_request_file(&mut self, path: &str) -> Result<(), CommandError> {
        self.change_join_progress(|it| it.posted.retain(|file| file.path != path))
    }

    /// Notes what the `files` of `folder` say about the request, and returns whether they admit
    /// this device.
    pub(in crate::node) fn read_join_news(
        &mut self,
        folder: &Path,
        files: &ReadFiles,
    ) -> Result<bool, CommandError> {
        let Some(stamp) = self.request_stamp() else { return Ok(true) };
        let news = folder::find_admission(self.id(), self.replica.identity(), files)?;
        self.change_join_progress(|it| match &news {
            JoinNews::Refused(reason) => it.refused = Some((stamp.request, reason.clone())),
            JoinNews::Abandoned => drop(it.abandoned.insert(folder.to_owned())),
            JoinNews::Waiting | JoinNews::Admitted(_) => drop(it.abandoned.remove(folder)),
        })?;
        Ok(matches!(news, JoinNews::Admitted(_)))
    }

    /// Replaces the made-up history by that in `files`, and returns whether this device is
    /// admitted. That is one step, or the user's next answer would be refused.
    pub(in crate::node) fn take_in_admission(
        &mut self,
        files: ReadFiles,
    ) -> Result<bool, CommandError> {
        if let JoinNews::Admitted(genesis) =
            folder::find_admission(self.id(), self.replica.identity(), &files)?
        {
            self.write(|it| {
                it.accept_records(&[genesis.record().to_vec()])?;
                Ok(FolderSync::new(FolderKind::Shared).take_in(it, files)?)
            })?;
        }
        Ok(!self.replica.is_joining())
    }
}
