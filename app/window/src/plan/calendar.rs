//! The month below a due date that is being typed. A click or the arrow keys choose a day.

use egui::{Key, Modifiers, Ui};
use muster_base::time::Date;
use muster_core::{
    plan::dates::weekday,
    text::{
        day::{end_of_month, format_month, parse_due_day},
        i18n::tr,
        labels,
    },
};

use crate::{
    theme::{self, icon},
    widgets::{
        cell::{self, ChoiceLabel},
        focus, text,
    },
};

const DAY_WIDTH: f32 = 32.0;
/// Number of rows for days. It is the same in every month, so that the arrows stay under the
/// pointer.
const WEEKS: i64 = 6;

/// State of the calendar of one cell.
#[derive(Debug, Default)]
pub(super) struct Calendar {
    /// Number of months that the user has turned from the typed one.
    turned: i64,
    /// Whether the keys have chosen the day. Left and Right then change it, instead of moving the
    /// cursor.
    is_stepping: bool,
}

impl Calendar {
    /// Replaces `typed` by a later or earlier day if a key for that was pressed. Returns whether it
    /// did.
    pub(super) fn step(&mut self, ui: &Ui, typed: &mut String, today: Date) -> bool {
        let is_pressed = |key| ui.input_mut(|it| it.consume_key(Modifiers::NONE, key));
        let from = parse_due_day(typed, today).unwrap_or(today);
        let days_later = |n| Some(Date::of_days(from.days_since_epoch() + n));
        let steps = [
            (Key::ArrowDown, days_later(7)),
            (Key::ArrowUp, days_later(-7)),
            (Key::PageDown, from.plus_months(1)),
            (Key::PageUp, from.plus_months(-1)),
            (Key::ArrowRight, days_later(1).filter(|_| self.is_stepping)),
            (Key::ArrowLeft, days_later(-1).filter(|_| self.is_stepping)),
        ];
        let Some(day) = steps.into_iter().find_map(|(key, day)| day.filter(|_| is_pressed(key)))
        else {
            return false;
        };
        *typed = labels::format_day(day);
        *self = Self { turned: 0, is_stepping: true };
        true
    }

    /// Draws the month of the day that `typed` means. Returns the day that was clicked.
    pub(super) fn ui(&mut self, ui: &mut Ui, typed: &str, today: Date) -> Option<Date> {
        let chosen = parse_due_day(typed, today);
        let last = end_of_month(chosen.unwrap_or(today), self.turned)?;
        let (_, month, length) = last.parts();
        ui.set_width(7.0 * DAY_WIDTH);
        self.draw_head(ui, &format_month(last, today));
        let first = last.days_since_epoch() + 1 - i64::from(length);
        // 1 January 1970 was a Thursday.
        let monday = first - (first + 3).rem_euclid(7);
        let week = |n: i64| (0..7).map(move |it| Date::of_days(monday + 7 * n + it));
        ui.horizontal(|ui| {
            for day in week(0) {
                let name: String = weekday(day).chars().take(2).collect();
                ui.add_sized([DAY_WIDTH, theme::ROW], |ui: &mut Ui| text::small(ui, &name));
            }
        });
        let colors = theme::colors(ui);
        let mut clicked = None;
        for n in 0..WEEKS {
            ui.horizontal(|ui| {
                for day in week(n) {
                    let (_, its_month, number) = day.parts();
                    let ink = match (day == today, its_month == month) {
                        (true, _) => colors.accent,
                        (false, true) => colors.ink,
                        (false, false) => colors.muted,
                    };
                    let label = ChoiceLabel::Centred(&number.to_string(), ink);
                    let name = labels::format_day(day);
                    if cell::choice(ui, &name, label, DAY_WIDTH, chosen == Some(day)).clicked() {
                        clicked = Some(day);
                    }
                }
            });
        }
        clicked
    }

    fn draw_head(&mut self, ui: &mut Ui, month: &str) {
        let mut draw_arrow = |ui: &mut Ui, name, icon, months: i64| {
            let arrow = cell::choice(ui, name, ChoiceLabel::Icon(icon), DAY_WIDTH, false);
            focus::allow_double_click(&arrow);
            if arrow.clicked() {
                self.turned += months;
            }
        };
        ui.horizontal(|ui| {
            draw_arrow(ui, tr!("plan-month-before"), icon::CHEVRON_LEFT, -1);
            ui.add_sized([5.0 * DAY_WIDTH, theme::ROW], |ui: &mut Ui| text::strong(ui, month));
            draw_arrow(ui, tr!("plan-month-after"), icon::CHEVRON_RIGHT, 1);
        });
    }
}
