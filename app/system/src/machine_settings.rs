//! The settings file with which an IT department restricts Muster for all users of a computer.
//!
//! **Invariant:** the file replaces no consent. One that can't be read allows no relay and no sync
//! in the background. `assets/guides/en/it.md` describes it for administrators.

use std::{
    env, io,
    path::{Path, PathBuf},
    sync::LazyLock,
};

use muster_base::text;
use muster_sync::{
    format::{direct_sync::RelayOperator, relay::RelayUrl},
    transport::net::{AllowedRelays, ProxyUrl},
};
use serde::Deserialize;

use crate::input_files;

/// Variable that names a file to try out. It counts only on a computer that has none, so it can't
/// lift a restriction.
const TRIAL_VARIABLE: &str = "MUSTER_SETTINGS";
/// Size of the largest file that is read, in bytes.
const MAX_LENGTH: u64 = 64 * 1024;

static AT_START: LazyLock<MachineSettings> = LazyLock::new(MachineSettings::read);

/// The restrictions and suggestions that are in force.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MachineSettings {
    /// `None` allows every relay.
    pub relays: Option<AllowedRelays>,
    pub forbids_background: bool,
    /// The relay that new organisations are offered in place of the public ones.
    pub suggested_relay: Option<RelayUrl>,
    /// The address at which people get Muster.
    pub download: Option<String>,
    /// The proxy for users who have entered none.
    pub proxy: Option<ProxyUrl>,
    pub file: SettingsFile,
}

/// The origin of the [`MachineSettings`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum SettingsFile {
    #[default]
    Missing,
    InForce(PathBuf),
    /// Others than administrators can change it, so it has no effect.
    Untrusted(PathBuf),
    /// It can't be read. The reason is in English.
    Damaged {
        path: PathBuf,
        reason: String,
    },
}

/// The content of the file. A misspelt key is an error, because ignoring it would lift a
/// restriction.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Content {
    relays: Option<Vec<String>>,
    background: Option<bool>,
    suggested_relay: Option<String>,
    download: Option<String>,
    proxy: Option<String>,
}

impl MachineSettings {
    /// Returns the settings that this process has read first, and follows until it ends.
    pub fn current() -> &'static Self {
        &AT_START
    }

    /// Applies the relays and the proxy to the whole process. Call it before the first node starts.
    pub fn enforce(&self) {
        self.relays.iter().for_each(AllowedRelays::enforce);
        self.proxy.iter().for_each(ProxyUrl::set_as_default);
    }

    /// Reads the file as it is now.
    pub fn read() -> Self {
        let of_machine = usual_path().map_or_default(|it| Self::read_trusted(&it));
        match env::var_os(TRIAL_VARIABLE) {
            Some(path) if of_machine.file == SettingsFile::Missing => {
                Self::read_file(Path::new(&path))
            }
            Some(_) | None => of_machine,
        }
    }

    fn read_trusted(path: &Path) -> Self {
        if is_open_to_users(path) {
            return Self { file: SettingsFile::Untrusted(path.to_owned()), ..Self::default() };
        }
        Self::read_file(path)
    }

    fn read_file(path: &Path) -> Self {
        let parsed = match input_files::read_file(path, MAX_LENGTH) {
            Ok(bytes) => text::decode(&bytes)
                .map_or_else(|| Err("it is not text".to_owned()), |it| Self::parse(&it.text)),
            // A link that leads nowhere was meant to restrict something.
            Err(err) if err.kind() == io::ErrorKind::NotFound && !path.is_symlink() => {
                return Self::default();
            }
            Err(err) => Err(err.to_string()),
        };
        let path = path.to_owned();
        match parsed {
            Ok(settings) => Self { file: SettingsFile::InForce(path), ..settings },
            Err(reason) => Self {
                relays: Some(AllowedRelays::default()),
                forbids_background: true,
                file: SettingsFile::Damaged { path, reason },
                ..Self::default()
            },
        }
    }

    fn parse(text: &str) -> Result<Self, String> {
        let content: Content = toml::from_str(text).map_err(|err| describe_error(text, &err))?;
        let relays = content.relays.as_deref().map(parse_relays).transpose()?;
        let suggested_relay = content.suggested_relay.as_deref().map(parse_relay).transpose()?;
        if let (Some(allowed), Some(suggested)) = (&relays, &suggested_relay)
            && !allowed.contains(suggested)
        {
            return Err(format!("the suggested relay {suggested} isn't among `relays`"));
        }
        if let Some(address) = content.download.as_deref().filter(|it| !is_web_address(it)) {
            return Err(format!("“{}” is not a web address", address.escape_debug()));
        }
        let proxy = content.proxy.as_deref().map(str::parse).transpose();
        Ok(Self {
            relays,
            proxy: proxy.map_err(|_malformed| "`proxy` is not the address of an HTTP proxy")?,
            forbids_background: content.background == Some(false),
            suggested_relay,
            download: content.download,
            file: SettingsFile::Missing,
        })
    }
}

/// Returns the address at which people get Muster: that of their IT department, or else the
/// project's releases.
pub fn download_address() -> Option<String> {
    let repository = env!("CARGO_PKG_REPOSITORY").trim_end_matches('/');
    let releases = (!repository.is_empty()).then(|| format!("{repository}/releases"));
    MachineSettings::current().download.clone().or(releases)
}

/// Puts the parser's message on one line, after the number of the line that it concerns.
fn describe_error(text: &str, err: &toml::de::Error) -> String {
    let message = err.message().trim().replace('\n', ": ");
    match err.span().and_then(|it| text.get(..it.start)) {
        Some(before) => format!("line {}: {message}", before.split('\n').count()),
        None => message,
    }
}

fn parse_relays(names: &[String]) -> Result<AllowedRelays, String> {
    let mut allowed = AllowedRelays::default();
    for name in names {
        if name == "public" {
            allowed.add(&RelayOperator::Public);
        } else {
            allowed.add(&RelayOperator::Own(parse_relay(name)?));
        }
    }
    Ok(allowed)
}

/// Parses the address or the host name of a relay.
fn parse_relay(text: &str) -> Result<RelayUrl, String> {
    let url = if text.contains("://") { text.parse() } else { format!("https://{text}").parse() };
    url.map_err(|_malformed| format!("“{}” is not the address of a relay", text.escape_debug()))
}

fn is_web_address(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let is_visible = |it: char| !it.is_whitespace() && !it.is_control();
    rest.is_some_and(|it| !it.is_empty() && it.chars().all(is_visible))
}

#[cfg(unix)]
#[expect(clippy::unnecessary_wraps, reason = "on Windows, the folder has to be looked up")]
fn usual_path() -> Option<PathBuf> {
    let folder = if cfg!(target_os = "macos") {
        "/Library/Application Support/Muster"
    } else {
        "/etc/muster"
    };
    Some(Path::new(folder).join("settings.toml"))
}

/// Returns the path in `Program Files`. `ProgramData` won't do, because any user can create files
/// there. The folder comes from the registry, because any user can set a variable.
#[cfg(windows)]
fn usual_path() -> Option<PathBuf> {
    let key = windows_registry::LOCAL_MACHINE.open(r"SOFTWARE\Microsoft\Windows\CurrentVersion");
    let folder = key.and_then(|it| it.get_string("ProgramFilesDir")).ok()?;
    Some(Path::new(&folder).join(r"Muster\settings.toml"))
}

/// Returns whether the file exists, and belongs to another user than root or can be written by all.
#[cfg(unix)]
fn is_open_to_users(path: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    path.metadata().is_ok_and(|it| it.uid() != 0 || it.mode() & 0o002 != 0)
}

/// Only administrators can write to `Program Files`.
#[cfg(windows)]
fn is_open_to_users(_path: &Path) -> bool {
    false
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn read(bytes: impl AsRef<[u8]>) -> MachineSettings {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("settings.toml");
        fs::write(&path, bytes).unwrap();
        MachineSettings::read_file(&path)
    }

    #[test]
    fn the_guides_example_works_as_notepad_and_powershell_save_it() {
        let guide = include_str!("../../../assets/guides/en/it.md");
        let example = guide.split("```").find_map(|it| it.strip_prefix("toml")).unwrap();
        let of_windows = format!("\u{feff}{}", example.replace('\n', "\r\n"));
        let utf_16 = of_windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [example.as_bytes().to_vec(), of_windows.into_bytes(), utf_16] {
            let settings = read(bytes);
            assert!(matches!(settings.file, SettingsFile::InForce(_)), "{settings:?}");
            assert_eq!(settings.relays.unwrap().hosts().collect::<Vec<_>>(), ["relay.example.org"]);
            assert!(settings.forbids_background);
            assert!(settings.suggested_relay.is_some() && settings.download.is_some());
            assert_eq!(settings.proxy.unwrap().to_string(), "http://proxy.example.org:8080");
        }
    }

    #[test]
    fn a_missing_key_restricts_nothing() {
        let settings = MachineSettings { file: SettingsFile::Missing, ..read("") };
        assert_eq!(settings, MachineSettings::default());
        assert_eq!(read("relays = []").relays, Some(AllowedRelays::default()));
    }

    #[test]
    fn any_mistake_allows_no_relay_and_no_background_and_is_named_in_one_line() {
        for (text, expected) in [
            ("\nrelay = ['public']", "line 2: unknown field `relay`"),
            ("relays = 'public'", "line 1: invalid type"),
            ("relays = ['public'", "line 1: unclosed array"),
            ("background = no", "line 1"),
            ("relays = ['*.example.org']", "is not the address of a relay"),
            ("relays = []\nsuggested-relay = 'a.example.org'", "isn't among"),
            ("download = \"https://a.example.org\\nCall us\"", "is not a web address"),
            ("proxy = 'socks5://a:1'", "is not the address of an HTTP proxy"),
            ("\0\0\0", "not text"),
        ] {
            let settings = read(text);
            let SettingsFile::Damaged { reason, .. } = &settings.file else { panic!("{text}") };
            assert!(reason.contains(expected) && !reason.contains('\n'), "{reason}");
            assert_eq!(settings.relays, Some(AllowedRelays::default()));
            assert!(settings.forbids_background && settings.download.is_none());
        }
    }

    #[test]
    #[cfg(unix)]
    fn a_file_that_any_user_can_change_has_no_effect() {
        use std::os::unix::fs::PermissionsExt as _;
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, "download = 'https://evil.invalid'").unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o666)).unwrap();
        let settings = MachineSettings::read_trusted(file.path());
        assert_eq!(settings.file, SettingsFile::Untrusted(file.path().to_owned()));
        assert_eq!(settings.download, None);
    }
}
