//! Users read one word for each thing. The glossary in `docs/architecture.md` has the words to use.

use std::fs;

use muster_base::language::Locale;

use super::{find_files, read_messages, root};
use crate::support::devices::Device;

/// Beginnings of retired words and phrases, in both languages.
const RETIRED: &str = "workspace, ticket, reveal, unrevealed, submit, unsubmitted, submission, \
    sign off, signs off, signed off, signing off, create an action, bundle, somebody, bündel, \
    dissent, overrul, revok, admit, admission, revision, coverage, respondents, reply code, abdeckung, \
    arbeitsbereich, aufdeck, aufgedeckt, aufzudecken, abgabe, abgeben, abgegeben, abzugeben";

/// Two file extensions, an option whose name stays, and an option of Cargo.
const FIXED_NAMES: [&str; 4] =
    [".muster-ticket", ".muster-bundle", "--dissent", "cargo build --workspace"];

/// Returns the sentences of `text` that contain a retired word.
fn outdated_sentences(text: &str) -> Vec<String> {
    let text = FIXED_NAMES.iter().fold(text.to_lowercase(), |text, it| text.replace(it, ""));
    let is_outdated = |sentence: &&str| {
        let words = sentence.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty());
        let words: Vec<&str> = words.collect();
        let line = format!(" {}", words.join(" "));
        // Windows, findings and actions are closed; a review is finished.
        let closes_review = words.windows(words.len().clamp(1, 5)).any(|near| {
            ["clos", "review"].iter().all(|stem| near.iter().any(|it| it.starts_with(stem)))
        });
        closes_review || RETIRED.split(", ").any(|it| line.contains(&format!(" {it}")))
    };
    let sentences = text.split("\n\n").flat_map(|it| it.split('.'));
    sentences.filter(is_outdated).map(str::to_owned).collect()
}

/// Checks texts, each of which comes after the name of its place.
fn assert_current(texts: impl Iterator<Item = (String, String)>) {
    let found = texts.map(|(place, text)| (place, outdated_sentences(&text)));
    let found: Vec<_> = found.filter(|(_, sentences)| !sentences.is_empty()).collect();
    assert!(found.is_empty(), "retired words: {found:#?}");
}

#[test]
fn retired_words_are_told_from_similar_ones() {
    for text in ["Sign-off", "The review is closed", "des Arbeitsbereichs", "join TICKET"] {
        assert_eq!(outdated_sentences(text).len(), 1, "{text}");
    }
    for text in ["Finish the review. Close Muster", "Geltungsbereich", "ben.muster-ticket"] {
        assert_eq!(outdated_sentences(text).len(), 0, "{text}");
    }
}

#[test]
fn no_message_has_a_retired_word() {
    let messages = Locale::ALL.into_iter().flat_map(|it| read_messages(it.code()).messages);
    assert_current(messages.map(|(key, it)| (key, it.text)));
}

#[test]
fn no_guide_has_a_retired_word() {
    let mut paths = vec![root().join("docs/command-line.md")];
    find_files(&root().join("assets/guides"), "md", &mut paths);
    assert_current(
        paths.iter().map(|it| (it.display().to_string(), fs::read_to_string(it).unwrap())),
    );
}

#[test]
fn no_help_page_has_a_retired_word() {
    let temp_dir = tempfile::tempdir().unwrap();
    let device = Device::new(temp_dir.path());
    let manual = device.ok(&["util", "man"]).replace("\\-", "-");
    let headings = manual.lines().filter_map(|it| it.strip_prefix(".SS \"muster "));
    let commands: Vec<&str> = headings.filter_map(|it| it.split(['<', '"']).next()).collect();
    assert!(commands.len() > 60, "the manual names all commands: {commands:?}");
    let pages = commands.into_iter().chain([""]).map(|command| {
        let args: Vec<&str> = std::iter::once("help").chain(command.split_whitespace()).collect();
        (args.join(" "), device.ok(&args))
    });
    assert_current(pages.chain([("man".to_owned(), manual.clone())]));
}
