//! Laws 17 and 18: the page names every fall, and prints people's words whole.

use muster_base::{exact::Exact, ids::NodeId};
use muster_core::brief::Brief;

use crate::ledger::Round;

/// Begins every text that a person writes in a series, and ends it.
const FIRST: &str = "Whenever";
const LAST: &str = "regardless";

/// Returns a text of that many `words`, which has `subject` near its beginning.
pub(crate) fn write(subject: &str, words: usize) -> String {
    let filler = "the night staff prop the laundry door open with a chair, although".split(' ');
    let middle: Vec<&str> = filler.cycle().take(words.saturating_sub(3)).collect();
    format!("{FIRST} {subject} {} {LAST}", middle.join(" "))
}

/// Law 18 for the text of a file, in any language.
#[track_caller]
pub(crate) fn no_sentence_is_cut(text: &str) {
    let text = text.to_lowercase();
    for rest in text.split(&FIRST.to_lowercase()).filter(|it| it.contains("the night")).skip(1) {
        let line = rest.lines().next().unwrap();
        assert!(!line.contains("the night") || line.contains(LAST), "law 18: {line}");
    }
}

/// Law 18 for the `report` in Markdown: a row of a chapter has a person's words or the framework's.
pub(crate) fn no_stock_sentence_stands_beside_her_words(report: &str, brief: &Brief) {
    let chapters = report.split_once("\n## Findings\n").map_or("", |(_, it)| it);
    for row in chapters.lines().filter(|it| it.starts_with('|') && it.contains(LAST)) {
        let marks = ["Reported:", "Reported as", "Agreed:", "Agreed as"];
        assert!(marks.iter().all(|it| !row.contains(it)), "law 18: {row}");
    }
    for item in brief.page.open.iter().filter(|it| it.title.contains(LAST)) {
        assert!(!item.text.contains("Reported"), "law 18: {item:?}");
    }
}

pub(crate) fn every_fall_is_named_or_counted(brief: &Brief, now: &Round, before: &Round) {
    let has_fallen = |id: &NodeId| {
        let [new, old] = [now, before].map(|round| match &round.ratings[id] {
            (_, Some(value)) => round.ledger.framework.as_level_number(id, value),
            (position, None) => Exact::count(*position),
        });
        &old - &new >= Exact::one()
    };
    let fallen = now.shared(before).filter(|it| has_fallen(it) && now.brief.has_result());
    let listed: Vec<_> =
        brief.page.worse.entries.iter().filter_map(|it| it.question.as_ref()).collect();
    for id in fallen {
        assert!(listed.contains(&id), "law 17: {id}");
    }
    assert!(listed.iter().all(|it| has_fallen(it)), "law 17: {listed:?}");
    let line = brief.changes().iter().find(|it| it.is_alert).map_or_default(|it| it.text.clone());
    let named = brief.page.worse.entries.iter().take(5);
    assert!(
        named.into_iter().all(|it| line.contains(it.text.trim_end_matches('.'))),
        "law 17: {line}"
    );
    let rest = listed.len().saturating_sub(5);
    assert_eq!(line.contains(&format!("and {rest} more")), rest > 0, "law 17: {line}");
}
