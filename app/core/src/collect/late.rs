//! Sentences about changes that came too late to count, for the window, the command line and
//! reports.
//!
//! An answer is late if the reveal didn't include it. A *shared decision* (an agreed answer, a
//! target or another setting) is late if the closing of the review didn't include it. Its author
//! may learn of that only at the next sync.

use std::collections::BTreeSet;

use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_model::{
    content::agreement::{Agreement, SharedDecision},
    document::LateDecision,
    review::RecordAnswers,
    snapshot::{Phase, Review, Workspace, amendments::LateRemedy},
};
use muster_scoring::{
    answer::setting::{Setting, SettingKey},
    framework::Framework,
};

use crate::text::{
    explain,
    i18n::tr,
    labels::{self, NameOfMember, short_node_title},
};

/// Maximum number of changes named in one sentence.
const MAX_NAMED: usize = 6;

/// Formats shared decisions.
#[derive(Clone, Copy)]
#[expect(missing_debug_implementations, reason = "it holds a closure")]
pub struct DecisionFormatter<'a> {
    pub framework: &'a Framework,
    /// Returns the name of a member.
    pub name: NameOfMember<'a>,
}

impl DecisionFormatter<'_> {
    /// Describes a decision that came too late to count, with all of its texts.
    pub fn describe_late(self, late: &LateDecision) -> String {
        let by = late.by.map_or_else(|| tr!("explain-somebody").to_owned(), self.name);
        let place = |node: &NodeId| short_node_title(self.framework, node);
        let taken_back = || tr!("labels-taken-back").to_owned();
        match &late.decision {
            SharedDecision::Agreed { question, agreed } => {
                let what = agreed.as_ref().map(|it| self.describe_agreement(question, it));
                let what = what.unwrap_or_else(taken_back);
                tr!("explain-late-agreed", place = place(question), name = by, what = what)
            }
            SharedDecision::Set(setting) => {
                let what = labels::describe_setting(self.framework, setting);
                match setting {
                    Setting::Target { node, .. } => {
                        tr!("explain-late-target", place = place(node), name = by, what = what)
                    }
                    Setting::Baselines(_) => tr!("explain-late-baselines", name = by, what = what),
                    Setting::Fact { id, .. } => {
                        tr!("explain-late-fact", fact = id.to_string(), name = by, what = what)
                    }
                    Setting::Judgement { key, .. } => tr!(
                        "brief-late-part",
                        part = labels::judgement_part(key),
                        name = by,
                        what = what
                    ),
                }
            }
        }
    }

    /// Describes an agreed answer, with its reason, the way it was reached and the members who
    /// disagreed.
    pub fn describe_agreement(self, question: &NodeId, agreement: &Agreement) -> String {
        let node = self.framework.node(question);
        let value = agreement.value.as_ref().zip(node);
        let value =
            value.map(|(value, node)| labels::describe_statement(self.framework, node, value));
        let reason = Some(&agreement.reason).filter(|it| !it.is_empty());
        let dissent = agreement
            .dissent
            .iter()
            .map(|(member, text)| labels::describe_dissent(&(self.name)(*member), text));
        let parts = value.into_iter().chain([labels::decision(agreement.decision).to_owned()]);
        let parts = parts.chain(reason.map(|it| tr!("labels-quoted", text = it))).chain(dissent);
        parts.collect::<Vec<_>>().join(" · ")
    }
}

/// Something that came too late to count in a review.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum LateChange {
    /// A member's answer.
    Answer(MemberId, NodeId),
    /// An agreed answer.
    Agreed(NodeId),
    /// A target or another setting of the review.
    Setting(SettingKey),
}

/// Returns the user's changes that came too late to count: their own answers, answers that they
/// recorded for guests, and shared decisions. Reviews that are unread in `workspace` or in `other`
/// are left out.
fn own_late_changes(workspace: &Workspace, other: &Workspace) -> BTreeSet<(ReviewId, LateChange)> {
    let mut out = BTreeSet::new();
    let Some(me) = workspace.me else { return out };
    for review in workspace.reviews.values() {
        if review.is_unread() || other.reviews.get(&review.id).is_some_and(|it| it.is_unread()) {
            continue;
        }
        for lane in review.lanes.values() {
            let is_own = |question: &&NodeId| {
                let answer = lane.answers.get(*question).and_then(|it| it.now.answer.as_ref());
                let recording = answer.and_then(|it| it.recording);
                lane.member == me || recording.is_some_and(|it| it.by == me)
            };
            let questions = lane.late.iter().filter(is_own).cloned();
            out.extend(questions.map(|it| (review.id, LateChange::Answer(lane.member, it))));
        }
        for late in review.dossier.late.iter().filter(|it| it.by == Some(me)) {
            let change = match &late.decision {
                SharedDecision::Agreed { question, .. } => LateChange::Agreed(question.clone()),
                SharedDecision::Set(setting) => LateChange::Setting(setting.key()),
            };
            out.insert((review.id, change));
        }
    }
    out
}

/// Returns sentences about the user's changes that turned out to be too late between the snapshots
/// `before` and `current`.
///
/// There is one for each affected review, and for each invitation that admitted more
/// people than it allows.
pub fn describe_new_late(before: &Workspace, current: &Workspace) -> Vec<String> {
    let known = own_late_changes(before, current);
    let review_state =
        |workspace: &Workspace, id: &ReviewId| workspace.reviews.get(id).map(|it| it.state);
    // If the review's state is unchanged, the user answered knowing of the reveal, and the page has
    // already said that the answer doesn't count.
    let was_announced = |(review, change): &(ReviewId, LateChange)| {
        matches!(change, LateChange::Answer(..))
            && review_state(before, review) == review_state(current, review)
    };
    let mut new: Vec<(ReviewId, LateChange)> =
        own_late_changes(current, before).into_iter().collect();
    new.retain(|it| !known.contains(it) && !was_announced(it));
    let mut sentences = Vec::new();
    for changes in new.chunk_by(|&(one, _), &(next, _)| one == next) {
        let review = changes.first().and_then(|(id, _)| current.reviews.get(id));
        let Some(review) = review else { continue };
        let framework = current.framework_of(review).map(AsRef::as_ref);
        let mut names: Vec<String> = changes
            .iter()
            .map(|(_, change)| describe_late_change(current, framework, change))
            .collect();
        let rest = names.len().saturating_sub(MAX_NAMED);
        names.truncate(MAX_NAMED);
        let names = names.join(", ");
        let what =
            if rest > 0 { tr!("results-more-places", places = names, n = rest) } else { names };
        let title = &review.title;
        sentences.push(match current.me.and_then(|me| describe_remedy(current, review, me)) {
            Some(it) => tr!("explain-late-own-waiting", review = title, what = what, remedy = it),
            None => tr!("explain-late-own", review = title, what = what),
        });
    }
    sentences.extend(new_late_submissions(before, current));
    let exceeded_before = explain::describe_exceeded_invitations(before);
    let exceeded = explain::describe_exceeded_invitations(current).into_iter();
    sentences.extend(exceeded.filter(|it| !exceeded_before.contains(it)));
    sentences
}

/// Returns the words that mark a late answer of `member`: it is too late only if nothing can make it
/// count.
pub fn mark(workspace: &Workspace, review: &Review, member: MemberId) -> &'static str {
    match workspace.late_remedy(review, member) {
        Some(_) => tr!("explain-late-mark-waiting"),
        None => tr!("explain-late-mark-lost"),
    }
}

/// Says how the late answers of `member` can still count; `None` if there are none, or they can't.
pub fn describe_remedy(workspace: &Workspace, review: &Review, member: MemberId) -> Option<String> {
    let remedy = workspace.late_remedy(review, member)?;
    let name = labels::member_label(workspace, member).name;
    Some(match remedy {
        LateRemedy::Submit => tr!("explain-late-submit").to_owned(),
        LateRemedy::AwaitSubmission => tr!("explain-late-await-submission", name = name),
        LateRemedy::Accept => tr!("explain-late-accept", name = name),
        LateRemedy::AwaitAcceptance => tr!("explain-late-await-acceptance", name = name),
    })
}

/// Returns a sentence for each other member whose late answers the user can accept in `current`,
/// and couldn't `before`.
pub fn new_late_submissions(before: &Workspace, current: &Workspace) -> Vec<String> {
    let mut sentences = Vec::new();
    for review in current.reviews.values().filter(|it| it.phase() != Phase::Finished) {
        let old = before.reviews.get(&review.id);
        let is_new = |member: &&MemberId| {
            current.me != Some(**member)
                && current.late_remedy(review, **member) == Some(LateRemedy::Accept)
                && old.and_then(|it| before.late_remedy(it, **member)) != Some(LateRemedy::Accept)
        };
        let remedies = review
            .lanes
            .keys()
            .filter(is_new)
            .filter_map(|it| describe_remedy(current, review, *it));
        sentences.extend(
            remedies.map(|it| tr!("explain-late-news", review = &review.title, remedy = it)),
        );
    }
    sentences
}

/// Describes a change in a few words.
fn describe_late_change(
    workspace: &Workspace,
    framework: Option<&Framework>,
    it: &LateChange,
) -> String {
    let place = |node: &NodeId| {
        framework.map_or_else(|| node.to_string(), |framework| short_node_title(framework, node))
    };
    match it {
        LateChange::Answer(member, question) if Some(*member) == workspace.me => place(question),
        LateChange::Answer(member, question) => {
            let name = labels::member_label(workspace, *member).name;
            tr!("explain-late-own-guest", place = place(question), name = name)
        }
        LateChange::Agreed(question) => tr!("explain-late-own-agreed", place = place(question)),
        LateChange::Setting(SettingKey::Target(node)) => {
            tr!("explain-late-own-target", place = place(node))
        }
        LateChange::Setting(SettingKey::Baselines) => tr!("explain-late-own-baselines").to_owned(),
        LateChange::Setting(SettingKey::Fact(id)) => {
            tr!("explain-late-own-fact", fact = id.to_string())
        }
        LateChange::Setting(SettingKey::Judgement(key)) => labels::judgement_part(key).to_owned(),
    }
}

/// Returns sentences for members about decisions in `review` that came too late to count.
pub fn late_decisions(workspace: &Workspace, review: &Review) -> Vec<String> {
    let Some(framework) = workspace.framework_of(review) else { return Vec::new() };
    let name = |it: MemberId| labels::member_label(workspace, it).name;
    let formatter = DecisionFormatter { framework, name: &name };
    review.dossier.late.iter().map(|it| formatter.describe_late(it)).collect()
}

/// Offers the user's answers that were sent too late for the previous review or not at all, for the
/// questions that are still open in `review`. Returns the sentence and the intent.
pub fn offer_late_answers(
    workspace: &Workspace,
    review: &Review,
) -> Option<(String, RecordAnswers)> {
    let me = workspace.me?;
    let before = workspace.review_before(review)?;
    let lane = before.lanes.get(&me)?;
    let missed: BTreeSet<&NodeId> =
        lane.drafts.iter().flat_map(|it| &it.questions).chain(&lane.late).collect();
    if review.phase() != Phase::Collecting || before.phase() != Phase::Finished || missed.is_empty()
    {
        return None;
    }
    let earlier_framework = workspace.framework_of(before)?;
    let mut answers = Vec::new();
    for question in review.questions_of(workspace.framework_of(review)?, me) {
        if missed.contains(&question.id)
            && earlier_framework.node(&question.id) == Some(question)
            && review.answer_of(me, &question.id).is_none()
            && let Some(answer) = before.answer_of(me, &question.id)
        {
            answers.push((question.id.clone(), Some(answer.clone())));
        }
    }
    if answers.is_empty() {
        return None;
    }
    let sentence = tr!("delivery-late-work", n = answers.len(), review = &before.title);
    Some((sentence, RecordAnswers { review: review.id, source: None, answers }))
}
