//! The respondent's questions and answers, for the commands that read or write them.

pub(crate) mod import;

pub(crate) mod replies;
pub(crate) mod reply_rows;
pub(crate) mod sheet;
pub(crate) mod table;

use std::collections::BTreeMap;

use muster_base::ids::NodeId;
use muster_core::text::{
    i18n::{SystemLocale, tr, with_locale},
    labels, promise,
};
use muster_model::snapshot::last_answers::LastAnswer;
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerRoute, AnswerState},
    framework::Node,
};

use crate::{
    output::{CliOutput, failure::Failure},
    session::ReviewContext,
};

/// Prints the promise about readers until the respondent has given a first answer. It follows
/// `MUSTER_LANGUAGE`, so that an interviewer can read it out.
pub(crate) fn note_promise(context: &ReviewContext, out: &mut CliOutput) -> Result<(), Failure> {
    let has_begun = own_answers(context).is_some_and(|it| !it.is_empty());
    if has_begun || out.is_json() || context.require_answering().is_err() {
        return Ok(());
    }
    let promise = with_locale(SystemLocale::current().forced.unwrap_or_default(), || {
        let route = context.record(Vec::new()).source.map(|it| it.route);
        let interviewed = context.guest_id().filter(|_| route == Some(AnswerRoute::Interview));
        promise::for_user(context.workspace(), &context.review, interviewed)
    });
    promise.map_or(Ok(()), |it| out.note(it))
}

/// Returns a sentence that names the basis of the `old` answer, if it doesn't carry over to the
/// `new` one.
pub(crate) fn former_basis(old: &Answer, new: &Answer) -> Option<String> {
    let basis = match old.basis {
        AnswerBasis::Documented => "documented".to_owned(),
        AnswerBasis::Tested(day) => format!("tested {day}"),
        AnswerBasis::Claimed => return None,
    };
    let is_lost = old.basis_for(&new.value) == AnswerBasis::Claimed;
    is_lost.then(|| format!("{}.", tr!("answer-basis-dropped", basis = basis)))
}

/// Returns the answers of the respondent in the review.
pub(crate) fn own_answers(context: &ReviewContext) -> Option<&BTreeMap<NodeId, AnswerState>> {
    Some(context.review.lanes.get(&context.respondent()?)?.answers.as_ref())
}

/// Returns the respondent's answers of the last review to the questions that have none yet.
pub(crate) fn unrepeated_answers(context: &ReviewContext) -> Vec<(&Node, LastAnswer)> {
    let Some(member) = context.respondent() else { return Vec::new() };
    let answers = own_answers(context);
    let mut questions = own_questions(context);
    // A withdrawn answer stays withdrawn.
    questions.retain(|question| answers.is_none_or(|it| !it.contains_key(&question.id)));
    let mut last = context.workspace().last_answers(&context.review, member, &questions);
    questions.into_iter().filter_map(|it| Some((it, last.remove(&it.id)?))).collect()
}

/// Names the imported table, if the answers are its and not the respondent's.
pub(crate) fn source_name(context: &ReviewContext) -> Option<String> {
    labels::source_name(&context.review, context.respondent()?)
}

/// Returns the respondent's assigned and answered
/// questions. A respondent without assignments gets all questions of the review.
pub(crate) fn own_questions(context: &ReviewContext) -> Vec<&Node> {
    let mut questions = context.framework.questions();
    let assigned = context
        .respondent()
        .map_or_default(|it| context.review.questions_of(&context.framework, it));
    let asked =
        if assigned.is_empty() { context.review.questions(&context.framework) } else { assigned };
    let is_answered = |id: &NodeId| {
        own_answers(context).and_then(|it| it.get(id)).is_some_and(|it| it.now.answer.is_some())
    };
    questions.retain(|it| is_answered(&it.id) || asked.iter().any(|other| other.id == it.id));
    let closing = asked.last().filter(|it| context.framework.is_closing_question(&it.id));
    questions.sort_by_key(|it| closing.is_some_and(|last| last.id == it.id));
    questions
}

/// Effect of an import.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SheetImportMode {
    /// The changes are only printed.
    Preview,
    /// The changes are saved.
    Apply,
}

impl From<bool> for SheetImportMode {
    fn from(dry_run: bool) -> Self {
        if dry_run { Self::Preview } else { Self::Apply }
    }
}
