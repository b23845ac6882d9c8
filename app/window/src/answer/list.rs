//! Draws the list of questions beside the current one.

use egui::{Align, Layout, Sense, TextStyle, Ui, Vec2};
use muster_base::ids::NodeId;
use muster_core::text::i18n::tr;
use muster_scoring::framework::Framework;

use super::{
    AnswerPageState,
    data::{AnswerFilter, AnswerLine, AnswerPage, AnswerRow, AnswerStatus},
};
use crate::{
    command::Effect,
    page::{
        PageContext,
        filter::{self, FilterWords},
        question_list::QuestionRows,
    },
    theme::{self, icon},
    widgets::{ToggleState, layout, picker, text},
};

/// Height of a line of the list. All lines have this height, because the scroll position is
/// computed from it.
const ROW_HEIGHT: f32 = 28.0;

/// Page width above which the list fits beside the question.
const MIN_WIDTH_WITH_LIST: f32 = 800.0;

/// Returns whether the list fits beside the question.
pub(super) fn has_room(ui: &Ui) -> bool {
    ui.available_width() > MIN_WIDTH_WITH_LIST
}

/// Draws the list. Returns whether a question was chosen.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, AnswerPageState>,
    page: &AnswerPage,
    current: &NodeId,
) -> bool {
    let labels = AnswerFilter::ALL.map(AnswerFilter::label);
    let chosen = AnswerFilter::ALL.iter().position(|it| *it == page.filter);
    if let Some(index) = picker::segmented(ui, tr!("answer-which"), &labels, chosen) {
        cx.page_state.filter = AnswerFilter::ALL.get(index).copied();
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    if page.lines.is_empty() {
        text::muted(ui, tr!("answer-none-left"));
        return false;
    }
    let is_entered = cx.shared.filter.ui(ui, ui.available_width() - theme::XL);
    ui.add_space(theme::S);
    let words = cx.shared.filter.words();
    let framework = cx.framework().map(AsRef::as_ref);
    let lines: Vec<&AnswerLine> =
        page.lines.iter().filter(|it| matches_filter(it, &words, framework)).collect();
    if is_entered {
        let first = lines.iter().find_map(|it| match it {
            AnswerLine::Question(row) => Some(&row.id),
            AnswerLine::Dimension { .. } => None,
        });
        filter::open_first_match(ui, cx, first);
        if first.is_some() {
            cx.page_state.focus_answer();
        }
    }
    if lines.is_empty() {
        text::muted(ui, tr!("shell-no-match"));
        return false;
    }
    let index =
        lines.iter().position(|it| matches!(it, AnswerLine::Question(row) if row.id == *current));
    let mut is_chosen = is_entered;
    let mut scroll = std::mem::take(&mut cx.page_state.scroll);
    let rows = QuestionRows {
        height: ROW_HEIGHT,
        count: lines.len(),
        current: index.map(|index| (index, current)),
    };
    scroll.show(ui, rows, |ui, range| {
        for line in lines.iter().skip(range.start).take(range.len()) {
            match line {
                AnswerLine::Dimension { title, answered, total } => {
                    draw_dimension(ui, title, *answered, *total);
                }
                AnswerLine::Question(row) => {
                    let is_unsaveable = cx.page_state.unsaveable.contains_key(&row.id);
                    if draw_question(ui, row, (row.id == *current).into(), is_unsaveable.into()) {
                        cx.push_effect(Effect::ShowQuestion(Some(row.id.clone())));
                        is_chosen = true;
                    }
                }
            }
        }
    });
    cx.page_state.scroll = scroll;
    is_chosen
}

/// Returns whether a line contains the `words` typed into the filter. Headings are only listed
/// without a filter.
fn matches_filter(line: &AnswerLine, words: &FilterWords, framework: Option<&Framework>) -> bool {
    match line {
        AnswerLine::Dimension { .. } => words.is_empty(),
        AnswerLine::Question(row) => words.are_in_question(framework, &row.id, &row.text),
    }
}

fn draw_dimension(ui: &mut Ui, title: &str, answered: usize, total: usize) {
    ui.allocate_ui_with_layout(
        Vec2::new(ui.available_width(), ROW_HEIGHT),
        Layout::right_to_left(Align::Max),
        |ui| {
            ui.set_min_height(ROW_HEIGHT);
            ui.add_space(theme::S);
            text::caption(ui, &format!("{answered} / {total}"));
            ui.with_layout(Layout::left_to_right(Align::Max), |ui| {
                ui.add_space(theme::S);
                text::caption(ui, title);
            });
        },
    );
}

/// Draws a question, which may be the current one or have unsaveable input. Returns whether it was
/// pressed.
fn draw_question(
    ui: &mut Ui,
    row: &AnswerRow,
    current: ToggleState,
    unsaveable: ToggleState,
) -> bool {
    let status = if unsaveable.is_on() {
        tr!("answer-mark-unready").to_owned()
    } else if row.has_only_note {
        tr!("notes-no-answer").to_owned()
    } else {
        row.status.describe()
    };
    let name = format!("{}: {status}", row.text);
    ui.allocate_ui(Vec2::new(ui.available_width(), ROW_HEIGHT), |ui| {
        layout::row_button(ui, &name, current, |ui| {
            if unsaveable.is_on() {
                text::icon_in(ui, icon::CIRCLE_ALERT, 16.0, theme::colors(ui).warn.ink);
            } else if row.has_only_note {
                text::icon_in(ui, icon::PENCIL, 16.0, theme::colors(ui).muted);
            } else {
                draw_status_icon(ui, &row.status);
            }
            let ink = theme::colors(ui).ink;
            let title = egui::RichText::new(&row.text).text_style(TextStyle::Small).color(ink);
            ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
                if row.flagged {
                    text::icon_in(ui, icon::FLAG, 13.0, theme::colors(ui).accent);
                }
                ui.with_layout(Layout::left_to_right(Align::Center), |ui| {
                    ui.add(egui::Label::new(title).truncate().sense(Sense::empty()));
                });
            });
        })
        .clicked()
    })
    .inner
}

/// Draws the answer to a question as a small square.
fn draw_status_icon(ui: &mut Ui, status: &AnswerStatus) {
    let colors = theme::colors(ui);
    let (rect, _) = ui.allocate_exact_size(Vec2::splat(18.0), Sense::empty());
    let painter = ui.painter();
    let square = |pair: theme::ColorPair, symbol: &str| {
        painter.rect_filled(rect, 4.0, pair.fill);
        let font = theme::strong_font(11.0);
        painter.text(rect.center(), egui::Align2::CENTER_CENTER, symbol, font, pair.ink);
    };
    let well = theme::ColorPair { fill: colors.well, ink: colors.muted };
    match status {
        AnswerStatus::Unanswered => {
            let stroke = egui::Stroke::new(1.0, colors.handle);
            painter.rect_stroke(rect.shrink(1.0), 4.0, stroke, egui::StrokeKind::Inside);
        }
        AnswerStatus::Level { number, step: (position, levels) } => {
            square(theme::ramp(colors, *position, *levels), &number.to_string());
        }
        AnswerStatus::DontKnow => square(well, "?"),
        AnswerStatus::NotApplicable => square(well, "N"),
        AnswerStatus::TextOrNumber => {
            painter.rect_filled(rect, 4.0, colors.selected.fill);
            let font = theme::icon_font(12.0);
            let sign = icon::CHECK.text();
            let ink = colors.selected.ink;
            painter.text(rect.center(), egui::Align2::CENTER_CENTER, sign, font, ink);
        }
        AnswerStatus::Conflict(n) => square(colors.warn, &n.to_string()),
    }
}
