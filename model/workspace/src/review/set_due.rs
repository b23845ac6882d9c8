//! Moving or removing the due date of a review.

use muster_base::{ids::ReviewId, time::Date};

use crate::{
    content::edit::Edit,
    intent::{Caution, Changeset, Intent, IntentContext},
    rights::{Permission, refusal::Refusal},
};

/// Moves or removes the day by which answers are wanted.
///
/// # Errors
///
/// The refusals of [`Permission::SetDue`], such as [`Refusal::ReviewClosed`]. A day in the past is
/// only a caution.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SetDue {
    /// A review that isn't closed.
    pub review: ReviewId,
    /// The new due date; `None` removes it.
    pub due: Option<Date>,
}

impl Intent for SetDue {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let Self { review, due } = *self;
        context.workspace.may(Permission::SetDue(review))?;
        if context.workspace.review(review)?.due == due {
            return Ok(Changeset::default());
        }
        let past = due.filter(|it| *it < context.today).map(Caution::PastDue);
        Ok(Changeset::new(context, vec![Edit::SetDue { review, due }]).with_cautions(past))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        control::{
            ReviewState,
            op::{Role, Secrecy},
        },
        intent::tests::{REVIEW, TODAY, TestWorkspace},
    };

    #[test]
    fn a_past_day_is_a_caution_and_the_same_day_changes_nothing() {
        let it =
            TestWorkspace::new(Role::Facilitator).with_review(Secrecy::Blind, ReviewState::Open);
        let prepare = |due| it.prepare(&SetDue { review: REVIEW, due }).unwrap();
        let yesterday = Date::of_days(TODAY.days_since_epoch() - 1);
        assert_eq!(prepare(Some(yesterday)).cautions(), [Caution::PastDue(yesterday)]);
        assert_eq!(prepare(Some(*TODAY)).cautions(), []);
        assert!(prepare(None).is_empty());
    }

    #[test]
    fn respondents_and_closed_reviews_are_refused() {
        let prepare = |role, state| {
            let it = TestWorkspace::new(role).with_review(Secrecy::Blind, state);
            it.prepare(&SetDue { review: REVIEW, due: Some(*TODAY) })
        };
        let too_low = Refusal::RoleTooLow(Permission::SetDue(REVIEW));
        assert_eq!(prepare(Role::Respondent, ReviewState::Open), Err(too_low));
        assert_eq!(prepare(Role::Owner, ReviewState::Closed), Err(Refusal::ReviewClosed));
    }
}
