//! Text that is typed and not saved yet: a sealed file beside the log, on this device only.

use std::{fs, io};

use super::WorkspaceDir;
use crate::{format::keys::LocalKey, node::local_values, store::folder};

/// Name under which the text is sealed.
const NAME: &str = "draft";

/// Returns the stored text; empty if there is none.
///
/// A file that `key` doesn't open is reported once, and deleted so that new text can be stored.
pub(in crate::node) fn read_unsaved_text(
    dir: &WorkspaceDir,
    key: &LocalKey,
) -> io::Result<Vec<u8>> {
    let path = dir.unsaved_text_path();
    let sealed = match fs::read(&path) {
        Err(err) if err.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        sealed => sealed?,
    };
    if let Some(text) = key.open_local_value(NAME, &sealed) {
        return Ok(text);
    }
    folder::remove_if_exists(&path)?;
    Err(io::Error::new(io::ErrorKind::InvalidData, "the text that wasn't saved yet is damaged"))
}

/// Stores `text`, replacing the previous one; an empty one removes the file.
pub(in crate::node) fn write_unsaved_text(
    dir: &WorkspaceDir,
    key: &LocalKey,
    text: &[u8],
) -> io::Result<()> {
    if text.is_empty() {
        return folder::remove_if_exists(&dir.unsaved_text_path());
    }
    folder::write_quickly(&dir.unsaved_text_path(), &local_values::seal_value(key, NAME, text)?)
}

#[cfg(test)]
mod tests {
    use muster_base::ids::WorkspaceId;

    use super::*;
    use crate::format::keys::identity::Identity;

    #[test]
    fn the_text_is_kept_sealed_and_removed_when_it_is_empty() {
        let folder = tempfile::tempdir().unwrap();
        let dir = WorkspaceDir::new(folder.path(), WorkspaceId::from_bytes([1; 32]));
        folder::make_private(dir.folder()).unwrap();
        let [mine, other] = [1, 2].map(|it| Identity::from_seed([it; 32]).local_key());
        assert_eq!(read_unsaved_text(&dir, &mine).unwrap(), b"");
        write_unsaved_text(&dir, &mine, b"needs a deputy").unwrap();
        assert_eq!(read_unsaved_text(&dir, &mine).unwrap(), b"needs a deputy");
        let stored = fs::read(dir.unsaved_text_path()).unwrap();
        assert!(!stored.windows(6).any(|it| it == b"deputy"));
        write_unsaved_text(&dir, &mine, b"").unwrap();
        assert!(!dir.unsaved_text_path().exists());

        write_unsaved_text(&dir, &mine, b"needs a deputy").unwrap();
        assert!(read_unsaved_text(&dir, &other).is_err(), "another key opens nothing");
        assert_eq!(read_unsaved_text(&dir, &other).unwrap(), b"", "that is said once");
    }
}
