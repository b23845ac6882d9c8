//! Encryption of attached files in pieces of 64 KiB. Each nonce holds the piece's number and
//! whether it is the last, so that pieces can't be reordered or cut off unnoticed.
//!
//! The plaintext begins with its length and is padded with zeros to a multiple of 4 KiB, so that
//! the ciphertext hides the exact length. A key encrypts one file only.

use muster_scoring::answer::evidence::MAX_FILE;

use super::{FileError, PIECE_LENGTH, PieceHashes};
use crate::format::keys::ContentKey;

const TAG_LENGTH: usize = muster_cipher::TAG_LENGTH;
const AAD: &[u8] = b"muster file v1";
/// Block size of the padded plaintext, in bytes.
const PADDING_BLOCK: usize = 4096;
/// Size of the length field before the plaintext.
const LENGTH_SIZE: usize = 8;

/// Seals a file under a key that was never used before.
pub fn seal_file(plain: &[u8], key: &ContentKey) -> Result<Vec<u8>, FileError> {
    let len = u64::try_from(plain.len()).unwrap_or(u64::MAX);
    if len > MAX_FILE {
        return Err(FileError::TooLarge);
    }
    let mut padded = Vec::with_capacity(plain.len().saturating_add(LENGTH_SIZE + PADDING_BLOCK));
    padded.extend_from_slice(&len.to_le_bytes());
    padded.extend_from_slice(plain);
    padded.resize(padded.len().next_multiple_of(PADDING_BLOCK), 0);
    let chunks: Vec<&[u8]> = padded.chunks(PIECE_LENGTH - TAG_LENGTH).collect();
    let mut out =
        Vec::with_capacity(padded.len().saturating_add(chunks.len().saturating_mul(TAG_LENGTH)));
    let mut buffer = Vec::with_capacity(PIECE_LENGTH);
    for (n, chunk) in (0_u64..).zip(&chunks) {
        buffer.clear();
        buffer.extend_from_slice(chunk);
        let is_last = n.saturating_add(1) == u64::try_from(chunks.len()).unwrap_or(u64::MAX);
        if !key.encrypt(&piece_nonce(n, u8::from(is_last)), AAD, &mut buffer) {
            return Err(FileError::TooLarge);
        }
        out.append(&mut buffer);
    }
    Ok(out)
}

/// Decrypts the file that `piece_hashes` describes. `read` returns the encrypted piece with the
/// given number.
pub fn open_file(
    piece_hashes: &PieceHashes,
    key: &ContentKey,
    mut read: impl FnMut(u32) -> Result<Vec<u8>, FileError>,
) -> Result<Vec<u8>, FileError> {
    let mut padded = Vec::new();
    for n in 0..piece_hashes.piece_count() {
        let mut piece = read(n)?;
        let is_last = n.saturating_add(1) == piece_hashes.piece_count();
        if !key.decrypt(&piece_nonce(u64::from(n), u8::from(is_last)), AAD, &mut piece) {
            return Err(FileError::WrongKey);
        }
        padded.append(&mut piece);
    }
    let (len, rest) = padded.split_first_chunk::<LENGTH_SIZE>().ok_or(FileError::WrongKey)?;
    let len = usize::try_from(u64::from_le_bytes(*len)).unwrap_or(usize::MAX);
    let (plain, padding) = rest.split_at_checked(len).ok_or(FileError::WrongKey)?;
    if padding.len() >= PADDING_BLOCK || padding.iter().any(|it| *it != 0) {
        return Err(FileError::WrongKey);
    }
    Ok(plain.to_vec())
}

/// Returns the nonce of piece `n`: its number and `mark`, which is 1 for the last piece and 0 for
/// all others.
fn piece_nonce(n: u64, mark: u8) -> [u8; 24] {
    let mut out = [0; 24];
    let parts = n.to_le_bytes().into_iter().chain([mark]);
    out.iter_mut().zip(parts).for_each(|(to, from)| *to = from);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opened(sealed: &[u8], key: &ContentKey) -> Result<Vec<u8>, FileError> {
        let (_, piece_hashes) = PieceHashes::from_sealed(sealed).unwrap();
        let pieces: Vec<&[u8]> = sealed.chunks(PIECE_LENGTH).collect();
        open_file(&piece_hashes, key, |n| Ok(pieces[usize::try_from(n).unwrap()].to_vec()))
    }

    #[test]
    fn sealed_data_opens_only_with_its_key_and_complete() {
        let key = ContentKey::from_bytes([7; 32]);
        for len in [0, 1, 4088, 4089, PIECE_LENGTH - 24, PIECE_LENGTH - 23, 3 * PIECE_LENGTH] {
            let plain: Vec<u8> = (0..len).map(|it| u8::try_from(it % 251).unwrap()).collect();
            let sealed = seal_file(&plain, &key).unwrap();
            assert_eq!(opened(&sealed, &key).unwrap(), plain, "{len}");
            let other = ContentKey::from_bytes([8; 32]);
            assert!(matches!(opened(&sealed, &other), Err(FileError::WrongKey)), "{len}");
            if sealed.len() > PIECE_LENGTH {
                let cut = &sealed[..PIECE_LENGTH];
                assert!(matches!(opened(cut, &key), Err(FileError::WrongKey)), "{len}");
            }
        }
    }

    #[test]
    fn the_largest_file_fits_and_one_byte_more_does_not() {
        let key = ContentKey::from_bytes([7; 32]);
        let most = usize::try_from(MAX_FILE).unwrap();
        let sealed = seal_file(&vec![1; most], &key).unwrap();
        assert!(PieceHashes::from_sealed(&sealed).is_some());
        assert!(matches!(seal_file(&vec![1; most + 1], &key), Err(FileError::TooLarge)));
    }

    /// The format must never change, so that files sealed by earlier versions still open.
    #[test]
    fn the_ciphertext_of_a_file_is_stable() {
        let sealed = seal_file(b"minutes", &ContentKey::from_bytes([7; 32])).unwrap();
        assert_eq!(sealed.len(), 4096 + 16);
        expect_test::expect!["36b737700c32cf463ae5b425fd6ec24ce9a9662ab8a289a2f797f845ad8c23cc"]
            .assert_eq(&blake3::hash(&sealed).to_hex());
    }
}
