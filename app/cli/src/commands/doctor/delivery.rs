//! Findings on the way of the user's answers: their status, sync in the background, and the
//! computer's settings file.

use muster_core::text::advice;
use muster_system::{
    background::{BackgroundState, BackgroundSync},
    machine_settings::{MachineSettings, SettingsFile},
};

use super::{HealthFinding, bad_finding, good_finding};
use crate::{output::delivery, session::CliSession, shared::network::mode::describe_move_question};

/// Says where the user's answers are, in the words of `muster status`.
pub(super) fn check_answers(session: &CliSession) -> Vec<HealthFinding> {
    let mut findings = Vec::new();
    for synced in session.node_state().workspaces.values() {
        if let Some(question) = describe_move_question(synced) {
            let text = format!("“{}” has moved to another relay", synced.workspace.name);
            findings.push(bad_finding("delivery", text).with_remedy(question));
        }
        for review in synced.workspace.current_reviews() {
            let Some(status) = delivery::describe(synced, review, session.background()) else {
                continue;
            };
            let (text, remedy) = status.split_once('\n').unwrap_or((&status, ""));
            let finding = good_finding("delivery", format!("“{}”: {text}", synced.workspace.name));
            findings.push(finding.with_remedy(remedy.replace('\n', " ")));
        }
    }
    findings
}

/// Returns `None` if this data folder can't sync in the background, or has nothing to sync.
pub(super) fn check_background(session: &CliSession) -> Option<HealthFinding> {
    const SUBJECT: &str = "background";
    let background = BackgroundSync::of_user(session.data_dir())?;
    let has_work = session.node_state().workspaces.values().any(|it| it.needs_sync());
    match session.background() {
        BackgroundState::On if background.is_running().unwrap_or(false) => {
            Some(good_finding(SUBJECT, "on, and running"))
        }
        BackgroundState::On => Some(
            good_finding(SUBJECT, "on, but not running before the next login")
                .with_remedy("`muster config background on` starts it now"),
        ),
        BackgroundState::Limited => Some(
            good_finding(SUBJECT, "on only while a review is open or your work waits")
                .with_remedy("`muster config background on` keeps it on"),
        ),
        BackgroundState::Off | BackgroundState::Unasked if has_work => Some(
            good_finding(SUBJECT, "off, so Muster syncs only while it is open")
                .with_remedy("`muster config background on` turns it on"),
        ),
        // The finding about the settings file says that it is forbidden.
        BackgroundState::Off
        | BackgroundState::Unasked
        | BackgroundState::Forbidden
        | BackgroundState::Unavailable => None,
    }
}

/// Lists the restrictions in force; `None` if this computer has no settings file.
pub(super) fn check_settings_file() -> Option<HealthFinding> {
    const SUBJECT: &str = "settings file";
    let settings = MachineSettings::current();
    match &settings.file {
        SettingsFile::Missing => None,
        SettingsFile::InForce(path) => {
            let relays = match settings.relays.as_ref().map(|it| it.hosts().collect::<Vec<_>>()) {
                None => "any relay".to_owned(),
                Some(hosts) if hosts.is_empty() => "no relay".to_owned(),
                Some(hosts) => format!("only {}", hosts.join(", ")),
            };
            let verb = if settings.forbids_background { "forbids" } else { "allows" };
            let mut parts = vec![format!(
                "{} allows {relays}, and {verb} sync in the background",
                path.display()
            )];
            parts.extend(settings.suggested_relay.iter().map(|it| format!("it suggests {it}")));
            parts.extend(settings.proxy.iter().map(|it| format!("its proxy is {it}")));
            parts.extend(settings.download.iter().map(|it| format!("Muster comes from {it}")));
            Some(good_finding(SUBJECT, parts.join("; ")))
        }
        SettingsFile::Untrusted(path) => {
            Some(bad_finding(SUBJECT, format!("{} has no effect", path.display())).with_remedy(
                "It has to belong to root, and other users must not be able to write it",
            ))
        }
        SettingsFile::Damaged { .. } => {
            let advice = advice::on_forbidden_background();
            Some(bad_finding(SUBJECT, advice.headline).with_remedy(advice.remedy))
        }
    }
}
