//! The parts of a page that depend on the user's role or on the stage of the review.

use std::collections::BTreeMap;

use muster_base::ids::{MemberId, NodeId};
use muster_model::snapshot::{
    Phase, Review, Workspace,
    last_answers::{LastAnswer, LastAnswerStatus},
};
use muster_scoring::framework::Node;
use muster_sync::node::state::{SyncedWorkspace, delivery::DeliveryStage};

use super::{is_awaited, screen::Screen};
use crate::setup::folder;

/// Returns whether the organisation's menu offers the user's devices and opening a file.
/// Facilitators have both on Collect.
pub fn has_devices_in_menu(workspace: &Workspace) -> bool {
    !workspace.is_facilitating()
}

/// Returns the review that is shown after the user has opened a sync file. A facilitator stays
/// where they are.
pub fn review_after_sync_file(workspace: &Workspace) -> Option<&Review> {
    if workspace.is_facilitating() {
        return None;
    }
    workspace.current_review().map(AsRef::as_ref)
}

/// Returns whether the user is told how many changes a sync file had. A respondent has no use for
/// that count.
pub fn shows_count_of_changes(workspace: &Workspace) -> bool {
    workspace.is_facilitating()
}

/// Returns whether the number of answers of `member` is shown.
pub fn shows_progress_of(workspace: &Workspace, review: &Review, member: MemberId) -> bool {
    match review.lanes.get(&member) {
        Some(lane) => workspace.shows_progress(review, lane),
        // Only facilitators are told of answers that haven't been sent.
        None => workspace.is_facilitating(),
    }
}

/// Returns the remark on Collect about devices that lack the current key. Only a facilitator can
/// act on it.
pub fn remark_on_keys(synced: &SyncedWorkspace) -> Option<String> {
    if !synced.workspace.is_facilitating() {
        return None;
    }
    folder::unconfirmed_key(&synced.workspace, &synced.sync)
}

/// Returns whether `screen` names the person who has to update Muster.
pub fn shows_needed_update(synced: &SyncedWorkspace, review: &Review, screen: Screen) -> bool {
    if synced.workspace.is_facilitating() {
        let is_running = review.phase() != Phase::Finished;
        return screen == Screen::Collect
            || is_running && matches!(screen, Screen::Discuss | Screen::Result);
    }
    // After Send, the last page says it.
    let delivery = synced.sync.deliveries.get(&review.id);
    let is_waiting = delivery.is_some_and(|it| it.stage != DeliveryStage::Delivered);
    screen.needs_workspace() && !(screen == Screen::Answer && is_waiting)
}

/// Returns whether a respondent gets the page of changes in place of single questions. They do
/// while they are asked, if their `last` answers cover most of the `required` questions.
pub fn shows_changes(
    workspace: &Workspace,
    review: &Review,
    required: &[&Node],
    last: &BTreeMap<NodeId, LastAnswer>,
) -> bool {
    let is_asked = review.phase() == Phase::Collecting || is_awaited(workspace, review);
    let known = required.iter().filter_map(|it| last.get(&it.id));
    let answered = known.filter(|it| it.is_offered() || it.status == LastAnswerStatus::Fixed);
    is_asked && 2 * answered.count() > required.len()
}
