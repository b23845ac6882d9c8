//! The pages of the window, with their names.

use super::i18n::tr;

/// A page.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Screen {
    /// Create or join a workspace, or open the example.
    #[default]
    Welcome,
    /// All workspaces.
    Home,
    /// Join with a ticket or file.
    Join,
    /// Progress of the review, and the next step.
    Overview,
    /// Open a review.
    NewReview,
    /// Shipped and imported frameworks.
    Frameworks,
    /// Invite members with a ticket.
    Invite,
    /// Assignment of questions to people.
    Assign,
    /// Answer one's questions.
    Answer,
    /// Map of disagreements.
    Compare,
    /// Agreed answers.
    Agree,
    /// Conflicts between concurrent edits.
    Conflicts,
    /// The tier and its reasons.
    Results,
    /// Two reviews side by side.
    History,
    /// Results of many sites side by side.
    Sites,
    /// Targets and gaps.
    Targets,
    /// Plan of action.
    Plan,
    /// Tabletop exercises.
    Exercise,
    /// Reports as files.
    Report,
    /// People, devices, network.
    People,
    /// Answers from phones during a meeting.
    Room,
    /// Appearance, names, folders and networks of this device.
    Settings,
}

impl Screen {
    /// Every page, in the order of the help and the manual page.
    pub const ALL: [Self; 22] = [
        Self::Home,
        Self::Overview,
        Self::Invite,
        Self::Assign,
        Self::Answer,
        Self::Room,
        Self::Compare,
        Self::Agree,
        Self::Results,
        Self::History,
        Self::Sites,
        Self::Targets,
        Self::Plan,
        Self::Exercise,
        Self::Report,
        Self::People,
        Self::Conflicts,
        Self::NewReview,
        Self::Frameworks,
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
            Self::Overview => tr!("command-page-overview"),
            Self::NewReview => tr!("command-page-new-review"),
            Self::Frameworks => tr!("command-page-frameworks"),
            Self::Invite => tr!("command-page-invite"),
            Self::Assign => tr!("command-page-assign"),
            Self::Answer => tr!("command-page-answer"),
            Self::Compare => tr!("command-page-compare"),
            Self::Agree => tr!("command-page-agree"),
            Self::Conflicts => tr!("command-page-conflicts"),
            Self::Results => tr!("command-page-results"),
            Self::History => tr!("command-page-history"),
            Self::Sites => tr!("command-page-sites"),
            Self::Targets => tr!("command-page-targets"),
            Self::Plan => tr!("command-page-plan"),
            Self::Exercise => tr!("command-page-exercise"),
            Self::Report => tr!("command-page-report"),
            Self::People => tr!("command-page-people"),
            Self::Room => tr!("command-page-room"),
            Self::Settings => tr!("command-page-settings"),
        }
    }
}
