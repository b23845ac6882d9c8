//! Steps around a review that have no command. They run [in process](crate::support::in_process).

use std::{fs, sync::Arc};

use muster_base::ids::{NodeId, ReviewId};
use muster_core::text::explain;
use muster_model::{
    control::op::RenameTarget,
    findings::WriteJudgement,
    people::EraseNotes,
    review::{ClearAnswers, CommentOnQuestion, RecordAnswers, Rename},
    series::{ChangeSettings, CreateAssessment},
};
use muster_scoring::{
    answer::{judgement::JudgementKey, setting::Setting},
    framework::{Framework, shipped_framework},
};
use muster_system::local_time;
use serde_json::{Value, json};

use crate::support::devices::Device;

/// Returns the shipped framework with the id `name`, or the pack at that path.
pub(crate) fn load_framework(name: &str) -> Arc<Framework> {
    shipped_framework(name)
        .unwrap_or_else(|| Arc::new(Framework::parse(&fs::read(name).unwrap(), name).unwrap()))
}

impl Device {
    /// Creates an organisation without a review, and returns its recovery code.
    pub(crate) fn create_org(&self, name: &str, me: &str) -> String {
        self.with_node(async |node| {
            node.create_workspace(name.into(), me.into(), "office".into()).await.unwrap().text
        })
    }

    /// Creates an assessment without a review.
    pub(crate) fn create_assessment(&self, framework: &str, title: &str) {
        let framework = load_framework(framework);
        self.commit(&CreateAssessment { framework, title: title.into(), scope: String::new() });
    }

    /// Sets the title and the scope of the latest review's assessment.
    pub(crate) fn rename_assessment(&self, title: &str, scope: &str) {
        let id = self.review().assessment;
        let names = [(RenameTarget::Assessment(id), title), (RenameTarget::Scope(id), scope)];
        self.commit(&Vec::from(names.map(|(of, to)| Rename { of, to: to.into() })));
    }

    /// Returns the organisation's events, one to a line.
    pub(crate) fn timeline(&self) -> String {
        let workspace = &self.snapshot().workspace;
        workspace.events.iter().map(|it| explain::describe_event(&it.what) + "\n").collect()
    }

    /// Returns the review with this title; a removed one comes first.
    pub(crate) fn review_id(&self, title: &str) -> ReviewId {
        let workspace = &self.snapshot().workspace;
        let removed = workspace.removed_reviews.iter().map(|(id, it)| (*id, &it.title));
        let mut all = removed.chain(workspace.reviews.values().map(|it| (it.id, &it.title)));
        all.find(|&(_, found)| found == title).unwrap().0
    }

    pub(crate) fn erase_notes(&self, title: &str) {
        self.commit(&EraseNotes(self.review_id(title)));
    }

    /// Returns the target of each place in the latest review.
    pub(crate) fn targets(&self) -> Value {
        self.review()
            .settings
            .targets
            .iter()
            .map(|(id, it)| (id.as_str(), json!(it.now.value)))
            .collect()
    }

    /// Writes a part of the facilitator's judgement, such as the author line.
    pub(crate) fn write_judgement(&self, key: JudgementKey, text: &str) {
        let texts = vec![(key, text.to_owned())];
        self.commit(&WriteJudgement { review: self.review().id, texts });
    }

    /// Takes the first piece of evidence out of the user's or a guest's answer.
    pub(crate) fn remove_evidence(&self, question: &str, guest: Option<&str>) {
        let review = self.review().id;
        let guest = guest.map(|it| self.member(it));
        let question: NodeId = question.parse().unwrap();
        let mut answer =
            self.snapshot().workspace.answer_to_prove(review, guest, &question).unwrap().clone();
        answer.evidence.remove(0);
        self.commit(&RecordAnswers::correction(
            review,
            guest,
            question,
            answer,
            local_time::today(),
        ));
    }

    pub(crate) fn comment_intent(&self, question: &str, text: &str) -> CommentOnQuestion {
        CommentOnQuestion {
            review: self.review().id,
            question: question.parse().unwrap(),
            text: text.into(),
        }
    }

    pub(crate) fn clear_intent(&self, guest: Option<&str>) -> ClearAnswers {
        ClearAnswers { review: self.review().id, guest: guest.map(|it| self.member(it)) }
    }

    pub(crate) fn fact_intent(&self, id: &str, number: &str) -> ChangeSettings {
        let workspace = &self.snapshot().workspace;
        ChangeSettings {
            assessment: workspace.latest_assessments()[0].id,
            review: workspace.current_review().map(|it| it.id),
            settings: vec![Setting::Fact { id: id.parse().unwrap(), number: number.parse().ok() }],
        }
    }
}
