//! Tests of guests: members whose answers are recorded on the devices of others.
//!
//! Each device that records for a guest holds a stand-in device for them, which is listed in the
//! guest's `devices`.

use muster_base::time::Date;
use muster_model::{content::edit::GuestEdit, control::Member, rights::Permission};
use muster_scoring::answer::{AnswerRoute, Recording};

use super::*;

pub(super) fn add_guest(host: &mut Replica, name: &str) -> MemberId {
    let edit = GuestEdit::Add { name: name.to_owned(), dimensions: Vec::new() };
    host.commit_edit(Edit::Guest(edit), NOW).unwrap();
    find_member(host, name).id
}

fn find_member(replica: &mut Replica, name: &str) -> Member {
    replica.snapshot().members.values().find(|it| it.name == name).unwrap().clone()
}

fn recording_date() -> Date {
    "2026-11-18".parse().unwrap()
}

pub(super) fn record_answer(
    host: &mut Replica,
    guest: MemberId,
    review: ReviewId,
    level: &str,
) -> Result<(), WriteError> {
    let question = framework::shipped_frameworks().first().unwrap().questions()[0].id.clone();
    let answers = vec![(question, Some(Answer::new(AnswerValue::Option(level.parse().unwrap()))))];
    let route = AnswerRoute::Interview;
    let edit = GuestEdit::Answer { guest, review, answers, route, date: recording_date() };
    host.commit_edit(Edit::Guest(edit), NOW).map(drop)
}

/// Returns the level that `guest` chose, and who recorded it.
pub(super) fn recorded_levels(
    replica: &mut Replica,
    guest: MemberId,
) -> Vec<(String, Option<Recording>)> {
    let shown = replica.snapshot();
    let answers = only_review(&shown).lanes[&guest].counted.values();
    let answers = answers.map(|it| {
        let answer = it.now.answer.as_ref().unwrap();
        let AnswerValue::Option(level) = &answer.value else { panic!("no level") };
        (level.to_string(), answer.recording)
    });
    answers.collect()
}

/// Opens a replica again, as after a restart.
pub(super) fn reopen(replica: Replica) -> Replica {
    let workspace = replica.workspace();
    let identity = replica.identity().clone();
    Replica::open(workspace, identity, replica.close()).unwrap()
}

pub(super) fn levels() -> Vec<String> {
    let shipped = framework::shipped_frameworks();
    let framework = shipped.first().unwrap();
    let scale = framework.scale_of(framework.questions()[0]).unwrap();
    scale.options.iter().map(|it| it.id.to_string()).collect()
}

#[test]
fn answers_of_a_guest_count_and_show_who_recorded_them() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let me = ana.snapshot().me.unwrap();
    let jana = add_guest(&mut ana, "Jana");
    let tom = add_guest(&mut ana, "Tom");
    let review = open_review(&mut ana, Secrecy::Blind, &[me, jana, tom]);
    let levels = levels();
    record_answer(&mut ana, jana, review, &levels[2]).unwrap();
    let mut ana = reopen(ana);
    record_answer(&mut ana, tom, review, &levels[1]).unwrap();
    record_answer(&mut ana, jana, review, &levels[3]).unwrap();
    let count = all_records(&mut ana).len();
    assert!(!ana.write_due_operations(NOW).unwrap(), "no automatic operations are pending");
    assert_eq!(all_records(&mut ana).len(), count);
    ana.commit_edit(Edit::Guest(GuestEdit::Submit { guest: jana, review }), NOW).unwrap();
    sync(&mut ana, &mut ben);
    assert_eq!(only_review(&ben.snapshot()).lanes[&jana].access, LaneAccess::Sealed);

    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    sync(&mut ana, &mut ben);
    let recording = Some(Recording {
        route: AnswerRoute::Interview,
        by: me,
        date: recording_date(),
        sent: None,
        changed_by: None,
    });
    for it in [&mut ana, &mut ben] {
        assert_eq!(recorded_levels(it, jana), [(levels[3].clone(), recording)]);
        assert_eq!(recorded_levels(it, tom), [(levels[1].clone(), recording)]);
        assert!(find_member(it, "Jana").guest);
        assert_eq!(it.snapshot().warnings, []);
    }
    assert_eq!(only_review(&ana.snapshot()).fingerprint, only_review(&ben.snapshot()).fingerprint);
    let events: Vec<HistoryEvent> =
        ben.snapshot().events.iter().map(|it| it.what.clone()).collect();
    let event = |who: &str, kind| HistoryEvent { who: Some(who.to_owned()), kind };
    assert!(events.contains(&event("Ana", EventKind::RecordsFor("Jana".to_owned()))));
    let submitted = EventKind::Submitted(Some("2026 H2".to_owned()));
    assert!(events.contains(&event("Jana (Ana)", submitted)));
}

#[test]
fn two_facilitators_record_for_one_guest() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ana_id = ana.snapshot().me.unwrap();
    let ben_id = ben.snapshot().me.unwrap();
    let jana = add_guest(&mut ana, "Jana");
    let review = open_review(&mut ana, Secrecy::Blind, &[jana]);
    sync(&mut ana, &mut ben);
    let levels = levels();
    let refused = refusal(record_answer(&mut ben, jana, review, &levels[1]));
    assert_eq!(refused, Refusal::RoleTooLow(Permission::Answer(review, Some(jana))));
    ana.commit_edit(Edit::SetRole { member: ben_id, role: Role::Facilitator }, NOW).unwrap();
    record_answer(&mut ana, jana, review, &levels[1]).unwrap();
    sync(&mut ana, &mut ben);
    record_answer(&mut ben, jana, review, &levels[2]).unwrap();
    sync(&mut ana, &mut ben);
    assert_eq!(recorded_levels(&mut ana, jana)[0].0, levels[2]);
    assert_eq!(recorded_levels(&mut ana, jana)[0].1.unwrap().by, ben_id);
    let shown = ana.snapshot();
    let recorders: Vec<MemberId> =
        shown.recorders(&shown.members[&jana]).iter().map(|it| it.id).collect();
    assert_eq!(recorders, [ana_id, ben_id]);

    // A demoted facilitator loses the stand-in device; what they recorded stays.
    ana.commit_edit(Edit::SetRole { member: ben_id, role: Role::Respondent }, NOW).unwrap();
    sync(&mut ana, &mut ben);
    record_answer(&mut ben, jana, review, &levels[3]).unwrap_err();
    let guest = find_member(&mut ana, "Jana");
    assert_eq!((guest.devices.len(), guest.guest), (1, true));
    assert_eq!(recorded_levels(&mut ana, jana)[0].0, levels[2]);
}

#[test]
fn guests_remain_after_their_recorder_is_removed() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let ben_id = ben.snapshot().me.unwrap();
    ana.commit_edit(Edit::SetRole { member: ben_id, role: Role::Facilitator }, NOW).unwrap();
    sync(&mut ana, &mut ben);
    let jana = add_guest(&mut ben, "Jana");
    let tom = add_guest(&mut ben, "Tom");
    sync(&mut ana, &mut ben);
    let review = open_review(&mut ana, Secrecy::Blind, &[jana]);
    sync(&mut ana, &mut ben);
    let levels = levels();
    record_answer(&mut ben, jana, review, &levels[1]).unwrap();
    ben.commit_edit(Edit::Remove(tom), NOW).unwrap();
    let removed = find_member(&mut ben, "Tom").removed.unwrap();
    assert_eq!(removed.by, ben_id, "a facilitator removes a guest, by the stand-in device");
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    assert_eq!(find_member(&mut ana, "Jana").devices, []);
    record_answer(&mut ana, jana, review, &levels[2]).unwrap();
    assert_eq!(recorded_levels(&mut ana, jana)[0].0, levels[2]);
    // Ben still has the keys of the stand-in devices, but they don't give him the new control key.
    let current_key_id = control_key(&ana);
    let _refused = ben.accept_records(&all_records(&mut ana)).unwrap();
    assert!(!ben.state.keys.keyring.contains(&current_key_id));
}

#[test]
fn a_guest_who_joins_takes_over_their_answers() {
    let mut ana = new_workspace();
    let jana = add_guest(&mut ana, "Jana");
    let review = open_review(&mut ana, Secrecy::Blind, &[jana]);
    let levels = levels();
    record_answer(&mut ana, jana, review, &levels[1]).unwrap();

    let ticket = invite_device(&mut ana, jana, Role::Observer, 1_000_000);
    let identity = Identity::from_seed([7; 32]);
    // A further device needs no name.
    let asked = ana.answer_join_request(&join_request(&ticket, &identity, ""), NOW).unwrap();
    assert!(matches!(asked, JoinAnswer::Waiting { .. }), "{asked:?}");
    ana.commit_edit(Edit::Accept(identity.device_id()), NOW).unwrap();
    let mut own = open_empty(ticket.workspace, identity.clone());
    sync(&mut ana, &mut own);

    assert_eq!(own.snapshot().me, Some(jana));
    assert_eq!(recorded_levels(&mut own, jana)[0].0, levels[1], "everything said is there");
    let joined = find_member(&mut ana, "Jana");
    let devices: Vec<_> = joined.devices.iter().map(|it| it.device).collect();
    assert_eq!((joined.guest, devices), (false, vec![identity.device_id()]));
    let refused = record_answer(&mut ana, jana, review, &levels[2]).unwrap_err();
    assert!(matches!(refused, WriteError::Refused(Refusal::NotAGuest { .. })), "{refused:?}");
    answer_all(&mut own, review, 3);
    sync(&mut ana, &mut own);
    assert!(recorded_levels(&mut ana, jana).iter().all(|it| it.1.is_none()));
}

#[test]
fn guests_are_rejected_where_they_are_not_allowed() {
    let mut ana = new_workspace();
    let jana = add_guest(&mut ana, "Jana");
    let promotion = Edit::SetRole { member: jana, role: Role::Owner };
    assert_eq!(refusal(ana.commit_edit(promotion, NOW)), Refusal::GuestRole);
    let namesake = Edit::Guest(GuestEdit::Add { name: "jana ".to_owned(), dimensions: Vec::new() });
    let taken = Refusal::NameTaken {
        what: muster_model::rights::refusal::NamedItem::Member,
        name: "jana".to_owned(),
    };
    assert_eq!(refusal(ana.commit_edit(namesake, NOW)), taken);
}

#[test]
fn recorded_answers_count_although_another_facilitator_has_ended_the_collection() {
    let mut ana = new_workspace();
    let mut fay = join(&mut ana, "Fay", 2, JoinAs::NewMember);
    ana.commit_edit(Edit::SetRole { member: member_id(&mut fay), role: Role::Facilitator }, NOW)
        .unwrap();
    let guest = add_guest(&mut ana, "Dora");
    let levels = levels();
    let review = open_review(&mut ana, Secrecy::Blind, &[guest]);
    sync(&mut ana, &mut fay);
    ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
    record_answer(&mut fay, guest, review, &levels[0]).unwrap();
    fay.commit_edit(Edit::Guest(GuestEdit::Submit { guest, review }), NOW).unwrap();
    sync(&mut ana, &mut fay);
    assert_eq!(recorded_levels(&mut fay, guest)[0].0, levels[0]);
    record_answer(&mut fay, guest, review, &levels[1]).unwrap();
    sync(&mut ana, &mut fay);
    assert_eq!(recorded_levels(&mut ana, guest)[0].0, levels[1]);
    assert_eq!(ana.snapshot().warnings, []);
}
