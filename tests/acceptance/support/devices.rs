//! Devices for the tests: each is the real program as a process with its own data directory, on
//! this computer only.

use std::{
    fs,
    io::{BufRead as _, BufReader, Write as _},
    path::{Path, PathBuf},
    process::{Child, ChildStdout, Command, Stdio},
};

use muster_core::next_step::{NextStep, Situation};
use muster_sync::node::clock;
use muster_system::background::BackgroundState;
use muster_world::run_in_parallel;
use serde_json::Value;
use tempfile::TempDir;

use crate::support::fixtures::Reserved;

/// Path of the program.
pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_muster");
/// Default framework of the tests.
pub(crate) const FRAMEWORK: &str = "five-dimensions";
const LOOPBACK_ONLY: [&str; 2] = ["--bind", "127.0.0.1"];

/// Output and exit code of a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CommandOutput {
    /// 0 success, 1 failed, 2 wrong usage, 3 needs a decision of the user, 4 saved but not
    /// complete.
    pub(crate) code: i32,
    pub(crate) out: String,
    pub(crate) err: String,
}

/// A data directory, and the program that works on it.
#[derive(Debug, Clone)]
pub(crate) struct Device {
    pub(crate) dir: PathBuf,
}

/// A device that is online until the value is dropped. It is killed then.
#[derive(Debug)]
pub(crate) struct OnlineDevice {
    child: Child,
    _out: BufReader<ChildStdout>,
    pub(crate) address: String,
}

impl OnlineDevice {
    /// Returns the process id.
    pub(crate) fn id(&self) -> u32 {
        self.child.id()
    }

    /// Waits until the process ends.
    pub(crate) fn wait_until_end(&mut self) -> std::process::ExitStatus {
        self.child.wait().unwrap()
    }
}

impl Drop for OnlineDevice {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}

impl Device {
    pub(crate) fn new(dir: impl Into<PathBuf>) -> Self {
        Self { dir: dir.into() }
    }

    pub(crate) fn program(&self, args: &[&str]) -> Command {
        let mut command = Command::new(PROGRAM);
        command.arg("--data-dir").arg(&self.dir).args(args);
        for name in [
            "DISPLAY",
            "WAYLAND_DISPLAY",
            "MUSTER_DATA_DIR",
            "MUSTER_LANGUAGE",
            "MUSTER_PASSPHRASE_FILE",
            "RUST_LOG",
        ] {
            command.env_remove(name);
        }
        // The tests decide when devices meet, and don't wait for absent ones.
        command.env("MUSTER_SYNC", "manual");
        // Whatever a test switches on, it never contacts the public relays.
        command.env("MUSTER_NO_PUBLIC_RELAYS", "1");
        command.stdin(Stdio::null());
        command
    }

    /// Runs a command that may fail.
    pub(crate) fn run(&self, args: &[&str]) -> CommandOutput {
        self.run_with_variables(&[], args)
    }

    /// Runs a command that may fail, with these environment variables.
    pub(crate) fn run_with_variables(
        &self,
        variables: &[(&str, &str)],
        args: &[&str],
    ) -> CommandOutput {
        let output = self.program(args).envs(variables.iter().copied()).output().unwrap();
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
        let code = output.status.code().unwrap_or(-1);
        CommandOutput { code, out: text(output.stdout), err: text(output.stderr) }
    }

    /// Runs a command that may fail, with `input` as its standard input.
    pub(crate) fn run_with_input(
        &self,
        input: &(impl AsRef<[u8]> + ?Sized),
        args: &[&str],
    ) -> CommandOutput {
        let mut command = self.program(args);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        child.stdin.take().unwrap().write_all(input.as_ref()).unwrap();
        let output = child.wait_with_output().unwrap();
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
        let code = output.status.code().unwrap_or(-1);
        CommandOutput { code, out: text(output.stdout), err: text(output.stderr) }
    }

    /// Runs a command that must succeed, and returns its output.
    pub(crate) fn ok(&self, args: &[&str]) -> String {
        let output = self.run(args);
        assert_eq!(output.code, 0, "{args:?}: {output:?}");
        output.out
    }

    /// Runs a command that must succeed, and returns its JSON output.
    pub(crate) fn json(&self, args: &[&str]) -> Value {
        let text = self.ok(&[args, &["--json"]].concat());
        serde_json::from_str(&text).unwrap()
    }

    /// Runs a command that must exit with code 3 (a decision is needed), and returns its JSON
    /// output.
    pub(crate) fn json_undecided(&self, args: &[&str]) -> Value {
        let output = self.run(&[args, &["--json"]].concat());
        assert_eq!(output.code, 3, "{args:?}: {output:?}");
        serde_json::from_str(&output.out).unwrap()
    }

    /// Runs a command that may use the loopback network.
    pub(crate) fn run_online(&self, args: &[&str]) -> String {
        self.ok(&[&LOOPBACK_ONLY, args].concat())
    }

    /// Puts the device online.
    pub(crate) fn serve(&self) -> OnlineDevice {
        let online = self.start(&[&LOOPBACK_ONLY[..], &["serve"]].concat());
        assert!(online.address.contains("@127.0.0.1:"), "serve printed “{}”", online.address);
        online
    }

    /// Starts a command that keeps running, and waits for its first line, which `serve` fills with
    /// its address.
    pub(crate) fn start(&self, args: &[&str]) -> OnlineDevice {
        let mut command = self.program(args);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let mut out = BufReader::new(child.stdout.take().unwrap());
        let mut address = String::new();
        out.read_line(&mut address).unwrap();
        let address = address.trim().to_owned();
        OnlineDevice { child, _out: out, address }
    }

    /// Synchronises with `other`, which is online during that time.
    pub(crate) fn sync_with(&self, other: &Self) {
        let online = other.serve();
        self.sync_to(&online);
    }

    /// Synchronises with a device that is online.
    pub(crate) fn sync_to(&self, online: &OnlineDevice) {
        self.run_online(&["sync", "--to", &online.address]);
    }

    /// Adds another device of the same member, called “phone”.
    pub(crate) fn add_phone(&self) -> Self {
        let phone = Self::new(self.dir.with_file_name("phone"));
        let ticket = self.invite(&["me"]);
        let online = self.serve();
        phone.run_online(&["join", &ticket, "--device", "phone"]);
        drop(online);
        phone
    }

    /// Retires the group key, so that this device wraps its next keys for the facilitators whom it
    /// knows.
    pub(crate) fn add_and_revoke_phone(&self) {
        self.add_phone();
        self.ok(&["--offline", "member", "remove", "--device", "phone", "--yes"]);
    }

    /// Returns the id of the first device of the member called `name` that isn't called “phone”.
    pub(crate) fn laptop_id(&self, name: &str) -> String {
        let members = self.json(&["--offline", "member", "list"])["members"].clone();
        let member = members.as_array().unwrap().iter().find(|it| it["name"] == name).unwrap();
        let devices = member["devices"].as_array().unwrap();
        let laptop = devices.iter().find(|it| it["name"] != "phone").unwrap();
        laptop["id"].as_str().unwrap().to_owned()
    }

    /// Makes these members facilitators, so that they read their colleagues' notes.
    pub(crate) fn promote(&self, names: &[&str]) {
        for name in names {
            self.ok(&["member", "edit", name, "--role", "facilitator", "--yes"]);
        }
    }

    /// Replaces the recovery code, and returns the new one.
    pub(crate) fn new_recovery_code(&self) -> String {
        self.json(&["org", "recovery-code", "--yes"])["recovery"].as_str().unwrap().to_owned()
    }

    /// Writes a bundle with all changes to the file `name` beside the data directory, and returns
    /// its path.
    pub(crate) fn export_bundle(&self, name: &str) -> String {
        let path =
            self.dir.with_file_name(name).with_extension("bundle").to_str().unwrap().to_owned();
        self.ok(&["export", &path, "--force"]);
        path
    }

    /// Restores `source` on a new device called `name` beside this one.
    pub(crate) fn restore_beside(&self, name: &str, code: &str, source: &[&str]) -> Self {
        let device = Self::new(self.dir.with_file_name(name));
        let named = ["--device", name];
        let as_ana = ["--me", "Ana"];
        let output = device.run_with_input(
            code,
            &[
                &LOOPBACK_ONLY[..],
                &["restore"][..],
                if source.contains(&"--yes") { &[] } else { &named[..] },
                if source.contains(&"--me") { &[] } else { &as_ana[..] },
                source,
            ]
            .concat(),
        );
        assert_eq!(output.code, 0, "{output:?}");
        device
    }

    /// Returns the text of the record as a workbook.
    pub(crate) fn record(&self) -> String {
        crate::result::reports::deliverables::export(self, "xlsx", &[])
    }

    /// Returns the body of the record as JSON.
    pub(crate) fn record_json(&self) -> Value {
        let text = self.ok(&["export", "-", "--record"]);
        serde_json::from_str::<Value>(&text).unwrap()["body"].take()
    }

    /// Returns the Markdown report.
    pub(crate) fn report(&self) -> String {
        self.ok(&["report", "-", "--full"])
    }

    /// Returns the code with which readers check this device's reports.
    pub(crate) fn issuer_code(&self) -> String {
        self.json(&["verify", "--my-code"])["issuer_code"].as_str().unwrap().to_owned()
    }

    /// Returns a new ticket.
    pub(crate) fn invite(&self, args: &[&str]) -> String {
        self.run_online(&[&["invite", "--out=-"], args].concat()).trim().to_owned()
    }

    /// Opens `ticket` without a network, and writes the request to join to `file`.
    pub(crate) fn request_by_file(&self, ticket: &str, name: &str, file: &str) {
        self.ok(&["--offline", "join", ticket.trim(), "--me", name]);
        self.ok(&["export", file, "--force"]);
    }

    /// Returns the step that the window would offer in the current review.
    pub(crate) fn next_step(&self) -> NextStep {
        let synced = self.snapshot();
        let situation =
            Situation { synced: &synced, background: BackgroundState::Off, now: clock::now() };
        NextStep::find(situation, synced.workspace.current_review().map(AsRef::as_ref))
    }

    /// Returns the path of the log, the database with all envelopes.
    pub(crate) fn log(&self) -> PathBuf {
        let folders = fs::read_dir(self.dir.join("workspaces")).unwrap();
        folders.map(|it| it.unwrap().path().join("log.sqlite")).find(|it| it.exists()).unwrap()
    }

    /// Returns the dimensions and questions of the member called `name`.
    pub(crate) fn dimensions_of(&self, name: &str) -> Value {
        let list = self.json(&["member", "list"]);
        let mut members = list["members"].as_array().unwrap().iter();
        members.find(|it| it["name"] == name).unwrap()["dimensions"].clone()
    }
}

/// Returns the device of Ana, who is assigned all questions of a review with `framework`.
pub(crate) fn start_review(framework: &str) -> (TempDir, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(framework, "Security");
    ana.ok(&["review", "open", "2026 H1", "--open", "--assign", "me=all"]);
    (temp_dir, ana)
}

/// Devices of Ana, who owns the workspace, and of the respondents Ben and Cleo.
#[derive(Debug)]
pub(crate) struct Team {
    _temp_dir: TempDir,
    /// Reserves the keys of the devices for this test.
    _files: Option<Reserved>,
    pub(crate) ana: Device,
    pub(crate) ben: Device,
    pub(crate) cleo: Device,
}

impl Team {
    /// Creates the workspace, opens a review in which all three are assigned all questions, and
    /// leaves the devices offline. `secrecy` contains options of `review open`, such as `--blind`;
    /// without any, the review has no secrecy.
    pub(crate) fn new(secrecy: &[&str]) -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let devices = ["ana", "ben", "cleo"].map(|it| Device::new(temp_dir.path().join(it)));
        let files =
            Reserved::fill(temp_dir.path(), &secrecy.join(" "), || Self::form(&devices, secrecy));
        let [ana, ben, cleo] = devices;
        Self { _temp_dir: temp_dir, _files: Some(files), ana, ben, cleo }
    }

    fn form([ana, ben, cleo]: &[Device; 3], secrecy: &[&str]) {
        ana.create_org("Harbour", "Ana");
        ana.create_assessment(FRAMEWORK, "Security");
        let tickets = ["Ben", "Cleo"].map(|it| ana.invite(&[it]));
        let online = ana.serve();
        let joining = [(ben, "Ben", &tickets[0]), (cleo, "Cleo", &tickets[1])];
        run_in_parallel(joining.map(|(device, name, ticket)| {
            move || drop(device.run_online(&["join", ticket, "--me", name]))
        }));
        let open = ["review", "open", "2026 H2"];
        let assign = ["--assign", "Ana=all", "--assign", "Ben=all", "--assign", "Cleo=all"];
        let secrecy = if secrecy.is_empty() { &["--open"] } else { secrecy };
        ana.ok(&[&open[..], secrecy, &assign].concat());
        run_in_parallel([ben, cleo].map(|device| || device.sync_to(&online)));
    }

    pub(crate) fn all(&self) -> [&Device; 3] {
        [&self.ana, &self.ben, &self.cleo]
    }

    /// Copies the three devices to another folder.
    pub(crate) fn copy(&self) -> Self {
        let temp_dir = tempfile::tempdir().unwrap();
        let [ana, ben, cleo] = self.all().map(|it| {
            let to = temp_dir.path().join(it.dir.file_name().unwrap());
            copy_folder(&it.dir, &to);
            Device::new(to)
        });
        Self { _temp_dir: temp_dir, _files: None, ana, ben, cleo }
    }
}

/// Returns the seeds of a test's generated histories. `MUSTER_HISTORIES` replaces their `usual`
/// number, and `MUSTER_SEED` sets the first.
pub(crate) fn seeds(usual: u64) -> std::ops::Range<u64> {
    let read = |name: &str| std::env::var(name).ok().and_then(|it| it.parse::<u64>().ok());
    let first = read("MUSTER_SEED").unwrap_or(0);
    first..first + read("MUSTER_HISTORIES").unwrap_or(usual)
}

/// Copies a folder with its content.
pub(crate) fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let target = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy_folder(&path, &target);
        } else {
            fs::copy(&path, &target).unwrap();
        }
    }
}

/// Returns every file under `dir` with its content.
pub(crate) fn read_files(dir: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(read_files(&path));
        } else {
            let bytes = fs::read(&path).unwrap();
            found.push((path, bytes));
        }
    }
    found
}
