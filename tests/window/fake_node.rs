//! A fake node for tests of the window: a fixed node state, and a list of the requests it received.

use std::{
    any::Any,
    cell::{Ref, RefCell, RefMut},
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
    sync::Arc,
};

use muster_base::{
    ids::{
        AssessmentId, DeviceId, EditId, EnvelopeId, FrameworkHash, MemberId, ReviewId, WorkspaceId,
    },
    time::{Date, Timestamp},
};
use muster_core::{
    text::advice::Advice,
    use_case::node_calls::{NoteHandouts, RecordRequests},
};
use muster_intake::ask::Ask;
use muster_model::{
    content::edit::Edit,
    control::{
        Assessment, Member, ReviewState,
        history_event::{EventKind, HistoryLine},
        op::{DeviceCard, Role, Secrecy},
    },
    intent::Changeset,
    snapshot::{
        LaneAccess, LaneView, Review, ReviewContent, Workspace, reports::PastReports,
        visible::Visible,
    },
};
use muster_report::{
    actions::{SavePlan, make_plan_file},
    make_report,
    share::{ReportWritten, ShareReport},
};
use muster_scoring::answer::{AnswerState, AnswerVersion};
use muster_sync::{
    format::{
        address::NetworkMode,
        direct_sync::DirectSync,
        keys::identity::{Identity, SignedStatement},
        request_book::{
            AskedMember, ContactNote, RequestBook, RequestExposure, RequestNote, SentRequest,
        },
    },
    node::{
        command::{Committed, SyncSummary},
        state::{NodeEvent, NodeState, PeerDevice, SyncState, SyncedWorkspace, UnopenedWorkspace},
    },
};
use muster_window::bridge::{
    AnyCall, Call, NodeBridge, Request,
    requests::{
        ReadGuestHistory, ReadRequestBook, ReadUnsavedText, Run, Save, Sign, SyncBeforeRemoval,
    },
};

/// State of the fake node, and the requests it received.
#[derive(Debug, Default)]
pub(super) struct FakeNodeState {
    /// Milliseconds by which the clock is past [`NOW`].
    pub(super) elapsed: u64,
    /// State that the window shows.
    pub(super) node_state: Arc<NodeState>,
    /// Received requests, in order.
    requested: Vec<String>,
    /// Requests without a reply, oldest first. Each is a [`Call`].
    unanswered: Vec<Box<dyn Any>>,
    /// Whether requests that usually get their reply immediately wait for the test, too.
    pub(super) is_slow: bool,
    /// Events that the window hasn't received yet.
    pub(super) events: Vec<NodeEvent>,
    /// Unsaved text of each workspace, as the window last stored it.
    pub(super) unsaved_texts: BTreeMap<WorkspaceId, Vec<u8>>,
    /// Requests to guests that the window has recorded.
    sent_requests: Vec<SentRequest>,
    request_notes: Vec<RequestNote>,
    contacts: Vec<ContactNote>,
    openings: Vec<String>,
    /// Whether the node has crashed, so that `is_alive` returns `false`.
    pub(super) broken: bool,
    /// Changesets that were committed, in order.
    pub(super) changesets: Vec<Changeset>,
    /// Number of `changesets`, from the first, that were applied to the node's state.
    saved: usize,
    /// Number of `changesets`, from the first, that were reported to the window as saved.
    reported: usize,
    /// Whether every change is applied and reported immediately.
    pub(super) saves_immediately: bool,
}

impl FakeNodeState {
    /// Applies the next requested change to the node's state. It must consist of answers, or submit
    /// them.
    pub(super) fn save_next(&mut self) {
        let Some(changeset) = self.changesets.get(self.saved).cloned() else { return };
        self.saved += 1;
        let edits = changeset.edits().iter().filter(|it| !matches!(it, Edit::Submit(_)));
        edits.for_each(|it| self.save_answers(it));
    }

    fn save_answers(&mut self, edit: &Edit) {
        let Edit::Answer { review, answers } = edit else { panic!("not an answer: {edit:?}") };
        let node_state = Arc::make_mut(&mut self.node_state);
        let synced_workspace = node_state.workspaces.get_mut(&workspace_id(1)).unwrap();
        let mut workspace = Workspace::clone(synced_workspace.workspace.unredacted());
        let review = Arc::make_mut(workspace.reviews.get_mut(review).unwrap());
        let lane = review.lanes.get_mut(&workspace.me.unwrap()).unwrap();
        for (question, answer) in answers {
            let answer = answer.clone().map(Into::into);
            let now = AnswerVersion {
                answer,
                device: None,
                at: NOW,
                change: EditId::from_bytes([1; 32]),
                level: None,
                is_confidential: false,
            };
            let answer_state = AnswerState { now, conflicting_values: Vec::new() };
            Arc::make_mut(&mut lane.answers).insert(question.clone(), answer_state);
        }
        lane.counted = Arc::clone(&lane.answers);
        Arc::make_mut(synced_workspace).workspace = Visible::for_user(Arc::new(workspace));
    }

    /// Reports the next applied change to the window as saved.
    pub(super) fn report_next(&mut self) {
        if self.reported < self.saved {
            self.take_call::<Save>().unwrap().responder.respond(Ok(Committed::default()));
            self.reported += 1;
        }
    }

    /// Applies and reports all requested changes.
    pub(super) fn save_all(&mut self) {
        while self.reported < self.changesets.len() {
            self.save_next();
            self.report_next();
        }
    }

    /// Removes an unanswered request of the type `R`: the oldest change, or the latest of other
    /// requests.
    pub(super) fn take_call<R: Request>(&mut self) -> Option<Call<R>> {
        let is_wanted = |index: &usize| self.unanswered[*index].is::<Call<R>>();
        let mut positions = (0..self.unanswered.len()).filter(is_wanted);
        let position = if R::IS_CHANGE { positions.next() } else { positions.next_back() }?;
        self.unanswered.remove(position).downcast().ok().map(|it| *it)
    }

    /// Replies to the request that just arrived, if it has the type `R`. Returns whether it did.
    fn answer<R: Request>(&mut self, reply: impl FnOnce(&mut Self, R) -> R::Reply) -> bool {
        let is_latest = self.unanswered.last().is_some_and(|it| it.is::<Call<R>>());
        if is_latest {
            let Call { request, responder } = self.take_call::<R>().unwrap();
            responder.respond(Ok(reply(self, request)));
        }
        is_latest
    }

    /// Replies to the request that just arrived, if tests don't check requests of its type. Returns
    /// whether it did.
    fn answer_routine_request(&mut self) -> bool {
        self.answer(|node, it: ReadUnsavedText| {
            node.unsaved_texts.get(&it.workspace).cloned().unwrap_or_default()
        }) || self.answer(|_, it: Sign| SignedStatement::sign(identity().signer(), &it.bytes))
            || self.answer(|_, _: ReadGuestHistory| Arc::default())
            || self.answer(|node, _: ReadRequestBook| node.request_book())
            || self.answer(|node, Run(it): Run<Ask>| {
                let workspace = it.workspace.id;
                let review = it.review.id;
                let settings = it.settings();
                let request = RecordRequests { workspace, review, asked: it.requests(), settings };
                it.write_files(node.record_requests(&request), &[].into()).unwrap()
            })
            || self.answer(|_, Run(it): Run<ShareReport>| {
                let report = make_report(it.source(), &it.options, it.format).unwrap();
                std::fs::write(it.file.as_ref().unwrap(), &report.bytes).unwrap();
                ReportWritten {
                    size: report.bytes.len() as u64,
                    report,
                    has_template: false,
                    version: None,
                    unrecorded: None,
                    unusable_photos: Vec::new(),
                    files: None,
                }
            })
            || self.answer(|node, Run(it): Run<SavePlan>| {
                let plan =
                    make_plan_file(it.source(), Some(&node.request_book()), it.format, it.today)
                        .unwrap();
                std::fs::write(&it.file, &plan.bytes).unwrap();
                plan
            })
            || self.answer(|node, Run(it): Run<NoteHandouts>| {
                node.sync_mut(it.workspace).handouts.add(it.handouts.clone());
            })
            || self.answer(|node, Run(it): Run<RecordRequests>| node.record_requests(&it))
            || self.answer(|node, it: SyncBeforeRemoval| node.sync_with_online_peers(it.workspace))
    }

    fn record_requests(&mut self, request: &RecordRequests) -> Arc<RequestBook> {
        self.openings.extend(request.settings.opening.clone());
        self.request_notes.extend(request.asked.iter().filter_map(|it| it.to_note(request.review)));
        for AskedMember { member, entry, .. } in request.asked.clone() {
            let id = self.contacts.len().try_into().unwrap();
            self.contacts.extend(entry.map(|entry| ContactNote {
                id,
                review: request.review,
                member,
                entry,
            }));
        }
        let known = self.request_book();
        self.sent_requests.extend(request.asked.iter().map(|it| {
            let id = it.member.as_bytes();
            SentRequest {
                review: request.review,
                member: Some(it.member),
                address: it
                    .address
                    .as_deref()
                    .unwrap_or_else(|| known.address(request.review, it.member))
                    .to_owned(),
                secret: std::array::from_fn(|index| id[index % id.len()]),
                exposure: RequestExposure::None,
            }
        }));
        let book = self.request_book();
        self.sync_mut(request.workspace).contact_log =
            Arc::new(RequestBook::clone(&book).into_log());
        book
    }

    pub(super) fn sync_mut(&mut self, workspace: WorkspaceId) -> &mut SyncState {
        let synced = Arc::make_mut(&mut self.node_state).workspaces.get_mut(&workspace).unwrap();
        &mut Arc::make_mut(synced).sync
    }

    fn request_book(&self) -> Arc<RequestBook> {
        let mut book = RequestBook::new(self.sent_requests.clone());
        book.contacts.clone_from(&self.contacts);
        Arc::new(book.with_notes(self.request_notes.clone()).with_openings(self.openings.clone()))
    }

    fn sync_with_online_peers(&self, workspace: WorkspaceId) -> Option<SyncSummary> {
        let peers = &self.node_state.workspaces[&workspace].sync.peers;
        let reached = peers.iter().filter(|(_, it)| it.online).map(|(device, _)| *device).collect();
        (!peers.is_empty()).then(|| SyncSummary { reached, idle: true, ..SyncSummary::default() })
    }
}

/// Expected value of [`FakeNode::requested`] if the window has sent no request.
pub(super) const NO_REQUESTS: [&str; 0] = [];

/// A bridge that the window and the test share: the window sends requests, the test reads and
/// answers them.
#[derive(Debug, Clone, Default)]
pub(super) struct FakeNode(Rc<RefCell<FakeNodeState>>);

impl FakeNode {
    pub(super) fn new(node_state: NodeState) -> Self {
        let node = FakeNodeState { node_state: Arc::new(node_state), ..FakeNodeState::default() };
        Self(Rc::new(RefCell::new(node)))
    }

    pub(super) fn state(&self) -> Ref<'_, FakeNodeState> {
        self.0.borrow()
    }

    pub(super) fn state_mut(&self) -> RefMut<'_, FakeNodeState> {
        self.0.borrow_mut()
    }

    /// Replaces the state that the window shows, as if changes of other devices had arrived.
    pub(super) fn set_node_state(&self, node_state: NodeState) {
        self.state_mut().node_state = Arc::new(node_state);
    }

    /// Answers a request of the window. The window receives the reply before its next frame.
    pub(super) fn reply<R: Request>(&self, reply: Result<R::Reply, Advice>) {
        let call = self.state_mut().take_call::<R>().expect("the window has sent such a request");
        call.responder.respond(reply);
    }

    /// Returns all requests so far as debug text, such as `Edit { workspace: …, edit: Submit(…) }`.
    pub(super) fn requested(&self) -> Vec<String> {
        self.0.borrow().requested.clone()
    }
}

impl NodeBridge for FakeNode {
    fn poll(&mut self) -> Arc<NodeState> {
        Arc::clone(&self.0.borrow().node_state)
    }

    /// Replies immediately to routine requests. Lists all others in `requested`, for the test to
    /// answer.
    fn send(&mut self, call: Box<dyn AnyCall>) {
        let mut node = self.0.borrow_mut();
        let text = format!("{call:?}");
        let call: Box<dyn Any> = call;
        if let Some(Call { request: Save(prepared, _), .. }) = call.downcast_ref::<Call<Save>>() {
            let workspace = prepared.workspace_id().unwrap();
            let changeset = prepared.changes();
            let describe = |edit| format!("Edit {{ workspace: {workspace:?}, edit: {edit:?} }}");
            node.requested.extend(changeset.edits().iter().map(describe));
            node.changesets.push(changeset.clone());
            node.unanswered.push(call);
            if node.saves_immediately {
                node.save_all();
            }
            return;
        }
        node.unanswered.push(call);
        if node.is_slow || !node.answer_routine_request() {
            node.requested.push(text);
        }
    }

    fn store_unsaved_text(&mut self, workspace: WorkspaceId, text: Vec<u8>) {
        self.0.borrow_mut().unsaved_texts.insert(workspace, text);
    }

    fn events(&mut self) -> Vec<NodeEvent> {
        std::mem::take(&mut self.0.borrow_mut().events)
    }

    fn is_alive(&self) -> bool {
        !self.0.borrow().broken
    }

    fn now(&self) -> Timestamp {
        NOW.plus_millis(self.0.borrow().elapsed)
    }

    fn stop(&mut self) {}
}

/// Identity of the user's device, which signs.
pub(super) fn identity() -> Identity {
    Identity::from_seed([7; 32])
}

/// Time of the fake node: 2026-11-21 09:00 UTC.
pub(super) const NOW: Timestamp = Timestamp(1_795_251_600_000);

/// Returns the id of workspace number `number`.
pub(super) fn workspace_id(number: u8) -> WorkspaceId {
    WorkspaceId::from_bytes([number; 32])
}

/// Returns the device of the member at `position` in workspace number `workspace`.
pub(super) fn device_id(workspace: u8, position: usize) -> DeviceId {
    DeviceId::from_bytes([workspace.wrapping_mul(16) + u8::try_from(position).unwrap(); 32])
}

fn members(number: u8, people: &[&str]) -> BTreeMap<MemberId, Member> {
    people
        .iter()
        .enumerate()
        .map(|(position, name)| {
            let device = device_id(number, position);
            let card = DeviceCard {
                device,
                recipient: String::new(),
                endpoint: *device.as_bytes(),
                name: "Laptop".to_owned(),
                recorder: None,
            };
            let member = Member {
                id: MemberId::of_first_device(device),
                name: (*name).to_owned(),
                role: if position == 0 { Role::Owner } else { Role::Respondent },
                devices: vec![card],
                guest: false,
                joined: NOW,
                demoted: None,
                seniority: position,
                removed: None,
                is_erased: false,
            };
            (member.id, member)
        })
        .collect()
}

/// Returns workspace number `number` with members of these names. The first one is the user and its
/// owner.
pub(super) fn workspace(number: u8, name: &str, people: &[&str]) -> Workspace {
    let members = members(number, people);
    Workspace {
        id: workspace_id(number),
        name: name.to_owned(),
        marks: BTreeMap::new(),
        names_over_time: BTreeMap::new(),
        news: muster_model::snapshot::news::DeviceNews::default(),
        me: Some(MemberId::of_first_device(device_id(number, 0))),
        device: device_id(number, 0),
        members,
        invites: BTreeMap::new(),
        requests: BTreeMap::new(),
        frameworks: BTreeMap::new(),
        assessments: BTreeMap::new(),
        erased_reviews: [].into(),
        reports: PastReports::default(),
        settings: BTreeMap::new(),
        plans: BTreeMap::new(),
        reviews: BTreeMap::new(),
        removed_reviews: BTreeMap::new(),
        own_sealed_answers: BTreeSet::new(),
        compatibility: muster_model::snapshot::compatibility::Compatibility::default(),
        sign_offs: BTreeMap::new(),
        events: vec![HistoryLine {
            op: EnvelopeId::from_bytes([9; 32]),
            // Each workspace was founded two hours before the previous one.
            at: Timestamp(NOW.0 - u64::from(number) * 7_200_000),
            by: None,
            device: DeviceId::from_bytes([9; 32]),
            what: muster_model::control::history_event::HistoryEvent {
                who: None,
                kind: EventKind::Founded("Northwind".to_owned()),
            },
            reject_reason: None,
        }]
        .into(),
        warnings: Vec::new(),
        expired: Vec::new(),
        device_exit: None,
        is_provisional: false,
    }
}

/// Gives the user `role`.
pub(super) fn set_own_role(workspace: &mut Workspace, role: Role) {
    let me = workspace.me.unwrap();
    workspace.members.get_mut(&me).unwrap().role = role;
}

/// Opens a review `title` in `workspace`, with a lane for each member.
pub(super) fn open_review(
    workspace: &mut Workspace,
    title: &str,
    secrecy: Secrecy,
    state: ReviewState,
) {
    let assessment = AssessmentId::from_bytes([7; 16]);
    workspace.assessments.insert(
        assessment,
        Assessment {
            id: assessment,
            framework: FrameworkHash::from_bytes([9; 32]),
            title: "Security programme".to_owned(),
            scope: "Whole organisation".to_owned(),
            created: NOW,
        },
    );
    let lanes = workspace.members.keys().map(|id| {
        let access = if Some(*id) == workspace.me { LaneAccess::Mine } else { LaneAccess::Sealed };
        let lane = LaneView {
            member: *id,
            access,
            submitted: None,
            answers: Arc::default(),
            counted: Arc::default(),
            late: BTreeSet::new(),
            alarm: None,
            drafts: None,
            notes: BTreeMap::new(),
        };
        (*id, lane)
    });
    let review = Review {
        id: ReviewId::from_bytes([3; 16]),
        assessment,
        title: title.to_owned(),
        secrecy,
        state,
        due: Date::new(2026, 12, 15),
        opened: NOW,
        revealed: (state == ReviewState::Revealed).then_some(NOW),
        date: None,
        ordinal: 0,
        as_of: NOW.date(),
        assignments: BTreeMap::new(),
        late_submissions: BTreeSet::new(),
        corrections: Vec::new(),
        withheld: None,
        amendments: Vec::new(),
        fixed_names: None,
        summary: None,
        content: ReviewContent {
            settings: muster_scoring::answer::setting::ReviewSettings::default(),
            sealed: true,
            lanes: lanes.collect(),
            ..ReviewContent::default()
        }
        .into(),
    };
    workspace.reviews.insert(review.id, Arc::new(review));
}

/// Returns a sync status in which two changes exist only on the user's device. The second member
/// has all changes and is online, the third was seen an hour ago, and further ones were never
/// connected.
pub(super) fn sync_state(workspace: &Workspace, mode: NetworkMode) -> SyncState {
    let mut sync = SyncState { mode, only_here: 2, ..SyncState::default() };
    sync.switches.direct = (mode == NetworkMode::Lan).then_some(DirectSync::LocalNetwork);
    sync.safety.key = muster_sync::store::KeyProtection::Keychain;
    for member in workspace.members.values().filter(|it| Some(it.id) != workspace.me) {
        let is_second = member.seniority == 1;
        let peer = PeerDevice {
            online: is_second && mode != NetworkMode::Off,
            last_seen: (member.seniority < 3).then_some(Timestamp(NOW.0 - 3_600_000)),
            has_everything: is_second,
            ..offline_peer(member.id)
        };
        if let Some(card) = member.devices.first() {
            sync.peers.insert(card.device, peer);
        }
    }
    sync
}

/// Returns a device of `member` that is offline and has never been seen.
pub(super) fn offline_peer(member: MemberId) -> PeerDevice {
    PeerDevice {
        has_current_key: true,
        unsent: BTreeMap::new(),
        member,
        online: false,
        last_seen: None,
        has_everything: false,
        has_more: false,
        fingerprints: [].into(),
        lacks: 0,
        was_connected: true,
        transport: None,
        other_format: None,
        last_disconnect: None,
    }
}

/// Returns a node state with these workspaces and their network modes.
pub(super) fn node_state(workspaces: Vec<(Workspace, NetworkMode)>) -> NodeState {
    let synced_workspaces = workspaces.into_iter().map(|(workspace, mode)| {
        let sync = sync_state(&workspace, mode);
        (
            workspace.id,
            Arc::new(SyncedWorkspace { workspace: Visible::for_user(Arc::new(workspace)), sync }),
        )
    });
    NodeState { workspaces: synced_workspaces.collect(), ..NodeState::default() }
}

/// Returns three workspaces (with an open review, a closed review and none) and a damaged one.
pub(super) fn several_workspaces() -> NodeState {
    let people = ["Mara Okafor", "Jonas Weber", "Li Na", "Priya Raman", "Tom Brandt", "Ana Ruiz"];
    let mut hospitals = workspace(1, "Northwind Hospitals", &people);
    open_review(&mut hospitals, "2026 H2", Secrecy::Blind, ReviewState::Open);
    let mut logistics = workspace(2, "Harbour Logistics", &people[..3]);
    open_review(&mut logistics, "2026 H1", Secrecy::Open, ReviewState::Closed);
    let library = workspace(3, "City Library", &people[..1]);
    let mut node_state = node_state(vec![
        (hospitals, NetworkMode::Lan),
        (logistics, NetworkMode::Off),
        (library, NetworkMode::Off),
    ]);
    node_state.unopened.push(UnopenedWorkspace {
        path: "/home/mara/muster/old".into(),
        sentence: "its database ends in the middle of a page".to_owned(),
        locked: None,
        needs_keychain: false,
        is_in_use: false,
    });
    node_state
}

/// Returns workspace number 7, whose key file is under a passphrase.
pub(super) fn locked_workspace() -> UnopenedWorkspace {
    UnopenedWorkspace {
        path: "/home/mara/muster/0707".into(),
        sentence: "its key file is under a passphrase".to_owned(),
        locked: Some(workspace_id(7)),
        needs_keychain: false,
        is_in_use: false,
    }
}

/// Returns the state of a device that has only the example.
pub(super) fn example_state(mode: NetworkMode) -> NodeState {
    let example = workspace(1, "Example: Saltmere Ferries", &["Mara Okafor", "Jonas Weber"]);
    let mut state = node_state(vec![(example, mode)]);
    state.workspaces.values_mut().for_each(|it| Arc::make_mut(it).sync.is_example = true);
    state
}
