//! The dialog with the questions of a framework, and the import of others. New review offers both.

pub mod data;
pub mod import;
pub mod reading;

use std::{collections::BTreeSet, sync::Arc};

use egui::Ui;
use muster_base::ids::NodeId;
use muster_core::{
    setup::library,
    text::{
        advice::{Advice, io_message},
        i18n::tr,
    },
};
use muster_scoring::framework::Framework;

use super::PageState;
use crate::{
    page::PageContext,
    theme::{self, icon},
    widgets::{
        Button, ToggleState,
        dialog::{self, DialogResult},
        field, layout, list, text,
    },
};
use data::{AnswerFormat, FrameworkPreview, PreviewLine};

/// State of the dialog and of the import.
#[derive(Debug, Default)]
pub struct FrameworksState {
    /// The framework whose questions are shown, if any.
    preview: Option<FrameworkPreview>,
    /// Dimensions and questions that are expanded in the preview.
    expanded: BTreeSet<NodeId>,
    /// Import of a framework.
    pub import: import::ImportState,
}

impl FrameworksState {
    /// Opens the dialog, with the first dimension of `framework` expanded.
    pub(super) fn show_questions(&mut self, framework: &Arc<Framework>) {
        let preview = FrameworkPreview::new(framework);
        self.expanded = preview.dimensions.iter().take(1).map(|it| it.id.clone()).collect();
        self.preview = Some(preview);
    }
}

/// Indentation of each level of the tree, in points.
const INDENT: f32 = 16.0;

/// Draws the dialog while it is open.
pub(super) fn draw_dialog(ui: &mut Ui, cx: &mut PageContext<'_, PageState>) {
    let Some(preview) = cx.page_state.frameworks.preview.take() else { return };
    let result = dialog::show(ui, tr!("frameworks-look"), theme::PAGE, |ui| {
        dialog::head(ui, &preview.title, &preview.size);
        dialog::scrolled(ui, |ui| {
            layout::folded(ui, tr!("frameworks-about"), |ui| {
                for paragraph in &preview.about {
                    text::small(ui, paragraph);
                }
            });
            if !preview.is_shipped {
                draw_sharing(ui, cx, &preview.framework);
            }
            draw_tree(ui, &mut cx.page_state.frameworks.expanded, &preview);
        });
        dialog::only_button(ui, Button::secondary(tr!("shell-close")))
    });
    if result == DialogResult::Open {
        cx.page_state.frameworks.preview = Some(preview);
    }
}

/// Draws the choice whether the other workspaces on this device are offered `framework`.
fn draw_sharing(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, framework: &Framework) {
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
        // It stays listed until the library is read again, so a mistaken click can be taken back.
        Some(false) => library::unshare(dir, framework),
        None => return,
    };
    if let Err(err) = changed {
        cx.show_failure(Advice::new(tr!("shell-no-change"), io_message(&err)));
    }
}

/// Draws dimensions and questions as a tree. A click expands or collapses them.
fn draw_tree(ui: &mut Ui, expanded: &mut BTreeSet<NodeId>, preview: &FrameworkPreview) {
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
            // A dimension that is also a question is the only line below itself. It is always
            // expanded there.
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
