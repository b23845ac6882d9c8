//! Errors of the command line, and their exit codes.

use std::{io, path::Path};

use muster_core::{
    text::{
        advice::{self, Advice, io_message},
        i18n::tr,
        refusal,
    },
    use_case::CaseError,
};
use muster_model::rights::refusal::Refusal;
use muster_sync::{format::randomness::RandomnessError, node::command::CommandError};
use muster_system::keychain::KeychainError;

use super::remedies;

/// Reason why a command wasn't completed.
#[derive(Debug)]
pub(crate) enum Failure {
    /// The node refused the command, or failed to execute it.
    Command(CommandError),
    /// The command failed, and nothing changed.
    Failed(Advice),
    /// The keychain can't protect the key, and nothing changed.
    Keychain(KeychainError),
    /// The arguments are invalid.
    Usage(Advice),
    /// The user has to decide first.
    Decision(Advice),
    /// A change is stored, but a step that follows it has failed. The step is printed when the
    /// session ends.
    Unfinished,
    /// The reader of standard output has closed it.
    OutputClosed,
    /// Standard output can't be written.
    Output(io::Error),
}

impl Failure {
    /// Creates the error for background sync in a data folder that has none.
    pub(crate) fn no_background() -> Self {
        Self::failed(
            "Only the default data folder of an installed Muster syncs in the background",
            "`muster serve` keeps this one online",
        )
    }

    /// Creates an error for a command that failed and changed nothing.
    pub(crate) fn failed(headline: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::Failed(Advice::new(headline, remedy))
    }

    /// Creates an error for arguments that are invalid together or match no object.
    pub(crate) fn usage(headline: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::Usage(Advice::new(headline, remedy))
    }

    /// Creates an error for a step that the user has to decide on first.
    pub(crate) fn decision(headline: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self::Decision(Advice::new(headline, remedy))
    }

    /// Creates an error for a file that can't be used. `verb` is a participle: it can't be “read”,
    /// “written” or “deleted”.
    pub(crate) fn file(verb: &str, path: &Path, err: &io::Error) -> Self {
        let headline = format!("{} can't be {verb}: {}", path.display(), io_message(err));
        Self::failed(headline, advice::on_io(err))
    }

    /// Returns the exit code: 0 done, 1 failed, 2 invalid arguments, 3 a decision is needed, 4
    /// unfinished.
    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            // A reader such as `head` closed the pipe on purpose, which is no error.
            Self::OutputClosed => 0,
            Self::Unfinished | Self::Command(CommandError::StoredUnopened(_)) => 4,
            Self::Command(_) | Self::Failed(_) | Self::Keychain(_) | Self::Output(_) => 1,
            Self::Usage(_) => 2,
            Self::Decision(_) => 3,
        }
    }

    /// Returns the message for the user, if there is one.
    pub(crate) fn advice(&self) -> Option<Advice> {
        match self {
            Self::Command(CommandError::Refused(why)) => {
                let remedy = remedies::for_refusal(why).unwrap_or(tr!("advice-nothing-changed"));
                Some(Advice::new(refusal::headline(why), remedy))
            }
            Self::Command(err) => Some(advice::on_command(err)),
            Self::Failed(advice) | Self::Usage(advice) | Self::Decision(advice) => {
                Some(advice.clone())
            }
            Self::Keychain(err) => Some(Advice::new(
                format!("The key file stays as it is: {err}"),
                "Log in to a desktop that has one, or use `muster org protect passphrase`",
            )),
            Self::Output(err) => {
                let remedy = if advice::is_full(err) { advice::on_io(err) } else { "" };
                Some(Advice::new(
                    format!("The output can't be written: {}", io_message(err)),
                    remedy,
                ))
            }
            Self::Unfinished => Some(Advice::new(
                "The change is saved, but not complete",
                "Fix the cause, then check with `muster doctor`",
            )),
            Self::OutputClosed => None,
        }
    }
}

impl From<CommandError> for Failure {
    fn from(err: CommandError) -> Self {
        Self::Command(err)
    }
}

impl From<CaseError> for Failure {
    fn from(err: CaseError) -> Self {
        match err {
            CaseError::Node(err) => Self::Command(err),
            CaseError::FileExists(path) => Self::failed(
                format!("{} already exists", path.display()),
                "Choose another name, or use --force",
            ),
            CaseError::Keychain(err) => Self::Keychain(err),
            CaseError::Other(advice) => Self::Failed(advice),
        }
    }
}

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Self {
        Self::Command(refusal.into())
    }
}

impl From<RandomnessError> for Failure {
    fn from(err: RandomnessError) -> Self {
        Self::Command(err.into())
    }
}

impl From<io::Error> for Failure {
    fn from(err: io::Error) -> Self {
        if err.kind() == io::ErrorKind::BrokenPipe { Self::OutputClosed } else { Self::Output(err) }
    }
}
