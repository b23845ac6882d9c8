//! The files that are chosen for a check. They are stored with it, once it is saved.

use egui::Ui;
use muster_core::text::i18n::tr;
use muster_model::content::check::CheckFile;
use muster_scoring::answer::evidence::MAX_FILE;

use crate::{
    files::{self, FileContent},
    task::Task,
    theme::icon,
    widgets::{Button, feedback, text},
};

/// The chosen files, and the dialog that chooses another.
#[derive(Debug, Default)]
pub struct CheckFiles {
    pub chosen: Vec<CheckFile>,
    choosing: Task<FileContent, String>,
    /// The reason why the last file can't be attached.
    problem: Option<String>,
}

impl CheckFiles {
    pub fn ui(&mut self, ui: &mut Ui) {
        match self.choosing.take() {
            Some(Ok(FileContent { name, bytes })) => {
                self.chosen.push(CheckFile { name, bytes: bytes.into() });
            }
            Some(Err(problem)) => self.problem = Some(problem),
            None => {}
        }
        ui.horizontal_wrapped(|ui| {
            if Button::ghost(tr!("answer-attach")).icon(icon::PAPERCLIP).ui(ui).clicked() {
                self.problem = None;
                self.choosing = files::open_with(ui.ctx(), tr!("answer-attach"), |it| {
                    files::read_within(it, MAX_FILE)
                });
            }
            self.chosen.retain(|it| !draw_removable(ui, &it.name));
        });
        if let Some(problem) = &self.problem {
            feedback::error_card(ui, tr!("answer-not-attached"), problem, None);
        }
    }
}

/// Draws the name of a file. Returns whether the user takes it out.
pub fn draw_removable(ui: &mut Ui, name: &str) -> bool {
    text::body(ui, name);
    Button::icon_only(icon::TRASH_2, &tr!("answer-take-out", file = name)).ui(ui).clicked()
}
