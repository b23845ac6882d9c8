//! The parts of an OSCAL control as plain text, with parameters replaced by their values.

use std::collections::BTreeMap;

use muster_scoring::framework::parse::tree::LocatedValue;

use super::markup::strip_markdown;

/// Maximum nesting depth of parts.
const MAX_DEPTH: usize = 12;
/// Maximum nesting depth of parameters in the choices of other parameters.
const MAX_PARAMETER_DEPTH: usize = 3;
/// Size in bytes after which nothing more is appended to a text. It is later truncated to the lower
/// limit of packs.
const MAX_TEXT: usize = 40_000;

/// Parameters by id.
#[derive(Debug, Default)]
pub(super) struct OscalParameters<'a> {
    defined: BTreeMap<&'a str, &'a LocatedValue>,
    count: usize,
}

impl<'a> OscalParameters<'a> {
    pub(super) fn define_parameter(&mut self, param: &'a LocatedValue) {
        self.count += 1;
        self.defined.insert(param.text_at("id"), param);
    }

    pub(super) fn len(&self) -> usize {
        self.count
    }

    /// Returns the statement of a control, and its explanation.
    pub(super) fn read_parts(&self, parts: &[LocatedValue]) -> (String, String) {
        let mut statement = String::new();
        let mut explanation = String::new();
        for part in parts {
            match part.text_at("name") {
                "statement" | "item" => self.write_part(part, 0, &mut statement),
                "example" => {
                    let prose = self.fill_parameters(part.text_at("prose"), 0);
                    push_line(&mut explanation, 0, "Example:", &prose);
                }
                "guidance" | "overview" | "discussion" => {
                    self.write_part(part, 0, &mut explanation);
                }
                _ => {}
            }
        }
        (statement.trim().to_owned(), explanation.trim().to_owned())
    }

    fn write_part(&self, part: &LocatedValue, depth: usize, out: &mut String) {
        if depth > MAX_DEPTH || out.len() > MAX_TEXT {
            return;
        }
        let label = part.list_at("props").iter().find(|it| it.text_at("name") == "label");
        let prose = self.fill_parameters(part.text_at("prose"), 0);
        push_line(out, depth, label.map_or("", |it| it.text_at("value")), &prose);
        for inner in part.list_at("parts") {
            self.write_part(inner, depth + 1, out);
        }
    }

    /// Replaces `{{ insert: param, ID }}`, or the older `{{ ID }}`, by the value of the parameter.
    fn fill_parameters(&self, prose: &str, depth: usize) -> String {
        let prose = strip_markdown(prose);
        let mut out = String::new();
        let mut rest = prose.as_str();
        while let Some((before, after)) = rest.split_once("{{") {
            let Some((inside, remainder)) = after.split_once("}}") else { break };
            out.push_str(before);
            let id = inside.rsplit([',', ' ']).find(|it| !it.is_empty()).unwrap_or_default();
            out.push_str(&self.parameter_text(id, depth));
            rest = remainder;
            if out.len() > MAX_TEXT {
                break;
            }
        }
        out.push_str(rest);
        out
    }

    /// Returns the value of a parameter, or else its choices or its label in brackets.
    fn parameter_text(&self, id: &str, depth: usize) -> String {
        if depth > MAX_PARAMETER_DEPTH {
            return "[…]".to_owned();
        }
        let Some(param) = self.defined.get(id) else { return format!("[{id}]") };
        let values = param.text_list("values");
        if !values.is_empty() {
            return values.join(", ");
        }
        if let Some(select) = param.get("select") {
            let choices: Vec<String> = select
                .text_list("choice")
                .iter()
                .map(|it| self.fill_parameters(it, depth + 1))
                .collect();
            let allows_several = select.text_at("how-many") == "one-or-more";
            let instruction = if allows_several { "one or more of" } else { "one of" };
            return format!("[{instruction}: {}]", choices.join("; "));
        }
        let label = strip_markdown(param.text_at("label"));
        format!("[{}]", if label.is_empty() { id } else { &label })
    }
}

fn push_line(out: &mut String, depth: usize, label: &str, prose: &str) {
    let prose = prose.trim();
    if prose.is_empty() {
        return;
    }
    let gap = if label.is_empty() { "" } else { " " };
    let indent = "  ".repeat(depth.saturating_sub(1));
    for piece in [&indent, label, gap, prose, "\n"] {
        out.push_str(piece);
    }
}
