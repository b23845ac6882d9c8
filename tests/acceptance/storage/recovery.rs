//! Whenever Muster says that a copy exists, it gives back every answer, note and file. A new key on
//! the same computer keeps the folders.

use std::{
    collections::BTreeSet,
    fmt::Write as _,
    fs,
    io::{Seek as _, SeekFrom, Write as _},
    path::{Path, PathBuf},
};

use muster_core::setup::recovery::{CompleteCopy, Recovery};
use muster_scoring::answer::evidence::Evidence;
use muster_sync::node::clock;
use muster_world::rng::SeededRng;
use serde_json::json;
use tempfile::TempDir;

use super::{
    backup::add_backup,
    restore::{assert_guests_speak, lone_consultant, record_guest},
};
use crate::{
    collect::{delivery::join_by_file, drafts::hand_over},
    support::{
        devices::{Device, copy_folder, read_files, seeds},
        in_process::only_workspace,
    },
};

/// Lists every answer that `device` can read, with its note and the content of its files.
fn content(device: &Device) -> BTreeSet<String> {
    device.with_node(async |node| {
        let workspace = &only_workspace(node).workspace;
        let mut lines = BTreeSet::new();
        for lane in workspace.reviews.values().flat_map(|it| it.lanes.values()) {
            for (question, state) in lane.answers.iter() {
                let Some(answer) = &state.now.answer else { continue };
                let mut line =
                    format!("{} {question} {:?} {}", lane.member, answer.value, answer.note);
                for file in answer.evidence.iter().filter_map(Evidence::file_ref) {
                    let opened = node.open_file(workspace.id, file.id).await;
                    write!(line, " {:?}", opened.map(|it| it.bytes).ok()).unwrap();
                }
                lines.insert(line);
            }
        }
        lines
    })
}

/// Ana's laptop, with everything that may hold a copy of it.
struct Places {
    home: TempDir,
    ana: Device,
    ben: Device,
    code: Option<String>,
    folders: Vec<PathBuf>,
    /// Whether Ben's laptop is gone. A month has passed then.
    is_ben_dead: bool,
    count: usize,
}

impl Places {
    fn new(rng: &mut SeededRng) -> Self {
        let home = tempfile::tempdir().unwrap();
        let ana = Device::new(home.path().join("ana"));
        ana.ok(&["init", "Harbour", "--me", "Ana", "--open"]);
        ana.ok(&["member", "add", "Dora", "--dimensions", "staffing"]);
        let ben = join_by_file(&ana, "Ben");
        if rng.once_in(2) {
            ana.promote(&["Ben"]);
        }
        Self { home, ana, ben, code: None, folders: Vec::new(), is_ben_dead: false, count: 0 }
    }

    fn new_path(&mut self) -> PathBuf {
        self.count += 1;
        self.home.path().join(format!("place-{}", self.count))
    }

    fn work(&mut self, rng: &mut SeededRng) {
        let file = self.new_path();
        let text = format!("words {}", self.count);
        fs::write(&file, &text).unwrap();
        let mut command = vec!["answer", *rng.one_of(&["S1", "S2", "S3"]).unwrap(), "2"];
        command.extend(["--note", &text]);
        command.extend(
            rng.once_in(2).then(|| ["--evidence", file.to_str().unwrap()]).into_iter().flatten(),
        );
        command.extend(rng.once_in(2).then_some(["--for", "Dora"]).into_iter().flatten());
        self.ana.ok(&command);
    }

    fn add_folder(&mut self, rng: &mut SeededRng) {
        // A second shared folder would replace the first.
        let is_backup = !self.folders.is_empty() || rng.once_in(2);
        let folder = self.new_path();
        fs::create_dir(&folder).unwrap();
        let add = ["--offline", "folder", "add", folder.to_str().unwrap(), "--backup"];
        self.ana.ok(&add[..4 + usize::from(is_backup)]);
        if !is_backup && !self.is_ben_dead {
            self.ben.ok(&add[..4]);
        }
        self.folders.push(folder);
    }

    /// Unplugs `folder`, empties it, cuts one of its files off, sets it back, or fills it.
    fn harm(&mut self, folder: &Path, rng: &mut SeededRng) -> &'static str {
        let aside = self.new_path();
        if !folder.is_dir() {
            fs::create_dir(folder).unwrap();
            return "an empty folder returns";
        }
        let files = read_files(folder);
        match (rng.below(4), rng.one_of(&files)) {
            (0, Some((file, bytes))) => {
                fs::write(file, &bytes[..bytes.len() / 2]).unwrap();
                "a file is cut off"
            }
            (1, _) => {
                copy_folder(folder, &aside);
                self.work(rng);
                fs::remove_dir_all(folder).unwrap();
                fs::rename(aside, folder).unwrap();
                "a folder is set back"
            }
            (2, Some((file, _))) if file.parent() != Some(folder) => {
                // No permission stops root, so a file in place of the folder stands for a full disk.
                let parent = file.parent().unwrap();
                fs::remove_dir_all(parent).unwrap();
                fs::write(parent, "").unwrap();
                "a folder takes nothing more"
            }
            _ => {
                fs::rename(folder, aside).unwrap();
                "a folder is missing"
            }
        }
    }

    fn step(&mut self, rng: &mut SeededRng) -> &'static str {
        match (rng.below(12), rng.one_of(&self.folders).cloned()) {
            (0 | 1, _) if self.code.is_none() => {
                let shown = self.ana.json(&["org", "recovery-code"]);
                self.code = shown["recovery"].as_str().map(str::to_owned);
                "the code is taken"
            }
            (2 | 3, _) if self.folders.len() < 2 => {
                self.add_folder(rng);
                "a folder is added"
            }
            (4..7, Some(folder)) => self.harm(&folder, rng),
            (7..10, _) if !self.is_ben_dead => {
                hand_over(&self.ana, &self.ben);
                hand_over(&self.ben, &self.ana);
                "Ben syncs"
            }
            (10, _) if !self.is_ben_dead && rng.once_in(2) => {
                fs::remove_dir_all(&self.ben.dir).unwrap();
                self.is_ben_dead = true;
                "Ben's laptop dies"
            }
            _ => {
                self.work(rng);
                "Ana works"
            }
        }
    }

    fn restore_from(&mut self, source: &Path) -> Device {
        // Restoring writes to its source.
        let copy = self.new_path();
        copy_folder(source, &copy);
        let name = format!("laptop-{}", self.count);
        let code = self.code.as_ref().expect("a copy counts only with a code that was taken");
        self.ana.restore_beside(&name, code, &[copy.to_str().unwrap()])
    }

    /// Returns the copy that Muster names, and a device that has opened it.
    fn open_copy(&mut self) -> Option<(CompleteCopy, Device)> {
        let now = clock::now().plus_millis(u64::from(self.is_ben_dead) * 31 * 86_400_000);
        let copy = Recovery::of(&self.ana.snapshot(), now).copy?;
        let device = match &copy {
            CompleteCopy::Folder { path, opened_by: None } => self.restore_from(path),
            CompleteCopy::Device { .. } if self.code.is_some() => {
                self.restore_from(&self.ben.dir.clone())
            }
            CompleteCopy::Folder { .. } | CompleteCopy::Device { .. } => self.ben.clone(),
        };
        Some((copy, device))
    }
}

#[test]
fn a_copy_that_muster_names_gives_everything_back() {
    let mut claims = 0;
    for seed in seeds(3) {
        let mut rng = SeededRng::new(seed);
        let mut places = Places::new(&mut rng);
        let mut steps = Vec::new();
        for _ in 0..14 {
            steps.push(places.step(&mut rng));
            let Some((copy, device)) = places.open_copy() else { continue };
            assert_eq!(content(&device), content(&places.ana), "seed {seed}: {copy:?} {steps:#?}");
            claims += 1;
        }
    }
    assert!(claims > 0);
}

#[test]
fn removing_says_that_it_destroys_the_only_code_of_a_backup() {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    ana.ok(&["init", "Harbour", "--me", "Ana"]);
    record_guest(&ana, "Dora", 2);
    assert!(ana.ok(&["status"]).contains("is on this device only"));
    add_backup(&ana);
    assert_eq!(ana.json(&["status"])["recovery"]["copy"], json!(null));
    let asked = ana.run(&["org", "delete", "Harbour"]);
    assert_eq!(asked.code, 3);
    for part in ["the only copy", "no backup would ever open again", "`muster org recovery-code`"] {
        assert!(asked.err.contains(part), "{asked:?}");
    }
    ana.ok(&["org", "recovery-code"]);
    let asked = ana.run(&["org", "delete", "Harbour"]).err;
    assert!(asked.contains("stick has everything, and your recovery code opens it"), "{asked}");
    fs::remove_dir_all(ana.dir.with_file_name("stick")).unwrap();
    let asked = ana.run(&["org", "delete", "Harbour"]).err;
    assert!(
        asked.contains("stick can't be reached") && asked.contains("Connect it first"),
        "{asked}"
    );
}

#[test]
fn a_new_key_for_a_forgotten_passphrase_keeps_the_backup_and_removes_the_dead_device() {
    let (_folder, ana, code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    let backup = add_backup(&ana);
    let protected = ana.run_with_input("four words I forgot", &["org", "protect", "passphrase"]);
    assert_eq!(protected.code, 0, "{protected:?}");
    let own = ana.log().parent().unwrap().to_owned();
    let restored = ana.run_with_input(&code, &["restore", own.to_str().unwrap(), "--me", "Ana"]);
    assert!(restored.err.contains("`muster org protect passphrase`"), "{restored:?}");
    assert!(!restored.err.contains("earlier device"), "{restored:?}");
    assert_eq!(ana.snapshot().sync.peers.len(), 0);
    record_guest(&ana, "Emil", 4);
    ana.ok(&["answer", "S2", "3", "--for", "Dora"]);
    assert_guests_speak(&ana.restore_beside("new", &code, &[&backup]), &["Dora", "Emil"]);
}

#[test]
fn a_command_repairs_a_damaged_log_beside_serve() {
    let (_folder, ana, _code) = lone_consultant();
    record_guest(&ana, "Dora", 2);
    add_backup(&ana);
    let record = muster_sync::store::read_log_files(&[ana.log()]).unwrap().records.pop().unwrap();
    let part = &record[100..120];
    let _online = ana.serve();
    let position = fs::read(ana.log()).unwrap().windows(20).position(|it| it == part).unwrap();
    let mut file = fs::File::options().write(true).open(ana.log()).unwrap();
    file.seek(SeekFrom::Start(position.try_into().unwrap())).unwrap();
    file.write_all(&[part[0] ^ 4]).unwrap();
    let answered = ana.run(&["answer", "S2", "4"]);
    assert!(answered.code == 0 && answered.err.contains("was damaged"), "{answered:?}");
    assert_guests_speak(&ana, &["Dora"]);
}
