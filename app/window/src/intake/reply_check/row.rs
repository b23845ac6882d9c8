//! The table of a reply: for each question a tick, the person's words, the levels as buttons, and the note.

use egui::{Ui, Vec2};
use muster_guests::intake::{
    AnswerChoice, ReceivedAnswer, describe,
    preview::{PreviewRow, RowState},
};
use muster_model::{
    answer::AnswerValue,
    framework::{Framework, Node, OpenAnswerKind, Permission, Scale},
};
use muster_view::text::{i18n::tr, labels};

use crate::{
    theme::{self, icon},
    widgets::{
        Button, field, layout,
        level::{self, LevelMark},
        table, text,
    },
};

/// Widths of the columns for the tick, the answer and the button that leaves a row out.
const TICK: f32 = 32.0;
const ANSWER: f32 = 244.0;
const LEAVE_OUT: f32 = 40.0;
/// Width of the table below which a row has two lines.
const NARROW_TABLE: f32 = 800.0;

#[derive(Debug, Clone, Copy)]
pub(crate) struct RowTable<'a> {
    /// In the user's language.
    pub framework: &'a Framework,
    /// Whether the reply can be imported. Otherwise no row is ticked.
    pub is_importable: bool,
}

/// A row while it is drawn.
struct RowEditor<'a> {
    table: RowTable<'a>,
    row: &'a PreviewRow,
    question: &'a Node,
    title: &'a str,
    /// The answer with the changes of this frame.
    answer: ReceivedAnswer,
}

impl RowTable<'_> {
    /// Draws the rows. Returns the answer that the user has just edited.
    pub(crate) fn draw(self, ui: &mut Ui, rows: &[&PreviewRow]) -> Option<ReceivedAnswer> {
        if rows.is_empty() {
            return None;
        }
        let mut edited = None;
        layout::quoted(ui, |ui| {
            let free = ui.available_width() - TICK - ANSWER - LEAVE_OUT;
            let widths = [TICK, free * 0.3, free * 0.35, ANSWER, free * 0.35, LEAVE_OUT];
            let is_wide = ui.available_width() >= NARROW_TABLE;
            if is_wide {
                let titles = [
                    "",
                    tr!("reply-column-question"),
                    tr!("reply-column-words"),
                    tr!("reply-column-answer"),
                    tr!("reply-column-note"),
                ];
                table::cells(ui, &widths, |ui, column| {
                    if let Some(title) = titles.get(column).filter(|it| !it.is_empty()) {
                        text::caption(ui, title);
                    }
                });
            }
            for (index, row) in rows.iter().enumerate() {
                let Some(question) = self.framework.node(&row.answer.question) else { continue };
                let title = self.framework.short_title(question);
                let mut editor =
                    RowEditor { table: self, row, question, title, answer: row.answer.clone() };
                if is_wide || index > 0 {
                    layout::rule(ui);
                }
                ui.push_id(&question.id, |ui| {
                    if is_wide {
                        table::cells(ui, &widths, |ui, column| editor.draw_cell(ui, column));
                    } else {
                        editor.draw_two_lines(ui, free);
                    }
                });
                if editor.answer != row.answer {
                    edited = Some(editor.answer);
                }
            }
        });
        edited
    }
}

impl RowEditor<'_> {
    fn is_ticked(&self) -> bool {
        self.row.state == RowState::Taken && self.table.is_importable
    }

    fn draw_two_lines(&mut self, ui: &mut Ui, free: f32) {
        table::cells(ui, &[TICK, ANSWER, free], |ui, column| self.draw_cell(ui, column));
        table::cells(ui, &[TICK, ANSWER, free, LEAVE_OUT], |ui, column| {
            if column > 0 {
                self.draw_cell(ui, column + 2);
            }
        });
    }

    fn draw_cell(&mut self, ui: &mut Ui, column: usize) {
        if column < 3 {
            ui.add_space(theme::XS);
        }
        match column {
            0 => self.draw_tick(ui),
            1 => {
                text::body(ui, self.title)
                    .on_hover_text(labels::question_title(self.table.framework, self.question));
            }
            2 => self.draw_words(ui),
            3 => self.draw_answer(ui),
            4 => {
                let (mut note, name) =
                    (self.answer.note().to_owned(), tr!("reply-note-of", question = self.title));
                if field::bare(ui, &name, tr!("reply-column-note"), ui.available_width(), &mut note)
                    .changed()
                {
                    self.answer.set_note(note);
                }
            }
            _ if self.row.is_open() => {
                let name = tr!("reply-leave-row", question = self.title);
                if Button::icon_only(icon::X, &name).ui(ui).clicked() {
                    self.answer.choice = Some(AnswerChoice::LeaveOut);
                }
            }
            _ => {}
        }
    }

    fn draw_tick(&mut self, ui: &mut Ui) {
        let mut is_ticked = self.is_ticked();
        let has_answer = self.answer.entry.value.is_some() || is_ticked;
        let tick = ui.add_enabled_ui(has_answer && self.table.is_importable, |ui| {
            field::bare_tick(ui, &mut is_ticked, "")
        });
        if tick.inner.accessible_name(tr!("reply-take-row", question = self.title)).changed() {
            self.answer.choice =
                Some(if is_ticked { AnswerChoice::Take } else { AnswerChoice::LeaveOut });
        }
    }

    fn draw_words(&self, ui: &mut Ui) {
        let (framework, answer) = (self.table.framework, &self.row.answer);
        if !answer.words.is_empty() {
            text::body(ui, &tr!("words-quoted", text = &answer.words));
        } else if let Some(value) = &answer.entry.value {
            text::body(ui, &labels::describe_statement(framework, self.question, value));
        }
        let is_blank = self.row.state == RowState::LeftOut && answer.choice.is_none();
        let Some(state) = describe::row_state(framework, self.row).filter(|_| !is_blank) else {
            return;
        };
        let colors = theme::colors(ui);
        let ink = if self.row.is_open() { colors.warn.ink } else { colors.muted };
        ui.label(egui::RichText::new(state).small().color(ink));
    }

    /// Draws a button for each level and for the other answers, or a field for a question without levels.
    fn draw_answer(&mut self, ui: &mut Ui) {
        let (framework, question) = (self.table.framework, self.question);
        let scale = framework.scale_of(question);
        let levels = scale.into_iter().flat_map(Scale::numbered_levels);
        let mut choices: Vec<_> =
            levels.map(|it| (it.0.to_string(), AnswerValue::Option(it.1.id.clone()))).collect();
        choices.push(("?".to_owned(), AnswerValue::DontKnow));
        if scale.is_none_or(|it| it.na == Permission::Allow) {
            let given = self
                .answer
                .entry
                .value
                .clone()
                .filter(|it| matches!(it, AnswerValue::NotApplicable { .. }));
            let value = given.unwrap_or(AnswerValue::NotApplicable { reason: String::new() });
            choices.push((tr!("reply-not-applicable").to_owned(), value));
        }
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().item_spacing = Vec2::splat(theme::XS);
            if scale.is_none() {
                self.draw_field(ui);
            }
            for (text, value) in choices {
                let mark = match self.answer.entry.value.as_ref() {
                    Some(it) if *it == value && self.is_ticked() => LevelMark::Chosen,
                    Some(it) if *it == value => LevelMark::Proposed,
                    Some(_) | None => LevelMark::None,
                };
                let meaning = labels::describe_statement(framework, question, &value);
                let name = format!("{}: {}", self.title, meaning.trim_end_matches([' ', ':']));
                if level::button(ui, &text, &name, mark).clicked() {
                    self.answer.choose(value);
                }
            }
        });
    }

    fn draw_field(&mut self, ui: &mut Ui) {
        let mut typed = match &self.answer.entry.value {
            Some(AnswerValue::Text(text) | AnswerValue::Number(text)) => text.clone(),
            Some(_) | None => String::new(),
        };
        if field::bare(ui, &tr!("reply-answer-of", question = self.title), "", 146.0, &mut typed)
            .changed()
        {
            self.answer.choose(match self.question.answer {
                Some(OpenAnswerKind::Percent | OpenAnswerKind::Number) => {
                    AnswerValue::Number(typed)
                }
                Some(OpenAnswerKind::Text) | None => AnswerValue::Text(typed),
            });
        }
    }
}
