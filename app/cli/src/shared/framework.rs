//! Finds and reads frameworks. A *pack* is one in Muster's own format (YAML or JSON), a *sheet* one
//! as CSV or XLSX.

use std::{path::Path, sync::Arc};

use itertools::Itertools as _;
use muster_core::{setup::library, text::labels};
use muster_formats::{ImportError, ImportOptions, ImportProblem, SourceFile};
use muster_scoring::framework::{self, Framework};
use serde_json::json;

use crate::{
    arguments::{files, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
};

/// Maximum size of a pack, in bytes.
pub(crate) const MAX_PACK: u64 = 32 << 20;

/// Maximum number of problems that are printed.
const MAX_LISTED: usize = 50;

/// Returns the frameworks that ship with Muster, are imported or are in use, the default first.
pub(crate) fn known_frameworks(session: &CliSession) -> Vec<Arc<Framework>> {
    let imported = library::read_library(&session.library_folders()).frameworks;
    with_used(session, [framework::shipped_frameworks(), imported].concat())
}

/// Returns `frameworks` and then those that the chosen workspace uses, each once.
fn with_used(session: &CliSession, frameworks: Vec<Arc<Framework>>) -> Vec<Arc<Framework>> {
    let synced = session.synced_workspace().ok();
    let used = synced.iter().flat_map(|it| it.workspace.frameworks.values().cloned());
    frameworks.into_iter().chain(used).unique_by(|it| it.hash()).collect()
}

/// Returns the frameworks, imported or in use, whose id or full name is `wanted`, or whose hash
/// begins with it. Files of other frameworks aren't read.
pub(crate) fn find_exact(session: &CliSession, wanted: &str) -> Vec<Arc<Framework>> {
    let mut all =
        with_used(session, library::read_named(&session.library_folders(), wanted).frameworks);
    let has_hash = |it: &Framework| wanted.len() >= 8 && it.hash().to_string().starts_with(wanted);
    all.retain(|it| {
        it.pack().id.as_str() == wanted || has_hash(it) || find::full_name(it) == wanted
    });
    all
}

/// Finds the framework `wanted`. The first of these that fits is returned:
///
/// 1. the file with this path;
/// 2. the shipped framework with this id;
/// 3. an imported or used framework with this id, full name or hash;
/// 4. any known framework that [`find::framework`] finds, such as by its title.
pub(crate) fn find_framework(
    session: &CliSession,
    wanted: &str,
) -> Result<Arc<Framework>, Failure> {
    let path = Path::new(wanted);
    if !path.is_file() {
        // A bare id means the shipped framework. Another framework with the same id has to be named
        // with its hash.
        if let Some(shipped) = framework::shipped_framework(wanted) {
            return Ok(shipped);
        }
        let named = find_exact(session, wanted);
        let all = if named.is_empty() { known_frameworks(session) } else { named };
        return find::framework(all, wanted);
    }
    let bytes = files::read_file(path, MAX_PACK)?;
    if is_sheet(path) {
        let found = import_sheet(&path.display().to_string(), &bytes).map_err(|problems| {
            let first = problems.first().cloned().unwrap_or_default();
            Failure::failed(first, "`muster framework import FILE --dry-run` shows how it is read")
        })?;
        return Ok(Arc::new(found));
    }
    let file = SourceFile { path: &path.display().to_string(), bytes: &bytes };
    let found = muster_formats::import_framework(&file, &ImportOptions::default());
    found.map(|it| Arc::new(it.framework)).map_err(|err| {
        let first = err.problems().first().map_or_default(|it| format!(": {it}"));
        let headline = format!("{} can't be read as a framework{first}", path.display());
        Failure::failed(headline, "`muster framework import FILE --dry-run` lists all problems")
    })
}

pub(crate) fn title(framework: &Framework) -> String {
    framework.pack().in_english(&framework.pack().title).to_owned()
}

/// Prints the problems of a file, the first [`MAX_LISTED`] of them as text.
pub(crate) fn print_problems(problems: &[String], out: &mut CliOutput) -> Result<(), Failure> {
    out.lines(problems.iter().take(MAX_LISTED))?;
    let more = problems.len().saturating_sub(MAX_LISTED);
    if more > 0 {
        out.line(format!("and {more} more"))?;
    }
    out.json(json!({ "ok": false, "problems": problems }))
}

/// Returns the error that ends a refused import. A single problem becomes its headline; several are
/// printed first.
pub(crate) fn refuse_file(problems: &[&ImportProblem], out: &mut CliOutput) -> Failure {
    if let [it] = problems {
        let line = it.line.map_or_else(String::new, |line| format!(", line {line}"));
        return Failure::failed(
            format!("{}{line}: {}", it.path, it.what),
            labels::capitalize(&it.hint.to_string()),
        );
    }
    let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
    let headline = format!("The file has {} problems", problems.len());
    print_problems(&lines, out)
        .err()
        .unwrap_or_else(|| Failure::failed(headline, "Correct the file, then import it again"))
}

pub(crate) fn is_sheet(file: &Path) -> bool {
    let extension = file.extension().and_then(|it| it.to_str()).unwrap_or_default();
    ["csv", "tsv", "xlsx", "xlsm", "xls", "ods"].iter().any(|it| extension.eq_ignore_ascii_case(it))
}

/// Reads a sheet as `muster framework import` does.
pub(crate) fn import_sheet(path: &str, bytes: &[u8]) -> Result<Framework, Vec<String>> {
    let found =
        muster_formats::import_framework(&SourceFile { path, bytes }, &ImportOptions::default());
    let to_texts = |err: ImportError| err.problems().into_iter().map(ToString::to_string).collect();
    found.map(|it| it.framework).map_err(to_texts)
}
