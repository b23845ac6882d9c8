//! Tests of removal, revocation and recovery: what former members can read, which of their
//! envelopes count, and how they return.
//!
//! A removed device's envelopes count as far as the remover had received them. Later ones count
//! when an owner accepts them.

use muster_base::ids::{ActionId, DeviceId};
use muster_model::{
    content::{agreement::Agreement, free_text::Subject},
    control::{
        FreeTextScope,
        op::{ControlOp, WorkDecision, WrappedKey},
    },
};
use muster_scoring::answer::{AnswerState, judgement::Decision};

use super::*;
use crate::{
    format::keys::{
        self, ContentKey, KeyRotationLink, KeysPayload, Personal, SharedKeys,
        identity::RecoverySecret,
    },
    replica::keys::received::Holder,
};

mod key_changes;

fn devices(replica: &mut Replica) -> Vec<DeviceId> {
    let members = replica.snapshot().members;
    members.values().flat_map(|it| &it.devices).map(|it| it.device).collect()
}

fn set_role(replica: &mut Replica, member: MemberId, role: Role) {
    replica.commit_edit(Edit::SetRole { member, role }, NOW).unwrap();
}

/// Writes a comment on an action. It is sealed with the current control key.
fn comment(replica: &mut Replica, review: ReviewId, text: &str) {
    let scope = FreeTextScope::Plan(replica.control().reviews[&review].assessment);
    let stream = scope.of(member_id(replica));
    let subject = Subject::ActionComment(ActionId::from_bytes([1; 16]));
    replica.in_transaction(|it| it.append_text(stream, subject, text.to_owned(), NOW)).unwrap();
}

/// Returns the comments on actions that `replica` could decrypt.
fn comments(replica: &Replica) -> Vec<String> {
    let mut texts: Vec<_> = replica.state.views.received_texts().map(|it| it.1).collect();
    texts.retain(|it| matches!(it.subject, Subject::ActionComment(_)));
    texts.sort_by_key(|it| it.number);
    texts.iter().map(|it| it.text.clone()).collect()
}

fn agree(replica: &mut Replica, review: ReviewId, reason: &str) {
    let question = framework::shipped_frameworks()[0].questions()[0].id.clone();
    let decision = Decision::LeftOpen;
    let agreed = Agreement {
        value: None,
        decision,
        reason: reason.to_owned(),
        dissent: Vec::new(),
        based_on: Vec::new(),
    };
    replica
        .commit_edit(Edit::Agree { review, agreed: vec![(question, Some(agreed))] }, NOW)
        .unwrap();
}

fn agreed_reasons(replica: &mut Replica) -> Vec<String> {
    let shown = replica.snapshot();
    only_review(&shown).dossier.agreed.values().flatten().map(|it| it.0.reason.clone()).collect()
}

fn answers(replica: &mut Replica, member: MemberId) -> usize {
    only_review(&replica.snapshot()).lanes.get(&member).map_or(0, |it| it.answers.len())
}

#[test]
fn a_removed_member_reads_nothing_new_and_their_answers_remain() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    sync(&mut ana, &mut ben);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Open, &[ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 2);
    comment(&mut ben, id, "hello");
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    let answer_count = answers(&mut cleo, ben_id);
    assert!(answer_count > 0);

    let before = control_key(&ana);
    ana.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    assert_ne!(control_key(&ana), before);
    comment(&mut ana, id, "without Ben");
    // Ben gets all records on a USB stick. He learns that he was removed, and can read nothing
    // else.
    send_records(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    assert!(ben.is_device_removed());
    assert_eq!(ben.snapshot().me, None);
    assert_eq!(ben.snapshot().device_exit, Some(DeviceExit::Removed(Some("Ana".to_owned()))));
    assert_eq!(ben.snapshot().warnings, []);
    assert_eq!(comments(&ben), ["hello"]);
    assert!(ben.sealed_count() > 0);
    let question = framework::shipped_frameworks()[0].questions()[0].id.clone();
    for edit in [
        Edit::Submit(id),
        Edit::Answer { review: id, answers: vec![(question.clone(), None)] },
        Edit::Comment { review: id, question, text: "still here".to_owned() },
    ] {
        assert_eq!(refusal(ben.commit_edit(edit, NOW)), Refusal::MemberRemoved);
    }
    for it in [&mut ana, &mut cleo] {
        assert_eq!(comments(it), ["hello", "without Ben"]);
        assert_eq!(answers(it, ben_id), answer_count);
        assert!(!devices(it).contains(&ben.identity().device_id()));
        assert_eq!(it.snapshot().members[&ben_id].name, "Ben");
        assert!(it.snapshot().members[&ben_id].removed.is_some());
        assert_eq!(it.snapshot().warnings, []);
        assert_verified(it);
    }
    // A new member gets one key, and can read everything written earlier.
    let cleo_id = member_id(&mut cleo);
    set_role(&mut ana, cleo_id, Role::Owner);
    sync(&mut ana, &mut cleo);
    let mut dora = join(&mut cleo, "Dora", 4, JoinAs::NewMember);
    assert_eq!(comments(&dora), ["hello", "without Ben"]);
    assert_eq!(answers(&mut dora, ben_id), answer_count);
    let given = dora
        .state
        .keys
        .senders
        .values()
        .filter(|it| it.contains_key(&Holder::Device(dora.identity().device_id())))
        .count();
    assert_eq!(given, 1);
}

#[test]
fn a_removed_member_reads_no_later_answer_in_any_review() {
    for (secrecy, revealed) in [(Secrecy::Open, false), (Secrecy::Blind, true)] {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
        let people = [&mut ana, &mut ben, &mut cleo].map(member_id);
        let id = open_review(&mut ana, secrecy, &people);
        sync(&mut ana, &mut ben);
        sync(&mut ana, &mut cleo);
        for it in [&mut ana, &mut ben, &mut cleo] {
            answer_all(it, id, 1);
            it.commit_edit(Edit::Submit(id), NOW).unwrap();
        }
        sync(&mut ana, &mut ben);
        sync(&mut ana, &mut cleo);
        if revealed {
            ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
        }
        sync(&mut ana, &mut ben);
        sync(&mut ana, &mut cleo);
        let lanes = |it: &mut Replica| {
            let shown = it.snapshot();
            people.map(|member| only_review(&shown).lanes[&member].answers.clone())
        };
        let before = lanes(&mut ben);
        assert!(before == lanes(&mut ana), "{secrecy:?}");

        ana.commit_edit(Edit::Remove(people[1]), NOW).unwrap();
        sync(&mut ana, &mut cleo);
        answer_all(&mut ana, id, 3);
        answer_all(&mut cleo, id, 4);
        answer_all(&mut cleo, id, 3);
        sync(&mut ana, &mut cleo);
        // A bundle under a passphrase, or an old disk, brings Ben every record there is.
        send_records(&mut ana, &mut ben);
        assert!(lanes(&mut ben) == before, "{secrecy:?}: Ben reads what was answered without him");
        let after = lanes(&mut ana);
        assert!(after == lanes(&mut cleo), "{secrecy:?}");
        assert!(after[0] != before[0] && after[2] != before[2], "{secrecy:?}");
        // One new key for each lane that was written in, not one for each answer.
        let keys = |member| ana.control().lane_keys(id, member).len();
        assert_eq!(people.map(keys), [2, 1, 2], "{secrecy:?}");
    }
}

#[test]
fn a_removed_device_can_not_write_and_its_owner_keeps_the_others() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    sync(&mut ana, &mut ben);
    let mut phone = join(&mut ben, "Ben", 3, JoinAs::OwnDevice);
    answer_all(&mut phone, id, 1);
    sync(&mut ben, &mut phone);
    let answer_count = answers(&mut ben, ben_id);
    ben.commit_edit(Edit::RevokeDevice(phone.identity().device_id()), NOW).unwrap();
    assert_ne!(control_key(&ben), control_key(&phone));
    sync(&mut ben, &mut ana);
    assert_eq!(control_key(&ana), control_key(&ben));

    // The thief continues to write, before and after the phone learns of the revocation.
    answer_all(&mut phone, id, 3);
    send_records(&mut ana, &mut phone);
    assert!(phone.is_device_removed());
    assert!(!phone.state.keys.keyring.contains(&control_key(&ana)));
    send_records(&mut phone, &mut ana);
    sync(&mut ana, &mut ben);
    for it in [&mut ana, &mut ben] {
        assert_eq!(answers(it, ben_id), answer_count);
        let shown = it.snapshot();
        let lane = &only_review(&shown).lanes[&ben_id];
        assert!(!lane.answers.values().any(AnswerState::is_conflict));
    }
    let is_reported = |it: &Warning| matches!(it, Warning::ChangesExpired { .. });
    assert!(ana.snapshot().warnings.iter().any(is_reported), "{:?}", ana.snapshot().warnings);
    assert_eq!(ben.snapshot().expired[0].changes, 1);
    // The phone can't read Ben's new answers, although it has his old key.
    let old = ben.control().reviews[&id].lanes[&ben_id].keys.clone();
    answer_all(&mut ben, id, 2);
    let new = ben.control().reviews[&id].lanes[&ben_id].keys.clone();
    assert_eq!(new.len(), old.len() + 1);
    send_records(&mut ben, &mut phone);
    assert!(!phone.state.keys.keyring.contains(new.last().unwrap()));
    sync(&mut ben, &mut ana);
    assert!(ana.state.keys.keyring.contains(new.last().unwrap()));
}

#[test]
fn late_envelopes_count_if_others_refer_to_them() {
    let mut ana = new_workspace();
    let mut fay = join(&mut ana, "Fay", 2, JoinAs::NewMember);
    let mut gus = join(&mut ana, "Gus", 3, JoinAs::NewMember);
    let people: Vec<MemberId> = [&mut fay, &mut gus].map(member_id).into();
    let id = open_review(&mut ana, Secrecy::Open, &people);
    for member in &people {
        set_role(&mut ana, *member, Role::Facilitator);
    }
    sync(&mut ana, &mut fay);
    sync(&mut ana, &mut gus);
    // Fay writes, and Gus, who knows that, overwrites it. Ana knows neither, and removes Fay or
    // changes her role.
    for removal_or_demotion in
        [Edit::Remove(people[0]), Edit::SetRole { member: people[0], role: Role::Observer }]
    {
        let [mut ana, mut fay, mut gus] = [&mut ana, &mut fay, &mut gus].map(copy);
        agree(&mut fay, id, "first");
        agree(&mut fay, id, "second");
        send_records(&mut fay, &mut gus);
        agree(&mut gus, id, "third");
        agree(&mut fay, id, "unseen");
        ana.commit_edit(removal_or_demotion, NOW).unwrap();
        sync(&mut ana, &mut gus);
        assert_eq!(agreed_reasons(&mut ana), ["third"]);
        sync(&mut ana, &mut fay);
        sync(&mut ana, &mut gus);
        for it in [&mut ana, &mut gus] {
            assert_eq!(agreed_reasons(it), ["third"]);
            let warnings = it.snapshot().warnings;
            let by = Some("Fay".to_owned());
            let title = Some("Security".to_owned());
            let dropped =
                Warning::ChangesExpired { changes: 1, by: by.clone(), title: title.clone() };
            for expected in [Warning::ExpiredChangesAccepted { changes: 2, by, title }, dropped] {
                assert!(warnings.contains(&expected), "{warnings:?}");
            }
        }
        // Rebuilding the state from the log gives the same result.
        let shown = ana.snapshot();
        ana.rebuild_state().unwrap();
        assert_eq!(ana.snapshot(), shown);
    }
}

#[test]
fn answers_that_the_remover_lacked_count_when_an_owner_accepts_them() {
    let mut ana = new_workspace();
    let mut fay = join(&mut ana, "Fay", 2, JoinAs::NewMember);
    let mut ben = join(&mut ana, "Ben", 3, JoinAs::NewMember);
    let mut phone = join(&mut ben, "Ben", 4, JoinAs::OwnDevice);
    let [fay_id, ben_id] = [&mut fay, &mut ben].map(member_id);
    set_role(&mut ana, fay_id, Role::Facilitator);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    for it in [&mut ben, &mut fay, &mut phone] {
        sync(&mut ana, it);
    }
    answer_all(&mut ben, id, 2);
    ben.commit_edit(Edit::Submit(id), NOW).unwrap();
    sync(&mut ben, &mut fay);
    let expected = only_review(&fay.snapshot()).lanes[&ben_id].clone();
    assert!(!expected.answers.is_empty());

    // Ana removes Ben, or his phone revokes his laptop. Neither has received the laptop's answers.
    let laptop = ben.identity().device_id();
    for is_by_owner in [true, false] {
        let [mut ana, mut fay, mut ben, mut phone] =
            [&mut ana, &mut fay, &mut ben, &mut phone].map(copy);
        let (remover, removal) = if is_by_owner {
            (&mut ana, Edit::Remove(ben_id))
        } else {
            (&mut phone, Edit::RevokeDevice(laptop))
        };
        remover.commit_edit(removal, NOW).unwrap();
        sync(remover, &mut fay);
        sync(&mut ana, &mut fay);
        assert_eq!(answers(&mut ana, ben_id), 0);
        assert_eq!(refusal(fay.commit_edit(accept(ben_id), NOW)), RejectReason::NotOwner.into());
        ana.commit_edit(accept(ben_id), NOW).unwrap();
        // What comes later doesn't count.
        answer_all(&mut ben, id, 3);
        send_records(&mut ben, &mut ana);
        sync(&mut ana, &mut fay);
        for it in [&mut ana, &mut fay] {
            let lane = only_review(&it.snapshot()).lanes[&ben_id].clone();
            assert_eq!(
                (lane.answers, lane.submitted),
                (expected.answers.clone(), expected.submitted.clone())
            );
            assert_verified(it);
        }
    }
}

#[test]
fn a_review_with_its_decisions_outlasts_an_unsynced_change_of_role() {
    let mut ana = new_workspace();
    let mut fay = join(&mut ana, "Fay", 2, JoinAs::NewMember);
    let mut gil = join(&mut ana, "Gil", 3, JoinAs::NewMember);
    let [fay_id, gil_id] = [&mut fay, &mut gil].map(member_id);
    for (member, replica) in [(fay_id, &mut fay), (gil_id, &mut gil)] {
        set_role(&mut ana, member, Role::Facilitator);
        sync(&mut ana, replica);
    }
    let id = open_review(&mut fay, Secrecy::Open, &[gil_id]);
    agree(&mut fay, id, "as discussed");
    sync(&mut fay, &mut gil);

    // Ana knows nothing of the review.
    set_role(&mut ana, fay_id, Role::Respondent);
    sync(&mut ana, &mut gil);
    ana.commit_edit(accept(fay_id), NOW).unwrap();
    sync(&mut ana, &mut gil);
    sync(&mut ana, &mut fay);
    for it in [&mut ana, &mut gil, &mut fay] {
        assert_eq!(agreed_reasons(it), ["as discussed"]);
        assert_eq!(it.control().members[&fay_id].role, Role::Respondent);
        assert_verified(it);
    }
}

#[test]
fn envelopes_that_arrive_together_with_the_removal_do_not_count() {
    let mut ana = new_workspace();
    let mut fay = join(&mut ana, "Fay", 2, JoinAs::NewMember);
    let mut ben = join(&mut ana, "Ben", 3, JoinAs::NewMember);
    let [fay_id, ben_id] = [&mut fay, &mut ben].map(member_id);
    set_role(&mut ana, fay_id, Role::Facilitator);
    let id = open_review(&mut ana, Secrecy::Open, &[ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut fay);
    let expected = only_review(&ana.snapshot()).lanes[&ben_id].answers.clone();

    ana.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    answer_all(&mut ben, id, 3);
    send_records(&mut ben, &mut ana);
    // Ana passes Ben's late answers on to Fay, together with the removal.
    sync(&mut ana, &mut fay);
    for it in [&mut ana, &mut fay] {
        assert_eq!(only_review(&it.snapshot()).lanes[&ben_id].answers, expected);
    }
}

fn accept(member: MemberId) -> Edit {
    Edit::DecideWork { member, decision: WorkDecision::Accept }
}

/// Returns the owners Ana and Ben, and the facilitator Fay, with an open review.
fn two_owners() -> (Replica, Replica, Replica, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut fay = join(&mut ana, "Fay", 3, JoinAs::NewMember);
    set_role(&mut ana, member_id(&mut ben), Role::Owner);
    set_role(&mut ana, member_id(&mut fay), Role::Facilitator);
    let review = open_review(&mut ana, Secrecy::Open, &[]);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut fay);
    (ana, ben, fay, review)
}

#[test]
fn an_acceptance_neither_gives_rights_nor_erases() {
    let (mut ana, mut ben, mut fay, review) = two_owners();
    ben.commit_edit(Edit::Remove(member_id(&mut ana)), NOW).unwrap();
    let before = ben.snapshot();
    let device = ana.identity().device_id();
    drop(join(&mut ana, "Friend", 4, JoinAs::NewMember));
    ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
    ana.commit_edit(erasure::erase_notes(review), NOW).unwrap();
    sync(&mut ana, &mut fay);
    ana.commit_edit(Edit::Remove(member_id(&mut fay)), NOW).unwrap();
    send_records(&mut ana, &mut ben);
    send_records(&mut fay, &mut ben);
    let envelopes =
        ben.control().log.iter().filter(|it| it.reject_reason.is_some()).map(|it| it.op).collect();
    ben.commit_op(ControlOp::DecideWork { device, envelopes, decision: WorkDecision::Accept }, NOW)
        .unwrap();
    let after = ben.snapshot();
    assert_eq!(only_review(&after).state, ReviewState::Closed);
    assert_eq!((after.erasure_count(), after.members), (0, before.members));
}

#[test]
fn a_former_owner_can_not_get_the_new_key_by_naming_it() {
    let (mut ana, mut ben, mut fay, _) = two_owners();
    ben.commit_edit(Edit::Remove(member_id(&mut ana)), NOW).unwrap();
    ana.commit_edit(Edit::Remove(member_id(&mut ben)), NOW).unwrap();
    let key = control_key(&ben);
    ana.commit_op(ControlOp::ChangeKey { key, rights: ana.control().rights(), group: None }, NOW)
        .unwrap();
    sync(&mut ana, &mut fay);
    sync(&mut ben, &mut fay);
    sync(&mut ana, &mut fay);
    assert_eq!([&ana, &fay].map(|it| it.state.keys.keyring.contains(&key)), [false, true]);
}

#[test]
fn a_newcomer_and_a_restore_follow_the_side_that_knows_them() {
    let (mut ana, mut ben, mut fay, review) = two_owners();
    let ben_id = member_id(&mut ben);
    ben.commit_edit(Edit::Remove(member_id(&mut ana)), NOW).unwrap();
    let code = RecoverySecret::parse(&ben.take_new_recovery_code().unwrap()).unwrap();
    ana.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    send_records(&mut ana, &mut ben);
    let dag = join(&mut ben, "Dag", 4, JoinAs::NewMember);
    let mut restored =
        Replica::open(ben.workspace(), Identity::from_seed([9; 32]), copy(&mut ben).close())
            .unwrap();
    restored.set_local_value(crate::replica::receive::sides::APPLIED_HEADS, &[]).unwrap();
    restored.enter_recovery_code(&code).unwrap();
    for it in [&dag, &restored] {
        assert!(
            it.control().is_owner(ben_id)
                && it.control().dispute.is_some()
                && !it.control().is_undecided()
        );
    }
    // Fay is a member on both sides, and gets them together.
    send_records(&mut ben, &mut fay);
    assert!(!fay.write_due_operations(NOW).unwrap());
    assert_eq!(refusal(fay.commit_edit(Edit::Reveal(review), NOW)), Refusal::Undecided);
}

/// Returns a copy of a replica with the same identity and log.
fn copy(replica: &mut Replica) -> Replica {
    let mut store = SqliteStore::in_memory().unwrap();
    let records = all_records(replica);
    let verified = records.iter().map(|it| {
        crate::format::envelope::SealedEnvelope::parse(it)
            .unwrap()
            .verify(replica.workspace())
            .unwrap()
    });
    store.append_envelopes(&verified.collect::<Vec<_>>()).unwrap();
    Replica::open(replica.workspace(), replica.identity().clone(), Box::new(store)).unwrap()
}

#[test]
fn a_member_who_lost_every_device_recovers_their_identity() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Open, &[ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 2);
    sync(&mut ana, &mut ben);
    let answer_count = answers(&mut ana, ben_id);
    ana.commit_edit(Edit::RevokeDevice(ben.identity().device_id()), NOW).unwrap();

    let ticket = invite_device(&mut ana, ben_id, Role::Observer, 1_000);
    let identity = Identity::from_seed([8; 32]);
    let answer =
        ana.answer_join_request(&join_request(&ticket, &identity, "whoever"), NOW).unwrap();
    assert!(matches!(answer, JoinAnswer::Waiting { .. }), "{answer:?}");
    ana.commit_edit(Edit::Accept(identity.device_id()), NOW).unwrap();
    let mut again = open_empty(ana.workspace(), identity);
    sync(&mut ana, &mut again);
    assert_eq!(again.snapshot().me, Some(ben_id));
    assert_eq!(again.snapshot().my_role(), Some(Role::Respondent));
    assert_eq!(answers(&mut again, ben_id), answer_count);
    answer_all(&mut again, id, 3);
    sync(&mut ana, &mut again);
    assert!(
        !only_review(&ana.snapshot()).lanes[&ben_id].answers.values().any(AnswerState::is_conflict)
    );
    // The lost device comes back online, and is no longer admitted.
    send_records(&mut ana, &mut ben);
    assert!(ben.is_device_removed());
    assert_eq!(ben.snapshot().device_exit, Some(DeviceExit::Revoked));
    assert!(matches!(
        ana.answer_join_request(&join_request(&ticket, ben.identity(), "Ben"), NOW),
        Err(WriteError::Refused(_))
    ));
}

#[test]
fn an_owner_can_recover_through_any_member() {
    let identity = Identity::from_seed([1; 32]);
    let founding = WorkspaceFounding::prepare(&identity, "Harbour", "Ana", "laptop", NOW).unwrap();
    let code = RecoverySecret::parse(&founding.recovery).unwrap();
    let mut ana = open_founded(&founding, identity);
    let ana_id = member_id(&mut ana);
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    drop(ana);

    let identity = Identity::from_seed([9; 32]);
    let ask = |code: &RecoverySecret| {
        let card = identity.device_card("new laptop");
        JoinRequest::with_code(founding.workspace, code, ana_id, card, identity.signer())
    };
    let other = RecoverySecret::from_bytes([7; 16]);
    assert!(matches!(ben.answer_join_request(&ask(&other), NOW), Err(WriteError::Refused(_))));
    let mut forged = ask(&code);
    forged.proof = ask(&other).proof;
    assert!(matches!(ben.answer_join_request(&forged, NOW), Err(WriteError::Refused(_))));
    let preview = JoinRequest { is_preview: true, ..ask(&code) };
    assert!(matches!(ben.answer_join_request(&preview, NOW), Err(WriteError::Refused(_))));
    assert!(matches!(ben.answer_join_request(&ask(&code), NOW), Ok(JoinAnswer::Admitted { .. })));
    let mut back = open_empty(founding.workspace, identity.clone());
    sync(&mut ben, &mut back);
    assert_eq!(back.snapshot().me, Some(ana_id));
    assert_eq!(back.snapshot().my_role(), Some(Role::Owner));
    assert_eq!(back.snapshot().warnings, []);
    let lost = Identity::from_seed([1; 32]).device_id();
    back.commit_edit(Edit::RevokeDevice(lost), NOW).unwrap();
    assert!(!devices(&mut back).contains(&lost));

    // A member's device can use the recovery code too.
    assert_eq!(refusal(ben.recover_ownership(&other, NOW)), Refusal::OtherCode);
    ben.recover_ownership(&code, NOW).unwrap();
    assert_eq!(ben.snapshot().my_role(), Some(Role::Owner));
}

#[test]
fn a_replaced_recovery_code_opens_nothing_and_the_new_one_does() {
    let identity = Identity::from_seed([1; 32]);
    let founding = WorkspaceFounding::prepare(&identity, "Harbour", "Ana", "laptop", NOW).unwrap();
    let old = RecoverySecret::parse(&founding.recovery).unwrap();
    let mut ana = open_founded(&founding, identity);
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ana_id = member_id(&mut ana);
    assert_eq!(refusal(ben.replace_recovery_code(NOW)), RejectReason::NotOwner.into());
    let new = RecoverySecret::parse(&ana.replace_recovery_code(NOW).unwrap()).unwrap();
    sync(&mut ana, &mut ben);

    let identity = Identity::from_seed([9; 32]);
    let mut ask_to_join = |code: &RecoverySecret| {
        let card = identity.device_card("new laptop");
        let ask = JoinRequest::with_code(founding.workspace, code, ana_id, card, identity.signer());
        ben.answer_join_request(&ask, NOW)
    };
    assert_eq!(refusal(ask_to_join(&old)), Refusal::CodeReplaced);
    assert!(matches!(ask_to_join(&new), Ok(JoinAnswer::Admitted { .. })));
    assert_eq!(refusal(ben.recover_ownership(&old, NOW)), Refusal::CodeReplaced);
    ben.recover_ownership(&new, NOW).unwrap();
    assert_eq!(ben.snapshot().my_role(), Some(Role::Owner));
    // The next start reads the same.
    ben.rebuild_state().unwrap();
    assert_eq!(ben.snapshot().my_role(), Some(Role::Owner));
}

#[test]
fn the_last_owner_can_not_leave_or_be_demoted() {
    let mut ana = new_workspace();
    let ana_id = member_id(&mut ana);
    let device = ana.identity().device_id();
    for edit in [
        Edit::Remove(ana_id),
        Edit::RevokeDevice(device),
        Edit::SetRole { member: ana_id, role: Role::Facilitator },
    ] {
        assert_eq!(refusal(ana.commit_edit(edit, NOW)), Refusal::LastOwner);
    }
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    assert!(ben.commit_edit(Edit::Remove(ana_id), NOW).is_err());
    set_role(&mut ana, ben_id, Role::Owner);
    ana.commit_edit(Edit::Remove(ana_id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    assert_eq!(ana.snapshot().device_exit, Some(DeviceExit::Left));
    assert_eq!(ana.snapshot().warnings, []);
    assert!(!ana.state.keys.keyring.contains(&control_key(&ben)));
}

#[test]
fn later_envelopes_of_a_removed_device_are_ignored_whatever_position_they_claim() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Open, &[ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 1);
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    let before = ana.snapshot();
    // Ben doesn't know of the removal, or ignores it. He answers, submits, and invites a friend.
    answer_all(&mut ben, id, 3);
    ben.commit_edit(Edit::Submit(id), NOW).unwrap();
    let ticket = invite(&mut ben, "Ben", JoinAs::OwnDevice, 5);
    let friend = Identity::from_seed([5; 32]);
    drop(ben.answer_join_request(&join_request(&ticket, &friend, "Friend"), NOW));
    ben.commit_op(ControlOp::Reveal { review: id, lanes: Vec::new() }, NOW).unwrap_err();
    send_records(&mut ben, &mut ana);
    let after = ana.snapshot();
    assert_eq!(after.members, before.members);
    assert_eq!(after.reviews, before.reviews);
    assert_eq!(after.assessments, before.assessments);
    assert!(after.warnings.len() > 2, "{:?}", after.warnings);
    assert!(!devices(&mut ana).contains(&friend.device_id()));
    assert_verified(&mut ana);
}

#[test]
fn a_member_who_left_reads_no_later_content() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let leaver = member_id(&mut ben);
    let review = open_review(&mut ana, Secrecy::Blind, &[leaver]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, review, 2);
    let review = *ana.snapshot().reviews.keys().next().unwrap();
    ben.commit_edit(Edit::Remove(leaver), NOW).unwrap();
    send_records(&mut ben, &mut ana);
    ana.write_due_operations(NOW).unwrap();
    comment(&mut ana, review, "only for those who stayed");
    send_records(&mut ana, &mut ben);
    ben.write_due_operations(NOW).unwrap();
    send_records(&mut ben, &mut ana);
    ana.write_due_operations(NOW).unwrap();
    send_records(&mut ana, &mut ben);
    assert_eq!(comments(&ana), ["only for those who stayed"]);
    assert!(comments(&ben).is_empty(), "{:?}", comments(&ben));
}

/// Ana hasn't synced. Her change voids Ben's lane key, the admission of his phone, or that of Xia.
#[test]
fn a_signed_result_stays_whatever_becomes_of_those_who_answered() {
    for case in 0..3 {
        let mut ana = new_workspace();
        let [mut fay, mut gus, mut ben] = [("Fay", 2), ("Gus", 3), ("Ben", 4)]
            .map(|(name, seed)| join(&mut ana, name, seed, JoinAs::NewMember));
        let [fay_id, gus_id, ben_id] = [&mut fay, &mut gus, &mut ben].map(member_id);
        set_role(&mut ana, fay_id, Role::Facilitator);
        set_role(&mut ana, gus_id, Role::Facilitator);
        let review = open_review(&mut ana, Secrecy::Blind, &[]);
        for it in [&mut fay, &mut gus, &mut ben] {
            send_records(&mut ana, it);
        }
        let (change, mut respondent) = match case {
            0 => (Edit::SetRole { member: ben_id, role: Role::Observer }, ben),
            1 => (Edit::Remove(ben_id), join(&mut ben, "Ben", 5, JoinAs::OwnDevice)),
            _ => (Edit::Remove(fay_id), join(&mut fay, "Xia", 5, JoinAs::NewMember)),
        };
        ana.commit_edit(change, NOW).unwrap();
        answer_all(&mut respondent, review, 1);
        respondent.commit_edit(Edit::Submit(review), NOW).unwrap();
        send_records(&mut respondent, &mut gus);
        answer_all(&mut gus, review, 3);
        gus.commit_edit(Edit::CloseReview(review), NOW).unwrap();
        let signed = gus.snapshot();
        sync(&mut ana, &mut gus);
        for shown in [ana.snapshot(), gus.snapshot()] {
            assert_eq!(only_review(&shown).fingerprint, only_review(&signed).fingerprint, "{case}");
            assert!(shown.sign_offs[&review].signatures[0].is_valid(), "{case}");
        }
        assert_eq!(devices(&mut ana).contains(&respondent.identity().device_id()), case == 0);
    }
}
