//! Tests of erasing the notes of a review, and of envelopes without content.

use muster_model::{content::free_text::FreeTextEdit, control::op::ControlOp};

use super::*;
use crate::{
    format::envelope::{BARE_RECORD, SealedEnvelope},
    transport::folder::pending_erasures,
};

pub(super) fn erase_notes(review: ReviewId) -> Edit {
    Edit::FreeText(FreeTextEdit::EraseNotes(review))
}

/// Ana and Ben answered in a review that is revealed.
fn revealed_review() -> (Replica, Replica, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let people = [member_id(&mut ana), member_id(&mut ben)];
    let id = open_review(&mut ana, Secrecy::Blind, &people);
    sync(&mut ana, &mut ben);
    answer_all(&mut ana, id, 1);
    answer_all(&mut ben, id, 2);
    for it in [&mut ana, &mut ben] {
        free_text::write(it, id, free_text::answer(1, "said:note"));
    }
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    (ana, ben, id)
}

/// Ana and Ben answered in a review that is closed.
pub(super) fn closed_review() -> (Replica, Replica, ReviewId) {
    let (mut ana, mut ben, id) = revealed_review();
    let question = framework::shipped_frameworks().first().unwrap().questions()[0].id.clone();
    ana.commit_edit(Edit::Comment { review: id, question, text: "hush".to_owned() }, NOW).unwrap();
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    (ana, ben, id)
}

fn count_missing_contents(replica: &mut Replica) -> usize {
    all_records(replica).iter().filter(|it| it.len() == BARE_RECORD).count()
}

/// Returns the number of records of free text that still have their content.
pub(super) fn content_count(replica: &mut Replica) -> usize {
    let is_free_text =
        |it: &Vec<u8>| SealedEnvelope::parse(it).unwrap().header().kind.may_be_bare();
    all_records(replica).iter().filter(|it| is_free_text(it) && it.len() != BARE_RECORD).count()
}

fn snapshot_and_digest(replica: &mut Replica) -> (Workspace, crate::format::index::RootDigest) {
    let shown = replica.snapshot();
    (shown, replica.index().root_digest())
}

#[test]
fn notes_are_erased_on_arrival_without_a_question_and_the_result_remains() {
    let (mut ana, mut ben, review) = closed_review();
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let kept = content_count(&mut ana);
    assert!(kept >= 3, "two notes and a comment");
    let fingerprint = only_review(&ana.snapshot()).fingerprint.clone();
    ana.commit_edit(erase_notes(review), NOW).unwrap();
    assert_eq!((content_count(&mut ana), count_missing_contents(&mut ana)), (0, kept));
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    for replica in [&mut ana, &mut ben, &mut cleo] {
        assert_eq!(content_count(replica), 0);
        let shown = replica.snapshot();
        assert_eq!(pending_erasures(replica, &[]), []);
        assert_eq!(only_review(&shown).fingerprint, fingerprint);
        let kind = EventKind::ErasedNotes(Some("2026 H2".to_owned()));
        let erasure = HistoryEvent { who: Some("Ana".to_owned()), kind };
        assert!(shown.events.iter().any(|it| it.what == erasure));
        assert_eq!(shown.warnings, []);
        assert_verified(replica);
    }
    assert_eq!(ana.index().root_digest(), ben.index().root_digest());
    assert_eq!(ana.index().root_digest(), cleo.index().root_digest());
    // New members get the remaining records.
    let mut dan = join(&mut ana, "Dan", 4, JoinAs::NewMember);
    sync(&mut dan, &mut ana);
    assert_eq!(snapshot_and_digest(&mut dan).1, snapshot_and_digest(&mut ana).1);
    assert_eq!(count_missing_contents(&mut dan), kept);
}

pub(super) fn promote_to_owner<'a>(ana: &mut Replica, ben: &'a mut Replica) -> &'a mut Replica {
    let member = member_id(ben);
    ana.commit_edit(Edit::SetRole { member, role: Role::Owner }, NOW).unwrap();
    sync(ana, ben);
    ben
}

#[test]
fn erased_content_depends_on_neither_restarts_nor_record_order() {
    let (mut ana, mut ben, review) = closed_review();
    ana.commit_edit(erase_notes(review), NOW).unwrap();
    sync(&mut ana, &mut ben);
    let shown = snapshot_and_digest(&mut ana);
    ana.rebuild_state().unwrap();
    assert_eq!(snapshot_and_digest(&mut ana), shown);
    for turn in 0..3 {
        let mut records = all_records(&mut ana);
        match turn {
            0 => records.reverse(),
            n => records.rotate_left(n * 7),
        }
        let identity = Identity::from_seed([1; 32]);
        let mut again = open_empty(ana.workspace(), identity);
        for record in records {
            again.accept_records(&[record]).unwrap().remove(0).unwrap();
        }
        assert_eq!(snapshot_and_digest(&mut again), shown, "{turn}");
    }
}

#[test]
fn only_an_owner_erases_the_notes_of_a_review_and_no_order_erases_a_level() {
    let (mut ana, mut ben, review) = closed_review();
    assert_eq!(refusal(ben.commit_edit(erase_notes(review), NOW)), RejectReason::NotOwner.into());
    let before = only_review(&ben.snapshot()).fingerprint.clone();
    let texts = content_count(&mut ben);
    let envelopes = ana.index().all_ids().map(|(id, _)| id).collect();
    ana.commit_op(ControlOp::EraseNotes { review, envelopes }, NOW).unwrap();
    sync(&mut ana, &mut ben);
    assert_eq!(count_missing_contents(&mut ben), texts);
    assert_eq!(only_review(&ben.snapshot()).fingerprint, before);
}

#[test]
fn free_text_that_an_erased_member_wrote_meanwhile_is_never_stored() {
    let (mut ana, mut ben, id) = revealed_review();
    free_text::write(&mut ben, id, free_text::answer(2, "said:late"));
    ana.commit_edit(Edit::FreeText(FreeTextEdit::Erase(member_id(&mut ben))), NOW).unwrap();
    send_records(&mut ben, &mut ana);
    assert_eq!((content_count(&mut ana), count_missing_contents(&mut ana)), (1, 2));
}

#[test]
fn missing_content_of_an_answer_is_requested_until_it_arrives() {
    let (mut ana, ben, _) = closed_review();
    let shown = ana.snapshot();
    drop(ben);
    // A malicious peer removes the content of all envelopes that can lose it.
    let strip = |record: &Vec<u8>| {
        let verified = SealedEnvelope::parse(record).unwrap().verify(shown.id).unwrap();
        verified.without_payload().record().to_vec()
    };
    let stripped: Vec<Vec<u8>> = all_records(&mut ana).iter().map(strip).collect();
    let identity = Identity::from_seed([1; 32]);
    let mut victim = open_empty(shown.id, identity);
    victim.accept_records(&stripped).unwrap();
    assert!(count_missing_contents(&mut victim) >= 3);
    let warnings = victim.snapshot().warnings;
    assert!(warnings.iter().any(|it| matches!(it, Warning::MissingContent(_))), "{warnings:?}");
    // None of these envelopes count as here, so the complete ones are requested and replace them.
    let lacking = |replica: &mut Replica, from: &mut Replica| {
        let ids = all_records(from);
        let id = |it: &Vec<u8>| SealedEnvelope::parse(it).unwrap().verify(shown.id).unwrap().id();
        ids.iter().filter(|record| !replica.index().contains(&id(record))).count()
    };
    assert_eq!(lacking(&mut victim, &mut ana), count_missing_contents(&mut victim));
    victim.accept_records(&all_records(&mut ana)).unwrap();
    assert_eq!((count_missing_contents(&mut victim), lacking(&mut victim, &mut ana)), (0, 0));
    assert_eq!(victim.snapshot().reviews, shown.reviews);
    victim.rebuild_state().unwrap();
    assert_eq!(victim.snapshot().reviews, shown.reviews);
}

#[test]
fn an_answer_without_content_is_synced_so_that_later_ones_can_be_read() {
    let (mut ana, mut ben, _) = closed_review();
    let id = ana.workspace();
    // After these answers, their authors wrote other envelopes. Then all copies of the answers were
    // lost.
    let strip = |record: &Vec<u8>| {
        SealedEnvelope::parse(record)
            .unwrap()
            .verify(id)
            .unwrap()
            .without_payload()
            .record()
            .to_vec()
    };
    let stripped: Vec<Vec<u8>> = all_records(&mut ben).iter().map(strip).collect();
    let open = |seed: u8| open_empty(id, Identity::from_seed([seed; 32]));
    let mut survivor = open(1);
    let mut newcomer = open(2);
    survivor.accept_records(&stripped).unwrap();
    let missing = survivor.missing_payloads().count();
    assert!(missing >= 3);
    // Over the network and by bundle, everything that the other replica lists is requested and
    // delivered.
    let known = newcomer.holdings();
    let lacking = known.missing_envelopes(survivor.index());
    assert_eq!(u64::try_from(lacking.len()).unwrap(), survivor.index().count());
    let (records, _) = survivor.read_records(&lacking, usize::MAX).unwrap();
    assert_eq!(records.len(), lacking.len());
    let summary = newcomer.import_records(&records).unwrap();
    assert_eq!(summary.new, records.len() - missing, "an answer without content is not news");
    assert_eq!(newcomer.index().root_digest(), survivor.index().root_digest());
    assert_eq!(newcomer.missing_payloads().count(), missing);
    let visible_state = |it: &mut Replica| {
        let shown = it.snapshot();
        (shown.events, shown.members, shown.warnings)
    };
    assert_eq!(visible_state(&mut newcomer), visible_state(&mut survivor));
    assert!(newcomer.holdings().missing_envelopes(survivor.index()).is_empty());
    // The answers are requested from a replica that still has them.
    survivor.accept_records(&all_records(&mut ana)).unwrap();
    assert_eq!((survivor.missing_payloads().count(), survivor.index().missing_payloads()), (0, 0));
    assert!(newcomer.holdings().missing_envelopes(survivor.index()).len() >= missing);
    let whole = all_records(&mut survivor);
    assert_eq!(newcomer.import_records(&whole).unwrap().new, missing);
    assert_eq!(newcomer.index().root_digest(), ana.index().root_digest());
}

#[test]
fn content_erased_by_a_removed_member_is_restored_from_peers() {
    let (mut ana, mut ben, review) = closed_review();
    let mut fay = join(&mut ana, "Fay", 3, JoinAs::NewMember);
    let fay_id = member_id(&mut fay);
    ana.commit_edit(Edit::SetRole { member: fay_id, role: Role::Owner }, NOW).unwrap();
    sync(&mut ana, &mut fay);
    sync(&mut ana, &mut ben);
    let before = free_text::shown(&mut ben);
    ana.commit_edit(Edit::Remove(fay_id), NOW).unwrap();
    fay.commit_edit(erase_notes(review), NOW).unwrap();
    sync(&mut fay, &mut ben);
    assert_eq!(content_count(&mut ben), 0, "as far as Ben knows, she may");
    assert!(count_missing_contents(&mut ben) > 0);
    send_records(&mut fay, &mut ana);
    assert_eq!(count_missing_contents(&mut ana), 0, "the order is void on arrival");
    // Ben learns that she had been removed, and gets the content back from Ana.
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut ben);
    assert_eq!(count_missing_contents(&mut ben), 0);
    assert_eq!(free_text::shown(&mut ben), before);
    assert_eq!(snapshot_and_digest(&mut ana).1, snapshot_and_digest(&mut ben).1);
}
