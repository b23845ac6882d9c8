//! Parts of a chart, independent of the output format: [`ChartScene`] with its marks, and helpers
//! to draw them.

use serde::{Serialize, Serializer};

use crate::{
    charts::colors::{ChartColors, Color},
    text::i18n::tr,
};

/// Position in a chart, in points from its upper left corner.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ChartPoint {
    /// To the right.
    pub x: f32,
    pub y: f32,
}

/// Returns the point at `x`, `y`.
pub const fn point(x: f32, y: f32) -> ChartPoint {
    ChartPoint { x, y }
}

/// Colours by meaning; each output format has its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChartInk {
    Text,
    /// Text in bold type.
    Strong,
    /// Explanatory text.
    Muted,
    /// Grid and axes.
    Grid,
    /// Background of empty areas.
    Well,
    /// The main data.
    Main,
    /// Pale background of the part of an axis that belongs to a tier: `step` (0 is lowest) of
    /// `steps`.
    Band {
        step: usize,
        steps: usize,
    },
}

impl ChartInk {
    /// Returns its colour, without its [opacity](Self::opacity).
    pub fn color(self, colors: &ChartColors) -> Color {
        match self {
            Self::Text | Self::Strong => colors.ink,
            Self::Muted => colors.muted,
            Self::Grid => colors.edge,
            Self::Well | Self::Band { step: 0, .. } => colors.well,
            Self::Main | Self::Band { .. } => colors.accent,
        }
    }

    /// Returns its opacity from 0 to 1; `None` if it is opaque.
    pub fn opacity(self) -> Option<f32> {
        match self {
            Self::Band { step: 0, .. } => Some(0.6),
            Self::Band { step, steps } => Some(0.28 * to_f32(step) / to_f32(steps)),
            Self::Text | Self::Strong | Self::Muted | Self::Grid | Self::Well | Self::Main => None,
        }
    }
}

/// Alignment of a text relative to its point.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TextAnchor {
    /// The text begins at the point.
    Start,
    /// The middle of the text is at the point.
    Middle,
    /// The text ends at the point.
    End,
}

/// One drawn element.
#[derive(Debug, Clone, PartialEq)]
pub enum ChartMark {
    /// A line through points.
    Line {
        /// The points.
        points: Vec<ChartPoint>,
        ink: ChartInk,
        /// Width of the line.
        width: f32,
    },
    /// A rectangle.
    Rect {
        /// Upper left.
        from: ChartPoint,
        /// Lower right.
        to: ChartPoint,
        /// Colour of the area.
        fill: ChartInk,
        /// Radius of the corners.
        corner: f32,
    },
    /// A disc.
    Circle {
        centre: ChartPoint,
        radius: f32,
        /// Colour of the area.
        fill: ChartInk,
    },
    /// Text on one line.
    Text {
        /// Position; vertically the middle.
        at: ChartPoint,
        /// The text.
        text: String,
        /// Alignment relative to `at`.
        anchor: TextAnchor,
        /// Height in points.
        size: f32,
        ink: ChartInk,
    },
    /// Several marks that belong together, with a text for screen readers.
    Group {
        /// Text for screen readers.
        label: String,
        /// The marks.
        marks: Vec<Self>,
    },
}

impl ChartMark {
    fn texts(&self) -> Vec<&str> {
        match self {
            Self::Text { text, .. } => vec![text],
            Self::Group { marks, .. } => marks.iter().flat_map(Self::texts).collect(),
            Self::Line { .. } | Self::Rect { .. } | Self::Circle { .. } => Vec::new(),
        }
    }
}

/// A chart, ready to be drawn.
#[derive(Debug, Clone, PartialEq)]
pub struct ChartScene {
    /// Title, in a few words.
    pub title: String,
    /// Width in points.
    pub width: f32,
    /// Height in points.
    pub height: f32,
    /// The marks, from back to front.
    pub marks: Vec<ChartMark>,
}

/// A chart is serialised as a picture with its description.
impl Serialize for ChartScene {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Picture {
            svg: String,
            alt: String,
            width: f32,
        }
        Picture { svg: self.svg(), alt: self.describe(), width: self.width }.serialize(serializer)
    }
}

impl ChartScene {
    /// Describes the chart for screen readers: its title, then the label of every group.
    pub fn describe(&self) -> String {
        let groups: Vec<&str> = self
            .marks
            .iter()
            .filter_map(|it| match it {
                ChartMark::Group { label, .. } => Some(label.as_str()),
                ChartMark::Line { .. }
                | ChartMark::Rect { .. }
                | ChartMark::Circle { .. }
                | ChartMark::Text { .. } => None,
            })
            .filter(|it| !it.is_empty())
            .collect();
        if groups.is_empty() {
            tr!("charts-nothing-to-show", title = &self.title)
        } else {
            format!("{}: {}", self.title, groups.join("; "))
        }
    }

    /// Returns the texts that are drawn.
    pub fn texts(&self) -> Vec<&str> {
        self.marks.iter().flat_map(ChartMark::texts).collect()
    }

    /// Returns the chart as an SVG document, in light colours.
    pub fn svg(&self) -> String {
        super::svg::scene_svg(self)
    }
}

/// Returns a text with letters `size` points high.
pub(super) fn text_mark(
    at: ChartPoint,
    text: &str,
    anchor: TextAnchor,
    size: f32,
    ink: ChartInk,
) -> ChartMark {
    ChartMark::Text { at, text: text.to_owned(), anchor, size, ink }
}

/// Shortens `text` to at most `max` characters, with an ellipsis at the end.
pub(super) fn shorten(text: &str, max: usize) -> String {
    if text.chars().count() <= max {
        return text.to_owned();
    }
    let mut out: String = text.chars().take(max.saturating_sub(1)).collect();
    out.truncate(out.trim_end().len());
    out.push('…');
    out
}

/// Converts a small count.
#[expect(clippy::cast_precision_loss, reason = "charts have few parts")]
pub(super) fn to_f32(n: usize) -> f32 {
    n as f32
}

/// Average width of a character of 13 points.
const CHARACTER_WIDTH: f32 = 7.2;

/// Returns the number of characters of a title that fit into `width`.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a width in points is small and positive"
)]
pub(super) fn characters_in(width: f32) -> usize {
    (width / CHARACTER_WIDTH) as usize
}

/// Limits `share` to 0 to 1; 0 if it isn't finite.
pub(super) fn clamp_share(share: f32) -> f32 {
    if share.is_finite() { share.clamp(0.0, 1.0) } else { 0.0 }
}
