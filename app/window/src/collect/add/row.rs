//! The row of one person to add: name, job title and address, their area, and the way in which they
//! answer.

use std::collections::BTreeSet;

use egui::{Role, TextStyle, Ui, WidgetInfo};
use muster_base::ids::NodeId;
use muster_core::{
    people::{add_people::ListedPerson, assignment},
    text::{i18n::tr, labels},
};
use muster_model::people::{area::Area, sharing::Share};
use muster_scoring::answer::AnswerRoute;

use crate::{
    collect::data::{GUEST_ROUTES, route_label},
    page::ShownReview,
    theme::{self, icon},
    widgets::{Button, cell, field, layout, picker, popup, table, text},
};

/// Width that the name and the address need at least.
const PERSON_WIDTH: f32 = 260.0;
/// Width of the menu that follows the areas.
const MORE_WIDTH: f32 = 116.0;
const MIN_MORE_WIDTH: f32 = 72.0;
const ROUTE_WIDTH: f32 = 96.0;
const TIME_WIDTH: f32 = 64.0;
/// Width of the route, the time and the button that removes the row.
const END_WIDTH: f32 = ROUTE_WIDTH + TIME_WIDTH + theme::FIELD;
/// Height of the name above the address.
const HEIGHT: f32 = 40.0;

/// A person of the list.
#[derive(Debug)]
pub(super) struct Row {
    pub(super) person: ListedPerson,
    /// The way in which they answer; `None` for Muster.
    pub(super) route: Option<AnswerRoute>,
}

/// The review whose questions are shared out, with the areas that it offers.
#[derive(Debug)]
pub(super) struct AreaChoices<'a> {
    pub(super) shown: ShownReview<'a>,
    pub(super) areas: Vec<Area>,
}

impl<'a> AreaChoices<'a> {
    /// Returns the choices of a review in which people need a share.
    pub(super) fn new(shown: ShownReview<'a>) -> Option<Self> {
        let areas = assignment::offered_areas(shown.framework, shown.review);
        shown.review.needs_shares().then_some(Self { shown, areas })
    }

    /// Returns the width from which a row has its areas beside the name.
    pub(super) fn one_line_width(&self, ui: &Ui) -> f32 {
        PERSON_WIDTH + self.width(ui) + END_WIDTH
    }

    fn width(&self, ui: &Ui) -> f32 {
        let widths =
            self.areas.iter().map(|it| picker::flat_option_width(ui, assignment::area_name(*it)));
        widths.sum::<f32>() + theme::S + self.menu_width()
    }

    fn menu_width(&self) -> f32 {
        if self.areas.is_empty() { 2.0 * MORE_WIDTH } else { MORE_WIDTH }
    }

    /// Draws the areas, and the menu with the dimensions. `nodes` are the person's questions now.
    fn ui(&self, ui: &mut Ui, person: &mut ListedPerson, nodes: &BTreeSet<NodeId>) {
        let ShownReview { framework, review, .. } = self.shown;
        let name = &person.contact.name;
        for area in &self.areas {
            let share = Some(Share::Area(*area));
            let label = assignment::area_name(*area);
            if picker::flat_option(ui, label, &format!("{label}: {name}"), person.share == share)
                .clicked()
            {
                person.share = share;
            }
        }
        ui.add_space(theme::S);
        let current = match person.share {
            Some(Share::Chosen(_)) => assignment::describe_share(framework, review, nodes),
            _ if self.areas.is_empty() => tr!("collect-add-choose").to_owned(),
            _ => tr!("collect-add-further").to_owned(),
        };
        // Below the name, the menu gives way before it takes a line of its own.
        let width = ui.available_size_before_wrap().x.clamp(MIN_MORE_WIDTH, self.menu_width());
        table::line_cell(ui, width, |ui| {
            let button =
                popup::value_button(ui, &tr!("collect-questions-for", name = name), &current);
            popup::show(&button, |ui| {
                for (share, label) in assignment::further_shares(framework, review) {
                    picker::value_entry(ui, &mut person.share, Some(share), &label);
                }
            });
        });
    }
}

/// The parts of a row that depend on its person.
#[derive(Debug)]
pub(super) struct RowView<'a> {
    /// Position in the list, from 1.
    pub(super) number: usize,
    pub(super) is_known: bool,
    /// Whether the person can answer without Muster.
    pub(super) has_routes: bool,
    /// The choices with the person's questions; `None` if they need no area.
    pub(super) share: Option<(&'a AreaChoices<'a>, BTreeSet<NodeId>)>,
}

impl Row {
    /// Draws the row. Returns whether the user removes it.
    pub(super) fn ui(&mut self, ui: &mut Ui, view: &RowView<'_>) -> bool {
        let width = ui.available_width();
        let beside = view.share.as_ref().filter(|(choices, _)| choices.one_line_width(ui) <= width);
        let areas_width = beside.map_or(0.0, |(choices, _)| choices.width(ui));
        ui.spacing_mut().item_spacing = egui::Vec2::ZERO;
        let line = ui.horizontal(|ui| {
            ui.set_min_height(HEIGHT);
            self.draw_person(ui, view.number, width - areas_width - END_WIDTH);
            if let Some((choices, nodes)) = beside {
                choices.ui(ui, &mut self.person, nodes);
            }
            self.draw_end(ui, view)
        });
        if let Some((choices, nodes)) = view.share.as_ref().filter(|_| beside.is_none()) {
            ui.horizontal_wrapped(|ui| choices.ui(ui, &mut self.person, nodes));
        }
        line.inner
    }

    fn draw_person(&mut self, ui: &mut Ui, number: usize, width: f32) {
        let ListedPerson { contact, title, .. } = &mut self.person;
        let (_, mut rect) = ui.allocate_space(egui::vec2(width, HEIGHT));
        rect.max.x -= theme::S;
        let (mut first, second) = rect.split_top_bottom_at_fraction(0.5);
        let mut part = |rect| {
            let layout = egui::Layout::left_to_right(egui::Align::Center);
            ui.new_child(egui::UiBuilder::new().max_rect(rect).layout(layout))
        };
        let mut title_ui = part(first);
        if !title.is_empty() {
            // The title follows the name, which leaves it a third of the line.
            let needed = cell::width_of(&title_ui, &contact.name, theme::strong());
            first.set_width(needed.min(first.width() * 0.66));
        }
        let label = format!("{} {number}", tr!("collect-add-name"));
        field::inline(
            &mut part(first),
            &label,
            tr!("collect-add-name"),
            theme::strong(),
            &mut contact.name,
        );
        title_ui.add_space(first.width());
        text::optional(&mut title_ui, text::small_line, title);
        let label = format!("{} {number}", tr!("collect-add-email"));
        let hint = tr!("tables-column-address");
        field::inline(&mut part(second), &label, hint, TextStyle::Small, &mut contact.address);
    }

    /// Draws the way of answering, the time, and the button that removes the row. Returns whether
    /// that was pressed.
    fn draw_end(&mut self, ui: &mut Ui, view: &RowView<'_>) -> bool {
        let name = &self.person.contact.name;
        if view.is_known {
            table::line_cell(ui, ROUTE_WIDTH + TIME_WIDTH, |ui| {
                text::small_line(ui, tr!("collect-add-known"));
            });
        } else {
            table::line_cell(ui, ROUTE_WIDTH, |ui| {
                if view.has_routes {
                    draw_route(ui, name, &mut self.route);
                }
            });
            table::line_cell(ui, TIME_WIDTH, |ui| {
                if let Some((choices, nodes)) =
                    view.share.as_ref().filter(|(_, nodes)| !nodes.is_empty())
                {
                    draw_time(ui, choices.shown, nodes);
                }
            });
        }
        let label = tr!("collect-add-remove", name = name);
        layout::keyed(ui, view.number, |ui| Button::icon_only(icon::X, &label).ui(ui))
            .inner
            .clicked()
    }
}

fn draw_route(ui: &mut Ui, name: &str, route: &mut Option<AnswerRoute>) {
    let button =
        popup::value_button(ui, &tr!("collect-add-way-of", name = name), route_label(*route));
    popup::show(&button, |ui| {
        for option in [None].into_iter().chain(GUEST_ROUTES.map(Some)) {
            picker::value_entry(ui, route, option, route_label(option));
        }
    });
}

/// Draws the time that `nodes` take. The tooltip and screen readers add the number of questions.
fn draw_time(ui: &mut Ui, shown: ShownReview<'_>, nodes: &BTreeSet<NodeId>) {
    let whole = describe_work(shown, nodes);
    let work = assignment::workload(shown.framework, shown.review, nodes);
    let time = text::small_line(ui, &work.short_time());
    time.widget_info(|| WidgetInfo::labeled(Role::Label, true, &whole));
    time.on_hover_text(whole);
}

/// Describes the work of `nodes`: `8 questions · 10 min`.
pub(super) fn describe_work(shown: ShownReview<'_>, nodes: &BTreeSet<NodeId>) -> String {
    let work = assignment::workload(shown.framework, shown.review, nodes);
    labels::join_filled(&[&tr!("questions-count", n = work.questions), &work.short_time()], " · ")
}
