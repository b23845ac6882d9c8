//! Another device's order to erase, in the log and in a backup; dated copies.

use muster_model::content::free_text::FreeTextEdit;

use super::*;
use crate::{
    format::{envelope::SealedEnvelope, keys::identity::RecoverySecret},
    replica::tests::{
        all_records,
        erasure::{closed_review, content_count, erase_notes, promote_to_owner},
        free_text, open_empty, send_records,
    },
    transport::folder::{TrialRestore, pending_erasures},
};

/// The backup folder of one device.
pub(in crate::replica::tests) struct Backup {
    folder: FolderSync,
    files: Files,
}

impl Backup {
    pub(in crate::replica::tests) fn new() -> Self {
        Self { folder: FolderSync::new(FolderKind::Backup), files: Files::new() }
    }

    /// Takes a turn, and returns whether the user is asked to agree to an erasure.
    pub(in crate::replica::tests) fn asks(&mut self, replica: &mut Replica) -> bool {
        Client::turn_of(replica, &mut self.folder, &mut self.files, Urgency::Now, 0);
        !pending_erasures(replica, &[&self.folder]).is_empty()
    }

    /// Returns the free text in it that the keys of `replica` open.
    pub(in crate::replica::tests) fn words(&self, replica: &Replica) -> String {
        let records =
            self.files.values().flat_map(|it| replica.open_bundle(it, None).unwrap().records);
        free_text::decryptable_in(replica, &records.collect::<Vec<_>>())
    }
}

/// Returns the number of different records in `files` that have content which could be erased.
fn backed_up_content(replica: &Replica, files: &Files) -> usize {
    let records = files.values().flat_map(|it| replica.open_bundle(it, None).unwrap().records);
    let complete = records.filter(|record| {
        SealedEnvelope::parse(record)
            .is_ok_and(|it| it.header().kind.may_be_bare() && !it.is_bare())
    });
    complete.collect::<std::collections::BTreeSet<_>>().len()
}

/// Returns another device with `identity` and `records`.
fn open_copy(of: &Replica, identity: Identity, records: &[Vec<u8>]) -> Replica {
    let mut copy = open_empty(of.workspace(), identity);
    copy.accept_records(records).unwrap();
    copy
}

#[test]
fn the_log_is_erased_on_arrival_and_the_backup_when_its_user_agrees() {
    for case in 0..3 {
        let (mut ana, mut ben, review) = closed_review();
        let member = member_id(&mut ben);
        let records = all_records(&mut ana);
        // Not even this device's own signature counts as consent.
        let thief = open_copy(&ana, ana.identity().clone(), &records);
        let mut ana = Client::new(ana, FolderKind::Backup);
        let mut files = Files::new();
        ana.visit(&mut files);
        let all = content_count(&mut ana.replica);
        let (mut author, order) = match case {
            0 => (thief, FreeTextEdit::EraseNotes(review)),
            1 => (thief, FreeTextEdit::Erase(member)),
            _ => (ben, FreeTextEdit::Withdraw { review, member, question: free_text::question(0) }),
        };
        author.commit_edit(Edit::FreeText(order), NOW).unwrap();
        send_records(&mut author, &mut ana.replica);
        let rest = content_count(&mut author);
        assert!(rest < all && content_count(&mut ana.replica) == rest, "{case}");
        for day in [0, 15, 400] {
            ana.turn(&mut files, Urgency::Now, day * DAY);
            assert_eq!(backed_up_content(&ana.replica, &files), all, "{case}");
        }
        let pending = pending_erasures(&ana.replica, &[&ana.folder]).remove(0);
        ana.replica.confirm_erasures(&pending.orders).unwrap();
        ana.replica.rebuild_state().unwrap();
        assert_eq!(pending_erasures(&ana.replica, &[&ana.folder]), []);
        ana.turn(&mut files, Urgency::Now, 400 * DAY);
        assert_eq!(backed_up_content(&ana.replica, &files), rest, "{case}");
    }
}

#[test]
fn a_dated_copy_brings_back_what_the_thief_of_an_owners_laptop_erased() {
    let (mut stolen, mut ben, review) = closed_review();
    let code = RecoverySecret::parse(&stolen.replace_recovery_code(NOW).unwrap()).unwrap();
    sync(&mut stolen, &mut ben);
    let mut ben = Client::new(ben, FolderKind::Backup);
    let mut files = Files::new();
    ben.visit(&mut files);
    let dated = files.keys().find(|it| it.contains("/c-")).unwrap().clone();
    stolen.commit_edit(erase_notes(review), NOW).unwrap();
    send_records(&mut stolen, &mut ben.replica);
    ben.turn(&mut files, Urgency::Now, DAY);
    assert_eq!(free_text::shown(&mut ben.replica), "");

    let records = ben.replica.open_bundle(&files[&dated], None).unwrap().records;
    let identity = Identity::from_seed([9; 32]);
    let owner = member_id(&mut stolen);
    let mut new = open_copy(&stolen, identity.clone(), &records);
    let card = identity.device_card("new laptop");
    let request = crate::format::join_request::JoinRequest::with_code(
        new.workspace(),
        &code,
        owner,
        card,
        identity.signer(),
    );
    new.enter_recovery_code(&code).unwrap();
    new.admit_with_code(&request, owner, NOW).unwrap();
    new.commit_edit(Edit::RevokeDevice(stolen.identity().device_id()), NOW).unwrap();
    sync(&mut new, &mut ben.replica);
    assert_eq!([&mut new, &mut ben.replica].map(free_text::shown), ["note"; 2]);
}

#[test]
fn the_last_copy_from_before_an_order_stays_until_the_user_agrees() {
    let mut ana = Client::new(new_workspace(), FolderKind::Backup);
    let review = open_review(&mut ana.replica, Secrecy::Open, &[]);
    let mut files = Files::new();
    ana.visit(&mut files);
    let before_the_note = files.keys().find(|it| it.contains("/c-")).unwrap().clone();
    free_text::write(&mut ana.replica, review, free_text::answer(1, "note"));
    ana.visit(&mut files);
    let member = member_id(&mut ana.replica);
    let records = all_records(&mut ana.replica);
    let mut thief = open_copy(&ana.replica, ana.replica.identity().clone(), &records);
    let order = FreeTextEdit::Withdraw { review, member, question: free_text::question(0) };
    thief.commit_edit(Edit::FreeText(order), NOW).unwrap();
    send_records(&mut thief, &mut ana.replica);
    for (day, level) in (1..6).zip([0, 1, 2, 1, 0]) {
        answer_all(&mut ana.replica, review, level);
        ana.turn(&mut files, Urgency::Now, day * DAY);
        assert!(files.contains_key(&before_the_note), "day {day}");
    }
    let pending = pending_erasures(&ana.replica, &[&ana.folder]).remove(0);
    ana.replica.confirm_erasures(&pending.orders).unwrap();
    ana.turn(&mut files, Urgency::Now, 6 * DAY);
    assert!(!files.contains_key(&before_the_note));
}

#[test]
fn a_backup_keeps_three_dated_copies_and_survives_the_loss_of_any_file() {
    let mut ana = new_workspace();
    let review = open_review(&mut ana, Secrecy::Open, &[]);
    let mut ana = Client::new(ana, FolderKind::Backup);
    let mut files = Files::new();
    for (day, level) in (0..5).zip([0, 1, 2, 1, 0]) {
        answer_all(&mut ana.replica, review, level);
        ana.turn(&mut files, Urgency::Now, day * DAY);
    }
    assert_eq!(ana.turn(&mut files, Urgency::Now, 9 * DAY), 0, "nothing has changed");
    let days: Vec<&str> = files.keys().filter_map(|it| it.split_once("/c-")?.1.get(..10)).collect();
    assert_eq!(days, [2, 3, 4].map(|it| NOW.plus_millis(it * DAY).date().to_string()));
    let restores_without = |lost: &dyn Fn(&str) -> bool| {
        let mut trial = TrialRestore::begin(&ana.replica, &Attachments::default()).unwrap();
        let rest = files.iter().filter(|(path, _)| !lost(path));
        trial.take_in(rest.map(|(path, it)| (path.clone(), Ok(it.clone()))).collect()).unwrap();
        trial.is_complete()
    };
    assert!(files.keys().all(|lost| restores_without(&|it| it == lost)));
    assert!(!restores_without(&|it| it.contains("/r-") || it.contains(days[2])));
}

#[test]
fn the_last_copy_for_the_users_code_stays_when_another_owner_replaces_the_code() {
    let (mut ana, mut ben, _) = closed_review();
    promote_to_owner(&mut ana, &mut ben);
    let mut ana = Client::new(ana, FolderKind::Backup);
    let mut files = Files::new();
    ana.visit(&mut files);
    let own = files.keys().find(|it| it.contains("/c-")).unwrap().clone();
    for day in 0..5 {
        ben.replace_recovery_code(NOW).unwrap();
        send_records(&mut ben, &mut ana.replica);
        ana.turn(&mut files, Urgency::Now, day * DAY);
        assert!(files.contains_key(&own));
    }
    ana.replica.replace_recovery_code(NOW).unwrap();
    ana.turn(&mut files, Urgency::Now, 5 * DAY);
    assert!(!files.contains_key(&own));
}
