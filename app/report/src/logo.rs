//! The user's logo on the first page: a small PNG or JPEG picture.

use imagesize::ImageType;

/// Maximum size of a logo, in bytes.
pub const MAX_BYTES: usize = 2 << 20;

/// A picture whose type and size were checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Logo {
    pub(crate) kind: LogoKind,
    /// Width and height in pixels. Neither is 0.
    pub(crate) size: (u16, u16),
    pub(crate) bytes: Vec<u8>,
}

/// Picture format of a logo.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogoKind {
    Png,
    Jpeg,
}

impl Logo {
    /// Returns `None` if `bytes` are too many, or are no picture in either format.
    pub fn new(bytes: Vec<u8>) -> Option<Self> {
        let found = imagesize::image_type(&bytes).ok().filter(|_| bytes.len() <= MAX_BYTES)?;
        let known = [(ImageType::Png, LogoKind::Png), (ImageType::Jpeg, LogoKind::Jpeg)];
        let (_, kind) = known.into_iter().find(|(it, _)| *it == found)?;
        let size = imagesize::blob_size(&bytes).ok()?;
        let pixels = |it: usize| u16::try_from(it).ok().filter(|it| *it > 0);
        Some(Self { kind, size: (pixels(size.width)?, pixels(size.height)?), bytes })
    }
}
