//! Recognition of greetings, closings and lines that mail programs add. They contain no answers.

use super::line_text::{LineText, words_of};

/// Beginnings of greetings and covering sentences.
const GREETINGS: &[&str] = &[
    "hi",
    "hello",
    "hey",
    "dear",
    "good morning",
    "good afternoon",
    "good evening",
    "hallo",
    "liebe",
    "lieber",
    "guten morgen",
    "guten tag",
    "guten abend",
    "sehr geehrte",
    "sehr geehrter",
    "moin",
    "servus",
    "grüezi",
    "bonjour",
    "salut",
    "cher",
    "chère",
    "hola",
    "buenos días",
    "buenas tardes",
    "ciao",
    "buongiorno",
    "here are my answers",
    "here you go",
    "my answers",
    "see below",
    "please see below",
    "please find",
    "hier meine antworten",
    "hier sind meine antworten",
    "meine antworten",
    "siehe unten",
    "anbei",
];

/// Beginnings of short lines after which a signature follows.
const CLOSINGS: &[&str] = &[
    "best",
    "best regards",
    "kind regards",
    "warm regards",
    "regards",
    "many thanks",
    "thanks",
    "thank you",
    "cheers",
    "sincerely",
    "yours",
    "viele grüße",
    "viele grüsse",
    "beste grüße",
    "beste grüsse",
    "schöne grüße",
    "liebe grüße",
    "liebe grüsse",
    "freundliche grüße",
    "freundliche grüsse",
    "mit freundlichen grüßen",
    "mit freundlichen grüssen",
    "mit freundlichem gruß",
    "gruß",
    "gruss",
    "grüße",
    "grüsse",
    "lg",
    "vg",
    "mfg",
    "danke",
    "vielen dank",
    "besten dank",
    "cordialement",
    "bien cordialement",
    "merci",
    "saludos",
    "un saludo",
    "atentamente",
    "gracias",
    "cordiali saluti",
    "grazie",
    "met vriendelijke groet",
];

/// Beginnings of lines that programs add at the end of a reply.
const FOOTERS: &[&str] = &[
    "sent from",
    "get outlook",
    "sent with",
    "von meinem",
    "gesendet von",
    "gesendet mit",
    "diese nachricht wurde von",
    "envoyé de",
    "envoyé depuis",
    "enviado desde",
    "inviato da",
    "verstuurd vanaf",
    "--",
];

/// Beginnings of warnings that mail servers put above a mail.
const WARNINGS: &[&str] =
    &["[external", "external email", "external:", "caution:", "[extern", "achtung: externe"];

/// Maximum number of words in a greeting or closing.
const MAX_SHORT_WORDS: usize = 6;

fn begins_with_any(line: LineText<'_>, phrases: &[&str]) -> bool {
    phrases.iter().any(|it| line.strip_word(it).is_some())
}

fn is_short(line: LineText<'_>) -> bool {
    line.normalized().split_whitespace().count() <= MAX_SHORT_WORDS
}

/// Returns whether a line is a greeting or a warning by a mail server.
pub(super) fn is_greeting(line: LineText<'_>) -> bool {
    (is_short(line) && begins_with_any(line, GREETINGS)) || begins_with_any(line, WARNINGS)
}

/// Returns whether this line begins a signature. `sender` is the author's name as [`words_of`] returns it.
pub(super) fn is_closing(line: LineText<'_>, sender: &str) -> bool {
    let is_announcement = line.normalized().trim_end().ends_with(':');
    let words = words_of(line.normalized());
    let is_name = !words.trim().is_empty()
        && words.split_whitespace().all(|it| sender.contains(&format!(" {it} ")));
    is_name
        || (is_short(line) && !is_announcement && begins_with_any(line, CLOSINGS))
        || is_footer(line)
}

/// Returns whether a line begins with “PS”. `words` is the line as [`words_of`] returns it.
pub(super) fn is_postscript(words: &str) -> bool {
    words.starts_with(" ps ") || words.starts_with(" p s ")
}

/// Returns whether a program added this line at the end of a reply.
pub(super) fn is_footer(line: LineText<'_>) -> bool {
    begins_with_any(line, FOOTERS)
}
