//! Files that are too large to be held in memory. Writing them shows its progress, and can be
//! cancelled.

use std::{
    fs::{self, File},
    io::{self, Seek, SeekFrom, Write},
    path::{Path, PathBuf},
};

use muster_base::progress::{CountedWork, WorkProgress};
use muster_sync::{format::bundle::UnwrittenFile, store::disk};
use tempfile::NamedTempFile;

use super::{Overwrite, altered_by_disk};
use crate::{input_files::is_stream, symlink};

/// A file that is being written under a hidden name. Dropping it leaves nothing behind.
#[derive(Debug)]
pub struct LargeFile {
    file: NamedTempFile,
    path: PathBuf,
    /// It is dropped last, so the file is gone once nothing is counted any more.
    work: CountedWork,
}

impl LargeFile {
    /// Begins the file at `path`, with the rules of [`super::save_file`]. `work` counts its bytes.
    pub fn create(path: &Path, overwrite: Overwrite, work: CountedWork) -> io::Result<Self> {
        if overwrite == Overwrite::Never && path.symlink_metadata().is_ok() {
            return Err(io::ErrorKind::AlreadyExists.into());
        }
        let path = symlink::resolve_links(path)?;
        Ok(Self { file: disk::create_beside(&path)?, path, work })
    }

    /// Gives it its name, if `is_intact` accepts what the disk returns. Returns its size.
    pub fn finish(mut self, is_intact: impl FnOnce(&File) -> io::Result<bool>) -> io::Result<u64> {
        self.file.as_file().sync_all().or_else(disk::ignore_unsupported)?;
        self.file.rewind()?;
        if !is_intact(self.file.as_file())? {
            return Err(altered_by_disk());
        }
        let size = self.file.as_file().metadata()?.len();
        self.work.advance(0)?;
        disk::move_into_place(self.file.into_temp_path(), &self.path)?;
        Ok(size)
    }
}

impl Write for LargeFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // Its own errors would name the hidden file.
        let written = self.file.as_file_mut().write(bytes)?;
        self.work.advance(written).map(|()| written)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for LargeFile {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.file.as_file_mut().seek(position)
    }
}

/// A file with the hash of what was written to it.
struct HashedFile<W>(W, blake3::Hasher);

impl<W: Write> Write for HashedFile<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write_all(bytes)?;
        self.1.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Like [`super::save_file`], for `content` that is made while it is written. Returns its size.
pub fn save_unwritten(
    path: &Path,
    content: &UnwrittenFile,
    overwrite: Overwrite,
    progress: &WorkProgress,
) -> io::Result<u64> {
    if is_stream(path) {
        let stream = fs::OpenOptions::new().write(true).open(path)?;
        let mut hashed = HashedFile(stream, blake3::Hasher::new());
        return content.write_to(&mut hashed).map(|()| hashed.1.count());
    }
    let file = LargeFile::create(path, overwrite, progress.count_to(content.size()))?;
    let mut hashed = HashedFile(file, blake3::Hasher::new());
    content.write_to(&mut hashed)?;
    let HashedFile(file, written) = hashed;
    let is_intact = |read: &File| {
        Ok(blake3::Hasher::new().update_reader(read)?.finalize() == written.finalize())
    };
    file.finish(is_intact)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_is_cancelled_leaves_the_earlier_one_and_nothing_else() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("all.muster-bundle");
        let progress = WorkProgress::default();
        let save =
            |byte| save_unwritten(&path, &vec![byte; 100].into(), Overwrite::Allowed, &progress);
        save(1).unwrap();
        let mut file =
            LargeFile::create(&path, Overwrite::Allowed, progress.count_to(100)).unwrap();
        file.write_all(&[2; 40]).unwrap();
        assert_eq!(progress.percent(), Some(40));
        progress.cancel();
        file.finish(|_| Ok(true)).unwrap_err();
        save(3).unwrap_err();
        assert_eq!((fs::read(&path).unwrap(), progress.percent()), (vec![1; 100], None));
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }
}
