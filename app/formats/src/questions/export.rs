//! Export of a framework as a pack in YAML or JSON.
//!
//! **Invariant:** importing an exported file gives the same framework, including unknown keys.

use std::collections::BTreeMap;

use muster_base::encoding::to_json_value;
use muster_scoring::framework::Framework;
use serde_json::Value;

/// Writes a framework as a pack in JSON, with one value a line.
pub fn export_json(framework: &Framework) -> Vec<u8> {
    let value = to_json_value(framework.pack());
    format!("{value:#}\n").into_bytes()
}

/// Writes a framework as a pack in YAML.
pub fn export_yaml(framework: &Framework) -> Vec<u8> {
    let value = to_json_value(framework.pack());
    let mut out = String::new();
    if let Value::Object(entries) = &value {
        let first = ["muster_pack", "id", "version", "title"];
        let first_entries = first.iter().filter_map(|it| Some((*it, entries.get(*it)?)));
        let entries = entries.iter().map(|(key, value)| (key.as_str(), value));
        for (key, value) in first_entries.chain(entries.filter(|(key, _)| !first.contains(key))) {
            write_entry(&mut out, 0, key, value);
        }
    }
    out.into_bytes()
}

fn write_entry(out: &mut String, depth: usize, key: &str, value: &Value) {
    out.push_str(&"  ".repeat(depth));
    out.push_str(&quote_text(key));
    out.push(':');
    write_block(out, depth, value);
}

/// Writes a value after a key or a dash.
fn write_block(out: &mut String, depth: usize, value: &Value) {
    match value {
        Value::Array(items) if !items.is_empty() => {
            out.push('\n');
            for item in items {
                out.push_str(&"  ".repeat(depth + 1));
                out.push('-');
                write_list_item(out, depth + 1, item);
            }
        }
        Value::Object(entries) if !entries.is_empty() => {
            out.push('\n');
            for (key, value) in entries {
                write_entry(out, depth + 1, key, value);
            }
        }
        Value::String(text) => {
            out.push(' ');
            out.push_str(&quote_text(text));
            out.push('\n');
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_) => {
            out.push(' ');
            out.push_str(&value.to_string());
            out.push('\n');
        }
    }
}

/// Writes an item of a list. A table begins on the line of the dash.
fn write_list_item(out: &mut String, depth: usize, item: &Value) {
    let Value::Object(entries) = item else { return write_block(out, depth, item) };
    if entries.is_empty() {
        return write_block(out, depth, item);
    }
    // The id comes first, so that readers find it.
    let sorted: BTreeMap<(bool, &str), &Value> =
        entries.iter().map(|(key, value)| ((key != "id", key.as_str()), value)).collect();
    for (index, ((_, key), value)) in sorted.into_iter().enumerate() {
        out.push_str(&if index == 0 { " ".to_owned() } else { "  ".repeat(depth + 1) });
        out.push_str(&quote_text(key));
        out.push(':');
        write_block(out, depth + 1, value);
    }
}

/// Returns a text without quotes if it can't be mistaken for another value, or else in quotes.
fn quote_text(text: &str) -> String {
    let is_plain = text.starts_with(|it: char| it.is_ascii_alphabetic())
        && text.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-.".contains(&it))
        && !["true", "false", "null", "yes", "no", "on", "off", "y", "n"]
            .contains(&text.to_ascii_lowercase().as_str());
    if is_plain { text.to_owned() } else { yaml_string(text) }
}

/// Quotes a text for YAML. JSON quotes are valid YAML except for a few characters that must be
/// escaped.
fn yaml_string(text: &str) -> String {
    let json = Value::String(text.to_owned()).to_string();
    let mut out = String::with_capacity(json.len());
    for char in json.chars() {
        let is_allowed = !matches!(
            char,
            '\u{7f}'..='\u{9f}' | '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}'
        );
        if is_allowed {
            out.push(char);
        } else {
            out.push_str(&["\\u", &format!("{:04x}", u32::from(char))].concat());
        }
    }
    out
}
