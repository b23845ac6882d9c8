//! Reports: the record contains everything that people entered but no sealed answers, and a review
//! always gives the same file.

mod chapters;
pub(crate) mod contents;
#[cfg(test)]
pub(crate) mod deliverables;
mod edit_texts;
#[cfg(test)]
mod files;
#[cfg(test)]
mod forgery;
#[cfg(test)]
mod notes;
#[cfg(test)]
mod own_words;
#[cfg(test)]
mod package;
mod page;
mod slides;

use std::{
    collections::BTreeMap,
    io::{Cursor, Read as _},
};

use muster_base::ids::{ActionId, AssessmentId, NodeId, ReviewId};
use muster_core::text::{i18n::Locale, workspace_language::translate_workspace};
use muster_formats::answers::{TableFile, TableReader, sheet};
use muster_model::{
    content::{
        action::{ActionAssignee, ActionEntry, ActionOrigin, ActionState},
        agreement::Agreement,
        edit::Edit,
    },
    control::op::Secrecy,
    snapshot::{Workspace, signing},
};
use muster_report::{FinishedReport, ReportFormat, ReportKind, ReportOptions, ReportSource};
use muster_scoring::answer::{
    Answer, AnswerBasis, AnswerValue,
    judgement::Decision,
    setting::{Setting, TargetLevel},
};
use muster_world::World;

use edit_texts::texts_in;

pub(crate) const FOUNDER: &str = "Quenby Ashgrove";
const SECOND: &str = "Ludovic Fernhill";

fn node_id(id: &str) -> NodeId {
    id.parse().unwrap()
}

/// Returns an answer with all fields.
fn answer(value: AnswerValue, note: &str) -> Answer {
    let basis = AnswerBasis::Tested("2026-05-17".parse().unwrap());
    let evidence = vec!["wiki/harbour-gate".into(), "=2+3".into()];
    Answer { note: note.to_owned(), basis, evidence, ..Answer::new(value) }
}

fn level(id: &str) -> AnswerValue {
    AnswerValue::Option(id.parse().unwrap())
}

/// Review with answers of two people, an agreed answer, dissent and comments. It records its edits,
/// so that tests can search for their texts.
pub(crate) struct SampleReview {
    world: World,
    pub(crate) review: ReviewId,
    /// Edits that contain every text a person can enter.
    edits: Vec<Edit>,
}

impl SampleReview {
    pub(crate) fn new(secrecy: Secrecy) -> Self {
        let mut world = World::new(FOUNDER);
        world.join(FOUNDER, SECOND);
        let review = world.open_review(secrecy);
        world.sync_devices(FOUNDER, SECOND, muster_world::Interruption::Never);
        let mut sample = Self { world, review, edits: Vec::new() };
        let with_answer = |question: &str, it: Answer| (node_id(question), Some(it));
        let text_answer = AnswerValue::Text("fog over the pier".to_owned());
        let reason = AnswerValue::NotApplicable { reason: "no ships in dry dock".to_owned() };
        sample.edit(
            SECOND,
            Edit::Answer {
                review,
                answers: vec![
                    with_answer("staffing.capacity", answer(level("level1"), "walnut-biscuit")),
                    with_answer(
                        "staffing.skills",
                        answer(reason, "ask Quenby, or ASHGROVE's deputy"),
                    ),
                    with_answer("leadership.night", answer(text_answer, "")),
                    with_answer("leadership.plan", answer(AnswerValue::DontKnow, "@SUM(1)")),
                ],
            },
        );
        let answers =
            vec![with_answer("staffing.capacity", answer(level("level4"), "quince-marmalade"))];
        sample.edit(FOUNDER, Edit::Answer { review, answers });
        sample.edit(SECOND, Edit::Submit(review));
        sample.sync();
        sample
    }

    fn edit(&mut self, who: &str, edit: Edit) {
        drop(self.world.edit(who, edit.clone()).unwrap());
        self.edits.push(edit);
    }

    fn sync(&mut self) {
        self.world.sync_devices(FOUNDER, SECOND, muster_world::Interruption::Never);
    }

    /// Reveals the answers.
    fn revealed(mut self) -> Self {
        self.edit(FOUNDER, Edit::Reveal(self.review));
        self.sync();
        self
    }

    /// Adds an agreed answer with dissent, and a comment.
    fn with_agreement(mut self) -> Self {
        let snapshot = self.world.snapshot(FOUNDER);
        let second = snapshot.members.values().find(|it| it.name == SECOND).unwrap().id;
        let review = self.review;
        self.edit(
            FOUNDER,
            Edit::Agree {
                review,
                agreed: vec![(
                    node_id("staffing.capacity"),
                    Some(Agreement {
                        value: Some(level("level2")),
                        decision: Decision::Majority,
                        reason: "two vacancies since May".to_owned(),
                        dissent: vec![(second, "one is filled, says Ludovic".to_owned())],
                        based_on: snapshot.reviews[&review]
                            .current_answers(&node_id("staffing.capacity")),
                    }),
                )],
            },
        );
        let text = "bring the rota of the night watch".to_owned();
        self.edit(FOUNDER, Edit::Comment { review, question: node_id("staffing.capacity"), text });
        self
    }

    pub(crate) fn snapshot(&mut self, who: &str) -> Workspace {
        self.world.snapshot(who)
    }

    /// Returns the text of a report that the member called `who` makes.
    fn report_text(&mut self, who: &str, format: ReportFormat) -> String {
        readable_text(&self.report_by(who, format), format)
    }

    fn report_by(&mut self, who: &str, format: ReportFormat) -> FinishedReport {
        let snapshot = self.snapshot(who);
        make_report(&snapshot, self.review, &usual_options(format), format)
    }
}

/// Returns the options of the report, the slides or the record, whichever comes in `format`.
pub(crate) fn usual_options(format: ReportFormat) -> ReportOptions {
    let mut kinds = [ReportKind::Report, ReportKind::Slides, ReportKind::Record].into_iter();
    let kind = kinds.find(|it| it.formats().contains(&format)).unwrap();
    ReportOptions { kind, ..ReportOptions::default() }
}

fn make_report(
    snapshot: &Workspace,
    review: ReviewId,
    options: &ReportOptions,
    format: ReportFormat,
) -> FinishedReport {
    let review = &snapshot.reviews[&review];
    let framework = snapshot.framework_of(review).unwrap();
    let source = ReportSource { workspace: snapshot, review, framework };
    let report = muster_report::make_report(source, options, format).unwrap();
    contents::check_contents(&report, format, options.language);
    report
}

fn report_text(
    snapshot: &Workspace,
    review: ReviewId,
    options: &ReportOptions,
    format: ReportFormat,
) -> String {
    readable_text(&make_report(snapshot, review, options, format), format)
}

/// Returns the text of a report. For the Office formats, which are ZIP archives, it joins the text
/// of all files.
fn readable_text(report: &FinishedReport, format: ReportFormat) -> String {
    match format {
        ReportFormat::Xlsx | ReportFormat::Docx | ReportFormat::Pptx => {
            archive_files(&report.bytes).into_values().collect()
        }
        ReportFormat::Pdf | ReportFormat::Csv | ReportFormat::Json | ReportFormat::Markdown => {
            String::from_utf8_lossy(&report.bytes).into_owned()
        }
    }
}

/// Returns the text of each file in an archive by name. A workbook embedded in a presentation is
/// unpacked too.
pub(crate) fn archive_files(bytes: &[u8]) -> BTreeMap<String, String> {
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    let mut files = BTreeMap::new();
    for index in 0..archive.len() {
        let mut file = archive.by_index(index).unwrap();
        let name = file.name().unwrap().into_owned();
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).unwrap();
        let text = if name.starts_with("ppt/embeddings/") {
            archive_files(&bytes).into_values().collect()
        } else {
            String::from_utf8_lossy(&bytes).into_owned()
        };
        files.insert(name, text);
    }
    files
}

/// Returns a revealed review with an agreed answer, a target, a team, actions, a signature and an
/// invitation.
fn full_review() -> SampleReview {
    let mut sample = SampleReview::new(Secrecy::Blind).revealed().with_agreement();
    let snapshot = sample.snapshot(FOUNDER);
    let second = snapshot.members.values().find(|it| it.name == SECOND).unwrap().id;
    let target_level = Some(TargetLevel::Option("level3".parse().unwrap()));
    let settings = vec![Setting::Target { node: node_id("staffing.hiring-keeping"), target_level }];
    let assessment = snapshot.reviews[&sample.review].assessment;
    sample.edit(FOUNDER, Edit::Set { assessment, review: Some(sample.review), settings });
    sample.edit(FOUNDER, plan_edit(assessment, sample.review));
    sample.sync();
    // Members who can't edit actions can comment on them.
    let action = ActionId::from_bytes([1; 16]);
    let text = "the crane crews said yes".to_owned();
    sample.edit(SECOND, Edit::CommentAction { assessment, action, text });
    sample.sync();
    let me = snapshot.members.values().find(|it| it.name == FOUNDER).unwrap().id;
    let asked = Edit::AskToSign { review: sample.review, add: vec![me, second], remove: vec![] };
    sample.edit(FOUNDER, asked);
    let fingerprint = sample.snapshot(FOUNDER).reviews[&sample.review].fingerprint.clone();
    let note = "seen on the jetty".to_owned();
    sample.edit(FOUNDER, Edit::Finish { review: sample.review, fingerprint, note, author: None });
    sample.edit(
        FOUNDER,
        Edit::Invite {
            invite: muster_base::ids::InviteId::from_bytes([9; 32]),
            role: muster_model::control::op::Role::Observer,
            member: None,
            dimensions: vec![node_id("measurement")],
            expires: muster_world::NOW.plus_millis(86_400_000),
            name: "the harbour master of Elmwick".to_owned(),
        },
    );
    sample
}

/// Returns an edit with two actions that fill all fields.
fn plan_edit(assessment: AssessmentId, review: ReviewId) -> Edit {
    let day = |it: &str| it.parse().unwrap();
    let first = vec![
        ActionEntry::Title("Fill the =vacant= posts".to_owned()),
        ActionEntry::Description("Ask the crane crews of pier four first".to_owned()),
        ActionEntry::Origin(Some(ActionOrigin::Disagreement(node_id("staffing.capacity")))),
        ActionEntry::Review(Some(review)),
        ActionEntry::Node(Some(node_id("staffing.capacity"))),
        ActionEntry::Owner(Some(ActionAssignee::Named("Elmwick Crewing".to_owned()))),
        ActionEntry::Due(Some(day("2026-12-24"))),
        ActionEntry::Status(ActionState::InProgress),
    ];
    let finding = "nobody knew the second channel".to_owned();
    let second = vec![
        ActionEntry::Title("Rehearse the radio silence".to_owned()),
        ActionEntry::Origin(Some(ActionOrigin::Finding(finding))),
        ActionEntry::Status(ActionState::Done(Some(day("2026-11-17")))),
    ];
    let all = [(1, first), (2, second)].into_iter();
    let entries = all.flat_map(|(id, entries)| {
        entries.into_iter().map(move |it| (ActionId::from_bytes([id; 16]), it))
    });
    Edit::Plan { assessment, entries: entries.collect() }
}

#[test]
fn every_field_a_person_can_enter_is_in_the_json() {
    let mut sample = full_review();
    let report = sample.report_by(FOUNDER, ReportFormat::Json);
    let text = readable_text(&report, ReportFormat::Json);
    for needle in
        sample.edits.iter().flat_map(texts_in).chain([FOUNDER.to_owned(), SECOND.to_owned()])
    {
        let needle = serde_json::to_string(&needle).unwrap();
        assert!(text.contains(needle.trim_matches('"')), "{needle} is missing: {text}");
    }
}

#[test]
fn every_text_a_person_can_enter_is_in_the_record() {
    let mut sample = full_review();
    let ids = sample.world.framework.nodes().iter().map(|it| it.id.to_string()).collect::<Vec<_>>();
    let text = sample.report_text(FOUNDER, ReportFormat::Xlsx);
    // Only JSON lists the invitations.
    let edits = sample.edits.iter().filter(|it| !matches!(it, Edit::Invite { .. }));
    for needle in edits.flat_map(texts_in) {
        // A workbook shows titles, labels and dates instead of ids, levels and times.
        let has_other_form = ids.contains(&needle)
            || needle.starts_with("level")
            || ["dont-know", "majority", "in-progress"].contains(&needle.as_str())
            || needle.parse::<u64>().is_ok()
            || needle.chars().all(|it| it.is_ascii_hexdigit());
        assert!(has_other_form || text.contains(&needle), "“{needle}” is missing: {text}");
    }
    for needle in ["majority", "level 2", "in progress", "Site created", "Scope", "Sent"] {
        assert!(text.contains(needle), "{needle}");
    }
}

#[test]
fn sealed_answers_are_in_no_report_before_the_reveal() {
    let mut sample = SampleReview::new(Secrecy::Blind);
    // Each member, and the note of the other one.
    for (who, other) in [(FOUNDER, "walnut-biscuit"), (SECOND, "quince-marmalade")] {
        for format in ReportFormat::ALL.into_iter().filter(|it| *it != ReportFormat::Pdf) {
            let text = sample.report_text(who, format);
            assert!(!text.contains(other), "{} of {who} contains {other}", format.name());
            assert!(!text.contains("Early-Stage"), "{} contains a tier", format.name());
        }
    }
    let mut sample = sample.revealed();
    let text = sample.report_text(FOUNDER, ReportFormat::Xlsx);
    assert!(text.contains("walnut-biscuit"));
}

#[test]
fn an_exported_sheet_can_be_imported_unchanged() {
    let mut sample = full_review();
    let snapshot = sample.snapshot(FOUNDER);
    let review = &snapshot.reviews[&sample.review];
    let german = ReportOptions { language: Locale::German, ..ReportOptions::record() };
    for (format, options) in [
        (ReportFormat::Csv, &ReportOptions::record()),
        (ReportFormat::Xlsx, &ReportOptions::record()),
        (ReportFormat::Csv, &german),
        (ReportFormat::Xlsx, &german),
    ] {
        let report = make_report(&snapshot, sample.review, options, format);
        for lane in review.lanes.values() {
            let name = &snapshot.members[&lane.member].name;
            let sheet =
                sheet::read_answers_of(&report.bytes, &sample.world.framework, Some(name)).unwrap();
            let mut imported = sheet.applied_to(&BTreeMap::new()).unwrap();
            imported.sort_by(|(one, _), (other, _)| one.cmp(other));
            let expected: Vec<(NodeId, Answer)> = lane
                .counted
                .iter()
                .filter_map(|(id, it)| Some((id.clone(), it.now.answer.as_deref()?.clone())))
                .collect();
            assert_eq!(imported, expected, "{} of {name}", format.name());
        }
        // Without a name, it isn't clear whose answers to import.
        let problems = sheet::read_answers(&report.bytes, &sample.world.framework).unwrap_err();
        assert!(problems[0].to_string().contains("several people"), "{problems:?}");
    }
}

#[test]
fn settings_of_a_review_are_in_the_json_and_the_record() {
    let mut sample = SampleReview::new(Secrecy::Open);
    let assessment = sample.snapshot(FOUNDER).reviews[&sample.review].assessment;
    let settings = vec![Setting::Baselines(["short".parse().unwrap()].into())];
    sample.edit(FOUNDER, Edit::Set { assessment, review: Some(sample.review), settings });
    let text = sample.report_text(FOUNDER, ReportFormat::Json);
    assert!(text.contains("\"baselines\":{") && text.contains("\"short\""), "{text}");
    let text = sample.report_text(FOUNDER, ReportFormat::Xlsx);
    for needle in ["Baselines", "short (set by Quenby Ashgrove)"] {
        assert!(text.contains(needle), "{needle}");
    }
}

#[test]
fn actions_of_an_exported_workbook_can_be_imported_in_any_language() {
    let mut sample = full_review();
    let snapshot = sample.snapshot(FOUNDER);
    for language in [Locale::English, Locale::German] {
        let options = ReportOptions { language, ..ReportOptions::record() };
        let report = make_report(&snapshot, sample.review, &options, ReportFormat::Xlsx);
        let file = TableFile::read(&muster_formats::SourceFile { path: "", bytes: &report.bytes })
            .unwrap();
        let framework = muster_core::setup::defaults::framework().unwrap();
        let reader = TableReader::new(&file, &framework, &[], "");
        let mut rows = reader.read(&reader.propose(file.find_plans().remove(0)), &[]).actions;
        for row in &mut rows {
            row.entries.extend(
                row.closed.map(Some).map(ActionState::Done).or(row.status).map(ActionEntry::Status),
            );
        }
        assert_eq!(rows.len(), 2);
        let Edit::Plan { entries, .. } =
            plan_edit(AssessmentId::from_bytes([0; 16]), sample.review)
        else {
            panic!("this plans actions");
        };
        for (action, entry) in entries {
            let row = rows.iter().find(|it| it.id == Some(action)).unwrap();
            // The review is named by its title, which an import ignores.
            let is_ignored = matches!(entry, ActionEntry::Review(_));
            assert!(
                is_ignored || row.entries.contains(&entry),
                "{language:?}: {entry:?} is not in {row:?}"
            );
        }
    }
}

#[test]
fn the_language_of_a_report_depends_on_its_options_only_and_changes_no_fingerprint() {
    let mut sample = full_review();
    let english = sample.snapshot(FOUNDER);
    let german = translate_workspace(&english, "de", None);
    let reviews = [&english, &german].map(|it| &it.reviews[&sample.review]);
    assert_eq!(reviews[0].fingerprint, reviews[1].fingerprint);
    assert_eq!(reviews[0].inputs_hash, reviews[1].inputs_hash);
    let results = reviews.map(|it| it.result.as_deref().unwrap());
    assert_ne!(results[0].dimensions[0].title, results[1].dimensions[0].title);
    assert_eq!(signing::outcome_digest(results[0]), signing::outcome_digest(results[1]));
    let question =
        english.framework_of(reviews[0]).unwrap().node(&node_id("staffing.capacity")).unwrap();
    for format in ReportFormat::ALL.into_iter().filter(|it| *it != ReportFormat::Pdf) {
        for language in [Locale::English, Locale::German] {
            let options = ReportOptions { language, ..usual_options(format) };
            let report = make_report(&english, sample.review, &options, format);
            assert!(
                report == make_report(&german, sample.review, &options, format),
                "{}",
                format.name()
            );
            let expected_language = if format.is_for_people() { language } else { Locale::English };
            let text = readable_text(&report, format);
            for code in ["en", "de"] {
                // Only the record has the text of every question.
                let is_record = options.kind == ReportKind::Record;
                let name = if is_record { &question.text } else { &question.title };
                let has_question = text.contains(&name[code]);
                assert_eq!(
                    has_question,
                    code == expected_language.code(),
                    "{} in {language:?}",
                    format.name()
                );
            }
        }
    }
}

#[test]
fn a_german_report_translates_all_texts_except_those_of_people() {
    let mut sample = full_review();
    let snapshot = sample.snapshot(FOUNDER);
    let german = ReportOptions { language: Locale::German, ..ReportOptions::record() };
    for format in [ReportFormat::Xlsx, ReportFormat::Markdown, ReportFormat::Docx] {
        let options = ReportOptions { language: Locale::German, ..usual_options(format) };
        let text = report_text(&snapshot, sample.review, &options, format);
        for needle in [
            "Fingerabdruck",
            "Geltungsbereich",
            "Freigabe",
            ". November 2026",
            "Rehearse the radio silence",
        ] {
            assert!(text.contains(needle), "{} lacks {needle}: {text}", format.name());
        }
        for needle in ["majority with", "Agreed answers", "Action plan", "Sent"] {
            assert!(!text.contains(needle), "{} says {needle}", format.name());
        }
    }
    // Formats for programs are the same in every language.
    for format in [ReportFormat::Json, ReportFormat::Csv] {
        let english = make_report(&snapshot, sample.review, &ReportOptions::record(), format);
        assert!(
            make_report(&snapshot, sample.review, &german, format) == english,
            "{}",
            format.name()
        );
    }
}
