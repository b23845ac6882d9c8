//! Sentences about the cautions of a plan. The window shows them in a dialog, and the command line as a question.

use muster_model::{intent::Caution, workspace::Workspace};

use super::{advice::Advice, i18n::tr, labels, remarks};

/// Describes a caution. The headline has no full stop. The remedy names the consequence or the alternative, in words
/// that fit both front ends, and may be empty.
pub fn describe_caution(_workspace: &Workspace, caution: &Caution) -> Advice {
    match caution {
        Caution::Clock(doubt) => {
            Advice::new(remarks::describe_clock(*doubt), tr!("explain-clock-remedy"))
        }
        Caution::PastDue(day) => {
            Advice::new(tr!("caution-past-due", day = labels::format_day(*day)), "")
        } // Assessments and reviews.

          // Answers and agreed answers.

          // Members, devices and invitations.

          // Targets, actions and exercises.
    }
}
