//! Reads responses from files and folders: mails, mailboxes, texts and sheets, recognised by their content.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
    time::UNIX_EPOCH,
};

use muster_model::{
    answer::{AnswerRoute, AnswerValue},
    framework::{Framework, Node, OpenAnswerKind},
    ids::{NodeId, ReviewId},
    import::sheet::{self, AnswerEntry, AnswerSheet, SheetProblem, parse_number_answer},
    time::{Date, Timestamp},
    workspace::{Review, Workspace},
};
use muster_sync::request_book::{RequestBook, SentRequest};

use super::{
    QuotedAnswer, ReceivedResponse, RepeatedAnswer, UnreadLine, UnreadReason,
    mail::{self, AttachedFile, ReceivedMail},
    outlook,
    page_answers::{self, PageAnswers, PageAnswersError},
    question_text,
    reply::{AskedQuestions, ParsedReply, ReplyAnswer, Statement},
    request_code::{RequestCodes, contains_code},
    sender::{ReplyDelivery, SenderDoubt, identify_respondent},
};
use crate::system::local_time;

/// Maximum size of a file, in bytes.
const MAX_BYTES: u64 = 40 << 20;
/// Maximum number of files that are read from a folder.
const MAX_FILES: usize = 2000;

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
    TooLarge,
    /// The file is neither a mail nor a text nor a sheet.
    Unknown,
    /// The Outlook mail can’t be read.
    OutlookMail,
    /// The sheet has mistakes.
    Sheet(Vec<SheetProblem>),
    /// The framework of its review isn’t on this device.
    NoFramework,
    /// The answers of a web page can’t be opened.
    Page(PageAnswersError),
}

/// Data for reading responses.
#[derive(Debug, Clone, Copy)]
pub struct IntakeContext<'a> {
    pub workspace: &'a Workspace,
    /// The requests that were sent: their codes and addresses, and the keys of web pages.
    pub requests: &'a RequestBook,
    /// The review for files that name none.
    pub review: ReviewId,
    /// Whether the user chose this review.
    pub is_review_chosen: bool,
    pub today: Date,
    pub now: Timestamp,
}

/// Returns whether a file should be read as a guest's reply: a sheet that contains a request code (even of another
/// workspace), or any other file except JSON.
pub fn is_reply(path: &Path) -> bool {
    if !is_sheet(&path.to_string_lossy()) {
        let is_json = path.extension().is_some_and(|it| it.eq_ignore_ascii_case("json"));
        return path.is_file() && !is_json;
    }
    let titles = fs::read(path).map(|it| sheet::read_titles(&it)).unwrap_or_default();
    titles.iter().any(|it| contains_code(it))
}

/// Reads files and the files in folders.
pub fn read_files(context: IntakeContext<'_>, paths: &[PathBuf]) -> ReceivedFiles {
    let mut reader = ResponseReader {
        context,
        codes: RequestCodes::new(context.requests),
        asked: BTreeMap::new(),
        received: ReceivedFiles::default(),
    };
    for path in paths {
        reader.read_path(path);
    }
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

impl ResponseReader<'_> {
    fn read_path(&mut self, path: &Path) {
        let source = path
            .file_name()
            .map_or_else(|| path.display().to_string(), |it| it.to_string_lossy().into_owned());
        if path.is_dir() {
            match files_in(path) {
                Ok(paths) => paths.iter().for_each(|it| self.read_path(it)),
                Err(err) => {
                    self.add_problem(&source, FileProblemReason::Unreadable(err.to_string()));
                }
            }
            return;
        }
        let read = fs::metadata(path)
            .and_then(|it| if it.len() > MAX_BYTES { Ok(None) } else { fs::read(path).map(Some) });
        match read {
            Ok(Some(bytes)) => {
                let first = self.received.responses.len();
                self.read_bytes(&source, &bytes, modified_at(path));
                self.set_original(first, AttachedFile { name: source, bytes });
            }
            Ok(None) => self.add_problem(&source, FileProblemReason::TooLarge),
            Err(err) => self.add_problem(&source, FileProblemReason::Unreadable(err.to_string())),
        }
    }

    /// Sets the original of the responses from the index `first` on, unless they have one.
    fn set_original(&mut self, first: usize, file: AttachedFile) {
        let file = Arc::new(file);
        for response in self.received.responses.iter_mut().skip(first) {
            response.original.get_or_insert_with(|| Arc::clone(&file));
        }
    }

    fn add_problem(&mut self, source: &str, reason: FileProblemReason) {
        self.received.problems.push(FileProblem { source: source.to_owned(), reason });
    }

    /// Reads the responses in a file with the content `bytes`.
    fn read_bytes(&mut self, source: &str, bytes: &[u8], modified: Option<Timestamp>) {
        if outlook::is_compound_file(bytes)
            && let Some(mail) = outlook::read(bytes)
        {
            return self.read_mail_responses(source, &mail, ReplyDelivery::File);
        }
        if is_sheet(source) {
            return self.read_sheet_response(&ResponseOrigin::of_file(source, modified), bytes);
        }
        let mails = mail::split_mailbox(bytes);
        if mails.first().is_some_and(|it| mail::is_mail(it)) {
            // A mailbox has the mails of other people too, so each mail is an original of its own.
            let name = Path::new(source).with_extension("eml").to_string_lossy().into_owned();
            for bytes in mails {
                let Some(mail) = mail::read(bytes) else { continue };
                let first = self.received.responses.len();
                self.read_mail_responses(source, &mail, ReplyDelivery::File);
                self.set_original(
                    first,
                    AttachedFile { name: name.clone(), bytes: bytes.to_vec() },
                );
            }
            return;
        }
        let extension = Path::new(source).extension();
        if extension.is_some_and(|it| it.eq_ignore_ascii_case("msg")) {
            return self.add_problem(source, FileProblemReason::OutlookMail);
        }
        match std::str::from_utf8(bytes) {
            Ok(text) if !text.contains('\0') => {
                let origin = ResponseOrigin::of_file(source, modified);
                let response = self.read_text_response(&origin, "", &[text.to_owned()]);
                self.received.responses.extend(response);
            }
            Ok(_) | Err(_) => self.add_problem(source, FileProblemReason::Unknown),
        }
    }
}

impl ResponseReader<'_> {
    /// Reads the responses in a mail: its text, attachments and forwarded mails. `outer` is the delivery of the file or
    /// mail that contains it.
    fn read_mail_responses(&mut self, source: &str, mail: &ReceivedMail, outer: ReplyDelivery<'_>) {
        // A time in the future is from a wrong clock.
        let sent = mail.sent_ms.map(Timestamp).filter(|it| *it <= self.context.now);
        let (sender, address) = (mail.sender.as_str(), mail.address.as_str());
        let delivery = outer.of_part(mail);
        let origin = ResponseOrigin { source, sender, address, delivery, sent, modified: None };
        let count_before = self.received.responses.len() + self.received.problems.len();
        for sheet in mail.attachments.iter().filter(|it| is_sheet(&it.name)) {
            self.read_sheet_response(&origin, &sheet.bytes);
        }
        for other in mail.attachments.iter().filter(|it| !is_sheet(&it.name)) {
            self.read_encrypted_text(
                &origin,
                &[String::from_utf8_lossy(&other.bytes).into_owned()],
            );
        }
        for inner in &mail.forwarded {
            self.read_mail_responses(source, inner, delivery);
        }
        let has_attached_answers =
            self.received.responses.len() + self.received.problems.len() > count_before;
        let response = self.read_text_response(&origin, &mail.subject, &mail.texts);
        // A covering text such as “Here is my sheet” doesn't count as a separate response.
        if let Some(response) = response.filter(|it| !has_attached_answers || it.has_answers()) {
            self.received.responses.push(response);
        }
    }

    /// Reads the text of a reply.
    fn read_text_response(
        &mut self,
        origin: &ResponseOrigin<'_>,
        subject: &str,
        texts: &[String],
    ) -> Option<ReceivedResponse> {
        if self.read_encrypted_text(origin, texts) {
            return None;
        }
        let mut written = std::iter::once(subject).chain(texts.iter().map(String::as_str));
        let found = written.find_map(|it| self.codes.find(it));
        let request = found.map(|it| it.0);
        let review = request.map_or(self.context.review, |it| it.review);
        let Some(questions) = self.questions(review) else {
            self.add_problem(origin.source, FileProblemReason::NoFramework);
            return None;
        };
        let code = found.map(|it| it.1.to_owned()).unwrap_or_default();
        let reply = parse_best_text(&questions.asked, origin.sender, texts, &code);
        let mut response = self.empty_response(origin, request, AnswerRoute::Mail);
        response.is_foreign = request.is_none() && contains_code(subject);
        (response.unread, response.remarks) = (reply.unread, reply.remarks);
        response.repeats_rest = reply.repeats_rest;
        for answer in &reply.answers {
            if answer.statement == Statement::AsLastTime {
                response.repeated.extend(questions.repeated_answer(answer));
                continue;
            }
            match to_entry(&questions.framework, answer) {
                Some(entry) => response.answers.push(entry),
                None => response.unread.push(questions.unread_line(answer, UnreadReason::Unclear)),
            }
        }
        response.quoted = reply
            .quoted
            .iter()
            .filter_map(|answer| {
                let (question, entry) = to_entry(&questions.framework, answer)?;
                Some(QuotedAnswer {
                    question,
                    entry,
                    line: questions.unread_line(answer, UnreadReason::Quoted),
                })
            })
            .collect();
        Some(response)
    }

    /// Reads the encrypted answers in a text that exists in several formats. Returns whether it has any, even cut off.
    fn read_encrypted_text(&mut self, origin: &ResponseOrigin<'_>, texts: &[String]) -> bool {
        if let Some(file) = texts.iter().find_map(|it| page_answers::find(it).pop()) {
            self.read_page_response(origin, &file);
            return true;
        }
        let is_cut_off = texts.iter().any(|it| page_answers::is_cut_off(it));
        if is_cut_off {
            self.add_problem(origin.source, FileProblemReason::Page(PageAnswersError::Incomplete));
        }
        is_cut_off
    }

    /// Reads the encrypted answers of a web page.
    fn read_page_response(&mut self, origin: &ResponseOrigin<'_>, file: &[u8]) {
        let answers = PageAnswers::open(file, self.context.requests.opener());
        match answers.and_then(|it| self.page_response(origin, it)) {
            Ok(response) => self.received.responses.push(response),
            Err(err) => self.add_problem(origin.source, FileProblemReason::Page(err)),
        }
    }

    /// Converts the answers of a web page to a response. Only the code inside them counts, not one in the mail.
    fn page_response(
        &self,
        origin: &ResponseOrigin<'_>,
        answers: PageAnswers,
    ) -> Result<ReceivedResponse, PageAnswersError> {
        let IntakeContext { workspace, requests, now, .. } = self.context;
        let found = answers.secret.as_deref().and_then(|it| self.codes.find(it));
        let request = found.map(|it| it.0).filter(|it| it.review == answers.review);
        let respondent = match request {
            Some(_) => {
                identify_respondent(requests, request, origin.delivery, AnswerRoute::WebPage)
            }
            None => Err(SenderDoubt::NoCode { name: answers.name.clone() }),
        };
        Ok(ReceivedResponse {
            respondent: respondent.as_ref().ok().copied(),
            doubt: respondent.err(),
            sender: origin.sender.to_owned(),
            address: origin.address.to_owned(),
            ..answers.into_response(workspace, origin.source, now)?
        })
    }

    /// Reads the response in a sheet, which may be a file or attached to a mail.
    fn read_sheet_response(&mut self, origin: &ResponseOrigin<'_>, bytes: &[u8]) {
        let titles = sheet::read_titles(bytes);
        let request = titles.iter().find_map(|it| self.codes.find(it)).map(|it| it.0);
        let review = request.map_or(self.context.review, |it| it.review);
        let Some(questions) = self.questions(review) else {
            return self.add_problem(origin.source, FileProblemReason::NoFramework);
        };
        match sheet::read_valid_rows(bytes, &questions.framework) {
            Ok((read, problems)) => {
                let mut response = self.empty_response(origin, request, AnswerRoute::Sheet);
                if request.is_none() {
                    response.is_foreign = titles.iter().any(|it| contains_code(it));
                    self.add_named_origin(&mut response, &read, &questions.framework);
                }
                response.answers = read.entries;
                let line = |text, reason| UnreadLine { question: String::new(), text, reason };
                let columns = read.unread_columns.into_iter();
                response.unread = columns.map(|it| line(it, UnreadReason::UnknownColumn)).collect();
                let rows = problems.iter().map(|it| line(it.to_string(), UnreadReason::Unclear));
                response.unread.extend(rows);
                self.received.responses.push(response);
            }
            Err(problems) => self.add_problem(origin.source, FileProblemReason::Sheet(problems)),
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
        let respondent = identify_respondent(requests, request, origin.delivery, route);
        ReceivedResponse {
            source: origin.source.to_owned(),
            original: None,
            respondent: respondent.as_ref().ok().copied(),
            doubt: respondent.err(),
            sender: origin.sender.to_owned(),
            address: origin.address.to_owned(),
            review: request.map_or(self.context.review, |it| it.review),
            is_review_named: request.is_some() || self.context.is_review_chosen,
            route,
            on: local_time::local_day(at).min(self.context.today),
            at,
            is_dated: origin.sent.is_some(),
            is_foreign: false,
            answers: Vec::new(),
            repeated: Vec::new(),
            repeats_rest: None,
            quoted: Vec::new(),
            unread: Vec::new(),
            remarks: Vec::new(),
        }
    }

    /// Adds the name and the review that an exported sheet gives. The review must be in this workspace.
    fn add_named_origin(
        &self,
        response: &mut ReceivedResponse,
        sheet: &AnswerSheet,
        framework: &Framework,
    ) {
        if let Some(name) = &sheet.respondent {
            response.doubt = Some(SenderDoubt::NoCode { name: name.clone() });
        }
        let Some(title) = &sheet.review else { return };
        let workspace = self.context.workspace;
        let is_meant = |it: &&Arc<Review>| {
            let hash = workspace.framework_of(it).map(|it| it.hash());
            it.title == *title && hash == Some(framework.hash())
        };
        match workspace.reviews.values().find(is_meant) {
            Some(review) => (response.review, response.is_review_named) = (review.id, true),
            None => response.is_foreign = true,
        }
    }

    /// Returns the prepared questions of a review; `None` if its framework isn’t here.
    fn questions(&mut self, review: ReviewId) -> Option<Arc<ReviewQuestions>> {
        if let Some(known) = self.asked.get(&review) {
            return Some(Arc::clone(known));
        }
        let workspace = self.context.workspace;
        let framework = workspace.framework_of(workspace.reviews.get(&review)?)?;
        let questions = Arc::new(ReviewQuestions {
            framework: Arc::clone(framework),
            asked: question_text::prepare_questions(framework),
        });
        self.asked.insert(review, Arc::clone(&questions));
        Some(questions)
    }
}

impl ReviewQuestions {
    fn repeated_answer(&self, answer: &ReplyAnswer) -> Option<RepeatedAnswer> {
        Some(RepeatedAnswer {
            question: self.framework.questions().get(answer.question)?.id.clone(),
            comment: answer.comment.clone(),
            line: self.unread_line(answer, UnreadReason::NoLastAnswer),
        })
    }

    fn unread_line(&self, answer: &ReplyAnswer, reason: UnreadReason) -> UnreadLine {
        let name = self.asked.get(answer.question).map(|it| it.name.clone());
        UnreadLine { question: name.unwrap_or_default(), text: answer.line.clone(), reason }
    }
}

/// Parses a reply whose text exists in several formats, and returns the result with the most answers. `code` is the
/// code of the request.
pub(super) fn parse_best_text(
    asked: &AskedQuestions,
    sender: &str,
    texts: &[String],
    code: &str,
) -> ParsedReply {
    let replies = texts.iter().map(|text| {
        let text = if code.is_empty() { text.clone() } else { text.replace(code, "") };
        asked.parse_reply(&text, sender)
    });
    let extent = |it: &ParsedReply| (it.answers.len(), it.repeats_rest.is_some());
    let best = replies.reduce(|best, next| if extent(&next) > extent(&best) { next } else { best });
    best.unwrap_or_default()
}

/// Converts a parsed answer to an [`AnswerEntry`], as sheets yield it; `None` if it doesn’t fit the question.
fn to_entry(framework: &Framework, answer: &ReplyAnswer) -> Option<(NodeId, AnswerEntry)> {
    let questions = framework.questions();
    let question: &Node = questions.get(answer.question)?;
    let value = match &answer.statement {
        Statement::Level(level) => {
            let (_, level) = framework.scale_of(question)?.numbered_levels().nth(*level)?;
            AnswerValue::Option(level.id.clone())
        }
        Statement::NotApplicable(reason) => AnswerValue::NotApplicable { reason: reason.clone() },
        Statement::DontKnow => AnswerValue::DontKnow,
        Statement::AsLastTime => return None,
        Statement::Words(words) => match &question.answer {
            Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) => {
                AnswerValue::Number(parse_number_answer(kind, words)?)
            }
            Some(OpenAnswerKind::Text) | None => AnswerValue::Text(words.clone()),
        },
    };
    let note = Some(answer.comment.clone()).filter(|it| !it.is_empty());
    Some((question.id.clone(), AnswerEntry::new(value, note)))
}

/// Returns the time at which a file was last written.
fn modified_at(path: &Path) -> Option<Timestamp> {
    let modified = fs::metadata(path).ok()?.modified().ok()?;
    let since = modified.duration_since(UNIX_EPOCH).ok()?;
    u64::try_from(since.as_millis()).ok().map(Timestamp)
}

/// Returns whether a file name is that of a sheet.
fn is_sheet(name: &str) -> bool {
    let extension = Path::new(name).extension().map(|it| it.to_string_lossy().to_lowercase());
    extension.is_some_and(|it| ["xlsx", "xlsm", "xls", "ods", "csv"].contains(&it.as_str()))
}

/// Returns the files of a folder by name, without hidden ones.
fn files_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if !entry.file_name().to_string_lossy().starts_with(['.', '~']) {
            paths.push(entry.path());
        }
    }
    paths.sort();
    paths.truncate(MAX_FILES);
    Ok(paths)
}
