//! Labels for answers, agreements and evidence.

use muster_formats::answers::sheet::is_level_number;
use muster_model::{content::agreement::Agreement, snapshot::Workspace};
use muster_scoring::{
    answer::{
        Answer, AnswerBasis, AnswerValue,
        evidence::{Evidence, EvidenceContent, size_in_words},
        judgement::Decision,
    },
    framework::{Framework, Node},
};

use super::{format_day, level_number, member_name, option_label};
use crate::text::i18n::tr;

/// Returns the label for a kind of evidence, from the framework.
pub fn evidence_kind(kind: &str) -> String {
    // Not translated: a kind of evidence in shipped frameworks.
    match kind.replace(['-', '_'], " ") {
        kind if kind == "exercise record" => tr!("labels-kind-exercise-record").to_owned(),
        kind => kind,
    }
}

/// Returns the label for the way in which the group reached an agreed answer.
pub fn decision(decision: Decision) -> &'static str {
    match decision {
        Decision::Agreed => tr!("labels-decision-agreed"),
        Decision::Majority => tr!("labels-decision-majority"),
        Decision::Facilitator => tr!("labels-decision-facilitator"),
        Decision::LeftOpen => tr!("labels-decision-left-open"),
    }
}

/// Describes the value of an answer in a few words.
pub fn describe_statement(framework: &Framework, question: &Node, value: &AnswerValue) -> String {
    describe_value(framework, Some(question), value)
}

/// Describes the value of an answer to a question that the framework may no longer have.
pub fn describe_value(
    framework: &Framework,
    question: Option<&Node>,
    value: &AnswerValue,
) -> String {
    match value {
        AnswerValue::Option(option) => {
            let label = question.map_or("", |it| option_label(framework, it, option));
            match question.and_then(|it| level_number(framework, it, option)) {
                Some(number) if label.is_empty() || label == number.to_string() => {
                    tr!("labels-level", n = number)
                }
                Some(number) if is_level_number(label, number) => label.to_owned(),
                Some(number) => tr!("labels-level-label", n = number, label = label),
                None if label.is_empty() => option.to_string(),
                None => label.to_owned(),
            }
        }
        AnswerValue::NotApplicable { reason } if reason.is_empty() => {
            tr!("answer-mark-not-applicable").to_owned()
        }
        AnswerValue::Text(text) if text.is_empty() => tr!("notes-text-missing").to_owned(),
        AnswerValue::NotApplicable { reason } => tr!("labels-not-applicable", reason = reason),
        AnswerValue::DontKnow => tr!("labels-dont-know").to_owned(),
        AnswerValue::Text(text) => tr!("labels-quoted", text = text),
        AnswerValue::Number(number) => number.clone(),
    }
}

/// Describes an answer with its note, and with its basis unless it is only claimed.
pub fn describe_full_answer(
    framework: &Framework,
    question: Option<&Node>,
    answer: &Answer,
) -> String {
    let mut text = describe_value(framework, question, &answer.value);
    if answer.basis != AnswerBasis::Claimed {
        text = format!("{text}, {}", describe_basis(answer.basis, &answer.evidence));
    }
    if answer.note.is_empty() { text } else { format!("{text}: {}", answer.note) }
}

/// Describes an agreed answer and the way in which the group reached it:
/// `level 4, Managed, agreed`.
pub fn describe_agreed_value(
    framework: &Framework,
    question: Option<&Node>,
    agreed: &Agreement,
) -> String {
    let decision = decision(agreed.decision);
    match &agreed.value {
        Some(value) => format!("{}, {decision}", describe_value(framework, question, value)),
        None => decision.to_owned(),
    }
}

/// Describes an agreed answer with its reason and dissent; “withdrawn” if there is none.
pub fn describe_agreement(
    workspace: &Workspace,
    framework: &Framework,
    question: Option<&Node>,
    agreed: Option<&Agreement>,
) -> String {
    let Some(agreed) = agreed else { return tr!("labels-taken-back").to_owned() };
    let mut text = describe_agreed_value(framework, question, agreed);
    if !agreed.reason.is_empty() {
        text = format!("{text}: {}", agreed.reason);
    }
    for (member, reason) in &agreed.dissent {
        let name = member_name(workspace, *member);
        text = format!("{text}; {}", describe_dissent(&name, reason));
    }
    text
}

/// Names a member who dissents, with their words if there are any to show.
pub fn describe_dissent(name: &str, words: &str) -> String {
    if words.is_empty() {
        tr!("agree-dissent-of", who = name)
    } else {
        tr!("conflicts-dissents", name = name, what = words)
    }
}

/// Describes an answer in a few words; “taken back” if there is none.
pub fn describe_answer(framework: &Framework, question: &Node, answer: Option<&Answer>) -> String {
    match answer {
        Some(it) => describe_statement(framework, question, &it.value),
        None => tr!("labels-taken-back").to_owned(),
    }
}

/// Describes an answer as briefly as possible: its level without the label, or “no answer”.
pub fn describe_answer_briefly(
    framework: &Framework,
    question: &Node,
    answer: Option<&Answer>,
) -> String {
    match answer.map(|it| &it.value) {
        None => tr!("labels-no-answer").to_owned(),
        Some(AnswerValue::Option(option)) => match level_number(framework, question, option) {
            Some(number) => tr!("labels-level", n = number),
            None => option.to_string(),
        },
        Some(other) => describe_statement(framework, question, other),
    }
}

/// Returns the label for the basis of an answer: claimed, documented or tested. A test without
/// `evidence` is shown as the respondent's own statement.
pub fn describe_basis<T>(basis: AnswerBasis, evidence: &[T]) -> String {
    match basis {
        AnswerBasis::Claimed => tr!("labels-basis-claimed").to_owned(),
        AnswerBasis::Documented => tr!("labels-basis-documented").to_owned(),
        AnswerBasis::Tested(date) if evidence.is_empty() => {
            tr!("labels-basis-stated", day = format_day(date))
        }
        AnswerBasis::Tested(date) => tr!("labels-basis-tested", day = format_day(date)),
    }
}

/// Returns basis, note and evidence of `answer` in words.
pub fn answer_details(answer: &Answer) -> String {
    let mut parts = vec![describe_basis(answer.basis, &answer.evidence)];
    if !answer.note.is_empty() {
        parts.push(tr!("labels-quoted", text = &answer.note));
    }
    parts.extend(answer.evidence.iter().map(describe_evidence));
    parts.join(" · ")
}

/// Describes a piece of evidence. An attached file has its name and size, without its id.
pub fn describe_evidence(piece: &Evidence) -> String {
    let EvidenceContent::File(file) = piece.content() else { return piece.to_string() };
    let date = piece.date().map(|it| it.to_string());
    let parts = [size_in_words(file.size), piece.kind(), date.unwrap_or_default()];
    let parts: Vec<String> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    format!("{} ({})", file.name, parts.join(", "))
}
