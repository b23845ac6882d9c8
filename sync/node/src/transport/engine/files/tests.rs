//! Tests of the file exchange: interrupted connections and dishonest peers.

use proptest::prelude::*;

use super::*;
use crate::{
    format::{
        attachment::{PIECE_LENGTH, seal_file},
        keys::ContentKey,
    },
    store::attachments::FileStore,
    transport::{
        attachments::{FileTask, WorkspaceFiles},
        engine::wire::SyncMessage,
    },
};

/// Number of the connection, on both sides.
const LINK: FileLinkId = 1;
const NOW: Duration = Duration::from_secs(9);

fn sealed(seed: u8, len: usize) -> Vec<u8> {
    seal_file(&vec![seed; len], &ContentKey::from_bytes([seed; 32])).unwrap()
}

/// Files of a workspace in a temporary folder.
struct TestFiles {
    files: WorkspaceFiles,
    _folder: tempfile::TempDir,
}

impl std::ops::Deref for TestFiles {
    type Target = WorkspaceFiles;

    fn deref(&self) -> &WorkspaceFiles {
        &self.files
    }
}

impl std::ops::DerefMut for TestFiles {
    fn deref_mut(&mut self) -> &mut WorkspaceFiles {
        &mut self.files
    }
}

fn with_files(sealed_files: &[Vec<u8>]) -> TestFiles {
    let folder = tempfile::tempdir().unwrap();
    let file_store = FileStore::new(folder.path().to_owned());
    for it in sealed_files {
        let (id, piece_hashes) = PieceHashes::from_sealed(it).unwrap();
        file_store.store_file(id, &piece_hashes, it).unwrap();
    }
    TestFiles { files: WorkspaceFiles::open(file_store).unwrap(), _folder: folder }
}

fn without_files() -> TestFiles {
    with_files(&[])
}

fn missing_files(sealed_files: &[Vec<u8>]) -> FileInput {
    let id_and_length = |it: &Vec<u8>| (id_of(it), u64::try_from(it.len()).unwrap());
    FileInput::MissingFiles(sealed_files.iter().map(id_and_length).collect())
}

fn id_of(sealed: &[u8]) -> FileId {
    PieceHashes::from_sealed(sealed).unwrap().0
}

fn sent_messages(tasks: Vec<FileTask>) -> Vec<FileMessage> {
    tasks
        .into_iter()
        .filter_map(|it| match it {
            FileTask::Send(_, message) => {
                let bytes = SyncMessage::File(message).encode();
                let Ok(SyncMessage::File(message)) = SyncMessage::decode(&bytes) else { panic!() };
                Some(message)
            }
            FileTask::Disconnect(..) | FileTask::FileAdded(_) | FileTask::DiskFailed(_) => None,
        })
        .collect()
}

fn disconnect_reason(tasks: &[FileTask]) -> Option<ProtocolViolation> {
    tasks.iter().find_map(|it| match it {
        FileTask::Disconnect(_, reason) => Some(*reason),
        FileTask::Send(..) | FileTask::FileAdded(_) | FileTask::DiskFailed(_) => None,
    })
}

/// Delivers messages between two sides until none is left, at most `max_messages`. Returns the
/// number of messages, and of pieces among them.
fn exchange_messages(
    a: &mut WorkspaceFiles,
    b: &mut WorkspaceFiles,
    max_messages: usize,
    now: Duration,
) -> (usize, usize) {
    let mut in_transit: VecDeque<(bool, FileMessage)> = VecDeque::new();
    let mut count = 0;
    let mut pieces = 0;
    for (to_b, side) in [(true, &mut *a), (false, &mut *b)] {
        side.handle_input(now, FileInput::Disconnected(LINK));
        let messages = sent_messages(side.handle_input(now, FileInput::Connected(LINK)));
        in_transit.extend(messages.into_iter().map(|it| (to_b, it)));
    }
    while let Some((to_b, message)) = in_transit.pop_front() {
        if count == max_messages {
            break;
        }
        count += 1;
        pieces += usize::from(matches!(message, FileMessage::Piece { .. }));
        let side = if to_b { &mut *b } else { &mut *a };
        let tasks = side.handle_input(now, FileInput::Message(LINK, message));
        assert_eq!(disconnect_reason(&tasks), None);
        let mut messages = sent_messages(tasks);
        side.serve_requests(LINK, MAX_REQUESTS);
        messages.extend(sent_messages(side.take_tasks(now)));
        in_transit.extend(messages.into_iter().map(|it| (!to_b, it)));
    }
    (count, pieces)
}

#[test]
fn a_file_is_downloaded_once_and_not_again() {
    let sealed_files = [sealed(1, 3 * PIECE_LENGTH), sealed(2, 10)];
    let mut ana = with_files(&sealed_files);
    let mut ben = without_files();
    ben.handle_input(NOW, missing_files(&sealed_files));
    let (_, pieces) = exchange_messages(&mut ana, &mut ben, usize::MAX, NOW);
    assert_eq!(pieces, 5);
    assert_eq!(ben.local_files().keys().copied().collect::<Vec<_>>(), {
        let mut ids: Vec<FileId> = sealed_files.iter().map(|it| id_of(it)).collect();
        ids.sort();
        ids
    });
    assert!(ben.is_idle() && ana.is_idle());
    // Each side lists its files, and nothing else is sent.
    assert_eq!(exchange_messages(&mut ana, &mut ben, usize::MAX, NOW), (2, 0));
}

#[test]
fn a_peer_without_the_file_reports_when_it_arrives() {
    let file = sealed(1, 10);
    let id = id_of(&file);
    let mut cleo = without_files();
    cleo.handle_input(NOW, FileInput::Connected(2));
    // Cleo gets it by another connection, or in a bundle. Peers are told.
    let stored_bytes = crate::store::attachments::stored_file_bytes(
        &PieceHashes::from_sealed(&file).unwrap().1,
        &file,
    );
    assert!(cleo.import_file(&stored_bytes).unwrap());
    assert_eq!(sent_messages(cleo.take_tasks(NOW)), [FileMessage::Available(vec![id])]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn an_interrupted_transfer_resumes_without_repeating_pieces(
        messages_until_cut in prop::collection::vec(0_usize..40, 0..12), len in 1_usize..9 * PIECE_LENGTH
    ) {
        let file = sealed(3, len);
        let sealed_files = [file.clone()];
        let mut ana = with_files(&sealed_files);
        let mut ben = without_files();
        ben.handle_input(NOW, missing_files(&sealed_files));
        let mut pieces = 0;
        let mut now = NOW;
        for max_messages in &messages_until_cut {
            now += Duration::from_secs(1);
            pieces += exchange_messages(&mut ana, &mut ben, *max_messages, now).1;
        }
        now += Duration::from_secs(1);
        pieces += exchange_messages(&mut ana, &mut ben, usize::MAX, now).1;
        prop_assert!(ben.local_files().contains_key(&id_of(&file)));
        // No piece that arrived is requested again.
        prop_assert_eq!(pieces, file.len().div_ceil(PIECE_LENGTH));
        let key = ContentKey::from_bytes([3; 32]);
        prop_assert_eq!(ben.read_file(id_of(&file), &key).unwrap(), vec![3; len]);
    }

    #[test]
    fn a_dishonest_peer_cannot_store_invalid_files(
        messages in prop::collection::vec((0_u8..5, 0_u8..4, 0_u32..9, any::<u8>()), 1..60)
    ) {
        let sealed_files = [sealed(1, 3 * PIECE_LENGTH), sealed(2, 10)];
        let mut ben = without_files();
        ben.handle_input(NOW, missing_files(&sealed_files));
        ben.handle_input(NOW, FileInput::Connected(LINK));
        for (message_kind, file_choice, n, noise) in messages {
            let message = hostile_message(&sealed_files, (message_kind, file_choice, n, noise));
            ben.handle_input(NOW, FileInput::Message(LINK, message));
            ben.serve_requests(LINK, MAX_REQUESTS);
        }
        for (id, _) in ben.local_files().clone() {
            let key = ContentKey::from_bytes([if id == id_of(&sealed_files[0]) { 1 } else { 2 }; 32]);
            prop_assert!(ben.read_file(id, &key).is_ok());
        }
    }
}

/// Builds a message of a dishonest peer from random numbers. Some are valid. `n` is a piece number;
/// a high `noise` corrupts the content.
fn hostile_message(
    sealed_files: &[Vec<u8>],
    (message_kind, file_choice, n, noise): (u8, u8, u32, u8),
) -> FileMessage {
    let file = &sealed_files[usize::from(file_choice % 2)];
    let id = if file_choice == 3 { FileId::from_bytes([noise; 32]) } else { id_of(file) };
    let piece_hashes = PieceHashes::from_sealed(file).unwrap().1;
    match message_kind {
        0 => FileMessage::Available(vec![id]),
        1 => FileMessage::RequestHashes(id),
        2 => {
            let len = if noise > 200 { u64::from(noise) << 40 } else { piece_hashes.file_size() };
            FileMessage::Hashes { id, len, hashes: piece_hashes.hashes().to_vec() }
        }
        3 => FileMessage::RequestPiece { id, piece: n },
        _ => {
            let chunk = file.chunks(PIECE_LENGTH).nth(usize::try_from(n).unwrap());
            let mut bytes = chunk.unwrap_or(&[1, 2, 3]).to_vec();
            if noise > 128 {
                bytes[0] ^= noise;
            }
            FileMessage::Piece { id, piece: n, bytes }
        }
    }
}

/// Returns the files of Ben, who has requested all three pieces of a file, and that file.
fn start_download() -> (TestFiles, Vec<u8>) {
    let file = sealed(1, 3 * PIECE_LENGTH - 5000);
    let (id, piece_hashes) = PieceHashes::from_sealed(&file).unwrap();
    let mut ben = without_files();
    ben.handle_input(NOW, missing_files(std::slice::from_ref(&file)));
    ben.handle_input(NOW, FileInput::Connected(LINK));
    ben.handle_input(NOW, FileInput::Message(LINK, FileMessage::Available(vec![id])));
    let hashes = piece_hashes.hashes().to_vec();
    let piece_hashes = FileMessage::Hashes { id, len: piece_hashes.file_size(), hashes };
    let requests = sent_messages(ben.handle_input(NOW, FileInput::Message(LINK, piece_hashes)));
    assert_eq!(requests.len(), 3, "{requests:?}");
    (ben, file)
}

#[test]
fn a_peer_that_sends_wrong_or_unrequested_data_is_disconnected() {
    let piece = |file: &[u8], n: u32, bytes: &[u8]| FileMessage::Piece {
        id: id_of(file),
        piece: n,
        bytes: bytes.to_vec(),
    };
    let (mut ben, file) = start_download();
    let mut wrong = file[..PIECE_LENGTH].to_vec();
    wrong[77] ^= 1;
    let tasks = ben.handle_input(NOW, FileInput::Message(LINK, piece(&file, 0, &wrong)));
    assert_eq!(disconnect_reason(&tasks), Some(ProtocolViolation::InvalidFile));

    let (mut ben, file) = start_download();
    let tasks =
        ben.handle_input(NOW, FileInput::Message(LINK, piece(&file, 0, &file[..PIECE_LENGTH - 1])));
    assert_eq!(disconnect_reason(&tasks), Some(ProtocolViolation::InvalidFile));

    // A later piece than the next one, and pieces beyond the end of the file.
    for n in [1, 3, u32::MAX] {
        let (mut ben, file) = start_download();
        let tasks =
            ben.handle_input(NOW, FileInput::Message(LINK, piece(&file, n, &file[..PIECE_LENGTH])));
        assert!(matches!(disconnect_reason(&tasks), Some(ProtocolViolation::Unexpected(_))), "{n}");
    }

    let mut ben = without_files();
    ben.handle_input(NOW, missing_files(std::slice::from_ref(&file)));
    ben.handle_input(NOW, FileInput::Connected(LINK));
    ben.handle_input(NOW, FileInput::Message(LINK, FileMessage::Available(vec![id_of(&file)])));
    let (id, piece_hashes) = PieceHashes::from_sealed(&file).unwrap();
    let hashes = piece_hashes.hashes()[1..].to_vec();
    let incomplete_hashes = FileMessage::Hashes { id, len: piece_hashes.file_size(), hashes };
    assert_eq!(
        disconnect_reason(&ben.handle_input(NOW, FileInput::Message(LINK, incomplete_hashes))),
        Some(ProtocolViolation::InvalidFile)
    );
}

#[test]
fn a_peer_with_too_many_requests_is_disconnected() {
    let file = sealed(1, 3 * PIECE_LENGTH);
    let mut ana = with_files(std::slice::from_ref(&file));
    ana.handle_input(NOW, FileInput::Connected(LINK));
    let request_piece =
        |n| FileInput::Message(LINK, FileMessage::RequestPiece { id: id_of(&file), piece: n });
    let max_requests = u32::try_from(MAX_REQUESTS).unwrap();
    assert!(
        (0..max_requests)
            .all(|n| disconnect_reason(&ana.handle_input(NOW, request_piece(n))).is_none())
    );
    assert_eq!(
        disconnect_reason(&ana.handle_input(NOW, request_piece(0))),
        Some(ProtocolViolation::Flood)
    );
    // Requests of a disconnected peer aren't answered.
    assert_eq!(ana.serve_requests(LINK, MAX_REQUESTS), 0);

    ana.handle_input(NOW, FileInput::Connected(LINK));
    let invented =
        (0..70_000_u32).map(|n| FileId::from_bytes(*blake3::hash(&n.to_le_bytes()).as_bytes()));
    let announcement = FileInput::Message(LINK, FileMessage::Available(invented.collect()));
    assert_eq!(
        disconnect_reason(&ana.handle_input(NOW, announcement)),
        Some(ProtocolViolation::Flood)
    );
}

#[test]
fn a_file_that_one_peer_lacks_is_requested_from_another() {
    let file = sealed(1, 3 * PIECE_LENGTH);
    let id = id_of(&file);
    let mut ana = with_files(std::slice::from_ref(&file));
    ana.handle_input(NOW, FileInput::Connected(LINK));
    for (requested, n) in [(id, 99), (FileId::from_bytes([9; 32]), 0)] {
        ana.handle_input(
            NOW,
            FileInput::Message(LINK, FileMessage::RequestPiece { id: requested, piece: n }),
        );
        ana.serve_requests(LINK, MAX_REQUESTS);
        let replies = sent_messages(ana.take_tasks(NOW));
        assert_eq!(replies, [FileMessage::Piece { id: requested, piece: n, bytes: Vec::new() }]);
    }

    let (mut ben, file) = start_download();
    let id = id_of(&file);
    ben.handle_input(NOW, FileInput::Connected(2));
    // The peer of link 1 lost the file meanwhile. The two other pieces in transit are ignored.
    let piece_is_gone =
        |n| FileInput::Message(LINK, FileMessage::Piece { id, piece: n, bytes: Vec::new() });
    ben.handle_input(NOW, piece_is_gone(0));
    assert!((1..3).all(|n| disconnect_reason(&ben.handle_input(NOW, piece_is_gone(n))).is_none()));
    let tasks = ben.handle_input(NOW, FileInput::Message(2, FileMessage::Available(vec![id])));
    assert!(
        matches!(tasks.as_slice(), [FileTask::Send(2, FileMessage::RequestHashes(it))] if *it == id)
    );
}

#[test]
fn a_silent_peer_is_disconnected() {
    let (mut ben, _) = start_download();
    let later = NOW + TIMEOUT + Duration::from_secs(1);
    assert_eq!(
        disconnect_reason(&ben.handle_input(later, FileInput::Tick)),
        Some(ProtocolViolation::Silent)
    );
    assert!(ben.is_idle());
}

#[test]
fn a_file_is_downloaded_from_one_peer_at_a_time_small_files_first() {
    let sealed_files = [sealed(1, 3 * PIECE_LENGTH), sealed(2, 10)];
    let ids: Vec<FileId> = sealed_files.iter().map(|it| id_of(it)).collect();
    let mut ben = without_files();
    ben.handle_input(NOW, missing_files(&sealed_files));
    let mut requests = Vec::new();
    for link in [1, 2, 3] {
        ben.handle_input(NOW, FileInput::Connected(link));
        let available = FileInput::Message(link, FileMessage::Available(ids.clone()));
        requests.extend(sent_messages(ben.handle_input(NOW, available)));
    }
    let expected = [ids[1], ids[0]].map(FileMessage::RequestHashes);
    assert_eq!(requests, expected);
    assert_eq!(ben.holders(ids[0]).collect::<BTreeSet<_>>().len(), 3);
}
