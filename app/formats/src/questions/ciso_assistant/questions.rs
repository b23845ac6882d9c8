//! Questions that a library, the file format of CISO Assistant, asks about its requirements.
//!
//! - A question is kept if its answer has an effect, such as a score, if it depends on another
//!   question, or if it isn't a single choice.
//! - If the only question of a requirement is a single choice, the requirement itself takes its
//!   choices. Other questions become nodes below it.
//! - If none of a requirement's questions is kept, they become its guidance, and the requirement is
//!   answered as a whole.
//! - A requirement without a text takes that of its question.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    encoding::to_json,
    exact::Exact,
    ids::{Name, NodeId, OptionId, ScaleId},
};
use muster_scoring::framework::{
    DependsOn, LocalizedText, Node, OpenAnswerKind, Permission, ScaleOption,
    parse::tree::{LocatedValue, TableEntry},
};

use super::scores::{LibraryScales, shorten_name};
use crate::{
    file::ImportError,
    questions::{
        build::{self, MAX_LEVELS, ORIGINAL, PackBuilder},
        tree::UnattachedNode,
    },
};

/// A question and its URN.
struct LibraryQuestion<'a> {
    urn: &'a str,
    value: &'a LocatedValue,
}

impl<'a> LibraryQuestion<'a> {
    fn choices(&self) -> &'a [LocatedValue] {
        self.value.list_at("choices")
    }

    fn is_single_choice(&self) -> bool {
        matches!(self.value.text_at("type"), "unique_choice" | "single_choice")
            && !self.choices().is_empty()
    }

    /// Returns whether it is kept as a question: its answer sets a score, a result or groups, it
    /// depends on another question, or it isn't a single choice.
    fn stays_question(&self) -> bool {
        let keys = ["add_score", "compute_result", "select_implementation_groups"];
        let has_effect =
            self.choices().iter().any(|it| keys.iter().any(|key| it.get(key).is_some()));
        has_effect || !self.is_single_choice() || self.value.get("depends_on").is_some()
    }

    fn adds_points(&self) -> bool {
        self.choices().iter().any(|it| it.get("add_score").is_some())
    }
}

/// A question that is only asked after certain answers to another one.
struct PendingDependency<'a> {
    /// Node of the dependent question.
    node: NodeId,
    /// URN of the other question.
    question: &'a str,
    /// URNs of the choices that make the dependent question apply.
    answers: Vec<&'a str>,
    /// Whether all of these choices are needed, not just one.
    needs_all: bool,
}

/// The questions read so far.
pub(super) struct LibraryQuestions<'a> {
    language: String,
    /// Nodes by the URN of their question.
    nodes: BTreeMap<&'a str, NodeId>,
    /// Options by the URN of their choice.
    options: BTreeMap<&'a str, OptionId>,
    pending_dependencies: Vec<PendingDependency<'a>>,
    /// Scales made of choices, by their JSON, so that equal choices share a scale.
    scales: BTreeMap<String, ScaleId>,
    /// Number of questions that became guidance.
    guidance_count: usize,
    /// Whether an answer adds points.
    has_points: bool,
    /// Whether a requirement gets points from several questions.
    needs_sums: bool,
}

impl<'a> LibraryQuestions<'a> {
    pub(super) fn new(language: String) -> Self {
        Self {
            language,
            nodes: BTreeMap::new(),
            options: BTreeMap::new(),
            pending_dependencies: Vec::new(),
            scales: BTreeMap::new(),
            guidance_count: 0,
            has_points: false,
            needs_sums: false,
        }
    }

    /// Returns whether the score of a requirement is the sum of points from several questions.
    pub(super) fn needs_sums(&self) -> bool {
        self.needs_sums
    }

    /// Returns whether answers add points.
    pub(super) fn has_points(&self) -> bool {
        self.has_points
    }

    /// Reads the questions of a requirement, and returns those that become nodes below it.
    pub(super) fn read_questions(
        &mut self,
        builder: &mut PackBuilder,
        node: &mut Node,
        value: &'a LocatedValue,
        scores: &LibraryScales,
    ) -> Result<Vec<UnattachedNode>, ImportError> {
        let questions = list_questions(value);
        builder.counts.questions += questions.len();
        builder.counts.choices += questions.iter().map(|it| it.choices().len()).sum::<usize>();
        for question in &questions {
            count_features(builder, question);
        }
        if questions.is_empty() {
            return Ok(Vec::new());
        }
        let has_no_text = node.text.is_empty();
        if !has_no_text && !questions.iter().any(LibraryQuestion::stays_question) {
            self.add_guidance(builder, node, &questions);
            return Ok(Vec::new());
        }
        self.has_points |= questions.iter().any(LibraryQuestion::adds_points);
        if let [only] = questions.as_slice()
            && (has_no_text || only.is_single_choice())
        {
            self.nodes.insert(only.urn, node.id.clone());
            self.add_dependency(node, only);
            let text = self.read_text(builder, only.value, "text");
            if has_no_text {
                node.text = text;
            } else {
                for (language, translation) in text {
                    let guidance = node.guidance.get(&language).cloned().unwrap_or_default();
                    let joined = format!("{translation}\n\n{guidance}");
                    builder.add_text(&mut node.guidance, &language, &joined);
                }
            }
            self.set_answer_kind(builder, node, only, scores);
            return Ok(Vec::new());
        }
        self.needs_sums |= questions.iter().any(LibraryQuestion::adds_points);
        node.assessable = false;
        node.scale = None;
        questions.iter().map(|it| self.add_question_node(builder, node, it, scores)).collect()
    }

    fn read_text(
        &self,
        builder: &mut PackBuilder,
        table: &LocatedValue,
        key: &str,
    ) -> LocalizedText {
        let mut out = LocalizedText::new();
        builder.add_text(&mut out, &self.language, table.text_at(key));
        let translations =
            table.get("translations").and_then(LocatedValue::entries).unwrap_or_default();
        for TableEntry { key: language, value, .. } in translations {
            builder.add_text(&mut out, language, value.text_at(key));
        }
        out
    }

    /// Adds the texts of questions to the guidance of their requirement.
    fn add_guidance(
        &mut self,
        builder: &mut PackBuilder,
        node: &mut Node,
        questions: &[LibraryQuestion<'_>],
    ) {
        let mut lines: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for question in questions {
            for (language, text) in self.read_text(builder, question.value, "text") {
                lines.entry(language).or_default().push(text);
            }
        }
        for (language, lines) in lines {
            let guidance = node.guidance.get(&language).cloned().unwrap_or_default();
            let joined = format!("{guidance}\n\n{}", lines.join("\n"));
            builder.add_text(&mut node.guidance, &language, &joined);
        }
        self.guidance_count += questions.len();
    }

    /// Makes a question a node of its own.
    fn add_question_node(
        &mut self,
        builder: &mut PackBuilder,
        parent: &Node,
        question: &LibraryQuestion<'a>,
        scores: &LibraryScales,
    ) -> Result<UnattachedNode, ImportError> {
        let mut node =
            build::new_node(builder.node_id(question.urn, question.value.line)?, "question");
        self.nodes.insert(question.urn, node.id.clone());
        self.add_dependency(&node, question);
        node.text = self.read_text(builder, question.value, "text");
        if node.text.is_empty() {
            let text = format!("Question {}", shorten_name(question.urn));
            node.text = LocalizedText::from([(self.language.clone(), text)]);
        }
        node.tags.clone_from(&parent.tags);
        node.assessable = true;
        self.set_answer_kind(builder, &mut node, question, scores);
        Ok(UnattachedNode { node, parent: Some(parent.id.clone()), line: question.value.line })
    }

    /// Sets the kind of answer that a question asks for.
    fn set_answer_kind(
        &mut self,
        builder: &mut PackBuilder,
        node: &mut Node,
        question: &LibraryQuestion<'a>,
        scores: &LibraryScales,
    ) {
        node.scale = None;
        match question.value.text_at("type") {
            _ if question.is_single_choice() && question.choices().len() <= MAX_LEVELS => {
                self.set_choices(builder, node, question, scores);
            }
            "boolean" => node.scale = Some(yes_no_scale(builder)),
            "number" => node.answer = Some(OpenAnswerKind::Number),
            "multiple_choice" | "unique_choice" | "single_choice" => {
                let what = if question.choices().len() > MAX_LEVELS {
                    "more than 100 choices: it is answered as text"
                } else {
                    "several choices at once are answered as text; their points don't count"
                };
                builder.notes.add_note(question.urn, what);
                node.answer = Some(OpenAnswerKind::Text);
                let lines: Vec<&str> =
                    question.choices().iter().map(|it| it.text_at("value")).collect();
                let guidance = node.guidance.get(&self.language).cloned().unwrap_or_default();
                let joined = [guidance, lines.join("\n")].join("\n\n");
                builder.add_text(&mut node.guidance, &self.language, &joined);
                let choices = question.choices().iter().map(LocatedValue::to_json).collect();
                node.extra.insert(ORIGINAL.to_owned(), choices);
            }
            other => {
                if other != "text" {
                    let what =
                        format!("an answer of type “{}” is given as text", shorten_name(other));
                    builder.notes.add_note(question.urn, what);
                }
                node.answer = Some(OpenAnswerKind::Text);
            }
        }
    }

    /// Sets the scale that consists of the choices of a question.
    fn set_choices(
        &mut self,
        builder: &mut PackBuilder,
        node: &mut Node,
        question: &LibraryQuestion<'a>,
        scores: &LibraryScales,
    ) {
        if let Some(selects) =
            question.choices().iter().find(|it| it.get("select_implementation_groups").is_some())
        {
            let what = "an answer chooses groups there; here the baseline is chosen by hand";
            builder.notes.add_note(selects.text_at("urn"), what);
        }
        if let Some(scale) = matching_scale(builder, question, scores) {
            for choice in question.choices() {
                let option = Name::nearest(choice.text_at("add_score"));
                self.options.insert(choice.text_at("urn"), option.clone());
                let text = self.read_text(builder, choice, "value");
                node.anchors.insert(option, text);
            }
            node.anchors.retain(|_, it| !it.is_empty());
            node.scale = Some(scale);
            return;
        }
        let mut options = Vec::new();
        let mut na_option = None;
        let mut used_ids = BTreeSet::new();
        for choice in question.choices() {
            let id = option_id(choice, question.urn, &mut used_ids);
            self.options.insert(choice.text_at("urn"), id.clone());
            let mut option =
                build::new_option(id.clone(), self.read_text(builder, choice, "value"));
            if question.adds_points() {
                option.value =
                    Some(choice.text_at("add_score").parse().unwrap_or_else(|_| Exact::zero()));
            }
            match choice.text_at("compute_result") {
                "not_applicable" if na_option.is_none() => na_option = Some(id),
                result => set_result(&mut option, result),
            }
            options.push(option);
        }
        options.sort_by(|one, other| one.value.cmp(&other.value));
        let mut scale = build::new_scale(options, Permission::Allow);
        scale.na_option = na_option;
        let key = to_json(&scale);
        let next = Name::nearest(&format!("choices-{}", self.scales.len() + 1));
        let name = self.scales.entry(key).or_insert(next).clone();
        builder.pack.scales.entry(name.clone()).or_insert(scale);
        node.scale = Some(name);
    }

    fn add_dependency(&mut self, node: &Node, question: &LibraryQuestion<'a>) {
        let Some(depends) = question.value.get("depends_on") else { return };
        self.pending_dependencies.push(PendingDependency {
            node: node.id.clone(),
            question: depends.text_at("question"),
            answers: depends.text_list("answers"),
            needs_all: depends.text_at("condition") == "all",
        });
    }

    /// Links each dependent question to the one it depends on, once all are read.
    pub(super) fn resolve_dependencies(
        &mut self,
        builder: &mut PackBuilder,
        unattached_nodes: &mut [UnattachedNode],
    ) {
        if self.guidance_count > 0 {
            let what = format!(
                "{} questions without a score stand as guidance; a requirement is answered as a whole",
                self.guidance_count
            );
            builder.notes.add_note("questions", what);
        }
        let with_positions = unattached_nodes.iter().enumerate();
        let positions: BTreeMap<NodeId, usize> =
            with_positions.map(|(position, it)| (it.node.id.clone(), position)).collect();
        for dependency in &self.pending_dependencies {
            let options: Vec<OptionId> =
                dependency.answers.iter().filter_map(|it| self.options.get(it)).cloned().collect();
            // The other question may be one that is answered as text, without options.
            let other = self.nodes.get(dependency.question).filter(|question| {
                let unattached = positions.get(*question).and_then(|it| unattached_nodes.get(*it));
                unattached.is_some_and(|it| it.node.scale.is_some())
            });
            // A respondent chooses one option, so packs can't require several of them.
            let needs_several = dependency.needs_all && options.len() > 1;
            let is_supported = !options.is_empty() && !needs_several;
            let position = positions.get(&dependency.node).copied();
            match (other.cloned(), position.and_then(|it| unattached_nodes.get_mut(it))) {
                (Some(node), Some(unattached)) if is_supported => {
                    unattached.node.depends_on = Some(DependsOn { node, options });
                }
                _ => {
                    let what = "the condition for asking this can't be kept; it is always asked";
                    builder.notes.add_note(dependency.node.as_str(), what);
                }
            }
        }
    }
}

/// Returns the default scale, if the scores of the choices are exactly its steps.
fn matching_scale(
    builder: &PackBuilder,
    question: &LibraryQuestion<'_>,
    scores: &LibraryScales,
) -> Option<ScaleId> {
    let name = scores.default_scale()?;
    let steps: Vec<Option<Exact>> =
        builder.pack.scales.get(name)?.options.iter().map(|it| it.value.clone()).collect();
    let mut scores_of_choices: Vec<Option<Exact>> =
        question.choices().iter().map(|it| it.text_at("add_score").parse().ok()).collect();
    scores_of_choices.sort();
    (scores_of_choices == steps).then(|| name.clone())
}

/// Lists the questions of a requirement. A library holds them as a map by URN, or as a list.
fn list_questions(table: &LocatedValue) -> Vec<LibraryQuestion<'_>> {
    let Some(field) = table.get("questions") else { return Vec::new() };
    let by_urn = field.entries().unwrap_or_default().iter();
    let listed = field.items().unwrap_or_default().iter();
    let by_urn = by_urn.map(|it| LibraryQuestion { urn: it.key.as_str(), value: &it.value });
    by_urn.chain(listed.map(|it| LibraryQuestion { urn: it.text_at("urn"), value: it })).collect()
}

fn count_features(builder: &mut PackBuilder, question: &LibraryQuestion<'_>) {
    if question.value.get("depends_on").is_some() {
        builder.count_kind("depends_on");
    }
    for choice in question.choices() {
        for key in ["add_score", "compute_result", "select_implementation_groups"] {
            if choice.get(key).is_some() {
                builder.count_kind(key);
            }
        }
    }
}

/// Makes a unique option id of the end of a choice's URN, or else of its text.
fn option_id(
    choice: &LocatedValue,
    question_urn: &str,
    used_ids: &mut BTreeSet<OptionId>,
) -> OptionId {
    let urn = choice.text_at("urn");
    let tail = urn.strip_prefix(question_urn).map_or_default(|it| it.trim_start_matches(':'));
    let stem =
        if tail.is_empty() { build::slug(choice.text_at("value")) } else { tail.replace(':', "-") };
    let mut id = Name::nearest(&stem);
    while used_ids.contains(&id) {
        id = Name::nearest(&format!("{}-{}", shorten_name(&stem), used_ids.len() + 1));
    }
    used_ids.insert(id.clone());
    id
}

/// Sets the credit of an option from the compliance result that it leads to.
fn set_result(option: &mut ScaleOption, result: &str) {
    let credit = match result {
        "compliant" | "true" => "1",
        "partially_compliant" => "1/2",
        "non_compliant" | "false" => "0",
        _ => return,
    };
    option.credit = credit.parse().ok();
    option.met = Some(credit == "1");
}

/// Returns the scale of yes-or-no questions, which is added to the pack if needed.
fn yes_no_scale(builder: &mut PackBuilder) -> ScaleId {
    let name = Name::nearest("yes-no");
    if !builder.pack.scales.contains_key(&name) {
        let option = |id: &str, label: &str, result: &str| {
            let mut option = build::new_option(Name::nearest(id), build::english_text(label));
            set_result(&mut option, result);
            option
        };
        let options = vec![option("no", "No", "non_compliant"), option("yes", "Yes", "compliant")];
        builder.pack.scales.insert(name.clone(), build::new_scale(options, Permission::Allow));
    }
    name
}
