//! The dialog that adds people from a list. Those who answer in Muster are invited; the others become guests.

mod rows;

use egui::Ui;
use muster_base::ids::{InviteId, NodeId};
use muster_core::{
    people::add_people::{AddPeople, KnownPeople},
    text::{advice::Advice, i18n::tr, labels},
    use_case::Doubt,
};
use muster_intake::ask::people_list;
use muster_model::{
    content::edit::Contact,
    control::{ReviewState, op::Role},
    people::{
        AddGuests, CreateTicket, Invitee,
        sharing::{OwnShare, Shares},
    },
    rights::Permission,
    snapshot::Workspace,
};
use muster_report::profile::ProfileText;
use muster_scoring::answer::AnswerRoute;
use muster_sync::node::state::SyncedWorkspace;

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
    state::undo::UndoStep,
    task::case_advice,
    theme,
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
    list: rows::PeopleList,
    /// The user's own share, once they have chosen one.
    own_share: Option<OwnShare>,
    /// The way in which the people answer; `None` for Muster.
    route: Option<AnswerRoute>,

    role: Role,
    /// The user's email address for the invitations; `None` until its field is drawn.
    own_address: Option<String>,
}

impl AddForm {
    fn own_share(&self, cx: &PageContext<'_, Drafts>) -> OwnShare {
        match cx.shown() {
            Some(it) if self.route == Some(AnswerRoute::Interview) => {
                self.own_share.unwrap_or_else(|| it.workspace.interviewers_share(it.review))
            }
            Some(_) | None => {
                self.own_share.filter(|it| *it != OwnShare::OnlyInterviews).unwrap_or_default()
            }
        }
    }

    /// Returns whether the people get questions. Observers don't.
    fn assigns_questions(&self) -> bool {
        self.route.is_some() || Invitee::NewMember(self.role).takes_dimensions()
    }

    fn share_out(
        &self,
        cx: &PageContext<'_, Drafts>,
        workspace: &Workspace,
        known: &KnownPeople,
    ) -> (Vec<Contact>, Shares) {
        let (people, shares) =
            known.share_among_new(workspace, self.list.people(), self.own_share(cx));
        (people, if self.assigns_questions() { shares } else { Shares::default() })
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
            list: rows::PeopleList::new(dimension),
            own_share: None,
            route: None,
            role: Role::Respondent,
            own_address: None,
        });
    }

    pub(super) fn close(&mut self) {
        self.form = None;
    }
}

pub(crate) fn open(cx: &mut PageContext<'_, Drafts>) {
    cx.drafts.page.add.open(None);
}

/// Draws the dialog while it is open. It keeps its input, hidden, until the invitations are made.
pub(crate) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, Drafts>) {
    if cx.drafts.invite.is_open() {
        if cx.drafts.page.add.form.is_some() {
            dialog::mark_unsaved_text(ui);
        }
        return;
    }
    let Some(synced) = cx.synced_workspace() else { return };
    let Some(mut form) = cx.drafts.page.add.form.take() else { return };
    let result = dialog::show(ui, tr!("collect-add"), 760.0, |ui| {
        let (is_confirmed, additions) = draw_form(ui, cx, synced, &mut form);
        Some(if is_confirmed? { additions } else { None })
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
            cx.run(AddPeople::new(&synced.workspace, guests, renames));
        }
    }
}

/// Draws the dialog's content. Returns the button that was pressed, and the changes if they are valid.
fn draw_form(
    ui: &mut Ui,
    cx: &mut PageContext<'_, Drafts>,
    synced: &SyncedWorkspace,
    form: &mut AddForm,
) -> (Option<bool>, Option<Additions>) {
    let workspace = &synced.workspace;
    let user = Contact {
        name: cx.shared.names.own_name().to_owned(),
        address: form.own_address.clone().unwrap_or_default(),
    };
    let known = KnownPeople::new(synced, cx.drafts.page.requests.book.as_deref(), user);
    dialog::head(ui, tr!("collect-add"), "");
    let missing_name = dialog::scrolled(ui, |ui| {
        let (people, shares) = form.share_out(cx, workspace, &known);
        let shown = cx.shown().filter(|it| {
            form.assigns_questions()
                && it.review.state == ReviewState::Open
                && !it.review.assignments.is_empty()
        });
        form.list.ui(ui, shown, &known, &shares);
        if let Some(shown) = shown.filter(|_| !people.is_empty()) {
            let chosen = rows::draw_own_share(ui, shown, &shares, form.own_share(cx), form.route);
            form.own_share = chosen.or(form.own_share);
        }
        draw_route_choice(ui, cx, workspace, form);
        if form.route.is_none() && workspace.invites.is_empty() {
            text::small(ui, tr!("collect-add-sees-results"));
        }
        let missing_name = names::draw_fields(ui, cx);
        draw_own_address(ui, cx, form);
        missing_name
    });
    let (people, shares) = form.share_out(cx, workspace, &known);
    let count = people.len();
    let additions = check_contacts(&known, &people).and_then(|()| match form.route {
        None => prepare_invitations(cx, workspace, form.role, people, shares),
        Some(route) => {
            let guests = AddGuests {
                people,
                shares,
                route: cx.review().map(|it| (it.id, route)),
                replaces: None,
            };
            let preview = cx.preview(&AddPeople::new(workspace, guests.clone(), Vec::new()))?;
            Ok(Additions::Guests(guests, preview.doubts))
        }
    });
    let are_all_known = count == 0 && !form.list.people().is_empty();
    let problem = are_all_known
        .then_some(tr!("collect-add-none-new"))
        .or(additions.as_ref().err().map(String::as_str))
        .or(missing_name);
    // The line keeps its height, so that the button stays in place while the user types.
    ui.horizontal_wrapped(|ui| {
        text::optional(ui, text::muted, problem.filter(|_| count > 0).unwrap_or_default());
    });
    if let Ok(Additions::Guests(_, doubts)) = &additions {
        cautions::draw_doubts(ui, workspace, &[], doubts);
    }
    let label = tr!("collect-add-now", n = count.max(1));
    let confirm = Button::primary(&label).why_not(cx.read_only().or(problem));
    (dialog::confirm(ui, confirm), additions.ok())
}

fn check_contacts(known: &KnownPeople, people: &[Contact]) -> Result<(), String> {
    if let Some(person) = people.iter().find(|it| !people_list::has_valid_address(it)) {
        return Err(tr!("collect-add-bad-address", address = &person.address));
    }
    known.check_names(people).map_err(|err| case_advice(err).headline)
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
            cx.drafts.invite.undo =
                cx.state.workspace.map(|it| UndoStep::for_people(it, changeset.edits()));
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
            let name = tr!("collect-add-role");
            let is_usual = may_ask && ROLES.first() == Some(&form.role);
            let shown = if is_usual { name } else { labels::role(form.role) };
            let button = popup::value_button(ui, name, shown);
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

fn prepare_invitations(
    cx: &PageContext<'_, Drafts>,
    workspace: &Workspace,
    role: Role,
    people: Vec<Contact>,
    shares: Shares,
) -> Result<Additions, String> {
    let mut wanted = Vec::new();
    for (index, recipient) in people.into_iter().enumerate() {
        let ticket = CreateTicket {
            invitee: Invitee::NewMember(role),
            name: recipient.name.clone(),
            dimensions: shares.newcomers.get(index).cloned().unwrap_or_default(),
        };
        wanted
            .push(WantedInvitation { recipient, terms: ticket_terms(workspace, &ticket, cx.now)? });
    }
    Ok(Additions::Invitations(wanted, shares))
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
