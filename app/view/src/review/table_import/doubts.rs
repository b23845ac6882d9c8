//! The doubts about a table of answers in words, each with the choices that settle it.

use std::collections::BTreeSet;

use muster_formats::answer_table::{
    AnswerKey, CellEdit, ColumnMeaning, LevelChoice, PersonMatch, QuestionsIn, SkipReason,
    TableAnswer, TableDoubt,
};
use muster_model::{answer::AnswerValue, framework::Node, names::is_same_name};
use muster_system::local_time;

use super::{TableChoice, TableImport, selectors::scale_name};
use crate::{
    mapping::{MappingDoubt, MappingView, Offer, one_line},
    review::questions_below,
    text::i18n::tr,
    use_case::{Doubt, DoubtKind},
};

/// Most open cells or words that are asked about at a time, and most names in a sentence.
const FEW: usize = 5;

type OfferedDoubt = MappingDoubt<TableChoice>;

fn doubt(
    kind: DoubtKind,
    text: impl Into<String>,
    offers: impl IntoIterator<Item = Offer<TableChoice>>,
) -> OfferedDoubt {
    MappingDoubt { offers: offers.into_iter().collect(), ..MappingDoubt::new(kind, text) }
}

/// Joins the first few of the distinct `names`.
fn list_few(names: impl IntoIterator<Item = String>) -> String {
    let mut seen = BTreeSet::new();
    let distinct: Vec<String> = names.into_iter().filter(|it| seen.insert(it.clone())).collect();
    match distinct.split_at_checked(FEW) {
        Some((first, rest @ [_, _, ..])) => {
            tr!("tables-and-more", names = first.join(", "), n = rest.len())
        }
        Some(_) | None => distinct.join(", "),
    }
}

impl TableImport {
    /// Returns the reason why nothing can be imported with the current choices.
    pub fn obstacle(&self) -> Option<String> {
        let layout = &self.mapping.layout;
        let sentence = if layout.questions_in == QuestionsIn::Unknown {
            tr!("tables-needs-questions")
        } else if !self.mapping.columns.values().any(ColumnMeaning::has_answers) {
            tr!("tables-needs-answers")
        } else if layout.rates_groups && self.running_review().is_some() {
            tr!("tables-only-groups")
        } else if self.reading.is_scale_open() {
            tr!("tables-needs-scale")
        } else if self.reading.answers() == 0 {
            tr!("tables-no-answers")
        } else if self.needs_respondent() {
            tr!("tables-needs-person")
        } else {
            return None;
        };
        Some(sentence.to_owned())
    }

    /// Returns the doubts without their choices.
    pub fn doubts(&self) -> Vec<Doubt> {
        MappingView { doubts: self.mapping_doubts(), ..MappingView::default() }.plain_doubts()
    }

    pub(super) fn has_doubt(&self, doubt: TableDoubt) -> bool {
        self.reading.doubts.contains(&doubt) && !self.settled.contains(&doubt)
    }

    pub(super) fn mapping_doubts(&self) -> Vec<OfferedDoubt> {
        let name = self.framework.localized(&self.framework.pack().title);
        if self.mapping.layout.questions_in == QuestionsIn::Unknown {
            return vec![doubt(DoubtKind::Guess, tr!("tables-other-questions", name = name), [])];
        }
        let mut all = self.replacement_doubts();
        all.extend(self.old_submissions_doubt());
        all.extend(self.removed_people_doubt());
        if self.is_framework_guessed {
            let right = Offer::new(tr!("tables-right"), self.framework_choice());
            all.push(doubt(DoubtKind::Guess, tr!("tables-doubt-framework", name = name), [right]));
        }
        all.extend(
            self.reading.doubts.difference(&self.settled).flat_map(|it| self.describe_doubt(*it)),
        );
        if self.reading.lost_gaps > 0 && self.running_review().is_none() {
            all.push(doubt(
                DoubtKind::Loss,
                tr!("tables-doubt-gaps", n = self.reading.lost_gaps),
                [],
            ));
        }
        all.extend(self.missing_groups_doubt());
        all
    }

    /// Names the groups that a table of groups leaves without a score.
    fn missing_groups_doubt(&self) -> Option<OfferedDoubt> {
        if !self.mapping.layout.rates_groups || self.obstacle().is_some() {
            return None;
        }
        let content = &self.reading.content;
        let scores = &content.numbers.as_ref()?.scores;
        let mut missing = Vec::new();
        let mut to_visit: Vec<&Node> = self.framework.dimensions().iter().rev().collect();
        while let Some(node) = to_visit.pop() {
            if scores.contains_key(&node.id) || content.out_of_scope.contains(&node.id) {
                continue;
            }
            if node.children.iter().any(|it| !it.children.is_empty()) {
                to_visit.extend(node.children.iter().rev());
            } else if !questions_below(node).is_empty() {
                missing.push(self.question_name(&node.id));
            }
        }
        if missing.is_empty() {
            return None;
        }
        let names = list_few(missing);
        Some(doubt(DoubtKind::Note, tr!("tables-doubt-missing", names = &names), []))
    }

    fn describe_doubt(&self, subject: TableDoubt) -> Vec<OfferedDoubt> {
        let (reading, right) =
            (&self.reading, [Offer::new(tr!("tables-right"), TableChoice::Confirm(subject))]);
        let people = |found| reading.people.iter().filter(move |it| it.found == found);
        vec![match subject {
            TableDoubt::Tabs => {
                let name = list_few(
                    self.mapping.layout.tabs.iter().map(|it| self.file.tab_name(it.tab).to_owned()),
                );
                doubt(DoubtKind::Guess, tr!("tables-doubt-sheet", name = name), self.tab_offers())
            }
            TableDoubt::Columns => self.column_doubt(),
            TableDoubt::Scale => self.scale_doubt(),
            TableDoubt::Words => doubt(DoubtKind::Guess, tr!("tables-doubt-levels"), right),
            TableDoubt::Wording => doubt(DoubtKind::Guess, tr!("tables-doubt-wording"), right),
            TableDoubt::LikelyPeople => return Vec::from_iter(self.likely_people_doubt()),
            TableDoubt::NewPeople if self.mapping.layout.rates_groups => {
                doubt(DoubtKind::Guess, tr!("tables-median"), right)
            }
            TableDoubt::NewPeople => {
                let names = list_few(people(PersonMatch::New).map(|it| it.name.clone()));
                doubt(DoubtKind::Guess, tr!("tables-doubt-new", names = names), right)
            }
            TableDoubt::Resubmitted => return Vec::from_iter(self.resubmission_doubt()),
            TableDoubt::Rows(SkipReason::NotRecordable) => {
                let names = list_few(people(PersonMatch::NotRecordable).map(|it| it.name.clone()));
                doubt(DoubtKind::Loss, tr!("tables-doubt-members", names = names), [])
            }
            TableDoubt::Rows(reason) => {
                let take = SkipReason::DOUBTFUL
                    .contains(&reason)
                    .then(|| Offer::new(tr!("tables-take"), TableChoice::Take(reason)));
                let kind = if reason == SkipReason::UnknownId {
                    DoubtKind::Loss
                } else {
                    DoubtKind::Guess
                };
                doubt(kind, one_line(&self.describe_skipped(reason), 140), take)
            }
            TableDoubt::OpenCells if reading.is_scale_open() => return Vec::new(),
            TableDoubt::OpenCells => return self.cell_doubts(),
            TableDoubt::Unanswered => doubt(DoubtKind::Loss, tr!("tables-doubt-loss"), []),
            TableDoubt::Comments => doubt(DoubtKind::Loss, tr!("tables-doubt-comments"), []),
        }]
    }

    fn scale_doubt(&self) -> OfferedDoubt {
        match self.reading.scale {
            Some(it) => {
                let right = Offer::new(
                    tr!("tables-scale-right", scale = scale_name(it)),
                    TableChoice::Scale(it),
                );
                doubt(DoubtKind::Guess, tr!("tables-doubt-scale", scale = scale_name(it)), [right])
            }
            None => doubt(DoubtKind::Guess, tr!("tables-doubt-no-scale"), self.scale_offers()),
        }
    }

    fn column_doubt(&self) -> OfferedDoubt {
        let rivals = &self.reading.rival_columns;
        let others = list_few(rivals.iter().map(|it| self.column_name(*it)));
        let right = [Offer::new(tr!("tables-right"), TableChoice::Confirm(TableDoubt::Columns))];
        let Some(level) = self.mapping.columns_of(&ColumnMeaning::Level(None)).next() else {
            return doubt(DoubtKind::Guess, tr!("tables-doubt-unused", others = others), right);
        };
        let name = self.column_name(level);
        if rivals.is_empty() {
            return doubt(DoubtKind::Guess, tr!("tables-doubt-vague", name = name), right);
        }
        let all: Vec<usize> = [level].into_iter().chain(rivals.iter().copied()).collect();
        let offers = all.iter().map(|it| {
            Offer::new(
                one_line(&self.column_name(*it), 24),
                TableChoice::Column(*it, Some(ColumnMeaning::Level(None))),
            )
        });
        let people =
            Offer::new(tr!("tables-each-a-person"), TableChoice::ColumnsArePeople(all.clone()));
        doubt(
            DoubtKind::Guess,
            tr!("tables-doubt-column", name = name, others = others),
            offers.chain([people]),
        )
    }

    /// Asks about uncertain matches, unless an earlier import has recorded their answers.
    fn likely_people_doubt(&self) -> Option<OfferedDoubt> {
        let is_recorded = |name: &str| {
            let mut all = self.changes.iter();
            all.any(|it| it.contact.name == name && it.answers.is_empty() && it.kept == 0)
        };
        let people = self.reading.people.iter();
        let open = people.filter(|it| it.found == PersonMatch::Likely && !is_recorded(&it.name));
        let names = list_few(open.map(|it| {
            format!("{} → {}", if it.label == it.name { &it.address } else { &it.label }, it.name)
        }));
        let right = Offer::new(tr!("tables-right"), TableChoice::Confirm(TableDoubt::LikelyPeople));
        (!names.is_empty())
            .then(|| doubt(DoubtKind::Guess, tr!("tables-doubt-people", names = &names), [right]))
    }

    /// Asks about second submissions, unless an earlier import has recorded them.
    fn resubmission_doubt(&self) -> Option<OfferedDoubt> {
        let is_recorded = |name: &String| {
            self.changes.iter().any(|it| it.contact.name == *name && it.answers.is_empty())
        };
        let names =
            list_few(self.reading.resubmitted.iter().filter(|it| !is_recorded(it)).cloned());
        let offers = [(tr!("tables-use-later"), false), (tr!("tables-use-first"), true)];
        let offers =
            offers.map(|(label, it)| Offer::new(label, TableChoice::KeepFirstSubmission(it)));
        (!names.is_empty())
            .then(|| doubt(DoubtKind::Guess, tr!("tables-doubt-twice", names = &names), offers))
    }

    /// Asks about submissions from before the review. A form that is used again still has those of the last review.
    fn old_submissions_doubt(&self) -> Option<OfferedDoubt> {
        let review = self.fitting_review()?;
        self.context.workspace.review_before(review)?;
        let start = local_time::local_day(review.opened);
        let has_changes = |name: &str| {
            self.changes.iter().any(|it| it.contact.name == name && !it.answers.is_empty())
        };
        let people = self.reading.people.iter().filter(|it| {
            it.found != PersonMatch::LeftOut
                && it.day.is_some_and(|day| day < start)
                && has_changes(&it.name)
        });
        let labels: Vec<String> = people.map(|it| it.label.clone()).collect();
        if labels.is_empty() {
            return None;
        }
        let text = tr!("tables-doubt-old", names = list_few(labels.iter().cloned()));
        let offer = Offer::new(tr!("tables-leave-out-old"), TableChoice::LeaveOutPeople(labels));
        Some(doubt(DoubtKind::Loss, text, [offer]))
    }

    /// Asks about new people with the name of a removed member. Every later export of a form still has their answers.
    fn removed_people_doubt(&self) -> Option<OfferedDoubt> {
        self.running_review()?;
        let members = &self.context.workspace.members;
        let people = self.reading.people.iter().filter(|person| {
            person.found == PersonMatch::New
                && members
                    .values()
                    .any(|it| it.removed.is_some() && is_same_name(&it.name, &person.name))
        });
        let labels: Vec<String> = people.map(|it| it.label.clone()).collect();
        if labels.is_empty() {
            return None;
        }
        let text = tr!("tables-doubt-removed", names = list_few(labels.iter().cloned()));
        let offer = Offer::new(tr!("tables-leave-out"), TableChoice::LeaveOutPeople(labels));
        Some(doubt(DoubtKind::Guess, text, [offer]))
    }

    fn replacement_doubts(&self) -> Vec<OfferedDoubt> {
        let replace = || Offer::new(tr!("tables-replace"), TableChoice::Replace(true));
        let (mut replaced, mut kept, mut all) = (Vec::new(), Vec::new(), Vec::new());
        for person in self.changes.iter() {
            let name = &person.contact.name;
            replaced.extend(
                person.answers.iter().filter(|it| it.before.is_some()).map(|_| name.clone()),
            );
            kept.extend(std::iter::repeat_n(name.clone(), person.kept));
        }
        if !replaced.is_empty() && self.replaces.is_none() {
            let text = tr!(
                "tables-doubt-replace",
                n = replaced.len(),
                names = list_few(replaced.iter().cloned())
            );
            all.push(doubt(
                DoubtKind::Loss,
                text,
                [Offer::new(tr!("tables-keep"), TableChoice::Replace(false))],
            ));
        }
        if !kept.is_empty() {
            let text =
                tr!("tables-doubt-kept", n = kept.len(), names = list_few(kept.iter().cloned()));
            all.push(doubt(DoubtKind::Note, text, [replace()]));
        }
        all
    }

    /// Asks about the first open cells. Words that several cells have are asked about once.
    fn cell_doubts(&self) -> Vec<OfferedDoubt> {
        let mut asked = BTreeSet::new();
        let doubts = self.reading.open_cells().filter_map(|(key, cell)| {
            let mut values = self.reading.values.iter();
            let Some(value) = values.find(|it| {
                it.words == cell.words && it.count > 1 && it.choice == LevelChoice::LeaveOut
            }) else {
                return Some(self.cell_doubt(key, cell));
            };
            let text =
                || tr!("tables-doubt-word", words = one_line(&value.text, 60), n = value.count);
            asked
                .insert(&value.text)
                .then(|| doubt(DoubtKind::Loss, text(), self.level_selector(value).options))
        });
        doubts.take(FEW).collect()
    }

    fn cell_doubt(&self, key: &AnswerKey, cell: &TableAnswer) -> OfferedDoubt {
        let (person, id) = key;
        let words = one_line(if cell.words.is_empty() { &cell.note } else { &cell.words }, 80);
        let question = person.as_ref().map_or_else(
            || self.question_name(id),
            |it| format!("{it}, {}", self.question_name(id)),
        );
        let named = self.reading.alternatives(&cell.words);
        let (text, choices) = if named.len() == 2 {
            (
                tr!("tables-doubt-two-levels", question = question, words = words),
                Vec::from_iter(named),
            )
        } else {
            (tr!("tables-doubt-cell", question = question, words = words), self.choices(id))
        };
        let offers = choices.into_iter().map(|choice| {
            let value = match choice {
                LevelChoice::Level(number) => self
                    .scale(id)
                    .and_then(|it| it.level_by_number(number))
                    .map(|it| AnswerValue::Option(it.id.clone())),
                LevelChoice::NotApplicable => Some(AnswerValue::NotApplicable {
                    reason: if cell.words.is_empty() { &cell.note } else { &cell.words }.clone(),
                }),
                LevelChoice::DontKnow => Some(AnswerValue::DontKnow),
                LevelChoice::LeaveOut => None,
            };
            let edit = CellEdit { is_ticked: Some(value.is_some()), value, note: None };
            Offer::new(self.choice_name(id, choice), TableChoice::Cells(vec![(cell.cell, edit)]))
        });
        // Lines repeat where several tabs are read.
        let row = self
            .reading
            .table
            .rows()
            .nth(cell.cell.0)
            .filter(|_| self.mapping.layout.tabs.len() == 1);
        MappingDoubt {
            cell: row.map(|it| (it.0, cell.cell.1)),
            ..doubt(DoubtKind::Loss, text, offers)
        }
    }
}
