//! Fonts of the computer for characters that the shipped fonts lack.
//!
//! A missing or unreadable font never stops the window: the text is kept and drawn as boxes, and a
//! notice explains it.

use std::{
    panic::{AssertUnwindSafe, catch_unwind},
    sync::atomic::{AtomicBool, Ordering},
};

use egui::{FallbackRequest, FontFamily, FontInsert, FontProvider};
use egui_system_font_provider::SystemFontProvider;

/// Whether a character was requested that no font has.
static GLYPH_MISSING: AtomicBool = AtomicBool::new(false);
/// Whether a notice about that was shown.
static WAS_REPORTED: AtomicBool = AtomicBool::new(false);

/// Returns `true` once, at the first call after a character was found missing.
pub(crate) fn report_missing_once() -> bool {
    GLYPH_MISSING.load(Ordering::Relaxed) && !WAS_REPORTED.swap(true, Ordering::Relaxed)
}

/// Common scripts that the shipped fonts lack, each with one of its characters.
const SCRIPTS: [(&str, &str); 7] = [
    ("Arabic", "ع"),
    ("Chinese", "中"),
    ("Devanagari", "ह"),
    ("Hebrew", "ש"),
    ("Japanese", "あ"),
    ("Korean", "한"),
    ("Thai", "ก"),
];

/// Returns the common scripts for which this computer has no font.
pub fn find_missing_scripts() -> Vec<&'static str> {
    let fonts = SystemFonts::read();
    let family = FontFamily::Proportional;
    let has_font = |cluster| fonts.find(&FallbackRequest { cluster, family: &family }).is_some();
    SCRIPTS.iter().filter(|&&(_, sample)| !has_font(sample)).map(|&(script, _)| script).collect()
}

/// The fonts of the computer.
pub(crate) struct SystemFonts<P> {
    fonts: P,
    /// Whether reading the fonts has failed. They aren't read again.
    has_failed: AtomicBool,
}

impl SystemFonts<SystemFontProvider> {
    /// Starts reading the fonts, on a thread of its own.
    pub(crate) fn read() -> Self {
        Self::with_provider(SystemFontProvider::new())
    }
}

impl<P: FontProvider> SystemFonts<P> {
    fn with_provider(fonts: P) -> Self {
        Self { fonts, has_failed: AtomicBool::new(false) }
    }

    fn find(&self, request: &FallbackRequest<'_>) -> Option<FontInsert> {
        if self.has_failed.load(Ordering::Relaxed) {
            return None;
        }
        let found = catch_unwind(AssertUnwindSafe(|| self.fonts.font_for(request)));
        found.unwrap_or_else(|_panic| {
            tracing::debug!("the fonts of this computer can't be read");
            self.has_failed.store(true, Ordering::Relaxed);
            None
        })
    }
}

impl<P: FontProvider> FontProvider for SystemFonts<P> {
    fn font_for(&self, request: &FallbackRequest<'_>) -> Option<FontInsert> {
        let found = self.find(request);
        if found.is_none() && request.cluster.chars().any(char::is_alphabetic) {
            GLYPH_MISSING.store(true, Ordering::Relaxed);
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unreadable_system_fonts_are_reported_once() {
        let fonts = SystemFonts::with_provider(|_: &FallbackRequest<'_>| -> Option<FontInsert> {
            panic!("there are no fonts")
        });
        let family = FontFamily::Proportional;
        for cluster in ["日", "ע"] {
            assert!(fonts.font_for(&FallbackRequest { cluster, family: &family }).is_none());
        }
        assert!(report_missing_once(), "missing characters are reported");
        assert!(!report_missing_once(), "only once");
    }
}
