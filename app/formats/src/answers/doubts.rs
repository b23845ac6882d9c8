//! The one list of what may be wrong with a reading.

use super::{LevelChoice, PersonMatch, SkipReason, TableLayout, TableMapping, TableReading};

/// A part of a reading that the user has to check, the most basic first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TableDoubt {
    /// Another tab has answers too.
    Tabs,
    /// Another column could have answers.
    Columns,
    /// The table doesn't prove the scale of its numbers.
    Scale,
    /// The table has numbers where the framework has states, and the user hasn't said what they
    /// mean.
    Numbers,
    /// The level of a word is only proposed.
    Words,
    /// Questions are found by a similar wording.
    Wording,
    /// People are taken for members whose name or address differs.
    LikelyPeople,
    /// People would be added as guests.
    NewPeople,
    /// People submitted a form again.
    Resubmitted,
    /// Rows with answers are left out for this reason.
    Rows(SkipReason),
    /// Cells have words that give no answer.
    OpenCells,
    /// More than a tenth of the questions have no answer.
    Unanswered,
    /// Cells have comments, which may qualify their answers.
    Comments,
}

impl TableReading {
    /// Returns whether `doubt` is about nothing that it wasn't about in the `earlier` reading.
    pub fn has_same_subject(&self, earlier: &Self, doubt: TableDoubt) -> bool {
        match doubt {
            TableDoubt::Words => self
                .values
                .iter()
                .all(|it| it.is_certain || earlier.values.iter().any(|old| old.text == it.text)),
            TableDoubt::LikelyPeople | TableDoubt::NewPeople => {
                self.people.iter().all(|it| earlier.people.iter().any(|old| old.label == it.label))
            }
            TableDoubt::Resubmitted => self.resubmitted.is_subset(&earlier.resubmitted),
            TableDoubt::Tabs
            | TableDoubt::Columns
            | TableDoubt::Scale
            | TableDoubt::Numbers
            | TableDoubt::Wording
            | TableDoubt::Rows(_)
            | TableDoubt::OpenCells
            | TableDoubt::Unanswered
            | TableDoubt::Comments => true,
        }
    }

    /// Adds the doubts that follow from the outcome. `layouts` are all tables of the file.
    pub(super) fn add_doubts(&mut self, mapping: &TableMapping, layouts: &[TableLayout]) {
        let own = &mapping.layout;
        let mut tabs = layouts
            .iter()
            .filter(|it| own.rates_groups || !it.rates_groups)
            .flat_map(|it| &it.tabs);

        let has_people = |found| self.people.iter().any(|it| it.found == found);
        let unanswered = self.skipped.get(&SkipReason::Unanswered).map_or(0, Vec::len);
        let found = [
            (TableDoubt::Tabs, tabs.any(|other| own.tabs.iter().all(|it| it.tab != other.tab))),
            (TableDoubt::Columns, !self.rival_columns.is_empty()),
            (
                TableDoubt::Words,
                self.values.iter().any(|it| !it.is_certain && it.choice != LevelChoice::LeaveOut)
                    || self.statuses.iter().any(|it| !it.is_certain),
            ),
            (
                TableDoubt::Wording,
                self.inexact
                    .iter()
                    .any(|(text, id)| id.is_some() && !mapping.questions.contains_key(text)),
            ),
            (TableDoubt::LikelyPeople, has_people(PersonMatch::Likely)),
            (TableDoubt::NewPeople, has_people(PersonMatch::New)),
            (TableDoubt::Resubmitted, !self.resubmitted.is_empty()),
            (TableDoubt::OpenCells, self.open_cells().next().is_some()),
            (
                TableDoubt::Unanswered,
                self.people.len() < 2
                    && !self.is_export
                    && !super::is_report(&self.table.headings)
                    && unanswered.saturating_mul(9) > self.answers(),
            ),
        ];
        self.doubts
            .extend(found.into_iter().filter(|&(_, applies)| applies).map(|(doubt, _)| doubt));
        let reasons = SkipReason::DOUBTFUL.into_iter().chain([
            SkipReason::UnknownId,
            SkipReason::Repeated,
            SkipReason::Untitled,
            SkipReason::NotRecordable,
        ]);
        self.doubts
            .extend(reasons.filter(|it| self.skipped.contains_key(it)).map(TableDoubt::Rows));
    }
}
