//! Differences between a signed result and the one that this version calculates. The sentences lack
//! their last full stop.

use muster_base::ids::NodeId;
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node},
    score::{ReviewOutcome, StoredResult},
};

use super::{ScoredReview, headline, scores::ScoreFormat};
use crate::text::{
    i18n::tr,
    labels::{self, is_short_title, list_some},
};

/// Maximum number of dimensions and questions in the sentence that every output prints.
const MAX_PRINTED: usize = 1;
/// Maximum number of questions and groups that are named as differing.
const MAX_NAMED: usize = 10;

/// Returns the notice that every output of `review` carries if a tier, a printed score or a
/// decisive rating differs.
pub fn describe_recalculation(workspace: &Workspace, review: &Review) -> Option<String> {
    let has_other_details = review.recalculation.as_ref()?.has_other_details;
    let mut sentences = Vec::from_iter(give_both_results(workspace, review));
    if has_other_details {
        sentences.push(tr!("versions-other-details").to_owned());
    }
    (!sentences.is_empty()).then(|| sentences.join(". "))
}

fn give_both_results(workspace: &Workspace, review: &Review) -> Option<String> {
    let now = ScoredReview::new(workspace, review)?;
    let [signed, calculated] = contrast(now, review.differing_result()?)?;
    Some(if workspace.was_signed(review) {
        tr!("versions-signed-as", signed = signed, calculated = calculated)
    } else {
        tr!("versions-recorded-as", signed = signed, calculated = calculated)
    })
}

/// Gives the calculated tier and overall score of `review` in a few words, if the signed ones
/// differ.
pub(super) fn describe_briefly(framework: &Framework, review: &Review) -> Option<String> {
    let calculated = print_figures(framework, review.differing_result()?, None);
    let signed = print_figures(framework, review.result.as_ref()?, None);
    (calculated != signed).then(|| tr!("versions-recalculated", calculated = calculated))
}

/// Lists every difference, the weightiest first.
pub fn list_differences(workspace: &Workspace, review: &Review) -> Vec<String> {
    let Some(now) = ScoredReview::new(workspace, review) else { return Vec::new() };
    let mut sentences = Vec::from_iter(describe_recalculation(workspace, review));
    if let Some(calculated) = review.differing_result() {
        sentences.push(name_differing_nodes(now, calculated));
    }
    if review.recalculation.as_ref().is_some_and(|it| it.inputs_hash != review.inputs_hash) {
        sentences.push(tr!("versions-other-fingerprint").to_owned());
    }
    if !review.sealed
        && review.summary.as_ref().is_some_and(|it| !it.describes(now.framework, review))
    {
        sentences.push(tr!("versions-other-summary").to_owned());
    }
    sentences
}

fn name_differing_nodes(now: ScoredReview<'_>, calculated: &ReviewOutcome) -> String {
    let signed = StoredResult::new(now.framework, now.outcome);
    let calculated = StoredResult::new(now.framework, calculated);
    let mut names = Vec::new();
    if signed.overall != calculated.overall {
        names.push(tr!("versions-overall"));
    }
    for node in now.framework.nodes() {
        if signed.nodes.get(&node.id) != calculated.nodes.get(&node.id) {
            names.push(now.framework.short_title(node));
        }
    }
    tr!("versions-other-figures", names = list_some(&names, "; ", MAX_NAMED))
}

/// Returns the most prominent figures that the signed and the `calculated` result print
/// differently.
fn contrast(now: ScoredReview<'_>, calculated: &ReviewOutcome) -> Option<[String; 2]> {
    let framework = now.framework;
    let both = [now.outcome, calculated];
    let differ = |[one, other]: &[String; 2]| one != other;
    let overall = both.map(|it| print_figures(framework, it, None));
    if differ(&overall) {
        return Some(overall);
    }
    let headlines = both.map(|outcome| match headline::fill_headline(framework, outcome) {
        Some(text) => tr!("labels-quoted", text = text),
        None => tr!("versions-no-result").to_owned(),
    });
    if differ(&headlines) {
        return Some(headlines);
    }
    // The ratings of essentials and of checked questions decide the ticks and findings of the board
    // summary.
    let mut decisive = framework.questions();
    decisive.retain(|it| it.essential || now.inputs.checks.contains_key(&it.id));
    let mut nodes: Vec<&Node> = framework.dimensions().iter().chain(decisive).collect();
    nodes.retain(|node| differ(&both.map(|it| print_node(framework, it, node))));
    if nodes.is_empty() {
        return None;
    }
    Some(both.map(|outcome| {
        let printed: Vec<String> =
            nodes.iter().map(|it| print_node(framework, outcome, it)).collect();
        list_some(&printed.iter().map(String::as_str).collect::<Vec<_>>(), "; ", MAX_PRINTED)
    }))
}

/// Names a question with its level, or a dimension with its figures.
fn print_node(framework: &Framework, outcome: &ReviewOutcome, node: &Node) -> String {
    let position = outcome.questions.get(&node.id).and_then(|it| it.option);
    let value = match position.and_then(|it| framework.scale_of(node)?.options.get(it)) {
        Some(level) => {
            labels::describe_statement(framework, node, &AnswerValue::Option(level.id.clone()))
        }
        None => print_figures(framework, outcome, Some(&node.id)),
    };
    let title = framework.short_title(node);
    let name = if is_short_title(title) { title } else { &node.reference };
    format!("{name}: {value}")
}

/// Returns the tier and the score of a dimension, or of the whole framework for `None`.
fn print_figures(framework: &Framework, outcome: &ReviewOutcome, node: Option<&NodeId>) -> String {
    let ladder = outcome.ladders.iter().find(|it| it.node.as_ref() == node);
    let tier = ladder.and_then(|it| it.reached.as_ref()).map_or("", |it| &it.name);
    let measure = outcome.measures.iter().find(|it| it.node.as_ref() == node);
    let score = measure.and_then(|measure| {
        let format = ScoreFormat::new(framework, &measure.measure, measure.range.as_ref());
        Some(format.with_unit(measure.value.as_ref()?))
    });
    if tier.is_empty() && score.is_none() {
        return tr!("versions-no-result").to_owned();
    }
    labels::join_filled(&[tier, &score.unwrap_or_default()], ", ")
}
