//! Size of a sealed file and the BLAKE3 chaining values of its pieces. Together they give its id,
//! so that every piece can be verified on its own.

use blake3::{
    Hasher,
    hazmat::{HasherExt as _, Mode, merge_subtrees_non_root, merge_subtrees_root},
};
use muster_base::ids::FileId;

/// Length of a piece in bytes; the last may be shorter. It is a power-of-two number of BLAKE3
/// chunks, so each piece is a subtree of the file's hash tree.
pub const PIECE_LENGTH: usize = 64 * 1024;
/// Most pieces of a file: 25 MiB, sealed.
pub const MAX_PIECES: usize = 402;

/// A BLAKE3 chaining value.
type ChainingValue = [u8; 32];

/// Size of a sealed file, and a hash of each piece.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PieceHashes {
    len: u64,
    /// BLAKE3 chaining values; none where there is one piece only, whose hash is the id.
    hashes: Vec<[u8; 32]>,
}

impl PieceHashes {
    /// Computes the id and the piece hashes of an encrypted file; `None` if it is empty or too
    /// long.
    pub fn from_sealed(sealed: &[u8]) -> Option<(FileId, Self)> {
        let len = u64::try_from(sealed.len()).ok()?;
        let count = count_pieces(len)?;
        let id = FileId::from_bytes(*blake3::hash(sealed).as_bytes());
        let hashes = if count < 2 {
            Vec::new()
        } else {
            (0_u64..)
                .zip(sealed.chunks(PIECE_LENGTH))
                .map(|(n, it)| chaining_value(n, it))
                .collect()
        };
        Some((id, Self { len, hashes }))
    }

    /// Accepts received piece hashes if they lead to `id`.
    pub fn from_hashes(id: FileId, len: u64, hashes: Vec<[u8; 32]>) -> Option<Self> {
        let count = count_pieces(len)?;
        if count < 2 {
            return hashes.is_empty().then_some(Self { len, hashes });
        }
        (hashes.len() == count && root_hash(&hashes)? == *id.as_bytes())
            .then_some(Self { len, hashes })
    }

    /// Returns the size of the sealed file in bytes.
    pub fn file_size(&self) -> u64 {
        self.len
    }

    pub fn piece_count(&self) -> u32 {
        count_pieces(self.len).and_then(|it| u32::try_from(it).ok()).unwrap_or(0)
    }

    /// Returns the hash of each piece; empty for a file of one piece.
    pub fn hashes(&self) -> &[[u8; 32]] {
        &self.hashes
    }

    /// Returns the length of piece `n`; 0 where there is none.
    pub fn piece_length(&self, n: u32) -> usize {
        let piece = u64::try_from(PIECE_LENGTH).unwrap_or(u64::MAX);
        let rest = self.len.saturating_sub(u64::from(n).saturating_mul(piece));
        usize::try_from(rest.min(piece)).unwrap_or(0)
    }

    /// Returns whether `bytes` are piece `n`, from 0, of the file `id`.
    pub fn matches_piece(&self, id: FileId, n: u32, bytes: &[u8]) -> bool {
        if bytes.is_empty() || bytes.len() != self.piece_length(n) {
            return false;
        }
        if self.hashes.is_empty() {
            return blake3::hash(bytes).as_bytes() == id.as_bytes();
        }
        let wanted = usize::try_from(n).ok().and_then(|it| self.hashes.get(it));
        wanted == Some(&chaining_value(u64::from(n), bytes))
    }
}

/// Returns how many pieces a sealed file of `len` bytes has; `None` if it is empty or too long.
pub(crate) fn count_pieces(len: u64) -> Option<usize> {
    let count = usize::try_from(len).ok()?.div_ceil(PIECE_LENGTH);
    (1..=MAX_PIECES).contains(&count).then_some(count)
}

/// Returns the chaining value of piece `n`, which is not empty.
fn chaining_value(n: u64, bytes: &[u8]) -> [u8; 32] {
    let piece = u64::try_from(PIECE_LENGTH).unwrap_or(u64::MAX);
    let mut hasher = Hasher::new();
    hasher.set_input_offset(n.saturating_mul(piece));
    hasher.update(bytes).finalize_non_root()
}

/// Computes the hash of a file from the hashes of two or more pieces.
fn root_hash(hashes: &[[u8; 32]]) -> Option<[u8; 32]> {
    let (left, right) = split_tree(hashes)?;
    let hash = merge_subtrees_root(&subtree_hash(left)?, &subtree_hash(right)?, Mode::Hash);
    Some(*hash.as_bytes())
}

fn subtree_hash(hashes: &[[u8; 32]]) -> Option<[u8; 32]> {
    match hashes {
        [] => None,
        [one] => Some(*one),
        more => {
            let (left, right) = split_tree(more)?;
            Some(merge_subtrees_non_root(&subtree_hash(left)?, &subtree_hash(right)?, Mode::Hash))
        }
    }
}

/// Splits as BLAKE3 does: the left side holds the largest power of two that leaves something for
/// the right.
fn split_tree(hashes: &[ChainingValue]) -> Option<(&[ChainingValue], &[ChainingValue])> {
    let left = hashes.len().checked_sub(1).filter(|it| *it > 0)?.checked_ilog2()?;
    hashes.split_at_checked(1_usize.checked_shl(left)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(len: usize) -> Vec<u8> {
        (0..len).map(|it| u8::try_from(it * 7 % 251).unwrap()).collect()
    }

    #[test]
    fn the_piece_hashes_lead_to_the_hash_of_the_file() {
        let sizes = [1, 2, 3, 4, 5, 7, 8, 9, 17].map(|it| it * PIECE_LENGTH);
        for len in sizes.into_iter().flat_map(|it| [it - PIECE_LENGTH + 1, it - 1, it]) {
            let whole = bytes(len);
            let (id, piece_hashes) = PieceHashes::from_sealed(&whole).unwrap();
            let parsed = PieceHashes::from_hashes(
                id,
                piece_hashes.file_size(),
                piece_hashes.hashes().to_vec(),
            );
            assert_eq!(parsed.as_ref(), Some(&piece_hashes), "{len}");
            for (n, piece) in (0..).zip(whole.chunks(PIECE_LENGTH)) {
                assert!(piece_hashes.matches_piece(id, n, piece), "{len}, {n}");
                let mut other = piece.to_vec();
                other[0] ^= 1;
                assert!(!piece_hashes.matches_piece(id, n, &other), "{len}, {n}");
                assert!(!piece_hashes.matches_piece(id, n + 1, piece), "{len}, {n}");
            }
        }
    }

    #[test]
    fn piece_hashes_that_do_not_match_the_id_are_rejected() {
        let (id, piece_hashes) = PieceHashes::from_sealed(&bytes(3 * PIECE_LENGTH)).unwrap();
        let hashes = piece_hashes.hashes().to_vec();
        let mut swapped = hashes.clone();
        swapped.swap(0, 1);
        assert_eq!(PieceHashes::from_hashes(id, piece_hashes.file_size(), swapped), None);
        assert_eq!(
            PieceHashes::from_hashes(id, piece_hashes.file_size(), hashes[1..].to_vec()),
            None
        );
        assert_eq!(PieceHashes::from_hashes(id, u64::MAX, hashes.clone()), None);
        assert_eq!(PieceHashes::from_hashes(id, 0, Vec::new()), None);
        assert!(PieceHashes::from_sealed(&[]).is_none());
        assert!(PieceHashes::from_sealed(&vec![0; MAX_PIECES * PIECE_LENGTH + 1]).is_none());
    }
}
