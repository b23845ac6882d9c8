//! The OWASP SAMM core model: a folder of small files that refer to each other by GUID.
//!
//! Each file holds one *part* of the model. A function has practices, a practice has streams, and a stream has an
//! activity with a question for each maturity level.
//!
//! The files are named like `G-SM-1-A`, with the level before the stream. The ids of imported questions use the more
//! common order `G-SM-A-1`: function, practice, stream, level.

use std::collections::BTreeMap;

use muster_model::{
    framework::{
        BlankPolicy, LocalizedText, Measure, MeasureSource, Operator, Pack, Permission, RulePlace,
        WeightSource, parse::tree::LocatedValue,
    },
    ids::{Name, NodeId, ScaleId},
};
use serde_json::json;

use super::{
    ImportError, ImportProblem, ImportedFramework, SourceFile, SourceFormat,
    build::{self, ORIGINAL, PackBuilder, ScoringRule},
    source::ParsedFile,
    tree::{UnattachedNode, build_tree},
};

/// Types of the model's parts.
const TYPES: [&str; 8] = [
    "Function",
    "Practice",
    "Stream",
    "MaturityLevel",
    "PracticeLevel",
    "Activity",
    "Question",
    "AnswerSet",
];

/// Returns whether a file is part of the model.
pub(super) fn is_part(tree: &LocatedValue) -> bool {
    TYPES.contains(&tree.text_at("type")) && tree.get("id").is_some()
}

/// Reads the files of a folder.
pub(super) fn import_samm(files: &[ParsedFile<'_>]) -> Result<ImportedFramework, ImportError> {
    let folder = SourceFile { path: "owasp-samm", bytes: b"" };
    let mut builder = PackBuilder::new(SourceFormat::Samm, &folder);
    builder.pack.title = build::english_text("OWASP SAMM");
    builder.pack.languages = vec!["en".to_owned()];
    "OWASP".clone_into(&mut builder.pack.publisher);
    "OWASP SAMM core model".clone_into(&mut builder.pack.source);
    let mut parts = BTreeMap::new();
    for ParsedFile { file, tree } in files.iter().filter(|it| is_part(&it.tree)) {
        let part = ModelPart { path: file.path, value: tree };
        builder.count_kind(tree.text_at("type"));
        builder.count_many("quality criterion", tree.list_at("quality").len());
        if parts.insert(tree.text_at("id"), part).is_some() {
            return part.fail(&format!("the id “{}” is there twice", tree.text_at("id")));
        }
    }
    if files.len() > parts.len() {
        let skipped = files.len() - parts.len();
        let what = build::count_text(skipped, "file", "files") + " left out: no part of the model";
        builder.notes.add_note("", what);
    }
    let mut reader =
        SammReader { builder, parts, node_ids: BTreeMap::new(), unattached_nodes: Vec::new() };
    reader.add_groups("Function", None)?;
    reader.add_groups("Practice", Some("function"))?;
    reader.add_groups("Stream", Some("practice"))?;
    reader.add_questions()?;
    let SammReader { mut builder, unattached_nodes, .. } = reader;
    builder.pack.nodes = build_tree("owasp-samm", unattached_nodes)?;
    add_measures(&mut builder.pack);
    builder.finish()
}

/// A part of the model, and the path of its file.
#[derive(Debug, Clone, Copy)]
struct ModelPart<'a> {
    path: &'a str,
    value: &'a LocatedValue,
}

impl ModelPart<'_> {
    fn fail<T>(&self, what: &str) -> Result<T, ImportError> {
        let hint = "take the whole folder of the core model, as it was published";
        Err(ImportError::Unsound(ImportProblem::new(self.path, Some(self.value.line), what, hint)))
    }
}

/// A question with the parts that it belongs to.
struct SammQuestion<'a> {
    /// Number of its maturity level.
    level: u32,
    question: ModelPart<'a>,
    activity: ModelPart<'a>,
    stream: ModelPart<'a>,
    practice_level: ModelPart<'a>,
}

/// Converts the parts of the model to nodes.
struct SammReader<'a> {
    builder: PackBuilder,
    /// Parts by GUID.
    parts: BTreeMap<&'a str, ModelPart<'a>>,
    /// Ids of nodes by the GUID of their part.
    node_ids: BTreeMap<&'a str, NodeId>,
    unattached_nodes: Vec<UnattachedNode>,
}

impl<'a> SammReader<'a> {
    /// Returns the parts of a type, sorted by their `order`.
    fn parts_of_type(&self, part_type: &str) -> Vec<ModelPart<'a>> {
        let mut out: Vec<ModelPart<'a>> = self
            .parts
            .values()
            .filter(|it| it.value.text_at("type") == part_type)
            .copied()
            .collect();
        out.sort_by_key(|it| {
            (it.value.text_at("order").parse::<u32>().unwrap_or(u32::MAX), it.path)
        });
        out
    }

    /// Returns the part that another one refers to with `key`.
    fn follow_link(
        &self,
        from: ModelPart<'a>,
        key: &str,
        part_type: &str,
    ) -> Result<ModelPart<'a>, ImportError> {
        let found = self
            .parts
            .get(from.value.text_at(key))
            .filter(|it| it.value.text_at("type") == part_type);
        match found {
            Some(found) => Ok(*found),
            None => from
                .fail(&format!("“{key}” leads to no {part_type}: “{}”", from.value.text_at(key))),
        }
    }

    /// Returns the node of the part that another one refers to with `key`.
    fn linked_node(&self, from: ModelPart<'a>, key: &str) -> Result<NodeId, ImportError> {
        let guid = from.value.text_at(key);
        match self.node_ids.get(guid) {
            Some(node) => Ok(node.clone()),
            None => from.fail(&format!("“{key}” leads nowhere: “{guid}”")),
        }
    }

    /// Adds functions, practices or streams. `parent_key` is the key that refers to the part above, if there is one.
    fn add_groups(&mut self, part_type: &str, parent_key: Option<&str>) -> Result<(), ImportError> {
        for part in self.parts_of_type(part_type) {
            let value = part.value;
            let parent = parent_key.map(|it| self.linked_node(part, it)).transpose()?;
            let initial: String = value.text_at("name").chars().take(1).collect();
            let names = [value.text_at("shortName"), value.text_at("letter"), initial.as_str()];
            let name = names.into_iter().find(|it| !it.is_empty()).unwrap_or_default();
            let id = parent.as_ref().map_or(name.to_owned(), |it| format!("{it}-{name}"));
            let mut node =
                build::new_node(self.builder.node_id(&id, value.line)?, &part_type.to_lowercase());
            node.reference = id;
            self.builder.add_text(&mut node.text, "en", value.text_at("name"));
            let guidance =
                value.first_text(&["longDescription", "description", "shortDescription"]);
            self.builder.add_text(&mut node.guidance, "en", guidance);
            self.node_ids.insert(value.text_at("id"), node.id.clone());
            self.unattached_nodes.push(UnattachedNode { node, parent, line: value.line });
        }
        Ok(())
    }

    /// Returns the questions by maturity level.
    fn list_questions(&self) -> Result<Vec<SammQuestion<'a>>, ImportError> {
        let mut questions = Vec::new();
        for question in self.parts_of_type("Question") {
            let activity = self.follow_link(question, "activity", "Activity")?;
            let stream = self.follow_link(activity, "stream", "Stream")?;
            let practice_level = self.follow_link(activity, "level", "PracticeLevel")?;
            let maturity_level =
                self.follow_link(practice_level, "maturityLevel", "MaturityLevel")?;
            let Ok(level) = maturity_level.value.text_at("number").parse::<u32>() else {
                return maturity_level.fail("the number of the maturity level is missing");
            };
            questions.push(SammQuestion { level, question, activity, stream, practice_level });
        }
        questions.sort_by_key(|it| it.level);
        Ok(questions)
    }

    fn add_questions(&mut self) -> Result<(), ImportError> {
        let mut id_counts: BTreeMap<String, u32> = BTreeMap::new();
        for found in self.list_questions()? {
            let SammQuestion { level, question, activity, stream, practice_level } = found;
            let Some(parent) = self.node_ids.get(stream.value.text_at("id")).cloned() else {
                return stream.fail("the stream has no place in the tree");
            };
            // The id of a question consists of its stream and level: `G-SM-A-1`. Further questions of the same level
            // get the suffix `-2`, `-3` and so on.
            let mut id = format!("{parent}-{level}");
            let count = id_counts.entry(id.clone()).or_default();
            *count += 1;
            if *count > 1 {
                id = format!("{id}-{count}");
            }
            let mut node =
                build::new_node(self.builder.node_id(&id, question.value.line)?, "question");
            node.reference = id;
            node.level = Some(level);
            node.assessable = true;
            self.builder.add_text(&mut node.text, "en", question.value.text_at("text"));
            let criteria = question.value.text_list("quality");
            let criteria =
                criteria.iter().map(|it| format!("• {it}")).collect::<Vec<_>>().join("\n");
            let guidance = [
                activity.value.text_at("title"),
                &criteria,
                activity.value.text_at("longDescription"),
            ];
            self.builder.add_text(&mut node.guidance, "en", guidance.join("\n\n").trim());
            let objective = practice_level.value.text_at("objective");
            let benefit = activity.value.text_at("benefit");
            node.extra
                .insert(ORIGINAL.to_owned(), json!({"objective": objective, "benefit": benefit}));
            let answers = self.follow_link(question, "answerSet", "AnswerSet")?;
            node.scale = Some(self.answer_scale(answers)?);
            self.builder.counts.questions += 1;
            self.builder.counts.choices += answers.value.list_at("values").len();
            self.unattached_nodes.push(UnattachedNode {
                node,
                parent: Some(parent),
                line: question.value.line,
            });
        }
        Ok(())
    }

    /// Returns the scale of an answer set, which is added to the pack if needed.
    fn answer_scale(&mut self, answers: ModelPart<'a>) -> Result<ScaleId, ImportError> {
        let stem = answers.path.rsplit('/').next().and_then(|it| it.split('.').next());
        let name = Name::nearest(&format!("answers-{}", stem.unwrap_or_default()));
        if self.builder.pack.scales.contains_key(&name) {
            return Ok(name);
        }
        let mut options = Vec::new();
        for value in answers.value.list_at("values") {
            let Ok(score) = value.text_at("value").parse() else {
                let part = ModelPart { path: answers.path, value };
                return part.fail("the answer has no number as its value");
            };
            let mut label = LocalizedText::new();
            self.builder.add_text(&mut label, "en", value.text_at("text"));
            let mut option = build::new_option(Name::nearest(value.text_at("value")), label);
            option.value = Some(score);
            options.push(option);
        }
        options.sort_by(|one, other| one.value.cmp(&other.value));
        self.builder.pack.scales.insert(name.clone(), build::new_scale(options, Permission::Deny));
        Ok(name)
    }
}

/// Adds the measures of the model.
///
/// The score of a stream is the sum of its answers. Scores of practices, functions and the whole model are means of the
/// scores below them. An unanswered question counts as zero, as in the model's spreadsheet. A part without answers has
/// no score.
fn add_measures(pack: &mut Pack) {
    // Id of each measure, and its source.
    let measures = [
        ("stream", "items"),
        ("practice", "stream"),
        ("function", "practice"),
        ("overall", "function"),
    ];
    for (id, source) in measures {
        let place = if id == "overall" { RulePlace::Root } else { RulePlace::Kind(id.to_owned()) };
        let op = if id == "stream" { Operator::Sum } else { Operator::Mean };
        let mean = build::new_measure(id, place, ScoringRule::Mean);
        let of = MeasureSource::One(Name::nearest(source));
        pack.measures.push(Measure {
            of,
            op,
            blank: Some(BlankPolicy::WorstOnceBegun),
            weight: Some(WeightSource::None),
            na: None,
            ..mean
        });
    }
}
