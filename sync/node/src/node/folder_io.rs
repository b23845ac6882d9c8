//! Reading and writing of shared folders and backups, which others control and which may stop
//! responding.
//!
//! Each call to the file system runs in a thread of its own. If it doesn't return in time, the
//! thread is left behind, and no other call for that path begins until it has ended.
//!
//! **Invariant:** no link inside the workspace's folder is followed, and no existing file is
//! changed.

use std::{
    collections::{BTreeMap, VecDeque},
    fs::{self, File, Metadata, OpenOptions},
    io::{self, ErrorKind, Read as _, Write as _},
    path::{Path, PathBuf},
    sync::{Arc, Weak},
    thread,
    time::{Duration, UNIX_EPOCH},
};

use itertools::Itertools as _;
use muster_base::ids::WorkspaceId;
use n0_future::{FuturesUnordered, StreamExt as _};
use tokio::{sync::oneshot, time::Instant};

use crate::{
    format::{bundle::BundleCover, keys::identity::RecoverySecret},
    store::{
        disk::ignore_unsupported,
        folder::{ignore_missing, sync_folder},
    },
    transport::folder::{
        self, FileFlaw, FileStamp, FolderListing, FolderProblem, MAX_FILE, README, README_TEXT,
        ROOT_PREFIX, ReadFiles,
    },
};

const LISTING_LIMIT: Duration = Duration::from_secs(10);
/// Time limit for reading one file. A cloud service goes on fetching it, so a later turn succeeds.
const READ_LIMIT: Duration = Duration::from_secs(10);
/// Time limit for writing or deleting one file.
const WRITE_LIMIT: Duration = Duration::from_secs(30);
/// Number of files that are read at the same time. After as many have run out of time, the others
/// aren't tried.
const PARALLEL_READS: usize = 8;
/// Most entries of a workspace's folder. A device keeps some hundred, and one for each attached
/// file.
const MAX_ENTRIES: usize = 100_000;
/// Length of the beginning by which a file is recognised. It includes the cover of a bundle.
const HEAD_LENGTH: u64 = 128;
/// Time that the search for recovery codes gets. The chosen folder may be a whole cloud drive.
const SEARCH_TIME: Duration = Duration::from_secs(3);
/// Greatest length of a file in which a recovery code is looked for.
const MAX_CODE_FILE: u64 = 1024;

/// Access to folders. It remembers the calls that haven't returned.
#[derive(Debug, Default)]
pub(super) struct FolderIo {
    /// Each thread holds a strong reference while it runs.
    running: BTreeMap<PathBuf, Weak<()>>,
}

impl FolderIo {
    /// Starts `work` on `path`. The result is `None` if it takes longer than `limit`, or an earlier
    /// call still runs.
    fn run<T: Send + 'static, F: FnOnce(&Path) -> T + Send + 'static>(
        &mut self,
        path: PathBuf,
        limit: Duration,
        work: F,
    ) -> impl Future<Output = Option<T>> + use<T, F> {
        self.running.retain(|_, it| it.strong_count() > 0);
        let (sender, result) = oneshot::channel();
        if !self.running.contains_key(&path) {
            let token = Arc::new(());
            self.running.insert(path.clone(), Arc::downgrade(&token));
            let started = thread::Builder::new().name("folder".to_owned()).spawn(move || {
                let done = work(&path);
                drop(token);
                if sender.send(done).is_err() {
                    tracing::debug!(path = %path.display(), "a folder responded too late");
                }
            });
            if let Err(err) = started {
                tracing::warn!(%err, "no thread can be started");
            }
        }
        async move { tokio::time::timeout(limit, result).await.ok()?.ok() }
    }

    /// Returns the absolute path of the folder that the user means by `path`. If that is the folder
    /// of `workspace` itself, it is the one around it.
    pub(super) async fn locate(
        &mut self,
        path: PathBuf,
        workspace: WorkspaceId,
    ) -> Result<PathBuf, FolderProblem> {
        let located = self.run(path, LISTING_LIMIT, move |path| {
            fs::read_dir(path)?;
            let path = normalize(path, workspace);
            let outer = path.parent().filter(|it| find_root(it, workspace) == path);
            Ok(outer.unwrap_or(&path).to_owned())
        });
        read_result(located.await)
    }

    /// Returns the folder with the files of `workspace` for the `chosen` one. It needn't exist.
    pub(super) async fn find_root(
        &mut self,
        chosen: PathBuf,
        workspace: WorkspaceId,
    ) -> Result<PathBuf, FolderProblem> {
        read_result(self.run(chosen, LISTING_LIMIT, move |it| Ok(find_root(it, workspace))).await)
    }

    /// Returns whether `path` lies in the folder `outer`, also by way of a link.
    pub(super) async fn is_inside(&mut self, path: PathBuf, outer: PathBuf) -> bool {
        let inside = self.run(path, LISTING_LIMIT, move |path| {
            Some(path.canonicalize().ok()?.starts_with(outer.canonicalize().ok()?))
        });
        inside.await.flatten().unwrap_or_default()
    }

    /// Returns the recovery codes that are saved in or below `folder`, each with its file.
    pub(super) async fn find_codes(&mut self, folder: PathBuf) -> Vec<(PathBuf, RecoverySecret)> {
        self.run(folder, LISTING_LIMIT, find_codes).await.unwrap_or_default()
    }

    /// Returns the folders of workspaces in `path`, which may be one itself.
    pub(super) async fn find_roots(&mut self, path: PathBuf) -> Vec<PathBuf> {
        let found = self.run(path, LISTING_LIMIT, |path| {
            let path = std::path::absolute(path)?;
            let inner = fs::read_dir(&path)?.filter_map(|it| Some(it.ok()?.path()));
            let is_root = |it: &PathBuf| file_name(it).starts_with(ROOT_PREFIX) && it.is_dir();
            Ok(inner.chain([path]).filter(is_root).sorted().collect::<Vec<_>>())
        });
        read_result(found.await).unwrap_or_default()
    }

    /// Creates the workspace's folder `root` with its explanation, unless they exist.
    pub(super) async fn create_root(&mut self, root: PathBuf) -> Result<(), FolderProblem> {
        let created = self.run(root, WRITE_LIMIT, |root| {
            create_folder(root)?;
            create_file(&root.join(README), README_TEXT.as_bytes())
                .map(drop)
                .or_else(ignore_existing)
        });
        write_result(created.await)
    }

    pub(super) async fn list(&mut self, root: PathBuf) -> Result<FolderListing, FolderProblem> {
        read_result(self.run(root, LISTING_LIMIT, list_root).await)
    }

    /// Reads the files at `paths` below `root`. Of a file whose beginning `is_wanted` refuses, only
    /// that is returned.
    pub(super) async fn read(
        &mut self,
        root: &Path,
        paths: Vec<String>,
        is_wanted: fn(&[u8]) -> bool,
    ) -> ReadFiles {
        let mut files = ReadFiles::new();
        let mut too_slow = 0_usize;
        let mut waiting = paths.into_iter();
        let mut reads = FuturesUnordered::new();
        loop {
            while reads.len() < PARALLEL_READS
                && too_slow < PARALLEL_READS
                && let Some(path) = waiting.next()
            {
                let read =
                    self.run(root.join(&path), READ_LIMIT, move |it| read_file(it, is_wanted));
                reads.push(async move { (path, read.await) });
            }
            let Some((path, read)) = reads.next().await else { break };
            too_slow = too_slow.saturating_add(usize::from(read.is_none()));
            files.push((path, read.unwrap_or(Err(FileFlaw::TooSlow))));
        }
        files.extend(waiting.map(|it| (it, Err(FileFlaw::TooSlow))));
        files
    }

    /// Creates the file at `path` below `root`, and its subfolder if need be. Never creates `root`.
    pub(super) async fn write(
        &mut self,
        root: &Path,
        path: &str,
        bytes: Vec<u8>,
    ) -> Result<FileStamp, FolderProblem> {
        let path = root.join(path);
        let subfolder = path.parent().unwrap_or(root).to_owned();
        let written = self.run(subfolder, WRITE_LIMIT, move |subfolder| {
            create_folder(subfolder)?;
            if !fs::symlink_metadata(subfolder)?.is_dir() {
                return Err(ErrorKind::NotADirectory.into());
            }
            create_file(&path, &bytes)
        });
        write_result(written.await)
    }

    pub(super) async fn delete(&mut self, root: &Path, path: &str) -> Result<(), FolderProblem> {
        // A file that isn't downloaded is deleted from the cloud by deleting its placeholder.
        let placeholder = root.join(folder::placeholder_path(path));
        let deleted = self.run(root.join(path), WRITE_LIMIT, move |file| {
            fs::remove_file(file).or_else(ignore_missing)?;
            fs::remove_file(placeholder).or_else(ignore_missing)
        });
        write_result(deleted.await)
    }
}

/// Returns `path` as the settings store it: absolute, without `..`, and without the folder of
/// `workspace` at its end. Links stay as they are, so that the user recognises the path.
pub(super) fn normalize(path: &Path, workspace: WorkspaceId) -> PathBuf {
    let mut normal = PathBuf::new();
    for part in std::path::absolute(path).as_deref().unwrap_or(path).components() {
        if part == std::path::Component::ParentDir {
            normal = normal.canonicalize().unwrap_or(normal);
            normal.pop();
        } else {
            normal.push(part);
        }
    }
    if file_name(&normal) == folder::root_name(workspace) {
        normal.pop();
    }
    normal
}

/// Returns the subfolder of `chosen` that is named after `workspace`. If there is none, a sync
/// program or a user may have renamed it: then it is `chosen` itself or a subfolder such as
/// `muster-… (1)`, whichever holds the files.
fn find_root(chosen: &Path, workspace: WorkspaceId) -> PathBuf {
    let name = folder::root_name(workspace);
    let usual = chosen.join(&name);
    if usual.exists() {
        return usual;
    }
    let mut candidates = subfolders(chosen);
    candidates.retain(|it| file_name(it).starts_with(&name));
    candidates.push(chosen.to_owned());
    candidates.into_iter().find(|it| holds_workspace(it, workspace)).unwrap_or(usual)
}

/// Returns whether a device's subfolder in `root` has a bundle of `workspace`.
fn holds_workspace(root: &Path, workspace: WorkspaceId) -> bool {
    let is_device = |name: &str| name.len() == 16 && name.bytes().all(|it| it.is_ascii_hexdigit());
    let devices = subfolders(root).into_iter().filter(|it| is_device(&file_name(it)));
    let files = devices.filter_map(|it| fs::read_dir(it).ok()).flatten().flatten();
    let mut heads = files.filter_map(|it| read_file(&it.path(), |_| false).ok());
    heads.any(|head| {
        BundleCover::parse_cover(&head).is_ok_and(|(cover, _)| cover.workspace == workspace)
    })
}

/// Searches small text files breadth first, until [`SEARCH_TIME`] is over. Others aren't opened,
/// because a cloud service would download them.
fn find_codes(top: &Path) -> Vec<(PathBuf, RecoverySecret)> {
    let started = Instant::now();
    let mut queue = VecDeque::from([top.to_owned()]);
    let mut codes = Vec::new();
    while let Some(folder) = queue.pop_front() {
        for (name, metadata) in list_entries(&folder).unwrap_or_default() {
            let path = folder.join(name);
            let is_text = path.extension().is_none_or(|it| it.eq_ignore_ascii_case("txt"));
            if metadata.is_dir() {
                queue.push_back(path);
            } else if is_text
                && metadata.is_file()
                && metadata.len() <= MAX_CODE_FILE
                && let Ok(text) = fs::read_to_string(&path)
                && let Ok(code) = RecoverySecret::parse(&text)
            {
                codes.push((path, code));
            }
        }
        if started.elapsed() > SEARCH_TIME {
            break;
        }
    }
    codes
}

/// Returns the folders in `path` in the order of their names; none if it can't be listed.
fn subfolders(path: &Path) -> Vec<PathBuf> {
    let entries = list_entries(path).unwrap_or_default().into_iter();
    let folders = entries.filter(|(_, metadata)| metadata.is_dir());
    folders.map(|(name, _)| path.join(name)).sorted().collect()
}

/// Creates the folder at `path`, unless it exists.
fn create_folder(path: &Path) -> io::Result<()> {
    fs::create_dir(path).map(|()| inherit_access(path)).or_else(ignore_existing)
}

/// Gives other accounts the access to the new entry at `path` that they have to the folder around
/// it, whatever the umask. A file only becomes readable.
#[cfg(unix)]
fn inherit_access(path: &Path) {
    use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, fchown};
    let inherit = || -> io::Result<()> {
        let entry = File::open(path)?;
        let outer = fs::metadata(path.parent().unwrap_or(path))?;
        let own = entry.metadata()?;
        let named = fs::symlink_metadata(path)?;
        // Another account may have put a link in its place.
        if (own.dev(), own.ino()) != (named.dev(), named.ino()) {
            return Err(ErrorKind::InvalidData.into());
        }
        let has_group = own.gid() == outer.gid() || fchown(&entry, None, Some(outer.gid())).is_ok();
        let accounts = if has_group { 0o3077 } else { 0o1007 };
        let added = outer.mode() & accounts & if own.is_dir() { 0o3077 } else { 0o044 };
        if own.mode() & added == added {
            return Ok(());
        }
        entry.set_permissions(fs::Permissions::from_mode(own.mode() | added))
    };
    // Sticks and many file shares have no such permissions.
    if let Err(err) = inherit() {
        tracing::debug!(%err, "an entry of a folder keeps its permissions");
    }
}

/// Does nothing: on Windows, new entries inherit access by themselves.
#[cfg(not(unix))]
fn inherit_access(_path: &Path) {}

/// Returns the last part of `path` in lower case.
fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().to_lowercase()
}

fn read_result<T>(result: Option<io::Result<T>>) -> Result<T, FolderProblem> {
    to_problem(result, FolderProblem::Unreadable)
}

fn write_result<T>(result: Option<io::Result<T>>) -> Result<T, FolderProblem> {
    to_problem(result, FolderProblem::Unwritable)
}

fn to_problem<T>(
    result: Option<io::Result<T>>,
    other: fn(String) -> FolderProblem,
) -> Result<T, FolderProblem> {
    result.ok_or(FolderProblem::TooSlow)?.map_err(|err| {
        if err.kind() == ErrorKind::NotFound {
            return FolderProblem::Missing;
        }
        // The system's sentence ends with a number in brackets, which helps no user.
        let reason = err.to_string();
        other(reason.split(" (os error").next().unwrap_or_default().to_lowercase())
    })
}

fn ignore_existing(err: io::Error) -> io::Result<()> {
    if err.kind() == ErrorKind::AlreadyExists { Ok(()) } else { Err(err) }
}

/// Lists the files in `root` and in its subfolders.
fn list_root(root: &Path) -> io::Result<FolderListing> {
    let mut listing = FolderListing::new();
    for (name, metadata) in list_entries(root)? {
        if !metadata.is_dir() {
            listing.insert(name, stamp_of(&metadata));
            continue;
        }
        // One subfolder that can't be listed must not hide the others.
        let Ok(entries) = list_entries(&root.join(&name)) else {
            listing.insert(name, None);
            continue;
        };
        listing.extend(entries.iter().map(|(file, it)| (format!("{name}/{file}"), stamp_of(it))));
        if listing.len() > MAX_ENTRIES {
            return Err(too_many_files());
        }
    }
    Ok(listing)
}

/// Returns the entries of `folder`, without those that systems and sync programs keep there for
/// themselves. Placeholders for Muster's files are included.
fn list_entries(folder: &Path) -> io::Result<Vec<(String, Metadata)>> {
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let lower = file_name(&entry.path());
        let is_ignored = lower.starts_with(['.', '~', '@'])
            && folder::path_behind_placeholder(&name).is_none()
            || lower.starts_with("readme")
            || ["desktop.ini", "thumbs.db", "icon\r"].contains(&lower.as_str());
        // This doesn't follow a link. It fails if the entry was deleted a moment ago.
        if let (false, Ok(metadata)) = (is_ignored, entry.metadata()) {
            entries.push((name, metadata));
        }
        if entries.len() > MAX_ENTRIES {
            return Err(too_many_files());
        }
    }
    Ok(entries)
}

fn too_many_files() -> io::Error {
    io::Error::other("it holds too many files")
}

/// Returns the stamp of a regular file; `None` for anything else.
fn stamp_of(metadata: &Metadata) -> Option<FileStamp> {
    let age = metadata.modified().ok().and_then(|it| it.duration_since(UNIX_EPOCH).ok());
    let modified = age.and_then(|it| u64::try_from(it.as_nanos()).ok()).unwrap_or_default();
    metadata.is_file().then_some(FileStamp { length: metadata.len(), modified })
}

fn read_file(path: &Path, is_wanted: fn(&[u8]) -> bool) -> Result<Vec<u8>, FileFlaw> {
    let read = || -> io::Result<Result<Vec<u8>, FileFlaw>> {
        if !fs::symlink_metadata(path)?.is_file() {
            return Ok(Err(FileFlaw::NotAFile));
        }
        let mut file = File::open(path)?;
        let mut bytes = Vec::new();
        (&mut file).take(HEAD_LENGTH).read_to_end(&mut bytes)?;
        if is_wanted(&bytes) {
            // The file may have grown since it was listed.
            file.take(MAX_FILE).read_to_end(&mut bytes)?;
        }
        let fits = u64::try_from(bytes.len()).is_ok_and(|it| it <= MAX_FILE);
        Ok(if fits { Ok(bytes) } else { Err(FileFlaw::TooLarge) })
    };
    read().unwrap_or_else(|err| {
        tracing::debug!(path = %path.display(), %err, "a file of a folder can't be read");
        Err(FileFlaw::Unreadable)
    })
}

/// Creates the file under its final name, because sync programs would carry a temporary one too.
/// Durable on return, where the file system supports that.
fn create_file(path: &Path, bytes: &[u8]) -> io::Result<FileStamp> {
    let mut file = OpenOptions::new().write(true).create_new(true).open(path)?;
    let written = file.write_all(bytes).and_then(|()| file.sync_all().or_else(ignore_unsupported));
    drop(file);
    if let Err(err) = written {
        fs::remove_file(path)?;
        return Err(err);
    }
    inherit_access(path);
    // The subfolder may be new too.
    path.ancestors().take(2).try_for_each(|it| sync_folder(it).or_else(ignore_unsupported))?;
    stamp_of(&fs::symlink_metadata(path)?).ok_or_else(|| ErrorKind::InvalidData.into())
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::sync_channel;

    use super::*;

    #[tokio::test]
    async fn a_call_that_blocks_is_given_up_and_not_repeated() {
        let mut io = FolderIo::default();
        let path = PathBuf::from("placeholder");
        let (release, blocked) = sync_channel::<()>(0);
        let short = Duration::from_millis(20);
        assert_eq!(io.run(path.clone(), short, move |_| blocked.recv().is_ok()).await, None);
        assert_eq!(io.run(path.clone(), READ_LIMIT, |_| 1).await, None, "the first still runs");
        assert_eq!(io.run("other".into(), READ_LIMIT, |_| 2).await, Some(2));
        release.send(()).unwrap();
        while io.running.get(&path).is_some_and(|it| it.strong_count() > 0) {
            tokio::time::sleep(short).await;
        }
        assert_eq!(io.run(path, READ_LIMIT, |_| 3).await, Some(3));
    }

    #[tokio::test]
    async fn nothing_is_created_if_the_folder_is_missing() {
        let mount_point = tempfile::tempdir().unwrap();
        let root = mount_point.path().join("muster-00000000");
        let written = FolderIo::default().write(&root, "device/r-1.muster", vec![1]).await;
        assert_eq!(written, Err(FolderProblem::Missing));
        assert!(!root.exists());
    }

    #[cfg(unix)]
    #[tokio::test]
    async fn all_accounts_that_may_write_to_the_chosen_folder_may_write_inside_it() {
        use std::os::unix::fs::PermissionsExt as _;
        for mode in [0o2775, 0o770, 0o1777] {
            let chosen = tempfile::tempdir().unwrap();
            let mut io = FolderIo::default();
            fs::set_permissions(chosen.path(), fs::Permissions::from_mode(mode)).unwrap();
            let root = chosen.path().join("muster-00000000");
            io.create_root(root.clone()).await.unwrap();
            io.write(&root, "requests/1.muster", vec![1]).await.unwrap();
            let mode_of = |path| fs::metadata(root.join(path)).unwrap().permissions().mode();
            assert_eq!(["", "requests"].map(|it| mode_of(it) & mode), [mode_of("..") & mode; 2]);
            assert_eq!(mode_of("requests/1.muster") & 0o151, 0o040);
        }
    }

    #[cfg(unix)]
    #[tokio::test]
    async fn a_link_is_neither_listed_through_nor_written_through() {
        let [root, elsewhere] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        fs::write(elsewhere.path().join("secret"), "text").unwrap();
        std::os::unix::fs::symlink(elsewhere.path(), root.path().join("device")).unwrap();
        let mut io = FolderIo::default();
        let listing = io.list(root.path().to_owned()).await.unwrap();
        assert_eq!(listing, [("device".to_owned(), None)].into());
        assert!(io.write(root.path(), "device/r-1.muster", vec![1]).await.is_err());
        assert_eq!(fs::read_dir(elsewhere.path()).unwrap().count(), 1);
    }
}
