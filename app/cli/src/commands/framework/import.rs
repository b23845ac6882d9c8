//! `muster framework import`.

use std::path::PathBuf;

use muster_core::{
    import::table_import::{TableContext, TableUse},
    setup::{framework::FrameworkView, library},
    text::{i18n::tr, labels},
};
use muster_formats::{
    FrameworkWithWording, ImportOptions, ImportedCrosswalk, ImportedFramework, SourceFile,
    SourceFormat,
};
use muster_model::series::crosswalk::is_framework;
use muster_scoring::framework::{Framework, shipped_framework};
use serde_json::json;

use crate::{
    arguments::{files, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::{
        answer::table::{self, TableArguments},
        framework::{find_exact, find_framework, known_frameworks, refuse_file, title},
    },
};

/// Import a framework from another format
///
/// Muster reads a list of questions (CSV, XLSX, XLS, ODS), a pack, an OSCAL catalog, a NIST CPRT
/// export, or a library of CISO Assistant. From a completed table it takes only the questions;
/// `muster review import` also takes the ratings.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// The file to read
    file: PathBuf,
    /// Convert the file and print the result, but import nothing
    #[arg(long)]
    dry_run: bool,

    /// Import a list as proposed, although Muster isn't sure of it
    #[arg(long)]
    yes: bool,
    /// Add the texts of the source to the questions with the same identifiers in this framework
    #[arg(long, value_name = "ID")]
    onto: Option<String>,
    #[command(flatten)]
    table: TableArguments,
}

pub(super) fn run(args: &Args, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    if args.file.is_dir() {
        let headline = tr!("frameworks-is-folder", name = args.file.display().to_string());
        return Err(Failure::failed(headline, tr!("frameworks-is-folder-remedy")));
    }
    let limit = u64::try_from(muster_formats::MAX_BYTES).unwrap_or(u64::MAX);
    let bytes = files::read_file(&args.file, limit)?;
    let name = args.file.file_name().unwrap_or_default().to_string_lossy();
    let file = &SourceFile { path: &name, bytes: &bytes };

    if let Some(found) =
        muster_formats::read_crosswalks(file).map_err(|err| refuse_file(&err.problems(), out))?
    {
        return args.import_crosswalks(session, &found, out);
    }
    let found = if muster_formats::is_table(file) {
        args.read_list(file, out)?
    } else {
        muster_formats::import_framework(file, &ImportOptions::default())
            .map_err(|err| refuse_file(&err.problems(), out))?
    };
    args.keep(session, &found, out)
}

impl Args {
    /// Shows how a list is read, and returns its framework unless the user has something to decide.
    fn read_list(
        &self,
        file: &SourceFile<'_>,
        out: &mut CliOutput,
    ) -> Result<ImportedFramework, Failure> {
        let mut import = table::open(file, [], TableContext::default(), TableUse::Questions)?;
        self.table.apply(&mut import)?;
        table::show(&import, &[TableUse::Questions], out)?;
        let is_settled = self.yes || self.dry_run || import.doubts().is_empty();
        match import.own {
            Some(Ok(own)) if is_settled => Ok(own.imported.clone()),
            _ => Err(Failure::decision(
                "Is the table read correctly?",
                "Nothing was saved. Confirm this with --yes, or correct it with --map",
            )),
        }
    }

    fn keep(
        &self,
        session: &CliSession,
        found: &ImportedFramework,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        print_import(found, out)?;
        let with_wording =
            self.onto.as_deref().map(|id| add_wording(session, id, found)).transpose()?;
        if let Some(it) = &with_wording {
            let n = labels::count(it.matched, "node", "nodes");
            out.line(format!("Beside {}: words for {n}", title(&it.framework)))?;
            let rest = labels::count(it.questions_without_text.len(), "question", "questions");
            out.line(format!(
                "Without words: {rest}; unused in the source: {}",
                it.unmatched_text_ids.len()
            ))?;
        }
        let framework: &Framework =
            with_wording.as_ref().map_or(&found.framework, |it| &it.framework);
        let saved_path = if self.dry_run {
            out.note("Nothing was saved.")?;
            None
        } else {
            Some(save_framework(session, framework, out)?)
        };
        out.json(json!({
            "framework": FrameworkView::new(framework),
            "read_as": found.format,
            "counts": found.counts,
            "skipped": found.skipped,
            "saved_to": saved_path.map(|it| it.display().to_string()),
        }))
    }

    /// Saves the crosswalks of a file.
    fn import_crosswalks(
        &self,
        session: &CliSession,
        found: &[ImportedCrosswalk],
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let known = known_frameworks(session);
        let folder = session.import_folder()?;
        let mut crosswalks = Vec::new();
        for ImportedCrosswalk { crosswalk, skipped } in found {
            let [from, to] = crosswalk.names();
            let n = crosswalk.rows.len();
            let relations = labels::count(n, "relation", "relations");
            out.line(format!("Crosswalk from {from} to {to}: {relations}"))?;
            skipped.iter().try_for_each(|it| out.line(format!("  Note: {it}")))?;
            for name in [from, to] {
                if !known.iter().any(|it| is_framework(name, it)) {
                    out.note(format!("There is no framework {name} on this device yet."))?;
                }
            }
            crosswalks.push(json!({ "from": crosswalk.from, "to": crosswalk.to, "relations": n }));
            if !self.dry_run {
                let path = library::save_crosswalk(&folder, crosswalk);
                path.map_err(|err| Failure::file("written", &folder, &err))?;
            }
        }
        if self.dry_run {
            out.note("Nothing was saved.")?;
        } else {
            out.line("Kept on this device")?;
        }
        out.json(json!({ "crosswalks": crosswalks }))
    }
}

/// Saves `framework` on this device, prints the next steps, and returns the path of its file.
fn save_framework(
    session: &CliSession,
    framework: &Framework,
    out: &mut CliOutput,
) -> Result<PathBuf, Failure> {
    let id = &framework.pack().id;
    let mut known = find_exact(session, id.as_str());
    known.extend(shipped_framework(id.as_str()));
    let folder = session.import_folder()?;
    let path = library::save_framework(&folder, framework);
    let path = path.map_err(|err| Failure::file("written", &folder, &err))?;
    out.line(format!("Kept on this device as {id} {}", framework.pack().version))?;
    out.lines(known.iter().find_map(|it| same_version_note(it, framework)))?;
    // The id alone would be ambiguous once another version is imported.
    let name = find::full_name(framework);
    out.note(format!("`muster review open --framework {name}` uses it."))?;
    Ok(path)
}

/// Adds the texts of an import to the framework `id`.
fn add_wording(
    session: &CliSession,
    id: &str,
    found: &ImportedFramework,
) -> Result<FrameworkWithWording, Failure> {
    // A shipped framework is preferred to an imported one with the same id, which may have texts of
    // an earlier import.
    let framework = shipped_framework(id).map_or_else(|| find_framework(session, id), Ok)?;
    muster_formats::attach_wording(&framework, found).map_err(|err| {
        let remedy = tr!("frameworks-worded-wrong").trim_end_matches('.');
        Failure::failed(labels::capitalize(&err.to_string()), remedy)
    })
}

/// Prints the content of an import, and everything that was left out.
fn print_import(found: &ImportedFramework, out: &mut CliOutput) -> Result<(), Failure> {
    let counts = &found.counts;
    out.line(format!(
        "{} ({}, {})",
        title(&found.framework),
        found.format,
        found.framework.pack().id
    ))?;
    let mut parts = vec![
        labels::count(counts.nodes, "node", "nodes"),
        format!("{} to assess", counts.assessable),
    ];
    let mut add_count = |n: usize, one: &str, many: &str| {
        if n > 0 {
            parts.push(labels::count(n, one, many));
        }
    };
    add_count(counts.questions, "question", "questions");
    add_count(counts.choices, "choice", "choices");
    add_count(counts.withdrawn, "withdrawn", "withdrawn");
    add_count(counts.groups, "group", "groups");
    out.line(format!("  {}", parts.join(", ")))?;
    let kinds: Vec<String> = counts.kinds.iter().map(|(kind, n)| format!("{n} × {kind}")).collect();
    if !kinds.is_empty() {
        out.line(format!("  {}", kinds.join(", ")))?;
    }
    if !found.copyright.is_empty() {
        out.line(format!("  Copyright: {}", found.copyright))?;
    }
    // The notes on a list are part of its mapping.
    if found.format != SourceFormat::List {
        found.skipped.iter().try_for_each(|it| out.line(format!("  Note: {it}")))?;
    }
    Ok(())
}

/// Returns a remark if two frameworks with the same id and version differ in content, and suggests
/// another version.
fn same_version_note(before: &Framework, after: &Framework) -> Option<String> {
    let old_pack = before.pack();
    let new_pack = after.pack();
    let has_same_version = (&old_pack.id, &old_pack.version) == (&new_pack.id, &new_pack.version)
        && before.hash() != after.hash();
    has_same_version.then(|| {
        let next = next_version(&new_pack.version);
        format!(
            "Both are labelled version {}, but their content differs. Give the new one another version, \
             such as {next}.",
            new_pack.version
        )
    })
}

/// Increases the last number of a version: `2026` becomes `2027`, and `1.9` becomes `1.10`.
fn next_version(version: &str) -> String {
    let prefix = version.trim_end_matches(|it: char| it.is_ascii_digit());
    let number = version.strip_prefix(prefix).and_then(|it| it.parse::<u64>().ok());
    match number.and_then(|it| it.checked_add(1)) {
        Some(next) => format!("{prefix}{next}"),
        None => format!("{version}-2"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_version_increases_the_last_number() {
        for (version, next) in [("1", "2"), ("2026", "2027"), ("1.9", "1.10"), ("final", "final-2")]
        {
            assert_eq!(next_version(version), next);
        }
    }
}
