//! The brief: the one view of a result. It has the ratings, the plan of a day, and Muster's remarks
//! as one ranked list.
//!
//! The window, the terminal, JSON and all reports take from it what they have room for.
//!
//! **Invariant:** it never says who answered what, and has no words of a respondent but those that
//! a facilitator picked. Each of Muster's sentences about the result is a [`Statement`].

mod calculation;
mod change;
mod context;
mod dimension;
mod examination;
mod explanation;
mod findings;
mod firmness;
mod headline;
mod ladder;
mod overall;
pub mod page;
mod rating;
mod recalculation;
mod remarks;
mod scores;
mod statement;
mod subject;

use std::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_base::{ids::NodeId, time::Date};
use muster_model::{
    content::retrospect::Retrospect,
    snapshot::{Review, Workspace, visible::Seal},
};
use muster_scoring::framework::RulePlace;

use self::page::BoardSummary;
pub use self::{
    calculation::{Calculation, Figure, RungRules, TierCondition, TierRules, holds_label},
    change::{MovedSubject, TrendPoint, cause_label},
    context::{BarrierText, FeaturedAnswers, PeerComparison, quotable_answers},
    dimension::{
        DimensionRatings, PublishedFigures, QuestionRating, Spread, finding_about,
        is_source_of_findings, notes_on, own_dimension,
    },
    examination::{Essential, describe_check_reason, describe_standing_judgement},
    explanation::{ChecklistItem, Explanation, Step, UnratedQuestion, missing_ratings},
    findings::{GapAdvice, Strength, describe_done_actions},
    headline::{describe_headline, preview_headline},
    overall::OverallScore,
    rating::{ShortRating, settled_tier},
    recalculation::{describe_recalculation, list_differences},
    remarks::{Topic, describe_withdrawn_comparison},
    scores::{ScoreRow, ScoreTable},
    statement::{EarlierSource, Statement, Trend, to_lines},
};
pub(crate) use self::{explanation::name_some, scores::format_score};
use crate::{
    finding::{BriefCheck, BriefFinding, levels::ScoredReview},
    plan::PlanView,
};

/// A result in the order in which it is read. Texts and lists are empty where there is nothing to
/// say.
#[derive(Debug, Clone, PartialEq)]
pub struct Brief {
    /// Review, scope and framework in a line.
    pub subtitle: String,
    /// The part of the framework that was asked, such as its short form; empty if all of it was.
    pub selection: String,
    /// The result in the framework's words, without a full stop.
    pub headline: Statement,
    /// The kind of assessment and its extent, without a full stop.
    pub basis: Statement,
    /// All that qualifies or explains the result, the weightiest first.
    pub remarks: Vec<(Topic, Statement)>,
    /// The questions whose ratings are the lead's judgement.
    pub judgements: BTreeSet<NodeId>,
    /// The facilitator's own words.
    pub summary: String,
    /// The facilitator's words on single dimensions, and her own sections.
    pub paragraphs: BTreeMap<NodeId, String>,
    /// As they were rated, the worst first.
    pub essentials: Vec<Essential>,
    pub overall: OverallScore,
    /// The dimensions.
    pub scores: ScoreTable,
    /// The groups below each dimension that have a score, such as the categories of a function.
    pub details: Vec<ScoreTable>,
    pub strengths: Vec<Strength>,
    /// Questions that are rated otherwise than last time, in the order of the framework.
    pub moved: Vec<MovedSubject>,
    /// Earlier reviews and this one, oldest first.
    pub trend: Vec<TrendPoint>,
    /// The checks that count, in the order of the framework.
    pub checks: Vec<BriefCheck>,
    /// The way to the next tier.
    pub explanation: Explanation,
    /// Barriers that apply.
    pub barriers: Vec<BarrierText>,
    /// Answers to the open questions that the framework features.
    pub featured: Vec<FeaturedAnswers>,
    /// Published figures beside the own answers, and the sources to which they refer by number.
    pub peers: (Vec<PeerComparison>, Vec<String>),
    /// Every gap with its advice, the most important first.
    pub gaps: Vec<GapAdvice>,
    /// The exact figures, and the rules behind them.
    pub calculation: Calculation,
    /// The findings and their actions.
    pub plan: Arc<PlanView>,
    /// The conclusions from the ratings and the plan together.
    pub page: BoardSummary,
}

/// Everything that a brief is made from.
struct BriefSource<'a> {
    workspace: &'a Workspace,
    now: ScoredReview<'a>,
    /// `None` in the first review of a series.
    before: Option<Arc<Retrospect>>,
    plan: Arc<PlanView>,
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
    /// Builds the brief for a deliverable, with the plan of `day`. Once `review` is signed, it has
    /// the targets of that moment.
    ///
    /// Returns `None` if the review has no result on this device.
    pub fn new(workspace: &Workspace, review: &Review, day: Date) -> Option<Self> {
        Self::current(workspace, &with_signed_targets(workspace, review), day)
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
        Ok(Self::current(workspace, review, review.as_of))
    }

    /// Builds the brief for those who work with the result: with today's targets.
    pub fn current(workspace: &Workspace, review: &Review, day: Date) -> Option<Self> {
        let plan = Arc::new(PlanView::new(workspace, review, day));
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
        let mut brief = Self {
            subtitle: subject::describe_subject(workspace, now),
            selection: subject::name_selection(now),
            headline: headline::qualified_headline(now),
            basis: examination::describe_basis(&source),
            remarks: Vec::new(),
            judgements: source.judgements.clone(),
            summary: workspace.written_summary(review).map_or_default(|it| it.text),
            paragraphs: workspace.written_paragraphs(review),
            essentials: examination::list_essentials(now, &ranked),
            overall: OverallScore::new(&source),
            scores,
            details,
            strengths: findings::find_strengths(&source, &ranked),
            moved: change::moved_subjects(&source),
            trend: change::trend_points(&source),
            checks: examination::describe_checks(&source),
            explanation: Explanation::new(now, &ranked),
            barriers: context::applying_barriers(now, &ranked),
            featured: context::featured_answers(&source),
            peers: context::compare_with_peers(now, &ranked),
            gaps: findings::describe_gaps(&source, &review.ranked_questions(framework)),
            calculation: Calculation::new(now),
            plan: Arc::clone(&source.plan),
            page: BoardSummary::default(),
        };
        brief.add_remarks(remarks::describe_ratings(&source, &brief));
        if brief.say(&[Topic::Reliance, Topic::NotReached]).is_empty() {
            brief.explanation.meaning = describe_tier(now).unwrap_or_default();
        }
        page::join_with_plan(&source, &mut brief);
        Some(brief)
    }

    /// Returns today's findings, by state and severity.
    pub fn findings(&self) -> impl Iterator<Item = &BriefFinding> + Clone {
        self.plan.findings.iter().map(|it| &it.finding)
    }

    /// Returns the findings that still call for action.
    pub fn open_findings(&self) -> impl Iterator<Item = &BriefFinding> + Clone {
        self.findings().filter(|it| it.state.is_open())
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
