//! The pages of the window, and parts that several pages share, such as `filter`. Each page computes its content in
//! `data.rs`, without drawing, and then draws it.
//!
//! Conventions of all pages:
//! - A *draft* (`…Draft`) is the state that a page keeps between frames: unsaved input, choices and caches.
//! - A page changes nothing else directly. It queues an [`Effect`], which the window performs after the frame.
//! - A page that needs a reply of the node keeps the [`Task`] from [`PageContext::call`] in its draft.
//! - `why_not` is the reason why a control is disabled; `None` enables the control.

pub mod answer;
pub mod answer_check;
pub mod ask;
pub mod bundles;
pub mod cautions;
pub mod collect;
pub mod compare;
pub mod conflicts;
pub mod correct;
pub mod day_field;
pub mod destroy_assessment;
pub mod details;
pub mod discuss;
pub mod dropped_files;
pub mod earlier_review;
pub mod early_reading;
pub mod exercise;
pub mod files;
pub mod filter;
pub mod folders;
pub mod frameworks;
pub mod history;
pub mod home;
pub mod invite;
pub mod join;
pub mod join_file;
pub mod keys;
pub mod menus;
pub mod names;
pub mod new_review;
pub mod page_memo;
pub mod people;
pub mod plan;
pub mod question_list;
pub mod recovery_code;
pub mod reply_check;
pub mod report;
pub mod results;
pub mod rights;
pub mod room;
pub mod safety;
pub mod settings;
pub mod sites;
mod table_mapping;
pub mod timeline;
pub mod unsaved;
pub mod welcome;

use std::{mem::swap, sync::Arc};

use muster_model::{
    framework::Framework,
    ids::{NodeId, WorkspaceId},
    intent::{EditPlan, Intent, IntentContext},
    plan::ActionPlan,
    rights::Permission,
    time::Timestamp,
    workspace::{Review, Workspace},
};
use muster_sync::node::{
    command::{CommandError, Committed, NewRecoveryCode, SyncSummary, VerifyReport},
    state::{NodeState, SyncedWorkspace},
};
use muster_system::local_time;
use muster_view::text::{advice::Advice, guide::Guide, i18n::tr, refusal, screen::Screen};

use crate::{
    bridge::{Call, Request},
    command::{Effect, Effects},
    state::{WindowState, settings::SettingChange, toasts::ToastKind},
    task::{Task, window_advice},
    widgets::dialog,
};

/// Everything a page needs to draw itself, and the list that takes its requests.
#[derive(Debug)]
pub struct PageContext<'a> {
    /// State published by the node.
    pub node_state: &'a NodeState,
    /// State of the window.
    pub state: &'a WindowState,
    /// State that the pages keep between frames, such as unsaved input.
    pub drafts: &'a mut PageDrafts,
    /// Effects to perform after this frame.
    pub effects: &'a mut Effects,
    /// Current time.
    pub now: Timestamp,
}

/// The review shown, with its workspace and framework.
#[derive(Debug, Clone, Copy)]
pub struct ShownReview<'a> {
    pub workspace: &'a Workspace,
    pub review: &'a Arc<Review>,
    pub framework: &'a Arc<Framework>,
}

impl<'a> ShownReview<'a> {
    /// Returns the plan of its assessment, if there is one.
    pub fn plan(self) -> Option<&'a ActionPlan> {
        self.workspace.plans.get(&self.review.assessment).map(AsRef::as_ref)
    }
}

impl<'a> PageContext<'a> {
    /// Returns the review shown, unless there is none or its framework hasn't arrived.
    pub fn shown(&self) -> Option<ShownReview<'a>> {
        Some(ShownReview {
            workspace: self.workspace()?,
            review: self.review()?,
            framework: self.framework()?,
        })
    }

    /// Returns the current workspace with its sync status.
    pub fn synced_workspace(&self) -> Option<&'a Arc<SyncedWorkspace>> {
        self.state.synced_workspace(self.node_state)
    }

    /// Returns the workspace shown.
    pub fn workspace(&self) -> Option<&'a Workspace> {
        self.state.workspace(self.node_state)
    }

    /// Returns the review shown.
    pub fn review(&self) -> Option<&'a Arc<Review>> {
        self.state.review(self.node_state)
    }

    /// Returns the framework of the review shown.
    pub fn framework(&self) -> Option<&'a Arc<Framework>> {
        self.state.framework(self.node_state)
    }

    /// Returns the reason why the current workspace is read-only, if it is.
    pub fn read_only(&self) -> Option<&'a str> {
        let for_all_workspaces = self.state.read_only.as_deref();
        for_all_workspaces.or_else(|| self.synced_workspace()?.sync.read_only.as_deref())
    }

    /// Queues an effect.
    pub fn push_effect(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Shows `err` as a message.
    pub fn show_error(&mut self, err: &CommandError) {
        self.show_failure(window_advice(err));
    }

    /// Shows a message that something is done.
    pub fn show_done(&mut self, headline: impl Into<String>) {
        self.push_effect(Effect::ShowMessage(ToastKind::Done, headline.into(), String::new()));
    }

    /// Shows a warning as a message.
    pub fn show_warning(&mut self, headline: &str, remedy: &str) {
        self.push_effect(Effect::ShowMessage(
            ToastKind::Warning,
            headline.to_owned(),
            remedy.to_owned(),
        ));
    }

    /// Remembers the names of this person and device, to suggest them for the next workspace.
    pub fn remember_names(&mut self, me: &str, device: &str) {
        let (me, device) = (me.to_owned(), device.to_owned());
        self.push_effect(Effect::ChangeSetting(SettingChange::Names { me, device }));
    }

    /// Shows `question` on Answer.
    pub fn go_to_answer(&mut self, question: &NodeId) {
        self.effects
            .extend([Effect::ShowQuestion(Some(question.clone())), Effect::Go(Screen::Answer)]);
    }

    /// Shows a failed request as a message.
    pub fn show_failure(&mut self, failure: Advice) {
        let Advice { headline, remedy } = failure;
        self.push_effect(Effect::ShowMessage(ToastKind::Error, headline, remedy));
    }

    /// Returns the reason why the user can't do something in the workspace shown, for a disabled control.
    pub fn why_not(&self, permission: Permission) -> Option<String> {
        let refused = self.workspace()?.may(permission).err().map(|it| refusal::headline(&it));
        self.read_only().map(str::to_owned).or(refused)
    }

    /// Plans an intent in the workspace shown. The error is the reason for a disabled control.
    pub fn plan(&self, intent: &dyn Intent) -> Result<EditPlan, String> {
        if let Some(reason) = self.read_only() {
            return Err(reason.to_owned());
        }
        let workspace = self.workspace().ok_or(tr!("command-why-workspace-first"))?;
        self.plan_in(workspace, intent)
    }

    /// Plans an intent in `workspace`, which needn't be the one shown.
    pub fn plan_in(&self, workspace: &Workspace, intent: &dyn Intent) -> Result<EditPlan, String> {
        intent.plan(&self.intent_context(workspace)).map_err(|it| refusal::headline(&it))
    }

    /// Returns the context for planning an intent in `workspace` now.
    pub fn intent_context<'w>(&self, workspace: &'w Workspace) -> IntentContext<'w> {
        IntentContext { workspace, now: self.now, today: local_time::local_day(self.now) }
    }

    /// Carries out an intent in the workspace shown. A refusal is shown as a message; cautions open a dialog first.
    pub fn commit(&mut self, intent: &dyn Intent) {
        match self.plan(intent) {
            Ok(plan) if plan.cautions().is_empty() => self.commit_confirmed(plan),
            Ok(plan) => self.drafts.cautions.0 = Some(plan),
            Err(reason) => self.show_warning(tr!("shell-no-change"), &reason),
        }
    }

    /// Carries out an intent without cautions in a workspace that needn't be shown any more.
    pub fn commit_in(&mut self, id: WorkspaceId, intent: &dyn Intent) {
        if self.state.workspace == Some(id) {
            return self.commit(intent);
        }
        let Some(synced) = self.node_state.workspaces.get(&id) else { return };
        match intent.plan(&self.intent_context(&synced.workspace)) {
            Ok(plan) => self.push_effect(Effect::CommitIn(id, plan)),
            Err(refusal) => self.show_error(&refusal.into()),
        }
    }

    /// Writes a plan whose cautions the page has shown.
    pub fn commit_confirmed(&mut self, plan: EditPlan) {
        if !plan.is_empty() {
            self.push_effect(Effect::Commit(plan));
        }
    }

    /// Writes a plan whose cautions the page has shown, for a page that waits until it is on disk. The page shows a
    /// failure; if it has dropped the task, a message does.
    #[must_use]
    pub fn commit_task(&mut self, plan: EditPlan) -> Task<Committed> {
        let (task, responder) = Task::start();
        self.push_effect(Effect::CommitAndRespond(plan, responder));
        task
    }

    /// Sends a request to the node after this frame.
    #[must_use]
    pub fn call<R: Request>(&mut self, request: R) -> Task<R::Reply> {
        let (call, task) = Call::start(request);
        self.push_effect(Effect::Call(call));
        task
    }

    /// Sends a request to the node after this frame. Only a failure is shown, as a message.
    pub fn send(&mut self, request: impl Request<Reply = ()>) {
        let task = self.call(request);
        self.push_effect(Effect::ReportFailure(task));
    }
}

/// The state that each page keeps between frames, such as unsaved input. Drawing may change nothing else.
#[derive(Debug, Default)]
pub struct PageDrafts {
    /// On Welcome.
    pub welcome: welcome::WelcomeDraft,
    /// The guide that is shown in the help, which the key `?` opens.
    pub guide: Option<Guide>,
    /// The dialog that restores a backup, while it is open.
    pub restore: Option<welcome::RestoreDraft>,
    /// A new recovery code. It is shown until the user has written it down.
    pub recovery_code: Task<NewRecoveryCode>,
    /// Saving and printing of that code.
    pub recovery_file: recovery_code::CodeCopies,
    /// The dialog about backup and key, which any page can open.
    pub safety: safety::SafetyDraft,
    /// Names that replace the placeholders of the first start.
    pub names: names::NamesDraft,
    /// On Home.
    pub home: home::HomeDraft,
    /// On Answer.
    pub answer: answer::AnswerDraft,
    /// Filter of the list on the page shown.
    pub filter: filter::FilterDraft,
    /// Requests by mail, and the replies to them.
    pub ask: ask::AskDraft,
    /// Replies that aren't settled yet, and their preview.
    pub replies: reply_check::ReplyDraft,
    /// Blind reviews whose answers the user decided to read early.
    pub early_reading: early_reading::EarlyReadingDraft,
    /// The question about the cautions of a plan, which any page can raise.
    pub cautions: cautions::CautionsDraft,
    /// In the grid of all questions on Discuss.
    pub compare: compare::CompareDraft,
    /// On Discuss.
    pub discuss: discuss::DiscussDraft,
    /// On Conflicts.
    pub conflicts: conflicts::ConflictsDraft,
    /// Corrections of names, due dates and reviews.
    pub correct: correct::CorrectionDialog,
    /// The import of an earlier review, which any page can open.
    pub earlier_review: earlier_review::EarlierReviewDraft,
    /// On Collect.
    pub collect: collect::CollectDraft,
    /// Invitations, which any page can make.
    pub invite: invite::InviteDraft,
    /// On Join.
    pub join: join::JoinDraft,
    /// The dialog for joining by file, which any page can open.
    pub join_file: join_file::JoinFileDraft,
    /// On New review.
    pub new_review: new_review::NewReviewDraft,
    /// On Frameworks.
    pub frameworks: frameworks::FrameworksDraft,
    /// The frameworks on this device.
    pub packs: frameworks::packs::FrameworkPacks,
    /// On Devices and exchange.
    pub people: people::PeopleDraft,
    /// Folders that are being chosen, added, read or removed.
    pub folders: folders::FoldersDraft,
    /// The exchange over the network that Sync now began.
    pub exchange: Task<SyncSummary>,
    /// The check that Verify began.
    pub verification: Task<VerifyReport>,
    /// The dialog for exporting or importing a bundle.
    pub bundles: bundles::BundleDraft,
    /// The dialog for the user's own relay.
    pub relay: crate::state::relay::RelayDraft,
    /// In the details panel beside a page.
    pub details: details::DetailsDraft,
    /// On Result.
    pub results: results::ResultsDraft,
    /// On Result, under “What changed”.
    pub history: history::HistoryDraft,
    /// On Result, in the form that destroys an assessment.
    pub destroy_assessment: destroy_assessment::DestroyDraft,
    /// On Plan.
    pub plan: plan::PlanDraft,
    /// On Exercises.
    pub exercise: exercise::ExerciseDraft,
    /// The dialog Share.
    pub report: report::ReportDraft,
    /// On the page for meetings in which guests answer on their phones.
    pub room: room::RoomDraft,
    /// On Sites.
    pub sites: sites::SitesDraft,
    /// On Settings.
    pub settings: settings::SettingsDraft,
}

impl PageDrafts {
    /// Exchanges the drafts with those of another workspace. A draft belongs to one workspace unless it is listed here.
    pub fn swap_workspace(&mut self, other: &mut Self) {
        swap(self, other);
        // These belong to the device.
        swap(&mut self.welcome, &mut other.welcome);
        swap(&mut self.restore, &mut other.restore);
        swap(&mut self.recovery_code, &mut other.recovery_code);
        swap(&mut self.recovery_file, &mut other.recovery_file);
        swap(&mut self.home, &mut other.home);
        swap(&mut self.join, &mut other.join);
        swap(&mut self.join_file, &mut other.join_file);
        swap(&mut self.bundles, &mut other.bundles);
        swap(&mut self.settings, &mut other.settings);
        // These keep their input by workspace, and save or store it while another one is shown.
        swap(&mut self.answer, &mut other.answer);
        swap(&mut self.replies, &mut other.replies);
        swap(&mut self.discuss, &mut other.discuss);
        swap(&mut self.new_review, &mut other.new_review);
        swap(&mut self.results.editors, &mut other.results.editors);
        self.plan.swap_forms(&mut other.plan);
        // An open room goes on recording answers for its workspace.
        if matches!(other.room, room::RoomDraft::Open(..)) {
            swap(&mut self.room, &mut other.room);
        }
    }
}

/// Acts on the replies that count on whichever page the user is by now. Called before every frame.
pub fn finish_tasks(cx: &mut PageContext<'_>) {
    welcome::finish_tasks(cx);
    safety::finish_tasks(cx);
    reply_check::finish_tasks(cx);
    results::editor::finish_tasks(cx);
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
        Screen::Result => results::ui(ui, cx),
        Screen::Sites => sites::ui(ui, cx),
        Screen::Plan => plan::ui(ui, cx),
        Screen::Exercise => exercise::ui(ui, cx),
        Screen::Collect if reply_check::is_shown(cx) => reply_check::ui(ui, cx),
        Screen::Collect => collect::ui(ui, cx),
        Screen::Welcome => welcome::ui(ui, cx),
        Screen::Join => join::ui(ui, cx),
        Screen::People => people::ui(ui, cx),
        Screen::Conflicts => conflicts::ui(ui, cx),
        Screen::Home => home::ui(ui, cx),
        Screen::NewReview => new_review::ui(ui, cx),
        Screen::Frameworks => frameworks::ui(ui, cx),
        Screen::Room => room::ui(ui, cx),
        Screen::Settings => settings::ui(ui, cx),
    }
}
