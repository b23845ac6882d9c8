//! The window over a real node, operated by the names of its controls.

use std::{path::Path, thread, time::Duration};

use egui::{Key, Modifiers, accesskit::Role};
use egui_kittest::{
    Harness, Node,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_core::{navigation::screen::Screen, text::i18n::Locale};
use muster_model::snapshot::Workspace;
use muster_window::{app::App, files};
use muster_window_tests::{drop_file, offline_options, open_with_node};

/// Pause between two frames while the window works in the background. Its node ends the pause
/// early.
const PAUSE: Duration = Duration::from_millis(25);
/// Number of pauses before a wait fails: a minute. A change in one page can fail many rows, and
/// each waits that long.
const MAX_PAUSES: usize = 2_400;

const FIELDS: &[Role] = &[Role::TextInput, Role::MultilineTextInput];
const BUTTONS: &[Role] = &[Role::Button, Role::CheckBox, Role::RadioButton, Role::ComboBox];

pub(super) struct Window(Harness<'static, App>);

impl Window {
    /// Opens the only workspace in `data_dir`.
    pub(super) fn open(data_dir: &Path) -> Self {
        let mut window = Self(open_with_node(offline_options(data_dir)));
        files::ask_in_window(&window.0.ctx);
        window.0.state_mut().state_mut().data_dir = Some(data_dir.to_owned());
        let workspace = window.workspace().id;
        window.0.state_mut().state_mut().open(workspace);
        window
    }

    pub(super) fn workspace(&self) -> &Workspace {
        self.0.state().node_state().workspaces.values().next().unwrap().workspace.unredacted()
    }

    /// Closes the window as a user does, and returns what it showed last.
    pub(super) fn close(mut self) -> String {
        let texts = self.describe();
        let ctx = self.0.ctx.clone();
        self.0.state_mut().close(&ctx);
        texts
    }

    pub(super) fn go(&mut self, page: &str) {
        let screen = Screen::ALL.into_iter().find(|it| format!("{it:?}") == page).expect(page);
        self.0.state_mut().state_mut().go(screen);
        self.0.run_ok();
    }

    pub(super) fn go_to_question(&mut self, id: &str) {
        self.go("Answer");
        self.0.state_mut().state_mut().question = Some(id.parse().unwrap());
        self.0.run_ok();
    }

    pub(super) fn set_language(&mut self, locale: Locale) {
        self.0.state_mut().state_mut().system_locale.forced = Some(locale);
        self.0.run_ok();
    }

    pub(super) fn press(&mut self, name: &str) {
        self.wait_for(name, |window| window.find(BUTTONS, name).is_some_and(|it| is_enabled(&it)));
        self.find(BUTTONS, name).unwrap().click_accesskit();
        self.0.run_ok();
    }

    pub(super) fn replace_text(&mut self, field: &str, text: &str) {
        self.wait_for(field, |it| it.find(FIELDS, field).is_some());
        let found = self.find(FIELDS, field).unwrap();
        found.scroll_to_me();
        found.focus();
        self.0.run_ok();
        self.0.key_press_modifiers(Modifiers::COMMAND, Key::A);
        self.find(FIELDS, field).unwrap().type_text(text);
        self.0.run_ok();
    }

    /// Presses a key such as `3` or `Ctrl+Enter`.
    pub(super) fn press_keys(&mut self, keys: &str) {
        let (modifiers, name) = match keys.strip_prefix("Ctrl+") {
            Some(name) => (Modifiers::COMMAND, name),
            None => (Modifiers::NONE, keys),
        };
        self.0.key_press_modifiers(modifiers, Key::from_name(name).expect(keys));
        self.0.run_ok();
    }

    pub(super) fn drop_file(&mut self, path: &Path) {
        drop_file(&mut self.0, path);
    }

    /// Waits until the window shows each of `texts`, with the details of its warnings unfolded.
    pub(super) fn expect_texts(&mut self, texts: &[String]) {
        if self.find(BUTTONS, "Show the details").is_some() {
            self.press("Show the details");
        }
        for text in texts {
            self.wait_for(text, |it| it.0.query_all_by_label_contains(text).next().is_some());
        }
    }

    /// Waits until the control called `name` is disabled, and gives `reason` in its tooltip.
    pub(super) fn expect_disabled(&mut self, name: &str, reason: &str) {
        let has_reason = |it: Node<'_>| {
            let tooltip = it.accesskit_node().description().unwrap_or_default();
            !is_enabled(&it) && tooltip.trim_end_matches('.') == reason
        };
        let expected = format!("{name} (disabled: {reason})");
        self.wait_for(&expected, |it| it.find(BUTTONS, name).is_some_and(has_reason));
    }

    /// Returns the choice that the drop-down list called `name` shows.
    pub(super) fn chosen(&mut self, name: &str) -> String {
        self.wait_for(name, |it| it.find(BUTTONS, name).is_some());
        self.find(BUTTONS, name).unwrap().accesskit_node().value().unwrap_or_default()
    }

    pub(super) fn expect_absent(&self, name: &str) {
        assert!(self.find(BUTTONS, name).is_none(), "“{name}” is offered: {}", self.describe());
    }

    /// Draws frames until `condition` is true. Returns `false` if that takes too long.
    pub(super) fn happens(&mut self, condition: impl Fn(&Self) -> bool) -> bool {
        for _ in 0..MAX_PAUSES {
            if condition(self) {
                return true;
            }
            thread::park_timeout(PAUSE);
            self.0.step();
        }
        false
    }

    fn wait_for(&mut self, expected: &str, condition: impl Fn(&Self) -> bool) {
        assert!(self.happens(condition), "“{expected}” is missing: {}", self.describe());
    }

    /// Returns the control called `name`, or else one whose name contains it. Of several it returns
    /// the last, which is in the dialog if one is open.
    fn find<'a>(&'a self, roles: &'static [Role], name: &'a str) -> Option<Node<'a>> {
        let last = |by: By<'a>| {
            self.0.query_all(by.predicate(move |it| roles.contains(&it.role()))).next_back()
        };
        last(By::new().label(name)).or_else(|| last(By::new().label_contains(name)))
    }

    /// Lists the texts and controls.
    pub(super) fn describe(&self) -> String {
        let describe = |node: Node<'_>| {
            let it = node.accesskit_node();
            if it.role() == Role::Label {
                return it.value();
            }
            let reason = it.description().unwrap_or_default();
            let state =
                if it.is_disabled() { format!(" (disabled: {reason})") } else { String::new() };
            Some(format!("[{}{state}]", it.label()?))
        };
        let nodes = self.0.query_all(By::new().predicate(|_| true));
        nodes.filter_map(describe).collect::<Vec<_>>().join(" | ")
    }
}

fn is_enabled(control: &Node<'_>) -> bool {
    !control.accesskit_node().is_disabled()
}
