//! Reduction of OSCAL catalogs to the controls that a profile chooses, and merging of the results into one catalog.
//!
//! A *source* is a catalog or profile that the profile imports.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use muster_model::framework::parse::tree::{LocatedValue, TableEntry, ValueData};

use super::selection::{controls_chosen_by, known_controls};
use crate::build::{ImportNotes, count_text, slug};

/// Returns a catalog with the chosen controls, and with the groups and controls above them.
pub(super) fn keep_chosen(catalog: &LocatedValue, chosen: &BTreeSet<String>) -> LocatedValue {
    let mut out = empty_table(catalog.line);
    if let Some(params) = catalog.get("params") {
        set_value(&mut out, "params", params.clone());
    }
    put_list(&mut out, "groups", chosen_groups(catalog, chosen));
    put_list(&mut out, "controls", chosen_controls(catalog, chosen));
    out
}

fn chosen_groups(value: &LocatedValue, chosen: &BTreeSet<String>) -> Vec<LocatedValue> {
    let groups = value.list_at("groups").iter().filter_map(|group| {
        let (inner, controls) = (chosen_groups(group, chosen), chosen_controls(group, chosen));
        if inner.is_empty() && controls.is_empty() {
            return None;
        }
        let mut group = without_children(group);
        put_list(&mut group, "groups", inner);
        put_list(&mut group, "controls", controls);
        Some(group)
    });
    groups.collect()
}

fn chosen_controls(value: &LocatedValue, chosen: &BTreeSet<String>) -> Vec<LocatedValue> {
    let controls = value.list_at("controls").iter().filter_map(|control| {
        let inner = chosen_controls(control, chosen);
        if inner.is_empty() && !chosen.contains(control.text_at("id")) {
            return None;
        }
        let mut control = without_children(control);
        put_list(&mut control, "controls", inner);
        Some(control)
    });
    controls.collect()
}

/// The controls of several sources in one catalog.
pub(super) struct MergedCatalog {
    catalog: LocatedValue,
    /// Whether two controls with the same id and different titles are both kept.
    keeps_both: bool,
    /// Titles of the controls by id.
    titles: BTreeMap<String, String>,
}

impl MergedCatalog {
    /// Creates an empty catalog. The profile says how to combine controls with the same id.
    pub(super) fn new(profile: &LocatedValue) -> Self {
        let combine = profile.get("merge").and_then(|it| it.get("combine"));
        let method = combine.map_or("", |it| it.text_at("method"));
        let keeps_both = !["use-first", "merge"].contains(&method);
        Self { catalog: empty_table(0), keeps_both, titles: BTreeMap::new() }
    }

    /// Adds a source with the `chosen` controls, and returns their ids. A control whose id is already used for another
    /// title may get a new id, which begins with the `title` of the source.
    pub(super) fn add_source(
        &mut self,
        mut source: LocatedValue,
        chosen: BTreeSet<String>,
        title: &str,
        notes: &mut ImportNotes,
    ) -> BTreeSet<String> {
        let titles = control_titles(&source);
        // Controls with the same id as an earlier one, but another title.
        let conflicts: Vec<String> = titles
            .iter()
            .filter(|(id, title)| self.titles.get(*id).is_some_and(|it| it != *title))
            .map(|(id, _)| id.clone())
            .collect();
        let mut renamed = BTreeMap::new();
        for id in conflicts {
            if !self.keeps_both {
                notes.add_note(
                    &id,
                    "several sources have a control of this id; the first one is taken",
                );
                continue;
            }
            let mut new_id = format!("{}:{id}", slug(title));
            while self.titles.contains_key(&new_id) || titles.contains_key(&new_id) {
                new_id.push('+');
            }
            notes.add_note(&id, format!("another source has it too, with another title: {new_id}"));
            renamed.insert(id, new_id);
        }
        if !renamed.is_empty() {
            rename_controls(&mut source, &renamed);
        }
        let mut params = take_list(&mut self.catalog, "params");
        params.extend(take_list(&mut source, "params"));
        put_list(&mut self.catalog, "params", params);
        let mut known_ids: BTreeSet<String> = self.titles.keys().cloned().collect();
        add_groups(&mut self.catalog, &mut source, &mut known_ids);
        for (id, title) in titles {
            let id = renamed.get(&id).cloned().unwrap_or(id);
            self.titles.entry(id).or_insert(title);
        }
        chosen.into_iter().map(|it| renamed.get(&it).cloned().unwrap_or(it)).collect()
    }

    pub(super) fn finish(self) -> LocatedValue {
        self.catalog
    }
}

/// Returns the titles of all controls by id.
fn control_titles(catalog: &LocatedValue) -> BTreeMap<String, String> {
    fn walk(value: &LocatedValue, out: &mut BTreeMap<String, String>) {
        value.list_at("groups").iter().for_each(|it| walk(it, out));
        for control in value.list_at("controls") {
            out.insert(control.text_at("id").to_owned(), control.text_at("title").to_owned());
            walk(control, out);
        }
    }
    let mut out = BTreeMap::new();
    walk(catalog, &mut out);
    out
}

fn rename_controls(value: &mut LocatedValue, new_ids: &BTreeMap<String, String>) {
    for key in ["groups", "controls"] {
        for item in value.list_mut(key).into_iter().flatten() {
            if key == "controls"
                && let Some(new_id) = new_ids.get(item.text_at("id"))
            {
                let line = item.line;
                set_value(item, "id", LocatedValue { line, data: ValueData::Text(new_id.clone()) });
            }
            rename_controls(item, new_ids);
        }
    }
}

/// Moves the groups and controls of the catalog or group `from` into `to`. Groups that both have are merged.
fn add_groups(to: &mut LocatedValue, from: &mut LocatedValue, known_ids: &mut BTreeSet<String>) {
    let key = |it: &LocatedValue| (it.text_at("id").to_owned(), it.text_at("title").to_owned());
    let mut groups = take_list(to, "groups");
    let mut positions: BTreeMap<_, usize> =
        groups.iter().enumerate().map(|(index, it)| (key(it), index)).collect();
    for mut group in take_list(from, "groups") {
        let mut inner = empty_table(group.line);
        for name in ["groups", "controls"] {
            put_list(&mut inner, name, take_list(&mut group, name));
        }
        let position = *positions.entry(key(&group)).or_insert(groups.len());
        if position == groups.len() {
            groups.push(group);
        }
        if let Some(group) = groups.get_mut(position) {
            add_groups(group, &mut inner, known_ids);
        }
    }
    put_list(to, "groups", groups);
    add_controls(to, take_list(from, "controls"), known_ids);
}

/// Adds controls to a table. `known_ids` are the controls anywhere in the catalog.
fn add_controls(to: &mut LocatedValue, from: Vec<LocatedValue>, known_ids: &mut BTreeSet<String>) {
    if from.is_empty() {
        return;
    }
    let mut controls = take_list(to, "controls");
    let mut positions: BTreeMap<String, usize> = controls
        .iter()
        .enumerate()
        .map(|(index, it)| (it.text_at("id").to_owned(), index))
        .collect();
    let mut to_visit = VecDeque::from(from);
    while let Some(mut control) = to_visit.pop_front() {
        let inner = take_list(&mut control, "controls");
        let id = control.text_at("id").to_owned();
        if !positions.contains_key(&id) && !known_ids.insert(id.clone()) {
            // The control is in another group already. New controls below it are added here.
            to_visit.extend(inner);
            continue;
        }
        let position = *positions.entry(id).or_insert(controls.len());
        if position == controls.len() {
            controls.push(control);
        }
        if let Some(control) = controls.get_mut(position) {
            add_controls(control, inner, known_ids);
        }
    }
    put_list(to, "controls", controls);
}

/// Moves the chosen controls into the groups that a profile defines itself.
pub(super) fn regroup_controls(
    custom: &LocatedValue,
    mut catalog: LocatedValue,
    chosen: &BTreeSet<String>,
    notes: &mut ImportNotes,
) -> LocatedValue {
    let params = take_list(&mut catalog, "params");
    let mut controls = Vec::new();
    collect_chosen(&mut catalog, chosen, &mut controls);
    let mut ungrouped = empty_table(catalog.line);
    put_list(&mut ungrouped, "controls", controls);
    let mut out = empty_table(custom.line);
    put_list(&mut out, "params", params);
    fill_group(&mut out, custom, &mut ungrouped, notes);
    let rest = take_list(&mut ungrouped, "controls");
    if !rest.is_empty() {
        let what = count_text(rest.len(), "control stands", "controls stand")
            + " at the end: the profile's own groups have no place for them";
        notes.add_note("merge", what);
        let mut controls = take_list(&mut out, "controls");
        controls.extend(rest);
        put_list(&mut out, "controls", controls);
    }
    out
}

/// Moves chosen controls out of their groups, each with the controls below it.
fn collect_chosen(
    value: &mut LocatedValue,
    chosen: &BTreeSet<String>,
    out: &mut Vec<LocatedValue>,
) {
    for mut group in take_list(value, "groups") {
        collect_chosen(&mut group, chosen, out);
    }
    for mut control in take_list(value, "controls") {
        if chosen.contains(control.text_at("id")) {
            out.push(control);
        } else {
            collect_chosen(&mut control, chosen, out);
        }
    }
}

/// Fills a group as the profile defines it, with controls from `ungrouped`.
fn fill_group(
    to: &mut LocatedValue,
    definition: &LocatedValue,
    ungrouped: &mut LocatedValue,
    notes: &mut ImportNotes,
) {
    let inserts: Vec<&LocatedValue> = definition.list_at("insert-controls").iter().collect();
    if !inserts.is_empty() {
        let known = known_controls(ungrouped, None);
        let wanted = controls_chosen_by(&inserts, &known, notes);
        let (in_group, rest): (Vec<_>, Vec<_>) = take_list(ungrouped, "controls")
            .into_iter()
            .partition(|it| wanted.contains(it.text_at("id")));
        put_list(ungrouped, "controls", rest);
        put_list(to, "controls", in_group);
    }
    let mut groups = Vec::new();
    for group in definition.list_at("groups") {
        let mut filled = without_children(group);
        fill_group(&mut filled, group, ungrouped, notes);
        groups.push(filled);
    }
    put_list(to, "groups", groups);
}

fn empty_table(line: u32) -> LocatedValue {
    LocatedValue { line, data: ValueData::Table(Vec::new()) }
}

/// Returns a group or control without the groups and controls inside it.
fn without_children(value: &LocatedValue) -> LocatedValue {
    let entries = value.entries().unwrap_or_default().iter();
    let entries =
        entries.filter(|it| !["groups", "controls", "insert-controls"].contains(&it.key.as_str()));
    LocatedValue { line: value.line, data: ValueData::Table(entries.cloned().collect()) }
}

/// Sets the value of a key.
fn set_value(table: &mut LocatedValue, key: &str, value: LocatedValue) {
    let ValueData::Table(entries) = &mut table.data else { return };
    match entries.iter_mut().find(|it| it.key == key) {
        Some(entry) => entry.value = value,
        None => entries.push(TableEntry { key: key.to_owned(), line: value.line, value }),
    }
}

/// Sets the list at a key. An empty list isn't added.
fn put_list(value: &mut LocatedValue, key: &str, items: Vec<LocatedValue>) {
    let line = value.line;
    if !items.is_empty() || value.get(key).is_some() {
        set_value(value, key, LocatedValue { line, data: ValueData::List(items) });
    }
}

/// Removes the items of the list at a key, and returns them.
fn take_list(table: &mut LocatedValue, key: &str) -> Vec<LocatedValue> {
    table.list_mut(key).map(std::mem::take).unwrap_or_default()
}
