//! `muster review edit`.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use muster_core::{collect::status::ReviewSummary, result::justifications, text::labels};
use muster_model::{
    content::action::sections_place,
    control::op::RenameTarget,
    findings::WriteJudgement,
    intent::Intent,
    plan::{RequestDecision, WriteParagraph, WriteSummary},
    review::{Rename, SetDue},
    series::ChangeSettings,
};
use muster_scoring::{answer::setting::Setting, framework::Framework};
use muster_system::local_time;

use crate::{
    arguments::{self, files, find},
    output::{CliOutput, failure::Failure},
    session::{CliSession, ReviewContext},
};

/// Change the title, due date, questions, targets, summary or requested decision
///
/// Later reviews begin with the same questions and targets.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("change").required(true).multiple(true), override_usage = "muster review edit [OPTIONS]")]
#[command(
    after_help = "Examples:\n  muster review edit --target staffing=4\n  muster review edit --decision \"Fund night cover.\""
)]
pub(crate) struct Args {
    /// New title
    #[arg(long, group = "change")]
    title: Option<String>,
    /// Due date of the answers
    #[arg(long, value_name = "DAY|none", group = "change")]
    due: Option<String>,
    /// Questions to ask: all, short, or other baselines of the framework
    #[arg(long, value_name = "SET,…", group = "change")]
    questions: Option<String>,
    /// Level, tier or `none` for a dimension, a question or `all`; can be repeated
    #[arg(long, value_name = "PLACE=LEVEL", group = "change")]
    target: Vec<String>,
    /// The summary in your own words. An empty text restores the suggestion
    #[arg(long, value_name = "TEXT", group = "change")]
    summary: Option<String>,
    /// The report's paragraph on a dimension; can be repeated. An empty text removes it
    #[arg(long, value_name = "DIMENSION=TEXT", group = "change")]
    paragraph: Vec<String>,
    /// The reason for a control in the Statement of Applicability; can be repeated. For a theme or
    /// `all`, it goes to the controls that apply and have none
    #[arg(long, value_name = "CONTROL=TEXT", group = "change")]
    justification: Vec<String>,
    /// Text file with your own sections of the report; each heading begins with #. It may have lists and tables, as in Markdown. Later reviews
    /// keep them, and an empty file removes them
    #[arg(long, value_name = "FILE", group = "change")]
    sections: Option<PathBuf>,
    /// The decision that you ask the board for. An empty text removes it
    #[arg(long, value_name = "TEXT", group = "change")]
    decision: Option<String>,
    /// Accept a due date that has passed
    #[arg(long)]
    yes: bool,
}

impl Args {
    pub(crate) fn changes_questions(&self) -> bool {
        self.questions.is_some()
    }
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let context = session.context()?;
    let consent = args.yes.into();
    let settings = parse_settings(&args, &context.framework)?;
    session.apply(&to_intents(args, settings.clone(), &context)?, consent).await?;
    let workspace = &session.synced_workspace()?.workspace;
    let review = workspace.reviews.get(&context.review.id).unwrap_or(&context.review);
    for setting in &settings {
        if let Setting::Target { node, target_level: Some(level) } = setting {
            out.line(format!(
                "{node} aims at {}",
                labels::target_level(&context.framework, node, level)
            ))?;
        }
    }
    out.line(format!("Saved {}.", labels::review_title(workspace, review)))?;
    out.json(ReviewSummary::new(workspace, review, local_time::today()))
}

/// Returns all changes as one, so that a refusal of any leaves the review as it was.
fn to_intents(
    args: Args,
    settings: Vec<Setting>,
    context: &ReviewContext,
) -> Result<Vec<Box<dyn Intent>>, Failure> {
    let review = context.review.id;
    let mut intents: Vec<Box<dyn Intent>> = Vec::new();
    if !settings.is_empty() {
        let assessment = context.review.assessment;
        intents.push(Box::new(ChangeSettings { assessment, review: Some(review), settings }));
    }
    intents.push(Box::new(args.title.map(|to| Rename { of: RenameTarget::Review(review), to })));
    if let Some(day) = args.due {
        let due = (day != "none").then(|| arguments::parse_due_day(&day)).transpose();
        let due = due.map_err(|it| {
            Failure::usage(format!("“{day}” is not a date"), labels::capitalize(&it))
        })?;
        intents.push(Box::new(SetDue { review, due }));
    }
    intents.push(Box::new(args.summary.map(|text| WriteSummary { review, text })));
    for paragraph in &args.paragraph {
        intents.push(Box::new(parse_paragraph(paragraph, context)?));
    }
    if !args.justification.is_empty() {
        intents.push(Box::new(parse_justifications(&args.justification, context)?));
    }
    if let Some(path) = args.sections {
        let text = files::to_text(&files::read_file(&path, 1 << 20)?, &path.display().to_string())?;
        intents.push(Box::new(WriteParagraph { review, dimension: sections_place(), text }));
    }
    intents.push(Box::new(args.decision.map(|text| RequestDecision { review, text })));
    Ok(intents)
}

fn parse_paragraph(argument: &str, context: &ReviewContext) -> Result<WriteParagraph, Failure> {
    let framework = &context.framework;
    let example = "Write it like --paragraph \"staffing=Two posts are vacant.\"";
    let Some((place, text)) = argument.split_once('=') else {
        return Err(Failure::usage(format!("“{argument}” names no dimension"), example));
    };
    let dimension = find::node(framework, place.trim())?.id.clone();
    if framework.dimensions().iter().all(|it| it.id != dimension) {
        return Err(Failure::usage(format!("“{place}” is not a dimension"), example));
    }
    Ok(WriteParagraph { review: context.review.id, dimension, text: text.to_owned() })
}

fn parse_justifications(
    arguments: &[String],
    context: &ReviewContext,
) -> Result<WriteJudgement, Failure> {
    let ReviewContext { framework, review, .. } = context;
    let example = "Write it like --justification \"A.8.13=Our insurer requires backups.\"";
    let mut reasons = BTreeMap::new();
    for argument in arguments {
        let Some((place, text)) = argument.split_once('=') else {
            return Err(Failure::usage(format!("“{argument}” names no control"), example));
        };
        let place = place.trim();
        let node = (!find::is_all(place)).then(|| find::node(framework, place)).transpose()?;
        let mut controls = justifications::controls(framework);
        controls.retain(|control| node.is_none_or(|it| it.contains(&control.id)));
        if controls.is_empty() {
            let headline = format!("“{place}” has no control in a Statement of Applicability");
            return Err(Failure::usage(headline, example));
        }
        for control in controls {
            if node.is_some_and(|it| it.id == control.id) {
                reasons.insert(control.id.clone(), text.to_owned());
            } else if !justifications::is_excluded(review, &control.id)
                && justifications::justification(context.workspace(), review, &control.id)
                    .is_empty()
            {
                reasons.entry(control.id.clone()).or_insert_with(|| text.to_owned());
            }
        }
    }
    Ok(justifications::justify(review, reasons))
}

fn parse_settings(args: &Args, framework: &Framework) -> Result<Vec<Setting>, Failure> {
    let mut settings = Vec::new();
    if let Some(sets) = &args.questions {
        let names = sets.split(',').map(|it| find::baseline(framework, it.trim()));
        let names =
            if find::is_all(sets) { BTreeSet::new() } else { names.collect::<Result<_, _>>()? };
        settings.push(Setting::Baselines(names));
    }
    for target in &args.target {
        let no_level = || {
            Failure::usage(
                format!("“{target}” names no level"),
                "Write it like --target staffing=4",
            )
        };
        let (place, level) = target.split_once('=').ok_or_else(no_level)?;
        let nodes = if find::is_all(place) {
            framework.dimensions().iter().collect()
        } else {
            vec![find::node(framework, place)?]
        };
        for node in nodes {
            let target_level = (level != "none")
                .then(|| find::target_level(framework, node, level))
                .transpose()?;
            settings.push(Setting::Target { node: node.id.clone(), target_level });
        }
    }
    Ok(settings)
}
