//! Tests of documents that are stored and loaded on demand.

use muster_model::control::op::RenameTarget;
use std::{
    fs,
    path::Path,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use muster_base::ids::StreamId;

use super::*;
use crate::{
    format::{
        crypto_provider::SystemCrypto,
        envelope::{EnvelopeKind, edit_list},
    },
    replica::{DocumentStorage, Sealing},
    store::run_sql,
};

/// Ana's and Ben's devices with an open review that both answered.
fn answered_review() -> (Replica, Replica, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let people: Vec<MemberId> = ana.snapshot().members.keys().copied().collect();
    let id = open_review(&mut ana, Secrecy::Open, &people);
    sync(&mut ana, &mut ben);
    answer_all(&mut ana, id, 3);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    (ana, ben, id)
}

/// Like [`answered_review`], but closed.
fn closed_review() -> (Replica, Replica, ReviewId) {
    let (mut ana, mut ben, id) = answered_review();
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    (ana, ben, id)
}

/// Stores the documents of `replica`, and opens it again like [`reopen_in`]. The folder lasts as
/// long as the counter.
fn reopen_counting(replica: Replica, limit: usize) -> (Replica, impl Fn() -> usize) {
    let folder = tempfile::tempdir().unwrap();
    let (replica, _) = reopen_in(folder.path(), replica, usize::MAX);
    let (replica, reads) = reopen_in(folder.path(), replica, limit);
    (replica, move || {
        assert!(folder.path().exists());
        reads()
    })
}

/// Opens `replica` again, with its documents in `folder`. Also returns the number of lanes and
/// dossiers that it has read from the log; reads after the first `limit` find nothing.
pub(super) fn reopen_in(
    folder: &Path,
    mut replica: Replica,
    limit: usize,
) -> (Replica, impl Fn() -> usize + use<>) {
    let records = replica.store.records_after(0, usize::MAX).unwrap();
    let reads = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&reads);
    let read_rows = Arc::new(move |rows: &[u64]| {
        let is_allowed = counter.fetch_add(1, Ordering::Relaxed) < limit;
        Ok(records.iter().filter(|it| is_allowed && rows.contains(&it.row)).cloned().collect())
    });
    let workspace = replica.workspace();
    let identity = replica.identity().clone();
    let crypto = Arc::new(SystemCrypto);
    let storage = DocumentStorage { folder: folder.to_owned(), read_rows, max_loaded_edits: 0 };
    let opened = Replica::open_with(crypto, workspace, identity, replica.close(), Some(storage));
    (opened.unwrap(), move || reads.load(Ordering::Relaxed))
}

fn first_question() -> NodeId {
    framework::shipped_frameworks()[0].questions()[0].id.clone()
}

#[test]
fn the_result_comes_from_the_stored_documents() {
    let (mut ana, _, id) = closed_review();
    let shown = ana.snapshot();
    let history = ana.history(id, &first_question(), None);
    let (mut ana, reads) = reopen_counting(ana, usize::MAX);
    assert_eq!(ana.snapshot(), shown);
    let edit =
        Edit::Rename { of: RenameTarget::Member(member_id(&mut ana)), to: "Anna".to_owned() };
    ana.commit_edit(edit, NOW).unwrap();
    ana.snapshot();
    assert_eq!(ana.history(id, &first_question(), None), history);
    assert_eq!(reads(), 0);
}

#[test]
fn lanes_that_arrive_while_the_device_runs_are_unloaded_too() {
    let (mut ana, mut ben, id) = answered_review();
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log.sqlite");
    let store = Box::new(SqliteStore::open(&log).unwrap());
    let reads = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&reads);
    let read_rows = Arc::new(move |rows: &[u64]| {
        counter.fetch_add(1, Ordering::Relaxed);
        SqliteStore::read_rows(&log, rows)
    });
    let storage =
        DocumentStorage { folder: folder.path().join("documents"), read_rows, max_loaded_edits: 0 };
    let crypto = Arc::new(SystemCrypto);
    let identity = ana.identity().clone();
    let mut copy =
        Replica::open_with(crypto, ana.workspace(), identity, store, Some(storage)).unwrap();

    send_records(&mut ana, &mut copy);
    assert_eq!(copy.snapshot(), ana.snapshot());
    assert_eq!(reads.load(Ordering::Relaxed), 0);
    answer_all(&mut ben, id, 2);
    send_records(&mut ben, &mut ana);
    send_records(&mut ben, &mut copy);
    assert_eq!(copy.snapshot(), ana.snapshot());
    assert_eq!(
        reads.load(Ordering::Relaxed),
        1,
        "Ben's lane was unloaded before his new answers came"
    );
    fs::remove_dir_all(folder.path().join("documents")).unwrap();
    assert_eq!(copy.history(id, &first_question(), None), ana.history(id, &first_question(), None));
    assert_eq!(reads.load(Ordering::Relaxed), 3, "both lanes were unloaded afterwards");
}

#[test]
fn an_answer_loads_only_its_own_lane_and_closing_the_review_loads_none() {
    let (ana, mut ben, id) = answered_review();
    let (mut ana, reads) = reopen_counting(ana, usize::MAX);
    answer_all(&mut ana, id, 2);
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    let shown = ana.snapshot();
    assert_eq!(reads(), 1);
    sync(&mut ana, &mut ben);
    assert_eq!(only_review(&shown).fingerprint, only_review(&ben.snapshot()).fingerprint);
}

#[test]
fn a_read_that_lacked_a_lane_is_repeated() {
    let (mut ana, _, id) = closed_review();
    let history = ana.history(id, &first_question(), None);
    let (mut ana, folder) = reopen_counting(ana, 0);
    drop(folder);
    assert_eq!(ana.read_fully(|it| it.history(id, &first_question(), None)).unwrap(), history);
}

#[test]
fn no_answer_is_written_into_a_lane_that_could_not_be_read() {
    let (mut ana, _, id) = answered_review();
    let shown = ana.snapshot();
    let (mut ana, _) = reopen_counting(ana, 0);
    let edit = Edit::Answer { review: id, answers: vec![(first_question(), None)] };
    assert!(ana.commit_edit(edit.clone(), NOW).is_err());
    assert_eq!(ana.snapshot(), shown, "the log was read again");
    ana.commit_edit(edit, NOW).unwrap();
}

#[test]
fn a_stored_review_handles_late_answers_and_removals_like_a_computed_one() {
    let (ana, mut ben, id) = closed_review();
    let me = member_id(&mut ben);
    // Ben's device wrote this answer before it learned of the closing.
    let stream = StreamId::lane(id, me);
    let key = *ben.control().lane_keys(id, me).last().unwrap();
    let lane = ben.state.views.lane(id, me).unwrap();
    let payload = lane.prepare_edit(NOW, &[(first_question(), None)]).unwrap();
    let payload = edit_list::encode(stream, ben.identity().device_id(), &[&payload]);
    ben.write_envelope(EnvelopeKind::Lane, stream, &any_key(&ben, key), &payload).unwrap();

    let (mut ana, _reads) = reopen_counting(ana, usize::MAX);
    send_records(&mut ben, &mut ana);
    let shown = ana.snapshot();
    let lane = &only_review(&shown).lanes[&me];
    assert_eq!((lane.late.len(), lane.alarm), (1, None));
    let (mut ana, _reads) = reopen_counting(ana, usize::MAX);
    assert_eq!(ana.snapshot(), shown);
    ana.commit_edit(Edit::Remove(me), NOW).unwrap();
    assert_verified(&mut ana);
}

#[test]
fn a_stored_review_is_recomputed_if_a_concurrent_close_wins() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let [me, ben_id] = [member_id(&mut ana), member_id(&mut ben)];
    let edit = Edit::SetRole { member: ben_id, role: Role::Facilitator };
    ana.commit_edit(edit, NOW).unwrap();
    let id = open_review(&mut ana, Secrecy::Open, &[me, ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    // Ben's device doesn't know Ana's answers, nor that she finished the review too.
    answer_all(&mut ana, id, 3);
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    ben.commit_edit(Edit::CloseReview(id), NOW.plus_millis(1)).unwrap();
    let before = only_review(&ben.snapshot()).fingerprint.clone();

    let (mut ben, _reads) = reopen_counting(ben, usize::MAX);
    assert_eq!(only_review(&ben.snapshot()).fingerprint, before);
    sync(&mut ben, &mut ana);
    let [shown, closed] = [ben.snapshot(), ana.snapshot()];
    let fingerprint = &only_review(&shown).fingerprint;
    assert!(*fingerprint != before && *fingerprint == only_review(&closed).fingerprint);
    assert_verified(&mut ben);
}

#[test]
fn a_damaged_foreign_or_outdated_document_is_rebuilt_from_the_log() {
    let (ana, mut ben, id) = answered_review();
    let folder = tempfile::tempdir().unwrap();
    let (mut ana, _) = reopen_in(folder.path(), ana, usize::MAX);
    let [own, path] = [&mut ana, &mut ben]
        .map(|it| folder.path().join(StreamId::lane(id, member_id(it)).to_string()));
    let outdated = fs::read(&path).unwrap();
    answer_all(&mut ben, id, 2);
    send_records(&mut ben, &mut ana);
    let shown = ana.snapshot();
    let mut flipped = fs::read(&path).unwrap();
    let cut = flipped[..flipped.len() / 2].to_vec();
    flipped[100] ^= 1;
    for bytes in [Vec::new(), cut, flipped, fs::read(own).unwrap(), outdated] {
        fs::write(&path, bytes).unwrap();
        for expected_reads in [1, 0] {
            let reads;
            (ana, reads) = reopen_in(folder.path(), ana, usize::MAX);
            assert_eq!(ana.snapshot(), shown);
            assert_eq!(reads(), expected_reads);
        }
    }
}

#[test]
fn a_document_that_was_stored_before_its_author_was_cut_off_is_not_used() {
    let (mut ana, mut ben, id) = answered_review();
    let folder = tempfile::tempdir().unwrap();
    answer_all(&mut ben, id, 2);
    ana.commit_edit(Edit::Remove(member_id(&mut ben)), NOW).unwrap();
    let (mut ben, _) = reopen_in(folder.path(), ben, usize::MAX);
    send_records(&mut ana, &mut ben);
    let (mut ben, _) = reopen_in(folder.path(), ben, usize::MAX);
    assert_eq!(only_review(&ben.snapshot()).fingerprint, only_review(&ana.snapshot()).fingerprint);
}

#[test]
fn an_unsent_edit_is_applied_on_top_of_the_stored_document() {
    let (ana, _, id) = answered_review();
    let folder = tempfile::tempdir().unwrap();
    let (mut ana, _) = reopen_in(folder.path(), ana, usize::MAX);
    ana.set_sealing(Sealing::Later);
    let edit = Edit::Answer { review: id, answers: vec![(first_question(), None)] };
    ana.commit_edit(edit, NOW).unwrap();
    let shown = ana.snapshot();
    let (mut ana, _) = reopen_in(folder.path(), ana, usize::MAX);
    assert_eq!((ana.snapshot(), ana.unsent_edits()), (shown, 1));
}

#[test]
fn the_single_pass_of_a_start_finds_the_damage_that_a_full_check_finds() {
    let mut ana = new_workspace();
    let workspace = ana.workspace();
    let identity = ana.identity().clone();
    let records = ana.store.records_after(0, usize::MAX).unwrap();
    let envelopes: Vec<_> = records.iter().map(|it| it.verify_fully(workspace).unwrap()).collect();
    for damage in [
        "",
        "DELETE FROM envelope WHERE row = 1",
        "DELETE FROM envelope WHERE row = (SELECT max(row) FROM envelope)",
        "UPDATE envelope SET record = zeroblob(length(record)) WHERE row = 2",
        "INSERT INTO unsent SELECT * FROM envelope",
    ] {
        let folder = tempfile::tempdir().unwrap();
        let log = folder.path().join("log.sqlite");
        let mut store = SqliteStore::open(&log).unwrap().with_local_key(identity.local_key());
        store.append_envelopes(&envelopes).unwrap();
        run_sql(&log, &format!("INSERT INTO copy SELECT * FROM envelope; {damage}"));
        let storage = DocumentStorage {
            folder: folder.path().join("documents"),
            read_rows: Arc::new(|_: &[u64]| Ok(Vec::new())),
            max_loaded_edits: 0,
        };
        let check = || SqliteStore::check_file(&log);
        let opened =
            Replica::open_if_intact(workspace, identity.clone(), Box::new(store), storage, check);
        assert_eq!(opened.unwrap().is_some(), damage.is_empty(), "{damage}");
        assert_eq!(SqliteStore::open(&log).is_ok(), damage.is_empty(), "{damage}");
    }
}
