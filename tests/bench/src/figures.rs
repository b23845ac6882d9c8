//! Measured values, their medians and their printed form.

use std::{collections::BTreeMap, fs, time::Instant};

/// The results of one run by name: milliseconds, megabytes or counts.
pub type Figures = BTreeMap<String, f64>;

pub fn figures<const N: usize>(values: [(&str, f64); N]) -> Figures {
    values.map(|(name, value)| (name.to_owned(), value)).into()
}

/// Returns the medians of several runs for each of `inputs`. The inputs take turns, so that a
/// disturbance hits all of them.
pub fn medians<T, const N: usize>(
    runs: usize,
    inputs: &[T; N],
    run: impl Fn(&T) -> Figures,
) -> [Figures; N] {
    let rounds: Vec<[Figures; N]> = (0..runs).map(|_| inputs.each_ref().map(&run)).collect();
    std::array::from_fn(|input| {
        let median = |name| percentile(50, rounds.iter().map(|it| it[input][name]).collect());
        rounds[0][input].keys().map(|name| (name.clone(), median(name))).collect()
    })
}

/// Returns the value that `percent` of all values don't exceed.
pub fn percentile(percent: usize, mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[(values.len() * percent).div_ceil(100) - 1]
}

pub fn millis_since(start: Instant) -> f64 {
    start.elapsed().as_secs_f64() * 1e3
}

/// Returns the most memory that a process has had so far, in megabytes.
pub fn peak_memory(process: u32) -> f64 {
    let status = fs::read_to_string(format!("/proc/{process}/status")).expect("this is Linux");
    let kilobytes = status.split_whitespace().skip_while(|it| *it != "VmHWM:").nth(1).unwrap();
    kilobytes.parse::<f64>().unwrap() * 1024.0 / 1e6
}

/// Formats `value`, in bold if it is above `limit`.
pub fn format_figure(value: f64, limit: Option<f64>) -> String {
    let places = usize::from(value < 20.0 && value.fract() != 0.0);
    mark_excess(format!("{value:.places$}"), value, limit)
}

pub fn format_ratio(ratio: f64, limit: Option<f64>) -> String {
    mark_excess(format!("{ratio:.2} ×"), ratio, limit)
}

fn mark_excess(text: String, value: f64, limit: Option<f64>) -> String {
    if limit.is_some_and(|it| value > it) { format!("**{text}**") } else { text }
}
