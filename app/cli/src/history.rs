//! `muster history`: events of the workspace, and everything ever answered or agreed on.

use muster_model::{
    framework::Node,
    workspace::{
        HistoryLine, QuestionHistory, Workspace,
        decisions::{AgreementStatus, PastAgreement},
    },
};
use muster_system::local_time;
use muster_view::text::{explain, i18n::tr, labels, marked_devices, news};

use super::{
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Show the events of the organisation, or all answers to a question in a review
///
/// Events are in causal order. Their times are those of the devices on which they were recorded.
#[derive(Debug, clap::Args)]
pub(super) struct HistoryCommand {
    /// Show all answers to this question in the review, replaced and agreed ones too, as far as this device can read them
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    /// Read other people's answers even if this review is blind and you haven't sent yours yet
    #[arg(long, requires = "question")]
    early: bool,
}

impl HistoryCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let Some(wanted) = self.question else { return print_history(session, out).await };
        let context = session.context()?.with_all_answers(self.early.into())?;
        let question = find::question(&context.framework, &wanted)?;
        let history = session
            .node()
            .history(context.workspace(), context.review.id, question.id.clone())
            .await?;
        print_question(&context, question, &history, out)
    }
}

/// Prints the events in causal order. Each agreed answer is inserted before the first event that has a later time.
async fn print_history(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let mut agreed = session.node().agreement_history(workspace.id).await?;
    agreed.sort_by_key(|it| it.at);
    let mut remaining = agreed.iter().peekable();
    let mut events = Vec::new();
    for event in workspace.events.iter().filter(|it| news::is_listed(it)) {
        while let Some(it) = remaining.next_if(|it| it.at < event.at) {
            events.push(print_agreement(workspace, it, out)?);
        }
        events.push(print_event(workspace, event, out)?);
    }
    for it in remaining {
        events.push(print_agreement(workspace, it, out)?);
    }
    out.json(json::History { events })
}

fn print_event<'a>(
    workspace: &Workspace,
    event: &'a HistoryLine,
    out: &mut CliOutput,
) -> Result<json::HistoryEntry<'a>, Failure> {
    let what = explain::describe_event(&event.what);
    let reason = event.reject_reason.map(explain::describe_reject_reason);
    let suffix = reason.map_or_else(String::new, |it| format!(" (no effect: {it})"));
    out.line(format!("{}  {}{suffix}", local_time::format_minute(event.at), what))?;
    Ok(json::HistoryEntry::Event {
        at: event.at,
        by: event.by,
        name: labels::author_name(workspace, event.by),
        text: what,
        reject_reason: reason,
    })
}

fn print_agreement<'a>(
    workspace: &Workspace,
    past: &'a PastAgreement,
    out: &mut CliOutput,
) -> Result<json::HistoryEntry<'a>, Failure> {
    let review = workspace.reviews.get(&past.review);
    let framework = review.and_then(|it| workspace.framework_of(it));
    let node = framework.and_then(|framework| framework.node(&past.question));
    let question = node.map_or_else(|| past.question.to_string(), labels::short_name);
    let title = review.map_or("", |it| it.title.as_str());
    let by = labels::author_name(workspace, past.by);
    let what = describe_agreement(workspace, node, past);
    let mark = match past.status {
        AgreementStatus::Current | AgreementStatus::Replaced => "",
        AgreementStatus::Late => " (too late to count)",
    };
    let text = format!("{by} recorded the agreed answer to {question} in “{title}”: {what}");
    out.line(format!("{}  {text}{mark}", local_time::format_minute(past.at)))?;
    Ok(json::HistoryEntry::Agreement {
        version: agreement_json(workspace, past),
        review: past.review,
        question: &past.question,
        text,
        reject_reason: (),
    })
}

/// Describes an agreed answer with its reason and the one it replaced: `4 (Managed), agreed: …; in place of 2
/// (Partial)`.
fn describe_agreement(workspace: &Workspace, node: Option<&Node>, past: &PastAgreement) -> String {
    let review = workspace.reviews.get(&past.review);
    let framework = review.and_then(|it| workspace.framework_of(it));
    let Some(framework) = framework else { return "(its framework is not here yet)".to_owned() };
    let current = labels::describe_agreement(workspace, framework, node, past.agreed.as_ref());
    let replaced = past.replaced.iter().flatten().map(|it| match &it.value {
        Some(value) => labels::describe_value(framework, node, value),
        None => labels::decision(it.decision).to_owned(),
    });
    let replaced: Vec<String> = replaced.collect();
    if replaced.is_empty() {
        current
    } else {
        format!("{current}; in place of {}", replaced.join(" and "))
    }
}

fn agreement_json<'a>(
    workspace: &Workspace,
    past: &'a PastAgreement,
) -> json::AgreementVersion<'a> {
    json::AgreementVersion {
        at: past.at,
        by: past.by,
        name: labels::author_name(workspace, past.by),
        agreed: past.agreed.as_ref(),
        replaced: &past.replaced,
        status: past.status,
    }
}

fn print_question(
    context: &ReviewContext,
    question: &Node,
    history: &QuestionHistory,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let wording = context.framework.localized(&question.text);
    out.line(format!("{}  {wording}", labels::short_name(question)))?;
    let mut members = Vec::new();
    for (member, past_answers) in &history.lanes {
        let by = labels::lane_name(workspace, &context.review, *member);
        let mut values = Vec::new();
        for past in past_answers {
            let value = &past.value;
            let text = match &value.answer {
                Some(answer) => {
                    labels::describe_full_answer(&context.framework, Some(question), answer)
                }
                None => tr!("words-taken-back").to_owned(),
            };
            let mark = match (past.counts, past.is_late) {
                (true, _) => "stands",
                (false, true) => "too late to count",
                (false, false) => "",
            };
            let at = local_time::format_minute(value.at);
            let origin = workspace.mark_of(value).map(|it| {
                marked_devices::describe_origin(it, &|it| labels::member_name(workspace, it))
            });
            let remark = origin.as_ref().map_or_else(String::new, |it| format!(" ({it})"));
            let who = labels::respondent_name(
                workspace,
                &context.review,
                *member,
                value.answer.as_deref(),
            );
            out.line(format!("  {at}  {who}{remark}: {text}  {mark}").trim_end())?;
            values.push(json::HistoricAnswer {
                at: value.at,
                device: value.device,
                answer: value.answer.as_deref(),
                change: value.change,
                counts: past.counts,
                late: past.is_late,
                marked_device: origin,
            });
        }
        members.push(json::MemberHistory { member: *member, name: by, values });
    }
    for it in &history.agreed {
        let (at, by) = (local_time::format_minute(it.at), labels::author_name(workspace, it.by));
        let text = describe_agreement(workspace, Some(question), it);
        let mark = match it.status {
            AgreementStatus::Current => "stands",
            AgreementStatus::Replaced => "",
            AgreementStatus::Late => "too late to count",
        };
        out.line(format!("  {at}  Agreed answer, recorded by {by}: {text}  {mark}").trim_end())?;
    }
    if members.is_empty() && history.agreed.is_empty() {
        out.line("No answers to this question are visible on this device.")?;
    }
    let agreed: Vec<_> = history.agreed.iter().map(|it| agreement_json(workspace, it)).collect();
    out.json(json::AnswerHistory { question: &question.id, members, agreed })
}
