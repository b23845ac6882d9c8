//! The page for the board in small print, drawn from the same document as its file.

use egui::{RichText, Ui};
use muster_report::{
    Document,
    document::{Block, FindingBlock, TextColumn},
};
use muster_view::text::labels;

use crate::{
    theme,
    widgets::{chart, layout, text},
};

/// Draws `page`.
pub(super) fn ui(ui: &mut Ui, page: &Document) {
    layout::quoted(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        let head = [page.workspace.as_str(), &page.subtitle, &page.day, &page.marking];
        text::small(
            ui,
            &head.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" · "),
        );
        for block in page.sections.iter().flat_map(|it| &it.blocks) {
            draw_block(ui, block);
        }
        layout::rule(ui);
        text::small(ui, &page.footer);
    });
}

fn draw_block(ui: &mut Ui, block: &Block) {
    match block {
        Block::Headline(it) => drop(text::heading(ui, it)),
        Block::Heading(it) => drop(text::strong(ui, it)),
        Block::Text(it) | Block::Note(it) => print(ui, it),
        Block::Aside(it) => drop(text::small(ui, it)),
        Block::Chart(scene) => drop(chart::show_fitted(ui, scene)),
        Block::Findings(all) => all.iter().for_each(|it| draw_finding(ui, it)),
        Block::Columns(all) => ui.columns(all.len().max(1), |columns| {
            columns.iter_mut().zip(all).for_each(|(ui, it)| draw_column(ui, it));
        }),
        Block::Request(it) => {
            text::strong(ui, &it.label);
            print(ui, format!("{}\n{}", it.headline, it.text).trim_end());
        }
        // The page for the board has none of these.
        Block::List(_)
        | Block::Facts(_)
        | Block::Finding(_)
        | Block::Figures(_)
        | Block::Table(_)
        | Block::Signatures(_) => {}
    }
}

fn draw_finding(ui: &mut Ui, it: &FindingBlock) {
    print(ui, &format!("{} · {} {}", labels::severity(it.severity), it.lead(), it.observation));
    for line in &it.details {
        text::small(ui, line);
    }
}

fn draw_column(ui: &mut Ui, column: &TextColumn) {
    ui.vertical(|ui| {
        print(ui, &column.heading);
        for line in &column.lines {
            text::small(ui, line);
        }
    });
}

fn print(ui: &mut Ui, text: &str) {
    ui.add(egui::Label::new(RichText::new(text).small().color(theme::colors(ui).ink)).wrap());
}
