//! The table of people on Collect. On a narrow page each person takes two lines.

use egui::{Margin, Role, Ui, UiBuilder, Vec2, WidgetInfo};
use muster_core::{people::assignment, text::i18n::tr};
use muster_model::{people::sharing::Share, snapshot::Phase};

use super::{
    NARROW_PAGE, PageState,
    action::{CollectAction, Offer},
    data::{CollectPage, CollectRow, Stage, route_label},
    draw_menu, person,
};
use crate::{
    page::{PageContext, ShownReview, long_list::LongList},
    theme::{self, icon},
    widgets::{
        Button, layout,
        people::{self, PersonBadge, Presence},
        popup, progress, status,
        table::{self, line_cell},
        text,
    },
};

/// Number of people above which the table has a filter.
pub(super) const MAX_WITHOUT_FILTER: usize = 12;
/// Width of the column with the progress, on a wide and on a narrow page.
const BAR_WIDTH: f32 = 136.0;
const COUNT_WIDTH: f32 = 68.0;
/// Width of the column with the next step and the menu.
const STEP_WIDTH: f32 = 156.0;
/// Diameter of a person's circle.
const AVATAR_SIZE: f32 = 28.0;
/// Width of the circle before a name, with its gap.
const NAME_INDENT: f32 = AVATAR_SIZE + theme::S;

/// Widths of the columns that share the remaining room.
#[derive(Debug, Clone, Copy)]
struct ColumnWidths {
    person: f32,
    dimensions: f32,
    state: f32,
    progress: f32,
    has_two_lines: bool,
    /// Indent of the second line.
    indent: f32,
}

impl ColumnWidths {
    fn new(width: f32) -> Self {
        if width < NARROW_PAGE {
            let rest = (width - COUNT_WIDTH).max(100.0);
            let indent = if rest < 300.0 { 0.0 } else { NAME_INDENT };
            let rest = rest - indent;
            Self {
                person: width - STEP_WIDTH,
                dimensions: rest * 0.42,
                state: rest * 0.58,
                progress: COUNT_WIDTH,
                has_two_lines: true,
                indent,
            }
        } else {
            let rest = width - BAR_WIDTH - STEP_WIDTH;
            Self {
                person: rest * 0.34,
                dimensions: rest * 0.34,
                state: rest * 0.32,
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
    cx: &mut PageContext<'_, PageState>,
    page: &CollectPage,
    chosen: &mut Option<CollectAction>,
) {
    if page.rows.len() > MAX_WITHOUT_FILTER {
        cx.shared.filter.ui(ui, 240.0);
    }
    let words = cx.shared.filter.words();
    let matches = |it: &&CollectRow| {
        words.are_in([&it.name, route_label(it.route), &it.dimensions, &it.state])
    };
    let rows: Vec<&CollectRow> = page.rows.iter().filter(matches).collect();
    let frame = layout::card_frame(theme::colors(ui)).inner_margin(Margin::symmetric(16, 8));
    let shown = frame.show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.spacing_mut().item_spacing.y = theme::S;
        let widths = ColumnWidths::new(ui.available_width());
        if rows.is_empty() {
            text::muted(ui, tr!("shell-no-match"));
        }
        let sought = cx.page_state.person.sought;
        LongList::show(ui, "people", rows.len(), |ui, list| {
            for (index, row) in rows.into_iter().enumerate() {
                list.row(ui, (sought.is_some() && row.member == sought).into(), |ui| {
                    if index > 0 {
                        layout::rule(ui);
                    }
                    *chosen = draw_person(ui, cx, page, row, widths).or(chosen.take());
                });
            }
        });
        if page.former.is_empty() {
            return;
        }
        let is_open = &mut cx.page_state.page.shows_former;
        *is_open |= sought.is_some() && page.former.iter().any(|it| it.member == sought);
        layout::rule(ui);
        ui.horizontal(|ui| {
            ui.add_space(6.0);
            layout::fold_link(ui, &tr!("collect-former", n = page.former.len()), is_open);
        });
        if *is_open {
            for row in page.former.iter().filter(matches) {
                layout::rule(ui);
                *chosen = draw_person(ui, cx, page, row, widths).or(chosen.take());
            }
        }
    });
    table::set_role(&shown.response, Role::Table);
}

/// Draws a row with the details that unfold from it. Returns the action that the user chose.
fn draw_person(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    page: &CollectPage,
    row: &CollectRow,
    widths: ColumnWidths,
) -> Option<CollectAction> {
    let drawn = layout::keyed(ui, (row.member, row.invitation), |ui| {
        let mut chosen = draw_row(ui, cx, page, row, widths);
        person::ui(ui, cx, row, &mut chosen);
        chosen
    });
    table::set_role(&drawn.response, Role::Row);
    if cx.page_state.person.sought.take_if(|it| Some(*it) == row.member).is_some() {
        drawn.response.scroll_to_me(None);
    }
    drawn.inner
}

/// Draws a person's circle and name. A click on a member unfolds their row.
fn draw_name(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    row: &CollectRow,
    chosen: &mut Option<CollectAction>,
) {
    if let Some(member) = row.member {
        let (label, action) = if cx.page_state.person.unfolded.contains(&member) {
            (tr!("people-less", name = &row.name), CollectAction::Fold(member))
        } else {
            (tr!("people-more", name = &row.name), CollectAction::Unfold(member))
        };
        if layout::area_button(ui, ui.max_rect().expand(theme::XS), &label).clicked() {
            *chosen = Some(action);
        }
        let person = PersonBadge { name: &row.name, seniority: row.seniority };
        match row.presence {
            Some(presence) => people::avatar_with_presence(ui, person, presence, AVATAR_SIZE),
            None => drop(people::avatar(ui, person, AVATAR_SIZE)),
        }
    } else {
        people::invited_avatar(ui, &row.name, AVATAR_SIZE);
    }
    text::let_clicks_through(ui);
    text::strong_line(ui, &row.name);
    if row.is_me {
        text::small_line(ui, tr!("collect-you"));
    } else if row.route.is_some() {
        text::small_line(ui, route_label(row.route));
    }
}

fn draw_line(ui: &mut Ui, cells: impl FnOnce(&mut Ui)) {
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        cells(ui);
    });
}

fn draw_row(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    page: &CollectPage,
    row: &CollectRow,
    widths: ColumnWidths,
) -> Option<CollectAction> {
    let mut pressed = None;
    let read_only = cx.read_only();
    let mut changed = None;
    let mut draw_details = |ui: &mut Ui| {
        if row.stage == Stage::Outside || page.dimensions.is_empty() {
            let width = widths.progress + widths.dimensions + widths.state;
            return line_cell(ui, width, |ui| drop(text::body_line(ui, &row.state)));
        }
        line_cell(ui, widths.dimensions, |ui| draw_share(ui, cx, row, &mut changed));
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
                offer.draw(ui, Button::link(&offer.label).name(&name), read_only, &mut pressed);
            }
            draw_row_menu(ui, row, read_only, &mut pressed);
        });
    });
    if widths.has_two_lines {
        draw_line(ui, |ui| {
            ui.add_space(widths.indent);
            draw_details(ui);
        });
    }
    pressed.or(changed)
}

/// Draws the name of a person's questions. While they can be asked, a click offers the other areas.
fn draw_share(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    row: &CollectRow,
    chosen: &mut Option<CollectAction>,
) {
    let shown = cx.shown().filter(|it| it.review.needs_shares() && cx.read_only().is_none());
    // An invitation that can be replaced has other ways of answering too.
    let may_invite =
        !row.routes.is_empty() && shown.is_some_and(|it| it.review.phase() == Phase::Collecting);
    let may_change = row.can_assign || row.invitation.is_some() && may_invite;
    let Some(ShownReview { framework, review, .. }) = shown.filter(|_| may_change) else {
        text::body_line(ui, &row.dimensions);
        return;
    };
    let name = tr!("collect-questions-for", name = &row.name);
    let rect = ui.max_rect().expand2(Vec2::X * theme::XS);
    // The button of the name is in the same row, so this one needs its own id.
    let button = layout::area_button(&ui.new_child(UiBuilder::new().id_salt("share")), rect, &name);
    popup::show(&button, |ui| {
        let areas = assignment::offered_areas(framework, review).into_iter();
        let areas = areas.map(|it| (Share::Area(it), assignment::area_name(it).to_owned()));
        for (share, label) in areas.chain(assignment::further_shares(framework, review)) {
            let action = match (row.member, row.invitation) {
                (Some(member), _) => CollectAction::ChangeShare(member, share),
                (None, Some(invitation)) => CollectAction::InviteFor(invitation, share),
                (None, None) => continue,
            };
            Offer::new(label, action).draw_entry(ui, &row.dimensions, chosen);
        }
    });
    text::let_clicks_through(ui);
    ui.spacing_mut().item_spacing.x = theme::XS;
    ui.scope(|ui| {
        ui.set_max_width(ui.available_width() - theme::L);
        text::body_line(ui, &row.dimensions);
    });
    text::icon_in(ui, icon::CHEVRON_DOWN, 13.0, theme::colors(ui).muted);
}

/// Draws the commands about a person, and the ways in which they can answer.
fn draw_row_menu(
    ui: &mut Ui,
    row: &CollectRow,
    read_only: Option<&str>,
    chosen: &mut Option<CollectAction>,
) {
    if row.menu.is_empty() {
        ui.allocate_space(Vec2::splat(theme::ROW));
        return;
    }
    draw_menu(ui, &tr!("collect-more-for", name = &row.name), read_only, |ui| {
        for offer in &row.menu {
            offer.draw_entry(ui, "", chosen);
        }
        if !row.routes.is_empty() {
            ui.add_space(theme::XS);
            text::caption(ui, tr!("collect-answers-by"));
        }
        for offer in &row.routes {
            offer.draw_entry(ui, route_label(row.route), chosen);
        }
    });
}

/// Draws the share of answered questions.
fn draw_progress(ui: &mut Ui, row: &CollectRow) {
    if let Some(count) = row.progress {
        let colors = theme::colors(ui);
        let ink = if row.stage == Stage::Done {
            colors.good.ink
        } else if row.is_me || row.presence == Some(Presence::Online) {
            colors.accent
        } else {
            colors.edge
        };
        let figures = tr!("shell-count", n = count.answered, of = count.total);
        progress::in_cell(ui, &figures, count.answered, count.total, ink);
    }
}

/// Draws the state as text, or as a chip if the user has to act. Screen readers add the progress.
fn draw_state(ui: &mut Ui, row: &CollectRow) {
    let needs_action = matches!(row.stage, Stage::Blocked | Stage::Late)
        || (row.stage == Stage::Unassigned && !row.is_me);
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
