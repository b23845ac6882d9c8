//! `muster resolve`.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use muster_core::{
    discuss::conflicts::{ConflictCase, ConflictPlace, conflict_cases},
    people::waiting::{WaitingItem, WaitingSubject, waiting_items},
    text::{labels, removals},
};
use muster_model::{
    control::fold::DisputeState, people::ChooseSide, rights::refusal::Refusal, snapshot::Workspace,
};
use serde_json::json;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::waiting,
};

/// The key of a dispute between owners.
const OWNERS: &str = "owners";

/// List and resolve pending decisions
///
/// These are people who ask to join, late answers and work, devices to approve, values that two
/// devices wrote at once, and owners who removed each other. The exit code of the list is 3 if
/// anything needs your decision.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster resolve\n  muster resolve Ben\n  muster resolve Ben --decline"
)]
pub(crate) struct Args {
    /// Entry to accept: a name, or the key in brackets
    what: Option<String>,
    /// Number of the value or side to keep
    choice: Option<usize>,
    /// Decline it instead
    #[arg(long, requires = "what", conflicts_with = "choice")]
    decline: bool,
    /// Continue despite warnings
    #[arg(long, requires = "what")]
    yes: bool,
}

enum Entry<'a> {
    Waiting(&'a WaitingItem),
    Conflict(&'a ConflictCase),
}

impl Entry<'_> {
    /// Returns a name, and a key that tells namesakes apart. Neither changes when other entries
    /// come or go.
    fn name_and_key(&self, workspace: &Workspace) -> (String, String) {
        match self {
            Self::Waiting(item) => (
                item.name.clone(),
                match item.subject {
                    WaitingSubject::Request { device } | WaitingSubject::Device { device } => {
                        device.short()
                    }
                    WaitingSubject::LateAnswers { review, member } => {
                        format!("{}:{}", member.short(), review.short())
                    }
                    WaitingSubject::LateWork { member } => format!("{}:work", member.short()),
                },
            ),
            Self::Conflict(case) => match &case.place {
                ConflictPlace::FollowUp(_) | ConflictPlace::Setting(..) => {
                    let mut hasher = DefaultHasher::new();
                    json!(case.place).to_string().hash(&mut hasher);
                    (case.question.clone(), format!("{:08x}", hasher.finish() >> 32))
                }
                ConflictPlace::Action(action, field) => {
                    (case.question.clone(), format!("{}:{field}", action.short()))
                }
                ConflictPlace::Answer(review, question, member) => {
                    let node = workspace
                        .reviews
                        .get(review)
                        .and_then(|it| workspace.framework_of(it)?.node(question));
                    let whose = member.map_or_else(|| "agreed".to_owned(), |it| it.short());
                    (
                        node.map_or_default(labels::short_name),
                        format!("{question}:{whose}:{}", review.short()),
                    )
                }
            },
        }
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = &session.synced_workspace()?.workspace;
    let items = waiting_items(workspace);
    let cases = conflict_cases(workspace);
    let Some(wanted) = &args.what else { return list(workspace, &items, &cases, out) };
    if wanted == OWNERS {
        return choose_side(&args, workspace, session, out).await;
    }
    // A person can be late in a review and in the correction of another. Their name then means the
    // review in hand.
    let in_hand = session.context().ok().map(|it| it.review.id);
    let is_late_elsewhere = |item: &&WaitingItem| {
        let WaitingSubject::LateAnswers { review, member } = item.subject else { return false };
        let here = in_hand.filter(|it| *it != review);
        let twin = here.map(|review| WaitingSubject::LateAnswers { review, member });
        let is_key = Entry::Waiting(item).name_and_key(workspace).1 == *wanted;
        !is_key && items.iter().any(|it| Some(it.subject) == twin)
    };
    let candidates = items.iter().filter(|it| !is_late_elsewhere(it));
    let entries = candidates.map(Entry::Waiting).chain(cases.iter().map(Entry::Conflict));
    match find::by_name_or_key("waiting item", wanted, entries.collect(), |it| {
        it.name_and_key(workspace)
    })? {
        Entry::Waiting(item) => decide(&args, item, session, out).await,
        Entry::Conflict(case) => keep_value(&args, case, session, out).await,
    }
}

fn list(
    workspace: &Workspace,
    items: &[WaitingItem],
    cases: &[ConflictCase],
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut lines = Vec::new();
    for item in items {
        lines.push(format!(
            "{} ({})",
            item.to_line(),
            Entry::Waiting(item).name_and_key(workspace).1
        ));
        lines.extend(item.why_not.as_ref().map(|it| format!("  {it}")));
    }
    for case in cases {
        lines.push(format!(
            "{}: {} ({})\n  {}",
            case.location,
            case.question,
            Entry::Conflict(case).name_and_key(workspace).1,
            case.explanation
        ));
        for (number, value) in (1..).zip(&case.values) {
            let separator = if value.details.is_empty() { "" } else { " · " };
            lines.push(format!(
                "  {number}: {}{separator}{} ({})",
                value.text, value.details, value.source
            ));
        }
        lines.extend(case.why_not.as_ref().map(|it| format!("  {it}")));
    }
    lines.extend(labels::unlisted_conflicts(workspace));
    let dispute = workspace.dispute();
    let sides: Vec<_> =
        dispute.iter().flat_map(|it| &it.claims).map(removals::describe_claim).collect();
    if let Some(dispute) = dispute {
        lines.push(format!("{} ({OWNERS})", removals::introduce_claims(dispute)));
        lines.extend((1..).zip(&sides).map(|(number, it)| format!("  {number}: {it}")));
        lines.push("  If you trust no side, `muster org continue NAME` copies the finished reviews to a new organisation.".to_owned());
    }
    out.line(if lines.is_empty() { "Nothing is waiting.".to_owned() } else { lines.join("\n") })?;
    out.json(json!({ "waiting": items, "conflicts": cases, "sides": sides }))?;

    let obstacles = items.iter().map(|it| &it.why_not).chain(cases.iter().map(|it| &it.why_not));
    let open = obstacles.filter(|it| it.is_none()).count()
        + usize::from(dispute.is_some_and(|it| it.state != DisputeState::Chosen));
    if open == 0 {
        return Ok(());
    }
    let remedy = "`muster resolve NAME` accepts, and --decline declines. `muster resolve KEY NUMBER` chooses";
    Err(Failure::decision(
        format!("{} for you", labels::count(open, "decision is waiting", "decisions are waiting")),
        remedy,
    ))
}

async fn decide(
    args: &Args,
    item: &WaitingItem,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let intent = if args.decline { item.subject.decline() } else { Some(item.subject.accept()) };
    let intent = intent.ok_or_else(|| Failure::usage("This can't be declined", "Late answers count only if you accept them. `muster member remove --device ID` removes a device"))?;
    session.apply(&*intent, args.yes.into()).await?;
    let name = &item.name;
    out.line(match item.subject {
        _ if args.decline => format!("Declined: {name}"),
        WaitingSubject::Request { .. } => format!("{name} is in"),
        WaitingSubject::LateAnswers { .. } => format!("The answers of {name} count now"),
        WaitingSubject::LateWork { .. } => format!("The late work by {name} is accepted"),
        WaitingSubject::Device { .. } => format!("“{name}” is approved"),
    })?;
    let workspace = &session.synced_workspace()?.workspace;
    if let WaitingSubject::Request { device } = item.subject {
        waiting::settle_admission(session, workspace, device, out).await?;
    }
    out.notes(waiting::reminders(workspace))?;
    out.json(json!({ "settled": item, "accepted": !args.decline }))
}

async fn keep_value(
    args: &Args,
    case: &ConflictCase,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if let Some(reason) = &case.why_not {
        return Err(Failure::failed(reason, ""));
    }
    let value = args.choice.and_then(|it| case.values.get(it.checked_sub(1)?));
    let Some((value, keep)) = value.and_then(|it| Some((it, it.keep.as_ref()?))) else {
        return Err(Failure::usage(
            format!("Choose a value from 1 to {}", case.values.len()),
            "`muster resolve` lists them",
        ));
    };
    session.apply(keep, args.yes.into()).await?;
    out.line(format!("Kept: {}. The others stay in the history", value.text))?;
    out.json(json!({ "kept": value }))
}

/// Follows the numbered side, or with `--decline` stays on the current one.
async fn choose_side(
    args: &Args,
    workspace: &Workspace,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let claim = args.choice.and_then(|it| workspace.dispute()?.claims.get(it.checked_sub(1)?));
    if claim.is_none() && !args.decline {
        return Err(Refusal::NoSuchSide.into());
    }
    session.apply(&ChooseSide(claim.map(|it| it.op)), args.yes.into()).await?;
    let followed = claim.map(removals::describe_claim);
    out.line(followed.as_ref().map_or_else(
        || "This device stays on its side".to_owned(),
        |it| format!("This counts here now: {it}"),
    ))?;
    out.json(json!({ "followed": followed }))
}
