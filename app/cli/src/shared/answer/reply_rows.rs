//! Rows of replies on the command line: printing them, and settling them by options.

use muster_core::text::{i18n::tr, labels};
use muster_intake::response::{
    AnswerChoice, ReceivedResponse, describe,
    preview::{IntakePreview, PreviewRow, PreviewedResponse, RowState},
};
use muster_model::snapshot::Workspace;
use muster_scoring::framework::{Framework, Node};

use crate::output::{CliOutput, failure::Failure};

/// Options that settle the rows of replies and tables.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct RowOptions {
    /// Accept the sheet, columns and levels that Muster proposes for a table
    #[arg(long)]
    pub(crate) accept: bool,
    /// Leave out the rows that are still open
    #[arg(long)]
    pub(crate) skip_open: bool,
}

impl RowOptions {
    pub(super) fn is_empty(&self) -> bool {
        !self.skip_open
    }

    /// Returns the responses of `preview` with the decisions of the options.
    pub(super) fn apply(&self, preview: &IntakePreview) -> Vec<ReceivedResponse> {
        let mut responses = Vec::new();
        for previewed in &preview.responses {
            let mut response = previewed.response.clone();
            for row in previewed.rows.iter().filter(|it| self.skip_open && it.is_open()) {
                response.set_answer(row.decided(AnswerChoice::LeaveOut));
            }
            responses.push(response);
        }
        responses
    }
}

fn framework_of<'a>(
    workspace: &'a Workspace,
    previewed: &PreviewedResponse,
) -> Result<&'a Framework, Failure> {
    let review = workspace.reviews.get(&previewed.response.review);
    let framework = review.and_then(|it| workspace.framework_of(it));
    let missing =
        || Failure::failed(tr!("ask-file-framework", name = &previewed.response.source), "");
    framework.map(AsRef::as_ref).ok_or_else(missing)
}

/// Describes a row: `S1 Budget  “mostly 3” → level 3, Defined`.
fn describe_row(framework: &Framework, question: &Node, row: &PreviewRow) -> String {
    let answer = &row.answer;
    let link = if row.is_open() { ", perhaps" } else { " →" };
    let mut parts = vec![labels::question_subject(framework, question)];
    parts.extend((!answer.words.is_empty()).then(|| format!("  “{}”", answer.words)));
    parts.extend(
        answer
            .entry
            .value
            .iter()
            .map(|it| format!("{link} {}", labels::describe_statement(framework, question, it))),
    );
    parts.extend((!answer.note().is_empty()).then(|| format!(", note “{}”", answer.note())));
    parts.concat()
}

/// Prints a row, with `tick` in its box if it is taken.
fn print_row(
    framework: &Framework,
    row: &PreviewRow,
    tick: char,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let Some(question) = framework.node(&row.answer.question) else { return Ok(()) };
    let tick = match row.state {
        RowState::Taken => tick,
        RowState::Open(_) | RowState::Invalid(_) => '?',
        RowState::Recorded | RowState::Outdated | RowState::Unasked | RowState::LeftOut => ' ',
    };
    let state = describe::row_state(framework, row).map(|it| format!(" ({it})"));
    out.line(format!(
        "  [{tick}] {}{}",
        describe_row(framework, question, row),
        state.unwrap_or_default()
    ))
}

/// Prints a reply: its rows, the other lines, and the parts that weren't read.
pub(super) fn print(
    workspace: &Workspace,
    previewed: &PreviewedResponse,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let framework = framework_of(workspace, previewed)?;
    let context = &previewed.response.context;
    out.line(describe::summarize(workspace, previewed))?;
    out.line(format!("  {}", describe::origin(&previewed.response)))?;
    for row in &previewed.rows {
        print_row(framework, row, if previewed.obstacle.is_none() { 'x' } else { ' ' }, out)?;
    }
    let remarks = &context.remarks;
    if !remarks.is_empty() {
        out.line(format!("  {}:", tr!("reply-also")))?;
    }
    out.lines(remarks.iter().map(|it| format!("    {it}")))?;
    out.lines(previewed.unread.iter().map(|it| format!("  ! {}", describe::unread(it))))?;
    if let Some(obstacle) =
        describe::obstacle(workspace, previewed).filter(|_| previewed.response.has_answers())
    {
        out.line(format!("  Not imported: {obstacle}"))?;
    }
    Ok(())
}
