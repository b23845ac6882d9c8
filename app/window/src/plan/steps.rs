//! Next steps: the findings and gaps for which nothing is planned yet, each one level up.

use egui::Ui;
use muster_model::{
    framework::Framework,
    plan::ActionEntry,
    rights::Permission,
    workspace::{Review, Workspace},
};
use muster_view::{
    review::brief::{Brief, BriefFinding, GapAdvice, Statement},
    text::i18n::tr,
    use_case::add_action::AddAction,
};

use super::{Drafts, data::PlanContext, targets::data::TargetsPage};
use crate::{
    page::PageContext,
    task::case_advice,
    theme::{self, icon},
    widgets::{Button, layout, list, text},
};

/// Number of steps that are listed at first.
const MAX_LISTED: usize = 3;

/// The parts of Plan that follow from the result.
#[derive(Debug)]
pub(super) struct PlanAdvice {
    /// Findings first, then the other gaps, the most important first.
    steps: Vec<NextStep>,
    /// Sentence that takes the place of the steps if there are none.
    no_steps: &'static str,
    /// The findings that the plan addresses; may be empty.
    pub(super) coverage: String,
    pub(super) targets: TargetsPage,
}

/// A step that can become an action.
#[derive(Debug)]
struct NextStep {
    title: String,
    /// The level that it leads to; may be empty.
    levels: String,
    /// The way there; may be empty.
    advice: String,
    /// Fields of the action.
    entries: Vec<ActionEntry>,
}

impl PlanAdvice {
    /// Computes the advice. A review that hides its answers gives none: all members read the plan, and a step tells its level.
    pub(super) fn new(workspace: &Workspace, review: &Review, framework: &Framework) -> Self {
        let source = Brief::for_members(workspace, review);
        let (is_sealed, brief) = (source.is_err(), source.unwrap_or_default());
        let no_steps = match &brief {
            None if is_sealed => tr!("plan-steps-hidden"),
            Some(it) if it.scores.rows.iter().any(|it| it.values[0].is_some()) => {
                tr!("plan-steps-none")
            }
            Some(_) | None => tr!("plan-steps-unanswered"),
        };
        let covered = brief
            .iter()
            .flat_map(|it| &it.roadmap.status)
            .find(|it| matches!(it, Statement::PlanCovers { .. }));
        Self {
            steps: brief.as_ref().map(|it| next_steps(it, framework)).unwrap_or_default(),
            no_steps,
            coverage: covered.map(Statement::to_string).unwrap_or_default(),
            targets: TargetsPage::new(workspace, review, framework, brief.as_ref()),
        }
    }
}

fn next_steps(brief: &Brief, framework: &Framework) -> Vec<NextStep> {
    let levels = |it: &GapAdvice| tr!("plan-step-levels", next = &it.next);
    let of_finding = |it: &BriefFinding| {
        let gap = brief.gaps.iter().find(|gap| it.questions.first() == Some(&gap.question));
        NextStep {
            title: it.title.clone(),
            levels: gap.map(levels).unwrap_or_default(),
            advice: it.next_step.clone(),
            entries: it.action_entries(),
        }
    };
    let of_gap = |it: &GapAdvice| NextStep {
        title: framework.node(&it.question).map_or("", |it| framework.short_title(it)).to_owned(),
        levels: levels(it),
        advice: it.advice.clone(),
        entries: it.action_entries(),
    };
    let is_finding =
        |gap: &GapAdvice| brief.findings.iter().any(|it| it.questions.contains(&gap.question));
    let gaps = brief.gaps.iter().filter(|it| it.planned.is_empty() && !is_finding(it));
    let findings = brief.open_findings().filter(|it| it.planned.is_empty());
    findings.map(of_finding).chain(gaps.map(of_gap)).collect()
}

/// Draws the steps.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    context: &PlanContext<'_>,
    advice: &PlanAdvice,
) {
    text::heading(ui, tr!("plan-steps"));
    if advice.steps.is_empty() {
        text::muted(ui, advice.no_steps);
    }
    let why_not = cx.why_not(Permission::ChangePlan);
    list::shortened(ui, tr!("plan-steps"), &advice.steps, MAX_LISTED, |ui, step| {
        layout::rule(ui);
        if draw_step(ui, step, why_not.as_deref()) {
            add_to_plan(cx, context, step);
        }
    });
}

/// Draws a step. Returns whether its button was pressed.
fn draw_step(ui: &mut Ui, step: &NextStep, why_not: Option<&str>) -> bool {
    let name = tr!("plan-step-add-of", step = &step.title);
    let add = Button::secondary(tr!("plan-step-add")).icon(icon::PLUS).name(&name);
    let draw_title = |ui: &mut Ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        text::strong(ui, &step.title);
        text::small(ui, &step.levels);
    };
    let row = ui.scope(|ui| {
        ui.spacing_mut().item_spacing.y = theme::XS;
        let head = ui.with_layout(egui::Layout::right_to_left(egui::Align::Min), |ui| {
            let is_pressed = add.why_not(why_not).ui(ui).clicked();
            ui.with_layout(egui::Layout::top_down(egui::Align::Min), draw_title);
            is_pressed
        });
        text::optional(ui, text::small, &step.advice);
        head.inner
    });
    row.inner
}

fn add_to_plan(cx: &mut PageContext<'_, Drafts>, context: &PlanContext<'_>, step: &NextStep) {
    match AddAction::new(context.review, step.entries.clone()) {
        Ok(case) => drop(cx.run(case)),
        Err(err) => cx.show_failure(case_advice(err)),
    }
}
