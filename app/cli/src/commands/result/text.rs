//! A result as text: the rows of the board summary, and the explanation behind it.

use muster_core::{
    brief::{
        Brief, Figure, Statement, Step, TierRules, Topic, holds_label, page::PageParagraph,
        to_lines,
    },
    charts::scores::ScoreChartRow,
    collect::late,
    result::{remarks, sign_off},
    text::{
        explain::describe_alarm,
        i18n::tr,
        labels::{self, join_filled},
    },
};
use muster_model::snapshot::{Review, Workspace};
use muster_scoring::framework::Framework;
use unicode_width::UnicodeWidthStr as _;

use super::{Output, QuestionOutput};
use crate::{
    output::{COLUMNS, CliOutput, cut_to_width, failure::Failure, wrap, wrap_after},
    session::ReviewContext,
};

/// Maximum number of lines for the dimensions.
const DIMENSION_LINES: usize = 8;
const BAR: u8 = 20;
/// Maximum number of next steps in the explanation.
const MAX_STEPS: usize = 10;

/// Prints tier, score, dimensions, changes, open findings and fingerprint.
pub(super) fn print_screen(
    context: &ReviewContext,
    brief: &Brief,
    view: &Output<'_>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let workspace = context.workspace();
    let review = &context.review;
    let page = &brief.page;
    let state = match workspace.sign_off(review.id) {
        Some(it) => sign_off::describe_progress(Some(it)),
        None => labels::review_state(review.state).to_owned(),
    };
    out.line(shorten(&format!("{} · {state}", labels::review_title(workspace, review)), COLUMNS))?;
    out.line(format!("\n{}", wrap(&page.headline)))?;
    if !page.standing.score.is_empty() {
        out.line(page.standing.describe_score())?;
    }
    let outlook = brief.say(&Topic::OUTLOOK);
    let reason = match brief.say(&[Topic::NotReached, Topic::Reservation]).as_str() {
        "" if outlook.is_empty() => brief.explanation.held_back.clone(),
        _ => brief.say(&[Topic::Reservation]),
    };
    for paragraph in [brief.say(&[Topic::Recalculation]), brief.explain_tier(), reason] {
        out.lines(wrap(&paragraph).lines())?;
    }
    let rows: Vec<_> = brief.chart().rows.iter().map(dimension_row).collect();
    out.line("")?;
    print_some(&rows, DIMENSION_LINES, out)?;
    let print = |all: Vec<PageParagraph>, out: &mut CliOutput| {
        all.iter().try_for_each(|it| out.lines(wrap(&it.to_line()).lines()))
    };
    print(brief.changes(), out)?;
    print_findings(brief, out)?;
    print([brief.rest(), brief.revisions()].concat(), out)?;
    if !brief.decision().is_empty() {
        out.lines(wrap(&format!("{}: {}", tr!("brief-request"), brief.decision())).lines())?;
    }
    out.line("")?;
    // The grounds count the judgements.
    if let Some(extent) =
        brief.on(Topic::Coverage).next().filter(|it| !matches!(it, Statement::Judgements(_)))
    {
        out.line(shorten(&extent.to_string(), COLUMNS))?;
    }
    out.lines(wrap(&brief.say(&Topic::GROUNDS)).lines())?;
    view.remarks.iter().try_for_each(|it| out.line(it))?;
    if view.sealed { Ok(()) } else { out.line(format!("Fingerprint: {}", view.fingerprint)) }
}

/// Returns a line for each irregularity. These name members, so they aren't part of the brief.
pub(super) fn list_remarks(workspace: &Workspace, review: &Review) -> Vec<String> {
    let mut lines = Vec::new();
    for lane in review.lanes.values() {
        let Some(alarm) = lane.alarm else { continue };
        let kind = if alarm.is_tampering() { "ALARM" } else { "Note" };
        let whose = tr!("results-pin-lane", name = labels::member_name(workspace, lane.member));
        lines.push(format!("{kind}, {whose}: {}", describe_alarm(alarm)));
    }
    lines.extend(remarks::describe_corrections(workspace, review));
    let late = late::late_decisions(workspace, review);
    lines.extend(late.into_iter().map(|it| tr!("overview-late-decision", what = it)));
    lines.extend(remarks::review_remarks(workspace, review));
    lines
}

fn dimension_row(row: &ScoreChartRow) -> Vec<String> {
    let filled = row.now.unwrap_or(0.0) * f32::from(BAR);
    let bar = (0..BAR).map(|it| if f32::from(it) + 0.5 <= filled { '█' } else { '░' });
    vec![format!("  {}", shorten(&row.title, 36)), bar.collect(), shorten(&row.value_label, 18)]
}

fn print_findings(brief: &Brief, out: &mut CliOutput) -> Result<(), Failure> {
    let page = &brief.page;
    if !page.status.is_empty() {
        let status = join_filled(&[&page.status, &page.fixed.heading], " · ");
        out.line(format!("\n{}", wrap(&status)))?;
    }
    for it in brief.rows() {
        let severity = it.severity.map_or_default(labels::severity);
        let dates = join_filled(&[&it.due, it.warning()], ", ");
        out.line(wrap_after(
            &format!("  {severity:<8}  "),
            &join_filled(&[&it.title, &dates], " · "),
        ))?;
    }
    Ok(())
}

/// Prints a table of at most that many `lines`. The last one counts the rows that don't fit.
fn print_some(rows: &[Vec<String>], lines: usize, out: &mut CliOutput) -> Result<(), Failure> {
    if rows.len() <= lines {
        return out.table(rows);
    }
    let (listed, rest) = rows.split_at(lines - 1);
    out.table(listed)?;
    out.line(format!("  {}", tr!("brief-more", n = rest.len())))
}

fn shorten(text: &str, columns: usize) -> String {
    if text.width() <= columns {
        text.to_owned()
    } else {
        format!("{}…", cut_to_width(text, columns - 1))
    }
}

/// Prints the facts about one question, each after a label.
pub(super) fn print_question(
    output: &QuestionOutput<'_>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let rating = &output.rating;
    // Without a level, the meaning is the question, which is the heading already.
    let meaning = if rating.rating.is_empty() { "" } else { &rating.meaning };
    let mut facts = vec![
        (tr!("why-rating"), join_filled(&[&rating.level, meaning], ". ")),
        (tr!("why-answers"), rating.spread.as_ref().map_or_default(|it| it.text.clone())),
        (tr!("brief-field-based-on"), rating.basis.clone()),
        (tr!("brief-since"), rating.change.clone()),
    ];
    facts.extend(output.findings.iter().map(|it| (tr!("brief-finding"), it.heading())));
    facts.push((tr!("brief-next-step"), rating.next_step.clone()));
    facts.push((tr!("why-barrier"), rating.barriers.join("; ")));
    for published in &rating.figures {
        let figures = published.figures.join("; ");
        facts.push((tr!("brief-peers"), format!("{figures} ({})", published.source)));
    }
    facts.retain(|(_, value)| !value.is_empty());
    facts.iter().try_for_each(|(label, value)| out.line(format!("  {label}: {value}")))
}

/// Prints the reasons for the tier, the changes, the next steps, and then every rule with its
/// numbers.
pub(super) fn print_explanation(
    context: &ReviewContext,
    brief: &Brief,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let moved = brief.moved.iter().map(|it| format!("{}: {}", it.subject, it.describe_levels()));
    let doubts =
        [vec![brief.basis.to_string()], brief.lines(&[Topic::Coverage, Topic::Doubt])].concat();
    let later_targets = labels::later_targets(&context.framework, &context.review);
    let explanation = &brief.explanation;
    let mut steps: Vec<_> = explanation
        .steps
        .iter()
        .take(MAX_STEPS)
        .map(|it| describe_step(&context.framework, it))
        .collect();
    if explanation.steps.len() > MAX_STEPS {
        steps.push(tr!("brief-more", n = explanation.steps.len() - MAX_STEPS));
    }
    for (heading, lines) in [
        (explanation.checklist_heading.as_str(), to_lines(&explanation.checklist)),
        (explanation.steps_heading.as_str(), steps),
        (
            tr!("brief-since"),
            [brief.lines(&[Topic::Change, Topic::Cause]), moved.collect()].concat(),
        ),
        (tr!("brief-firmness"), doubts),
        (tr!("targets-targets"), later_targets.into_iter().collect()),
    ] {
        if !lines.is_empty() {
            out.line(format!("\n{heading}\n  {}", lines.join("\n  ")))?;
        }
    }
    brief.calculation.ladders.iter().try_for_each(|it| print_ladder(it, out))?;
    brief.calculation.measures.iter().try_for_each(|it| print_figure(it, out))
}

fn describe_step(framework: &Framework, step: &Step) -> String {
    let subject = framework.node(&step.question).map(|it| labels::question_subject(framework, it));
    let heading = join_filled(&[&subject.unwrap_or_default(), &step.describe_levels()], ": ");
    join_filled(&[&heading, &step.advice], "\n    ")
}

fn print_ladder(ladder: &TierRules, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("\n{}", ladder.heading()))?;
    if let Some(why) = &ladder.undetermined {
        out.line(format!("  {why}"))?;
    }
    if let Some(range) = ladder.describe_range() {
        out.line(format!("  provisional: {range}"))?;
    }
    for rung in &ladder.rungs {
        out.line(format!("  {}: {}", rung.name, holds_label(rung.holds)))?;
        for it in &rung.conditions {
            out.line(format!("    {}: {}", holds_label(it.holds), it.describe()))?;
        }
    }
    Ok(())
}

fn print_figure(figure: &Figure, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("\n{}: {}", figure.title, figure.text))?;
    out.line(format!("  {}", figure.rule))?;
    let used = figure
        .used
        .iter()
        .map(|(name, value)| format!("{name} {}", labels::format_rounded_down(value)));
    let excluded = figure.excluded.iter().map(|(name, why)| format!("{name} ({why})"));
    let lists: [(&str, Vec<String>); 3] = [
        ("used", used.collect()),
        ("left out", excluded.collect()),
        ("missing", figure.missing.clone()),
    ];
    for (heading, items) in lists.iter().filter(|(_, items)| !items.is_empty()) {
        out.line(format!("  {heading}: {}", items.join(", ")))?;
    }
    Ok(())
}
