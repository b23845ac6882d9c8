//! Runs of the random simulation: nothing is lost, no sealed or forged content is shown, and all
//! devices show the same in the end.
//!
//! `MUSTER_SEEDS=N` sets the number of scenarios, `MUSTER_SEED=S` the first seed, and
//! `MUSTER_DEVICES` and `MUSTER_STEPS` the numbers of devices and steps.

use muster_world::simulation::{Scenario, run_scenario, run_seeds};

/// Returns the number in the environment variable `name`.
pub(super) fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).ok().and_then(|it| it.parse().ok()).unwrap_or(default)
}

#[test]
#[expect(clippy::print_stdout, reason = "the summary shows how much was tested")]
fn every_scenario_converges_without_losing_data() {
    let first = setting("MUSTER_SEED", 1);
    let seed_count = setting("MUSTER_SEEDS", 32);
    let devices = usize::try_from(setting("MUSTER_DEVICES", 5)).unwrap();
    let steps = usize::try_from(setting("MUSTER_STEPS", 40)).unwrap();
    let summary = run_seeds(first..first + seed_count, devices, steps);
    println!(
        "{seed_count} seeds, {steps} steps, {} devices, {} of them removed, {} texts erased: {} messages, {} bytes, {} envelopes, \
 {} of them forged, {} disk errors, {} answers found again, {} of them by guests, {} edits sealed later, {} texts merged; at most {} MiB of memory",
        summary.devices,
        summary.removed,
        summary.erased_texts,
        summary.messages,
        summary.bytes,
        summary.envelopes,
        summary.attacks,
        summary.failures,
        summary.answers,
        summary.guest_answers,
        summary.sealed_later,
        summary.merged_texts,
        peak_mib().unwrap_or(0),
    );
    // With fewer seeds, attacks and disk errors may be missing by chance.
    let is_common = |it: usize| seed_count < 20 || it > 20;
    assert!(is_common(summary.attacks), "no forged envelopes");
    assert!(is_common(summary.failures), "no disk errors");
    assert!(is_common(summary.answers), "no answers were checked");
    assert!(is_common(summary.sealed_later), "no edits waited");
    assert!(seed_count < 20 || summary.guest_answers > 0, "no answers of guests were checked");
    assert!(seed_count < 20 || summary.erased_texts > 0, "no free text was erased");
    assert!(seed_count < 20 || steps < 200 || summary.merged_texts > 0, "no texts were merged");
    // With few devices, other tests in the same process need more memory than this one.
    let max_mib = BASE_MIB + MIB_PER_DEVICE * setting("MUSTER_DEVICES", 5);
    let fits = devices < 100 || peak_mib().is_none_or(|it| it <= max_mib);
    assert!(fits, "more memory than {max_mib} MiB was needed");
}

#[test]
fn a_seed_determines_the_history_byte_by_byte() {
    let summary = |seed| run_scenario(&Scenario::generate(seed, 5, 60)).unwrap();
    assert_eq!(summary(7), summary(7));
    assert_ne!(summary(7).trace, summary(8).trace);
}

/// Memory of the program that doesn't depend on the number of devices.
const BASE_MIB: u64 = 600;
/// Memory for each device.
const MIB_PER_DEVICE: u64 = 12;

/// Returns the peak memory of this process in MiB, if the system reports it.
fn peak_mib() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|it| it.strip_prefix("VmHWM:"))?;
    let kib: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    Some(kib / 1024)
}
