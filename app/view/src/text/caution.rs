//! Sentences about the cautions of a plan. The window shows them in a dialog, and the command line as a question.

mod members;

use muster_model::{intent::Caution, workspace::Workspace};

use super::{advice::Advice, i18n::tr, labels, remarks};

/// Describes a caution. The headline has no full stop. The remedy names the consequence or the alternative, in words
/// that fit both front ends, and may be empty.
pub fn describe_caution(workspace: &Workspace, caution: &Caution) -> Advice {
    match caution {
        Caution::Clock(doubt) => {
            Advice::new(remarks::describe_clock(*doubt), tr!("explain-clock-remedy"))
        }
        Caution::PastDue(day) => {
            Advice::new(tr!("caution-past-due", day = labels::format_day(*day)), "")
        } // Assessments and reviews.

        // Answers and agreed answers.

        // Members, devices and invitations.
        Caution::NewOwner(member) => members::new_owner(workspace, *member),
        Caution::StepDown => Advice::new(tr!("caution-step-down"), tr!("caution-step-down-means")),
        Caution::NewRecoveryCode => {
            Advice::new(tr!("caution-new-code"), tr!("caution-new-code-means"))
        }
        Caution::SeniorOwner(member) => members::senior_owner(workspace, *member),
        Caution::Removal(member) => members::removal(workspace, *member),
        Caution::AnswersStay { member, .. } => members::answers_stay(workspace, *member),
        Caution::AnswersExcluded(member) => members::answers_excluded(workspace, *member),
        Caution::OnlyKeyHolder { member, review } => {
            members::only_key_holder(workspace, *member, *review)
        }
        Caution::Revocation(device) => members::revocation(workspace, *device),
        Caution::ThisDevice => Advice::new(tr!("caution-this-device"), ""),
        Caution::LastDevice(member) => members::last_device(workspace, *member),
        Caution::UnverifiedDevice(device) => members::unverified_device(workspace, *device),
        // Targets, actions and exercises.
    }
}
