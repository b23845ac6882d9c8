//! Turns pressed keyboard shortcuts into effects.

use egui::{Event, Key, Modifiers, os::OperatingSystem};
use muster_sync::node::state::NodeState;

use crate::{
    command::{Effect, Effects, KeyShortcut, WindowCommand},
    state::{Overlay, WindowState},
    widgets::{dialog, focus},
};

/// Consumes the keys that belong to a command, and queues its effect.
///
/// Shortcuts that print a character work only outside text fields, and those with Alt only while no
/// text is being typed. While a dialog, list or menu is open, shortcuts can't change anything or
/// open another page. The page takes the keys of the `overridden` command.
pub(super) fn handle_keys(
    ctx: &egui::Context,
    state: &WindowState,
    node_state: &NodeState,
    overridden: Option<WindowCommand>,
    effects: &mut Effects,
) {
    let is_in_field = ctx.text_edit_focused();
    if !is_in_field && ctx.input(|it| it.events.iter().any(is_submit)) {
        // Ctrl+Enter records an agreed answer or submits a form. Without this, egui would press the
        // focused button as well.
        focus::release(ctx);
    }
    let is_mac = ctx.os() == OperatingSystem::Mac;
    let behind_dialog = state.overlay != Overlay::None || dialog::is_any_open(ctx);
    for command in WindowCommand::all() {
        let Some(keys) = command.label().keys else { continue };
        // Shortcuts that print a character belong to the text field.
        let prints = keys.key == Key::Questionmark || (keys.alt && is_mac);
        let edits_text = prints || matches!(command, WindowCommand::Undo | WindowCommand::Redo);
        if overridden == Some(command)
            || (is_in_field && edits_text)
            || (keys.alt && focus::is_typing(ctx))
        {
            continue;
        }
        // Windows redoes with Ctrl+Y, and a Mac closes a window with Command+W.
        let redo = (command == WindowCommand::Redo).then_some(Key::Y);
        let close = (command == WindowCommand::Quit && is_mac).then_some(Key::W);
        let all_keys = redo.or(close).map(KeyShortcut::ctrl).into_iter().chain([keys]);
        let presses: usize = all_keys.map(|it| count_presses(ctx, it)).sum();
        if presses == 0 {
            continue;
        }
        let is_always_allowed = matches!(
            command,
            WindowCommand::Quit
                | WindowCommand::Larger
                | WindowCommand::Smaller
                | WindowCommand::NormalSize
        );
        // The shortcut that opens an overlay also closes it.
        let toggles_overlay = matches!(command, WindowCommand::Palette | WindowCommand::Help);
        let is_allowed = is_always_allowed
            || !behind_dialog
            || (toggles_overlay && state.overlay != Overlay::None);
        // Running a disabled command shows why it is disabled. Shortcuts without Ctrl or Alt are
        // easily pressed by mistake, so they are ignored silently instead.
        if is_allowed && (command.why_not(state, node_state).is_none() || keys.ctrl || keys.alt) {
            // On a slow machine several presses come in one frame; each counts.
            effects.extend((0..presses).map(|_| Effect::Run(command)));
        }
    }
}

/// Returns whether `event` is Ctrl+Enter.
fn is_submit(event: &Event) -> bool {
    matches!(event, Event::Key { key: Key::Enter, pressed: true, modifiers, .. }
        if modifiers.command)
}

/// Counts how often `keys` were pressed in this frame, and consumes the events.
fn count_presses(ctx: &egui::Context, keys: KeyShortcut) -> usize {
    ctx.input_mut(|input| {
        let before = input.events.len();
        input.events.retain(|event| !is_shortcut(event, keys));
        before - input.events.len()
    })
}

/// Returns whether `event` presses `keys`.
fn is_shortcut(event: &Event, keys: KeyShortcut) -> bool {
    let Event::Key { key, physical_key, pressed: true, modifiers, repeat } = event else {
        return false;
    };
    // A key that is held down keeps enlarging text, but doesn't open and close the palette again
    // and again.
    if *repeat && !matches!(keys.key, Key::Plus | Key::Minus) {
        return false;
    }
    let is_physical_match = keys.alt && *physical_key == Some(keys.key);
    let is_logical_match = *key == keys.key
        || (keys.key == Key::Plus && *key == Key::Equals)
        || (keys.key == Key::Questionmark && *key == Key::Slash && modifiers.shift);
    // On some keyboards these symbols need Shift.
    let is_symbol = matches!(keys.key, Key::Plus | Key::Minus | Key::Questionmark);
    let expected = Modifiers {
        alt: keys.alt,
        ctrl: modifiers.ctrl,
        shift: if is_symbol { modifiers.shift } else { keys.shift },
        mac_cmd: modifiers.mac_cmd,
        command: keys.ctrl,
    };
    (is_physical_match || is_logical_match) && *modifiers == expected
}
