//! A Word document for Quick Import in Microsoft Forms: numbered questions with lettered choices,
//! as plain paragraphs.
//!
//! Quick Import takes titles, choices and text fields, but no branching. So each field also names
//! its section.
//!
//! Source:
//! <https://support.microsoft.com/en-us/forms/convert-a-word-or-pdf-form-or-quiz-to-microsoft-forms>.

use muster_core::text::{advice::Advice, i18n::tr};
use muster_report::{PlainParagraph, write_plain_docx};

use super::FormContent;

/// Largest number of fields that a form can have.
const MAX_FIELDS: usize = 200;

struct FormDocument {
    paragraphs: Vec<PlainParagraph>,
    fields: usize,
}

impl FormDocument {
    fn add_field<'a>(&mut self, title: &str, choices: impl IntoIterator<Item = &'a str>) {
        self.fields += 1;
        let lettered =
            ('A'..='Z').cycle().zip(choices).map(|(letter, it)| format!("{letter}. {it}"));
        let lines = [format!("{}. {title}", self.fields)]
            .into_iter()
            .chain(lettered)
            .chain([String::new()]);
        self.paragraphs.extend(lines.map(PlainParagraph::Text));
    }
}

pub(super) fn write(form: &FormContent) -> Result<Vec<u8>, Advice> {
    let paragraphs = vec![
        PlainParagraph::Title(form.title.clone()),
        PlainParagraph::Text(form.description.clone()),
        PlainParagraph::Text(String::new()),
    ];
    let mut document = FormDocument { paragraphs, fields: 0 };
    document.add_field(tr!("page-name"), []);
    document.add_field(tr!("ask-form-address"), []);
    // Notes give way if they would make the form too long.
    let all = form.sections.iter().flat_map(|(_, questions)| questions);
    let fields: usize = all.map(|it| 1 + usize::from(it.comment.is_some())).sum();
    let has_notes = document.fields + fields <= MAX_FIELDS;
    for (section, questions) in &form.sections {
        let mut suffix = String::new();
        if form.has_choice() {
            document.paragraphs.push(PlainParagraph::Heading(section.clone()));
            suffix = format!(" ({section})");
        }
        for question in questions {
            let choices = question.choices.iter().map(|(_, label)| label.as_str());
            document.add_field(&format!("{}{suffix}", question.title), choices);
            if has_notes && let Some(comment) = &question.comment {
                document.add_field(&format!("{comment}{suffix}"), []);
            }
        }
        if form.has_choice() {
            document
                .paragraphs
                .push(PlainParagraph::Heading(tr!("ask-form-stop", section = section)));
        }
    }
    if document.fields > MAX_FIELDS {
        return Err(Advice::new(
            tr!("ask-form-long", n = document.fields, most = MAX_FIELDS),
            tr!("ask-form-long-remedy"),
        ));
    }
    write_plain_docx(&document.paragraphs).map_err(|err| Advice::new(err.to_string(), ""))
}
