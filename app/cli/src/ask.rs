//! `muster ask`: mails and sheets for people who still have questions to answer.

use std::{
    fs,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_guests::intake::{
    outbox::{self, OutgoingFile},
    page::{PageDestination, PageRequest},
    request::{self, MissingRespondent, RequestContext},
    sender::is_address,
};
use muster_model::{ids::MemberId, rights::Permission};
use muster_sync::{
    node::clock,
    request_book::{AskedMember, RequestBook},
};
use muster_view::text::{
    i18n::{self, tr},
    labels,
};
use serde_json::{Value, json};

use super::{
    failure::Failure,
    files, find,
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
        let context = session.context()?.in_language(self.language);
        let (review, is_for_guests) =
            (context.review.id, self.page.is_some() || self.sheets.is_some());
        let permission =
            if is_for_guests { Permission::AskGuests(review) } else { Permission::Ask(review) };
        context.workspace().may(permission)?;
        if session.node().request_book(context.workspace().id).await?.has_unreadable {
            out.note(tr!("ask-older-requests"))?;
        }
        if let Some(opening) = self.opening.clone() {
            session.node().record_opening(context.workspace().id, review, opening).await?;
        }
        if let Some(path) = &self.page {
            return self.write_page(session, &context, path, out).await;
        }
        let workspace_folder = session.folder_of(context.workspace().id);
        let missing = request::missing(context.workspace(), &context.review, &context.framework);
        let recipients = self.find_recipients(&context, missing)?;
        let members: Vec<MemberId> = recipients.iter().map(|it| it.member.id).collect();
        let requests = self.record_requests(session, &context, &members).await?;
        let request_context = RequestContext {
            workspace: context.workspace(),
            review: &context.review,
            framework: &context.framework,
            requests: &requests,
        };
        let composed = i18n::with_locale(self.language.locale(), || match &self.sheets {
            Some(_) => outbox::compose_sheets(request_context, &recipients),
            None => outbox::compose(request_context, &recipients, clock::now()),
        });
        let files = composed
            .map_err(|err| Failure::failed(format!("The requests can't be composed: {err}"), ""))?;
        let paths = self.write_files(&workspace_folder, &files)?;
        for (file, path) in files.iter().zip(&paths) {
            let recipient = recipients.iter().find(|it| Some(it.member.id) == file.member);
            self.print_file(file, path, recipient, out)?;
        }
        out.line(match (files.is_empty(), &self.sheets) {
            (true, _) => tr!("ask-nobody"),
            (false, None) if self.out.is_none() => "Send the drafts from your mail program; Muster deletes them after an hour. Import replies with `muster answers import`",
            (false, None) => "Send the drafts from your mail program. Import replies with `muster answers import`",
            (false, Some(_)) => "Import the returned sheets with `muster answers import FOLDER`",
        })?;
        let json = files.iter().zip(&paths).map(|(file, path)| {
            let draft = file.draft.as_ref();
            let (text, link) = (draft.map(|it| &it.text.body), draft.map(|it| it.to_link().url));
            json!({ "file": path, "member": file.member, "text": text, "mailto": link })
        });
        out.json(json!({ "files": json.collect::<Vec<Value>>() }))
    }

    /// Prints the line of a file that was written, and the text of its mail if it is wanted.
    fn print_file(
        &self,
        file: &OutgoingFile,
        path: &Path,
        recipient: Option<&MissingRespondent<'_>>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let subject = match recipient {
            Some(it) => labels::count(it.questions.len(), "question", "questions"),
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
            let text = format!(
                "\nTo: {}\nSubject: {}\n\n{}",
                draft.address, draft.text.subject, draft.text.body
            );
            text.lines().try_for_each(|it| out.line(it))?;
        }
        Ok(())
    }

    /// Writes a web page for the answers of one guest, or of all guests.
    async fn write_page(
        &self,
        session: &CliSession,
        context: &ReviewContext,
        path: &Path,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let (workspace, review, framework) =
            (context.workspace(), &context.review, &context.framework);
        let guest = match self.names.as_slice() {
            [] => None,
            [name] => Some(find::member(workspace, name)?),
            [_, _, ..] => {
                let remedy =
                    "Write one for each, or leave the names out for a page that asks for the name";
                return Err(Failure::usage("A page is for one guest or for everybody", remedy));
            }
        };
        if let Some(member) = guest.filter(|it| !it.guest) {
            let headline = format!("{} answers with Muster and needs no page", member.name);
            return Err(Failure::failed(
                headline,
                "For somebody without Muster: `muster members add NAME`",
            ));
        }
        let questions = match guest {
            Some(guest) => request::questions_for(review, framework, guest.id),
            None => review.questions(framework),
        };
        let n = labels::count(questions.len(), "question", "questions");
        let members = Vec::from_iter(guest.map(|it| it.id));
        let requests = self.record_requests(session, context, &members).await?;
        let destination = PageDestination::Reply(&requests);
        let page = PageRequest { workspace, review, framework, guest, questions, destination };
        files::write_file(path, page.write().as_bytes(), self.force.into())?;
        out.line(format!("{}  {n}", path.display()))?;
        out.note(
            "Put it where the guest can open it in a browser; mail programs and phones often block such attachments. \
             `muster answers import` imports the replies",
        )?;
        out.note(match guest {
            Some(guest) => format!("The page is personal, so give it only to {}", guest.name),
            None => "The page can't prove who answers, so you will be asked whose each reply is"
                .to_owned(),
        })?;
        out.json(json!({ "files": [{ "file": path, "member": guest.map(|it| it.id) }] }))
    }

    /// Selects the recipients from `missing`, the respondents with unanswered questions: those that the arguments name,
    /// or else all who haven't submitted.
    fn find_recipients<'a>(
        &self,
        context: &ReviewContext,
        mut missing: Vec<MissingRespondent<'a>>,
    ) -> Result<Vec<MissingRespondent<'a>>, Failure> {
        if self.names.is_empty() {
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

    /// Records the requests to `members`, with the address from `--address`, and returns all requests.
    async fn record_requests(
        &self,
        session: &CliSession,
        context: &ReviewContext,
        members: &[MemberId],
    ) -> Result<Arc<RequestBook>, Failure> {
        if self.address.is_some() && members.len() != 1 {
            return Err(Failure::usage(
                "--address is for one member",
                "Name the member: `muster ask NAME --address ADDRESS`",
            ));
        }
        if let Some(address) = self.address.as_ref().filter(|it| !is_address(it)) {
            return Err(Failure::usage(format!("“{address}” isn't an e-mail address"), ""));
        }
        let asked = members.iter().map(|it| AskedMember {
            member: *it,
            address: self.address.clone(),
            route: None,
            is_sent: true,
        });
        let (workspace, review) = (context.workspace().id, context.review.id);
        Ok(session.node().record_requests(workspace, review, asked.collect()).await?)
    }

    /// Writes the drafts or sheets, and returns their paths.
    fn write_files(
        &self,
        workspace_folder: &Path,
        files: &[OutgoingFile],
    ) -> Result<Vec<PathBuf>, Failure> {
        let Some(folder) = self.sheets.as_ref().or(self.out.as_ref()) else {
            let folder = outbox::folder(workspace_folder);
            return outbox::replace(&folder, files)
                .map_err(|err| Failure::file("written", &folder, &err));
        };
        fs::create_dir_all(folder).map_err(|err| Failure::file("written", folder, &err))?;
        let paths: Vec<PathBuf> = files.iter().map(|it| folder.join(&it.name)).collect();
        let existing = paths.iter().find(|it| it.exists()).filter(|_| !self.force);
        if let Some(path) = existing {
            return Err(Failure::failed(
                format!("{} is there already", path.display()),
                "To replace it, add --force",
            ));
        }
        for (file, path) in files.iter().zip(&paths) {
            files::write_file(path, &file.bytes, self.force.into())?;
        }
        Ok(paths)
    }
}
