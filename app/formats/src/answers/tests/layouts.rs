//! One set of answers, written in random layouts.

use std::cell::Cell;

use muster_scoring::{answer::short_code, framework::Node};
use proptest::{bool::weighted, sample::select, test_runner::TestRunner};

use super::*;

/// The words for five levels, and the ends of their scale if they are numbers.
type Notation = ([&'static str; 5], Option<(usize, usize)>);

const CLEAR: [Notation; 3] = [
    (["Ad hoc", "Partial", "Defined", "Managed", "level5"], None),
    (["1 - Ad hoc", "2 - Partial", "3 - Defined", "4 - Managed", "level5"], Some((1, 5))),
    (["0%", "25%", "50%", "75%", "100%"], Some((0, 100))),
];
const UNCLEAR: [Notation; 7] = [
    (["1", "2", "3", "4", "5"], Some((1, 5))),
    (["0", "1", "2", "3", "4"], Some((0, 4))),
    (["5", "4", "3", "2", "1"], Some((5, 1))),
    (["0", "2,5", "5", "7.5", "10"], Some((0, 10))),
    (["1 - Initial", "2 - Managed", "3 - Defined", "4 - Measured", "5 - Leading"], Some((1, 5))),
    (["No", "Partly", "Yes", "Good", "Great"], None),
    (["Poor", "Fair", "Good", "Great", "Superb"], None),
];

#[derive(Debug, Clone, Copy, PartialEq)]
enum PeopleIn {
    Columns,
    Rows,
    Tabs,
    Names,
    /// A column of names, and a column of crosses for each level.
    Crosses,
}

#[derive(Debug, Clone)]
struct Sample {
    /// By person and question, from 0.
    levels: Vec<Vec<Option<usize>>>,
    names: [&'static str; 3],
    people_in: PeopleIn,
    notation: Notation,
    titles: usize,
    /// Questions are named by id, by id and title, by title, or by text.
    naming: usize,
    /// Heading of a further column of numbers.
    extra: Option<&'static str>,
    has_two_years: bool,
    has_old_tab: bool,
    has_total: bool,
    /// The levels that an earlier import gave to the words.
    remembered: [usize; 5],
}

type Column = (String, Option<ColumnMeaning>, Vec<String>);
type Levels = BTreeMap<(String, NodeId), String>;

prop_compose! {
    fn samples()(
        levels in prop::collection::vec(prop::collection::vec(prop::option::weighted(0.9, 0..5_usize), 6), 1..=3),
        names in prop_oneof![3 => Just(["Ben Adler", "Tom Berg", "Eva Roth"]), 1 => select(vec![["Ben Adler", "Risk manager", "zoe"], ["Ida", "Max", "Uwe"]])],
        people_in in select(vec![PeopleIn::Columns, PeopleIn::Rows, PeopleIn::Tabs, PeopleIn::Names, PeopleIn::Crosses]),
        notation in prop_oneof![select(CLEAR.to_vec()), select(UNCLEAR.to_vec())],
        (titles, naming) in (0..4_usize, 0..4_usize),
        extra in prop::option::weighted(0.3, select(vec!["Weight", "Effort", "Agreed level", "Score", ""])),
        (has_two_years, has_old_tab, has_total) in (weighted(0.2), weighted(0.15), weighted(0.3)),
        remembered in prop::array::uniform5(1..=5_usize),
    ) -> Sample {
        Sample { levels, names, people_in, notation, titles, naming, extra, has_two_years, has_old_tab, has_total, remembered }
    }
}

impl Sample {
    fn expected(&self, questions: &[&Node]) -> Levels {
        let of_person = |(name, levels): (&str, &Vec<Option<usize>>)| -> Vec<_> {
            let given = questions.iter().zip(levels);
            given
                .filter_map(|(question, level)| {
                    Some((
                        (name.to_owned(), question.id.clone()),
                        format!("level{}", (*level)? + 1),
                    ))
                })
                .collect()
        };
        self.names.into_iter().zip(&self.levels).flat_map(of_person).collect()
    }

    /// Returns the columns with the answers of `people`. `shift` makes them those of another year.
    fn columns(
        &self,
        questions: &[(NodeId, String)],
        people: &[usize],
        shift: usize,
    ) -> Vec<Column> {
        let word = |person: usize, question: usize| {
            self.levels[person][question]
                .map_or("", |it| self.notation.0[(it + shift) % 5])
                .to_owned()
        };
        let name = |person: &usize| self.names[*person].to_owned();
        let pairs = || people.iter().flat_map(|person| (0..6).map(|question| (*person, question)));
        let column = |heading: &str, meaning, cells| (heading.to_owned(), Some(meaning), cells);
        let ids = |count| {
            column(
                "Topic",
                ColumnMeaning::Question,
                pairs().take(count).map(|(_, question)| questions[question].1.clone()).collect(),
            )
        };
        let names =
            column("Name", ColumnMeaning::Name, pairs().map(|(person, _)| name(&person)).collect());
        let level = column(
            "Maturity",
            ColumnMeaning::Level(None),
            pairs().map(|(person, question)| word(person, question)).collect(),
        );
        match self.people_in {
            PeopleIn::Columns => {
                let of_person = |person| {
                    column(
                        &name(person),
                        ColumnMeaning::Level(Some(name(person))),
                        (0..6).map(|it| word(*person, it)).collect(),
                    )
                };
                [ids(6)].into_iter().chain(people.iter().map(of_person)).collect()
            }
            PeopleIn::Rows => {
                let answers = questions.iter().enumerate().map(|(question, (id, heading))| {
                    column(
                        heading,
                        ColumnMeaning::AnswerTo(id.clone()),
                        people.iter().map(|it| word(*it, question)).collect(),
                    )
                });
                [column("Name", ColumnMeaning::Name, people.iter().map(name).collect())]
                    .into_iter()
                    .chain(answers)
                    .collect()
            }
            PeopleIn::Tabs => vec![ids(6), level],
            PeopleIn::Names => vec![ids(18), names, level],
            PeopleIn::Crosses => {
                let crosses = |label| {
                    column(
                        label,
                        ColumnMeaning::Mark,
                        level.2.iter().map(|it| "x".repeat(usize::from(it == label))).collect(),
                    )
                };
                [ids(18), names].into_iter().chain(self.notation.0.map(crosses)).collect()
            }
        }
    }

    /// Returns the workbook, and the mapping that its author would choose.
    fn write(&self, questions: &[(NodeId, String)]) -> (Vec<u8>, TableMapping) {
        let mut book = rust_xlsxwriter::Workbook::new();
        let mut mapping = TableMapping::default();
        let people: Vec<usize> = (0..self.levels.len()).collect();
        let top = u32::try_from(self.titles).unwrap();
        mapping.layout.tabs_are_people = self.people_in == PeopleIn::Tabs;
        let mut tabs = vec![("Answers", &people[..], 0)];
        if mapping.layout.tabs_are_people {
            tabs = people.chunks(1).map(|it| (self.names[it[0]], it, 0)).collect();
        }
        if self.has_old_tab {
            tabs.insert(0, ("2024", tabs[0].1, 2));
        }
        for (tab, (name, people, shift)) in tabs.into_iter().enumerate() {
            let mut columns = self.columns(questions, people, shift);
            let count = columns[0].2.len();
            if self.has_two_years {
                let old = self
                    .columns(questions, people, 1)
                    .into_iter()
                    .filter(|(_, meaning, _)| meaning.as_ref().unwrap().has_answers());
                columns.splice(
                    1..1,
                    old.map(|(heading, _, cells)| (format!("{heading} 2025"), None, cells)),
                );
            }
            if let Some(heading) = self.extra {
                columns.insert(
                    1,
                    (
                        heading.to_owned(),
                        None,
                        (0..count).map(|it| (it % 3 + 1).to_string()).collect(),
                    ),
                );
            }
            let sheet = book.add_worksheet().set_name(name).unwrap();
            let titles = [["Security maturity status", ""], ["Company", "Quay Ltd"], ["", ""]];
            sheet.write_row_matrix(0, 0, titles.into_iter().take(self.titles)).unwrap();
            for (position, (heading, meaning, mut cells)) in (0_u16..).zip(columns) {
                cells.extend(
                    self.has_total.then(|| if position == 0 { "Total" } else { "14" }.to_owned()),
                );
                sheet.write_column(top, position, [heading].into_iter().chain(cells)).unwrap();
                mapping.columns.extend(meaning.map(|it| (position.into(), it)));
            }
            mapping.layout.tabs.extend((shift == 0).then_some(TabRange::below(tab, top + 1)));
        }
        mapping.layout.questions_in = if self.people_in == PeopleIn::Rows {
            QuestionsIn::Headings
        } else {
            QuestionsIn::Column(0)
        };
        match self.notation {
            (_, Some((worst, best))) => mapping.scale = Some(SourceScale { worst, best }),
            (words, None) => {
                mapping.levels = words
                    .map(str::to_owned)
                    .into_iter()
                    .zip((1..).map(LevelChoice::Level))
                    .collect();
            }
        }
        (book.save_to_buffer().unwrap(), mapping)
    }
}

/// Returns the levels. Answers without a person are those of `respondent`, for whom the user is
/// asked.
fn levels_of(reading: &TableReading, respondent: &str) -> Levels {
    let answers = reading
        .content
        .answers
        .iter()
        .flat_map(|(name, all)| all.iter().map(move |it| (name.as_deref(), it)));
    answers
        .map(|(name, (id, it))| {
            (
                (name.unwrap_or(respondent).to_owned(), id.clone()),
                it.value.option().unwrap().to_string(),
            )
        })
        .collect()
}

#[test]
fn the_right_mapping_gives_the_answers_back_and_a_proposal_is_right_or_in_doubt() {
    let framework = shipped_framework("five-dimensions").unwrap();
    let known = members();
    let questions = &framework.questions()[10..16];
    let unasked = Cell::new(0);
    let config = ProptestConfig { failure_persistence: None, ..ProptestConfig::default() };
    let outcome = TestRunner::new(config).run(&samples(), |sample| {
        let name = |question: &&Node| {
            let id = question.reference.as_str();
            let title = framework.short_title(question);
            (
                question.id.clone(),
                [id, &format!("{id} {title}"), title, framework.localized(&question.text)]
                    [sample.naming]
                    .to_owned(),
            )
        };
        let (bytes, right) = sample.write(&questions.iter().map(name).collect::<Vec<_>>());
        let file = TableFile::read(&SourceFile { path: "", bytes: &bytes }).unwrap();
        let reader = TableReader::new(&file, &framework, &known, "Response");
        let layouts = reader.find_layouts();
        let expected = sample.expected(questions);
        let remembered: BTreeMap<_, _> = sample
            .notation
            .0
            .map(short_code)
            .into_iter()
            .zip(sample.remembered.map(LevelChoice::Level))
            .collect();
        let read = |mapping| {
            reader.read(&TableMapping { remembered: remembered.clone(), ..mapping }, &layouts)
        };
        prop_assert_eq!(&levels_of(&read(right), ""), &expected);

        let proposed = read(reader.propose(layouts[0].clone()));
        if proposed.doubts.is_empty() && proposed.answers() > 0 {
            prop_assert_eq!(levels_of(&proposed, sample.names[0]), expected);
            unasked.set(unasked.get() + 1);
        }
        Ok(())
    });
    outcome.unwrap();
    assert!(unasked.get() > 10, "a reader that always asks is never wrong: {unasked:?}");
}
