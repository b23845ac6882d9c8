//! Translated headlines for errors of the sync and model crates.

use muster_model::content::action::PlanError;
use muster_sync::format::{
    address::AddressError, attachment::FileError, bundle::BundleError,
    keys::identity::RecoveryError, relay::RelayError, ticket::TicketError,
};

use super::{io_message, with_io_message};
use crate::text::{
    i18n::{tr, tr_or},
    labels::capitalize,
    versions::describe_other_format,
};

/// Describes an error of a bundle.
pub(crate) fn bundle_headline(err: &BundleError) -> String {
    match err {
        BundleError::NotABundle => tr!("advice-headline-bundle-foreign"),
        BundleError::OtherFormat(it) => return describe_other_format(tr!("versions-file"), *it),
        BundleError::Damaged => tr!("advice-headline-bundle-damaged"),
        BundleError::TooLarge => tr!("advice-headline-bundle-too-large"),
        BundleError::NotForUs => tr!("advice-headline-bundle-not-for-us"),
        BundleError::DeviceRemoved => tr!("advice-headline-bundle-device-removed"),
        BundleError::NoAdmission => tr!("advice-headline-bundle-no-admission"),
        BundleError::NeedsPassphrase => tr!("advice-headline-bundle-needs-passphrase"),
        BundleError::WrongPassphrase => tr!("advice-headline-bundle-wrong-passphrase"),
        BundleError::WeakPassphrase => tr!("advice-headline-bundle-weak-passphrase"),
        BundleError::OtherWorkspace => tr!("advice-headline-bundle-other-workspace"),
        BundleError::NotSealed(why) => return tr!("advice-headline-bundle-not-sealed", why = why),
    }
    .to_owned()
}

/// Describes an error of an attached file.
pub(crate) fn file_headline(err: &FileError) -> String {
    let english = capitalize(&err.to_string());
    match err {
        FileError::NotHere => tr_or!("errors-file-not-here", english),
        FileError::TooLarge => tr_or!("errors-file-too-large", english),
        FileError::OverQuota => tr_or!("errors-file-over-quota", english),
        FileError::Damaged => tr_or!("errors-file-damaged", english),
        FileError::WrongKey => tr_or!("errors-file-wrong-key", english),
        FileError::Newer { found } => tr_or!("errors-file-newer", english, found = *found),
        FileError::Full => tr_or!("errors-file-full", english),
        FileError::Io(err) => {
            tr_or!("errors-file-io", with_io_message(&english, err), why = io_message(err))
        }
    }
}

/// Describes an error of a ticket.
pub(crate) fn ticket_headline(err: TicketError) -> String {
    let headline = match err {
        TicketError::Empty => tr!("advice-headline-ticket-empty"),
        TicketError::WebAddress => tr!("advice-headline-ticket-web-address"),
        TicketError::NotATicket => tr!("advice-headline-ticket-foreign"),
        TicketError::TooLong => tr!("advice-headline-ticket-too-long"),
        TicketError::Damaged => tr!("advice-headline-ticket-damaged"),
        TicketError::OtherFormat(it) => {
            return describe_other_format(tr!("versions-invitation"), it);
        }
    };
    headline.to_owned()
}

/// Describes an error of a device's address.
pub fn address_headline(err: &AddressError) -> String {
    match err {
        AddressError::Shape => tr!("advice-headline-address-shape").to_owned(),
        AddressError::Endpoint => tr!("advice-headline-address-endpoint").to_owned(),
        AddressError::Socket(text) => tr!("advice-headline-address-socket", text = text),
        AddressError::Relay(err) => relay_headline(*err).to_owned(),
    }
}

/// Describes an error of a relay's address.
pub(crate) fn relay_headline(err: RelayError) -> &'static str {
    match err {
        RelayError::Scheme => tr!("advice-headline-relay-scheme"),
        RelayError::Host => tr!("advice-headline-relay-host"),
        RelayError::Path => tr!("advice-headline-relay-path"),
        RelayError::TooLong => tr!("advice-headline-relay-too-long"),
        RelayError::Token => tr!("advice-headline-relay-token"),
        RelayError::Proxy => tr!("advice-headline-proxy"),
    }
}

/// Describes an error of a recovery code.
pub fn recovery_headline(err: RecoveryError) -> &'static str {
    match err {
        RecoveryError::NotACode => tr!("advice-headline-recovery-no-code"),
        RecoveryError::Mistyped => tr!("advice-headline-recovery-mistyped"),
    }
}

/// Describes an error of an action.
pub fn plan_headline(err: &PlanError) -> String {
    match err {
        PlanError::NoTitle => tr!("advice-headline-plan-no-title").to_owned(),
        PlanError::BadTitle => {
            tr!("advice-headline-plan-bad-title", n = muster_model::content::action::MAX_TITLE)
        }
        PlanError::LongText => {
            tr!("advice-headline-plan-long-text", n = muster_model::content::action::MAX_TEXT)
        }
        PlanError::BadComment => {
            tr!("advice-headline-plan-comment", n = muster_model::content::action::MAX_TEXT)
        }
        PlanError::NoAction => tr!("advice-headline-plan-no-action").to_owned(),
        PlanError::BadInterval => {
            tr!("plan-bad-interval", n = usize::from(muster_model::content::action::MAX_MONTHS))
        }
        PlanError::BadFigure => tr!("plan-bad-figure").to_owned(),
        PlanError::MeasuresNothing => tr!("plan-measures-nothing").to_owned(),
        PlanError::FutureDay => tr!("plan-future-day").to_owned(),
        PlanError::RoutineRepeats => tr!("plan-routine-repeats").to_owned(),
        PlanError::NoFinding => tr!("plan-no-finding").to_owned(),
        PlanError::LongRequest => {
            tr!("plan-long-request", n = muster_model::content::action::MAX_REQUEST)
        }
        PlanError::BadName => {
            tr!("advice-headline-plan-bad-name", n = muster_model::content::action::MAX_TITLE)
        }
        PlanError::NoPlace(id) => tr!("advice-headline-plan-no-place", id = id.as_str()),
    }
}
