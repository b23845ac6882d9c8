//! Prints a question and the respondent's answer.

use muster_core::{brief, collect::late::mark as late_mark, text::labels};
use muster_model::editions::QuestionChange;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue},
    framework::{Framework, Node, Scale},
};
use muster_system::local_time;

use super::{respondent, stored_answer};
use crate::{
    output::{CliOutput, cut_to_width, failure::Failure, wrap, wrap_after},
    session::ReviewContext,
    shared::{answer::former_basis, late},
};

/// Maximum width of the printed part of a level's text, in columns.
const MAX_LEVEL_TEXT_WIDTH: usize = 80;

/// Returns a question with its levels, wrapped for a standard terminal.
pub(super) fn format_question(framework: &Framework, question: &Node) -> String {
    let mut lines = vec![wrap(&format!(
        "{}  {}",
        labels::short_name(question),
        framework.localized(&question.text)
    ))];
    for (number, level) in framework.scale_of(question).into_iter().flat_map(Scale::numbered_levels)
    {
        let anchor = question.anchors.get(&level.id).map(|it| framework.pack().in_english(it));
        let parts = [framework.pack().in_english(&level.label), anchor.unwrap_or_default()];
        lines.push(wrap_after(&format!("  {number}  "), &labels::join_filled(&parts, ": ")));
    }
    lines.extend(framework.level_note(question).map(str::to_owned));
    lines.join("\n")
}

/// Prints a question with the respondent's answers of this review and the last.
pub(super) fn print_answer(
    context: &ReviewContext,
    question: &Node,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let asked = context.asked(question);
    let view = asked.answer_of(respondent(context)?);
    out.line(format_question(&context.framework, question))?;
    if view.values.is_empty() {
        out.line(describe_missing_answer(context))?;
    }
    out.lines(view.note.map(|it| format!("Note: {it}")))?;
    for it in &view.values {
        let time =
            (view.values.len() > 1).then(|| format!(" ({})", local_time::format_minute(it.at)));
        out.line(format!("{}: {}{}", it.author, it.text, time.unwrap_or_default()))?;
        print_evidence(it.answer, out)?;
    }
    if view.values.len() > 1 && !view.conflict {
        out.line(
            "These were written in two places at once. It is too late to choose between them",
        )?;
    }
    note_late_answer(context, question, out)?;
    out.lines(brief::describe_done_actions(context.workspace(), &context.review, &question.id))?;
    out.lines(brief::describe_standing_judgement(&context.review, &context.framework, question))?;
    if let Some(last) = &view.last_time {
        let changed = if last.question == QuestionChange::Same {
            ""
        } else {
            "; the question is not the same"
        };
        out.line(format!("Last time: {}{changed}", asked.describe(&last.answer)))?;
    }
    out.json(&view)?;
    if view.conflict {
        let headline =
            format!("Two devices recorded different answers to “{}”", labels::short_name(question));
        return Err(Failure::decision(headline, "Choose with `muster resolve`, or answer again"));
    }
    Ok(())
}

fn print_evidence(answer: Option<&Answer>, out: &mut CliOutput) -> Result<(), Failure> {
    out.lines(answer.iter().flat_map(|it| &it.evidence).map(|it| format!("  Evidence: {it}")))
}

/// Prints an answer that was just saved. `before` and `after` are the states around that.
pub(super) fn print_saved(
    before: &ReviewContext,
    after: &ReviewContext,
    question: &Node,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let view = after.asked(question).answer_of(respondent(after)?);
    let guest = after.guest.as_ref().map_or_default(|it| format!("{}, ", it.name));
    let text = view.values.first().map_or("no answer yet", |it| it.text.trim_end_matches('.'));
    out.line(format!(
        "{guest}{}: {text}. {}",
        labels::short_name(question),
        before.saved_notice()
    ))?;
    if let Some(answer) = stored_answer(after, question) {
        out.lines(
            level_text_excerpt(&after.framework, question, answer).map(|it| format!("  {it}")),
        )?;
        print_evidence(Some(answer), out)?;
        if answer.basis == AnswerBasis::Claimed
            && let Some(lost) =
                stored_answer(before, question).and_then(|it| former_basis(it, answer))
        {
            out.note(format!("{lost} If it also applies here, give it again with --basis."))?;
        }
        out.notes(missing_record(question, answer))?;
        out.lines(before.left_out_note(&[&question.id]))?;
        out.lines(before.unassigned_note(&[&question.id]))?;
    }
    out.json(view)
}

/// Returns a note if `answer` is tested or has evidence, but lacks the dated record that the
/// question asks for.
fn missing_record(question: &Node, answer: &Answer) -> Option<String> {
    let kind = &question.evidence.as_ref()?.kind;
    let name = labels::short_name(question);
    let is_supported =
        matches!(answer.basis, AnswerBasis::Tested(_)) || !answer.evidence.is_empty();
    (is_supported && answer.record_days(kind).is_empty()).then(|| {
        format!("{name} asks for a dated record ({kind}). Add it with --evidence FILE --date DAY.")
    })
}

/// Returns the beginning of the chosen level's text, so that the user notices a mistyped level.
fn level_text_excerpt(framework: &Framework, question: &Node, answer: &Answer) -> Option<String> {
    let AnswerValue::Option(option) = &answer.value else { return None };
    let text = framework.pack().in_english(question.anchors.get(option)?);
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let start = cut_to_width(&text, MAX_LEVEL_TEXT_WIDTH);
    if start == text {
        return Some(text);
    }
    let whole_words = start.rsplit_once(' ').map_or(start, |(before, _)| before);
    Some(format!("{} …", whole_words.trim_end_matches([',', ';', '.'])))
}

fn describe_missing_answer(context: &ReviewContext) -> String {
    match (&context.guest, context.sealed_note()) {
        (Some(_), Some(note)) => note.to_owned(),
        (Some(guest), None) => format!("There is no answer from {} yet.", guest.name),
        (None, Some(note)) => format!("Not answered on this device. {note}"),
        (None, None) => "You have not answered this yet.".to_owned(),
    }
}

/// Prints a note if the answer is late, with the answer that counts.
fn note_late_answer(
    context: &ReviewContext,
    question: &Node,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let lane = context.respondent().and_then(|it| context.review.lanes.get(&it));
    let Some(lane) = lane.filter(|it| it.late.contains(&question.id)) else { return Ok(()) };
    let counted = lane.counted.get(&question.id).and_then(|it| it.now.answer.as_deref());
    let counted = counted.map_or_else(
        || "no answer".to_owned(),
        |it| labels::describe_full_answer(&context.framework, Some(question), it),
    );
    let mark = late_mark(context.workspace(), &context.review, lane.member);
    out.line(format!("This is {mark}. What counts: {counted}"))?;
    late::late_advice(context, lane.member).map_or(Ok(()), |it| out.line(it))
}
