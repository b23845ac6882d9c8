//! Options and output that the commands for findings and actions share.

use clap::ValueEnum;
use muster_base::ids::{ActionId, Name};
use muster_core::{
    brief::page::OpenItem,
    plan::{
        PlanAction, PlanFinding, PlanTotal, PlanView,
        owners::{find_owner, list_owners},
    },
    text::{
        i18n::tr,
        labels::{self, join_filled},
        money::{default_currency, format_money, parse_typed_money},
    },
};
use muster_model::{
    content::{
        action::{Action, ActionAssignee, ActionEntry, ActionPlan, PlanError},
        finding::{FindingEntry, FindingState},
    },
    rights::refusal::Refusal,
    snapshot::Workspace,
};
use muster_scoring::answer::judgement::Severity;
use muster_system::local_time;

use crate::{
    arguments::{self, find},
    output::{CliOutput, failure::Failure, notes},
    session::{CliSession, ReviewContext},
};

impl ReviewContext {
    /// Returns today's plan.
    pub(crate) fn plan_view(&self) -> PlanView {
        PlanView::new(self.workspace(), &self.review, local_time::today())
    }

    /// Finds a finding by its number, or by a question that has only one.
    pub(crate) fn find_finding(&self, wanted: &str) -> Result<PlanFinding, Failure> {
        let view = self.plan_view();
        let mut found: Vec<_> = view.all_findings().collect();
        if let Ok(number) = wanted.trim().parse::<usize>() {
            found.retain(|it| it.finding.number == number);
        } else {
            let question = find::question(&self.framework, wanted).ok();
            found.retain(|row| question.is_some_and(|it| row.finding.questions.contains(&it.id)));
        }
        let problem = match found.as_slice() {
            [only] => return Ok(PlanFinding::clone(only)),
            [] => format!("There is no finding “{wanted}”"),
            _ => format!("“{wanted}” has several findings"),
        };
        Err(Failure::usage(problem, "`muster finding list` shows their numbers"))
    }

    /// Finds an action by the beginning of its id or title.
    pub(crate) fn find_action(&self, wanted: &str) -> Result<&Action, Failure> {
        find::action(
            self.workspace()
                .plans
                .get(&self.workspace().planned_in(&self.review))
                .map(AsRef::as_ref),
            wanted,
        )
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct FindingOptions {
    /// Related questions
    #[arg(long, value_name = "QUESTION,…", value_delimiter = ',')]
    about: Option<Vec<String>>,
    /// The observation
    #[arg(long, value_name = "TEXT")]
    observed: Option<String>,
    /// Possible impact
    #[arg(long, value_name = "TEXT")]
    consequence: Option<String>,
    /// Severity of the finding
    #[arg(long)]
    severity: Option<SeverityArgument>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum SeverityArgument {
    Critical,
    High,
    Medium,
    Low,
}

impl FindingOptions {
    pub(crate) fn into_entries(
        self,
        context: &ReviewContext,
        title: Option<String>,
    ) -> Result<Vec<FindingEntry>, Failure> {
        let find = |name: &String| find::question(&context.framework, name).map(|it| it.id.clone());
        let questions = self.about.map(|all| all.iter().map(find).collect()).transpose()?;
        let severity = self.severity.map(|it| match it {
            SeverityArgument::Critical => Severity::Critical,
            SeverityArgument::High => Severity::High,
            SeverityArgument::Medium => Severity::Medium,
            SeverityArgument::Low => Severity::Low,
        });
        let entries = [
            questions.map(FindingEntry::Questions),
            title.map(FindingEntry::Title),
            self.observed.map(FindingEntry::Observation),
            self.consequence.map(FindingEntry::Consequence),
            severity.map(FindingEntry::Severity),
        ];
        Ok(entries.into_iter().flatten().collect())
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct ActionOptions {
    /// A member, the name of another person, or none
    #[arg(long, value_name = "NAME")]
    owner: Option<String>,
    /// Due date, month or quarter, or none
    #[arg(long, value_name = "DAY")]
    due: Option<String>,
    /// Cost, such as "3000 EUR", or none
    /// [default currency: that of the other costs, or of your region]
    #[arg(long, value_name = "AMOUNT")]
    cost: Option<String>,
}

impl ActionOptions {
    /// Returns an entry for each option. Notes a due date that has passed, and an owner whose name
    /// is like a member's.
    pub(crate) fn to_entries(
        &self,
        context: &ReviewContext,
        out: &mut CliOutput,
    ) -> Result<Vec<ActionEntry>, Failure> {
        let workspace = context.workspace();
        let plan = workspace.plans.get(&workspace.planned_in(&context.review)).map(AsRef::as_ref);
        let mut entries = Vec::new();
        if let Some(text) = &self.owner {
            entries.push(ActionEntry::Owner(
                unless_none(text).map(|it| read_owner(workspace, plan, it, out)).transpose()?,
            ));
        }
        if let Some(text) = &self.due {
            let due = unless_none(text).map(arguments::parse_due_day).transpose();
            let due = due
                .map_err(|why| Failure::usage(format!("“{text}” is not a valid due date"), why))?;
            notes::note_past_due(due, out)?;
            entries.push(ActionEntry::Due(due));
        }
        if let Some(text) = &self.cost {
            let cost = parse_typed_money(
                unless_none(text).unwrap_or_default(),
                default_currency(plan).as_ref(),
            );
            entries.push(ActionEntry::Cost(
                cost.map_err(|why| Failure::usage(why, "Example: --cost \"3000 EUR\""))?,
            ));
        }
        Ok(entries)
    }
}

fn unless_none(text: &str) -> Option<&str> {
    Some(text.trim()).filter(|it| !it.eq_ignore_ascii_case("none"))
}

/// Finds an owner as the window and an import do. Notes a new owner whose name is like a member's.
fn read_owner(
    workspace: &Workspace,
    plan: Option<&ActionPlan>,
    name: &str,
    out: &mut CliOutput,
) -> Result<ActionAssignee, Failure> {
    let owner = find_owner(workspace, plan, name);
    if !list_owners(workspace, plan).contains(&owner)
        && let Some(similar) = find::members_like(workspace, name).first()
    {
        out.note(format!("{name} is not a member; did you mean {}?", similar.name))?;
    }
    Ok(owner)
}

/// Returns a line for each open finding that its rating no longer supports.
pub(crate) fn describe_recovered(view: &PlanView) -> Vec<String> {
    let describe = |PlanFinding { finding, .. }: &PlanFinding| {
        format!(
            "“{}” is rated well enough now. If it is fixed: `muster finding edit {} --state fixed`",
            finding.title, finding.number
        )
    };
    view.recovered().map(describe).collect()
}

pub(crate) fn print_finding(group: &PlanFinding, out: &mut CliOutput) -> Result<(), Failure> {
    let finding = &group.finding;
    let origin = if finding.is_proposed { "proposed" } else { "" };
    out.line(join_filled(
        &[
            &finding.heading(),
            labels::severity(finding.severity),
            &group.describe_lowering().unwrap_or_default(),
            origin,
        ],
        " · ",
    ))?;
    let today = local_time::today();
    let mut lines = vec![if finding.state == FindingState::Fixed {
        finding.note.clone()
    } else {
        let recovery = finding.describe_recovery();
        join_filled(&[&finding.describe_fault(), recovery.as_ref().unwrap_or(&finding.rating)], " ")
    }];
    lines.extend(finding.details());
    lines.push(finding.describe_acceptance(today));
    for action in group.work() {
        let item = OpenItem::of_action(action, today);
        let due = if action.is_open() || group.is_reported_done() {
            join_filled(&[&item.due, &item.delay], ", ")
        } else {
            action.describe_state()
        };
        lines.push(join_filled(
            &[
                &action.describe_fix(),
                &name_owner(action),
                &due,
                &PlanTotal::new([action]).describe(),
            ],
            " · ",
        ));
        lines.extend(action.comment.as_ref().map(|it| format!("  {}", it.describe(today))));
    }
    lines.iter().filter(|it| !it.is_empty()).try_for_each(|it| out.line(format!("   {it}")))
}

/// Prints the finding `id` as it is after a change.
pub(crate) fn print_saved_finding(
    session: &CliSession,
    id: &Name,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let view = session.context()?.plan_view();
    let saved = view
        .all_findings()
        .find(|it| it.finding.id == *id)
        .ok_or(Refusal::from(PlanError::NoFinding))?;
    print_finding(saved, out)?;
    out.json(saved)
}

pub(crate) fn print_actions(actions: &[&PlanAction], out: &mut CliOutput) -> Result<(), Failure> {
    let with_first = |now: Option<String>, first: Option<String>| {
        let now = now.unwrap_or_else(|| "-".to_owned());
        if let Some(first) = first { format!("{now}, was {first}") } else { now }
    };
    let mut rows =
        vec![["id", "action", "owner", "due", "cost", "status"].map(str::to_owned).to_vec()];
    for it in actions {
        rows.push(vec![
            it.id.short(),
            it.title.clone(),
            if it.owner.is_some() { name_owner(it) } else { "-".to_owned() },
            with_first(it.due.map(labels::format_day), it.first_due.map(labels::format_day)),
            with_first(
                it.cost.as_ref().map(format_money),
                it.first_cost.as_ref().map(format_money),
            ),
            it.describe_state(),
        ]);
    }
    out.table(&rows)?;
    for action in actions {
        let comment = action.comment.as_ref().map(|it| it.describe(local_time::today()));
        out.lines(comment.map(|it| format!("{}: {it}", action.id.short())))?;
    }
    Ok(())
}

fn name_owner(action: &PlanAction) -> String {
    match &action.former_owner {
        Some(name) => tr!("plan-owner-left", name = name),
        None => action.owner_name.clone(),
    }
}

/// Prints the action `id` as it is after a change.
pub(crate) fn print_saved_action(
    session: &CliSession,
    id: ActionId,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let workspace = context.workspace();
    let action = workspace.action(workspace.planned_in(&context.review), id)?;
    let saved = PlanAction::new(context.workspace(), &context.review, action, local_time::today());
    print_actions(&[&saved], out)?;
    out.json(saved)
}
