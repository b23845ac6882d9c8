//! Tests of who can decrypt free text, of its merging, and of its erasure. Every text contains
//! [`MARK`].

use std::collections::BTreeSet;

use muster_model::{
    content::{
        agreement::Agreement,
        edit::GuestEdit,
        free_text::{AnswerField, FreeTextEdit, Subject, TextContent},
    },
    control::{FreeTextScope, op::ControlOp},
    snapshot::signing::SignatureStatus,
};
use muster_scoring::answer::{AnswerRoute, evidence::Evidence, judgement::Decision};

use super::*;
use crate::{
    format::{
        envelope::{EnvelopeKind, SealedEnvelope, compression::decompress},
        request_book::{AskedMember, ContactEntry, ContactEvent},
    },
    replica::Sealing,
};

const MARK: &str = "said:";

/// Ana owns the workspace. She, Ben and Cleo are asked.
struct Team {
    ana: Replica,
    ben: Replica,
    cleo: Replica,
    review: ReviewId,
}

impl Team {
    fn new(secrecy: Secrecy) -> Self {
        let mut ana = new_workspace();
        let ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
        let cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
        let people: Vec<MemberId> = ana.snapshot().members.keys().copied().collect();
        let review = open_review(&mut ana, secrecy, &people);
        let mut team = Self { ana, ben, cleo, review };
        team.sync();
        team
    }

    /// Ben has submitted a note, evidence and a reason, and Cleo only a level.
    fn answered(secrecy: Secrecy) -> Self {
        let mut team = Self::new(secrecy);
        let review = team.review;
        let evidence = vec![Evidence::of_text("said:evidence", "record", Some(NOW.date()))];
        let reason = Answer::new(AnswerValue::NotApplicable { reason: "said:reason".to_owned() });
        let answers = vec![
            (question(0), Some(Answer { evidence, ..answer(1, "said:note") })),
            (question(1), Some(reason)),
        ];
        team.ben.set_sealing(Sealing::Later);
        team.ben
            .commit_edits(vec![Edit::Answer { review, answers }, Edit::Submit(review)], NOW)
            .unwrap();
        team.ben.set_sealing(Sealing::AtOnce);
        write(&mut team.cleo, review, answer(2, ""));
        team.cleo.commit_edit(Edit::Submit(review), NOW).unwrap();
        team.sync();
        team
    }

    /// Reveals the review, lets Ben comment and dissent, and signs and closes it.
    fn finish(&mut self) {
        let review = self.review;
        self.ana.commit_edit(Edit::Reveal(review), NOW).unwrap();
        self.sync();
        let comment =
            Edit::Comment { review, question: question(0), text: "said:comment".to_owned() };
        self.ben.commit_edit(comment, NOW).unwrap();
        let agreed = Agreement {
            value: Some(answer(2, "").value),
            decision: Decision::Majority,
            reason: String::new(),
            dissent: vec![(member_id(&mut self.ben), "said:dissent".to_owned())],
            based_on: Vec::new(),
        };
        self.ana
            .commit_edit(Edit::Agree { review, agreed: vec![(question(0), Some(agreed))] }, NOW)
            .unwrap();
        let fingerprint = only_review(&self.ana.snapshot()).fingerprint.clone();
        self.ana
            .commit_edit(
                Edit::Finish { review, fingerprint, note: String::new(), author: None },
                NOW,
            )
            .unwrap();
        // The dossier moves on after the signature, so each device keeps a copy of the signed
        // review.
        let asked = AskedMember {
            member: member_id(&mut self.ben),
            address: Some("said:address".to_owned()),
            route: None,
            entry: Some(ContactEntry {
                event: ContactEvent::Away,
                at: NOW,
                words: "said:address".to_owned(),
            }),
        };
        self.ana.record_requests(review, &[asked], NOW).unwrap();
        self.sync();
    }

    fn sync(&mut self) {
        sync(&mut self.ana, &mut self.ben);
        sync(&mut self.ana, &mut self.cleo);
        sync(&mut self.ana, &mut self.ben);
    }
}

pub(super) fn question(position: usize) -> NodeId {
    framework::shipped_frameworks()[0].questions()[position].id.clone()
}

pub(super) fn answer(level: usize, note: &str) -> Answer {
    let shipped = framework::shipped_frameworks();
    let option = shipped[0].scale_of(shipped[0].questions()[0]).unwrap().options[level].id.clone();
    Answer { note: note.to_owned(), ..Answer::new(AnswerValue::Option(option)) }
}

pub(super) fn write(replica: &mut Replica, review: ReviewId, answer: Answer) {
    replica
        .commit_edit(Edit::Answer { review, answers: vec![(question(0), Some(answer))] }, NOW)
        .unwrap();
}

/// Returns the words that follow a [`MARK`] in `text`, sorted.
pub(super) fn marked(text: &str) -> String {
    let words = text
        .split(MARK)
        .skip(1)
        .filter_map(|rest| rest.split(|it: char| !it.is_alphabetic()).next());
    Vec::from_iter(words.collect::<BTreeSet<_>>()).join(" ")
}

pub(super) fn shown(replica: &mut Replica) -> String {
    marked(&format!("{:?}", replica.snapshot()))
}

/// Returns the free text that any key of `replica` finds in its log, whether it would show it or
/// not.
pub(super) fn decryptable(replica: &mut Replica) -> String {
    let records = all_records(replica);
    decryptable_in(replica, &records)
}

/// Returns the free text that any key of `replica` finds in `records`.
pub(super) fn decryptable_in(replica: &Replica, records: &[Vec<u8>]) -> String {
    let mut text = String::new();
    for record in records {
        let envelope = SealedEnvelope::parse(record).unwrap().verify(replica.workspace).unwrap();
        let key = replica.state.keys.keyring.get(&envelope.header().key);
        let payload = key.and_then(|it| envelope.open_payload(it).ok()).unwrap_or_default();
        text.push_str(&String::from_utf8_lossy(&decompress(&payload).unwrap_or_default()));
        text.push_str(&String::from_utf8_lossy(&payload));
    }
    marked(&text)
}

/// Returns the fingerprint, after checking that the signature covers the current result.
fn signed_fingerprint(replica: &mut Replica) -> String {
    let workspace = replica.snapshot();
    let signature = &workspace.sign_offs.values().next().unwrap().signatures[0];
    assert_eq!((signature.status, signature.outdated), (SignatureStatus::Holds, false));
    assert_verified(replica);
    only_review(&workspace).fingerprint.clone()
}

#[test]
fn members_decrypt_comments_and_only_facilitators_and_the_author_notes() {
    const NOTES: &str = "evidence note reason";
    const COMMENTS: &str = "comment dissent";
    for secrecy in [Secrecy::Open, Secrecy::Blind] {
        let mut team = Team::answered(secrecy);
        let early = [&mut team.ana, &mut team.ben, &mut team.cleo].map(decryptable);
        assert_eq!(early, [NOTES, NOTES, ""], "{secrecy:?}");
        team.finish();
        let mut boss = join(&mut team.ana, "Boss", 4, JoinAs::NewMember);
        sync(&mut team.ben, &mut boss);
        for member in [&mut team.cleo, &mut boss] {
            assert_eq!([shown(member), decryptable(member)], [COMMENTS; 2], "{secrecy:?}");
        }
        assert_eq!(signed_fingerprint(&mut boss), signed_fingerprint(&mut team.ana));
        assert_eq!(only_review(&boss.snapshot()).result, only_review(&team.ana.snapshot()).result);

        let promote = Edit::SetRole { member: member_id(&mut boss), role: Role::Facilitator };
        team.ana.commit_edit(promote, NOW).unwrap();
        sync(&mut team.ana, &mut boss);
        assert_eq!(shown(&mut boss), format!("{COMMENTS} {NOTES}"), "{secrecy:?}");
    }
}

#[test]
fn notes_of_an_interview_need_no_level_and_stay_with_facilitators() {
    let mut team = Team::answered(Secrecy::Blind);
    let ana = &mut team.ana;
    let review = team.review;
    ana.commit_edit(
        Edit::Guest(GuestEdit::Add { name: "Sue".to_owned(), dimensions: Vec::new() }),
        NOW,
    )
    .unwrap();
    let guest = ana.snapshot().members.values().find(|it| it.guest).unwrap().id;
    let note = FreeTextEdit::Note {
        review,
        member: guest,
        question: question(0),
        text: "said:private".to_owned(),
    };
    ana.commit_edit(Edit::FreeText(note), NOW).unwrap();
    assert_eq!(only_review(&ana.snapshot()).lanes[&guest].notes[&question(0)], "said:private");

    let answers = vec![(question(0), Some(answer(1, "")))];
    let reply =
        GuestEdit::Answer { guest, review, answers, route: AnswerRoute::Mail, date: NOW.date() };
    ana.commit_edit(Edit::Guest(reply), NOW).unwrap();
    let lane = only_review(&ana.snapshot()).lanes[&guest].clone();
    assert!(lane.notes.is_empty() && lane.answers[&question(0)].now.is_confidential);
    team.finish();
    assert!(!decryptable(&mut team.cleo).contains("private"));

    let member = member_id(&mut team.cleo);
    team.ana.commit_edit(Edit::SetRole { member, role: Role::Facilitator }, NOW).unwrap();
    team.sync();
    assert!(shown(&mut team.cleo).contains("private"));
}

#[test]
fn a_later_reply_gives_no_part_of_an_interview_new_readers() {
    let Team { mut ana, mut cleo, review, .. } = Team::new(Secrecy::Open);
    let add = GuestEdit::Add { name: "Sue".to_owned(), dimensions: Vec::new() };
    ana.commit_edit(Edit::Guest(add), NOW).unwrap();
    let guest = ana.snapshot().members.values().find(|it| it.guest).unwrap().id;
    for (route, added) in [(AnswerRoute::Interview, "first"), (AnswerRoute::Mail, "second")] {
        let evidence = ["said:shown", added].map(|it| Evidence::of_text(it, "record", None)).into();
        let given = Answer { evidence, ..answer(1, &format!("said:told. {added}")) };
        let answers = vec![(question(0), Some(given))];
        let reply = GuestEdit::Answer { guest, review, answers, route, date: NOW.date() };
        ana.commit_edit(Edit::Guest(reply), NOW).unwrap();
    }
    sync(&mut ana, &mut cleo);
    assert_eq!([&mut ana, &mut cleo].map(decryptable), ["shown told", ""]);
}

#[test]
fn a_note_and_a_level_merge_and_two_notes_conflict() {
    let Team { mut ben, review, .. } = Team::new(Secrecy::Blind);
    write(&mut ben, review, answer(1, "first"));
    let mut phone = join(&mut ben, "Ben", 5, JoinAs::OwnDevice);
    let me = member_id(&mut ben);
    let state =
        |it: &mut Replica| only_review(&it.snapshot()).lanes[&me].answers[&question(0)].clone();

    write(&mut ben, review, answer(3, "first"));
    write(&mut phone, review, answer(1, "second"));
    sync(&mut ben, &mut phone);
    assert_eq!(state(&mut ben).now.answer.as_deref(), Some(&answer(3, "second")));
    assert!(!state(&mut ben).is_conflict());

    write(&mut ben, review, answer(3, "third"));
    write(&mut phone, review, answer(3, "fourth"));
    sync(&mut ben, &mut phone);
    assert_eq!(state(&mut ben), state(&mut phone));
    assert!(state(&mut ben).is_conflict() && !state(&mut ben).is_level_conflict());
    write(&mut ben, review, answer(3, "third"));
    assert!(!state(&mut ben).is_conflict());
}

#[test]
fn withdrawn_text_is_erased_in_every_version_and_the_signature_holds() {
    let mut team = Team::answered(Secrecy::Blind);
    let review = team.review;
    let member = member_id(&mut team.ben);
    write(&mut team.ben, review, answer(1, "said:milder"));
    team.sync();
    team.finish();
    let fingerprint = signed_fingerprint(&mut team.ana);
    let withdraw = Edit::FreeText(FreeTextEdit::Withdraw { review, member, question: question(0) });
    assert!(team.ana.commit_edit(withdraw.clone(), NOW).is_err());
    team.ben.commit_edit(withdraw, NOW).unwrap();
    team.sync();
    for (replica, address) in [(&mut team.ben, ""), (&mut team.ana, "address ")] {
        assert_eq!(shown(replica), "comment dissent reason");
        assert_eq!(decryptable(replica), format!("{address}comment dissent reason"));
        assert_eq!(signed_fingerprint(replica), fingerprint);
    }
}

#[test]
fn a_withdrawal_holds_if_its_author_was_removed_meanwhile() {
    let mut team = Team::answered(Secrecy::Blind);
    let review = team.review;
    let member = member_id(&mut team.ben);
    team.ana.commit_edit(Edit::Remove(member), NOW).unwrap();
    team.ben
        .commit_edit(
            Edit::FreeText(FreeTextEdit::Withdraw { review, member, question: question(0) }),
            NOW,
        )
        .unwrap();
    send_records(&mut team.ben, &mut team.ana);
    assert_eq!(decryptable(&mut team.ana), "reason");
}

#[test]
fn a_revoked_device_erases_nothing() {
    let mut team = Team::answered(Secrecy::Blind);
    let review = team.review;
    let member = member_id(&mut team.ben);
    let mut stolen = join(&mut team.ben, "Ben", 5, JoinAs::OwnDevice);
    sync(&mut team.ben, &mut stolen);
    team.ben.commit_edit(Edit::RevokeDevice(stolen.identity().device_id()), NOW).unwrap();
    let before = shown(&mut team.ben);
    let withdraw = Edit::FreeText(FreeTextEdit::Withdraw { review, member, question: question(0) });
    stolen.commit_edit(withdraw, NOW).unwrap();
    send_records(&mut stolen, &mut team.ben);
    team.sync();
    assert_eq!(shown(&mut team.ben), before);
}

#[test]
fn an_erased_member_leaves_levels_and_signatures_but_no_free_text() {
    let mut team = Team::answered(Secrecy::Blind);
    team.finish();
    let fingerprint = signed_fingerprint(&mut team.ana);
    let ben = member_id(&mut team.ben);
    assert_eq!(team.ana.request_book().address(team.review, ben), "said:address");
    assert_eq!(team.ana.request_book().contacts[0].entry.words, "said:address");
    assert!(team.cleo.commit_edit(Edit::FreeText(FreeTextEdit::Erase(ben)), NOW).is_err());
    team.ana.commit_edit(Edit::FreeText(FreeTextEdit::Erase(ben)), NOW).unwrap();
    // Ben's device still has everything, and sends it again.
    team.sync();
    for replica in [&mut team.ana, &mut team.cleo] {
        assert_eq!([shown(replica), decryptable(replica)], [""; 2]);
        assert_eq!(signed_fingerprint(replica), fingerprint);
        let workspace = Workspace { events: Vec::new().into(), ..replica.snapshot() };
        assert_eq!(workspace.members[&ben].name, "Former participant");
        assert!(!format!("{workspace:?}").contains("\"Ben\""));
    }
    assert_eq!(team.ana.request_book().address(team.review, ben), "");
    assert_eq!(team.ana.request_book().contacts, []);
}

#[test]
fn a_member_neither_writes_nor_withdraws_the_free_text_of_another() {
    let mut team = Team::answered(Secrecy::Open);
    let review = team.review;
    let ben = member_id(&mut team.ben);
    let cleo = member_id(&mut team.cleo);
    let before = only_review(&team.ana.snapshot()).clone();
    let subjects = [
        Subject::Answer(question(0), AnswerField::Note),
        Subject::Comment(question(0)),
        Subject::Dissent(question(0)),
    ];
    for scope in FreeTextScope::of_review(review) {
        for subject in subjects.clone() {
            let text = TextContent::new(scope.of(ben), subject, "forged".to_owned(), NOW);
            let key = any_key(&team.cleo, control_key(&team.cleo));
            team.cleo
                .write_envelope(EnvelopeKind::FreeText, text.stream.id(), &key, &text.encode())
                .unwrap();
        }
    }
    let envelopes: Vec<_> = team.cleo.index().all_ids().map(|(id, _)| id).collect();
    let withdraw =
        |member| ControlOp::WithdrawFreeText { review, member, envelopes: envelopes.clone() };
    assert!(team.cleo.commit_op(withdraw(ben), NOW).is_err());
    team.cleo.commit_op(withdraw(cleo), NOW).unwrap();
    team.sync();
    assert_eq!(*only_review(&team.ana.snapshot()), before);
}

#[test]
fn an_unsent_note_survives_a_restart_and_is_closed_to_a_member_removed_meanwhile() {
    let mut team = Team::new(Secrecy::Open);
    let member = member_id(&mut team.cleo);
    team.ana.commit_edit(Edit::SetRole { member, role: Role::Facilitator }, NOW).unwrap();
    team.sync();
    write(&mut team.ben, team.review, answer(1, "said:before"));
    team.ben.set_sealing(Sealing::Later);
    write(&mut team.ben, team.review, answer(1, "said:after"));
    team.ben = guests::reopen(team.ben);
    assert_eq!(shown(&mut team.ben), "after");
    team.ana.commit_edit(Edit::Remove(member_id(&mut team.cleo)), NOW).unwrap();
    send_records(&mut team.ana, &mut team.ben);
    team.ben.seal_unsent_edits().unwrap();
    team.sync();
    assert_eq!([&mut team.ana, &mut team.cleo].map(decryptable), ["after before", "before"]);
}

#[test]
fn a_facilitator_erases_only_what_they_recorded_and_an_owner_anything() {
    let Team { mut ana, mut cleo, review, .. } = Team::new(Secrecy::Blind);
    let member = guests::add_guest(&mut ana, "Dora");
    ana.commit_edit(Edit::SetRole { member: member_id(&mut cleo), role: Role::Facilitator }, NOW)
        .unwrap();
    let note = |at, text: &str| {
        Edit::FreeText(FreeTextEdit::Note {
            review,
            member,
            question: question(at),
            text: text.to_owned(),
        })
    };
    let withdraw =
        |at| Edit::FreeText(FreeTextEdit::Withdraw { review, member, question: question(at) });
    ana.commit_edit(note(0, "said:first"), NOW).unwrap();
    sync(&mut ana, &mut cleo);
    cleo.commit_edits(vec![note(1, "said:second"), note(2, "said:third")], NOW).unwrap();
    assert_eq!(refusal(cleo.commit_edit(withdraw(0), NOW)), RejectReason::NotOwner.into());
    cleo.commit_edit(withdraw(1), NOW).unwrap();
    // A modified program names Ana's envelopes all the same, also in the name of the guest.
    let envelopes = ana.index().all_ids().map(|(id, _)| id).collect();
    let forged = ControlOp::WithdrawFreeText { review, member, envelopes };
    cleo.commit_op(forged.clone(), NOW).unwrap();
    let as_guest = cleo.write_for_guest(member, NOW, |it| it.write_one(forged, NOW));
    assert_eq!(refusal(as_guest), RejectReason::StandIn.into());
    sync(&mut ana, &mut cleo);
    assert_eq!(decryptable(&mut ana), "first third");
    ana.commit_edit(withdraw(2), NOW).unwrap();
    sync(&mut ana, &mut cleo);
    assert_eq!([&mut ana, &mut cleo].map(decryptable), ["first"; 2]);
}

#[test]
fn a_successor_has_no_copy_of_the_interviews_that_a_handover_erased() {
    let Team { mut ana, mut ben, review, .. } = Team::new(Secrecy::Blind);
    let member = guests::add_guest(&mut ana, "Dora");
    let text = "said:frankly".to_owned();
    ana.commit_edit(
        Edit::FreeText(FreeTextEdit::Note { review, member, question: question(0), text }),
        NOW,
    )
    .unwrap();
    sync(&mut ana, &mut ben);
    assert_eq!(erasure::content_count(&mut ben), 1);
    ana.commit_edit(Edit::EraseInterviews, NOW).unwrap();
    erasure::promote_to_owner(&mut ana, &mut ben);
    assert_eq!([&mut ana, &mut ben].map(erasure::content_count), [0; 2]);
}
