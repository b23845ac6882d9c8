//! `muster review open`.

use muster_base::{
    ids::{MemberId, NodeId},
    time::Date,
};
use muster_core::{
    collect::status::ReviewSummary,
    setup::{
        defaults::{self, QuestionSet},
        start_review::StartReview,
    },
    text::labels,
};
use muster_model::{
    control::op::Secrecy,
    review::ReviewedAssessment,
    rights::{Permission, refusal::Refusal},
    series::CreateAssessment,
    snapshot::Workspace,
};
use muster_scoring::framework::Framework;
use muster_system::local_time;

use crate::{
    arguments::{self, UserConsent, find},
    output::{CliOutput, failure::Failure, notes},
    session::CliSession,
    shared::framework::find_framework,
};

/// Start the next review
///
/// Questions, people and visibility carry over from the last review. With another edition of its
/// framework, earlier reviews stay as they are, and targets and open actions carry over.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster review open --due \"in 3 weeks\"\n  muster review open --site Hamburg --framework nis2"
)]
pub(crate) struct Args {
    /// Title [default: the half-year]
    title: Option<String>,
    /// Site or unit; a new name starts a separate series
    #[arg(long, value_name = "NAME")]
    site: Option<String>,
    /// Another framework, or another edition of this one
    #[arg(long, value_name = "ID|FILE")]
    framework: Option<String>,
    /// Hide people's answers from each other until collecting ends
    #[arg(long, conflicts_with = "open")]
    blind: bool,
    /// Let all members see answers as they come
    #[arg(long)]
    open: bool,
    /// Due date of the answers [default: in 2 weeks]
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_due_day)]
    due: Option<Date>,
    /// A member and their dimensions, such as me=all, or `none`; can be repeated
    #[arg(long, value_name = "MEMBER=DIM,…")]
    assign: Vec<String>,
    /// Open it even if the due date has passed
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = &session.synced_workspace()?.workspace;
    workspace.may(Permission::OpenReview)?;
    let assessment = find_assessment(&args, session, workspace)?;
    let framework = assessment.framework(workspace)?;
    let mut open = defaults::review(workspace, assessment.clone(), local_time::today());
    open.title = args.title.unwrap_or(open.title);
    open.due = args.due.or(open.due);
    if args.blind || args.open {
        open.secrecy = if args.blind { Secrecy::Blind } else { Secrecy::Open };
    }
    if !args.assign.is_empty() {
        open.assignments.clear();
    }
    for wanted in args.assign.iter().filter(|it| !it.eq_ignore_ascii_case("none")) {
        open.assignments.extend(parse_assignments(workspace, framework, wanted)?);
    }
    let secrecy = open.secrecy;
    let outcome =
        session.run(&StartReview::new(workspace, open, None), UserConsent::from(args.yes)).await?;

    let workspace = &session.synced_workspace()?.workspace;
    let opened = outcome.facts.opened.and_then(|it| workspace.reviews.get(&it));
    let opened = opened.ok_or(Refusal::NoReview)?;
    let people = labels::count(opened.lanes.len(), "person", "people");
    out.line(format!("Opened {} for {people}.", labels::review_title(workspace, opened)))?;
    out.lines(&outcome.details)?;
    if !workspace.is_alone() {
        out.line(labels::secrecy_means(secrecy))?;
    }
    notes::note_unassigned(workspace, framework, opened, out)?;
    out.json(ReviewSummary::new(workspace, opened, local_time::today()))
}

fn find_assessment(
    args: &Args,
    session: &CliSession,
    workspace: &Workspace,
) -> Result<ReviewedAssessment, Failure> {
    let edition = args.framework.as_deref().map(|it| find_framework(session, it)).transpose()?;
    let current =
        || workspace.framework_of(workspace.current_review()?).map(defaults::next_edition);
    let framework = edition
        .clone()
        .or_else(current)
        .or_else(defaults::framework)
        .ok_or(Refusal::PackNotHere)?;
    // Part of a title is a new name, such as “Hamburg” beside “Hamburg Harbour”.
    let is_known = |site: &str| {
        workspace.has_assessment(site) || find::assessment_by_id(workspace, site).is_some()
    };
    if let Some(title) = args.site.clone().filter(|it| !is_known(it)) {
        let baselines = QuestionSet::All.baselines(&framework);
        return Ok(ReviewedAssessment::New(
            CreateAssessment { framework, title, scope: String::new() },
            baselines,
        ));
    }
    if args.site.is_none()
        && (edition.is_some() || workspace.assessments.is_empty())
        && let Some(found) = defaults::assessment_with(workspace, framework, QuestionSet::All)
    {
        return Ok(found);
    }
    let site = find::assessment(workspace, args.site.as_deref())?;
    Ok(match edition {
        Some(edition) => defaults::with_edition(site, edition),
        None => defaults::next_assessment(workspace, site),
    })
}

/// Parses `MEMBER=DIM,…`.
fn parse_assignments(
    workspace: &Workspace,
    framework: &Framework,
    wanted: &str,
) -> Result<Vec<(MemberId, NodeId)>, Failure> {
    let Some((member, places)) = wanted.split_once('=') else {
        let headline = format!("“{wanted}” does not say who answers what");
        return Err(Failure::usage(headline, "Write MEMBER=DIM,DIM"));
    };
    let member = find::member(workspace, member.trim())?.id;
    let mut out = Vec::new();
    for place in places.split(',').map(str::trim).filter(|it| !it.is_empty()) {
        let parts = find::answered_parts(framework, place, find::place)?;
        out.extend(parts.into_iter().map(|it| (member, it)));
    }
    Ok(out)
}
