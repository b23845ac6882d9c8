//! `muster lift` and `muster result --what-if`: the smallest changes that reach the next tier, and the effect
//! of a given change.

use muster_model::scoring::{self, AnswerChange, NoLift, ReviewOutcome, ScoringInputs};
use muster_view::{
    review::{lift::LiftText, results},
    text::{explain::describe_no_lift, i18n::tr, labels},
};
use serde_json::json;

use crate::{
    failure::Failure,
    find,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// See which answers would lead to the next tier
///
/// The command looks for the fewest answers to change. It doesn't know how much effort a change takes.
#[derive(Debug, clap::Args)]
pub(crate) struct LiftCommand {
    /// Print only the number of answers
    #[arg(long)]
    count: bool,
    /// Use other people's answers even if this review is blind and you haven't submitted yours yet
    #[arg(long)]
    early: bool,
}

impl LiftCommand {
    pub(crate) fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let context = session.context()?;
        context.check_early_look(self.early.into())?;
        let framework = &context.framework;
        let inputs = scored_inputs(&context)?;
        if let Some(partial) = results::partial_result(context.workspace(), &context.review) {
            out.line(format!("{partial}\n"))?;
        }
        let lift = match scoring::find_lift(framework, inputs) {
            Ok(lift) => lift,
            Err(NoLift::AtTop) => {
                out.line(format!("{}.", labels::capitalize(tr!("explain-at-top"))))?;
                return out
                    .json(json!({ "lift": null, "reason": describe_no_lift(&NoLift::AtTop) }));
            }
            Err(err @ (NoLift::NoLadder | NoLift::OutOfReach { .. })) => {
                let remedy = match &err {
                    NoLift::NoLadder => {
                        "`muster gaps` shows what each part asks for next, and what is short of its target"
                    }
                    NoLift::OutOfReach { .. } | NoLift::AtTop => {
                        "`muster result --explain` shows every rule with its numbers"
                    }
                };
                return Err(Failure::failed(labels::capitalize(&describe_no_lift(&err)), remedy));
            }
        };
        let coverage = scoring::score_review(framework, inputs).coverage;
        let unanswered = coverage.applicable.saturating_sub(coverage.answered);
        if unanswered > 0 {
            let n = labels::count(unanswered, "question is", "questions are");
            out.line(format!("{n} not answered yet; answers to them may already be enough."))?;
        }
        if unanswered > coverage.answered {
            out.line(format!(
                "Too few answers to say which of them would lead to {}.",
                lift.rung.name
            ))?;
            return out.json(json!({ "lift": null, "unanswered": unanswered }));
        }
        let text = LiftText::new(framework, &lift);
        out.line(format!("{}. {}", text.headline, text.certainty))?;
        for step in text.steps.iter().filter(|_| !self.count) {
            out.line(format!("  {}\n    {}", step.question, step.change))?;
        }
        out.json(json!({ "lift": lift, "unanswered": unanswered }))
    }
}

/// Returns the inputs from which the result was computed.
fn scored_inputs(context: &ReviewContext) -> Result<&ScoringInputs, Failure> {
    context.review.inputs.as_deref().ok_or_else(super::no_result)
}

/// Computes the result as if all respondents had given the answers in `requests`, each of the form `QUESTION=LEVEL`.
pub(super) fn what_if(
    context: &ReviewContext,
    requests: &[String],
) -> Result<ReviewOutcome, Failure> {
    let framework = &context.framework;
    let mut changes = Vec::new();
    for request in requests {
        let (question, level) = request.split_once('=').ok_or_else(|| {
            let headline = format!("“{request}” is not QUESTION=LEVEL");
            Failure::usage(headline, "Write it like `--what-if S2=4,S3=3`")
        })?;
        let node = find::question(framework, question.trim())?;
        let to = find::level(framework, node, level.trim())?.id.clone();
        changes.push(AnswerChange { question: node.id.clone(), to, proven: false });
    }
    Ok(scoring::what_if(framework, scored_inputs(context)?, &changes))
}
