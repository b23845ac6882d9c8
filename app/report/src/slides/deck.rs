//! Content of the slides for the management board, independent of the file format.
//!
//! Positions on an axis are shares from 0 to 1. Empty texts aren't drawn.

use muster_core::charts::scores::ScoreChart;

use crate::{
    logo::Logo,
    page::{PrintedList, PrintedRow},
};

/// A cover slide and the slides after it.
pub(crate) struct SlideDeck {
    pub organisation: String,
    pub title: String,
    pub subtitle: String,
    /// Author, date, signatures and marks, a line each.
    pub byline: Vec<String>,
    pub logo: Option<Logo>,
    /// Names of the tiers, the lowest first.
    pub tiers: Vec<String>,
    /// Position in `tiers` of the one that is reached.
    pub rank: Option<usize>,
    /// Speaker notes of the first slide.
    pub cover_notes: Vec<String>,
    /// Date of the result, `YYYY-MM-DD`.
    pub date: String,
    /// Line at the bottom of all slides except the cover.
    pub footer: String,
    /// Language tag of the texts.
    pub language: &'static str,
    /// The slides after the cover.
    pub slides: Vec<Slide>,
}

pub(crate) struct Slide {
    /// The subject, above the title.
    pub topic: &'static str,
    /// The message.
    pub title: String,
    pub content: SlideContent,
    pub footnote: String,
    /// Speaker notes, a paragraph each: the sources of the figures, and details.
    pub notes: Vec<String>,
}

pub(crate) enum SlideContent {
    Scores(Box<ScoreSlide>),
    Rows(Vec<PrintedRow>),
    Plan(PlanSlide),
    Decision(DecisionSlide),
}

/// The dimensions, and beside them the overall score.
#[derive(Default)]
pub(crate) struct ScoreSlide {
    pub chart: ScoreChart,
    pub score: String,
    pub change: String,
    pub essentials: PrintedList,
    /// The words below the summary's headline, above all else.
    pub summary: String,
}

/// Actions on a time axis.
#[derive(Default)]
pub(crate) struct PlanSlide {
    /// Labels of equal periods.
    pub periods: Vec<String>,
    pub rows: Vec<TimelineRow>,
    pub total: String,
    /// The part of the total that belongs to finished work.
    pub remark: String,
}

#[derive(Clone, Default)]
pub(crate) struct TimelineRow {
    pub title: String,
    pub owner: String,
    pub due: String,
    /// Position of the due date.
    pub end: Option<f32>,
    pub is_delayed: bool,
    pub cost: String,
    pub overrun: String,
}

/// The decision that is asked for, beside the result and the total.
pub(crate) struct DecisionSlide {
    pub request: String,
    /// Start and name of each tier.
    pub bands: Vec<(f32, String)>,
    /// Position and label of the score; `None` if there is no scale to draw.
    pub score: Option<(f32, String)>,
    pub facts: Vec<String>,
}
