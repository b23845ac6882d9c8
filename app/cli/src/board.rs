//! `muster agree` and `muster comment`: agreed answers and comments, which the whole group shares.

use clap::ValueEnum;
use muster_model::{
    answer::AnswerValue,
    edit::Decision,
    framework::Node,
    ids::MemberId,
    intent::{Agree, CommentOnQuestion, WithdrawAgreement},
    rights::Permission,
};
use muster_system::local_time;
use muster_view::{
    review::brief,
    text::{labels, promise},
};

use super::{
    UserConsent,
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Kind of decision, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum DecisionKind {
    /// Everyone agrees
    Agreed,
    /// Most agree; the others' dissent is kept
    Majority,
    /// The facilitator decided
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
/// Each person's own answer stays as it is. The decision also counts in later reviews, until it is made again or
/// withdrawn.
#[derive(Debug, clap::Args)]
#[command(
    override_usage = "muster agree <QUESTION> [LEVEL] --kind <KIND> [OPTIONS]\n       muster agree <QUESTION> --clear"
)]
pub(super) struct AgreeCommand {
    /// The question
    question: String,
    /// The level agreed on; none if it is left open
    #[arg(conflicts_with_all = ["na", "clear"])]
    level: Option<String>,
    /// Reason why the group agreed that the question doesn't apply
    #[arg(long, value_name = "REASON", conflicts_with = "clear")]
    na: Option<String>,
    /// Kind of decision; needed unless you use --clear
    #[arg(long, value_enum)]
    kind: Option<DecisionKind>,
    /// Reason for the decision; needed with --kind facilitator
    #[arg(long, default_value = "")]
    reason: String,
    /// Member who disagrees, with their reason; can be repeated. Not with --kind agreed
    #[arg(long, value_name = "NAME: WORDS")]
    dissent: Vec<String>,
    /// Withdraw the agreed answer to this question
    #[arg(long)]
    clear: bool,
}

impl AgreeCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.context()?;
        let (workspace, review) = (context.workspace(), context.review.id);
        workspace.may(Permission::Agree(review))?;
        let question = find::question(&context.framework, &self.question)?;
        let name = labels::short_name(question);
        let (agreed, committed) = if self.clear {
            let withdraw = WithdrawAgreement { review, question: question.id.clone() };
            (None, session.commit(workspace, &withdraw, UserConsent::Missing).await?)
        } else {
            let agree = self.intent(&context, question)?;
            let committed = session.commit(workspace, &agree, UserConsent::Missing).await?;
            (Some(agree.agreement(&context.review)), committed)
        };
        let saved = committed.envelopes;
        match &agreed {
            None if saved.is_empty() => {
                out.line(format!("{name}: nothing is agreed on, so nothing changed"))?;
            }
            None => out.line(format!("{name}: the agreed answer was withdrawn"))?,
            Some(it) => {
                let value = it.value.as_ref();
                let value =
                    value.map(|it| labels::describe_value(&context.framework, Some(question), it));
                let how = labels::decision(it.decision);
                out.line(match value {
                    Some(value) => format!("{name}: {value}, {how}"),
                    None => format!("{name}: {how}"),
                })?;
            }
        }
        if context.review.check_of(&question.id).is_some() {
            out.note(format!(
                "{name} has a check, which counts instead. `muster check {name}` shows it."
            ))?;
        } else if agreed.as_ref().is_some_and(|it| it.value.is_none()) {
            let standing = brief::describe_standing_judgement(
                &session.context()?.review,
                &context.framework,
                question,
            );
            standing
                .iter()
                .try_for_each(|it| out.note(format!("{it}. That stands; --clear withdraws it.")))?;
        }
        out.json(json::AgreementSaved { question: &question.id, agreed, saved: &saved })
    }

    fn intent(&self, context: &ReviewContext, question: &Node) -> Result<Agree, Failure> {
        let Some(kind) = self.kind else {
            let kinds =
                DecisionKind::value_variants().iter().filter_map(ValueEnum::to_possible_value);
            let kinds: Vec<String> = kinds.map(|it| it.get_name().to_owned()).collect();
            let remedy = format!("Add --kind with one of these: {}", kinds.join(", "));
            return Err(Failure::usage("How did the group decide?", remedy));
        };
        let value = match (&self.level, &self.na) {
            (Some(level), _) => Some(AnswerValue::Option(
                find::level(&context.framework, question, level)?.id.clone(),
            )),
            (None, Some(reason)) => Some(AnswerValue::NotApplicable { reason: reason.clone() }),
            (None, None) => None,
        };
        let dissent = self.dissent.iter().map(|it| parse_dissent(context, it));
        Ok(Agree {
            review: context.review.id,
            question: question.id.clone(),
            value,
            decision: kind.into(),
            reason: self.reason.clone(),
            dissent: dissent.collect::<Result<_, _>>()?,
        })
    }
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

/// Comment on a question
///
/// All members of the review can read the comment.
#[derive(Debug, clap::Args)]
pub(super) struct CommentCommand {
    /// The question
    question: String,
    /// Text of the comment; without it the comments are shown
    text: Option<String>,
    /// Share it even though the answers are still secret
    #[arg(long)]
    yes: bool,
}

impl CommentCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.context()?;
        let question = find::question(&context.framework, &self.question)?;
        let Some(text) = self.text else { return show_comments(&context, question, out) };
        let comment =
            CommentOnQuestion { review: context.review.id, question: question.id.clone(), text };
        let saved = session
            .commit(context.workspace(), &comment, UserConsent::from(self.yes))
            .await?
            .envelopes;
        out.line(format!("{}: comment saved here", labels::short_name(question)))?;
        out.json(json::CommentSaved {
            question: &question.id,
            text: comment.text.trim(),
            saved: &saved,
        })
    }
}

fn show_comments(
    context: &ReviewContext,
    question: &Node,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut comments = Vec::new();
    for (node, by, at, text) in &context.review.board.comments {
        if *node != question.id {
            continue;
        }
        let name = by.map_or_else(String::new, |it| labels::member_name(context.workspace(), it));
        out.line(format!("{name}, {}: {text}", local_time::format_minute(*at)))?;
        comments.push(json::Comment { by: *by, name, at: *at, text });
    }
    if comments.is_empty() {
        out.line(
            promise::describe_unread_notes(context.workspace(), &context.review)
                .unwrap_or("There are no comments yet."),
        )?;
    }
    out.json(json::CommentList { question: &question.id, comments })
}
