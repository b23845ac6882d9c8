//! `muster target`: target levels of dimensions and questions. In sheets, targets have the same form as answers.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use clap::Subcommand;
use muster_formats::sheet::{self, SheetColumns, SheetForm};
use muster_guests::intake::{describe, preview::AnswerChange};
use muster_model::{
    answer::{Answer, AnswerValue},
    framework::Node,
    ids::{EnvelopeId, NodeId, ReviewId},
    intent::ChangeSettings,
    rights::Permission,
    setting::{EffectiveSetting, Setting, TargetLevel},
    workspace::Review,
};
use muster_view::text::labels;
use serde_json::{Value, json};

use super::{
    UserConsent,
    answer::{
        import::{read_sheet_file, refuse_sheet},
        sheet::{SheetFile, write_sheet},
    },
    failure::Failure,
    files, find,
    language::LanguageOption,
    out::CliOutput,
    session::{CliSession, PlanningContext, ReviewContext},
};

/// Set targets for dimensions and questions
///
/// Later reviews begin with the same targets.
#[derive(Debug, clap::Args)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub(super) struct TargetCommand {
    #[command(subcommand)]
    command: Option<TargetAction>,
    /// Dimension or question; `all` for every dimension
    #[arg(required = true)]
    place: Option<String>,
    /// Level of its questions, or tier of the dimension
    #[arg(required_unless_present = "clear", conflicts_with = "clear")]
    level: Option<String>,
    /// Remove the target
    #[arg(long)]
    clear: bool,
}

#[derive(Debug, Subcommand)]
enum TargetAction {
    /// List the targets with their authors
    List,
    /// Import targets of questions from a sheet (CSV or XLSX) with the columns question and level
    ///
    /// A question that the sheet does not name, or whose level is empty, keeps its target; `muster target QUESTION
    /// --clear` removes one. Targets that would be replaced are listed; if they may be newer than the sheet, --yes is
    /// needed.
    Import {
        /// The sheet, or - for standard input
        #[arg(value_name = "FILE|-")]
        file: PathBuf,
        /// Replace newer targets, too
        #[arg(long)]
        yes: bool,
    },
    /// Write the targets of all questions to a sheet that can be imported again (.csv, .xlsx), or to .json
    Export {
        /// File to write; the extension sets the format. Or - for standard output: CSV, or JSON with --json
        #[arg(value_name = "FILE|-")]
        file: PathBuf,
        #[command(flatten)]
        language: LanguageOption,
        /// Overwrite the file if it exists
        #[arg(long)]
        force: bool,
    },
}

impl TargetCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match (self.command, self.place) {
            (Some(TargetAction::List), _) | (None, None) => list_targets(&session.planning()?, out),
            (Some(TargetAction::Import { file, yes }), _) => {
                import_targets(session, &session.planning()?, &file, yes.into(), out).await
            }
            (Some(TargetAction::Export { file, language, force }), _) => {
                let context = session.planning()?.context()?;
                let form = SheetForm {
                    columns: SheetColumns::Levels,
                    language: language.sheet_language(),
                    ..SheetForm::default()
                };
                let to = SheetFile { path: &file, form };
                export_targets(&context.in_language(language), to, force.into(), out)
            }
            (None, Some(place)) => {
                let planning = session.planning()?;
                set_target(session, &planning, &place, self.level.as_deref(), out).await
            }
        }
    }
}

async fn set_target(
    session: &CliSession,
    planning: &PlanningContext,
    place: &str,
    level: Option<&str>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    planning.workspace().may(Permission::SetTargets(planning.review_id()))?;
    let framework = &planning.framework;
    let nodes: Vec<&Node> = if find::is_all(place) {
        framework.dimensions().iter().collect()
    } else {
        vec![find::node(framework, place)?]
    };
    let mut settings = Vec::new();
    for node in &nodes {
        let target_level = level.map(|it| find::target_level(framework, node, it)).transpose()?;
        settings.push(Setting::Target { node: node.id.clone(), target_level });
    }
    let json: Vec<Value> = settings.iter().filter_map(target_json).collect();
    let saved = commit_targets(session, planning, settings.clone()).await?;
    for (node, setting) in nodes.iter().zip(&settings) {
        let Setting::Target { target_level, .. } = setting else { continue };
        let name = labels::node_name(framework, node);
        out.line(match target_level {
            Some(target_level) => {
                format!(
                    "{name} aims at {}",
                    labels::target_level(framework, &node.id, target_level)
                )
            }
            None => format!("{name} no longer has a target"),
        })?;
    }
    if let Some(sentence) = planning.describe_start() {
        out.line(sentence)?;
    }
    out.json(json!({ "review": planning.review_id(), "targets": json, "saved": saved }))
}

async fn commit_targets(
    session: &CliSession,
    planning: &PlanningContext,
    settings: Vec<Setting>,
) -> Result<Vec<EnvelopeId>, Failure> {
    let intent =
        ChangeSettings { assessment: planning.assessment, review: planning.review_id(), settings };
    Ok(session.commit(planning.workspace(), &intent, UserConsent::Missing).await?.envelopes)
}

fn target_json(setting: &Setting) -> Option<Value> {
    match setting {
        Setting::Target { node, target_level } => {
            Some(json!({ "id": node, "target": target_level }))
        }
        Setting::Baselines(_) | Setting::Fact { .. } | Setting::Judgement { .. } => None,
    }
}

fn list_targets(planning: &PlanningContext, out: &mut CliOutput) -> Result<(), Failure> {
    let targets = planning.settings().targets;
    let mut rows = vec![["where", "aims at", "set by", "since"].map(str::to_owned).into()];
    let mut json = Vec::new();
    for node in planning.framework.nodes() {
        let Some(setting) = targets.get(&node.id) else { continue };
        let by = setting
            .now
            .by
            .map(|it| labels::member_name(planning.workspace(), it))
            .unwrap_or_default();
        rows.push(vec![
            labels::node_name(&planning.framework, node),
            describe_targets(planning, node, setting),
            by,
            review_title(planning, setting.since),
        ]);
        json.push(json!({
            "id": node.id, "target": setting.now.value, "by": setting.now.by, "at": setting.now.at,
            "since": setting.since,
            "conflicting_values": setting.conflicting_values.iter().map(|it| json!({ "target": it.value, "by": it.by, "at": it.at }))
                .collect::<Vec<_>>(),
        }));
    }
    if json.is_empty() {
        out.line("No targets are set yet. `muster target DIMENSION LEVEL` sets a target.")?;
    } else {
        out.table(&rows)?;
    }
    out.json(json!({ "review": planning.review_id(), "targets": json }))
}

/// Describes the target of a node, with conflicting values that others set concurrently.
fn describe_targets(
    planning: &PlanningContext,
    node: &Node,
    setting: &EffectiveSetting<TargetLevel>,
) -> String {
    let describe = |it: &Option<TargetLevel>| {
        let level = it.as_ref().map(|it| labels::target_level(&planning.framework, &node.id, it));
        level.unwrap_or_else(|| "nothing".to_owned())
    };
    let mut text = describe(&setting.now.value);
    for other in &setting.conflicting_values {
        let by =
            other.by.map(|it| labels::member_name(planning.workspace(), it)).unwrap_or_default();
        text = format!("{text}; at the same time {} by {by}", describe(&other.value));
    }
    text
}

/// Returns the title of the review from which a target applies.
fn review_title(planning: &PlanningContext, since: Option<ReviewId>) -> String {
    let review = since.and_then(|it| planning.workspace().reviews.get(&it));
    review.map_or_else(|| "the beginning".to_owned(), |it| it.title.clone())
}

async fn import_targets(
    session: &CliSession,
    planning: &PlanningContext,
    file: &Path,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    planning.workspace().may(Permission::SetTargets(planning.review_id()))?;
    let sheet = match sheet::read_answers(&read_sheet_file(file)?, &planning.framework) {
        Ok(sheet) => sheet,
        Err(problems) => return Err(refuse_sheet(&problems, out)?),
    };
    for note in &sheet.notes {
        out.note(format!("Note: {note}"))?;
    }
    let mut current = planning.review.as_deref().map(targets_as_answers).unwrap_or_default();
    let (mut settings, mut same, mut newer) = (Vec::new(), 0_usize, 0_usize);
    for (question, entry) in sheet.entries {
        let Some(value) = entry.value.clone() else { continue };
        let AnswerValue::Option(option) = &value else {
            let headline = format!("Line {} has no target level", entry.line);
            let remedy = "Nothing was changed; leave the row empty where there is no target";
            return Err(Failure::failed(headline, remedy));
        };
        let target_level = Some(TargetLevel::Option(option.clone()));
        let before = current.remove(&question);
        if before.as_ref().is_some_and(|it| it.value == value) {
            same += 1;
            continue;
        }
        newer += usize::from(before.is_some() && !entry.is_based_on(before.as_ref()));
        if before.is_some() {
            let after = Answer::new(value);
            let change =
                AnswerChange { question: question.clone(), before, after, changed_by: None };
            out.line(format!("  {}", describe::replaced_answer(&planning.framework, &change)))?;
        }
        settings.push(Setting::Target { node: question, target_level });
    }
    if settings.is_empty() && same == 0 {
        let remedy = "Fill in the `level` column for questions that have a target";
        return Err(Failure::failed("The sheet names no target", remedy));
    }
    if newer > 0 && consent == UserConsent::Missing {
        let n = labels::count(newer, "target", "targets");
        let headline = format!("This replaces {n} that may be newer than the sheet");
        return Err(Failure::decision(headline, "Use --yes to replace them"));
    }
    save_targets(session, planning, settings, same, out).await
}

/// Saves imported targets. `same` is the number of those that the sheet doesn't change.
async fn save_targets(
    session: &CliSession,
    planning: &PlanningContext,
    settings: Vec<Setting>,
    same: usize,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let n = settings.len();
    let saved = commit_targets(session, planning, settings).await?;
    out.line(format!("{} set here, {same} the same", labels::count(n, "target", "targets")))?;
    if let Some(sentence) = planning.describe_start() {
        out.line(sentence)?;
    }
    out.json(json!({
        "review": planning.review_id(), "imported": n, "same": same, "saved": saved,
    }))
}

/// Returns the target of each question in the form of an answer, because sheets are read and written as answers.
fn targets_as_answers(review: &Review) -> BTreeMap<NodeId, Answer> {
    let targets = review.inputs.as_ref().map(|it| it.targets.clone()).unwrap_or_default();
    let to_answer = |(question, option)| (question, Answer::new(AnswerValue::Option(option)));
    targets.into_iter().map(to_answer).collect()
}

fn export_targets(
    context: &ReviewContext,
    to: SheetFile<'_>,
    overwrite: files::Overwrite,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let file = to.path;
    let framework = &context.framework;
    let as_answers = targets_as_answers(&context.review);
    let mut questions = context.review.questions(framework);
    questions.retain(|it| it.scale.is_some());
    let bytes = write_sheet(context, &questions, &as_answers, to, out)?;
    if file.as_os_str() == "-" {
        return out.raw(&bytes);
    }
    files::write_file(file, &bytes, overwrite)?;
    let n = labels::count(questions.len(), "question", "questions");
    let targets = as_answers.len();
    out.line(format!("{n} are in {}, {targets} with a target", file.display()))?;
    let file = file.display().to_string();
    out.json(json!({ "file": file, "questions": questions.len(), "targets": targets }))
}
