//! Checks of what Muster uses on this computer: display, file dialogs, fonts, keychain and network.
//! Muster also works without them, so none of the findings is an error.

use muster_system::{
    desktop, installation,
    keychain::{self, KeychainError},
    network,
};

use super::{HealthFinding, good_finding};

/// Runs all checks. They wait for other programs, so this isn't for an asynchronous task.
pub(super) fn check_environment(missing_scripts: &[&str]) -> Vec<HealthFinding> {
    let mut findings = vec![check_display()];
    findings.extend(installation::portable_folder().map(|it| {
        good_finding("portable mode", format!("data and temporary files stay in {}", it.display()))
    }));
    // Without a display, no window can open a dialog.
    if muster_demo::has_display() {
        findings.push(check_file_dialogs());
    }
    findings.extend([check_fonts(missing_scripts), check_keychain(), check_network()]);
    findings
}

fn check_display() -> HealthFinding {
    if muster_demo::has_display() {
        return good_finding("display", "available");
    }
    good_finding("display", "there is none, so the window can't open")
        .with_remedy("Start Muster on a desktop, or use the command line: `muster --help`")
}

fn check_file_dialogs() -> HealthFinding {
    if !desktop::has_file_dialog() {
        return good_finding(
            "file dialogs",
            "the desktop offers none, so the window asks for paths",
        )
        .with_remedy("Install xdg-desktop-portal with the backend of your desktop, or zenity");
    }
    good_finding("file dialogs", "the desktop shows them")
}

fn check_fonts(missing: &[&str]) -> HealthFinding {
    if missing.is_empty() {
        return good_finding("fonts", "there are fonts for all common scripts");
    }
    let text = format!("there are none for {}, which show as boxes", missing.join(", "));
    good_finding("fonts", text).with_remedy(
        "If you need these scripts, install a font such as Noto and start Muster again",
    )
}

fn check_keychain() -> HealthFinding {
    let problem = match keychain::check_access() {
        Ok(()) => {
            return good_finding(
                "keychain",
                "it can keep the passphrases of protected organisations",
            );
        }
        Err(KeychainError::Unavailable(_)) => "there is none that Muster can use".to_owned(),
        Err(err) => err.to_string(),
    };
    good_finding("keychain", problem).with_remedy(
        "Protect organisations with a passphrase instead: `muster org protect passphrase`",
    )
}

fn check_network() -> HealthFinding {
    match network::routed_address() {
        Some(address) => {
            good_finding("network", format!("this computer has the address {address}"))
        }
        None => good_finding("network", "this computer isn't connected to a network")
            .with_remedy("Connect it, or sync by file: `muster export FILE`"),
    }
}
