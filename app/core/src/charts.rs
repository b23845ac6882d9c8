//! Charts. Each has a function that computes its geometry as a [`ChartScene`], which the window,
//! SVG files and screen readers share.
//!
//! **Invariant:** a chart takes plain numbers and texts, never types of the model. It names colours
//! only by their purpose.

pub mod colors;
pub mod scene;
pub mod scores;
mod svg;
pub mod trend;

pub use scene::{ChartInk, ChartMark, ChartPoint, ChartScene};
