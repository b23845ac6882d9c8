//! The commands that go to a page: their icons and keys, and the reasons why one is disabled.
//!
//! A [`Screen`] is the id of a page. It is defined in `muster_core`, because texts outside the
//! window name pages too.

use egui::Key;
use muster_core::{navigation::screen::Screen, text::i18n::tr};
use muster_sync::node::state::NodeState;

use super::KeyShortcut;
use crate::{
    state::WindowState,
    theme::icon::{self, Icon},
};

/// Returns the icon of the page.
pub fn icon(screen: Screen) -> Icon {
    match screen {
        Screen::Welcome => icon::SPROUT,
        Screen::Home => icon::HOME,
        Screen::Join => icon::TICKET,
        Screen::Collect => icon::GAUGE,
        Screen::NewReview => icon::CLIPBOARD_LIST,
        Screen::Answer => icon::LIST_CHECKS,
        Screen::Discuss => icon::HANDSHAKE,
        Screen::Conflicts => icon::SPLIT,
        Screen::Result => icon::SHIELD_CHECK,
        Screen::Plan => icon::ROUTE,
        Screen::Settings => icon::SETTINGS,
    }
}

/// Returns the keyboard shortcut of the page. With Alt, digits follow the order of the sidebar.
pub fn keys(screen: Screen) -> Option<KeyShortcut> {
    let key = match screen {
        Screen::Collect => Key::Num1,
        Screen::Discuss => Key::Num2,
        Screen::Result => Key::Num3,
        Screen::Plan => Key::Num4,
        Screen::Answer => Key::Num5,
        Screen::Home => Key::Num9,
        Screen::Settings => return Some(KeyShortcut::ctrl(Key::Comma)),
        Screen::Welcome | Screen::Join | Screen::NewReview | Screen::Conflicts => return None,
    };
    Some(KeyShortcut::alt(key))
}

/// Returns the reason why the page is disabled, if it is.
pub fn why_not(
    screen: Screen,
    state: &WindowState,
    node_state: &NodeState,
) -> Option<&'static str> {
    if !screen.needs_workspace() {
        return None;
    }
    if state.workspace(node_state).is_none() {
        return Some(tr!("command-why-workspace-first"));
    }
    if screen == Screen::Conflicts && !state.has_conflicts() {
        return Some(tr!("command-why-no-conflicts"));
    }
    let needs_review =
        matches!(screen, Screen::Answer | Screen::Discuss | Screen::Result | Screen::Plan);
    (needs_review && state.review(node_state).is_none()).then_some(tr!("command-why-review-first"))
}
