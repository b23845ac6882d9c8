//! Content of New review, without drawing: [`NewReviewForm`] holds what the user has changed, and
//! [`NewReviewPage`] the review that results from it and the [`defaults`].

mod assessment_choice;
mod framework_choice;
pub mod migration;
mod question_selection;

use std::{collections::BTreeSet, sync::Arc};

use itertools::Itertools as _;
use muster_base::{
    ids::{AssessmentId, FrameworkHash, Name},
    time::Date,
};
use muster_core::{
    setup::defaults,
    text::{day, i18n::tr, labels},
};
use muster_model::{
    control::{Assessment, op::Secrecy},
    review::{OpenReview, ReviewedAssessment},
    series::{CreateAssessment, Migrate},
    snapshot::{Phase, Review, Workspace},
};
use muster_scoring::{answer::setting::ReviewSettings, framework::Framework};
use serde::{Deserialize, Serialize};

pub use assessment_choice::AssessmentChoice;
pub use framework_choice::FrameworkChoice;
pub use question_selection::QuestionSelection;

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

/// Input on New review. An empty text and `None` stand for the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NewReviewForm {
    /// Title of the review, once the user has edited it.
    pub title: Option<String>,
    pub framework: Option<FrameworkHash>,
    pub subject: Option<ReviewSubject>,
    /// Title of a new assessment.
    pub name: String,
    /// Scope of a new assessment: the part of the organisation that is assessed.
    pub scope: String,
    /// Baselines that select the questions; an empty set asks all of them.
    pub baselines: Option<BTreeSet<Name>>,
    /// Visibility of answers before the reveal.
    pub secrecy: Option<Secrecy>,
    /// Due date, as typed; empty for the default.
    pub due: String,
    /// Whether the choices behind “More” are shown.
    pub shows_more: bool,
}

impl NewReviewForm {
    /// Returns whether the user has changed anything.
    pub fn is_begun(&self) -> bool {
        *self != Self { shows_more: self.shows_more, ..Self::default() }
    }

    /// Chooses a framework, and clears the choices that depend on it.
    pub fn choose_framework(&mut self, framework: &Framework) {
        self.framework = Some(framework.hash());
        self.subject = None;
        self.baselines = None;
    }

    /// Chooses the next review of `site`.
    pub fn choose_site(&mut self, workspace: &Workspace, site: &Assessment) {
        let (framework, subject) = match defaults::next_assessment(workspace, site) {
            ReviewedAssessment::Migrated(it) => (it.to.hash(), ReviewSubject::Migrated(site.id)),
            ReviewedAssessment::Existing(_) | ReviewedAssessment::New(..) => {
                (site.framework, ReviewSubject::Existing(site.id))
            }
        };
        self.framework = Some(framework);
        self.subject = Some(subject);
        self.baselines = None;
    }
}

/// The page.
#[derive(Debug, Clone)]
pub struct NewReviewPage {
    /// The review as entered. A due date that isn't a day gives way to the default.
    pub intent: OpenReview,
    /// Its framework.
    pub framework: Arc<Framework>,
    /// Its assessment.
    pub subject: ReviewSubject,
    /// The baselines that select its questions.
    pub baselines: BTreeSet<Name>,
    /// Whether the due date is a day, or empty.
    pub is_due_valid: bool,
    /// Title of the review unless the user enters one.
    pub default_title: String,
    /// Title of a new assessment unless the user enters one.
    pub default_name: String,
    /// Title of the last review, if the new one has the same framework, questions, people and
    /// secrecy.
    pub same_as: Option<String>,
    /// Assessment, framework, and the numbers of questions and people.
    pub summary: String,
    /// Sentences to read before starting.
    pub notes: Vec<String>,
    /// Frameworks to choose from.
    pub frameworks: Vec<FrameworkChoice>,
    /// Assessments to choose from; the last one is a new one.
    pub subjects: Vec<AssessmentChoice>,
    /// Sets of questions to choose from; empty if the framework has only one.
    pub question_sets: Vec<QuestionSelection>,
}

/// Returns the site of the last review. If that was migrated, the next review belongs to its
/// successor.
fn usual_site(workspace: &Workspace) -> Option<&Assessment> {
    match last_review(workspace).and_then(|it| workspace.assessments.get(&it.assessment)) {
        Some(site) => Some(workspace.latest_in_series(site)),
        None => workspace.latest_assessments().pop(),
    }
}

impl NewReviewPage {
    /// Collects the content of the page; `None` without any framework. `available` are the shipped
    /// and imported ones.
    pub fn new(
        workspace: &Workspace,
        available: &[Arc<Framework>],
        form: &NewReviewForm,
        today: Date,
    ) -> Option<Self> {
        let usual = usual_site(workspace);
        let find =
            |hash| workspace.frameworks.values().chain(available).find(|it| it.hash() == hash);
        let used = usual.and_then(|it| find(it.framework));
        let recommended =
            || available.iter().find(|it| it.pack().id.as_str() == defaults::FRAMEWORK);
        let next = used.map(defaults::next_edition);
        let framework =
            Arc::clone(form.framework.and_then(find).or(next.as_ref()).or_else(recommended)?);
        let subjects = AssessmentChoice::all(workspace, &framework);
        let subject = choose_subject(&subjects, form, usual.map(|it| it.id))?;
        let baselines = form
            .baselines
            .clone()
            .unwrap_or_else(|| usual_baselines(workspace, &framework, subject));
        let default_name = defaults::assessment_title(workspace, &framework);
        let assessment = match subject {
            ReviewSubject::Existing(id) => ReviewedAssessment::Existing(id),
            ReviewSubject::Migrated(from) => {
                ReviewedAssessment::Migrated(Migrate { from, to: Arc::clone(&framework) })
            }
            ReviewSubject::New => {
                let title = or_default(&form.name, &default_name);
                let scope = form.scope.clone();
                let create = CreateAssessment { framework: Arc::clone(&framework), title, scope };
                ReviewedAssessment::New(create, baselines.clone())
            }
        };
        let default = defaults::review(workspace, assessment, today);
        let default_title = default.title.clone();
        let intent = OpenReview {
            title: or_default(form.title.as_deref().unwrap_or_default(), &default_title),
            due: day::parse_due_day(&form.due, today).or(default.due),
            secrecy: form.secrecy.unwrap_or(default.secrecy),
            ..default
        };
        let same_as = intent.assessment.last_review(workspace).filter(|last| {
            subject == ReviewSubject::Existing(last.assessment)
                && last.secrecy == intent.secrecy
                && baselines == last.settings.baselines()
        });
        let frameworks =
            FrameworkChoice::all(workspace, available, &framework, used.map(AsRef::as_ref));
        Some(Self {
            same_as: same_as.map(|it| it.title.clone()),
            summary: describe_review(workspace, &intent, &framework, &baselines),
            notes: notes(workspace, &intent, &frameworks, form),
            is_due_valid: form.due.trim().is_empty()
                || day::parse_due_day(&form.due, today).is_some(),
            question_sets: QuestionSelection::all(&framework, next_settings(workspace, &intent)),
            intent,
            framework,
            subject,
            baselines,
            default_title,
            default_name,
            frameworks,
            subjects,
        })
    }
}

/// Returns the most recently opened review whose framework is on this device.
pub fn last_review(workspace: &Workspace) -> Option<&Arc<Review>> {
    let has_framework = |it: &&Arc<Review>| workspace.framework_of(it).is_some();
    workspace.reviews.values().filter(has_framework).max_by_key(|it| (it.ordinal, it.id))
}

/// Returns the assessment that the user chose, else the one that continues `usual`, else the first
/// of `subjects`.
fn choose_subject(
    subjects: &[AssessmentChoice],
    form: &NewReviewForm,
    usual: Option<AssessmentId>,
) -> Option<ReviewSubject> {
    let wanted =
        [form.subject, usual.map(ReviewSubject::Existing), usual.map(ReviewSubject::Migrated)];
    let is_offered = |subject: &ReviewSubject| subjects.iter().any(|it| it.subject == *subject);
    wanted.into_iter().flatten().find(is_offered).or(subjects.first().map(|it| it.subject))
}

fn or_default(typed: &str, default: &str) -> String {
    if typed.trim().is_empty() { default } else { typed }.to_owned()
}

/// Returns the baselines that apply to the next review of `subject` unless the user chooses others.
fn usual_baselines(
    workspace: &Workspace,
    framework: &Framework,
    subject: ReviewSubject,
) -> BTreeSet<Name> {
    let (ReviewSubject::Existing(id) | ReviewSubject::Migrated(id)) = subject else {
        return BTreeSet::new();
    };
    let mut baselines = workspace.settings.get(&id).map_or_default(ReviewSettings::baselines);
    baselines.retain(|it| framework.pack().baselines.contains_key(it));
    baselines
}

fn next_settings<'a>(workspace: &'a Workspace, intent: &OpenReview) -> Option<&'a ReviewSettings> {
    workspace.settings.get(&intent.assessment.series()?)
}

/// Names assessment and framework, and counts the questions and, in a team, the people.
fn describe_review(
    workspace: &Workspace,
    intent: &OpenReview,
    framework: &Framework,
    baselines: &BTreeSet<Name>,
) -> String {
    let names = match &intent.assessment {
        ReviewedAssessment::Existing(id)
        | ReviewedAssessment::Migrated(Migrate { from: id, .. }) => {
            workspace.assessments.get(id).map(|it| [&it.title, &it.scope])
        }
        ReviewedAssessment::New(create, _) => Some([&create.title, &create.scope]),
    };
    let mut parts: Vec<String> =
        names.into_iter().flatten().map(|it| it.trim().to_owned()).collect();
    parts.push(framework.localized(&framework.pack().title).to_owned());
    parts.push(question_selection::count_questions(
        framework,
        next_settings(workspace, intent),
        baselines,
    ));
    if !workspace.is_alone() {
        let people: BTreeSet<_> = intent.assignments.iter().map(|(member, _)| member).collect();
        parts.push(tr!("bundles-n-people", n = people.len()));
    }
    parts.extend(intent.due.map(|it| tr!("new-review-due-on", day = labels::format_day(it))));
    parts.iter().filter(|it| !it.is_empty()).dedup().join(" · ")
}

/// Returns the sentences to read before starting.
fn notes(
    workspace: &Workspace,
    intent: &OpenReview,
    frameworks: &[FrameworkChoice],
    form: &NewReviewForm,
) -> Vec<String> {
    let mut notes = Vec::new();
    if !workspace.is_alone() && intent.secrecy == Secrecy::Open {
        notes.push(labels::secrecy_means(intent.secrecy).to_owned());
    }
    if let Some(last) = intent.assessment.last_review(workspace)
        && last.phase() != Phase::Finished
    {
        notes.push(tr!("new-review-not-closed", title = &last.title));
    }
    if let Some(remark) = defaults::describe_next_edition(workspace, &intent.assessment) {
        notes.push(remark.to_owned());
    } else if !form.shows_more
        && form.framework.is_none()
        && frameworks.iter().any(|it| it.is_newer)
    {
        notes.push(tr!("new-review-newer-note").to_owned());
    }
    notes
}
