//! Criteria of the `OpenSSF` Best Practices Badge: nested maps of levels, sections, subsections and criteria.
//!
//! A MUST has to be met, a SHOULD may be unmet for a stated reason, and a SUGGESTED criterion only has to be answered.

use std::collections::BTreeSet;

use muster_model::{
    framework::{
        AllMetCondition, Condition, CountCriterion, EmptyConditionResult, InputFilter, Ladder,
        LadderMode, LadderNaPolicy, LocalizedText, Measure, NaPolicy, NaRequirement, Node,
        NodeStatus, Permission, ProofKind, RulePlace, Rung, parse::tree::LocatedValue,
    },
    ids::{Name, ScaleId},
};
use serde_json::{Map, Value};

use super::{
    ImportError, ImportProblem, ImportedFramework, SourceFile, SourceFormat,
    build::{self, ORIGINAL, PackBuilder, ScoringRule},
};

/// Names of the badge's levels, which the criteria call 0, 1 and 2.
const LEVELS: [&str; 3] = ["passing", "silver", "gold"];
/// Keys of a criterion that have an equivalent in packs.
const MAPPED_KEYS: [&str; 8] = [
    "category",
    "description",
    "details",
    "rationale",
    "na_allowed",
    "na_justification_required",
    "met_url_required",
    "obsolete",
];

/// Returns the entries of a map, which may also be written as a list of maps with one entry each.
fn table_entries(table: &LocatedValue) -> Vec<(&str, &LocatedValue)> {
    let items =
        table.items().unwrap_or_default().iter().flat_map(|it| it.entries().unwrap_or_default());
    let entries = table.entries().unwrap_or_default().iter().chain(items);
    entries.map(|it| (it.key.as_str(), &it.value)).collect()
}

/// Returns whether a file holds such criteria.
pub(super) fn is_criteria(tree: &LocatedValue) -> bool {
    let mut group = tree;
    // Level, section and subsection.
    for _ in 0..3 {
        let Some((_, first)) = table_entries(group).into_iter().next() else { return false };
        group = first;
    }
    table_entries(group).first().is_some_and(|(_, it)| is_category(it.text_at("category")))
}

fn is_category(word: &str) -> bool {
    ["MUST", "SHOULD", "SUGGESTED"].contains(&word)
}

/// Reads the criteria.
pub(super) fn import_openssf(
    file: &SourceFile<'_>,
    tree: &LocatedValue,
) -> Result<ImportedFramework, ImportError> {
    let mut builder = PackBuilder::new(SourceFormat::Openssf, file);
    builder.pack.id = Name::nearest("openssf-best-practices");
    builder.pack.title = build::english_text("OpenSSF best practices");
    builder.pack.languages = vec!["en".to_owned()];
    "OpenSSF".clone_into(&mut builder.pack.publisher);
    "OpenSSF best practices badge criteria".clone_into(&mut builder.pack.source);
    let mut nodes = Vec::new();
    for (name, level) in table_entries(tree) {
        nodes.push(read_group(&mut builder, file, name, level, &[])?);
    }
    builder.pack.nodes = nodes;
    add_rules(&mut builder);
    builder.finish()
}

/// Reads a level, section or subsection. `parents` are the names of the groups around it.
fn read_group(
    builder: &mut PackBuilder,
    file: &SourceFile<'_>,
    name: &str,
    value: &LocatedValue,
    parents: &[&str],
) -> Result<Node, ImportError> {
    let mut path = parents.to_vec();
    path.push(name);
    let kind =
        ["level", "section", "subsection"].get(parents.len()).copied().unwrap_or("subsection");
    let slugs: Vec<String> = path.iter().map(|it| build::slug(it)).collect();
    let id = format!("level-{}", slugs.join("/"));
    let mut node = build::new_node(builder.node_id(&id, value.line)?, kind);
    builder.add_unique(&node.id, value.line)?;
    let number = name.parse::<usize>().ok().filter(|_| parents.is_empty());
    let title = number.and_then(|it| LEVELS.get(it).copied()).unwrap_or(name);
    builder.add_text(&mut node.text, "en", title);
    if parents.is_empty() {
        builder.counts.groups += 1;
    }
    for (name, inner) in table_entries(value) {
        if is_category(inner.text_at("category")) {
            node.children.push(read_criterion(builder, name, inner, &path)?);
        } else if path.len() < 3 && !table_entries(inner).is_empty() {
            node.children.push(read_group(builder, file, name, inner, &path)?);
        } else {
            let what = format!("“{}” has no category", name.chars().take(40).collect::<String>());
            let hint = "a criterion is MUST, SHOULD or SUGGESTED";
            return Err(ImportError::Unsound(ImportProblem::new(
                file.path,
                Some(inner.line),
                what,
                hint,
            )));
        }
    }
    Ok(node)
}

fn read_criterion(
    builder: &mut PackBuilder,
    name: &str,
    table: &LocatedValue,
    path: &[&str],
) -> Result<Node, ImportError> {
    let level = path.first().copied().unwrap_or_default();
    let category = table.text_at("category");
    let mut node =
        build::new_node(builder.node_id(&format!("{level}.{name}"), table.line)?, "criterion");
    builder.add_unique(&node.id, table.line)?;
    name.clone_into(&mut node.reference);
    let description = table.text_at("description");
    builder.add_text(&mut node.text, "en", if description.is_empty() { name } else { description });
    let guidance = [table.text_at("details"), table.text_at("rationale")].join("\n\n");
    builder.add_text(&mut node.guidance, "en", &guidance);
    node.level = level.parse().ok();
    node.tags.push(category.to_owned());
    builder.count_kind(category);
    builder.count_kind(&format!("level {level}"));
    builder.count_kind(&format!("level {level} {category}"));
    builder.count_kind("criterion");
    if table.is_true("met_url_required") {
        node.met_needs = Some(ProofKind::Evidence);
    }
    if table.is_true("na_justification_required") {
        node.na_needs = Some(NaRequirement::Reason);
    }
    if table.is_true("obsolete") {
        node.status = NodeStatus::Withdrawn;
    } else {
        node.assessable = true;
        let na = if table.is_true("na_allowed") { Permission::Allow } else { Permission::Deny };
        node.scale = Some(category_scale(builder, category, na));
    }
    let entries = table.entries().unwrap_or_default().iter();
    let unmapped: Map<String, Value> = entries
        .filter(|it| !MAPPED_KEYS.contains(&it.key.as_str()))
        .map(|it| (it.key.clone(), it.value.to_json()))
        .collect();
    if !unmapped.is_empty() {
        node.extra.insert(ORIGINAL.to_owned(), Value::Object(unmapped));
    }
    Ok(node)
}

/// Returns the scale of a category, which is added to the pack if needed.
fn category_scale(builder: &mut PackBuilder, category: &str, na: Permission) -> ScaleId {
    let ending = if na == Permission::Allow { "-or-na" } else { "" };
    let name = Name::nearest(&format!("{}{ending}", category.to_lowercase()));
    if builder.pack.scales.contains_key(&name) {
        return name;
    }
    let option = |id: &str, label: &str, met: bool| {
        let mut option = build::new_option(Name::nearest(id), build::english_text(label));
        option.met = Some(met);
        option
    };
    let mut options = vec![option("unmet", "Unmet", category == "SUGGESTED")];
    if category == "SHOULD" {
        options.push(option("unmet-with-reason", "Unmet, for a stated reason", true));
    }
    options.push(option("met", "Met", true));
    builder.pack.scales.insert(name.clone(), build::new_scale(options, na));
    name
}

/// Adds measures for the share of met criteria, and the ladder for the badge.
fn add_rules(builder: &mut PackBuilder) {
    for (id, place) in
        [("level", RulePlace::Kind("level".to_owned())), ("overall", RulePlace::Root)]
    {
        let share = build::new_measure(id, place, ScoringRule::Share);
        let measure = Measure {
            count: Some(CountCriterion::Met),
            na: Some(NaPolicy::AsMet),
            weight: None,
            ..share
        };
        builder.pack.measures.push(measure);
    }
    let mut rungs = vec![Rung {
        id: Name::nearest("in-progress"),
        name: build::english_text("In progress"),
        text: LocalizedText::new(),
        require: Vec::new(),
    }];
    let levels: BTreeSet<u32> = build::all_nodes(&builder.pack)
        .iter()
        .filter(|it| it.is_question())
        .filter_map(|it| it.level)
        .collect();
    for level in levels {
        let name = usize::try_from(level).ok().and_then(|it| LEVELS.get(it).copied());
        let name = name.map_or_else(|| format!("level {level}"), str::to_owned);
        let filter = InputFilter { level: Some(level), ..InputFilter::default() };
        rungs.push(Rung {
            id: Name::nearest(&build::slug(&name)),
            name: build::english_text(&name),
            text: LocalizedText::new(),
            require: vec![Condition::AllMet(AllMetCondition { filter, blank: None })],
        });
    }
    builder.pack.ladders.push(Ladder {
        id: Name::nearest("badge"),
        title: build::english_text("Badge"),
        at: RulePlace::Root,
        mode: LadderMode::Cumulative,
        empty: Some(EmptyConditionResult::Fail),
        na: Some(LadderNaPolicy::Exclude),
        rungs,
    });
}
