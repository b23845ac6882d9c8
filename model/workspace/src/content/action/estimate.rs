//! The first date and cost of an action, against which delays and overruns show.

use muster_base::{ids::ActionId, money::Money, time::Date};
use serde::{Deserialize, Serialize};

use super::{Action, ActionEntry, ActionPlan, FollowUpEntry, FollowUpKey, FollowUpValue};

/// Number of days after a value was first entered in which a change corrects it.
const CORRECTION_DAYS: i64 = 7;

/// Date and cost with which an action was first planned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Estimate {
    pub due: Option<Date>,
    pub cost: Option<Money>,
}

impl Estimate {
    /// Returns the follow-ups that fix the due dates of the new actions among imported `entries` as
    /// their first ones. They were promised before the import, so no later date corrects them.
    pub fn of_imported<'a>(
        plan: Option<&ActionPlan>,
        entries: impl IntoIterator<Item = &'a (ActionId, ActionEntry)>,
    ) -> Vec<FollowUpEntry> {
        let mut follow_ups = Vec::new();
        for (id, entry) in entries {
            if let ActionEntry::Due(due @ Some(_)) = entry
                && plan.is_none_or(|it| !it.actions.contains_key(id))
            {
                let first = FollowUpValue::Estimate(Self { due: *due, cost: None });
                follow_ups.push((FollowUpKey::Estimate(*id), Some(first)));
            }
        }
        follow_ups
    }
}

impl ActionPlan {
    /// Returns the first date and cost of `action`.
    pub fn estimate(&self, action: &Action) -> Estimate {
        let copied = match self.follow_ups.get(&FollowUpKey::Estimate(action.id)) {
            Some(FollowUpValue::Estimate(it)) => it.clone(),
            Some(_) | None => Estimate::default(),
        };
        let due =
            first_value(
                action,
                |entry| if let ActionEntry::Due(it) = entry { Some(it) } else { None },
            );
        let cost =
            first_value(
                action,
                |entry| if let ActionEntry::Cost(it) = entry { Some(it) } else { None },
            );
        Estimate { due: copied.due.or(due), cost: copied.cost.or(cost) }
    }

    /// Returns the follow-ups with which a copy of the plan, which has no history, keeps the
    /// estimates.
    pub fn estimate_entries(&self) -> impl Iterator<Item = FollowUpEntry> {
        let all = self.work().map(|it| (it.id, self.estimate(it)));
        all.filter(|(_, estimate)| *estimate != Estimate::default())
            .map(|(id, it)| (FollowUpKey::Estimate(id), Some(FollowUpValue::Estimate(it))))
    }
}

/// Returns the first value of the field that `read` selects, with its corrections.
fn first_value<T: Clone>(
    action: &Action,
    read: impl Fn(&ActionEntry) -> Option<&Option<T>>,
) -> Option<T> {
    let mut first: Option<(i64, &T)> = None;
    for step in &action.history {
        let Some(value) = read(&step.written.entry) else { continue };
        let day = step.written.at.date().days_since_epoch();
        let entered = first.map_or(day, |(since, _)| since);
        if day - entered > CORRECTION_DAYS {
            return first.map(|(_, value)| value.clone());
        }
        first = value.as_ref().map(|it| (entered, it));
    }
    // Of concurrent corrections, the one that counts needn't be the last.
    let current = [ActionEntry::Due(action.due), ActionEntry::Cost(action.cost.clone())];
    current.iter().find_map(read)?.clone()
}
