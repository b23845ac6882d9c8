//! Sentences about steps that failed after their change was stored.

use muster_base::ids::WorkspaceId;
use muster_sync::node::state::{
    NodeState, SyncState,
    unfinished::{StepKind, UnfinishedStep},
};

use super::{advice::Advice, i18n::tr};

/// Returns the consequence of the failed `step`, and its remedy.
pub fn describe_step(step: &UnfinishedStep) -> Advice {
    let path = step.path.display().to_string();
    let why = &step.cause;
    let delete = tr!("safety-left-delete", path = &path, why = why);
    let write = tr!("safety-left-write", path = &path, why = why);
    match step.kind {
        StepKind::WipeLog => Advice::new(tr!("safety-left-erased"), write),
        StepKind::DeleteErasedFiles => Advice::new(tr!("safety-left-erased"), delete),
        StepKind::DeleteKeyCopy => Advice::new(tr!("safety-left-key"), delete),
        StepKind::DeleteOutgoingMails => Advice::new(tr!("safety-left-drafts"), delete),
        StepKind::DistributeKeys => Advice::new(tr!("safety-left-new-keys"), write),
    }
}

/// Returns consequence and remedy as one paragraph.
pub fn step_notice(step: &UnfinishedStep) -> String {
    let Advice { headline, remedy } = describe_step(step);
    format!("{headline}. {remedy}.")
}

/// Describes the failed steps that have left erased content of `workspace` on this device.
pub fn left_on_device(node_state: &NodeState, workspace: WorkspaceId) -> Vec<String> {
    let left = node_state.unfinished.iter().filter(|it| {
        it.workspace == workspace
            && [StepKind::WipeLog, StepKind::DeleteErasedFiles].contains(&it.kind)
    });
    left.map(step_notice).collect()
}

/// Names the folders that keep erased content, because they can't be used now or wait for a
/// decision.
pub fn left_in_folders(sync: &SyncState) -> Vec<String> {
    let unreachable = sync.folders.iter().filter(|it| it.problem.is_some());
    let mut left: Vec<String> = unreachable
        .map(|it| tr!("notes-in-folder", path = it.path.display().to_string()))
        .collect();
    if !sync.pending_erasures.is_empty() {
        left.push(tr!("notes-in-waiting-backup").to_owned());
    }
    left
}
