//! Assign: a grid of people and dimensions, with a tick box for each assignment.

pub mod data;

use std::collections::BTreeMap;

use egui::{Align, Layout, ScrollArea, Ui, Vec2};
use muster_model::{
    ids::{MemberId, NodeId},
    intent::Assign,
    rights::Permission,
};
use muster_view::text::{i18n::tr, labels::PersonLabel, screen::Screen};

use super::PageContext;
use crate::{
    command::{Effect, WindowCommand},
    theme::{self, icon},
    widgets::{
        Button, feedback, field, focus,
        layout::{self, PageHead},
        people::{self, PersonBadge},
        table::{self, RowOrder},
        text,
    },
};
use data::{AssignmentGrid, GridPerson};

/// Width of the column of people.
const PERSON_WIDTH: f32 = 196.0;
/// Width of the column with the button that assigns all dimensions to a person.
const ALL_WIDTH: f32 = 72.0;
/// Largest width of a dimension's column.
const MAX_COLUMN_WIDTH: f32 = 104.0;
/// Smallest width of a dimension's column.
const MIN_COLUMN_WIDTH: f32 = 33.0;
/// Width of a column below which its title runs upwards.
const VERTICAL_TITLE_BELOW: f32 = 84.0;
/// Height of a title that runs upwards, on up to three lines.
const VERTICAL_TITLE_HEIGHT: f32 = 128.0;
/// Width of a column below which a title that runs upwards has only two lines.
const TWO_LINE_TITLE_BELOW: f32 = 46.0;
/// Height of a title that runs upwards on two lines.
const TWO_LINE_TITLE_HEIGHT: f32 = 190.0;
/// Room between columns.
pub(super) const COLUMN_GAP: f32 = 4.0;

/// Assignments that aren't saved yet, and the order of the people.
#[derive(Debug, Default)]
pub struct AssignDraft {
    /// Changed assignments: whether a dimension is assigned to a member.
    pending: BTreeMap<(MemberId, NodeId), bool>,
    /// Time of the frame with the last change, in seconds since the window was opened.
    /// The node gets the change after that frame.
    sent_at: f64,
    /// Order of the people. The grid on New review shares it.
    pub(super) order: RowOrder<AssignColumn>,
}

/// A column that the people can be sorted by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum AssignColumn {
    Person,
}

/// Draws Assign.
pub fn ui(ui: &mut Ui, cx: &mut PageContext<'_>) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    let head = PageHead { title: tr!("assign-title"), subtitle: tr!("assign-subtitle") };
    let Some(framework) = workspace.framework_of(review) else {
        let sentence = tr!("assign-no-framework");
        layout::empty(ui, icon::GRID_3X3, sentence, None);
        return;
    };
    let now = ui.input(|it| it.time);
    let draft = &mut cx.drafts.assign;
    if cx.state.saving == 0 && now > draft.sent_at {
        draft.pending.clear();
    }
    let mut assigned = data::assigned_dimensions(review, framework);
    for (assignment, is_assigned) in &draft.pending {
        if *is_assigned {
            assigned.insert(assignment.clone());
        } else {
            assigned.remove(assignment);
        }
    }
    let grid = AssignmentGrid::new(
        workspace,
        framework,
        assigned,
        &review.settings.baselines(),
        review.secrecy,
    );
    let why_not = cx.why_not(Permission::Assign(review.id));
    let review = review.id;
    let mut changes = Vec::new();
    let mut order = cx.drafts.assign.order;
    let mut opens_invite = false;
    let actions = |ui: &mut Ui| {
        let button = Button::secondary(tr!("assign-invite")).icon(icon::USER_PLUS);
        opens_invite = button.ui(ui).clicked();
    };
    layout::page(ui, theme::WIDE, &head, actions, |ui| {
        if let Some(reason) = &why_not {
            feedback::note_card(ui, tr!("assign-look"), reason);
            ui.add_space(theme::M);
        }
        ui.add_enabled_ui(why_not.is_none(), |ui| {
            changes = draw_grid(ui, &grid, &mut order);
        });
    });
    cx.drafts.assign.order = order;
    if opens_invite {
        cx.push_effect(Effect::Run(WindowCommand::Go(Screen::Invite)));
    }
    for AssignmentChange { member, dimensions, is_assigned } in changes {
        let draft = &mut cx.drafts.assign;
        draft.sent_at = now;
        draft.pending.extend(dimensions.iter().map(|it| ((member, it.clone()), is_assigned)));
        let (add, remove) =
            if is_assigned { (dimensions, Vec::new()) } else { (Vec::new(), dimensions) };
        cx.commit(&Assign { review, member, add, remove });
    }
}

/// Dimensions that the user assigned to a member, or took from them.
pub(super) struct AssignmentChange {
    pub(super) member: MemberId,
    pub(super) dimensions: Vec<NodeId>,
    pub(super) is_assigned: bool,
}

/// Draws the grid and returns the changes. Columns shrink to fit; at their smallest width the grid scrolls sideways.
pub(super) fn draw_grid(
    ui: &mut Ui,
    grid: &AssignmentGrid,
    order: &mut RowOrder<AssignColumn>,
) -> Vec<AssignmentChange> {
    let mut changes = Vec::new();
    let mut people: Vec<&GridPerson> = grid.people.iter().collect();
    order.sort_by_key(&mut people, |it| Some(it.label.name.to_lowercase()));
    let available = ui.available_width() - PERSON_WIDTH - ALL_WIDTH;
    let column = column_width(available, grid.dimensions.len());
    // Not translated: a widget id.
    let id = "assign";

    ScrollArea::horizontal().id_salt(id).show(ui, |ui| {
        let table = egui::Grid::new(id).num_columns(grid.dimensions.len() + 2);
        table.spacing([COLUMN_GAP, theme::S]).show(ui, |ui| {
            table::heading(ui, order, AssignColumn::Person, tr!("assign-person"));
            for dimension in &grid.dimensions {
                draw_dimension_title(ui, &dimension.title, column);
            }
            text::caption(ui, "");
            ui.end_row();
            for person in people {
                changes.extend(draw_row(ui, grid, person, column));
                ui.end_row();
            }
            text::caption(ui, tr!("assign-respondents"));
            for dimension in &grid.dimensions {
                draw_cell(ui, column, 20.0, |ui| {
                    let colors = theme::colors(ui);
                    let ink = if dimension.respondents > 1 { colors.ink } else { colors.warn.ink };
                    let count = ui.colored_label(ink, dimension.respondents.to_string());
                    count.on_hover_text(&dimension.title);
                });
            }
            ui.end_row();
        });
        focus::scroll_sideways(ui);
    });
    for warning in grid.warnings() {
        ui.horizontal_top(|ui| {
            text::icon(ui, icon::INFO);
            text::body(ui, &warning);
        });
    }
    changes
}

/// Returns the width of each dimension's column.
pub(super) fn column_width(available: f32, dimensions: usize) -> f32 {
    let width = available / to_f32(dimensions.max(1)) - COLUMN_GAP;
    width.clamp(MIN_COLUMN_WIDTH, MAX_COLUMN_WIDTH)
}

/// Draws a title over a column of the given width. In a narrow column it runs upwards.
pub(super) fn draw_dimension_title(ui: &mut Ui, title: &str, column: f32) {
    if column < TWO_LINE_TITLE_BELOW {
        text::upright(ui, title, Vec2::new(column, TWO_LINE_TITLE_HEIGHT));
    } else if column < VERTICAL_TITLE_BELOW {
        text::upright(ui, title, Vec2::new(column, VERTICAL_TITLE_HEIGHT));
    } else {
        draw_cell(ui, column, 36.0, |ui| drop(text::small(ui, title)));
    }
}

pub(super) fn draw_cell(ui: &mut Ui, width: f32, height: f32, content: impl FnOnce(&mut Ui)) {
    ui.allocate_ui(Vec2::new(width, height), |ui| {
        ui.set_width(width);
        ui.with_layout(Layout::top_down(Align::Center), content);
    });
}

#[expect(clippy::cast_precision_loss, reason = "a framework has a handful of dimensions")]
fn to_f32(count: usize) -> f32 {
    count as f32
}

/// Draws a person with a tick box for each dimension, and a button for all of them.
fn draw_row(
    ui: &mut Ui,
    grid: &AssignmentGrid,
    person: &GridPerson,
    column: f32,
) -> Option<AssignmentChange> {
    let mut change = None;
    let PersonLabel { id: member, name: person_name, seniority } = &person.label;
    ui.horizontal(|ui| {
        people::avatar(ui, PersonBadge { name: person_name, seniority: *seniority }, 24.0);
        ui.vertical(|ui| {
            ui.spacing_mut().item_spacing.y = 0.0;
            ui.set_width(PERSON_WIDTH - 40.0);
            text::body_line(ui, person_name);
            let questions = tr!("assign-questions", n = grid.question_count(*member));
            let is_narrow = column < MAX_COLUMN_WIDTH;
            let line = if is_narrow { questions } else { format!("{}, {questions}", person.role) };
            text::small_line(ui, &line);
        });
    });
    let mut has_all = true;
    for dimension in &grid.dimensions {
        let was_assigned = grid.assigned.contains(&(*member, dimension.id.clone()));
        has_all &= was_assigned;
        draw_cell(ui, column, 20.0, |ui| {
            let name = format!("{person_name}: {}", dimension.title);
            let mut is_assigned = was_assigned;
            let tick = field::bare_tick(ui, &mut is_assigned, "");
            tick.widget_info(|| {
                let enabled = ui.is_enabled();
                egui::WidgetInfo::selected(egui::Role::CheckBox, enabled, was_assigned, &name)
            });
            if tick.on_hover_text(name).changed() {
                let dimensions = vec![dimension.id.clone()];
                change = Some(AssignmentChange { member: *member, dimensions, is_assigned });
            }
        });
    }
    let (label, name) = if has_all {
        (tr!("assign-none"), tr!("assign-none-for", name = person_name))
    } else {
        (tr!("assign-all"), tr!("assign-all-for", name = person_name))
    };
    if Button::ghost(label).name(&name).ui(ui).clicked() {
        let dimensions = grid.dimensions.iter().map(|it| it.id.clone()).collect();
        change = Some(AssignmentChange { member: *member, dimensions, is_assigned: !has_all });
    }
    change
}
