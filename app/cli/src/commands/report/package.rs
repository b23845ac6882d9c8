//! `muster report FILE.zip`: lists or saves the package for an auditor.

use std::{collections::BTreeMap, path::Path};

use muster_core::{
    text::{i18n::tr, labels},
    use_case::CaseError,
};
use muster_report::{
    ReportFormat, ReportKind, ReportSource,
    package::{self, EntryKey, PackageContents, PackageEntry, Privacy},
};
use serde_json::json;

use super::Args;
use crate::{
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::report_file::{self, ReportFile},
};

#[derive(Debug, clap::Args)]
pub(super) struct PackageOptions {
    /// Only list the files of a package
    #[arg(long)]
    dry_run: bool,
    /// Leave this file out of a package; can be repeated
    #[arg(long, value_name = "PATH")]
    without: Vec<String>,
    /// Include this file, although it is someone else's or may be a reply; can be repeated
    #[arg(long, value_name = "PATH")]
    with: Vec<String>,
}

impl PackageOptions {
    /// Refuses these options for a file that isn't a package.
    pub(super) fn check_unused(&self) -> Result<(), Failure> {
        if self.dry_run || !self.without.is_empty() || !self.with.is_empty() {
            return Err(Failure::usage(
                "Only a package has files to list or choose",
                "Name a file that ends in .zip",
            ));
        }
        Ok(())
    }

    fn choices(&self, entries: &[PackageEntry]) -> Result<BTreeMap<EntryKey, bool>, Failure> {
        let named =
            self.with.iter().map(|it| (it, true)).chain(self.without.iter().map(|it| (it, false)));
        named
            .map(|(path, is_wanted)| {
                let entry = entries.iter().find(|it| it.path() == path).ok_or_else(|| {
                    Failure::usage(
                        format!("The package has no file “{path}”"),
                        "Use --dry-run to list its files",
                    )
                })?;
                Ok((entry.key().clone(), is_wanted))
            })
            .collect()
    }
}

pub(super) async fn save(
    args: &Args,
    path: &Path,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if args.sites {
        return Err(Failure::usage("A package is about one site", "Leave out --sites"));
    }
    let context = session.context()?;
    let source = ReportSource {
        workspace: context.workspace(),
        review: &context.review,
        framework: &context.framework,
    };
    let options = args.options(ReportKind::Package);
    let format = ReportFormat::Pdf;
    let entries = package::list_entries(source, &options, format).map_err(CaseError::from)?;
    let choices = args.package.choices(&entries)?;
    let contents = PackageContents::new(&entries, &choices, &context.synced);
    for entry in entries.iter().filter(|it| !choices.contains_key(it.key())) {
        let reason = match entry.attachment().and_then(|it| it.privacy) {
            Some(Privacy::MayBeReply) => "it may be a person's reply",
            Some(Privacy::OfOtherPerson) => {
                "someone else attached it, for those who run the review"
            }
            None => continue,
        };
        out.note(format!(
            "{} is left out, because {reason}. Use --with to include it.",
            entry.path()
        ))?;
    }
    if args.package.dry_run {
        return list_files(&entries, &contents, out);
    }
    let file =
        ReportFile { path, format, options, package: Some(contents), overwrite: args.force.into() };
    report_file::save(file, session, out).await
}

fn list_files(
    entries: &[PackageEntry],
    contents: &PackageContents,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    // A table would cut the paths, which the options need in full.
    for entry in entries {
        let state = if contents.included.contains(entry) {
            ""
        } else if contents.missing.contains(entry) {
            "not on this computer yet"
        } else {
            "left out"
        };
        let origin = entry.attachment().map(|it| labels::describe_evidence(&it.piece));
        out.line(labels::join_filled(&[entry.path(), &origin.unwrap_or_default(), state], " · "))?;
    }
    out.note(tr!("package-privacy"))?;
    let [files, missing] = [&contents.included, &contents.missing]
        .map(|all| all.iter().map(PackageEntry::path).collect::<Vec<_>>());
    out.json(json!({ "files": files, "missing": missing }))
}
