//! Changes that an OSCAL profile makes to controls: it adds or removes parts, parameters, properties and links.

use std::collections::BTreeMap;

use muster_model::framework::parse::tree::{LocatedValue, TableEntry, ValueData};

use crate::build::ImportNotes;

/// Maximum number of items examined in total, which bounds the time for many changes to large controls.
const MAX_STEPS: usize = 2_000_000;
/// Lists of a control that can be changed: the name of an item in a removal's `by-item-name`, and the key of the list.
const LISTS: [(&str, &str); 4] =
    [("param", "params"), ("prop", "props"), ("link", "links"), ("part", "parts")];

/// Applies the changes of a profile to a catalog, and notes those that failed. Returns the ids of the controls that the
/// profile changes but the catalog doesn't have.
pub(super) fn alter_catalog<'a>(
    catalog: &mut LocatedValue,
    alters: &'a [LocatedValue],
    notes: &mut ImportNotes,
) -> Vec<&'a str> {
    if alters.is_empty() {
        return Vec::new();
    }
    let mut by_control: BTreeMap<&str, Vec<&LocatedValue>> = BTreeMap::new();
    for alter in alters {
        by_control.entry(alter.text_at("control-id")).or_default().push(alter);
    }
    let mut editor = CatalogEditor {
        by_control,
        steps_left: MAX_STEPS,
        change_count: 0,
        failed_changes: Vec::new(),
    };
    editor.visit_controls(catalog);
    let CatalogEditor { by_control, steps_left, change_count, failed_changes } = editor;
    if change_count > 0 {
        notes.add_note(
            "modify.alters",
            format!("{change_count} changes to controls made as the profile says"),
        );
    }
    if steps_left == 0 {
        notes.add_note("modify.alters", "there are too many changes; the last ones are left out");
    }
    for (control, what) in failed_changes {
        notes.add_note(&control, what);
    }
    if steps_left == 0 { Vec::new() } else { by_control.into_keys().collect() }
}

struct CatalogEditor<'a> {
    /// Pending changes by the id of their control. An entry is removed when its control is visited.
    by_control: BTreeMap<&'a str, Vec<&'a LocatedValue>>,
    steps_left: usize,
    change_count: usize,
    /// Id of the control, and what went wrong.
    failed_changes: Vec<(String, String)>,
}

impl CatalogEditor<'_> {
    fn visit_controls(&mut self, value: &mut LocatedValue) {
        let id = value.text_at("id").to_owned();
        if let Some(alters) = self.by_control.remove(id.as_str()).filter(|_| !id.is_empty()) {
            for alter in alters {
                // OSCAL removes items before it adds others.
                alter.list_at("removes").iter().for_each(|it| self.remove_items(value, it));
                alter.list_at("adds").iter().for_each(|it| self.add_items(value, it));
                if self.steps_left == 0 {
                    return;
                }
            }
        }
        for key in ["groups", "controls"] {
            value.list_mut(key).into_iter().flatten().for_each(|it| self.visit_controls(it));
        }
    }

    fn remove_items(&mut self, control: &mut LocatedValue, change: &LocatedValue) {
        let previous_count = self.change_count;
        self.remove_matching(control, change);
        if self.change_count == previous_count && self.steps_left > 0 {
            let what =
                format!("nothing is there that the profile removes ({})", describe_change(change));
            self.failed_changes.push((control.text_at("id").to_owned(), what));
        }
    }

    fn remove_matching(&mut self, value: &mut LocatedValue, change: &LocatedValue) {
        for (item_name, key) in LISTS {
            let Some(items) = value.list_mut(key) else { continue };
            let previous_count = items.len();
            self.steps_left = self.steps_left.saturating_sub(previous_count);
            if self.steps_left == 0 {
                return;
            }
            items.retain(|it| !matches_removal(it, item_name, change));
            self.change_count += previous_count - items.len();
            if key == "parts" {
                for part in items {
                    self.remove_matching(part, change);
                }
            }
        }
    }

    fn add_items(&mut self, control: &mut LocatedValue, change: &LocatedValue) {
        let (id, target) = (control.text_at("id").to_owned(), change.text_at("by-id"));
        let was_added = if target.is_empty() || target == id {
            insert_into(control, change);
            true
        } else {
            self.insert_at(control, change, target)
        };
        if was_added {
            self.change_count += 1;
        } else {
            let what = format!("“{target}” is not there, so nothing was added to it");
            self.failed_changes.push((id, what));
        }
    }

    /// Adds items at the part or parameter called `target`. Returns whether it was found in `value`.
    fn insert_at(&mut self, value: &mut LocatedValue, change: &LocatedValue, target: &str) -> bool {
        for key in ["parts", "params"] {
            let Some(items) = value.list_mut(key) else { continue };
            self.steps_left = self.steps_left.saturating_sub(items.len());
            if self.steps_left == 0 {
                return false;
            }
            let found = items.iter().position(|it| it.text_at("id") == target);
            if let Some(position) = found {
                let new_position = match change.text_at("position") {
                    "before" => Some(position),
                    "after" => Some(position + 1),
                    _ => None,
                };
                if let Some(index) = new_position {
                    drop(items.splice(index..index, change.list_at(key).iter().cloned()));
                } else if let Some(item) = items.get_mut(position) {
                    insert_into(item, change);
                }
                return true;
            }
            for item in items {
                if self.insert_at(item, change, target) {
                    return true;
                }
            }
        }
        false
    }
}

/// Adds the title and items of a change to a control, part or parameter.
fn insert_into(table: &mut LocatedValue, change: &LocatedValue) {
    let is_at_start = change.text_at("position") == "starting";
    if let (Some(title), ValueData::Table(entries)) = (change.get("title"), &mut table.data) {
        entries.retain(|it| it.key != "title");
        entries.push(TableEntry {
            key: "title".to_owned(),
            line: title.line,
            value: title.clone(),
        });
    }
    for (_, key) in LISTS {
        let new = change.list_at(key);
        if new.is_empty() {
            continue;
        }
        match table.list_mut(key) {
            Some(items) if is_at_start => drop(items.splice(0..0, new.iter().cloned())),
            Some(items) => items.extend(new.iter().cloned()),
            None => {
                if let ValueData::Table(entries) = &mut table.data {
                    let value =
                        LocatedValue { line: change.line, data: ValueData::List(new.to_vec()) };
                    entries.push(TableEntry { key: key.to_owned(), line: change.line, value });
                }
            }
        }
    }
}

/// Returns whether a removal applies to an item: the removal must name at least one field, and the item must match all
/// named fields.
fn matches_removal(item: &LocatedValue, item_name: &str, change: &LocatedValue) -> bool {
    let keys = [("by-name", "name"), ("by-class", "class"), ("by-id", "id"), ("by-ns", "ns")];
    let mut named = keys.iter().filter(|(by, _)| change.get(by).is_some()).peekable();
    let fits_item_name = change.get("by-item-name").map(|it| it.text_value() == Some(item_name));
    let names_any = named.peek().is_some() || fits_item_name.is_some();
    names_any
        && fits_item_name != Some(false)
        && named.all(|(by, key)| change.text_at(by) == item.text_at(key))
}

fn describe_change(change: &LocatedValue) -> String {
    let entries = change.entries().into_iter().flatten();
    let fields = entries.filter_map(|it| Some(format!("{} {}", it.key, it.value.text_value()?)));
    fields.collect::<Vec<_>>().join(", ")
}
