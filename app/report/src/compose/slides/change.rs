//! The slide about the change since the previous review: a bar for each cause, or else the questions that moved.

use muster_view::{
    review::brief::{Brief, Statement, TrendPoint, cause_label, to_lines},
    text::{i18n::tr, labels},
};

use super::resolved_without_check;
use crate::{
    compose::join_filled,
    document::to_float,
    slides::deck::{BarKind, ChangeBar, ChangeSlide, Slide, SlideContent},
};

/// Composes the slide; `None` if nothing has changed.
pub(super) fn change_slide(brief: &Brief) -> Option<Slide> {
    let causes = brief.since.iter().filter(|it| matches!(it, Statement::Cause { .. }));
    causes.clone().next()?;
    let moved = brief.since.iter().find(|it| matches!(it, Statement::QuestionsMoved { .. }));
    let basis = brief.since.iter().filter(|it| {
        matches!(
            it,
            Statement::OtherEdition { .. }
                | Statement::FollowsCopy { .. }
                | Statement::FewerPeople { .. }
        )
    });
    let mut sentences = brief.change.iter().chain(moved).chain(basis);
    let title = sentences.next()?.to_string();
    let lower = brief.since.iter().find(|it| matches!(it, Statement::Moved { .. }));
    let sentences = sentences.chain(lower);
    let (content, footnote) = if let Some(chart) = cause_chart(brief) {
        let text = to_lines(sentences.chain(&brief.risen)).join(" ");
        (ChangeSlide { text, ..chart }, tr!("slides-change-note"))
    } else {
        let text = to_lines(sentences.chain(causes).chain(&brief.risen)).join(" ");
        (ChangeSlide { bars: question_bars(moved?)?, limit: None, text }, "")
    };
    Some(Slide {
        topic: tr!("slides-change"),
        title: title.trim_end_matches('.').to_owned(),
        content: SlideContent::Change(content),
        footnote: join_filled(&[footnote, &resolved_without_check(brief).unwrap_or_default()], " "),
        notes: [to_lines(&brief.since), brief.roadmap.describe_closed()].concat(),
    })
}

/// Leads from the previous score to this one, cause by cause; `None` without two scores on a scale with ends.
fn cause_chart(brief: &Brief) -> Option<ChangeSlide> {
    let [.., before, now] = brief.trend.as_slice() else { return None };
    let steps = &brief.overall.steps;
    let range = (steps.iter().min()?.clone(), steps.iter().max()?.clone());
    let height = |it| brief.overall.bar_height(it);
    let total = |it: &TrendPoint, to| ChangeBar {
        label: join_filled(&[&it.review, it.tier.as_deref().unwrap_or_default()], "\n"),
        figure: it.figure.clone(),
        from: 0.0,
        to,
        kind: BarKind::Total,
    };
    let mut bars = vec![total(before, height(steps.first()?)?)];
    let mut spans = steps.iter().zip(steps.iter().skip(1));
    for it in &brief.since {
        let Statement::Cause { cause, amount, .. } = it else { continue };
        let (from, to) = spans.next()?;
        bars.push(ChangeBar {
            label: cause_label(*cause).to_owned(),
            figure: amount.clone()?,
            from: height(from)?,
            to: height(to)?,
            kind: if cause.is_progress() && to > from {
                BarKind::Progress
            } else {
                BarKind::OtherCause
            },
        });
    }
    bars.push(total(now, height(steps.last()?)?));
    let limit = brief.overall.tiers.iter().rev().find_map(|(tier, limit)| {
        let limit = limit.as_ref().filter(|it| range.0 < **it && **it <= range.1)?;
        Some((height(limit)?, tr!("slides-limit", tier = tier, min = labels::format_figure(limit))))
    });
    // A limit that was passed without a change of tier would suggest one.
    Some(ChangeSlide {
        bars,
        limit: limit.filter(|_| before.tier != now.tier),
        text: String::new(),
    })
}

fn question_bars(moved: &Statement) -> Option<Vec<ChangeBar>> {
    let Statement::QuestionsMoved { higher, lower, of, .. } = *moved else { return None };
    let same = of.saturating_sub(higher + lower);
    let bar = |label: &str, n: usize| ChangeBar {
        label: label.to_owned(),
        figure: n.to_string(),
        from: 0.0,
        to: to_float(n) / to_float(same.max(higher).max(lower)),
        kind: BarKind::Total,
    };
    Some(vec![
        bar(tr!("brief-way-lower"), lower),
        bar(tr!("slides-unchanged"), same),
        bar(tr!("brief-way-higher"), higher),
    ])
}
