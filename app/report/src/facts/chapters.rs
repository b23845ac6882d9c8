//! The ratings by dimension, each with the words that explain it.

use muster_base::ids::NodeId;
use muster_core::brief::{Brief, DimensionRatings, PublishedFigures, QuestionRating};
use muster_model::snapshot::findings::Shortfall;

use crate::ReportSource;

/// A dimension with the questions that are asked.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct DimensionFacts {
    pub id: NodeId,
    pub title: String,
    pub figures: Vec<PublishedFigures>,
    pub subjects: Vec<SubjectFacts>,
}

/// The part of a [`QuestionRating`] that a deliverable may show. The range of the answers would
/// give single ones away.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct SubjectFacts {
    pub question: NodeId,
    /// Number or name of its level.
    pub rating: String,
    /// The rating as a statement; may be empty.
    pub sentence: String,
    /// Set if the rating falls short.
    pub gap: Option<Shortfall>,
    pub figures: Vec<PublishedFigures>,
}

/// Describes the dimensions that have a question in the review, in the order of the framework.
pub(super) fn gather_dimensions(source: ReportSource<'_>, brief: &Brief) -> Vec<DimensionFacts> {
    let ReportSource { workspace, review, framework } = source;
    let gaps = review.shortfalls(framework);
    let subject = |rating: QuestionRating| SubjectFacts {
        gap: gaps.iter().find(|it| it.question == rating.question).cloned(),
        question: rating.question,
        rating: rating.rating,
        sentence: rating.sentence,
        figures: rating.figures,
    };
    let describe = |id: &NodeId| {
        let ratings = DimensionRatings::new(workspace, review, brief, id)?;
        Some(DimensionFacts {
            id: id.clone(),
            title: ratings.title,
            figures: ratings.figures,
            subjects: ratings.questions.into_iter().map(subject).collect(),
        })
    };
    framework.dimensions().iter().filter_map(|it| describe(&it.id)).collect()
}
