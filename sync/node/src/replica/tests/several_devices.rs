//! Tests of members who answer on several devices: which of their answers count at the reveal.

use muster_model::{
    control::ReviewAlarm,
    snapshot::{LaneView, conflict::Conflict},
};

use super::*;
use crate::format::keys::identity::RecoverySecret;

/// Writes answers `after_ms` after `NOW`. Each pair in `levels` is the index of a question and the
/// index of its level.
fn answer(replica: &mut Replica, review: ReviewId, after_ms: u64, levels: &[(usize, usize)]) {
    let shipped = framework::shipped_frameworks();
    let framework = shipped.first().unwrap();
    let answers = levels.iter().map(|(index, level)| {
        let question = framework.questions()[*index];
        let option = framework.scale_of(question).unwrap().options[*level].id.clone();
        (question.id.clone(), Some(Answer::new(AnswerValue::Option(option))))
    });
    let edit = Edit::Answer { review, answers: answers.collect() };
    replica.commit_edit(edit, NOW.plus_millis(after_ms)).unwrap();
}

fn lane(replica: &mut Replica, member: MemberId) -> LaneView {
    only_review(&replica.snapshot()).lanes[&member].clone()
}

/// Returns the levels that count, by question. Nothing may be late, missing or reported as a
/// problem.
fn counted_levels(replica: &mut Replica, member: MemberId) -> Vec<usize> {
    let lane = lane(replica, member);
    assert_eq!((&lane.late, lane.alarm), (&[].into(), None));
    assert!(!only_review(&replica.snapshot()).sealed);
    levels(&lane)
}

fn levels(lane: &LaneView) -> Vec<usize> {
    let shipped = framework::shipped_frameworks();
    let framework = shipped.first().unwrap();
    let questions = framework.questions().into_iter();
    let answered = questions.filter_map(|question| {
        let AnswerValue::Option(level) =
            &lane.counted.get(&question.id)?.now.answer.as_ref()?.value
        else {
            panic!("no level")
        };
        framework.scale_of(question)?.options.iter().position(|it| it.id == *level)
    });
    answered.collect()
}

/// Ana runs a review in which Ben answers on a laptop and a phone.
struct TwoDevices {
    ana: Replica,
    laptop: Replica,
    phone: Replica,
    ben: MemberId,
    review: ReviewId,
}

impl TwoDevices {
    fn new(secrecy: Secrecy) -> Self {
        let mut ana = new_workspace();
        let mut laptop = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let mut phone = join(&mut laptop, "Ben", 3, JoinAs::OwnDevice);
        let ben = laptop.snapshot().me.unwrap();
        sync(&mut ana, &mut laptop);
        let review = open_review(&mut ana, secrecy, &[ben]);
        sync(&mut ana, &mut laptop);
        sync(&mut ana, &mut phone);
        Self { ana, laptop, phone, ben, review }
    }

    /// Reveals the review, and checks that all devices show the same answers of Ben. Returns the
    /// levels that count.
    fn reveal(mut self) -> Vec<usize> {
        self.ana.commit_edit(Edit::Reveal(self.review), NOW).unwrap();
        for _ in 0..2 {
            sync(&mut self.ana, &mut self.laptop);
            sync(&mut self.ana, &mut self.phone);
        }
        let counted = counted_levels(&mut self.ana, self.ben);
        assert_eq!(counted_levels(&mut self.laptop, self.ben), counted);
        assert_eq!(counted_levels(&mut self.phone, self.ben), counted);
        counted
    }
}

#[test]
fn corrections_on_two_unconnected_devices_all_count() {
    let mut devices = TwoDevices::new(Secrecy::Blind);
    answer(&mut devices.laptop, devices.review, 1, &[(0, 3), (1, 3), (2, 3)]);
    devices.laptop.commit_edit(Edit::Submit(devices.review), NOW).unwrap();
    sync(&mut devices.laptop, &mut devices.phone);
    answer(&mut devices.laptop, devices.review, 2, &[(0, 1)]);
    answer(&mut devices.phone, devices.review, 3, &[(1, 4)]);
    send_records(&mut devices.laptop, &mut devices.ana);
    send_records(&mut devices.phone, &mut devices.ana);
    assert_eq!(devices.reveal(), [1, 4, 3]);
}

#[test]
fn answers_given_before_learning_of_the_submission_count_too() {
    for learns_of_it in [false, true] {
        let mut devices = TwoDevices::new(Secrecy::Blind);
        answer(&mut devices.laptop, devices.review, 1, &[(0, 3), (1, 3)]);
        devices.laptop.commit_edit(Edit::Submit(devices.review), NOW).unwrap();
        answer(&mut devices.phone, devices.review, 2, &[(2, 4)]);
        send_records(&mut devices.laptop, &mut devices.ana);
        if learns_of_it {
            sync(&mut devices.ana, &mut devices.phone);
            assert!(!devices.phone.write_due_operations(NOW).unwrap(), "it is submitted only once");
        } else {
            send_records(&mut devices.phone, &mut devices.ana);
        }
        assert_eq!(devices.reveal(), [3, 3, 4], "{learns_of_it}");
    }
}

/// Ana lets Ben in on another device.
fn admit_new_device(ana: &mut Replica, ben: MemberId) -> Replica {
    let ticket = invite_device(ana, ben, Role::Respondent, 1_000);
    let identity = Identity::from_seed([7; 32]);
    ana.answer_join_request(&join_request(&ticket, &identity, "Ben"), NOW).unwrap();
    ana.commit_edit(Edit::Accept(identity.device_id()), NOW).unwrap();
    open_and_sync(ana, identity)
}

/// An owner comes back on another device, with the recovery code.
fn recover_on_new_device(host: &mut Replica, code: &str) -> Replica {
    let owner = host.snapshot().members.values().find(|it| it.role == Role::Owner).unwrap().id;
    let identity = Identity::from_seed([9; 32]);
    let code = RecoverySecret::parse(code).unwrap();
    let card = identity.device_card("new laptop");
    let request = JoinRequest::with_code(host.workspace(), &code, owner, card, identity.signer());
    assert!(matches!(host.answer_join_request(&request, NOW), Ok(JoinAnswer::Admitted { .. })));
    open_and_sync(host, identity)
}

/// The owner comes back like that, and replaces the code without having opened its copy of the
/// group key.
fn recover_without_lane_keys(host: &mut Replica, code: &str) -> Replica {
    let mut new = recover_on_new_device(host, code);
    new.replace_recovery_code(NOW).unwrap();
    sync(host, &mut new);
    new
}

fn open_and_sync(host: &mut Replica, identity: Identity) -> Replica {
    let mut opened = open_empty(host.workspace(), identity);
    sync(host, &mut opened);
    opened
}

/// A member submitted three answers on the device `old`, lost it, answered one of the questions
/// again on `new`, and submitted again. `other` is a device of another member.
struct DeviceReplacement {
    old: Replica,
    new: Replica,
    other: Replica,
    member: MemberId,
    review: ReviewId,
}

impl DeviceReplacement {
    /// Ben, a respondent, is invited again. Ana has lost the device that could read his answers.
    fn of_respondent() -> Self {
        let mut ana = new_workspace();
        let code = ana.replace_recovery_code(NOW).unwrap();
        let mut old = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let ben = old.snapshot().me.unwrap();
        let review = open_review(&mut ana, Secrecy::Blind, &[ben]);
        submit_three_answers(&mut old, &mut ana, review);
        let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
        let mut other = recover_without_lane_keys(&mut cleo, &code);
        other.commit_edit(Edit::RevokeDevice(ana.identity().device_id()), NOW).unwrap();
        let new = admit_new_device(&mut other, ben);
        Self { old, new, other, member: ben, review }.answer_again()
    }

    /// Ana, the owner and only facilitator, comes back with the recovery code.
    fn of_owner() -> Self {
        let mut old = new_workspace();
        let code = old.replace_recovery_code(NOW).unwrap();
        let mut ben = join(&mut old, "Ben", 2, JoinAs::NewMember);
        let ana = old.snapshot().me.unwrap();
        let review = open_review(&mut old, Secrecy::Blind, &[ana]);
        submit_three_answers(&mut old, &mut ben, review);
        let new = recover_without_lane_keys(&mut ben, &code);
        Self { old, new, other: ben, member: ana, review }.answer_again()
    }

    fn answer_again(mut self) -> Self {
        assert!(self.new.snapshot().has_sealed_answers(self.review));
        answer(&mut self.new, self.review, 5, &[(0, 4)]);
        self.new.commit_edit(Edit::Submit(self.review), NOW).unwrap();
        sync(&mut self.new, &mut self.other);
        self
    }

    /// Returns the owner's device: `new` or `other`, never the lost one.
    fn owner(&mut self) -> &mut Replica {
        let is_owner = self.new.snapshot().my_role() == Some(Role::Owner);
        if is_owner { &mut self.new } else { &mut self.other }
    }

    fn owner_edits(&mut self, edit: Edit) {
        self.owner().commit_edit(edit, NOW).unwrap();
        sync(&mut self.new, &mut self.other);
    }

    fn sync_old_device(&mut self) {
        for _ in 0..2 {
            sync(&mut self.old, &mut self.other);
            sync(&mut self.new, &mut self.other);
        }
    }

    fn revoke_old(&mut self) {
        let lost = self.old.identity().device_id();
        self.owner_edits(Edit::RevokeDevice(lost));
    }
}

fn submit_three_answers(device: &mut Replica, other: &mut Replica, review: ReviewId) {
    sync(device, other);
    answer(device, review, 1, &[(0, 3), (1, 3), (2, 3)]);
    device.commit_edit(Edit::Submit(review), NOW).unwrap();
    sync(device, other);
}

#[test]
fn answers_submitted_on_an_old_device_count_once_it_returns() {
    for set_up in [DeviceReplacement::of_respondent, DeviceReplacement::of_owner] {
        for state in [ReviewState::Open, ReviewState::Revealed] {
            let mut devices = set_up();
            if state >= ReviewState::Revealed {
                devices.owner_edits(Edit::Reveal(devices.review));
                let lane = lane(&mut devices.other, devices.member);
                assert_eq!((levels(&lane), lane.alarm), (vec![4], Some(ReviewAlarm::NotReceived)));
                assert!(only_review(&devices.other.snapshot()).sealed, "{state:?}");
            }
            devices.sync_old_device();
            if state == ReviewState::Open {
                devices.owner_edits(Edit::Reveal(devices.review));
                devices.sync_old_device();
            }
            for device in [&mut devices.old, &mut devices.new, &mut devices.other] {
                assert_eq!(counted_levels(device, devices.member), [4, 3, 3], "{state:?}");
                assert_eq!(device.snapshot().conflicts(), [] as [Conflict; 0]);
            }
        }
    }
}

#[test]
fn concurrent_answers_on_an_old_and_a_new_device_are_in_conflict() {
    for old_syncs_first in [true, false] {
        let mut ana = new_workspace();
        let mut old = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let ben = old.snapshot().me.unwrap();
        let review = open_review(&mut ana, Secrecy::Blind, &[ben]);
        submit_three_answers(&mut old, &mut ana, review);
        let mut new = admit_new_device(&mut ana, ben);
        answer(&mut old, review, 5, &[(0, 1)]);
        answer(&mut new, review, 6, &[(0, 4), (1, 4)]);
        if old_syncs_first {
            sync(&mut old, &mut ana);
        }
        sync(&mut new, &mut ana);
        sync(&mut old, &mut ana);
        for _ in 0..2 {
            sync(&mut old, &mut ana);
            sync(&mut new, &mut ana);
        }
        for device in [&mut old, &mut new] {
            let conflicts = device.snapshot().conflicts();
            let [conflict] = &conflicts[..] else { panic!("{conflicts:?}") };
            assert_eq!(conflict.values.len(), 2, "old first: {old_syncs_first}");
        }
    }
}

#[test]
fn answers_of_a_lost_device_count_after_a_change_of_role() {
    let mut devices = TwoDevices::new(Secrecy::Open);
    answer(&mut devices.laptop, devices.review, 1, &[(0, 3), (1, 2)]);
    sync(&mut devices.laptop, &mut devices.ana);
    let ben = devices.ben;
    let lost = devices.laptop.identity().device_id();
    devices.ana.commit_edit(Edit::RevokeDevice(lost), NOW).unwrap();
    devices.ana.commit_edit(Edit::SetRole { member: ben, role: Role::Observer }, NOW).unwrap();
    sync(&mut devices.ana, &mut devices.phone);
    for device in [&mut devices.ana, &mut devices.phone] {
        assert_eq!(counted_levels(device, ben), [3, 2]);
    }
}

#[test]
fn answers_readable_only_by_a_revoked_device_can_be_given_again() {
    for set_up in [DeviceReplacement::of_respondent, DeviceReplacement::of_owner] {
        let mut devices = set_up();
        devices.revoke_old();
        answer_all(&mut devices.new, devices.review, 2);
        sync(&mut devices.new, &mut devices.other);
        devices.owner_edits(Edit::Reveal(devices.review));
        let all = counted_levels(&mut devices.other, devices.member);
        assert!(all.len() > 3 && all.iter().all(|it| *it == 2), "{all:?}");
        assert_eq!(counted_levels(&mut devices.new, devices.member), all);
    }
}

#[test]
fn a_facilitator_gives_a_new_device_the_key_of_earlier_answers() {
    for is_revealed in [false, true] {
        let mut ana = new_workspace();
        let code = ana.replace_recovery_code(NOW).unwrap();
        let mut dora = join(&mut ana, "Dora", 2, JoinAs::NewMember);
        let mut ben = join(&mut ana, "Ben", 3, JoinAs::NewMember);
        let [ana_id, dora_id] = [&mut ana, &mut dora].map(|it| it.snapshot().me.unwrap());
        ana.commit_edit(Edit::SetRole { member: dora_id, role: Role::Facilitator }, NOW).unwrap();
        let review = open_review(&mut ana, Secrecy::Blind, &[ana_id]);
        submit_three_answers(&mut ana, &mut dora, review);
        sync(&mut ana, &mut ben);
        // Ben can't read the answers. Ana's new device syncs with Dora's only later.
        let mut new = recover_on_new_device(&mut ben, &code);
        assert!(new.snapshot().has_sealed_answers(review));
        answer(&mut new, review, 5, &[(0, 4)]);
        if is_revealed {
            new.commit_edit(Edit::Reveal(review), NOW).unwrap();
        }
        for _ in 0..2 {
            sync(&mut new, &mut dora);
            sync(&mut new, &mut ben);
        }
        assert!(new.snapshot().own_sealed_answers.is_empty());
        for device in [&mut new, &mut dora] {
            assert_eq!(counted_levels(device, ana_id), [4, 3, 3], "revealed: {is_revealed}");
        }
        if is_revealed {
            assert_eq!(counted_levels(&mut ben, ana_id), [4, 3, 3]);
        }
    }
}

#[test]
fn the_reveal_does_not_change_which_of_two_conflicting_answers_counts() {
    let mut devices = TwoDevices::new(Secrecy::Blind);
    answer(&mut devices.laptop, devices.review, 1, &[(0, 3)]);
    devices.laptop.commit_edit(Edit::Submit(devices.review), NOW).unwrap();
    sync(&mut devices.laptop, &mut devices.phone);
    answer(&mut devices.laptop, devices.review, 2, &[(0, 4)]);
    answer(&mut devices.phone, devices.review, 3, &[(0, 0)]);
    sync(&mut devices.ana, &mut devices.laptop);
    sync(&mut devices.ana, &mut devices.phone);
    let before = counted_levels(&mut devices.ana, devices.ben);
    assert_eq!(
        devices.phone.snapshot().conflicts().len(),
        1,
        "Ben sees the conflict on his devices"
    );
    assert_eq!(devices.reveal(), before);
}

#[test]
fn an_import_counts_only_conflicts_that_can_still_be_resolved() {
    for is_revealed in [false, true] {
        let mut ana = new_workspace();
        let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let mut phone = join(&mut ana, "Ana", 3, JoinAs::OwnDevice);
        let me = ana.snapshot().me.unwrap();
        let review = open_review(&mut ana, Secrecy::Open, &[me]);
        sync(&mut ana, &mut phone);
        sync(&mut ana, &mut ben);
        answer_all(&mut ana, review, 3);
        answer_all(&mut phone, review, 1);
        sync(&mut ana, &mut phone);
        if is_revealed {
            ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
        }
        let summary = ben.import_records(&all_records(&mut ana)).unwrap();
        let shown = ben.snapshot();
        assert_eq!(summary.changes.conflicts, shown.conflicts().len());
        assert_eq!(
            (shown.conflicts().is_empty(), shown.fixed_conflicts().len()),
            (is_revealed, usize::from(is_revealed))
        );
    }
}

#[test]
fn a_restored_laptop_reads_what_was_written_for_the_lost_one() {
    let mut ana = new_workspace();
    let code = ana.replace_recovery_code(NOW).unwrap();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let review = open_review(&mut ana, Secrecy::Blind, &[]);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    free_text::write(&mut ben, review, free_text::answer(1, "said:meanwhile"));

    let mut new = recover_on_new_device(&mut cleo, &code);
    new.enter_recovery_code(&RecoverySecret::parse(&code).unwrap()).unwrap();
    new.write_due_operations(NOW).unwrap();
    let mut new = guests::reopen(new);
    send_records(&mut ben, &mut new);
    assert_eq!(levels(&lane(&mut new, member_id(&mut ben))), [1]);
    assert_eq!(free_text::shown(&mut new), "meanwhile");
    assert_eq!(new.snapshot().warnings, []);
}

#[test]
fn a_restored_laptop_that_has_left_does_not_ask_for_the_code() {
    let mut ana = new_workspace();
    let code = ana.replace_recovery_code(NOW).unwrap();
    let mut new = recover_on_new_device(&mut ana, &code);
    new.enter_recovery_code(&RecoverySecret::parse(&code).unwrap()).unwrap();
    let mut ben = join(&mut new, "Ben", 2, JoinAs::NewMember);
    let successor = Edit::SetRole { member: member_id(&mut ben), role: Role::Owner };
    new.commit_edit(successor, NOW).unwrap();
    let leave = Edit::Remove(member_id(&mut new));
    new.commit_edit(leave, NOW).unwrap();
    send_records(&mut new, &mut ben);
    ben.write_due_operations(NOW).unwrap();
    open_review(&mut ben, Secrecy::Blind, &[]);
    send_records(&mut ben, &mut new);
    let card = new.control().recovery_card().unwrap().device;
    let opens_with_code = |key: &KeyId| new.state.keys.reaches(*key, card);
    assert!(new.state.sealed.keys().any(opens_with_code), "the code would open something");
    assert!(!new.snapshot().needs_recovery_code());
}
