//! `muster verify`: checks a saved report, or all data of the organisation.

use std::path::Path;

use muster_core::{
    brief,
    text::{explain, i18n::tr, labels, versions},
};
use muster_model::snapshot::Workspace;
use muster_report::{IssuerCode, signed_file};
use muster_sync::replica::VerifyReport;
use serde_json::json;

use crate::{
    arguments::files,
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Check that a report is genuine; or check all data of the organisation
///
/// With FILE and --from, the command checks that the issuer's device saved exactly this file. It
/// needs no other data. Get the code from the person who saved the report, by phone or in person: a
/// forger would send their own code with the file.
///
/// Without FILE, it reads the whole log again, checks every signature and recalculates every
/// result. It lists any figure that differs from the signed one, and needs no network. If a
/// review's tier differs, it exits with 3.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A report in PDF or JSON, as Muster saved it
    #[arg(value_name = "FILE")]
    pub(crate) file: Option<std::path::PathBuf>,
    /// Issuer code of the person who saved FILE
    #[arg(long, value_name = "CODE", requires = "file")]
    pub(crate) from: Option<IssuerCode>,
    /// Show your issuer code for this device and organisation
    #[arg(long, conflicts_with_all = ["file", "from"])]
    pub(crate) my_code: bool,
}

pub(crate) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    if args.my_code {
        let code = IssuerCode::of(synced.workspace.device);
        out.lines(code.instructions())?;
        return out.json(json!({ "issuer_code": code.to_string() }));
    }
    let workspace = synced.workspace.id;
    let found = session.node().verify(workspace).await?;
    let problems = explain::describe_problems(&found);
    print_counts(&found, out)?;
    out.lines(problems.iter().map(|it| format!("wrong: {it}")))?;
    let synced = session.synced_workspace()?;
    let alarms = tampering_alarms(&synced.workspace);
    out.lines(alarms.iter().map(|it| format!("ALARM: {it}")))?;
    let differences = list_differences(&synced.workspace);
    out.lines(differences.iter().map(|it| format!("differs: {it}")))?;
    let mut warnings = explain::describe_notes(&synced.workspace);
    warnings.extend(versions::describe_unreadable(&synced.workspace));
    for warning in warnings.iter().filter(|it| !alarms.contains(it) && !problems.contains(it)) {
        out.line(format!("note: {warning}"))?;
    }
    let is_intact = problems.is_empty() && alarms.is_empty();
    let other_tiers = reviews_with_other_tier(&synced.workspace);
    let ok = is_intact && other_tiers.is_empty();
    out.json(json!({
        "ok": ok, "workspace": workspace, "report": found, "problems": problems, "alarms": alarms, "warnings": warnings,
        "differences": differences, "other_tiers": other_tiers,
    }))?;
    if !alarms.is_empty() {
        let n = labels::count(alarms.len(), "entry", "entries");
        let headline = format!("{n} from the end of collecting can't be what was sent");
        let remedy = "The answers still count as they were sent. Ask the person who ended collecting what happened";
        return Err(Failure::failed(headline, remedy));
    }
    if is_intact && !ok {
        let titles: Vec<String> = other_tiers.iter().map(|it| format!("“{it}”")).collect();
        let headline = format!(
            "The signed tier of {} isn't the calculated one: either the rules changed, or the claim is false",
            titles.join(", ")
        );
        let remedy = "A signed correction settles it: `muster review correct --reason TEXT`, then `muster review finish`";
        return Err(Failure::decision(headline, remedy));
    }
    if ok {
        let verdict = if warnings.is_empty() && differences.is_empty() {
            "All is well."
        } else {
            "The data on this device is intact."
        };
        return out.line(verdict);
    }
    let n = labels::count(problems.len(), "thing is", "things are");
    let remedy = tr!("advice-store-damaged-remedy");
    Err(Failure::failed(format!("{n} wrong"), remedy))
}

/// Checks a saved report against the issuer code that the reader gave.
pub(crate) fn check_file(
    path: &Path,
    issuer: Option<IssuerCode>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let bytes = files::read_file(path, signed_file::MAX_BYTES)?;
    let found =
        signed_file::check_report(&bytes, issuer).map_err(|err| Failure::Failed(err.advice()))?;
    let verdict = found.verdict();
    out.lines(&verdict)?;
    out.json(
        json!({ "ok": true, "author": found.issuer, "verdict": verdict, "record": found.record }),
    )
}

fn print_counts(found: &VerifyReport, out: &mut CliOutput) -> Result<(), Failure> {
    let n = labels::count(found.envelopes, "envelope", "envelopes");
    out.line(format!("{n} checked, {} of them can't be read on this device", found.sealed))?;
    out.line(format!("{} rebuilt", labels::count(found.views, "view", "views")))?;
    if found.files > 0 || found.files_missing > 0 {
        let files = labels::count(found.files, "attached file", "attached files");
        out.line(format!("{files} checked, {} not here or damaged", found.files_missing))?;
    }
    if found.signatures > 0 || found.signatures_unchecked > 0 {
        let n = labels::count(found.signatures, "signature is valid", "signatures are valid");
        let unchecked = match found.signatures_unchecked {
            0 => String::new(),
            n => format!(", {n} can't be checked here"),
        };
        out.line(format!("{n}{unchecked}"))?;
    }
    Ok(())
}

/// Lists what this version calculates differently, in each signed version of each review.
fn list_differences(workspace: &Workspace) -> Vec<String> {
    let mut lines = Vec::new();
    for review in workspace.reviews_in_order() {
        for version in workspace.earlier_versions(review) {
            let signed = workspace.signed_version(review, version).into_iter();
            let differences = signed.flat_map(|it| brief::list_differences(workspace, it));
            lines.extend(
                differences.map(|it| format!("“{}”, version {version}: {it}", review.title)),
            );
        }
        let differences = brief::list_differences(workspace, review);
        lines.extend(differences.iter().map(|it| format!("“{}”: {it}", review.title)));
    }
    lines
}

/// Returns the titles of the reviews whose current version has another tier than this version of
/// Muster calculates.
fn reviews_with_other_tier(workspace: &Workspace) -> Vec<&str> {
    let reviews = workspace.reviews_in_order().filter(|it| it.has_other_tier());
    reviews.map(|it| it.title.as_str()).collect()
}

/// Returns a warning for each lane whose entry in a reveal was tampered with. Only a modified
/// program can write such an entry.
fn tampering_alarms(workspace: &Workspace) -> Vec<String> {
    let mut out = Vec::new();
    for review in workspace.reviews.values() {
        for lane in review.lanes.values() {
            let name = labels::member_name(workspace, lane.member);
            let tampering = lane.alarm.filter(|it| it.is_tampering());
            let text = tampering.map(explain::describe_alarm);
            out.extend(text.map(|it| format!("{name} in “{}”: {it}", review.title)));
        }
    }
    out
}
