//! The page that shows a table and lets the user say what it holds: answers, an earlier review,
//! questions or actions.

use std::{mem, sync::Arc};

use egui::{Context, Frame, Id, Key, Label, Margin, Modifiers, RichText, ScrollArea, Ui};
use muster_core::{
    import::{
        mapping::{FormResponse, MappingDoubt, MappingView, Selector, SelectorState, one_line},
        table_import::{TableChoice, TableImport},
    },
    text::i18n::tr,
    use_case::DoubtKind,
};

use crate::{
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, card, dialog, feedback, layout,
        mapped_table::{self, TableState},
        picker,
        selector::{self, SelectorPlace},
        table, text,
    },
};

/// Numbers of words, and of doubts or other lines, that are shown at first.
const FIRST_WORDS: usize = 12;
const FIRST_LINES: usize = 3;
/// Number of further items that one click shows.
const MORE_ITEMS: usize = 100;
/// Largest number of buttons of a doubt.
const MAX_BUTTONS: usize = 3;
/// Height that the table gives up at most for the lines below the doubts.
const LINES_HEIGHT: f32 = 72.0;
/// Least width of a person in the list of responses.
const RESPONSE_WIDTH: f32 = 200.0;
/// Height of the two lines in the footer.
const EFFECT_HEIGHT: f32 = 38.0;

/// The button with which the user has left the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MappingEnd {
    Cancel,
    Confirm,
}

/// Keys of the parts whose controls keep their focus while other parts change.
#[derive(Debug, Hash)]
enum PagePart {
    Page,
    Fields,
    Table,
    Words,
    Doubts,
}

/// A mapper with its view.
#[derive(Debug)]
struct Reading {
    mapper: Arc<TableImport>,
    view: MappingView,
}

/// State of the page.
#[derive(Debug)]
pub struct MappingPage {
    shown: Box<Reading>,
    next: Task<Box<Reading>, String>,
    /// Choices that wait for the running task.
    waiting: Vec<TableChoice>,
    /// The mapper before each choice.
    earlier: Vec<Arc<TableImport>>,
    table: Box<TableState>,
    /// Whether the cells are shown. The responses to a form begin as a list of people.
    shows_cells: bool,
    /// Height of the parts below the table in the last frame.
    height_below: f32,
    /// Whether the import is being written, which neither button can change.
    pub is_saving: bool,
}

/// The last egui pass in which the page was drawn. It is stored in egui's memory under `Id::NULL`.
#[derive(Debug, Clone, Copy)]
struct DrawnIn(u64);

/// Returns whether the page is shown. Undo then takes back a choice instead of an edit.
pub fn is_shown(ctx: &Context) -> bool {
    let drawn: Option<DrawnIn> = ctx.data(|it| it.get_temp(Id::NULL));
    drawn.is_some_and(|it| it.0 + 1 >= ctx.cumulative_pass_nr())
}

impl MappingPage {
    /// Creates the page. It describes the whole table, so call it in the background.
    pub fn new(mapper: TableImport) -> Self {
        let view = mapper.view();
        Self {
            shows_cells: view.responses.is_none() || view.doubts.iter().any(|it| it.cell.is_some()),
            shown: Box::new(Reading { view, mapper: Arc::new(mapper) }),
            next: Task::Idle,
            waiting: Vec::new(),
            earlier: Vec::new(),
            table: Box::default(),
            height_below: 0.0,
            is_saving: false,
        }
    }

    /// Returns the mapper whose reading is shown.
    pub fn mapper(&self) -> &Arc<TableImport> {
        &self.shown.mapper
    }

    /// Applies a change that isn't the user's, such as a newer snapshot. It does nothing while the
    /// table is being read.
    pub fn refresh(
        &mut self,
        ctx: &Context,
        change: impl FnOnce(&mut TableImport) + Send + 'static,
    ) {
        if matches!(self.next, Task::Idle) {
            self.read(ctx, Arc::clone(self.mapper()), change);
        }
    }

    fn read(
        &mut self,
        ctx: &Context,
        from: Arc<TableImport>,
        change: impl FnOnce(&mut TableImport) + Send + 'static,
    ) {
        self.next = Task::spawn(ctx.clone(), move || {
            let mut mapper = Arc::unwrap_or_clone(from);
            change(&mut mapper);
            Some(Ok(Box::new(Reading { view: mapper.view(), mapper: Arc::new(mapper) })))
        });
    }

    fn undo(&mut self, ctx: &Context) {
        if self.waiting.pop().is_none()
            && let Some(earlier) = self.earlier.pop()
        {
            self.read(ctx, earlier, |_| {});
        }
    }

    /// Draws the page, with `fields` above the table. `why_not` disables the primary button.
    pub fn ui(
        &mut self,
        ui: &mut Ui,
        why_not: Option<&str>,
        fields: impl FnOnce(&mut Ui),
    ) -> Option<MappingEnd> {
        let pass = DrawnIn(ui.ctx().cumulative_pass_nr());
        ui.data_mut(|it| it.insert_temp(Id::NULL, pass));
        if let Some(next) = self.next.take_value() {
            self.shown = next;
            self.table.forget_widths();
            ui.ctx().request_repaint();
        }
        let is_busy = ui.ctx().text_edit_focused() || dialog::is_any_open(ui.ctx());
        if !is_busy && ui.input_mut(|it| it.consume_key(Modifiers::COMMAND, Key::Z)) {
            self.undo(ui.ctx());
        }
        let content = |ui: &mut Ui, page: &mut Self| {
            let height = ui.available_height() - 2.0 * theme::XL - theme::S;
            layout::column(ui, f32::INFINITY, |ui| page.draw_content(ui, height, fields));
        };
        let mut end = None;
        layout::keyed(ui, PagePart::Page, |ui| {
            layout::with_footer(ui, self, content, |ui, page| end = page.draw_footer(ui, why_not));
        });
        end
    }

    fn draw_content(&mut self, ui: &mut Ui, height: f32, fields: impl FnOnce(&mut Ui)) {
        let view = &self.shown.view;
        let top = ui.cursor().top();
        let chosen = &mut self.waiting;
        let responses = view.responses.as_ref().filter(|_| !self.shows_cells);
        match responses {
            Some(_) => self.shows_cells = draw_form_head(ui, view),
            None => chosen.extend(draw_head(ui, view).cloned()),
        }
        if let Some(sentence) = self.next.error() {
            feedback::error_card(ui, sentence, "", None);
        }
        layout::keyed(ui, PagePart::Fields, fields);
        let room = (height - (ui.cursor().top() - top) - self.height_below).floor();
        layout::keyed(ui, PagePart::Table, |ui| match responses {
            Some(responses) => draw_responses(ui, responses, room),
            None => chosen.extend(mapped_table::ui(ui, view, &mut self.table, room).cloned()),
        });
        let table_end = ui.cursor().top();
        ui.add_space(theme::XS);
        layout::keyed(ui, PagePart::Words, |ui| chosen.extend(draw_words(ui, view).cloned()));
        layout::keyed(ui, PagePart::Doubts, |ui| {
            // A doubt about a cell is also marked in the table, so it may be folded away.
            let last = view.doubts.iter().take(FIRST_WORDS).rposition(|it| it.cell.is_none());
            let shown = last.map_or(0, |it| it + 1).max(FIRST_LINES);
            draw_some(ui, tr!("mapping-doubts"), &view.doubts, shown, |ui, doubt| {
                chosen.extend(draw_doubt(ui, view, doubt, &mut self.table).cloned());
            });
        });
        let doubts_end = ui.cursor().top();
        layout::stack(ui, 2.0, |ui| {
            draw_some(ui, tr!("mapping-left-out"), &view.left_out, FIRST_LINES, |ui, line| {
                text::small(ui, line);
            });
            draw_some(ui, tr!("mapping-changes"), &view.changes, FIRST_WORDS, |ui, line| {
                text::body(ui, line);
            });
        });
        let below = ui.cursor().top().min(doubts_end + LINES_HEIGHT) - table_end;
        if (below - self.height_below).abs() > 1.0 {
            self.height_below = below;
            ui.ctx().request_repaint();
        }
        if !self.waiting.is_empty() && !self.next.is_running() {
            let choices = mem::take(&mut self.waiting);
            self.earlier.push(Arc::clone(self.mapper()));
            self.read(ui.ctx(), Arc::clone(self.mapper()), |mapper| {
                for choice in choices {
                    mapper.choose(choice);
                }
            });
        }
    }

    fn draw_footer(&mut self, ui: &mut Ui, why_not: Option<&str>) -> Option<MappingEnd> {
        let view = &self.shown.view;
        let row = ui.max_rect();
        let reading = self.next.is_running().then_some(tr!("mapping-reading"));
        let saving = self.is_saving.then_some(tr!("mapping-saving"));
        let why_not = saving.or(reading).or(view.obstacle.as_deref()).or(why_not);
        let mut end = None;
        let mut undoes = false;
        let buttons = layout::at_right(ui, |ui| {
            let undo = Button::icon_only(icon::UNDO_2, tr!("mapping-undo"));
            undoes = !self.earlier.is_empty() && undo.ui(ui).clicked();
            if Button::secondary(tr!("widgets-cancel")).why_not(saving).ui(ui).clicked() {
                end = Some(MappingEnd::Cancel);
            }
            if Button::primary(&view.action).ignores_enter().why_not(why_not).ui(ui).clicked() {
                end = Some(MappingEnd::Confirm);
            }
        });
        let rest = row.with_max_x((row.right() - buttons - theme::M).max(row.left()));
        draw_effect(ui, rest, view, why_not);
        if undoes {
            self.undo(ui.ctx());
        }
        end
    }
}

/// Draws the headline that would result, or else the effect, above a line with the rest.
fn draw_effect(ui: &mut Ui, place: egui::Rect, view: &MappingView, why_not: Option<&str>) {
    let colors = theme::colors(ui);
    let place =
        egui::Rect::from_center_size(place.center(), egui::vec2(place.width(), EFFECT_HEIGHT));
    let mut ui = ui.new_child(
        egui::UiBuilder::new().max_rect(place).layout(egui::Layout::top_down(egui::Align::Min)),
    );
    ui.spacing_mut().item_spacing.y = 0.0;
    let parts = [view.headline.as_str(), &view.effect, why_not.unwrap_or(&view.effect_detail)];
    let mut parts = parts.into_iter().filter(|it| !it.is_empty());
    let first = parts.next().unwrap_or_default();
    let strong = RichText::new(first).text_style(theme::strong()).color(colors.ink);
    text::announce(&ui.add(Label::new(strong).truncate()), first);
    let rest = parts.collect::<Vec<_>>().join(" · ");
    if !rest.is_empty() {
        ui.add(Label::new(RichText::new(rest).small().color(colors.muted)).truncate());
    }
}

/// Draws the title and the choices about the whole table.
fn draw_head<'a>(ui: &mut Ui, view: &'a MappingView) -> Option<&'a TableChoice> {
    let mut chosen = None;
    layout::stack(ui, 0.0, |ui| {
        layout::title_with_controls(ui, tr!("mapping-title"), |ui| {
            let Some(switch) = &view.switch else { return };
            text::muted(ui, &switch.label);
            let labels: Vec<&str> = switch.options.iter().map(|it| it.label.as_str()).collect();
            let pressed = picker::segmented(ui, &switch.label, &labels, switch.current);
            chosen = pressed.and_then(|it| switch.options.get(it)).map(|it| &it.choice);
        });
        text::announce(&text::muted(ui, &view.subtitle), &view.subtitle);
    });
    if !view.settings.is_empty() {
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().item_spacing.x = theme::XL;
            for setting in &view.settings {
                chosen = selector::labelled(ui, &setting.label, setting).or(chosen);
            }
        });
    }
    chosen
}

/// Draws the title above the responses to a form. Returns whether the user asks for the table.
fn draw_form_head(ui: &mut Ui, view: &MappingView) -> bool {
    let mut is_pressed = false;
    layout::stack(ui, 0.0, |ui| {
        layout::title_with_controls(ui, tr!("mapping-responses"), |ui| {
            is_pressed = Button::ghost(tr!("mapping-show-table")).ui(ui).clicked();
        });
        text::announce(&text::muted(ui, &view.subtitle), &view.subtitle);
    });
    is_pressed
}

/// Draws each person with the number of their answers, in as many columns as fit.
fn draw_responses(ui: &mut Ui, responses: &[FormResponse], height: f32) {
    card(ui, |ui| {
        let width = ui.available_width();
        let columns = (1..=4_u8).rfind(|it| width / f32::from(*it) >= RESPONSE_WIDTH).unwrap_or(1);
        let widths = vec![width / f32::from(columns); usize::from(columns)];
        ScrollArea::vertical().max_height(height - 2.0 * theme::XL).show(ui, |ui| {
            for row in responses.chunks(widths.len()) {
                table::cells(ui, &widths, |ui, column| {
                    let Some(response) = row.get(column) else { return };
                    layout::stack(ui, 0.0, |ui| {
                        text::strong(ui, &response.name);
                        text::muted(ui, &tr!("bundles-n-answers", n = response.answers));
                    });
                });
            }
        });
    });
}

fn draw_words<'a>(ui: &mut Ui, view: &'a MappingView) -> Option<&'a TableChoice> {
    let mut chosen = None;
    for group in view.words.iter().filter(|it| !it.words.is_empty()) {
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().item_spacing.x = theme::XL;
            text::strong(ui, &group.title);
            draw_some(ui, &group.title, &group.words, FIRST_WORDS, |ui, word| {
                let label = format!("{} →", one_line(&word.label, 28));
                chosen = selector::labelled(ui, &label, word).or(chosen);
            });
        });
    }
    chosen
}

fn draw_doubt<'a>(
    ui: &mut Ui,
    view: &MappingView,
    doubt: &'a MappingDoubt,
    table: &mut TableState,
) -> Option<&'a TableChoice> {
    let colors = theme::colors(ui);
    let is_note = doubt.kind != DoubtKind::Loss;
    let pair = if is_note { colors.info } else { colors.warn };
    let frame = Frame::new().fill(pair.fill).corner_radius(theme::CORNER_CARD);
    let mut chosen = None;
    let mut buttons = |ui: &mut Ui| {
        if let Some((line, column)) = doubt.cell
            && Button::ghost(tr!("mapping-show-cell")).ui(ui).clicked()
        {
            let column = view.positions.iter().position(|it| *it == column).unwrap_or(0);
            table.show_cell(view.rows.iter().position(|it| it.line >= line).unwrap_or(0), column);
        }
        chosen = draw_offers(ui, doubt);
    };
    frame.inner_margin(Margin::symmetric(14, 8)).show(ui, |ui| {
        let width = ui.available_width();
        let id = ui.make_persistent_id(&doubt.text);
        ui.set_width(width);
        let buttons_width: f32 = ui.data(|it| it.get_temp(id)).unwrap_or_default();
        let is_beside = buttons_width < width * 0.6;
        ui.horizontal(|ui| {
            if is_note {
                text::icon(ui, icon::INFO);
            } else {
                mapped_table::open_mark(ui);
            }
            ui.scope(|ui| {
                let taken = if is_beside { buttons_width + theme::L } else { 0.0 };
                ui.set_max_width(ui.available_width() - taken);
                ui.add(Label::new(RichText::new(&doubt.text).color(pair.ink)).wrap());
            });
            if is_beside {
                let key = (&doubt.text, doubt.cell);
                let measured =
                    layout::keyed(ui, key, |ui| layout::at_right(ui, &mut buttons)).inner;
                ui.data_mut(|it| it.insert_temp(id, measured));
            }
        });
        if !is_beside {
            ui.horizontal_wrapped(buttons);
        }
    });
    chosen
}

fn draw_offers<'a>(ui: &mut Ui, doubt: &'a MappingDoubt) -> Option<&'a TableChoice> {
    if doubt.offers.len() > MAX_BUTTONS {
        let list = Selector {
            label: tr!("mapping-choose-for", doubt = &doubt.text),
            shown: tr!("mapping-choose").to_owned(),
            state: SelectorState::Set,
            options: doubt.offers.clone(),
            current: None,
        };
        let button = selector::button(ui, &list.label, &list, SelectorPlace::Form);
        return selector::list(&button, &list)
            .and_then(|chosen| doubt.offers.iter().map(|it| &it.choice).find(|it| *it == chosen));
    }
    let mut chosen = None;
    for offer in &doubt.offers {
        let button = Button::secondary(&offer.label).ui(ui);
        ui.ctx().accesskit_node_builder(button.id, |it| it.set_description(doubt.text.as_str()));
        if button.clicked() {
            chosen = Some(&offer.choice);
        }
    }
    chosen
}

/// Draws the `first` items, and a link that shows more. There may be thousands, so it never shows
/// all at once.
fn draw_some<'a, T>(
    ui: &mut Ui,
    name: &str,
    items: &'a [T],
    first: usize,
    mut draw: impl FnMut(&mut Ui, &'a T),
) {
    let id = ui.make_persistent_id(name);
    let shown: usize = ui.data(|it| it.get_temp(id)).unwrap_or(first);
    for item in items.iter().take(shown) {
        draw(ui, item);
    }
    if items.len() > shown {
        let label = tr!("mapping-more", n = items.len() - shown);
        if Button::link(&label).name(&format!("{name}: {label}")).ui(ui).clicked() {
            ui.data_mut(|it| it.insert_temp(id, shown + MORE_ITEMS));
        }
    }
}
