//! The place of the data folder, which decides how its keys can be protected.

use std::{
    cell::RefCell,
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use crate::{cloud::CloudSearch, installation};

/// Kind of a data folder.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum DataFolderKind {
    /// The user's default folder. Only its keys move into the keychain unasked.
    UserDefault,
    /// Any folder of a portable program, which leaves nothing in the keychain.
    Portable,
    /// A folder that the user or a test named.
    #[default]
    Named,
}

/// The surroundings of a data folder. The default is a named folder outside any cloud.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DataLocation {
    pub kind: DataFolderKind,
    /// Name of the cloud service that synchronises the data folder.
    pub cloud_service: Option<&'static str>,
    /// Places in which a folder for backups may be found.
    pub cloud_search: CloudSearch,
}

impl DataLocation {
    /// Examines `data_dir`, which needn't exist yet.
    pub fn of(data_dir: &Path) -> Self {
        let kind = if installation::portable_data_dir().is_some() {
            DataFolderKind::Portable
        } else if default_data_dir().is_some_and(|it| it == data_dir) {
            DataFolderKind::UserDefault
        } else {
            DataFolderKind::Named
        };
        let cloud_search = CloudSearch::of_this_user();
        Self { kind, cloud_service: cloud_search.service_of(data_dir), cloud_search }
    }

    /// Returns whether `folder` would be lost with the default data folder: it lies in the same home
    /// folder, and no known cloud service copies it.
    pub fn shares_fate_with(&self, folder: &Path) -> bool {
        thread_local! {
            /// The window asks in every frame, and finding a service reads the disk.
            static IN_CLOUD: RefCell<BTreeMap<PathBuf, bool>> = RefCell::default();
        }
        let is_at_home = self.cloud_search.home.as_ref().is_some_and(|it| folder.starts_with(it));
        if self.kind != DataFolderKind::UserDefault || !is_at_home {
            return false;
        }
        let find = || self.cloud_search.service_of(folder).is_some();
        !IN_CLOUD.with_borrow_mut(|known| *known.entry(folder.to_owned()).or_insert_with(find))
    }
}

/// Returns the user's default data folder; `None` if they have no home folder.
///
/// On Windows it lies outside the roaming profile, whose copies would make two computers one
/// device.
pub fn default_data_dir() -> Option<PathBuf> {
    directories::ProjectDirs::from("", "", "muster").map(|it| it.data_local_dir().to_owned())
}
