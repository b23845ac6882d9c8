//! A long list of questions that scrolls to the current one.

use std::ops::Range;

use egui::{ScrollArea, Ui};
use muster_base::ids::NodeId;

use crate::widgets::to_f32;

/// Returns the width of a list of questions beside the current question.
pub fn width(ui: &Ui) -> f32 {
    (ui.available_width() * 0.34).clamp(220.0, 640.0)
}

/// Rows of a list.
#[derive(Debug, Clone, Copy)]
pub struct QuestionRows<'a> {
    /// Height of each row.
    pub height: f32,
    /// Number of rows.
    pub count: usize,
    /// Index of the current question, and its id, if it is listed.
    pub current: Option<(usize, &'a NodeId)>,
}

/// Scroll position of a list.
#[derive(Debug, Default)]
pub struct QuestionScroll {
    /// Scroll offset: the distance from the top of the list to the top of its visible part.
    top: f32,
    /// Height of the visible part.
    height: f32,
    /// Index and id of the question that was the current one in the last frame.
    current: Option<(usize, NodeId)>,
}

impl QuestionScroll {
    /// Draws the visible rows. Scrolls to the current question if it has changed or has another
    /// position.
    pub fn show(
        &mut self,
        ui: &mut Ui,
        rows: QuestionRows<'_>,
        draw: impl FnOnce(&mut Ui, Range<usize>),
    ) {
        let mut area = ScrollArea::vertical().auto_shrink([false, false]);
        let previous = self.current.as_ref().map(|(position, id)| (*position, id));
        if let Some((index, _)) = rows.current
            && rows.current != previous
        {
            let y = to_f32(index) * rows.height;
            let height = if self.height > 0.0 { self.height } else { ui.available_height() };
            let is_visible = y >= self.top && y + rows.height <= self.top + height;
            if !is_visible {
                area = area.vertical_scroll_offset((y - height / 2.0).max(0.0));
            }
        }
        let output = area.show_rows(ui, rows.height, rows.count, draw);
        *self = Self {
            top: output.state.clamped_offset().y,
            height: output.inner_rect.height(),
            current: rows.current.map(|(index, question)| (index, question.clone())),
        };
    }
}
