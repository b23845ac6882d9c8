//! Tests of replicas: edits, and the exchange of records between members.

use muster_base::{
    ids::{AssessmentId, KeyId, MemberId, NodeId, ReviewId, WorkspaceId},
    time::Timestamp,
};
use muster_model::{
    content::edit::Edit,
    control::{
        ReviewState,
        fold::RejectReason,
        history_event::{EventKind, HistoryEvent, HistoryLine},
        op::{Role, Secrecy},
    },
    rights::refusal::Refusal,
    snapshot::{
        LaneAccess, Workspace,
        warning::{DeviceExit, Warning},
    },
};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework,
};

use super::{JoinAnswer, Replica, WorkspaceFounding, WriteError, keys::rule::SealingKey};
use crate::{
    format::{join_request::JoinRequest, keys::identity::Identity, ticket::Ticket},
    store::{EnvelopeStore as _, SqliteStore},
};

mod bundles;
mod erasure;
mod folders;
mod free_text;
mod gaps;
mod guest_requests;
mod guests;
mod introduction;
mod join_by_file;
mod joining;
mod large_reviews;
mod quota;
mod relay_move;
mod removal;
mod several_devices;
mod sitting;
mod stored_documents;
mod unread;
mod unsent;
mod versions;

const NOW: Timestamp = Timestamp(1_795_000_000_000);

/// Person who joins with a ticket.
#[derive(Clone, Copy, PartialEq, Eq)]
enum JoinAs {
    NewMember,
    /// The inviter, with a further device.
    OwnDevice,
}

/// A workspace with its founder's device.
fn new_workspace() -> Replica {
    let identity = Identity::from_seed([1; 32]);
    let founding =
        WorkspaceFounding::prepare(&identity, "Harbour", "Ana", "ana's laptop", NOW).unwrap();
    open_founded(&founding, identity)
}

/// Opens a replica whose log has the envelopes of `founding`.
fn open_founded(founding: &WorkspaceFounding, identity: Identity) -> Replica {
    let mut store = SqliteStore::in_memory().unwrap();
    store.append_envelopes(&founding.envelopes).unwrap();
    Replica::open(founding.workspace, identity, Box::new(store)).unwrap()
}

/// Opens a replica whose log is empty.
fn open_empty(workspace: WorkspaceId, identity: Identity) -> Replica {
    Replica::open(workspace, identity, Box::new(SqliteStore::in_memory().unwrap())).unwrap()
}

fn invite(host: &mut Replica, name: &str, join_as: JoinAs, seed: u8) -> Ticket {
    let ticket = Ticket::new(host.workspace(), [seed; 16]);
    let me = host.snapshot().me.unwrap();
    let edit = Edit::Invite {
        invite: ticket.invite_id(),
        role: Role::Respondent,
        member: (join_as == JoinAs::OwnDevice).then_some(me),
        dimensions: Vec::new(),
        expires: NOW.plus_millis(1_000_000),
        name: name.to_owned(),
    };
    host.commit_edit(edit, NOW).unwrap();
    ticket
}

/// Invites a further device of `member`, with a ticket that is valid for `valid_ms`.
fn invite_device(host: &mut Replica, member: MemberId, role: Role, valid_ms: u64) -> Ticket {
    let ticket = Ticket::new(host.workspace(), [7; 16]);
    let edit = Edit::Invite {
        invite: ticket.invite_id(),
        role,
        member: Some(member),
        dimensions: Vec::new(),
        expires: NOW.plus_millis(valid_ms),
        name: "Ben".to_owned(),
    };
    host.commit_edit(edit, NOW).unwrap();
    ticket
}

/// Checks that the whole log is as it was written, and nothing is missing.
fn assert_verified(replica: &mut Replica) {
    let report = replica.verify().unwrap();
    assert_eq!((report.problems, report.losses), (Vec::new(), Vec::new()));
}

fn join_request(ticket: &Ticket, identity: &Identity, name: &str) -> JoinRequest {
    JoinRequest::to_join(ticket, identity.device_card("laptop"), name, identity.signer())
}

fn join(host: &mut Replica, name: &str, seed: u8, join_as: JoinAs) -> Replica {
    let ticket = invite(host, name, join_as, seed);
    let identity = Identity::from_seed([seed; 32]);
    let answer = host.answer_join_request(&join_request(&ticket, &identity, name), NOW).unwrap();
    assert!(matches!(answer, JoinAnswer::Admitted { .. }), "{answer:?}");
    let mut joined = open_empty(ticket.workspace, identity);
    sync(host, &mut joined);
    joined
}

fn all_records(replica: &mut Replica) -> Vec<Vec<u8>> {
    replica.store.records_after(0, 100_000).unwrap().into_iter().map(|it| it.record).collect()
}

/// Sends all records of `from` to `to`.
fn send_records(from: &mut Replica, to: &mut Replica) {
    for result in to.accept_records(&all_records(from)).unwrap() {
        result.unwrap();
    }
}

fn control_key(replica: &Replica) -> KeyId {
    replica.control().current_key().unwrap()
}

/// Takes any key of `replica` for sealing, as a modified program can.
fn any_key(replica: &Replica, id: KeyId) -> SealingKey {
    SealingKey::forged(replica.state.keys.keyring.get(&id).unwrap().clone())
}

fn member_id(replica: &mut Replica) -> MemberId {
    replica.snapshot().me.unwrap()
}

/// Exchanges all records between two replicas, which then write due operations.
fn sync(a: &mut Replica, b: &mut Replica) {
    for _ in 0..3 {
        for refused in a
            .accept_records(&all_records(b))
            .unwrap()
            .into_iter()
            .chain(b.accept_records(&all_records(a)).unwrap())
        {
            refused.unwrap();
        }
        a.write_due_operations(NOW).unwrap();
        b.write_due_operations(NOW).unwrap();
    }
}

fn create_assessment(replica: &mut Replica) -> AssessmentId {
    let pack = framework::shipped_frameworks().first().unwrap().canonical_bytes();
    let edit =
        Edit::CreateAssessment { pack, title: "Security".to_owned(), scope: "all".to_owned() };
    replica.commit_edit(edit, NOW).unwrap();
    *replica.snapshot().assessments.keys().next().unwrap()
}

fn open_review(replica: &mut Replica, secrecy: Secrecy, people: &[MemberId]) -> ReviewId {
    let assessment = create_assessment(replica);
    let shipped = framework::shipped_frameworks();
    let dimensions = shipped.first().unwrap().dimensions();
    let assignments = people
        .iter()
        .flat_map(|member| dimensions.iter().map(|it| (*member, it.id.clone())))
        .collect();
    let title = "2026 H2".to_owned();
    let edit = Edit::OpenReview { assessment, title, secrecy, due: None, assignments };
    replica.commit_edit(edit, NOW).unwrap();
    *replica.snapshot().reviews.keys().next().unwrap()
}

fn answer_all(replica: &mut Replica, review: ReviewId, level: usize) {
    let shipped = framework::shipped_frameworks();
    let framework = shipped.first().unwrap();
    let answers: Vec<(NodeId, Option<Answer>)> = framework
        .questions()
        .into_iter()
        .filter_map(|it| {
            let option = framework.scale_of(it)?.options.get(level)?.id.clone();
            Some((it.id.clone(), Some(Answer::new(AnswerValue::Option(option)))))
        })
        .collect();
    replica.commit_edit(Edit::Answer { review, answers }, NOW).unwrap();
}

fn only_review(workspace: &Workspace) -> &muster_model::snapshot::Review {
    workspace.reviews.values().next().unwrap()
}

/// Returns the reason why an edit or a join request was refused.
fn refusal<T: std::fmt::Debug>(result: Result<T, WriteError>) -> Refusal {
    let Err(WriteError::Refused(why)) = result else { panic!("{result:?}") };
    why
}

/// Returns the reason of a refusal that exists as English text only.
fn refusal_message(result: Result<JoinAnswer, WriteError>) -> String {
    let why = refusal(result);
    let Refusal::Message(message) = why else { panic!("{why:?}") };
    message
}

#[test]
fn three_members_see_equal_answers_only_after_the_reveal() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    sync(&mut ana, &mut ben);
    let people: Vec<MemberId> = ana.snapshot().members.keys().copied().collect();
    assert_eq!(people.len(), 3);
    let id = open_review(&mut ana, Secrecy::Blind, &people);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    answer_all(&mut ben, id, 3);
    answer_all(&mut cleo, id, 1);
    ben.commit_edit(Edit::Submit(id), NOW).unwrap();
    // Cleo's answers reach Ben by way of Ana and the other way round; neither can read them.
    sync(&mut cleo, &mut ana);
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    let seen = ben.snapshot();
    let cleo_id = seen.members.values().find(|it| it.name == "Cleo").unwrap().id;
    assert_eq!(only_review(&seen).lanes[&cleo_id].access, LaneAccess::Sealed);
    assert!(only_review(&seen).lanes[&cleo_id].answers.is_empty());
    assert!(ben.sealed_count() > 0);
    assert!(only_review(&seen).sealed);
    // The facilitator reads early in a default blind review.
    assert_eq!(only_review(&ana.snapshot()).lanes[&cleo_id].access, LaneAccess::Readable);

    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    sync(&mut ana, &mut cleo);
    let shown = [ana.snapshot(), ben.snapshot(), cleo.snapshot()];
    for it in &shown {
        let review = only_review(it);
        assert_eq!(review.state, ReviewState::Revealed);
        assert_eq!(review.fingerprint, only_review(&shown[0]).fingerprint);
        assert_eq!(review.result, only_review(&shown[0]).result);
        assert!(!review.sealed);
        assert_eq!(it.warnings, []);
    }
    assert!(
        only_review(&shown[0])
            .disagreements
            .iter()
            .any(muster_scoring::advice::disagreement::Disagreement::is_any)
    );
}

#[test]
fn two_devices_of_one_person_share_a_lane_and_show_their_conflict() {
    let mut ana = new_workspace();
    let me = ana.snapshot().me.unwrap();
    let mut phone = join(&mut ana, "Ana", 2, JoinAs::OwnDevice);
    assert_eq!(phone.snapshot().me, Some(me));
    let id = open_review(&mut ana, Secrecy::Blind, &[me]);
    sync(&mut ana, &mut phone);
    answer_all(&mut ana, id, 3);
    answer_all(&mut phone, id, 1);
    sync(&mut ana, &mut phone);
    for it in [ana.snapshot(), phone.snapshot()] {
        let lane = &only_review(&it).lanes[&me];
        assert!(!lane.answers.is_empty());
        assert!(lane.answers.values().all(muster_scoring::answer::AnswerState::is_conflict));
    }
    assert_eq!(
        only_review(&ana.snapshot()).fingerprint,
        only_review(&phone.snapshot()).fingerprint
    );
}

#[test]
fn a_ticket_admits_one_device_to_its_workspace() {
    let mut ana = new_workspace();
    let ticket = invite(&mut ana, "Ben", JoinAs::NewMember, 9);
    let ben = Identity::from_seed([2; 32]);
    let eve = Identity::from_seed([3; 32]);
    assert!(matches!(
        ana.answer_join_request(&join_request(&ticket, &ben, "Ben"), NOW),
        Ok(JoinAnswer::Admitted { .. })
    ));
    // Asking again is no second use.
    assert!(matches!(
        ana.answer_join_request(&join_request(&ticket, &ben, "Ben"), NOW),
        Ok(JoinAnswer::Admitted { .. })
    ));
    assert_eq!(
        refusal_message(ana.answer_join_request(&join_request(&ticket, &eve, "Eve"), NOW)),
        "it was already used"
    );
    let late = invite(&mut ana, "Eve", JoinAs::NewMember, 10);
    let after_expiry = NOW.plus_millis(2_000_000);
    let answer = ana.answer_join_request(&join_request(&late, &eve, "Eve"), after_expiry);
    assert_eq!(answer.unwrap(), JoinAnswer::Waiting { keeper: None });
    let mut stolen = join_request(&late, &eve, "Eve");
    stolen.card = ben.device_card("laptop");
    assert!(refusal_message(ana.answer_join_request(&stolen, NOW)).starts_with("the proof"));
    let mut foreign = join_request(&late, &eve, "Eve");
    foreign.workspace = WorkspaceId::from_bytes([7; 32]);
    assert_eq!(
        refusal_message(ana.answer_join_request(&foreign, NOW)),
        "it is for another organisation"
    );
}

#[test]
fn a_rejected_edit_stores_nothing() {
    let mut ana = new_workspace();
    let me = ana.snapshot().me.unwrap();
    let id = open_review(&mut ana, Secrecy::Open, &[me]);
    let before = (all_records(&mut ana).len(), ana.snapshot());
    let bad = Answer::new(AnswerValue::Option("nine".parse().unwrap()));
    let question: NodeId = framework::shipped_frameworks()[0].questions()[0].id.clone();
    let edit = Edit::Answer { review: id, answers: vec![(question, Some(bad))] };
    assert!(ana.commit_edit(edit, NOW).is_err());
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    assert_eq!(
        refusal(ana.commit_edit(Edit::Reveal(id), NOW)),
        RejectReason::AlreadyRevealed.into()
    );
    assert_eq!(all_records(&mut ana).len(), before.0 + 1);
    assert_verified(&mut ana);
}

#[test]
fn changes_after_submitting_count_at_the_reveal() {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let member = ben.snapshot().me.unwrap();
    let id = open_review(&mut ana, Secrecy::Blind, &[member]);
    sync(&mut ana, &mut ben);
    answer_all(&mut ben, id, 1);
    ben.commit_edit(Edit::Submit(id), NOW).unwrap();
    for level in [2, 3] {
        let before = ben.index().count();
        answer_all(&mut ben, id, level);
        assert_eq!(
            ben.index().count(),
            before + 2,
            "all answers are one change, followed by one submission"
        );
    }
    sync(&mut ana, &mut ben);
    ana.commit_edit(Edit::Reveal(id), NOW).unwrap();
    sync(&mut ana, &mut ben);
    for replica in [&mut ana, &mut ben] {
        let shown = replica.snapshot();
        let lane = &only_review(&shown).lanes[&member];
        assert!(!lane.counted.is_empty() && lane.counted == lane.answers);
        assert!(lane.late.is_empty() && lane.alarm.is_none(), "{:?}", lane.alarm);
        let submitted = |it: &&HistoryLine| matches!(it.what.kind, EventKind::Submitted(_));
        assert_eq!(
            shown.events.iter().filter(submitted).count(),
            1,
            "the history shows one submission"
        );
    }
    let submitted_at_reveal = only_review(&ben.snapshot()).lanes[&member].submitted.clone();
    answer_all(&mut ben, id, 0);
    let shown = ben.snapshot();
    let lane = &only_review(&shown).lanes[&member];
    assert!(
        lane.submitted == submitted_at_reveal && !lane.late.is_empty(),
        "after the reveal it is too late"
    );
}
