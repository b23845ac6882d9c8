//! Notes about the submitted answers of a review, and about own changes that no longer count.
//!
//! After the reveal, every device checks whether all submitted answers were revealed unchanged. A
//! failed check is an *alarm* on the lane. The user's changes are *lost* if they expired, such as
//! after a change of role.

use egui::Ui;
use itertools::Itertools as _;
use muster_base::ids::{NodeId, ReviewId};
use muster_core::{
    collect::late,
    result::remarks,
    text::{explain::describe_alarm, i18n::tr, labels},
};
use muster_model::{
    rights::Permission,
    snapshot::{LaneView, Phase, Review, Workspace, amendments::LateRemedy},
};

use super::PageContext;
use crate::{
    command::Effect,
    theme::{self, icon},
    widgets::{Button, feedback, layout, text},
};

/// Largest number of questions named in one sentence.
const MAX_NAMED: usize = 5;

/// Result of checking the submitted answers of a review.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AnswerCheck {
    /// Signs of tampering by the member who revealed the answers: headline and remedy.
    pub alarms: Vec<(String, String)>,
    /// Harmless problems, a sentence each.
    pub notes: Vec<String>,
    /// Result of the check of the user's own answers, if there is no problem.
    pub own_note: Option<String>,
}

/// Changes of the user that no longer count.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LostChanges {
    pub headline: String,
    /// Reason, and the questions concerned.
    pub sentence: String,
    /// Question to answer again, if the user may.
    pub answer_again: Option<(ReviewId, NodeId)>,
}

impl AnswerCheck {
    /// Collects the notes about every lane of `review`.
    pub fn new(workspace: &Workspace, review: &Review) -> Self {
        let mut check = Self::default();
        let lanes = review.lanes.values();
        for lane in lanes.sorted_by_key(|it| (Some(it.member) != workspace.me, it.member)) {
            let is_own = Some(lane.member) == workspace.me;
            let name = labels::member_label(workspace, lane.member).name;
            match lane.alarm {
                Some(alarm) if alarm.is_tampering() => {
                    let headline = if is_own {
                        tr!("overview-alarm-mine", alarm = describe_alarm(alarm))
                    } else {
                        tr!("overview-alarm-other", name = &name, alarm = describe_alarm(alarm))
                    };
                    let remedy = tr!("overview-alarm-remedy");
                    check.alarms.push((headline, remedy.to_owned()));
                }
                Some(alarm) if is_own => {
                    check.notes.push(tr!("overview-note-mine", note = describe_alarm(alarm)));
                }
                Some(alarm) => check.notes.push(format!("{name}: {}", describe_alarm(alarm))),
                None if is_own => check.own_note = own_note(review, lane),
                None => {}
            }
            check.notes.extend(match workspace.late_remedy(review, lane.member) {
                None => late_note(lane, (!is_own).then_some(&name)),
                // The list of what waits for a decision has them.
                Some(LateRemedy::Accept) => None,
                Some(
                    LateRemedy::Submit | LateRemedy::AwaitSubmission | LateRemedy::AwaitAcceptance,
                ) => late::describe_remedy(workspace, review, lane.member),
            });
        }
        check.notes.extend(remarks::review_remarks(workspace, review));
        let late = late::late_decisions(workspace, review).into_iter();
        check.notes.extend(late.map(|it| tr!("overview-late-decision", what = it)));
        check
    }
}

/// Says what became of answers that the user didn't send, after answering has ended.
fn own_note(review: &Review, lane: &LaneView) -> Option<String> {
    if review.phase() == Phase::Collecting {
        return None;
    }
    match &lane.submitted {
        None if !lane.counted.is_empty() => Some(tr!("overview-mine-taken").to_owned()),
        None if !lane.answers.is_empty() => Some(tr!("overview-mine-no-part").to_owned()),
        Some(_) | None => None,
    }
}

/// Returns a note about answers that were changed too late to count. `other` is the author if it
/// isn't the user.
fn late_note(lane: &LaneView, other: Option<&String>) -> Option<String> {
    match (lane.late.len(), other) {
        (0, _) => None,
        (n, None) => Some(tr!("overview-late-mine", n = n)),
        (n, Some(name)) => Some(tr!("overview-late", n = n, name = name)),
    }
}

/// Returns the user's changes that no longer count, each with a question to answer again if that is
/// still possible.
pub fn lost_changes(workspace: &Workspace) -> Vec<LostChanges> {
    let describe = |expired: &muster_model::snapshot::ExpiredChanges| {
        let review = expired.review.and_then(|id| workspace.reviews.get(&id));
        let framework = review.and_then(|it| workspace.framework_of(it));
        let name = |id: &NodeId| {
            let node = framework.and_then(|it| it.node(id));
            node.map_or_else(
                || id.to_string(),
                |it| {
                    if it.reference.is_empty() { it.id.to_string() } else { it.reference.clone() }
                },
            )
        };
        let names = expired.questions.iter().take(MAX_NAMED).map(name).join(", ");
        let others = expired.questions.len().saturating_sub(MAX_NAMED);
        let reason = tr!("overview-lost-means");
        let sentence = match (names.as_str(), others) {
            ("", _) => reason.to_owned(),
            (names, 0) => format!("{reason} {}", tr!("overview-lost-about", names = names)),
            (names, others) => {
                format!("{reason} {}", tr!("overview-lost-about-more", names = names, n = others))
            }
        };
        let answerable = review.filter(|it| workspace.may(Permission::Answer(it.id, None)).is_ok());
        LostChanges {
            headline: tr!("overview-lost", n = expired.changes, title = &expired.title),
            sentence,
            answer_again: answerable
                .and_then(|it| Some((it.id, expired.questions.first()?.clone()))),
        }
    };
    workspace.expired.iter().map(describe).collect()
}

/// Draws the signs of tampering.
pub fn draw_alarms(ui: &mut Ui, check: &AnswerCheck) {
    for (headline, remedy) in &check.alarms {
        feedback::error_card(ui, headline, remedy, None);
        ui.add_space(theme::S);
    }
}

/// Draws the result of the check of the user's own answers, and the harmless problems.
pub fn draw_notes(ui: &mut Ui, check: &AnswerCheck) {
    let own = check.own_note.iter().map(|it| (icon::FILE_CHECK, it));
    for (icon, note) in own.chain(check.notes.iter().map(|it| (icon::INFO, it))) {
        ui.horizontal(|ui| {
            text::icon(ui, icon);
            text::muted(ui, note);
        });
    }
}

/// Draws the user's changes that no longer count, with a way to answer again.
pub fn draw_lost_changes<D>(
    ui: &mut Ui,
    cx: &mut PageContext<'_, D>,
    lost_changes: &[LostChanges],
) {
    for lost in lost_changes {
        layout::callout(ui, theme::colors(ui).warn, icon::TRIANGLE_ALERT, |ui| {
            text::strong(ui, &lost.headline);
            text::body(ui, &lost.sentence);
            if let Some((review, question)) = &lost.answer_again {
                let name = tr!("overview-answer-again-what", what = &lost.headline);
                if Button::secondary(tr!("overview-answer-again")).name(&name).ui(ui).clicked() {
                    cx.push_effect(Effect::ShowReview(*review));
                    cx.go_to_answer(question);
                }
            }
        });
        ui.add_space(theme::S);
    }
}

/// Draws the lost changes and the whole check of the review shown, for a member who doesn't see
/// Collect.
pub fn draw_own<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    let check = AnswerCheck::new(workspace, review);
    draw_lost_changes(ui, cx, &lost_changes(workspace));
    draw_alarms(ui, &check);
    draw_notes(ui, &check);
}

/// Draws the lost changes and the signs of tampering, which a reader of the result must not miss.
pub fn draw_warnings<D>(ui: &mut Ui, cx: &mut PageContext<'_, D>) {
    let (Some(workspace), Some(review)) = (cx.workspace(), cx.review()) else { return };
    draw_lost_changes(ui, cx, &lost_changes(workspace));
    if review.lanes.values().any(|it| it.alarm.is_some()) {
        draw_alarms(ui, &AnswerCheck::new(workspace, review));
    }
}
