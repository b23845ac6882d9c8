//! Tests of requests to guests: the members who can read their secrets and addresses.

use muster_model::{content::edit::GuestEdit, control::op::WrappedKey, document::DossierEdit};

use super::*;
use crate::format::{
    keys::{ContentKey, KeysPayload},
    request_book::{AskedMember, ContactEntry, ContactEvent, Letter, RequestBook, RequestSettings},
};

/// Ana's workspace with an open review and the guest Dora.
struct Asking {
    ana: Replica,
    assessment: AssessmentId,
    review: ReviewId,
    dora: MemberId,
}

impl Asking {
    fn new() -> Self {
        let mut ana = new_workspace();
        let assessment = create_assessment(&mut ana);
        let title = "H2".to_owned();
        let secrecy = Secrecy::Blind;
        let assignments = Vec::new();
        let open = Edit::OpenReview { assessment, title, secrecy, due: None, assignments };
        ana.commit_edit(open, NOW).unwrap();
        let add = GuestEdit::Add { name: "Dora".to_owned(), dimensions: Vec::new() };
        ana.commit_edit(Edit::Guest(add), NOW).unwrap();
        let workspace = ana.snapshot();
        let review = *workspace.reviews.keys().next().unwrap();
        let dora = workspace.members.values().find(|it| it.guest).unwrap().id;
        Self { ana, assessment, review, dora }
    }

    fn ask(&mut self, address: Option<&str>) -> RequestBook {
        let asked = AskedMember {
            member: self.dora,
            address: address.map(str::to_owned),
            route: None,
            entry: None,
        };
        self.ana.record_requests(self.review, &[asked], NOW).unwrap()
    }

    fn set_role(&mut self, other: &mut Replica, role: Role) {
        let member = member_id(other);
        self.ana.commit_edit(Edit::SetRole { member, role }, NOW).unwrap();
        sync(&mut self.ana, other);
    }
}

fn sent() -> ContactEntry {
    ContactEntry::new(ContactEvent::Sent(Letter::Request), NOW)
}

fn opening(text: &str) -> RequestSettings {
    RequestSettings { opening: Some(text.to_owned()), form: None }
}

#[test]
fn only_facilitators_read_requests_also_those_who_come_later() {
    let mut it = Asking::new();
    let mut ben = join(&mut it.ana, "Ben", 2, JoinAs::NewMember);
    let book = it.ask(Some("dora@example.org"));
    sync(&mut it.ana, &mut ben);
    assert_eq!(ben.request_book().requests(), []);
    assert!(matches!(ben.record_requests(it.review, &[], NOW), Err(WriteError::Refused(_))));
    it.set_role(&mut ben, Role::Facilitator);
    assert_eq!(ben.request_book().requests(), book.requests());
    assert_eq!(ben.request_book().address(it.review, it.dora), "dora@example.org");
    assert!(!it.ana.write_due_operations(NOW).unwrap() && !ben.write_due_operations(NOW).unwrap());
}

#[test]
fn a_code_is_random_and_stays_until_the_address_is_corrected() {
    let mut it = Asking::new();
    let mut twin = Asking::new();
    let first = it.ask(Some("dora@example.net"));
    assert_ne!(first.code(it.review, it.dora), twin.ask(None).code(twin.review, twin.dora));
    assert_eq!(it.ask(None).requests(), first.requests());
    assert!(!first.is_shared(&first.requests()[0]));
    let corrected = it.ask(Some("dora@example.org"));
    assert_ne!(corrected.code(it.review, it.dora), first.code(it.review, it.dora));
    assert!(corrected.is_shared(&corrected.requests()[0]));
}

#[test]
fn a_former_facilitator_learns_no_new_secret_and_the_old_codes_prove_nothing() {
    let mut asking = Asking::new();
    let mut ben = join(&mut asking.ana, "Ben", 2, JoinAs::NewMember);
    asking.set_role(&mut ben, Role::Facilitator);
    asking.ask(None);
    asking.set_role(&mut ben, Role::Respondent);
    let book = asking.ask(None);
    sync(&mut asking.ana, &mut ben);
    let known = ben.request_book();
    assert_eq!((known.requests().len(), book.requests().len()), (1, 2));
    assert_ne!(known.code(asking.review, asking.dora), book.code(asking.review, asking.dora));
    let shared: Vec<bool> = book.requests().iter().map(|it| book.is_shared(it)).collect();
    assert_eq!(shared, [true, false]);
}

#[test]
fn forged_copies_by_a_respondent_neither_expose_nor_withhold_a_key() {
    let mut asking = Asking::new();
    let mut ben = join(&mut asking.ana, "Ben", 2, JoinAs::NewMember);
    let mut cleo = join(&mut asking.ana, "Cleo", 3, JoinAs::NewMember);
    let book = asking.ask(None);
    let key = asking.ana.state.views.dossier(asking.assessment).unwrap().sealed_requests()[0].0;
    let forge =
        |to: &Replica| (key, WrappedKey { device: to.identity.device_id(), sealed: vec![1] });
    let forged = KeysPayload { wraps: vec![forge(&ben), forge(&cleo)], links: Vec::new() };
    ben.in_transaction(|it| it.write_keys(&forged)).unwrap();
    sync(&mut asking.ana, &mut ben);
    asking.set_role(&mut cleo, Role::Facilitator);
    assert_eq!(cleo.request_book().requests(), book.requests());
}

#[test]
fn a_key_that_an_entry_merely_names_is_not_passed_on() {
    let mut it = Asking::new();
    let mut ben = join(&mut it.ana, "Ben", 2, JoinAs::NewMember);
    it.ask(None);
    let key = it.ana.state.keys.keyring.insert(ContentKey::from_bytes([7; 32]));
    let edit = DossierEdit::Requests { key, sealed: "AAAA".to_owned() };
    it.ana.in_transaction(|ana| ana.write_dossier(it.assessment, &[edit], NOW)).unwrap();
    it.set_role(&mut ben, Role::Facilitator);
    assert!(!ben.request_book().requests().is_empty() && !ben.state.keys.keyring.contains(&key));
}

#[test]
fn addresses_go_with_the_notes_of_their_review() {
    let mut it = Asking::new();
    it.ask(Some("dora@example.org"));
    for edit in [Edit::CloseReview(it.review), erasure::erase_notes(it.review)] {
        it.ana.commit_edit(edit, NOW).unwrap();
    }
    assert_eq!(it.ana.request_book().requests()[0].address, "");
    assert_eq!(erasure::content_count(&mut it.ana), 0);
}

#[test]
fn the_route_and_the_time_of_asking_are_kept_without_changing_the_code() {
    let mut asking = Asking::new();
    let review = asking.review;
    let member = asking.dora;
    let code = asking.ask(Some("dora@example.com")).code(review, member);
    let sheet = Some(muster_scoring::answer::AnswerRoute::Sheet);
    let mut record = |route, entry| {
        let asked = AskedMember { member, address: None, route, entry };
        let book = asking.ana.record_requests(review, &[asked], NOW).unwrap();
        assert_eq!(book.code(review, member), code);
        (book.route(member), book.contacts.last().map(|it| it.entry.clone()))
    };
    assert_eq!(record(sheet, None), (sheet, None));
    assert_eq!(record(None, Some(sent())), (sheet, Some(sent())));
}

#[test]
fn the_latest_opening_is_kept_and_an_empty_one_restores_the_default() {
    let mut it = Asking::new();
    it.ana.record_with_settings(it.review, &[], opening("The board meets in May. "), NOW).unwrap();
    assert_eq!(it.ask(None).opening(), Some("The board meets in May."));
    let book = it.ana.record_with_settings(it.review, &[], opening(""), NOW).unwrap();
    assert_eq!((book.opening(), book.openings().len()), (None, 2));
}

#[test]
fn an_unreadable_entry_hides_no_other_request() {
    let mut it = Asking::new();
    let book = it.ask(None);
    let dossier = it.ana.state.views.dossier(it.assessment).unwrap();
    let (id, _) = dossier.sealed_requests().remove(0);
    let context = [b"muster requests v1".as_slice(), it.assessment.as_bytes()].concat();
    let sealed = it.ana.state.keys.keyring.get(&id).unwrap().seal([7; 24], &context, &[1, 0]);
    let sealed = data_encoding::BASE64.encode(&sealed);
    let edit = DossierEdit::Requests { key: id, sealed };
    it.ana.in_transaction(|ana| ana.write_dossier(it.assessment, &[edit], NOW)).unwrap();
    assert_eq!(it.ana.request_book().requests(), book.requests());
}

#[test]
fn an_address_is_still_known_when_its_review_is_unread() {
    let mut it = Asking::new();
    let book = it.ask(Some("dora@example.org"));
    let Asking { mut ana, assessment, review, dora } = it;
    answer_all(&mut ana, review, 1);
    ana.commit_edit(Edit::CloseReview(review), NOW).unwrap();
    unread::open_two_more(&mut ana, assessment);
    let folder = tempfile::tempdir().unwrap();
    let (mut ana, _) = stored_documents::reopen_in(folder.path(), ana, usize::MAX);
    assert_eq!(ana.request_book().requests(), book.requests());
    assert_eq!(ana.request_book().address(review, dora), "dora@example.org");
    assert!(ana.snapshot().reviews[&review].is_unread());
}
