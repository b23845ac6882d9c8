//! Text that is typed and not saved yet: a sealed file beside the log, on this device only.

use std::{fs, io};

use super::WorkspaceDir;
use crate::{format::keys::LocalKey, node::local_values, store::folder};

/// Name under which a draft is sealed.
const NAME: &str = "draft";

/// Returns the stored draft; empty if there is none or it can't be opened.
pub(in crate::node) fn read_draft(dir: &WorkspaceDir, key: &LocalKey) -> Vec<u8> {
    let sealed = fs::read(dir.draft_path()).unwrap_or_default();
    key.open_local_value(NAME, &sealed).unwrap_or_default()
}

/// Stores `draft`, replacing the previous one; an empty one removes the file.
pub(in crate::node) fn write_draft(
    dir: &WorkspaceDir,
    key: &LocalKey,
    draft: &[u8],
) -> io::Result<()> {
    if draft.is_empty() {
        return folder::remove_if_exists(&dir.draft_path());
    }
    folder::write_quickly(&dir.draft_path(), &local_values::seal_value(key, NAME, draft)?)
}

#[cfg(test)]
mod tests {
    use muster_base::ids::WorkspaceId;

    use super::*;
    use crate::format::keys::identity::Identity;

    #[test]
    fn a_draft_is_kept_sealed_and_removed_when_it_is_empty() {
        let folder = tempfile::tempdir().unwrap();
        let dir = WorkspaceDir::new(folder.path(), WorkspaceId::from_bytes([1; 32]));
        folder::make_private(dir.folder()).unwrap();
        let [mine, other] = [1, 2].map(|it| Identity::from_seed([it; 32]).local_key());
        assert_eq!(read_draft(&dir, &mine), b"");
        write_draft(&dir, &mine, b"needs a deputy").unwrap();
        assert_eq!(read_draft(&dir, &mine), b"needs a deputy");
        assert_eq!(read_draft(&dir, &other), b"", "another key opens nothing");
        let stored = fs::read(dir.draft_path()).unwrap();
        assert!(!stored.windows(6).any(|it| it == b"deputy"));
        write_draft(&dir, &mine, b"").unwrap();
        assert!(!dir.draft_path().exists());
    }
}
