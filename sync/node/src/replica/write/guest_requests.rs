//! Storage of the [requests](crate::format::request_book) that facilitators sent.
//!
//! Requests are entries of their assessment's dossier. So only facilitators can write them.
//! All members can read a dossier, so each entry is sealed with the facilitators' group key.

use std::collections::BTreeMap;

use data_encoding::BASE64;
use muster_base::{
    encoding::to_postcard,
    ids::{AssessmentId, DeviceId, KeyId, ReviewId},
    names::is_same_name,
    time::Timestamp,
};
use muster_model::{
    content::{action::ActionAssignee, edit::Contact, free_text::Subject},
    control::{FreeTextScope, fold::ControlState, op::Role},
    document::DossierEdit,
    rights::{Permission, refusal::Refusal},
};
use muster_scoring::answer::AnswerRoute;
use serde::{Deserialize, Serialize};

use crate::{
    format::{
        encoding::decode_exact,
        keys::ContentKey,
        request_book::{
            AskedMember, AskedOwner, ContactEntry, ContactEvent, ContactLog, ContactNote,
            FormOutline, RequestBook, RequestExposure, RequestNote, RequestSettings, SentRequest,
            StatusRequest,
        },
    },
    replica::{
        Audience, Replica, WriteError,
        keys::{distribution::was_facilitator, received::Holder},
    },
};

/// Content of an entry: the requests that were recorded at once.
#[derive(Default, Serialize, Deserialize)]
struct RequestBatch {
    /// Higher than the sort key of every batch that the author had seen.
    sort_key: u64,
    requests: Vec<SentRequest>,
    notes: Vec<RequestNote>,
    /// The facilitator's opening for all later requests; an empty one restores the default.
    opening: Option<String>,
    status: Vec<StatusRequest>,
    contacts: Vec<ContactNote>,
    form: Option<FormOutline>,
}

/// An entry that this device could open.
struct OpenedBatch {
    batch: RequestBatch,
    exposure: RequestExposure,
}

impl Replica {
    /// Returns the requests that this device can read, without those of removed reviews that
    /// weren't merged into another.
    pub fn request_book(&mut self) -> RequestBook {
        let mut book = self.book_without_text();
        let asked = book.requests.iter().filter_map(|it| Some((it.review, it.member?)));
        let asked = asked.chain(book.contacts.iter().map(|it| (it.review, it.member)));
        self.read_free_text(asked.map(|(review, it)| FreeTextScope::Confidential(review).of(it)));
        for request in &mut book.requests {
            let stream =
                request.member.map(|it| FreeTextScope::Confidential(request.review).of(it));
            let subject = Subject::Address(request.code());
            if let Some(address) = stream.and_then(|it| self.state.views.latest_text(it, &subject))
            {
                address.clone_into(&mut request.address);
            }
        }
        for note in &mut book.contacts {
            let stream = FreeTextScope::Confidential(note.review).of(note.member);
            let free_text = self.state.views.latest_text(stream, &Subject::Contact(note.id));
            free_text.unwrap_or_default().clone_into(&mut note.entry.words);
        }
        book
    }

    /// Returns how far asking has come. It reads no stream that a snapshot doesn't need.
    pub fn contact_log(&self) -> ContactLog {
        self.book_without_text().into_log()
    }

    /// Returns the book without the members' addresses and words, which are free text.
    fn book_without_text(&self) -> RequestBook {
        let mut requests = Vec::new();
        let mut notes = Vec::new();
        let mut status = Vec::new();
        let mut openings = Vec::new();
        let mut contacts = Vec::new();
        let mut forms = Vec::new();
        for OpenedBatch { batch, exposure } in self.opened_batches() {
            contacts.extend(batch.contacts);
            forms.extend(batch.form);
            openings.extend(batch.opening);
            requests.extend(batch.requests.into_iter().map(|it| SentRequest { exposure, ..it }));
            notes.extend(batch.notes);
            for mut request in batch.status {
                request.sent.exposure = exposure;
                status.push(request);
            }
        }
        let is_kept = |request: &SentRequest| {
            self.control().takes_replies(request.review)
                && request.member.is_none_or(|it| !self.control().erasure.erased.contains(&it))
        };
        requests.retain(is_kept);
        status.retain(|it| is_kept(&it.sent));
        contacts.retain(|it| !self.control().erasure.erased.contains(&it.member));
        let mut book = RequestBook::new(requests).with_notes(notes).with_openings(openings);
        book.status_requests = status;
        book.contacts = contacts;
        book.forms = forms;
        book
    }

    /// Makes sure that each of `asked` has a request in `review`.
    ///
    /// A member keeps their code, unless the address changes or the code is
    /// [exposed](RequestExposure).
    pub fn record_requests(
        &mut self,
        review: ReviewId,
        asked: &[AskedMember],
        now: Timestamp,
    ) -> Result<RequestBook, WriteError> {
        self.record_with_settings(review, asked, RequestSettings::default(), now)
    }

    /// Like [`Self::record_requests`]. The same entry keeps `settings`.
    pub fn record_with_settings(
        &mut self,
        review: ReviewId,
        asked: &[AskedMember],
        settings: RequestSettings,
        now: Timestamp,
    ) -> Result<RequestBook, WriteError> {
        let opening = settings.opening.map(|it| it.trim().to_owned());
        self.in_transaction(|it| {
            it.snapshot().may(Permission::ImportReplies)?;
            let batch =
                RequestBatch { opening, form: settings.form, ..it.new_batch(review, asked, now)? };
            it.write_batch(review, batch, now)
        })?;
        Ok(self.read_fully(Self::request_book)?)
    }

    /// Records a new request for status to each of `asked`. `review` may be closed.
    pub fn record_status_requests(
        &mut self,
        review: ReviewId,
        asked: Vec<AskedOwner>,
        now: Timestamp,
    ) -> Result<RequestBook, WriteError> {
        let mut members = Vec::new();
        let mut status = Vec::new();
        for AskedOwner { owner, address, actions } in asked {
            let (member, name, address) = match owner {
                ActionAssignee::Named(name) => (None, name, address.trim().to_owned()),
                ActionAssignee::Member(member) => {
                    let address = Some(address);
                    members.push(AskedMember { member, address, route: None, entry: None });
                    (Some(member), String::new(), String::new())
                }
            };
            let secret = self.crypto.random_bytes()?;
            let exposure = RequestExposure::None;
            let sent = SentRequest { review, member, address, secret, exposure };
            status.push(StatusRequest { sent, name, written: now, actions });
        }
        self.in_transaction(|it| {
            it.snapshot().may(Permission::ImportReplies)?;
            let batch = RequestBatch { status, ..it.new_batch(review, &members, now)? };
            it.write_batch(review, batch, now)
        })?;
        Ok(self.read_fully(Self::request_book)?)
    }

    /// Keeps route and addresses of `guests`, in the running transaction.
    pub(super) fn write_routes(
        &mut self,
        review: ReviewId,
        route: AnswerRoute,
        guests: Vec<Contact>,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let mut asked = Vec::new();
        for Contact { name, address } in guests {
            let mut members =
                self.control().members.values().filter(|it| it.guest && it.removed.is_none());
            let member = members
                .find(|it| is_same_name(&it.name, &name))
                .ok_or(Refusal::AssignedStranger)?
                .id;
            self.assign_late_guest(review, member, now)?;
            let address = (!address.is_empty()).then_some(address);
            asked.push(AskedMember { member, address, route: Some(route), entry: None });
        }
        let batch = self.new_batch(review, &asked, now)?;
        self.write_batch(review, batch, now)
    }

    fn new_batch(
        &mut self,
        review: ReviewId,
        asked: &[AskedMember],
        now: Timestamp,
    ) -> Result<RequestBatch, WriteError> {
        let book = self.request_book();
        let mut batch = RequestBatch::default();
        for request in asked {
            let member = request.member;
            let known = book.address(review, request.member);
            let address = request.address.as_deref().unwrap_or(known).trim();
            let latest = book.latest(review, Some(member));
            let exposure = RequestExposure::None;
            if latest.is_none_or(|it| it.address != address || it.exposure != exposure) {
                let address = address.to_owned();
                let secret = self.crypto.random_bytes()?;
                batch.requests.push(SentRequest {
                    review,
                    member: Some(member),
                    address,
                    secret,
                    exposure,
                });
            }
            batch.notes.extend(request.to_note(review));
            let change = (latest.is_some() && address != known)
                .then(|| ContactEntry::new(ContactEvent::AddressChanged, now));
            for entry in change.into_iter().chain(request.entry.clone()) {
                let id = u64::from_le_bytes(self.crypto.random_bytes()?);
                batch.contacts.push(ContactNote { id, review, member, entry });
            }
        }
        Ok(batch)
    }

    fn write_batch(
        &mut self,
        review: ReviewId,
        mut batch: RequestBatch,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let assessment = self.control().review(review).ok_or(Refusal::NoReview)?.assessment;
        if batch.requests.is_empty()
            && batch.notes.is_empty()
            && batch.status.is_empty()
            && batch.opening.is_none()
            && batch.contacts.is_empty()
            && batch.form.is_none()
        {
            return Ok(());
        }
        // Addresses are free text, so that they can be erased.
        for request in batch.requests.iter_mut().filter(|it| !it.address.is_empty()) {
            let Some(member) = request.member else { continue };
            let subject = Subject::Address(request.code());
            let address = std::mem::take(&mut request.address);
            self.append_text(
                FreeTextScope::Confidential(review).of(member),
                subject,
                address,
                now,
            )?;
        }
        for note in batch.contacts.iter().filter(|it| !it.entry.words.is_empty()) {
            let stream = FreeTextScope::Confidential(review).of(note.member);
            self.append_text(stream, Subject::Contact(note.id), note.entry.words.clone(), now)?;
        }
        self.seal_batch(assessment, batch, now)
    }

    /// Writes an entry.
    fn seal_batch(
        &mut self,
        assessment: AssessmentId,
        batch: RequestBatch,
        now: Timestamp,
    ) -> Result<(), WriteError> {
        let earlier = self.opened_batches();
        let sort_key = earlier.last().map_or(0, |it| it.batch.sort_key).saturating_add(1);
        let key = self.sealing_key(Audience::Facilitators, now)?;
        let content = to_postcard(&RequestBatch { sort_key, ..batch });
        let sealed = key.seal(self.crypto.random_bytes()?, &batch_context(assessment), &content);
        let edit = DossierEdit::Requests { key: key.id(), sealed: BASE64.encode(&sealed) };
        self.write_dossier(assessment, &[edit], now).map(drop)
    }

    /// Returns the devices that the group key `key` has reached. Copies by members who never were
    /// facilitators can only be forgeries.
    fn receivers_of(&self, key: KeyId) -> impl Iterator<Item = DeviceId> {
        let holders = self.state.keys.holders(key, |it| was_facilitator(self.control(), it));
        holders
            .into_iter()
            .filter_map(|it| if let Holder::Device(device) = it { Some(device) } else { None })
    }

    /// Returns the entries of all dossiers that this device can open, the oldest first.
    fn opened_batches(&self) -> Vec<OpenedBatch> {
        let control = self.control();
        let mut opened = Vec::new();
        // Finding an exposure reads all members and keys, and most entries share their key and
        // author.
        let mut exposures: BTreeMap<(KeyId, DeviceId), RequestExposure> = BTreeMap::new();
        for assessment in control.assessments.keys() {
            let Some(dossier) = self.state.views.dossier(*assessment) else { continue };
            for (id, entry) in dossier.sealed_requests() {
                let Some(key) = self.state.keys.keyring.get(&id) else { continue };
                let Some(content) = open_entry(key, *assessment, &entry.value) else { continue };
                let Some(batch) = decode_exact(&content) else { continue };
                let exposure = *exposures.entry((id, entry.device)).or_insert_with(|| {
                    let holders = self.receivers_of(id).chain([entry.device]);
                    holders.map(|it| exposure_to(control, it)).max().unwrap_or_default()
                });
                opened.push(OpenedBatch { batch, exposure });
            }
        }
        opened.sort_by_key(|opened| opened.batch.sort_key);
        opened
    }
}

/// Returns the associated data with which the entries of an assessment are sealed.
fn batch_context(assessment: AssessmentId) -> Vec<u8> {
    [b"muster requests v1".as_slice(), assessment.as_bytes()].concat()
}

fn open_entry(key: &ContentKey, assessment: AssessmentId, text: &str) -> Option<Vec<u8>> {
    let sealed = BASE64.decode(text.as_bytes()).ok()?;
    key.open(&batch_context(assessment), &sealed)
}

/// Returns the exposure of a request that `holder` can open.
fn exposure_to(control: &ControlState, holder: DeviceId) -> RequestExposure {
    if control.key_holders(Role::Facilitator).any(|it| it.device == holder) {
        return RequestExposure::None;
    }
    match control.member_id_of(&holder).and_then(|it| control.members.get(&it)) {
        Some(it) if it.removed.is_some() || it.role < Role::Facilitator => {
            RequestExposure::FormerFacilitator
        }
        Some(_) | None => RequestExposure::FormerDevice,
    }
}
