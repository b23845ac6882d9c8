//! The detail “What changed” on Result: two reviews compared, and the trend.

use egui::Ui;
use muster_base::ids::{ReviewId, WorkspaceId};
use muster_core::{
    charts::trend::{self, TrendReview},
    result::{
        comparison::{self, ComparedReview, ComparisonPage, ComparisonRow, ReviewPair},
        details::{ConditionResult, TierBadge, trend::trend_points},
    },
    text::i18n::tr,
};
use muster_model::{
    series::compare::Movement,
    snapshot::{Review, Workspace},
};

use super::Drafts;
use crate::{
    page::{PageContext, memo::PageMemo},
    theme::{self, icon},
    widgets::{
        card, chart,
        layout::{self, section},
        list, picker,
        table::{self, RowOrder},
        text, tier,
    },
};

/// Reviews to compare, and the comparison.
#[derive(Debug, Default)]
pub struct ChangesDraft {
    workspace: Option<WorkspaceId>,
    before: Option<ReviewId>,
    after: Option<ReviewId>,
    /// The comparison of the chosen reviews.
    page: PageMemo<[Option<ReviewId>; 2], ComparisonPage>,
    /// Order of the rows in every table of the comparison.
    order: RowOrder<ComparisonColumn>,
    trend: PageMemo<ReviewId, Vec<TrendReview>>,
}

/// A column that dimensions and questions can be sorted by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ComparisonColumn {
    Before,
    After,
}

/// Number of questions listed at first in each group.
const MAX_LISTED: usize = 8;

/// Draws the detail.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    let Some(workspace) = cx.workspace() else { return };
    let current_review = cx.review().map(|it| it.id);
    let choices = comparison::comparable_reviews(workspace);
    choose_default_pair(&mut cx.drafts.changes, workspace, current_review);
    // A hidden result can't be compared, even if it was chosen before.
    let ChangesDraft { before, after, .. } = &mut cx.drafts.changes;
    for chosen in [before, after] {
        *chosen = chosen.filter(|it| choices.iter().any(|(id, _)| id == it));
    }
    if choices.len() < 2 {
        text::muted(ui, tr!("history-two-needed"));
    } else {
        let (synced, draft) = (cx.synced_workspace(), &mut cx.drafts.changes);
        draw_review_choice(ui, draft, &choices);
        let compared =
            |id: Option<ReviewId>| ComparedReview::new(workspace, workspace.reviews.get(&id?)?);
        ui.add_space(theme::S);
        if draft.before == draft.after {
            text::muted(ui, tr!("history-two-different"));
        } else if let (Some(synced), Some(before), Some(after)) =
            (synced, compared(draft.before), compared(draft.after))
        {
            let compute = || ComparisonPage::new(&ReviewPair { before, after });
            let page = draft.page.get_or_compute(synced, [draft.before, draft.after], compute);
            draw_comparison(ui, &page, draft);
        }
    }
    if let Some(review) = cx.review() {
        draw_trend(ui, cx, review);
    }
}

/// Draws the results of earlier reviews, if there are any.
fn draw_trend(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>, review: &Review) {
    let Some(synced) = cx.synced_workspace() else { return };
    let compute = || trend_points(&synced.workspace, review);
    let reviews = cx.drafts.changes.trend.get_or_compute(synced, review.id, compute);
    if reviews.is_empty() {
        return;
    }
    let (title, width) = (tr!("results-over-reviews"), ui.available_width().min(720.0));
    section(ui, title, |ui| chart::show(ui, &trend::draw_trend(title, &reviews, width)));
}

/// Chooses the current review and the one before it, unless the user has chosen reviews of this workspace.
fn choose_default_pair(
    draft: &mut ChangesDraft,
    workspace: &Workspace,
    current_review: Option<ReviewId>,
) {
    if draft.workspace != Some(workspace.id) {
        *draft = ChangesDraft { workspace: Some(workspace.id), ..ChangesDraft::default() };
    }
    if draft.before.is_none()
        && draft.after.is_none()
        && let Some((before, after)) = comparison::default_pair(workspace, current_review)
    {
        draft.before = Some(before);
        draft.after = Some(after);
    }
}

/// Draws two drop-down lists with the reviews to compare.
fn draw_review_choice(ui: &mut Ui, draft: &mut ChangesDraft, choices: &[(ReviewId, String)]) {
    let half = ui.available_width() / 2.0;
    table::cells(ui, &[half, half], |ui, nth| {
        let (label, name, chosen) = match nth {
            0 => (tr!("history-before"), tr!("history-before-name"), &mut draft.before),
            _ => (tr!("history-after"), tr!("history-after-name"), &mut draft.after),
        };
        text::caption(ui, label);
        let choice = choices.iter().find(|(id, _)| Some(*id) == *chosen);
        let shown = choice.map_or(tr!("history-choose"), |it| &it.1);
        let selection = picker::Selection { value: chosen, shown };
        picker::select(ui, name, half, selection, || {
            choices.iter().map(|it| (Some(it.0), it.1.clone()))
        });
    });
}

fn draw_comparison(ui: &mut Ui, page: &ComparisonPage, draft: &mut ChangesDraft) {
    if !page.sentence.is_empty() {
        card(ui, |ui| {
            let half = ui.available_width() / 2.0;
            table::row(ui, &[half, half], |row| {
                row.cell(|ui| draw_badge(ui, tr!("history-tier-before"), page.before.as_ref()));
                row.cell(|ui| draw_badge(ui, tr!("history-tier-after"), page.after.as_ref()));
            });
            ui.add_space(theme::XS);
            text::body(ui, &page.sentence);
        });
    }
    for cause in &page.causes {
        text::body(ui, cause);
    }
    ui.add_space(theme::S);
    draw_tier_reasons(ui, page);
    draw_table(ui, tr!("history-dimensions"), &page.dimensions, usize::MAX, &mut draft.order);
    for (_, rows) in &page.groups {
        let title = tr!("history-group", way = comparison::group_label(rows), n = rows.len());
        draw_table(ui, &title, rows, MAX_LISTED, &mut draft.order);
    }
    text::muted(ui, &page.unchanged);
}

fn draw_badge(ui: &mut Ui, label: &str, badge: Option<&TierBadge>) {
    text::caption(ui, label);
    match badge {
        Some(it) => tier::badge(ui, &it.name, it.rank, it.tiers),
        None => tier::unknown(ui, tr!("history-not-determined"), 1),
    };
}

/// Draws the conditions that made the tier change, before and after.
fn draw_tier_reasons(ui: &mut Ui, page: &ComparisonPage) {
    if page.changed_conditions.is_empty() {
        return;
    }
    section(ui, tr!("history-why"), |ui| {
        for condition in &page.changed_conditions {
            let (before, after) = (condition.before.as_ref(), condition.after.as_ref());
            card(ui, |ui| {
                text::caption(ui, &condition.tier);
                let either = after.or(before);
                text::strong(ui, either.map_or("", |it| it.text.as_str()));
                let was = describe_condition(before);
                text::body(ui, &tr!("history-was", what = was));
                let is = describe_condition(after);
                text::body(ui, &tr!("history-is", what = is));
            });
            ui.add_space(theme::XS);
        }
    });
}

/// Returns whether a condition held, with its value and limit.
fn describe_condition(condition: Option<&ConditionResult>) -> String {
    let Some(condition) = condition else { return tr!("history-no-condition").to_owned() };
    let ConditionResult { value, limit, .. } = condition;
    // A dash stands for a missing figure.
    let is_known = |figure: &str| figure != "–";
    let mut parts = vec![condition.holds.label().to_owned()];
    parts.extend(is_known(value).then(|| tr!("history-value", n = value)));
    parts.extend(is_known(limit).then(|| tr!("history-limit", n = limit)));
    parts.join(", ")
}

/// Draws a section with the rows in the chosen order; at first only `most` of them.
fn draw_table(
    ui: &mut Ui,
    name: &str,
    rows: &[ComparisonRow],
    most: usize,
    order: &mut RowOrder<ComparisonColumn>,
) {
    let mut rows: Vec<&ComparisonRow> = rows.iter().collect();
    match order.column() {
        None => {}
        Some(ComparisonColumn::Before) => order.sort_by_key(&mut rows, |it| it.before.clone()),
        Some(ComparisonColumn::After) => order.sort_by_key(&mut rows, |it| it.after.clone()),
    }
    let (figure, movement) = (104.0, 148.0);
    let title = (ui.available_width() - 2.0 * figure - movement).max(160.0);
    let widths = [title, figure, figure, movement];
    section(ui, name, |ui| {
        let headings = [
            None,
            Some((ComparisonColumn::Before, tr!("history-before"))),
            Some((ComparisonColumn::After, tr!("history-after"))),
        ];
        table::row(ui, &widths, |row| headings.into_iter().for_each(|it| row.heading(order, it)));
        list::shortened(ui, name, &rows, most, |ui, it| {
            layout::rule(ui);
            table::row(ui, &widths, |row| {
                row.cell(|ui| {
                    text::body(ui, &it.title);
                    text::optional(ui, text::small, &it.causes);
                });
                row.text(text::muted, &it.texts[0]);
                row.text(text::body, &it.texts[1]);
                row.cell(|ui| {
                    ui.horizontal(|ui| {
                        text::icon(ui, movement_icon(it.movement));
                        text::small_line(ui, it.label);
                    })
                });
            });
        });
    });
}

fn movement_icon(movement: Movement) -> icon::Icon {
    match movement {
        Movement::Improved => icon::TRENDING_UP,
        Movement::Regressed => icon::TRENDING_DOWN,
        Movement::Unchanged => icon::EQUAL,
        Movement::New => icon::PLUS,
        Movement::NotReconfirmed => icon::CIRCLE_HELP,
        Movement::NoLongerApplies => icon::CIRCLE_SLASH,
        Movement::Removed => icon::MINUS,
    }
}
