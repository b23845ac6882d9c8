//! `muster result`: the tier, its certainty and the reasons.

pub(super) mod brief;
pub(super) mod compare;
mod crosswalk_reading;
pub(super) mod disagreement;
mod print;
mod signed;
mod team;
mod what_if;

use std::sync::Arc;

use muster_model::{
    framework::Framework,
    ids::{FrameworkHash, MemberId, ReviewId},
    scoring::ReviewOutcome,
    time::{Date, Timestamp},
    workspace::{LaneView, Review, ReviewState, amendments::Amendment, decisions::LateDecision},
};
use serde::Serialize;
use serde_json::Value;

use self::print::{ResultDetail, ResultPrinter};
use muster_system::local_time;
use muster_view::{
    review::{
        brief::Brief,
        results::{self, ResultsPage},
    },
    text::{explain::describe_alarm, result_json},
};

use super::{
    failure::Failure,
    find,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// See the result: headline, summary, scores, findings, roadmap, and how firm it is
///
/// Numbers are rounded here, and exact with --json.
///
/// With `--as`, `--json` has `review {id, title, state, as_of}, framework {id, version, hash, licence}, sealed, target
/// {id, version, title}, dimensions [{title, categories [{id, title, answers [{question, title, relation, to, within,
/// through, sources, level, respondents, documented, evidence [{name, level}]}], untouched}]}], sources`. A relation is
/// `equal`, `subset` (the question asks for less), `superset` or `intersects`. `to` is the related category or a part
/// of it. `within` is the question's group, if the relation was stated for the group. `through` is the framework in
/// between, if two crosswalks were combined. `untouched` lists the requirements that no question relates to.
///
/// With `--team`, `--json` has `review, framework, sealed, teams [{team, people, result {tier, tier_id, dimensions
/// [{id, title, score}]}}]`. In a team of fewer than 5 respondents, `result` is null; a question counts only if at
/// least 5 of the team chose a level.
#[derive(Debug, clap::Args)]
pub(super) struct ResultCommand {
    /// Explain the result: print every rule with its numbers, or with --as every related answer
    #[arg(long)]
    explain: bool,
    /// Show the result as it would be if all respondents gave these answers; nothing is changed
    #[arg(long, value_name = "QUESTION=LEVEL,…", value_delimiter = ',')]
    what_if: Vec<String>,
    /// Show the result as it was: a day, a day and time (“2026-11-21 14:30”), or when the review was opened,
    /// revealed or signed; read-only
    #[arg(long, value_name = "MOMENT", conflicts_with = "what_if")]
    at: Option<String>,
    /// Show the categories of another framework, each with the levels of the answers that relate to it
    #[arg(long = "as", value_name = "FRAMEWORK", conflicts_with = "what_if")]
    other_framework: Option<String>,
    /// Show a separate result for each team; teams of fewer than 5 respondents are left out
    #[arg(long, conflicts_with_all = ["what_if", "explain", "other_framework"])]
    team: bool,
    /// Show the result of other people's answers even if this review is blind and you haven't submitted yours yet
    #[arg(long)]
    early: bool,
}

/// Output of `muster result --json`.
#[derive(Debug, Serialize)]
pub(crate) struct ResultJson<'a> {
    /// The part that the JSON report has too.
    #[serde(flatten)]
    outcome: Value,
    framework: FrameworkJson<'a>,
    review: ReviewJson<'a>,
    /// Fingerprint of the inputs and the tier. Devices with equal fingerprints have the same result.
    fingerprint: &'a str,
    /// Hash of the inputs.
    inputs_hash: &'a str,
    /// The result as a board reads it; left out with assumed answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    brief: Option<Brief>,
    /// Assumed answers; left out of a real result.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    what_if: Vec<String>,
    /// Point in time of the result, if it is a past one.
    #[serde(skip_serializing_if = "Option::is_none")]
    at: Option<Timestamp>,
    /// Whether this device can't decrypt some of the answers, so that its result may differ from that of
    /// others.
    sealed: bool,
    /// Problems with members' answers in a revealed review, such as a reveal that altered or left out a submission.
    alarms: Vec<AlarmJson>,
    /// Agreed answers and settings that came too late to count.
    late_decisions: &'a [LateDecision],
    /// Accepted late submissions and excluded answers; left out if there are none.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    amendments: &'a [Amendment],
}

#[derive(Debug, Serialize)]
struct AlarmJson {
    member: MemberId,
    text: &'static str,
    /// Whether only a modified program can have caused this.
    is_tampering: bool,
}

#[derive(Debug, Serialize)]
struct FrameworkJson<'a> {
    id: &'a str,
    version: &'a str,
    hash: FrameworkHash,
    licence: &'a str,
}

#[derive(Debug, Serialize)]
struct ReviewJson<'a> {
    id: ReviewId,
    title: &'a str,
    state: ReviewState,
    /// Day on which the evidence is judged.
    as_of: Date,
}

impl<'a> ResultJson<'a> {
    /// Returns the JSON form of `outcome`.
    pub(crate) fn new(
        review: &'a Review,
        framework: &'a Framework,
        outcome: &ReviewOutcome,
    ) -> Self {
        Self {
            outcome: result_json::outcome_json(outcome),
            framework: FrameworkJson::new(framework),
            review: ReviewJson::new(review),
            fingerprint: &review.fingerprint,
            inputs_hash: &review.inputs_hash,
            brief: None,
            what_if: Vec::new(),
            at: None,
            sealed: review.sealed,
            alarms: review.lanes.values().filter_map(AlarmJson::new).collect(),
            late_decisions: &review.board.late,
            amendments: &review.amendments,
        }
    }
}

impl<'a> FrameworkJson<'a> {
    fn new(framework: &'a Framework) -> Self {
        let pack = framework.pack();
        let (id, hash) = (pack.id.as_str(), framework.hash());
        Self { id, version: &pack.version, hash, licence: &pack.licence }
    }
}

impl<'a> ReviewJson<'a> {
    fn new(review: &'a Review) -> Self {
        let (state, as_of) = (review.state, local_time::judged_on(review));
        Self { id: review.id, title: &review.title, state, as_of }
    }
}

impl AlarmJson {
    fn new(lane: &LaneView) -> Option<Self> {
        let alarm = lane.alarm?;
        let text = describe_alarm(alarm);
        Some(Self { member: lane.member, text, is_tampering: alarm.is_tampering() })
    }
}

impl ResultCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let current = session.context()?;
        current.check_early_look(self.early.into())?;
        let partial = results::partial_result(current.workspace(), &current.review);
        let (context, moment) = self.context_at(session, current, out).await?;
        let outcome = context.review.result.as_ref().ok_or_else(no_result)?;
        let assumed;
        let outcome = if self.what_if.is_empty() {
            outcome
        } else {
            assumed = Arc::new(what_if::what_if(&context, &self.what_if)?);
            let assumptions: Vec<&str> = self.what_if.iter().map(|it| it.trim()).collect();
            out.line(format!("If everybody said {}:\n", assumptions.join(", ")))?;
            &assumed
        };
        // `partial` describes the current review. A past state (`--at`) can have sealed answers even if the current one
        // has none.
        let partial = partial.or_else(|| {
            let is_sealed = context.review.sealed;
            is_sealed.then(|| "Sealed: not all answers of that time can be read here".to_owned())
        });
        let partial = partial.as_deref();
        let detail = if self.explain { ResultDetail::All } else { ResultDetail::Few };
        if let Some(wanted) = &self.other_framework {
            let reading = crosswalk_reading::read_as(session, &context, wanted)?;
            return crosswalk_reading::print_reading(&context, &reading, partial, detail, out);
        }
        if self.team {
            return team::print_teams(&context, partial, out);
        }
        let (review, framework) = (&context.review, &context.framework);
        let page = ResultsPage::with_outcome(context.workspace(), review, framework, Some(outcome));
        let result = page.result.as_ref().ok_or_else(no_result)?;
        let printer =
            ResultPrinter { context: &context, subtitle: &page.subtitle, result, partial };
        let brief = self
            .what_if
            .is_empty()
            .then(|| {
                Brief::current(
                    context.workspace(),
                    review,
                    moment.map_or_else(local_time::today, local_time::local_day),
                )
            })
            .flatten();
        printer.print(outcome, brief.as_ref(), detail, out)?;
        let json = ResultJson {
            at: moment,
            brief,
            sealed: partial.is_some(),
            ..ResultJson::new(review, framework, outcome)
        };
        if self.what_if.is_empty() {
            printer.print_footer(out)?;
            out.json(json)
        } else {
            // These answers are assumed, so there is no fingerprint.
            out.json(ResultJson { fingerprint: "", inputs_hash: "", what_if: self.what_if, ..json })
        }
    }

    /// Returns the review at the point in time of `--at`, and that time. Without `--at`, returns `current` and `None`.
    async fn context_at(
        &self,
        session: &CliSession,
        current: ReviewContext,
        out: &mut CliOutput,
    ) -> Result<(ReviewContext, Option<Timestamp>), Failure> {
        match self.at.as_deref().map(str::trim) {
            None => Ok((current, None)),
            Some("signed") => {
                let (context, at) = signed::signed_review(&current, out)?;
                Ok((context, Some(at)))
            }
            Some(wanted) => {
                let moment = find::moment(&current.review, wanted)?;
                let context = session.review_at(&current, moment).await?;
                out.line(format!("As it was at {}:\n", local_time::format_minute(moment)))?;
                Ok((context, Some(moment)))
            }
        }
    }
}

/// Returns the error for a review whose result can't be computed on this device.
pub(crate) fn no_result() -> Failure {
    Failure::failed("There is no result yet", "Sync first: part of the review is not here")
}
