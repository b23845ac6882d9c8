//! Names of the organisation and the user. The first start gives both a placeholder, and a dialog
//! asks for the real ones when another person is about to read them.

use egui::Ui;
use muster_base::names::is_same_name;
use muster_core::{
    text::{
        advice::Advice,
        i18n::{Locale, tr, with_locale},
    },
    use_case::Saved,
};
use muster_model::{control::op::RenameTarget, review::Rename, snapshot::Workspace};
use muster_sync::node::state::NodeState;

use super::PageContext;
use crate::{task::Task, theme, widgets::field};

/// Names as typed.
#[derive(Debug, Default)]
pub struct NamesState {
    organisation: String,
    me: String,
}

impl NamesState {
    pub(crate) fn own_name(&self) -> &str {
        self.me.trim()
    }
}

/// Returns a placeholder for an organisation that no workspace on this device has as its name.
pub fn unused_placeholder(node_state: &NodeState) -> String {
    let placeholder = tr!("welcome-organisation-default");
    let is_taken = |name: &str| {
        node_state.workspaces.values().any(|it| is_same_name(&it.workspace.name, name))
    };
    let mut name = placeholder.to_owned();
    let mut number = 1;
    while is_taken(&name) {
        number += 1;
        name = format!("{placeholder} {number}");
    }
    name
}

/// Returns whether `name` is a placeholder in any language, with or without a number after it.
fn is_placeholder(name: &str, placeholder: fn() -> &'static str) -> bool {
    let name = name.trim_end_matches(|it: char| it.is_ascii_digit() || it == ' ');
    Locale::ALL.into_iter().any(|it| with_locale(it, placeholder) == name)
}

/// Returns whether both placeholders have been replaced.
pub fn are_saved(workspace: &Workspace) -> bool {
    !lacks_organisation(workspace) && !lacks_own_name(workspace)
}

fn lacks_organisation(workspace: &Workspace) -> bool {
    is_placeholder(&workspace.name, || tr!("welcome-organisation-default"))
}

fn lacks_own_name(workspace: &Workspace) -> bool {
    workspace.own_member().is_some_and(|it| is_placeholder(&it.name, || tr!("welcome-me-default")))
}

/// Draws a field for each name that is still a placeholder. Returns the reason why the dialog can't
/// go on yet.
pub fn draw_fields<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) -> Option<&'static str> {
    let workspace = cx.workspace()?;
    let state = &mut cx.shared.names;
    let mut why_not = None;
    if lacks_organisation(workspace) {
        let name = tr!("welcome-organisation");
        let hint = tr!("welcome-organisation-hint");
        field::field(ui, name, hint, &mut state.organisation);
        let mut others =
            cx.node_state.workspaces.values().filter(|it| it.workspace.id != workspace.id);
        if state.organisation.trim().is_empty() {
            why_not = Some(tr!("welcome-organisation-missing"));
        } else if others.any(|it| is_same_name(&it.workspace.name, &state.organisation)) {
            why_not = Some(tr!("welcome-organisation-taken"));
        }
        ui.add_space(theme::XS);
    }
    if lacks_own_name(workspace) {
        field::field(ui, tr!("welcome-me"), tr!("welcome-me-hint"), &mut state.me);
        why_not = why_not.or(state.me.trim().is_empty().then_some(tr!("join-name-first")));
        ui.add_space(theme::XS);
    }
    why_not
}

/// Returns the changes for the names that were typed, and remembers the user's own. The caller
/// writes them together with its other edits.
pub fn confirm<D>(cx: &mut PageContext<'_, D>) -> Vec<Rename> {
    let Some(workspace) = cx.workspace() else { return Vec::new() };
    let organisation = cx.shared.names.organisation.trim();
    let me = cx.shared.names.me.trim().to_owned();
    let mut names = Vec::new();
    if lacks_organisation(workspace) && !organisation.is_empty() {
        names.push(Rename { of: RenameTarget::Workspace, to: organisation.to_owned() });
    }
    if let Some(member) = workspace.me.filter(|_| lacks_own_name(workspace) && !me.is_empty()) {
        names.push(Rename { of: RenameTarget::Member(member), to: me.clone() });
        cx.remember_names(&me, &cx.state.settings.device);
    }
    names
}

/// Saves the names that were typed into the fields. The task is idle if there are none to save.
pub fn save_with_task<D>(cx: &mut PageContext<'_, D>) -> Task<Saved> {
    let names = confirm(cx);
    if names.is_empty() {
        return Task::Idle;
    }
    match cx.prepare(&names) {
        Ok(prepared) => cx.start(prepared),
        Err(reason) => {
            cx.show_failure(Advice::new(tr!("shell-no-change"), reason));
            Task::Idle
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_placeholder_is_known_in_every_language() {
        let is_default = |name| is_placeholder(name, || tr!("welcome-organisation-default"));
        assert!(is_default("My organisation") && is_default("Meine Organisation 2"));
        assert!(!is_default("My organisation Ltd") && !is_default("7"));
    }
}
