//! Exports questions and answers as a sheet.

use std::{collections::BTreeMap, path::Path};

use muster_base::ids::NodeId;
use muster_core::text::labels;
use muster_formats::answers::sheet::{self, SheetForm};
use muster_model::snapshot::visible::for_respondent;
use muster_scoring::{answer::Answer, framework::Node};
use serde_json::json;

use super::{own_answers, own_questions};
use crate::{
    arguments::files,
    output::{CliOutput, failure::Failure, json_text},
    session::ReviewContext,
};

/// Writes the respondent's questions and answers to a file.
pub(crate) fn export_answers(
    context: &ReviewContext,
    to: SheetFile<'_>,
    overwrite: files::Overwrite,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    super::note_promise(context, out)?;
    let path = to.path;
    let questions = own_questions(context);
    let answers = current_answers(context);
    let source = super::source_name(context);
    let respondent = source.as_deref().or_else(|| respondent_name(context));
    let review = Some(context.review.title.as_str());
    let form = SheetForm { respondent, review, ..to.form };
    let bytes = write_sheet(context, &questions, &answers, SheetFile { path, form }, out)?;
    out.notes(context.sealed_note().map(|it| format!("{it} They are missing here.")))?;
    if path.as_os_str() == "-" {
        return out.raw(&bytes);
    }
    files::write_file(path, &bytes, overwrite)?;
    let n = labels::count(questions.len(), "question", "questions");
    out.line(format!("{n} of “{}” are in {}", context.review.title, path.display()))?;
    let answered = questions.iter().filter(|it| answers.contains_key(&it.id)).count();
    out.json(json!({ "questions": questions.len(), "answers": answered }))
}

/// Returns the name of the guest or the user, whose answers a sheet contains.
pub(super) fn respondent_name(context: &ReviewContext) -> Option<&str> {
    let guest = context.guest.as_ref().map(|it| it.name.as_str());
    guest.or_else(|| context.workspace().own_member().map(|it| it.name.as_str()))
}

/// Formats of answers by extension.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SheetFormat {
    Csv,
    Xlsx,
    Json,
}

/// A file to write answers to.
#[derive(Clone, Copy)]
pub(crate) struct SheetFile<'a> {
    pub(crate) path: &'a Path,
    pub(crate) form: SheetForm<'a>,
}

/// Returns a sheet with `answers`, in the format that the extension of the file names. For standard
/// output it is CSV, or JSON with `--json`.
fn write_sheet(
    context: &ReviewContext,
    questions: &[&Node],
    answers: &BTreeMap<NodeId, Answer>,
    to: SheetFile<'_>,
    out: &CliOutput,
) -> Result<Vec<u8>, Failure> {
    let formats =
        [("csv", SheetFormat::Csv), ("xlsx", SheetFormat::Xlsx), ("json", SheetFormat::Json)];
    let format = match (to.path.as_os_str() == "-", out.is_json()) {
        (true, true) => SheetFormat::Json,
        (true, false) => SheetFormat::Csv,
        (false, _) => files::format_of(to.path, &formats)?,
    };
    let framework = &context.framework;
    let bytes = match format {
        SheetFormat::Csv => sheet::write_answers(framework, questions, answers, to.form),
        SheetFormat::Xlsx => sheet::write_workbook(framework, questions, answers, to.form)
            .map_err(|err| {
                let headline = format!("A workbook can't hold this: {err}");
                Failure::failed(headline, "Write it as .csv")
            })?,
        SheetFormat::Json => return answers_json(context, questions, answers),
    };
    verify_sheet(context, &bytes, questions, answers)?;
    Ok(bytes)
}

fn answers_json(
    context: &ReviewContext,
    questions: &[&Node],
    answers: &BTreeMap<NodeId, Answer>,
) -> Result<Vec<u8>, Failure> {
    let row = |it: &&Node| {
        let title = context.framework.pack().in_english(&it.text);
        json!({ "question": it.id, "title": title, "answer": answers.get(&it.id) })
    };
    let review = context.review.id;
    let framework = context.framework.hash();
    let rows: Vec<_> = questions.iter().map(row).collect();
    let json = json!({ "review": review, "framework": framework, "answers": rows });
    Ok(json_text(json)?.into_bytes())
}

/// Returns the respondent's answers as a sheet has them, without interview notes. Those that were
/// taken back are left out.
pub(super) fn current_answers(context: &ReviewContext) -> BTreeMap<NodeId, Answer> {
    let answer_states = own_answers(context).into_iter().flatten();
    answer_states.filter_map(|(id, it)| Some((id.clone(), for_respondent(&it.now)?))).collect()
}

/// Checks that all answers can be read again from a sheet before it is written.
fn verify_sheet(
    context: &ReviewContext,
    bytes: &[u8],
    questions: &[&Node],
    answers: &BTreeMap<NodeId, Answer>,
) -> Result<(), Failure> {
    let answered = questions.iter().filter(|it| answers.contains_key(&it.id)).count();
    let read = sheet::read_answers(bytes, &context.framework);
    let read = read.and_then(|it| it.applied_to(&BTreeMap::new()));
    if read.as_ref().is_ok_and(|it| it.len() == answered) {
        return Ok(());
    }
    let reason = read.err().and_then(|it| it.first().map(ToString::to_string)).unwrap_or_default();
    Err(Failure::failed(
        format!("The sheet would not hold your answers: {reason}"),
        "Nothing was written",
    ))
}
