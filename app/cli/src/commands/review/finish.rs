//! `muster review finish`.

use muster_core::{
    brief::describe_headline,
    text::{i18n::tr, labels},
};
use muster_model::{
    content::action::ReviewInterval, plan::SetInterval, review::FinishReview, snapshot::Review,
};
use muster_report::profile::{self, ProfileText};
use serde_json::json;

use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure, notes::note_older_devices},
    session::{CliSession, confirm_cautions, prepare},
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
    let context =
        session.selected_review_preferring(Review::can_be_amended)?.read_early(UserConsent::Given);
    let workspace = context.workspace();
    let assessment = context.review.assessment;
    crate::shared::answer::replies::note_unclear_lines(&context, out)?;
    note_older_devices(&context.synced, out)?;
    let finish = FinishReview { review: context.review.id, note: args.note.unwrap_or_default() };
    let current = || session.selected_review_preferring(|it| it.id == finish.review);
    let mut edits = prepare(workspace, &finish)?;
    confirm_cautions(workspace, edits.cautions(), args.yes.into())?;
    let author = ProfileText::Author.read(session.data_dir()).unwrap_or_default();
    if let Some(naming) = profile::name_author(workspace, &context.review, &author) {
        session.commit(workspace, &naming, args.yes.into()).await?;
        out.line(tr!("brief-prepared-by-name", name = author))?;
        // The fingerprint covers the author line.
        edits = prepare(current()?.read_early(UserConsent::Given).workspace(), &finish)?;
    }
    if let Some(next) = args.next {
        let interval = match next {
            Interval::Quarter => ReviewInterval::Quarter,
            Interval::HalfYear => ReviewInterval::HalfYear,
            Interval::Year => ReviewInterval::Year,
        };
        edits = prepare(workspace, &SetInterval { assessment, interval })?.then(edits);
    }
    session.commit_confirmed(workspace.id, edits).await?;

    let finished = current()?;
    let workspace = finished.workspace();
    let review = &finished.review;
    out.line(describe_headline(workspace, review))?;
    if review.can_be_amended() {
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
