//! Attached files in their sealed form: encrypted in pieces, and identified by the hash of their
//! ciphertext.

mod piece_hashes;
mod seal;

use std::io;

pub(crate) use self::piece_hashes::count_pieces;
pub use self::{
    piece_hashes::{MAX_PIECES, PIECE_LENGTH, PieceHashes},
    seal::{open_file, seal_file},
};

/// Failure to store, find or open an attached file.
#[derive(Debug, thiserror::Error)]
pub enum FileError {
    #[error("the file is not on this device yet")]
    NotHere,
    #[error("the file is larger than 25 MiB")]
    TooLarge,
    #[error("the files of one person may take 512 MiB on a device, and would take more")]
    OverQuota,
    #[error("the file is damaged on this device")]
    Damaged,
    #[error("the file is not what the answer says: it does not open")]
    WrongKey,
    #[error("the file was kept by a newer version of Muster (format {found})")]
    Newer { found: u8 },
    #[error("the disk is full")]
    Full,
    #[error("the file can't be used: {0}")]
    Io(#[source] io::Error),
}

impl From<io::Error> for FileError {
    fn from(err: io::Error) -> Self {
        let kind = err.kind();
        if matches!(kind, io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded) {
            Self::Full
        } else if kind == io::ErrorKind::NotFound {
            Self::NotHere
        } else {
            Self::Io(err)
        }
    }
}
