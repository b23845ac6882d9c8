//! Sites: compares the results in imported site cards, and exports the site card of this workspace.
//!
//! A site is a part of the organisation with a workspace of its own, such as a plant. Headquarters collects the cards.
//! It gives the sites a *code*, its public key, for which they encrypt their cards.

mod columns;

use std::path::{Path, PathBuf};

use egui::{CornerRadius, Frame, Margin, ScrollArea, Ui};
use muster_model::{
    ids::ReviewId,
    site_card::{CardBuildError, SiteCard, latest_finished},
    workspace::Workspace,
};
use muster_sync::{answer_opener::AnswerOpener, identity::SignedStatement};
use muster_view::{
    file_kind::FileKind,
    library::site_cards::{self, ImportedCards, ReceivedCard, ReceivedCards},
    review::site_comparison::SiteComparison,
    review::sites::{EditionOverview, SiteRow, SiteScore, summarize_sites},
    text::{advice::Advice, i18n::tr, screen::Screen},
};

use super::Drafts;
use crate::{
    bridge::requests::{ReadAnswerOpener, Sign},
    command::Effect,
    files,
    page::{PageContext, memo::PageMemo},
    task::Task,
    theme::{self, icon},
    widgets::{
        Button, dialog, feedback, field, focus, form,
        layout::{self, PageHead, section, section_with_actions},
        table, text, tier,
    },
};

/// Width of the column with the name of a site.
const SITE_WIDTH: f32 = 180.0;
/// Width of the column with its tier.
const TIER_WIDTH: f32 = 150.0;
/// Width of the column with the button that removes its card.
const REMOVE_WIDTH: f32 = 40.0;

/// Cards of the workspace shown, and the form for its own card.
#[derive(Debug, Default)]
pub struct SitesDraft {
    /// Folder of the workspace that the cards belong to.
    folder: Option<PathBuf>,
    /// Key that opens the cards.
    opener: Task<AnswerOpener>,
    cards: ReceivedCards,
    /// Whether reading the cards has begun since they changed last.
    is_reading_requested: bool,
    reading: Task<ReceivedCards, String>,
    /// Files that were dropped on the window, to import.
    dropped_paths: Vec<PathBuf>,
    importing: Task<ImportedCards, String>,
    last_import: ImportedCards,
    form: CardForm,
    own_sites: PageMemo<ReviewId, Option<SiteComparison>>,
}

/// The form for the card of this workspace.
#[derive(Debug, Default)]
struct CardForm {
    /// The code of headquarters, as typed.
    code: String,
    /// Name of this site, as typed; empty for the name of the workspace.
    site: String,
    /// Card that waits for its signature.
    unsigned: Option<SiteCard>,
    signature: Task<SignedStatement>,
    saving: Task<PathBuf, String>,
    /// Verification words of the saved card, which headquarters compares to check its sender.
    words: String,
}

/// Returns whether files that are dropped on `screen` are cards or folders with cards.
pub fn accepts_dropped(screen: Screen, paths: &[PathBuf]) -> bool {
    let is_card = |it: &PathBuf| it.is_dir() || FileKind::of(it) == Some(FileKind::Card);
    screen == Screen::Sites && paths.iter().all(is_card)
}

/// Imports files that were dropped on the window.
pub fn import_dropped(cx: &mut PageContext<'_, Drafts>, paths: Vec<PathBuf>) {
    cx.drafts.sites.dropped_paths.extend(paths);
}

/// Draws Sites.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    update_cards(ui.ctx(), cx, workspace);
    update_export(ui.ctx(), cx);
    let head = PageHead { title: tr!("sites-title"), subtitle: tr!("sites-subtitle") };
    let mut adds = false;
    let actions = |ui: &mut Ui| {
        adds = Button::primary(tr!("sites-add")).icon(icon::FOLDER_OPEN).ui(ui).clicked();
    };
    layout::page(ui, theme::WIDE, &head, actions, |ui| {
        feedback::failure(ui, cx.drafts.sites.opener.error());
        draw_last_import(ui, &cx.drafts.sites);
        draw_own_sites(ui, cx);
        draw_sites(ui, cx, workspace);
        draw_code(ui, cx, workspace);
        draw_export(ui, cx, workspace);
    });
    if adds && let Some(folder) = cx.drafts.sites.folder.clone() {
        let opener = cx.drafts.sites.opener.value().cloned();
        let import = move |path: &Path| {
            let opener = opener.ok_or_else(|| tr!("sites-not-ready").to_owned())?;
            Ok(site_cards::import_cards(&folder, &[path.to_owned()], &opener))
        };
        cx.drafts.sites.importing = files::open_with(ui.ctx(), tr!("sites-choose"), import);
    }
}

/// Requests the key that opens the cards, reads them, and imports dropped files.
fn update_cards(ctx: &egui::Context, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
    let folder = cx.state.workspace_folder();
    let draft = &mut cx.drafts.sites;
    if draft.folder != folder {
        // Another workspace has its own cards.
        let dropped_paths = std::mem::take(&mut draft.dropped_paths);
        *draft = SitesDraft { folder, dropped_paths, ..SitesDraft::default() };
    }
    if matches!(draft.opener, Task::Idle) {
        cx.drafts.sites.opener = cx.call(ReadAnswerOpener { workspace: workspace.id });
    }
    let draft = &mut cx.drafts.sites;
    let opener = draft.opener.poll().value().cloned();
    let (Some(folder), Some(opener)) = (draft.folder.clone(), opener) else { return };
    draft.import_dropped_paths(ctx, &folder, &opener);
    draft.read_cards(ctx, folder, opener);
}

impl SitesDraft {
    /// Stores the result of a finished import, and starts another one if files were dropped.
    fn import_dropped_paths(&mut self, ctx: &egui::Context, folder: &Path, opener: &AnswerOpener) {
        if let Some(result) = self.importing.take() {
            self.is_reading_requested = false;
            match result {
                Ok(imported) => self.last_import = imported,
                Err(why) => self.last_import.refused = vec![why],
            }
        }
        if !self.dropped_paths.is_empty() && !self.importing.is_running() {
            let paths = std::mem::take(&mut self.dropped_paths);
            let (folder, opener) = (folder.to_owned(), opener.clone());
            let import = move || Some(Ok(site_cards::import_cards(&folder, &paths, &opener)));
            self.importing = Task::spawn(ctx.clone(), import);
        }
    }

    /// Stores the cards that were read, and reads them again if they have changed.
    fn read_cards(&mut self, ctx: &egui::Context, folder: PathBuf, opener: AnswerOpener) {
        if let Some(Ok(cards)) = self.reading.take() {
            self.cards = cards;
        }
        if !self.is_reading_requested && !self.reading.is_running() {
            self.is_reading_requested = true;
            let read = move || Some(Ok(site_cards::read_cards(&folder, &opener)));
            self.reading = Task::spawn(ctx.clone(), read);
        }
    }
}

fn draw_last_import(ui: &mut Ui, draft: &SitesDraft) {
    let ImportedCards { imported, known, replaced, refused, .. } = &draft.last_import;
    if !refused.is_empty() {
        feedback::error_card(ui, tr!("sites-refused-title"), &refused.join("\n"), None);
        ui.add_space(theme::S);
    }
    if !replaced.is_empty() {
        feedback::warning_card(ui, tr!("sites-replaced-title"), &replaced.join("\n"));
        ui.add_space(theme::S);
    }
    if !known.is_empty() {
        feedback::note_card(ui, tr!("sites-known-title"), &known.join("\n"));
        ui.add_space(theme::S);
    }
    if !imported.is_empty() {
        let lines: Vec<String> = imported
            .iter()
            .map(|it| tr!("sites-imported", site = &it.card.site, words = it.verification_words()))
            .collect();
        feedback::note_card(ui, tr!("sites-imported-title"), &lines.join("\n"));
        ui.add_space(theme::S);
    }
}

/// Draws the sites that are assessed in this workspace.
fn draw_own_sites(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some((synced, review)) = cx.synced_workspace().zip(cx.review()) else { return };
    let compare = || SiteComparison::new(&synced.workspace, review);
    let comparison = cx.drafts.sites.own_sites.get_or_compute(synced, review.id, compare);
    let Some(comparison) = comparison.as_ref() else { return };
    section(ui, tr!("sites-side-by-side"), |ui| {
        for rows in comparison.tables() {
            layout::card(ui, |ui| {
                let widths = [ui.available_width() / 5.0; 5];
                for (index, cells) in rows.iter().enumerate() {
                    let style = if index == 0 { text::strong } else { text::body };
                    table::row(ui, &widths, |row| cells.iter().for_each(|it| row.text(style, it)));
                }
            });
        }
        text::optional(ui, text::small, comparison.left_out.as_deref().unwrap_or_default());
    });
}

/// Draws a table for each edition of a framework.
fn draw_sites(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
    let draft = &mut cx.drafts.sites;
    let problems = [
        (tr!("sites-unreadable"), &draft.cards.problems),
        (tr!("sites-rivals-title"), &draft.cards.rivals),
    ];
    let problems = problems.into_iter().filter(|(_, lines)| !lines.is_empty());
    feedback::warnings(ui, problems.map(|(title, lines)| Advice::new(title, lines.join("\n"))));
    if draft.cards.all.is_empty() {
        text::body(ui, tr!("sites-none"));
        ui.add_space(theme::M);
        return;
    }
    let cards: Vec<&SiteCard> = draft.cards.shown.iter().collect();
    let mut removed = None;
    for overview in summarize_sites(&workspace.frameworks, &cards) {
        section(ui, &overview.title, |ui| {
            removed = draw_table(ui, &overview).or(removed.take());
            if let Some(weakest) = &overview.weakest {
                ui.add_space(theme::S);
                text::strong(ui, weakest);
            }
            let changed: Vec<String> = overview.changed_sites().collect();
            if !changed.is_empty() {
                ui.add_space(theme::S);
                text::caption(ui, tr!("sites-changed"));
            }
            for it in changed {
                text::body(ui, &it);
            }
        });
    }
    if let (Some(site), Some(folder)) = (removed, &draft.folder) {
        let cards = draft.cards.all.iter().zip(&draft.cards.shown);
        for (card, _) in cards.filter(|(_, shown)| shown.site == site) {
            if let Err(err) = site_cards::remove_card(folder, card) {
                draft.last_import.refused = vec![err.to_string()];
            }
        }
        draft.is_reading_requested = false;
    }
}

/// Draws sites and dimensions as a table. Returns the site whose button “remove” was pressed.
fn draw_table(ui: &mut Ui, overview: &EditionOverview) -> Option<String> {
    let mut removed = None;
    let available = ui.available_width() - SITE_WIDTH - TIER_WIDTH - REMOVE_WIDTH;
    let column = columns::column_width(available, overview.dimensions.len());
    ScrollArea::horizontal().id_salt(&overview.title).show(ui, |ui| {
        let columns = overview.dimensions.len() + 3;
        let table = egui::Grid::new(&overview.title).num_columns(columns);
        table.spacing([columns::COLUMN_GAP, theme::S]).show(ui, |ui| {
            text::caption(ui, tr!("sites-site"));
            text::caption(ui, tr!("sites-tier"));
            for dimension in &overview.dimensions {
                columns::draw_dimension_title(ui, dimension, column);
            }
            ui.end_row();
            for site in &overview.sites {
                if draw_site(ui, overview, site, column) {
                    removed = Some(site.site.clone());
                }
                ui.end_row();
            }
        });
        focus::scroll_sideways(ui);
    });
    removed
}

/// Draws the row of a site. Returns whether its button was pressed.
fn draw_site(ui: &mut Ui, overview: &EditionOverview, site: &SiteRow, column: f32) -> bool {
    layout::stack(ui, 0.0, |ui| {
        ui.set_width(SITE_WIDTH);
        text::body_line(ui, &site.site);
        text::small(ui, &site.details);
    });
    ui.vertical(|ui| {
        ui.set_width(TIER_WIDTH);
        match &site.tier {
            Some(it) => tier::badge(ui, &it.name, it.rank, it.tiers),
            None => tier::unknown(ui, tr!("sites-no-tier"), 1),
        }
    });
    for (dimension, score) in overview.dimensions.iter().zip(&site.scores) {
        let name = format!("{}, {dimension}: {}", site.site, score.text);
        columns::draw_cell(ui, column, theme::ROW, |ui| draw_score(ui, score, &name));
    }
    let name = tr!("sites-remove", site = &site.site);
    Button::icon_only(icon::TRASH_2, &name).ui(ui).clicked()
}

/// Draws a score on a background whose colour deepens with the score.
fn draw_score(ui: &mut Ui, score: &SiteScore, name: &str) {
    let colors = theme::colors(ui);
    let pair = match score.step {
        Some((index, count)) => theme::ramp(colors, index, count),
        None => theme::ColorPair { fill: colors.well, ink: colors.muted },
    };
    let frame = Frame::new().fill(pair.fill).corner_radius(CornerRadius::same(4));
    frame.inner_margin(Margin::symmetric(8, 4)).show(ui, |ui| {
        ui.colored_label(pair.ink, &score.text).on_hover_text(name);
    });
}

/// Draws the code that other sites need for their cards.
fn draw_code(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
    let Some(code) = site_cards::card_code(workspace) else { return };
    let copy = |ui: &mut Ui| {
        if Button::secondary(tr!("sites-copy")).icon(icon::COPY).ui(ui).clicked() {
            cx.push_effect(Effect::Copy(code.to_owned(), tr!("sites-code")));
        }
    };
    section_with_actions(ui, tr!("sites-code"), copy, |ui| {
        text::muted(ui, tr!("sites-code-about"));
        text::code(ui, code);
    });
}

/// Draws the form that writes the card of this workspace.
fn draw_export(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, workspace: &Workspace) {
    let Some(review) = cx.review() else { return };
    let finished = latest_finished(workspace, review);
    let draft = &mut cx.drafts.sites.form;
    let mut saves = false;
    section(ui, tr!("sites-own"), |ui| {
        text::muted(ui, tr!("sites-own-about"));
        if let Some(it) = finished {
            text::body(ui, &tr!("sites-own-review", review = &it.title));
        }
        form::begin(ui, "site card");
        // Not translated: the beginning of every code.
        field::field(ui, tr!("sites-own-code"), "age1…", &mut draft.code);
        field::field(ui, tr!("sites-own-name"), &workspace.name, &mut draft.site);
        if draft.words.is_empty() && !(draft.code.is_empty() && draft.site.is_empty()) {
            dialog::mark_unsaved_text(ui);
        }
        let why_not = match finished {
            None => Some(tr!("sites-own-no-result")),
            Some(_) => draft.code.trim().is_empty().then_some(tr!("sites-own-code-first")),
        };
        let button = Button::secondary(tr!("sites-own-save")).icon(icon::DOWNLOAD);
        saves = button.why_not(why_not).ui(ui).clicked();
    });
    if !saves {
        return;
    }
    let site = if draft.site.trim().is_empty() { &workspace.name } else { &draft.site };
    match SiteCard::from_review(workspace, finished.unwrap_or(review), site, cx.now) {
        Ok(card) => {
            let request = Sign { workspace: workspace.id, bytes: card.to_bytes() };
            draft.unsigned = Some(card);
            cx.drafts.sites.form.signature = cx.call(request);
        }
        Err(err) => {
            let why = match err {
                CardBuildError::NoResult => tr!("sites-own-no-result"),
                CardBuildError::SiteName => tr!("sites-own-bad-name"),
            };
            cx.show_failure(Advice::new(tr!("sites-own-not-saved").to_owned(), why));
        }
    }
}

/// Saves the card once it is signed, and shows a message once it is saved.
fn update_export(ctx: &egui::Context, cx: &mut PageContext<'_, Drafts>) {
    let signed = cx.drafts.sites.form.signature.take();
    if let Some(Err(failure)) = signed {
        return cx.show_failure(failure);
    }
    let draft = &mut cx.drafts.sites.form;
    if let Some(Ok(statement)) = signed
        && let Some(card) = draft.unsigned.take()
    {
        let Ok(bytes) = site_cards::seal_card(&card, &statement, &draft.code) else {
            let headline = tr!("sites-own-not-saved").to_owned();
            return cx.show_failure(Advice::new(headline, tr!("sites-own-bad-code")));
        };
        let name = FileKind::Card.file_name(&card.site.replace(['/', '\\'], "-"));
        draft.saving = files::save_bytes(ctx, &name, bytes);
        let sent = ReceivedCard { card, author: statement.author };
        draft.words = sent.verification_words();
    }
    match draft.saving.take() {
        None => {}
        Some(Ok(path)) => {
            let headline = tr!("sites-own-saved", path = path.display().to_string());
            let remedy = tr!("sites-own-send", words = &draft.words);
            cx.push_effect(Effect::ShowSavedFile(path, headline, remedy));
        }
        Some(Err(sentence)) => cx.show_failure(Advice::new(sentence, tr!("invite-another-place"))),
    }
}
