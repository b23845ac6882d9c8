//! `muster action edit`.

use muster_core::text::{i18n::tr, labels::join_filled};
use muster_model::{
    content::action::{ActionEntry, ActionState},
    intent::Intent,
    plan::SetActionState,
};
use muster_system::local_time;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// Change an action, or mark it as done
///
/// The plan remembers the first date and cost, unless you correct them within a week. An action's
/// owner can set its status, whatever their role. A facilitator who completes the last action of a
/// finding fixes it, unless it needs a retest.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster action edit \"Test a full\" --status done")]
pub(crate) struct Args {
    /// Beginning of the id or title
    action: String,
    /// New title
    #[arg(long)]
    title: Option<String>,
    /// The finding that it fixes, as numbered by `muster finding list`
    #[arg(long, value_name = "NUMBER")]
    finding: Option<String>,
    /// New status
    #[arg(long)]
    status: Option<Status>,
    #[command(flatten)]
    fields: plan::ActionOptions,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let id = context.find_action(&args.action)?.id;
    let status = args.status.map(|it| match it {
        Status::Open => ActionState::Open,
        Status::InProgress => ActionState::InProgress,
        Status::Done => ActionState::Done(Some(local_time::today())),
        Status::Dropped => ActionState::Dropped(Some(local_time::today())),
    });
    let mut changes = args.fields.to_entries(&context, out)?;
    changes.extend(args.title.map(ActionEntry::Title));

    if let Some(wanted) = &args.finding {
        changes.extend(context.find_finding(wanted)?.finding.link_entries());
    }
    if changes.is_empty() && status.is_none() {
        return Err(Failure::usage(
            "Nothing to change",
            "Use --status, --owner, --due, --cost, --finding or --title",
        ));
    }
    let mut intents: Vec<Box<dyn Intent>> =
        vec![Box::new(context.plan_view().change_action(id, changes))];
    if let Some(state) = status {
        intents.push(Box::new(SetActionState { review: context.review.id, action: id, state }));
    }
    session.apply(&intents, UserConsent::Missing).await?;
    if status.is_some()
        && let Some(row) = session
            .context()?
            .plan_view()
            .all_findings()
            .find(|finding| finding.actions.iter().any(|it| it.id == id))
    {
        let remark = if row.is_reported_done() { tr!("plan-reported-done") } else { "" };
        out.line(join_filled(&[&format!("Finding {}", row.finding.heading()), remark], " · "))?;
    }
    plan::print_saved_action(session, id, out)
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Status {
    Open,
    InProgress,
    Done,
    Dropped,
}
