//! Explanations of errors for users: a headline that names the problem, and a remedy.

pub mod folder;
pub mod headlines;

use std::io::ErrorKind;

use muster_base::{time::Timestamp, version::OtherFormat};
use muster_model::{rights::refusal::Refusal, snapshot::Workspace};
use muster_sync::{
    format::{
        address::AddressError, attachment::FileError, bundle::BundleError,
        keys::identity::IdentityError, relay::RelayError, ticket::TicketError,
    },
    node::command::{CommandError, SyncSummary},
    replica::RestoreError,
    store::{StoreError, disk},
    transport::{engine::wire::DisconnectReason, net::RelayProblem},
};
use muster_system::{
    local_time,
    machine_settings::{MachineSettings, SettingsFile},
};

use super::{
    explain,
    i18n::{in_english, tr, tr_or},
    labels::{self, capitalize},
    versions::{describe_other_format, describe_update, with_download_address},
};

/// Explanation of an error for the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Advice {
    /// Problem, as a sentence without its full stop.
    pub headline: String,
    /// Next step for the user; may be empty.
    pub remedy: String,
}

impl Advice {
    /// Pairs a headline with a remedy.
    pub fn new(headline: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { headline: headline.into(), remedy: remedy.into() }
    }

    /// Like [`Self::new`] for a fault in Muster itself. It asks for a report if the package names a
    /// `repository`.
    pub fn for_bug(headline: impl Into<String>, remedy: &str) -> Self {
        Self::new(headline, with_report_request(remedy, env!("CARGO_PKG_REPOSITORY")))
    }
}

fn with_report_request(remedy: &str, url: &str) -> String {
    if url.is_empty() {
        return remedy.to_owned();
    }
    format!("{remedy}. {}", tr!("advice-report-this", url = url))
}

/// Explains a command that was refused or failed. It changed nothing.
pub fn on_command(err: &CommandError) -> Advice {
    let english = capitalize(&err.to_string());
    let (headline, remedy) = match err {
        CommandError::NoWorkspace => {
            (tr_or!("errors-no-workspace", english), tr!("advice-no-workspace-remedy"))
        }
        CommandError::StoredUnopened(why) => {
            (tr!("advice-stored-unopened", why = why), tr!("advice-stored-unopened-remedy"))
        }
        CommandError::Unopened(why) => {
            (tr!("advice-unopened", why = why), tr!("advice-unopened-remedy"))
        }
        CommandError::Refused(why) => {
            (super::refusal::headline(why), tr!("advice-nothing-changed"))
        }
        CommandError::Ticket(why) => (
            tr_or!("errors-ticket-refused", english, why = why),
            tr!("advice-ticket-refused-remedy"),
        ),
        CommandError::TicketExpired { at, inviter } => return on_expired_ticket(*at, inviter),
        CommandError::Request(why) => (
            tr_or!("errors-request-refused", english, why = why),
            tr!("advice-request-refused-remedy"),
        ),
        CommandError::NetworkOff => {
            (tr_or!("errors-network-off", english), tr!("advice-network-off-remedy"))
        }
        CommandError::OtherVersion => {
            let remedy = with_download_address(tr!("advice-other-version-remedy"));
            return Advice::new(tr!("advice-other-version"), remedy);
        }
        CommandError::Relay(problem) => return on_relay_problem(*problem),
        CommandError::Network(why) => (
            tr_or!("errors-network-broken", english, why = why),
            tr!("advice-network-broken-remedy"),
        ),
        CommandError::NetworkBusy => {
            (tr_or!("errors-network-busy", english), tr!("advice-network-busy-remedy"))
        }
        CommandError::DataDir { path, source } => return on_data_dir(&english, path, source),
        CommandError::Bundle(err) => return on_bundle(err),
        CommandError::Restore(err) => return on_restore(err),
        CommandError::Folder(err) => return folder::on_error(err),
        CommandError::Store(err) => return on_store(err),
        CommandError::File(err) => return on_file(err),
        CommandError::Identity(err) => return on_identity(err),
        CommandError::ReadOnly(why) => {
            (tr_or!("errors-read-only", english, why = why), tr!("advice-read-only-remedy"))
        }
        CommandError::NoRandomness(err) => {
            let why = std::error::Error::source(err).map_or_else(String::new, ToString::to_string);
            (tr_or!("errors-no-randomness", english, why = why), tr!("advice-no-randomness-remedy"))
        }
        CommandError::Stopped => (tr_or!("errors-stopped", english), tr!("advice-stopped-remedy")),
    };
    Advice::new(headline, remedy)
}

/// Explains an invitation from `inviter` that is no longer valid.
pub fn on_expired_ticket(at: Timestamp, inviter: &str) -> Advice {
    let day = labels::format_day(local_time::local_day(at));
    Advice::new(tr!("join-expired", day = day), tr!("join-expired-remedy", name = inviter))
}

/// Explains a data folder that can't be used. `english` is the error's own sentence.
fn on_data_dir(english: &str, path: &std::path::Path, source: &std::io::Error) -> Advice {
    let english = with_io_message(english, source);
    let path = path.display().to_string();
    let why = io_message(source);
    let headline = tr_or!("errors-data-dir", english, path = path, why = why);
    Advice::new(headline, tr!("advice-data-dir-remedy"))
}

/// Returns the English sentence of a refusal, for `NodeOptions::describe_refusal`.
pub fn english_refusal(why: &Refusal) -> String {
    in_english(|| explain::describe_refusal(why))
}

/// Returns the English sentence of `err`, without a remedy.
pub fn english_error(err: &CommandError) -> String {
    if let CommandError::Refused(why) = err {
        english_refusal(why)
    } else if let CommandError::Bundle(why) = err {
        in_english(|| headlines::bundle_headline(why))
    } else if let CommandError::Folder(why) = err {
        in_english(|| folder::on_error(why).headline)
    } else if let CommandError::Restore(why) = err {
        in_english(|| on_restore(why).headline)
    } else {
        err.to_string()
    }
}

/// Explains an error with a bundle.
pub fn on_bundle(err: &BundleError) -> Advice {
    let remedy = match err {
        BundleError::NotABundle => tr!("state-muster-file"),
        BundleError::OtherFormat(_) => "",
        BundleError::Damaged => tr!("advice-bundle-damaged"),
        BundleError::TooLarge => tr!("advice-bundle-too-large"),
        BundleError::NotForUs => {
            tr!("advice-bundle-not-for-us")
        }
        BundleError::DeviceRemoved => tr!("advice-disconnect-removed-remedy"),
        BundleError::NoAdmission => tr!("advice-bundle-no-admission"),
        BundleError::NeedsPassphrase => tr!("advice-bundle-needs-passphrase"),
        BundleError::WrongPassphrase => tr!("advice-check-words"),
        BundleError::WeakPassphrase => tr!("advice-longer-words"),
        BundleError::OtherWorkspace => tr!("advice-bundle-other-workspace"),
        BundleError::NotSealed(_) => {
            return Advice::for_bug(headlines::bundle_headline(err), tr!("advice-bug-remedy"));
        }
    };
    Advice::new(headlines::bundle_headline(err), remedy)
}

/// Explains why nothing was restored.
fn on_restore(err: &RestoreError) -> Advice {
    match err {
        RestoreError::OtherFormat(it) => {
            Advice::new(describe_other_format(tr!("versions-copy"), *it), "")
        }
        RestoreError::NoCopy => {
            Advice::new(tr!("advice-restore-no-copy"), tr!("advice-restore-no-copy-remedy"))
        }
        RestoreError::Incomplete => {
            Advice::new(tr!("advice-restore-incomplete"), tr!("advice-restore-incomplete-remedy"))
        }
        RestoreError::WrongCode => {
            Advice::new(tr!("advice-restore-wrong-code"), tr!("advice-restore-wrong-code-remedy"))
        }
        RestoreError::OldCode => {
            Advice::new(tr!("advice-restore-old-code"), tr!("advice-restore-old-code-remedy"))
        }
        RestoreError::WhichOwner(names) => Advice::new(
            tr!("advice-restore-which-owner", names = names.join(", ")),
            tr!("advice-restore-which-owner-remedy"),
        ),
        RestoreError::AlreadyHere(name) => Advice::new(
            tr!("advice-restore-already-here", name = name),
            tr!("advice-restore-already-here-remedy"),
        ),
        RestoreError::Unreachable => {
            Advice::new(tr!("advice-restore-unreachable"), tr!("advice-restore-unreachable-remedy"))
        }
        RestoreError::Refused(why) => {
            Advice::new(tr!("advice-restore-refused", why = why), tr!("advice-nothing-changed"))
        }
    }
}

/// Explains an error with an attached file.
pub fn on_file(err: &FileError) -> Advice {
    let remedy = match err {
        FileError::NotHere => {
            tr!("advice-file-not-here")
        }
        FileError::TooLarge => tr!("advice-file-too-large"),
        FileError::OverQuota => tr!("advice-file-over-quota"),
        FileError::Damaged => tr!("advice-file-damaged"),
        FileError::WrongKey => tr!("advice-file-wrong-key"),
        FileError::Newer { .. } => tr!("advice-newer-muster"),
        FileError::Full => tr!("advice-file-full"),
        FileError::Io(_) => tr!("advice-file-io-remedy"),
    };
    Advice::new(headlines::file_headline(err), remedy)
}

/// Explains a failure of the disk, or of the log on it.
pub fn on_store(err: &StoreError) -> Advice {
    match err {
        StoreError::Full => Advice::new(tr!("advice-store-full"), tr!("advice-store-full-remedy")),
        StoreError::NotWritable => {
            Advice::new(tr!("advice-store-not-writable"), tr!("advice-store-not-writable-remedy"))
        }
        StoreError::Damaged { what } => Advice::new(
            tr!("advice-store-damaged", what = what),
            tr!("advice-store-damaged-remedy"),
        ),
        StoreError::OtherFormat { found } => Advice::new(
            tr!("advice-store-format", found = found),
            tr!("advice-store-format-remedy"),
        ),
        StoreError::NotALog => {
            Advice::new(tr!("advice-store-foreign"), tr!("advice-store-foreign-remedy"))
        }
        StoreError::OpenInOlder => {
            Advice::new(tr!("versions-still-running"), tr!("versions-still-running-remedy"))
        }
        StoreError::Busy => Advice::new(tr!("advice-store-busy"), tr!("advice-store-busy-remedy")),
        StoreError::OutOfTurn(what) => Advice::for_bug(
            tr!("advice-store-out-of-turn", what = *what),
            tr!("advice-store-out-of-turn-remedy"),
        ),
        StoreError::Io(err) => Advice::new(
            tr!("advice-store-io", why = io_message(err)),
            tr!("advice-store-io-remedy"),
        ),
    }
}

/// Explains an error with a key file.
pub fn on_identity(err: &IdentityError) -> Advice {
    let english = capitalize(&err.to_string());
    match err {
        IdentityError::Missing => Advice::new(tr!("advice-key-missing"), tr!("advice-key-restore")),
        IdentityError::Damaged => Advice::new(tr!("advice-key-damaged"), tr!("advice-key-restore")),
        IdentityError::Newer { found } => Advice::new(
            tr_or!("errors-key-newer", english, found = found),
            tr!("advice-key-newer-remedy"),
        ),
        IdentityError::Locked => {
            Advice::new(tr!("advice-key-locked"), tr!("advice-key-locked-remedy"))
        }
        IdentityError::InKeychain => {
            Advice::new(tr!("safety-keychain-locked"), tr!("safety-keychain-locked-remedy"))
        }
        IdentityError::WrongPassphrase => {
            Advice::new(tr_or!("errors-key-wrong", english), tr!("advice-key-wrong-remedy"))
        }
        IdentityError::WeakPassphrase => {
            Advice::new(tr_or!("errors-key-weak", english), tr!("advice-longer-words"))
        }
        IdentityError::NotProtected(why) => Advice::for_bug(
            tr_or!("errors-key-not-protected", english, why = why),
            tr!("advice-key-not-protected-remedy"),
        ),
        IdentityError::OtherKeys => {
            Advice::new(tr_or!("errors-key-taken", english), tr!("advice-key-taken-remedy"))
        }
        IdentityError::Io(err) => Advice::new(
            tr_or!("errors-key-io", with_io_message(&english, err), why = io_message(err)),
            tr!("advice-key-io-remedy"),
        ),
    }
}

/// Explains an invalid ticket.
pub fn on_ticket(err: TicketError) -> Advice {
    let remedy = match err {
        TicketError::Empty | TicketError::NotATicket | TicketError::TooLong => {
            tr!("advice-ticket-whole")
        }
        TicketError::WebAddress => tr!("advice-ticket-web"),
        TicketError::Damaged => tr!("advice-ticket-damaged"),
        TicketError::OtherFormat(_) => "",
    };
    Advice::new(headlines::ticket_headline(err), remedy)
}

/// Explains an invalid address of a device.
pub fn on_address(err: &AddressError) -> Advice {
    let remedy = match err {
        AddressError::Shape | AddressError::Endpoint => {
            tr!("advice-address-whole")
        }
        AddressError::Socket(_) | AddressError::Relay(_) => {
            tr!("advice-address-correct")
        }
    };
    Advice::new(headlines::address_headline(err), remedy)
}

/// Explains an invalid address or token of a relay, or an invalid address of a proxy.
pub fn on_relay(err: RelayError) -> Advice {
    let remedy = match err {
        RelayError::Scheme | RelayError::Host | RelayError::Path | RelayError::TooLong => {
            tr!("advice-relay-ask")
        }
        RelayError::Token => tr!("advice-relay-token"),
        RelayError::Proxy => tr!("advice-proxy-ask"),
    };
    Advice::new(headlines::relay_headline(err), remedy)
}

/// Explains that the computer's settings file rules out sync in the background.
pub fn on_forbidden_background() -> Advice {
    on_restriction(tr!("advice-background-forbidden"))
}

/// Explains a restriction with `headline`, unless it comes from a mistake in the settings file.
fn on_restriction(headline: &str) -> Advice {
    match &MachineSettings::current().file {
        SettingsFile::Damaged { path, reason } => Advice::new(
            tr!("advice-settings-damaged"),
            tr!("advice-settings-damaged-remedy", path = path.display().to_string(), why = reason),
        ),
        SettingsFile::Missing | SettingsFile::InForce(_) | SettingsFile::Untrusted(_) => {
            Advice::new(headline, tr!("advice-forbidden-remedy"))
        }
    }
}

/// Explains why there is no connection to the relay.
pub fn on_relay_problem(problem: RelayProblem) -> Advice {
    let (headline, remedy) = match problem {
        RelayProblem::Forbidden => return on_restriction(tr!("advice-relay-forbidden")),
        RelayProblem::Name => (tr!("advice-relay-name"), tr!("advice-relay-name-remedy")),
        RelayProblem::ProxyName => (tr!("advice-proxy-name"), tr!("advice-proxy-check")),
        RelayProblem::ProxyUnreachable => (tr!("advice-proxy-silent"), tr!("advice-proxy-check")),
        RelayProblem::ProxyLogin => (tr!("advice-proxy-login"), tr!("advice-proxy-login-remedy")),
        RelayProblem::ProxyRefused => {
            (tr!("advice-proxy-refused"), tr!("advice-proxy-refused-remedy"))
        }
        RelayProblem::Connection => (tr!("advice-relay-silent"), tr!("advice-relay-silent-remedy")),
        RelayProblem::NotARelay => (tr!("advice-relay-other"), tr!("advice-relay-other-remedy")),
        RelayProblem::Certificate => {
            (tr!("advice-relay-certificate"), tr!("advice-relay-certificate-remedy"))
        }
        RelayProblem::Token => (tr!("advice-relay-denied"), tr!("advice-relay-denied-remedy")),
        RelayProblem::Refused => (tr!("advice-relay-refused"), tr!("advice-relay-refused-remedy")),
        RelayProblem::Unavailable => (tr!("advice-relay-down"), tr!("advice-relay-down-remedy")),
        RelayProblem::Version => {
            let remedy = with_download_address(tr!("advice-relay-version-remedy"));
            return Advice::new(tr!("advice-relay-version"), remedy);
        }
    };
    Advice::new(headline, remedy)
}

/// Explains why `who` closed the connection to this device.
pub fn on_disconnect(who: &str, reason: &DisconnectReason) -> Advice {
    let (headline, remedy) = match reason {
        DisconnectReason::Leaving | DisconnectReason::Replaced => {
            (tr!("advice-disconnect-left", who = who), tr!("advice-disconnect-left-remedy"))
        }
        DisconnectReason::Stranger => {
            (tr!("advice-disconnect-stranger", who = who), tr!("advice-disconnect-stranger-remedy"))
        }
        DisconnectReason::Removed => {
            (tr!("advice-disconnect-removed", who = who), tr!("advice-disconnect-removed-remedy"))
        }
        DisconnectReason::OtherVersion => return describe_update(&[who], OtherFormat::Newer),
        DisconnectReason::Outdated => return describe_update(&[who], OtherFormat::Older),
        DisconnectReason::Flood => {
            return Advice::for_bug(
                tr!("advice-disconnect-flood", who = who),
                tr!("advice-bug-remedy"),
            );
        }
        DisconnectReason::Forged => {
            (tr!("advice-disconnect-forged", who = who), tr!("advice-disconnect-forged-remedy"))
        }
        DisconnectReason::Silent => {
            (tr!("advice-disconnect-silent", who = who), tr!("advice-disconnect-silent-remedy"))
        }
        DisconnectReason::Quota => {
            (tr!("advice-disconnect-quota", who = who), tr!("advice-disconnect-quota-remedy"))
        }
        DisconnectReason::Full => {
            (tr!("advice-disconnect-full", who = who), tr!("advice-disconnect-full-remedy"))
        }
        DisconnectReason::Garbled => {
            (tr!("advice-disconnect-garbled", who = who), tr!("advice-disconnect-garbled-remedy"))
        }
        DisconnectReason::Disk => {
            (tr!("advice-disconnect-disk", who = who), tr!("advice-disconnect-disk-remedy"))
        }
        DisconnectReason::Slow => {
            (tr!("advice-disconnect-slow", who = who), tr!("advice-disconnect-slow-remedy"))
        }
        DisconnectReason::NotNow | DisconnectReason::Crowd => {
            (tr!("advice-disconnect-not-now", who = who), tr!("advice-disconnect-not-now-remedy"))
        }
    };
    Advice::new(headline, remedy)
}

/// Explains an exchange that ended before everything was exchanged.
pub fn on_unfinished_sync(workspace: &Workspace, summary: &SyncSummary) -> Advice {
    let names = summary.interrupted.iter().map(|it| labels::device_name(workspace, Some(*it)));
    let names: Vec<String> = names.collect();
    if names.is_empty() {
        return Advice::new(tr!("advice-sync-unfinished"), tr!("advice-sync-unfinished-remedy"));
    }
    Advice::new(
        tr!("advice-sync-interrupted", devices = names.join(", ")),
        tr!("advice-sync-interrupted-remedy"),
    )
}

/// The author whose changes a removal cuts off.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RemovedAuthor<'a> {
    /// The user, who leaves.
    Me,
    /// The member with this name.
    Member(&'a str),
    /// A device that is revoked.
    Device,
}

/// Returns a warning, without its full stop, if the exchange before a removal failed, reached no
/// device or didn't finish. `exchange` is the result of `NodeHandle::sync_before_removal`.
///
/// After the removal, changes of `author` count only if this device, an owner or a facilitator had
/// received them.
pub fn on_sync_before_removal(
    workspace: &Workspace,
    exchange: &Result<Option<SyncSummary>, Advice>,
    author: RemovedAuthor<'_>,
) -> Option<String> {
    let reason = match exchange {
        Ok(None) => return None,
        Ok(Some(summary)) if summary.reached.is_empty() => {
            tr!("advice-removal-unreached").to_owned()
        }
        Ok(Some(summary)) if summary.idle => return None,
        Ok(Some(summary)) => on_unfinished_sync(workspace, summary).headline,
        Err(failure) => failure.headline.clone(),
    };
    Some(match author {
        RemovedAuthor::Me => tr!("advice-removal-unsynced-me", reason = reason),
        RemovedAuthor::Member(name) => {
            tr!("advice-removal-unsynced-member", reason = reason, name = name)
        }
        RemovedAuthor::Device => tr!("advice-removal-unsynced-device", reason = reason),
    })
}

/// Returns whether the disk is full.
pub fn is_full(err: &std::io::Error) -> bool {
    matches!(
        err.kind(),
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge
    )
}

/// Returns the remedy for a file that can't be read or written.
pub fn on_io(err: &std::io::Error) -> &'static str {
    if is_full(err) {
        tr!("advice-io-full")
    } else if disk::is_in_use(err) {
        tr!("advice-io-in-use-remedy")
    } else {
        tr!("advice-io-path")
    }
}

/// Returns `sentence`, which ends with `cause`, with the [`io_message`] of the cause in its place.
fn with_io_message(sentence: &str, cause: &std::io::Error) -> String {
    let start = sentence.strip_suffix(&cause.to_string());
    start.map_or_else(|| sentence.to_owned(), |start| format!("{start}{}", io_message(cause)))
}

/// Describes an I/O error without the operating system's error number.
pub fn io_message(err: &std::io::Error) -> String {
    if disk::is_in_use(err) {
        return tr!("advice-io-in-use").to_owned();
    }
    let text = err.to_string();
    text.split_once(" (os error").map_or(text.as_str(), |(message, _)| message).to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_report_is_requested_only_with_a_place_for_it() {
        assert_eq!(with_report_request("Restart", ""), "Restart");
        assert_eq!(
            with_report_request("Restart", "https://example.org"),
            "Restart. Please report this at https://example.org"
        );
    }
}
