//! Check that an answer fits its question: a valid level, number or text, within the limits of
//! length.

use muster_base::{
    exact::Exact,
    ids::{NodeId, OptionId},
    time::Date,
};

use crate::{
    answer::{Answer, AnswerValue},
    framework::{Framework, Node, OpenAnswerKind, Permission},
};

/// Maximum length of each text of an answer, in KiB: about ten pages.
pub const MAX_TEXT_KIB: usize = 32;
/// Maximum number of pieces of evidence of an answer.
pub const MAX_EVIDENCE: usize = 64;

/// Reason why an answer doesn't fit its question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnswerError {
    /// The framework has no such question.
    NoQuestion(NodeId),
    /// The scale has no such option.
    NoOption {
        question: NodeId,
        option: OptionId,
        /// Ids of the available options, separated by commas.
        known: String,
    },
    /// A level was given, but the question takes text or a number.
    LevelForOpenQuestion(NodeId, AcceptedInput),
    /// Text or a number was given, but the question takes a level.
    LevelRequired(NodeId),
    /// Not applicable is not allowed here.
    NotApplicableDenied(NodeId),
    /// Not applicable without a reason.
    NoReason(NodeId),
    /// The answer to an open question isn't of the kind that it accepts: text, a number, or a share
    /// from 0 to 100.
    WrongKindOfInput(NodeId, AcceptedInput),
    /// A text is too long.
    TooLong(NodeId, AnswerPart),
    /// There is too much evidence.
    TooMuchEvidence(NodeId),
    /// The date of a test or of evidence is in the future.
    InFuture(NodeId, Date),
}

/// Kind of answer that an open question accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AcceptedInput {
    /// Free text.
    Text,
    /// A share from 0 to 100.
    Share,
    /// Any number.
    Number,
}

/// A text within an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnswerPart {
    /// The note.
    Note,
    /// The evidence.
    Evidence,
    /// The answer to an open question.
    Text,
    /// The reason for “not applicable”.
    Reason,
}

impl AcceptedInput {
    fn new(open: &OpenAnswerKind) -> Self {
        match open {
            OpenAnswerKind::Text => Self::Text,
            OpenAnswerKind::Percent => Self::Share,
            OpenAnswerKind::Number => Self::Number,
        }
    }
}

impl Framework {
    /// Checks that `answer` fits `question`.
    ///
    /// # Errors
    ///
    /// Returns the reason why it doesn't fit.
    pub fn check_answer(&self, question: &NodeId, answer: &Answer) -> Result<(), AnswerError> {
        let node = self.node(question).filter(|it| it.is_question());
        let node = node.ok_or_else(|| AnswerError::NoQuestion(question.clone()))?;
        self.check_value(node, &answer.value)?;
        let evidence = answer.evidence.iter().map(|it| it.stored_text().len()).sum::<usize>();
        if is_too_long(answer.note.len()) {
            return Err(AnswerError::TooLong(question.clone(), AnswerPart::Note));
        }
        if answer.evidence.len() > MAX_EVIDENCE {
            return Err(AnswerError::TooMuchEvidence(question.clone()));
        }
        if is_too_long(evidence) {
            return Err(AnswerError::TooLong(question.clone(), AnswerPart::Evidence));
        }
        Ok(())
    }

    fn check_value(&self, node: &Node, answer_value: &AnswerValue) -> Result<(), AnswerError> {
        let id = || node.id.clone();
        match answer_value {
            AnswerValue::DontKnow => Ok(()),
            AnswerValue::NotApplicable { reason } => self.check_not_applicable(node, reason),
            AnswerValue::Option(option) => self.check_option(node, option),
            AnswerValue::Text(text) if is_too_long(text.len()) => {
                Err(AnswerError::TooLong(id(), AnswerPart::Text))
            }
            AnswerValue::Text(_) => match (&node.scale, &node.answer) {
                (None, None | Some(OpenAnswerKind::Text)) => Ok(()),
                (None, Some(open)) => {
                    Err(AnswerError::WrongKindOfInput(id(), AcceptedInput::new(open)))
                }
                (Some(_), _) => Err(AnswerError::LevelRequired(id())),
            },
            AnswerValue::Number(number) => match (&node.scale, &node.answer) {
                (None, Some(open @ (OpenAnswerKind::Percent | OpenAnswerKind::Number))) => {
                    let value = number.parse::<Exact>().ok();
                    let is_valid =
                        value.is_some_and(|it| *open == OpenAnswerKind::Number || is_share(&it));
                    if is_valid {
                        Ok(())
                    } else {
                        Err(AnswerError::WrongKindOfInput(id(), AcceptedInput::new(open)))
                    }
                }
                (None, _) => Err(AnswerError::WrongKindOfInput(id(), AcceptedInput::Text)),
                (Some(_), _) => Err(AnswerError::LevelRequired(id())),
            },
        }
    }

    fn check_not_applicable(&self, node: &Node, reason: &str) -> Result<(), AnswerError> {
        let denied = self.scale_of(node).is_some_and(|it| it.na == Permission::Deny);
        if denied {
            return Err(AnswerError::NotApplicableDenied(node.id.clone()));
        }
        if reason.trim().is_empty() {
            return Err(AnswerError::NoReason(node.id.clone()));
        }
        if is_too_long(reason.len()) {
            return Err(AnswerError::TooLong(node.id.clone(), AnswerPart::Reason));
        }
        Ok(())
    }

    fn check_option(&self, node: &Node, option: &OptionId) -> Result<(), AnswerError> {
        let Some(scale) = self.scale_of(node) else {
            let open = node.answer.as_ref().unwrap_or(&OpenAnswerKind::Text);
            return Err(AnswerError::LevelForOpenQuestion(
                node.id.clone(),
                AcceptedInput::new(open),
            ));
        };
        if scale.option(option).is_some() {
            return Ok(());
        }
        let known: Vec<&str> = scale.options.iter().map(|it| it.id.as_str()).collect();
        Err(AnswerError::NoOption {
            question: node.id.clone(),
            option: option.clone(),
            known: known.join(", "),
        })
    }
}

fn is_too_long(bytes: usize) -> bool {
    bytes > MAX_TEXT_KIB << 10
}

fn is_share(value: &Exact) -> bool {
    (Exact::whole(0)..=Exact::whole(100)).contains(value)
}
