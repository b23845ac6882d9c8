//! The people to add as editable rows, and the user's own share below them.

use egui::{Event, Ui};
use muster_core::{
    people::{
        add_people::{KnownPeople, ListedPerson},
        assignment,
    },
    text::i18n::tr,
};
use muster_intake::ask::people_list;
use muster_model::{
    control::op::Role,
    people::{
        Invitee,
        area::Area,
        sharing::{OwnShare, Share, Shares},
    },
};
use muster_scoring::answer::AnswerRoute;

use super::row::{AreaChoices, Row, RowView, describe_work};
use crate::{
    page::ShownReview,
    theme,
    widgets::{Button, field, layout, picker, popup, table, text},
};

/// The rows, and the field above them.
#[derive(Debug)]
pub(super) struct PeopleList {
    rows: Vec<Row>,
    /// Text of the field. Its people already have rows, which follow it until the line is ended.
    typed: String,
    /// Number of rows that no longer follow the field.
    settled: usize,
    /// Whether the field has yet to get the keyboard.
    is_new: bool,
    /// The way of answering that was chosen for all, and that new rows get; `None` for Muster.
    pub(super) route: Option<AnswerRoute>,
    /// Role of those who answer in Muster.
    pub(super) role: Role,
    /// Whether the shown review still collects answers.
    pub(super) is_collecting: bool,
}

/// The facts that the rows are drawn with.
#[derive(Debug, Clone, Copy)]
pub(super) struct ListView<'a> {
    pub(super) known: &'a KnownPeople,
    /// `None` if no questions are shared out.
    pub(super) choices: Option<&'a AreaChoices<'a>>,
    /// The questions of the new people.
    pub(super) shares: &'a Shares,
    /// Whether people can answer without Muster.
    pub(super) has_routes: bool,
}

impl PeopleList {
    pub(super) fn new() -> Self {
        Self {
            rows: Vec::new(),
            typed: String::new(),
            settled: 0,
            is_new: true,
            route: None,
            role: Role::Respondent,
            is_collecting: true,
        }
    }

    /// Returns whether an invitation carries questions. That of an observer doesn't, nor one after
    /// collecting.
    fn asks_invitees(&self) -> bool {
        self.is_collecting && Invitee::NewMember(self.role).takes_dimensions()
    }

    fn is_asked(&self, row: &Row) -> bool {
        row.route.is_some() || self.asks_invitees()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Returns the rows of the people who aren't `known`.
    pub(super) fn new_rows<'a>(
        &'a self,
        known: &'a KnownPeople,
    ) -> impl Iterator<Item = &'a Row> + Clone {
        self.rows.iter().filter(|it| !known.contains(&it.person.contact))
    }

    /// Returns the new people. Those who aren't asked have no share.
    pub(super) fn new_people(&self, known: &KnownPeople) -> Vec<ListedPerson> {
        let to_person = |row: &Row| {
            let share = row.person.share.clone().filter(|_| self.is_asked(row));
            ListedPerson { share, ..row.person.clone() }
        };
        self.new_rows(known).map(to_person).collect()
    }

    /// Returns whether any new person answers by `route`. Without people, the choice for all
    /// decides.
    pub(super) fn uses_route(&self, known: &KnownPeople, route: Option<AnswerRoute>) -> bool {
        let mut rows = self.new_rows(known).peekable();
        if rows.peek().is_none() { self.route == route } else { rows.any(|it| it.route == route) }
    }

    /// Sets the way of answering of all rows.
    pub(super) fn set_route(&mut self, route: Option<AnswerRoute>) {
        self.route = route;
        for row in &mut self.rows {
            row.route = route;
        }
    }

    /// Returns the new people who get questions: those whose share is still open, and the number of
    /// the others.
    pub(super) fn find_open<'a>(
        &'a self,
        known: &'a KnownPeople,
        areas: &[Area],
    ) -> (Vec<&'a str>, usize) {
        let asked = self.new_rows(known).filter(|it| self.is_asked(it));
        let (open, chosen): (Vec<_>, Vec<_>) =
            asked.partition(|it| assignment::is_share_open(it.person.share.as_ref(), areas));
        (open.iter().map(|it| it.person.contact.name.trim()).collect(), chosen.len())
    }

    /// Gives the area Other to all whose share is still open.
    fn choose_other(&mut self, areas: &[Area]) {
        for Row { person, .. } in &mut self.rows {
            if assignment::is_share_open(person.share.as_ref(), areas) {
                person.share = Some(Share::Area(Area::Other));
            }
        }
    }

    /// Draws the rows by the areas that their titles suggest, the undecided first. A choice moves
    /// no row.
    pub(super) fn draw_rows(&mut self, ui: &mut Ui, view: ListView<'_>) {
        let mut assigned = view.shares.newcomers.iter();
        let areas = view.choices.map_or_default(|it| it.areas.as_slice());
        let mut lines = Vec::new();
        for (row, number) in self.rows.iter().zip(1..) {
            let is_known = view.known.contains(&row.person.contact);
            let nodes = if is_known { None } else { assigned.next() };
            let choices = view.choices.filter(|_| self.is_asked(row));
            let share = choices.zip(nodes.map(|it| it.iter().cloned().collect()));
            let group = row.suggested.filter(|it| areas.contains(it));
            lines.push(RowView { number, is_known, has_routes: view.has_routes, share, group });
        }
        lines.sort_by_key(|it| it.group);
        let mut removed = None;
        ui.scope(|ui| {
            ui.spacing_mut().item_spacing.y = 0.0;
            for group in lines.chunk_by(|one, next| one.group == next.group) {
                if let Some((choices, line)) =
                    view.choices.zip(group.iter().find(|it| it.share.is_some()))
                {
                    self.draw_heading(ui, view.known, choices, line.group);
                }
                for line in group {
                    let Some(row) = self.rows.get_mut(line.number - 1) else { continue };
                    layout::rule(ui);
                    if layout::keyed(ui, line.number, |ui| row.ui(ui, line)).inner {
                        removed = Some(line.number - 1);
                    }
                }
            }
        });
        if let Some(index) = removed {
            self.rows.remove(index);
        }
    }

    fn draw_heading(
        &mut self,
        ui: &mut Ui,
        known: &KnownPeople,
        choices: &AreaChoices<'_>,
        area: Option<Area>,
    ) {
        ui.horizontal(|ui| {
            ui.set_min_height(theme::FIELD);
            let undecided = if choices.areas.is_empty() {
                tr!("collect-add-choose")
            } else {
                tr!("collect-add-undecided")
            };
            text::strong(ui, area.map_or(undecided, assignment::area_name));
            if let Some(area) = area {
                text::muted(
                    ui,
                    &describe_work(choices.shown, &area.nodes(choices.shown.framework)),
                );
                return;
            }
            // A row needs an area first, or one click would give all of a team three questions.
            let (open, chosen) = self.find_open(known, &choices.areas);
            let is_offered = !open.is_empty() && chosen > 0 && choices.areas.contains(&Area::Other);
            if is_offered && Button::link(tr!("collect-add-other")).ui(ui).clicked() {
                self.choose_other(&choices.areas);
            }
        });
    }

    pub(super) fn draw_field(&mut self, ui: &mut Ui) {
        let hint = if self.rows.is_empty() {
            tr!("collect-add-list-hint")
        } else {
            tr!("collect-add-more")
        };
        let name = tr!("collect-add-list");
        let field = field::bare_area(ui, name, hint, 1, &mut self.typed).accessible_name(name);
        if std::mem::take(&mut self.is_new) {
            field.request_focus();
        }
        if field.changed() {
            self.rows.truncate(self.settled);
            for person in people_list::parse(&self.typed) {
                if !self.rows.iter().any(|it| people_list::is_repeat(&it.person, &person)) {
                    self.rows.push(Row::new(person, self.route));
                }
            }
            ui.ctx().request_repaint();
        }
        let is_all_pasted = ui.input(|input| {
            input.events.iter().any(|it| matches!(it, Event::Paste(text) if *text == self.typed))
        });
        if is_all_pasted || self.typed.is_empty() || self.typed.contains('\n') || !field.has_focus()
        {
            self.typed.clear();
            self.settled = self.rows.len();
        }
    }
}

/// Draws the user's row. Returns the share that they chose instead of the `current` one, among the
/// areas and `further`.
pub(super) fn draw_own_share(
    ui: &mut Ui,
    choices: &AreaChoices<'_>,
    shares: &Shares,
    current: OwnShare,
    further: Option<OwnShare>,
) -> Option<OwnShare> {
    let shown: ShownReview<'_> = choices.shown;
    let [name, area, work] = [0.22, 0.5, 0.28].map(|it| it * ui.available_width());
    let nodes = assignment::own_nodes_after(shown.workspace, shown.framework, shown.review, shares);
    let describe = |share| match share {
        OwnShare::Area(area) => tr!("collect-add-own-area", area = assignment::area_name(area)),
        OwnShare::Usual
            if assignment::has_whole_list(
                shown.framework,
                shown.review,
                &nodes,
                Area::Security,
            ) =>
        {
            tr!("collect-add-own-area", area = assignment::area_name(Area::Security))
        }
        OwnShare::Usual => tr!("collect-add-own-rest").to_owned(),
        OwnShare::OnlyInterviews => tr!("collect-add-own-none").to_owned(),
    };
    let mut chosen = None;
    layout::rule(ui);
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        table::line_cell(ui, name, |ui| drop(text::strong_line(ui, tr!("collect-add-own"))));
        table::line_cell(ui, area, |ui| {
            let button = popup::value_button(ui, tr!("collect-add-own"), &describe(current));
            popup::show(&button, |ui| {
                let mut options: Vec<_> =
                    choices.areas.iter().copied().map(OwnShare::Area).collect();
                if options.is_empty() {
                    options.push(OwnShare::Usual);
                }
                options.extend(further);
                for option in options {
                    if picker::list_entry(ui, option == current, &describe(option)).clicked() {
                        chosen = Some(option);
                    }
                }
            });
        });
        table::line_cell(ui, work, |ui| drop(text::small_line(ui, &describe_work(shown, &nodes))));
    });
    layout::rule(ui);
    chosen
}
