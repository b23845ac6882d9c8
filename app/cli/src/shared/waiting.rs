//! Notes about what waits for the user's decision, and about an admission.

use muster_base::ids::DeviceId;
use muster_core::{
    people::waiting::waiting_items,
    text::{news, removals},
};
use muster_model::{control::fold::DisputeState, snapshot::Workspace};

use crate::{
    output::{CliOutput, failure::Failure},
    shared::member_table::warn_of_namesakes,
};

/// Returns a note about a dispute, and one about all else that the user can decide.
pub(crate) fn reminders(workspace: &Workspace) -> Vec<String> {
    let dispute = workspace
        .dispute()
        .filter(|it| it.state != DisputeState::Chosen)
        .map(removals::describe_dispute);
    let names: Vec<_> = waiting_items(workspace)
        .into_iter()
        .filter(|it| it.why_not.is_none())
        .map(|it| it.name)
        .collect();
    let waiting = (!names.is_empty()).then(|| format!("Waiting for you: {}", names.join(", ")));
    dispute.into_iter().chain(waiting).map(|it| format!("{it}. See `muster resolve`.")).collect()
}

/// Points out the other devices of the member who was let in with `device`, their namesakes, and a
/// review that they missed.
pub(crate) fn note_admission(
    workspace: &Workspace,
    device: DeviceId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let notes = [
        list_earlier_devices(workspace, &device),
        news::describe_missed_assignment(workspace, device),
    ];
    notes.into_iter().flatten().chain(warn_of_namesakes(workspace)).try_for_each(|it| out.note(it))
}

/// Returns a note with the other devices of the member who was let in with `device`, in case one of
/// them is lost.
fn list_earlier_devices(workspace: &Workspace, device: &DeviceId) -> Option<String> {
    let mut members = workspace.members.values();
    let member = members.find(|it| it.devices.iter().any(|card| card.device == *device))?;
    let earlier = member.own_devices().filter(|it| it.device != *device);
    let earlier: Vec<String> =
        earlier.map(|it| format!("“{}” ({})", it.name, it.device.short())).collect();
    (!earlier.is_empty()).then(|| {
        format!(
            "{} also has {}. Is one of them lost? `muster member remove --device ID`",
            member.name,
            earlier.join(", ")
        )
    })
}
