//! The context that an interviewer sees beside a question: its earlier rating, and other people's
//! answers.

use std::collections::{BTreeMap, BTreeSet};

use muster_base::ids::MemberId;
use muster_model::snapshot::{Review, Workspace, visible::Seal};
use muster_scoring::{
    answer::AnswerValue,
    framework::{Framework, Node},
};

use crate::text::{i18n::tr, labels};

/// A decision or check of an earlier review that still counts, or a level of an imported one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EarlierRating {
    pub heading: &'static str,
    /// A few words that mark its level among the others.
    pub tag: &'static str,
    /// Number of the level, if the value is one.
    pub number: Option<usize>,
    pub value: String,
    /// The facilitator's words, or else the value.
    pub reason: String,
    /// The review in which it was made.
    pub origin: String,
}

impl EarlierRating {
    /// Returns the rating of `question`. A check outranks a decision.
    pub fn new(review: &Review, framework: &Framework, question: &Node) -> Option<Self> {
        let rating = |value: &AnswerValue, reason: &str, heading, tag, origin| {
            let number =
                value.option().and_then(|it| labels::level_number(framework, question, it));
            let value = labels::capitalize(&labels::describe_statement(framework, question, value));
            let reason = if reason.is_empty() || number.is_none() {
                value.clone()
            } else {
                reason.to_owned()
            };
            Some(Self { heading, tag, number, value, reason, origin })
        };
        if let Some(check) = review.check_of(&question.id) {
            let origin = labels::format_day(review.earlier_check(&question.id)?.date);
            let value = AnswerValue::Option(check.level.clone());
            return rating(
                &value,
                &check.seen,
                tr!("notes-last-check"),
                tr!("notes-tag-checked"),
                origin,
            );
        }
        let earlier = review.earlier_agreement(&question.id)?;
        let value = earlier.agreement.value.as_ref()?;
        let reason = &earlier.agreement.reason;
        let origin = tr!("notes-decision-stands", review = &earlier.since);
        rating(value, reason, tr!("notes-last-decision"), tr!("notes-tag-decided"), origin)
    }

    /// Returns level and note of `question` in the previous review, if that was imported with the
    /// same framework.
    pub fn imported(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        question: &Node,
    ) -> Option<Self> {
        let before = workspace.review_before(review)?;
        if !before.is_imported() || workspace.framework_of(before)?.hash() != framework.hash() {
            return None;
        }
        let source = before.lanes.values().find(|it| before.is_source(it.member))?;
        let answer = source.counted.get(&question.id)?.now.answer.as_ref()?;
        let value =
            labels::capitalize(&labels::describe_statement(framework, question, &answer.value));
        Some(Self {
            heading: tr!("notes-last-import"),
            tag: "",
            number: answer
                .value
                .option()
                .and_then(|it| labels::level_number(framework, question, it)),
            reason: labels::join_filled(&[&value, &answer.note], ": "),
            value,
            origin: before.title.clone(),
        })
    }
}

/// Returns the note on `guest` and `question` from the previous review, with or without a level.
pub fn earlier_note(
    workspace: &Workspace,
    review: &Review,
    guest: MemberId,
    question: &Node,
) -> Option<String> {
    let note = match workspace.previous_answer(review, guest, &question.id) {
        Some(previous) => previous.answer.note,
        None => {
            workspace.review_before(review)?.lanes.get(&guest)?.notes.get(&question.id)?.clone()
        }
    };
    (!note.is_empty()).then_some(note)
}

/// The other people who gave one answer, without their names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OtherAnswers {
    /// Number of the level, if the value is one.
    pub number: Option<usize>,
    pub value: String,
    /// Their number in words, with the value unless it is a level.
    pub people: String,
    /// Their notes, each on one line. The order doesn't give the authors away.
    pub notes: BTreeSet<String>,
}

impl OtherAnswers {
    /// Groups the answers of all but `guest`, the lowest level first.
    ///
    /// # Errors
    ///
    /// Returns a sentence if there are none, or if they are withheld from the user.
    pub fn list(
        workspace: &Workspace,
        review: &Review,
        question: &Node,
        guest: MemberId,
    ) -> Result<Vec<Self>, &'static str> {
        workspace.reading(review).map_err(|seal| match seal {
            Seal::AnswerFirst => tr!("notes-others-answer-first"),
            Seal::UntilReveal => tr!("notes-others-sealed"),
        })?;
        let framework = workspace.framework_of(review).ok_or(tr!("notes-others-sealed"))?;
        let mut groups: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for lane in review.lanes.values().filter(|it| it.member != guest) {
            if let Some(answer) =
                lane.counted.get(&question.id).and_then(|it| it.now.answer.as_ref())
            {
                let number = answer
                    .value
                    .option()
                    .and_then(|it| labels::level_number(framework, question, it));
                let value = labels::describe_statement(framework, question, &answer.value);
                groups.entry((number, value)).or_default().push(&answer.note);
            } else if let Some(note) = lane.notes.get(&question.id) {
                groups.entry((None, tr!("labels-no-answer").to_owned())).or_default().push(note);
            }
        }
        let mut all = Vec::new();
        for ((number, value), notes) in groups {
            let count = tr!("bundles-n-people", n = notes.len());
            let people = if number.is_some() { count } else { format!("{count} · {value}") };
            let quote = |it: &str| tr!("labels-quoted", text = it.replace(['\r', '\n'], " "));
            let notes = notes.into_iter().filter(|it| !it.is_empty()).map(quote).collect();
            all.push(Self { number, value, people, notes });
        }
        all.sort_by_key(|it| it.number.is_none());
        if all.is_empty() { Err(tr!("notes-others-none")) } else { Ok(all) }
    }
}
