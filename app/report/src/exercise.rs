//! Record of a tabletop exercise: date, participants, scenario, decisions with their times, and findings.

use muster_model::{
    exercise::{Exercise, ExerciseDecision, ExerciseFinding, RECORD_KIND, ScenarioStep},
    ids::ReviewId,
    plan::ActionPlan,
    workspace::Workspace,
};
use muster_sync::node::command::{AttachedFile, AttachedTo};
use muster_view::{
    review::exercise::{self, TriedAnswer, day_of, scenario_text},
    text::{i18n::tr, labels},
};

use super::{
    ReportError,
    compose::{cells, columns, table},
    document::{Block, CellAlign, Document, DocumentSection},
    markdown,
    options::ReportSection,
};

/// File format of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordFormat {
    /// Pages for printing.
    Pdf,
    /// Plain text with Markdown.
    Markdown,
}

impl RecordFormat {
    /// Returns the format of records that are attached to answers: PDF if it is available.
    pub fn for_attachments() -> Self {
        if super::ReportFormat::Pdf.is_available() { Self::Pdf } else { Self::Markdown }
    }

    /// Returns the extension of its files.
    fn extension(self) -> &'static str {
        // Not translated: file extensions.
        match self {
            Self::Pdf => "pdf",
            Self::Markdown => "md",
        }
    }
}

/// Writes a record as a file.
pub fn write_record(record: &Document, format: RecordFormat) -> Result<Vec<u8>, ReportError> {
    match format {
        RecordFormat::Pdf => {
            // A single page has no title besides its headline.
            let mut record = record.clone();
            if let Some(first) = record.sections.first_mut() {
                first.blocks.insert(0, Block::Headline(record.title.clone()));
            }
            Ok(super::pdf::write_pdf(&record)?.bytes.into_vec())
        }
        RecordFormat::Markdown => Ok(markdown::write_markdown(record)),
    }
}

/// Returns the file that attaches the record of `exercise` to an answer, with its content in `bytes`.
pub fn attached_record(
    review: ReviewId,
    exercise: Exercise<'_>,
    tried: &TriedAnswer,
    bytes: Vec<u8>,
) -> AttachedFile {
    AttachedFile {
        review,
        to: AttachedTo::Answer(tried.guest),
        question: tried.question.clone(),
        name: record_file_name(exercise),
        bytes,
        kind: RECORD_KIND.to_owned(),
        date: Some(day_of(exercise)),
    }
}

/// Returns the name of a file with the record of `exercise`.
pub fn record_file_name(exercise: Exercise<'_>) -> String {
    format!("{}.{}", exercise::record_name(exercise), RecordFormat::for_attachments().extension())
}

/// Composes the record of `exercise`.
pub fn compose_record(
    workspace: &Workspace,
    plan: &ActionPlan,
    exercise: Exercise<'_>,
) -> Document {
    let day = labels::format_day(day_of(exercise));
    let mut blocks = vec![Block::Facts(record_facts(workspace, exercise))];
    blocks.push(Block::Text(scenario_text(&exercise.scenario.summary).to_owned()));
    for (index, step) in exercise.scenario.steps.iter().enumerate() {
        blocks.extend(step_blocks(workspace, step, index, &exercise.decisions(index)));
    }
    blocks.push(Block::Heading(tr!("exercise-findings").to_owned()));
    blocks.push(findings_block(workspace, &exercise.findings(plan)));
    Document {
        title: exercise.action.title.clone(),
        subtitle: tr!("exercise-record-subtitle").to_owned(),
        workspace: workspace.name.clone(),
        date: day_of(exercise).to_string(),
        day,
        draft: None,
        marking: String::new(),
        facts: Vec::new(),
        footer: format!("{} · {}", workspace.name, exercise.action.title),
        logo: None,
        one_page: true,
        sections: vec![DocumentSection { section: ReportSection::Summary, blocks }],
    }
}

fn record_facts(workspace: &Workspace, exercise: Exercise<'_>) -> Vec<(String, String)> {
    let action = exercise.action;
    // The member who started the exercise leads it.
    let lead = action.created_by().and_then(|it| it.0);
    let lead = lead.map_or_else(String::new, |it| labels::member_label(workspace, it).name);
    let mut facts = vec![
        (tr!("exercise-record-date"), labels::format_moment(exercise.started_at())),
        (tr!("exercise-record-scenario"), scenario_text(&exercise.scenario.title).to_owned()),
        (tr!("exercise-participants"), action.description.clone()),
        (tr!("exercise-record-lead"), lead),
    ];
    facts.retain(|it| !it.1.is_empty());
    facts.into_iter().map(|(label, value)| (label.to_owned(), value)).collect()
}

/// Returns a step with its situation, question and decisions.
fn step_blocks(
    workspace: &Workspace,
    step: &ScenarioStep,
    index: usize,
    decisions: &[ExerciseDecision<'_>],
) -> Vec<Block> {
    let mut blocks = vec![
        Block::Heading(format!("{} {}", index.saturating_add(1), scenario_text(&step.title))),
        Block::Text(scenario_text(&step.situation).to_owned()),
        Block::Text(scenario_text(&step.question).to_owned()),
    ];
    if decisions.is_empty() {
        blocks.push(Block::Text(tr!("exercise-record-no-decision").to_owned()));
    } else {
        let lines = decisions.iter().map(|it| describe_decision(workspace, it));
        blocks.push(Block::List(lines.collect()));
    }
    blocks
}

/// Describes a decision with its time and author.
pub fn describe_decision(workspace: &Workspace, decision: &ExerciseDecision<'_>) -> String {
    let at = labels::format_moment(decision.at);
    match decision.by {
        Some(by) => {
            let name = labels::member_label(workspace, by).name;
            tr!("exercise-decision-by", at = at, name = name, text = decision.text)
        }
        None => tr!("exercise-decision", at = at, text = decision.text),
    }
}

fn findings_block(workspace: &Workspace, findings: &[ExerciseFinding<'_>]) -> Block {
    if findings.is_empty() {
        return Block::Text(tr!("exercise-no-findings").to_owned());
    }
    let header = columns(&[
        (tr!("exercise-finding"), 40, CellAlign::Start),
        (tr!("reports-action"), 40, CellAlign::Start),
        (tr!("reports-owner"), 20, CellAlign::Start),
        (tr!("reports-due"), 16, CellAlign::Start),
    ]);
    let rows = findings.iter().map(|it| {
        let owner = it.action.owner.as_ref().map(|it| labels::action_owner(workspace, it));
        let due = it.action.due.map(labels::format_day);
        let or_dash = |it: Option<String>| it.unwrap_or_else(|| "–".to_owned());
        let text = Some(it.text.to_owned()).filter(|it| !it.is_empty());
        cells([or_dash(text), it.action.title.clone(), or_dash(owner), or_dash(due)])
    });
    table("", header, rows.collect())
}
