//! Plan: the findings with their fixes, other actions and the routines, all edited in the row.

mod calendar;
mod cells;
mod details;
mod dialogs;
mod findings;
mod grid;
mod routines;
pub mod targets;

use std::collections::BTreeMap;

use egui::{Key, Popup, ScrollArea, Ui};
use muster_base::{
    ids::{ActionId, AssessmentId, Name, ReviewId},
    time::Date,
};
use muster_core::{
    navigation::screen::Screen,
    next_step::NextStep,
    plan::{
        PlanView,
        action_title::suggest_title,
        add_action::AddAction,
        owners::{OwnerSuggestion, suggest_owners},
    },
    setup::defaults,
    text::{day::format_near_day, i18n::tr, labels::join_filled},
};
use muster_model::{
    content::action::{ActionEntry, ActionOrigin},
    rights::Permission,
    snapshot::Phase,
};
use muster_system::local_time;

use crate::{
    command::Effect,
    page::{PageContext, ShownReview, evidence, keys, memo::PageMemo, next_step, tell, unsent},
    route::Route,
    task::case_advice,
    theme::{self, icon},
    widgets::{
        Button,
        layout::{self, PageHead},
        picker, text,
    },
};
use cells::Rows;
use targets::data::TargetsPage;

/// State of Plan, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct PageState {
    /// On Plan.
    pub page: PlanState,
}

/// Input and choices on Plan.
#[derive(Debug, Default)]
pub struct PlanState {
    view: PageMemo<(ReviewId, Date), PlanView>,
    suggestions: PageMemo<(ReviewId, Date), Vec<OwnerSuggestion>>,
    held: Option<findings::HeldRows>,
    cells: BTreeMap<AssessmentId, cells::CellEdits>,
    /// The action that was just typed, and the text typed since. Its owner gets that and the focus
    /// once its row appears.
    typed_action: Option<(ActionId, String)>,
    /// The row whose details are shown.
    unfolded: Option<RowId>,
    /// Whether the page has yet to scroll to that row.
    scrolls_to_row: bool,
    shows_earlier: bool,
    /// Whether another page has asked for a row for a new finding.
    begins_finding: bool,
    dialog: Option<dialogs::StateDialog>,
    completion: Option<routines::CompletionForm>,

    /// Whether the targets are shown instead of the plan.
    shows_targets: bool,
    targets_page: PageMemo<ReviewId, TargetsPage>,
    targets: targets::TargetsState,
}

/// The finding or action of a row.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum RowId {
    Finding(Name),
    Action(ActionId),
}

impl PlanState {
    /// Closes the targets, because another page is shown.
    pub fn leave(&mut self) {
        self.shows_targets = false;
        self.typed_action = None;
    }

    /// Keeps the text that is typed before the row of a new action appears.
    fn keep_early_text(&mut self, ui: &Ui) {
        let Some((_, early)) = &mut self.typed_action else { return };
        if ui.ctx().text_edit_focused() {
            return;
        }
        ui.input_mut(|input| {
            input.events.retain(|event| {
                let egui::Event::Text(text) = event else { return true };
                early.push_str(text);
                false
            });
        });
    }

    /// Unfolds the row of `action`. Plan shows it.
    pub fn open(&mut self, action: ActionId) {
        self.unfolded = Some(RowId::Action(action));
        self.scrolls_to_row = true;
    }
}

/// Runs `work` with today's rows of the review shown, unless its framework is missing.
fn with_rows(cx: &mut PageContext<'_, PageState>, work: impl FnOnce(&mut Rows<'_, '_>)) {
    let Some((synced, shown)) = cx.synced_workspace().zip(cx.shown()) else { return };
    let today = local_time::local_day(cx.now);
    let compute = || PlanView::new(shown.workspace, shown.review, today);
    let view = cx.page_state.page.view.get_or_compute(synced, (shown.review.id, today), compute);
    let may_plan = cx.why_not(Permission::ChangePlan).is_none();
    let suggest = || suggest_owners(shown.workspace, &view);
    let all =
        cx.page_state.page.suggestions.get_or_compute(synced, (shown.review.id, today), suggest);
    let suggestions = if may_plan { all.as_slice() } else { &[] };
    cx.page_state.page.held.take_if(|it| it.review != shown.review.id);
    work(&mut Rows { cx, shown, view: &view, may_plan, suggestions });
}

/// Adds an action with `origin` under a suggested title.
pub fn add_action(cx: &mut PageContext<'_, PageState>, origin: ActionOrigin) {
    with_rows(cx, |rows| {
        let title = suggest_title(rows.shown.framework, Some(rows.shown.review), &origin);
        let entries = vec![
            ActionEntry::Title(title),
            ActionEntry::Node(origin.node().cloned()),
            ActionEntry::Origin(Some(origin)),
        ];
        match AddAction::new(rows.view, entries) {
            Ok(case) => rows.cx.run(case),
            Err(err) => rows.cx.show_failure(case_advice(err)),
        }
    });
}

/// Shows Plan, and asks whether the work that was reported done has fixed `finding`.
pub fn confirm_done(cx: &mut PageContext<'_, PageState>, finding: &Name) {
    with_rows(cx, |rows| {
        let row = rows.view.findings.iter().find(|it| it.finding.id == *finding);
        rows.cx.page_state.page.dialog =
            row.map(|it| dialogs::StateDialog::confirmation(it, rows.view.day));
    });
    cx.push_effect(Effect::Go(Screen::Plan));
}

/// Shows Plan with the row of `finding` unfolded.
pub fn show_finding(cx: &mut PageContext<'_, PageState>, finding: Name) {
    cx.page_state.page.unfolded = Some(RowId::Finding(finding));
    cx.page_state.page.scrolls_to_row = true;
    cx.push_effect(Effect::Go(Screen::Plan));
}

/// Shows Plan with an empty row for a finding.
pub fn add_finding(cx: &mut PageContext<'_, PageState>) {
    cx.page_state.page.begins_finding = true;
    cx.push_effect(Effect::Go(Screen::Plan));
}

/// Saves the cells that were left open and lets the rows move, because another page is shown.
pub fn save_open_cells(cx: &mut PageContext<'_, PageState>) {
    cx.page_state.page.held = None;
    if cx.page_state.page.cells.values().any(|it| !it.is_empty()) {
        with_rows(cx, |rows| {
            rows.save_all();
        });
    }
}

/// Draws Plan.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    cx.page_state.page.keep_early_text(ui);
    evidence::poll_file_tasks(ui.ctx(), cx);
    let Some((synced, ShownReview { workspace, review, framework })) =
        cx.synced_workspace().zip(cx.shown())
    else {
        layout::empty(ui, icon::ROUTE, tr!("plan-on-its-way"), None);
        return;
    };
    let shows_targets = cx.page_state.page.shows_targets;
    ui.push_id(shows_targets, |ui| {
        layout::column(ui, theme::WIDE, |ui| {
            if !shows_targets {
                return with_rows(cx, |rows| draw_plan(ui, rows));
            }
            let compute = || TargetsPage::new(workspace, review, framework);
            let page = cx.page_state.page.targets_page.get_or_compute(synced, review.id, compute);
            draw_targets(ui, cx, &page);
        });
    });
    with_rows(cx, |rows| {
        rows.draw_state_dialog(ui);
        rows.draw_completion_dialog(ui, rows.view);
    });
}

fn draw_plan(ui: &mut Ui, rows: &mut Rows<'_, '_>) {
    let view = rows.view;
    let next =
        view.next_review.map(|it| tr!("plan-next-review", day = format_near_day(it, view.day)));
    let subtitle = &join_filled(&[&view.count_findings(), &next.unwrap_or_default()], " · ");
    layout::header(ui, &PageHead { title: tr!("plan-title"), subtitle }, |ui| {
        draw_head_buttons(ui, rows);
    });
    text::optional(ui, text::small, &rows.cx.why_not(Permission::ChangePlan).unwrap_or_default());
    unsent::ui(ui, rows.cx);
    rows.draw_findings(ui);
    if rows.may_plan {
        layout::keyed(ui, "links", |ui| ui.horizontal_wrapped(|ui| draw_links(ui, rows)));
    }
    rows.draw_routines(ui, view);
}

fn draw_links(ui: &mut Ui, rows: &mut Rows<'_, '_>) {
    ui.spacing_mut().item_spacing.x = theme::XL;
    rows.draw_add_finding(ui);
    let is_pressed = keys::pressed_key(ui.ctx(), rows.cx.state, &[Key::N]).is_some();
    if Button::link(tr!("plan-add")).key("N").ui(ui).clicked() || is_pressed {
        rows.begin_row(cells::NewRow { place: cells::RowPlace::OtherActions, entries: Vec::new() });
        ui.ctx().request_repaint();
    }
}

fn draw_head_buttons(ui: &mut Ui, rows: &mut Rows<'_, '_>) {
    let has_targets = defaults::offers_targets(rows.shown.framework, rows.shown.review);
    if has_targets || rows.may_plan {
        let more = Button::icon_only(icon::ELLIPSIS, tr!("plan-menu")).ui(ui);
        Popup::menu(&more).show(|ui| {
            let height = ui.ctx().content_rect().height() * 0.85;
            ScrollArea::vertical().max_height(height).show(ui, |ui| draw_menu_entries(ui, rows));
        });
    }
    let step = next_step::find(rows.cx);
    let has_actions = rows.plan().is_some_and(|it| !it.actions.is_empty());
    if has_actions
        && rows.may_plan
        && !matches!(*step, NextStep::AskStatus(_))
        && Button::secondary(tr!("status-ask")).ui(ui).clicked()
    {
        rows.cx.route(Route::AskStatus(None));
    }
    if rows.view.review.is_some()
        && *step != NextStep::Share
        && Button::secondary(tr!("results-share-title")).ignores_enter().ui(ui).clicked()
    {
        rows.cx.route(Route::Share);
    }
    if *step == NextStep::GiveOwners
        && rows.shown.review.phase() != Phase::Finished
        && Button::secondary(tr!("results-finish-review")).ignores_enter().ui(ui).clicked()
    {
        rows.cx.route(Route::Step(NextStep::Finish));
    }
    let style = if *step == NextStep::GiveOwners { Button::primary } else { Button::secondary };
    let confirm = style(tr!("plan-confirm-suggestions")).ignores_enter();
    if !rows.suggestions.is_empty() && confirm.ui(ui).clicked() {
        rows.accept_suggestions();
    }
    next_step::draw_button(ui, rows.cx);
}

fn draw_menu_entries(ui: &mut Ui, rows: &mut Rows<'_, '_>) {
    let has_targets = defaults::offers_targets(rows.shown.framework, rows.shown.review);
    if has_targets && picker::list_entry(ui, false, tr!("targets-targets")).clicked() {
        rows.cx.page_state.page.shows_targets = true;
    }
    tell::draw_menu_entry(ui, rows.cx);
    if rows.may_plan {
        if picker::list_entry(ui, false, tr!("plan-import")).clicked() {
            rows.cx.route(Route::ChooseActions);
        }
        ui.separator();
        rows.draw_review_intervals(ui);
        ui.separator();
        text::caption(ui, tr!("plan-add-routine"));
        rows.draw_routine_offers(ui);
    }
}

fn draw_targets(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &TargetsPage) {
    layout::header(ui, &PageHead { title: tr!("targets-targets"), subtitle: "" }, |ui| {
        let back = Button::primary(tr!("plan-back")).icon(icon::ARROW_LEFT).ignores_enter();
        if back.ui(ui).clicked() {
            cx.page_state.page.shows_targets = false;
        }
    });
    targets::draw_details(ui, cx, page);
}

/// Opens the dialog that records that `routine` was done. Plan shows it.
pub(crate) fn complete_routine(cx: &mut PageContext<'_, PageState>, routine: ActionId) {
    cx.page_state.page.completion =
        Some(routines::CompletionForm::new(routine, local_time::local_day(cx.now)));
}
