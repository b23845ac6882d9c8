//! Drops the second half of a double click. The first half may have put another row under the
//! pointer, which the user hasn't seen yet.

use egui::{Event, PointerButton, Pos2};

/// Longest time from the end of one click to the beginning of the second, in seconds.
const MAX_DELAY: f64 = 0.4;
/// Longest distance between the two, in points.
const MAX_DISTANCE: f32 = 6.0;

/// The clicks that followed each other quickly in one place.
#[derive(Debug, Default)]
pub(super) struct DoubleClickFilter {
    /// Place and time at which the last one ended.
    last: Option<(Pos2, f64)>,
    count: usize,
    /// Whether the button is down for a click that is dropped.
    is_dropping: bool,
    /// Whether the widget under the pointer has a use for a double click.
    pub(super) is_wanted: bool,
}

impl DoubleClickFilter {
    /// Returns whether the window gets `event`, which arrived at `now`. A user who keeps clicking
    /// means it, so only the second click is dropped.
    pub(super) fn passes(&mut self, event: &Event, now: f64) -> bool {
        let &Event::PointerButton { pos, button: PointerButton::Primary, pressed, .. } = event
        else {
            return true;
        };
        if !pressed {
            self.last = Some((pos, now));
            return !std::mem::take(&mut self.is_dropping);
        }
        let follows = self.last.is_some_and(|(place, time)| {
            now - time < MAX_DELAY && place.distance(pos) < MAX_DISTANCE
        });
        self.count = if follows { self.count + 1 } else { 1 };
        self.is_dropping = self.count == 2 && !self.is_wanted;
        !self.is_dropping
    }
}

#[cfg(test)]
mod tests {
    use egui::{Modifiers, pos2};

    use super::*;

    /// Returns which of the `clicks` pass. Each has its time and its distance from the left.
    fn passing(mut filter: DoubleClickFilter, clicks: &[(f64, f32)]) -> Vec<bool> {
        let click = |&(time, x): &(f64, f32)| {
            let [down, up] = [true, false].map(|pressed| {
                let button = PointerButton::Primary;
                let modifiers = Modifiers::NONE;
                filter.passes(
                    &Event::PointerButton { pos: pos2(x, 0.0), button, pressed, modifiers },
                    time,
                )
            });
            assert_eq!(down, up, "a click passes as a whole");
            down
        };
        clicks.iter().map(click).collect()
    }

    #[test]
    fn only_a_quick_second_click_in_the_same_place_is_dropped() {
        let clicks = [(0.0, 0.0), (0.2, 2.0), (0.4, 2.0), (1.0, 2.0), (1.1, 30.0), (1.2, 30.0)];
        let expected = [true, false, true, true, true, false];
        assert_eq!(passing(DoubleClickFilter::default(), &clicks), expected);
        let over_text = DoubleClickFilter { is_wanted: true, ..DoubleClickFilter::default() };
        assert_eq!(passing(over_text, &clicks), [true; 6]);
    }
}
