//! Model of Frameworks: a card for each framework, and its questions as a tree.

use std::sync::Arc;

use muster_base::ids::{NodeId, WorkspaceId};
use muster_core::{
    collect::duration,
    setup::library::Shareable,
    text::{
        i18n::{self, Locale, tr},
        labels,
    },
};
use muster_model::snapshot::{Workspace, progress::required_questions};
use muster_scoring::framework::{Framework, Node, OpenAnswerKind, RulePlace};
use muster_sync::node::state::NodeState;

use crate::page::packs::FrameworkPacks;

/// Origin of a framework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FrameworkOrigin {
    /// Part of Muster.
    Shipped,
    /// Imported on this device.
    Imported,
    /// Received with a workspace.
    Workspace,
}

/// A framework as a card.
#[derive(Debug, Clone)]
pub struct FrameworkCard {
    /// The framework.
    pub framework: Arc<Framework>,
    pub title: String,
    pub origin: FrameworkOrigin,
    /// Version and publisher.
    pub facts: String,
    /// Purpose; may be empty.
    pub purpose: String,
    /// Number of questions, and the time they take.
    pub size: String,
    /// Names of its tiers.
    pub tiers: String,
    /// Licence and copyright.
    pub licence: String,
    /// Source; may be empty.
    pub source: String,
    /// Workspaces that use it; may be empty.
    pub used_by: String,
}

/// A framework on this device, and the workspaces that use it.
#[derive(Debug, Clone)]
pub struct FrameworkUse {
    /// The framework.
    pub framework: Arc<Framework>,
    /// Workspaces with an assessment that uses this framework.
    pub workspaces: Vec<WorkspaceId>,
    /// Whether it was imported on this device.
    pub is_imported: bool,
}

impl PartialEq for FrameworkUse {
    fn eq(&self, other: &Self) -> bool {
        self.framework.hash() == other.framework.hash()
            && self.workspaces == other.workspaces
            && self.is_imported == other.is_imported
    }
}

/// Returns the frameworks in `packs` and in all workspaces, each once. Confidential ones are taken only from the
/// workspace that is `shown`.
pub fn all_frameworks(
    packs: &FrameworkPacks,
    node_state: &NodeState,
    shown: Option<WorkspaceId>,
) -> Vec<FrameworkUse> {
    let workspaces = || node_state.workspaces.values().map(|it| &*it.workspace);
    let mut frameworks = packs.all();
    for workspace in workspaces() {
        for framework in workspace.frameworks.values() {
            let is_visible = shown == Some(workspace.id) || Shareable::new(framework).is_ok();
            if is_visible && !frameworks.iter().any(|it| it.hash() == framework.hash()) {
                frameworks.push(Arc::clone(framework));
            }
        }
    }
    let describe_use = |framework: Arc<Framework>| {
        let hash = framework.hash();
        let uses_it = |it: &&Arc<Workspace>| {
            it.assessments.values().any(|assessment| assessment.framework == hash)
        };
        FrameworkUse {
            workspaces: workspaces().filter(uses_it).map(|it| it.id).collect(),
            is_imported: packs.is_imported(&framework),
            framework,
        }
    };
    frameworks.into_iter().map(describe_use).collect()
}

impl FrameworkCard {
    /// Computes the card of a framework.
    pub fn new(framework_use: &FrameworkUse, node_state: &NodeState) -> Self {
        let framework = &framework_use.framework;
        let pack = framework.pack();
        let is_shipped = muster_scoring::framework::shipped_framework(pack.id.as_str())
            .is_some_and(|it| it.hash() == framework.hash());
        let origin = match (is_shipped, framework_use.is_imported) {
            (true, _) => FrameworkOrigin::Shipped,
            (false, true) => FrameworkOrigin::Imported,
            (false, false) => FrameworkOrigin::Workspace,
        };
        let workspaces =
            framework_use.workspaces.iter().filter_map(|id| node_state.workspaces.get(id));
        let names: Vec<&str> = workspaces.map(|it| workspace_title(&it.workspace.name)).collect();
        let used_by = if names.is_empty() {
            String::new()
        } else {
            tr!("frameworks-used", names = labels::join_names(&names))
        };
        let mut facts = vec![tr!("frameworks-version", version = &pack.version)];
        facts.extend((!pack.publisher.is_empty()).then(|| pack.publisher.clone()));
        let licence = [pack.licence.trim(), pack.copyright.trim()];
        let licence: Vec<&str> = licence.into_iter().filter(|it| !it.is_empty()).collect();
        Self {
            title: framework.localized(&pack.title).to_owned(),
            origin,
            facts: facts.join(" · "),
            purpose: framework.localized(&pack.purpose).to_owned(),
            size: describe_size(framework),
            tiers: describe_tiers(framework),
            licence: if licence.is_empty() {
                tr!("frameworks-licence-none").to_owned()
            } else {
                tr!("frameworks-licence", licence = licence.join(" · "))
            },
            source: match pack.source.trim() {
                "" => String::new(),
                source => tr!("frameworks-source", source = source),
            },
            used_by,
            framework: Arc::clone(framework),
        }
    }
}

/// Returns the name of a workspace as the window shows it. The name of the example workspace is translated.
fn workspace_title(name: &str) -> &str {
    if muster_demo::is_example(name) { tr!("frameworks-example") } else { name }
}

/// Returns the number of questions and dimensions, and the time that one person needs.
pub fn describe_size(framework: &Framework) -> String {
    let questions = required_questions(framework, &framework.questions());
    tr!(
        "frameworks-size",
        n = questions.len(),
        dimensions = framework.dimensions().len(),
        time = duration::describe(framework, &questions)
    )
}

/// Returns the names of the tiers of the overall result.
fn describe_tiers(framework: &Framework) -> String {
    let root = framework.pack().ladders.iter().find(|it| it.at == RulePlace::Root);
    let Some(ladder) = root else { return tr!("frameworks-tiers-none").to_owned() };
    let names: Vec<&str> = ladder.rungs.iter().map(|it| framework.localized(&it.name)).collect();
    tr!("frameworks-tiers", names = names.join(", "))
}

/// The questions of a framework as a tree.
#[derive(Debug, Clone)]
pub struct FrameworkPreview {
    /// Language of the texts.
    pub locale: Locale,
    /// The framework.
    pub framework: Arc<Framework>,
    pub title: String,
    pub dimensions: Vec<PreviewDimension>,
}

/// A dimension in the tree.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PreviewDimension {
    pub id: NodeId,
    pub title: String,
    /// Number of questions.
    pub count: usize,
    /// Topics and questions below it.
    pub lines: Vec<PreviewLine>,
}

/// A topic or question below a dimension.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PreviewLine {
    pub id: NodeId,
    /// Indentation level.
    pub depth: usize,
    /// Reference and text.
    pub text: String,
    /// Help; may be empty.
    pub guidance: String,
    /// Kind of answer; `None` for a topic.
    pub answer_format: Option<AnswerFormat>,
}

/// Kind of answer that a question takes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnswerFormat {
    /// Levels with their descriptions.
    Levels(Vec<(String, String)>),
    /// A text, number or percentage, as a description.
    Open(&'static str),
}

impl FrameworkPreview {
    /// Computes the tree in the language of the window.
    pub fn new(framework: &Arc<Framework>) -> Self {
        let locale = i18n::current_locale();
        let framework = framework.in_language(locale.code());
        Self {
            locale,
            title: framework.localized(&framework.pack().title).to_owned(),
            dimensions: framework
                .dimensions()
                .iter()
                .map(|it| preview_dimension(&framework, it))
                .collect(),
            framework,
        }
    }
}

fn preview_dimension(framework: &Framework, dimension: &Node) -> PreviewDimension {
    let mut lines = Vec::new();
    // A dimension that is also a question is its own line.
    let mut to_visit: Vec<(usize, &Node)> = if dimension.is_question() {
        vec![(0, dimension)]
    } else {
        dimension.children.iter().rev().map(|it| (0, it)).collect()
    };
    while let Some((depth, node)) = to_visit.pop() {
        lines.push(PreviewLine {
            id: node.id.clone(),
            depth,
            text: labels::question_title(framework, node),
            guidance: framework.localized(&node.guidance).to_owned(),
            answer_format: node.is_question().then(|| answer_format(framework, node)),
        });
        to_visit.extend(node.children.iter().rev().map(|it| (depth + 1, it)));
    }
    let count = lines.iter().filter(|it| it.answer_format.is_some()).count();
    let title = labels::question_title(framework, dimension);
    PreviewDimension { id: dimension.id.clone(), title, count, lines }
}

fn answer_format(framework: &Framework, question: &Node) -> AnswerFormat {
    if let Some(scale) = framework.scale_of(question) {
        let levels = scale.options.iter().map(|it| {
            let anchor = question.anchors.get(&it.id).map(|it| framework.localized(it));
            let label = framework.localized(&it.label);
            let label = if label.is_empty() { it.id.as_str() } else { label };
            (label.to_owned(), anchor.unwrap_or_default().to_owned())
        });
        return AnswerFormat::Levels(levels.collect());
    }
    AnswerFormat::Open(match &question.answer {
        Some(OpenAnswerKind::Percent) => tr!("frameworks-takes-share"),
        Some(OpenAnswerKind::Number) => tr!("frameworks-takes-number"),
        Some(OpenAnswerKind::Text) | None => tr!("frameworks-takes-words"),
    })
}

#[cfg(test)]
mod tests {
    use muster_scoring::framework::shipped_frameworks;

    use super::*;

    #[test]
    fn every_shipped_question_is_in_the_preview_with_its_levels() {
        for framework in shipped_frameworks() {
            let preview = FrameworkPreview::new(&framework);
            let count: usize = preview.dimensions.iter().map(|it| it.count).sum();
            assert_eq!(count, framework.questions().len(), "{}", preview.title);
            let lines = preview.dimensions.iter().flat_map(|it| &it.lines);
            let without_levels =
                lines.filter(|it| it.answer_format == Some(AnswerFormat::Levels(Vec::new())));
            assert_eq!(without_levels.count(), 0, "{}", preview.title);
        }
    }
}
