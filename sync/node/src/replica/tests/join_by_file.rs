//! Tests of joining by file: a device sends a request, and a member answers with a bundle.

use muster_model::control::InvitationEnd;

use super::*;
use crate::{
    format::bundle::{self, BundleError, BundleKeys, RequestFile},
    replica::PackedFiles,
};

/// Writes the request file of a device that joins with `ticket`.
fn request_file(ticket: &Ticket, identity: &Identity, name: &str) -> Vec<u8> {
    RequestFile::seal(&join_request(ticket, identity, name), [7; 24]).encode()
}

/// Hands a request file to a member; `None` if it doesn't open there.
fn answer_request_file(
    host: &mut Replica,
    file: &[u8],
    now: Timestamp,
) -> Option<Result<JoinAnswer, WriteError>> {
    let request = host.open_request_file(&RequestFile::parse(file).unwrap())?;
    Some(host.answer_join_request(&request, now))
}

/// Opens a bundle as a device that isn't in the workspace yet.
fn open_bundle_as(
    file: &[u8],
    workspace: WorkspaceId,
    identity: &Identity,
) -> Result<Vec<Vec<u8>>, BundleError> {
    let keys = BundleKeys { identity, passphrase: None };
    bundle::open_bundle(file, workspace, keys).map(|it| it.records)
}

#[test]
fn the_answer_to_a_request_file_admits_only_the_device_that_asked() {
    let mut ana = new_workspace();
    let me = ana.snapshot().me.unwrap();
    let id = open_review(&mut ana, Secrecy::Open, &[me]);
    answer_all(&mut ana, id, 2);
    let ticket = invite(&mut ana, "Benjamin", JoinAs::NewMember, 2);
    let ben = Identity::from_seed([2; 32]);
    let eve = Identity::from_seed([3; 32]);

    let file = request_file(&ticket, &ben, "Benjamin");
    assert!(!file.windows(8).any(|it| it == b"Benjamin"), "outsiders read no name");
    for _ in 0..2 {
        let answer = answer_request_file(&mut ana, &file, NOW).unwrap().unwrap();
        assert!(matches!(answer, JoinAnswer::Admitted { .. }), "{answer:?}");
        assert_eq!(ana.snapshot().members.len(), 2, "a replayed request admits nobody else");
    }
    let device = ben.device_id();
    let answer =
        ana.pack_for_device(&device, NOW, &PackedFiles::default()).unwrap().to_bytes().unwrap();
    assert_eq!(open_bundle_as(&answer, ticket.workspace, &eve), Err(BundleError::NotForUs));

    let records = open_bundle_as(&answer, ticket.workspace, &ben).unwrap();
    let admission = Replica::preview_admission(ticket.workspace, &ben, &records).unwrap();
    let (genesis, summary) = admission.unwrap();
    assert_eq!(genesis.id().as_bytes(), ticket.workspace.as_bytes());
    assert_eq!((summary.changes.people.len(), summary.refused), (2, Vec::new()));
    let mut store = SqliteStore::in_memory().unwrap();
    store.append_envelopes(&[genesis]).unwrap();
    let mut joined = Replica::open(ticket.workspace, ben, Box::new(store)).unwrap();
    joined.import_records(&records).unwrap();
    assert_eq!(joined.snapshot().reviews[&id].fingerprint, ana.snapshot().reviews[&id].fingerprint);
}

#[test]
fn a_request_that_arrives_after_the_expiry_waits_for_a_member_who_may_invite() {
    let mut ana = new_workspace();
    let mut cleo = join(&mut ana, "Cleo", 3, JoinAs::NewMember);
    let ticket = invite(&mut ana, "Ben", JoinAs::NewMember, 4);
    sync(&mut ana, &mut cleo);
    let ben = Identity::from_seed([2; 32]);
    let eve = Identity::from_seed([5; 32]);
    let after_expiry = NOW.plus_millis(2_000_000);
    let file = request_file(&ticket, &ben, "Ben");
    for member in [&mut ana, &mut cleo] {
        let answer = answer_request_file(member, &file, after_expiry).unwrap().unwrap();
        assert!(matches!(answer, JoinAnswer::Waiting { .. }), "{answer:?}");
    }
    let accept = || Edit::Accept(ben.device_id());
    assert_eq!(
        refusal(cleo.commit_edit(accept(), after_expiry)),
        RejectReason::NotFacilitator.into()
    );
    ana.commit_edit(accept(), after_expiry).unwrap();
    sync(&mut ana, &mut cleo);
    assert_eq!((cleo.snapshot().members.len(), cleo.snapshot().requests.len()), (3, 0));

    let second = request_file(&ticket, &eve, "Eve");
    let answer = answer_request_file(&mut ana, &second, after_expiry).unwrap();
    assert_eq!(refusal_message(answer), "it was already used");
}

#[test]
fn a_request_file_needs_a_known_ticket_that_is_not_revoked() {
    let mut ana = new_workspace();
    let ben = Identity::from_seed([2; 32]);
    let [valid, revoked] = [4, 5].map(|seed| invite(&mut ana, "Ben", JoinAs::NewMember, seed));
    let file = request_file(&valid, &ben, "Ben");
    let revoked_file = request_file(&revoked, &ben, "Ben");
    ana.commit_edit(Edit::RevokeInvite(revoked.invite_id()), NOW).unwrap();
    assert_eq!(
        refusal(answer_request_file(&mut ana, &revoked_file, NOW).unwrap()),
        Refusal::InvitationEnded(InvitationEnd::Withdrawn)
    );

    let unknown = Ticket { secret: [9; 16], ..valid.clone() };
    assert!(answer_request_file(&mut ana, &request_file(&unknown, &ben, "Ben"), NOW).is_none());
    let mut altered = file.clone();
    *altered.last_mut().unwrap() ^= 1;
    assert!(answer_request_file(&mut ana, &altered, NOW).is_none());
    assert_eq!(ana.snapshot().members.len(), 1);
}

#[test]
fn a_bundle_without_an_admission_admits_no_device() {
    let mut ana = new_workspace();
    let ticket = invite(&mut ana, "Ben", JoinAs::NewMember, 2);
    let ben = Identity::from_seed([2; 32]);
    let before = all_records(&mut ana);
    let known = ana.holdings();
    answer_request_file(&mut ana, &request_file(&ticket, &ben, "Ben"), NOW).unwrap().unwrap();
    let later = ana
        .pack_bundle(Some(&known), None, NOW, &PackedFiles::default())
        .unwrap()
        .0
        .to_bytes()
        .unwrap();
    for records in [before, open_bundle_as(&later, ticket.workspace, &ben).unwrap()] {
        let admission = Replica::preview_admission(ticket.workspace, &ben, &records).unwrap();
        assert!(admission.is_none());
    }
}

#[test]
fn other_files_are_rejected_with_the_reason() {
    let ticket = invite(&mut new_workspace(), "Ben", JoinAs::NewMember, 2);
    let file = request_file(&ticket, &Identity::from_seed([2; 32]), "Ben");
    let refused = |bytes: &[u8]| RequestFile::parse(bytes).unwrap_err();
    assert_eq!(refused(b"a letter"), BundleError::NotABundle);
    assert!(matches!(refused(&file[..60]), BundleError::Damaged));
    let mut newer = file.clone();
    newer[13] += 1;
    assert_eq!(refused(&newer), BundleError::OtherFormat(muster_base::version::OtherFormat::Newer));
    let long = [&file[..46], &vec![0x40; 0x4042]].concat();
    assert_eq!(refused(&long), BundleError::TooLarge);
}
