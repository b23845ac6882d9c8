//! Tests of keys after removals, changes of role and forks: who receives which key, and invalid
//! keys.

use super::*;
use crate::format::envelope::EnvelopeKind;
use muster_base::ids::StreamId;
use muster_model::control::op::{ControlBody, RenameTarget};

#[test]
fn concurrent_removals_by_two_owners_end_with_a_key_that_no_removed_member_has() {
    let mut ana = new_workspace();
    let mut bo = join(&mut ana, "Bo", 2, JoinAs::NewMember);
    let mut x = join(&mut ana, "X", 3, JoinAs::NewMember);
    let mut y = join(&mut ana, "Y", 4, JoinAs::NewMember);
    let bo_id = member_id(&mut bo);
    let x_id = member_id(&mut x);
    let y_id = member_id(&mut y);
    set_role(&mut ana, bo_id, Role::Owner);
    sync(&mut ana, &mut bo);
    ana.commit_edit(Edit::Remove(x_id), NOW).unwrap();
    bo.commit_edit(Edit::Remove(y_id), NOW).unwrap();
    for it in [&mut x, &mut y] {
        send_records(&mut ana, it);
        send_records(&mut bo, it);
    }
    sync(&mut ana, &mut bo);
    for it in [&mut x, &mut y] {
        send_records(&mut ana, it);
        assert!(it.is_device_removed());
        assert!(!it.state.keys.keyring.contains(&control_key(&ana)));
    }
    assert_eq!(control_key(&ana), control_key(&bo));
    // No further keys are created.
    let count = all_records(&mut ana).len();
    sync(&mut ana, &mut bo);
    assert_eq!(all_records(&mut ana).len(), count);
    // A new member can read what both wrote with keys that aren't current any more.
    let mut dora = join(&mut bo, "Dora", 5, JoinAs::NewMember);
    assert_eq!(dora.sealed_count(), 0);
    sync(&mut ana, &mut bo);
    assert_eq!(dora.snapshot().events, bo.snapshot().events);
}

#[test]
fn a_late_removal_by_a_removed_owner_is_reported_and_can_be_repeated() {
    let mut ana = new_workspace();
    let [mut bo, mut cleo, mut x, mut y] = [("Bo", 2), ("Cleo", 3), ("X", 4), ("Y", 5)]
        .map(|(name, seed)| join(&mut ana, name, seed, JoinAs::NewMember));
    let [bo_id, cleo_id, x_id, y_id] = [&mut bo, &mut cleo, &mut x, &mut y].map(member_id);
    set_role(&mut ana, bo_id, Role::Owner);
    set_role(&mut ana, cleo_id, Role::Facilitator);
    sync(&mut ana, &mut bo);
    bo.commit_edit(Edit::Remove(x_id), NOW).unwrap();
    sync(&mut bo, &mut cleo);

    // Ana removes Bo before she receives his removal of X. So that is void, and X gets her next
    // key.
    ana.commit_edit(Edit::Remove(bo_id), NOW).unwrap();
    send_records(&mut bo, &mut ana);
    ana.commit_edit(Edit::Remove(y_id), NOW).unwrap();
    send_records(&mut ana, &mut x);
    assert!(!x.is_device_removed());

    let is_void = |it: &Warning| matches!(it, Warning::NoEffect { .. });
    assert!(ana.snapshot().warnings.iter().any(is_void));
    ana.commit_edit(Edit::Remove(x_id), NOW).unwrap();
    sync(&mut ana, &mut cleo);
    send_records(&mut ana, &mut x);
    assert!(x.is_device_removed());
    assert!(!x.state.keys.keyring.contains(&control_key(&ana)));
    assert_eq!(control_key(&ana), control_key(&cleo));
    assert!(!ana.write_due_operations(NOW).unwrap());
}

#[test]
fn a_member_who_joins_during_a_key_change_receives_the_new_key() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut x = join(&mut ana, "X", 3, JoinAs::NewMember);
    ana.commit_edit(Edit::SetRole { member: member_id(&mut ben), role: Role::Facilitator }, NOW)
        .unwrap();
    sync(&mut ana, &mut ben);
    let ticket = invite(&mut ben, "Dora", JoinAs::NewMember, 4);
    let x_id = member_id(&mut x);
    // Ana removes X and creates a key. Ben doesn't know that yet, and admits Dora with the old one.
    ana.commit_edit(Edit::Remove(x_id), NOW).unwrap();
    let identity = Identity::from_seed([4; 32]);
    let answer = ben.answer_join_request(&join_request(&ticket, &identity, "Dora"), NOW).unwrap();
    assert!(matches!(answer, JoinAnswer::Admitted { .. }), "{answer:?}");
    let mut dora = open_empty(ticket.workspace, identity);
    sync(&mut ben, &mut dora);
    assert_ne!(control_key(&dora), control_key(&ana));
    sync(&mut ben, &mut ana);
    sync(&mut ben, &mut dora);
    assert_eq!(control_key(&dora), control_key(&ana));
    assert_eq!(dora.snapshot().events, ana.snapshot().events);
    send_records(&mut ana, &mut x);
    assert!(!x.state.keys.keyring.contains(&control_key(&ana)));
}

/// Seals `key` to the device of `replica`.
fn wrap_key_for(key: &ContentKey, replica: &Replica) -> WrappedKey {
    let card = replica.identity().device_card("x");
    WrappedKey { device: card.device, sealed: keys::wrap_key(key, &card.recipient).unwrap() }
}

/// Ben creates a key and sends it to Ana, and random bytes to Cleo.
fn send_invalid_key(ana: &mut Replica, ben: &mut Replica, cleo: &Replica) -> KeyId {
    let shared = SharedKeys::derive(ContentKey::from_bytes([77; 32]), ben.identity().device_id());
    let key = shared.control.clone();
    let op = shared.to_op(Role::Facilitator, ben.control().rights());
    let group = (shared.group.id(), wrap_key_for(&shared.group, ana));
    let good = wrap_key_for(&key, ana);
    let invalid_wrap = WrappedKey { device: cleo.identity().device_id(), sealed: vec![9; 200] };
    let id = ben.state.keys.keyring.insert(key);
    let keys =
        KeysPayload { wraps: vec![(id, good), (id, invalid_wrap), group], links: Vec::new() };
    ben.in_transaction(|it| {
        it.write_keys(&keys)?;
        it.write_op_under(&any_key(it, id), op, NOW)
    })
    .unwrap();
    id
}

#[test]
fn an_invalid_key_is_reported_once_and_received_from_another_member() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let cleo_id = member_id(&mut cleo);
    let id = open_review(&mut ana, Secrecy::Open, &[ben_id, cleo_id]);
    set_role(&mut ana, ben_id, Role::Facilitator);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    let key = send_invalid_key(&mut ana, &mut ben, &cleo);
    send_records(&mut ben, &mut ana);
    comment(&mut ana, id, "under the new key");
    send_records(&mut ana, &mut cleo);
    assert_eq!(control_key(&ana), key);
    assert_eq!(comments(&cleo), Vec::<String>::new());
    let unusable = Warning::UnusableKey { key, from: vec![ben.identity().device_id()] };
    assert!(cleo.snapshot().warnings.contains(&unusable), "{:?}", cleo.snapshot().warnings);

    // Ana assumes that Cleo has the key until Cleo complains.
    while ana.write_due_operations(NOW).unwrap() {}
    send_records(&mut ana, &mut cleo);
    assert!(!cleo.state.keys.keyring.contains(&key));
    assert!(cleo.write_due_operations(NOW).unwrap());
    assert!(!cleo.write_due_operations(NOW).unwrap(), "once is enough");
    sync(&mut cleo, &mut ana);
    assert_eq!(control_key(&cleo), key);
    assert_eq!(comments(&cleo), ["under the new key"]);
    assert!(!cleo.snapshot().warnings.contains(&unusable));
    assert!(
        !ana.write_due_operations(NOW).unwrap() && !cleo.write_due_operations(NOW).unwrap(),
        "and then it is over"
    );
    assert_eq!(cleo.snapshot().events, ana.snapshot().events);
    assert_verified(&mut cleo);
}

#[test]
fn invalid_keys_are_reported_only_a_few_times() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let victim = ana.identity().device_id();
    let wraps = (0..40)
        .map(|n| (KeyId::from_bytes([n; 32]), WrappedKey { device: victim, sealed: vec![n; 90] }));
    let keys = KeysPayload { wraps: wraps.collect(), links: Vec::new() };
    ben.in_transaction(|it| it.write_keys(&keys)).unwrap();
    send_records(&mut ben, &mut ana);
    let before = ana.own_envelopes();
    while ana.write_due_operations(NOW).unwrap() {}
    assert_eq!(ana.own_envelopes() - before, 8);
}

#[test]
fn an_invalid_key_link_does_not_hide_older_content() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let x = member_id(&mut join(&mut ana, "X", 3, JoinAs::NewMember));
    let old = control_key(&ana);
    ana.commit_edit(Edit::Remove(x), NOW).unwrap();
    sync(&mut ana, &mut ben);
    // A malicious owner claims that the old key can be derived from the new one.
    let new = control_key(&ana);
    ana.state
        .keys
        .links
        .insert(new, vec![KeyRotationLink { newer: new, older: old, sealed: vec![1; 72] }]);
    ana.state.keys.passed_on_at = None;
    assert!(ana.write_due_operations(NOW).unwrap(), "the old key is linked again");
    let mut dora = join(&mut ana, "Dora", 4, JoinAs::NewMember);
    assert!(dora.state.keys.keyring.contains(&old));
    assert_eq!(dora.snapshot().events, ana.snapshot().events);
}

#[test]
fn an_invalid_copy_of_a_lane_key_does_not_lock_out_its_readers() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let mut mallory = join(&mut ana, "Mallory", 4, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let cleo_id = member_id(&mut cleo);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 2);
    sync(&mut ana, &mut ben);
    send_records(&mut ana, &mut mallory);
    let key = mallory.control().lane_keys(id, ben_id)[0];
    let wraps =
        vec![(key, WrappedKey { device: cleo.identity().device_id(), sealed: vec![9; 200] })];
    mallory.write_keys(&KeysPayload { wraps, links: Vec::new() }).unwrap();
    send_records(&mut mallory, &mut ana);
    set_role(&mut ana, cleo_id, Role::Facilitator);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    assert!(answers(&mut cleo, ben_id) > 0);
    assert!(!ben.write_due_operations(NOW).unwrap());
}

#[test]
fn a_later_facilitator_can_read_blind_answers_while_the_author_is_offline() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let member = ben.snapshot().me.unwrap();
    let review = open_review(&mut ana, Secrecy::Blind, &[member]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, review, 2);
    sync(&mut ana, &mut ben);

    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let edit = Edit::SetRole { member: cleo.snapshot().me.unwrap(), role: Role::Facilitator };
    ana.commit_edit(edit, NOW).unwrap();
    sync(&mut ana, &mut cleo);
    let access = only_review(&cleo.snapshot()).lanes[&member].access;
    assert_eq!(access, LaneAccess::Readable);
    // Nothing is left to pass on.
    assert!(!ana.write_due_operations(NOW).unwrap() && !cleo.write_due_operations(NOW).unwrap());
}

#[test]
fn a_later_facilitator_can_reveal_answers_of_a_removed_member() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let cleo_id = member_id(&mut cleo);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 2);
    ben.commit_edit(Edit::Submit(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    // Cleo is a facilitator now, and Ben can't send her his key any more.
    set_role(&mut ana, cleo_id, Role::Facilitator);
    sync(&mut ana, &mut cleo);
    cleo.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut cleo);
    assert!(answers(&mut cleo, ben_id) > 0);
    let result = |it: &mut Replica| only_review(&it.snapshot()).fingerprint.clone();
    assert_eq!(result(&mut ana), result(&mut cleo));
    assert!(
        !ana.write_due_operations(NOW).unwrap() && !cleo.write_due_operations(NOW).unwrap(),
        "once is enough"
    );
}

#[test]
fn a_superseded_key_still_decrypts_what_was_written_with_it() {
    let mut ana = new_workspace();
    let mut bo = join(&mut ana, "Bo", 2, JoinAs::NewMember);
    let mut ben = join(&mut ana, "Ben", 3, JoinAs::NewMember);
    let mut x = join(&mut ana, "X", 4, JoinAs::NewMember);
    let bo_id = member_id(&mut bo);
    let x_id = member_id(&mut x);
    let id = open_review(&mut ana, Secrecy::Open, &[]);
    set_role(&mut ana, bo_id, Role::Owner);
    sync(&mut ana, &mut bo);
    sync(&mut ana, &mut ben);
    // Bo removes X, and with the new key Ben comments; but Ana has removed Bo meanwhile.
    bo.commit_edit(Edit::Remove(x_id), NOW).unwrap();
    sync(&mut bo, &mut ben);
    comment(&mut ben, id, "under Bo's key");
    ana.commit_edit(Edit::Remove(bo_id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    assert!(!ana.control().members[&x_id].devices.is_empty(), "Bo's removal was void");
    assert_eq!(comments(&ana), ["under Bo's key"]);
    let dora = join(&mut ana, "Dora", 5, JoinAs::NewMember);
    assert_eq!(comments(&dora), ["under Bo's key"]);
    // The removal of X had no effect, so X can read everything again.
    sync(&mut ana, &mut x);
    assert_eq!(comments(&x), ["under Bo's key"]);
    assert_eq!(x.snapshot().events, ana.snapshot().events);
}

#[test]
fn an_early_key_is_not_sealed_under_a_key_known_to_removed_members() {
    // Facilitators distribute more keys than respondents.
    for role in [Role::Respondent, Role::Facilitator] {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let mut x = join(&mut ana, "X", 3, JoinAs::NewMember);
        let id = open_review(&mut ana, Secrecy::Open, &[]);
        let ben_id = member_id(&mut ben);
        let x_id = member_id(&mut x);
        let device = x.identity().device_id();
        set_role(&mut ana, ben_id, role);
        sync(&mut ana, &mut ben);
        send_records(&mut ana, &mut x);
        x.commit_edit(Edit::Remove(x_id), NOW).unwrap();
        send_records(&mut x, &mut ana);
        assert!(ana.write_due_operations(NOW).unwrap(), "a key that X does not know");
        let new = control_key(&ana);
        // Ben gets everything that Ana wrote and nothing of X. He has the new key, but the
        // operation that makes it current waits for its parents, which X wrote.
        let author_of = |it: &Vec<u8>| {
            crate::format::envelope::SealedEnvelope::parse(it).unwrap().header().author
        };
        let mut by_others = all_records(&mut ana);
        by_others.retain(|it| author_of(it) != device);
        for result in ben.accept_records(&by_others).unwrap() {
            result.unwrap();
        }
        assert!(ben.state.keys.keyring.contains(&new) && control_key(&ben) != new);
        while ben.write_due_operations(NOW).unwrap() {}
        send_records(&mut ben, &mut x);
        assert!(!x.state.keys.keyring.contains(&new), "{role:?}");

        comment(&mut ana, id, "without X");
        sync(&mut ana, &mut ben);
        send_records(&mut ben, &mut x);
        assert_eq!(comments(&ben), ["without X"]);
        assert!(comments(&x).is_empty() && !x.state.keys.keyring.contains(&new));
    }
}

#[test]
fn envelopes_sealed_with_an_undeclared_key_are_ignored() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut mallory = join(&mut ana, "Mallory", 3, JoinAs::NewMember);
    let mallory_id = member_id(&mut mallory);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Open, &[mallory_id]);
    set_role(&mut ana, mallory_id, Role::Facilitator);
    set_role(&mut ana, ben_id, Role::Owner);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut mallory);
    // Mallory creates a key, sends it to Ben alone, and writes a facilitator's operation with it.
    let key = ContentKey::from_bytes([66; 32]);
    let wrap = wrap_key_for(&key, &ben);
    let undeclared_key = mallory.state.keys.keyring.insert(key);
    let payload = KeysPayload { wraps: vec![(undeclared_key, wrap)], links: Vec::new() };
    let reveal = ControlOp::Reveal { review: id, lanes: Vec::new() };
    mallory
        .in_transaction(|it| {
            it.write_keys(&payload)?;
            it.write_op_under(&any_key(it, undeclared_key), reveal, NOW)
        })
        .unwrap();
    send_records(&mut mallory, &mut ben);
    assert!(ben.state.keys.keyring.contains(&undeclared_key));
    assert_eq!(only_review(&ben.snapshot()).state, ReviewState::Open, "Ana could not read it");
    // Ben's operations don't build on it, so that no other member waits for an operation that they
    // can't read.
    let rename = Edit::Rename { of: RenameTarget::Member(ben_id), to: "Benno".to_owned() };
    ben.commit_edit(rename, NOW).unwrap();
    sync(&mut ana, &mut ben);
    assert_eq!(ben.snapshot().events, ana.snapshot().events);
    assert_eq!(ana.snapshot().members[&ben_id].name, "Benno");
    assert!(!ana.state.keys.keyring.contains(&undeclared_key));
}

#[test]
fn answers_concurrent_with_a_demotion_are_readable_after_it_is_undone() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    set_role(&mut ana, ben_id, Role::Observer);
    answer_all(&mut ben, id, 2);
    send_records(&mut ana, &mut ben);
    assert_eq!(answers(&mut ben, ben_id), 0, "an observer does not answer");
    set_role(&mut ana, ben_id, Role::Respondent);
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    let answer_count = answers(&mut ben, ben_id);
    assert!(answer_count > 0);
    for it in [&mut ana, &mut cleo] {
        assert_eq!(answers(it, ben_id), answer_count);
    }
    let result = |it: &mut Replica| only_review(&it.snapshot()).fingerprint.clone();
    assert_eq!(result(&mut ana), result(&mut ben));
    assert!(
        !ana.write_due_operations(NOW).unwrap() && !ben.write_due_operations(NOW).unwrap(),
        "once is enough"
    );
}

#[test]
fn answers_on_a_second_device_count_although_the_first_was_revoked() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    sync(&mut ana, &mut ben);
    let mut phone = join(&mut ben, "Ben", 4, JoinAs::OwnDevice);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    // Both devices answer. Then they learn that the first one had been revoked before.
    let laptop = ben.identity().device_id();
    ana.commit_edit(Edit::RevokeDevice(laptop), NOW).unwrap();
    let cleo_id = member_id(&mut cleo);
    set_role(&mut ana, cleo_id, Role::Facilitator);
    answer_all(&mut ben, id, 1);
    sync(&mut ben, &mut phone);
    answer_all(&mut phone, id, 2);
    sync(&mut ana, &mut cleo);
    sync(&mut ana, &mut phone);
    sync(&mut cleo, &mut phone);
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut phone);
    sync(&mut ana, &mut cleo);
    let answer_count = answers(&mut phone, ben_id);
    assert!(answer_count > 0, "Ben can read his own answers");
    for it in [&mut ana, &mut cleo] {
        assert_eq!(answers(it, ben_id), answer_count);
    }
    let fingerprint = |it: &mut Replica| only_review(&it.snapshot()).fingerprint.clone();
    assert_eq!(fingerprint(&mut ana), fingerprint(&mut phone));
    assert_eq!(fingerprint(&mut ana), fingerprint(&mut cleo));
    phone.rebuild_state().unwrap();
    assert_eq!(answers(&mut phone, ben_id), answer_count);
}

#[test]
fn an_answer_concurrent_with_closing_is_late_on_every_device() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = member_id(&mut ben);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id]);
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::CloseReview(id), NOW).unwrap();
    answer_all(&mut ben, id, 2);
    sync(&mut ana, &mut ben);
    for it in [&mut ana, &mut ben] {
        let lane = only_review(&it.snapshot()).lanes[&ben_id].clone();
        assert!(lane.counted.is_empty() && !lane.late.is_empty());
        assert_eq!(lane.late.len(), lane.answers.len());
    }
    let shown = ben.snapshot();
    ben.rebuild_state().unwrap();
    assert_eq!(ben.snapshot(), shown);
}

#[test]
fn answers_revealed_without_permission_are_sealed_again() {
    let mut ana = new_workspace();
    let mut fay = join(&mut ana, "Fay", 2, JoinAs::NewMember);
    let mut ben = join(&mut ana, "Ben", 3, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 4, JoinAs::NewMember);
    let fay_id = member_id(&mut fay);
    let ben_id = member_id(&mut ben);
    let cleo_id = member_id(&mut cleo);
    let id = open_review(&mut ana, Secrecy::Blind, &[ben_id, cleo_id]);
    set_role(&mut ana, fay_id, Role::Facilitator);
    for it in [&mut fay, &mut ben, &mut cleo] {
        sync(&mut ana, it);
    }
    // Fay reveals the review, and Ben's device publishes his key. But Ana had changed Fay's role
    // before.
    set_role(&mut ana, fay_id, Role::Respondent);
    fay.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut fay, &mut ben);
    answer_all(&mut ben, id, 2);
    sync(&mut fay, &mut ben);
    sync(&mut ben, &mut cleo);
    assert!(answers(&mut cleo, ben_id) > 0, "as far as Cleo knows, it is revealed");
    send_records(&mut ana, &mut cleo);
    let shown = cleo.snapshot();
    assert_eq!(only_review(&shown).state, ReviewState::Open);
    assert_eq!(answers(&mut cleo, ben_id), 0);
    cleo.rebuild_state().unwrap();
    assert_eq!(cleo.snapshot().reviews, shown.reviews);
}

#[test]
fn a_respondent_gets_no_key_by_calling_it_their_own() {
    let mut ana = new_workspace();
    let mut mallory = join(&mut ana, "Mallory", 2, JoinAs::NewMember);
    let review = open_review(&mut ana, Secrecy::Blind, &[]);
    let member = member_id(&mut mallory);
    free_text::write(&mut ana, review, free_text::answer(1, "said:note"));
    sync(&mut ana, &mut mallory);
    answer_all(&mut mallory, review, 1);
    let mut wanted: Vec<KeyId> = ana.state.keys.senders.keys().copied().collect();
    wanted.retain(|it| *it != control_key(&ana));
    for &key in &wanted {
        mallory.commit_op(ControlOp::LaneKey { review, member, key, open: None }, NOW).unwrap();
        for content in [Personal::Notes(member), Personal::Levels(review, member)] {
            let mut claim =
                mallory.wrap_personal_key(content, &ContentKey::from_bytes([7; 32]), NOW).unwrap();
            claim.label.key = key;
            claim.wraps = Vec::new();
            mallory.write_personal_key(&claim, NOW).unwrap();
        }
    }
    let gained = |mallory: &Replica| {
        wanted.iter().filter(|it| mallory.state.keys.keyring.contains(it)).count()
    };
    sync(&mut ana, &mut mallory);
    assert_eq!((wanted.len(), gained(&mallory)), (3, 0));
    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    sync(&mut ana, &mut mallory);
    assert_eq!(gained(&mallory), 1, "only the key of Ana's levels is published");
}

/// Fay hides her demotion from Ben, and shows him the new keys in an operation of her own.
#[test]
fn a_former_facilitator_can_not_get_the_new_group_key_by_naming_it() {
    let (mut ana, mut ben, mut fay, _) = two_owners();
    set_role(&mut ana, member_id(&mut fay), Role::Respondent);
    let new = ana.control().current_keys().unwrap().clone();
    let copies = all_records(&mut ana).pop().unwrap();
    fay.accept_records(&[copies]).unwrap();
    let op = ControlOp::ChangeKey {
        key: new.control,
        rights: ana.control().rights(),
        group: new.group.clone(),
    };
    fay.write_op_under(&any_key(&fay, new.control), op, NOW).unwrap();
    sync(&mut fay, &mut ben);
    let group = new.group.unwrap().id;
    assert_eq!([&fay, &ben].map(|it| it.state.keys.keyring.contains(&group)), [false, true]);
}

/// Ben, who hasn't received the removal, would link such a key under the one that Fay has.
#[test]
fn a_key_that_only_claims_to_follow_a_removal_is_retired() {
    let (mut ana, mut ben, mut fay, _) = two_owners();
    fay.commit_edit(Edit::Remove(fay.me().unwrap()), NOW).unwrap();
    let keys = SharedKeys::derive(ContentKey::from_bytes([7; 32]), ana.identity().device_id());
    let op = keys.to_op(Role::Owner, fay.control().rights());
    ben.state.keys.keyring.insert(keys.control.clone());
    ana.write_op_under(&SealingKey::forged(keys.control), op, NOW).unwrap();
    send_records(&mut ana, &mut ben);
    send_records(&mut fay, &mut ben);
    assert_eq!(ben.control().current_key(), None);
}

/// Only Ana can read Mallory's operation. If her next one followed it, Ben would wait for ever.
#[test]
fn a_second_genesis_under_a_private_key_holds_up_no_removal() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut mallory = join(&mut ana, "Mallory", 3, JoinAs::NewMember);
    let member = member_id(&mut mallory);
    let key = ContentKey::from_bytes([66; 32]);
    let copy = KeysPayload { wraps: vec![(key.id(), wrap_key_for(&key, &ana))], links: Vec::new() };
    let op = ControlOp::Genesis {
        workspace: "Other".to_owned(),
        member: "Mallory".to_owned(),
        card: mallory.identity().device_card(""),
        recovery: mallory.identity().device_card(""),
        nonce: [0; 16],
    };
    let body =
        ControlBody { parents: mallory.control().next_parents(), at: NOW, op }.encode().unwrap();
    mallory.write_keys(&copy).unwrap();
    mallory
        .write_envelope(EnvelopeKind::Control, StreamId::CONTROL, &SealingKey::forged(key), &body)
        .unwrap();
    send_records(&mut mallory, &mut ana);
    ana.commit_edit(Edit::Remove(member), NOW).unwrap();
    sync(&mut ana, &mut ben);
    assert!(ben.snapshot().members[&member].removed.is_some());
}
