//! Compares a device's clock with the times in the workspace, before a step that can't be undone.
//!
//! Times never decide the order of operations. But evidence is judged on the day of the reveal, and
//! reports show the days of signatures, so a wrong clock leaves a lasting mark.

use muster_base::time::{Date, Timestamp};

use crate::{
    content::{edit::Edit, free_text::FreeTextEdit},
    snapshot::{Phase, Review, Workspace},
};

/// Longest pause in days that raises no doubt: well above half a year, and below a clock that is
/// set to the next year.
const MAX_PAUSE: i64 = 300;
/// Number of days by which the next review may be overdue without raising a doubt.
const MAX_DELAY: i64 = 90;
/// Number of days by which a clock may be behind the history without raising a doubt.
const MAX_BEHIND: i64 = 7;

/// A clock that is far from the history. The clock that wrote the history may be the wrong one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClockDoubt {
    /// Day according to the clock, in UTC.
    pub today: Date,
    /// Day of the latest change that follows the earlier ones without a long pause, in UTC.
    pub recorded: Date,
}

impl Workspace {
    /// Returns a doubt about the clock if `edit` can't be undone and `now` is far from the history.
    pub fn clock_doubt_before(&self, edit: &Edit, now: Timestamp) -> Option<ClockDoubt> {
        if let Edit::Reveal(review)
        | Edit::CloseReview(review)
        | Edit::AcceptLate { review, .. }
        | Edit::SignOff { review, .. }
        | Edit::Finish { review, .. } = edit
        {
            return self.doubt_in_review(self.reviews.get(review)?, now);
        }
        let is_irreversible = matches!(
            edit,
            Edit::FreeText(FreeTextEdit::Erase(_) | FreeTextEdit::EraseNotes(_))
                | Edit::Remove(_)
                | Edit::RemoveWithAnswers(_)
                | Edit::RevokeDevice(_)
        );
        if is_irreversible { self.clock_doubt(now) } else { None }
    }

    /// Returns a doubt about the clock if `now` is far from the history of the running review, or
    /// else from the last event.
    pub fn clock_doubt(&self, now: Timestamp) -> Option<ClockDoubt> {
        if let Some(review) = self.current_review().filter(|it| it.phase() != Phase::Finished) {
            return self.doubt_in_review(review, now);
        }
        // A yearly review follows a longer pause.
        let next = self.current_review().and_then(|it| self.next_review(it, now.date()));
        let is_expected = |doubt: &ClockDoubt| {
            doubt.recorded < doubt.today && next.is_some_and(|it| it.days >= -MAX_DELAY)
        };
        compare_days(now.date(), self.events.last()?.at.date()).filter(|it| !is_expected(it))
    }

    fn doubt_in_review(&self, review: &Review, now: Timestamp) -> Option<ClockDoubt> {
        let answers = review.lanes.values().flat_map(|it| it.answers.values()).map(|it| it.now.at);
        let days = self.events.iter().map(|it| it.at).chain(answers).map(Timestamp::date);
        let corrected = review.corrections.last().map(|it| it.at);
        let start = corrected.or(review.revealed).unwrap_or(review.opened).date();
        // An answer from a clock that is far ahead moves the day on which evidence is judged.
        let judged = compare_days(now.date(), review.as_of).filter(|it| it.today < it.recorded);
        compare_days(now.date(), last_connected_day(start, days.collect())).or(judged)
    }
}

/// Returns the last of `days` that is reached from `start` without a long pause.
///
/// The latest day alone wouldn't do: a device with a wrong clock may have written changes just
/// before the step.
fn last_connected_day(start: Date, mut days: Vec<Date>) -> Date {
    days.sort_unstable();
    days.into_iter().fold(start, |last, day| {
        if days_between(last, day) <= MAX_PAUSE { last.max(day) } else { last }
    })
}

fn compare_days(today: Date, recorded: Date) -> Option<ClockDoubt> {
    let is_near = (-MAX_BEHIND..=MAX_PAUSE).contains(&days_between(recorded, today));
    (!is_near).then_some(ClockDoubt { today, recorded })
}

fn days_between(earlier: Date, later: Date) -> i64 {
    later.days_since_epoch().saturating_sub(earlier.days_since_epoch())
}
