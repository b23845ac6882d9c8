//! Plan: the actions as a list or a board, and a chart of effort and impact.
//!
//! The form for an action can also be opened above other pages, such as Targets, where an action comes from a gap.
//!
//! *Board* here means a Kanban board with a column for each status, not the shared document of an assessment.

mod board;
mod comments;
pub mod data;
mod dialogs;
mod export;
pub mod form;
mod list;
mod next_goals;

use std::collections::BTreeMap;

use egui::{Key, Ui};
use muster_model::{
    framework::Framework,
    ids::{ActionId, NodeId, WorkspaceId},
    intent::CommentOnAction,
    plan::{Action, ActionEntry, ActionOrigin},
    rights::Permission,
    workspace::Review,
};
use muster_system::local_time;
use muster_view::{
    charts::matrix,
    review::action_title::suggest_title,
    text::{i18n::tr, screen::Screen},
};

use super::{PageContext, PageDrafts, keys};
use crate::{
    command::Effect,
    state::toasts::ToastKind,
    theme::{self, icon},
    widgets::{
        Button, chart, feedback,
        layout::{self, PageHead, section},
        picker,
        table::RowOrder,
        text,
    },
};
use data::{ActionFilter, ActionSelection, PlanContext, PlanPage, PlanRights};
use form::ActionForm;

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
    next_goals: next_goals::NextGoalsSearch,
    export: export::PlanExportDraft,
}

/// Width of the field that filters by words.
const FILTER_WIDTH: f32 = 180.0;

/// Layout of the actions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum PlanView {
    #[default]
    List,
    Board,
}

impl PlanDraft {
    /// Opens the form for a new action with `origin`.
    fn open_new(
        &mut self,
        workspace: WorkspaceId,
        origin: ActionOrigin,
        framework: &Framework,
        review: &Review,
    ) {
        let title = suggest_title(framework, Some(review), &origin);
        self.forms.insert(workspace, ActionForm::with_origin(origin, title));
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
    pub(super) fn swap_forms(&mut self, other: &mut Self) {
        std::mem::swap(&mut self.forms, &mut other.forms);
    }

    /// Opens `form` again, unless another one is open.
    pub fn restore(&mut self, workspace: WorkspaceId, form: ActionForm) {
        self.forms.entry(workspace).or_insert(form);
    }
}

/// Opens the form for a new action with `origin` above the current page.
pub fn begin_action(cx: &mut PageContext<'_>, origin: ActionOrigin) {
    if let (Some(workspace), Some(framework), Some(review)) =
        (cx.state.workspace, cx.framework(), cx.review())
    {
        cx.drafts.plan.open_new(workspace, origin, framework, review);
        cx.drafts.plan.opened_on = Some(cx.state.screen);
    }
}

/// Draws the form above the page `screen`, if it was opened there.
pub fn draw_form_above(screen: Screen, ui: &mut Ui, cx: &mut PageContext<'_>) {
    let (Some(workspace), Some(review), Some(framework)) =
        (cx.workspace(), cx.review(), cx.framework())
    else {
        return;
    };
    let is_open = cx.drafts.plan.forms.contains_key(&workspace.id);
    if !is_open || cx.drafts.plan.opened_on != Some(screen) {
        return;
    }
    let today = local_time::local_day(cx.now);
    // The form doesn't show the tiers that an action helps to reach.
    let context = PlanContext { workspace, review, framework, lift: None, next_rungs: &[], today };
    let why_not = cx.why_not(Permission::ChangePlan);
    let rights = PlanRights { read_only: cx.read_only(), why_not: why_not.as_deref() };
    let mut requests = PlanRequests::default();
    dialogs::ui(ui, cx, &context, rights, &mut requests);
    if !requests.entries.is_empty() {
        let headline = tr!("plan-added").to_owned();
        cx.push_effect(Effect::ShowMessage(ToastKind::Done, headline, String::new()));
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
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    let Some(framework) = workspace.framework_of(review) else {
        let sentence = tr!("plan-on-its-way");
        layout::empty(ui, icon::ROUTE, sentence, None);
        return;
    };
    cx.drafts.plan.next_goals.update(ui, framework, review);
    let next_goals = cx.drafts.plan.next_goals.latest();
    let today = local_time::local_day(cx.now);
    let context = PlanContext {
        workspace,
        review,
        framework,
        lift: next_goals.lift.as_ref(),
        next_rungs: &next_goals.next_rungs,
        today,
    };
    let page = PlanPage::new(&context, cx.drafts.plan.filter, &cx.drafts.filter.words());
    let reason = cx.why_not(Permission::ChangePlan);
    let why_not = reason.as_deref();
    let rights = PlanRights { read_only: cx.read_only(), why_not };
    if why_not.is_none() && keys::pressed_key(ui.ctx(), cx.state, &[Key::N]).is_some() {
        cx.drafts.plan.forms.insert(workspace.id, ActionForm::default());
    }
    let (mut adds, mut opens_exercises) = (false, false);
    let mut requests = PlanRequests::default();
    let head = PageHead { title: tr!("plan-title"), subtitle: &page.subtitle };
    let actions = |ui: &mut Ui| {
        let button = Button::primary(tr!("plan-add")).icon(icon::PLUS).key("N");
        adds = button.why_not(why_not).ui(ui).clicked();
        opens_exercises = Button::secondary(tr!("exercise-title")).ui(ui).clicked();
    };
    layout::page(ui, theme::WIDE, &head, actions, |ui| {
        draw_notes(ui, &page, why_not);
        if page.total == 0 {
            return draw_empty_page(ui, cx, why_not);
        }
        draw_controls(ui, cx.drafts);
        if page.rows.is_empty() {
            draw_no_match(ui, cx.drafts);
        } else if cx.drafts.plan.view == PlanView::Board {
            board::ui(ui, &context, &page, rights, &mut requests);
        } else {
            list::ui(ui, &page, &mut cx.drafts.plan.order, &mut requests);
        }
        draw_matrix(ui, &page);
        export::ui(ui, cx);
    });
    if opens_exercises {
        cx.push_effect(Effect::Go(Screen::Exercise));
    }
    if adds {
        cx.drafts.plan.forms.insert(workspace.id, ActionForm::default());
    }
    if let Some(action) = requests.open.and_then(|it| context.action(it)) {
        cx.drafts.plan.open(workspace.id, action);
    }
    dialogs::ui(ui, cx, &context, rights, &mut requests);
    send_requests(cx, &context, requests);
}

/// Sends the edits. If an action was closed, a dialog will ask about the answer that it concerns.
fn send_requests(cx: &mut PageContext<'_>, context: &PlanContext<'_>, requests: PlanRequests) {
    if let Some(action) = requests.closed.and_then(|it| context.action(it))
        && let Some(node) = action.node.clone()
    {
        cx.drafts.plan.closed = Some((node, action.title.clone()));
    }
    let assessment = context.review.assessment;
    if let Some((action, text)) = requests.comment {
        cx.commit(&CommentOnAction { assessment, action, text });
    }
    if !requests.entries.is_empty() {
        cx.commit(&context.change_actions(requests.entries));
    }
}

fn draw_notes(ui: &mut Ui, page: &PlanPage, why_not: Option<&str>) {
    if let Some(reason) = why_not {
        feedback::note_card(ui, tr!("plan-look-only"), reason);
        ui.add_space(theme::M);
    }
    for conflict in &page.conflicting_values {
        feedback::warning_card(ui, tr!("plan-conflict"), conflict);
        ui.add_space(theme::S);
    }
}

fn draw_empty_page(ui: &mut Ui, cx: &mut PageContext<'_>, why_not: Option<&str>) {
    let sentence = tr!("plan-nothing");
    let next = why_not.is_none().then_some(tr!("plan-look-at-gaps"));
    if layout::empty(ui, icon::ROUTE, sentence, next) {
        cx.push_effect(Effect::Go(Screen::Targets));
    }
}

/// Draws a note that no action matches the filter.
fn draw_no_match(ui: &mut Ui, drafts: &mut PageDrafts) {
    let sentence = tr!("plan-none-fits");
    if layout::empty(ui, icon::FUNNEL, sentence, Some(tr!("plan-show-all"))) {
        drafts.plan.filter =
            ActionFilter { selection: ActionSelection::All, ..ActionFilter::default() };
        drafts.filter.clear();
    }
}

fn draw_controls(ui: &mut Ui, drafts: &mut PageDrafts) {
    let PageDrafts { plan: draft, filter, .. } = drafts;
    ui.horizontal_wrapped(|ui| {
        let names = ActionSelection::ALL.map(ActionSelection::label);
        let chosen = ActionSelection::ALL.iter().position(|it| *it == draft.filter.selection);
        let pressed = picker::segmented(ui, tr!("plan-which"), &names, chosen);
        if let Some(selection) = pressed.and_then(|it| ActionSelection::ALL.get(it)) {
            draft.filter.selection = *selection;
        }
        if picker::chip(ui, None, tr!("plan-mine"), "", draft.filter.only_mine).clicked() {
            draft.filter.only_mine = !draft.filter.only_mine;
        }
        if picker::chip(ui, None, tr!("plan-overdue"), "", draft.filter.only_overdue).clicked() {
            draft.filter.only_overdue = !draft.filter.only_overdue;
        }
        let chosen = usize::from(draft.view == PlanView::Board);
        match picker::segmented(
            ui,
            tr!("plan-view"),
            &[tr!("plan-list"), tr!("plan-board")],
            Some(chosen),
        ) {
            Some(0) => draft.view = PlanView::List,
            Some(_) => draft.view = PlanView::Board,
            None => {}
        }
        filter.ui(ui, FILTER_WIDTH);
    });
    ui.add_space(theme::M);
}

fn draw_matrix(ui: &mut Ui, page: &PlanPage) {
    if page.rows.is_empty() {
        return;
    }
    section(
        ui,
        tr!("plan-matrix"),
        |_| {},
        |ui| {
            if page.dots.is_empty() {
                let sentence = tr!("plan-matrix-none");
                text::muted(ui, sentence);
                return;
            }
            let width = ui.available_width().min(560.0);
            chart::show(ui, &matrix::draw_matrix(tr!("plan-matrix"), &page.dots, width));
            if page.ungraded > 0 {
                text::small(ui, &tr!("plan-ungraded", n = page.ungraded));
            }
        },
    );
}
