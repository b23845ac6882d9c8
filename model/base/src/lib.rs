//! Small values and helpers that every other package of Muster uses: ids, time, text, names,
//! exact numbers and money.
//!
//! **Invariant:** no input or output, no clock and no randomness.

pub mod derived;
pub mod encoding;
pub mod exact;
pub mod ids;
pub mod language;
pub mod map_diff;
pub mod money;
pub mod names;
pub mod progress;
pub mod tasks;
pub mod text;
pub mod time;
pub mod version;
pub mod work;
