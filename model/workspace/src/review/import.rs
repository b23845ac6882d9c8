//! Importing a review that was made with another tool.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{ids::MemberId, names::is_same_name, time::Date};
use muster_scoring::{
    answer::{Answer, AnswerValue},
    framework::Framework,
    score::ScoringInputs,
};

use super::{OpenReview, ReviewedAssessment};
use crate::{
    content::edit::{Edit, ImportedContent},
    control::op::Secrecy,
    intent::{Changeset, Intent, IntentContext, check_answer},
    rights::{
        checked_name,
        refusal::{NamedItem, Refusal},
    },
    snapshot::Workspace,
};

/// Adds a closed review on an earlier day, marked as imported. All members can read its answers.
///
/// # Errors
///
/// - the refusals of [`OpenReview`]
/// - [`Refusal::NotAGuest`] if a respondent has the name of another member who isn't a guest
/// - [`Refusal::BadName`] or [`Refusal::OwnName`] for the name of a new guest
/// - [`Refusal::NothingToImport`] without answers, and [`Refusal::Answer`] for the first invalid
///   one
#[derive(Debug, Clone)]
pub struct ImportReview {
    /// It decides the framework, and the series in which the review is compared.
    pub assessment: ReviewedAssessment,
    /// A title that no other review of the series has.
    pub title: String,
    /// Day on which the review took place; not in the future.
    pub day: Date,
    /// At least one answer, or score of a group. Answers under the user's name count as those of
    /// the table.
    pub content: ImportedContent,
}

impl ImportReview {
    /// Returns the content with one spelling for each guest. Refuses the names of other members who
    /// use Muster.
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

        Ok(ImportedContent { answers, ..self.content.clone() })
    }
}

/// Sets the levels that the file's numbers stand for, and drops numbers that can't count.
fn derive_levels(framework: &Framework, content: &mut ImportedContent) {
    let Some(numbers) = &mut content.numbers else { return };
    let source = numbers.clone();
    content.scale.get_or_insert_with(|| (source.low.to_string(), source.high.to_string()));
    numbers.scores.retain(|id, number| {
        let Some(node) = framework.node(id) else { return false };
        if !node.is_question() {
            return !node.children.is_empty() && source.height(number).is_some();
        }
        let level = framework.scale_of(node).and_then(|it| source.level_reached(it, number));
        let Some(value) = level.map(|it| AnswerValue::Option(it.id.clone())) else { return false };
        let mut given: Vec<_> =
            content.answers.values_mut().filter_map(|it| it.get_mut(id)).collect();
        match given.as_mut_slice() {
            [] => drop(
                content.answers.entry(None).or_default().insert(id.clone(), Answer::new(value)),
            ),
            [only] if only.value.option().is_some() => only.value = value,
            [_, ..] => return false,
        }
        true
    });
    for (id, number) in &source.targets {
        let questions = framework.assigned_questions(&BTreeSet::from([id.clone()]));
        let levels = questions.into_iter().filter_map(|question| {
            let level = source.level_needed(framework.scale_of(question)?, number)?;
            Some((question.id.clone(), level.id.clone()))
        });
        let levels: BTreeMap<_, _> = levels.collect();
        // A group passes its target on to its questions, unless their scales need different levels.
        let shared = levels.values().next().filter(|first| levels.values().all(|it| it == *first));
        if let Some(level) = levels.get(id).or(shared) {
            content.targets.insert(id.clone(), level.clone());
        } else {
            content.targets.extend(levels);
        }
    }
}

impl ImportedContent {
    /// Returns the inputs from which the review would be scored, for a preview.
    pub fn scoring_inputs(mut self, framework: &Framework, day: Date) -> ScoringInputs {
        derive_levels(framework, &mut self);
        let mut inputs = ScoringInputs::new(day);
        for (person, answers) in (0_u128..).zip(self.answers.into_values()) {
            for (question, answer) in answers {
                inputs
                    .answers_mut(question)
                    .insert(MemberId::from_bytes(person.to_be_bytes()), answer.into());
            }
        }
        inputs.left_out = framework
            .assigned_questions(&self.out_of_scope)
            .into_iter()
            .map(|it| it.id.clone())
            .collect();
        if let Some(numbers) = &self.numbers {
            numbers.add_to(framework, &mut inputs);
        }
        inputs
    }
}

impl Intent for ImportReview {
    fn prepare(&self, context: &IntentContext<'_>) -> Result<Changeset, Refusal> {
        let open = OpenReview {
            assessment: self.assessment.clone(),
            title: self.title.clone(),
            secrecy: Secrecy::Open,
            due: None,
            date: Some(self.day),
            assignments: BTreeSet::new(),
        };
        let open = Box::new(open.checked_edit(context)?);
        let mut imported = self.checked_content(context.workspace)?;
        let framework = self.assessment.framework(context.workspace)?;
        derive_levels(framework, &mut imported);
        if imported.answers.is_empty()
            && imported.numbers.as_ref().is_none_or(|it| it.scores.is_empty())
        {
            return Err(Refusal::NothingToImport);
        }
        let outside = framework.assigned_questions(&imported.out_of_scope);
        imported.out_of_scope = outside.into_iter().map(|it| it.id.clone()).collect();
        for (question, answer) in imported.answers.values().flatten() {
            check_answer(framework, question, answer, context.today)?;
        }
        for (_, entry) in &imported.actions {
            entry.check_entry(framework)?;
        }
        let edit = Edit::OpenPastReview { open, day: self.day, imported: Some(imported) };
        Ok(Changeset::new(context, vec![edit]))
    }
}

#[cfg(test)]
mod tests {
    use muster_base::exact::Exact;
    use muster_scoring::answer::imported::SourceNumbers;

    use super::*;
    use crate::{
        control::{ReviewState, op::Role},
        intent::tests::{ASSESSMENT, TODAY, TestWorkspace},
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
    fn the_target_of_a_group_becomes_a_setting_that_later_reviews_inherit() {
        let it = TestWorkspace::new(Role::Owner).with_review(Secrecy::Blind, ReviewState::Open);
        let of_group = |n| BTreeMap::from([("leadership".parse().unwrap(), Exact::count(n))]);
        for target in 1..=5 {
            let mut review = import(&[]);
            review.content.numbers = Some(SourceNumbers {
                low: Exact::count(1),
                high: Exact::count(5),
                scores: of_group(2),
                targets: of_group(target),
            });
            let changeset = it.prepare(&review).unwrap();
            let [Edit::OpenPastReview { imported: Some(content), .. }] = changeset.edits() else {
                panic!("{changeset:?}");
            };
            let set = content.targets.iter().map(|(node, level)| format!("{node} {level}"));
            assert_eq!(set.collect::<Vec<_>>(), [format!("leadership level{target}")]);
        }
    }

    #[test]
    fn answers_are_the_users_or_those_of_guests_and_never_those_of_a_colleague() {
        let it = TestWorkspace::new(Role::Owner)
            .with_member("Ben", Role::Respondent)
            .with_review(Secrecy::Blind, ReviewState::Open);
        let changeset = it.prepare(&import(&["mara", "Zoe"])).unwrap();
        let [Edit::OpenPastReview { imported: Some(content), .. }] = changeset.edits() else {
            panic!("{changeset:?}");
        };
        assert_eq!(content.answers.keys().cloned().collect::<Vec<_>>(), [None, Some("Zoe".into())]);
        assert_eq!(it.prepare(&import(&["ben"])), Err(Refusal::NotAGuest { name: "Ben".into() }));
        assert_eq!(it.prepare(&import(&[])), Err(Refusal::NothingToImport));
        let day = Date::new(2027, 1, 1).unwrap();
        let future = ImportReview { day, ..import(&["Zoe"]) };
        assert_eq!(it.prepare(&future), Err(Refusal::ReviewInFuture(day)));
    }
}
