//! The board summary on paper, in English and German.
//!
//! `MUSTER_PAGES` names a folder for the files. `tests/system/reports.sh` measures their type, and
//! opens those for Word.

use std::{fs, path::Path, sync::Arc};

use muster_base::{
    ids::{ActionId, Name, ReviewId},
    money::CostTotal,
    time::Date,
};
use muster_core::text::{i18n::Locale, money::format_sums};
use muster_model::{
    content::{
        action::{ActionAssignee, ActionEntry, AddressedFinding},
        edit::Edit,
        finding::FindingEntry,
    },
    control::op::Secrecy,
    findings::{ChangeFinding, WriteJudgement},
    intent::{Intent, IntentContext},
    plan::{RequestDecision, WriteSummary},
    snapshot::Workspace,
};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource, make_report};
use muster_scoring::{
    answer::{
        Answer, AnswerValue,
        judgement::{JudgementKey, Severity},
    },
    framework::{Framework, shipped_frameworks},
};
use muster_world::{NOW, World, rng::SeededRng};

use crate::{series::FACILITATOR, words};

const COST: &str = "1234567 CHF";

/// Typesets the page of `review`, which may take `most` sheets. Returns the English one as
/// Markdown.
pub(crate) fn check_fit(
    workspace: &Workspace,
    review: ReviewId,
    today: Date,
    most: usize,
) -> String {
    let review = &workspace.reviews[&review];
    let source =
        ReportSource { workspace, review, framework: workspace.framework_of(review).unwrap() };
    let [english, _] = [Locale::English, Locale::German].map(|language| {
        let options =
            ReportOptions { kind: ReportKind::Page, language, today, ..ReportOptions::default() };
        let make = |format| make_report(source, &options, format).unwrap();
        let pdf = make(ReportFormat::Pdf);
        let text = String::from_utf8(make(ReportFormat::Markdown).bytes).unwrap();
        if let Some(folder) = std::env::var_os("MUSTER_PAGES") {
            let name = format!("{}-{today}-{}", source.framework.pack().id, language.code());
            fs::write(Path::new(&folder).join(format!("{name}.pdf")), pdf.bytes).unwrap();
            fs::write(
                Path::new(&folder).join(format!("{name}.docx")),
                make(ReportFormat::Docx).bytes,
            )
            .unwrap();
        }
        assert!(pdf.counts.pages <= Some(most), "{:?} pages: {text}", pdf.counts.pages);
        words::no_sentence_is_cut(&text);
        text
    });
    if let Some(strengths) = english.lines().find_map(|it| it.strip_prefix("**What works:** ")) {
        assert!(
            strengths.split("; ").all(|it| !english.contains(&format!("✓ {it}\n"))),
            "repeated: {english}"
        );
    }
    english
}

fn commit(world: &mut World, intent: &impl Intent) {
    let workspace = &world.snapshot(FACILITATOR);
    let changeset =
        intent.prepare(&IntentContext { workspace, now: NOW, today: NOW.date() }).unwrap();
    world.device(FACILITATOR).replica.commit_edits(changeset.into_edits(), NOW).unwrap();
}

/// Returns a review with 40 findings of its own, each with an action. All texts repeat `words` to a
/// great length.
fn crowded_review(framework: &Arc<Framework>, words: &str) -> (Workspace, ReviewId) {
    let text = |length| words.chars().cycle().take(length).collect::<String>().trim().to_owned();
    let mut world = World::from_seed(0, FACILITATOR, Arc::clone(framework));
    let review = world.open_review(Secrecy::Open);
    let answers = framework.questions().into_iter().enumerate().filter_map(|(nth, it)| {
        let levels: Vec<_> = framework.scale_of(it)?.levels().collect();
        Some((
            it.id.clone(),
            Some(Answer::new(AnswerValue::Option(levels[nth % levels.len()].id.clone()))),
        ))
    });
    world.edit(FACILITATOR, Edit::Answer { review, answers: answers.collect() }).unwrap();
    let mut entries = Vec::new();
    for number in 0..40 {
        let id = Name::nearest(&format!("own{number}"));
        let fields = vec![
            FindingEntry::Title(text(110)),
            FindingEntry::Consequence(text(400)),
            FindingEntry::Severity(if number < 6 { Severity::Critical } else { Severity::High }),
        ];
        commit(&mut world, &ChangeFinding { review, id: id.clone(), entries: fields });
        entries.extend(
            [
                ActionEntry::Title(text(150)),
                ActionEntry::Owner(Some(ActionAssignee::Named(text(70)))),
                ActionEntry::Due(Some(NOW.date())),
                ActionEntry::Cost(Some(COST.parse().unwrap())),
                ActionEntry::Finding(Some(AddressedFinding { id, aim: None })),
            ]
            .map(|it| (ActionId::from_bytes([number; 16]), it)),
        );
    }
    let assessment = world.snapshot(FACILITATOR).reviews[&review].assessment;
    world.edit(FACILITATOR, Edit::Plan { assessment, entries }).unwrap();
    let texts = vec![(JudgementKey::PreparedBy, text(100)), (JudgementKey::Marking, text(60))];
    commit(&mut world, &WriteJudgement { review, texts });
    commit(&mut world, &WriteSummary { review, text: text(900) });
    commit(&mut world, &RequestDecision { review, text: text(400) });
    let mut workspace = world.snapshot(FACILITATOR);
    workspace.name = text(100);
    (workspace, review)
}

#[test]
fn forty_findings_with_long_names_are_listed_or_counted() {
    let samples = [
        "Wasserstraßenverwaltung Mecklenburg-Vorpommern ",
        "No one is on call at night ",
        "WAREHOUSE MANAGEMENT ",
    ];
    for (framework, words) in shipped_frameworks().iter().zip(samples.iter().cycle()) {
        let (workspace, review) = crowded_review(framework, words);
        let page = check_fit(&workspace, review, NOW.date().plus_months(14).unwrap(), 4);
        let open = workspace
            .findings(&workspace.reviews[&review])
            .findings
            .iter()
            .filter(|it| it.state().is_open())
            .count();
        let listed = page.matches("| **").count();
        let rows = page.lines().filter(|it| it.contains("| **"));
        let late = rows.filter(|it| it.contains(" overdue")).count();
        let rest = page.lines().find(|it| it.starts_with("**Also open:**")).unwrap();
        let named = rest.matches("(high").count();
        let named_late = rest.matches(" overdue, ").count();
        let cost = COST.parse().unwrap();
        let cost = format_sums(&CostTotal::new(vec![Some(&cost); 40 - late - named_late]));
        let [more, delayed] = [open - listed - named, 40 - late - named_late];
        let counted = format!("and {more} more in the report, {delayed} delayed ({cost})");
        assert!(
            page.lines().filter(|it| it.starts_with("| ")).all(|it| !it.contains('…')),
            "{page}"
        );
        assert!(listed >= 6 && named > 0 && rest.ends_with(&counted), "{counted}: {page}");
    }
}

#[test]
fn with_nothing_typed_a_second_review_of_the_default_framework_is_one_sheet() {
    let framework = &shipped_frameworks()[0];
    for seed in 0..6 {
        let mut world = World::from_seed(seed, FACILITATOR, Arc::clone(framework));
        let mut rng = SeededRng::new(seed);
        let mut play = |world: &mut World| {
            let review = world.open_review(Secrecy::Open);
            let answers = framework.questions().into_iter().filter_map(|it| {
                let levels: Vec<_> = framework.scale_of(it)?.levels().collect();
                let level = levels[usize::try_from(rng.next_number() % 4).unwrap()].id.clone();
                Some((it.id.clone(), Some(Answer::new(AnswerValue::Option(level)))))
            });
            world.edit(FACILITATOR, Edit::Answer { review, answers: answers.collect() }).unwrap();
            review
        };
        let first = play(&mut world);
        world.edit(FACILITATOR, Edit::CloseReview(first)).unwrap();
        let second = play(&mut world);
        let page = check_fit(&world.snapshot(FACILITATOR), second, NOW.date(), 1);
        assert!(page.matches("| **").count() == 5 && page.contains("Rated lower:"), "{page}");
    }
}
