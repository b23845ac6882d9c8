//! `muster check`: a facilitator's own ratings.

use std::path::PathBuf;

use muster_base::time::Date;
use muster_core::{
    brief::{BriefCheck, describe_check_reason, listed_checks},
    plan::PlanFinding,
    text::{i18n::tr, labels::question_label},
};
use muster_model::{
    content::finding::FindingState,
    control::ReviewState,
    findings::{RecordCheck, WithdrawCheck},
};
use muster_scoring::{
    answer::{evidence::MAX_FILE, judgement::CheckMethod},
    framework::Node,
};
use muster_sync::node::command::{AttachedFile, AttachedTo};
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::{self, UserConsent, files, find},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// Rate a question by what you tested or saw yourself
///
/// A check outranks answers and agreed answers, until it is repeated or they fall below it. One
/// that is made between reviews counts in the next. Without a question, this lists the checks and
/// suggests what to check.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster check T5 2 --tested \"The restore took two days.\"")]
pub(crate) struct Args {
    /// The question
    question: Option<String>,
    /// The level that you found
    #[arg(requires = "method")]
    level: Option<String>,
    /// The test or observation, and its outcome
    #[arg(long, value_name = "TEXT", group = "method", requires = "level")]
    tested: Option<String>,
    /// The document that you read, and what it shows
    #[arg(long, value_name = "TEXT", group = "method", requires = "level")]
    document: Option<String>,
    /// Check date [default: today]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day, requires = "level")]
    date: Option<Date>,
    /// File of up to 25 MiB to attach, which all members can open; can be repeated
    #[arg(long, value_name = "FILE", requires = "level")]
    file: Vec<PathBuf>,
    /// Withdraw the check
    #[arg(long, requires = "question", conflicts_with = "level")]
    clear: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let Some(question) = &args.question else { return print_checks(&context, None, out) };
    let question = find::question(&context.framework, question)?;
    if args.clear {
        let withdraw = WithdrawCheck { review: context.review.id, question: question.id.clone() };
        session.commit(context.workspace(), &withdraw, UserConsent::Missing).await?;
    } else if let Some(level) = &args.level {
        record(&args, session, &context, question, level).await?;
    }
    print_checks(&session.context()?, Some(question), out)
}

async fn record(
    args: &Args,
    session: &CliSession,
    context: &ReviewContext,
    question: &Node,
    level: &str,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let review = context.review.id;
    // The files are read first, so that a wrong path changes nothing.
    let mut attached = Vec::new();
    for path in &args.file {
        attached.push(AttachedFile {
            review,
            to: AttachedTo::Check,
            question: question.id.clone(),
            name: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
            bytes: files::read_file(path, MAX_FILE)?,
            kind: String::new(),
            date: None,
        });
    }
    let check = RecordCheck {
        review,
        question: question.id.clone(),
        level: find::level(&context.framework, question, level)?.id.clone(),
        method: if args.tested.is_some() { CheckMethod::Tested } else { CheckMethod::Document },
        seen: args.tested.as_ref().or(args.document.as_ref()).cloned().unwrap_or_default(),
        date: args.date.unwrap_or_else(local_time::today),
        evidence: RecordCheck::own(workspace, review, &question.id)
            .map_or_default(|it| it.evidence),
    };
    session.commit(workspace, &check, UserConsent::Missing).await?;
    for file in attached {
        session.node().attach(workspace.id, file).await?;
    }
    Ok(())
}

/// Prints the check of `only`, or else all checks and the suggestions.
fn print_checks(
    context: &ReviewContext,
    only: Option<&Node>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let review = &context.review;
    let framework = &context.framework;
    let questions = only.map_or_else(|| framework.questions(), |it| vec![it]);
    let listed = listed_checks(context.workspace(), review);
    let describe =
        |it: &Node| Some(BriefCheck::new(context.workspace(), framework, it, listed.get(&it.id)?));
    let checks: Vec<BriefCheck> = questions.into_iter().filter_map(describe).collect();
    for check in &checks {
        out.line(format!("{}: {}\n  {}", check.subject, check.level, check.describe()))?;
        check.evidence.iter().try_for_each(|it| out.line(format!("  {it}")))?;
    }
    match (only, checks.is_empty()) {
        (Some(it), true) => {
            out.line(format!("{}: no check", question_label(framework, &it.id)))?;
        }
        (None, true) => out.line(tr!("agree-checks-none"))?,
        (_, false) => {}
    }
    if let Some(question) = only {
        let check = listed.get(&question.id);
        if check.is_some() && check != review.check_of(&question.id) && !review.can_be_amended() {
            out.line(tr!("agree-check-next-review"))?;
        }
        for PlanFinding { finding, .. } in context.plan_view().findings_in(FindingState::Open) {
            if finding.questions.contains(&question.id) {
                out.line(format!("Open finding {}", finding.heading()))?;
            }
        }
    }
    let is_wanted = only.is_none() && review.state != ReviewState::Closed;
    let suggested = if is_wanted { review.suggested_checks(framework) } else { Vec::new() };
    if !suggested.is_empty() {
        out.line(format!("\n{}", tr!("agree-checks-suggested")))?;
    }
    for (id, why) in &suggested {
        out.line(format!("  {}: {}", question_label(framework, id), describe_check_reason(*why)))?;
    }
    out.json(json!({ "checks": checks, "suggested": suggested }))
}
