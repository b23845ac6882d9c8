//! `muster demo`.

use std::path::PathBuf;

use muster_core::text::advice::english_refusal;
use muster_demo::{Colleagues, DemoError, DemoResult, DemoWindow};
use muster_sync::{format::address::NetworkMode, node::command::NodeOptions};
use muster_system::diagnostics;

use crate::{
    output::{CliOutput, failure::Failure, quote_for_shell},
    window::{Window, WindowFailure, WindowStart},
};

/// Watch four devices answer offline, sync and arrive at one result
///
/// Afterwards two of them open their windows, with different tiers until you take both online.
/// Nothing leaves this computer.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster demo --no-window")]
pub(crate) struct Args {
    /// Folder for the devices' data [default: a new temporary folder]
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
    /// Do not open the windows afterwards
    #[arg(long)]
    no_window: bool,
    /// Only open a colleague's window on this data directory; a running demo uses this
    #[arg(long, hide = true, value_name = "DIR")]
    colleague: Option<PathBuf>,
}

pub(crate) async fn run(
    args: Args,
    window: &dyn Window,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if let Some(data_dir) = args.colleague {
        return open_window(window, data_dir, DemoWindow::Colleague);
    }
    let dir = args.dir.map_or_else(create_temporary_folder, Ok)?;
    let data_dir = muster_demo::first_data_dir(&dir);
    diagnostics::log_into(&data_dir);
    let mut output = Ok(());
    let mut print_line = |line: &str| {
        if output.is_ok() {
            output = if out.is_json() { out.note(line) } else { out.line(line) };
        }
    };
    let played = muster_demo::play_example(&dir, &mut print_line).await;
    output?;
    let result = played.map_err(|err| Failure::Failed(err.advice()))?;
    print_result(&result, out)?;
    if !result.is_shared() {
        let headline = "The devices do not show the same result";
        return Err(Failure::failed(headline, format!("Look into {}", dir.display())));
    }
    out.line(format!("\nSame result on {0} of {0} devices.", result.devices.len()))?;
    if args.no_window || out.is_json() || !muster_demo::has_display() {
        // A portable program, or one that Cargo has built, isn't on the search path.
        let program = std::env::args_os().next().unwrap_or_else(|| "muster".into());
        let [program, folder] = [program.into(), data_dir].map(|it| quote_for_shell(&it));
        return out.line(format!("Look around: {program} --data-dir {folder} result"));
    }
    let failed = |err: DemoError| Failure::Failed(err.advice());
    muster_demo::fail_test_offline(&dir, result.workspace).await.map_err(failed)?;
    let colleagues = Colleagues::start(&dir).await.map_err(failed)?;
    out.line("Mara has since recorded a failed drill, offline, so her tier differs from Jonas's.")?;
    out.line("Now you: take both windows online.")?;
    open_window(window, data_dir, DemoWindow::First(colleagues))
}

fn create_temporary_folder() -> Result<PathBuf, Failure> {
    let created = tempfile::Builder::new().prefix("muster-demo-").tempdir();
    created
        .map(tempfile::TempDir::keep)
        .map_err(|err| Failure::file("written", &std::env::temp_dir(), &err))
}

fn print_result(result: &DemoResult, out: &mut CliOutput) -> Result<(), Failure> {
    let mut rows = vec![["device of", "tier", "fingerprint"].map(str::to_owned).into()];
    for device in &result.devices {
        rows.push(vec![device.person.to_owned(), device.tier.clone(), device.fingerprint.clone()]);
    }
    out.line("")?;
    out.table(&rows)?;
    out.json(result)
}

fn open_window(window: &dyn Window, data_dir: PathBuf, part: DemoWindow) -> Result<(), Failure> {
    // The window has a button that takes the device online.
    let mode = Some(NetworkMode::Off);
    let node = NodeOptions { data_dir, mode, network: true, describe_refusal: english_refusal };
    // The window needs the main thread. The colleagues' devices run on the runtime's workers
    // meanwhile.
    tokio::task::block_in_place(|| {
        window.open(node, WindowStart { demo: Some(part), ..WindowStart::default() })
    })
    .map_err(|(WindowFailure::NoDisplay(it) | WindowFailure::Data(it))| Failure::Failed(it))
}
