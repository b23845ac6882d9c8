//! Estimate of the time that one person needs to answer questions.

use muster_model::{
    framework::{Framework, Node},
    ids::OptionId,
};

use super::{
    i18n::{self, tr},
    labels,
};

/// Estimate of the minutes that one person needs to choose a level: at least and at most.
const LEVEL_MINUTES: (usize, usize) = (1, 2);
/// Estimate of the minutes that one person needs to check whether a requirement is met: at least and at most.
const CHECK_MINUTES: (usize, usize) = (4, 6);

/// Returns the time for `questions` in words: `about 10 to 20 minutes`.
pub fn describe(framework: &Framework, questions: &[&Node]) -> String {
    let (low, high) = answering_minutes(framework, questions);
    describe_duration(low, high)
}

/// Returns the minutes that one person needs for `questions`: at least and at most.
fn answering_minutes(framework: &Framework, questions: &[&Node]) -> (usize, usize) {
    let (mut least, mut most) = (0, 0);
    for question in questions {
        let (low, high) = question_minutes(framework, question);
        least += low;
        most += high;
    }
    (least, most)
}

/// Returns the minutes for one question. A question with two levels that only say whether a requirement is met takes
/// longer: the requirement has to be checked.
fn question_minutes(framework: &Framework, question: &Node) -> (usize, usize) {
    let scale = framework.scale_of(question);
    let is_check = scale.is_some_and(|scale| {
        let levels = labels::scale_levels(scale);
        let says_if_met = |it: &&OptionId| scale.option(it).is_some_and(|it| it.met.is_some());
        levels.len() == 2 && levels.iter().all(says_if_met)
    });
    if is_check { CHECK_MINUTES } else { LEVEL_MINUTES }
}

/// Returns a rounded duration from `low` to `high` minutes: `about 1.5 to 3 hours`.
fn describe_duration(low: usize, high: usize) -> String {
    match (rough_duration(low), rough_duration(high)) {
        (RoughDuration::Minutes(low), RoughDuration::Minutes(high)) if low == high => {
            tr!("frameworks-minutes", n = high)
        }
        (RoughDuration::Minutes(low), RoughDuration::Minutes(high)) => {
            tr!("frameworks-minutes-range", low = low, high = high)
        }
        (RoughDuration::Minutes(low), RoughDuration::Hours(high)) if high == "1" => {
            tr!("frameworks-minutes-to-hour", low = low, high = high)
        }
        (RoughDuration::Minutes(low), RoughDuration::Hours(high)) => {
            tr!("frameworks-minutes-to-hours", low = low, high = high)
        }
        (RoughDuration::Hours(low), RoughDuration::Hours(high)) if low != high => {
            tr!("frameworks-hours-range", low = low, high = high)
        }
        (RoughDuration::Hours(it), _) if it == "1" => tr!("frameworks-hour", n = it),
        (RoughDuration::Hours(it), _) => tr!("frameworks-hours", n = it),
    }
}

/// Rounds a duration: to five minutes below an hour, to half hours below four hours, else to hours.
fn rough_duration(minutes: usize) -> RoughDuration {
    match minutes {
        0..=55 => RoughDuration::Minutes(minutes.div_ceil(5).max(1) * 5),
        56..=75 => RoughDuration::Hours("1".to_owned()),
        76..=240 => {
            let halves = (minutes + 15) / 30;
            let half = if halves % 2 == 1 { ".5" } else { "" };
            RoughDuration::Hours(i18n::format_decimal(&format!("{}{half}", halves / 2)))
        }
        _ => RoughDuration::Hours(((minutes + 30) / 60).to_string()),
    }
}

/// A rounded duration.
enum RoughDuration {
    Minutes(usize),
    /// Hours as text, such as `1.5`.
    Hours(String),
}

#[cfg(test)]
mod tests {
    use muster_model::framework::shipped_framework;

    use super::*;

    #[test]
    fn durations_are_rounded() {
        let descriptions = [(1, 2), (8, 16), (30, 60), (51, 102), (93, 186), (68, 102), (356, 712)]
            .map(|(low, high)| describe_duration(low, high));
        assert_eq!(
            descriptions,
            [
                "about 5 minutes",
                "about 10 to 20 minutes",
                "about 30 minutes to 1 hour",
                "about 55 minutes to 1.5 hours",
                "about 1.5 to 3 hours",
                "about 1 to 1.5 hours",
                "about 6 to 12 hours",
            ]
        );
    }

    #[test]
    fn the_estimated_duration_matches_the_one_in_the_purpose_of_each_framework() {
        // Minutes for all questions, as the purpose of the framework states them.
        let stated_minutes = [
            ("cisa-secure-by-design", 56..=60),
            ("cmmc-2-l1", 60..=120),
            ("cncf-cloud-native", 90..=98),
            ("five-dimensions", 51..=51),
            ("iso-27001-2022", 150..=150),
            ("it-security", 60..=60),
            ("nis2", 60..=60),
            ("nist-csf-2.0", 180..=240),
            ("owasp-samm-2", 90..=90),
            ("security-engineering", 90..=90),
            ("c2m2-2", 600..=600),
        ];
        for (id, stated) in stated_minutes {
            let framework = shipped_framework(id).unwrap();
            let (low, high) = answering_minutes(&framework, &framework.questions());
            // A purpose may say “an hour” for fifty minutes.
            let overlaps = low <= *stated.end() && high + 10 >= *stated.start();
            assert!(overlaps, "{id}: {low} to {high} minutes, but {stated:?} stated");
        }
    }
}
