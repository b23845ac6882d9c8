//! Warnings about *expired* changes: those written after their author was removed or demoted, or
//! their device revoked.
//!
//! They don't count, unless they are *adopted* because a reveal or closing pinned them or valid
//! changes build on them (see `documents`).

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::{DeviceId, MemberId, StreamId};

use super::{DocumentChange, authority::StreamTarget, documents::DocumentStore};
use crate::{
    control::fold::ControlState,
    document::{Dossier, Lane},
    snapshot::{
        ExpiredChanges,
        warning::{DeviceExit, Warning},
    },
};

/// Returns warnings about other members' expired changes, and about all adopted changes. `device`
/// is this device.
pub(super) fn expired_change_warnings(
    control: &ControlState,
    documents: &DocumentStore,
    device: DeviceId,
) -> Vec<Warning> {
    let me = control.member_id_of(&device);
    let mut out = Vec::new();
    for ((member, title), changes) in count_changes(control, documents, documents.expired_changes())
    {
        if me != Some(member) {
            let by = member_name(control, member);
            out.push(Warning::ChangesExpired { changes, by, title });
        }
    }
    for ((member, title), changes) in count_changes(control, documents, documents.adopted_changes())
    {
        let by = member_name(control, member);
        out.push(Warning::ExpiredChangesAccepted { changes, by, title });
    }
    out
}

fn member_name(control: &ControlState, member: MemberId) -> Option<String> {
    control.members.get(&member).map(|it| it.name.clone())
}

/// Returns the changes of this device's own member that do not count any more, grouped by lane or
/// dossier.
pub(super) fn own_expired_changes(
    control: &ControlState,
    documents: &DocumentStore,
    device: DeviceId,
) -> Vec<ExpiredChanges> {
    let Some(me) = control.member_id_of(&device) else { return Vec::new() };
    let mut out: BTreeMap<StreamId, ExpiredChanges> = BTreeMap::new();
    for change in documents.expired_changes() {
        if control.member_id_of(&change.author) != Some(me) {
            continue;
        }
        let Some(target) = documents.authority.target(change.stream) else { continue };
        let edit = change.edit.as_deref().ok();
        let (review, questions) = match target {
            StreamTarget::Lane(review, _) => (Some(review), edit.map(Lane::questions_in)),
            StreamTarget::Dossier(_) => (None, edit.map(Dossier::questions_in)),
        };
        let entry = out.entry(change.stream).or_insert_with(|| ExpiredChanges {
            review,
            title: target_title(control, target).unwrap_or_default(),
            changes: 0,
            questions: BTreeSet::new(),
        });
        entry.changes = entry.changes.saturating_add(1);
        entry.questions.extend(questions.into_iter().flatten());
    }
    out.into_values().collect()
}

fn target_title(control: &ControlState, target: StreamTarget) -> Option<String> {
    match target {
        StreamTarget::Lane(review, _) => control.reviews.get(&review).map(|it| it.title.clone()),
        StreamTarget::Dossier(assessment) => {
            control.assessments.get(&assessment).map(|it| it.title.clone())
        }
    }
}

/// Returns why this device is no longer a member's, if so.
pub(super) fn device_exit(control: &ControlState, device: DeviceId) -> Option<DeviceExit> {
    let former = control.former.get(&device)?;
    let member = control.members.get(&former.member)?;
    Some(match member.removed {
        Some(removed) if removed.by == member.id => DeviceExit::Left,
        Some(removed) => DeviceExit::Removed(member_name(control, removed.by)),
        None => DeviceExit::Revoked,
    })
}

/// Counts `changes` by their author and the title of the review or assessment.
fn count_changes<'a>(
    control: &ControlState,
    documents: &DocumentStore,
    changes: impl Iterator<Item = &'a DocumentChange>,
) -> BTreeMap<(MemberId, Option<String>), usize> {
    let mut out: BTreeMap<(MemberId, Option<String>), usize> = BTreeMap::new();
    for change in changes {
        let Some(member) = control.member_id_of(&change.author) else { continue };
        let target = documents.authority.target(change.stream);
        let title = target.and_then(|it| target_title(control, it));
        let count = out.entry((member, title)).or_default();
        *count = count.saturating_add(1);
    }
    out
}
