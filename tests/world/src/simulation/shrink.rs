//! Reduction of a failing scenario to few steps.

use super::{Scenario, run_scenario};

/// Most scenarios that are tried.
const MAX_TRIALS: usize = 150;

/// Removes steps, many first, then fewer, as long as the scenario fails in the same way. Returns
/// the shortest scenario and its error.
pub fn shrink(scenario: &Scenario, original_error: &str) -> (Scenario, String) {
    let mut best = scenario.clone();
    let mut best_error = original_error.to_owned();
    let mut removed_count = best.steps.len() / 2;
    let mut trials = 0;
    while removed_count > 0 {
        let mut from = 0;
        while from < best.steps.len() && trials < MAX_TRIALS {
            trials += 1;
            let kept = best.steps.iter().enumerate();
            let kept = kept.filter(|(index, _)| *index < from || *index >= from + removed_count);
            let steps = kept.map(|(_, it)| it.clone()).collect();
            let shorter = Scenario { steps, ..best.clone() };
            match run_scenario(&shorter) {
                Err(error)
                    if words_without_names(&error) == words_without_names(original_error) =>
                {
                    best = shorter;
                    best_error = error;
                }
                Ok(_) | Err(_) => from += removed_count,
            }
        }
        removed_count /= 2;
    }
    (best, best_error)
}

/// Returns the words of an error without names and numbers.
fn words_without_names(error: &str) -> Vec<&str> {
    let head = error.split(':').next().unwrap_or_default();
    let is_name = |word: &&str| *word == "ana" || word.contains(|it: char| it.is_ascii_digit());
    head.split_whitespace().filter(|it| !is_name(it)).collect()
}
