//! `muster conflicts`: values that two devices wrote concurrently, and the choice between them. An answer, an agreed
//! answer or a field of an action can have such a conflict.

use clap::Subcommand;
use muster_model::{
    framework::{Framework, Node},
    plan::ActionField,
    refusal::Refusal,
    rights::Permission,
    workspace::{
        Review, ReviewState, Workspace,
        conflict::{
            Conflict, ConflictContent, ConflictSubject, ConflictingField, ConflictingValue,
        },
    },
};
use muster_system::local_time;
use muster_view::text::{i18n::tr, labels};
use serde_json::{Value, json};

use super::{
    UserConsent,
    failure::Failure,
    find,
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
    let all = workspace.conflicts();
    let mut json = Vec::new();
    for conflict in &all {
        let Some(review) = workspace.reviews.get(&conflict.review) else { continue };
        let framework = workspace.framework_of(review).map(AsRef::as_ref);
        let node = framework.and_then(|it| it.node(&conflict.question));
        let name = node.map_or_else(|| conflict.question.to_string(), labels::short_name);
        let title = framework.zip(node).map_or("", |(framework, it)| framework.localized(&it.text));
        out.line(format!("{}, {name}  {title}", review.title))?;
        let refusal = workspace.may(conflict.permission()).err();
        out.line(format!("  {}", describe_subject(workspace, conflict, refusal.as_ref())))?;
        for (number, version) in (1..).zip(&conflict.values) {
            let text = describe_value(workspace, framework, node, &version.content);
            out.line(format!("  {number}: {text} ({})", describe_author(workspace, version)))?;
        }
        json.push(conflict_json(workspace, review, conflict));
    }
    let fields = workspace.conflicting_fields();
    for it in &fields {
        json.push(list_field_conflict(workspace, it, out)?);
    }
    let unlisted = labels::unlisted_conflicts(workspace);
    for it in &unlisted {
        out.line(it)?;
    }
    if json.is_empty() && unlisted.is_empty() {
        out.line("No conflicts.")?;
    }
    out.json(json!({
        "conflicts": json,
        "hidden_until_reveal": workspace.hidden_conflicts(),
        "frozen_by_reveal": workspace.fixed_conflicts(),
    }))?;
    let own_answers = all.iter().filter(|it| workspace.may(it.permission()).is_ok()).count();
    let own_fields =
        if workspace.may(Permission::ChooseForGroup).is_ok() { fields.len() } else { 0 };
    let waiting = own_answers + own_fields;
    if waiting == 0 {
        return Ok(());
    }
    let n = labels::count(waiting, "record waits", "records wait");
    let remedy = "Choose with `muster conflicts keep QUESTION NUMBER` (of an action: ACTION NUMBER --field FIELD), or write a new value";
    Err(Failure::decision(format!("{n} for your choice"), remedy))
}

/// Prints a conflicting field of an action, and returns it as JSON.
fn list_field_conflict(
    workspace: &Workspace,
    conflict: &ConflictingField,
    out: &mut CliOutput,
) -> Result<Value, Failure> {
    let review = workspace.reviews.values().find(|review| review.assessment == conflict.assessment);
    let framework = review.and_then(|it| workspace.framework_of(it));
    out.line(format!(
        "Plan, {} “{}”: {}",
        conflict.action.short(),
        conflict.title,
        conflict.field
    ))?;
    out.line(if workspace.may(Permission::ChooseForGroup).is_ok() {
        "  set differently by two at once"
    } else {
        "  set differently by two at once; a facilitator chooses"
    })?;
    let mut values = Vec::new();
    for (number, authored) in (1..).zip(&conflict.values) {
        let text = framework.map_or_else(String::new, |framework| {
            labels::describe_entry(workspace, framework, &authored.entry)
        });
        let by = authored.by.map(|by| labels::member_name(workspace, by));
        let author = by.as_deref().unwrap_or("somebody");
        out.line(format!(
            "  {number}: {text} ({author}, {})",
            local_time::format_minute(authored.at)
        ))?;
        values.push(json!({
            "number": number, "by": authored.by, "name": by, "at": authored.at, "value": text,
        }));
    }
    Ok(json!({
        "kind": "action", "assessment": conflict.assessment, "action": conflict.action, "title": conflict.title,
        "field": conflict.field, "can_resolve": workspace.may(Permission::ChooseForGroup).is_ok(), "values": values,
    }))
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
    out.json(json!({ "action": conflict.action, "field": field, "kept": number, "saved": saved }))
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
    let framework = Some(context.framework.as_ref());
    let kept = version.map(|it| describe_value(workspace, framework, node, &it.content));
    let kept = kept.unwrap_or_default();
    let others = format!("the others stay in `muster history --question {name}`");
    out.line(format!("{name}: {kept}. Saved here; {others}"))?;
    out.json(json!({ "question": conflict.question, "kept": number, "saved": saved }))
}

/// Returns the error for a question without a conflict that can be settled.
fn nothing_to_choose(state: ReviewState) -> Failure {
    let remedy = match state {
        ReviewState::Open => "`muster conflicts` lists what has several values",
        ReviewState::Revealed => {
            "Answers are fixed since the reveal: record the outcome with `muster agree`"
        }
        ReviewState::Closed => "The review is closed: nothing changes its result",
    };
    Failure::failed("There is nothing to choose for this question", remedy)
}

/// Describes whose value is in conflict, and who can resolve it.
fn describe_subject(
    workspace: &Workspace,
    conflict: &Conflict,
    refusal: Option<&Refusal>,
) -> String {
    match (conflict.subject, refusal) {
        (ConflictSubject::Answer(_), None) => {
            "your answer, written on two of your devices".to_owned()
        }
        (ConflictSubject::Answer(member), Some(_)) => {
            let name = labels::member_name(workspace, member);
            format!("the answer of {name}, who alone can choose")
        }
        (ConflictSubject::GuestAnswer(member), refusal) => {
            let name = labels::member_name(workspace, member);
            let who = if refusal.is_some() { "; a facilitator chooses" } else { "" };
            format!("the answer of {name}, recorded by two at once{who}")
        }
        (ConflictSubject::Agreed, None) => "the agreed answer, written by two at once".to_owned(),
        (ConflictSubject::Agreed, Some(_)) => {
            "the agreed answer, written by two at once; a facilitator chooses".to_owned()
        }
    }
}

fn describe_value(
    workspace: &Workspace,
    framework: Option<&Framework>,
    node: Option<&Node>,
    content: &ConflictContent,
) -> String {
    let Some(framework) = framework else { return "(its framework is not here yet)".to_owned() };
    match content {
        ConflictContent::Answer(Some(answer)) => {
            labels::describe_full_answer(framework, node, answer)
        }
        ConflictContent::Answer(None) => tr!("words-taken-back").to_owned(),
        ConflictContent::Agreed(agreed) => {
            labels::describe_agreement(workspace, framework, node, agreed.as_ref())
        }
    }
}

fn describe_author(workspace: &Workspace, version: &ConflictingValue) -> String {
    let by = labels::author_name(workspace, version.by);
    let device = device_name(workspace, version).unwrap_or("unknown device");
    format!("{by}, {device}, {}", local_time::format_minute(version.at))
}

fn device_name<'a>(workspace: &'a Workspace, version: &ConflictingValue) -> Option<&'a str> {
    let mut devices = workspace.members.values().flat_map(|it| &it.devices);
    devices.find(|it| Some(it.device) == version.device).map(|it| it.name.as_str())
}

fn conflict_json(workspace: &Workspace, review: &Review, conflict: &Conflict) -> Value {
    let (kind, member) = match conflict.subject {
        ConflictSubject::Answer(member) | ConflictSubject::GuestAnswer(member) => {
            ("answer", Some(member))
        }
        ConflictSubject::Agreed => ("agreed", None),
    };
    let mut values = Vec::new();
    for (number, it) in (1..).zip(&conflict.values) {
        let by = it.by.map(|by| labels::member_name(workspace, by));
        let mut value = json!({
            "number": number, "by": it.by, "name": by, "device": it.device,
            "device_name": device_name(workspace, it), "at": it.at,
        });
        if let Value::Object(fields) = &mut value {
            let (key, content) = match &it.content {
                ConflictContent::Answer(answer) => ("answer", json!(answer)),
                ConflictContent::Agreed(agreed) => ("agreed", json!(agreed)),
            };
            fields.insert(key.to_owned(), content);
        }
        values.push(value);
    }
    json!({
        "review": review.id, "question": conflict.question, "kind": kind, "member": member,
        "can_resolve": workspace.may(conflict.permission()).is_ok(), "values": values,
    })
}
