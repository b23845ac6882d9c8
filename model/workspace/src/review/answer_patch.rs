//! Changes to single fields of an answer. Typed input, arguments, sheets and replies are all merged
//! with the stored answer here.

use muster_scoring::answer::{Answer, AnswerBasis, AnswerValue, evidence::Evidence};

/// New values for some fields of an answer. A field that is `None` keeps its stored value.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AnswerPatch {
    /// A different level resets the basis, unless `basis` is given: a test of level 2 doesn't prove
    /// level 3.
    pub value: Option<AnswerValue>,
    /// An empty note removes the stored one.
    pub note: Option<String>,
    /// Basis of the resulting value.
    pub basis: Option<AnswerBasis>,
    /// The complete list, which replaces the stored one.
    pub evidence: Option<Vec<Evidence>>,
}

impl AnswerPatch {
    /// Returns the `stored` answer with the fields that a user typed. Texts are trimmed, and blank
    /// or duplicate evidence is dropped. Returns `None` if neither has a value.
    pub fn applied_to(self, stored: Option<&Answer>) -> Option<Answer> {
        let value = self.value.map(trimmed);
        let note = self.note.map(|it| it.trim().to_owned());
        let evidence = self.evidence.map(distinct_pieces);
        Self { value, note, basis: self.basis, evidence }.applied_verbatim(stored)
    }

    /// Like [`Self::applied_to`], but keeps every character. Imports need that: an exported sheet
    /// has to be read back unchanged, and the check code of a guest's answers covers their notes.
    pub fn applied_verbatim(self, stored: Option<&Answer>) -> Option<Answer> {
        let old = stored.cloned().or_else(|| self.value.clone().map(Answer::new))?;
        let value = self.value.unwrap_or_else(|| old.value.clone());
        Some(Answer {
            basis: self.basis.unwrap_or_else(|| old.basis_for(&value)),
            value,
            note: self.note.unwrap_or(old.note),
            evidence: self.evidence.unwrap_or(old.evidence),
            recording: old.recording,
        })
    }
}

fn distinct_pieces(evidence: Vec<Evidence>) -> Vec<Evidence> {
    let mut distinct = Vec::new();
    for piece in evidence {
        if !piece.is_blank() && !distinct.contains(&piece) {
            distinct.push(piece);
        }
    }
    distinct
}

/// Returns `value` without white space around its text.
pub(crate) fn trimmed(value: AnswerValue) -> AnswerValue {
    match value {
        AnswerValue::NotApplicable { reason } => {
            AnswerValue::NotApplicable { reason: reason.trim().to_owned() }
        }
        AnswerValue::Text(text) => AnswerValue::Text(text.trim().to_owned()),
        AnswerValue::Option(_) | AnswerValue::DontKnow | AnswerValue::Number(_) => value,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn level(id: &str) -> AnswerValue {
        AnswerValue::Option(id.parse().unwrap())
    }

    #[test]
    fn another_level_keeps_note_and_evidence_but_not_the_basis() {
        let stored = Answer {
            note: "See the rota".to_owned(),
            basis: AnswerBasis::Documented,
            evidence: vec!["rota.xlsx".into()],
            ..Answer::new(level("two"))
        };
        let choose = |id| {
            let patch = AnswerPatch { value: Some(level(id)), ..AnswerPatch::default() };
            patch.applied_to(Some(&stored)).unwrap()
        };
        assert_eq!(choose("two"), stored);
        let basis = AnswerBasis::Claimed;
        assert_eq!(choose("three"), Answer { value: level("three"), basis, ..stored.clone() });
    }

    #[test]
    fn texts_are_trimmed_and_a_note_needs_a_value() {
        let not_applicable = |reason: &str| AnswerValue::NotApplicable { reason: reason.into() };
        let patch = AnswerPatch {
            note: Some(" Sold in May\n".to_owned()),
            evidence: Some(vec!["contract".into(), " ".into(), "contract".into()]),
            ..AnswerPatch::default()
        };
        assert_eq!(patch.clone().applied_to(None), None);
        let patch = AnswerPatch { value: Some(not_applicable(" No ships ")), ..patch };
        let answer = patch.applied_to(None).unwrap();
        assert_eq!(answer.value, not_applicable("No ships"));
        assert_eq!(answer.note, "Sold in May");
        assert_eq!(answer.evidence, [Evidence::new("contract")]);
    }
}
