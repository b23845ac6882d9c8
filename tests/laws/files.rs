//! Holds the saved files against the ledger: the page, the report, the slides and the record.

use std::io::{Cursor, read_to_string};

use muster_base::{ids::ReviewId, time::Date};
use muster_core::{
    result::page::BoardSummary,
    text::{day::format_near_day, i18n::Locale, labels::format_day, money::format_money},
};
use muster_model::{content::finding::FindingState, snapshot::Workspace};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource, make_report};
use serde_json::{Value, json};
use zip::ZipArchive;

use crate::{
    ledger::{Covered, SECRET},
    series::RESPONDENT,
};

/// The texts of the files of one review.
pub(crate) struct Files {
    pub(crate) page: String,
    pub(crate) report: String,
    /// With their notes.
    pub(crate) slides: String,
    pub(crate) record: Value,
}

/// Saves a file in a format that suits its kind, and returns its text.
pub(crate) fn read_file(
    workspace: &Workspace,
    review: ReviewId,
    options: &ReportOptions,
) -> String {
    let review = &workspace.reviews[&review];
    let source =
        ReportSource { workspace, review, framework: workspace.framework_of(review).unwrap() };
    let make = |format| make_report(source, options, format).unwrap().bytes;
    match options.kind {
        ReportKind::Slides => read_slides(make(ReportFormat::Pptx)),
        ReportKind::Record => String::from_utf8(make(ReportFormat::Json)).unwrap(),
        ReportKind::Page
        | ReportKind::Report
        | ReportKind::ReportWithSites
        | ReportKind::Package => {
            String::from_utf8(make(ReportFormat::Markdown)).unwrap().replace('\\', "")
        }
    }
}

fn read_slides(bytes: Vec<u8>) -> String {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).unwrap();
    let mut lines = Vec::new();
    for index in 0..archive.len() {
        // Pictures and embedded workbooks aren't text.
        let Ok(xml) = read_to_string(archive.by_index(index).unwrap()) else { continue };
        let runs = xml.split("<a:t>").skip(1).filter_map(|it| it.split('<').next());
        lines.extend(runs.map(str::to_owned));
    }
    lines.join("\n")
}

#[track_caller]
fn assert_has(text: &str, phrase: &str) {
    let [text, phrase] = [text, phrase].map(|it| it.replace('\u{a0}', " "));
    assert!(text.contains(&phrase), "law 4: “{phrase}” is missing:\n{text}");
}

impl Files {
    pub(crate) fn new(workspace: &Workspace, review: ReviewId, today: Date) -> Self {
        let read = |kind| {
            let options = ReportOptions {
                kind,
                today,
                language: Locale::English,
                ..ReportOptions::default()
            };
            read_file(workspace, review, &options)
        };
        Self {
            page: read(ReportKind::Page),
            report: read(ReportKind::Report),
            slides: read(ReportKind::Slides),
            record: serde_json::from_str::<Value>(&read(ReportKind::Record)).unwrap()["body"]
                .take(),
        }
    }

    /// Compares the files with the ledger, and with a `page` that was compared with it.
    pub(crate) fn have_the_same_figures(&self, page: &BoardSummary, covered: &Covered<'_>) {
        for text in [&self.page, &self.report, &self.slides] {
            assert!(!text.contains(SECRET), "law 8: {text}");
            assert_has(text, &page.headline);
            assert_has(text, &page.standing.score);
            assert_has(text, &page.fixed.heading);
            if covered.count(FindingState::Open) > 0 {
                assert_has(text, &page.status);
            }
        }
        // The report lists the people who took part.
        assert!(!self.page.contains(RESPONDENT) && !self.slides.contains(RESPONDENT), "law 8");
        assert_has(&self.page, &page.total);
        self.name_the_worst(page);
        self.check_report(covered);
        self.check_slides(page, covered);
        let findings = self.record["findings"].as_array().unwrap();
        for finding in covered.findings.values() {
            let recorded = findings.iter().find(|it| it["number"] == finding.number).unwrap();
            assert_eq!(recorded["state"], json!(finding.state), "law 4");
        }
        if !page.standing.tier.is_empty() {
            assert_eq!(self.record["result"]["tier"], page.standing.tier, "law 4");
        }
        let actions = self.record["actions"].as_array().unwrap();
        assert_eq!(actions.len(), covered.today.tasks.len(), "law 4");
        for task in &covered.today.tasks {
            let action = actions.iter().find(|it| it["id"] == json!(task.id)).unwrap();
            assert_eq!(
                [&action["due"], &action["cost"]],
                [&json!(task.due), &json!(task.cost)],
                "law 4"
            );
            let is_overdue = action["progress"].get("overdue").is_some();
            assert_eq!(is_overdue, task.is_open() && task.due < covered.today.day, "law 4");
        }
    }

    /// Law 11, after a page or a slide was cut to its size.
    fn name_the_worst(&self, page: &BoardSummary) {
        for text in [&self.page, &self.slides] {
            let text = text.to_lowercase().replace("&apos;", "'").replace("&amp;", "&");
            let first = page.open.first().filter(|it| it.finding.is_some()).map(|it| &it.title);
            for words in
                first.into_iter().chain(page.gaps.worst.first()).chain([&page.gaps.counted])
            {
                assert_has(&text, &words.to_lowercase().chars().take(35).collect::<String>());
            }
        }
    }

    fn check_report(&self, covered: &Covered<'_>) {
        for finding in covered.findings.values() {
            let is_fixed = self.report.contains(&format!("- Finding {}: ", finding.number));
            assert_eq!(is_fixed, finding.state == FindingState::Fixed, "law 4: {finding:?}");
        }
        if covered.tasks.is_empty() {
            return;
        }
        let [done, dropped, overdue, later] = covered.count_tasks();
        let counts = format!(": {done} done, {dropped} dropped, {} open.", overdue + later);
        assert_has(&self.report, &counts);
        let (_, plan) = self.report.split_once(&counts).unwrap();
        assert_eq!(plan.starts_with(&format!(" {overdue} overdue")), overdue > 0, "law 4");
        assert_has(plan, &covered.total());
        for task in &covered.tasks {
            let row =
                plan.lines().find(|it| it.starts_with(&format!("| {} ", task.title))).unwrap();
            let cells: Vec<_> = row.split('|').collect();
            let first = covered.today.estimate(task);
            for day in first.due.into_iter().chain([task.due]) {
                assert_has(cells[3], &format_day(day));
            }
            assert!(!cells[4].contains(char::is_numeric), "law 5: the day of a tick: {row}");
            for cost in first.cost.iter().chain(&task.cost) {
                assert_has(cells[5], &format_money(cost));
            }
        }
    }

    fn check_slides(&self, page: &BoardSummary, covered: &Covered<'_>) {
        let open: Vec<_> = covered.tasks.iter().filter(|it| it.is_open()).collect();
        if open.is_empty() {
            return;
        }
        assert_has(&self.slides, &page.total);
        for (n, state) in
            covered.count_tasks().into_iter().zip(["done", "dropped", "overdue", "not yet due"])
        {
            if n > 0 {
                assert_has(&self.slides, &format!(" {n} {state}"));
            }
        }
        for task in open {
            let due = format_near_day(task.due, covered.today.day);
            assert_has(&self.slides, &format!("{} · {due}", task.title));
        }
    }

    /// Checks that all files say that they are a correction. Without a `reason`, none may.
    pub(crate) fn name_a_correction(&self, reason: Option<&str>) {
        for text in [&self.page, &self.report, &self.slides] {
            assert_eq!(text.contains("Corrected on"), reason.is_some(), "law 7: {text}");
        }
        assert!(reason.is_none_or(|it| self.record["review"].to_string().contains(it)), "law 7");
    }
}
