//! Storage of sealed files, complete or partial. Each is a file of its own, in a folder beside the
//! log.
//!
//! They are kept out of the log's database for two reasons. There, a file of 25 MiB would be
//! written twice, block all other writers meanwhile, and be part of every backup. And damage to a
//! file, which can be fetched again, must never affect the log.
//!
//! Format: `MUSTERFILE | version:u8 | ciphertext length:u64 | piece hashes | ciphertext`. There is
//! one 32-byte hash for each piece of 64 KiB. A file of a single piece has none, because its id is
//! that hash.
//!
//! **Invariant:** a file gets its final name only when it is complete and synced. Every piece is
//! verified against the piece hashes whenever it is read.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs::{self, File, OpenOptions},
    io::{self, Read as _, Seek as _, SeekFrom, Write as _},
    path::{Path, PathBuf},
};

use muster_base::ids::FileId;

use crate::{
    format::attachment::{FileError, PIECE_LENGTH, PieceHashes, count_pieces},
    store::{disk, folder},
};

/// First bytes of a stored file.
const MAGIC: &[u8; 10] = b"MUSTERFILE";
const VERSION: u8 = 1;
/// Extension of damaged files.
const DAMAGED: &str = ".damaged";
/// Length of the header before the piece hashes.
const HEADER_LENGTH: usize = MAGIC.len() + 1 + 8;

/// Returns a file in its stored format, which is used on disk and in bundles.
pub fn stored_file_bytes(piece_hashes: &PieceHashes, sealed: &[u8]) -> Vec<u8> {
    let mut out = file_header(piece_hashes);
    out.extend_from_slice(sealed);
    out
}

/// Parses a file in its stored format, and verifies all of it.
pub fn parse_stored_file(bytes: &[u8]) -> Result<(FileId, PieceHashes, &[u8]), FileError> {
    let (header, rest) = bytes.split_at_checked(HEADER_LENGTH).ok_or(FileError::Damaged)?;
    let length = hashes_length(parse_header(header)?).ok_or(FileError::Damaged)?;
    let (_hashes, sealed) = rest.split_at_checked(length).ok_or(FileError::Damaged)?;
    let (id, piece_hashes) = PieceHashes::from_sealed(sealed).ok_or(FileError::Damaged)?;
    if bytes.starts_with(&file_header(&piece_hashes)) {
        Ok((id, piece_hashes, sealed))
    } else {
        Err(FileError::Damaged)
    }
}

fn file_header(piece_hashes: &PieceHashes) -> Vec<u8> {
    let mut out = MAGIC.to_vec();
    out.push(VERSION);
    out.extend_from_slice(&piece_hashes.file_size().to_le_bytes());
    piece_hashes.hashes().iter().for_each(|it| out.extend_from_slice(it));
    out
}

/// Returns the length of the ciphertext according to the header.
fn parse_header(bytes: &[u8]) -> Result<u64, FileError> {
    let rest = bytes.strip_prefix(MAGIC).ok_or(FileError::Damaged)?;
    match rest.split_first() {
        Some((&VERSION, len)) => {
            let len = <[u8; 8]>::try_from(len).ok().ok_or(FileError::Damaged)?;
            Ok(u64::from_le_bytes(len))
        }
        Some((&found, _)) if found > VERSION => Err(FileError::Newer { found }),
        Some(_) | None => Err(FileError::Damaged),
    }
}

/// Returns the length of the piece hashes for a file of `len` bytes.
fn hashes_length(len: u64) -> Option<usize> {
    let count = count_pieces(len)?;
    Some(if count == 1 { 0 } else { count * 32 })
}

/// Stores encrypted files in a folder that only its owner can read.
#[derive(Debug, Clone, Default)]
pub struct FileStore {
    folder: PathBuf,
}

/// Listing of the folder of attached files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoredFiles {
    /// Files that have their final name, with their size on disk. Their content isn't verified.
    pub complete: BTreeMap<FileId, u64>,
    /// Files that were set aside because their content didn't match their id.
    pub damaged: BTreeSet<FileId>,
}

impl FileStore {
    /// Stores files in `folder`, which is created with the first file.
    pub fn new(folder: PathBuf) -> Self {
        Self { folder }
    }

    /// Returns the store beside this one for the files of drafts, which no other device gets.
    pub(crate) fn for_drafts(&self) -> Self {
        Self::new(self.folder.with_extension("drafts"))
    }

    /// Moves a file here from the store for drafts, if it is there.
    pub(crate) fn take_from_drafts(&self, id: FileId) -> Result<(), FileError> {
        let draft = self.for_drafts().file_path(id);
        if draft.exists() {
            folder::make_private(&self.folder)?;
            // Another process may do the same.
            disk::rename(&draft, self.file_path(id)).or_else(folder::ignore_missing)?;
            folder::sync_folder(&self.file_path(id))?;
        }
        Ok(())
    }

    fn file_path(&self, id: FileId) -> PathBuf {
        self.folder.join(id.to_string())
    }

    /// Reads the complete files in their stored format, one at a time. They aren't verified.
    pub fn read_all_files(
        self,
    ) -> Result<impl Iterator<Item = Result<Vec<u8>, FileError>>, FileError> {
        let ids = self.list_files()?.complete.into_keys();
        Ok(ids.map(move |id| Ok(fs::read(self.file_path(id))?)))
    }

    fn damaged_path(&self, id: FileId) -> PathBuf {
        self.folder.join(format!("{id}{DAMAGED}"))
    }

    fn partial_path(&self, id: FileId) -> PathBuf {
        self.folder.join(format!("{id}.part"))
    }

    /// Reads the piece hashes in the header of the file `id` at `path`.
    fn read_header(path: &Path, id: FileId) -> Result<PieceHashes, FileError> {
        let mut file = File::open(path)?;
        let mut first = [0; HEADER_LENGTH];
        file.read_exact(&mut first).map_err(read_error)?;
        let len = parse_header(&first)?;
        let mut hashes = vec![0; hashes_length(len).ok_or(FileError::Damaged)?];
        file.read_exact(&mut hashes).map_err(read_error)?;
        let hashes = hashes.as_chunks::<32>().0.to_vec();
        PieceHashes::from_hashes(id, len, hashes).ok_or(FileError::Damaged)
    }

    /// Lists the complete and the damaged files.
    pub fn list_files(&self) -> Result<StoredFiles, FileError> {
        let mut files = StoredFiles::default();
        for entry in folder::list_entries(&self.folder)? {
            let name = entry.file_name();
            let name = name.to_str().unwrap_or_default();
            if let Ok(id) = name.parse() {
                files.complete.insert(id, entry.metadata()?.len());
            } else if let Some(Ok(id)) = name.strip_suffix(DAMAGED).map(str::parse) {
                files.damaged.insert(id);
            }
        }
        Ok(files)
    }

    /// Returns the piece hashes of a complete file.
    pub fn piece_hashes(&self, id: FileId) -> Result<PieceHashes, FileError> {
        Self::read_header(&self.file_path(id), id)
    }

    /// Reads and verifies a piece of a complete file.
    pub fn read_piece(
        &self,
        id: FileId,
        piece_hashes: &PieceHashes,
        n: u32,
    ) -> Result<Vec<u8>, FileError> {
        let mut file = File::open(self.file_path(id))?;
        file.seek(SeekFrom::Start(piece_offset(piece_hashes, n)))?;
        let mut bytes = vec![0; piece_hashes.piece_length(n)];
        file.read_exact(&mut bytes).map_err(read_error)?;
        if piece_hashes.matches_piece(id, n, &bytes) { Ok(bytes) } else { Err(FileError::Damaged) }
    }

    /// Reads and verifies a complete file in its stored format.
    pub fn read_stored_file(&self, id: FileId) -> Result<Vec<u8>, FileError> {
        let piece_hashes = self.piece_hashes(id)?;
        let mut stored = file_header(&piece_hashes);
        for n in 0..piece_hashes.piece_count() {
            stored.extend(self.read_piece(id, &piece_hashes, n)?);
        }
        Ok(stored)
    }

    /// Stores a complete file, in place of an existing one. Durable on return.
    pub fn store_file(
        &self,
        id: FileId,
        piece_hashes: &PieceHashes,
        sealed: &[u8],
    ) -> Result<(), FileError> {
        folder::make_private(&self.folder)?;
        folder::write_durably(&self.file_path(id), &stored_file_bytes(piece_hashes, sealed))?;
        Ok(folder::remove_if_exists(&self.damaged_path(id))?)
    }

    /// Starts or resumes a partial file. Returns its number of valid pieces.
    pub fn begin_file(&self, id: FileId, piece_hashes: &PieceHashes) -> Result<u32, FileError> {
        folder::make_private(&self.folder)?;
        let part = self.partial_path(id);
        let is_same = match Self::read_header(&part, id) {
            Ok(stored) => stored == *piece_hashes,
            Err(FileError::NotHere | FileError::Damaged | FileError::Newer { .. }) => false,
            Err(err) => return Err(err),
        };
        if !is_same {
            folder::remove_if_exists(&part)?;
            folder::create_private(&part)?.write_all(&file_header(piece_hashes))?;
            return Ok(0);
        }
        // Pieces that were stored before a crash are verified again.
        let mut file = OpenOptions::new().read(true).write(true).open(&part)?;
        file.seek(SeekFrom::Start(piece_offset(piece_hashes, 0)))?;
        let mut pieces = 0;
        while pieces < piece_hashes.piece_count() {
            let mut bytes = vec![0; piece_hashes.piece_length(pieces)];
            match file.read_exact(&mut bytes) {
                Ok(()) if piece_hashes.matches_piece(id, pieces, &bytes) => {
                    pieces = pieces.saturating_add(1);
                }
                Ok(()) => break,
                Err(err) if err.kind() == io::ErrorKind::UnexpectedEof => break,
                Err(err) => return Err(err.into()),
            }
        }
        file.set_len(piece_offset(piece_hashes, pieces))?;
        Ok(pieces)
    }

    /// Appends the next piece, which is verified already.
    pub fn append_piece(&self, id: FileId, bytes: &[u8]) -> Result<(), FileError> {
        let mut file = OpenOptions::new().append(true).open(self.partial_path(id))?;
        Ok(file.write_all(bytes)?)
    }

    /// Turns a partial file that has all its pieces into a complete one. Durable on return.
    pub fn finish_file(&self, id: FileId) -> Result<(), FileError> {
        let part = self.partial_path(id);
        OpenOptions::new().write(true).open(&part)?.sync_all()?;
        disk::rename(&part, self.file_path(id))?;
        folder::sync_folder(&part)?;
        Ok(folder::remove_if_exists(&self.damaged_path(id))?)
    }

    /// Marks a file as damaged. It is deleted once an intact copy is stored.
    pub fn mark_damaged(&self, id: FileId) -> Result<(), FileError> {
        Ok(disk::rename(self.file_path(id), self.damaged_path(id))
            .or_else(folder::ignore_missing)?)
    }

    /// Deletes a file, complete or partial.
    pub fn delete_file(&self, id: FileId) -> Result<(), FileError> {
        folder::remove_if_exists(&self.file_path(id))?;
        Ok(folder::remove_if_exists(&self.partial_path(id))?)
    }

    /// Deletes all files, also partial and damaged ones, except those for which `keep` returns
    /// `true`.
    pub fn delete_others(&self, keep: &dyn Fn(&FileId) -> bool) -> Result<(), FileError> {
        for entry in folder::list_entries(&self.folder)? {
            // Complete, partial and damaged files are all named by their id, the last two with an
            // extension.
            let name = entry.file_name();
            let id = name.to_str().and_then(|it| it.split('.').next()?.parse::<FileId>().ok());
            if id.is_some_and(|it| !keep(&it)) {
                folder::remove_if_exists(&entry.path())?;
            }
        }
        Ok(())
    }
}

fn piece_offset(piece_hashes: &PieceHashes, n: u32) -> u64 {
    let header_length =
        piece_hashes.hashes().len().saturating_mul(32).saturating_add(HEADER_LENGTH);
    let earlier_pieces =
        u64::from(n).saturating_mul(u64::try_from(PIECE_LENGTH).unwrap_or(u64::MAX));
    earlier_pieces.saturating_add(u64::try_from(header_length).unwrap_or(u64::MAX))
}

/// A file that ends too early is damaged. Other errors come from the disk.
fn read_error(err: io::Error) -> FileError {
    if err.kind() == io::ErrorKind::UnexpectedEof { FileError::Damaged } else { err.into() }
}
