//! `muster ask`: mails and sheets for people who still have questions to answer.

use std::{path::PathBuf, sync::Arc};

use muster_guests::{
    ask::{Ask, AskTarget, RequestFile},
    intake::{
        mail_draft::MailDraft,
        request::{self, MissingRespondent},
    },
};
use muster_model::{ids::MemberId, rights::Permission, workspace::ReviewState};
use muster_sync::node::clock;
use muster_view::text::{i18n::tr, labels};

use super::{
    UserConsent,
    failure::Failure,
    find,
    language::LanguageOption,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Ask guests by mail or sheet, and remind members who still have to answer
///
/// Guests get their questions and answer by reply. Members get a reminder. Muster never sends a mail: open the drafts
/// with your mail program, or use --text for webmail. More than 20 questions are in an attached Excel sheet. If the review has a due date, a
/// calendar entry is written, too. `muster answers import` imports the replies.
///
/// Each guest's mail, sheet or page contains a secret code. A reply counts as theirs if it has this code and, for a mail,
/// comes from their address; otherwise the import asks whose it is.
#[derive(Debug, clap::Args)]
pub(super) struct AskCommand {
    /// Members to ask [default: all members with unanswered questions who haven't sent their answers]
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    /// E-mail address of the one member named; only facilitators and owners can read it
    #[arg(long, value_name = "ADDRESS")]
    address: Option<String>,
    /// Write an Excel sheet for each guest to this folder, and no mails
    #[arg(long, value_name = "FOLDER", conflicts_with = "out")]
    sheets: Option<PathBuf>,
    /// Folder for the drafts [default: a folder in the data directory, where they replace the last ones and are kept for an hour]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Write a web page to this file on which the guest named can answer; without a name, any guest can
    #[arg(long, value_name = "FILE", conflicts_with_all = ["sheets", "out"])]
    page: Option<PathBuf>,
    /// Your own words on why you ask; they are kept for later requests, and "" restores the default
    #[arg(long, value_name = "TEXT")]
    opening: Option<String>,
    /// Print subject and text of each mail, to paste them into a mail program
    #[arg(long, conflicts_with_all = ["sheets", "page"])]
    text: bool,
    #[command(flatten)]
    language: LanguageOption,
    /// Overwrite existing files
    #[arg(long)]
    force: bool,
}

impl AskCommand {
    pub(super) async fn run(
        &self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.context()?;
        let (workspace, review) = (context.workspace(), &context.review);
        if review.state == ReviewState::Closed && workspace.may(Permission::ChangePlan).is_ok() {
            out.note("To ask the owners of actions for their status, use `muster action ask`")?;
        }
        // The use case refuses too, but an error about a name would come first.
        workspace.may(Permission::Ask(review.id))?;
        if session.node().request_book(workspace.id).await?.has_unreadable {
            out.note(tr!("ask-older-requests"))?;
        }
        let target = match (&self.page, &self.sheets, &self.out) {
            (Some(file), _, _) => AskTarget::Page(file.clone(), self.find_page_guest(&context)?),
            (None, Some(folder), _) => AskTarget::Sheets(folder.clone()),
            (None, None, Some(folder)) => AskTarget::Mails(folder.clone()),
            (None, None, None) => AskTarget::Outbox(session.folder_of(workspace.id)),
        };
        let mut recipients = Vec::new();
        let members = if let AskTarget::Page(_, guest) = target {
            Vec::from_iter(guest)
        } else {
            recipients = self.find_recipients(
                &context,
                request::missing(workspace, review, &context.framework),
                out,
            )?;
            recipients.iter().map(|it| it.member.id).collect()
        };
        if self.address.is_some() && members.len() != 1 {
            return Err(Failure::usage(
                "--address is for one member",
                "Name the member: `muster ask NAME --address ADDRESS`",
            ));
        }
        let case = Ask {
            workspace: Arc::clone(&context.synced.workspace),
            review: Arc::clone(review),
            framework: Arc::clone(&context.framework),
            members: members.into_iter().map(|it| (it, self.address.clone())).collect(),
            opening: self.opening.clone(),
            target,
            overwrite: self.force.into(),
            language: self.language.locale(),
            now: clock::now(),
        };
        let outcome = session.run(&case, UserConsent::Missing).await?;
        for file in &outcome.facts.files {
            self.print_file(
                file,
                recipients.iter().find(|it| Some(it.member.id) == file.member),
                out,
            )?;
        }
        out.describe(&outcome)?;
        if !outcome.facts.files.is_empty() {
            out.note(next_step(&case.target))?;
        }
        out.json(outcome)
    }

    /// Prints the line of a file that was written, and the text of its mail if it is wanted.
    fn print_file(
        &self,
        file: &RequestFile,
        recipient: Option<&MissingRespondent<'_>>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let path = &file.path;
        let subject = match recipient {
            Some(it) => labels::count(it.questions.len(), "question", "questions"),
            None if self.page.is_some() => "a page for the browser".to_owned(),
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

    /// Returns the guest whom a web page is for; `None` if it is for all guests.
    fn find_page_guest(&self, context: &ReviewContext) -> Result<Option<MemberId>, Failure> {
        let member = match self.names.as_slice() {
            [] => return Ok(None),
            [name] => find::member(context.workspace(), name)?,
            [_, _, ..] => {
                let remedy =
                    "Write one for each, or leave the names out for a page that asks for the name";
                return Err(Failure::usage("A page is for one guest or for everybody", remedy));
            }
        };
        if !member.guest {
            let headline = format!("{} answers with Muster and needs no page", member.name);
            return Err(Failure::failed(
                headline,
                "For somebody without Muster: `muster members add NAME`",
            ));
        }
        Ok(Some(member.id))
    }

    /// Selects the recipients from `missing`, the respondents with unanswered questions: those that the arguments name,
    /// or else all who haven't submitted.
    fn find_recipients<'a>(
        &self,
        context: &ReviewContext,
        mut missing: Vec<MissingRespondent<'a>>,
        out: &mut CliOutput,
    ) -> Result<Vec<MissingRespondent<'a>>, Failure> {
        if self.names.is_empty() {
            for it in missing.iter().filter(|it| it.has_submitted) {
                let name = &it.member.name;
                out.note(format!(
                    "{name} has answered in part. `muster ask \"{name}\"` asks the rest."
                ))?;
            }
            missing.retain(|it| !it.has_submitted);
            return Ok(missing);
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

fn next_step(target: &AskTarget) -> &'static str {
    match target {
        AskTarget::Outbox(_) => {
            "Send them from your mail program; Muster deletes them after an hour. Import replies with `muster answers import`"
        }
        AskTarget::Mails(_) => {
            "Send them from your mail program. Import replies with `muster answers import`"
        }
        AskTarget::Sheets(_) => "Import the returned sheets with `muster answers import FOLDER`",
        AskTarget::Page(_, Some(_)) => {
            "The page is personal, so put it where only this guest can open it; mail programs and phones often block such \
             attachments. `muster answers import` imports the replies"
        }
        AskTarget::Page(_, None) => {
            "Put it where guests can open it; mail programs and phones often block such attachments. The page can't prove \
             who answers, so `muster answers import` asks whose each reply is"
        }
    }
}

/// Prints a mail so that it can be pasted into a mail program.
pub(crate) fn print_draft(draft: &MailDraft, out: &mut CliOutput) -> Result<(), Failure> {
    let text =
        format!("\nTo: {}\nSubject: {}\n\n{}", draft.address, draft.text.subject, draft.text.body);
    text.lines().try_for_each(|it| out.line(it))
}
