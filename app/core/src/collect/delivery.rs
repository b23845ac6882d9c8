//! The way of the user's submitted answers to a facilitator, the way of requests to sign, and the
//! replies that a bundle calls for.

use muster_base::{
    ids::{DeviceId, MemberId},
    time::{DAY_MS, Timestamp},
};
use muster_model::{
    control::Member,
    rights::Permission,
    snapshot::{Phase, Review, Workspace},
};
use muster_sync::{
    format::address::NetworkMode,
    node::state::{
        Route, SyncQuestion, SyncState, SyncedWorkspace,
        delivery::{Delivery, DeliveryStage},
    },
    replica::BundleSummary,
    store::KeyProtection,
    transport::net::RelayProblem,
};
use muster_system::background::BackgroundState;

use crate::{
    setup::{folder, silence::Silence, updates},
    text::{advice, day::format_day_of, i18n::tr, labels},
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

/// Time after which the user is asked to email answers that haven't been delivered.
const MAX_WAIT_MS: u64 = 2 * DAY_MS;

/// Whereabouts of the user's submitted answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerStatus {
    /// A few words, without a full stop.
    pub headline: String,
    pub sentence: String,
    pub email: Option<EmailOffer>,
    /// Whether Muster promises to deliver them after it is closed.
    pub is_promised: bool,
}

impl AnswerStatus {
    fn new(headline: String, sentence: String, email: Option<EmailOffer>) -> Self {
        Self { headline, sentence, email, is_promised: false }
    }

    /// Returns the sentence for the window, which says whether it can be closed.
    pub fn sentence_in_window(&self) -> String {
        let close = if self.is_promised { tr!("delivery-can-close") } else { "" };
        format!("{} {close}", self.sentence).trim().to_owned()
    }
}

/// The reason to offer an email with the answers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EmailOffer {
    /// Nothing else is likely to deliver them.
    Needed,
    /// They will arrive without it.
    Instead,
    /// The user has sent one.
    Again,
}

/// Describes how far the user's submission in `review` has come. `None` if there is none that still
/// has to travel, or if the user is a facilitator.
pub fn describe_delivery(
    synced: &SyncedWorkspace,
    review: &Review,
    background: BackgroundState,
    now: Timestamp,
) -> Option<AnswerStatus> {
    let mut status = describe_stage(synced, review, background, now)?;
    if let Some(elsewhere) = describe_other_computers(&synced.workspace, review) {
        let stage = synced.sync.deliveries.get(&review.id)?.stage;
        // These stages would say that the user is done.
        if matches!(
            stage,
            DeliveryStage::Delivered | DeliveryStage::InFolder | DeliveryStage::InBundle
        ) {
            status.sentence.clear();
        }
        status.sentence = labels::join_filled(&[&status.sentence, &elsewhere], " ");
    }
    Some(status)
}

/// Names the user's other computers that have drafts in `review`.
pub fn describe_other_computers(workspace: &Workspace, review: &Review) -> Option<String> {
    let devices = workspace.devices_with_drafts(review, workspace.me?);
    let cards = devices.into_iter().filter_map(|it| workspace.device_of_member(it));
    let names: Vec<String> = cards.map(|(_, it)| tr!("labels-quoted", text = &it.name)).collect();
    (!names.is_empty()).then(|| tr!("delivery-other-computer", devices = names.join(", ")))
}

/// Returns whether Muster goes on trying to deliver after the window is closed. The background
/// process can't ask for a passphrase.
pub(super) fn keeps_trying(sync: &SyncState, background: BackgroundState) -> bool {
    background.is_on() && sync.safety.key != KeyProtection::Passphrase
}

fn describe_stage(
    synced: &SyncedWorkspace,
    review: &Review,
    background: BackgroundState,
    now: Timestamp,
) -> Option<AnswerStatus> {
    let SyncedWorkspace { workspace, sync } = synced;
    let Delivery { facilitator, stage } = *sync.deliveries.get(&review.id)?;
    let me = workspace.own_member().filter(|it| it.id != facilitator)?;
    if let Some(status) =
        describe_unsent_changes(synced, review).or_else(|| describe_obstacle(synced, stage))
    {
        return Some(status);
    }
    let name = &labels::member_name(workspace, facilitator);
    let status = |headline, sentence, email| Some(AnswerStatus::new(headline, sentence, email));
    if let Some(since) = (Silence { workspace, sync, now }).uncollected_since(review) {
        let sentence = tr!("delivery-uncollected-means", day = format_day_of(since));
        return status(
            tr!("delivery-uncollected", name = name),
            sentence,
            Some(EmailOffer::Needed),
        );
    }
    let keeps_trying = keeps_trying(sync, background);
    match stage {
        DeliveryStage::Saved | DeliveryStage::InUnusedFolder | DeliveryStage::WithColleague(_) => {
            let stops = (!keeps_trying).then(|| describe_missing_background(background, name));
            if let Some(reason) = why_stuck(synced, review, name, now).or(stops) {
                let headline = tr!("delivery-one-more", name = &me.name);
                return status(headline, reason, Some(EmailOffer::Needed));
            }
            Some(describe_waiting(sync, &me.name, name))
        }
        DeliveryStage::Leaving => Some(AnswerStatus {
            headline: tr!("delivery-leaving", name = name),
            sentence: if keeps_trying { "" } else { tr!("delivery-leaving-means") }.to_owned(),
            email: None,
            is_promised: keeps_trying,
        }),
        DeliveryStage::InBundle => status(
            tr!("delivery-emailed", name = name),
            tr!("delivery-emailed-means").to_owned(),
            Some(EmailOffer::Again),
        ),
        DeliveryStage::InFolder => status(
            tr!("delivery-in-folder").to_owned(),
            describe_pickup(workspace, review, name),
            None,
        ),
        DeliveryStage::Delivered => {
            let remainder = describe_remainder(&synced.workspace, review, name);
            status(tr!("delivery-delivered", name = name), remainder, None)
        }
    }
}

/// Describes answers that nothing is known to hold up. They are promised only once the route has
/// proved to work.
fn describe_waiting(sync: &SyncState, user: &str, facilitator: &str) -> AnswerStatus {
    let is_promised = sync.route() == Route::Working;
    let sentence = if !is_promised {
        tr!("delivery-connecting", name = facilitator)
    } else if sync.mode == NetworkMode::Lan {
        tr!("delivery-later-nearby", name = facilitator)
    } else {
        tr!("delivery-later", name = facilitator)
    };
    let headline = tr!("delivery-thanks", name = user);
    AnswerStatus { headline, sentence, email: Some(EmailOffer::Instead), is_promised }
}

/// Says that this device's request to join was refused, for a user who is still answering.
pub fn describe_refusal(synced: &SyncedWorkspace) -> Option<String> {
    synced.sync.joining.as_ref()?.refusal.as_ref()?;
    describe_joining(synced).map(|it| it.to_line())
}

fn describe_unsent_changes(synced: &SyncedWorkspace, review: &Review) -> Option<AnswerStatus> {
    let can_send = synced.workspace.has_drafts(review) && describe_refusal(synced).is_none();
    can_send.then(|| describe_drafts(&synced.workspace, review))
}

/// Says that the user's drafts in `review` wait for Send.
pub fn describe_drafts(workspace: &Workspace, review: &Review) -> AnswerStatus {
    let lane = workspace.me.and_then(|me| review.lanes.get(&me));
    let [headline, sentence] = if lane.is_some_and(|it| it.submitted.is_some()) {
        [tr!("answer-changes-unsent"), tr!("answer-changes-unsent-means")]
    } else {
        [tr!("answer-unsent"), tr!("answer-unsent-means")]
    };
    AnswerStatus::new(headline.to_owned(), sentence.to_owned(), None)
}

/// Returns the reason why a running Muster is unlikely to deliver the user's answers to
/// `facilitator`, if there is one.
fn why_stuck(
    synced: &SyncedWorkspace,
    review: &Review,
    facilitator: &str,
    now: Timestamp,
) -> Option<String> {
    let sync = &synced.sync;
    let (sent, _) = review.lanes.get(&synced.workspace.me?)?.submitted.as_ref()?;
    Some(if lacks_folder(synced) {
        tr!("delivery-locate").to_owned()
    } else if folder::has_moved(sync) {
        tr!("delivery-send-moved").to_owned()
    } else if sync.deliveries.get(&review.id)?.stage == DeliveryStage::InUnusedFolder {
        tr!("delivery-send-folder", name = facilitator)
    } else if sync.mode == NetworkMode::Off {
        tr!("delivery-no-sync", name = facilitator)
    } else if synced.move_question().is_some() {
        // The old relay may still work, but an owner can end that without this device learning of
        // it.
        tr!("delivery-other-relay").to_owned()
    } else if let Some(restriction) = describe_closed_relay(sync) {
        restriction
    } else if sync.route() == Route::Missing {
        tr!("delivery-no-relay", name = facilitator)
    } else if has_waited_too_long(*sent, now) {
        tr!("delivery-overdue", name = facilitator, day = format_day_of(*sent))
    } else if sync.joining.is_none() && !sync.peers.values().any(|it| it.was_connected) {
        tr!("delivery-never-reached", name = facilitator)
    } else {
        return None;
    })
}

/// Returns whether work, a request to join or a fault that has lasted `since` then counts as stuck.
pub fn has_waited_too_long(since: Timestamp, now: Timestamp) -> bool {
    now.0.saturating_sub(since.0) >= MAX_WAIT_MS
}

/// Names a problem with the relay that another network won't cure.
fn describe_closed_relay(sync: &SyncState) -> Option<String> {
    let problem = sync.relay_status.problem();
    if problem == Some(RelayProblem::Token) {
        return Some(tr!("delivery-old-token").to_owned());
    }
    let problem =
        problem.filter(|it| matches!(it, RelayProblem::Forbidden | RelayProblem::Version))?;
    Some(format!("{}.", advice::on_relay_problem(problem).headline))
}

fn describe_missing_background(background: BackgroundState, facilitator: &str) -> String {
    if background == BackgroundState::Forbidden {
        let restriction = advice::on_forbidden_background().headline;
        return tr!("delivery-forbidden-background", name = facilitator, why = restriction);
    }
    tr!("delivery-no-background", name = facilitator)
}

/// Describes a decision or an update that the user's answers or their request to join wait for at
/// `stage`.
fn describe_obstacle(synced: &SyncedWorkspace, stage: DeliveryStage) -> Option<AnswerStatus> {
    let answer = describe_join_answer(synced, stage);
    if answer.is_some() || stage == DeliveryStage::Delivered {
        return answer;
    }
    let update = updates::describe_needed_update(synced)?;
    // The facilitator may have updated since, so an email is still offered.
    let email =
        if stage == DeliveryStage::InBundle { EmailOffer::Again } else { EmailOffer::Needed };
    let mut sentence = update.remedy;
    if stage == DeliveryStage::InFolder {
        sentence.extend([" ", tr!("delivery-in-folder"), "."]);
    }
    Some(AnswerStatus::new(update.headline, sentence, Some(email)))
}

/// Describes the refusal of this device's request to join, or that a facilitator has its answers
/// and has yet to decide.
fn describe_join_answer(synced: &SyncedWorkspace, stage: DeliveryStage) -> Option<AnswerStatus> {
    let status = synced.sync.joining.as_ref()?;
    if let Some(why) = &status.refusal {
        return Some(AnswerStatus::new(
            tr!("join-refused", why = why),
            tr!("join-refused-means", name = &status.inviter),
            None,
        ));
    }
    let name = status.keeper.as_ref()?;
    if !status.has_files {
        return Some(AnswerStatus::new(
            tr!("delivery-delivered", name = name),
            tr!("join-kept").to_owned(),
            None,
        ));
    }
    // At any later stage, the files are on their way.
    (stage == DeliveryStage::Saved).then(|| {
        AnswerStatus::new(
            tr!("join-files-wait", name = name),
            tr!("join-files-wait-means", name = name),
            Some(EmailOffer::Needed),
        )
    })
}

/// Describes how far this device's request to join has come; `None` once it is admitted.
pub fn describe_joining(synced: &SyncedWorkspace) -> Option<DeliveryNote> {
    let status = synced.sync.joining.as_ref()?;
    let file = Some(OfferedFile { recipient: None, label: tr!("people-write-bundle").to_owned() });
    if let Some(AnswerStatus { headline, sentence, email, .. }) =
        describe_obstacle(synced, DeliveryStage::Saved)
    {
        return Some(DeliveryNote { headline, sentence, file: email.and(file) });
    }
    let restriction = describe_closed_relay(&synced.sync);
    let (sentence, file) = if status.is_listed {
        (tr!("join-listed"), None)
    } else if status.is_in_folder {
        (tr!("join-in-folder"), None)
    } else if lacks_folder(synced) {
        (tr!("delivery-locate"), file)
    } else if synced.sync.mode == NetworkMode::Off {
        (tr!("join-by-file"), file)
    } else if let Some(restriction) = &restriction {
        (restriction.as_str(), file)
    } else if synced.sync.route() == Route::Missing {
        (tr!("join-no-relay"), file)
    } else {
        (tr!("join-when-online"), file)
    };
    Some(DeliveryNote {
        headline: tr!("join-waits", name = &status.inviter),
        sentence: sentence.to_owned(),
        file,
    })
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

/// Says what becomes of answers in the shared folder. Before its admission, a device can't tell
/// whether they are late.
fn describe_pickup(workspace: &Workspace, review: &Review, facilitator: &str) -> String {
    if workspace.is_provisional || review.phase() != Phase::Collecting {
        tr!("delivery-in-folder-late", name = facilitator)
    } else if let n @ 1.. = count_remaining(workspace, review) {
        format!("{}.", tr!("answer-missing", n = n))
    } else {
        tr!("delivery-in-folder-means", name = facilitator)
    }
}

/// Counts the questions that the user can still answer after sending their answers: those left out,
/// and those added since.
pub fn count_remaining(workspace: &Workspace, review: &Review) -> usize {
    let Some((framework, me)) = workspace.framework_of(review).zip(workspace.me) else { return 0 };
    let can_go_on = review.lanes.get(&me).is_some_and(|it| it.submitted.is_some())
        && !workspace.has_sealed_answers(review.id)
        && workspace.may(Permission::Answer(review.id, None)).is_ok();
    if can_go_on { review.progress_of(framework, me).unanswered() } else { 0 }
}

/// Says what is left to do after `facilitator` has received the answers. Questions may have been
/// added since Send.
fn describe_remainder(workspace: &Workspace, review: &Review, facilitator: &str) -> String {
    if review.phase() != Phase::Collecting {
        return tr!("delivery-delivered-late", name = facilitator);
    }
    match count_remaining(workspace, review) {
        0 => tr!("delivery-delivered-means", title = &review.title),
        n => format!("{}.", tr!("answer-missing", n = n)),
    }
}

/// Describes who needs a file to get the user's request to sign `review`.
///
/// `None` if changes travel by themselves, if no signature is awaited, or if a later review has
/// begun.
pub fn describe_unsent_request(synced: &SyncedWorkspace, review: &Review) -> Option<DeliveryNote> {
    let SyncedWorkspace { workspace, sync } = synced;
    let is_asking =
        workspace.sign_off(review.id).is_some_and(|it| it.waiting_members().next().is_some());
    if !is_asking || !workspace.is_facilitating() || sync.is_example {
        return None;
    }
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
    let others = workspace.members.values().filter(|it| Some(it.id) != workspace.me);
    let behind: Vec<&Member> = others.filter(|it| it.removed.is_none()).filter(is_behind).collect();
    if behind.is_empty() || workspace.current_reviews().iter().all(|it| it.id != review.id) {
        return None;
    }
    let file = match behind.as_slice() {
        [one] => OfferedFile::new(workspace, one.id),
        _ => OfferedFile { recipient: None, label: tr!("delivery-save-for-all").to_owned() },
    };
    let names: Vec<&str> = behind.iter().map(|it| it.name.as_str()).collect();
    let names = labels::join_names(&names);
    let headline = tr!("delivery-sign-request", names = names);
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
    sender.has_more.then(|| DeliveryNote {
        headline: tr!("delivery-gap", name = name),
        sentence: tr!("delivery-gap-means", name = name),
        file: Some(OfferedFile::new(workspace, sender.member)),
    })
}

/// Fate of the answers that came with a request to join.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReceivedAnswers {
    Counted,
    Late,
    TooLate,
    /// This device can't read them, so their sender needs the file with the admission.
    Unread,
}

impl ReceivedAnswers {
    /// Returns the sentence for the facilitator.
    pub fn describe(self) -> &'static str {
        match self {
            Self::Counted => tr!("delivery-reply-counts"),
            Self::Late => tr!("delivery-reply-late"),
            Self::TooLate => tr!("delivery-reply-too-late"),
            Self::Unread => tr!("delivery-reply-unread"),
        }
    }
}

/// Finds out what has become of the answers that came with the request of the admitted `device`.
pub fn received_answers(workspace: &Workspace, device: DeviceId) -> ReceivedAnswers {
    let member = workspace
        .device_of_member(device)
        .map_or(MemberId::of_first_device(device), |(member, _)| member.id);
    let submitted = workspace.reviews.values().filter_map(|it| {
        Some((it, it.lanes.get(&member).filter(|lane| lane.submitted.is_some())?))
    });
    // The answers can't be for a review that was opened after their invitation had expired.
    let invite =
        workspace.invites.values().find(|it| it.joined.iter().any(|(id, _)| *id == device));
    let may_take_them = |review: &Review| {
        review.phase() != Phase::Finished && invite.is_none_or(|it| it.expires > review.opened)
    };
    match submitted.max_by_key(|(review, _)| review.ordinal) {
        Some((review, _)) if review.late_submissions.contains(&member) => ReceivedAnswers::Late,
        Some((review, lane)) if review.phase() == Phase::Collecting || lane.late.is_empty() => {
            ReceivedAnswers::Counted
        }
        None if workspace.reviews.values().any(|it| may_take_them(it)) => ReceivedAnswers::Unread,
        Some(_) | None => ReceivedAnswers::TooLate,
    }
}
