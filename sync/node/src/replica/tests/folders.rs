//! Exchange through a folder in memory. The simulation in `tests/world` plays folders that
//! misbehave.

pub(super) mod backups;

use std::collections::BTreeMap;

use muster_base::{
    ids::{EnvelopeId, ReviewId},
    time::Timestamp,
};
use muster_model::{
    content::edit::Edit,
    control::op::{Role, Secrecy},
};

use super::{
    JoinAs, NOW, answer_all, join, member_id, new_workspace, only_review, open_review, sync,
};
use crate::{
    format::{
        bundle::BundleContent,
        keys::identity::{Identity, SignedStatement},
    },
    replica::Replica,
    transport::folder::{
        Attachments, FileFlaw, FileStamp, FolderAction, FolderKind, FolderListing, FolderNotice,
        FolderSync, Urgency, pack_move_notice, subfolder_name,
    },
};

const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * 60 * MINUTE;

type Files = BTreeMap<String, Vec<u8>>;

fn stamp(bytes: &[u8]) -> FileStamp {
    FileStamp { length: bytes.len().try_into().unwrap(), modified: 0 }
}

/// A device with its knowledge of the folder.
struct Client {
    replica: Replica,
    folder: FolderSync,
}

impl Client {
    fn new(replica: Replica, kind: FolderKind) -> Self {
        Self { replica, folder: FolderSync::new(kind) }
    }

    /// Takes a turn `after_ms` from the beginning. Returns the number of files that it wrote.
    fn turn(&mut self, files: &mut Files, urgency: Urgency, after_ms: u64) -> usize {
        Self::turn_of(&mut self.replica, &mut self.folder, files, urgency, after_ms)
    }

    fn turn_of(
        replica: &mut Replica,
        folder: &mut FolderSync,
        files: &mut Files,
        urgency: Urgency,
        after_ms: u64,
    ) -> usize {
        let now = Timestamp(NOW.0 + after_ms);
        let none = Attachments::default();
        let listing: FolderListing =
            files.iter().map(|(path, it)| (path.clone(), Some(stamp(it)))).collect();
        folder.note_losses(&listing, &none, now);
        let paths = folder.files_to_read(&listing, replica, &none, now);
        let read = paths.into_iter().map(|it| (it.clone(), Ok(files[&it].clone())));
        folder.take_in(replica, read.collect()).unwrap();
        replica.write_due_operations(now).unwrap();
        let mut written = 0;
        loop {
            let actions = folder.next_batch(replica, &none, urgency, now).unwrap();
            if actions.is_empty() {
                return written;
            }
            for action in actions {
                match action {
                    FolderAction::Write(file) => {
                        let stamp = stamp(&file.bytes);
                        assert!(files.insert(file.path.clone(), file.bytes.clone()).is_none());
                        folder.note_written(file, stamp, now);
                        written += 1;
                    }
                    FolderAction::Delete(path) => {
                        files.remove(&path).unwrap();
                        folder.note_deleted(&path);
                    }
                }
            }
        }
    }

    fn visit(&mut self, files: &mut Files) -> usize {
        self.turn(files, Urgency::Now, 0)
    }

    fn ids(&self) -> Vec<EnvelopeId> {
        self.replica.index().all_ids().map(|(id, _)| id).collect()
    }
}

/// Returns Ana, the owner, and Ben with an open review, after both have used the folder.
fn team() -> (Client, Client, Files, ReviewId) {
    let mut ana = new_workspace();
    let mut ben = join(&mut ana, "Ben", 2, JoinAs::NewMember);
    let review = open_review(&mut ana, Secrecy::Blind, &[member_id(&mut ben)]);
    let [mut ana, mut ben] = [ana, ben].map(|it| Client::new(it, FolderKind::Shared));
    let mut files = Files::new();
    ana.visit(&mut files);
    ben.visit(&mut files);
    // The first answer brings a new key, which is written at once.
    answer_all(&mut ben.replica, review, 0);
    ben.visit(&mut files);
    ana.visit(&mut files);
    (ana, ben, files, review)
}

#[test]
fn answers_wait_some_minutes_and_a_submission_does_not() {
    let (mut ana, mut ben, mut files, review) = team();
    answer_all(&mut ben.replica, review, 1);
    assert!(!ben.folder.is_current(&ben.replica, 0));
    assert_eq!(ben.turn(&mut files, Urgency::Routine, MINUTE / 2), 0);
    assert_eq!(ben.turn(&mut files, Urgency::Routine, 3 * MINUTE), 0);
    assert!(ben.turn(&mut files, Urgency::Routine, 4 * MINUTE) > 0);
    assert!(ben.folder.is_current(&ben.replica, 0));

    ben.replica.commit_edit(Edit::Submit(review), NOW).unwrap();
    assert!(ben.turn(&mut files, Urgency::Routine, 4 * MINUTE) > 0);
    assert_eq!(ana.turn(&mut files, Urgency::Routine, 4 * MINUTE), 1, "her receipt");
    assert_eq!(ana.ids(), ben.ids());
    assert_eq!(ben.turn(&mut files, Urgency::Now, 9 * DAY), 0, "a receipt gets no receipt");
    assert_eq!(ana.turn(&mut files, Urgency::Now, 9 * DAY), 0);
}

#[test]
fn answers_that_arrive_together_with_their_authors_removal_do_not_count() {
    let (mut ana, mut ben, mut files, review) = team();
    let mut cleo = join(&mut ana.replica, "Cleo", 3, JoinAs::NewMember);
    let member = member_id(&mut cleo);
    let role = Role::Facilitator;
    ana.replica.commit_edit(Edit::SetRole { member, role }, NOW).unwrap();
    let mut cleo = Client::new(cleo, FolderKind::Shared);
    for _ in 0..2 {
        for client in [&mut ana, &mut cleo, &mut ben] {
            client.visit(&mut files);
        }
    }
    let ben_id = member_id(&mut ben.replica);
    let answers =
        |it: &mut Client| only_review(&it.replica.snapshot()).lanes[&ben_id].counted.clone();
    let before = answers(&mut cleo);
    ana.replica.commit_edit(Edit::Remove(ben_id), NOW).unwrap();
    ana.visit(&mut files);
    answer_all(&mut ben.replica, review, 3);
    ben.visit(&mut files);
    // Cleo can open Ben's file with the key that she has. The removal is sealed with one that she
    // has to get first.
    cleo.visit(&mut files);
    assert!(ben.ids().iter().all(|it| cleo.replica.index().contains(it)));
    assert_eq!(answers(&mut cleo), before);
    assert!(ben.folder.skipped_files().iter().any(|it| it.flaw == FileFlaw::NoKey));
}

#[test]
fn many_files_are_merged_and_deleted_a_week_later() {
    let (mut ana, mut ben, mut files, review) = team();
    let subfolder = subfolder_name(ben.replica.identity().device_id());
    let count = |files: &Files| files.keys().filter(|it| it.starts_with(&subfolder)).count();
    for level in 0..32 {
        answer_all(&mut ben.replica, review, 1 + level % 2);
        ben.visit(&mut files);
    }
    ben.turn(&mut files, Urgency::Now, 6 * DAY);
    assert!(count(&files) > 64);
    assert_eq!(ben.turn(&mut files, Urgency::Now, 7 * DAY), 0);
    assert!(count(&files) < 8, "{}", count(&files));
    ana.visit(&mut files);
    assert_eq!(ana.ids(), ben.ids());
}

#[test]
fn lost_files_of_a_colleague_are_written_again_after_a_day_and_in_a_backup_at_once() {
    let (mut ana, mut ben, mut files, review) = team();
    answer_all(&mut ben.replica, review, 2);
    ben.replica.commit_edit(Edit::Submit(review), NOW).unwrap();
    sync(&mut ana.replica, &mut ben.replica);
    let is_complete = |it: &Client| it.ids().iter().all(|id| it.folder.holds(id));
    ana.visit(&mut files);
    assert!(!is_complete(&ana), "Ben is expected to write them");
    ana.turn(&mut files, Urgency::Routine, DAY + MINUTE);
    assert!(is_complete(&ana));

    let mut backup = Client::new(ana.replica, FolderKind::Backup);
    backup.visit(&mut Files::new());
    assert!(is_complete(&backup));
}

#[test]
fn only_a_facilitators_signature_makes_a_move_notice() {
    let (mut ana, mut ben, mut files, _) = team();
    let [anas, bens] = [&ana, &ben].map(|it| it.replica.identity().device_id());
    assert!(pack_move_notice(&mut ben.replica, "Mine", NOW).unwrap().is_none());
    // Ben makes notices by hand, in his own name and in Ana's.
    let signed =
        [b"muster folder moved v1".as_slice(), ben.replica.workspace().as_bytes(), b"Mine"]
            .concat();
    let signature = SignedStatement::sign(ben.replica.identity().signer(), &signed).signature;
    for (path, author) in [("own", bens), ("forged", anas)] {
        let records = [[author.as_bytes().as_slice(), &signature, b"Mine"].concat()];
        let content = BundleContent { records: &records, ..BundleContent::default() };
        let bundle = ben.replica.pack_for_key(content, NOW).unwrap();
        files.insert(path.to_owned(), [b"MUSTERMOVED\x01".as_slice(), &bundle].concat());
    }
    for client in [&mut ana, &mut ben] {
        client.visit(&mut files);
        assert_eq!(client.folder.notice(&client.replica), None);
        assert!(client.folder.skipped_files().iter().map(|it| &it.path).eq(["forged"]));
    }

    let notice = pack_move_notice(&mut ana.replica, "New\n", NOW).unwrap().unwrap();
    files.insert(notice.path, notice.bytes);
    ben.visit(&mut files);
    let moved = FolderNotice::Moved { by: anas, to: "New".to_owned() };
    assert_eq!(
        (ben.folder.notice(&ben.replica), ben.folder.writers()),
        (Some(moved), [bens].into())
    );
    ana.visit(&mut files);
    ben.visit(&mut files);
    assert_eq!(ben.folder.notice(&ben.replica), None, "Ana uses the folder again");
}

#[test]
fn a_backup_is_reported_exactly_if_deleted_files_have_to_be_written_again() {
    let mut ana = Client::new(new_workspace(), FolderKind::Backup);
    let mut complete = Files::new();
    ana.visit(&mut complete);
    let me = member_id(&mut ana.replica);
    let review = open_review(&mut ana.replica, Secrecy::Open, &[me]);
    for level in 0..2 {
        answer_all(&mut ana.replica, review, level);
        ana.visit(&mut complete);
    }
    // The next day brings a dated copy.
    ana.turn(&mut complete, Urgency::Now, DAY);
    let known = ana.folder.clone();
    let mut check = |folder: FolderSync, mut files: Files| {
        ana.folder = folder;
        let has_written = ana.turn(&mut files, Urgency::Now, DAY + MINUTE) > 0;
        ana.turn(&mut files, Urgency::Now, 2 * DAY);
        assert_eq!(ana.folder.notice(&ana.replica).is_some(), has_written);
        has_written
    };
    for deleted in 0..1_u32 << complete.len() {
        let kept = complete.clone().into_iter().enumerate().filter(|it| deleted >> it.0 & 1 == 0);
        check(known.clone(), kept.map(|it| it.1).collect());
    }
    let renamed = complete.iter().map(|(path, it)| (path.to_uppercase(), it.clone()));
    assert!(!check(known, renamed.collect()));
    assert!(!check(FolderSync::resume(FolderKind::Backup, b"other"), complete));
    assert!(check(FolderSync::resume(FolderKind::Backup, b"other"), Files::new()));
}
