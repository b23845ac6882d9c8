//! Compression of the payloads of lanes, dossiers and packs, with raw DEFLATE.
//!
//! **Invariant:** a payload never unpacks to more than [`MAX_RATIO`] times its length, nor to more
//! than an envelope can hold. So the storage quota also bounds the memory that one author can take.
//! The writer appends zeros to a payload that would be too short.

use std::io::Read as _;

use flate2::{
    Compression,
    bufread::{DeflateDecoder, DeflateEncoder},
};

use super::MAX_PAYLOAD;

/// Most unpacked bytes for each byte of a payload.
const MAX_RATIO: usize = 16;

/// Returns the payload that holds `content`. Content above [`MAX_PAYLOAD`] bytes can't be unpacked
/// again.
pub(crate) fn compress(content: &[u8]) -> Vec<u8> {
    let mut payload = Vec::new();
    let read = DeflateEncoder::new(content, Compression::default()).read_to_end(&mut payload);
    assert!(read.is_ok(), "compression in memory can't fail");
    payload.resize(payload.len().max(content.len().div_ceil(MAX_RATIO)), 0);
    payload
}

/// Returns the content of `payload`; `None` if it is damaged or too long.
pub(crate) fn decompress(payload: &[u8]) -> Option<Vec<u8>> {
    let limit = payload.len().saturating_mul(MAX_RATIO).min(MAX_PAYLOAD);
    let mut decoder = DeflateDecoder::new(payload).take(u64::try_from(limit).ok()?.checked_add(1)?);
    let mut content = Vec::new();
    (decoder.read_to_end(&mut content).ok()? <= limit).then_some(content)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn content_comes_back_however_well_it_compresses() {
        let mut random = vec![0; 255 * 1024];
        blake3::Hasher::new().finalize_xof().fill(&mut random);
        for content in [Vec::new(), vec![7; MAX_PAYLOAD], random] {
            let payload = compress(&content);
            assert!(payload.len() <= MAX_PAYLOAD);
            assert_eq!(decompress(&payload), Some(content));
        }
    }

    #[test]
    fn a_payload_that_unpacks_to_too_much_is_refused() {
        let padded = compress(&vec![7; 100_000]);
        assert_eq!(decompress(&padded[..padded.len() - 1]), None);
        assert_eq!(decompress(&compress(&vec![7; MAX_PAYLOAD + 1])), None);
        assert_eq!(decompress(&[0xff; 40]), None);
    }
}
