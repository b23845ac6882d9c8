//! The questions that people answer differently, and edits that conflict.

pub mod conflicts;
pub mod discussion;
pub mod disputed;
