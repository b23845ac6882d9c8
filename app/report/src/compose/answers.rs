//! Disagreements, agreed answers, all answers and all comments.

use muster_model::{
    answer::{AnswerBasis, AnswerValue},
    edit::Decision,
};
use muster_view::{
    charts::heatmap::{self, HeatmapCell},
    text::{i18n::tr, labels, recording},
};

use super::{
    RecordFacts, cells, columns, name_or_somebody, question_title, summary::explain_hidden_answers,
    table,
};
use crate::{
    document::{Block, CardAnswer, CellAlign, QuestionCard, ScalePosition},
    facts::ValueState,
    record::{
        AgreedAnswer, AnswerSpread, LateAnswer, QuestionFacts, RespondentAnswer, StatedAnswer,
    },
};

/// Maximum number of people in a heat map, so that it fits on a page.
const MAX_PEOPLE: usize = 9;
/// Maximum number of questions in a table or heat map.
const MAX_ROWS: usize = 20;

/// Composes the section about disagreements, with the most important ones first.
pub(super) fn compose_disagreement(record: &RecordFacts) -> Vec<Block> {
    if record.report.review.hides_answers {
        return vec![Block::Note(explain_hidden_answers())];
    }
    let all = questions_to_discuss(record);
    if all.is_empty() {
        return Vec::new();
    }
    let mut out = vec![Block::Text(tr!("reports-to-discuss", n = all.len()))];
    out.extend(record.leanings.iter().cloned().map(Block::Text));
    if all.len() > MAX_ROWS {
        out.push(Block::Text(tr!("reports-to-discuss-first", most = MAX_ROWS, n = all.len())));
    }
    let header = columns(&[
        (tr!("reports-question"), 52, CellAlign::Start),
        (tr!("reports-people"), 10, CellAlign::End),
        (tr!("reports-median"), 10, CellAlign::End),
        (tr!("reports-from-to"), 12, CellAlign::End),
        (tr!("reports-why"), 30, CellAlign::Start),
    ]);
    out.push(table(
        tr!("reports-to-discuss-table"),
        header,
        all.iter().take(MAX_ROWS).map(|it| cells(describe_disagreement(it))).collect(),
    ));
    out.extend(heat_map(&all));
    out
}

/// Returns the questions that the group should discuss, the most important one first.
pub(super) fn questions_to_discuss(record: &RecordFacts) -> Vec<&QuestionFacts> {
    let mut all: Vec<(usize, &QuestionFacts)> = record
        .questions
        .iter()
        .filter_map(|it| {
            let spread = it.disagreement.as_ref()?;
            needs_discussion(spread).then_some((spread.discussion_rank, it))
        })
        .collect();
    all.sort_by_key(|(rank, _)| *rank);
    all.into_iter().map(|(_, question)| question).collect()
}

fn needs_discussion(spread: &AnswerSpread) -> bool {
    spread.splits_tier
        || spread.unsure + spread.not_applicable > 0
        || spread.range.as_ref().is_some_and(|(low, high)| low != high)
}

/// Returns title, number of people, median, range and reasons of a disagreement, for the columns of a table.
pub(super) fn describe_disagreement(question: &QuestionFacts) -> [String; 5] {
    let Some(spread) = &question.disagreement else { return Default::default() };
    let range = spread.range.as_ref().map_or_else(
        || "–".to_owned(),
        |(low, high)| format!("{}–{}", labels::format_figure(low), labels::format_figure(high)),
    );
    let mut why = Vec::new();
    if spread.splits_tier {
        why.push(tr!("reports-splits").to_owned());
    }
    if spread.unsure > 0 {
        why.push(tr!("reports-unsure", n = spread.unsure));
    }
    if spread.not_applicable > 0 {
        why.push(tr!("reports-not-applicable", n = spread.not_applicable));
    }
    if let Some(agreed) = question.agreed.iter().find(|it| it.counts) {
        let outcome = match agreed.value {
            Some(_) => tr!("reports-settled"),
            None => tr!("reports-left-open"),
        };
        why.push(outcome.to_owned());
    }
    [
        question_title(question),
        spread.n.to_string(),
        spread.median.as_ref().map_or_else(|| "–".to_owned(), labels::format_figure),
        range,
        labels::capitalize(&why.join("; ")),
    ]
}

/// Returns a heat map of the answers to these questions, with heading and legend; nothing if there are too many people
/// for the width of a page.
fn heat_map(all: &[&QuestionFacts]) -> Vec<Block> {
    let mut people: Vec<&str> = Vec::new();
    for answer in all.iter().flat_map(|it| &it.answers) {
        if !people.contains(&answer.by.as_str()) {
            people.push(&answer.by);
        }
    }
    if people.is_empty() || people.len() > MAX_PEOPLE {
        return Vec::new();
    }
    let columns: Vec<String> = people.iter().map(|it| initials(it)).collect();
    let row = |it: &&QuestionFacts| {
        let cell = |name: &&str| heatmap_cell(it, it.answers.iter().find(|it| it.by == **name));
        heatmap::HeatmapRow { title: question_title(it), cells: people.iter().map(cell).collect() }
    };
    let levels = all.iter().map(|it| it.levels).max().unwrap_or(0);
    let rows: Vec<heatmap::HeatmapRow> =
        all.iter().filter(|it| it.levels > 0).take(MAX_ROWS).map(row).collect();
    let legend: Vec<String> =
        people.iter().zip(&columns).map(|(name, short)| format!("{short} {name}")).collect();
    vec![
        Block::Heading(tr!("reports-who-said").to_owned()),
        Block::Chart(heatmap::draw_heatmap(tr!("reports-who-said"), &columns, &rows, levels)),
        Block::Text(tr!("reports-map-legend", people = legend.join(", "))),
    ]
}

fn heatmap_cell(question: &QuestionFacts, answer: Option<&RespondentAnswer>) -> HeatmapCell {
    let Some(stated) = answer.and_then(|it| it.counted.as_ref()) else {
        return HeatmapCell::Empty;
    };
    if let (Some(position), Some(number)) = (question.position_of(stated.level), stated.level) {
        return HeatmapCell::Level { step: position.index, number: number.to_string() };
    }
    match &stated.value {
        AnswerValue::NotApplicable { .. } => {
            HeatmapCell::Sign { sign: "N", description: tr!("reports-na") }
        }
        AnswerValue::DontKnow => {
            HeatmapCell::Sign { sign: "?", description: tr!("words-dont-know") }
        }
        AnswerValue::Option(_) | AnswerValue::Text(_) | AnswerValue::Number(_) => {
            HeatmapCell::Empty
        }
    }
}

/// Returns the initials of the first and the last name.
fn initials(name: &str) -> String {
    let mut all = name.split_whitespace().filter_map(|it| it.chars().next());
    let (first, last) = (all.next(), all.next_back());
    first.into_iter().chain(last).flat_map(char::to_uppercase).collect()
}

/// Composes the section about agreed answers, including dissent.
pub(super) fn compose_agreed(record: &RecordFacts) -> Vec<Block> {
    let with_agreement = record.questions.iter().filter(|it| !it.agreed.is_empty());
    let mut out: Vec<Block> =
        with_agreement.map(|it| Block::Card(agreed_card(record, it))).collect();
    if !record.late_decisions.is_empty() {
        out.push(Block::Heading(tr!("reports-late-decisions").to_owned()));
        out.push(Block::List(record.late_decisions.clone()));
    }
    out
}

fn agreed_card(record: &RecordFacts, question: &QuestionFacts) -> QuestionCard {
    let first = question.agreed.first();
    let answer = question.agreed.iter().map(|agreed| CardAnswer {
        who: describe_decision(agreed.decision).to_owned(),
        people: 0,
        text: match &agreed.value {
            Some(_) => agreed.text.clone(),
            None => tr!("reports-nothing-agreed").to_owned(),
        },
        position: question.position_of(agreed.level),
        level: agreed.level,
        details: agreed_details(agreed, question.agreed.len()),
    });
    QuestionCard {
        title: question_title(question),
        outcome: first.map_or_else(String::new, |agreed| labels::capitalize(&agreed.text)),
        position: first
            .and_then(|agreed| question.position_of(agreed.level))
            .or_else(|| reached_level(record, question)),
        answers: answer.collect(),
    }
}

/// Describes an agreed answer: reason, dissent and origin. `agreed_count` is the number of agreed answers to its
/// question; more than one means that they conflict.
fn agreed_details(agreed: &AgreedAnswer, agreed_count: usize) -> Vec<String> {
    let mut out = Vec::new();
    if !agreed.reason.is_empty() {
        out.push(tr!("reports-agreed-reason", text = &agreed.reason));
    }
    for (name, text) in &agreed.dissent {
        out.push(if text.is_empty() {
            tr!("agree-dissent-of", who = name)
        } else {
            tr!("reports-dissent", name = name, text = text)
        });
    }
    let at = labels::format_moment(agreed.at);
    out.push(tr!("reports-recorded-at", name = name_or_somebody(&agreed.by), at = at));
    out.extend(describe_based_on(agreed));
    if agreed_count > 1 && agreed.counts {
        out.push(tr!("reports-conflict-this-counts", n = agreed_count));
    } else if agreed_count > 1 {
        out.push(tr!("reports-conflict-other-counts", n = agreed_count));
    }
    out
}

/// Lists the answers that the agreed answer was based on, and those that have changed since.
fn describe_based_on(agreed: &AgreedAnswer) -> Vec<String> {
    let based_on: Vec<&str> = agreed.based_on.iter().map(|it| it.by.as_str()).collect();
    let changed: Vec<&str> = agreed.changed_since.iter().map(String::as_str).collect();
    let mut out = Vec::new();
    if !based_on.is_empty() {
        out.push(tr!("reports-based-on", names = labels::join_names(&based_on)));
    }
    if !changed.is_empty() {
        out.push(tr!("reports-answers-changed", names = labels::join_names(&changed)));
    }
    out
}

fn describe_decision(decision: Decision) -> &'static str {
    match decision {
        Decision::Agreed => tr!("reports-decision-agreed"),
        Decision::Majority => tr!("reports-decision-majority"),
        Decision::Facilitator => tr!("reports-decision-facilitator"),
        Decision::LeftOpen => tr!("reports-decision-left-open"),
    }
}

/// Composes the section with every answer to every question, by dimension.
pub(super) fn compose_answers(record: &RecordFacts) -> Vec<Block> {
    let mut out = Vec::new();
    if record.report.review.hides_answers {
        out.push(Block::Note(explain_hidden_answers()));
    }
    let sealed = record.people.iter().filter(|it| it.sealed).count();
    if record.report.review.sealed && !record.report.review.hides_answers {
        out.push(Block::Note(tr!("reports-sealed", n = sealed.max(1))));
    }
    let mut dimension = None;
    let mut unanswered: Vec<String> = Vec::new();
    for it in &record.questions {
        if dimension != Some(&it.dimension) {
            push_unanswered(&mut out, &mut unanswered);
            // Questions that the framework no longer asks have no dimension.
            let is_dropped = it.dimension.is_empty();
            let title = if is_dropped { tr!("reports-no-longer") } else { &it.dimension };
            out.push(Block::Heading(title.to_owned()));
            dimension = Some(&it.dimension);
        }
        if it.answers.is_empty() {
            unanswered.push(question_title(it));
        } else {
            out.push(Block::Card(question_card(record, it)));
        }
    }
    push_unanswered(&mut out, &mut unanswered);
    out
}

/// Moves the collected titles of unanswered questions into a list at the end of their dimension.
fn push_unanswered(out: &mut Vec<Block>, unanswered: &mut Vec<String>) {
    if !unanswered.is_empty() {
        out.push(Block::Text(tr!("reports-unanswered", n = unanswered.len())));
        out.push(Block::List(std::mem::take(unanswered)));
    }
}

fn question_card(record: &RecordFacts, question: &QuestionFacts) -> QuestionCard {
    QuestionCard {
        title: question_title(question),
        outcome: outcome(record, question),
        position: reached_level(record, question),
        answers: group_answers(question, |answer| card_answer(question, answer)),
    }
}

/// Describes the value of a question and its origin.
fn outcome(record: &RecordFacts, question: &QuestionFacts) -> String {
    let number = |value| {
        labels::format_figure(&record.report.full_framework.as_level_number(&question.id, value))
    };
    let value = match question.state {
        ValueState::Value => question.value.as_ref().map(number).unwrap_or_default(),
        ValueState::NotApplicable => tr!("reports-does-not-apply").to_owned(),
        ValueState::Blank | ValueState::NotScored => String::new(),
    };
    let parts = [value.as_str(), question.explanation.as_str()];
    let parts: Vec<&str> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    parts.join(", ")
}

/// Describes each answer by `describe`. People with equal answers and details share a line. Answers without a level
/// come last.
fn group_answers(
    question: &QuestionFacts,
    describe: impl Fn(&RespondentAnswer) -> CardAnswer,
) -> Vec<CardAnswer> {
    let mut groups: Vec<(Vec<&str>, CardAnswer)> = Vec::new();
    for respondent_answer in &question.answers {
        let answer = describe(respondent_answer);
        let same = groups
            .iter_mut()
            .find(|(_, it)| it.text == answer.text && it.details == answer.details);
        match same {
            Some((names, group)) => {
                names.push(&respondent_answer.by);
                group.people += 1;
            }
            None => groups.push((vec![&respondent_answer.by], answer)),
        }
    }
    let mut all: Vec<CardAnswer> = groups
        .into_iter()
        .map(|(names, answer)| CardAnswer { who: labels::join_names(&names), ..answer })
        .collect();
    all.sort_by_key(|it| (it.position.is_none(), it.position));
    all
}

/// Describes one person's answer to `question`. Their name is added when equal answers are grouped.
fn card_answer(question: &QuestionFacts, answer: &RespondentAnswer) -> CardAnswer {
    let stated = answer.counted.as_ref();
    let mut details = stated.map(answer_details).unwrap_or_default();
    match &answer.late {
        Some(LateAnswer::Changed(late)) => {
            details.push(tr!("reports-late", what = describe_answer(late)));
        }
        Some(LateAnswer::TakenBack) => {
            details.push(tr!("reports-late-back").to_owned());
        }
        None => {}
    }
    for other in &answer.conflicting_values {
        let text =
            other.as_ref().map_or_else(|| tr!("words-taken-back").to_owned(), describe_answer);
        details.push(tr!("reports-conflicting-answer", what = text));
    }
    let level = stated.and_then(|it| it.level);
    CardAnswer {
        who: String::new(),
        people: 1,
        text: stated.map_or_else(|| tr!("reports-no-answer").to_owned(), |it| it.text.clone()),
        position: question.position_of(level),
        level,
        details,
    }
}

/// Returns the note of an answer, then a line with its origin, basis and evidence.
fn answer_details(answer: &StatedAnswer) -> Vec<String> {
    let mut origin = Vec::new();
    if let Some(recording) = &answer.recording {
        let text = recording::describe(recording.route, &recording.by, recording.date);
        origin.push(labels::capitalize(&text));
        let change = recording.changed_by.as_deref().map(recording::describe_change);
        origin.extend(change.as_deref().map(labels::capitalize));
    }
    origin.extend(answer.marked_device.as_deref().map(labels::capitalize));
    if answer.basis != AnswerBasis::Claimed {
        origin.push(labels::capitalize(&labels::describe_basis(answer.basis, &answer.evidence)));
    }
    if !answer.evidence.is_empty() {
        origin.push(tr!("reports-evidence", list = answer.evidence.join(" · ")));
    }
    let details = [answer.note.clone(), origin.join(". ")];
    details.into_iter().filter(|it| !it.is_empty()).collect()
}

fn describe_answer(it: &StatedAnswer) -> String {
    let mut all = vec![it.text.clone()];
    all.extend(answer_details(it));
    all.join(". ")
}

/// Composes the section with the comments.
pub(super) fn compose_comments(record: &RecordFacts) -> Vec<Block> {
    let header = columns(&[
        (tr!("reports-question"), 36, CellAlign::Start),
        (tr!("reports-who"), 16, CellAlign::Start),
        (tr!("reports-when"), 18, CellAlign::Start),
        (tr!("reports-comment"), 50, CellAlign::Start),
    ]);
    let mut rows = Vec::new();
    for it in &record.questions {
        for comment in &it.comments {
            let at = labels::format_moment(comment.at);
            let by = name_or_somebody(&comment.by).to_owned();
            rows.push(cells([question_title(it), by, at, comment.text.clone()]));
        }
    }
    if rows.is_empty() { Vec::new() } else { vec![table("", header, rows)] }
}

/// Returns the position of the level that a question has reached.
fn reached_level(record: &RecordFacts, question: &QuestionFacts) -> Option<ScalePosition> {
    let (framework, id) = (&record.report.full_framework, &question.id);
    let (node, option) = (framework.node(id)?, record.result.as_ref()?.questions.get(id)?.option?);
    let level = framework.scale_of(node)?.options.get(option)?;
    let (index, count) = labels::level_at(framework, node, &level.id)?;
    Some(ScalePosition { index, count })
}
