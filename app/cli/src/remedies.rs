//! Remedies that name a command. The sentence about a refusal or a caution is the same as in the window.

use muster_model::{intent::Caution, refusal::Refusal};

/// Returns the command that helps with `refusal`, if there is one.
#[expect(clippy::wildcard_enum_match_arm, reason = "most refusals need no command")]
pub(super) fn for_refusal(refusal: &Refusal) -> Option<&'static str> {
    Some(match refusal {
        Refusal::ReviewClosed => "`muster review open TITLE` opens the next one",
        Refusal::OnlyFacilitatorsPlan => {
            "To propose something, comment on the action: `muster action comment ACTION \"WORDS\"`"
        }
        // Assessments and reviews.

        // Answers and agreed answers.

        // Members, devices and invitations.

        // Targets, actions and exercises.
        _ => return None,
    })
}

/// Returns the command that resolves `caution`, if there is one, as a sentence with its full stop.
#[expect(clippy::wildcard_enum_match_arm, reason = "most cautions need no command")]
pub(super) fn for_caution(caution: &Caution) -> Option<&'static str> {
    Some(match caution {
        Caution::Clock(_) => "`muster doctor` compares the clock with the records.",
        // Assessments and reviews.

        // Answers and agreed answers.

        // Members, devices and invitations.

        // Targets, actions and exercises.
        _ => return None,
    })
}
