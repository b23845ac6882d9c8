//! A list whose rows differ in height, and of which only those in view are drawn.

use egui::{AsIdSalt, Id, Rangef, Ui};
use muster_base::work;

/// Height up to which a list is drawn completely, so that screen readers find all its rows.
const MAX_WHOLE: f32 = 1400.0;
/// Distance beyond the view within which rows are drawn, so that Tab finds the next one.
const MARGIN: f32 = 60.0;
/// Height that is assumed for a row until it is drawn.
const GUESS: f32 = 56.0;

/// The heights of the rows when they were last drawn, and the row that had the focus.
#[derive(Debug, Clone, Default)]
struct Measured {
    heights: Vec<f32>,
    focused: Option<usize>,
}

/// The rows of one frame. [`Self::row`] is called for each of them, in their order.
#[derive(Debug)]
pub struct LongList {
    measured: Measured,
    view: Rangef,
    next: usize,
    /// Height of the rows that were left out since the last one that was drawn.
    skipped: f32,
}

impl LongList {
    /// Draws a list of `count` rows, which `content` passes to [`Self::row`]. `key` is unique on the
    /// page.
    pub fn show(
        ui: &mut Ui,
        key: impl AsIdSalt,
        count: usize,
        content: impl FnOnce(&mut Ui, &mut Self),
    ) {
        let id: Id = ui.scope_id().with(key);
        let mut measured: Measured =
            ui.data_mut(|it| std::mem::take(it.get_temp_mut_or_default(id)));
        measured.heights.resize(count, GUESS);
        let is_long = measured.heights.iter().sum::<f32>() > MAX_WHOLE;
        let view =
            if is_long { ui.clip_rect().y_range().expand(MARGIN) } else { Rangef::EVERYTHING };
        let mut list = Self { measured, view, next: 0, skipped: 0.0 };
        content(ui, &mut list);
        ui.data_mut(|it| it.insert_temp(id, list.measured));
    }

    /// Draws the next row, or leaves room for it. The row with the focus is always drawn, as are
    /// the two at which Tab enters the list.
    pub fn row(&mut self, ui: &mut Ui, need: RowNeed, draw: impl FnOnce(&mut Ui)) {
        let index = self.next;
        self.next += 1;
        let is_kept = need == RowNeed::Always
            || index == 0
            || self.next == self.measured.heights.len()
            || self.measured.focused == Some(index);
        let Some(height) = self.measured.heights.get_mut(index) else { return draw(ui) };
        let top = ui.cursor().top() + self.skipped;
        if !is_kept && !self.view.intersects(Rangef::new(top, top + *height)) {
            self.skipped += *height;
            return;
        }
        if self.skipped > 0.0 {
            ui.add_space(std::mem::take(&mut self.skipped));
        }
        work::count(|it| &it.rows_drawn);
        draw(ui);
        let place = Rangef::new(top, ui.cursor().top());
        *height = place.span();
        // `read_response` would take the focus from a menu during the click that opens it.
        let rect_of = |id| ui.ctx().viewport(|it| Some(it.this_pass.widgets.get(id)?.rect));
        let focused = ui.memory(egui::Memory::focused).and_then(rect_of);
        if focused.is_some_and(|it| place.contains(it.center().y)) {
            self.measured.focused = Some(index);
        }
    }
}

/// Whether a row has to be drawn while it is out of view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RowNeed {
    InView,
    /// It is being edited, or the page is about to scroll to it.
    Always,
}

impl From<bool> for RowNeed {
    fn from(is_needed: bool) -> Self {
        if is_needed { Self::Always } else { Self::InView }
    }
}
