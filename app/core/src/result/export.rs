//! A review as one nested Automerge document, with only what the readers of a file may see.

use muster_base::{encoding::to_json_value, ids::ReviewId, time::Timestamp};
use muster_model::{
    content::action::{Action, ActionAssignee, ActionState},
    document::{
        ExportedValue::{self, Day, List, Map, Null, Number, Text, Time},
        export_document,
    },
    snapshot::{LaneView, Review, Workspace, visible::Visible},
};
use muster_scoring::{
    answer::{AnswerBasis, AnswerValue, judgement::Check},
    framework::{Framework, Node},
};
use serde::Serialize;
use serde_json::Value;

use crate::{brief::Brief, finding::BriefFinding, plan::PlanView, text::labels};

type Fields = Vec<(String, ExportedValue)>;

/// An Automerge file with one review.
#[derive(Debug)]
pub struct ReviewExport {
    pub bytes: Vec<u8>,
    /// Whether answers are secret or missing. The file then has no result, summary or findings.
    pub is_partial: bool,
}

impl ReviewExport {
    /// Returns `None` if the review or its framework isn't here.
    pub fn new(workspace: &Workspace, review: ReviewId, now: Timestamp) -> Option<Self> {
        let named = workspace.with_names_of(workspace.reviews.get(&review)?);
        let workspace = &Visible::for_others(named.unwrap_or_else(|| workspace.clone()));
        let review = workspace.reviews.get(&review)?;
        let source = ExportSource { workspace, review, framework: workspace.framework_of(review)? };
        Some(Self { bytes: export_document(&source.root(), now)?, is_partial: review.is_partial() })
    }
}

#[derive(Clone, Copy)]
struct ExportSource<'a> {
    workspace: &'a Workspace,
    review: &'a Review,
    framework: &'a Framework,
}

impl ExportSource<'_> {
    fn root(self) -> Fields {
        let Self { workspace, review, framework } = self;
        let questions = review.questions(framework).into_iter();
        let actions = workspace
            .plans
            .get(&review.assessment)
            .into_iter()
            .flat_map(|it| PlanView::new(workspace, review, review.as_of).arrange(it));
        let mut root = fields([
            ("format", text("muster-review/1")),
            ("organisation", text(&workspace.name)),
            ("framework", text(framework.localized(&framework.pack().title))),
            ("title", text(&review.title)),
            ("state", keyword(&review.state)),
            ("opened", Time(review.opened)),
            ("as_of", Day(review.as_of)),
            (
                "questions",
                Map(questions.map(|it| (it.id.to_string(), self.question(it))).collect()),
            ),
            ("actions", List(actions.map(|it| self.action(it)).collect())),
        ]);
        if !review.is_partial()
            && let Some(brief) = Brief::new(workspace, review, review.as_of)
        {
            root.extend(fields([
                (
                    "result",
                    text(&labels::join_filled(
                        &[&brief.headline.to_string(), &brief.recalculation()],
                        ". ",
                    )),
                ),
                ("fingerprint", text(&review.fingerprint)),
                ("summary", text(&brief.summary)),
                ("findings", List(brief.findings().map(finding).collect())),
            ]));
        }
        root
    }

    fn question(self, question: &Node) -> ExportedValue {
        let answers = self.review.lanes.values().filter_map(|it| self.answer(question, it));
        let comments = self.review.dossier.comments.iter().filter(|(id, ..)| *id == question.id);
        let comments = comments.map(|(_, by, at, comment)| {
            let by = labels::author_name(self.workspace, *by);
            Map(fields([("by", Text(by)), ("at", Time(*at)), ("text", text(comment))]))
        });
        Map(fields([
            ("title", text(self.framework.short_title(question))),
            ("answers", List(answers.collect())),
            ("agreed", self.agreed(question).unwrap_or(Null)),
            (
                "check",
                self.review.check_of(&question.id).map_or(Null, |it| self.check(question, it)),
            ),
            ("comments", List(comments.collect())),
        ]))
    }

    /// Returns the answer of `lane` that counts.
    fn answer(self, question: &Node, lane: &LaneView) -> Option<ExportedValue> {
        let version = &lane.counted.get(&question.id)?.now;
        let answer = version.answer.as_ref()?;
        let details = fields([
            ("by", Text(labels::lane_name(self.workspace, self.review, lane.member))),
            ("at", Time(version.at)),
            ("note", text(&answer.note)),
            ("basis", keyword(&answer.basis)),
            ("tested", if let AnswerBasis::Tested(day) = answer.basis { Day(day) } else { Null }),
        ]);
        Some(self.with_level(question, &answer.value, details))
    }

    fn agreed(self, question: &Node) -> Option<ExportedValue> {
        let (agreed, _, at) = self.review.dossier.agreed.get(&question.id)?.first()?;
        let details = fields([
            ("at", Time(*at)),
            ("decision", keyword(&agreed.decision)),
            ("reason", text(&agreed.reason)),
        ]);
        Some(self.with_level(question, agreed.value.as_ref()?, details))
    }

    fn check(self, question: &Node, check: &Check) -> ExportedValue {
        let details = fields([
            ("by", Text(labels::member_name(self.workspace, check.by))),
            ("date", Day(check.date)),
            ("method", keyword(&check.method)),
            ("seen", text(&check.seen)),
        ]);
        self.with_level(question, &AnswerValue::Option(check.level.clone()), details)
    }

    /// Adds the number of the level to `details`, or else the kind and the words of `value`.
    fn with_level(
        self,
        question: &Node,
        value: &AnswerValue,
        mut details: Fields,
    ) -> ExportedValue {
        let level =
            self.framework.scale_of(question).and_then(|it| it.level_number(value.option()?));
        let words = match value {
            AnswerValue::Option(id) => id.as_str(),
            AnswerValue::NotApplicable { reason: it }
            | AnswerValue::Text(it)
            | AnswerValue::Number(it) => it,
            AnswerValue::DontKnow => "",
        };
        details.extend(match level {
            Some(level) => fields([("level", Number(level))]),
            None => fields([("kind", keyword(value)), ("text", text(words))]),
        });
        Map(details)
    }

    fn action(self, action: &Action) -> ExportedValue {
        let owner = match &action.owner {
            Some(ActionAssignee::Member(id)) => Text(labels::member_name(self.workspace, *id)),
            Some(ActionAssignee::Named(name)) => text(name),
            None => Null,
        };
        Map(fields([
            ("title", text(&action.title)),
            ("description", text(&action.description)),
            ("owner", owner),
            ("due", action.due.map_or(Null, Day)),
            ("cost", action.cost.as_ref().map_or(Null, |it| Text(it.to_string()))),
            ("status", keyword(&action.status)),
            (
                "done",
                if let ActionState::Done(Some(day)) = action.status { Day(day) } else { Null },
            ),
        ]))
    }
}

fn finding(finding: &BriefFinding) -> ExportedValue {
    Map(fields([
        ("number", Number(finding.number)),
        ("state", keyword(&finding.state)),
        ("severity", keyword(&finding.severity)),
        ("questions", List(finding.questions.iter().map(|it| text(it.as_str())).collect())),
        ("title", text(&finding.title)),
        ("observation", text(&finding.statement())),
        ("consequence", text(&finding.consequence)),
        ("next_step", text(&finding.next_step)),
        ("response", text(&finding.response)),
    ]))
}

/// Returns the fields that have a value.
fn fields<const N: usize>(all: [(&str, ExportedValue); N]) -> Fields {
    all.into_iter()
        .filter(|(_, value)| *value != Null)
        .map(|(key, it)| (key.to_owned(), it))
        .collect()
}

fn text(content: &str) -> ExportedValue {
    if content.is_empty() { Null } else { Text(content.to_owned()) }
}

/// Returns the name that a variant has in JSON, such as `risk-accepted`.
fn keyword(variant: &impl Serialize) -> ExportedValue {
    match to_json_value(variant) {
        Value::String(name) => Text(name),
        Value::Object(tagged) => tagged.keys().next().map_or(Null, |it| text(it)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) => Null,
    }
}
