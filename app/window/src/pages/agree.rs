//! Agree: shows all answers to one question at a time and records the answer that the group agrees on.
//!
//! Nothing is preselected. Unsaved input stays until it is recorded or discarded.

mod agreement_form;
mod answers;
pub mod data;

use std::{collections::BTreeMap, sync::Arc};

use egui::{Frame, Key, Margin, Panel, Sense, TextStyle, Ui, UiBuilder, Vec2};
use muster_model::{
    edit::Decision,
    framework::Framework,
    ids::{NodeId, ReviewId, WorkspaceId},
    intent::AgreeOnUnanimous,
    workspace::Review,
};
use muster_sync::node::state::SyncedWorkspace;
use muster_view::{
    review::discussion::AgreementState,
    text::{i18n::tr, screen::Screen},
};

use super::{
    PageContext, compare, keys,
    page_memo::PageMemo,
    question_list::{self, QuestionRows, QuestionScroll},
    rights,
};
use crate::{
    command::{Effect, WindowCommand},
    theme::{self, icon},
    widgets::{Button, ToggleState, dialog, feedback, layout, picker, progress, text},
};
use data::{AgreeCard, AgreeFilter, AgreePage, AgreePlace, AgreeRow, AgreementForm};

/// Choices and input on Agree.
#[derive(Debug, Default)]
pub struct AgreeDraft {
    filter: AgreeFilter,
    forms: BTreeMap<AgreePlace, AgreementForm>,
    comments: BTreeMap<AgreePlace, String>,
    /// Whether a shortcut chose an agreed answer that needs a reason. The field for the reason then gets the focus.
    needs_reason_after_key: bool,
    /// Whether the dialog that records all unanimous answers is open.
    is_recording_all: bool,
    page: PageMemo<AgreePageKey, AgreePage>,
    scroll: QuestionScroll,
    /// Order of the questions when the page was opened. It stays until the page is left, so that a recorded agreed
    /// answer doesn't move its question.
    order: Option<(ReviewId, Vec<NodeId>)>,
}

/// Inputs of the page model.
#[derive(Debug, PartialEq)]
struct AgreePageKey {
    review: ReviewId,
    filter: AgreeFilter,
    question: Option<NodeId>,
}

/// Values by review and question.
type ByQuestion<T> = Vec<(ReviewId, NodeId, T)>;

impl AgreeDraft {
    /// Forgets the order of the questions, because another page is shown.
    pub fn leave(&mut self) {
        if self.order.take().is_some() {
            self.page = PageMemo::default();
        }
    }

    /// Returns the agreed answers and comments of `workspace` that were entered and aren't recorded yet.
    pub fn unsaved(
        &self,
        workspace: WorkspaceId,
    ) -> (ByQuestion<AgreementForm>, ByQuestion<String>) {
        (unsaved_entries(&self.forms, workspace), unsaved_entries(&self.comments, workspace))
    }

    /// Restores input of an earlier session, unless the same field has new input.
    pub fn restore(
        &mut self,
        workspace: WorkspaceId,
        forms: ByQuestion<AgreementForm>,
        comments: ByQuestion<String>,
    ) {
        for (review, question, form) in forms {
            self.forms.entry(AgreePlace { workspace, review, question }).or_insert(form);
        }
        for (review, question, text) in comments {
            let place = AgreePlace { workspace, review, question };
            let comment = self.comments.entry(place).or_default();
            if comment.is_empty() {
                *comment = text;
            }
        }
    }
}

fn unsaved_entries<T: Clone + Default + PartialEq>(
    entries: &BTreeMap<AgreePlace, T>,
    workspace: WorkspaceId,
) -> ByQuestion<T> {
    let unsaved =
        entries.iter().filter(|(place, it)| place.workspace == workspace && **it != T::default());
    unsaved.map(|(place, it)| (place.review, place.question.clone(), it.clone())).collect()
}

/// Height of a line of the list.
const ROW_HEIGHT: f32 = 30.0;

/// Height of the bar below the question with the chosen agreed answer and the button that records it.
const AGREEMENT_BAR_HEIGHT: f32 = 52.0;

/// Draws Agree.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    if cx.state.is_full_screen() && keys::pressed_key(ui.ctx(), cx.state, &[Key::Escape]).is_some()
    {
        cx.push_effect(Effect::SetFullScreen(false));
    }
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else {
        let sentence = tr!("agree-no-review");
        let (sentence, next) = rights::no_review(cx.workspace(), sentence);
        if layout::empty(ui, icon::HANDSHAKE, &sentence, next) {
            cx.push_effect(Effect::Go(Screen::NewReview));
        }
        return;
    };
    let workspace = &synced.workspace;
    let Some(framework) = workspace.framework_of(review) else {
        let sentence = tr!("agree-on-their-way");
        layout::empty(ui, icon::HANDSHAKE, sentence, None);
        return;
    };
    let page = cached_page(cx, synced, review, framework);
    let names = cx.drafts.compare.names();
    // The question shown on other pages may have no answer. Then there is nothing to agree on.
    let requested =
        cx.state.question.clone().filter(|it| page.rows.iter().any(|row| row.id == *it));
    let current = requested.or_else(|| page.first_pending());
    if cx.state.question.is_none() && current.is_some() {
        cx.push_effect(Effect::ShowQuestion(current.clone()));
    }
    let card =
        current.as_ref().and_then(|it| AgreeCard::new(workspace, review, framework, it, names));
    draw_head(ui, cx, &page);
    if let Some(blind_phase) = &page.blind_phase {
        return compare::draw_blind_phase_page(ui, cx, blind_phase);
    }
    draw_unanimous(ui, cx, &page);
    let Some(card) = card else { return draw_empty_page(ui, cx, &page) };
    handle_keys(ui, cx, &page, &card);
    if !cx.state.is_full_screen() && ui.available_width() > 760.0 {
        draw_list(ui, cx, &page, &card.id);
    }
    let width = if cx.state.is_full_screen() { 980.0 } else { 720.0 };
    let available = ui.available_rect_before_wrap();
    let has_agreement_bar = cx.read_only().is_none() && page.why_not.is_none();
    let bar_height = if has_agreement_bar { AGREEMENT_BAR_HEIGHT } else { 0.0 };
    let (above, below) = available.split_top_bottom_at_y(available.bottom() - bar_height);
    ui.scope_builder(UiBuilder::new().id_salt(&card.id).max_rect(above), |ui| {
        layout::column(ui, width, |ui| {
            answers::ui(ui, &card, cx.state.is_full_screen());
            agreement_form::ui(ui, cx, &page, &card);
        });
    });
    if has_agreement_bar {
        let line = egui::Stroke::new(1.0, theme::colors(ui).line);
        ui.painter().hline(below.x_range(), below.top() + 0.5, line);
        let width = (below.width() - 2.0 * theme::XL).min(width);
        let place = egui::Rect::from_center_size(below.center(), Vec2::new(width, theme::FIELD));
        ui.scope_builder(UiBuilder::new().max_rect(place), |ui| {
            agreement_form::draw_agreement_bar(ui, cx, &page, &card);
        });
    }
}

/// Returns the page model. It is computed again only if one of its inputs changed.
fn cached_page(
    cx: &mut PageContext<'_>,
    synced: &Arc<SyncedWorkspace>,
    review: &Review,
    framework: &Framework,
) -> Arc<AgreePage> {
    let question = cx.state.question.as_ref();
    let AgreeDraft { filter, page, order, .. } = &mut cx.drafts.agree;
    let key = AgreePageKey { review: review.id, filter: *filter, question: question.cloned() };
    page.get_or_compute(synced, key, || {
        let mut model = AgreePage::new(&synced.workspace, review, framework, *filter, question);
        match order {
            Some((ordered, questions)) if *ordered == review.id => model.keep_order(questions),
            Some(_) | None => *order = Some((review.id, model.order.clone())),
        }
        model
    })
}

fn draw_head(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage) {
    let line = egui::Stroke::new(1.0, theme::colors(ui).line);
    let head = Panel::top("agree head")
        .show_separator_line(false)
        .frame(Frame::new().inner_margin(Margin::symmetric(24, 12)))
        .show(ui, |ui| {
            ui.spacing_mut().interact_size.y = theme::FIELD;
            let has_controls = page.blind_phase.is_none();
            let width = if has_controls { controls_width(ui) } else { 0.0 };
            layout::title_row(ui, tr!("agree-title"), width, |ui| {
                if has_controls {
                    draw_controls(ui, cx, page);
                }
            });
            text::small_line(ui, &page.subtitle);
        });
    let rect = head.response.rect;
    ui.painter().hline(rect.x_range(), rect.bottom() - 0.5, line);
}

/// Returns the width of the controls without the progress bar, which is drawn only if there is room.
fn controls_width(ui: &Ui) -> f32 {
    let names = picker::chip_width(ui, Some(icon::EYE), tr!("agree-names"), "H");
    let full_screen = picker::chip_width(ui, Some(icon::MAXIMIZE), tr!("agree-full-screen"), "F");
    let filters = picker::segmented_width(ui, &[tr!("agree-open"), tr!("agree-all")]);
    names + full_screen + filters + 2.0 * theme::S
}

fn draw_controls(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage) {
    let shows_names = !cx.drafts.compare.hides_names;
    let eye = if shows_names { icon::EYE } else { icon::EYE_OFF };
    if picker::chip(ui, Some(eye), tr!("agree-names"), "H", shows_names).clicked() {
        cx.drafts.compare.hides_names = shows_names;
    }
    let full_screen = cx.state.is_full_screen();
    let chip = picker::chip(ui, Some(icon::MAXIMIZE), tr!("agree-full-screen"), "F", full_screen);
    if chip.on_hover_text(tr!("agree-full-screen-hint")).clicked() {
        cx.push_effect(Effect::SetFullScreen(!full_screen));
    }
    let filters = [AgreeFilter::Pending, AgreeFilter::All];
    let chosen = filters.iter().position(|it| *it == cx.drafts.agree.filter);
    let labels = [tr!("agree-open"), tr!("agree-all")];
    let pressed = picker::segmented(ui, tr!("agree-which"), &labels, chosen);
    if let Some(filter) = pressed.and_then(|it| filters.get(it)) {
        cx.drafts.agree.filter = *filter;
    }
    // The controls run from right to left if they are beside the title. Below it, the progress bar doesn't fit.
    if ui.layout().prefer_right_to_left() && ui.available_width() > 200.0 {
        ui.scope(|ui| {
            ui.set_max_width(170.0);
            progress::bar(ui, tr!("agree-progress"), page.settled, page.total);
        });
    }
}

/// Offers to record all unanimous answers as agreed answers in one step.
fn draw_unanimous(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage) {
    let n = page.unanimous;
    if n == 0 || page.why_not.is_some() || cx.state.is_full_screen() {
        cx.drafts.agree.is_recording_all = false;
        return;
    }
    let notice = tr!("agree-unanimous", n = n);
    let pressed = Panel::top("agree all")
        .show_separator_line(false)
        .frame(Frame::new().inner_margin(Margin::symmetric(24, 8)))
        .show(ui, |ui| feedback::notice(ui, &notice, Some(tr!("agree-record-all"))))
        .inner;
    if pressed {
        cx.drafts.agree.is_recording_all = true;
    }
    if !cx.drafts.agree.is_recording_all {
        return;
    }
    let result = dialog::show(ui, tr!("agree-record-title"), 460.0, |ui| {
        let sentence = tr!("agree-record-about", n = n);
        dialog::head(ui, tr!("agree-record-ask"), &sentence);
        dialog::buttons(ui, |ui| {
            if Button::primary(tr!("agree-record-now")).ui(ui).clicked() {
                return Some(true);
            }
            Button::secondary(tr!("agree-not-yet")).ui(ui).clicked().then_some(false)
        })
    });
    match result {
        dialog::DialogResult::Open => {}
        dialog::DialogResult::Dismissed | dialog::DialogResult::With(false) => {
            cx.drafts.agree.is_recording_all = false;
        }
        dialog::DialogResult::With(true) => {
            cx.drafts.agree.is_recording_all = false;
            if let Some(review) = cx.review() {
                cx.commit(&AgreeOnUnanimous(review.id));
            }
        }
    }
}

fn draw_empty_page(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage) {
    if page.total == 0 {
        let sentence = tr!("agree-nobody");
        if layout::empty(ui, icon::HANDSHAKE, sentence, Some(tr!("agree-answer"))) {
            cx.push_effect(Effect::Run(WindowCommand::Go(Screen::Answer)));
        }
        return;
    }
    let sentence = tr!("agree-all-settled");
    if layout::empty(ui, icon::HANDSHAKE, sentence, Some(tr!("agree-show-all"))) {
        cx.drafts.agree.filter = AgreeFilter::All;
    }
}

fn handle_keys(ui: &Ui, cx: &mut PageContext<'_>, page: &AgreePage, card: &AgreeCard) {
    let keys = [Key::H, Key::F, Key::S, Key::ArrowDown, Key::ArrowUp];
    match keys::pressed_key(ui.ctx(), cx.state, &keys) {
        Some(Key::H) => cx.drafts.compare.hides_names = !cx.drafts.compare.hides_names,
        Some(Key::F) => cx.push_effect(Effect::SetFullScreen(!cx.state.is_full_screen())),
        Some(Key::S) => go_to_question(cx, page.next_pending(&card.id)),
        Some(Key::ArrowDown) => go_to_question(cx, page.step(&card.id, 1)),
        Some(Key::ArrowUp) => go_to_question(cx, page.step(&card.id, -1)),
        Some(_) | None => {}
    }
    if page.why_not.is_none() {
        agreement_form::handle_keys(ui, cx, page, card);
    }
}

fn go_to_question(cx: &mut PageContext<'_>, to: Option<NodeId>) {
    if to.is_some() {
        cx.push_effect(Effect::ShowQuestion(to));
    }
}

fn draw_list(ui: &mut Ui, cx: &mut PageContext<'_>, page: &AgreePage, current: &NodeId) {
    let line = egui::Stroke::new(1.0, theme::colors(ui).line);
    let width = question_list::width(ui);
    let frame = Frame::new().inner_margin(Margin { left: 16, right: 8, top: 12, bottom: 8 });
    let panel = Panel::left("agree list").exact_size(width).resizable(false);
    panel.show_separator_line(false).frame(frame).show(ui, |ui| {
        let edge = ui.max_rect().right() + 7.5;
        ui.painter().vline(edge, ui.max_rect().expand(theme::M).y_range(), line);
        ui.spacing_mut().item_spacing.y = 0.0;
        if page.rows.is_empty() {
            text::muted(ui, tr!("agree-none-waits"));
            return;
        }
        let is_entered = cx.drafts.filter.ui(ui, ui.available_width() - theme::XL);
        ui.add_space(theme::S);
        let words = cx.drafts.filter.words();
        let framework = cx.framework().map(AsRef::as_ref);
        let matches = |it: &&AgreeRow| words.are_in_question(framework, &it.id, &it.text);
        let rows: Vec<&AgreeRow> = page.rows.iter().filter(matches).collect();
        if is_entered {
            super::filter::open_first_match(ui, cx, rows.first().map(|it| &it.id));
        }
        if rows.is_empty() {
            text::muted(ui, tr!("shell-no-match"));
            return;
        }
        let index = rows.iter().position(|it| it.id == *current);
        let current_row = index.map(|index| (index, current));
        let listed = QuestionRows { height: ROW_HEIGHT, count: rows.len(), current: current_row };
        let mut scroll = std::mem::take(&mut cx.drafts.agree.scroll);
        scroll.show(ui, listed, |ui, range| {
            for row in rows.iter().skip(range.start).take(range.len()) {
                let has_input = has_unsaved_input(cx, &row.id);
                if draw_question(ui, row, (row.id == *current).into(), has_input.into()) {
                    cx.push_effect(Effect::ShowQuestion(Some(row.id.clone())));
                }
            }
        });
        cx.drafts.agree.scroll = scroll;
    });
}

/// Returns whether `question` has an agreed answer or a comment that isn't recorded yet.
fn has_unsaved_input(cx: &PageContext<'_>, question: &NodeId) -> bool {
    let draft = &cx.drafts.agree;
    let Some((workspace, review)) = cx.state.workspace.zip(cx.review()) else { return false };
    let place = AgreePlace { workspace, review: review.id, question: question.clone() };
    draft.forms.get(&place).is_some_and(AgreementForm::is_begun)
        || draft.comments.get(&place).is_some_and(|it| !it.trim().is_empty())
}

/// Draws a question, which may be the current one or have unrecorded input. Returns whether it was pressed.
fn draw_question(ui: &mut Ui, row: &AgreeRow, current: ToggleState, unsaved: ToggleState) -> bool {
    let mut state = row.state.describe();
    if unsaved.is_on() {
        state = tr!("agree-state-begun", state = state);
    }
    let name = format!("{}: {state}", row.text);
    ui.allocate_ui(Vec2::new(ui.available_width(), ROW_HEIGHT), |ui| {
        layout::row_button(ui, &name, current, |ui| {
            let colors = theme::colors(ui);
            let (mark, ink) = match row.state {
                _ if unsaved.is_on() => (icon::PENCIL, colors.warn.ink),
                AgreementState::Open => (icon::CIRCLE_DASHED, colors.muted),
                AgreementState::Settled(Decision::LeftOpen) => (icon::CIRCLE, colors.muted),
                AgreementState::Settled(_) => (icon::CIRCLE_CHECK, colors.accent),
                AgreementState::Outdated(_) => (icon::ROTATE_CCW, colors.warn.ink),
                AgreementState::Conflicting(_) => (icon::SPLIT, colors.warn.ink),
            };
            text::icon_in(ui, mark, 15.0, ink);
            let title = egui::RichText::new(&row.text).text_style(TextStyle::Small);
            ui.add(egui::Label::new(title.color(colors.ink)).truncate().sense(Sense::empty()));
        })
        .clicked()
    })
    .inner
}
