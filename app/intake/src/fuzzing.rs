//! Entry points for the fuzz targets in `tests/fuzz`. Each reads bytes in one format as a reply to
//! the first shipped framework, and returns the number of answers.

use std::sync::LazyLock;

use muster_scoring::framework;

use super::mail::{self, ReceivedMail};
use crate::{
    ask::question_text,
    mail::{html_text, outlook, reply::AskedQuestions},
    response::reader,
};

static QUESTIONS: LazyLock<Option<AskedQuestions>> =
    LazyLock::new(|| framework::shipped_frameworks().first().map(question_text::prepare_questions));

/// Reads a mail or a mailbox.
pub fn read_mailbox(bytes: &[u8]) -> usize {
    let mails = mail::split_mailbox(bytes).into_iter().filter(|it| mail::is_mail(it));
    mails.filter_map(|it| mail::read(it).ok()).map(|it| count_in_mail(&it)).sum()
}

/// Reads a mail that Outlook saved.
pub fn read_outlook_mail(bytes: &[u8]) -> usize {
    outlook::read(bytes).map_or(0, |it| count_in_mail(&it))
}

/// Reads the HTML of a mail.
pub fn read_html(bytes: &[u8]) -> usize {
    let text = html_text::convert(&String::from_utf8_lossy(bytes));
    text.map_or(0, |it| count_in_texts(&[it.shown, it.with_hidden]))
}

/// Reads plain text.
pub fn read_text(bytes: &[u8]) -> usize {
    count_in_texts(&[String::from_utf8_lossy(bytes).into_owned()])
}

fn count_in_mail(mail: &ReceivedMail) -> usize {
    let forwarded: usize = mail.forwarded.iter().map(count_in_mail).sum();
    forwarded + count_in_texts(&mail.texts)
}

fn count_in_texts(texts: &[String]) -> usize {
    let Some(asked) = QUESTIONS.as_ref() else { return 0 };
    reader::parse_shown_text(asked, texts, "")
        .answers
        .iter()
        .filter(|it| it.doubt.is_none())
        .count()
}
