//! Questions with all answers, the agreed answer and comments. Questions that have answers but are
//! no longer in the framework follow at the end.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{EditId, MemberId, NodeId},
    time::{Date, Timestamp},
};
use muster_core::{
    people::marked_devices,
    text::{explain, labels},
};
use muster_model::{content::agreement::Agreement, snapshot::LaneView};
use muster_scoring::{
    advice::disagreement::Disagreement,
    answer::{
        Answer, AnswerBasis, AnswerRoute, AnswerValue, AnswerVersion, Recording,
        judgement::{Decision, JudgementKey},
    },
    framework::{Framework, Node},
};
use serde::Serialize;

use crate::{
    ReportSource,
    compose::describe_level,
    facts::{ValueState, gather_values, state_and_value},
};

/// A question with its answers, agreed answers and comments.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct QuestionFacts {
    pub id: NodeId,
    pub reference: String,
    pub title: String,
    pub dimension: String,
    /// Number of levels of its scale; 0 for an open question.
    pub levels: usize,
    /// Value of the question in the result.
    pub value: Option<Exact>,
    pub state: ValueState,
    /// The level reached, the score in an imported file, or the reason why there is neither.
    pub rating: String,
    /// Explanation of the value.
    pub explanation: String,
    pub disagreement: Option<AnswerSpread>,
    pub answers: Vec<RespondentAnswer>,
    pub agreed: Vec<AgreedAnswer>,
    pub comments: Vec<CommentFacts>,
    /// The facilitator's wording of the question as a strength.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub strength: Option<String>,
    /// The answers that a facilitator picked for the report.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub quotations: Vec<String>,
}

/// Spread of the answers.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct AnswerSpread {
    /// Number of people who chose a level.
    pub n: usize,
    pub median: Option<Exact>,
    pub range: Option<(Exact, Exact)>,
    /// Whether the lowest and the highest answer, if each were the only one, would lead to
    /// different tiers.
    pub splits_tier: bool,
    /// Number of people who answered “don't know” while others chose a level.
    pub unsure: usize,
    /// Number of people who said “not applicable” while others chose a level.
    pub not_applicable: usize,
    /// Position in the order in which the group should discuss the questions, from 0.
    pub(crate) discussion_rank: usize,
}

/// Answer of one respondent.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct RespondentAnswer {
    pub by: String,
    /// Answer that counts; `None` if there was none at the reveal.
    pub counted: Option<StatedAnswer>,
    /// Their answer after the reveal, if it differs. It doesn't count.
    pub late: Option<LateAnswer>,
    /// Conflicting answers that they gave on other devices; `None` where the answer was taken back.
    pub conflicting_values: Vec<Option<StatedAnswer>>,
}

/// A change of an answer after the reveal, which doesn't count.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum LateAnswer {
    /// They withdrew their answer.
    TakenBack,
    /// Their new answer.
    Changed(Box<StatedAnswer>),
}

/// The value of an answer with its details.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct StatedAnswer {
    pub value: AnswerValue,
    /// The value as text.
    pub text: String,
    /// Number of the level, which is shown beside its label.
    pub level: Option<usize>,
    pub note: String,
    pub basis: AnswerBasis,
    pub evidence: Vec<String>,
    /// Origin of an answer of a guest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recording: Option<RecordingFacts>,
    /// Remark that another member could have written the answer, such as “from a device that Ana
    /// admitted”.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub marked_device: Option<String>,
    /// Time of the answer by its author's clock.
    pub at: Timestamp,
}

/// Origin of an answer of a guest.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct RecordingFacts {
    pub route: AnswerRoute,
    /// Name of the member who recorded it.
    pub by: String,
    /// Day on which the guest answered.
    pub date: Date,
    /// Name of the member who overruled the reply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub changed_by: Option<String>,
}

/// An agreed answer.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct AgreedAnswer {
    pub value: Option<AnswerValue>,
    /// The value as text.
    pub text: String,
    /// Number of the level, which is shown beside its label.
    pub level: Option<usize>,
    pub decision: Decision,
    pub reason: String,
    /// Dissent: names with their reasons.
    pub dissent: Vec<(String, String)>,
    pub by: String,
    pub at: Timestamp,
    /// Answers it was based on; none if they weren't recorded or may not be shown.
    pub based_on: Vec<UnderlyingAnswer>,
    /// Names of respondents who have changed their answer since the agreement. Only answers that
    /// this device can read are compared.
    pub changed_since: Vec<String>,
    /// Whether it counts. Of conflicting agreed answers the first one counts until a facilitator
    /// chooses one.
    pub counts: bool,
}

/// An answer that an agreed answer was based on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct UnderlyingAnswer {
    pub by: String,
    /// Hash of the change that contains it.
    pub change: EditId,
}

/// A comment on a question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct CommentFacts {
    pub by: String,
    pub at: Timestamp,
    pub text: String,
}

/// Collects the questions in the order of the framework, then answers to questions that it no
/// longer has.
pub(super) fn gather_questions(source: ReportSource<'_>) -> Vec<QuestionFacts> {
    let ReportSource { review, framework, .. } = source;
    let reader = QuestionReader::new(source);
    let baselines = review.settings.baselines();
    // A question that isn't asked is left out, unless somebody has said something about it.
    let has_content = |it: &QuestionFacts| {
        !it.answers.is_empty() || !it.agreed.is_empty() || !it.comments.is_empty()
    };
    let mut known = BTreeSet::new();
    let mut out = Vec::new();
    for dimension in framework.dimensions() {
        for node in dimension.questions() {
            known.insert(node.id.clone());
            let facts = reader.question_facts(&node.id, Some(dimension));
            if framework.is_asked(node, &baselines) || has_content(&facts) {
                out.push(facts);
            }
        }
    }
    let lanes = review.lanes.values().flat_map(|it| it.answers.keys().chain(it.counted.keys()));
    let dossier =
        review.dossier.agreed.keys().chain(review.dossier.comments.iter().map(|(id, ..)| id));
    let dropped: BTreeSet<&NodeId> =
        lanes.chain(dossier).filter(|it| !known.contains(*it)).collect();
    let dropped = dropped.into_iter().map(|it| reader.question_facts(it, None));
    out.extend(dropped.filter(has_content));
    out
}

/// Collects the facts about questions.
struct QuestionReader<'a> {
    source: ReportSource<'a>,
    ratings: BTreeMap<NodeId, String>,
    spreads: BTreeMap<&'a NodeId, AnswerSpread>,
    /// Lanes in the order of the report.
    lanes: Vec<(MemberId, &'a LaneView)>,
    comments: BTreeMap<&'a NodeId, Vec<CommentFacts>>,
}

impl<'a> QuestionReader<'a> {
    fn new(source: ReportSource<'a>) -> Self {
        let spreads = source.review.disagreements.iter().enumerate();
        let seniority = |id: MemberId| {
            let member = source.workspace.members.get(&id);
            (member.map_or(usize::MAX, |it| it.seniority), id)
        };
        let lanes = source.review.lanes.values();
        let mut lanes: Vec<(MemberId, &LaneView)> = lanes.map(|it| (it.member, it)).collect();
        lanes.sort_by_key(|(member, _)| seniority(*member));
        let mut comments: BTreeMap<&NodeId, Vec<CommentFacts>> = BTreeMap::new();
        for (question, by, at, text) in &source.review.dossier.comments {
            let by = by.map_or_else(String::new, |it| source.name_of(it));
            let at = *at;
            let text = text.clone();
            comments.entry(question).or_default().push(CommentFacts { by, at, text });
        }
        let values = gather_values(source);
        Self {
            ratings: values.iter().map(|it| (it.id.clone(), describe_level(it))).collect(),
            spreads: spreads.map(|(rank, it)| (&it.question, answer_spread(rank, it))).collect(),
            source,
            lanes,
            comments,
        }
    }

    /// Collects the facts about a question. `dimension` is `None` if the framework no longer asks
    /// it.
    fn question_facts(&self, id: &NodeId, dimension: Option<&Node>) -> QuestionFacts {
        let ReportSource { review, framework, .. } = self.source;
        let node = framework.node(id);
        let outcome = review.result.as_ref().and_then(|it| it.questions.get(id));
        let (state, value) = state_and_value(outcome);
        let answers: Vec<RespondentAnswer> = self
            .lanes
            .iter()
            .filter_map(|(member, lane)| self.respondent_answer(*member, lane, id))
            .collect();
        let title = |it: &Node| framework.localized(&it.text).to_owned();
        let scale = node.and_then(|it| framework.scale_of(it));
        let strength = review.settings.judged_text(&JudgementKey::Strength(id.clone()));
        QuestionFacts {
            id: id.clone(),
            reference: node.map_or_else(String::new, |it| it.reference.clone()),
            title: node.map_or_else(|| id.to_string(), title),
            dimension: dimension.map_or_else(String::new, title),
            levels: scale.map_or(0, |it| it.numbered_levels().count()),
            value,
            state,
            rating: self.ratings.get(id).cloned().unwrap_or_default(),
            explanation: outcome
                .map_or_else(String::new, |it| explain::describe_value_explanation(&it.how)),
            disagreement: self.spreads.get(id).cloned(),
            answers,
            agreed: self.agreed_answers(id),
            comments: self.comments.get(id).cloned().unwrap_or_default(),
            strength: strength.map(str::to_owned),
            quotations: review.settings.quotations(id).to_vec(),
        }
    }

    /// Returns the answer in `lane` to the question `id`; `None` if there is nothing to show.
    fn respondent_answer(
        &self,
        member: MemberId,
        lane: &LaneView,
        id: &NodeId,
    ) -> Option<RespondentAnswer> {
        let latest = lane.answers.get(id);
        let counted_state = lane.counted.get(id);
        let stated_answer = |it: &AnswerVersion| {
            it.answer.as_ref().map(|answer| self.stated_answer(id, answer, it))
        };
        let counted = counted_state.and_then(|it| stated_answer(&it.now));
        let late_answer = lane.late.contains(id).then(|| {
            let answer = latest.and_then(|it| stated_answer(&it.now));
            answer.map(Box::new).map_or(LateAnswer::TakenBack, LateAnswer::Changed)
        });
        let conflicting_values: Vec<Option<StatedAnswer>> = latest
            .or(counted_state)
            .filter(|it| it.is_conflict())
            .map_or_default(|it| it.conflicting_values.iter().map(stated_answer).collect());
        let has_answer = counted.is_some()
            || matches!(late_answer, Some(LateAnswer::Changed(_)))
            || conflicting_values.iter().any(Option::is_some);
        has_answer.then(|| RespondentAnswer {
            by: self.respondent_name(member),
            counted,
            late: late_answer,
            conflicting_values,
        })
    }

    fn stated_answer(&self, id: &NodeId, answer: &Answer, version: &AnswerVersion) -> StatedAnswer {
        let mark = self.source.workspace.mark_of(version).filter(|it| it.other_holder().is_some());
        let framework = self.source.framework;
        let value = answer.value.clone();
        StatedAnswer {
            text: labels::describe_value(framework, framework.node(id), &value),
            level: level_of(framework, id, &value),
            value,
            note: answer.note.clone(),
            basis: answer.basis,
            evidence: answer.evidence.iter().map(ToString::to_string).collect(),
            recording: answer.recording.map(|it| self.recording_facts(it)),
            marked_device: mark
                .map(|mark| marked_devices::describe_origin(mark, &|it| self.source.name_of(it))),
            at: version.at,
        }
    }

    /// Returns the name under which the answers of `member` are shown. Imported answers aren't
    /// those of the importer.
    fn respondent_name(&self, member: MemberId) -> String {
        labels::source_name(self.source.review, member)
            .unwrap_or_else(|| self.source.name_of(member))
    }

    fn recording_facts(&self, recording: Recording) -> RecordingFacts {
        RecordingFacts {
            route: recording.route,
            by: self.source.name_of(recording.by),
            date: recording.date,
            changed_by: recording.changed_by.map(|it| self.source.name_of(it)),
        }
    }

    /// Returns the answers that `agreed` was based on, in the order of people.
    fn underlying_answers(&self, agreed: &Agreement) -> Vec<UnderlyingAnswer> {
        let members = &self.source.workspace.members;
        let mut all: Vec<&(MemberId, EditId)> = agreed.based_on.iter().collect();
        all.sort_by_key(|(member, _)| members.get(member).map_or(usize::MAX, |it| it.seniority));
        let to_underlying_answer = |(who, change): &(MemberId, EditId)| UnderlyingAnswer {
            by: self.respondent_name(*who),
            change: *change,
        };
        all.into_iter().map(to_underlying_answer).collect()
    }

    /// Returns the agreed answer to the question `id`; several if members recorded different ones
    /// concurrently.
    fn agreed_answers(&self, id: &NodeId) -> Vec<AgreedAnswer> {
        let ReportSource { review, framework, .. } = self.source;
        let name = |it| self.source.name_of(it);
        let mut out = Vec::new();
        for (agreement, by, at) in review.dossier.agreed.get(id).into_iter().flatten() {
            let value = agreement.value.as_ref();
            let text = value.map(|it| labels::describe_value(framework, framework.node(id), it));
            let dissent = agreement.dissent.iter().map(|(who, text)| (name(*who), text.clone()));
            let changed = review.changed_since_agreement(id, agreement).into_iter();
            out.push(AgreedAnswer {
                text: text.unwrap_or_else(|| labels::decision(Decision::LeftOpen).to_owned()),
                level: value.and_then(|it| level_of(framework, id, it)),
                value: value.cloned(),
                decision: agreement.decision,
                reason: agreement.reason.clone(),
                dissent: dissent.collect(),
                by: by.map_or_default(name),
                at: *at,
                based_on: self.underlying_answers(agreement),
                changed_since: changed.map(|it| self.respondent_name(it)).collect(),
                counts: out.is_empty(),
            });
        }
        out
    }
}

fn answer_spread(discussion_rank: usize, it: &Disagreement) -> AnswerSpread {
    AnswerSpread {
        n: it.n,
        median: it.median.clone(),
        range: it.range.clone(),
        splits_tier: it.splits_tier,
        unsure: it.unsure,
        not_applicable: it.not_applicable,
        discussion_rank,
    }
}

/// Returns the number of the level that `value` chooses.
fn level_of(framework: &Framework, id: &NodeId, value: &AnswerValue) -> Option<usize> {
    labels::level_number(framework, framework.node(id)?, value.option()?)
}
