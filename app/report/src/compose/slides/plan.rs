//! The slides with the open actions on a time axis, and their cost.

use muster_base::{money::CostTotal, time::Date};
use muster_core::{
    brief::page::OpenItem,
    plan::{PlanAction, PlanTotal, PlanView},
    text::{day::format_near_day, i18n::tr, money::format_sums},
};

use crate::{
    compose::join_filled,
    document::to_float,
    slides::{
        charts::count_plan_rows,
        deck::{PlanSlide, Slide, SlideContent, TimelineRow},
    },
};

/// Maximum number of rows on all slides, including the one that counts further actions.
const MAX_ROWS: usize = 12;
/// Maximum number of months on the axis, and of longer periods, whose labels need more room.
const MAX_MONTHS: usize = 9;
const MAX_PERIODS: usize = 6;

/// Composes the slides; none if no action is open.
pub(super) fn plan_slides(plan: &PlanView) -> Vec<Slide> {
    let open: Vec<&PlanAction> = plan.actions().filter(|it| it.is_open()).collect();
    let Some(title) = describe_outlook(&open, plan.day) else { return Vec::new() };
    let (listed, rest) =
        open.split_at(if open.len() > MAX_ROWS { MAX_ROWS - 1 } else { open.len() });
    let last = listed.iter().filter_map(|it| it.due).max();
    let axis = TimeAxis::new(plan.day, last.unwrap_or(plan.day));
    let row = |action: &&PlanAction| {
        let item = OpenItem::of_action(action, plan.day);
        let due = if item.due.is_empty() { tr!("brief-undated") } else { &item.due };
        TimelineRow {
            title: action.title.clone(),
            due: join_filled(&[due, &item.delay], ", "),
            end: action.due.map(|it| axis.share(it)),
            is_delayed: !item.delay.is_empty(),
            owner: item.owner,
            cost: item.cost,
            overrun: item.overrun,
        }
    };
    let cost = |actions: &[&PlanAction]| CostTotal::new(actions.iter().map(|it| it.cost.as_ref()));
    let mut rows: Vec<TimelineRow> = listed.iter().map(row).collect();
    if !rest.is_empty() {
        let title = tr!("brief-more", n = rest.len());
        rows.push(TimelineRow { title, cost: format_sums(&cost(rest)), ..TimelineRow::default() });
    }
    let note = |action: &&PlanAction| {
        let it = row(action);
        join_filled(&[&action.title, &it.owner, &it.due, &it.cost], " · ")
    };
    let done = PlanTotal::new(plan.actions().filter(|it| !it.is_open())).describe_now();
    let room = count_plan_rows(rows.iter().map(|it| it.title.as_str()));
    let count = rows.len().div_ceil(room);
    let compose = |(nth, rows): (usize, &[TimelineRow])| {
        let mut content = PlanSlide {
            periods: last.map_or_default(|_| axis.labels()),
            rows: rows.to_vec(),
            ..PlanSlide::default()
        };
        if nth == count {
            content.total = plan.total().describe_now();
            content.remark =
                if done.is_empty() { String::new() } else { tr!("slides-cost-done", sum = &done) };
        }
        Slide {
            topic: tr!("slides-plan"),
            title: if nth == 1 { title.clone() } else { tr!("slides-continued", title = &title) },
            content: SlideContent::Plan(content),
            footnote: plan.counts().describe(),
            notes: open.iter().filter(|_| nth == 1).map(note).collect(),
        }
    };
    (1..).zip(rows.chunks(rows.len().div_ceil(count))).map(compose).collect()
}

/// Counts the `open`  actions. It names the last date if all have one and none is overdue.
fn describe_outlook(open: &[&PlanAction], today: Date) -> Option<String> {
    let last = open.iter().map(|it| it.due).max()?;
    let text = tr!("slides-planned", n = open.len());
    Some(match last {
        Some(day) if open.iter().all(|it| it.due >= Some(today)) => {
            tr!("slides-planned-by", planned = text, day = format_near_day(day, today))
        }
        Some(_) | None => text,
    })
}

/// Equal periods of months, quarters or years.
struct TimeAxis {
    /// The first month, counted from the year 0.
    start: usize,
    /// Number of months in a period.
    step: usize,
    periods: usize,
}

fn month_number(day: Date) -> usize {
    let (year, month, _) = day.parts();
    usize::from(year) * 12 + usize::from(month) - 1
}

impl TimeAxis {
    fn new(from: Date, to: Date) -> Self {
        let first = month_number(from);
        let last = month_number(to.max(from));
        let count = |step: usize| last / step - first / step + 1;
        let step = if count(1) <= MAX_MONTHS {
            1
        } else if count(3) <= MAX_PERIODS {
            3
        } else {
            12 * count(12).div_ceil(MAX_PERIODS)
        };
        Self { start: first / step * step, step, periods: count(step).max(3) }
    }

    fn share(&self, day: Date) -> f32 {
        let Some(months) = month_number(day).checked_sub(self.start) else { return 0.0 };
        (to_float(months) + f32::from(day.parts().2) / 31.0) / to_float(self.step * self.periods)
    }

    fn labels(&self) -> Vec<String> {
        let label = |period: usize| {
            let first = self.start + period * self.step;
            let year = (first / 12).to_string();
            let month = first % 12;
            match self.step {
                1 => tr!("labels-months")
                    .split(' ')
                    .nth(month)
                    .unwrap_or_default()
                    .chars()
                    .take(3)
                    .collect(),
                3 => tr!("brief-quarter", quarter = month / 3 + 1, year = year),
                _ => year,
            }
        };
        (0..self.periods).map(label).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_axis_holds_every_due_date_in_a_few_periods() {
        for from in (20_000..20_400).step_by(17) {
            for days in (0..9_000).step_by(29) {
                let to = Date::of_days(from + days);
                let from = Date::of_days(from);
                let axis = TimeAxis::new(from, to);
                assert!(axis.periods <= MAX_MONTHS, "{from} to {to}");
                assert!(
                    axis.share(from) <= axis.share(to) && axis.share(to) <= 1.0,
                    "{from} to {to}"
                );
            }
        }
    }
}
