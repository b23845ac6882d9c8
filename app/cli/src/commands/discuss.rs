//! `muster discuss`.

use muster_core::{
    discuss::{
        discussion::{self, describe_unlisted},
        disputed::DisputedQuestion,
    },
    plan,
    text::{labels, promise},
};
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::find,
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// List the questions that the group should decide, or all answers to one
///
/// These are questions that nobody knew or answered, disagreements that matter, excluded controls,
/// and checks or agreements that the answers contradict. `muster agree` records what the group
/// decides.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Show everyone's answer to this question, and the agreed ones
    question: Option<String>,
    /// Also list questions that need no discussion
    #[arg(long, conflicts_with = "question")]
    all: bool,
    /// Read other people's answers although you haven't sent yours yet
    #[arg(long)]
    early: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?.with_all_answers(args.early.into())?;
    if let Some(wanted) = args.question {
        return print_answers(session, &context, &wanted, out).await;
    }
    let workspace = context.workspace();
    let review = &context.review;
    let mut questions = DisputedQuestion::list(workspace, &context.framework, review);
    questions.retain(|it| args.all || it.is_on_agenda);
    if questions.is_empty() {
        out.line("No question needs discussion.")?;
    }
    for question in &questions {
        print_question(question, out)?;
    }
    let unlisted = describe_unlisted(workspace, review);
    if !args.all && !unlisted.is_empty() {
        out.line(format!("{unlisted} See `muster discuss --all`."))?;
    }
    let all = discussion::concerns(workspace, review);
    let concerns: Vec<&str> =
        all.iter().filter(|it| it.noted_on.is_none()).map(|it| it.text).collect();
    if !concerns.is_empty() {
        out.line("What keeps people up at night (`muster finding add` starts a finding)")?;
        out.lines(concerns.iter().map(|it| format!("    {}", it.replace(['\r', '\n'], " "))))?;
    }
    let notes: Vec<_> = all.iter().filter_map(|it| Some((it.noted_on?, it.text))).collect();
    if let Some(framework) = workspace.framework_of(review).filter(|_| !notes.is_empty()) {
        out.line("Colleagues' notes on the findings")?;
        for (question, text) in &notes {
            let title = framework.node(question).map_or("", |it| framework.short_title(it));
            out.line(format!("    {title}: {}", text.replace(['\r', '\n'], " ")))?;
        }
    }
    let ended = plan::describe_ended_acceptances(workspace, review, local_time::today());
    if !ended.is_empty() {
        out.line("Accepted risks to decide again (`muster finding edit NUMBER --state accepted` or `--state open`)")?;
        out.lines(ended.iter().map(|it| format!("    {it}")))?;
    }
    out.lines(promise::describe_unread_notes(workspace, review))?;
    if review.sealed {
        out.line("Hidden answers are not included.")?;
    }
    out.json(json!({ "disagreements": questions, "concerns": concerns, "ended_acceptances": ended, "sealed": review.sealed }))
}

fn print_question(question: &DisputedQuestion<'_>, out: &mut CliOutput) -> Result<(), Failure> {
    let stake = question.reason.map(labels::capitalize);
    let mut lines = Vec::from_iter(question.outcome.clone().or(stake));
    if !question.spread.is_empty() {
        lines.push(question.spread.join(". "));
    }
    lines.extend(question.choices.iter().map(|it| format!("{}  {}", it.author, it.text)));
    if !question.without_answer.is_empty() {
        lines.push(format!("no answer: {}", question.without_answer.join(", ")));
    }
    out.line(&question.title)?;
    out.lines(lines.iter().map(|it| format!("    {}", it.replace(['\r', '\n'], " "))))
}

async fn print_answers(
    session: &CliSession,
    context: &ReviewContext,
    wanted: &str,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let question = find::question(&context.framework, wanted)?;
    let history =
        session.node().history(context.workspace(), context.review.id, question.id.clone()).await?;
    let answers = context.asked(question).history(&history);
    out.line(labels::question_title(&context.framework, question))?;
    for entry in &answers {
        let written = &entry.written;
        let at = local_time::format_minute(entry.written.at);
        let kind = if entry.is_agreed { "Agreed answer, recorded by " } else { "" };
        let mark = match (entry.counts, entry.is_late) {
            (true, _) => "  stands".to_owned(),
            (false, true) => format!("  {}", entry.late_mark),
            (false, false) => String::new(),
        };
        out.line(format!("  {at}  {kind}{}: {}{mark}", written.author, written.text))?;
        out.lines(
            written
                .answer
                .iter()
                .flat_map(|it| &it.evidence)
                .map(|it| format!("    Evidence: {it}")),
        )?;
    }
    if answers.is_empty() {
        out.line("No answers to this question are visible on this device.")?;
    }
    out.json(json!({ "question": question.id, "answers": answers }))
}
