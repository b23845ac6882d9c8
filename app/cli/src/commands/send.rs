//! `muster send`.

use muster_core::text::labels;
use muster_model::{
    review::SubmitAnswers,
    snapshot::{LaneView, last_answers::LastAnswerStatus, progress::Progress},
};
use muster_scoring::answer::AnswerRoute;
use muster_sync::node::state::delivery::DeliveryStage;
use serde_json::json;

use crate::{
    arguments::guest::ForGuest,
    output::{CliOutput, delivery, failure::Failure},
    session::{CliSession, ReviewContext},
    shared::{answer::unrepeated_answers, late},
};

/// Send your answers as they are now
///
/// In a review with hidden answers, a respondent's answers stay on this device until then. So do
/// later changes: send again. The notes that you replace are hidden at once, and erased once
/// collecting has ended and this device has synced. Answers sent after collecting has ended count
/// only if a facilitator accepts them.
///
/// You are done once a facilitator has your answers. This command and `muster status` say where
/// they are.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Send even if two of your devices have different answers
    #[arg(long)]
    yes: bool,
    /// Mark the answers of a guest, who doesn't use Muster, as ready
    #[arg(long = "for", value_name = "NAME")]
    guest: Option<String>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let guest = ForGuest::named(args.guest);
    let context = session.context()?.for_guest(&guest, AnswerRoute::Interview)?;
    let submit = SubmitAnswers { review: context.review.id, guest: context.guest_id() };
    session.apply(&submit, args.yes.into()).await?;
    let lane = context.respondent().and_then(|it| context.review.lanes.get(&it));
    let (answered, assigned) = lane.map_or((0, 0), |it| answer_progress(&context, it));
    let answers = lane.into_iter().flat_map(|it| it.answers.iter());
    let given = answers.filter(|(_, it)| it.now.answer.is_some()).map(|(question, _)| question);
    let unassigned = context.unassigned(&given.collect::<Vec<_>>()).len();
    let (whom, your, done) = match &context.guest {
        Some(guest) => {
            (guest.name.as_str(), "", format!("Marked as ready on behalf of {}", guest.name))
        }
        None => ("you", "your ", "Marked as ready".to_owned()),
    };
    let condition = context.counting_condition();
    let and_unassigned = match unassigned {
        0 => String::new(),
        n => {
            let n = labels::count(n, "answer", "answers");
            format!(", and {n} to questions that aren't assigned to {whom}; they count {condition}")
        }
    };
    out.line(match assigned {
        0 if unassigned > 0 => format!("{done}: nothing assigned{and_unassigned}"),
        0 => format!("{done}: {}", labels::count(answered, "answer", "answers")),
        assigned => {
            format!("{done}: {answered} of {your}{assigned} questions answered{and_unassigned}")
        }
    })?;
    let delivery = match context.guest {
        Some(_) => None,
        None => send_submission(session, &context, out).await?,
    };
    note_submission_state(session, &context, out)?;
    note_unrepeated_answers(&context, out)?;
    out.json(json!({ "review": context.review.id, "answered": answered, "assigned": assigned, "unassigned": unassigned, "delivery": delivery }))
}

/// Prints whether a submission is late, and whether earlier answers are sealed. `before` is the
/// context before it.
fn note_submission_state(
    session: &CliSession,
    before: &ReviewContext,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let after = session.context()?;
    // The line about a delivered submission says itself that it is late.
    let synced = session.synced_workspace()?;
    let stage = synced.sync.deliveries.get(&before.review.id).map(|it| it.stage);
    let is_delivered = before.guest.is_none()
        && stage == Some(DeliveryStage::Delivered)
        && delivery::describe(&synced, &after.review, session.background()).is_some();
    if !is_delivered
        && let Some(advice) = before.respondent().and_then(|it| late::late_advice(&after, it))
    {
        out.line(format!("This came after collecting ended, and doesn't count yet. {advice}"))?;
    }
    out.notes(before.sealed_note())
}

/// Tells a user who has reported only changes how to keep their other answers.
fn note_unrepeated_answers(context: &ReviewContext, out: &mut CliOutput) -> Result<(), Failure> {
    let unrepeated = unrepeated_answers(context);
    let count = unrepeated.iter().filter(|(_, it)| it.status == LastAnswerStatus::Offered).count();
    if count == 0 {
        return Ok(());
    }
    let guest = context.guest.as_ref().map_or_default(|it| format!(" --for \"{}\"", it.name));
    out.note(format!(
        "Not included: {} from last time. If nothing else has changed, run \
         `muster answer --confirm{guest}`, and send again.",
        labels::count(count, "answer", "answers")
    ))
}

/// Sends the user's submission by folder and network, and prints where it is then. Returns the same
/// as JSON.
async fn send_submission(
    session: &CliSession,
    context: &ReviewContext,
    out: &mut CliOutput,
) -> Result<Option<delivery::AnswerDelivery>, Failure> {
    session.node().exchange_folders(context.workspace().id).await?;
    crate::shared::network::automatic::deliver_answers(session, context.review.id, out).await?;
    let synced = session.synced_workspace()?;
    let review = synced.workspace.reviews.get(&context.review.id).unwrap_or(&context.review);
    out.lines(delivery::describe(&synced, review, session.background()))?;
    Ok(delivery::to_json(&synced, review))
}

/// Returns the number of answered and of assigned questions, without open ones. For a member
/// without an assignment, it returns the number of all their answers, and 0.
fn answer_progress(context: &ReviewContext, lane: &LaneView) -> (usize, usize) {
    match context.review.progress_of(&context.framework, lane.member) {
        Progress { total: 0, .. } => {
            (lane.answers.values().filter(|it| it.now.answer.is_some()).count(), 0)
        }
        Progress { answered, total } => (answered, total),
    }
}
