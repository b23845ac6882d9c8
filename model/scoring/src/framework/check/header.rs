//! Checks of everything in a pack besides its nodes, scales and scoring rules: title, languages,
//! headline, barriers, benchmarks, crosswalk, repeated activities and baselines.

use muster_base::ids::{Name, NodeId};

use super::{PACK_KEYS, PackChecker, shorten};
use crate::framework::{HeadlineField, problem::ValuePath};

impl PackChecker<'_, '_, '_> {
    pub(super) fn check_header(&mut self) {
        let top = ValuePath::default();
        let pack = self.pack();
        if pack.version.trim().is_empty() {
            self.add_problem(
                &top.with_key("version"),
                "the version is empty",
                "number it, like “1”",
            );
        }
        if pack.languages.is_empty() {
            let hint = "list them, the original first: [en]";
            self.add_problem(&top.with_key("languages"), "no language is declared", hint);
        }
        self.check_count(&top.with_key("languages"), pack.languages.len(), 100);
        for (index, language) in pack.languages.iter().enumerate() {
            let is_language_tag = (2..=35).contains(&language.len())
                && language.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
            if !is_language_tag {
                let what = format!("“{}” is not a language tag", shorten(language));
                self.add_problem(
                    &top.with_key("languages").with_index(index),
                    what,
                    "write it like en, de or pt-BR",
                );
            }
        }
        self.check_required_text(&top.with_key("title"), &pack.title);
        self.check_text(&top.with_key("purpose"), &pack.purpose);
        self.check_extra_keys(&top, &pack.extra, &PACK_KEYS);
        self.check_headline();
        self.check_node_list(&top.with_key("featured"), &pack.featured);
        self.check_priorities();
        self.check_barriers();
        self.check_benchmarks();
        self.check_mappings();
        self.check_cadence();
        self.check_baselines();
    }

    fn check_node_list(&mut self, path: &ValuePath, nodes: &[NodeId]) {
        for (position, node) in nodes.iter().enumerate() {
            if self.flat.node_index(node).is_none() {
                self.report_unknown(&path.with_index(position), "node", node);
            }
        }
    }

    fn check_priorities(&mut self) {
        let path = ValuePath::default().with_key("priorities");
        let listed = &self.pack().priorities;
        self.check_node_list(&path, listed);
        for (position, id) in listed.iter().enumerate() {
            let node = self.flat.node_index(id).and_then(|it| self.flat.node(it));
            if node.is_some_and(|it| !it.assessable || it.scale.is_none()) {
                let what = "this isn't a question with a scale";
                self.add_problem(&path.with_index(position), what, "list questions, not groups");
            }
        }
    }

    fn check_headline(&mut self) {
        let Some(headline) = &self.pack().headline else { return };
        let path = ValuePath::default().with_key("headline");
        self.check_required_text(&path.with_key("text"), &headline.text);
        self.check_text(&path.with_key("note"), &headline.note);
        let placeholders = HeadlineField::ALL.map(HeadlineField::placeholder);
        for text in headline.text.values() {
            let rest = placeholders.iter().fold(text.clone(), |text, it| text.replace(it, ""));
            if rest.contains(['{', '}']) {
                let hint = format!("use {}", placeholders.join(", "));
                self.add_problem(&path.with_key("text"), "a name in braces is unknown", hint);
            }
        }
    }

    fn check_barriers(&mut self) {
        let top = ValuePath::default().with_key("barriers");
        let barriers = &self.pack().barriers;
        self.check_count(&top, barriers.len(), 100);
        for (index, it) in barriers.iter().enumerate() {
            let path = top.with_index(index);
            for (key, text) in [("title", &it.title), ("text", &it.text), ("remedy", &it.remedy)] {
                self.check_required_text(&path.with_key(key), text);
            }
            self.check_node_list(&path.with_key("questions"), &it.questions);
            self.check_number(&path.with_key("below"), &it.below);
        }
    }

    fn check_benchmarks(&mut self) {
        let top = ValuePath::default().with_key("benchmarks");
        self.check_count(&top, self.pack().benchmarks.len(), 1000);
        for (index, benchmark) in self.pack().benchmarks.iter().enumerate() {
            let path = top.with_index(index);
            self.check_required_text(&path.with_key("text"), &benchmark.text);
            self.check_number(&path.with_key("figure"), &benchmark.figure);
            if let Some(node) =
                benchmark.node.as_ref().filter(|it| self.flat.node_index(it).is_none())
            {
                self.report_unknown(&path.with_key("node"), "node", node);
            }
            let is_known = |id: &Name| self.pack().measures.iter().any(|it| it.id == *id);
            if let Some(measure) = benchmark.measure.as_ref().filter(|it| !is_known(it)) {
                self.report_unknown(&path.with_key("measure"), "measure", measure);
            }
            for (key, text) in [("source", &benchmark.source), ("date", &benchmark.date)] {
                if text.trim().is_empty() {
                    let hint = "a peer figure is shown with its source and date, or not at all";
                    self.add_problem(&path.with_key(key), format!("the {key} is empty"), hint);
                }
            }
        }
    }

    fn check_mappings(&mut self) {
        let top = ValuePath::default().with_key("mappings");
        let mappings = &self.pack().mappings;
        self.check_count(&top, mappings.len(), 100_000);
        for (index, it) in mappings.iter().enumerate() {
            if self.flat.node_index(&it.node).is_none() {
                self.report_unknown(&top.with_index(index).with_key("node"), "node", &it.node);
            }
        }
    }

    fn check_cadence(&mut self) {
        let top = ValuePath::default().with_key("cadence");
        let cadence = &self.pack().cadence;
        self.check_count(&top, cadence.len(), 1000);
        for (index, it) in cadence.iter().enumerate() {
            let path = top.with_index(index);
            self.check_text(&path.with_key("text"), &it.text);
            if let Some(figure) = &it.figure {
                self.check_text(&path.with_key("figure").with_key("text"), &figure.text);
            }
            if it.every_days == 0 || it.every_days > 36_500 {
                let what = "so many days make no rhythm";
                self.add_problem(&path.with_key("every_days"), what, "use 1 to 36500");
            }
            self.check_node_list(&path.with_key("nodes"), &it.nodes);
        }
    }

    fn check_baselines(&mut self) {
        let top = ValuePath::default().with_key("baselines");
        for (name, it) in &self.pack().baselines {
            let path = top.with_key(name);
            self.check_text(&path.with_key("title"), &it.title);
            for (position, tag) in it.tags.iter().enumerate() {
                self.check_tag(&path.with_key("tags").with_index(position), tag);
            }
        }
    }
}
