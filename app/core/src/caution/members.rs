//! Sentences about the cautions that concern members and their devices.

use itertools::Itertools as _;
use muster_base::ids::{DeviceId, MemberId};
use muster_model::snapshot::Workspace;

use crate::{
    people::marked_devices,
    text::{advice::Advice, i18n::tr, labels::plain_name},
};

pub(super) fn new_owner(workspace: &Workspace, member: MemberId) -> Advice {
    let headline = tr!("caution-new-owner", name = plain_name(workspace, member));
    Advice::new(headline, tr!("caution-new-owner-means"))
}

pub(super) fn removal(workspace: &Workspace, member: MemberId) -> Advice {
    let name = plain_name(workspace, member);
    let title = &workspace.name;
    if workspace.me == Some(member) {
        return Advice::new(tr!("caution-leave", workspace = title), tr!("caution-leave-means"));
    }
    let means = if workspace.is_guest(member) {
        String::new()
    } else {
        tr!("caution-removal-means", name = &name)
    };
    Advice::new(tr!("caution-removal", name = &name, workspace = title), means)
}

pub(super) fn answers_stay(workspace: &Workspace, member: MemberId) -> Advice {
    if workspace.me == Some(member) {
        return Advice::new(tr!("caution-own-answers-stay"), "");
    }
    let name = plain_name(workspace, member);
    let means = if workspace.is_guest(member) {
        String::new()
    } else {
        tr!("caution-answers-stay-means", name = &name)
    };
    Advice::new(tr!("caution-answers-stay", name = &name), means)
}

pub(super) fn answers_excluded(workspace: &Workspace, member: MemberId) -> Advice {
    let reviews = workspace.reviews_to_exclude_from(member);
    let reviews = reviews.iter().map(|it| tr!("labels-quoted", text = &it.title)).join(", ");
    let name = plain_name(workspace, member);
    let headline = tr!("caution-excluded", name = name, reviews = reviews);
    Advice::new(headline, tr!("caution-excluded-means"))
}

pub(super) fn revocation(workspace: &Workspace, device: DeviceId) -> Advice {
    let found = workspace.device_of_member(device);
    let (name, device) =
        found.map_or(("", ""), |(member, card)| (member.name.as_str(), card.name.as_str()));
    let headline = tr!("caution-revocation", device = device, name = name);
    Advice::new(headline, tr!("caution-revocation-means"))
}

pub(super) fn last_device(workspace: &Workspace, member: MemberId) -> Advice {
    let headline = if workspace.me == Some(member) {
        tr!("caution-last-device-own").to_owned()
    } else {
        tr!("caution-last-device", name = plain_name(workspace, member))
    };
    Advice::new(headline, tr!("caution-last-device-means"))
}

pub(super) fn unverified_device(workspace: &Workspace, device: DeviceId) -> Advice {
    let found =
        marked_devices::devices_to_approve(workspace).into_iter().find(|it| it.id == device);
    let (about, words) = found.map_or_default(|it| (it.description, it.words));
    let advice = tr!("explain-approve-own");
    Advice::new(about, tr!("caution-unverified-device", words = words, advice = advice))
}

pub(super) fn namesake(workspace: &Workspace, member: MemberId) -> Advice {
    Advice::new(
        tr!("succession-namesake", name = plain_name(workspace, member)),
        tr!("succession-namesake-means"),
    )
}
