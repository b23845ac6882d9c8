//! The footnote: all that the page says about method.

use muster_system::local_time;

use super::{PageSource, outlook};
use crate::{
    brief::{Statement, join_counts, name_some},
    result::remarks,
    text::{
        day::format_month,
        i18n::tr,
        labels::{join_filled, with_full_stop},
    },
};

/// Says how many people answered and when, how much is rated, what was checked or judged, and what
/// could change the tier.
pub(super) fn write_footnote(source: &PageSource<'_>) -> String {
    let brief = source.brief;
    let Statement::Basis { earlier, people, asked, counts, .. } = brief.basis else {
        return String::new();
    };
    let month = format_month(local_time::judged_on(source.review), source.plan.day);
    let n = counts.rated + counts.in_groups;
    let rated = match people {
        None if counts.in_groups > 0 => tr!("board-rated-groups", month = month),
        None => tr!("board-rated-imported", n = n, month = month),
        Some(0) => tr!("board-rated", n = n, month = month),
        Some(people) => {
            let asked = if asked > people { asked } else { 0 };
            tr!("board-rated-by", people = people, asked = asked, n = n, month = month)
        }
    };
    let unrated = join_counts([
        (counts.not_applicable, tr!("brief-n-not-applicable", n = counts.not_applicable)),
        (counts.unanswered, tr!("board-n-unanswered", n = counts.unanswered)),
        (counts.left_out, tr!("brief-n-left-out", n = counts.left_out)),
    ]);
    let checked = match (brief.checks.len(), earlier) {
        (0, _) => tr!("board-checked-none").to_owned(),
        (n, 0) => tr!("board-checked", n = n),
        (n, earlier) if n == earlier => tr!("board-checked-before", n = n),
        (n, earlier) => tr!("board-checked-earlier", n = n, earlier = earlier),
    };
    // A later check may have found just what the doubt is about.
    let is_current =
        source.plan.shortfalls.iter().all(|it| source.gap_found_since(&it.question).is_none());
    let doubt = brief.firmness.iter().find(|it| is_current && could_change_tier(it));
    // It may already stand below the headline.
    let doubt = doubt.filter(|it| Some(*it) != outlook::doubt_about_rise(source));
    let doubt = doubt.map(ToString::to_string);
    let extent = format!("{}.", join_filled(&[&rated, &unrated], "; "));
    let reservation =
        source.framework.and_then(|it| Some(it.localized(&it.pack().headline.as_ref()?.note)));
    let withdrawn = remarks::describe_withdrawn_comparison(source.workspace, source.review);
    let sentences: [&str; 8] = [
        &extent,
        &describe_reach(source, asked).unwrap_or_default(),
        &checked,
        &brief.count_judgements(),
        &name_uncompared(source),
        &doubt.unwrap_or_default(),
        reservation.unwrap_or_default(),
        &withdrawn.as_deref().map_or_default(with_full_stop),
    ];
    join_filled(&sentences, " ")
}

/// Says how far the answers of the lead's colleagues reach; `None` unless she has answered some of
/// the rated questions alone, in a team of `asked` people.
fn describe_reach(source: &PageSource<'_>, asked: usize) -> Option<String> {
    let review = source.review;
    let rated = review.result.as_ref()?.questions.iter().filter(|(_, it)| it.option.is_some());
    let n = rated.filter(|(id, _)| review.is_answered_by_lead_alone(id)).count();
    (asked > 1 && n > 0).then(|| tr!("board-lead-alone", n = n))
}

/// Names the dimensions whose earlier scores the chart leaves out; empty if there are none.
pub(super) fn name_uncompared(source: &PageSource<'_>) -> String {
    let rows = source.brief.scores.rows.iter().filter(|it| it.is_rise_borrowed);
    let titles: Vec<&str> = rows.map(|it| it.title.as_str()).collect();
    if titles.is_empty() {
        return String::new();
    }
    let names = name_some(&titles);
    let last = source.previous_name();
    let retrospect = source.workspace.retrospect(source.review);
    if retrospect.is_some_and(|it| it.causes.other_people > 0) {
        tr!("board-not-compared-people", last = last, names = names)
    } else {
        tr!("board-not-compared", last = last, names = names)
    }
}

fn could_change_tier(doubt: &Statement) -> bool {
    matches!(doubt, Statement::MissingAnswers { .. } | Statement::NarrowMargin { .. })
}
