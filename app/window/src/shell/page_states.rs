//! The state of all pages, and its exchange when another workspace is shown.

use std::{collections::BTreeMap, mem::swap, sync::Arc};

use muster_base::ids::ReviewId;
use muster_core::navigation::{guide::Guide, screen::Screen};
use muster_sync::{
    node::command::{NewRecoveryCode, SyncSummary},
    replica::VerifyReport,
};

use super::{continuation, correct, details, erasures};
use crate::{
    answer, collect, discuss, home, intake,
    page::{PageContext, memo::PageMemo, recovery_code},
    plan, result, setup,
    task::Task,
};

/// Keyed by the review and the quarter of an hour.
type BadgeMemo = PageMemo<(Option<ReviewId>, u64), Option<String>>;

/// The state that the pages and the shell keep between frames, such as unsaved input.
#[derive(Debug, Default)]
pub struct ShellState {
    pub home: home::HomeState,
    pub answer: answer::AnswerPageState,
    pub collect: collect::PageState,
    pub discuss: discuss::PageState,
    pub result: result::PageState,
    pub plan: plan::PageState,
    pub setup: setup::PageState,
    pub intake: intake::PageState,
    /// The guide that is shown in the help, which the key `?` opens.
    pub guide: Option<Guide>,
    /// A new recovery code. It is shown until the user has written it down.
    pub recovery_code: Task<NewRecoveryCode>,
    /// Saving and printing of that code.
    pub recovery_file: recovery_code::CodeCopies,
    /// Corrections of names, due dates and reviews.
    pub correct: correct::CorrectionDialog,
    pub continuation: continuation::ContinuationState,
    pub erasures: erasures::ErasureState,
    /// The exchange over the network that Sync now began.
    pub exchange: Task<SyncSummary>,
    /// The choice that “Open a file” began.
    pub chosen_file: Task<std::path::PathBuf, String>,
    pub file_queue: super::dropped_files::FileQueue,
    /// The check that Verify began.
    pub verification: Task<VerifyReport>,
    /// In the details panel beside a page.
    pub details: details::DetailsState,
    /// The texts beside the entries of the sidebar.
    pub badges: BTreeMap<Screen, BadgeMemo>,
}

impl ShellState {
    /// Exchanges the state with that of another workspace. A page's state belongs to one workspace
    /// unless it is listed here.
    pub fn swap_workspace(&mut self, other: &mut Self) {
        swap(self, other);
        // These belong to the device.
        swap(&mut self.setup.welcome, &mut other.setup.welcome);
        swap(&mut self.setup.restore, &mut other.setup.restore);
        swap(&mut self.recovery_code, &mut other.recovery_code);
        swap(&mut self.recovery_file, &mut other.recovery_file);
        swap(&mut self.home, &mut other.home);
        swap(&mut self.file_queue, &mut other.file_queue);
        swap(&mut self.setup.join, &mut other.setup.join);
        swap(&mut self.setup.join_file, &mut other.setup.join_file);
        swap(&mut self.setup.bundles, &mut other.setup.bundles);
        swap(&mut self.setup.settings, &mut other.setup.settings);
        // These keep their input by workspace, and save or store it while another one is shown.
        swap(&mut self.answer, &mut other.answer);
        swap(&mut self.discuss.page, &mut other.discuss.page);
        swap(&mut self.setup.new_review, &mut other.setup.new_review);
        swap(&mut self.result.page.editors, &mut other.result.page.editors);
    }
}

/// The context of the shell, which alone has the state of all pages.
pub type ShellContext<'a> = PageContext<'a, ShellState>;

/// The contexts that the shell passes to the pages.
impl ShellContext<'_> {
    pub(crate) fn agenda(&mut self) -> Arc<home::data::Agenda> {
        home::data::Agenda::current(&mut self.for_home())
    }

    pub(crate) fn for_home(&mut self) -> PageContext<'_, home::HomeState> {
        self.narrow(|it| &mut it.home)
    }

    pub(crate) fn for_answer(&mut self) -> PageContext<'_, answer::AnswerPageState> {
        self.narrow(|it| &mut it.answer)
    }

    pub(crate) fn for_collect(&mut self) -> PageContext<'_, collect::PageState> {
        self.narrow(|it| &mut it.collect)
    }

    pub(crate) fn for_discuss(&mut self) -> PageContext<'_, discuss::PageState> {
        self.narrow(|it| &mut it.discuss)
    }

    pub(crate) fn for_result(&mut self) -> PageContext<'_, result::PageState> {
        self.narrow(|it| &mut it.result)
    }

    pub(crate) fn for_plan(&mut self) -> PageContext<'_, plan::PageState> {
        self.narrow(|it| &mut it.plan)
    }

    pub(crate) fn for_setup(&mut self) -> PageContext<'_, setup::PageState> {
        self.narrow(|it| &mut it.setup)
    }

    pub(crate) fn for_intake(&mut self) -> PageContext<'_, intake::PageState> {
        self.narrow(|it| &mut it.intake)
    }
}
