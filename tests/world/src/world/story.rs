//! Test scripts: each line is an action on one device, or an exchange between two.
//!
//! ```text
//! ben: staffing.capacity=2 two vacancies      answers with the second option and a note
//! ben: submits
//! ana: reveals
//! ana: closes
//! ben: restarts                               from its own records in another order
//! ben -- ana                                  they sync
//! ben -3- ana                                 they sync; the connection breaks after three messages
//! ```

use muster_base::ids::ReviewId;
use muster_model::{
    content::edit::Edit,
    snapshot::{LaneAccess, LaneView, Review, Workspace},
};
use muster_scoring::answer::{AnswerState, AnswerValue};

use super::{Interruption, SampleAnswer, World};
use crate::rng::SeededRng;

impl World {
    /// Runs a script in a review.
    ///
    /// # Panics
    /// If a line is invalid, or its action fails.
    pub fn play_story(&mut self, review: ReviewId, story: &str) {
        for line in story.lines().map(str::trim).filter(|it| !it.is_empty()) {
            let result = self.play_line(review, line);
            assert!(result.is_ok(), "“{line}”: {}", result.err().unwrap_or_default());
        }
    }

    /// Runs one line of a script.
    pub fn play_line(&mut self, review: ReviewId, line: &str) -> Result<(), String> {
        if let Some((name, action)) = line.split_once(": ") {
            return self.perform_action(review, name.trim(), action.trim());
        }
        let mut words = line.split_whitespace();
        let (Some(a), Some(connection), Some(b)) = (words.next(), words.next(), words.next())
        else {
            return Err("expected “NAME: ACTION” or “NAME -- NAME”".to_owned());
        };
        let interruption = connection.trim_matches('-');
        let interruption = interruption.parse().map_or(Interruption::Never, Interruption::After);
        self.sync_devices(a, b, interruption);
        Ok(())
    }

    fn perform_action(&mut self, review: ReviewId, name: &str, action: &str) -> Result<(), String> {
        let edit = match action {
            "submits" => Edit::Submit(review),
            "reveals" => Edit::Reveal(review),
            "closes" => Edit::CloseReview(review),
            "restarts" => {
                let mut records = self.records(name);
                SeededRng::new(7).shuffle(&mut records);
                self.restart(name, &records);
                return Ok(());
            }
            answer => {
                let (question, rest) = answer.split_once('=').ok_or("unknown action")?;
                let (level, note) = rest.split_once(' ').unwrap_or((rest, ""));
                let level: usize =
                    level.parse().map_err(|_it| "the level isn't a number".to_owned())?;
                let question =
                    question.parse().map_err(|_it| "the question's id is invalid".to_owned())?;
                let sample = SampleAnswer {
                    question,
                    level: level.saturating_sub(1),
                    note: note.to_owned(),
                };
                let written = self.answer(name, review, &sample);
                return written.map(drop).map_err(|err| format!("{err:?}"));
            }
        };
        self.edit(name, edit).map(drop).map_err(|err| format!("{err:?}"))
    }

    /// Describes the answers that each device shows in `review`, one line each.
    pub fn describe(&mut self, review: ReviewId) -> String {
        let names: Vec<String> = self.devices.keys().cloned().collect();
        let mut out = String::new();
        for name in names {
            let snapshot = self.snapshot(&name);
            let text = snapshot.reviews.get(&review).map_or_else(
                || "does not know the review".to_owned(),
                |it| self.describe_lanes(&snapshot, it),
            );
            out.extend([name.as_str(), ": ", text.as_str(), "\n"]);
        }
        out
    }

    fn describe_lanes(&self, snapshot: &Workspace, review: &Review) -> String {
        let mut lanes: Vec<String> = Vec::new();
        for lane in review.lanes.values() {
            let name = snapshot.members.get(&lane.member).map_or("?", |it| it.name.as_str());
            let answers = match lane.access {
                LaneAccess::Sealed => "sealed".to_owned(),
                LaneAccess::Mine | LaneAccess::Readable => self.describe_answers(lane),
            };
            let submitted = if lane.submitted.is_some() { " (submitted)" } else { "" };
            lanes.push(format!("{name} {answers}{submitted}"));
        }
        lanes.sort();
        lanes.join(" · ")
    }

    fn describe_answers(&self, lane: &LaneView) -> String {
        let mut out: Vec<String> = Vec::new();
        for (question, answer_state) in lane.answers.iter() {
            let mark = if lane.late.contains(question) { " late" } else { "" };
            out.push(format!("{question}={}{mark}", self.describe_values(question, answer_state)));
        }
        if out.is_empty() { "nothing".to_owned() } else { out.join(", ") }
    }

    /// Describes the current values of an answer, smallest first.
    fn describe_values(
        &self,
        question: &muster_base::ids::NodeId,
        answer_state: &AnswerState,
    ) -> String {
        let options = self.framework.node(question).and_then(|it| self.framework.scale_of(it));
        let describe_value = |value: &AnswerValue| match value {
            AnswerValue::Option(id) => options
                .and_then(|scale| scale.options.iter().position(|it| it.id == *id))
                .map_or_else(|| id.to_string(), |it| (it + 1).to_string()),
            AnswerValue::NotApplicable { .. } => "n/a".to_owned(),
            AnswerValue::DontKnow => "?".to_owned(),
            AnswerValue::Text(text) | AnswerValue::Number(text) => text.clone(),
        };
        let values = std::iter::once(&answer_state.now).chain(&answer_state.conflicting_values);
        let mut values: Vec<String> = values
            .map(|version| {
                version
                    .answer
                    .as_ref()
                    .map_or_else(|| "-".to_owned(), |it| describe_value(&it.value))
            })
            .collect();
        values.sort();
        values.join("/")
    }
}
