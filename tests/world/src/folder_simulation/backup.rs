//! The owners' backups. Whenever one counts as backed up, the code on its user's paper has to bring everything back.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{ids::ReviewId, workspace::Workspace};
use muster_sync::{
    files::parse_stored_file,
    folder::{self, FileStamp, FolderAction, FolderKind, FolderSync, Urgency},
    identity::{Identity, RecoverySecret},
    replica::{CodeAccess, JoinRequest, Replica},
    store::SqliteStore,
};

use super::Team;
use crate::rng::SeededRng;

pub(super) struct Backup {
    sync: FolderSync,
    files: BTreeMap<String, Vec<u8>>,
    /// The code that the user has written down.
    paper: Option<String>,
    rng: SeededRng,
}

impl Backup {
    /// Returns the empty backups of Ana, who has the first `code`, and of Bob.
    pub(super) fn of_owners(seed: u64, code: &str) -> BTreeMap<String, Self> {
        let new = |paper, seed| Self {
            sync: FolderSync::new(FolderKind::Backup),
            files: BTreeMap::new(),
            paper,
            rng: SeededRng::new(seed),
        };
        [
            ("ana".to_owned(), new(Some(code.to_owned()), seed ^ 0xbac)),
            ("bob".to_owned(), new(None, !seed)),
        ]
        .into()
    }
}

fn stamp(bytes: &[u8]) -> FileStamp {
    FileStamp { length: bytes.len().try_into().unwrap_or_default(), modified: 0 }
}

/// Lists the answers of `workspace` with their notes, except those in the reviews `left_out`.
fn answers(workspace: &Workspace, left_out: &BTreeSet<ReviewId>) -> BTreeSet<String> {
    let reviews = workspace.reviews.values().filter(|it| !left_out.contains(&it.id));
    let lanes = reviews.flat_map(|it| it.lanes.iter());
    lanes
        .flat_map(|(member, lane)| {
            lane.answers
                .iter()
                .map(move |(question, it)| format!("{member} {question} {:?}", it.now.answer))
        })
        .collect()
}

impl Team {
    /// Plays an event with the backup or the code of the owner `name`, now and then.
    pub(super) fn use_backup(&mut self, name: &str) {
        let mut backup = self.backups.remove(name).expect("each owner has a backup");
        let now = self.now(name);
        let replica = &mut self.world.device(name).replica;
        match backup.rng.below(50) {
            0 => {
                self.story.push(format!("{name} replaces the recovery code"));
                backup.paper = Some(replica.replace_recovery_code(now).expect("an owner may"));
            }
            1..=4 => {
                if let Some(text) = self.backups.values().find_map(|it| it.paper.clone())
                    && let Ok(code) = RecoverySecret::parse(&text)
                    && replica.recover_ownership(&code, now).is_ok()
                {
                    self.story.push(format!("{name} enters the other owner's code"));
                    backup.paper = Some(text);
                }
            }
            5..=12 => {
                self.story.push(format!("{name} connects the backup"));
                backup.files.retain(|_, _| !backup.rng.once_in(10));
                self.write_backup(name, &mut backup);
                if let Err(error) = self.check_backup(name, &backup) {
                    panic!("{}\n{name} is told “backed up”, but {error}", self.story.join("\n"));
                }
            }
            _ => {}
        }
        self.backups.insert(name.to_owned(), backup);
    }

    fn write_backup(&mut self, name: &str, backup: &mut Backup) {
        let (now, stored) = (self.now(name), self.client(name).attachments.clone());
        let attachments = self.attachments_of(name, &stored);
        let (replica, Backup { sync, files, .. }) = (&mut self.world.device(name).replica, backup);
        let listing = files.iter().map(|(path, it)| (path.clone(), Some(stamp(it)))).collect();
        let paths = sync.files_to_read(&listing, replica, &attachments, now);
        let read =
            paths.into_iter().filter_map(|it| Some((it.clone(), Ok(files.get(&it)?.clone()))));
        sync.take_in(replica, read.collect()).expect("memory works");
        for _ in 0..10 {
            while replica.write_due_operations(now).expect("memory works") {}
            let actions = sync.plan(replica, &attachments, Urgency::Now, now).expect("it plans");
            if actions.is_empty() {
                assert!(
                    sync.is_current(replica, attachments.here.len()),
                    "the backup of {name} stays behind"
                );
                return;
            }
            for action in actions {
                match action {
                    FolderAction::Write(file) => {
                        let written = stamp(&file.bytes);
                        files.insert(file.path.clone(), file.bytes.clone());
                        sync.note_written(file, written, now);
                    }
                    FolderAction::Delete(path) => {
                        files.remove(&path);
                        sync.note_deleted(&path);
                    }
                }
            }
        }
        panic!("{}\n{name} never stops writing the backup", self.story.join("\n"))
    }

    /// Restores a current backup as the node does, unless the device warns that its user may lack the code.
    fn check_backup(&mut self, name: &str, backup: &Backup) -> Result<(), String> {
        let (now, stored) = (self.now(name), self.client(name).attachments.clone());
        let mut lacking = self.attachments_of(name, &stored).here;
        let replica = &mut self.world.device(name).replica;
        if replica.code_access().expect("memory works") != CodeAccess::Known {
            self.summary.count("backups that ask for the code", 1);
            return Ok(());
        }
        let (shown, left_out) = (replica.snapshot(), replica.reviews_closed_to_code());
        let code = RecoverySecret::parse(backup.paper.as_ref().ok_or("has no code")?)
            .expect("it is valid");
        let files = backup.files.iter().map(|(path, it)| (path.clone(), Ok(it.clone())));
        let copy = folder::read_with_code(shown.id, &code, files.collect()).expect("memory works");
        let (identity, owner) = (Identity::from_seed([0xbc; 32]), shown.me.ok_or("is no member")?);
        let request = JoinRequest::with_code(
            shown.id,
            &code,
            owner,
            identity.device_card("new"),
            identity.signer(),
        );
        let store =
            SqliteStore::in_memory().expect("memory works").with_local_key(identity.local_key());
        let mut restored = Replica::open(shown.id, identity, Box::new(store)).expect("it is empty");
        restored.enter_recovery_code(&code).expect("memory works");
        restored.import_records(&copy.records).expect("memory works");
        restored
            .admit_with_code(&request, owner, now)
            .map_err(|err| format!("the code is refused: {err:?}"))?;
        if replica.index().all_ids().any(|(id, _)| !restored.index().knows(&id)) {
            return Err("an envelope is missing".to_owned());
        }
        if let Some(lost) =
            answers(&shown, &left_out).difference(&answers(&restored.snapshot(), &left_out)).next()
        {
            return Err(format!("this answer is missing: {lost}"));
        }
        for file in &copy.attachments {
            lacking.remove(&parse_stored_file(file).expect("it is intact").0);
        }
        self.summary.count(
            if left_out.is_empty() { "complete restores" } else { "restores with a named gap" },
            1,
        );
        if lacking.is_empty() { Ok(()) } else { Err("an attached file is missing".to_owned()) }
    }
}
