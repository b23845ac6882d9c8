//! `muster xray`: problems to fix before the result is used.

use muster_model::xray::XrayFinding;
use muster_sync::node::clock;
use muster_system::local_time;
use muster_view::{
    review::brief,
    text::{i18n::tr, xray},
};

use super::{
    failure::Failure,
    json,
    out::CliOutput,
    result::brief::print_section,
    session::{CliSession, ReviewContext},
};

/// See what to fix before the result is used
///
/// The checks find, among other things, high levels that were never tested, outdated evidence, missing answers,
/// questions that only one person answered, and answers that changed since the group agreed. They change nothing.
#[derive(Debug, clap::Args)]
pub(super) struct XrayCommand {
    /// Check other people's answers even if this review is blind and you haven't sent yours yet
    #[arg(long)]
    early: bool,
}

impl XrayCommand {
    pub(super) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let context = session.context()?.with_all_answers(self.early.into())?;
        let findings = xray::run_checks(
            context.workspace(),
            &context.framework,
            &context.review,
            local_time::local_day(clock::now()),
        );
        out.line(format!("{}: {}", context.review.title, xray::count_findings(&findings)))?;
        for it in &findings {
            print_finding(&context, it, out)?;
        }
        let firmness =
            brief::to_lines(&brief::doubts_before_signing(context.workspace(), &context.review));
        print_section(tr!("brief-firmness"), &firmness, out)?;
        let json: Vec<_> = findings.iter().map(|it| finding_json(&context, it)).collect();
        out.json(json::Xray { review: context.review.id, findings: json, firmness })
    }
}

/// Prints a finding with the questions, people or actions that it concerns, its reason and a remedy.
pub(super) fn print_finding(
    context: &ReviewContext,
    finding: &XrayFinding,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let places = xray::finding_places(context.workspace(), &context.framework, finding);
    out.line(format!(
        "\n{} ({}): {places}",
        xray::check_title(finding.check),
        finding.place_count()
    ))?;
    out.line(format!("  {}", xray::check_reason(finding.check)))?;
    out.line(format!("  {}", describe_remedy(context, finding)))
}

fn describe_remedy(context: &ReviewContext, finding: &XrayFinding) -> String {
    let first = finding.questions.first().map(|it| xray::question_name(&context.framework, it));
    xray::remedy_command(finding.check, context.review.state, first.as_deref())
}

/// Returns a finding as JSON.
pub(super) fn finding_json<'a>(
    context: &ReviewContext,
    finding: &'a XrayFinding,
) -> json::WeakPoint<'a> {
    let page = xray::remedy_page(finding.check, context.review.state);
    json::WeakPoint {
        check: finding.check,
        title: xray::check_title(finding.check),
        reason: xray::check_reason(finding.check),
        questions: &finding.questions,
        people: &finding.people,
        actions: &finding.actions,
        count: finding.place_count(),
        remedy: describe_remedy(context, finding),
        page: page.title(),
    }
}
