//! Tests of answering before the admission, and of forged, replayed and altered replies.

use muster_model::{
    content::free_text::FreeTextEdit,
    control::{AmendmentKind, InvitationEnd, Invite, op::ControlOp},
    snapshot::LaneView,
};

use super::{
    free_text::{answer, decryptable, question, shown, write},
    *,
};
use crate::{
    format::{
        bundle::{BundleError, RequestFile},
        envelope::{EnvelopeKind, SealedEnvelope},
        ticket::ProofPurpose,
    },
    replica::{OpenedReply, Reply, Sitting},
};

mod drafts;

/// Ana owns the workspace, and Cleo is a respondent. `ticket` asks for three questions.
struct Invited {
    ana: Replica,
    cleo: Replica,
    review: ReviewId,
    ticket: Ticket,
}

impl Invited {
    fn new(secrecy: Secrecy) -> Self {
        let mut ana = new_workspace();
        let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
        let review = open_review(&mut ana, secrecy, &[member_id(&mut cleo)]);
        let ticket = invite_to_answer(&mut ana, 9);
        sync(&mut ana, &mut cleo);
        Self { ana, cleo, review, ticket }
    }

    /// Returns a device that has submitted a level with a note.
    fn answered(&self, name: &str, seed: u8) -> Replica {
        let mut device = sit(&self.ticket, name, seed);
        write(&mut device, self.review, answer(1, "said:note"));
        device.commit_edit(Edit::Submit(self.review), NOW).unwrap();
        device
    }

    fn commit(&mut self, edit: Edit) {
        self.ana.commit_edit(edit, NOW).unwrap();
        self.ana.write_due_operations(NOW).unwrap();
    }
}

fn invite_to_answer(host: &mut Replica, seed: u8) -> Ticket {
    invite_as(host, None, seed)
}

fn invite_as(host: &mut Replica, member: Option<MemberId>, seed: u8) -> Ticket {
    let ticket = Ticket::new(host.workspace(), [seed; 16]);
    let edit = Edit::Invite {
        invite: ticket.invite_id(),
        role: Role::Respondent,
        member,
        dimensions: if member.is_some() { Vec::new() } else { [0, 7, 8].map(question).into() },
        expires: Invite::WHILE_COLLECTING,
        name: "Ben".to_owned(),
    };
    host.commit_edit(edit, NOW).unwrap();
    host.complete_ticket(ticket, NOW).unwrap().to_string().parse().unwrap()
}

fn sit(ticket: &Ticket, name: &str, seed: u8) -> Replica {
    let identity = Identity::from_seed([seed; 32]);
    let sitting = Sitting::new(ticket, join_request(ticket, &identity, name), NOW);
    let mut replica = open_empty(ticket.workspace, identity);
    replica.begin_sitting(sitting).unwrap();
    replica
}

fn open_again(device: &mut Replica, ticket: &Ticket) {
    let request = join_request(ticket, device.identity(), &ticket.heading.invitee);
    device.begin_sitting(Sitting::new(ticket, request, NOW)).unwrap();
}

fn restart(replica: Replica) -> Replica {
    Replica::open(replica.workspace(), replica.identity().clone(), replica.close()).unwrap()
}

fn pack(replica: &mut Replica) -> Vec<u8> {
    replica.pack_reply(&[], NOW).unwrap()
}

fn open(host: &Replica, bytes: &[u8]) -> Result<(JoinRequest, Option<OpenedReply>), BundleError> {
    let file = RequestFile::parse(bytes)?;
    let request = host.open_request_file(&file).ok_or(BundleError::NotForUs)?;
    let opened = host.open_reply(&file, &request)?;
    Ok((request, opened))
}

/// Hands a request file to `host` forty days later, and returns whether its device is admitted.
fn receive(host: &mut Replica, bytes: &[u8]) -> bool {
    let (request, reply) = open(host, bytes).unwrap();
    let answer = host.answer_join_request(&request, NOW.plus_millis(40 * 86_400_000)).unwrap();
    if let Some(reply) = reply {
        host.keep_reply(&reply, NOW).unwrap();
    }
    host.write_due_operations(NOW).unwrap();
    matches!(answer, JoinAnswer::Admitted { .. })
}

/// Returns the reason why `host` refuses the reply of `device`, and checks that it stores nothing.
fn turn_away(host: &mut Replica, device: &mut Replica) -> Refusal {
    let before = host.index().count();
    let (request, reply) = open(host, &pack(device)).unwrap();
    let why = refusal(host.answer_join_request(&request, NOW));
    assert!(!host.keep_reply(&reply.unwrap(), NOW).unwrap());
    assert_eq!(host.index().count(), before);
    why
}

fn lane(replica: &mut Replica, member: MemberId) -> LaneView {
    only_review(&replica.snapshot()).lanes[&member].clone()
}

fn assert_counts(replica: &mut Replica, member: MemberId, expected: &Answer) {
    let lane = lane(replica, member);
    let state = &lane.counted[&question(0)];
    assert_eq!(state.now.answer.as_deref(), Some(expected));
    assert!(lane.submitted.is_some() && lane.alarm.is_none() && !state.is_conflict());
    assert_eq!(replica.snapshot().warnings, []);
    assert_verified(replica);
}

#[test]
fn a_reply_counts_without_its_author_and_its_text_keeps_its_readers_and_erasure() {
    for secrecy in [Secrecy::Blind, Secrecy::Open] {
        let mut it = Invited::new(secrecy);
        let mut ben = it.answered("Ben", 2);
        let member = member_id(&mut ben);
        let file = pack(&mut ben);
        assert_eq!(
            only_review(&ben.snapshot()).assignments[&member],
            [0, 7, 8, 9].map(question).into()
        );
        assert!(!ben.state.keys.keyring.contains(&control_key(&it.ana)));
        assert!(open(&it.cleo, &file).unwrap().1.is_none());
        assert!(receive(&mut it.ana, &file));
        write(&mut it.cleo, it.review, answer(2, ""));
        sync(&mut it.ana, &mut it.cleo);
        assert_eq!(decryptable(&mut it.cleo), "");

        it.ana = restart(it.ana);
        it.commit(Edit::Reveal(it.review));
        sync(&mut it.ana, &mut it.cleo);
        assert_counts(&mut it.ana, member, &answer(1, "said:note"));
        assert_eq!(
            lane(&mut it.cleo, member).counted.len(),
            lane(&mut it.ana, member).counted.len()
        );
        assert_eq!(decryptable(&mut it.cleo), "");
        assert_eq!(decryptable(&mut join(&mut it.ana, "Dan", 4, JoinAs::NewMember)), "");

        it.commit(Edit::FreeText(FreeTextEdit::Erase(member)));
        let reply = open(&it.ana, &file).unwrap().1.unwrap();
        assert!(!it.ana.keep_reply(&reply, NOW).unwrap());
        assert_eq!(decryptable(&mut it.ana), "");
    }
}

#[test]
fn the_latest_answers_count_once_in_every_order_of_replies_and_return() {
    // 0 and 1 are Ben's two replies, 2 is his return, and 3 his request to Cleo, who passes it on.
    for steps in [&[0, 1, 0][..], &[1, 0, 1, 2], &[0, 2, 1, 0], &[3, 1], &[3, 2, 0]] {
        let mut it = Invited::new(Secrecy::Blind);
        let mut ben = it.answered("Ben", 2);
        let member = member_id(&mut ben);
        let first = pack(&mut ben);
        ben = restart(ben);
        write(&mut ben, it.review, answer(3, "said:better"));
        let files = [first, pack(&mut ben)];
        for step in steps {
            match step {
                2 => sync(&mut it.ana, &mut ben),
                3 => assert!(!receive(&mut it.cleo, &files[0])),
                _ => assert!(receive(&mut it.ana, &files[*step])),
            }
            sync(&mut it.ana, &mut it.cleo);
        }
        assert_counts(&mut it.ana, member, &answer(3, "said:better"));
        sync(&mut it.ana, &mut ben);
        ben = restart(ben);
        assert_counts(&mut ben, member, &answer(3, "said:better"));
        write(&mut ben, it.review, answer(2, "said:last"));
        sync(&mut it.ana, &mut ben);
        it.commit(Edit::Reveal(it.review));
        assert_counts(&mut it.ana, member, &answer(2, "said:last"));
    }
}

#[test]
fn a_sitting_that_is_half_finished_at_the_admission_goes_on_unsubmitted() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut ben = sit(&it.ticket, "Ben", 2);
    write(&mut ben, it.review, answer(1, "said:note"));
    let member = member_id(&mut ben);
    assert_eq!(refusal(ben.commit_edit(Edit::Remove(member), NOW)), Refusal::NotAdmitted);
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    assert_eq!(shown(&mut it.ana), "");
    sync(&mut it.ana, &mut ben);
    ben = restart(ben);
    assert_eq!((lane(&mut ben, member).submitted, shown(&mut ben)), (None, "note".to_owned()));
    ben.commit_edit(Edit::Submit(it.review), NOW).unwrap();
    sync(&mut it.ana, &mut ben);
    assert_counts(&mut it.ana, member, &answer(1, "said:note"));
}

#[test]
fn after_the_reveal_a_reply_counts_when_its_author_is_accepted() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut ben = it.answered("Ben", 2);
    let member = member_id(&mut ben);
    let review = it.review;
    it.commit(Edit::Reveal(review));
    assert!(!receive(&mut it.ana, &pack(&mut ben)));
    it.ana = restart(it.ana);
    it.commit(Edit::Accept(ben.identity().device_id()));
    assert_eq!(only_review(&it.ana.snapshot()).assignments[&member].len(), 3, "as invited");
    assert_counts(&mut it.ana, member, &answer(1, "said:note"));
    assert_eq!(only_review(&it.ana.snapshot()).amendments[0].kind, AmendmentKind::AcceptedUnaware);
}

#[test]
fn a_waiting_reply_counts_whoever_admits_its_author() {
    for join_as in [JoinAs::OwnDevice, JoinAs::NewMember] {
        let mut it = Invited::new(Secrecy::Blind);
        let mut ben = it.answered("Benjamin", 2);
        let file = pack(&mut ben);
        assert!(!receive(&mut it.ana, &file));
        sync(&mut it.ana, &mut it.cleo);
        assert!(it.cleo.state.replies.is_empty());

        let mut later = join(&mut it.ana, "Dan", 4, join_as);
        if join_as == JoinAs::NewMember {
            it.commit(Edit::SetRole { member: member_id(&mut later), role: Role::Facilitator });
            sync(&mut it.ana, &mut later);
        }
        assert!(open(&later, &file).unwrap().1.is_some());
        later.commit_edit(Edit::Accept(ben.identity().device_id()), NOW).unwrap();
        later.write_due_operations(NOW).unwrap();
        later.commit_edit(Edit::Reveal(it.review), NOW).unwrap();
        assert_counts(&mut later, member_id(&mut ben), &answer(1, "said:note"));
    }
}

#[test]
fn a_reply_leaves_a_finished_review_as_it_is() {
    let mut it = Invited::new(Secrecy::Open);
    let mut ben = it.answered("Ben", 2);
    it.commit(Edit::Reveal(it.review));
    assert!(!receive(&mut it.ana, &pack(&mut ben)));
    it.commit(Edit::CloseReview(it.review));
    let before = it.ana.snapshot();
    it.commit(Edit::Accept(ben.identity().device_id()));
    sync(&mut it.ana, &mut ben);
    assert_eq!(only_review(&it.ana.snapshot()).lanes, only_review(&before).lanes);
    assert_eq!(only_review(&ben.snapshot()).fingerprint, only_review(&before).fingerprint);
}

#[test]
fn a_second_use_waits_and_the_notes_of_a_declined_one_are_erased() {
    let mut it = Invited::new(Secrecy::Blind);
    let [mut ben, mut dan, mut eve] =
        [("Ben", 2), ("Dan", 4), ("Eve", 5)].map(|(name, seed)| it.answered(name, seed));
    assert_eq!(
        [&mut ben, &mut dan, &mut eve].map(|device| receive(&mut it.ana, &pack(device))),
        [true, false, false]
    );
    let waiting = it.ana.snapshot();
    assert_eq!(waiting.invited_people(only_review(&waiting)), ["Dan", "Eve"]);
    it.commit(Edit::Accept(dan.identity().device_id()));
    it.commit(Edit::Refuse(eve.identity().device_id()));
    assert_counts(&mut it.ana, member_id(&mut dan), &answer(1, "said:note"));
    assert!(!only_review(&it.ana.snapshot()).lanes.contains_key(&member_id(&mut eve)));
    let is_note = |record: &Vec<u8>| {
        SealedEnvelope::parse(record).unwrap().header().kind == EnvelopeKind::FreeText
    };
    let note = all_records(&mut eve).into_iter().find(is_note).unwrap();
    assert!(!all_records(&mut it.ana).contains(&note));
}

#[test]
fn a_device_that_is_admitted_as_a_members_new_one_answers_again_in_their_lane() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut laptop = it.answered("Cleo", 2);
    let member = member_id(&mut it.cleo);
    assert!(!receive(&mut it.ana, &pack(&mut laptop)));
    open_again(&mut laptop, &invite_as(&mut it.ana, Some(member), 10));
    assert!(!receive(&mut it.ana, &pack(&mut laptop)));
    it.commit(Edit::Accept(laptop.identity().device_id()));
    sync(&mut it.ana, &mut laptop);
    let lane = lane(&mut it.ana, member);
    assert_eq!(lane.counted[&question(0)].now.answer.as_deref(), Some(&answer(1, "said:note")));
    assert!(lane.submitted.is_some());
}

#[test]
fn a_known_person_answers_at_once_and_counts_without_coming_back() {
    let mut it = Invited::new(Secrecy::Blind);
    let member = member_id(&mut it.cleo);
    it.ticket = invite_as(&mut it.ana, Some(member), 10);
    let mut laptop = it.answered("Cleo", 2);
    assert!(!receive(&mut it.ana, &pack(&mut laptop)));
    it.commit(Edit::Accept(laptop.identity().device_id()));
    assert_counts(&mut it.ana, member, &answer(1, "said:note"));
}

#[test]
fn a_replaced_invitation_keeps_the_answers() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut ben = it.answered("Ben", 2);
    it.commit(Edit::RevokeInvite(it.ticket.invite_id()));
    assert_eq!(
        turn_away(&mut it.ana, &mut ben),
        Refusal::InvitationEnded(InvitationEnd::Withdrawn)
    );
    open_again(&mut ben, &invite_to_answer(&mut it.ana, 10));
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    assert_counts(&mut it.ana, member_id(&mut ben), &answer(1, "said:note"));
}

#[test]
fn an_invitation_to_another_review_keeps_the_answers() {
    let mut it = Invited::new(Secrecy::Open);
    let mut ben = it.answered("Ben", 2);
    let member = member_id(&mut ben);
    let assessment = only_review(&it.ana.snapshot()).assessment;
    it.commit(Edit::OpenReview {
        assessment,
        title: "Hamburg".to_owned(),
        secrecy: Secrecy::Open,
        due: None,
        assignments: Vec::new(),
    });
    let second = invite_to_answer(&mut it.ana, 10);
    assert_ne!(second.questionnaire.as_ref().unwrap().review, it.review);
    open_again(&mut ben, &second);
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    assert_eq!(it.ana.snapshot().reviews[&it.review].lanes[&member].counted.len(), 1);
    sync(&mut it.ana, &mut ben);
    assert_eq!(ben.snapshot().reviews[&it.review].lanes[&member].counted.len(), 1);
}

#[test]
fn answers_that_are_given_again_replace_only_older_ones() {
    for (offset, level) in [(0, 1), (120_000, 3)] {
        let mut it = Invited::new(Secrecy::Open);
        let mut laptop = sit(&it.ticket, "Cleo", 2);
        let member = member_id(&mut it.cleo);
        for (device, given, after) in [(&mut laptop, 1, 60_000), (&mut it.cleo, 3, offset)] {
            let answers = vec![(question(0), Some(answer(given, "")))];
            let edit = Edit::Answer { review: it.review, answers };
            device.commit_edit(edit, NOW.plus_millis(after)).unwrap();
        }
        sync(&mut it.ana, &mut it.cleo);
        open_again(&mut laptop, &invite_as(&mut it.ana, Some(member), 10));
        assert!(!receive(&mut it.ana, &pack(&mut laptop)));
        it.commit(Edit::Accept(laptop.identity().device_id()));
        sync(&mut it.ana, &mut laptop);
        let counted = lane(&mut it.ana, member).counted;
        assert_eq!(counted[&question(0)].now.answer.as_deref(), Some(&answer(level, "")));
    }
}

#[test]
fn a_guest_still_waits_when_the_inviting_device_is_revoked() {
    let mut it = Invited::new(Secrecy::Open);
    let guest = guests::add_guest(&mut it.ana, "Gus");
    let mut lost = join(&mut it.ana, "Ana", 4, JoinAs::OwnDevice);
    let mut gus = sit(&invite_as(&mut lost, Some(guest), 10), "Gus", 2);
    let mut thief = sit(&invite_as(&mut lost, Some(member_id(&mut it.cleo)), 11), "Cleo", 5);
    assert!(!receive(&mut lost, &pack(&mut gus)) && !receive(&mut lost, &pack(&mut thief)));
    sync(&mut it.ana, &mut lost);
    it.commit(Edit::RevokeDevice(lost.identity().device_id()));
    let device = gus.identity().device_id();
    assert_eq!(it.ana.control().requests.keys().collect::<Vec<_>>(), [&device]);
    it.commit(Edit::Accept(device));
    assert_eq!(it.ana.control().devices[&device], guest);
}

#[test]
fn a_ticket_carries_a_pack_that_is_not_shipped() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut pack: serde_json::Value =
        serde_json::from_slice(&framework::shipped_frameworks()[0].canonical_bytes()).unwrap();
    pack["id"] = "house".into();
    let create = Edit::CreateAssessment {
        pack: pack.to_string().into(),
        title: "House".to_owned(),
        scope: String::new(),
    };
    it.commit(Edit::OpenFirstReview {
        create: create.into(),
        title: "First".to_owned(),
        secrecy: Secrecy::Blind,
        due: None,
        assignments: Vec::new(),
    });
    let shown = sit(&invite_to_answer(&mut it.ana, 10), "Ben", 2).snapshot();
    assert_eq!(shown.framework_of(only_review(&shown)).unwrap().pack().id.to_string(), "house");
}

#[test]
fn an_altered_or_transplanted_reply_is_never_opened() {
    let it = Invited::new(Secrecy::Blind);
    let file = pack(&mut it.answered("Ben", 2));
    for position in (0..file.len()).step_by(17) {
        let mut altered = file.clone();
        altered[position] ^= 1;
        for bytes in [&altered[..], &file[..position]] {
            assert!(!matches!(open(&it.ana, bytes), Ok((_, Some(_)))), "{position}");
        }
    }
    let mut stolen = RequestFile::parse(&pack(&mut sit(&it.ticket, "Eve", 5))).unwrap();
    stolen.reply = RequestFile::parse(&file).unwrap().reply;
    assert_eq!(open(&it.ana, &stolen.encode()).unwrap_err(), BundleError::Damaged);
}

#[test]
fn a_reply_is_valid_only_whole_and_signed_by_its_device_with_its_ticket() {
    let it = Invited::new(Secrecy::Blind);
    let mut ben = it.answered("Ben", 2);
    let mut eve = it.answered("Eve", 5);
    let workspace = it.ana.workspace();
    let [genuine, other] =
        [&mut ben, &mut eve].map(|device| open(&it.ana, &pack(device)).unwrap().1.unwrap().reply);
    let is_valid = |reply: &Reply, signer: &Replica| {
        Reply::parse(workspace, &reply.sign(workspace, signer.identity().signer())).is_some()
    };
    assert!(is_valid(&genuine, &ben) && !is_valid(&genuine, &eve));
    let changes: [&dyn Fn(&mut Reply); 6] = [
        &|reply| reply.records.clone_from(&other.records),
        &|reply| reply.records.truncate(1),
        &|reply| drop(reply.records.remove(0)),
        &|reply| reply.lane_key = other.lane_key,
        &|reply| reply.claim.review = ReviewId::from_bytes([7; 16]),
        &|reply| reply.invite = Ticket { secret: [3; 16], ..it.ticket.clone() }.invite_id(),
    ];
    for (number, change) in changes.iter().enumerate() {
        let mut forged = genuine.clone();
        change(&mut forged);
        assert!(!is_valid(&forged, &ben), "{number}");
    }
}

#[test]
fn a_facilitator_can_neither_forge_a_submission_nor_bring_back_an_earlier_one() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut ben = it.answered("Ben", 2);
    let first = open(&it.ana, &pack(&mut ben)).unwrap().1.unwrap().reply;
    let mut refused = |op: ControlOp| refusal(it.ana.commit_op(op, NOW));
    assert_eq!(refused(first.to_op()), RejectReason::NoSuchDevice.into());
    write(&mut ben, it.review, answer(3, ""));
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    let submitted = lane(&mut it.ana, member_id(&mut ben)).submitted;

    // The inviter knows the ticket, but not the key of the device.
    let mut forged = first.clone();
    forged.claim.length = 99;
    forged.proof = it.ticket.prove_possession(
        &forged.card,
        it.ana.identity().signer(),
        ProofPurpose::Reply(&forged.claim),
    );
    assert_eq!(refusal(it.ana.commit_op(forged.to_op(), NOW)), RejectReason::NoProof.into());
    it.ana.commit_op(first.to_op(), NOW).unwrap();
    assert_eq!(lane(&mut it.ana, member_id(&mut ben)).submitted, submitted);
    sync(&mut it.ana, &mut it.cleo);
    assert_eq!(refusal(it.cleo.commit_op(first.to_op(), NOW)), RejectReason::NotFacilitator.into());
}

#[test]
fn a_removal_ends_all_earlier_invitations_of_the_person() {
    let mut it = Invited::new(Secrecy::Blind);
    let reminder = invite_to_answer(&mut it.ana, 10);
    let mut ben = it.answered("Ben", 2);
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    it.commit(Edit::Remove(member_id(&mut ben)));
    for ticket in [it.ticket.clone(), reminder] {
        it.ticket = ticket;
        let mut at_home = it.answered("IT Service Desk", 4);
        assert_eq!(
            turn_away(&mut it.ana, &mut at_home),
            Refusal::InvitationEnded(InvitationEnd::HolderRemoved)
        );
    }
    it.ticket = invite_to_answer(&mut it.ana, 11);
    let mut invited_again = it.answered("Ben", 5);
    receive(&mut it.ana, &pack(&mut invited_again));
    assert_eq!(it.ana.snapshot().requests.len(), 1);
}

#[test]
fn an_invitation_does_not_revive_with_the_next_review_whose_own_offers_the_answers() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut ben = it.answered("Ben", 2);
    answer_all(&mut it.ana, it.review, 1);
    it.commit(Edit::CloseReview(it.review));
    let assessment = only_review(&it.ana.snapshot()).assessment;
    it.commit(Edit::OpenReview {
        assessment,
        title: "Next".to_owned(),
        secrecy: Secrecy::Blind,
        due: Some(NOW.date()),
        assignments: Vec::new(),
    });
    assert_eq!(
        turn_away(&mut it.ana, &mut ben),
        Refusal::InvitationEnded(InvitationEnd::ReviewFinished)
    );

    open_again(&mut ben, &invite_to_answer(&mut it.ana, 10));
    let next = only_review(&ben.snapshot()).id;
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    sync(&mut it.ana, &mut ben);
    assert_eq!(decryptable(&mut it.ana), "");
    ben.save_edits(vec![Edit::Submit(next)], NOW).unwrap();
    sync(&mut it.ana, &mut ben);
    assert_eq!(
        it.ana.snapshot().reviews[&next].answer_of(member_id(&mut ben), &question(0)),
        Some(&answer(1, "said:note"))
    );
}

#[test]
fn the_questions_stay_open_between_the_admission_and_the_first_sync() {
    let mut it = Invited::new(Secrecy::Blind);
    let mut ben = sit(&it.ticket, "Ben", 2);
    assert!(receive(&mut it.ana, &pack(&mut ben)));
    assert!(ben.accept_admission(&it.ana.control_records().unwrap()).unwrap());
    ben.write_due_operations(NOW).unwrap();
    write(&mut restart(ben), it.review, answer(1, ""));
}

#[test]
fn an_invitation_to_a_review_that_was_left_open_waits_for_a_facilitator() {
    use muster_model::control::WaitReason;

    for (due_in_days, used_after_days, is_admitted) in [
        (Some(14), 74, true),
        (Some(14), 75, false),
        (None, 60, true),
        (None, 61, false),
        // The person was invited long after the due date.
        (Some(-400), 1, true),
    ] {
        let mut invited = Invited::new(Secrecy::Blind);
        let due = due_in_days.map(|it| NOW.date().plus_days(it));
        if due.is_some() {
            invited.commit(Edit::SetDue { review: invited.review, due });
        }
        let mut ben = invited.answered("Ben", 2);
        let ana = &mut invited.ana;
        let now = NOW.plus_millis(used_after_days * 86_400_000);
        let (request, reply) = open(ana, &pack(&mut ben)).unwrap();
        ana.answer_join_request(&request, now).unwrap();
        assert!(ana.keep_reply(&reply.unwrap(), now).unwrap());
        ana.write_due_operations(now).unwrap();
        let device = request.card.device;
        let reason = ana.control().requests.get(&device).map(|it| it.reason);
        assert_eq!(reason, (!is_admitted).then_some(WaitReason::Stale), "{used_after_days}");
        assert_eq!(ana.control().devices.contains_key(&device), is_admitted, "{used_after_days}");
    }
}
