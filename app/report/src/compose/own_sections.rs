//! The facilitator's own sections, such as background, scope and limitations.

use muster_core::text::i18n::tr;
use muster_model::content::action::sections_place;

use super::ReportFacts;
use crate::document::{Block, DocumentSection};

pub(super) fn compose_own_sections(facts: &ReportFacts) -> Vec<DocumentSection> {
    let text = facts.brief.as_ref().and_then(|it| it.paragraphs.get(&sections_place()));
    text.map_or_default(|it| split_sections(it))
}

/// Splits `text` at its headings, which begin with `#`. Those with the fewest of these marks begin
/// a section. An empty line ends a paragraph, and a dash begins an entry of a list. All else is
/// printed as it was typed.
fn split_sections(text: &str) -> Vec<DocumentSection> {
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
}
