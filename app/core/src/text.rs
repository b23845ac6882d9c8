//! Text that every part of the product needs: translations, labels, and the sentences for refusals, cautions and errors.

pub mod advice;
pub mod caution;
pub mod day;
pub mod explain;
pub mod i18n;
pub mod labels;
pub mod money;
pub mod news;
pub mod number;
pub mod refusal;
pub mod rich_text;
pub mod unfinished;
pub mod versions;
pub mod workspace_language;
