//! Plan: the findings with their actions, and the routines, edited in the row.
//!
//! The form for an action can also be opened above other pages, such as Discuss.

mod cells;
mod comments;
pub mod data;
mod dialogs;
mod export;
mod findings;
pub mod form;
mod grid;

mod routines;
pub mod targets;

use std::collections::BTreeMap;

use egui::{Key, Popup, Ui};
use muster_base::{
    ids::{ActionId, AssessmentId, ReviewId, WorkspaceId},
    time::Date,
};
use muster_core::{
    navigation::screen::Screen,
    plan::{PlanView, action_title::suggest_title, rated_review},
    text::i18n::tr,
};
use muster_model::{
    content::action::{Action, ActionEntry, ActionOrigin},
    plan::CommentOnAction,
    rights::Permission,
};
use muster_system::local_time;

use crate::{
    page::{PageContext, ShownReview, keys, memo::PageMemo},
    route::Route,
    theme::{self, icon},
    widgets::{
        Button, feedback,
        layout::{self, PageHead},
        picker, text,
    },
};
use cells::Rows;
use data::{PlanContext, PlanRights};
use form::ActionForm;
use targets::data::TargetsPage;

/// State of Plan, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct Drafts {
    /// On Plan.
    pub page: PlanDraft,
}

/// Input and choices on Plan.
#[derive(Debug, Default)]
pub struct PlanDraft {
    view: PageMemo<(ReviewId, Date), PlanView>,
    cells: BTreeMap<AssessmentId, cells::CellEdits>,
    /// The action that was just typed, and the text typed since. Its owner gets that and the focus once its row appears.
    typed_action: Option<(ActionId, String)>,
    risk: Option<findings::RiskForm>,
    completion: Option<routines::CompletionForm>,
    /// The action in the open form, for each workspace.
    forms: BTreeMap<WorkspaceId, ActionForm>,
    /// The page above which the form was opened, unless it was Plan.
    opened_on: Option<Screen>,
    export: export::PlanExportDraft,

    /// The part from the menu “More” that is shown instead of the plan.
    detail: Option<PlanDetail>,
    targets_page: PageMemo<ReviewId, TargetsPage>,
    targets: targets::TargetsDraft,
}

/// A part of the page behind “More”.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PlanDetail {
    Targets,
    Export,
}

impl PlanDetail {
    fn title(self) -> &'static str {
        match self {
            Self::Targets => tr!("targets-targets"),
            Self::Export => tr!("plan-hand-out"),
        }
    }
}

impl PlanDraft {
    /// Closes the part behind “More”, because another page is shown.
    pub fn leave(&mut self) {
        (self.detail, self.typed_action) = (None, None);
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

/// Saves the cells that were left open, and draws the form above the page `screen`, if it was opened there.
pub fn draw_form_above(screen: Screen, ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(ShownReview { workspace, review, framework }) = cx.shown() else {
        return;
    };
    let context =
        PlanContext { workspace, review, framework, today: local_time::local_day(cx.now) };
    Rows::new(cx, &context).save_all();
    let is_open = cx.drafts.page.forms.contains_key(&workspace.id);
    if !is_open || cx.drafts.page.opened_on != Some(screen) {
        return;
    }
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
    /// New comment on an action.
    comment: Option<(ActionId, String)>,
}

/// Draws Plan.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    cx.drafts.page.keep_early_text(ui);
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
    let draft = &mut cx.drafts.page;
    let view = draft
        .view
        .get_or_compute(synced, (review.id, today), || PlanView::new(workspace, review, today));
    let detail = draft.detail;
    ui.push_id(detail.map(PlanDetail::title), |ui| {
        layout::column(ui, theme::WIDE, |ui| {
            if let Some(detail) = detail {
                let compute = || TargetsPage::new(workspace, review, framework);
                let page = cx.drafts.page.targets_page.get_or_compute(synced, review.id, compute);
                return draw_detail(ui, cx, detail, &page);
            }
            let head =
                PageHead { title: tr!("plan-title"), subtitle: &data::subtitle(&context, &view) };
            layout::header(ui, &head, |ui| draw_head_buttons(ui, cx, rights));
            text::optional(ui, text::small, rights.why_not.unwrap_or_default());
            let actions = context.plan().into_iter().flat_map(|it| it.actions.values());
            for conflict in actions.flat_map(|it| data::describe_conflicts(&context, it)) {
                feedback::warning_card(ui, tr!("plan-conflict"), &conflict);
            }
            let mut rows = Rows::new(cx, &context);
            rows.draw_findings(ui, &view);
            draw_links(ui, &mut rows, &view, rights);
            rows.draw_routines(ui, &view);
        });
    });
    let mut rows = Rows::new(cx, &context);
    rows.draw_risk_dialog(ui);
    rows.draw_completion_dialog(ui, &view);
    let mut requests = PlanRequests::default();
    dialogs::ui(ui, cx, &context, rights, &mut requests);
    send_requests(cx, &context, requests);
}

/// Sends the edits.
fn send_requests(
    cx: &mut PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    requests: PlanRequests,
) {
    let assessment = context.review.assessment;
    if let Some((action, text)) = requests.comment {
        cx.commit(&CommentOnAction { assessment, action, text });
    }
    if !requests.entries.is_empty() {
        cx.commit(&context.change_actions(requests.entries));
    }
}

/// Draws the links below the findings.
fn draw_links(ui: &mut Ui, rows: &mut Rows<'_, '_>, view: &PlanView, rights: PlanRights<'_>) {
    layout::keyed(ui, tr!("plan-add"), |ui| {
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().item_spacing.x = theme::XL;
            if Button::link(tr!("plan-add")).key("N").why_not(rights.why_not).ui(ui).clicked() {
                rows.cx.drafts.page.forms.insert(rows.context.workspace.id, ActionForm::default());
            }
            if rights.why_not.is_none() && Button::link(tr!("plan-import")).ui(ui).clicked() {
                rows.cx.route(Route::ChooseActions);
            }
            rows.draw_add_routine(ui);
            rows.draw_review_interval(ui, view);
        });
    });
}

fn draw_head_buttons(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, rights: PlanRights<'_>) {
    let more = Button::icon_only(icon::ELLIPSIS, tr!("plan-menu")).ui(ui);
    Popup::menu(&more).show(|ui| {
        for detail in [PlanDetail::Targets, PlanDetail::Export] {
            if picker::list_entry(ui, false, detail.title()).clicked() {
                cx.drafts.page.detail = Some(detail);
            }
        }
    });

    let has_actions =
        cx.shown().and_then(ShownReview::plan).is_some_and(|it| !it.actions.is_empty());
    if has_actions
        && rights.why_not.is_none()
        && Button::secondary(tr!("status-ask")).ui(ui).clicked()
    {
        cx.route(Route::AskStatus(None));
    }
    let has_result = cx.shown().and_then(|it| rated_review(it.workspace, it.review)).is_some();
    if has_result && Button::primary(tr!("results-share-title")).ignores_enter().ui(ui).clicked() {
        cx.route(Route::Share);
    }
}

fn draw_detail(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    detail: PlanDetail,
    page: &TargetsPage,
) {
    layout::header(ui, &PageHead { title: detail.title(), subtitle: "" }, |ui| {
        let back = Button::primary(tr!("plan-back")).icon(icon::ARROW_LEFT).ignores_enter();
        if back.ui(ui).clicked() {
            cx.drafts.page.detail = None;
        }
    });
    match detail {
        PlanDetail::Targets => targets::draw_details(ui, cx, page),
        PlanDetail::Export => export::ui(ui, cx),
    }
}

/// Opens the dialog that records that `routine` was done. Plan shows it.
pub(crate) fn complete_routine(cx: &mut PageContext<'_, Drafts>, routine: ActionId) {
    cx.drafts.page.completion =
        Some(routines::CompletionForm::new(routine, local_time::local_day(cx.now)));
}

/// Opens the form of an action in the workspace shown.
pub(crate) fn open_action(cx: &mut PageContext<'_, Drafts>, action: ActionId) {
    let plans = cx.workspace().map(|it| it.plans.values());
    let action = plans.into_iter().flatten().find_map(|it| it.actions.get(&action));
    if let (Some(workspace), Some(action)) = (cx.state.workspace, action) {
        cx.drafts.page.open(workspace, action);
    }
}
