//! The laws of a true result, held against random series of reviews.
//!
//! 1. If nothing changed, no change is reported. Time alone never raises a rating.
//!    `nothing_changed_so_nothing_is_reported`, `time_alone_raises_no_rating`.
//! 2. “Up”, “better” and “same” need like with like. `a_change_has_its_cause`,
//!    `only_progress_is_called_progress`.
//! 3. No claim outranks a check. `what_was_seen_outranks_claims`,
//!    `proposals_are_the_failures_and_the_worst_gaps`.
//! 4. Every count, total and date is the same wherever it appears. `the_plan_has_the_same_figures`,
//!    `home_has_the_same_figures`, `have_the_same_figures`, `the_page_does_not_contradict_itself`,
//!    `every_count_has_its_whole`, `is_true`.
//! 5. Nothing is printed that no person said. `no_one_is_told_what_no_one_said`,
//!    `fixes_are_counted_and_have_no_day`.
//! 6. Too few answers give no tier. `too_few_answers_give_no_tier`.
//! 7. Signed stays, and every output of a correction says that it is one. `signed_stays_as_signed`,
//!    `the_signed_version_has_its_own_list`, `the_first_version_never_ages`, `name_a_correction`.
//! 8. No deliverable says who answered what. `no_deliverable_says_who_answered_what`.
//! 9. The plan remembers, and has one total. “Was” is a figure that was signed or sent.
//!    `the_plan_remembers`, `dates_and_costs_are_those_entered`, `no_signed_finding_vanishes`.
//! 10. No finding changes its state without a click, and no state of a finding changes a rating.
//!     `no_finding_changes_without_a_click`, `no_finding_changes_a_rating`.
//! 11. The worst is on the page. `proposals_are_the_failures_and_the_worst_gaps`,
//!     `gaps_without_a_row_are_counted`, `name_the_worst`,
//!     `the_worst_comes_first_in_each_of_three_reviews`.
//! 12. A lower rating never gives a better page. `a_lower_rating_gives_no_better_page`,
//!     `a_finding_has_the_severity_of_its_gap`.
//! 13. No judgement of the lead or missing answer is a strength or progress.
//!     `a_judgement_is_no_strength_or_progress`, `silence_fixes_nothing`,
//!     `a_rise_by_other_people_is_no_change`.
//! 15. Nothing done after a signature changes the signed report. An output that differs from it
//!     says that it is an update. `reprint`, `save_update`, `no_signed_finding_vanishes`.
//! 16. No check is lost or borrowed. `no_check_is_lost_or_borrowed`.
//! 17. Every subject that fell by a whole level is named or counted as rated lower.
//!     `every_fall_is_named_or_counted`, `name_the_worst`.
//! 18. A person's sentence is printed whole or not at all, and no stock sentence describes the same
//!     thing beside it. `no_sentence_is_cut`, `no_stock_sentence_stands_beside_her_words`.
//!
//! Laws 7 and 8 apply to every sentence of the brief. Every kind of sentence that Muster writes to a
//! file needs a test.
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
