//! The facilitator's own sections, such as background, scope and limitations.

use muster_core::text::i18n::tr;
use muster_model::content::action::sections_place;

use super::{ReportFacts, columns, table};
use crate::document::{Block, CellAlign, DocumentCell, DocumentSection, Table};

pub(super) fn compose_own_sections(facts: &ReportFacts) -> Vec<DocumentSection> {
    let text = facts.brief.as_ref().and_then(|it| it.paragraphs.get(&sections_place()));
    text.map_or_default(|it| split_sections(it))
}

/// Splits `text` at its headings, which begin with `#`. Those with the fewest of these marks begin
/// a section. An empty line ends a paragraph, a dash begins an entry of a list, and a bar a row of
/// a table. All else is printed as it was typed, but for the marks of bold type.
fn split_sections(text: &str) -> Vec<DocumentSection> {
    let text = text.replace("**", "");
    let top = text.lines().filter_map(|it| Some(as_heading(it.trim())?.0)).min();
    let new = |heading: &str| DocumentSection {
        heading: heading.to_owned(),
        gauge: None,
        blocks: Vec::new(),
    };
    let mut all = Vec::new();
    let mut section = new(tr!("report-section-introduction"));
    let mut continues = false;
    for line in text.lines().map(str::trim) {
        let entry = ["- ", "* ", "• ", "•\t"].into_iter().find_map(|it| line.strip_prefix(it));
        match (as_heading(line), entry, section.blocks.last_mut()) {
            _ if line.is_empty() => {}
            // A section needs some content, so a heading that follows its own is a part of it.
            (Some((depth, title)), _, last)
                if Some(depth) == top && (last.is_some() || all.is_empty()) =>
            {
                all.push(std::mem::replace(&mut section, new(title)));
            }
            (Some((_, title)), ..) => section.blocks.push(Block::Heading(title.to_owned())),
            (None, _, Some(Block::Table(table))) if continues && line.starts_with('|') => {
                add_row(table, line);
            }
            (None, ..) if line.starts_with('|') => {
                let titles: Vec<_> =
                    split_cells(line).map(|it| (it, 1, CellAlign::Start)).collect();
                section.blocks.push(table("", columns(&titles), Vec::new()));
            }
            (None, Some(entry), Some(Block::List(entries))) => entries.push(entry.to_owned()),
            (None, Some(entry), _) => section.blocks.push(Block::List(vec![entry.to_owned()])),
            (None, None, Some(Block::Text(paragraph))) if continues => {
                paragraph.extend(["\n", line]);
            }
            (None, None, _) => section.blocks.push(Block::Text(line.to_owned())),
        }
        continues = !line.is_empty();
    }
    all.push(section);
    all
}

fn split_cells(line: &str) -> impl Iterator<Item = &str> {
    let inside = line.strip_prefix('|').unwrap_or(line);
    inside.strip_suffix('|').unwrap_or(inside).split('|').map(str::trim)
}

/// Adds `line` to `table`, unless it is the rule below the titles. A longer row adds columns.
fn add_row(table: &mut Table, line: &str) {
    if line.chars().all(|it| "|-: ".contains(it)) {
        return;
    }
    table.rows.push(split_cells(line).map(DocumentCell::new).collect());
    let width = table.rows.iter().map(Vec::len).fold(table.columns.len(), usize::max);
    table.columns.extend(columns(&vec![("", 1, CellAlign::Start); width - table.columns.len()]));
    table.rows.iter_mut().for_each(|it| it.resize(width, DocumentCell::default()));
}

/// Returns the number of marks and the title, if `line` is a heading. “#1 priority” is none.
fn as_heading(line: &str) -> Option<(usize, &str)> {
    let rest = line.trim_start_matches('#');
    let is_heading = rest.len() < line.len() && rest.starts_with(|it: char| !it.is_ascii_digit());
    is_heading.then(|| (line.len() - rest.len(), rest.trim()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_highest_headings_begin_sections_and_no_word_is_lost() {
        let text = "For the board.\n\n## Scope\nSix homes,\nby night.\n\n#1 is *Elm*.\n\
            ### Not tested\n- Fire\n- Lifts\n##Limits\nA sample.";
        let sections = split_sections(text);
        let headings: Vec<&str> = sections.iter().map(|it| it.heading.as_str()).collect();
        assert_eq!(headings, ["Introduction", "Scope", "Limits"]);
        let expected = [
            Block::Text("Six homes,\nby night.".to_owned()),
            Block::Text("#1 is *Elm*.".to_owned()),
            Block::Heading("Not tested".to_owned()),
            Block::List(vec!["Fire".to_owned(), "Lifts".to_owned()]),
        ];
        assert_eq!(sections[1].blocks, expected);
    }

    #[test]
    fn a_table_keeps_every_cell() {
        let sections =
            split_sections("| Site | Day |\n|---|--:|\n| **Elm** | 12 | by night |\n| Oak |");
        let [Block::Table(table)] = sections[0].blocks.as_slice() else { panic!("{sections:?}") };
        let rows: Vec<Vec<String>> =
            table.rows.iter().map(|row| row.iter().map(DocumentCell::text).collect()).collect();
        assert_eq!(rows, [["Elm", "12", "by night"], ["Oak", "", ""]]);
        assert_eq!(table.columns.len(), 3);
    }
}
