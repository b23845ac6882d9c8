//! `muster action edit`.

use muster_model::{
    content::action::{ActionEntry, ActionState},
    plan::ChangeActions,
    rights::Permission,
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
/// The plan remembers the first date and cost, unless you correct them within a week. An action's owner can set its
/// status, whatever their role.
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
        Status::Done => ActionState::Done(local_time::today()),
        Status::Dropped => ActionState::Dropped(local_time::today()),
    });
    let mut changes = args.fields.to_entries(&context, out)?;
    changes.extend(args.title.map(ActionEntry::Title));
    changes.extend(status.map(ActionEntry::Status));
    if let Some(wanted) = &args.finding {
        let (review, finding) = context.find_finding(wanted)?;
        context.workspace().may(Permission::WriteFindings(review))?;
        changes.extend(finding.link_entries());
    }
    if changes.is_empty() {
        return Err(Failure::usage(
            "Nothing to change",
            "Use --status, --owner, --due, --cost, --finding or --title",
        ));
    }
    let entries = changes.into_iter().map(|it| (id, it)).collect();
    let intent = ChangeActions {
        assessment: context.review.assessment,
        review: Some(context.review.id),
        entries,
    };
    session.commit(context.workspace(), &intent, UserConsent::Missing).await?;
    plan::print_saved_action(session, id, out)
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Status {
    Open,
    InProgress,
    Done,
    Dropped,
}
