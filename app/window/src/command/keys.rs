//! Keyboard shortcuts of commands, and their names.

use muster_core::text::i18n::tr;

/// Keys a command can have. With Alt, a key also matches by its physical position, so that digits
/// work on layouts such as AZERTY.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "keys are called what they print")]
pub enum ShortcutKey {
    F,
    K,
    O,
    Q,
    W,
    Y,
    Z,
    Enter,
    F4,
    F5,
    Plus,
    Minus,
    Questionmark,
    Comma,
    Num0,
    Num1,
    Num2,
    Num3,
    Num4,
    Num5,
    Num9,
}

/// A key with its modifiers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct KeyShortcut {
    /// The key.
    pub key: ShortcutKey,
    /// Whether Ctrl (on a Mac: Command) is held.
    pub ctrl: bool,
    /// Whether Shift is held.
    pub shift: bool,
    /// Whether Alt is held.
    pub alt: bool,
}

impl KeyShortcut {
    /// The keys that lead to the filter of a list.
    pub const FILTER: Self = Self::ctrl(ShortcutKey::F);
    /// The keys that submit a field with several lines.
    pub const SUBMIT: Self = Self::ctrl(ShortcutKey::Enter);

    /// The key alone.
    pub const fn plain(key: ShortcutKey) -> Self {
        Self { key, ctrl: false, shift: false, alt: false }
    }

    /// The key with Ctrl.
    pub const fn ctrl(key: ShortcutKey) -> Self {
        Self { ctrl: true, ..Self::plain(key) }
    }

    /// The key with Ctrl and Shift.
    pub const fn ctrl_shift(key: ShortcutKey) -> Self {
        Self { shift: true, ..Self::ctrl(key) }
    }

    /// The key with Alt.
    pub const fn alt(key: ShortcutKey) -> Self {
        Self { alt: true, ..Self::plain(key) }
    }

    /// Returns the name of the shortcut as the system writes it: `Ctrl+Shift+Z`, or `⇧⌘Z` on a Mac.
    pub fn text(self) -> String {
        if cfg!(target_os = "macos") {
            let key = if self.key == ShortcutKey::Enter { "↩" } else { self.key.label() };
            let all = [(self.alt, "⌥"), (self.shift, "⇧"), (self.ctrl, "⌘"), (true, key)];
            return all.into_iter().filter(|&(applies, _)| applies).map(|(_, hint)| hint).collect();
        }
        let ctrl = self.ctrl.then_some(tr!("command-key-ctrl"));
        let shift = self.shift.then_some(tr!("command-key-shift"));
        let alt = self.alt.then_some(tr!("command-key-alt"));
        let all = [ctrl, shift, alt, Some(self.key.label())];
        all.into_iter().flatten().collect::<Vec<_>>().join("+")
    }
}

impl ShortcutKey {
    /// Returns the label of the key.
    pub fn label(self) -> &'static str {
        match self {
            Self::F => "F",
            Self::K => "K",
            Self::O => "O",
            Self::Q => "Q",
            Self::W => "W",
            Self::Y => "Y",
            Self::Z => "Z",
            Self::Enter => tr!("help-key-enter"),
            Self::F4 => "F4",
            Self::F5 => "F5",
            Self::Plus => "+",
            Self::Minus => "-",
            Self::Questionmark => "?",
            Self::Comma => ",",
            Self::Num0 => "0",
            Self::Num1 => "1",
            Self::Num2 => "2",
            Self::Num3 => "3",
            Self::Num4 => "4",
            Self::Num5 => "5",
            Self::Num9 => "9",
        }
    }
}
