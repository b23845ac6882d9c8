//! The name of a workspace in a sealed file beside its log, so that a command finds it without
//! reading every log.

use std::{fs, io};

use super::WorkspaceDir;
use crate::{format::keys::LocalKey, node::local_values, store::folder};

/// Name of the file, and of the value that is sealed.
const NAME: &str = "name";

pub(in crate::node) fn read_name(dir: &WorkspaceDir, key: &LocalKey) -> Option<String> {
    let sealed = fs::read(dir.folder().join(NAME)).ok()?;
    String::from_utf8(key.open_local_value(NAME, &sealed)?).ok()
}

/// Stores `name`, unless it is stored already.
pub(in crate::node) fn write_name(
    dir: &WorkspaceDir,
    key: &LocalKey,
    name: &str,
) -> io::Result<()> {
    if read_name(dir, key).is_some_and(|it| it == name) {
        return Ok(());
    }
    folder::write_quickly(
        &dir.folder().join(NAME),
        &local_values::seal_value(key, NAME, name.as_bytes())?,
    )
}
