//! Advice on answers that came after collecting had ended.

use muster_base::ids::MemberId;
use muster_core::{collect::late, result::remarks, text::labels};
use muster_model::snapshot::amendments::LateRemedy;

use crate::{
    output::{CliOutput, failure::Failure},
    session::ReviewContext,
};

/// Says how the late answers of `member` can still count, with the command; `None` if there are
/// none, or they can't.
pub(crate) fn late_advice(context: &ReviewContext, member: MemberId) -> Option<String> {
    let workspace = context.workspace();
    let review = &context.review;
    let command = match workspace.late_remedy(review, member)? {
        LateRemedy::Submit | LateRemedy::AwaitSubmission => "muster send".to_owned(),
        LateRemedy::Accept | LateRemedy::AwaitAcceptance => {
            format!("muster resolve \"{}\"", labels::member_name(workspace, member))
        }
    };
    Some(format!("{} Command: `{command}`", late::describe_remedy(workspace, review, member)?))
}

/// Prints the remarks about the result of the review, and how late answers can still count.
pub(crate) fn print_remarks(context: &ReviewContext, out: &mut CliOutput) -> Result<(), Failure> {
    let advice = context.review.lanes.keys().filter_map(|it| late_advice(context, *it));
    let remarks = remarks::review_remarks(context.workspace(), &context.review);
    let corrections = remarks::describe_corrections(context.workspace(), &context.review);
    out.lines(corrections.into_iter().chain(remarks).chain(advice))
}
