//! Checks the scores and compliance results that CISO Assistant computes from items and
//! questionnaires.
//!
//! One shortened case of each list:
//!
//! ```text
//! aggregate_cases           {"input": {"tree": "T1", "scale": [0, 100], "answers": {"A1": 80, "A2": 60, "B1": 40},
//!                                      "options": {"method": "average"}}, "expected": {"score": 60}}
//!                           with "trees": {"T1": {"A": ["A1", "A2"], "B": ["B1"]}} in the same file
//! questionnaire_cases       {"input": {"questions": [{"weight": 1, "chosen": [{"score": 10, "result": "compliant"}]}]},
//!                            "expected": {"score": 10, "result": "compliant"}}
//! result_aggregation_cases  {"input": ["non_compliant", "compliant"], "expected": "partially_compliant"}
//! result_parse_cases        {"input": "true", "expected": "compliant"}
//! visibility_cases          {"input": {"depends_on": {"answers": ["A", "B"], "condition": "all"},
//!                                      "dependency_answer": ["A", "B"]}, "expected": true}
//! outcome_cases             {"input": {"rules": [["high", "score_sum >= 150"], ["low", "true"]], "scores": [80, 80]},
//!                            "expected": ["high", "low"]}
//! ```

use std::collections::{BTreeMap, BTreeSet};

use muster_base::exact::Exact;
use muster_scoring::{
    answer::Answer,
    framework::Framework,
    score::{QuestionOutcome, QuestionValue, explanation::ValueSource},
};
use serde_json::{Map, Value, json};

use crate::{
    test_review::{
        TestReview, build_framework, check_measure, check_text, group, number_scale, parse_answer,
        parse_number, question, range_scale, reached_rung,
    },
    vectors::{Tally, read_vectors},
};

#[test]
fn scores_and_results_are_those_of_ciso_assistant() {
    let file = &read_vectors("ciso_assistant");
    let mut tally = Tally::new(file);
    tally.run_cases("aggregate_cases", |case| check_score(file, case));
    tally.run_cases("questionnaire_cases", check_questionnaire);
    tally.run_cases("result_aggregation_cases", |case| {
        let results = case["input"].as_array().unwrap();
        let combined = combined_result(&review_of_results(results));
        check_text("result", combined.as_deref(), &case["expected"])
    });
    tally.run_cases("result_parse_cases", check_parsed_result);
    tally.run_cases("visibility_cases", check_visibility);
    tally.run_cases("outcome_cases", check_outcomes);
    tally.finish();
}

/// A test case of `aggregate_cases`: scores of the items in a tree, and how they are combined.
///
/// Its framework has one question for the score of each item, and one for the score of its
/// documentation.
struct ScoreCase<'a> {
    /// Groups by name. Each contains further groups by name, or a list of items.
    tree: &'a Value,
    /// Weights by item; 1 if omitted.
    weights: &'a Value,
    /// Lowest and highest score.
    scale: &'a Value,
    /// `method`; `item_scales`, the ranges of items that differ from `scale`; and `na_as_target`,
    /// with which “not applicable” counts as the target of the item.
    options: &'a Value,
    /// Scores by item: a number, `null` or `"NA"`.
    answers: &'a Map<String, Value>,
    /// Scores of the documentation by item, if it is scored at all.
    documentation: Option<&'a Map<String, Value>>,
    /// Target of every item.
    target: Option<Exact>,
}

impl<'a> ScoreCase<'a> {
    fn read(file: &'a Value, input: &'a Value) -> Self {
        let name = input["tree"].as_str().unwrap();
        let options = &input["options"];
        Self {
            tree: &file["trees"][name],
            weights: &file["weights"][name],
            scale: &input["scale"],
            options,
            answers: input["answers"].as_object().unwrap(),
            documentation: options["documentation"].as_object(),
            target: Some(&options["target"]).filter(|it| it.is_number()).map(parse_number),
        }
    }

    /// Builds the framework, with the measures `score`, `documentation` and `maturity`. The last
    /// two exist only if the documentation is scored; `maturity` is the mean of the others.
    fn build_framework(&self) -> Framework {
        let mut measures = self.measures("score");
        if self.documentation.is_some() {
            measures.extend(self.measures("documentation"));
            measures.push(
                json!({"id": "maturity", "at": "root", "of": ["score", "documentation"], "op": "mean",
                "blank": "block", "na": "exclude", "round": {"digits": 1, "mode": "trunc"}}),
            );
        }
        build_framework(
            json!({"nodes": self.nodes(self.tree), "scales": self.scales(), "measures": measures}),
        )
    }

    fn nodes(&self, tree: &Value) -> Vec<Value> {
        match tree {
            Value::Object(map) => {
                let groups = map.iter().map(|(id, below)| group(id, "group", self.nodes(below)));
                groups.collect()
            }
            Value::Array(items) => {
                items.iter().flat_map(|it| self.item_questions(it.as_str().unwrap())).collect()
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Vec::new(),
        }
    }

    /// Builds the questions for the score of an item and for that of its documentation.
    fn item_questions(&self, id: &str) -> [Value; 2] {
        let weight = self.weights.get(id).map_or_else(|| "1".to_owned(), Value::to_string);
        let scale = if self.options["item_scales"].get(id).is_some() { id } else { "all" };
        let build = |id: &str, tag: &str| {
            question(id, scale, json!({"kind": "item", "weight": weight, "tags": [tag]}))
        };
        [build(id, "score"), build(&format!("{id} documentation"), "documentation")]
    }

    /// Returns the scales. Their options are the scores that occur in the case.
    fn scales(&self) -> BTreeMap<String, Value> {
        let documentation = self.documentation.into_iter().flat_map(Map::values);
        let scores = self.answers.values().chain(documentation).filter(|it| it.is_number());
        let scores: BTreeSet<Exact> = scores.map(parse_number).chain(self.target.clone()).collect();
        let scale_within = |range: &Value| {
            let low = parse_number(&range[0]);
            let high = parse_number(&range[1]);
            let fits = scores.iter().filter(|it| **it >= low && **it <= high);
            range_scale(fits.cloned(), range)
        };
        let item_scales = self.options["item_scales"].as_object().into_iter().flatten();
        let item_scales = item_scales.map(|(id, range)| (id.clone(), scale_within(range)));
        item_scales.chain([("all".to_owned(), scale_within(self.scale))]).collect()
    }

    /// Returns the measures for questions with a tag, `score` or `documentation`, truncated to one
    /// digit. Missing scores are skipped, missing documentation counts as zero.
    fn measures(&self, tag: &str) -> Vec<Value> {
        let na = if self.options["na_as_target"] == json!(true) { "as_target" } else { "exclude" };
        let blank = if tag == "score" { json!("skip") } else { json!("worst") };
        let measure = |fields: Value| {
            let mut measure = json!({"weight": "item", "blank": blank, "na": na});
            measure.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
            measure
        };
        let round = json!({"digits": 1, "mode": "trunc"});
        match self.options["method"].as_str().unwrap() {
            "sum" => vec![measure(json!({"id": tag, "at": "root", "of": "items", "op": "sum",
                "where": {"tag": tag}, "round": round}))],
            "average" => {
                vec![measure(json!({"id": tag, "at": "root", "of": "items", "op": "mean",
                "where": {"tag": tag}, "normalise": true, "denormalise": true, "scale": "all", "round": round}))]
            }
            "average_of_averages" => {
                // The value of a group is the mean of the items or groups directly below it. The
                // overall score is the mean of all groups of one level, each with the same weight:
                // of the second level if there is one.
                let level = group_levels(self.tree).min(2);
                let groups = measure(
                    json!({"id": format!("{tag}-groups"), "at": "group", "of": "children", "op": "mean"}),
                );
                let overall = json!({"id": tag, "at": "root", "of": format!("{tag}-groups"), "select": {"depth": level},
                    "op": "mean", "blank": "skip", "na": "exclude", "round": round});
                vec![groups, overall]
            }
            other => panic!("unknown method {other}"),
        }
    }

    /// Returns the review with the answers and targets of the case.
    fn build_review(&self) -> TestReview {
        let mut review = TestReview::new(self.build_framework());
        for (id, value) in self.answers {
            review.answer(id, value);
            if let Some(target) = &self.target {
                let target = target.to_string().parse().unwrap();
                review.inputs.targets.insert(id.parse().unwrap(), target);
            }
        }
        for (id, value) in self.documentation.into_iter().flatten() {
            review.answer(&format!("{id} documentation"), value);
        }
        review
    }

    /// Returns the review in which every item has its highest score.
    fn build_best_review(&self) -> TestReview {
        let mut review = TestReview::new(self.build_framework());
        for id in self.answers.keys() {
            let range = self.options["item_scales"].get(id).unwrap_or(self.scale);
            review.answer(id, &range[1]);
        }
        review
    }
}

/// Returns the number of levels of groups in a tree.
fn group_levels(tree: &Value) -> u32 {
    tree.as_object().map_or(0, |map| 1 + map.values().map(group_levels).max().unwrap_or(0))
}

/// Checks the overall scores of a tree of items, those of its groups, and the highest score that it
/// can reach.
fn check_score(file: &Value, case: &Value) -> Result<(), String> {
    let score_case = ScoreCase::read(file, &case["input"]);
    let expected = &case["expected"];
    let outcome = score_case.build_review().outcome();
    for key in ["score", "documentation", "maturity"] {
        if let Some(expected) = expected.get(key) {
            check_measure(&outcome, key, "", expected)?;
        }
    }
    for (node, expected) in expected["nodes"].as_object().into_iter().flatten() {
        check_measure(&outcome, "score-groups", node, expected)?;
    }
    if let Some(highest) = expected.get("max") {
        check_measure(&score_case.build_best_review().outcome(), "score", "", highest)?;
    }
    Ok(())
}

/// Compliance results with their credit.
const RESULTS: [(&str, &str); 3] =
    [("non_compliant", "0"), ("partially_compliant", "0.5"), ("compliant", "1")];

/// Builds a review with the questions `q0`, `q1` …, which are answered with these compliance
/// results.
///
/// The overall result is a rung of the ladder `result`: “compliant” if all results are, “partially
/// compliant” if one is at least that, else “non-compliant”.
fn review_of_results(results: &[Value]) -> TestReview {
    let options: Vec<Value> = RESULTS
        .iter()
        .map(|(id, credit)| json!({"id": id, "credit": credit, "value": "0"}))
        .collect();
    let mut nodes: Vec<Value> =
        (0..results.len()).map(|it| question(&format!("q{it}"), "result", json!({}))).collect();
    if nodes.is_empty() {
        // A framework needs a question.
        nodes.push(question("unanswered", "result", json!({})));
    }
    let measure = |op: &str| json!({"id": op, "at": "root", "of": "items", "op": op, "field": "credit", "blank": "skip", "na": "exclude"});
    let result_rung =
        |id: &str, require: Value| json!({"id": id, "name": {"en": id}, "require": require});
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [group("all", "all", nodes)],
        "scales": {"result": {"options": options}},
        "measures": [measure("min"), measure("max")],
        "ladders": [{"id": "result", "at": "root", "mode": "cumulative", "rungs": [
            result_rung("non_compliant", json!([{"measure": "min", "min": 0}])),
            result_rung("partially_compliant", json!([{"measure": "max", "min": "0.5"}])),
            result_rung("compliant", json!([{"measure": "min", "min": 1}])),
        ]}],
    })));
    for (index, result) in results.iter().enumerate() {
        review.answer(&format!("q{index}"), result);
    }
    review
}

/// Returns the overall result of a review that [`review_of_results`] built.
fn combined_result(review: &TestReview) -> Option<String> {
    let outcome = review.outcome();
    let is_not_applicable = |it: &QuestionOutcome| it.value == QuestionValue::NotApplicable;
    if outcome.questions.values().all(is_not_applicable) {
        return Some("not_applicable".to_owned());
    }
    reached_rung(&outcome, "result", "").map(str::to_owned)
}

/// Checks that a text such as `true` or `Compliant` is read as a compliance result, and any other
/// text as none.
fn check_parsed_result(case: &Value) -> Result<(), String> {
    let text = case["input"].as_str().unwrap().to_lowercase();
    let result = match text.as_str() {
        "1" | "true" => "compliant",
        "0" | "false" => "non_compliant",
        other => other,
    };
    // An answer is only valid if it is an option of the scale.
    let framework = review_of_results(&[Value::Null]).framework;
    let answer = parse_answer(&json!(result)).map(Answer::new);
    let question = "q0".parse().unwrap();
    let is_valid = answer.is_some_and(|it| framework.check_answer(&question, &it).is_ok());
    check_text("result", is_valid.then_some(result), &case["expected"])
}

/// Checks the score and result of a questionnaire, in which every chosen answer has a score and a
/// result.
fn check_questionnaire(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let expected = &case["expected"];
    let questions = input["questions"].as_array().unwrap();
    let of_chosen_answers = |key: &str| -> Vec<Value> {
        questions.iter().map(|it| it["chosen"][0][key].clone()).collect()
    };
    if let Some(expected) = expected.get("score") {
        let weights: Vec<&Value> = questions.iter().map(|it| &it["weight"]).collect();
        let highest = input.get("scale").map(|range| parse_number(&range[1]));
        let review = review_of_scores(&of_chosen_answers("score"), &weights, highest.as_ref());
        check_measure(&review.outcome(), "score", "", expected)?;
    }
    if let Some(expected) = expected.get("result") {
        let result = combined_result(&review_of_results(&of_chosen_answers("result")));
        check_text("result", Some(result.as_deref().unwrap_or("not_assessed")), expected)?;
    }
    Ok(())
}

/// Builds a review with a question for each of these scores; null means that it isn't answered. The
/// measure `score` is their weighted mean, in which each score counts as `highest` at most.
fn review_of_scores(scores: &[Value], weights: &[&Value], highest: Option<&Exact>) -> TestReview {
    let nodes = (0..).zip(weights).map(|(index, weight): (usize, _)| {
        question(&format!("q{index}"), "score", json!({"weight": weight}))
    });
    let numbers = scores.iter().filter(|it| it.is_number()).map(parse_number);
    let mut measure = json!({"id": "score", "at": "root", "of": "items", "op": "mean", "weight": "item",
        "blank": "skip", "na": "exclude"});
    if let Some(highest) = highest {
        measure["cap"] = json!(highest.to_string());
    }
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [group("all", "all", nodes)],
        "scales": {"score": number_scale(numbers.chain([Exact::zero()]))},
        "measures": [measure],
    })));
    for (index, score) in scores.iter().enumerate() {
        review.answer(&format!("q{index}"), score);
    }
    review
}

/// Checks whether a question is asked if it depends on which answers were given to another,
/// multiple-choice question.
///
/// In Muster, a respondent chooses only one option, so the condition of the dependent question,
/// `target`, is imitated:
/// - “All of A and B” becomes a chain of yes-or-no questions: B is asked if A is “yes”, and
///   `target` if B is “yes”.
/// - “Any of A and B” depends on the question `choice`, where a different respondent gives each of
///   the answers.
/// - An unknown condition depends on the question `never`, which isn't answered.
fn check_visibility(case: &Value) -> Result<(), String> {
    let rule = &case["input"]["depends_on"];
    let texts = |list: &Value| -> Vec<String> {
        list.as_array().unwrap().iter().map(|it| it.as_str().unwrap().to_owned()).collect()
    };
    let needed = texts(&rule["answers"]);
    let given = texts(&case["input"]["dependency_answer"]);
    let depends_on = |node: &str, options: Value| json!({"kind": "all", "depends_on": {"node": node, "options": options}});
    let mut nodes: Vec<Value> = Vec::new();
    // Fields of the next question in the chain. The first one depends on nothing.
    let mut next_fields = json!({"kind": "all"});
    for name in &needed {
        nodes.push(question(name, "yes-no", next_fields));
        next_fields = depends_on(name, json!(["yes"]));
    }
    let all: BTreeSet<&String> = needed.iter().chain(&given).collect();
    let options: Vec<Value> = all.iter().map(|it| json!({"id": it})).collect();
    nodes.push(question("choice", "choices", json!({"kind": "all"})));
    nodes.push(question("never", "yes-no", json!({"kind": "all"})));
    let target_fields = match rule["condition"].as_str() {
        Some("all") => next_fields,
        Some("any") => depends_on("choice", json!(needed)),
        Some(_) | None => depends_on("never", json!(["yes"])),
    };
    nodes.push(question("target", "yes-no", target_fields));
    let mut review = TestReview::new(build_framework(json!({
        "nodes": nodes,
        "scales": {"yes-no": {"options": [{"id": "no"}, {"id": "yes"}]}, "choices": {"options": options}},
    })));
    for (person, value) in (1..).zip(&given) {
        review.answer_as("choice", person, &json!(value));
        if needed.contains(value) {
            review.answer(value, &json!("yes"));
        }
    }
    let outcome = review.outcome();
    let source = outcome.questions[&"target".parse().unwrap()].how.source;
    let is_asked = !matches!(source, ValueSource::NotAsked | ValueSource::NotYetAsked);
    if Some(is_asked) == case["expected"].as_bool() { Ok(()) } else { Err(format!("{source:?}")) }
}

/// Checks the outcomes that apply to a sum of scores. Each rule has a name and a condition:
/// `score_sum >= 5`, or `true`.
fn check_outcomes(case: &Value) -> Result<(), String> {
    let input = &case["input"];
    let rungs: Vec<Value> = input["rules"]
        .as_array()
        .unwrap()
        .iter()
        .map(|rule| {
            let name = rule[0].as_str().unwrap();
            let condition = rule[1].as_str().unwrap();
            // The condition `true` has no limit, and becomes a rung without conditions.
            let limit = condition.strip_prefix("score_sum >= ");
            let require: Vec<Value> =
                limit.iter().map(|it| json!({"measure": "sum", "min": it})).collect();
            json!({"id": name, "name": {"en": name}, "require": require})
        })
        .collect();
    let scores = input["scores"].as_array().unwrap();
    let nodes = (0..scores.len()).map(|it| question(&format!("q{it}"), "score", json!({})));
    let mut review = TestReview::new(build_framework(json!({
        "nodes": [group("all", "all", nodes)],
        "scales": {"score": number_scale(scores.iter().map(parse_number))},
        "measures": [{"id": "sum", "at": "root", "of": "items", "op": "sum", "blank": "skip", "na": "exclude"}],
        "ladders": [{"id": "outcome", "at": "root", "mode": "highest", "empty": "fail", "rungs": rungs}],
    })));
    for (index, value) in scores.iter().enumerate() {
        review.answer(&format!("q{index}"), value);
    }
    let outcome = review.outcome();
    let holding = outcome.ladders[0].rungs.iter().filter(|it| it.holds == Some(true));
    let names: Vec<&str> = holding.map(|it| it.id.as_str()).collect();
    if json!(names) == case["expected"] { Ok(()) } else { Err(format!("{names:?}")) }
}
