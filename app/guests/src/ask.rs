//! The use case that asks people for their answers. It records the requests, and writes mails, sheets or a web page.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_model::{
    framework::Framework,
    ids::{EnvelopeId, MemberId},
    rights::Permission,
    time::Timestamp,
    workspace::{Review, Workspace},
};
use muster_sync::{
    node::NodeHandle,
    request_book::{AskedMember, RequestBook},
};
use muster_system::{
    local_time,
    output_files::{self, Overwrite},
};
use muster_view::{
    text::{
        advice::Advice,
        i18n::{self, Locale, tr},
        labels,
    },
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::intake::{
    mail_draft::MailDraft,
    outbox::{self, OutgoingFile},
    page::{PageDestination, PageRequest},
    request::{self, RequestContext},
    sender::is_address,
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
    pub target: AskTarget,
    pub overwrite: Overwrite,
    pub language: Locale,
    pub now: Timestamp,
}

/// Kind and place of the files.
#[derive(Debug)]
pub enum AskTarget {
    /// Mail drafts that replace the last ones, below this folder of the workspace.
    Outbox(PathBuf),
    /// Mail drafts in a folder of the user.
    Mails(PathBuf),
    /// A sheet for each guest, in this folder.
    Sheets(PathBuf),
    /// A web page in this file, for one guest or for all.
    Page(PathBuf, Option<MemberId>),
}

/// The files that the user has to send.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RequestsWritten {
    pub files: Vec<RequestFile>,
    /// All requests, including the new ones.
    #[serde(skip)]
    pub book: Arc<RequestBook>,
}

/// A mail draft, sheet, calendar entry or web page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, JsonSchema)]
pub struct RequestFile {
    #[serde(rename = "file")]
    pub path: PathBuf,
    /// The recipient, if the file is the request to one person.
    pub member: Option<MemberId>,
    /// Text of a mail.
    text: Option<String>,
    /// A link that opens the mail in a mail program.
    mailto: Option<String>,
    #[serde(skip)]
    pub name: String,
    #[serde(skip)]
    pub draft: Option<MailDraft>,
}

impl RequestFile {
    fn new(file: OutgoingFile, path: PathBuf) -> Self {
        let OutgoingFile { name, member, draft, .. } = file;
        let (text, mailto) =
            draft.as_ref().map(|it| (it.text.body.clone(), it.to_link().url)).unzip();
        Self { path, member, text, mailto, name, draft }
    }
}

/// Returns a sentence if the address of the member `name` is neither empty nor valid.
pub fn describe_wrong_address(name: &str, address: &str) -> Option<String> {
    (!address.trim().is_empty() && !is_address(address))
        .then(|| tr!("ask-address-wrong", name = name))
}

impl Ask {
    /// Returns the requests to record. Only guests get a sheet, so other members don't count as asked then.
    pub fn requests(&self) -> Vec<AskedMember> {
        let is_sheet = matches!(self.target, AskTarget::Sheets(_));
        let members =
            self.members.iter().filter(|it| !is_sheet || self.workspace.is_guest(it.0)).cloned();
        members
            .map(|(member, address)| AskedMember { member, address, route: None, is_sent: true })
            .collect()
    }

    /// Writes the files, once `book` contains the requests.
    pub fn write_files(&self, book: Arc<RequestBook>) -> Result<RequestsWritten, CaseError> {
        let files = i18n::with_locale(self.language, || self.compose(&book))
            .map_err(|err| Advice::new(tr!("ask-not-written", why = err.to_string()), ""))?;
        Ok(RequestsWritten { files: self.target.write(files, self.overwrite)?, book })
    }

    fn compose(&self, requests: &RequestBook) -> io::Result<Vec<OutgoingFile>> {
        let (workspace, review) = (&*self.workspace, &*self.review);
        let framework = &self.framework.in_language(self.language.code());
        let mut missing = request::missing(workspace, review, framework);
        missing.retain(|it| self.members.iter().any(|(member, _)| *member == it.member.id));
        let today = local_time::local_day(self.now);
        let context = RequestContext { workspace, review, framework, requests, today };
        match &self.target {
            AskTarget::Outbox(_) | AskTarget::Mails(_) => {
                outbox::compose(context, &missing, self.now)
            }
            AskTarget::Sheets(_) => outbox::compose_sheets(context, &missing),
            AskTarget::Page(path, member) => {
                let questions = match member {
                    Some(it) => request::questions_for(review, framework, *it),
                    None => review.questions(framework),
                };
                let guest = member.and_then(|it| workspace.members.get(&it));
                let destination = PageDestination::Reply(requests);
                let page =
                    PageRequest { workspace, review, framework, guest, questions, destination };
                let name = path.file_name().unwrap_or_default().display().to_string();
                Ok(vec![OutgoingFile {
                    name,
                    bytes: page.write().into_bytes(),
                    member: *member,
                    draft: None,
                }])
            }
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
            Self::Page(path, _) => files
                .iter()
                .map(|it| save(path.clone(), it, overwrite))
                .collect::<Result<_, _>>()?,
        };
        Ok(files.into_iter().zip(paths).map(|(file, path)| RequestFile::new(file, path)).collect())
    }
}

/// Saves `files` in `folder`. If one of them may not be replaced, none is written: it could be a returned sheet.
fn save_all(
    folder: &Path,
    files: &[OutgoingFile],
    overwrite: Overwrite,
) -> Result<Vec<PathBuf>, CaseError> {
    if overwrite == Overwrite::Never
        && let Some(path) = files.iter().map(|it| folder.join(&it.name)).find(|it| it.exists())
    {
        return Err(CaseError::FileExists(path));
    }
    files.iter().map(|it| save(folder.join(&it.name), it, overwrite)).collect()
}

fn save(path: PathBuf, file: &OutgoingFile, overwrite: Overwrite) -> Result<PathBuf, CaseError> {
    output_files::save_file(&path, &file.bytes, overwrite)
        .map_err(|err| CaseError::not_written(&path, &err))?;
    Ok(path)
}

impl UseCase for Ask {
    type Done = RequestsWritten;
    type Facts = RequestsWritten;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let seen = context.seen()?;
        seen.may(match self.target {
            AskTarget::Outbox(_) | AskTarget::Mails(_) => Permission::Ask(self.review.id),
            AskTarget::Sheets(_) | AskTarget::Page(..) => Permission::AskGuests(self.review.id),
        })?;
        let wrong = self.members.iter().find_map(|(member, address)| {
            describe_wrong_address(&labels::member_label(seen, *member).name, address.as_ref()?)
        });
        wrong.map_or(Ok(Preview::default()), |it| Err(Advice::new(it, "").into()))
    }

    async fn run(&self, node: &NodeHandle) -> Result<RequestsWritten, CaseError> {
        let (workspace, review) = (self.workspace.id, self.review.id);
        self.write_files(
            node.record_requests(workspace, review, self.requests(), self.opening.clone()).await?,
        )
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
            AskTarget::Page(..) => tr!("ask-page-written"),
        };
        let is_late = self.review.revealed.is_some() && !done.files.is_empty();
        let details = Vec::from_iter(is_late.then(|| tr!("correct-ask-late").to_owned()));
        Ok(Outcome { details, ..Outcome::new(done, headline) })
    }
}
