//! `muster review import`.

use std::{path::PathBuf, sync::Arc};

use muster_base::time::Date;
use muster_core::import::{
    import_table::ImportTable,
    table_import::{TableImport, TableUse},
};
use muster_formats::{SourceFile, answers::sheet};
use muster_model::rights::Permission;

use crate::{
    arguments::{self, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::answer::{
        import::{read_sheet_file, refuse_sheet},
        reply_rows::RowOptions,
        table::{self, TableArguments},
    },
};

/// Import an earlier review from a workbook or CSV file made by another tool
///
/// It becomes a finished review on its date, and later reviews are compared with it. Muster shows
/// how it reads the table, and asks if it isn't sure. Actions beside the ratings go to the plan,
/// and unknown questions become a new framework.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  muster review import last-year.xlsx --date 2025-11-20")]
pub(crate) struct Args {
    /// Workbook, CSV file, or Muster's record in JSON
    file: PathBuf,
    /// Date the review took place
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_day)]
    date: Date,
    /// Title [default: the half-year of the date]
    #[arg(long)]
    title: Option<String>,
    /// Site [default: the one whose questions the table names, or a new one]
    #[arg(long, value_name = "NAME")]
    site: Option<String>,
    #[command(flatten)]
    table: TableArguments,
    #[command(flatten)]
    rows: RowOptions,
    /// Only print what would be imported
    #[arg(long)]
    dry_run: bool,
    /// Import even if rows are left out; doesn't accept proposals
    #[arg(long)]
    yes: bool,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    workspace.may(Permission::OpenReview)?;
    let named = args.site.as_deref().map(|it| find::assessment(workspace, Some(it)));
    let named = named.transpose()?.map(|it| workspace.latest_in_series(it).id);
    let preferred = named.or_else(|| Some(workspace.current_review()?.assessment));
    let frameworks = TableImport::frameworks(workspace, preferred, session.library_folders())
        .take(named.map_or(usize::MAX, |_| 1));
    let bytes = read_sheet_file(&args.file)?;
    let source = SourceFile { path: &args.file.to_string_lossy(), bytes: &bytes };
    let context = table::context(session, workspace, preferred, None).await?;
    let mut import = table::open(&source, frameworks, context, TableUse::EarlierReview)?;
    if import.file.is_own_sheet()
        && args.table == TableArguments::default()
        && let Ok((_, typos)) = sheet::read_valid_rows(&bytes, &import.framework)
        && !typos.is_empty()
        && import.reading.people.len() < 2
        && import.reading.content.answers.len() < 2
    {
        return Err(refuse_sheet(&typos, out)?);
    }
    args.table.apply(&mut import)?;
    table::show(&import, &[TableUse::EarlierReview], out)?;
    let title = args.title.as_deref().unwrap_or_default();
    if args.dry_run {
        session.prepare(&import.to_review(workspace, title, args.date))?;
        return table::end_dry_run(&import, out);
    }
    let accepted = table::confirm(&mut import, &args.rows, args.yes.into(), out)?;
    let review = import.to_review(workspace, title, args.date);
    let outcome = session.run(&ImportTable { table: Arc::new(import), review }, accepted).await?;
    out.outcome(&outcome)
}
