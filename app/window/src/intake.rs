//! Intake: the previews of replies and of tables from other tools, before their answers are recorded.

pub mod earlier_review;
pub mod reply_check;

/// State of the previews.
#[derive(Debug, Default)]
pub struct Drafts {
    /// Replies that aren't settled yet, and their preview.
    pub replies: reply_check::ReplyDraft,
    /// The import of an earlier review, which any page can open.
    pub earlier_review: earlier_review::EarlierReviewDraft,
}
