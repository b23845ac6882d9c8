//! Helpers for test vectors: they build small frameworks, answer their questions, and compare
//! results.

use std::collections::BTreeSet;

use muster_base::{
    exact::Exact,
    ids::{MemberId, NodeId},
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::Framework,
    score::{QuestionValue, ReviewOutcome, ScoringInputs, score_review},
};
use serde_json::{Map, Value, json};

/// Parses a JSON number without loss, also one with an exponent such as `1e-9`.
pub(crate) fn parse_number(value: &Value) -> Exact {
    let text = value.as_number().unwrap().to_string();
    let (number, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let ten = Exact::whole(10);
    let mut number: Exact = number.parse().unwrap();
    let exponent: i32 = exponent.parse().unwrap();
    for _ in 0..exponent.abs() {
        number = if exponent < 0 { number.checked_div(&ten).unwrap() } else { &number * &ten };
    }
    number
}

/// Compares a number with the expected one, up to `tolerance`. An expected `null` means that there
/// is no number.
pub(crate) fn check_close(
    name: &str,
    found: Option<&Exact>,
    expected: &Value,
    tolerance: &Exact,
) -> Result<(), String> {
    let is_close = match found {
        None => expected.is_null(),
        Some(found) => {
            let difference = expected.is_number().then(|| found - &parse_number(expected));
            difference.is_some_and(|it| it <= *tolerance && -&it <= *tolerance)
        }
    };
    let text = found.map_or_else(|| "none".to_owned(), ToString::to_string);
    if is_close { Ok(()) } else { Err(format!("{name} is {text}, expected {expected}")) }
}

/// Compares the value of a measure at a node with the expected one, see [`measure_value`].
pub(crate) fn check_measure(
    outcome: &ReviewOutcome,
    measure: &str,
    node: &str,
    expected: &Value,
) -> Result<(), String> {
    let name = format!("{measure} {node}");
    check_close(&name, measure_value(outcome, measure, node).as_ref(), expected, &tolerance())
}

/// Compares a text with the expected one.
pub(crate) fn check_text(name: &str, found: Option<&str>, expected: &Value) -> Result<(), String> {
    if found == expected.as_str() {
        return Ok(());
    }
    Err(format!("{name} is {found:?}, expected {expected}"))
}

/// Compares a count with the expected one.
pub(crate) fn check_count(name: &str, found: usize, expected: &Value) -> Result<(), String> {
    check_close(name, Some(&Exact::count(found)), expected, &Exact::zero())
}

/// Tolerance for floating-point errors of the calculators that the results come from.
pub(crate) fn tolerance() -> Exact {
    "0.000000001".parse().unwrap()
}

/// Builds a framework from its nodes, scales and rules, given as in a framework file.
pub(crate) fn build_framework(parts: Value) -> Framework {
    let mut pack = json!({
        "muster_pack": 1, "id": "vectors", "version": "1", "languages": ["en"],
        "title": {"en": "Vectors"},
    });
    let (Some(pack), Value::Object(parts)) = (pack.as_object_mut(), parts) else { panic!() };
    pack.extend(parts);
    let bytes = serde_json::to_vec(pack).unwrap();
    Framework::parse(&bytes, "pack.json").unwrap_or_else(|problems| {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("{}", lines.join("\n"))
    })
}

/// Builds a question with a scale and further fields.
pub(crate) fn question(id: &str, scale: &str, fields: Value) -> Value {
    let mut node = Map::new();
    node.insert("id".to_owned(), json!(id));
    node.insert("assessable".to_owned(), json!(true));
    node.insert("scale".to_owned(), json!(scale));
    node.insert("text".to_owned(), json!({"en": id}));
    if let Value::Object(fields) = fields {
        node.extend(fields);
    }
    Value::Object(node)
}

/// Builds a node with children.
pub(crate) fn group(id: &str, kind: &str, children: impl IntoIterator<Item = Value>) -> Value {
    let children: Vec<Value> = children.into_iter().collect();
    json!({"id": id, "kind": kind, "text": {"en": id}, "children": children})
}

/// Builds a scale of these numbers, which are also the ids of its options.
pub(crate) fn number_scale(values: impl IntoIterator<Item = Exact>) -> Value {
    let values: BTreeSet<Exact> = values.into_iter().collect();
    let options: Vec<Value> =
        values.iter().map(|it| json!({"id": it.to_string(), "value": it.to_string()})).collect();
    json!({"options": options})
}

/// Builds a scale of these numbers and of the ends of its `range`, `[lowest, highest]`.
pub(crate) fn range_scale(values: impl IntoIterator<Item = Exact>, range: &Value) -> Value {
    let low = parse_number(&range[0]);
    let high = parse_number(&range[1]);
    let mut scale = number_scale(values.into_iter().chain([low.clone(), high.clone()]));
    scale["range"] = json!([low.to_string(), high.to_string()]);
    scale
}

/// Builds a ladder that assigns a band to a measure. Each band has a name and a lower limit, except
/// for the lowest one.
pub(crate) fn band_ladder(
    id: &str,
    at: &str,
    measure: &str,
    bands: &[(&str, Option<&str>)],
) -> Value {
    let rungs: Vec<Value> = (0..)
        .zip(bands)
        .map(|(rank, (name, min))| {
            let require: Vec<Value> =
                min.iter().map(|it| json!({"measure": measure, "min": it})).collect();
            json!({"id": format!("r{rank}"), "name": {"en": name}, "require": require})
        })
        .collect();
    json!({"id": id, "at": at, "mode": "cumulative", "empty": "fail", "rungs": rungs})
}

/// A review of a framework with some answers.
pub(crate) struct TestReview {
    pub(crate) framework: Framework,
    pub(crate) inputs: ScoringInputs,
}

impl TestReview {
    pub(crate) fn new(framework: Framework) -> Self {
        Self { framework, inputs: ScoringInputs::new("2026-11-21".parse().unwrap()) }
    }

    /// Answers a question as the first respondent. `value` is a number, an option, or null for no
    /// answer.
    pub(crate) fn answer(&mut self, question: &str, value: &Value) {
        self.answer_as(question, 1, value);
    }

    /// Answers a question as one of several respondents, who are numbered.
    pub(crate) fn answer_as(&mut self, question: &str, person: u8, value: &Value) {
        if let Some(value) = parse_answer(value) {
            self.insert_answer(question, person, Answer::new(value));
        }
    }

    pub(crate) fn insert_answer(&mut self, question: &str, person: u8, answer: Answer) {
        let question = question.parse().unwrap();
        self.framework.check_answer(&question, &answer).unwrap();
        let person = MemberId::from_bytes([person; 16]);
        self.inputs.answers_mut(question).insert(person, answer.into());
    }

    pub(crate) fn outcome(&self) -> ReviewOutcome {
        score_review(&self.framework, &self.inputs)
    }
}

/// Converts a number, the id of an option, or `"NA"` to an answer. Null and empty texts are none.
pub(crate) fn parse_answer(value: &Value) -> Option<AnswerValue> {
    let option = match value {
        Value::Number(_) => parse_number(value).to_string(),
        Value::String(text) if text == "NA" || text == "not_applicable" => {
            return Some(AnswerValue::NotApplicable { reason: "it does not apply".to_owned() });
        }
        Value::String(text) if !text.is_empty() => text.clone(),
        Value::Null | Value::Bool(_) | Value::String(_) | Value::Array(_) | Value::Object(_) => {
            return None;
        }
    };
    Some(AnswerValue::Option(option.parse().unwrap()))
}

/// Returns the value of a measure at a node. An empty id means the whole framework.
pub(crate) fn measure_value(outcome: &ReviewOutcome, measure: &str, node: &str) -> Option<Exact> {
    let found = outcome
        .measures
        .iter()
        .find(|it| it.measure.as_str() == measure && is_at(it.node.as_ref(), node));
    found.unwrap().value.clone()
}

/// Returns the name of the rung that a ladder reached at a node. An empty id means the whole
/// framework.
pub(crate) fn reached_rung<'a>(
    outcome: &'a ReviewOutcome,
    ladder: &str,
    node: &str,
) -> Option<&'a str> {
    let found = outcome
        .ladders
        .iter()
        .find(|it| it.ladder.as_str() == ladder && is_at(it.node.as_ref(), node));
    found.unwrap().reached.as_ref().map(|it| it.name.as_str())
}

/// Returns whether `place`, where a rule was computed, is this node. An empty id means the whole
/// framework.
fn is_at(place: Option<&NodeId>, node: &str) -> bool {
    place.map_or("", |it| it.as_str()) == node
}

/// Numbers of questions by their answer. Those that don't apply aren't counted.
#[derive(Default)]
pub(crate) struct QuestionCounts {
    pub(crate) met: usize,
    pub(crate) unmet: usize,
    pub(crate) unanswered: usize,
}

pub(crate) fn count_questions(outcome: &ReviewOutcome) -> QuestionCounts {
    let mut counts = QuestionCounts::default();
    for it in outcome.questions.values() {
        match it.value {
            QuestionValue::Value { met: Some(true), .. } => counts.met += 1,
            QuestionValue::Value { met: Some(false), .. } => counts.unmet += 1,
            QuestionValue::Blank => counts.unanswered += 1,
            QuestionValue::Value { met: None, .. } | QuestionValue::NotApplicable => {}
        }
    }
    counts
}
