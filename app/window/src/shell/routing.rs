//! Connects the pages: draws the one shown with the dialogs above it, and passes on their requests
//! to each other.

use muster_core::{
    navigation::screen::Screen, text::i18n::tr, use_case::node_calls::ReplaceRecoveryCode,
};

use super::{continuation, correct, dropped_files, page_states::ShellContext, steps, versions};
use crate::{
    answer,
    collect::{
        self, SyncActivity,
        ask::{self, data::RequestMedium},
        invite,
    },
    command::Effect,
    discuss::{self, DiscussTab, conflicts},
    home,
    intake::{answer_table, replies},
    page::{cautions, early_reading},
    plan, result,
    route::Route,
    setup::{
        bundles, exchange, folders, frameworks, join, join_file, new_review, restore, safety,
        settings, welcome,
    },
    widgets::layout,
};

/// Acts on the replies that count on whichever page the user is by now. Called before every frame.
pub fn finish_tasks(cx: &mut ShellContext<'_>) {
    cx.advance_cases();
    welcome::finish_tasks(&mut cx.for_setup());
    safety::finish_tasks(&mut cx.for_setup());
    replies::finish_tasks(&mut cx.for_intake());
    result::editor::finish_tasks(&mut cx.for_result());
    discuss::check_form::finish_tasks(&mut cx.for_discuss());
    join::finish_tasks(&mut cx.for_setup());
    folders::finish_tasks(&mut cx.for_setup());
    settings::support::finish_tasks(&mut cx.for_setup());
    if cx.page_state.recovery_code.poll().error().is_some()
        && let Some(Err(failure)) = cx.page_state.recovery_code.take()
    {
        cx.show_failure(failure);
    }
}

/// Draws the page `screen`, and the dialogs that can be open on any page.
pub fn ui(screen: Screen, ui: &mut egui::Ui, cx: &mut ShellContext<'_>) {
    if screen != Screen::Answer {
        answer::save_and_leave(&mut cx.for_answer());
    }
    if screen != Screen::Discuss {
        cx.page_state.discuss.page.leave(cx.state.question.as_ref());
    }
    if screen != Screen::Settings {
        settings::save_and_leave(&mut cx.for_setup());
    }
    cx.shared.filter.enter_page(screen);
    new_review::continue_opening(&mut cx.for_setup());
    answer::attach_chosen_file(&mut cx.for_answer());
    dropped_files::handle_dropped(ui, cx);
    answer_table::finish_tasks(ui.ctx(), &mut cx.for_intake());
    // Each page has its own scroll position in each workspace, and Result in each review.
    let review = cx.review().filter(|_| screen == Screen::Result).map(|it| it.id);
    layout::keyed(ui, (screen, cx.state.workspace, review), |ui| draw_page(screen, ui, cx));
    if screen != Screen::Plan {
        cx.page_state.plan.page.leave();
        plan::save_open_cells(&mut cx.for_plan());
    }
    if screen != Screen::Result {
        cx.page_state.result.page.leave();
        result::editor::save_and_leave(&mut cx.for_result());
    }
    if safety::interrupts(ui.ctx(), &mut cx.for_setup()) {
        return safety::ui(ui, &mut cx.for_setup());
    }
    discuss::check_form::draw_dialog(ui, &mut cx.for_discuss());
    result::share::ui(ui, &mut cx.for_result());
    bundles::ui(ui, &mut cx.for_setup());
    join_file::ui(ui, &mut cx.for_setup());
    ask::ui(ui, &mut cx.for_collect());
    collect::add::ask_added(ui, &mut cx.for_collect());
    collect::old_computer::ui(ui, &mut cx.for_collect());
    let activity = sync_activity(cx);
    invite::ui(ui, &mut cx.for_collect(), activity);
    let is_syncing = activity.on_network || activity.in_folders;
    exchange::ui(ui, &mut cx.for_setup(), is_syncing.then_some(tr!("people-under-way")));
    correct::ui(ui, cx);
    continuation::ui(ui, cx);
    cautions::ui(ui, cx);
    restore::ui(ui, &mut cx.for_setup());
    safety::ui(ui, &mut cx.for_setup());
}

/// Draws the page without the dialogs that every page has.
fn draw_page(screen: Screen, ui: &mut egui::Ui, cx: &mut ShellContext<'_>) {
    if cx.page_state.intake.answer_table.covers(screen) {
        return answer_table::ui(ui, &mut cx.for_intake());
    }
    if cx.page_state.setup.frameworks.import.covers(screen) {
        return frameworks::import::ui(ui, &mut cx.for_setup());
    }
    if cx.page_state.intake.replies.covers(screen) {
        replies::ui(ui, &mut cx.for_intake());
        return ask::receive_pasted(ui.ctx(), &mut cx.for_collect());
    }
    if versions::draw_newer_review(screen, ui, cx)
        || early_reading::draw_confirmation(screen, ui, cx)
    {
        return;
    }
    match screen {
        Screen::Answer => answer::ui(ui, &mut cx.for_answer()),
        Screen::Discuss => discuss::ui(ui, &mut cx.for_discuss()),
        Screen::Result => result::ui(ui, &mut cx.for_result()),
        Screen::Plan => draw_plan(ui, cx),
        Screen::Collect => {
            let (mut page, intake) = cx.split(|it| (&mut it.collect, &mut it.intake));
            collect::ui(ui, &mut page, |ui, cx| {
                replies::draw_waiting(ui, &mut cx.with(intake));
            });
        }
        Screen::Welcome => welcome::ui(ui, &mut cx.for_setup()),
        Screen::Join => join::ui(ui, &mut cx.for_setup()),
        Screen::Conflicts => conflicts::ui(ui, &mut cx.for_discuss()),
        Screen::Home => {
            let agenda = cx.agenda();
            let (mut page, setup) = cx.split(|it| (&mut it.home, &mut it.setup));
            home::ui(ui, &mut page, &agenda, |ui, cx| {
                restore::draw_button(ui, &mut cx.with(setup));
            });
        }
        Screen::NewReview => new_review::ui(ui, &mut cx.for_setup()),
        Screen::Settings => settings::ui(ui, &mut cx.for_setup()),
    }
}

fn draw_plan(ui: &mut egui::Ui, cx: &mut ShellContext<'_>) {
    plan::ui(ui, &mut cx.for_plan());
    ask::receive_pasted(ui.ctx(), &mut cx.for_collect());
}

fn sync_activity(cx: &ShellContext<'_>) -> SyncActivity {
    SyncActivity {
        on_network: cx.page_state.exchange.is_running(),
        in_folders: cx.page_state.setup.folders.progress().is_some(),
    }
}

fn write_email(ctx: &egui::Context, cx: &mut ShellContext<'_>, medium: RequestMedium) {
    ask::begin(ctx, &mut cx.for_collect(), medium, Vec::new());
}

/// Passes `route` to the page that it leads to.
pub fn follow(ctx: &egui::Context, cx: &mut ShellContext<'_>, route: Route) {
    match route {
        Route::Step(step) => steps::take(ctx, cx, step),
        Route::AnswersOf(guest) => cx.page_state.answer.show_answers_of(guest),
        Route::DevicesOf(member) => cx.page_state.collect.person.unfold(member),
        Route::OwnDevices => {
            if let Some(me) = cx.workspace().and_then(|it| it.me) {
                cx.page_state.collect.person.unfold(me);
            }
            cx.push_effect(Effect::Go(Screen::Collect));
        }
        Route::Share => cx.page_state.result.share.open(),
        Route::Checks => discuss::show_tab(&mut cx.for_discuss(), DiscussTab::Checks),
        Route::AllQuestions => discuss::show_tab(&mut cx.for_discuss(), DiscussTab::AllQuestions),
        Route::RecordCheck(it) => discuss::check_form::begin(&mut cx.for_discuss(), &it),
        Route::NewFinding => plan::add_finding(&mut cx.for_plan()),
        Route::Finding(id) => plan::show_finding(&mut cx.for_plan(), id),
        Route::RemoveWorkspace(id) => home::ask_to_remove(&mut cx.for_home(), id),
        Route::AddPeople => collect::add::open(&mut cx.for_collect()),
        Route::EndCollecting => collect::action::end_collecting(&mut cx.for_collect()),
        Route::Ask(member) => collect::action::ask_member(ctx, &mut cx.for_collect(), member),
        Route::NewAction(origin) => plan::add_action(&mut cx.for_plan(), origin),
        Route::CompleteRoutine(routine) => plan::complete_routine(&mut cx.for_plan(), routine),
        Route::EditAction(action) => cx.page_state.plan.page.open(action),
        Route::Rename(workspace, target, name) => {
            correct::open_name_dialog(cx, workspace, target, &name);
        }
        Route::EditReview => correct::open_review_dialog(cx),
        Route::Remedy(remedy, review) => correct::begin_remedy(cx, remedy, review),
        Route::ClearAnswers(member) => correct::clear_answers(cx, member),
        Route::ReplaceRecoveryCode(workspace) => {
            cx.page_state.recovery_code = cx.start(ReplaceRecoveryCode { workspace });
        }
        Route::NextReview => new_review::start_next(&mut cx.for_setup(), None),
        Route::ContinueWorkspace => continuation::open_dialog(cx),
        Route::ChooseSharedFolder => folders::choose_shared(ctx, &mut cx.for_setup()),
        Route::RestoreLocked(path) => restore::open_for_locked(&mut cx.for_setup(), path),
        Route::OpenFile => dropped_files::choose_file(ctx, cx),
        Route::SyncAndBackup => cx.page_state.setup.exchange.open(),
        Route::SaveBundleFor(recipient) => bundles::save_for(&mut cx.for_setup(), recipient),
        Route::ChooseEarlierReview(it) => answer_table::choose_file(ctx, &mut cx.for_intake(), it),
        Route::ReadFile(path) => dropped_files::open_file(ctx, cx, path),
        Route::ReadChosenReplies(paths) => {
            dropped_files::receive(ctx, cx, paths, dropped_files::Origin::Replies);
        }
        Route::ReadTable(path) => dropped_files::read_answers(ctx, cx, path),
        Route::Thank => write_email(ctx, cx, RequestMedium::Thanks),
        Route::Email(work) => write_email(ctx, cx, RequestMedium::Work(work)),
        Route::SetPassphrase => safety::open(ctx, &mut cx.for_setup(), safety::Subject::Passphrase),
        Route::EmailNewRelay => write_email(ctx, cx, RequestMedium::NewRelay),
        Route::EmailUpdate => write_email(ctx, cx, RequestMedium::Update),
        Route::NoteStates(review, changes) => {
            collect::action::record_contacts(&mut cx.for_collect(), review, changes);
        }
        Route::AskStatus(action) => ask::begin_status(ctx, &mut cx.for_collect(), action),
        Route::ReadReplies(path) => ask::receive_replies(ctx, &mut cx.for_collect(), vec![path]),
        Route::ReadQuestions(path) => answer_table::read_questions(ctx, &mut cx.for_intake(), path),
        Route::ImportFramework => frameworks::import::choose_file(ctx, &mut cx.for_setup()),
        Route::ChooseActions => answer_table::choose_actions(ctx, &mut cx.for_intake()),
        Route::PreviewReplies(responses, problems) => {
            replies::show(&mut cx.for_intake(), responses, problems);
        }
    }
}
