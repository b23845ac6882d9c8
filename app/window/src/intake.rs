//! Intake: the previews of replies and of tables from other tools, before their answers are
//! recorded.

pub mod answer_table;
pub mod replies;

/// State of the previews.
#[derive(Debug, Default)]
pub struct PageState {
    pub replies: replies::RepliesState,
    /// The import of a table with answers, which any page can open.
    pub answer_table: answer_table::AnswerTableState,
}
