//! A framework and its questions, as lists and programs read them.

use muster_base::{
    exact::Exact,
    ids::{FrameworkHash, Name, NodeId, OptionId},
};
use muster_formats::answers::sheet;
use muster_scoring::framework::{Framework, Node, OpenAnswerKind, RulePlace};
use serde::Serialize;

use crate::text::labels;

/// Identity, origin and structure of a framework.
#[derive(Debug, Serialize)]
pub struct FrameworkView<'a> {
    pub id: &'a Name,
    pub version: &'a str,
    pub hash: FrameworkHash,
    pub title: &'a str,
    pub purpose: &'a str,
    pub licence: &'a str,
    pub copyright: &'a str,
    pub publisher: &'a str,
    pub source: &'a str,
    pub questions: usize,
    pub dimensions: Vec<DimensionView<'a>>,
    /// Lowest first.
    pub tiers: Vec<TierView<'a>>,
}

/// A dimension with its size.
#[derive(Debug, Serialize)]
pub struct DimensionView<'a> {
    pub id: &'a NodeId,
    pub title: &'a str,
    pub questions: usize,
}

/// A tier with its meaning.
#[derive(Debug, Serialize)]
pub struct TierView<'a> {
    pub name: &'a str,
    pub text: &'a str,
}

impl<'a> FrameworkView<'a> {
    /// Describes `framework` in its chosen language.
    pub fn new(framework: &'a Framework) -> Self {
        let pack = framework.pack();
        let dimensions = framework.dimensions().iter().map(|it| DimensionView {
            id: &it.id,
            title: framework.localized(&it.text),
            questions: it.questions().len(),
        });
        let ladder = pack.ladders.iter().find(|it| it.at == RulePlace::Root);
        let tiers = ladder.into_iter().flat_map(|it| &it.rungs).map(|it| TierView {
            name: framework.localized(&it.name),
            text: framework.localized(&it.text),
        });
        Self {
            id: &pack.id,
            version: &pack.version,
            hash: framework.hash(),
            title: framework.localized(&pack.title),
            purpose: framework.localized(&pack.purpose),
            licence: &pack.licence,
            copyright: &pack.copyright,
            publisher: &pack.publisher,
            source: &pack.source,
            questions: framework.questions().len(),
            dimensions: dimensions.collect(),
            tiers: tiers.collect(),
        }
    }
}

/// A question with its levels.
#[derive(Debug, Serialize)]
pub struct QuestionView<'a> {
    pub id: &'a NodeId,
    pub reference: String,
    pub text: &'a str,
    pub guidance: &'a str,
    pub dimension: &'a NodeId,
    /// The number that an open question takes, in words.
    pub number_format: Option<&'static str>,
    /// Empty for an open question.
    pub levels: Vec<LevelView<'a>>,
}

/// A level of a question.
#[derive(Debug, Serialize)]
pub struct LevelView<'a> {
    pub level: Option<usize>,
    pub id: &'a OptionId,
    pub label: &'a str,
    pub value: Option<&'a Exact>,
    /// Meaning of the level for this question.
    pub anchor: Option<&'a str>,
}

impl<'a> QuestionView<'a> {
    /// Describes all questions of `framework`, in their order.
    pub fn all(framework: &'a Framework) -> Vec<Self> {
        let below = |dimension: &'a Node| {
            dimension.questions().into_iter().map(move |it| Self::new(framework, dimension, it))
        };
        framework.dimensions().iter().flat_map(below).collect()
    }

    fn new(framework: &'a Framework, dimension: &'a Node, question: &'a Node) -> Self {
        let mut levels = Vec::new();
        if let Some(scale) = framework.scale_of(question) {
            levels.extend(scale.options.iter().map(|option| LevelView {
                level: scale.level_number(&option.id),
                id: &option.id,
                label: framework.localized(&option.label),
                value: option.value.as_ref(),
                anchor: question.anchors.get(&option.id).map(|it| framework.localized(it)),
            }));
        }
        let number = question
            .answer
            .as_ref()
            .filter(|it| levels.is_empty() && !matches!(it, OpenAnswerKind::Text));
        Self {
            id: &question.id,
            reference: labels::short_name(question),
            text: framework.localized(&question.text),
            guidance: framework.localized(&question.guidance),
            dimension: &dimension.id,
            number_format: number.map(sheet::number_in_words),
            levels,
        }
    }
}
