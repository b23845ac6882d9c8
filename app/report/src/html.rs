//! A document as one HTML file without scripts or external resources. Charts are embedded.

use std::fmt::{self, Write as _};

use data_encoding::BASE64;
use muster_model::judgement::Severity;
use muster_view::{
    colors::PAPER,
    text::{
        i18n::{self, tr},
        labels,
    },
};

use super::{
    document::{
        Block, CardAnswer, CellAlign, CellEmphasis, Document, DocumentCell, DocumentSection,
        FindingBlock, KeyFigure, QuestionCard, ScalePosition, Table, TextColumn, severity_colors,
    },
    logo::LogoKind,
};

/// Writes `document`.
pub(super) fn write_html(document: &Document) -> Vec<u8> {
    let mut out = HtmlWriter(String::new());
    let language = i18n::current_locale().code();
    out.write_markup(format_args!(
        "<!doctype html>\n<html lang=\"{language}\">\n<head>\n<meta charset=\"utf-8\">\n"
    ));
    out.0.push_str(
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; \
         img-src data:\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n",
    );
    out.text_element("title", "", &format!("{} · {}", document.title, document.subtitle));
    out.0.push_str("<style>\n");
    out.0.push_str(include_str!("../../../assets/report/report.css"));
    out.0.push_str("</style>\n</head>\n<body>\n");
    out.title_block(document);
    for section in &document.sections {
        out.section(document, section);
    }
    out.text_element("footer", "", &document.footer);
    out.0.push_str("</body>\n</html>\n");
    out.0.into_bytes()
}

/// HTML written so far.
struct HtmlWriter(String);

impl HtmlWriter {
    /// Writes an element that contains only text.
    fn text_element(&mut self, tag: &str, class: &str, text: &str) {
        let class = if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") };
        self.write_markup(format_args!("<{tag}{class}>{}</{tag}>\n", escape_html(text)));
    }

    /// Appends markup, which isn't escaped. Writing to a string can't fail.
    fn write_markup(&mut self, markup: fmt::Arguments<'_>) {
        if self.0.write_fmt(markup).is_err() {
            tracing::error!("a string could not grow");
        }
    }

    /// Appends `<tag>`. An end tag is written as `/name`.
    fn tag(&mut self, tag: &str) {
        self.write_markup(format_args!("<{tag}>\n"));
    }

    fn title_block(&mut self, document: &Document) {
        if let Some(draft) = &document.draft {
            self.text_element("div", "draft", draft);
        }
        self.tag("header");
        if let Some(logo) = &document.logo {
            let kind = match logo.kind() {
                LogoKind::Png => "png",
                LogoKind::Jpeg => "jpeg",
            };
            let data = BASE64.encode(logo.bytes());
            self.write_markup(format_args!(
                "<img alt=\"Logo\" src=\"data:image/{kind};base64,{data}\">\n"
            ));
        }
        if document.one_page {
            let [left, right] = document.page_head();
            self.text_element("p", "over mark", &right);
            self.text_element("h1", "over", &left);
            return self.tag("/header");
        }
        if !document.marking.is_empty() {
            self.text_element("p", "over mark", &document.marking);
        }
        self.text_element("p", "over", &document.workspace);
        self.text_element("h1", "", &document.title);
        self.text_element("p", "over", &document.subtitle);
        self.facts(&document.facts);
        if document.sections.len() > 1 {
            let contents = escape_html(tr!("reports-contents"));
            self.write_markup(format_args!("<nav aria-label=\"{contents}\"><ol>\n"));
            for it in &document.sections {
                let (id, title) = (it.section.id(), it.heading());
                self.write_markup(format_args!(
                    "<li><a href=\"#{id}\">{}</a></li>\n",
                    escape_html(&title)
                ));
            }
            self.0.push_str("</ol></nav>\n");
        }
        self.tag("/header");
    }

    fn section(&mut self, document: &Document, it: &DocumentSection) {
        self.write_markup(format_args!("<section id=\"{}\">\n", it.section.id()));
        if !document.one_page {
            self.text_element("h2", "", &it.heading());
        }
        for block in &it.blocks {
            self.block(block);
        }
        self.tag("/section");
    }

    fn block(&mut self, block: &Block) {
        match block {
            Block::Heading(text) => self.text_element("h3", "", text),
            Block::Text(text) => self.text_element("p", "", text),
            Block::Note(text) => self.text_element("p", "note", text),
            Block::List(all) => {
                self.tag("ul");
                for it in all {
                    self.text_element("li", "", it);
                }
                self.tag("/ul");
            }
            Block::Facts(all) => self.facts(all),
            Block::Headline(text) => self.text_element("p", "headline", text),
            Block::Aside(text) => self.text_element("p", "more", text),
            Block::Findings(all) => self.findings(all),
            Block::Finding(it) => {
                let (title, chip) = (escape_html(&it.title), severity_chip(it.severity));
                self.write_markup(format_args!(
                    "<article class=\"sheet\"><h3>{title} {chip}</h3>\n"
                ));
                self.facts(&it.fields);
                self.tag("/article");
            }
            Block::Request(it) => {
                self.0.push_str("<div class=\"request\">\n");
                self.text_element("h4", "", &it.label);
                self.text_element("p", "ask", &it.headline);
                self.text_element("p", "", &it.text);
                self.tag("/div");
            }
            Block::Figures(all) => self.figures(all),
            Block::Columns(all) => self.columns(all),
            Block::Table(table) => self.table(table),
            Block::Chart(scene) => {
                self.tag("figure");
                self.0.push_str(&scene.svg());
                self.tag("/figure");
            }
            Block::Card(card) => self.card(card),
            Block::Signatures(all) => {
                self.0.push_str("<div class=\"sign\">\n");
                for it in all {
                    self.text_element("div", "", &tr!("reports-sign-here", name = it));
                    self.text_element("div", "", tr!("reports-date"));
                }
                self.tag("/div");
            }
        }
    }

    fn facts(&mut self, all: &[(String, String)]) {
        self.tag("dl");
        for (label, value) in all {
            self.text_element("dt", "", label);
            self.text_element("dd", "", value);
        }
        self.tag("/dl");
    }

    fn findings(&mut self, all: &[FindingBlock]) {
        for it in all {
            let ([fill, ink], severity) =
                (severity_colors(it.severity), labels::severity(it.severity));
            let (lead, observation) = (escape_html(&it.lead()), escape_html(&it.observation));
            self.write_markup(format_args!(
                "<div class=\"finding\"><span style=\"background:{fill};color:{ink}\">{}</span>\n\
                 <div><p><b>{lead}</b> {observation}</p>\n",
                escape_html(severity)
            ));
            for line in &it.details {
                self.text_element("p", "more", line);
            }
            self.0.push_str("</div></div>\n");
        }
    }

    fn columns(&mut self, all: &[TextColumn]) {
        self.0.push_str("<div class=\"columns\">\n");
        for it in all {
            self.tag("div");
            self.text_element("h4", "", &it.heading);
            for line in &it.lines {
                self.text_element("p", "", line);
            }
            self.tag("/div");
        }
        self.tag("/div");
    }

    fn figures(&mut self, all: &[KeyFigure]) {
        self.0.push_str("<div class=\"columns figures\">\n");
        for it in all {
            self.tag("div");
            self.text_element("p", "more", &it.label);
            self.text_element("p", "value", &it.value);
            self.text_element("p", "", &it.caption);
            self.tag("/div");
        }
        self.tag("/div");
    }

    fn table(&mut self, table: &Table) {
        self.tag("table");
        if !table.caption.is_empty() {
            self.text_element("caption", "", &table.caption);
        }
        self.0.push_str("<thead><tr>");
        for column in &table.columns {
            let class = align_class(column.align);
            self.write_markup(format_args!(
                "<th scope=\"col\"{class}>{}</th>",
                escape_html(&column.title)
            ));
        }
        self.0.push_str("</tr></thead>\n<tbody>\n");
        for row in &table.rows {
            self.0.push_str("<tr>");
            for (cell, column) in row.iter().zip(&table.columns) {
                self.write_markup(format_args!(
                    "<td{}>{}</td>",
                    align_class(column.align),
                    cell_html(cell)
                ));
            }
            self.0.push_str("</tr>\n");
        }
        self.0.push_str("</tbody>\n");
        self.tag("/table");
    }

    fn card(&mut self, card: &QuestionCard) {
        self.0.push_str("<article class=\"card\">\n");
        self.text_element("h4", "", &card.title);
        if !card.outcome.is_empty() {
            self.text_element("p", "out", &card.outcome);
        }
        self.tag("ul");
        for it in &card.answers {
            self.answer(it);
        }
        self.tag("/ul");
        self.tag("/article");
    }

    fn answer(&mut self, answer: &CardAnswer) {
        let chip = match (answer.position, answer.level) {
            (Some(position), Some(level)) => level_chip(position, &level.to_string()),
            _ => String::new(),
        };
        // The verification of the file counts answers by this number of people.
        self.write_markup(format_args!(
            "<li data-people=\"{}\">{chip} <b>{}</b>: {}",
            answer.people,
            escape_html(&answer.who),
            escape_html(&answer.text)
        ));
        for line in &answer.details {
            self.text_element("p", "more", line);
        }
        self.0.push_str("</li>\n");
    }
}

fn cell_html(cell: &DocumentCell) -> String {
    let text = escape_html(&cell.text);
    match (cell.position, cell.emphasis) {
        (Some(position), _) => level_chip(position, &cell.text),
        (None, CellEmphasis::Plain) => text,
        (None, CellEmphasis::Strong) => format!("<b>{text}</b>"),
        (None, CellEmphasis::Finding(it)) => format!("<b>{text}</b> {}", severity_chip(it)),
        (None, CellEmphasis::Alert) => format!("<b class=\"alert\">{text}</b>"),
    }
}

fn severity_chip(severity: Severity) -> String {
    let ([fill, ink], label) = (severity_colors(severity), escape_html(labels::severity(severity)));
    format!("<span class=\"severity\" style=\"background:{fill};color:{ink}\">{label}</span>")
}

/// Returns `text` on the colour of its level.
fn level_chip(position: ScalePosition, text: &str) -> String {
    format!("<span class=\"step\"{}>{}</span>", level_style(position), escape_html(text))
}

fn align_class(align: CellAlign) -> &'static str {
    match align {
        CellAlign::Start => "",
        CellAlign::End => " class=\"end\"",
    }
}

fn level_style(position: ScalePosition) -> String {
    let [fill, ink] = level_colors(position);
    format!(" style=\"background:{fill};color:{ink}\"")
}

/// Returns background and text colour of a level on paper, as `#rrggbb`.
pub(super) fn level_colors(position: ScalePosition) -> [String; 2] {
    let fill = PAPER.level(position.index, position.count);
    [fill, fill.readable_ink()].map(|it| it.to_string())
}

/// Escapes `text` for HTML, and removes control characters.
fn escape_html(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars().filter(|it| !it.is_control() || *it == '\n') {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            other => out.push(other),
        }
    }
    out
}
