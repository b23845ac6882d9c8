//! Content of New review, without drawing: [`NewReviewForm`] is the input of the four steps, and [`NewReviewPage`] what
//! the page shows for it, such as the choices and the missing input of each step.
//!
//! A new form already contains suggestions: the framework of the last review or the recommended one, and the
//! assessment if there is only one, with the defaults of [`OpenReview::suggested`].

mod assessment_choice;
mod check;
pub mod migration;
mod question_selection;
mod suggestion;

use std::{collections::BTreeMap, sync::Arc};

use muster_model::{
    control::op::Secrecy,
    framework::{Framework, shipped_framework},
    ids::{AssessmentId, EnvelopeId, FrameworkHash, Name, ReviewId, WorkspaceId},
    intent::{CreateAssessment, Migrate, OpenReview, ReviewedAssessment},
    time::{Date, Timestamp},
    workspace::{Assessment, Review, Workspace},
};
use muster_system::local_time;
use muster_view::text::{day, i18n::tr};
use serde::{Deserialize, Serialize};

use crate::pages::assign::data::{AssignedQuestions, AssignmentGrid};
use assessment_choice::{existing_assessments, migratable_assessments};
use check::{opening_notes, review_summary, step_problems};
use migration::MigrationPreview;
use suggestion::describe_suggestion;

pub use assessment_choice::AssessmentChoice;
pub use question_selection::QuestionSelection;

/// Step of the form.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum NewReviewStep {
    /// Framework and questions.
    #[default]
    Framework,
    /// Assessment and title of the review.
    Scope,
    /// Respondents, and visibility of answers.
    People,
    /// Summary before the review is opened.
    Check,
}

impl NewReviewStep {
    /// All steps, in order.
    pub const ALL: [Self; 4] = [Self::Framework, Self::Scope, Self::People, Self::Check];

    /// Returns the name of the step.
    pub fn label(self) -> &'static str {
        match self {
            Self::Framework => tr!("new-review-framework"),
            Self::Scope => tr!("new-review-step-scope"),
            Self::People => tr!("new-review-step-people"),
            Self::Check => tr!("new-review-step-check"),
        }
    }

    /// Returns the next step.
    pub fn next(self) -> Option<Self> {
        match self {
            Self::Framework => Some(Self::Scope),
            Self::Scope => Some(Self::People),
            Self::People => Some(Self::Check),
            Self::Check => None,
        }
    }

    /// Returns the previous step.
    pub fn back(self) -> Option<Self> {
        match self {
            Self::Framework => None,
            Self::Scope => Some(Self::Framework),
            Self::People => Some(Self::Scope),
            Self::Check => Some(Self::People),
        }
    }
}

/// The assessment that the new review belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReviewSubject {
    /// An existing assessment.
    Existing(AssessmentId),
    /// An existing assessment that is migrated to another version of its framework.
    Migrated(AssessmentId),
    /// A new assessment.
    New,
}

/// Input on New review.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NewReviewForm {
    /// Workspace that the input is for.
    pub workspace: Option<WorkspaceId>,
    /// Current step.
    pub step: NewReviewStep,
    /// The chosen framework.
    pub framework: Option<FrameworkHash>,
    /// The assessment that the review belongs to.
    pub subject: Option<ReviewSubject>,
    /// Title of a new assessment.
    pub name: String,
    /// Scope of a new assessment: the part of the organisation that is assessed.
    pub scope: String,
    /// Baseline that selects the questions of a new assessment; `None` asks all of them.
    pub baseline: Option<Name>,
    /// Title of the review.
    pub title: String,
    /// Visibility of answers before the reveal; `None` stands for that of a first review.
    pub secrecy: Option<Secrecy>,
    /// Due date, as typed; may be empty.
    pub due: String,
    /// Current day, for relative due dates such as “in 2 weeks”.
    #[serde(skip)]
    pub today: Option<Date>,
    /// Assigned questions.
    pub assigned: AssignedQuestions,
    /// Review that the assignments were copied from, if so.
    pub people_from: Option<ReviewId>,
    /// Whether the review is being opened.
    #[serde(skip)]
    pub is_opening: bool,
    /// Whether problems of the step are shown: the user has tried to continue without solving them.
    #[serde(skip)]
    pub shows_problems: bool,
    /// Whether the form was filled with suggestions. That is done once, so that they don't replace what the user chose.
    pub suggested: bool,
    /// Preview of the chosen migration, with the inputs it was computed from.
    #[serde(skip)]
    pub migration: Option<(migration::MigrationKey, Arc<MigrationPreview>)>,
}

/// The page.
#[derive(Debug, Clone)]
pub struct NewReviewPage {
    /// Frameworks to choose from.
    pub frameworks: Vec<FrameworkChoice>,
    /// The last review, to copy its settings.
    pub last: Option<LastReview>,
    /// Suggested settings for the first review, in words.
    pub suggestion: Option<String>,
    /// Assessments with the chosen framework.
    pub assessments: Vec<AssessmentChoice>,
    /// Assessments that can be migrated to the chosen framework.
    pub migratable: Vec<AssessmentChoice>,
    /// Sets of questions to choose from; empty if the framework has only one.
    pub question_sets: Vec<QuestionSelection>,
    /// Suggested title.
    pub title_hint: String,
    /// Assignments by person and dimension; `None` until a framework is chosen.
    pub grid: Option<AssignmentGrid>,
    /// Problems of each step, in the order of the steps.
    pub problems: [Vec<String>; 4],
    /// Notes to read before opening.
    pub notes: Vec<String>,
    /// Summary: labels with values.
    pub summary: Vec<(&'static str, String)>,
    /// The review as entered so far; `None` until framework and assessment are chosen.
    pub intent: Option<OpenReview>,
}

/// A framework to choose.
#[derive(Debug, Clone)]
pub struct FrameworkChoice {
    /// The framework.
    pub framework: Arc<Framework>,
    /// Its title.
    pub title: String,
    /// Version, size and publisher.
    pub facts: String,
    pub purpose: String,
    /// Whether it is recommended for the first review.
    pub is_recommended: bool,
}

impl FrameworkChoice {
    /// Returns the first sentence of the purpose.
    pub fn short_purpose(&self) -> &str {
        self.purpose.split_once(". ").map_or(self.purpose.as_str(), |it| it.0)
    }
}

/// The last review, as a choice to copy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LastReview {
    pub id: ReviewId,
    /// Title, assessment and number of people.
    pub description: String,
}

impl NewReviewPage {
    /// Collects the content of the page. `available` are the shipped and imported frameworks, the recommended one
    /// first.
    pub fn new(
        workspace: &Workspace,
        available: &[Arc<Framework>],
        form: &NewReviewForm,
        now: Timestamp,
    ) -> Self {
        let all = framework_list(workspace, available);
        let framework = form.framework.and_then(|hash| all.get(&hash));
        let grid = framework.map(|it| {
            let baselines = form.baseline.iter().cloned().collect();
            AssignmentGrid::new(workspace, it, form.assigned.clone(), &baselines, form.secrecy())
        });
        let intent = framework.and_then(|it| form.intent(workspace, it));
        Self {
            frameworks: ordered_frameworks(&all, available)
                .into_iter()
                .map(|it| FrameworkChoice {
                    is_recommended: workspace.reviews.is_empty()
                        && available.first().is_some_and(|first| first.hash() == it.hash()),
                    ..FrameworkChoice::new(it, framework_origin(workspace, &all, it))
                })
                .collect(),
            last: last_review(workspace).map(|it| LastReview::new(workspace, it)),
            suggestion: available.first().and_then(|it| describe_suggestion(workspace, it, now)),
            assessments: existing_assessments(workspace, form),
            migratable: migratable_assessments(workspace, framework.map(AsRef::as_ref)),
            question_sets: framework
                .map(|it| QuestionSelection::choices(it, form))
                .unwrap_or_default(),
            title_hint: title_hint(now),
            problems: NewReviewStep::ALL
                .map(|step| step_problems(workspace, form, step, intent.as_ref())),
            notes: opening_notes(workspace, form, grid.as_ref()),
            summary: review_summary(workspace, form, framework, grid.as_ref()),
            grid,
            intent,
        }
    }

    /// Returns the problems of `step`.
    pub fn problems_of(&self, step: NewReviewStep) -> &[String] {
        let mut problems_by_step = NewReviewStep::ALL.into_iter().zip(&self.problems);
        problems_by_step.find(|(it, _)| *it == step).map_or(&[], |(_, problems)| problems)
    }

    /// Returns the first step with problems.
    pub fn first_incomplete_step(&self) -> Option<NewReviewStep> {
        NewReviewStep::ALL.into_iter().find(|it| !self.problems_of(*it).is_empty())
    }
}

type FrameworkList = BTreeMap<FrameworkHash, Arc<Framework>>;

/// Returns the frameworks of the workspace and the `available` ones, each once.
fn framework_list(workspace: &Workspace, available: &[Arc<Framework>]) -> FrameworkList {
    let all = workspace.frameworks.values().chain(available);
    all.map(|it| (it.hash(), Arc::clone(it))).collect()
}

/// Orders frameworks: first those that only the workspace has, then `available`.
fn ordered_frameworks<'a>(
    all: &'a FrameworkList,
    available: &[Arc<Framework>],
) -> Vec<&'a Arc<Framework>> {
    let available: Vec<FrameworkHash> = available.iter().map(|it| it.hash()).collect();
    let others = all.values().filter(|it| !available.contains(&it.hash()));
    others.chain(available.iter().filter_map(|it| all.get(it))).collect()
}

/// Returns the origin of `framework` in words; empty for a shipped one that can't be confused with another.
fn framework_origin(
    workspace: &Workspace,
    all: &FrameworkList,
    framework: &Framework,
) -> &'static str {
    let (id, hash) = (&framework.pack().id, framework.hash());
    let is_used = workspace.assessments.values().any(|it| it.framework == hash);
    let has_variant = all.values().any(|it| it.pack().id == *id && it.hash() != hash);
    let is_shipped = shipped_framework(id.as_str()).is_some_and(|it| it.hash() == hash);
    match (is_used, is_shipped, has_variant) {
        (true, _, _) => tr!("new-review-used-before"),
        (false, false, _) => tr!("new-review-imported"),
        (false, true, true) => tr!("new-review-as-it-comes"),
        (false, true, false) => "",
    }
}

impl FrameworkChoice {
    fn new(framework: &Arc<Framework>, origin: &str) -> Self {
        let pack = framework.pack();
        let dimensions = tr!("new-review-n-dimensions", n = framework.dimensions().len());
        let questions = tr!("new-review-n-questions", n = framework.questions().len());
        let mut facts =
            vec![tr!("new-review-version", version = &pack.version), dimensions, questions];
        facts.extend((!pack.publisher.is_empty()).then(|| pack.publisher.clone()));
        facts.extend((!origin.is_empty()).then(|| origin.to_owned()));
        Self {
            title: framework.localized(&pack.title).to_owned(),
            facts: facts.join(" · "),
            purpose: framework.localized(&pack.purpose).to_owned(),
            is_recommended: false,
            framework: Arc::clone(framework),
        }
    }
}

/// Returns the most recently opened review whose framework is on this device.
fn last_review(workspace: &Workspace) -> Option<&Arc<Review>> {
    let has_framework = |it: &&Arc<Review>| workspace.framework_of(it).is_some();
    workspace.reviews.values().filter(has_framework).max_by_key(|it| (it.ordinal, it.id))
}

impl LastReview {
    fn new(workspace: &Workspace, review: &Review) -> Self {
        let assessment = workspace.assessments.get(&review.assessment);
        let subject = assessment.map(title_with_scope).unwrap_or_default();
        let people = review.assignments.values().filter(|it| !it.is_empty()).count();
        let people = tr!("new-review-n-people", n = people);
        Self { id: review.id, description: format!("{}: {subject}, {people}", review.title) }
    }
}

fn title_with_scope(assessment: &Assessment) -> String {
    match assessment.scope.as_str() {
        "" => assessment.title.clone(),
        scope => format!("{} · {scope}", assessment.title),
    }
}

/// Suggests a title for a review that begins now, such as “2026 H2”.
fn title_hint(now: Timestamp) -> String {
    let date = local_time::local_day(now).to_string();
    let year: String = date.chars().take(4).collect();
    let month: String = date.chars().skip(5).take(2).collect();
    let half = if month.as_str() <= "06" { 1 } else { 2 };
    format!("{year} H{half}")
}

impl NewReviewForm {
    /// Returns whether the user has entered anything beyond the suggestions.
    pub fn is_begun(&self) -> bool {
        let texts = [&self.name, &self.scope, &self.title, &self.due];
        self.step != NewReviewStep::default() || texts.iter().any(|it| !it.trim().is_empty())
    }

    /// Clears the input when another workspace is shown, and removes what no longer exists in it: assignments of former
    /// members, and the choice of an assessment that was destroyed.
    pub fn update_workspace(&mut self, workspace: &Workspace) {
        if self.workspace != Some(workspace.id) {
            *self = Self { workspace: Some(workspace.id), ..Self::default() };
        }
        self.assigned.retain(|(member, _)| workspace.members.contains_key(member));
        if let Some(ReviewSubject::Existing(id) | ReviewSubject::Migrated(id)) = self.subject
            && !workspace.assessments.contains_key(&id)
        {
            self.subject = Some(ReviewSubject::New);
        }
    }

    /// Fills the form with suggestions, once. `available` begins with the recommended framework.
    pub fn suggest(&mut self, workspace: &Workspace, available: &[Arc<Framework>]) {
        if self.suggested || self.framework.is_some() {
            return;
        }
        let last = last_review(workspace).and_then(|it| workspace.assessments.get(&it.assessment));
        // If the assessment was migrated, the next review belongs to its successor.
        let latest = last.map(|it| workspace.latest_in_series(it));
        let used = latest.and_then(|it| workspace.frameworks.get(&it.framework));
        if let Some(framework) = used.or_else(|| available.first()) {
            self.suggested = true;
            self.choose_framework(framework, workspace);
        }
    }

    /// Chooses a framework, and clears input that depends on another one.
    pub fn choose_framework(&mut self, framework: &Arc<Framework>, workspace: &Workspace) {
        if self.framework == Some(framework.hash()) {
            return;
        }
        self.framework = Some(framework.hash());
        self.baseline = None;
        self.assigned.retain(|(_, node)| framework.node(node).is_some());
        self.subject = None;
        self.migration = None;
        // If an assessment can be migrated, the user has to choose between that and a new one.
        if migration::migration_candidates(workspace, Some(framework)).next().is_some() {
            return;
        }
        let existing = workspace.assessments.values().filter(|it| it.framework == framework.hash());
        match existing.map(|it| it.id).collect::<Vec<_>>().as_slice() {
            [] => self.choose_subject(workspace, ReviewSubject::New, framework),
            [only] => self.choose_subject(workspace, ReviewSubject::Existing(*only), framework),
            _ => {}
        }
    }

    /// Chooses the assessment, and takes over the defaults of its series. Without any, the user's own input stays.
    pub fn choose_subject(
        &mut self,
        workspace: &Workspace,
        subject: ReviewSubject,
        framework: &Arc<Framework>,
    ) {
        if self.subject.replace(subject) == Some(subject) {
            return;
        }
        let assessment = self.reviewed_assessment(subject, framework);
        let last = assessment.last_review(workspace).map(|it| it.id);
        if last.is_some() || self.people_from.is_some() {
            let OpenReview { secrecy, assignments, .. } =
                OpenReview::suggested(workspace, assessment);
            (self.secrecy, self.assigned, self.people_from) = (Some(secrecy), assignments, last);
        }
    }

    /// Copies the assignments of `review`, without former members and questions that the chosen framework doesn't have.
    pub fn copy_people(&mut self, workspace: &Workspace, review: &Review) {
        let Some(from) = workspace.framework_of(review) else { return };
        let to = self.framework.and_then(|it| workspace.frameworks.get(&it)).unwrap_or(from);
        self.assigned = workspace.next_assignments(review, to, review.secrecy);
        self.people_from = Some(review.id);
    }

    /// Computes the preview of the chosen migration, if its inputs have changed.
    pub fn preview_migration(&mut self, workspace: &Workspace, available: &[Arc<Framework>]) {
        let Some(ReviewSubject::Migrated(id)) = self.subject else { return };
        let all = framework_list(workspace, available);
        let to = self.framework.and_then(|it| all.get(&it));
        let Some((assessment, to)) = workspace.assessments.get(&id).zip(to) else { return };
        let key = migration::migration_key(workspace, assessment, to);
        if self.migration.as_ref().is_none_or(|it| it.0 != key) {
            let migration = MigrationPreview::new(workspace, assessment, to);
            self.migration = migration.map(|it| (key, Arc::new(it)));
        }
    }

    /// Copies assessment, people and secrecy of `review`. The user still enters title and due date.
    pub fn copy_review(&mut self, workspace: &Workspace, review: &Review) {
        let Some(assessment) = workspace.assessments.get(&review.assessment) else { return };
        let latest = workspace.latest_in_series(assessment);
        let Some(framework) = workspace.frameworks.get(&latest.framework) else { return };
        (self.framework, self.subject, self.baseline) = (Some(latest.framework), None, None);
        self.choose_subject(workspace, ReviewSubject::Existing(latest.id), framework);
        self.step = NewReviewStep::Scope;
        self.shows_problems = false;
    }

    /// Parses the due date. An empty field means none; the error is the text that isn't a day.
    pub fn due(&self) -> Result<Option<Date>, &str> {
        match self.due.trim() {
            "" => Ok(None),
            text => {
                let day = match self.today {
                    Some(today) => day::parse_relative_day(text, today),
                    None => day::parse_day(text),
                };
                day.map(Some).ok_or(text)
            }
        }
    }

    /// Returns the chosen secrecy, or that of a first review.
    pub fn secrecy(&self) -> Secrecy {
        self.secrecy.unwrap_or(OpenReview::FIRST_SECRECY)
    }

    fn reviewed_assessment(
        &self,
        subject: ReviewSubject,
        framework: &Arc<Framework>,
    ) -> ReviewedAssessment {
        let framework = Arc::clone(framework);
        match subject {
            ReviewSubject::Existing(id) => ReviewedAssessment::Existing(id),
            ReviewSubject::Migrated(from) => {
                ReviewedAssessment::Migrated(Migrate { from, to: framework })
            }
            ReviewSubject::New => {
                let create = CreateAssessment {
                    framework,
                    title: self.name.clone(),
                    scope: self.scope.clone(),
                };
                ReviewedAssessment::New(create, self.baseline.iter().cloned().collect())
            }
        }
    }

    /// Returns the review as entered, with the chosen `framework`. A due date that isn't a day is left out.
    fn intent(&self, workspace: &Workspace, framework: &Arc<Framework>) -> Option<OpenReview> {
        let open = OpenReview {
            assessment: self.reviewed_assessment(self.subject?, framework),
            title: self.title.clone(),
            secrecy: self.secrecy(),
            due: self.due().unwrap_or_default(),
            assignments: self.assigned.clone(),
        };
        Some(open.with_secrecy(workspace, self.secrecy()))
    }
}

/// Returns the review that one of `envelopes` opened, once it is in `workspace`.
pub fn opened_review(workspace: &Workspace, envelopes: &[EnvelopeId]) -> Option<ReviewId> {
    let mut ids = envelopes.iter().rev().map(|it| ReviewId::of_op(*it));
    ids.find(|it| workspace.reviews.contains_key(it))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_suggested_title_names_the_current_half_year() {
        let at = |days: i64| Timestamp(u64::try_from(days * 86_400_000).unwrap());
        let day = |text: &str| text.parse::<Date>().unwrap().days_since_epoch();
        assert_eq!(title_hint(at(day("2026-06-30"))), "2026 H1");
        assert_eq!(title_hint(at(day("2026-07-01"))), "2026 H2");
    }

    #[test]
    fn a_due_date_is_a_day_or_empty() {
        let form = |due: &str| NewReviewForm { due: due.to_owned(), ..NewReviewForm::default() };
        assert_eq!(form(" ").due(), Ok(None));
        assert!(matches!(form("2026-12-15").due(), Ok(Some(_))));
        assert!(matches!(form("15.12.2026").due(), Ok(Some(_))));
        assert_eq!(form("soon").due(), Err("soon"));
    }
}
