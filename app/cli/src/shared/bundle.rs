//! Reading a bundle, and importing its changes.

use std::path::Path;

use muster_core::{
    collect::delivery::describe_reply,
    text::{explain::describe_bundle_refusals, i18n::tr, labels, news},
    use_case::node_calls::ImportBundle,
};
use muster_sync::{
    format::bundle::{BundleCover, BundleError, BundleSource, LockKind, MAX_BUNDLE, RequestFile},
    node::command::{BundleImportMode, CommandError, ImportedBundle},
    replica::BundleSummary,
};
use muster_system::input_files;
use serde_json::json;

use crate::{
    arguments::files,
    output::{CliOutput, delivery, failure::Failure, joining},
    session::CliSession,
};

/// Opens a bundle. A file of another kind is refused after its first bytes.
pub(crate) fn open_bundle(path: &Path) -> Result<BundleSource, Failure> {
    let opened = input_files::open_file(path).and_then(BundleSource::open);
    let (source, start) = opened.map_err(|err| files::not_read(path, MAX_BUNDLE, &err))?;
    if RequestFile::is_request(&start) {
        let headline = format!("{} is a join request, not a sync file", path.display());
        return Err(Failure::usage(headline, "Open it with `muster import FILE`"));
    }
    BundleCover::check_start(&start).map_err(CommandError::from)?;
    Ok(source)
}

/// Imports a bundle, or only reads it, and prints what it brings: new workspaces, events and
/// numbers of changes.
pub(crate) async fn import_bundle(
    session: &CliSession,
    file: &Path,
    mode: BundleImportMode,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let file = open_bundle(file)?.with_progress(session.progress());
    let cover = file.cover().map_err(CommandError::from)?;
    session.node().load(cover.workspace).await?;
    let passphrase = match cover.lock_kind {
        LockKind::Passphrase => Some(files::read_passphrase("File passphrase:")?),
        LockKind::Members => None,
    };
    let before = session.node_state();
    let reply = session.carry_out(&ImportBundle { file, passphrase, mode }).await;
    if matches!(&reply, Err(Failure::Command(CommandError::Bundle(BundleError::DeviceRemoved)))) {
        out.notes(session.removal_warning())?;
    }
    let ImportedBundle { workspace, summary } = reply?;
    let node_state = session.node_state();
    let imported = node_state.workspaces.get(&workspace).map(|it| &it.workspace);
    let workspace_before =
        before.workspaces.get(&workspace).map(|it| &it.workspace).filter(|it| !it.is_provisional);
    if let Some(joined) =
        imported.filter(|joined| !joined.is_provisional && workspace_before.is_none())
    {
        out.line(joining::describe_joined(joined))?;
    }

    let events = workspace_before
        .zip(imported)
        .map(|(before, after)| news::describe_new_events(before, after));
    let events = events.unwrap_or_default();
    let prefix = imported.map_or_else(|| "The".to_owned(), |it| format!("For “{}” the", it.name));
    let verb = match mode {
        BundleImportMode::DryRun => "would bring",
        BundleImportMode::Apply => "brought",
    };
    // Events such as a removal bring keys that are sealed for the other members. This device can't
    // read those by design, so they aren't reported as unreadable.
    let unreadable = if events.is_empty() { summary.unread } else { 0 };
    out.line(format!("{prefix} file {verb} {}", describe_import(&summary, unreadable)))?;
    events.iter().try_for_each(|it| out.line(format!("  {it}")))?;
    if let Some(imported) = imported
        && let Some(note) = describe_reply(imported, &summary)
    {
        out.line(delivery::with_command(imported, &note, "reply"))?;
    }
    let refused = describe_bundle_refusals(&summary.refused);
    out.lines(refused.iter().map(|it| format!("Rejected: {it}")))?;
    if mode == BundleImportMode::DryRun {
        out.note(tr!("bundles-nothing-changed"))?;
    }
    let dry_run = mode == BundleImportMode::DryRun;
    out.json(json!({ "dry_run": dry_run, "summary": summary, "refused": refused }))
}

/// Summarises an import in one line. Answers and decisions come first. `unreadable` is the number
/// of changes that this device can't decrypt.
fn describe_import(summary: &BundleSummary, unreadable: usize) -> String {
    if summary.new == 0 && summary.new_files == 0 {
        return "nothing new".to_owned();
    }
    let changes = &summary.changes;
    let mut parts = Vec::new();
    let mut add_count = |n: usize, one: &str, many: &str| {
        if n > 0 {
            parts.push(labels::count(n, one, many));
        }
    };
    add_count(changes.answers, "answer", "answers");
    add_count(changes.people.len(), "person", "people");
    add_count(changes.reviews.len(), "review", "reviews");
    add_count(
        changes.decisions,
        "update to the discussion or plan",
        "updates to the discussion or plan",
    );
    add_count(changes.conflicts, "conflict", "conflicts");
    add_count(unreadable, "change that can't be read here", "changes that can't be read here");
    add_count(summary.new_files, "attached file", "attached files");
    let all = labels::count(summary.new, "change", "changes");
    if parts.is_empty() { all } else { format!("{} ({all})", parts.join(", ")) }
}
