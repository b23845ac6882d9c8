//! The edits that follow when another person gets questions: a first estimate asks all questions,
//! and a review that collects answers has a due date.
//!
//! **Invariant:** every [`Changeset`] and every invitation gets them here, so no intent or front
//! end can leave them out.

use std::collections::BTreeSet;

use muster_base::{
    ids::{NodeId, ReviewId},
    time::Date,
};
use muster_scoring::answer::setting::Setting;

use super::{Changeset, IntentContext};
use crate::{
    content::edit::{Edit, GuestEdit},
    snapshot::{Phase, Review, ReviewKind, Workspace},
};

/// Returns the due date of a review whose people are asked `today`: two weeks ahead.
pub fn usual_due_date(today: Date) -> Date {
    Date::of_days(today.days_since_epoch() + 14)
}

impl Changeset {
    /// Returns the edits that follow from an invitation for a new respondent with `dimensions`.
    pub(crate) fn for_newcomer(context: &IntentContext<'_>, dimensions: &[NodeId]) -> Self {
        let edits = edits_for(context, |it| asks_newcomer(context.workspace, it, dimensions));
        Self { implied: edits.len(), edits, ..Self::default() }
    }

    /// Returns the estimate that asks all questions from now on, although the user didn't request
    /// that.
    pub fn implied_continuation(&self) -> Option<ReviewId> {
        self.implied().find_map(|it| if let Edit::Set { review, .. } = it { *review } else { None })
    }

    /// Returns the due date that is set, although the user didn't request that.
    pub fn implied_due_date(&self) -> Option<Date> {
        self.implied().find_map(|it| if let Edit::SetDue { due, .. } = it { *due } else { None })
    }

    fn implied(&self) -> impl Iterator<Item = &Edit> {
        self.edits.iter().rev().take(self.implied)
    }
}

/// Returns the edits that follow from `edits`.
pub(super) fn implied_edits(context: &IntentContext<'_>, edits: &[Edit]) -> Vec<Edit> {
    let mut implied = edits_for(context, |review| {
        edits.iter().any(|it| asks_other(context.workspace, review, it))
    });
    implied.retain(|it| !edits.contains(it));
    implied
}

/// Returns whether `edit` gives questions of `review` to a person other than the user.
fn asks_other(workspace: &Workspace, review: &Review, edit: &Edit) -> bool {
    if let Edit::Guest(GuestEdit::Add { dimensions, .. }) = edit {
        asks_newcomer(workspace, review, dimensions)
    } else if let Edit::Guest(GuestEdit::AssignByName { review: id, .. }) = edit {
        *id == review.id
    } else if let Edit::Assign { review: id, member, add, .. } = edit {
        *id == review.id && Some(*member) != workspace.me && !add.is_empty()
    } else if let Edit::Set { review: Some(id), settings, .. } = edit {
        // A stored estimate may have colleagues already, who get the further questions.
        *id == review.id
            && settings.contains(&Setting::Baselines(BTreeSet::new()))
            && workspace.is_team_estimate(review)
    } else {
        false
    }
}

/// Returns whether a new person with `dimensions` has questions in `review`. One who only owns an
/// action has none.
fn asks_newcomer(workspace: &Workspace, review: &Review, dimensions: &[NodeId]) -> bool {
    let has_any = || {
        let framework = workspace.framework_of(review);
        framework.is_some_and(|framework| dimensions.iter().any(|it| framework.node(it).is_some()))
    };
    review.phase() == Phase::Collecting && (review.assignments.is_empty() || has_any())
}

fn edits_for(context: &IntentContext<'_>, gets_person: impl Fn(&Review) -> bool) -> Vec<Edit> {
    let workspace = context.workspace;
    let mut edits = Vec::new();
    for review in workspace.reviews.values() {
        if review.phase() == Phase::Finished || !gets_person(review) {
            continue;
        }
        if workspace.kind_of(review) == ReviewKind::Estimate {
            let settings = vec![Setting::Baselines(BTreeSet::new())];
            let assessment = review.assessment;
            edits.push(Edit::Set { assessment, review: Some(review.id), settings });
        }
        // A date that passed while the user worked alone was never meant for colleagues.
        let lacks_date = review.due.is_none_or(|due| due <= context.today && workspace.is_alone());
        // A review that is entered afterwards waits for no one.
        if lacks_date && review.phase() == Phase::Collecting && review.date.is_none() {
            edits
                .push(Edit::SetDue { review: review.id, due: Some(usual_due_date(context.today)) });
        }
    }
    edits
}
