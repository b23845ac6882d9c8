//! The content of a deliverable: the board summary, the slides and the report.
//!
//! **Invariant:** it contains no single answer, no words of a respondent, and no assignment. People
//! are named only as author, signer, checker, owner of an action, or in the list of participants.
//! Everything else is in `record`.

mod basis;
mod participants;
mod signers;
mod values;

use std::sync::Arc;

use muster_base::{ids::FrameworkHash, time::Date};
use muster_core::{
    brief::{Brief, DimensionRatings, with_signed_targets},
    finding::{BriefCheck, cited_checks},
    plan::PlanView,
    result::{
        remarks,
        seal::SealNotice,
        site_comparison::SiteComparison,
        version::{ReportStanding, signed_on},
    },
    text::{i18n::tr, labels},
};
use muster_model::{
    control::{ReviewState, op::Secrecy},
    snapshot::{Phase, Review, ReviewKind, Workspace, findings::Shortfall},
};
use muster_scoring::{
    answer::judgement::JudgementKey,
    framework::{Framework, Node},
};
use muster_system::local_time;
use serde::Serialize;

pub(super) use self::values::{CountedValue, ValueState, gather_values, state_and_value};
use self::{participants::Participant, signers::Signers};
use super::ReportSource;

/// All content of a deliverable: the brief and the plan, with the facts about the review that
/// surround them.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct ReportFacts {
    pub(super) workspace: String,
    pub(super) assessment: AssessmentFacts,
    pub(super) framework: FrameworkFacts,
    pub(super) review: ReviewFacts,
    /// The result; `None` while there is none or it may not be shown yet.
    pub(super) brief: Option<Brief>,
    /// The other sites as they are now, whatever was signed.
    pub(super) sites: Option<SiteComparison>,
    /// Titles of the earlier reviews that come from a table of another tool.
    pub(super) imported_reviews: Vec<String>,
    pub(super) values: Vec<CountedValue>,
    /// The dimensions that have a question in the review, in the order of the framework.
    pub(super) dimensions: Vec<DimensionRatings>,
    /// The gaps as they were rated.
    pub(super) gaps: Vec<Shortfall>,
    pub(super) participants: Vec<Participant>,
    /// Sentences on how the ratings came about.
    pub(super) basis: Vec<String>,
    /// Sentences that count late and excluded answers and marked devices.
    pub(super) irregularities: Vec<String>,
    /// Sentence about targets that were changed after the review was closed.
    pub(super) later_targets: Option<String>,
    /// The findings with their actions, on the day of the report.
    pub(super) plan: Arc<PlanView>,
    /// The checks that it cites.
    pub(super) checks: Vec<BriefCheck>,
    pub(super) standing: ReportStanding,
    /// Day on which its ratings were signed.
    pub(super) signed_on: Option<Date>,
    pub(super) sign_off: Signers,
    pub(super) seal_notice: Option<SealNotice>,
    /// The framework with its questions and scales. `framework` only identifies it.
    pub(super) full_framework: Arc<Framework>,
}

/// The assessment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct AssessmentFacts {
    pub(super) title: String,
    pub(super) scope: String,
    pub(super) created: Option<Date>,
}

/// The framework.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct FrameworkFacts {
    pub(super) id: String,
    pub(super) version: String,
    pub(super) title: String,
    pub(super) hash: FrameworkHash,
    pub(super) publisher: String,
    pub(super) licence: String,
    pub(super) copyright: String,
    pub(super) source: String,
}

/// The review that the report is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(super) struct ReviewFacts {
    pub(super) id: String,
    pub(super) title: String,
    pub(super) secrecy: Secrecy,
    /// Sentence about the visibility of answers before the reveal; empty for an imported review.
    #[serde(skip)]
    pub(super) secrecy_text: String,
    /// Author of the report; empty if none is named.
    pub(super) prepared_by: String,
    /// Mark on every page, such as “Confidential”; may be empty.
    pub(super) marking: String,
    pub(super) state: ReviewState,
    pub(super) due: Option<Date>,
    pub(super) opened: Date,
    /// Day of the result, on which the age of evidence is judged.
    pub(super) as_of: Date,
    /// Short code of everything that counts; empty while `hides_answers` or `sealed`.
    pub(super) fingerprint: String,
    /// Hash behind the fingerprint; empty in the same cases.
    pub(super) inputs_hash: String,
    /// Whether this is a blind review that is not revealed. The record then contains only its
    /// author's answers.
    pub(super) hides_answers: bool,
    /// Whether the device that made the report can't decrypt some of the answers that count.
    pub(super) sealed: bool,
    /// Whether the answers come from a table of another tool.
    pub(super) imported: bool,
    /// Whether only whole groups were rated, so that no question has an answer.
    #[serde(skip)]
    pub(super) rates_groups: bool,
    #[serde(skip)]
    pub(super) kind: ReviewKind,
    #[serde(skip)]
    pub(super) phase: Phase,
    /// Name of the workspace from which the review was copied.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) copied_from: Option<String>,
    /// Sentences about the original of a copy.
    #[serde(skip)]
    pub(super) origin: Option<String>,
    /// Fingerprint of the last signed version before this one; empty if there is none, or it is the
    /// same.
    #[serde(skip)]
    pub(super) replaced_fingerprint: String,
    /// Sentence that marks an earlier version of the review.
    #[serde(skip)]
    pub(super) superseded: Option<String>,
    /// Day on which the last correction began.
    #[serde(skip)]
    pub(super) corrected_on: Option<Date>,
    /// Sentences about titles and scopes that were changed after signing.
    #[serde(skip)]
    pub(super) changed_titles: Vec<String>,
    /// Sentences about late answers, corrections, and titles that were changed after the review was
    /// signed or closed.
    #[serde(skip)]
    pub(super) later_changes: Vec<String>,
}

impl ReportFacts {
    pub(super) fn new(source: ReportSource<'_>, today: Date) -> Self {
        let signed = with_signed_targets(source.workspace, source.review);
        let source = ReportSource { review: &signed, ..source };
        let ReportSource { workspace, review, framework } = source;
        let brief = Brief::new(workspace, review, today);
        let plan = brief.as_ref().map(|it| Arc::clone(&it.plan));
        Self {
            workspace: workspace.name.clone(),
            assessment: assessment_facts(workspace, review),
            framework: framework_facts(framework),
            review: review_facts(workspace, review),
            dimensions: brief.as_ref().map_or_default(|it| gather_dimensions(source, it)),
            gaps: review.shortfalls(framework),
            brief,
            sites: SiteComparison::new(workspace, review),
            imported_reviews: std::iter::successors(Some(review), |it| workspace.review_before(it))
                .filter(|it| it.is_imported())
                .map(|it| it.title.clone())
                .collect(),
            values: gather_values(source),
            participants: participants::list_participants(source),
            basis: basis::describe_basis(source),
            irregularities: participants::count_irregularities(source),
            later_targets: labels::later_targets(framework, review),
            plan: plan.unwrap_or_else(|| Arc::new(PlanView::new(workspace, review, today))),
            checks: cited_checks(workspace, review),
            standing: source.standing(),
            signed_on: signed_on(workspace, review),
            sign_off: signers::gather_signers(source),
            seal_notice: SealNotice::new(workspace, review),
            full_framework: workspace
                .framework_of(review)
                .map_or_else(|| Arc::new(framework.clone()), Arc::clone),
        }
    }

    /// Returns “Update of …”, if it is one.
    pub(super) fn name_update(&self) -> Option<String> {
        self.name_version().filter(|_| self.standing == ReportStanding::Update)
    }

    /// Returns its day with what was done on it; `None` unless it is an update, or all have signed
    /// it.
    pub(super) fn name_version(&self) -> Option<String> {
        let is_final = self.standing == ReportStanding::Update || self.sign_off.complete;
        self.standing.describe(self.plan.day).filter(|_| is_final)
    }

    /// Takes out the list of participants and their quoted words, for a report that goes out with
    /// the attachments.
    pub(super) fn remove_respondents(&mut self) {
        self.participants.clear();
        if let Some(brief) = &mut self.brief {
            brief.featured.iter_mut().for_each(|it| it.quotations.clear());
            brief.featured.retain(|it| !it.figure.is_empty());
        }
    }
}

fn gather_dimensions(source: ReportSource<'_>, brief: &Brief) -> Vec<DimensionRatings> {
    let ReportSource { workspace, review, framework } = source;
    let describe = |it: &Node| DimensionRatings::new(workspace, review, brief, &it.id);
    let mut all: Vec<_> = framework.dimensions().iter().filter_map(describe).collect();
    // The range of the answers would give single ones away.
    all.iter_mut().flat_map(|it| &mut it.questions).for_each(|it| it.spread = None);
    all
}

pub(super) fn review_facts(workspace: &Workspace, review: &Review) -> ReviewFacts {
    let is_conclusive = !review.sealed;
    let judged = |key| review.settings.judged_text(&key).unwrap_or_default();
    let late = local_time::late_answer_day(review)
        .map(|day| tr!("brief-late-answers", day = labels::format_day(day)));
    ReviewFacts {
        prepared_by: judged(JudgementKey::PreparedBy).to_owned(),
        marking: judged(JudgementKey::Marking).to_owned(),
        id: review.id.to_string(),
        title: review.title.clone(),
        secrecy: review.secrecy,
        secrecy_text: secrecy_text(review).to_owned(),
        state: review.state,
        due: review.due,
        opened: local_time::local_day(review.opened),
        as_of: local_time::judged_on(review),
        fingerprint: if is_conclusive { review.fingerprint.clone() } else { String::new() },
        inputs_hash: if is_conclusive { review.inputs_hash.clone() } else { String::new() },
        hides_answers: workspace.reading(review).is_err(),
        sealed: review.sealed,
        imported: review.is_imported(),
        rates_groups: review.rates_groups(),
        kind: workspace.kind_of(review),
        phase: review.phase(),
        copied_from: review.origin().map(|it| it.workspace.clone()),
        origin: remarks::describe_origin(workspace, review),
        replaced_fingerprint: replaced_fingerprint(workspace, review).unwrap_or_default(),
        superseded: remarks::describe_superseded(workspace, review),
        corrected_on: review.corrections.last().map(|it| local_time::local_day(it.at)),
        changed_titles: remarks::describe_changed_titles(workspace, review),
        later_changes: [
            Vec::from_iter(late),
            remarks::describe_corrections(workspace, review),
            remarks::describe_changed_titles(workspace, review),
        ]
        .concat(),
    }
}

fn replaced_fingerprint(workspace: &Workspace, review: &Review) -> Option<String> {
    let last = workspace.sign_off(review.id)?.earlier.iter().flatten().next_back()?;
    (last.fingerprint != review.fingerprint).then(|| last.fingerprint.clone())
}

fn secrecy_text(review: &Review) -> &'static str {
    if review.is_imported() || review.origin().is_some() {
        return "";
    }
    match review.secrecy {
        Secrecy::Open => tr!("reports-secrecy-open"),
        Secrecy::Blind => tr!("reports-secrecy-blind"),
    }
}

pub(super) fn framework_facts(framework: &Framework) -> FrameworkFacts {
    let pack = framework.pack();
    FrameworkFacts {
        id: pack.id.to_string(),
        version: pack.version.clone(),
        title: framework.localized(&pack.title).to_owned(),
        hash: framework.hash(),
        publisher: pack.publisher.clone(),
        licence: pack.licence.clone(),
        copyright: pack.copyright.clone(),
        source: pack.source.clone(),
    }
}

pub(super) fn assessment_facts(workspace: &Workspace, review: &Review) -> AssessmentFacts {
    let found = workspace.assessments.get(&review.assessment);
    AssessmentFacts {
        title: found.map_or_else(String::new, |it| it.title.clone()),
        scope: found.map_or_else(String::new, |it| it.scope.clone()),
        created: found.map(|it| local_time::local_day(it.created)),
    }
}
