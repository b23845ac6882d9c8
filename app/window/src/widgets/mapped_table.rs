//! The cells of an imported table, with a list above each column. Only visible cells are drawn.
//!
//! The lists, the headings and the column that names the rows stay in view. Tab visits one list and
//! then the cells, however many columns there are, and the arrow keys move a cursor.

use egui::{
    Color32, Id, Key, Pos2, Rangef, Rect, Response, Role, ScrollArea, Sense, Stroke, StrokeKind,
    TextStyle, Ui, UiBuilder, Vec2, WidgetInfo,
};
use muster_core::{
    import::{
        mapping::{
            CellReading, MappedCell, MappedRow, MappingView, Selector, SelectorState, column_name,
            one_line,
        },
        table_import::TableChoice,
    },
    text::i18n::tr,
};

use super::{
    dialog, paint,
    selector::{self, SelectorPlace, take_key},
    to_f32,
};
use crate::theme::{self, ColorPair};

const LISTS_HEIGHT: f32 = 48.0;
/// Height of the lists and the headings together.
const HEAD_HEIGHT: f32 = 78.0;
const ROW_HEIGHT: f32 = 32.0;
const MIN_HEIGHT: f32 = HEAD_HEIGHT + 4.0 * ROW_HEIGHT;
const BADGE: f32 = 21.0;
/// Widths up to which a column grows for its cells and for its heading.
const MAX_CELL_WIDTH: f32 = 260.0;
const MAX_HEADING_WIDTH: f32 = 150.0;
/// Number of rows from which the widths are measured.
const MEASURED_ROWS: usize = 20;
/// Number of characters that are laid out for a cell, and for its tooltip.
const MAX_CHARS: usize = 160;
const MAX_TOOLTIP_CHARS: usize = 1200;

/// Cursor, scroll position and measurements of a table.
#[derive(Debug, Default)]
pub struct TableState {
    row: usize,
    column: usize,
    /// Whether the cursor has moved and may be out of view.
    reveals_cursor: bool,
    takes_focus: bool,
    /// The list that Tab visits.
    current_list: Option<Id>,
    /// Visible part of the content.
    viewport: Option<Rect>,
    widths: Vec<f32>,
}

impl TableState {
    /// Measures the columns again, because their content has changed.
    pub fn forget_widths(&mut self) {
        self.widths.clear();
    }

    /// Scrolls to a cell, by its position in the view, and focuses it.
    pub fn show_cell(&mut self, row: usize, column: usize) {
        self.row = row;
        self.column = column;
        self.reveals_cursor = true;
        self.takes_focus = true;
    }

    fn move_by_keys(&mut self, ui: &Ui, cells: Id) {
        let focused = ui.memory(egui::Memory::focused);
        if focused.is_none()
            || ![Some(cells), self.current_list].contains(&focused)
            || dialog::is_any_open(ui.ctx())
        {
            return;
        }
        let before = (self.row, self.column);
        let step = |at: &mut usize, [back, forth]: [Key; 2], size: usize| {
            *at = at.saturating_add(take_key(ui, forth).saturating_mul(size));
            *at = at.saturating_sub(take_key(ui, back).saturating_mul(size));
        };
        step(&mut self.column, [Key::ArrowLeft, Key::ArrowRight], 1);
        if focused == Some(cells) {
            let height = self.viewport.map_or(0.0, |it| it.height()) - HEAD_HEIGHT;
            step(&mut self.row, [Key::ArrowUp, Key::ArrowDown], 1);
            step(&mut self.row, [Key::PageUp, Key::PageDown], count_rows(height));
            step(&mut self.row, [Key::Home, Key::End], usize::MAX);
        } else {
            step(&mut self.column, [Key::Home, Key::End], usize::MAX);
        }
        self.reveals_cursor |= before != (self.row, self.column);
    }

    /// Returns the nearest scroll position at which the cursor is visible.
    fn offset_for_cursor(&self, spans: &[Rangef], pinned: Option<usize>) -> Option<Vec2> {
        let viewport = self.viewport?;
        let span = spans.get(self.column)?;
        let cover = pinned.filter(|it| *it < self.column).and_then(|it| spans.get(it));
        let left = span.min - cover.map_or(0.0, |it| it.span());
        let top = to_f32(self.row) * ROW_HEIGHT;
        Some(Vec2::new(
            viewport.left().max(span.max - viewport.width()).min(left),
            viewport.top().max(top + HEAD_HEIGHT + ROW_HEIGHT - viewport.height()).min(top),
        ))
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "it rounds down to 0 or more"
)]
fn count_rows(height: f32) -> usize {
    (height / ROW_HEIGHT) as usize
}

/// Draws the table, about `max_height` high at most. Returns the user's choice for a column.
pub fn ui<'a>(
    ui: &mut Ui,
    view: &'a MappingView,
    state: &mut TableState,
    max_height: f32,
) -> Option<&'a TableChoice> {
    let id = ui.make_persistent_id("cells");
    let colors = theme::colors(ui);
    state.move_by_keys(ui, id);
    state.row = state.row.min(view.rows.len().saturating_sub(1));
    state.column = state.column.min(view.columns.len().checked_sub(1)?);
    if state.widths.is_empty() {
        let columns = view.columns.iter().enumerate();
        state.widths = columns.map(|(column, it)| measure(ui, &view.rows, column, it)).collect();
    }
    let height = HEAD_HEIGHT + to_f32(view.rows.len()) * ROW_HEIGHT;
    let bar = ui.spacing().scroll.allocated_width();
    let max_height = max_height.max(MIN_HEIGHT);
    let is_wide = state.widths.iter().sum::<f32>() > ui.available_width();
    let scrolls = height + if is_wide { bar } else { 0.0 } > max_height;
    let room = ui.available_width().floor() - if scrolls { bar } else { 0.0 };
    let least = view.columns.iter().map(|it| selector::width(ui, it) + theme::XL);
    let spans = spread(&state.widths, &least.collect::<Vec<_>>(), room);
    let width = spans.last().map_or(0.0, |it| it.max);
    let pinned = naming_column(view)
        .filter(|column| spans.get(*column).is_some_and(|it| it.span() < room / 3.0));
    let mut area = ScrollArea::new([width > room, scrolls]).auto_shrink([false, true]);
    if std::mem::take(&mut state.reveals_cursor)
        && let Some(offset) = state.offset_for_cursor(&spans, pinned)
    {
        area = area.scroll_offset(offset);
    }
    let area = area.max_height(max_height).min_scrolled_height(MIN_HEIGHT.min(height));
    let shown = area.show_viewport(ui, |ui, viewport| {
        let (_, all) = ui.allocate_space(Vec2::new(width, height));
        let whole = Rect::from_min_size(Pos2::ZERO, all.size());
        let size = Vec2::new(room, if scrolls { viewport.height() } else { height });
        let viewport = Rect::from_min_size(viewport.min, size).intersect(whole);
        state.viewport = Some(viewport);
        let frame = viewport.translate(all.min.to_vec2());
        let columns = place_columns(&spans, pinned, all.left(), frame.x_range());
        let grid = Grid { view, id, columns, frame, top: all.top() };
        ui.painter().rect_filled(frame, 0.0, colors.card);
        let chosen = grid.draw_lists(ui, state);
        grid.draw_cells(ui, state);
        (frame, chosen)
    });
    let (frame, chosen) = shown.inner;
    // The outer stroke rounds the corners of the cells.
    let painter = ui.painter_at(frame);
    let corner = theme::CORNER_CARD;
    painter.rect_stroke(frame, corner, Stroke::new(theme::S, colors.page), StrokeKind::Outside);
    painter.rect_stroke(frame, corner, Stroke::new(1.0, colors.line), StrokeKind::Inside);
    chosen
}

/// Returns the first used column, except the time with which the export of a form begins.
fn naming_column(view: &MappingView) -> Option<usize> {
    let is_time = |cell: &MappedCell| {
        cell.text.starts_with(char::is_numeric)
            && cell.text.split_once(':').is_some_and(|(_, rest)| rest.starts_with(char::is_numeric))
    };
    let first = &view.rows.first()?.cells;
    view.columns.iter().enumerate().position(|(column, list)| {
        list.state != SelectorState::Unused && !first.get(column).is_some_and(is_time)
    })
}

/// Returns the width that a column asks for.
fn measure(ui: &Ui, rows: &[MappedRow], column: usize, list: &Selector) -> f32 {
    let width =
        |text: &str, style, most| paint::line(ui, &one_line(text, 60), style, most).size().x;
    let cells = rows.iter().take(MEASURED_ROWS).filter_map(|it| it.cells.get(column));
    let cells = cells.map(|cell| {
        let badge = badge_text(cell).map_or(0.0, |it| badge_width(ui, it) + theme::S);
        badge + width(&cell.text, theme::strong(), MAX_CELL_WIDTH - badge)
    });
    let widest = cells.fold(width(&list.label, theme::caption(), MAX_HEADING_WIDTH), f32::max);
    let most = if list.state == SelectorState::Unused { MAX_HEADING_WIDTH } else { MAX_CELL_WIDTH };
    widest.min(most).max(selector::width(ui, list)).ceil() + theme::XL
}

/// Puts columns side by side. They grow to fill `room`, or shrink up to halfway to `least` if they
/// then fit.
fn spread(widths: &[f32], least: &[f32], room: f32) -> Vec<Rangef> {
    let total: f32 = widths.iter().sum();
    let shrink = (total - room) / (total - least.iter().sum::<f32>()).max(1.0);
    let mut right = 0.0_f32;
    let place = |(width, least): (&f32, &f32)| {
        let left = right;
        right += match shrink {
            ..=0.0 => width * room / total,
            ..=0.5 => width - (width - least) * shrink,
            _ => *width,
        };
        Rangef::new(left.round(), right.round())
    };
    widths.iter().zip(least).map(place).collect()
}

/// Horizontal position of a column in the window.
#[derive(Debug, Clone, Copy)]
struct ColumnPlace {
    whole: Rangef,
    /// Negative if the column is out of view.
    visible: Rangef,
}

fn place_columns(
    spans: &[Rangef],
    pinned: Option<usize>,
    left: f32,
    mut free: Rangef,
) -> Vec<ColumnPlace> {
    let place = |(column, span): (usize, &Rangef)| {
        let is_pinned = pinned == Some(column);
        let start = if is_pinned { free.min.max(left + span.min) } else { left + span.min };
        let whole = Rangef::new(start, start + span.span());
        let visible = whole.intersection(free);
        if is_pinned {
            free.min = whole.max;
        }
        ColumnPlace { whole, visible }
    };
    spans.iter().enumerate().map(place).collect()
}

/// The table in one frame.
struct Grid<'a> {
    view: &'a MappingView,
    id: Id,
    columns: Vec<ColumnPlace>,
    /// The visible part.
    frame: Rect,
    /// Upper edge of the scrolled content.
    top: f32,
}

impl<'a> Grid<'a> {
    fn draw_lists(&self, ui: &mut Ui, state: &mut TableState) -> Option<&'a TableChoice> {
        let has_focus = state.current_list.is_some_and(|id| ui.memory(|it| it.has_focus(id)));
        let current = state.column;
        let mut chosen = None;
        let y = Rangef::new(self.frame.top(), self.frame.top() + LISTS_HEIGHT);
        for (column, (list, place)) in self.view.columns.iter().zip(&self.columns).enumerate() {
            let mut ui = cell_ui(ui, self.id.with((Role::ComboBox, column)), *place, y);
            paint_background(&ui, theme::colors(&ui).card);
            ui.add_space(theme::M);
            let name =
                tr!("mapping-column", name = column_name(self.view.position(column), &list.label));
            let kind = if column == current {
                SelectorPlace::CurrentColumn
            } else {
                SelectorPlace::OtherColumn
            };
            let button = selector::button(&mut ui, &name, list, kind);
            if column == current {
                state.current_list = Some(button.id);
                if has_focus
                    && !button.has_focus()
                    && !ui.input(|it| it.key_pressed(Key::Tab) || it.pointer.any_click())
                {
                    button.request_focus();
                }
            }
            if button.clicked() || button.gained_focus() {
                state.column = column;
                state.reveals_cursor |= !place.visible.contains(button.rect.center().x);
            }
            chosen = selector::list(&button, list).or(chosen);
        }
        chosen
    }

    fn visible_columns(&self) -> impl Iterator<Item = (usize, &Selector, ColumnPlace)> {
        let all = self.view.columns.iter().zip(&self.columns).enumerate();
        all.map(|(column, (list, place))| (column, list, *place))
            .filter(|(.., place)| place.visible.span() > 0.0)
    }

    fn draw_cells(&self, ui: &mut Ui, state: &mut TableState) {
        let body = self.frame.with_min_y(self.frame.top() + HEAD_HEIGHT);
        let table = ui.interact(body, self.id, Sense::click());
        table.widget_info(|| WidgetInfo::labeled(Role::Grid, true, tr!("mapping-cells")));
        if std::mem::take(&mut state.takes_focus) || table.clicked() {
            table.request_focus();
        }
        let first = count_rows(self.frame.top() - self.top);
        if let Some(at) = table.interact_pointer_pos().filter(|_| table.clicked()) {
            state.row = count_rows(at.y - self.top - HEAD_HEIGHT);
            state.column =
                self.columns.iter().position(|it| it.visible.contains(at.x)).unwrap_or(0);
        } else if !table.has_focus() {
            state.row = count_rows(self.frame.top() - self.top + ROW_HEIGHT - 1.0);
        }
        ui.ctx().accesskit_node_builder(self.id, |it| {
            it.set_row_count(self.view.rows.len() + 1);
            it.set_column_count(self.columns.len());
        });
        self.draw_headings(ui);
        let rows = self.view.rows.iter().enumerate().skip(first);
        for (index, row) in rows.take(count_rows(body.height()) + 2) {
            let top = self.top + HEAD_HEIGHT + to_f32(index) * ROW_HEIGHT;
            let y = Rangef::new(top, top + ROW_HEIGHT);
            let mut ui = self.row_ui(ui, index + 1, y);
            ui.shrink_clip_rect(body);
            for (column, list, place) in self.visible_columns() {
                let ui = cell_ui(&mut ui, self.id.with((index, column)), place, y);
                let (cell, tooltip) = draw_cell(&ui, row, column, &self.view.letter(column), list);
                set_position(&cell, index + 1, column);
                if table.has_focus() && (index, column) == (state.row, state.column) {
                    self.mark_cursor(&ui, &cell, tooltip);
                }
            }
        }
    }

    fn mark_cursor(&self, ui: &Ui, cell: &Response, tooltip: Option<String>) {
        let ring = Stroke::new(2.0, theme::colors(ui).accent);
        ui.painter().rect_stroke(cell.rect, 0.0, ring, StrokeKind::Inside);
        ui.ctx()
            .accesskit_node_builder(self.id, |it| it.set_active_descendant(cell.id.accesskit_id()));
        if let Some(text) = tooltip.filter(|_| !cell.hovered()) {
            cell.show_tooltip_text(text);
        }
    }

    fn draw_headings(&self, ui: &mut Ui) {
        let colors = theme::colors(ui);
        let y = Rangef::new(self.frame.top() + LISTS_HEIGHT, self.frame.top() + HEAD_HEIGHT);
        let mut ui = self.row_ui(ui, 0, y);
        for (column, list, place) in self.visible_columns() {
            let ui = cell_ui(&mut ui, self.id.with((Role::ColumnHeader, column)), place, y);
            paint_background(&ui, colors.side);
            let title = if list.label.is_empty() { &self.view.letter(column) } else { &list.label };
            paint_text(&ui, theme::M, title, theme::caption(), colors.muted);
            let name = format!(
                "{} · {}",
                self.view.letter(column),
                one_line(&list.label, MAX_TOOLTIP_CHARS)
            );
            let heading = ui.interact(ui.max_rect(), ui.make_persistent_id("cell"), Sense::hover());
            heading.widget_info(|| WidgetInfo::labeled(Role::ColumnHeader, true, &name));
            set_position(&heading, 0, column);
            heading.on_hover_text(name);
        }
    }

    fn row_ui(&self, ui: &mut Ui, index: usize, y: Rangef) -> Ui {
        let rect = Rect::from_x_y_ranges(self.frame.x_range(), y);
        let builder = UiBuilder::new().scope_id(self.id.with(index)).max_rect(rect);
        ui.new_child(builder.accessibility_parent(self.id).accessibility_role(Role::Row))
    }
}

fn cell_ui(ui: &mut Ui, id: Id, place: ColumnPlace, y: Rangef) -> Ui {
    let builder = UiBuilder::new().scope_id(id).max_rect(Rect::from_x_y_ranges(place.whole, y));
    let mut cell = ui.new_child(builder.layout(egui::Layout::left_to_right(egui::Align::Center)));
    cell.shrink_clip_rect(Rect::from_x_y_ranges(place.visible, y));
    cell
}

fn set_position(cell: &Response, row: usize, column: usize) {
    cell.ctx.accesskit_node_builder(cell.id, |it| {
        it.set_row_index(row);
        it.set_column_index(column);
    });
}

/// Fills `ui` with a cell. Also returns its whole description if its text is cut.
fn draw_cell(
    ui: &Ui,
    row: &MappedRow,
    column: usize,
    letter: &str,
    list: &Selector,
) -> (Response, Option<String>) {
    let colors = theme::colors(ui);
    let empty = MappedCell::default();
    let cell = row.cells.get(column).unwrap_or(&empty);
    let is_open = cell.reading == CellReading::Open;
    let is_unused = row.is_left_out || list.state == SelectorState::Unused;
    let (fill, ink, style) = match (is_open, is_unused) {
        (true, _) => (colors.selected.fill, colors.selected.ink, theme::strong()),
        (false, true) => (colors.side, colors.muted, TextStyle::Body),
        (false, false) => (colors.card, colors.ink, TextStyle::Body),
    };
    paint_background(ui, fill);
    let mut indent = theme::M;
    if let Some(text) = badge_text(cell) {
        let pair = if is_open { open_colors(ui) } else { ColorPair { fill: colors.well, ink } };
        paint_badge(ui, ui.max_rect().left_center() + Vec2::X * indent, text, pair);
        indent += badge_width(ui, text) + theme::S;
    }
    let is_repeated = badge_text(cell).is_some_and(|it| it.eq_ignore_ascii_case(cell.text.trim()));
    let is_cut = !is_repeated && paint_text(ui, indent, &cell.text, style, ink);
    let text = format!("{}{}: {}", letter, row.line, one_line(&cell.text, MAX_TOOLTIP_CHARS));
    let name = match &cell.reading {
        CellReading::Value(value) => tr!("mapping-cell-read", cell = text, value = value),
        CellReading::Open => tr!("mapping-cell-open", cell = text),
        CellReading::Text if is_unused => tr!("mapping-cell-unused", cell = text),
        CellReading::Text => text,
    };
    let response = ui.interact(ui.max_rect(), ui.make_persistent_id("cell"), Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(Role::Cell, true, &name));
    ui.ctx().accesskit_node_builder(response.id, |it| it.set_description(list.shown.as_str()));
    (response.on_hover_text(&name), is_cut.then_some(name))
}

/// Paints a cell with its right and lower edge.
fn paint_background(ui: &Ui, fill: Color32) {
    let rect = ui.max_rect();
    ui.painter().rect_filled(rect, 0.0, theme::colors(ui).line);
    ui.painter().rect_filled(Rect::from_min_max(rect.min, rect.max - Vec2::ONE), 0.0, fill);
}

/// Paints the text of a cell, and returns whether it is cut.
fn paint_text(ui: &Ui, indent: f32, text: &str, style: TextStyle, ink: Color32) -> bool {
    let rect = ui.max_rect();
    let galley =
        paint::line(ui, &one_line(text, MAX_CHARS), style, rect.width() - indent - theme::S);
    let is_cut = galley.elided;
    paint::start_at(ui.painter(), rect.left_center() + Vec2::X * indent, galley, ink);
    is_cut
}

fn badge_text(cell: &MappedCell) -> Option<&str> {
    match &cell.reading {
        CellReading::Text => None,
        CellReading::Value(value) => Some(value),
        CellReading::Open => Some("?"),
    }
}

fn badge_width(ui: &Ui, text: &str) -> f32 {
    (paint::line(ui, text, theme::caption(), MAX_HEADING_WIDTH).size().x + theme::M).max(BADGE)
}

fn paint_badge(ui: &Ui, left: Pos2, text: &str, pair: ColorPair) {
    let size = Vec2::new(badge_width(ui, text), BADGE);
    let rect = Rect::from_min_size(left - Vec2::Y * BADGE / 2.0, size);
    ui.painter().rect_filled(rect, paint::corner(), pair.fill);
    let galley = paint::line(ui, text, theme::caption(), MAX_HEADING_WIDTH);
    paint::start_at(
        ui.painter(),
        rect.center() - Vec2::X * galley.size().x / 2.0,
        galley,
        pair.ink,
    );
}

fn open_colors(ui: &Ui) -> ColorPair {
    let pair = theme::colors(ui).selected;
    ColorPair { fill: pair.ink, ink: pair.fill }
}

/// Draws the mark that open cells have, for the doubt about them.
pub fn open_mark(ui: &mut Ui) {
    let (_, rect) = ui.allocate_space(Vec2::splat(BADGE));
    paint_badge(ui, rect.left_center(), "?", open_colors(ui));
}
