//! Draws the two options of a framework import.
//!
//! - *Groups*: a CISO Assistant library sorts its requirements into implementation groups. The
//!   option says whether each group also includes the requirements of the groups before it.
//! - *Translation*: the file is either a framework of its own, or supplies the texts for a shipped
//!   framework.

use std::sync::Arc;

use egui::Ui;
use muster_core::text::{explain, i18n::tr};
use muster_formats::{FrameworkWithWording, GroupMode, ImportedFramework, SourceFormat};
use muster_scoring::framework::Framework;

use super::parse_again;
use crate::{
    page::PageContext,
    setup::{
        PageState,
        frameworks::reading::{ReadingOptions, ReadingResult},
    },
    theme,
    widgets::{card, feedback, picker, text},
};

/// Draws the options. A change reads the file again.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    result: &ReadingResult,
    imported: &ImportedFramework,
) {
    let mut options = result.options.clone();
    let has_groups = imported.format == SourceFormat::CisoAssistant && imported.counts.groups > 0;
    let frameworks = cx.shared.packs.shipped();
    let mut changed = false;
    card(ui, |ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        if has_groups {
            let modes = [
                (GroupMode::Detect, tr!("frameworks-groups-detect").to_owned()),
                (GroupMode::AsWritten, tr!("frameworks-groups-as-written").to_owned()),
                (GroupMode::Cumulative, tr!("frameworks-groups-add-up").to_owned()),
            ];
            changed |= picker::row(ui, tr!("frameworks-groups"), &mut options.groups, modes);
        }
        if imported.format != SourceFormat::Pack {
            changed |= draw_translation_choice(ui, &mut options, frameworks);
        }
        match &result.translation {
            None => {}
            Some(Ok(it)) => draw_matches(ui, it),
            Some(Err(why)) => {
                let remedy = tr!("frameworks-worded-wrong");
                feedback::error_card(ui, why, remedy, None);
            }
        }
    });
    ui.add_space(theme::S);
    if changed {
        parse_again(ui, cx, result, options);
    }
}

/// Draws the choice between a new framework and a translation of another one. Returns whether it
/// changed.
fn draw_translation_choice(
    ui: &mut Ui,
    options: &mut ReadingOptions,
    frameworks: &[Arc<Framework>],
) -> bool {
    let mut chosen = options.translate_for.as_ref().map(|it| it.hash());
    let others = frameworks.iter().map(|it| {
        (Some(it.hash()), tr!("frameworks-beside", title = it.localized(&it.pack().title)))
    });
    let all = [(None, tr!("frameworks-own").to_owned())].into_iter().chain(others);
    let is_changed = picker::row(ui, tr!("frameworks-words-for"), &mut chosen, all);
    options.translate_for = frameworks.iter().find(|it| Some(it.hash()) == chosen).cloned();
    is_changed
}

/// Draws how many imported texts match a question of the translated framework. Lists the ids of the
/// questions that got no text, and of the texts that match no question.
fn draw_matches(ui: &mut Ui, translation: &FrameworkWithWording) {
    text::strong(ui, &tr!("frameworks-worded", n = translation.matched));
    for line in explain::wording_gaps(translation) {
        text::small(ui, &line);
    }
}
