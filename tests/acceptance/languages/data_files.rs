//! The data files beside the messages: every language has every entry, in a form that can match.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use muster_base::language::Locale;
use serde_json::Value;

use super::{find_files, root};

/// Returns the entries of all data files of `locale` by their path, such as `words/periods/3`.
fn read_entries(locale: Locale) -> BTreeMap<String, Value> {
    let mut paths = Vec::new();
    find_files(&root().join("assets/locales").join(locale.code()), "json", &mut paths);
    let mut entries = BTreeMap::new();
    for path in paths {
        let content = serde_json::from_str(&fs::read_to_string(&path).unwrap()).unwrap();
        add_entries(path.file_stem().unwrap().to_str().unwrap(), content, &mut entries);
    }
    assert!(entries.len() > 100, "the data files were found");
    entries
}

fn add_entries(path: &str, value: Value, entries: &mut BTreeMap<String, Value>) {
    if let Value::Object(fields) = value {
        for (key, field) in fields {
            add_entries(&format!("{path}/{key}"), field, entries);
        }
    } else {
        entries.insert(path.to_owned(), value);
    }
}

#[test]
fn every_folder_is_in_the_list_of_languages() {
    let codes = BTreeSet::from(Locale::ALL.map(|it| it.code().to_owned()));
    for parent in ["assets/locales", "assets/guides"] {
        let entries = fs::read_dir(root().join(parent)).unwrap().map(Result::unwrap);
        let folders = entries.filter(|it| it.path().is_dir());
        let names: BTreeSet<_> = folders.map(|it| it.file_name().into_string().unwrap()).collect();
        assert_eq!(names, codes, "{parent}");
    }
}

#[test]
fn every_language_has_every_entry() {
    let english = read_entries(Locale::English);
    let mut problems = Vec::new();
    for locale in Locale::ALL.into_iter().filter(|it| *it != Locale::English) {
        let entries = read_entries(locale);
        for (path, model) in &english {
            match entries.get(path) {
                None => problems.push(format!("{locale:?} lacks {path}")),
                Some(it) if it.is_array() != model.is_array() => {
                    problems.push(format!("{locale:?}: {path} has another type than in English"));
                }
                // A language may add no word to a reader, but its sheets need all their headings.
                Some(it)
                    if path.starts_with("sheets/") && it.as_array().is_some_and(Vec::is_empty) =>
                {
                    problems.push(format!("{locale:?} doesn't translate {path}"));
                }
                Some(_) => {}
            }
        }
        let surplus = entries.keys().filter(|it| !english.contains_key(*it));
        problems.extend(surplus.map(|it| format!("only {locale:?} has {it}")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// An empty word would match every text, and one with a capital none.
#[test]
fn listed_words_are_in_lower_case_and_not_empty() {
    for locale in Locale::ALL {
        let mut entries = read_entries(locale);
        entries.retain(|path, _| !path.starts_with("conventions/") && !path.starts_with("sheets/"));
        for (path, value) in entries {
            let is_valid = match value.as_str() {
                Some(words) => words == words.to_lowercase() && !words.contains("  "),
                None => value.as_array().unwrap().iter().all(|it| it != ""),
            };
            assert!(is_valid, "{locale:?}: {path}");
        }
    }
}
