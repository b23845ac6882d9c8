//! File dialogs, and reading and writing of files. All of it runs on background threads, so that no
//! frame waits for it.

mod chooser;

use std::{
    io,
    path::{Path, PathBuf},
    sync::mpsc::SyncSender,
};

use egui::{Context, Ui};
use muster_base::progress::WorkProgress;
use muster_core::{
    import::file_kind::FileKind,
    text::{
        advice::{self, Advice},
        i18n::tr,
    },
};
use muster_sync::format::bundle::UnwrittenFile;
use muster_system::{
    decrypted_copies::DecryptedCopy,
    desktop, input_files,
    output_files::{self, Overwrite},
};

use crate::{
    command::{Effect, Effects},
    page::long_work,
    state::long_task::LongTask,
    task::Task,
    theme::icon,
    widgets::{Button, feedback},
};
use chooser::{PathKind, choose_path};

pub use chooser::{ask_in_window, draw_path_dialog, save_into, set_dialog_owner};

/// Size limit of [`read_small_file`], in bytes.
const MAX_SMALL_FILE: u64 = 8 * 1024 * 1024;

/// A file that was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileContent {
    /// Its name, without its folder.
    pub name: String,
    pub bytes: Vec<u8>,
}

/// Lets the user choose a file, and reads it.
pub fn open_file(ctx: &Context, title: &str) -> Task<FileContent, String> {
    open_with(ctx, title, read_small_file)
}

/// Reads a file that was dropped on the window.
pub fn read_dropped(ctx: &Context, path: PathBuf) -> Task<FileContent, String> {
    read_with(ctx, move || Some(path), read_small_file)
}

/// Lets the user choose a file, and runs `make` with its path.
pub fn open_with<T: Send + 'static>(
    ctx: &Context,
    title: &str,
    make: impl FnOnce(&Path) -> Result<T, String> + Send + 'static,
) -> Task<T, String> {
    read_with(ctx, choose_path(ctx, title, PathKind::File), make)
}

/// Waits for `path`, and runs `make` with it as a [`LongTask`].
pub fn read_with<T: Send + 'static>(
    ctx: &Context,
    path: impl FnOnce() -> Option<PathBuf> + Send + 'static,
    make: impl FnOnce(&Path) -> Result<T, String> + Send + 'static,
) -> Task<T, String> {
    let own_ctx = ctx.clone();
    Task::spawn(ctx.clone(), move || {
        let path = path()?;
        LongTask::read(&own_ctx, tr!("files-reading", name = name_of(&path)), || make(&path))
    })
}

/// Lets the user choose one or more files.
pub fn choose_files(ctx: &Context, title: &str) -> Task<Vec<PathBuf>, String> {
    let paths = chooser::choose_files(ctx, title);
    Task::spawn(ctx.clone(), move || paths().map(Ok))
}

/// Lets the user choose a folder, and runs `make` with its path.
pub fn open_folder_with<T: Send + 'static>(
    ctx: &Context,
    title: &str,
    make: impl FnOnce(&Path) -> Result<T, String> + Send + 'static,
) -> Task<T, String> {
    let path = choose_path(ctx, title, PathKind::Folder);
    Task::spawn(ctx.clone(), move || path().map(|it| make(&it)))
}

/// Lets the user choose where to save a file. The returned function waits for the choice.
fn choose_save_path(ctx: &Context, name: &str) -> Box<dyn FnOnce() -> Option<PathBuf> + Send> {
    choose_path(ctx, tr!("files-save-title"), PathKind::NewFile(name.to_owned()))
}

/// Lets the user choose where to save a file, and returns the path.
pub fn choose_new_file(ctx: &Context, name: &str) -> Task<PathBuf, String> {
    let wait_for_path = choose_save_path(ctx, name);
    Task::spawn(ctx.clone(), move || wait_for_path().map(Ok))
}

/// Lets the user choose where to save a file, then makes its content and writes it. `make` also
/// returns a value for the caller.
pub fn save_with<T: Send + 'static>(
    ctx: &Context,
    name: &str,
    make: impl FnOnce() -> Result<(Vec<u8>, T), String> + Send + 'static,
) -> Task<(PathBuf, T), String> {
    let wait_for_path = choose_save_path(ctx, name);
    Task::spawn(ctx.clone(), move || {
        let path = wait_for_path()?;
        Some(make().and_then(|(bytes, value)| Ok((write_file(&path, &bytes)?, value))))
    })
}

/// Lets the user choose where to save a file with the content `bytes`, and writes it.
pub fn save_bytes(ctx: &Context, name: &str, bytes: Vec<u8>) -> Task<PathBuf, String> {
    let wait_for_path = choose_save_path(ctx, name);
    Task::spawn(ctx.clone(), move || wait_for_path().map(|path| write_file(&path, &bytes)))
}

/// Saves a sync file like [`save_bytes`]. Cancelling `progress` ends the task without a result.
pub fn save_sync_file(
    ctx: &Context,
    name: &str,
    content: UnwrittenFile,
    progress: WorkProgress,
) -> Task<PathBuf, String> {
    let wait_for_path = choose_save_path(ctx, name);
    let own_ctx = ctx.clone();
    Task::spawn(ctx.clone(), move || {
        let path = wait_for_path()?;
        own_ctx.request_repaint_after(feedback::PROGRESS_PACE);
        match output_files::save_unwritten(&path, &content, Overwrite::Allowed, &progress) {
            Ok(_size) => Some(Ok(path)),
            Err(_) if progress.is_cancelled() => None,
            Err(err) => Some(Err(not_written(&path, &err))),
        }
    })
}

/// Saves a file from another device like [`save_bytes`], and marks it as foreign.
pub fn save_foreign(ctx: &Context, name: &str, bytes: Vec<u8>) -> Task<PathBuf, String> {
    let wait_for_path = choose_save_path(ctx, &output_files::portable_name(name));
    Task::spawn(ctx.clone(), move || {
        Some(write_file(&wait_for_path()?, &bytes).inspect(|it| output_files::mark_as_foreign(it)))
    })
}

/// Saves a file like [`save_bytes`], if `check` accepts the chosen path.
pub fn save_checked(
    ctx: &Context,
    title: &'static str,
    name: &str,
    bytes: Vec<u8>,
    check: impl FnOnce(&Path) -> Result<(), String> + Send + 'static,
) -> Task<PathBuf, String> {
    let wait_for_path = choose_path(ctx, title, PathKind::NewFile(name.to_owned()));
    Task::spawn(ctx.clone(), move || {
        wait_for_path().map(|path| check(&path).and_then(|()| write_file(&path, &bytes)))
    })
}

/// Writes a file completely or not at all, and checks it by reading it again. Only the current user
/// can read it.
pub fn write_file(path: &Path, bytes: &[u8]) -> Result<PathBuf, String> {
    let target = muster_system::symlink::resolve_links(path);
    let written = target.and_then(|it| output_files::write_file(&it, bytes));
    written.map(|()| path.to_owned()).map_err(|err| not_written(path, &err))
}

fn not_written(path: &Path, err: &io::Error) -> String {
    tr!("files-not-written", path = path.display().to_string(), why = advice::io_message(err))
}

/// Draws buttons that open the file saved at `path`, or show it in its folder.
pub fn draw_saved_file_actions(ui: &mut Ui, effects: &mut Effects, path: &Path) {
    ui.horizontal_wrapped(|ui| {
        if can_open(path) && Button::secondary(tr!("files-open")).ui(ui).clicked() {
            effects.push(Effect::OpenFile(path.to_owned()));
        }
        let folder = Button::secondary(tr!("files-show")).icon(icon::FOLDER_OPEN);
        if folder.ui(ui).clicked() {
            effects.push(Effect::ShowInFolder(path.to_owned()));
        }
    });
}

/// Returns whether another program can open the file. Only Muster reads its own formats.
pub fn can_open(path: &Path) -> bool {
    FileKind::of(path).is_none()
}

/// Returns whether `name` is the name of a document. Other files could be programs, and are never
/// opened.
pub fn is_document(name: &str) -> bool {
    // Not translated: file extensions.
    let documents = [
        "bmp", "csv", "docx", "gif", "jpeg", "jpg", "json", "log", "md", "odp", "ods", "odt",
        "pdf", "png", "pptx", "rtf", "tif", "tiff", "txt", "webp", "xlsx", "xml", "yaml", "yml",
    ];

    extension_of(Path::new(name)).is_some_and(|it| documents.contains(&it.as_str()))
}

/// Returns whether `path` has the extension of a spreadsheet or a CSV file.
pub(crate) fn is_table(path: &Path) -> bool {
    // Not translated: file extensions.
    matches!(extension_of(path).as_deref(), Some("xlsx" | "xlsm" | "xls" | "ods" | "csv"))
}

/// Returns the extension of `path` in lower case.
pub(crate) fn extension_of(path: &Path) -> Option<String> {
    path.extension().map(|it| it.to_string_lossy().to_lowercase())
}

/// Returns the reason why a file couldn't be made or read, with its remedy.
pub fn describe_failure(advice: &Advice) -> String {
    format!("{}. {}", advice.headline, advice.remedy)
}

/// Writes a read-only copy, to be opened by another program.
pub fn copy_read_only(ctx: &Context, name: &str, bytes: Vec<u8>) -> Task<DecryptedCopy, String> {
    let name = name.to_owned();
    Task::spawn(ctx.clone(), move || {
        let copy = DecryptedCopy::write(&name, &bytes);
        Some(copy.map_err(|err| not_written(&std::env::temp_dir(), &err)))
    })
}

/// Receives the files that would be opened or shown, in place of the desktop.
#[derive(Clone)]
struct FileSink(SyncSender<PathBuf>);

/// Passes files to `sink` instead of opening or showing them, for tests.
pub fn launch_into(ctx: &Context, sink: SyncSender<PathBuf>) {
    ctx.data_mut(|it| it.insert_temp(egui::Id::NULL, FileSink(sink)));
}

/// Opens the file at `path` with the program that the desktop uses for it.
pub fn launch_file(ctx: &Context, path: PathBuf) -> Task<(), String> {
    pass_to_desktop(ctx, path, desktop::open_file)
}

/// Opens a `mailto:` link in the user's mail program. egui would give it to the browser.
pub(crate) fn launch_mail_link(ctx: &Context, link: String) -> Task<(), String> {
    pass_to_desktop(ctx, link.into(), |it| desktop::open_mail_link(&it.to_string_lossy()))
}

/// Shows the file at `path` in the file manager.
pub fn show_in_folder(ctx: &Context, path: PathBuf) -> Task<(), String> {
    pass_to_desktop(ctx, path, desktop::show_in_folder)
}

fn pass_to_desktop(
    ctx: &Context,
    path: PathBuf,
    pass: fn(&Path) -> io::Result<()>,
) -> Task<(), String> {
    match ctx.data(|it| it.get_temp(egui::Id::NULL)) {
        Some(FileSink(sink)) => Task::Done(sink.try_send(path).map_err(|err| err.to_string())),
        None => Task::spawn(ctx.clone(), move || {
            Some(pass(&path).map_err(|err| not_opened(&path, &err)))
        }),
    }
}

fn not_opened(path: &Path, err: &io::Error) -> String {
    // The file exists, so it is the program that opens files that wasn't found.
    let is_missing = err.kind() == io::ErrorKind::NotFound;
    let why = if is_missing { tr!("files-no-opener").to_owned() } else { err.to_string() };
    tr!("files-not-opened", path = path.display().to_string(), why = why)
}

/// Reads a file of at most 8 MB.
fn read_small_file(path: &Path) -> Result<FileContent, String> {
    read_within(path, MAX_SMALL_FILE)
}

/// Reads a file of at most `limit` bytes.
pub fn read_within(path: &Path, limit: u64) -> Result<FileContent, String> {
    let bytes = input_files::read_file(path, limit).map_err(|err| not_read(path, limit, &err))?;
    Ok(FileContent { name: name_of(path), bytes })
}

/// Returns the name of a file without its folder.
pub fn name_of(path: &Path) -> String {
    path.file_name().map_or_else(String::new, |it| it.to_string_lossy().into_owned())
}

/// Says why a file that may have `limit` bytes can't be read.
pub fn not_read(path: &Path, limit: u64, err: &io::Error) -> String {
    if err.kind() == io::ErrorKind::FileTooLarge {
        tr!("files-too-large", name = name_of(path), most = limit >> 20)
    } else {
        tr!("files-not-read", name = name_of(path), why = advice::io_message(err))
    }
}

/// The attempts of a dialog to save its file.
#[derive(Debug, Default)]
pub struct FileSaving {
    running: Task<PathBuf, String>,
    /// Reason why the last attempt failed.
    problem: Option<String>,
    progress: WorkProgress,
}

impl FileSaving {
    /// Asks for a place and saves a sync file there.
    pub fn begin(ctx: &Context, name: &str, content: UnwrittenFile) -> Self {
        let progress = WorkProgress::default();
        Self {
            running: save_sync_file(ctx, name, content, progress.clone()),
            problem: None,
            progress,
        }
    }

    /// Returns the path once the file is saved.
    pub fn finish(&mut self) -> Option<PathBuf> {
        self.running.take()?.map_err(|it| self.problem = Some(it)).ok()
    }

    /// Draws the last problem, and returns the button that saves the file.
    pub fn button(&self, ui: &mut Ui) -> Button<'static> {
        if let Some(sentence) = &self.problem {
            feedback::error_card(ui, sentence, tr!("bundles-another-place"), None);
        }
        if self.progress.percent().is_some() {
            long_work::cancellable(ui, tr!("bundles-being-saved"), &self.progress);
        }
        let busy = self.running.is_running().then_some(tr!("bundles-being-saved"));
        Button::primary(tr!("bundles-save")).icon(icon::SAVE).why_not(busy)
    }
}

#[cfg(unix)]
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_saved_file_is_readable_by_its_owner_only() {
        use std::os::unix::fs::PermissionsExt as _;

        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("muster-ticket.txt");
        std::fs::write(&path, "an older one").unwrap();
        write_file(&path, b"a ticket").unwrap();
        assert_eq!(std::fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
    }
}
