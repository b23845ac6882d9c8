//! The people to add as editable rows, and the user's own share below them.

use std::collections::BTreeSet;

use egui::{Event, Ui};
use muster_base::ids::NodeId;
use muster_core::{
    people::{
        add_people::{KnownPeople, ListedPerson},
        assignment,
    },
    text::{i18n::tr, labels},
};
use muster_intake::ask::people_list;
use muster_model::people::{
    area::Area,
    sharing::{OwnShare, Share, Shares},
};
use muster_scoring::answer::AnswerRoute;

use crate::{
    page::ShownReview,
    theme::{self, icon},
    widgets::{
        Button, field, layout,
        picker::{self, Selection},
        popup, table, text,
    },
};

/// Widths of name, address, area and workload, as shares of a row. The rest is for the button that removes it.
const COLUMNS: [f32; 4] = [0.23, 0.28, 0.21, 0.23];
/// Height above which the rows scroll, so that the choices below them stay in view.
const MAX_HEIGHT: f32 = 232.0;

/// The rows, and the field below them.
#[derive(Debug, Default)]
pub(super) struct PeopleList {
    people: Vec<ListedPerson>,
    /// Text of the field. Its people already have rows, which follow it until the line is ended.
    typed: String,
    /// Number of rows that no longer follow the field.
    settled: usize,
    /// The dimension for which people are sought.
    dimension: Option<NodeId>,
}

impl PeopleList {
    pub(super) fn new(dimension: Option<NodeId>) -> Self {
        Self { dimension, ..Self::default() }
    }

    pub(super) fn people(&self) -> &[ListedPerson] {
        &self.people
    }

    /// Draws the list. `shares` are those of the new people in the review `shown`; without one, no questions are shared out.
    pub(super) fn ui(
        &mut self,
        ui: &mut Ui,
        shown: Option<ShownReview<'_>>,
        known: &KnownPeople,
        shares: &Shares,
    ) {
        let widths = COLUMNS.map(|it| it * ui.available_width());
        if self.people.is_empty() {
            text::caption(ui, tr!("collect-add-list"));
        } else {
            let area = if shown.is_some() { tr!("collect-add-area") } else { "" };
            table::row(ui, &widths, |row| {
                for heading in [tr!("collect-add-name"), tr!("collect-add-email"), area] {
                    row.cell(|ui| text::optional(ui, text::caption, heading));
                }
            });
            let scroll = egui::ScrollArea::vertical()
                .id_salt("people")
                .max_height(MAX_HEIGHT)
                .min_scrolled_height(MAX_HEIGHT)
                .auto_shrink([false, true]);
            scroll
                .stick_to_bottom(!self.typed.is_empty())
                .show(ui, |ui| self.draw_rows(ui, shown, known, shares));
        }
        self.draw_field(ui);
        ui.add_space(theme::XS);
    }

    fn draw_rows(
        &mut self,
        ui: &mut Ui,
        shown: Option<ShownReview<'_>>,
        known: &KnownPeople,
        shares: &Shares,
    ) {
        let [name, address, area, work] = COLUMNS.map(|it| it * ui.available_width());
        let mut assigned = shares.newcomers.iter();
        let mut number = 0_usize;
        self.people.retain_mut(|person| {
            number += 1;
            let label = |column: &str| format!("{column} {number}");
            let is_known = known.contains(&person.contact);
            let nodes: Option<BTreeSet<NodeId>> = if is_known {
                None
            } else {
                assigned.next().map(|it| it.iter().cloned().collect())
            };
            let share = shown.zip(nodes.as_ref());
            let row = ui.horizontal(|ui| {
                ui.spacing_mut().item_spacing.x = 0.0;
                table::line_cell(ui, name, |ui| {
                    field::short(
                        ui,
                        &label(tr!("collect-add-name")),
                        "",
                        name,
                        &mut person.contact.name,
                    );
                });
                table::line_cell(ui, address, |ui| {
                    field::short(
                        ui,
                        &label(tr!("collect-add-email")),
                        "",
                        address,
                        &mut person.contact.address,
                    );
                });
                table::line_cell(ui, area, |ui| {
                    if let Some((shown, nodes)) = share {
                        let current =
                            assignment::describe_share(shown.framework, shown.review, nodes);
                        let selection = Selection { value: &mut person.share, shown: &current };
                        picker::select(
                            ui,
                            &label(tr!("collect-add-area")),
                            area,
                            selection,
                            || share_options(shown),
                        );
                    }
                });
                table::line_cell(ui, work, |ui| {
                    if is_known {
                        text::small_line(ui, tr!("collect-add-known"));
                    } else if let Some((shown, nodes)) = share {
                        draw_workload(ui, shown, nodes);
                    }
                });
                Button::icon_only(icon::X, &tr!("collect-add-remove", name = &person.contact.name))
                    .ui(ui)
                    .clicked()
            });
            !row.inner
        });
    }

    fn draw_field(&mut self, ui: &mut Ui) {
        let hint = if self.people.is_empty() {
            tr!("collect-add-list-hint")
        } else {
            tr!("collect-add-more")
        };
        let name = tr!("collect-add-list");
        let field = field::bare_area(ui, name, hint, 1, &mut self.typed).accessible_name(name);
        if field.changed() {
            let mut typed = people_list::parse(&self.typed);
            if let Some(dimension) = &self.dimension {
                for person in &mut typed {
                    person.share = Share::Chosen(vec![dimension.clone()]);
                }
            }
            self.people.truncate(self.settled);
            people_list::extend_list(&mut self.people, typed);
            ui.ctx().request_repaint();
        }
        let is_all_pasted = ui.input(|it| {
            it.events.iter().any(|it| matches!(it, Event::Paste(text) if *text == self.typed))
        });
        if is_all_pasted || self.typed.is_empty() || self.typed.contains('\n') || !field.has_focus()
        {
            self.typed.clear();
            self.settled = self.people.len();
        }
    }
}

/// Returns the areas from whose lists the review asks something.
fn areas(shown: ShownReview<'_>) -> impl Iterator<Item = Area> {
    Area::ALL.into_iter().filter(move |it| {
        assignment::workload(shown.framework, shown.review, &it.nodes(shown.framework)).questions
            > 0
    })
}

fn share_options(shown: ShownReview<'_>) -> Vec<(Share, String)> {
    let mut options: Vec<_> =
        areas(shown).map(|it| (Share::Area(it), assignment::area_name(it).to_owned())).collect();
    let dimensions = shown.framework.dimensions();
    for dimension in dimensions {
        let label = tr!("collect-add-dimension", title = shown.framework.short_title(dimension));
        options.push((Share::Chosen(vec![dimension.id.clone()]), label));
    }
    options.push((
        Share::Chosen(dimensions.iter().map(|it| it.id.clone()).collect()),
        tr!("questions-all").to_owned(),
    ));
    options
}

fn draw_workload(ui: &mut Ui, shown: ShownReview<'_>, nodes: &BTreeSet<NodeId>) {
    let work = assignment::workload(shown.framework, shown.review, nodes);
    text::small_line(
        ui,
        &labels::join_filled(
            &[&tr!("questions-count", n = work.questions), &work.short_time()],
            " · ",
        ),
    );
}

/// Draws the user's row. Returns the share that they chose instead of the `current` one.
pub(super) fn draw_own_share(
    ui: &mut Ui,
    shown: ShownReview<'_>,
    shares: &Shares,
    current: OwnShare,
    route: Option<AnswerRoute>,
) -> Option<OwnShare> {
    let [name, address, area, work] = COLUMNS.map(|it| it * ui.available_width());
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
        table::line_cell(ui, address + area, |ui| {
            let button = popup::value_button(ui, tr!("collect-add-own"), &describe(current));
            popup::show(&button, |ui| {
                let mut options: Vec<_> = areas(shown).map(OwnShare::Area).collect();
                if options.is_empty() {
                    options.push(OwnShare::Usual);
                }
                if route == Some(AnswerRoute::Interview) {
                    options.push(OwnShare::OnlyInterviews);
                }
                for option in options {
                    if picker::list_entry(ui, option == current, &describe(option)).clicked() {
                        chosen = Some(option);
                    }
                }
            });
        });
        table::line_cell(ui, work, |ui| draw_workload(ui, shown, &nodes));
    });
    layout::rule(ui);
    chosen
}
