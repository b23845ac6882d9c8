//! Labels for values of the model, such as roles, secrecy, answers and times.

use std::{collections::BTreeSet, sync::Arc};

use muster_formats::answers::sheet::is_level_number;

use muster_base::{
    exact::Exact,
    ids::{DeviceId, MemberId, Name, NodeId, OptionId, ReviewId, RungId},
    names::is_same_name,
    time::{Date, Timestamp},
};
use muster_model::{
    content::{
        action::{
            ActionAssignee, ActionEntry, ActionField, ActionOrigin, ActionState, AddressedFinding,
            ReviewInterval,
        },
        agreement::Agreement,
        finding::{FindingField, FindingState},
    },
    control::{
        Invite, Member, ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::{Review, Workspace, succession::NextReview},
};
use muster_scoring::{
    answer::{
        Answer, AnswerBasis, AnswerValue,
        evidence::{Evidence, EvidenceContent, size_in_words},
        judgement::{Decision, FindingStatus, JudgementKey, JudgementValue, Severity},
        setting::{Setting, TargetLevel, supported::AvailableTarget},
    },
    framework::{Framework, Node, Scale},
    score::Tier,
};
use muster_system::local_time;

use crate::text::{
    i18n::{self, tr},
    recording,
};

/// Name and colour of a person on pages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PersonLabel {
    pub id: MemberId,
    /// Name, with a mark for former members; the first digits of the id if the name is unknown.
    pub name: String,
    /// Position in the order in which members joined, which decides the colour.
    pub seniority: usize,
}

/// Returns a remark if the user gave answers in `review` that this device can't read.
pub fn sealed_note(workspace: &Workspace, review: &Review) -> Option<&'static str> {
    workspace.has_sealed_answers(review.id).then(|| tr!("labels-own-sealed"))
}

/// Returns a sentence for each member whose conflicting answers aren't in the list of conflicts to
/// resolve.
///
/// Either the answers are hidden until the reveal, or the reveal has already fixed which of them
/// counts.
pub fn unlisted_conflicts(workspace: &Workspace) -> Vec<String> {
    let title =
        |review: ReviewId| workspace.reviews.get(&review).map_or("", |it| it.title.as_str());
    let name = |member: MemberId| member_label(workspace, member).name;
    let hidden = workspace.hidden_conflicts().into_iter();
    let hidden = hidden.map(|(review, member)| {
        tr!("conflicts-hidden", name = name(member), title = title(review))
    });
    let fixed = workspace.fixed_conflicts().into_iter().filter_map(|conflict| {
        let framework = workspace.framework_of(workspace.reviews.get(&conflict.review)?)?;
        let questions = conflict.questions.iter().map(|it| question_name(framework, it));
        Some(tr!(
            "conflicts-fixed",
            name = name(conflict.member),
            title = title(conflict.review),
            questions = questions.collect::<Vec<_>>().join(", ")
        ))
    });
    hidden.chain(fixed).collect()
}

/// Returns name and colour of `member`.
pub fn member_label(workspace: &Workspace, member: MemberId) -> PersonLabel {
    match workspace.members.get(&member) {
        Some(it) => {
            let name = match it.removed {
                None => it.name.clone(),
                Some(removed) if removed.by == member => tr!("labels-who-left", name = &it.name),
                Some(_) => tr!("labels-who-removed", name = &it.name),
            };
            PersonLabel { id: member, name, seniority: it.seniority }
        }
        None => PersonLabel {
            id: member,
            name: tr!("labels-who-unknown", id = member.short()),
            seniority: 0,
        },
    }
}

/// Names the role of `member`.
pub fn role_of(member: &Member) -> &'static str {
    role(member.role)
}

/// Returns the name of `member` without any mark; the first digits of the id if the name is
/// unknown.
pub fn member_name(workspace: &Workspace, member: MemberId) -> String {
    workspace.members.get(&member).map_or_else(|| member.short(), |it| it.name.clone())
}

/// Returns the name of the author of a change, who may be unknown.
pub fn author_name(workspace: &Workspace, author: Option<MemberId>) -> String {
    author.map_or_else(|| tr!("labels-somebody").to_owned(), |it| member_name(workspace, it))
}

/// Names the imported table whose levels are in the lane of `member`; `None` if the lane holds a
/// person's answers.
pub fn source_name(review: &Review, member: MemberId) -> Option<String> {
    review.is_source(member).then(|| match review.settings.judged(&JudgementKey::Source) {
        Some(JudgementValue::Source { file, .. }) => tr!("labels-source", file = file),
        _ => tr!("labels-source-unnamed").to_owned(),
    })
}

/// Returns the name under which the lane of `member` is shown: theirs, or that of the table that
/// they imported.
pub fn lane_name(workspace: &Workspace, review: &Review, member: MemberId) -> String {
    source_name(review, member).unwrap_or_else(|| member_name(workspace, member))
}

/// Returns the label of `member`, with the name of the table if their lane holds an imported one.
pub fn lane_label(workspace: &Workspace, review: &Review, member: MemberId) -> PersonLabel {
    let label = member_label(workspace, member);
    PersonLabel { name: source_name(review, member).unwrap_or(label.name), ..label }
}

/// Returns the [`lane_name`] of a respondent. For a guest it adds the route by which `answer` came.
pub fn respondent_name(
    workspace: &Workspace,
    review: &Review,
    member: MemberId,
    answer: Option<&Answer>,
) -> String {
    let name = lane_name(workspace, review, member);
    let Some(recorded) = answer.and_then(|it| it.recording) else { return name };
    format!("{name} ({})", recording::describe_in_full(recorded, &|it| member_name(workspace, it)))
}

/// Returns all members, in the order they joined.
pub fn all_members(workspace: &Workspace) -> Vec<PersonLabel> {
    let mut all: Vec<PersonLabel> =
        workspace.members.keys().map(|it| member_label(workspace, *it)).collect();
    all.sort_by(|a, b| a.seniority.cmp(&b.seniority).then(a.id.cmp(&b.id)));
    all
}

/// Returns the name of `device`, with its owner unless it is the user's own.
pub fn device_name(workspace: &Workspace, device: Option<DeviceId>) -> String {
    let Some(device) = device else { return tr!("labels-device-unknown").to_owned() };
    if device == workspace.device {
        return tr!("labels-device-this").to_owned();
    }
    let member_and_card = workspace.members.values().find_map(|member| {
        let card = member.devices.iter().find(|it| it.device == device)?;
        Some((member, card))
    });
    match member_and_card {
        Some((member, card)) if Some(member.id) == workspace.me => card.name.clone(),
        Some((member, card)) => tr!("labels-device-of", device = &card.name, member = &member.name),
        None => tr!("labels-device-id", id = device.short()),
    }
}

/// Returns `text` with a capital at its beginning.
pub fn capitalize(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().map_or_else(String::new, |it| it.to_uppercase().chain(characters).collect())
}

/// Returns `text` for the middle of a sentence, with a lower-case first letter if the language
/// requires it.
pub fn lower_first(text: &str) -> String {
    // The first word may be a noun.
    if i18n::current_locale().conventions().capitalizes_nouns {
        return text.to_owned();
    }
    let mut characters = text.chars();
    characters.next().map_or_else(String::new, |it| it.to_lowercase().chain(characters).collect())
}

/// Returns the label for a role.
pub fn role(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("labels-role-observer"),
        Role::Respondent => tr!("labels-role-respondent"),
        Role::Facilitator => tr!("labels-role-facilitator"),
        Role::Owner => tr!("labels-role-owner"),
    }
}

/// Returns the label for a role inside a sentence.
pub fn role_within(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("labels-role-within-observer"),
        Role::Respondent => tr!("labels-role-within-respondent"),
        Role::Facilitator => tr!("labels-role-within-facilitator"),
        Role::Owner => tr!("labels-role-within-owner"),
    }
}

/// Returns a role with its article, if the language has one.
pub fn role_with_article(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("explain-a-role-observer"),
        Role::Respondent => tr!("explain-a-role-respondent"),
        Role::Facilitator => tr!("explain-a-role-facilitator"),
        Role::Owner => tr!("explain-a-role-owner"),
    }
}

/// Describes the permissions of a role.
pub fn role_means(role: Role) -> &'static str {
    match role {
        Role::Observer => tr!("labels-role-means-observer"),
        Role::Respondent => tr!("labels-role-means-respondent"),
        Role::Facilitator => tr!("labels-role-means-facilitator"),
        Role::Owner => tr!("labels-role-means-owner"),
    }
}

/// Returns the scope of `review`. If the workspace has several assessments, the assessment's title
/// comes first.
pub fn scope(workspace: &Workspace, review: &Review) -> String {
    let Some(assessment) = workspace.assessments.get(&review.assessment) else {
        return String::new();
    };
    let title = (workspace.assessments.len() > 1).then_some(&assessment.title);
    let title = title.filter(|it| **it != assessment.scope);
    let parts = title.into_iter().chain([&assessment.scope]).filter(|it| !it.is_empty());
    parts.map(String::as_str).collect::<Vec<_>>().join(" · ")
}

/// Returns the title and scope of a review on one line.
pub fn review_and_scope(workspace: &Workspace, review: &Review) -> String {
    let scope = scope(workspace, review);
    if scope.is_empty() { review.title.clone() } else { format!("{} · {scope}", review.title) }
}

/// Returns the title of a review for a sentence: `“2026 H2”`. It adds the id if another review has
/// the same title, and the assessment if there are several.
pub fn review_title(workspace: &Workspace, review: &Review) -> String {
    let is_namesake = |it: &Review| it.id != review.id && is_same_name(&it.title, &review.title);
    let mut title = tr!("labels-quoted", text = &review.title);
    if workspace.reviews.values().any(|it| is_namesake(it)) {
        title = format!("{title} ({})", review.id.short());
    }
    match workspace.assessments.get(&review.assessment) {
        Some(it) if workspace.latest_assessments().len() > 1 => {
            tr!("labels-review-of", review = title, assessment = &it.title)
        }
        Some(_) | None => title,
    }
}

/// Returns the label for the state of a review.
pub fn review_state(state: ReviewState) -> &'static str {
    match state {
        ReviewState::Open => tr!("labels-state-open"),
        ReviewState::Revealed => tr!("labels-state-revealed"),
        ReviewState::Closed => tr!("labels-state-closed"),
    }
}

/// Returns the label for a kind of evidence, from the framework.
pub fn evidence_kind(kind: &str) -> String {
    // Not translated: a kind of evidence in shipped frameworks.
    match kind.replace(['-', '_'], " ") {
        kind if kind == "exercise record" => tr!("labels-kind-exercise-record").to_owned(),
        kind => kind,
    }
}

/// Returns the label for the way in which the group reached an agreed answer.
pub fn decision(decision: Decision) -> &'static str {
    match decision {
        Decision::Agreed => tr!("labels-decision-agreed"),
        Decision::Majority => tr!("labels-decision-majority"),
        Decision::Facilitator => tr!("labels-decision-facilitator"),
        Decision::LeftOpen => tr!("labels-decision-left-open"),
    }
}

/// Returns the label for a secrecy setting.
pub fn secrecy(secrecy: Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => tr!("labels-secrecy-open"),
        Secrecy::Blind => tr!("labels-secrecy-blind"),
    }
}

/// Explains a secrecy setting.
pub fn secrecy_means(secrecy: Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => tr!("labels-secrecy-means-open"),
        Secrecy::Blind => tr!("labels-secrecy-means-blind"),
    }
}

/// Returns the options of `scale` that are levels, lowest first: without “not applicable” and “not
/// answered”.
pub fn scale_levels(scale: &Scale) -> Vec<&OptionId> {
    scale.numbered_levels().map(|(_, level)| &level.id).collect()
}

/// Returns the number of the level `option`, which is shown beside its label.
pub fn level_number(framework: &Framework, question: &Node, option: &OptionId) -> Option<usize> {
    framework.scale_of(question)?.level_number(option)
}

/// Returns the position of `option` among the levels of `question`, from 0, and the number of
/// levels.
pub fn level_at(
    framework: &Framework,
    question: &Node,
    option: &OptionId,
) -> Option<(usize, usize)> {
    let levels = scale_levels(framework.scale_of(question)?);
    Some((levels.iter().position(|it| *it == option)?, levels.len()))
}

/// Returns the short label of `option` on the scale of `question`.
pub fn option_label<'a>(framework: &'a Framework, question: &Node, option: &OptionId) -> &'a str {
    let choice = framework.scale_of(question).and_then(|it| it.option(option));
    choice.map_or("", |it| framework.localized(&it.label))
}

/// Describes the value of an answer in a few words.
pub fn describe_statement(framework: &Framework, question: &Node, value: &AnswerValue) -> String {
    describe_value(framework, Some(question), value)
}

/// Describes the value of an answer to a question that the framework may no longer have.
pub fn describe_value(
    framework: &Framework,
    question: Option<&Node>,
    value: &AnswerValue,
) -> String {
    match value {
        AnswerValue::Option(option) => {
            let label = question.map_or("", |it| option_label(framework, it, option));
            match question.and_then(|it| level_number(framework, it, option)) {
                Some(number) if label.is_empty() || label == number.to_string() => {
                    tr!("labels-level", n = number)
                }
                Some(number) if is_level_number(label, number) => label.to_owned(),
                Some(number) => tr!("labels-level-label", n = number, label = label),
                None if label.is_empty() => option.to_string(),
                None => label.to_owned(),
            }
        }
        AnswerValue::NotApplicable { reason } if reason.is_empty() => {
            tr!("answer-mark-not-applicable").to_owned()
        }
        AnswerValue::Text(text) if text.is_empty() => tr!("notes-text-missing").to_owned(),
        AnswerValue::NotApplicable { reason } => tr!("labels-not-applicable", reason = reason),
        AnswerValue::DontKnow => tr!("labels-dont-know").to_owned(),
        AnswerValue::Text(text) => tr!("labels-quoted", text = text),
        AnswerValue::Number(number) => number.clone(),
    }
}

/// Describes an answer with its note, and with its basis unless it is only claimed.
pub fn describe_full_answer(
    framework: &Framework,
    question: Option<&Node>,
    answer: &Answer,
) -> String {
    let mut text = describe_value(framework, question, &answer.value);
    if answer.basis != AnswerBasis::Claimed {
        text = format!("{text}, {}", describe_basis(answer.basis, &answer.evidence));
    }
    if answer.note.is_empty() { text } else { format!("{text}: {}", answer.note) }
}

/// Describes an agreed answer and the way in which the group reached it:
/// `level 4, Managed, agreed`.
pub fn describe_agreed_value(
    framework: &Framework,
    question: Option<&Node>,
    agreed: &Agreement,
) -> String {
    let decision = decision(agreed.decision);
    match &agreed.value {
        Some(value) => format!("{}, {decision}", describe_value(framework, question, value)),
        None => decision.to_owned(),
    }
}

/// Describes an agreed answer with its reason and dissent; “withdrawn” if there is none.
pub fn describe_agreement(
    workspace: &Workspace,
    framework: &Framework,
    question: Option<&Node>,
    agreed: Option<&Agreement>,
) -> String {
    let Some(agreed) = agreed else { return tr!("labels-taken-back").to_owned() };
    let mut text = describe_agreed_value(framework, question, agreed);
    if !agreed.reason.is_empty() {
        text = format!("{text}: {}", agreed.reason);
    }
    for (member, reason) in &agreed.dissent {
        let name = member_name(workspace, *member);
        text = format!("{text}; {}", describe_dissent(&name, reason));
    }
    text
}

/// Names a member who dissents, with their words if there are any to show.
pub fn describe_dissent(name: &str, words: &str) -> String {
    if words.is_empty() {
        tr!("agree-dissent-of", who = name)
    } else {
        tr!("conflicts-dissents", name = name, what = words)
    }
}

/// Describes an answer in a few words; “taken back” if there is none.
pub fn describe_answer(framework: &Framework, question: &Node, answer: Option<&Answer>) -> String {
    match answer {
        Some(it) => describe_statement(framework, question, &it.value),
        None => tr!("labels-taken-back").to_owned(),
    }
}

/// Describes an answer as briefly as possible: its level without the label, or “no answer”.
pub fn describe_answer_briefly(
    framework: &Framework,
    question: &Node,
    answer: Option<&Answer>,
) -> String {
    match answer.map(|it| &it.value) {
        None => tr!("labels-no-answer").to_owned(),
        Some(AnswerValue::Option(option)) => match level_number(framework, question, option) {
            Some(number) => tr!("labels-level", n = number),
            None => option.to_string(),
        },
        Some(other) => describe_statement(framework, question, other),
    }
}

/// Returns the label for the basis of an answer: claimed, documented or tested. A test without
/// `evidence` is shown as the respondent's own statement.
pub fn describe_basis<T>(basis: AnswerBasis, evidence: &[T]) -> String {
    match basis {
        AnswerBasis::Claimed => tr!("labels-basis-claimed").to_owned(),
        AnswerBasis::Documented => tr!("labels-basis-documented").to_owned(),
        AnswerBasis::Tested(date) if evidence.is_empty() => {
            tr!("labels-basis-stated", day = format_day(date))
        }
        AnswerBasis::Tested(date) => tr!("labels-basis-tested", day = format_day(date)),
    }
}

/// Returns basis, note and evidence of `answer` in words.
pub fn answer_details(answer: &Answer) -> String {
    let mut parts = vec![describe_basis(answer.basis, &answer.evidence)];
    if !answer.note.is_empty() {
        parts.push(tr!("labels-quoted", text = &answer.note));
    }
    parts.extend(answer.evidence.iter().map(describe_evidence));
    parts.join(" · ")
}

/// Returns the short reference and text of `question` on one line.
pub fn question_title(framework: &Framework, question: &Node) -> String {
    let text = framework.localized(&question.text);
    match question.reference.as_str() {
        "" => text.to_owned(),
        reference => format!("{reference} {text}"),
    }
}

/// Returns the reference and the short title of `question`: `S6 On-call cover`.
pub fn question_subject(framework: &Framework, question: &Node) -> String {
    match (question.reference.as_str(), framework.short_title(question)) {
        (reference, title) if reference.is_empty() || reference == title => title.to_owned(),
        (reference, title) => format!("{reference} {title}"),
    }
}

/// Returns the label for the severity of a finding.
pub fn severity(severity: Severity) -> &'static str {
    match severity {
        Severity::Critical => tr!("brief-severity-critical"),
        Severity::High => tr!("brief-severity-high"),
        Severity::Medium => tr!("brief-severity-medium"),
        Severity::Low => tr!("brief-severity-low"),
    }
}

/// Returns the name of a part of the facilitator's judgement, for the middle of a sentence.
pub fn judgement_part(key: &JudgementKey) -> &'static str {
    match key {
        JudgementKey::Summary => tr!("brief-part-summary"),
        JudgementKey::Finding(_) | JudgementKey::FindingNumbers => tr!("brief-part-finding"),
        JudgementKey::Check(_) => tr!("brief-part-check"),
        JudgementKey::Strength(_) => tr!("brief-part-strength"),
        JudgementKey::Quotations(_) => tr!("brief-part-quotations"),
        JudgementKey::Carried(_) => tr!("brief-part-carried"),
        JudgementKey::PreparedBy => tr!("brief-part-author"),
        JudgementKey::Marking => tr!("brief-part-marking"),
        JudgementKey::JobTitle(_) => tr!("brief-part-job-title"),
        JudgementKey::LeftOut(_) => tr!("questions-part-left-out"),
        JudgementKey::Source
        | JudgementKey::Origin
        | JudgementKey::SourceNumbers
        | JudgementKey::OutOfScope => tr!("tables-source"),
    }
}

/// Names the state of a finding.
pub fn finding_state(state: FindingState) -> &'static str {
    match state {
        FindingState::Open => tr!("plan-stand-open"),
        FindingState::Accepted => tr!("plan-accepted"),
        FindingState::Fixed => tr!("board-fixed"),
    }
}

/// Says how often reviews take place.
pub fn review_interval(interval: ReviewInterval) -> &'static str {
    match interval {
        ReviewInterval::Quarter => tr!("plan-interval-quarter"),
        ReviewInterval::HalfYear => tr!("plan-interval-half-year"),
        ReviewInterval::Year => tr!("plan-interval-year"),
    }
}

/// Returns the value of `setting` as text.
pub fn describe_setting(framework: &Framework, setting: &Setting) -> String {
    match setting {
        Setting::Target { node, target_level: Some(level) } => target_level(framework, node, level),
        Setting::Fact { number: Some(number), .. } => format_figure(number),
        Setting::Target { .. } | Setting::Fact { .. } => tr!("labels-taken-back").to_owned(),
        Setting::Baselines(names) if names.is_empty() => tr!("reports-whole-framework").to_owned(),
        Setting::Baselines(names) => names.iter().map(Name::as_str).collect::<Vec<_>>().join(", "),
        Setting::Judgement { value, .. } => describe_judgement(value.as_ref()),
    }
}

/// Names a field of a finding.
pub fn finding_field(field: FindingField) -> &'static str {
    match field {
        FindingField::Record | FindingField::Title => tr!("brief-finding"),
        FindingField::Questions => tr!("results-findings-question"),
        FindingField::Severity => tr!("brief-severity"),
        FindingField::Observation => tr!("brief-observation"),
        FindingField::Consequence => tr!("brief-consequence"),
        FindingField::Advice => tr!("plan-advice"),
        FindingField::Response => tr!("brief-response"),
        FindingField::AcceptedUntil => tr!("plan-risk-until"),
        FindingField::State | FindingField::Unchecked => tr!("plan-field-status"),
    }
}

/// Returns the words that a facilitator wrote into a part of the judgement; “taken back” if there
/// are none.
pub fn describe_judgement(value: Option<&JudgementValue>) -> String {
    match value {
        Some(JudgementValue::Text(text) | JudgementValue::Summary { text, .. }) => text.clone(),
        Some(JudgementValue::Check(it)) => it.seen.clone(),
        Some(JudgementValue::Quotations(texts)) => texts.join(" · "),
        Some(
            JudgementValue::Carried(_)
            | JudgementValue::SourceNumbers(_)
            | JudgementValue::FindingNumbers(_)
            | JudgementValue::Questions(_),
        ) => String::new(),
        Some(JudgementValue::Finding(finding)) => {
            let texts = [
                finding.title.as_str(),
                &finding.observation,
                &finding.consequence,
                &finding.next_step,
                &finding.response,
            ];
            let status = match finding.status {
                Some(FindingStatus::Resolved) => tr!("brief-state-resolved"),
                Some(FindingStatus::RiskAccepted) => tr!("brief-state-accepted"),
                Some(FindingStatus::Open) | None => "",
            };
            let parts = finding.severity.map(severity).into_iter().chain([status]).chain(texts);
            parts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · ")
        }
        Some(JudgementValue::Origin(it)) => it.workspace.clone(),
        Some(JudgementValue::Source { file, .. }) => file.clone(),
        Some(JudgementValue::Removed) | None => tr!("labels-taken-back").to_owned(),
    }
}

/// Returns the short name of a question: its reference, or its id.
pub fn short_name(question: &Node) -> String {
    if question.reference.is_empty() { question.id.to_string() } else { question.reference.clone() }
}

/// Returns the short name of a question, or the text of another node.
pub fn node_name(framework: &Framework, node: &Node) -> String {
    let text = framework.localized(&node.text);
    if node.is_question() || text.is_empty() { short_name(node) } else { text.to_owned() }
}

/// Returns the searchable text of a question besides its short title: its id, its wording, its help
/// and its levels.
pub fn question_search_text(framework: &Framework, question: &Node) -> String {
    let texts = [&question.text, &question.guidance].into_iter().chain(question.anchors.values());
    let texts = texts.map(|it| framework.localized(it));
    [question.id.as_str()].into_iter().chain(texts).collect::<Vec<_>>().join(" ")
}

/// Returns the value of a field of an action as text; “nothing” if it is empty.
pub fn describe_entry(workspace: &Workspace, framework: &Framework, entry: &ActionEntry) -> String {
    let text = match entry {
        ActionEntry::Title(words) | ActionEntry::Description(words) => {
            Some(words.clone()).filter(|it| !it.is_empty())
        }
        ActionEntry::Origin(origin) => origin.as_ref().map(|it| describe_origin(framework, it)),
        ActionEntry::Review(review) => review.map(|id| {
            let found = workspace.reviews.get(&id);
            found.map_or_else(|| id.short(), |it| it.title.clone())
        }),
        ActionEntry::Node(node) => node.as_ref().map(|it| node_title(framework, it)),
        ActionEntry::Owner(owner) => owner.as_ref().map(|it| action_owner(workspace, it)),
        ActionEntry::Finding(finding) => {
            finding.as_ref().map(|it| describe_addressed(workspace, framework, it))
        }
        ActionEntry::Cost(it) => it.as_ref().map(super::money::format_money),
        ActionEntry::Routine(routine) => routine.as_ref().map(|it| rhythm(it.months)),
        ActionEntry::Asked(it) | ActionEntry::Heard(it) | ActionEntry::Due(it) => {
            it.map(format_day)
        }
        ActionEntry::Status(it) => Some(match it.closed_on() {
            Some(closed) => tr!("labels-status-on", status = status(*it), day = format_day(closed)),
            None => status(*it).to_owned(),
        }),
        ActionEntry::Removed => Some(tr!("labels-taken-back").to_owned()),
    };
    text.unwrap_or_else(|| tr!("labels-nothing").to_owned())
}

/// Names the finding that an action addresses by its number, with the level that the action aims
/// at.
fn describe_addressed(
    workspace: &Workspace,
    framework: &Framework,
    link: &AddressedFinding,
) -> String {
    let is_listed = |review: &&Arc<Review>| {
        workspace.framework_of(review).is_some_and(|it| it.hash() == framework.hash())
    };
    let find = |it: &Arc<Review>| workspace.findings(it).get(&link.id).cloned();
    let mut reviews: Vec<_> = workspace.reviews.values().filter(is_listed).collect();
    reviews.sort_by_key(|it| it.ordinal);
    let Some(finding) = reviews.into_iter().rev().find_map(find) else {
        return tr!("labels-taken-back").to_owned();
    };
    match finding.questions.first().and_then(|it| framework.node(it)).zip(link.aim.clone()) {
        Some((question, aim)) => {
            let level = describe_statement(framework, question, &AnswerValue::Option(aim));
            tr!("plan-finding-aim", n = finding.number, level = level)
        }
        None => finding.number.to_string(),
    }
}

/// Returns the label for the state of an action.
pub fn status(status: ActionState) -> &'static str {
    match status {
        ActionState::Open => tr!("labels-status-open"),
        ActionState::InProgress => tr!("labels-status-in-progress"),
        ActionState::Done(_) => tr!("labels-status-done"),
        ActionState::Dropped(_) => tr!("labels-status-dropped"),
    }
}

/// Returns the word for the state of an action in JSON.
pub fn status_key(status: ActionState) -> String {
    status.status_name().replace(' ', "-")
}

/// Returns the short name of a question.
pub fn question_name(framework: &Framework, id: &NodeId) -> String {
    framework.node(id).map_or_else(|| id.to_string(), short_name)
}

/// Returns the reference of a question with its short title, or the reference alone if the title is
/// a whole sentence.
pub fn question_label(framework: &Framework, id: &NodeId) -> String {
    match framework.node(id) {
        Some(it) if is_short_title(framework.short_title(it)) => question_subject(framework, it),
        Some(_) | None => question_name(framework, id),
    }
}

/// Returns the name of a field of an action.
pub fn action_field(field: ActionField) -> &'static str {
    match field {
        ActionField::Node => tr!("plan-field-node"),
        ActionField::Title => tr!("plan-field-title"),
        ActionField::Description => tr!("plan-field-description"),
        ActionField::Origin => tr!("plan-field-origin"),
        ActionField::Finding => tr!("plan-field-finding"),
        ActionField::Review => tr!("plan-field-review"),
        ActionField::Owner => tr!("plan-field-owner"),
        ActionField::Due => tr!("plan-field-due"),
        ActionField::Cost => tr!("plan-field-cost"),
        ActionField::Asked => tr!("plan-field-asked"),
        ActionField::Heard => tr!("plan-field-heard"),
        ActionField::Routine => tr!("plan-field-routine"),
        ActionField::Status => tr!("plan-field-status"),
    }
}

/// Describes the origin of an action.
pub fn describe_origin(framework: &Framework, origin: &ActionOrigin) -> String {
    match origin {
        ActionOrigin::Gap(node) => tr!("labels-origin-gap", place = node_title(framework, node)),
        ActionOrigin::Disagreement(node) => {
            tr!("labels-origin-disagreement", place = node_title(framework, node))
        }
        ActionOrigin::Finding(text) => tr!("labels-origin-finding", text = text),
    }
}

/// Returns the name of an action's owner.
pub fn action_owner(workspace: &Workspace, owner: &ActionAssignee) -> String {
    match owner {
        ActionAssignee::Member(id) => member_label(workspace, *id).name,
        ActionAssignee::Named(name) => name.clone(),
    }
}

/// Returns the title of a node: reference and text for a question, otherwise its text.
pub fn node_title(framework: &Framework, node: &NodeId) -> String {
    let text = framework.node(node).map_or_default(|it| question_title(framework, it));
    if text.is_empty() { node.to_string() } else { text }
}

/// Describes the targets of a closed review that were changed since the closing; `None` if there
/// are none.
pub fn later_targets(framework: &Framework, review: &Review) -> Option<String> {
    let at_closing = review.settings.targets_at_closing.as_ref()?;
    let current = review.settings.targets();
    let mut nodes: BTreeSet<&NodeId> = at_closing.keys().chain(current.keys()).collect();
    nodes.retain(|it| at_closing.get(*it) != current.get(*it));
    let sentences = nodes.into_iter().map(|id| {
        let describe = |target: Option<&TargetLevel>| match target {
            Some(it) => target_level(framework, id, it),
            None => tr!("labels-target-none").to_owned(),
        };
        let title =
            framework.node(id).map_or_else(|| id.to_string(), |it| question_title(framework, it));
        let before = describe(at_closing.get(id));
        let after = describe(current.get(id));
        match review.settings.targets.get(id) {
            Some(it) => {
                let day = format_day(local_time::local_day(it.now.at));
                tr!("labels-target-later", title = title, before = before, now = after, day = day)
            }
            None => tr!("labels-target-cleared", title = title, before = before),
        }
    });
    let sentences: Vec<String> = sentences.collect();
    Some(tr!("labels-targets-later", changes = sentences.join("; ")))
}

/// Returns the name of a target for `node`: a level with its number, or a tier.
pub fn target_level(framework: &Framework, node: &NodeId, target: &TargetLevel) -> String {
    let (TargetLevel::Option(id) | TargetLevel::Rung(id)) = target;
    let Some(node) = framework.node(node) else { return id.to_string() };
    let mut available = framework.available_targets(node).into_iter();
    let (number, label) = match available.find(|it| it.as_target() == *target) {
        Some(AvailableTarget::Option(it)) => {
            (framework.level_number_at(node, id), framework.localized(&it.label))
        }
        Some(AvailableTarget::Rung(it)) => (None, framework.localized(&it.name)),
        None => (None, ""),
    };
    match number {
        _ if label.is_empty() => id.to_string(),
        Some(number) => tr!("labels-level-label", n = number, label = label),
        None => label.to_owned(),
    }
}

/// Returns the name of a tier, or “not determined”.
pub fn tier(tier: Option<&Tier>) -> String {
    tier.map_or(tr!("results-not-determined"), |it| &it.name).to_owned()
}

/// Returns the name of the tier `id`, if the framework has it.
pub fn tier_name<'a>(framework: &'a Framework, id: &RungId) -> Option<&'a str> {
    let mut rungs = framework.pack().ladders.iter().flat_map(|it| &it.rungs);
    let rung = rungs.find(|it| it.id == *id)?;
    let name = framework.localized(&rung.name);
    Some(if name.is_empty() { rung.id.as_str() } else { name })
}

/// Returns the dimension that contains `question`, with its index.
pub fn dimension_of<'a>(framework: &'a Framework, question: &NodeId) -> Option<(usize, &'a Node)> {
    let contains = |top: &Node| {
        let mut to_visit = vec![top];
        while let Some(node) = to_visit.pop() {
            if node.id == *question {
                return true;
            }
            to_visit.extend(node.children.iter());
        }
        false
    };
    framework.dimensions().iter().enumerate().find(|(_, it)| contains(it))
}

/// Formats a figure with up to two decimal places, without trailing zeros.
pub fn format_figure(value: &Exact) -> String {
    let text = value.display(2);
    let short = text.trim_end_matches('0').trim_end_matches('.');
    if short.is_empty() || short == "-" { "0".to_owned() } else { i18n::format_decimal(short) }
}

/// Formats a score with up to one decimal place. It is rounded down, so it never seems to reach a
/// limit that it misses.
pub fn format_rounded_down(value: &Exact) -> String {
    format_figure(&value.rounded_down(1))
}

/// Rounds `value` down to one decimal place, or to two beside a `limit` such as 0.75.
pub(crate) fn round_beside_limit(value: &Exact, limit: Option<&Exact>) -> Exact {
    let is_finer = limit.is_some_and(|it| it.rounded_down(1) != *it);
    value.rounded_down(if is_finer { 2 } else { 1 })
}

/// Returns whether the levels of `question` are known by their labels, such as “Not met”, and not
/// by numbers.
pub fn has_named_levels(framework: &Framework, question: &Node) -> bool {
    framework.scale_of(question).is_some_and(|scale| scale.levels().any(|it| it.met.is_some()))
}

/// Formats the level `number` of `question`, or names that level. A fraction is named by the level
/// below it.
pub fn format_level(framework: &Framework, question: &Node, number: &Exact) -> String {
    let levels = framework.scale_of(question).into_iter().flat_map(Scale::numbered_levels);
    match levels.take_while(|(it, _)| Exact::count(*it) <= *number).last() {
        Some((_, level)) if has_named_levels(framework, question) => {
            capitalize(framework.localized(&level.label))
        }
        Some(_) | None => format_rounded_down(number),
    }
}

/// Returns the position of `value` in its range, from 0 to 1.
pub fn share_of_range(value: &Exact, range: Option<&(Exact, Exact)>) -> Option<f32> {
    let (low, high) = range?;
    let span = high - low;
    (value - low).checked_div(&span).map(|it| it.for_drawing())
}

/// Returns a number with its noun in English: `1 person`, `3 people`. The window uses messages with
/// plural forms instead.
pub fn count(n: usize, one: &str, many: &str) -> String {
    if n == 1 { format!("1 {one}") } else { format!("{n} {many}") }
}

/// Joins names to a list: `Mara, Jonas and Li`. A list of names like `Berg, Ida` gets semicolons.
pub fn join_names(names: &[&str]) -> String {
    let separator = if names.iter().all(|it| it.contains(", ")) { "; " } else { ", " };
    match names {
        [] => tr!("labels-nobody").to_owned(),
        [one] => (*one).to_owned(),
        [rest @ .., last] => tr!("labels-and", names = rest.join(separator), last = *last),
    }
}

/// Formats a time to the minute: `15 January 2027 08:30`.
pub fn format_moment(at: Timestamp) -> String {
    let text = local_time::format_minute(at);
    match text.split_once(' ') {
        Some((_, time)) => format!("{} {time}", format_day(local_time::local_day(at))),
        None => text,
    }
}

/// Describes an interval: `every 6 months`.
pub fn rhythm(months: u8) -> String {
    tr!("labels-every-months", n = months)
}

/// Formats a day in the current language: `15 January 2027`.
pub fn format_day(date: Date) -> String {
    let (year, month, day) = date.parts();
    let month = tr!("labels-months")
        .split(' ')
        .nth(usize::from(month).saturating_sub(1))
        .unwrap_or_default();
    tr!("labels-day-in-words", day = day.to_string(), month = month, year = year.to_string())
}

/// Describes when the next review is due.
pub fn describe_next_review(next: NextReview) -> String {
    let day = format_day(next.due);
    let months = |days: i64| (days + 15) / 30;
    match next.days {
        ..=-60 => tr!("overview-again-months-ago", n = months(-next.days), day = day),
        -59..=-1 => tr!("overview-again-days-ago", n = -next.days, day = day),
        0 => tr!("overview-again-today").to_owned(),
        1..=59 => tr!("overview-again-days", n = next.days, day = day),
        60.. => tr!("overview-again-months", n = months(next.days), day = day),
    }
}

/// Ends a text that a person wrote with a full stop, so that a sentence can follow.
pub fn with_full_stop(text: &str) -> String {
    let is_ended = text.is_empty() || text.ends_with(['.', '?', '!', '”', '“']);
    if is_ended { text.to_owned() } else { format!("{text}.") }
}

/// Joins the `parts` that aren't empty.
pub fn join_filled(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(separator)
}

/// Describes a piece of evidence. An attached file has its name and size, without its id.
pub fn describe_evidence(piece: &Evidence) -> String {
    let EvidenceContent::File(file) = piece.content() else { return piece.to_string() };
    let date = piece.date().map(|it| it.to_string());
    let parts = [size_in_words(file.size), piece.kind(), date.unwrap_or_default()];
    let parts: Vec<String> = parts.into_iter().filter(|it| !it.is_empty()).collect();
    format!("{} ({})", file.name, parts.join(", "))
}

/// Longest text that counts as a short title, in characters. Imported frameworks may have only
/// whole sentences.
const MAX_SUBJECT: usize = 50;

/// Returns whether `title` is short enough to be quoted in a sentence or a heading.
pub fn is_short_title(title: &str) -> bool {
    title.chars().count() <= MAX_SUBJECT
}

/// Returns `title` with its severity in brackets.
pub fn with_severity(title: &str, level: Severity) -> String {
    format!("{title} ({})", severity(level).to_lowercase())
}

/// Names the subject of `question` in the middle of a sentence.
pub(crate) fn subject_in_sentence(framework: &Framework, question: &Node) -> String {
    let title = framework.short_title(question);
    let has_one_text = [&question.title, &question.text].iter().any(|it| it.is_empty());
    if has_one_text || !is_short_title(title) {
        // It is the requirement itself, which would read as a statement of fact.
        let mut start: String = title.chars().take(MAX_SUBJECT).collect();
        start.extend((start.len() < title.len()).then_some('…'));
        return tr!("labels-quoted", text = start);
    }
    let first_word = title.split(' ').next().unwrap_or_default();
    let is_abbreviation = first_word.chars().skip(1).any(char::is_uppercase);
    if is_abbreviation { title.to_owned() } else { lower_first(title) }
}

/// Returns the name of `member` without a note on their removal.
pub fn plain_name(workspace: &Workspace, member: MemberId) -> String {
    let known = workspace.members.get(&member).map(|it| it.name.clone());
    known.unwrap_or_else(|| member_label(workspace, member).name)
}

/// Function that returns the name of a member, as it should be shown.
pub(crate) type NameOfMember<'a> = &'a dyn Fn(MemberId) -> String;

/// Returns the short name of a question, or the title of a dimension.
pub(crate) fn short_node_title(framework: &Framework, id: &NodeId) -> String {
    let Some(node) = framework.node(id) else { return id.to_string() };
    let title = framework.localized(&node.text);
    if !node.is_question() && !title.is_empty() {
        title.to_owned()
    } else if node.reference.is_empty() {
        node.id.to_string()
    } else {
        node.reference.clone()
    }
}

/// Points out that the names of two members look alike.
pub fn describe_lookalike(earlier: &Member, later: &Member) -> String {
    tr!("explain-lookalikes", earlier = &earlier.name, later = &later.name)
}

/// Lists the first `items`, and counts the others. A single other one is named too.
pub(crate) fn list_some<T: ToString>(items: &[T], separator: &str, most: usize) -> String {
    let most = if items.len() == most + 1 { items.len() } else { most };
    let names = items.iter().take(most).map(T::to_string).collect::<Vec<_>>().join(separator);
    match items.len().saturating_sub(most) {
        0 => names,
        n => tr!("brief-and-more", names = names, n = n),
    }
}

/// Returns the reason why no device can join with `invite` at `now`, if so.
pub fn why_unusable(invite: &Invite, now: Timestamp) -> Option<String> {
    if !invite.joined.is_empty() {
        Some(tr!("invite-used").to_owned())
    } else if invite.revoked {
        Some(tr!("invite-revoked").to_owned())
    } else {
        let day = format_day(local_time::local_day(invite.expires));
        (invite.expires <= now).then(|| tr!("invite-expired", day = day))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_with_the_surname_first_stay_apart() {
        assert_eq!(join_names(&["Ida", "Jo", "Li"]), "Ida, Jo and Li");
        assert_eq!(join_names(&["Berg, Ida", "Ek, Jo", "Wu, Li"]), "Berg, Ida; Ek, Jo and Wu, Li");
    }

    #[test]
    fn a_target_has_the_number_that_the_scale_gives_its_level() {
        let pack = "muster_pack: 1\nid: a\nversion: '1'\ntitle: {en: A}\nlanguages: [en]\nscales:\n  \
             s: {numbers: [0, 1], options: [{id: low, label: {en: Low}, value: 0}, {id: high, label: {en: High}, value: 1}]}\nnodes:\n  \
             - {id: d, kind: dimension, text: {en: D}, children: [{id: q, assessable: true, scale: s, text: {en: Q}}]}\n";
        let framework = Framework::parse(pack.as_bytes(), "a.yaml").unwrap();
        let target = TargetLevel::Option("high".parse().unwrap());
        for node in ["d", "q"] {
            let label = target_level(&framework, &node.parse().unwrap(), &target);
            assert_eq!(label, "level 1, High", "{node}");
        }
    }
}
