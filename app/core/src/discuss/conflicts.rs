//! Items with conflicting values: the values, their authors, and the reason why the user can't
//! choose.
//!
//! An *item* here is one person's answer, an agreed answer, or any other value that facilitators
//! share.

mod shared;

use muster_base::ids::{ActionId, MemberId, NodeId, ReviewId};
use muster_model::{
    content::{
        action::{ActionField, FollowUpKey},
        agreement::Agreement,
    },
    document::{ConflictContent, ConflictingValue},
    review::KeepValue,
    snapshot::{
        Review, Workspace,
        conflict::{Conflict, ConflictSubject},
    },
};
use muster_scoring::{
    answer::setting::SettingKey,
    framework::{Framework, Node},
};
use serde::Serialize;

use crate::{
    navigation::screen::Screen,
    text::{i18n::tr, labels, refusal},
};

/// Identifies an item that can have conflicting values.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ConflictPlace {
    /// An answer: review, question and respondent (`None` for an agreed answer).
    Answer(ReviewId, NodeId, Option<MemberId>),
    /// A field of an action.
    Action(ActionId, ActionField),
    /// A field of a finding, a check between reviews, the summary or the requested decision.
    FollowUp(FollowUpKey),
    Setting(ReviewId, SettingKey),
}

/// An item with conflicting values.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct ConflictCase {
    pub place: ConflictPlace,
    /// Review and dimension; for an action, the assessment and “Plan”.
    pub location: String,
    /// Question, or field of an action.
    pub question: String,
    /// Sentence about the owner of the item and the origin of the conflict.
    pub explanation: String,
    /// All values; the first one counts until one is chosen.
    pub values: Vec<ConflictValue>,
    /// Reason why the user can't choose, if so.
    pub why_not: Option<String>,
    /// Page on which a new value can be written.
    #[serde(skip)]
    pub page: Screen,
}

/// One of several conflicting values.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct ConflictValue {
    /// Value as text.
    pub text: String,
    /// Reason, basis and evidence; may be empty.
    pub details: String,
    /// Author, device and time.
    pub source: String,
    /// Intent to keep this value.
    #[serde(skip)]
    pub keep: Option<KeepValue>,
}

/// Returns all items with conflicting values, those that the user can settle first.
pub fn conflict_cases(workspace: &Workspace) -> Vec<ConflictCase> {
    let all = workspace.conflicts();
    let mut cases: Vec<ConflictCase> =
        all.iter().filter_map(|it| ConflictCase::new(workspace, it)).collect();
    cases.extend(
        workspace.rival_edits().iter().filter_map(|it| shared::describe_rivals(workspace, it)),
    );
    cases.sort_by_key(|it| it.why_not.is_some());
    cases
}

impl ConflictCase {
    fn new(workspace: &Workspace, conflict: &Conflict) -> Option<Self> {
        let review: &Review = workspace.reviews.get(&conflict.review)?;
        let framework = workspace.framework_of(review)?;
        let node = framework.node(&conflict.question)?;
        let dimension = framework.dimension_of(&conflict.question);
        let dimension = dimension.map_or("", |(_, it)| framework.localized(&it.text));
        let (member, explanation, page) = match conflict.subject {
            ConflictSubject::Answer(member) if Some(member) == workspace.me => {
                (Some(member), tr!("conflicts-mine").to_owned(), Screen::Answer)
            }
            ConflictSubject::Answer(member) => {
                let name = labels::member_label(workspace, member).name;
                (Some(member), tr!("conflicts-theirs", name = name), Screen::Discuss)
            }
            ConflictSubject::GuestAnswer(member) => {
                let name = labels::member_label(workspace, member).name;
                (Some(member), tr!("conflicts-guest", name = name), Screen::Answer)
            }
            ConflictSubject::Agreed => (None, tr!("conflicts-agreed").to_owned(), Screen::Discuss),
        };
        let why_not = workspace.may(conflict.permission()).err().map(|it| refusal::headline(&it));
        let value = |(index, it): (usize, &ConflictingValue)| {
            conflict_value(workspace, framework, node, it, conflict.keep_value(index))
        };
        Some(Self {
            place: ConflictPlace::Answer(conflict.review, conflict.question.clone(), member),
            location: [review.title.as_str(), dimension].join(" · "),
            question: labels::question_title(framework, node),
            explanation,
            values: conflict.values.iter().enumerate().map(value).collect(),
            why_not,
            page,
        })
    }
}

/// Returns the name of an author; “you” for the user.
fn describe_author(workspace: &Workspace, member: Option<MemberId>) -> String {
    match member {
        Some(it) if Some(it) == workspace.me => tr!("conflicts-you").to_owned(),
        Some(it) => labels::member_label(workspace, it).name,
        None => tr!("conflicts-unknown").to_owned(),
    }
}

fn conflict_value(
    workspace: &Workspace,
    framework: &Framework,
    node: &Node,
    version: &ConflictingValue,
    keep: Option<KeepValue>,
) -> ConflictValue {
    let (text, details) = match &version.content {
        ConflictContent::Answer(answer) => (
            labels::describe_answer(framework, node, answer.as_ref()),
            answer.as_ref().map_or_default(labels::answer_details),
        ),
        ConflictContent::Agreed(None) => (tr!("labels-taken-back").to_owned(), String::new()),
        ConflictContent::Agreed(Some(agreed)) => agreed_value(workspace, framework, node, agreed),
    };
    let by = describe_author(workspace, version.by);
    let mut devices = workspace.members.values().flat_map(|it| &it.devices);
    let device = match devices.find(|it| Some(it.device) == version.device) {
        Some(it) if it.device == workspace.device => tr!("conflicts-this-device").to_owned(),
        Some(it) => it.name.clone(),
        None => tr!("conflicts-no-device").to_owned(),
    };
    let source = format!("{by}, {device}, {}", labels::format_moment(version.at));
    ConflictValue { text: labels::capitalize(&text), details, source, keep }
}

/// Returns the agreed answer as text, and its reason and dissent.
fn agreed_value(
    workspace: &Workspace,
    framework: &Framework,
    node: &Node,
    agreed: &Agreement,
) -> (String, String) {
    let text = labels::describe_agreed_value(framework, Some(node), agreed);
    let reason = Some(&agreed.reason).filter(|it| !it.is_empty());
    let reason = reason.map(|it| tr!("labels-quoted", text = it));
    let dissent = agreed.dissent.iter().map(|(who, reason)| {
        labels::describe_dissent(&labels::member_label(workspace, *who).name, reason)
    });
    (text, reason.into_iter().chain(dissent).collect::<Vec<_>>().join(" · "))
}
