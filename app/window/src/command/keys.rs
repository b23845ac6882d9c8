//! Keyboard shortcuts of commands, and their names.

use egui::Key;
use muster_core::text::i18n::tr;

/// A key with its modifiers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct KeyShortcut {
    /// With Alt, it also matches by its physical position, so that digits work on layouts such as
    /// AZERTY.
    pub key: Key,
    /// Whether Ctrl (on a Mac: Command) is held.
    pub ctrl: bool,
    /// Whether Shift is held.
    pub shift: bool,
    /// Whether Alt is held.
    pub alt: bool,
}

impl KeyShortcut {
    /// The keys that lead to the filter of a list.
    pub const FILTER: Self = Self::ctrl(Key::F);
    /// The keys that submit a field with several lines.
    pub const SUBMIT: Self = Self::ctrl(Key::Enter);

    /// The key alone.
    pub const fn plain(key: Key) -> Self {
        Self { key, ctrl: false, shift: false, alt: false }
    }

    /// The key with Ctrl.
    pub const fn ctrl(key: Key) -> Self {
        Self { ctrl: true, ..Self::plain(key) }
    }

    /// The key with Ctrl and Shift.
    pub const fn ctrl_shift(key: Key) -> Self {
        Self { shift: true, ..Self::ctrl(key) }
    }

    /// The key with Alt.
    pub const fn alt(key: Key) -> Self {
        Self { alt: true, ..Self::plain(key) }
    }

    /// Returns the name of the shortcut as the system writes it: `Ctrl+Shift+Z`, or `⇧⌘Z` on a Mac.
    pub fn text(self) -> String {
        if cfg!(target_os = "macos") {
            let key = if self.key == Key::Enter { "↩" } else { self.key_label() };
            let all = [(self.alt, "⌥"), (self.shift, "⇧"), (self.ctrl, "⌘"), (true, key)];
            return all.into_iter().filter(|&(applies, _)| applies).map(|(_, hint)| hint).collect();
        }
        let ctrl = self.ctrl.then_some(tr!("command-key-ctrl"));
        let shift = self.shift.then_some(tr!("command-key-shift"));
        let alt = self.alt.then_some(tr!("command-key-alt"));
        let all = [ctrl, shift, alt, Some(self.key_label())];
        all.into_iter().flatten().collect::<Vec<_>>().join("+")
    }

    fn key_label(self) -> &'static str {
        if self.key == Key::Enter {
            return tr!("help-key-enter");
        }
        // egui's symbol is the typographic minus, which no key prints.
        if self.key == Key::Minus { "-" } else { self.key.symbol_or_name() }
    }
}
