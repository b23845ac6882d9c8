//! Collect: the one table of people, with the way in which each answers, their dimensions, their
//! state and their next step. Every command about a person is in their row, and their devices
//! unfold from it.

pub mod action;
pub(crate) mod add;
pub mod ask;
pub mod data;
mod ending;
pub mod invite;
pub mod member_actions;
pub(crate) mod old_computer;
mod people_table;
pub mod person;
mod questions;
mod waiting;

use std::sync::Arc;

use egui::Ui;
use muster_base::ids::ReviewId;
use muster_core::{
    navigation::{UserPart, content, screen::Screen},
    next_step::NextStep,
    people::team,
    setup::silence::Silence,
    text::{day::format_near_day, i18n::tr, refusal},
};
use muster_model::{
    rights::Permission,
    snapshot::{Phase, ReviewKind, Workspace},
};
use muster_scoring::answer::AnswerRoute;
use muster_sync::{
    format::{request_book::RequestBook, ticket::verification_words},
    node::state::SyncedWorkspace,
};
use muster_system::local_time;

use crate::{
    bridge::requests::ReadRequestBook,
    page::{PageContext, answer_check, memo::PageMemo, next_step, remedies},
    route::{Remedy, Route},
    task::Task,
    theme::{self, icon},
    widgets::{Button, feedback, layout, popup, text},
};
use action::{CollectAction, Offer};
use data::{CollectContext, CollectPage};

pub use ending::CollectDialog;

/// Width of the page below which its parts stand below each other.
const NARROW_PAGE: f32 = 800.0;

/// State of Collect, and of the pages and dialogs that belong to it.
#[derive(Debug, Default)]
pub struct PageState {
    /// On Collect.
    pub page: CollectState,
    /// Requests by mail, and the replies to them.
    pub ask: ask::AskState,
    /// Invitations, which any page can make.
    pub invite: invite::InviteState,
    /// The unfolded rows.
    pub person: person::PersonState,
    /// The dialog that confirms an action on a member, while it is open.
    pub member_dialog: Option<member_actions::MemberDialog>,
    old_computer: old_computer::OldComputerState,
    /// A handover by file. The file is saved when it is done.
    pub handover: member_actions::HandoverTask,
    /// The leaving of an owner whose successor needs a file. That is saved when it is done.
    pub leaving: member_actions::LeavingTask,
}

/// Open dialogs and unsaved changes on Collect, and its page model.
#[derive(Debug, Default)]
pub struct CollectState {
    /// The open confirmation.
    pub dialog: CollectDialog,
    add: add::AddState,
    /// The dialog that leaves questions out, while it is open.
    leave_out: Option<questions::LeaveOutForm>,
    requests: KnownRequests,
    /// Whether the table also lists former members and withdrawn invitations.
    shows_former: bool,
    /// Keyed by the review, the minute and the version of the requests.
    page: PageMemo<(ReviewId, u64, u64), CollectPage>,
}

/// The requests to guests. They aren't part of the snapshot, so they are read again whenever it
/// changes.
#[derive(Debug, Default)]
struct KnownRequests {
    book: Option<Arc<RequestBook>>,
    /// Number of books that were received.
    version: u64,
    reading: Task<Arc<RequestBook>>,
    saving: Vec<Task<Arc<RequestBook>>>,
    /// The snapshot for which they were last read.
    read_for: Option<Arc<Workspace>>,
}

impl CollectState {
    /// Shows the requests of `book`, which is newer than the one that was read.
    pub(crate) fn show_requests(&mut self, book: Arc<RequestBook>) {
        self.requests.book = Some(book);
        self.requests.version += 1;
    }

    /// Closes the page that adds people, because their invitations are made.
    pub(crate) fn finish_adding(&mut self) {
        self.add.close();
    }
}

/// Work outside Collect that its controls wait for.
#[derive(Debug, Clone, Copy)]
pub struct SyncActivity {
    /// Whether an exchange over the network is running.
    pub on_network: bool,
    /// Whether a folder is being chosen, added or exchanged with.
    pub in_folders: bool,
}

/// Draws Collect.
pub fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    draw_waiting_replies: impl FnOnce(&mut Ui, &mut PageContext<'_, PageState>),
) {
    member_actions::save_handover(cx);
    let Some(synced) = cx.synced_workspace() else { return };
    if add::is_open(cx) {
        update_requests(ui, cx, synced);
        return add::ui(ui, cx, synced);
    }
    let (Some(review), Some(framework), Some(_)) =
        (cx.review(), cx.framework(), synced.workspace.me)
    else {
        return draw_without_review(ui, cx, synced);
    };
    update_requests(ui, cx, synced);
    let now = cx.now;
    let state = &mut cx.page_state.page;
    let key = (review.id, now.0 / 60_000, state.requests.version);
    let page = state.page.get_or_compute(synced, key, || {
        let synced = &Arc::clone(synced).with_names_of(review);
        let workspace = synced.workspace.as_ref();
        let book = state.requests.book.as_deref();
        let context = CollectContext { synced, workspace, review, framework, book, now };
        CollectPage::new(&context)
    });

    let mut chosen = None;
    layout::column(ui, theme::WIDE, |ui| {
        draw_header(ui, cx, &page, &mut chosen);
        waiting::ui(ui, cx, &page.waiting);
        if cx.why_not(Permission::SetBaselines(Some(review.id))).is_none()
            && let Some(sentence) = team::describe_short_form(&synced.workspace, review)
            && feedback::notice(ui, &sentence, Some(tr!("correct-full")))
        {
            cx.route(Route::Remedy(Remedy::AllQuestions, review.id));
        }
        answer_check::draw_lost_changes(ui, cx, &page.lost);
        let silence = Silence { workspace: &synced.workspace, sync: &synced.sync, now };
        if let Some(advice) = silence.describe_unreadable(review) {
            feedback::warning_card(ui, &advice.headline, &advice.remedy);
        }
        answer_check::draw_alarms(ui, &page.answer_check);
        // As the next step, the unclear lines have the blue button.
        if !matches!(*next_step::find(cx), NextStep::CheckReplies(_)) {
            draw_waiting_replies(ui, cx);
        }
        let is_long = page.rows.len() > people_table::MAX_WITHOUT_FILTER;
        if is_long {
            text::optional(ui, text::muted, &page.unassigned);
            draw_reply_hint(ui, cx, &page, &mut chosen);
        }
        people_table::ui(ui, cx, &page, &mut chosen);
        draw_remarks(ui, cx, &page);
        ui.add_space(theme::S);
        if !is_long {
            draw_reply_hint(ui, cx, &page, &mut chosen);
        }
        if page.has_colleagues && review.phase() != Phase::Finished {
            invite::way::draw_unreachable(ui, synced);
        }
    });
    if let Some(action) = chosen {
        action::perform(ui.ctx(), cx, action);
    }
    // In a finished review, the page of replies says why a late one can't be recorded.
    if cx.why_not(Permission::ImportReplies).is_none() {
        ask::receive_pasted(ui.ctx(), cx);
    }
    ending::ui(ui, cx, &page);
    questions::draw_dialog(ui, cx);
    member_actions::ui(ui, cx);
}

/// Draws the links and sentences below the table. A facilitator usually has none.
fn draw_remarks(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &CollectPage) {
    ui.add_space(theme::S);
    let (Some(synced), Some(review)) = (cx.synced_workspace(), cx.review()) else { return };
    let silence = Silence { workspace: &synced.workspace, sync: &synced.sync, now: cx.now };
    if page.rows.len() <= people_table::MAX_WITHOUT_FILTER {
        text::optional(ui, text::muted, &page.unassigned);
    }
    let mut wanted = vec![Remedy::Correct, Remedy::DiscardCorrection];
    if review.phase() == Phase::Finished && synced.workspace.is_alone() {
        // The user came here to assess with others, whom a finished review can't ask.
        wanted.push(Remedy::AskOthers);
    }
    remedies::draw_links(ui, cx, &wanted);
    if let Some(advice) = silence.describe_silent(review) {
        text::muted(ui, &format!("{}. {}", advice.headline, advice.remedy));
    }
    // An estimate isn't signed. Adding people continues it, and the notice above the table does for
    // a team.
    if review.phase() == Phase::Collecting
        && synced.workspace.kind_of(review) != ReviewKind::Estimate
        && let Err(refused) = synced.workspace.may(Permission::CloseReview(review.id))
    {
        text::muted(ui, &format!("{}.", refusal::headline(&refused)));
    }
    if let Some(sentence) = content::remark_on_keys(synced) {
        text::muted(ui, &sentence);
    }
    questions::draw_left_out(ui, cx, page);
    answer_check::draw_notes(ui, &page.answer_check);
}

/// Shows the requests that the node has saved, or its failure.
fn finish_saving_requests(cx: &mut PageContext<'_, PageState>) {
    for mut task in std::mem::take(&mut cx.page_state.page.requests.saving) {
        match task.take() {
            Some(Ok(book)) => cx.page_state.page.show_requests(book),
            Some(Err(failure)) => cx.show_failure(failure),
            None if task.is_running() => cx.page_state.page.requests.saving.push(task),
            None => {}
        }
    }
}

fn update_requests(ui: &Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    if let Some(Ok(book)) = cx.page_state.page.requests.reading.take() {
        cx.page_state.page.show_requests(book);
    }
    finish_saving_requests(cx);
    let workspace = &synced.workspace;
    let requests = &cx.page_state.page.requests;
    let is_current = requests.read_for.as_ref().is_some_and(|it| Arc::ptr_eq(it, workspace));
    let is_needed = workspace.members.len() > 1 && workspace.may(Permission::ImportReplies).is_ok();
    if is_needed && !is_current && !requests.reading.is_running() {
        cx.page_state.page.requests.reading = cx.call(ReadRequestBook { workspace: workspace.id });
        cx.page_state.page.requests.read_for = Some(Arc::clone(workspace));
        ui.ctx().request_repaint();
    }
}

/// Draws the people while no review can be shown, or says why this device isn't a member's.
fn draw_without_review(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, synced: &SyncedWorkspace) {
    let workspace = &synced.workspace;
    if workspace.device_exit.is_some() || workspace.me.is_none() {
        let sentence = if workspace.device_exit.is_some() {
            tr!("overview-out").to_owned()
        } else {
            tr!("collect-not-admitted", words = verification_words(workspace.id, &workspace.device))
        };
        layout::column(ui, theme::WIDE, |ui| layout::empty(ui, icon::USERS, &sentence, None));
        return;
    }
    let page = CollectPage::without_review(synced, cx.now);
    let mut chosen = None;
    layout::column(ui, theme::WIDE, |ui| {
        draw_header(ui, cx, &page, &mut chosen);
        waiting::ui(ui, cx, &page.waiting);
        people_table::ui(ui, cx, &page, &mut chosen);
    });
    if let Some(action) = chosen {
        action::perform(ui.ctx(), cx, action);
    }
    member_actions::ui(ui, cx);
}

fn draw_header(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    page: &CollectPage,
    chosen: &mut Option<CollectAction>,
) {
    let read_only = cx.read_only();
    // The title is that of the entry in the sidebar.
    let is_alone = cx.workspace().is_some_and(|it| UserPart::of(it) == UserPart::Alone);
    let title = if is_alone { tr!("welcome-others") } else { Screen::Collect.title() };
    layout::title_with_controls(ui, title, |ui| {
        if !page.menu.is_empty() {
            draw_menu(ui, tr!("collect-more"), read_only, |ui| {
                for offer in &page.menu {
                    offer.draw_entry(ui, "", chosen);
                }
            });
        }
        // A person who works alone has come to this page to add others, whatever is next in their
        // review.
        let step_label =
            if is_alone && cx.review().is_some() { None } else { next_step::label(cx) };
        for offer in page.buttons.iter().filter(|it| Some(&it.label) != step_label.as_ref()) {
            let is_main =
                is_alone && cx.review().is_some() && offer.action == CollectAction::AddPeople;
            let style = if is_main { Button::primary } else { Button::secondary };
            offer.draw(ui, style(&offer.label).ignores_enter(), read_only, chosen);
        }
        if step_label.is_some() {
            next_step::draw_button(ui, cx);
        }
    });
    ui.horizontal_wrapped(|ui| {
        text::optional(ui, text::muted, &page.subtitle);
        if let Some(offer) = &page.due {
            let button = if page.subtitle.is_empty() {
                Button::link(&offer.label)
            } else {
                Button::icon_only(icon::CALENDAR, &offer.label)
            };
            offer.draw(ui, button, read_only, chosen);
        }
        // Nothing is blue, so the page says what it waits for.
        let step = next_step::find(cx);
        if let (NextStep::WaitForAnswers { people, until }, Some(review)) =
            (step.as_ref(), cx.review())
        {
            let wait = if review.due == Some(*until) {
                tr!("collect-waiting", n = *people)
            } else {
                let day = format_near_day(*until, local_time::local_day(cx.now));
                tr!("step-why-wait", n = *people, day = day)
            };
            text::muted(ui, &wait);
        }
    });
    ui.add_space(theme::S);
}

/// Draws a button with three dots that opens a menu.
fn draw_menu(ui: &mut Ui, name: &str, read_only: Option<&str>, entries: impl FnOnce(&mut Ui)) {
    let button = Button::icon_only(icon::ELLIPSIS, name).why_not(read_only);
    popup::show(&layout::keyed(ui, name, |ui| button.ui(ui)).inner, entries);
}

/// Says where replies go, while some are expected.
fn draw_reply_hint(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    page: &CollectPage,
    chosen: &mut Option<CollectAction>,
) {
    let is_expected =
        |it: &data::CollectRow| it.stage.is_missing() && it.route.is_some() && it.gets_mail;
    if !page.takes_replies || !page.rows.iter().any(is_expected) {
        return;
    }
    let has_form =
        page.rows.iter().any(|it| it.route == Some(AnswerRoute::WebPage) && it.stage.is_missing());
    if has_form {
        text::muted(ui, tr!("collect-drop-form"));
    }
    let offer = Offer::new(tr!("collect-choose-files"), CollectAction::ChooseReply);
    ui.horizontal_wrapped(|ui| {
        text::muted(ui, tr!("collect-drop"));
        offer.draw(ui, Button::link(&offer.label), cx.read_only(), chosen);
    });
}
