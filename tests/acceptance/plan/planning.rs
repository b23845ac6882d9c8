//! The parts of the plan and of the findings that only the window offers, by their intents and use
//! cases.

use std::sync::Arc;

use muster_core::{
    brief::quotable_answers,
    caution::describe_caution,
    import::{
        import_table::RecordTable,
        table_import::{TableContext, TableImport, TableUse},
    },
    plan::{PlanView, add_action::AddAction},
};
use muster_formats::SourceFile;
use muster_model::{
    content::{
        action::{self, Action},
        finding::FindingEntry,
    },
    findings::{ChangeFinding, PickQuotation},
    review::FinishReview,
};
use muster_report::actions::PlanFormat;
use muster_system::local_time::today;

use crate::support::devices::Device;

impl Device {
    /// Returns the action or routine whose title contains `words`.
    pub(crate) fn action(&self, words: &str) -> Action {
        let plan = &self.snapshot().workspace.plans[&self.review().assessment];
        plan.actions.values().find(|it| it.title.contains(words)).unwrap().clone()
    }

    /// Adds the offered routine whose title contains `words`.
    pub(crate) fn add_offered_routine(&self, words: &str) {
        let synced = self.snapshot();
        let review = self.review();
        let framework = synced.workspace.framework_of(&review).unwrap();
        let offer = framework
            .pack()
            .cadence
            .iter()
            .find(|it| framework.localized(&it.text).contains(words));
        let entries = action::routine_entries(framework, offer.unwrap(), today());
        let plan = PlanView::new(&synced.workspace, &review, today());
        self.run_case(&AddAction::new(&plan, entries).unwrap()).unwrap();
    }

    pub(crate) fn plan_file(&self, format: PlanFormat) -> Vec<u8> {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("plan").with_extension(format.extension());
        self.ok(&["--offline", "export", path.to_str().unwrap(), "--plan"]);
        std::fs::read(path).unwrap()
    }

    pub(crate) fn plan_csv(&self) -> String {
        String::from_utf8(self.plan_file(PlanFormat::Csv)).unwrap()
    }

    /// Opens a table of actions, without importing it.
    pub(crate) fn read_actions(&self, bytes: impl Into<Vec<u8>>) -> TableImport {
        let workspace = Arc::clone(&self.snapshot().workspace);
        let review = self.review();
        let framework = workspace.framework_of(&review).cloned();
        let context = TableContext {
            workspace: Some(workspace),
            assessment: Some(review.assessment),
            ..TableContext::default()
        };
        TableImport::open(
            &SourceFile { path: "plan", bytes: &bytes.into() },
            framework,
            context,
            Some(TableUse::Actions),
        )
        .unwrap()
    }

    /// Imports a table. Returns the numbers of new, changed and unchanged actions.
    pub(crate) fn import_actions(&self, file: &TableImport) -> [usize; 3] {
        self.run_case(&RecordTable { table: Arc::new(file.clone()) }).unwrap();
        let it = file.plan_changes.as_ref().unwrap();
        [it.new, it.changed, it.same]
    }

    pub(crate) fn change_finding(&self, number: usize, entry: FindingEntry) {
        let review = self.review();
        let findings = self.snapshot().workspace.findings(&review).findings;
        let id = findings.into_iter().find(|it| it.number == number).unwrap().id;
        self.commit(&ChangeFinding { review: review.id, id, entries: vec![entry] });
    }

    /// Lets the report quote the answer that contains `words`.
    pub(crate) fn quote(&self, words: &str) {
        let workspace = &self.snapshot().workspace;
        let review = self.review();
        let all = quotable_answers(workspace, workspace.framework_of(&review).unwrap(), &review);
        let mut texts = all
            .into_iter()
            .flat_map(|(node, texts)| texts.into_keys().map(|text| (node.id.clone(), text)));
        let (question, text) = texts.find(|(_, text)| text.contains(words)).unwrap();
        self.commit(&PickQuotation { review: review.id, question, text, is_quoted: true });
    }

    /// Gives the running review the one answer that it needs, and finishes it.
    pub(crate) fn answer_and_finish(&self) {
        self.ok(&["answer", "M1", "3"]);
        self.ok(&["review", "finish", "--yes"]);
    }

    /// Returns the cautions before finishing, a line each.
    pub(crate) fn finish_cautions(&self) -> String {
        let changeset =
            self.prepare(&FinishReview { review: self.review().id, note: String::new() }).unwrap();
        let workspace = &self.snapshot().workspace;
        changeset
            .cautions()
            .iter()
            .map(|it| describe_caution(workspace, it).headline + "\n")
            .collect()
    }
}
