//! The form of an action with its comments and history.
//!
//! Rights come in three steps. Facilitators and owners edit the whole plan, the owner of an action can set its status,
//! and every member can comment unless the workspace is read-only. Each `why_not_*` holds the reason why the user can't
//! do something, or `None` if they can.

use std::iter::once;

use egui::Ui;
use muster_base::ids::{ActionId, NodeId};
use muster_core::text::{i18n::tr, labels};
use muster_model::{
    content::action::{Action, ActionEntry, ActionOrigin},
    rights::Permission,
};
use muster_sync::format::randomness::new_action_id;

use super::{
    Drafts, PlanRequests, comments,
    data::{self, PlanContext, PlanRights},
    form::{self, ActionForm, FormStatus},
};
use crate::{
    command::KeyShortcut,
    page::{PageContext, day_field},
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, field, layout, picker, prose, text,
    },
};

/// Button of the form that was pressed.
enum ActionFormButton {
    Save,
    Cancel,
    Remove,
    /// Keeps this one of several conflicting values.
    KeepValue(ActionEntry),
    AddComment(String),
}

/// Draws the form, if it is open.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    rights: PlanRights<'_>,
    requests: &mut PlanRequests,
) {
    let Some(mut form) = cx.drafts.page.forms.remove(&context.workspace.id) else { return };
    let action = form.id.and_then(|it| context.action(it));
    let why_not_edit_plan = rights.why_not;
    let can_edit = why_not_edit_plan.is_none();
    let why_not_set_status = rights.why_not_status(context, action);
    let why_not_save =
        why_not_set_status.map(str::to_owned).or_else(|| form_problem(cx, context, &form));
    let title = if form.id.is_some() { tr!("plan-action") } else { tr!("plan-action-new") };
    let result = dialog::show(ui, title, 600.0, |ui| {
        dialog::head(ui, title, &describe_origin(context, &form));
        draw_reason(ui, why_not_edit_plan, why_not_set_status);
        let (mut kept_value, mut new_comment) = (None, None);
        dialog::scrolled(ui, |ui| {
            ui.set_width(ui.available_width() - theme::M);
            ui.add_enabled_ui(can_edit, |ui| draw_fields(ui, context, &mut form));
            ui.add_enabled_ui(why_not_set_status.is_none(), |ui| {
                draw_status(ui, why_not_edit_plan, &mut form);
            });
            if let Some(action) = action {
                kept_value = draw_conflicts(ui, context, action, why_not_edit_plan);
                new_comment = comments::ui(ui, cx, context, action, &mut form.comment);
                draw_history(ui, context, action);
            }
        });
        if form.is_changed() {
            dialog::mark_stored_text(ui);
        }
        let pressed = draw_buttons(ui, why_not_save.as_deref(), action.filter(|_| can_edit));
        pressed
            .or(kept_value.map(ActionFormButton::KeepValue))
            .or(new_comment.map(ActionFormButton::AddComment))
    });
    match result {
        DialogResult::Open => cx.drafts.page.restore(context.workspace.id, form),
        DialogResult::Dismissed | DialogResult::With(ActionFormButton::Cancel) => {}
        DialogResult::With(ActionFormButton::KeepValue(entry)) => {
            requests.entries.extend(form.id.map(|it| (it, entry)));
            if form.is_changed() {
                cx.drafts.page.restore(context.workspace.id, form);
            }
        }
        DialogResult::With(ActionFormButton::AddComment(comment)) => {
            requests.comment = form.id.map(|it| (it, comment));
            cx.drafts.page.restore(context.workspace.id, form);
        }
        DialogResult::With(ActionFormButton::Remove) => {
            requests.entries.extend(form.removal_entry());
        }
        DialogResult::With(ActionFormButton::Save) => {
            request_save(cx, &form, context, requests);
        }
    }
}

/// Returns the entries that save the form as the action `id`. Without the right to plan, only the status is saved.
fn entries_to_save(
    context: &PlanContext<'_>,
    form: &ActionForm,
    id: ActionId,
) -> Vec<(ActionId, ActionEntry)> {
    let mut entries = form.changed_entries(context.action(id), id, context.today);
    if context.workspace.may(Permission::ChangePlan).is_err() {
        entries.retain(|(_, it)| matches!(it, ActionEntry::Status(_)));
    }
    entries
}

/// Returns the reason why the form can't be saved, if there is one.
fn form_problem(
    cx: &PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    form: &ActionForm,
) -> Option<String> {
    if form.has_invalid_due(context.today) {
        return Some(tr!("plan-lacks-day").to_owned());
    }
    // A new action gets its id only when it is saved.
    let id = form.id.unwrap_or(ActionId::from_bytes([0; 16]));
    let fields = cx.prepare(&context.change_actions(entries_to_save(context, form, id))).err();
    let has_comment = !form.comment.trim().is_empty();
    fields.or_else(|| has_comment.then(|| comments::why_not(cx, context, id, &form.comment))?)
}

/// Requests to save the changed fields of an action, and its new comment.
fn request_save(
    cx: &mut PageContext<'_, Drafts>,
    form: &ActionForm,
    context: &PlanContext<'_>,
    requests: &mut PlanRequests,
) {
    let id = match form.id.map_or_else(new_action_id, Ok) {
        Ok(id) => id,
        Err(err) => return cx.show_error(&err.into()),
    };
    let comment = form.comment.trim();
    if !comment.is_empty() {
        requests.comment = form.id.map(|it| (it, comment.to_owned()));
    }
    let entries = entries_to_save(context, form, id);
    requests.entries.extend(entries);
}

fn describe_origin(context: &PlanContext<'_>, form: &ActionForm) -> String {
    match &form.origin {
        Some(ActionOrigin::Finding(_)) | None => String::new(),
        Some(origin) => labels::describe_origin(context.framework, origin),
    }
}

/// Draws the buttons of the form. `removable` is the saved action, if the user can remove it.
fn draw_buttons(
    ui: &mut Ui,
    why_not_save: Option<&str>,
    removable: Option<&Action>,
) -> Option<ActionFormButton> {
    dialog::buttons(ui, |ui| {
        let keys = KeyShortcut::SUBMIT.text();
        let save = Button::primary(tr!("files-save")).icon(icon::CHECK).key(&keys);
        if save.why_not(why_not_save).ui(ui).clicked() {
            return Some(ActionFormButton::Save);
        }
        if Button::secondary(tr!("widgets-cancel")).ui(ui).clicked() {
            return Some(ActionFormButton::Cancel);
        }
        let hint = tr!("plan-take-back-hint");
        if removable.is_some() && Button::danger(tr!("plan-take-back")).hint(hint).ui(ui).clicked()
        {
            return Some(ActionFormButton::Remove);
        }
        None
    })
}

fn draw_fields(ui: &mut Ui, context: &PlanContext<'_>, form: &mut ActionForm) {
    ui.spacing_mut().item_spacing.y = theme::S;
    field::field(ui, tr!("plan-what"), tr!("plan-what-hint"), &mut form.title);
    field::area(ui, tr!("plan-more"), tr!("plan-more-hint"), 2, &mut form.description);
    if prose::has_formatting(ui, &form.description) {
        text::caption(ui, tr!("plan-more-reads"));
        layout::quoted(ui, |ui| prose::prose(ui, &form.description));
        ui.add_space(theme::XS);
    }
    draw_node_choice(ui, context, form);
    draw_owner(ui, context, form);
    day_field::draw_field(ui, tr!("plan-due"), &mut form.due, context.today);
    if form.origin.as_ref().is_none_or(|it| it.finding_text().is_some()) {
        field::field(ui, tr!("plan-finding"), tr!("plan-finding-hint"), &mut form.finding);
    }
}

/// Draws the reason why the user can't change the action, or can change only its status.
fn draw_reason(ui: &mut Ui, why_not_edit_plan: Option<&str>, why_not_set_status: Option<&str>) {
    if let Some(reason) = why_not_edit_plan {
        let is_mine = why_not_set_status.is_none();
        let title = if is_mine { tr!("plan-status-only") } else { tr!("plan-look-only") };
        feedback::note_card(ui, title, reason);
        ui.add_space(theme::S);
    }
}

/// Draws the choice of the status. Only those who can change the whole plan can drop an action.
fn draw_status(ui: &mut Ui, why_not_edit_plan: Option<&str>, form: &mut ActionForm) {
    text::caption(ui, tr!("plan-status"));
    let mut statuses = FormStatus::ALL.to_vec();
    let is_current = |it: &FormStatus| form.status == *it;
    statuses
        .retain(|it| why_not_edit_plan.is_none() || *it != FormStatus::Dropped || is_current(it));
    picker::one_of(
        ui,
        tr!("plan-status"),
        &mut form.status,
        statuses.into_iter().map(|it| (it, it.label())),
    );
}

/// Draws the choice of the question or dimension that the action is about.
fn draw_node_choice(ui: &mut Ui, context: &PlanContext<'_>, form: &mut ActionForm) {
    let name = |node: &NodeId| labels::node_title(context.framework, node);
    let current = form.node.as_ref().map_or_else(|| tr!("plan-about-nothing").to_owned(), name);
    text::caption(ui, tr!("plan-about"));
    let selection = picker::Selection { value: &mut form.node, shown: &current };
    picker::select(ui, tr!("plan-about"), ui.available_width() - theme::M, selection, || {
        let nodes =
            form::node_choices(context.framework).into_iter().map(|(id, name)| (Some(id), name));
        once((None, tr!("plan-about-nothing").to_owned())).chain(nodes)
    });
}

fn draw_owner(ui: &mut Ui, context: &PlanContext<'_>, form: &mut ActionForm) {
    let mut people = labels::all_members(context.workspace);
    people.retain(|person| {
        context.workspace.members.get(&person.id).is_some_and(|it| it.removed.is_none())
    });
    let name = form.owner.map(|it| labels::member_label(context.workspace, it).name);
    let other =
        if form.named.trim().is_empty() { tr!("plan-owner-nobody") } else { form.named.trim() };
    let current = name.unwrap_or_else(|| other.to_owned());
    text::caption(ui, tr!("plan-owner"));
    let selection = picker::Selection { value: &mut form.owner, shown: &current };
    picker::select(ui, tr!("plan-owner"), 240.0, selection, || {
        once((None, tr!("plan-owner-nobody").to_owned()))
            .chain(people.into_iter().map(|it| (Some(it.id), it.name)))
    });
    if form.owner.is_none() {
        field::field(ui, tr!("plan-owner-else"), tr!("plan-owner-else-hint"), &mut form.named);
    }
}

/// Draws the history of an action.
fn draw_history(ui: &mut Ui, context: &PlanContext<'_>, action: &Action) {
    ui.add_space(theme::S);
    text::heading(ui, tr!("plan-history"));
    for line in data::list_history(context, action) {
        text::small(ui, &line);
    }
}

/// Draws the conflicting values of an action, and a note if it has fields that only a newer version of Muster can read.
/// Returns the value that the user keeps, if they choose one.
fn draw_conflicts(
    ui: &mut Ui,
    context: &PlanContext<'_>,
    action: &Action,
    why_not_edit_plan: Option<&str>,
) -> Option<ActionEntry> {
    ui.add_space(theme::S);
    let mut kept_value = None;
    for (field, values) in &action.conflicts {
        let field = labels::action_field(*field);
        let sentence = tr!("plan-conflict-text");
        feedback::warning_card(ui, &tr!("plan-conflict-title", field = field), sentence);
        ui.horizontal_wrapped(|ui| {
            for value in values {
                let label = tr!("plan-keep", value = data::describe_value(context, value));
                if Button::secondary(&label).why_not(why_not_edit_plan).ui(ui).clicked() {
                    kept_value = Some(value.entry.clone());
                }
            }
        });
        ui.add_space(theme::XS);
    }
    kept_value
}
