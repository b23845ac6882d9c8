//! Model of the dialogs that correct something: typed names and dates with their problems, and the edits that save,
//! remove or clear.

use muster_model::{
    answer::AnswerRoute,
    control::op::{RenameTarget, Role},
    edit::{Edit, GuestEdit},
    ids::{MemberId, NodeId, ReviewId},
    time::Date,
    workspace::{Review, ReviewState, Workspace},
};
use muster_view::{
    review::participation,
    text::{day, i18n::tr, labels},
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

    /// Returns the reason why the name can't be saved, if there is one.
    pub fn problem(&self, workspace: &Workspace) -> Option<&'static str> {
        if self.typed.trim().is_empty() {
            let can_be_empty = matches!(self.target, RenameTarget::Scope(_));
            return (!can_be_empty).then_some(tr!("correct-empty"));
        }
        workspace.is_taken(self.target, &self.typed).then_some(tr!("correct-taken"))
    }

    /// Returns the edit, if the name changed.
    pub fn edit(&self) -> Option<Edit> {
        let to = self.typed.trim().to_owned();
        (to != self.original).then_some(Edit::Rename { of: self.target, to })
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
            due: review.due.map(labels::format_day).unwrap_or_default(),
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
        day::parse_relative_day(text, self.today).map(Some).ok_or(text)
    }

    /// Returns the reason why the form can't be saved, if there is one.
    pub fn problem(&self, workspace: &Workspace) -> Option<&'static str> {
        let names = [&self.title, &self.assessment, &self.scope];
        let wrong_date = self.due().is_err().then_some(tr!("correct-due-wrong"));
        names.into_iter().find_map(|it| it.problem(workspace)).or(wrong_date)
    }

    /// Returns the edits, each of which can be undone separately.
    pub fn edits(&self) -> Vec<Edit> {
        let names = [self.title.edit(), self.assessment.edit(), self.scope.edit()];
        names.into_iter().flatten().collect()
    }
}

/// Returns whether the user may rename `target`.
pub fn may_rename(workspace: &Workspace, target: RenameTarget) -> bool {
    let Some((me, role)) = workspace.me.zip(workspace.my_role()) else { return false };
    match target {
        RenameTarget::Workspace => role == Role::Owner,
        RenameTarget::Member(id) => id == me || role >= Role::Facilitator,
        RenameTarget::Device(id) => {
            workspace.own_member().is_some_and(|it| it.devices.iter().any(|it| it.device == id))
        }
        RenameTarget::Assessment(_) | RenameTarget::Scope(_) | RenameTarget::Review(_) => {
            role >= Role::Facilitator
        }
    }
}

/// Texts of the dialog that confirms the removal of a review.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReviewRemoval {
    /// Title, such as “Remove 2026 H2?”.
    pub title: String,
    /// Sentence about the answers that are removed too; empty if there are none.
    pub answers: String,
    /// Reason why the review can't be removed, if there is one.
    pub why_not: Option<&'static str>,
}

impl ReviewRemoval {
    /// Describes the removal of `review`.
    pub fn new(workspace: &Workspace, review: &Review) -> Self {
        let sign_off = workspace.sign_offs.get(&review.id);
        let is_signed = sign_off.is_some_and(|it| !it.signatures.is_empty());
        let is_open = review.state == ReviewState::Open;
        let required_role = if is_open { Role::Facilitator } else { Role::Owner };
        let why_not = if is_signed {
            Some(tr!("correct-remove-signed"))
        } else if workspace.my_role() < Some(required_role) {
            Some(tr!("correct-remove-owner"))
        } else {
            None
        };
        let answers = participation::respondents(review).into_iter().map(|it| {
            let name = labels::member_label(workspace, it.member).name;
            match it.answers {
                Some(n) => tr!("correct-answers-of", name = name, n = n),
                None => tr!("correct-answers-sealed", name = name),
            }
        });
        let answers: Vec<String> = answers.collect();
        Self {
            title: tr!("correct-remove-title", title = &review.title),
            answers: if answers.is_empty() {
                String::new()
            } else {
                tr!("correct-remove-answers", who = answers.join(", "))
            },
            why_not,
        }
    }
}

/// Returns the edit that clears all answers of `member` in `review`.
///
/// The member has to be the user, or a guest whose answers the user can record. After the reveal answers can't be
/// cleared.
pub fn clearing_edit(workspace: &Workspace, review: &Review, member: MemberId) -> Option<Edit> {
    let is_guest = workspace.may_record_for(member);
    if review.state != ReviewState::Open || !(is_guest || workspace.me == Some(member)) {
        return None;
    }
    let lane = review.lanes.get(&member)?;
    let answered =
        lane.answers.iter().filter(|(_, it)| it.now.answer.is_some() || it.is_conflict());
    let answers: Vec<(NodeId, _)> = answered.map(|(id, _)| (id.clone(), None)).collect();
    if answers.is_empty() {
        None
    } else if is_guest {
        // Route and date are required, but have no effect if the answer is cleared.
        let (route, date) = (AnswerRoute::Interview, review.opened.date());
        let (guest, review) = (member, review.id);
        Some(Edit::Guest(GuestEdit::Answer { guest, review, answers, route, date }))
    } else {
        Some(Edit::Answer { review: review.id, answers })
    }
}
