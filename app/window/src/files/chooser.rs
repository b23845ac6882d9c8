//! Asks the user for the path of a file or folder: with the file dialog of the desktop, or with a
//! text field in the window if the desktop has no file dialog.
//!
//! The state is kept in egui's temporary data, where both the window and the waiting thread can
//! reach it. Each value is found by its type, so all of them use the id `Id::NULL`.

use std::{
    path::{Path, PathBuf},
    pin::{Pin, pin},
    sync::{
        Arc,
        mpsc::{SyncSender, sync_channel},
    },
    task::{self, Poll, Wake, Waker},
    thread::{self, Thread},
};

use egui::{Context, Id, Key, Ui};
use muster_core::text::i18n::tr;
use muster_system::{desktop, installation};

use crate::widgets::{
    Button,
    dialog::{self, DialogResult},
    feedback, field,
};

/// Kind of path to choose.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum PathKind {
    /// A file that exists.
    File,
    /// A file, or a folder with several.
    Files,
    /// A folder that exists.
    Folder,
    /// A file to write, with its suggested name.
    NewFile(String),
}

/// Dialog of the window that replaces the file dialog of the desktop.
#[derive(Debug, Clone)]
struct PathDialog {
    title: String,
    kind: PathKind,
    /// The folder that relative paths start from.
    folder: PathBuf,
    typed: String,
    /// Reason why the last path couldn't be used; empty at first.
    problem: String,
    /// Receives the typed path, or `None` if the dialog is cancelled.
    answer: SyncSender<Option<String>>,
}

/// Folder in which all files are saved without asking.
#[derive(Debug, Clone)]
struct SaveInto(PathBuf);

/// Set if the window runs without a desktop.
#[derive(Debug, Clone, Copy)]
struct NoDesktop;

/// Saves every file into `folder` under its suggested name, without asking: for automated use of
/// the window.
pub fn save_into(ctx: &Context, folder: &Path) {
    ctx.data_mut(|it| it.insert_temp(Id::NULL, SaveInto(folder.to_owned())));
}

/// Always asks for paths in the window, as on a desktop without a file dialog.
pub fn ask_in_window(ctx: &Context) {
    ctx.data_mut(|it| it.insert_temp(Id::NULL, NoDesktop));
}

/// Makes `window` the owner of file dialogs, so that they stay in front of it and block it.
pub fn set_dialog_owner(window: &eframe::CreationContext<'_>) {
    let template = rfd::AsyncFileDialog::new().set_parent(window);
    window.egui_ctx.data_mut(|it| it.insert_temp(Id::NULL, template));
}

/// An open dialog of the desktop.
type DesktopDialog = Pin<Box<dyn Future<Output = Option<rfd::FileHandle>> + Send>>;

/// Asks for a path. The returned function blocks until the user has answered, so call it on a
/// background thread.
pub(super) fn choose_path(
    ctx: &Context,
    title: &str,
    kind: PathKind,
) -> Box<dyn FnOnce() -> Option<PathBuf> + Send> {
    if let (PathKind::NewFile(name), Some(SaveInto(folder))) =
        (&kind, ctx.data(|it| it.get_temp(Id::NULL)))
    {
        let path = folder.join(name);
        return Box::new(move || Some(path));
    }
    // Some systems require that the dialog is created on the thread of the window. On Linux it
    // opens only when it is awaited.
    let mut dialog = desktop_dialog(ctx, title);
    let chosen: DesktopDialog = match &kind {
        PathKind::File | PathKind::Files => Box::pin(dialog.pick_file()),
        PathKind::Folder => Box::pin(dialog.pick_folder()),
        PathKind::NewFile(name) => {
            if let Some((_, extension)) = name.rsplit_once('.') {
                dialog = dialog.add_filter(extension.to_uppercase(), &[extension]);
            }
            Box::pin(dialog.set_file_name(name).save_file())
        }
    };
    let ctx = ctx.clone();
    let title = title.to_owned();
    Box::new(move || {
        if has_desktop_dialog(&ctx) {
            let path = block_on(chosen)?.path().to_owned();
            // The desktop has asked about replacing only the file that was chosen.
            let completed = add_extension(&kind, path.clone());
            return Some(if completed.exists() { path } else { completed });
        }
        ask_in_dialog(&ctx, title, kind)
    })
}

/// Asks for any number of files, like [`choose_path`]. The dialog of the window takes one.
pub(super) fn choose_files(
    ctx: &Context,
    title: &str,
) -> impl FnOnce() -> Option<Vec<PathBuf>> + Send + use<> {
    let chosen = desktop_dialog(ctx, title).pick_files();
    let ctx = ctx.clone();
    let title = title.to_owned();
    move || {
        if has_desktop_dialog(&ctx) {
            return Some(block_on(chosen)?.iter().map(|it| it.path().to_owned()).collect());
        }
        Some(vec![ask_in_dialog(&ctx, title, PathKind::Files)?])
    }
}

fn desktop_dialog(ctx: &Context, title: &str) -> rfd::AsyncFileDialog {
    let template = ctx.data(|it| it.get_temp::<rfd::AsyncFileDialog>(Id::NULL));
    let dialog = template.unwrap_or_default().set_title(title);
    match installation::portable_folder() {
        Some(folder) => dialog.set_directory(folder),
        None => dialog,
    }
}

fn has_desktop_dialog(ctx: &Context) -> bool {
    ctx.data(|it| it.get_temp::<NoDesktop>(Id::NULL)).is_none() && desktop::has_file_dialog()
}

/// Unparks a thread that waits in [`block_on`].
struct ThreadWaker(Thread);

impl Wake for ThreadWaker {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
    }
}

/// Blocks this thread until `future` is ready.
fn block_on<F: Future>(future: F) -> F::Output {
    let mut future = pin!(future);
    let waker = Waker::from(Arc::new(ThreadWaker(thread::current())));
    let mut context = task::Context::from_waker(&waker);
    loop {
        match future.as_mut().poll(&mut context) {
            Poll::Ready(it) => return it,
            Poll::Pending => thread::park(),
        }
    }
}

/// Asks in the window until the path can be used or the dialog is cancelled. Blocks this thread.
fn ask_in_dialog(ctx: &Context, title: String, kind: PathKind) -> Option<PathBuf> {
    let folder = usual_folder();
    let typed = match &kind {
        PathKind::NewFile(name) => folder.join(name),
        // Joining an empty name adds a separator at the end.
        PathKind::File | PathKind::Files | PathKind::Folder => folder.join(""),
    };
    let suggested = typed.display().to_string();
    let typed = suggested.clone();
    let (answer, answered) = sync_channel(1);
    let mut prompt = PathDialog { title, kind, folder, typed, problem: String::new(), answer };
    // An existing file is replaced if the user enters its path twice.
    let mut path_to_replace = None;
    loop {
        ctx.data_mut(|it| it.insert_temp(Id::NULL, prompt.clone()));
        ctx.request_repaint();
        let typed = answered.recv().ok().flatten()?;
        let path = parse_path(&prompt.folder, without_suggestion(&suggested, &typed));
        let path = add_extension(&prompt.kind, path);
        match check_path(&prompt.kind, &path) {
            PathCheck::Usable => return Some(path),
            PathCheck::Exists if path_to_replace.as_ref() == Some(&path) => return Some(path),
            PathCheck::Exists => {
                prompt.problem = tr!("files-exists", path = path.display().to_string());
                path_to_replace = Some(path);
            }
            PathCheck::Unusable(sentence) => prompt.problem = sentence,
        }
        prompt.typed = typed;
    }
}

/// Returns the absolute path that was typed or pasted after the `suggested` one; else all that was
/// typed.
fn without_suggestion<'a>(suggested: &str, typed: &'a str) -> &'a str {
    let Some(added) = typed.strip_prefix(suggested) else { return typed };
    let unquoted = added.trim_start_matches([' ', '"', '\'']);
    if unquoted.starts_with("~/") || Path::new(unquoted).has_root() { added } else { typed }
}

/// Adds the extension of the suggested name to the path of a new file that has none.
fn add_extension(kind: &PathKind, mut path: PathBuf) -> PathBuf {
    let PathKind::NewFile(name) = kind else { return path };
    // The end of a name such as “review 2026.1” isn't an extension.
    let typed = path.extension().unwrap_or_default().to_string_lossy();
    let has_extension =
        !typed.is_empty() && typed.chars().all(|it| it.is_alphabetic() || it == '-');
    if let Some(extension) = Path::new(name).extension()
        && !has_extension
        && !path.is_dir()
    {
        path.add_extension(extension);
    }
    path
}

/// Returns the folder of a portable program, else the folder for downloads, else the home folder.
fn usual_folder() -> PathBuf {
    if let Some(folder) = installation::portable_folder() {
        return folder;
    }
    let Some(user) = directories::UserDirs::new() else { return PathBuf::from(".") };
    let home = user.home_dir();
    // Not translated: the name of a folder.
    let downloads = user.download_dir().map_or_else(|| home.join("Downloads"), Path::to_owned);

    if downloads.is_dir() { downloads } else { home.to_owned() }
}

/// Parses a typed path. `~` stands for the home folder, quotes are removed, and a relative path
/// starts from `folder`.
fn parse_path(folder: &Path, typed: &str) -> PathBuf {
    let typed = typed.trim();
    let quoted = |quote| typed.strip_prefix(quote)?.strip_suffix(quote);
    let typed = quoted('"').or_else(|| quoted('\'')).unwrap_or(typed);
    let user = directories::UserDirs::new();
    match (typed.strip_prefix("~/"), user) {
        (Some(rest), Some(user)) => user.home_dir().join(rest),
        (Some(_) | None, _) => folder.join(typed),
    }
}

/// Result of checking a path.
#[derive(Debug, PartialEq, Eq)]
enum PathCheck {
    Usable,
    /// An existing file would be replaced.
    Exists,
    /// The path can't be used, with the reason.
    Unusable(String),
}

fn check_path(kind: &PathKind, path: &Path) -> PathCheck {
    let name = path.display().to_string();
    match kind {
        PathKind::File if path.is_file() => PathCheck::Usable,
        PathKind::Files if path.exists() => PathCheck::Usable,
        PathKind::File | PathKind::NewFile(_) if path.is_dir() => {
            PathCheck::Unusable(tr!("files-is-folder", path = name))
        }
        PathKind::File | PathKind::Files => PathCheck::Unusable(tr!("files-no-file", path = name)),
        PathKind::Folder if path.is_dir() => PathCheck::Usable,
        PathKind::Folder => PathCheck::Unusable(tr!("files-no-folder", path = name)),
        PathKind::NewFile(_) if path.exists() => PathCheck::Exists,
        PathKind::NewFile(_) if path.parent().is_some_and(Path::is_dir) => PathCheck::Usable,
        PathKind::NewFile(_) => {
            let folder = path.parent().unwrap_or(path).display().to_string();
            PathCheck::Unusable(tr!("files-no-folder", path = folder))
        }
    }
}

/// Draws the dialog that asks for a path, if it is open.
pub fn draw_path_dialog(ui: &mut Ui) {
    let ctx = ui.ctx().clone();
    let Some(mut prompt) = ctx.data(|it| it.get_temp::<PathDialog>(Id::NULL)) else { return };
    let is_new_file = matches!(prompt.kind, PathKind::NewFile(_));
    let title = prompt.title.clone();
    let result = dialog::show(ui, &title, 560.0, |ui| {
        dialog::head(ui, &title, tr!("files-no-dialog"));
        let label = match prompt.kind {
            PathKind::File | PathKind::Files | PathKind::NewFile(_) => tr!("files-path"),
            PathKind::Folder => tr!("files-folder"),
        };
        let typed = field::field(ui, label, "", &mut prompt.typed);
        // Enter makes the field lose the focus. This has to be checked before the field requests
        // the focus again.
        let is_entered = typed.lost_focus() && ui.input(|it| it.key_pressed(Key::Enter));
        if ui.memory(|it| it.focused().is_none()) {
            typed.request_focus();
        }
        if !prompt.problem.is_empty() {
            feedback::error_card(ui, &prompt.problem, "", None);
        }
        let label = if is_new_file { tr!("files-save") } else { tr!("files-open") };
        let why_not = prompt.typed.trim().is_empty().then_some(tr!("files-path-first"));
        dialog::confirm(ui, Button::primary(label).why_not(why_not))
            .or((is_entered && why_not.is_none()).then_some(true))
    });
    dialog::raise(ui, &title);
    let answer = match result {
        DialogResult::Open => {
            ctx.data_mut(|it| it.insert_temp(Id::NULL, prompt));
            return;
        }
        DialogResult::With(true) => Some(prompt.typed),
        DialogResult::With(false) | DialogResult::Dismissed => None,
    };
    ctx.data_mut(|it| it.remove::<PathDialog>(Id::NULL));
    if prompt.answer.try_send(answer).is_err() {
        tracing::debug!("nothing waits for this path any more");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typed_path_may_be_quoted_relative_or_start_with_a_tilde() {
        let folder = Path::new("/home/ana/Downloads");
        assert_eq!(parse_path(folder, " /tmp/a b.pdf "), Path::new("/tmp/a b.pdf"));
        assert_eq!(parse_path(folder, "'/tmp/a.pdf'"), Path::new("/tmp/a.pdf"));
        assert_eq!(parse_path(folder, "report.pdf"), folder.join("report.pdf"));
        assert!(!parse_path(folder, "~/report.pdf").starts_with("~"));
    }

    #[test]
    fn an_absolute_path_replaces_the_suggested_one() {
        assert_eq!(without_suggestion("/home/ana/", "/home/ana//tmp/a.pdf"), "/tmp/a.pdf");
        assert_eq!(without_suggestion("/home/ana/r.pdf", "/home/ana/r.pdf~/a.pdf"), "~/a.pdf");
        assert_eq!(without_suggestion("/home/ana/", "/home/ana/a.pdf"), "/home/ana/a.pdf");
    }

    #[test]
    fn a_new_file_without_an_extension_gets_the_suggested_one() {
        let save = PathKind::NewFile("report.pdf".to_owned());
        for (typed, saved) in [("keep", "keep.pdf"), ("v1.2", "v1.2.pdf"), ("a.PDF", "a.PDF")] {
            assert_eq!(add_extension(&save, typed.into()), Path::new(saved));
        }
        let name = "Request.muster-request";
        assert_eq!(
            add_extension(&PathKind::NewFile(name.to_owned()), name.into()),
            Path::new(name)
        );
    }

    #[test]
    fn a_path_that_can_not_be_used_gets_a_reason() {
        let dir = tempfile::tempdir().unwrap();
        let existing = dir.path().join("existing.txt");
        let new = dir.path().join("new.txt");
        std::fs::write(&existing, "").unwrap();
        let save = PathKind::NewFile("new.txt".to_owned());
        assert_eq!(check_path(&save, &new), PathCheck::Usable);
        assert_eq!(check_path(&save, &existing), PathCheck::Exists);
        assert!(matches!(
            check_path(&save, &dir.path().join("no/new.txt")),
            PathCheck::Unusable(_)
        ));
        assert!(matches!(check_path(&save, dir.path()), PathCheck::Unusable(_)));
        assert_eq!(check_path(&PathKind::File, &existing), PathCheck::Usable);
        assert_eq!(check_path(&PathKind::Files, existing.parent().unwrap()), PathCheck::Usable);
        assert!(matches!(check_path(&PathKind::File, &new), PathCheck::Unusable(_)));
        assert_eq!(check_path(&PathKind::Folder, dir.path()), PathCheck::Usable);
        assert!(matches!(check_path(&PathKind::Folder, &existing), PathCheck::Unusable(_)));
    }
}
