//! Cautions: consequences of a plan that the user has to accept before it is written.

use crate::{
    clock_check::ClockDoubt,
    ids::{DeviceId, MemberId, ReviewId},
    time::Date,
};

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
    /// The member becomes an owner, and can then remove every other member.
    NewOwner(MemberId),
    /// The user gives up ownership, and can't take it back.
    StepDown,
    /// Another owner loses the role, so the recovery code is replaced.
    NewRecoveryCode,
    /// This owner joined before the user. Of two owners who remove or demote each other concurrently, that one prevails.
    SeniorOwner(MemberId),
    /// The member, who may be the user, is removed with all devices.
    Removal(MemberId),
    /// The answers of a removed member go on counting, as far as they have arrived.
    AnswersStay {
        /// The member who is removed.
        member: MemberId,
        /// Whether the user could take the answers out instead.
        can_exclude: bool,
    },
    /// The answers of this member stop counting in the reviews that are neither signed nor closed.
    AnswersExcluded(MemberId),
    /// Only the devices that are removed can open answers in a strict review.
    OnlyKeyHolder {
        /// Author of the answers.
        member: MemberId,
        /// The review in which they were submitted.
        review: ReviewId,
    },
    /// The device is revoked for good.
    Revocation(DeviceId),
    /// The revoked device is the one in use.
    ThisDevice,
    /// The revoked device is the last one of this member.
    LastDevice(MemberId),
    /// The device is approved, which is safe only if its verification words were compared.
    UnverifiedDevice(DeviceId),
    // Targets, actions and exercises.
}
