//! Translation of Muster's sheets. A sheet is written in one language, and all languages are read.

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::{
    include_languages,
    language::{self, Locale},
};
use serde::Deserialize;

use crate::table::plain_header;

/// Language in which a sheet is written.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SheetLanguage(pub Locale);

/// The translations of each English name. The first is written, and all are read. English has none.
type Translations = BTreeMap<&'static str, Vec<&'static str>>;

/// The content of `assets/locales/*/sheets.json`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SheetNames {
    /// Name of the tab with the answers.
    answers_tab: &'static str,
    answer_headings: Translations,
    action_headings: Translations,
    /// Words in the cells of [`WORD_COLUMNS`].
    cell_words: Translations,
}

static NAMES: LazyLock<[SheetNames; Locale::COUNT]> = LazyLock::new(|| {
    language::parse_each(include_languages!(
        include_str,
        "../../../../assets/locales",
        "sheets.json"
    ))
});

/// Columns whose cells contain words that are translated.
const WORD_COLUMNS: [&str; 5] = ["dont_know", "basis", "status", "origin", "overdue"];

impl SheetLanguage {
    fn names(self) -> &'static SheetNames {
        self.0.pick(NAMES.each_ref())
    }

    /// Returns the name of the tab with the answers.
    pub(crate) fn answers_tab(self) -> &'static str {
        self.names().answers_tab
    }

    /// Translates the heading of a column of answers; `english` is its name in an English sheet.
    pub(crate) fn answer_heading(self, column: &str, english: &'static str) -> &'static str {
        translate(&self.names().answer_headings, column).unwrap_or(english)
    }

    /// Translates a cell of the column called `column`.
    pub(crate) fn translate_cell(self, column: &str, text: String) -> String {
        if !WORD_COLUMNS.contains(&column) {
            return text;
        }
        translate(&self.names().cell_words, &text).map_or(text, str::to_owned)
    }

    /// Translates a sheet of answers. The first row contains the headings.
    pub fn translate_answers(self, rows: &mut [Vec<String>]) {
        self.translate_rows(&self.names().answer_headings, rows);
    }

    /// Translates a sheet of actions. The first row contains the headings.
    pub fn translate_actions(self, rows: &mut [Vec<String>]) {
        self.translate_rows(&self.names().action_headings, rows);
    }

    fn translate_rows(self, headings: &Translations, rows: &mut [Vec<String>]) {
        let Some((header, rows)) = rows.split_first_mut() else { return };
        for row in rows {
            for (column, cell) in header.iter().zip(row) {
                *cell = self.translate_cell(column, std::mem::take(cell));
            }
        }
        for heading in header {
            if let Some(translation) = translate(headings, heading) {
                translation.clone_into(heading);
            }
        }
    }
}

/// Returns the translation of `english` that is written; `None` for an English sheet.
fn translate(names: &Translations, english: &str) -> Option<&'static str> {
    names.get(english)?.first().copied()
}

/// Returns the English name for each translation in `part`, after `normalize`. If two languages
/// have the same word, the earlier one decides.
fn index_translations(
    part: fn(&SheetNames) -> &Translations,
    normalize: fn(&str) -> String,
) -> BTreeMap<String, &'static str> {
    let mut index = BTreeMap::new();
    for (english, translations) in NAMES.iter().flat_map(part) {
        for translation in translations {
            index.entry(normalize(translation)).or_insert(*english);
        }
    }
    index
}

/// Returns the English name of the answer column with this translated `heading`. The heading must
/// be normalised by [`plain_header`].
pub(crate) fn answer_column(heading: &str) -> Option<&'static str> {
    static INDEX: LazyLock<BTreeMap<String, &str>> =
        LazyLock::new(|| index_translations(|it| &it.answer_headings, plain_header));
    INDEX.get(heading).copied()
}

/// Returns the English name of the action column with this translated `heading`. Any other heading
/// is returned unchanged.
pub(crate) fn action_column(heading: &str) -> &str {
    static INDEX: LazyLock<BTreeMap<String, &str>> =
        LazyLock::new(|| index_translations(|it| &it.action_headings, plain_header));
    INDEX.get(&plain_header(heading)).copied().unwrap_or(heading)
}

/// Translates the word of a cell to English, in lower case.
pub(crate) fn english_word(text: &str) -> String {
    static INDEX: LazyLock<BTreeMap<String, &str>> =
        LazyLock::new(|| index_translations(|it| &it.cell_words, str::to_lowercase));
    let text = text.trim().to_lowercase();
    INDEX.get(&text).map_or(text, |english| (*english).to_owned())
}
