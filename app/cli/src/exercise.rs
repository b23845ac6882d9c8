//! `muster exercise`: tabletop exercises, from the choice of a scenario to answers that count as tested.
//!
//! An exercise is stored as an action in the assessment's plan, and its decisions as comments on that action. Each step
//! of a scenario *tries* some questions: it puts their answers to the test. The *record* of an exercise is its minutes,
//! which are attached as evidence to the answers that it confirmed.

use std::{collections::BTreeSet, path::PathBuf};

use clap::Subcommand;
use muster_model::{
    answer::AnswerRoute,
    exercise::{Exercise, Scenario, ScenarioStep, shipped_scenarios},
    ids::EnvelopeId,
    intent::{EndExercise, Intent, NoteDecision, StartExercise},
    plan::ActionPlan,
    refusal::Refusal,
    rights::Permission,
};
use muster_report::exercise::{RecordFormat, attached_record, compose_record, write_record};
use muster_sync::node::{clock, randomness::new_action_id};
use muster_system::local_time;
use muster_view::{
    review::exercise::{self, TriedAnswer, day_of, scenario_text},
    text::{i18n, labels, refusal},
};

use super::{
    UserConsent,
    failure::Failure,
    files, find,
    guest::ForGuest,
    json,
    language::LanguageOption,
    out::CliOutput,
    session::{self, CliSession, ReviewContext},
};

#[derive(Debug, Subcommand)]
pub(super) enum ExerciseCommand {
    /// List the scenarios, and the exercises so far
    List,
    /// Show all steps of a scenario, with the elements of a good response
    Show {
        /// Id of the scenario, or a word of its title
        scenario: String,
    },
    /// Start an exercise
    ///
    /// Until it ends, `exercise decide` notes decisions, and `action add --finding` its findings. Other members see
    /// both after the next sync.
    Start {
        /// Id of the scenario, or a word of its title
        scenario: String,
        /// Names and functions of the participants
        #[arg(long, value_name = "NAMES")]
        participants: String,
    },
    /// Record a decision with the current time
    Decide {
        /// Number of the step
        step: usize,
        /// Decision
        text: String,
    },
    /// End the exercise
    End,
    /// Mark answers as tested by the latest exercise, with its record as evidence
    ///
    /// The exercise has to be finished. Confirming again replaces the attached record with an up-to-date one.
    Confirm {
        /// Questions whose answers the exercise confirmed, by id or reference
        #[arg(required = true)]
        questions: Vec<String>,
        /// Mark the answers of a guest, who doesn't use Muster
        #[arg(long = "for", value_name = "NAME")]
        guest: Option<String>,
        #[command(flatten)]
        language: LanguageOption,
    },
    /// Write the record of the latest exercise: participants, decisions with times, findings
    Record {
        /// File to write, .pdf or .md
        file: PathBuf,
        /// Overwrite the file if it exists
        #[arg(long)]
        force: bool,
        #[command(flatten)]
        language: LanguageOption,
    },
}

impl ExerciseCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.planning()?.context()?;
        let commands = ExerciseSession { session, context };
        match self {
            Self::List => commands.list(out),
            Self::Show { scenario } => show_scenario(find::scenario(&scenario)?, out),
            Self::Start { scenario, participants } => {
                commands.start(find::scenario(&scenario)?, &participants, out).await
            }
            Self::Decide { step, text } => commands.decide(step, &text, out).await,
            Self::End => commands.end(out).await,
            Self::Confirm { questions, guest, language } => {
                let guest = ForGuest::named(guest);
                let context = commands.context.for_guest(&guest, AnswerRoute::Interview)?;
                ExerciseSession { session, context }.confirm(&questions, language, out).await
            }
            Self::Record { file, force, language } => {
                let formats = [("pdf", RecordFormat::Pdf), ("md", RecordFormat::Markdown)];
                let format = files::format_of(&file, &formats)?;
                files::check_can_write(&file, force.into())?;
                let bytes = commands.write_record(commands.latest()?, format, language)?;
                files::write_file(&file, &bytes, force.into())?;
                out.line(format!("The record is in {}", file.display()))?;
                out.json(json::FileWritten { file: file.display().to_string(), bytes: bytes.len() })
            }
        }
    }
}

fn show_scenario(scenario: &Scenario, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(scenario_text(&scenario.title))?;
    out.line(scenario_text(&scenario.summary))?;
    for (step, number) in scenario.steps.iter().zip(1..) {
        show_step(step, number, out)?;
        out.line("  A good reaction:")?;
        for point in &step.reaction {
            out.line(format!("  - {}", scenario_text(point)))?;
        }
    }
    out.json(scenario_json(scenario))
}

fn show_step(step: &ScenarioStep, number: usize, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("\n{number}. {}", scenario_text(&step.title)))?;
    out.line(format!("  {}", scenario_text(&step.situation)))?;
    out.line(format!("  {}", scenario_text(&step.question)))
}

fn scenario_json(scenario: &Scenario) -> json::ExerciseScenario<'_> {
    let steps = scenario.steps.iter().map(|it| {
        let reaction: Vec<&str> = it.reaction.iter().map(scenario_text).collect();
        json::ExerciseStep {
            title: scenario_text(&it.title),
            situation: scenario_text(&it.situation),
            question: scenario_text(&it.question),
            reaction,
            tested_questions: &it.tries,
        }
    });
    json::ExerciseScenario {
        id: &scenario.id,
        title: scenario_text(&scenario.title),
        summary: scenario_text(&scenario.summary),
        steps: steps.collect(),
    }
}

/// Runs the commands on the exercises of an assessment.
struct ExerciseSession<'a> {
    session: &'a CliSession,
    context: ReviewContext,
}

impl ExerciseSession<'_> {
    fn plan(&self) -> Option<&ActionPlan> {
        self.context.workspace().plans.get(&self.context.review.assessment).map(AsRef::as_ref)
    }

    /// Returns the exercise in progress, or else the latest one.
    fn latest(&self) -> Result<Exercise<'_>, Failure> {
        let all = Exercise::all(self.plan());
        let latest = all.iter().find(|it| it.is_running()).or_else(|| all.first());
        latest.copied().ok_or_else(|| {
            let remedy = "Start one with `muster exercise start`; `muster exercise list` shows the scenarios";
            Failure::failed("There has been no exercise yet", remedy)
        })
    }

    fn running(&self) -> Result<Exercise<'_>, Failure> {
        Ok(Exercise::running(self.plan()).ok_or(Refusal::NoRunningExercise)?)
    }

    async fn commit(&self, intent: &impl Intent) -> Result<Vec<EnvelopeId>, Failure> {
        let committed = self.session.commit(self.context.workspace(), intent, UserConsent::Missing);
        Ok(committed.await?.envelopes)
    }

    fn list(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let mut rows = vec![["scenario", "title", "steps"].map(str::to_owned).to_vec()];
        for it in shipped_scenarios() {
            let title = scenario_text(&it.title).to_owned();
            rows.push(vec![it.id.clone(), title, it.steps.len().to_string()]);
        }
        out.table(&rows)?;
        let exercises = Exercise::all(self.plan());
        for it in &exercises {
            let state = if it.is_running() { "in progress" } else { "ended" };
            out.line(format!("{}: {state}", it.action.title))?;
        }
        let listed = exercises.iter().map(|it| json::ListedExercise {
            id: it.action.id,
            title: &it.action.title,
            scenario: &it.scenario.id,
            day: day_of(*it),
            running: it.is_running(),
        });
        out.json(json::ExerciseList {
            scenarios: shipped_scenarios().iter().map(scenario_json).collect(),
            exercises: listed.collect(),
        })
    }

    async fn start(
        &self,
        scenario: &Scenario,
        participants: &str,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let (review, id) = (self.context.review.id, new_action_id()?);
        let title = exercise::suggest_title(scenario, local_time::today());
        let saved = self
            .commit(&StartExercise { review, action: id, scenario, title, participants })
            .await?;
        out.line(format!("“{}” has begun", scenario_text(&scenario.title)))?;
        if let Some(step) = scenario.steps.first() {
            show_step(step, 1, out)?;
        }
        out.note(format!("`muster exercise show {}` shows all steps.", scenario.id))?;
        out.note("Decisions: `muster exercise decide 1 TEXT`. Findings: `muster action add TITLE --finding TEXT`.")?;
        out.json(json::PlanItemSaved { id, saved: &saved })
    }

    async fn decide(&self, step: usize, text: &str, out: &mut CliOutput) -> Result<(), Failure> {
        let exercise = self.running()?;
        let steps = exercise.scenario.steps.len();
        let Some(index) = step.checked_sub(1).filter(|it| *it < steps) else {
            let headline = format!("This exercise has no step {step}");
            return Err(Failure::usage(headline, format!("Name one from 1 to {steps}")));
        };
        let (review, text) = (self.context.review.id, text.to_owned());
        let saved = self
            .commit(&NoteDecision { review, exercise: exercise.action.id, step: index, text })
            .await?;
        out.line(format!("Noted in step {step}, {}", local_time::format_minute(clock::now())))?;
        if let Some(next) = exercise.scenario.steps.get(step) {
            show_step(next, step.saturating_add(1), out)?;
        }
        out.json(json::DecisionNoted { step, saved: &saved })
    }

    async fn end(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let exercise = self.running()?;
        let review = self.context.review.id;
        let saved = self.commit(&EndExercise(exercise::mark_tested(review, exercise, &[]))).await?;
        out.line(format!("“{}” has ended", exercise.action.title))?;
        let mut tried = self.tried_answers(exercise);
        tried.retain(|it| it.level.is_some());
        if !exercise.has_decisions() {
            out.note(format!("{}.", refusal::headline(&Refusal::NothingTested)))?;
        } else if !tried.is_empty()
            && self.context.workspace().may(Permission::MarkTested(review, None)).is_ok()
        {
            out.line("It tried these answers:")?;
            for it in &tried {
                out.line(format!("  {}", it.describe()))?;
            }
            out.note(
                "Mark those that it confirmed as tested: `muster exercise confirm QUESTION…`, for a guest with --for NAME",
            )?;
        }
        let tried: BTreeSet<_> = tried.iter().map(|it| &it.question).collect();
        out.json(json::ExerciseEnded { id: exercise.action.id, tried, saved: &saved })
    }

    fn tried_answers(&self, exercise: Exercise<'_>) -> Vec<TriedAnswer> {
        let ReviewContext { review, framework, .. } = &self.context;
        exercise::tried_answers(self.context.workspace(), review, framework, exercise)
    }

    async fn confirm(
        &self,
        questions: &[String],
        language: LanguageOption,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let review = &self.context.review;
        let guest = self.context.guest.as_ref().map(|it| it.id);
        self.context.workspace().may(Permission::MarkTested(review.id, guest))?;
        let exercise = self.latest()?;
        let tried = self.tried_answers(exercise);
        let found = questions.iter().map(|it| self.find_tried(&tried, it));
        let confirmed: Vec<&TriedAnswer> = found.collect::<Result<_, _>>()?;
        let intent = exercise::mark_tested(review.id, exercise, &confirmed);
        let plan = session::plan(self.context.workspace(), &intent)?;
        // The record is written first: if that fails, nothing has changed.
        let bytes = self.write_record(exercise, RecordFormat::for_attachments(), language)?;
        let (workspace, day) = (self.context.workspace().id, intent.day);
        self.session.commit_confirmed(workspace, plan).await?;
        for it in &confirmed {
            let attached = attached_record(review.id, exercise, it, bytes.clone());
            self.session.node().attach(workspace, attached).await?;
            out.line(format!("{} (tested on {day}, with the record as evidence)", it.title))?;
        }
        let confirmed: Vec<_> = confirmed.iter().map(|it| &it.question).collect();
        out.json(json::AnswersTested { confirmed, day })
    }

    /// Finds the respondent's answer to the question `wanted` among those that the exercise tried.
    fn find_tried<'a>(
        &self,
        tried: &'a [TriedAnswer],
        wanted: &str,
    ) -> Result<&'a TriedAnswer, Failure> {
        let question = find::question(&self.context.framework, wanted)?;
        let name = labels::short_name(question);
        let guest = self.context.guest.as_ref();
        let is_of_respondent = |it: &&TriedAnswer| it.guest == guest.map(|it| it.id);
        let mut answers = tried.iter().filter(|it| it.question == question.id);
        let Some(found) = answers.clone().find(is_of_respondent) else {
            let questions = tried.iter().filter(is_of_respondent).map(|it| &it.question);
            let nodes = questions.filter_map(|it| self.context.framework.node(it));
            let names: Vec<String> = nodes.map(labels::short_name).collect();
            let headline = format!("The exercise didn't try {name}");
            return Err(Failure::failed(headline, format!("It tried {}", names.join(", "))));
        };
        if found.level.is_some() {
            return Ok(found);
        }
        let is_answered_by_guest = answers.any(|it| it.guest.is_some() && it.level.is_some());
        Err(match guest {
            None if is_answered_by_guest => {
                let remedy = "Name the guest whose answer it confirmed: --for NAME";
                Failure::failed(format!("You haven't answered {name}, but a guest has"), remedy)
            }
            _ => {
                let who =
                    guest.map_or("You haven't".to_owned(), |it| format!("{} hasn't", it.name));
                let whose = self.context.respondent_option();
                let remedy = format!("Answer first: muster answer {name} LEVEL{whose}");
                Failure::failed(format!("{who} answered {name}"), remedy)
            }
        })
    }

    /// Writes the record of `exercise`.
    fn write_record(
        &self,
        exercise: Exercise<'_>,
        format: RecordFormat,
        language: LanguageOption,
    ) -> Result<Vec<u8>, Failure> {
        // The exercise is part of the plan, so there is one.
        let Some(plan) = self.plan() else { return Ok(Vec::new()) };
        let write =
            || write_record(&compose_record(self.context.workspace(), plan, exercise), format);
        let written = i18n::with_locale(language.locale(), write);
        written.map_err(|err| Failure::Failed(err.advice()))
    }
}
