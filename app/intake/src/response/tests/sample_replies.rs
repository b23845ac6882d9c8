//! Sample replies in the forms that people and their mail programs produce.

use std::{fmt::Write as _, sync::Arc};

use data_encoding::BASE64;
use muster_core::text::i18n::Locale;
use muster_scoring::framework::Framework;

use super::{request_text, wrap_lines};

/// A reply with its expected answers.
pub(super) struct SampleReply {
    pub(super) name: &'static str,
    pub(super) mail: Vec<u8>,
    /// Expected answers and unread lines, in the form that the test's `summary` gives them.
    pub(super) expected: &'static str,
}

/// Headers of every mail.
const HEADERS: &str = "From: Ben Adler <ben@example.com>\r\nTo: Ana Sommer <ana@example.com>\r\nSubject: Re: Security programme\r\n\
    Date: Tue, 2 Mar 2027 14:05:00 +0100\r\nMIME-Version: 1.0\r\n";

/// Returns a mail in UTF-8.
fn plain_mail(text: &str) -> Vec<u8> {
    let text = text.replace('\n', "\r\n");
    format!("{HEADERS}Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: 8bit\r\n\r\n{text}").into_bytes()
}

/// Returns a mail in Base64.
fn base64_mail(text: &str) -> Vec<u8> {
    let encoded = BASE64.encode(text.as_bytes());
    let lines: Vec<&str> =
        encoded.as_bytes().chunks(76).map(|it| std::str::from_utf8(it).unwrap()).collect();
    let head =
        "Content-Type: text/plain; charset=\"UTF-8\"\r\nContent-Transfer-Encoding: base64\r\n\r\n";
    format!("{HEADERS}{head}{}", lines.join("\r\n")).into_bytes()
}

/// Returns a mail in the encoding Windows-1252, quoted-printable.
fn windows_mail(text: &str) -> Vec<u8> {
    let (bytes, _, _) = encoding_rs::WINDOWS_1252.encode(text);
    let mut body = String::new();
    let mut width = 0;
    for byte in bytes.iter() {
        match byte {
            b'\n' => {
                body.push_str("\r\n");
                width = 0;
                continue;
            }
            b'=' | 128.. => write!(body, "={byte:02X}").unwrap(),
            other => body.push(char::from(*other)),
        }
        width += 1;
        if width > 60 {
            body.push_str("=\r\n");
            width = 0;
        }
    }
    let head = "Content-Type: text/plain; charset=windows-1252\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n";
    format!("{HEADERS}{head}{body}").into_bytes()
}

fn html_mail(body: &str) -> Vec<u8> {
    let head = "Content-Type: text/html; charset=utf-8\r\n\r\n";
    format!(
        "{HEADERS}{head}<html><head><style>p {{margin: 0}}</style></head><body>{body}</body></html>"
    )
    .into_bytes()
}

fn escape_html(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('ü', "&uuml;").replace('’', "&#8217;")
}

/// Writes lines as Outlook does in HTML: a paragraph each.
fn outlook_html(text: &str) -> String {
    let line = |it: &str| if it.is_empty() { "&nbsp;".to_owned() } else { escape_html(it) };
    let paragraph = |it| ["<p class=MsoNormal>", &line(it), "<o:p></o:p></p>\r\n"].concat();
    text.lines().map(paragraph).collect()
}

/// Returns a mail in both formats.
fn plain_and_html_mail(text: &str, html: &str) -> Vec<u8> {
    format!(
        "{HEADERS}Content-Type: multipart/alternative; boundary=\"b1\"\r\n\r\n--b1\r\nContent-Type: text/plain; \
         charset=utf-8\r\n\r\n{text}\r\n--b1\r\nContent-Type: text/html; charset=utf-8\r\n\r\n{html}\r\n--b1--\r\n"
    )
    .into_bytes()
}

// Lines that mail programs write above the quoted mail.
pub(super) const INTRO: &str = "On Tue, 2 Mar 2027 at 10:14, Ana Sommer <ana@example.com> wrote:\n";
const INTRO_WRAPPED: &str = "On Tue, Mar 2, 2027 at 10:14 AM Ana Sommer - Head of Security\n<ana.sommer@example.com> wrote:\n\n";
const INTRO_GERMAN: &str = "Am 02.03.2027 um 10:14 schrieb Ana Sommer:\n";
const INTRO_FRENCH: &str = "Le mar. 2 mars 2027 à 10:14, Ana Sommer <ana@example.com> a écrit :\n";
pub(super) const OUTLOOK_HEADER: &str = "From: Ana Sommer <ana@example.com>\nSent: Tuesday, 2 March 2027 10:14\nTo: Ben Adler \
    <ben@example.com>\nSubject: Security programme, 2026 H2\n\n";
const OUTLOOK_HEADER_GERMAN: &str = "Von: Ana Sommer <ana@example.com>\nGesendet: Dienstag, 2. März 2027 10:14\nAn: Ben Adler\nCc: Tom \
    Kern; Mia Holm <mia@example.com>\nBetreff: Sicherheitsprogramm\n\n";
const ORIGINAL_MESSAGE_HEADER: &str = "-----Original Message-----\nFrom: Ana Sommer [mailto:ana@example.com] \nSent: Tuesday, March 02, 2027 \
    10:14 AM\nTo: Ben Adler\nSubject: Security programme\n\n";

/// Answers by name of the question.
const ANSWERS: &[(&str, &str)] = &[("S1", "3, two vacancies"), ("S2", "1")];
/// Summary of [`ANSWERS`].
const EXPECTED: &str = "S1=3 (two vacancies); S2=1";
/// [`ANSWERS`] as a text above the quoted mail.
const ANSWERS_ABOVE: &str = "S1 3, two vacancies\nS2 1\n\n";

/// Quotes a text in HTML as Apple Mail and Gmail do.
fn quote_html(text: &str) -> String {
    format!("<blockquote type=\"cite\">{}</blockquote>", outlook_html(text))
}

/// Returns whether `line` is the empty answer line of the question `name`.
fn is_prompt(line: &str, name: &str) -> bool {
    line.trim_start_matches(['>', ' ']).starts_with(&format!("{name} "))
        && line.trim_end().ends_with(':')
}

/// Text of a request, which replies quote.
struct QuotedRequest(String);

impl QuotedRequest {
    /// Returns the text with each of `answers` behind its prompt, such as “S1 Budget:”.
    fn fill(&self, answers: &[(&str, &str)]) -> String {
        let fill = |line: &str| {
            let answer = answers.iter().find(|&&(prompt, _)| is_prompt(line, prompt));
            answer.map_or_else(
                || line.to_owned(),
                |&(_, reply)| format!("{} {}", line.trim_end(), reply),
            )
        };
        self.0.lines().map(fill).collect::<Vec<String>>().join("\n")
    }

    /// Returns the text with `mark` before each line, and with each of `answers` on a line below
    /// its prompt.
    fn answer_below(&self, mark: &str, answers: &[(&str, &str)]) -> String {
        let mut out = String::new();
        for line in wrap_lines(&self.0, mark, 76).lines() {
            out.push_str(line);
            out.push('\n');
            if let Some(it) = answers.iter().find(|&&(prompt, _)| is_prompt(line, prompt)) {
                out.push_str(it.1);
                out.push('\n');
            }
        }
        out
    }
}

/// Returns every sample.
pub(super) fn sample_replies(framework: &Arc<Framework>) -> Vec<SampleReply> {
    let asked = ["S1", "S2", "S3"];
    let en = QuotedRequest(request_text(framework, Locale::English, &asked));
    let de = QuotedRequest(request_text(framework, Locale::German, &asked));
    let mut all = without_quotation();
    all.extend(encoded_and_decorated());
    all.extend(with_quotation(&en, &de));
    all.extend(from_outlook(&en, &de));
    all.extend(answered_between_lines(&en, &de));
    all.extend(with_unread_lines(&en));

    all
}

fn sample(name: &'static str, mail: Vec<u8>, expected: &'static str) -> SampleReply {
    SampleReply { name, mail, expected }
}

/// Replies without the request, in the ways that people write answers.
fn without_quotation() -> Vec<SampleReply> {
    vec![
        sample("as asked", plain_mail("S1 3, two vacancies\nS2 1\n"), "S1=3 (two vacancies); S2=1"),
        sample("colons", plain_mail("S1: 3, two vacancies\nS2: 1\n"), "S1=3 (two vacancies); S2=1"),
        sample(
            "autocorrected dashes",
            plain_mail("S1 – 3 – two vacancies\nS2 — 1"),
            "S1=3 (two vacancies); S2=1",
        ),
        sample("bullets", plain_mail("• S1 3\n* S2: 1\n- S3 = 4"), "S1=3; S2=1; S3=4"),
        sample("bold", plain_mail("*S1*: *3*\n_S2_ 1"), "S1=3; S2=1"),
        sample(
            "hard spaces",
            plain_mail("S1\u{a0}3,\u{a0}two\u{a0}vacancies"),
            "S1=3 (two\u{a0}vacancies)",
        ),
        sample(
            "small letters",
            plain_mail("s1 3\ns2 level 1\n\nSent from my iPhone"),
            "S1=3; S2=1",
        ),
        sample("a space too many", plain_mail("S 1 3\nS 2 1\n\nGet Outlook for iOS"), "S1=3; S2=1"),
        sample("one line", plain_mail("S1 3, S2 1; S3 4\n\nBen"), "S1=3; S2=1; S3=4"),
        sample(
            "names of levels",
            plain_mail("S1 Defined\nS2 ad hoc, sadly\nS3 Teilweise"),
            "S1=3; S2=1 (sadly); S3=2",
        ),
    ]
}

/// Replies as programs encode and decorate them.
fn encoded_and_decorated() -> Vec<SampleReply> {
    vec![
        sample(
            "German",
            windows_mail("S1 Stufe 3 – für die Nachtschicht\nS2 weiß nicht\n\nViele Grüße\nBen"),
            "S1=3 (für die Nachtschicht); S2=unknown",
        ),
        sample(
            "not applicable",
            plain_mail("S1 n/a – we have no such team\nS2 entfällt, kein Standort\n"),
            "S1=n/a we have no such team; S2=n/a kein Standort",
        ),
        sample(
            "base64",
            base64_mail("S1 3, “two” vacancies\nS2 don’t know"),
            "S1=3 (“two” vacancies); S2=unknown",
        ),
        sample(
            "wrapped comment",
            plain_mail(
                "S1 3, two vacancies since May, and nobody in sight who could\nfill them\nS2 1\n\nKind regards\nBen Adler\nCFO | 3 Harbour Street",
            ),
            "S1=3 (two vacancies since May, and nobody in sight who could fill them); S2=1",
        ),
        sample(
            "greeting and signature",
            plain_mail(
                "Hi Ana,\n\nhere are my answers:\n\nS1 3\nS2 1\n\nThanks,\nBen\n-- \nBen Adler\nTel. +49 40 123",
            ),
            "S1=3; S2=1",
        ),
        sample(
            "external banner",
            plain_mail("[EXTERNAL] This email originated outside.\n\nS1 3\n"),
            "S1=3",
        ),
        sample("a line each", plain_mail("S1\n3\nS2\n1\n"), "S1=3; S2=1"),
        sample(
            "HTML only",
            html_mail("<div>S1 3, two vacancies</div><div>S2&nbsp;1</div>"),
            "S1=3 (two vacancies); S2=1",
        ),
        sample("struck out", html_mail("<div>S1 <s>2</s> 3</div>"), "S1=3"),
        sample(
            "table",
            html_mail(
                "<table><tr><td>S1</td><td>3,</td><td>two vacancies</td></tr><tr><td>S2</td><td>1</td></tr></table>",
            ),
            "S1=3 (two vacancies); S2=1",
        ),
        sample("empty plain part", plain_and_html_mail("", "<p>S1 3</p><p>S2 1</p>"), "S1=3; S2=1"),
        sample(
            "both parts",
            plain_and_html_mail("S1 3\r\nS2 1\r\n", "<p>S1 3</p><p>S2 1</p>"),
            "S1=3; S2=1",
        ),
    ]
}

/// Replies that quote the request.
fn with_quotation(en: &QuotedRequest, de: &QuotedRequest) -> Vec<SampleReply> {
    let filled = en.fill(ANSWERS);
    let filled_de = de.fill(ANSWERS);
    vec![
        sample(
            "above the quotation",
            plain_mail(&format!("{ANSWERS_ABOVE}{INTRO}{}", wrap_lines(&en.0, "> ", 76))),
            EXPECTED,
        ),
        sample(
            "below the quotation",
            plain_mail(&format!("{INTRO}{}\n{ANSWERS_ABOVE}", wrap_lines(&en.0, "> ", 76))),
            EXPECTED,
        ),
        sample(
            "wrapped introduction",
            plain_mail(&format!("{ANSWERS_ABOVE}{INTRO_WRAPPED}{}", wrap_lines(&en.0, "> ", 76))),
            EXPECTED,
        ),
        sample(
            "filled in",
            plain_mail(&format!("{INTRO}{}", wrap_lines(&filled, "> ", 76))),
            EXPECTED,
        ),
        sample(
            "filled in, German",
            windows_mail(&format!("{INTRO_GERMAN}{}", wrap_lines(&filled_de, "> ", 72))),
            EXPECTED,
        ),
        sample(
            "French program",
            plain_mail(&format!("{ANSWERS_ABOVE}{INTRO_FRENCH}{}", wrap_lines(&en.0, "> ", 76))),
            EXPECTED,
        ),
    ]
}

/// Replies in Outlook, which doesn't put `>` before quoted lines.
fn from_outlook(en: &QuotedRequest, de: &QuotedRequest) -> Vec<SampleReply> {
    let filled = en.fill(ANSWERS);
    let filled_de = de.fill(ANSWERS);
    vec![
        sample(
            "Outlook, above",
            plain_mail(&format!(
                "{ANSWERS_ABOVE}Best regards\nBen Adler\n\n{OUTLOOK_HEADER}{}",
                en.0
            )),
            EXPECTED,
        ),
        sample(
            "Outlook, filled in",
            plain_mail(&format!("See below.\n\nBen\n\n{OUTLOOK_HEADER}{filled}")),
            EXPECTED,
        ),
        sample(
            "Outlook, German",
            windows_mail(&format!(
                "Siehe unten.\n\nGruß\nBen\n\n{OUTLOOK_HEADER_GERMAN}{filled_de}"
            )),
            EXPECTED,
        ),
        sample(
            "Outlook, HTML",
            html_mail(&format!(
                "{}{}",
                outlook_html("see below"),
                outlook_html(&format!("{OUTLOOK_HEADER}{filled}"))
            )),
            EXPECTED,
        ),
        sample(
            "original message",
            plain_mail(&format!("{ANSWERS_ABOVE}{ORIGINAL_MESSAGE_HEADER}{}", en.0)),
            EXPECTED,
        ),
    ]
}

/// Replies with answers between the lines of the request.
fn answered_between_lines(en: &QuotedRequest, de: &QuotedRequest) -> Vec<SampleReply> {
    let mail = |quoted: String| plain_mail(&format!("{INTRO}{quoted}"));
    let with_empty_lines = [("S1", "\n3, two vacancies\n"), ("S2", "\n1\n")];
    let with_names = [("S1", "S1 3, two vacancies"), ("S2", "S2 1")];
    let copied_level = wrap_lines(&en.fill(&[("S1", "3 = Defined")]), "> ", 200);
    let paragraphs = [("S1", "3\n\nTwo vacancies.\n\nSince May.")];
    let apple_mail = format!("<div>{}</div>", quote_html(&en.fill(ANSWERS)));
    let gmail = format!(
        "<div dir=\"ltr\">S1 3, two vacancies<br>S2 1</div><br><div class=\"gmail_quote\"><div class=\"gmail_attr\">{}<br></div>{}</div>",
        escape_html(INTRO),
        quote_html(&en.0)
    );
    vec![
        sample("below each question", mail(en.answer_below("> ", ANSWERS)), EXPECTED),
        sample("below, empty lines", mail(en.answer_below("> ", &with_empty_lines)), EXPECTED),
        sample(
            "below, without marks",
            plain_mail(&format!("{OUTLOOK_HEADER}{}", en.answer_below("", ANSWERS))),
            EXPECTED,
        ),
        sample("named below", mail(en.answer_below("> ", &with_names)), EXPECTED),
        sample("Apple Mail", html_mail(&apple_mail), EXPECTED),
        sample("Gmail", html_mail(&gmail), EXPECTED),
        sample("copied level", mail(copied_level), "S1=3"),
        sample(
            "German request, English program",
            mail(wrap_lines(&de.fill(ANSWERS), "> ", 76)),
            EXPECTED,
        ),
        sample(
            "paragraphs",
            mail(en.answer_below("> ", &paragraphs)),
            "S1=3 (Two vacancies. Since May.)",
        ),
    ]
}

/// Replies with lines that can't be parsed.
fn with_unread_lines(en: &QuotedRequest) -> Vec<SampleReply> {
    let filled = wrap_lines(&en.fill(&[("S1", "2")]), "> > ", 76);
    vec![
        sample(
            "two levels",
            plain_mail("S1 2-3\nS2 2 or 3\nS3 2, 3\n"),
            "S1? 2-3; S2? 2 or 3; S3? 2, 3",
        ),
        sample("not a level", plain_mail("S1 7\nS2 2.5\nS3 ten\n"), "S1? 7; S2? 2.5; S3? ten"),
        sample(
            "a doubt",
            plain_mail("S1 3?\nS2 not 3\nS3 3rd floor"),
            "S1? 3?; S2? not 3; S3? 3rd floor",
        ),
        sample("another question", plain_mail("S1 3, S2 same"), "S1~3; S2? S1 3, S2 same"),
        sample("no reason", plain_mail("S1 n/a\n"), "S1? n/a"),
        sample("several questions", plain_mail("S1-S3 3\nS1, S2: 3"), "S1~3; S2~3; S3~3"),
        sample("a correction", plain_mail("S1 3\nS2 1\nS1 2\n"), "S1? 3 … 2; S2=1"),
        sample("numbers alone", plain_mail("3\n1\n4\n"), ""),
        sample("a remark", plain_mail("S1 3\n\nPlease ask Tom about the rest.\n\nBen"), "S1=3"),
        sample(
            "someone else’s answer",
            plain_mail(&format!("Tom knows this.\n\n{INTRO}> S1 2\n>\n> {INTRO_GERMAN}{filled}")),
            "S1~2",
        ),
        sample("nothing", plain_mail(&format!("{INTRO}{}", wrap_lines(&en.0, "> ", 76))), ""),
    ]
}
