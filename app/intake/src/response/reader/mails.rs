//! Finds the responses in a mail: its text, attachments and forwarded mails.

use std::sync::Arc;

use muster_base::time::Timestamp;

use super::{
    FileProblemReason, ResponseOrigin, ResponseReader, decode_text, is_sheet, typed::shown_text,
};
use crate::{
    ask::question_text,
    mail::{self, AttachedFile, MailError, ReceivedMail, outlook},
    response::{
        ReceivedAnswer, ReceivedResponse, ResponseContext, UnreadLine, UnreadReason,
        sender::ReplyDelivery,
    },
};

impl ResponseReader<'_> {
    /// Reads a mail, or notes why it can't be read.
    pub(super) fn read_mail(&mut self, source: &str, bytes: &[u8]) -> Option<ReceivedMail> {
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
    pub(super) fn read_mail_responses(
        &mut self,
        source: &str,
        mail: &ReceivedMail,
        outer: ReplyDelivery<'_>,
    ) {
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
