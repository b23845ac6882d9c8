//! An Apps Script that makes a Google form. The texts are JSON, so none of them can become code.
//!
//! Source: <https://developers.google.com/apps-script/reference/forms>.

use muster_core::text::i18n::tr;
use serde_json::{Value, json};

use super::{FormContent, FormQuestion};

pub(super) fn write(form: &FormContent) -> String {
    let question = |it: &FormQuestion| {
        let choices: Vec<&String> = it.choices.iter().map(|(_, label)| label).collect();
        json!({ "title": it.title, "choices": choices, "comment": it.comment })
    };
    let sections = form.sections.iter().map(|(title, questions)| {
        json!({ "title": title, "questions": questions.iter().map(question).collect::<Value>() })
    });
    let content = json!({
        "title": form.title,
        "description": form.description,
        "name": tr!("page-name"),
        "address": tr!("ask-form-address"),
        "section": form.has_choice().then(|| tr!("ask-form-section")),
        "link": tr!("ask-form-link"),
        "sections": sections.collect::<Value>(),
    });
    format!(
        "// {}\n\n{}\nconst CONTENT = {content:#};\n",
        tr!("ask-form-google"),
        include_str!("google.js")
    )
}
