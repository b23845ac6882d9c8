//! Measures what a user of the terminal waits for, with this program and with the previous release.

use std::{
    io::{BufRead as _, BufReader},
    path::Path,
    process::Stdio,
    time::Instant,
};

use crate::{
    data::{Stages, copy, output_of},
    figures::{Figures, figures, medians, millis_since},
    program::Release,
};

const RELEASES: [Release; 2] = [Release::Previous, Release::Current];

/// Returns the figures of the previous release and of this one, with ten reviews.
pub fn measure(stages: &Stages) -> Vec<[Figures; 2]> {
    let [_, collecting] = &stages.collecting;
    let [_, discussed] = &stages.discussed;
    vec![
        medians(9, &RELEASES, |it| start(*it, discussed)),
        medians(3, &RELEASES, |it| join(*it, discussed, "observer", "none")),
        medians(3, &RELEASES, |it| join(*it, collecting, "respondent", "all")),
        medians(3, &RELEASES, |it| second_command(*it, discussed)),
    ]
}

/// Measures the second start, because the first may store the documents in the form of its release.
fn start(release: Release, data_dir: &Path) -> Figures {
    let data_dir = copy(data_dir);
    output_of(release.offline(data_dir.path()).arg("result"));
    let start = Instant::now();
    output_of(release.offline(data_dir.path()).arg("result"));
    figures([("result", millis_since(start))])
}

/// Measures the time from opening an invitation until the new device has everything.
fn join(release: Release, data_dir: &Path, role: &str, dimensions: &str) -> Figures {
    let host_dir = copy(data_dir);
    let folder = tempfile::tempdir().unwrap();
    let ticket = folder.path().join("ticket");
    let invite = ["invite", "Newcomer", "--yes", "--role", role, "--dimensions", dimensions];
    output_of(release.online(host_dir.path()).args(invite).arg("--out").arg(&ticket));
    let mut serve = release.online(host_dir.path());
    let mut host = serve.arg("serve").stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut address = String::new();
    BufReader::new(host.stdout.as_mut().unwrap()).read_line(&mut address).unwrap();
    let newcomer = folder.path().join("data");
    let start = Instant::now();
    output_of(release.online(&newcomer).arg("join").arg(&ticket));
    output_of(release.online(&newcomer).args(["sync", "--for", "10m"]));
    let time = millis_since(start);
    host.kill().and_then(|()| host.wait()).unwrap();
    figures([(role, time)])
}

/// Measures a command that follows one which has found nobody online.
fn second_command(release: Release, data_dir: &Path) -> Figures {
    let data_dir = copy(data_dir);
    output_of(release.online(data_dir.path()).args(["member", "list"]));
    let start = Instant::now();
    output_of(release.online(data_dir.path()).args(["member", "list"]));
    figures([("second command", millis_since(start))])
}
