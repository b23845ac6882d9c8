//! The brief: the one view of a result, with its findings, reasons, causes and exact figures.
//!
//! The window, the terminal, JSON and all reports are made from it. [`crate::result::page`] lays it
//! out with the plan of a day.
//!
//! **Invariant:** it never says who answered what, and has no words of a respondent but those that
//! a facilitator picked. Each of Muster's sentences about the result is a [`Statement`].

mod calculation;
mod change;
mod checks;
mod context;
mod dimension;
mod edition;
mod examination;
mod explanation;
mod findings;
mod firmness;
mod fix_title;
mod headline;
mod ladder;
mod overall;
mod rating;
mod recalculation;
mod scores;
pub mod source_numbers;
mod statement;
mod subject;
mod wording;

use std::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::ids::NodeId;
use muster_model::{
    content::{action::ActionPlan, retrospect::Retrospect},
    snapshot::{Review, Workspace, basis::QuestionCounts, visible::Seal},
};
use muster_scoring::{
    framework::{Framework, RulePlace},
    score::{ReviewOutcome, ScoringInputs},
};
use serde::Serialize;

use crate::text::{i18n::tr, labels::join_filled};

pub use self::{
    calculation::{Calculation, Figure, RungRules, TierCondition, TierRules, holds_label},
    change::{MovedSubject, TrendPoint, cause_label},
    checks::{BriefCheck, cited_checks, listed_checks, method_label},
    context::{BarrierText, FeaturedAnswers, PeerComparison, quotable_answers},
    dimension::{
        DimensionRatings, PublishedFigures, QuestionRating, Spread, finding_about,
        is_source_of_findings, notes_on, own_dimension,
    },
    examination::{Essential, describe_check_reason, describe_standing_judgement},
    explanation::{ChecklistItem, Explanation, Step, UnratedQuestion, missing_ratings},
    findings::{GapAdvice, Strength, describe_done_actions},
    fix_title::suggest_fix,
    headline::{describe_headline, preview_headline},
    overall::OverallScore,
    rating::{ShortRating, settled_tier},
    recalculation::{describe_recalculation, list_differences},
    scores::{ScoreRow, ScoreTable},
    statement::{EarlierSource, Statement, Trend, to_lines},
    wording::{BriefFinding, ObservationSource},
};
pub(crate) use self::{
    examination::lacks_rating, explanation::name_some, scores::format_score,
    statement::join_counts, wording::describe_findings,
};

/// A result in the order in which it is read. Texts and lists are empty where there is nothing to
/// say.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Brief {
    /// Review, scope and framework in a line.
    #[serde(skip)]
    pub subtitle: String,
    /// The part of the framework that was asked, such as its short form; empty if all of it was.
    pub selection: String,
    /// The result in a sentence, without a full stop.
    pub headline: Statement,
    /// The change since last time, that of the tier first.
    pub change: Vec<Statement>,
    /// The origin of imported ratings, the questions without a rating, and the number of
    /// judgements.
    pub coverage: Vec<Statement>,
    /// The kind of assessment and its extent, without a full stop.
    pub basis: Statement,
    /// The questions whose ratings are the lead's judgement.
    pub judgements: BTreeSet<NodeId>,
    /// Set if the tier or the headline rests on them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reliance: Option<Statement>,
    /// A reservation that the framework makes about its result, and the reason why the tier is
    /// lower than its score suggests.
    pub note: String,
    /// The next tier, if the score would make a reader expect it.
    #[serde(skip)]
    pub missed_tier: Option<String>,
    /// A sentence, if the tier has moved because a new edition changed its conditions.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub new_rule: String,
    /// Names the important subjects that have no rating, if the top tier is reached without them.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub unrated_beside_top: String,
    /// Both results, if this version calculates another tier or score than was signed; without the
    /// last full stop.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub recalculation: String,
    /// The facilitator's own words.
    pub summary: String,
    /// The facilitator's words on single dimensions, and her own sections.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub paragraphs: BTreeMap<NodeId, String>,
    /// The worst first.
    pub essentials: Vec<Essential>,
    #[serde(skip)]
    pub overall: OverallScore,
    /// The dimensions.
    pub scores: ScoreTable,
    /// The groups below each dimension that have a score, such as the categories of a function.
    pub details: Vec<ScoreTable>,
    /// Today's findings, by state and severity.
    pub findings: Vec<BriefFinding>,

    pub strengths: Vec<Strength>,
    /// The causes of the change.
    pub since: Vec<Statement>,
    /// Questions that are rated otherwise than last time, in the order of the framework.
    pub moved: Vec<MovedSubject>,
    /// Earlier reviews and this one, oldest first.
    pub trend: Vec<TrendPoint>,
    /// The checks that count, in the order of the framework.
    pub checks: Vec<BriefCheck>,
    /// Up to three reasons to doubt the result, the weightiest first.
    pub firmness: Vec<Statement>,
    /// The way to the next tier.
    pub explanation: Explanation,
    /// Barriers that apply.
    pub barriers: Vec<BarrierText>,
    /// Answers to the open questions that the framework features.
    pub featured: Vec<FeaturedAnswers>,
    /// Published figures, each beside the own answer.
    pub peers: Vec<PeerComparison>,
    /// Sources of the figures, which refer to them by their numbers from 1.
    pub peer_sources: Vec<String>,
    /// Every gap with its advice, the most important first.
    pub gaps: Vec<GapAdvice>,
    /// The exact figures, and the rules behind them. JSON has them beside the sentences.
    #[serde(skip)]
    pub calculation: Calculation,
}

/// A review with its result.
#[derive(Clone, Copy)]
struct ScoredReview<'a> {
    review: &'a Review,
    framework: &'a Framework,
    inputs: &'a ScoringInputs,
    outcome: &'a ReviewOutcome,
}

impl<'a> ScoredReview<'a> {
    fn new(workspace: &'a Workspace, review: &'a Review) -> Option<Self> {
        let framework = workspace.framework_of(review)?;
        let inputs = review.inputs.as_deref()?;
        let outcome = review.result.as_deref()?;
        Some(Self { review, framework, inputs, outcome })
    }

    fn counts(self) -> QuestionCounts {
        QuestionCounts::new(self.framework, self.outcome)
    }
}

/// Everything that a brief is made from.
struct BriefSource<'a> {
    workspace: &'a Workspace,
    now: ScoredReview<'a>,
    /// `None` in the first review of a series.
    before: Option<Arc<Retrospect>>,
    plan: Arc<ActionPlan>,
    /// The questions whose ratings are the lead's judgement.
    judgements: BTreeSet<NodeId>,
}

impl BriefSource<'_> {
    /// Returns the title of the previous review; empty if there is none.
    fn previous_title(&self) -> String {
        self.before.as_ref().map_or_default(|it| it.previous.title.clone())
    }
}

impl Brief {
    /// Builds the brief for a deliverable. Once `review` is signed, it has the targets of that
    /// moment.
    ///
    /// Returns `None` if the review has no result on this device.
    pub fn new(workspace: &Workspace, review: &Review) -> Option<Self> {
        Self::current(workspace, &with_signed_targets(workspace, review))
    }

    /// Builds the brief as a source of text that all members will read, such as the steps of the
    /// plan.
    ///
    /// # Errors
    ///
    /// Fails while answers are secret or sealed, also for a user who reads them early.
    pub fn for_members(workspace: &Workspace, review: &Review) -> Result<Option<Self>, Seal> {
        if review.shareable()?.sealed {
            return Err(Seal::UntilReveal);
        }
        Ok(Self::current(workspace, review))
    }

    /// Builds the brief for those who work with the result: with today's targets.
    pub fn current(workspace: &Workspace, review: &Review) -> Option<Self> {
        let list = workspace.findings(review);
        let mut findings = describe_findings(workspace, &list, &list.findings, Some(review));
        findings.retain(|it| !it.is_past);
        let plan = list.plan;
        let renamed = workspace.with_names_of(review);
        let workspace = renamed.as_ref().unwrap_or(workspace);
        let now = ScoredReview::new(workspace, review)?;
        let before = match workspace.covering_signature(review) {
            Some(_) => workspace.retrospect(review),
            None => workspace.current_retrospect(review).map(Arc::new),
        };
        let judgements = workspace.lead_judgements(review);
        let source = BriefSource { workspace, now, before, plan, judgements };
        let framework = now.framework;
        let ranked = review.standings_for_findings(framework);
        let (scores, details) = scores::score_tables(&source);
        let reliance = examination::describe_reliance(&source);
        let mut explanation = Explanation::new(now, &ranked);
        if reliance.is_none() && missed_tier(now, &explanation).is_none() {
            explanation.meaning = describe_tier(now).unwrap_or_default();
        }
        let (peers, peer_sources) = context::compare_with_peers(now, &ranked);
        Some(Self {
            subtitle: subject::describe_subject(workspace, now),
            selection: subject::name_selection(now),
            headline: headline::qualified_headline(now),
            change: change::describe_change(&source),
            coverage: examination::describe_coverage(&source),
            basis: examination::describe_basis(&source),
            reliance,
            note: write_note(now, &explanation),
            missed_tier: missed_tier(now, &explanation).map(str::to_owned),
            new_rule: edition::describe_new_rule(&source).unwrap_or_default(),
            unrated_beside_top: examination::name_unrated_beside_top(now).unwrap_or_default(),
            recalculation: describe_recalculation(workspace, review).unwrap_or_default(),
            summary: workspace.written_summary(review).map_or_default(|it| it.text),
            paragraphs: workspace.written_paragraphs(review),
            essentials: examination::list_essentials(now, &ranked),
            overall: OverallScore::new(&source),
            scores,
            details,

            strengths: findings::find_strengths(&source, &ranked, &findings),
            since: change::describe_since(&source),

            moved: change::moved_subjects(&source),
            trend: change::trend_points(&source),
            checks: examination::describe_checks(&source),
            firmness: firmness::describe_firmness(now),
            explanation,
            barriers: context::applying_barriers(now, &ranked),
            featured: context::featured_answers(&source),
            peers,
            peer_sources,
            gaps: findings::describe_gaps(&source, &review.ranked_questions(framework)),
            calculation: Calculation::new(now),
            findings,
            judgements: source.judgements,
        })
    }

    /// Returns the findings that still call for action.
    pub fn open_findings(&self) -> impl Iterator<Item = &BriefFinding> + Clone {
        self.findings.iter().filter(|it| it.state.is_open())
    }

    /// Returns the sentences that qualify the headline as one paragraph.
    pub fn lead(&self) -> String {
        let mut sentences =
            to_lines(self.reliance.iter().chain(&self.change).chain(&self.coverage));
        if !self.recalculation.is_empty() {
            sentences.push(format!("{}.", self.recalculation));
        }
        sentences.push(join_filled(&[&self.note, &self.new_rule, &self.unrated_beside_top], " "));
        sentences.join(" ").trim().to_owned()
    }

    /// Counts the people who answered, if some didn't, and the lead's judgements. Empty if there is
    /// nothing to count.
    pub fn describe_grounds(&self) -> String {
        let mut people = String::new();
        if let Statement::Basis { people: Some(n), asked, .. } = self.basis
            && n < asked
        {
            people = tr!("brief-some-answered", n = n, of = asked);
        }
        join_filled(&[&people, &self.count_judgements()], " ")
    }

    /// Counts the lead's judgements, and names the dimensions whose scores rest on them; empty if
    /// there are none.
    pub fn count_judgements(&self) -> String {
        if self.judgements.is_empty() {
            return String::new();
        }
        let count = Statement::Judgements(self.judgements.len());
        let judged = self.scores.rows.iter().filter(|it| it.is_mostly_judged);
        let titles: Vec<&str> = judged.map(|it| it.title.as_str()).collect();
        if titles.is_empty() {
            return count.to_string();
        }
        format!("{count} {}", tr!("brief-mostly-judged", names = name_some(&titles)))
    }

    /// Returns a remark on unrated essentials, or else on other missing answers.
    pub fn caveat(&self) -> Option<String> {
        if !self.has_result() {
            return None;
        }
        let unrated = self.essentials.iter().filter(|it| it.is_met.is_none());
        let unrated: Vec<&str> = unrated.map(|it| it.title.as_str()).collect();
        if !unrated.is_empty() {
            let names = name_some(&unrated);
            return Some(tr!("brief-essentials-unrated", names = names, n = unrated.len()));
        }
        let is_incomplete =
            |it: &&Statement| matches!(it, Statement::Coverage(it) if it.unanswered > 0);
        let doubt = self.firmness.iter().find(|it| matches!(it, Statement::MissingAnswers { .. }));
        doubt.or_else(|| self.coverage.iter().find(is_incomplete)).map(Statement::to_string)
    }

    /// Returns whether enough is rated for the headline to state a result.
    pub fn has_result(&self) -> bool {
        !matches!(self.headline, Statement::NoResult(_) | Statement::UnratedEssentials(_))
    }
}

fn describe_tier(now: ScoredReview<'_>) -> Option<String> {
    let rank = now.outcome.tier.as_ref().filter(|_| headline::has_result(now))?.rank;
    let ladder = now.framework.pack().ladders.iter().find(|it| it.at == RulePlace::Root)?;
    Some(now.framework.localized(&ladder.rungs.get(rank)?.text).to_owned())
}

fn missed_tier<'a>(now: ScoredReview<'a>, explanation: &Explanation) -> Option<&'a str> {
    let has_reason = now.framework.has_tier_headline() && !explanation.held_back.is_empty();
    ladder::expected_tier(now).filter(|_| has_reason)
}

/// Returns the framework's reservation about its result, and why the tier is lower than its score
/// suggests.
fn write_note(now: ScoredReview<'_>, explanation: &Explanation) -> String {
    let framework = now.framework;
    let reservation = framework.pack().headline.as_ref().map(|it| framework.localized(&it.note));
    let held_back = match missed_tier(now, explanation) {
        Some(tier) => tr!("brief-not-reached", tier = tier, held_back = &explanation.held_back),
        None => String::new(),
    };
    join_filled(&[reservation.unwrap_or_default(), &held_back], " ")
}

/// Returns `review` with the targets that it had when it was signed.
pub fn with_signed_targets<'a>(workspace: &Workspace, review: &'a Review) -> Cow<'a, Review> {
    let signed = workspace.covering_signature(review).and_then(|it| it.review.as_deref());
    match signed.filter(|it| it.settings != review.settings) {
        Some(it) => {
            let mut review = review.clone();
            review.settings.clone_from(&it.settings);
            review.inputs.clone_from(&it.inputs);
            review.inputs_hash.clone_from(&it.inputs_hash);
            review.fingerprint.clone_from(&it.fingerprint);
            Cow::Owned(review)
        }
        None => Cow::Borrowed(review),
    }
}
