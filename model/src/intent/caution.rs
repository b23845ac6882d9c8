//! Cautions: consequences of a plan that the user has to accept before it is written.

use crate::{clock_check::ClockDoubt, time::Date};

/// A consequence that the user may not expect. It is a line in a dialog of the window, and exit code 3 of a command
/// without `--yes`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Caution {
    /// The step can't be undone, and the clock is far from the records.
    Clock(ClockDoubt),
    /// The due date has passed.
    PastDue(Date),
    // Assessments and reviews.

    // Answers and agreed answers.

    // Members, devices and invitations.

    // Targets, actions and exercises.
}
