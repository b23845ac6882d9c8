//! A document as Markdown. Charts are described in text.

use data_encoding::BASE64;
use muster_core::{
    brief::page::{Mark, PageParagraph},
    text::{i18n::tr, labels},
};

use super::{
    document::{
        Block, CellAlign, Cover, Document, DocumentCell, DocumentColumn, DocumentSection, Table,
        badge,
    },
    page::{PrintedList, PrintedPage, PrintedRow, print_mark},
};

/// Writes `document`.
pub(super) fn write_markdown(document: &Document) -> Vec<u8> {
    let mut out = String::new();
    if let Some(cover) = &document.cover {
        write_cover(&mut out, document, cover);
        write_line(&mut out, &format!("\n## {}\n", tr!("report-section-summary")));
        write_page(&mut out, &document.page, "### ");
    } else {
        write_page(&mut out, &document.page, "# ");
    }
    for section in &document.sections {
        write_section(&mut out, section);
    }
    out.into_bytes()
}

fn write_cover(out: &mut String, document: &Document, cover: &Cover) {
    write_line(out, &format!("# {}", escape_markdown(&document.title)));
    write_paragraph(out, "", &format!("{} · {}", cover.client, cover.occasion));
    write_paragraph(out, "", &labels::join_filled(&[&cover.result, &cover.remark], " · "));
    write_facts(out, &cover.facts);
    write_line(out, &format!("\n**{}**\n", tr!("reports-contents")));
    for (number, heading) in (1..).zip(document.contents()) {
        write_line(out, &format!("{number}. {}", escape_markdown(heading)));
    }
}

/// Writes the board summary. `heading` is the markup of its headline.
fn write_page(out: &mut String, page: &PrintedPage, heading: &str) {
    write_line(out, &escape_markdown(&page.frame.head.join(" · ")));
    write_paragraph(out, "> ", &page.frame.notice);
    write_paragraph(out, heading, &page.title);
    write_paragraph(out, "", &page.summary);
    write_paragraph(out, "", &page.remark);
    if let Some(decision) = &page.decision {
        let [label, first, rest] = decision.each_ref().map(|it| escape_markdown(it));
        write_line(out, format!("\n> {label}: **{first}** {rest}").trim_end());
    }
    write_list(out, &page.scores);
    write_list(out, &page.essentials);
    write_remarks(out, &page.above_rows);
    if !page.rows.is_empty() {
        write_line(
            out,
            &format!("\n| {} | | | | {} |\n|---|---|---|---|--:|", page.open_heading, page.total),
        );
        for row in &page.rows {
            write_row(out, row);
        }
    }
    write_remarks(out, &page.below_rows);
    write_line(out, "\n---");
    write_paragraph(out, "", &page.footnote);
    write_paragraph(out, "", &page.frame.signature);
}

fn write_remarks(out: &mut String, remarks: &[PageParagraph]) {
    for it in remarks {
        let line = format!("\n**{}** {}", escape_markdown(&it.lead), escape_markdown(&it.text));
        write_line(out, line.trim_end());
    }
}

fn write_row(out: &mut String, row: &PrintedRow) {
    let severity = row.severity.map_or(row.label.as_str(), |it| labels::severity(it));
    let [due, cost] =
        [&row.due, &row.cost].map(|[value, warning]| labels::join_filled(&[value, warning], ", "));
    let [title, detail, work] =
        [&row.title, &row.text, &row.work.join("; ")].map(|it| escape_markdown(it));
    write_line(out, &format!("| {severity} | **{title}** {detail} | {work} | {due} | {cost} |"));
}

fn write_list(out: &mut String, list: &PrintedList) {
    write_paragraph(out, "### ", &list.heading);
    for (mark, text) in &list.lines {
        // The list's own dash serves as that mark.
        let mark =
            if *mark == Mark::Dash { String::new() } else { format!("{} ", print_mark(*mark).0) };
        write_line(out, &format!("- {mark}{}", escape_markdown(text)));
    }
    write_paragraph(out, "", &list.more);
}

/// Writes `text` after `markup`, unless it is empty.
fn write_paragraph(out: &mut String, markup: &str, text: &str) {
    if !text.is_empty() {
        write_line(out, &format!("\n{markup}{}", escape_markdown(text)));
    }
}

fn write_line(out: &mut String, text: &str) {
    out.push_str(text);
    out.push('\n');
}

fn write_section(out: &mut String, it: &DocumentSection) {
    write_line(out, &format!("\n## {}", escape_markdown(&it.heading)));
    for block in &it.blocks {
        write_block(out, block);
    }
}

fn write_block(out: &mut String, block: &Block) {
    match block {
        Block::Heading(text) => write_line(out, &format!("\n### {}", escape_markdown(text))),
        Block::Text(text) => write_line(out, &format!("\n{}", escape_markdown(text))),
        Block::Callout([lead, text]) => {
            write_paragraph(out, &format!("> **{}** ", escape_markdown(lead)), text);
        }
        Block::List(all) => {
            write_line(out, "");
            for it in all {
                write_line(out, &format!("- {}", escape_markdown(it)));
            }
        }
        Block::Facts(all) => write_facts(out, all),
        Block::Aside(text) => write_line(out, &format!("\n*{}*", escape_markdown(text))),
        Block::Finding(it) => {
            write_block(out, &Block::Heading(format!("{} · {}", it.title, badge(it.severity).0)));
            write_paragraph(out, "", &it.reference);
            let fields = it.fields.iter().map(|it| (it.label.clone(), it.text.clone()));
            write_facts(out, &fields.collect::<Vec<_>>());
            for photo in it.fields.iter().flat_map(|it| &it.photos) {
                let [name, data] = [escape_markdown(&photo.name), BASE64.encode(&photo.jpeg)];
                write_line(out, &format!("\n![{name}](data:image/jpeg;base64,{data})"));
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
        let cells: Vec<String> = row.iter().map(join_lines).collect();
        write_line(out, &format!("| {} |", cells.join(" | ")));
    }
}

/// A cell of Markdown has one line.
fn join_lines(cell: &DocumentCell) -> String {
    cell.lines.iter().map(|(_, text)| escape_markdown(text)).collect::<Vec<_>>().join(" · ")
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
