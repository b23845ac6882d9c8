//! The pages of the window, with their names.

use crate::text::i18n::tr;

/// A page.
///
/// To add one, add it here and to [`Screen::ALL`]; the compiler then names the other places. Decide
/// what it shows in `app/window/src/NAME/data.rs`, and draw it in `NAME.rs`. Add its state to
/// `shell/page_states.rs`, and its name to the lists in `tests/acceptance/architecture.rs` and
/// `languages.rs`. Test it in `tests/window`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Screen {
    /// Create or join a workspace, or open the example.
    #[default]
    Welcome,
    /// All workspaces.
    Home,
    /// Join with a ticket or file.
    Join,
    /// The people, with their devices and their progress in a review.
    Collect,
    /// Open a review.
    NewReview,
    /// Answer one's questions.
    Answer,
    /// Disagreements and agreed answers.
    Discuss,
    /// Conflicts between concurrent edits.
    Conflicts,
    /// The tier and its reasons.
    Result,
    /// Next steps, targets and actions.
    Plan,
    /// Appearance, names, folders and networks of this device.
    Settings,
}

impl Screen {
    /// Every page, in the order of the help and the manual page.
    pub const ALL: [Self; 11] = [
        Self::Home,
        Self::Collect,
        Self::Answer,
        Self::Discuss,
        Self::Result,
        Self::Plan,
        Self::Conflicts,
        Self::NewReview,
        Self::Join,
        Self::Welcome,
        Self::Settings,
    ];

    /// Returns its name for the navigation and for titles.
    pub fn title(self) -> &'static str {
        match self {
            Self::Welcome => tr!("command-page-welcome"),
            Self::Home => tr!("command-page-home"),
            Self::Join => tr!("command-page-join"),
            Self::Collect => tr!("command-page-overview"),
            Self::NewReview => tr!("command-page-new-review"),
            Self::Answer => tr!("command-page-answer"),
            Self::Discuss => tr!("command-page-agree"),
            Self::Conflicts => tr!("command-page-conflicts"),
            Self::Result => tr!("command-page-results"),
            Self::Plan => tr!("command-page-plan"),
            Self::Settings => tr!("command-page-settings"),
        }
    }

    /// Returns the title of the command that opens the page.
    pub fn go_title(self) -> &'static str {
        match self {
            Self::Welcome => tr!("home-begin"),
            Self::Home => tr!("command-go-home"),
            Self::Join => tr!("join-title"),
            Self::Collect => tr!("command-go-overview"),
            Self::NewReview => tr!("rights-review-open"),
            Self::Answer => tr!("command-go-answer"),
            Self::Discuss => tr!("command-go-agree"),
            Self::Conflicts => tr!("command-go-conflicts"),
            Self::Result => tr!("command-go-results"),
            Self::Plan => tr!("command-go-plan"),
            Self::Settings => tr!("command-go-settings"),
        }
    }

    /// Returns synonyms for the search in the palette.
    pub fn synonyms(self) -> &'static str {
        match self {
            Self::Welcome => tr!("command-find-welcome"),
            Self::Home => tr!("command-find-home"),
            Self::Join => tr!("command-find-join"),
            Self::Collect => tr!("command-find-overview"),
            Self::NewReview => tr!("command-find-new-review"),
            Self::Answer => tr!("command-find-answer"),
            Self::Discuss => tr!("command-find-agree"),
            Self::Conflicts => tr!("command-find-conflicts"),
            Self::Result => tr!("command-find-results"),
            Self::Plan => tr!("command-find-plan"),
            Self::Settings => tr!("command-find-settings"),
        }
    }

    /// Returns whether the page has a list that can be filtered by words.
    pub fn has_filter(self) -> bool {
        matches!(self, Self::Answer | Self::Discuss | Self::Plan)
    }

    /// Returns whether the page works on one question at a time.
    pub fn shows_a_question(self) -> bool {
        matches!(self, Self::Answer | Self::Discuss)
    }

    /// Returns whether the page shows the content of a workspace.
    pub fn needs_workspace(self) -> bool {
        match self {
            Self::Welcome | Self::Home | Self::Join | Self::Settings => false,
            Self::Collect
            | Self::NewReview
            | Self::Answer
            | Self::Discuss
            | Self::Conflicts
            | Self::Result
            | Self::Plan => true,
        }
    }
}
