//! Queue of keys and clicks. Several can arrive in one frame. Each is handled only after the window
//! shows the effect of the previous one, so that an answer goes to the question that the user saw.

use std::collections::{BTreeMap, VecDeque};

use egui::{Event, Key, Modifiers, RawInput, os::OperatingSystem};

use super::double_click::DoubleClickFilter;

/// The part of the window that reads the next keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum KeyReader {
    /// A text field: it takes any number of letters at once.
    Field,
    /// The page: it takes one key at a time.
    Page,
    /// No reader yet: the window first has to show the effect of the previous key.
    Pending,
}

/// Events that wait for a later frame.
#[derive(Debug, Default)]
pub(super) struct InputQueue {
    events: VecDeque<Event>,
    /// Events that were passed on for a frame that isn't drawn yet.
    delivered: Vec<Event>,
    /// Keys that are held down: maps each physical key to the logical key that it produced when it
    /// was pressed.
    held_keys: BTreeMap<Key, Key>,
    pub(super) double_clicks: DoubleClickFilter,
    /// Time of the latest input, in seconds.
    now: f64,
}

impl InputQueue {
    /// Returns whether every event was handled.
    pub(super) fn is_empty(&self) -> bool {
        self.events.is_empty() && self.delivered.is_empty()
    }

    /// Notes that a frame is drawn. It handles the events that were delivered for it.
    pub(super) fn note_frame(&mut self) {
        self.delivered.clear();
    }

    /// Leaves in `input` the events that `reader` can take in this frame; the others wait.
    ///
    /// If the frame before this one wasn't drawn, `input` begins with the events that were
    /// delivered for it.
    pub(super) fn deliver(&mut self, input: &mut RawInput, reader: KeyReader, os: OperatingSystem) {
        let mut arrived = std::mem::take(&mut input.events);
        drop(arrived.drain(..self.delivered.len().min(arrived.len())));
        for event in self.delivered.drain(..).rev() {
            self.events.push_front(event);
        }
        // egui advances its clock in the same way.
        self.now = input.time.unwrap_or(self.now + f64::from(input.predicted_dt));
        self.add(arrived, os);
        input.events = self.next_events(reader);
        self.delivered.clone_from(&input.events);
    }

    /// Adds `arrived` to the events that wait.
    fn add(&mut self, arrived: Vec<Event>, os: OperatingSystem) {
        let mut with_alt = false;
        for mut event in arrived {
            self.name_released_key(&mut event);
            // Alt with a key is a shortcut, so the text event that follows it is dropped. Only on a
            // Mac does Alt type characters.
            let is_stray =
                with_alt && os != OperatingSystem::Mac && matches!(event, Event::Text(_));
            with_alt = matches!(&event, Event::Key { pressed: true, modifiers, .. }
                if modifiers.alt && !modifiers.ctrl);
            if !is_stray && self.double_clicks.passes(&event, self.now) {
                self.events.push_back(event);
            }
        }
    }

    /// Takes the events that `reader` can handle in one frame.
    fn next_events(&mut self, reader: KeyReader) -> Vec<Event> {
        let mut next = Vec::new();
        if reader == KeyReader::Pending {
            return next;
        }
        while let Some(event) = self.events.pop_front() {
            if leaves_field(&event, reader) && next.iter().any(is_typed) {
                self.events.push_front(event);
                break;
            }
            let is_last = ends_frame(&event, reader);
            next.push(event);
            if is_last {
                // The text event of a key directly follows its key event, and belongs to the same
                // frame.
                next.extend(self.events.pop_front_if(|it| matches!(it, Event::Text(_))));
                break;
            }
        }
        next
    }

    /// Makes a key release report the same logical key as its press. If Shift is let go first, `?`
    /// is pressed but `/` is released, and egui would consider `?` held down for ever.
    fn name_released_key(&mut self, event: &mut Event) {
        let Event::Key { key, physical_key: Some(position), pressed, .. } = event else { return };
        if *pressed {
            self.held_keys.insert(*position, *key);
        } else if let Some(name) = self.held_keys.remove(position) {
            *key = name;
        }
    }
}

/// Returns whether `event` may take the focus from a text field. egui moves the focus before the
/// field reads its events, so text typed before `event` needs a frame of its own.
fn leaves_field(event: &Event, reader: KeyReader) -> bool {
    reader == KeyReader::Field && ends_frame(event, reader)
}

/// Returns whether `event` changes the text of a field.
fn is_typed(event: &Event) -> bool {
    matches!(
        event,
        Event::Key { pressed: true, .. }
            | Event::Text(_)
            | Event::Paste(_)
            | Event::Cut
            | Event::Ime(_)
    )
}

/// Returns whether the next events have to wait until the window shows the effect of `event`.
fn ends_frame(event: &Event, reader: KeyReader) -> bool {
    if let Event::Key { key, pressed: true, modifiers, .. } = event {
        let has_no_command_modifier =
            *modifiers == Modifiers::NONE || *modifiers == Modifiers::SHIFT;
        let moves_focus = matches!(key, Key::Enter | Key::Tab | Key::Escape);
        return reader != KeyReader::Field || moves_focus || !has_no_command_modifier;
    }
    matches!(event, Event::PointerButton { .. })
}

#[cfg(test)]
mod tests {
    use egui::PointerButton;

    use super::*;

    fn down(key: Key, modifiers: Modifiers) -> Event {
        let physical_key = Some(key);
        Event::Key { key, physical_key, pressed: true, repeat: false, modifiers }
    }

    fn up(key: Key) -> Event {
        let physical_key = Some(key);
        let modifiers = Modifiers::NONE;
        Event::Key { key, physical_key, pressed: false, repeat: false, modifiers }
    }

    /// Returns the events of pressing and releasing a key that prints `text`.
    fn typed(key: Key, text: &str) -> Vec<Event> {
        let text = (!text.is_empty()).then(|| Event::Text(text.to_owned()));
        std::iter::once(down(key, Modifiers::NONE)).chain(text).chain([up(key)]).collect()
    }

    /// Returns what arrives in each frame, pressed keys and text only.
    fn frames(events: Vec<Event>, reader: KeyReader) -> Vec<String> {
        let mut queue = InputQueue::default();
        let mut input = RawInput { events, ..RawInput::default() };
        let mut frames = Vec::new();
        loop {
            queue.deliver(&mut input, reader, OperatingSystem::Nix);
            let descriptions = input.events.iter().filter_map(|event| {
                if let Event::Text(text) = event {
                    return Some(format!("“{text}”"));
                }
                if let Event::Key { key, pressed: true, .. } = event {
                    return Some(format!("{key:?}"));
                }
                matches!(event, Event::PointerButton { .. }).then(|| "click".to_owned())
            });
            frames.push(descriptions.collect::<Vec<_>>().join(" "));
            queue.note_frame();
            if queue.is_empty() {
                return frames;
            }
            input = RawInput::default();
        }
    }

    #[test]
    fn the_page_gets_one_key_per_frame_together_with_its_text() {
        let events = [typed(Key::Num5, "5"), typed(Key::Enter, ""), typed(Key::Num4, "4")].concat();
        assert_eq!(frames(events, KeyReader::Page), ["Num5 “5”", "Enter", "Num4 “4”", ""]);
    }

    #[test]
    fn a_field_gets_all_letters_before_the_key_that_leaves_it() {
        let events =
            [typed(Key::A, "a"), typed(Key::B, "b"), typed(Key::Enter, ""), typed(Key::C, "c")];
        assert_eq!(frames(events.concat(), KeyReader::Field), ["A “a” B “b”", "Enter", "C “c”"]);
    }

    #[test]
    fn letters_before_a_click_belong_to_the_field() {
        let click = |pressed| Event::PointerButton {
            pos: egui::Pos2::ZERO,
            button: PointerButton::Primary,
            pressed,
            modifiers: Modifiers::NONE,
        };
        let events = [typed(Key::A, "a"), vec![click(true), click(false)]].concat();
        assert_eq!(frames(events, KeyReader::Field), ["A “a”", "click", "click"]);
    }

    #[test]
    fn a_key_after_a_click_waits_until_the_click_is_shown() {
        let click = Event::PointerButton {
            pos: egui::Pos2::ZERO,
            button: PointerButton::Primary,
            pressed: false,
            modifiers: Modifiers::NONE,
        };
        let events = [vec![click], typed(Key::Num4, "4")].concat();
        assert_eq!(frames(events, KeyReader::Page), ["click", "Num4 “4”", ""]);
    }

    #[test]
    fn no_event_is_delivered_while_the_reader_is_pending() {
        let mut queue = InputQueue::default();
        let mut input = RawInput { events: typed(Key::Num4, "4"), ..RawInput::default() };
        queue.deliver(&mut input, KeyReader::Pending, OperatingSystem::Nix);
        assert_eq!((input.events.len(), queue.is_empty()), (0, false));
        queue.deliver(&mut input, KeyReader::Page, OperatingSystem::Nix);
        assert_eq!(input.events.len(), 2);
    }

    #[test]
    fn events_of_a_frame_that_is_not_drawn_come_first_in_the_next_one() {
        let mut queue = InputQueue::default();
        let mut input = RawInput { events: typed(Key::Enter, ""), ..RawInput::default() };
        queue.deliver(&mut input, KeyReader::Page, OperatingSystem::Nix);
        input.events.extend([typed(Key::Num4, "4"), typed(Key::Enter, "")].concat());
        let mut handled = Vec::new();
        for is_drawn in [false, true, false, true, false, true, true] {
            queue.deliver(&mut input, KeyReader::Page, OperatingSystem::Nix);
            if is_drawn {
                queue.note_frame();
                handled.append(&mut input.events);
            }
        }
        let all = [typed(Key::Enter, ""), typed(Key::Num4, "4"), typed(Key::Enter, "")].concat();
        assert_eq!(handled, all);
        assert!(queue.is_empty());
    }

    #[test]
    fn alt_with_a_digit_prints_nothing() {
        let events = vec![down(Key::Num8, Modifiers::ALT), Event::Text("8".to_owned())];
        assert_eq!(frames(events.clone(), KeyReader::Field), ["Num8"]);
        let mut input = RawInput { events, ..RawInput::default() };
        InputQueue::default().deliver(&mut input, KeyReader::Field, OperatingSystem::Mac);
        assert_eq!(input.events.len(), 2, "on a Mac it prints a sign");
    }

    #[test]
    fn a_key_is_released_under_the_name_it_was_pressed_with() {
        let slash = |key, pressed| Event::Key {
            key,
            physical_key: Some(Key::Slash),
            pressed,
            repeat: false,
            modifiers: Modifiers::NONE,
        };
        let events = vec![slash(Key::Questionmark, true), slash(Key::Slash, false)];
        let mut input = RawInput { events, ..RawInput::default() };
        let mut queue = InputQueue::default();
        queue.deliver(&mut input, KeyReader::Field, OperatingSystem::Nix);
        assert_eq!(input.events.last(), Some(&slash(Key::Questionmark, false)));
    }
}
