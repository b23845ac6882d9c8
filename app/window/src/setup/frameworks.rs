//! Frameworks: lists the frameworks on this device, shows a preview of their questions, and imports others.

pub mod data;
pub mod import;
pub mod reading;

use std::collections::BTreeSet;

use egui::Ui;
use muster_base::ids::NodeId;
use muster_core::{
    setup::library,
    text::{
        advice::{Advice, io_message},
        i18n::{self, Locale, tr},
        refusal,
    },
};
use muster_model::{rights::Permission, series::CreateAssessment};
use muster_scoring::framework::Framework;

use super::{Drafts, new_review};
use crate::{
    files,
    page::PageContext,
    theme::{self, icon},
    widgets::{
        Button, ToggleState, feedback, field,
        layout::{self, PageHead},
        list, status, text,
    },
};
use data::{
    AnswerFormat, FrameworkCard, FrameworkOrigin, FrameworkPreview, FrameworkUse, PreviewLine,
};

/// Choices on Frameworks.
#[derive(Debug, Default)]
pub struct FrameworksDraft {
    cards: Vec<FrameworkCard>,
    /// Frameworks and language that `cards` were computed from.
    cards_key: (Vec<FrameworkUse>, Locale),
    /// The framework whose questions are shown, if any.
    preview: Option<FrameworkPreview>,
    /// Dimensions and questions that are expanded in the preview.
    expanded: BTreeSet<NodeId>,
    /// Import of a framework.
    pub import: import::ImportDraft,
}

/// Number of frameworks above which the list has a search field.
const MAX_WITHOUT_SEARCH: usize = 6;
/// Indentation of each level of the tree, in points.
const INDENT: f32 = 16.0;

/// Draws Frameworks.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    cx.shared.packs.update(ui.ctx(), cx.state.library_folders());
    if import::is_open(cx) {
        return import::ui(ui, cx);
    }
    let Some(preview) = cx.drafts.frameworks.preview.take() else { return draw_cards(ui, cx) };
    // The language may have changed since.
    let is_current = preview.locale == i18n::current_locale();
    let preview = if is_current { preview } else { FrameworkPreview::new(&preview.framework) };
    if draw_preview(ui, cx, &preview) {
        cx.drafts.frameworks.preview = Some(preview);
    }
}

/// Computes the cards again if a framework, its use or the language changed.
fn update_cards(cx: &mut PageContext<'_, Drafts>) {
    let frameworks = data::all_frameworks(&cx.shared.packs, cx.node_state, cx.state.workspace);
    let key = (frameworks, i18n::current_locale());
    let draft = &mut cx.drafts.frameworks;
    if draft.cards_key != key {
        draft.cards = key.0.iter().map(|it| FrameworkCard::new(it, cx.node_state)).collect();
        draft.cards_key = key;
    }
}

/// Draws a card for each framework.
fn draw_cards(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    update_cards(cx);
    let head = PageHead { title: tr!("frameworks-title"), subtitle: tr!("frameworks-subtitle") };
    let mut imports_file = false;
    let why_not = import::why_not(cx);
    let actions = |ui: &mut Ui| {
        let button =
            Button::secondary(tr!("frameworks-import-file")).icon(icon::IMPORT).why_not(why_not);
        imports_file = button.hint(tr!("frameworks-import-file-hint")).ui(ui).clicked();
    };
    let cards = std::mem::take(&mut cx.drafts.frameworks.cards);
    layout::page(ui, theme::PAGE, &head, actions, |ui| {
        let problems = cx.shared.packs.problems().iter();
        feedback::warnings(ui, problems.map(|it| Advice::new(it, tr!("frameworks-others-fine"))));
        if cards.len() > MAX_WITHOUT_SEARCH {
            cx.shared.filter.ui(ui, ui.available_width().min(320.0));
            ui.add_space(theme::XS);
        }
        let words = cx.shared.filter.words();
        let matches: Vec<&FrameworkCard> = cards
            .iter()
            .filter(|it| words.are_in([&it.title, &it.facts, &it.purpose, &it.tiers]))
            .collect();
        for card in &matches {
            draw_card(ui, cx, card);
            ui.add_space(theme::XS);
        }
        if matches.is_empty() {
            text::muted(ui, tr!("frameworks-find-none"));
        }
        if cx.shared.packs.is_reading() {
            feedback::waiting(ui, tr!("frameworks-being-read"));
        }
    });
    cx.drafts.frameworks.cards = cards;
    if imports_file {
        import::begin(cx, files::open_with(ui.ctx(), tr!("frameworks-import"), reading::read_path));
    }
}

fn draw_card(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, card: &FrameworkCard) {
    layout::card(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        let origin = match card.origin {
            FrameworkOrigin::Shipped => None,
            FrameworkOrigin::Imported => Some((icon::IMPORT, tr!("frameworks-imported"))),
            FrameworkOrigin::Workspace => Some((icon::USERS, tr!("frameworks-from-workspace"))),
        };
        let chip = |ui: &mut Ui| {
            drop(origin.map(|it| status::chip(ui, it.0, it.1, theme::colors(ui).info)));
        };
        layout::row_with_controls(ui, chip, |ui| text::heading(ui, &card.title));
        text::small(ui, &card.facts);
        text::optional(ui, text::body, &card.purpose);
        text::body(ui, &card.size);
        text::small(ui, &card.tiers);
        text::small(ui, &card.licence);
        text::optional(ui, text::small, &card.source);
        text::optional(ui, text::small, &card.used_by);
        if card.origin != FrameworkOrigin::Shipped {
            draw_sharing(ui, cx, &card.framework);
        }
        ui.add_space(theme::XS);
        ui.horizontal(|ui| {
            if draw_use_button(ui, &card.title, why_not(cx, &card.framework).as_deref()) {
                new_review::begin_with(cx, &card.framework);
            }
            let name = tr!("frameworks-look-of", title = &card.title);
            let button = Button::ghost(tr!("frameworks-look")).icon(icon::BOOK_OPEN).name(&name);
            if button.ui(ui).clicked() {
                let preview = FrameworkPreview::new(&card.framework);
                let draft = &mut cx.drafts.frameworks;
                draft.expanded =
                    preview.dimensions.first().map(|it| it.id.clone()).into_iter().collect();
                draft.preview = Some(preview);
            }
        });
    });
}

/// Draws the choice whether the other workspaces on this device are offered `framework`.
fn draw_sharing(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, framework: &Framework) {
    let allowed = match library::Shareable::new(framework) {
        Ok(it) => it,
        Err(advice) => {
            text::small(ui, &format!("{}. {}.", advice.headline, advice.remedy));
            return;
        }
    };
    let Some(dir) = &cx.state.data_dir else { return };
    let changed = match field::tick(ui, tr!("frameworks-share"), library::is_shared(dir, framework))
    {
        Some(true) => allowed.share(dir).inspect(|()| cx.shared.packs.read_again()),
        // The card stays until the library is read again, so a mistaken click can be taken back.
        Some(false) => library::unshare(dir, framework),
        None => return,
    };
    if let Err(err) = changed {
        cx.show_failure(Advice::new(tr!("shell-no-change"), io_message(&err)));
    }
}

/// Returns the reason why no review can be opened with `framework`, if there is one.
fn why_not(cx: &PageContext<'_, Drafts>, framework: &Framework) -> Option<String> {
    if cx.workspace().is_none() {
        return Some(tr!("command-why-workspace-first").to_owned());
    }
    let unfit = CreateAssessment::check_framework(framework).err().map(|it| refusal::headline(&it));
    cx.why_not(Permission::OpenReview).or(unfit)
}

/// Draws the button that begins a review with a framework. Returns whether it was pressed.
fn draw_use_button(ui: &mut Ui, title: &str, why_not: Option<&str>) -> bool {
    let name = tr!("frameworks-use-what", title = title);
    let button = Button::secondary(tr!("frameworks-use")).icon(icon::CLIPBOARD_LIST).name(&name);
    button.hint(tr!("frameworks-use-hint")).why_not(why_not).ui(ui).clicked()
}

/// Draws the questions of a framework. Returns whether the preview stays open.
fn draw_preview(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, preview: &FrameworkPreview) -> bool {
    let (mut begins_review, mut goes_back) = (false, false);
    let size = data::describe_size(&preview.framework);
    let head = PageHead { title: &preview.title, subtitle: &size };
    let why_not = why_not(cx, &preview.framework);
    let actions = |ui: &mut Ui| {
        begins_review = draw_use_button(ui, &preview.title, why_not.as_deref());
        let button = Button::ghost(tr!("frameworks-all")).icon(icon::ARROW_LEFT);
        goes_back = button.ui(ui).clicked();
    };
    layout::page(ui, theme::PAGE, &head, actions, |ui| {
        draw_tree(ui, &mut cx.drafts.frameworks.expanded, preview);
    });
    if begins_review {
        new_review::begin_with(cx, &preview.framework);
    }
    !goes_back && !begins_review
}

/// Draws dimensions and questions as a tree. A click expands or collapses them.
pub fn draw_tree(ui: &mut Ui, expanded: &mut BTreeSet<NodeId>, preview: &FrameworkPreview) {
    let mut pressed = None;
    for dimension in &preview.dimensions {
        let is_expanded = expanded.contains(&dimension.id);
        let count = tr!("questions-count", n = dimension.count);
        let name = format!("{}: {count}", dimension.title);
        let row = list::entry(
            ui,
            &name,
            if is_expanded { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT },
            |ui| {
                text::strong(ui, &dimension.title);
                text::small(ui, &count);
            },
        );
        if row.clicked() {
            pressed = Some(dimension.id.clone());
        }
        if !is_expanded {
            continue;
        }
        for line in &dimension.lines {
            // A dimension that is also a question is the only line below itself. It is always expanded there.
            let is_dimension = line.id == dimension.id;
            if draw_line(ui, line, is_dimension || expanded.contains(&line.id)) && !is_dimension {
                pressed = Some(line.id.clone());
            }
        }
        ui.add_space(theme::S);
    }
    if let Some(id) = pressed
        && !expanded.remove(&id)
    {
        expanded.insert(id);
    }
}

/// Draws a topic or a question. Returns whether it was pressed.
fn draw_line(ui: &mut Ui, line: &PreviewLine, is_expanded: impl Into<ToggleState>) -> bool {
    let is_expanded = is_expanded.into();
    let depth = u8::try_from(line.depth.min(6)).map_or(0.0, f32::from);
    let mut pressed = false;
    ui.horizontal_top(|ui| {
        ui.add_space((depth + 1.0) * INDENT);
        ui.vertical(|ui| {
            let Some(answer_format) = &line.answer_format else {
                text::strong(ui, &line.text);
                return;
            };
            let row = layout::row_button(ui, &line.text, is_expanded, |ui| {
                text::icon(
                    ui,
                    if is_expanded.is_on() { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT },
                );
                text::body(ui, &line.text);
            });
            pressed = row.clicked();
            if is_expanded.is_on() {
                draw_answer_format(ui, line, answer_format);
            }
        });
    });
    pressed
}

/// Draws the guidance of a question, and its levels or the kind of text that it takes.
fn draw_answer_format(ui: &mut Ui, line: &PreviewLine, answer_format: &AnswerFormat) {
    ui.horizontal_top(|ui| {
        ui.add_space(INDENT + theme::S);
        layout::stack(ui, 2.0, |ui| {
            text::optional(ui, text::small, &line.guidance);
            match answer_format {
                AnswerFormat::Open(description) => {
                    text::small(ui, description);
                }
                AnswerFormat::Levels(levels) => {
                    for (label, meaning) in levels {
                        if meaning.is_empty() {
                            text::body(ui, label);
                        } else {
                            text::body(ui, &format!("{label}: {meaning}"));
                        }
                    }
                }
            }
            ui.add_space(theme::XS);
        });
    });
}
