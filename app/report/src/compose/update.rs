//! The update for the board, on one page.

mod table;

use std::cmp::Reverse;

use muster_model::{framework::Framework, judgement::JudgementKey, time::Date, workspace::Review};
use muster_view::{
    review::{
        brief::to_lines,
        plan::{PlanRoutine, PlanView},
        update::{BoardUpdate, last_rating},
    },
    text::{day::format_near_day, i18n::tr, labels},
};

use super::join_filled;
use crate::{
    ReportOptions, ReportSection, ReportSource,
    document::{Block, Document, DocumentSection, KeyFigure, RequestBox, shorten},
};

/// Maximum number of measured figures.
const MAX_FIGURES: usize = 4;
/// Maximum number of characters in the label or caption of a figure, and in the scope.
const MAX_LABEL: usize = 60;

/// Composes the update of `day`; `None` if there is no rating yet.
pub(crate) fn compose_update(
    source: ReportSource<'_>,
    options: &ReportOptions,
    day: Date,
) -> Option<Document> {
    let workspace = source.workspace;
    let rated = last_rating(workspace, source.review)?;
    let update = BoardUpdate::new(workspace, rated, day)?;
    let assessment = workspace.assessments.get(&rated.assessment)?;
    // The review's byline may add a job title, but it may also be another person's.
    let byline = rated.settings.judged_text(&JudgementKey::PreparedBy).unwrap_or_default();
    let author = workspace.me.map(|it| source.name_of(it)).map(|name| {
        let is_own = byline.starts_with(&format!("{name},"));
        tr!("brief-prepared-by-name", name = if is_own { byline } else { name.as_str() })
    });
    let subject = if assessment.scope.is_empty() { &assessment.title } else { &assessment.scope };
    let basis = tr!("update-footer", code = &rated.fingerprint);
    let origin = describe_origin(&update, rated, workspace.framework_of(rated)?);
    Some(Document {
        title: format!("{} · {}", workspace.name, tr!("update-title")),
        subtitle: join_filled(&[tr!("update-title"), &shorten(subject, MAX_LABEL)], " · "),
        workspace: workspace.name.clone(),
        date: day.to_string(),
        day: labels::format_day_in_words(day),
        draft: None,
        marking: rated.settings.judged_text(&JudgementKey::Marking).unwrap_or_default().to_owned(),
        facts: vec![super::pair(tr!("reports-date"), &labels::format_day_in_words(day))],
        footer: join_filled(&[&author.unwrap_or_default(), &basis], " · "),
        logo: options.logo.clone(),
        one_page: true,
        sections: vec![DocumentSection {
            section: ReportSection::Summary,
            blocks: compose_blocks(&update, origin),
        }],
    })
}

/// Names the framework and the extent of the `rated` review, and the reason for its last correction.
fn describe_origin(update: &BoardUpdate, rated: &Review, framework: &Framework) -> String {
    let title = framework.localized(&framework.pack().title);
    let basis = tr!("update-basis", framework = title, basis = update.basis.to_string());
    let reason = rated.corrections.last().map(|it| tr!("update-correction", reason = &it.reason));
    let essentials = update.essentials.as_ref().map(ToString::to_string);
    join_filled(&[&basis, &essentials.unwrap_or_default(), &reason.unwrap_or_default()], " ")
}

fn compose_blocks(update: &BoardUpdate, origin: String) -> Vec<Block> {
    let plan = &update.plan;
    let rating =
        join_filled(&[&update.rating.to_string(), &to_lines(&update.since).join(" ")], "\n");
    let request = match &plan.request {
        Some(it) if it.day == plan.day => {
            Block::Request(RequestBox::new(tr!("brief-request"), &it.text))
        }
        Some(it) => {
            let label = tr!("update-request-of", day = labels::format_day_in_words(it.day));
            Block::Request(RequestBox::new(&label, &it.text))
        }
        None => Block::Text(tr!("update-no-request").to_owned()),
    };
    let labels = [tr!("report-section-findings"), tr!("update-actions"), tr!("update-plan-cost")];
    let totals = labels.into_iter().zip(to_lines(&update.totals)).map(|(label, text)| {
        let (value, caption) = text.split_once('\n').unwrap_or((&text, ""));
        KeyFigure { label: label.to_owned(), value: value.to_owned(), caption: caption.to_owned() }
    });
    let mut out = vec![
        Block::Headline(update.headline.to_string()),
        Block::Text(rating),
        Block::Aside(origin),
        request,
        Block::Figures(totals.collect()),
    ];
    if let Some(table) = table::plan_table(update) {
        out.extend([Block::Heading(tr!("update-plan").to_owned()), Block::Table(table)]);
    }
    if !update.delays.is_empty() {
        out.push(Block::Text(to_lines(&update.delays).join(" ")));
    }
    out.extend(measured_figures(plan));
    out
}

/// Shows the newest figures of routines, each with its day and the one before it.
fn measured_figures(plan: &PlanView) -> Vec<Block> {
    let describe = |routine: &PlanRoutine| {
        let mut runs =
            routine.history.iter().rev().filter_map(|it| Some((it.day, it.figure.as_ref()?)));
        let (day, figure) = runs.next()?;
        let before = runs
            .next()
            .map(|it| tr!("update-figure-before", value = &it.1.value))
            .unwrap_or_default();
        let when = join_filled(&[&format_near_day(day, plan.day), &before], " · ");
        let caption = format!("{}\n{when}", shorten(&figure.caption, MAX_LABEL));
        Some((
            day,
            KeyFigure {
                label: shorten(&routine.title, MAX_LABEL),
                value: figure.value.clone(),
                caption,
            },
        ))
    };
    let mut figures: Vec<(Date, KeyFigure)> = plan.routines.iter().filter_map(describe).collect();
    figures.sort_by_key(|it| Reverse(it.0));
    let heading = match figures.len() {
        0 => return Vec::new(),
        1..=MAX_FIGURES => tr!("update-measured").to_owned(),
        of => tr!("update-measured-some", n = MAX_FIGURES, of = of),
    };
    vec![
        Block::Heading(heading),
        Block::Figures(figures.into_iter().take(MAX_FIGURES).map(|it| it.1).collect()),
    ]
}
