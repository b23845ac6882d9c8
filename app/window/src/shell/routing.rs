//! Draws the page shown, and the dialogs that can be open above any page.

use muster_view::text::screen::Screen;

use super::{correct, dropped_files, early_reading};
use crate::{
    answer,
    collect::{self, ask, devices, invite, room},
    command::Effect,
    discuss::{self, conflicts},
    home,
    intake::{earlier_review, reply_check},
    page::{PageContext, cautions},
    plan::{self, exercise},
    result::{self, sites},
    setup::{bundles, folders, frameworks, join, join_file, new_review, safety, settings, welcome},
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
    invite::ui(ui, cx);
    correct::ui(ui, cx);
    earlier_review::ui(ui, cx);
    cautions::ui(ui, cx);
    safety::ui(screen, ui, cx);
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
        Screen::Collect if reply_check::is_shown(cx) => reply_check::ui(ui, cx),
        Screen::Collect => collect::ui(ui, cx),
        Screen::Welcome => welcome::ui(ui, cx),
        Screen::Join => join::ui(ui, cx),
        Screen::People => devices::ui(ui, cx),
        Screen::Conflicts => conflicts::ui(ui, cx),
        Screen::Home => home::ui(ui, cx),
        Screen::NewReview => new_review::ui(ui, cx),
        Screen::Frameworks => frameworks::ui(ui, cx),
        Screen::Room => room::ui(ui, cx),
        Screen::Settings => settings::ui(ui, cx),
    }
}
