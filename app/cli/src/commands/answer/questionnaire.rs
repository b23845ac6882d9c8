//! Asks the respondent's questions one by one. Each answer is saved at once, so the next run
//! resumes after it.

use muster_core::text::labels;
use muster_model::{review::answer_patch::AnswerPatch, snapshot::progress::required_questions};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node, OpenAnswerKind},
};
use rustyline::{Config, DefaultEditor, config::Behavior, error::ReadlineError};

use super::{Args, number_in_words, parse_value, respondent, show, stored_answer};
use crate::{
    arguments::UserConsent,
    output::{CliOutput, failure::Failure, mask_control, wrap},
    session::{CliSession, ReviewContext},
    shared::answer::own_questions,
};

const KEYS: &str = "a number, or d don't know, n not applicable, s skip, b back, q quit";

/// The reply to a question.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Choice {
    Value(AnswerValue),
    NotApplicable,
    Go(Move),
}

/// The way on from a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Move {
    Forward,
    Back,
    Stop,
}

pub(super) async fn run(
    args: &Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let start = args.context(session)?;
    let questions = own_questions(&start);
    let required = required_questions(&start.framework, &questions);
    let first = required.iter().find(|it| stored_answer(&start, it).is_none());
    let Some(first) = first else {
        out.line("No question is left. `muster answer QUESTION LEVEL` changes an answer.")?;
        return out.json(serde_json::json!({ "question": null }));
    };
    if !out.can_ask() {
        return show::print_answer(&start, first, out);
    }
    let mut index = questions.iter().take_while(|it| it.id != first.id).count();
    while let Some(question) = questions.get(index) {
        out.line(match required.iter().position(|it| it.id == question.id) {
            Some(position) => format!("\nQuestion {} of {}", position + 1, required.len()),
            None => "\nOptional question".to_owned(),
        })?;
        match ask(session, &args.context(session)?, question, out).await {
            Ok(Move::Forward) => {
                let later = questions.iter().skip(index + 1);
                index += 1 + later.take_while(|it| stored_answer(&start, it).is_some()).count();
            }
            Ok(Move::Back) => index = index.saturating_sub(1),
            Ok(Move::Stop) => break,
            // The question is asked again.
            Err(failure @ (Failure::Usage(_) | Failure::Command(_))) => {
                out.print_failure(&failure)?;
            }
            Err(failure) => return Err(failure),
        }
    }
    let end = args.context(session)?;
    let answered = required.iter().filter(|it| stored_answer(&end, it).is_some()).count();
    out.line(format!(
        "\n{answered} of {} scored questions answered. {}.",
        required.len(),
        end.saved_notice()
    ))
}

/// Asks one question with its note, and saves the answer.
async fn ask(
    session: &CliSession,
    context: &ReviewContext,
    question: &Node,
    out: &mut CliOutput,
) -> Result<Move, Failure> {
    out.line(show::format_question(&context.framework, question))?;
    let asked = context.asked(question);
    let stored = stored_answer(context, question);
    let view = asked.answer_of(respondent(context)?);
    let last = view.last_time.as_ref().map(|it| &it.answer);
    let scale = context.framework.scale_of(question);
    let choice = if scale.is_some() {
        let current = stored.or(last).map(|it| &it.value);
        if let Some(value) = current {
            let label = if stored.is_some() { "So far" } else { "Last time" };
            out.line(wrap(&format!(
                "{label}: {}. Enter keeps it.",
                labels::describe_statement(&context.framework, question, value)
            )))?;
        }
        choose(&context.framework, question, current)?
    } else {
        read_open_answer(context, question)?
    };
    let takes_note = scale.is_some()
        && matches!(&choice, Choice::Value(value) if stored.is_some() || last.is_none_or(|it| it.value != *value));
    let value = match choice {
        Choice::Go(next) => return Ok(next),
        Choice::Value(value) => Some(value),
        Choice::NotApplicable => {
            read_text("Reason:", "")?.map(|reason| AnswerValue::NotApplicable { reason })
        }
    };
    if value.is_none() {
        return Ok(Move::Stop);
    }
    let old_note = stored.map(|it| &it.note).or(view.note).map_or("", String::as_str);
    let note = if takes_note { read_text("Note (optional):", old_note)? } else { None };
    // Stopping at the note keeps the level.
    let next = if takes_note && note.is_none() { Move::Stop } else { Move::Forward };
    let answer = AnswerPatch { value, note, basis: None, evidence: None }.applied_to(stored);
    let record = context.record(vec![(question.id.clone(), answer)]);
    session.apply(&record, UserConsent::Missing).await?;
    Ok(next)
}

/// Lets the user type the answer to a question without levels.
fn read_open_answer(context: &ReviewContext, question: &Node) -> Result<Choice, Failure> {
    let label =
        if let Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) = &question.answer {
            format!("Your answer ({}):", number_in_words(kind))
        } else {
            "Your answer:".to_owned()
        };
    let reply = read_text(&format!("[Enter alone skips, Ctrl-C quits]\n{label}"), "")?;
    Ok(match reply.as_deref().map(str::trim) {
        None => Choice::Go(Move::Stop),
        Some("") => Choice::Go(Move::Forward),
        Some(text) => Choice::Value(parse_value(&context.framework, question, text)?),
    })
}

/// Reads a level or another choice. Enter alone keeps the `current` value or skips, so it never
/// invents an answer.
fn choose(
    framework: &Framework,
    question: &Node,
    current: Option<&AnswerValue>,
) -> Result<Choice, Failure> {
    let Some(reply) = read_text(&format!("[{KEYS}]\nYour answer:"), "")? else {
        return Ok(Choice::Go(Move::Stop));
    };
    Ok(match reply.trim().to_lowercase().as_str() {
        "" => current.cloned().map_or(Choice::Go(Move::Forward), Choice::Value),
        "d" => Choice::Value(AnswerValue::DontKnow),
        "n" => Choice::NotApplicable,
        "s" => Choice::Go(Move::Forward),
        "b" => Choice::Go(Move::Back),
        "q" => Choice::Go(Move::Stop),
        level => Choice::Value(parse_value(framework, question, level)?),
    })
}

/// Reads one reply; `None` after Ctrl-C or Ctrl-D. A paste of several lines is one reply, so that it
/// can't answer the next question.
fn read_text(label: &str, initial: &str) -> Result<Option<String>, Failure> {
    let config = Config::builder().behavior(Behavior::PreferTerm).bracketed_paste(true).build();
    let reply = DefaultEditor::with_config(config).and_then(|mut editor| {
        editor.readline_with_initial(&format!("{label} "), (&mask_control(initial), ""))
    });
    match reply {
        Ok(reply) => Ok(Some(reply)),
        Err(ReadlineError::Interrupted | ReadlineError::Eof) => Ok(None),
        Err(err) => {
            Err(Failure::failed(err.to_string(), "Answer with `muster answer QUESTION LEVEL`"))
        }
    }
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_frameworks;

    use super::*;

    #[test]
    fn every_shipped_question_fits_a_terminal_of_80_by_24() {
        for framework in shipped_frameworks() {
            for question in framework.questions() {
                let screen = format!(
                    "Question 1 of 9\n{}\nLast time\nYour answer:\n[{KEYS}]",
                    show::format_question(&framework, question)
                );
                assert!(screen.lines().count() <= 24, "{screen}");
                assert!(screen.lines().all(|it| it.chars().count() <= 80), "{screen}");
            }
        }
    }
}
