//! Sentences about a device that has opened an invitation.

use muster_core::{
    collect::delivery::{describe_joining, describe_words},
    people::join,
    text::advice::Advice,
};
use muster_model::snapshot::Workspace;
use muster_sync::node::state::SyncedWorkspace;

use crate::output::{delivery, failure::Failure};

/// Names the joined workspace and the role in it. Adds a note if the review that the invitation was
/// for no longer takes answers.
pub(crate) fn describe_joined(workspace: &Workspace) -> String {
    let outcome = join::joined(workspace);
    format!("{}\n{}", outcome.headline, outcome.paragraph()).trim_end().to_owned()
}

/// Says where the request to join is, and what takes it further; `None` once this device is
/// admitted.
pub(crate) fn explain_joining(synced: &SyncedWorkspace) -> Option<Advice> {
    let note = describe_joining(synced)?;
    let command = delivery::file_command(&synced.workspace, &note, "request");
    let lines: Vec<_> =
        [Some(note.sentence), describe_words(synced), command].into_iter().flatten().collect();
    Some(Advice::new(note.headline, lines.join("\n")))
}

/// Refuses a command about other members or devices, of which a joining device knows nothing.
pub(crate) fn require_admission(synced: &SyncedWorkspace) -> Result<(), Failure> {
    explain_joining(synced).map_or(Ok(()), |it| Err(Failure::Failed(it)))
}
