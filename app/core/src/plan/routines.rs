//! Routines with their figures in words.

use muster_base::{
    exact::Exact,
    ids::{ActionId, NodeId},
    time::Date,
};
use muster_model::{
    content::action::{Action, ActionAssignee, ActionPlan, Completion},
    snapshot::{Review, Workspace},
};
use muster_scoring::framework::{self, FigureUnit, RoutineFigure};
use serde::Serialize;

use super::{days_overdue, owner_name};
use crate::text::{
    i18n::{self, tr},
    labels,
};

/// Number of days for which a completed routine is offered as a test.
const RECENT_DAYS: i64 = 365;

/// An action that repeats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanRoutine {
    pub id: ActionId,
    pub title: String,
    /// Time from one completion to the next.
    pub months: u8,
    pub owner: Option<ActionAssignee>,
    /// Empty if it has no owner.
    pub owner_name: String,
    /// Day on which it is due next.
    pub next: Option<Date>,
    /// Day on which the owner was last asked for the status.
    pub asked: Option<Date>,
    /// Day on which the owner last gave the status.
    pub heard: Option<Date>,
    /// The quantity that it measures.
    #[serde(skip)]
    pub figure: Option<RoutineFigure>,
    /// Oldest first.
    pub history: Vec<RoutineRun>,
}

/// One time that a routine was done.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoutineRun {
    pub day: Date,
    pub figure: Option<FigureText>,
}

/// A measured figure in words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FigureText {
    /// Number and unit: “6 hours”.
    pub value: String,
    /// The words that follow: “to restore”.
    pub caption: String,
}

impl FigureText {
    fn new(figure: &RoutineFigure, value: &Exact) -> Self {
        let number = i18n::format_decimal(&value.to_string());
        let unit = unit_name(figure.unit, if *value == Exact::one() { 1 } else { 2 });
        Self {
            value: format!("{number} {unit}").trim_end().to_owned(),
            caption: Self::caption_of(figure).to_owned(),
        }
    }

    /// Returns the words behind a value of `figure`, in the current language.
    pub fn caption_of(figure: &RoutineFigure) -> &str {
        framework::in_language(&figure.text, i18n::current_locale().code())
    }

    /// Returns value and caption as one phrase.
    pub fn phrase(&self) -> String {
        format!("{} {}", self.value, self.caption)
    }
}

/// Returns the name of `unit` as it follows the number `n`.
fn unit_name(unit: FigureUnit, n: usize) -> String {
    match unit {
        FigureUnit::Percent => "%".to_owned(),
        FigureUnit::Minutes => tr!("plan-unit-minutes", n = n),
        FigureUnit::Hours => tr!("plan-unit-hours", n = n),
        FigureUnit::Count => String::new(),
    }
}

impl RoutineRun {
    /// Returns the completions of `routine`, oldest first.
    pub fn all(plan: &ActionPlan, routine: &Action) -> Vec<Self> {
        let measured = routine.routine.as_ref().and_then(|it| it.figure.as_ref());
        let describe = |it: Completion| Self {
            day: it.day,
            figure: measured.zip(it.figure).map(|(figure, value)| FigureText::new(figure, &value)),
        };
        plan.completions(routine.id).into_iter().map(describe).collect()
    }

    /// Names the day, and the figure if there is one.
    pub fn describe(&self) -> String {
        let done = tr!(
            "plan-stands-on",
            word = tr!("plan-stand-done"),
            day = labels::format_day(self.day)
        );
        match &self.figure {
            Some(it) => format!("{done}: {}", it.phrase()),
            None => done,
        }
    }
}

impl PlanRoutine {
    /// Returns the routines of `plan` in the order in which they were added.
    pub fn all(workspace: &Workspace, plan: &ActionPlan) -> Vec<Self> {
        let mut routines: Vec<&Action> = plan.routines().collect();
        routines.sort_by_key(|it| (it.added_at(), &it.title));
        let describe = |action: &Action| {
            let routine = action.routine.as_ref()?;
            Some(Self {
                id: action.id,
                title: action.title.clone(),
                months: routine.months,
                owner: action.owner.clone(),
                owner_name: owner_name(workspace, action),
                next: action.due,
                asked: action.asked,
                heard: action.heard,
                figure: routine.figure.clone(),
                history: RoutineRun::all(plan, action),
            })
        };
        routines.into_iter().filter_map(describe).collect()
    }

    /// Describes the interval: `every 3 months`.
    pub fn rhythm(&self) -> String {
        labels::rhythm(self.months)
    }

    /// Returns the label of the field for its figure: `Hours to restore`.
    pub fn figure_label(&self) -> Option<String> {
        let figure = self.figure.as_ref()?;
        Some(labels::capitalize(
            format!("{} {}", unit_name(figure.unit, 2), FigureText::caption_of(figure)).trim(),
        ))
    }

    /// Returns the number of days since it was due; `None` unless it is overdue.
    pub fn days_overdue(&self, today: Date) -> Option<i64> {
        days_overdue(self.next, today)
    }
}

/// A completed routine that a review offers as the test of a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoutineTest {
    pub title: String,
    pub run: RoutineRun,
}

impl RoutineTest {
    /// Returns the latest one for `question`, unless it is over a year older than `review`.
    pub fn find(workspace: &Workspace, review: &Review, question: &NodeId) -> Option<Self> {
        let plan = workspace.plans.get(&review.assessment)?;
        let framework = workspace.framework_of(review)?;
        let routines = plan.routines().filter(|it| it.covers(framework, question));
        let latest = routines.filter_map(|it| {
            Some(Self { title: it.title.clone(), run: RoutineRun::all(plan, it).pop()? })
        });
        latest
            .filter(|it| days_overdue(Some(it.run.day), review.as_of) <= Some(RECENT_DAYS))
            .max_by_key(|it| it.run.day)
    }

    /// Names the routine, its day and its figure.
    pub fn describe(&self) -> String {
        format!("{}. {}.", self.title, self.run.describe())
    }
}
