//! Tests of destroyed assessments: their content disappears from all devices.

use super::*;
use crate::envelope::{BARE_RECORD, SealedEnvelope};

fn only_assessment(replica: &mut Replica) -> AssessmentId {
    *replica.snapshot().assessments.keys().next().unwrap()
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
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    (ana, ben, id)
}

/// Ana and Ben answered in a review that is closed.
pub(super) fn closed_assessment() -> (Replica, Replica, AssessmentId) {
    let (mut ana, mut ben, id) = revealed_review();
    let question = framework::shipped_frameworks().first().unwrap().questions()[0].id.clone();
    ana.commit_edit(Edit::Comment { review: id, question, text: "hush".to_owned() }, NOW).unwrap();
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    let assessment = only_assessment(&mut ana);
    (ana, ben, assessment)
}

fn count_missing_contents(replica: &mut Replica) -> usize {
    all_records(replica).iter().filter(|it| it.len() == BARE_RECORD).count()
}

/// Returns the number of lane and board records that still have their content.
pub(super) fn content_count(replica: &mut Replica) -> usize {
    let is_lane_or_board =
        |it: &Vec<u8>| SealedEnvelope::parse(it).unwrap().header().kind.may_be_bare();
    all_records(replica).iter().filter(|it| is_lane_or_board(it) && it.len() != BARE_RECORD).count()
}

fn snapshot_and_digest(replica: &mut Replica) -> (Workspace, crate::engine::index::RootDigest) {
    let shown = replica.snapshot();
    (shown, replica.index().root_digest())
}

#[test]
fn destroyed_content_is_erased_on_every_device_and_the_history_remains() {
    let (mut ana, mut ben, assessment) = closed_assessment();
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let kept = content_count(&mut ana);
    assert!(kept >= 3, "two lanes and a board");
    ana.commit_edit(Edit::Destroy(assessment), NOW).unwrap();
    assert_eq!((content_count(&mut ana), count_missing_contents(&mut ana)), (0, kept));
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    for it in [&mut ben, &mut cleo] {
        let hidden = it.snapshot();
        assert_eq!(content_count(it), kept);
        confirm_erasures(it);
        assert_eq!(it.snapshot(), hidden);
    }
    for it in [&mut ana, &mut ben, &mut cleo] {
        assert_eq!(content_count(it), 0);
        let shown = it.snapshot();
        assert!(shown.assessments.is_empty() && shown.reviews.is_empty());
        let gone = &shown.destroyed[&assessment];
        assert_eq!((gone.assessment.title.as_str(), gone.reviews.len()), ("Security", 1));
        let kind = EventKind::Destroyed(Some("Security".to_owned()));
        let destruction = HistoryEvent { who: Some("Ana".to_owned()), kind };
        assert!(shown.events.iter().any(|it| it.what == destruction));
        assert_eq!(shown.warnings, []);
        assert_verified(it);
    }
    assert_eq!(ana.index().root_digest(), ben.index().root_digest());
    assert_eq!(ana.index().root_digest(), cleo.index().root_digest());
    // New members get the remaining records, and work continues.
    let mut dan = join(&mut ana, "Dan", 4, JoinAs::NewMember);
    sync(&mut dan, &mut ana);
    assert_eq!(snapshot_and_digest(&mut dan).1, snapshot_and_digest(&mut ana).1);
    assert_eq!(count_missing_contents(&mut dan), kept);
    let id = open_review(promote_to_owner(&mut ana, &mut ben), Secrecy::Open, &[]);
    assert!(ben.snapshot().reviews.contains_key(&id));
}

pub(super) fn promote_to_owner<'a>(ana: &mut Replica, ben: &'a mut Replica) -> &'a mut Replica {
    let member = member_id(ben);
    ana.commit_edit(Edit::SetRole { member, role: Role::Owner }, NOW).unwrap();
    sync(ana, ben);
    ben
}

#[test]
fn destroyed_content_depends_on_neither_restarts_nor_record_order() {
    let (mut ana, mut ben, assessment) = closed_assessment();
    ana.commit_edit(Edit::Destroy(assessment), NOW).unwrap();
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
        let store = Box::new(SqliteStore::in_memory().unwrap());
        let mut again = Replica::open(ana.workspace(), identity, store).unwrap();
        for record in records {
            again.accept_records(&[record]).unwrap().remove(0).unwrap();
        }
        assert_eq!(snapshot_and_digest(&mut again), shown, "{turn}");
    }
}

#[test]
fn destroying_an_assessment_needs_closed_reviews_and_an_owner() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let member = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Open, &[member]);
    let assessment = only_assessment(&mut ana);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 2);
    let refused = refusal(ana.commit_edit(Edit::Destroy(assessment), NOW));
    assert_eq!(refused, RejectReason::StillOpen.into());
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    let refused = refusal(ben.commit_edit(Edit::Destroy(assessment), NOW));
    assert_eq!(refused, RejectReason::NotOwner.into());
    assert_eq!(count_missing_contents(&mut ana) + count_missing_contents(&mut ben), 0);
}

#[test]
fn content_written_before_learning_of_its_destruction_is_erased_on_arrival() {
    let (mut ana, mut ben, id) = revealed_review();
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let assessment = only_assessment(&mut ana);
    answer_all(&mut ben, id, 3);
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    ana.commit_edit(Edit::Destroy(assessment), NOW).unwrap();
    sync(&mut ana, &mut cleo);
    confirm_erasures(&mut cleo);
    let late = all_records(&mut ben);
    cleo.accept_records(&late).unwrap();
    assert_eq!(content_count(&mut cleo), 0);
    sync(&mut ben, &mut ana);
    confirm_erasures(&mut ben);
    assert_eq!(content_count(&mut ben) + content_count(&mut ana), 0);
    assert_eq!(snapshot_and_digest(&mut ana).1, snapshot_and_digest(&mut ben).1);
    let refused = refusal(ana.commit_edit(Edit::CloseReview(id), NOW));
    assert_eq!(refused, RejectReason::Destroyed.into());
}

#[test]
fn missing_content_of_an_answer_is_requested_until_it_arrives() {
    let (mut ana, ben, _) = closed_assessment();
    let shown = ana.snapshot();
    drop(ben);
    // A malicious peer removes the content of all envelopes that can lose it.
    let strip = |record: &Vec<u8>| {
        let verified = SealedEnvelope::parse(record).unwrap().verify(shown.id).unwrap();
        verified.without_payload().record().to_vec()
    };
    let stripped: Vec<Vec<u8>> = all_records(&mut ana).iter().map(strip).collect();
    let identity = Identity::from_seed([1; 32]);
    let store = Box::new(SqliteStore::in_memory().unwrap());
    let mut victim = Replica::open(shown.id, identity, store).unwrap();
    victim.accept_records(&stripped).unwrap();
    assert!(count_missing_contents(&mut victim) >= 3);
    let warnings = victim.snapshot().warnings;
    assert!(warnings.iter().any(|it| matches!(it, Warning::MissingContent(_))), "{warnings:?}");
    // None of these envelopes count as here, so the complete ones are requested and replace them.
    let lacking = |it: &mut Replica, from: &mut Replica| {
        let ids = all_records(from);
        let id = |it: &Vec<u8>| SealedEnvelope::parse(it).unwrap().verify(shown.id).unwrap().id();
        ids.iter().filter(|record| !it.index().contains(&id(record))).count()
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
    let (mut ana, mut ben, _) = closed_assessment();
    let id = ana.workspace();
    // After these answers, their authors wrote other envelopes. Then all copies of the answers were lost.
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
    let open = |seed: u8| {
        let store = Box::new(SqliteStore::in_memory().unwrap());
        Replica::open(id, Identity::from_seed([seed; 32]), store).unwrap()
    };
    let (mut survivor, mut newcomer) = (open(1), open(2));
    survivor.accept_records(&stripped).unwrap();
    let missing = survivor.missing_payloads().count();
    assert!(missing >= 3);
    // Over the network and by bundle, everything that the other replica lists is requested and delivered.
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
fn content_destroyed_by_a_removed_member_is_restored_from_peers() {
    let (mut ana, mut ben, assessment) = closed_assessment();
    let mut fay = join(&mut ana, "Fay", 3, JoinAs::NewMember);
    let fay_id = member_id(&mut fay);
    ana.commit_edit(Edit::SetRole { member: fay_id, role: Role::Owner }, NOW).unwrap();
    sync(&mut ana, &mut fay);
    sync(&mut ana, &mut ben);
    let fingerprint_of =
        |it: &mut Replica| it.snapshot().reviews.values().next().unwrap().fingerprint.clone();
    let before = fingerprint_of(&mut ben);
    ana.commit_edit(Edit::Remove(fay_id), NOW).unwrap();
    fay.commit_edit(Edit::Destroy(assessment), NOW).unwrap();
    sync(&mut fay, &mut ben);
    assert!(ben.snapshot().reviews.is_empty(), "as far as Ben knows, she may");
    confirm_erasures(&mut ben);
    assert!(count_missing_contents(&mut ben) > 0);
    // Ben learns that she had been removed, and gets the content back from Ana.
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut ben);
    assert_eq!(count_missing_contents(&mut ben), 0);
    assert_eq!(fingerprint_of(&mut ben), before);
    assert_eq!(snapshot_and_digest(&mut ana).1, snapshot_and_digest(&mut ben).1);
}
