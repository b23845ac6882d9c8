//! Reads responses from files and folders: mails, mailboxes, texts and sheets, recognised by their
//! content.

use std::{
    collections::BTreeMap,
    fs,
    io::ErrorKind,
    path::{Path, PathBuf},
    sync::Arc,
    time::UNIX_EPOCH,
};

use muster_base::{
    ids::{NodeId, ReviewId},
    names::{is_same_name, printable_lines},
    time::{Date, Timestamp},
};
use muster_core::{
    collect::last_time::last_answers,
    import::merge,
    text::{explain::row_problem, labels},
};
use muster_formats::answers::sheet::{
    self, AnswerEntry, AnswerSheet, SheetProblem, parse_number_answer,
};
use muster_model::{
    editions::{self, QuestionChange},
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::{AnswerRoute, AnswerValue},
    framework::{Framework, Node, OpenAnswerKind},
};
use muster_sync::format::request_book::{RequestBook, SentRequest};
use muster_system::{
    input_files::{self, ListingError},
    local_time,
};

use super::{
    AnswerDoubt, ReceivedAnswer, ReceivedResponse, ResponseContext, UnreadLine, UnreadReason,
    budget::ReadingBudget,
    sender::{ReplyDelivery, SenderDoubt, identify_respondent, list_candidates},
};
use crate::{
    ask::{
        question_text,
        request_code::{RequestCodes, contains_code},
    },
    mail::{
        self, AttachedFile, MailError, ReceivedMail, outlook,
        reply::{AskedQuestions, ParsedReply, ReplyAnswer, Statement},
    },
    status,
    status::request::quotes_request,
};

/// Maximum size of a file, in bytes.
pub(crate) const MAX_BYTES: u64 = 40 << 20;
/// Maximum number of files in a folder, and of mails in a mailbox.
pub(crate) const MAX_FILES: usize = 2000;

/// Maximum length of the text that is kept to be shown, in characters.
const MAX_SHOWN_TEXT: usize = 50_000;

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

    /// Reads a file, or the files in a folder and its subfolders.
    fn read_path(&mut self, path: &Path) {
        let listing = match input_files::list_files(path, MAX_FILES) {
            Ok(listing) => listing,
            Err(ListingError::TooManyFiles) => {
                return self.add_problem(&source_name(path), FileProblemReason::TooManyFiles);
            }
            Err(ListingError::Unreadable(path, err)) => {
                let reason = FileProblemReason::Unreadable(err.to_string());
                return self.add_problem(&source_name(&path), reason);
            }
        };
        for other in &listing.others {
            self.add_problem(&source_name(other), FileProblemReason::NoFile);
        }
        // Office programs put a file that begins with `~` beside each open document.
        let is_wanted = |it: &&PathBuf| *it == path || !source_name(it).starts_with('~');
        for file in listing.files.iter().filter(is_wanted) {
            self.read_file(file);
        }
    }

    fn read_file(&mut self, path: &Path) {
        let source = source_name(path);
        if self.budget.is_import_used_up() {
            return self.add_problem(&source, FileProblemReason::TooManyFiles);
        }
        match input_files::read_file(path, MAX_BYTES) {
            Ok(bytes) if self.budget.spend_on_file(bytes.len()) => {
                let first = self.received.responses.len();
                self.read_bytes(&source, &bytes, modified_at(path));
                self.set_original(first, AttachedFile { name: source, bytes });
            }
            Ok(_) => self.add_problem(&source, FileProblemReason::TooManyFiles),
            Err(err) if err.kind() == ErrorKind::FileTooLarge => {
                self.add_problem(&source, FileProblemReason::TooLarge);
            }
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

    /// Reads the responses in a file with the content `bytes`.
    fn read_bytes(&mut self, source: &str, bytes: &[u8], modified: Option<Timestamp>) {
        if outlook::is_compound_file(bytes) {
            match outlook::read(bytes) {
                Ok(mail) => return self.read_mail_responses(source, &mail, ReplyDelivery::File),
                Err(MailError::TooLarge) => {
                    return self.add_problem(source, FileProblemReason::TooLarge);
                }
                Err(MailError::Damaged) => {}
            }
        }
        if is_sheet(source) {
            return self.read_sheet_response(&ResponseOrigin::of_file(source, modified), bytes);
        }
        let mails = mail::split_mailbox(without_apple_frame(source, bytes));
        if mails.len() > MAX_FILES {
            return self.add_problem(source, FileProblemReason::TooManyFiles);
        }
        if mails.first().is_some_and(|it| mail::is_mail(it)) {
            // A mailbox has the mails of other people too, so each mail is an original of its own.
            let name = Path::new(source).with_extension("eml").to_string_lossy().into_owned();
            for bytes in mails {
                let Some(mail) = self.read_mail(source, bytes) else { continue };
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
        if mail::has_extension(source, &["eml"]) {
            return self.add_problem(source, FileProblemReason::Damaged);
        }
        // A calendar or a JSON file is text too, but its lines are nobody's words.
        let is_prose = extension.is_none() || mail::has_extension(source, &["txt", "text", "md"]);
        match decode_text(bytes).filter(|_| is_prose) {
            Some(text) => {
                let origin = ResponseOrigin::of_file(source, modified);
                let response = self.read_text_response(&origin, "", &[text]);
                if let Some(response) = response {
                    self.add_response(response);
                }
            }
            None => self.add_problem(source, FileProblemReason::Unknown),
        }
    }
}

impl ResponseReader<'_> {
    /// Reads a mail, or notes why it can't be read.
    fn read_mail(&mut self, source: &str, bytes: &[u8]) -> Option<ReceivedMail> {
        let read =
            if self.budget.is_used_up() { Err(MailError::TooLarge) } else { mail::read(bytes) };
        let reason = match read {
            Ok(mail) => return Some(mail),
            Err(MailError::Damaged) => FileProblemReason::Damaged,
            Err(MailError::TooLarge) => FileProblemReason::TooLarge,
        };
        self.budget.spend_on_refused();
        self.add_problem(source, reason);
        None
    }

    /// Reads the responses in a mail: its text, attachments and forwarded mails. `outer` is the
    /// delivery of the file or mail that contains it.
    fn read_mail_responses(&mut self, source: &str, mail: &ReceivedMail, outer: ReplyDelivery<'_>) {
        if self.is_status_reply(&mail.subject, &mail.texts) {
            return self.add_problem(source, FileProblemReason::StatusReply);
        }
        // A time in the future is from a wrong clock.
        let sent = mail.sent_ms.map(Timestamp).filter(|it| *it <= self.context.now);
        let sender = mail.sender.as_str();
        let address = mail.address.as_str();
        let delivery = outer.of_part(mail);
        let origin = ResponseOrigin { source, sender, address, delivery, sent, modified: None };
        let first = self.received.responses.len();
        let mut unread = Vec::new();
        if mail.unread.is_none() {
            unread = mail
                .attachments
                .iter()
                .filter(|it| !self.read_attachment(&origin, mail, it))
                .collect();
            for inner in &mail.forwarded {
                self.read_mail_responses(source, inner, delivery);
            }
        }
        let is_armored = mail.texts.iter().any(|it| {
            it.contains("-----BEGIN PGP MESSAGE") || it.contains("-----BEGIN AGE ENCRYPTED")
        });
        let mut reason = mail.unread.or(is_armored.then_some(UnreadReason::Encrypted));
        let has_attached_answers = self.received.responses.len() > first;
        let mut response = match reason {
            None => self.read_text_response(&origin, &mail.subject, &mail.texts),
            Some(_) => self.read_text_response(&origin, &mail.subject, &[]),
        };
        if let Some(response) = &mut response
            && mail.may_be_automatic
            && !has_attached_answers
            && response.answers.iter().all(|it| it.entry.value.is_none())
        {
            reason.get_or_insert(UnreadReason::AutomaticReply);
            response.answers.clear();
            response.context.mentions.clear();
        }
        let rest = ResponseContext {
            unread: reason
                .map(|reason| UnreadLine { text: String::new(), reason })
                .into_iter()
                .chain(unread.iter().map(|it| describe_attachment(it)))
                .collect(),
            attachments: unread.into_iter().cloned().map(Arc::new).collect(),
            text: reason.map_or_default(|_| shown_text(&mail.texts)),
            ..ResponseContext::default()
        };
        let Some(mut response) = response else {
            return self.add_context(first, rest);
        };
        response.context.append(rest);
        let response = if has_attached_answers {
            self.merge_covering_text(first, response)
        } else {
            mail::notice::add_notices(self.context, mail, &mut response);
            Some(response)
        };
        if let Some(response) = response {
            self.add_response(response);
        }
    }

    /// Reads a file that is attached to `mail`. Returns whether it is of a kind that can hold
    /// answers.
    fn read_attachment(
        &mut self,
        origin: &ResponseOrigin<'_>,
        mail: &ReceivedMail,
        file: &AttachedFile,
    ) -> bool {
        if mail::has_extension(&file.name, &["eml", "msg"]) {
            return self.read_attached_mail(origin, &file.bytes);
        }
        if is_sheet(&file.name) && !file.bytes.is_empty() {
            self.read_sheet_response(origin, &file.bytes);
            return true;
        }
        let is_text = mail::has_extension(&file.name, &["txt"]);
        let Some(text) = is_text.then(|| decode_text(&file.bytes)).flatten() else {
            return false;
        };
        let response = self.read_text_response(origin, &mail.subject, &[text]);
        response.filter(ReceivedResponse::has_answers).map(|it| self.add_response(it)).is_some()
    }

    /// Reads a mail that was saved as a file and then attached. Returns whether it could be read.
    fn read_attached_mail(&mut self, origin: &ResponseOrigin<'_>, bytes: &[u8]) -> bool {
        if self.nesting >= mail::MAX_NESTING || !self.budget.spend_on_attached_mail(bytes) {
            return false;
        }
        let read = if mail::is_mail(bytes) { mail::read(bytes) } else { outlook::read(bytes) };
        let Ok(mail) = read else { return false };
        self.nesting += 1;
        self.read_mail_responses(origin.source, &mail, origin.delivery);
        self.nesting -= 1;
        true
    }

    /// Adds a text such as “Here is my sheet” to the response with the index `first`, which came
    /// with it. Returns the text if it is a response of its own: it has answers, or nothing came
    /// with it.
    fn merge_covering_text(
        &mut self,
        first: usize,
        mut text: ReceivedResponse,
    ) -> Option<ReceivedResponse> {
        let is_answer = |it: &ReceivedAnswer| it.entry.value.is_some();
        if text.answers.iter().any(is_answer) {
            return Some(text);
        }
        if self.received.responses.len() <= first {
            return (text.has_answers() || !text.context.remarks.is_empty()).then_some(text);
        }
        if let Some(questions) = self.questions(text.review) {
            let names = question_text::question_names(&questions.framework);
            let with_name = |it: &ReceivedAnswer| {
                let name = names.get(&it.question).filter(|name| !it.words.contains(**name));
                name.map_or_else(|| it.words.clone(), |name| format!("{name} {}", it.words))
            };
            text.context.remarks.extend(text.answers.iter().map(with_name));
        }
        self.add_context(first, text.context);
        None
    }

    fn add_context(&mut self, index: usize, context: ResponseContext) {
        if let Some(response) = self.received.responses.get_mut(index) {
            response.context.append(context);
        }
    }

    /// Reads the text of a reply. The first of `texts` is the one that a mail program shows.
    fn read_text_response(
        &mut self,
        origin: &ResponseOrigin<'_>,
        subject: &str,
        texts: &[String],
    ) -> Option<ReceivedResponse> {
        if !texts.iter().all(|it| self.budget.spend_on_text(it)) {
            self.budget.spend_on_refused();
            self.add_problem(origin.source, FileProblemReason::TooLarge);
            return None;
        }
        self.read_typed_response(origin, subject, texts)
    }

    /// Returns whether a mail replies to a request for status. A code in the subject outranks one
    /// in a quotation.
    fn is_status_reply(&self, subject: &str, texts: &[String]) -> bool {
        let written = std::iter::once(subject).chain(texts.iter().map(String::as_str));
        let mut searched = written.take_while(|it| self.codes.find(it).is_none());
        searched.any(quotes_request)
    }

    /// Reads the answers that the sender typed.
    fn read_typed_response(
        &mut self,
        origin: &ResponseOrigin<'_>,
        subject: &str,
        texts: &[String],
    ) -> Option<ReceivedResponse> {
        if self.is_status_reply(subject, texts) {
            self.add_problem(origin.source, FileProblemReason::StatusReply);
            return None;
        }
        let mut written = std::iter::once(subject).chain(texts.iter().map(String::as_str));
        let found = written.find_map(|it| self.codes.find(it));
        let request = found.map(|(request, _)| request);
        let review = request.map_or(self.context.review, |it| self.asked_review(it));
        let Some(questions) = self.questions(review) else {
            self.add_problem(origin.source, FileProblemReason::NoFramework);
            return None;
        };
        let code = found.map_or_default(|(_, code)| code.to_owned());
        let mut reply = parse_shown_text(&questions.asked, texts, &code);
        let mut response = self.empty_response(origin, request, AnswerRoute::Mail);
        if reply.answers.is_empty()
            && let Some(member) = response.respondent
            && let Some(review) = self.context.workspace.reviews.get(&review)
        {
            let all = questions.framework.questions();
            let theirs = review.questions_asked_of(&questions.framework, member);
            let order = theirs.iter().filter_map(|one| all.iter().position(|it| it.id == one.id));
            reply.answers =
                questions.asked.take_list(&mut reply.remarks, &order.collect::<Vec<_>>());
            // The request isn't quoted, and may have had other questions or another order.
            for answer in &mut reply.answers {
                answer.doubt.get_or_insert(AnswerDoubt::ByOrder);
            }
        }
        response.is_foreign = request.is_none() && contains_code(subject);
        let mentions = questions.find_mentions(&reply);
        response.answers = reply
            .answers
            .into_iter()
            .filter_map(|it| to_answer(&questions.framework, it))
            .collect();
        self.add_overwritten_levels(&mut response, review, &shown_text(texts));
        let hidden =
            reply.hidden.into_iter().map(|text| UnreadLine { text, reason: UnreadReason::Hidden });
        response.context = ResponseContext {
            unread: hidden.collect(),
            remarks: reply.remarks,
            remarks_above: reply.remarks_above,
            mentions,
            text: shown_text(texts),
            ..response.context
        };
        self.list_changed_questions(&mut response, &questions.framework);
        Some(response)
    }

    /// Adds an open line wherever the sender typed over last time's level in the request for
    /// `review`, as in `S1 Roles (last time 4):`.
    fn add_overwritten_levels(
        &self,
        response: &mut ReceivedResponse,
        review: ReviewId,
        text: &str,
    ) {
        let workspace = self.context.workspace;
        let Some((review, member)) = workspace.reviews.get(&review).zip(response.respondent) else {
            return;
        };
        let Some(framework) = workspace.framework_of(review) else { return };
        let names = question_text::question_names(framework);
        let mut unanswered = last_answers(workspace, review, member);
        unanswered.retain(|id, _| response.answers.iter().all(|it| it.question != *id));
        for (id, last) in unanswered {
            let found = text.lines().find_map(|line| {
                let words = line
                    .trim_start_matches(['>', ' '])
                    .strip_prefix(names.get(&id)?)?
                    .strip_prefix(' ')?;
                let (_, number) = words.trim_end().strip_suffix("):")?.rsplit_once(' ')?;
                let level = framework
                    .scale_of(framework.node(&id)?)?
                    .level_by_number(number.parse().ok()?)?;
                Some((words, AnswerValue::Option(level.id.clone())))
            });
            if let Some((words, value)) = found
                && value != last
            {
                response.answers.push(ReceivedAnswer {
                    words: words.to_owned(),
                    doubt: Some(AnswerDoubt::Unclear),
                    ..ReceivedAnswer::new(id, AnswerEntry::new(value, None))
                });
            }
        }
    }

    /// Reads the response in a sheet, which may be a file or attached to a mail.
    fn read_sheet_response(&mut self, origin: &ResponseOrigin<'_>, bytes: &[u8]) {
        if !self.budget.spend_on_sheet(bytes) {
            return self.add_problem(origin.source, FileProblemReason::TooLarge);
        }
        let titles = sheet::read_titles(bytes);
        let request = titles.iter().find_map(|it| self.codes.find(it)).map(|(request, _)| request);
        let review = request.map_or(self.context.review, |it| self.asked_review(it));
        let Some(questions) = self.questions(review) else {
            return self.add_problem(origin.source, FileProblemReason::NoFramework);
        };
        match sheet::read_valid_rows(bytes, &questions.framework) {
            Ok((read, mut problems)) => {
                let mut response = self.empty_sheet_response(origin, request, bytes);
                if request.is_none() {
                    response.is_foreign = titles.iter().any(|it| contains_code(it));
                    self.add_named_origin(&mut response, &read, &questions.framework);
                }
                response.answers = read
                    .entries
                    .into_iter()
                    .map(|(id, entry)| ReceivedAnswer::new(id, entry))
                    .collect();
                for (question, words, entry) in read.unclear {
                    problems.retain(|it| it.line != entry.line);
                    response.answers.extend(questions.read_cell(&question, &words, entry.note));
                }
                let line = |text, reason| UnreadLine { text, reason };
                let columns =
                    read.unread_columns.into_iter().map(|it| line(it, UnreadReason::UnknownColumn));
                let rows = problems.iter().map(|it| line(row_problem(it), UnreadReason::SheetRow));
                let sheets =
                    read.unread_sheets.into_iter().map(|it| line(it, UnreadReason::OtherSheet));
                response.context.unread = sheets.chain(columns).chain(rows).collect();
                for (question, rows) in read.differing {
                    let words = rows.join(" … ");
                    let doubt = Some(AnswerDoubt::Twice);
                    response.set_answer(ReceivedAnswer {
                        words,
                        doubt,
                        ..ReceivedAnswer::blank(question)
                    });
                }
                for (cell, text, question) in read.comments {
                    match question {
                        Some(question) => response.add_comment(question, &text),
                        None => response.context.remarks.push(format!("{cell}: {text}")),
                    }
                }
                if request.is_some() {
                    self.hold_back_unsaved(&mut response, bytes);
                }
                self.list_changed_questions(&mut response, &questions.framework);
                self.add_response(response);
            }
            Err(_)
                if request.is_none()
                    && muster_formats::answers::names_questions(bytes, &questions.framework) =>
            {
                self.add_problem(origin.source, FileProblemReason::Table);
            }
            Err(problems) => self.add_problem(origin.source, FileProblemReason::Sheet(problems)),
        }
    }

    /// Returns the review of `request`, or the one that it was merged into.
    fn asked_review(&self, request: &SentRequest) -> ReviewId {
        self.context.workspace.replacement_of(request.review)
    }

    /// Returns the unfinished review of the same assessment, if that of `request` is finished.
    fn later_review(&self, request: &SentRequest) -> Option<ReviewId> {
        let workspace = self.context.workspace;
        let asked =
            workspace.reviews.get(&self.asked_review(request)).filter(|it| !it.can_be_amended())?;
        let last = workspace.last_review(workspace.assessments.get(&asked.assessment)?);
        let mut series = std::iter::successors(last, |it| workspace.review_before(it));
        series.find(|it| it.can_be_amended()).map(|it| it.id)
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

    /// Like [`Self::empty_response`]. Outside a mail, a workbook is dated by the time of its last
    /// saving.
    fn empty_sheet_response(
        &self,
        origin: &ResponseOrigin<'_>,
        request: Option<&SentRequest>,
        bytes: &[u8],
    ) -> ReceivedResponse {
        let stated = sheet::read_saving_time(bytes).unwrap_or_default();
        let is_unsaved = stated == sheet::NEVER_SAVED;
        let saved =
            local_time::parse_moment(&stated).filter(|it| !is_unsaved && *it <= self.context.now);
        let dated = ResponseOrigin { sent: origin.sent.or(saved), ..*origin };
        self.empty_response(&dated, request, AnswerRoute::Sheet)
    }

    /// Holds back the answers of a requested sheet that no one has saved or sent back by email.
    /// Muster may have filled them in, and the file may be the user's own copy.
    fn hold_back_unsaved(&self, response: &mut ReceivedResponse, bytes: &[u8]) {
        let is_unsaved = sheet::read_saving_time(bytes).is_some_and(|it| it == sheet::NEVER_SAVED);
        if !is_unsaved || !response.address.is_empty() || self.first_day(response.review).is_none()
        {
            return;
        }
        let workspace = self.context.workspace;
        let last = workspace.reviews.get(&response.review).zip(response.respondent);
        let last = last.map_or_default(|(review, it)| last_answers(workspace, review, it));
        let repeats_last = |answer: &ReceivedAnswer| {
            let AnswerEntry { value, note, .. } = &answer.entry;
            last.get(&answer.question).is_some_and(|it| value.as_ref() == Some(it))
                && note.as_deref().is_none_or(str::is_empty)
        };
        if !response.context.predates_review && response.answers.iter().all(repeats_last) {
            // Like an email without answers: the user says whether it means that nothing changed.
            response.answers.clear();
        } else {
            response.context.predates_review = true;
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

    /// Adds the name and the review that an exported sheet gives. The review must be in this
    /// workspace.
    fn add_named_origin(
        &self,
        response: &mut ReceivedResponse,
        sheet: &AnswerSheet,
        framework: &Framework,
    ) {
        if let Some(name) = &sheet.respondent {
            response.doubt = Some(SenderDoubt::NoCode { name: name.clone() });
            let me = self.context.workspace.own_member();
            if response.address.is_empty() && me.is_some_and(|it| is_same_name(&it.name, name)) {
                response.respondent = self.context.workspace.me;
            }
        }
        let Some(title) = &sheet.review else { return };
        let workspace = self.context.workspace;
        let is_meant = |candidate: &&Arc<Review>| {
            let hash = workspace.framework_of(candidate).map(|it| it.hash());
            candidate.title == *title && hash == Some(framework.hash())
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

impl ReviewQuestions {
    /// Returns the questions that the sender's words mention, each with those words.
    fn find_mentions(&self, reply: &ParsedReply) -> BTreeMap<NodeId, String> {
        let questions = self.framework.questions();
        let mentions = self.asked.find_mentions(reply).into_iter();
        mentions
            .filter_map(|(index, words)| Some((questions.get(index)?.id.clone(), words)))
            .collect()
    }

    /// Reads `words`, which a sheet has in place of a level, like a line of a mail.
    fn read_cell(
        &self,
        question: &NodeId,
        words: &str,
        note: Option<String>,
    ) -> Option<ReceivedAnswer> {
        let index = self.framework.questions().iter().position(|it| it.id == *question)?;
        let mut answer = to_answer(&self.framework, self.asked.parse_answer(index, words)?)?;
        if let Some(note) = note {
            answer.entry.note = Some(labels::join_filled(&[answer.note(), &note], "\n"));
        }
        Some(answer)
    }
}

impl ResponseContext {
    fn append(&mut self, mut other: Self) {
        self.unread.append(&mut other.unread);
        self.remarks.append(&mut other.remarks);
        self.mentions.append(&mut other.mentions);
        self.attachments.append(&mut other.attachments);
        if self.text.is_empty() {
            self.text = other.text;
        }
    }
}

/// Returns the version of a text that a mail program shows.
fn shown_text(texts: &[String]) -> String {
    let text = texts.first().map_or_default(|it| it.replace(mail::reply::EMPHASIS, ""));
    printable_lines(&text, MAX_SHOWN_TEXT)
}

/// Names an attachment that wasn't read.
fn describe_attachment(file: &AttachedFile) -> UnreadLine {
    let reason = if mail::has_extension(&file.name, &["rpmsg", "pgp", "gpg"]) {
        UnreadReason::Encrypted
    } else if mail::has_extension(&file.name, &["p7m"])
        || file.name.eq_ignore_ascii_case("winmail.dat")
    {
        UnreadReason::Packed
    } else {
        UnreadReason::Attachment
    };
    UnreadLine { text: mail::clean_sender(&file.name), reason }
}

fn decode_text(bytes: &[u8]) -> Option<String> {
    Some(muster_base::text::decode(bytes)?.text.into_owned())
}

/// Returns the mail in a file of Apple Mail, whose first line is its length. Any other file is
/// returned as it is.
pub(crate) fn without_apple_frame<'a>(name: &str, bytes: &'a [u8]) -> &'a [u8] {
    let inside = || {
        let (length, rest) =
            bytes.split_at_checked(bytes.iter().position(|it| *it == b'\n')? + 1)?;
        rest.get(..str::from_utf8(length).ok()?.trim().parse().ok()?)
    };
    mail::has_extension(name, &["emlx"]).then(inside).flatten().unwrap_or(bytes)
}

/// Parses the first of `texts`, which a mail program shows. Answers that only the other versions of
/// the text have become unread lines. `code` is the code of the request.
pub(crate) fn parse_shown_text(
    asked: &AskedQuestions,
    texts: &[String],
    code: &str,
) -> ParsedReply {
    let mut replies = texts.iter().map(|text| {
        let text = if code.is_empty() { text.clone() } else { text.replace(code, "") };
        asked.parse_reply(&text)
    });
    let mut shown = replies.next().unwrap_or_default();
    replies.for_each(|it| shown.add_hidden(asked, it));
    shown
}

/// Converts parsed words to an answer to the question of `framework`.
fn to_answer(framework: &Framework, parsed: ReplyAnswer) -> Option<ReceivedAnswer> {
    let questions = framework.questions();
    let question: &Node = questions.get(parsed.question)?;
    let mut answer = ReceivedAnswer::blank(question.id.clone());

    answer.entry.value = parsed.statement.and_then(|it| to_value(framework, question, it));
    answer.entry.note = Some(parsed.comment).filter(|it| !it.is_empty());
    // In “2 – Partially met”, the number may belong to the scale of another question.
    let levels = framework.pack().scales.values().flat_map(|it| &it.options);
    let names_other_level =
        levels.flat_map(|it| it.label.values()).any(|it| !it.is_empty() && it == answer.note());
    let is_unclear = answer.entry.value.is_none() || names_other_level;
    let doubt = parsed.doubt.or(is_unclear.then_some(AnswerDoubt::Unclear));
    Some(ReceivedAnswer { words: parsed.words, doubt, ..answer })
}

fn to_value(framework: &Framework, question: &Node, statement: Statement) -> Option<AnswerValue> {
    Some(match statement {
        Statement::Level(level) => {
            let (_, level) = framework.scale_of(question)?.numbered_levels().nth(level)?;
            AnswerValue::Option(level.id.clone())
        }
        Statement::NotApplicable(reason) => AnswerValue::NotApplicable { reason },
        Statement::DontKnow => AnswerValue::DontKnow,

        Statement::Words(words) => match &question.answer {
            Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) => {
                AnswerValue::Number(parse_number_answer(kind, &words)?)
            }
            Some(OpenAnswerKind::Text) | None => AnswerValue::Text(words),
        },
    })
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

/// Returns the name by which messages call a file.
fn source_name(path: &Path) -> String {
    let name = path.file_name().unwrap_or(path.as_os_str());
    name.to_string_lossy().replace(char::is_control, "?")
}
