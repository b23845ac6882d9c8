//! Output of actions: a list, or one action with all details.

use muster_model::{
    plan::{Action, ActionEntry, ActionField, ActionStep, AuthoredEntry},
    time::Date,
};
use muster_system::local_time;
use muster_view::{
    review::{plan::PlanView, update::explain_other_totals},
    text::{
        i18n::tr,
        labels,
        money::{describe_total, format_money},
    },
};

use super::{CliOutput, Failure, ListActions, PlanningContext, current_plan};
use crate::json;

/// Returns the value of a field on one line.
fn one_line_value(planning: &PlanningContext, entry: &ActionEntry) -> String {
    let value = labels::describe_entry(planning.workspace(), &planning.framework, entry);
    value.lines().collect::<Vec<_>>().join(" / ")
}

/// Returns the name of a field, as the options of the command call it.
fn field_name(field: ActionField) -> &'static str {
    match field {
        ActionField::Node => "about",
        ActionField::Title
        | ActionField::Description
        | ActionField::Origin
        | ActionField::Finding
        | ActionField::Review
        | ActionField::Owner
        | ActionField::Due
        | ActionField::Cost
        | ActionField::Asked
        | ActionField::Heard
        | ActionField::Routine
        | ActionField::Status => field.name(),
    }
}

/// Prints the actions that the arguments select.
pub(super) fn list_actions(
    planning: &PlanningContext,
    args: &ListActions,
    today: Date,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let as_of = args.as_of.unwrap_or(today);
    let is_listed = |it: &&Action| {
        (args.all || args.status.is_some() || !it.is_closed())
            && (!args.mine || it.is_assigned_to(planning.workspace().me))
            && (!args.overdue || it.is_overdue(as_of))
            && args.status.is_none_or(|status| status.matches(it.status))
    };
    let view = planning.review.as_ref().map(|it| PlanView::new(planning.workspace(), it, as_of));
    let all = match (current_plan(planning), &view) {
        (Some(plan), Some(view)) => view.arrange(plan),
        (Some(plan), None) => plan.actions_as_added(),
        (None, _) => Vec::new(),
    };
    let shown: Vec<&Action> = all.iter().copied().filter(is_listed).collect();
    if all.is_empty() {
        out.line(
            "Nothing is planned yet. `muster action add TITLE --gap QUESTION` adds an action.",
        )?;
    } else if shown.is_empty() {
        let n = labels::count(all.len(), "action", "actions");
        out.line(format!("None of {n} matches. `muster action list --all` shows them."))?;
    } else {
        print_by_finding(planning, view.as_ref(), shown.clone(), as_of, out)?;
        let closed = all.iter().filter(|it| it.is_closed()).count();
        let overdue = shown.iter().filter(|it| it.is_overdue(as_of)).count();
        if overdue > 0 {
            let n = labels::count(overdue, "action is", "actions are");
            out.line(format!("{n} overdue on {as_of}"))?;
        }
        if closed > 0 && !args.all && args.status.is_none() {
            let n = labels::count(closed, "action is", "actions are");
            out.line(format!("{n} done or dropped: `muster action list --all`"))?;
        }
    }
    if let Some(view) = view.as_ref().filter(|it| it.counts().total() > 0) {
        print_totals(view, out)?;
        let review = planning.review.as_ref();
        if let Some(note) = review.and_then(|it| explain_other_totals(planning.workspace(), it)) {
            out.line(note)?;
        }
    }
    print_conflicts(planning, &shown, out)?;
    for group in view.iter().flat_map(|it| &it.findings) {
        if let Some(conflict) = &group.conflict {
            out.note(format!("{}. {conflict}", group.finding.heading()))?;
        }
    }
    let actions: Vec<_> = shown.iter().map(|it| action_json(planning, it, as_of)).collect();
    out.json(json::ActionList { as_of, actions, all: all.len(), plan: view })
}

/// Prints a table of `actions` for each finding that has some, and one of the rest.
fn print_by_finding(
    planning: &PlanningContext,
    view: Option<&PlanView>,
    mut actions: Vec<&Action>,
    today: Date,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut groups: Vec<(String, Vec<&Action>)> = Vec::new();
    for it in view.into_iter().flat_map(|it| &it.findings) {
        let own = actions.extract_if(.., |action| it.actions.iter().any(|it| it.id == action.id));
        groups.push((
            format!("{} · {}", it.finding.heading(), labels::severity(it.finding.severity)),
            own.collect(),
        ));
    }
    groups.push(("Without a finding".to_owned(), actions));
    for (heading, actions) in groups.into_iter().filter(|it| !it.1.is_empty()) {
        let mut rows =
            vec![["id", "action", "owner", "due", "cost", "status"].map(str::to_owned).to_vec()];
        rows.extend(actions.iter().map(|it| action_row(planning, it, today)));
        out.line(heading)?;
        out.table(&rows)?;
        out.line("")?;
    }
    Ok(())
}

fn print_totals(view: &PlanView, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("The plan has {}", view.counts().describe()))?;
    let Some(total) = describe_total(&view.cost()) else { return Ok(()) };
    out.line(tr!("plan-total", sum = total))?;
    view.without_cost().try_for_each(|it| out.line(format!("  Not costed: {}", it.title)))
}

fn action_row(planning: &PlanningContext, action: &Action, today: Date) -> Vec<String> {
    let or_dash = |it: String| if it.is_empty() { "-".to_owned() } else { it };
    let overdue_mark = if action.is_overdue(today) { " late" } else { "" };
    let conflicts = if action.conflicts.is_empty() { "" } else { " (set twice)" };
    vec![
        action.id.short(),
        format!("{}{conflicts}", action.title),
        action
            .owner
            .as_ref()
            .map_or_else(|| "-".to_owned(), |it| labels::action_owner(planning.workspace(), it)),
        or_dash(action.due.map(|it| format!("{it}{overdue_mark}")).unwrap_or_default()),
        or_dash(action.cost.as_ref().map(format_money).unwrap_or_default()),
        labels::status(action.status).to_owned(),
    ]
}

/// Prints fields that were changed concurrently on two devices, and the command that resolves them.
fn print_conflicts(
    planning: &PlanningContext,
    shown: &[&Action],
    out: &mut CliOutput,
) -> Result<(), Failure> {
    for it in shown.iter().filter(|it| !it.conflicts.is_empty()) {
        for (field, values) in &it.conflicts {
            let all: Vec<String> = values.iter().map(|it| describe_value(planning, it)).collect();
            out.line(format!(
                "{} “{}”: its {} was set differently at the same time: {}",
                it.id.short(),
                it.title,
                field_name(*field),
                all.join(" · ")
            ))?;
        }
        out.line(format!("The first counts. `muster action set {} …` settles it.", it.id.short()))?;
    }
    Ok(())
}

fn describe_value(planning: &PlanningContext, authored: &AuthoredEntry) -> String {
    let by = labels::author_name(planning.workspace(), authored.by);
    let value = one_line_value(planning, &authored.entry);
    format!("{value} by {by}, {}", local_time::format_minute(authored.at))
}

/// Shows one action.
pub(super) fn show_action(
    planning: &PlanningContext,
    action: &Action,
    today: Date,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    out.line(&action.title)?;
    out.line("")?;
    let mut rows = vec![vec!["id".to_owned(), action.id.to_string()]];
    for field in ActionField::ALL.into_iter().filter(|it| *it != ActionField::Title) {
        let value = one_line_value(planning, &action.current_entry(field));
        let overdue_mark =
            if field == ActionField::Due && action.is_overdue(today) { " (overdue)" } else { "" };
        // Fields without a value are left out.
        if value != tr!("words-nothing") {
            rows.push(vec![field_name(field).to_owned(), format!("{value}{overdue_mark}")]);
        }
    }
    out.table(&rows)?;
    print_conflicts(planning, &[action], out)?;
    if action.has_newer_content {
        out.line("Some of its content is invalid, or needs a newer Muster.")?;
    }
    out.line("\nHistory")?;
    let rows: Vec<Vec<String>> =
        action.history.iter().map(|it| history_row(planning, it)).collect();
    out.table(&rows)?;
    if !action.comments.is_empty() {
        out.line("\nComments")?;
    }
    for comment in &action.comments {
        let by =
            comment.by.map_or_else(String::new, |it| labels::member_name(planning.workspace(), it));
        out.line(format!("{} {by}: {}", local_time::format_minute(comment.at), comment.text))?;
    }
    out.json(action_json(planning, action, today))
}

fn history_row(planning: &PlanningContext, step: &ActionStep) -> Vec<String> {
    let AuthoredEntry { entry, by, at } = &step.written;
    let replaced: Vec<String> = step.before.iter().map(|it| one_line_value(planning, it)).collect();
    let replaced = if replaced.is_empty() {
        String::new()
    } else {
        format!("before: {}", replaced.join("; "))
    };
    vec![
        local_time::format_minute(*at),
        by.map_or_else(String::new, |it| labels::member_name(planning.workspace(), it)),
        field_name(entry.field()).to_owned(),
        one_line_value(planning, entry),
        replaced,
    ]
}

/// Returns an action as JSON.
pub(super) fn action_json<'a>(
    planning: &PlanningContext,
    action: &'a Action,
    today: Date,
) -> json::ActionDetails<'a> {
    let value =
        |it: &ActionEntry| labels::describe_entry(planning.workspace(), &planning.framework, it);
    let entry_json =
        |it: &AuthoredEntry| json::FieldVersion { value: value(&it.entry), by: it.by, at: it.at };
    let conflicts = action.conflicts.iter().map(|(field, all)| {
        let all: Vec<_> = all.iter().map(entry_json).collect();
        (*field, all)
    });
    let history: Vec<_> = action
        .history
        .iter()
        .map(|it| json::FieldChange {
            field: it.written.entry.field(),
            value: value(&it.written.entry),
            by: it.written.by,
            at: it.written.at,
            replaced: it.before.iter().map(value).collect(),
            is_current: it.is_current,
        })
        .collect();

    json::ActionDetails {
        id: action.id,
        title: &action.title,
        description: &action.description,
        origin: action.origin.as_ref(),
        review: action.review,
        node: action.node.as_ref(),
        owner: action.owner.as_ref(),
        owner_name: action.owner.as_ref().map(|it| labels::action_owner(planning.workspace(), it)),
        due: action.due,
        cost: action.cost.clone(),
        status: labels::status_key(action.status),
        closed: action.status.closed_on(),
        overdue: action.is_overdue(today),
        conflicts: conflicts.collect(),
        history,
        comments: &action.comments,
        has_newer_content: action.has_newer_content,
    }
}
