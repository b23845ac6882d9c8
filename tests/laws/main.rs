//! The laws of a true result, held against random series of reviews.
//!
//! 1. If nothing changed, no change is reported. Time alone never raises a rating.
//! 2. “Up”, “better” and “same” need like with like.
//! 3. No claim outranks a check.
//! 4. Every count, total and date is the same wherever it appears.
//! 5. Nothing is printed that no person said.
//! 6. Too few answers give no tier.
//! 7. Signed stays, and every output of a correction says that it is one.
//! 8. No deliverable says who answered what.
//! 9. The plan remembers, and has one total. “Was” is a figure that was signed or sent.
//! 10. No finding changes its state without a click, and no state of a finding changes a rating.
//! 11. The worst is on the page.
//! 12. A lower rating never gives a better page.
//! 13. No judgement of the lead or missing answer is a strength or progress.
//! 15. Nothing done after a signature changes the signed report. An output that differs from it says
//!     that it is an update.
//! 16. No check is lost or borrowed.
//! 17. Every subject that fell by a whole level is named or counted as rated lower.
//! 18. A person's sentence is printed whole or not at all, and no stock sentence describes the same
//!     thing beside it.
//!
//! Law 14, that no answer is recorded unless its person gave or confirmed it, is in
//! `acceptance/intake/confirmed_answers.rs` and `journeys/words_in_view.rs`.
//!
//! `series` plays each series on a replica, and notes all that it enters in a `ledger`. The laws
//! compare the outputs with that ledger. Of the product they trust only the scoring, which
//! `tests/conformance` checks, and the number of a finding. `record` plays two facilitators who are
//! often offline, for laws 9, 15 and 16. `climb` plays teams that follow
//! Muster's advice, and `steps` teams that follow its next step. `delivery` holds the promise to
//! deliver answers against routes that fail and return.
//!
//! `MUSTER_SERIES` sets the number of series, and `MUSTER_SEED` the first one.

#![cfg(test)]

mod climb;
mod continuation;
mod delivery;
mod engagement;
mod files;
mod imports;
mod judgement;
mod laws;
mod ledger;
mod list;
mod page;
mod paper;
mod rating_model;
mod record;
mod series;
mod statements;
mod steps;
mod words;
mod worst;

use std::{
    collections::BTreeSet,
    fmt::Write as _,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
};

use muster_formats::{ImportOptions, SourceFile, import_framework};
use muster_scoring::framework::{Framework, shipped_frameworks};
use muster_world::run_in_parallel;

use self::series::Series;

/// Number of series from which every kind of sentence and of step is expected to occur.
const FULL_RUN: usize = 500;

fn setting(name: &str) -> Option<usize> {
    Some(std::env::var(name).ok()?.parse().expect("a number"))
}

fn imported_pack() -> Arc<Framework> {
    let mut list = "ID,Category,Question\n".to_owned();
    for number in 0..12 {
        let area = ["Doors", "Keys", "Visitors"][number / 4];
        writeln!(list, "Q{number},{area},Is rule {number} followed?").unwrap();
    }
    let file = SourceFile { path: "house.csv", bytes: list.as_bytes() };
    Arc::new(import_framework(&file, &ImportOptions::default()).unwrap().framework)
}

/// Returns every pack, and then the smaller ones again, so that each takes a similar share of the
/// time.
fn packs() -> Vec<Arc<Framework>> {
    let mut all: Vec<_> = shipped_frameworks().into_iter().chain([imported_pack()]).collect();
    let again = all.iter().flat_map(|it| vec![Arc::clone(it); (300 / it.questions().len()).min(6)]);
    all.extend(again.collect::<Vec<_>>());
    all
}

/// Plays the series that the settings ask for. Returns the kinds of steps that occurred, if it is a
/// full run.
fn play_all(play: fn(usize, Arc<Framework>) -> BTreeSet<String>) -> Option<BTreeSet<String>> {
    let packs = &packs();
    let first = setting("MUSTER_SEED").unwrap_or(0);
    let count = setting("MUSTER_SERIES").unwrap_or(shipped_frameworks().len() + 1);
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let play_share = |thread: usize| {
        move || {
            let seeds = (first + thread..first + count).step_by(threads);
            let outcomes = seeds.map(|seed| {
                let pack = &packs[seed % packs.len()];
                catch_unwind(AssertUnwindSafe(|| play(seed, Arc::clone(pack))))
                    .map_err(|_panic| format!("MUSTER_SEED={seed}, with {}", pack.pack().id))
            });
            outcomes.collect::<Vec<_>>()
        }
    };
    let outcomes = run_in_parallel((0..threads).map(play_share)).into_iter().flatten();
    let mut kinds = BTreeSet::new();
    let mut failed = Vec::new();
    for outcome in outcomes {
        match outcome {
            Ok(occurred) => kinds.extend(occurred),
            Err(series) => failed.push(series),
        }
    }
    assert!(failed.is_empty(), "{failed:#?}");
    (count >= FULL_RUN).then_some(kinds)
}

#[test]
fn the_laws_hold_for_random_series_of_reviews() {
    let kinds = play_all(|seed, pack| Series::new(seed, pack).play());
    assert!(
        kinds.as_ref().is_none_or(|it| it.len() == statements::KINDS + series::STEPS),
        "only these occurred: {kinds:?}"
    );
}

#[test]
fn signed_reports_and_checks_survive_two_facilitators_offline() {
    let kinds = play_all(record::play);
    assert!(
        kinds.as_ref().is_none_or(|it| it.len() == record::STEPS),
        "only these occurred: {kinds:?}"
    );
}
