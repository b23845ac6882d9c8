//! Translations: the window shows no text that bypasses `tr!`, and every message exists in every
//! language.

mod data_files;
mod source;
mod vocabulary;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use fluent_syntax::{
    ast::{Entry, Expression, InlineExpression, Pattern, PatternElement},
    parser,
};
use muster_base::language::Locale;

use source::{Literal, Source};

/// Files in which text outside of `tr!` is an error.
const TRANSLATED: &[&str] = &[
    "core/src",
    "report/src/advice.rs",
    "report/src/compose",
    "report/src/compose.rs",
    "report/src/facts",
    "window/src/answer",
    "window/src/answer.rs",
    "window/src/app",
    "window/src/app.rs",
    "window/src/collect",
    "window/src/collect.rs",
    "window/src/command",
    "window/src/command.rs",
    "window/src/discuss",
    "window/src/discuss.rs",
    "window/src/files",
    "window/src/files.rs",
    "window/src/home",
    "window/src/home.rs",
    "window/src/intake",
    "window/src/intake.rs",
    "window/src/page",
    "window/src/page.rs",
    "window/src/plan",
    "window/src/plan.rs",
    "window/src/result",
    "window/src/result.rs",
    "window/src/setup",
    "window/src/setup.rs",
    "window/src/shell",
    "window/src/shell.rs",
    "window/src/state",
    "window/src/state.rs",
    "window/src/widgets",
    "window/src/widgets.rs",
];

/// Exceptions that still have to be translated. The list must not grow.
const NOT_YET_TRANSLATED: &[&str] = &[];

/// Beginning of the keys that only the translations have: the English is the `Display` text of an
/// error.
const WITHOUT_ENGLISH: &str = "errors-";

/// Files whose string literals are formats, file names, logs or words to parse, and no texts for
/// users.
const MARKUP: &[&str] = &[
    "core/src/charts/svg.rs",
    "core/src/import/file_kind.rs",
    "core/src/navigation/guide.rs",
    "core/src/result/export.rs",
    "core/src/setup/library.rs",
    "core/src/text.rs",
    "core/src/text/i18n/catalog.rs",
    "core/src/text/i18n/locale.rs",
    "core/src/text/money.rs",
    "core/src/text/rich_text.rs",
];

/// Calls whose arguments users never see: ids, logs, search patterns, messages for developers. `#`
/// is an attribute.
const INVISIBLE: &[&str] = &[
    "#",
    ".add_filter",
    ".contains",
    ".ends_with",
    ".field",
    ".id_salt",
    ".push_id",
    ".split",
    ".split_once",
    ".starts_with",
    ".strip_prefix",
    ".strip_suffix",
    ".make_persistent_id",
    ".request_discard",
    "Id::new",
    "Id::unique",
    "LongList::show",
    "Panel::bottom",
    "Panel::left",
    "Panel::right",
    "Panel::top",
    ".debug_struct",
    "form::begin",
    "picker::drop_down",
    "include_bytes!",
    "include_str!",
    "env!",
    "cfg!",
    "tracing::debug!",
    "tracing::info!",
    "tracing::warn!",
    "keyed",
    "wide_row",
];

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_owned()
}

pub(crate) fn find_files(folder: &Path, extension: &str, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            find_files(&path, extension, found);
        } else if path.extension().is_some_and(|it| it == extension) {
            found.push(path);
        }
    }
}

/// Every source of the program by its path in `app`, without those of tests.
fn sources() -> BTreeMap<String, Source> {
    let folder = root().join("app");
    let mut paths = Vec::new();
    find_files(&folder, "rs", &mut paths);
    let named = paths.into_iter().map(|path| {
        let name = path.strip_prefix(&folder).unwrap().to_str().unwrap().replace('\\', "/");
        (name, Source::parse(&fs::read_to_string(path).unwrap()))
    });
    named
        .filter(|(name, _)| {
            !name.ends_with("tests.rs") && !name.contains("/tests/") && name.contains("src/")
        })
        .collect()
}

/// Messages of a language.
#[derive(Default)]
struct Messages {
    /// Messages by their key, such as `home-open`.
    messages: BTreeMap<String, Message>,
    problems: Vec<String>,
}

#[derive(Default)]
struct Message {
    /// Text of all variants, without arguments.
    text: String,
    args: BTreeSet<String>,
}

impl Message {
    fn add_pattern(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            match element {
                PatternElement::TextElement { value } => self.text.push_str(value),
                PatternElement::Placeable { expression } => self.add_expression(expression),
            }
        }
    }

    fn add_expression(&mut self, expression: &Expression<&str>) {
        match expression {
            Expression::Inline(it) => self.add_inline(it),
            Expression::Select { selector, variants } => {
                self.add_inline(selector);
                for variant in variants {
                    self.add_pattern(&variant.value);
                }
            }
        }
    }

    fn add_inline(&mut self, inline: &InlineExpression<&str>) {
        match inline {
            InlineExpression::VariableReference { id } => {
                self.args.insert(id.name.to_owned());
            }
            InlineExpression::Placeable { expression } => self.add_expression(expression),
            InlineExpression::StringLiteral { value } => self.text.push_str(value),
            InlineExpression::NumberLiteral { .. } => {}
            InlineExpression::FunctionReference { .. }
            | InlineExpression::MessageReference { .. }
            | InlineExpression::TermReference { .. } => self.text.push_str("(not in use here)"),
        }
    }
}

fn read_messages(language: &str) -> Messages {
    let mut paths = Vec::new();
    find_files(&root().join("assets/locales").join(language), "ftl", &mut paths);
    paths.sort();
    let mut messages = Messages::default();
    for path in paths {
        let area = path.file_stem().unwrap().to_str().unwrap();
        let text = fs::read_to_string(&path).unwrap();
        let read = parser::parse(text.as_str());
        let resource = read.unwrap_or_else(|(_, errors)| panic!("{language}/{area}: {errors:?}"));
        for entry in resource.body {
            match entry {
                Entry::Message(parsed) => {
                    let key = parsed.id.name.to_owned();
                    let mut message = Message::default();
                    parsed.value.iter().for_each(|it| message.add_pattern(it));
                    if !key.starts_with(&format!("{area}-")) || !parsed.attributes.is_empty() {
                        messages
                            .problems
                            .push(format!("{language}/{area}: {key} does not belong there"));
                    }
                    if messages.messages.insert(key.clone(), message).is_some() {
                        messages.problems.push(format!("{language}/{area}: {key} is there twice"));
                    }
                }
                Entry::Term(it) => {
                    messages.problems.push(format!("{language}: term {}", it.id.name));
                }
                Entry::Junk { content } => {
                    messages.problems.push(format!("{language}/{area}: {content}"));
                }
                Entry::Comment(_) | Entry::GroupComment(_) | Entry::ResourceComment(_) => {}
            }
        }
    }
    messages
}

/// Returns whether `text` contains words: two adjacent letters outside of placeholders. Command
/// lines are the same in every language.
fn has_words(text: &str) -> bool {
    if text.starts_with("muster ") {
        return false;
    }
    let mut depth = 0_usize;
    let mut plain = String::new();
    let mut letters = text.chars();
    while let Some(letter) = letters.next() {
        match letter {
            // An escaped character, or a line break.
            '\\' => drop(letters.next()),
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ if depth == 0 => plain.push(letter),
            _ => {}
        }
    }
    plain.split(|it: char| !it.is_alphabetic()).any(|it| it.chars().nth(1).is_some())
}

fn is_invisible(text: &Literal) -> bool {
    let is_invisible_call =
        |call: &str| INVISIBLE.iter().any(|it| call == *it || call.ends_with(&format!("::{it}")));
    text.enclosing_calls.iter().any(|it| is_invisible_call(it))
}

#[test]
fn the_window_shows_only_texts_from_tr() {
    let mut problems = Vec::new();
    let mut files_with_texts = BTreeSet::new();
    for (name, source) in sources() {
        let is_in = |folder: &&str| {
            name.strip_prefix(*folder).is_some_and(|it| it.is_empty() || it.starts_with('/'))
        };
        if !TRANSLATED.iter().any(is_in) || MARKUP.iter().any(|it| name == *it) {
            continue;
        }
        for it in source.texts() {
            if !has_words(&it.text) || is_invisible(&it) {
                continue;
            }
            files_with_texts.insert(name.clone());
            if !NOT_YET_TRANSLATED.contains(&name.as_str()) {
                problems.push(format!("{name}:{} “{}”", it.line, it.text));
            }
        }
    }
    assert!(problems.is_empty(), "translate these with tr!:\n{}", problems.join("\n"));
    let done: Vec<_> =
        NOT_YET_TRANSLATED.iter().filter(|it| !files_with_texts.contains(**it)).collect();
    assert!(done.is_empty(), "these are translated, take them off the list: {done:?}");
}

#[test]
fn every_message_in_the_sources_exists_and_every_message_is_used() {
    let english = read_messages("en");
    let mut errors = read_messages("de").messages;
    errors.retain(|key, _| key.starts_with(WITHOUT_ENGLISH));
    let mut problems = english.problems;
    let mut used_keys = BTreeSet::new();
    for (name, source) in sources() {
        for it in source.tr_calls() {
            let messages = if it.brings_english { &errors } else { &english.messages };
            match messages.get(&it.key) {
                None => problems.push(format!("{name}:{} there is no {}", it.line, it.key)),
                Some(message) if message.args != it.args => {
                    let given = &it.args;
                    let wanted = &message.args;
                    problems.push(format!(
                        "{name}:{} {} has {wanted:?}, not {given:?}",
                        it.line, it.key
                    ));
                }
                Some(_) => {}
            }
            used_keys.insert(it.key);
        }
    }
    assert!(used_keys.len() > 100, "the source folders were found");
    let unused = english.messages.keys().chain(errors.keys()).filter(|it| !used_keys.contains(*it));
    problems.extend(unused.map(|it| format!("{it} is never used")));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_language_has_all_messages_with_the_same_arguments() {
    for locale in Locale::ALL.into_iter().filter(|it| *it != Locale::English) {
        assert_has_all_messages(locale.code());
    }
}

fn assert_has_all_messages(language: &str) {
    let english = read_messages("en");
    let translated = read_messages(language);
    let mut problems = translated.problems;
    // English has no messages for errors, so German is their reference.
    let mut errors = read_messages("de").messages;
    errors.retain(|key, _| key.starts_with(WITHOUT_ENGLISH));
    for (key, message) in english.messages.iter().chain(&errors) {
        match translated.messages.get(key) {
            None => problems.push(format!("{language} lacks {key}")),
            Some(it) if it.args != message.args => {
                problems.push(format!("{key} has {:?}, in {language} {:?}", message.args, it.args));
            }
            Some(_) if errors.contains_key(key) => {}
            Some(it) if it.text == message.text && it.text.split(' ').count() > 3 => {
                problems.push(format!("{key} is not translated to {language}"));
            }
            Some(_) => {}
        }
    }
    let surplus = translated
        .messages
        .keys()
        .filter(|it| !english.messages.contains_key(*it) && !errors.contains_key(*it));
    let twins = english.messages.keys().filter(|it| it.starts_with(WITHOUT_ENGLISH));
    problems.extend(twins.map(|it| format!("the English of {it} belongs in `Display`")));
    problems.extend(surplus.map(|it| format!("only {language} has {it}")));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_message_file_is_loaded_and_has_no_exclamation_mark() {
    let catalog = fs::read_to_string(root().join("app/core/src/text/i18n/catalog.rs")).unwrap();
    for language in Locale::ALL.map(Locale::code) {
        let mut paths = Vec::new();
        find_files(&root().join("assets/locales").join(language), "ftl", &mut paths);
        assert!(paths.len() > 20, "the translations were found");
        for path in paths {
            let area = path.file_stem().unwrap().to_str().unwrap();
            assert!(catalog.contains(&format!("\"{area}\"")), "{language}/{area} is not read");
        }
        let mut messages = read_messages(language).messages;
        messages.retain(|_, message| message.text.contains('!'));
        assert!(messages.is_empty(), "{language}: {:?}", messages.keys());
    }
}

#[test]
fn the_guides_name_only_labels_of_the_window() {
    for language in Locale::ALL.map(Locale::code) {
        let messages = read_messages(language).messages;
        let labels: BTreeSet<&str> =
            messages.values().filter(|it| it.args.is_empty()).map(|it| it.text.as_str()).collect();
        let mut paths = Vec::new();
        find_files(&root().join("assets/guides").join(language), "md", &mut paths);
        assert_eq!(paths.len(), 9, "{language}");
        for path in paths {
            let text = fs::read_to_string(&path).unwrap();
            // The guides print labels in bold.
            let bold: Vec<&str> = text.split("**").skip(1).step_by(2).collect();
            assert!(bold.len() > 2, "{}", path.display());
            let unknown: Vec<_> = bold.iter().filter(|it| !labels.contains(**it)).collect();
            assert!(unknown.is_empty(), "{}: {unknown:?}", path.display());
        }
    }
}
