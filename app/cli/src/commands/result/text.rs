//! A result as text: one screen of 80 × 30 characters, and the explanation behind it.

use muster_core::{
    charts::scores::ScoreChartRow,
    collect::late,
    result::{
        brief::{Brief, GapAdvice, to_lines},
        details::{FigureTrace, ResultsPage, ReviewResult, RungResult, TierBadge},
        figures::ResultView,
        page::{BoardSummary, OpenItem},
        remarks, sign_off,
    },
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};
use unicode_width::UnicodeWidthStr as _;

use crate::{
    output::{COLUMNS, CliOutput, cut_to_width, failure::Failure, wrap},
    session::ReviewContext,
};

/// Lines for dimensions and findings together.
const LIST_LINES: usize = 17;
const MAX_DIMENSIONS: usize = 14;
const BAR: u8 = 20;
/// Maximum number of next steps in the explanation.
const MAX_STEPS: usize = 10;

/// Prints tier, score, dimensions, open findings and fingerprint. Only irregularities make it longer than a screen.
pub(super) fn print_screen(
    context: &ReviewContext,
    view: &ResultView<'_>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (workspace, review, page) = (context.workspace(), &context.review, &view.page);
    let state = match workspace.sign_off(review.id) {
        Some(it) => sign_off::describe_progress(Some(it)),
        None => labels::review_state(review.state).to_owned(),
    };
    out.line(shorten(&format!("{} · {state}", labels::review_title(workspace, review)), COLUMNS))?;
    out.line(format!("\n{}", wrap(&page.headline)))?;
    if !page.standing.score.is_empty() {
        out.line(page.standing.describe_score())?;
    }
    if !view.brief.recalculation.is_empty() {
        out.line(wrap(&format!("{}.", view.brief.recalculation)))?;
    }
    let note = wrap(&view.brief.note);
    out.lines(note.lines())?;
    let rows: Vec<_> = page.scores.chart().rows.iter().map(dimension_row).collect();
    out.line("")?;
    print_some(&rows, MAX_DIMENSIONS, out)?;
    let used_lines = rows.len().min(MAX_DIMENSIONS) + note.lines().count();
    print_findings(page, LIST_LINES.saturating_sub(used_lines).max(2), out)?;
    out.line("")?;
    view.brief
        .coverage
        .iter()
        .take(1)
        .try_for_each(|it| out.line(shorten(&it.to_string(), COLUMNS)))?;
    for it in &view.alarms {
        let kind = if it.is_tampering { "ALARM" } else { "Note" };
        let whose = tr!("results-pin-lane", name = labels::member_name(workspace, it.member));
        out.line(format!("{kind}, {whose}: {}", it.text))?;
    }
    remarks::describe_corrections(workspace, review)
        .iter()
        .try_for_each(|it| out.line(wrap(it)))?;
    let late = late::late_decisions(workspace, review)
        .into_iter()
        .map(|it| tr!("overview-late-decision", what = it));
    late.chain(remarks::review_remarks(workspace, review)).try_for_each(|it| out.line(it))?;
    if view.sealed { Ok(()) } else { out.line(format!("Fingerprint: {}", view.fingerprint)) }
}

fn dimension_row(row: &ScoreChartRow) -> Vec<String> {
    let filled = row.now.unwrap_or(0.0) * f32::from(BAR);
    let bar = (0..BAR).map(|it| if f32::from(it) + 0.5 <= filled { '█' } else { '░' });
    vec![format!("  {}", shorten(&row.title, 36)), bar.collect(), shorten(&row.value_label, 18)]
}

fn print_findings(page: &BoardSummary, lines: usize, out: &mut CliOutput) -> Result<(), Failure> {
    if page.status.is_empty() {
        return Ok(());
    }
    let dates = |it: &OpenItem| shorten(&join_filled(&[&it.due, &it.delay], ", "), 40);
    // The titles give way, so that a delay is never cut off.
    let dates_width = page.open_findings().map(|it| dates(it).chars().count()).max().unwrap_or(0);
    let row = |it: &OpenItem| {
        vec![
            format!("  {}", it.severity.map(labels::severity).unwrap_or_default()),
            shorten(&it.title, 66 - dates_width),
            dates(it),
        ]
    };
    out.line(format!("\n{}", join_filled(&[&page.status, &page.fixed.heading], " · ")))?;
    print_some(&page.open_findings().map(row).collect::<Vec<_>>(), lines, out)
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

/// Prints the reasons for the tier, the changes, the next steps, and then every rule with its numbers.
pub(super) fn print_explanation(
    context: &ReviewContext,
    brief: &Brief,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (workspace, framework, review) = (context.workspace(), &context.framework, &context.review);
    let Some(result) = ResultsPage::new(workspace, review, framework).result else { return Ok(()) };
    let mut reasons = brief.reasons.clone();
    if framework.has_tier_headline() {
        reasons.extend(result.undetermined.iter().chain(&result.tier_range).cloned());
    }
    let moved = brief
        .moved
        .iter()
        .map(|it| format!("{}: {} → {} ({})", it.subject, it.before, it.after, it.causes));
    let doubts = to_lines([&brief.basis].into_iter().chain(&brief.coverage).chain(&brief.firmness));
    let steps = brief.gaps.iter().take(MAX_STEPS).map(describe_step);
    for (heading, lines) in [
        (tr!("results-why"), reasons),
        (
            tr!("brief-since"),
            [to_lines(brief.change.iter().chain(&brief.since)), moved.collect()].concat(),
        ),
        (tr!("brief-firmness"), doubts),
        (
            tr!("board-steps"),
            labels::later_targets(framework, review).into_iter().chain(steps).collect(),
        ),
    ] {
        if !lines.is_empty() {
            out.line(format!("\n{heading}\n  {}", lines.join("\n  ")))?;
        }
    }
    print_rules(&result, out)
}

fn describe_step(gap: &GapAdvice) -> String {
    join_filled(&[&format!("{}: {} → {}", gap.subject, gap.now, gap.next), &gap.advice], "\n    ")
}

fn print_rules(result: &ReviewResult, out: &mut CliOutput) -> Result<(), Failure> {
    if result.has_tiers {
        out.line(format!("\nTier: {}", tier_name(result.tier.as_ref())))?;

        print_rungs(&result.rungs, out)?;
    }
    for ladder in &result.ladders {
        out.line(format!("\n{}: {}", ladder.title, tier_name(ladder.reached.as_ref())))?;
        if ladder.reached.is_none() && !ladder.next.is_empty() {
            out.line(format!("  {}", ladder.next))?;
        }
        if !ladder.possible_tiers.is_empty() {
            out.line(format!("  provisional: {}", ladder.possible_tiers))?;
        }
        print_rungs(&ladder.rungs, out)?;
    }

    result.figures.iter().try_for_each(|it| print_figure(it, out))
}

/// Returns the name of a tier, or “not determined”.
fn tier_name(tier: Option<&TierBadge>) -> &str {
    tier.map_or(tr!("results-not-determined"), |it| &it.name)
}

fn print_rungs(rungs: &[RungResult], out: &mut CliOutput) -> Result<(), Failure> {
    for rung in rungs {
        out.line(format!("  {}: {}", rung.name, rung.holds.label()))?;
        for it in &rung.conditions {
            out.line(format!("    {}: {}", it.holds.label(), it.describe()))?;
        }
    }
    Ok(())
}

fn print_figure(figure: &FigureTrace, out: &mut CliOutput) -> Result<(), Failure> {
    out.line(format!("\n{}: {}", figure.title, figure.value))?;
    out.line(format!("  {}", figure.rule))?;
    let used = figure.used.iter().map(|(name, value)| format!("{name} {value}"));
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
