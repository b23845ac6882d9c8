//! Sentences that warn of problems in a workspace.
//!
//! - *Warnings* are listed in the snapshot of the workspace.
//! - *Notes* are everything that a member is shown: the warnings, their own changes that no longer
//!   count, and invitations that admitted more people than they allow.
//! - *Problems* are the findings of a verification of the whole log.

/// Points out current members whose names look alike.
fn describe_lookalikes(workspace: &Workspace) -> Vec<String> {
    let pairs = workspace.lookalikes(|it| it.removed.is_none());
    pairs.into_iter().map(|(earlier, later)| labels::describe_lookalike(earlier, later)).collect()
}

#[cfg(test)]
mod tests;

use muster_base::ids::DeviceId;
use muster_model::{
    control::{Invite, ReviewAlarm, history_event::NameSummary, op::AuthoredOperation},
    document::EditError,
    people::Invitee,
    snapshot::{
        ExpiredChanges, Workspace,
        warning::{ChangeRefusal, DeviceExit, EnvelopeFlaw, PackFlaw, Warning},
    },
};
use muster_sync::replica::{BundleRefusal, VerifyProblem, VerifyReport};

use super::{describe_event, describe_reject_reason, events::list_first_names};
use crate::text::{i18n::tr, labels, removals, versions};

/// Maximum number of questions named in one sentence.
const MAX_LISTED: usize = 5;

/// Describes everything that members should know about their workspace. The sentences have no full
/// stops.
pub fn describe_notes(workspace: &Workspace) -> Vec<String> {
    let warnings = workspace.warnings.iter().map(describe_warning);
    let mut notes = describe_own_losses(workspace);
    let newer =
        workspace.reviews.values().filter_map(|it| versions::describe_newer_review(workspace, it));
    notes.extend(newer.map(|it| it.headline));
    notes.extend(describe_exceeded_invitations(workspace));
    notes.extend(describe_lookalikes(workspace));
    notes.extend(warnings);
    notes
}

/// Names the people who were admitted although their invitation was concurrently revoked or used
/// up. Empty unless the user is a facilitator or owner. The sentences have no full stops.
pub fn describe_exceeded_invitations(workspace: &Workspace) -> Vec<String> {
    if workspace.may(Invitee::DEFAULT.permission()).is_err() {
        return Vec::new();
    }
    let exceeded = workspace.invites.values().filter(|it| it.exceeded);
    exceeded.filter_map(|it| describe_exceeded_invitation(workspace, it)).collect()
}

fn describe_exceeded_invitation(workspace: &Workspace, invite: &Invite) -> Option<String> {
    // Members who were removed since have no devices, so they are left out.
    let describe_admitted = |(device, admission): &(DeviceId, AuthoredOperation)| {
        let mut members = workspace.members.values();
        let member = members.find(|it| it.devices.iter().any(|card| card.device == *device))?;
        let by = labels::member_label(workspace, admission.by).name;
        Some(tr!("explain-let-in-by", name = &member.name, by = by))
    };
    let people: Vec<String> = invite.joined.iter().filter_map(describe_admitted).collect();
    match people.as_slice() {
        [only] if invite.revoked => Some(tr!("explain-joined-revoked", who = only)),
        [] | [_] => None,
        several => {
            let names = several.join(", ");
            Some(tr!("explain-joined-together", n = several.len(), names = names))
        }
    }
}

/// Describes the removal of this device from the workspace, if any, and the user's own changes that
/// no longer count.
pub fn describe_own_losses(workspace: &Workspace) -> Vec<String> {
    let exit = workspace.device_exit.iter().map(describe_removal);
    exit.chain(workspace.expired.iter().map(describe_expired)).collect()
}

/// Describes every problem that a check of the log found. The sentences have no full stops.
pub fn describe_problems(report: &VerifyReport) -> Vec<String> {
    let problems = report.problems.iter().map(describe_problem);
    problems.chain(report.losses.iter().map(describe_warning)).collect()
}

fn describe_problem(it: &VerifyProblem) -> String {
    match it {
        VerifyProblem::InvalidRecord { row, why } => {
            tr!("explain-warning-invalid-record", row = *row, why = describe_flaw(why))
        }
        VerifyProblem::BrokenSignature { signer, review, whose } => {
            tr!("explain-warning-signature-broken", by = signer, review = review, whose = whose)
        }
        VerifyProblem::Other(text) => text.clone(),
    }
}

/// Explains why parts of a bundle were refused: envelopes in alphabetical order, then files.
pub fn describe_bundle_refusals(all: &[BundleRefusal]) -> Vec<String> {
    let mut envelopes = Vec::new();
    let mut files = Vec::new();
    for it in all {
        match it {
            BundleRefusal::Envelope(flaw) => envelopes.push(describe_flaw(flaw)),
            BundleRefusal::File(why) => files.push(why.clone()),
        }
    }
    envelopes.sort();
    [envelopes, files].concat()
}

/// Describes a warning. The sentence has no full stop.
pub fn describe_warning(warning: &Warning) -> String {
    match warning {
        Warning::NoEffect { what, why } => {
            let why = describe_reject_reason(*why);
            tr!("explain-warning-no-effect", what = describe_event(what), why = why)
        }
        Warning::Dispute(it) => removals::describe_dispute(it),
        Warning::LateWork(it) => removals::describe_late_work(it),
        Warning::HistoryWaits(n) => tr!("explain-warning-history-waits", n = *n),
        Warning::ChangesExpired { changes, by, title } => {
            let by = name_or_somebody(by.as_ref());
            let place = review_name(title.as_ref());
            tr!("explain-warning-changes-expired", n = *changes, by = by, place = place)
        }
        Warning::ExpiredChangesAccepted { changes, by, title } => {
            let by = name_or_somebody(by.as_ref());
            let place = review_name(title.as_ref());
            tr!("explain-warning-expired-changes-accepted", n = *changes, by = by, place = place)
        }
        Warning::ChangeRefused { by, why } => {
            let by = by.as_deref().unwrap_or_else(|| tr!("explain-warning-by-somebody-unknown"));
            tr!("explain-warning-refused", by = by, why = describe_refused_change(why))
        }
        Warning::ReviewAlarm { member, review, alarm } => {
            let who = name_or_somebody(member.as_ref());
            let what = describe_alarm(*alarm);
            tr!("explain-warning-review-alarm", who = who, review = review, what = what)
        }
        Warning::SignatureBroken { by, review, whose } => {
            let by = name_or_somebody(by.as_ref());
            let whose = name_or_somebody(whose.as_ref());
            tr!("explain-warning-signature-broken", by = by, review = review, whose = whose)
        }
        Warning::UnapprovedDevice { device, by } => describe_unapproved(device, by.as_deref()),
        Warning::SuspendedRecovery { device, member } => {
            tr!("explain-warning-suspended-recovery", device = device, name = member)
        }
        Warning::NoRecoveryCode => tr!("explain-warning-no-recovery-code").to_owned(),
        Warning::NeedsRecoveryCode => tr!("explain-warning-needs-recovery-code").to_owned(),
        Warning::More(n) => tr!("explain-warning-more", n = *n),
        Warning::InvalidRecord { row, why } => {
            tr!("explain-warning-invalid-record", row = *row, why = describe_flaw(why))
        }
        Warning::InvalidEnvelope { envelope, device, why } => {
            let it = envelope.short();
            let by = device.short();
            let why = describe_flaw(why);
            tr!("explain-warning-invalid-envelope", envelope = it, device = by, why = why)
        }
        Warning::UnusableKey { key, from } => {
            let from: Vec<String> = from.iter().map(DeviceId::short).collect();
            tr!("explain-warning-unusable-key", key = key.short(), device = from.join(", "))
        }
        Warning::ForkedLog(device) => tr!("explain-warning-forked-log", device = device.short()),
        Warning::EnvelopesWait(n) => tr!("explain-warning-envelopes-wait", n = *n),
        Warning::MissingContent(n) => tr!("explain-warning-missing-content", n = *n),
    }
}

fn describe_unapproved(device: &str, admitted_by: Option<&str>) -> String {
    match admitted_by {
        Some(by) => tr!("explain-warning-unapproved-device", by = by, device = device),
        None => tr!("explain-warning-restored-device", device = device),
    }
}

fn describe_expired(expired: &ExpiredChanges) -> String {
    let place = review_name(Some(&expired.title).filter(|it| !it.is_empty()));
    if expired.questions.is_empty() {
        return tr!("explain-warning-own-changes-expired", n = expired.changes, place = place);
    }
    let first = expired.questions.iter().take(MAX_LISTED).map(ToString::to_string).collect();
    let questions = NameSummary { first, more: expired.questions.len().saturating_sub(MAX_LISTED) };
    let at = list_first_names(&questions);
    tr!("explain-warning-own-changes-expired-at", n = expired.changes, place = place, at = at)
}

/// Explains why this device no longer belongs to the workspace. The sentence has no full stop.
pub fn describe_removal(it: &DeviceExit) -> String {
    match it {
        DeviceExit::Left => tr!("explain-device-exit-left").to_owned(),
        DeviceExit::Removed(by) => {
            tr!("explain-device-exit-removed", by = name_or_somebody(by.as_ref()))
        }
        DeviceExit::Revoked => tr!("explain-device-exit-revoked").to_owned(),
    }
}

fn name_or_somebody(name: Option<&String>) -> &str {
    name.map_or_else(|| tr!("explain-warning-somebody"), String::as_str)
}

fn review_name(title: Option<&String>) -> String {
    match title {
        Some(it) => tr!("labels-quoted", text = it),
        None => tr!("explain-warning-review-unknown").to_owned(),
    }
}

/// Describes a problem with a member's answers.
pub fn describe_alarm(it: ReviewAlarm) -> &'static str {
    match it {
        ReviewAlarm::Altered => tr!("explain-alarm-altered"),
        ReviewAlarm::LeftOut => tr!("explain-alarm-left-out"),
        ReviewAlarm::NotReceived => tr!("explain-alarm-not-received"),
    }
}

fn describe_refused_change(it: &ChangeRefusal) -> String {
    match it {
        ChangeRefusal::ForeignLane => tr!("explain-change-refused-foreign-lane").to_owned(),
        ChangeRefusal::Observer => tr!("explain-change-refused-observer").to_owned(),
        ChangeRefusal::OnlyComments => tr!("explain-change-refused-only-comments").to_owned(),
        ChangeRefusal::InvalidEdit(why) => describe_edit_error(why),
    }
}

fn describe_edit_error(it: &EditError) -> String {
    match it {
        EditError::Missing(_) => tr!("explain-edit-refused-missing"),
        EditError::Unreadable => tr!("explain-edit-refused-unreadable"),
        EditError::Misplaced => tr!("explain-edit-refused-misplaced"),
        EditError::Misnumbered => tr!("explain-edit-refused-misnumbered"),
        EditError::TooMany => tr!("explain-edit-refused-too-many"),
        EditError::Inapplicable => tr!("explain-edit-refused-inapplicable"),
    }
    .to_owned()
}

pub(in crate::text) fn describe_flaw(it: &EnvelopeFlaw) -> String {
    match it {
        EnvelopeFlaw::Damaged => tr!("explain-flaw-damaged"),
        EnvelopeFlaw::NewerFormat(format) => {
            return tr!("explain-flaw-newer-format", format = *format);
        }
        EnvelopeFlaw::BadSignature => tr!("explain-flaw-signature"),
        EnvelopeFlaw::DecryptionFailed => tr!("explain-flaw-not-sealed"),
        EnvelopeFlaw::TooLarge(n) => return tr!("explain-flaw-too-large", n = *n),
        EnvelopeFlaw::OverQuota(device) => {
            return tr!("explain-flaw-over-quota", device = device.short());
        }
        EnvelopeFlaw::UnreadableOperation => tr!("explain-flaw-operation"),
        EnvelopeFlaw::DamagedKeyPayload => tr!("explain-flaw-damaged-keys"),
        EnvelopeFlaw::NewerKeyPayloadFormat(format) => {
            return tr!("explain-flaw-newer-keys", format = *format);
        }
        EnvelopeFlaw::Pack(PackFlaw::Unreadable) => tr!("explain-flaw-pack-unreadable"),
        EnvelopeFlaw::Pack(PackFlaw::TooLarge) => tr!("explain-flaw-pack-too-large"),
        EnvelopeFlaw::Pack(PackFlaw::Bad { problems, first }) => {
            return tr!("explain-flaw-pack-bad", problems = *problems, first = first);
        }
        EnvelopeFlaw::Pack(PackFlaw::WrongHash) => tr!("explain-flaw-pack-other"),
    }
    .to_owned()
}
