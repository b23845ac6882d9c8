//! `muster conflicts`: values that two devices wrote concurrently, and the choice between them. An answer, an agreed
//! answer or a field of an action can have such a conflict.

use clap::Subcommand;
use muster_model::{
    framework::Node,
    plan::ActionField,
    rights::Permission,
    workspace::{
        ReviewState, Workspace,
        conflict::{
            Conflict, ConflictContent, ConflictSubject, ConflictingField, ConflictingValue,
        },
    },
};
use muster_view::{
    review::conflicts::{ConflictCase, ConflictPlace, conflict_cases},
    text::{i18n::tr, labels},
};

use super::{
    UserConsent,
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// List values that were edited concurrently on two devices, and choose between them
///
/// Values that you don't keep stay in the history of the question.
#[derive(Debug, clap::Args)]
#[command(args_conflicts_with_subcommands = true)]
pub(super) struct ConflictsCommand {
    #[command(subcommand)]
    command: Option<ConflictsAction>,
}

#[derive(Debug, Subcommand)]
enum ConflictsAction {
    /// List the conflicts; the exit code is 3 if any need your decision
    List,
    /// Keep one of the values
    Keep {
        /// Question; with --field the action
        question: String,
        /// Number of the value, as listed
        number: usize,
        /// Resolve the agreed answer, even if your own answer also has a conflict
        #[arg(long)]
        agreed: bool,
        /// Field of the action, as listed
        #[arg(long, conflicts_with = "agreed", value_parser = parse_field)]
        field: Option<ActionField>,
    },
}

fn parse_field(name: &str) -> Result<ActionField, String> {
    let known = || ActionField::ALL.map(ActionField::name).join(", ");
    ActionField::from_name(name).ok_or_else(|| format!("fields are {}", known()))
}

impl ConflictsCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self.command {
            None | Some(ConflictsAction::List) => {
                list_conflicts(&session.synced_workspace()?.workspace, out)
            }
            Some(ConflictsAction::Keep {
                question: action, number, field: Some(field), ..
            }) => keep_field(session, &action, field, number, out).await,
            Some(ConflictsAction::Keep { question, number, agreed, field: None }) => {
                let context = session.context()?;
                let workspace = context.workspace();
                let question = find::question(&context.framework, &question)?;
                let mut conflicts = workspace.conflicts();
                conflicts.retain(|it| it.review == context.review.id && it.question == question.id);
                conflicts.retain(|it| !agreed || it.subject == ConflictSubject::Agreed);
                keep_value(session, &context, conflicts.first(), number, out).await
            }
        }
    }
}

fn list_conflicts(workspace: &Workspace, out: &mut CliOutput) -> Result<(), Failure> {
    let cases = conflict_cases(workspace);
    cases.iter().try_for_each(|it| print_case(it, out))?;
    let (answers, fields) = (workspace.conflicts(), workspace.conflicting_fields());
    let mut conflicts: Vec<_> = answers.iter().map(|it| conflict_json(workspace, it)).collect();
    conflicts.extend(fields.iter().map(|it| field_json(workspace, it)));
    let unlisted = labels::unlisted_conflicts(workspace);
    for it in &unlisted {
        out.line(it)?;
    }
    if conflicts.is_empty() && unlisted.is_empty() {
        out.line("No conflicts.")?;
    }
    out.json(json::ConflictList {
        conflicts,
        hidden_until_reveal: workspace.hidden_conflicts(),
        frozen_by_reveal: workspace.fixed_conflicts(),
    })?;
    let waiting = cases.iter().filter(|it| it.why_not.is_none()).count();
    if waiting == 0 {
        return Ok(());
    }
    let n = labels::count(waiting, "record waits", "records wait");
    let remedy = "Choose with `muster conflicts keep QUESTION NUMBER` (of an action: ACTION NUMBER --field FIELD), or write a new value";
    Err(Failure::decision(format!("{n} for your choice"), remedy))
}

/// Prints a conflict with the arguments that name it, and its numbered values.
fn print_case(case: &ConflictCase, out: &mut CliOutput) -> Result<(), Failure> {
    let arguments = match &case.place {
        ConflictPlace::Answer(_, question, _) => question.to_string(),
        ConflictPlace::Action(action, field) => format!("{} --field {field}", action.short()),
    };
    out.line(format!("{}: {} ({arguments})", case.location, case.question))?;
    out.line(format!("  {}", case.explanation))?;
    for (number, value) in (1..).zip(&case.values) {
        let separator = if value.details.is_empty() { "" } else { " · " };
        out.line(format!(
            "  {number}: {}{separator}{} ({})",
            value.text, value.details, value.source
        ))?;
    }
    case.why_not.iter().try_for_each(|it| out.line(format!("  {it}")))
}

fn field_json<'a>(
    workspace: &Workspace,
    conflict: &'a ConflictingField,
) -> json::ListedConflict<'a> {
    let review = workspace.reviews.values().find(|review| review.assessment == conflict.assessment);
    let framework = review.and_then(|it| workspace.framework_of(it));
    let mut values = Vec::new();
    for (number, authored) in (1..).zip(&conflict.values) {
        let text = framework.map_or_else(String::new, |framework| {
            labels::describe_entry(workspace, framework, &authored.entry)
        });
        let by = authored.by.map(|by| labels::member_name(workspace, by));
        values.push(json::RivalField {
            number,
            by: authored.by,
            name: by,
            at: authored.at,
            value: text,
        });
    }
    json::ListedConflict::Action(json::FieldConflict {
        assessment: conflict.assessment,
        action: conflict.action,
        title: &conflict.title,
        field: conflict.field,
        can_resolve: workspace.may(Permission::ChooseForGroup).is_ok(),
        values,
    })
}

/// Settles a conflicting field of an action with the value `number`.
async fn keep_field(
    session: &CliSession,
    action: &str,
    field: ActionField,
    number: usize,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    workspace.may(Permission::ChooseForGroup)?;
    let wanted = action.to_lowercase();
    let is_wanted = |it: &ConflictingField| {
        it.action.to_string().starts_with(&wanted) || it.title.to_lowercase().starts_with(&wanted)
    };
    let all = workspace.conflicting_fields();
    let conflict = all.iter().find(|it| it.field == field && is_wanted(it)).ok_or_else(|| {
        let headline = format!("No action “{action}” has several values as its {field}");
        Failure::failed(headline, "`muster conflicts` lists all conflicts")
    })?;
    let keep = number.checked_sub(1).and_then(|it| conflict.keep_value(it)).ok_or_else(|| {
        let n = labels::count(conflict.values.len(), "value is", "values are");
        Failure::usage(format!("There is no value {number}"), format!("{n} listed"))
    })?;
    let saved = session.commit(workspace, &keep, UserConsent::Missing).await?.envelopes;
    out.line(format!(
        "The {field} of “{}” is settled. The others stay in its history",
        conflict.title
    ))?;
    out.json(json::FieldKept { action: conflict.action, field, kept: number, saved: &saved })
}

/// Settles the respondent's conflicting answers to `question` with the value `number`.
pub(super) async fn keep_answer(
    session: &CliSession,
    context: &ReviewContext,
    question: &Node,
    number: usize,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let find = |it| context.workspace().answer_conflict(context.review.id, it, &question.id);
    keep_value(session, context, context.respondent().and_then(find).as_ref(), number, out).await
}

/// Settles a conflicting answer with the value `number`. Fails if there is no `conflict`.
async fn keep_value(
    session: &CliSession,
    context: &ReviewContext,
    conflict: Option<&Conflict>,
    number: usize,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let conflict = conflict.ok_or_else(|| nothing_to_choose(context.review.state))?;
    workspace.may(conflict.permission())?;
    let node = context.framework.node(&conflict.question);
    let name = node.map_or_else(|| conflict.question.to_string(), labels::short_name);
    let keep = number.checked_sub(1).and_then(|it| conflict.keep_value(it)).ok_or_else(|| {
        let n = labels::count(conflict.values.len(), "value is", "values are");
        Failure::usage(format!("There is no value {number}"), format!("{n} listed"))
    })?;
    let version = number.checked_sub(1).and_then(|it| conflict.values.get(it));
    let saved = session.commit(workspace, &keep, UserConsent::Missing).await?.envelopes;
    let kept = match version.map(|it| &it.content) {
        Some(ConflictContent::Answer(Some(it))) => {
            labels::describe_full_answer(&context.framework, node, it)
        }
        Some(ConflictContent::Agreed(it)) => {
            labels::describe_agreement(workspace, &context.framework, node, it.as_ref())
        }
        Some(ConflictContent::Answer(None)) | None => tr!("words-taken-back").to_owned(),
    };
    let others = format!("the others stay in `muster history --question {name}`");
    out.line(format!("{name}: {kept}. Saved here; {others}"))?;
    out.json(json::AnswerKept { question: &conflict.question, kept: number, saved: &saved })
}

/// Returns the error for a question without a conflict that can be settled.
fn nothing_to_choose(state: ReviewState) -> Failure {
    let remedy = match state {
        ReviewState::Open => "`muster conflicts` lists what has several values",
        ReviewState::Revealed => {
            "Answers are fixed now that collecting has ended: record the outcome with `muster agree`"
        }
        ReviewState::Closed => "The review is finished: nothing changes its result",
    };
    Failure::failed("There is nothing to choose for this question", remedy)
}

fn device_name<'a>(workspace: &'a Workspace, version: &ConflictingValue) -> Option<&'a str> {
    let mut devices = workspace.members.values().flat_map(|it| &it.devices);
    devices.find(|it| Some(it.device) == version.device).map(|it| it.name.as_str())
}

fn conflict_json<'a>(workspace: &'a Workspace, conflict: &'a Conflict) -> json::ListedConflict<'a> {
    let member = match conflict.subject {
        ConflictSubject::Answer(member) | ConflictSubject::GuestAnswer(member) => Some(member),
        ConflictSubject::Agreed => None,
    };
    let mut values = Vec::new();
    for (number, it) in (1..).zip(&conflict.values) {
        let by = it.by.map(|by| labels::member_name(workspace, by));
        let content = match &it.content {
            ConflictContent::Answer(it) => json::RivalContent::Answer(it.as_ref()),
            ConflictContent::Agreed(it) => json::RivalContent::Agreed(it.as_ref()),
        };
        values.push(json::RivalAnswer {
            number,
            by: it.by,
            name: by,
            device: it.device,
            device_name: device_name(workspace, it),
            at: it.at,
            content,
        });
    }
    let json = json::AnswerConflict {
        review: conflict.review,
        question: &conflict.question,
        member,
        can_resolve: workspace.may(conflict.permission()).is_ok(),
        values,
    };
    match member {
        Some(_) => json::ListedConflict::Answer(json),
        None => json::ListedConflict::Agreed(json),
    }
}
