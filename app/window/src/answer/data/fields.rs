//! Text fields of an answer, and the checks before they are saved.
//!
//! Another device may change the stored answer while the user types. So the input remembers the
//! answer that it is based on, and is merged with the stored answer when it is saved.

use muster_base::{exact::Exact, time::Date};
use muster_core::text::{day, i18n::tr, labels, number::parse_typed_number};
use muster_model::{intent::check_answer, review::answer_patch::AnswerPatch};
use muster_scoring::{
    answer::{Answer, AnswerBasis, AnswerValue, check::AnswerError, evidence::Evidence},
    framework::Framework,
};
use serde::{Deserialize, Serialize};

use super::{AnswerCard, QuestionKind};

/// Event that causes unsaved input to be saved.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub enum SaveTrigger {
    /// The next frame.
    #[default]
    NextFrame,
    /// A pause in typing. Holds the time of the last input, in seconds since the window was opened.
    PauseSince(f64),
    /// Further input, or leaving the question. For fields that hold nothing worth saving yet, such
    /// as an empty reason, and for text that was refused.
    FurtherInput,
}

/// Input for one answer.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AnswerFields {
    pub note: String,
    /// Evidence as text and links, one per line. Attached files aren't part of it.
    pub evidence: String,
    /// Reason for “not applicable”; `None` if that isn't chosen.
    pub reason: Option<String>,
    /// Text or number that answers an open question.
    pub text: String,
    /// Day of the test.
    pub day: String,
    /// Fields of the stored answer that the input started from; `None` if unknown.
    pub based_on: Option<Box<Self>>,
    /// Whether the fields hold unsaved input.
    #[serde(skip)]
    pub dirty: bool,
    /// Event that causes unsaved input to be saved.
    #[serde(skip)]
    pub save_trigger: SaveTrigger,
}

/// Reason why the input can't be saved yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FieldProblem {
    /// Evidence without an answer, or a note whose answer was emptied.
    NoAnswer,
    /// “Not applicable” without a reason.
    NoReason,
    /// Not a number.
    NotANumber,
    /// Not a number from 0 to 100.
    NotAPercent,
    /// Not a day.
    NotADay,
    /// The day of the test is in the future.
    FutureDay,
}

impl FieldProblem {
    /// Returns it as a sentence.
    pub fn describe(self) -> &'static str {
        match self {
            Self::NoAnswer => tr!("answer-unready-nothing"),
            Self::NoReason => tr!("answer-unready-reason"),
            Self::NotANumber => tr!("answer-unready-number"),
            Self::NotAPercent => tr!("answer-unready-percent"),
            Self::NotADay => tr!("answer-unready-day"),
            Self::FutureDay => tr!("answer-unready-future"),
        }
    }
}

impl AnswerFields {
    /// Fills the fields from the saved answer.
    pub fn new(answer: Option<&Answer>) -> Self {
        let saved = answer.map_or_default(Self::from_answer);
        Self { based_on: Some(Box::new(saved.clone())), ..saved }
    }

    /// Fills the fields of a question that has no answer, but may have a note.
    pub fn without_answer(note: &str) -> Self {
        let saved = Self { note: note.to_owned(), ..Self::default() };
        Self { based_on: Some(Box::new(saved.clone())), ..saved }
    }

    /// Merges the typed note with the `stored` one of a question without an answer. Returns the
    /// text to save.
    pub fn settle_note(&mut self, stored: &str) -> String {
        let base = self.based_on.get_or_insert_default();
        self.note = merge(&self.note, &base.note, stored);
        self.note.trim().clone_into(&mut base.note);
        base.note.clone()
    }

    fn from_answer(answer: &Answer) -> Self {
        let reason = match &answer.value {
            AnswerValue::NotApplicable { reason } => Some(reason.clone()),
            AnswerValue::Option(_)
            | AnswerValue::DontKnow
            | AnswerValue::Text(_)
            | AnswerValue::Number(_) => None,
        };
        let text = match &answer.value {
            AnswerValue::Text(text) | AnswerValue::Number(text) => text.clone(),
            AnswerValue::Option(_) | AnswerValue::DontKnow | AnswerValue::NotApplicable { .. } => {
                String::new()
            }
        };
        let day = match answer.basis {
            AnswerBasis::Tested(day) => labels::format_day(day),
            AnswerBasis::Claimed | AnswerBasis::Documented => String::new(),
        };
        Self {
            note: answer.note.clone(),
            evidence: evidence_lines(answer),
            reason,
            text,
            day,
            ..Self::default()
        }
    }

    /// Merges the input with the `stored` answer, which another device may have changed meanwhile.
    /// Untouched fields get the stored text. If both sides changed a text, both versions are kept.
    fn merged_with(&self, stored: Option<&Answer>) -> Self {
        let Some(base) = &self.based_on else { return self.clone() };
        let stored = stored.map_or_else(|| Self::without_answer(&base.note), Self::from_answer);
        Self {
            note: merge(&self.note, &base.note, &stored.note),
            evidence: merge(&self.evidence, &base.evidence, &stored.evidence),
            text: merge(&self.text, &base.text, &stored.text),
            reason: if self.reason == base.reason { stored.reason } else { self.reason.clone() },
            day: if self.day == base.day { stored.day } else { self.day.clone() },
            ..self.clone()
        }
    }

    /// Returns whether any of the fields holds text.
    pub fn has_text(&self) -> bool {
        let texts = [&self.note, &self.evidence, &self.text];
        texts.into_iter().any(|it| !it.is_empty()) || self.reason.is_some()
    }

    /// Returns whether “not applicable” was chosen and isn't saved yet.
    pub fn adds_not_applicable(&self) -> bool {
        let had_reason = self.based_on.as_ref().is_some_and(|it| it.reason.is_some());
        self.dirty && self.reason.is_some() && !had_reason
    }

    /// Returns whether any field differs from the answer before the user typed.
    pub fn is_changed(&self) -> bool {
        let fields = |it: &Self| {
            let texts = [&it.note, &it.evidence, &it.text, &it.day].map(Clone::clone);
            (texts, it.reason.clone())
        };
        let base = self.based_on.as_deref().cloned().unwrap_or_default();
        fields(self) != fields(&base)
    }

    /// Notes that the fields hold unsaved input, and the event that causes it to be saved.
    pub fn mark_unsaved(&mut self, save_trigger: SaveTrigger) {
        self.dirty = true;
        self.save_trigger = save_trigger;
    }

    /// Applies the input to the answer of `card`, and checks it for the mistakes that the user can
    /// correct in a field. Returns `None` if the input clears the answer.
    pub fn checked(
        &self,
        framework: &Framework,
        card: &AnswerCard,
        today: Date,
    ) -> Result<Option<Answer>, FieldProblem> {
        let answer = self.apply(&card.kind, card.answer.as_ref(), today)?;
        match answer.as_ref().and_then(|it| check_answer(framework, &card.id, it, today).err()) {
            Some(AnswerError::NoReason(_)) => Err(FieldProblem::NoReason),
            Some(AnswerError::InFuture(..)) => Err(FieldProblem::FutureDay),
            // Any other mistake is shown as a message when the answer is saved.
            Some(_) | None => Ok(answer),
        }
    }

    /// Applies the input to the `stored` answer. Returns `None` if the input clears the answer.
    fn apply(
        &self,
        kind: &QuestionKind,
        stored: Option<&Answer>,
        today: Date,
    ) -> Result<Option<Answer>, FieldProblem> {
        let Some(value) = self.merged_with(stored).answer_value(kind, stored)? else {
            return Ok(None);
        };
        self.build_answer(value, None, stored, today).map(Some)
    }

    /// Builds an answer from `value`, a chosen `basis`, the typed note and evidence, and the rest
    /// of `stored`.
    ///
    /// If the user typed a day, the basis is a test on that day.
    pub fn build_answer(
        &self,
        value: AnswerValue,
        basis: Option<AnswerBasis>,
        stored: Option<&Answer>,
        today: Date,
    ) -> Result<Answer, FieldProblem> {
        let fields = self.merged_with(stored);
        let typed = fields.evidence.lines().map(|it| Evidence::new(it.trim()));
        let attached = stored.into_iter().flat_map(|it| &it.evidence).filter(|it| is_attached(it));
        let evidence = Some(typed.chain(attached.cloned()).collect());
        let patch = AnswerPatch { value: Some(value), note: Some(fields.note), basis, evidence };
        let mut answer = patch.applied_to(stored).ok_or(FieldProblem::NoAnswer)?;
        let is_test = matches!(answer.basis, AnswerBasis::Tested(_));
        let is_day_typed = self.based_on.as_ref().is_none_or(|it| it.day != self.day);
        if !fields.day.trim().is_empty() && (is_test || is_day_typed) {
            let day = day::parse_relative_day(&fields.day, today).ok_or(FieldProblem::NotADay)?;
            answer.basis = AnswerBasis::Tested(day);
        }
        Ok(answer)
    }

    /// Returns the value that the input stands for; `None` if the question isn't answered.
    fn answer_value(
        &self,
        kind: &QuestionKind,
        stored: Option<&Answer>,
    ) -> Result<Option<AnswerValue>, FieldProblem> {
        if let Some(reason) = self.reason.clone() {
            return Ok(Some(AnswerValue::NotApplicable { reason }));
        }
        let text = self.text.trim();
        let saved = stored.map(|it| it.value.clone());
        if saved.is_none() && text.is_empty() && self.evidence.trim().is_empty() {
            return Ok(None);
        }
        match kind {
            QuestionKind::Levels(_) => saved.ok_or(FieldProblem::NoAnswer).map(Some),
            QuestionKind::Text | QuestionKind::Percent | QuestionKind::Number
                if text.is_empty() =>
            {
                let was_typed =
                    matches!(saved, Some(AnswerValue::Text(_) | AnswerValue::Number(_)) | None);
                if !was_typed {
                    Ok(saved)
                } else if self.note.trim().is_empty() && self.evidence.trim().is_empty() {
                    Ok(None)
                } else {
                    Err(FieldProblem::NoAnswer)
                }
            }
            QuestionKind::Text => Ok(Some(AnswerValue::Text(text.to_owned()))),
            // A stored number is never ambiguous.
            QuestionKind::Number | QuestionKind::Percent if matches!(&saved, Some(AnswerValue::Number(it)) if it == text) => {
                Ok(saved)
            }
            QuestionKind::Number => {
                let number = parse_typed_number(text).ok_or(FieldProblem::NotANumber)?;
                Ok(Some(AnswerValue::Number(number.to_string())))
            }
            QuestionKind::Percent => {
                let number = parse_typed_number(text).ok_or(FieldProblem::NotAPercent)?;
                let is_percent = !number.is_negative() && number <= Exact::whole(100);
                if is_percent {
                    Ok(Some(AnswerValue::Number(number.to_string())))
                } else {
                    Err(FieldProblem::NotAPercent)
                }
            }
        }
    }
}

/// Merges a `typed` and a `stored` text that both began as `base`.
fn merge(typed: &str, base: &str, stored: &str) -> String {
    if typed == base {
        stored.to_owned()
    } else if stored == base || stored.trim() == typed.trim() || stored.is_empty() {
        typed.to_owned()
    } else {
        format!("{stored}\n{typed}")
    }
}

/// Returns whether a piece of evidence is an attachment rather than a typed line.
///
/// An attachment is stored with data that isn't displayed, such as the key of a file, so its stored
/// text differs from its displayed text.
pub(in crate::answer) fn is_attached(evidence: &Evidence) -> bool {
    let stored = evidence.stored_text();
    stored != evidence.to_string() || stored.contains('\n')
}

/// Returns the typed evidence of an answer, one piece per line.
fn evidence_lines(answer: &Answer) -> String {
    let typed = answer.evidence.iter().filter(|it| !is_attached(it));
    let typed: Vec<&str> = typed.map(Evidence::stored_text).collect();
    typed.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn today() -> Date {
        Date::new(2026, 12, 22).unwrap()
    }

    /// Checks `fields` as the input for a question with levels.
    fn check(
        fields: &AnswerFields,
        stored: Option<&Answer>,
    ) -> Result<Option<Answer>, FieldProblem> {
        let card = AnswerCard {
            routine_test: None,
            is_recurring: false,
            id: "staffing.capacity".parse().unwrap(),
            parent_titles: String::new(),
            reference: String::new(),
            text: String::new(),
            guidance: String::new(),
            since_last_time: Vec::new(),
            kind: QuestionKind::Levels(Vec::new()),
            answer: stored.cloned(),
            note: String::new(),
            chosen: None,
            na_why_not: None,
            previous: None,
            evidence: String::new(),
            has_conflict: false,
            is_saving: false,
        };
        let framework = muster_scoring::framework::shipped_framework("five-dimensions").unwrap();
        fields.checked(&framework, &card, today())
    }

    #[test]
    fn typing_keeps_attached_evidence() {
        let attached_link = Evidence::of_text("https://example.org", "log", None);
        let evidence = vec![Evidence::new("a line"), attached_link.clone()];
        let stored = Answer { evidence, ..Answer::new(AnswerValue::DontKnow) };
        let mut fields = AnswerFields::new(Some(&stored));
        assert_eq!(fields.evidence, "a line");
        fields.evidence = "another".to_owned();
        let answer = fields.apply(&QuestionKind::Text, Some(&stored), today()).unwrap().unwrap();
        assert_eq!(answer.evidence, [Evidence::new("another"), attached_link]);
    }

    #[test]
    fn a_note_needs_no_level_but_evidence_does() {
        let fields = AnswerFields { note: "Because".to_owned(), ..AnswerFields::default() };
        let levels = QuestionKind::Levels(Vec::new());
        assert_eq!(fields.apply(&levels, None, today()), Ok(None));
        let proven = AnswerFields { evidence: "Rota".to_owned(), ..fields.clone() };
        assert_eq!(proven.apply(&levels, None, today()), Err(FieldProblem::NoAnswer));
        let stored = Answer::new(AnswerValue::DontKnow);
        let answer = fields.apply(&levels, Some(&stored), today()).unwrap().unwrap();
        assert_eq!((answer.value, answer.note.as_str()), (AnswerValue::DontKnow, "Because"));
    }

    #[test]
    fn not_applicable_needs_a_reason() {
        let mut fields = AnswerFields { reason: Some("  ".to_owned()), ..AnswerFields::default() };
        assert_eq!(check(&fields, None), Err(FieldProblem::NoReason));
        fields.reason = Some(" No ships ".to_owned());
        let answer = check(&fields, None).unwrap().unwrap();
        assert_eq!(answer.value, AnswerValue::NotApplicable { reason: "No ships".to_owned() });
    }

    #[test]
    fn a_percentage_is_a_number_from_0_to_100() {
        let answer = |text: &str| {
            let fields = AnswerFields { text: text.to_owned(), ..AnswerFields::default() };
            fields.apply(&QuestionKind::Percent, None, today())
        };
        let value = |text: &str| answer(text).unwrap().unwrap().value;
        assert_eq!(value("40 %"), AnswerValue::Number("40".to_owned()));
        assert_eq!(value("12,5"), AnswerValue::Number("12.5".to_owned()));
        for wrong in ["101", "-1", "half", "1/3"] {
            assert_eq!(answer(wrong), Err(FieldProblem::NotAPercent), "{wrong}");
        }
        assert_eq!(answer(" "), Ok(None));
    }

    #[test]
    fn a_test_needs_a_valid_day() {
        let day = Date::new(2026, 3, 31).unwrap();
        let stored =
            Answer { basis: AnswerBasis::Tested(day), ..Answer::new(AnswerValue::DontKnow) };
        let mut fields = AnswerFields::new(Some(&stored));
        assert_eq!(
            fields.apply(&QuestionKind::Text, Some(&stored), today()),
            Ok(Some(stored.clone()))
        );
        fields.day = "31.3.".to_owned();
        assert_eq!(
            fields.apply(&QuestionKind::Text, Some(&stored), today()),
            Err(FieldProblem::NotADay)
        );
    }

    #[test]
    fn a_typed_day_marks_an_answer_as_tested_unless_it_is_in_the_future() {
        let claimed = Answer::new(AnswerValue::DontKnow);
        let answer = |day: &str| {
            let fields = AnswerFields { day: day.to_owned(), ..AnswerFields::new(Some(&claimed)) };
            check(&fields, Some(&claimed)).map(|it| it.unwrap().basis)
        };
        let tested = |day: &str| Ok(AnswerBasis::Tested(day.parse().unwrap()));
        assert_eq!(answer(""), Ok(AnswerBasis::Claimed));
        assert_eq!(answer("2026-10-01"), tested("2026-10-01"));
        assert_eq!(answer("yesterday"), tested("2026-12-21"));
        assert_eq!(answer("vor 2 Wochen"), tested("2026-12-08"));
        assert_eq!(answer("in 2 weeks"), Err(FieldProblem::FutureDay));
        assert_eq!(answer("2027-01-01"), Err(FieldProblem::FutureDay));
    }
}
