//! Exchange of attached files with all connected peers of a workspace, without disk, sockets or
//! clock.
//!
//! ```text
//! Available                        files that this side has; sent on connecting, and for each added file
//! RequestHashes → Hashes           accepted if they combine to the file's id, which is its BLAKE3 hash
//! RequestPiece → Piece             at most 4 in transit; each is verified, then stored
//! ```
//!
//! A file is transferred in *pieces* of 64 KiB. Its *piece hashes* are fetched first, so that each
//! piece can be verified on its own. A *link* is a connection to one peer.
//!
//! Each connection downloads one file at a time, and its pieces in order. The part on disk is
//! therefore a prefix, and a lost connection costs at most the pieces in transit. The caller serves
//! peers' requests ([`FileExchange::take_requests`]) only while little else waits to be sent, so
//! that files never delay envelopes.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    time::Duration,
};

use muster_base::ids::FileId;

use super::session::ProtocolViolation;
use crate::{
    format::attachment::PieceHashes,
    transport::engine::wire::{FileMessage, MAX_IDS},
};

/// Id of a connection, assigned by the caller.
pub type FileLinkId = u64;

/// Most pieces in transit over one connection.
pub const IN_FLIGHT: u32 = 4;
/// Limit of waiting requests of one peer. A peer with more is disconnected.
pub const MAX_REQUESTS: usize = 8;
/// Most files that one peer may announce.
const MAX_AVAILABLE: usize = 1 << 16;
/// Time limit for a peer's response.
const TIMEOUT: Duration = Duration::from_mins(1);

/// An event for the [`FileExchange`]: from a connection, the disk or the clock.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileInput {
    Connected(FileLinkId),
    Message(FileLinkId, FileMessage),
    Disconnected(FileLinkId),
    /// Files that answers refer to and that are missing here, with their lengths. Small ones are
    /// fetched first.
    MissingFiles(BTreeMap<FileId, u64>),
    /// Reply to [`FileAction::StartDownload`], with the number of pieces that an earlier attempt
    /// has already stored.
    ///
    /// `None` cancels the download: the file can't be stored, or a later piece could not be
    /// written.
    DownloadStarted(FileId, Option<u32>),
    /// A file was added by the user or by a bundle.
    FileAdded(FileId),
    /// Time passed, so requests may have timed out.
    Tick,
}

/// Action for the caller, to be performed in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileAction {
    Send(FileLinkId, FileMessage),
    /// Start or resume storing a file, and answer with [`FileInput::DownloadStarted`].
    StartDownload(FileId, PieceHashes),
    /// Append the next piece to a started file. It has been checked against its hash.
    AppendPiece(FileId, Vec<u8>),
    /// Finish a file, all of whose pieces are stored.
    FinishFile(FileId),
    /// Close the connection, because the peer broke the protocol.
    Disconnect(FileLinkId, ProtocolViolation),
}

/// Request of a peer, which the caller answers from the disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileRequest {
    /// The piece hashes of a file.
    Hashes(FileId),
    /// The piece with this number, from 0.
    Piece(FileId, u32),
}

#[derive(Debug, Default)]
struct FilePeer {
    available: BTreeSet<FileId>,
    /// `true` once the peer has said which files it has.
    has_announced: bool,
    /// Requests of the peer that aren't answered yet.
    requests: VecDeque<FileRequest>,
    download: Option<FileDownload>,
    /// Number of replies that are still in transit for cancelled downloads. They are ignored
    /// instead of being treated as protocol violations.
    obsolete_replies: u32,
}

#[derive(Debug)]
struct FileDownload {
    id: FileId,
    /// `None` until the peer has sent them.
    piece_hashes: Option<PieceHashes>,
    /// Whether the caller has sent [`FileInput::DownloadStarted`]. No piece is requested before
    /// that.
    is_started: bool,
    next_request: u32,
    /// Number of pieces that are stored, including those of earlier attempts. Also the index of the
    /// next expected piece.
    received: u32,
    /// Time of the peer's last reply, or of the first request.
    last_message: Duration,
}

/// State machine that fetches the missing files of one workspace from its peers, and queues their
/// requests.
#[derive(Debug, Default)]
pub struct FileExchange {
    peers: BTreeMap<FileLinkId, FilePeer>,
    /// Files that are missing on this device, with their lengths.
    missing: BTreeMap<FileId, u64>,
}

impl FileExchange {
    /// Processes an input and returns the resulting actions. `local_files` lists the complete files
    /// on this device.
    pub fn handle(
        &mut self,
        local_files: &BTreeMap<FileId, u64>,
        now: Duration,
        input: FileInput,
    ) -> Vec<FileAction> {
        let mut out = Vec::new();
        match input {
            FileInput::Connected(link) => {
                self.peers.insert(link, FilePeer::default());
                let local_files: Vec<FileId> = local_files.keys().copied().collect();
                let mut messages: Vec<&[FileId]> = local_files.chunks(MAX_IDS).collect();
                if messages.is_empty() {
                    messages.push(&[]);
                }
                let announce = |it: &[FileId]| FileMessage::Available(it.to_vec());
                out.extend(messages.into_iter().map(|it| FileAction::Send(link, announce(it))));
            }
            FileInput::Message(link, message) => {
                let Some(peer) = self.peers.get_mut(&link) else { return out };
                match peer.handle_message(now, message) {
                    Ok(action) => out.extend(action),
                    Err(reason) => {
                        self.peers.remove(&link);
                        out.push(FileAction::Disconnect(link, reason));
                    }
                }
            }
            FileInput::Disconnected(link) => drop(self.peers.remove(&link)),
            FileInput::MissingFiles(missing) => self.missing = missing,
            FileInput::DownloadStarted(id, stored_pieces) => {
                self.download_started(id, stored_pieces);
            }
            FileInput::FileAdded(id) => self.announce_file(id, &mut out),
            FileInput::Tick => self.disconnect_silent(now, &mut out),
        }
        self.advance(now, &mut out);
        out
    }

    /// Removes and returns the first requests of a peer, at most `limit`, to be answered now.
    pub fn take_requests(&mut self, link: FileLinkId, limit: usize) -> Vec<FileRequest> {
        let Some(peer) = self.peers.get_mut(&link) else { return Vec::new() };
        let count = peer.requests.len().min(limit);
        peer.requests.drain(..count).collect()
    }

    /// Returns the connections to peers that have `id`.
    pub fn holders(&self, id: FileId) -> impl Iterator<Item = FileLinkId> {
        self.peers.iter().filter(move |(_, it)| it.available.contains(&id)).map(|(link, _)| *link)
    }

    /// Returns the files being downloaded, each with the number of received pieces and of all
    /// pieces.
    pub fn downloads(&self) -> impl Iterator<Item = (FileId, u32, u32)> {
        let downloads = self.peers.values().filter_map(|it| it.download.as_ref());
        downloads.map(|it| {
            (it.id, it.received, it.piece_hashes.as_ref().map_or(0, PieceHashes::piece_count))
        })
    }

    /// Returns whether nothing is being transferred, and no connected peer can provide a missing
    /// file.
    pub fn is_idle(&self) -> bool {
        self.peers.values().all(|peer| {
            peer.has_announced
                && peer.download.is_none()
                && peer.requests.is_empty()
                && !self.missing.keys().any(|id| peer.available.contains(id))
        })
    }

    /// Lets the download of `id` continue after `stored_pieces`, or cancels it if that is `None`.
    fn download_started(&mut self, id: FileId, stored_pieces: Option<u32>) {
        let mut peers = self.peers.values_mut();
        let Some(peer) = peers.find(|peer| peer.download.as_ref().is_some_and(|it| it.id == id))
        else {
            return;
        };
        if let (Some(download), Some(stored_pieces)) = (&mut peer.download, stored_pieces) {
            download.is_started = true;
            download.next_request = stored_pieces;
            download.received = stored_pieces;
        } else {
            // The file can't be stored. Forgetting it keeps `advance` from starting the download
            // again.
            self.missing.remove(&id);
            peer.available.remove(&id);
            peer.cancel_download();
        }
    }

    /// Informs peers that file `id` is available now.
    fn announce_file(&mut self, id: FileId, out: &mut Vec<FileAction>) {
        self.missing.remove(&id);
        for (link, peer) in &mut self.peers {
            if peer.download.as_ref().is_some_and(|it| it.id == id) {
                peer.cancel_download();
            }
            if !peer.available.contains(&id) {
                out.push(FileAction::Send(*link, FileMessage::Available(vec![id])));
            }
        }
    }

    /// Disconnects peers that don't respond.
    fn disconnect_silent(&mut self, now: Duration, out: &mut Vec<FileAction>) {
        let is_silent = |_: &FileLinkId, peer: &mut FilePeer| {
            let last_message = peer.download.as_ref().map(|it| it.last_message);
            last_message.is_some_and(|it| now.saturating_sub(it) > TIMEOUT)
        };
        let timed_out = self.peers.extract_if(.., is_silent);
        out.extend(
            timed_out.map(|(link, _)| FileAction::Disconnect(link, ProtocolViolation::Silent)),
        );
    }

    /// Starts a download on each idle connection (the smallest missing file that its peer has),
    /// requests further pieces, and finishes complete files.
    fn advance(&mut self, now: Duration, out: &mut Vec<FileAction>) {
        let mut downloading: BTreeSet<FileId> =
            self.peers.values().filter_map(|it| it.download.as_ref()).map(|it| it.id).collect();
        for (link, peer) in &mut self.peers {
            if peer.download.is_none() {
                let candidates = self
                    .missing
                    .iter()
                    .filter(|(id, _)| peer.available.contains(id) && !downloading.contains(id));
                if let Some((_, id)) = candidates.map(|(id, len)| (*len, *id)).min() {
                    downloading.insert(id);
                    peer.download = Some(FileDownload::new(id, now));
                    out.push(FileAction::Send(*link, FileMessage::RequestHashes(id)));
                }
            }
            if let Some(download) = &mut peer.download {
                out.extend(
                    download.next_requests().into_iter().map(|it| FileAction::Send(*link, it)),
                );
                let is_complete = download
                    .piece_hashes
                    .as_ref()
                    .is_some_and(|it| it.piece_count() == download.received);
                if download.is_started && is_complete {
                    out.push(FileAction::FinishFile(download.id));
                    self.missing.remove(&download.id);
                    peer.download = None;
                }
            }
        }
    }
}

impl FileDownload {
    fn new(id: FileId, now: Duration) -> Self {
        Self {
            id,
            piece_hashes: None,
            is_started: false,
            next_request: 0,
            received: 0,
            last_message: now,
        }
    }

    fn next_requests(&mut self) -> Vec<FileMessage> {
        let mut out = Vec::new();
        let Some(piece_hashes) = self.piece_hashes.as_ref().filter(|_| self.is_started) else {
            return out;
        };
        while self.next_request < piece_hashes.piece_count()
            && self.next_request.saturating_sub(self.received) < IN_FLIGHT
        {
            out.push(FileMessage::RequestPiece { id: self.id, piece: self.next_request });
            self.next_request = self.next_request.saturating_add(1);
        }
        out
    }
}

impl FilePeer {
    /// Cancels the download. Pieces still in transit will be ignored.
    fn cancel_download(&mut self) {
        if let Some(download) = self.download.take() {
            let in_transit = if download.piece_hashes.is_none() {
                // Only the reply to `RequestHashes`.
                1
            } else {
                download.next_request.saturating_sub(download.received)
            };
            self.obsolete_replies = self.obsolete_replies.saturating_add(in_transit);
        }
    }

    fn handle_message(
        &mut self,
        now: Duration,
        message: FileMessage,
    ) -> Result<Option<FileAction>, ProtocolViolation> {
        match message {
            FileMessage::Available(ids) => {
                self.has_announced = true;
                self.available.extend(ids);
                if self.available.len() > MAX_AVAILABLE {
                    return Err(ProtocolViolation::Flood);
                }
                Ok(None)
            }
            FileMessage::RequestHashes(id) => self.queue_request(FileRequest::Hashes(id)),
            FileMessage::RequestPiece { id, piece } => {
                self.queue_request(FileRequest::Piece(id, piece))
            }
            FileMessage::Hashes { id, len, hashes } => self.accept_hashes(now, id, len, hashes),
            FileMessage::Piece { id, piece, bytes } => self.accept_piece(now, id, piece, bytes),
        }
    }

    fn queue_request(
        &mut self,
        request: FileRequest,
    ) -> Result<Option<FileAction>, ProtocolViolation> {
        if self.requests.len() >= MAX_REQUESTS {
            return Err(ProtocolViolation::Flood);
        }
        self.requests.push_back(request);
        Ok(None)
    }

    /// Ignores a reply that belongs to a cancelled download. Fails if no such reply is outstanding.
    fn skip_reply(&mut self) -> Result<Option<FileAction>, ProtocolViolation> {
        let left = self.obsolete_replies.checked_sub(1);
        self.obsolete_replies =
            left.ok_or(ProtocolViolation::Unexpected("an unrequested reply"))?;
        Ok(None)
    }

    fn accept_hashes(
        &mut self,
        now: Duration,
        id: FileId,
        len: u64,
        hashes: Vec<[u8; 32]>,
    ) -> Result<Option<FileAction>, ProtocolViolation> {
        let Some(download) =
            self.download.as_mut().filter(|it| it.id == id && it.piece_hashes.is_none())
        else {
            return self.skip_reply();
        };
        // Length 0 means that the peer can't provide the file.
        if len == 0 {
            self.available.remove(&id);
            self.download = None;
            return Ok(None);
        }
        let piece_hashes =
            PieceHashes::from_hashes(id, len, hashes).ok_or(ProtocolViolation::InvalidFile)?;
        download.last_message = now;
        download.piece_hashes = Some(piece_hashes.clone());
        Ok(Some(FileAction::StartDownload(id, piece_hashes)))
    }

    fn accept_piece(
        &mut self,
        now: Duration,
        id: FileId,
        piece: u32,
        bytes: Vec<u8>,
    ) -> Result<Option<FileAction>, ProtocolViolation> {
        let is_expected =
            |it: &&mut FileDownload| it.id == id && piece == it.received && piece < it.next_request;
        let Some(download) = self.download.as_mut().filter(is_expected) else {
            return self.skip_reply();
        };
        let Some(piece_hashes) = &download.piece_hashes else {
            return Err(ProtocolViolation::InvalidFile);
        };
        // An empty piece means that the peer can't provide the file any more. It is counted as
        // received, so that `cancel_download` doesn't expect this reply again.
        if bytes.is_empty() {
            download.received = download.received.saturating_add(1);
            self.available.remove(&id);
            self.cancel_download();
            return Ok(None);
        }
        if !piece_hashes.matches_piece(id, piece, &bytes) {
            return Err(ProtocolViolation::InvalidFile);
        }
        download.last_message = now;
        download.received = download.received.saturating_add(1);
        Ok(Some(FileAction::AppendPiece(id, bytes)))
    }
}

#[cfg(test)]
mod tests;
