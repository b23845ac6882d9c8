//! Model of the current question on Answer: its levels, the answer, and the previous one.

use muster_base::ids::{NodeId, OptionId};
use muster_core::{
    brief,
    collect::interview::EarlierRating,
    plan::RoutineTest,
    setup::defaults,
    text::{i18n::tr, labels},
};
use muster_model::{editions::QuestionChange, snapshot::succession::PreviousAnswer};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::{Node, OpenAnswerKind, Permission},
};

use super::AnswerContext;

/// The current question.
#[derive(Debug, Clone, PartialEq)]
pub struct AnswerCard {
    pub id: NodeId,
    /// Dimension and topics above it, and its short title: “Staffing · On-call cover”.
    pub parent_titles: String,
    /// Reference; may be empty.
    pub reference: String,
    /// The question.
    pub text: String,
    /// Help; may be empty.
    pub guidance: String,
    /// The decision or check of an earlier review that still counts, and the actions that were done
    /// since.
    pub since_last_time: Vec<String>,
    /// Kind of answer.
    pub kind: QuestionKind,
    /// The respondent's answer.
    pub answer: Option<Answer>,
    /// The saved note, if the question has no saved answer; may be empty.
    pub note: String,
    /// Position of the chosen level.
    pub chosen: Option<usize>,
    /// Reason why “not applicable” isn't allowed, if so.
    pub na_why_not: Option<&'static str>,
    /// The respondent's answer in the previous review, as text and as an answer to save again.
    pub previous: Option<(String, Answer)>,
    /// Expected evidence; may be empty.
    pub evidence: String,
    /// Whether the question is about an activity that has to be repeated, so that its last date
    /// matters.
    pub is_recurring: bool,
    /// The completed routine that is offered as its test.
    pub routine_test: Option<RoutineTest>,
    /// Whether two devices gave different answers at the same time. The first one counts until one
    /// is chosen.
    pub has_conflict: bool,
    /// Whether the answer is being saved.
    pub is_saving: bool,
}

/// Kind of answer that a question takes.
#[derive(Debug, Clone, PartialEq)]
pub enum QuestionKind {
    /// One of these levels, lowest first.
    Levels(Vec<AnswerLevel>),
    /// Free text.
    Text,
    /// A number from 0 to 100.
    Percent,
    /// A number.
    Number,
}

impl QuestionKind {
    /// Returns whether the question is answered by typing. Letters and digits then aren't
    /// shortcuts.
    pub fn takes_typed_answer(&self) -> bool {
        !matches!(self, Self::Levels(_))
    }

    /// Returns whether the levels say what they mean for this question, so that it can be answered
    /// without guidance.
    pub fn explains_itself(&self) -> bool {
        matches!(self, Self::Levels(levels) if levels.iter().any(|it| !it.sentence.is_empty()))
    }

    /// Returns the position of the level that a digit chooses.
    pub fn level_of_digit(&self, digit: usize) -> Option<usize> {
        match self {
            Self::Levels(levels) => levels.iter().position(|it| it.key == digit.to_string()),
            Self::Text | Self::Percent | Self::Number => None,
        }
    }

    /// Returns the key for “don’t know”: 0, unless that is the number of a level.
    pub fn dont_know_key(&self) -> &'static str {
        if self.level_of_digit(0).is_some() { "D" } else { "0" }
    }

    /// Returns the hint in the field for a comment.
    pub fn comment_hint(&self) -> &'static str {
        match self {
            Self::Levels(levels) if levels.len() > 2 => tr!("answer-comment-level"),
            Self::Levels(_) | Self::Text | Self::Percent | Self::Number => {
                tr!("answer-comment-any")
            }
        }
    }
}

/// One level.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerLevel {
    /// Id of the level.
    pub option: OptionId,
    /// Its number. Up to 9, it is also the key that chooses the level.
    pub key: String,
    pub label: String,
    /// Meaning of the level for this question; may be empty.
    pub sentence: String,
    /// “last time” if the respondent chose this level in the previous review, or the tag of an
    /// earlier rating; else empty.
    pub note: &'static str,
}

impl AnswerCard {
    /// Computes the card of `question`.
    pub fn new(context: &AnswerContext<'_>, question: &NodeId) -> Option<Self> {
        let node = context.framework.node(question).filter(|it| it.is_question())?;
        let answer = context.answer(question);
        let previous = context.previous_answer(node);
        let kind = question_kind(context, node, previous.as_ref().map(|it| &it.answer));
        let level =
            answer.and_then(|it| labels::level_at(context.framework, node, it.value.option()?));
        let chosen = level.map(|(index, _)| index);
        let denied = context.framework.scale_of(node).is_some_and(|it| it.na == Permission::Deny);
        let mut recurring = context.framework.pack().cadence.iter().flat_map(|it| &it.nodes);
        let covers = |id| context.framework.node(id).is_some_and(|it| it.contains(question));
        Some(Self {
            routine_test: RoutineTest::find(context.workspace, context.review, question),
            is_recurring: recurring.any(covers),
            id: question.clone(),
            parent_titles: join_parent_titles(context, question),
            // The references of a standard are known outside Muster. Those of the default framework
            // aren't.
            reference: if context.framework.pack().id.as_str() == defaults::FRAMEWORK {
                String::new()
            } else {
                node.reference.clone()
            },
            text: context.framework.localized(&node.text).to_owned(),
            since_last_time: brief::describe_standing_judgement(
                context.review,
                context.framework,
                node,
            )
            // An interview shows it beside the question.
            .filter(|_| context.guest.is_none())
            .into_iter()
            .chain(brief::describe_done_actions(context.workspace, context.review, question))
            .collect(),
            guidance: context.framework.localized(&node.guidance).to_owned(),
            kind,
            answer: answer.cloned(),
            note: context.note(question).to_owned(),
            chosen,
            na_why_not: denied.then_some(tr!("agree-no-na")),
            previous: previous.map(|previous| {
                // Takes `recording` (how a guest's answer arrived) from the current answer, so that
                // the two answers compare as equal if nothing else differs.
                let recording = answer.and_then(|it| it.recording);
                (
                    describe_previous_answer(context, node, &previous),
                    Answer { recording, ..previous.answer },
                )
            }),
            evidence: describe_expected_evidence(node),
            has_conflict: context.is_conflict(&node.id),
            is_saving: context.pending.contains_key(&context.place(question)),
        })
    }

    /// Returns the level at `index`.
    pub fn level(&self, index: usize) -> Option<&AnswerLevel> {
        match &self.kind {
            QuestionKind::Levels(levels) => levels.get(index),
            QuestionKind::Text | QuestionKind::Percent | QuestionKind::Number => None,
        }
    }
}

/// Returns the previous answer as text, with a note if the question has changed since.
fn describe_previous_answer(
    context: &AnswerContext<'_>,
    node: &Node,
    earlier: &PreviousAnswer,
) -> String {
    let text = labels::describe_statement(context.framework, node, &earlier.answer.value);
    match earlier.change {
        QuestionChange::Same | QuestionChange::New | QuestionChange::Removed => text,
        QuestionChange::Reworded => tr!("answer-before-reworded", said = text),
        QuestionChange::Split => tr!("answer-before-split", said = text),
        QuestionChange::Merged => tr!("answer-before-merged", said = text),
        QuestionChange::Regrouped => tr!("answer-before-regrouped", said = text),
    }
}

fn question_kind(
    context: &AnswerContext<'_>,
    node: &Node,
    previous: Option<&Answer>,
) -> QuestionKind {
    let Some(scale) = context.framework.scale_of(node) else {
        return match node.answer {
            None | Some(OpenAnswerKind::Text) => QuestionKind::Text,
            Some(OpenAnswerKind::Percent) => QuestionKind::Percent,
            Some(OpenAnswerKind::Number) => QuestionKind::Number,
        };
    };
    let rating =
        context.guest.and_then(|_| EarlierRating::new(context.review, context.framework, node));
    let levels = scale.numbered_levels().map(|(number, level)| {
        let id = &level.id;
        let anchor = node.anchors.get(id).map_or("", |it| context.framework.localized(it));
        let was_chosen = previous.is_some_and(|it| it.value == AnswerValue::Option(id.clone()));
        AnswerLevel {
            option: id.clone(),
            key: number.to_string(),
            label: labels::option_label(context.framework, node, id).to_owned(),
            sentence: anchor.to_owned(),
            note: match &rating {
                Some(it) if it.number == Some(number) => it.tag,
                Some(_) | None if was_chosen => tr!("answer-last-time"),
                Some(_) | None => "",
            },
        }
    });
    QuestionKind::Levels(levels.collect())
}

/// Returns the titles of the dimension and topics that contain `question`.
fn join_parent_titles(context: &AnswerContext<'_>, question: &NodeId) -> String {
    let mut titles: Vec<&str> = Vec::new();
    let mut nodes = context.framework.dimensions();
    while let Some(node) = nodes.iter().find(|it| it.contains(question)) {
        if node.id == *question {
            let title = context.framework.short_title(node);
            if title != context.framework.localized(&node.text) && title != node.reference {
                titles.push(title);
            }
            break;
        }
        titles.push(context.framework.localized(&node.text));
        nodes = &node.children;
    }
    titles.join(" · ")
}

fn describe_expected_evidence(node: &Node) -> String {
    let Some(rule) = &node.evidence else { return String::new() };
    let kind = labels::evidence_kind(&rule.kind);
    match rule.max_age_days {
        Some(days) => tr!("answer-asked-for-recent", kind = kind, days = days),
        None => tr!("answer-asked-for", kind = kind),
    }
}
