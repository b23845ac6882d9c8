//! Signing and printing, and laws 9 and 15.

use std::collections::BTreeSet;

use muster_base::{ids::ReviewId, time::Date};
use muster_core::{brief::Brief, plan::PlanView, result::version};
use muster_model::{
    content::finding::FindingState,
    control::ReviewState,
    plan::RecordUpdate,
    review::{FinishReview, Reveal},
    snapshot::{Workspace, reports::ReportVersion},
};
use muster_report::{ReportKind, ReportOptions, brief_json::to_json};

use super::{LEAD, Team};
use crate::files::read_file;

/// A report as it was printed on its day.
pub(super) struct PrintedReport {
    review: ReviewId,
    version: ReportVersion,
    page: Brief,
    /// The texts of the board summary, the slides and the report.
    files: [String; 3],
    /// The number of corrections in the series. A later one adds its notice to the files.
    corrections: usize,
}

fn print(
    workspace: &Workspace,
    review: ReviewId,
    version: Option<ReportVersion>,
    today: Date,
) -> [String; 3] {
    [ReportKind::Page, ReportKind::Slides, ReportKind::Report].map(|kind| {
        read_file(
            workspace,
            review,
            &ReportOptions { kind, today, version, ..ReportOptions::default() },
        )
    })
}

fn page_of(workspace: &Workspace, review: ReviewId, version: ReportVersion, today: Date) -> Brief {
    let workspace = &workspace.as_reported(&workspace.reviews[&review], version).unwrap();
    let review = &workspace.reviews[&review];
    Brief::new(workspace, review, version::plan_day(workspace, review, today)).unwrap()
}

fn count_corrections(workspace: &Workspace) -> usize {
    workspace.reviews.values().map(|it| it.corrections.len()).sum()
}

impl Team {
    /// Lets the lead sign what she sees, whatever the deputy has done meanwhile.
    pub(super) fn finish(&mut self) {
        let review = self.view(LEAD).1;
        if review.state == ReviewState::Open {
            self.attempt(LEAD, &Reveal { review: review.id }).unwrap();
        }
        let (workspace, review) = self.view(LEAD);
        let today = self.now.date();
        let seen = page_of(&workspace, review.id, ReportVersion::Today, today);
        let list = workspace.findings(&review).findings;
        self.attempt(LEAD, &FinishReview { review: review.id, note: String::new() }).unwrap();
        let (workspace, review) = self.view(LEAD);
        let version = ReportVersion::Signed(review.version());
        assert_eq!(version::usual_version(&workspace, &review, today), version);
        let page = page_of(&workspace, review.id, version, today);
        assert_eq!(
            to_json(&page)["page"],
            to_json(&seen)["page"],
            "law 15: it isn't the page that she saw"
        );
        self.signed = list.iter().map(|it| (it.id.clone(), it.severity)).collect();
        let files = print(&workspace, review.id, None, today);
        assert!(files.iter().all(|it| !it.contains("Update of")), "law 15: {files:?}");
        self.printed.push(PrintedReport {
            review: review.id,
            version,
            page,
            files,
            corrections: count_corrections(&workspace),
        });
    }

    /// Lets the lead save what Share gives her.
    pub(super) fn save_update(&mut self) {
        let (workspace, review) = self.view(LEAD);
        let today = self.now.date();
        let files = print(&workspace, review.id, None, today);
        let signed = self.printed.last().unwrap();
        let page = page_of(&workspace, review.id, ReportVersion::Today, today);
        if files == signed.files {
            let then = page_of(&workspace, review.id, ReportVersion::Today, signed.page.plan.day);
            let words =
                |it: Brief| (it.decision().to_owned(), it.summary, it.page.open, it.page.fixed);
            assert_eq!(words(then), words(signed.page.clone()), "law 15: Share hides a change");
            return;
        }
        assert!(
            files.iter().all(|it| it.contains("Update of") && it.contains("not signed")),
            "law 15: {files:?}"
        );
        self.attempt(LEAD, &RecordUpdate(review.id)).unwrap();
        self.note("update");
        let workspace = self.world.snapshot(LEAD);
        assert!(version::is_update_recorded(&workspace, &review, today));
        let version = workspace.past_reports(&review).last().unwrap().version;
        self.printed.push(PrintedReport {
            review: review.id,
            version,
            page,
            files,
            corrections: count_corrections(&workspace),
        });
    }

    /// Prints every report again on the device of `who`, a year later.
    pub(super) fn reprint(&mut self, who: &str) {
        let (workspace, latest) = self.view(who);
        let today = self.now.date().plus_days(400);
        assert_eq!(workspace.past_reports(&latest).len(), self.printed.len(), "law 15");
        for then in &self.printed {
            let PrintedReport { review, version, .. } = *then;
            assert_eq!(
                page_of(&workspace, review, version, today),
                then.page,
                "law 15: {version:?}"
            );
            if count_corrections(&workspace) == then.corrections {
                for (now, then) in
                    print(&workspace, review, Some(version), today).iter().zip(&then.files)
                {
                    let changed: Vec<_> =
                        now.lines().zip(then.lines()).filter(|(a, b)| a != b).collect();
                    assert!(now == then, "law 15: {version:?} reads differently: {changed:#?}");
                }
            }
        }
        let first = &workspace.reviews[&self.printed[0].review];
        assert_eq!(
            version::usual_version(&workspace, first, today),
            ReportVersion::Signed(first.version())
        );
    }

    pub(super) fn no_signed_finding_vanishes(&mut self) {
        let (workspace, review) = self.view(LEAD);
        let plan = PlanView::new(&workspace, &review, self.now.date());
        let listed: BTreeSet<_> = plan.all_findings().map(|it| &it.finding.id).collect();
        let gone: BTreeSet<_> = self.signed.iter().filter(|(id, _)| !listed.contains(id)).collect();
        assert_eq!(
            plan.withdrawn.iter().map(|it| (&it.id, &it.severity)).collect::<BTreeSet<_>>(),
            gone,
            "law 15"
        );
        for row in &plan.findings {
            let signed =
                self.signed.get(&row.finding.id).copied().filter(|it| *it > row.finding.severity);
            let is_retested = row.listed.checks.iter().any(|it| !it.stands());
            let is_lowered = (row.listed.has_own_severity || is_retested)
                && row.finding.state != FindingState::Fixed;
            assert_eq!(row.signed_severity, signed.filter(|_| is_lowered), "law 9");
        }
    }
}
