//! `muster result`: the result on one screen, or its reasons.

mod text;

use muster_base::{
    ids::{FrameworkHash, ReviewId},
    time::Date,
};
use muster_core::{
    brief::{Brief, Calculation, QuestionRating},
    finding::BriefFinding,
    result::{
        seal::{self, SealNotice},
        version,
    },
    text::labels,
};
use muster_model::{control::ReviewState, rights::Permission, snapshot::Phase};
use muster_report::brief_json;
use muster_system::local_time;
use serde::Serialize;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::plan::describe_recovered,
};

/// See the result: tier, scores and open findings
///
/// Numbers are rounded here, and exact with --json.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster result\n  muster result --explain\n  muster result --question S2"
)]
pub(crate) struct Args {
    /// Show why this tier, what changed, what to improve next, and every rule with its numbers
    #[arg(long)]
    explain: bool,
    /// Show the rating of one question
    #[arg(long, value_name = "ID", conflicts_with = "explain")]
    question: Option<String>,
    /// Include other people's answers even if this review is blind and you haven't sent yours yet
    #[arg(long)]
    early: bool,
}

/// The brief, with all that identifies the review.
#[derive(Serialize)]
struct Output<'a> {
    #[serde(flatten)]
    sentences: serde_json::Value,
    #[serde(flatten)]
    calculation: &'a Calculation,
    framework: FrameworkName<'a>,
    review: ReviewName<'a>,
    /// Devices with equal fingerprints have the same result.
    fingerprint: &'a str,
    inputs_hash: &'a str,
    /// Whether this device can't read some answers, so that its result may differ from that of
    /// others.
    sealed: bool,
    /// Alarms, corrections and other irregularities.
    remarks: Vec<String>,
}

#[derive(Serialize)]
struct QuestionOutput<'a> {
    #[serde(flatten)]
    rating: QuestionRating,
    findings: Vec<&'a BriefFinding>,
}

#[derive(Serialize)]
struct FrameworkName<'a> {
    id: &'a str,
    version: &'a str,
    hash: FrameworkHash,
    licence: &'a str,
}

#[derive(Serialize)]
struct ReviewName<'a> {
    id: ReviewId,
    title: &'a str,
    state: ReviewState,
    as_of: Date,
}

pub(crate) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let context = session.context()?.with_all_answers(args.early.into())?;
    let review = &context.review;
    let (workspace, day) = version::result_source(context.workspace(), review, local_time::today());
    let workspace = workspace.as_ref();
    let brief = Brief::current(workspace, review, day).ok_or_else(|| {
        Failure::failed("There is no result yet", "Sync first: part of the review is not here")
    })?;
    let sealed = seal::is_partial(workspace, review);
    if sealed && let Some(notice) = SealNotice::new(workspace, review) {
        out.line(format!("{}. {}", notice.headline, notice.sentence))?;
    }
    if let Some(wanted) = &args.question {
        let question = find::question(&context.framework, wanted)?;
        let rating = QuestionRating::new(workspace, review, &brief, question).ok_or_else(|| {
            Failure::failed(
                "This question has no rating",
                "It isn't part of this review, or it is answered in words",
            )
        })?;
        let findings = brief.findings().filter(|it| it.questions.contains(&question.id));
        let output = QuestionOutput { rating, findings: findings.collect() };
        out.line(labels::question_title(&context.framework, question))?;
        text::print_question(&output, out)?;
        return out.json(output);
    }
    let pack = context.framework.pack();
    let output = Output {
        sentences: brief_json::to_json(&brief),
        calculation: &brief.calculation,
        framework: FrameworkName {
            id: pack.id.as_str(),
            version: &pack.version,
            hash: context.framework.hash(),
            licence: &pack.licence,
        },
        review: ReviewName {
            id: review.id,
            title: &review.title,
            state: review.state,
            as_of: local_time::judged_on(review),
        },
        fingerprint: &review.fingerprint,
        inputs_hash: &review.inputs_hash,
        sealed,
        remarks: [
            Vec::from_iter(version::describe_update(workspace, review, day)),
            text::list_remarks(workspace, review),
        ]
        .concat(),
    };
    text::print_screen(&context, &brief, &output, out)?;
    // Afterwards, a tick would turn the signed report into an update.
    if workspace.may(Permission::CloseReview(review.id)).is_ok()
        && review.phase() != Phase::Finished
    {
        describe_recovered(&context.plan_view()).into_iter().try_for_each(|it| out.note(it))?;
    }
    if args.explain {
        text::print_explanation(&context, &brief, out)?;
    }
    out.json(output)
}
