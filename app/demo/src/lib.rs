//! The example workspace: four people of a fictional company hold three reviews on four devices,
//! and follow up their plan.
//!
//! Each device is a real node with its own data directory and keys. They connect on this computer
//! only.

mod answers;
mod colleagues;
mod conclusions;
mod content;
mod device;
mod earlier_reviews;
mod plan;
mod play;
mod story_thread;
mod team;

use std::path::{Path, PathBuf};

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_core::{
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
    use_case::{CaseContext, CaseError, Outcome, StepReport, UseCase},
};
use muster_sync::node::{NodeHandle, command::CommandError};

pub use self::{
    colleagues::{Colleagues, DemoWindow},
    conclusions::fail_test_offline,
    play::{DemoResult, DeviceResult},
};

/// Error that ended the example early.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.advice().headline)]
pub enum DemoError {
    /// The device of the named person failed to run a command.
    #[error("{}: {}", .0, muster_core::text::advice::english_error(.1))]
    Command(String, #[source] CommandError),
    /// Data that the example needs is missing.
    Missing(String),
    /// The devices of the two named people did not exchange everything in time.
    ExchangeIncomplete(String, String),
    /// The folder for the example isn't empty or can't be used.
    Folder {
        /// Folder of the example.
        path: PathBuf,
        /// Reason from the operating system.
        why: String,
    },
}

impl DemoError {
    /// Returns the cause and a remedy.
    pub fn advice(&self) -> Advice {
        match self {
            Self::Command(who, err) => {
                let Advice { headline, remedy } = advice::on_command(err);
                Advice::new(tr!("advice-demo-failed", who = who, why = headline), remedy)
            }
            Self::Missing(what) => {
                Advice::for_bug(tr!("advice-demo-missing", what = what), tr!("advice-bug-remedy"))
            }
            Self::ExchangeIncomplete(one, other) => Advice::new(
                tr!("advice-demo-unfinished", one = one, other = other),
                tr!("advice-demo-busy"),
            ),
            Self::Folder { path, why } => Advice::new(
                tr!("advice-demo-place", path = path.display().to_string(), why = why),
                tr!("advice-demo-empty-dir"),
            ),
        }
    }
}

/// Returns whether the window can open on a display.
pub fn has_display() -> bool {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|it| !it.is_empty());
    is_set("WAYLAND_DISPLAY") || is_set("DISPLAY") || cfg!(any(target_os = "macos", windows))
}

/// Returns the data directory of the facilitator's device, for an example in `dir`.
pub fn first_data_dir(dir: &Path) -> PathBuf {
    dir.join(content::MARA.folder)
}

/// Runs the example in `dir`, which must be empty or missing, and reports each step.
pub async fn play_example(
    dir: &Path,
    report_step: &mut dyn FnMut(&str),
) -> Result<DemoResult, DemoError> {
    device::create_empty_folder(dir)?;
    story_thread::play(dir, report_step).await
}

/// Runs the example, and leaves the facilitator's workspace in the data directory.
#[derive(Debug)]
pub struct CreateExample {
    /// Receives the steps of the example's story.
    pub steps: StepReport,
}

impl CreateExample {
    /// All devices run in a temporary folder, which is removed at the end.
    async fn play_into(&self, data_dir: &Path) -> Result<WorkspaceId, DemoError> {
        device::create_folder(data_dir)?;
        let temporary = tempfile::Builder::new()
            .prefix(".example-")
            .tempdir_in(data_dir)
            .map_err(|err| device::folder_error(data_dir, &err))?;
        let mut report_step = |step: &str| self.steps.report(step.trim().to_owned());
        let result = story_thread::play(temporary.path(), &mut report_step).await?;
        device::move_workspaces(&first_data_dir(temporary.path()), data_dir)?;
        Ok(result.workspace)
    }
}

impl UseCase for CreateExample {
    type Done = WorkspaceId;
    type Facts = WorkspaceId;

    const NEEDS_WORKSPACE: bool = false;

    async fn run(&self, node: &NodeHandle) -> Result<WorkspaceId, CaseError> {
        let workspace = self.play_into(node.data_dir()).await.map_err(|err| err.advice())?;
        node.refresh().await?;
        Ok(workspace)
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        id: WorkspaceId,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<WorkspaceId>, CaseError> {
        Ok(Outcome::silent(id))
    }
}
