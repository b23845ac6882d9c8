//! The login entry on Linux: a desktop file in the user's autostart folder.
//!
//! `auto-launch` isn't used here, because it ignores `XDG_CONFIG_HOME` and the marks with which
//! desktops disable an entry. Sources: Desktop Application Autostart Specification; Desktop Entry
//! Specification, “The Exec key”.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use directories::BaseDirs;

use super::launcher::ARGUMENTS;
use crate::output_files;

#[derive(Debug)]
pub(super) struct LoginEntry {
    file: PathBuf,
    command: String,
}

impl LoginEntry {
    pub(super) fn new(program: &Path) -> Option<Self> {
        Some(Self {
            file: BaseDirs::new()?.config_dir().join("autostart/Muster.desktop"),
            command: format!("{} {}", quote(program.to_str()?), ARGUMENTS.join(" ")),
        })
    }

    pub(super) fn is_enabled(&self) -> bool {
        let Ok(text) = fs::read_to_string(&self.file) else { return false };
        !text.lines().any(|it| matches!(it, "Hidden=true" | "X-GNOME-Autostart-enabled=false"))
    }

    pub(super) fn add(&self) -> io::Result<()> {
        if let Some(folder) = self.file.parent() {
            fs::create_dir_all(folder)?;
        }
        let command = &self.command;
        let text = format!(
            "[Desktop Entry]\nType=Application\nName=Muster\nIcon=muster\nExec={command}\n"
        );
        output_files::write_file(&self.file, text.as_bytes())
    }

    pub(super) fn remove(&self) -> io::Result<()> {
        match fs::remove_file(&self.file) {
            Err(err) if err.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        }
    }
}

fn quote(path: &str) -> String {
    let mut escaped = path.replace('\\', r"\\\\").replace('%', "%%").replace('\n', r"\n");
    for reserved in ['"', '`', '$'] {
        escaped = escaped.replace(reserved, &format!(r"\\{reserved}"));
    }
    format!("\"{escaped}\"")
}

#[cfg(test)]
mod tests {
    #[test]
    fn spaces_and_reserved_characters_are_quoted() {
        assert_eq!(super::quote("/my apps/5%/$x/muster"), r#""/my apps/5%%/\\$x/muster""#);
    }
}
