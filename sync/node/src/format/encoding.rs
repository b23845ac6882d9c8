//! Values in the postcard format, as files, messages and envelopes carry them.

use serde::Deserialize;

/// Reads one value; `None` if the bytes are anything else, or if something follows.
pub(crate) fn decode_exact<'de, T: Deserialize<'de>>(bytes: &'de [u8]) -> Option<T> {
    postcard::from_bytes_exact(bytes).ok()
}

/// Serde functions for lists of byte strings. Each is written as a whole, which is faster than byte
/// by byte.
pub(crate) mod byte_strings {
    use serde::{Deserialize as _, Deserializer, Serializer};
    use serde_bytes::{ByteBuf, Bytes};

    pub(crate) fn serialize<S: Serializer>(list: &[Vec<u8>], to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(list.iter().map(|it| Bytes::new(it)))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Vec<Vec<u8>>, D::Error> {
        let list = Vec::<ByteBuf>::deserialize(from)?;
        Ok(list.into_iter().map(ByteBuf::into_vec).collect())
    }
}
