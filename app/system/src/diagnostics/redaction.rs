//! Reduces events and panics to the parts that can't hold a user's data.
//!
//! An event keeps its place in the source, its message, and fields that are integers or booleans. A
//! test of the architecture checks that every message is a literal. No other text is ever copied:
//! an error is only classified.

use std::{fmt, io, panic::PanicHookInfo};

use tracing::{
    Event,
    field::{Field, Visit},
};

/// Phrases by which the text of an error is classified.
const KNOWN_CAUSES: &[&str] = &[
    "can only be read",
    "can't be read",
    "can't be written",
    "certificate",
    "damaged",
    "disk is full",
    "in use by another process",
    "keychain",
    "locked",
    "no window can be opened",
    "opengl",
    "panicked",
    "permission",
    "proxy",
    "read-only",
    "refused",
    "relay",
    "timed out",
];

pub(super) fn describe_event(event: &Event<'_>) -> String {
    let source = event.metadata();
    let place = format!("{}:{}", source.target(), source.line().unwrap_or_default());
    let mut fields = SafeFields(vec![place]);
    event.record(&mut fields);
    fields.0.join(" ")
}

/// Returns the place of a panic, with its message if that is a literal. A formatted message may
/// quote data.
pub(super) fn describe_panic(info: &PanicHookInfo<'_>) -> String {
    let message = info.payload().downcast_ref::<&'static str>().unwrap_or(&"message withheld");
    let place = info.location().map(|it| format!("{}:{}", path_from_crate(it.file()), it.line()));
    format!("panic at {}: {message}", place.unwrap_or_default())
}

/// Removes the folders above the crate from the path of a source file. They may name the user who
/// built the program.
fn path_from_crate(file: &str) -> String {
    let parts: Vec<&str> = file.split(['/', '\\']).collect();
    let source_folder = parts.iter().rposition(|it| *it == "src").unwrap_or(parts.len());
    parts.get(source_folder.saturating_sub(1)..).unwrap_or_default().join("/")
}

/// Returns the error of the operating system that `text` mentions, or else the known causes in it.
fn classify_error(text: &str) -> String {
    let code =
        text.rsplit_once("(os error ").and_then(|(_, rest)| rest.split_once(')')?.0.parse().ok());
    if let Some(code) = code {
        return io::Error::from_raw_os_error(code).to_string();
    }
    let text = text.to_lowercase();
    let causes: Vec<&str> = KNOWN_CAUSES.iter().copied().filter(|it| text.contains(it)).collect();
    if causes.is_empty() { "other".to_owned() } else { causes.join(", ") }
}

struct SafeFields(Vec<String>);

impl Visit for SafeFields {
    fn record_i64(&mut self, field: &Field, value: i64) {
        self.0.push(format!("{field}={value}"));
    }

    fn record_u64(&mut self, field: &Field, value: u64) {
        self.0.push(format!("{field}={value}"));
    }

    fn record_bool(&mut self, field: &Field, value: bool) {
        self.0.push(format!("{field}={value}"));
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        match field.name() {
            "message" => self.0.push(format!("{value:?}")),
            "err" | "error" => {
                self.0.push(format!("err=[{}]", classify_error(&format!("{value:?}"))));
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_path_names_no_home_folder() {
        let library = r"C:\Users\ana\.cargo\registry\src\index\zip-9.0.0\src\read.rs";
        assert_eq!(path_from_crate(library), "zip-9.0.0/src/read.rs");
        assert_eq!(path_from_crate("/home/ana/generated.rs"), "generated.rs");
    }
}
