//! The owners' backups. Whenever one counts as backed up, the code on its user's paper has to bring
//! everything back.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    ids::{FileId, ReviewId},
    time::Timestamp,
};
use muster_model::snapshot::Workspace;
use muster_sync::{
    format::{
        join_request::JoinRequest,
        keys::identity::{Identity, RecoverySecret},
    },
    replica::{CodeAccess, Replica},
    store::{SqliteStore, attachments::parse_stored_file},
    transport::folder::{
        self, Attachments, FileStamp, FolderAction, FolderKind, FolderSync, Urgency,
    },
};

use crate::crypto_provider::SeededCrypto;

pub(crate) struct Backup {
    /// Its restores share the cache of verified signatures and decrypted keys.
    crypto: SeededCrypto,
    sync: FolderSync,
    pub(crate) files: BTreeMap<String, Vec<u8>>,
    /// The code that the user has written down.
    pub(crate) paper: Option<String>,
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

impl Backup {
    pub(crate) fn new(paper: Option<String>) -> Self {
        Self {
            crypto: SeededCrypto::new(u64::MAX),
            sync: FolderSync::new(FolderKind::Backup),
            files: BTreeMap::new(),
            paper,
        }
    }

    /// Brings the backup up to date, and restores it. Returns the name of the case, or what went
    /// wrong.
    pub(crate) fn connect(
        &mut self,
        replica: &mut Replica,
        attachments: Attachments<'_>,
        now: Timestamp,
    ) -> Result<&'static str, String> {
        self.write(replica, &attachments, now)?;
        self.restore(replica, attachments.here, now)
    }

    fn write(
        &mut self,
        replica: &mut Replica,
        attachments: &Attachments<'_>,
        now: Timestamp,
    ) -> Result<(), String> {
        let Self { sync, files, .. } = self;
        let listing = files.iter().map(|(path, it)| (path.clone(), Some(stamp(it)))).collect();
        let paths = sync.files_to_read(&listing, replica, attachments, now);
        let read =
            paths.into_iter().filter_map(|it| Some((it.clone(), Ok(files.get(&it)?.clone()))));
        sync.take_in(replica, read.collect()).expect("memory works");
        for _ in 0..10 {
            while replica.write_due_operations(now).expect("memory works") {}
            let actions =
                sync.next_batch(replica, attachments, Urgency::Now, now).expect("it has a batch");
            if actions.is_empty() {
                let is_current = sync.is_current(replica, attachments.here.len());
                return if is_current { Ok(()) } else { Err("it stays behind".to_owned()) };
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
        Err("its writing never ends".to_owned())
    }

    /// Restores a current backup as the node does, unless the device warns that its user may lack
    /// the code.
    fn restore(
        &self,
        replica: &mut Replica,
        mut lacking: BTreeSet<FileId>,
        now: Timestamp,
    ) -> Result<&'static str, String> {
        if replica.code_access().expect("memory works") != CodeAccess::Known {
            return Ok("backups that ask for the code");
        }
        let shown = replica.snapshot();
        let left_out = replica.reviews_closed_to_code();
        let code =
            RecoverySecret::parse(self.paper.as_ref().ok_or("has no code")?).expect("it is valid");
        let files = self.files.iter().map(|(path, it)| (path.clone(), Ok(it.clone())));
        let copy = folder::read_with_code(shown.id, &code, files.collect()).expect("memory works");
        let identity = Identity::from_seed([0xbc; 32]);
        let owner = shown.me.ok_or("is no member")?;
        let request = JoinRequest::with_code(
            shown.id,
            &code,
            owner,
            identity.device_card("new"),
            identity.signer(),
        );
        let store =
            SqliteStore::in_memory().expect("memory works").with_local_key(identity.local_key());
        let crypto = Arc::new(self.crypto.clone());
        let mut restored = Replica::open_with(crypto, shown.id, identity, Box::new(store), None)
            .expect("it is empty");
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
            return Err(format!(
                "this answer is missing: {lost}; {:?}",
                restored.snapshot().warnings
            ));
        }
        for file in &copy.attachments {
            lacking.remove(&parse_stored_file(file).expect("it is intact").0);
        }
        let case =
            if left_out.is_empty() { "complete restores" } else { "restores with a named gap" };
        if lacking.is_empty() { Ok(case) } else { Err("an attached file is missing".to_owned()) }
    }
}
