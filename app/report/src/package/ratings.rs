//! The table of a package: each question with its rating, its checks and its files.

use muster_base::ids::NodeId;
use muster_core::{finding::method_label, text::i18n::tr};

use super::{EntryKey, PackageContents, PackageEntry, checks_by_question};
use crate::{
    ReportError, ReportSource,
    compose::describe_level,
    facts::gather_values,
    workbook::{WorkbookSheet, write_sheets},
};

/// Writes the workbook. A question has a row for each of its checks.
pub(super) fn write_table(
    source: ReportSource<'_>,
    contents: &PackageContents,
) -> Result<Vec<u8>, ReportError> {
    let ReportSource { workspace, review, .. } = source;
    let header = [
        tr!("reports-dimension"),
        tr!("reports-question"),
        tr!("package-rating"),
        tr!("reports-note"),
        tr!("package-check"),
        tr!("package-check-level"),
        tr!("reports-date"),
        tr!("reports-by"),
        tr!("package-check-seen"),
        tr!("package-files"),
    ];
    let mut rows = vec![header.map(str::to_owned).to_vec()];
    let checks = checks_by_question(source);
    for value in gather_values(source) {
        let level = describe_level(&value);
        let rating = [value.dimension, value.title, level, value.remark.to_owned()];
        let of_question = checks.get(&value.id).into_iter().flatten().cloned().map(|it| {
            [method_label(it.method).to_owned(), it.level, it.date.to_string(), it.by, it.seen]
        });
        let mut checks: Vec<_> = of_question.collect();
        checks.resize_with(checks.len().max(1), Default::default);
        let files = [paths_of(&contents.included, &value.id).join("\n")];
        rows.extend(checks.iter().map(|check| [&rating[..], check, &files].concat()));
    }
    let mut sheets = vec![WorkbookSheet::of_text(tr!("package-sheet-ratings"), rows)];
    if !contents.missing.is_empty() {
        let paths = contents.missing.iter().map(PackageEntry::path);
        let rows =
            [tr!("package-missing-heading")].into_iter().chain(paths).map(|it| vec![it.to_owned()]);
        sheets.push(WorkbookSheet::of_text(tr!("package-sheet-missing"), rows.collect()));
    }
    write_sheets(&format!("{} · {}", workspace.name, review.title), &sheets)
}

fn paths_of<'a>(entries: &'a [PackageEntry], question: &NodeId) -> Vec<&'a str> {
    let is_about =
        |it: &&PackageEntry| matches!(&it.key, EntryKey::Attachment(id, _) if id == question);
    entries.iter().filter(is_about).map(PackageEntry::path).collect()
}
