//! Holds the saved files against the ledger: the page, the report, the slides and the record.

use std::{
    collections::BTreeMap,
    io::{Cursor, read_to_string},
};

use muster_base::{
    ids::{Name, ReviewId},
    time::Date,
};
use muster_core::{
    brief::{Brief, Topic},
    text::{
        day::format_near_day,
        i18n::Locale,
        labels::{format_day, severity},
        money::format_money,
    },
};
use muster_model::{
    content::finding::FindingState,
    snapshot::{Workspace, reports::ReportVersion},
};
use muster_report::{ReportFormat, ReportKind, ReportOptions, ReportSource, make_report};
use muster_scoring::answer::judgement::Severity;
use serde_json::{Value, json};
use zip::ZipArchive;

use crate::{
    ledger::{Covered, SECRET},
    series::RESPONDENT,
    words,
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

/// Checks a workspace in which `review` was corrected.
pub(crate) fn the_first_version_never_ages(workspace: &Workspace, review: ReviewId) {
    for kind in [ReportKind::Page, ReportKind::Record] {
        let [sooner, later] = ["2060-01-01", "2070-07-01"].map(|day| {
            let today = day.parse().unwrap();
            let options = ReportOptions {
                kind,
                today,
                version: Some(ReportVersion::Signed(1)),
                ..Default::default()
            };
            read_file(workspace, review, &options)
        });
        assert_eq!(sooner, later, "law 7");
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
                // The ledger has today's list, even if nothing has changed since the signature.
                version: (kind != ReportKind::Record
                    && !workspace.is_overtaken(&workspace.reviews[&review]))
                .then_some(ReportVersion::Today),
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
    pub(crate) fn have_the_same_figures(&self, brief: &Brief, covered: &Covered<'_>) {
        for text in [&self.page, &self.report, &self.slides] {
            assert!(!text.contains(SECRET), "law 8: {text}");
            words::no_sentence_is_cut(text);
            assert_has(text, &brief.page.headline);
            assert_has(text, &brief.page.standing.score);
            assert_has(text, &brief.page.fixed.heading);
            if covered.count(FindingState::Open) > 0 {
                assert_has(text, &brief.page.status);
            }
        }
        // The report lists the people who took part.
        assert!(!self.page.contains(RESPONDENT) && !self.slides.contains(RESPONDENT), "law 8");
        assert_has(&self.page, &brief.plan.total().describe_now());
        words::no_stock_sentence_stands_beside_her_words(&self.report, brief);
        self.name_the_worst(brief);
        self.check_report(covered);
        self.check_chapters(brief);
        self.check_roadmap(brief);
        self.check_slides(brief, covered);
        let findings = self.record["findings"].as_array().unwrap();
        for finding in covered.findings.values() {
            let recorded = findings.iter().find(|it| it["number"] == finding.number).unwrap();
            assert_eq!(recorded["state"], json!(finding.state), "law 4");
        }
        if !brief.page.standing.tier.is_empty() {
            assert_eq!(self.record["result"]["tier"], brief.page.standing.tier, "law 4");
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

    /// Laws 11 and 17: the page and the slides have the same rows, whole, and the same falls.
    fn name_the_worst(&self, brief: &Brief) {
        let critical = brief.page.open.iter().filter(|it| it.severity == Some(Severity::Critical));
        let count = critical.count().max(5).min(brief.page.open.len());
        for text in [&self.page, &self.slides] {
            let text = text
                .to_lowercase()
                .replace("&apos;", "'")
                .replace("&amp;", "&")
                .replace("&quot;", "\"");
            let rows = brief.page.open[..count].iter().flat_map(|it| [&it.title, &it.text]);
            let falls = brief.page.worse.entries.iter().take(5).map(|it| &it.text);
            for words in
                rows.chain(falls).chain(&brief.page.gaps.worst).chain([&brief.page.gaps.counted])
            {
                assert_has(&text, words.to_lowercase().trim_end_matches('.'));
            }
        }
    }

    fn check_report(&self, covered: &Covered<'_>) {
        for finding in covered.findings.values() {
            let is_fixed = self.report.contains(&format!("Fixed\n\nFinding {} ", finding.number));
            assert_eq!(is_fixed, finding.state == FindingState::Fixed, "law 4: {finding:?}");
        }
        if covered.tasks.is_empty() {
            return;
        }
        let [done, dropped, overdue, later] = covered.count_tasks();
        let counts = format!(": {done} done, {dropped} dropped, {} open.", overdue + later);
        let plan = if let Some((_, plan)) = self.report.split_once(&counts) {
            assert_eq!(plan.starts_with(&format!(" {overdue} overdue")), overdue > 0, "law 4");
            // Each row has its own overrun. The sum of first costs was never anyone's budget.
            assert_has(plan, covered.total().split(", was ").next().unwrap());
            plan
        } else {
            // The counts open the steps of the roadmap, so they are missing only if it has none.
            let has_steps = self.section("Roadmap").contains("| Severity |");
            assert!(overdue + later == 0 && !has_steps, "law 4: “{counts}”: {}", self.report);
            &self.report
        };
        for task in &covered.tasks {
            let has_task = |line: &&str| {
                line.split("| ").any(|cell| cell.starts_with(&format!("{} ", task.title)))
            };
            let rows: Vec<_> = plan.lines().filter(has_task).collect();
            let [row] = rows[..] else { panic!("law 4: not one row for {task:?}: {plan}") };
            let first = covered.today.estimate(task);
            let days: Vec<_> = first.due.into_iter().chain([task.due]).map(format_day).collect();
            let mut rest = row.replace(&task.title, "");
            for day in &days {
                assert_has(row, day);
                rest = rest.replace(day, "");
            }
            let is_year = |word: &str| word.len() == 4 && word.starts_with("20");
            assert!(!rest.split(' ').any(is_year), "law 5: the day of a tick: {row}");
            for cost in first.cost.iter().chain(&task.cost) {
                assert_has(row, &format_money(cost));
            }
        }
    }

    /// Returns the text below a heading of the report; empty if it has no such section.
    fn section(&self, heading: &str) -> &str {
        let rest = self.report.split_once(&format!("\n## {heading}\n")).map_or("", |(_, it)| it);
        rest.split("\n## ").next().unwrap()
    }

    /// Laws 4, 8 and 13 for the parts of the report that follow its summary.
    fn check_chapters(&self, brief: &Brief) {
        let (cover, _) = self.report.split_once("\n## Summary\n").unwrap();
        assert_has(cover, &brief.page.standing.tier);
        assert_has(cover, &brief.say(&[Topic::Reliance]));
        let without_headline = |text: &str| {
            let lines = text.trim().lines().map(|it| it.trim_start_matches('#'));
            lines.collect::<Vec<_>>().join("\n")
        };
        assert_eq!(
            without_headline(self.section("Summary")),
            without_headline(&self.page),
            "law 4"
        );
        // The Statement of Applicability prints the facilitator's reasons as typed, and those of
        // the series name him.
        let assessment = self.report.split("\n## Statement of Applicability\n").next().unwrap();
        let naming = assessment.lines().filter(|it| it.contains(RESPONDENT));
        for line in naming {
            assert!(line.starts_with("- **Participants**"), "law 8: {line}");
        }
        for row in &brief.ranked_scores().rows {
            let [now, before, _] = &row.texts;
            let chapter = self.section(&row.title);
            let lead = chapter.lines().find_map(|it| it.strip_prefix("The score is "));
            assert_eq!(lead.is_some(), !now.is_empty(), "law 4: {}: {}", row.title, self.report);
            let Some(lead) = lead else { continue };
            assert!(lead.starts_with(now), "law 4: {now} in the summary, but {lead}");
            let is_compared = lead.contains(&format!(" was {before}."));
            assert_eq!(is_compared, !before.is_empty() && !row.is_rise_borrowed, "law 13: {lead}");
        }
    }

    /// The roadmap has each open finding of the summary with the same severity, and begins with the
    /// worst.
    fn check_roadmap(&self, brief: &Brief) {
        let recorded = self.record["findings"].as_array().unwrap().iter();
        let numbers: BTreeMap<Name, &Value> =
            recorded.map(|it| (Name::nearest(it["id"].as_str().unwrap()), &it["number"])).collect();
        let roadmap = self.section("Roadmap");
        for item in brief.page.open.iter().filter(|it| it.state == Some(FindingState::Open)) {
            let label = severity(item.severity.unwrap());
            let number = format!("Finding {}: ", numbers[item.finding.as_ref().unwrap()]);
            let row = roadmap.lines().find(|it| it.contains(&number));
            assert!(
                row.is_some_and(|it| it.starts_with(&format!("| {label} |"))),
                "law 4: {number}{roadmap}"
            );
        }
        let open = brief.page.open.iter().filter(|it| it.state == Some(FindingState::Open));
        let severities = open
            .filter_map(|it| it.severity)
            .chain(brief.page.gaps.all.iter().map(|it| it.severity));
        if let Some(worst) = severities.max().filter(|it| *it >= Severity::High) {
            let first = roadmap.lines().filter(|it| it.starts_with('|')).nth(2).unwrap();
            assert!(first.starts_with(&format!("| {} |", severity(worst))), "law 11: {roadmap}");
        }
    }

    fn check_slides(&self, brief: &Brief, covered: &Covered<'_>) {
        let open: Vec<_> = covered.tasks.iter().filter(|it| it.is_open()).collect();
        if open.is_empty() {
            return;
        }
        assert_has(&self.slides, &brief.plan.total().describe_now());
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
