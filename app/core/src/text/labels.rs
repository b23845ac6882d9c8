//! Labels for values of the model, by subject.

mod answers;
mod decisions;
mod people;
mod questions;
mod reviews;
mod wording;

pub use self::{answers::*, decisions::*, people::*, questions::*, reviews::*, wording::*};
