//! Actions on the current question that have both a key and a button, such as choosing a level or
//! marking the question for later.

use muster_core::text::{i18n::tr, labels};
use muster_scoring::answer::{Answer, AnswerBasis, AnswerValue};
use muster_system::local_time;

use super::{
    AnswerPageState, CurrentQuestion, EditorField,
    data::{AnswerFields, SaveTrigger},
    editor,
    interview::LastChange,
    save_answer,
};
use crate::{page::PageContext, state::toasts::ToastKind};

/// Basis of an answer, before the date of a test is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BasisChoice {
    Claimed,
    Documented,
    Tested,
}

/// Marks the question for later, or removes the mark.
pub(super) fn toggle_flag(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
) {
    let flagged = &mut cx.page_state.flagged;
    if !flagged.remove(question.place) {
        flagged.insert(question.place.clone());
    }
}

/// Chooses the level at `index`.
pub(super) fn choose_level(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
    index: usize,
) {
    if let Some(level) = question.card.level(index) {
        let option = level.option.clone();
        save_value(question, cx, AnswerValue::Option(option));
    }
}

/// Saves `value` as the answer, with the typed note, evidence and day of a test.
///
/// Saving resets the fields to the saved answer. Input that the answer doesn't hold is put back
/// afterwards: an invalid day, or the space around the note.
pub(super) fn save_value(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
    value: AnswerValue,
) {
    // The note is saved by itself, so that it stays if the level is undone.
    super::save_note(cx, question.place, question.now);

    let stored = question.card.answer.as_ref();
    let fields = editor::current_fields(cx, question);
    let typed_note = fields.note.clone();
    let today = local_time::local_day(cx.now);
    let (answer, invalid_day) = match fields.build_answer(value.clone(), None, stored, today) {
        Ok(answer) if answer.future_day(today).is_none() => (answer, None),
        // A day that is unreadable or in the future doesn't prevent saving the level.
        Ok(_) | Err(_) => {
            let without_day = AnswerFields { day: String::new(), ..fields };
            let Ok(answer) = without_day.build_answer(value, None, stored, today) else { return };
            (answer, Some(fields.day))
        }
    };
    if let Some(stored) = stored {
        report_dropped_basis(cx, stored, &answer);
    }
    change_answer(question, cx, answer.clone());

    if let Some(day) = invalid_day {
        // The day stays in its field as unsaved input, so that the user can correct it.
        let typed = AnswerFields { day, dirty: true, ..AnswerFields::new(Some(&answer)) };
        cx.page_state.typed.insert(question.place.clone(), typed);
    } else if typed_note != answer.note && typed_note.trim() == answer.note {
        // The user may be in the middle of a sentence, so a space at the end stays in the field.
        let typed = AnswerFields { note: typed_note, ..AnswerFields::new(Some(&answer)) };
        cx.page_state.typed.insert(question.place.clone(), typed);
    }
}

/// Tells the user if `old` rested on a document or a test, and `new` is only claimed. A document or
/// test supports one level, so choosing another resets the basis.
fn report_dropped_basis(cx: &mut PageContext<'_, AnswerPageState>, old: &Answer, new: &Answer) {
    if old.basis != AnswerBasis::Claimed && new.basis == AnswerBasis::Claimed {
        let basis = labels::describe_basis(old.basis, &old.evidence);
        let headline = tr!("answer-basis-dropped", basis = basis);
        let remedy = tr!("answer-basis-dropped-remedy").to_owned();
        cx.show(ToastKind::Done, headline, remedy);
    }
}

/// Saves `answer` unless it is the current one. If there are conflicting answers, saving the
/// current one settles the conflict.
fn change_answer(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
    answer: Answer,
) {
    if !question.card.has_conflict && question.card.answer.as_ref() == Some(&answer) {
        cx.page_state.typed.remove(question.place);
    } else {
        save_answer(cx, question.place, Some(answer), question.now);
        if cx.page_state.is_interview() {
            cx.page_state.interview.last_change = LastChange::Choice;
        }
    }
}

/// Opens the field for the reason why the question doesn't apply.
pub(super) fn choose_not_applicable(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
) {
    if question.card.na_why_not.is_some() {
        return;
    }
    let mut fields = editor::current_fields(cx, question);
    if fields.reason.is_none() {
        fields.reason = Some(String::new());
        fields.mark_unsaved(SaveTrigger::FurtherInput);
        cx.page_state.typed.insert(question.place.clone(), fields);
    }
    cx.page_state.requested_field = Some(EditorField::Reason);
}

/// Sets the basis of the answer.
pub(super) fn choose_basis(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
    choice: BasisChoice,
) {
    let Some(stored) = &question.card.answer else { return };
    let today = local_time::local_day(cx.now);
    let basis = match (choice, stored.basis) {
        (BasisChoice::Claimed, _) => AnswerBasis::Claimed,
        (BasisChoice::Documented, _) => AnswerBasis::Documented,
        (BasisChoice::Tested, AnswerBasis::Tested(day)) => AnswerBasis::Tested(day),
        (BasisChoice::Tested, AnswerBasis::Claimed | AnswerBasis::Documented) => {
            AnswerBasis::Tested(today)
        }
    };
    // The typed day is left out, because `build_answer` would otherwise change the basis to
    // “tested”.
    let fields = AnswerFields { day: String::new(), ..editor::current_fields(cx, question) };
    if let Ok(answer) = fields.build_answer(stored.value.clone(), Some(basis), Some(stored), today)
    {
        change_answer(question, cx, answer);
    }
    if choice == BasisChoice::Tested {
        cx.page_state.requested_field = Some(EditorField::Day);
    }
}

/// Repeats the answer of the previous review.
pub(super) fn repeat_previous_answer(
    question: &CurrentQuestion<'_>,
    cx: &mut PageContext<'_, AnswerPageState>,
) {
    let Some((_, mut answer)) = question.card.previous.clone() else { return };
    let note = editor::current_fields(cx, question).note;
    // A respondent's comment explains the level that is replaced. Other notes don't depend on it.
    if !note.trim().is_empty() && (question.place.guest.is_some() || question.card.answer.is_none())
    {
        note.trim().clone_into(&mut answer.note);
    }
    change_answer(question, cx, answer);
}
