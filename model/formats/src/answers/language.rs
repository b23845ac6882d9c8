//! Translation of sheets to German. Sheets are written in one language, and both languages are read.

use std::sync::LazyLock;

use crate::table::plain_header;

/// Language in which a sheet is written.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum SheetLanguage {
    #[default]
    English,
    German,
}

/// Pairs of an English name and its German one.
type GermanNames = &'static [(&'static str, &'static str)];

/// Headings of sheets of answers.
const ANSWER_HEADINGS: GermanNames = &[
    ("question", "ID"),
    ("dimension", "Dimension"),
    ("title", "Frage"),
    ("level", "Reifegrad"),
    ("note", "Kommentar"),
    ("na", "Trifft nicht zu, weil"),
    ("dont_know", "Weiß nicht"),
    ("text", "Antwort in Worten"),
    ("basis", "Grundlage"),
    ("date", "Geprüft am"),
    ("evidence", "Nachweise"),
    ("levels", "Reifegrade"),
    ("how_it_counts", "Wertung"),
    ("respondent", "Person"),
    ("review", "Durchgang"),
    ("exported", "Stand beim Export"),
];
/// Headings of sheets of actions.
const ACTION_HEADINGS: GermanNames = &[
    ("id", "ID"),
    ("title", "Titel"),
    ("status", "Status"),
    ("closed", "Abgeschlossen am"),
    ("owner", "Zuständig"),
    ("due", "Fällig"),
    ("cost", "Kosten"),
    ("node", "ID des Bezugs"),
    ("description", "Beschreibung"),
    ("origin", "Anlass"),
    ("origin_of", "Anlass im Einzelnen"),
    ("about", "Bezug"),
    ("overdue", "Überfällig"),
    ("review", "Durchgang"),
    ("finding", "Feststellung"),
    ("severity", "Schweregrad"),
    ("reason", "Begründung"),
];
/// Words in cells. If an English word has several translations, the first is written and all are read.
const WORDS: GermanNames = &[
    ("yes", "ja"),
    ("yes", "j"),
    ("yes", "wahr"),
    ("no", "nein"),
    ("no", "falsch"),
    ("claimed", "behauptet"),
    ("documented", "belegt"),
    ("tested", "geprüft"),
    ("open", "offen"),
    ("in progress", "in Arbeit"),
    ("done", "erledigt"),
    ("dropped", "verworfen"),
    ("gap", "Lücke"),
    ("disagreement", "Abweichung"),
    ("finding", "Feststellung"),
];
/// Columns whose cells contain [`WORDS`].
const WORD_COLUMNS: [&str; 5] = ["dont_know", "basis", "status", "origin", "overdue"];

impl SheetLanguage {
    /// Returns the language with this code, or English.
    pub fn from_code(code: &str) -> Self {
        if code == "de" { Self::German } else { Self::English }
    }

    /// Translates the heading of a column of answers; `english` is its name in an English sheet.
    pub(crate) fn answer_heading(self, column: &str, english: &'static str) -> &'static str {
        self.german(ANSWER_HEADINGS, column).unwrap_or(english)
    }

    /// Translates a cell of the column called `column`.
    pub(crate) fn translate_cell(self, column: &str, text: String) -> String {
        let german = WORD_COLUMNS.contains(&column).then(|| self.german(WORDS, &text)).flatten();
        german.map_or(text, str::to_owned)
    }

    /// Translates a sheet of answers. The first row contains the headings.
    pub fn translate_answers(self, rows: &mut [Vec<String>]) {
        self.translate_rows(ANSWER_HEADINGS, rows);
    }

    /// Translates a sheet of actions. The first row contains the headings.
    pub fn translate_actions(self, rows: &mut [Vec<String>]) {
        self.translate_rows(ACTION_HEADINGS, rows);
    }

    fn translate_rows(self, headings: GermanNames, rows: &mut [Vec<String>]) {
        let Some((header, rows)) = rows.split_first_mut() else { return };
        for row in rows {
            for (column, cell) in header.iter().zip(row) {
                *cell = self.translate_cell(column, std::mem::take(cell));
            }
        }
        for heading in header {
            if let Some(german) = self.german(headings, heading) {
                german.clone_into(heading);
            }
        }
    }

    /// Returns the translation of `english`; `None` for an English sheet.
    fn german(self, names: GermanNames, english: &str) -> Option<&'static str> {
        let found = names.iter().find(|(name, _)| *name == english);
        found.filter(|_| self == Self::German).map(|(_, german)| *german)
    }
}

/// Returns the English name of the answer column with this German `heading`. The heading must be normalised by
/// [`plain_header`].
pub(crate) fn answer_column(heading: &str) -> Option<&'static str> {
    static BY_GERMAN: LazyLock<Vec<(&str, String)>> = LazyLock::new(|| {
        ANSWER_HEADINGS.iter().map(|(column, german)| (*column, plain_header(german))).collect()
    });
    BY_GERMAN.iter().find(|(_, german)| german == heading).map(|(column, _)| *column)
}

/// Returns the English name of the action column with this German `heading`. Any other heading is returned unchanged.
pub(crate) fn action_column(heading: &str) -> &str {
    let plain = plain_header(heading);
    let found = ACTION_HEADINGS.iter().find(|(_, german)| plain_header(german) == plain);
    found.map_or(heading, |(column, _)| column)
}

/// Translates the word of a cell to English, in lower case.
pub(crate) fn english_word(text: &str) -> String {
    let text = text.trim().to_lowercase();
    let found = WORDS.iter().find(|(_, german)| german.to_lowercase() == text);
    found.map_or(text, |(english, _)| (*english).to_owned())
}
