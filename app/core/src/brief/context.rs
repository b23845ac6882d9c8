//! The organisation beside others: published figures, the barriers that apply, and featured open
//! questions.

use std::collections::BTreeMap;

use muster_base::{exact::Exact, ids::NodeId};
use muster_model::snapshot::{Review, Workspace, visible::is_from_interview};
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::AnswerValue,
    framework::{Barrier, BenchmarkFigure, Framework, Node, OpenAnswerKind},
    score::{QuestionValue, ReviewOutcome},
};
use serde::Serialize;

use super::{BriefSource, ScoredReview};
use crate::{
    finding::levels,
    text::{i18n::tr, labels},
};

/// A barrier that applies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BarrierText {
    pub title: String,
    /// The questions that show it, each with its level.
    pub text: String,
    pub remedy: String,
    /// The most important of its questions, from which the remedy comes.
    #[serde(skip)]
    pub question: Option<NodeId>,
}

/// The answers to an open question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FeaturedAnswers {
    #[serde(skip)]
    pub question: NodeId,
    /// Short title of the question.
    pub title: String,
    /// The median with its unit and trend, if the question takes a number; otherwise empty.
    pub figure: String,
    /// The answers that a facilitator picked, in alphabetical order and without names.
    pub quotations: Vec<String>,
}

/// Published figures on one subject, beside the own answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PeerComparison {
    /// Short title of the question or dimension.
    pub subject: String,
    /// The own level or figure.
    pub own: String,
    /// Each figure with its meaning and the number of its source.
    pub figures: Vec<String>,
}

pub(super) fn applying_barriers(
    now: ScoredReview<'_>,
    ranked: &[QuestionStanding<'_>],
) -> Vec<BarrierText> {
    let applying = now.framework.pack().barriers.iter().filter(|it| it.applies_to(now.outcome));
    let localized = |text| now.framework.localized(text).to_owned();
    let low_subjects = |barrier: &Barrier| {
        let low =
            ranked.iter().filter(|it| it.is_low() && barrier.questions.contains(&it.question.id));
        let name = |it: &QuestionStanding<'_>| {
            format!(
                "{} ({})",
                now.framework.short_title(it.question),
                levels::describe_level(now, it)
            )
        };
        low.map(name).collect::<Vec<_>>().join("; ")
    };
    applying
        .map(|barrier| BarrierText {
            title: localized(&barrier.title),
            text: low_subjects(barrier),
            remedy: barrier_remedy(now.framework, barrier, ranked),
            question: ranked
                .iter()
                .map(|it| &it.question.id)
                .find(|id| barrier.questions.contains(id))
                .cloned(),
        })
        .collect()
}

/// Returns the framework's remedy if all questions of `barrier` are low. Otherwise that remedy may
/// ask for something that is in place, so the next step of the most important low question replaces
/// it.
fn barrier_remedy(
    framework: &Framework,
    barrier: &Barrier,
    ranked: &[QuestionStanding<'_>],
) -> String {
    let own = ranked.iter().filter(|it| barrier.questions.contains(&it.question.id));
    let (low, sufficient): (Vec<_>, Vec<_>) = own.partition(|it| it.is_low());
    match low.first().map(|it| levels::next_step(framework, it)) {
        Some(step) if !sufficient.is_empty() && !step.is_empty() => step,
        Some(_) | None => framework.localized(&barrier.remedy).to_owned(),
    }
}

pub(super) fn featured_answers(source: &BriefSource<'_>) -> Vec<FeaturedAnswers> {
    let ScoredReview { framework, inputs, outcome, .. } = source.now;
    let describe = |question: &Node| {
        let earlier = source
            .before
            .as_ref()
            .and_then(|it| with_unit(it.figures.get(&question.id)?, question));
        let figure = open_figure(outcome, question).map(|now| match earlier {
            Some(before) => tr!(
                "brief-figure-before",
                now = now,
                before = before,
                last = source.previous_title()
            ),
            None => now,
        });
        let picked = source.now.review.settings.quotations(&question.id).iter();
        let quotations = picked.map(|it| tr!("labels-quoted", text = it)).collect();
        let title = framework.short_title(question).to_owned();
        FeaturedAnswers {
            question: question.id.clone(),
            title,
            figure: figure.unwrap_or_default(),
            quotations,
        }
    };
    let questions = featured_first(framework).filter(|it| {
        framework.pack().featured.contains(&it.id)
            || !source.now.review.settings.quotations(&it.id).is_empty()
    });
    let asked = questions.filter(|it| inputs.asks(framework, it));
    asked.map(describe).filter(|it| !it.figure.is_empty() || !it.quotations.is_empty()).collect()
}

/// Returns the featured questions, and then all others.
fn featured_first(framework: &Framework) -> impl Iterator<Item = &Node> {
    let featured = &framework.pack().featured;
    let others = framework.questions().into_iter().filter(|it| !featured.contains(&it.id));
    featured.iter().filter_map(|it| framework.node(it)).chain(others)
}

/// Returns the texts that the report can quote, by question, and for each whether it does. They are
/// the answers to featured questions, and the words of interviews.
pub fn quotable_answers<'a>(
    workspace: &Workspace,
    framework: &'a Framework,
    review: &Review,
) -> Vec<(&'a Node, BTreeMap<String, bool>)> {
    let Ok(review) = review.shareable() else { return Vec::new() };
    let list = |question: &'a Node| {
        let id = &question.id;
        let mut texts = BTreeMap::new();
        for lane in review.scored_lanes() {
            if workspace.is_guest(lane.member) {
                texts.extend(lane.notes.get(id).map(|it| (it.clone(), false)));
            }
            let Some(state) = lane.counted.get(id) else { continue };
            let Some(answer) = &state.now.answer else { continue };
            if is_from_interview(&state.now) {
                texts.insert(answer.note.clone(), false);
            }
            if let AnswerValue::Text(text) = &answer.value
                && (is_from_interview(&state.now) || framework.pack().featured.contains(id))
            {
                texts.insert(text.clone(), false);
            }
        }
        texts.remove("");
        texts.extend(review.settings.quotations(id).iter().map(|it| (it.clone(), true)));
        (!texts.is_empty()).then_some((question, texts))
    };
    featured_first(framework).filter_map(list).collect()
}

/// Returns the median of the answers to an open question that takes a number, with its unit.
pub(super) fn open_figure(outcome: &ReviewOutcome, question: &Node) -> Option<String> {
    let QuestionValue::Value { value, .. } = &outcome.questions.get(&question.id)?.value else {
        return None;
    };
    with_unit(value.as_ref()?, question)
}

fn with_unit(value: &Exact, question: &Node) -> Option<String> {
    let figure = labels::format_figure(value);
    Some(match question.answer.as_ref()? {
        OpenAnswerKind::Percent => format!("{figure}\u{a0}%"),
        OpenAnswerKind::Number | OpenAnswerKind::Text => figure,
    })
}

/// Returns the published figures for which there is an own answer or score, and their sources.
pub(super) fn compare_with_peers(
    now: ScoredReview<'_>,
    ranked: &[QuestionStanding<'_>],
) -> (Vec<PeerComparison>, Vec<String>) {
    let mut sources: Vec<String> = Vec::new();
    let mut comparisons: Vec<PeerComparison> = Vec::new();
    for benchmark in &now.framework.pack().benchmarks {
        let Some((subject, own)) = own_value(now, ranked, benchmark) else { continue };
        let source = name_source(benchmark);
        let index = sources.iter().position(|it| *it == source).unwrap_or(sources.len());
        sources.extend((index == sources.len()).then_some(source));
        let text = now.framework.localized(&benchmark.text);
        let value = peer_value(benchmark);
        let figure = format!("{text}: {value} [{}]", index + 1).replace(" %", "\u{a0}%");
        match comparisons.iter_mut().find(|it| it.subject == subject) {
            Some(comparison) => comparison.figures.push(figure),
            None => comparisons.push(PeerComparison { subject, own, figures: vec![figure] }),
        }
    }
    (comparisons, sources)
}

/// Returns the publication that states `figure`, with its year.
pub(super) fn name_source(figure: &BenchmarkFigure) -> String {
    format!("{}, {}", figure.source, figure.date.split('-').next().unwrap_or_default())
}

/// Returns a published figure with its unit.
pub(super) fn peer_value(it: &BenchmarkFigure) -> String {
    let value = labels::format_figure(&it.figure);
    // Not translated: units of framework packs.
    match it.unit.as_str() {
        "percent" => format!("{value} %"),
        "" | "score" => value,
        "days" => tr!("results-days", n = value),
        other => format!("{value} {other}"),
    }
}

/// Returns the subject of a published figure, and the own value for it.
fn own_value(
    now: ScoredReview<'_>,
    ranked: &[QuestionStanding<'_>],
    benchmark: &BenchmarkFigure,
) -> Option<(String, String)> {
    let node = benchmark.node.as_ref().and_then(|it| now.framework.node(it));
    if let Some(question) = node.filter(|it| it.is_question()) {
        let level = find_standing(ranked, &question.id).map(|it| levels::reached_label(now, it));
        let own = level.or_else(|| open_figure(now.outcome, question))?;
        return Some((now.framework.short_title(question).to_owned(), own));
    }
    let mut measures = now.outcome.measures.iter().filter(|measure| measure.node == benchmark.node);
    let measure = measures.find(|measure| Some(&measure.measure) == benchmark.measure.as_ref())?;
    let subject = node.map_or(measure.title.as_str(), |it| now.framework.short_title(it));
    Some((subject.to_owned(), labels::format_rounded_down(measure.value.as_ref()?)))
}
