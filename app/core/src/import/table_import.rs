//! A table while it is imported: as answers, as an earlier review, as actions or as a framework.

mod choice;
mod doubts;
mod plan_changes;
mod proposal;
mod recording;
mod scope;
mod selectors;
mod sentences;

use std::{
    collections::BTreeSet,
    ops::RangeInclusive,
    path::{Path, PathBuf},
    sync::Arc,
};

use muster_base::{
    ids::{AssessmentId, ReviewId},
    time::Date,
};
use muster_formats::{
    FrameworkWithWording, ImportError, SourceFile,
    answers::{
        ColumnMeaning, KnownPerson, LevelChoice, OwnQuestions, TableDoubt, TableFile, TableKind,
        TableLayout, TableMapping, TableReader, TableReading,
    },
};
use muster_model::{
    content::edit::ImportedContent,
    control::Member,
    plan::{ChangeActions, ImportActions},
    review::{ImportReview, ReviewedAssessment},
    rights::Permission,
    snapshot::{GuestHistory, Phase, Review, Workspace},
};
use muster_scoring::{
    answer::{AnswerRoute, short_code},
    framework::{Framework, shipped_frameworks},
};
use muster_sync::format::request_book::RequestBook;
use muster_system::local_time;

pub use self::{choice::TableChoice, plan_changes::PlanChanges};
use self::{plan_changes::TargetPlan, recording::PersonChanges};
use super::mapping_memory::MappingMemory;
use crate::{
    import::merge::{self, OlderValues},
    setup::{
        defaults::{self, QuestionSet},
        library,
    },
    text::{advice::Advice, explain, i18n::tr},
};

/// The purpose for which a table is imported.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TableUse {
    /// Answers in the running review, with the actions beside them.
    Answers,
    /// A finished review, with its targets and actions, and with its questions if they are new.
    EarlierReview,
    Actions,
    /// A framework on this device.
    Questions,
}

/// The state into which a table is imported.
#[derive(Debug, Clone, Default)]
pub struct TableContext {
    /// Without one, a table can only give questions.
    pub workspace: Option<Arc<Workspace>>,
    /// The assessment whose plan gets actions, and which an earlier review joins if the framework
    /// fits.
    pub assessment: Option<AssessmentId>,
    /// It has the addresses by which people are matched.
    pub requests: Option<Arc<RequestBook>>,
    /// Earlier versions of the answers of guests.
    pub history: Arc<GuestHistory>,
    /// The review that the table may have answers to.
    pub review: Option<ReviewId>,
    /// Folder in which the levels of words are remembered.
    pub data_dir: Option<PathBuf>,
}

/// A table with its mapping.
#[derive(Debug, Clone)]
pub struct TableImport {
    /// The framework whose questions the table names.
    pub framework: Arc<Framework>,
    /// Outcome of the current mapping.
    pub reading: Arc<TableReading>,
    pub file: Arc<TableFile>,
    file_name: String,
    context: TableContext,
    known: Vec<KnownPerson>,
    /// The frameworks that were tried.
    frameworks: Vec<Arc<Framework>>,
    /// Whether only a few ids speak for the framework, and it isn't the first that was tried.
    is_framework_guessed: bool,
    /// All tables of the file.
    layouts: Vec<TableLayout>,
    mapping: TableMapping,
    /// Doubts that the user has answered.
    settled: BTreeSet<TableDoubt>,
    purpose: TableUse,
    /// The columns in the order in which they are shown. It stays while the user changes their
    /// meanings.
    order: Vec<usize>,
    /// The framework that the table's own questions give, or their problems.
    pub own: Option<Result<Arc<OwnQuestions>, ImportError>>,
    /// Position in `frameworks` of the one to which these questions only add their wording.
    wording_for: Option<usize>,
    wording: Option<Result<Arc<FrameworkWithWording>, String>>,
    older: OlderValues,
    /// The changes to the plan, or the reason why one of them is refused.
    pub plan_changes: Result<Arc<PlanChanges>, String>,
    /// The user's decision on recorded answers that differ from the table.
    replaces: Option<bool>,
    /// Whether guests keep last time's answers to the questions that they left out, unless the form
    /// lets them say so.
    keeps_rest: bool,
    /// Whether the user leaves out the questions that the table lacks.
    is_narrowed: bool,
    /// The way and the day of answering, if the user has named them.
    given: Option<(AnswerRoute, Date)>,
    changes: Arc<Vec<PersonChanges>>,
}

impl TableContext {
    fn members(&self) -> impl Iterator<Item = &Member> {
        self.workspace.iter().flat_map(|it| it.members.values())
    }

    fn me(&self) -> Option<&Member> {
        self.workspace.as_ref()?.own_member()
    }

    fn may(&self, permission: Permission) -> bool {
        self.workspace.as_ref().is_some_and(|it| it.may(permission).is_ok())
    }

    fn open_review(&self) -> Option<&Review> {
        let review = self.workspace.as_ref()?.reviews.get(&self.review?)?.as_ref();
        (review.phase() != Phase::Finished).then_some(review)
    }

    fn framework(&self) -> Option<&Arc<Framework>> {
        let workspace = self.workspace.as_ref()?;
        workspace.frameworks.get(&workspace.assessments.get(&self.assessment?)?.framework)
    }

    fn allows(&self, purpose: TableUse) -> bool {
        match purpose {
            TableUse::Answers => self.open_review().is_some(),
            TableUse::EarlierReview => self.may(Permission::OpenReview),
            TableUse::Actions => self.assessment.is_some() && self.may(Permission::ChangePlan),
            TableUse::Questions => true,
        }
    }

    fn known_people(&self) -> Vec<KnownPerson> {
        let review = self.review.or_else(|| Some(self.workspace.as_ref()?.current_review()?.id));
        let book = self.requests.as_ref().zip(review);
        let me = self.me().map(|it| it.id);
        let members = self.members().filter(|it| it.removed.is_none());
        members
            .map(|member| KnownPerson {
                name: member.name.clone(),
                address: book.map_or("", |(it, review)| it.address(review, member.id)).to_owned(),
                is_recordable: member.guest || Some(member.id) == me,
            })
            .collect()
    }
}

impl TableImport {
    /// Reads a file for the one of `frameworks` that it fits best, the first of equals. Without a
    /// `purpose`, its content decides that.
    ///
    /// # Errors
    ///
    /// Returns the problem of a file that is damaged, too large, or no table at all.
    pub fn open(
        source: &SourceFile<'_>,
        frameworks: impl IntoIterator<Item = Arc<Framework>>,
        context: TableContext,
        purpose: Option<TableUse>,
    ) -> Result<Self, Advice> {
        let file =
            TableFile::read(source).map_err(|it| sentences::describe_problem(it.main_problem()))?;
        let mut frameworks = frameworks.into_iter();
        let framework = frameworks
            .next()
            .or_else(defaults::framework)
            .ok_or_else(|| Advice::new(tr!("plan-on-its-way"), ""))?;
        let mut import = Self {
            frameworks: vec![Arc::clone(&framework)],
            framework,
            reading: Arc::default(),
            file: Arc::new(file),
            file_name: Path::new(source.path).file_name().unwrap_or_default().display().to_string(),
            known: context.known_people(),
            context,
            is_framework_guessed: false,
            layouts: Vec::new(),
            mapping: TableMapping::default(),
            settled: BTreeSet::new(),
            purpose: TableUse::EarlierReview,
            order: Vec::new(),
            own: None,
            wording_for: None,
            wording: None,
            older: OlderValues::List,
            plan_changes: Ok(Arc::default()),
            replaces: None,
            keeps_rest: false,
            is_narrowed: false,
            given: None,
            changes: Arc::default(),
        };
        import.recognise(frameworks, purpose);
        if import.mapping.period != import.period() || import.mapping.requests != import.requests()
        {
            import.read();
        }
        import.compare_all();
        Ok(import)
    }

    fn reader(&self) -> TableReader<'_> {
        TableReader::new(&self.file, &self.framework, &self.known, tr!("tables-response"))
    }

    /// Returns the days whose submissions are for the running review; `None` if all are.
    fn period(&self) -> Option<RangeInclusive<Date>> {
        self.running_review()?;
        let first = merge::first_day(self.context.workspace.as_ref()?, self.fitting_review()?)?;
        Some(first..=local_time::today())
    }

    /// Reads the table with the current mapping.
    fn read(&mut self) {
        self.mapping.period = self.period();
        self.mapping.requests = self.requests();
        let has_own = self.kind() == TableKind::OwnQuestions;
        self.own = has_own.then(|| self.file.read_questions(&self.mapping).map(Arc::new));
        let own = self.own.clone().and_then(Result::ok);
        if let Some(own) = &own {
            self.framework = Arc::new(own.imported.framework.clone());
        }
        let reader = match &own {
            Some(own) => self.reader().with_own_questions(own),
            None => self.reader(),
        };
        let reading = reader.read(&self.mapping, &self.layouts);
        // A confirmation holds for what the user saw.
        self.settled.retain(|it| reading.has_same_subject(&self.reading, *it));
        self.reading = Arc::new(reading);
        self.wording = self.wording_for.and_then(|it| self.frameworks.get(it)).zip(own).map(
            |(target, own)| {
                muster_formats::attach_wording(target, &own.imported)
                    .map(Arc::new)
                    .map_err(|it| explain::wording_error(&it))
            },
        );
        if self.order.is_empty() {
            let mut order: Vec<usize> = (0..self.reading.table.headings.len()).collect();
            order.sort_by_key(|column| {
                self.meaning_of(*column).map_or((true, true), |it| {
                    (false, matches!(it, ColumnMeaning::Dimension | ColumnMeaning::Guidance))
                })
            });
            self.order = order;
        }
    }

    /// Compares the reading with the recorded answers and with the plan.
    fn compare_all(&mut self) {
        self.compare();
        self.plan_changes = match &self.context.workspace {
            Some(workspace) if self.takes_actions() && !self.reading.actions.is_empty() => {
                let plan = TargetPlan {
                    workspace,
                    assessment: self.assessment(),
                    framework: &self.framework,
                    gets_ratings: self.takes_ratings(),
                };
                plan.compare(&self.reading.actions, self.older).map(Arc::new)
            }
            Some(_) | None => Ok(Arc::default()),
        };
    }

    /// Returns whether the plans of `workspace` differ from those with which the table's actions
    /// were compared.
    pub fn is_behind(&self, workspace: &Workspace) -> bool {
        !self.reading.actions.is_empty()
            && self.context.workspace.as_ref().is_some_and(|it| it.plans != workspace.plans)
    }

    /// Compares the table with a newer snapshot.
    pub fn follow(&mut self, workspace: Arc<Workspace>) {
        self.context.workspace = Some(workspace);
        self.compare_all();
    }

    fn kind(&self) -> TableKind {
        self.mapping.layout.kind
    }

    /// Returns the purpose for which the table is imported.
    pub fn purpose(&self) -> TableUse {
        self.purpose
    }

    fn takes_ratings(&self) -> bool {
        matches!(self.purpose, TableUse::Answers | TableUse::EarlierReview)
    }

    fn takes_actions(&self) -> bool {
        self.purpose != TableUse::Questions && self.context.may(Permission::ChangePlan)
    }

    /// Returns whether a column with this meaning is imported for the current purpose.
    fn takes(&self, meaning: &ColumnMeaning) -> bool {
        if matches!(meaning, ColumnMeaning::Action(_)) {
            self.takes_actions()
        } else if meaning.defines_questions() {
            *meaning == ColumnMeaning::Question || self.kind() == TableKind::OwnQuestions
        } else if *meaning == ColumnMeaning::Target {
            self.purpose == TableUse::EarlierReview
        } else {
            self.takes_ratings() || matches!(meaning, ColumnMeaning::AnswerTo(_))
        }
    }

    /// Returns the meaning of a column, if it is imported.
    pub fn meaning_of(&self, column: usize) -> Option<&ColumnMeaning> {
        self.mapping.columns.get(&column).filter(|it| self.takes(it))
    }

    fn own_questions(&self) -> Option<&OwnQuestions> {
        self.own.as_ref()?.as_deref().ok()
    }

    /// Returns the framework to store for [`TableUse::Questions`].
    pub fn framework_to_keep(&self) -> &Framework {
        if let Some(Ok(wording)) = &self.wording { &wording.framework } else { &self.framework }
    }

    /// Returns the assessment that the import changes; `None` if it creates one.
    fn assessment(&self) -> Option<AssessmentId> {
        if self.purpose != TableUse::EarlierReview {
            return self.context.assessment;
        }
        let all = self.context.workspace.as_ref()?.latest_assessments().into_iter();
        all.filter(|it| it.framework == self.framework.hash())
            .map(|it| it.id)
            .min_by_key(|it| Some(*it) != self.context.assessment)
    }

    /// Returns the intent that changes the plan, if the table does.
    pub(crate) fn to_actions(&self) -> Option<ImportActions> {
        let entries =
            self.plan_changes.as_ref().ok().filter(|it| !it.entries.is_empty())?.entries.clone();
        Some(ImportActions(ChangeActions {
            assessment: self.assessment()?,
            review: self.context.review,
            entries,
        }))
    }

    /// Returns the frameworks to try for an earlier review: that of `preferred`, the workspace's
    /// others, those that were imported into the `library` folders, the shipped ones.
    pub fn frameworks(
        workspace: &Workspace,
        preferred: Option<AssessmentId>,
        library: Vec<PathBuf>,
    ) -> impl Iterator<Item = Arc<Framework>> + use<> {
        let mut assessments = workspace.latest_assessments();
        assessments.sort_by_key(|it| Some(it.id) != preferred);
        let own =
            assessments.iter().filter_map(|it| workspace.frameworks.get(&it.framework).cloned());
        let own: Vec<_> = own.collect();
        let imported = std::iter::once_with(move || library::read_library(&library).frameworks);
        own.into_iter()
            .chain(imported.flatten())
            .chain(std::iter::once_with(shipped_frameworks).flatten())
    }

    /// Returns the current mapping.
    pub fn mapping(&self) -> &TableMapping {
        &self.mapping
    }

    /// Returns whether the file needs a mapping, unlike Muster's own sheets.
    pub fn is_foreign(&self) -> bool {
        self.file.is_foreign(&self.mapping, &self.reading)
    }

    /// Returns whether the table seems to be about other questions than the framework's.
    pub fn has_own_questions(&self) -> bool {
        self.reading.table.questions == 0 && self.reading.cells.is_empty()
            || self.reading.is_mostly_foreign()
    }

    /// Returns the review that gets the answers; `None` for any other purpose.
    pub fn running_review(&self) -> Option<ReviewId> {
        if self.purpose == TableUse::Answers { Some(self.fitting_review()?.id) } else { None }
    }

    /// Returns the review of the context, if it takes answers to the table's framework.
    fn fitting_review(&self) -> Option<&Review> {
        let fits = self.context.framework()?.hash() == self.framework.hash();
        self.context.open_review().filter(|_| fits)
    }

    fn is_form(&self) -> bool {
        self.mapping.columns_of(&ColumnMeaning::Submitted).next().is_some()
    }

    fn memory(&self) -> MappingMemory {
        MappingMemory::new(self.context.data_dir.as_deref())
    }

    fn memory_key(&self) -> String {
        self.framework.hash().to_string()
    }

    /// Remembers the levels that the user chose for words. The file gets only hashes of them.
    pub(crate) fn remember(&self) {
        let words = self
            .reading
            .values
            .iter()
            .filter(|it| it.number.is_none() && it.choice != LevelChoice::LeaveOut);
        let chosen = words.filter(|it| self.mapping.levels.contains_key(&it.text));
        let mut known = self.mapping.remembered.clone();
        known.extend(chosen.map(|it| (short_code(&it.text), it.choice)));
        if known != self.mapping.remembered {
            self.memory().write(self.memory_key(), &known);
        }
    }

    /// Returns the intent for [`TableUse::EarlierReview`].
    pub fn to_review(&self, workspace: &Workspace, title: &str, day: Date) -> ImportReview {
        let assessment = match self.assessment() {
            Some(it) => ReviewedAssessment::Existing(it),
            None => {
                defaults::new_assessment(workspace, Arc::clone(&self.framework), QuestionSet::All)
            }
        };
        let title = match title.trim() {
            "" => defaults::review(workspace, assessment.clone(), day).title,
            title => title.to_owned(),
        };
        let actions = self.plan_changes.as_ref().map_or_default(|it| it.entries.clone());
        let content = ImportedContent {
            file: self.file_name.clone(),
            actions,
            ..self.scoped_content(workspace)
        };
        ImportReview { assessment, title, day, content }
    }
}
