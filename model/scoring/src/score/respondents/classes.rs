//! Classes of answers to a question that scoring can't tell apart.

use std::collections::BTreeMap;

use muster_base::{
    ids::{MemberId, OptionId},
    time::Date,
};

use super::QuestionContext;
use crate::{
    answer::AnswerValue,
    framework::{ProofKind, flat::FlatFramework},
    score::ScoringInputs,
};

/// All properties of an answer and its author on which a tier can depend.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct AnswerClass<'a> {
    choice: Choice<'a>,
    /// Role of the author, if the framework uses it.
    role: Option<&'a String>,
    /// For each proof that the question may need, whether the answer has it.
    proofs: Vec<bool>,
    evidence_days: Vec<Date>,
}

/// Value of an answer without its words.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Choice<'a> {
    Option { id: &'a OptionId, counts_as_na: bool },
    NotApplicable { counts: bool },
    DontKnow,
    Open,
}

/// Groups the respondents of a question with a scale by the class of their answers.
pub(crate) fn interchangeable_members(
    flat: &FlatFramework<'_>,
    inputs: &ScoringInputs,
    node_index: usize,
) -> Vec<Vec<MemberId>> {
    let Some(question) = QuestionContext::new(flat, inputs, node_index) else { return Vec::new() };
    let node = question.node;
    let scale = question.scale.scale;
    let by_tag = scale.options.iter().flat_map(|it| &it.met_if).map(|it| it.needs);
    let needed: Vec<ProofKind> = by_tag.chain(node.met_needs).collect();
    let mut classes: BTreeMap<AnswerClass<'_>, Vec<MemberId>> = BTreeMap::new();
    for (member, answer) in question.answers.into_iter().flatten() {
        let choice = match &answer.value {
            AnswerValue::Option(id) => Choice::Option {
                id,
                counts_as_na: scale.na_option.as_ref() == Some(id)
                    && question.na_counts(&answer.note),
            },
            AnswerValue::NotApplicable { reason } => {
                Choice::NotApplicable { counts: question.na_counts(reason) }
            }
            AnswerValue::DontKnow => Choice::DontKnow,
            AnswerValue::Text(_) | AnswerValue::Number(_) => Choice::Open,
        };
        let class = AnswerClass {
            choice,
            role: inputs.roles.get(member).filter(|_| flat.pack.respondents.self_excluded),
            proofs: needed.iter().map(|it| question.has_proof(answer, *it)).collect(),
            evidence_days: node
                .evidence
                .as_ref()
                .map_or_else(Vec::new, |it| answer.record_days(&it.kind)),
        };
        classes.entry(class).or_default().push(*member);
    }
    classes.into_values().collect()
}
