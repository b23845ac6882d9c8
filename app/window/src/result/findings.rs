//! The findings on Result, each with its action, date and cost. A click on one opens its editor.

use egui::{Align, Label, Layout, RichText, Ui};
use muster_core::{
    plan::{add_action::AddAction, confirm_fix::ConfirmFix},
    result::{
        brief::BriefFinding,
        page::{BoardSummary, OpenItem},
    },
    text::{advice::Advice, i18n::tr, labels},
};
use muster_model::rights::Permission;
use muster_scoring::answer::judgement::Severity;

use super::{Drafts, ResultPage, ShownReview, cards, editor};
use crate::{
    page::PageContext,
    task::case_advice,
    theme,
    widgets::{
        Button, card, feedback, layout,
        people::{self, PersonBadge},
        status, table, text,
    },
};

/// Number of findings that are listed at first.
const MAX_LISTED: usize = 8;
/// Widths of the columns other than the finding's text: severity, action, date and cost.
const COLUMNS: [f32; 4] = [84.0, 264.0, 136.0, 104.0];
/// Width of the button that stands in for date and cost.
const BUTTON_WIDTH: f32 = 136.0;
const MIN_TEXT_WIDTH: f32 = 240.0;

/// Draws the card.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let ResultPage { view, brief, .. } = page;
    let added = cx.drafts.page.editors.unlisted_finding(shown.review.id, brief);
    if !view.status.is_empty() || editor::may_write(cx, shown) {
        ui.add_space(theme::XS);
        cards::compact_card(ui, |ui| {
            draw_head(ui, cx, shown, view);
            draw_list(ui, cx, shown, page);
            for list in [&view.steps, &view.fixed].into_iter().filter(|it| !it.entries.is_empty()) {
                layout::rule(ui);
                text::strong(ui, &list.heading);
                cards::draw_entries(ui, &list.entries);
            }
        });
    }
    if let Some(id) = added {
        card(ui, |ui| editor::draw_if_open(ui, cx, shown, brief, Some(&id)));
    }
    feedback::warnings(ui, brief.conflicts.iter().map(|it| Advice::new(it, "")));
}

fn draw_head(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    view: &BoardSummary,
) {
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = theme::M;
        match view.open_findings().count() {
            0 => text::heading(ui, tr!("board-none-open")),
            n => text::heading(ui, &tr!("board-count-open", n = n)),
        };
        if !view.fixed.entries.is_empty() {
            status::pill(
                ui,
                &tr!("board-count-fixed", n = view.fixed.entries.len()),
                theme::colors(ui).good,
            );
        }
        if editor::may_open(cx, shown) && Button::link(tr!("results-findings-add")).ui(ui).clicked()
        {
            cx.drafts.page.shows_all_findings = true;
            editor::open_new_finding(ui, cx, shown);
        }
        if !view.total.is_empty() && ui.available_size_before_wrap().x > 180.0 {
            layout::at_right(ui, |ui| {
                text::muted(ui, tr!("board-total"));
                text::strong(ui, &view.total); // The cells below end with a gap.
                ui.allocate_space(egui::Vec2::ZERO);
            });
        }
    });
}

/// Draws the open items. Further ones, and the closed findings of this review, are shown on request.
fn draw_list(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    page: &ResultPage,
) {
    let ResultPage { view, brief, .. } = page;
    let closed = brief
        .findings
        .iter()
        .filter(|it| view.open.iter().all(|item| item.finding.as_ref() != Some(&it.id)));
    let closed: Vec<_> = closed
        .map(|it| OpenItem {
            finding: Some(it.id.clone()),
            title: it.title.clone(),
            detail: describe_closed(view, it).to_owned(),
            ..OpenItem::default()
        })
        .collect();
    let (findings, mut hidden) = (view.open_findings().count(), 0);
    for (index, item) in view.open.iter().chain(&closed).enumerate() {
        let (draft, id) = (&cx.drafts.page, item.finding.as_ref());
        let is_edited = id.is_some() && draft.editors.is_open(shown.review.id, id);
        if index >= MAX_LISTED.min(view.open.len()) && !draft.shows_all_findings && !is_edited {
            hidden += 1;
            continue;
        }
        layout::rule(ui);
        if id.is_none() && index == findings {
            text::strong(ui, tr!("plan-other-actions"));
        } else if index == view.open.len() && index > findings {
            text::strong(ui, tr!("results-findings-closed"));
        }
        if is_edited {
            editor::draw_if_open(ui, cx, shown, brief, id);
        } else {
            let finding = brief.findings.iter().find(|it| id == Some(&it.id));
            ui.push_id(id.ok_or(index), |ui| draw_row(ui, cx, shown, item, finding));
        }
    }
    if hidden > 0 && Button::ghost(&tr!("widgets-more", n = hidden)).ui(ui).clicked() {
        cx.drafts.page.shows_all_findings = true;
    }
}

fn describe_closed(view: &BoardSummary, finding: &BriefFinding) -> &'static str {
    let is_accepted = view.accepted.entries.iter().any(|it| it.text == finding.title);
    if is_accepted { tr!("board-accepted") } else { tr!("results-findings-resolved") }
}

fn draw_row(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    item: &OpenItem,
    finding: Option<&BriefFinding>,
) {
    let (width, [severity, action, due, cost]) = (ui.available_width(), COLUMNS);
    let open = finding.filter(|_| item.severity.is_some());
    let recovered = open.filter(|it| may_confirm(cx, shown, it));
    let mut draw_cell = |ui: &mut Ui, column: usize| match (column, recovered) {
        (0, _) => draw_severity(ui, item.severity),
        (1, _) => draw_statement(ui, cx, shown, item, finding),
        (2, _) if !item.lacks_action() => draw_action(ui, shown, item),
        (_, Some(finding)) => draw_confirm_button(ui, cx, shown, finding),
        (2, None) => {
            if let Some(finding) = open {
                draw_plan_button(ui, cx, shown, finding);
            }
        }
        (3, None) => draw_warned(ui, &item.due, &item.delay, Align::Min),
        (_, None) => draw_warned(ui, &item.cost, &item.overrun, Align::Max),
    };
    let (widths, shares): (&[f32], &[f32]) = if item.lacks_action() {
        (&[BUTTON_WIDTH], &[0.5])
    } else if recovered.is_some() {
        (&[action, BUTTON_WIDTH], &[0.5, 0.5])
    } else {
        (&[action, due, cost], &[0.5, 0.27, 0.23])
    };
    if width - COLUMNS.iter().sum::<f32>() >= MIN_TEXT_WIDTH {
        let rest = width - severity - widths.iter().sum::<f32>();
        table::cells(ui, &[[severity, rest].as_slice(), widths].concat(), draw_cell);
    } else {
        let widths: Vec<f32> = shares.iter().map(|it| it * width).collect();
        table::cells(ui, &[severity, width - severity], &mut draw_cell);
        table::cells(ui, &widths, |ui, column| draw_cell(ui, column + 2));
    }
}

fn draw_severity(ui: &mut Ui, severity: Option<Severity>) {
    let (colors, Some(severity)) = (theme::colors(ui), severity) else { return };
    let pair = match severity {
        Severity::Critical => colors.bad,
        Severity::High => colors.warn,
        Severity::Medium | Severity::Low => colors.info,
    };
    ui.add_space(theme::XS);
    status::pill(ui, labels::severity(severity), pair);
}

fn draw_statement(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    item: &OpenItem,
    finding: Option<&BriefFinding>,
) {
    let draw_texts = |ui: &mut Ui| {
        layout::stack(ui, 0.0, |ui| {
            text::optional(
                ui,
                if item.severity.is_some() { text::strong } else { text::body },
                &item.title,
            );
            text::optional(ui, text::small_line, &item.detail);
        });
    };
    if let Some(finding) = finding.filter(|_| editor::may_open(cx, shown)) {
        let name = tr!("results-findings-edit", title = &item.title);
        if layout::row_button(ui, &name, false, draw_texts).clicked() {
            editor::open_finding(ui, cx, shown, finding);
        }
    } else {
        egui::Frame::new().inner_margin(egui::Margin::symmetric(8, 4)).show(ui, draw_texts);
    }
}

fn draw_action(ui: &mut Ui, shown: ShownReview<'_>, item: &OpenItem) {
    ui.spacing_mut().interact_size.y = 26.0;
    ui.horizontal(|ui| {
        if !item.owner.is_empty() {
            let seniority = item
                .owner_id
                .map(|it| labels::member_label(shown.workspace, it).seniority)
                .unwrap_or_default();
            people::avatar(ui, PersonBadge { name: &item.owner, seniority }, 24.0);
        }
        text::optional(
            ui,
            text::body_line,
            &if item.finding.is_some() { item.action_with_count() } else { item.owner.clone() },
        );
    });
}

/// Draws `value` with a warning below it. Either may be empty.
fn draw_warned(ui: &mut Ui, value: &str, warning: &str, align: Align) {
    let colors = theme::colors(ui);
    ui.add_space(theme::XS);
    ui.with_layout(Layout::top_down(align), |ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        let lines = [
            RichText::new(value).color(colors.ink),
            RichText::new(warning).small().color(colors.bad.ink),
        ];
        for line in lines.into_iter().filter(|it| !it.is_empty()) {
            ui.add(Label::new(line).wrap());
        }
    });
}

/// Returns whether the rating of `finding` has recovered, and the user may confirm the fix.
fn may_confirm(
    cx: &PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    finding: &BriefFinding,
) -> bool {
    finding.recovered_to.is_some()
        && cx.why_not(Permission::WriteFindings(shown.review.id)).is_none()
        && shown.workspace.review_after(shown.review).is_none()
}

/// Offers to plan `finding`, or says that it has no action if the user can't.
fn draw_plan_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    finding: &BriefFinding,
) {
    if cx.why_not(Permission::WriteFindings(shown.review.id)).is_some() {
        return draw_warned(ui, "", tr!("board-no-action"), Align::Min);
    }
    ui.add_space(theme::XS);
    let name = tr!("results-findings-plan-name", title = &finding.title);
    if Button::secondary(tr!("compare-act")).name(&name).ui(ui).clicked() {
        match AddAction::for_finding(shown.review, finding, Vec::new()) {
            Ok(case) => drop(cx.run(case)),
            Err(err) => cx.show_failure(case_advice(err)),
        }
    }
}

fn draw_confirm_button(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    shown: ShownReview<'_>,
    finding: &BriefFinding,
) {
    ui.add_space(theme::XS);
    let name = tr!("results-findings-confirm-name", title = &finding.title);
    if Button::secondary(tr!("results-findings-confirm")).name(&name).ui(ui).clicked() {
        let intent = ConfirmFix::new(shown.workspace, shown.review.id, finding.id.clone());
        cx.commit_undoable(&intent, &tr!("results-findings-confirmed", n = intent.action_count()));
    }
}
