//! Tests that `fold_history` and the reference implementation (`naive`) give the same results, and
//! that the random histories cover all relevant situations.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
    sync::Arc,
};

use muster_base::ids::{EnvelopeId, WorkspaceId};
use muster_model::{
    control::{
        ControlState, JoinClaim,
        fold::RejectReason,
        fold_history,
        history_event::{EventKind, HistoryLine},
        op::ControlOp,
    },
    snapshot::views::WorkspaceViews,
};

use crate::{
    control_entries::control_entries,
    history::{self, HistoryEntry, Operation},
    naive,
    summary::Summary,
};

/// Default number of seeds, each of which gives one history of each kind.
const SEEDS: u64 = 300;

const HISTORIES: [fn(u64) -> Vec<HistoryEntry>; 5] = [
    history::random_history,
    history::submission_history,
    history::recovery_history,
    history::revocation_history,
    history::guest_history,
];

/// Stands in for the signature check. A valid proof is `ok` for a ticket, and the id of the code
/// for a recovery code.
fn is_proof_valid(_: EnvelopeId, claim: &JoinClaim<'_>) -> bool {
    claim.proof == b"ok" || claim.proof == claim.invite.as_bytes()
}

fn workspace_id(entries: &[HistoryEntry]) -> WorkspaceId {
    WorkspaceId::from_bytes(*entries[0].id.as_bytes())
}

fn fold(entries: &[HistoryEntry]) -> ControlState {
    fold_history(workspace_id(entries), &control_entries(entries), &is_proof_valid)
}

/// Returns the results of the fold and of the second implementation.
fn both_results(entries: &[HistoryEntry]) -> (Summary, Summary) {
    let causal_pasts = naive::causal_pasts(entries);
    let reference = naive::read(entries, &causal_pasts, &(0..entries.len()).collect());
    (Summary::of_fold(entries, &fold(entries)), Summary::of_reference(&reference))
}

fn results_match(entries: &[HistoryEntry]) -> bool {
    let (of_fold, of_reference) = both_results(entries);
    of_fold == of_reference
}

/// Replaces the operations that aren't needed to show a difference by one that changes nothing.
fn minimize(mut entries: Vec<HistoryEntry>) -> Vec<HistoryEntry> {
    for index in (1..entries.len()).rev() {
        let operation = std::mem::replace(&mut entries[index].operation, Operation::ChooseSide);
        if results_match(&entries) {
            entries[index].operation = operation;
        }
    }
    entries
}

#[test]
fn both_implementations_have_the_same_result() {
    let seeds = std::env::var("MUSTER_CASES").ok().and_then(|it| it.parse().ok()).unwrap_or(SEEDS);
    for seed in 0..seeds {
        for entries in HISTORIES.map(|it| it(seed)) {
            if results_match(&entries) {
                continue;
            }
            let entries = minimize(entries);
            let mut story = String::new();
            for (index, it) in entries.iter().enumerate() {
                writeln!(story, "{index} by {} after {:?}: {:?}", it.by, it.parents, it.operation)
                    .unwrap();
            }
            let (of_fold, of_reference) = both_results(&entries);
            panic!(
                "seed {seed}:\n{story}\nthe fold says\n{of_fold:#?}\nthe rules say\n{of_reference:#?}"
            );
        }
    }
}

#[test]
fn a_device_sets_operations_aside_only_if_they_undo_an_ouster() {
    let mut disputes = 0;
    for seed in 0..SEEDS / 3 {
        let entries = history::revocation_history(seed);
        let pasts = naive::causal_pasts(&entries);
        let genesis = entries[0].id;
        // A device that is on no side is never asked to choose one.
        let mut views = WorkspaceViews::new(
            workspace_id(&entries),
            history::device(history::DEVICES),
            Arc::new(move |it| is_proof_valid(genesis, it)),
        );
        for entry in control_entries(&entries).into_values() {
            views.add_operation(entry);
        }
        let control = views.control();
        let mut side: BTreeSet<_> = (0..entries.len()).collect();
        assert_eq!(
            control.dispute.is_none(),
            naive::read(&entries, &pasts, &side).is_consistent(),
            "seed {seed}"
        );
        if control.dispute.is_some() {
            disputes += 1;
            side.retain(|index| control.log.iter().any(|it| it.op == entries[*index].id));
            let reference = naive::read(&entries, &pasts, &side);
            assert!(reference.is_consistent(), "seed {seed}");
            assert_eq!(
                Summary::of_fold(&entries, control),
                Summary::of_reference(&reference),
                "seed {seed}"
            );
        }
    }
    assert!(disputes > 10, "only {disputes}");
}

/// Returns the names of all operations, in the order of their numbers. Serde lists them when it
/// meets an unknown one.
fn operation_names() -> Vec<String> {
    let message = serde_json::from_str::<ControlOp>("\"?\"").unwrap_err().to_string();
    let names: Vec<String> = message.split('`').skip(3).step_by(2).map(str::to_owned).collect();
    assert_eq!(names[0], "Genesis");
    names
}

#[test]
fn the_verifier_in_python_lists_every_operation() {
    let table = include_str!("../../../../tests/golden/verify.py")
        .lines()
        .skip_while(|it| *it != "OPERATIONS = {");
    let names: Vec<_> = table.skip(1).map_while(|it| it.split('"').nth(1)).collect();
    assert_eq!(names, operation_names());
}

#[test]
fn every_operation_takes_effect_in_the_compared_histories() {
    let names = operation_names();
    let mut missing = names.clone();
    let mut histories = (0..SEEDS).flat_map(|seed| HISTORIES.map(|it| it(seed)));
    while !missing.is_empty() {
        let Some(entries) = histories.next() else { panic!("never in effect: {missing:?}") };
        let all = control_entries(&entries);
        for line in fold(&entries).log.iter().filter(|it| it.reject_reason.is_none()) {
            let number = postcard::to_vec(&all[&line.op].body.op).unwrap()[0];
            missing.retain(|it| *it != names[usize::from(number)]);
        }
    }
}

/// How often each situation occurred in the histories.
#[derive(Default)]
struct Coverage(BTreeMap<&'static str, usize>);

impl Coverage {
    fn add(&mut self, situation: &'static str, count: usize) {
        *self.0.entry(situation).or_default() += count;
    }

    fn add_log(&mut self, control: &ControlState) {
        let effective = || control.log.iter().filter(|it| it.reject_reason.is_none());
        self.add("had effect", effective().count());
        // The first key is no change.
        self.add("changed keys", control.control_keys.len().saturating_sub(1));
        let is_renamed = |it: &&HistoryLine| matches!(it.what.kind, EventKind::Renamed { .. });
        self.add("renamed", effective().filter(is_renamed).count());
        for (situation, reason) in [
            ("author removed", RejectReason::AuthorRemoved),
            ("device revoked", RejectReason::DeviceRevoked),
            ("unaware of a removal", RejectReason::MemberRemoved),
            ("unaware that a review is removed", RejectReason::ReviewRemoved),
            ("overruled", RejectReason::Overruled),
            ("signed unasked", RejectReason::NotAsked),
        ] {
            let reasons = control.log.iter().filter_map(|it| it.reject_reason);
            self.add(situation, reasons.filter(|it| *it == reason).count());
        }
    }

    fn add_members(&mut self, control: &ControlState) {
        let members = || control.members.values();
        self.add("twelve members", usize::from(members().count() >= 12));
        self.add("removed", members().filter(|it| it.removed.is_some()).count());
        self.add("second devices", members().filter(|it| it.devices.len() > 1).count());
        self.add("relays", usize::from(control.direct_route.is_some()));
        self.add("former devices", control.former.len());
        self.add("other roles", control.role_histories.values().map(|it| it.later.len()).sum());
    }

    fn add_reviews(&mut self, control: &ControlState) {
        let reviews = || control.reviews.values();
        self.add("asked to sign", reviews().map(|it| it.asked_to_sign.len()).sum());
        self.add("signed", reviews().map(|it| it.all_signatures().count()).sum());
        self.add(
            "concurrent finishes",
            reviews().filter(|it| it.standing_finishes().len() > 1).count(),
        );
        self.add("open corrections", reviews().filter_map(|it| it.open_correction()).count());
        self.add("due dates", reviews().filter(|it| it.due.is_some()).count());
        self.add("removed reviews", reviews().filter(|it| it.removed.is_some()).count());
    }

    fn add_recoveries(&mut self, control: &ControlState) {
        let effective = || control.log.iter().filter(|it| it.reject_reason.is_none());
        let count = |is_kind: fn(&EventKind) -> bool| {
            effective().filter(|it| is_kind(&it.what.kind)).count()
        };
        self.add("suspended recoveries", control.suspended_recoveries.len());
        self.add("approved devices", count(|it| matches!(it, EventKind::ApprovedDevice(_))));
        self.add("marked devices", control.marks.len());
    }

    fn add_revocations(&mut self, mut entries: Vec<HistoryEntry>) {
        let has_effect = |control: &ControlState, entry: &HistoryEntry| {
            control.log.iter().any(|it| it.op == entry.id && it.reject_reason.is_none())
        };
        let control = fold(&entries);
        for entry in &mut entries {
            if let Operation::DecideWork(_, late, _) = &mut entry.operation {
                late.clear();
            }
        }
        let undecided = fold(&entries);
        let kept =
            entries.iter().filter(|it| has_effect(&control, it) && !has_effect(&undecided, it));
        self.add("accepted work", kept.count());
    }

    fn add_submissions(&mut self, control: &ControlState) {
        let lanes = || control.reviews.values().flat_map(|it| it.lanes.values());
        let submitted = lanes().filter(|it| !it.submissions.is_empty());
        let united = submitted.filter(|lane| lane.pinned.as_ref().is_some_and(|it| it.len() > 1));
        self.add("submitted on two devices", united.count());
    }
}

#[test]
fn every_situation_occurs_in_the_random_histories() {
    let mut coverage = Coverage::default();
    for seed in 0..2 * SEEDS {
        let control = fold(&history::random_history(seed));
        coverage.add_log(&control);
        coverage.add_members(&control);
        coverage.add_reviews(&control);
        let finished = fold(&history::submission_history(seed));
        coverage.add_reviews(&finished);
        coverage.add_submissions(&finished);
        coverage.add_revocations(history::revocation_history(seed));
        coverage.add_recoveries(&fold(&history::recovery_history(seed)));
    }
    for (situation, count) in coverage.0 {
        assert!(count > 10, "{situation}: only {count}");
    }
}

/// The result depends neither on the order in which operations arrive nor on operations that were
/// missing for a time.
#[test]
fn operations_that_arrive_late_change_nothing() {
    for seed in 0..SEEDS / 3 {
        let entries = history::random_history(seed);
        let all = control_entries(&entries);
        let mut received = all.clone();
        let mut random = history::RandomNumbers::new(seed);
        for _ in 0..4 {
            // Any but the first, which begins the workspace.
            received.remove(&entries[1 + random.below(entries.len() - 1)].id);
        }
        let incomplete = fold_history(workspace_id(&entries), &received, &is_proof_valid);
        assert_eq!(
            incomplete.log.len() + incomplete.waiting_count,
            received.len(),
            "seed {seed}: an operation is either read, or waits for a missing one"
        );
        received.extend(all);
        let complete = fold_history(workspace_id(&entries), &received, &is_proof_valid);
        assert_eq!(complete, fold(&entries), "seed {seed}");
    }
}
