//! Check codes of the answers that guests gave on a web page or in a room. Each *visit* of a page shows its own code.
//!
//! The codes are computed from the recorded answers. An answer that a later visit replaced still belongs to the code of
//! its own visit. Any other change alters that code.

use std::collections::{BTreeMap, BTreeSet};

use muster_model::{
    answer::{Answer, AnswerRoute, Recording, answer_code},
    ids::{MemberId, NodeId},
    time::{Date, Timestamp},
    workspace::LaneView,
};
use muster_sync::node::NodeHandle;

use crate::ReportSource;

/// All answers that were ever recorded for a guest and a question, the oldest first.
pub(crate) type PageHistory = BTreeMap<(MemberId, NodeId), Vec<Answer>>;

/// Returns the time of the visit that gave `answer`; `None` if it came by another route than a web page.
fn visit_of(answer: &Answer) -> Option<Timestamp> {
    answer.recording.filter(|it| it.route == AnswerRoute::WebPage)?.sent
}

fn counted_answers(lane: &LaneView) -> impl Iterator<Item = (&NodeId, &Answer)> {
    lane.counted.iter().filter_map(|(question, it)| Some((question, it.now.answer.as_deref()?)))
}

/// Reads the history of the questions that were answered on a web page. A history that can't be read is left out.
pub(crate) async fn read_history(node: &NodeHandle, source: ReportSource<'_>) -> PageHistory {
    let answers = source.review.lanes.values().flat_map(counted_answers);
    let questions: BTreeSet<&NodeId> =
        answers.filter(|it| visit_of(it.1).is_some()).map(|it| it.0).collect();
    let mut history = PageHistory::new();
    for question in questions {
        let read = node.history(source.workspace, source.review.id, question.clone()).await;
        for (member, past) in read.map(|it| it.lanes).unwrap_or_default() {
            let answers = past.iter().filter_map(|it| it.value.answer.as_deref().cloned());
            history.insert((member, question.clone()), answers.collect());
        }
    }
    history
}

/// Returns a code for each visit of a web page, and for each day in a room.
pub(crate) fn list_codes(lane: &LaneView, history: &PageHistory) -> Vec<String> {
    let past = |question: &NodeId| {
        history.get(&(lane.member, question.clone())).map_or(&[][..], Vec::as_slice)
    };
    visit_codes(counted_answers(lane).map(|(question, it)| (question, it, past(question))))
}

/// Computes the codes from each question with its answer and its history.
fn visit_codes<'a>(
    answers: impl Iterator<Item = (&'a NodeId, &'a Answer, &'a [Answer])>,
) -> Vec<String> {
    let mut visits: BTreeMap<(Date, AnswerRoute, Option<Timestamp>), BTreeMap<_, _>> =
        BTreeMap::new();
    for (question, current, past) in answers {
        let replaced =
            past.iter().filter(|it| visit_of(it).is_some() && visit_of(it) < visit_of(current));
        for answer in replaced.chain([current]) {
            if let Some(Recording { route, date, .. }) = answer.recording
                && route.is_page()
            {
                visits.entry((date, route, visit_of(answer))).or_default().insert(question, answer);
            }
        }
    }
    visits.into_values().map(answer_code).collect()
}

#[cfg(test)]
mod tests {
    use muster_model::answer::AnswerValue;

    use super::*;

    fn answer(text: &str, route: AnswerRoute, sent: Timestamp) -> Answer {
        let (by, date) = (MemberId::from_bytes([0; _]), Date::of_days(20_000));
        let recording = Some(Recording { route, by, date, sent: Some(sent), changed_by: None });
        Answer { recording, ..Answer::new(AnswerValue::Text(text.to_owned())) }
    }

    #[test]
    fn a_visit_keeps_its_code_unless_an_answer_was_changed_outside_the_page() {
        let [one, other] = ["a", "b"].map(|it| it.parse::<NodeId>().unwrap());
        let [first, kept] =
            ["first", "kept"].map(|it| answer(it, AnswerRoute::WebPage, Timestamp(1)));
        let first_code = answer_code([(&one, &first), (&other, &kept)]);
        let codes = |current: &Answer| {
            let past = [first.clone(), current.clone()];
            visit_codes([(&one, current, &past[..]), (&other, &kept, &[][..])].into_iter())
        };
        let second = answer("second", AnswerRoute::WebPage, Timestamp(2));
        assert_eq!(codes(&second), [first_code.clone(), answer_code([(&one, &second)])]);
        for route in [AnswerRoute::WebPage, AnswerRoute::Interview] {
            assert!(!codes(&answer("edited", route, Timestamp(1))).contains(&first_code));
        }
    }
}
