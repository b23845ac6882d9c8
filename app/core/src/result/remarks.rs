//! Remarks that a reader needs to judge a result: amendments, marked devices, changed titles, and
//! names that look alike. Also the sentence about a doubtful clock. The sentences have no full
//! stops.

use std::collections::BTreeMap;

use muster_base::ids::MemberId;
use muster_model::{
    control::{Amendment, AmendmentKind, Member},
    intent::clock_check::ClockDoubt,
    snapshot::{Review, Workspace},
};
use muster_system::local_time;

use crate::{
    brief::describe_withdrawn_comparison,
    people::marked_devices,
    text::{
        day::format_day_of,
        i18n::tr,
        labels::{self, NameOfMember, plain_name},
    },
};

/// Returns the remarks about `review` for the screen. A guest's late reply is ordinary, and only in
/// the record.
pub fn review_remarks(workspace: &Workspace, review: &Review) -> Vec<String> {
    let mut amendments = review.amendments.clone();
    amendments.retain(|it| it.kind == AmendmentKind::Excluded || !workspace.is_guest(it.member));
    remarks_with(workspace, review, &amendments)
}

/// Returns all remarks about `review`, with the members' names.
pub fn record_remarks(workspace: &Workspace, review: &Review) -> Vec<String> {
    remarks_with(workspace, review, &review.amendments)
}

fn remarks_with(workspace: &Workspace, review: &Review, amendments: &[Amendment]) -> Vec<String> {
    let name = |it| plain_name(workspace, it);
    let mut remarks = describe_amendments(amendments, &name);
    remarks.extend(marked_devices::describe_uses(workspace, review, &name));
    remarks.extend(describe_changed_titles(workspace, review));
    remarks.extend(describe_lookalikes_in(workspace, review));
    remarks.extend(describe_origin(workspace, review));
    remarks
}

/// Describes `amendments`, with one sentence for each kind and deciding member.
pub fn describe_amendments(amendments: &[Amendment], name: NameOfMember<'_>) -> Vec<String> {
    let mut groups: BTreeMap<(AmendmentKind, MemberId), Vec<MemberId>> = BTreeMap::new();
    for it in amendments {
        let members = groups.entry((it.kind, it.by)).or_default();
        if !members.contains(&it.member) {
            members.push(it.member);
        }
    }
    let sentences = groups.into_iter().map(|((kind, by), members)| {
        let by = name(by);
        let names = members.into_iter().map(name).collect::<Vec<_>>().join(", ");
        match kind {
            AmendmentKind::AcceptedUnaware => {
                tr!("explain-amended-unaware", by = by, names = names)
            }
            AmendmentKind::AcceptedAware => tr!("explain-amended-aware", by = by, names = names),
            AmendmentKind::Excluded => tr!("explain-amended-excluded", by = by, names = names),
        }
    });
    sentences.collect()
}

/// Says that `review` is an earlier version, if so.
pub fn describe_superseded(workspace: &Workspace, review: &Review) -> Option<String> {
    if !review.is_superseded {
        return None;
    }
    let day = format_day_of(workspace.covering_signature(review)?.at);
    Some(tr!("correct-superseded", n = review.version(), day = day))
}

/// Describes the versions of `review`, its concurrent results, and a correction of the review that
/// it compares with.
pub fn describe_corrections(workspace: &Workspace, review: &Review) -> Vec<String> {
    let versions = review.corrections.iter().zip(2_usize..).map(|(it, n)| {
        let day = labels::format_day(local_time::local_day(it.at));
        tr!("correct-version", n = n, day = day, reason = &it.reason)
    });
    let signatures = workspace.sign_off(review.id).into_iter().flat_map(|it| &it.signatures);
    let concurrent = signatures.filter(|it| it.outdated).map(|it| {
        tr!("correct-finished-twice", name = plain_name(workspace, it.by), code = &it.fingerprint)
    });
    versions
        .chain(concurrent)
        .chain(describe_superseded(workspace, review))
        .chain(describe_withdrawn_comparison(workspace, review))
        .collect()
}

/// Describes the titles that were corrected after `review` was signed or closed.
pub fn describe_changed_titles(workspace: &Workspace, review: &Review) -> Vec<String> {
    let sentences = workspace.changed_titles(review).into_iter().map(|(from, to)| match from {
        "" => tr!("explain-earlier-scope", to = to),
        from => tr!("explain-earlier-title", from = from, to = to),
    });
    sentences.collect()
}

/// Points out names that look alike or that two members have had, if one of them answers or signs
/// in `review`.
pub fn describe_lookalikes_in(workspace: &Workspace, review: &Review) -> Vec<String> {
    let sign_off = workspace.sign_off(review.id);
    let takes_part = |member: &Member| {
        review.lanes.contains_key(&member.id)
            || sign_off.is_some_and(|it| it.signature_of(member.id).is_some())
    };
    let mut pairs = workspace.lookalikes(|it| it.removed.is_none() || takes_part(it));
    pairs.retain(|(earlier, later)| takes_part(earlier) || takes_part(later));
    let passed_on = workspace.members.values().filter(|it| takes_part(it)).flat_map(|member| {
        let others = workspace.other_bearers(member);
        others.map(|it| tr!("explain-name-passed-on", name = &member.name, other = &it.name))
    });
    pairs
        .into_iter()
        .map(|(earlier, later)| labels::describe_lookalike(earlier, later))
        .chain(passed_on)
        .collect()
}

/// Describes the original of a copied review and its signers, without the last full stop.
pub fn describe_origin(workspace: &Workspace, review: &Review) -> Option<String> {
    let origin = review.origin()?;
    let entry = review.origin_entry()?;
    let signers = origin.signers.iter().map(|(by, at)| {
        tr!("continue-signer", name = plain_name(workspace, *by), day = format_day_of(*at))
    });
    let mut sentences = vec![
        tr!(
            "continue-origin",
            by = labels::author_name(workspace, entry.by),
            name = &origin.workspace,
            day = format_day_of(entry.at),
            code = &origin.fingerprint
        ),
        if origin.signers.is_empty() {
            tr!("continue-origin-unsigned").to_owned()
        } else {
            tr!("continue-origin-signed", signers = signers.collect::<Vec<_>>().join(", "))
        },
    ];
    if review.differs_from_original() {
        sentences.push(tr!("continue-differs", title = &review.title));
    }
    Some(sentences.join(". "))
}

/// Describes a clock that is far from the records.
pub fn describe_clock(doubt: ClockDoubt) -> String {
    let today = labels::format_day(doubt.today);
    let recorded = labels::format_day(doubt.recorded);
    tr!("explain-clock", today = today, recorded = recorded)
}
