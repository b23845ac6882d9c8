//! Messages below the page. Warnings and errors stay until the user closes them, and the others go
//! after a few seconds.

pub use crate::widgets::toast::ToastKind;
use std::path::PathBuf;

use muster_base::ids::WorkspaceId;
use muster_core::text::advice::Advice;

/// Actions that a message offers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum ToastOffer {
    #[default]
    Nothing,
    /// Opening the file that was saved at this path, or showing it in its folder.
    File(PathBuf),
    /// Undoing the change that the message is about.
    Undo,
}

/// One message.
#[derive(Debug, Clone, PartialEq)]
pub struct ToastMessage {
    /// Number of the message in this session.
    pub id: u64,
    pub kind: ToastKind,
    pub headline: String,
    /// Next step for the user; may be empty.
    pub remedy: String,
    /// Buttons below it.
    pub offer: ToastOffer,
    /// Time at which the message is hidden, in seconds of the window's clock; `None` if only the
    /// user closes it.
    pub until: Option<f64>,
    /// The workspace concerned. The message is hidden while another one is shown.
    workspace: Option<WorkspaceId>,
}

/// The messages that are neither closed nor expired, oldest first.
#[derive(Debug, Default)]
pub struct ToastList {
    messages: Vec<ToastMessage>,
    next_id: u64,
    /// The workspace shown.
    workspace: Option<WorkspaceId>,
    /// The message about the last change. The next change closes it.
    replaceable: Option<u64>,
}

/// Most messages shown at once.
pub const MAX_VISIBLE: usize = 3;
/// Most messages that wait for their turn.
const MAX_MESSAGES: usize = 200;
/// Seconds for which a message is shown.
const SHOWN_SECONDS: f64 = 8.0;
/// Least time until the next frame that hides a message, so that rounding causes no series of
/// frames.
const MIN_WAIT_SECONDS: f64 = 0.05;
/// Seconds for a message that is long or offers to open a file.
const SHOWN_SECONDS_LONG: f64 = 30.0;
/// Length of a remedy, in bytes, above which the message counts as long.
const MAX_SHORT_REMEDY: usize = 200;

impl ToastMessage {
    fn is_listed_in(&self, shown: Option<WorkspaceId>) -> bool {
        self.workspace.is_none() || shown.is_none() || self.workspace == shown
    }
}

impl ToastList {
    /// Sets the workspace shown. New messages belong to it, and those of other workspaces are
    /// hidden.
    pub fn set_workspace(&mut self, workspace: Option<WorkspaceId>) {
        self.workspace = workspace;
    }

    /// Shows a message about `workspace`, which needn't be the workspace shown.
    pub fn show_in(&mut self, workspace: WorkspaceId, kind: ToastKind, text: &Advice, now: f64) {
        let shown = self.workspace.replace(workspace);
        self.show(kind, &text.headline, &text.remedy, now);
        self.workspace = shown;
    }

    /// Shows a message; `now` is the window's clock in seconds.
    pub fn show(&mut self, kind: ToastKind, headline: &str, remedy: &str, now: f64) {
        if !self.all().any(|it| it.headline == headline && it.remedy == remedy) {
            self.add(kind, Advice::new(headline, remedy), ToastOffer::Nothing, now);
        }
    }

    /// Shows a message about a file that was saved at `path`.
    pub fn show_saved_file(&mut self, path: PathBuf, headline: &str, remedy: &str, now: f64) {
        self.add(ToastKind::Done, Advice::new(headline, remedy), ToastOffer::File(path), now);
    }

    /// Lets the latest message stay until the user closes it.
    pub fn keep_latest(&mut self) {
        if let Some(latest) = self.messages.last_mut() {
            latest.until = None;
        }
    }

    /// Shows a message about the last change, and offers to undo it. The next change closes the
    /// message.
    pub fn show_undoable(&mut self, headline: &str, remedy: &str, now: f64) {
        self.close_replaceable();
        self.add(ToastKind::Done, Advice::new(headline, remedy), ToastOffer::Undo, now);
        self.replaceable = self.messages.last().map(|it| it.id);
    }

    fn add(&mut self, kind: ToastKind, text: Advice, offer: ToastOffer, now: f64) {
        if kind == ToastKind::Error {
            tracing::warn!(err = text.headline, "the window showed an error");
        }
        let id = self.next_id;
        self.next_id += 1;
        let seconds = match offer {
            ToastOffer::File(_) => SHOWN_SECONDS_LONG,
            ToastOffer::Nothing if text.remedy.len() > MAX_SHORT_REMEDY => SHOWN_SECONDS_LONG,
            ToastOffer::Nothing | ToastOffer::Undo => SHOWN_SECONDS,
        };
        let until = (kind == ToastKind::Done).then_some(now + seconds);
        let Advice { headline, remedy } = text;
        let workspace = self.workspace;
        self.messages.push(ToastMessage { id, kind, headline, remedy, offer, until, workspace });
        self.messages.drain(..self.messages.len().saturating_sub(MAX_MESSAGES));
    }

    /// Shows a message about the last undone or repeated change. It replaces the message about the
    /// change before.
    pub fn show_replacing(&mut self, headline: &str, remedy: &str, now: f64) {
        self.close_replaceable();
        self.show(ToastKind::Done, headline, remedy, now);
        self.replaceable = self.messages.last().map(|it| it.id);
    }

    /// Says why a command is unavailable. The next such message or change replaces it.
    pub fn show_refusal(&mut self, headline: &str, reason: &str, now: f64) {
        self.close_replaceable();
        self.add(ToastKind::Warning, Advice::new(headline, reason), ToastOffer::Nothing, now);
        if let Some(refusal) = self.messages.last_mut() {
            refusal.until = Some(now + SHOWN_SECONDS);
            self.replaceable = Some(refusal.id);
        }
    }

    /// Closes the message about the last change: it no longer applies.
    pub fn close_replaceable(&mut self) {
        if let Some(id) = self.replaceable.take() {
            self.close(id);
        }
    }

    /// Returns the messages that are shown now, oldest first. Earlier ones return as these go.
    pub fn visible(&self) -> Vec<&ToastMessage> {
        let mut latest: Vec<_> = self.all().take(MAX_VISIBLE).collect();
        latest.reverse();
        latest
    }

    /// Returns all messages except those of other workspaces, newest first.
    pub fn all(&self) -> impl Iterator<Item = &ToastMessage> {
        self.messages.iter().rev().filter(|it| it.is_listed_in(self.workspace))
    }

    pub fn close(&mut self, id: u64) {
        self.messages.retain(|it| it.id != id);
    }

    /// Restarts the time of the message that offers to undo, for as long as the user can't reach
    /// it.
    pub fn prolong_undo(&mut self, now: f64) {
        for message in &mut self.messages {
            if message.offer == ToastOffer::Undo {
                message.until = Some(now + SHOWN_SECONDS);
            }
        }
    }

    /// Hides expired messages. Returns the seconds until the next one expires.
    pub fn expire(&mut self, now: f64) -> Option<f64> {
        self.messages.retain(|it| it.until.is_none_or(|it| it > now));
        let next = self.messages.iter().filter_map(|it| it.until).reduce(f64::min);
        next.map(|it| (it - now).max(MIN_WAIT_SECONDS))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headlines(toasts: &ToastList) -> Vec<&str> {
        toasts.visible().into_iter().map(|it| it.headline.as_str()).collect()
    }

    #[test]
    fn a_warning_that_later_messages_cover_returns() {
        let mut toasts = ToastList::default();
        toasts.show(ToastKind::Warning, "one", "", 0.0);
        for headline in ["two", "three", "four"] {
            toasts.show(ToastKind::Done, headline, "", 0.0);
        }
        assert_eq!(headlines(&toasts), ["two", "three", "four"]);
        assert_eq!(toasts.expire(600.0), None);
        assert_eq!(headlines(&toasts), ["one"]);
    }

    #[test]
    fn only_the_offer_to_undo_outlasts_a_dialog() {
        let mut toasts = ToastList::default();
        toasts.show(ToastKind::Done, "copied", "", 0.0);
        toasts.show_undoable("recorded", "", 0.0);
        toasts.prolong_undo(60.0);
        assert_eq!(toasts.expire(61.0), Some(7.0));
        assert_eq!(headlines(&toasts), ["recorded"]);
        assert_eq!(toasts.expire(69.0), None);
    }

    #[test]
    fn an_error_stays_until_it_is_closed() {
        let mut toasts = ToastList::default();
        toasts.show(ToastKind::Error, "not saved", "free some space", 0.0);
        toasts.show(ToastKind::Done, "copied", "", 0.0);
        assert_eq!(toasts.expire(1.0), Some(7.0));
        assert_eq!(toasts.expire(60.0), None);
        assert_eq!(headlines(&toasts), ["not saved"]);
        toasts.close(0);
        assert_eq!(headlines(&toasts), [""; 0]);
    }

    #[test]
    fn a_message_about_the_last_change_replaces_the_one_before() {
        let mut toasts = ToastList::default();
        toasts.show(ToastKind::Done, "copied", "", 0.0);
        toasts.show_replacing("L8: back to level 2", "", 0.0);
        toasts.show_replacing("L8: level 4 again", "", 1.0);
        assert_eq!(headlines(&toasts), ["copied", "L8: level 4 again"]);
        toasts.close_replaceable();
        assert_eq!(headlines(&toasts), ["copied"]);
    }

    #[test]
    fn a_visible_message_is_not_shown_a_second_time() {
        let mut toasts = ToastList::default();
        toasts.show(ToastKind::Error, "not saved", "", 0.0);
        toasts.show(ToastKind::Error, "not saved", "", 1.0);
        assert_eq!(toasts.all().count(), 1);
    }
}
