//! Values in the postcard format, as files, messages and envelopes carry them.

use std::io::{self, Write};

use postcard::ser_flavors::Flavor;
use serde::Deserialize;

/// Reads one value; `None` if the bytes are anything else, or if something follows.
pub(crate) fn decode_exact<'de, T: Deserialize<'de>>(bytes: &'de [u8]) -> Option<T> {
    postcard::from_bytes_exact(bytes).ok()
}

/// Lets postcard encode into a writer, so that a large value isn't in memory twice.
pub(crate) struct WriterFlavor<W>(pub(crate) W);

impl<W: Write> Flavor for WriterFlavor<W> {
    type Output = W;
    type PushError = io::Error;
    type FinalizeError = io::Error;

    fn try_extend(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.0.write_all(bytes)
    }

    fn try_push(&mut self, byte: u8) -> io::Result<()> {
        self.try_extend(&[byte])
    }

    fn finalize(self) -> io::Result<W> {
        Ok(self.0)
    }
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
