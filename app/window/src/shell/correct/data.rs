//! Model of the dialogs that correct something: typed names and dates.

use muster_base::{ids::ReviewId, time::Date};
use muster_core::text::{day, labels};
use muster_model::{
    control::op::RenameTarget,
    review::{Corrections, Rename, SetDue},
    snapshot::{Review, Workspace},
};

/// A name being corrected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NameForm {
    /// Workspace, member, device or other item that has the name.
    pub target: RenameTarget,
    /// The name when the dialog opened.
    pub original: String,
    /// The name as typed.
    pub typed: String,
}

impl NameForm {
    /// Fills the form with the current name.
    pub fn new(target: RenameTarget, name: &str) -> Self {
        Self { target, original: name.to_owned(), typed: name.to_owned() }
    }

    /// Returns the correction, if the user changed the name. Another member's change since the
    /// dialog opened then stays.
    pub fn rename(&self) -> Option<Rename> {
        let is_changed = self.typed.trim() != self.original;
        is_changed.then(|| Rename { of: self.target, to: self.typed.clone() })
    }
}

/// Title and due date of a review being corrected, with title and scope of its assessment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReviewForm {
    /// The review.
    pub review: ReviewId,
    /// Its title.
    pub title: NameForm,
    /// Its due date as typed; empty for none.
    pub due: String,
    /// The due date when the dialog opened.
    pub original_due: Option<Date>,
    /// Today, for due dates such as “in two weeks”.
    pub today: Date,
    /// The title of its assessment.
    pub assessment: NameForm,
    /// The scope of its assessment.
    pub scope: NameForm,
}

impl ReviewForm {
    /// Fills the form with the current values.
    pub fn new(workspace: &Workspace, review: &Review, today: Date) -> Option<Self> {
        let assessment = workspace.assessments.get(&review.assessment)?;
        Some(Self {
            review: review.id,
            title: NameForm::new(RenameTarget::Review(review.id), &review.title),
            due: review.due.map_or_default(labels::format_day),
            original_due: review.due,
            today,
            assessment: NameForm::new(RenameTarget::Assessment(assessment.id), &assessment.title),
            scope: NameForm::new(RenameTarget::Scope(assessment.id), &assessment.scope),
        })
    }

    /// Parses the due date; `None` if the field is empty. Returns the text if it isn't a day.
    pub fn due(&self) -> Result<Option<Date>, &str> {
        let text = self.due.trim();
        if text.is_empty() {
            return Ok(None);
        }
        day::parse_due_day(text, self.today).map(Some).ok_or(text)
    }

    /// Returns the values that the user changed; `None` if the due date isn't a day.
    pub fn corrections(&self) -> Option<Corrections> {
        let due = self.due().ok()?;
        let names = [&self.title, &self.assessment, &self.scope];
        Some(Corrections {
            names: names.into_iter().filter_map(NameForm::rename).collect(),
            due: (due != self.original_due).then_some(SetDue { review: self.review, due }),
        })
    }
}
