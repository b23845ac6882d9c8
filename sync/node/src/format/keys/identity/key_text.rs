//! The text of a key file: a version, the seed and its checksum.

use zeroize::Zeroizing;

use super::{Identity, IdentityError};

/// First line of a key file, before its version.
const TITLE: &str = "muster device key ";
const VERSION: u32 = 1;

impl Identity {
    pub(crate) fn file_text(&self) -> Zeroizing<String> {
        let seed = Zeroizing::new(data_encoding::HEXLOWER.encode(&*self.seed));
        Zeroizing::new(format!(
            "{TITLE}{VERSION}\n\
             # Whoever has this file can sign and read as this device. Keep it to yourself.\n\
             seed {}\n\
             check {}\n",
            *seed,
            seed_checksum(&self.seed),
        ))
    }

    pub(crate) fn parse(text: &[u8]) -> Result<Self, IdentityError> {
        let text = std::str::from_utf8(text).ok().ok_or(IdentityError::Damaged)?;
        let mut lines = text.lines().map(str::trim_end).filter(|it| !it.starts_with('#'));
        let version = lines.next().and_then(|it| it.strip_prefix(TITLE));
        // The version is checked first, so that a newer layout isn't reported as damage.
        match version.and_then(|it| it.parse::<u32>().ok()) {
            Some(VERSION) => {}
            Some(found) if found > VERSION => return Err(IdentityError::Newer { found }),
            Some(_) | None => return Err(IdentityError::Damaged),
        }
        let seed = lines.next().and_then(|it| it.strip_prefix("seed ")).and_then(|it| {
            let bytes = Zeroizing::new(data_encoding::HEXLOWER.decode(it.as_bytes()).ok()?);
            <[u8; 32]>::try_from(bytes.as_slice()).ok()
        });
        let seed = seed.map(Zeroizing::new).ok_or(IdentityError::Damaged)?;
        let checked = lines.next().and_then(|it| it.strip_prefix("check "));
        // Any 32 bytes are a valid seed. Without the checksum, a damaged file would load as another
        // device.
        if checked == Some(seed_checksum(&seed).as_str()) && lines.next().is_none() {
            Ok(Self::from_seed(*seed))
        } else {
            Err(IdentityError::Damaged)
        }
    }
}

fn seed_checksum(seed: &[u8; 32]) -> String {
    let check = blake3::derive_key("muster device key check v1", seed);
    data_encoding::HEXLOWER.encode(check.first_chunk::<4>().unwrap_or(&[0; 4]))
}
