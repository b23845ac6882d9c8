//! An earlier review whose table covers too few of the framework's questions for a result. The user
//! can leave out the others.

use std::collections::BTreeSet;

use muster_base::ids::NodeId;
use muster_model::{
    content::edit::ImportedContent,
    review::LeaveOut,
    snapshot::{LaneAccess, Phase, Workspace},
};
use muster_scoring::answer::setting::ReviewSettings;
use muster_system::local_time;

use super::{TableChoice, TableImport, TableUse};
use crate::{
    brief::preview_headline,
    import::mapping::{MappingDoubt, Offer},
    text::i18n::tr,
    use_case::DoubtKind,
};

impl TableImport {
    /// Returns the questions that the table lacks, if it gives a result only without them.
    fn dispensable_questions(&self) -> Option<BTreeSet<NodeId>> {
        if self.purpose != TableUse::EarlierReview
            || self.mapping.layout.rates_groups
            || self.obstacle().is_some()
        {
            return None;
        }
        let framework = &self.framework;
        let content = &self.reading.content;
        let mut inputs = content.clone().scoring_inputs(framework, local_time::today());
        let listed: BTreeSet<&NodeId> =
            self.reading.cells.keys().map(|(_, id)| id).chain(inputs.answers.keys()).collect();
        let all = framework.questions().into_iter().map(|it| &it.id);
        let absent: BTreeSet<NodeId> = all.filter(|it| !listed.contains(it)).cloned().collect();
        if absent.is_empty() || preview_headline(framework, &inputs).is_some() {
            return None;
        }
        LeaveOut::check_dispensable(framework, &ReviewSettings::default(), &absent).ok()?;
        inputs.left_out.extend(absent.iter().cloned());
        preview_headline(framework, &inputs).map(|_| absent)
    }

    /// Returns the questions that the user chose to leave out.
    pub(super) fn left_out_questions(&self) -> BTreeSet<NodeId> {
        if self.is_narrowed {
            self.dispensable_questions().unwrap_or_default()
        } else {
            BTreeSet::new()
        }
    }

    /// Offers to leave out the questions that the table lacks, or to take that back.
    pub(super) fn scope_doubt(&self) -> Option<MappingDoubt> {
        let of = self.framework.questions().len();
        let n = of - self.dispensable_questions()?.len();
        let (text, label) = if self.is_narrowed {
            (tr!("tables-narrowed", n = n, of = of), tr!("tables-widen"))
        } else {
            (tr!("tables-partial", n = n, of = of), tr!("tables-narrow"))
        };
        let offers = vec![Offer::new(label, TableChoice::Narrow(!self.is_narrowed))];
        Some(MappingDoubt { offers, ..MappingDoubt::new(DoubtKind::Note, text) })
    }

    /// Returns the table's content with its scope. Later reviews inherit the scope, unless the
    /// assessment has answers already, which would stop counting. A rating counts even if another
    /// import left out its question.
    pub(super) fn scoped_content(&self, workspace: &Workspace) -> ImportedContent {
        let mut content = self.reading.content.clone();
        let assessment = self.assessment();
        let reviews = || workspace.reviews.values().filter(|it| Some(it.assessment) == assessment);
        let imported = reviews().filter(|it| it.is_imported());
        let answered = content.answers.values().flat_map(|it| it.keys());
        let scored = content.numbers.iter().flat_map(|it| it.scores.keys());
        let rated = self.framework.assigned_questions(&answered.chain(scored).cloned().collect());
        for (question, reason) in imported.flat_map(|it| it.settings.left_out()) {
            if reason.is_some() && rated.iter().any(|it| it.id == *question) {
                content.left_out.insert(question.clone(), None);
            }
        }
        let is_unanswered = reviews().all(|review| {
            review.phase() == Phase::Collecting
                && review
                    .lanes
                    .values()
                    .all(|it| it.access != LaneAccess::Sealed && it.answers.is_empty())
        });
        for question in self.left_out_questions() {
            if is_unanswered {
                content.left_out.insert(question, Some(tr!("questions-out-of-scope").to_owned()));
            } else {
                content.out_of_scope.insert(question);
            }
        }
        content
    }
}
