//! `muster ask`: requests, reminders and thanks, and the questions for a form.

use std::{path::PathBuf, sync::Arc};

use muster_base::ids::MemberId;
use muster_core::{
    collect::{
        contact::ContactStatus,
        participation::{self, MissingRespondent},
    },
    plan::telling,
    setup::{relay_move::LeftBehind, updates::members_to_update},
    text::labels,
};
use muster_intake::{
    ask::{self, Ask, AskPurpose, AskTarget, RequestFile},
    form::{self, WriteForm},
    mail::outgoing::OutgoingMail,
};
use muster_model::snapshot::progress::required_questions;
use muster_sync::{
    format::request_book::{FormTool, RequestBook},
    node::clock,
};

use crate::{
    arguments::{UserConsent, find, language::LanguageOption},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// Ask people by email, sheet or form, remind them, and tell them the result
///
/// Muster writes drafts, which you send with your email app. More than 20 questions come as an
/// attached Excel sheet. Members with Muster get a sync file instead. `muster import` reads the
/// replies.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  muster ask\n  muster ask --remind\n  muster ask --form microsoft\n  muster ask --link https://forms.example.com/r/7"
)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub(crate) struct Args {
    /// People to ask [default: all whose answers are missing]
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    /// Email address of the one person named; it is kept for the next time
    #[arg(long, conflicts_with = "form")]
    address: Option<String>,
    /// Write reminders, after you have sent the last drafts
    #[arg(long, group = "task")]
    remind: bool,
    /// Tell everyone the result of a finished review, and owners their actions and dates
    #[arg(long, group = "task")]
    thanks: bool,
    /// Send the team's new relay to the members who still use the old one
    #[arg(long, group = "task")]
    new_relay: bool,
    /// Ask the members who last used an older Muster to update it
    #[arg(long, group = "task")]
    update: bool,
    /// Write an Excel sheet for each guest to this folder, and no emails
    #[arg(long, value_name = "FOLDER", conflicts_with = "out", group = "task")]
    sheets: Option<PathBuf>,
    /// Export the questions for this form tool
    #[arg(long, value_name = "TOOL", group = "task")]
    form: Option<ToolArgument>,
    /// Write one email to all, with this link to the form
    #[arg(long, value_name = "URL", group = "task")]
    link: Option<String>,
    /// Folder for the drafts, or file for --form [default: a folder that keeps them for an hour]
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// Print each email, to paste it into webmail
    #[arg(long, conflicts_with_all = ["sheets", "form"])]
    text: bool,
    #[command(flatten)]
    language: LanguageOption,
    /// Overwrite existing files
    #[arg(long)]
    force: bool,
}

/// A form tool, as an argument.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum ToolArgument {
    Microsoft,
    Google,
    Limesurvey,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let workspace = context.workspace();
    let review = &context.review;
    // The use case refuses too, but an error about a name would come first.
    workspace.may(args.purpose().permission(review.id))?;
    let book = session.node().request_book(workspace.id).await?;
    let mut recipients = Vec::new();
    let members = if args.thanks {
        args.find_people_to_tell(&context, &book, out)?
    } else if args.new_relay {
        let members = LeftBehind::new(&context.synced, clock::now()).members;
        args.choose_among(&context, members, "doesn't use an old relay")?
    } else if args.update {
        args.choose_among(
            &context,
            members_to_update(&context.synced),
            "wasn't seen with an older Muster",
        )?
    } else {
        recipients = args.find_recipients(&context, &book, out)?;
        recipients.iter().map(|it| it.member.id).collect()
    };
    if args.address.is_some() && members.len() != 1 {
        return Err(Failure::usage(
            "--address is for one member",
            "Name the member: `muster ask NAME --address ADDRESS`",
        ));
    }
    let case = args.to_case(session, &context, book, members);
    if let Some(tool) = args.form {
        return args.write_form(session, case, tool, out).await;
    }
    if let Some(problem) = case.find_form_problem() {
        return Err(Failure::failed(
            problem,
            "`muster ask --form TOOL` writes the questions, `muster ask --link URL` the email. \
             Until there is a link, `muster ask NAME` asks without the form.",
        ));
    }
    let outcome = session.run(&case, UserConsent::Missing).await?;
    for file in &outcome.facts.files {
        let recipient = recipients.iter().find(|it| Some(it.member.id) == file.member);
        let questions =
            recipient.map(|it| required_questions(&context.framework, &it.questions).len());
        args.print_file(file, questions, out)?;
    }
    out.describe(&outcome)?;
    if !outcome.facts.files.is_empty() {
        out.note("Send them from your email app")?;
    }
    out.json(outcome)
}

impl Args {
    pub(crate) fn writes_form(&self) -> bool {
        self.form.is_some()
    }

    fn purpose(&self) -> AskPurpose {
        match &self.link {
            Some(link) => AskPurpose::AnswersAt(link.clone()),
            None if self.thanks => AskPurpose::Thanks,
            None if self.new_relay => AskPurpose::NewRelay,
            None if self.update => AskPurpose::Update,
            None if self.remind => AskPurpose::Reminder,
            None => AskPurpose::Answers,
        }
    }

    fn to_case(
        &self,
        session: &CliSession,
        context: &ReviewContext,
        book: Arc<RequestBook>,
        members: Vec<MemberId>,
    ) -> Ask {
        let has_link = book.form(context.review.id).is_some_and(|it| !it.link.is_empty());
        let mails_named = !self.names.is_empty() && self.form.is_none() && self.sheets.is_none();
        let mut purpose = self.purpose();
        if purpose == AskPurpose::Answers && mails_named && !has_link {
            purpose = AskPurpose::AnswersByMail;
        }
        Ask {
            workspace: Arc::clone(&context.synced.workspace),
            review: Arc::clone(&context.review),
            framework: Arc::clone(&context.framework),
            members: members.into_iter().map(|it| (it, self.address.clone())).collect(),
            opening: None,
            book,
            purpose,
            tracks_opening: false,
            target: match (&self.sheets, &self.out) {
                (Some(folder), _) => AskTarget::Sheets(folder.clone()),
                (None, Some(folder)) => AskTarget::Mails(folder.clone()),
                (None, None) => AskTarget::Outbox(session.folder_of(context.workspace().id)),
            },
            overwrite: self.force.into(),
            language: self.language.locale(),
            now: clock::now(),
        }
    }

    async fn write_form(
        &self,
        session: &CliSession,
        ask: Ask,
        tool: ToolArgument,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let tool = match tool {
            ToolArgument::Microsoft => FormTool::Microsoft,
            ToolArgument::Google => FormTool::Google,
            ToolArgument::Limesurvey => FormTool::LimeSurvey,
        };
        let path = self.out.clone().unwrap_or_else(|| form::file_name(tool).into());
        let outcome = session.run(&WriteForm::new(ask, tool, path), UserConsent::Missing).await?;
        out.outcome(&outcome)
    }

    fn find_named(&self, context: &ReviewContext) -> Result<Vec<MemberId>, Failure> {
        self.names.iter().map(|it| Ok(find::member(context.workspace(), it)?.id)).collect()
    }

    /// Returns those of `members` who are named, or all. `why_not` describes anyone else.
    fn choose_among(
        &self,
        context: &ReviewContext,
        mut members: Vec<MemberId>,
        why_not: &str,
    ) -> Result<Vec<MemberId>, Failure> {
        let named = self.find_named(context)?;
        if let Some(other) = named.iter().find(|it| !members.contains(it)) {
            let name = labels::member_name(context.workspace(), *other);
            return Err(Failure::failed(format!("{name} {why_not}"), ""));
        }
        members.retain(|it| named.is_empty() || named.contains(it));
        Ok(members)
    }

    fn find_people_to_tell(
        &self,
        context: &ReviewContext,
        book: &RequestBook,
        out: &mut CliOutput,
    ) -> Result<Vec<MemberId>, Failure> {
        let workspace = context.workspace();
        let review = &context.review;
        let now = clock::now();
        let named = self.find_named(context)?;
        ask::check_result_is_final(review).map_err(|it| Failure::failed(it.headline, it.remedy))?;
        if named.is_empty() {
            out.notes(ask::describe_owners_outside(workspace, review, now))?;
            return Ok(telling::people_to_tell(workspace, review, &book.contacts, now));
        }
        let members = telling::people_concerned(workspace, review, now);
        self.choose_among(context, members, "isn't among the others who answered or own an action")
    }

    /// Prints the line of a file that was written, and the text of its mail if it is wanted.
    fn print_file(
        &self,
        file: &RequestFile,
        questions: Option<usize>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let path = &file.path;
        let subject = match questions {
            Some(it) => labels::count(it, "question", "questions"),
            None if file.mail.is_some() => {
                labels::count(file.members.len(), "recipient", "recipients")
            }
            None if path.extension().is_some_and(|it| it == "ics") => "the due date".to_owned(),
            None => "the file that is attached to this draft".to_owned(),
        };
        let no_address = file.mail.as_ref().is_some_and(|it| it.address.is_empty());
        let note = if no_address { ", without an address" } else { "" };
        out.line(format!("{}  {subject}{note}", path.display()))?;
        file.mail.as_ref().filter(|_| self.text).map_or(Ok(()), |it| print_mail(it, out))
    }

    /// Selects the recipients from the respondents with unanswered questions: those that the
    /// arguments name, or else all whose answers are still expected.
    fn find_recipients<'a>(
        &self,
        context: &'a ReviewContext,
        book: &RequestBook,
        out: &mut CliOutput,
    ) -> Result<Vec<MissingRespondent<'a>>, Failure> {
        let mut missing =
            participation::missing(context.workspace(), &context.review, &context.framework);
        if self.names.is_empty() {
            let mut expected = Vec::new();
            for it in missing {
                let name = &it.member.name;
                let state =
                    ContactStatus::new(&book.contacts, context.review.id, it.member.id).state;
                if it.has_submitted {
                    out.note(format!(
                        "{name} has answered in part. `muster ask \"{name}\"` asks the rest."
                    ))?;
                } else if state.stops_mails() {
                    out.note(format!("{name} gets no email: {}", state.label().to_lowercase()))?;
                } else if participation::waiting_lines(context.workspace(), &context.review)
                    .any(|line| line.member == it.member.id)
                {
                    out.note(format!(
                        "{name} gets no email: their reply has lines for you to settle"
                    ))?;
                } else {
                    expected.push(it);
                }
            }
            return Ok(expected);
        }
        let mut wanted = Vec::new();
        for name in &self.names {
            let member = find::member(context.workspace(), name)?;
            if missing.iter().all(|it| it.member.id != member.id) {
                let headline =
                    format!("{} has no open questions in “{}”", member.name, context.review.title);
                return Err(Failure::failed(
                    headline,
                    "`muster member list` says who answers what",
                ));
            }
            wanted.push(member.id);
        }
        missing.retain(|it| wanted.contains(&it.member.id));
        Ok(missing)
    }
}

/// Prints a mail so that it can be pasted into a mail program.
fn print_mail(mail: &OutgoingMail, out: &mut CliOutput) -> Result<(), Failure> {
    let field = if mail.is_to_several() { "Bcc" } else { "To" };
    let text = format!(
        "\n{field}: {}\nSubject: {}\n\n{}",
        mail.address, mail.text.subject, mail.text.body
    );
    out.lines(text.lines())
}
