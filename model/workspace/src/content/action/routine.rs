//! Routines: actions that repeat, with the days on which they were done.

use muster_base::{
    exact::Exact,
    ids::{ActionId, NodeId},
    time::Date,
};
use muster_scoring::framework::{Cadence, FigureUnit, Framework, RoutineFigure};
use serde::{Deserialize, Serialize};

use super::{Action, ActionEntry, ActionPlan, FollowUpKey, FollowUpValue, PlanError};

/// Longest interval of a routine, in months.
pub const MAX_MONTHS: u8 = 60;

/// The part of an action that makes it repeat.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Routine {
    /// Time from one completion to the next, from 1 to [`MAX_MONTHS`].
    pub months: u8,
    /// A copy from the pack, so that figures keep their meaning in another edition.
    pub figure: Option<RoutineFigure>,
}

impl Routine {
    /// Returns the routine for an activity of a pack, with its interval rounded to months.
    pub fn from_cadence(cadence: &Cadence) -> Self {
        let months = cadence.every_days.saturating_mul(12).saturating_add(182) / 365;
        let months = u8::try_from(months).unwrap_or(MAX_MONTHS).clamp(1, MAX_MONTHS);
        Self { months, figure: cadence.figure.clone() }
    }

    /// Returns the suggested first day of a routine that is added `today`. It may never have been
    /// done, so that is soon.
    pub fn first_day(today: Date) -> Date {
        today.plus_months(1).unwrap_or(today)
    }

    /// Returns the day on which it is due if it was last done on `day`.
    pub fn next_after(&self, day: Date) -> Date {
        day.plus_months(self.months.into()).unwrap_or(day)
    }

    pub(crate) fn check_figure(&self, value: &Exact) -> Result<(), PlanError> {
        let fits = match self.figure.as_ref().ok_or(PlanError::MeasuresNothing)?.unit {
            FigureUnit::Percent => *value <= Exact::whole(100),
            FigureUnit::Count => *value == value.rounded(0),
            FigureUnit::Minutes | FigureUnit::Hours => true,
        };
        if fits && !value.is_negative() { Ok(()) } else { Err(PlanError::BadFigure) }
    }
}

/// One time that a routine was done.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Completion {
    pub day: Date,
    pub figure: Option<Exact>,
}

impl Action {
    /// Returns whether its subject is `question`, or shares an activity of the pack with it.
    pub fn covers(&self, framework: &Framework, question: &NodeId) -> bool {
        let is_shared =
            |it: &Cadence| it.nodes.first() == self.node.as_ref() && it.nodes.contains(question);
        self.node.as_ref() == Some(question) || framework.pack().cadence.iter().any(is_shared)
    }
}

impl ActionPlan {
    /// Returns the routines that weren't stopped.
    pub fn routines(&self) -> impl Iterator<Item = &Action> {
        self.actions.values().filter(|it| it.routine.is_some() && !it.is_closed())
    }

    /// Returns the completions of `routine`, oldest first.
    pub fn completions(&self, routine: ActionId) -> Vec<Completion> {
        let read = |follow_up: (&FollowUpKey, &FollowUpValue)| {
            let (FollowUpKey::Completion(id, day), FollowUpValue::Completion { figure }) =
                follow_up
            else {
                return None;
            };
            (*id == routine).then(|| Completion { day: *day, figure: figure.clone() })
        };
        self.follow_ups.iter().filter_map(read).collect()
    }
}

/// Returns the activities of the pack for which `plan` has no routine.
pub fn offered_routines<'a>(
    framework: &'a Framework,
    plan: Option<&ActionPlan>,
) -> Vec<&'a Cadence> {
    let all = &framework.pack().cadence;
    let is_planned = |offer: &Cadence| {
        let subject = offer.nodes.first();
        let is_unique = all.iter().filter(|it| it.nodes.first() == subject).count() == 1;
        plan.into_iter().flat_map(ActionPlan::routines).any(|it| {
            (is_unique && it.node.as_ref() == subject)
                || offer.text.values().any(|text| *text == it.title)
        })
    };
    all.iter().filter(|it| !it.text.is_empty() && !is_planned(it)).collect()
}

/// Returns the fields of a routine for an activity of the pack, first `due` on that day.
pub fn routine_entries(framework: &Framework, cadence: &Cadence, due: Date) -> Vec<ActionEntry> {
    vec![
        ActionEntry::Title(framework.localized(&cadence.text).to_owned()),
        ActionEntry::Node(cadence.nodes.first().cloned()),
        ActionEntry::Due(Some(due)),
        ActionEntry::Routine(Some(Routine::from_cadence(cadence))),
    ]
}
