//! `muster action import`: imports actions from a sheet.

use std::{collections::BTreeSet, path::PathBuf};

use muster_model::{
    ids::ActionId,
    plan::{ActionAssignee, ActionEntry},
};
use muster_system::local_time;
use muster_view::{
    review::{
        action_file::{ActionFile, choice_label},
        action_import::{OlderValues, PlanChanges, TargetPlan},
    },
    text::labels,
};

use super::{CliOutput, Failure, PlanSession, find};
use crate::{
    answer::import::{read_sheet_file, refuse_sheet},
    json,
    review::import::{is_confirmed, split_pairs, unknown},
};

/// Options of an import of actions.
#[derive(Debug, clap::Args)]
pub(crate) struct ImportCommand {
    /// The sheet, or - for standard input
    #[arg(value_name = "FILE|-")]
    file: PathBuf,
    /// Only print what would change
    #[arg(long)]
    dry_run: bool,
    /// The sheet of a workbook that holds the actions
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Meaning of the columns, from the left: title, description, owner, due, status, resolution, closed, effort, impact or ignore
    #[arg(long, value_name = "NAME,…", value_delimiter = ',')]
    columns: Vec<String>,
    /// Meaning of the table's values, such as Waiting=open,P1=high; also in-progress, done, dropped, low, medium, and
    /// skip, which keeps the words in the description
    #[arg(long, value_name = "VALUE=MEANING,…")]
    values: Vec<String>,
    /// Accept the columns and values that Muster proposes
    #[arg(long)]
    accept: bool,
    /// Also restore actions and values that were removed or replaced since; otherwise they are only listed
    #[arg(long)]
    yes: bool,
}

impl ImportCommand {
    /// Gives the values of `file` the meanings of `--values`, in each column that has them.
    fn choose_values(&self, file: &mut ActionFile) -> Result<(), Failure> {
        let all = &file.content.values;
        for (text, word) in split_pairs(&self.values)? {
            let named = || all.iter().filter(|it| it.text.to_lowercase() == text.to_lowercase());
            let texts = all.iter().map(|it| it.text.clone());
            let first = named().next().ok_or_else(|| unknown("value", text, texts))?;
            let meaning = word.replace('-', " ");
            let fitting = named().filter(|it| it.choices().any(|choice| choice == meaning));
            let chosen: Vec<_> = fitting.map(|it| (it.key(), meaning.clone())).collect();
            if chosen.is_empty() {
                return Err(unknown(
                    "meaning",
                    word,
                    first.choices().map(|it| it.replace(' ', "-")),
                ));
            }
            file.layout.values.extend(chosen);
        }
        Ok(())
    }

    /// Asks about a mapping that is only proposed, or that leaves out many rows.
    fn confirm(&self, file: &ActionFile, out: &mut CliOutput) -> Result<(), Failure> {
        let content = &file.content;
        if !content.rival_sheets.is_empty() {
            let sheets = content.rival_sheets.join(", ");
            let headline = format!("Several sheets hold actions: {sheets}");
            return Err(Failure::decision(headline, "Import one at a time, with --sheet NAME"));
        }
        let is_named = file.headings.is_empty() || file.is_remembered || !self.columns.is_empty();
        let doubts = [
            ("the columns", !is_named),
            ("the values marked “proposed”", content.values.iter().any(|it| !it.is_certain)),
            ("the rows that are left out", content.leaves_out_much()),
        ];
        let doubts: Vec<&str> = doubts.into_iter().filter(|it| it.1).map(|it| it.0).collect();
        let question = format!("Is the table read correctly? Check {}", doubts.join(", "));
        if doubts.is_empty() || self.accept || self.dry_run || is_confirmed(&question, out)? {
            return Ok(());
        }
        let columns = match file.layout.columns.join(",").replace(' ', "-") {
            names if names.is_empty() => names,
            names => format!(" and --columns {names}"),
        };
        let remedy = format!(
            "Nothing was changed. Confirm this with --accept, or correct it with --values{columns}"
        );
        Err(Failure::decision(question, remedy))
    }
}

/// Prints the sheet, the columns and values of another tool's table, and everything that is left out.
fn print_mapping(file: &ActionFile, out: &mut CliOutput) -> Result<(), Failure> {
    if let Some(sheet) = file.sheet() {
        out.line(format!("Sheet: {sheet}"))?;
    }
    let columns = file.headings.iter().zip(&file.layout.columns);
    let columns = columns.map(|(heading, name)| vec![heading.clone(), format!("= {name}")]);
    out.table(&columns.collect::<Vec<_>>())?;
    let values = file.content.values.iter().map(|it| {
        vec![
            labels::action_field(it.field).to_owned(),
            format!("“{}” ({}×)", it.text, it.count),
            format!("= {}", choice_label(it.choice)),
            if it.is_certain { "" } else { "proposed" }.to_owned(),
        ]
    });
    out.table(&values.collect::<Vec<_>>())?;
    file.omissions().iter().try_for_each(|it| out.note(it))
}

impl PlanSession<'_> {
    fn target(&self) -> TargetPlan<'_> {
        let planning = self.planning;
        TargetPlan {
            workspace: planning.workspace(),
            assessment: planning.assessment,
            framework: &planning.framework,
        }
    }

    /// Suggests members whose names are similar to those of unknown owners.
    fn note_similar_members(
        &self,
        names: &BTreeSet<String>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        for name in names {
            if !find::members_like(self.planning.workspace(), name).is_empty() {
                out.note(format!("Owner: {}", self.describe_non_member(name)))?;
            }
        }
        Ok(())
    }

    /// Reads the actions of a file with the mapping of the options.
    fn read_file(&self, command: &ImportCommand) -> Result<ActionFile, Failure> {
        let (bytes, today) = (read_sheet_file(&command.file)?, local_time::local_day(self.now));
        let mut file = ActionFile::new(bytes, command.sheet.clone(), Some(self.session.data_dir()));
        if command.yes {
            file.older = OlderValues::Restore;
        }
        if !command.columns.is_empty() {
            file.layout.columns.clone_from(&command.columns);
        }
        file.read(self.target(), today);
        if !command.values.is_empty() && file.problems.is_empty() {
            command.choose_values(&mut file)?;
            file.read(self.target(), today);
        }
        Ok(file)
    }

    pub(super) async fn import(
        &self,
        command: &ImportCommand,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let file = self.read_file(command)?;
        print_mapping(&file, out)?;
        if !file.problems.is_empty() {
            return Err(refuse_sheet(&file.problems, out)?);
        }
        command.confirm(&file, out)?;
        let PlanChanges { entries, lines, older, new, changed, same, duplicates } = file
            .changes
            .as_ref()
            .map_err(|it| Failure::failed(it, "Nothing was changed; correct the sheet"))?;
        lines.iter().try_for_each(|it| out.line(format!("  {it}")))?;
        older.iter().try_for_each(|it| out.line(format!("  {it} (--yes changes it)")))?;
        let non_members = unknown_owners(entries);
        let mut saved = Vec::new();
        if !command.dry_run {
            saved = self.commit(entries.clone()).await?;
            file.remember();
        }
        let prefix = if command.dry_run { "It would bring " } else { "" };
        let already_there = match duplicates {
            0 => String::new(),
            n => format!(", {n} already there"),
        };
        out.line(format!("{prefix}{new} new, {changed} changed, {same} the same{already_there}"))?;
        self.note_similar_members(&non_members, out)?;
        out.json(json::ActionsImported {
            new: *new,
            changed: *changed,
            same: *same,
            duplicates: *duplicates,
            saved: &saved,
        })
    }
}

/// Returns the names of owners who aren't members.
fn unknown_owners(entries: &[(ActionId, ActionEntry)]) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for (_, entry) in entries {
        if let ActionEntry::Owner(Some(ActionAssignee::Named(name))) = entry {
            names.insert(name.clone());
        }
    }
    names
}
