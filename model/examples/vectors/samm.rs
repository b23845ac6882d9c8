//! Checks the scores of OWASP SAMM, versions 1.5 and 2.

use std::collections::BTreeMap;

use muster_model::{framework::Framework, scoring::ReviewOutcome};
use serde_json::{Value, json};

use crate::{
    Source,
    test_review::{
        Tally, TestReview, build_framework, check_close, check_count, check_measure, group,
        measure_value, number_scale, parse_number, question,
    },
};

/// A business function, such as “Governance”.
struct Function {
    name: String,
    practices: Vec<Practice>,
}

/// A security practice, such as “Strategy and Metrics” with the id `SM` (version 1.5) or `G-SM` (version 2).
struct Practice {
    id: String,
    parts: Vec<Part>,
}

/// A part of a practice with its questions: a level such as `SM1` in version 1.5, and a stream such as `G-SM-A` in version
/// 2.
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
            // `complete-practice` has no value if a part has no score. The measure `practice` then uses the lowest
            // possible score.
            measure("complete-practice", "practice", "part", rules.practice_op, "block"),
            measure("practice", "practice", "complete-practice", "sum", "worst"),
            measure("function", "function", "practice", "mean", "block"),
            measure("overall", "root", "function", "mean", "block"),
        ],
    }))
}

/// Checks the example in the spreadsheet of version 1.5. Its questions have numbers, and name their level:
/// `{"n": 1, "level": "SM1", "value": 0.2}`.
pub(crate) fn check_v1(source: &Source<'_>, tally: &mut Tally) {
    let rules = Rules {
        part_op: "mean",
        practice_op: "sum",
        blank: "worst",
        values: ["0", "0.2", "0.5", "1"],
    };
    tally.run_cases(source.file, "cases", |case| {
        let (questions, expected) = (&case["input"]["questions"], &case["expected"]);
        let questions = questions.as_array().unwrap();
        let expected_practices = expected["practices"].as_array().unwrap();
        let functions = functions_of_v1(questions, expected_practices);
        let mut review = TestReview::new(samm_framework(&functions, &rules));
        for it in questions {
            review.answer(&format!("q{}", it["n"]), &it["value"]);
        }
        let outcome = review.outcome();
        let practices = functions.iter().flat_map(|it| &it.practices);
        for (practice, expected) in practices.zip(expected_practices) {
            check_measure(&outcome, "practice", &practice.id, &expected["score"])?;
            for (part, expected) in
                practice.parts.iter().zip(expected["levels"].as_array().unwrap())
            {
                check_measure(&outcome, "part", &part.id, expected)?;
            }
        }
        for it in expected["functions"].as_array().unwrap() {
            let name = it["function"].as_str().unwrap();
            check_measure(&outcome, "function", name, &it["score"])?;
        }
        Ok(())
    });
}

/// Returns the functions with their practices, levels and questions.
///
/// The questions don't name their function. The expected practices do, and are in the same order as the questions.
fn functions_of_v1(questions: &[Value], expected_practices: &[Value]) -> Vec<Function> {
    let mut practices: Vec<Practice> = Vec::new();
    for it in questions {
        let level = it["level"].as_str().unwrap();
        let practice = level.trim_end_matches(char::is_numeric);
        if practices.last().is_none_or(|it| it.id != practice) {
            practices.push(Practice { id: practice.to_owned(), parts: Vec::new() });
        }
        let parts = &mut practices.last_mut().unwrap().parts;
        if parts.last().is_none_or(|it| it.id != level) {
            parts.push(Part { id: level.to_owned(), questions: Vec::new() });
        }
        parts.last_mut().unwrap().questions.push(format!("q{}", it["n"]));
    }
    let mut functions: Vec<Function> = Vec::new();
    for (practice, expected) in practices.into_iter().zip(expected_practices) {
        let name = expected["function"].as_str().unwrap();
        if functions.last().is_none_or(|it| it.name != name) {
            functions.push(Function { name: name.to_owned(), practices: Vec::new() });
        }
        functions.last_mut().unwrap().practices.push(practice);
    }
    functions
}

/// Checks the results of version 2 by two programs: a toolbox, in which an unanswered question counts as the worst answer,
/// and a calculator, in which its practice has no score.
pub(crate) fn check_v2(source: &Source<'_>, tally: &mut Tally) {
    let file = source.file;
    let ids: Vec<&str> =
        file["question_order"].as_array().unwrap().iter().map(|it| it.as_str().unwrap()).collect();
    let functions = functions_of_v2(file["function_order"].as_array().unwrap(), &ids);
    let framework = |blank: &'static str| {
        let values = ["0", "0.25", "0.5", "1"];
        samm_framework(&functions, &Rules { part_op: "sum", practice_op: "mean", blank, values })
    };
    let (toolbox, calculator) = (framework("worst"), framework("block"));
    tally.run_cases(file, "cases", |case| {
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
        check_scores(file, &functions, &outcome, expected)?;
        check_answer_counts(&functions, &outcome, answers, &expected["response_count"])?;
        let expected_toolbox = case.get("expected_toolbox").unwrap_or(expected);
        check_scores(file, &functions, &score(&toolbox), expected_toolbox)
    });
    tally.note("one-unanswered: both answers are reproduced, a blank as the worst and a practice dropped for a blank");
}

/// Number of questions in a stream of version 2. A practice has two streams.
const STREAM_QUESTIONS: usize = 3;
const PRACTICE_QUESTIONS: usize = 2 * STREAM_QUESTIONS;
/// Number of questions in a function of version 2, which has three practices.
const FUNCTION_QUESTIONS: usize = 3 * PRACTICE_QUESTIONS;

/// Returns the functions with their practices, streams and questions. A question has an id like `G-SM-A-1`.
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
    file: &Value,
    functions: &[Function],
    outcome: &ReviewOutcome,
    expected: &Value,
) -> Result<(), String> {
    let check = |measure: &str, node: &str, expected: &Value| {
        let score = measure_value(outcome, measure, node);
        check_close(
            &format!("{measure} {node}"),
            score.as_ref(),
            expected,
            &parse_number(&file["tolerance"]),
        )
    };
    let practices = functions.iter().flat_map(|it| &it.practices);
    for (practice, expected) in practices.zip(expected["practices"].as_array().unwrap()) {
        check("practice", &practice.id, expected)?;
    }
    for (function, expected) in functions.iter().zip(expected["functions"].as_array().unwrap()) {
        check("function", &function.name, expected)?;
    }
    check("overall", "", &expected["overall"])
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
    for (answer, value) in
        [("No", "0"), ("Yes, for some", "0.25"), ("Yes, for most", "0.5"), ("Yes, for all", "1")]
    {
        check_count(answer, counts.get(value).copied().unwrap_or(0), &expected[answer])?;
    }
    Ok(())
}
