//! Runs of the stories in which an owner loses their rights. `MUSTER_SEEDS=N` sets their number,
//! and `MUSTER_SEED=S` the first seed.

use muster_world::removal_simulation::{Cases, run_story};

use super::simulation::setting;

/// In these stories the loser revokes their own rights from an old copy, or the attackers' side
/// splits.
#[test]
fn stories_that_once_failed() {
    for seed in [189, 226, 347, 478, 569, 717, 727, 1294] {
        run_story(seed, &mut Cases::new());
    }
}

#[test]
#[expect(clippy::print_stdout, reason = "the summary shows how much was tested")]
fn a_removal_stays_and_late_work_is_kept() {
    let first = setting("MUSTER_SEED", 1);
    let count = setting("MUSTER_SEEDS", 8);
    let mut cases = Cases::new();
    (first..first + count).for_each(|it| run_story(it, &mut cases));
    println!("{count} seeds: {cases:?}");
    // With fewer seeds, the rare cases may be missing by chance.
    assert!(count < 100 || cases.values().all(|it| *it > 0), "a case never occurred");
}
