//! The overall score among the tiers.

use muster_base::exact::Exact;
use muster_scoring::framework::HeadlineField;

use super::{BriefSource, ScoredReview, headline, ladder};
use crate::text::{i18n::tr, labels};

/// The overall score and the tiers. Fields are empty where the headline states no result, or the
/// framework has none such.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OverallScore {
    /// The score with the highest possible one: `2.8 of 5`.
    pub text: String,
    /// Each tier with the score that it needs, the lowest first.
    pub tiers: Vec<(String, Option<Exact>)>,
    /// Position in `tiers` of the one that is reached.
    pub rank: Option<usize>,
    /// Whether the headline states the score.
    pub is_in_headline: bool,
    value: Option<Exact>,
    /// Lowest and highest possible score.
    pub range: Option<(Exact, Exact)>,
}

impl OverallScore {
    pub(super) fn new(source: &BriefSource<'_>) -> Self {
        let ScoredReview { framework, outcome, .. } = source.now;
        let mut overall = Self::default();
        if !headline::has_result(source.now) {
            return overall;
        }
        if framework.has_tier_headline()
            && let Some(ladder) = ladder::main_ladder(source.now)
        {
            let limits =
                (0..).map(|rank| ladder::score_limit(source.now, rank).map(|(_, limit)| limit));
            overall.tiers = ladder.rungs.iter().map(|it| it.name.clone()).zip(limits).collect();
            overall.rank = outcome.tier.as_ref().map(|it| it.rank);
        }
        let value = outcome.overall().and_then(|it| it.value.as_ref());
        let Some((value, format)) = value.zip(headline::overall_format(framework, outcome)) else {
            return overall;
        };
        overall.text = format.out_of_highest(value);
        overall.value = Some(value.clone());
        overall.range = outcome.overall().and_then(|it| it.range.clone());
        overall.is_in_headline = headline::has_field(source.now, HeadlineField::Score);
        overall
    }

    /// States the score that the next tier needs, if the headline has a lower one.
    pub(super) fn describe_next_limit(&self) -> Option<String> {
        let (tier, limit) = self.tiers.get(self.rank? + 1).filter(|_| self.is_in_headline)?;
        let limit = limit.as_ref().filter(|it| Some(*it) > self.value.as_ref())?;
        let (low, high) = self.range.as_ref()?;
        let [score, low, high] = [limit, low, high].map(labels::format_figure);
        Some(if self.text.ends_with('%') {
            tr!("board-percent-needed", tier = tier, score = score)
        } else {
            tr!("board-score-needed", tier = tier, score = score, low = low, high = high)
        })
    }

    /// Returns the start and name of each tier, and the position of the score, as shares of the
    /// scale.
    ///
    /// Returns `None` unless the score alone leads to the tier that is reached, because the picture
    /// would show another.
    pub fn scale(&self) -> Option<(Vec<(f32, String)>, f32)> {
        let range = self.range.as_ref()?;
        let value = self.value.as_ref()?;
        let limits = [Some(&range.0)]
            .into_iter()
            .chain(self.tiers.iter().skip(1).map(|(_, limit)| limit.as_ref()));
        let limits: Vec<&Exact> = limits.collect::<Option<_>>()?;
        if limits.iter().rposition(|it| *it <= value)? != self.rank? || limits.contains(&&range.1) {
            return None;
        }
        let share = |it| labels::share_of_range(it, Some(range));
        let bands = limits
            .into_iter()
            .zip(&self.tiers)
            .map(|(limit, (name, _))| Some((share(limit)?, name.clone())));
        bands.collect::<Option<_>>().zip(share(value))
    }
}
