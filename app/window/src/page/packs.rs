//! Frameworks and crosswalks on this device: the shipped ones, and the *library* of imported ones,
//! which is read from the disk.
//!
//! A *crosswalk* lists the related questions of two frameworks.

use std::{path::PathBuf, sync::Arc};

use itertools::Itertools as _;
use muster_core::{
    setup::library::{self, FrameworkLibrary},
    text::i18n,
};
use muster_model::series::crosswalk::Crosswalk;
use muster_scoring::framework::{Framework, shipped_frameworks};

use crate::task::Task;

/// Frameworks on this device. Imported ones are read from the disk in the background.
#[derive(Debug, Default)]
pub struct FrameworkPacks {
    /// Frameworks that are part of Muster.
    shipped: Vec<Arc<Framework>>,
    /// Imported frameworks and crosswalks.
    library: FrameworkLibrary,
    reading: Task<FrameworkLibrary, String>,
    /// Whether reading has begun for the current folders.
    is_requested: bool,
    /// Folders that the library was read from.
    folders: Vec<PathBuf>,
}

impl FrameworkPacks {
    /// Reads the imported frameworks from `folders` if that hasn't happened yet, and switches all
    /// frameworks to the language of the window. To be called in each frame.
    pub fn update(&mut self, ctx: &egui::Context, folders: Vec<PathBuf>) {
        if self.folders != folders {
            // Each workspace has its own imported frameworks.
            *self = Self { shipped: std::mem::take(&mut self.shipped), folders, ..Self::default() };
        }
        if self.shipped.is_empty() {
            self.shipped = shipped_frameworks();
        }
        if !self.is_requested && !self.folders.is_empty() {
            self.is_requested = true;
            let folders = self.folders.clone();
            let read = move || Some(Ok(library::read_library(&folders)));
            self.reading = Task::spawn(ctx.clone(), read);
        }
        if let Some(Ok(library)) = self.reading.take() {
            self.library = library;
        }
        // Copies a framework only if the language has changed.
        for it in self.shipped.iter_mut().chain(&mut self.library.frameworks) {
            *it = it.in_language(i18n::current_locale().code());
        }
    }

    /// Reads the imported frameworks again, because one was added.
    pub fn read_again(&mut self) {
        self.is_requested = false;
    }

    /// Returns whether imported frameworks are being read.
    pub fn is_reading(&self) -> bool {
        self.reading.is_running()
    }

    /// Returns a sentence about each file that couldn't be read.
    pub fn problems(&self) -> &[String] {
        &self.library.problems
    }

    /// Returns the imported crosswalks.
    pub fn crosswalks(&self) -> &[Arc<Crosswalk>] {
        &self.library.crosswalks
    }

    /// Returns the frameworks that are part of Muster.
    pub fn shipped(&self) -> &[Arc<Framework>] {
        &self.shipped
    }

    /// Returns the frameworks that are part of Muster, then the imported ones, each once.
    pub fn all(&self) -> Vec<Arc<Framework>> {
        let all = self.shipped.iter().chain(&self.library.frameworks);
        all.unique_by(|it| it.hash()).cloned().collect()
    }
}
