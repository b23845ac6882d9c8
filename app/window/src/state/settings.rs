//! Settings that are kept between sessions. They contain no data of a workspace.

use std::{fs, path::Path};

use muster_core::text::i18n::{LanguageSetting, tr};
use serde::{Deserialize, Serialize};

use crate::theme::{Appearance, Contrast, Motion};

/// Size of the largest settings file that is read, in bytes.
const MAX_LENGTH: u64 = 64 * 1024;
/// Smallest size of text, in percent.
pub const MIN_TEXT_PERCENT: u16 = 70;
/// Largest size of text, in percent.
pub const MAX_TEXT_PERCENT: u16 = 200;
/// Difference between two sizes of text, in percent.
const TEXT_PERCENT_STEP: i32 = 10;

/// Settings of this device.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct WindowSettings {
    /// Light or dark.
    pub appearance: Appearance,
    /// Normal or high contrast.
    pub contrast: Contrast,
    /// Full or reduced motion.
    pub motion: Motion,
    pub language: LanguageSetting,
    pub mail_way: MailWay,
    /// Size of text in percent.
    pub text_percent: u16,
    /// Inner size of the window in points, while it isn't maximised.
    pub size: Option<(f32, f32)>,
    pub is_maximised: bool,
    /// Name of this device, as entered last.
    pub device: String,
    /// Name of the user, as entered last.
    pub me: String,
}

/// The way in which a mail gets into the user's mail program.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MailWay {
    /// Its file is opened.
    #[default]
    #[serde(rename = "draft")]
    File,
    /// A link opens a new mail.
    NewMail,
    /// Its text is copied.
    Copy,
}

impl MailWay {
    pub const ALL: [Self; 3] = [Self::File, Self::NewMail, Self::Copy];

    /// Returns the programs that it suits.
    pub fn label(self) -> &'static str {
        match self {
            Self::File => tr!("ask-way-draft"),
            Self::NewMail => tr!("ask-way-new-mail"),
            Self::Copy => tr!("ask-way-copy"),
        }
    }

    /// Returns the text of the button for the mail to `name`.
    pub fn describe(self, name: &str) -> String {
        match self {
            Self::File => tr!("ask-open-for", name = name),
            Self::NewMail => tr!("ask-new-mail-to", name = name),
            Self::Copy => tr!("ask-copy-for", name = name),
        }
    }
}

/// A change of one setting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SettingChange {
    /// Light or dark.
    Appearance(Appearance),
    /// Normal or high contrast.
    Contrast(Contrast),
    /// Full or reduced motion.
    Motion(Motion),
    Language(LanguageSetting),
    MailWay(MailWay),
    /// Names of this person and device, suggested for the next workspace.
    Names {
        /// The person.
        me: String,
        /// The device.
        device: String,
    },
}

impl Default for WindowSettings {
    fn default() -> Self {
        Self {
            appearance: Appearance::System,
            contrast: Contrast::Normal,
            motion: Motion::Full,
            language: LanguageSetting::System,
            mail_way: MailWay::default(),
            text_percent: 100,
            size: None,
            is_maximised: false,
            device: String::new(),
            me: String::new(),
        }
    }
}

/// Settings could not be read or written; the window starts with defaults.
#[derive(Debug, thiserror::Error)]
pub enum SettingsError {
    /// The file holds no valid settings.
    #[error("the settings file can't be read: {0}")]
    Damaged(#[source] serde_json::Error),
    /// The disk failed.
    #[error("the settings file can't be used: {0}")]
    Disk(#[source] std::io::Error),
    /// The file is larger than the size limit.
    #[error("the settings file is too long")]
    TooLong,
}

impl WindowSettings {
    /// Reads `file`. Returns the defaults if there is none, and an error as well if it can't be
    /// read.
    pub fn read(file: &Path) -> (Self, Option<SettingsError>) {
        match Self::try_read(file) {
            Ok(settings) => (settings.with_valid_values(), None),
            Err(err) => (Self::default(), Some(err)),
        }
    }

    fn try_read(file: &Path) -> Result<Self, SettingsError> {
        let length = match fs::metadata(file) {
            Ok(it) => it.len(),
            Err(err) if err.kind() == std::io::ErrorKind::NotFound => return Ok(Self::default()),
            Err(err) => return Err(SettingsError::Disk(err)),
        };
        if length > MAX_LENGTH {
            return Err(SettingsError::TooLong);
        }
        let bytes = fs::read(file).map_err(SettingsError::Disk)?;
        serde_json::from_slice(&bytes).map_err(SettingsError::Damaged)
    }

    /// Writes a temporary file and renames it to `file`, so that `file` is never incomplete.
    pub fn write(&self, file: &Path) -> Result<(), SettingsError> {
        let folder = file.parent().unwrap_or_else(|| Path::new("."));
        fs::create_dir_all(folder).map_err(SettingsError::Disk)?;
        let text = serde_json::to_vec_pretty(self).map_err(SettingsError::Damaged)?;
        muster_system::output_files::write_file(file, &text).map_err(SettingsError::Disk)
    }

    /// Limits every value to a sensible range: the file may have been edited.
    fn with_valid_values(self) -> Self {
        let is_valid = |length: f32| length.is_finite() && (200.0..=20_000.0).contains(&length);
        let size = self.size.filter(|(width, height)| is_valid(*width) && is_valid(*height));
        let shorten = |text: String| text.chars().take(200).collect();
        Self {
            text_percent: self.text_percent.clamp(MIN_TEXT_PERCENT, MAX_TEXT_PERCENT),
            size,
            device: shorten(self.device),
            me: shorten(self.me),
            ..self
        }
    }

    /// Returns the name that this device gets in a new workspace.
    pub fn device_name(&self) -> String {
        let known = self.device.trim();
        if known.is_empty() { tr!("welcome-device-default") } else { known }.to_owned()
    }

    /// Applies `change`.
    pub fn change(&mut self, change: SettingChange) {
        match change {
            SettingChange::Appearance(it) => self.appearance = it,
            SettingChange::Contrast(it) => self.contrast = it,
            SettingChange::MailWay(it) => self.mail_way = it,
            SettingChange::Motion(it) => self.motion = it,
            SettingChange::Language(it) => self.language = it,
            SettingChange::Names { me, device } => {
                self.me = me;
                self.device = device;
            }
        }
    }

    /// Returns the size of text as a factor.
    pub fn zoom(&self) -> f32 {
        f32::from(self.text_percent) / 100.0
    }

    /// Enlarges text by `steps`, or reduces it if they are negative; 0 restores the normal size.
    pub fn zoom_by(&mut self, steps: i16) {
        let wanted = i32::from(self.text_percent) + i32::from(steps) * TEXT_PERCENT_STEP;
        let min = i32::from(MIN_TEXT_PERCENT);
        let max = i32::from(MAX_TEXT_PERCENT);
        let percent = if steps == 0 { 100 } else { wanted.clamp(min, max) };
        self.text_percent = u16::try_from(percent).unwrap_or(100);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_survive_a_restart() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("deep/window.json");
        let mut settings =
            WindowSettings { device: "Laptop".to_owned(), ..WindowSettings::default() };
        settings.zoom_by(2);
        settings.write(&file).unwrap();
        let (read, problem) = WindowSettings::read(&file);
        assert!(problem.is_none());
        assert_eq!(read, settings);
    }

    #[test]
    fn garbage_gives_defaults_and_a_reason() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("window.json");
        for garbage in [&b"\xff\x00"[..], b"{", b"3", b"{\"text_percent\": -4}"] {
            fs::write(&file, garbage).unwrap();
            let (read, problem) = WindowSettings::read(&file);
            assert_eq!(read, WindowSettings::default());
            assert!(problem.is_some(), "{garbage:?}");
        }
    }

    #[test]
    fn invalid_values_are_limited() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("window.json");
        fs::write(&file, r#"{"text_percent": 9000, "size": [1e30, 3], "new": true}"#).unwrap();
        let (read, problem) = WindowSettings::read(&file);
        assert!(problem.is_none());
        assert_eq!((read.text_percent, read.size), (200, None));
    }

    #[test]
    fn without_a_file_there_are_defaults_and_no_error() {
        let dir = tempfile::tempdir().unwrap();
        let (read, problem) = WindowSettings::read(&dir.path().join("none.json"));
        assert_eq!(read, WindowSettings::default());
        assert!(problem.is_none());
    }
}
