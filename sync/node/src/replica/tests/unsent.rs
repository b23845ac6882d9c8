//! Tests of edits that are saved at once, and put into an envelope when they leave the device.

use std::path::Path;

use muster_base::ids::StreamId;

use muster_model::content::free_text::FreeTextEdit;

use super::{
    guests::{add_guest, levels, record_answer, recorded_levels, reopen},
    *,
};
use crate::{
    format::envelope::{EnvelopeKind, SealedEnvelope, edit_list},
    replica::{PackedFiles, Sealing},
    store::{StoreError, run_sql, salvage_log},
};

/// Returns Ana's and Ben's devices in an open review. Ben's edits wait.
fn offline_respondent() -> (Replica, Replica, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let review = open_review(&mut ana, Secrecy::Open, &[member_id(&mut ben)]);
    sync(&mut ana, &mut ben);
    ben.set_sealing(Sealing::Later);
    (ana, ben, review)
}

fn question() -> NodeId {
    framework::shipped_frameworks()[0].questions()[0].id.clone()
}

/// Answers the first question, `number` seconds after the review was opened.
fn answer(replica: &mut Replica, review: ReviewId, number: u64) {
    let answer = Answer::new(AnswerValue::DontKnow);
    let edit = Edit::Answer { review, answers: vec![(question(), Some(answer))] };
    replica.commit_edit(edit, NOW.plus_millis(number * 1_000)).unwrap();
}

fn comment(replica: &mut Replica, review: ReviewId, number: u64) {
    let edit = Edit::Comment { review, question: question(), text: format!("comment {number}") };
    replica.commit_edit(edit, NOW.plus_millis(number * 1_000)).unwrap();
}

/// Returns the number of answers that were ever given to the first question.
fn count_answers(replica: &mut Replica, review: ReviewId) -> usize {
    replica.history(review, &question(), None).lanes.iter().map(|(_, it)| it.len()).sum()
}

fn shows(workspace: &Workspace, text: &str) -> bool {
    format!("{:?}", workspace.reviews).contains(&format!("{text:?}"))
}

/// Opens a copy of `replica` with its log at `path`. If there is a log already, it is a second
/// process on it.
fn open_at(path: &Path, replica: &mut Replica) -> Replica {
    let store = Box::new(SqliteStore::open(path).unwrap());
    let mut copy = Replica::open(replica.workspace(), replica.identity().clone(), store).unwrap();
    send_records(replica, &mut copy);
    copy.set_sealing(Sealing::Later);
    copy
}

#[test]
fn edits_survive_a_restart_and_leave_as_one_envelope_for_each_document_or_text() {
    let (mut ana, mut ben, review) = offline_respondent();
    answer(&mut ben, review, 1);
    let before = all_records(&mut ben).len();
    comment(&mut ben, review, 2);
    (3..12).for_each(|number| answer(&mut ben, review, number));
    comment(&mut ben, review, 12);
    let shown = ben.snapshot();
    let mut ben = reopen(ben);
    assert_eq!((ben.unsent_edits(), all_records(&mut ben).len()), (12, before));
    assert_eq!(ben.snapshot(), shown);

    assert!(ben.seal_unsent_edits().unwrap() && !ben.seal_unsent_edits().unwrap());
    let new = all_records(&mut ben).split_off(before);
    let kinds: Vec<_> =
        new.iter().map(|it| SealedEnvelope::parse(it).unwrap().header().kind).collect();
    assert_eq!(kinds, [EnvelopeKind::Lane, EnvelopeKind::FreeText, EnvelopeKind::FreeText]);
    assert_eq!((new[0].len(), ben.unsent_records().unwrap().len()), (490, 0));
    assert_eq!(ben.snapshot(), shown);
    assert_verified(&mut ben);
    sync(&mut ana, &mut ben);
    assert_eq!(count_answers(&mut ana, review), 10);
    assert_eq!(only_review(&ana.snapshot()).fingerprint, only_review(&shown).fingerprint);
}

#[test]
fn no_more_edits_wait_than_fill_an_envelope() {
    let (mut ana, mut ben, review) = offline_respondent();
    (0..70).for_each(|number| answer(&mut ben, review, number));
    sync(&mut ana, &mut ben);
    assert_eq!((count_answers(&mut ana, review), ben.unsent_edits()), (61, 9));
}

#[test]
fn a_submission_and_a_departure_take_the_unsent_answers_along() {
    for leaves in [false, true] {
        let (mut ana, mut ben, review) = offline_respondent();
        (1..4).for_each(|number| answer(&mut ben, review, number));
        let edit = if leaves { Edit::Remove(member_id(&mut ben)) } else { Edit::Submit(review) };
        ben.commit_edit(edit, NOW).unwrap();
        send_records(&mut ben, &mut ana);
        assert_eq!(count_answers(&mut ana, review), 3);
    }
}

#[test]
fn a_refused_operation_leaves_the_edits_unsent() {
    let (_, mut ben, review) = offline_respondent();
    answer(&mut ben, review, 1);
    refusal(ben.commit_edit(Edit::Reveal(review), NOW));
    assert_eq!((ben.unsent_edits(), count_answers(&mut ben, review)), (1, 1));
    assert_verified(&mut ben);
}

#[test]
fn a_member_who_was_removed_meanwhile_can_not_read_them() {
    let (mut ana, mut ben, review) = offline_respondent();
    let mut eve = join(&mut ana, "Eve", 3, JoinAs::NewMember);
    answer(&mut ben, review, 1);
    comment(&mut ben, review, 2);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut eve);
    ana.commit_edit(Edit::Remove(member_id(&mut eve)), NOW).unwrap();
    send_records(&mut ana, &mut ben);
    ben.seal_unsent_edits().unwrap();
    for (reader, may_read) in [(&mut ana, true), (&mut eve, false)] {
        send_records(&mut ben, reader);
        let shown = reader.snapshot();
        assert_eq!([count_answers(reader, review) == 1, shows(&shown, "comment 2")], [may_read; 2]);
    }
}

#[test]
fn answers_that_missed_the_closing_arrive_as_late_ones() {
    let (mut ana, mut ben, review) = offline_respondent();
    answer(&mut ben, review, 1);
    ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
    send_records(&mut ana, &mut ben);
    ben.seal_unsent_edits().unwrap();
    send_records(&mut ben, &mut ana);
    assert_eq!(only_review(&ana.snapshot()).lanes[&member_id(&mut ben)].late.len(), 1);
}

#[test]
fn unsent_answers_of_a_guest_are_kept_whichever_device_removes_the_guest() {
    for is_removed_elsewhere in [false, true] {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let member = member_id(&mut ben);
        ana.commit_edit(Edit::SetRole { member, role: Role::Facilitator }, NOW).unwrap();
        let jana = add_guest(&mut ana, "Jana");
        let review = open_review(&mut ana, Secrecy::Blind, &[jana]);
        sync(&mut ana, &mut ben);
        ben.set_sealing(Sealing::Later);
        record_answer(&mut ben, jana, review, &levels()[2]).unwrap();
        sync(&mut ana, &mut ben);
        let mut ben = reopen(ben);
        assert_eq!(ben.unsent_edits(), 1);
        let remover = if is_removed_elsewhere { &mut ana } else { &mut ben };
        remover.commit_edit(Edit::Remove(jana), NOW).unwrap();
        sync(&mut ana, &mut ben);
        if is_removed_elsewhere {
            let decision = muster_model::control::op::WorkDecision::Accept;
            ana.commit_edit(Edit::DecideWork { member, decision }, NOW).unwrap();
        }
        assert_eq!(recorded_levels(&mut ana, jana)[0].0, levels()[2]);
    }
}

#[test]
fn an_erasure_deletes_unsent_notes_from_the_file() {
    let (mut ana, mut ben, review) = offline_respondent();
    let member = add_guest(&mut ana, "Dora");
    erasure::promote_to_owner(&mut ana, &mut ben);
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log.sqlite");
    let mut ben = open_at(&log, &mut ben);
    let note = FreeTextEdit::Note {
        review,
        member,
        question: free_text::question(0),
        text: "frank".to_owned(),
    };
    ben.commit_edit(Edit::FreeText(note), NOW).unwrap();
    let unsent = ben.unsent_records().unwrap();
    assert!(unsent.len() == 1 && salvage_log(&log).unwrap().unsent == unsent);
    ana.commit_edit(Edit::FreeText(FreeTextEdit::Erase(member)), NOW).unwrap();
    send_records(&mut ana, &mut ben);
    assert_eq!((ben.unsent_edits(), salvage_log(&log).unwrap().unsent.len()), (0, 0));
    assert_eq!(ben.adopt_unsent_edits(&unsent).unwrap(), 0);
}

#[test]
fn two_processes_show_and_seal_the_edits_of_each_other() {
    let (mut ana, mut ben, review) = offline_respondent();
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log.sqlite");
    let mut window = open_at(&log, &mut ben);
    let mut command = open_at(&log, &mut ben);
    answer(&mut window, review, 1);
    answer(&mut command, review, 2);
    assert!(window.has_external_changes().unwrap());
    window.refresh().unwrap();
    assert_eq!((window.unsent_edits(), window.snapshot()), (2, command.snapshot()));
    window.seal_unsent_edits().unwrap();
    let count = window.index().count();
    command.seal_unsent_edits().unwrap();
    assert_eq!((command.index().count(), command.snapshot()), (count, window.snapshot()));
    send_records(&mut command, &mut ana);
    assert_eq!(count_answers(&mut ana, review), 2);
}

#[test]
fn an_edit_that_a_backup_sends_again_counts_once_if_one_envelope_came_in_time() {
    let (mut ana, mut ben, review) = offline_respondent();
    answer(&mut ben, review, 1);
    let folder = tempfile::tempdir().unwrap();
    let [mut backup, mut informed] =
        ["one", "two"].map(|it| open_at(&folder.path().join(it), &mut ben));
    for it in [&mut backup, &mut informed] {
        assert_eq!(it.adopt_unsent_edits(&ben.unsent_records().unwrap()).unwrap(), 1);
    }
    ben.seal_unsent_edits().unwrap();
    send_records(&mut ben, &mut informed);
    informed.seal_unsent_edits().unwrap();
    assert_eq!(
        informed.index().root_digest(),
        ben.index().root_digest(),
        "nothing is sealed again"
    );

    send_records(&mut ben, &mut ana);
    ana.commit_edit(Edit::Remove(member_id(&mut ben)), NOW).unwrap();
    let before = ana.snapshot();
    backup.seal_unsent_edits().unwrap();
    send_records(&mut backup, &mut ana);
    let after = ana.snapshot();
    assert_eq!((count_answers(&mut ana, review), after.reviews), (1, before.reviews));
    assert_eq!(after.warnings, [Warning::ForkedLog(ben.identity().device_id())]);
}

#[test]
fn own_records_and_unsent_edits_are_stored_twice_and_no_others() {
    let (_, mut ben, review) = offline_respondent();
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log.sqlite");
    let mut ben = open_at(&log, &mut ben);
    answer(&mut ben, review, 1);
    let unsent = ben.unsent_records().unwrap();
    let own = ben.own_envelopes();
    drop(ben);
    run_sql(
        &log,
        "PRAGMA secure_delete = ON; DELETE FROM envelope; UPDATE unsent SET record = x'00'; VACUUM",
    );
    let found = salvage_log(&log).unwrap();
    assert_eq!((found.records.len(), own, &found.unsent), (2, 2, &unsent));
    SqliteStore::replace_with(&log, &[], &found).unwrap();
    assert_eq!(SqliteStore::open(&log).unwrap().unsent_records().unwrap()[0].record, unsent[0]);
    run_sql(&log, "DELETE FROM unsent");
    assert!(matches!(SqliteStore::open(&log), Err(StoreError::Damaged { .. })));
}

#[test]
fn a_bundle_rescues_unsent_edits_from_a_log_that_can_not_be_written() {
    let (mut ana, mut ben, review) = offline_respondent();
    let folder = tempfile::tempdir().unwrap();
    let log = folder.path().join("log.sqlite");
    answer(&mut open_at(&log, &mut ben), review, 1);
    let store = Box::new(SqliteStore::open_read_only(&log).unwrap());
    let mut ben = Replica::open(ben.workspace(), ben.identity().clone(), store).unwrap();
    let bundle =
        ben.pack_bundle(None, None, NOW, &PackedFiles::default()).unwrap().0.to_bytes().unwrap();
    ana.import_records(&ana.open_bundle(&bundle, None).unwrap().records).unwrap();
    assert_eq!(count_answers(&mut ana, review), 1);
}

#[test]
fn the_record_of_an_unsent_edit_is_no_envelope() {
    let (mut ana, mut ben, review) = offline_respondent();
    answer(&mut ben, review, 1);
    let records = ben.unsent_records().unwrap();
    assert!(ana.accept_records(&records).unwrap()[0].is_err());
    assert_eq!(ana.adopt_unsent_edits(&records).unwrap(), 0);
}

#[test]
fn an_envelope_with_no_edits_or_too_many_is_refused_once() {
    for count in [0, edit_list::MAX_EDITS + 1] {
        let (mut ana, mut ben, review) = offline_respondent();
        answer(&mut ben, review, 1);
        let me = member_id(&mut ben);
        let stream = StreamId::lane(review, me);
        let key = ben.control().lane_keys(review, me)[0];
        let edit = ben
            .state
            .views
            .lane(review, me)
            .unwrap()
            .prepare_edit(NOW, &[(question(), None)])
            .unwrap();
        let payload =
            edit_list::encode(stream, ben.identity().device_id(), &vec![edit.as_slice(); count]);
        ben.write_envelope(EnvelopeKind::Lane, stream, &any_key(&ben, key), &payload).unwrap();
        send_records(&mut ben, &mut ana);
        assert!(matches!(ana.snapshot().warnings[..], [Warning::ChangeRefused { .. }]));
    }
}
