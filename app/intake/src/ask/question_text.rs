//! Texts of questions in mails to guests, and the same texts for parsing the replies.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::{NodeId, OptionId};
use muster_core::text::{
    i18n::{Locale, tr, with_locale},
    promise,
};
use muster_model::control::op::Secrecy;
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node, OpenAnswerKind, Permission, ScaleOption},
};

use crate::mail::reply::{AnswerForm, AskedLevel, AskedQuestion, AskedQuestions};

/// Maximum length of the title in an answer line, in characters. Mail programs would wrap a longer
/// line.
const MAX_PROMPT_TITLE: usize = 48;
/// The same for name and title together, if last time's level follows them.
const MAX_BEFORE_LEVEL: usize = 50;

/// Returns the empty line for an answer, `S1 Budget:`. It ends without a space, after which mail
/// programs would join it with the next line.
pub(crate) fn answer_line(
    framework: &Framework,
    question: &Node,
    name: &str,
    last: Option<&AnswerValue>,
) -> String {
    let title = prompt_title(framework, question, last);
    if title.is_empty() || title == name { format!("{name}:") } else { format!("{name} {title}:") }
}

/// Returns the title of a question in its answer line. One without levels says what to write
/// instead. The `last` level stands before the colon, so that a reply which only quotes the line
/// doesn't answer it.
fn prompt_title(framework: &Framework, question: &Node, last: Option<&AnswerValue>) -> String {
    if let Some(AnswerValue::Option(level)) = last
        && let Some(number) = framework.scale_of(question).and_then(|it| it.level_number(level))
    {
        let name =
            if question.reference.is_empty() { question.id.as_str() } else { &question.reference };
        let title =
            shortened_title(framework, question, MAX_BEFORE_LEVEL.saturating_sub(name.len()));
        return format!("{title} ({})", tr!("ask-last-level", level = number));
    }
    let title = shortened_title(framework, question, MAX_PROMPT_TITLE);
    let has_levels = |it: &Node| framework.scale_of(it).is_some();
    if has_levels(question) {
        return title;
    }
    let form = match question.answer {
        Some(OpenAnswerKind::Percent) => tr!("ask-in-percent"),
        Some(OpenAnswerKind::Number) => tr!("ask-in-figures"),
        Some(OpenAnswerKind::Text) | None => tr!("ask-in-words"),
    };
    if framework.questions().into_iter().any(has_levels) {
        format!("{title} ({form}, {})", tr!("ask-optional"))
    } else {
        format!("{title} ({form})")
    }
}

/// Returns the short title of a question, or the first words of a long one.
fn shortened_title(framework: &Framework, question: &Node, length: usize) -> String {
    let title = framework.short_title(question).split_whitespace().collect::<Vec<_>>().join(" ");
    let beginning: String = title.chars().take(length).collect();
    if beginning == title {
        return title.trim_end_matches(['.', ':']).to_owned();
    }
    format!("{} …", beginning.rsplit_once(' ').map_or(beginning.as_str(), |(first, _)| first))
}

/// Returns the names of questions in mails: the reference, or the id if several questions share a
/// reference.
pub(crate) fn question_names(framework: &Framework) -> BTreeMap<&NodeId, &str> {
    let questions = framework.questions();
    let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
    for question in &questions {
        *uses.entry(question.reference.as_str()).or_default() += 1;
    }
    let has_own_reference =
        |it: &Node| !it.reference.is_empty() && uses.get(it.reference.as_str()) == Some(&1);
    questions
        .into_iter()
        .map(|it| {
            (&it.id, if has_own_reference(it) { it.reference.as_str() } else { it.id.as_str() })
        })
        .collect()
}

/// Returns the lines for a question in a mail: its text, then its levels or the number that it
/// takes.
pub(crate) fn question_lines(framework: &Framework, question: &Node, name: &str) -> Vec<String> {
    let mut lines = vec![format!("{name}  {}", framework.localized(&question.text))];
    let Some(scale) = framework.scale_of(question) else {
        lines.extend(expected_number(question).map(str::to_owned));
        return lines;
    };
    lines.extend(
        scale.numbered_levels().map(|(number, it)| level_line(framework, question, number, it)),
    );
    lines.extend(framework.level_note(question).map(str::to_owned));
    lines
}

/// Returns number, label and description of a level.
pub(crate) fn level_line(
    framework: &Framework,
    question: &Node,
    number: usize,
    choice: &ScaleOption,
) -> String {
    let name = level_name(framework, number, choice);
    let anchor = question.anchors.get(&choice.id).map_or_default(|it| framework.localized(it));
    if anchor.is_empty() { name } else { format!("{name}: {anchor}") }
}

/// Describes the number that a question takes; `None` if it takes none.
pub(crate) fn expected_number(question: &Node) -> Option<&'static str> {
    match question.answer.as_ref()? {
        OpenAnswerKind::Percent => Some(tr!("ask-expects-percent")),
        OpenAnswerKind::Number => Some(tr!("ask-expects-number")),
        OpenAnswerKind::Text => None,
    }
}

/// Returns number and label of a level: `3 = Defined`.
fn level_name(framework: &Framework, number: usize, choice: &ScaleOption) -> String {
    let label = framework.localized(&choice.label);
    let label = if label.is_empty() { choice.id.as_str() } else { label };
    format!("{number} = {label}")
}

/// Returns the line with the answer of the previous review: `Last time: 3 = Defined`.
///
/// Texts and numbers get no such line: in a reply that quotes it, it couldn't be told from a new
/// answer.
pub(crate) fn last_answer_line(
    framework: &Framework,
    question: &Node,
    last: &AnswerValue,
) -> Option<String> {
    let answer = match last {
        AnswerValue::Option(option) => {
            let mut levels = framework.scale_of(question)?.numbered_levels();
            let (number, choice) = levels.find(|(_, candidate)| candidate.id == *option)?;
            level_name(framework, number, choice)
        }
        AnswerValue::NotApplicable { .. } => tr!("page-not-applicable").to_owned(),
        AnswerValue::DontKnow => tr!("ask-sheet-unknown").to_owned(),
        AnswerValue::Text(_) | AnswerValue::Number(_) => return None,
    };
    Some(tr!("ask-last-time", answer = answer))
}

/// Returns the line with the `level` of an earlier decision or check, which follows the last
/// answer.
pub(crate) fn standing_line(
    framework: &Framework,
    question: &Node,
    level: &OptionId,
) -> Option<String> {
    let (number, choice) = framework
        .scale_of(question)?
        .numbered_levels()
        .find(|(_, candidate)| candidate.id == *level)?;
    Some(tr!("ask-last-decided", answer = level_name(framework, number, choice)))
}

/// Returns all lines that [`last_answer_line`] and [`standing_line`] can return, in every language.
/// `translated` has the framework in each of [`Locale::ALL`].
fn level_lines(translated: &[Arc<Framework>]) -> BTreeSet<String> {
    let lines_of = |framework: &Framework| {
        let lines = framework.questions().into_iter().flat_map(|question| {
            let options = framework.scale_of(question).into_iter().flat_map(|it| &it.options);
            let standing =
                options.clone().filter_map(|it| standing_line(framework, question, &it.id));
            let levels = options.map(|it| AnswerValue::Option(it.id.clone()));
            let others =
                [AnswerValue::DontKnow, AnswerValue::NotApplicable { reason: String::new() }];
            let values = levels.chain(others);
            values
                .filter_map(|it| last_answer_line(framework, question, &it))
                .chain(standing)
                .collect::<Vec<String>>()
        });
        lines.collect::<BTreeSet<String>>()
    };
    let languages = Locale::ALL.iter().zip(translated);
    languages.flat_map(|(locale, framework)| with_locale(*locale, || lines_of(framework))).collect()
}

/// Prepares the questions of a framework for parsing replies in any supported language.
pub(crate) fn prepare_questions(framework: &Arc<Framework>) -> AskedQuestions {
    prepare_questions_with(framework, &[])
}

/// Like [`prepare_questions`], for requests that also contain `own_texts`: openings and names of
/// facilitators.
pub(crate) fn prepare_questions_with(
    framework: &Arc<Framework>,
    own_texts: &[String],
) -> AskedQuestions {
    let translated = Locale::ALL.map(|it| framework.in_language(it.code()));
    let names = question_names(framework);
    let questions = framework.questions();
    let asked = questions.into_iter().map(|question| {
        let name = names.get(&question.id).copied().unwrap_or_default();
        let texts = Locale::ALL.iter().zip(&translated).flat_map(|(locale, framework)| {
            with_locale(*locale, || question_lines(framework, question, name))
        });
        AskedQuestion {
            name: name.to_owned(),
            titles: titles_of(question, &translated),
            form: answer_form(framework, question, &translated),
            always_applies: framework
                .scale_of(question)
                .is_some_and(|it| it.na == Permission::Deny),
            texts: texts.collect(),
        }
    });
    let asked = asked.collect();
    let in_all_languages = |get_texts: fn() -> Vec<&'static str>| {
        let all = Locale::ALL.iter().flat_map(move |it| with_locale(*it, get_texts));
        all.map(str::to_owned).collect::<Vec<String>>()
    };
    let mut phrases = in_all_languages(|| {
        vec![
            tr!("ask-how"),
            tr!("ask-else"),
            tr!("ask-overdue"),
            tr!("ask-thanks"),
            tr!("ask-purpose"),
            tr!("ask-remind-none"),
            tr!("ask-remind-rest"),
            tr!("ask-reference"),
            tr!("ask-sheet"),
            tr!("ask-repeat"),
            tr!("ask-repeat-sheet"),
            tr!("ask-answer-again"),
        ]
    });
    for language in Locale::ALL {
        phrases.extend(with_locale(language, || {
            [Secrecy::Open, Secrecy::Blind].map(promise::describe)
        }));
    }
    let dimensions =
        translated.iter().flat_map(|it| it.dimensions().iter().map(|at| it.localized(&at.text)));
    let titles: Vec<String> = dimensions.map(str::to_owned).collect();
    phrases.extend(level_lines(&translated));
    phrases.extend(own_texts.iter().flat_map(|it| it.lines()).map(str::to_owned));
    phrases.extend(titles);
    for framework in &translated {
        let anchors = framework.questions().into_iter().flat_map(|it| it.anchors.values());
        phrases.extend(anchors.map(|it| framework.localized(it).to_owned()));
    }
    AskedQuestions::new(asked, &phrases)
}

/// Returns each title that a request may give `question`, once.
fn titles_of(question: &Node, translated: &[Arc<Framework>]) -> Vec<String> {
    let titles = Locale::ALL.iter().zip(translated).flat_map(|(locale, it)| {
        let mut titles =
            vec![it.short_title(question).to_owned(), it.localized(&question.text).to_owned()];
        let levels = it.scale_of(question).into_iter().flat_map(|scale| &scale.options);
        for last in levels.map(|level| Some(AnswerValue::Option(level.id.clone()))).chain([None]) {
            titles.push(with_locale(*locale, || prompt_title(it, question, last.as_ref())));
        }
        titles
    });
    titles.collect::<BTreeSet<_>>().into_iter().collect()
}

fn answer_form(
    framework: &Framework,
    question: &Node,
    translated: &[Arc<Framework>],
) -> AnswerForm {
    let Some(scale) = framework.scale_of(question) else {
        return match question.answer {
            Some(OpenAnswerKind::Percent | OpenAnswerKind::Number) => AnswerForm::Number,
            Some(OpenAnswerKind::Text) | None => AnswerForm::Words,
        };
    };
    let level = |(number, choice): (usize, &ScaleOption)| {
        let anchor = question.anchors.get(&choice.id);
        let in_all_languages =
            |text| translated.iter().map(|it| it.localized(text).to_owned()).collect();
        AskedLevel {
            number: number.to_string(),
            labels: in_all_languages(&choice.label),
            descriptions: anchor.map_or_default(in_all_languages),
        }
    };
    AnswerForm::Levels(scale.numbered_levels().map(level).collect())
}
