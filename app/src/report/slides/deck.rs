//! Content of the slides for the management board, independent of the file format.

use crate::report::document::Table;

/// A cover slide and the slides after it.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::report) struct SlideDeck {
    /// Title of the first slide.
    pub(in crate::report) title: String,
    /// Lines below it.
    pub(in crate::report) subtitle: Vec<String>,
    /// Speaker notes of the first slide.
    pub(in crate::report) cover_notes: Vec<String>,
    /// Date of the result, `YYYY-MM-DD`.
    pub(in crate::report) date: String,
    /// Line at the bottom of all slides except the cover.
    pub(in crate::report) footer: String,
    /// Language tag of the texts.
    pub(in crate::report) language: &'static str,
    /// The slides after the cover.
    pub(in crate::report) slides: Vec<Slide>,
}

/// A slide.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::report) struct Slide {
    /// Title.
    pub(in crate::report) title: String,
    /// Sentence below the title; may be empty.
    pub(in crate::report) lead: String,
    /// Content below the sentence.
    pub(in crate::report) content: SlideContent,
    /// Speaker notes, a paragraph each: the sources of the figures, and details.
    pub(in crate::report) notes: Vec<String>,
}

/// Main content of a slide.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::report) enum SlideContent {
    /// Nothing: the sentence is sufficient.
    Empty,
    /// A table.
    Table(Table),
    /// A chart that can be edited.
    Chart(DimensionChart),
}

/// Scores of the dimensions in one or two reviews.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::report) struct DimensionChart {
    /// Description for people who can't see the chart.
    pub(in crate::report) description: String,
    /// Heading of the dimensions.
    pub(in crate::report) heading: String,
    /// Titles of the reviews, the earlier one first.
    pub(in crate::report) reviews: Vec<String>,
    /// Each dimension with its score in each review.
    pub(in crate::report) rows: Vec<(String, Vec<Option<f64>>)>,
    /// Lowest and highest possible score.
    pub(in crate::report) range: Option<(f64, f64)>,
}
