//! Everything that the user can do on Collect, and the code that does it.

use egui::{Context, Ui};
use muster_base::ids::{InviteId, MemberId, NodeId, ReviewId};
use muster_core::{
    navigation::screen::Screen,
    text::{i18n::tr, labels, refusal},
    use_case::node_calls::RecordRequests,
};
use muster_model::{
    control::{Invite, op::RenameTarget},
    people::{AddGuest, RevokeInvitation, sharing::Share},
    review::{Assign, SubmitAnswers},
    rights::Permission,
    snapshot::Workspace,
};
use muster_scoring::answer::AnswerRoute;
use muster_sync::format::request_book::{AskedMember, RequestSettings};

use super::{CollectDialog, PageState, add, questions::LeaveOutForm};
use crate::{
    collect::{
        ask::{self, data::RequestMedium},
        invite,
        member_actions::{MemberDialog, data::MemberAction},
    },
    command::Effect,
    page::PageContext,
    route::Route,
    widgets::{Button, picker},
};

/// An action on Collect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CollectAction {
    AddPeople,
    LeaveOut,
    /// Brings a removed guest back. Their answers count again in reviews that are still collecting.
    AddAgain(MemberId),
    /// Asks before the reveal.
    EndCollecting,
    EditReview,
    /// Goes to a page, which starts at its first open task.
    Go(Screen),
    /// Goes to the questions of this guest, or to the user's own.
    Answer(Option<MemberId>),
    /// Submits the user's own answers.
    Submit(ReviewId),
    /// Writes requests or reminders to these members.
    Ask(RequestMedium, Vec<MemberId>),
    ChooseReply,
    /// Chooses a file with a request to join.
    OpenFile,
    /// Stores the way in which a guest answers, or a person's state.
    Note(AskedMember),
    /// Revokes an invitation, and adds its recipient as a guest who answers in this way.
    ReplaceInvitation(InviteId, AnswerRoute),
    /// Assigns dimensions to a member who has none.
    Assign {
        member: MemberId,
        dimensions: Vec<NodeId>,
    },
    InviteAgain(InviteId),
    /// Gives a member other questions. The user gets those that are left without a person.
    ChangeShare(MemberId, Share),
    /// Replaces an invitation by one for other questions.
    InviteFor(InviteId, Share),
    Revoke(InviteId),
    ClearAnswers(MemberId),
    Rename(MemberId),
    /// Saves a file with the changes that a member lacks.
    SaveFileFor(MemberId),
    /// Unfolds a member's row.
    Unfold(MemberId),
    Fold(MemberId),
    Member(MemberAction),
}

/// An action with the label of its button or menu entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offer {
    pub label: String,
    pub action: CollectAction,
    /// Reason why the user can't do it, if so.
    pub why_not: Option<String>,
}

impl Offer {
    /// Creates an offer.
    pub fn new(label: impl Into<String>, action: CollectAction) -> Self {
        Self { label: label.into(), action, why_not: None }
    }

    /// Offers an action on a member or a device. It is disabled if the user lacks the permission.
    pub fn for_member(workspace: &Workspace, action: MemberAction) -> Self {
        Self::new(action.label(workspace), CollectAction::Member(action))
            .needing(workspace, action.permission())
    }

    /// Offers to withdraw `invite`.
    pub fn for_invitation(workspace: &Workspace, invite: &Invite) -> Self {
        Self::new(tr!("collect-revoke"), CollectAction::Revoke(invite.id))
            .needing(workspace, Permission::RevokeInvitation(invite.id))
    }

    fn needing(self, workspace: &Workspace, permission: Permission) -> Self {
        Self { why_not: workspace.may(permission).err().map(|it| refusal::headline(&it)), ..self }
    }

    /// Draws `button`, which chooses the action. In a read-only workspace it can only lead to
    /// another page.
    pub(super) fn draw(
        &self,
        ui: &mut Ui,
        button: Button<'_>,
        read_only: Option<&str>,
        chosen: &mut Option<CollectAction>,
    ) {
        let only_navigates = matches!(self.action, CollectAction::Go(_) | CollectAction::Answer(_));
        let why_not = if only_navigates { None } else { read_only.or(self.why_not.as_deref()) };
        if button.why_not(why_not).ui(ui).clicked() {
            *chosen = Some(self.action.clone());
        }
    }

    /// Draws an entry of a menu. It is marked if its label is `current`.
    pub(super) fn draw_entry(
        &self,
        ui: &mut Ui,
        current: &str,
        chosen: &mut Option<CollectAction>,
    ) {
        if let Some(reason) = &self.why_not {
            let entry =
                ui.add_enabled_ui(false, |ui| picker::list_entry(ui, false, &self.label)).inner;
            ui.ctx().accesskit_node_builder(entry.id, |it| it.set_description(reason.as_str()));
            entry.on_disabled_hover_text(reason);
        } else if picker::list_entry(ui, self.label == current, &self.label).clicked()
            && self.label != current
        {
            *chosen = Some(self.action.clone());
        }
    }
}

/// Carries out `action`, or opens its dialog.
pub(crate) fn perform(ctx: &Context, cx: &mut PageContext<'_, PageState>, action: CollectAction) {
    let Some(workspace) = cx.workspace() else { return };
    match action {
        CollectAction::AddPeople => cx.page_state.page.add.open(),
        CollectAction::LeaveOut => cx.page_state.page.leave_out = Some(LeaveOutForm::default()),
        CollectAction::AddAgain(guest) => {
            let name = labels::member_name(workspace, guest);
            cx.apply(&AddGuest { name, dimensions: Vec::new() });
        }
        CollectAction::EndCollecting => cx.page_state.page.dialog = CollectDialog::End,
        CollectAction::EditReview => cx.route(Route::EditReview),
        CollectAction::Go(screen) => {
            cx.effects.extend([Effect::ShowQuestion(None), Effect::Go(screen)]);
        }
        CollectAction::Answer(guest) => {
            cx.route(Route::AnswersOf(guest));
            cx.effects.extend([Effect::ShowQuestion(None), Effect::Go(Screen::Answer)]);
        }
        CollectAction::Submit(review) => cx.apply(&SubmitAnswers { review, guest: None }),
        CollectAction::Ask(medium, members) => ask::begin(ctx, cx, medium, members),
        CollectAction::ChooseReply => ask::choose_reply(ctx, cx),
        CollectAction::OpenFile => cx.route(Route::OpenFile),
        CollectAction::Note(change) => record_contact(cx, change),
        CollectAction::ReplaceInvitation(id, route) => add::replace_invitation(cx, id, route),
        CollectAction::Assign { member, dimensions } => {
            if let Some(review) = cx.review() {
                cx.apply(&Assign::exactly(review, member, dimensions));
            }
        }
        CollectAction::InviteAgain(id) => invite::invite_again(cx, &[id]),
        CollectAction::ChangeShare(member, share) => {
            if let Some(review) = cx.review() {
                cx.apply(&workspace.change_share(review, member, &share));
            }
        }
        CollectAction::InviteFor(id, share) => invite::change_share(cx, id, share),
        CollectAction::Revoke(id) => cx.apply(&RevokeInvitation(id)),
        CollectAction::ClearAnswers(member) => cx.route(Route::ClearAnswers(member)),
        CollectAction::Rename(member) => {
            let name = labels::member_name(workspace, member);
            cx.route(Route::Rename(workspace.id, RenameTarget::Member(member), name));
        }
        CollectAction::SaveFileFor(member) => cx.route(Route::SaveBundleFor(Some(member))),
        CollectAction::Unfold(member) => cx.page_state.person.unfold(member),
        CollectAction::Fold(member) => {
            cx.page_state.person.unfolded.remove(&member);
        }
        CollectAction::Member(MemberAction::InviteBack(guest)) if workspace.is_guest(guest) => {
            invite::invite_guest(cx, guest);
        }
        CollectAction::Member(action) => {
            cx.page_state.member_dialog = Some(MemberDialog::new(action));
        }
    }
    ctx.request_repaint();
}

pub(crate) fn end_collecting(cx: &mut PageContext<'_, PageState>) {
    cx.page_state.page.dialog = CollectDialog::End;
    cx.push_effect(Effect::Go(Screen::Collect));
}

/// Asks `member` for their open questions, in the way in which they answer.
pub(crate) fn ask_member(ctx: &Context, cx: &mut PageContext<'_, PageState>, member: MemberId) {
    let route = cx.synced_workspace().and_then(|it| it.sync.contact_log.route(member));
    let action = if route == Some(AnswerRoute::Interview) {
        CollectAction::Answer(Some(member))
    } else {
        CollectAction::Ask(RequestMedium::Mails, vec![member])
    };
    perform(ctx, cx, action);
}

/// Stores the address of a member, or the way in which they answer, for later requests.
pub(super) fn record_contact(cx: &mut PageContext<'_, PageState>, asked: AskedMember) {
    if let Some(review) = cx.review() {
        record_contacts(cx, review.id, vec![asked]);
    }
}

/// Stores changes to the requests of `review`.
pub(crate) fn record_contacts(
    cx: &mut PageContext<'_, PageState>,
    review: ReviewId,
    asked: Vec<AskedMember>,
) {
    if let Some(workspace) = cx.state.workspace
        && !asked.is_empty()
    {
        let task = cx.start(RecordRequests {
            workspace,
            review,
            asked,
            settings: RequestSettings::default(),
        });
        cx.page_state.page.requests.saving.push(task);
    }
}
