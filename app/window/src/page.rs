//! The context that a page is drawn with, and parts that several pages share, such as `filter`.
//! Each page computes its content in `data.rs`, without drawing, and then draws it.
//!
//! Conventions of all pages:
//! - *Page state* (`…State`) is what a page keeps between frames: unsaved input, choices and
//!   caches.
//! - A page changes nothing else directly. It queues an [`Effect`], which the window performs after
//!   the frame.
//! - A page imports no other page. It opens their dialogs with a [`Route`]. If it shows a section
//!   of another page, the shell passes in the function that draws it.
//! - A page changes data only by running a [use case](use_case).
//! - A page that needs a reply keeps its [`Task`] in the page state.
//! - `why_not` is the reason why a control is disabled; `None` enables the control.

pub mod answer_check;
pub mod background;
pub mod cautions;
pub mod check_files;
pub mod day_field;
pub mod direct_sync;
pub mod early_reading;
pub mod evidence;
pub mod filter;
pub mod keys;
pub mod levels;
pub mod long_list;
pub mod long_work;
pub mod mapping;
pub mod memo;
pub mod menus;
pub mod names;
pub mod next_step;
pub mod packs;
pub mod question_list;
pub mod recovery_code;
pub mod remedies;
pub mod rights;
pub mod tell;
pub mod unsent;
pub mod use_case;

use std::{mem::swap, path::PathBuf, sync::Arc};

use muster_base::{ids::NodeId, time::Timestamp};
use muster_core::{
    navigation::screen::Screen,
    text::{advice::Advice, refusal},
};
use muster_model::{
    content::action::ActionPlan,
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_scoring::framework::Framework;
use muster_sync::node::{
    command::CommandError,
    state::{NodeState, SyncedWorkspace},
};

use crate::{
    bridge::{Call, Request},
    command::{Effect, Effects},
    route::Route,
    state::{WindowState, settings::SettingChange, toasts::ToastKind},
    task::{Task, window_advice},
};

/// Everything a page needs to draw itself, and the list that takes its requests. `D` is the page's
/// own state.
#[derive(Debug)]
pub struct PageContext<'a, D> {
    /// State published by the node.
    pub node_state: &'a NodeState,
    /// State of the window.
    pub state: &'a WindowState,
    /// State that this page keeps between frames, such as unsaved input.
    pub page_state: &'a mut D,
    /// State of the parts that several pages share.
    pub shared: &'a mut SharedState,
    /// Effects to perform after this frame.
    pub effects: &'a mut Effects,
    /// Current time.
    pub now: Timestamp,
}

/// State of the parts that several pages share.
#[derive(Debug, Default)]
pub struct SharedState {
    /// Filter of the list on the page shown.
    pub filter: filter::FilterState,
    /// Names that replace the placeholders of the first start.
    pub names: names::NamesState,
    /// The question about the cautions of a changeset, which any page can raise.
    pub cautions: cautions::CautionsState,
    /// Blind reviews whose answers the user decided to read early.
    pub early_reading: early_reading::EarlyReadingState,
    /// Attached files that are being opened or saved.
    pub evidence: evidence::EvidenceState,
    /// The next step in the review shown.
    pub step: next_step::StepMemo,
    /// The frameworks on this device.
    pub packs: packs::FrameworkPacks,
    /// Use cases that are being carried out, in any workspace.
    pub cases: use_case::RunningCases,
}

impl SharedState {
    /// Exchanges the state with that of another workspace.
    pub fn swap_workspace(&mut self, other: &mut Self) {
        swap(self, other);
        // Copies that other programs have open belong to the device.
        swap(&mut self.evidence, &mut other.evidence);
        // Each use case knows its workspace.
        swap(&mut self.cases, &mut other.cases);
        // The user may have shared a framework meanwhile.
        self.packs.read_again();
    }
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

impl<'a, D> PageContext<'a, D> {
    /// Returns a context with only the part of the page state that `select` returns.
    pub(crate) fn narrow<'b, P>(
        &'b mut self,
        select: impl FnOnce(&'b mut D) -> &'b mut P,
    ) -> PageContext<'b, P> {
        self.split(|it| (select(it), ())).0
    }

    /// Like [`Self::narrow`], but also returns a second part, which the new context can't reach.
    pub(crate) fn split<'b, P, R>(
        &'b mut self,
        select: impl FnOnce(&'b mut D) -> (&'b mut P, R),
    ) -> (PageContext<'b, P>, R) {
        let Self { node_state, state, page_state, shared, effects, now } = self;
        let (page_state, rest) = select(page_state);
        (PageContext { node_state, state, page_state, shared, effects, now: *now }, rest)
    }

    /// Returns a context with another page state.
    pub(crate) fn with<'b, P>(&'b mut self, page_state: &'b mut P) -> PageContext<'b, P> {
        self.narrow(|_| page_state)
    }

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

    /// Opens a dialog or a place on another page after this frame.
    pub fn route(&mut self, route: Route) {
        self.push_effect(Effect::Route(route));
    }

    /// Shows `err` as a message.
    pub fn show_error(&mut self, err: &CommandError) {
        self.show_failure(window_advice(err));
    }

    /// Shows a message with a headline and a remedy, which may be empty.
    pub fn show(
        &mut self,
        kind: ToastKind,
        headline: impl Into<String>,
        remedy: impl Into<String>,
    ) {
        self.push_effect(Effect::ShowMessage(kind, headline.into(), remedy.into()));
    }

    /// Shows a message that something is done.
    pub fn show_done(&mut self, headline: impl Into<String>) {
        self.show(ToastKind::Done, headline, "");
    }

    /// Shows a warning as a message.
    pub fn show_warning(&mut self, headline: &str, remedy: &str) {
        self.show(ToastKind::Warning, headline, remedy);
    }

    /// Shows a message about the file that was saved at `path`, and offers to open it.
    pub fn show_saved_file(&mut self, path: PathBuf, headline: impl Into<String>, remedy: &str) {
        self.push_effect(Effect::ShowSavedFile(path, headline.into(), remedy.to_owned()));
    }

    /// Remembers the names of this person and device, to suggest them for the next workspace.
    pub fn remember_names(&mut self, me: &str, device: &str) {
        let me = me.to_owned();
        let device = device.to_owned();
        self.push_effect(Effect::ChangeSetting(SettingChange::Names { me, device }));
    }

    /// Shows `question` on Answer.
    pub fn go_to_answer(&mut self, question: &NodeId) {
        self.effects
            .extend([Effect::ShowQuestion(Some(question.clone())), Effect::Go(Screen::Answer)]);
    }

    /// Shows a failed request as a message.
    pub fn show_failure(&mut self, failure: Advice) {
        self.show(ToastKind::Error, failure.headline, failure.remedy);
    }

    /// Returns the reason why the user can't do something in the workspace shown, for a disabled
    /// control.
    pub fn why_not(&self, permission: Permission) -> Option<String> {
        let refused = self.workspace()?.may(permission).err().map(|it| refusal::headline(&it));
        self.read_only().map(str::to_owned).or(refused)
    }

    /// Asks the node to read or to sync, after this frame.
    #[must_use]
    pub fn call<R: Request>(&mut self, request: R) -> Task<R::Reply> {
        let (call, task) = Call::start(request);
        self.push_effect(Effect::Call(call));
        task
    }
}
