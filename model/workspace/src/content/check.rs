//! The checks of a series. Each is a record of its own, which no other check overwrites.
//!
//! A check *stands* until it is retested or withdrawn. Of the standing checks of a question, the
//! lowest counts.
//!
//! It is one follow-up of the dossier, under its own id, so checks of two devices never collide. It
//! names those that it retests, and its place in the series. Its files are stored before it.
//!
//! A new edition copies every check. A facilitator's device copies those that reach the old edition
//! afterwards.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    fmt,
    ops::Deref,
    sync::Arc,
};

use muster_base::{
    encoding::to_postcard,
    ids::{CheckId, FileId, MemberId, Name, NodeId, OptionId, ReviewId},
    time::Date,
};
use muster_scoring::{
    answer::{
        evidence::{Evidence, FileRef},
        judgement::Check,
    },
    framework::Framework,
};
use serde::{Deserialize, Serialize};

use crate::{
    content::action::{FollowUpEntry, FollowUpKey, FollowUpValue},
    legacy::checks::LegacyChecks,
};

/// The time of a check relative to its review, the earliest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckStage {
    /// Format 3 copied it from the previous review.
    Before,
    During,
    After,
}

/// A time in a series. Reviews have an order, so it needs no clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CheckPlace {
    pub review: ReviewId,
    pub stage: CheckStage,
}

impl CheckPlace {
    /// The place of checks whose review wasn't copied into this workspace.
    pub const BEFORE_ALL_REVIEWS: Self = Self::after(ReviewId::from_bytes([0; 16]));

    pub const fn during(review: ReviewId) -> Self {
        Self { review, stage: CheckStage::During }
    }

    pub const fn after(review: ReviewId) -> Self {
        Self { review, stage: CheckStage::After }
    }
}

/// The result of a check, without its author and files.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckOutcome {
    pub level: OptionId,
    pub date: Date,
    pub seen: String,
}

impl From<&Check> for CheckOutcome {
    fn from(check: &Check) -> Self {
        Self { level: check.level.clone(), date: check.date, seen: check.seen.clone() }
    }
}

impl CheckOutcome {
    /// Returns whether it is the result of `check`.
    pub fn is_of(&self, check: &Check) -> bool {
        self.level == check.level && self.date == check.date && self.seen == check.seen
    }
}

/// The stored form of a check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckRecord {
    pub question: NodeId,
    pub check: Check,
    pub place: CheckPlace,
    /// Higher than that of each check of the question that its author had seen.
    pub position: usize,
    /// The earlier checks that examined the same thing, and no longer stand.
    pub retests: BTreeSet<CheckId>,
    /// The finding for which it was recorded. A finding that it leads to
    /// [claims](super::finding::FindingRecord::claimed_checks) it instead.
    pub finding: Option<Name>,
    /// The last member other than its author who has corrected it.
    pub corrected_by: Option<MemberId>,
    /// The time from which it is withdrawn. Reviews before that still count it.
    pub withdrawn: Option<CheckPlace>,
}

impl CheckRecord {
    /// Returns a check that retests no other, and belongs to no finding.
    pub fn new(question: NodeId, check: Check, place: CheckPlace, position: usize) -> Self {
        Self {
            question,
            check,
            place,
            position,
            retests: BTreeSet::new(),
            finding: None,
            corrected_by: None,
            withdrawn: None,
        }
    }

    /// Returns the follow-up that stores it as the check `id`.
    pub fn into_follow_up(self, id: CheckId) -> FollowUpEntry {
        (FollowUpKey::CheckRecord(id), Some(FollowUpValue::CheckRecord(Box::new(self))))
    }

    /// Returns the number of its level; `None` if `framework` lacks its question or that level.
    pub(crate) fn level_number(&self, framework: &Framework) -> Option<usize> {
        framework.scale_of(framework.node(&self.question)?)?.level_number(&self.check.level)
    }
}

/// A file to attach to a check.
#[derive(Clone, PartialEq, Eq)]
pub struct CheckFile {
    /// Its name, without a path.
    pub name: String,
    pub bytes: Arc<[u8]>,
}

impl fmt::Debug for CheckFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "CheckFile({:?}, {} bytes)", self.name, self.bytes.len())
    }
}

impl CheckFile {
    /// Returns the evidence that refers to it, once it is stored as `id` under `key`.
    pub fn to_evidence(&self, id: FileId, key: [u8; 32]) -> Evidence {
        let size = u64::try_from(self.bytes.len()).unwrap_or(u64::MAX);
        Evidence::of_file(FileRef { id, key, size, name: self.name.clone() }, "", None)
    }
}

/// State of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckState {
    Standing,
    Retested,
    Withdrawn,
}

/// A check in a [`CheckLog`]. It dereferences to its record.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoggedCheck {
    pub id: CheckId,
    pub record: CheckRecord,
    pub state: CheckState,
    /// Whether it was translated from format 3 or 4, which didn't store its finding.
    pub(crate) is_legacy: bool,
}

impl Deref for LoggedCheck {
    type Target = CheckRecord;

    fn deref(&self) -> &CheckRecord {
        &self.record
    }
}

impl LoggedCheck {
    fn new(id: CheckId, record: CheckRecord) -> Self {
        let state =
            if record.withdrawn.is_some() { CheckState::Withdrawn } else { CheckState::Standing };
        Self { id, record, state, is_legacy: false }
    }

    pub fn stands(&self) -> bool {
        self.state == CheckState::Standing
    }

    pub fn is_withdrawn(&self) -> bool {
        self.state == CheckState::Withdrawn
    }
}

/// All checks of a series up to some time.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CheckLog {
    /// The checks of each question, the earliest first.
    questions: BTreeMap<NodeId, Vec<LoggedCheck>>,
    /// The number of each standing check's level.
    levels: BTreeMap<CheckId, usize>,
}

impl CheckLog {
    /// Returns all checks, by question and then the earliest first.
    pub fn all(&self) -> impl Iterator<Item = &LoggedCheck> + Clone {
        self.questions.values().flatten()
    }

    /// Returns the checks of `question`, the earliest first.
    pub fn of_question(&self, question: &NodeId) -> &[LoggedCheck] {
        self.questions.get(question).map_or_default(Vec::as_slice)
    }

    pub fn get(&self, id: CheckId) -> Option<&LoggedCheck> {
        self.all().find(|it| it.id == id)
    }

    /// Returns the checks of `question` that are neither retested nor withdrawn.
    pub fn standing(&self, question: &NodeId) -> impl Iterator<Item = &LoggedCheck> + use<'_> {
        self.of_question(question).iter().filter(|it| it.stands())
    }

    /// Returns the check that counts for `question`.
    pub fn lowest(&self, question: &NodeId) -> Option<&LoggedCheck> {
        self.lowest_among(self.of_question(question))
    }

    /// Returns the check that counts for each question that has one.
    pub fn all_lowest(&self) -> impl Iterator<Item = &LoggedCheck> {
        self.questions.values().filter_map(|it| self.lowest_among(it))
    }

    /// Returns the standing one of `checks` with the lowest level; of equal ones, the last.
    pub(crate) fn lowest_among<'a>(
        &self,
        checks: impl IntoIterator<Item = &'a LoggedCheck>,
    ) -> Option<&'a LoggedCheck> {
        let rated = checks.into_iter().filter_map(|it| Some((self.levels.get(&it.id)?, it)));
        rated.max_by_key(|(level, _)| Reverse(*level)).map(|(_, it)| it)
    }

    /// Returns the record of `check`, which was made of `question`.
    pub fn find(&self, question: &NodeId, check: &Check) -> Option<&LoggedCheck> {
        let outcome = CheckOutcome::from(check);
        self.of_question(question).iter().rfind(|it| outcome.is_of(&it.check))
    }

    /// Returns the checks that `check` retests, directly or through others.
    pub fn retested_by(&self, check: &LoggedCheck) -> impl Iterator<Item = &LoggedCheck> {
        let all = self.of_question(&check.question);
        let retested = find_retested(all, [check]);
        all.iter().filter(move |it| retested.contains(&it.id))
    }

    /// Returns an unused id for a new check. It is the same on every device, so that equal checks
    /// count once.
    pub(crate) fn free_id(&self, question: &NodeId, check: &Check) -> CheckId {
        let mut attempt = 0_usize;
        loop {
            let id = derive_id("muster check v1", &(question, check.date, &check.seen, attempt));
            if self.get(id).is_none() {
                return id;
            }
            attempt += 1;
        }
    }
}

pub(crate) fn derive_id(context: &str, value: &impl Serialize) -> CheckId {
    let mut bytes = [0; CheckId::LEN];
    let mut hasher = blake3::Hasher::new_derive_key(context);
    hasher.update(&to_postcard(value)).finalize_xof().fill(&mut bytes);
    CheckId::from_bytes(bytes)
}

/// Returns the ids of those of `all` that `retests` replace. A withdrawn check in between doesn't
/// break the chain: the later one still examined the same thing.
fn find_retested<'a>(
    all: &[LoggedCheck],
    retests: impl IntoIterator<Item = &'a LoggedCheck>,
) -> BTreeSet<CheckId> {
    let links: BTreeMap<_, _> = all.iter().map(|it| (it.id, &it.retests)).collect();
    let mut to_visit: Vec<CheckId> =
        retests.into_iter().flat_map(|it| it.retests.iter().copied()).collect();
    let mut found = BTreeSet::new();
    while let Some(id) = to_visit.pop() {
        if found.insert(id) {
            to_visit.extend(links.get(&id).copied().into_iter().flatten());
        }
    }
    found
}

/// All checks in a dossier.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoredChecks {
    /// Each check has several records if it was written concurrently.
    pub(crate) records: BTreeMap<CheckId, Vec<CheckRecord>>,
    pub(crate) legacy: LegacyChecks,
}

impl StoredChecks {
    /// Returns the checks at the places for which `ordinal` gives the position of their review.
    pub fn log(
        &self,
        framework: &Framework,
        ordinal: impl Fn(CheckPlace) -> Option<usize>,
    ) -> CheckLog {
        let time_of = |place: CheckPlace| {
            let is_first = place == CheckPlace::BEFORE_ALL_REVIEWS;
            Some((if is_first { 0 } else { ordinal(place)? + 1 }, place.stage))
        };
        let mut checks = BTreeMap::new();
        for (id, record) in self.legacy.translate(framework, time_of) {
            checks.insert(id, LoggedCheck { is_legacy: true, ..LoggedCheck::new(id, record) });
        }
        for (id, rivals) in &self.records {
            // An edit survives a withdrawal, and the lowest level counts until a person chooses.
            let counted = rivals.iter().min_by_key(|it| {
                (it.withdrawn.is_some(), it.level_number(framework).unwrap_or(usize::MAX))
            });
            if let Some(mut record) = counted.filter(|it| time_of(it.place).is_some()).cloned() {
                record.withdrawn.take_if(|it| time_of(*it).is_none());
                checks.insert(*id, LoggedCheck::new(*id, record));
            }
        }

        let mut log = CheckLog::default();
        for check in checks.into_values() {
            log.questions.entry(check.question.clone()).or_default().push(check);
        }
        for checks in log.questions.values_mut() {
            checks.sort_by_cached_key(|it| (time_of(it.place), it.position));
            let retested = find_retested(checks, checks.iter().filter(|it| !it.is_withdrawn()));
            for check in checks.iter_mut().filter(|it| it.stands()) {
                if retested.contains(&check.id) {
                    check.state = CheckState::Retested;
                } else if let Some(level) = check.level_number(framework) {
                    log.levels.insert(check.id, level);
                }
            }
        }
        log
    }

    /// Returns the files that are attached to any of the checks, each with the author of its check.
    pub fn files(&self) -> impl Iterator<Item = (MemberId, FileRef)> {
        let recorded = self.records.values().flatten().map(|it| &it.check);
        recorded.chain(self.legacy.checks()).flat_map(|check| {
            check.evidence.iter().filter_map(Evidence::file_ref).map(|file| (check.by, file))
        })
    }
}
