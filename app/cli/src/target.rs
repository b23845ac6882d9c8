//! `muster target`: target levels of dimensions and questions.

use clap::Subcommand;
use muster_model::{
    framework::Node,
    ids::{EnvelopeId, ReviewId},
    intent::ChangeSettings,
    rights::Permission,
    setting::{EffectiveSetting, Setting, TargetLevel},
};
use muster_view::text::labels;

use super::{
    UserConsent,
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, PlanningContext},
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
}

impl TargetCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match (self.command, self.place) {
            (Some(TargetAction::List), _) | (None, None) => list_targets(&session.planning()?, out),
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
    let targets: Vec<_> = settings.iter().filter_map(target_json).collect();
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
    out.json(json::TargetsSaved { review: planning.review_id(), targets, saved: &saved })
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

fn target_json(setting: &Setting) -> Option<json::NewTarget<'_>> {
    match setting {
        Setting::Target { node, target_level } => {
            Some(json::NewTarget { id: node, target: target_level.as_ref() })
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
        json.push(json::ListedTarget {
            id: &node.id,
            target: setting.now.value.as_ref(),
            by: setting.now.by,
            at: setting.now.at,
            since: setting.since,
            conflicting_values: setting
                .conflicting_values
                .iter()
                .map(|it| json::RivalTarget { target: it.value.as_ref(), by: it.by, at: it.at })
                .collect(),
        });
    }
    if json.is_empty() {
        out.line("No targets are set yet. `muster target DIMENSION LEVEL` sets a target.")?;
    } else {
        out.table(&rows)?;
    }
    out.json(json::TargetList { review: planning.review_id(), targets: json })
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
