//! `muster check`: a facilitator's own ratings.

use std::path::PathBuf;

use itertools::Itertools as _;
use muster_base::time::Date;
use muster_core::{
    brief::describe_check_reason,
    finding::{BriefCheck, listed_checks},
    plan::PlanFinding,
    text::{
        i18n::tr,
        labels::{self, join_filled, question_label},
    },
};
use muster_model::{
    content::{
        check::{CheckLog, CheckState, LoggedCheck},
        finding::FindingState,
    },
    findings::{CheckRelation, RecordCheck, WithdrawCheck},
    snapshot::Phase,
};
use muster_scoring::{answer::judgement::CheckMethod, framework::Node};
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::{self, UserConsent, files, find},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// Rate a question by what you tested or saw yourself
///
/// A check outranks answers and agreed answers, until it is retested or they fall below it. Of
/// several checks, the lowest counts. One that is made between reviews counts in the next. Without
/// a question, this lists the checks and suggests what to check.
///
/// If the question has a check already, add --retest or --also. The same day and words correct your
/// own check.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("content").args(["level", "id"]).multiple(true))]
#[command(
    after_help = "Examples:\n  muster check T5 2 --tested \"The restore took two days.\"\n  muster check T5 4 --tested \"It took an hour.\" --retest"
)]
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
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day, requires = "content")]
    date: Option<Date>,
    /// File of up to 25 MiB to attach, which all members can open; can be repeated
    #[arg(long, value_name = "FILE", requires = "content")]
    file: Vec<PathBuf>,
    /// Take the file with this name out of the check; can be repeated
    #[arg(long, value_name = "NAME", requires = "id")]
    without: Vec<String>,
    /// It examines the same thing as the earlier check; name that if there are several
    #[arg(long, value_name = "ID,…", num_args = 0..=1, value_delimiter = ',', group = "relation", requires = "level")]
    retest: Option<Vec<String>>,
    /// It examines something else, so the earlier checks still count
    #[arg(long, group = "relation", requires = "level")]
    also: bool,
    /// The check to correct or withdraw; what you leave out stays as it is
    #[arg(long, value_name = "ID", group = "relation", requires = "question")]
    id: Option<String>,
    /// Withdraw the check; what it retested counts again
    #[arg(long, requires = "question", conflicts_with_all = ["level", "date", "file", "without"])]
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
    let workspace = context.workspace();
    let log = workspace.check_log(workspace.place_for_check(&context.review).0);
    let stored = StoredChecks { context: &context, question, log: &log };
    if args.clear {
        let check = match &args.id {
            Some(id) => Some(stored.find(id)?),
            None => stored.only_standing("Name the one to withdraw with --id ID")?,
        };
        let withdrawal = check.map(|it| WithdrawCheck { review: context.review.id, id: it.id });
        session.apply(&Vec::from_iter(withdrawal), UserConsent::Missing).await?;
    } else if let Some(check) = stored.to_intent(&args)? {
        session.apply(&check, UserConsent::Missing).await?;
        if context.review.phase() == Phase::Finished {
            out.line(tr!("agree-check-next-review"))?;
        }
    }
    print_checks(&session.context()?, Some(question), out)
}

/// The checks of one question, as arguments name them.
struct StoredChecks<'a> {
    context: &'a ReviewContext,
    question: &'a Node,
    log: &'a CheckLog,
}

impl<'a> StoredChecks<'a> {
    /// Returns the check that `args` record or correct, if any.
    fn to_intent(&self, args: &Args) -> Result<Option<RecordCheck>, Failure> {
        let Self { context, question, log } = *self;
        let review = context.review.id;
        let corrected = args.id.as_ref().map(|it| self.find(it)).transpose()?;
        let mut check = match (&args.level, corrected) {
            (Some(level), _) => {
                let level = find::level(&context.framework, question, level)?.id.clone();
                let seen =
                    args.tested.as_ref().or(args.document.as_ref()).cloned().unwrap_or_default();
                let date = corrected.map_or_else(local_time::today, |it| it.check.date);
                RecordCheck {
                    method: if args.tested.is_some() {
                        CheckMethod::Tested
                    } else {
                        CheckMethod::Document
                    },
                    ..RecordCheck::new(review, question.id.clone(), level, seen, date)
                }
            }
            (None, Some(stored)) => RecordCheck::correction(review, stored),
            (None, None) => return Ok(None),
        };
        check.date = args.date.unwrap_or(check.date);
        check.files = files::read_check_files(&args.file)?;
        for name in &args.without {
            let mut evidence = corrected.into_iter().flat_map(|it| &it.check.evidence);
            let piece = evidence.find(|it| it.file_ref().is_some_and(|file| file.name == *name));
            let unknown = || {
                Failure::usage(
                    format!("The check has no file “{name}”"),
                    format!("`muster check {}` lists them", self.name()),
                )
            };
            check.removed.push(piece.ok_or_else(unknown)?.clone());
        }
        check.relation = match (corrected, args.retest.as_deref()) {
            (Some(it), _) => CheckRelation::Correction(it.id),
            (None, Some([])) => {
                let only = self.only_standing("Name the one that you repeated with --retest ID")?;
                let only = only.ok_or_else(|| {
                    Failure::usage(
                        format!("{} has no check to retest", self.name()),
                        "Leave out --retest",
                    )
                })?;
                CheckRelation::Retest([only.id].into())
            }
            (None, Some(ids)) => {
                let checks = ids.iter().map(|it| self.find(it));
                CheckRelation::Retest(checks.map_ok(|it| it.id).collect::<Result<_, _>>()?)
            }
            (None, None) if args.also => CheckRelation::Further,
            (None, None) if check.needs_relation(log, context.workspace().me) => {
                return Err(Failure::decision(
                    format!("{} has a check already: {}", self.name(), self.list_standing()),
                    "Add --retest if you examined the same thing again, or --also if it was something else",
                ));
            }
            (None, None) => CheckRelation::Unstated,
        };
        Ok(Some(check))
    }

    fn name(&self) -> String {
        labels::short_name(self.question)
    }

    /// Finds a check by the beginning of its id.
    fn find(&self, wanted: &str) -> Result<&'a LoggedCheck, Failure> {
        let start = wanted.trim().to_lowercase();
        let mut found: Vec<_> = self.log.of_question(&self.question.id).iter().collect();
        found.retain(|it| {
            !it.is_withdrawn() && !start.is_empty() && it.id.to_string().starts_with(&start)
        });
        let problem = match found.as_slice() {
            [only] => return Ok(only),
            [] => format!("{} has no check “{wanted}”", self.name()),
            _ => format!("Several checks begin with “{wanted}”"),
        };
        Err(Failure::usage(problem, format!("`muster check {}` shows their ids", self.name())))
    }

    /// Returns the check that stands, if any. With several, the user has to follow `remedy`.
    fn only_standing(&self, remedy: &str) -> Result<Option<&'a LoggedCheck>, Failure> {
        let mut standing = self.log.standing(&self.question.id);
        match (standing.next(), standing.next()) {
            (only, None) => Ok(only),
            (_, Some(_)) => Err(Failure::decision(
                format!("{} has several checks: {}", self.name(), self.list_standing()),
                remedy,
            )),
        }
    }

    fn list_standing(&self) -> String {
        let describe = |it: &LoggedCheck| {
            let words = it.check.seen.split_whitespace().join(" ");
            format!("{} of {} (“{words}”)", it.id.short(), labels::format_day(it.check.date))
        };
        self.log.standing(&self.question.id).map(describe).join("; ")
    }
}

/// Prints the checks of `only`, or else all checks and the suggestions.
fn print_checks(
    context: &ReviewContext,
    only: Option<&Node>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let review = &context.review;
    let framework = &context.framework;
    let log = listed_checks(context.workspace(), review);
    let mut all = Vec::new();
    for question in only.map_or_else(|| framework.questions(), |it| vec![it]) {
        let lowest = log.lowest(&question.id).map(|it| it.id);
        let mut own: Vec<_> = log.of_question(&question.id).iter().collect();
        own.sort_by_key(|it| (Some(it.id) != lowest, !it.stands()));
        let is_one_of_several = log.standing(&question.id).nth(1).is_some();
        for logged in own {
            let Some(check) = BriefCheck::of_record(context.workspace(), framework, logged) else {
                continue;
            };
            let is_decisive = is_one_of_several && Some(logged.id) == lowest;
            let state =
                if is_decisive { tr!("agree-check-lowest") } else { check.describe_state() };
            out.line(join_filled(
                &[&format!("{}: {}", check.subject, check.level), &check.id, state],
                " · ",
            ))?;
            out.line(format!("  {}", check.describe()))?;
            check.evidence.iter().try_for_each(|it| out.line(format!("  {it}")))?;
            all.push(check);
        }
    }
    let (checks, earlier): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|it| it.state == CheckState::Standing);
    match (only, checks.is_empty()) {
        (Some(it), true) => out.line(format!("{}: no check", question_label(framework, &it.id)))?,
        (None, true) if earlier.is_empty() => out.line(tr!("agree-checks-none"))?,
        _ => {}
    }
    if let Some(question) = only {
        for PlanFinding { finding, .. } in context.plan_view().findings_in(FindingState::Open) {
            if finding.questions.contains(&question.id) {
                out.line(format!("Open finding {}", finding.heading()))?;
            }
        }
    }
    let is_wanted = only.is_none() && review.phase() != Phase::Finished;
    let suggested = if is_wanted { review.suggested_checks(framework) } else { Vec::new() };
    if !suggested.is_empty() {
        out.line(format!("\n{}", tr!("agree-checks-suggested")))?;
    }
    for (id, why) in &suggested {
        out.line(format!("  {}: {}", question_label(framework, id), describe_check_reason(*why)))?;
    }
    out.json(json!({ "checks": checks, "earlier": earlier, "suggested": suggested }))
}
