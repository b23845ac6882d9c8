//! Reviews as they are shown: lanes, shared decisions and result. They are only computed again
//! after a change.
//!
//! The result of a closed review must not change. So it uses the dossier and roles as of its
//! closing. Targets are the exception, if no score depends on them: they are plans for the future,
//! and can still be set.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{
    derived::Lazy,
    ids::{AssessmentId, DeviceId, EditId, FrameworkHash, MemberId, NodeId, ReviewId, StreamId},
    map_diff,
    time::Date,
    work,
};
use muster_scoring::{
    answer::{
        AnswerState,
        setting::{ReviewSettings, Setting},
    },
    framework::Framework,
    score::{QuestionAnswers, ScoredReview, ScoringInputs},
};

use super::{
    HasLaneKey,
    documents::DocumentStore,
    fingerprint::{FingerprintInputs, fingerprint_text},
    free_text::ShownFreeText,
    lane::CachedLane,
    settings,
};
use crate::{
    content::{
        agreement::SharedDecision,
        check::{CheckLog, CheckStage},
    },
    control::{
        Amendment,
        fold::{ControlState, FoldedReview},
        op::Role,
    },
    document::DossierView,
    snapshot::{
        LaneAccess, LaneView, Review, ReviewContent, agreement_basis, collect_answers,
        rating::EarlierJudgement,
    },
};

pub(super) struct ReviewSource<'a> {
    pub(super) control: &'a ControlState,
    pub(super) documents: &'a DocumentStore,
    pub(super) free_text: &'a ShownFreeText,
    pub(super) frameworks: &'a BTreeMap<FrameworkHash, Arc<Framework>>,
    pub(super) me: Option<MemberId>,
    pub(super) readable: HasLaneKey<'a>,
}

impl ReviewSource<'_> {
    pub(super) fn my_role(&self) -> Option<Role> {
        self.control.members.get(&self.me?).map(|it| it.role)
    }

    /// Returns whether no person other than the user has Muster in this workspace, or an invitation
    /// that isn't revoked.
    fn is_only_reader(&self) -> bool {
        let control = self.control;
        let mut readers = control.members.values().filter(|it| !it.guest && it.removed.is_none());
        let mut tickets =
            control.invites.iter().filter(|&(id, _)| !control.guest_invites.contains(id));
        readers.all(|it| Some(it.id) == self.me)
            && tickets.all(|(_, it)| it.member.is_some() || !it.is_open())
    }

    /// Returns the value of [`Review::is_private`] for a review with `lanes`.
    fn is_private(&self, lanes: &BTreeMap<MemberId, LaneView>) -> bool {
        let is_mine = |it: &LaneView| Some(it.member) == self.me;
        let is_readable_guest = |lane: &LaneView| {
            lane.access != LaneAccess::Sealed
                && self.control.members.get(&lane.member).is_some_and(|it| it.guest)
        };
        if self.is_only_reader() {
            lanes.values().all(|it| is_mine(it) || is_readable_guest(it))
        } else {
            !lanes.is_empty() && lanes.values().all(is_mine)
        }
    }

    /// Returns the settings that count for a review: in a closed one, those at its closing.
    pub(super) fn review_settings(&self, folded: &FoldedReview) -> ReviewSettings {
        self.review_settings_at(folded.assessment, Some(folded.id), dossier_heads(folded))
    }

    /// Returns the reviews that `folded` may build on, the latest first.
    fn earlier_reviews(&self, folded: &FoldedReview) -> Vec<ReviewId> {
        let mut reviews: Vec<_> = self
            .control
            .reviews
            .values()
            .filter(|it| it.ordinal < folded.ordinal && it.removed.is_none())
            .collect();
        reviews.sort_by_key(|it| Reverse(it.ordinal));
        reviews.into_iter().map(|it| it.id).collect()
    }

    /// Reads the checks and ratings from before `folded`: for a finished review, those that it was
    /// finished with.
    fn earlier_judgement(
        &self,
        folded: &FoldedReview,
        settings: &ReviewSettings,
    ) -> EarlierJudgement {
        let dossier = self.documents.dossier(folded.assessment);
        let heads = dossier_heads(folded);
        let header = dossier.zip(heads).and_then(|(it, heads)| it.copy_header(folded.id, heads));
        let is_format_3 =
            heads.is_some() && header.is_none() && self.documents.has_signed_dossier(folded);
        let mut earlier = EarlierJudgement { is_format_3, ..EarlierJudgement::default() };
        let Some((dossier, framework)) = dossier.zip(review_framework(self, folded)) else {
            return earlier;
        };
        let is_imported = folded.date.is_some_and(|it| it.imported);
        let stored = dossier.checks(heads);
        let checks_until = |last: CheckStage| {
            stored.log(framework, |place| {
                let ordinal = self.control.reviews.get(&place.review)?.ordinal;
                // Format 3 copied the checks that counted, and an import has none from before it.
                let is_read = place.review == folded.id || !(is_format_3 || is_imported);
                (is_read && (ordinal, place.stage) <= (folded.ordinal, last)).then_some(ordinal)
            })
        };
        let before =
            if is_imported { CheckLog::default() } else { checks_until(CheckStage::Before) };
        earlier.set_checks(folded.id, &before, checks_until(CheckStage::During));
        if is_imported {
            return earlier;
        }
        let candidates = match heads {
            Some(_) => Vec::from_iter(header.and_then(|it| it.builds_on)),
            None => self.earlier_reviews(folded),
        };
        match candidates.into_iter().find_map(|it| Some((it, dossier.last_ratings(it, heads)?))) {
            Some((review, ratings)) => {
                earlier.builds_on = Some(review);
                earlier.ratings = ratings;
            }
            None => earlier.add_copies(settings),
        }
        earlier
    }

    /// Returns the settings to show, given the `counted` ones that the result is computed with.
    ///
    /// Both differ only in a closed review whose scores don't depend on targets: there the latest
    /// targets are shown.
    fn shown_settings(
        &self,
        folded: &FoldedReview,
        framework: Option<&Arc<Framework>>,
        counted: &ReviewSettings,
    ) -> ReviewSettings {
        let is_closed = dossier_heads(folded).is_some();
        if !is_closed || framework.is_none_or(|it| it.counts_targets()) {
            return counted.clone();
        }
        // Targets are inherited, so the review's other settings needn't be read again.
        let dossier = self.documents.dossier(folded.assessment);
        let page = dossier.map_or_default(|it| it.settings(None, None));
        let scopes = settings::setting_scopes(self.control, folded.assessment, Some(folded.id));
        let latest = settings::effective_settings(self.control, &page, &scopes, Some(folded.id));
        let at_closing = counted.targets();
        let targets_at_closing = (at_closing != latest.targets()).then_some(at_closing);
        ReviewSettings { targets: latest.targets, targets_at_closing, ..counted.clone() }
    }

    /// Returns the settings for the next review of `assessment`.
    pub(super) fn settings_after(&self, assessment: AssessmentId) -> ReviewSettings {
        self.review_settings_at(assessment, None, None)
    }

    /// Returns the settings of `review`, or of the next review if it is `None`, as the dossier had
    /// them at `heads`; `None` stands for the latest state.
    fn review_settings_at(
        &self,
        assessment: AssessmentId,
        review: Option<ReviewId>,
        heads: Option<&[EditId]>,
    ) -> ReviewSettings {
        let Some(dossier) = self.documents.dossier(assessment) else {
            return ReviewSettings::default();
        };
        let page = dossier.settings(review, heads);
        if page.is_empty() {
            return ReviewSettings::default();
        }
        let scopes = settings::setting_scopes(self.control, assessment, review);
        settings::effective_settings(self.control, &page, &scopes, review)
    }
}

/// Reviews as they were computed last, with the keys that tell whether they are still up to date.
#[derive(Debug, Default)]
pub(super) struct ReviewCache {
    reviews: BTreeMap<ReviewId, CachedReview>,
}

#[derive(Debug)]
struct CachedReview {
    cache_key: ReviewCacheKey,
    lanes: BTreeMap<MemberId, CachedLane>,
    /// Intermediate results of scoring, so that only changed questions are scored again.
    scored: Option<ScoredReview>,
    review: Arc<Review>,
}

impl CachedReview {
    /// Returns an unfinished review, unless its settings or its earlier judgement may have changed.
    fn with_unchanged_dossier(
        &self,
        source: &ReviewSource<'_>,
        folded: &FoldedReview,
    ) -> Option<&Review> {
        let ReviewCacheKey { folded: before, dossier, scopes, earlier, has_pack, .. } =
            &self.cache_key;
        let is_unchanged = before.finish().is_none()
            && folded.finish().is_none()
            && *has_pack
            && *earlier == source.earlier_reviews(folded)
            && *dossier == source.documents.dossier_revision(folded)
            && *scopes
                == settings::setting_scopes(source.control, folded.assessment, Some(folded.id));
        is_unchanged.then_some(&self.review)
    }
}

/// Cache key of a review: equal keys mean equal reviews.
#[derive(Debug, PartialEq, Eq)]
struct ReviewCacheKey {
    folded: Arc<FoldedReview>,
    /// Role of each participant and of this device's member.
    people: Vec<Option<Role>>,
    /// The reviews whose settings apply to this one.
    scopes: settings::SettingScopes,
    earlier: Vec<ReviewId>,
    me: Option<MemberId>,
    is_only_reader: bool,
    /// Revision of each lane, and whether it can be read here.
    lanes: BTreeMap<MemberId, (u64, bool)>,
    dossier: [u64; 3],
    /// Whether each head of the dossier that counts in a closed review has arrived.
    has_dossier_heads: Vec<bool>,
    free_text: ShownFreeText,
    /// Whether the framework is on this device.
    has_pack: bool,
}

impl ReviewCacheKey {
    fn new(
        source: &ReviewSource<'_>,
        folded: &Arc<FoldedReview>,
        people: &BTreeSet<MemberId>,
    ) -> Self {
        let role = |it: &MemberId| Some(source.control.members.get(it)?.role);
        let lane = |it: MemberId| {
            let revision = source.documents.revision(StreamId::lane(folded.id, it));
            (it, (revision, (source.readable)(folded.id, it)))
        };
        let has_arrived = |heads: &[EditId]| {
            source.documents.dossier(folded.assessment).is_some_and(|it| it.0.has_edits(heads))
        };
        Self {
            folded: Arc::clone(folded),
            people: people.iter().chain(&source.me).map(role).collect(),
            scopes: settings::setting_scopes(source.control, folded.assessment, Some(folded.id)),
            earlier: source.earlier_reviews(folded),
            me: source.me,
            is_only_reader: source.is_only_reader(),
            lanes: people.iter().copied().map(lane).collect(),
            free_text: source.free_text.of_review(folded.id),
            dossier: source.documents.dossier_revision(folded),
            has_dossier_heads: dossier_heads(folded)
                .unwrap_or_default()
                .chunks(1)
                .map(has_arrived)
                .collect(),
            has_pack: review_framework(source, folded).is_some(),
        }
    }
}

impl ReviewCache {
    /// Computes the review `id` as it is in `past`, which has a part of the edits of `documents`.
    /// Lanes with the same edits aren't read again, and share their answers with this cache.
    pub(super) fn past_review(
        &self,
        documents: &DocumentStore,
        past: &ReviewSource<'_>,
        id: ReviewId,
    ) -> Option<Arc<Review>> {
        let folded = past.control.reviews.get(&id).filter(|it| it.removed.is_none())?;
        let people = past.documents.counted_members(folded);
        let current = self.reviews.get(&id);
        let build_lane = |member: &MemberId| {
            let stream = StreamId::lane(id, *member);
            let same = current
                .and_then(|it| it.lanes.get(member))
                .filter(|_| past.documents.heads(stream) == documents.heads(stream))
                .map(|it| it.for_revision(past.documents.revision(stream)));
            (*member, CachedLane::new(past, folded, *member, same.as_ref()))
        };
        let lanes = people.iter().map(build_lane).collect();
        let (mut review, _) = build_review(past, folded, &lanes, None);
        if let Some(current) = current
            && current.review.inputs == review.inputs
            && current.review.result == review.result
        {
            review.share_result(&current.review);
        }
        Some(Arc::new(review))
    }

    /// Returns the reviews for which `is_wanted` holds. Only changed ones are computed again.
    pub(super) fn refresh_reviews(
        &mut self,
        source: &ReviewSource<'_>,
        is_wanted: impl Fn(&ReviewId) -> bool,
    ) -> BTreeMap<ReviewId, Arc<Review>> {
        let mut old_cache = std::mem::take(&mut self.reviews);
        let shown = source.control.reviews.iter().filter(|(_, it)| it.removed.is_none());
        for (id, folded) in shown.filter(|(id, _)| is_wanted(id)) {
            let people = source.documents.counted_members(folded);
            let cache_key = ReviewCacheKey::new(source, folded, &people);
            let entry = match old_cache.remove(id) {
                Some(entry) if entry.cache_key == cache_key => CachedReview { cache_key, ..entry },
                previous => {
                    let lanes = refresh_lanes(source, folded, &people, previous.as_ref());
                    let (review, scored) = build_review(source, folded, &lanes, previous);
                    CachedReview { cache_key, lanes, scored, review: Arc::new(review) }
                }
            };
            self.reviews.insert(*id, entry);
        }
        self.reviews.iter().map(|(id, entry)| (*id, Arc::clone(&entry.review))).collect()
    }
}

/// Returns the lanes of `people`. Only those that changed since `previous` are built.
fn refresh_lanes(
    source: &ReviewSource<'_>,
    folded: &FoldedReview,
    people: &BTreeSet<MemberId>,
    previous: Option<&CachedReview>,
) -> BTreeMap<MemberId, CachedLane> {
    let mut lanes = BTreeMap::new();
    let mut changed = Vec::new();
    for member in people {
        match previous.and_then(|it| it.lanes.get(member)) {
            Some(old) if old.is_current(source, folded) => drop(lanes.insert(*member, old.clone())),
            old => changed.push((*member, old)),
        }
    }
    let runner = source.documents.runner;
    lanes.extend(runner.map(changed, |(it, old)| (it, CachedLane::new(source, folded, it, old))));
    lanes
}

/// Returns the day on which the age of evidence is judged. Without a reveal it is the day of the
/// last answer that counts.
fn as_of(folded: &FoldedReview, lanes: &BTreeMap<MemberId, CachedLane>) -> Date {
    if folded.reveal.is_some() || folded.date.is_some() {
        return folded.as_of;
    }
    let last_answered = lanes.values().filter_map(|it| it.summary.last_answered).max();
    last_answered.map_or(folded.as_of, |it| folded.as_of.max(it.date()))
}

/// Returns the heads of the dossier that count in a closed review.
pub(super) fn dossier_heads(folded: &FoldedReview) -> Option<&[EditId]> {
    folded.finish().map(|it| it.state.dossier.as_slice())
}

/// Returns the role of `member`: as of the first closing that knew them, if there was one.
fn role_in_review(control: &ControlState, folded: &FoldedReview, member: MemberId) -> Option<Role> {
    let at_closing = folded.last_finish().and_then(|it| it.people.get(&member)).copied();
    at_closing.or_else(|| control.members.get(&member).map(|it| it.role))
}

/// Returns the framework to score `folded` with; `None` if it is missing, or only a newer program
/// can score it.
fn review_framework<'a>(
    source: &ReviewSource<'a>,
    folded: &FoldedReview,
) -> Option<&'a Arc<Framework>> {
    source.frameworks.get(&source.control.assessments.get(&folded.assessment)?.framework)
}

/// Returns the review that `folded` describes, without using its `content`.
pub(super) fn new_review(
    source: &ReviewSource<'_>,
    folded: &FoldedReview,
    content: Lazy<ReviewContent>,
) -> Review {
    let mut review = Review {
        id: folded.id,
        assessment: folded.assessment,
        title: folded.title.clone(),
        secrecy: folded.secrecy,
        state: folded.state,
        due: folded.due,
        opened: folded.opened,
        revealed: folded.reveal.as_ref().map(|it| it.at),
        date: folded.date,
        ordinal: folded.ordinal,
        as_of: folded.as_of,
        assignments: counted_assignments(folded),
        late_submissions: folded.late_submissions(),
        amendments: shown_amendments(folded),
        corrections: folded.corrections(),
        withheld: None,
        fixed_names: folded.finish().map(|it| Arc::clone(&it.names)),
        summary: source.summary(folded).map(Arc::new),
        content,
    };
    source.free_text.erase_names(&mut review);
    review
}

/// Computes a review. Parts that didn't change since `previous` are reused.
fn build_review(
    source: &ReviewSource<'_>,
    folded: &FoldedReview,
    cached: &BTreeMap<MemberId, CachedLane>,
    previous: Option<CachedReview>,
) -> (Review, Option<ScoredReview>) {
    work::count(|it| &it.reviews_computed);
    let framework = review_framework(source, folded);
    let lanes = build_lanes(folded, cached);
    let unchanged = previous.as_ref().and_then(|it| it.with_unchanged_dossier(source, folded));
    let counted =
        unchanged.map_or_else(|| source.review_settings(folded), |it| it.settings.clone());
    let earlier = unchanged.map_or_else(
        || Arc::new(source.earlier_judgement(folded, &counted)),
        |it| Arc::clone(&it.earlier),
    );
    let content = ReviewContent {
        earlier,
        is_private: source.is_private(&lanes),
        settings: source.shown_settings(folded, framework, &counted),
        sealed: cached.values().any(|it| it.is_incomplete),
        dossier: build_dossier(source, folded, framework, &lanes),
        lanes,
        withdrawn_on: cached.values().flat_map(|it| &it.summary.withdrawn_on).copied().collect(),
        ..ReviewContent::default()
    };
    let mut review =
        Review { as_of: as_of(folded, cached), ..new_review(source, folded, content.into()) };
    review.restore_deciders();

    let scored = framework.map(|framework| {
        let old_review = previous.as_ref().map(|it| it.review.as_ref());
        let mut inputs = scoring_inputs(source, framework, folded, &review, old_review);
        inputs.conflicts.extend(cached.values().flat_map(|it| &it.summary.conflicts).cloned());
        review.apply_judgement(framework, &mut inputs);
        let inputs = Arc::new(inputs);
        let old_score = previous.and_then(|it| it.scored);
        let scored = ScoredReview::update_or_score(framework, &inputs, old_score);
        review.set_result(framework, inputs, Arc::clone(scored.outcome()));
        scored
    });
    if let Some(framework) = framework {
        set_fingerprint(&mut review, source, folded, cached, &counted);
        // A signed result is shown only where it can be compared with its answers.
        if let Some(finish) = folded.finish()
            && !review.sealed
            && source.documents.has_signed_dossier(folded)
        {
            let dossier = source.documents.dossier(folded.assessment);
            let copy = dossier.and_then(|it| it.signed_copy(folded.id, &finish.state.dossier));
            review.show_as_signed(framework, &finish.state, copy);
        }
    }
    source.free_text.join_review(&mut review);
    (review, scored)
}

/// Sets the fingerprint of a scored review. `counted` are the settings that its result was computed
/// with.
fn set_fingerprint(
    review: &mut Review,
    source: &ReviewSource<'_>,
    folded: &FoldedReview,
    cached: &BTreeMap<MemberId, CachedLane>,
    counted: &ReviewSettings,
) {
    let counting = cached.iter().filter(|(_, it)| !it.heads.is_empty());
    let assessment = source.control.assessments.get(&folded.assessment);
    let inputs_hash = FingerprintInputs {
        review: folded.id,
        framework: assessment.map_or(FrameworkHash::from_bytes([0; 32]), |it| it.framework),
        lanes: counting.map(|(member, it)| (*member, it.heads.clone())).collect(),
        dossier: &review.dossier,
        settings: counted,
        earlier: &review.earlier,
        as_of: review.as_of,
    }
    .hash();
    let tier = review.result.as_ref().and_then(|it| it.tier.as_ref()).map(|it| &it.id);
    review.fingerprint = fingerprint_text(&inputs_hash, tier);
    review.inputs_hash = inputs_hash.to_string();
}

/// Returns the amendments to tell readers of. The only respondent of a review is never late.
fn shown_amendments(folded: &FoldedReview) -> Vec<Amendment> {
    let is_alone = folded.lanes.len() == 1;
    let mut amendments = folded.amendments.clone();
    amendments.retain(|it| !is_alone || it.by != it.member);
    amendments
}

/// Returns the assignments, without those of members whose answers are excluded.
fn counted_assignments(folded: &FoldedReview) -> BTreeMap<MemberId, BTreeSet<NodeId>> {
    let mut assignments = folded.assignments.clone();
    assignments.retain(|member, _| !folded.is_excluded(*member));
    assignments
}

/// Returns the inputs for scoring `review`. Parts that equal those of `previous` reuse its `Arc`s,
/// so that only the other parts are scored again.
fn scoring_inputs(
    source: &ReviewSource<'_>,
    framework: &Framework,
    folded: &FoldedReview,
    review: &Review,
    previous: Option<&Review>,
) -> ScoringInputs {
    let old_inputs = previous.and_then(|it| it.inputs.as_ref());
    let answers = previous
        .and_then(|it| update_answers(it, &review.lanes))
        .unwrap_or_else(|| collect_answers(&review.lanes));
    let is_assigned_as_before = previous.is_some_and(|it| it.assignments == review.assignments);
    let assigned = old_inputs.filter(|_| is_assigned_as_before).map(|it| Arc::clone(&it.assigned));
    let find_assigned = || {
        let nodes = review.assignments.values().flatten().cloned().collect();
        let questions = framework.assigned_questions(&nodes).into_iter();
        Arc::new(questions.map(|it| it.id.clone()).collect())
    };
    let agreed = review.dossier.agreed.iter().filter_map(|(question, values)| {
        Some((question.clone(), values.first()?.0.value.clone()?))
    });
    // A note without a level must not make its author a respondent, because not every device reads
    // it.
    let has_only_notes =
        |it: &LaneView| !folded.assignments.contains_key(&it.member) && is_cleared(it);
    let mut lanes = review.lanes.clone();
    lanes.retain(|_, it| !has_only_notes(it));
    let readable = || lanes.values().filter(|it| it.access != LaneAccess::Sealed);
    let role = |it: &LaneView| {
        let role = role_in_review(source.control, folded, it.member)?;
        let original = review.origin().and_then(|origin| origin.roles.get(&it.member));
        Some((it.member, original.map_or(role.name(), String::as_str).to_owned()))
    };
    let settings = &review.settings;
    let mut inputs = ScoringInputs {
        answers,
        agreed: agreed.collect(),
        roles: readable().filter_map(role).collect(),
        conflicts: review.dossier.conflicts.keys().cloned().collect(),
        assigned: assigned.unwrap_or_else(find_assigned),
        facts: settings.facts().into_iter().map(|(id, it)| (id.into(), it)).collect(),
        targets: framework.question_targets(&settings.targets()),
        baselines: settings.baselines(),
        left_out: settings.left_out().into_keys().cloned().collect(),
        ..ScoringInputs::new(review.as_of)
    };
    review.add_source_numbers(framework, &mut inputs);

    inputs
}

/// Returns the same as [`collect_answers`], but reads only the lanes that have changed since
/// `previous`, and shares the answers to all other questions with it. `None` if `previous` wasn't
/// scored.
fn update_answers(
    previous: &Review,
    lanes: &BTreeMap<MemberId, LaneView>,
) -> Option<BTreeMap<NodeId, Arc<QuestionAnswers>>> {
    let mut answers = previous.inputs.as_ref()?.answers.clone();
    let members: BTreeSet<&MemberId> = previous.lanes.keys().chain(lanes.keys()).collect();
    let nothing = Arc::default();
    for member in members {
        let [old, new] = [&previous.lanes, lanes].map(|lanes| {
            lanes
                .get(member)
                .filter(|it| it.access != LaneAccess::Sealed)
                .map_or(&nothing, |it| &it.counted)
        });
        if Arc::ptr_eq(old, new) {
            continue;
        }
        for question in map_diff::differing_keys(old, new, |old, new| old != new) {
            let of_question = Arc::make_mut(answers.entry(question.clone()).or_default());
            match new.get(question).and_then(|it| it.now.scored()) {
                Some(answer) => of_question.insert(*member, Arc::clone(answer)),
                None => of_question.remove(member),
            };
        }
    }
    answers.retain(|_, it| !it.is_empty());
    Some(answers)
}

/// Returns the decisions in the dossier that count in a review.
fn build_dossier(
    source: &ReviewSource<'_>,
    folded: &FoldedReview,
    framework: Option<&Arc<Framework>>,
    lanes: &BTreeMap<MemberId, LaneView>,
) -> DossierView {
    let Some(dossier) = source.documents.dossier(folded.assessment) else {
        return DossierView::default();
    };
    let member_id_of = |it: &DeviceId| source.control.member_id_of(it);
    let mut page = dossier.review_page(folded.id, dossier_heads(folded), &member_id_of);
    // Targets that no score depends on may still be set after the closing, so they aren't reported
    // as late.
    if framework.is_none_or(|it| !it.counts_targets()) {
        let is_target =
            |it: &SharedDecision| matches!(it, SharedDecision::Set(Setting::Target { .. }));
        page.late.retain(|it| !is_target(&it.decision));
    }
    let history = |member: MemberId, question: &NodeId| {
        let lane = source.documents.lane(folded.id, member);
        let levels = lane.map_or_default(|it| it.history(question, None));
        source.free_text.of_lane(folded.id, member).history(question, levels)
    };
    page.restored_answers = agreement_basis::restored_answers(&page, lanes, history);
    page
}

/// Returns the lanes of all participants. A member without assignments who cleared all answers is
/// left out, unless the lane has a problem that users have to see ([`LaneView::alarm`]).
fn build_lanes(
    folded: &FoldedReview,
    cached: &BTreeMap<MemberId, CachedLane>,
) -> BTreeMap<MemberId, LaneView> {
    let takes_part = |(member, it): &(&MemberId, &CachedLane)| {
        folded.assignments.contains_key(*member)
            || !is_cleared(&it.view)
            || !it.view.notes.is_empty()
    };
    cached.iter().filter(takes_part).map(|(member, it)| (*member, it.view.clone())).collect()
}

/// Returns whether `lane` is known to have neither an answer nor a problem.
fn is_cleared(lane: &LaneView) -> bool {
    let mut answers = lane.answers.values().chain(lane.counted.values());
    lane.access != LaneAccess::Sealed && lane.alarm.is_none() && !answers.any(AnswerState::is_given)
}
