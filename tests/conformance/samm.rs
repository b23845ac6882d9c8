//! Checks the scores of OWASP SAMM, versions 1.5 and 2.

use std::collections::BTreeMap;

use muster_scoring::{framework::Framework, score::ReviewOutcome};
use serde_json::{Value, json};

use crate::{
    test_review::{
        TestReview, build_framework, check_count, check_measure, group, measure_value,
        number_scale, parse_number, question,
    },
    vectors::{Tally, read_vectors},
};

/// A business function, such as “Governance”.
struct Function {
    name: String,
    practices: Vec<Practice>,
}

/// A security practice, such as “Strategy and Metrics” with the id `SM` (version 1.5) or `G-SM`
/// (version 2).
struct Practice {
    id: String,
    parts: Vec<Part>,
}

/// A part of a practice with its questions: a level such as `SM1` in version 1.5, and a stream such
/// as `G-SM-A` in version 2.
struct Part {
    id: String,
    questions: Vec<String>,
}

/// Rules in which the versions and programs differ.
struct Rules {
    /// Operator that combines the answers in a part.
    part_op: &'static str,
    /// Operator that combines the parts of a practice.
    practice_op: &'static str,
    /// Effect of an unanswered question on its part.
    blank: &'static str,
    /// Scores of the answers.
    values: [&'static str; 4],
}

/// Builds a framework with measures for parts, practices, functions and the whole.
fn samm_framework(functions: &[Function], rules: &Rules) -> Framework {
    let build_part = |part: &Part| {
        let questions = part.questions.iter().map(|it| question(it, "answer", json!({})));
        group(&part.id, "part", questions)
    };
    let build_practice = |practice: &Practice| {
        group(&practice.id, "practice", practice.parts.iter().map(build_part))
    };
    let build_function = |function: &Function| {
        group(&function.name, "function", function.practices.iter().map(build_practice))
    };
    let nodes: Vec<Value> = functions.iter().map(build_function).collect();
    let measure = |id: &str, at: &str, of: &str, op: &str, blank: &str| json!({"id": id, "at": at, "of": of, "op": op, "blank": blank});
    let mut scale = number_scale(rules.values.iter().map(|it| it.parse().unwrap()));
    scale["na"] = json!("deny");
    build_framework(json!({
        "nodes": nodes,
        "scales": {"answer": scale},
        "measures": [
            measure("part", "part", "items", rules.part_op, rules.blank),
            // `complete-practice` has no value if a part has no score. The measure `practice` then
            // uses the lowest possible score.
            measure("complete-practice", "practice", "part", rules.practice_op, "block"),
            measure("practice", "practice", "complete-practice", "sum", "worst"),
            measure("function", "function", "practice", "mean", "block"),
            measure("overall", "root", "function", "mean", "block"),
        ],
    }))
}

/// Checks the example in the spreadsheet of version 1.5. A case lists the answers of each level:
/// `{"SM1": [0.2, 1]}`.
#[test]
fn version_1_5_has_the_scores_of_its_worked_example() {
    let file = &read_vectors("samm_1");
    let mut tally = Tally::new(file);
    let rules = Rules {
        part_op: "mean",
        practice_op: "sum",
        blank: "worst",
        values: ["0", "0.2", "0.5", "1"],
    };
    tally.run_cases("cases", |case| {
        let functions = functions_of_v1(&file["functions"], &case["input"]);
        let mut review = TestReview::new(samm_framework(&functions, &rules));
        for part in functions.iter().flat_map(|it| &it.practices).flat_map(|it| &it.parts) {
            let answers = case["input"][&part.id].as_array().unwrap();
            for (question, answer) in part.questions.iter().zip(answers) {
                review.answer(question, answer);
            }
        }
        let outcome = review.outcome();
        for (measure, scores) in case["expected"].as_object().unwrap() {
            for (node, score) in scores.as_object().unwrap() {
                check_measure(&outcome, measure, node, score)?;
            }
        }
        Ok(())
    });
    tally.finish();
}

/// Returns the functions with their practices, the three levels of each, and a question for each of
/// the `answers`.
fn functions_of_v1(practices_by_function: &Value, answers: &Value) -> Vec<Function> {
    let build_level = |id: String| {
        let count = answers[&id].as_array().unwrap().len();
        Part { questions: (1..=count).map(|it| format!("{id}-{it}")).collect(), id }
    };
    let build_practice = |id: &Value| {
        let id = id.as_str().unwrap();
        let parts = (1..=3).map(|level| build_level(format!("{id}{level}"))).collect();
        Practice { id: id.to_owned(), parts }
    };
    let functions = practices_by_function.as_object().unwrap().iter();
    functions
        .map(|(name, practices)| Function {
            name: name.clone(),
            practices: practices.as_array().unwrap().iter().map(build_practice).collect(),
        })
        .collect()
}

/// Checks the results of version 2 by two programs: a toolbox, in which an unanswered question
/// counts as the worst answer, and a calculator, in which its practice has no score.
#[test]
fn version_2_has_the_scores_of_calculator_and_toolbox() {
    let file = &read_vectors("samm_2");
    let mut tally = Tally::new(file);
    let ids: Vec<&str> =
        file["question_order"].as_array().unwrap().iter().map(|it| it.as_str().unwrap()).collect();
    let functions = functions_of_v2(file["function_order"].as_array().unwrap(), &ids);
    let framework = |blank: &'static str| {
        let values = ["0", "0.25", "0.5", "1"];
        samm_framework(&functions, &Rules { part_op: "sum", practice_op: "mean", blank, values })
    };
    let toolbox = framework("worst");
    let calculator = framework("block");
    tally.run_cases("cases", |case| {
        let answers = case["input"]["answers"].as_array().unwrap();
        let score = |framework: &Framework| {
            let mut review = TestReview::new(framework.clone());
            for (id, value) in ids.iter().zip(answers) {
                review.answer(id, value);
            }
            review.outcome()
        };
        let expected = &case["expected"];
        let outcome = score(&calculator);
        check_scores(&functions, &outcome, expected)?;
        check_answer_counts(&functions, &outcome, answers, &expected["response_count"])?;
        let expected_toolbox = case.get("expected_toolbox").unwrap_or(expected);
        check_scores(&functions, &score(&toolbox), expected_toolbox)
    });
    tally.finish();
}

/// Number of questions in a stream of version 2. A practice has two streams.
const STREAM_QUESTIONS: usize = 3;
const PRACTICE_QUESTIONS: usize = 2 * STREAM_QUESTIONS;
/// Number of questions in a function of version 2, which has three practices.
const FUNCTION_QUESTIONS: usize = 3 * PRACTICE_QUESTIONS;

/// Returns the functions with their practices, streams and questions. A question has an id like
/// `G-SM-A-1`.
fn functions_of_v2(names: &[Value], question_ids: &[&str]) -> Vec<Function> {
    let build_stream = |ids: &[&str]| Part {
        // `G-SM-A`
        id: ids[0].rsplit_once('-').unwrap().0.to_owned(),
        questions: ids.iter().map(|it| (*it).to_owned()).collect(),
    };
    let build_practice = |ids: &[&str]| Practice {
        // `G-SM`
        id: ids[0].get(..4).unwrap().to_owned(),
        parts: ids.chunks(STREAM_QUESTIONS).map(build_stream).collect(),
    };
    let functions = names.iter().zip(question_ids.chunks(FUNCTION_QUESTIONS));
    functions
        .map(|(name, ids)| Function {
            name: name.as_str().unwrap().to_owned(),
            practices: ids.chunks(PRACTICE_QUESTIONS).map(build_practice).collect(),
        })
        .collect()
}

/// Compares the scores of practices, functions and the whole model.
fn check_scores(
    functions: &[Function],
    outcome: &ReviewOutcome,
    expected: &Value,
) -> Result<(), String> {
    let practices = functions.iter().flat_map(|it| &it.practices);
    for (practice, expected) in practices.zip(expected["practices"].as_array().unwrap()) {
        check_measure(outcome, "practice", &practice.id, expected)?;
    }
    for (function, expected) in functions.iter().zip(expected["functions"].as_array().unwrap()) {
        check_measure(outcome, "function", &function.name, expected)?;
    }
    check_measure(outcome, "overall", "", &expected["overall"])
}

/// Compares how often each answer was given, in practices that have a score.
fn check_answer_counts(
    functions: &[Function],
    outcome: &ReviewOutcome,
    answers: &[Value],
    expected: &Value,
) -> Result<(), String> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    let practices = functions.iter().flat_map(|it| &it.practices);
    for (practice, practice_answers) in practices.zip(answers.chunks(PRACTICE_QUESTIONS)) {
        if measure_value(outcome, "complete-practice", &practice.id).is_some() {
            for it in practice_answers {
                *counts.entry(parse_number(it).to_string()).or_default() += 1;
            }
        }
    }
    for (answer, expected) in expected.as_object().unwrap() {
        check_count(answer, counts.get(answer).copied().unwrap_or(0), expected)?;
    }
    Ok(())
}
