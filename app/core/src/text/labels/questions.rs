//! Names of the parts of a framework: questions, levels, targets and tiers.

use std::collections::BTreeSet;

use muster_base::{
    exact::Exact,
    ids::{NodeId, OptionId},
};
use muster_model::{content::action::sections_place, snapshot::Review};
use muster_scoring::{
    answer::setting::{TargetLevel, supported::AvailableTarget},
    framework::{Framework, Node, Scale},
    score::Tier,
};
use muster_system::local_time;

use super::{capitalize, format_day, format_rounded_down, lower_first};
use crate::text::i18n::tr;

/// Returns the options of `scale` that are levels, lowest first: without “not applicable” and “not
/// answered”.
pub fn scale_levels(scale: &Scale) -> Vec<&OptionId> {
    scale.numbered_levels().map(|(_, level)| &level.id).collect()
}

/// Returns the number of the level `option`, which is shown beside its label.
pub fn level_number(framework: &Framework, question: &Node, option: &OptionId) -> Option<usize> {
    framework.scale_of(question)?.level_number(option)
}

/// Returns the position of `option` among the levels of `question`, from 0, and the number of
/// levels.
pub fn level_at(
    framework: &Framework,
    question: &Node,
    option: &OptionId,
) -> Option<(usize, usize)> {
    let levels = scale_levels(framework.scale_of(question)?);
    Some((levels.iter().position(|it| *it == option)?, levels.len()))
}

/// Returns the short label of `option` on the scale of `question`.
pub fn option_label<'a>(framework: &'a Framework, question: &Node, option: &OptionId) -> &'a str {
    let choice = framework.scale_of(question).and_then(|it| it.option(option));
    choice.map_or("", |it| framework.localized(&it.label))
}

/// Returns the short reference and text of `question` on one line.
pub fn question_title(framework: &Framework, question: &Node) -> String {
    let text = framework.localized(&question.text);
    match question.reference.as_str() {
        "" => text.to_owned(),
        reference => format!("{reference} {text}"),
    }
}

/// Returns the reference and the short title of `question`: `S6 On-call cover`.
pub fn question_subject(framework: &Framework, question: &Node) -> String {
    match (question.reference.as_str(), framework.short_title(question)) {
        (reference, title) if reference.is_empty() || reference == title => title.to_owned(),
        (reference, title) => format!("{reference} {title}"),
    }
}

/// Returns the short name of a question: its reference, or its id.
pub fn short_name(question: &Node) -> String {
    if question.reference.is_empty() { question.id.to_string() } else { question.reference.clone() }
}

/// Returns the short name of a question, or the text of another node.
pub fn node_name(framework: &Framework, node: &Node) -> String {
    let text = framework.localized(&node.text);
    if node.is_question() || text.is_empty() { short_name(node) } else { text.to_owned() }
}

/// Returns the searchable text of a question besides its short title: its id, its wording, its help
/// and its levels.
pub fn question_search_text(framework: &Framework, question: &Node) -> String {
    let texts = [&question.text, &question.guidance].into_iter().chain(question.anchors.values());
    let texts = texts.map(|it| framework.localized(it));
    [question.id.as_str()].into_iter().chain(texts).collect::<Vec<_>>().join(" ")
}

/// Returns the short name of a question.
pub fn question_name(framework: &Framework, id: &NodeId) -> String {
    framework.node(id).map_or_else(|| id.to_string(), short_name)
}

/// Returns the reference of a question with its short title, or the reference alone if the title is
/// a whole sentence.
pub fn question_label(framework: &Framework, id: &NodeId) -> String {
    match framework.node(id) {
        Some(it) if is_short_title(framework.short_title(it)) => question_subject(framework, it),
        Some(_) | None => question_name(framework, id),
    }
}

/// Returns the title of a node: reference and text for a question, otherwise its text.
pub fn node_title(framework: &Framework, node: &NodeId) -> String {
    let text = framework.node(node).map_or_default(|it| question_title(framework, it));
    if text.is_empty() { node.to_string() } else { text }
}

/// Describes the targets of a closed review that were changed since the closing; `None` if there
/// are none.
pub fn later_targets(framework: &Framework, review: &Review) -> Option<String> {
    let at_closing = review.settings.targets_at_closing.as_ref()?;
    let current = review.settings.targets();
    let mut nodes: BTreeSet<&NodeId> = at_closing.keys().chain(current.keys()).collect();
    nodes.retain(|it| at_closing.get(*it) != current.get(*it));
    let sentences = nodes.into_iter().map(|id| {
        let describe = |target: Option<&TargetLevel>| match target {
            Some(it) => target_level(framework, id, it),
            None => tr!("labels-target-none").to_owned(),
        };
        let title =
            framework.node(id).map_or_else(|| id.to_string(), |it| question_title(framework, it));
        let before = describe(at_closing.get(id));
        let after = describe(current.get(id));
        match review.settings.targets.get(id) {
            Some(it) => {
                let day = format_day(local_time::local_day(it.now.at));
                tr!("labels-target-later", title = title, before = before, now = after, day = day)
            }
            None => tr!("labels-target-cleared", title = title, before = before),
        }
    });
    let sentences: Vec<String> = sentences.collect();
    Some(tr!("labels-targets-later", changes = sentences.join("; ")))
}

/// Returns the name of a target for `node`: a level with its number, or a tier.
pub fn target_level(framework: &Framework, node: &NodeId, target: &TargetLevel) -> String {
    let (TargetLevel::Option(id) | TargetLevel::Rung(id)) = target;
    let Some(node) = framework.node(node) else { return id.to_string() };
    let mut available = framework.available_targets(node).into_iter();
    let (number, label) = match available.find(|it| it.as_target() == *target) {
        Some(AvailableTarget::Option(it)) => {
            (framework.level_number_at(node, id), framework.localized(&it.label))
        }
        Some(AvailableTarget::Rung(it)) => (None, framework.localized(&it.name)),
        None => (None, ""),
    };
    match number {
        _ if label.is_empty() => id.to_string(),
        Some(number) => tr!("labels-level-label", n = number, label = label),
        None => label.to_owned(),
    }
}

/// Returns the name of a tier, or “not determined”.
pub fn tier(tier: Option<&Tier>) -> String {
    tier.map_or(tr!("results-not-determined"), |it| &it.name).to_owned()
}

/// Returns whether the levels of `question` are known by their labels, such as “Not met”, and not
/// by numbers.
pub fn has_named_levels(framework: &Framework, question: &Node) -> bool {
    framework.scale_of(question).is_some_and(|scale| scale.levels().any(|it| it.met.is_some()))
}

/// Formats the level `number` of `question`, or names that level. A fraction is named by the level
/// below it.
pub fn format_level(framework: &Framework, question: &Node, number: &Exact) -> String {
    let levels = framework.scale_of(question).into_iter().flat_map(Scale::numbered_levels);
    match levels.take_while(|(it, _)| Exact::count(*it) <= *number).last() {
        Some((_, level)) if has_named_levels(framework, question) => {
            capitalize(framework.localized(&level.label))
        }
        Some(_) | None => format_rounded_down(number),
    }
}

/// Longest text that counts as a short title, in characters. Imported frameworks may have only
/// whole sentences.
const MAX_SUBJECT: usize = 50;

/// Returns whether `title` is short enough to be quoted in a sentence or a heading.
pub fn is_short_title(title: &str) -> bool {
    title.chars().count() <= MAX_SUBJECT
}

/// Names the subject of `question` in the middle of a sentence.
pub(crate) fn subject_in_sentence(framework: &Framework, question: &Node) -> String {
    let title = framework.short_title(question);
    let has_one_text = [&question.title, &question.text].iter().any(|it| it.is_empty());
    if has_one_text || !is_short_title(title) {
        // It is the requirement itself, which would read as a statement of fact.
        let mut start: String = title.chars().take(MAX_SUBJECT).collect();
        start.extend((start.len() < title.len()).then_some('…'));
        return tr!("labels-quoted", text = start);
    }
    let first_word = title.split(' ').next().unwrap_or_default();
    let is_abbreviation = first_word.chars().skip(1).any(char::is_uppercase);
    if is_abbreviation { title.to_owned() } else { lower_first(title) }
}

/// Returns the short name of a question, or the title of a dimension.
pub(crate) fn short_node_title(framework: &Framework, id: &NodeId) -> String {
    let Some(node) = framework.node(id) else { return id.to_string() };
    let title = framework.localized(&node.text);
    if !node.is_question() && !title.is_empty() { title.to_owned() } else { short_name(node) }
}

/// Names the facilitator's text at `place`: her paragraph on a dimension, or her own sections.
pub fn name_paragraph(framework: &Framework, place: &NodeId) -> String {
    if *place == sections_place() {
        tr!("why-sections").to_owned()
    } else {
        tr!("why-paragraph-on", title = node_title(framework, place))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_target_has_the_number_that_the_scale_gives_its_level() {
        let pack = "muster_pack: 1\nid: a\nversion: '1'\ntitle: {en: A}\nlanguages: [en]\nscales:\n  \
             s: {numbers: [0, 1], options: [{id: low, label: {en: Low}, value: 0}, {id: high, label: {en: High}, value: 1}]}\nnodes:\n  \
             - {id: d, kind: dimension, text: {en: D}, children: [{id: q, assessable: true, scale: s, text: {en: Q}}]}\n";
        let framework = Framework::parse(pack.as_bytes(), "a.yaml").unwrap();
        let target = TargetLevel::Option("high".parse().unwrap());
        for node in ["d", "q"] {
            let label = target_level(&framework, &node.parse().unwrap(), &target);
            assert_eq!(label, "level 1, High", "{node}");
        }
    }
}
