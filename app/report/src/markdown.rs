//! A document as Markdown. Charts are described in text.

use muster_view::text::{i18n::tr, labels};

use super::document::{
    Block, CellAlign, CellEmphasis, Document, DocumentCell, DocumentColumn, DocumentSection,
    FindingBlock, Table,
};

/// Writes `document`.
pub(super) fn write_markdown(document: &Document) -> Vec<u8> {
    let mut out = String::new();
    write_line(&mut out, &format!("# {}", escape_markdown(&document.title)));
    write_line(&mut out, "");
    write_line(&mut out, &escape_markdown(&document.subtitle));
    if !document.marking.is_empty() {
        write_line(&mut out, &format!("\n**{}**", escape_markdown(&document.marking)));
    }
    if let Some(draft) = &document.draft {
        write_line(&mut out, &format!("\n> **{}**", escape_markdown(draft)));
    }
    write_facts(&mut out, &document.facts);
    for section in &document.sections {
        write_section(&mut out, section);
    }
    write_line(&mut out, "\n---\n");
    write_line(&mut out, &escape_markdown(&document.footer));
    out.into_bytes()
}

fn write_line(out: &mut String, text: &str) {
    out.push_str(text);
    out.push('\n');
}

fn write_section(out: &mut String, it: &DocumentSection) {
    write_line(out, &format!("\n## {}", escape_markdown(&it.heading())));
    for block in &it.blocks {
        write_block(out, block);
    }
}

fn write_block(out: &mut String, it: &Block) {
    match it {
        Block::Heading(text) => write_line(out, &format!("\n### {}", escape_markdown(text))),
        Block::Text(text) => write_line(out, &format!("\n{}", escape_markdown(text))),
        Block::Note(text) => write_line(out, &format!("\n> {}", escape_markdown(text))),
        Block::List(all) => {
            write_line(out, "");
            for it in all {
                write_line(out, &format!("- {}", escape_markdown(it)));
            }
        }
        Block::Facts(all) => write_facts(out, all),
        Block::Headline(text) => write_line(out, &format!("\n**{}**", escape_markdown(text))),
        Block::Aside(text) => write_line(out, &format!("\n*{}*", escape_markdown(text))),
        Block::Findings(all) => all.iter().for_each(|it| write_finding(out, it)),
        Block::Finding(it) => {
            write_block(
                out,
                &Block::Heading(format!("{} · {}", it.title, labels::severity(it.severity))),
            );
            write_facts(out, &it.fields);
        }
        Block::Request(it) => {
            let [label, headline, text] =
                [&it.label, &it.headline, &it.text].map(|it| escape_markdown(it));
            write_line(out, format!("\n> {label}: **{headline}** {text}").trim_end());
        }
        Block::Figures(all) => {
            let facts =
                all.iter().map(|it| (it.label.clone(), format!("{}\n{}", it.value, it.caption)));
            write_facts(out, &facts.collect::<Vec<_>>());
        }
        Block::Columns(all) => {
            for it in all {
                write_line(out, &format!("\n**{}**", escape_markdown(&it.heading)));
                write_block(out, &Block::List(it.lines.clone()));
            }
        }
        Block::Table(it) => write_table(out, it),
        Block::Chart(scene) => {
            write_line(out, &format!("\n*{}*", escape_markdown(&scene.describe())));
        }
        Block::Signatures(all) => {
            for it in all {
                let date = tr!("reports-date");
                write_line(
                    out,
                    &format!("\n{}: ____________________  {date}: __________", escape_markdown(it)),
                );
            }
        }
    }
}

fn write_finding(out: &mut String, it: &FindingBlock) {
    let (severity, lead) = (labels::severity(it.severity), escape_markdown(&it.lead()));
    let line = format!("\n{severity} · **{lead}** {}", escape_markdown(&it.observation));
    write_line(out, line.trim_end());
    for line in &it.details {
        write_line(out, &format!("- {}", escape_markdown(line)));
    }
}

fn write_facts(out: &mut String, all: &[(String, String)]) {
    write_line(out, "");
    for (label, value) in all {
        let value = &value.trim_end().replace('\n', " · ");
        write_line(out, &format!("- **{}**: {}", escape_markdown(label), escape_markdown(value)));
    }
}

fn write_table(out: &mut String, table: &Table) {
    write_line(out, "");
    if !table.caption.is_empty() {
        write_line(out, &format!("**{}**\n", escape_markdown(&table.caption)));
    }
    let headers: Vec<String> = table.columns.iter().map(|it| escape_markdown(&it.title)).collect();
    write_line(out, &format!("| {} |", headers.join(" | ")));
    let rule = |it: &DocumentColumn| match it.align {
        CellAlign::Start => "---",
        CellAlign::End => "--:",
    };
    let rules: Vec<&str> = table.columns.iter().map(rule).collect();
    write_line(out, &format!("| {} |", rules.join(" | ")));
    for row in &table.rows {
        let cells: Vec<String> = row.iter().map(cell_markdown).collect();
        write_line(out, &format!("| {} |", cells.join(" | ")));
    }
}

fn cell_markdown(cell: &DocumentCell) -> String {
    let text = escape_markdown(&cell.text);
    match cell.emphasis {
        CellEmphasis::Finding(it) => format!("**{text}** ({})", labels::severity(it)),
        CellEmphasis::Strong | CellEmphasis::Alert if !text.is_empty() => format!("**{text}**"),
        CellEmphasis::Plain | CellEmphasis::Strong | CellEmphasis::Alert => text,
    }
}

/// Returns `text` on one line, with the special characters of Markdown escaped.
fn escape_markdown(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\n' | '\r' | '\t' => out.push(' '),
            it if it.is_control() => {}
            '\\' | '`' | '*' | '_' | '[' | ']' | '<' | '>' | '#' | '|' | '~' | '&' => {
                out.push('\\');
                out.push(character);
            }
            other => out.push(other),
        }
    }
    // At the beginning of a line, these characters would start a list, a rule or a picture.
    if out.starts_with(['+', '-', '=', '!']) {
        out.insert(0, '\\');
    }
    out
}
