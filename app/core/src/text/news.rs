//! Notifications about changes that arrived from other members.
//!
//! They cover events that concern all members, closed reviews whose result changed, and
//! members who joined too late to answer.

use std::collections::BTreeMap;

use muster_base::ids::DeviceId;
use muster_model::{
    control::history_event::{EventKind, HistoryLine},
    people::Invitee,
    snapshot::{Phase, Review, Workspace, signing::Signature},
};

use crate::text::{day::format_day_of, explain, i18n::tr, labels};

/// Returns whether `event` is announced to every member. A revocation is announced only if it names
/// another member as the device's user.
fn is_news(event: &HistoryLine) -> bool {
    event.reject_reason.is_none()
        && matches!(
            event.what.kind,
            EventKind::OpenedReview(_)
                | EventKind::Revealed(_)
                | EventKind::AcceptedLate(..)
                | EventKind::ExcludedAnswers(..)
                | EventKind::Closed(_)
                | EventKind::AskedToSign { .. }
                | EventKind::ErasedNotes(_)
                | EventKind::ChangedRole(..)
                | EventKind::Left
                | EventKind::Removed(_)
                | EventKind::Revoked(_, Some(_))
                | EventKind::Recovered(_)
                | EventKind::ReplacedRecoveryCode
                | EventKind::AdmittedDevice { .. }
        )
}

/// Returns whether `event` is bookkeeping, or a step that Collect shows anyway. It isn't worth a
/// message.
pub fn is_routine(event: &HistoryLine) -> bool {
    event.reject_reason.is_none()
        && matches!(
            event.what.kind,
            EventKind::AnnouncedKey(_)
                | EventKind::PassedKey(..)
                | EventKind::SetKey
                | EventKind::ChangedKey
                | EventKind::RecordsFor(_)
                | EventKind::Assigned { .. }
                | EventKind::Submitted(_)
                | EventKind::DeliveredReply(..)
        )
}

/// Returns a sentence for each announced event by other people that is in `current` and not in
/// `before`.
pub fn describe_new_events(before: &Workspace, current: &Workspace) -> Vec<String> {
    if before.events.len() >= current.events.len() {
        return Vec::new();
    }
    let known: BTreeMap<_, &HistoryLine> = before.events.iter().map(|it| (it.op, it)).collect();
    // A guest who is invited to use Muster hasn't gone anywhere.
    let is_replacement = |line: &HistoryLine| {
        let mut members = current.members.values();
        members.any(|it| {
            it.removed.is_some_and(|removal| removal.op == line.op) && current.was_replaced(it)
        })
    };
    let is_new = |it: &&HistoryLine| {
        it.by != current.me
            && is_news(it)
            && known.get(&it.op).copied() != Some(*it)
            && !is_replacement(it)
    };
    let describe = |it: &HistoryLine| {
        let event = describe_event(current, it);
        // A restore may arrive months later, and would look like a break-in of today.
        if matches!(it.what.kind, EventKind::Recovered(_)) {
            tr!("explain-dated", event = event, day = format_day_of(it.at))
        } else {
            event
        }
    };
    current.events.iter().filter(is_new).map(describe).collect()
}

/// Describes an event, and calls its author by their present name: a review is often started before
/// its owner has one.
pub fn describe_event(workspace: &Workspace, line: &HistoryLine) -> String {
    let mut event = line.what.clone();
    if let Some(author) = line.by.and_then(|it| workspace.members.get(&it))
        && !matches!(event.kind, EventKind::Renamed { .. })
    {
        event.who = Some(author.name.clone());
    }
    explain::describe_event(&event)
}

/// Describes the side effects of changes between two snapshots.
///
/// These are changed results of closed reviews, devices and recovery codes that the user has
/// to act on and, for facilitators, members who joined too late to answer.
pub fn describe_side_effects(before: &Workspace, current: &Workspace) -> Vec<String> {
    let mut sentences: Vec<String> = current
        .reviews
        .values()
        .filter_map(|it| describe_changed_result(before, current, it))
        .collect();
    let warnings =
        current.warnings.iter().filter(|it| it.concerns_access() && !before.warnings.contains(it));
    sentences.extend(warnings.map(explain::describe_warning));
    if current.may(Invitee::DEFAULT.permission()).is_ok() {
        let joined_devices = |workspace: &Workspace| -> Vec<DeviceId> {
            let invites = workspace.invites.values();
            invites.flat_map(|it| it.joined.iter().map(|(device, _)| *device)).collect()
        };
        let known = joined_devices(before);
        let new = joined_devices(current).into_iter().filter(|it| !known.contains(it));
        sentences.extend(new.filter_map(|it| describe_missed_assignment(current, it)));
    }
    sentences
}

/// Describes how the result of a closed `review` differs from that in `before`, and names the
/// members who signed the old result.
fn describe_changed_result(
    before: &Workspace,
    current: &Workspace,
    review: &Review,
) -> Option<String> {
    let old = before.reviews.get(&review.id)?;
    if review.is_unread()
        && old.summary.as_ref().is_none_or(|it| review.summary.as_ref() == Some(it))
    {
        return None;
    }
    let was_final = old.phase() == Phase::Finished && !old.sealed && old.result.is_some();
    if !was_final || review.result.is_none() || old.fingerprint == review.fingerprint {
        return None;
    }
    let tier = |review: &Review| {
        let tier = review.result.as_ref().and_then(|it| it.tier.as_ref());
        tier.map_or_else(|| tr!("results-no-tier").to_owned(), |it| it.name.clone())
    };
    let title = &review.title;
    let from = tier(old);
    let to = tier(review);
    let mut sentence = if from == to {
        tr!("explain-closed-changed-within", review = title)
    } else {
        tr!("explain-closed-changed", review = title, from = from, to = to)
    };
    let signatures = current.sign_off(review.id).map(|it| it.signatures.as_slice());
    let is_for_old = |it: &&Signature| it.fingerprint == old.fingerprint;
    let signers = signatures.unwrap_or_default().iter().filter(is_for_old);
    let names: Vec<String> = signers.map(|it| labels::member_label(current, it.by).name).collect();
    if !names.is_empty() {
        sentence.push_str(". ");
        sentence.push_str(&tr!("explain-closed-changed-signed", names = names.join(", ")));
    }
    Some(sentence)
}

/// Explains that the member who joined with `device` has nothing to answer, because every review is
/// closed and none was assigned to them; otherwise `None`.
pub fn describe_missed_assignment(workspace: &Workspace, device: DeviceId) -> Option<String> {
    let mut invites = workspace.invites.values();
    let invite = invites.find(|it| it.joined.iter().any(|(joined, _)| *joined == device))?;
    let mut members = workspace.members.values();
    let member = members.find(|it| it.devices.iter().any(|card| card.device == device))?;
    let mut reviews = workspace.reviews.values();
    let is_in_time =
        reviews.any(|it| it.phase() != Phase::Finished || it.assignments.contains_key(&member.id));
    if invite.dimensions.is_empty() || is_in_time || member.guest {
        return None;
    }
    Some(if device == workspace.device {
        tr!("explain-joined-late-own").to_owned()
    } else {
        tr!("explain-joined-late", name = &member.name)
    })
}
