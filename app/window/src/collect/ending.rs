//! Confirmations on Collect: the end of collecting, which reveals the answers, and accepting late
//! answers.

use egui::Ui;
use muster_core::{
    caution::describe_caution,
    collect::participation::waiting_lines,
    discuss::discussion,
    navigation::screen::Screen,
    next_step,
    setup::updates::describe_older_devices,
    text::{advice::Advice, i18n::tr, labels},
    use_case::{Prepared, Saved},
};
use muster_model::{
    control::op::Secrecy,
    intent::Caution,
    review::Reveal,
    rights::Permission,
    snapshot::{Phase, Review},
};

use super::{
    PageState,
    data::{self, CollectPage, Stage},
};
use crate::{
    command::Effect,
    page::PageContext,
    task::Task,
    widgets::{
        Button,
        dialog::{self, DialogResult},
        feedback, text,
    },
};

/// An open confirmation on Collect.
#[derive(Debug, Default)]
pub enum CollectDialog {
    #[default]
    Closed,
    /// Asks before the end of collecting.
    End,
    /// The reveal is being written. The next page is shown afterwards.
    Ending(Task<Saved>),
}

/// Draws the confirmation that is open, if one is.
pub(super) fn ui(ui: &mut Ui, cx: &mut PageContext<'_, PageState>, page: &CollectPage) {
    let Some(review) = cx.review() else { return };
    cx.page_state.page.dialog = match std::mem::take(&mut cx.page_state.page.dialog) {
        CollectDialog::Closed => CollectDialog::Closed,
        CollectDialog::End => draw_end_dialog(ui, cx, page, review),
        CollectDialog::Ending(task) => leave_when_written(cx, task),
    };
}

fn draw_end_dialog(
    ui: &mut Ui,
    cx: &mut PageContext<'_, PageState>,
    page: &CollectPage,
    review: &Review,
) -> CollectDialog {
    // The dialog closes if another facilitator was quicker, or another review is shown.
    let Some(workspace) = cx.workspace().filter(|it| it.may(Permission::Reveal(review.id)).is_ok())
    else {
        return CollectDialog::Closed;
    };
    let prepared = cx.prepare(&Reveal { review: review.id });
    let title = format!("{}?", data::ending_label(review));
    let (meaning, confirm) = match (review.phase(), review.secrecy) {
        (Phase::Finished, _) => (tr!("overview-reveal-means"), tr!("collect-show-now")),
        (_, Secrecy::Open) => (tr!("overview-end-means"), tr!("overview-end-now")),
        (_, Secrecy::Blind) => (tr!("collect-end-means"), tr!("overview-end-now")),
    };
    let result = dialog::show(ui, &title, 500.0, |ui| {
        dialog::head(ui, &title, meaning);
        let mut warnings = Vec::new();
        if review.phase() == Phase::Collecting {
            let cautions = prepared.as_ref().map_or_default(Prepared::cautions);
            warnings.extend(draw_participation(ui, cx, page, review, cautions));
        }
        match &prepared {
            Ok(prepared) => {
                warnings
                    .extend(prepared.cautions().iter().map(|it| describe_caution(workspace, it)));
            }
            Err(reason) => drop(text::small(ui, reason)),
        }
        warnings.extend(cx.synced_workspace().and_then(|it| describe_older_devices(it)));
        dialog::scrolled(ui, |ui| feedback::warnings(ui, warnings));
        let button = Button::primary(confirm)
            .ignores_enter()
            .why_not(prepared.as_ref().err().map(String::as_str));
        dialog::confirm(ui, button)
    });
    match (result, prepared) {
        (DialogResult::Open, _) => CollectDialog::End,
        (DialogResult::With(true), Ok(prepared)) => CollectDialog::Ending(cx.start(prepared)),
        (DialogResult::With(_) | DialogResult::Dismissed, _) => CollectDialog::Closed,
    }
}

/// Says so if questions are unassigned, or else if everyone is done. Returns warnings about those whom the cautions of the reveal don't
/// know of.
fn draw_participation(
    ui: &mut Ui,
    cx: &PageContext<'_, PageState>,
    page: &CollectPage,
    review: &Review,
    cautions: &[Caution],
) -> Vec<Advice> {
    let done = page.rows.iter().filter(|it| it.stage == Stage::Done).count();
    let missing: Vec<_> = page.rows.iter().filter(|it| it.stage.is_missing()).collect();
    if !page.unassigned.is_empty() {
        text::body(ui, &page.unassigned);
    } else if missing.is_empty() {
        text::body(ui, &tr!("collect-are-done", n = done, total = done));
    }
    let quorum = cx.framework().and_then(|it| usize::try_from(it.pack().respondents.quorum).ok());
    if let Some(n) = quorum.filter(|it| *it > done.max(1)) {
        text::body(ui, &tr!("overview-not-enough", n = n));
    }
    let mut awaited = cx.workspace().map_or_default(|it| it.awaited_members(review));
    for caution in cautions {
        if let Caution::UnsentAnswers(members) | Caution::PartlyAnswered(members) = caution {
            awaited.extend(members);
        }
    }
    let invited = cx.workspace().map_or_default(|it| it.invited_people(review));
    let others = missing.iter().filter(|row| {
        row.member.map_or_else(|| !invited.contains(&row.name), |it| !awaited.contains(&it))
    });
    let mut unclear = Vec::new();
    let mut silent = Vec::new();
    for row in others {
        let has_line = cx.workspace().is_some_and(|workspace| {
            waiting_lines(workspace, review).any(|it| Some(it.member) == row.member)
        });
        let names = if has_line { &mut unclear } else { &mut silent };
        names.push(row.name.as_str());
    }
    let warnings = [
        (!silent.is_empty()).then(|| tr!("collect-missing", names = labels::join_names(&silent))),
        (!unclear.is_empty()).then(|| tr!("collect-unclear", names = labels::join_names(&unclear))),
    ];
    warnings.into_iter().flatten().map(|it| Advice::new(it, "")).collect()
}

fn leave_when_written(cx: &mut PageContext<'_, PageState>, mut task: Task<Saved>) -> CollectDialog {
    match task.take() {
        None => return CollectDialog::Ending(task),
        Some(Err(failure)) => cx.show_failure(failure),
        Some(Ok(_)) => {
            if let Some((situation, review)) =
                cx.state.situation(cx.node_state, cx.now).zip(cx.review())
            {
                let workspace = &situation.synced.workspace;
                // People's concerns are read before the result, even if nothing is left to decide.
                let screen = if discussion::count_undecided(workspace, review) > 0
                    || !discussion::concerns(workspace, review).is_empty()
                {
                    Screen::Discuss
                } else {
                    next_step::first_page(situation, Some(review))
                };
                cx.effects.extend([Effect::ShowQuestion(None), Effect::Go(screen)]);
            }
        }
    }
    CollectDialog::Closed
}
