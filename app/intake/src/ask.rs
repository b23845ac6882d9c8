//! The use case that writes to respondents: requests, reminders and thanks, as outgoing mails or
//! sheets.

pub mod answers;
pub mod outbox;
pub mod people_list;
pub(crate) mod question_text;
pub mod request;
pub(crate) mod request_code;
pub(crate) mod shared_mail;

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::{
    ids::{EnvelopeId, MemberId, ReviewId},
    time::Timestamp,
};
use muster_core::{
    collect::{asked::find_section, contact::ContactStatus, participation},
    plan::telling,
    text::{
        advice::Advice,
        i18n::{self, Locale, tr},
        labels,
    },
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};
use muster_model::{
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_scoring::{answer::AnswerRoute, framework::Framework};
use muster_sync::{
    format::request_book::{
        AskedMember, ContactEntry, ContactEvent, FormOutline, Letter, RequestBook, RequestSettings,
    },
    node::NodeHandle,
};
use muster_system::{
    local_time,
    output_files::{self, Overwrite},
};
use serde::Serialize;

use self::{outbox::OutgoingFile, request::RequestContext};
use crate::{
    form, mail::outgoing::OutgoingMail, response::sender::is_address,
    status::request::overdue_actions,
};

/// Asks members for their answers. Muster only writes the files; the user sends them.
#[derive(Debug)]
pub struct Ask {
    pub workspace: Arc<Workspace>,
    pub review: Arc<Review>,
    pub framework: Arc<Framework>,
    /// The recipients with their addresses; `None` keeps the last address.
    pub members: Vec<(MemberId, Option<String>)>,
    /// New words with which requests begin; empty ones restore the default.
    pub opening: Option<String>,
    /// The requests before this one.
    pub book: Arc<RequestBook>,
    pub purpose: AskPurpose,
    /// Whether the front end notes when the user opens a mail. Otherwise the mails count as opened.
    pub tracks_opening: bool,
    pub target: AskTarget,
    pub overwrite: Overwrite,
    pub language: Locale,
    pub now: Timestamp,
}

/// The aim of the mails.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AskPurpose {
    /// A request or reminder, in each person's way.
    Answers,
    /// The same, with this new link to the form.
    AnswersAt(String),
    /// The same, and guests who were to use the form answer by mail from now on.
    AnswersByMail,
    /// The same, and the earlier mails count as sent.
    Reminder,
    /// Thanks, with the result and each owner's actions.
    Thanks,
    /// The news that the team has moved to another relay, in a sync file.
    NewRelay,
    /// The request to update Muster.
    Update,
}

impl AskPurpose {
    /// Returns the permission to write such mails in `review`.
    pub fn permission(&self, review: ReviewId) -> Permission {
        match self {
            Self::Answers | Self::AnswersAt(_) | Self::AnswersByMail | Self::Reminder => {
                Permission::Ask(review)
            }
            Self::Thanks | Self::NewRelay | Self::Update => Permission::ImportReplies,
        }
    }
}

/// Checks that the email with the result can be written.
///
/// # Errors
///
/// Fails while the result can still change, or is secret.
pub fn check_result_is_final(review: &Review) -> Result<(), Advice> {
    if telling::has_final_result(review) {
        return Ok(());
    }
    Err(Advice::new(tr!("ask-result-early"), tr!("ask-result-early-remedy")))
}

/// Returns a sentence that names the owners who don't get the email with the result, if there are
/// any.
pub fn describe_owners_outside(
    workspace: &Workspace,
    review: &Review,
    now: Timestamp,
) -> Option<String> {
    let names = telling::owners_outside(workspace, review, now);
    (!names.is_empty()).then(|| tr!("ask-result-outside", names = names.join(", ")))
}

/// Kind and place of the files.
#[derive(Debug)]
pub enum AskTarget {
    /// Outgoing mails that replace the last ones, below this folder of the workspace.
    Outbox(PathBuf),
    /// Outgoing mails in a folder of the user.
    Mails(PathBuf),
    /// A sheet for each guest, in this folder.
    Sheets(PathBuf),
}

/// The files that the user has to send.
#[derive(Debug, Serialize)]
pub struct RequestsWritten {
    pub files: Vec<RequestFile>,
    /// All requests, including the new ones.
    #[serde(skip)]
    pub book: Arc<RequestBook>,
    /// The user's submissions that the files carry.
    #[serde(skip)]
    pub submissions: Vec<EnvelopeId>,
}

/// A mail, sheet, calendar entry or form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RequestFile {
    #[serde(rename = "file")]
    pub path: PathBuf,
    /// The recipient, if the file is the request to one person.
    pub member: Option<MemberId>,
    /// All recipients.
    pub members: Vec<MemberId>,
    /// Text of a mail.
    text: Option<String>,
    /// A link that opens the mail in a mail program.
    mailto: Option<String>,
    #[serde(skip)]
    pub name: String,
    #[serde(skip)]
    pub mail: Option<OutgoingMail>,
}

impl RequestFile {
    pub(crate) fn new(file: OutgoingFile, path: PathBuf) -> Self {
        let OutgoingFile { name, members, mail, .. } = file;
        let member = if let [only] = members[..] { Some(only) } else { None };
        let (text, mailto) =
            mail.as_ref().map(|it| (it.text.body.clone(), it.to_link().url)).unzip();
        Self { path, member, members, text, mailto, name, mail }
    }
}

/// Returns a sentence if the address of the member `name` is neither empty nor valid.
pub fn describe_wrong_address(name: &str, address: &str) -> Option<String> {
    (!address.trim().is_empty() && !is_address(address))
        .then(|| tr!("ask-address-wrong", name = name))
}

impl Ask {
    /// Returns the notes about the mails. Only guests get a sheet.
    pub fn requests(&self) -> Vec<AskedMember> {
        let is_sheet = matches!(self.target, AskTarget::Sheets(_));
        let missing = participation::missing(&self.workspace, &self.review, &self.framework);
        let mut requests = Vec::new();
        for (member, address) in self.members.iter().cloned() {
            // This mail is no step in asking them, so only the address is kept.
            if matches!(self.purpose, AskPurpose::NewRelay | AskPurpose::Update) {
                requests.push(AskedMember { member, address, route: None, entry: None });
                continue;
            }
            let status = ContactStatus::new(&self.book.contacts, self.review.id, member);
            let sent = if self.purpose == AskPurpose::Reminder {
                status.mark_as_sent(self.now)
            } else {
                None
            };
            let letter = match missing.iter().find(|it| it.member.id == member) {
                _ if self.purpose == AskPurpose::Thanks => Letter::Thanks,
                Some(_) if sent.is_some() => Letter::Reminder,
                Some(it) if it.member.guest || !is_sheet => it.letter(&self.book, self.review.id),
                Some(_) | None => continue,
            };
            requests.extend(sent.map(|it| AskedMember::noting(member, it)));
            let event = if self.tracks_opening {
                ContactEvent::Written(letter)
            } else {
                ContactEvent::Opened(letter)
            };
            let leaves_form = self.purpose == AskPurpose::AnswersByMail && self.uses_form(member);
            let route = leaves_form.then_some(AnswerRoute::Mail);
            requests.push(AskedMember {
                member,
                address,
                route,
                entry: Some(ContactEntry::new(event, self.now)),
            });
        }
        requests
    }

    /// Returns the new opening, and the form with its new link.
    pub fn settings(&self) -> RequestSettings {
        let mut settings = RequestSettings { opening: self.opening.clone(), form: None };
        if let (AskPurpose::AnswersAt(link), Some(form)) =
            (&self.purpose, self.book.form(self.review.id))
        {
            settings.form = Some(FormOutline { link: link.trim().to_owned(), ..form.clone() });
        }
        settings
    }

    fn uses_form(&self, member: MemberId) -> bool {
        self.workspace.members.get(&member).is_some_and(|it| form::uses_form(&self.book, it))
    }

    /// Returns the reason why the mail about the form can't be written yet, if one is needed.
    pub fn find_form_problem(&self) -> Option<String> {
        let mut guests = self
            .members
            .iter()
            .map(|&(member, _)| member)
            .filter(|it| self.uses_form(*it))
            .peekable();
        let link = match &self.purpose {
            AskPurpose::AnswersAt(link) => Some(link),
            AskPurpose::Answers | AskPurpose::Reminder
                if guests.peek().is_some() && !matches!(self.target, AskTarget::Sheets(_)) =>
            {
                None
            }
            AskPurpose::Answers
            | AskPurpose::Reminder
            | AskPurpose::AnswersByMail
            | AskPurpose::Thanks
            | AskPurpose::NewRelay
            | AskPurpose::Update => return None,
        };
        let Some(form) = self.book.form(self.review.id) else {
            return Some(tr!("ask-form-unsaved").to_owned());
        };
        if let Some(guest) =
            guests.find(|it| find_section(form, &self.review, &self.framework, *it).is_none())
        {
            return Some(tr!("ask-form-lacks", name = labels::member_name(&self.workspace, guest)));
        }
        form::find_link_problem(link.unwrap_or(&form.link)).map(str::to_owned)
    }

    /// Returns the recipients of each email that carries a sync file. Guests get none.
    fn sync_file_readers(&self, requests: &RequestBook) -> Vec<Vec<MemberId>> {
        let mut members: Vec<MemberId> = self.members.iter().map(|&(member, _)| member).collect();
        members.retain(|it| !self.workspace.is_guest(*it));
        let mut groups = match (&self.target, &self.purpose) {
            (AskTarget::Sheets(_), _) | (_, AskPurpose::Update) => Vec::new(),
            (_, AskPurpose::Thanks | AskPurpose::NewRelay) => {
                outbox::group_recipients(self.context(&self.framework, requests), &members)
            }
            _ => members.into_iter().map(|it| vec![it]).collect(),
        };
        let has_device = |id: &MemberId| {
            self.workspace.members.get(id).is_some_and(|it| it.own_devices().next().is_some())
        };
        groups.retain(|it| it.iter().any(has_device));
        groups
    }

    fn context<'a>(
        &'a self,
        framework: &'a Arc<Framework>,
        requests: &'a RequestBook,
    ) -> RequestContext<'a> {
        RequestContext {
            workspace: &self.workspace,
            review: &self.review,
            framework,
            requests,
            overdue: &[],
            today: local_time::local_day(self.now),
        }
    }

    /// Writes the files, once `book` contains the requests.
    pub fn write_files(
        &self,
        book: Arc<RequestBook>,
        sync_files: &outbox::SyncFiles,
    ) -> Result<RequestsWritten, CaseError> {
        let files = i18n::with_locale(self.language, || self.compose(&book, sync_files))
            .map_err(|err| Advice::new(tr!("ask-not-written", why = err.to_string()), ""))?;
        Ok(RequestsWritten {
            files: self.target.write(files, self.overwrite)?,
            book,
            submissions: Vec::new(),
        })
    }

    fn compose(
        &self,
        requests: &RequestBook,
        sync_files: &outbox::SyncFiles,
    ) -> io::Result<Vec<OutgoingFile>> {
        let workspace = &*self.workspace;
        let review = &*self.review;
        let framework = &self.framework.in_language(self.language.code());
        let mut missing = participation::missing(workspace, review, framework);
        missing.retain(|it| self.members.iter().any(|(member, _)| *member == it.member.id));
        let context = self.context(framework, requests);
        let overdue = overdue_actions(workspace, review, context.today);
        let context = RequestContext { overdue: &overdue, ..context };
        let members: Vec<MemberId> = self.members.iter().map(|&(member, _)| member).collect();
        if self.purpose == AskPurpose::Thanks {
            return Ok(outbox::compose_thanks(context, &members, sync_files));
        }
        let compose_news = |text| Ok(outbox::compose_news(context, text, &members, sync_files));
        if self.purpose == AskPurpose::NewRelay {
            return compose_news(context.write_new_relay());
        }
        if self.purpose == AskPurpose::Update {
            return compose_news(context.write_update_request());
        }
        match &self.target {
            AskTarget::Outbox(_) | AskTarget::Mails(_) => {
                outbox::compose(context, &missing, sync_files, self.now)
            }
            AskTarget::Sheets(_) => outbox::compose_sheets(context, &missing),
        }
    }
}

impl AskTarget {
    /// Writes `files` to this place.
    pub(crate) fn write(
        &self,
        files: Vec<OutgoingFile>,
        overwrite: Overwrite,
    ) -> Result<Vec<RequestFile>, CaseError> {
        let paths = match self {
            Self::Outbox(workspace_folder) => {
                let folder = outbox::folder(workspace_folder);
                outbox::replace(&folder, &files)
                    .map_err(|err| CaseError::not_written(&folder, &err))?
            }
            Self::Mails(folder) | Self::Sheets(folder) => {
                fs::create_dir_all(folder).map_err(|err| CaseError::not_written(folder, &err))?;
                save_all(folder, &files, overwrite)?
            }
        };
        Ok(files.into_iter().zip(paths).map(|(file, path)| RequestFile::new(file, path)).collect())
    }
}

/// Saves `files` in `folder`. If one of them may not be replaced, none is written: it could be a
/// returned sheet.
fn save_all(
    folder: &Path,
    files: &[OutgoingFile],
    overwrite: Overwrite,
) -> Result<Vec<PathBuf>, CaseError> {
    let overwrite_of = |file: &OutgoingFile| {
        // Every request has the review's calendar entry, so an earlier one to other people has left
        // it here.
        if outbox::is_calendar_entry(&folder.join(&file.name)) { true.into() } else { overwrite }
    };
    let kept = files.iter().filter(|it| overwrite_of(it) == Overwrite::Never);
    if let Some(path) = kept.map(|it| folder.join(&it.name)).find(|it| it.exists()) {
        return Err(CaseError::FileExists(path));
    }
    files.iter().map(|it| save(folder.join(&it.name), it, overwrite_of(it))).collect()
}

pub(crate) fn save(
    path: PathBuf,
    file: &OutgoingFile,
    overwrite: Overwrite,
) -> Result<PathBuf, CaseError> {
    output_files::save_file(&path, &file.bytes, overwrite)
        .map_err(|err| CaseError::not_written(&path, &err))?;
    Ok(path)
}

impl UseCase for Ask {
    type Done = RequestsWritten;
    type Facts = RequestsWritten;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let seen = context.seen()?;
        seen.may(self.purpose.permission(self.review.id))?;
        if self.purpose == AskPurpose::Thanks {
            check_result_is_final(&self.review)?;
        }
        let wrong = self.members.iter().find_map(|(member, address)| {
            describe_wrong_address(&labels::member_label(seen, *member).name, address.as_ref()?)
        });
        wrong
            .or_else(|| self.find_form_problem())
            .map_or(Ok(Preview::default()), |it| Err(Advice::new(it, "").into()))
    }

    async fn run(&self, node: &NodeHandle) -> Result<RequestsWritten, CaseError> {
        let workspace = self.workspace.id;
        let review = self.review.id;
        let book =
            node.record_requests(workspace, review, self.requests(), self.settings()).await?;
        let mut sync_files = outbox::SyncFiles::new();
        for readers in self.sync_file_readers(&book) {
            sync_files.insert(readers.clone(), node.pack_news(workspace, readers).await?);
        }
        self.write_files(book, &sync_files)
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        done: RequestsWritten,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<RequestsWritten>, CaseError> {
        let headline = match self.target {
            _ if done.files.is_empty() => tr!("ask-nobody").trim_end_matches('.'),
            AskTarget::Outbox(_) | AskTarget::Mails(_) => tr!("ask-written"),
            AskTarget::Sheets(_) => tr!("ask-sheets-written"),
        };
        Ok(Outcome::new(done, headline))
    }
}
