//! `muster ask`: requests, reminders and thanks, and the questions for a form.

pub(crate) mod states;

use std::{path::PathBuf, sync::Arc};

use muster_guests::{
    ask::{self, Ask, AskPurpose, AskTarget, RequestFile},
    contact::ContactStatus,
    form::{self, WriteForm},
    intake::{
        mail_draft::MailDraft,
        request::{self, MissingRespondent},
    },
};
use muster_model::{
    ids::MemberId, progress::required_questions, rights::Permission, workspace::ReviewState,
};
use muster_sync::{
    node::clock,
    request_book::{FormTool, RequestBook},
};
use muster_view::text::{i18n::tr, labels};

use super::{
    UserConsent,
    failure::Failure,
    find,
    language::LanguageOption,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Ask people by mail, sheet or form, remind them, and tell them the result
///
/// Guests get their questions and answer by reply. Muster never sends a mail: open the drafts
/// with your mail program, or use --text for webmail. More than 20 questions are in an attached Excel sheet. If the review has a due date, a
/// calendar entry is written, too. `muster answers import` imports the replies.
///
/// People count as asked after --sent. From then on they get a reminder, unless their mail bounced or they declined.
///
/// Each guest's mail or sheet contains a secret code. A reply counts as theirs if it has this code and, for a mail,
/// comes from their address; otherwise the import asks whose it is.
#[derive(Debug, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub(super) struct AskCommand {
    /// Members to ask [default: all members with unanswered questions who haven't sent their answers]
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    /// E-mail address of the one member named; only facilitators and owners can read it
    #[arg(long, value_name = "ADDRESS", conflicts_with_all = ["form", "sent", "state", "undo"])]
    address: Option<String>,
    /// Write an Excel sheet for each guest to this folder, and no mails
    #[arg(long, value_name = "FOLDER", conflicts_with = "out", group = "task")]
    sheets: Option<PathBuf>,
    /// Folder for the drafts, or file for --form [default: a folder in the data directory, where they replace the last ones and are kept for an hour]
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// Write the guests' questions as a file from which this tool makes a form
    #[arg(long, value_name = "TOOL", group = "task")]
    form: Option<ToolArgument>,
    /// Link at which people fill in that form; they get one mail, and the link is kept for reminders
    #[arg(long, value_name = "URL", group = "task")]
    link: Option<String>,
    /// Ask by mail instead of the form
    #[arg(long, group = "task")]
    by_mail: bool,
    /// Thank those who answered in a finished review, with the result and the open actions
    #[arg(long, group = "task")]
    thanks: bool,
    /// Note that you have sent the last drafts, or the last one to each member named
    #[arg(long, group = "task")]
    sent: bool,
    /// Set the state of the members named
    #[arg(long, group = "task", requires = "names")]
    state: Option<states::StateArgument>,
    /// Their words, to keep with --state; only facilitators and owners can read them
    #[arg(long, value_name = "TEXT", requires = "state")]
    words: Option<String>,
    /// Take back the state of the members named
    #[arg(long, group = "task", requires = "names")]
    undo: bool,
    /// Your own words on why you ask; they are kept for later requests, and "" restores the default
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["form", "sent", "state", "undo", "thanks"])]
    opening: Option<String>,
    /// Print subject and text of each mail, to paste them into a mail program
    #[arg(long, conflicts_with_all = ["sheets", "form", "sent", "state", "undo"])]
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

impl AskCommand {
    pub(super) fn writes_form(&self) -> bool {
        self.form.is_some()
    }

    pub(super) async fn run(
        &self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.context()?;
        if self.sent || self.undo || self.state.is_some() {
            return self.change_states(session, &context, out).await;
        }
        let (workspace, review) = (context.workspace(), &context.review);
        if !self.thanks
            && review.state == ReviewState::Closed
            && workspace.may(Permission::ChangePlan).is_ok()
        {
            out.note("`muster ask --thanks` tells people the result. To ask the owners of actions for their status, use `muster action ask`")?;
        }
        // The use case refuses too, but an error about a name would come first.
        workspace.may(if self.thanks {
            Permission::ImportReplies
        } else {
            Permission::Ask(review.id)
        })?;
        let book = session.node().request_book(workspace.id).await?;
        if book.has_unreadable {
            out.note(tr!("ask-older-requests"))?;
        }
        let mut recipients = Vec::new();
        let members = if self.thanks {
            self.find_people_to_thank(&context, &book)?
        } else {
            let waiting = states::waiting_members(session, &context).await?;
            recipients = self.find_recipients(&context, &book, &waiting, out)?;
            recipients.iter().map(|it| it.member.id).collect()
        };
        if self.address.is_some() && members.len() != 1 {
            return Err(Failure::usage(
                "--address is for one member",
                "Name the member: `muster ask NAME --address ADDRESS`",
            ));
        }
        let case = self.to_case(session, &context, book, members);
        if let Some(tool) = self.form {
            return self.write_form(session, case, tool, out).await;
        }
        if let Some(problem) = case.find_form_problem() {
            return Err(Failure::failed(problem, FORM_OPTIONS));
        }
        let outcome = session.run(&case, UserConsent::Missing).await?;
        for file in &outcome.facts.files {
            let recipient = recipients.iter().find(|it| Some(it.member.id) == file.member);
            let questions =
                recipient.map(|it| required_questions(&context.framework, &it.questions).len());
            self.print_file(file, questions, out)?;
        }
        out.describe(&outcome)?;
        if !outcome.facts.files.is_empty() {
            out.note(next_step(&case.target))?;
        }
        out.json(outcome)
    }

    fn to_case(
        &self,
        session: &CliSession,
        context: &ReviewContext,
        book: Arc<RequestBook>,
        members: Vec<MemberId>,
    ) -> Ask {
        Ask {
            workspace: Arc::clone(&context.synced.workspace),
            review: Arc::clone(&context.review),
            framework: Arc::clone(&context.framework),
            members: members.into_iter().map(|it| (it, self.address.clone())).collect(),
            opening: self.opening.clone(),
            book,
            purpose: match &self.link {
                Some(link) => AskPurpose::AnswersAt(link.clone()),
                None if self.thanks => AskPurpose::Thanks,
                None if self.by_mail => AskPurpose::AnswersByMail,
                None => AskPurpose::Answers,
            },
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
        out.describe(&outcome)?;
        out.json(outcome)
    }

    fn find_named(&self, context: &ReviewContext) -> Result<Vec<MemberId>, Failure> {
        self.names.iter().map(|it| Ok(find::member(context.workspace(), it)?.id)).collect()
    }

    fn find_people_to_thank(
        &self,
        context: &ReviewContext,
        book: &RequestBook,
    ) -> Result<Vec<MemberId>, Failure> {
        let named = self.find_named(context)?;
        let mut members = ask::people_to_thank(context.workspace(), &context.review)
            .map_err(|it| Failure::failed(it.headline, it.remedy))?;
        if let Some(other) = named.iter().find(|it| !members.contains(it)) {
            let name = labels::member_name(context.workspace(), *other);
            return Err(Failure::failed(format!("{name} isn't among the others who answered"), ""));
        }
        members.retain(|it| {
            if named.is_empty() {
                ask::awaits_thanks(book, &context.review, *it)
            } else {
                named.contains(it)
            }
        });
        Ok(members)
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
            None if file.draft.is_some() => {
                labels::count(file.members.len(), "recipient", "recipients")
            }
            None if path.extension().is_some_and(|it| it == "ics") => {
                "the day on which answers are due".to_owned()
            }
            None => "the sheet that is attached to this draft".to_owned(),
        };
        let no_address = file.draft.as_ref().is_some_and(|it| it.address.is_empty());
        let note = if no_address { ", without an address" } else { "" };
        out.line(format!("{}  {subject}{note}", path.display()))?;
        let Some(draft) = &file.draft else { return Ok(()) };
        if self.text {
            print_draft(draft, out)?;
        }
        Ok(())
    }

    /// Selects the recipients from the respondents with unanswered questions: those that the arguments name,
    /// or else all whose answers are still expected.
    fn find_recipients<'a>(
        &self,
        context: &'a ReviewContext,
        book: &RequestBook,
        waiting: &[MemberId],
        out: &mut CliOutput,
    ) -> Result<Vec<MissingRespondent<'a>>, Failure> {
        let mut missing =
            request::missing(context.workspace(), &context.review, &context.framework);
        if self.names.is_empty() {
            let mut expected = Vec::new();
            for it in missing {
                let (name, state) = (
                    &it.member.name,
                    ContactStatus::new(book, context.review.id, it.member.id).state,
                );
                if it.has_submitted {
                    out.note(format!(
                        "{name} has answered in part. `muster ask \"{name}\"` asks the rest."
                    ))?;
                } else if state.stops_mails() {
                    out.note(format!("{name} gets no mail: {}", state.label().to_lowercase()))?;
                } else if waiting.contains(&it.member.id) {
                    out.note(format!(
                        "{name} gets no mail: their reply has lines for you to settle"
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
                return Err(Failure::failed(headline, "`muster assign` says who answers what"));
            }
            wanted.push(member.id);
        }
        missing.retain(|it| wanted.contains(&it.member.id));
        Ok(missing)
    }
}

const FORM_OPTIONS: &str = "`muster ask --form TOOL` writes the questions, `muster ask --link URL` the mail. To do without the form, use --by-mail";

fn next_step(target: &AskTarget) -> &'static str {
    match target {
        AskTarget::Outbox(_) => {
            "Send them from your mail program, then run `muster ask --sent`. Muster deletes them after an hour"
        }
        AskTarget::Mails(_) | AskTarget::Sheets(_) => {
            "Send them from your mail program, then run `muster ask --sent`"
        }
    }
}

/// Prints a mail so that it can be pasted into a mail program.
pub(crate) fn print_draft(draft: &MailDraft, out: &mut CliOutput) -> Result<(), Failure> {
    let field = if draft.is_to_several() { "Bcc" } else { "To" };
    let text = format!(
        "\n{field}: {}\nSubject: {}\n\n{}",
        draft.address, draft.text.subject, draft.text.body
    );
    text.lines().try_for_each(|it| out.line(it))
}
