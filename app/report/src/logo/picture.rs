//! The size of a logo, read from its file.

/// Returns the width and height of a PNG or JPEG in pixels, if they can be read.
pub(crate) fn picture_size(bytes: &[u8]) -> Option<(u32, u32)> {
    if bytes.starts_with(b"\x89PNG") {
        let read_u32 = |at: usize| -> Option<u32> {
            Some(u32::from_be_bytes(bytes.get(at..at + 4)?.try_into().ok()?))
        };
        // The first chunk (IHDR) has width and height.
        return read_u32(16).zip(read_u32(20)).filter(|&(width, height)| width > 0 && height > 0);
    }
    let read_u16 = |at: usize| -> Option<u32> {
        Some(u32::from(u16::from_be_bytes(bytes.get(at..at + 2)?.try_into().ok()?)))
    };
    // A JPEG is a sequence of segments. The start-of-frame segment has height and width.
    let mut at = 2;
    while let (Some(0xFF), Some(kind)) = (bytes.get(at).copied(), bytes.get(at + 1).copied()) {
        let is_frame = matches!(kind, 0xC0..=0xCF) && !matches!(kind, 0xC4 | 0xC8 | 0xCC);
        if is_frame {
            return read_u16(at + 7)
                .zip(read_u16(at + 5))
                .filter(|&(width, height)| width > 0 && height > 0);
        }
        at += 2 + usize::try_from(read_u16(at + 2)?).ok()?;
    }
    None
}
