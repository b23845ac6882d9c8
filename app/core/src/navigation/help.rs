//! Purpose and keys of each page: for the `?` overlay and the manual page.

use super::screen::Screen;
use crate::text::i18n::tr;

/// Keys, each with its effect.
pub type KeyHelp = Vec<(&'static str, &'static str)>;

/// Help for one page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PageHelp {
    /// Purpose of the page, in one or two sentences.
    pub about: &'static str,
    /// Keys with their effect. They don't work while a text field has the focus.
    pub keys: KeyHelp,
    /// The equivalent command, for the manual; empty if there is none.
    pub command: &'static str,
}

/// Returns the help for `screen`.
pub fn page_help(screen: Screen) -> PageHelp {
    let (about, command) = match screen {
        Screen::Welcome => (tr!("help-welcome"), "muster init"),
        Screen::Home => (tr!("help-home"), "muster org list"),
        Screen::Join => (tr!("help-join"), "muster join"),
        Screen::Collect => (tr!("help-overview"), "muster status"),
        Screen::NewReview => (tr!("help-new-review"), "muster review open"),
        Screen::Answer => (tr!("help-answer"), "muster answer"),
        Screen::Discuss => (tr!("help-agree"), "muster agree"),
        Screen::Conflicts => (tr!("help-conflicts"), "muster resolve"),
        Screen::Result => (tr!("help-results"), "muster result"),
        Screen::Plan => (tr!("help-plan"), "muster action list"),
        Screen::Settings => (tr!("help-settings"), ""),
    };
    PageHelp { about, keys: page_keys(screen), command }
}

/// Returns the keys of `screen`.
fn page_keys(screen: Screen) -> KeyHelp {
    match screen {
        Screen::Answer => answer_keys(),
        Screen::Discuss => agree_keys(),
        Screen::Plan => plan_keys(),
        Screen::Welcome
        | Screen::Home
        | Screen::Join
        | Screen::Collect
        | Screen::NewReview
        | Screen::Conflicts
        | Screen::Result
        | Screen::Settings => Vec::new(),
    }
}

fn answer_keys() -> KeyHelp {
    vec![
        ("1 - 9", tr!("help-answer-key-digit")),
        ("0 D", tr!("help-answer-key-zero")),
        ("N", tr!("help-answer-key-n")),
        ("Q W E", tr!("help-answer-key-basis")),
        ("C", tr!("help-answer-key-c")),
        ("V", tr!("help-answer-key-v")),
        ("M", tr!("help-answer-key-m")),
        ("Y", tr!("help-answer-key-y")),
        ("F", tr!("help-answer-key-f")),
        (tr!("help-key-enter"), tr!("help-answer-key-enter")),
    ]
}

fn agree_keys() -> KeyHelp {
    vec![
        ("1 - 9", tr!("help-agree-key-digit")),
        ("N", tr!("help-agree-key-n")),
        ("L", tr!("help-agree-key-l")),
        (tr!("help-key-enter"), tr!("help-agree-key-record")),
        ("S", tr!("help-agree-key-s")),
        ("F", tr!("help-agree-key-f")),
        ("H", tr!("help-agree-key-h")),
        (tr!("help-key-up-down"), tr!("help-agree-key-arrows")),
    ]
}

fn plan_keys() -> KeyHelp {
    vec![("N", tr!("help-plan-key-n"))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_page_has_a_purpose() {
        for screen in Screen::ALL {
            let help = page_help(screen);
            assert!(help.about.len() > 30 && help.about.ends_with('.'), "{screen:?}");
        }
    }
}
