//! Pages of the window, each with an id of type [`Screen`]: their position in the sidebar, their icons and keys, and
//! the reasons why one is disabled.

use muster_model::workspace::ReviewState;
use muster_sync::node::state::NodeState;

use crate::{
    text::{i18n::tr, screen::Screen},
    theme::icon::{self, Icon},
    window::state::WindowState,
};

use super::{KeyShortcut, ShortcutKey};

/// Group of pages in the sidebar, in the order of a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ScreenGroup {
    /// At the top, without a title.
    Top,
    /// Opening a review, inviting people and assigning questions.
    Prepare,
    /// Answering.
    Answer,
    /// Comparing answers.
    Compare,
    /// Agreeing on answers.
    Agree,
    /// Results of this review and earlier ones.
    Results,
    /// Targets, actions and the report.
    Plan,
    /// At the bottom, without a title.
    Bottom,
}

impl ScreenGroup {
    /// Returns the title in the sidebar; empty if the group has none.
    pub fn title(self) -> &'static str {
        match self {
            Self::Top | Self::Bottom => "",
            Self::Prepare => tr!("command-group-prepare"),
            Self::Answer => tr!("command-group-answer"),
            Self::Compare => tr!("command-group-compare"),
            Self::Agree => tr!("command-group-agree"),
            Self::Results => tr!("command-group-results"),
            Self::Plan => tr!("command-group-plan"),
        }
    }
}

impl Screen {
    /// Pages of the sidebar with their groups, in order.
    pub const SIDEBAR: [(ScreenGroup, Self); 15] = [
        (ScreenGroup::Top, Self::Home),
        (ScreenGroup::Prepare, Self::Overview),
        (ScreenGroup::Prepare, Self::NewReview),
        (ScreenGroup::Prepare, Self::Invite),
        (ScreenGroup::Prepare, Self::Assign),
        (ScreenGroup::Answer, Self::Answer),
        (ScreenGroup::Compare, Self::Compare),
        (ScreenGroup::Agree, Self::Agree),
        (ScreenGroup::Results, Self::Results),
        (ScreenGroup::Results, Self::History),
        (ScreenGroup::Plan, Self::Targets),
        (ScreenGroup::Plan, Self::Plan),
        (ScreenGroup::Plan, Self::Report),
        (ScreenGroup::Bottom, Self::Conflicts),
        (ScreenGroup::Bottom, Self::People),
    ];

    /// Returns its name in the settings file, the same in every language and version.
    pub fn stored_name(self) -> &'static str {
        // Not translated: it is written to the settings file.
        match self {
            Self::Welcome => "Welcome",
            Self::Home => "Home",
            Self::Join => "Join",
            Self::Overview => "Overview",
            Self::NewReview => "New review",
            Self::Frameworks => "Frameworks",
            Self::Invite => "Invite",
            Self::Assign => "Assign",
            Self::Answer => "Answer",
            Self::Compare => "Compare",
            Self::Agree => "Agree",
            Self::Conflicts => "Conflicts",
            Self::Results => "Results",
            Self::History => "History",
            Self::Sites => "Sites",
            Self::Targets => "Targets and gaps",
            Self::Plan => "Plan of action",
            Self::Exercise => "Exercises",
            Self::Report => "Report",
            Self::People => "People & sync",
            Self::Room => "Room",
            Self::Settings => "Settings",
        }
    }

    /// Returns the title of the command that opens the page.
    pub fn go_title(self) -> &'static str {
        match self {
            Self::Welcome => tr!("command-go-welcome"),
            Self::Home => tr!("command-go-home"),
            Self::Join => tr!("command-go-join"),
            Self::Overview => tr!("command-go-overview"),
            Self::NewReview => tr!("command-go-new-review"),
            Self::Frameworks => tr!("command-go-frameworks"),
            Self::Invite => tr!("command-go-invite"),
            Self::Assign => tr!("command-go-assign"),
            Self::Answer => tr!("command-go-answer"),
            Self::Compare => tr!("command-go-compare"),
            Self::Agree => tr!("command-go-agree"),
            Self::Conflicts => tr!("command-go-conflicts"),
            Self::Results => tr!("command-go-results"),
            Self::History => tr!("command-go-history"),
            Self::Sites => tr!("command-go-sites"),
            Self::Targets => tr!("command-go-targets"),
            Self::Plan => tr!("command-go-plan"),
            Self::Exercise => tr!("command-go-exercise"),
            Self::Report => tr!("command-go-report"),
            Self::People => tr!("command-go-people"),
            Self::Room => tr!("command-go-room"),
            Self::Settings => tr!("command-go-settings"),
        }
    }

    /// Returns synonyms for the search in the palette.
    pub fn synonyms(self) -> &'static str {
        match self {
            Self::Welcome => tr!("command-find-welcome"),
            Self::Home => tr!("command-find-home"),
            Self::Join => tr!("command-find-join"),
            Self::Overview => tr!("command-find-overview"),
            Self::NewReview => tr!("command-find-new-review"),
            Self::Frameworks => tr!("command-find-frameworks"),
            Self::Invite => tr!("command-find-invite"),
            Self::Assign => tr!("command-find-assign"),
            Self::Answer => tr!("command-find-answer"),
            Self::Compare => tr!("command-find-compare"),
            Self::Agree => tr!("command-find-agree"),
            Self::Conflicts => tr!("command-find-conflicts"),
            Self::Results => tr!("command-find-results"),
            Self::History => tr!("command-find-history"),
            Self::Sites => tr!("command-find-sites"),
            Self::Targets => tr!("command-find-targets"),
            Self::Plan => tr!("command-find-plan"),
            Self::Exercise => tr!("command-find-exercise"),
            Self::Report => tr!("command-find-report"),
            Self::People => tr!("command-find-people"),
            Self::Room => tr!("command-find-room"),
            Self::Settings => tr!("command-find-settings"),
        }
    }

    /// Returns whether the page has a list that can be filtered by words.
    pub fn has_filter(self) -> bool {
        matches!(
            self,
            Self::Answer | Self::Compare | Self::Agree | Self::Targets | Self::Plan | Self::People
        )
    }

    /// Returns the icon of the page.
    pub fn icon(self) -> Icon {
        match self {
            Self::Welcome => icon::SPROUT,
            Self::Home => icon::HOME,
            Self::Join => icon::TICKET,
            Self::Overview => icon::GAUGE,
            Self::NewReview => icon::CLIPBOARD_LIST,
            Self::Frameworks => icon::LAYERS,
            Self::Invite => icon::USER_PLUS,
            Self::Assign => icon::GRID_3X3,
            Self::Answer => icon::LIST_CHECKS,
            Self::Compare => icon::MESSAGES_SQUARE,
            Self::Agree => icon::HANDSHAKE,
            Self::Conflicts => icon::SPLIT,
            Self::Results => icon::SHIELD_CHECK,
            Self::History => icon::HISTORY,
            Self::Sites => icon::BUILDING_2,
            Self::Targets => icon::TARGET,
            Self::Plan => icon::ROUTE,
            Self::Exercise => icon::PLAY,
            Self::Report => icon::FILE_TEXT,
            Self::People => icon::USERS,
            Self::Room => icon::QR_CODE,
            Self::Settings => icon::SETTINGS,
        }
    }

    /// Returns the keyboard shortcut of the page. With Alt, digits follow the order of a review.
    pub fn keys(self) -> Option<KeyShortcut> {
        let key = match self {
            Self::Home => ShortcutKey::Num1,
            Self::Overview => ShortcutKey::Num2,
            Self::Invite => ShortcutKey::Num3,
            Self::Assign => ShortcutKey::Num4,
            Self::Answer => ShortcutKey::Num5,
            Self::Compare => ShortcutKey::Num6,
            Self::Agree => ShortcutKey::Num7,
            Self::Results => ShortcutKey::Num8,
            Self::Targets => ShortcutKey::Num9,
            Self::Plan => ShortcutKey::P,
            Self::People => ShortcutKey::Num0,
            Self::Settings => return Some(KeyShortcut::ctrl(ShortcutKey::Comma)),
            Self::Welcome
            | Self::Join
            | Self::NewReview
            | Self::Frameworks
            | Self::History
            | Self::Sites
            | Self::Report
            | Self::Exercise
            | Self::Room
            | Self::Conflicts => return None,
        };
        Some(KeyShortcut::alt(key))
    }

    /// Returns whether the page shows the content of a workspace.
    pub fn needs_workspace(self) -> bool {
        match self {
            Self::Welcome | Self::Home | Self::Join | Self::Frameworks | Self::Settings => false,
            Self::Overview
            | Self::NewReview
            | Self::Invite
            | Self::Assign
            | Self::Answer
            | Self::Compare
            | Self::Agree
            | Self::Conflicts
            | Self::Results
            | Self::History
            | Self::Sites
            | Self::Targets
            | Self::Plan
            | Self::Report
            | Self::Exercise
            | Self::Room
            | Self::People => true,
        }
    }

    /// Returns whether the sidebar hides the page while it is disabled.
    pub fn is_hidden_while_disabled(self) -> bool {
        self == Self::Conflicts
    }

    /// Returns the reason why the page is disabled, if it is.
    pub fn why_not(self, state: &WindowState, node_state: &NodeState) -> Option<&'static str> {
        if !self.needs_workspace() {
            return None;
        }
        if state.workspace(node_state).is_none() {
            return Some(tr!("command-why-workspace-first"));
        }
        let review = state.review(node_state);
        match self {
            Self::Conflicts if !state.has_conflicts() => Some(tr!("command-why-no-conflicts")),
            Self::Assign
            | Self::Answer
            | Self::Compare
            | Self::Agree
            | Self::Results
            | Self::History
            | Self::Targets
            | Self::Plan
            | Self::Report
            | Self::Exercise
            | Self::Room
                if review.is_none() =>
            {
                Some(tr!("command-why-review-first"))
            }
            Self::Assign if review.is_some_and(|it| it.state == ReviewState::Closed) => {
                Some(tr!("command-why-review-closed"))
            }
            Self::Welcome
            | Self::Home
            | Self::Join
            | Self::Overview
            | Self::NewReview
            | Self::Frameworks
            | Self::Invite
            | Self::Assign
            | Self::Answer
            | Self::Compare
            | Self::Agree
            | Self::Conflicts
            | Self::Results
            | Self::History
            | Self::Sites
            | Self::Targets
            | Self::Plan
            | Self::Report
            | Self::People
            | Self::Exercise
            | Self::Room
            | Self::Settings => None,
        }
    }
}
