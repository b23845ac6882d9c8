//! Data directories that many tests begin with. They are made once by the program, and copied for
//! later tests.
//!
//! **Invariant:** tests that run at the same time never share a fixture. Their devices would have
//! the same keys, and could reach each other over the loopback network.

#![expect(clippy::disallowed_types, reason = "the test harness owns the threads")]

use std::{
    fs::{self, Permissions},
    mem,
    path::{Path, PathBuf},
    sync::Mutex,
};

/// Fixtures that no test uses at the moment.
static SPARE: Mutex<Vec<Fixture>> = Mutex::new(Vec::new());

#[derive(Debug, Default)]
struct Fixture {
    /// Fixtures with the same name can replace each other.
    name: String,
    /// Each folder comes before its content.
    entries: Vec<Entry>,
}

#[derive(Debug)]
struct Entry {
    relative_path: PathBuf,
    permissions: Permissions,
    /// `None` for a folder.
    content: Option<Vec<u8>>,
}

/// A fixture that no other test gets until the value is dropped.
#[derive(Debug)]
pub(crate) struct Reserved(Fixture);

impl Reserved {
    /// Fills the empty folder `root` with a spare fixture called `name`, or else by calling `make`.
    pub(crate) fn fill(root: &Path, name: &str, make: impl FnOnce()) -> Self {
        let spare = SPARE.lock().unwrap().extract_if(.., |it| it.name == name).next();
        let Some(fixture) = spare else {
            make();
            return Self(Fixture { name: name.to_owned(), entries: read_entries(root, root) });
        };
        for Entry { relative_path, permissions, content } in &fixture.entries {
            let path = root.join(relative_path);
            match content {
                Some(bytes) => fs::write(&path, bytes).unwrap(),
                None => fs::create_dir(&path).unwrap(),
            }
            fs::set_permissions(path, permissions.clone()).unwrap();
        }
        Self(fixture)
    }
}

impl Drop for Reserved {
    fn drop(&mut self) {
        SPARE.lock().unwrap().push(mem::take(&mut self.0));
    }
}

fn read_entries(root: &Path, folder: &Path) -> Vec<Entry> {
    let mut entries = Vec::new();
    for path in fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()) {
        entries.push(Entry {
            relative_path: path.strip_prefix(root).unwrap().to_owned(),
            permissions: fs::metadata(&path).unwrap().permissions(),
            content: path.is_file().then(|| fs::read(&path).unwrap()),
        });
        if path.is_dir() {
            entries.extend(read_entries(root, &path));
        }
    }
    entries
}
