//! Importing a review that was made with another tool.

use std::collections::{BTreeMap, BTreeSet};

use super::{EditPlan, Intent, IntentContext, OpenReview, ReviewedAssessment, check_answer};
use crate::{
    control::op::Secrecy,
    edit::{Edit, ImportedContent},
    names::{checked_name, is_same_name},
    refusal::{NamedItem, Refusal},
    time::Date,
    workspace::Workspace,
};

/// Adds a closed review on an earlier day, marked as imported. All members can read its answers.
///
/// # Errors
///
/// - the refusals of [`OpenReview`]
/// - [`Refusal::NotAGuest`] if a respondent has the name of another member who isn't a guest
/// - [`Refusal::BadName`] or [`Refusal::OwnName`] for the name of a new guest
/// - [`Refusal::NothingToImport`] without answers, and [`Refusal::Answer`] for the first invalid one
#[derive(Debug, Clone)]
pub struct ImportReview {
    /// It decides the framework, and the series in which the review is compared.
    pub assessment: ReviewedAssessment,
    /// A title that no other review of the series has.
    pub title: String,
    /// Day on which the review took place; not in the future.
    pub day: Date,
    /// At least one answer. Answers under the user's name count as those of the table.
    pub content: ImportedContent,
}

impl ImportReview {
    /// Returns the content with one spelling for each guest. Refuses the names of other members who use Muster.
    fn checked_content(&self, workspace: &Workspace) -> Result<ImportedContent, Refusal> {
        let mut answers: BTreeMap<Option<String>, BTreeMap<_, _>> = BTreeMap::new();
        for (name, given) in self.content.answers.iter().filter(|(_, it)| !it.is_empty()) {
            let mut guest = None;
            if let Some(name) = name {
                let mut members = workspace.members.values().filter(|it| it.removed.is_none());
                guest = match members.find(|it| is_same_name(&it.name, name)) {
                    Some(it) if Some(it.id) == workspace.me => None,
                    Some(it) if it.guest => Some(it.name.clone()),
                    Some(it) => return Err(Refusal::NotAGuest { name: it.name.clone() }),
                    None => Some(checked_name(name, NamedItem::Member)?),
                };
            }
            answers.entry(guest).or_default().extend(given.clone());
        }
        if answers.is_empty() {
            return Err(Refusal::NothingToImport);
        }
        Ok(ImportedContent { answers, ..self.content.clone() })
    }
}

impl Intent for ImportReview {
    fn plan(&self, context: &IntentContext<'_>) -> Result<EditPlan, Refusal> {
        let open = OpenReview {
            assessment: self.assessment.clone(),
            title: self.title.clone(),
            secrecy: Secrecy::Open,
            due: None,
            date: Some(self.day),
            assignments: BTreeSet::new(),
        };
        let open = Box::new(open.checked_edit(context)?);
        let imported = self.checked_content(context.workspace)?;
        let framework = self.assessment.framework(context.workspace)?;
        for (question, answer) in imported.answers.values().flatten() {
            check_answer(framework, question, answer, context.today)?;
        }
        let edit = Edit::OpenPastReview { open, day: self.day, imported: Some(imported) };
        Ok(EditPlan::new(context, vec![edit]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        answer::{Answer, AnswerValue},
        control::op::Role,
        intent::tests::{ASSESSMENT, TODAY, TestWorkspace},
        workspace::ReviewState,
    };

    fn import(names: &[&str]) -> ImportReview {
        let answer = Answer::new(AnswerValue::Option("level2".parse().unwrap()));
        let given = BTreeMap::from([("leadership.budget".parse().unwrap(), answer)]);
        let answers = names.iter().map(|it| (Some((*it).to_owned()), given.clone())).collect();
        ImportReview {
            assessment: ReviewedAssessment::Existing(ASSESSMENT),
            title: "2025".to_owned(),
            day: *TODAY,
            content: ImportedContent { answers, ..ImportedContent::default() },
        }
    }

    #[test]
    fn answers_are_the_users_or_those_of_guests_and_never_those_of_a_colleague() {
        let it = TestWorkspace::new(Role::Owner)
            .with_member("Ben", Role::Respondent)
            .with_review(Secrecy::Blind, ReviewState::Open);
        let plan = it.plan(&import(&["mara", "Zoe"])).unwrap();
        let [Edit::OpenPastReview { imported: Some(content), .. }] = plan.edits() else {
            panic!("{plan:?}");
        };
        assert_eq!(content.answers.keys().cloned().collect::<Vec<_>>(), [None, Some("Zoe".into())]);
        assert_eq!(it.plan(&import(&["ben"])), Err(Refusal::NotAGuest { name: "Ben".into() }));
        assert_eq!(it.plan(&import(&[])), Err(Refusal::NothingToImport));
        let day = Date::new(2027, 1, 1).unwrap();
        let future = ImportReview { day, ..import(&["Zoe"]) };
        assert_eq!(it.plan(&future), Err(Refusal::ReviewInFuture(day)));
    }
}
