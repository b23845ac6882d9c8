//! The diagnostic log, the panic hook and the report for support.
//!
//! Write `tracing::warn!(%err, count, "a fixed message")`. The file keeps the message, integers,
//! booleans and the kind of `err`.
//!
//! **Invariant:** the log file and the report contain only numbers and texts that are compiled into
//! the program. So they hold no answers, names, paths, addresses or secrets, whatever an event
//! carries. Events of other crates never reach the file. Standard error shows events in full, and
//! only if the user asks for that.

mod log_file;
mod redaction;

use std::{
    env,
    io::{self, Write as _},
    panic,
    path::{Path, PathBuf},
    sync::OnceLock,
};

use muster_sync::node::{
    clock,
    state::{NodeState, SyncedWorkspace},
};
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::{
    Layer,
    field::MakeExt as _,
    filter::Targets,
    fmt,
    layer::{Context, SubscriberExt as _},
};

use crate::data_location::DataLocation;

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Prefix of the names of Muster's crates.
const OWN_CRATES: &str = "muster";
const PANIC_ADVICE: &str =
    "This is a bug in Muster. `muster doctor --report FILE` saves a report for support.";

/// The data directory that holds the log file of this process.
static DATA_DIR: OnceLock<PathBuf> = OnceLock::new();

/// Amount of detail that is logged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verbosity {
    /// The file gets failures and major steps.
    Normal,
    /// The file and standard error also get debug events.
    Verbose,
}

/// Installs the subscriber of events and the panic hook, once per process. `RUST_LOG` selects the
/// events for standard error, and has no effect on the file.
pub fn install(verbosity: Verbosity) {
    let own_events = |level: Level| Targets::new().with_target(OWN_CRATES, level);
    let (to_file, to_terminal) = match verbosity {
        Verbosity::Normal => (own_events(Level::INFO), Targets::new()),
        Verbosity::Verbose => (own_events(Level::DEBUG), own_events(Level::DEBUG)),
    };
    // Values may come from other people, and must not control the terminal.
    let fields = fmt::format::debug_fn(|out, field, value| {
        let text = format!("{value:?}").replace(char::is_control, "\u{fffd}");
        if field.name() == "message" {
            write!(out, "{text}")
        } else {
            write!(out, "{field}={text}")
        }
    });
    let terminal = fmt::layer().fmt_fields(fields.delimited(" ")).with_writer(io::stderr);
    let subscriber = tracing_subscriber::registry()
        .with(FileLayer.with_filter(to_file))
        .with(terminal.with_filter(requested_events().unwrap_or(to_terminal)));
    if tracing::subscriber::set_global_default(subscriber).is_err() {
        return;
    }
    let print_panic = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        write_line(Level::ERROR, &redaction::describe_panic(info));
        print_panic(info);
        drop(writeln!(io::stderr(), "{PANIC_ADVICE}"));
    }));
}

fn requested_events() -> Option<Targets> {
    let parsed = env::var("RUST_LOG").ok().filter(|it| !it.is_empty())?.parse();
    parsed.inspect_err(|err| drop(writeln!(io::stderr(), "RUST_LOG is ignored: {err}"))).ok()
}

/// Keeps the log file in `data_dir`. Only the first call counts. Logging never creates the
/// directory: events are dropped until it exists.
pub fn log_into(data_dir: &Path) {
    DATA_DIR.get_or_init(|| data_dir.to_owned());
}

struct FileLayer;

impl<S: Subscriber> Layer<S> for FileLayer {
    fn on_event(&self, event: &Event<'_>, _context: Context<'_, S>) {
        write_line(*event.metadata().level(), &redaction::describe_event(event));
    }
}

fn write_line(level: Level, text: &str) {
    let Some(data_dir) = DATA_DIR.get() else { return };
    let line = format!("{:.3} {VERSION} [{}] {level} {text}\n", now(), std::process::id());
    // Muster must keep working on a full or read-only disk.
    drop(log_file::append_line(data_dir, &line));
}

fn now() -> jiff::Timestamp {
    jiff::Timestamp::from_millisecond(clock::now().0.cast_signed()).unwrap_or_default()
}

/// Returns the report for support, in English: version, system, state of the workspaces, and the
/// log. `checks` are the verdicts and subjects of `muster doctor`.
pub fn support_report(
    data_dir: &Path,
    state: &NodeState,
    checks: &[(&'static str, &'static str)],
) -> String {
    let location = DataLocation::of(data_dir);
    let cloud = location.cloud_service.unwrap_or("none");
    let locked = state.unopened.iter().filter(|it| it.locked.is_some()).count();
    let mut lines = vec![
        format!("Muster {VERSION} on {} {}, {:.0}", env::consts::OS, env::consts::ARCH, now()),
        "This report contains no answers, names, paths, addresses or secrets.\n".to_owned(),
        format!("Data folder: {:?}, cloud service: {cloud}", location.kind),
        format!("Unopened organisations: {} ({locked} locked)", state.unopened.len()),
    ];
    lines.extend(state.workspaces.values().map(|it| describe_workspace(it)));
    lines.extend(state.unfinished.iter().map(|it| format!("Unfinished: {:?}", it.kind)));
    lines.extend(checks.iter().map(|(verdict, subject)| format!("{verdict}  {subject}")));
    lines.push(match log_file::read_log(data_dir) {
        Ok(log) => format!("\nLog:\n{log}"),
        Err(err) => format!("\nThe log can't be read: {}\n", err.kind()),
    });
    lines.join("\n")
}

fn describe_workspace(synced: &SyncedWorkspace) -> String {
    let SyncedWorkspace { workspace, sync } = synced;
    format!(
        "Organisation: members={} reviews={} warnings={} network={:?} key={:?} folders={} failing_folders={} \
         changes_only_here={} read_only={} repaired={}",
        workspace.members.len(),
        workspace.reviews.len(),
        workspace.warnings.len(),
        sync.mode,
        sync.safety.key,
        sync.folders.len(),
        sync.folders.iter().filter(|it| it.problem.is_some()).count(),
        sync.only_here,
        sync.read_only.is_some(),
        sync.repair_notice.is_some(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One test covers all sources, because a process has one subscriber and one panic hook.
    #[test]
    fn events_and_panics_are_logged_without_their_data() {
        let dir = tempfile::tempdir().unwrap();
        install(Verbosity::Normal);
        log_into(dir.path());
        let name = String::from("Okafor");
        let err = format!("/home/{name}: {}", io::Error::from_raw_os_error(2));
        tracing::warn!(%err, text = name.as_str(), ?name, count = 3, "a step failed");
        tracing::warn!(err = "Okafor: the disk is full", "another step failed");
        tracing::error!(target: "library", "no route to Okafor");
        panic::catch_unwind(|| panic!("no member {name}")).unwrap_err();
        panic::catch_unwind(|| panic!("a fixed text")).unwrap_err();

        let report = support_report(dir.path(), &NodeState::default(), &[]);
        assert!(!report.contains(&name), "{report}");
        for part in
            ["a step failed err=[", "(os error 2)] count=3", "[disk is full]", "a fixed text"]
        {
            assert!(report.contains(part), "{part}: {report}");
        }
        assert_eq!(report.matches("panic at system/src/diagnostics.rs:").count(), 2, "{report}");
    }
}
