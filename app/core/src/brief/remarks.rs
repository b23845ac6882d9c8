//! Muster's remarks on a result, as one ranked list. Each output prints the topics that it has room
//! for.

use muster_model::{
    content::retrospect::Cause,
    snapshot::{Review, Workspace},
};
use muster_scoring::score::QuestionValue;

use super::{
    Brief, BriefSource, ScoredReview, Statement, change, describe_recalculation, examination,
    firmness, ladder, name_some,
};
use crate::{
    setup::defaults,
    text::{i18n::tr, labels::with_full_stop},
};

/// The subject of a remark, the weightiest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// Both results, if this version calculates another tier or score than was signed. It lacks its
    /// last full stop.
    Recalculation,
    /// The tier or the headline rests on the lead's judgements.
    Reliance,
    /// Requirements of a management system are open, which a score of its controls doesn't show.
    Clauses,
    /// The change since last time, that of the tier first.
    Change,
    /// The origin of imported ratings, the questions without a rating, and the number of
    /// judgements.
    Coverage,
    /// The reason why the tier is lower than its score suggests.
    NotReached,
    /// The same, unless a fix or a check has outdated it.
    HeldBack,
    /// The share of the steps to the next tier that the plan covers.
    Outlook,
    /// Missing answers could take back the rise of the tier.
    RiseInDoubt,
    /// The tier has moved because a new edition changed its conditions.
    NewRule,
    /// The top tier is reached without a rating for important subjects.
    UnratedBesideTop,
    /// Serious gaps of an earlier review have no rating now.
    Forgotten,
    /// The number of people who answered, if some didn't.
    Silence,
    /// The numbers of people, ratings and checks, and the month of the answers.
    Extent,
    /// The number of the lead's judgements, and the dimensions whose scores rest on them.
    Judgements,
    /// The dimensions whose earlier scores the chart leaves out.
    Uncompared,
    /// The weightiest doubt that could change the tier.
    TierInDoubt,
    /// A reservation that the framework makes about its result.
    Reservation,
    /// The review that this one compares with was corrected or removed.
    WithdrawnComparison,
    /// Essentials without a rating, or else other missing answers.
    Missing,
    /// The causes of the change.
    Cause,
    /// Up to three reasons to doubt the result.
    Doubt,
}

impl Topic {
    /// The remarks that follow the facilitator's summary, or take its place.
    pub const OUTLOOK: [Self; 6] = [
        Self::Clauses,
        Self::Outlook,
        Self::RiseInDoubt,
        Self::NewRule,
        Self::UnratedBesideTop,
        Self::Forgotten,
    ];
    /// The least that any view says about the basis.
    pub const GROUNDS: [Self; 2] = [Self::Silence, Self::Judgements];
    /// All that the board summary says about method.
    pub const FOOTNOTE: [Self; 6] = [
        Self::Extent,
        Self::Judgements,
        Self::Uncompared,
        Self::TierInDoubt,
        Self::Reservation,
        Self::WithdrawnComparison,
    ];

    /// Returns a remark of `words`, if there are any.
    pub(super) fn of(self, words: impl Into<Option<String>>) -> Option<(Self, Statement)> {
        words.into().filter(|it| !it.is_empty()).map(|it| (self, Statement::Words(it)))
    }
}

impl Brief {
    /// Returns the remarks on `topic`.
    pub fn on(&self, topic: Topic) -> impl DoubleEndedIterator<Item = &Statement> + Clone {
        self.remarks.iter().filter(move |(it, _)| *it == topic).map(|(_, statement)| statement)
    }

    /// Returns the remarks on `topics` as sentences, the weightiest first.
    pub fn lines(&self, topics: &[Topic]) -> Vec<String> {
        let chosen = self.remarks.iter().filter(|(topic, _)| topics.contains(topic));
        chosen.map(|(_, it)| with_full_stop(&it.to_string())).collect()
    }

    /// Returns the same as one paragraph.
    pub fn say(&self, topics: &[Topic]) -> String {
        self.lines(topics).join(" ")
    }

    /// Returns the sentences that qualify the framework's headline, whatever the plan says.
    pub fn lead(&self) -> String {
        use Topic::{Change, Clauses, Coverage, NewRule, NotReached, Recalculation, Reliance};
        let first = [Recalculation, Reliance, Clauses, Change, Coverage, NotReached, NewRule];
        self.say(&[&first[..], &[Topic::UnratedBesideTop, Topic::Reservation]].concat())
    }

    /// Returns the sentences about the tier that stand below the headline of the board summary.
    pub fn explain_tier(&self) -> String {
        self.say(&[[Topic::Reliance, Topic::HeldBack].as_slice(), &Topic::OUTLOOK].concat())
    }

    /// Returns the notice of a result that this version calculates differently, without its last
    /// full stop.
    pub fn recalculation(&self) -> String {
        self.on(Topic::Recalculation).next().map_or_default(ToString::to_string)
    }

    pub(super) fn add_remarks(&mut self, remarks: Vec<(Topic, Statement)>) {
        self.remarks.extend(remarks);
        self.remarks.sort_by_key(|(topic, _)| *topic);
    }
}

/// Returns the remarks that no change of the plan affects.
pub(super) fn describe_ratings(source: &BriefSource<'_>, brief: &Brief) -> Vec<(Topic, Statement)> {
    let BriefSource { workspace, now, .. } = *source;
    let framework = now.framework;
    let [coverage, doubts] =
        [examination::describe_coverage(source), firmness::describe_firmness(now)];
    let held_back = &brief.explanation.held_back;
    let missed = ladder::expected_tier(now)
        .filter(|_| framework.has_tier_headline() && !held_back.is_empty())
        .map(|tier| tr!("brief-not-reached", tier = tier, held_back = held_back));
    let reservation = framework.pack().headline.as_ref().map(|it| framework.localized(&it.note));
    let mut silence = String::new();
    if let Statement::Basis { people: Some(n), asked, .. } = brief.basis
        && n < asked
    {
        silence = tr!("brief-some-answered", n = n, of = asked);
    }
    let words = [
        Topic::Recalculation.of(describe_recalculation(workspace, now.review)),
        Topic::Clauses.of(count_open_clauses(now)),
        Topic::NotReached.of(missed),
        Topic::NewRule.of(describe_new_rule(source).filter(|_| brief.has_result())),
        Topic::UnratedBesideTop.of(examination::name_unrated_beside_top(now)),
        Topic::Silence.of(silence),
        Topic::Judgements.of(count_judgements(brief)),
        Topic::Reservation.of(reservation.map(str::to_owned)),
        Topic::Missing.of(name_missing(brief, &doubts, &coverage).filter(|_| brief.has_result())),
    ];
    let statements = [
        (Topic::Reliance, Vec::from_iter(examination::describe_reliance(source))),
        (Topic::Change, change::describe_change(source)),
        (Topic::Coverage, coverage),
        (Topic::Cause, change::describe_since(source)),
        (Topic::Doubt, doubts),
    ];
    let statements =
        statements.into_iter().flat_map(|(topic, all)| all.into_iter().map(move |it| (topic, it)));
    statements.chain(words.into_iter().flatten()).collect()
}

/// Says that the review that `review` compares with was corrected or removed, if so.
pub fn describe_withdrawn_comparison(workspace: &Workspace, review: &Review) -> Option<String> {
    let withdrawn = workspace.withdrawn_comparison(review)?;
    Some(tr!("correct-compared-before", title = &withdrawn.title))
}

fn count_open_clauses(now: ScoredReview<'_>) -> Option<String> {
    let mut clauses = now.framework.questions();
    clauses.retain(|it| it.is_clause());
    let states = clauses.iter().filter_map(|it| match now.outcome.questions.get(&it.id)?.value {
        QuestionValue::Value { met, .. } => met,
        QuestionValue::Blank | QuestionValue::NotApplicable => None,
    });
    match (states.clone().count(), states.filter(|is_met| *is_met).count()) {
        (_, n) if n == clauses.len() => None,
        (0, _) => Some(tr!("board-clauses-unrated").to_owned()),
        (_, n) => Some(tr!("board-clauses-open", n = n, of = clauses.len())),
    }
}

fn count_judgements(brief: &Brief) -> String {
    let judged = brief.scores.rows.iter().filter(|it| it.is_mostly_judged);
    let titles: Vec<&str> = judged.map(|it| it.title.as_str()).collect();
    let count = Statement::Judgements(brief.judgements.len());
    match titles.as_slice() {
        _ if brief.judgements.is_empty() => String::new(),
        [] => count.to_string(),
        titles => format!("{count} {}", tr!("brief-mostly-judged", names = name_some(titles))),
    }
}

fn name_missing(brief: &Brief, doubts: &[Statement], coverage: &[Statement]) -> Option<String> {
    let unrated = brief.essentials.iter().filter(|it| it.is_met.is_none());
    let unrated: Vec<&str> = unrated.map(|it| it.title.as_str()).collect();
    if !unrated.is_empty() {
        let names = name_some(&unrated);
        return Some(tr!("brief-essentials-unrated", names = names, n = unrated.len()));
    }
    let is_about_missing = |it: &&Statement| {
        matches!(it, Statement::MissingAnswers { .. })
            || matches!(it, Statement::Coverage(it) if it.unanswered > 0)
    };
    doubts.iter().chain(coverage).find(is_about_missing).map(Statement::to_string)
}

/// Says that the tier has moved because this review took the next edition of a shipped framework.
fn describe_new_rule(source: &BriefSource<'_>) -> Option<String> {
    let before = source.before.as_ref()?;
    let previous = source.workspace.compared_review(source.now.review)?;
    defaults::newer_edition(source.workspace.framework_of(previous)?)?;
    let has_moved = before.has_other_edition && before.causes.of_tier.contains(&Cause::Rules);
    // The headline claims no change, but its readers remember the last tier.
    let tier = change::tier_name(source.now.framework, before.previous.tier.as_ref()?);
    has_moved.then(|| tr!("brief-conditions-changed", last = source.previous_title(), tier = tier))
}
