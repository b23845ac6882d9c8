//! Tests of interrupted exchanges: the control history has arrived, but the answers before it have
//! not.

use super::*;

/// Sends only the control history, as an exchange that ends early does.
pub(super) fn send_control(from: &mut Replica, to: &mut Replica) {
    let control = from.index().all_ids().filter_map(|(id, is_control)| is_control.then_some(id));
    let control: Vec<_> = control.collect();
    let (records, _) = from.read_records(&control, usize::MAX).unwrap();
    to.accept_records(&records).unwrap();
    to.write_due_operations(NOW).unwrap();
}

/// Returns Ana's device with Ben's first answers and his submission, but without the corrections
/// that he made between them; Ben's device; and a backup of it from before the corrections.
fn submitted_behind_gap() -> (Replica, Replica, Replica, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let id = open_review(&mut ana, Secrecy::Open, &[member_id(&mut ben)]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    let mut backup = open_empty(ben.workspace(), ben.identity().clone());
    send_records(&mut ben, &mut backup);
    answer_all(&mut ben, id, 3);
    ben.commit_edit(Edit::Submit(id), NOW).unwrap();
    send_control(&mut ben, &mut ana);
    (ana, ben, backup, id)
}

/// Asserts that Ben's corrections count on Ana's device once they have arrived.
fn assert_corrections_count(ana: &mut Replica, ben: &mut Replica) {
    let me = member_id(ben);
    let submitted = only_review(&ben.snapshot()).lanes[&me].answers.clone();
    send_records(ben, ana);
    assert_eq!(only_review(&ana.snapshot()).lanes[&me].counted, submitted);
    assert_verified(ana);
}

#[test]
fn a_restored_backup_does_not_submit_its_older_answers() {
    let (_, mut ben, mut backup, _) = submitted_behind_gap();
    send_control(&mut ben, &mut backup);
    assert_eq!(
        backup.index().count() + 1,
        ben.index().count(),
        "it lacks one edit, and wrote nothing"
    );
}

#[test]
fn an_ending_counts_submitted_answers_that_are_still_on_their_way() {
    let (mut ana, mut ben, _, id) = submitted_behind_gap();
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    assert_corrections_count(&mut ana, &mut ben);
}

#[test]
fn a_removal_keeps_submitted_answers_that_are_still_on_their_way() {
    let (mut ana, mut ben, _, _) = submitted_behind_gap();
    ana.commit_edit(Edit::Remove(member_id(&mut ben)), NOW).unwrap();
    assert_corrections_count(&mut ana, &mut ben);
}
