//! `muster finding edit`.

use muster_model::{
    content::finding::{FindingEntry, FindingState},
    findings::ChangeFinding,
    intent::Intent,
    plan::SetFindingState,
};
use muster_system::local_time;

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// Reword or fix a finding, or accept its risk
///
/// Fixing completes its actions, and accepting drops them. A finding that came from a check needs a
/// retest. An empty text restores Muster's wording.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster finding edit 2 --state fixed")]
pub(crate) struct Args {
    /// Number in the list, or the related question
    finding: String,
    /// Title, as a statement
    #[arg(long)]
    title: Option<String>,
    #[command(flatten)]
    fields: plan::FindingOptions,
    /// New state
    #[arg(long)]
    state: Option<State>,
    /// Management's reason for accepting the risk
    #[arg(long, value_name = "TEXT", requires = "state")]
    reason: Option<String>,
    /// Management's response
    #[arg(long, value_name = "TEXT")]
    response: Option<String>,
    /// The level that today's retest found
    #[arg(long, value_name = "LEVEL", requires_all = ["state", "seen"])]
    retest: Option<String>,
    /// The retest and its outcome
    #[arg(long, value_name = "TEXT", requires = "retest")]
    seen: Option<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let workspace = context.workspace();
    let review = context.review.id;
    let row = context.find_finding(&args.finding)?;
    let id = &row.finding.id;
    let mut entries = args.fields.into_entries(&context, args.title)?;
    entries.extend(args.response.map(FindingEntry::Response));
    let mut intents: Vec<Box<dyn Intent>> =
        vec![Box::new(ChangeFinding { review, id: id.clone(), entries })];
    if let Some(state) = args.state {
        let state = match state {
            State::Open => FindingState::Open,
            State::Fixed => FindingState::Fixed,
            State::Accepted => FindingState::Accepted,
        };
        let mut retest = None;
        if let Some((level, seen)) = args.retest.zip(args.seen) {
            let question = row.finding.questions.first().and_then(|it| context.framework.node(it));
            let question = question.ok_or_else(|| {
                Failure::usage(
                    "This finding has no question to retest",
                    "Leave out --retest and --seen",
                )
            })?;
            let level = find::level(&context.framework, question, &level)?.id.clone();
            retest = row.retest(review, level, seen, local_time::today());
        }
        intents.push(Box::new(SetFindingState {
            review,
            id: id.clone(),
            state,
            reason: args.reason.unwrap_or_default(),
            retest,
        }));
    }
    session.commit(workspace, &intents, UserConsent::Missing).await?;
    plan::print_saved_finding(session, id, out)
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum State {
    Open,

    Fixed,

    Accepted,
}
