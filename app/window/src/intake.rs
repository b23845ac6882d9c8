//! Intake: the previews of replies and of tables from other tools, before their answers are recorded.

pub mod earlier_review;
pub mod reply_check;
