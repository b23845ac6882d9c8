//! The tier without each person in turn, without combining all answers again for each of them.
//!
//! Most answers to a question are interchangeable: it makes no difference which of the people who
//! chose level 3 is left out. So a question is combined once for each class of such answers.
//! Measures and ladders are computed only for people without whom a question changes.
//!
//! An answer stays if no other person chose a level for its question.

use std::{collections::BTreeMap, rc::Rc};

use muster_base::ids::MemberId;

use super::{
    ScoringInputs, Tier,
    evaluation::{Evaluation, EvaluationContext},
    ladder::{self, EvidenceDates},
    measure_inputs::ScoringScheme,
    provisional,
    respondents::{self, QuestionItem},
};
use crate::{
    answer::AnswerValue,
    framework::{Framework, Node, flat::FlatFramework},
};

/// Everything that measures and ladders take from the answers to one question.
struct QuestionSummary {
    node_index: usize,
    /// Position among the scored questions, and combined value; `None` if the question isn't
    /// scored.
    item: Option<(usize, QuestionItem)>,
    /// Days of evidence of this question only.
    dates: EvidenceDates,
}

impl QuestionSummary {
    fn new(flat: &FlatFramework<'_>, inputs: &ScoringInputs, node_index: usize) -> Self {
        let position = flat.questions.binary_search(&node_index).ok();
        let item =
            position.and_then(|it| Some((it, respondents::question_item(flat, inputs, it)?)));
        let mut dates = EvidenceDates::new();
        ladder::collect_node_dates(flat, inputs, node_index, &mut dates);
        Self { node_index, item, dates }
    }

    fn scores_like(&self, other: &Self) -> bool {
        self.item.as_ref().map(|(_, item)| &item.state)
            == other.item.as_ref().map(|(_, item)| &item.state)
            && self.dates == other.dates
    }

    fn apply_to(&self, items: &mut [QuestionItem], dates: &mut EvidenceDates) {
        if let Some((position, item)) = &self.item
            && let Some(old) = items.get_mut(*position)
        {
            old.clone_from(item);
        }
        dates.remove(&self.node_index);
        dates.extend(self.dates.clone());
    }
}

/// Returns the tier without each person. A person may be missing if the tier stays the same, and is
/// missing if it can't be determined without them.
pub(super) fn tiers_without(framework: &Framework, inputs: &ScoringInputs) -> Vec<Tier> {
    let scheme = ScoringScheme::new(framework.pack(), inputs);
    let flat = &scheme.flat;
    let Some((ladder_position, main_ladder)) = flat.main_ladder() else { return Vec::new() };
    let ranges = provisional::full_ranges(&scheme);
    // Ladders read single answers only to explain a result.
    let context = EvaluationContext { scheme: &scheme, ranges: &ranges, inputs };
    let all_items: Vec<QuestionItem> = (0..flat.questions.len())
        .filter_map(|it| respondents::question_item(flat, inputs, it))
        .collect();
    let all_dates = ladder::evidence_dates(flat, inputs);
    let mut others = inputs.clone();
    let mut tiers = Vec::new();
    for (member, changed) in changed_questions(framework, flat, inputs) {
        let mut items = all_items.clone();
        let mut dates = all_dates.clone();
        for question in &changed {
            question.apply_to(&mut items, &mut dates);
        }
        if flat.has_dependents {
            let nodes: Vec<&Node> =
                changed.iter().filter_map(|it| flat.node(it.node_index)).collect();
            without_answers(&mut others, member, &nodes, |rest| {
                respondents::exclude_unasked(flat, rest, &mut items);
            });
        }
        let evaluation = Evaluation::new(context, items, dates);
        let rank = evaluation.ladder_at(ladder_position, flat.root()).and_then(|it| it.reached);
        tiers.extend(rank.and_then(|it| ladder::tier_at(flat, main_ladder, it)));
    }
    tiers
}

/// Returns for each person the questions that may change without them, as they would be then.
fn changed_questions(
    framework: &Framework,
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
) -> BTreeMap<MemberId, Vec<Rc<QuestionSummary>>> {
    let mut by_member: BTreeMap<MemberId, Vec<Rc<QuestionSummary>>> = BTreeMap::new();
    let mut others = inputs.clone();
    for node_index in 0..flat.root() {
        let Some(node) = flat.node(node_index) else { continue };
        let Some(answers) = inputs.answers_to(&node.id) else { continue };
        let with_level =
            answers.iter().filter(|(_, answer)| is_level(framework, node, &answer.value));
        // Two are enough to tell for each person whether another one chose a level.
        let raters: Vec<MemberId> = with_level.map(|(member, _)| *member).take(2).collect();
        let with_all = QuestionSummary::new(flat, inputs, node_index);
        for mut members in respondents::interchangeable_members(flat, inputs, node_index) {
            members.retain(|member| raters.iter().any(|it| it != member));
            let Some(first) = members.first().copied() else { continue };
            let summary = Rc::new(without_answers(&mut others, first, &[node], |rest| {
                QuestionSummary::new(flat, rest, node_index)
            }));
            // An answer can decide whether another question is asked, although its own question
            // keeps its value.
            if flat.has_dependents || !summary.scores_like(&with_all) {
                for member in members {
                    by_member.entry(member).or_default().push(Rc::clone(&summary));
                }
            }
        }
    }
    by_member
}

/// Calls `read` while `inputs` lacks the answers of `member` to `questions`.
fn without_answers<T>(
    inputs: &mut ScoringInputs,
    member: MemberId,
    questions: &[&Node],
    read: impl FnOnce(&ScoringInputs) -> T,
) -> T {
    let removed: Vec<_> =
        questions.iter().map(|it| inputs.answers_mut(it.id.clone()).remove(&member)).collect();
    let result = read(inputs);
    for (question, answer) in questions.iter().zip(removed) {
        inputs.answers_mut(question.id.clone()).extend(answer.map(|it| (member, it)));
    }
    result
}

/// Returns whether `value` is a level on the scale of `question`.
fn is_level(framework: &Framework, question: &Node, value: &AnswerValue) -> bool {
    framework
        .scale_of(question)
        .is_some_and(|scale| scale.levels().any(|it| value.option() == Some(&it.id)))
}
