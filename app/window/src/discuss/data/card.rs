//! Model of the current question on Discuss: its levels, the respondents' answers, the recorded
//! agreed answers and the comments.

use muster_base::{
    ids::{MemberId, NodeId, OptionId},
    time::Timestamp,
};
use muster_core::{
    brief::describe_done_actions,
    discuss::discussion::{AgreementState, agreement_state},
    finding::BriefCheck,
    text::{
        i18n::tr,
        labels::{self, PersonLabel},
    },
};
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node, Permission},
    score::QuestionValue,
};

use super::AgreementChoice;
use crate::{
    discuss::grid::data::{GridCard, NameDisplay},
    page::levels::QuestionLevel,
};

/// The current question with everything that the group needs to agree.
#[derive(Debug, Clone, PartialEq)]
pub struct AgreeCard {
    pub id: NodeId,
    /// Its dimension, and its level in the last review.
    pub context: String,
    /// The question, without its reference.
    pub text: String,
    /// The agreed answer that counts, if it is a level.
    pub agreed_level: Option<OptionId>,
    /// All answers, as the grid shows them.
    pub comparison: GridCard,
    /// Its levels, lowest first.
    pub levels: Vec<QuestionLevel>,
    pub has_named_levels: bool,
    /// Reason why “not applicable” can't be agreed on, if so.
    pub na_why_not: Option<&'static str>,
    /// A reason that was given for excluding this control, until an answer is agreed.
    pub exclusion_reason: Option<String>,
    /// Recorded agreed answers; the first one counts.
    pub recorded_agreements: Vec<RecordedAgreement>,
    pub check: Option<BriefCheck>,
    /// The level of an earlier check or judgement that counts until an answer is agreed, although
    /// the answers don't confirm it.
    pub standing_level: Option<OptionId>,
    /// The reason that an earlier review gave for that level; may be empty.
    pub standing_reason: String,
    /// Agreed answer of the last review.
    pub last_agreement: Option<String>,
    /// Respondents with an answer, and the level that they chose, if any. Holds the names even
    /// while they are hidden.
    pub chosen_levels: Vec<(PersonLabel, Option<OptionId>)>,
    pub comments: Vec<QuestionComment>,
}

/// A recorded agreed answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordedAgreement {
    /// Answer and kind of decision as text: “Level 3, Defined · majority with dissent”.
    pub agreement: String,
    /// Reason; may be empty.
    pub reason: String,
    /// Author, and the time according to the author's clock.
    pub by: String,
    /// Dissent: names with their reasons.
    pub dissent: Vec<(String, String)>,
    /// Names of respondents who have changed their answer since; empty for none.
    pub changed_since: String,
}

/// A comment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionComment {
    /// Author, and the time according to the author's clock.
    pub by: String,
    pub text: String,
}

impl AgreeCard {
    /// Computes the card of `question`.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        question: &NodeId,
        names: NameDisplay,
    ) -> Option<Self> {
        let node = framework.node(question)?;
        let scale = framework.scale_of(node)?;
        let comparison = GridCard::new(workspace, review, question, names)?;
        let agreed = review.dossier.agreed.get(question).and_then(|it| it.first());
        let chosen_levels = level_choices(workspace, review, question);
        let denied = scale.na == Permission::Deny;
        let place = match last_level(workspace, review, question) {
            Some(level) => tr!("agree-context", dimension = &comparison.dimension, level = level),
            None => comparison.dimension.clone(),
        };
        let done = describe_done_actions(workspace, review, question).unwrap_or_default();
        Some(Self {
            id: question.clone(),
            levels: QuestionLevel::all(framework, node),
            has_named_levels: labels::has_named_levels(framework, node),
            context: labels::join_filled(&[&place, &done], " · "),
            text: framework.localized(&node.text).to_owned(),
            agreed_level: agreed.and_then(|(it, ..)| it.value.as_ref()?.option().cloned()),
            exclusion_reason: exclusion_reason(review, question),
            standing_level: review
                .standing_level(question)
                .filter(|_| agreement_state(workspace, review, question) == AgreementState::Open)
                .cloned(),
            standing_reason: review.standing_reason(question).to_owned(),
            na_why_not: denied.then_some(tr!("agree-no-na")),
            recorded_agreements: recorded_agreements(workspace, review, framework, node),
            last_agreement: last_agreement(workspace, review, framework, node),
            check: BriefCheck::counting(workspace, review, framework, node),
            comments: question_comments(workspace, review, question),
            chosen_levels,
            comparison,
        })
    }

    /// Returns the respondents who can dissent from `agreed`: those who chose another level or
    /// none. If the question doesn't apply, only those who chose a level can dissent.
    pub fn dissenters(&self, agreed: &AgreementChoice) -> Vec<&PersonLabel> {
        let agreed_level = match agreed {
            AgreementChoice::Level(option) => Some(option),
            AgreementChoice::NotApplicable => None,
        };
        let differ = self.chosen_levels.iter().filter(|(_, level)| level.as_ref() != agreed_level);
        differ.map(|(who, _)| who).collect()
    }
}

fn exclusion_reason(review: &Review, question: &NodeId) -> Option<String> {
    let answers = review.disagreements.iter().find(|it| it.question == *question)?;
    if !answers.is_exclusion || review.dossier.agreed.contains_key(question) {
        return None;
    }
    review.scored_lanes().find_map(|lane| {
        let version = &lane.counted.get(question)?.now;
        let AnswerValue::NotApplicable { reason } = &version.answer.as_ref()?.value else {
            return None;
        };
        (!reason.is_empty() && !version.is_confidential).then(|| reason.clone())
    })
}

/// Returns the level of `question` in the previous result.
fn last_level(workspace: &Workspace, review: &Review, question: &NodeId) -> Option<String> {
    let before = workspace.previous_result(review)?;
    let outcome = before.result.as_ref()?.questions.get(question)?;
    let QuestionValue::Value { value: Some(value), .. } = &outcome.value else { return None };
    let framework = workspace.framework_of(before)?;
    let number = framework.scale_of(framework.node(question)?)?.number_of_value(value)?;
    Some(labels::format_level(framework, framework.node(question)?, &number))
}

fn level_choices(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
) -> Vec<(PersonLabel, Option<OptionId>)> {
    // `None`: the member hasn't answered. `Some(None)`: their answer isn't a level, such as “don't
    // know”.
    let choice_of = |member: MemberId| {
        let stated = review.lanes.get(&member)?.counted.get(question)?;
        Some(stated.now.answer.as_ref()?.value.option().cloned())
    };
    let mut out: Vec<(PersonLabel, Option<OptionId>)> = review
        .lanes
        .keys()
        .filter_map(|member| {
            Some((labels::lane_label(workspace, review, *member), choice_of(*member)?))
        })
        .collect();
    out.sort_by_key(|(who, _)| (who.seniority, who.id));
    out
}

fn recorded_agreements(
    workspace: &Workspace,
    review: &Review,
    framework: &Framework,
    node: &Node,
) -> Vec<RecordedAgreement> {
    let name = |member: MemberId| labels::member_label(workspace, member).name;
    let all = review.dossier.agreed.get(&node.id).map_or(&[][..], Vec::as_slice);
    let is_judgement = all.len() == 1 && workspace.is_lead_judgement(review, &node.id);
    let agreements = all.iter().map(|(agreed, by, at)| {
        let kind = if is_judgement {
            tr!("agree-kind-judgement")
        } else {
            labels::decision(agreed.decision)
        };
        let changed_since: Vec<String> =
            review.changed_since_agreement(&node.id, agreed).into_iter().map(name).collect();
        RecordedAgreement {
            agreement: describe_agreement(framework, node, agreed.value.as_ref(), kind),
            reason: agreed.reason.clone(),
            by: author_and_date(workspace, *by, *at),
            dissent: agreed.dissent.iter().map(|(who, it)| (name(*who), it.clone())).collect(),
            changed_since: if changed_since.is_empty() {
                String::new()
            } else {
                labels::join_names(&changed_since)
            },
        }
    });
    agreements.collect()
}

fn author_and_date(workspace: &Workspace, by: Option<MemberId>, at: Timestamp) -> String {
    let who = by.map_or_else(
        || tr!("compare-somebody").to_owned(),
        |it| labels::member_label(workspace, it).name,
    );
    format!("{who}, {}", labels::format_moment(at))
}

fn describe_agreement(
    framework: &Framework,
    node: &Node,
    value: Option<&AnswerValue>,
    kind: &str,
) -> String {
    match value {
        Some(value) => format!(
            "{} · {kind}",
            labels::capitalize(&labels::describe_statement(framework, node, value))
        ),
        None => labels::capitalize(kind),
    }
}

fn last_agreement(
    workspace: &Workspace,
    review: &Review,
    framework: &Framework,
    node: &Node,
) -> Option<String> {
    let previous_review = workspace.review_before(review)?;
    let (agreed, _, _) = previous_review.dossier.agreed.get(&node.id)?.first()?;
    let kind = labels::decision(agreed.decision);
    let agreement = describe_agreement(framework, node, agreed.value.as_ref(), kind);
    Some(format!("{}: {agreement}", previous_review.title))
}

fn question_comments(
    workspace: &Workspace,
    review: &Review,
    question: &NodeId,
) -> Vec<QuestionComment> {
    let comments = review.dossier.comments.iter().filter(|(of, ..)| of == question);
    comments
        .map(|(_, by, at, text)| QuestionComment {
            by: author_and_date(workspace, *by, *at),
            text: text.clone(),
        })
        .collect()
}
