//! Folders that a cloud service keeps in step with other computers. They suit a backup, but not the
//! data folder.
//!
//! The services are recognised by the names of their folders, by environment variables, and by the
//! files that they put at their root. That is best effort: a renamed folder without such a file
//! goes unnoticed.

use std::{
    env,
    ffi::OsStr,
    fs,
    path::{Component, Path, PathBuf},
};

use muster_base::{ids::WorkspaceId, language::COMMON_WORDS};
use muster_sync::transport::folder;

const ONEDRIVE: &str = "OneDrive";
const DROPBOX: &str = "Dropbox";
const GOOGLE_DRIVE: &str = "Google Drive";
const ICLOUD: &str = "iCloud";
const NEXTCLOUD: &str = "Nextcloud";

/// Variables in which `OneDrive` names its folders on Windows, the company's first.
const ONEDRIVE_VARIABLES: [&str; 3] = ["OneDriveCommercial", "OneDriveConsumer", "OneDrive"];

/// Names of root folders in lower case, with their service. An account may follow, as in
/// `OneDrive - Harbour`, `OneDrive-Personal` or `Dropbox (Harbour)`.
const ROOT_NAMES: [(&str, &str); 12] = [
    ("onedrive", ONEDRIVE),
    ("dropbox", DROPBOX),
    ("google drive", GOOGLE_DRIVE),
    ("googledrive", GOOGLE_DRIVE),
    ("iclouddrive", ICLOUD),
    ("icloud drive", ICLOUD),
    ("com~apple~clouddocs", ICLOUD),
    ("nextcloud", NEXTCLOUD),
    ("owncloud", "ownCloud"),
    ("box-box", "Box"),
    ("protondrive", "Proton Drive"),
    ("proton drive", "Proton Drive"),
];

/// Most entries of one folder that are examined.
const MAX_ENTRIES: usize = 500;

/// The root of a cloud folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CloudFolder {
    /// Name of the service, such as “Dropbox”.
    pub service: &'static str,
    pub path: PathBuf,
}

/// The places in which a user's cloud folders are looked for. The default has none.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CloudSearch {
    pub home: Option<PathBuf>,
    /// Folders that `OneDrive` names in the environment.
    pub onedrive: Vec<PathBuf>,
    /// Drives that may be Google Drive.
    pub drives: Vec<PathBuf>,
}

impl CloudSearch {
    /// Returns the places of the user who runs the program.
    pub fn of_this_user() -> Self {
        let named = ONEDRIVE_VARIABLES.iter().filter_map(env::var_os).map(PathBuf::from);
        Self {
            home: env::home_dir(),
            onedrive: named.filter(|it| it.is_absolute()).collect(),
            // Other letters may be network drives, which take long to answer while they are
            // disconnected.
            drives: if cfg!(windows) { vec![r"G:\".into()] } else { Vec::new() },
        }
    }

    /// Returns the service that synchronises `path`, which needn't exist yet. Links are followed.
    pub fn service_of(&self, path: &Path) -> Option<&'static str> {
        let path = std::path::absolute(path).ok()?;
        let resolved = path.ancestors().find_map(|it| it.canonicalize().ok());
        // A path may leave a cloud folder again with `..`.
        let goes_up = path.components().any(|it| it == Component::ParentDir);
        let mut folders: Vec<&Path> = path.ancestors().filter(|_| !goes_up).collect();
        let behind_links = resolved.iter().flat_map(|it| it.ancestors());
        folders.extend(behind_links.filter(|it| goes_up || !path.starts_with(it)));
        folders.into_iter().find_map(|it| self.service_at_root(it))
    }

    /// Returns a cloud folder of the user that could hold a backup. It reads folders, which can
    /// take seconds.
    pub fn find_folder(&self) -> Option<CloudFolder> {
        self.roots().into_iter().find_map(writable_part)
    }

    /// Looks for the shared folder of `workspace`, which the inviter calls `name`. It searches only
    /// the two top levels of cloud folders, which can take seconds.
    ///
    /// A folder with the workspace's files comes first, because a service may give a shared folder
    /// another name.
    pub fn find_shared_folder(&self, name: &str, workspace: WorkspaceId) -> Option<PathBuf> {
        // The name comes from a ticket, and mustn't lead anywhere else.
        let name = Path::new(name).file_name()?;
        let mut roots: Vec<PathBuf> = self.roots().into_iter().map(|it| it.path).collect();
        let libraries: Vec<PathBuf> = roots.iter().filter_map(|it| sharepoint_root(it)).collect();
        roots.extend(libraries);
        let children: Vec<PathBuf> = roots.iter().flat_map(|it| list_folder(it)).collect();
        let named: Vec<PathBuf> =
            children.iter().chain(&self.home).map(|it| it.join(name)).collect();
        let candidates = [roots, children, named].concat();
        let files = folder::root_name(workspace);
        let with_files = candidates.iter().find(|it| it.join(&files).is_dir());
        let has_name = |it: &&PathBuf| it.file_name() == Some(name) && it.is_dir();
        with_files.or_else(|| candidates.iter().find(has_name)).cloned()
    }

    /// Returns the roots of the user's cloud folders. Those from the environment needn't exist.
    fn roots(&self) -> Vec<CloudFolder> {
        let mut parents = self.drives.clone();
        if let Some(home) = &self.home {
            let inner = ["Library/CloudStorage", "Library/Mobile Documents"];
            parents.extend(inner.map(|it| home.join(it)).into_iter().chain([home.clone()]));
        }
        let listed = parents.iter().flat_map(|it| list_folder(it)).filter_map(|path| {
            // Only the name counts here: macOS asks for permission before a program may look into
            // Documents.
            Some(CloudFolder { service: service_by_name(&path)?, path })
        });
        let named =
            self.onedrive.iter().map(|it| CloudFolder { service: ONEDRIVE, path: it.clone() });
        named.chain(listed).collect()
    }

    fn service_at_root(&self, folder: &Path) -> Option<&'static str> {
        if self.onedrive.iter().any(|it| it == folder) {
            return Some(ONEDRIVE);
        }
        service_by_name(folder).or_else(|| service_by_marker(folder))
    }
}

/// Returns the folder in which Windows keeps a company's libraries: `Harbour` beside
/// `OneDrive - Harbour`.
fn sharepoint_root(onedrive: &Path) -> Option<PathBuf> {
    let company = onedrive.file_name()?.to_str()?.strip_prefix("OneDrive - ")?;
    Some(onedrive.with_file_name(company))
}

/// Returns the folder of a service that takes new files, if it exists.
fn writable_part(folder: CloudFolder) -> Option<CloudFolder> {
    // The folder above the user's own files in Google Drive can't be written.
    let mut own_files = COMMON_WORDS.own_google_files.iter().map(|it| folder.path.join(it));
    let path = if folder.service == GOOGLE_DRIVE { own_files.find(|it| it.is_dir()) } else { None };
    let path = path.unwrap_or(folder.path);
    path.is_dir().then_some(CloudFolder { service: folder.service, path })
}

fn service_by_name(folder: &Path) -> Option<&'static str> {
    let name = folder.file_name()?.to_string_lossy().to_lowercase();
    // A hyphen stands before an account only on macOS. Elsewhere `dropbox-tools` is an ordinary
    // folder.
    let is_on_macos = folder.parent().is_some_and(|it| it.ends_with("Library/CloudStorage"));
    let is_account = |rest: &str| {
        rest.is_empty()
            || [" - ", " ("].iter().any(|it| rest.starts_with(it))
            || (is_on_macos && rest.starts_with('-'))
    };
    // Google Drive translates the names of its folders.
    let google_files =
        COMMON_WORDS.own_google_files.iter().chain(&COMMON_WORDS.shared_google_files);
    let is_root = |root: &str| name.strip_prefix(root).is_some_and(is_account);
    if google_files.map(|it| it.to_lowercase()).any(|it| is_root(&it)) {
        return Some(GOOGLE_DRIVE);
    }
    ROOT_NAMES.iter().find(|(root, _)| is_root(root)).map(|&(_, service)| service)
}

fn service_by_marker(folder: &Path) -> Option<&'static str> {
    // The folder `.dropbox` in a home folder holds only settings; at the root of a Dropbox it is a
    // file.
    if folder.join(".dropbox").is_file() || folder.join(".dropbox.cache").is_dir() {
        return Some(DROPBOX);
    }
    if folder.join(".stfolder").exists() {
        return Some("Syncthing");
    }
    if folder.join(".tmp.drivedownload").is_dir() {
        return Some(GOOGLE_DRIVE);
    }
    let mut entries = fs::read_dir(folder).ok()?.take(MAX_ENTRIES).flatten();
    entries.any(|it| is_nextcloud_journal(&it.file_name())).then_some(NEXTCLOUD)
}

fn is_nextcloud_journal(name: &OsStr) -> bool {
    match name.as_encoded_bytes() {
        b".nextcloudsync.log" => true,
        [b'.', b'_', rest @ ..] | [b'.', rest @ ..] => {
            rest.starts_with(b"sync_") && rest.ends_with(b".db")
        }
        _ => false,
    }
}

/// Returns the sorted paths in `folder`; none if it can't be read.
fn list_folder(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(folder) else { return Vec::new() };
    let mut paths: Vec<PathBuf> = entries.take(MAX_ENTRIES).flatten().map(|it| it.path()).collect();
    paths.sort();
    paths
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn services_are_recognised_by_the_names_of_their_folders() {
        for (path, service) in [
            ("/Users/ana/OneDrive/muster", Some(ONEDRIVE)),
            ("/Users/ana/OneDrive - Harbour Logistics/Documents/muster", Some(ONEDRIVE)),
            ("/Users/ana/Library/CloudStorage/OneDrive-SharedLibraries-Harbour/a", Some(ONEDRIVE)),
            ("/Users/ana/Library/CloudStorage/GoogleDrive-ana@example.com/a", Some(GOOGLE_DRIVE)),
            ("/Users/ana/Library/CloudStorage/Box-Box/muster", Some("Box")),
            ("/Users/ana/Library/Mobile Documents/com~apple~CloudDocs/muster", Some(ICLOUD)),
            ("/Users/ana/iCloudDrive/muster", Some(ICLOUD)),
            ("/Users/ana/Dropbox (Harbour)/muster", Some(DROPBOX)),
            ("/G/Meine Ablage/muster", Some(GOOGLE_DRIVE)),
            ("/Users/ana/Nextcloud/muster", Some(NEXTCLOUD)),
            ("/Users/ana/dropbox-tools/muster", None),
            ("/Users/ana/AppData/Roaming/muster/data", None),
        ] {
            assert_eq!(Path::new(path).ancestors().find_map(service_by_name), service, "{path}");
        }
    }

    #[test]
    fn a_renamed_folder_is_recognised_by_a_variable_or_a_marker() {
        let home = tempfile::tempdir().unwrap();
        fs::create_dir(home.path().join(".dropbox")).unwrap();
        let search =
            CloudSearch { onedrive: vec![home.path().join("work")], ..CloudSearch::default() };
        assert_eq!(search.service_of(&home.path().join("muster")), None);
        assert_eq!(search.service_of(&home.path().join("work/muster")), Some(ONEDRIVE));
        for (marker, service) in
            [(".dropbox", DROPBOX), (".stfolder", "Syncthing"), (".sync_58a3.db", NEXTCLOUD)]
        {
            let root = tempfile::tempdir().unwrap();
            fs::write(root.path().join(marker), "").unwrap();
            assert_eq!(search.service_of(&root.path().join("a/muster")), Some(service));
            assert_eq!(search.service_of(&root.path().join("../muster")), None);
        }
    }

    #[cfg(unix)]
    #[test]
    fn a_link_into_a_cloud_folder_is_followed() {
        let home = tempfile::tempdir().unwrap();
        let target = home.path().join("Dropbox/data");
        let link = home.path().join("muster");
        fs::create_dir_all(&target).unwrap();
        std::os::unix::fs::symlink(target, &link).unwrap();
        assert_eq!(CloudSearch::default().service_of(&link), Some(DROPBOX));
    }

    #[test]
    fn a_shared_folder_is_found_by_its_files_or_else_by_its_name() {
        let home = tempfile::tempdir().unwrap();
        let workspace = WorkspaceId::from_bytes([7; 32]);
        let search = CloudSearch { home: Some(home.path().to_owned()), ..CloudSearch::default() };
        let create = |path: &str| {
            fs::create_dir_all(home.path().join(path)).unwrap();
            home.path().join(path)
        };
        create("Documents/Audit");
        create("OneDrive - Harbour/a/b/Audit");
        assert_eq!(search.find_shared_folder("Audit", workspace), None);
        let named = create("OneDrive - Harbour/Teams/Audit");
        assert_eq!(search.find_shared_folder("Audit", workspace), Some(named));
        let renamed = create("Harbour/Security - Audit");
        fs::create_dir(renamed.join(folder::root_name(workspace))).unwrap();
        assert_eq!(search.find_shared_folder("Audit", workspace), Some(renamed));
        assert_eq!(search.find_shared_folder("..", workspace), None);
    }

    #[test]
    fn the_suggested_folder_exists_and_takes_files() {
        let home = tempfile::tempdir().unwrap();
        let company = home.path().join("work");
        let google = home.path().join("Library/CloudStorage/GoogleDrive-ana@example.com/My Drive");
        let home_path = Some(home.path().to_owned());
        let search =
            CloudSearch { home: home_path, onedrive: vec![company.clone()], drives: vec![] };
        assert_eq!(search.find_folder(), None);
        for (service, path) in [(GOOGLE_DRIVE, google), (ONEDRIVE, company)] {
            fs::create_dir_all(&path).unwrap();
            assert_eq!(search.find_folder(), Some(CloudFolder { service, path }));
        }
    }
}
