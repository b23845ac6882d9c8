//! Carries out a [`NextStep`] in the review shown, whichever page its button was on.

use muster_core::{navigation::screen::Screen, next_step::NextStep};
use muster_intake::ask::answers::EmailedWork;
use muster_intake::response::waiting;

use super::page_states::ShellContext;
use crate::{
    answer,
    collect::{
        action::{self, CollectAction},
        ask::data::RequestMedium,
        invite,
        member_actions::data::MemberAction,
    },
    command::Effect,
    plan, result,
    route::Route,
};

pub(super) fn take(ctx: &egui::Context, cx: &mut ShellContext<'_>, step: NextStep) {
    let go = |cx: &mut ShellContext<'_>, screen| {
        cx.effects.extend([Effect::ShowQuestion(None), Effect::Go(screen)]);
    };
    let on_collect = |cx: &mut ShellContext<'_>, action| {
        cx.push_effect(Effect::Go(Screen::Collect));
        action::perform(ctx, &mut cx.for_collect(), action);
    };
    match step {
        NextStep::WaitForAnswers { .. } | NextStep::Decide { .. } => go(cx, Screen::Collect),
        NextStep::WaitForOthers(_) => {}
        NextStep::AcceptLate { subject, .. } => cx.apply(&*subject.accept()),
        NextStep::CheckReplies(_) => {
            if let Some(shown) = cx.shown() {
                let replies = waiting::about_questions(shown.workspace, shown.review);
                cx.route(Route::PreviewReplies(replies, Vec::new()));
            }
        }
        NextStep::Merge(merge) => {
            cx.apply(&merge);
            cx.push_effect(Effect::ShowReview(merge.kept));
        }
        NextStep::ResolveConflicts => go(cx, Screen::Conflicts),
        NextStep::ConfirmDone { finding, .. } => plan::confirm_done(&mut cx.for_plan(), &finding),
        NextStep::OpenFirstReview => go(cx, Screen::NewReview),
        NextStep::StartNextReview => cx.route(Route::NextReview),
        NextStep::AddPeople => on_collect(cx, CollectAction::AddPeople),
        NextStep::Ask(members) | NextStep::Remind(members) => {
            on_collect(cx, CollectAction::Ask(RequestMedium::Mails, members));
        }
        NextStep::Invite(invitations) | NextStep::RemindInvited(invitations) => {
            invite::invite_again(&mut cx.for_collect(), &invitations);
        }
        NextStep::InviteBack(member) => {
            on_collect(cx, CollectAction::Member(MemberAction::InviteBack(member)));
        }
        NextStep::Answer => {
            action::perform(ctx, &mut cx.for_collect(), CollectAction::Answer(None));
        }
        NextStep::Interview(guest) => {
            action::perform(ctx, &mut cx.for_collect(), CollectAction::Answer(Some(guest)));
        }
        NextStep::Send => {
            // Collect shows that a facilitator's answers are complete. Others see on Answer how
            // theirs travel.
            if let (Screen::Collect, Some(review)) = (cx.state.screen, cx.review()) {
                return on_collect(cx, CollectAction::Submit(review.id));
            }
            cx.page_state.answer.show_answers_of(None);
            answer::send(&mut cx.for_answer());
        }
        NextStep::EmailAnswers => cx.route(Route::Email(EmailedWork::Answers)),
        NextStep::EndCollecting { .. } => cx.route(Route::EndCollecting),
        NextStep::Rate { question, page, .. } => {
            cx.page_state.answer.show_answers_of(None);
            cx.effects.extend([Effect::ShowQuestion(Some(question)), Effect::Go(page)]);
        }
        NextStep::Discuss(_) => go(cx, Screen::Discuss),
        NextStep::Finish => begin_finishing(cx),
        NextStep::Sign => result::sign_off::begin_signing(&mut cx.for_result()),
        NextStep::GiveOwners | NextStep::OwnActions(_) => go(cx, Screen::Plan),
        NextStep::Tell => cx.route(Route::Thank),
        NextStep::AskStatus(action) => cx.route(Route::AskStatus(Some(action))),
        NextStep::Share => cx.route(Route::Share),
        NextStep::ViewResult => go(cx, Screen::Result),
    }
}

/// Opens Finish from any page. The dialog belongs to Result.
fn begin_finishing(cx: &mut ShellContext<'_>) {
    cx.push_effect(Effect::Go(Screen::Result));
    result::begin_finishing(&mut cx.for_result());
}
