//! Lines about the way of the user's submitted answers to a facilitator, and of the result back.

use std::path::Path;

use muster_base::ids::MemberId;
use muster_core::{
    collect::{
        delivery::{self, AnswerStatus, DeliveryNote, EmailOffer},
        waiting_work::WorkStatus,
    },
    import::file_kind::FileKind,
    setup::{silence::Silence, updates},
    text::labels,
};
use muster_model::snapshot::{Review, Workspace};
use muster_sync::{
    format::address::NetworkMode,
    node::{
        clock,
        state::{NodeState, SyncedWorkspace, delivery::DeliveryStage},
    },
};
use muster_system::background::BackgroundState;

use crate::output::quote_for_shell;

/// Returns `note`, followed by the command that writes the file which it offers, named `stem`.
pub(crate) fn with_command(workspace: &Workspace, note: &DeliveryNote, stem: &str) -> String {
    match file_command(workspace, note, stem) {
        Some(command) => format!("{}\n{command}", note.to_line()),
        None => note.to_line(),
    }
}

/// Names the command that writes the file which `note` offers, named `stem`.
pub(crate) fn file_command(
    workspace: &Workspace,
    note: &DeliveryNote,
    stem: &str,
) -> Option<String> {
    Some(export_command(workspace, note.file.as_ref()?.recipient, stem))
}

fn export_command(workspace: &Workspace, recipient: Option<MemberId>, stem: &str) -> String {
    format!("`muster {}` writes the file.", export_arguments(workspace, recipient, stem))
}

/// Returns the command, without `muster`, that writes the changes for `recipient` to a file named
/// after `stem`.
pub(crate) fn export_arguments(
    workspace: &Workspace,
    recipient: Option<MemberId>,
    stem: &str,
) -> String {
    let name = recipient.map(|it| labels::member_name(workspace, it));
    // Without a name that the command understands, the file has everything.
    let is_unique = |name: &String| {
        workspace.members.values().filter(|it| it.name.eq_ignore_ascii_case(name)).count() == 1
    };
    let name = name.filter(|it| is_unique(it) && !it.starts_with('-') && !workspace.is_provisional);
    let option = name.map(|it| format!(" --for {}", quote_for_shell(Path::new(&it))));
    let option = option.unwrap_or_default();
    let file_name = FileKind::for_changes_of(workspace).file_name(stem);
    format!("export {file_name}{option}")
}

/// Describes where the user's submission in `review` and their other work are, and who needs a file
/// with a request to sign. Names the commands that take them further.
pub(crate) fn describe(
    synced: &SyncedWorkspace,
    review: &Review,
    background: BackgroundState,
) -> Option<String> {
    let submission = describe_submission(synced, review, background)
        .or_else(|| delivery::describe_other_computers(&synced.workspace, review));
    let parts = [submission, describe_work(synced, background), describe_request(synced, review)];
    parts.into_iter().flatten().reduce(|all, it| format!("{all}\n{it}"))
}

fn describe_work(synced: &SyncedWorkspace, background: BackgroundState) -> Option<String> {
    let WorkStatus { work, sentence, email } = WorkStatus::of(synced, background, clock::now())?;
    if email != EmailOffer::Needed {
        return Some(sentence);
    }
    let command = export_command(&synced.workspace, Some(work.delivery.facilitator), "changes");
    Some(format!("{sentence}\nSend them by email: {command}"))
}

fn describe_request(synced: &SyncedWorkspace, review: &Review) -> Option<String> {
    let note = delivery::describe_unsent_request(synced, review)?;
    Some(with_command(&synced.workspace, &note, "result"))
}

fn describe_submission(
    synced: &SyncedWorkspace,
    review: &Review,
    background: BackgroundState,
) -> Option<String> {
    let AnswerStatus { headline, sentence, email, .. } =
        delivery::describe_delivery(synced, review, background, clock::now())?;
    let facilitator = synced.sync.deliveries.get(&review.id)?.facilitator;
    let name = labels::member_name(&synced.workspace, facilitator);
    let mut text = match email {
        None => format!("{headline}. {sentence}").trim_end().to_owned(),
        Some(EmailOffer::Instead) => sentence,
        Some(EmailOffer::Again) if updates::describe_needed_update(synced).is_some() => {
            format!("{headline}. {sentence}")
        }
        // `muster export` can't know how its file travels.
        Some(EmailOffer::Again) => {
            let rest = delivery::describe_other_computers(&synced.workspace, review);
            let rest =
                rest.as_deref().unwrap_or("Once you have sent it, there is nothing more to do.");
            format!("Your answers are in a file for {name}. {rest}")
        }
        Some(EmailOffer::Needed) => {
            let command = export_command(&synced.workspace, Some(facilitator), "answers");
            let retry = if synced.sync.mode == NetworkMode::Off {
                ""
            } else {
                " `muster send` tries again, and `muster serve` keeps trying."
            };
            format!("{headline}. {sentence}\nSend your answers to {name}: {command}{retry}")
        }
    };
    text.extend(delivery::describe_words(synced).map(|it| format!("\n{it}")));
    Some(text)
}

/// Names the members who have to update, those from whom nothing has come for days, and those whose
/// files can't be read.
pub(crate) fn describe_silence(synced: &SyncedWorkspace, review: &Review) -> Vec<String> {
    let silence = silence_now(synced);
    // The state of undelivered answers names the update already.
    let is_named = synced.sync.joining.is_some()
        || synced
            .sync
            .deliveries
            .get(&review.id)
            .is_some_and(|it| it.stage != DeliveryStage::Delivered);
    let update = if is_named { None } else { updates::describe_needed_update(synced) };
    let found = [update, silence.describe_silent(review), silence.describe_unreadable(review)];
    found
        .into_iter()
        .flatten()
        .map(|it| format!("{}. {}", it.headline, it.remedy))
        .chain(silence.describe_outdated(review))
        .collect()
}

pub(crate) fn silence_now(synced: &SyncedWorkspace) -> Silence<'_> {
    Silence { workspace: &synced.workspace, sync: &synced.sync, now: clock::now() }
}

/// Describes the submissions that have moved on since `before`, or were renewed and have to travel
/// again, and the results that have to travel now.
pub(crate) fn describe_changes(
    before: &NodeState,
    after: &NodeState,
    background: BackgroundState,
) -> Vec<String> {
    let mut lines = Vec::new();
    for (id, synced) in &after.workspaces {
        let Some(old) = before.workspaces.get(id) else { continue };
        for (review, delivery) in &synced.sync.deliveries {
            let old_stage = old.sync.deliveries.get(review).map(|it| it.stage);
            // Answers that are about to leave do so before the command ends.
            if old_stage != Some(delivery.stage) && delivery.stage != DeliveryStage::Leaving {
                lines.extend(
                    synced
                        .workspace
                        .reviews
                        .get(review)
                        .and_then(|it| describe_submission(synced, it, background)),
                );
            }
        }
        if synced.sync.waiting_work != old.sync.waiting_work {
            lines.extend(describe_work(synced, background));
        }
        for review in synced.workspace.current_reviews() {
            let was = old.workspace.reviews.get(&review.id).map(|it| progress(&old.workspace, it));
            if was != Some(progress(&synced.workspace, review)) {
                lines.extend(describe_request(synced, review));
            }
        }
    }
    lines
}

/// Returns a value that changes when the others need a new file about the result of `review`.
fn progress<'a>(workspace: &'a Workspace, review: &Review) -> impl PartialEq + use<'a> {
    let sign_off = workspace.sign_off(review.id);
    let signed = sign_off.map(|sign_off| {
        (
            sign_off.asked.keys().collect::<Vec<_>>(),
            sign_off.signatures.iter().map(|it| it.op).collect::<Vec<_>>(),
        )
    });
    (review.state, signed)
}

/// Returns `saved`, `sent` or `delivered` with the facilitator; `None` if no submission in `review`
/// has to travel.
pub(crate) fn to_json(synced: &SyncedWorkspace, review: &Review) -> Option<AnswerDelivery> {
    let delivery = synced.sync.deliveries.get(&review.id)?;
    let state = match delivery.stage {
        DeliveryStage::Saved | DeliveryStage::Leaving => DeliveryState::Saved,
        DeliveryStage::InUnusedFolder
        | DeliveryStage::WithColleague(_)
        | DeliveryStage::InBundle
        | DeliveryStage::InFolder => DeliveryState::Sent,
        DeliveryStage::Delivered => DeliveryState::Delivered,
    };
    let silence = silence_now(synced);
    Some(AnswerDelivery {
        state,
        overdue: silence.uncollected_since(review).is_some(),
        facilitator: delivery.facilitator,
    })
}

/// Place of answers: on this device only, on their way, or confirmed by a facilitator's device.
#[derive(serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum DeliveryState {
    Saved,
    Sent,
    Delivered,
}

/// The way of the user's answers to a facilitator.
#[derive(serde::Serialize)]
pub(crate) struct AnswerDelivery {
    pub state: DeliveryState,
    /// Whether they have waited in a shared folder for three days without a confirmation.
    pub overdue: bool,
    pub facilitator: MemberId,
}
