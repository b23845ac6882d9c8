//! Tests of the answers that count when a member has two devices.
//!
//! In the scripts, which [`World::answers`] and [`Story`] explain, `ben r restore=3` means that Ben
//! answers the question `restore` of the review `r` with level 3, and `ben2/ben r restore=1` that
//! he does so on his second device.
//!
//! In `submits r later` and `ben=later`, `later` is a placeholder: [`submit`] and [`reveal`] put in
//! the real heads.

use super::*;
use crate::control::{ReviewAlarm, op::LogCutoff};

/// Ben answers on two devices, and submits on each without knowing of the other submission.
const DEVICES: &str = "
    t2 ben invites own respondent for ben
    b2 ben admits ben2 own
    s1 ben <b2 submits r later
    s2 ben2 <b2 submits r later
    v fay reveals r ben=later
";

/// Returns the id of the edit at `index` among all that were written.
fn edit(world: &World, index: usize) -> EditId {
    world.changes[index].edit.as_ref().unwrap().id
}

/// Lets the operation called `label` submit the edits `to`.
fn submit(world: &mut World, label: &str, to: &[EditId]) {
    world.replace_op(label, |it| {
        if let ControlOp::Submit { heads, .. } = it {
            *heads = to.to_vec();
        }
    });
}

/// Lets the reveal name the edits `to`.
fn reveal(world: &mut World, to: &[EditId]) {
    world.replace_op("v", |it| {
        if let ControlOp::Reveal { lanes, .. } = it {
            lanes[0].heads = to.to_vec();
        }
    });
}

/// Returns Ben's answers that count, the alarm of his lane, and `Review::sealed`.
///
/// That flag is set if answers that count are unavailable here: their key is missing, or they
/// haven't arrived.
fn counted(world: &World) -> (String, Option<ReviewAlarm>, bool) {
    let workspace = world.views("fay").snapshot(&has_every_key);
    let review = &workspace.reviews[&review_id("r")];
    let lane = &review.lanes[&member("ben")];
    (answers_text(&lane.counted), lane.alarm, review.sealed)
}

/// Returns a world in which Ben corrected one answer on each device.
fn corrected() -> World {
    let mut world = World::from_story(&format!("{TEAM}{DEVICES}"));
    world
        .answers("ben r restore=3 joiners=3 doors=3")
        .answers_concurrently("ben r restore=1", "ben2/ben r joiners=4");
    let [first, second] = [edit(&world, 1), edit(&world, 2)];
    submit(&mut world, "s1", &[first]);
    submit(&mut world, "s2", &[second]);
    reveal(&mut world, &[first, second]);
    world
}

#[test]
fn corrections_on_two_devices_count_whatever_the_reveal_names() {
    let mut world = corrected();
    let all = "doors=3 joiners=4 restore=1".to_owned();
    assert_eq!(counted(&world), (all.clone(), None, false));
    let second = edit(&world, 2);
    reveal(&mut world, &[second]);
    assert_eq!(counted(&world), (all, Some(ReviewAlarm::Altered), false));
}

#[test]
fn received_answers_count_while_others_have_not_arrived() {
    let mut world = corrected();
    world.changes.pop();
    let expected = ("doors=3 joiners=3 restore=1".to_owned(), Some(ReviewAlarm::NotReceived), true);
    assert_eq!(counted(&world), expected);
}

#[test]
fn a_refused_edit_in_a_reveal_does_not_affect_the_other_edits() {
    let mut world = World::from_story(&format!("{TEAM}{DEVICES}"));
    // Cleo's device writes to Ben's lane.
    world.answers("ben r restore=3 joiners=3").answers("cleo/ben r restore=1");
    let [own, foreign] = [edit(&world, 0), edit(&world, 1)];
    submit(&mut world, "s1", &[own]);
    submit(&mut world, "s2", &[own]);
    reveal(&mut world, &[own, foreign]);
    assert_eq!(counted(&world), ("joiners=3 restore=3".to_owned(), None, false));
}

#[test]
fn a_revealed_edit_counts_even_if_a_revocation_cuts_it_off() {
    let mut world = World::from_story(&format!("{TEAM}{DEVICES} p ana revokes ben2"));
    world.answers("ben r restore=3 joiners=3").answers("ben2/ben r restore=1");
    let [laptop, phone] = [edit(&world, 0), edit(&world, 1)];
    submit(&mut world, "s1", &[laptop]);
    submit(&mut world, "s2", &[laptop]);
    reveal(&mut world, &[laptop, phone]);
    let cutoff = LogCutoff { device: device("ben2"), heads: Vec::new() };
    world.replace_op("p", |it| *it = ControlOp::Revoke { cutoff });
    assert_eq!(counted(&world), ("joiners=3 restore=1".to_owned(), None, false));
}
