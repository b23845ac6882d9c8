//! Tests of the fold: control histories written as short scripts, and properties of every history.

mod amendments;
mod corrections;
mod finishes;
mod laws;
mod recovery;
mod rights;
mod stories;
mod submit;
mod versions;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
};

use muster_base::{
    ids::{
        AssessmentId, DeviceId, EditId, EnvelopeId, FrameworkHash, InviteId, KeyId, MemberId,
        NodeId, ReviewId, WorkspaceId,
    },
    time::Timestamp,
};

use super::{ControlState, FoldedLane, JoinClaim, causal_index::CausalIndex, fold_history};
use crate::control::{
    Member, ReviewState,
    history_event::{EventKind, HistoryEvent},
    op::{
        ControlBody, ControlEntry, ControlOp, DeviceCard, Endorsement, LogCutoff, RenameTarget,
        RevealedLane, Role, Secrecy, SignedState, WorkDecision,
    },
};

const DAY: u64 = 86_400_000;

/// A control history, written as a script with one operation a line:
/// `LABEL AUTHOR [<PARENT,PARENT] [@DAY] VERB ARGUMENTS`.
///
/// `v fay <s1,s2 @120 reveals r ben=a+b` is the operation `v`. Fay wrote it on day 120, and had
/// seen `s1`, `s2` and all that they follow. Without parents an author has seen every line above.
///
/// Labels and names stand for ids, which are hashes of them: `ben` is a device, and the member who
/// first came with it. `a+b` is a list, and `-` an empty one. Invitations, keys and edits get any
/// name where they are first used.
///
/// Workspace and members:
/// - `founds NAME`, `makes MEMBER ROLE`, `removes MEMBER`, `revokes DEVICE [LAST_OPERATION…]`
/// - `invites INVITATION ROLE [for MEMBER] [to QUESTIONS] [until DAY] [named NAME]`
/// - `uninvites INVITATION`, `asks-for DEVICE INVITATION`, `admits DEVICE INVITATION`,
///   `refuses DEVICE`
/// - `recovers DEVICE [with CODE] [as MEMBER]`, by default as Ana; `replaces-code CODE`,
///   `rekeys KEY`
/// - `approves DEVICE` removes a mark
/// - `keeps DEVICE OPERATION…` accepts late work
///
/// Assessments and reviews, each called by the label of the operation that began it:
/// - `begins TITLE`, `opens ASSESSMENT open|blind [MEMBER=QUESTIONS…]`,
///   `assigns REVIEW MEMBER ADDED [REMOVED]`
/// - `keys REVIEW MEMBER KEY [openly]` announces the member's lane key, or publishes it
/// - `submits REVIEW EDITS`, or `adds REVIEW EDITS` if the device can't read what the member
///   submitted before
/// - `reveals REVIEW MEMBER=EDITS…`, `closes REVIEW [unsigned]` finishes it as the author knows it
/// - `excludes REVIEW MEMBER` takes answers out
/// - `approvers REVIEW ADDED [REMOVED]`, `signs REVIEW [NOTE]`, `corrects REVIEW [REASON]`
/// - `renames KIND ID NAME`, `dates REVIEW DAY`, `drops REVIEW`, `restores REVIEW`
#[derive(Default)]
pub(crate) struct Story {
    pub(crate) entries: BTreeMap<EnvelopeId, ControlEntry>,
    pub(crate) heads: BTreeSet<EnvelopeId>,
}

/// Returns the id that a name in a script stands for.
fn bytes(text: &str) -> [u8; 32] {
    *blake3::hash(text.as_bytes()).as_bytes()
}

pub(crate) fn op(label: &str) -> EnvelopeId {
    EnvelopeId::from_bytes(bytes(label))
}

pub(crate) fn device(name: &str) -> DeviceId {
    DeviceId::from_bytes(bytes(name))
}

pub(crate) fn member(name: &str) -> MemberId {
    MemberId::of_first_device(device(name))
}

fn invite(name: &str) -> InviteId {
    InviteId::from_bytes(bytes(name))
}

/// Returns the edits of a lane or dossier called `names`.
pub(crate) fn heads(names: &str) -> Vec<EditId> {
    names.split('+').filter(|it| *it != "-").map(|it| EditId::from_bytes(bytes(it))).collect()
}

fn card(name: &str) -> DeviceCard {
    let device = device(name);
    let endpoint = bytes(&format!("endpoint {name}"));
    DeviceCard {
        device,
        recipient: format!("age1{name}"),
        endpoint,
        name: name.to_owned(),
        recorder: None,
    }
}

fn role(word: &str) -> Role {
    match word {
        "observer" => Role::Observer,
        "respondent" => Role::Respondent,
        "facilitator" => Role::Facilitator,
        "owner" => Role::Owner,
        _ => panic!("no role: {word}"),
    }
}

fn nodes(words: &str) -> Vec<NodeId> {
    words.split('+').filter(|it| *it != "-").map(|it| it.parse().unwrap()).collect()
}

fn parse_invitation(words: &[&str]) -> ControlOp {
    let [ticket, rest @ ..] = words else { panic!("which ticket?") };
    let after = |name: &str| rest.iter().skip_while(|it| **it != name).nth(1).copied();
    ControlOp::Invite {
        invite: invite(ticket),
        role: rest.first().map_or(Role::Respondent, |it| role(it)),
        member: after("for").map(member),
        dimensions: after("to").map_or_default(nodes),
        expires: Timestamp(after("until").map_or(u64::MAX, |it| it.parse::<u64>().unwrap() * DAY)),
        name: after("named").unwrap_or_default().to_owned(),
    }
}

fn parse_joining(verb: &str, words: &[&str]) -> ControlOp {
    let [name, ticket, rest @ ..] = words else { panic!("who, with which ticket?") };
    let proof = if rest.contains(&"forged") { b"no".to_vec() } else { b"ok".to_vec() };
    let invite = invite(ticket);
    let card = card(name);
    let name = (*name).to_owned();
    match verb {
        "asks-for" => ControlOp::Request { invite, card, name, proof },
        _ => ControlOp::Admit { invite, card, name, proof },
    }
}

fn parse_founding(author: &str, words: &[&str]) -> ControlOp {
    ControlOp::Genesis {
        workspace: words.join(" "),
        member: author.to_owned(),
        card: card(author),
        recovery: card("recovery"),
        nonce: [0; 16],
    }
}

fn parse_opening(words: &[&str]) -> ControlOp {
    let [assessment, secrecy, rest @ ..] = words else { panic!("of what, how secret?") };
    let pairs = rest.iter().filter_map(|it| it.split_once('='));
    let assignments =
        pairs.flat_map(|(who, what)| nodes(what).into_iter().map(|it| (member(who), it))).collect();
    let secrecy = match *secrecy {
        "open" => Secrecy::Open,
        "blind" => Secrecy::Blind,
        other => panic!("unknown secrecy: {other}"),
    };
    ControlOp::OpenReview {
        assessment: AssessmentId::of_op(op(assessment)),
        title: "2026 H2".to_owned(),
        secrecy,
        due: None,
        assignments,
        date: None,
    }
}

fn parse_lane_key(words: &[&str]) -> ControlOp {
    let [review, whose, key, rest @ ..] = words else { panic!("which key?") };
    ControlOp::LaneKey {
        review: ReviewId::of_op(op(review)),
        member: member(whose),
        key: KeyId::from_bytes(bytes(key)),
        open: rest.contains(&"openly").then(|| bytes(&format!("secret {key}"))),
    }
}

fn parse_submission(verb: &str, words: &[&str]) -> ControlOp {
    let review = ReviewId::of_op(op(words[0]));
    ControlOp::Submit { review, heads: heads(words[1]), keeps_earlier: verb == "adds" }
}

fn parse_reveal(words: &[&str]) -> ControlOp {
    let [review, rest @ ..] = words else { panic!("which review?") };
    let lane = |it: &&str| {
        let (who, at) = it.split_once('=').unwrap();
        RevealedLane {
            member: member(who),
            key: Some(bytes(&format!("key of {who}"))),
            heads: heads(at),
        }
    };
    ControlOp::Reveal {
        review: ReviewId::of_op(op(review)),
        lanes: rest.iter().map(lane).collect(),
    }
}

fn parse_rename_target(kind: &str, which: &str) -> RenameTarget {
    match kind {
        "workspace" => RenameTarget::Workspace,
        "member" => RenameTarget::Member(member(which)),
        "device" => RenameTarget::Device(device(which)),
        "assessment" => RenameTarget::Assessment(AssessmentId::of_op(op(which))),
        "scope" => RenameTarget::Scope(AssessmentId::of_op(op(which))),
        "review" => RenameTarget::Review(ReviewId::of_op(op(which))),
        _ => panic!("no name: {kind}"),
    }
}

fn parse_correction(verb: &str, words: &[&str]) -> ControlOp {
    let review = || ReviewId::of_op(op(words[0]));
    match verb {
        "renames" => ControlOp::Rename {
            of: parse_rename_target(words[0], words[1]),
            to: words[2..].join(" "),
        },
        "dates" => ControlOp::SetDue { review: review(), due: words[1].parse().ok() },
        "corrects" => ControlOp::CorrectReview { review: review(), reason: words[1..].join(" ") },
        "drops" => ControlOp::RemoveReview { review: review() },
        _ => ControlOp::RestoreReview { review: review() },
    }
}

fn parse_recovery(words: &[&str]) -> ControlOp {
    let proof = match words[1..] {
        ["forged"] => b"no".to_vec(),
        ["with", code, ..] => device(code).as_bytes().to_vec(),
        _ => b"ok".to_vec(),
    };
    let owner = words.iter().skip_while(|it| **it != "as").nth(1).unwrap_or(&"ana");
    ControlOp::Recover { card: card(words[0]), owner: member(owner), proof }
}

fn parse_operation(author: &str, verb: &str, words: &[&str]) -> ControlOp {
    let review = || ReviewId::of_op(op(words[0]));
    match verb {
        "founds" => parse_founding(author, words),
        "invites" => parse_invitation(words),
        "uninvites" => ControlOp::RevokeInvite { invite: invite(words[0]) },
        "admits" | "asks-for" => parse_joining(verb, words),
        "refuses" => ControlOp::Refuse { device: device(words[0]) },
        "begins" => ControlOp::CreateAssessment {
            framework: FrameworkHash::from_bytes([7; 32]),
            title: words.join(" "),
            scope: String::new(),
        },
        "opens" => parse_opening(words),
        "assigns" => ControlOp::Assign {
            review: review(),
            member: member(words[1]),
            add: nodes(words[2]),
            remove: words.get(3).map_or_default(|it| nodes(it)),
        },
        "keys" => parse_lane_key(words),
        "submits" | "adds" => parse_submission(verb, words),
        "reveals" => parse_reveal(words),
        "excludes" => ControlOp::ExcludeAnswers { review: review(), member: member(words[1]) },
        "makes" => {
            ControlOp::SetRole { member: member(words[0]), role: role(words[1]), cutoffs: vec![] }
        }
        "removes" => ControlOp::Remove { member: member(words[0]), cutoffs: vec![] },
        "revokes" => ControlOp::Revoke {
            cutoff: LogCutoff {
                device: device(words[0]),
                heads: words[1..].iter().map(|it| op(it)).collect(),
            },
        },
        "keeps" => ControlOp::DecideWork {
            device: device(words[0]),
            envelopes: words[1..].iter().map(|it| op(it)).collect(),
            decision: WorkDecision::Accept,
        },
        "recovers" => parse_recovery(words),
        "replaces-code" => ControlOp::ReplaceRecovery { recovery: card(words[0]) },
        "approves" => ControlOp::ApproveDevice { device: device(words[0]) },
        "approvers" => ControlOp::AskToSign {
            review: review(),
            add: words[1].split('+').filter(|it| *it != "-").map(member).collect(),
            remove: words.get(2).into_iter().flat_map(|it| it.split('+')).map(member).collect(),
        },
        "renames" | "corrects" | "dates" | "drops" | "restores" => parse_correction(verb, words),
        "discards" => ControlOp::DiscardCorrection { review: review() },
        _ => panic!("no verb: {verb}"),
    }
}

impl Story {
    pub(crate) fn from_script(text: &str) -> Self {
        let mut story = Self::default();
        text.lines().map(str::trim).filter(|it| !it.is_empty()).for_each(|it| story.add_line(it));
        story
    }

    pub(crate) fn add_line(&mut self, text: &str) {
        let mut words = text.split_whitespace().collect::<Vec<_>>();
        let label = words.remove(0);
        let author = words.remove(0);
        let mut parents: Vec<EnvelopeId> = self.heads.iter().copied().collect();
        let mut at = Timestamp(self.entries.len() as u64 * 1000);
        if let Some(named) = words[0].strip_prefix('<') {
            parents = named.split(',').filter(|it| !it.is_empty()).map(op).collect();
            words.remove(0);
        }
        if let Some(day) = words[0].strip_prefix('@') {
            at = Timestamp(day.parse::<u64>().unwrap() * DAY);
            words.remove(0);
        }
        let operation = match words[0] {
            "closes" | "signs" => self.parse_signing(&parents, &words),
            "rekeys" => ControlOp::ChangeKey {
                key: KeyId::from_bytes(bytes(words[1])),
                rights: self.state_after(&parents).rights(),
                group: None,
            },
            verb => parse_operation(author, verb, &words[1..]),
        };
        let body = ControlBody { op: operation, parents, at };
        for parent in &body.parents {
            self.heads.remove(parent);
        }
        self.heads.insert(op(label));
        let entry = ControlEntry { id: op(label), author: device(author), sealing_key: None, body };
        assert!(self.entries.insert(op(label), entry).is_none(), "label {label} used twice");
    }

    fn state_after(&self, parents: &[EnvelopeId]) -> ControlState {
        let past = CausalIndex::new(&self.entries);
        let mut entries = self.entries.clone();
        entries.retain(|id, _| parents.iter().any(|it| past.includes(*it, *id)));
        Self { entries, ..Self::default() }.fold()
    }

    /// Returns a finish or signature for the review as it is after `parents`.
    fn parse_signing(&self, parents: &[EnvelopeId], words: &[&str]) -> ControlOp {
        let known = self.state_after(parents);
        let review = ReviewId::of_op(op(words[1]));
        let folded = known.reviews.get(&review);
        let signature = Endorsement { note: words[2..].join(" "), proof: Vec::new() };
        if words[0] == "signs" {
            let finish = folded.and_then(|it| it.last_finish()).map_or(op("none"), |it| it.op);
            return ControlOp::Sign { review, finish, signature };
        }
        let mut state = SignedState::empty(Timestamp(0).date());
        if let Some(it) = folded {
            state.lanes = it.pinned_lanes();
            state.assignments = it.assignments.clone();
            state.day = it.as_of;
        }
        let replaces = folded.into_iter().flat_map(|it| &it.finishes).map(|it| it.op).collect();
        ControlOp::Finish {
            review,
            state,
            replaces,
            signature: Some(signature).filter(|it| it.note != "unsigned"),
        }
    }

    /// Folds the history of the workspace that the operation `g` began.
    pub(crate) fn fold(&self) -> ControlState {
        fold_history(workspace(), &self.entries, &|_, claim| is_proof_valid(claim))
    }
}

pub(crate) fn workspace() -> WorkspaceId {
    WorkspaceId::from_bytes(bytes("g"))
}

/// Returns whether the proof in `claim` is valid: it is `ok`, or names the key that it was made
/// with.
pub(crate) fn is_proof_valid(claim: &JoinClaim<'_>) -> bool {
    claim.proof == b"ok" || claim.proof == claim.invite.as_bytes()
}

/// Returns all members, the most senior first.
fn by_seniority(control: &ControlState) -> Vec<&Member> {
    let mut all: Vec<&Member> = control.members.values().collect();
    all.sort_by_key(|it| it.seniority);
    all
}

/// Shows members, requests, reviews and, as `void`, operations without effect.
pub(crate) fn control_text(control: &ControlState) -> String {
    let mut out = String::new();
    for it in by_seniority(control) {
        let devices: Vec<&str> = it.devices.iter().map(|card| card.name.as_str()).collect();
        let gone = if it.removed.is_some() { " removed" } else { "" };
        writeln!(out, "{} {:?} on {}{gone}", it.name, it.role, devices.join(" ")).unwrap();
    }
    for request in control.requests.values() {
        writeln!(out, "{} waits", request.name).unwrap();
    }
    for recovery in control.suspended_recoveries.values() {
        writeln!(out, "{} is suspended", recovery.card.name).unwrap();
    }
    let mut reviews: Vec<_> = control.reviews.values().collect();
    reviews.sort_by_key(|it| it.ordinal);
    for review in reviews {
        let gone = if review.removed.is_some() { ", removed" } else { "" };
        let state = review.state;
        let as_of = review.as_of;
        writeln!(out, "“{}” {state:?} as of {as_of}{gone}", review.title).unwrap();
        for who in review.participants() {
            let nodes = review.assignments.get(&who).into_iter().flatten();
            let nodes: Vec<&str> = nodes.map(NodeId::as_str).collect();
            let lane = review.lanes.get(&who).map_or_default(|it| lane_text(it));
            writeln!(out, "  {}: {}{lane}", control.name_of(who), nodes.join(" ")).unwrap();
        }
        if !review.asked_to_sign.is_empty() {
            let asked: Vec<&str> =
                review.asked_to_sign.keys().map(|it| control.name_of(*it)).collect();
            let signed: Vec<&str> =
                review.all_signatures().map(|it| control.name_of(it.by)).collect();
            let asked = asked.join(" ");
            let signed = signed.join(" ");
            writeln!(out, "  to sign: {asked}; signed: {signed}").unwrap();
        }
    }
    for line in &control.log {
        if let Some(reject_reason) = &line.reject_reason {
            writeln!(out, "void: {}: {reject_reason:?}", event_text(&line.what)).unwrap();
        }
    }
    if !control.named_keys.is_empty() && control.current_key().is_none() {
        writeln!(out, "a new key is due").unwrap();
    }
    if control.waiting_count > 0 {
        writeln!(out, "{} wait for others", control.waiting_count).unwrap();
    }
    out
}

/// Shows an event with its author. Joining has none, because any member may pass the request on.
fn event_text(event: &HistoryEvent) -> String {
    let kind = format!("{:?}", event.kind);
    let joined = matches!(
        event.kind,
        EventKind::Joined(_)
            | EventKind::JoinedWithDevice(_)
            | EventKind::AdmittedDevice { .. }
            | EventKind::Recovered(_)
    );
    if joined { kind } else { format!("{}: {kind}", event.who.as_deref().unwrap_or("?")) }
}

fn lane_text(lane: &FoldedLane) -> String {
    let mut out = format!("; {} keys, {} open", lane.keys.len(), lane.published_keys.len());
    if !lane.submissions.is_empty() {
        write!(out, ", submitted {} times", lane.submissions.len()).unwrap();
    }
    if lane.pinned.is_some() {
        out.push_str(", counts");
    }
    if let Some(alarm) = &lane.alarm {
        write!(out, " ({alarm:?})").unwrap();
    }
    out
}
