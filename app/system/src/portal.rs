//! Requests to the Linux desktop over the session bus: colour scheme, file dialogs, and showing a
//! file in its folder.
//!
//! The colour scheme is read once and then followed by a thread. Without a portal or a preference
//! the window is light.

use std::{os::unix::ffi::OsStrExt as _, path::Path, thread, time::Duration};

use n0_future::StreamExt as _;
use zbus::{OwnedVariant, Proxy, Variant, connection::Builder};

// The portal: a service of the desktop for sandboxed and other programs.
const PORTAL: &str = "org.freedesktop.portal.Desktop";
const PORTAL_PATH: &str = "/org/freedesktop/portal/desktop";
const SETTINGS: &str = "org.freedesktop.portal.Settings";
const FILE_CHOOSER: &str = "org.freedesktop.portal.FileChooser";

// The setting with the colour scheme: its namespace and its key.
const APPEARANCE: &str = "org.freedesktop.appearance";
const COLOR_SCHEME: &str = "color-scheme";

// The file manager.
const FILE_MANAGER: &str = "org.freedesktop.FileManager1";
const FILE_MANAGER_PATH: &str = "/org/freedesktop/FileManager1";

/// Time limit for a reply of the portal.
const TIMEOUT: Duration = Duration::from_secs(10);

/// Colour scheme of the desktop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on a light background; also if the desktop has no preference.
    Light,
    /// Light text on a dark background.
    Dark,
}

/// Calls `apply` with the desktop's theme and each later change, on a thread of its own, until the
/// program ends.
pub fn follow_theme(apply: impl Fn(Theme) + Send + 'static) {
    let work = move || {
        if let Err(err) = zbus::block_on(follow_changes(&apply)) {
            tracing::debug!(%err, "the desktop does not say whether it is dark");
        }
    };
    if let Err(err) = thread::Builder::new().name("portal".to_owned()).spawn(work) {
        tracing::debug!(%err, "no thread asks whether the desktop is dark");
    }
}

/// Connects to the session bus, for requests to one interface of `service`.
async fn connect(
    service: &'static str,
    path: &'static str,
    interface: &'static str,
) -> zbus::Result<Proxy<'static>> {
    let connection = Builder::session().method_timeout(TIMEOUT).build().await?;
    Proxy::new(&connection, service, path, interface).await
}

async fn follow_changes(apply: &dyn Fn(Theme)) -> zbus::Result<()> {
    let portal = connect(PORTAL, PORTAL_PATH, SETTINGS).await?;
    // Subscribed before the theme is read, so that no change is missed in between.
    let mut changes = portal.receive_signal("SettingChanged").await?;
    apply(read_theme(&portal).await?);
    while let Some(message) = changes.next().await {
        let body = message.body();
        let Ok((namespace, key, value)) = body.deserialize::<(String, String, Variant<'_>)>()
        else {
            continue;
        };
        if namespace == APPEARANCE && key == COLOR_SCHEME {
            apply(parse_theme(&value));
        }
    }
    Ok(())
}

async fn read_theme(portal: &Proxy<'_>) -> zbus::Result<Theme> {
    let key = (APPEARANCE, COLOR_SCHEME);
    // Portals before 2023 know only the older name.
    let read: OwnedVariant = match portal.call("ReadOne", &key).await {
        Ok(read) => read,
        Err(_unknown) => portal.call("Read", &key).await?,
    };
    Ok(parse_theme(&read))
}

/// Returns whether the desktop can show a file dialog, through its portal or with Zenity.
pub fn has_file_dialog() -> bool {
    let version: zbus::Result<u32> = zbus::block_on(async {
        connect(PORTAL, PORTAL_PATH, FILE_CHOOSER).await?.get_property("version").await
    });
    let has_zenity = |folder: std::path::PathBuf| folder.join("zenity").is_file();
    version.is_ok()
        || std::env::var_os("PATH").is_some_and(|all| std::env::split_paths(&all).any(has_zenity))
}

/// Opens the folder of the file at `path` in the file manager, with the file selected.
pub(crate) fn select_file(path: &Path) -> zbus::Result<()> {
    let path = std::path::absolute(path)?;
    zbus::block_on(async {
        let manager = connect(FILE_MANAGER, FILE_MANAGER_PATH, FILE_MANAGER).await?;
        manager.call("ShowItems", &(vec![file_address(&path)], "")).await
    })
}

/// Writes `path` as a `file:` address.
fn file_address(path: &Path) -> String {
    let escape = |byte: &u8| {
        if byte.is_ascii_alphanumeric() || b"/-_.~".contains(byte) {
            char::from(*byte).to_string()
        } else {
            format!("%{byte:02X}")
        }
    };
    let escaped: String = path.as_os_str().as_bytes().iter().map(escape).collect();
    format!("file://{escaped}")
}

/// Reads the value of `color-scheme`: 1 is dark, 2 is light, 0 is no preference. The older call
/// wraps the value once more.
fn parse_theme(value: &Variant<'_>) -> Theme {
    let mut value = value;
    while let Variant::Variant(inner) = value {
        value = inner;
    }
    if let Variant::U32(1) = value { Theme::Dark } else { Theme::Light }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_value_1_is_dark_however_often_it_is_wrapped() {
        let wrapped = Variant::Variant(Box::new(Variant::U32(1)));
        assert_eq!(parse_theme(&wrapped), Theme::Dark);
        assert_eq!(parse_theme(&Variant::Variant(Box::new(wrapped))), Theme::Dark);
        for other in
            [Variant::U32(0), Variant::U32(2), Variant::U32(7), Variant::Str("dark".into())]
        {
            assert_eq!(parse_theme(&other), Theme::Light);
        }
    }

    #[test]
    fn a_path_becomes_an_address_that_a_file_manager_reads() {
        let address = file_address(Path::new("/home/ana/Own files/100 % Prüfung.pdf"));
        assert_eq!(address, "file:///home/ana/Own%20files/100%20%25%20Pr%C3%BCfung.pdf");
    }
}
