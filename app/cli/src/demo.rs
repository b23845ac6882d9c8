//! `muster demo`: runs the example and prints each step.

use std::path::{Path, PathBuf};

use muster_demo::DemoResult;
use muster_system::diagnostics;
use muster_view::text::labels;

use super::{failure::Failure, files::quote_for_shell, json, out::CliOutput};

/// Watch four people on four devices come to one result, on this machine only
///
/// The people work for an invented ferry company. They answer without a network, and then three exchange their answers in
/// pairs. The fourth takes part through a shared folder. The story ends today, three months after they signed the result, with
/// actions that are done, late and dropped. Nothing leaves this machine.
#[derive(Debug, clap::Args)]
pub(super) struct DemoCommand {
    /// Folder for the four data directories and the shared folder [default: a new folder among the temporary files]
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
    /// Do not open the window afterwards
    #[arg(long)]
    no_window: bool,
}

impl DemoCommand {
    /// Plays the example. Returns the data directory with which the window opens afterwards, if it does.
    pub(super) async fn run(self, out: &mut CliOutput) -> Result<Option<PathBuf>, Failure> {
        let dir = self.folder()?;
        diagnostics::log_into(&muster_demo::first_data_dir(&dir));
        let mut output = Ok(());
        let mut print_line = |line: &str| {
            if output.is_ok() {
                output = if out.is_json() { out.note(line) } else { out.line(line) };
            }
        };
        let played = muster_demo::play_example(&dir, &mut print_line).await;
        output?;
        let result = played.map_err(|err| Failure::Failed(err.advice()))?;
        print_result(&dir, &result, out)?;
        if !result.is_shared() {
            let headline = "The devices do not show the same result";
            return Err(Failure::failed(headline, format!("Look into {}", dir.display())));
        }
        let opens_window = !self.no_window && !out.is_json() && muster_demo::has_display();
        let first = result.devices.first().map(|it| dir.join(it.folder));
        Ok(first.filter(|_| opens_window))
    }

    /// Returns the folder for the data directories: the one from `--dir`, or else a new temporary folder.
    fn folder(&self) -> Result<PathBuf, Failure> {
        if let Some(dir) = &self.dir {
            return Ok(dir.clone());
        }
        let temporary = std::env::temp_dir();
        let created = tempfile::Builder::new().prefix("muster-demo-").tempdir();
        created
            .map(tempfile::TempDir::keep)
            .map_err(|err| Failure::file("written", &temporary, &err))
    }
}

fn print_result(dir: &Path, result: &DemoResult, out: &mut CliOutput) -> Result<(), Failure> {
    out.line("")?;
    let mut rows =
        vec![["device of", "tier", "fingerprint", "synced with"].map(str::to_owned).into()];
    for device in &result.devices {
        let tier = device.tier.clone().unwrap_or_else(|| "not determined".to_owned());
        rows.push(vec![
            device.person.to_owned(),
            tier,
            device.fingerprint.clone(),
            device.partners.join(", "),
        ]);
    }
    out.table(&rows)?;
    let n = labels::count(result.disagreements, "question", "questions");
    out.line(format!(
        "\nPeople disagree on {n}; {} of them decide about a tier.",
        result.tier_splits
    ))?;
    if result.is_shared() {
        out.line("All devices show the same tier and the same fingerprint.")?;
    }
    if let Some(first) = result.devices.first() {
        // A portable program, or one that Cargo has built, isn't on the search path.
        let program = std::env::args_os().next().unwrap_or_else(|| "muster".into());
        let [program, folder] =
            [program.into(), dir.join(first.folder)].map(|it| quote_for_shell(&it));
        out.line(format!("\nLook around: {program} --data-dir {folder} result"))?;
        out.line(format!("             {program} --data-dir {folder} disagreement"))?;
        out.line(format!("             {program} --data-dir {folder} action list"))?;
    }
    let shared = result.devices.first().filter(|_| result.is_shared());
    let devices: Vec<_> = result
        .devices
        .iter()
        .map(|it| {
            let folder = dir.join(it.folder).display().to_string();
            json::DemoDevice {
                person: it.person,
                post: it.post,
                data_dir: folder,
                tier: it.tier.as_deref(),
                fingerprint: &it.fingerprint,
                answered: it.answered,
                applicable: it.applicable,
                sealed: it.sealed,
                synced_with: &it.partners,
            }
        })
        .collect();
    out.json(json::DemoPlayed {
        equal: result.is_shared(),
        tier: shared.and_then(|it| it.tier.clone()),
        fingerprint: shared.map(|it| it.fingerprint.as_str()),
        dir: dir.display().to_string(),
        workspace: result.workspace,
        devices,
        exchanges: &result.exchanges,
        disagreements: result.disagreements,
        splits_tier: result.tier_splits,
        duration_ms: &result.duration_ms,
    })
}
