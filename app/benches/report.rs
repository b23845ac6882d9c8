//! Measures how long the view of a result and each report take, for 50 and for 500 people. It
//! prints a table.
//!
//! ```sh
//! cargo bench -p muster --bench report
//! ```
#![expect(
    clippy::unwrap_used,
    clippy::print_stdout,
    clippy::disallowed_methods,
    reason = "a measurement, not a program: it reads the clock, prints, and stops at the first surprise"
)]

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::{self, Write as _},
    sync::Arc,
    time::{Duration, Instant},
};

use muster_base::{
    ids::{AssessmentId, DeviceId, EditId, MemberId, NodeId, ReviewId, WorkspaceId},
    time::Timestamp,
};
use muster_core::brief::Brief;
use muster_model::{
    control::{
        Assessment, Member, ReviewState,
        op::{Role, Secrecy},
    },
    snapshot::{LaneAccess, LaneView, Review, ReviewContent, Workspace, reports::PastReports},
};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource};
use muster_scoring::{
    advice::disagreement,
    answer::{Answer, AnswerState, AnswerValue, AnswerVersion},
    framework::Framework,
    score::{Firmness, ScoringInputs, score_review},
};

/// Time at which everything in the test data happens.
pub(crate) const NOW: Timestamp = Timestamp(1_795_000_000_000);

/// The same questions with 50 people and with ten times as many.
pub(crate) const SIZES: [ReviewSize; 2] = [
    ReviewSize { dimensions: 4, questions_per_dimension: 89, people: 50 },
    ReviewSize { dimensions: 4, questions_per_dimension: 89, people: 500 },
];
/// A review with a very long framework.
pub(crate) const LONG: ReviewSize =
    ReviewSize { dimensions: 46, questions_per_dimension: 26, people: 50 };

fn main() {
    // `cargo test --benches` runs the program without this argument, only to see whether it starts.
    if !std::env::args().any(|it| it == "--bench") {
        return;
    }
    measure(
        ReviewSize { dimensions: 5, questions_per_dimension: 8, people: 5 },
        &[ReportFormat::Pdf],
    );
    measure(LONG, &[ReportFormat::Pdf]);
    for size in SIZES {
        measure(size, &ReportFormat::ALL);
    }
}

/// Size of a generated review.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ReviewSize {
    pub(crate) dimensions: usize,
    pub(crate) questions_per_dimension: usize,
    pub(crate) people: u16,
}

impl fmt::Display for ReviewSize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let questions = self.dimensions * self.questions_per_dimension;
        write!(f, "{questions} questions × {} people", self.people)
    }
}

/// Measures the view of a result of this size, and the usual file in each of `formats`.
fn measure(size: ReviewSize, formats: &[ReportFormat]) {
    println!("{size}");
    let framework = Arc::new(framework(size));
    let workspace = workspace(&framework, size.people);
    let review = workspace.reviews.values().next().unwrap();
    let source = ReportSource { workspace: &workspace, review, framework: &framework };
    measure_view(source);
    for format in formats {
        measure_report(source, *format);
    }
}

/// Prints the time that the first view of a result takes. Later views and reports reuse firmness
/// and disagreements.
fn measure_view(source: ReportSource<'_>) {
    let ReportSource { workspace, review, framework } = source;
    let inputs = review.inputs.as_ref().unwrap();
    let firmness = median_duration(|| Firmness::new(framework, inputs));
    let disagreements = median_duration(|| disagreement::find_disagreements(framework, inputs));
    let brief = median_duration(|| Brief::new(workspace, review, review.as_of).unwrap());
    let title = "view of the result";
    let total = firmness + disagreements + brief;
    println!(
        "  {title:32} {total:7.2?}: firmness {firmness:.2?}, disagreements {disagreements:.2?}, brief {brief:.2?}"
    );
}

/// Returns the median duration of five calls.
fn median_duration<T>(work: impl Fn() -> T) -> Duration {
    let mut durations = [Duration::ZERO; 5];
    for duration in &mut durations {
        let start = Instant::now();
        std::hint::black_box(work());
        *duration = start.elapsed();
    }
    durations.sort_unstable();
    let [_, _, median, _, _] = durations;
    median
}

/// Writes one report, and prints its duration and size.
fn measure_report(source: ReportSource<'_>, format: ReportFormat) {
    let options = ReportOptions { kind: ReportKind::usual_for(format), ..ReportOptions::default() };
    let title = format!("{:?}, {}", options.kind, format.name());
    let start = Instant::now();
    let result = muster_report::make_report(source, &options, format);
    let duration = start.elapsed();
    match result {
        Ok(report) => {
            let kib = report.bytes.len() >> 10;
            println!("  {title:32} {duration:7.2?} {kib:6} KiB, {}", report.counts);
        }
        Err(err) => println!("  {title:32} {duration:7.2?} failed: {err:?}"),
    }
}

/// Generates a framework with the dimensions and questions of `size`.
pub(crate) fn framework(size: ReviewSize) -> Framework {
    let mut pack = r#"
muster_pack: 1
id: large
version: "1"
title: {en: A framework to measure with}
languages: [en]
scales: {s: {options: [{id: level1, value: 1}, {id: level2, value: 2}, {id: level3, value: 3}, {id: level4, value: 4}]}}
measures:
  - {id: part, at: dimension, of: items, op: mean, weight: item, blank: skip, na: exclude}
  - {id: whole, at: root, of: part, op: mean, blank: block, na: exclude}
ladders:
  - {id: tier, at: root, mode: cumulative, rungs: [{id: low, name: {en: Low}}, {id: middle, name: {en: Middle}, require: [{measure: whole, min: 2}]}, {id: high, name: {en: High}, require: [{measure: whole, min: 3}]}]}
nodes:
"#
    .to_owned();
    for d in 0..size.dimensions {
        writeln!(
            pack,
            "  - id: d{d}\n    kind: dimension\n    text: {{en: Dimension {d}}}\n    children:"
        )
        .unwrap();
        for q in 0..size.questions_per_dimension {
            let text = format!(
                "Does practice {q} of dimension {d} hold everywhere, and who looks after it?"
            );
            writeln!(
                pack,
                "      - {{id: d{d}q{q}, assessable: true, scale: s, text: {{en: \"{text}\"}}}}"
            )
            .unwrap();
        }
    }
    Framework::parse(pack.as_bytes(), "large.yaml").unwrap()
}

fn member_id(number: u16) -> MemberId {
    let mut bytes = [0; 16];
    bytes.iter_mut().zip(number.to_be_bytes()).for_each(|(to, from)| *to = from);
    MemberId::from_bytes(bytes)
}

/// Answers every question for the person `number`. Every eighth answer has a note and evidence.
fn lane(framework: &Framework, number: u16) -> LaneView {
    let mut answers: BTreeMap<NodeId, AnswerState> = BTreeMap::new();
    for (nth, node) in framework.questions().iter().enumerate() {
        let level = (nth * 7 + usize::from(number) * 3 + nth * usize::from(number) % 5) % 4 + 1;
        let option = format!("level{level}").parse().unwrap();
        let mut answer = Answer::new(AnswerValue::Option(option));
        if (nth + usize::from(number)).is_multiple_of(8) {
            answer.note =
                format!("Person {number} saw this in place at the last round, number {nth}.");
            answer.evidence.push(format!("record-{number}-{nth}").into());
        }
        let change = EditId::from_bytes([1; 32]);
        let now = AnswerVersion {
            answer: Some(answer.into()),
            device: None,
            at: NOW,
            change,
            level: None,
            is_confidential: false,
        };
        answers.insert(node.id.clone(), AnswerState { now, conflicting_values: Vec::new() });
    }
    let answers = Arc::new(answers);
    LaneView {
        member: member_id(number),
        access: LaneAccess::Readable,
        submitted: None,
        counted: Arc::clone(&answers),
        answers,
        late: BTreeSet::new(),
        alarm: None,
        drafts: None,
        notes: BTreeMap::new(),
    }
}

/// Generates a workspace with one review, in which all `people` have answered every question.
pub(crate) fn workspace(framework: &Arc<Framework>, people: u16) -> Workspace {
    let person = |number: u16| Member {
        id: member_id(number),
        name: format!("Person {number}"),
        role: Role::Respondent,
        devices: Vec::new(),
        guest: false,
        joined: NOW,
        demoted: None,
        seniority: number.into(),
        removed: None,
        is_erased: false,
    };
    let id = AssessmentId::from_bytes([2; 16]);
    let review = Arc::new(review(framework, id, people));
    let assessment = Assessment {
        id,
        framework: framework.hash(),
        title: "A large assessment".to_owned(),
        scope: "everything".to_owned(),
        created: NOW,
    };
    Workspace {
        id: WorkspaceId::from_bytes([1; 32]),
        name: "Measured".to_owned(),
        me: Some(member_id(0)),
        device: DeviceId::from_bytes([1; 32]),
        members: (0..people).map(|it| (member_id(it), person(it))).collect(),
        invites: BTreeMap::new(),
        requests: BTreeMap::new(),
        frameworks: BTreeMap::from([(framework.hash(), Arc::clone(framework))]),
        assessments: BTreeMap::from([(id, assessment)]),
        erased_reviews: [].into(),
        reports: PastReports::default(),
        reviews: BTreeMap::from([(review.id, review)]),
        events: Vec::new().into(),
        warnings: Vec::new(),
        expired: Vec::new(),
        device_exit: None,
        is_provisional: false,
        settings: BTreeMap::new(),
        plans: BTreeMap::new(),
        removed_reviews: BTreeMap::new(),
        own_sealed_answers: BTreeSet::new(),
        compatibility: muster_model::snapshot::compatibility::Compatibility::default(),
        sign_offs: BTreeMap::new(),
        marks: BTreeMap::new(),
        names_over_time: BTreeMap::new(),
        news: muster_model::snapshot::news::DeviceNews::default(),
    }
}

fn review(framework: &Framework, assessment: AssessmentId, people: u16) -> Review {
    let lanes: BTreeMap<MemberId, LaneView> =
        (0..people).map(|it| (member_id(it), lane(framework, it))).collect();
    let mut inputs = ScoringInputs::new(NOW.date());
    for lane in lanes.values() {
        for (question, answer_state) in lane.counted.iter() {
            let answers = inputs.answers_mut(question.clone());
            answers.extend(answer_state.now.answer.clone().map(|it| (lane.member, it)));
        }
    }
    let dimensions: BTreeSet<NodeId> =
        framework.dimensions().iter().map(|it| it.id.clone()).collect();
    Review {
        id: ReviewId::from_bytes([3; 16]),
        assessment,
        title: "2026 H2".to_owned(),
        secrecy: Secrecy::Open,
        state: ReviewState::Closed,
        due: None,
        opened: NOW,
        revealed: None,
        date: None,
        ordinal: 0,
        as_of: NOW.date(),
        assignments: lanes.keys().map(|it| (*it, dimensions.clone())).collect(),
        late_submissions: BTreeSet::new(),
        amendments: Vec::new(),
        corrections: Vec::new(),
        withheld: None,
        fixed_names: None,
        summary: None,
        content: ReviewContent {
            settings: muster_scoring::answer::setting::ReviewSettings::default(),
            inputs_hash: "00".repeat(32),
            fingerprint: "AAAA-BBBB-CCCC-DDDD".to_owned(),
            lanes,
            result: Some(Arc::new(score_review(framework, &inputs))),
            disagreements: disagreement::find_disagreements(framework, &inputs).into(),
            firmness: Firmness::new(framework, &inputs).into(),
            inputs: Some(Arc::new(inputs)),
            ..ReviewContent::default()
        }
        .into(),
    }
}
