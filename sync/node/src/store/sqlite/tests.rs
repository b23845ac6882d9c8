//! Tests of the log file: crashes, full disks, damage and recovery.

use std::{collections::BTreeSet, fs};

use expect_test::{Expect, expect};
use muster_base::ids::WorkspaceId;

use super::*;
use crate::{
    format::envelope::SealedEnvelope,
    store::tests::{ann, envelopes},
};

struct TempLog {
    folder: tempfile::TempDir,
}

impl TempLog {
    fn new() -> Self {
        Self { folder: tempfile::tempdir().unwrap() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn log(&self) -> PathBuf {
        self.path("log.sqlite")
    }

    fn open(&self) -> SqliteStore {
        SqliteStore::open(&self.log()).unwrap()
    }

    /// Stores `written` as records of this device, which have a second copy.
    fn write_own(&self, written: &[VerifiedEnvelope]) -> SqliteStore {
        let mut store = self.open();
        for envelope in written {
            store.append_envelopes(std::slice::from_ref(envelope)).unwrap();
            store.copy_records(&[envelope.id()]).unwrap();
        }
        store
    }

    /// Copies the files as they are now: what a crash leaves.
    fn copy_as_after_crash(&self, name: &str) -> PathBuf {
        let copy = self.path(name);
        for end in ["", "-wal"] {
            let from = file::companion_path(&self.log(), end);
            if from.exists() {
                fs::copy(from, file::companion_path(&copy, end)).unwrap();
            }
        }
        copy
    }
}

fn all_records(store: &mut SqliteStore) -> Vec<Vec<u8>> {
    store.records_after(0, usize::MAX).unwrap().into_iter().map(|it| it.record).collect()
}

fn records(written: &[VerifiedEnvelope]) -> Vec<Vec<u8>> {
    written.iter().map(|it| it.record().to_vec()).collect()
}

/// Payload lengths as they occur: answers, batches, a pack.
fn payload_lengths() -> Vec<usize> {
    let pattern = [40, 300, 90, 3_700, 10, 5_000, 200, 20_000, 60, 100];
    pattern.into_iter().cycle().take(100).chain([200_000, 50]).collect()
}

fn assert_open_fails(path: &Path, expect: &Expect) {
    let result = match SqliteStore::open(path) {
        Ok(_) => "opened".to_owned(),
        Err(err) => err.to_string(),
    };
    expect.assert_eq(&result);
}

#[test]
fn a_log_is_complete_after_reopening() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&payload_lengths());
    temp.open().append_envelopes(&written).unwrap();
    assert_eq!(all_records(&mut temp.open()), records(&written));
    let check = "PRAGMA integrity_check";
    let problems: String = temp.open().db.query_row(check, [], |row| row.get(0)).unwrap();
    assert_eq!(problems, "ok");
    assert_eq!(
        fs::read_dir(temp.folder.path()).unwrap().count(),
        2,
        "log and guard; the rest is gone"
    );
}

#[test]
fn the_file_format_is_stable() {
    let temp = TempLog::new();
    let store = temp.open();
    let number =
        |name| store.db.pragma_query_value(None, name, |row| row.get::<_, i64>(0)).unwrap();
    let mut sql =
        store.db.prepare("SELECT sql FROM sqlite_schema WHERE sql NOT NULL ORDER BY name").unwrap();
    let sql: Vec<String> =
        sql.query_map([], |row| row.get(0)).unwrap().collect::<Result<_, _>>().unwrap();
    let sql: Vec<String> =
        sql.iter().map(|it| it.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    let mode: String = store.db.pragma_query_value(None, "journal_mode", |row| row.get(0)).unwrap();
    let description = format!(
        "{:x} {} {mode} synchronous={} page={}\n{}\n",
        number("application_id"),
        number("user_version"),
        number("synchronous"),
        number("page_size"),
        sql.join("\n"),
    );
    expect![[r"
        4d535452 9 wal synchronous=2 page=4096
        CREATE TABLE copy ( row INTEGER PRIMARY KEY, id BLOB NOT NULL, mark BLOB, record BLOB NOT NULL ) STRICT
        CREATE TABLE envelope ( row INTEGER PRIMARY KEY, id BLOB NOT NULL UNIQUE, mark BLOB, record BLOB NOT NULL ) STRICT
        CREATE TABLE note ( key TEXT PRIMARY KEY, value BLOB NOT NULL ) STRICT, WITHOUT ROWID
        CREATE TABLE unsent ( row INTEGER PRIMARY KEY, id BLOB NOT NULL, mark BLOB, record BLOB NOT NULL ) STRICT
        CREATE TABLE unsent_copy ( row INTEGER PRIMARY KEY, id BLOB NOT NULL, mark BLOB, record BLOB NOT NULL ) STRICT
    "]].assert_eq(&description);
}

#[test]
fn a_crash_keeps_what_was_committed_and_nothing_else() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&payload_lengths());
    let mut store = temp.open();
    store.append_envelopes(&written[..50]).unwrap();
    store.begin().unwrap();
    store.append_envelopes(&written[50..]).unwrap();
    let during = temp.copy_as_after_crash("during.sqlite");
    store.commit().unwrap();
    let after = temp.copy_as_after_crash("after.sqlite");

    assert_eq!(all_records(&mut SqliteStore::open(&during).unwrap()), records(&written[..50]));
    assert_eq!(all_records(&mut SqliteStore::open(&after).unwrap()), records(&written));
}

#[test]
fn two_processes_see_what_the_other_wrote() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10, 20, 30]);
    let mut window = temp.open();
    let mut command_line = temp.open();
    window.append_envelopes(&written[..1]).unwrap();
    assert!(command_line.has_changed().unwrap());
    assert!(!command_line.has_changed().unwrap());
    assert!(!window.has_changed().unwrap(), "one's own writing is no news");
    assert_eq!(command_line.append_envelopes(&written[..2]).unwrap(), [false, true]);
    assert!(window.has_changed().unwrap());
    assert_eq!(window.records_after(1, 10).unwrap().len(), 1);
}

#[test]
fn two_processes_do_not_write_concurrently() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10]);
    let mut window = temp.open();
    let mut command_line = temp.open();
    command_line.db.busy_timeout(std::time::Duration::ZERO).unwrap();
    window.begin().unwrap();
    assert!(matches!(command_line.begin(), Err(StoreError::Busy)));
    assert!(matches!(command_line.append_envelopes(&written), Err(StoreError::Busy)));
    assert_eq!(all_records(&mut command_line).len(), 0, "reading goes on");
    window.commit().unwrap();
    assert_eq!(command_line.append_envelopes(&written).unwrap(), [true]);
}

#[test]
fn a_full_disk_loses_no_data_and_leaves_no_partial_record() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&payload_lengths());
    let mut store = temp.open();
    store.append_envelopes(&written[..10]).unwrap();
    let pages: i64 = store.db.pragma_query_value(None, "page_count", |row| row.get(0)).unwrap();
    let limit = |store: &SqliteStore, pages: i64| {
        store.db.query_row(&format!("PRAGMA max_page_count={pages}"), [], |_| Ok(())).unwrap();
    };
    limit(&store, pages + 3);

    assert!(matches!(store.append_envelopes(&written[10..]), Err(StoreError::Full)));
    assert_eq!(all_records(&mut store), records(&written[..10]));

    store.begin().unwrap();
    assert!(matches!(store.append_envelopes(&written[10..]), Err(StoreError::Full)));
    assert!(matches!(store.append_envelopes(&written[10..11]), Err(StoreError::OutOfTurn(_))));
    assert!(matches!(store.commit(), Err(StoreError::OutOfTurn(_))), "half can't be committed");
    assert_eq!(all_records(&mut store), records(&written[..10]));

    store.begin().unwrap();
    assert!(matches!(store.append_envelopes(&written[10..]), Err(StoreError::Full)));
    store.rollback().unwrap();
    limit(&store, 1_000_000);
    assert_eq!(store.append_envelopes(&written[10..]).unwrap().len(), written.len() - 10);
    drop(store);
    assert_eq!(all_records(&mut temp.open()), records(&written));
}

#[test]
fn a_log_opened_for_reading_is_not_written() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10, 20]);
    assert!(matches!(SqliteStore::open_read_only(&temp.log()), Err(StoreError::Io(_))));
    let mut writer = temp.open();
    writer.append_envelopes(&written[..1]).unwrap();
    let mut reader = SqliteStore::open_read_only(&temp.log()).unwrap();
    assert!(matches!(reader.append_envelopes(&written[1..]), Err(StoreError::NotWritable)));
    assert!(matches!(reader.set_local_value("mode", b"lan"), Err(StoreError::NotWritable)));
    writer.append_envelopes(&written[1..]).unwrap();
    assert!(reader.has_changed().unwrap());
    assert_eq!(all_records(&mut reader), records(&written));
}

#[cfg(unix)]
#[test]
fn only_the_owner_can_access_the_log() {
    use std::os::unix::fs::PermissionsExt as _;
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10]);
    let path = temp.path("workspace").join("log.sqlite");
    let mut store = SqliteStore::open(&path).unwrap();
    store.append_envelopes(&written).unwrap();
    let mode = |path: &Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
    assert_eq!(mode(path.parent().unwrap()), 0o700);
    for end in ["", "-wal", "-shm"] {
        assert_eq!(mode(&file::companion_path(&path, end)), 0o600, "{end}");
    }
    drop(store);
    fs::set_permissions(&path, fs::Permissions::from_mode(0o666)).unwrap();
    SqliteStore::open(&path).unwrap();
    assert_eq!(mode(&path), 0o600);
}

#[test]
fn a_foreign_database_is_rejected_with_a_clear_message() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10]);
    temp.open().append_envelopes(&written).unwrap();
    let db = Connection::open(temp.log()).unwrap();
    db.pragma_update(None, "user_version", 10).unwrap();
    assert_open_fails(
        &temp.log(),
        &expect!["the log was made by another version of Muster (format 10)"],
    );
    db.pragma_update(None, "application_id", 7).unwrap();
    assert_open_fails(&temp.log(), &expect!["the file is not a Muster log"]);
    for (name, bytes) in
        [("empty", vec![]), ("text", b"hello ".repeat(500)), ("zeros", vec![0; 9000])]
    {
        fs::write(temp.path(name), bytes).unwrap();
        let result = SqliteStore::open(&temp.path(name)).unwrap_err();
        assert!(
            matches!(result, StoreError::Damaged { .. } | StoreError::NotALog),
            "{name}: {result}"
        );
    }
    assert!(SqliteStore::open(temp.folder.path()).is_err());
}

/// Returns what `salvage` finds in the file, after checking that all of it is genuine.
fn salvage_genuine(
    path: &Path,
    workspace: WorkspaceId,
    written: &[VerifiedEnvelope],
) -> SalvagedLog {
    let found = salvage_log(path).unwrap();
    let honest: BTreeSet<&[u8]> = written.iter().map(VerifiedEnvelope::record).collect();
    let distinct: BTreeSet<&[u8]> = found.records.iter().map(Vec::as_slice).collect();
    assert_eq!(distinct.len(), found.records.len(), "each once");
    assert!(distinct.is_subset(&honest));
    assert!(
        found.records.iter().all(|it| SealedEnvelope::parse(it).unwrap().verify(workspace).is_ok())
    );
    assert!(found.lost.is_some() || found.records.len() == written.len());
    found
}

/// Opens a damaged file: it is refused, or what it gives is genuine.
fn assert_error_or_genuine(path: &Path, written: &[VerifiedEnvelope]) {
    let read =
        SqliteStore::open_read_only(path).and_then(|mut store| store.records_after(0, usize::MAX));
    match read {
        Ok(rows) => {
            let genuine = |row: &LogRecord| written.iter().any(|it| it.record() == row.record);
            assert!(
                rows.iter().all(|row| genuine(row) || SealedEnvelope::parse(&row.record).is_err())
            );
        }
        Err(err) => assert!(
            matches!(
                err,
                StoreError::Damaged { .. } | StoreError::NotALog | StoreError::OtherFormat { .. }
            ),
            "{err:?}"
        ),
    }
}

#[test]
fn an_intact_log_is_salvaged_completely() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    let mut store = temp.open();
    store.append_envelopes(&written).unwrap();
    store.set_local_value("mode", b"lan").unwrap();
    drop(store);
    let found = salvage_genuine(&temp.log(), workspace, &written);
    assert_eq!(found.records, records(&written));
    assert_eq!(found.local_values, [("mode".to_owned(), b"lan".to_vec())]);
    assert_eq!(found.lost, None);
}

#[test]
fn intact_records_are_salvaged_from_a_truncated_log() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    temp.write_own(&written);
    let whole = fs::read(temp.log()).unwrap();
    let mut found = Vec::new();
    for part in 0..20 {
        let path = temp.path(&format!("cut-{part}.sqlite"));
        fs::write(&path, &whole[..whole.len() * part / 20]).unwrap();
        let opened = SqliteStore::open(&path).map(|mut it| it.records_after(0, usize::MAX));
        assert!(matches!(opened, Err(StoreError::Damaged { .. })), "{part}: {opened:?}");
        found.push(salvage_genuine(&path, workspace, &written).records.len());
    }
    expect![[r#"
        "0 10 15 23 29 40 52 57 64 71 82 88 97 100 100 100 100 101 101 101"
    "#]]
    .assert_debug_eq(&found.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "));
}

#[test]
fn every_record_is_salvaged_from_a_log_with_a_damaged_header() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    temp.open().with_local_key(ann().local_key()).append_envelopes(&written[..60]).unwrap();
    temp.open().append_envelopes(&written[60..]).unwrap();
    let mut bytes = fs::read(temp.log()).unwrap();
    bytes[..4096].fill(0xee);
    fs::write(temp.log(), &bytes).unwrap();
    assert_open_fails(&temp.log(), &expect!["the log is damaged: the file is no log any more"]);
    let found = salvage_genuine(&temp.log(), workspace, &written);
    assert_eq!(found.records.len(), written.len(), "long records too, with and without a mark");
    expect![[r#"
        "how many are lost is not known"
    "#]]
    .assert_debug_eq(&found.lost.unwrap());
}

#[test]
fn records_only_in_the_write_ahead_log_are_salvaged() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    let mut store = temp.open();
    store.append_envelopes(&written).unwrap();
    let crashed = temp.copy_as_after_crash("crashed.sqlite");
    let mut wal = fs::read(file::companion_path(&crashed, "-wal")).unwrap();
    wal[..32].fill(0);
    fs::write(file::companion_path(&crashed, "-wal"), wal).unwrap();
    assert_eq!(salvage_genuine(&crashed, workspace, &written).records.len(), written.len());
}

#[test]
fn a_damaged_record_is_detected_and_restored_from_peers() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    temp.open().append_envelopes(&written).unwrap();
    let mut bytes = fs::read(temp.log()).unwrap();
    let head = &written[30].record()[12..112];
    let copies = (0..bytes.len() - 100).filter(|at| &bytes[*at..*at + 100] == head);
    // The record may also occur in pages that were split. All are damaged.
    copies.collect::<Vec<_>>().into_iter().for_each(|at| bytes[at] ^= 1);
    fs::write(temp.log(), &bytes).unwrap();

    assert_open_fails(
        &temp.log(),
        &expect!["the log is damaged: envelope 31 is not as it was written"],
    );
    let mut reader = SqliteStore::open_read_only(&temp.log()).unwrap();
    let rows = reader.records_after(0, usize::MAX).unwrap();
    let key = ann().local_key();
    assert_eq!(rows.iter().filter(|it| it.verify(workspace, &key).is_err()).count(), 1);
    assert_eq!(
        reader.read_record(written[30].id()).unwrap(),
        None,
        "a damaged record is never sent to a peer"
    );
    drop(reader);

    let found = salvage_genuine(&temp.log(), workspace, &written);
    expect!["1 of at least 102 envelopes can't be read any more"].assert_eq(&found.lost.unwrap());
    let kept = [&written[..30], &written[31..]].concat();
    assert_eq!(found.records, records(&kept));
    SqliteStore::replace_with(&temp.log(), &kept, &SalvagedLog::default()).unwrap();
    assert_eq!(temp.open().append_envelopes(&written[30..=30]).unwrap(), [true]);
}

#[test]
fn damage_to_one_record_loses_no_other() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    temp.write_own(&written);
    for damage in [
        "UPDATE envelope SET record = zeroblob(length(record)) WHERE row = 31",
        "DELETE FROM envelope WHERE row = 31",
        "DELETE FROM envelope WHERE row = (SELECT max(row) FROM envelope)",
        "UPDATE envelope SET record = x'00' WHERE row = (SELECT max(row) FROM envelope)",
    ] {
        let path = temp.copy_as_after_crash("damaged.sqlite");
        Connection::open(&path).unwrap().execute_batch(damage).unwrap();
        assert!(matches!(SqliteStore::open(&path), Err(StoreError::Damaged { .. })), "{damage}");
        let found = salvage_genuine(&path, workspace, &written);
        assert_eq!((found.records.len(), found.lost), (written.len(), None), "{damage}");
        fs::remove_file(path).unwrap();
    }
}

#[test]
fn a_lost_row_is_noticed_without_a_copy() {
    let temp = TempLog::new();
    temp.open().append_envelopes(&envelopes(&[10, 20, 30]).1).unwrap();
    temp.open().db.execute_batch("DELETE FROM envelope WHERE row = 2").unwrap();
    assert_open_fails(&temp.log(), &expect!["the log is damaged: an envelope is missing"]);
}

#[test]
fn a_deleted_log_is_not_created_again() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    let mut store = temp.open();
    store.append_envelopes(&written).unwrap();
    let crashed = temp.copy_as_after_crash("crashed.sqlite");
    fs::remove_file(&crashed).unwrap();
    assert_open_fails(
        &crashed,
        &expect!["the log is damaged: its file is gone, only the write-ahead log is left"],
    );
    let found = salvage_genuine(&crashed, workspace, &written);
    assert_eq!(found.records.len(), written.len());
    assert!(found.lost.is_some());
    SqliteStore::replace_with(&crashed, &written, &SalvagedLog::default()).unwrap();
    assert_eq!(all_records(&mut SqliteStore::open(&crashed).unwrap()), records(&written));
}

#[test]
fn an_open_log_can_not_be_replaced() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10, 20]);
    let mut window = temp.open();
    let replaced = SqliteStore::replace_with(&temp.log(), &written, &SalvagedLog::default());
    assert!(matches!(replaced, Err(StoreError::Busy)));
    window.append_envelopes(&written).unwrap();
    assert_eq!(all_records(&mut temp.open()), records(&written));
    drop(window);
    SqliteStore::replace_with(&temp.log(), &written, &SalvagedLog::default()).unwrap();
}

#[test]
fn a_missing_log_is_an_error_where_one_is_expected() {
    let temp = TempLog::new();
    let missed = SqliteStore::open_existing(&temp.log()).unwrap_err();
    expect!["the log is damaged: its file is gone"].assert_eq(&missed.to_string());
    let found = salvage_log(&temp.log()).unwrap();
    assert_eq!(found.records, Vec::<Vec<u8>>::new());
    expect!["nothing can be read any more"].assert_eq(&found.lost.unwrap());
    SqliteStore::replace_with(&temp.log(), &[], &SalvagedLog::default()).unwrap();
    assert_eq!(all_records(&mut SqliteStore::open_existing(&temp.log()).unwrap()).len(), 0);
}

#[cfg(unix)]
#[test]
fn a_read_only_log_can_be_read() {
    use std::os::unix::fs::PermissionsExt as _;
    let temp = TempLog::new();
    let (_, written) = envelopes(&[10, 20]);
    let path = temp.path("stick").join("log #1?.sqlite");
    SqliteStore::open(&path).unwrap().append_envelopes(&written).unwrap();
    let allow =
        |mode| fs::set_permissions(path.parent().unwrap(), fs::Permissions::from_mode(mode));
    allow(0o500).unwrap();
    // An administrator may write everywhere, so the log opens normally.
    let is_read_only = fs::write(path.with_extension("probe"), "").is_err();
    let opened = SqliteStore::open(&path).map(drop);
    let read = SqliteStore::open_read_only(&path).map(|mut it| all_records(&mut it));
    allow(0o700).unwrap();
    assert_eq!(read.unwrap(), records(&written));
    assert_eq!(matches!(opened, Err(StoreError::NotWritable)), is_read_only, "{opened:?}");
}

#[test]
fn a_failed_start_leaves_no_files() {
    let temp = TempLog::new();
    let new = file::fill_log(&temp.log(), |_| Err(StoreError::Full));
    assert!(matches!(new, Err(StoreError::Full)));
    assert_eq!(fs::read_dir(temp.folder.path()).unwrap().count(), 0);
}

#[test]
fn intact_records_are_salvaged_from_an_overwritten_log() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths()[..40]);
    temp.open().append_envelopes(&written).unwrap();
    let whole = fs::read(temp.log()).unwrap();
    let mut rng = blake3::Hasher::new().update(b"overwritten").finalize_xof();
    let mut found = 0;
    for round in 0..40 {
        let mut bytes = whole.clone();
        for _ in 0..=round % 5 {
            let mut roll = [0; 8];
            rng.fill(&mut roll);
            let at = usize::try_from(u64::from_be_bytes(roll) % whole.len() as u64).unwrap();
            let end = (at + usize::from(roll[0]) * 8).min(whole.len());
            rng.fill(&mut bytes[at..end]);
        }
        let path = temp.path(&format!("overwritten-{round}.sqlite"));
        fs::write(&path, &bytes).unwrap();
        assert_error_or_genuine(&path, &written);
        found += salvage_genuine(&path, workspace, &written).records.len();
    }
    assert!(found > 40 * 40 * 8 / 10, "{found} of {}", 40 * 40);
}

#[test]
fn a_salvaged_log_replaces_the_damaged_one() {
    let temp = TempLog::new();
    let (workspace, written) = envelopes(&payload_lengths());
    temp.open().append_envelopes(&written).unwrap();
    let mut bytes = fs::read(temp.log()).unwrap();
    let half = bytes.len() / 2;
    bytes.truncate(half);
    fs::write(temp.log(), &bytes).unwrap();

    let found = salvage_genuine(&temp.log(), workspace, &written);
    let verified: Vec<VerifiedEnvelope> = found
        .records
        .iter()
        .map(|it| SealedEnvelope::parse(it).unwrap().verify(workspace).unwrap())
        .collect();
    let local_values = vec![("mode".to_owned(), b"off".to_vec())];
    let salvaged = SalvagedLog { local_values, ..SalvagedLog::default() };
    let aside = SqliteStore::replace_with(&temp.log(), &verified, &salvaged);
    assert_eq!(fs::read(aside.unwrap()).unwrap(), bytes, "the damaged file is kept");

    let mut store = temp.open();
    assert_eq!(all_records(&mut store), found.records);
    assert_eq!(store.read_local_value("mode").unwrap().as_deref(), Some(b"off".as_slice()));
    // Peers send the rest.
    let fresh = store.append_envelopes(&written).unwrap();
    assert_eq!(fresh.iter().filter(|it| !**it).count(), verified.len());
    drop(store);
    fs::write(temp.log(), "damaged again").unwrap();
    let again = SqliteStore::replace_with(&temp.log(), &verified, &SalvagedLog::default()).unwrap();
    assert_eq!(fs::read(again).unwrap(), b"damaged again");
}

#[test]
fn erased_content_is_in_no_byte_of_the_file() {
    let temp = TempLog::new();
    let (_, written) = envelopes(&payload_lengths());
    let mut store = temp.write_own(&written);
    let erased: Vec<&VerifiedEnvelope> =
        written.iter().filter(|it| it.header().kind.may_be_bare()).collect();
    assert!(erased.len() > 50);
    // All test envelopes share key, nonce and payload byte, so their ciphertexts begin like that of
    // the first one, which isn't erased. Only bytes from this offset on are unique to the erased
    // records.
    let distinct_from = 500;
    let remaining_count = || {
        let read = |end: &str| fs::read(file::companion_path(&temp.log(), end)).unwrap_or_default();
        let bytes = [read(""), read("-wal")].concat();
        let byte_windows: BTreeSet<&[u8]> = bytes.windows(24).collect();
        // A long record continues in other pages.
        let is_remaining = |envelope: &&&VerifiedEnvelope| {
            let content = envelope
                .record()
                .get(distinct_from..envelope.record().len() - 64)
                .unwrap_or_default();
            content.as_chunks::<24>().0.iter().any(|it| byte_windows.contains(it.as_slice()))
        };
        erased.iter().filter(is_remaining).count()
    };
    assert_eq!(
        remaining_count(),
        erased.iter().filter(|it| it.record().len() >= distinct_from + 24 + 64).count()
    );
    let bare: Vec<VerifiedEnvelope> = erased.iter().map(|it| it.without_payload()).collect();
    store.begin().unwrap();
    store.replace_envelopes(&bare).unwrap();
    store.rollback().unwrap();
    assert_eq!(all_records(&mut store), records(&written), "a rollback restores the content");
    store.replace_envelopes(&bare).unwrap();
    store.wipe_replaced().unwrap();
    assert_eq!(remaining_count(), 0);
    let kept = |it: &VerifiedEnvelope| it.without_payload().record().to_vec();
    assert_eq!(all_records(&mut store), written.iter().map(kept).collect::<Vec<_>>());
    drop(store);
    assert_eq!(remaining_count(), 0);
    assert_eq!(all_records(&mut temp.open()).len(), written.len());
}

/// Without its lock, an open log would lose its write-ahead log as soon as another process closes
/// the same file.
#[cfg(target_os = "linux")]
#[test]
fn reading_through_a_second_connection_keeps_the_lock_of_the_first() {
    use std::os::unix::fs::MetadataExt as _;

    let temp = TempLog::new();
    let mut store = temp.open();
    store.append_envelopes(&envelopes(&[40]).1).unwrap();
    let inode = format!(":{} ", fs::metadata(temp.log()).unwrap().ino());
    // `/proc/locks` can skip a line while other threads take or release locks. A descriptor lists
    // only its own.
    let is_locked = || {
        let descriptors = fs::read_dir("/proc/self/fdinfo").unwrap().flatten();
        descriptors.flat_map(|it| fs::read_to_string(it.path())).any(|it| it.contains(&inode))
    };
    assert!(is_locked());
    assert_eq!(SqliteStore::read_rows(&temp.log(), &[1]).unwrap().len(), 1);
    assert!(is_locked());
}

#[test]
fn a_log_that_another_process_is_writing_is_not_taken_for_damaged() {
    let log = TempLog::new();
    let (_, written) = envelopes(&[40; 300]);
    let mut writer = log.open();
    writer.db.pragma_update(None, "synchronous", "OFF").unwrap();
    std::thread::scope(|scope| {
        let writing = scope.spawn(move || {
            written.chunks(1).for_each(|it| drop(writer.append_envelopes(it).unwrap()));
        });
        while !writing.is_finished() {
            SqliteStore::open_existing(&log.log()).unwrap();
        }
    });
}
