//! The menus of the workspace and of the review. Each lists the ones to switch to, and then a few
//! commands.

use std::cmp::Reverse;

use egui::{Popup, Response, ScrollArea, TextWrapMode, Ui};
use itertools::Itertools as _;
use muster_core::{
    navigation::{content, screen::Screen},
    plan::sites::site_name,
    text::i18n::tr,
};
use muster_model::{control::op::RenameTarget, rights::Permission};

use crate::{
    command::{Effect, WindowCommand},
    page::{PageContext, remedies},
    route::{Remedy, Route},
    theme,
    widgets::{layout, picker},
};

/// Width of a menu.
const WIDTH: f32 = 280.0;
/// Most workspaces in the menu. The page of all workspaces has the rest.
const MAX_WORKSPACES: usize = 8;

/// Draws the menu of the workspace below `button` while it is open.
pub fn draw_workspace_menu<D>(button: &Response, cx: &mut PageContext<'_, D>) {
    let Some(workspace) = cx.workspace() else { return };
    show_menu(button, |ui| {
        let all = cx.node_state.workspaces.values().map(|it| &it.workspace);
        for other in all.sorted_by_key(|it| (it.id != workspace.id, &it.name)).take(MAX_WORKSPACES)
        {
            let is_shown = other.id == workspace.id;
            if picker::list_entry(ui, is_shown, &other.name).clicked() && !is_shown {
                cx.push_effect(Effect::Open(other.id));
            }
        }
        draw_divider(ui);
        if !cx.state.has_sidebar(cx.node_state) {
            draw_command(ui, cx, WindowCommand::Go(Screen::Home));
        }
        if content::has_devices_in_menu(workspace) {
            draw_command(ui, cx, WindowCommand::Devices);
            draw_command(ui, cx, WindowCommand::OpenFile);
        }
        draw_command(ui, cx, WindowCommand::SyncAndBackup);
        let has_other_owner =
            !workspace.is_provisional && workspace.owners().any(|it| Some(it.id) != workspace.me);
        if has_other_owner && picker::list_entry(ui, false, tr!("safety-help-restore")).clicked() {
            cx.route(Route::SaveBundleFor(None));
        }
        let may_rename = cx.read_only().is_none()
            && workspace.may(Permission::Rename(RenameTarget::Workspace)).is_ok();
        if may_rename && picker::list_entry(ui, false, tr!("correct-workspace")).clicked() {
            cx.route(Route::Rename(workspace.id, RenameTarget::Workspace, workspace.name.clone()));
        }
        if picker::list_entry(ui, false, tr!("home-remove-dialog")).clicked() {
            cx.route(Route::RemoveWorkspace(workspace.id));
        }
        // The foot of the sidebar has these, if there is room for it.
        if !cx.state.has_sidebar(cx.node_state) || layout::has_little_height(ui) {
            draw_divider(ui);
            draw_command(ui, cx, WindowCommand::Help);
            draw_command(ui, cx, WindowCommand::Go(Screen::Settings));
        }
    });
}

/// Draws the menu of the review below `button` while it is open.
pub fn draw_review_menu<D>(button: &Response, cx: &mut PageContext<'_, D>) {
    let (Some(workspace), Some(shown)) = (cx.workspace(), cx.review()) else { return };
    show_menu(button, |ui| {
        let has_several_series = workspace.latest_assessments().len() > 1;
        for review in workspace.reviews.values().sorted_by_key(|it| Reverse(it.ordinal)) {
            let mut title = workspace.distinct_title(review);
            if review.is_imported() {
                title = tr!("tables-imported", title = title);
            }
            if has_several_series {
                title = format!("{title} · {}", site_name(workspace, review.assessment));
            }
            let entry = picker::list_entry(ui, review.id == shown.id, &title);
            if entry.accessible_name(tr!("shell-show-review", title = &title)).clicked() {
                cx.push_effect(Effect::ShowReview(review.id));
            }
        }
        if cx.why_not(Permission::OpenReview).is_none() {
            draw_divider(ui);
            draw_command(ui, cx, WindowCommand::Go(Screen::NewReview));
        }
        let may_correct = cx.why_not(Permission::Rename(RenameTarget::Review(shown.id))).is_none();
        if may_correct && picker::list_entry(ui, false, tr!("correct-review")).clicked() {
            cx.route(Route::EditReview);
        }
        for it in remedies::offers(cx) {
            // Edit review, Result and the palette offer these.
            if matches!(
                it.remedy,
                Remedy::ChangeFramework | Remedy::AllQuestions | Remedy::AskOthers
            ) || (it.remedy == Remedy::EraseNotes && it.review == shown.id)
            {
                continue;
            }
            if it.why_not.is_none() && picker::list_entry(ui, false, &it.label).clicked() {
                cx.route(Route::Remedy(it.remedy, it.review));
            }
        }
    });
}

fn show_menu(button: &Response, entries: impl FnOnce(&mut Ui)) {
    Popup::menu(button).show(|ui| {
        ui.set_width(WIDTH);
        ui.style_mut().wrap_mode = Some(TextWrapMode::Truncate);
        ui.spacing_mut().item_spacing.y = 2.0;
        ui.spacing_mut().button_padding.x = theme::S;
        let height = ui.ctx().content_rect().height() - button.rect.bottom() - theme::XL;
        ScrollArea::vertical().max_height(height).min_scrolled_height(height).show(ui, entries);
    });
}

fn draw_divider(ui: &mut Ui) {
    ui.add_space(theme::XS);
    layout::rule(ui);
    ui.add_space(theme::XS);
}

fn draw_command<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>, command: WindowCommand) {
    if picker::list_entry(ui, false, command.label().title).clicked() {
        cx.push_effect(Effect::Run(command));
    }
}
