//! Facts about the shipped frameworks that matter only for asking. They lie beside the packs, so
//! they hold for every edition.

use std::{collections::BTreeMap, sync::LazyLock};

use muster_base::ids::NodeId;

use super::{Framework, LocalizedText, Node};

/// The framework with a closing question, and that question.
const CLOSING_QUESTION: (&str, &str) = ("five-dimensions", "leadership.night");

/// Sentences about levels that build on each other, by framework and scale.
static LEVEL_NOTES: LazyLock<BTreeMap<&str, BTreeMap<&str, LocalizedText>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../assets/asking/levels.json")).unwrap_or_default()
});

impl Framework {
    /// Returns the open question that every respondent gets, whatever else they are asked.
    pub fn closing_question(&self) -> Option<&Node> {
        let (_, id) = CLOSING_QUESTION;
        self.node(&id.parse().ok()?).filter(|it| self.is_closing_question(&it.id))
    }

    pub fn is_closing_question(&self, question: &NodeId) -> bool {
        (self.pack().id.as_str(), question.as_str()) == CLOSING_QUESTION
    }

    /// Returns the sentence that says which levels of `question` include lower ones, if any do.
    pub fn level_note(&self, question: &Node) -> Option<&str> {
        let scales = LEVEL_NOTES.get(self.pack().id.as_str())?;
        Some(self.localized(scales.get(question.scale.as_ref()?.as_str())?))
    }
}
