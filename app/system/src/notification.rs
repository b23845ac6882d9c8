//! The notifications of the desktop.

use std::{io, sync::mpsc, thread, time::Duration};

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
    let wait_for_click = move || match send(&text) {
        Ok(is_clicked) => {
            drop(sender.send(Ok(())));
            if is_clicked() {
                on_click();
            }
        }
        Err(err) => drop(sender.send(Err(io::Error::other(err.to_string())))),
    };
    thread::Builder::new().name("notification".to_owned()).spawn(wait_for_click)?;
    receiver.recv_timeout(TIMEOUT).map_err(io::Error::other)?
}

/// Sends the notification. Returns a function that waits until it is clicked or closed.
///
/// Source of the names: Desktop Notifications Specification 1.2, “Basic Design” and “Hints”.
#[cfg(all(unix, not(target_os = "macos")))]
fn send(text: &NotificationText) -> notify_rust::error::Result<impl FnOnce() -> bool> {
    use notify_rust::{Hint, Notification, NotificationResponse, Timeout};
    let handle = Notification::new()
        .appname("Muster")
        .icon("muster")
        .hint(Hint::DesktopEntry("muster".to_owned()))
        .summary(&text.headline)
        .body(&text.sentence)
        .action("default", &text.action)
        // It comes only once, and the user may be away.
        .timeout(Timeout::Never)
        .show()?;
    Ok(|| {
        let mut is_clicked = false;
        let waited = handle.wait_for_response(|response: &NotificationResponse| {
            is_clicked = !matches!(response, NotificationResponse::Closed(_));
        });
        waited.is_ok() && is_clicked
    })
}

/// Windows shows notifications only under a registered name, so this registers Muster for the user
/// first. One that times out can still be clicked in the notification centre.
#[cfg(windows)]
fn send(text: &NotificationText) -> tauri_winrt_notification::Result<impl FnOnce() -> bool> {
    const APP_ID: &str = "Muster";
    let key =
        windows_registry::CURRENT_USER.create(format!(r"Software\Classes\AppUserModelId\{APP_ID}"));
    if let Err(err) = key.and_then(|it| it.set_string("DisplayName", "Muster")) {
        tracing::info!(%err, "notifications can't be registered");
    }
    let (sender, clicks) = mpsc::sync_channel(1);
    let toast = tauri_winrt_notification::Toast::new(APP_ID)
        .title(&text.headline)
        .text1(&text.sentence)
        .sound(None)
        .duration(tauri_winrt_notification::Duration::Long)
        .on_activated(move |_button| {
            sender.try_send(()).unwrap_or_default();
            Ok(())
        });
    toast.show()?;
    Ok(move || clicks.recv().is_ok())
}

/// macOS reports clicks only to a process with an event loop.
#[cfg(target_os = "macos")]
fn send(text: &NotificationText) -> notify_rust::error::Result<impl FnOnce() -> bool> {
    // Without an id the library looks one up by AppleScript, which hangs on macOS 26
    // (mac-notification-sys, issue 81). From the second call on this fails, because the id is set.
    let id = crate::installation::BUNDLE_ID.unwrap_or("com.apple.Terminal");
    drop(notify_rust::set_application(id));
    let handle =
        notify_rust::Notification::new().summary(&text.headline).body(&text.sentence).show()?;
    Ok(|| {
        // This sends it.
        drop(handle);
        false
    })
}
