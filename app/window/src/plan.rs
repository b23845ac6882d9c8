//! Plan: next steps from findings and gaps, the targets, and the actions by quarter or on a board.
//!
//! The form for an action can also be opened above other pages, such as Result, where an action comes from a finding.
//!
//! *Board* here means a Kanban board with a column for each status, not the shared document of an assessment.

mod board;
mod comments;
pub mod data;
mod dialogs;
pub mod exercise;
mod export;
pub mod form;
pub mod import;
mod list;
mod steps;
pub mod targets;

use std::collections::BTreeMap;

use egui::{Key, Popup, Ui};
use muster_model::{
    ids::{ActionId, NodeId, ReviewId, WorkspaceId},
    intent::CommentOnAction,
    plan::{Action, ActionEntry, ActionOrigin},
    rights::Permission,
};
use muster_system::local_time;
use muster_view::{
    charts::matrix,
    review::action_title::suggest_title,
    text::{i18n::tr, screen::Screen},
};

use crate::{
    command::Effect,
    page::{PageContext, ShownReview, keys, memo::PageMemo},
    theme::{self, icon},
    widgets::{
        Button, chart, feedback,
        layout::{self, PageHead},
        picker,
        table::RowOrder,
        text,
    },
};
use data::{ActionFilter, ActionSelection, PlanContext, PlanPage, PlanRights};
use form::ActionForm;

/// State of Plan, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct Drafts {
    /// On Plan.
    pub page: PlanDraft,
    /// On Exercises.
    pub exercise: exercise::ExerciseDraft,
}

/// Input and choices on Plan.
#[derive(Debug, Default)]
pub struct PlanDraft {
    filter: ActionFilter,
    view: PlanView,
    /// Order of the list.
    order: RowOrder<list::ActionColumn>,
    /// The action in the open form, for each workspace.
    forms: BTreeMap<WorkspaceId, ActionForm>,
    /// The page above which the form was opened, unless it was Plan.
    opened_on: Option<Screen>,
    /// An action that was just closed: the question or dimension that it is about, and the action's title. A dialog
    /// then asks whether the answer has changed.
    closed: Option<(NodeId, String)>,
    export: export::PlanExportDraft,
    import: import::ActionImportDraft,
    /// The part from the menu “More” that is shown instead of the plan.
    detail: Option<PlanDetail>,
    advice: PageMemo<ReviewId, steps::PlanAdvice>,
    targets: targets::TargetsDraft,
}

/// A part of the page behind “More”.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PlanDetail {
    Targets,
    Asked,
    Export,
}

impl PlanDetail {
    fn title(self) -> &'static str {
        match self {
            Self::Targets => tr!("targets-title"),
            Self::Asked => tr!("targets-asked"),
            Self::Export => tr!("plan-hand-out"),
        }
    }
}

/// Width from which the next steps and the targets are side by side.
const MIN_TWO_COLUMNS: f32 = 900.0;

/// Width of the field that filters by words.
const FILTER_WIDTH: f32 = 180.0;

/// Layout of the actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum PlanView {
    #[default]
    List,
    Board,
    /// The list below a chart of effort and impact.
    Matrix,
}

impl PlanDraft {
    /// Closes the part behind “More”, because another page is shown.
    pub fn leave(&mut self) {
        self.detail = None;
    }

    /// Opens the form for an existing action. Plan shows it.
    pub fn open(&mut self, workspace: WorkspaceId, action: &Action) {
        self.forms.insert(workspace, ActionForm::new(action));
    }

    /// Returns the form of `workspace` if it has unsaved input.
    pub fn unsaved(&self, workspace: WorkspaceId) -> Option<ActionForm> {
        self.forms.get(&workspace).filter(|it| it.is_changed()).cloned()
    }

    /// Exchanges the forms of all workspaces with those in `other`.
    pub(crate) fn swap_forms(&mut self, other: &mut Self) {
        std::mem::swap(&mut self.forms, &mut other.forms);
    }

    /// Opens `form` again, unless another one is open.
    pub fn restore(&mut self, workspace: WorkspaceId, form: ActionForm) {
        self.forms.entry(workspace).or_insert(form);
    }
}

/// Opens the form for a new action with `origin` above the current page.
pub fn begin_action(cx: &mut PageContext<'_, Drafts>, origin: ActionOrigin) {
    if let Some(ShownReview { workspace, review, framework }) = cx.shown() {
        let title = suggest_title(framework, Some(review), &origin);
        cx.drafts.page.forms.insert(workspace.id, ActionForm::with_origin(origin, title));
        cx.drafts.page.opened_on = Some(cx.state.screen);
    }
}

/// Draws the form above the page `screen`, if it was opened there.
pub fn draw_form_above(screen: Screen, ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(ShownReview { workspace, review, framework }) = cx.shown() else {
        return;
    };
    let is_open = cx.drafts.page.forms.contains_key(&workspace.id);
    if !is_open || cx.drafts.page.opened_on != Some(screen) {
        return;
    }
    let today = local_time::local_day(cx.now);
    // The form doesn't show the tiers that an action helps to reach.
    let context = PlanContext { workspace, review, framework, today };
    let why_not = cx.why_not(Permission::ChangePlan);
    let rights = PlanRights { read_only: cx.read_only(), why_not: why_not.as_deref() };
    let mut requests = PlanRequests::default();
    dialogs::ui(ui, cx, &context, rights, &mut requests);
    if !requests.entries.is_empty() {
        cx.show_done(tr!("plan-added"));
    }
    send_requests(cx, &context, requests);
}

/// Requests that the user made in one frame.
#[derive(Debug, Default)]
struct PlanRequests {
    /// New values of fields of actions.
    entries: Vec<(ActionId, ActionEntry)>,
    /// Action to open in the form.
    open: Option<ActionId>,
    /// Action that is closed by `entries`.
    closed: Option<ActionId>,
    /// New comment on an action.
    comment: Option<(ActionId, String)>,
}

/// Draws Plan.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else { return };
    let workspace = synced.workspace.as_ref();
    let Some(framework) = workspace.framework_of(review) else {
        let sentence = tr!("plan-on-its-way");
        layout::empty(ui, icon::ROUTE, sentence, None);
        return;
    };
    let today = local_time::local_day(cx.now);
    let context = PlanContext { workspace, review, framework, today };
    let reason = cx.why_not(Permission::ChangePlan);
    let rights = PlanRights { read_only: cx.read_only(), why_not: reason.as_deref() };
    if reason.is_none() && keys::pressed_key(ui.ctx(), cx.state, &[Key::N]).is_some() {
        cx.drafts.page.forms.insert(workspace.id, ActionForm::default());
    }
    let compute = || steps::PlanAdvice::new(workspace, review, framework);
    let advice = cx.drafts.page.advice.get_or_compute(synced, review.id, compute);
    let mut requests = PlanRequests::default();
    let detail = cx.drafts.page.detail;
    ui.push_id(detail.map(PlanDetail::title), |ui| {
        layout::column(ui, theme::WIDE, |ui| {
            if let Some(detail) = detail {
                return draw_detail(ui, cx, detail, &advice);
            }
            let page = PlanPage::new(&context, cx.drafts.page.filter, &cx.shared.filter.words());
            let subtitle = format!("{} {}", page.subtitle, advice.coverage);
            let head = PageHead { title: tr!("plan-title"), subtitle: subtitle.trim() };
            layout::header(ui, &head, |ui| draw_head_buttons(ui, cx, &advice, rights));
            draw_steps_and_targets(ui, cx, &context, &advice);
            requests = draw_actions(ui, cx, &page, &context, rights);
        });
    });
    if let Some(action) = requests.open.and_then(|it| context.action(it)) {
        cx.drafts.page.open(workspace.id, action);
    }
    dialogs::ui(ui, cx, &context, rights, &mut requests);
    import::ui(ui, cx, &context);
    send_requests(cx, &context, requests);
}

/// Sends the edits. If an action was closed, a dialog will ask about the answer that it concerns.
fn send_requests(
    cx: &mut PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    requests: PlanRequests,
) {
    if let Some(action) = requests.closed.and_then(|it| context.action(it))
        && let Some(node) = action.node.clone()
    {
        cx.drafts.page.closed = Some((node, action.title.clone()));
    }
    let assessment = context.review.assessment;
    if let Some((action, text)) = requests.comment {
        cx.commit(&CommentOnAction { assessment, action, text });
    }
    if !requests.entries.is_empty() {
        cx.commit(&context.change_actions(requests.entries));
    }
}

fn draw_head_buttons(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    advice: &steps::PlanAdvice,
    rights: PlanRights<'_>,
) {
    let more = Button::secondary(tr!("plan-menu")).icon(icon::CHEVRON_DOWN).ui(ui);
    Popup::menu(&more).show(|ui| {
        let asked = advice.targets.has_settings().then_some(PlanDetail::Asked);
        for detail in
            [Some(PlanDetail::Targets), asked, Some(PlanDetail::Export)].into_iter().flatten()
        {
            if picker::list_entry(ui, false, detail.title()).clicked() {
                cx.drafts.page.detail = Some(detail);
                cx.shared.filter.clear();
            }
        }
        if rights.why_not.is_none() && picker::list_entry(ui, false, tr!("plan-import")).clicked() {
            import::begin(ui.ctx(), cx, None);
        }
    });
    if Button::secondary(tr!("plan-exercise")).ui(ui).clicked() {
        cx.push_effect(Effect::Go(Screen::Exercise));
    }
    let add = Button::primary(tr!("plan-add")).icon(icon::PLUS).key("N");
    if add.why_not(rights.why_not).ui(ui).clicked()
        && let Some(workspace) = cx.state.workspace
    {
        cx.drafts.page.forms.insert(workspace, ActionForm::default());
    }
}

fn draw_detail(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    detail: PlanDetail,
    advice: &steps::PlanAdvice,
) {
    layout::header(ui, &PageHead { title: detail.title(), subtitle: "" }, |ui| {
        let back = Button::primary(tr!("plan-back")).icon(icon::ARROW_LEFT).ignores_enter();
        if back.ui(ui).clicked() {
            cx.drafts.page.detail = None;
            cx.shared.filter.clear();
        }
    });
    match detail {
        PlanDetail::Targets => targets::draw_details(ui, cx, &advice.targets),
        PlanDetail::Asked => targets::draw_asked(ui, cx, &advice.targets),
        PlanDetail::Export => export::ui(ui, cx),
    }
}

fn draw_steps_and_targets(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    advice: &steps::PlanAdvice,
) {
    let width = ui.available_width();
    let mut draw = |ui: &mut Ui, nth: usize| {
        ui.spacing_mut().item_spacing.y = theme::S;
        ui.spacing_mut().interact_size.y = theme::ROW;
        if nth == 0 {
            steps::ui(ui, cx, context, advice);
        } else {
            targets::draw_chart(ui, cx, &advice.targets);
        }
    };
    if width < MIN_TWO_COLUMNS {
        draw(ui, 0);
        ui.add_space(theme::M);
        draw(ui, 1);
    } else {
        ui.horizontal_top(|ui| {
            ui.spacing_mut().item_spacing.x = 0.0;
            for (nth, width) in
                [width * 0.45, width.mul_add(0.55, -theme::XL)].into_iter().enumerate()
            {
                ui.add_space(if nth == 0 { 0.0 } else { theme::XL });
                ui.vertical(|ui| {
                    ui.set_width(width);
                    ui.spacing_mut().item_spacing.x = theme::S;
                    draw(ui, nth);
                });
            }
        });
    }
    ui.add_space(theme::M);
}

fn draw_actions(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    page: &PlanPage,
    context: &PlanContext<'_>,
    rights: PlanRights<'_>,
) -> PlanRequests {
    let mut requests = PlanRequests::default();
    text::heading(ui, tr!("plan-actions"));
    if let Some(reason) = rights.why_not {
        text::small(ui, reason);
    }
    for conflict in &page.conflicting_values {
        feedback::warning_card(ui, tr!("plan-conflict"), conflict);
    }
    if page.total == 0 {
        text::muted(ui, tr!("plan-nothing"));
        return requests;
    }
    draw_controls(ui, cx);
    if page.rows.is_empty() {
        draw_no_match(ui, cx);
    } else if cx.drafts.page.view == PlanView::Board {
        board::ui(ui, context, page, rights, &mut requests);
    } else {
        if cx.drafts.page.view == PlanView::Matrix {
            draw_matrix(ui, page);
        }
        list::ui(ui, page, &mut cx.drafts.page.order, &mut requests);
    }
    requests
}

/// Draws a note that no action matches the filter.
fn draw_no_match(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let sentence = tr!("plan-none-fits");
    if layout::empty(ui, icon::FUNNEL, sentence, Some(tr!("plan-show-all"))) {
        cx.drafts.page.filter =
            ActionFilter { selection: ActionSelection::All, ..ActionFilter::default() };
        cx.shared.filter.clear();
    }
}

fn draw_controls(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let (draft, filter) = (&mut cx.drafts.page, &mut cx.shared.filter);
    ui.horizontal_wrapped(|ui| {
        let selections = ActionSelection::ALL.map(|it| (it, it.label()));
        picker::one_of(ui, tr!("plan-which"), &mut draft.filter.selection, selections);
        if picker::chip(ui, None, tr!("plan-mine"), "", draft.filter.only_mine).clicked() {
            draft.filter.only_mine = !draft.filter.only_mine;
        }
        if picker::chip(ui, None, tr!("plan-overdue"), "", draft.filter.only_overdue).clicked() {
            draft.filter.only_overdue = !draft.filter.only_overdue;
        }
        let views = [PlanView::List, PlanView::Board, PlanView::Matrix];
        let names = [tr!("plan-list"), tr!("plan-board"), tr!("plan-matrix")];
        picker::one_of(ui, tr!("plan-view"), &mut draft.view, views.into_iter().zip(names));
        filter.ui(ui, FILTER_WIDTH);
    });
}

fn draw_matrix(ui: &mut Ui, page: &PlanPage) {
    if page.dots.is_empty() {
        text::muted(ui, tr!("plan-matrix-none"));
        return;
    }
    let width = ui.available_width().min(560.0);
    chart::show(ui, &matrix::draw_matrix(tr!("plan-matrix"), &page.dots, width));
    if page.ungraded > 0 {
        text::small(ui, &tr!("plan-ungraded", n = page.ungraded));
    }
}

/// Opens the form of an action in the workspace shown.
pub(crate) fn open_action(cx: &mut PageContext<'_, Drafts>, action: ActionId) {
    let plans = cx.workspace().map(|it| it.plans.values());
    let action = plans.into_iter().flatten().find_map(|it| it.actions.get(&action));
    if let (Some(workspace), Some(action)) = (cx.state.workspace, action) {
        cx.drafts.page.open(workspace, action);
    }
}
