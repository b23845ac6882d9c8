//! Sentences about devices whose user is in doubt: those that another member admitted or the
//! recovery code restored. The sentences have no full stops.

use muster_base::ids::{DeviceId, MemberId};
use muster_model::{
    control::fold::{DeviceMark, MarkReason},
    snapshot::{Review, Workspace, marked_devices::MarkedUseKind},
};
use muster_sync::format::ticket;
use muster_system::local_time;

use crate::text::{
    i18n::tr,
    labels::{self, NameOfMember, plain_name},
};

/// A device that the user is asked to approve.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceToApprove {
    pub id: DeviceId,
    /// The member for whom it acts.
    pub member: MemberId,
    pub name: String,
    /// Sentence about its admission.
    pub description: String,
    /// Its verification words.
    pub words: String,
}

/// Returns the devices that the user can approve on this device: their own marked ones.
pub fn devices_to_approve(workspace: &Workspace) -> Vec<DeviceToApprove> {
    let words = |device: &DeviceId| ticket::verification_words(workspace.id, device);
    let own = workspace.marks.iter().filter(|(device, _)| workspace.may_approve(device));
    own.map(|(device, mark)| DeviceToApprove {
        id: *device,
        member: mark.member,
        name: mark.device_name.clone(),
        description: describe_admission(workspace, mark, &|it| plain_name(workspace, it)),
        words: words(device),
    })
    .collect()
}

/// Describes the device that an answer or a signature came from: “from a device that Ana admitted”.
pub fn describe_origin(mark: &DeviceMark, name: NameOfMember<'_>) -> String {
    match (mark.reason, mark.other_holder()) {
        (MarkReason::AdmittedBy(by), _) => tr!("explain-origin-admitted", by = name(by)),
        (MarkReason::Restored(_), Some(by)) => tr!("explain-origin-others-code", by = name(by)),
        (MarkReason::Restored(_), None) => tr!("explain-origin-restored").to_owned(),
    }
}

/// Describes the device of a signature; `None` unless it is marked. The addition for a new computer
/// raises no doubt, but shows a signature that an owner gave in a colleague's name.
pub fn describe_signing_device(
    workspace: &Workspace,
    device: DeviceId,
    name: NameOfMember<'_>,
) -> Option<String> {
    let mark = workspace.marks.get(&device)?;
    Some(match mark.other_holder().filter(|_| workspace.is_new_computer(mark)) {
        Some(by) => tr!("explain-new-computer", by = name(by), day = format_day(mark)),
        None => describe_origin(mark, name),
    })
}

fn format_day(mark: &DeviceMark) -> String {
    labels::format_day(local_time::local_day(mark.at))
}

/// Describes the admission of a marked device, with its name and the day.
pub fn describe_admission(
    workspace: &Workspace,
    mark: &DeviceMark,
    name: NameOfMember<'_>,
) -> String {
    let device = &mark.device_name;
    let member = name(mark.member);
    let day = format_day(mark);
    match (mark.reason, mark.other_holder()) {
        (MarkReason::AdmittedBy(by), _) if mark.is_first => {
            tr!("explain-mark-first", by = name(by), device = device, name = member, day = day)
        }
        (MarkReason::AdmittedBy(by), _) if workspace.is_new_computer(mark) => {
            tr!("explain-mark-new", by = name(by), device = device, name = member, day = day)
        }
        (MarkReason::AdmittedBy(by), _) => {
            tr!("explain-mark-admitted", by = name(by), device = device, name = member, day = day)
        }
        (MarkReason::Restored(_), Some(by)) => {
            tr!(
                "explain-mark-others-code",
                by = name(by),
                device = device,
                name = member,
                day = day
            )
        }
        (MarkReason::Restored(_), None) => {
            tr!("explain-mark-restored", device = device, name = member, day = day)
        }
    }
}

/// Names the answers, signatures and decisions in `review` that another member could have made.
pub(crate) fn describe_uses(
    workspace: &Workspace,
    review: &Review,
    name: NameOfMember<'_>,
) -> Vec<String> {
    let mut sentences = Vec::new();
    for it in workspace.marked_devices_in(review) {
        let origin = describe_origin(it.mark, name);
        let name = name(it.mark.member);
        let sentence = match it.kind {
            MarkedUseKind::Answered => tr!("explain-use-answers", name = name, origin = origin),
            MarkedUseKind::Withdrew => tr!("explain-use-withdrawal", name = name, origin = origin),
            MarkedUseKind::Signed => tr!("explain-use-signature", name = name, origin = origin),
            MarkedUseKind::MayHaveDecided => {
                tr!("explain-use-decisions", name = name, origin = origin)
            }
        };
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    sentences
}
