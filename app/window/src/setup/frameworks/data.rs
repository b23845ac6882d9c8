//! Model of the dialog about a framework: its description, and its questions as a tree.

use std::sync::Arc;

use muster_base::ids::NodeId;
use muster_core::text::{
    duration,
    i18n::{self, tr},
    labels,
};
use muster_model::snapshot::progress::required_questions;
use muster_scoring::framework::{Framework, Node, OpenAnswerKind, RulePlace, shipped_framework};

/// Returns purpose, tiers, version, licence and source, as far as the framework states them.
fn describe_framework(framework: &Framework) -> Vec<String> {
    let pack = framework.pack();
    let version = tr!("frameworks-version", version = &pack.version);
    let licence = labels::join_filled(&[pack.licence.trim(), pack.copyright.trim()], " · ");
    let mut paragraphs = vec![
        framework.localized(&pack.purpose).to_owned(),
        describe_tiers(framework),
        labels::join_filled(&[&version, &pack.publisher], " · "),
        if licence.is_empty() {
            tr!("frameworks-licence-none").to_owned()
        } else {
            tr!("frameworks-licence", licence = licence)
        },
    ];
    if !pack.source.trim().is_empty() {
        paragraphs.push(tr!("frameworks-source", source = pack.source.trim()));
    }
    paragraphs.retain(|it| !it.is_empty());
    paragraphs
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
    /// The framework.
    pub framework: Arc<Framework>,
    pub title: String,
    /// Number of questions, and the time they take.
    pub size: String,
    /// Paragraphs about its purpose and origin.
    pub about: Vec<String>,
    /// Whether it is part of Muster.
    pub is_shipped: bool,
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
        let framework = framework.in_language(i18n::current_locale().code());
        let shipped = shipped_framework(framework.pack().id.as_str());
        Self {
            size: describe_size(&framework),
            about: describe_framework(&framework),
            is_shipped: shipped.is_some_and(|it| it.hash() == framework.hash()),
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
        let levels = scale.options.iter().map(|option| {
            let anchor = question.anchors.get(&option.id).map(|it| framework.localized(it));
            let label = framework.localized(&option.label);
            let label = if label.is_empty() { option.id.as_str() } else { label };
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
