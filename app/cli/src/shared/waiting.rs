//! Notes about what waits for the user's decision, and about an admission.

use muster_base::ids::DeviceId;
use muster_core::{
    caution::describe_caution,
    people::waiting::waiting_items,
    text::{i18n::tr, news, removals},
    use_case::Prepared,
};
use muster_model::{
    control::fold::DisputeState, intent::Caution, people::RevokeDevice, rights::Permission,
    snapshot::Workspace,
};

use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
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

/// Asks about the earlier computers of the member who was let in with `device`, and points out their
/// namesakes and a review that they missed.
pub(crate) async fn settle_admission(
    session: &CliSession,
    workspace: &Workspace,
    device: DeviceId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let name = workspace.device_of_member(device).map_or("", |(member, _)| &member.name);
    for earlier in workspace.devices_replaced_by(device) {
        let question = tr!("people-old-computer", name = name, device = &earlier.name);
        let revoke = RevokeDevice(earlier.device);
        let may_ask =
            out.can_ask() && workspace.may(Permission::RevokeDevice(earlier.device)).is_ok();
        if !may_ask {
            let id = earlier.device.short();
            out.note(format!("{question} Then remove it: `muster member remove --device {id}`"))?;
            continue;
        }
        let revocation =
            session.in_workspace(workspace.id, |it| Prepared::of_intent(&revoke, it))?;
        for caution in
            revocation.cautions().iter().filter(|it| !matches!(it, Caution::Revocation(_)))
        {
            out.note(format!("{}.", describe_caution(workspace, caution).headline))?;
        }
        if out.ask(format!("{question} [y/N]")).is_ok_and(|it| it.to_lowercase().starts_with('y')) {
            session.carry_out(&revocation).await?;
            out.line(format!("“{}” of {name} was removed", earlier.name))?;
        }
    }
    let missed = news::describe_missed_assignment(workspace, device);
    out.notes(missed.into_iter().chain(warn_of_namesakes(workspace)))
}
