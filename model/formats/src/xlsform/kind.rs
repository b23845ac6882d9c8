//! The type of a survey row, in all spellings that `XLSForm` tools have accepted: `select_one yes_no`, `begin group` …

/// Kind of a survey row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum RowKind {
    /// The cell is empty.
    Blank,
    /// Beginning of a group.
    Begin,
    /// Beginning of a group that can be repeated.
    BeginRepeat,
    /// End of a group.
    End,
    /// Value that the device fills in.
    FilledByDevice,
    /// Question or note.
    Item(ItemKind),
}

/// Kind of a row that is shown to the respondent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum ItemKind {
    /// Question with one choice from a list.
    SingleChoice(ChoiceSource),
    /// Question with several choices from a list, or with a ranking of them.
    MultipleChoice(ChoiceSource),
    /// Text without an answer.
    Note,
    /// Question for a number.
    Number,
    /// Question for a text.
    Text,
    /// Question of any other type, which is answered as text here.
    Other(String),
}

/// List that a question takes its choices from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ChoiceSource {
    /// Name of the list, or of a file with choices.
    pub(super) list: String,
    /// Whether the list is in another file, or depends on other answers.
    pub(super) is_elsewhere: bool,
    /// Whether the respondent may also choose “Other”.
    pub(super) or_other: bool,
}

/// Number of choices that a question allows.
#[derive(Clone, Copy)]
enum ChoiceLimit {
    One,
    Several,
}

/// Beginnings of types with choices. The name of the list follows. If one entry is a prefix of another, the longer one
/// comes first.
const CHOICE_TYPES: [(&str, ChoiceLimit); 19] = [
    ("add select one prompt using", ChoiceLimit::One),
    ("add select multiple prompt using", ChoiceLimit::Several),
    ("select all that apply from", ChoiceLimit::Several),
    ("select all that apply", ChoiceLimit::Several),
    ("select one from file", ChoiceLimit::One),
    ("select multiple from file", ChoiceLimit::Several),
    ("select one external", ChoiceLimit::One),
    ("select one from", ChoiceLimit::One),
    ("select one using", ChoiceLimit::One),
    ("select multiple from", ChoiceLimit::Several),
    ("select multiple using", ChoiceLimit::Several),
    ("select multiple", ChoiceLimit::Several),
    ("select one", ChoiceLimit::One),
    ("select1", ChoiceLimit::One),
    ("q select1", ChoiceLimit::One),
    ("q select", ChoiceLimit::Several),
    ("select", ChoiceLimit::Several),
    ("rank", ChoiceLimit::Several),
    ("add rank prompt using", ChoiceLimit::Several),
];
/// Entries of [`CHOICE_TYPES`] whose list of choices isn't in the form.
const EXTERNAL_CHOICE_TYPES: [&str; 3] =
    ["select one from file", "select multiple from file", "select one external"];
/// Types of values that the device fills in.
const FILLED_BY_DEVICE: [&str; 27] = [
    "calculate",
    "hidden",
    "start",
    "start time",
    "end",
    "end time",
    "today",
    "deviceid",
    "device id",
    "imei",
    "simserial",
    "sim id",
    "subscriberid",
    "subscriber id",
    "username",
    "phonenumber",
    "phone number",
    "email",
    "audit",
    "start-geopoint",
    "background-geopoint",
    "background-audio",
    "xml-external",
    "csv-external",
    "uri:deviceid",
    "uri:username",
    "uri:email",
];

impl RowKind {
    /// Parses a cell of the column `type`.
    pub(super) fn parse(cell: &str) -> Self {
        let text = cell.split_whitespace().collect::<Vec<_>>().join(" ");
        let normalized = text.to_ascii_lowercase().replace('_', " ");
        if normalized.is_empty() {
            return Self::Blank;
        }
        match (group_word(&normalized, "begin "), group_word(&normalized, "end ")) {
            (Some("group"), _) => return Self::Begin,
            (Some(_), _) => return Self::BeginRepeat,
            (None, Some(_)) => return Self::End,
            (None, None) => {}
        }
        if let Some(item) = parse_choice_type(&text, &normalized) {
            return Self::Item(item);
        }
        let bare = ["add ", "q ", "get "].iter().find_map(|it| normalized.strip_prefix(it));
        let bare = bare.unwrap_or(&normalized);
        let bare = bare.strip_suffix(" prompt").unwrap_or(bare);
        Self::Item(match bare {
            _ if FILLED_BY_DEVICE.contains(&bare) => return Self::FilledByDevice,
            "note" => ItemKind::Note,
            "integer" | "int" | "decimal" | "range" | "percentage" => ItemKind::Number,
            _ if bare.starts_with("number of days") => ItemKind::Number,
            "text" | "string" => ItemKind::Text,
            _ => ItemKind::Other(bare.to_owned()),
        })
    }
}

/// Returns the word for a group after `verb`, such as `repeat` in `begin repeat`.
fn group_word(row_type: &str, verb: &str) -> Option<&'static str> {
    let rest = row_type.strip_prefix(verb)?;
    let words = ["group", "repeat", "lgroup", "looped group", "loop"];
    words.into_iter().find(|it| rest == *it || rest.starts_with(&format!("{it} ")))
}

/// Parses the type of a question with choices. `normalized` is `text` in lower case, with spaces instead of underscores.
fn parse_choice_type(text: &str, normalized: &str) -> Option<ItemKind> {
    let (beginning, limit) = CHOICE_TYPES.into_iter().find(|(beginning, _)| {
        let rest = normalized.strip_prefix(beginning);
        rest.is_some_and(|it| it.is_empty() || it.starts_with(' '))
    })?;
    let list = text.get(beginning.len()..).unwrap_or_default().trim();
    let (list, or_other) = without_other(list);
    // `${question}` is a list that consists of answers.
    let is_elsewhere = EXTERNAL_CHOICE_TYPES.contains(&beginning) || list.starts_with("${");
    let choices = ChoiceSource { list: list.to_owned(), is_elsewhere, or_other };
    Some(match limit {
        ChoiceLimit::One => ItemKind::SingleChoice(choices),
        ChoiceLimit::Several => ItemKind::MultipleChoice(choices),
    })
}

impl ItemKind {
    /// Returns the name under which rows of this kind are counted.
    pub(super) fn kind_name(&self) -> &str {
        match self {
            Self::SingleChoice(_) => "select_one",
            Self::MultipleChoice(_) => "select_multiple",
            Self::Note => "note",
            Self::Number => "number",
            Self::Text => "text",
            Self::Other(word) => word,
        }
    }
}

/// Splits off the ending `or_other`. Returns the list, and whether another answer can be given.
fn without_other(list: &str) -> (&str, bool) {
    let plain = list.to_ascii_lowercase().replace('_', " ");
    let endings = [" or other", " or specify other"];
    let ending = endings.iter().find(|it| plain.ends_with(*it));
    match ending.and_then(|it| list.get(..list.len() - it.len())) {
        Some(list) => (list.trim(), true),
        None => (list, false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_type_is_read_in_every_spelling() {
        let choices = |list: &str, is_elsewhere, or_other| {
            let list = list.to_owned();
            ChoiceSource { list, is_elsewhere, or_other }
        };
        let one = |choices| RowKind::Item(ItemKind::SingleChoice(choices));
        let several = |choices| RowKind::Item(ItemKind::MultipleChoice(choices));
        for (written, kind) in [
            ("", RowKind::Blank),
            ("select_one yes_no", one(choices("yes_no", false, false))),
            ("select one from Yes_No", one(choices("Yes_No", false, false))),
            ("select1 yn", one(choices("yn", false, false))),
            ("select_one yn or_other", one(choices("yn", false, true))),
            ("select one from yn or specify other", one(choices("yn", false, true))),
            ("select_one_from_file a.csv", one(choices("a.csv", true, false))),
            ("select_one ${q}", one(choices("${q}", true, false))),
            ("select_multiple yn", several(choices("yn", false, false))),
            ("select all that apply from yn", several(choices("yn", false, false))),
            ("rank yn", several(choices("yn", false, false))),
            ("begin group", RowKind::Begin),
            ("begin_repeat", RowKind::BeginRepeat),
            ("begin loop over yn", RowKind::BeginRepeat),
            ("end loop", RowKind::End),
            ("End_Group", RowKind::End),
            ("end", RowKind::FilledByDevice),
            ("get start time", RowKind::FilledByDevice),
            ("add text prompt", RowKind::Item(ItemKind::Text)),
            ("q int", RowKind::Item(ItemKind::Number)),
            ("geopoint", RowKind::Item(ItemKind::Other("geopoint".to_owned()))),
        ] {
            assert_eq!(RowKind::parse(written), kind, "{written}");
        }
    }
}
