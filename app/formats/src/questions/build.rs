//! Building a framework pack during an import: nodes, texts, scales, measures, and the report of
//! the import.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{IdError, Name, NodeId, OptionId, ScaleId},
};
use muster_scoring::framework::{
    BlankPolicy, CountCriterion, ExtraKeys, Framework, InputFilter, LocalizedText, Measure,
    MeasureSource, NaPolicy, Node, NodeStatus, Operator, Pack, Permission, RespondentRules,
    RulePlace, Scale, ScaleOption, WeightSource,
    check::{MAX_LEVEL_NUMBER, MAX_TEXT_BYTES},
    parse::FORMAT,
};

use super::{ImportCounts, ImportedFramework, SkippedItem, SourceFormat};
use crate::{
    file::{ImportError, ImportProblem, SourceFile},
    table::level_heading::LevelHeading,
    table::vocabulary::WORDS,
};

/// Maximum number of notes. Beyond it, notes are only counted.
const MAX_NOTES: usize = 200;

/// Maximum number of levels of a scale.
pub(crate) const MAX_LEVELS: usize = 100;

/// Id of the scale for requirements that are met, partly met or not met.
pub(crate) const COMPLIANCE: &str = "compliance";
/// Key of a node under which source data without an equivalent in packs is kept.
pub(crate) const ORIGINAL: &str = "original";

/// A pack that is being built by an import.
#[derive(Debug)]
pub(crate) struct PackBuilder {
    pub(crate) pack: Pack,
    pub(crate) counts: ImportCounts,
    pub(crate) notes: ImportNotes,
    pub(crate) format: SourceFormat,
    /// Path of the file that problems refer to.
    pub(crate) path: String,
    /// Lines of the nodes added with [`PackBuilder::add_unique`].
    node_lines: BTreeMap<NodeId, u32>,
}

impl PackBuilder {
    pub(crate) fn new(format: SourceFormat, file: &SourceFile<'_>) -> Self {
        let stem = file.path.rsplit(['/', '\\']).next().unwrap_or_default();
        let stem = stem.split('.').next().unwrap_or_default();
        let pack = blank_pack(Name::nearest(stem));
        let path = file.path.to_owned();
        let counts = ImportCounts::default();
        let notes = ImportNotes::default();
        Self { pack, counts, notes, format, path, node_lines: BTreeMap::new() }
    }

    /// Records the id of a node, which must be unique.
    ///
    /// # Errors
    ///
    /// Returns an error if the id occurred before.
    pub(crate) fn add_unique(&mut self, id: &NodeId, line: u32) -> Result<(), ImportError> {
        let Some(first) = self.node_lines.insert(id.clone(), line) else { return Ok(()) };
        let what = format!("“{id}” is there twice, first in line {}", first.min(line));
        let hint = "give each node its own id";
        let problem = ImportProblem::new(&self.path, Some(first.max(line)), what, hint);
        Err(ImportError::Unsound(problem))
    }

    /// Parses the id of a node.
    pub(crate) fn node_id(&self, text: &str, line: u32) -> Result<NodeId, ImportError> {
        text.parse().map_err(|_err: IdError| {
            let beginning: String = text.chars().take(40).collect();
            let what = if text.is_empty() {
                "a node without an id".to_owned()
            } else {
                format!("“{beginning}…” is no id for a node")
            };
            let hint = "an id is 1 to 200 printable characters";
            ImportError::Unsound(ImportProblem::new(&self.path, Some(line), what, hint))
        })
    }

    /// Adds a translation to a text. A translation that is too long is truncated, with a note.
    pub(crate) fn add_text(&mut self, text: &mut LocalizedText, language: &str, translation: &str) {
        let translation = translation.trim();
        if translation.is_empty() {
            return;
        }
        let Some(language) = language_tag(language) else {
            self.notes.add_note(
                "",
                format!("text in “{language}”, which is no language tag, is left out"),
            );
            return;
        };
        let end = translation.floor_char_boundary(MAX_TEXT_BYTES);
        let short = translation.get(..end).unwrap_or_default().trim_end();
        if end < translation.len() {
            let beginning: String = translation.chars().take(40).collect();
            self.notes.add_note(&beginning, "a text of more than 20,000 bytes is cut off");
        }
        text.insert(language, short.to_owned());
    }

    /// Counts an item by the source's own name for its kind.
    pub(crate) fn count_kind(&mut self, kind: &str) {
        self.count_many(kind, 1);
    }

    pub(crate) fn count_many(&mut self, kind: &str, number: usize) {
        if number > 0 {
            *self.counts.kinds.entry(kind.to_owned()).or_default() += number;
        }
    }

    /// Adds a note that names the withdrawn ones of `nodes`.
    pub(crate) fn note_withdrawn<'a>(&mut self, nodes: impl Iterator<Item = &'a Node>) {
        let withdrawn = nodes.filter(|it| it.status == NodeStatus::Withdrawn);
        let name =
            |it: &'a Node| if it.reference.is_empty() { it.id.as_str() } else { &it.reference };
        let names: Vec<&str> = withdrawn.map(name).collect();
        if !names.is_empty() {
            self.notes
                .add_note("", format!("marked as withdrawn, and not asked: {}", names.join(", ")));
        }
    }

    /// Checks the pack and returns the imported framework.
    pub(crate) fn finish(mut self) -> Result<ImportedFramework, ImportError> {
        let all = all_nodes(&self.pack);
        // Some imports have counted the nodes of the source, which can differ from those of the
        // pack.
        if self.counts.nodes == 0 {
            self.counts.nodes = all.len();
        }
        self.counts.withdrawn = all.iter().filter(|it| it.status == NodeStatus::Withdrawn).count();
        if self.counts.assessable == 0 {
            self.counts.assessable = all.iter().filter(|it| it.is_question()).count();
        }
        if self.counts.assessable == 0 {
            let what = format!("this {} has nothing in it that can be assessed", self.format);
            let hint = "choose a file that lists requirements, practices or questions";
            return Err(ImportError::NoFramework(ImportProblem::new(&self.path, None, what, hint)));
        }
        if self.pack.title.is_empty() {
            let language = self.pack.languages.first().cloned().unwrap_or("en".to_owned());
            self.pack.title.insert(language, self.pack.id.to_string());
        }
        declare_languages(&mut self.pack);
        let unnumbered = self.pack.scales.values_mut().filter(|it| it.numbers.is_empty());
        unnumbered.for_each(keep_label_numbers);
        let copyright = self.pack.copyright.clone();
        let path = self.path;
        let format = self.format;
        let counts = self.counts;
        match Framework::from_pack(self.pack) {
            Ok(framework) => {
                let skipped = self.notes.finish();
                Ok(ImportedFramework { framework, format, counts, copyright, skipped })
            }
            Err(problems) => {
                let problems =
                    problems.into_iter().map(|it| ImportProblem::from_pack_problem(&path, it));
                Err(ImportError::from_problems(problems.collect()).unwrap_or_else(|| {
                    let what = "the framework does not hold together";
                    ImportError::Unsound(ImportProblem::new(&path, None, what, ""))
                }))
            }
        }
    }
}

/// Notes about items that weren't imported.
#[derive(Debug, Default)]
pub(crate) struct ImportNotes {
    items: Vec<SkippedItem>,
    /// Number of notes beyond [`MAX_NOTES`], which aren't kept.
    unlisted: usize,
}

impl ImportNotes {
    pub(crate) fn add_note(&mut self, place: &str, what: impl Into<String>) {
        if self.items.len() >= MAX_NOTES {
            self.unlisted += 1;
            return;
        }
        let place = place.chars().filter(|it| !it.is_control()).take(120).collect();
        self.items.push(SkippedItem { place, what: what.into() });
    }

    fn finish(mut self) -> Vec<SkippedItem> {
        if self.unlisted > 0 {
            let what = format!("{} more remarks like these", self.unlisted);
            self.items.push(SkippedItem { place: String::new(), what });
        }
        self.items
    }
}

fn blank_pack(id: Name) -> Pack {
    Pack {
        muster_pack: FORMAT,
        confidential: false,
        id,
        version: "1".to_owned(),
        title: LocalizedText::new(),
        purpose: LocalizedText::new(),
        publisher: String::new(),
        licence: String::new(),
        copyright: String::new(),
        source: String::new(),
        languages: Vec::new(),
        nodes: Vec::new(),
        scales: BTreeMap::new(),
        respondents: RespondentRules::default(),
        measures: Vec::new(),
        ladders: Vec::new(),
        headline: None,
        featured: Vec::new(),
        priorities: Vec::new(),
        barriers: Vec::new(),
        statement_of_applicability: false,
        cadence: Vec::new(),
        benchmarks: Vec::new(),
        mappings: Vec::new(),
        baselines: BTreeMap::new(),
        extra: ExtraKeys::new(),
        language: None,
    }
}

/// Returns a node with only an id and kind.
pub(crate) fn new_node(id: NodeId, kind: &str) -> Node {
    let kind = kind.trim();
    let kind = if kind.is_empty() || ["root", "*"].contains(&kind) { "topic" } else { kind };
    Node {
        id,
        kind: kind.to_owned(),
        reference: String::new(),
        title: LocalizedText::new(),
        text: LocalizedText::new(),
        guidance: LocalizedText::new(),
        assessable: false,
        essential: false,
        scale: None,
        answer: None,
        anchors: BTreeMap::new(),
        weight: None,
        level: None,
        tags: Vec::new(),
        points: None,
        points_partial: None,
        evidence: None,
        na_needs: None,
        met_needs: None,
        status: NodeStatus::Live,
        recommendation: BTreeMap::new(),
        depends_on: None,
        children: Vec::new(),
        extra: ExtraKeys::new(),
    }
}

/// Returns whether a text marks the place of a withdrawn requirement: it is a word for that, or in
/// any language only a remark in square brackets.
pub(crate) fn is_withdrawal(text: &str) -> bool {
    let text = text.trim().trim_end_matches('.').to_lowercase();
    let inside = text.strip_prefix('[').and_then(|it| it.strip_suffix(']'));
    inside.is_some_and(|it| !it.contains(']'))
        || WORDS.withdrawn.iter().any(|word| text == *word || text.contains(&format!("[{word}")))
}

/// Returns every node, parents first.
pub(crate) fn all_nodes(pack: &Pack) -> Vec<&Node> {
    pack.nodes.iter().flat_map(Node::subtree).collect()
}

/// Converts a text to a short identifier of lower-case letters, digits and hyphens.
pub(crate) fn slug(text: &str) -> String {
    slug_within(text, 48)
}

fn slug_within(text: &str, max_bytes: usize) -> String {
    let mut slug = String::new();
    for char in text.chars().flat_map(char::to_lowercase) {
        if char.is_alphanumeric() {
            slug.push(char);
        } else if !slug.ends_with('-') && !slug.is_empty() {
            slug.push('-');
        }
        if slug.len() >= max_bytes {
            break;
        }
    }
    slug.trim_matches('-').to_owned()
}

/// Derives the id of a pack from its title. Long titles get a hash, so that titles with different
/// endings have different ids.
pub(crate) fn pack_id(title: &str, fallback: &str) -> Name {
    const MAX_LENGTH: usize = 80;
    let slug = slug_within(title, 2000);
    if slug.len() <= MAX_LENGTH {
        return Name::nearest(if slug.is_empty() { fallback } else { &slug });
    }
    let beginning = slug_within(title, MAX_LENGTH - 16);
    let words =
        beginning.rsplit_once('-').map_or(beginning.as_str(), |(whole_words, _)| whole_words);
    let digest: String = blake3::hash(slug.as_bytes()).to_hex().chars().take(8).collect();
    Name::nearest(&format!("{words}-{digest}"))
}

/// Returns a language tag in its usual form, if it is one.
pub(crate) fn language_tag(text: &str) -> Option<String> {
    let tag = text.trim().replace('_', "-");
    let is_valid = (2..=35).contains(&tag.len())
        && tag.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
    is_valid.then_some(tag)
}

/// Adds all languages that texts use to the pack's list of languages.
fn declare_languages(pack: &mut Pack) {
    let mut used = BTreeSet::new();
    {
        let mut add = |text: &LocalizedText| used.extend(text.keys().cloned());
        add(&pack.title);
        add(&pack.purpose);
        for node in all_nodes(pack) {
            add(&node.text);
            add(&node.guidance);
            node.anchors.values().chain(node.recommendation.values()).for_each(&mut add);
        }
        pack.scales.values().flat_map(|it| &it.options).for_each(|it| add(&it.label));
        pack.measures.iter().for_each(|it| add(&it.title));
        pack.baselines.values().for_each(|it| add(&it.title));
    }
    if pack.languages.is_empty() {
        pack.languages.push("en".to_owned());
    }
    for language in used {
        if !pack.languages.contains(&language) {
            pack.languages.push(language);
        }
    }
}

/// Returns `text` as a localized text in English.
pub(crate) fn english_text(text: &str) -> LocalizedText {
    LocalizedText::from([("en".to_owned(), text.to_owned())])
}

/// Returns an option with only an id and label.
pub(crate) fn new_option(id: OptionId, label: LocalizedText) -> ScaleOption {
    ScaleOption { id, label, value: None, met: None, credit: None, met_if: Vec::new() }
}

/// Returns a scale with these options.
pub(crate) fn new_scale(options: Vec<ScaleOption>, na: Permission) -> Scale {
    Scale {
        options,
        numbers: Vec::new(),
        range: None,
        na_option: None,
        blank_option: None,
        na,
        extra: ExtraKeys::new(),
    }
}

/// Adds the scale [`COMPLIANCE`] to the pack if it is missing, and returns its id.
pub(crate) fn compliance_scale(pack: &mut Pack) -> ScaleId {
    let name = Name::nearest(COMPLIANCE);
    if !pack.scales.contains_key(&name) {
        let levels =
            [("not-met", "Not met", "0"), ("partly", "Partly met", "1/2"), ("met", "Met", "1")];
        let options = levels.into_iter().map(|(id, label, credit)| {
            let mut option = new_option(Name::nearest(id), english_text(label));
            option.credit = credit.parse().ok();
            option.met = Some(id == "met");
            option
        });
        pack.scales.insert(name.clone(), new_scale(options.collect(), Permission::Allow));
    }
    name
}

/// Sets the level numbers of a scale to those of the source, so that users find the same numbers.
///
/// The scale keeps the default numbers 1, 2, 3 … if a level has no number, a number is too large,
/// or two levels have the same one.
pub(crate) fn keep_numbers(scale: &mut Scale, numbers: impl Iterator<Item = Option<usize>>) {
    let numbers: Vec<usize> = numbers.collect::<Option<_>>().unwrap_or_default();
    let different: BTreeSet<usize> = numbers.iter().copied().collect();
    let are_default = numbers.iter().copied().eq(1..=numbers.len());
    let are_valid = numbers.iter().all(|it| *it <= MAX_LEVEL_NUMBER);
    if different.len() == numbers.len() && are_valid && !are_default {
        scale.numbers = numbers;
    }
}

/// Sets the level numbers of a scale from labels such as “0 – None”, if every level has one.
fn keep_label_numbers(scale: &mut Scale) {
    let number = |option: &ScaleOption| {
        option.label.values().find_map(|it| LevelHeading::parse(it)).map(|it| it.number)
    };
    let numbers: Vec<Option<usize>> = scale.levels().map(number).collect();
    keep_numbers(scale, numbers.into_iter());
}

/// Scoring rule of an imported framework.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ScoringRule {
    /// Share of met questions. Partly met ones count by their credit.
    Share,
    /// Weighted mean of the values.
    Mean,
    /// Sum of the values.
    Sum,
}

/// Returns the kind of the top-level nodes, if they all have the same kind and no node below has
/// that kind. Only then can a measure be defined for exactly these nodes.
fn top_level_kind(pack: &Pack) -> Option<&str> {
    let kind = pack.nodes.first()?.kind.as_str();
    let is_common = pack.nodes.iter().all(|it| it.kind == kind);
    let mut below = pack.nodes.iter().flat_map(|it| it.subtree().skip(1));
    let is_used_below = below.any(|it| it.kind == kind);
    (is_common && !is_used_below).then_some(kind)
}

/// Adds the default measures: one for each top-level node, if possible, and one for the whole
/// framework.
///
/// Questions whose scale lacks the numbers that the rule needs are tagged and don't count.
pub(crate) fn add_measures(pack: &mut Pack, rule: ScoringRule) {
    // For each scale, whether the rule can score it.
    let scales: BTreeMap<ScaleId, bool> =
        pack.scales.iter().map(|(name, it)| (name.clone(), has_values_for(it, rule))).collect();
    let mut counted = ScoredCount::default();
    for node in &mut pack.nodes {
        tag_unscored(node, &scales, &mut counted);
    }
    if counted.scored == 0 {
        return;
    }
    let filter = (counted.unscored > 0)
        .then(|| InputFilter { not_tag: Some(UNSCORED.to_owned()), ..InputFilter::default() });
    let has_scored_part =
        pack.nodes.iter().any(|it| it.status == NodeStatus::Live && any_scored(it, &scales));
    let part_kind = top_level_kind(pack).filter(|_| has_scored_part);
    let part = part_kind.map(|it| ("part", RulePlace::Kind(it.to_owned())));
    for (id, place) in part.into_iter().chain([("overall", RulePlace::Root)]) {
        pack.measures.push(Measure { filter: filter.clone(), ..new_measure(id, place, rule) });
    }
}

/// Tag of questions that no measure uses.
const UNSCORED: &str = "unscored";

/// Counts of the questions that a rule can and can't score.
#[derive(Default)]
struct ScoredCount {
    scored: usize,
    unscored: usize,
}

/// Returns whether every level of a scale has the number that a rule needs.
fn has_values_for(scale: &Scale, rule: ScoringRule) -> bool {
    scale.levels().all(|it| match rule {
        ScoringRule::Share => it.credit.is_some(),
        ScoringRule::Mean | ScoringRule::Sum => it.value.is_some(),
    })
}

fn tag_unscored(node: &mut Node, scales: &BTreeMap<ScaleId, bool>, counted: &mut ScoredCount) {
    if let Some(scale) = node.scale.as_ref().filter(|_| node.is_question()) {
        if scales.get(scale).copied().unwrap_or(false) {
            counted.scored += 1;
        } else {
            counted.unscored += 1;
            node.tags.push(UNSCORED.to_owned());
        }
    }
    node.children.iter_mut().for_each(|it| tag_unscored(it, scales, counted));
}

fn any_scored(node: &Node, scales: &BTreeMap<ScaleId, bool>) -> bool {
    let scored = node.scale.as_ref().is_some_and(|it| scales.get(it).copied().unwrap_or(false));
    (node.is_question() && scored) || node.children.iter().any(|it| any_scored(it, scales))
}

/// Returns a measure that is computed at the nodes that `place` selects, each time from all
/// questions below the node.
pub(crate) fn new_measure(id: &'static str, place: RulePlace, rule: ScoringRule) -> Measure {
    let is_share = rule == ScoringRule::Share;
    Measure {
        id: Name::nearest(id),
        title: LocalizedText::new(),
        at: place,
        of: MeasureSource::One(Name::nearest("items")),
        filter: None,
        op: match rule {
            ScoringRule::Share => Operator::Share,
            ScoringRule::Mean => Operator::Mean,
            ScoringRule::Sum => Operator::Sum,
        },
        weight: Some(if rule == ScoringRule::Sum {
            WeightSource::None
        } else {
            WeightSource::Item
        }),
        count: is_share.then_some(CountCriterion::Credit),
        // “Don't know” and an empty cell aren't a “no”.
        blank: Some(BlankPolicy::Skip),
        na: Some(NaPolicy::Exclude),
        normalise: false,
        denormalise: false,
        scale: None,
        cap: None,
        start: None,
        partial_option: None,
        times: is_share.then(|| Exact::whole(100)),
        incomplete_cap: None,
        field: None,
        select: None,
        round: None,
    }
}
