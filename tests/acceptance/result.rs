//! The result of a review, its signatures and its reports.

pub(crate) mod brief;
mod closed_reviews;
mod consistency;
mod crosswalks;
pub(crate) mod export;
mod judgements;
mod report_templates;
pub(crate) mod reports;
mod sign_off;
mod signed_reports;
pub(crate) mod successive_reviews;
mod typesetting;
mod worst_first;
