//! The view of a table of actions.

use std::collections::BTreeSet;

use muster_formats::actions::{self, ActionValue, IGNORED, NO_MEANING};
use muster_model::{
    plan::{ActionEntry, ActionField},
    time::Date,
};

use super::{ActionChoice, ActionFile};
use crate::{
    mapping::{
        CellReading, MappingDoubt, MappingView, Offer, Selector, SelectorState, WordGroup, one_line,
    },
    text::{explain, i18n::tr, labels},
    use_case::DoubtKind,
};

type View = MappingView<ActionChoice>;

/// Names that the user can give to the columns of any table.
// Not translated: names of columns in files.
const COLUMN_NAMES: [&str; 10] = [
    IGNORED,
    "title",
    "description",
    "node",
    "owner",
    "due",
    "status",
    "resolution",
    "closed",
    "cost",
];
/// Further names in Muster's own tables.
// Not translated: names of columns in files.
const OWN_NAMES: [&str; 3] = ["id", "origin", "origin of"];
/// Number of unknown questions that are asked about at a time. Each has a list of all questions.
const MAX_OPEN_SUBJECTS: usize = 20;

pub(super) fn describe(file: &ActionFile) -> View {
    let headings = file.table.headings.iter().enumerate();
    let columns = headings.map(|(column, heading)| column_selector(file, column, heading));
    let mut view = View::of_sheet(&file.name, &file.table, columns.collect());
    view.action = tr!("mapping-import").into();
    view.leave_out(tr!("plan-import-untitled"), &file.content.untitled);
    if !file.content.values.is_empty() {
        view.words.push(WordGroup {
            title: labels::action_field(ActionField::Status).to_owned(),
            words: file.content.values.iter().map(value_selector).collect(),
        });
    }
    add_readings(file, &mut view);
    add_doubts(file, &mut view);
    add_open_subjects(file, &mut view);
    let changes = match &file.changes {
        Ok(changes) => changes,
        Err(why) => {
            return View {
                effect: tr!("mapping-nothing").into(),
                obstacle: Some(why.clone()),
                ..view
            };
        }
    };
    let same = changes.same + changes.duplicates;
    view.set_effect(tr!(
        "plan-import-summary",
        new = changes.new,
        changed = changes.changed,
        same = same
    ));
    view.changes = changes.older.iter().chain(&changes.lines).cloned().collect();
    view.obstacle = changes.entries.is_empty().then(|| tr!("mapping-no-change").to_owned());
    if !changes.older.is_empty() {
        let offers = vec![Offer::new(tr!("mapping-restore"), ActionChoice::RestoreOlder)];
        let doubt =
            MappingDoubt::new(DoubtKind::Note, tr!("mapping-older", n = changes.older.len()));
        view.doubts.push(MappingDoubt { offers, ..doubt });
    }
    view
}

fn column_label(name: &str) -> &str {
    // Not translated: names of columns in files.
    match name {
        IGNORED => tr!("mapping-not-used"),
        "id" => tr!("frameworks-column-id"),
        "node" => tr!("frameworks-column-text"),
        "closed" => tr!("plan-import-closed"),
        "resolution" => tr!("status-table-resolution"),
        "origin of" => tr!("plan-import-origin-of"),
        _ => ActionField::from_name(name).map_or(name, |it| labels::action_field(it)),
    }
}

fn column_selector(file: &ActionFile, column: usize, heading: &str) -> Selector<ActionChoice> {
    let name = file.columns.get(column).map_or(IGNORED, String::as_str);
    let choice = |name: &str| ActionChoice::Column(column, name.to_owned());
    let names = COLUMN_NAMES
        .into_iter()
        .chain(OWN_NAMES.into_iter().filter(|it| file.is_own || *it == name));
    let options = names.map(|it| Offer::new(column_label(it), choice(it)));
    let list = Selector::new(heading, options.collect(), Some(&choice(name)));
    if name == IGNORED { Selector { state: SelectorState::Unused, ..list } } else { list }
}

fn value_selector(value: &ActionValue) -> Selector<ActionChoice> {
    let label = |meaning: &str| {
        let status = actions::status_from_name(meaning, Date::of_days(0)).map(labels::status);
        status.unwrap_or_else(|| tr!("plan-import-as-text"))
    };
    let choice = |meaning| ActionChoice::Value(value.key(), meaning);
    let options = ActionValue::choices().map(|it| Offer::new(label(it), choice(it))).collect();
    let state = match (value.is_certain, value.choice) {
        (true, NO_MEANING) => SelectorState::Unused,
        (true, _) => SelectorState::Set,
        (false, _) => SelectorState::Proposed,
    };
    Selector { state, ..Selector::new(&value.text, options, Some(&choice(value.choice))) }
}

/// Shows in each cell the question, day or status that it is read as.
fn add_readings(file: &ActionFile, view: &mut View) {
    let framework = &file.target.framework;
    let fields = [ActionField::Node, ActionField::Due, ActionField::Cost, ActionField::Status];
    for field in fields {
        let Some(column) = file.column_of(field) else { continue };
        for row in &file.content.rows {
            let value = match row.entries.iter().find(|it| it.field() == field) {
                Some(ActionEntry::Node(Some(id))) => {
                    framework.node(id).map(|it| framework.short_title(it).to_owned())
                }
                Some(ActionEntry::Due(Some(day))) => Some(labels::format_day(*day)),
                Some(ActionEntry::Status(status)) if row.has_status => {
                    Some(labels::status(*status).to_owned())
                }
                Some(_) | None => None,
            };
            if let Some(value) = value {
                view.set_reading(row.line, column, CellReading::Value(value));
            } else if row.unread.iter().any(|it| it.0 == field) {
                view.set_reading(row.line, column, CellReading::Open);
            }
        }
    }
}

fn add_doubts(file: &ActionFile, view: &mut View) {
    for problem in &file.problems {
        let column = file.columns.iter().position(|it| *it == problem.column);
        let cell = u32::try_from(problem.line).ok().zip(column);
        if let Some((line, column)) = cell {
            view.set_reading(line, column, CellReading::Open);
        }
        let text = labels::capitalize(&explain::row_problem(problem));
        view.doubts.push(MappingDoubt { cell, ..MappingDoubt::new(DoubtKind::Guess, text) });
    }
    let content = &file.content;
    if !content.rival_sheets.is_empty() {
        view.doubt_tab(&file.table);
    }
    let guess = match (file.is_proposed, content.values.iter().all(|it| it.is_certain)) {
        (true, true) if !file.lacks_titles() => Some(tr!("mapping-doubt-columns")),
        (true, false) => Some(tr!("mapping-doubt-both")),
        (false, false) => Some(tr!("mapping-doubt-words")),
        (_, true) => None,
    };
    view.doubts.extend(guess.map(|it| MappingDoubt::new(DoubtKind::Guess, it)));
    if content.leaves_out_much() {
        let (rows, total) = (content.untitled.len(), file.table.rows.len());
        let text = tr!("frameworks-doubt-left-out", rows = rows, total = total);
        view.doubts.push(MappingDoubt::new(DoubtKind::Loss, text));
    }
    if content.is_encoding_guessed {
        view.left_out.push(tr!("plan-import-encoding").to_owned());
    }
}

/// Asks for the question of the actions whose cell names none, or several.
fn add_open_subjects(file: &ActionFile, view: &mut View) {
    let (framework, mut asked) = (&file.target.framework, BTreeSet::new());
    let open = file.content.rows.iter().filter_map(|row| {
        let (_, text) = row.unread.iter().find(|it| it.0 == ActionField::Node)?;
        (!file.subjects.contains_key(text) && asked.insert(text)).then_some((row.line, text))
    });
    for (line, text) in open.take(MAX_OPEN_SUBJECTS) {
        let choice = |node| ActionChoice::Subject(text.clone(), node);
        let mut offers = vec![Offer::new(tr!("plan-import-as-text"), choice(None))];
        offers.extend(framework.questions().into_iter().map(|it| {
            Offer::new(labels::question_subject(framework, it), choice(Some(it.id.clone())))
        }));
        view.doubts.push(MappingDoubt {
            kind: DoubtKind::Guess,
            text: tr!("mapping-doubt-subject", text = one_line(text, 60)),
            offers,
            cell: file.column_of(ActionField::Node).map(|it| (line, it)),
        });
    }
}
