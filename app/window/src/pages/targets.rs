//! Targets and gaps: sets targets for dimensions and questions, and lists the questions below their target.

pub mod data;

use std::collections::{BTreeMap, BTreeSet};

use egui::{ComboBox, Ui};
use muster_model::{
    framework::Framework,
    gaps::Gaps,
    ids::{Name, NodeId, ReviewId},
    intent::ChangeSettings,
    plan as plans,
    plan::ActionOrigin,
    rights::Permission,
    scoring::Exact,
    setting::{Setting, TargetLevel},
    workspace::{Review, Workspace},
};
use muster_view::{
    charts::{self, gap::ChartGap},
    review::{
        self,
        shortfalls::{NextRungCard, QuestionShortfall},
    },
    text::{i18n::tr, number::parse_typed_number, screen::Screen},
};

use super::{PageContext, PageDrafts, plan};
use crate::{
    command::Effect,
    theme::{self, icon},
    widgets::{
        Button, card, chart, dialog, feedback, field, form,
        layout::{self, PageHead, section},
        picker, table, text,
    },
};
use data::{CountedFact, GapsKey, TargetRow, TargetsPage};

/// Input and expanded dimensions on Targets and gaps.
#[derive(Debug, Default)]
pub struct TargetsDraft {
    /// Review that the input is for.
    review: Option<ReviewId>,
    /// Gaps, with the inputs they were computed from.
    gaps: Option<(GapsKey, Gaps)>,
    /// Typed values of the numbers that the score needs besides the answers.
    facts: BTreeMap<Name, String>,
    /// Dimensions that are expanded to show their questions.
    expanded: BTreeSet<NodeId>,
    /// Whether all questions below their target are listed.
    shows_all: bool,
}

/// Number of questions below their target that are listed at first.
const MAX_LISTED: usize = 12;
/// Largest number of questions named below the next rung of a ladder.
const MAX_RUNG_QUESTIONS: usize = 24;
/// Width of the drop-down list of targets.
const TARGET_WIDTH: f32 = 168.0;

/// Draws Targets and gaps.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    let Some(framework) = workspace.framework_of(review) else {
        let sentence = tr!("targets-on-its-way");
        layout::empty(ui, icon::TARGET, sentence, None);
        return;
    };
    let gaps = gaps_with_plan(&mut cx.drafts.targets, workspace, framework, review);
    let page = TargetsPage::new(workspace, review, framework, &gaps);
    let why_not_targets = cx.why_not(Permission::SetTargets(Some(review.id)));
    let why_not_baselines = cx.why_not(Permission::SetBaselines(Some(review.id)));
    let why_not_action = cx.why_not(Permission::ChangePlan);
    let head = PageHead { title: tr!("targets-title"), subtitle: tr!("targets-subtitle") };
    let mut requests = TargetRequests::default();
    layout::page(
        ui,
        theme::WIDE,
        &head,
        |_| {},
        |ui| {
            if let Some(reason) = &why_not_targets {
                feedback::note_card(ui, tr!("targets-look-only"), reason);
                ui.add_space(theme::M);
            }
            if page.sealed {
                let sentence = tr!("targets-sealed-about");
                feedback::note_card(ui, tr!("targets-sealed"), sentence);
                ui.add_space(theme::M);
            }
            for conflict in &page.conflicting_values {
                feedback::warning_card(ui, tr!("targets-torn"), conflict);
                ui.add_space(theme::S);
            }
            let draft = &mut cx.drafts.targets;
            ui.add_enabled_ui(why_not_targets.is_none(), |ui| {
                let question_targets = |dimension: &NodeId| {
                    let node = framework.node(dimension);
                    node.map(|it| data::question_targets(review, framework, it)).unwrap_or_default()
                };
                draw_targets(ui, draft, &page, question_targets, &mut requests);
            });
            draw_chart(ui, &data::gap_chart(review, &gaps));
            let why_not_action = why_not_action.as_deref();
            draw_questions(ui, cx.drafts, &page, why_not_action, &mut requests);
            draw_next_rungs(ui, &page.next_rungs, &mut requests);
            ui.add_enabled_ui(why_not_baselines.is_none(), |ui| {
                draw_baselines(ui, &page, &mut requests);
                draw_counted_facts(ui, &mut cx.drafts.targets, &page, &mut requests);
            });
        },
    );
    send_requests(cx, review, framework, requests);
}

fn send_requests(
    cx: &mut PageContext<'_>,
    review: &Review,
    framework: &Framework,
    requests: TargetRequests,
) {
    let (assessment, review) = (review.assessment, Some(review.id));
    for setting in requests.settings {
        cx.commit(&ChangeSettings { assessment, review, settings: vec![setting.clone()] });
        if let Setting::Baselines(baselines) = &setting {
            let sentence = data::describe_asked(framework, baselines);
            cx.push_effect(Effect::ShowUndoable(tr!("shell-asked-changed"), sentence));
        }
    }
    if let Some(id) = requests.action {
        plan::begin_action(cx, ActionOrigin::Gap(id));
    }
    if let Some(id) = requests.question {
        cx.push_effect(Effect::ShowQuestion(Some(id)));
        cx.push_effect(Effect::Go(Screen::Answer));
    }
}

/// Requests that the user made in one frame.
#[derive(Debug, Default)]
struct TargetRequests {
    settings: Vec<Setting>,
    /// Question to open on Answer.
    question: Option<NodeId>,
    /// Question to add an action for.
    action: Option<NodeId>,
}

/// Returns the gaps with their planned actions.
fn gaps_with_plan(
    draft: &mut TargetsDraft,
    workspace: &Workspace,
    framework: &Framework,
    review: &Review,
) -> Gaps {
    let mut gaps = cached_gaps(draft, framework, review);
    if let Some(plan) = workspace.plans.get(&review.assessment) {
        plans::link_gaps(&mut gaps, plan);
    }
    gaps
}

/// Returns the gaps. They are computed again only if their inputs have changed.
fn cached_gaps(draft: &mut TargetsDraft, framework: &Framework, review: &Review) -> Gaps {
    if draft.review != Some(review.id) {
        *draft = TargetsDraft { review: Some(review.id), ..TargetsDraft::default() };
    }
    let Some(key) = GapsKey::new(review) else { return Gaps::default() };
    if let Some((cached_key, gaps)) = &draft.gaps
        && cached_key.is_same(&key)
    {
        return gaps.clone();
    }
    let gaps = review::gaps(framework, review);
    draft.gaps = Some((key, gaps.clone()));
    gaps
}

/// Draws the targets of all dimensions, and those of the questions in expanded ones.
fn draw_targets(
    ui: &mut Ui,
    draft: &mut TargetsDraft,
    page: &TargetsPage,
    question_targets: impl Fn(&NodeId) -> Vec<TargetRow>,
    requests: &mut TargetRequests,
) {
    section(
        ui,
        tr!("targets-targets"),
        |_| {},
        |ui| {
            card(ui, |ui| {
                for (index, dimension) in page.dimensions.iter().enumerate() {
                    if index > 0 {
                        layout::rule(ui);
                    }
                    draw_dimension(ui, draft, dimension, requests);
                    if draft.expanded.contains(&dimension.id) {
                        for question in question_targets(&dimension.id) {
                            draw_question_target(ui, &question, requests);
                        }
                    }
                }
            });
        },
    );
}

fn draw_dimension(
    ui: &mut Ui,
    draft: &mut TargetsDraft,
    row: &TargetRow,
    requests: &mut TargetRequests,
) {
    let available = ui.available_width();
    let (target_width, gap_width) =
        (TARGET_WIDTH + theme::M, (available * 0.24).clamp(96.0, 180.0));
    let title_width = (available - target_width - gap_width).max(120.0);
    table::cells(ui, &[title_width, target_width, gap_width], |ui, column| match column {
        0 => {
            text::strong(ui, &row.title);
            text::small(ui, &row.current);
            let is_expanded = draft.expanded.contains(&row.id);
            let label = if is_expanded { tr!("targets-hide") } else { tr!("targets-per-question") };
            let name = format!("{label}: {}", row.title);
            let icon = if is_expanded { icon::CHEVRON_DOWN } else { icon::CHEVRON_RIGHT };
            if Button::ghost(label).icon(icon).name(&name).ui(ui).clicked() {
                if is_expanded {
                    draft.expanded.remove(&row.id);
                } else {
                    draft.expanded.insert(row.id.clone());
                }
            }
        }
        1 => requests.settings.extend(draw_target_choice(ui, row)),
        _ => {
            if !row.target_score.is_empty() {
                text::small(ui, &tr!("targets-aimed-at", figure = &row.target_score));
            }
            text::body(ui, &row.gap);
        }
    });
}

fn draw_question_target(ui: &mut Ui, row: &TargetRow, requests: &mut TargetRequests) {
    let (indent, target_width) = (theme::M, TARGET_WIDTH + theme::M);
    let title_width = (ui.available_width() - target_width - indent).max(120.0);
    table::cells(ui, &[indent, title_width, target_width], |ui, column| match column {
        0 => {}
        1 => {
            text::body(ui, &row.title);
        }
        _ => requests.settings.extend(draw_target_choice(ui, row)),
    });
}

/// Draws the drop-down list of targets. Returns the setting if the user chooses another target, or none.
fn draw_target_choice(ui: &mut Ui, row: &TargetRow) -> Option<Setting> {
    let current = row.levels.iter().find(|it| Some(&it.0) == row.target_level.as_ref());
    let inherited = tr!("targets-as-above", level = &row.inherited);
    let none = if row.inherited.is_empty() { tr!("targets-none") } else { &inherited };
    // `None`: nothing was chosen. `Some(None)`: the user removes the target.
    let mut changed: Option<Option<TargetLevel>> = None;
    let combo = ComboBox::from_id_salt(("target", row.id.as_str()))
        .width(TARGET_WIDTH.min(ui.available_width()))
        .truncate()
        .height(320.0)
        .selected_text(current.map_or(none, |it| it.1.as_str()))
        .show_ui(ui, |ui| {
            if picker::list_entry(ui, row.target_level.is_none(), none).clicked()
                && row.target_level.is_some()
            {
                changed = Some(None);
            }
            for (level, name) in &row.levels {
                let is_chosen = row.target_level.as_ref() == Some(level);
                if picker::list_entry(ui, is_chosen, name).clicked() && !is_chosen {
                    changed = Some(Some(level.clone()));
                }
            }
        });
    let name = tr!("targets-target-of", place = &row.title);
    picker::finish_form_list(ui, combo.response, &name);
    changed.map(|target_level| Setting::Target { node: row.id.clone(), target_level })
}

/// Draws a chart with the current value and the target of each dimension.
fn draw_chart(ui: &mut Ui, gaps: &[ChartGap]) {
    if gaps.is_empty() {
        return;
    }
    section(
        ui,
        tr!("targets-chart"),
        |_| {},
        |ui| {
            let width = ui.available_width();
            chart::show(ui, &charts::gap::draw_gaps(tr!("targets-chart"), gaps, width));
        },
    );
}

/// Draws the questions below their target.
fn draw_questions(
    ui: &mut Ui,
    drafts: &mut PageDrafts,
    page: &TargetsPage,
    why_not_action: Option<&str>,
    requests: &mut TargetRequests,
) {
    let has_targets =
        page.dimensions.iter().any(|it| it.target_level.is_some()) || !page.questions.is_empty();
    if !has_targets && page.unlisted_summary.is_empty() {
        return;
    }
    let PageDrafts { targets: draft, filter, .. } = drafts;
    let words = filter.words();
    let matches = |it: &&QuestionShortfall| words.are_in([&it.title, &it.planned, &it.meaning]);
    let matching: Vec<&QuestionShortfall> = page.questions.iter().filter(matches).collect();
    let draw_filter = |ui: &mut Ui| {
        if !page.questions.is_empty() {
            filter.ui(ui, 200.0);
        }
    };
    section(ui, tr!("targets-short"), draw_filter, |ui| {
        if page.questions.is_empty() {
            text::muted(ui, tr!("targets-none-short"));
        } else if matching.is_empty() {
            text::muted(ui, tr!("shell-no-match"));
        }
        let max = if draft.shows_all { matching.len() } else { MAX_LISTED };
        for question in matching.iter().take(max) {
            draw_question(ui, question, why_not_action, requests);
        }
        let hidden = matching.len().saturating_sub(MAX_LISTED);
        if hidden > 0
            && !draft.shows_all
            && Button::ghost(&tr!("targets-show-more", more = hidden)).ui(ui).clicked()
        {
            draft.shows_all = true;
        }
        if !page.unlisted_summary.is_empty() {
            text::muted(ui, &page.unlisted_summary);
        }
    });
}

/// Draws a question below its target. It leads to Answer, and a button below it adds an action.
fn draw_question(
    ui: &mut Ui,
    question: &QuestionShortfall,
    why_not_action: Option<&str>,
    requests: &mut TargetRequests,
) {
    let name = tr!(
        "targets-row",
        question = &question.title,
        now = &question.current,
        target = &question.target
    );
    let pressed = layout::row_button(ui, &name, false, |ui| {
        ui.vertical(|ui| {
            ui.spacing_mut().item_spacing.y = 2.0;
            text::body(ui, &question.title);
            let (current, target, gap) = (&question.current, &question.target, &question.gap);
            let sentence = if gap.is_empty() {
                tr!("targets-now-aims", now = current, target = target)
            } else {
                tr!("targets-now-aims-gap", now = current, target = target, gap = gap)
            };
            text::small(ui, &sentence);
            if !question.meaning.is_empty() {
                text::small(ui, &question.meaning);
            }
        });
    });
    if pressed.clicked() {
        requests.question = Some(question.id.clone());
    }
    ui.horizontal_wrapped(|ui| {
        ui.add_space(theme::S);
        let name = tr!("targets-make-action-of", question = &question.title);
        let button = Button::ghost(tr!("targets-make-action")).icon(icon::PLUS).name(&name);
        if button.why_not(why_not_action).ui(ui).clicked() {
            requests.action = Some(question.id.clone());
        }
        if !question.planned.is_empty() {
            text::small(ui, &question.planned);
        }
    });
}

/// Draws the next rung of each ladder with its unmet conditions.
fn draw_next_rungs(ui: &mut Ui, next_rungs: &[NextRungCard], requests: &mut TargetRequests) {
    if next_rungs.is_empty() {
        return;
    }
    section(
        ui,
        tr!("targets-next"),
        |_| {},
        |ui| {
            for rung in next_rungs {
                card(ui, |ui| {
                    text::strong(ui, &rung.title);
                    if !rung.meaning.is_empty() {
                        text::muted(ui, &rung.meaning);
                    }
                    for condition in &rung.unmet_conditions {
                        text::body(ui, condition);
                    }
                    ui.horizontal_wrapped(|ui| draw_rung_questions(ui, rung, requests));
                });
                ui.add_space(theme::XS);
            }
        },
    );
}

/// Draws buttons for the first questions that a rung needs.
fn draw_rung_questions(ui: &mut Ui, next_rung: &NextRungCard, requests: &mut TargetRequests) {
    for (id, name) in next_rung.questions.iter().take(MAX_RUNG_QUESTIONS) {
        if Button::ghost(name).hint(tr!("targets-go-to-question")).ui(ui).clicked() {
            requests.question = Some(id.clone());
        }
    }
    let hidden = next_rung.questions.len().saturating_sub(MAX_RUNG_QUESTIONS);
    if hidden > 0 {
        text::small(ui, &tr!("targets-and-more", more = hidden));
    }
}

/// Draws the baselines, which select the questions of the review.
fn draw_baselines(ui: &mut Ui, page: &TargetsPage, requests: &mut TargetRequests) {
    if page.baselines.is_empty() {
        return;
    }
    section(
        ui,
        tr!("targets-asked"),
        |_| {},
        |ui| {
            card(ui, |ui| {
                let chosen = page.baselines.iter().filter(|it| it.is_chosen);
                let mut chosen: BTreeSet<Name> = chosen.map(|it| it.id.clone()).collect();
                for baseline in &page.baselines {
                    let label = format!("{} ({})", baseline.title, baseline.question_count);
                    if let Some(is_chosen) = field::tick(ui, &label, baseline.is_chosen) {
                        if is_chosen {
                            chosen.insert(baseline.id.clone());
                        } else {
                            chosen.remove(&baseline.id);
                        }
                        requests.settings.push(Setting::Baselines(chosen.clone()));
                    }
                }
                text::small(ui, &page.asked_questions);
            });
        },
    );
}

/// Draws the fields for numbers that the score needs besides the answers.
fn draw_counted_facts(
    ui: &mut Ui,
    draft: &mut TargetsDraft,
    page: &TargetsPage,
    requests: &mut TargetRequests,
) {
    if page.facts.is_empty() {
        return;
    }
    section(
        ui,
        tr!("targets-counted"),
        |_| {},
        |ui| {
            card(ui, |ui| {
                for fact in &page.facts {
                    draw_fact(ui, draft, fact, requests);
                }
                text::small(ui, tr!("targets-counted-about"));
            });
        },
    );
}

fn draw_fact(
    ui: &mut Ui,
    draft: &mut TargetsDraft,
    fact: &CountedFact,
    requests: &mut TargetRequests,
) {
    let typed = draft.facts.entry(fact.id.clone()).or_insert_with(|| fact.number.clone());
    let field = field::field(ui, &fact.title, tr!("targets-number-hint"), typed);
    let text = typed.trim().to_owned();
    if text != fact.number {
        dialog::mark_unsaved_text(ui);
    }
    // Stored numbers and fractions are never ambiguous.
    let is_exact = text == fact.number || text.contains('/');
    let number = if is_exact { text.parse::<Exact>().ok() } else { parse_typed_number(&text) };
    if number.is_none() && !text.is_empty() {
        let remedy = tr!("targets-no-number-remedy");
        feedback::error_card(ui, tr!("targets-no-number"), remedy, None);
        return;
    }
    let is_entered = form::is_entered(ui, &field);
    let unchanged = (text == fact.number).then_some(tr!("targets-noted-already"));
    let name = tr!("targets-note-of", fact = &fact.title);
    let save = Button::secondary(tr!("targets-note")).name(&name).why_not(unchanged);
    if (save.ui(ui).clicked() || is_entered) && unchanged.is_none() {
        requests.settings.push(Setting::Fact { id: fact.id.clone(), number });
    }
}
