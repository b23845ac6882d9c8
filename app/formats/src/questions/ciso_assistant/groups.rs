//! Conversion of the implementation groups of a CISO Assistant library, named subsets of its
//! requirements, to baselines.
//!
//! Libraries don't say whether a group includes the groups before it. The import decides by the
//! requirements of the groups and notes the reason, unless the user has chosen a [`GroupMode`].

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::Name;
use muster_scoring::framework::{Baseline, LocalizedText, parse::tree::LocatedValue};

use super::scores::shorten_name;
use crate::questions::{
    GroupMode,
    build::{PackBuilder, language_tag},
    tree::UnattachedNode,
};

/// Returns a baseline for each group that has nodes.
pub(super) fn group_baselines(
    builder: &mut PackBuilder,
    framework: &LocatedValue,
    unattached_nodes: &[UnattachedNode],
    mode: GroupMode,
) -> BTreeMap<Name, Baseline> {
    let definitions = framework.list_at("implementation_groups_definition");
    // Positions of the requirements in each group. A group has none if all its nodes are sections,
    // which can't be assessed.
    let mut requirements_by_group: BTreeMap<&str, BTreeSet<usize>> = BTreeMap::new();
    for (position, unattached) in unattached_nodes.iter().enumerate() {
        for tag in &unattached.node.tags {
            let positions = requirements_by_group.entry(tag).or_default();
            if unattached.node.assessable {
                positions.insert(position);
            }
        }
    }
    builder.counts.groups = definitions.len();
    let names: Vec<&str> = definitions.iter().map(|it| it.text_at("ref_id")).collect();
    for name in &names {
        let count = framework
            .list_at("requirement_nodes")
            .iter()
            .filter(|it| it.is_true("assessable"))
            .filter(|it| it.text_list("implementation_groups").contains(name))
            .count();
        builder.count_many(&format!("group {}", shorten_name(name)), count);
    }
    let is_cumulative = match mode {
        GroupMode::Cumulative => true,
        GroupMode::AsWritten => false,
        GroupMode::Detect => are_groups_cumulative(builder, &names, &requirements_by_group),
    };
    let mut out = BTreeMap::new();
    let mut tags_so_far = Vec::new();
    for (group, name) in definitions.iter().zip(&names) {
        if !requirements_by_group.contains_key(name) {
            builder.notes.add_note(name, "the group has no requirement and is left out");
            continue;
        }
        let mut title = LocalizedText::new();
        let language = builder.pack.languages.first().cloned().and_then(|it| language_tag(&it));
        builder.add_text(&mut title, language.as_deref().unwrap_or("en"), group.text_at("name"));
        tags_so_far.push((*name).to_owned());
        let tags = if is_cumulative { tags_so_far.clone() } else { vec![(*name).to_owned()] };
        out.insert(Name::nearest(name), Baseline { title, tags });
    }
    out
}

/// Decides whether each group has to be extended by the groups before it, and notes the reason.
///
/// That is so for numbered groups without common requirements, such as `L1` and `L2`, where `L2`
/// lists only its additions. A group that already lists the requirements of the one before it needs
/// no extension.
fn are_groups_cumulative(
    builder: &mut PackBuilder,
    names: &[&str],
    requirements_by_group: &BTreeMap<&str, BTreeSet<usize>>,
) -> bool {
    let groups: Vec<&BTreeSet<usize>> =
        names.iter().filter_map(|it| requirements_by_group.get(it)).collect();
    if groups.len() < 2 {
        return false;
    }
    // Each group with the next one.
    let pairs = || groups.iter().zip(groups.iter().skip(1));
    let are_nested = pairs().all(|(group, next)| group.is_subset(next))
        && !groups.iter().any(|it| it.is_empty());
    let are_disjoint = pairs().all(|(group, next)| group.is_disjoint(next));
    let numbers: Vec<u32> = names.iter().filter_map(|it| number_at_end(it)).collect();
    let are_numbered =
        numbers.len() == names.len() && numbers.is_sorted_by(|number, next| number < next);
    let (is_cumulative, reason) = if are_nested {
        (false, "each group is written out with all groups before it: taken as written")
    } else if are_disjoint && are_numbered {
        (
            true,
            "each requirement names its lowest group only, and the groups are numbered: a group holds those before \
             it too",
        )
    } else {
        (false, "the groups overlap or are no steps: each is taken as written")
    };
    builder.notes.add_note("implementation_groups", reason);
    is_cumulative
}

fn number_at_end(name: &str) -> Option<u32> {
    let prefix = name.trim_end_matches(|it: char| it.is_ascii_digit());
    name.strip_prefix(prefix)?.parse().ok()
}
