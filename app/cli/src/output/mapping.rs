//! Prints a table that is being imported. Each column gets a line, so that a wide table fits the
//! terminal.

use itertools::Itertools as _;
use muster_core::import::mapping::{
    CellReading, MappedCell, MappingView, Selector, SelectorState, one_line,
};

use crate::output::{CliOutput, failure::Failure};

/// Number of cells that are printed of each column.
const SAMPLES: usize = 3;
/// Most names that an error lists.
const MAX_AVAILABLE: usize = 40;

/// Prints everything but the doubts and the obstacle, which decide how the command ends.
pub(crate) fn print(view: &MappingView, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(&view.subtitle)?;
    for setting in view.switch.iter().chain(&view.settings) {
        out.line(format!("{}: {}", setting.label, describe_choice(setting)))?;
    }
    let mut lines = vec![["", "heading", "read as", "first cells"].map(str::to_owned).to_vec()];
    for (column, list) in view.columns.iter().enumerate() {
        let cells = view.rows.iter().filter_map(|it| it.cells.get(column));
        let samples =
            cells.filter(|it| !it.text.is_empty()).take(SAMPLES).map(describe_cell).join(" | ");
        let heading = one_line(&list.label, 24);
        lines.push(vec![view.letter(column), heading, describe_choice(list), samples]);
    }
    out.table(&lines)?;
    for group in view.words.iter().filter(|it| !it.words.is_empty()) {
        out.line(format!("{}:", group.title))?;
        for word in &group.words {
            out.line(format!("  {} → {}", one_line(&word.label, 60), describe_choice(word)))?;
        }
    }
    for line in &view.left_out {
        if out.is_json() { out.note(line) } else { out.line(line) }?;
    }
    view.changes.iter().try_for_each(|it| out.line(format!("  {it}")))?;
    if !view.headline.is_empty() {
        out.line(format!("Result: {}", view.headline))?;
    }
    match view.effect_detail.as_str() {
        "" => out.line(&view.effect),
        detail => out.line(format!("{}. {detail}", view.effect)),
    }
}

fn describe_choice(selector: &Selector) -> String {
    let current = selector.current.and_then(|it| selector.options.get(it));
    let label = one_line(current.map_or(&selector.shown, |it| &it.label), 60);
    match selector.state {
        SelectorState::Set | SelectorState::Unused => label,
        SelectorState::Proposed => format!("{label} (proposed)"),
        SelectorState::Open => "?".to_owned(),
    }
}

fn describe_cell(cell: &MappedCell) -> String {
    let text = one_line(&cell.text, 16);
    match &cell.reading {
        CellReading::Value(value) if !value.eq_ignore_ascii_case(&text) => {
            format!("{text} [{value}]")
        }
        CellReading::Value(_) | CellReading::Text => text,
        CellReading::Open => format!("{text} [?]"),
    }
}

/// Splits `a=1,b, c=2` into pairs. A name may contain commas.
pub(crate) fn split_pairs(list: &str) -> Vec<(&str, &str)> {
    let mut pairs = Vec::new();
    let mut rest = list;
    while let Some((name, after)) = rest.split_once('=') {
        let (value, next) =
            after.split_once(',').filter(|(_, tail)| tail.contains('=')).unwrap_or((after, ""));
        pairs.push((name.trim(), value.trim()));
        rest = next;
    }
    pairs
}

pub(crate) fn unknown(
    what: &str,
    name: &str,
    available: impl IntoIterator<Item = String>,
) -> Failure {
    let available = available.into_iter().take(MAX_AVAILABLE).join(", ");
    Failure::usage(format!("There is no {what} “{name}”"), format!("Available: {available}"))
}

/// Asks a question on the terminal, if there is one. Returns whether the user agreed.
pub(crate) fn is_confirmed(question: &str, out: &mut CliOutput) -> Result<bool, Failure> {
    Ok(out.can_ask() && out.ask(format!("{question} [y/N]"))?.eq_ignore_ascii_case("y"))
}
