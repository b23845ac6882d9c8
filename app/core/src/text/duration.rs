//! The number of a person's questions and the time that they need. Every page and message takes
//! both from here.

use std::fmt;

use muster_model::snapshot::progress::{estimate_seconds, required_questions};
use muster_scoring::framework::{Framework, Node};

use crate::text::i18n::{self, tr};

/// The work of answering, displayed as `8 questions · about 10 minutes`. Optional questions aren't
/// part of it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Workload {
    pub questions: usize,
    /// The estimate, rounded to five minutes below an hour, and to half hours from there.
    pub minutes: usize,
}

impl Workload {
    /// Estimates the work of a person who is asked `questions`.
    pub fn new(framework: &Framework, questions: &[&Node]) -> Self {
        let required = required_questions(framework, questions);
        let minutes = match estimate_seconds(framework, questions).div_ceil(60) {
            0 => 0,
            it @ 1..60 => ((it + 2) / 5).max(1) * 5,
            it => (it + 15) / 30 * 30,
        };
        Self { questions: required.len(), minutes }
    }

    /// Returns the time in words: `about 10 minutes`.
    pub fn time(self) -> String {
        match self.minutes {
            n @ ..60 => tr!("frameworks-minutes", n = n),
            60 => tr!("frameworks-hour", n = self.hours()),
            _ => tr!("frameworks-hours", n = self.hours()),
        }
    }

    /// Returns the time for a table: `10 min`. It is empty without questions.
    pub fn short_time(self) -> String {
        match self.minutes {
            0 => String::new(),
            n @ 1..60 => tr!("questions-minutes", n = n),
            _ => tr!("questions-hours", n = self.hours()),
        }
    }

    fn hours(self) -> String {
        let half = if self.minutes.is_multiple_of(60) { "" } else { ".5" };
        i18n::format_decimal(&format!("{}{half}", self.minutes / 60))
    }
}

impl fmt::Display for Workload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.questions == 0 {
            return f.write_str(tr!("questions-none"));
        }
        write!(f, "{} · {}", tr!("questions-count", n = self.questions), self.time())
    }
}

/// Returns the time for `questions` in words: `about 10 minutes`.
pub fn describe(framework: &Framework, questions: &[&Node]) -> String {
    Workload::new(framework, questions).time()
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_framework;

    use super::*;

    #[test]
    fn durations_are_rounded() {
        let framework = shipped_framework("nist-csf-2.0").unwrap();
        let times = [1, 8, 9, 46, 70].map(|n| describe(&framework, &framework.questions()[..n]));
        assert_eq!(
            times,
            ["5 minutes", "10 minutes", "10 minutes", "1 hour", "1.5 hours"]
                .map(|it| format!("about {it}"))
        );
    }

    #[test]
    fn the_first_button_promises_the_estimated_time() {
        let framework = shipped_framework("five-dimensions").unwrap();
        let questions = required_questions(&framework, &framework.questions());
        for locale in [i18n::Locale::English, i18n::Locale::German] {
            i18n::with_locale(locale, || {
                assert!(tr!("welcome-start").ends_with(&describe(&framework, &questions[..16])));
            });
        }
    }

    #[test]
    fn the_estimated_duration_matches_the_one_in_the_purpose_of_each_framework() {
        // Minutes for all questions, as the purpose of the framework states them.
        let stated_minutes = [
            ("cisa-secure-by-design", 56..=60),
            ("cmmc-2-l1", 60..=120),
            ("cncf-cloud-native", 90..=98),
            ("five-dimensions", 51..=51),
            ("iso-27001-2022", 180..=180),
            ("it-security", 60..=60),
            ("nis2", 60..=60),
            ("nist-csf-2.0", 180..=240),
            ("owasp-samm-2", 90..=90),
            ("security-engineering", 90..=90),
            ("c2m2-2", 600..=600),
        ];
        for (id, stated) in stated_minutes {
            let framework = shipped_framework(id).unwrap();
            let minutes = Workload::new(&framework, &framework.questions()).minutes;
            // Purposes state round figures, most of them generous.
            let is_near = 3 * minutes <= 4 * stated.end() && 8 * minutes >= 5 * stated.start();
            assert!(is_near, "{id}: {minutes} minutes, but {stated:?} stated");
        }
    }
}
