//! Connects the pages: draws the one shown with the dialogs above it, and passes on their requests to each other.

use muster_view::text::screen::Screen;

use super::{correct, dropped_files};
use crate::{
    answer,
    bridge::requests::ReplaceRecoveryCode,
    collect::{self, SyncActivity, ask, devices, invite, room},
    command::Effect,
    discuss::{self, conflicts},
    home,
    intake::{earlier_review, reply_check},
    page::{PageContext, cautions, early_reading},
    plan::{self, exercise},
    result::{self, sites},
    route::Route,
    setup::{
        bundles, folders, frameworks, join, join_file, new_review, safety, settings,
        welcome::{self, restore},
    },
    widgets::dialog,
};

/// Acts on the replies that count on whichever page the user is by now. Called before every frame.
pub fn finish_tasks(cx: &mut PageContext<'_>) {
    welcome::finish_tasks(cx);
    safety::finish_tasks(cx);
    reply_check::finish_tasks(cx);
    result::editor::finish_tasks(cx);
    discuss::checks::finish_tasks(cx);
    if let Some(workspace) = cx.drafts.join.update_request() {
        cx.push_effect(Effect::Open(workspace));
    }
    join::by_folder::finish_tasks(cx);
    folders::finish_tasks(cx);
    settings::support::finish_tasks(cx);
    room::continue_room(cx);
    if cx.drafts.recovery_code.poll().error().is_some()
        && let Some(Err(failure)) = cx.drafts.recovery_code.take()
    {
        cx.show_failure(failure);
    }
}

/// Draws the page `screen`, and the dialogs that can be open on any page.
pub fn ui(screen: Screen, ui: &mut egui::Ui, cx: &mut PageContext<'_>) {
    if screen != Screen::Answer {
        answer::save_and_leave(cx);
    }
    if screen != Screen::Discuss {
        cx.drafts.discuss.leave(cx.state.question.as_ref());
    }
    if screen != Screen::Settings {
        settings::save_and_leave(cx);
    }
    if screen != Screen::Collect {
        cx.drafts.replies.leave();
    }
    cx.drafts.filter.enter_page(screen);
    new_review::continue_opening(cx);
    exercise::poll_record_tasks(cx);
    dropped_files::handle_dropped(screen, ui, cx);
    // Each page has its own scroll position in each workspace.
    ui.push_id((screen, cx.state.workspace), |ui| draw_page(screen, ui, cx));
    if screen != Screen::Plan {
        cx.drafts.plan.leave();
        plan::draw_form_above(screen, ui, cx);
    }
    bundles::ui(ui, cx);
    join_file::ui(ui, cx);
    ask::ui(ui, cx);
    collect::add::ui(ui, cx);
    let activity = sync_activity(cx);
    invite::ui(ui, cx, activity);
    correct::ui(ui, cx);
    earlier_review::ui(ui, cx);
    cautions::ui(ui, cx);
    if cx.drafts.recovery_code.value().is_none() && !cx.drafts.invite.is_open() {
        safety::open_if_due(screen, ui.ctx(), cx);
    }
    safety::ui(ui, cx);
    // This text waits in its draft while another page is shown.
    if cx.drafts.exercise.has_typed_decision() {
        dialog::mark_unsaved_text(ui);
    }
}

/// Draws the page without the dialogs that every page has.
fn draw_page(screen: Screen, ui: &mut egui::Ui, cx: &mut PageContext<'_>) {
    if early_reading::draw_confirmation(screen, ui, cx) {
        return;
    }
    match screen {
        Screen::Answer => answer::ui(ui, cx),
        Screen::Discuss => discuss::ui(ui, cx),
        Screen::Result => result::ui(ui, cx),
        Screen::Sites => sites::ui(ui, cx),
        Screen::Plan => plan::ui(ui, cx),
        Screen::Exercise => exercise::ui(ui, cx),
        Screen::Collect if reply_check::is_shown(cx) => {
            reply_check::ui(ui, cx);
            ask::receive_pasted(ui.ctx(), cx);
        }
        Screen::Collect => collect::ui(ui, cx, reply_check::draw_waiting),
        Screen::Welcome => welcome::ui(ui, cx),
        Screen::Join => join::ui(ui, cx),
        Screen::People => {
            let activity = sync_activity(cx);
            devices::ui(ui, cx, activity, folders::ui);
        }
        Screen::Conflicts => conflicts::ui(ui, cx),
        Screen::Home => {
            home::ui(ui, cx, restore::draw_button);
            restore::ui(ui, cx);
        }
        Screen::NewReview => new_review::ui(ui, cx),
        Screen::Frameworks => frameworks::ui(ui, cx),
        Screen::Room => room::ui(ui, cx),
        Screen::Settings => settings::ui(ui, cx),
    }
}

fn sync_activity(cx: &PageContext<'_>) -> SyncActivity {
    SyncActivity {
        on_network: cx.drafts.exchange.is_running(),
        in_folders: cx.drafts.folders.progress().is_some(),
    }
}

/// Passes `route` to the page that it leads to.
pub fn follow(ctx: &egui::Context, cx: &mut PageContext<'_>, route: Route) {
    match route {
        Route::AnswersOf(guest) => cx.drafts.answer.show_answers_of(guest),
        Route::TestDay(question) => cx.drafts.answer.ask_day(question),
        Route::DevicesOf(member) => cx.drafts.devices.open = Some(member),
        Route::Checks => discuss::show_checks(cx),
        Route::NewAction(origin) => plan::begin_action(cx, origin),
        Route::EditAction(action) => plan::open_action(cx, action),
        Route::Rename(workspace, target, name) => {
            correct::open_name_dialog(cx, workspace, target, &name);
        }
        Route::EditReview => correct::open_review_dialog(cx),
        Route::ClearAnswers(member) => correct::open_clearing_dialog(cx, member),
        Route::Safety => safety::open(ctx, cx),
        Route::ReplaceRecoveryCode(workspace) => {
            cx.drafts.recovery_code = cx.call(ReplaceRecoveryCode { workspace });
        }
        Route::ChooseSharedFolder => folders::choose_shared(ctx, cx),
        Route::ChooseJoinRequest => join_file::choose_request(ctx, cx),
        Route::ChooseBundle => bundles::choose_bundle(ctx, cx),
        Route::ExportBundle => bundles::begin_export(cx),
        Route::SaveBundleFor(recipient) => bundles::save_for(cx, recipient),
        Route::ChooseEarlierReview => earlier_review::choose_file(ctx, cx),
        Route::ReadFile(path) => dropped_files::open_file(ctx, cx, path),
        Route::ReadTable(path) => dropped_files::read_answers(ctx, cx, path),
        Route::ReadReplies(path) => ask::receive_replies(ctx, cx, vec![path]),
        Route::ImportFramework(path) => dropped_files::import_framework(ctx, cx, path),
        Route::PreviewReplies(responses, problems) => {
            reply_check::show(cx, responses, problems);
        }
    }
}
