//! The doubts about a table in words, each with the choices that settle it.

use std::collections::BTreeSet;

use muster_base::{exact::Exact, names::is_same_name};
use muster_formats::{
    ImportError, ImportProblem,
    answers::{
        AnswerKey, CellEdit, ColumnMeaning, LevelChoice, MappedValue, PersonMatch, QuestionsIn,
        SkipReason, TableAnswer, TableDoubt, TableKind,
    },
};
use muster_scoring::answer::AnswerValue;

use super::{
    TableChoice, TableImport, TableUse, selectors::scale_name, sentences::describe_problem,
};
use crate::{
    import::mapping::{MappingDoubt, Offer, one_line},
    text::{advice::Advice, i18n::tr},
    use_case::{Doubt, DoubtKind},
};

/// Most open cells or words that are asked about at a time, and most names in a sentence.
const FEW: usize = 5;
/// Most ways that are offered to divide numbers into states.
const MAX_THRESHOLDS: usize = 25;

fn doubt(
    kind: DoubtKind,
    text: impl Into<String>,
    offers: impl IntoIterator<Item = Offer>,
) -> MappingDoubt {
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
        if let Some(problem) = self.problems().first() {
            return Some(describe_problem(problem).headline);
        }
        if let (Err(why), _) | (_, Some(Err(why))) = (&self.plan_changes, &self.wording) {
            return Some(why.clone());
        }
        let layout = &self.mapping.layout;
        let sentence = if self.purpose == TableUse::Actions {
            return self.reading.actions.is_empty().then(|| tr!("plan-import-no-title").to_owned());
        } else if self.lacks_questions() {
            tr!("tables-needs-questions")
        } else if self.needs_column() {
            tr!("tables-needs-column")
        } else if self.reading.is_scale_open() && self.wording.is_none() {
            tr!("tables-needs-scale")
        } else if self.purpose == TableUse::Questions {
            return None;
        } else if !self.mapping.columns.values().any(ColumnMeaning::has_answers) {
            tr!("tables-needs-answers")
        } else if layout.rates_groups && self.running_review().is_some() {
            tr!("tables-only-groups")
        } else if self.has_doubt(TableDoubt::Numbers) {
            tr!("tables-needs-numbers")
        } else if self.reading.answers() == 0 && self.changes.is_empty() {
            tr!("tables-no-answers")
        } else if self.needs_respondent() {
            tr!("tables-needs-person")
        } else {
            return None;
        };
        Some(sentence.to_owned())
    }

    /// Returns whether two columns give different results, and the user hasn't chosen one.
    pub fn needs_column(&self) -> bool {
        self.reading.is_contradicted && self.has_doubt(TableDoubt::Columns)
    }

    /// Returns the mistakes that have to be corrected in the file.
    pub fn problems(&self) -> Vec<&ImportProblem> {
        match &self.own {
            None | Some(Ok(_) | Err(ImportError::Unknown(_))) => {
                self.reading.problems.iter().collect()
            }
            Some(Err(err)) => err.problems(),
        }
    }

    pub(super) fn lacks_questions(&self) -> bool {
        match self.kind() {
            TableKind::Ratings => self.mapping.layout.questions_in == QuestionsIn::Unknown,
            TableKind::OwnQuestions => self.own_questions().is_none(),
            TableKind::Actions => false,
        }
    }

    /// Returns whether the numbers of the table still wait for their meaning.
    pub(super) fn are_numbers_open(&self) -> bool {
        self.reading.is_scale_open() || self.has_doubt(TableDoubt::Numbers)
    }

    /// Returns the doubts without their choices, and one for all that the view only marks as
    /// proposed.
    pub fn doubts(&self) -> Vec<Doubt> {
        let mut all = self.mapping_doubts();
        if self.is_framework_proposed()
            || [TableDoubt::Tabs, TableDoubt::Words, TableDoubt::Wording]
                .into_iter()
                .any(|it| self.has_doubt(it))
        {
            all.push(doubt(DoubtKind::Guess, tr!("tables-doubt-proposed"), []));
        }
        all.into_iter()
            .map(|it| Doubt { kind: it.kind, advice: Advice::new(it.text, "") })
            .collect()
    }

    pub(super) fn is_framework_proposed(&self) -> bool {
        self.is_framework_guessed || self.own.is_some() && self.purpose == TableUse::EarlierReview
    }

    pub(super) fn has_doubt(&self, doubt: TableDoubt) -> bool {
        let applies = self.purpose != TableUse::Questions
            || matches!(doubt, TableDoubt::Tabs | TableDoubt::Scale);
        applies && self.reading.doubts.contains(&doubt) && !self.settled.contains(&doubt)
    }

    pub(super) fn mapping_doubts(&self) -> Vec<MappingDoubt> {
        let name = self.framework.localized(&self.framework.pack().title);
        if self.lacks_questions() {
            let text = tr!("tables-other-questions", name = name);
            return Vec::from_iter(
                self.own
                    .is_none()
                    .then(|| doubt(DoubtKind::Guess, text, self.own_questions_offer())),
            );
        }
        let mut all = self.replacement_doubts();
        all.extend(self.rest_offer());
        all.extend(self.removed_people_doubt());

        all.extend(
            self.reading
                .doubts
                .iter()
                .filter(|it| self.has_doubt(**it))
                .flat_map(|it| self.describe_doubt(*it)),
        );
        all.extend(self.scope_doubt());
        if self.reading.lost_gaps > 0 && self.purpose == TableUse::EarlierReview {
            all.push(doubt(
                DoubtKind::Loss,
                tr!("tables-doubt-gaps", n = self.reading.lost_gaps),
                [],
            ));
        }
        if let Ok(changes) = &self.plan_changes
            && !changes.older.is_empty()
        {
            let restore = Offer::new(tr!("mapping-restore"), TableChoice::RestoreOlder);
            all.push(doubt(
                DoubtKind::Note,
                tr!("mapping-older", n = changes.older.len()),
                [restore],
            ));
        }
        all
    }

    fn own_questions_offer(&self) -> Option<Offer> {
        let is_possible = self.own.is_none() && self.context.allows(TableUse::EarlierReview);
        is_possible
            .then(|| Offer::new(tr!("tables-use-as-questions"), TableChoice::Framework(None)))
    }

    /// Asks what the numbers mean. Each offer lets the best state begin at another number, and
    /// spells out the rest.
    fn numbers_doubt(&self) -> MappingDoubt {
        let mut values: Vec<&MappedValue> = self
            .reading
            .values
            .iter()
            .filter(|it| it.number.is_some() && it.text == it.words)
            .collect();
        values.sort_by_key(|it| &it.number);
        let offer = |start: usize| {
            let question = &values.first()?.question;
            let levels: Vec<_> = self.scale(question)?.numbered_levels().collect();
            let lowest = levels.first()?;
            let best = levels.last()?;
            let partly = levels.iter().rfind(|(_, level)| level.met == Some(false))?;
            let level = |(position, value): (usize, &&MappedValue)| {
                let is_lowest = position == 0 && value.number <= Some(Exact::one());
                let level = if position >= start {
                    best
                } else if is_lowest {
                    lowest
                } else {
                    partly
                };
                (value.text.clone(), LevelChoice::Level(level.0))
            };
            let chosen: Vec<_> = values.iter().enumerate().map(level).collect();
            let parts =
                chosen.chunk_by(|&(_, one), &(_, next)| one == next).rev().filter_map(|run| {
                    let first = run.first()?;
                    let last = run.last()?;
                    let name = self.short_choice_name(question, first.1);
                    Some(if run.len() == 1 {
                        format!("{}: {name}", first.0)
                    } else {
                        format!("{}–{}: {name}", first.0, last.0)
                    })
                });
            let label = parts.collect::<Vec<_>>().join(", ");
            Some(Offer::new(label, TableChoice::Levels(chosen)))
        };
        doubt(
            DoubtKind::Guess,
            tr!("tables-doubt-numbers"),
            (0..=values.len()).rev().take(MAX_THRESHOLDS).filter_map(offer),
        )
    }

    fn describe_doubt(&self, subject: TableDoubt) -> Vec<MappingDoubt> {
        let reading = &self.reading;
        let right = [Offer::new(tr!("tables-right"), TableChoice::Confirm(subject))];
        let people = |found| reading.people.iter().filter(move |it| it.found == found);
        vec![match subject {
            // Their lists are marked as proposed.
            TableDoubt::Tabs | TableDoubt::Words | TableDoubt::Wording => return Vec::new(),
            TableDoubt::Numbers => self.numbers_doubt(),
            TableDoubt::Columns => self.column_doubt(),
            TableDoubt::Scale => self.scale_doubt(),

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
                let own = self
                    .own_questions_offer()
                    .filter(|_| matches!(reason, SkipReason::UnknownId | SkipReason::OtherTitle));
                let kind = if matches!(reason, SkipReason::UnknownId | SkipReason::Untitled) {
                    DoubtKind::Loss
                } else if matches!(
                    reason,
                    SkipReason::BeforeReview | SkipReason::NotAsked | SkipReason::UnknownPerson
                ) {
                    DoubtKind::Note
                } else {
                    DoubtKind::Guess
                };
                doubt(
                    kind,
                    one_line(&self.describe_skipped(reason), 140),
                    take.into_iter().chain(own),
                )
            }
            TableDoubt::OpenCells | TableDoubt::Unanswered if self.are_numbers_open() => {
                return Vec::new();
            }
            TableDoubt::OpenCells => return self.cell_doubts(),
            TableDoubt::Unanswered => doubt(DoubtKind::Loss, tr!("tables-doubt-loss"), []),
            TableDoubt::Comments => doubt(DoubtKind::Loss, tr!("tables-doubt-comments"), []),
        }]
    }

    fn scale_doubt(&self) -> MappingDoubt {
        match self.reading.scale {
            Some(it) => {
                let right = Offer::new(
                    tr!("tables-scale-right", scale = scale_name(it)),
                    TableChoice::Scale(Some(it)),
                );
                doubt(DoubtKind::Guess, tr!("tables-doubt-scale", scale = scale_name(it)), [right])
            }
            None => doubt(DoubtKind::Guess, tr!("tables-doubt-no-scale"), self.scale_offers()),
        }
    }

    fn column_doubt(&self) -> MappingDoubt {
        let rivals = &self.reading.rival_columns;
        let others = list_few(rivals.iter().map(|it| self.column_name(*it)));
        let right = [Offer::new(tr!("tables-right"), TableChoice::Confirm(TableDoubt::Columns))];
        let level = self.mapping.column_of(&ColumnMeaning::Level(None));
        let text = match level {
            Some(_) if self.reading.is_contradicted => tr!("tables-doubt-results").to_owned(),
            Some(it) => tr!("tables-doubt-column", name = self.column_name(it), others = others),
            None => tr!("tables-doubt-unused", others = others),
        };
        if level.is_none()
            && (self.has_people_in_rows()
                || self.mapping.columns.values().any(ColumnMeaning::has_answers))
        {
            return doubt(DoubtKind::Guess, text, right);
        }
        let all: Vec<usize> = level.into_iter().chain(rivals.iter().copied()).collect();
        let offers = all.iter().map(|it| {
            Offer::new(
                one_line(&self.column_name(*it), 24),
                TableChoice::Column(*it, Some(ColumnMeaning::Level(None))),
            )
        });
        let people =
            Offer::new(tr!("tables-each-a-person"), TableChoice::ColumnsArePeople(all.clone()));
        // Nothing can be imported without this choice, so it stands out.
        let kind = if self.reading.is_contradicted { DoubtKind::Loss } else { DoubtKind::Guess };
        doubt(kind, text, offers.chain([people]))
    }

    /// Asks about uncertain matches, unless an earlier import has recorded their answers.
    fn likely_people_doubt(&self) -> Option<MappingDoubt> {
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
    fn resubmission_doubt(&self) -> Option<MappingDoubt> {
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

    /// Offers last time's answers for the questions that the table's people left out.
    fn rest_offer(&self) -> Option<MappingDoubt> {
        let n: usize = self.changes.iter().map(|it| it.rest.len()).sum();
        let offer = Offer::new(tr!("reply-keep-rest"), TableChoice::KeepRest);
        (n > 0).then(|| doubt(DoubtKind::Note, tr!("reply-rest", n = n), [offer]))
    }

    /// Asks about new people with the name of a removed member. Every later export of a form still
    /// has their answers.
    fn removed_people_doubt(&self) -> Option<MappingDoubt> {
        self.running_review()?;

        let people = self.reading.people.iter().filter(|person| {
            person.found == PersonMatch::New
                && self
                    .context
                    .members()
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

    fn replacement_doubts(&self) -> Vec<MappingDoubt> {
        let replace = || Offer::new(tr!("tables-replace"), TableChoice::Replace(true));
        let mut replaced = Vec::new();
        let mut kept = Vec::new();
        let mut all = Vec::new();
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
                DoubtKind::Note,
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
    fn cell_doubts(&self) -> Vec<MappingDoubt> {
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

    fn cell_doubt(&self, key: &AnswerKey, cell: &TableAnswer) -> MappingDoubt {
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
            let edit = CellEdit { is_ticked: Some(value.is_some()), value };
            Offer::new(self.choice_name(id, choice), TableChoice::Cell(cell.cell, edit))
        });
        // Lines repeat where several tabs are read.
        let row = self
            .reading
            .table
            .rows()
            .nth(cell.cell.0)
            .filter(|_| self.mapping.layout.tabs.len() == 1);
        MappingDoubt {
            cell: row.map(|(line, _)| (line, cell.cell.1)),
            ..doubt(DoubtKind::Loss, text, offers)
        }
    }
}
