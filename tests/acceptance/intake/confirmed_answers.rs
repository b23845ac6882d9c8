//! Law 14: no answer is recorded that its person didn't give or confirm, unless the lead confirmed
//! it for them with their words in view.
//!
//! Guests reply in random ways to a series of reviews, stay silent or leave, and findings are fixed
//! in between. The test notes what each has said, and the recorded answers must be exactly those.
//! `MUSTER_SERIES` sets the number of series.

use std::{collections::BTreeMap, fs, path::PathBuf};

use muster_world::rng::SeededRng;

use super::merging::answers;
use crate::support::devices::Device;

const GUESTS: [&str; 6] = ["Ida", "Omar", "Sue", "Tom", "Uma", "Vic"];
const LATER_REVIEWS: usize = 3;
/// The questions S1 to S4.
const TITLES: [&str; 4] =
    ["Security roles", "Staffing levels", "Specialist skills", "Recruitment and retention"];
const ABSENCE_HEADERS: [&str; 3] = [
    "Auto-Submitted: auto-replied\n",
    "Auto-Submitted: auto-generated\n",
    "X-Auto-Response-Suppress: All\n",
];

/// Levels by the index of their question.
type Levels = BTreeMap<usize, usize>;

/// The way in which a guest meets a request.
#[derive(Debug, Clone, Copy)]
enum Conduct {
    Silent,
    /// The lead removes them.
    Leaves,
    /// The lead mistakes the notice for a reply, and tries to keep the rest.
    Away,
    /// Gives some answers, and promises the others.
    Postpones,
    /// Reports changes. The lead confirms the rest with the reply.
    Confirms,
    /// Reports changes. The lead confirms the rest with `answer --confirm`.
    ConfirmsByPhone,
}

struct Series {
    rng: SeededRng,
    ana: Device,
    inbox: PathBuf,
    /// The answers of the previous review, for each guest who hasn't left.
    last: BTreeMap<&'static str, Levels>,
    /// The question whose finding was fixed since then.
    fixed: Option<usize>,
}

impl Series {
    /// Writes a guest's reply into the inbox, above the quoted request.
    fn write_reply(&self, name: &str, headers: &str, text: &str) -> String {
        let request = self.ana.ok(&["ask", name, "--text"]);
        let quoted = request.replace('\n', "\n> ");
        let path = self.inbox.join(format!("{name}.eml"));
        let head =
            format!("From: {name}@example.com\nContent-Type: text/plain; charset=utf-8\n{headers}");
        let code = request.split(['[', ']']).nth(1).unwrap();
        fs::write(&path, format!("{head}Subject: Re: [{code}]\n\n{text}\n\n> {quoted}")).unwrap();
        path.display().to_string()
    }

    /// Returns random lines about the questions, the levels that they give, and those of `last`
    /// that they don't mention.
    fn draw_lines(&mut self, last: &Levels) -> (String, Levels, Levels) {
        let mut lines = Vec::new();
        let mut given = Levels::new();
        let mut rest = last.clone();
        rest.retain(|question, _| self.fixed != Some(*question));
        for (question, title) in TITLES.iter().enumerate() {
            let level = 1 + self.rng.below(5);
            let name = format!("S{}", question + 1);
            let line = match self.rng.below(10) {
                0 | 1 => format!("{name}: {level}"),
                2 => format!("{title} - {level}"),
                3 => format!("I would say that {name} is now {level}."),
                4 => format!("Sadly {} went downhill.", title.to_lowercase()),
                5 => format!("Ask me about {name} later."),
                _ => continue,
            };
            rest.remove(&question);
            if !line.ends_with('.') {
                given.insert(question, level);
            }
            lines.push(line);
        }
        (lines.join("\n"), given, rest)
    }

    /// Lets every guest meet the request. Returns the answers that they gave or confirmed.
    fn collect(&mut self) -> BTreeMap<&'static str, Levels> {
        use Conduct::{Away, Confirms, ConfirmsByPhone, Leaves, Postpones, Silent};
        let mut said = BTreeMap::new();
        let mut confirmations = Vec::new();
        let mut conducts =
            [Silent, Leaves, Away, Postpones, Confirms, Confirms, Confirms, ConfirmsByPhone];
        self.rng.shuffle(&mut conducts);
        for ((name, last), conduct) in std::mem::take(&mut self.last).into_iter().zip(conducts) {
            let (lines, mut given, rest) = self.draw_lines(&last);
            match conduct {
                Silent => given.clear(),
                Leaves => {
                    self.write_reply(name, "", "I have moved to Sales. Please ask my successor.");
                    self.ana.ok(&["member", "remove", name, "--yes"]);
                    continue;
                }
                Away => {
                    let headers = self.rng.one_of(&ABSENCE_HEADERS).unwrap();
                    confirmations
                        .push((name, Some(self.write_reply(name, headers, "Back on Monday."))));
                    given.clear();
                }
                Postpones => drop(self.write_reply(name, "", &format!("More next week.\n{lines}"))),
                Confirms | ConfirmsByPhone => {
                    let reply = self.write_reply(name, "", &format!("Mostly as before.\n{lines}"));
                    confirmations.push((name, matches!(conduct, Confirms).then_some(reply)));
                    given.extend(rest);
                }
            }
            said.insert(name, given);
        }
        // Without a name, the option keeps nothing.
        let imported = self.ana.run(&["import", self.inbox.to_str().unwrap(), "--keep-rest"]);
        assert!([0, 3].contains(&imported.code), "{imported:?}");
        for (name, reply) in confirmations {
            match reply {
                Some(reply) => self.ana.ok(&["import", &reply, "--keep-rest", "--for", name]),
                None => self.ana.ok(&["answer", "--confirm", "--for", name]),
            };
        }
        said
    }

    /// Finishes the review, fixes a finding about one question, and opens the next review.
    fn open_next(&mut self, title: &str) {
        self.ana.ok(&["answer", "T1", "3"]);
        self.ana.ok(&["review", "finish", "--yes"]);
        let question = self.rng.below(TITLES.len());
        let name = format!("S{}", question + 1);
        let finding = self.ana.json(&["finding", "add", "A gap", "--about", &name]);
        self.ana.ok(&["finding", "edit", &finding["number"].to_string(), "--state", "fixed"]);
        self.fixed = Some(question);
        self.ana.ok(&["review", "open", title]);
        fs::remove_dir_all(&self.inbox).unwrap();
        fs::create_dir(&self.inbox).unwrap();
    }
}

fn play(seed: u64) {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    let inbox = folder.path().join("inbox");
    fs::create_dir(&inbox).unwrap();
    ana.ok(&["init", "Harbour", "--me", "Ana Sommer", "--review", "First"]);
    let mut series =
        Series { rng: SeededRng::new(seed), ana, inbox, last: BTreeMap::new(), fixed: None };
    for name in GUESTS {
        let person = format!("{name} <{name}@example.com>");
        series.ana.ok(&["member", "add", &person, "--dimensions", "staffing"]);
        let levels: Levels = (0..TITLES.len()).map(|it| (it, 1 + series.rng.below(5))).collect();
        let lines: Vec<_> =
            levels.iter().map(|(index, level)| format!("S{} {level}", index + 1)).collect();
        series.write_reply(name, "", &lines.join("\n"));
        series.last.insert(name, levels);
    }
    series.ana.ok(&["import", series.inbox.to_str().unwrap()]);
    for review in 0..LATER_REVIEWS {
        series.open_next(&format!("Review {review}"));
        series.last = series.collect();
        for name in GUESTS {
            let level = |question| Some(series.last.get(name)?.get(&question)?.to_string());
            let said: [String; 4] = std::array::from_fn(|it| level(it).unwrap_or_default());
            // A sentence between two answers is the first one's note.
            let recorded =
                answers(&series.ana, name).map(|it| it.chars().take(1).collect::<String>());
            assert_eq!(recorded, said, "seed {seed}, review {review}, {name}");
        }
    }
}

#[test]
fn only_answers_that_were_given_or_confirmed_are_recorded() {
    let count = std::env::var("MUSTER_SERIES").map_or(2, |it| it.parse().unwrap());
    (0..count).for_each(play);
}
