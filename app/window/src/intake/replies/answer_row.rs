//! The row of one question: the sender's words, and the level and note that were read from them.

use egui::Ui;
use muster_core::text::{i18n::tr, labels};
use muster_intake::response::{
    AnswerChoice, ReceivedAnswer, describe,
    preview::{PreviewRow, RowState},
};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node, OpenAnswerKind, Permission, Scale},
};

use super::split_row::{self, RowKind};
use crate::{
    theme::icon,
    widgets::{Button, field, layout, level, picker, popup, table, text},
};

/// Width of a level with its name.
const VALUE: f32 = 150.0;
/// Width of the field for a text or number.
const FIELD: f32 = 114.0;
/// Largest number of characters on the buttons of an unclear row together. Longer names give way to
/// their numbers.
const MAX_BUTTON_TEXT: usize = 22;

#[derive(Debug, Clone, Copy)]
pub(super) struct AnswerRow<'a> {
    /// In the user's language.
    pub framework: &'a Framework,
    pub question: &'a Node,
    pub row: &'a PreviewRow,
}

impl AnswerRow<'_> {
    /// Draws the row. Returns its answer with the user's changes.
    pub(super) fn ui(self, ui: &mut Ui) -> ReceivedAnswer {
        let Self { framework, question, row } = self;
        let mut answer = row.answer.clone();
        let is_blank =
            row.state == RowState::LeftOut && answer.choice.is_none() && answer.words.is_empty();
        let is_unclear = row.is_open()
            || is_blank
            || matches!(row.state, RowState::Outdated | RowState::Unasked);
        let words = |ui: &mut Ui| {
            ui.spacing_mut().interact_size.y = 0.0;
            ui.horizontal_wrapped(|ui| {
                text::muted(ui, &format!("{}:", question.reference));
                text::optional(ui, text::body, &self.words());
            });
        };
        let lines = |ui: &mut Ui| {
            text::body(ui, framework.short_title(question))
                .on_hover_text(labels::question_title(framework, question));
            if row.state == RowState::Taken {
                text::optional(ui, text::small_line, row.answer.note());
            }
            if let Some(last) = row.last.as_ref().filter(|_| !row.answer.repeats_last) {
                text::small_line(ui, &tr!("ask-last-time", answer = self.label(last)));
            }
            if row.state != RowState::LeftOut {
                text::optional(
                    ui,
                    text::small,
                    &describe::row_state(framework, row).unwrap_or_default(),
                );
            }
        };
        let controls = |ui: &mut Ui| {
            if is_unclear {
                self.draw_candidates(ui, &mut answer);
            }
            if framework.scale_of(question).is_none() {
                self.draw_field(ui, &mut answer);
            } else if !is_unclear {
                return table::line_cell(ui, VALUE, |ui| self.draw_value(ui, &mut answer));
            }
            let button = Button::icon_only(icon::ELLIPSIS, &self.menu_name()).ui(ui);
            popup::show(&button, |ui| self.draw_menu(ui, &mut answer));
        };
        let kind = if row.is_open() { RowKind::Unclear } else { RowKind::Plain };
        split_row::draw(ui, kind, words, |ui| split_row::with_controls(ui, lines, controls));
        answer
    }

    /// Returns the sender's words. In a sheet they chose the value from a list.
    fn words(self) -> String {
        let answer = &self.row.answer;
        let read = if answer.choice.is_some() { &answer.read_value } else { &answer.entry.value };
        match read {
            _ if answer.repeats_last => String::new(),
            Some(value) if answer.words.is_empty() => {
                let value = labels::describe_statement(self.framework, self.question, value);
                format!("{value}\n{}", answer.note()).trim_end().to_owned()
            }
            Some(_) | None => answer.words_with_note(),
        }
    }

    fn levels(self) -> Vec<AnswerValue> {
        let levels = self.framework.scale_of(self.question).into_iter().flat_map(Scale::levels);
        levels.map(|it| AnswerValue::Option(it.id.clone())).collect()
    }

    fn menu_name(self) -> String {
        tr!("reply-answer-of", question = self.framework.short_title(self.question))
    }

    /// Returns the number or sign of `value`, and its name.
    fn describe(self, value: &AnswerValue) -> (String, String) {
        let (sign, name) = match value {
            AnswerValue::Option(id) => {
                let mut levels = self
                    .framework
                    .scale_of(self.question)
                    .into_iter()
                    .flat_map(Scale::numbered_levels);
                let number =
                    levels.find(|(_, level)| level.id == *id).map(|(number, _)| number.to_string());
                return (
                    number.unwrap_or_default(),
                    labels::option_label(self.framework, self.question, id).to_owned(),
                );
            }
            AnswerValue::DontKnow => ("?", tr!("ask-sheet-unknown")),
            AnswerValue::NotApplicable { .. } => ("–", tr!("ask-sheet-applies")),
            AnswerValue::Text(_) | AnswerValue::Number(_) => ("", tr!("reply-take")),
        };
        (sign.to_owned(), name.to_owned())
    }

    fn label(self, value: &AnswerValue) -> String {
        let (sign, name) = self.describe(value);
        format!("{sign} {name}").trim().to_owned()
    }

    fn draw_value(self, ui: &mut Ui, answer: &mut ReceivedAnswer) {
        let taken =
            if self.row.state == RowState::Taken { answer.entry.value.as_ref() } else { None };
        let value = taken.or(self.row.before.as_ref().map(|it| &it.value));
        let none = || ("–".to_owned(), tr!("reply-left-out").to_owned());
        let (sign, name) = value.map_or_else(none, |it| self.describe(it));
        level::badge(ui, &sign, &sign);
        popup::show(&popup::value_button(ui, &self.menu_name(), &name), |ui| {
            self.draw_menu(ui, answer);
        });
    }

    /// Draws a button for each value that the words may mean. Only the user can tell that of an open
    /// line: “I was going to say 3” doesn't mean 3.
    fn draw_candidates(self, ui: &mut Ui, answer: &mut ReceivedAnswer) {
        let offered = answer.candidates(self.framework.scale_of(self.question));
        let mut values = self.levels();
        if matches!(self.row.state, RowState::Outdated | RowState::Unasked) || values.is_empty() {
            values = offered;
        } else {
            let other = offered.into_iter().find(|it| it.option().is_none());
            values.push(other.unwrap_or(AnswerValue::DontKnow));
        }
        let has_room =
            values.iter().map(|it| self.label(it).len()).sum::<usize>() <= MAX_BUTTON_TEXT;
        for value in values {
            let name =
                format!("{}: {}", self.framework.short_title(self.question), self.label(&value));
            let label = if has_room { self.label(&value) } else { self.describe(&value).0 };
            if Button::secondary(&label).name(&name).ui(ui).clicked() {
                answer.choose(value);
            }
        }
    }

    fn draw_menu(self, ui: &mut Ui, answer: &mut ReceivedAnswer) {
        let scale = self.framework.scale_of(self.question);
        let mut values = self.levels();
        values.push(AnswerValue::DontKnow);
        if scale.is_none_or(|it| it.na == Permission::Allow) {
            values.push(AnswerValue::NotApplicable { reason: String::new() });
        }
        for value in values {
            let is_chosen =
                self.row.state == RowState::Taken && answer.entry.value.as_ref() == Some(&value);
            if picker::list_entry(ui, is_chosen, &self.label(&value)).clicked() {
                answer.choose(value);
            }
        }
        let before = self.row.before.as_ref();
        let has_note = !answer.note().is_empty() || before.is_some_and(|it| !it.note.is_empty());
        if let Some(value) = answer.entry.value.clone().or(before.map(|it| it.value.clone()))
            && has_note
            && picker::list_entry(ui, false, tr!("reply-remove-note")).clicked()
        {
            answer.remove_note(value);
        }
        if picker::list_entry(ui, false, tr!("reply-leave-out")).clicked() {
            answer.decide(AnswerChoice::LeaveOut);
        }
    }

    /// Draws the field of a question without levels.
    fn draw_field(self, ui: &mut Ui, answer: &mut ReceivedAnswer) {
        let (mut typed, hint) = match &answer.entry.value {
            _ if self.row.state == RowState::LeftOut => {
                (String::new(), tr!("reply-left-out").to_owned())
            }
            Some(AnswerValue::Text(text) | AnswerValue::Number(text)) => {
                (text.clone(), String::new())
            }
            other => (String::new(), other.as_ref().map_or_default(|it| self.describe(it).1)),
        };
        let name = self.framework.short_title(self.question);
        if layout::keyed(ui, name, |ui| field::bare(ui, name, &hint, FIELD, &mut typed))
            .inner
            .changed()
        {
            answer.choose(match self.question.answer {
                Some(OpenAnswerKind::Percent | OpenAnswerKind::Number) => {
                    AnswerValue::Number(typed)
                }
                Some(OpenAnswerKind::Text) | None => AnswerValue::Text(typed),
            });
        }
    }
}
