//! The row of one person to add: name, job title and address, their area, and the way in which they
//! answer.

use std::collections::BTreeSet;

use egui::{TextStyle, Ui};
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
    widgets::{Button, field, layout, picker, popup, table, text},
};

/// Width that the name and the job title need at least.
const PERSON_WIDTH: f32 = 280.0;
/// Width of the menu that follows the areas.
const MORE_WIDTH: f32 = 76.0;
/// Width of the menu that replaces them.
const AREA_WIDTH: f32 = 150.0;
const ROUTE_WIDTH: f32 = 104.0;
/// Width of the route and the button that removes the row.
const END_WIDTH: f32 = ROUTE_WIDTH + theme::FIELD;

/// A person of the list.
#[derive(Debug)]
pub(super) struct Row {
    pub(super) person: ListedPerson,
    /// The way in which they answer; `None` for Muster.
    pub(super) route: Option<AnswerRoute>,
    /// The area that their job title suggests.
    pub(super) suggested: Option<Area>,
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

    /// Returns the width of all areas with their menu.
    fn width(&self, ui: &Ui) -> f32 {
        let widths =
            self.areas.iter().map(|it| picker::flat_option_width(ui, assignment::area_name(*it)));
        widths.sum::<f32>()
            + if self.areas.is_empty() { 2.0 * AREA_WIDTH } else { theme::S + MORE_WIDTH }
    }

    /// Draws the areas, and the menu with the dimensions. `nodes` are the person's questions now.
    fn ui(&self, ui: &mut Ui, person: &mut ListedPerson, nodes: &BTreeSet<NodeId>) {
        for area in &self.areas {
            let share = Some(Share::Area(*area));
            let label = assignment::area_name(*area);
            let name = format!("{label}: {}", person.contact.name);
            if picker::flat_option(ui, label, &name, person.share == share).clicked() {
                person.share = share;
            }
        }
        ui.add_space(theme::S);
        let width = if self.areas.is_empty() { 2.0 * AREA_WIDTH } else { MORE_WIDTH };
        table::line_cell(ui, width, |ui| self.draw_menu(ui, person, nodes, &[]));
    }

    /// Draws a menu with `areas` and the dimensions.
    fn draw_menu(
        &self,
        ui: &mut Ui,
        person: &mut ListedPerson,
        nodes: &BTreeSet<NodeId>,
        areas: &[Area],
    ) {
        let ShownReview { framework, review, .. } = self.shown;
        let current = match person.share {
            Some(Share::Chosen(_)) => assignment::describe_share(framework, review, nodes),
            Some(Share::Area(area)) if areas.contains(&area) => {
                assignment::area_name(area).to_owned()
            }
            _ if self.areas.is_empty() => tr!("collect-add-choose").to_owned(),
            _ => tr!("collect-add-further").to_owned(),
        };
        let name = tr!("collect-questions-for", name = &person.contact.name);
        popup::show(&popup::value_button(ui, &name, &current), |ui| {
            let areas =
                areas.iter().map(|it| (Share::Area(*it), assignment::area_name(*it).to_owned()));
            for (share, label) in areas.chain(assignment::further_shares(framework, review)) {
                picker::value_entry(ui, &mut person.share, Some(share), &label);
            }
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
    /// The area under which it is listed; `None` if the user has to choose.
    pub(super) group: Option<Area>,
}

impl Row {
    pub(super) fn new(person: ListedPerson, route: Option<AnswerRoute>) -> Self {
        let suggested = if let Some(Share::Area(area)) = person.share { Some(area) } else { None };
        Self { person, route, suggested }
    }

    /// Returns whether they are a guest who gets an email.
    pub(super) fn is_written_to(&self) -> bool {
        self.route.is_some_and(|it| it != AnswerRoute::Interview)
    }

    /// Draws the row. Returns whether the user removes it.
    pub(super) fn ui(&mut self, ui: &mut Ui, view: &RowView<'_>) -> bool {
        let room = ui.available_width() - END_WIDTH;
        let undecided = view.share.as_ref().filter(|_| view.group.is_none());
        let beside = undecided.filter(|(choices, _)| PERSON_WIDTH + choices.width(ui) <= room);
        let menu = if undecided.is_some() { 0.0 } else { AREA_WIDTH };
        let person = room - beside.map_or(menu, |(choices, _)| choices.width(ui));
        ui.spacing_mut().item_spacing = egui::Vec2::ZERO;
        ui.spacing_mut().interact_size.y = theme::ROW;
        let line = ui.horizontal(|ui| {
            self.draw_person(ui, view.number, person, beside.as_ref());
            match (beside, &view.share) {
                (Some((choices, nodes)), _) => choices.ui(ui, &mut self.person, nodes),
                (None, share) => table::line_cell(ui, menu, |ui| {
                    if let Some((choices, nodes)) = share.as_ref().filter(|_| undecided.is_none()) {
                        choices.draw_menu(ui, &mut self.person, nodes, &choices.areas);
                    }
                }),
            }
            self.draw_end(ui, view)
        });
        if let Some((choices, nodes)) = undecided.filter(|_| beside.is_none()) {
            ui.horizontal_wrapped(|ui| choices.ui(ui, &mut self.person, nodes));
        }
        line.inner
    }

    /// Draws name, job title and address. With areas `beside` them, the address gives way to a
    /// title.
    fn draw_person<T>(&mut self, ui: &mut Ui, number: usize, width: f32, beside: Option<&T>) {
        let is_full = beside.is_some();
        let ListedPerson { contact, title, .. } = &mut self.person;
        let column = if is_full { width / 2.0 } else { (width / 3.0).min(180.0) };
        table::line_cell(ui, column, |ui| {
            let label = format!("{} {number}", tr!("collect-add-name"));
            field::inline(ui, &label, tr!("collect-add-name"), theme::strong(), &mut contact.name);
        });
        let mut rest = width - column;
        if !is_full || !title.is_empty() {
            table::line_cell(ui, column, |ui| text::optional(ui, text::small_line, title));
            rest -= column;
        }
        if rest > theme::S {
            table::line_cell(ui, rest, |ui| {
                let label = format!("{} {number}", tr!("collect-add-email"));
                let hint = tr!("tables-column-address");
                field::inline(ui, &label, hint, TextStyle::Small, &mut contact.address);
            });
        }
    }

    /// Draws the way of answering, and the button that removes the row. Returns whether that was
    /// pressed.
    fn draw_end(&mut self, ui: &mut Ui, view: &RowView<'_>) -> bool {
        let name = &self.person.contact.name;
        table::line_cell(ui, ROUTE_WIDTH, |ui| {
            if view.is_known {
                text::small_line(ui, tr!("collect-add-known"));
            } else if view.has_routes {
                draw_route(ui, name, &mut self.route);
            }
        });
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

/// Describes the work of `nodes`: `8 questions · 10 min`.
pub(super) fn describe_work(shown: ShownReview<'_>, nodes: &BTreeSet<NodeId>) -> String {
    let work = assignment::workload(shown.framework, shown.review, nodes);
    labels::join_filled(&[&tr!("questions-count", n = work.questions), &work.short_time()], " · ")
}
