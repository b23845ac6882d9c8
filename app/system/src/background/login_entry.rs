//! The login entry on Windows and macOS: the user's `Run` key, or a launch agent.

use std::{io, path::Path, process::Command, sync::LazyLock};

use auto_launch::{AutoLaunch, AutoLaunchBuilder, MacOSLaunchMode, WindowsEnableMode};

use super::launcher::ARGUMENTS;
use crate::installation::BUNDLE_ID;

/// Whether the user has switched Muster off under Login Items on macOS, which leaves the launch
/// agent's file in place. Asking takes a process, so it is done once.
///
/// Source: Apple's `SMAppService.statusForLegacyPlist(at:)`, where 2 is `requiresApproval`.
static IS_SWITCHED_OFF: LazyLock<bool> = LazyLock::new(|| {
    const SCRIPT: &str = "ObjC.import('ServiceManagement'); \
        const path = $('~/Library/LaunchAgents/Muster.plist').stringByExpandingTildeInPath; \
        $.SMAppService.statusForLegacyURL($.NSURL.fileURLWithPath(path))";
    let asked = Command::new("osascript").args(["-l", "JavaScript", "-e", SCRIPT]).output();
    asked.is_ok_and(|it| it.stdout.trim_ascii() == b"2")
});

#[derive(Debug)]
pub(super) struct LoginEntry(AutoLaunch);

impl LoginEntry {
    pub(super) fn new(program: &Path) -> Option<Self> {
        let path = if cfg!(windows) {
            // The program itself would open a console.
            let without_console = program.with_file_name("muster-launcher.exe");
            let started = if without_console.exists() { &without_console } else { program };
            // The library writes the path into a command line unchanged.
            format!("\"{}\"", started.to_str()?)
        } else {
            program.to_str()?.to_owned()
        };
        let entry = AutoLaunchBuilder::new()
            .set_app_name("Muster")
            .set_app_path(&path)
            .set_args(&ARGUMENTS)
            .set_macos_launch_mode(MacOSLaunchMode::LaunchAgent)
            .set_bundle_identifiers(BUNDLE_ID.as_slice())
            // Otherwise a launch agent can't read cloud files that aren't downloaded yet.
            .set_agent_extra_config("<key>MaterializeDatalessFiles</key><true/>")
            .set_windows_enable_mode(WindowsEnableMode::CurrentUser)
            .build();
        entry.ok().map(Self)
    }

    pub(super) fn is_enabled(&self) -> bool {
        self.0.is_enabled().unwrap_or(false) && !(cfg!(target_os = "macos") && *IS_SWITCHED_OFF)
    }

    pub(super) fn add(&self) -> io::Result<()> {
        self.0.enable().map_err(io::Error::other)
    }

    pub(super) fn remove(&self) -> io::Result<()> {
        self.0.disable().map_err(io::Error::other)
    }
}
