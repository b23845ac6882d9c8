//! Widgets that the pages share.
//!
//! **Invariant:** widgets depend on egui, the theme and translations, never on the model. Each has
//! an accessible name, can be used with the keyboard, and shows its focus.

pub mod button;
pub mod cell;
pub mod chart;
pub mod dialog;
pub mod feedback;
pub mod field;
pub mod filter;
pub mod focus;
pub mod form;
pub mod layout;
pub mod level;
pub mod level_list;
pub mod list;
pub mod mapped_table;
mod paint;
pub mod palette;
pub mod people;
pub mod picker;
pub mod popup;
pub mod progress;
pub mod prose;
pub mod selector;
pub mod sidebar_item;
pub mod status;
pub mod strip;
pub mod table;
pub mod text;
mod text_edit;
pub mod toast;

pub use button::Button;
pub use layout::{card, page, section};

/// State of a widget that can be on or off.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ToggleState {
    /// Chosen, selected or switched on.
    On,
    /// Not chosen, selected or switched on.
    Off,
}

impl From<bool> for ToggleState {
    fn from(on: bool) -> Self {
        if on { Self::On } else { Self::Off }
    }
}

impl ToggleState {
    /// Returns whether it is on.
    pub fn is_on(self) -> bool {
        self == Self::On
    }
}

/// Converts a number of things on the screen, to compute a length.
#[expect(clippy::cast_precision_loss, reason = "a page shows fewer than 2^24 things")]
pub fn to_f32(n: usize) -> f32 {
    n as f32
}
