//! A review in the categories of another framework: each category with the related answers and the
//! kind of their relation.
//!
//! The relations come from crosswalks between the two frameworks. An answer *touches* a category if
//! its question is related to the category. This only means that the two requirements overlap, not
//! that either is met.

use std::{collections::BTreeSet, sync::Arc};

use muster_base::{
    exact::Exact,
    ids::{Name, NodeId},
};
use muster_model::{
    series::crosswalk::{CrosswalkLink, CrosswalkSet, RelatedCategory, group_by_category},
    snapshot::Review,
};
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue},
    framework::{Framework, Node, Relation, Scale, shipped_framework},
    score::QuestionValue,
};
use serde::Serialize;

use crate::text::{explain, i18n::tr, labels};

/// A review in the categories of another framework.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct CrosswalkReading {
    /// The other framework.
    pub target: TargetFramework,
    pub dimensions: Vec<DimensionReading>,
    /// Sources of the relations.
    pub sources: Vec<String>,
    /// Titles of the intermediate frameworks, if the two are related by chaining crosswalks;
    /// otherwise empty.
    #[serde(skip)]
    pub through: String,
}

/// Framework that a review is read as.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TargetFramework {
    pub id: Name,
    pub version: String,
    pub title: String,
}

/// A dimension of the other framework.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct DimensionReading {
    pub title: String,
    pub categories: Vec<CategoryReading>,
}

/// A category with the answers that touch it.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct CategoryReading {
    pub id: NodeId,
    /// Reference and title.
    pub title: String,
    /// Questions related to the category or to parts of it, with their answers.
    pub answers: Vec<RelatedAnswer>,
    /// References of its questions that nothing touches.
    pub untouched: Vec<String>,
}

/// A question that touches a category, with its answer.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct RelatedAnswer {
    pub question: NodeId,
    /// Reference and text of the question.
    pub title: String,
    /// Relation of the question, or of the group in `within`, to `to`.
    pub relation: Relation,
    /// The category, or a part of it.
    pub to: NodeId,
    /// Group that the question belongs to, if the relation was stated for the group.
    pub within: Option<NodeId>,
    /// Id of the intermediate framework, if the relation follows from two crosswalks.
    pub through: Option<String>,
    /// Indices in [`CrosswalkReading::sources`].
    pub sources: Vec<usize>,
    /// Number of the level, fractional if the combined answer lies between two levels; `None`
    /// without an answer.
    pub level: Option<Exact>,
    /// Number of respondents who answered the question.
    pub respondents: usize,
    /// Number of respondents whose answer is documented or tested.
    pub documented: usize,
    pub evidence: Vec<AnswerEvidence>,
    /// Sentence about the relation, its sources, the level and the evidence.
    #[serde(skip)]
    pub text: String,
}

/// A piece of evidence, with the level of the answer that it belongs to.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct AnswerEvidence {
    pub name: String,
    /// Number of the level; `None` if the answer has none.
    pub level: Option<usize>,
}

impl CrosswalkReading {
    /// Sorts the answers of `review` into the categories of `other`. `None` if no crosswalk relates
    /// `own`, the framework of the review, to `other`.
    pub fn new(
        review: &Review,
        own: &Framework,
        other: &Framework,
        crosswalks: &CrosswalkSet,
    ) -> Option<Self> {
        let mut links = crosswalks.links(own, other);
        if links.is_empty() {
            return None;
        }
        let asked: BTreeSet<&NodeId> = review.questions(own).iter().map(|it| &it.id).collect();
        links.retain(|link| link.node.questions().iter().any(|it| asked.contains(&it.id)));
        let mut sources: Vec<&str> = Vec::new();
        for source in links.iter().flat_map(|it| &it.sources) {
            if !sources.contains(source) {
                sources.push(source);
            }
        }
        let reader = AnswerReader { review, own, other, asked, sources };
        let categories = group_by_category(other, &links);
        let dimension = |all: &[RelatedCategory<'_>]| DimensionReading {
            title: all
                .first()
                .map_or_else(String::new, |it| labels::question_title(other, it.dimension)),
            categories: all.iter().map(|it| reader.read_category(it)).collect(),
        };
        let pack = other.pack();
        Some(Self {
            target: TargetFramework {
                id: pack.id.clone(),
                version: pack.version.clone(),
                title: other.localized(&pack.title).to_owned(),
            },
            dimensions: categories
                .chunk_by(|one, next| one.dimension.id == next.dimension.id)
                .map(dimension)
                .collect(),
            sources: reader.sources.iter().map(|it| (*it).to_owned()).collect(),
            through: titles_between(&links),
        })
    }

    /// Describes the number of categories and answers that are related.
    pub fn describe_coverage(&self) -> String {
        let all: Vec<&CategoryReading> =
            self.dimensions.iter().flat_map(|it| &it.categories).collect();
        let touched = all.iter().filter(|it| !it.answers.is_empty()).count();
        let is_answered = |it: &RelatedAnswer| it.respondents > 0 || it.level.is_some();
        let answered = all.iter().filter(|it| it.answers.iter().any(is_answered)).count();
        tr!("results-as-coverage", n = touched, of = all.len(), answered = answered)
    }
}

impl CategoryReading {
    /// Returns the short names of the questions that touch it, each once.
    pub fn question_names(&self, own: &Framework) -> Vec<String> {
        let mut questions = own.questions();
        questions.retain(|question| self.answers.iter().any(|it| it.question == question.id));
        questions.into_iter().map(|it| short_name(own, it)).collect()
    }
}

impl DimensionReading {
    /// Returns the categories that answers touch.
    pub fn touched(&self) -> impl Iterator<Item = &CategoryReading> {
        self.categories.iter().filter(|it| !it.answers.is_empty())
    }

    /// Returns the titles of the categories that nothing touches.
    pub fn untouched(&self) -> Vec<&str> {
        let rest = self.categories.iter().filter(|it| it.answers.is_empty());
        rest.map(|it| it.title.as_str()).collect()
    }
}

/// Returns the frameworks in `known` that crosswalks relate to `own`, so that a review with `own`
/// can be shown in their categories.
pub fn readable_frameworks(
    own: &Framework,
    known: &[Arc<Framework>],
    crosswalks: &CrosswalkSet,
) -> Vec<Arc<Framework>> {
    let others = known.iter().filter(|it| it.pack().id != own.pack().id);
    others.filter(|it| !crosswalks.links(own, it).is_empty()).map(Arc::clone).collect()
}

/// Returns the titles of the intermediate frameworks of `links`.
fn titles_between(links: &[CrosswalkLink<'_>]) -> String {
    let ids: BTreeSet<&str> = links.iter().filter_map(|it| it.through).collect();
    let title = |id: &str| {
        let found = shipped_framework(id);
        found.map_or_else(|| id.to_owned(), |it| it.localized(&it.pack().title).to_owned())
    };
    ids.into_iter().map(title).collect::<Vec<_>>().join(", ")
}

/// Collects the answers to related questions.
struct AnswerReader<'a> {
    review: &'a Review,
    own: &'a Framework,
    other: &'a Framework,
    /// Questions that the review asks.
    asked: BTreeSet<&'a NodeId>,
    sources: Vec<&'a str>,
}

impl AnswerReader<'_> {
    fn read_category(&self, category: &RelatedCategory<'_>) -> CategoryReading {
        let mut answers = Vec::new();
        for link in &category.links {
            let questions = link.node.questions().into_iter();
            let asked = questions.filter(|it| self.asked.contains(&it.id));
            answers.extend(asked.map(|it| self.read_answer(link, it)));
        }
        let untouched = category.unrelated.iter().map(|it| short_name(self.other, it)).collect();
        let title = labels::question_subject(self.other, category.category);
        CategoryReading { id: category.category.id.clone(), title, answers, untouched }
    }

    fn read_answer(&self, link: &CrosswalkLink<'_>, question: &Node) -> RelatedAnswer {
        let outcome = self.review.result.as_ref().and_then(|it| it.questions.get(&question.id));
        let value = outcome.and_then(|it| match &it.value {
            QuestionValue::Value { value, .. } => value.as_ref(),
            QuestionValue::NotApplicable | QuestionValue::Blank => None,
        });
        let level = value.map(|it| self.own.as_level_number(&question.id, it));
        let answers: Vec<&Answer> = self
            .review
            .answers_with_free_text(&question.id)
            .into_iter()
            .map(|(_, it)| it)
            .collect();
        let documented = answers.iter().filter(|it| it.basis != AnswerBasis::Claimed).count();
        let evidence: BTreeSet<AnswerEvidence> =
            answers.iter().flat_map(|it| self.answer_evidence(question, it)).collect();
        let within = (link.node.id != question.id).then_some(link.node);
        let mut out = RelatedAnswer {
            question: question.id.clone(),
            title: labels::question_title(self.own, question),
            relation: link.relation,
            to: link.other.id.clone(),
            within: within.map(|it| it.id.clone()),
            through: link.through.map(str::to_owned),
            sources: self.source_indices(&link.sources),
            level,
            respondents: answers.len(),
            documented,
            evidence: evidence.into_iter().collect(),
            text: String::new(),
        };
        // `text` is filled in last, because it is built from the other fields.
        let relation = self.describe_relation(link, within);
        let sources: Vec<String> = out.sources.iter().map(|it| (it + 1).to_string()).collect();
        let origin = outcome.map(|it| explain::describe_value_explanation(&it.how));
        let answer = self.describe_answer(question, &out, origin.unwrap_or_default());
        out.text = format!("{relation} [{}]: {answer}", sources.join(", "));
        out
    }

    fn answer_evidence(&self, question: &Node, answer: &Answer) -> Vec<AnswerEvidence> {
        let level =
            answer.value.option().and_then(|it| labels::level_number(self.own, question, it));
        let evidence = answer.evidence.iter();
        evidence.map(|it| AnswerEvidence { name: it.to_string(), level }).collect()
    }

    /// Describes an answer with its level, origin and evidence.
    fn describe_answer(&self, question: &Node, related: &RelatedAnswer, origin: String) -> String {
        let level = related.level.as_ref().map(|it| self.describe_level(question, it));
        let mut parts: Vec<String> = level.into_iter().chain([origin]).collect();
        if related.respondents > 0 {
            parts.push(tr!(
                "results-as-documented",
                n = related.documented,
                of = related.respondents
            ));
        }
        if !related.evidence.is_empty() {
            let with_level = |it: &AnswerEvidence| match it.level {
                Some(level) => format!("{} ({})", it.name, tr!("labels-level", n = level)),
                None => it.name.clone(),
            };
            let names: Vec<String> = related.evidence.iter().map(with_level).collect();
            parts.push(tr!("results-as-evidence", names = names.join(", ")));
        }
        parts.retain(|it| !it.is_empty());
        parts.join("; ")
    }

    fn source_indices(&self, sources: &[&str]) -> Vec<usize> {
        sources.iter().filter_map(|it| self.sources.iter().position(|other| other == it)).collect()
    }

    /// Describes a value as a level with its label, or as between two levels.
    fn describe_level(&self, question: &Node, number: &Exact) -> String {
        let levels = self.own.scale_of(question).into_iter().flat_map(Scale::numbered_levels);
        let exact = levels.into_iter().find(|(n, _)| Exact::count(*n) == *number);
        match exact {
            Some((_, level)) => {
                let value = AnswerValue::Option(level.id.clone());
                labels::describe_statement(self.own, question, &value)
            }
            None => tr!("labels-level", n = labels::format_figure(number)),
        }
    }

    fn describe_relation(&self, link: &CrosswalkLink<'_>, within: Option<&Node>) -> String {
        let place = short_name(self.other, link.other);
        let relation = match link.relation {
            Relation::Equal => tr!("results-as-equal", place = place),
            Relation::Subset => tr!("results-as-subset", place = place),
            Relation::Superset => tr!("results-as-superset", place = place),
            Relation::Intersects => tr!("results-as-intersects", place = place),
        };
        match within {
            Some(group) => {
                let group = short_name(self.own, group);
                tr!("results-as-within", relation = relation, group = group)
            }
            None => relation,
        }
    }
}

/// Returns the reference of `node`, or its title.
fn short_name(framework: &Framework, node: &Node) -> String {
    let title = framework.localized(&node.text);
    if node.reference.is_empty() { title.to_owned() } else { node.reference.clone() }
}
