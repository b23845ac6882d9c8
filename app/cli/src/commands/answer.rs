//! `muster answer`.

mod questionnaire;
mod show;

use std::path::Path;

use clap::{ArgGroup, ValueEnum};
use muster_base::{ids::MemberId, time::Date};
use muster_core::text::{labels, unfinished};
use muster_formats::answers::sheet::{number_in_words, parse_number_answer};
use muster_model::{
    content::attachment::AttachFile,
    review::{AddEvidence, RecordAnswers, WithdrawFreeText, WriteNote, answer_patch::AnswerPatch},
    rights::refusal::Refusal,
    snapshot::last_answers::LastAnswerStatus,
};
use muster_scoring::{
    answer::{
        Answer, AnswerBasis, AnswerRoute, AnswerValue,
        evidence::{Evidence, MAX_FILE},
    },
    framework::{Framework, Node, OpenAnswerKind},
};
use muster_system::local_time;
use serde_json::json;

use crate::{
    arguments::{self, UserConsent, files, find, guest::ForGuest},
    output::{CliOutput, delivery::silence_now, failure::Failure},
    session::{CliSession, ReviewContext},
    shared::answer::{note_promise, own_answers, unrepeated_answers},
};

/// Answer your questions one by one, or a single one
///
/// Without arguments, it asks the questions that you haven't answered yet, and saves each answer
/// right away. Without a terminal it prints the next one. With only a question, it shows the levels
/// and your answer.
#[derive(Debug, clap::Args)]
#[command(group(ArgGroup::new("value").args(["answer", "na", "dont_know", "clear", "confirm", "erase_note"])))]
#[command(
    after_help = "Examples:\n  muster answer\n  muster answer S2 3 --note \"Two vacancies since May\" --evidence rota.pdf"
)]
pub(crate) struct Args {
    /// Question, as `muster questions` lists it
    question: Option<String>,
    /// Level, by number or label; for an open question, a text or number
    #[arg(allow_negative_numbers = true)]
    answer: Option<String>,
    /// Answer that the question doesn't apply
    #[arg(long, value_name = "REASON", requires = "question")]
    na: Option<String>,
    /// Answer “don't know”
    #[arg(long, requires = "question")]
    dont_know: bool,
    /// Withdraw your answer
    #[arg(long, requires = "question", conflicts_with_all = DETAILS)]
    clear: bool,
    /// Repeat your answer from the last review; without a question, wherever you haven't answered
    /// yet
    #[arg(long)]
    confirm: bool,
    /// Note that explains the answer
    #[arg(long, requires = "question")]
    note: Option<String>,
    /// File, link or text that supports the answer
    #[arg(long, requires = "question")]
    evidence: Option<String>,
    /// Basis of the answer
    #[arg(long, value_enum, requires = "question")]
    basis: Option<BasisArgument>,
    /// Date of the test or evidence
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day, requires = "question")]
    date: Option<Date>,
    /// Erase the note and evidence on all devices, even in a finished review
    #[arg(long, requires = "question", conflicts_with_all = DETAILS)]
    erase_note: bool,
    /// Erase without asking
    #[arg(long, requires = "erase_note")]
    yes: bool,
    #[command(flatten)]
    pub(crate) guest: ForGuest,
}

/// Options that add to an answer.
const DETAILS: [&str; 4] = ["note", "evidence", "basis", "date"];

/// Basis of an answer, as an argument.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum BasisArgument {
    Claimed,
    Documented,
    Tested,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = args.context(session)?;
    out.notes(silence_now(&context.synced).describe_outdated(&context.review))?;
    let Some(wanted) = &args.question else {
        context.require_answering()?;
        note_promise(&context, out)?;
        return if args.confirm {
            confirm_all(session, &context, out).await
        } else {
            questionnaire::run(&args, session, out).await
        };
    };
    let question = find::question(&context.framework, wanted)?;
    if args.erase_note {
        return erase_free_text(session, &context, question, args.yes.into(), out).await;
    }
    note_promise(&context, out)?;
    if !args.changes_answer() && args.note.is_none() {
        return show::print_answer(&context, question, out);
    }
    context.require_answering()?;
    save(&args, session, &context, question).await?;
    show::print_saved(&context, &args.context(session)?, question, out)
}

async fn save(
    args: &Args,
    session: &CliSession,
    context: &ReviewContext,
    question: &Node,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let review = context.review.id;
    let guest = context.guest_id();
    let stored = stored_answer(context, question);
    if stored.is_none() && !args.changes_answer() {
        let text = args.note.as_deref().unwrap_or_default().trim().to_owned();
        let note = WriteNote { review, guest, question: question.id.clone(), text };
        return session.apply(&note, UserConsent::Missing).await.map(drop);
    }
    if args.clear {
        let record = context.record(vec![(question.id.clone(), None)]);
        return session.apply(&record, UserConsent::Missing).await.map(drop);
    }
    let mut answer = args.new_answer(context, question)?;
    let adds_only_evidence =
        args.evidence.is_some() && args.answer.is_none() && stored == Some(&answer);
    if adds_only_evidence {
        workspace.answer_to_prove(review, guest, &question.id)?;
    }
    let file = args.add_evidence(context, question, &mut answer)?;
    let record = if !adds_only_evidence {
        Some(context.record(vec![(question.id.clone(), Some(answer))]))
    } else if stored != Some(&answer) {
        // A guest's answer keeps the route and the day on which it was given.
        Some(RecordAnswers::correction(
            review,
            guest,
            question.id.clone(),
            answer,
            local_time::today(),
        ))
    } else {
        None
    };
    session.apply(&(record, file), UserConsent::Missing).await.map(drop)
}

impl Args {
    fn context(&self, session: &CliSession) -> Result<ReviewContext, Failure> {
        session.context()?.for_guest(&self.guest, AnswerRoute::Interview)
    }

    /// Returns whether the arguments change more than the note.
    fn changes_answer(&self) -> bool {
        [&self.answer, &self.na, &self.evidence].into_iter().any(Option::is_some)
            || [self.dont_know, self.clear, self.confirm, self.basis.is_some(), self.date.is_some()]
                .contains(&true)
    }

    /// Returns the stored or confirmed answer with the value, note and basis of the arguments.
    fn new_answer(&self, context: &ReviewContext, question: &Node) -> Result<Answer, Failure> {
        let value = match (&self.answer, &self.na) {
            (Some(given), _) => Some(parse_value(&context.framework, question, given)?),
            (None, Some(reason)) => Some(AnswerValue::NotApplicable { reason: reason.clone() }),
            (None, None) => self.dont_know.then_some(AnswerValue::DontKnow),
        };
        let (base, purpose) = if self.confirm {
            let last = context.asked(question).answer_of(respondent(context)?).last_time;
            (last.map(|it| Answer { recording: None, ..it.answer }), "from last time to confirm")
        } else {
            (stored_answer(context, question).cloned(), "yet to add this to")
        };
        let patch =
            AnswerPatch { value, note: self.note.clone(), basis: self.basis()?, evidence: None };
        patch
            .applied_to(base.as_ref())
            .ok_or_else(|| Failure::usage(format!("There is no answer {purpose}"), "Give a level"))
    }

    fn basis(&self) -> Result<Option<AnswerBasis>, Failure> {
        match (self.basis, self.date) {
            (Some(BasisArgument::Tested), Some(day)) => Ok(Some(AnswerBasis::Tested(day))),
            (Some(BasisArgument::Tested), None) => {
                Err(Failure::usage("When was it tested?", "Add --date YYYY-MM-DD"))
            }
            (_, Some(_)) if self.evidence.is_none() => Err(Failure::usage(
                "A date belongs to a test or to evidence",
                "Add --basis tested or --evidence",
            )),
            (Some(BasisArgument::Claimed), _) => Ok(Some(AnswerBasis::Claimed)),
            (Some(BasisArgument::Documented), _) => Ok(Some(AnswerBasis::Documented)),
            (None, _) => Ok(None),
        }
    }

    /// Adds a link or text to `answer`. A file is returned, to be saved with it.
    fn add_evidence(
        &self,
        context: &ReviewContext,
        question: &Node,
        answer: &mut Answer,
    ) -> Result<Option<AttachFile>, Failure> {
        let Some(given) = self.evidence.as_deref().filter(|it| !it.trim().is_empty()) else {
            return Ok(None);
        };
        let path = Path::new(given);
        let is_link = given.contains("://");
        let looks_like_file =
            !is_link && !given.contains(' ') && path.extension().is_some_and(|it| !it.is_empty());
        let is_file = path.is_file() || looks_like_file;
        // Words alone are never the record that a question asks for.
        let kind =
            if is_file || is_link { AddEvidence::suggested_kind(question) } else { String::new() };
        let date = self.date.filter(|_| self.basis != Some(BasisArgument::Tested));
        let piece = Evidence::of_text(given, &kind, date);
        if !is_file {
            if !answer.evidence.contains(&piece) {
                answer.evidence.push(piece);
            }
            return Ok(None);
        }
        Ok(Some(AttachFile {
            review: context.review.id,
            guest: context.guest_id(),
            question: question.id.clone(),
            name: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
            bytes: files::read_file(path, MAX_FILE)?.into(),
            kind,
            date,
        }))
    }
}

fn respondent(context: &ReviewContext) -> Result<MemberId, Failure> {
    Ok(context.respondent().ok_or(Refusal::NotAdmitted)?)
}

fn stored_answer<'a>(context: &'a ReviewContext, question: &Node) -> Option<&'a Answer> {
    own_answers(context)?.get(&question.id)?.now.answer.as_deref()
}

/// Parses a level, or the text or number that an open question takes.
fn parse_value(
    framework: &Framework,
    question: &Node,
    given: &str,
) -> Result<AnswerValue, Failure> {
    if framework.scale_of(question).is_some() {
        return Ok(AnswerValue::Option(find::level(framework, question, given)?.id.clone()));
    }
    let Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) = &question.answer else {
        return Ok(AnswerValue::Text(given.to_owned()));
    };
    parse_number_answer(kind, given).map(AnswerValue::Number).ok_or_else(|| {
        let name = labels::short_name(question);
        let expected = number_in_words(kind);
        let headline = format!("“{given}” is not {expected}");
        Failure::usage(headline, format!("“{name}” takes {expected}"))
    })
}

/// Repeats the last review's answers to the questions that have none yet.
async fn confirm_all(
    session: &CliSession,
    context: &ReviewContext,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let review = &context.review;
    let member = respondent(context)?;
    let mut answers = Vec::new();
    let [mut changed, mut fixed, mut unclear] = [const { Vec::new() }; 3];
    for (question, last) in unrepeated_answers(context) {
        let name = labels::short_name(question);
        match last.status {
            LastAnswerStatus::Offered if review.has_unclear_line(member, &question.id) => {
                unclear.push(name);
            }
            LastAnswerStatus::Offered => {
                answers.push((question.id.clone(), Some(last.to_answer())));
            }
            LastAnswerStatus::Changed => changed.push(name),
            LastAnswerStatus::Fixed => fixed.push(name),
            LastAnswerStatus::Optional => {}
        }
    }
    let confirmed = answers.len();
    session.apply(&context.record(answers), UserConsent::Missing).await?;
    out.line(match confirmed {
        0 => "No unanswered question has an answer from last time to confirm".to_owned(),
        n => format!(
            "{} from last time confirmed. {}",
            labels::count(n, "answer", "answers"),
            context.saved_notice()
        ),
    })?;
    for (reason, names) in [
        ("The question changed, so please answer it again", &changed),
        ("A finding was fixed since, so please answer again", &fixed),
        ("A reply may report a change, so please enter the level", &unclear),
    ] {
        if !names.is_empty() {
            out.line(format!("{reason}: {}", names.join(", ")))?;
        }
    }
    out.json(
        json!({ "confirmed": confirmed, "changed": changed, "fixed": fixed, "unclear": unclear }),
    )
}

/// Erases the note, text and evidence of an answer.
async fn erase_free_text(
    session: &CliSession,
    context: &ReviewContext,
    question: &Node,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let intent = WithdrawFreeText {
        review: context.review.id,
        guest: context.guest_id(),
        question: question.id.clone(),
    };
    session.apply(&intent, consent).await?;
    if !unfinished::left_on_device(&session.node_state(), context.workspace().id).is_empty() {
        return Err(Failure::Unfinished);
    }
    out.line(format!(
        "{}: text and evidence are erased on this device.",
        labels::short_name(question)
    ))?;
    let left = unfinished::left_in_folders(&session.synced_workspace()?.sync);
    out.notes(&left)?;
    out.json(json!({ "question": question.id }))?;
    if left.is_empty() { Ok(()) } else { Err(Failure::Unfinished) }
}
