//! Score scales of a CISO Assistant library: the framework's default, its named alternatives, and
//! those of single requirements.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::{
    exact::Exact,
    ids::{Name, ScaleId},
};
use muster_scoring::framework::{
    LocalizedText, Pack, Permission, Scale, ScaleOption, parse::tree::LocatedValue,
};
use serde_json::{Map, Value};

use crate::questions::build::{self, ORIGINAL, PackBuilder};

/// Maximum number of steps of a scale that only has a lowest and a highest score.
const MAX_STEPS: i64 = 20;

/// The scales of a library.
#[derive(Debug, Default)]
pub(super) struct LibraryScales {
    /// Main language of the library.
    language: String,
    default_scale: Option<ScaleId>,
    /// Scales by the name that requirements refer to.
    alternatives: BTreeMap<String, ScaleId>,
}

impl LibraryScales {
    /// Adds the scales of a framework to the pack.
    pub(super) fn new(builder: &mut PackBuilder, framework: &LocatedValue, language: &str) -> Self {
        let mut out = Self { language: language.to_owned(), ..Self::default() };
        // A list of levels, or a table with the default levels in `scale` and others in
        // `alternatives`.
        let definition = framework.get("scores_definition");
        let default_levels =
            definition.map(|it| it.get("scale").unwrap_or(it)).and_then(LocatedValue::items);
        let default_scale = ScoreRange::read(framework, default_levels.unwrap_or_default());
        out.default_scale = add_scale(builder, "score", &default_scale, language);
        let alternatives =
            definition.and_then(|it| it.get("alternatives")).and_then(LocatedValue::entries);
        for entry in alternatives.unwrap_or_default() {
            let levels = entry.value.items().unwrap_or_default();
            let range = ScoreRange { levels, min: None, max: None };
            if let Some(scale) = add_scale(builder, &entry.key, &range, language) {
                out.alternatives.insert(entry.key.clone(), scale);
            }
        }
        out
    }

    /// Returns the scale of a requirement, if it is scored.
    pub(super) fn find_scale(
        &self,
        builder: &mut PackBuilder,
        value: &LocatedValue,
    ) -> Option<ScaleId> {
        let named = value.text_at("scores_definition_ref");
        if let Some(scale) = self.alternatives.get(named) {
            return Some(scale.clone());
        }
        if !named.is_empty() {
            let what =
                format!("there is no scale “{}”; the usual one is taken", shorten_name(named));
            builder.notes.add_note(value.text_at("urn"), what);
        }
        let levels =
            value.get("scores_definition").and_then(LocatedValue::items).unwrap_or_default();
        let range = ScoreRange::read(value, levels);
        if levels.is_empty() && (range.min.is_none() || range.max.is_none()) {
            return self.default_scale.clone();
        }
        let name = if levels.is_empty() {
            format!("score-{}-{}", value.text_at("min_score"), value.text_at("max_score"))
        } else {
            value.text_at("urn").to_owned()
        };
        add_scale(builder, &name, &range, &self.language).or_else(|| self.default_scale.clone())
    }

    pub(super) fn default_scale(&self) -> Option<&ScaleId> {
        self.default_scale.as_ref()
    }
}

/// Removes scales that no node uses.
pub(super) fn remove_unused_scales(pack: &mut Pack) {
    let used: BTreeSet<ScaleId> =
        build::all_nodes(pack).into_iter().filter_map(|it| it.scale.clone()).collect();
    pack.scales.retain(|name, _| used.contains(name));
}

/// The levels of a scale, or only its lowest and highest score.
struct ScoreRange<'a> {
    levels: &'a [LocatedValue],
    min: Option<i64>,
    max: Option<i64>,
}

impl<'a> ScoreRange<'a> {
    fn read(table: &LocatedValue, levels: &'a [LocatedValue]) -> Self {
        let score_at = |key: &str| table.text_at(key).parse().ok();
        Self { levels, min: score_at("min_score"), max: score_at("max_score") }
    }
}

/// Adds a scale to the pack, if it has at least two steps.
fn add_scale(
    builder: &mut PackBuilder,
    name: &str,
    range: &ScoreRange<'_>,
    language: &str,
) -> Option<ScaleId> {
    let name = Name::nearest(name);
    if builder.pack.scales.contains_key(&name) {
        return Some(name);
    }
    // Label and description of each score.
    let mut levels: BTreeMap<Exact, (LocalizedText, LocalizedText)> = BTreeMap::new();
    for level in range.levels {
        let Ok(score) = level.text_at("score").parse::<Exact>() else { continue };
        let mut label = LocalizedText::new();
        let mut description = LocalizedText::new();
        builder.add_text(&mut label, language, level.text_at("name"));
        builder.add_text(&mut description, language, level.text_at("description"));
        let translations = level.get("translations").and_then(LocatedValue::entries);
        for entry in translations.unwrap_or_default() {
            builder.add_text(&mut label, &entry.key, entry.value.text_at("name"));
            builder.add_text(&mut description, &entry.key, entry.value.text_at("description"));
        }
        levels.insert(score, (label, description));
    }
    if let (Some(low), Some(high)) = (range.min, range.max) {
        if high.saturating_sub(low) <= MAX_STEPS {
            for step in low..=high {
                levels.entry(Exact::whole(step)).or_default();
            }
        } else if levels.is_empty() {
            for step in 0..=10 {
                let tenth = Exact::whole(high.saturating_sub(low)).checked_div(&Exact::whole(10));
                let distance = &tenth.unwrap_or_else(Exact::zero) * &Exact::whole(step);
                levels.entry(&Exact::whole(low) + &distance).or_default();
            }
            let what = format!("the score from {low} to {high} is given in ten steps");
            builder.notes.add_note(name.as_str(), what);
        }
    }
    if levels.len() < 2 {
        return None;
    }
    builder.pack.scales.insert(name.clone(), build_scale(levels));
    Some(name)
}

fn build_scale(levels: BTreeMap<Exact, (LocalizedText, LocalizedText)>) -> Scale {
    let low = levels.keys().next().cloned();
    let high = levels.keys().next_back().cloned();
    let mut descriptions = Map::new();
    let mut options = Vec::new();
    for (score, (label, description)) in levels {
        let id = Name::nearest(&score.to_string());
        if !description.is_empty() {
            let by_language: Map<String, Value> =
                description.into_iter().map(|(key, it)| (key, Value::String(it))).collect();
            descriptions.insert(id.to_string(), Value::Object(by_language));
        }
        options.push(ScaleOption { value: Some(score), ..build::new_option(id, label) });
    }
    let mut scale = build::new_scale(options, Permission::Allow);
    let scores: Vec<String> = scale.options.iter().map(|it| it.id.to_string()).collect();
    build::keep_numbers(&mut scale, scores.iter().map(|it| it.parse().ok()));
    scale.range = low.zip(high);
    if !descriptions.is_empty() {
        scale.extra.insert(ORIGINAL.to_owned(), Value::Object(descriptions));
    }
    scale
}

/// Shortens a name for ids and messages.
pub(super) fn shorten_name(text: &str) -> String {
    text.chars().take(60).collect()
}
