//! Commands of the window. The command palette, shortcuts, tooltips and the list of keys are made
//! from them.
//!
//! Pages push an [`Effect`], and `app` performs it.

mod keys;
pub mod screen;

use std::path::PathBuf;

use egui::Key;
use muster_base::{
    ids::{NodeId, ReviewId, WorkspaceId},
    progress::WorkProgress,
};
use muster_core::{
    navigation::screen::Screen,
    text::i18n::tr,
    use_case::{
        Prepared,
        undo::{UndoDirection, UndoStep},
    },
};
use muster_sync::{
    format::{address::NetworkMode, direct_sync::Consent},
    node::{command::Committed, state::NodeState},
};

use crate::{
    bridge::AnyCall,
    route::Route,
    state::{
        WindowState,
        settings::{MAX_TEXT_PERCENT, MIN_TEXT_PERCENT, SettingChange},
        toasts::ToastKind,
    },
    task::{Responder, Task},
    theme::{
        Appearance,
        icon::{self, Icon},
    },
};

pub use keys::KeyShortcut;

/// An action that the user requested with a click, a key or the palette.
#[derive(Debug)]
pub enum Effect {
    /// Writes the edits of a running use case.
    Save(Prepared, Responder<Committed>, WorkProgress),
    /// Sends a request to the node. The page keeps its task.
    Call(Box<dyn AnyCall>),
    /// Shows a message if the task fails.
    ReportFailure(Task<()>),
    /// Runs a command of the window.
    Run(WindowCommand),
    /// Goes to a page unconditionally. In contrast, [`WindowCommand::Go`] first checks whether the
    /// page is disabled.
    Go(Screen),
    /// Opens a dialog or a place on another page.
    Route(Route),
    /// Opens a workspace.
    Open(WorkspaceId),
    /// Opens a workspace with the latest review of one of its sites.
    OpenSite(WorkspaceId, ReviewId),
    /// Shows another review of the workspace.
    ShowReview(ReviewId),
    /// Switches the full screen, with large letters for a projector, on or off.
    SetFullScreen(bool),
    /// Shows a question on the pages that show one question at a time.
    ShowQuestion(Option<NodeId>),
    /// Copies a text to the clipboard. The second value describes it in the message that follows.
    Copy(String, &'static str),
    /// Shows a message with a headline and a remedy.
    ShowMessage(ToastKind, String, String),
    /// Shows a headline and a sentence about the change before it, with a button that undoes the
    /// change.
    ShowUndoable(String, String),
    /// Lets Undo take back a change that was saved by the work of a use case.
    RecordUndo(UndoStep),
    /// Shows a message with a headline and a remedy about the file that was saved at this path, and
    /// offers to open it.
    ShowSavedFile(PathBuf, String, String),
    /// Lets the latest message stay until the user closes it.
    KeepMessage,
    /// Opens a file in the program that the desktop uses for it.
    OpenFile(PathBuf),
    /// Shows a file in the file manager.
    ShowInFolder(PathBuf),
    /// Closes the message with this number.
    CloseToast(u64),
    /// Closes the overlay above the page.
    CloseOverlay,
    /// Changes a setting of this device.
    ChangeSetting(SettingChange),
    /// Stores the user's answer about background sync.
    SetBackground(Consent),
}

impl Effect {
    /// Returns whether the effect is still performed when the window closes, because it may store
    /// something.
    pub fn is_saved_before_closing(&self) -> bool {
        matches!(self, Self::Save(..) | Self::Call(_) | Self::ChangeSetting(_))
    }
}

/// Effects of one frame, in order.
pub type Effects = Vec<Effect>;

/// A command of the window, as listed in the palette.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum WindowCommand {
    /// Goes to a page.
    Go(Screen),
    /// Opens or closes the palette.
    Palette,
    /// Goes to the filter of the list shown. On a page without one, opens the palette.
    Find,
    /// Opens or closes the help about the page and its keys.
    Help,
    /// Opens or closes the details panel.
    Details,
    /// Undoes the user's last change.
    Undo,
    /// Repeats the change that was undone last.
    Redo,
    /// Exchanges changes with all folders, and with all members that can be reached.
    SyncNow,
    /// Opens the dialog Sync and backup.
    SyncAndBackup,
    /// Shows the people, with the user's devices.
    Devices,
    /// Opens the dialog that continues the workspace in a new one.
    ContinueWorkspace,
    /// Asks for any file, and opens it.
    OpenFile,
    /// Enlarges the text.
    Larger,
    /// Reduces the text.
    Smaller,
    /// Restores the normal size of the text.
    NormalSize,
    /// Uses the light or dark theme, as the system does.
    FollowSystem,
    /// Uses the light theme.
    Light,
    /// Uses the dark theme.
    Dark,
    /// Switches high contrast on or off.
    Contrast,
    /// Verifies every signature of the workspace again.
    Verify,
    /// Asks for a table of another tool, and imports it as an earlier review.
    ImportReview,
    /// Closes the window.
    Quit,
}

/// Title, icon and keys of a command.
#[derive(Debug, Clone, Copy)]
pub struct CommandLabel {
    /// Title: a verb with its object.
    pub title: &'static str,
    pub icon: Icon,
    /// Keys, if any.
    pub keys: Option<KeyShortcut>,
}

impl CommandLabel {
    /// Returns the name of the keyboard shortcut, such as `Ctrl+Shift+Z`; empty if there is none.
    pub fn shortcut(&self) -> String {
        self.keys.map_or_default(KeyShortcut::text)
    }
}

impl WindowCommand {
    /// Every command, in the order of the palette.
    pub fn all() -> Vec<Self> {
        let mut all: Vec<Self> = Screen::ALL.into_iter().map(Self::Go).collect();
        all.extend([
            Self::Undo,
            Self::Redo,
            Self::SyncNow,
            Self::SyncAndBackup,
            Self::Devices,
            Self::OpenFile,
            Self::ImportReview,
            Self::Details,
            Self::Palette,
            Self::Find,
            Self::Help,
            Self::Larger,
            Self::Smaller,
            Self::NormalSize,
            Self::FollowSystem,
            Self::Light,
            Self::Dark,
            Self::Contrast,
            Self::Verify,
            Self::ContinueWorkspace,
            Self::Quit,
        ]);
        all
    }

    /// Returns the name of the page it opens; empty if it opens none.
    pub fn page(self) -> &'static str {
        if let Self::Go(screen) = self { screen.title() } else { "" }
    }

    /// Returns synonyms for the search in the palette.
    pub fn synonyms(self) -> &'static str {
        match self {
            Self::Go(screen) => screen.synonyms(),
            Self::Palette | Self::Devices | Self::ContinueWorkspace => "",
            Self::Find => tr!("command-find-do-find"),
            Self::Help => tr!("command-find-do-keys"),
            Self::Details => tr!("command-find-do-details"),
            Self::Undo => tr!("command-find-do-undo"),
            Self::Redo => tr!("command-find-do-redo"),
            Self::SyncNow => tr!("command-find-do-sync-now"),
            Self::SyncAndBackup => tr!("command-find-exchange"),
            Self::OpenFile => tr!("command-find-do-open-file"),
            Self::Larger => tr!("command-find-do-larger"),
            Self::Smaller => tr!("command-find-do-smaller"),
            Self::NormalSize => tr!("command-find-do-normal-size"),
            Self::FollowSystem => tr!("command-find-do-follow-system"),
            Self::Light => tr!("command-find-do-light"),
            Self::Dark => tr!("command-find-do-dark"),
            Self::Contrast => tr!("command-find-do-contrast"),
            Self::Verify => tr!("command-find-do-verify"),
            Self::ImportReview => tr!("command-find-do-import-review"),
            Self::Quit => tr!("command-find-do-quit"),
        }
    }

    /// Returns title, icon and keys.
    pub fn label(self) -> CommandLabel {
        let (title, icon) = match self {
            Self::Go(screen) => (screen.go_title(), screen::icon(screen)),
            Self::Palette => (tr!("command-do-palette"), icon::COMMAND),
            Self::Find => (tr!("command-do-find"), icon::SEARCH),
            Self::Help => (tr!("command-do-keys"), icon::CIRCLE_HELP),
            Self::Details => (tr!("command-do-details"), icon::PANEL_RIGHT),
            Self::Undo => (tr!("command-do-undo"), icon::UNDO_2),
            Self::Redo => (tr!("command-do-redo"), icon::REDO_2),
            Self::SyncNow => (tr!("command-do-sync-now"), icon::REFRESH_CW),
            Self::SyncAndBackup => (tr!("command-page-exchange"), icon::HARD_DRIVE),
            Self::Devices => (tr!("shell-my-devices"), icon::LAPTOP),
            Self::ContinueWorkspace => (tr!("continue-offer"), icon::BUILDING_2),
            Self::OpenFile => (tr!("command-do-open-file"), icon::FOLDER_OPEN),
            Self::Larger => (tr!("command-do-larger"), icon::PLUS),
            Self::Smaller => (tr!("command-do-smaller"), icon::MINUS),
            Self::NormalSize => (tr!("command-do-normal-size"), icon::TYPE),
            Self::FollowSystem => (tr!("command-do-follow-system"), icon::MONITOR),
            Self::Light => (tr!("command-do-light"), icon::SUN),
            Self::Dark => (tr!("command-do-dark"), icon::MOON),
            Self::Contrast => (tr!("command-do-contrast"), icon::CONTRAST),
            Self::Verify => (tr!("command-do-verify"), icon::SHIELD_CHECK),
            Self::ImportReview => (tr!("tables-title"), icon::IMPORT),
            Self::Quit => (tr!("command-do-quit"), icon::POWER),
        };
        CommandLabel { title, icon, keys: self.keys() }
    }

    fn keys(self) -> Option<KeyShortcut> {
        Some(match self {
            Self::Go(screen) => return screen::keys(screen),
            Self::Palette => KeyShortcut::ctrl(Key::K),
            Self::Find => KeyShortcut::FILTER,
            Self::Help => KeyShortcut::plain(Key::Questionmark),
            Self::Details => KeyShortcut::plain(Key::F4),
            Self::Undo => KeyShortcut::ctrl(Key::Z),
            Self::Redo => KeyShortcut::ctrl_shift(Key::Z),
            Self::SyncNow => KeyShortcut::plain(Key::F5),
            Self::SyncAndBackup => KeyShortcut::alt(Key::Num0),
            Self::OpenFile => KeyShortcut::ctrl(Key::O),
            Self::Larger => KeyShortcut::ctrl(Key::Plus),
            Self::Smaller => KeyShortcut::ctrl(Key::Minus),
            Self::NormalSize => KeyShortcut::ctrl(Key::Num0),
            Self::Quit => KeyShortcut::ctrl(Key::Q),
            Self::Devices
            | Self::ContinueWorkspace
            | Self::FollowSystem
            | Self::Light
            | Self::Dark
            | Self::Contrast
            | Self::ImportReview
            | Self::Verify => return None,
        })
    }

    /// Returns the reason why the command is disabled, if it is.
    pub fn why_not(self, state: &WindowState, node_state: &NodeState) -> Option<&'static str> {
        let no_workspace =
            state.workspace(node_state).is_none().then_some(tr!("command-why-workspace-first"));
        let synced = state.synced_workspace(node_state);
        match self {
            Self::Go(screen) => screen::why_not(screen, state, node_state),
            Self::Undo => why_no_undo(UndoDirection::Undo, state, node_state),
            Self::Redo => why_no_undo(UndoDirection::Redo, state, node_state),
            Self::SyncNow => {
                let has_no_way = synced.is_some_and(|it| {
                    it.sync.mode == NetworkMode::Off && it.sync.folders.is_empty()
                });
                no_workspace.or(has_no_way.then_some(tr!("command-why-network-off")))
            }
            Self::SyncAndBackup | Self::Devices | Self::Verify | Self::ImportReview => no_workspace,
            Self::ContinueWorkspace => {
                let is_empty = synced.is_some_and(|it| it.workspace.reviews.is_empty());
                no_workspace.or(is_empty.then_some(tr!("command-why-review-first")))
            }
            Self::Larger => (state.settings.text_percent >= MAX_TEXT_PERCENT)
                .then_some(tr!("command-why-largest")),
            Self::Smaller => (state.settings.text_percent <= MIN_TEXT_PERCENT)
                .then_some(tr!("command-why-smallest")),
            Self::NormalSize => {
                (state.settings.text_percent == 100).then_some(tr!("command-why-size-normal"))
            }
            Self::Details => {
                (!state.screen.shows_a_question()).then_some(tr!("command-why-question-first"))
            }
            Self::FollowSystem => already_chosen(state, Appearance::System),
            Self::Light => already_chosen(state, Appearance::Light),
            Self::Dark => already_chosen(state, Appearance::Dark),
            Self::Palette
            | Self::Find
            | Self::Help
            | Self::Contrast
            | Self::OpenFile
            | Self::Quit => None,
        }
    }
}

/// Returns the reason why Undo or Redo is disabled, if it is.
fn why_no_undo(
    direction: UndoDirection,
    state: &WindowState,
    node_state: &NodeState,
) -> Option<&'static str> {
    if state.read_only.is_some() {
        return Some(tr!("command-why-read-only"));
    }
    let Some(step) = state.workspace.and_then(|it| state.undo.next(direction, it)) else {
        return Some(match direction {
            UndoDirection::Undo => tr!("command-why-nothing-to-undo"),
            UndoDirection::Redo => tr!("command-why-nothing-to-redo"),
        });
    };
    let synced = node_state.workspaces.get(&step.workspace);
    let is_closed = synced.is_some_and(|it| {
        step.edits.iter().any(|edit| it.workspace.closed_review_affected(edit).is_some())
    });
    is_closed.then_some(tr!("command-why-closed-since"))
}

fn already_chosen(state: &WindowState, appearance: Appearance) -> Option<&'static str> {
    (state.settings.appearance == appearance).then_some(tr!("command-why-already"))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn no_two_commands_share_a_title_or_a_key() {
        let mut titles = BTreeSet::new();
        let mut keys = BTreeSet::new();
        for command in WindowCommand::all() {
            let label = command.label();
            assert!(titles.insert(label.title), "{}", label.title);
            if let Some(shortcut) = label.keys {
                assert!(keys.insert(shortcut.text()), "{}", label.title);
            }
        }
    }

    #[test]
    fn without_a_workspace_every_command_says_what_is_missing() {
        let state = WindowState::default();
        let node_state = NodeState::default();
        let why_not = |command: WindowCommand| command.why_not(&state, &node_state);
        assert_eq!(why_not(WindowCommand::Go(Screen::Answer)), Some("Open an organisation first"));
        assert_eq!(why_not(WindowCommand::SyncNow), Some("Open an organisation first"));
        assert_eq!(why_not(WindowCommand::Undo), Some("Nothing to undo"));
        assert_eq!(why_not(WindowCommand::Palette), None);
    }
}
