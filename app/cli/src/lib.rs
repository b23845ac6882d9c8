//! The command line, with one file for each command in `commands`.
//!
//! `main` parses the arguments. Most commands then run in a `CliSession`: the opened data
//! directory, with the workspace and the review that the options name. Without a command, the
//! window opens.
//!
//! | Exit code | Meaning |
//! |---|---|
//! | 0 | done |
//! | 1 | failed: one sentence on standard error, and nothing changed |
//! | 2 | not understood |
//! | 3 | a person has to decide first |
//! | 4 | the change is saved, but a step that follows it failed |

mod arguments;
mod commands;
mod help;
mod output;
mod session;
mod shared;
#[cfg(test)]
mod tests;
mod window;

use std::{ffi::OsString, path::PathBuf, process::ExitCode};

use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand, error::ErrorKind};

pub use self::window::{Window, WindowFailure, WindowStart};
use self::{
    arguments::{files, global::GlobalOptions},
    commands::DataCommand,
    output::{CliOutput, OutputFormat, delivery, failure::Failure},
    session::CliSession,
    shared::{erasure, network, next_step, safety, waiting},
};
use muster_core::text::{i18n::tr, unfinished};
use muster_system::{
    background::turns::Turn,
    diagnostics::{self, Verbosity},
    installation,
    machine_settings::MachineSettings,
};

/// Assess the maturity of a security programme together, offline, without a server.
///
/// Without a command the window opens; `muster FILE` opens an invitation, sync file, request or
/// framework in it. Every command works alongside a running window on the same data folder. The
/// window sees a new organisation at its next start.
#[derive(Debug, Parser)]
#[command(name = "muster", version)]
pub struct CliArgs {
    #[command(flatten)]
    globals: GlobalOptions,
    #[command(subcommand)]
    command: Option<CliCommand>,
    /// File to open in the window.
    #[arg(skip)]
    file: Option<PathBuf>,
}

#[derive(Debug, Subcommand)]
enum CliCommand {
    Demo(commands::demo::Args),
    #[command(flatten)]
    Data(DataCommand),
    Serve(commands::serve::Args),
    Doctor(commands::doctor::Args),
    /// Print shell completions or the manual page
    #[command(subcommand)]
    Util(commands::util::Command),
}

/// Returns the command line with its short help.
fn build_command() -> clap::Command {
    help::with_overview(CliArgs::command())
}

/// Parses `muster FILE`: the last argument is an existing file, and there is no command.
fn parse_file(args: &[OsString]) -> Option<CliArgs> {
    let (file, others) = args.split_last()?;
    let file = std::path::absolute(file).ok().filter(|it| it.is_file())?;
    let args = CliArgs::try_parse_from(others).ok().filter(|it| it.command.is_none())?;
    Some(CliArgs { file: Some(file), ..args })
}

/// Parses the arguments. A group without a subcommand runs its `list`: `muster member` is
/// `muster member list`.
fn parse(args: &[OsString]) -> Result<CliArgs, clap::Error> {
    let try_parse =
        |args: &[OsString]| CliArgs::from_arg_matches(&build_command().try_get_matches_from(args)?);
    let err = match try_parse(args) {
        Ok(parsed) => return Ok(parsed),
        Err(err) => err,
    };
    let is_group_alone = matches!(
        err.kind(),
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
    );
    if is_group_alone && let Ok(listing) = try_parse(&[args, &["list".into()]].concat()) {
        return Ok(listing);
    }
    parse_file(args).ok_or(err)
}

/// Runs the program and returns its exit code.
pub fn main(args: impl Iterator<Item = OsString>, window: &dyn Window) -> ExitCode {
    if let Some(code) = installation::restart_if_portable() {
        return code;
    }
    let args: Vec<OsString> = args.collect();
    let args = match parse(&args) {
        Ok(args) => args,
        Err(err)
            if err.use_stderr()
                && err.kind() != ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand =>
        {
            let failure = help::explain(&CliArgs::command(), &args, &err);
            let wants_json = args.iter().any(|it| it == "--json");
            let format = if wants_json { OutputFormat::Json } else { OutputFormat::Text };
            drop(CliOutput::standard(format).print_failure(&failure));
            return ExitCode::from(failure.exit_code());
        }
        Err(err) => {
            // If help can't be printed, there is no way to report it.
            drop(err.print());
            return ExitCode::from(u8::try_from(err.exit_code()).unwrap_or(2));
        }
    };
    start_diagnostics(&args);
    MachineSettings::current().enforce();
    let format = if args.globals.json { OutputFormat::Json } else { OutputFormat::Text };
    let mut out = CliOutput::standard(format);
    let new_data_dir = args.globals.data_dir().ok().filter(|_| creates_data(args.command.as_ref()));
    let code = match run_command(args, window, &mut out) {
        Ok(()) => 0,
        Err(failure) => {
            let failure =
                new_data_dir.and_then(|it| files::unwritable_stick(&it)).unwrap_or(failure);
            if let Some(advice) = failure.advice() {
                tracing::info!(
                    code = failure.exit_code(),
                    err = advice.headline,
                    "a command failed"
                );
            }
            // If the failure can't be printed, the exit code still reports it.
            drop(out.print_failure(&failure));
            failure.exit_code()
        }
    };
    ExitCode::from(code)
}

fn start_diagnostics(args: &CliArgs) {
    diagnostics::install(if args.globals.verbose { Verbosity::Verbose } else { Verbosity::Normal });
    // The example has data directories of its own.
    if !matches!(args.command, Some(CliCommand::Demo(_)))
        && let Ok(data_dir) = args.globals.data_dir()
    {
        diagnostics::log_into(&data_dir);
    }
}

/// Returns whether `command` may be the first to write to the data directory.
fn creates_data(command: Option<&CliCommand>) -> bool {
    use DataCommand::{Init, Join, Restore};
    matches!(command, Some(CliCommand::Demo(_) | CliCommand::Data(Init(_) | Join(_) | Restore(_))))
}

fn run_command(args: CliArgs, window: &dyn Window, out: &mut CliOutput) -> Result<(), Failure> {
    let CliArgs { globals, command, file } = args;
    let Some(command) = command else {
        return window::open_window(window, &globals, file.as_deref());
    };
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let result = runtime.block_on(dispatch_command(command, &globals, window, out));
    runtime.shutdown_timeout(std::time::Duration::from_millis(200));
    result
}

async fn dispatch_command(
    command: CliCommand,
    globals: &GlobalOptions,
    window: &dyn Window,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    match command {
        CliCommand::Util(command) => command.run(CliArgs::command(), window, out)?,
        CliCommand::Demo(args) => commands::demo::run(args, window, out).await?,
        CliCommand::Serve(args) => commands::serve::run(&args, globals, window, out).await?,
        CliCommand::Doctor(args) => {
            commands::doctor::run(args, globals, &window.missing_scripts(), out).await?;
        }
        CliCommand::Data(DataCommand::Framework(commands::framework::Command::Check(args))) => {
            commands::framework::check::run(&args, out)?;
        }
        CliCommand::Data(DataCommand::Verify(commands::verify::Args {
            file: Some(file),
            from,
            ..
        })) => {
            commands::verify::check_file(&file, from, out)?;
        }
        CliCommand::Data(DataCommand::Import(args)) => import_each(&args, globals, out).await?,
        CliCommand::Data(command) => run_data_command(command, globals, out).await?,
    }
    Ok(())
}

/// Opens each of Muster's own files with the command for it, such as `join` for an invitation, and
/// then imports the other files together. One that fails doesn't hold up the rest.
async fn import_each(
    args: &commands::import::Args,
    globals: &GlobalOptions,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let unpacked = args.unpack()?;
    let mut result = Ok(());
    let parts = args.split(&unpacked);
    let is_batch = parts.len() > 1;
    if is_batch && out.is_json() {
        return Err(Failure::usage(
            "--json describes one sync file at a time",
            "Import them one by one",
        ));
    }
    for part in parts {
        if is_batch {
            out.note(format!("{}:", part.file_names()))?;
        }

        let redirected =
            args.redirection(&part, &unpacked).and_then(|words| parse(&words).ok()?.command);
        let command = if let Some(CliCommand::Data(other)) = redirected {
            other
        } else {
            DataCommand::Import(part)
        };
        if let Err(failure) = Box::pin(run_data_command(command, globals, out)).await {
            if !is_batch {
                return Err(failure);
            }
            drop(out.print_failure(&failure));
            result =
                Err(Failure::failed("Some files were not imported", "The reasons are given above"));
        }
    }
    result
}

/// Runs a command on the data directory. Also prints what the user has to know about the data:
/// repairs, the removal of this device, and changes that turned out too late to count.
async fn run_data_command(
    command: DataCommand,
    globals: &GlobalOptions,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let data_dir = globals.data_dir()?;
    // An older `serve` has to close its logs before they get this format.
    let needs_turn = command.needs_turn() || muster_sync::node::has_older_log(&data_dir);
    let _turn = needs_turn.then(|| Turn::for_foreground(&data_dir));
    let workspaces = command.workspaces_to_open(globals.workspace.as_deref());
    let session = CliSession::open(globals, command.network_need(), workspaces).await?;
    // A damaged log can be repaired only once `serve` has closed it.
    let needs_repair = session.node_state().unopened.iter().any(|it| it.is_in_use);
    let _turn_for_repair = needs_repair.then(|| Turn::for_foreground(&data_dir));
    if needs_repair {
        session.node().retry_workspaces_in_use().await?;
    }
    let mut result = run_in_session(command, &session, out).await;
    if session.node().has_load_failed().await {
        result = Err(Failure::failed(
            "An earlier review couldn't be read, so the output may be incomplete",
            "Check the data with `muster verify`",
        ));
    }
    let before = session.initial_state();
    let node_state = session.node().watch_state();
    // The folders are written after an error too. Its message comes last, and decides the exit
    // code.
    let warned = session.close().await.iter().try_for_each(|it| out.note(it));
    let after = node_state.borrow().clone();
    let listed = after.unfinished.iter().try_for_each(|it| out.note(unfinished::step_notice(it)));
    // Steps that earlier commands left unfinished don't fail this one.
    let has_failed_step = after.unfinished.iter().any(|it| !before.unfinished.contains(it));
    if has_failed_step && matches!(result, Ok(()) | Err(Failure::OutputClosed)) {
        return Err(Failure::Unfinished);
    }
    result.and(warned).and(listed)
}

/// Syncs if `command` needs it, and prints news and warnings. Returns the repair notices that it
/// printed.
async fn prepare_session(
    command: &DataCommand,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<Vec<String>, Failure> {
    let may_write_large_file =
        matches!(command, DataCommand::Export(_) | DataCommand::Report(_) | DataCommand::Member(_));
    if may_write_large_file || session.has_folders() {
        session.close_on_signal()?;
    }
    // The request to join goes with the answers, so `send` asks only once.
    let asks_later = matches!(command, DataCommand::Send(_))
        && session.synced_workspace().is_ok_and(|it| it.sync.joining.is_some());
    if command.syncs_automatically() && !asks_later {
        tokio::select! {
            result = network::automatic::fetch_changes(session, command.search(), out) => result?,
            never = session.print_progress() => match never {},
        }
    }
    let initial_repairs = session.repair_notices();
    let mut news = session.received_news();
    if matches!(command, DataCommand::Send(_)) {
        // The user is following this advice already.
        news.retain(|it| !it.ends_with(tr!("explain-late-submit")));
    }
    out.notes(initial_repairs.iter().chain(&news).chain(&session.removal_warning()))?;
    Ok(initial_repairs)
}

async fn run_in_session(
    command: DataCommand,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let initial_repairs = prepare_session(&command, session, out).await?;
    let syncs = command.syncs_automatically();
    let state_before = command.receives_changes().then(|| session.node_state());
    // `send` and `status` say themselves where the answers are.
    let deliveries_before = (!matches!(command, DataCommand::Send(_) | DataCommand::Status(_)))
        .then(|| session.initial_state());
    let reminds = !matches!(command, DataCommand::Resolve(_));
    let lists_questions = matches!(command, DataCommand::Config(_));
    let last_step = command.step();
    let result = tokio::select! {
        result = command.run(session, out) => result,
        never = session.print_progress() => match never {},
    };
    if syncs {
        network::automatic::send_changes(session, out).await?;
    }
    if let Some(state_before) = state_before {
        out.notes(session.new_late_changes(&state_before))?;
    }
    if reminds
        && result.is_ok()
        && let Ok(synced) = session.synced_workspace()
    {
        out.notes(waiting::reminders(&synced.workspace))?;
    }
    if let Some(before) = deliveries_before {
        out.notes(delivery::describe_changes(
            &before,
            &session.node_state(),
            session.background(),
        ))?;
    }
    // The command may have found and repaired further damage.
    out.notes(session.repair_notices().iter().filter(|it| !initial_repairs.contains(it)))?;
    if !lists_questions {
        network::mode::print_new_questions(session, out)?;
    }
    erasure::print_notices(session, out)?;
    result?;
    safety::take_due_steps(session, out).await?;
    last_step.map_or(Ok(()), |it| next_step::print(session, &it, out))
}
