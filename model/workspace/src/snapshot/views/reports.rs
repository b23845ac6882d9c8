//! Lists the signed reports and saved updates. Their plans are read on first use.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    sync::Arc,
};

use muster_base::{
    derived::DerivedValue,
    ids::{AssessmentId, DeviceId, EditId, MemberId, ReviewId, StreamId},
};

use super::WorkspaceViews;
use crate::{
    content::action::ActionPlan,
    control::fold::{FoldedFinish, FoldedReview},
    document::{Dossier, SharedDocument},
    snapshot::reports::{PastReport, PastReports, ReportOrigin, ReportVersion},
};

type PastPlan = DerivedValue<Arc<ActionPlan>>;

/// Past plans by dossier, its generation, and heads.
pub(super) type PastPlans = BTreeMap<(AssessmentId, u64, Vec<EditId>), PastPlan>;

/// A dossier as it was when a snapshot was built, with the members behind its authors.
struct FrozenDossier {
    document: SharedDocument,
    members: BTreeMap<DeviceId, MemberId>,
}

/// Finds past plans for one snapshot.
struct PlanFinder<'a> {
    views: &'a WorkspaceViews,
    known: PastPlans,
    used: PastPlans,
    frozen: BTreeMap<AssessmentId, Arc<FrozenDossier>>,
}

impl PlanFinder<'_> {
    /// Returns the plan as of `heads`; `None` while some of them are missing.
    fn find(
        &mut self,
        assessment: AssessmentId,
        heads: &[EditId],
    ) -> Option<(AssessmentId, PastPlan)> {
        let documents = &self.views.documents;
        let key = (assessment, documents.generation(StreamId::dossier(assessment)), heads.to_vec());
        let plan = match self.known.get(&key) {
            Some(plan) => plan.clone(),
            None if heads.is_empty() => PastPlan::default(),
            None => {
                let dossier = documents.dossier(assessment).filter(|it| it.0.has_edits(heads))?;
                let frozen = match self.frozen.entry(assessment) {
                    Entry::Occupied(it) => Arc::clone(it.get()),
                    Entry::Vacant(it) => {
                        let control = self.views.control();
                        let devices = control.devices.keys().chain(control.former.keys());
                        let members =
                            devices.filter_map(|it| Some((*it, control.member_id_of(it)?)));
                        let frozen = FrozenDossier {
                            document: dossier.0.clone(),
                            members: members.collect(),
                        };
                        Arc::clone(it.insert(Arc::new(frozen)))
                    }
                };
                let heads = heads.to_vec();
                DerivedValue::new(move || {
                    let member_id_of = |device: &DeviceId| frozen.members.get(device).copied();
                    Arc::new(Dossier(&frozen.document).plan_at(Some(&heads), &member_id_of))
                })
            }
        };
        self.used.insert(key, plan.clone());
        Some((assessment, plan))
    }
}

impl WorkspaceViews {
    /// Returns the reports of all reviews. `plans` are the current ones.
    pub(super) fn list_reports(
        &mut self,
        plans: &BTreeMap<AssessmentId, Arc<ActionPlan>>,
    ) -> PastReports {
        let known = std::mem::take(&mut self.past_plans);
        let mut finder =
            PlanFinder { views: self, known, used: PastPlans::new(), frozen: BTreeMap::new() };
        let control = self.control();
        let mut all = Vec::new();
        for folded in control.reviews.values().filter(|it| it.removed.is_none()) {
            for finish in signed_finishes(folded) {
                let Some(first) = finish.signatures.first() else { continue };
                all.extend(finder.find(folded.assessment, &finish.state.dossier).map(|plan| {
                    PastReport {
                        review: folded.id,
                        version: ReportVersion::Signed(finish.corrections.len() + 1),
                        at: first.at,
                        origin: ReportOrigin::Finish(finish.op),
                        plans: [plan].into(),
                    }
                }));
            }
        }
        let mut counts: BTreeMap<ReviewId, usize> = BTreeMap::new();
        for (review, at, update) in plans.values().flat_map(|it| it.updates()) {
            let number = counts.entry(review).or_default();
            *number += 1;
            let plans = update.dossiers.iter().map(|(id, heads)| finder.find(*id, heads));
            all.extend(plans.collect::<Option<_>>().map(|plans| PastReport {
                review,
                version: ReportVersion::Update(*number),
                at,
                origin: ReportOrigin::Update(update.clone()),
                plans,
            }));
        }
        let heads = control
            .assessments
            .keys()
            .map(|it| (*it, self.documents.heads(StreamId::dossier(*it))));
        let heads = DerivedValue::from(heads.collect::<BTreeMap<_, _>>());
        self.past_plans = finder.used;
        PastReports { all, heads, ..PastReports::default() }
    }
}

/// Returns the finish that is shown for each version of `folded`, if it was signed with a list.
fn signed_finishes(folded: &FoldedReview) -> impl Iterator<Item = &FoldedFinish> {
    let mut finishes: Vec<_> = folded.finishes.iter().collect();
    // An import or a copy is finished before it gets its findings, whoever signs it afterwards.
    finishes.retain(|finish| {
        finish.signatures.first().is_some_and(|it| folded.date.is_none() || it.op == finish.op)
    });
    let shown = folded.finish().map(|it| it.op);
    finishes.sort_by_cached_key(|it| {
        (it.corrections.len(), Some(it.op) != shown, it.precedence(&|_| true))
    });
    finishes.dedup_by_key(|it| it.corrections.len());
    finishes.into_iter()
}
