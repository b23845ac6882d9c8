//! A survey structure with tabs between its values. A condition shows each question only to the
//! sections that have it.
//!
//! Source: <https://www.limesurvey.org/manual/Tab_Separated_Value_survey_structure>.

use std::collections::BTreeSet;

use muster_core::text::i18n::{self, tr};

use super::{FormContent, FormQuestion};

/// Maximum length of a question's code. With `comment` it has the 20 characters that are allowed.
const MAX_CODE: usize = 13;
/// Number of bytes from which the importer guesses the encoding.
const SAMPLE: usize = 1000;

pub(super) fn write(form: &FormContent) -> String {
    let language = i18n::current_locale().code();
    let mut file = "class\ttype/scale\tname\trelevance\ttext\tmandatory\tlanguage\n".to_owned();
    let mut add =
        |cells: [&str; 6]| file.extend([&cells.map(escape).join("\t"), "\t", language, "\n"]);
    // The importer replaces an id that is taken.
    for (name, value) in [
        ("sid", "100001"),
        ("language", language),
        ("format", "G"),
        ("datestamp", "Y"),
        ("allowprev", "Y"),
        // The count would include the questions of all sections.
        ("showxquestions", "N"),
    ] {
        add(["S", "", name, "", value, ""]);
    }
    for (name, value) in [
        ("surveyls_survey_id", "100001"),
        ("surveyls_title", &form.title),
        ("surveyls_welcometext", &form.description),
    ] {
        add(["SL", "", name, "", value, ""]);
    }
    add(["G", "1", tr!("ask-form-you"), "1", "", ""]);
    add(["Q", "S", "name", "1", tr!("page-name"), "Y"]);
    add(["Q", "S", "email", "1", tr!("ask-form-address"), "Y"]);
    let sections = || form.sections.iter().zip(1..);
    if form.has_choice() {
        add(["Q", "L", "part", "1", tr!("ask-form-section"), "Y"]);
        for ((title, _), number) in sections() {
            add(["A", "0", &format!("P{number}"), "", title, ""]);
        }
    }
    add(["G", "2", tr!("ask-sheet-name"), "1", "", ""]);
    let mut written = BTreeSet::new();
    let mut codes = ["name", "email", "part"].map(str::to_owned).into();
    let questions = form.sections.iter().flat_map(|(_, questions)| questions);
    for question in questions.filter(|it| written.insert(&it.reference)) {
        let shown: Vec<String> = sections()
            .filter(|((_, questions), _)| questions.contains(question))
            .map(|(_, number)| format!("part == 'P{number}'"))
            .collect();
        let condition =
            if shown.len() == form.sections.len() { "1".to_owned() } else { shown.join(" or ") };
        let code = unique_code(question, &mut codes);
        let kind = if question.choices.is_empty() { "T" } else { "L" };
        add(["Q", kind, &code, &condition, &question.title, "N"]);
        for (code, text) in &question.choices {
            add(["A", "0", code, "", text, ""]);
        }
        if let Some(comment) = &question.comment {
            add(["Q", "S", &format!("{code}comment"), &condition, comment, "N"]);
        }
    }
    // The sample must not end inside a character. Spaces before a heading are ignored.
    while file.len() > SAMPLE && !file.is_char_boundary(SAMPLE) {
        file.insert(0, ' ');
    }
    file
}

/// Returns a code of letters and digits that begins with a letter: the reference, if that is
/// possible.
fn unique_code(question: &FormQuestion, taken: &mut BTreeSet<String>) -> String {
    let mut code: String = question.reference.chars().filter(char::is_ascii_alphanumeric).collect();
    if !code.starts_with(char::is_alphabetic) {
        code.insert(0, 'q');
    }
    let mut number = taken.len();
    while code.len() > MAX_CODE || !taken.insert(code.to_lowercase()) {
        number += 1;
        code = format!("field{number}");
    }
    code
}

/// Escapes a text, which is shown as HTML and whose braces would enclose an expression.
fn escape(text: &str) -> String {
    let escape = |it: char| match it {
        '&' | '<' | '>' | '"' | '{' | '}' | '\\' => format!("&#{};", u32::from(it)),
        _ if it.is_control() || it.is_whitespace() => " ".to_owned(),
        _ => it.to_string(),
    };
    text.chars().map(escape).collect()
}

#[cfg(test)]
mod tests {
    use proptest::{collection::btree_set, prelude::*};

    use super::*;

    proptest! {
        #[test]
        fn any_texts_give_whole_rows_and_valid_codes(
            references in btree_set("[aA1.]{1,3}|[a-z]{10,30}", 1..9),
            text in "[ü€<{\"\t\n a]{0,200}",
        ) {
            let question = |it: &String| FormQuestion {
                reference: it.clone(),
                title: text.clone(),
                choices: vec![("L1".to_owned(), text.clone())],
                comment: Some(text.clone()),
            };
            let sections = vec![(text.clone(), references.iter().map(question).collect())];
            let file = write(&FormContent { title: text.clone(), description: text, sections });
            let has_markup = file.contains(['<', '{', '"']);
            prop_assert!(!has_markup && file.is_char_boundary(SAMPLE.min(file.len())));
            let rows: Vec<Vec<&str>> = file.lines().map(|it| it.split('\t').collect()).collect();
            prop_assert!(rows.iter().all(|it| it.len() == 7));
            let codes: BTreeSet<_> =
                rows.iter().filter(|it| it[0] == "Q").map(|it| it[2].to_lowercase()).collect();
            prop_assert_eq!(codes.len(), 2 + 2 * references.len());
            prop_assert!(codes.iter().all(|it| it.len() <= 20 && it.starts_with(char::is_alphabetic)));
        }
    }
}
