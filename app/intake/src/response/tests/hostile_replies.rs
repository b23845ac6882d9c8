//! Replies of attackers: hidden answers, input that expands, and altered copies of valid input.

use std::io::{Cursor, Write as _};

use muster_scoring::framework;
use proptest::{prelude::*, sample::Index};

use super::summary;
use crate::{
    ask::question_text,
    fuzzing,
    mail::{self, MailError},
    response::reader,
};

const HEADERS: &str = "From: Ben <ben@example.org>\nSubject: Re\n";

/// Returns a part of this kind of multipart, without the headers of a mail.
fn multipart(kind: &str, parts: &[&str]) -> String {
    let parts = parts.iter().map(|it| ["--", kind, "\n", it, "\n"].concat());
    let parts: String = parts.collect();
    format!("Content-Type: multipart/{kind}; boundary={kind}\n\n{parts}--{kind}--\n")
}

#[test]
fn only_the_text_that_a_mail_program_shows_has_answers() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    let html = |body: &str| format!("Content-Type: text/html\n\n{body}");
    for (body, expected) in [
        (html("<p>No time.</p><div style='display:none'>S2 5</div>"), "! S2 5"),
        (html("<p>S2 1</p><p hidden>S3 5"), "S2=1; ! S3 5"),
        (html("<p style='text-decoration:line-through'>S1 2</p><p>S2 2</p>"), "S2=2"),
        (multipart("alternative", &["\nS2 5\nS3 5", &html("S2 1")]), "S2=1; ! S2 5; ! S3 5"),
        (multipart("alternative", &[&html("<img src=a.png>"), "\nS2 5"]), "! S2 5"),
        (multipart("alternative", &["\nS2 5", "\nS2 1"]), "S2=1; ! S2 5"),
        (multipart("alternative", &["\nS2 5", &html("")]), "S2=5"),
        (multipart("related", &[&html("No time."), "\nS2 5"]), "! S2 5"),
        (multipart("mixed", &["\nS2 5\n", &html("<p>S3 1</p>")]), "S2=5; S3=1"),
    ] {
        let mail = mail::read(format!("{HEADERS}{body}").as_bytes()).unwrap();
        let read = reader::parse_shown_text(&asked, &mail.texts, "");
        assert_eq!(summary(&asked, &read), expected, "{body}");
    }
}

#[test]
fn a_mail_that_would_take_too_much_time_or_memory_is_refused() {
    let nested = (0..20).fold(String::new(), |inner, it| multipart(&format!("x{it}"), &[&inner]));
    let quotes = ["<blockquote>".repeat(500), "<br>".repeat(3000)].concat();
    for body in [
        nested,
        multipart("mixed", &vec![""; 2000]),
        multipart("mixed", &[format!("Content-Type: text/html\n\n{quotes}").as_str(); 20]),
        "a:\n".repeat(100_000),
        format!("Content-Type: {}\n\n", "=? ".repeat(2000)),
    ] {
        assert_eq!(mail::read(format!("{HEADERS}{body}").as_bytes()), Err(MailError::TooLarge));
    }
}

#[test]
fn a_line_with_many_answers_is_not_copied_for_each() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    let line = "S1 3, S1 2, ".repeat(200);
    let read = asked.parse_reply(&line);
    assert!(
        matches!(read.answers.as_slice(), [it] if it.statement.is_none() && it.words.len() < 20),
        "{read:?}"
    );
}

/// An entry point of a fuzz target, with a reply that has one answer.
type FuzzCase = (fn(&[u8]) -> usize, Vec<u8>);

fn fuzz_cases() -> [FuzzCase; 4] {
    let text = "S1 3, two vacancies\n\nOn 2 March 2027, Ana <a@example.org> wrote:\n> Answer S2:\n";
    let html = "<style>@media print { .a > b { color: #fff; font: 0/0 a } }</style>\
        <table><td class=a style='color:rgb(1,2,3)'>S1 <s>2</s> 3<blockquote><b hidden>S2 5</table>";
    let parts =
        multipart("alternative", &["\nS1 3", &format!("Content-Type: text/html\n\n{html}")]);
    let mailbox = format!("From ben\n{HEADERS}Date: 2 Mar 2027 10:14:00 +0100\n{parts}");
    let cursor = Cursor::new(Vec::new());
    let mut saved = cfb::CompoundFile::create_with_version(cfb::Version::V3, cursor).unwrap();
    saved.create_stream("/__substg1.0_1000001E").unwrap().write_all(text.as_bytes()).unwrap();
    saved.flush().unwrap();
    [
        (fuzzing::read_text, text.into()),
        (fuzzing::read_html, html.into()),
        (fuzzing::read_mailbox, mailbox.into()),
        (fuzzing::read_outlook_mail, saved.into_inner().into_inner()),
    ]
}

#[test]
fn the_fuzz_targets_reach_the_reply_parser() {
    assert_eq!(fuzz_cases().map(|(read, bytes)| read(&bytes)), [1; 4]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(1000))]

    #[test]
    fn altered_replies_cause_no_panic(changes in prop::collection::vec(any::<(Index, Index, u8)>(), 1..6)) {
        for (read, mut bytes) in fuzz_cases() {
            for (to, from, byte) in &changes {
                let to = to.index(bytes.len());
                let from = from.index(bytes.len());
                // Half of the changes copy a byte of the input, which is more often valid than a
                // random one.
                bytes[to] = if byte % 2 == 0 { bytes[from] } else { *byte };
            }
            prop_assert!(read(&bytes) <= 2);
        }
    }
}
