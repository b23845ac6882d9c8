//! Merges everything that a reply says about a question into one answer.

use std::collections::BTreeMap;

use super::{AskedQuestions, ParsedReply, ReplyAnswer};
use crate::response::AnswerDoubt;

/// Maximum number of different texts that are kept for one question.
const MAX_TEXTS: usize = 8;

/// Words about a question at one place of a reply.
#[derive(Debug)]
pub(super) struct FoundAnswer {
    pub(super) answer: ReplyAnswer,
    /// Depth of the mail that contains them.
    pub(super) depth: usize,
    /// Whether they fill an answer line of the quoted request.
    pub(super) fills_prompt: bool,
}

impl FoundAnswer {
    fn is_quoted(&self) -> bool {
        self.answer.doubt == Some(AnswerDoubt::Quoted)
    }
}

/// Adds one answer for each question in `found` to `reply`. The sender's own answer supersedes
/// quoted ones, and a newer quoted mail an older one.
pub(super) fn add_answers(
    asked: &AskedQuestions,
    found: Vec<FoundAnswer>,
    reply: &mut ParsedReply,
) {
    let mut by_question: BTreeMap<usize, Vec<FoundAnswer>> = BTreeMap::new();
    for it in found {
        by_question.entry(it.answer.question).or_default().push(it);
    }
    for all in by_question.into_values() {
        let has_own = all.iter().any(|it| !it.is_quoted() && it.answer.statement.is_some());
        let newest = all.iter().filter(|it| it.is_quoted()).map(|it| it.depth).min();
        let counts = |it: &FoundAnswer| !it.is_quoted() || (!has_own && Some(it.depth) == newest);
        let (counted, superseded): (Vec<_>, Vec<_>) = all.into_iter().partition(counts);
        let Some(answer) = merge(counted.into_iter().map(|it| it.answer)) else { continue };
        let differing =
            superseded.iter().filter(|it| it.depth < 2 && !it.answer.states_same_as(&answer));
        reply.remarks.extend(differing.take(MAX_TEXTS).map(|it| asked.describe(&it.answer)));
        reply.answers.push(answer);
    }
}

fn merge(mut answers: impl Iterator<Item = ReplyAnswer>) -> Option<ReplyAnswer> {
    let mut merged = answers.next()?;
    let mut texts = vec![std::mem::take(&mut merged.words)];
    for next in answers {
        if merged.states_same_as(&next) {
            merged.doubt = merged.doubt.or(next.doubt);
        } else if merged.statement.is_some() && next.statement.is_some() {
            merged.statement = None;
            merged.doubt = Some(AnswerDoubt::Twice);
        } else if merged.doubt != Some(AnswerDoubt::Twice) {
            merged.statement = merged.statement.or(next.statement);
            merged.doubt = Some(AnswerDoubt::Unclear);
        }
        if merged.comment.is_empty() {
            merged.comment = next.comment;
        }
        if texts.len() < MAX_TEXTS && !texts.contains(&next.words) {
            texts.push(next.words);
        }
    }
    Some(ReplyAnswer { words: texts.join(" … "), ..merged })
}
