//! Exchange through a shared folder: joining, bad files, a folder that is gone, restoring, erasure,
//! and members who carry changes between a folder and the network.

mod distributed_team;
mod former_members;
mod moving;

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::{
    collect::evidence::{attach, fetch_file, stored_files},
    support::devices::{Device, FRAMEWORK, copy_folder, read_files},
};

/// Creates a folder in `parent`, and returns its path.
fn shared_folder(parent: &Path) -> String {
    let folder = parent.join("Team Drive");
    fs::create_dir(&folder).unwrap();
    folder.to_str().unwrap().to_owned()
}

/// Returns the member called `name`, as `device` lists them.
fn member(device: &Device, name: &str) -> Value {
    let members = device.json(&["member"])["members"].clone();
    members.as_array().unwrap().iter().find(|it| it["name"] == name).unwrap().clone()
}

fn knows_note(device: &Device, note: &str) -> bool {
    device.ok(&["discuss", "S2"]).contains(note)
}

/// Ana's workspace with an open review and a shared folder.
struct SharedWorkspace {
    temp_dir: TempDir,
    folder: String,
    recovery_code: String,
    ana: Device,
}

impl SharedWorkspace {
    fn new() -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let folder = shared_folder(temp_dir.path());
        let ana = Device::new(temp_dir.path().join("ana"));
        let code = ana.create_org("Harbour", "Ana");
        ana.create_assessment(FRAMEWORK, "Security");
        ana.ok(&["review", "open", "2026 H1", "--open", "--assign", "me=all"]);
        ana.ok(&["folder", "add", &folder]);
        Self { temp_dir, folder, recovery_code: code, ana }
    }

    fn device(&self, name: &str) -> Device {
        Device::new(self.temp_dir.path().join(name))
    }

    /// Returns the device of a new member, whom Ana has let in through the folder.
    fn admit(&self, name: &str) -> Device {
        let device = self.device(name);
        let ticket = self.ana.ok(&["invite", name, "--dimensions", "leadership", "--out=-"]);
        device.ok(&["join", ticket.trim(), "--me", name, "--folder", &self.folder]);
        self.ana.ok(&["sync"]);
        device.ok(&["sync"]);
        device
    }

    fn files(&self) -> Vec<PathBuf> {
        let mut paths: Vec<_> =
            read_files(Path::new(&self.folder)).into_iter().map(|(path, _)| path).collect();
        paths.sort();
        paths
    }

    /// Answers on `device`, and returns the files that this adds to the folder.
    fn answer(&self, device: &Device, note: &str) -> Vec<PathBuf> {
        let before = self.files();
        device.ok(&["answer", "S2", "2", "--note", note]);
        let mut added = self.files();
        added.retain(|it| !before.contains(it));
        assert!(!added.is_empty(), "a command writes to the folder at its end");
        added
    }
}

#[test]
fn a_newcomer_is_led_to_the_folder_and_told_what_the_request_waits_for() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.device("ben");
    let folder = shared.folder.as_str();
    let invited = ana.run(&["invite", "Ben", "--out=-", "--dimensions", "none"]);
    assert!(invited.err.contains("Share the folder “Team Drive”"), "{invited:?}");
    let join = ["join", invited.out.trim()];
    assert!(ben.ok(&join).contains("“Team Drive”, add it with `muster folder add PATH`"));
    let elsewhere = tempfile::tempdir().unwrap();
    let output = ben.run(&["folder", "add", elsewhere.path().to_str().unwrap()]);
    assert_eq!((output.code, read_files(elsewhere.path()).len()), (1, 0), "{output:?}");

    ben.ok(&["folder", "add", folder]);
    for command in [&["answer", "S2", "2"][..], &["sync"], &["doctor"]] {
        let output = ben.run(command);
        assert!(
            format!("{output:?}").contains("Your request is in the shared folder"),
            "{command:?}: {output:?}"
        );
    }
    let output = ana.run(&["review", "list"]);
    assert!(output.err.contains("Ben joined"), "{output:?}");
    let output = ben.run(&["answer", "S2", "2"]);
    assert!(output.code == 0 && output.err.contains("You joined “Harbour”"), "{output:?}");

    // A second use waits for Ana.
    let cleo = shared.device("cleo");
    cleo.ok(&["join", invited.out.trim(), "--me", "Cleo", "--folder", folder]);
    let synced = ana.json(&["--offline", "sync"]);
    assert!(synced["received"].as_u64().is_some_and(|it| it > 0), "{synced}");
    assert!(ana.run(&["resolve"]).out.contains("for Ben was already used"));
    ana.ok(&["resolve", "--decline", "Cleo"]);
    let output = cleo.run(&["result"]);
    assert!(output.code == 1 && output.err.contains("was not accepted"), "{output:?}");
    cleo.ok(&["org", "delete", "Harbour", "--yes"]);
    assert!(cleo.run(&["result"]).err.contains("There is no organisation here yet"));
}

#[test]
fn an_invited_person_is_named_and_answers_with_a_file_attached_while_the_inviter_is_away() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let fay = shared.device("fay");
    let ticket = ana.ok(&["invite", "--out=-", "Fay", "--dimensions", "leadership"]);
    assert!(ana.ok(&["status"]).contains("Invited, but not joined yet: Fay"));
    let ending = ana.run(&["review", "end"]);
    assert!(ending.code == 3 && ending.err.contains("not joined yet: Fay"), "{ending:?}");

    assert!(
        fay.ok(&["join", ticket.trim(), "--me", "Fay", "--folder", &shared.folder])
            .contains("Ana asks for your view")
    );
    fay.ok(&["answer", "S2", "2", "--note", "two vacancies"]);
    let rota = shared.temp_dir.path().join("rota.txt");
    fs::write(&rota, "the rota").unwrap();
    fay.ok(&["answer", "S2", "--evidence", rota.to_str().unwrap()]);
    assert_eq!(fay.json(&["send"])["delivery"]["state"], "sent");

    assert_eq!(ana.json(&["status"])["invited"], json!([]));
    assert!(knows_note(ana, "two vacancies"));
    assert_eq!(ana.json(&["verify"])["report"]["files"], 1);
    assert_eq!(fay.json(&["status"])["delivery"]["state"], "delivered");
    fay.ok(&["answer", "S2", "--erase-note", "--yes"]);
    assert!(!knows_note(ana, "two vacancies"));
}

#[test]
fn a_waiting_request_leads_to_no_step_in_another_organisation() {
    let old = SharedWorkspace::new();
    let new = SharedWorkspace::new();
    let ticket = new.ana.ok(&["invite", "Sam", "--out=-", "--role", "observer"]);
    let output = old.ana.run(&["join", ticket.trim(), "--me", "Sam", "--folder", &new.folder]);
    assert!(output.code == 0 && !output.err.contains("Next:"), "{output:?}");
}

#[test]
fn answers_to_a_withdrawn_invitation_are_refused_and_go_with_the_next_one() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let fay = shared.device("fay");
    let join = |ticket: String| {
        fay.ok(&["join", ticket.trim(), "--me", "Fay", "--folder", &shared.folder])
    };
    let state = || fay.json(&["status"])["delivery"]["state"].clone();
    let revoked = ana.ok(&["invite", "Fay", "--dimensions", "leadership", "--out=-"]);
    ana.ok(&["invite", "Fay", "--withdraw"]);
    join(revoked);
    fay.ok(&["answer", "S2", "2", "--note", "two vacancies"]);
    fay.ok(&["send"]);
    assert!(!knows_note(ana, "two vacancies"));
    assert_eq!(ana.ok(&["resolve"]), "Nothing is waiting.\n");
    assert!(fay.ok(&["status"]).contains("was withdrawn"));
    join(ana.ok(&["invite", "Fay", "--dimensions", "leadership", "--out=-"]));
    assert_eq!(state(), "sent");
    assert!(knows_note(ana, "two vacancies"));
}

#[cfg(unix)]
#[test]
fn bad_files_are_skipped_and_named_and_nothing_is_lost() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    ana.promote(&["Ben"]);
    ben.ok(&["sync"]);
    let added = shared.answer(&ben, "two vacancies");
    let complete: Vec<Vec<u8>> = added.iter().map(|it| fs::read(it).unwrap()).collect();
    for (path, bytes) in added.iter().zip(&complete) {
        fs::write(path, &bytes[..bytes.len() / 2]).unwrap();
    }
    let [empty, foreign, huge, link, pipe] =
        [1, 2, 3, 4, 5].map(|it| added[0].with_file_name(format!("r-{it:016}.muster")));
    fs::write(&empty, "").unwrap();
    fs::write(&foreign, "%PDF-1.7 the canteen's menu, saved in the wrong place").unwrap();
    fs::File::create(&huge).unwrap().set_len(1 << 40).unwrap();
    std::os::unix::fs::symlink("/dev/zero", &link).unwrap();
    assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());

    let skipped =
        || ana.json(&["folder", "list"])["folders"][0]["skipped"].as_array().unwrap().clone();
    let listed = skipped();
    let text = ana.ok(&["folder"]);
    let findings = ana.run(&["doctor"]).out;
    let expected = [
        (&added[0], "damaged"),
        (&empty, "empty"),
        (&foreign, "foreign"),
        (&huge, "too-large"),
        (&link, "not-a-file"),
        (&pipe, "not-a-file"),
    ];
    for (path, flaw) in expected {
        let name = path.file_name().unwrap().to_str().unwrap();
        let found = listed.iter().find(|it| it["path"].as_str().unwrap().ends_with(name));
        assert_eq!(found.map(|it| &it["flaw"]), Some(&json!(flaw)), "{name}: {listed:?}");
        assert!(text.contains(name) && findings.contains(name), "{name}: {text}{findings}");
    }
    assert!(!knows_note(ana, "two vacancies"));

    assert!(ana.ok(&["status"]).contains("Files from Ben in the shared folder"));

    // The rest of the cut files arrives. The others stay, and block neither direction.
    for (path, bytes) in added.iter().zip(&complete) {
        fs::write(path, bytes).unwrap();
    }
    assert!(knows_note(ana, "two vacancies"));
    ana.ok(&["answer", "S2", "3", "--note", "one is filled"]);
    assert!(knows_note(&ben, "one is filled"));
    assert_eq!(skipped().len(), 5);
}

#[test]
fn a_folder_that_is_missing_or_can_not_be_written_is_reported_and_caught_up_later() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    let folder = Path::new(&shared.folder);
    let own_folder = shared.answer(&ben, "the first")[0].parent().unwrap().to_owned();
    let answer_with_warning = |note: &str| {
        let output = ben.run(&["answer", "S2", "3", "--note", note]);
        let warnings = output.err.lines().filter(|it| it.contains("Team Drive"));
        assert_eq!((output.code, warnings.count()), (0, 1), "{output:?}");
    };
    let aside = shared.temp_dir.path().join("aside");
    fs::rename(folder, &aside).unwrap();
    answer_with_warning("while it was gone");
    assert_eq!([ben.run(&["sync"]).code, ben.run(&["doctor"]).code], [1, 1]);
    assert_eq!(ben.json(&["folder"])["folders"][0]["problem"], json!("missing"));
    assert_eq!(ben.run(&["folder", "add", &shared.folder]).code, 1);
    assert!(!folder.exists(), "nothing is created in the place of a drive that isn't mounted");
    fs::rename(&aside, folder).unwrap();

    // Permissions don't stop an administrator, but a file in the place of the device's folder does.
    fs::remove_dir_all(&own_folder).unwrap();
    fs::write(&own_folder, "").unwrap();
    answer_with_warning("while it was read-only");
    assert!(ben.json(&["folder"])["folders"][0]["problem"]["unwritable"].is_string());
    fs::remove_file(&own_folder).unwrap();

    // Even a command that fails writes at its end.
    assert_eq!(ben.run(&["answer", "no-such-question", "1"]).code, 2);
    // An envelope opens only after all earlier ones of its author.
    assert!(knows_note(ana, "while it was read-only"));
    ben.ok(&["folder", "remove", &shared.folder]);
    let before = shared.files();
    ben.ok(&["answer", "S2", "4"]);
    assert_eq!((shared.files(), &ben.json(&["folder"])["folders"]), (before, &json!([])));
}

#[test]
fn answers_are_not_delivered_before_their_attached_files() {
    let shared = SharedWorkspace::new();
    let ben = shared.admit("Ben");
    let scan = shared.temp_dir.path().join("scan.txt");
    fs::write(&scan, "minutes").unwrap();
    shared.answer(&ben, "see the scan");
    ben.ok(&["answer", "S2", "--evidence", scan.to_str().unwrap()]);
    ben.run(&["send", "--yes"]);
    let is_attachment = |it: &PathBuf| it.file_name().unwrap().to_str().unwrap().starts_with("f-");
    fs::remove_file(shared.files().into_iter().find(is_attachment).unwrap()).unwrap();
    shared.ana.ok(&["sync"]);
    let status = ben.ok(&["status"]);
    assert!(!status.contains("Ana has your answers"), "{status}");
    shared.ana.ok(&["sync"]);
    let status = ben.ok(&["status"]);
    assert!(status.contains("Ana has your answers"), "{status}");

    let kept = ben.ok(&["folder", "add", &shared.folder, "--backup"]);
    assert!(kept.contains("stays a shared folder"), "{kept}");
}

#[test]
fn a_backup_does_not_replace_the_shared_folder_before_the_invited_have_joined() {
    let shared = SharedWorkspace::new();
    shared.ana.ok(&["invite", "Ben", "--dimensions", "leadership", "--out=-"]);
    let kept = shared.ana.ok(&["folder", "add", &shared.folder, "--backup"]);
    assert!(kept.contains("stays a shared folder"), "{kept}");
    assert!(shared.ana.ok(&["folder"]).contains("Shared folder"));
}

#[test]
fn the_shared_folder_and_the_code_replace_the_owners_laptop() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    ana.promote(&["Ben"]);
    let file = attach(&ben, "minutes.pdf", b"minutes");
    shared.answer(ana, "before the loss");
    let fingerprint = ana.json(&["result"])["fingerprint"].clone();
    fs::remove_dir_all(&ana.dir).unwrap();

    let laptop = ana.restore_beside("new", &shared.recovery_code, &[&shared.folder]);
    assert_eq!(laptop.json(&["result"])["fingerprint"], fingerprint);
    assert_eq!(fetch_file(&laptop, &file), b"minutes");
    shared.answer(&laptop, "after the loss");
    assert!(knows_note(&ben, "after the loss"));
}

/// Replaces `files` as iCloud does when it frees their space. Returns their content.
fn evict(files: &[PathBuf]) -> Vec<Vec<u8>> {
    let replace = |path: &PathBuf| {
        let bytes = fs::read(path).unwrap();
        fs::remove_file(path).unwrap();
        fs::write(placeholder(path), "bplist00").unwrap();
        bytes
    };
    files.iter().map(replace).collect()
}

fn placeholder(path: &Path) -> PathBuf {
    path.with_file_name(format!(".{}.icloud", path.file_name().unwrap().display()))
}

#[test]
fn files_that_are_only_in_the_cloud_are_counted_until_they_are_downloaded() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    let new = shared.answer(&ben, "in the cloud");
    let contents = evict(&new);
    for command in ["status", "sync"] {
        let said = ana.ok(&[command]);
        assert!(said.contains("n't downloaded") && !said.contains("Up to date"), "{said}");
    }

    for (path, bytes) in new.iter().zip(contents) {
        fs::write(path, bytes).unwrap();
        fs::remove_file(placeholder(path)).unwrap();
    }
    assert!(knows_note(ana, "in the cloud"));
    assert!(ana.ok(&["sync"]).contains("Up to date"));

    // Files that were read are neither missed nor written again.
    evict(&shared.files());
    let before = shared.files();
    assert!(ana.ok(&["sync"]).contains("Up to date"));
    assert_eq!(shared.files(), before);
    let restore = ["restore", &shared.folder, "--me", "Ana"];
    let refused = shared.device("new").run_with_input(&shared.recovery_code, &restore);
    assert!(refused.err.contains("still fetching it"), "{refused:?}");
}

#[test]
fn an_erasure_reaches_files_that_are_only_in_the_cloud() {
    let shared = SharedWorkspace::new();
    attach(&shared.ana, "minutes.pdf", b"minutes");
    shared.ana.ok(&["review", "finish", "--yes"]);
    let mut attached = shared.files();
    attached.retain(|it| it.file_name().unwrap().to_str().unwrap().starts_with("f-"));
    assert_eq!(evict(&attached).len(), 1);
    shared.ana.erase_notes("2026 H1");
    assert!(!placeholder(&attached[0]).exists());
}

#[test]
fn erased_evidence_does_not_come_back_from_the_folder() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    // This copy has Ben's keys, and hasn't seen the answer.
    let old_copy = shared.device("old copy");
    copy_folder(&ben.dir, &old_copy.dir);
    attach(&ben, "minutes.pdf", &vec![7; 30_000]);
    let is_attachment = |it: &PathBuf| it.file_name().unwrap().to_str().unwrap().starts_with("f-");
    assert!(shared.files().iter().any(is_attachment));
    ana.ok(&["review", "finish", "--yes"]);
    ana.erase_notes("2026 H1");
    assert!(!shared.files().iter().any(is_attachment), "the owner cleans up for an absent device");
    for device in [&old_copy, &ben] {
        device.ok(&["review", "list"]);
        assert_eq!(stored_files(device).len(), 0);
    }
}

#[test]
fn a_backup_keeps_erased_evidence_until_its_user_agrees() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    ana.ok(&["member", "edit", "Ben", "--role", "owner", "--yes"]);
    attach(ana, "minutes.pdf", &vec![7; 30_000]);
    ana.ok(&["review", "finish", "--yes"]);
    let stick = crate::storage::backup::add_backup(&ben);
    let result = ana.json(&["result"]);
    assert!(ana.ok(&["status"]).contains("is backed up in"), "the shared folder counts");
    assert!(ben.ok(&["status"]).contains("needs the current recovery code"));
    assert_eq!(ben.run_with_input(&shared.recovery_code, &["restore"]).code, 0);
    assert!(ben.ok(&["status"]).contains("is backed up in"));

    ana.erase_notes("2026 H1");
    let told = ben.run(&["result"]);
    assert!(told.code == 0 && told.err.contains("your backup still has a copy"), "{told:?}");
    assert_eq!(stored_files(&ben).len(), 0);
    let has_attachment = || {
        let mut files = read_files(stick.as_ref()).into_iter();
        files.any(|(path, _)| path.file_name().unwrap().to_str().unwrap().starts_with("f-"))
    };
    assert!(ben.run(&["sync"]).err.contains("--erase-backup"));
    assert_eq!(ben.run(&["sync", "--erase-backup", "Ben"]).code, 1);
    assert!(has_attachment());
    ben.json(&["sync", "--erase-backup", "Ana"]);
    assert!(!has_attachment());
    assert_eq!(ben.json(&["result"])["fingerprint"], result["fingerprint"]);
}

#[test]
fn an_invited_person_is_offered_a_file_once_the_folder_is_turned_off() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let fay = shared.device("fay");
    let ticket = ana.ok(&["invite", "Fay", "--dimensions", "leadership", "--out=-"]);
    ana.ok(&["folder", "remove", &shared.folder, "--for-all"]);
    fay.ok(&["join", ticket.trim(), "--folder", &shared.folder]);
    fay.ok(&["answer", "S2", "2"]);
    let sent = fay.ok(&["send"]);
    assert!(sent.contains("muster export") && !sent.contains("picks them up"), "{sent}");
}

#[test]
fn a_member_carries_changes_between_the_network_and_the_folder() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    let cleo = shared.device("cleo");
    // Cleo can't reach the folder. Her ticket names it, and Ana's device too.
    let ticket = ana.invite(&["Cleo", "--dimensions", "leadership"]);
    let online = ana.serve();
    cleo.run_online(&["join", &ticket, "--me", "Cleo"]);
    drop(online);
    ana.promote(&["Ben", "Cleo"]);
    shared.answer(&ben, "by folder");
    cleo.ok(&["answer", "S2", "4", "--note", "by network"]);
    ana.sync_with(&cleo);
    assert!(knows_note(&cleo, "by folder"));
    assert!(knows_note(&ben, "by network"));
}

#[cfg(unix)]
#[test]
fn serve_works_with_a_folder_alone_and_an_interrupted_command_still_writes() {
    use std::{
        io::{BufRead as _, BufReader},
        os::unix::process::ExitStatusExt as _,
        process::{Command, Stdio},
    };

    let interrupt = |id: u32| {
        assert!(Command::new("kill").args(["-TERM", &id.to_string()]).status().unwrap().success());
    };
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    ana.promote(&["Ben"]);
    let mut serving = ana.start(&["--offline", "serve"]);
    assert!(serving.address.contains("Team Drive"), "{serving:?}");
    interrupt(serving.id());
    assert!(serving.wait_until_end().success());

    // The folder comes back while a command waits for input, so only the end of that command can
    // write the answer.
    let aside = shared.temp_dir.path().join("aside");
    fs::rename(&shared.folder, &aside).unwrap();
    ana.ok(&["answer", "S2", "3", "--note", "on the train"]);
    let mut command = ana.program(&["restore", aside.to_str().unwrap()]);
    let mut waiting = command.stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut notes = BufReader::new(waiting.stderr.take().unwrap()).lines();
    assert!(notes.any(|it| it.unwrap().contains("Recovery code:")));
    fs::rename(&aside, &shared.folder).unwrap();
    let _input = waiting.stdin.take();
    interrupt(waiting.id());
    assert_eq!(waiting.wait().unwrap().signal(), Some(15));
    assert!(knows_note(&ben, "on the train"));
}

#[test]
fn a_reply_reaches_a_laptop_that_was_restored_after_the_invitation() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.device("ben");
    let ticket = ana.ok(&["invite", "Ben", "--out=-", "--dimensions", "all"]);
    fs::remove_dir_all(&ana.dir).unwrap();
    let laptop = ana.restore_beside("new", &shared.recovery_code, &[&shared.folder]);
    ben.ok(&["join", ticket.trim(), "--folder", &shared.folder]);
    ben.ok(&["answer", "S2", "1", "--note", "in one sitting"]);
    ben.ok(&["send"]);
    laptop.ok(&["member", "accept", "Ben"]);
    assert!(knows_note(&laptop, "in one sitting"));
}

#[test]
fn a_shared_folder_is_no_backup_while_it_lacks_the_answer_of_a_colleague() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    let added = shared.answer(&ben, "Two vacancies");
    let is_backed_up = || {
        ana.ok(&["sync"]);
        ana.ok(&["status"]).contains("is backed up")
    };
    assert!(is_backed_up());
    for path in added {
        fs::remove_file(path).unwrap();
    }
    assert!(!is_backed_up());
    ben.ok(&["sync"]);
    assert!(is_backed_up());
}
