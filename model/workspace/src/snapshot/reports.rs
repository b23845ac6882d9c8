//! The reports of a series: each signed version of a review, and its updates.
//!
//! A *signed report* has the ratings, findings, plan, texts and day of its `Finish`. An *update* has
//! the latest signed ratings with the list of a later day.
//!
//! **Invariant:** no file is kept. A report is printed from the workspace as it was, which follows
//! from the heads of its dossier.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    derived::DerivedValue,
    ids::{AssessmentId, EditId, EnvelopeId, Name, ReviewId},
    time::{Date, Timestamp},
};
use muster_scoring::answer::judgement::Severity;

use super::{Phase, Review, ReviewContent, Workspace, signing::SignOff};
use crate::{
    content::{
        action::{ActionPlan, SavedUpdate},
        check::CheckLog,
        edit::Edit,
    },
    control::ReviewState,
};

/// One of the reports that can be printed about a review. Numbers count from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReportVersion {
    /// A version of the review, as it was signed.
    Signed(usize),
    /// An update that was saved.
    Update(usize),
    /// The review with today's list: a draft, or an update if the review is signed.
    Today,
    /// The ratings of a review that was never signed here, without any list.
    RatingsAlone,
}

/// A report that can be printed again.
#[derive(Debug, Clone, PartialEq)]
pub struct PastReport {
    pub review: ReviewId,
    pub version: ReportVersion,
    /// Time of signing or saving, as claimed.
    pub at: Timestamp,
    pub origin: ReportOrigin,
    /// The plans at that time, which are read on first use.
    pub(super) plans: BTreeMap<AssessmentId, DerivedValue<Arc<ActionPlan>>>,
}

/// The record of a [`PastReport`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReportOrigin {
    /// The operation that finished the review.
    Finish(EnvelopeId),
    Update(SavedUpdate),
}

/// The reports of a workspace.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct PastReports {
    /// Those whose dossiers have arrived.
    pub(super) all: Vec<PastReport>,
    /// The heads of each dossier, as an update records them.
    pub(crate) heads: DerivedValue<BTreeMap<AssessmentId, Vec<EditId>>>,
    /// The ordinals of the reviews that the report shown didn't know.
    pub(super) dropped_reviews: BTreeMap<ReviewId, usize>,
    /// Set in a workspace that is shown [as one report has it](Workspace::as_reported).
    pub shown: Option<ShownReport>,
}

/// The report for which a workspace was prepared.
#[derive(Debug, Clone, PartialEq)]
pub struct ShownReport {
    pub version: ReportVersion,
    /// `None` unless it was signed or saved.
    pub past: Option<PastReport>,
    /// Whether its findings are those of a signature, so that Muster adds nothing.
    pub(super) is_fixed: bool,
    /// Takes the place of the plan's checks.
    pub(super) checks: Option<Arc<CheckLog>>,
}

/// The review since which a plan counts its fixes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PreviousResult {
    pub id: ReviewId,
    pub ordinal: usize,
    pub day: Date,
}

impl Workspace {
    /// Returns the reports about the series of `review`, the earliest first.
    pub fn past_reports(&self, review: &Review) -> Vec<&PastReport> {
        let mut found: Vec<_> = self.reports.all.iter().collect();
        found.retain(|report| {
            self.reviews
                .get(&report.review)
                .is_some_and(|it| self.is_in_series(review, it.assessment))
        });
        found.sort_by_key(|it| (it.at, it.version));
        found
    }

    /// Returns the report about `review` that was signed or saved as `version`.
    pub fn past_report(&self, review: ReviewId, version: ReportVersion) -> Option<&PastReport> {
        self.reports.all.iter().find(|it| it.review == review && it.version == version)
    }

    /// Returns whether a later review of the series is finished. `review` then gets no more updates.
    pub fn is_overtaken(&self, review: &Review) -> bool {
        self.reviews.values().any(|it| {
            it.ordinal > review.ordinal
                && (it.phase() == Phase::Finished || it.phase() == Phase::Correcting)
                && self.is_in_series(review, it.assessment)
        })
    }

    /// Returns the workspace as the report `version` about `review` shows it; `None` if there is no
    /// such report, or its signature doesn't hold.
    pub fn as_reported(&self, review: &Review, version: ReportVersion) -> Option<Self> {
        let mut shown = ShownReport { version, past: None, is_fixed: false, checks: None };
        let mut workspace = self.clone();
        match version {
            ReportVersion::Signed(number) => {
                let report = self.past_report(review.id, version)?;
                workspace.restore_version(review, number)?;
                workspace.plans.extend(report.read_plans());
                workspace.rewind(review, report);
                // It reads the same on every device.
                workspace.news.last_heard.clear();
                if self.follows_later_review(review, report) {
                    shown.checks = workspace.keep_list_of(self, review, number - 1);
                }
                shown.is_fixed = true;
                shown.past = Some(report.clone());
            }
            ReportVersion::Update(_) => {
                let report = self.past_report(review.id, version)?;
                let ReportOrigin::Update(update) = &report.origin else { return None };
                workspace.restore_version(review, update.version)?;
                workspace.plans.extend(report.read_plans());
                workspace.rewind(review, report);
                workspace.news.last_heard.clone_from(&update.last_heard);
                workspace.hide_later_results(review);
                shown.past = Some(report.clone());
            }
            ReportVersion::Today if review.phase() == Phase::Correcting => {
                if self.review_after(review).is_some() {
                    workspace.drop_reviews(review, |it| it.ordinal > review.ordinal);
                    shown.checks = workspace.keep_list_of(self, review, review.version() - 1);
                    shown.is_fixed = true;
                }
            }
            ReportVersion::Today if review.phase() != Phase::Finished => {}
            ReportVersion::Today => workspace.hide_later_results(review),
            ReportVersion::RatingsAlone => {
                let mut plan = ActionPlan::default();
                if let Some(present) = self.plans.get(&review.assessment) {
                    plan.take_texts_of(present);
                }
                workspace.drop_reviews(review, |it| it.ordinal > review.ordinal);
                workspace.plans.insert(review.assessment, Arc::new(plan));
                shown.checks = Some(Arc::clone(&review.earlier.log));
                shown.is_fixed = true;
            }
        }
        workspace.reports.shown = Some(shown);
        workspace.close_actions_with_findings();
        Some(workspace)
    }

    /// Returns the workspace with the list that `review` was signed with, and today's texts; `None`
    /// unless a later review is finished, or follows an imported one. Its Result shows that.
    pub fn with_signed_list(&self, review: &Review) -> Option<Self> {
        let is_past = self.is_overtaken(review)
            || review.is_imported() && self.review_after(review).is_some();
        if review.phase() != Phase::Finished || !is_past {
            return None;
        }
        let mut workspace = self
            .as_reported(review, ReportVersion::Signed(review.version()))
            .or_else(|| self.as_reported(review, ReportVersion::RatingsAlone))?;
        if let Some(present) = self.plans.get(&review.assessment) {
            Arc::make_mut(workspace.plans.entry(review.assessment).or_default())
                .take_texts_of(present);
        }
        Some(workspace)
    }

    /// Returns the workspace with the findings and texts that `edits` write, for a look at the report
    /// that is about to be signed.
    #[must_use]
    pub fn with_follow_ups(&self, edits: &[Edit]) -> Self {
        let mut workspace = self.clone();
        workspace.news.last_heard.clear();
        for edit in edits {
            let Edit::FollowUp { assessment, entries } = edit else { continue };
            let stored =
                &mut Arc::make_mut(workspace.plans.entry(*assessment).or_default()).follow_ups;
            for (key, value) in entries {
                stored.remove(key);
                stored.extend(value.clone().map(|it| (key.clone(), it)));
            }
        }
        workspace.close_actions_with_findings();
        workspace
    }

    /// Returns the severity of each finding in the last signed report of the series of `review`. In
    /// a signed report, that is the one before it.
    pub fn signed_findings(&self, review: &Review) -> BTreeMap<Name, Severity> {
        let signed = self.past_reports(review).into_iter().filter_map(|report| {
            let is_signed = matches!(report.version, ReportVersion::Signed(_));
            Some((self.reviews.get(&report.review).filter(|_| is_signed)?, report.version))
        });
        let last = signed.max_by_key(|(review, version)| (review.ordinal, *version));
        let Some((review, version)) = last else { return BTreeMap::new() };
        // Until all that a signature pins has arrived, nothing is known to be signed.
        let Some(signed) = self.as_reported(review, version) else { return BTreeMap::new() };
        let findings =
            signed.reviews.get(&review.id).into_iter().flat_map(|it| signed.findings(it).findings);
        findings.map(|it| (it.id.clone(), it.severity)).collect()
    }

    /// Returns the last result before `review`. A report keeps one that was removed afterwards.
    pub fn result_before(&self, review: &Review) -> Option<PreviousResult> {
        let present = self.previous_result(review);
        let present =
            present.map(|it| PreviousResult { id: it.id, ordinal: it.ordinal, day: it.as_of });
        let Some(report) = self.reports.shown.as_ref().and_then(|it| it.past.as_ref()) else {
            return present;
        };
        let mut removed: Vec<_> = self.removed_reviews.iter().collect();
        removed.retain(|(_, it)| {
            it.at > report.at
                && it.ordinal < review.ordinal
                && Some(it.ordinal) > present.map(|it| it.ordinal)
                && self.is_in_series(review, it.assessment)
        });
        let last = removed.into_iter().max_by_key(|(_, it)| it.ordinal);
        match last.zip(self.retrospect(review)) {
            Some(((id, removed), signed))
                if present.is_none_or(|it| it.day != signed.previous.day) =>
            {
                Some(PreviousResult { id: *id, ordinal: removed.ordinal, day: signed.previous.day })
            }
            Some(_) | None => present,
        }
    }

    /// Puts version `number` of `review` in its place, with its signatures.
    fn restore_version(&mut self, review: &Review, number: usize) -> Option<()> {
        if number == review.version() && review.phase() == Phase::Finished {
            return self.covering_signature(review).map(drop);
        }
        let mut signed = self.signed_version(review, number)?.clone();
        signed.ordinal = review.ordinal;
        signed.is_superseded = true;

        let framework = self.framework_of(review)?;
        let mut earlier = self.sign_off(review.id)?.earlier.get(..number)?.to_vec();
        let mut signatures = earlier.pop()?;
        for signature in &mut signatures {
            signature.outdated =
                signature.review.as_ref().is_some_and(|it| !it.has_same_result(&signed, framework));
        }
        let sign_off = SignOff { signatures, earlier, ..SignOff::default() };
        self.sign_offs.insert(review.id, sign_off.into());
        self.reviews.insert(review.id, Arc::new(signed));
        Some(())
    }

    /// Takes out the reviews, reports and removals of people that followed `report`.
    fn rewind(&mut self, review: &Review, report: &PastReport) {
        let known = self.reviews_known_to(report);
        let last = match &report.origin {
            ReportOrigin::Finish(_) => Some(review.ordinal),
            ReportOrigin::Update(update) => self.ordinal_of(update.newest),
        };
        self.drop_reviews(review, |it| {
            it.id != review.id && (Some(it.ordinal) > last || !known.contains(&it.id))
        });
        // A signed report is compared with the one before it, and an update with its own.
        let last_signed = match (report.version, &report.origin) {
            (_, ReportOrigin::Update(update)) => update.version,
            (ReportVersion::Signed(number), _) => number - 1,
            (_, ReportOrigin::Finish(_)) => 0,
        };
        let ordinals: BTreeMap<_, _> =
            self.reviews.values().map(|it| (it.id, it.ordinal)).collect();
        self.reports.all.retain(|it| match ordinals.get(&it.review) {
            _ if it.review == review.id => it.version <= ReportVersion::Signed(last_signed),
            ordinal => ordinal < Some(&review.ordinal),
        });
        for member in self.members.values_mut().filter(|it| !it.is_erased) {
            member.removed.take_if(|it| it.at > report.at);
        }
    }

    /// Returns the reviews that were opened before `report`.
    fn reviews_known_to(&self, report: &PastReport) -> BTreeSet<ReviewId> {
        let before = self.events.iter().take_while(|line| match &report.origin {
            ReportOrigin::Finish(op) => line.op != *op,
            ReportOrigin::Update(_) => true,
        });
        let mut known: BTreeSet<_> = before.map(|it| ReviewId::of_op(it.op)).collect();
        if let ReportOrigin::Update(update) = &report.origin {
            // An update is no operation, so only the clock tells a workbook that was imported later.
            known.retain(|id| {
                *id == update.newest
                    || self
                        .reviews
                        .get(id)
                        .is_some_and(|it| it.date.is_none() || it.opened <= report.at)
            });
        }
        known
    }

    /// Returns whether `report` is a correction that was signed after a later review had begun.
    fn follows_later_review(&self, review: &Review, report: &PastReport) -> bool {
        let known = self.reviews_known_to(report);
        let present = self.reviews.values().map(|it| (it.id, it.ordinal, it.assessment));
        let removed = self.removed_reviews.iter().filter(|(_, it)| it.at > report.at);
        let mut all = present.chain(removed.map(|(id, it)| (*id, it.ordinal, it.assessment)));
        report.version > ReportVersion::Signed(1)
            && all.any(|(id, ordinal, assessment)| {
                ordinal > review.ordinal
                    && known.contains(&id)
                    && self.is_in_series(review, assessment)
            })
    }

    /// Gives `review` the findings and actions of its version `number` in `present`. Its texts stay.
    /// Returns the checks that belong to its ratings.
    fn keep_list_of(
        &mut self,
        present: &Self,
        review: &Review,
        number: usize,
    ) -> Option<Arc<CheckLog>> {
        let earlier = present.as_reported(review, ReportVersion::Signed(number));
        // A review that was imported or copied was finished without a list.
        let mut plan = earlier
            .and_then(|mut it| it.plans.remove(&review.assessment))
            .map_or_default(Arc::unwrap_or_clone);
        if let Some(own) = self.plans.get(&review.assessment) {
            plan.take_texts_of(own);
        }
        self.plans.insert(review.assessment, Arc::new(plan));
        Some(Arc::clone(&self.reviews.get(&review.id)?.earlier.log))
    }

    /// Takes the reviews of the series of `review` that `is_dropped` selects out, and the editions
    /// that only they used. Their places in the series stay known, because checks refer to them.
    fn drop_reviews(&mut self, review: &Review, is_dropped: impl Fn(&Review) -> bool) {
        let series: BTreeSet<AssessmentId> =
            self.assessments.keys().copied().filter(|it| self.is_in_series(review, *it)).collect();
        let dropped =
            self.reviews.extract_if(.., |_, it| series.contains(&it.assessment) && is_dropped(it));
        self.reports.dropped_reviews.extend(dropped.map(|(id, it)| (id, it.ordinal)));
        let used: BTreeSet<_> = self.reviews.values().map(|it| it.assessment).collect();
        self.assessments.retain(|id, _| used.contains(id) || !series.contains(id));
    }

    /// Shows the reviews after `review` as running and unrated, so that the list rests on its
    /// ratings.
    fn hide_later_results(&mut self, review: &Review) {
        let later = self
            .reviews
            .values()
            .filter(|it| it.ordinal > review.ordinal && self.is_in_series(review, it.assessment));
        for later in later.cloned().collect::<Vec<_>>() {
            let content =
                ReviewContent { settings: later.settings.clone(), ..ReviewContent::default() };
            let hidden = Review {
                state: ReviewState::Open,
                corrections: Vec::new(),
                summary: None,
                content: content.into(),
                ..Review::clone(&later)
            };
            self.reviews.insert(later.id, Arc::new(hidden));
        }
    }
}

impl PastReport {
    fn read_plans(&self) -> impl Iterator<Item = (AssessmentId, Arc<ActionPlan>)> {
        self.plans.iter().map(|(id, plan)| (*id, Arc::clone(plan)))
    }
}
