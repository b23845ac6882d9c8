//! A file with actions while it is imported: its sheet, columns and values, and the sentences about them.

use std::path::Path;

use muster_formats::{
    actions::{self, ActionLayout, ActionSheet, ActionValue, IGNORED, NO_MEANING},
    answer_table::RowPlace,
    sheet::SheetProblem,
};
use muster_model::{
    plan::{ActionField, Grade},
    time::Date,
};

use super::{
    action_import::{OlderValues, PlanChanges, TargetPlan},
    mapping_memory::MappingMemory,
    table_import::describe_left_out,
};
use crate::text::{i18n::tr, labels};

/// Names that the user can give to the columns of another tool's table.
// Not translated: names of columns in files.
pub const COLUMN_NAMES: [&str; 11] = [
    "title",
    "description",
    "owner",
    "due",
    "status",
    "resolution",
    "closed",
    "cost",
    "effort",
    "impact",
    IGNORED,
];

/// Returns the label for the name of a column.
pub fn column_label(name: &str) -> &str {
    // Not translated: names of columns in files.
    match name {
        IGNORED => tr!("frameworks-column-ignore"),
        "closed" => tr!("plan-import-closed"),
        "resolution" => tr!("status-table-resolution"),
        "origin of" => tr!("plan-import-origin-of"),
        _ => ActionField::from_name(name).map_or(name, |it| labels::action_field(it)),
    }
}

/// Returns the label of one of [`ActionValue::choices`].
pub fn choice_label(choice: &str) -> &'static str {
    let status = actions::status_from_name(choice, Date::of_days(0)).map(labels::status);
    let grade = Grade::from_name(choice).map(labels::grade);
    status.or(grade).unwrap_or_else(|| tr!("plan-import-as-text"))
}

/// A file with actions whose sheet, columns and values the user can map.
#[derive(Debug)]
pub struct ActionFile {
    bytes: Vec<u8>,
    memory: MappingMemory,
    /// The user's choice. Call [`Self::read`] after a change.
    pub layout: ActionLayout,
    /// Treatment of earlier values. Call [`Self::read`] after a change.
    pub older: OlderValues,
    /// Headings of another tool's table; empty if the columns have Muster's names.
    pub headings: Vec<String>,
    /// Whether the columns were confirmed for an earlier table with these headings.
    pub is_remembered: bool,
    /// Names of the sheets that can be chosen, if there are several. The first is read unless one is chosen.
    pub sheets: Vec<String>,
    /// Content of the sheet that is read.
    pub content: ActionSheet,
    /// Problems that prevent reading it.
    pub problems: Vec<SheetProblem>,
    /// The changes, or the reason why nothing can be imported.
    pub changes: Result<PlanChanges, String>,
}

impl ActionFile {
    /// Returns whether a file is more likely to hold actions than answers.
    pub fn is_likely(bytes: &[u8]) -> bool {
        actions::has_actions(bytes)
    }

    /// Takes a file, with the remembered or the proposed mapping of `sheet`. Call [`Self::read`] next.
    pub fn new(bytes: Vec<u8>, sheet: Option<String>, data_dir: Option<&Path>) -> Self {
        let mut file = Self {
            bytes,
            memory: MappingMemory::new(data_dir),
            layout: ActionLayout::default(),
            older: OlderValues::List,
            headings: Vec::new(),
            is_remembered: false,
            sheets: Vec::new(),
            content: ActionSheet::default(),
            problems: Vec::new(),
            changes: Ok(PlanChanges::default()),
        };
        file.choose_sheet(sheet);
        file
    }

    /// Returns the name of the sheet that is read, if there is a choice.
    pub fn sheet(&self) -> Option<&String> {
        self.layout.sheet.as_ref().or(self.sheets.first())
    }

    /// Takes the remembered or the proposed mapping of `sheet`, or else of the likeliest one.
    pub fn choose_sheet(&mut self, sheet: Option<String>) {
        self.layout = ActionLayout { sheet, ..ActionLayout::default() };
        let proposal = actions::propose_layout(&self.bytes, &self.layout).unwrap_or_default();
        (self.headings, self.layout.columns) =
            proposal.columns.into_iter().map(|it| (it.0, it.1.to_owned())).unzip();
        if self.sheets.is_empty() {
            self.sheets = proposal.sheets;
        }
        let known = self.memory.read::<ActionLayout>(&actions::layout_key(&self.headings));
        self.is_remembered = known.is_some();
        if let Some(known) = known {
            self.layout = ActionLayout { sheet: self.layout.sheet.take(), ..known };
        }
    }

    /// Gives a column the name `name`, and takes that from all others.
    pub fn name_column(&mut self, column: usize, name: &str) {
        for (index, other) in self.layout.columns.iter_mut().enumerate() {
            if index == column {
                name.clone_into(other);
            } else if other == name {
                IGNORED.clone_into(other);
            }
        }
    }

    /// Compares the file with the plan.
    pub fn read(&mut self, plan: TargetPlan<'_>, today: Date) {
        (self.content, self.problems) = Default::default();
        // Not translated: the name of a column.
        if !self.headings.is_empty() && !self.layout.columns.iter().any(|it| it == "title") {
            self.changes = Err(tr!("plan-import-no-title").to_owned());
            return;
        }
        match actions::read_actions(&self.bytes, &self.layout, &|it| plan.find_owner(it), today) {
            Ok(content) => {
                if self.sheets.is_empty() {
                    self.sheets.clone_from(&content.rival_sheets);
                }
                self.changes = plan.compare(&content.rows, self.older);
                self.content = content;
            }
            Err(problems) => {
                let is_in_cells = problems.iter().any(|it| !it.column.is_empty());
                let headline =
                    if is_in_cells { tr!("plan-import-problems") } else { tr!("plan-import-none") };
                (self.changes, self.problems) = (Err(headline.to_owned()), problems);
            }
        }
    }

    /// Remembers columns and values for tables with the same headings.
    pub fn remember(&self) {
        let mut layout = self.layout.clone();
        layout.columns.resize(self.headings.len(), IGNORED.to_owned());
        // A value without a meaning is asked about again, unless the user chose that.
        let is_settled = |it: &&ActionValue| it.choice != NO_MEANING;
        let settled = self.content.values.iter().filter(is_settled);
        layout.values.extend(settled.map(|it| (it.key(), it.choice.to_owned())));
        self.memory.write(actions::layout_key(&self.headings), &layout);
    }

    /// Returns a sentence for each kind of thing that isn't read: rows, columns and sheets.
    pub fn omissions(&self) -> Vec<String> {
        let ActionSheet { untitled, heading_lines, unread_columns, unread_sheets, .. } =
            &self.content;
        let mut lines = Vec::new();
        lines.extend(self.content.is_encoding_guessed.then(|| tr!("plan-import-encoding").into()));
        let left_out =
            [(tr!("plan-import-untitled"), untitled), (tr!("tables-text"), heading_lines)];
        for (reason, rows) in left_out.into_iter().filter(|it| !it.1.is_empty()) {
            let place =
                |line: &u32| RowPlace { sheet: String::new(), line: *line, id: String::new() };
            lines.push(describe_left_out(reason, &rows.iter().map(place).collect::<Vec<_>>()));
        }
        if !unread_columns.is_empty() {
            lines.push(tr!("tables-unused-columns", columns = unread_columns.join(", ")));
        }
        let others = self.sheets.iter().filter(|it| Some(*it) != self.sheet());
        let others = others.chain(unread_sheets.iter().filter(|it| !self.sheets.contains(it)));
        let others: Vec<&str> = others.map(String::as_str).collect();
        if !others.is_empty() {
            lines.push(tr!("plan-import-other-sheets", sheets = others.join(", ")));
        }
        lines
    }

    /// Returns the numbers of new, changed and other actions, or the reason why nothing can be imported.
    pub fn summary(&self) -> String {
        self.changes.as_ref().map_or_else(Clone::clone, |it| {
            tr!(
                "plan-import-summary",
                new = it.new,
                changed = it.changed,
                same = it.same + it.duplicates
            )
        })
    }
}
