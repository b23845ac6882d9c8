//! Single-key shortcuts of a page. They work only if no text field has the focus and no dialog,
//! list or menu is open.

use egui::{Context, Event, InputState, Key, Modifiers};

use crate::{
    state::{Overlay, WindowState},
    widgets::dialog,
};

/// Returns whether single keys are shortcuts now: no text field has the focus, and nothing is open
/// above the page.
pub fn are_enabled(ctx: &Context, state: &WindowState) -> bool {
    !ctx.text_edit_focused() && state.overlay == Overlay::None && !dialog::is_any_open(ctx)
}

/// Returns the digit of a key. The physical key takes precedence, because layouts such as AZERTY
/// print other characters on the digit keys.
pub fn digit_of_key(key: Key, physical: Option<Key>) -> Option<usize> {
    // The name of a digit key is its digit, and no other name is a number.
    let digit = |key: Key| key.name().parse().ok();
    physical.and_then(digit).or_else(|| digit(key))
}

/// Returns the digit that was pressed in this frame, and consumes the event.
pub fn pressed_digit(ctx: &Context, state: &WindowState) -> Option<usize> {
    if !are_enabled(ctx, state) {
        return None;
    }
    let mut pressed = None;
    ctx.input_mut(|input| {
        input.events.retain(|event| {
            let Event::Key { key, physical_key, pressed: true, repeat: false, modifiers } = event
            else {
                return true;
            };
            // Some keyboards need Shift for digits.
            let without_shift = Modifiers { shift: false, ..*modifiers };
            let digit =
                digit_of_key(*key, *physical_key).filter(|_| without_shift == Modifiers::NONE);
            pressed = pressed.or(digit);
            digit.is_none()
        });
        if pressed.is_some() {
            drop_printed_text(input);
        }
    });
    pressed
}

/// Removes the text that a handled key prints: it must not appear in the field that the key
/// focuses.
pub fn drop_printed_text(input: &mut InputState) {
    input.events.retain(|event| !matches!(event, Event::Text(_)));
}

/// Returns the first of `keys` that was pressed in this frame, and consumes the events.
///
/// Arrow keys go to the focused widget, if there is one.
pub fn pressed_key(ctx: &Context, state: &WindowState, keys: &[Key]) -> Option<Key> {
    if !are_enabled(ctx, state) {
        return None;
    }
    let has_focus = ctx.memory(|it| it.focused().is_some());
    let mut pressed = None;
    ctx.input_mut(|input| {
        input.events.retain(|event| {
            let Event::Key { key, pressed: true, modifiers, .. } = event else { return true };
            let is_arrow = matches!(key, Key::ArrowDown | Key::ArrowUp);
            let is_for_page =
                keys.contains(key) && *modifiers == Modifiers::NONE && !(is_arrow && has_focus);
            if is_for_page && pressed.is_none() {
                pressed = Some(*key);
            }
            !is_for_page
        });
        if pressed.is_some() {
            drop_printed_text(input);
        }
    });
    pressed
}
