//! A Word document for Quick Import in Microsoft Forms: numbered questions with lettered choices, as plain paragraphs.
//!
//! Quick Import takes titles, choices and text fields, but no branching. So each question also names its part.
//!
//! Source: <https://support.microsoft.com/en-us/forms/convert-a-word-or-pdf-form-or-quiz-to-microsoft-forms>.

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
    fn add_field<'a>(&mut self, title: &str, choices: impl IntoIterator<Item = &'a String>) {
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
    let has_parts = form.parts.len() > 1;
    // Notes give way if they would make the form too long.
    let all = form.parts.iter().flat_map(|(_, questions)| questions);
    let fields: usize = all.map(|it| 1 + usize::from(it.comment.is_some())).sum();
    let has_notes = document.fields + fields <= MAX_FIELDS;
    for (part, questions) in &form.parts {
        document.paragraphs.extend(has_parts.then(|| PlainParagraph::Heading(part.clone())));
        for question in questions {
            let title = if has_parts {
                format!("{} ({part})", question.title)
            } else {
                question.title.clone()
            };
            document.add_field(&title, question.choices.iter().map(|(_, label)| label));
            if has_notes && let Some(comment) = &question.comment {
                document.add_field(comment, []);
            }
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
