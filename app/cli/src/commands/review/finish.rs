//! `muster review finish`.

use std::sync::Arc;

use muster_core::{
    brief::describe_headline,
    result::finish::SignAndFinish,
    text::{i18n::tr, labels},
};
use muster_model::{content::action::ReviewInterval, snapshot::Phase};
use muster_report::profile::{self, ProfileText};
use muster_sync::node::state::NodeState;
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure, notes::note_older_devices},
    session::CliSession,
    shared::plan,
};

/// Sign the result and finish the review
///
/// You sign the ratings with the findings, plan and summary, which `muster report -` shows. Later
/// changes to those print as updates; a rating changes only with `muster review correct`. It ends
/// collecting if necessary.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster review finish --next year")]
pub(crate) struct Args {
    /// Note with your signature
    #[arg(long, value_name = "TEXT")]
    note: Option<String>,
    /// Interval between reviews [default: as before, at first half-year]
    #[arg(long, value_name = "INTERVAL")]
    next: Option<Interval>,
    /// Finish even if something is unsettled
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    // The signature covers all answers.
    let context = session
        .selected_review_preferring(|it| it.phase() != Phase::Finished)?
        .read_early(UserConsent::Given);
    let workspace = context.workspace();
    crate::shared::answer::replies::note_unclear_lines(&context, out)?;
    note_older_devices(&context.synced, out)?;
    let author = ProfileText::Author.read(session.data_dir());
    let finish = SignAndFinish {
        note: args.note.unwrap_or_default(),
        author: author.filter(|it| profile::name_author(workspace, &context.review, it).is_some()),
        interval: args.next.map(ReviewInterval::from),
        // Only a person fixes a finding, and a command shows no ticks before it signs.
        recovered: Vec::new(),
        ..SignAndFinish::new(workspace, &context.review, local_time::today())
    };
    let mut seen = NodeState::clone(&session.node_state());
    seen.workspaces.insert(workspace.id, Arc::clone(&context.synced));
    session.run_seeing(&seen, &finish, UserConsent::from(args.yes).into()).await?;
    out.lines(finish.author.as_ref().map(|it| tr!("brief-prepared-by-name", name = it)))?;

    let finished = session.selected_review_preferring(|it| it.id == finish.review)?;
    let workspace = finished.workspace();
    let review = &finished.review;
    out.line(describe_headline(workspace, review))?;
    if review.phase() != Phase::Finished {
        return Err(Failure::decision(
            tr!("results-finish-result-moved"),
            "Look at `muster result`, then finish again",
        ));
    }
    let title = labels::review_title(workspace, review);
    out.line(format!("{title} is signed and finished. Fingerprint: {}", review.fingerprint))?;
    out.lines(plan::describe_recovered(&finished.plan_view()))?;
    out.json(json!({ "review": review.id, "fingerprint": review.fingerprint }))
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum Interval {
    Quarter,
    HalfYear,
    Year,
}

impl From<Interval> for ReviewInterval {
    fn from(interval: Interval) -> Self {
        match interval {
            Interval::Quarter => Self::Quarter,
            Interval::HalfYear => Self::HalfYear,
            Interval::Year => Self::Year,
        }
    }
}
