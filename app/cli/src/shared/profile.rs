//! The user's defaults for all organisations on this device.

use muster_report::profile::ProfileText;

use crate::{output::failure::Failure, session::CliSession};

/// Returns the user's name for a new organisation: the one given, or else that of this device's
/// profile.
pub(crate) fn own_name(session: &CliSession, given: Option<String>) -> Result<String, Failure> {
    let stored = || ProfileText::Name.read(session.data_dir()).filter(|it| !it.is_empty());
    given.or_else(stored).ok_or_else(|| {
        Failure::usage(
            "Your name is missing",
            "Add --me NAME, or set it once with `muster config me NAME`",
        )
    })
}

/// Returns the name of this computer, or a default if it has none.
pub(crate) fn device_name() -> String {
    muster_system::desktop::computer_name().unwrap_or_else(|| "computer".to_owned())
}
