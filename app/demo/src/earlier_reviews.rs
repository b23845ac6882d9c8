//! Earlier reviews of the example workspace, so that trend and comparison have something to show.
//!
//! Their answers are derived from those in `content`.

use muster_model::review::{FinishReview, Reveal};

use super::{
    DemoError, answers,
    content::{DemoAnswer, DemoStatement},
    team::Team,
};

/// Numbers of levels by which a person's answers were lower in the first review than today, as a
/// repeating pattern.
pub(super) const FIRST: [u8; 5] = [1, 1, 0, 1, 2];
/// The same for the second review.
pub(super) const SECOND: [u8; 6] = [0, 0, 0, 0, 1, 0];
/// Questions that were at the lowest level until an action of the plan was done.
const FIXED_SINCE: [&str; 2] = ["technology.sign-in", "technology.network"];

/// Opens a review, lets everyone answer, and ends collecting.
pub(super) async fn collect(team: &Team, lowered_by: &[u8]) -> Result<(), DemoError> {
    team.open_review().await?;
    team.sync().await?;
    for device in team.devices() {
        let pairs = device.person.answers.iter().zip(lowered_by.iter().cycle());
        let given: Vec<_> = pairs.filter_map(|(answer, by)| lower_answer(answer, *by)).collect();
        answers::submit(device, team.workspace, &given).await?;
    }
    team.sync().await?;
    let review = team.facilitator.review(team.workspace)?.id;
    team.facilitator.commit(team.workspace, Reveal { review }).await
}

/// Finishes the current review, and stops the devices.
pub(super) async fn finish(team: Team) -> Result<(), DemoError> {
    let review = team.facilitator.review(team.workspace)?.id;
    team.facilitator.commit(team.workspace, FinishReview { review, note: String::new() }).await?;
    team.stop().await
}

/// Returns `answer` without its note, and `by` levels lower. Answers that don't rate anything are
/// left out.
fn lower_answer(answer: &DemoAnswer, by: u8) -> Option<DemoAnswer> {
    let statement = match answer.statement {
        DemoStatement::Level(_) if FIXED_SINCE.contains(&answer.question) => {
            DemoStatement::Level("1")
        }
        DemoStatement::Level(level) => DemoStatement::Level(lower_level(level, by)),
        DemoStatement::NotApplicable(reason) => DemoStatement::NotApplicable(reason),
        DemoStatement::DontKnow | DemoStatement::Text(_) | DemoStatement::Number(_) => return None,
    };
    Some(DemoAnswer::plain(answer.question, statement))
}

/// Returns the level `by` steps below `level`, at least the first.
fn lower_level(level: &'static str, by: u8) -> &'static str {
    const LEVELS: [&str; 5] = ["1", "2", "3", "4", "5"];
    let index = LEVELS.iter().position(|it| *it == level).unwrap_or_default();
    LEVELS.get(index.saturating_sub(usize::from(by))).copied().unwrap_or(level)
}
