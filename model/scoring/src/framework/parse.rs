//! Parser for framework packs in YAML 1.2 or JSON. All problems of a file are reported together.
//!
//! **Invariant:** no input causes a panic, an endless loop, or memory use beyond a small multiple
//! of the limits in `tree`.

pub mod json;
mod part;
pub mod tree;
pub mod yaml;

use serde_json::json;

use self::{
    part::{read_list, read_part, read_table},
    tree::{LocatedValue, ValueData},
};
use super::{
    BenchmarkFigure, Condition, Framework, Ladder, Measure, Node, Pack, RespondentRules, Rung,
    Scale, check,
    problem::{PackProblem, PackProblems, ValuePath},
};

/// Version of the pack format that this program reads and writes.
pub const FORMAT: u32 = 1;

impl Framework {
    /// Reads a pack. `file_name` may be empty; its extension tells the notation.
    ///
    /// # Errors
    ///
    /// The problems found, by line. A problem with the size, encoding, syntax or format version
    /// comes alone, because the rest can't be checked.
    pub fn parse(bytes: &[u8], file_name: &str) -> Result<Self, Vec<PackProblem>> {
        let tree = parse_tree(bytes, file_name).map_err(|it| vec![it])?;
        Self::from_tree(&tree)
    }

    /// Reads a pack from a tree of values with line numbers.
    pub fn from_tree(tree: &LocatedValue) -> Result<Self, Vec<PackProblem>> {
        let mut problems = PackProblems::new(Some(tree));
        check_format(tree).map_err(|it| vec![it])?;
        let pack = read_pack(tree, &mut problems);
        problems.begin_checking();
        if let Some(pack) = &pack {
            check::check_pack(pack, &mut problems);
        }
        match pack {
            Some(pack) if problems.is_empty() => Ok(Self::from_checked_pack(pack)),
            Some(_) | None => Err(problems.into_sorted()),
        }
    }

    /// Checks a pack that was built by a program, such as an import.
    ///
    /// # Errors
    /// Every problem found.
    pub fn from_pack(pack: Pack) -> Result<Self, Vec<PackProblem>> {
        let mut problems = PackProblems::new(None);
        check::check_pack(&pack, &mut problems);
        if problems.is_empty() {
            Ok(Self::from_checked_pack(pack))
        } else {
            Err(problems.into_sorted())
        }
    }
}

pub(super) fn parse_tree(bytes: &[u8], file_name: &str) -> Result<LocatedValue, PackProblem> {
    let text = decode_text(bytes)?;
    let extension = file_name.rsplit_once('.').map(|(_, it)| it.to_ascii_lowercase());
    match extension.as_deref() {
        Some("json") => json::parse_json(text),
        Some("yaml" | "yml") => yaml::parse_yaml(text),
        Some("toml") => Err(PackProblem::of_file(
            None,
            "Muster doesn't read the format TOML",
            "write the pack as YAML or JSON",
        )),
        Some(_) | None if text.trim_start().starts_with('{') => json::parse_json(text),
        Some(_) | None => yaml::parse_yaml(text),
    }
}

fn decode_text(bytes: &[u8]) -> Result<&str, PackProblem> {
    if bytes.len() > tree::MAX_BYTES {
        return Err(PackProblem::of_file(
            None,
            "the file has more than 8 MiB",
            "split it, or leave texts out",
        ));
    }
    if bytes.starts_with(&[0xff, 0xfe]) || bytes.starts_with(&[0xfe, 0xff]) {
        return Err(PackProblem::of_file(
            Some(1),
            "the file is written in UTF-16",
            "save it as UTF-8",
        ));
    }
    let bytes = bytes.strip_prefix(&[0xef, 0xbb, 0xbf]).unwrap_or(bytes);
    std::str::from_utf8(bytes).map_err(|err| {
        let before = bytes.get(..err.valid_up_to()).unwrap_or_default();
        let line = before.split(|it| *it == b'\n').count();
        let what = "there are bytes here that are not UTF-8 text";
        PackProblem::of_file(u32::try_from(line).ok(), what, "save the file as UTF-8")
    })
}

/// Checks the format version. A file for a newer version of Muster is refused as a whole.
fn check_format(tree: &LocatedValue) -> Result<(), PackProblem> {
    let hint = "a pack begins with “muster_pack: 1”";
    if tree.entries().is_none() {
        let what = format!("a pack is a table of keys, but this is {}", tree.kind_name());
        return Err(PackProblem::of_file(Some(tree.line), what, hint));
    }
    let Some(found) = tree.get("muster_pack") else {
        let what = "this is not a framework pack: the key “muster_pack” is missing";
        return Err(PackProblem::of_file(Some(tree.line), what, hint));
    };
    let number =
        if let ValueData::Whole(text) = &found.data { text.parse::<u64>().ok() } else { None };
    match number {
        Some(1) => Ok(()),
        Some(newer) if newer > u64::from(FORMAT) => {
            let what = format!("this pack has format {newer}, made for a newer version of Muster");
            Err(PackProblem::of_file(Some(found.line), what, "update Muster, then open it again"))
        }
        Some(_) | None => Err(PackProblem::of_file(
            Some(found.line),
            "“muster_pack” is not a format there is",
            hint,
        )),
    }
}

/// Reads the parts of a pack, each with [`read_part`].
///
/// The `defaults` here and below are values for the required keys of a part. They stand in for
/// missing or invalid keys, so that the problems of the other keys are found too.
fn read_pack(tree: &LocatedValue, problems: &mut PackProblems<'_>) -> Option<Pack> {
    let top = ValuePath::default();
    let defaults = json!({"muster_pack": 1, "id": "x", "version": "0", "title": {}, "nodes": []});
    let separate_keys = [
        "nodes",
        "scales",
        "respondents",
        "measures",
        "ladders",
        "cadence",
        "benchmarks",
        "mappings",
        "baselines",
    ];
    let mut pack: Pack = read_part(problems, tree, &top, &defaults, &separate_keys)?;
    pack.nodes = read_list(problems, tree, &top, "nodes", read_node);
    pack.scales = read_table(problems, tree, &top, "scales", read_scale);
    if let Some(found) = tree.get("respondents") {
        let read: Option<RespondentRules> =
            read_part(problems, found, &top.with_key("respondents"), &json!({}), &[]);
        pack.respondents = read.unwrap_or_default();
    }
    pack.measures = read_list(problems, tree, &top, "measures", |problems, value, path| {
        let defaults = json!({"id": "x", "at": "root", "of": "items", "op": "mean"});
        read_part::<Measure>(problems, value, path, &defaults, &[])
    });
    pack.ladders = read_list(problems, tree, &top, "ladders", read_ladder);
    pack.cadence = read_list(problems, tree, &top, "cadence", |problems, value, path| {
        read_part(problems, value, path, &json!({"nodes": [], "every_days": 1}), &[])
    });
    pack.benchmarks = read_list(problems, tree, &top, "benchmarks", |problems, value, path| {
        let defaults = json!({"text": {}, "figure": "0", "source": "x", "date": "2000"});
        read_part::<BenchmarkFigure>(problems, value, path, &defaults, &[])
    });
    pack.mappings = read_list(problems, tree, &top, "mappings", |problems, value, path| {
        let defaults = json!({"node": "x", "framework": "x", "other": "x", "relation": "equal"});
        read_part(problems, value, path, &defaults, &[])
    });
    pack.baselines = read_table(problems, tree, &top, "baselines", |problems, value, path| {
        read_part(problems, value, path, &json!({"tags": []}), &[])
    });
    Some(pack)
}

fn read_node(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
) -> Option<Node> {
    let read: Option<Node> = read_part(problems, value, path, &json!({"id": "x"}), &["children"]);
    let children = read_list(problems, value, path, "children", read_node);
    let mut node = read?;
    node.children = children;
    Some(node)
}

fn read_scale(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
) -> Option<Scale> {
    let defaults = json!({"options": []});
    let mut scale: Scale = read_part(problems, value, path, &defaults, &["options"])?;
    scale.options = read_list(problems, value, path, "options", |problems, value, path| {
        read_part(problems, value, path, &json!({"id": "x"}), &[])
    });
    Some(scale)
}

fn read_ladder(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
) -> Option<Ladder> {
    let defaults = json!({"id": "x", "at": "root", "mode": "cumulative", "rungs": []});
    let mut ladder: Ladder = read_part(problems, value, path, &defaults, &["rungs"])?;
    ladder.rungs = read_list(problems, value, path, "rungs", read_rung);
    Some(ladder)
}

fn read_rung(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
) -> Option<Rung> {
    let defaults = json!({"id": "x", "name": {}, "require": []});
    let mut rung: Rung = read_part(problems, value, path, &defaults, &["require"])?;
    rung.require = read_list(problems, value, path, "require", read_condition);
    Some(rung)
}

/// Reads a condition of a rung. Its key tells the kind.
fn read_condition(
    problems: &mut PackProblems<'_>,
    value: &LocatedValue,
    path: &ValuePath,
) -> Option<Condition> {
    let entries = value.entries().unwrap_or_default();
    if entries.iter().any(|it| it.key == "measure") {
        let defaults = json!({"measure": "x", "min": "0"});
        return read_part(problems, value, path, &defaults, &[]).map(Condition::Measure);
    }
    let [only] = entries else {
        let what = "a condition is a table with one key, or with “measure”";
        problems.add_problem(path, what, CONDITIONS);
        return None;
    };
    let inner_path = path.with_key(&only.key);
    let mut inner = PartReader { problems, value: &only.value, path: &inner_path };
    match only.key.as_str() {
        "each" => inner.read_part(&json!({"measure": "x", "min": "0"})).map(Condition::Each),
        "all_met" => inner.read_part(&json!({})).map(Condition::AllMet),
        "share_met" => inner.read_part(&json!({"min": "1"})).map(Condition::ShareMet),
        "open" => inner.read_part(&json!({"points_max": "0"})).map(Condition::UnmetLimit),
        "evidence" => {
            inner.read_part(&json!({"kind": "x", "max_age_days": 1})).map(Condition::Evidence)
        }
        "answered" => inner.read_part(&json!({"share": "1"})).map(Condition::Answered),
        "facts" => inner.read_part(&json!({"id": "x", "max": "0"})).map(Condition::Facts),
        "ladder" => inner.read_part(&json!({"id": "x", "min": "x"})).map(Condition::Ladder),
        "each_ladder" => {
            inner.read_part(&json!({"ladder": "x", "min": "x"})).map(Condition::EachLadder)
        }
        "any_of" => {
            Some(Condition::AnyOf(read_list(problems, value, path, "any_of", read_condition)))
        }
        other => {
            let short: String = other.chars().take(60).collect();
            problems.add_problem(&inner_path, format!("“{short}” is no condition"), CONDITIONS);
            None
        }
    }
}

/// Arguments of [`read_part`] that are the same for all kinds of conditions.
struct PartReader<'a, 'p, 't> {
    problems: &'a mut PackProblems<'p>,
    value: &'t LocatedValue,
    path: &'t ValuePath,
}

impl PartReader<'_, '_, '_> {
    fn read_part<T: serde::de::DeserializeOwned>(
        &mut self,
        defaults: &serde_json::Value,
    ) -> Option<T> {
        read_part(self.problems, self.value, self.path, defaults, &[])
    }
}

const CONDITIONS: &str = "use one of: measure, each, all_met, share_met, open, evidence, answered, facts, ladder, \
                          each_ladder, any_of";
