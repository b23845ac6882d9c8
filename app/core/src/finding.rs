//! Findings in words: the facilitator's where there are any, and else those of a check or of the
//! framework.

mod checks;
pub(crate) mod fix_title;
pub(crate) mod levels;
pub mod source_numbers;

use muster_base::{
    ids::{Name, NodeId, OptionId},
    language::COMMON_WORDS,
    time::Date,
};
use muster_model::{
    content::{
        action::{ActionEntry, AddressedFinding},
        check::CheckOutcome,
        finding::FindingState,
    },
    snapshot::{
        Review, Workspace,
        findings::{FindingList, ListedFinding},
    },
};
use muster_scoring::{
    advice::{QuestionStanding, find_standing},
    answer::{
        AnswerValue,
        judgement::{Check, Severity},
    },
    framework::{Framework, Node},
};
use serde::Serialize;

use self::levels::{
    ScoredReview, advice_at, describe_level, level_label, level_numbers, name_level, own_anchor,
    reached_label,
};
pub use self::{
    checks::{BriefCheck, cited_checks, listed_checks, method_label},
    fix_title::suggest_fix,
};
use crate::text::{
    day::format_near_day,
    i18n::tr,
    labels::{self, is_short_title, join_filled, with_full_stop},
};

/// A finding in words. Texts are empty where there is nothing to say.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BriefFinding {
    /// Key under which a change of it is stored.
    pub id: Name,
    pub number: usize,
    pub state: FindingState,
    pub is_proposed: bool,
    /// Whether it was fixed before the review that precedes the one shown.
    #[serde(skip)]
    pub is_past: bool,
    pub severity: Severity,
    pub title: String,
    /// The fault: in the words of the facilitator, of its check, or of the level that people chose.
    pub observation: String,
    pub observed_by: ObservationSource,
    /// The observation with its source, such as “Reported” or “Tested”. Without one, the state of
    /// its subject in plain words.
    #[serde(skip)]
    pub sentence: String,
    /// The rating of its first question, and the level that is expected. It is left out once a
    /// later check is known.
    pub rating: String,
    /// The level of that rating, or of the later check.
    #[serde(skip)]
    pub level: String,
    pub consequence: String,
    /// The advice in full.
    pub next_step: String,
    /// The advice as the title of an action. Without advice, it repeats the finding.
    #[serde(skip)]
    pub fix: String,
    /// Management's response.
    pub response: String,
    /// The reason for accepting the risk, or the words of the retest that fixed it.
    pub note: String,
    pub accepted_on: Option<Date>,
    /// The last day for which the risk is accepted.
    pub accepted_until: Option<Date>,
    /// Ids of the questions behind it.
    pub questions: Vec<NodeId>,
    /// Their references and short titles.
    pub subjects: Vec<String>,
    /// The lowest of its checks that stands.
    pub check: Option<BriefCheck>,
    /// Its own checks, the earliest first.
    pub checks: Vec<BriefCheck>,
    /// Whether its first question fell short, and no longer does.
    pub has_recovered: bool,
    /// Whether its rating has only recovered because those who reported the gap are silent.
    #[serde(skip)]
    pub is_silenced: bool,
}

/// The origin of a finding's observation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ObservationSource {
    Framework,
    Facilitator,
    Check,
    /// A check that found less than most answers claimed.
    ContradictingCheck,
}

impl BriefFinding {
    /// Returns number and title, and the state unless the finding is open.
    pub fn heading(&self) -> String {
        let heading = format!("{}. {}", self.number, self.title);
        match self.state {
            FindingState::Open => heading,
            FindingState::Accepted => format!("{heading} ({})", tr!("brief-state-accepted")),
            FindingState::Fixed => format!("{heading} ({})", tr!("brief-state-resolved")),
        }
    }

    /// Returns the observation, and says if it contradicts the answers.
    pub fn describe_fault(&self) -> String {
        let remark = if self.observed_by == ObservationSource::ContradictingCheck {
            tr!("board-contradicted")
        } else {
            ""
        };
        join_filled(&[&self.sentence, remark], " ")
    }

    /// Returns what is wrong, and why it is still open if its rating has recovered.
    pub fn statement(&self) -> String {
        join_filled(&[&self.describe_fault(), &self.describe_recovery().unwrap_or_default()], " ")
    }

    /// Says why it is open beside a good rating; `None` if it isn't.
    pub fn describe_recovery(&self) -> Option<String> {
        (self.state.is_open() && self.has_recovered && !self.is_silenced)
            .then(|| tr!("brief-recovered-but-open", level = &self.level))
    }

    /// Says when, for how long and why its risk was accepted; empty if it wasn't.
    pub fn describe_acceptance(&self, today: Date) -> String {
        let Some(day) = self.accepted_on.map(|it| format_near_day(it, today)) else {
            return String::new();
        };
        match self.accepted_until.map(|it| format_near_day(it, today)) {
            None => tr!("plan-accepted-on", day = day, reason = &self.note),
            Some(end) if self.has_acceptance_ended(today) => {
                tr!("plan-accepted-ended", day = day, end = end, reason = &self.note)
            }
            Some(end) => tr!("plan-accepted-until", day = day, end = end, reason = &self.note),
        }
    }

    /// Returns whether its risk was accepted for a time that is over.
    pub fn has_acceptance_ended(&self, today: Date) -> bool {
        self.accepted_until.is_some_and(|it| it < today)
    }

    /// Returns a line each for the consequence and management's response, as far as it has them.
    pub fn details(&self) -> Vec<String> {
        let consequence = (!self.consequence.is_empty())
            .then(|| tr!("brief-consequence-is", text = &self.consequence));
        let response =
            (!self.response.is_empty()).then(|| tr!("brief-response-is", text = &self.response));
        consequence.into_iter().chain(response).collect()
    }

    /// Returns the fields that tie an action to the finding.
    pub fn link_entries(&self) -> Vec<ActionEntry> {
        let link = AddressedFinding { id: self.id.clone(), aim: None };
        vec![ActionEntry::Finding(Some(link)), ActionEntry::Node(self.questions.first().cloned())]
    }
}

/// Words `findings`, which belong to `list`, as they are listed beside the result of `shown`.
pub(crate) fn describe_findings(
    workspace: &Workspace,
    list: &FindingList<'_>,
    findings: &[ListedFinding],
    shown: Option<&Review>,
) -> Vec<BriefFinding> {
    let before = shown.and_then(|it| workspace.result_before(it));
    let Some(framework) = workspace.framework_of(list.newest) else { return Vec::new() };
    let rated = list.rated.and_then(|it| ScoredReview::new(workspace, it));
    let ranked = rated.map_or_default(|it| it.review.standings_for_findings(it.framework));
    let describe = |finding: &ListedFinding| {
        let question = finding.questions.first().and_then(|it| framework.node(it));
        let standing = question.and_then(|it| find_standing(&ranked, &it.id));
        let lowest = question.and_then(|it| list.checks.lowest(&it.id));
        let check = finding.check.as_ref().or(lowest.map(|it| &it.check));
        let rating = rated.zip(standing).filter(|(rated, standing)| {
            let id = &standing.question.id;
            check.is_none() || check == rated.review.check_of(id).or(rated.review.earlier_check(id))
        });
        let is_past = finding.change.as_ref().zip(before).is_some_and(|(change, before)| {
            let fixed =
                (workspace.ordinal_of(change.occasion.review), change.occasion.is_after_review);
            change.state == FindingState::Fixed && fixed <= (Some(before.ordinal), false)
        });
        BriefFinding {
            is_past,
            ..Wording { workspace, framework, list, shown, finding, question, check, rating }
                .describe()
        }
    };
    findings.iter().map(describe).collect()
}

/// Everything that the words of one finding come from.
struct Wording<'a> {
    workspace: &'a Workspace,
    framework: &'a Framework,
    list: &'a FindingList<'a>,
    shown: Option<&'a Review>,
    finding: &'a ListedFinding,
    question: Option<&'a Node>,
    /// The check that gives its level: its own, or else that of `question`.
    check: Option<&'a Check>,
    /// The rating of `question`, unless that rests on another check.
    rating: Option<(ScoredReview<'a>, &'a QuestionStanding<'a>)>,
}

impl Wording<'_> {
    fn describe(&self) -> BriefFinding {
        let Self { workspace, framework, finding, question, .. } = *self;
        let (observation, observed_by) = self.observation();
        // A level that was enough has no advice, so the fix stays that of the original gap.
        let gap = self.last_known_level().filter(|it| self.position_of_gap(it).is_some());
        let level = question
            .zip(finding.shortfall.as_ref().or(gap).or(finding.level.as_ref()))
            .filter(|_| finding.advice.is_empty());
        let next_step = level
            .and_then(|(question, level)| advice_at(framework, question, level))
            .unwrap_or_else(|| finding.advice.clone());
        let title = self.title();
        let is_silenced = question.is_some_and(|it| self.list.is_silenced(&it.id));
        let fix = if self.has_recovered() && finding.title.is_empty() {
            tr!(
                "plan-confirm-fixed",
                title = title.trim_matches(COMMON_WORDS.quotation_marks.as_slice())
            )
        } else if next_step.is_empty() {
            self.fix_without_advice(&title)
        } else {
            level
                .and_then(|(question, level)| suggest_fix(framework, question, level))
                .unwrap_or_else(|| fix_title::title_from(&next_step))
        };
        let accepted = finding.change.as_ref().filter(|it| it.state == FindingState::Accepted);
        let subjects = finding.questions.iter().filter_map(|it| framework.node(it));
        let checks =
            finding.checks.iter().filter_map(|it| BriefCheck::of_record(workspace, framework, it));
        let checks: Vec<_> = checks.collect();
        let checked_level = question.zip(self.check).map(|(question, check)| {
            labels::describe_statement(
                framework,
                question,
                &AnswerValue::Option(check.level.clone()),
            )
        });
        let rated_level = self.rating.map(|(rated, standing)| describe_level(rated, standing));
        BriefFinding {
            id: finding.id.clone(),
            number: finding.number,
            state: finding.state(),
            is_proposed: finding.is_proposed,
            is_past: false,
            severity: finding.severity,
            title,
            sentence: self.mark_source(&observation, observed_by),
            observation,
            observed_by,
            rating: self
                .rating
                .map_or_default(|(rated, standing)| self.describe_rating(rated, standing)),
            level: rated_level.or(checked_level).unwrap_or_default(),
            consequence: finding.consequence.clone(),
            fix: fix_title::fit_title(&fix),
            next_step,
            response: finding.response.clone(),
            note: self.note(),
            accepted_on: accepted.map(|it| it.occasion.day),
            accepted_until: accepted.and(finding.accepted_until),
            questions: finding.questions.clone(),
            subjects: subjects.map(|it| labels::question_subject(framework, it)).collect(),
            check: checks.iter().rfind(|it| Some(&it.stored) == finding.check.as_ref()).cloned(),
            checks,
            has_recovered: self.has_recovered(),
            is_silenced,
        }
    }

    fn has_recovered(&self) -> bool {
        let finding = self.finding;
        let is_known = self.rating.is_some() || self.check.is_some();
        is_known
            && !self.question.is_some_and(|it| self.list.is_judged(&it.id))
            && finding.level.is_some()
            && finding.shortfall.is_none()
            && !finding.has_failed_check
    }

    /// Names a finding after its question. A requirement alone would read as a statement of fact,
    /// so its rating comes first.
    fn title(&self) -> String {
        let Some(question) = self.question.filter(|_| self.finding.title.is_empty()) else {
            return self.finding.title.clone();
        };
        let text = self.framework.short_title(question);
        let has_one_text = [&question.title, &question.text]
            .into_iter()
            .any(|it| self.framework.localized(it).is_empty());
        if !has_one_text && is_short_title(text) {
            return text.to_owned();
        }
        let level = match self.rating {
            _ if self.has_recovered() || self.finding.state() == FindingState::Fixed => {
                return tr!("labels-quoted", text = text);
            }
            Some((rated, it)) if level_numbers(rated.framework, it, it.level()).is_none() => {
                reached_label(rated, it)
            }
            Some(_) | None => tr!("brief-falls-short").to_owned(),
        };
        tr!("brief-requirement-at", level = level, text = text)
    }

    /// Returns the title of an action for the finding called `title`, if the framework suggests
    /// none.
    fn fix_without_advice(&self, title: &str) -> String {
        let question = self.question.filter(|_| self.finding.title.is_empty());
        match question.map(|it| self.framework.short_title(it)) {
            // Muster has put a verdict before the quoted requirement, which is no part of the work.
            Some(text) if text != title => tr!("plan-close-gap-in", text = text),
            Some(_) | None => tr!("plan-fix-finding", title = title),
        }
    }

    fn observation(&self) -> (String, ObservationSource) {
        let finding = self.finding;
        // A failed retest is newer than the facilitator's words.
        let retest = finding.change.as_ref().filter(|it| {
            it.state.is_open()
                && !it.note.is_empty()
                && it.occasion.check == finding.check.as_ref().map(CheckOutcome::from)
        });
        let own = join_filled(&[&finding.observation, retest.map_or("", |it| &it.note)], " ");
        if !finding.is_from_check() {
            if !own.is_empty() {
                return (own, ObservationSource::Facilitator);
            }
            if let Some(words) = self.list.overwritten_words(finding) {
                return (words.to_owned(), ObservationSource::Check);
            }
            // A reason such as “a compromise” says less than the sentence of the level.
            return match (self.level_sentence(), self.agreed_reason()) {
                (None, Some(reason)) => (reason.to_owned(), ObservationSource::Facilitator),
                (sentence, _) => (sentence.unwrap_or_default(), ObservationSource::Framework),
            };
        }
        let failed = finding.checks.iter().find(|it| self.list.has_failed(it)).map(|it| &it.check);
        let failed = finding.check.as_ref().filter(|_| finding.has_failed_check).or(failed);
        let seen = failed.map(|it| &it.seen).or(finding.opened.check.as_ref().map(|it| &it.seen));
        let text = if own.is_empty() { seen.cloned().unwrap_or_default() } else { own };
        (
            text,
            if self.contradicts_answers() {
                ObservationSource::ContradictingCheck
            } else {
                ObservationSource::Check
            },
        )
    }

    /// Returns `observation` as a sentence that says where it comes from.
    fn mark_source(&self, observation: &str, source: ObservationSource) -> String {
        let text = with_full_stop(observation);
        let checks = &self.finding.checks;
        if let Some(logged) = checks.iter().rfind(|it| it.check.seen == observation) {
            return if logged.retests.is_empty() || checks.len() == 1 {
                format!("{}: {text}", method_label(logged.check.method))
            } else {
                tr!("brief-retest-on", day = labels::format_day(logged.check.date), text = text)
            };
        }
        if source != ObservationSource::Framework {
            return text;
        }
        let rating = self.rating.filter(|_| self.finding.shortfall.is_some());
        let is_judged = self.question.is_some_and(|it| self.list.is_judged(&it.id));
        match rating {
            _ if !text.is_empty() && !is_judged => tr!("brief-reported-that", text = text),
            Some((rated, standing)) if text.is_empty() && self.finding.title.is_empty() => {
                let level = name_level(rated, standing);
                let is_reported = self.chosen_positions().contains(&standing.position().0);
                if is_judged {
                    tr!("brief-judged-as", level = level)
                } else if is_reported && !rated.review.is_imported() {
                    tr!("brief-reported-as", level = level)
                } else {
                    tr!("brief-rated-as", level = level)
                }
            }
            Some(_) | None => text,
        }
    }

    /// Returns the reason for the agreed level, while that falls short.
    fn agreed_reason(&self) -> Option<&str> {
        self.finding.shortfall.as_ref()?;
        let (rated, standing) = self.rating?;
        self.workspace.printable_reason(rated.review, &standing.question.id)
    }

    /// Returns the positions of the levels that people chose for the question.
    fn chosen_positions(&self) -> Vec<usize> {
        let Some((rated, standing)) = self.rating else { return Vec::new() };
        let chosen = rated.review.chosen_levels(&standing.question.id);
        chosen.values().flatten().filter_map(|it| standing.position_of(it)).collect()
    }

    fn contradicts_answers(&self) -> bool {
        let Some(((rated, standing), check)) = self.rating.zip(self.finding.check.as_ref()) else {
            return false;
        };
        let chosen = self.chosen_positions();
        let higher = chosen.iter().filter(|it| Some(**it) > standing.position_of(&check.level));
        self.finding.has_failed_check
            && rated.review.has_new_check(&standing.question.id)
            && 2 * higher.count() > chosen.len()
    }

    /// Returns the framework's sentence for the level that falls short. It may not fit an imported
    /// score or a decision outside the answers, and would read as praise at a sufficient level.
    fn level_sentence(&self) -> Option<String> {
        let finding = self.finding;
        let level =
            finding.shortfall.as_ref().or(self.last_known_level()).or(finding.level.as_ref())?;
        let question = self.question.filter(|_| !self.has_recovered())?;
        let position = self.position_of_gap(level)?;
        // Nobody chose the level of a check that belongs to another finding.
        let is_of_other_check =
            self.rating.is_none() && finding.check.is_none() && self.check.is_some();
        if self.is_outside_answers(position)
            || is_of_other_check
            || self.list.rated.is_some_and(Review::is_imported)
            || self.framework.has_replies_as_levels()
        {
            return None;
        }
        own_anchor(self.framework, question, level).map(str::to_owned)
    }

    /// Returns whether the question has answers, and the level at `position` is above or below all
    /// of them, or is only their median.
    fn is_outside_answers(&self, position: usize) -> bool {
        let Some((rated, standing)) = self.rating else { return false };
        let mut chosen = self.chosen_positions();
        if chosen.is_empty() {
            return false;
        }
        let outcome = rated.outcome.questions.get(&standing.question.id);
        if position == standing.position().0 && outcome.is_some_and(|it| !it.how.is_agreed()) {
            return !chosen.contains(&position);
        }
        // An agreement that lasts still describes the subject if some of its people are silent now.
        let earlier = rated.review.levels_behind_earlier_agreement(&standing.question.id);
        chosen.extend(earlier.into_iter().filter_map(|it| standing.position_of(it)));
        chosen.iter().all(|it| *it < position) || chosen.iter().all(|it| *it > position)
    }

    /// Returns the position of `level` on the question's scale; `None` if that level is enough.
    fn position_of_gap(&self, level: &OptionId) -> Option<usize> {
        let scale = self.framework.scale_of(self.question?)?;
        let position = scale.levels().position(|it| it.id == *level)?;
        (position < scale.sufficient_position()).then_some(position)
    }

    /// Returns the level that an earlier review last gave the question of an open finding, if it has
    /// neither a rating nor a check now. The finding itself remembers only its lowest level.
    fn last_known_level(&self) -> Option<&OptionId> {
        let Self { workspace, finding, .. } = *self;
        if self.rating.is_some() || self.check.is_some() || finding.state() == FindingState::Fixed {
            return None;
        }
        let id = &self.question?.id;
        let review = workspace.last_rated_in(self.list.rated?, id)?;
        let ScoredReview { framework, outcome, .. } = ScoredReview::new(workspace, review)?;
        let scale = framework.scale_of(framework.node(id)?)?;
        Some(&scale.options.get(outcome.questions.get(id)?.option?)?.id)
    }

    /// States the rating of the first question.
    fn describe_rating(&self, now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
        let mut level = describe_level(now, it);
        if self.list.is_judged(&it.question.id) {
            level = tr!("board-judged", title = level);
        }
        // The plan of an earlier review has today's findings.
        let label = if self.shown.is_some_and(|shown| shown.ordinal < now.review.ordinal) {
            tr!("brief-rating-in", review = &now.review.title)
        } else {
            tr!("brief-rating-label").to_owned()
        };
        if it.falls_short() {
            tr!("brief-rated-short", label = label, level = level, goal = describe_goal(now, it))
        } else {
            tr!("brief-rated", label = label, level = level)
        }
    }

    fn note(&self) -> String {
        let Some(change) = self.finding.change.as_ref().filter(|it| !it.state.is_open()) else {
            return String::new();
        };
        match self.finding.passed_retest() {
            // The retest may have been corrected or repeated since.
            Some(check) if change.state == FindingState::Fixed => check.seen.clone(),
            Some(_) | None => change.note.clone(),
        }
    }
}

/// Names the level that a question falls short of.
fn describe_goal(now: ScoredReview<'_>, it: &QuestionStanding<'_>) -> String {
    let id = &it.question.id;
    if it.distance() > 0
        && let Some(target) = source_numbers::describe_target(now.review, id)
    {
        return target;
    }
    match level_numbers(now.framework, it, it.goal()) {
        // A bare number would be read on the file's scale.
        Some((n, of)) if source_numbers::describe_score(now.review, id).is_some() => {
            tr!("brief-level-of", n = n, of = of)
        }
        Some((n, _)) => n.to_string(),
        None => level_label(now.framework, it, it.goal()),
    }
}
