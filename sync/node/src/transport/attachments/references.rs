//! Files that readable answers and checks refer to, with their authors.

use std::{collections::BTreeMap, sync::Arc};

use muster_base::ids::{FileId, MemberId, NodeId, ReviewId};
use muster_model::{
    content::summary::FileOrigin,
    control::{Member, op::Role},
    snapshot::Workspace,
};
use muster_scoring::answer::{
    AnswerState,
    evidence::{Evidence, FileRef},
};

/// A file that a readable answer refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileReference {
    /// Its name and key; `None` while only the summaries of unread reviews list it.
    pub file: Option<FileRef>,
    /// Length of the plaintext in bytes, as claimed.
    pub size: u64,
    /// Member who attached it; the first, if there are several.
    pub member: MemberId,
    /// The entry with the most readers among those that refer to it.
    origin: FileOrigin,
}

impl FileReference {
    fn new(file: FileRef, member: MemberId, origin: FileOrigin) -> Self {
        Self { size: file.size, file: Some(file), member, origin }
    }

    /// Returns whether `reader` gets the key of the file.
    pub fn opens_for(&self, reader: &Member) -> bool {
        let is_facilitator = reader.role >= Role::Facilitator;
        match self.origin {
            FileOrigin::Check => true,
            FileOrigin::Answer => is_facilitator || reader.id == self.member,
            FileOrigin::Interview => is_facilitator,
        }
    }
}

type LaneAnswers = Arc<BTreeMap<NodeId, AnswerState>>;

/// All files that answers refer to. Only changed lanes are searched again.
#[derive(Debug, Default)]
pub(super) struct FileReferences {
    /// Result of the last search in each lane.
    lanes: BTreeMap<(ReviewId, MemberId), LaneFiles>,
    references: BTreeMap<FileId, FileReference>,
    /// Files that only the user's drafts refer to.
    pub(super) of_drafts: BTreeMap<FileId, FileRef>,
    /// If set, `references` relies on summaries, which may omit files.
    pub(super) has_unread_reviews: bool,
}

#[derive(Debug)]
struct LaneFiles {
    /// The answers that were searched: the lane's current ones, and those that count for the result
    /// (a late answer makes them differ). The lane is unchanged while both pointers are the same.
    answers: [LaneAnswers; 2],
    files: Vec<(FileRef, FileOrigin)>,
}

impl FileReferences {
    /// Searches `workspace` for references. Returns whether they changed.
    pub(super) fn update_references(&mut self, workspace: &Workspace) -> bool {
        let mut previous_lanes = std::mem::take(&mut self.lanes);
        let mut references = BTreeMap::new();
        let mut add = |id: FileId, reference: FileReference| {
            let origin = reference.origin;
            let first = references.entry(id).or_insert(reference);
            first.origin = first.origin.min(origin);
        };
        let (unread, read): (Vec<_>, Vec<_>) =
            workspace.reviews.values().partition(|it| it.is_unread());
        self.has_unread_reviews = !unread.is_empty();
        self.of_drafts.clear();
        for (member, file) in workspace.plans.values().flat_map(|it| it.checks.files()) {
            add(file.id, FileReference::new(file, member, FileOrigin::Check));
        }
        for review in read {
            for lane in review.lanes.values() {
                if lane.drafts.is_some() {
                    let files = find_files(std::slice::from_ref(&lane.answers));
                    self.of_drafts.extend(files.into_iter().map(|(file, _)| (file.id, file)));
                }
                let answers = [Arc::clone(lane.sent_answers()), Arc::clone(&lane.counted)];
                let is_unchanged = |it: &LaneFiles| {
                    it.answers.iter().zip(&answers).all(|(old, new)| Arc::ptr_eq(old, new))
                };
                let key = (review.id, lane.member);
                let lane_files = match previous_lanes.remove(&key).filter(is_unchanged) {
                    Some(unchanged) => unchanged,
                    None => LaneFiles { files: find_files(&answers), answers },
                };
                for (file, origin) in &lane_files.files {
                    add(file.id, FileReference::new(file.clone(), lane.member, *origin));
                }
                self.lanes.insert(key, lane_files);
            }
        }
        for it in unread.iter().flat_map(|it| &it.summary).flat_map(|it| &it.files) {
            add(
                it.id,
                FileReference { file: None, size: it.size, member: it.member, origin: it.origin },
            );
        }
        self.of_drafts.retain(|id, _| !references.contains_key(id));
        let changed = references != self.references;
        self.references = references;
        changed
    }

    pub(super) fn references(&self) -> &BTreeMap<FileId, FileReference> {
        &self.references
    }
}

/// Returns the files that answers refer to, also those of conflicting answers.
fn find_files(answers: &[LaneAnswers]) -> Vec<(FileRef, FileOrigin)> {
    let states = answers.iter().flat_map(|it| it.values());
    let values = states.flat_map(|it| std::iter::once(&it.now).chain(&it.conflicting_values));
    let mut files = Vec::new();
    for value in values {
        let origin = if value.is_confidential { FileOrigin::Interview } else { FileOrigin::Answer };
        let evidence = value.answer.iter().flat_map(|it| &it.evidence);
        files.extend(evidence.filter_map(Evidence::file_ref).map(|it| (it, origin)));
    }
    files
}
