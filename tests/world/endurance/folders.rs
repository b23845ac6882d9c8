//! Runs of the simulated team with an unreliable shared folder.
//!
//! `MUSTER_SEEDS=N` sets the number of runs, `MUSTER_SEED=S` the first seed, and `MUSTER_STEPS` the
//! number of events.

use muster_world::folder_simulation::run_folder_seeds;

use super::simulation::setting;

/// With this seed, a removal brings an owner's device as many operations and keys as it takes keys
/// away.
#[test]
fn files_that_waited_for_a_key_are_read_after_a_removal() {
    run_folder_seeds(1992..1993, 60);
}

#[test]
#[expect(clippy::print_stdout, reason = "the summary shows how much was tested")]
fn a_team_converges_through_an_unreliable_folder() {
    let first = setting("MUSTER_SEED", 1);
    let seed_count = setting("MUSTER_SEEDS", 6);
    let steps = usize::try_from(setting("MUSTER_STEPS", 60)).unwrap();
    let summary = run_folder_seeds(first..first + seed_count, steps).0;
    println!("{seed_count} seeds, {steps} steps: {summary:?}");
    assert!(seed_count < 6 || summary.contains_key("people who joined"));
    // With fewer seeds, the rare cases may be missing by chance.
    let is_complete = summary.len() == 8 && summary.values().all(|it| *it > 0);
    assert!(seed_count < 200 || is_complete, "a case never occurred");
}
