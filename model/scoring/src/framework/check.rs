//! Checks of a pack's content, beyond its syntax. All problems are collected and reported together.
//!
//! Rules that scoring doesn't support are refused here. No rule is silently ignored.

mod header;
mod ladders;
mod measures;
mod nodes;
mod respondents;
mod scales;

use std::{collections::BTreeSet, fmt};

use muster_base::exact::Exact;

use super::{
    Condition, ExtraKeys, InputFilter, LocalizedText, Node, Pack,
    flat::FlatFramework,
    problem::{PackProblems, ValuePath},
};

const MAX_NODES: usize = 20_000;
/// Maximum depth of the tree of nodes.
pub const MAX_TREE_DEPTH: usize = 24;
const MAX_CONDITIONS: usize = 2000;
/// Maximum nesting of `any_of`.
const MAX_ANY_OF: usize = 8;
/// Maximum length of a text in bytes.
pub const MAX_TEXT_BYTES: usize = 20_000;
const MAX_DENOMINATOR: u32 = 1000;
const MAX_DECIMAL_PLACES: u32 = 9;
/// Maximum size of a number's numerator and denominator.
const MAX_BITS: u64 = 64;

/// Highest number that a level may have.
pub const MAX_LEVEL_NUMBER: usize = 1000;

/// Keys of a pack. Unknown keys are compared with these to find misspelled ones.
const PACK_KEYS: [&str; 25] = [
    "muster_pack",
    "id",
    "version",
    "title",
    "purpose",
    "publisher",
    "licence",
    "copyright",
    "source",
    "confidential",
    "languages",
    "nodes",
    "scales",
    "respondents",
    "measures",
    "ladders",
    "headline",
    "featured",
    "priorities",
    "barriers",
    "statement_of_applicability",
    "cadence",
    "benchmarks",
    "mappings",
    "baselines",
];
/// Keys of a node.
const NODE_KEYS: [&str; 23] = [
    "id",
    "kind",
    "ref",
    "title",
    "text",
    "guidance",
    "assessable",
    "essential",
    "scale",
    "answer",
    "anchors",
    "weight",
    "level",
    "tags",
    "points",
    "points_partial",
    "evidence",
    "na_needs",
    "met_needs",
    "status",
    "recommendation",
    "depends_on",
    "children",
];
/// Keys of a scale.
const SCALE_KEYS: [&str; 6] = ["options", "numbers", "range", "na_option", "blank_option", "na"];

/// Checks a pack and adds its problems to `problems`.
pub(super) fn check_pack(pack: &Pack, problems: &mut PackProblems<'_>) {
    if !check_size(pack, problems) {
        return;
    }
    let flat = FlatFramework::new(pack);
    let tags = flat.nodes.iter().flat_map(|it| &it.node.tags).map(String::as_str).collect();
    let mut check = PackChecker { flat: &flat, tags, problems };
    check.check_header();
    check.check_nodes();
    check.check_scales();
    check.check_respondents();
    check.check_measures();
    check.check_ladders();
}

/// Checks the size of the tree and of the ladders. Returns `false` if the pack is too large for
/// further checks.
fn check_size(pack: &Pack, problems: &mut PackProblems<'_>) -> bool {
    let mut count = 0;
    let mut level: Vec<&Node> = pack.nodes.iter().collect();
    let mut depth = 0;
    while !level.is_empty() {
        count += level.len();
        depth += 1;
        if count > MAX_NODES || depth > MAX_TREE_DEPTH {
            let hint = "20,000 nodes and 24 levels are the limit; split the framework";
            problems.add_problem(
                &ValuePath::default().with_key("nodes"),
                "the tree is too large",
                hint,
            );
            return false;
        }
        level = level.into_iter().flat_map(|it| &it.children).collect();
    }
    let rungs = pack.ladders.iter().flat_map(|it| &it.rungs);
    if rungs.map(|it| count_conditions(&it.require, 0)).sum::<usize>() > MAX_CONDITIONS {
        let hint = "2,000 conditions, eight levels of “any_of” deep, are the limit";
        problems.add_problem(
            &ValuePath::default().with_key("ladders"),
            "there are too many conditions",
            hint,
        );
        return false;
    }
    true
}

/// Counts conditions including nested ones. Returns more than the limit if they are nested too
/// deeply.
fn count_conditions(list: &[Condition], depth: usize) -> usize {
    if depth > MAX_ANY_OF {
        return MAX_CONDITIONS + 1;
    }
    let inner = list.iter().map(|it| {
        if let Condition::AnyOf(inner) = it { count_conditions(inner, depth + 1) } else { 0 }
    });
    list.len() + inner.sum::<usize>()
}

/// Pack to check, with the problems found so far. The modules below add checks for one part of a
/// pack each.
struct PackChecker<'a, 'p, 't> {
    flat: &'a FlatFramework<'a>,
    /// Tags of all nodes.
    tags: BTreeSet<&'a str>,
    problems: &'p mut PackProblems<'t>,
}

impl<'a> PackChecker<'a, '_, '_> {
    fn pack(&self) -> &'a Pack {
        self.flat.pack
    }

    fn add_problem(&mut self, path: &ValuePath, what: impl Into<String>, hint: impl Into<String>) {
        self.problems.add_problem(path, what, hint);
    }

    /// Checks the languages and the length of a text.
    fn check_text(&mut self, path: &ValuePath, text: &LocalizedText) {
        for (language, translation) in text {
            let text_path = path.with_key(language);
            if !self.pack().languages.contains(language) {
                let what = format!("the language “{}” is not declared", shorten(language));
                self.add_problem(
                    &text_path,
                    what,
                    "add it to “languages” at the top, or write the text in one of those",
                );
            }
            if translation.trim().is_empty() {
                self.add_problem(&text_path, "the text is empty", "write it, or leave the key out");
            }
            if translation.len() > MAX_TEXT_BYTES {
                self.add_problem(&text_path, "the text is longer than 20,000 bytes", "shorten it");
            }
        }
    }

    /// Checks a text that must not be missing.
    fn check_required_text(&mut self, path: &ValuePath, text: &LocalizedText) {
        if text.is_empty() {
            self.add_problem(path, "the text is missing", "write it as {en: …}");
        }
        self.check_text(path, text);
    }

    /// Checks that a number is simple enough for exact calculations.
    fn check_number(&mut self, path: &ValuePath, number: &Exact) {
        if !number.is_simple(MAX_DECIMAL_PLACES, MAX_DENOMINATOR, MAX_BITS) {
            let hint = "use at most nine digits after the point, or a fraction over at most 1000";
            self.add_problem(
                path,
                format!("{} is finer or larger than needed", shorten(&number.to_string())),
                hint,
            );
        }
    }

    fn check_range(&mut self, path: &ValuePath, number: &Exact, low: i64, high: i64) {
        self.check_number(path, number);
        if *number < Exact::whole(low) || *number > Exact::whole(high) {
            let what = format!("{} is outside its range", shorten(&number.to_string()));
            self.add_problem(path, what, format!("use a number from {low} to {high}"));
        }
    }

    fn check_not_negative(&mut self, path: &ValuePath, number: &Exact) {
        self.check_number(path, number);
        if number.is_negative() {
            self.add_problem(
                path,
                "a number below nought makes no sense here",
                "use nought or more",
            );
        }
    }

    fn check_count(&mut self, path: &ValuePath, count: usize, limit: usize) {
        if count > limit {
            self.add_problem(
                path,
                format!("there are {count} entries here"),
                format!("{limit} are the limit"),
            );
        }
    }

    /// Checks that the nodes and tags of a filter exist.
    fn check_filter(&mut self, path: &ValuePath, filter: &InputFilter) {
        let path = path.with_key("where");
        for (index, id) in filter.ids.iter().enumerate() {
            if self.flat.node_index(id).is_none() {
                self.report_unknown(&path.with_key("ids").with_index(index), "node", id);
            }
        }
        for (key, tag) in [("tag", &filter.tag), ("not_tag", &filter.not_tag)] {
            let Some(tag) = tag else { continue };
            self.check_tag(&path.with_key(key), tag);
        }
    }

    fn check_tag(&mut self, path: &ValuePath, tag: &str) {
        if !self.tags.contains(tag) {
            self.report_unknown(path, "tag on any node", tag);
        }
    }

    fn report_unknown(&mut self, path: &ValuePath, kind: &str, name: impl fmt::Display) {
        let what = format!("there is no {kind} “{}”", shorten(&name.to_string()));
        self.add_problem(path, what, "check the spelling, or add it");
    }

    /// Checks that ids are unique within the list at `path`.
    fn check_unique<'n>(
        &mut self,
        path: &ValuePath,
        names: impl Iterator<Item = (usize, &'n str)>,
    ) {
        let mut seen = BTreeSet::new();
        for (index, name) in names {
            if !seen.insert(name) {
                let what = format!("the id “{}” is taken already", shorten(name));
                self.add_problem(
                    &path.with_index(index).with_key("id"),
                    what,
                    "give each its own id",
                );
            }
        }
    }

    /// Refuses misspelled keys of the format. Other unknown keys are kept: they hold data of the
    /// source that the pack was imported from.
    fn check_extra_keys(&mut self, path: &ValuePath, extra: &ExtraKeys, known: &[&str]) {
        for key in extra.keys() {
            if let Some(meant) = known.iter().find(|it| is_misspelled(key, it)) {
                let what = format!("the key “{}” is not known here", shorten(key));
                self.add_problem(
                    &path.with_key(key),
                    what,
                    format!("write “{meant}”, or rename it if it is the source's own"),
                );
            }
        }
    }

    fn check_place(&mut self, path: &ValuePath, place: &super::RulePlace) {
        if self.flat.nodes_of(place).is_empty() {
            let place = String::from(place.clone());
            let what = format!("no live node is of the kind “{}”", shorten(&place));
            self.add_problem(path, what, "use root, * or a kind that nodes have");
        }
    }
}

/// Returns whether `key` is a misspelled `known`: with other case or separators, or with one letter
/// wrong, missing, added or swapped.
fn is_misspelled(key: &str, known: &str) -> bool {
    let key: Vec<char> = key.to_lowercase().replace(['-', ' '], "_").chars().collect();
    let known: Vec<char> = known.chars().collect();
    if key == known {
        return true;
    }
    let (longer, shorter) = if key.len() > known.len() { (&key, &known) } else { (&known, &key) };
    let is_plural = longer.strip_suffix(&['s']) == Some(shorter.as_slice());
    if known.len() < 5 || longer.len() > shorter.len() + 1 || is_plural {
        return false;
    }
    // Removes the common prefix of both words.
    let prefix_len = longer.iter().zip(shorter).take_while(|(one, other)| one == other).count();
    let longer = longer.get(prefix_len..).unwrap_or_default();
    let shorter = shorter.get(prefix_len..).unwrap_or_default();
    let has_one_wrong_letter = longer.len() == shorter.len() && longer.get(1..) == shorter.get(1..);
    let has_one_letter_more = longer.get(1..) == Some(shorter);
    let has_swapped_letters = match (longer, shorter) {
        ([first, second, rest @ ..], [other_first, other_second, other_rest @ ..]) => {
            (first, second) == (other_second, other_first) && rest == other_rest
        }
        _ => false,
    };
    has_one_wrong_letter || has_one_letter_more || has_swapped_letters
}

fn shorten(text: &str) -> String {
    text.chars().take(60).collect()
}

#[cfg(test)]
mod tests {
    use super::is_misspelled;

    #[test]
    fn misspelled_keys_are_distinguished_from_keys_of_the_source() {
        for (key, known) in [
            ("wieght", "weight"),
            ("weigh", "weight"),
            ("weightt", "weight"),
            ("Weight", "weight"),
            ("na-needs", "na_needs"),
            ("assesable", "assessable"),
            ("chidlren", "children"),
            ("lavel", "level"),
        ] {
            assert!(is_misspelled(key, known), "{key}");
        }
        for (key, known) in [
            ("answers", "answer"),
            ("label", "level"),
            ("texts", "text"),
            ("rid", "id"),
            ("way", "weight"),
            ("", "level"),
        ] {
            assert!(!is_misspelled(key, known), "{key}");
        }
    }
}
