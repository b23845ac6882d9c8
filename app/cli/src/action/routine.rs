//! `muster action routine`: actions that repeat.

use clap::{Args, Subcommand};
use muster_model::{
    intent::{CompleteRoutine, WithdrawCompletion},
    plan::{ActionEntry, Routine, offered_routines, routine_entries},
    scoring::Exact,
    time::Date,
};
use muster_sync::node::randomness::new_action_id;
use muster_system::local_time;
use muster_view::{
    review::plan::PlanRoutine,
    text::{i18n::tr, number::parse_typed_number},
};

use super::{CliOutput, Failure, PlanSession};
use crate::{UserConsent, arguments, find, json, result::brief::print_section};

/// List the routines with their figures, add one, or record that one was done
///
/// A routine is an action that repeats. `muster action set` changes it, and `muster action close --dropped` stops it.
#[derive(Debug, Args)]
pub(crate) struct RoutineCommand {
    #[command(subcommand)]
    change: Option<RoutineChange>,
}

#[derive(Debug, Subcommand)]
enum RoutineChange {
    Add(AddRoutine),
    /// Record that a routine was done; that sets its next day
    Done {
        /// Beginning of the id or title
        routine: String,
        /// The figure that the framework names for it; it is shown, and never scored
        #[arg(long, value_name = "NUMBER", value_parser = parse_figure)]
        figure: Option<Exact>,
        /// Day on which it was done [default: today]
        #[arg(long, value_name = "DAY", value_parser = arguments::parse_day)]
        on: Option<Date>,
        /// Delete the record of that day
        #[arg(long, conflicts_with = "figure")]
        clear: bool,
    },
}

/// Add a routine that the framework offers, or one of your own
#[derive(Debug, Args)]
struct AddRoutine {
    /// A word of an offered routine; with --own, the title
    title: String,
    /// It isn't one that the framework offers
    #[arg(long, requires = "every")]
    own: bool,
    /// Interval [default: the framework's]
    #[arg(long, value_name = "MONTHS")]
    every: Option<u8>,
    /// Owner: a member, or the name of another person
    #[arg(long, value_name = "NAME")]
    owner: Option<String>,
    /// First day [default: in a month]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_due_day)]
    due: Option<Date>,
}

fn parse_figure(text: &str) -> Result<Exact, &'static str> {
    parse_typed_number(text).ok_or(tr!("plan-figure-unreadable"))
}

impl PlanSession<'_> {
    pub(super) async fn routine(
        &self,
        command: RoutineCommand,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        // The list at the end needs a review, and a failure must not follow a change.
        self.session.planning()?.context()?;
        let (workspace, assessment) = (self.planning.workspace(), self.planning.assessment);
        let today = local_time::local_day(self.now);
        match command.change {
            None => {}
            Some(RoutineChange::Add(it)) => self.add_routine(it, today).await?,
            Some(RoutineChange::Done { routine, figure, on, clear }) => {
                let (routine, day) =
                    (find::routine(self.plan(), &routine)?.id, on.unwrap_or(today));
                if clear {
                    self.session
                        .commit(
                            workspace,
                            &WithdrawCompletion { assessment, routine, day },
                            UserConsent::Missing,
                        )
                        .await?;
                } else {
                    self.session
                        .commit(
                            workspace,
                            &CompleteRoutine { assessment, routine, day, figure },
                            UserConsent::Missing,
                        )
                        .await?;
                }
            }
        }
        self.print_routines(today, out)
    }

    async fn add_routine(&self, args: AddRoutine, today: Date) -> Result<(), Failure> {
        let (framework, due) =
            (&self.planning.framework, args.due.unwrap_or(Routine::first_day(today)));
        let mut entries = if args.own {
            let routine = args.every.map(|months| Routine { months, figure: None });
            vec![
                ActionEntry::Title(args.title),
                ActionEntry::Due(Some(due)),
                ActionEntry::Routine(routine),
            ]
        } else {
            routine_entries(
                framework,
                find::offered_routine(framework, self.plan(), &args.title)?,
                due,
            )
        };
        for entry in &mut entries {
            if let (ActionEntry::Routine(Some(routine)), Some(months)) = (entry, args.every) {
                routine.months = months;
            }
        }
        entries.push(ActionEntry::Owner(args.owner.map(|it| self.owner(&it))));
        let id = new_action_id()?;
        self.commit(entries.into_iter().map(|it| (id, it)).collect()).await?;
        Ok(())
    }

    fn print_routines(&self, today: Date, out: &mut CliOutput) -> Result<(), Failure> {
        let context = self.session.planning()?.context()?;
        let plan =
            context.workspace().plans.get(&context.review.assessment).cloned().unwrap_or_default();
        let routines = PlanRoutine::all(context.workspace(), &plan);
        for it in &routines {
            let mut parts = vec![it.title.clone(), it.rhythm(), it.owner_name.clone()];
            parts.extend(it.next.map(|day| format!("due on {day}")));
            parts.extend(it.days_overdue(today).map(|n| tr!("plan-days-overdue", n = n)));
            parts.retain(|it| !it.is_empty());
            out.line(parts.join(" · "))?;
            if let Some(label) = it.figure_label().filter(|_| it.last_figure().is_none()) {
                out.line(format!("  Figure: {label}"))?;
            }
            it.history
                .iter()
                .rev()
                .try_for_each(|run| out.line(format!("  {}", run.describe())))?;
        }
        if routines.is_empty() {
            out.line(tr!("plan-no-routines"))?;
        }
        let offers = offered_routines(&context.framework, Some(&plan)).into_iter();
        let offered: Vec<String> =
            offers.map(|it| context.framework.localized(&it.text).to_owned()).collect();
        print_section("The framework offers", &offered, out)?;
        out.note(match (routines.is_empty(), offered.is_empty()) {
            (true, true) => "`muster action routine add TITLE --own --every MONTHS` adds one.",
            (true, false) => "`muster action routine add TITLE` adds one of these.",
            (false, _) => "`muster action routine done TITLE` records that one was done.",
        })?;
        out.json(json::RoutineList { routines, offered })
    }
}
