//! Encoding of cells: protection against formulas, and lists within a cell.

/// First characters that make a spreadsheet run a cell as a formula, and the protecting `'` itself.
const RISKY: [char; 12] = ['=', '+', '-', '@', '\t', '\r', '\n', '\'', '＝', '＋', '－', '＠'];

fn is_risky(text: &str) -> bool {
    text.starts_with(RISKY)
}

/// Adds a `'` before text that a spreadsheet would run as a formula. [`unguard_cell`] removes it.
pub(crate) fn guard_cell(text: &str) -> String {
    if is_risky(text) { format!("'{text}") } else { text.to_owned() }
}

/// Returns `text` for a text cell of a workbook, which is never run as a formula. A `'` is added
/// only if the import would otherwise change the beginning of the text.
pub(crate) fn workbook_text(text: &str) -> String {
    let is_kept = unguard_cell(text) == text && !text.starts_with(char::is_whitespace);
    if is_kept { text.to_owned() } else { guard_cell(text) }
}

/// Removes the `'` that [`guard_cell`] added. Other text stays unchanged.
pub(crate) fn unguard_cell(text: &str) -> &str {
    match text.strip_prefix('\'') {
        Some(rest) if is_risky(rest) => rest,
        Some(_) | None => text,
    }
}

/// Characters within a cell after which a spreadsheet with another delimiter would begin a new
/// cell.
const CELL_ENDS: [char; 4] = [';', '\t', '\r', '\n'];

/// Returns whether a cell that begins with this text would be run as a formula. Leading quotation
/// marks are ignored.
fn would_run(text: &str) -> bool {
    is_risky(text.trim_start_matches('"'))
}

/// Returns whether `text` is an entry of a list, such as “- no tape”, that can neither call a
/// function nor reach another program or file.
fn is_list_entry(text: &str) -> bool {
    let calls = text.match_indices('(').any(|(at, _)| !text.split_at(at).0.ends_with(' '));
    text.starts_with("- ") && !calls && !text.contains(['|', '!', '['])
}

/// Adds a `'` before every part of a cell that would run as a formula if the file were split at
/// semicolons, tabs or line breaks. [`unguard_inside`] removes them.
fn guard_inside(cell: &str) -> String {
    let mut out = String::with_capacity(cell.len());
    for part in cell.split_inclusive(CELL_ENDS) {
        if !out.is_empty() && would_run(part) && !is_list_entry(part) {
            out.push('\'');
        }
        out.push_str(part);
    }
    out
}

/// Removes each `'` that [`push_record`] added within a cell.
pub(crate) fn unguard_inside(cell: &str) -> String {
    let mut out = String::with_capacity(cell.len());
    for part in cell.split_inclusive(CELL_ENDS) {
        let guarded = part.strip_prefix('\'').filter(|it| !out.is_empty() && would_run(it));
        out.push_str(guarded.unwrap_or(part));
    }
    out
}

/// Appends a CSV record. Cells are quoted if necessary.
pub(crate) fn push_record<'a>(out: &mut String, cells: impl Iterator<Item = &'a str>) {
    for (index, cell) in cells.enumerate() {
        if index > 0 {
            out.push(',');
        }
        let cell = &guard_inside(cell);
        // Excel mistakes a file that begins with “ID” for another format.
        let is_misread = out.is_empty() && cell.starts_with("ID");
        let is_quoted = is_misread
            || cell.contains([',', ';', '"', '\n', '\r', '\t'])
            || cell.trim() != cell
            || (index == 0 && cell.is_empty());
        if is_quoted {
            out.push('"');
            out.push_str(&cell.replace('"', "\"\""));
            out.push('"');
        } else {
            out.push_str(cell);
        }
    }
    out.push('\n');
}

/// Joins a list into one cell, separated by ` | `. Bars and backslashes within items are escaped
/// with `\`.
pub(crate) fn join_items(items: &[String]) -> String {
    let escaped: Vec<String> =
        items.iter().map(|it| it.replace('\\', "\\\\").replace('|', "\\|")).collect();
    escaped.join(" | ")
}

/// Splits a cell that [`join_items`] joined. Empty items and surrounding spaces are removed.
pub(crate) fn split_items(cell: &str) -> Vec<String> {
    let mut items = Vec::new();
    let mut item = String::new();
    let mut chars = cell.chars();
    while let Some(char) = chars.next() {
        match char {
            '\\' => item.extend(chars.next()),
            '|' => items.push(std::mem::take(&mut item)),
            _ => item.push(char),
        }
    }
    items.push(item);
    items.retain_mut(|it| {
        it.trim().to_owned().clone_into(it);
        !it.is_empty()
    });
    items
}
