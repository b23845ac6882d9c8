//! The user's logo on the first page: a small PNG or JPEG picture.

mod picture;

pub(crate) use self::picture::picture_size;

/// Maximum size of a logo, in bytes.
pub const MAX_BYTES: usize = 2 << 20;

/// A picture whose type and size were checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Logo {
    kind: LogoKind,
    bytes: Vec<u8>,
}

/// Picture format of a logo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogoKind {
    Png,
    Jpeg,
}

/// Reason why a file can't be used as a logo.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LogoError {
    /// Too large.
    #[error("the logo is larger than 2 MiB")]
    Large,
    /// Neither a PNG nor a JPEG picture.
    #[error("the logo is neither a PNG nor a JPEG picture")]
    Kind,
}

impl Logo {
    /// Checks the size and type of a picture.
    pub fn new(bytes: Vec<u8>) -> Result<Self, LogoError> {
        if bytes.len() > MAX_BYTES {
            return Err(LogoError::Large);
        }
        let kind = if bytes.starts_with(b"\x89PNG\r\n\x1a\n") {
            LogoKind::Png
        } else if bytes.starts_with(b"\xff\xd8\xff") {
            LogoKind::Jpeg
        } else {
            return Err(LogoError::Kind);
        };
        Ok(Self { kind, bytes })
    }

    /// Returns its format.
    pub fn kind(&self) -> LogoKind {
        self.kind
    }

    /// Returns the content of the file.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }
}
