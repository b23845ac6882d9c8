//! The languages of Muster, and the data files in `assets/locales` that say how they differ.
//!
//! Muster writes in one language, and reads all of them at once. So [`parse_each`] keeps the files
//! of the languages apart, and [`parse_merged`] joins their words. A file is parsed on first use.
//!
//! Every language has every entry. A list of words is a string in lower case, with a space between
//! the words; a list of phrases is an array. Either may be empty, and needn't repeat a word that
//! English has.
//!
//! To add a language, copy the `de` folders in `assets/locales` and `assets/guides` to its code,
//! translate them, and add it to `with_languages!` and to `app/packaging/Info.plist`. To find the
//! meaning of a JSON file's entries, search the code for its name. The compiler names a missing
//! file, and `tests/acceptance/languages.rs` a missing entry. Frameworks have their own translations.

mod words;

use std::sync::LazyLock;

use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use self::words::{COMMON_WORDS, CommonWords};

/// Calls the macro `$then` with the list of languages: each with its variant of [`Locale`], and the
/// code that names its folders. English comes first.
#[macro_export]
macro_rules! with_languages {
    ($($then:ident)::+ $(, $argument:tt)*) => {
        $($then)::+! { [English = "en", German = "de"] $(, $argument)* }
    };
}

/// Embeds `$folder/CODE/$file` for each language, as an array in the order of [`Locale::ALL`].
/// `$include` is `include_str` or `include_bytes`.
#[macro_export]
macro_rules! include_languages {
    ($include:ident, $folder:literal, $file:expr) => {
        $crate::with_languages! { $crate::include_languages, $include, $folder, $file }
    };
    ([$($name:ident = $code:literal),+], $include:ident, $folder:literal, $file:expr) => {
        [$($include!(concat!($folder, "/", $code, "/", $file))),+]
    };
}

macro_rules! define_locale {
    ([$($name:ident = $code:literal),+]) => {
        /// A language in which Muster can be used. The window's settings store its name.
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum Locale {
            #[default]
            $($name,)+
            /// English with accents, longer and in brackets. It reveals text that isn't translated
            /// or doesn't fit.
            #[serde(skip_deserializing)]
            Pseudo,
        }

        impl Locale {
            /// The languages, without the pseudo locale.
            pub const ALL: [Self; Self::COUNT] = [$(Self::$name),+];
            const CODES: [&'static str; Self::COUNT] = [$($code),+];
        }
    };
}
with_languages!(define_locale);

impl Locale {
    /// Number of languages, without the pseudo locale.
    pub const COUNT: usize = Self::Pseudo as usize;

    /// Returns the language with a code such as `de`.
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.code() == code)
    }

    /// Returns its code in files.
    pub fn code(self) -> &'static str {
        self.pick(Self::CODES)
    }

    /// Returns its own of `values`, which are in the order of [`Self::ALL`]. The pseudo locale gets
    /// the English one.
    pub fn pick<T: Copy>(self, values: [T; Self::COUNT]) -> T {
        values.get(self as usize).copied().unwrap_or(values[0])
    }

    pub fn conventions(self) -> &'static Conventions {
        static ALL: LazyLock<[Conventions; Locale::COUNT]> = LazyLock::new(|| {
            parse_each(include_languages!(
                include_str,
                "../../../assets/locales",
                "conventions.json"
            ))
        });
        self.pick(ALL.each_ref())
    }
}

/// The way in which a language is written: `assets/locales/*/conventions.json`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Conventions {
    /// The language's own name for itself.
    pub name: &'static str,
    /// Its tag with a region, such as `en-GB`.
    pub tag: &'static str,
    /// The mark between thousands.
    pub group_mark: char,
    pub decimal_mark: char,
    /// Whether a noun begins with a capital in the middle of a sentence.
    pub capitalizes_nouns: bool,
}

/// Returns whether a `list` of words has `word`.
pub fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| !it.is_empty() && it == word)
}

/// Parses the embedded JSON file of each language.
///
/// # Panics
///
/// If a file doesn't fit `T`.
#[expect(clippy::expect_used, reason = "the files are embedded, and the tests parse them")]
pub fn parse_each<T: Deserialize<'static>>(
    files: [&'static str; Locale::COUNT],
) -> [T; Locale::COUNT] {
    files.map(|it| serde_json::from_str(it).expect("a file in assets/locales fits its type"))
}

/// Parses the embedded JSON files of all languages as one, with the words of earlier languages
/// first. The texts are never freed, so the result belongs in a `static`.
///
/// # Panics
///
/// If the files don't fit `T`.
#[expect(clippy::expect_used, reason = "the files are embedded, and the tests parse them")]
pub fn parse_merged<T: Deserialize<'static>>(files: [&'static str; Locale::COUNT]) -> T {
    let [mut merged, others @ ..] = parse_each::<Value>(files);
    for other in &others {
        append(&mut merged, other);
    }
    let merged: &'static Value = Box::leak(Box::new(merged));
    T::deserialize(merged).expect("the files in assets/locales fit their type")
}

/// Appends each list in `other` to the list at the same place in `merged`.
fn append(merged: &mut Value, other: &Value) {
    match (merged, other) {
        (Value::String(words), Value::String(more)) => {
            format!("{words} {more}").trim().clone_into(words);
        }
        (Value::Array(phrases), Value::Array(more)) => phrases.extend_from_slice(more),
        (Value::Object(entries), Value::Object(more)) => {
            for (key, value) in more {
                append(entries.entry(key).or_insert(Value::Null), value);
            }
        }
        // Only `other` has this entry. A test names it.
        (entry, _) => entry.clone_from(other),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn lists_are_joined_in_order_and_an_empty_one_adds_no_word() {
        let mut merged = json!({"a": "yes y", "b": "", "c": "ago", "d": {"1": ["no idea"]}});
        append(&mut merged, &json!({"a": "ja", "b": "vor", "c": "", "d": {"1": ["na ja"]}}));
        let both =
            json!({"a": "yes y ja", "b": "vor", "c": "ago", "d": {"1": ["no idea", "na ja"]}});
        assert_eq!(merged, both);
    }

    #[test]
    fn each_language_gets_its_own_file_and_the_pseudo_locale_the_english_one() {
        let tags = [Locale::English, Locale::German, Locale::Pseudo].map(|it| it.conventions().tag);
        assert_eq!(tags, ["en-GB", "de-DE", "en-GB"]);
    }
}
