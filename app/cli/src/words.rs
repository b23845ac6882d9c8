//! Labels and short sentences for values of the model, in English. Functions are called with the name of the module, as
//! in `words::role`.

use std::collections::BTreeMap;

use muster_formats::sheet::is_level_number;
use muster_model::{
    answer::{Answer, AnswerBasis, AnswerValue},
    control::op::{Role, Secrecy},
    edit::Agreement,
    framework::{Framework, Node, ScaleOption, settings::AvailableTarget},
    ids::{DeviceId, MemberId, WorkspaceId},
    names::is_same_name,
    rights::Visibility,
    scoring::Tier,
    setting::TargetLevel,
    time::Date,
    workspace::{Review, ReviewState, Workspace},
};
use muster_sync::{
    node::{
        command::NetworkMode,
        state::{NodeEvent, NodeState, SyncedWorkspace},
    },
    ticket,
};

use super::{failure::Failure, out::CliOutput};
use muster_system::local_time;
pub(super) use muster_view::text::labels::decision;
use muster_view::{
    review::{
        participation::{self, AnswerCount},
        questions_below,
    },
    text::{day, i18n::tr, recording},
};

/// Parses a day as people write it: `2027-01-15`, `15.1.2027`, `in 2 weeks`.
pub(super) fn parse_day(text: &str) -> Result<Date, String> {
    let day = day::parse_relative_day(text, local_time::today());
    day.ok_or_else(|| "write a day like 2027-01-15, 15.1.2027 or “in 2 weeks”".to_owned())
}

/// Parses a duration like 30s, 5m, 12h or 7d into milliseconds; a bare number counts seconds.
pub(super) fn duration_ms(text: &str) -> Option<u64> {
    let units = [('s', 1_000), ('m', 60_000), ('h', 3_600_000), ('d', 86_400_000)];
    let split = |(letter, unit_ms): &(char, u64)| Some((text.strip_suffix(*letter)?, *unit_ms));
    let (number, unit_ms) = units.iter().find_map(split).unwrap_or((text, 1_000));
    number.trim().parse::<u64>().ok()?.checked_mul(unit_ms)
}

/// Names a role.
pub(super) fn role(role: Role) -> &'static str {
    match role {
        Role::Observer => "observer",
        Role::Respondent => "respondent",
        Role::Facilitator => "facilitator",
        Role::Owner => "owner",
    }
}

/// Names the state of a review.
pub(super) fn state(state: ReviewState) -> &'static str {
    match state {
        ReviewState::Open => "open",
        ReviewState::Revealed => "revealed",
        ReviewState::Closed => "closed",
    }
}

/// Returns the label for the secrecy of a review.
pub(super) fn secrecy(secrecy: Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => "open",
        Secrecy::Blind => "blind",
        Secrecy::Strict => "strict",
    }
}

/// Explains which members can read which answers before the reveal.
pub(super) fn secrecy_means(secrecy: Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => tr!("words-secrecy-means-open"),
        Secrecy::Blind => tr!("words-secrecy-means-blind"),
        Secrecy::Strict => tr!("words-secrecy-means-strict"),
    }
}

/// Names a network mode.
pub(super) fn mode(mode: NetworkMode) -> &'static str {
    match mode {
        NetworkMode::Off => "off",
        NetworkMode::Lan => "this network",
        NetworkMode::Relay => "own relay",
        NetworkMode::Public => "public relays",
        NetworkMode::Loopback => "this machine only",
    }
}

/// Describes the number of other devices that have received the order to delete; `None` if nothing was
/// deleted or there are no other devices.
pub(super) fn destruction_progress(synced: &SyncedWorkspace) -> Option<String> {
    let others = synced.sync.peers.len();
    if synced.workspace.destroyed.is_empty() || others == 0 {
        return None;
    }
    let reached = synced.sync.peers.values().filter(|it| it.has_everything).count();
    let devices = if others == 1 { "other device" } else { "other devices" };
    Some(format!("The order to destroy has reached {reached} of {others} {devices}"))
}

/// Returns the name of a tier, or “not determined”.
pub(super) fn tier(tier: Option<&Tier>) -> String {
    tier.map_or_else(|| "not determined".to_owned(), |it| it.name.clone())
}

/// Returns the title of a node.
pub(super) fn title<'a>(framework: &Framework, node: &'a Node) -> &'a str {
    framework.pack().in_english(&node.text)
}

/// Returns the short name of a question: its reference, or its id.
pub(super) fn name(node: &Node) -> String {
    if node.reference.is_empty() { node.id.to_string() } else { node.reference.clone() }
}

/// Returns a question's short name and text: `L1 Who is accountable for security?`.
pub(super) fn question(framework: &Framework, node: &Node) -> String {
    let title = title(framework, node);
    if title.is_empty() { name(node) } else { format!("{} {title}", name(node)) }
}

/// Returns the short name of a question, or the title of another node.
pub(super) fn node(framework: &Framework, node: &Node) -> String {
    let title = title(framework, node);
    if node.is_question() || title.is_empty() { name(node) } else { title.to_owned() }
}

/// Describes a target of `node`: `4 (Managed)`, or the name of a rung.
pub(super) fn target_level(
    framework: &Framework,
    node: &Node,
    target_level: &TargetLevel,
) -> String {
    let found =
        framework.available_targets(node).into_iter().find(|it| it.as_target() == *target_level);
    let (TargetLevel::Option(id) | TargetLevel::Rung(id)) = target_level;
    match found {
        Some(AvailableTarget::Option(it)) => {
            level(framework, framework.level_number_at(node, id), it)
        }
        Some(AvailableTarget::Rung(it)) => match framework.pack().in_english(&it.name) {
            "" => id.to_string(),
            name => name.to_owned(),
        },
        None => id.to_string(),
    }
}

/// Names a level by its number and label: `3 (Defined)`.
pub(super) fn level(framework: &Framework, number: Option<usize>, level: &ScaleOption) -> String {
    match (number, framework.pack().in_english(&level.label)) {
        (None, "") => level.id.to_string(),
        (None, label) => label.to_owned(),
        (Some(number), "") => number.to_string(),
        (Some(number), label) if is_level_number(label, number) => label.to_owned(),
        (Some(number), label) => format!("{number} ({label})"),
    }
}

/// Explains why the result on this device differs from the shared one, if it does.
pub(super) fn partial_result(workspace: &Workspace, review: &Review) -> Option<&'static str> {
    if workspace.visibility(review) == Visibility::OwnOnly {
        Some("Sealed until the reveal: this is computed from your own answers only")
    } else if review.sealed {
        Some("Sealed: not all answers can be read here, so this is not the shared result yet")
    } else {
        None
    }
}

/// Returns a sentence that counts the open questions among `questions`: those without levels, which don't count in the
/// result. `None` if there are none.
pub(super) fn open_questions(framework: &Framework, questions: &[&Node]) -> Option<String> {
    let open = questions.iter().filter(|it| framework.scale_of(it).is_none()).count();
    let verb = if open == 1 { "doesn't" } else { "don't" };
    (open > 0).then(|| {
        let open = count(open, "open question", "open questions");
        format!("{open}, answered in words or with a number, {verb} count towards the result")
    })
}

/// Names the members whose answers count but can only be decrypted by a device that hasn't synced yet; `None` if there
/// are none.
pub(super) fn absent_answers(workspace: &Workspace, review: &Review) -> Option<String> {
    let members = participation::members_with_unavailable_answers(workspace, review);
    let names: Vec<String> = members.into_iter().map(|it| member(workspace, it)).collect();
    (!names.is_empty()).then(|| tr!("overview-absent", names = names.join(", ")))
}

/// Names the people with answers that count although nothing is assigned to them; `None` if there are none.
pub(super) fn unassigned(workspace: &Workspace, review: &Review) -> Option<String> {
    let (own, others): (Vec<AnswerCount>, Vec<AnswerCount>) =
        participation::unassigned_respondents(review)
            .into_iter()
            .partition(|it| workspace.me == Some(it.member));
    let (guests, members): (Vec<AnswerCount>, Vec<AnswerCount>) =
        others.into_iter().partition(|it| workspace.is_guest(it.member));
    let mut sentences = Vec::new();
    if let Some(own) = own.first() {
        let answers = count(
            own.answers.unwrap_or_default(),
            "answer of yours counts",
            "answers of yours count",
        );
        sentences.push(format!(
            "Nothing is assigned to you, but {answers}. `muster answers clear` withdraws your answers"
        ));
    }
    let describe = |it: &AnswerCount| {
        let answers = count(it.answers.unwrap_or_default(), "answer", "answers");
        format!("{} ({answers})", member(workspace, it.member))
    };
    for (group, remedy) in [
        (members, "They can take their answers back with `muster answers clear`"),
        (
            guests,
            "A facilitator can take back the answers of a guest: `muster answers clear --for NAME`",
        ),
    ] {
        if !group.is_empty() {
            let names: Vec<String> = group.iter().map(describe).collect();
            let names = names.join(", ");
            sentences.push(format!("Not assigned, but counted: {names}. {remedy}"));
        }
    }
    (!sentences.is_empty()).then(|| sentences.join("\n"))
}

/// Returns the title of a review: `“2026 H2”`, with the assessment if there are several, and with the id if another
/// review has the same title.
pub(super) fn review(workspace: &Workspace, review: &Review) -> String {
    let is_namesake = |it: &Review| it.id != review.id && is_same_name(&it.title, &review.title);
    let title = if workspace.reviews.values().any(|it| is_namesake(it)) {
        format!("“{}” ({})", review.title, review.id.short())
    } else {
        format!("“{}”", review.title)
    };
    let assessment = workspace.assessments.get(&review.assessment);
    match assessment.filter(|_| workspace.latest_assessments().len() > 1) {
        Some(it) => format!("{title} of “{}”", it.title),
        None => title,
    }
}

/// Returns a warning for each title that several open reviews have. That happens if two members open one concurrently.
pub(super) fn same_titles(workspace: &Workspace) -> Vec<String> {
    let mut ids: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for it in workspace.reviews.values().filter(|it| it.state != ReviewState::Closed) {
        ids.entry(it.title.to_lowercase()).or_default().push(it.id.short());
    }
    ids.retain(|_, ids| ids.len() > 1);
    let warn = |ids: Vec<String>| {
        format!(
            "{} open reviews have the same title: {}. Agree on one of them, and answer there with --review ID. \
             `muster review remove ID` removes the other",
            ids.len(),
            ids.join(", ")
        )
    };
    ids.into_values().map(warn).collect()
}

/// Names a member.
pub(super) fn member(workspace: &Workspace, id: MemberId) -> String {
    workspace.members.get(&id).map_or_else(|| id.short(), |it| it.name.clone())
}

/// Returns the respondent's name. For guests it adds the route by which `answer` came.
pub(super) fn respondent(workspace: &Workspace, id: MemberId, answer: Option<&Answer>) -> String {
    let name = member(workspace, id);
    match answer.and_then(|it| it.recording) {
        Some(it) => {
            let by = member(workspace, it.by);
            format!("{name} ({})", recording::describe(it.route, &by, Some(it.date)))
        }
        None => name,
    }
}

/// Describes the value of an answer: `3 (Defined)`, `not applicable: …`, `don't know`, or the text.
pub(super) fn value(framework: &Framework, question: Option<&Node>, value: &AnswerValue) -> String {
    match value {
        AnswerValue::Option(option) => {
            let scale = question.and_then(|it| framework.scale_of(it));
            let choice =
                scale.and_then(|scale| Some((scale.level_number(option), scale.option(option)?)));
            choice.map_or_else(|| option.to_string(), |(number, it)| level(framework, number, it))
        }
        AnswerValue::NotApplicable { reason } => format!("not applicable: {reason}"),
        AnswerValue::DontKnow => "don't know".to_owned(),
        AnswerValue::Text(text) => format!("“{text}”"),
        AnswerValue::Number(number) => number.clone(),
    }
}

/// Describes an answer with its basis and note.
pub(super) fn answer(framework: &Framework, question: Option<&Node>, answer: &Answer) -> String {
    let value = value(framework, question, &answer.value);
    let basis = match answer.basis {
        AnswerBasis::Claimed => String::new(),
        AnswerBasis::Documented => ", documented".to_owned(),
        AnswerBasis::Tested(day) if answer.evidence.is_empty() => {
            format!(", tested {day} by own statement")
        }
        AnswerBasis::Tested(day) => format!(", tested {day}"),
    };
    let separator = if answer.note.is_empty() { "" } else { ": " };
    format!("{value}{basis}{separator}{}", answer.note)
}

/// Describes an agreed answer with its reason and dissent: `4 (Managed), agreed: …`.
pub(super) fn agreement(
    workspace: &Workspace,
    framework: &Framework,
    question: Option<&Node>,
    agreed: Option<&Agreement>,
) -> String {
    let Some(agreed) = agreed else { return "taken back".to_owned() };
    let level = agreed.value.as_ref().map(|it| value(framework, question, it));
    let how = decision(agreed.decision).to_owned();
    let mut text = level.into_iter().chain([how]).collect::<Vec<_>>().join(", ");
    if !agreed.reason.is_empty() {
        text = format!("{text}: {}", agreed.reason);
    }
    for (by, reason) in &agreed.dissent {
        text = format!("{text}; {} disagrees: {reason}", member(workspace, *by));
    }
    text
}

/// Names the author of a change.
pub(super) fn author(workspace: &Workspace, id: Option<MemberId>) -> String {
    id.map_or_else(|| "somebody".to_owned(), |it| member(workspace, it))
}

/// Points out a due date that has passed already.
pub(super) fn note_past_due(due: Option<Date>, out: &mut CliOutput) -> Result<(), Failure> {
    match due.filter(|it| *it < local_time::today()) {
        Some(due) => out.note(format!("{due} is in the past.")),
        None => Ok(()),
    }
}

/// Names the dimensions without respondents, if others have some.
pub(super) fn note_unassigned(
    framework: &Framework,
    review: &Review,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let nodes = review.assignments.values().flatten().cloned().collect();
    let assigned = framework.assigned_questions(&nodes);
    let is_unassigned = |dimension: &&Node| {
        let mut questions = questions_below(dimension).into_iter();
        !questions.any(|it| assigned.iter().any(|other| other.id == it.id))
    };
    let unassigned = framework.dimensions().iter().filter(is_unassigned);
    let titles: Vec<&str> = unassigned.map(|it| title(framework, it)).collect();
    if assigned.is_empty() || titles.is_empty() {
        return Ok(());
    }
    let names = titles.join(", ");
    out.note(format!("Nobody is assigned to {names}: `muster assign MEMBER DIMENSION`."))
}

/// Returns a number with its noun: `1 answer`, `2 answers`.
pub(super) fn count(n: usize, one: &str, many: &str) -> String {
    if n == 1 { format!("1 {one}") } else { format!("{n} {many}") }
}

/// Describes an event in one line.
pub(super) fn describe_event(event: &NodeEvent, node_state: &NodeState) -> String {
    let find = |id: &WorkspaceId| node_state.workspaces.get(id).map(|it| &it.workspace);
    let workspace_name =
        |id: &WorkspaceId| find(id).map_or_else(|| id.short(), |it| it.name.clone());
    let owner = |id: &WorkspaceId, device: &DeviceId| {
        let members = find(id).into_iter().flat_map(|it| it.members.values());
        let owner = members.into_iter().find(|it| it.devices.iter().any(|it| it.device == *device));
        owner.map_or_else(|| device.short(), |it| it.name.clone())
    };
    match event {
        NodeEvent::Received { workspace, from, envelopes } => {
            let what = count(*envelopes, "change", "changes");
            format!("{}: {what} from {}", workspace_name(workspace), owner(workspace, from))
        }
        NodeEvent::Peer { workspace, device: id, online } => {
            let what = if *online { "is here" } else { "went away" };
            format!("{}: {} {what}", workspace_name(workspace), owner(workspace, id))
        }
        NodeEvent::JoinRequested { workspace, name, admitted: true, .. } => {
            format!("{}: {name} joined", workspace_name(workspace))
        }
        NodeEvent::JoinRequested { workspace, device, name, admitted: false } => {
            let words = ticket::verification_words(*workspace, device);
            format!(
                "{}: {name} asks to join; their device shows: {words}. Compare, then `muster members accept {}`",
                workspace_name(workspace),
                device.short()
            )
        }
        NodeEvent::Warning { workspace, sentence } => {
            format!("{}: {sentence}", workspace_name(workspace))
        }
    }
}
