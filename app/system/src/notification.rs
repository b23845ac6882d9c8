//! The notifications of the desktop.

use std::{io, sync::mpsc, thread, time::Duration};

use notify_rust::Notification;

/// Time limit for the desktop to accept a notification.
const TIMEOUT: Duration = Duration::from_secs(30);

/// The texts of a notification, in the user's language.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NotificationText {
    pub headline: String,
    pub sentence: String,
    /// Label of the click, for desktops that draw a button.
    pub action: String,
}

/// Shows a notification, and blocks until the desktop has accepted it. `on_click` is called later
/// on another thread, if the system reports clicks.
///
/// # Errors
///
/// The desktop has no notification service, or it doesn't answer.
pub fn show(text: NotificationText, on_click: impl FnOnce() + Send + 'static) -> io::Result<()> {
    let (sender, receiver) = mpsc::sync_channel(1);
    let wait_for_click = move || match prepare(&text).show() {
        Ok(handle) => {
            drop(sender.send(Ok(())));
            if is_clicked(handle) {
                on_click();
            }
        }
        Err(err) => drop(sender.send(Err(io::Error::other(err.to_string())))),
    };
    thread::Builder::new().name("notification".to_owned()).spawn(wait_for_click)?;
    receiver.recv_timeout(TIMEOUT).map_err(io::Error::other)?
}

/// Source of the names: Desktop Notifications Specification 1.2, “Basic Design” and “Hints”.
#[cfg(all(unix, not(target_os = "macos")))]
fn prepare(text: &NotificationText) -> Notification {
    Notification::new()
        .appname("Muster")
        .icon("muster")
        .hint(notify_rust::Hint::DesktopEntry("muster".to_owned()))
        .summary(&text.headline)
        .body(&text.sentence)
        .action("default", &text.action)
        // It comes only once, and the user may be away.
        .timeout(notify_rust::Timeout::Never)
        .finalize()
}

/// Windows shows notifications only under a registered name, so this registers Muster for the user
/// first.
#[cfg(windows)]
fn prepare(text: &NotificationText) -> Notification {
    const APP_ID: &str = "Muster";
    let key =
        windows_registry::CURRENT_USER.create(format!(r"Software\Classes\AppUserModelId\{APP_ID}"));
    if let Err(err) = key.and_then(|it| it.set_string("DisplayName", "Muster")) {
        tracing::info!(%err, "notifications can't be registered");
    }
    Notification::new()
        .app_id(APP_ID)
        .summary(&text.headline)
        .body(&text.sentence)
        .timeout(notify_rust::Timeout::Never)
        .finalize()
}

#[cfg(target_os = "macos")]
fn prepare(text: &NotificationText) -> Notification {
    // This fails from the second call on, when the name is set already.
    drop(notify_rust::set_application(&notify_rust::get_bundle_identifier_or_default("Muster")));
    Notification::new().summary(&text.headline).body(&text.sentence).finalize()
}

/// Waits until the notification is clicked or closed.
#[cfg(not(target_os = "macos"))]
fn is_clicked(handle: notify_rust::NotificationHandle) -> bool {
    use notify_rust::NotificationResponse;
    let mut is_clicked = false;
    let waited = handle.wait_for_response(|response: &NotificationResponse| {
        is_clicked = !matches!(response, NotificationResponse::Closed(_));
    });
    waited.is_ok() && is_clicked
}

/// macOS reports clicks only to a process with an event loop. Dropping the handle sends the
/// notification.
#[cfg(target_os = "macos")]
fn is_clicked(_handle: notify_rust::NotificationHandle) -> bool {
    false
}
