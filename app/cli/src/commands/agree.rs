//! `muster agree`.

use clap::ValueEnum;
use muster_base::ids::MemberId;
use muster_core::{
    brief,
    discuss::discussion::{decision_with_dissent, describe_judgement},
    text::labels,
};
use muster_model::{
    review::{Agree, WithdrawAgreement},
    rights::Permission,
};
use muster_scoring::{
    answer::{AnswerValue, judgement::Decision},
    framework::Node,
};
use serde_json::json;

use crate::{
    arguments::{UserConsent, find},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// Kind of decision, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum DecisionKind {
    /// Everyone agrees
    Agreed,
    /// Most agree; those who don't are named
    Majority,
    /// The facilitator sets the level
    Facilitator,
    /// The question is left open
    LeftOpen,
}

impl From<DecisionKind> for Decision {
    fn from(kind: DecisionKind) -> Self {
        match kind {
            DecisionKind::Agreed => Self::Agreed,
            DecisionKind::Majority => Self::Majority,
            DecisionKind::Facilitator => Self::Facilitator,
            DecisionKind::LeftOpen => Self::LeftOpen,
        }
    }
}

/// Record what the group agreed on
///
/// Each person's own answer stays as it is. The agreement lasts until someone answers differently.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example:\n  muster agree S2 3 --reason \"The rota is in place\" --dissent \"Ben: not at night\""
)]
pub(crate) struct Args {
    /// The question
    question: String,
    /// The level agreed on; none if it is left open
    #[arg(conflicts_with_all = ["na", "clear"])]
    level: Option<String>,
    /// The group's reason why the question doesn't apply
    #[arg(long, value_name = "REASON", conflicts_with = "clear")]
    na: Option<String>,
    /// Kind of agreement [default: it follows from who disagrees]
    #[arg(long, value_enum)]
    kind: Option<DecisionKind>,
    /// Reason for the agreement; reports print it unless it names a member [default: last time's, if the level stays]
    #[arg(long)]
    reason: Option<String>,
    /// Member who disagrees, with their reason; can be repeated
    #[arg(long, value_name = "NAME: WORDS")]
    dissent: Vec<String>,
    /// Withdraw the agreed answer to this question
    #[arg(long)]
    clear: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let workspace = context.workspace();
    let review = context.review.id;
    workspace.may(Permission::Agree(review))?;
    let question = find::question(&context.framework, &args.question)?;
    let name = labels::short_name(question);
    let (agreed, outcome) = if args.clear {
        let withdraw = WithdrawAgreement { review, question: question.id.clone() };
        (None, session.apply(&withdraw, UserConsent::Missing).await?)
    } else {
        let agree = intent(&args, &context, question)?;
        let outcome = session.apply(&agree, UserConsent::Missing).await?;
        (Some(agree.agreement(&context.review)), outcome)
    };
    match &agreed {
        None if !outcome.facts.is_change => {
            out.line(format!("{name}: nothing is agreed on, so nothing changed"))?;
        }
        None => out.line(format!("{name}: the agreed answer was withdrawn"))?,
        Some(agreement) => {
            let value = agreement.value.as_ref();
            let value =
                value.map(|it| labels::describe_value(&context.framework, Some(question), it));
            let how = labels::decision(agreement.decision);
            out.line(match value {
                Some(value) => format!("{name}: {value}, {how}"),
                None => format!("{name}: {how}"),
            })?;
            // The text of `--na` is a reason too.
            if args.reason.is_none() && args.na.is_none() && !agreement.reason.is_empty() {
                out.line(format!("Reason, as last time: {}", agreement.reason))?;
            }
        }
    }
    if context.review.check_of(&question.id).is_some() {
        out.note(format!(
            "{name} has a check, which counts instead. `muster check {name}` shows it."
        ))?;
    } else if let Some(value) = agreed.as_ref().and_then(|it| it.value.as_ref()) {
        if let Some(remark) = describe_judgement(workspace, &context.review, &question.id, value) {
            out.note(format!("{remark} `muster check {name}` adds one."))?;
        }
    } else if agreed.is_some() {
        let standing = brief::describe_standing_judgement(
            &session.context()?.review,
            &context.framework,
            question,
        );
        out.notes(standing.iter().map(|it| format!("{it}. That stands; --clear withdraws it.")))?;
    }
    out.json(json!({ "question": question.id, "agreed": agreed }))
}

fn intent(args: &Args, context: &ReviewContext, question: &Node) -> Result<Agree, Failure> {
    let suggested = decision_with_dissent(&context.review, &question.id, args.dissent.len());
    let value = match (&args.level, &args.na) {
        (Some(level), _) => {
            Some(AnswerValue::Option(find::level(&context.framework, question, level)?.id.clone()))
        }
        (None, Some(reason)) => Some(AnswerValue::NotApplicable { reason: reason.clone() }),
        (None, None) => None,
    };
    let reason = args
        .reason
        .as_deref()
        .unwrap_or(context.review.suggested_reason(&question.id, value.as_ref()));
    let dissent = args.dissent.iter().map(|it| parse_dissent(context, it));
    Ok(Agree {
        review: context.review.id,
        question: question.id.clone(),
        value,
        decision: args.kind.map_or(suggested, Decision::from),
        reason: reason.to_owned(),
        dissent: dissent.collect::<Result<_, _>>()?,
    })
}

/// Parses `NAME: WORDS`.
fn parse_dissent(context: &ReviewContext, text: &str) -> Result<(MemberId, String), Failure> {
    let Some((name, reason)) = text.split_once(':') else {
        let headline = format!("“{text}” does not say who disagrees");
        return Err(Failure::usage(headline, "Write --dissent \"NAME: WORDS\""));
    };
    let member = find::member(context.workspace(), name.trim())?;
    Ok((member.id, reason.to_owned()))
}
