//! Filters the list of a page by words.

use egui::{Key, Ui};
use muster_base::ids::NodeId;
use muster_core::{navigation::screen::Screen, text::labels};
use muster_scoring::framework::Framework;

use super::PageContext;
use crate::{
    command::{Effect, KeyShortcut},
    widgets::filter,
};

/// The words typed into the filter of a page. They are cleared when another page is shown.
#[derive(Debug, Default)]
pub struct FilterState {
    screen: Screen,
    words: String,
}

impl FilterState {
    /// Clears the filter if `screen` differs from the page shown before.
    pub fn enter_page(&mut self, screen: Screen) {
        if self.screen != screen {
            *self = Self { screen, words: String::new() };
        }
    }

    /// Draws the field. Returns whether Enter was pressed after a word.
    pub fn ui(&mut self, ui: &mut Ui, width: f32) -> bool {
        let field = filter::field(ui, width, &KeyShortcut::FILTER.text(), &mut self.words);
        let is_entered = field.lost_focus() && ui.input(|it| it.key_pressed(Key::Enter));
        is_entered && !self.words.trim().is_empty()
    }

    /// Clears the filter.
    pub fn clear(&mut self) {
        self.words.clear();
    }

    /// Returns the typed words.
    pub fn words(&self) -> FilterWords {
        FilterWords::new(&self.words)
    }
}

/// Opens the first question that the filter has found. Without one, the filter keeps the focus, so
/// that further keys don't answer a question that isn't listed.
pub fn open_first_match<D>(ui: &Ui, cx: &mut PageContext<'_, D>, first: Option<&NodeId>) {
    match first {
        Some(question) => cx.push_effect(Effect::ShowQuestion(Some(question.clone()))),
        None => ui.memory_mut(|it| it.request_focus(filter::id())),
    }
}

/// Words that a text has to contain.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FilterWords(Vec<String>);

impl FilterWords {
    /// Splits the typed text into words.
    pub fn new(typed: &str) -> Self {
        Self(typed.split_whitespace().map(str::to_lowercase).collect())
    }

    /// Returns whether the filter is empty, so that every text matches.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether each word is somewhere in `texts`, in any order and case.
    pub fn are_in<const N: usize>(&self, texts: [&str; N]) -> bool {
        if self.0.is_empty() {
            return true;
        }
        let texts = texts.map(str::to_lowercase);
        self.0.iter().all(|word| texts.iter().any(|it| it.contains(word)))
    }

    /// Returns whether each word is in `title` or in the details of the question, such as its
    /// guidance and levels.
    pub fn are_in_question(
        &self,
        framework: Option<&Framework>,
        question: &NodeId,
        title: &str,
    ) -> bool {
        if self.are_in([title]) {
            return true;
        }
        let node = framework.and_then(|it| Some((it, it.node(question)?)));
        node.is_some_and(|(framework, node)| {
            self.are_in([title, &labels::question_search_text(framework, node)])
        })
    }
}

#[cfg(test)]
mod tests {
    use super::FilterWords;

    #[test]
    fn a_text_matches_if_it_has_every_word_in_any_order_and_case() {
        let words = FilterWords::new(" Backup test ");
        assert!(words.are_in(["R3 How often do you TEST", "the backups?"]));
        assert!(!words.are_in(["R3 How often do you make backups?"]));
        assert!(FilterWords::new("  ").are_in(["anything"]));
    }
}
