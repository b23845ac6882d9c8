//! The parser of `table.txt`. The file is read when the test runs, so a new row needs no build.

use std::{fs, sync::OnceLock};

use tempfile::TempDir;

#[derive(Debug, Default)]
pub(super) struct Table {
    fixtures: Vec<Fixture>,
    pub(super) rows: Vec<Row>,
    /// Fields of the snapshot that aren't compared.
    pub(super) ignored: Vec<String>,
}

/// Data folders and files that rows start from.
#[derive(Debug, Default)]
pub(super) struct Fixture {
    name: String,
    /// The fixture that this one continues.
    pub(super) base: Option<String>,
    pub(super) preparations: Vec<Preparation>,
    pub(super) folder: OnceLock<TempDir>,
}

#[derive(Debug)]
pub(super) enum Preparation {
    Found { device: String },
    Run { device: String, words: Vec<String>, code: i32 },
    Send { from: String, to: String },
    Write { file: String, lines: Vec<String> },
    Replace { file: String, from: String, to: String },
}

/// One use case in both front ends.
#[derive(Debug, Default)]
pub(super) struct Row {
    /// Names of the intents, a colon, and a description of the case.
    pub(super) title: String,
    pub(super) fixture: String,
    pub(super) device: String,
    pub(super) commands: Vec<Vec<String>>,
    pub(super) steps: Vec<Step>,
}

/// An action in the window, or an expectation.
#[derive(Debug)]
pub(super) enum Step {
    Go(String),
    Press(String),
    Type { field: String, text: String },
    Key(String),
    Drop(String),
    Confirm(String),
    Accept(String),
    Noted(String),
    Outcome(String),
    Stored(Vec<String>),
    Disabled(String),
    Shown,
    Absent(String),
}

impl Table {
    pub(super) fn read() -> Self {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/acceptance/front_ends/table.txt");
        let text = fs::read_to_string(path).unwrap();
        let mut lines = text.lines().filter(|it| !it.is_empty() && !it.starts_with('#')).peekable();
        let mut table = Self::default();
        while let Some(head) = lines.next() {
            let body = std::iter::from_fn(|| lines.next_if(|it| it.starts_with(' ')));
            let body: Vec<Vec<&str>> = body.map(split_words).collect();
            match split_words(head)[..] {
                ["fixture", name] => table.fixtures.push(Fixture::parse(name, None, &body)),
                ["fixture", name, "from", base] => {
                    table.fixtures.push(Fixture::parse(name, Some(base), &body));
                }
                ["row", ref title @ ..] => table.rows.push(Row::parse(title.join(" "), &body)),
                ["ignore", ref fields @ ..] => table.ignored.extend(owned(fields)),
                _ => panic!("unknown line: {head}"),
            }
        }
        table
    }

    pub(super) fn fixture(&self, name: &str) -> &Fixture {
        self.fixtures.iter().find(|it| it.name == name).expect(name)
    }
}

impl Fixture {
    fn parse(name: &str, base: Option<&str>, lines: &[Vec<&str>]) -> Self {
        let parse_line = |words: &Vec<&str>| match words[..] {
            [verb @ ("run" | "ask"), device, ref words @ ..] => Preparation::Run {
                device: device.into(),
                words: owned(words),
                code: if verb == "ask" { 3 } else { 0 },
            },
            ["found", device] => Preparation::Found { device: device.to_owned() },
            ["send", from, to] => Preparation::Send { from: from.into(), to: to.into() },
            ["write", file, ref lines @ ..] => {
                Preparation::Write { file: file.into(), lines: owned(lines) }
            }
            ["replace", file, from, to] => {
                Preparation::Replace { file: file.into(), from: from.into(), to: to.into() }
            }
            _ => panic!("unknown line in {name}: {words:?}"),
        };
        Self {
            name: name.to_owned(),
            base: base.map(str::to_owned),
            preparations: lines.iter().map(parse_line).collect(),
            folder: OnceLock::new(),
        }
    }
}

impl Row {
    fn parse(title: String, lines: &[Vec<&str>]) -> Self {
        let mut row = Self { title, ..Self::default() };
        for words in lines {
            match words[..] {
                ["as", device, "in", fixture] => {
                    row.device = device.into();
                    row.fixture = fixture.into();
                }
                ["muster", ref words @ ..] => row.commands.push(owned(words)),
                _ => row.steps.push(Step::parse(words)),
            }
        }
        let has_outcome = matches!(
            row.steps.last(),
            Some(
                Step::Stored(_)
                    | Step::Outcome(_)
                    | Step::Disabled(_)
                    | Step::Shown
                    | Step::Absent(_)
            )
        );
        assert!(has_outcome && !row.commands.is_empty(), "incomplete row: {}", row.title);
        row
    }

    /// Returns whether the use case is carried out, and not refused.
    pub(super) fn stores(&self) -> bool {
        self.steps.iter().any(|it| matches!(it, Step::Stored(_) | Step::Outcome(_)))
    }

    /// Returns the option that settles the row's cautions or guesses, if it has any.
    pub(super) fn consent(&self) -> Option<&'static str> {
        if self.steps.iter().any(|it| matches!(it, Step::Accept(_))) {
            return Some("--accept");
        }
        self.steps.iter().any(|it| matches!(it, Step::Confirm(_))).then_some("--yes")
    }
}

impl Step {
    fn parse(words: &[&str]) -> Self {
        match *words {
            ["go", page] => Self::Go(page.into()),
            ["press", name] => Self::Press(name.into()),
            ["type", field, text] => Self::Type { field: field.into(), text: text.into() },
            ["key", keys] => Self::Key(keys.into()),
            ["drop", file] => Self::Drop(file.into()),
            ["confirm", name] => Self::Confirm(name.into()),
            ["accept", name] => Self::Accept(name.into()),
            ["noted", text] => Self::Noted(text.into()),
            ["outcome", text] => Self::Outcome(text.into()),
            ["stored", ref words @ ..] => Self::Stored(owned(words)),
            ["disabled", name] => Self::Disabled(name.into()),
            ["shown"] => Self::Shown,
            ["absent", name] => Self::Absent(name.into()),
            _ => panic!("unknown step: {words:?}"),
        }
    }
}

/// Splits a line at spaces, except between single quotes.
fn split_words(line: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for (index, part) in line.split('\'').enumerate() {
        if index % 2 == 1 {
            words.push(part);
        } else {
            words.extend(part.split_whitespace());
        }
    }
    words
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|it| (*it).to_owned()).collect()
}
