//! The levels of a question, and the fields with which a check or a retest chooses one.

use egui::Ui;
use muster_base::{ids::OptionId, time::Date};
use muster_core::text::{i18n::tr, labels};
use muster_scoring::{
    answer::judgement::Severity,
    framework::{Framework, Node},
};

use super::day_field;
use crate::{
    theme,
    widgets::{
        field,
        level_list::{self, ListedLevel},
    },
};

/// Height that a dialog with a check needs besides the levels.
const HEIGHT_AROUND_LEVELS: f32 = 400.0;

/// One level of a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QuestionLevel {
    pub option: OptionId,
    /// Its number, which is also the key that chooses it.
    pub key: String,
    pub label: String,
    /// Meaning of the level for this question; may be empty.
    pub sentence: String,
}

impl QuestionLevel {
    /// Returns the levels of `question`, lowest first.
    pub fn all(framework: &Framework, question: &Node) -> Vec<Self> {
        let Some(scale) = framework.scale_of(question) else { return Vec::new() };
        let levels = scale.numbered_levels().map(|(number, level)| {
            let sentence = question.anchors.get(&level.id).map(|it| framework.localized(it));
            Self {
                option: level.id.clone(),
                key: number.to_string(),
                label: labels::option_label(framework, question, &level.id).to_owned(),
                sentence: sentence.unwrap_or_default().to_owned(),
            }
        });
        levels.collect()
    }

    /// Returns its entry in the list of levels.
    pub fn as_listed(&self) -> ListedLevel<'_> {
        ListedLevel {
            key: &self.key,
            label: &self.label,
            sentence: &self.sentence,
            ..ListedLevel::default()
        }
    }
}

/// Input that a check and a retest have in common.
#[derive(Debug)]
pub struct CheckFields<'a> {
    pub level: &'a mut Option<OptionId>,
    /// The observation in words.
    pub seen: &'a mut String,
    /// The date, as typed.
    pub day: &'a mut String,
}

impl CheckFields<'_> {
    /// Draws `levels` and the fields below them, in a dialog.
    pub fn ui(self, ui: &mut Ui, levels: &[QuestionLevel], today: Date) {
        let listed: Vec<_> = levels.iter().map(QuestionLevel::as_listed).collect();
        let chosen = levels.iter().position(|it| Some(&it.option) == self.level.as_ref());
        let height = ui.ctx().content_rect().height() - HEIGHT_AROUND_LEVELS;
        let pressed = level_list::show(ui, &listed, chosen, Some(height));
        if let Some(level) = pressed.and_then(|it| levels.get(it)) {
            *self.level = Some(level.option.clone());
        }
        ui.add_space(theme::XS);
        ui.horizontal_top(|ui| {
            ui.vertical(|ui| {
                ui.set_width(ui.available_width() * 0.7);
                let hint = tr!("agree-check-seen-hint");
                field::area(ui, tr!("agree-check-seen"), hint, 2, self.seen);
            });
            ui.vertical(|ui| {
                day_field::draw_past_field(ui, tr!("agree-check-day"), self.day, today)
            });
        });
    }
}

/// Returns the colours of the pill of an open finding.
pub fn severity_colors(ui: &Ui, severity: Severity) -> theme::ColorPair {
    let colors = theme::colors(ui);
    match severity {
        Severity::Critical => colors.bad,
        Severity::High => colors.warn,
        Severity::Medium | Severity::Low => {
            theme::ColorPair { fill: colors.well, ink: colors.muted }
        }
    }
}
