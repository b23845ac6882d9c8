//! Starting a review, with its questions and in place of an untouched first one.

use std::collections::BTreeSet;

use muster_base::{
    ids::{EnvelopeId, Name, ReviewId},
    time::Date,
};
use muster_model::{
    control::Assessment,
    review::{OpenReview, RemoveReview, ReviewedAssessment},
    snapshot::{Phase, Workspace},
};

use super::defaults;
use crate::{
    text::i18n::tr,
    use_case::{CaseContext, CaseError, EditCase, Outcome, Preview, Saved},
};

/// Opens a review in one changeset.
#[derive(Debug, Clone)]
pub struct StartReview {
    pub open: OpenReview,
    /// The questions to ask, if the user chose them.
    baselines: Option<BTreeSet<Name>>,
    /// The review that it replaces, with the name of its framework.
    replaced: Option<(ReviewId, String)>,
    edition_remark: Option<&'static str>,
}

impl StartReview {
    /// Creates the use case. Without `baselines`, the review asks what its assessment asks.
    pub fn new(workspace: &Workspace, open: OpenReview, baselines: Option<BTreeSet<Name>>) -> Self {
        Self {
            replaced: find_replaced(workspace, &open.assessment),
            edition_remark: defaults::describe_next_edition(workspace, &open.assessment),
            open,
            baselines,
        }
    }

    /// Returns the next review of `site`, with all defaults but `baselines`.
    pub fn next_of(
        workspace: &Workspace,
        site: &Assessment,
        baselines: Option<BTreeSet<Name>>,
        today: Date,
    ) -> Self {
        let open = defaults::review(workspace, defaults::next_assessment(workspace, site), today);
        Self::new(workspace, open, baselines)
    }
}

/// Returns the first review of a person alone, if they leave it untouched for another framework. It
/// would otherwise come back as the current review once the new one is finished.
fn find_replaced(workspace: &Workspace, next: &ReviewedAssessment) -> Option<(ReviewId, String)> {
    let framework = next.framework(workspace).ok()?;
    // A user who names a new site wants it beside the first.
    if let ReviewedAssessment::New(site, _) = next
        && site.title != defaults::assessment_title(workspace, framework)
    {
        return None;
    }
    // A consultant imports last year's workbook in between, and the new review continues that.
    let mut others = workspace.reviews.values().filter(|it| !it.is_imported());
    let (Some(first), None) = (others.next(), others.next()) else { return None };
    if !workspace.is_alone() || first.phase() != Phase::Collecting || workspace.has_work(first) {
        return None;
    }
    let used = workspace.framework_of(first)?;
    let name = used.localized(&used.pack().title).to_owned();
    (used.pack().id != framework.pack().id).then_some((first.id, name))
}

impl EditCase for StartReview {
    type Facts = Saved;

    fn prepare(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        let opening = self.open.prepare_asking(&context.for_intents()?, self.baselines.clone())?;
        let removal = self.replaced.as_ref().map(|(review, _)| RemoveReview { review: *review });
        Ok(opening.then(context.prepare(&removal)?).into())
    }

    fn conclude(&self, workspace: &Workspace, saved: &[EnvelopeId]) -> Outcome<Saved> {
        let headline = tr!("new-review-is-open", title = self.open.title.trim());
        let mut outcome = Outcome::new(Saved::new(workspace, saved), headline);
        outcome.details.extend(self.edition_remark.map(str::to_owned));
        if let Some((_, framework)) = &self.replaced {
            outcome.details.push(tr!("new-review-replaces", framework = framework));
        }
        outcome
    }
}
