//! Tests of closed reviews that are restored from the saved snapshot of an earlier run. `complete_lanes` lists the
//! lanes that the next start needn't load.

use std::sync::Arc;

use muster_model::ids::StreamId;

use super::*;
use crate::{crypto_provider::SystemCrypto, envelope::EnvelopeKind, replica::SavedReviews};

/// Ana's and Ben's devices with a closed review that both answered.
fn closed_review() -> (Replica, Replica, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let people: Vec<MemberId> = ana.snapshot().members.keys().copied().collect();
    let id = open_review(&mut ana, Secrecy::Open, &people);
    sync(&mut ana, &mut ben);
    answer_all(&mut ana, id, 3);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    (ana, ben, id)
}

/// Saves the snapshot of `replica` for its next start. Renames every review to `title`, so that a test can tell a
/// restored review from a recomputed one.
fn save_reviews(replica: &mut Replica, title: &str) -> SavedReviews {
    let mut workspace = replica.snapshot();
    for review in workspace.reviews.values_mut() {
        Arc::make_mut(review).title = title.to_owned();
    }
    let records = replica.store.records_after(0, usize::MAX).unwrap();
    let last_row = records.last().unwrap().row;
    SavedReviews {
        workspace: Arc::new(workspace),
        lanes: replica.complete_lanes().unwrap(),
        last_row,
        read_rows: Box::new(move |rows| {
            Ok(records.iter().filter(|it| rows.contains(&it.row)).cloned().collect())
        }),
    }
}

fn reopen(replica: Replica, saved: SavedReviews) -> Replica {
    let (workspace, identity) = (replica.workspace(), replica.identity().clone());
    let crypto = Arc::new(SystemCrypto);
    Replica::open_with(crypto, workspace, identity, replica.close(), Some(saved)).unwrap()
}

fn first_question() -> NodeId {
    framework::shipped_frameworks()[0].questions()[0].id.clone()
}

#[test]
fn lanes_of_a_closed_review_are_read_when_their_history_is_needed() {
    let (mut ana, _, id) = closed_review();
    let history = ana.history(id, &first_question(), None);
    assert_eq!(history.lanes.len(), 2);
    let saved = save_reviews(&mut ana, "saved");
    let lanes = saved.lanes.clone();
    assert_eq!(lanes.len(), 2, "both lanes are complete");
    // The title tells that the review wasn't computed again.
    let mut ana = reopen(ana, saved);
    assert_eq!(only_review(&ana.snapshot()).title, "saved");
    assert_eq!(ana.history(id, &first_question(), None), history);
    assert_eq!(only_review(&ana.snapshot()).title, "saved");
    assert_eq!(ana.complete_lanes().unwrap(), lanes, "the next start doesn't need them either");
}

#[test]
fn a_saved_review_is_ignored_if_the_log_has_changed() {
    let (mut ana, _, _) = closed_review();
    let saved = save_reviews(&mut ana, "saved");
    let edit = Edit::SetTeam { member: member_id(&mut ana), team: "IT".to_owned() };
    ana.commit_edit(edit, NOW).unwrap();
    let before = ana.snapshot();
    assert_eq!(reopen(ana, saved).snapshot(), before);
}

#[test]
fn no_snapshot_is_kept_if_a_lane_could_not_be_read() {
    let (mut ana, _, id) = closed_review();
    let mut saved = save_reviews(&mut ana, "2026 H2");
    saved.read_rows = Box::new(|_| Ok(Vec::new()));
    let mut ana = reopen(ana, saved);
    assert!(ana.complete_lanes().is_some());
    assert_eq!(ana.history(id, &first_question(), None).lanes, []);
    assert!(ana.complete_lanes().is_none());
}

#[test]
fn a_restored_review_handles_late_answers_and_removals_like_a_computed_one() {
    let (mut ana, mut ben, id) = closed_review();
    let saved = save_reviews(&mut ana, "2026 H2");
    let me = member_id(&mut ben);
    // Ben's device wrote this answer before it learned of the closing.
    let stream = StreamId::lane(id, me);
    let key = *ben.control().lane_keys(id, me).last().unwrap();
    let lane = ben.state.views.lane(id, me).unwrap();
    let payload = lane.prepare_edit(NOW, &[(first_question(), None)]).unwrap();
    ben.write_envelope(EnvelopeKind::Lane, stream, key, &payload).unwrap();

    let mut ana = reopen(ana, saved);
    send_records(&mut ben, &mut ana);
    let shown = ana.snapshot();
    let lane = &only_review(&shown).lanes[&me];
    assert_eq!((lane.late.len(), lane.alarm), (1, None));
    // The lane with the late answer needn't be loaded at the next start either.
    let saved = save_reviews(&mut ana, "2026 H2");
    assert_eq!(saved.lanes.len(), 2);
    let mut ana = reopen(ana, saved);
    assert_eq!(ana.snapshot(), shown);
    ana.commit_edit(Edit::Remove(me), NOW).unwrap();
    assert_verified(&mut ana);
}

#[test]
fn a_restored_review_is_recomputed_if_a_concurrent_close_wins() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let [me, ben_id] = [member_id(&mut ana), member_id(&mut ben)];
    let edit = Edit::SetRole { member: ben_id, role: Role::Facilitator };
    ana.commit_edit(edit, NOW).unwrap();
    let id = open_review(&mut ana, Secrecy::Open, &[me, ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    // Ana's device doesn't know Ben's last answers, nor that he closed the review before her.
    answer_all(&mut ben, id, 3);
    ben.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    ana.commit_edit(Edit::CloseReview(id), NOW.plus_millis(1)).unwrap();
    let before = only_review(&ana.snapshot()).fingerprint.clone();
    let saved = save_reviews(&mut ana, "2026 H2");
    assert_eq!(saved.lanes.len(), 1);

    let mut ana = reopen(ana, saved);
    assert_eq!(only_review(&ana.snapshot()).fingerprint, before);
    sync(&mut ana, &mut ben);
    let [shown, closed] = [ana.snapshot(), ben.snapshot()];
    let fingerprint = &only_review(&shown).fingerprint;
    assert!(*fingerprint != before && *fingerprint == only_review(&closed).fingerprint);
    assert_verified(&mut ana);
}
