//! The table of people on Collect. On a narrow page each person takes two lines.

use egui::{Align, Frame, Layout, Margin, Role, Stroke, Ui, Vec2, WidgetInfo};
use muster_model::ids::{MemberId, NodeId};
use muster_view::{review::assignment::job_label, text::i18n::tr};

use super::{
    Drafts, NARROW_PAGE,
    action::{CollectAction, Offer},
    data::{CollectPage, CollectRow, RowStage, route_label},
    draw_menu, person,
};
use crate::{
    page::PageContext,
    theme::{self, icon},
    widgets::{
        Button, field, layout,
        people::{self, PersonBadge, Presence},
        popup, progress, status,
        table::{self, line_cell},
        text,
    },
};

/// Number of people above which the table has a filter.
pub(super) const MAX_WITHOUT_FILTER: usize = 12;
/// Width of the column with the way of answering.
const ROUTE_WIDTH: f32 = 112.0;
/// Width of the column with the progress, on a wide and on a narrow page.
const BAR_WIDTH: f32 = 136.0;
const COUNT_WIDTH: f32 = 68.0;
/// Width of the column with the next step and the menu.
const STEP_WIDTH: f32 = 176.0;
/// Width of the list of jobs in a person's menu.
const JOB_WIDTH: f32 = 140.0;
/// Diameter of a person's circle.
const AVATAR_SIZE: f32 = 24.0;
/// Width of the arrow and the circle before a name.
const NAME_INDENT: f32 = theme::ROW + AVATAR_SIZE + theme::M;

/// A column that the people can be sorted by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PeopleColumn {
    Person,
    State,
}

/// Widths of the columns that share the remaining room.
#[derive(Debug, Clone, Copy)]
struct ColumnWidths {
    person: f32,
    /// 0 if all use Muster, and that can't be changed.
    route: f32,
    dimensions: f32,
    state: f32,
    progress: f32,
    has_two_lines: bool,
    /// Indent of the second line.
    indent: f32,
}

impl ColumnWidths {
    fn new(width: f32, rows: &[CollectRow]) -> Self {
        let has_routes = rows.iter().any(|it| it.route.is_some() || !it.routes.is_empty());
        let route = if has_routes { ROUTE_WIDTH } else { 0.0 };
        if width < NARROW_PAGE {
            let rest = (width - route - COUNT_WIDTH).max(100.0);
            let indent = if rest < 300.0 { 0.0 } else { NAME_INDENT };
            let rest = rest - indent;
            Self {
                person: width - STEP_WIDTH,
                route,
                dimensions: rest * 0.42,
                state: rest * 0.58,
                progress: COUNT_WIDTH,
                has_two_lines: true,
                indent,
            }
        } else {
            let rest = width - route - BAR_WIDTH - STEP_WIDTH;
            Self {
                person: rest * 0.38,
                route,
                dimensions: rest * 0.28,
                state: rest * 0.34,
                progress: BAR_WIDTH,
                has_two_lines: false,
                indent: 0.0,
            }
        }
    }
}

/// Draws the table. A control that is pressed sets `chosen`.
pub(super) fn ui(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    page: &CollectPage,
    chosen: &mut Option<CollectAction>,
) {
    if page.rows.len() > MAX_WITHOUT_FILTER {
        cx.shared.filter.ui(ui, 240.0);
    }
    let (words, order) = (cx.shared.filter.words(), cx.drafts.page.order);
    let matches = |it: &&CollectRow| {
        words.are_in([&it.name, route_label(it.route), &it.dimensions, &it.state])
    };
    let mut rows: Vec<&CollectRow> = page.rows.iter().filter(matches).collect();
    match order.column() {
        Some(PeopleColumn::Person) => {
            order.sort_by_key(&mut rows, |it| Some(it.name.to_lowercase()));
        }
        Some(PeopleColumn::State) => order.sort_by_key(&mut rows, |it| Some(it.stage)),
        None => {}
    }
    let colors = theme::colors(ui);
    let frame = Frame::new()
        .fill(colors.card)
        .stroke(Stroke::new(1.0, colors.line))
        .corner_radius(theme::CORNER_CARD)
        .inner_margin(Margin::symmetric(12, 6));
    let shown = frame.show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.spacing_mut().item_spacing.y = theme::XS + 1.0;
        let widths = ColumnWidths::new(ui.available_width(), &page.rows);
        draw_headings(ui, cx, page, widths);
        if rows.is_empty() {
            text::muted(ui, tr!("shell-no-match"));
        }
        for row in rows {
            *chosen = draw_person(ui, cx, page, row, widths).or(chosen.take());
        }
        if page.former.is_empty() {
            return;
        }
        let (sought, is_open) = (cx.drafts.person.sought, &mut cx.drafts.page.shows_former);
        *is_open |= sought.is_some() && page.former.iter().any(|it| it.member == sought);
        layout::rule(ui);
        ui.horizontal(|ui| {
            ui.add_space(6.0);
            layout::fold_link(ui, &tr!("collect-former", n = page.former.len()), is_open);
        });
        if *is_open {
            for row in page.former.iter().filter(matches) {
                *chosen = draw_person(ui, cx, page, row, widths).or(chosen.take());
            }
        }
    });
    table::set_role(&shown.response, Role::Table);
}

/// Draws a row with the details that unfold from it. Returns the action that the user chose.
fn draw_person(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    page: &CollectPage,
    row: &CollectRow,
    widths: ColumnWidths,
) -> Option<CollectAction> {
    layout::rule(ui);
    let drawn = layout::keyed(ui, (row.member, row.invitation), |ui| {
        let mut chosen = draw_row(ui, cx, page, row, widths);
        person::ui(ui, cx, row, &mut chosen);
        chosen
    });
    table::set_role(&drawn.response, Role::Row);
    if cx.drafts.person.sought.take_if(|it| Some(*it) == row.member).is_some() {
        drawn.response.scroll_to_me(None);
    }
    drawn.inner
}

/// Draws the arrow that unfolds a member's row, their circle and their name.
fn draw_name(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    row: &CollectRow,
    chosen: &mut Option<CollectAction>,
) {
    let name = if row.is_me { tr!("people-me", name = &row.name) } else { row.name.clone() };
    ui.spacing_mut().item_spacing.x = theme::XS;
    if let Some(member) = row.member {
        let (arrow, label, action) = if cx.drafts.person.unfolded.contains(&member) {
            (icon::CHEVRON_DOWN, tr!("people-less", name = &row.name), CollectAction::Fold(member))
        } else {
            (
                icon::CHEVRON_RIGHT,
                tr!("people-more", name = &row.name),
                CollectAction::Unfold(member),
            )
        };
        if Button::icon_only(arrow, &label).ui(ui).clicked() {
            *chosen = Some(action);
        }
        let person = PersonBadge { name: &name, seniority: row.seniority };
        match row.presence {
            Some(presence) => people::avatar_with_presence(ui, person, presence, AVATAR_SIZE),
            None => drop(people::avatar(ui, person, AVATAR_SIZE)),
        }
    } else {
        ui.allocate_space(Vec2::splat(theme::ROW));
        people::invited_avatar(ui, &name, AVATAR_SIZE);
    }
    ui.add_space(theme::XS);
    text::body_line(ui, &name);
}

fn draw_line(ui: &mut Ui, cells: impl FnOnce(&mut Ui)) {
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        cells(ui);
    });
}

fn draw_headings(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    page: &CollectPage,
    widths: ColumnWidths,
) {
    let order = &mut cx.drafts.page.order;
    draw_line(ui, |ui| {
        line_cell(ui, widths.person, |ui| {
            table::heading(ui, order, PeopleColumn::Person, tr!("collect-person"));
        });
        if !widths.has_two_lines && !page.dimensions.is_empty() {
            if widths.route > 0.0 {
                line_cell(ui, widths.route, |ui| {
                    text::caption(ui, tr!("collect-answers-by"));
                });
            }
            line_cell(ui, widths.dimensions, |ui| {
                drop(text::caption(ui, tr!("questions-title")));
            });
            line_cell(ui, widths.state, |ui| {
                table::heading(ui, order, PeopleColumn::State, tr!("collect-state"));
            });
        }
    });
}

fn draw_row(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    page: &CollectPage,
    row: &CollectRow,
    widths: ColumnWidths,
) -> Option<CollectAction> {
    let (mut changed, mut pressed, read_only) = (None, None, cx.read_only());
    let mut draw_details = |ui: &mut Ui| {
        if row.stage == RowStage::Outside || page.dimensions.is_empty() {
            let width = widths.progress + widths.route + widths.dimensions + widths.state;
            return line_cell(ui, width, |ui| drop(text::body_line(ui, &row.state)));
        }
        if widths.route > 0.0 {
            line_cell(ui, widths.route, |ui| draw_route(ui, row, read_only, &mut changed));
        }
        line_cell(ui, widths.dimensions, |ui| match row.member {
            Some(member) if row.can_assign && read_only.is_none() => {
                let name = tr!("questions-of", name = &row.name);
                popup::show(&popup::value_button(ui, &name, &row.dimensions), |ui| {
                    changed = draw_question_menu(ui, cx, page, row, member);
                });
            }
            Some(_) | None => drop(text::body_line(ui, &row.dimensions)),
        });
        line_cell(ui, widths.state, |ui| draw_state(ui, row));
        line_cell(ui, widths.progress, |ui| draw_progress(ui, row));
    };
    draw_line(ui, |ui| {
        line_cell(ui, widths.person, |ui| draw_name(ui, cx, row, &mut pressed));
        if !widths.has_two_lines {
            draw_details(ui);
        }
        layout::at_right(ui, |ui| {
            ui.spacing_mut().item_spacing.x = theme::XS;
            if let Some(offer) = &row.step {
                let name = format!("{}: {}", offer.label, row.name);
                offer.draw(
                    ui,
                    Button::secondary(&offer.label).name(&name),
                    read_only,
                    &mut pressed,
                );
            }
            if row.menu.is_empty() {
                ui.allocate_space(Vec2::splat(theme::ROW));
            }
            draw_menu(
                ui,
                &tr!("collect-more-for", name = &row.name),
                &row.menu,
                read_only,
                &mut pressed,
            );
        });
    });
    if widths.has_two_lines {
        draw_line(ui, |ui| {
            ui.add_space(widths.indent);
            draw_details(ui);
        });
    }
    changed.or(pressed)
}

fn draw_route(
    ui: &mut Ui,
    row: &CollectRow,
    read_only: Option<&str>,
    chosen: &mut Option<CollectAction>,
) {
    let current = route_label(row.route);
    if row.routes.is_empty() || read_only.is_some() {
        text::body_line(ui, current);
        return;
    }
    popup::show(
        &popup::value_button(ui, &tr!("collect-way-of", name = &row.name), current),
        |ui| {
            for offer in &row.routes {
                offer.draw_entry(ui, current, chosen);
            }
        },
    );
}

/// Draws the share of answered questions or, before the first answer, the time that they take.
fn draw_progress(ui: &mut Ui, row: &CollectRow) {
    if let Some(count) = row.progress {
        let colors = theme::colors(ui);
        let ink = if row.stage == RowStage::Done {
            colors.good.ink
        } else if row.is_me || row.presence == Some(Presence::Online) {
            colors.accent
        } else {
            colors.edge
        };
        let figures = tr!("shell-count", n = count.answered, of = count.total);
        progress::in_cell(ui, &figures, count.answered, count.total, ink);
    } else if row.workload.questions > 0 {
        text::small_line(ui, &row.workload.short_time()).on_hover_text(row.workload.to_string());
    }
}

/// Draws the jobs beside the dimensions. Returns the change that the user made.
fn draw_question_menu(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    page: &CollectPage,
    row: &CollectRow,
    member: MemberId,
) -> Option<CollectAction> {
    let mut chosen = None;
    ui.horizontal_top(|ui| {
        if !page.jobs.is_empty() {
            ui.allocate_ui_with_layout(
                Vec2::new(JOB_WIDTH, 0.0),
                Layout::top_down_justified(Align::Min),
                |ui| {
                    text::caption(ui, tr!("questions-by-job"));
                    for job in &page.jobs {
                        Offer::new(job_label(*job), CollectAction::GiveJob(member, *job))
                            .draw_entry(ui, &row.dimensions, &mut chosen);
                    }
                },
            );
        }
        ui.vertical(|ui| {
            text::caption(ui, tr!("overview-dimensions"));
            chosen = draw_dimension_ticks(ui, cx, &page.dimensions, row, member).or(chosen.take());
        });
    });
    chosen
}

/// Draws a tick box for each dimension, and an entry for all of them. Returns the change that the user made.
fn draw_dimension_ticks(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    dimensions: &[(NodeId, String)],
    row: &CollectRow,
    member: MemberId,
) -> Option<CollectAction> {
    let (mut change, mut has_all) = (None, true);
    for (id, title) in dimensions {
        let pending = cx.drafts.page.pending.get(&(member, id.clone()));
        let mut is_assigned = pending.copied().unwrap_or_else(|| row.assigned.contains(id));
        has_all &= is_assigned;
        let tick = field::bare_tick(ui, &mut is_assigned, title);
        let name = format!("{}: {title}", row.name);
        tick.widget_info(|| WidgetInfo::selected(Role::CheckBox, true, is_assigned, &name));
        if tick.changed() {
            change =
                Some(CollectAction::Assign { member, dimensions: vec![id.clone()], is_assigned });
        }
    }
    let label = if has_all { tr!("collect-tick-none") } else { tr!("collect-tick-all") };
    if Button::ghost(label).ui(ui).clicked() {
        let mut dimensions: Vec<NodeId> = dimensions.iter().map(|it| it.0.clone()).collect();
        if has_all {
            dimensions.extend(row.assigned.iter().cloned());
        }
        change = Some(CollectAction::Assign { member, dimensions, is_assigned: !has_all });
    }
    change
}

/// Draws the state as text, or as a chip if the user has to act. Screen readers add the progress.
fn draw_state(ui: &mut Ui, row: &CollectRow) {
    let needs_action = matches!(row.stage, RowStage::NotAsked | RowStage::Blocked | RowStage::Late)
        || (row.stage == RowStage::Unassigned && !row.is_me);
    let name = match row.progress {
        Some(it) => {
            tr!("collect-count", state = &row.state, answered = it.answered, total = it.total)
        }
        None => row.state.clone(),
    };
    if needs_action {
        // The chip shortens its text to the room that it finds, and adds its icon.
        ui.set_max_width(ui.available_width() - theme::XL);
        let pair = theme::colors(ui).warn;
        status::chip(ui, icon::CIRCLE_ALERT, &row.state, pair).on_hover_text(name);
    } else {
        text::body_line(ui, &row.state)
            .widget_info(|| WidgetInfo::labeled(Role::Label, true, &name));
    }
}
