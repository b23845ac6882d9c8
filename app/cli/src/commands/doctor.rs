//! `muster doctor`.

mod delivery;
mod environment;
mod folders;
mod relay;

use std::{path::Path, sync::Arc};

use muster_core::{
    setup::{
        network_mode,
        safety::{SafetyFinding, WorkspaceSafety},
    },
    text::{
        advice::{self, Advice},
        explain,
        i18n::tr,
        labels, unfinished, versions,
    },
};
use muster_model::snapshot::Workspace;
use muster_report::template;
use muster_sync::{
    format::address::NetworkMode,
    node::state::{NodeState, SyncedWorkspace},
    transport::attachments::FileStatus,
};
use muster_system::{data_location::DataLocation, diagnostics};
use serde_json::json;

use crate::{
    arguments::{
        files,
        global::{GlobalOptions, NetworkNeed},
    },
    output::{CliOutput, failure::Failure},
    session::{CliSession, WorkspaceChoice},
};

/// Size of the file that tests whether the data directory can be written, in bytes: as much as a
/// few answers.
const TEST_SIZE: usize = 128 * 1024;

/// Remedy if part of a workspace is damaged or missing on this device.
const SYNC_REMEDY: &str = "Sync with another device: it sends what is missing here";

/// Check this installation, and say what to do about each problem
///
/// Besides the organisations' data, it checks the display, file dialogs, fonts, the keychain and
/// the network. The command changes nothing. It sends nothing either, except to try the relay of an
/// organisation that uses one.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Save a support report: the checks and the diagnostic log, without answers, names or secrets
    #[arg(long, value_name = "FILE")]
    report: Option<std::path::PathBuf>,
}

/// Result of one check.
#[derive(serde::Serialize)]
struct HealthFinding {
    subject: &'static str,
    text: String,
    ok: bool,
    /// Steps for the user, if the check failed. Empty if there are none.
    remedy: String,
}

impl HealthFinding {
    /// Returns the subject as users read it. JSON keeps the terms that scripts rely on.
    fn label(&self) -> &'static str {
        match self.subject {
            "workspace" => "organisation",
            "workspaces" => "organisations",
            subject => subject,
        }
    }

    fn with_remedy(self, remedy: impl Into<String>) -> Self {
        Self { remedy: remedy.into(), ..self }
    }

    fn mark(&self) -> &'static str {
        match (self.ok, self.remedy.is_empty()) {
            (true, true) => "ok   ",
            (true, false) => "note ",
            (false, _) => "WRONG",
        }
    }
}

pub(crate) async fn run(
    args: Args,
    globals: &GlobalOptions,
    missing_scripts: &[&'static str],
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let data_dir = globals.data_dir()?;
    let mut findings =
        vec![good_finding("version", env!("CARGO_PKG_VERSION")), check_writable(&data_dir)];
    let mut node_state = Arc::default();
    // If the data directory can't be written, that is a finding already, and workspaces can't be
    // opened.
    if findings.iter().all(|it| it.ok) {
        match CliSession::open(globals, NetworkNeed::NoNetwork, WorkspaceChoice::All).await {
            Ok(session) => {
                let trials = folders::try_restores(&session).await;
                findings.extend(check_workspaces(&session));
                findings.extend(check_safety(&session).await);
                findings.extend(trials);
                findings.extend(check_template(&session));
                findings.extend(relay::check_relays(&session).await);
                findings.extend(delivery::check_background(&session));
                // The trial of the relays has shown whether there is a route.
                findings.extend(delivery::check_answers(&session));
                findings.extend(session.removal_warning().map(|it| {
                    bad_finding("removed", it).with_remedy("Ask an owner for a new invitation")
                }));
                node_state = session.node_state();
                // The problems of the folders are among the findings.
                drop(session.close().await);
            }
            Err(failure) => findings.push(unreadable_workspaces(&failure)),
        }
    }
    findings.extend(delivery::check_settings_file());
    let missing_scripts = missing_scripts.to_vec();
    findings.extend(
        tokio::task::spawn_blocking(move || environment::check_environment(&missing_scripts))
            .await
            .map_err(std::io::Error::other)?,
    );
    let verdict = print_findings(&findings, &data_dir, out);
    if let Some(path) = &args.report {
        let checks: Vec<_> = findings.iter().map(|it| (it.mark(), it.label())).collect();
        let report = diagnostics::support_report(&data_dir, &node_state, &checks);
        files::write_file(path, report.as_bytes(), files::Overwrite::Never)?;
        out.note(format!("{}: {}", tr!("settings-support-saved"), path.display()))?;
    }
    verdict
}

/// Checks the template for slides in the data directory, if there is one.
fn check_template(session: &CliSession) -> Option<HealthFinding> {
    let subject = "slide template";
    let path = muster_report::profile::ProfileFile::Template.find(session.data_dir())?;
    Some(match template::read_template(&path) {
        Ok(_) => good_finding(subject, format!("slides use {}", path.display())),
        Err(err) => bad_finding(subject, err.to_string()).with_remedy("Correct or delete the file"),
    })
}

fn print_findings(
    findings: &[HealthFinding],
    data_dir: &Path,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    for it in findings {
        out.line(format!("{}  {}: {}", it.mark(), it.label(), it.text))?;
        if !it.remedy.is_empty() {
            out.line(format!("       {}", it.remedy))?;
        }
    }
    let ok = findings.iter().all(|it| it.ok);

    out.json(json!({ "ok": ok, "data_dir": data_dir.to_string_lossy(), "findings": findings }))?;
    if ok { Ok(()) } else { Err(Failure::failed("Something is wrong with this installation", "")) }
}

fn good_finding(subject: &'static str, text: impl Into<String>) -> HealthFinding {
    HealthFinding { subject, text: text.into(), ok: true, remedy: String::new() }
}

fn bad_finding(subject: &'static str, text: impl Into<String>) -> HealthFinding {
    HealthFinding { subject, text: text.into(), ok: false, remedy: String::new() }
}

fn unreadable_workspaces(failure: &Failure) -> HealthFinding {
    let advice = failure.advice().unwrap_or_else(|| Advice::new("", ""));
    bad_finding("workspaces", advice.headline).with_remedy(advice.remedy)
}

fn check_writable(data_dir: &Path) -> HealthFinding {
    let subject = "data folder";
    let place = data_dir.display();
    // A missing folder will be made in the nearest one that exists.
    let existing = data_dir.ancestors().find(|it| it.exists()).unwrap_or(Path::new("."));
    // Data is written too, because an empty file can be created even on a full disk.
    match muster_system::output_files::check_can_write(&existing.join("test"), &vec![0; TEST_SIZE])
    {
        Ok(()) if existing == data_dir => good_finding(subject, format!("{place} can be written")),
        Ok(()) => good_finding(
            subject,
            format!("{place} is not there yet; it is created with the first organisation"),
        ),
        Err(err) => bad_finding(
            subject,
            tr!("files-not-written", path = place.to_string(), why = advice::io_message(&err)),
        )
        .with_remedy(
            "Correct its permissions, free some space, or choose another folder with --data-dir",
        ),
    }
}

/// Returns a finding with the number of attached files that are on this device; `None` if the
/// workspace has none.
fn check_files(synced: &SyncedWorkspace) -> Option<HealthFinding> {
    let files = &synced.sync.files;
    let here = files.values().filter(|it| it.status == FileStatus::Here).count();
    let all = labels::count(files.len(), "attached file", "attached files");
    let text = format!("“{}”: {here} of {all} here", synced.workspace.name);
    (!files.is_empty()).then(|| good_finding("files", text))
}

/// Returns findings about the backups, keys and unfinished steps of all workspaces, and about the
/// place of the data folder.
async fn check_safety(session: &CliSession) -> Vec<HealthFinding> {
    let location = DataLocation::of(session.data_dir());
    let node_state = session.node_state();
    let in_cloud = location.cloud_service.map(SafetyFinding::InCloud);
    let mut findings = Vec::from_iter(in_cloud.map(|it| {
        good_finding("cloud", it.describe("")).with_remedy(it.outside_remedy().unwrap_or_default())
    }));
    for advice in node_state.unfinished.iter().map(unfinished::describe_step) {
        findings.push(bad_finding("unfinished", advice.headline).with_remedy(advice.remedy));
    }
    for synced in node_state.workspaces.values() {
        for folder in &synced.sync.folders {
            if let Err(err) =
                session.node().check_no_recovery_code(synced.workspace.id, &folder.path).await
            {
                let Advice { headline, remedy } = advice::on_command(&err);
                findings.push(bad_finding("backup", headline).with_remedy(remedy));
            }
        }
        let safety =
            WorkspaceSafety { synced, location: &location, now: muster_sync::node::clock::now() };
        for it in safety.findings() {
            let text = it.describe(&synced.workspace.name);
            let finding = match it {
                SafetyFinding::InCloud(_) => continue,

                SafetyFinding::PlainKey => good_finding("key", text),
                SafetyFinding::BackupFailed(..) | SafetyFinding::BackupNeedsCode(_) => {
                    bad_finding("backup", text)
                }
                SafetyFinding::CodeNotWrittenDown
                | SafetyFinding::OnlyHere
                | SafetyFinding::NoCopy
                | SafetyFinding::BackupBehind(_)
                | SafetyFinding::BackupPartial(..)
                | SafetyFinding::BackupForOwner(_)
                | SafetyFinding::BackupOnThisComputer(_)
                | SafetyFinding::BackedUp(_) => good_finding("backup", text),
            };
            findings.push(finding.with_remedy(crate::shared::safety::remedy(&it, safety)));
        }
    }
    findings
}

/// Returns a note if the clock is far from the records. It is no failure, because a long pause
/// looks the same.
fn check_clock(workspace: &Workspace) -> Option<HealthFinding> {
    let doubt = workspace.clock_doubt(muster_sync::node::clock::now())?;
    let text =
        format!("“{}”: {}", workspace.name, muster_core::result::remarks::describe_clock(doubt));
    Some(
        good_finding("clock", text).with_remedy(
            "Check the date of this computer before you end collecting, sign or finish",
        ),
    )
}

/// Returns a failure if a review needs a newer program.
fn check_version(workspace: &Workspace) -> Option<HealthFinding> {
    let newer =
        workspace.reviews.values().find_map(|it| versions::describe_newer_review(workspace, it));
    let text = newer?.headline;
    Some(bad_finding("workspace", format!("“{}”: {text}", workspace.name)))
}

fn check_unopened(node_state: &NodeState) -> Vec<HealthFinding> {
    let mut findings = Vec::new();
    for (path, format) in &node_state.other_formats {
        let sentence = versions::describe_other_workspace(*format);
        findings.push(good_finding("workspace", format!("{sentence}: {}", path.display())));
    }
    for unopened in &node_state.unopened {
        let text = format!("{}: {}", unopened.path.display(), unopened.sentence);
        let locked = unopened.locked.is_some();
        findings.push(if unopened.needs_keychain {
            bad_finding("locked", text).with_remedy(crate::output::remedies::keychain_remedy())
        } else if locked {
            good_finding("locked", text)
                .with_remedy("Give its passphrase with `--unlock -` or `--passphrase-file FILE`")
        } else {
            // A log is repaired only while no other process has it open.
            bad_finding("damaged", text).with_remedy(
                "Restart the computer, so that Muster can repair it. If that doesn't help, restore a \
                 backup or join with a new invitation",
            )
        });
    }
    findings
}

fn check_workspaces(session: &CliSession) -> Vec<HealthFinding> {
    let node_state = session.node_state();
    let mut findings = Vec::new();
    for synced in node_state.workspaces.values() {
        let workspace = &synced.workspace;
        let mode = match synced.sync.mode {
            NetworkMode::Off => "network off".to_owned(),
            mode @ (NetworkMode::Lan
            | NetworkMode::Relay
            | NetworkMode::Public
            | NetworkMode::Loopback) => {
                format!("network: {}", network_mode::mode_within(mode))
            }
        };
        let people = labels::count(workspace.members.len(), "member", "members");
        let text = format!("“{}”, {people}, {mode}", workspace.name);
        findings.push(good_finding("workspace", text));
        if let Some(why) = &synced.sync.read_only {
            let text = format!("“{}” is read-only: {why}", workspace.name);
            let remedy = "Correct the permissions of its folder or free some space, then try again";
            findings.push(bad_finding("workspace", text).with_remedy(remedy));
        }
        if let Some(notice) = &synced.sync.repair_notice {
            let text = format!("“{}”: {notice}", workspace.name);
            findings.push(bad_finding("workspace", text).with_remedy(SYNC_REMEDY));
        }
        for loss in explain::describe_own_losses(workspace) {
            findings.push(good_finding("note", format!("“{}”: {loss}", workspace.name)));
        }
        for warning in &workspace.warnings {
            let text = format!("“{}”: {}", workspace.name, explain::describe_warning(warning));
            findings.push(if warning.is_loss() {
                bad_finding("note", text).with_remedy(SYNC_REMEDY)
            } else {
                good_finding("note", text)
            });
        }
    }
    for synced in node_state.workspaces.values() {
        findings.extend(check_version(&synced.workspace));
        findings.extend(check_files(synced));
        findings.extend(check_clock(&synced.workspace));
    }
    findings.extend(folders::check_folders(&node_state));
    findings.extend(check_unopened(&node_state));
    if findings.is_empty() {
        findings.push(good_finding("workspaces", "none yet"));
    }
    findings
}
