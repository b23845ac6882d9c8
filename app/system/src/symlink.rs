//! Targets of symbolic links, so that a file can be written through them.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

/// Maximum number of successive links.
const MAX_LINKS: usize = 40;

/// Returns the target of `path`, which doesn't have to exist. A path that isn't a link is returned
/// unchanged.
///
/// # Errors
///
/// The links lead in a circle, or can't be read.
pub fn resolve_links(path: &Path) -> io::Result<PathBuf> {
    let mut target = path.to_owned();
    for _ in 0..MAX_LINKS {
        if !target.symlink_metadata().is_ok_and(|it| it.is_symlink()) {
            return Ok(target);
        }
        let next = fs::read_link(&target)?;
        target = target.parent().unwrap_or(Path::new("")).join(next);
    }
    // The system's own error describes a loop of links best.
    fs::metadata(path).map(|_found| target)
}
