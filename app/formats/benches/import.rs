//! Benchmark of the import of a large catalog.

#![expect(clippy::unwrap_used, reason = "a benchmark may panic")]

use divan::{Bencher, black_box};
use muster_formats::{ImportOptions, SourceFile, import_framework};
use serde_json::{Value, json};

fn main() {
    divan::main();
}

/// Writes a catalog of 1,200 controls in 20 groups, with a size of 1.7 MB.
fn large_catalog() -> Vec<u8> {
    let control = |name: String| -> Value {
        let prose = "What has to be done is written here at some length, with {{ insert: param, p }} in it. ";
        let item = |it: usize| json!({"name": "item", "props": [{"name": "label", "value": format!("{it}.")}], "prose": prose});
        json!({"id": name, "class": "control", "title": format!("Control {name}"),
            "params": [{"id": format!("{name}_p"), "label": "time"}],
            "props": [{"name": "label", "value": name}, {"name": "sort-id", "value": name}],
            "links": [{"rel": "reference", "href": "#a"}, {"rel": "related", "href": "#b"}],
            "parts": [{"name": "statement", "prose": prose, "parts": (1..=5).map(item).collect::<Vec<_>>()},
                      {"name": "guidance", "prose": prose.repeat(3)}]})
    };
    let group = |number: usize| {
        let controls: Vec<Value> =
            (0..60).map(|it| control(format!("g{number}-{it:02}"))).collect();
        json!({"id": format!("g{number}"), "class": "family", "title": format!("Group {number}"), "controls": controls})
    };
    let groups: Vec<Value> = (0..20).map(group).collect();
    json!({"catalog": {"metadata": {"title": "Large", "version": "1"}, "groups": groups}})
        .to_string()
        .into_bytes()
}

/// Time budget, not checked automatically: 150 ms.
#[divan::bench(sample_count = 20)]
fn import_a_catalog_of_1200_controls(bencher: Bencher<'_, '_>) {
    let bytes = large_catalog();
    let file = SourceFile { path: "large.json", bytes: &bytes };
    bencher.bench(|| black_box(import_framework(&file, &ImportOptions::default()).unwrap()));
}
