//! `muster finding edit`.

use std::path::PathBuf;

use muster_base::time::Date;
use muster_model::{
    content::finding::{FindingEntry, FindingState},
    findings::{ChangeFinding, RecordCheck},
    intent::Intent,
    plan::SetFindingState,
};
use muster_system::local_time;

use crate::{
    arguments::{self, UserConsent, files, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan,
};

/// Reword or fix a finding, or accept its risk
///
/// Fixing completes its actions, and accepting drops them. A finding that came from a check needs a
/// retest. If its work was reported done, --state open says that it isn't checked yet. An empty text
/// restores Muster's wording.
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
    /// Last day for which the risk is accepted [default: in a year]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_due_day, requires = "state")]
    until: Option<Date>,
    /// Management's response
    #[arg(long, value_name = "TEXT")]
    response: Option<String>,
    /// The level that the retest found
    #[arg(long, value_name = "LEVEL", requires_all = ["state", "seen"])]
    retest: Option<String>,
    /// The retest and its outcome
    #[arg(long, value_name = "TEXT", requires = "retest")]
    seen: Option<String>,
    /// Date of the retest [default: today]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day, requires = "retest")]
    date: Option<Date>,
    /// File of up to 25 MiB to attach to the retest; can be repeated
    #[arg(long, value_name = "FILE", requires = "retest")]
    file: Vec<PathBuf>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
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
        if args.until.is_some() && state != FindingState::Accepted {
            return Err(Failure::usage(
                "Only an accepted risk has an end",
                "Use --state accepted, or leave out --until",
            ));
        }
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
            let files = files::read_check_files(&args.file)?;
            let date = args.date.unwrap_or_else(local_time::today);
            retest = row.retest(review, level, seen, date).map(|it| RecordCheck { files, ..it });
        }
        intents.push(Box::new(SetFindingState {
            review,
            id: id.clone(),
            state,
            reason: args.reason.unwrap_or_default(),
            until: args.until,
            retest,
        }));
    }
    session.apply(&intents, UserConsent::Missing).await?;
    plan::print_saved_finding(session, id, out)
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum State {
    Open,

    Fixed,

    Accepted,
}
