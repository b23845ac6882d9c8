//! Codes in mails and sheets that identify the respondent and the review.

use std::collections::BTreeMap;

use muster_model::{
    ids::{MemberId, ReviewId},
    workspace::Workspace,
};

/// Characters of Crockford's Base32, which are hard to confuse.
const CHARACTERS: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Returns the code of a request, such as `K7QM-2X9A`. It identifies the request, and doesn't authenticate the sender.
pub(crate) fn request_code(review: ReviewId, member: MemberId) -> String {
    let hash = blake3::hash(format!("muster request {review} {member}").as_bytes());
    let letters = hash
        .as_bytes()
        .iter()
        .take(8)
        .filter_map(|byte| CHARACTERS.chars().nth(usize::from(byte % 32)));
    let mut code: String = letters.collect();
    code.insert(4, '-');
    code
}

/// Review and member that a request is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RequestKey {
    pub review: ReviewId,
    pub member: MemberId,
}

/// Codes of all possible requests of a workspace.
#[derive(Debug)]
pub(crate) struct RequestCodes(BTreeMap<String, RequestKey>);

impl RequestCodes {
    pub(crate) fn new(workspace: &Workspace) -> Self {
        let reviews = workspace.reviews.keys();
        let keys = reviews.flat_map(|review| {
            let members = workspace.members.keys();
            members.map(|member| RequestKey { review: *review, member: *member })
        });
        Self(keys.map(|it| (request_code(it.review, it.member), it)).collect())
    }

    /// Returns the request whose code `text` contains, and the code as written there.
    pub(crate) fn find<'a>(&self, text: &'a str) -> Option<(RequestKey, &'a str)> {
        split_words(text).find_map(|word| {
            let plain: String = word.chars().filter(char::is_ascii_alphanumeric).collect();
            let (first, second) = plain.split_at_checked(4).filter(|it| it.1.len() == 4)?;
            let code = format!("{first}-{second}").to_uppercase();
            self.0.get(&code).map(|it| (*it, word))
        })
    }

    /// Returns whether `text` contains a code that doesn't belong to this workspace, and no code that does.
    pub(crate) fn is_foreign(&self, text: &str) -> bool {
        self.find(text).is_none() && split_words(text).any(has_code_format)
    }
}

fn split_words(text: &str) -> impl Iterator<Item = &str> {
    let is_part = |it: char| it.is_ascii_alphanumeric() || "-‐‑‒–—".contains(it);
    text.split(move |it| !is_part(it))
}

/// Returns whether a word looks like a code. Years such as `2026-2027` don't.
fn has_code_format(word: &str) -> bool {
    let parts = word.split_once('-').filter(|it| it.0.len() == 4 && it.1.len() == 4);
    parts.is_some_and(|(first, second)| {
        let mut characters = first.chars().chain(second.chars());
        characters.all(|it| CHARACTERS.contains(it)) && word.contains(char::is_alphabetic)
    })
}
