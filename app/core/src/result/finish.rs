//! Signing and finishing a review, together with the last changes to its report.

use muster_base::{
    ids::{EnvelopeId, Name, ReviewId},
    time::Date,
};
use muster_model::{
    content::{action::ReviewInterval, finding::FindingState},
    intent::Intent,
    plan::{RequestDecision, SetFindingState, SetInterval, WriteSummary},
    review::{FinishReview, Rename},
    rights::refusal::Refusal,
    snapshot::{Review, Workspace},
};

use crate::{
    plan::PlanView,
    text::i18n::tr,
    use_case::{CaseContext, CaseError, Doubt, EditCase, Outcome, Preview},
};

/// Finishes a review in one changeset.
#[derive(Debug, Clone)]
pub struct SignAndFinish {
    pub review: ReviewId,
    /// Note with the signature; may be empty.
    pub note: String,
    /// Open findings whose rating has recovered.
    pub recovered: Vec<RecoveredFinding>,
    /// The summary, if the user has changed it.
    pub summary: Option<String>,
    /// The requested decision, if the user has changed it.
    pub decision: Option<String>,
    /// An author line for a report that has none.
    pub author: Option<String>,
    pub interval: Option<ReviewInterval>,
    /// Names that replace the placeholders of the first start.
    pub renames: Vec<Rename>,
}

/// An open finding whose rating has recovered.
#[derive(Debug, Clone)]
pub struct RecoveredFinding {
    pub id: Name,
    pub title: String,
    /// Whether it is signed as fixed.
    pub is_ticked: bool,
}

impl SignAndFinish {
    /// Returns the defaults. They tick the recovered findings that only restate a rating: a better
    /// rating needn't cure a fault that a person described.
    pub fn new(workspace: &Workspace, review: &Review, today: Date) -> Self {
        let plan = PlanView::new(workspace, review, today);
        let recovered = plan.recovered().map(|it| RecoveredFinding {
            id: it.finding.id.clone(),
            title: it.finding.title.clone(),
            is_ticked: it.listed.is_unworded(),
        });
        Self {
            review: review.id,
            note: String::new(),
            recovered: recovered.collect(),
            summary: None,
            decision: None,
            author: None,
            interval: None,
            renames: Vec::new(),
        }
    }

    /// Returns the changes to the findings and texts, which the signature covers.
    pub fn last_changes(&self) -> impl Intent + use<> {
        let review = self.review;
        let ticked = self.recovered.iter().filter(|it| it.is_ticked);
        let fixes: Vec<_> = ticked
            .map(|it| SetFindingState::new(review, it.id.clone(), FindingState::Fixed))
            .collect();
        let summary = self.summary.clone().map(|text| WriteSummary { review, text });
        let decision = self.decision.clone().map(|text| RequestDecision { review, text });
        (fixes, (summary, decision))
    }
}

impl EditCase for SignAndFinish {
    type Facts = ();

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let workspace = context.seen()?;
        let review = self.review;
        let finish = FinishReview { review, note: self.note.clone() };
        let finish = finish.prepare_by(&context.for_intents()?, self.author.clone())?;
        let assessment = workspace.reviews.get(&review).ok_or(Refusal::NoReview)?.assessment;
        let interval = self.interval.map(|interval| SetInterval { assessment, interval });
        let changeset = context
            .prepare(&self.renames)?
            .then(context.prepare(&(self.last_changes(), interval))?)
            .then(finish);
        let mut doubts = Vec::new();
        if workspace.rival_edits().iter().any(|it| it.assessment == assessment) {
            doubts.push(Doubt::note(tr!("plan-conflict"), tr!("results-finish-rival-edits")));
        }
        Ok(Preview { changeset, doubts })
    }

    fn conclude(&self, _workspace: &Workspace, _saved: &[EnvelopeId]) -> Outcome<()> {
        Outcome::silent(())
    }
}
