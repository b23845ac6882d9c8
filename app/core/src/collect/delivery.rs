//! The way of the user's submitted answers to a facilitator, the way of the result back, and the replies that a bundle
//! calls for.

use muster_base::{
    ids::{DeviceId, MemberId},
    time::Timestamp,
};
use muster_model::{
    control::{Member, ReviewState},
    snapshot::{Review, Workspace},
};
use muster_sync::{
    format::address::NetworkMode,
    node::state::{
        SyncQuestion, SyncedWorkspace,
        delivery::{Delivery, DeliveryStage, is_facilitator},
    },
    replica::{BundleSummary, ReplyReason},
};

use crate::{
    people::updates,
    setup::{
        folder,
        silence::{Silence, format_day_of},
    },
    text::{i18n::tr, labels},
};

/// Description of where answers or changes are, with the file that would take them further.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeliveryNote {
    /// A sentence without its full stop.
    pub headline: String,
    /// Next step, or the statement that there is none.
    pub sentence: String,
    /// Set if a file helps.
    pub file: Option<OfferedFile>,
}

/// A bundle to save and send.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OfferedFile {
    /// Member whose missing changes it contains; `None` for a bundle with everything.
    pub recipient: Option<MemberId>,
    /// Label of the button that saves it.
    pub label: String,
}

impl DeliveryNote {
    /// Joins headline and sentence.
    pub fn to_line(&self) -> String {
        format!("{}. {}", self.headline, self.sentence)
    }
}

impl OfferedFile {
    fn new(workspace: &Workspace, recipient: MemberId) -> Self {
        let name = labels::member_name(workspace, recipient);
        Self { recipient: Some(recipient), label: tr!("delivery-save-file", name = name) }
    }
}

/// Describes how far the user's submission in `review` has come. `None` if there is none that still has to travel, or
/// if the user is a facilitator.
pub fn describe_delivery(
    synced: &SyncedWorkspace,
    review: &Review,
    now: Timestamp,
) -> Option<DeliveryNote> {
    let workspace = &synced.workspace;
    let Delivery { facilitator, stage } = *synced.sync.deliveries.get(&review.id)?;
    if workspace.me == Some(facilitator) {
        return None;
    }
    if let Some(note) = describe_obstacle(synced, stage) {
        return Some(note);
    }
    let name = &labels::member_name(workspace, facilitator);
    let offered = OfferedFile::new(workspace, facilitator);
    let send = |sentence| (tr!("delivery-send", name = name), sentence, Some(offered.clone()));
    if let Some(since) = (Silence { workspace, sync: &synced.sync, now }).uncollected_since(review)
    {
        return Some(DeliveryNote {
            headline: tr!("delivery-uncollected", name = name),
            sentence: tr!("delivery-uncollected-means", day = format_day_of(since)),
            file: Some(offered),
        });
    }
    let (headline, sentence, file) = match stage {
        DeliveryStage::Saved if lacks_folder(synced) => send(tr!("delivery-locate").to_owned()),
        DeliveryStage::Saved if synced.sync.mode == NetworkMode::Off => {
            send(tr!("delivery-send-file").to_owned())
        }
        DeliveryStage::Saved if synced.sync.relay_status.problem().is_some() => {
            send(tr!("delivery-no-relay").to_owned())
        }
        DeliveryStage::Saved => send(tr!("delivery-send-network", name = name)),
        DeliveryStage::InUnusedFolder | DeliveryStage::WithColleague(_)
            if folder::has_moved(&synced.sync) =>
        {
            send(tr!("delivery-send-moved").to_owned())
        }
        DeliveryStage::InUnusedFolder => send(tr!("delivery-send-folder", name = name)),
        DeliveryStage::WithColleague(colleague) => {
            let colleague = labels::member_name(workspace, colleague);
            send(tr!("delivery-send-colleague", colleague = colleague, name = name))
        }
        DeliveryStage::Leaving => {
            (tr!("delivery-leaving", name = name), tr!("delivery-leaving-means").to_owned(), None)
        }
        DeliveryStage::InBundle => (
            tr!("delivery-in-file", name = name),
            tr!("delivery-in-file-means", name = name),
            Some(OfferedFile { label: tr!("delivery-save-again").to_owned(), ..offered.clone() }),
        ),
        DeliveryStage::InFolder => {
            (tr!("delivery-in-folder").to_owned(), describe_pickup(workspace, review, name), None)
        }
        DeliveryStage::Delivered => {
            (tr!("delivery-delivered", name = name), describe_remainder(review, name), None)
        }
    };
    Some(DeliveryNote { headline, sentence, file })
}

/// Describes a decision or an update that the user's answers or their request to join wait for at `stage`.
fn describe_obstacle(synced: &SyncedWorkspace, stage: DeliveryStage) -> Option<DeliveryNote> {
    let answer = describe_join_answer(synced, stage);
    if answer.is_some() || stage == DeliveryStage::Delivered {
        return answer;
    }
    let update = updates::describe_needed_update(synced)?;
    // The facilitator may have updated since, so the usual ways are still offered.
    let way_on = if stage == DeliveryStage::InFolder {
        format!("{}.", tr!("delivery-in-folder"))
    } else if synced.sync.mode == NetworkMode::Off {
        String::new()
    } else {
        describe_way_on(synced).to_owned()
    };
    let sentence = labels::join_filled(&[&update.remedy, &way_on], " ");
    let file = OfferedFile { recipient: None, label: tr!("people-write-bundle").to_owned() };
    Some(DeliveryNote { headline: update.headline, sentence, file: Some(file) })
}

/// Describes the refusal of this device's request to join, or that a facilitator has its answers and has yet to decide.
fn describe_join_answer(synced: &SyncedWorkspace, stage: DeliveryStage) -> Option<DeliveryNote> {
    let status = synced.sync.joining.as_ref()?;
    let (headline, sentence) = match &status.refusal {
        Some(why) => {
            (tr!("join-refused", why = why), tr!("join-refused-means", name = &status.inviter))
        }
        None if status.has_files => {
            // At any later stage, the files are on their way.
            let name = status.keeper.as_ref().filter(|_| stage == DeliveryStage::Saved)?;
            return Some(DeliveryNote {
                headline: tr!("join-files-wait", name = name),
                sentence: tr!("join-files-wait-means", name = name),
                file: Some(OfferedFile {
                    recipient: None,
                    label: tr!("people-write-bundle").to_owned(),
                }),
            });
        }
        None => {
            (tr!("delivery-delivered", name = status.keeper.as_ref()?), tr!("join-kept").to_owned())
        }
    };
    Some(DeliveryNote { headline, sentence, file: None })
}

/// Describes how far this device's request to join has come; `None` once it is admitted.
pub fn describe_joining(synced: &SyncedWorkspace) -> Option<DeliveryNote> {
    let status = synced.sync.joining.as_ref()?;
    let file = Some(OfferedFile { recipient: None, label: tr!("people-write-bundle").to_owned() });
    let (sentence, file) = if status.is_listed {
        (tr!("join-listed"), None)
    } else if status.is_in_folder {
        (tr!("join-in-folder"), None)
    } else if synced.sync.mode == NetworkMode::Off && !lacks_folder(synced) {
        (tr!("join-by-file"), file)
    } else {
        (describe_way_on(synced), file)
    };
    let headline = tr!("join-waits", name = &status.inviter);
    Some(describe_obstacle(synced, DeliveryStage::Saved).unwrap_or_else(|| DeliveryNote {
        headline,
        sentence: sentence.to_owned(),
        file,
    }))
}

/// Gives the verification words, while this device waits for an admission that needs them.
pub fn describe_words(synced: &SyncedWorkspace) -> Option<String> {
    let status = synced.sync.joining.as_ref()?;
    Some(tr!("join-words", name = &status.inviter, words = status.words.as_ref()?))
}

/// Returns whether the team has a shared folder that the user has neither located nor declined.
fn lacks_folder(synced: &SyncedWorkspace) -> bool {
    synced.sync_questions().iter().any(|it| matches!(it, SyncQuestion::Folder(_)))
}

fn describe_way_on(synced: &SyncedWorkspace) -> &'static str {
    if lacks_folder(synced) {
        tr!("delivery-locate")
    } else if synced.sync.relay_status.problem().is_some() {
        tr!("delivery-no-relay")
    } else {
        tr!("delivery-offline-means")
    }
}

/// Like [`describe_delivery`], for the last page of a window, which keeps trying while it is open.
pub fn describe_live_delivery(
    synced: &SyncedWorkspace,
    review: &Review,
    now: Timestamp,
) -> Option<DeliveryNote> {
    let SyncedWorkspace { workspace, sync } = synced;
    let mut note = describe_delivery(synced, review, now)?;
    let Delivery { facilitator, stage } = *sync.deliveries.get(&review.id)?;
    if describe_obstacle(synced, stage).is_some() {
        return Some(note);
    }
    if stage == DeliveryStage::Delivered && review.state == ReviewState::Open {
        note.sentence = tr!("delivery-thanks", name = &workspace.own_member()?.name);
    } else if waits_for_connection(synced, review) {
        let name = labels::member_name(workspace, facilitator);
        // Without a relay, the facilitator may be online in another network.
        note.headline = if sync.relay_status == muster_sync::transport::net::RelayStatus::Connected
        {
            tr!("delivery-offline", name = name)
        } else {
            tr!("delivery-unreachable", name = name)
        };
        describe_way_on(synced).clone_into(&mut note.sentence);
        let label = tr!("people-write-bundle").to_owned();
        note.file = Some(OfferedFile { recipient: Some(facilitator), label });
    }
    Some(note)
}

/// Returns whether the user's submission in `review` leaves by itself as soon as a facilitator is connected.
pub fn waits_for_connection(synced: &SyncedWorkspace, review: &Review) -> bool {
    let stage = synced.sync.deliveries.get(&review.id).map(|it| it.stage);
    matches!(stage, Some(DeliveryStage::Saved | DeliveryStage::WithColleague(_)))
        && synced.sync.address.is_some()
        && synced.sync.has_automatic_way()
        && !folder::has_moved(&synced.sync)
}

/// Says what becomes of answers in the shared folder. Before its admission, a device can't tell whether they are late.
fn describe_pickup(workspace: &Workspace, review: &Review, facilitator: &str) -> String {
    if workspace.is_provisional || review.state != ReviewState::Open {
        tr!("delivery-in-folder-late", name = facilitator)
    } else {
        tr!("delivery-in-folder-means", name = facilitator)
    }
}

/// Says what is left to do after `facilitator` has received the answers.
fn describe_remainder(review: &Review, facilitator: &str) -> String {
    if review.state == ReviewState::Open {
        tr!("delivery-delivered-means", title = &review.title)
    } else {
        tr!("delivery-delivered-late", name = facilitator)
    }
}

/// Part of a result that the user's device has, and that others need.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ResultPart {
    /// The closed review, or a request to sign.
    Result,
    /// The signature of a respondent.
    Signature,
}

impl ResultPart {
    /// Returns the latest part that the user has to pass on in `review`.
    pub fn of(workspace: &Workspace, review: &Review) -> Option<Self> {
        let me = workspace.own_member()?;
        let sign_off = workspace.sign_off(review.id);
        let has_signed = sign_off.is_some_and(|it| it.signature_of(me.id).is_some());
        if !is_facilitator(me) {
            return has_signed.then_some(Self::Signature);
        }
        let is_asking = sign_off.is_some_and(|it| it.waiting_members().next().is_some());
        (has_signed || is_asking || review.state == ReviewState::Closed).then_some(Self::Result)
    }
}

/// Describes who needs a file to get the user's [`ResultPart`] of `review`.
///
/// `None` if changes travel by themselves, if there is nothing to send yet, or if a later review has begun.
pub fn describe_unsent_result(synced: &SyncedWorkspace, review: &Review) -> Option<DeliveryNote> {
    let SyncedWorkspace { workspace, sync } = synced;
    let is_current = || workspace.current_reviews().iter().any(|it| it.id == review.id);
    let part = ResultPart::of(workspace, review).filter(|_| is_current())?;
    let has_folder = folder::shared_folder(sync).is_some_and(|it| it.problem.is_none());
    let is_behind = |member: &&Member| {
        let mut devices = sync.peers.values().filter(|it| it.member == member.id).peekable();
        devices.peek().is_some()
            && devices.all(|it| {
                let is_reached =
                    sync.has_automatic_way() && (has_folder || it.online || it.was_connected);
                !is_reached && (it.lacks > 0 || it.last_seen.is_none())
            })
    };
    let is_for_all = part == ResultPart::Result;
    let others = workspace.members.values().filter(|it| Some(it.id) != workspace.me);
    let recipients = others.filter(|it| it.removed.is_none() && (is_for_all || is_facilitator(it)));
    let behind: Vec<&Member> = recipients.filter(is_behind).collect();
    let file = match behind.as_slice() {
        [] => return None,
        [one] => OfferedFile::new(workspace, one.id),
        _ => OfferedFile { recipient: None, label: tr!("delivery-save-for-all").to_owned() },
    };
    let names: Vec<&str> = behind.iter().map(|it| it.name.as_str()).collect();
    let names = labels::join_names(&names);
    let headline = match part {
        ResultPart::Result => tr!("delivery-result", names = names),
        ResultPart::Signature => tr!("delivery-signature", names = names),
    };
    Some(DeliveryNote {
        headline,
        sentence: tr!("delivery-result-means").to_owned(),
        file: Some(file),
    })
}

/// Describes why the sender of an imported bundle should get a file back, if so.
pub fn describe_reply(workspace: &Workspace, summary: &BundleSummary) -> Option<DeliveryNote> {
    let sender = summary.sender?;
    let name = &labels::member_name(workspace, sender.member);
    let (headline, sentence) = match sender.reply? {
        ReplyReason::Gap => {
            (tr!("delivery-gap", name = name), tr!("delivery-gap-means", name = name))
        }
        ReplyReason::Submission => {
            (tr!("delivery-confirm", name = name), tr!("delivery-confirm-means").to_owned())
        }
    };
    Some(DeliveryNote {
        headline,
        sentence,
        file: Some(OfferedFile::new(workspace, sender.member)),
    })
}

/// Says what has become of the answers that came with the request of the admitted `device`.
pub fn describe_received_answers(workspace: &Workspace, device: DeviceId) -> &'static str {
    let member =
        workspace.device_of_member(device).map_or(MemberId::of_first_device(device), |it| it.0.id);
    let submitted = workspace.reviews.values().filter_map(|it| {
        Some((it, it.lanes.get(&member).filter(|lane| lane.submitted.is_some())?))
    });
    // The answers can't be for a review that was opened after their invitation had expired.
    let invite =
        workspace.invites.values().find(|it| it.joined.iter().any(|(id, _)| *id == device));
    let may_take_them = |review: &Review| {
        review.state != ReviewState::Closed && invite.is_none_or(|it| it.expires > review.opened)
    };
    match submitted.max_by_key(|(review, _)| review.ordinal) {
        Some((review, _)) if review.late_submissions.contains(&member) => {
            tr!("delivery-reply-late")
        }
        Some((review, lane)) if review.state == ReviewState::Open || lane.late.is_empty() => {
            tr!("delivery-reply-counts")
        }
        None if workspace.reviews.values().any(|it| may_take_them(it)) => {
            tr!("delivery-reply-unread")
        }
        Some(_) | None => tr!("delivery-reply-too-late"),
    }
}
