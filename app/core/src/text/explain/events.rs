//! Sentences about the events of a workspace, such as “Ana opened the review “H2””.

use muster_model::control::history_event::{
    EventKind as Kind, HistoryEvent, InviteDescription, NameSummary, RenamedItem,
};
use muster_model::control::op::WorkDecision;

use crate::text::{i18n::tr, labels};

/// Describes an event as a sentence.
#[expect(clippy::too_many_lines, reason = "one arm for each kind of event")]
pub fn describe_event(it: &HistoryEvent) -> String {
    let who = it.who.as_deref().unwrap_or(tr!("explain-somebody"));
    match &it.kind {
        Kind::Founded(name) => tr!("explain-founded", who = who, name = name),
        Kind::Invited(role) => {
            tr!("explain-invited", who = who, role = labels::role_with_article(*role))
        }
        Kind::PreparedDevice(None) => tr!("explain-prepared-own", who = who),
        Kind::PreparedDevice(Some(of)) => tr!("explain-prepared", who = who, of = of),
        Kind::RevokedInvite(whose) => {
            tr!("explain-took-back", who = who, whose = describe_invitation(whose))
        }
        Kind::ReceivedRequest(name) => tr!("explain-was-asked", who = who, name = name),
        Kind::Joined(name) => tr!("explain-joined", name = name, who = who),
        Kind::JoinedWithDevice(name) => tr!("explain-came-with-device", name = name),
        Kind::RecordsFor(name) => tr!("explain-records-for", who = who, name = name),
        Kind::Refused(None) => tr!("explain-refused-device", who = who),
        Kind::Refused(Some(name)) => tr!("explain-refused", who = who, name = name),
        Kind::Recovered(name) => describe_recovery(name.as_deref()),
        Kind::ReplacedRecoveryCode => tr!("explain-replaced-recovery-code", who = who),
        Kind::AdmittedDevice { by, member, device } => {
            tr!("explain-admitted-device", by = by, name = member, device = device)
        }
        Kind::ApprovedDevice(device) => tr!("explain-approved-device", who = who, device = device),
        Kind::DecidedWork(name, WorkDecision::Accept) => {
            tr!("removals-accepted", who = who, name = name)
        }
        Kind::DecidedWork(name, WorkDecision::Decline) => {
            tr!("removals-declined", who = who, name = name)
        }
        Kind::ChoseSide => tr!("removals-chose-side", who = who),
        Kind::SetSync => tr!("explain-set-sync", who = who),
        Kind::SetKey => tr!("explain-set-key", who = who),
        Kind::ChangedKey => tr!("explain-changed-key", who = who),
        Kind::ChangedRole(name, role) => {
            tr!(
                "explain-made-role",
                who = who,
                name = name,
                role = labels::role_with_article(*role)
            )
        }
        Kind::Erased => tr!("explain-erased", who = who),
        Kind::Left => tr!("explain-left", who = who),
        Kind::Removed(name) => tr!("explain-removed", who = who, name = name),
        Kind::Revoked(device, of) => describe_revoked_device(who, device, of.as_deref()),
        Kind::RevokedUnknown => tr!("explain-revoked-unknown", who = who),
        Kind::RevokedStandIn(name) => tr!("explain-revoked-stand-in", name = name),
        Kind::Renamed { what, from, to } => {
            describe_renaming(who, *what, from.as_deref().unwrap_or("?"), to)
        }
        Kind::Newer => tr!("explain-newer", who = who),
        kind @ (Kind::BeganAssessment(_)
        | Kind::OpenedReview(_)
        | Kind::Assigned { .. }
        | Kind::AnnouncedKey(_)
        | Kind::PassedKey(..)
        | Kind::Submitted(_)
        | Kind::DeliveredReply(..)
        | Kind::Imported(_)
        | Kind::AcceptedLate(..)
        | Kind::ExcludedAnswers(..)
        | Kind::Revealed(_)
        | Kind::Closed(_)
        | Kind::AskedToSign { .. }
        | Kind::Signed(_)
        | Kind::WithdrewFreeText(_)
        | Kind::ErasedNotes(_)
        | Kind::MovedDue(..)
        | Kind::RemovedReview(_)
        | Kind::CorrectedReview(_)
        | Kind::DiscardedCorrection(_)
        | Kind::RestoredReview(_)) => describe_review_event(who, kind),
    }
}

fn describe_recovery(owner: Option<&str>) -> String {
    match owner {
        Some(name) => tr!("explain-recovered", name = name),
        None => tr!("explain-recovery-used").to_owned(),
    }
}

/// Describes an event about an assessment or review. Returns an empty text for other kinds, which
/// [`describe_event`] never passes.
#[expect(clippy::too_many_lines, reason = "one arm for each kind of event")]
fn describe_review_event(who: &str, kind: &Kind) -> String {
    let title = |review: &Option<String>| review_title(review.as_ref());
    match kind {
        Kind::BeganAssessment(it) => tr!("explain-began", who = who, title = it),
        Kind::OpenedReview(it) => tr!("explain-opened", who = who, title = it),
        Kind::Assigned { member, add, remove, review } => {
            describe_assignment(who, member, add, remove, &title(review))
        }
        Kind::AskedToSign { add, remove, review } => {
            describe_signers(who, add, remove, &title(review))
        }
        Kind::AnnouncedKey(it) => tr!("explain-got-ready", who = who, review = title(it)),
        Kind::PassedKey(whose, it) => {
            tr!("explain-passed-key", who = who, whose = whose, review = title(it))
        }
        Kind::Submitted(it) => tr!("explain-submitted", who = who, review = title(it)),
        Kind::DeliveredReply(name, it) => describe_reply(who, name, &title(it)),
        Kind::Imported(it) => tr!("explain-imported", who = who, review = title(it)),
        Kind::AcceptedLate(name, it) => describe_acceptance(who, name, &title(it)),
        Kind::ExcludedAnswers(name, it) => describe_exclusion(who, name, &title(it)),
        Kind::Revealed(it) => tr!("explain-revealed", who = who, review = title(it)),
        Kind::Closed(it) => tr!("explain-closed", who = who, review = title(it)),
        Kind::WithdrewFreeText(it) => tr!("explain-withdrew-words", who = who, review = title(it)),
        Kind::Signed(it) => tr!("explain-signed", who = who, review = title(it)),
        Kind::ErasedNotes(Some(it)) => tr!("explain-erased-notes", who = who, title = it),
        Kind::ErasedNotes(None) => tr!("explain-erased-notes-unknown", who = who),
        Kind::MovedDue(it, Some(due)) => {
            let review = title(it);
            let date = labels::format_day(*due);
            tr!("explain-due-set", who = who, review = review, date = date)
        }
        Kind::MovedDue(it, None) => tr!("explain-due-removed", who = who, review = title(it)),
        Kind::RemovedReview(Some(it)) => tr!("explain-review-removed", who = who, title = it),
        Kind::RemovedReview(None) => tr!("explain-unknown-review-removed", who = who),
        Kind::CorrectedReview(Some(it)) => tr!("explain-review-corrected", who = who, title = it),
        Kind::DiscardedCorrection(Some(it)) => tr!("correct-discarded", who = who, title = it),
        Kind::DiscardedCorrection(None) => tr!("correct-discarded-unknown", who = who),
        Kind::CorrectedReview(None) => tr!("explain-unknown-review-corrected", who = who),
        Kind::RestoredReview(Some(it)) => tr!("explain-review-restored", who = who, title = it),
        Kind::RestoredReview(None) => tr!("explain-unknown-review-restored", who = who),
        Kind::Founded(_)
        | Kind::Renamed { .. }
        | Kind::Invited(..)
        | Kind::PreparedDevice(_)
        | Kind::RevokedInvite(_)
        | Kind::ReceivedRequest(_)
        | Kind::Joined(_)
        | Kind::JoinedWithDevice(_)
        | Kind::RecordsFor(_)
        | Kind::Refused(_)
        | Kind::SetSync
        | Kind::SetKey
        | Kind::ChangedKey
        | Kind::ChangedRole(..)
        | Kind::Left
        | Kind::Erased
        | Kind::Removed(_)
        | Kind::Revoked(..)
        | Kind::RevokedUnknown
        | Kind::RevokedStandIn(_)
        | Kind::Recovered(_)
        | Kind::ReplacedRecoveryCode
        | Kind::AdmittedDevice { .. }
        | Kind::ApprovedDevice(_)
        | Kind::DecidedWork(..)
        | Kind::ChoseSide
        | Kind::Newer => String::new(),
    }
}

fn describe_reply(who: &str, name: &str, review: &str) -> String {
    tr!("explain-delivered-reply", who = who, name = name, review = review)
}

fn describe_acceptance(who: &str, name: &str, review: &str) -> String {
    if who == name {
        return tr!("explain-changed-answers", who = who, review = review);
    }
    tr!("explain-accepted-late", who = who, name = name, review = review)
}

fn describe_exclusion(who: &str, name: &str, review: &str) -> String {
    tr!("explain-excluded-answers", who = who, name = name, review = review)
}

/// Describes the revocation of a device. `of` is the name of its owner; `None` if the author
/// revoked their own device.
fn describe_revoked_device(who: &str, device: &str, of: Option<&str>) -> String {
    match of {
        None => tr!("explain-revoked-own", who = who, device = device),
        Some(of) => tr!("explain-revoked", who = who, device = device, of = of),
    }
}

fn describe_renaming(who: &str, what: RenamedItem, from: &str, to: &str) -> String {
    match what {
        RenamedItem::Workspace => tr!("explain-renamed-workspace", who = who, from = from, to = to),
        RenamedItem::Oneself => tr!("explain-renamed-oneself", who = who, to = to),
        RenamedItem::Member => tr!("explain-renamed-member", who = who, from = from, to = to),
        RenamedItem::Device => tr!("explain-renamed-device", who = who, from = from, to = to),
        RenamedItem::Assessment => {
            tr!("explain-renamed-assessment", who = who, from = from, to = to)
        }
        RenamedItem::Scope if to.is_empty() => tr!("explain-scope-removed", who = who, from = from),
        RenamedItem::Scope if from.is_empty() => tr!("explain-scope-set", who = who, to = to),
        RenamedItem::Scope => tr!("explain-scope-changed", who = who, from = from, to = to),
        RenamedItem::Review => tr!("explain-renamed-review", who = who, from = from, to = to),
    }
}

fn describe_assignment(
    who: &str,
    member: &str,
    add: &NameSummary,
    remove: &NameSummary,
    review: &str,
) -> String {
    let added = list_first_names(add);
    let removed = list_first_names(remove);
    match (add.is_empty(), remove.is_empty()) {
        (true, true) => {
            tr!("explain-assigned-nothing", who = who, member = member, review = review)
        }
        (false, true) => {
            tr!("explain-assigned", who = who, member = member, add = added, review = review)
        }
        (true, false) => {
            tr!(
                "explain-assigned-less",
                who = who,
                member = member,
                remove = removed,
                review = review
            )
        }
        (false, false) => tr!(
            "explain-assigned-instead",
            who = who,
            member = member,
            add = added,
            remove = removed,
            review = review
        ),
    }
}

fn describe_signers(who: &str, add: &NameSummary, remove: &NameSummary, review: &str) -> String {
    let added = list_first_names(add);
    let removed = list_first_names(remove);
    match (add.is_empty(), remove.is_empty()) {
        (true, true) => tr!("explain-asked-nobody", who = who, review = review),
        (false, true) => tr!("explain-asked-to-sign", who = who, add = added, review = review),
        (true, false) => {
            tr!("explain-no-longer-asks", who = who, remove = removed, review = review)
        }
        (false, false) => {
            tr!("explain-asked-instead", who = who, add = added, remove = removed, review = review)
        }
    }
}

/// Lists the names that a summary keeps, and counts the others: “Ana, Ben and 3 more”.
pub(super) fn list_first_names(it: &NameSummary) -> String {
    let first = it.first.join(", ");
    match it.more {
        0 => first,
        more => tr!("explain-and-more", names = first, n = more),
    }
}

fn describe_invitation(it: &InviteDescription) -> String {
    match it {
        InviteDescription::Somebody => tr!("explain-whose-somebody").to_owned(),
        InviteDescription::Noted(note) => note.clone(),
        InviteDescription::DeviceOf(name) => tr!("explain-whose-device", name = name),
        InviteDescription::Role(role) => labels::role_with_article(*role).to_owned(),
    }
}

fn review_title(review: Option<&String>) -> String {
    match review {
        Some(it) => tr!("labels-quoted", text = it),
        None => tr!("explain-review-unknown").to_owned(),
    }
}
