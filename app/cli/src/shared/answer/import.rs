//! `muster import` for one sheet without a code. The user's own sheet and an exported one are
//! imported as a whole, unless the user settles their rows. These and other sheets go to the rows
//! of `replies`. Tables of other tools are mapped.

use std::{path::Path, sync::Arc};

use itertools::Itertools as _;
use muster_base::ids::NodeId;
use muster_core::{
    import::{
        import_table::RecordTable,
        merge::{AnswerImport, MergeOutcome, MergedAnswer},
        table_import::{TableChoice, TableImport, TableUse},
    },
    text::{i18n::tr, labels},
};
use muster_formats::{
    SourceFile,
    answers::{
        SkipReason,
        sheet::{self, AnswerEntry, AnswerSheet, SheetProblem},
    },
};
use muster_intake::response::{describe, preview::AnswerChange};
use muster_model::review::{ImportSheet, SheetDoubt, SheetOrigin};
use muster_scoring::answer::{AnswerRoute, evidence::Evidence};
use muster_system::local_time;

use super::{
    former_basis, own_answers,
    replies::{self, ReplyImport},
    sheet::respondent_name,
    table::{self, TableArguments},
};
use crate::{
    arguments::{UserConsent, files},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext, use_case::confirm_cautions},
    shared::answer::SheetImportMode,
};

/// Source of imported answers.
#[derive(Clone, Copy)]
pub(crate) struct AnswerSource<'a> {
    pub(crate) file: &'a Path,
    /// Respondent, if the file has answers of several people.
    pub(crate) respondent: Option<&'a str>,
    /// Mapping of a table from another tool.
    pub(crate) table: &'a TableArguments,
}

/// Imports a sheet or a table, or only prints its changes.
pub(crate) async fn import_answers(
    session: &CliSession,
    context: &ReviewContext,
    source: AnswerSource<'_>,
    options: ReplyImport,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let bytes = read_sheet_file(source.file)?;
    let file = SourceFile { path: &source.file.to_string_lossy(), bytes: &bytes };
    let is_mapped = *source.table != TableArguments::default();
    let read = sheet::read_answers_of(&bytes, &context.framework, source.respondent);
    let is_selected =
        source.respondent.is_some() && read.as_ref().is_ok_and(|it| it.respondent.is_some());
    let review = &context.review;
    let into =
        table::context(session, context.workspace(), Some(review.assessment), Some(review.id))
            .await?;
    let mut import = table::open(&file, [Arc::clone(&context.framework)], into, TableUse::Answers)?;
    source.table.apply(&mut import)?;
    if import.purpose() != TableUse::Actions {
        context.require_answering()?;
    }
    if is_mapped || !is_selected && import.is_foreign() {
        choose_respondent(context, &mut import, source.respondent, &options)?;
        return record_table(session, import, &options, out).await;
    }
    let is_exported =
        read.as_ref().is_ok_and(|it| it.entries.iter().any(|(_, entry)| entry.exported.is_some()));
    let valid = sheet::read_valid_rows(&bytes, &context.framework).ok().map(|(sheet, _)| sheet);
    let can_show_rows = source.respondent.is_none() && source.file.is_file();
    let has_rows = !options.rows.is_empty() || (context.guest.is_some() && !is_exported);
    if has_rows && can_show_rows {
        let is_own = context.guest.is_none()
            && valid.is_some_and(|it| origin_of(&it).doubt(context.workspace()).is_none());
        let options = ReplyImport { is_for_me: options.is_for_me || is_own, ..options };
        return replies::import(session, context, &[source.file.to_owned()], options, out).await;
    }
    match read {
        Ok(mut sheet) => {
            check_origin(context, &origin_of(&sheet), &options)?;
            // The user may have chosen these rows by the name of their respondent.
            sheet.respondent.take_if(|_| source.respondent.is_some());
            let above = sheet::read_titles(&bytes).join(" · ");
            if !is_exported && !above.is_empty() {
                sheet.notes.push(format!("the text above the table was not read: “{above}”"));
            }
            import_sheet(session, context, &sheet, &options, out).await
        }
        Err(problems) => Err(refuse_sheet(&problems, out)?),
    }
}

/// Imports a sheet as a whole. Every answer that it replaces is listed.
async fn import_sheet(
    session: &CliSession,
    context: &ReviewContext,
    sheet: &AnswerSheet,
    options: &ReplyImport,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let mode = options.mode;
    let origin = origin_of(sheet);
    let history = session.node().guest_history(workspace.id).await?;
    let source = context.guest.as_ref().map(|it| it.source);
    let merge = AnswerImport {
        workspace,
        history: &history,
        review: &context.review,
        member: context.respondent(),
        route: source.map_or(AnswerRoute::Sheet, |it| it.route),
        day: source.map_or_else(local_time::today, |it| it.date),
        sent: None,
        predates_review: false,
        older: options.older_values(),
    };
    let comparison = match SheetChanges::new(context, sheet, &merge) {
        Ok(comparison) => comparison,
        Err(problems) => return Err(refuse_sheet(&problems, out)?),
    };
    let answers = comparison.changes.iter().map(|it| (it.question.clone(), Some(it.after.clone())));
    let import = ImportSheet { changes: context.record(answers.collect()), origin };
    let import = session.prepare(&import)?;
    for note in sheet.notes.iter().chain(&comparison.notes) {
        out.note(format!("Note: {note}"))?;
    }
    comparison.print(context, out)?;
    match mode {
        // A dry run asks nothing, so its cautions are printed as notes.
        SheetImportMode::Preview => {
            confirm_cautions(workspace, import.cautions(), UserConsent::Given)?;
        }
        SheetImportMode::Apply => drop(session.run(&import, options.consent).await?),
    }
    let summary = comparison.summarize(mode, &context.saved_notice());
    let questions: Vec<&NodeId> = comparison.changes.iter().map(|it| &it.question).collect();
    out.line(format!("“{}”: {summary}", context.review.title))?;
    out.lines(context.left_out_note(&questions))?;
    out.lines(context.unassigned_note(&questions))?;
    if !comparison.outdated.is_empty() && options.consent == UserConsent::Missing {
        out.note(replies::OLDER_ANSWERS)?;
    }
    out.json(&comparison)
}

fn origin_of(sheet: &AnswerSheet) -> SheetOrigin {
    SheetOrigin { respondent: sheet.respondent.clone(), review: sheet.review.clone() }
}

/// Fails with a question if a sheet may not be the user's own, and the user hasn't said whose it
/// is.
fn check_origin(
    context: &ReviewContext,
    origin: &SheetOrigin,
    options: &ReplyImport,
) -> Result<(), Failure> {
    match origin.doubt(context.workspace()) {
        Some(doubt) if context.guest.is_none() && !options.is_for_me => {
            Err(ask_whose_sheet(context, doubt))
        }
        Some(_) | None => Ok(()),
    }
}

/// Applies `--for` and `--respondent`. Of a table that names people, only the named one is taken.
fn choose_respondent(
    context: &ReviewContext,
    import: &mut TableImport,
    respondent: Option<&str>,
    options: &ReplyImport,
) -> Result<(), Failure> {
    let recorded =
        if options.is_for_me || context.guest.is_some() { respondent_name(context) } else { None };
    let people = [import.reading.people.as_slice(), &import.reading.blank_responses].concat();
    let label = match (respondent, recorded) {
        _ if people.is_empty() => return Ok(()),
        (None, None) => return Ok(()),
        (Some(name), _) => table::find_label(import, name)?,
        (None, Some(_)) if people.iter().any(|it| it.label.is_empty()) => String::new(),
        (None, Some(name)) => table::find_label(import, name).ok().ok_or_else(|| {
            let names = people.iter().map(|it| &it.label).join(", ");
            let remedy = format!("Nothing was changed. Add --respondent NAME. Available: {names}");
            Failure::decision(format!("Which answers are those of {name}?"), remedy)
        })?,
    };
    let meant = people.iter().find(|it| it.label == label).map(|it| &it.name);
    let mut choices = Vec::new();
    for person in &people {
        if Some(&person.name) != meant {
            choices.push(TableChoice::Person(person.label.clone(), None));
        } else if let Some(name) = recorded {
            choices.push(TableChoice::Person(person.label.clone(), Some(name.to_owned())));
        }
    }
    choices.extend(
        context.guest.as_ref().map(|it| TableChoice::Given(it.source.route, it.source.date)),
    );
    import.choose_all(choices);
    Ok(())
}

async fn record_table(
    session: &CliSession,
    mut import: TableImport,
    options: &ReplyImport,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut choices = Vec::new();
    if options.consent == UserConsent::Given {
        choices.extend([TableChoice::TakeOlder, TableChoice::Take(SkipReason::NotAsked)]);
    }
    choices.extend(options.keeps_rest.then_some(TableChoice::KeepRest));
    import.choose_all(choices);
    table::show(&import, &[TableUse::Answers, TableUse::Actions], out)?;
    if options.mode == SheetImportMode::Preview {
        return table::end_dry_run(&import, out);
    }
    let accepted = table::confirm(&mut import, &options.rows, options.consent, out)?;
    let outcome = session.run(&RecordTable { table: Arc::new(import) }, accepted).await?;
    out.outcome(&outcome)
}

/// Reads a sheet from a file, or from standard input if `file` is `-`.
pub(crate) fn read_sheet_file(file: &Path) -> Result<Vec<u8>, Failure> {
    let limit = u64::try_from(muster_formats::MAX_BYTES).unwrap_or(u64::MAX);
    if file.as_os_str() == "-" { files::read_stdin(limit) } else { files::read_file(file, limit) }
}

/// Returns the question whose answers a sheet contains.
fn ask_whose_sheet(context: &ReviewContext, doubt: SheetDoubt<'_>) -> Failure {
    match doubt {
        SheetDoubt::Unnamed => Failure::decision(
            "Whose answers are these? The sheet has neither a code nor a name",
            "Nothing was changed. Use --for NAME if they are a guest's, or --for me if they are your own",
        ),
        SheetDoubt::NamesGuest(name) => Failure::decision(
            format!("Whose answers are these? The sheet names “{name}”, but has no personal code"),
            format!("Nothing was changed. If it is from {name}, use --for \"{name}\""),
        ),
        SheetDoubt::NamesOther(named) => Failure::decision(
            tr!(
                "caution-sheet-respondent",
                named = named,
                name = respondent_name(context).unwrap_or_default()
            ),
            "Nothing was changed. To import them as your own, use --for me --yes",
        ),
    }
}

/// Returns the error that ends the import of a sheet with problems. A single problem becomes its
/// headline; several are printed as notes.
///
/// `Err` means that printing failed.
pub(crate) fn refuse_sheet(
    problems: &[SheetProblem],
    out: &mut CliOutput,
) -> Result<Failure, Failure> {
    out.json(serde_json::json!({ "problems": problems }))?;
    if let [problem] = problems {
        let place = SheetProblem { hint: String::new(), ..problem.clone() };
        let headline = labels::capitalize(&place.to_string());
        let remedy =
            if problem.hint.is_empty() { tr!("advice-nothing-changed") } else { &problem.hint };
        return Ok(Failure::failed(headline, labels::capitalize(remedy)));
    }
    out.notes(problems)?;
    let n = labels::count(problems.len(), "problem", "problems");
    let headline = format!("The sheet has {n}; nothing was changed");
    Ok(Failure::failed(headline, "Correct the lines named above, then import again"))
}

/// Returns the attached files of all reviews that this device can read. A sheet refers to them by
/// their description.
fn attached_files(context: &ReviewContext) -> Vec<Evidence> {
    let lanes = context.workspace().reviews.values().flat_map(|it| it.lanes.values());
    let answer_states = lanes.flat_map(|it| it.answers.values().chain(it.counted.values()));
    let answers = answer_states.filter_map(|it| it.now.answer.as_deref());
    let pieces = answers.flat_map(|it| &it.evidence).filter(|it| it.file_ref().is_some());
    pieces.cloned().sorted().dedup().collect()
}

/// Returns whether the respondent has answered a question in this review, also if they took the
/// answer back.
fn was_answered(context: &ReviewContext, question: &NodeId) -> bool {
    own_answers(context).is_some_and(|it| it.contains_key(question))
}

/// Changes that a sheet would make to the answers of a respondent.
#[derive(Default, serde::Serialize)]
struct SheetChanges {
    /// Answers that are new or differ.
    changes: Vec<AnswerChange>,
    /// Rows that may be older than the recorded answer, which is kept.
    outdated: Vec<AnswerChange>,
    /// Number of rows that are equal to the current answer.
    same: usize,
    /// Number of rows without an answer.
    blank: usize,
    /// Notes about a basis that belonged to the replaced level, and about attached files.
    notes: Vec<String>,
}

impl SheetChanges {
    /// Merges a sheet with the current answers. If it is from another review or respondent, all its
    /// rows count as edited.
    fn new(
        context: &ReviewContext,
        sheet: &AnswerSheet,
        import: &AnswerImport<'_>,
    ) -> Result<Self, Vec<SheetProblem>> {
        let attached = std::cell::LazyCell::new(|| attached_files(context));
        let cautions =
            origin_of(sheet).cautions(context.workspace(), &context.review, context.guest_id());
        let mut all = Self { blank: sheet.blank, ..Self::default() };
        let mut problems = Vec::new();
        for (question, mut entry) in sheet.entries.iter().cloned() {
            entry.exported.take_if(|_| !cautions.is_empty());
            if let Some(evidence) = entry.evidence.as_mut().filter(|it| !it.is_empty()) {
                Evidence::restore_keys(evidence, &attached);
            }
            let before = import.member.and_then(|it| context.review.answer_of(it, &question));
            match import.merge_row(&question, &entry, before) {
                Err(problem) => problems.push(problem),
                Ok(None) => all.blank += 1,
                Ok(Some(MergedAnswer { outcome, after })) => {
                    let change =
                        AnswerChange { question, before: before.cloned(), after, changed_by: None };
                    match outcome {
                        MergeOutcome::Same => all.same += 1,
                        MergeOutcome::Listed => all.outdated.push(change),
                        MergeOutcome::Taken => {
                            all.notes.extend(import_notes(&change, &entry));
                            all.changes.push(change);
                        }
                    }
                }
            }
        }
        if problems.is_empty() { Ok(all) } else { Err(problems) }
    }

    /// Lists the answers that would be replaced, and those that are kept although the sheet
    /// differs.
    fn print(&self, context: &ReviewContext, out: &mut CliOutput) -> Result<(), Failure> {
        let framework = &context.framework;
        for change in self.changes.iter().filter(|it| was_answered(context, &it.question)) {
            out.line(format!("  {}", describe::replaced_answer(framework, change)))?;
        }
        for change in &self.outdated {
            out.line(format!("  {}", describe::kept_answer(framework, change)))?;
        }
        Ok(())
    }

    fn count_new_answers(&self) -> usize {
        self.changes.iter().filter(|it| it.before.is_none()).count()
    }

    fn summarize(&self, mode: SheetImportMode, saved: &str) -> String {
        let Self { same, blank, .. } = self;
        let new = self.count_new_answers();
        let changed = self.changes.len().saturating_sub(new);
        let end = match mode {
            SheetImportMode::Preview => tr!("advice-nothing-changed"),
            SheetImportMode::Apply if self.changes.is_empty() => "There is nothing to change",
            SheetImportMode::Apply => saved,
        };
        let kept = match self.outdated.len() {
            0 => String::new(),
            n => format!(", {n} older than the answer here"),
        };
        format!("{new} new, {changed} changed, {same} the same{kept}, {blank} left blank. {end}")
    }
}

/// Returns notes about a basis that belonged to the replaced level, and about attached files that
/// an import removes or can't attach.
fn import_notes(change: &AnswerChange, entry: &AnswerEntry) -> Vec<String> {
    let AnswerChange { question, before, after, .. } = change;
    let mut notes = Vec::new();
    if let Some(old) = before
        && let Some(sentence) = former_basis(old, after)
    {
        if entry.basis.is_none() {
            let remedy = "If it also applies here, add a column “basis”";
            notes.push(format!("{question}: {sentence} {remedy}"));
        } else if old.basis == after.basis {
            let remedy = "If it doesn't apply here, correct the column “basis”";
            notes.push(format!("{question}: {sentence} {remedy}"));
        }
    }
    let old_evidence = before.as_ref().map_or_default(|it| it.evidence.as_slice());
    let removed =
        old_evidence.iter().filter(|it| it.file_ref().is_some() && !after.evidence.contains(it));
    notes.extend(removed.map(|it| format!("{question}: {it} was removed from your answer")));
    let unknown = after.evidence.iter().filter(|it| it.names_file() && !old_evidence.contains(it));
    notes.extend(unknown.map(|it| {
        format!("{question}: {it} is not among this organisation's files; only its name is kept")
    }));
    notes
}
