//! The user's name, author line, logo and template, which all workspaces on this device share.
//!
//! Each is a file in the data directory. None is exchanged with other devices.
//!
//! **Invariant:** a report takes no text from here. The author line is copied into a review before
//! its first signature.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use muster_core::{
    setup::library,
    text::{
        advice::{Advice, io_message},
        i18n::tr,
    },
};
use muster_model::{
    content::action::MAX_TITLE,
    findings::WriteJudgement,
    snapshot::{Review, Workspace},
};
use muster_scoring::answer::judgement::JudgementKey;
use muster_system::{input_files, output_files};

use crate::{logo::Logo, template};

/// A text of the profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProfileText {
    /// The user's name in a new workspace.
    Name,
    /// The line after “Prepared by”.
    Author,
    /// The user's email address, which their invitations carry.
    Email,
}

impl ProfileText {
    fn path(self, data_dir: &Path) -> PathBuf {
        library::profile_folder(data_dir).join(match self {
            Self::Name => "name.txt",
            Self::Author => "author.txt",
            Self::Email => "email.txt",
        })
    }

    /// Returns the text; `None` if it was never set or can't be read.
    pub fn read(self, data_dir: &Path) -> Option<String> {
        let bytes = input_files::read_file(&self.path(data_dir), 64 << 10).ok()?;
        Some(String::from_utf8(bytes).ok()?.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    /// Stores `text`, which may be empty.
    pub fn write(self, data_dir: &Path, text: &str) -> Result<(), Advice> {
        if text.chars().count() > MAX_TITLE {
            return Err(Advice::new(tr!("settings-profile-too-long", n = MAX_TITLE), ""));
        }
        write_file(&self.path(data_dir), text.trim().as_bytes())
    }
}

/// A file of the profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProfileFile {
    Logo,
    /// The presentation whose design the slides use.
    Template,
}

impl ProfileFile {
    pub const ALL: [Self; 2] = [Self::Logo, Self::Template];

    fn path(self, data_dir: &Path) -> PathBuf {
        match self {
            Self::Logo => library::profile_folder(data_dir).join("logo"),
            Self::Template => data_dir.join("template").join("slides.pptx"),
        }
    }

    /// Returns its path, if there is such a file.
    pub fn find(self, data_dir: &Path) -> Option<PathBuf> {
        Some(self.path(data_dir)).filter(|it| it.exists())
    }

    /// Checks that reports can use the file at `source`.
    pub fn check(self, source: &Path) -> Result<(), Advice> {
        match self {
            Self::Logo => read_logo(source).map(drop),
            Self::Template => template::read_template(source).map(drop).map_err(|it| it.advice()),
        }
    }

    /// Stores a copy of `source`. The earlier file stays if reports can't use this one.
    pub fn store(self, data_dir: &Path, source: &Path) -> Result<(), Advice> {
        self.check(source)?;
        write_file(&self.path(data_dir), &read_file(source)?)
    }

    /// Deletes the copy, if there is one.
    pub fn remove(self, data_dir: &Path) -> Result<(), Advice> {
        let Some(path) = self.find(data_dir) else { return Ok(()) };
        fs::remove_file(&path).map_err(|err| file_error(&path, &err))
    }
}

/// Reads a logo.
pub fn read_logo(path: &Path) -> Result<Logo, Advice> {
    Logo::new(read_file(path)?).ok_or_else(|| {
        let headline = tr!("settings-profile-no-logo", path = path.display().to_string());
        Advice::new(headline, tr!("settings-profile-no-logo-remedy"))
    })
}

/// Returns the intent that names `author` in `review`; `None` if the review has an author or was
/// ever signed.
pub fn name_author(workspace: &Workspace, review: &Review, author: &str) -> Option<WriteJudgement> {
    let has_author = review.settings.judged_text(&JudgementKey::PreparedBy).is_some();
    (!author.is_empty() && !has_author && !was_signed(workspace, review))
        .then(|| set_author(review, author))
}

/// Returns whether `review` has a signature, or is the correction of a finished review.
pub fn was_signed(workspace: &Workspace, review: &Review) -> bool {
    !review.corrections.is_empty()
        || workspace.sign_off(review.id).is_some_and(|it| !it.signatures.is_empty())
}

/// Returns the intent that sets the author line of `review`. An empty text removes it.
pub fn set_author(review: &Review, author: &str) -> WriteJudgement {
    let texts = vec![(JudgementKey::PreparedBy, author.to_owned())];
    WriteJudgement { review: review.id, texts }
}

fn read_file(path: &Path) -> Result<Vec<u8>, Advice> {
    input_files::read_file(path, template::MAX_BYTES).map_err(|err| file_error(path, &err))
}

fn write_file(path: &Path, bytes: &[u8]) -> Result<(), Advice> {
    fs::create_dir_all(path.parent().unwrap_or(path))
        .and_then(|()| output_files::write_file(path, bytes))
        .map_err(|err| file_error(path, &err))
}

fn file_error(path: &Path, err: &io::Error) -> Advice {
    Advice::new(
        format!("{}: {}", path.display(), io_message(err)),
        tr!("settings-profile-file-remedy"),
    )
}
