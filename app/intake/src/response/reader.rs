//! Reads responses from files and folders: mails, mailboxes, texts and sheets, recognised by their
//! content.

mod files;
mod mails;
mod sheets;
mod typed;

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::{
    ids::ReviewId,
    time::{Date, Timestamp},
};
use muster_core::{import::merge, text::labels};
use muster_formats::answers::sheet::{self, SheetProblem};
use muster_model::{
    editions::{self, QuestionChange},
    snapshot::{Phase, Workspace},
};
use muster_scoring::{answer::AnswerRoute, framework::Framework};
use muster_sync::format::request_book::{RequestBook, SentRequest};
use muster_system::{input_files, local_time};

pub(crate) use self::{files::without_apple_frame, typed::parse_shown_text};
use super::{
    ReceivedAnswer, ReceivedResponse, ResponseContext, UnreadLine, UnreadReason,
    budget::ReadingBudget,
    sender::{ReplyDelivery, identify_respondent, list_candidates},
};
use crate::{
    ask::{
        question_text,
        request_code::{RequestCodes, contains_code},
    },
    mail::{AttachedFile, reply::AskedQuestions},
    status,
};

/// Maximum size of a file, in bytes.
pub(crate) const MAX_BYTES: u64 = 40 << 20;
/// Maximum number of files in a folder, and of mails in a mailbox.
pub(crate) const MAX_FILES: usize = 2000;

/// Responses read from files, and files that can't be read.
#[derive(Debug, Default)]
pub struct ReceivedFiles {
    pub responses: Vec<ReceivedResponse>,
    pub problems: Vec<FileProblem>,
}

/// A file that holds no response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileProblem {
    pub source: String,
    pub reason: FileProblemReason,
}

/// A reason why a file holds no response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileProblemReason {
    /// The system can’t read it.
    Unreadable(String),
    /// Reading it would take too much time or memory.
    TooLarge,
    /// The folder or mailbox has too many entries, or the import as a whole is too large.
    TooManyFiles,
    /// The entry of a folder is a link, a pipe or a device.
    NoFile,
    /// The file is neither a mail nor a text nor a sheet.
    Unknown,
    /// The mail is cut off, or a part of it can't be decoded.
    Damaged,
    /// The Outlook mail can’t be read.
    OutlookMail,
    /// The sheet has mistakes.
    Sheet(Vec<SheetProblem>),
    /// A table of another tool, whose columns the user has to see.
    Table,
    /// The framework of its review isn’t on this device.
    NoFramework,
    /// It replies to a request for the status of actions.
    StatusReply,
}

/// Data for reading responses.
#[derive(Debug, Clone, Copy)]
pub struct IntakeContext<'a> {
    pub workspace: &'a Workspace,
    /// The requests that were sent: their codes and addresses.
    pub requests: &'a RequestBook,
    /// The review for files that name none.
    pub review: ReviewId,
    /// Whether the user chose this review.
    pub is_review_chosen: bool,
    pub today: Date,
    pub now: Timestamp,
}

/// Returns whether a file should be read as a guest's reply: a sheet that contains a request code
/// (even of another workspace), or any other file except JSON.
pub fn is_reply(path: &Path) -> bool {
    if !is_sheet(&path.to_string_lossy()) {
        let is_json = path.extension().is_some_and(|it| it.eq_ignore_ascii_case("json"));
        return path.is_file() && !is_json;
    }
    let bytes = input_files::read_file(path, MAX_BYTES);
    let titles = bytes.map_or_default(|it| sheet::read_titles(&it));
    titles.iter().any(|it| contains_code(it))
}

/// Reads files and the files in folders.
pub fn read_files(context: IntakeContext<'_>, paths: &[PathBuf]) -> ReceivedFiles {
    let mut reader = ResponseReader::new(context);
    for path in paths {
        reader.read_path(path);
    }
    reader.received
}

/// Reads a reply that the user pasted. `source` is its name in messages.
pub fn read_pasted(context: IntakeContext<'_>, source: &str, text: &str) -> ReceivedFiles {
    let mut reader = ResponseReader::new(context);
    let origin = ResponseOrigin::of_file(source, None);
    if let Some(response) = reader.read_text_response(&origin, "", &[text.to_owned()]) {
        reader.add_response(response);
    }
    reader.set_original(0, AttachedFile { name: format!("{source}.txt"), bytes: text.into() });
    reader.received
}

/// Questions of a review, prepared for parsing replies.
struct ReviewQuestions {
    framework: Arc<Framework>,
    asked: AskedQuestions,
}

/// Reads one file after another and collects their responses.
struct ResponseReader<'a> {
    context: IntakeContext<'a>,
    codes: RequestCodes<'a>,
    /// Questions of the reviews that were answered so far.
    asked: BTreeMap<ReviewId, Arc<ReviewQuestions>>,
    received: ReceivedFiles,
    budget: ReadingBudget,
    /// Number of attached mail files that are being read, one inside the other.
    nesting: usize,
}

/// Origin of a response.
struct ResponseOrigin<'a> {
    source: &'a str,
    sender: &'a str,
    address: &'a str,
    delivery: ReplyDelivery<'a>,
    sent: Option<Timestamp>,
    /// Time of the file on disk.
    modified: Option<Timestamp>,
}

impl<'a> ResponseOrigin<'a> {
    /// Creates the origin of a response that names neither sender nor time.
    fn of_file(source: &'a str, modified: Option<Timestamp>) -> Self {
        Self {
            source,
            sender: "",
            address: "",
            delivery: ReplyDelivery::File,
            sent: None,
            modified,
        }
    }
}

impl<'a> ResponseReader<'a> {
    fn new(context: IntakeContext<'a>) -> Self {
        Self {
            context,
            codes: RequestCodes::new(context.requests),
            asked: BTreeMap::new(),
            received: ReceivedFiles::default(),
            budget: ReadingBudget::default(),
            nesting: 0,
        }
    }

    fn add_response(&mut self, response: ReceivedResponse) {
        if self.budget.spend_on_result(&response) {
            self.received.responses.push(response);
        } else {
            self.add_problem(&response.source, FileProblemReason::TooLarge);
        }
    }

    fn add_problem(&mut self, source: &str, reason: FileProblemReason) {
        let problem = FileProblem { source: source.to_owned(), reason };
        if self.received.problems.last() != Some(&problem) {
            self.received.problems.push(problem);
        }
    }

    /// Returns the review of `request`, or the one that it was merged into.
    fn asked_review(&self, request: &SentRequest) -> ReviewId {
        self.context.workspace.replacement_of(request.review)
    }

    /// Returns the unfinished review of the same assessment, if that of `request` is finished.
    fn later_review(&self, request: &SentRequest) -> Option<ReviewId> {
        let workspace = self.context.workspace;
        let asked = workspace
            .reviews
            .get(&self.asked_review(request))
            .filter(|it| it.phase() == Phase::Finished)?;
        let last = workspace.last_review(workspace.assessments.get(&asked.assessment)?);
        let mut series = std::iter::successors(last, |it| workspace.review_before(it));
        series.find(|it| it.phase() != Phase::Finished).map(|it| it.id)
    }

    fn first_day(&self, review: ReviewId) -> Option<Date> {
        let workspace = self.context.workspace;
        merge::first_day(workspace, workspace.reviews.get(&review)?)
    }

    /// Lists the answers as unread whose questions have changed since the edition in which they
    /// were `asked`.
    fn list_changed_questions(&self, response: &mut ReceivedResponse, asked: &Framework) {
        let workspace = self.context.workspace;
        let current =
            workspace.reviews.get(&response.review).and_then(|it| workspace.framework_of(it));
        let Some(current) = current.filter(|it| it.hash() != asked.hash()) else { return };
        let has_changed = |answer: &mut ReceivedAnswer| {
            let found = editions::find_match(asked, current, &answer.question);
            current.node(&answer.question).is_none()
                || found.change != QuestionChange::Same
                || !found.before.contains(&answer.question)
        };
        for answer in response.answers.extract_if(.., has_changed) {
            let text = labels::node_title(asked, &answer.question);
            response
                .context
                .unread
                .push(UnreadLine { text, reason: UnreadReason::ChangedQuestion });
        }
    }

    /// Creates a response without answers from its sender, time and request.
    fn empty_response(
        &self,
        origin: &ResponseOrigin<'_>,
        request: Option<&SentRequest>,
        route: AnswerRoute,
    ) -> ReceivedResponse {
        let IntakeContext { requests, now, .. } = self.context;
        let at = origin.sent.or(origin.modified).unwrap_or(now).min(now);
        let on = local_time::local_day(at).min(self.context.today);
        let review = request.map_or(self.context.review, |it| {
            self.later_review(it).unwrap_or_else(|| self.asked_review(it))
        });
        let respondent = identify_respondent(requests, request, review, origin.delivery);
        ReceivedResponse {
            source: origin.source.to_owned(),
            original: None,
            respondent: respondent.as_ref().ok().copied(),
            doubt: respondent.err(),
            sender: origin.sender.to_owned(),
            address: origin.address.to_owned(),
            review,
            is_review_named: request.is_some() || self.context.is_review_chosen,
            route,
            on,
            at,
            is_dated: origin.sent.is_some(),
            is_foreign: false,
            answers: Vec::new(),
            context: ResponseContext {
                candidates: list_candidates(requests, request, origin.address),
                predates_review: self.first_day(review).is_some_and(|it| on < it),
                ..ResponseContext::default()
            },
        }
    }

    /// Returns the prepared questions of a review; `None` if its framework isn’t here.
    fn questions(&mut self, review: ReviewId) -> Option<Arc<ReviewQuestions>> {
        if let Some(known) = self.asked.get(&review) {
            return Some(Arc::clone(known));
        }
        let workspace = self.context.workspace;
        let framework = workspace.framework_of(workspace.reviews.get(&review)?)?;
        let senders = workspace.members.values().filter(|it| !it.guest).map(|it| it.name.clone());
        let own_texts: Vec<String> = senders
            .chain(self.context.requests.openings().iter().cloned())
            .chain(status::request::list_overdue_lines(workspace))
            .collect();
        let questions = Arc::new(ReviewQuestions {
            framework: Arc::clone(framework),
            asked: question_text::prepare_questions_with(framework, &own_texts),
        });
        self.asked.insert(review, Arc::clone(&questions));
        Some(questions)
    }
}

fn decode_text(bytes: &[u8]) -> Option<String> {
    Some(muster_base::text::decode(bytes)?.text.into_owned())
}

/// Returns whether a file name is that of a sheet.
fn is_sheet(name: &str) -> bool {
    let extension = Path::new(name).extension().map(|it| it.to_string_lossy().to_lowercase());
    extension.is_some_and(|it| ["xlsx", "xlsm", "xls", "ods", "csv"].contains(&it.as_str()))
}
