//! The conflicts that the user may see, and those that stay hidden from them.

use itertools::Itertools as _;
use muster_base::ids::{MemberId, NodeId, ReviewId};
use muster_scoring::{
    answer::{
        AnswerVersion,
        judgement::JudgementKey,
        setting::{EffectiveSetting, ReviewSettings, Setting},
    },
    framework::Framework,
};

use crate::{
    document::{ConflictContent, ConflictingValue},
    snapshot::{
        LaneAccess, LaneView, Phase, Review, Workspace,
        conflict::{Conflict, ConflictSubject, FixedConflict, RivalEdit, RivalEdits, SharedValue},
    },
};

impl Workspace {
    /// Returns every conflict that this device can read and that can still be resolved. Those that
    /// the user may resolve come first.
    ///
    /// Conflicts in answers can be resolved until the reveal, and conflicts in agreed answers until
    /// the closing.
    ///
    /// In a blind review, other members' answers are left out even if this device can decrypt them.
    /// Answers of guests are included for facilitators and owners.
    pub fn conflicts(&self) -> Vec<Conflict> {
        let open = self.reviews.values().filter(|it| it.phase() != Phase::Finished);
        let reviews = open.sorted_by_key(|it| std::cmp::Reverse((it.ordinal, it.id)));
        let mut out: Vec<Conflict> = reviews.flat_map(|it| self.conflicts_in(it)).collect();
        out.sort_by_key(|it| self.may(it.permission()).is_err());
        out
    }

    /// Returns the other members whose own devices wrote conflicting answers in a blind review,
    /// each with the review.
    ///
    /// [`Self::conflicts`] leaves these out, because the answers are hidden until the reveal. Only
    /// those members can resolve them.
    pub fn hidden_conflicts(&self) -> Vec<(ReviewId, MemberId)> {
        let open = self.reviews.values().filter(|it| it.phase() == Phase::Collecting);
        let blind = open.filter(|it| it.is_secret());
        let all = blind.flat_map(|review| {
            review.members_with_conflicts().into_iter().map(|member| (review.id, member))
        });
        all.filter(|(_, it)| Some(*it) != self.me && !self.may_record_for(*it)).collect()
    }

    /// Returns the conflicts in members' answers that a reveal has frozen.
    ///
    /// Only an agreed answer can still settle such a question. Questions that have one are left
    /// out.
    pub fn fixed_conflicts(&self) -> Vec<FixedConflict> {
        let revealed = self
            .reviews
            .values()
            .filter(|it| matches!(it.phase(), Phase::Deciding | Phase::Correcting));
        let lanes = revealed.flat_map(|review| review.lanes.values().map(move |it| (review, it)));
        let conflicts = lanes.map(|(review, lane)| {
            let agreed = &review.dossier.agreed;
            let questions = lane
                .counted
                .iter()
                .filter(|(question, state)| state.is_conflict() && !agreed.contains_key(*question));
            let questions = questions.map(|(question, _)| question.clone()).collect();
            FixedConflict { review: review.id, member: lane.member, questions }
        });
        conflicts.filter(|it| !it.questions.is_empty()).collect()
    }

    fn conflicts_in(&self, review: &Review) -> Vec<Conflict> {
        let mut conflicts = Vec::new();
        let mut add = |question: &NodeId, subject, values| {
            let question = question.clone();
            conflicts.push(Conflict { review: review.id, question, subject, values });
        };
        let is_shown = |lane: &&LaneView| match lane.access {
            LaneAccess::Mine => true,
            LaneAccess::Readable => !review.is_secret() || self.may_record_for(lane.member),
            LaneAccess::Sealed => false,
        };
        let lanes = review.lanes.values().filter(|_| review.phase() == Phase::Collecting);
        for lane in lanes.filter(is_shown) {
            let member = lane.member;
            let subject = if self.is_guest(member) {
                ConflictSubject::GuestAnswer(member)
            } else {
                ConflictSubject::Answer(member)
            };
            for (question, state) in lane.answers.iter().filter(|(_, it)| it.is_conflict()) {
                let all = std::iter::once(&state.now).chain(&state.conflicting_values);
                let values = all.map(|it| ConflictingValue::of_answer(member, it)).collect();
                add(question, subject, values);
            }
        }
        for (question, values) in &review.dossier.conflicts {
            add(question, ConflictSubject::Agreed, values.clone());
        }
        conflicts
    }

    /// Returns every field of a plan, and every setting of a running review, that got different
    /// values concurrently.
    pub fn rival_edits(&self) -> Vec<RivalEdits> {
        let mut rivals = Vec::new();
        for (&assessment, plan) in &self.plans {
            for action in plan.actions.values() {
                for values in action.conflicts.values() {
                    let values = values.iter().map(|it| RivalEdit {
                        value: SharedValue::Action(action.id, it.entry.clone()),
                        by: it.by,
                        at: it.at,
                    });
                    rivals.push(RivalEdits { assessment, values: values.collect() });
                }
            }
            for (key, values) in &plan.conflicts {
                let values = values.iter().map(|it| RivalEdit {
                    value: SharedValue::FollowUp(key.clone(), it.value.clone()),
                    by: it.by,
                    at: it.at,
                });
                rivals.push(RivalEdits { assessment, values: values.collect() });
            }
        }
        for review in self.reviews.values().filter(|it| it.phase() != Phase::Finished) {
            let ReviewSettings { baselines, facts, targets, judgement, .. } = &review.settings;
            rivals.extend(baselines.iter().filter_map(|it| {
                rival_settings(review, it, |names| Setting::Baselines(names.unwrap_or_default()))
            }));
            for (id, it) in facts {
                rivals.extend(rival_settings(review, it, |number| Setting::Fact {
                    id: id.clone(),
                    number,
                }));
            }
            for (node, it) in targets {
                rivals.extend(rival_settings(review, it, |target_level| Setting::Target {
                    node: node.clone(),
                    target_level,
                }));
            }
            for (key, it) in judgement {
                // Rival checks of older formats are read as separate checks.
                if !matches!(
                    key,
                    JudgementKey::Check(_)
                        | JudgementKey::Carried(_)
                        | JudgementKey::FindingNumbers
                ) {
                    rivals.extend(rival_settings(review, it, |value| Setting::Judgement {
                        key: key.clone(),
                        value,
                    }));
                }
            }
        }
        for it in &mut rivals {
            let Ok(framework) = self.planning_framework(it.assessment) else { continue };
            it.values
                .sort_by_key(|rival| checked_level(framework, &rival.value).unwrap_or(usize::MAX));
        }
        rivals
    }
}

impl ConflictingValue {
    /// Returns an answer of `member`, which another member may have recorded.
    fn of_answer(member: MemberId, version: &AnswerVersion) -> Self {
        let recording = version.answer.as_ref().and_then(|it| it.recording);
        Self {
            content: ConflictContent::Answer(version.answer.as_deref().cloned()),
            by: Some(recording.map_or(member, |it| it.by)),
            device: version.device,
            at: version.at,
        }
    }
}

fn rival_settings<T: Clone>(
    review: &Review,
    setting: &EffectiveSetting<T>,
    to_setting: impl Fn(Option<T>) -> Setting,
) -> Option<RivalEdits> {
    setting.conflicting_values.first()?;
    let values =
        std::iter::once(&setting.now).chain(&setting.conflicting_values).map(|it| RivalEdit {
            value: SharedValue::Setting(review.id, to_setting(it.value.clone())),
            by: it.by,
            at: it.at,
        });
    Some(RivalEdits { assessment: review.assessment, values: values.collect() })
}

/// Returns the number of the level that `value` found, if it is a check.
fn checked_level(framework: &Framework, value: &SharedValue) -> Option<usize> {
    let (question, check) = value.as_check()?;
    framework.scale_of(framework.node(question)?)?.level_number(&check.level)
}
