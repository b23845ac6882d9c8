//! Codes in mails and sheets: secrets that identify the respondent and the review.

use std::collections::BTreeMap;

use muster_sync::format::request_book::{CODE_CHARACTERS, RequestBook, SentRequest};

/// Maximum number of different words of a text that are compared with the codes. A long mail could
/// otherwise try millions of codes at once.
const MAX_GUESSES: usize = 100;

/// Codes of the requests that were sent.
#[derive(Debug)]
pub(crate) struct RequestCodes<'a>(BTreeMap<String, &'a SentRequest>);

impl<'a> RequestCodes<'a> {
    pub(crate) fn new(book: &'a RequestBook) -> Self {
        let personal = book.requests().iter().filter(|it| it.member.is_some());
        Self(personal.map(|it| (it.code(), it)).collect())
    }

    /// Returns the request whose code `text` contains, and the code as written there.
    pub(crate) fn find<'t>(&self, text: &'t str) -> Option<(&'a SentRequest, &'t str)> {
        let mut tried = Vec::new();
        for word in split_words(text) {
            let Some(code) = normalize(word).filter(|it| !tried.contains(it)) else { continue };
            if let Some(request) = self.0.get(&code) {
                return Some((request, word));
            }
            tried.push(code);
            if tried.len() >= MAX_GUESSES {
                break;
            }
        }
        None
    }
}

/// Returns whether `text` contains a word that looks like a code. Years such as `2026-2027` don't.
pub(crate) fn contains_code(text: &str) -> bool {
    split_words(text).any(|word| {
        normalize(word).is_some_and(|it| it == word) && word.contains(char::is_alphabetic)
    })
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    let is_part = |it: char| it.is_ascii_alphanumeric() || "-‐‑‒–—".contains(it);
    text.split(move |it| !is_part(it))
}

/// Returns a word in upper case and with a plain hyphen; `None` if it can't be a code.
fn normalize(word: &str) -> Option<String> {
    let characters = word.chars().filter(char::is_ascii_alphanumeric);
    let plain: String = characters.map(|it| it.to_ascii_uppercase()).collect();
    let (first, second) = plain.split_at_checked(4).filter(|(_, half)| half.len() == 4)?;
    plain.chars().all(|it| CODE_CHARACTERS.contains(it)).then(|| format!("{first}-{second}"))
}
