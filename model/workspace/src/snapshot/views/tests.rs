//! Tests of the snapshot that members are shown. [`Story`] explains the scripts of control
//! operations, and [`World::answers`] those of answers.

mod closed;
mod fingerprint;
mod finish;
mod laws;
mod plan;
mod settings;
mod sign_off;
mod stories;
mod submit;

use std::{fmt::Write as _, sync::LazyLock};

use muster_base::time::Timestamp;
use muster_scoring::answer::{Answer, AnswerState, AnswerValue, judgement::Decision};

use super::*;
use crate::{
    content::{
        agreement::Agreement,
        free_text::{Subject, Text, TextContent},
    },
    control::{
        FreeTextScope,
        fold::tests::{Story, device, is_proof_valid, member, op, workspace},
        op::ControlOp,
    },
    document::{DocumentKind, DossierEdit},
    snapshot::{
        LaneView, Review, Workspace,
        warning::{ChangeRefusal, Warning},
    },
};

/// Ana founds, Fay facilitates, Ben and Cleo answer, Otto watches; `r` is a blind review and `q` an
/// open one.
///
/// Each line is `LABEL AUTHOR VERB ARGUMENTS`. The label names the operation and what it creates:
/// `x` is the assessment. `f`, `b` and `o` are invitations. In the last two lines Ben and Cleo give
/// the keys of their lanes in `r` (`kb`, `kc`) to themselves and to Fay.
const TEAM: &str = "
    g ana founds Acme
    tf ana invites f facilitator
    tb ana invites b respondent
    to ana invites o observer
    fay ana admits fay f
    ben ana admits ben b
    cleo ana admits cleo b
    otto ana admits otto o
    x fay begins Programme
    r fay opens x blind ben=restore cleo=restore
    q fay opens x open ben=restore
    kb ben keys r ben kb
    kc cleo keys r cleo kc
";

/// A framework with three questions in two dimensions. The mean over all decides between two tiers.
const PACK: &str = r#"
muster_pack: 1
id: small
version: "1"
title: {en: Small}
languages: [en]
scales:
  level:
    range: ["1", "4"]
    options:
      - {id: "1", label: {en: one}, value: "1"}
      - {id: "2", label: {en: two}, value: "2"}
      - {id: "3", label: {en: three}, value: "3"}
      - {id: "4", label: {en: four}, value: "4"}
respondents: {combine: median, quorum: 1, agreed: overrides, na: majority}
measures:
  - {id: dimension, at: dimension, of: items, op: mean, weight: item, blank: skip, na: exclude}
  - {id: overall, at: root, of: dimension, op: mean, weight: none, blank: skip, na: exclude}
ladders:
  - id: tier
    at: root
    mode: cumulative
    rungs:
      - {id: low, name: {en: Low}}
      - {id: high, name: {en: High}, require: [{measure: overall, min: "3"}]}
nodes:
  - id: systems
    kind: dimension
    text: {en: Systems}
    children:
      - {id: restore, text: {en: Backups?}, assessable: true, scale: level}
      - {id: doors, text: {en: Doors?}, assessable: true, scale: level}
  - id: people
    kind: dimension
    text: {en: People}
    children:
      - {id: joiners, text: {en: Joiners?}, assessable: true, scale: level}
"#;

fn pack() -> Framework {
    static PARSED: LazyLock<Framework> = LazyLock::new(|| {
        Framework::parse(PACK.as_bytes(), "small.yaml").unwrap_or_else(|it| panic!("{it:?}"))
    });
    PARSED.clone()
}

fn review_id(label: &str) -> ReviewId {
    ReviewId::of_op(op(label))
}

fn assessment_id() -> AssessmentId {
    AssessmentId::of_op(op("x"))
}

fn node(name: &str) -> NodeId {
    name.parse().unwrap()
}

fn answer(option: &str) -> Option<Answer> {
    (option != "-").then(|| Answer::new(AnswerValue::Option(node(option))))
}

/// Everything that was ever written in a workspace, and the documents that it makes.
#[derive(Clone)]
struct World {
    control: Vec<ControlEntry>,
    changes: Vec<DocumentChange>,
    texts: Vec<(EnvelopeId, Text)>,
    frameworks: Vec<Framework>,
    lanes: BTreeMap<(ReviewId, MemberId), SharedDocument>,
    dossier: SharedDocument,
}

impl World {
    fn from_story(text: &str) -> Self {
        let mut control: Vec<ControlEntry> =
            Story::from_script(text).entries.into_values().collect();
        for entry in &mut control {
            if let ControlOp::CreateAssessment { framework, .. } = &mut entry.body.op {
                *framework = pack().hash();
            }
        }
        Self {
            control,
            changes: Vec::new(),
            texts: Vec::new(),
            frameworks: vec![pack()],
            lanes: BTreeMap::new(),
            dossier: SharedDocument::new(DocumentKind::Dossier),
        }
    }

    /// Writes answers. In `ben2/ben r restore=3 joiners=-` the device `ben2` writes into Ben's lane
    /// of the review `r`. It chooses an option for one question, takes the answer to another back,
    /// and has seen all that is in the lane.
    fn answers(&mut self, text: &str) -> &mut Self {
        let (payload, who, review, owner) = self.prepare_answers(text);
        self.add_envelope(who, StreamId::lane(review, owner), &payload)
    }

    /// Returns the edit that [`Self::answers`] would add, with its device and lane.
    fn prepare_answers(&mut self, text: &str) -> (Vec<u8>, DeviceId, ReviewId, MemberId) {
        let mut words = text.split_whitespace();
        let who = words.next().unwrap();
        let (who, owner) = who.split_once('/').unwrap_or((who, who));
        let review = review_id(words.next().unwrap());
        let owner = member(owner);
        let answers: Vec<(NodeId, Option<Answer>)> = words
            .map(|it| it.split_once('=').unwrap())
            .map(|(question, option)| (node(question), answer(option)))
            .collect();
        let at = Timestamp(1000 + self.changes.len() as u64);
        let payload = Lane(self.lane(review, owner)).prepare_edit(at, &answers).unwrap();
        (payload, device(who), review, owner)
    }

    /// Writes answers like [`Self::answers`] on two devices that haven't seen each other's.
    fn answers_concurrently(&mut self, one: &str, two: &str) -> &mut Self {
        for (payload, who, review, owner) in [self.prepare_answers(one), self.prepare_answers(two)]
        {
            self.add_envelope(who, StreamId::lane(review, owner), &payload);
        }
        self
    }

    /// Writes `edit` in the dossier.
    fn write_in_dossier(&mut self, who: &str, edit: DossierEdit) -> &mut Self {
        let payload =
            Dossier(&self.dossier).prepare_edit(device(who), Timestamp(5), &[edit]).unwrap();
        self.add_envelope(device(who), StreamId::dossier(assessment_id()), &payload)
    }

    /// Comments on the question about backups in `r`.
    fn comments(&mut self, who: &str, text: &str) -> &mut Self {
        self.writes_text(
            who,
            FreeTextScope::Discussion(review_id("r")),
            Subject::Comment(node("restore")),
            text,
        )
    }

    /// Adds a text after all others. The clock runs backwards, which must not change their order.
    fn writes_text(
        &mut self,
        who: &str,
        scope: FreeTextScope,
        subject: Subject,
        text: &str,
    ) -> &mut Self {
        let stream = scope.of(member(who));
        let number = self.texts.len() as u64;
        let content = TextContent::new(stream, subject, text.to_owned(), Timestamp(100 - number));
        let payload = TextContent { number, ..content }.encode();
        let text = Text::decode(stream.id(), device(who), &payload).unwrap();
        self.texts.push((op(&format!("text {number}")), text));
        self
    }

    /// Records that the group agreed on `option` for that question.
    fn agrees(&mut self, who: &str, option: &str) -> &mut Self {
        let agreement = Agreement {
            value: Some(AnswerValue::Option(node(option))),
            decision: Decision::Agreed,
            reason: "we talked".to_owned(),
            dissent: Vec::new(),
            based_on: Vec::new(),
        };
        let review = review_id("r");
        let question = node("restore");
        self.write_in_dossier(who, DossierEdit::Agree { review, question, agreed: Some(agreement) })
    }

    /// Lets two people edit the dossier, without knowing of each other's edit.
    fn writes_concurrently(&mut self, edits: [(&str, DossierEdit); 2]) -> &mut Self {
        let prepared = edits.map(|(who, edit)| {
            let payload = Dossier(&self.dossier).prepare_edit(device(who), Timestamp(5), &[edit]);
            (device(who), payload.unwrap())
        });
        for (who, payload) in prepared {
            self.add_envelope(who, StreamId::dossier(assessment_id()), &payload);
        }
        self
    }

    /// Records an envelope with `payload`, and applies its edit to the lane or dossier.
    fn add_envelope(&mut self, author: DeviceId, stream: StreamId, payload: &[u8]) -> &mut Self {
        let envelope = op(&format!("change {}", self.changes.len()));
        let change = DocumentChange::decode(envelope, author, stream, None, payload);
        let edit = change.edit.as_deref().unwrap();
        let mut lanes = self.lanes.iter_mut();
        let lane = lanes.find(|((review, member), _)| StreamId::lane(*review, *member) == stream);
        let document = lane.map_or(&mut self.dossier, |(_, lane)| lane);
        let refused = document.apply_edits([edit]);
        assert!(refused.is_empty(), "{refused:?}");
        self.changes.push(change);
        self
    }

    fn lane(&mut self, review: ReviewId, owner: MemberId) -> &mut SharedDocument {
        let lane = self.lanes.entry((review, owner));
        lane.or_insert_with(|| SharedDocument::new(DocumentKind::Lane))
    }

    /// Returns the heads of a lane.
    fn heads(&mut self, review: &str, who: &str) -> Vec<EditId> {
        self.lane(review_id(review), member(who)).heads()
    }

    /// Changes the operation called `label`, for instance to name real heads in it.
    fn replace_op(&mut self, label: &str, change: impl FnOnce(&mut ControlOp)) -> &mut Self {
        let entry = self.control.iter_mut().find(|it| it.id == op(label)).unwrap();
        change(&mut entry.body.op);
        self
    }

    /// Returns the place of each change in its author's log.
    fn links(&self) -> Vec<LogLink> {
        link_in_order(self.changes.iter().map(|it| (it.author, it.envelope)))
    }

    /// Returns the views of `who` after everything arrived in order.
    fn views(&self, who: &str) -> WorkspaceViews {
        let mut views = WorkspaceViews::new(workspace(), device(who), Arc::new(is_proof_valid));
        self.control.iter().cloned().for_each(|it| views.add_operation(it));
        self.frameworks.iter().cloned().for_each(|it| views.add_framework(it));
        self.links().into_iter().for_each(|it| views.add_log_link(it));
        self.texts.iter().cloned().for_each(|(id, it)| views.add_text(id, None, it));
        views.add_changes(self.changes.clone());
        views
    }
}

/// Chains `envelopes` into one log for each author.
fn link_in_order(envelopes: impl Iterator<Item = (DeviceId, EnvelopeId)>) -> Vec<LogLink> {
    let mut ends: BTreeMap<DeviceId, (u32, EnvelopeId)> = BTreeMap::new();
    let mut links = Vec::new();
    for (author, envelope) in envelopes {
        let end = ends.entry(author).or_insert((0, EnvelopeId::from_bytes([0; 32])));
        links.push(LogLink { author, seq: end.0 + 1, envelope, previous: end.1 });
        *end = (end.0 + 1, envelope);
    }
    links
}

/// The `readable` callback of a device that has the key of every lane.
fn has_every_key(_: ReviewId, _: MemberId) -> bool {
    true
}

fn option_text(answer: Option<&Answer>) -> String {
    match answer.map(|it| &it.value) {
        Some(AnswerValue::Option(option)) => option.to_string(),
        Some(other) => format!("{other:?}"),
        None => "-".to_owned(),
    }
}

fn answers_text(answers: &BTreeMap<NodeId, AnswerState>) -> String {
    let text = |(question, state): (&NodeId, &AnswerState)| {
        let conflicting_values: String =
            state.conflicting_values.iter().fold(String::new(), |mut out, it| {
                write!(out, "/{}", option_text(it.answer.as_deref())).unwrap();
                out
            });
        format!("{question}={}{conflicting_values}", option_text(state.now.answer.as_deref()))
    };
    answers.iter().map(text).collect::<Vec<_>>().join(" ")
}

fn lane_text(workspace: &Workspace, lane: &LaneView) -> String {
    let name = &workspace.members[&lane.member].name;
    let mut out = format!("{name} {:?}: {}", lane.access, answers_text(&lane.answers));
    if lane.counted != lane.answers {
        write!(out, ", counts: {}", answers_text(&lane.counted)).unwrap();
    }
    if !lane.late.is_empty() {
        let outside: Vec<&str> = lane.late.iter().map(NodeId::as_str).collect();
        write!(out, ", late: {}", outside.join(" ")).unwrap();
    }
    if let Some(alarm) = &lane.alarm {
        write!(out, " ({alarm:?})").unwrap();
    }
    out
}

/// Describes the review called `label`: lanes by seniority, dossier and result, and the warnings of
/// the workspace.
fn review_text(workspace: &Workspace, label: &str) -> String {
    let review: &Review = &workspace.reviews[&review_id(label)];
    let mut lanes: Vec<&LaneView> = review.lanes.values().collect();
    lanes.sort_by_key(|it| workspace.members[&it.member].seniority);
    let mut out = String::new();
    for lane in lanes {
        writeln!(out, "{}", lane_text(workspace, lane)).unwrap();
    }
    for (question, values) in &review.dossier.agreed {
        for (agreed, by, _) in values {
            let by = by.map_or("?", |it| workspace.members[&it].name.as_str());
            let said = agreed.value.clone().map(Answer::new);
            writeln!(out, "agreed {question} by {by}: {}", option_text(said.as_ref())).unwrap();
        }
    }
    for (question, by, _, text) in &review.dossier.comments {
        let by = by.map_or("?", |it| workspace.members[&it].name.as_str());
        writeln!(out, "{by} on {question}: {text}").unwrap();
    }
    if let Some(result) = &review.result {
        let tier = result.tier.as_ref().map_or("no tier", |it| &it.name);
        let coverage = &result.coverage;
        let answered = coverage.answered;
        let assigned = coverage.assigned;
        writeln!(out, "{tier}; {answered} answered, {assigned} assigned").unwrap();
    }
    for it in review.disagreements.iter().filter(|it| it.is_any()) {
        writeln!(out, "{} voices differ on {}", it.n, it.question).unwrap();
    }
    if review.sealed {
        writeln!(out, "sealed").unwrap();
    }
    for warning in &workspace.warnings {
        writeln!(out, "warning: {warning:?}").unwrap();
    }
    for it in &workspace.expired {
        let questions: Vec<&str> = it.questions.iter().map(NodeId::as_str).collect();
        writeln!(out, "expired: {} in {}: {}", it.changes, it.title, questions.join(" ")).unwrap();
    }
    out
}
