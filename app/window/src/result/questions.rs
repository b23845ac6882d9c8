//! An unfolded dimension: its questions with their ratings, and the details of one of them.

use egui::{
    Align, Layout, Rect, Response, Stroke, Ui, UiBuilder, pos2, style::ScrollAnimation, vec2,
};
use muster_base::ids::{NodeId, ReviewId};
use muster_core::{
    brief::{self, DimensionRatings, PublishedFigures, QuestionRating},
    text::{i18n::tr, labels},
};
use muster_scoring::framework::Framework;

use super::{PageState, ResultPage, ShownReview, cards, editor, why};
use crate::{
    page::{PageContext, memo::PageMemo},
    theme::{self, icon},
    widgets::{Button, ToggleState, layout, level, prose, table, text},
};

/// Share of the list, where the details stand beside it.
const LIST_SHARE: f32 = 0.55;
/// Widths of a column with numbers, of one with names of levels, and of the answers.
const NUMBER_WIDTH: f32 = 84.0;
const NAME_WIDTH: f32 = 112.0;
const SPREAD_WIDTH: f32 = 108.0;
/// The details begin at most this far above their row, and this much of the card is scrolled into
/// view.
const REACH: f32 = 400.0;

/// The unfolded dimension and question.
#[derive(Debug, Default)]
pub(super) struct QuestionsState {
    /// The review that the choices are for.
    review: Option<ReviewId>,
    dimension: Option<NodeId>,
    /// Without a choice, the weakest question is shown.
    question: Option<NodeId>,
    /// The question whose notes are unfolded.
    notes_of: Option<NodeId>,
    /// Whether the page has yet to scroll to the question shown.
    scrolls: bool,
    ratings: PageMemo<(ReviewId, NodeId), Option<DimensionRatings>>,
}

impl QuestionsState {
    /// Forgets the choices that were made for another review. A respondent begins at their own
    /// dimension.
    pub(super) fn follow(&mut self, shown: ShownReview<'_>) {
        if self.review != Some(shown.review.id) {
            let dimension = brief::own_dimension(shown.workspace, shown.review);
            *self = Self { review: Some(shown.review.id), dimension, ..Self::default() };
        }
    }

    pub(super) fn is_unfolded(&self, dimension: &NodeId) -> bool {
        self.dimension.as_ref() == Some(dimension)
    }

    pub(super) fn toggle(&mut self, dimension: &NodeId) {
        if self.is_unfolded(dimension) {
            self.dimension = None;
        } else {
            self.unfold(dimension, None);
        }
    }

    /// Unfolds the dimension of `question`, with that question in detail.
    pub(super) fn show_question(&mut self, framework: &Framework, question: &NodeId) {
        if let Some((_, dimension)) = framework.dimension_of(question) {
            self.unfold(&dimension.id, Some(question));
        }
    }

    fn unfold(&mut self, dimension: &NodeId, question: Option<&NodeId>) {
        self.dimension = Some(dimension.clone());
        self.question = question.cloned();
        self.notes_of = None;
        self.scrolls = true;
    }

    /// Folds the notes, so that they aren't on the screen when Result is next shown.
    pub(super) fn hide_notes(&mut self) {
        self.notes_of = None;
    }
}

/// Widths of the columns. One that has nothing to show is `None`.
struct Columns {
    title: f32,
    rating: f32,
    before: Option<f32>,
    spread: Option<f32>,
    has_numbers: bool,
}

impl Columns {
    fn new(ratings: &DimensionRatings, width: f32) -> Self {
        let rows = &ratings.questions;
        let mut texts = rows.iter().flat_map(|it| [&it.rating, &it.before]);
        let has_numbers = texts.all(|it| !it.contains(char::is_alphabetic));
        let rating = if has_numbers { NUMBER_WIDTH } else { NAME_WIDTH };
        let before = rows.iter().any(|it| !it.before.is_empty()).then_some(rating);
        let differs = rows.iter().flat_map(|it| &it.spread).any(|it| it.lowest != it.highest);
        let spread = differs.then_some(SPREAD_WIDTH);
        let title = width - 2.0 * theme::S - rating - before.unwrap_or(0.0) - spread.unwrap_or(0.0);
        Self { title, rating, before, spread, has_numbers }
    }
}

/// Draws the card of the unfolded dimension, if there is one.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let Some(synced) = cx.synced_workspace() else { return };
    let unfolded = cx.page_state.page.questions.dimension.clone();
    editor::leave_folded_paragraphs(cx, unfolded.as_ref());
    let Some(dimension) = unfolded else { return };
    let state = &mut cx.page_state.page.questions;
    let compute = || DimensionRatings::new(shown.workspace, shown.review, &page.brief, &dimension);
    let ratings =
        state.ratings.get_or_compute(synced, (shown.review.id, dimension.clone()), compute);
    let Some(ratings) = ratings.as_ref() else { return };
    ui.add_space(theme::XS);
    cards::compact_card(ui, |ui| {
        layout::stack(ui, theme::XS, |ui| {
            editor::draw_paragraph(ui, cx, &page.brief, &dimension, &ratings.title);
        });
        ui.scope(|ui| draw_card(ui, cx, page, ratings));
    });
}

fn draw_card(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    page: &ResultPage,
    ratings: &DimensionRatings,
) {
    let area = ui.available_rect_before_wrap();
    let is_wide = area.width() > cards::MIN_TWO_COLUMN_WIDTH;
    let list_width = if is_wide { area.width() * LIST_SHARE } else { area.width() };
    let columns = Columns::new(ratings, list_width);
    let chosen = cx.page_state.page.questions.question.as_ref();
    let chosen = ratings.questions.iter().position(|it| Some(&it.question) == chosen);
    let chosen = chosen.unwrap_or(ratings.weakest);
    let mut details = Rect::NOTHING;
    let mut chosen_row = Rect::NOTHING;
    layout::stack(ui, 2.0, |ui| {
        ui.set_width(list_width);
        draw_headings(ui, ratings, &columns, &page.brief.page.previous);
        draw_figures(ui, &ratings.figures);
        let mut group = "";
        for (nth, row) in ratings.questions.iter().enumerate() {
            if row.group != group {
                group = &row.group;
                ui.add_space(theme::S);
                text::optional(ui, text::caption, group);
            }
            let button =
                ui.push_id(nth, |ui| draw_row(ui, row, &columns, (nth == chosen).into())).inner;
            if button.clicked() {
                cx.page_state.page.questions.question = Some(row.question.clone());
            }
            if nth != chosen {
                continue;
            }
            chosen_row = button.rect;
            // The details follow their row, also in the order of Tab.
            let mut draw = |ui: &mut Ui| draw_details(ui, cx, page, row, &ratings.title);
            if is_wide {
                let left = area.left() + list_width + 2.0 * theme::L;
                let top = area.top().max(button.rect.bottom() - REACH);
                let rect = Rect::from_min_max(pos2(left, top), pos2(area.right(), top + REACH));
                let builder = UiBuilder::new().id_salt("details").max_rect(rect);
                let mut beside = ui.new_child(builder.layout(Layout::top_down(Align::Min)));
                draw(&mut beside);
                details = beside.min_rect();
            } else {
                details = layout::quoted(ui, draw).response.rect;
            }
        }
    });
    ui.expand_to_include_rect(details);
    if is_wide {
        let line = Stroke::new(1.0, theme::colors(ui).line);
        ui.painter().vline(area.left() + list_width + theme::L, ui.min_rect().y_range(), line);
    }
    if !ui.ctx().will_discard() && std::mem::take(&mut cx.page_state.page.questions.scrolls) {
        let top = area.top().max(chosen_row.bottom() - REACH);
        let bottom = ui.min_rect().bottom().min(top + REACH).max(details.bottom());
        let rect = Rect::from_x_y_ranges(area.x_range(), top..=bottom + theme::L);
        ui.scroll_to_rect_animation(rect, None, ScrollAnimation::none());
    }
}

fn draw_headings(ui: &mut Ui, ratings: &DimensionRatings, columns: &Columns, previous: &str) {
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        ui.add_space(theme::S);
        table::line_cell(ui, columns.title, |ui| {
            text::strong_line(ui, &labels::join_filled(&[&ratings.title, &ratings.score], " · "));
        });
        let headings = [
            (Some(columns.rating), tr!("why-rating")),
            (columns.before, previous),
            (columns.spread, tr!("why-answers")),
        ];
        for (width, heading) in headings {
            if let Some(width) = width {
                table::line_cell(ui, width, |ui| drop(text::caption(ui, heading)));
            }
        }
    });
}

fn draw_row(ui: &mut Ui, row: &QuestionRating, columns: &Columns, chosen: ToggleState) -> Response {
    let is_chosen = chosen.is_on();
    layout::row_button(ui, &tr!("why-show", title = &row.title), is_chosen, |ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        table::line_cell(ui, columns.title, |ui| {
            let draw = if is_chosen { text::strong_line } else { text::body_line };
            draw(ui, &row.title);
        });
        table::line_cell(ui, columns.rating, |ui| match row.rating.as_str() {
            "" if row.is_unrated => drop(text::small_line(ui, &row.level)),
            "" => drop(text::small_line(ui, tr!("why-not-applicable"))),
            rating if columns.has_numbers && rating.chars().count() <= 3 => {
                level::badge(ui, rating, &format!("{}: {rating}", tr!("why-rating")));
            }
            rating => drop(text::body_line(ui, rating)),
        });
        if let Some(width) = columns.before {
            table::line_cell(ui, width, |ui| draw_last_time(ui, row));
        }
        if let Some(width) = columns.spread {
            table::line_cell(ui, width, |ui| {
                if let Some(spread) = &row.spread {
                    let size = vec2(width - theme::M, theme::ROW);
                    level::range(
                        ui,
                        size,
                        spread.lowest..=spread.highest,
                        spread.levels,
                        &spread.text,
                    );
                }
            });
        }
    })
}

fn draw_last_time(ui: &mut Ui, row: &QuestionRating) {
    let colors = theme::colors(ui);
    let mark = row.has_improved.map(|has_improved| {
        if has_improved {
            (icon::TRENDING_UP, colors.good.ink, tr!("why-better"))
        } else {
            (icon::TRENDING_DOWN, colors.bad.ink, tr!("board-worse"))
        }
    });
    ui.scope(|ui| {
        ui.set_max_width(ui.available_width() - if mark.is_some() { theme::XL } else { 0.0 });
        match row.before.as_str() {
            "" => text::small_line(ui, "–"),
            before if before == row.rating => text::small_line(ui, before),
            before => text::body_line(ui, before),
        };
    });
    if let Some((icon, ink, name)) = mark {
        text::named_icon(ui, icon, ink, name);
    }
}

fn draw_details(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    page: &ResultPage,
    row: &QuestionRating,
    dimension: &str,
) {
    let Some(shown) = cx.shown() else { return };
    ui.spacing_mut().item_spacing = vec2(theme::S, 2.0);
    ui.horizontal_top(|ui| {
        ui.vertical(|ui| {
            ui.set_width(ui.available_width() - theme::ROW - theme::S);
            ui.add_space(theme::XS);
            text::heading(ui, &row.title);
        });
        if Button::icon_only(icon::X, &tr!("why-close", title = dimension)).ui(ui).clicked() {
            cx.page_state.page.questions.dimension = None;
        }
    });
    draw_caption(ui, &row.level);
    text::optional(ui, text::body, &row.meaning);
    text::optional(ui, text::muted, &row.basis);
    for (caption, words) in [
        (tr!("brief-since"), &row.change),
        (tr!("brief-next-step"), &row.next_step),
        (tr!("why-barrier"), &row.barriers.join("\n")),
    ] {
        if !words.is_empty() {
            draw_caption(ui, caption);
            text::body(ui, words);
        }
    }
    draw_figures(ui, &row.figures);
    draw_notes(ui, cx, shown, &row.question);
    ui.add_space(theme::M);
    if row.is_unrated {
        why::draw_rate_link(ui, cx, shown, &row.question, &row.title);
    } else if row.can_rise {
        why::draw_finding_link(ui, cx, page, &row.question, Button::secondary);
    }
}

fn draw_caption(ui: &mut Ui, caption: &str) {
    ui.add_space(theme::S);
    text::caption(ui, caption);
}

pub(super) fn draw_figures(ui: &mut Ui, all: &[PublishedFigures]) {
    if all.is_empty() {
        return;
    }
    draw_caption(ui, &tr!("why-figures", n = all.iter().map(|it| it.figures.len()).sum::<usize>()));
    for published in all {
        text::body(ui, &published.figures.join("\n"));
        text::small(ui, &published.source);
    }
}

/// Draws the notes on request only, because Result is shown in meetings.
fn draw_notes(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    shown: ShownReview<'_>,
    question: &NodeId,
) {
    let notes = brief::notes_on(shown.workspace, shown.review, question);
    let unfolded = &mut cx.page_state.page.questions.notes_of;
    unfolded.take_if(|it| it != question);
    if notes.is_empty() {
        return;
    }
    draw_caption(ui, tr!("why-notes"));
    let show = tr!("why-show-notes", n = notes.len());
    let label = if unfolded.is_some() { tr!("why-hide-notes") } else { &show };
    if Button::link(label).ui(ui).clicked() {
        *unfolded = if unfolded.is_some() { None } else { Some(question.clone()) };
    }
    if unfolded.is_some() {
        for note in notes {
            layout::quoted(ui, |ui| prose::prose(ui, note));
        }
    }
}
