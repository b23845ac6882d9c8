//! `muster review accept-late`, and the advice that leads to it.

use muster_model::{
    ids::MemberId,
    intent::AcceptLate,
    rights::Permission,
    workspace::{ReviewState, amendments::LateRemedy},
};
use muster_view::text::{labels, late, remarks};

use crate::{
    UserConsent,
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Lets the answers count that `who` submitted too late for the reveal.
pub(super) async fn accept_late(
    session: &CliSession,
    who: &str,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.selected_review_preferring(|it| it.state == ReviewState::Revealed)?;
    let (workspace, review) = (context.workspace(), &context.review);
    workspace.may(Permission::AcceptLate(review.id))?;
    let member = find::member(workspace, who)?.id;
    session.commit(workspace, &AcceptLate { review: review.id, member }, consent).await?;
    let synced = session.synced_workspace()?;
    let amendment = synced.workspace.reviews.get(&review.id).and_then(|it| it.amendments.last());
    let name = |it| labels::member_name(workspace, it);
    for sentence in remarks::describe_amendments(amendment.copied().as_slice(), &name) {
        out.line(sentence)?;
    }
    out.line(format!(
        "They count in “{}” now, and reports say that they were accepted after collecting",
        review.title
    ))?;
    out.json(json::LateAccepted { review: review.id, amendment })
}

/// Says how the late answers of `member` can still count, with the command; `None` if there are none, or they can't.
pub(crate) fn late_advice(context: &ReviewContext, member: MemberId) -> Option<String> {
    let (workspace, review) = (context.workspace(), &context.review);
    let command = match workspace.late_remedy(review, member)? {
        LateRemedy::Submit | LateRemedy::AwaitSubmission => "muster send".to_owned(),
        LateRemedy::Accept | LateRemedy::AwaitAcceptance => {
            format!("muster review accept-late \"{}\"", labels::member_name(workspace, member))
        }
    };
    Some(format!("{} Command: `{command}`", late::describe_remedy(workspace, review, member)?))
}

/// Prints the remarks about the result of the review, and how late answers can still count.
pub(crate) fn print_remarks(context: &ReviewContext, out: &mut CliOutput) -> Result<(), Failure> {
    let advice = context.review.lanes.keys().filter_map(|it| late_advice(context, *it));
    let remarks = remarks::review_remarks(context.workspace(), &context.review);
    let corrections = remarks::describe_corrections(context.workspace(), &context.review);
    corrections.into_iter().chain(remarks).chain(advice).try_for_each(|it| out.line(it))
}
