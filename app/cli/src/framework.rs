//! `muster framework`: lists, shows, checks, compares, imports and exports frameworks.
//!
//! A *pack* is a framework in Muster's own file format (YAML or JSON). A *sheet* is a framework as CSV or XLSX.

pub(super) mod diff;
mod import;

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use clap::Subcommand;
use muster_formats::{ImportError, export, sheet};
use muster_model::{
    framework::{self, Framework, Node, OpenAnswerKind},
    workspace::Workspace,
};
use muster_view::{library, review::questions_below, text::labels};

use super::{failure::Failure, files, find, json, out::CliOutput, session::CliSession};

/// Maximum size of a pack, in bytes.
const MAX_PACK: u64 = 32 << 20;
/// Maximum number of problems that are printed.
const MAX_LISTED: usize = 50;

#[derive(Debug, Subcommand)]
pub(super) enum FrameworkCommand {
    /// List the frameworks that ship with Muster and those in use
    List,
    /// Show a framework: what it is for, dimensions, tiers and their rules
    Show {
        /// Id, a suffix of it, title, hash, or a pack on disk
        id: String,
    },
    /// Check a pack or a sheet on disk, and list its problems
    Check {
        /// A pack as YAML or JSON, or a sheet as CSV or XLSX
        file: PathBuf,
    },
    /// Compare two versions: what became of each question, and which rules changed
    Diff {
        /// The earlier version: id, title, hash, or a pack on disk
        before: String,
        /// The later version
        after: String,
    },
    /// List the questions of a framework with their levels
    Questions {
        /// Id, a suffix of it, title, hash, or a pack on disk [default: the one of the review]
        id: Option<String>,
        /// Only questions in this dimension
        #[arg(long, value_name = "DIM")]
        dimension: Option<String>,
    },
    Import(import::ImportCommand),
    /// Write a framework to a file: a pack as JSON or YAML, or a sheet as CSV or XLSX that can be edited and imported
    Export {
        /// Id, a suffix of it, title or hash
        id: String,
        /// File to write; the extension sets the format: .json, .yaml, .csv or .xlsx. A double-click opens a pack
        /// in Muster if its name ends in .framework.yaml or .framework.json
        file: PathBuf,
        /// Overwrite the file if it exists
        #[arg(long)]
        force: bool,
    },
}

impl FrameworkCommand {
    /// Returns whether the command runs without opening the data directory.
    pub(super) fn needs_no_workspace(&self) -> bool {
        matches!(self, Self::Check { .. })
    }

    pub(super) fn run(
        self,
        session: Option<&CliSession>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let synced = session.and_then(|it| it.synced_workspace().ok());
        let workspace = synced.as_ref().map(|it| it.workspace.as_ref());
        match self {
            Self::List => list_frameworks(session, workspace, out),
            Self::Show { id } => {
                let framework = find_framework(session, &id)?;
                show_framework(&framework, out)
            }
            Self::Diff { before, after } => diff::print_difference(
                &*find_framework(session, &before)?,
                &*find_framework(session, &after)?,
                out,
            ),
            Self::Check { file } => check_file(&file, out),
            Self::Import(import) => match session {
                Some(session) => import.run(session, out),
                None => Err(Failure::failed("There is no data directory", "Add --data-dir DIR")),
            },
            Self::Questions { id, dimension } => {
                let framework = match (&id, session) {
                    (Some(id), _) => find_framework(session, id)?,
                    (None, Some(session)) => session.context()?.framework,
                    (None, None) => {
                        return Err(Failure::usage(
                            "Which framework?",
                            "See `muster framework list`",
                        ));
                    }
                };
                print_questions(&framework, dimension.as_deref(), out)
            }
            Self::Export { id, file, force } => {
                let framework = find_framework(session, &id)?;
                files::write_file(&file, &write_framework(&framework, &file)?, force.into())?;
                out.line(format!("{} is in {}", title(&framework), file.display()))?;
                out.json(json::FrameworkExported {
                    framework: framework.hash(),
                    file: file.display().to_string(),
                })
            }
        }
    }
}

/// Returns the frameworks that ship with Muster, are imported or are in use, the default first.
pub(super) fn known_frameworks(session: Option<&CliSession>) -> Vec<Arc<Framework>> {
    let mut all = framework::shipped_frameworks();
    let imported = session
        .map(|it| library::read_library(&it.library_folders()).frameworks)
        .unwrap_or_default();
    let synced = session.and_then(|it| it.synced_workspace().ok());
    let used = synced.iter().flat_map(|it| it.workspace.frameworks.values().cloned());
    for framework in imported.into_iter().chain(used) {
        if all.iter().all(|it| it.hash() != framework.hash()) {
            all.push(framework);
        }
    }
    all
}

/// Returns the frameworks, imported or in use, whose id or full name is `wanted`, or whose hash begins with it. Files
/// of other frameworks aren't read.
fn find_exact(session: Option<&CliSession>, wanted: &str) -> Vec<Arc<Framework>> {
    let mut all: Vec<Arc<Framework>> = Vec::new();
    let imported = session.map(|it| library::read_named(&it.library_folders(), wanted).frameworks);
    let synced = session.and_then(|it| it.synced_workspace().ok());
    let used = synced.iter().flat_map(|it| it.workspace.frameworks.values().cloned());
    let has_hash = |it: &Framework| wanted.len() >= 8 && it.hash().to_string().starts_with(wanted);
    for it in imported.into_iter().flatten().chain(used) {
        let fits =
            it.pack().id.as_str() == wanted || has_hash(&it) || find::full_name(&it) == wanted;
        if fits && all.iter().all(|known| known.hash() != it.hash()) {
            all.push(it);
        }
    }
    all
}

/// Finds the framework `wanted`. The first of these that fits is returned:
///
/// 1. the file with this path;
/// 2. the shipped framework with this id;
/// 3. an imported or used framework with this id, full name or hash;
/// 4. any known framework that [`find::framework`] finds, such as by its title.
pub(super) fn find_framework(
    session: Option<&CliSession>,
    wanted: &str,
) -> Result<Arc<Framework>, Failure> {
    let path = Path::new(wanted);
    if !path.is_file() {
        // A bare id means the shipped framework. Another framework with the same id has to be named with its hash.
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
            Failure::failed(first, "`muster framework import FILE --preview` shows how it is read")
        })?;
        return Ok(Arc::new(found));
    }
    Framework::parse(&bytes, &path.display().to_string()).map(Arc::new).map_err(|problems| {
        let first = problems.first().map_or_else(String::new, |it| format!(": {it}"));
        let headline = format!("{} is not a framework pack{first}", path.display());
        Failure::failed(headline, "`muster framework check FILE` lists all problems")
    })
}

/// Converts `framework` to the format that the extension of `file` names.
fn write_framework(framework: &Framework, file: &Path) -> Result<Vec<u8>, Failure> {
    let extension = file.extension().and_then(|it| it.to_str()).unwrap_or_default();
    match extension.to_ascii_lowercase().as_str() {
        "json" => Ok(export::export_json(framework)),
        "yaml" | "yml" => Ok(export::export_yaml(framework)),
        "csv" => Ok(export::export_csv(framework)),
        "xlsx" => export::export_xlsx(framework).map_err(|err| {
            Failure::failed(labels::capitalize(&err.to_string()), "Write it as .csv or .yaml")
        }),
        _ => Err(Failure::usage(
            format!("{} has no extension of a known format", file.display()),
            "Use .json or .yaml for a pack, .csv or .xlsx for a sheet",
        )),
    }
}

/// Returns a remark if two frameworks with the same id and version differ in content, and suggests another version.
pub(super) fn same_version_note(before: &Framework, after: &Framework) -> Option<String> {
    let (old_pack, new_pack) = (before.pack(), after.pack());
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

fn title(framework: &Framework) -> String {
    framework.pack().in_english(&framework.pack().title).to_owned()
}

pub(super) fn framework_json(framework: &Framework) -> json::FrameworkSummary<'_> {
    json::FrameworkSummary {
        about: about_json(framework),
        dimensions: framework.dimensions().len(),
    }
}

fn about_json(framework: &Framework) -> json::AboutFramework<'_> {
    let pack = framework.pack();
    json::AboutFramework {
        id: &pack.id,
        version: &pack.version,
        hash: framework.hash(),
        title: title(framework),
        licence: &pack.licence,
        copyright: &pack.copyright,
        publisher: &pack.publisher,
        source: &pack.source,
        languages: &pack.languages,
        questions: framework.questions().len(),
    }
}

fn list_frameworks(
    session: Option<&CliSession>,
    workspace: Option<&Workspace>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let mut rows =
        vec![["id", "version", "title", "questions", "licence", ""].map(str::to_owned).into()];
    let mut frameworks = Vec::new();
    let all = known_frameworks(session);
    for framework in &all {
        let in_use = workspace.is_some_and(|it| it.frameworks.contains_key(&framework.hash()));
        let is_shipped =
            framework::shipped_frameworks().iter().any(|it| it.hash() == framework.hash());
        let pack = framework.pack();
        let shares_id = all.iter().filter(|it| it.pack().id == pack.id).count() > 1;
        rows.push(vec![
            // The id alone means the shipped framework.
            if shares_id && !is_shipped { find::full_name(framework) } else { pack.id.to_string() },
            pack.version.clone(),
            title(framework),
            framework.questions().len().to_string(),
            pack.licence.clone(),
            match (in_use, is_shipped) {
                (true, _) => "in use",
                (false, true) => "",
                (false, false) => "imported",
            }
            .to_owned(),
        ]);
        frameworks.push(json::ListedFramework { framework: framework_json(framework), in_use });
    }
    out.table(&rows)?;
    for problem in
        session.map(|it| library::read_library(&it.library_folders()).problems).unwrap_or_default()
    {
        out.note(format!("Left out: {problem}"))?;
    }
    out.json(json::FrameworkList { frameworks })
}

fn show_framework(framework: &Framework, out: &mut CliOutput) -> Result<(), Failure> {
    let pack = framework.pack();
    out.line(format!("{}  ({} {})", title(framework), pack.id, pack.version))?;
    for (label, text) in [
        ("Publisher", &pack.publisher),
        ("Licence", &pack.licence),
        ("Copyright", &pack.copyright),
        ("Source", &pack.source),
    ] {
        if !text.is_empty() {
            out.line(format!("{label}: {text}"))?;
        }
    }
    let purpose = pack.in_english(&pack.purpose);
    if !purpose.is_empty() {
        out.line(format!("\n{purpose}"))?;
    }
    out.line("\nDimensions:")?;
    let mut dimensions = Vec::new();
    for dimension in framework.dimensions() {
        let n = questions_below(dimension).len();
        let title = framework.localized(&dimension.text);
        out.line(format!("  {title} ({})", labels::count(n, "question", "questions")))?;
        dimensions.push(json::FrameworkDimension { id: &dimension.id, title, questions: n });
    }
    let mut tiers = Vec::new();
    if let Some(ladder) = pack.ladders.iter().find(|it| it.at == framework::RulePlace::Root) {
        out.line("\nTiers, lowest first:")?;
        for rung in &ladder.rungs {
            let (name, text) = (pack.in_english(&rung.name), pack.in_english(&rung.text));
            let separator = if text.is_empty() { "" } else { ": " };
            out.line(format!("  {name}{separator}{text}"))?;
            tiers.push(json::FrameworkTier { id: &rung.id, name, require: &rung.require });
        }
    }
    out.line(format!("\nHash: {}", framework.hash()))?;
    out.json(json::FrameworkDetails { about: about_json(framework), dimensions, tiers })
}

fn check_file(file: &Path, out: &mut CliOutput) -> Result<(), Failure> {
    let (bytes, path) = (files::read_file(file, MAX_PACK)?, file.display().to_string());
    let (kind, found) = if is_sheet(file) {
        ("sheet", import_sheet(&path, &bytes))
    } else {
        let parsed = Framework::parse(&bytes, &path);
        ("pack", parsed.map_err(|it| it.iter().map(ToString::to_string).collect()))
    };
    match found {
        Ok(framework) => {
            let n = labels::count(framework.questions().len(), "question", "questions");
            out.line(format!("{} is a good {kind}: {}, {n}", file.display(), title(&framework)))?;
            out.json(json::FrameworkChecked {
                ok: true,
                problems: &[],
                framework: Some(framework_json(&framework)),
            })
        }
        Err(problems) => {
            print_problems(&problems, out)?;
            let n = labels::count(problems.len(), "problem", "problems");
            Err(Failure::failed(
                format!("{} has {n}", file.display()),
                format!("Correct the {kind}, then check again"),
            ))
        }
    }
}

/// Prints the problems of a file, the first [`MAX_LISTED`] of them as text.
fn print_problems(problems: &[String], out: &mut CliOutput) -> Result<(), Failure> {
    for problem in problems.iter().take(MAX_LISTED) {
        out.line(problem)?;
    }
    let more = problems.len().saturating_sub(MAX_LISTED);
    if more > 0 {
        out.line(format!("and {more} more"))?;
    }
    out.json(json::FrameworkChecked { ok: false, problems, framework: None })
}

fn is_sheet(file: &Path) -> bool {
    let extension = file.extension().and_then(|it| it.to_str()).unwrap_or_default();
    ["csv", "tsv", "xlsx", "xlsm", "xls", "ods"].iter().any(|it| extension.eq_ignore_ascii_case(it))
}

/// Reads a sheet as `muster framework import` does.
fn import_sheet(path: &str, bytes: &[u8]) -> Result<Framework, Vec<String>> {
    let found = muster_formats::import_framework(
        &muster_formats::SourceFile { path, bytes },
        &muster_formats::ImportOptions::default(),
    );
    let to_texts = |err: ImportError| err.problems().into_iter().map(ToString::to_string).collect();
    found.map(|it| it.framework).map_err(to_texts)
}

fn print_questions(
    framework: &Framework,
    dimension: Option<&str>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let only = dimension.map(|it| find::dimension(framework, it)).transpose()?;
    let mut questions = Vec::new();
    for dimension in framework.dimensions() {
        if only.is_some_and(|it| it.id != dimension.id) {
            continue;
        }
        out.line(framework.localized(&dimension.text))?;
        for question in questions_below(dimension) {
            let answer_format = match framework.scale_of(question) {
                Some(_) => String::new(),
                None => format!("  (open question: {})", answer_format(framework, question)),
            };
            out.line(format!(
                "  {}  {}{answer_format}",
                labels::short_name(question),
                framework.localized(&question.text)
            ))?;
            questions.push(question_json(framework, dimension, question));
        }
    }
    for scale in framework.pack().scales.values() {
        out.line(format!("\nLevels: {}", sheet::levels_in_words(framework, scale)))?;
    }
    out.note("`muster answer QUESTION` shows what each level of a question means.")?;
    out.json(json::QuestionList { framework: framework_json(framework), questions })
}

/// Describes the values that a question accepts.
fn answer_format(framework: &Framework, question: &Node) -> &'static str {
    match &question.answer {
        _ if framework.scale_of(question).is_some() => "level",
        Some(kind @ (OpenAnswerKind::Percent | OpenAnswerKind::Number)) => {
            sheet::number_in_words(kind)
        }
        Some(OpenAnswerKind::Text) | None => "text",
    }
}

fn question_json<'a>(
    framework: &'a Framework,
    dimension: &'a Node,
    question: &'a Node,
) -> json::FrameworkQuestion<'a> {
    let scale = framework.scale_of(question);
    let levels: Vec<_> = scale
        .into_iter()
        .flat_map(|scale| scale.options.iter().map(|it| (scale.level_number(&it.id), it)))
        .map(|(number, it)| {
            let anchor = question.anchors.get(&it.id).map(|it| framework.pack().in_english(it));
            let label = framework.pack().in_english(&it.label);
            json::QuestionLevel {
                level: number,
                id: &it.id,
                label,
                value: it.value.as_ref(),
                anchor,
            }
        })
        .collect();
    json::FrameworkQuestion {
        id: &question.id,
        reference: &question.reference,
        text: framework.localized(&question.text),
        guidance: framework.pack().in_english(&question.guidance),
        dimension: &dimension.id,
        answer_format: answer_format(framework, question),
        levels,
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
