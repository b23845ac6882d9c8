//! Tests of stored files: interrupted writes, damage and bundles.

use crate::store::attachments::stored_file_bytes;
use std::fs;

use super::*;
use crate::format::attachment::PIECE_LENGTH;

fn key(seed: u8) -> ContentKey {
    ContentKey::from_bytes([seed; 32])
}

fn sealed_file(seed: u8, len: usize) -> (FileId, PieceHashes, Vec<u8>) {
    let sealed = seal_file(&vec![seed; len], &key(seed)).unwrap();
    let (id, piece_hashes) = PieceHashes::from_sealed(&sealed).unwrap();
    (id, piece_hashes, sealed)
}

#[test]
fn a_download_resumes_after_the_last_valid_piece() {
    let folder = tempfile::tempdir().unwrap();
    let (id, piece_hashes, sealed) = sealed_file(1, 4 * PIECE_LENGTH);
    let part = folder.path().join(format!("{id}.part"));
    for damage in ["half a piece", "a wrong piece", "a wrong head", "nothing"] {
        let file_store = FileStore::new(folder.path().to_owned());
        file_store.delete_file(id).unwrap();
        assert_eq!(file_store.begin_file(id, &piece_hashes).unwrap(), 0);
        for piece in sealed.chunks(PIECE_LENGTH).take(3) {
            file_store.append_piece(id, piece).unwrap();
        }
        let mut bytes = fs::read(&part).unwrap();
        let valid_pieces = match damage {
            "half a piece" => {
                bytes.truncate(bytes.len() - PIECE_LENGTH / 2);
                2
            }
            "a wrong piece" => {
                let at = bytes.len() - 2 * PIECE_LENGTH;
                bytes[at] ^= 1;
                1
            }
            "a wrong head" => {
                bytes[20] ^= 1;
                0
            }
            _ => 3,
        };
        fs::write(&part, bytes).unwrap();
        assert_eq!(file_store.begin_file(id, &piece_hashes).unwrap(), valid_pieces, "{damage}");
        for piece in sealed.chunks(PIECE_LENGTH).skip(usize::try_from(valid_pieces).unwrap()) {
            file_store.append_piece(id, piece).unwrap();
        }
        file_store.finish_file(id).unwrap();
        let mut files = WorkspaceFiles::open(file_store).unwrap();
        assert_eq!(files.read_file(id, &key(1)).unwrap(), vec![1; 4 * PIECE_LENGTH], "{damage}");
    }
}

#[test]
fn every_altered_byte_on_disk_is_detected() {
    let folder = tempfile::tempdir().unwrap();
    let (id, piece_hashes, sealed) = sealed_file(1, PIECE_LENGTH + 9);
    let path = folder.path().join(id.to_string());
    FileStore::new(folder.path().to_owned()).store_file(id, &piece_hashes, &sealed).unwrap();
    let intact = fs::read(&path).unwrap();
    for at in (0..intact.len()).step_by(997).chain([intact.len() - 1]) {
        let mut bytes = intact.clone();
        bytes[at] ^= 0x40;
        fs::write(&path, &bytes).unwrap();
        let mut files = WorkspaceFiles::open(FileStore::new(folder.path().to_owned())).unwrap();
        assert_eq!(files.verify_files().unwrap(), BTreeSet::from([id]), "{at}");
        assert_eq!(files.file_status(id), FileStatus::Damaged);
        // It is still damaged after a restart, so that it is requested again.
        let again = WorkspaceFiles::open(FileStore::new(folder.path().to_owned())).unwrap();
        assert_eq!(again.file_status(id), FileStatus::Damaged, "{at}");
        assert!(parse_stored_file(&bytes).is_err(), "{at}");
    }
    fs::write(&path, &intact[..intact.len() - 1]).unwrap();
    let mut files = WorkspaceFiles::open(FileStore::new(folder.path().to_owned())).unwrap();
    assert!(matches!(files.export_file(id), Err(FileError::Damaged | FileError::NotHere)));
    // An import from a bundle replaces the damaged file.
    files.verify_files().unwrap();
    assert!(files.import_file(&intact).unwrap());
    assert_eq!(files.verify_files().unwrap(), BTreeSet::new());
}

#[cfg(unix)]
#[test]
fn only_the_owner_can_read_the_files_and_their_folder() {
    use std::os::unix::fs::PermissionsExt as _;
    let folder = tempfile::tempdir().unwrap();
    let files_folder = folder.path().join("files");
    let (id, piece_hashes, _) = sealed_file(1, PIECE_LENGTH);
    let file_store = FileStore::new(files_folder.clone());
    file_store.begin_file(id, &piece_hashes).unwrap();
    let (other, piece_hashes, other_sealed) = sealed_file(2, 9);
    file_store.store_file(other, &piece_hashes, &other_sealed).unwrap();
    assert_eq!(fs::metadata(&files_folder).unwrap().permissions().mode() & 0o777, 0o700);
    for entry in fs::read_dir(&files_folder).unwrap() {
        assert_eq!(entry.unwrap().metadata().unwrap().permissions().mode() & 0o777, 0o600);
    }
}

#[test]
fn data_of_a_newer_version_is_rejected_with_a_clear_message() {
    let (_, piece_hashes, sealed) = sealed_file(1, 9);
    let mut bytes = stored_file_bytes(&piece_hashes, &sealed);
    bytes[10] = 2;
    let err = parse_stored_file(&bytes).unwrap_err();
    assert_eq!(err.to_string(), "the file was kept by a newer version of Muster (format 2)");
}

/// The format of files on disks and in bundles must not change.
#[test]
fn the_bytes_before_the_ciphertext_stay_as_they_are() {
    let (_, piece_hashes, sealed) = sealed_file(1, PIECE_LENGTH);
    let bytes = stored_file_bytes(&piece_hashes, &sealed);
    let head = bytes.len() - sealed.len();
    expect_test::expect!["4d555354455246494c4501201001000000000008e678e14c33461cb4c88ba306d6c2da3f172240f04dab923d0a5b8ed80afc44e499ff1e2c17732311e9e2a1b98baa921177c40f2b2d5e1272c4d966782dfd5f"].assert_eq(&data_encoding::HEXLOWER.encode(&bytes[..head]));
}
