//! `muster action import`: imports actions from a sheet.

use std::{collections::BTreeSet, path::PathBuf, sync::Arc};

use muster_formats::{
    HeadingRow,
    actions::{ActionLayout, ActionValue},
};
use muster_model::{
    ids::ActionId,
    plan::{ActionAssignee, ActionEntry},
};
use muster_system::local_time;
use muster_view::{
    mapping::{
        Mapper as _, MappingView,
        actions::{ActionChoice, ActionFile, ActionTarget},
    },
    review::action_import::PlanChanges,
    use_case::DoubtKind,
};

use super::{CliOutput, Failure, PlanSession, find};
use crate::{
    answer::import::{read_sheet_file, refuse_sheet},
    json, mapping,
    out::end_sentence,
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
    /// The row with the headings, or none
    #[arg(long, value_name = "ROW", value_parser = mapping::parse_heading_row)]
    headings: Option<HeadingRow>,
    /// Meaning of the columns, from the left: title, description, question, owner, due, status, resolution, closed,
    /// cost or ignore
    #[arg(long, value_name = "NAME,…", value_delimiter = ',')]
    columns: Vec<String>,
    /// Meaning of the table's statuses, such as Waiting=open,Shipped=done; also in-progress, dropped, and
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
    /// Gives the values of `file` the meanings of `--values`.
    fn choose_values(&self, file: &mut ActionFile) -> Result<(), Failure> {
        let all = file.content.values.clone();
        for (text, word) in split_pairs(&self.values)? {
            let named = || all.iter().filter(|it| it.text.to_lowercase() == text.to_lowercase());
            let texts = all.iter().map(|it| it.text.clone());
            named().next().ok_or_else(|| unknown("value", text, texts))?;
            let meaning = ActionValue::choices().find(|it| *it == word.replace('-', " "));
            let known = ActionValue::choices().map(|it| it.replace(' ', "-"));
            let meaning = meaning.ok_or_else(|| unknown("meaning", word, known))?;
            for value in named() {
                file.choose(ActionChoice::Value(value.key(), meaning));
            }
        }
        Ok(())
    }

    /// Asks about a mapping that is only proposed, or that leaves out many rows.
    fn confirm(
        &self,
        file: &ActionFile,
        view: &MappingView<ActionChoice>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let content = &file.content;
        if !content.rival_sheets.is_empty() {
            let sheets = content.rival_sheets.join(", ");
            let headline = format!("Several sheets hold actions: {sheets}");
            return Err(Failure::decision(headline, "Import one at a time, with --sheet NAME"));
        }
        let columns = file.columns.join(",").replace(' ', "-").replace("node", "question");
        if let (Some(obstacle), true) = (&view.obstacle, file.lacks_titles()) {
            let remedy =
                format!("Nothing was changed. Write title at its place in --columns {columns}");
            return Err(Failure::decision(obstacle, remedy));
        }
        let open = view.doubts.iter().filter(|it| it.kind != DoubtKind::Note);
        let doubts = open.map(|it| end_sentence(&it.text)).collect::<Vec<_>>().join(" ");
        let question = format!("{doubts} Is the table read correctly?");
        if doubts.is_empty() || self.accept || self.dry_run || is_confirmed(&question, out)? {
            return Ok(());
        }
        let remedy = format!(
            "Nothing was changed. Confirm this with --accept, or correct it with --values and --columns {columns}"
        );
        Err(Failure::decision(doubts, remedy))
    }
}

impl PlanSession<'_> {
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
    fn read_file(
        &self,
        command: &ImportCommand,
        out: &mut CliOutput,
    ) -> Result<ActionFile, Failure> {
        let target = ActionTarget {
            workspace: Arc::clone(&self.planning.synced.workspace),
            assessment: self.planning.assessment,
            framework: Arc::clone(&self.planning.framework),
            today: local_time::local_day(self.now),
        };
        let (sheet, headings) = (command.sheet.clone(), command.headings.unwrap_or_default());
        let layout = ActionLayout { sheet, headings, ..ActionLayout::default() };
        let (bytes, data_dir) = (read_sheet_file(&command.file)?, Some(self.session.data_dir()));
        let mut file = match ActionFile::open(&command.file, bytes, layout, target, data_dir) {
            Ok(file) => file,
            Err(problem) => return Err(refuse_sheet(&[problem], out)?),
        };
        if command.yes {
            file.choose(ActionChoice::RestoreOlder);
        }
        if !command.columns.is_empty() {
            let name = |it: &String| {
                it.trim().to_lowercase().replace(['-', '_'], " ").replace("question", "node")
            };
            file.choose(ActionChoice::Columns(command.columns.iter().map(name).collect()));
        }
        if file.changes.is_ok() {
            command.choose_values(&mut file)?;
        }
        Ok(file)
    }

    pub(super) async fn import(
        &self,
        command: &ImportCommand,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let file = self.read_file(command, out)?;
        // The last line states the effect.
        let view = MappingView { effect: String::new(), ..file.view() };
        mapping::print(&view, out)?;
        if !file.problems.is_empty() {
            return Err(refuse_sheet(&file.problems, out)?);
        }
        command.confirm(&file, &view, out)?;
        let PlanChanges { entries, older, new, changed, same, duplicates, .. } = file
            .changes
            .as_ref()
            .map_err(|it| Failure::failed(it, "Nothing was changed; correct the sheet"))?;
        if !older.is_empty() {
            out.note("--yes also restores what was removed or replaced since.")?;
        }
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
