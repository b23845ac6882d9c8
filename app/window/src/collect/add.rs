//! The dialog that adds people from a list. Those who answer in Muster are invited; the others become guests.

use egui::Ui;
use muster_base::ids::{InviteId, NodeId};
use muster_core::{
    people::{
        add_people::{AddPeople, check_names, invited_guest},
        assignment,
    },
    text::{advice::Advice, i18n::tr, labels},
    use_case::Doubt,
};
use muster_intake::ask::people_list::{self, ListedPerson};
use muster_model::{
    content::edit::Contact,
    control::op::Role,
    people::{
        AddGuests, CreateTicket, Invitee,
        sharing::{Answering, Newcomer, Shares},
    },
    rights::Permission,
    snapshot::Workspace,
};
use muster_report::profile::ProfileText;
use muster_scoring::answer::AnswerRoute;

use super::{
    Drafts,
    data::{GUEST_ROUTES, route_label},
    invite::{
        self,
        data::{WantedInvitation, ticket_terms},
    },
};
use crate::{
    page::{PageContext, cautions, names},
    task::case_advice,
    theme::{self, icon},
    widgets::{
        Button,
        dialog::{self, DialogResult},
        field, picker, popup, text,
    },
};

/// Roles that can be given, the usual one first.
const ROLES: [Role; 4] = [Role::Respondent, Role::Facilitator, Role::Owner, Role::Observer];

/// The dialog, while it is open.
#[derive(Debug, Default)]
pub(super) struct AddDraft {
    form: Option<AddForm>,
}

/// Input of the dialog.
#[derive(Debug)]
struct AddForm {
    list: String,
    /// The way in which the people answer; `None` for Muster.
    route: Option<AnswerRoute>,
    /// The dimension for which people are sought; `None` shares out the questions.
    dimension: Option<NodeId>,
    role: Role,
    /// The user's email address for the invitations; `None` until its field is drawn.
    own_address: Option<String>,
}

impl AddForm {
    fn newcomer(&self, person: &ListedPerson) -> Newcomer {
        Newcomer { job: person.job, chosen: self.dimension.clone().map(|it| vec![it]) }
    }
}

/// The changes that the input describes.
enum Additions {
    Invitations(Vec<WantedInvitation>, Shares),
    Guests(AddGuests, Vec<Doubt>),
}

impl AddDraft {
    pub(super) fn open(&mut self, dimension: Option<NodeId>) {
        self.form = Some(AddForm {
            list: String::new(),
            route: None,
            dimension,
            role: Role::Respondent,
            own_address: None,
        });
    }

    pub(super) fn close(&mut self) {
        self.form = None;
    }
}

/// Draws the dialog while it is open. It keeps its input, hidden, until the invitations are made.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    if cx.drafts.invite.is_open() {
        if cx.drafts.page.add.form.is_some() {
            dialog::mark_unsaved_text(ui);
        }
        return;
    }
    let Some(workspace) = cx.workspace() else { return };
    let Some(mut form) = cx.drafts.page.add.form.take() else { return };
    let result = dialog::show(ui, tr!("collect-add"), 520.0, |ui| {
        dialog::head(ui, tr!("collect-add"), "");
        let missing_name = dialog::scrolled(ui, |ui| {
            draw_list(ui, &mut form.list);
            draw_route_choice(ui, cx, workspace, &mut form);
            if form.route.is_none() && workspace.invites.is_empty() {
                text::small(ui, tr!("collect-add-sees-results"));
            }
            let missing_name = names::draw_fields(ui, cx);
            draw_own_address(ui, cx, &mut form);
            missing_name
        });
        let people = people_list::parse(&form.list);
        let additions = match form.route {
            None => prepare_invitations(cx, workspace, &form, &people),
            Some(route) => prepare_guests(cx, workspace, &form, &people, route),
        };
        let problem = additions.as_ref().err().map(String::as_str);
        // The line keeps its height, so that the button stays in place while the user types.
        ui.horizontal(|ui| {
            ui.set_min_height(theme::FIELD + theme::M);
            match (&additions, problem.or(missing_name)) {
                (Ok(additions), None) => draw_shares(ui, cx, additions),
                (_, Some(reason)) if !people.is_empty() => drop(text::muted(ui, reason)),
                _ => {}
            }
        });
        if let Ok(additions) = &additions {
            draw_known_people(ui, workspace, additions);
        }
        let label = tr!("collect-add-now", n = people.len().max(1));
        let confirm = Button::primary(&label).why_not(cx.read_only().or(problem).or(missing_name));
        Some(if dialog::confirm(ui, confirm)? { additions.ok() } else { None })
    });
    match result {
        DialogResult::Open => cx.drafts.page.add.form = Some(form),
        DialogResult::Dismissed | DialogResult::With(None) => {}
        DialogResult::With(Some(Additions::Invitations(wanted, shares))) => {
            save_own_address(cx, &form);
            cx.drafts.page.add.form = Some(form);
            begin_inviting(cx, wanted, &shares);
        }
        DialogResult::With(Some(Additions::Guests(guests, _))) => {
            let renames = names::confirm(cx);
            cx.run(AddPeople::new(workspace, guests, renames));
        }
    }
}

fn begin_inviting(
    cx: &mut PageContext<'_, Drafts>,
    wanted: Vec<WantedInvitation>,
    shares: &Shares,
) {
    let renames = names::confirm(cx);
    match cx.prepare(&renames).and_then(|it| Ok(it.then(cx.prepare(&shares.own)?))) {
        Ok(changeset) => {
            invite::begin(cx, wanted);
            cx.drafts.invite.with = changeset;
        }
        Err(reason) => cx.show_failure(Advice::new(reason, "")),
    }
}

fn draw_own_address(ui: &mut Ui, cx: &PageContext<'_, Drafts>, form: &mut AddForm) {
    if form.route.is_none() {
        let typed =
            form.own_address.get_or_insert_with(|| cx.state.read_profile(ProfileText::Email));
        field::field(ui, tr!("delivery-own-address"), tr!("delivery-own-address-hint"), typed);
    }
}

fn save_own_address(cx: &mut PageContext<'_, Drafts>, form: &AddForm) {
    if let Some((typed, data_dir)) = form.own_address.as_ref().zip(cx.state.data_dir.as_ref())
        && let Err(failure) = ProfileText::Email.write(data_dir, typed)
    {
        cx.show_failure(failure);
    }
}

/// Draws the field for the names. A long list scrolls, so that the choices below it stay in view.
fn draw_list(ui: &mut Ui, list: &mut String) {
    let (label, hint) = (tr!("collect-add-list"), tr!("collect-add-list-hint"));
    field::labelled(ui, label, |ui| {
        let area = egui::ScrollArea::vertical().max_height(130.0).min_scrolled_height(130.0);
        area.auto_shrink(false).show(ui, |ui| field::bare_area(ui, label, hint, 6, list)).inner
    });
    ui.add_space(theme::XS);
}

fn draw_route_choice(
    ui: &mut Ui,
    cx: &PageContext<'_, Drafts>,
    workspace: &Workspace,
    form: &mut AddForm,
) {
    // Without a running review there is nothing to ask, so people can only be invited.
    let may_ask = cx.review().is_some_and(|it| workspace.may(Permission::Ask(it.id)).is_ok());
    text::caption(ui, if may_ask { tr!("collect-add-way") } else { tr!("collect-add-role") });
    ui.horizontal_wrapped(|ui| {
        if may_ask {
            let routes = [None].into_iter().chain(GUEST_ROUTES.map(Some));
            picker::one_of(
                ui,
                tr!("collect-add-way"),
                &mut form.route,
                routes.map(|it| (it, route_label(it))),
            );
        } else {
            form.route = None;
        }
        if form.route.is_none() {
            let button = popup::value_button(ui, tr!("collect-add-role"), labels::role(form.role));
            popup::show(&button, |ui| {
                for role in
                    ROLES.into_iter().filter(|it| workspace.may(Permission::Invite(*it)).is_ok())
                {
                    picker::value_entry(ui, &mut form.role, role, labels::role(role))
                        .on_hover_text(labels::role_means(role));
                }
            });
        }
    });
    ui.add_space(theme::XS);
}

fn draw_shares(ui: &mut Ui, cx: &PageContext<'_, Drafts>, additions: &Additions) {
    let (Additions::Invitations(_, shares) | Additions::Guests(AddGuests { shares, .. }, _)) =
        additions;
    let (Some(review), Some(framework)) = (cx.review(), cx.framework()) else { return };
    if let Some(summary) = assignment::describe_shares(framework, review, shares) {
        text::icon_in(ui, icon::CHECK, 16.0, theme::colors(ui).good.ink);
        text::body(ui, &summary);
    }
}

/// Names the people in the list who are guests already, or were before.
fn draw_known_people(ui: &mut Ui, workspace: &Workspace, additions: &Additions) {
    match additions {
        Additions::Invitations(wanted, _) => {
            for it in wanted.iter().filter(|it| it.terms.member.is_some()) {
                text::small(ui, &tr!("invite-known-guest", name = &it.recipient.name));
            }
        }
        Additions::Guests(_, doubts) => cautions::draw_doubts(ui, workspace, &[], doubts),
    }
}

fn prepare_invitations(
    cx: &PageContext<'_, Drafts>,
    workspace: &Workspace,
    form: &AddForm,
    people: &[ListedPerson],
) -> Result<Additions, String> {
    let (mut tickets, mut newcomers, mut strangers) = (Vec::new(), Vec::new(), Vec::new());
    for person in people {
        let mut ticket = CreateTicket {
            invitee: Invitee::NewMember(form.role),
            name: person.contact.name.clone(),
            dimensions: Vec::new(),
        };
        match invited_guest(workspace, &ticket) {
            Some(guest) => ticket.invitee = Invitee::DeviceOf(guest),
            None => strangers.push(person.contact.clone()),
        }
        newcomers.extend(ticket.invitee.takes_dimensions().then(|| form.newcomer(person)));
        tickets.push(ticket);
    }
    if people.is_empty() || !strangers.is_empty() {
        check_names(workspace, &strangers).map_err(|err| case_advice(err).headline)?;
    }
    let shares = workspace.share_out(&newcomers, Answering::Invited);
    for (ticket, nodes) in
        tickets.iter_mut().filter(|it| it.invitee.takes_dimensions()).zip(&shares.newcomers)
    {
        ticket.dimensions.clone_from(nodes);
    }
    let mut wanted = Vec::new();
    for (person, ticket) in people.iter().zip(&tickets) {
        let terms = ticket_terms(workspace, ticket, cx.now)?;
        wanted.push(WantedInvitation { recipient: person.contact.clone(), terms });
    }
    Ok(Additions::Invitations(wanted, shares))
}

fn prepare_guests(
    cx: &PageContext<'_, Drafts>,
    workspace: &Workspace,
    form: &AddForm,
    people: &[ListedPerson],
    route: AnswerRoute,
) -> Result<Additions, String> {
    let people = people.iter().map(|it| (it.contact.clone(), form.newcomer(it)));
    let guests = AddGuests::new(workspace, people, cx.review().map(|it| (it.id, route)));
    let preview = cx.preview(&AddPeople::new(workspace, guests.clone(), Vec::new()))?;
    Ok(Additions::Guests(guests, preview.doubts))
}

/// Adds the recipient of an invitation as a guest who answers by `route`, and revokes the invitation.
pub(super) fn replace_invitation(
    cx: &mut PageContext<'_, Drafts>,
    id: InviteId,
    route: AnswerRoute,
) {
    let Some(workspace) = cx.workspace() else { return };
    let Some(invite) = workspace.invites.get(&id) else { return };
    let guests = AddGuests {
        people: vec![Contact {
            name: invite.name.clone(),
            address: invite::address_of(cx, &invite.name),
        }],
        shares: Shares { newcomers: vec![invite.dimensions.clone()], ..Shares::default() },
        route: cx.review().map(|it| (it.id, route)),
        replaces: Some(id),
    };
    cx.run(AddPeople::new(workspace, guests, Vec::new()));
}
