//! Overview of many sites from their cards: a table for each edition of a framework, the weakest dimensions, and
//! changes since the previous review.
//!
//! Sites use the same edition if the content of their framework is exactly the same. Other scores can't be compared.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use muster_model::{
    framework::{Framework, shipped_framework},
    ids::{FrameworkHash, NodeId},
    scoring::{Exact, Tier},
    site_card::{SiteCard, SiteDimension},
};

use super::results::TierBadge;
use crate::text::{
    i18n::{self, tr},
    labels,
};

/// Number of colours for the scores of sites.
const COLOR_STEPS: usize = 5;
/// Maximum number of dimensions in a table. Forged cards of one edition can name any dimensions.
const MAX_COLUMNS: usize = 1000;

/// Sites that were assessed with the same edition of a framework.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EditionOverview {
    /// Title and edition of the framework.
    pub title: String,
    /// Titles of the dimensions.
    pub dimensions: Vec<String>,
    pub sites: Vec<SiteRow>,
    /// Sentence that says, for each dimension, at how many sites it is the weakest one.
    pub weakest: Option<String>,
}

/// Row of a site.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SiteRow {
    pub site: String,
    pub tier: Option<TierBadge>,
    /// Share of the questions that are answered, and day of the result.
    pub details: String,
    /// Scores in the order of the dimensions.
    pub scores: Vec<SiteScore>,
    /// Changes since the previous review, as a sentence; empty if there are none.
    pub changes: String,
}

/// Score of a site in one dimension.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SiteScore {
    /// Score; a dash if there is none.
    pub text: String,
    /// Index of the score's colour on the colour ramp, and the number of colours; `None` without a score.
    pub step: Option<(usize, usize)>,
}

/// Frameworks of a workspace.
type KnownFrameworks = BTreeMap<FrameworkHash, Arc<Framework>>;

/// Returns an overview for each edition of a framework, those with most sites first. Texts come from `known` frameworks
/// if possible.
pub fn summarize_sites(known: &KnownFrameworks, cards: &[&SiteCard]) -> Vec<EditionOverview> {
    let mut editions: BTreeMap<FrameworkHash, Vec<&SiteCard>> = BTreeMap::new();
    for card in cards {
        editions.entry(card.result.hash).or_default().push(card);
    }
    let mut overviews: Vec<EditionOverview> =
        editions.values().map(|it| EditionOverview::new(known, it)).collect();
    overviews.sort_by_key(|it| (std::cmp::Reverse(it.sites.len()), it.title.clone()));
    overviews
}

impl EditionOverview {
    fn new(known: &KnownFrameworks, cards: &[&SiteCard]) -> Self {
        let texts = EditionTexts::new(known, cards);
        let mut dimensions: Vec<&SiteDimension> = Vec::new();
        for it in cards.iter().flat_map(|it| &it.dimensions) {
            if dimensions.len() < MAX_COLUMNS && dimensions.iter().all(|other| other.id != it.id) {
                dimensions.push(it);
            }
        }
        let row = |card: &&SiteCard| {
            let tier = card.result.tier.as_ref();
            let score = |column: &&SiteDimension| {
                let found = card.dimensions.iter().find(|it| it.id == column.id);
                found.map_or_else(SiteScore::missing, SiteScore::new)
            };
            SiteRow {
                site: card.site.clone(),
                tier: tier.map(|it| TierBadge {
                    name: texts.tier_name(it),
                    rank: it.rank,
                    tiers: card.tiers,
                }),
                details: tr!(
                    "sites-details",
                    answered = card.answered,
                    of = card.applicable,
                    date = labels::format_day(card.result.date)
                ),
                scores: dimensions.iter().map(score).collect(),
                changes: texts.describe_changes(card),
            }
        };
        Self {
            sites: cards.iter().map(row).collect(),
            weakest: texts.describe_weakest(cards, &dimensions),
            dimensions: dimensions.iter().map(|it| texts.dimension_title(it)).collect(),
            title: texts.title,
        }
    }

    /// Returns a sentence for each site that changed since its previous review.
    pub fn changed_sites(&self) -> impl Iterator<Item = String> {
        let changed = self.sites.iter().filter(|it| !it.changes.is_empty());
        changed.map(|it| format!("{}: {}", it.site, it.changes))
    }
}

impl SiteScore {
    fn missing() -> Self {
        Self { text: "–".to_owned(), step: None }
    }

    fn new(it: &SiteDimension) -> Self {
        let Some(score) = &it.score else { return Self::missing() };
        // Limits between the colours: 1/5, 2/5, 3/5 and 4/5 of the range.
        let limits = (1..COLOR_STEPS)
            .filter_map(|step| Exact::count(step).checked_div(&Exact::count(COLOR_STEPS)));
        let step = it
            .relative_score()
            .map(|relative| (limits.filter(|limit| relative >= *limit).count(), COLOR_STEPS));
        Self { text: labels::format_figure(score), step }
    }
}

/// Texts of an edition in the current language. If its framework isn't here, they are those of the cards.
struct EditionTexts {
    title: String,
    framework: Option<Arc<Framework>>,
}

impl EditionTexts {
    fn new(known: &KnownFrameworks, cards: &[&SiteCard]) -> Self {
        let Some(result) = cards.first().map(|it| &it.result) else {
            return Self { title: String::new(), framework: None };
        };
        let shipped = || shipped_framework(result.framework.as_str());
        let framework = known.get(&result.hash).cloned().or_else(shipped);
        let framework = framework
            .filter(|it| it.hash() == result.hash)
            .map(|it| it.in_language(i18n::current_locale().code()));
        let title = framework.as_ref().map(|it| it.localized(&it.pack().title).to_owned());
        let title = title.unwrap_or_else(|| result.title.clone());
        Self { title: tr!("sites-edition", title = title, version = &result.version), framework }
    }

    fn tier_name(&self, tier: &Tier) -> String {
        let known = self.framework.as_ref().and_then(|it| labels::tier_name(it, &tier.id));
        known.unwrap_or(&tier.name).to_owned()
    }

    fn dimension_title(&self, it: &SiteDimension) -> String {
        let known = self.framework.as_ref().and_then(|framework| {
            Some(framework.localized(&framework.node(&it.id)?.text).to_owned())
        });
        known.filter(|it| !it.is_empty()).unwrap_or_else(|| it.title.clone())
    }

    /// Describes which dimensions are the weakest of how many sites. There is no figure across sites: scores of
    /// different sites have no common mean.
    fn describe_weakest(
        &self,
        cards: &[&SiteCard],
        dimensions: &[&SiteDimension],
    ) -> Option<String> {
        let weakest: Vec<BTreeSet<&NodeId>> =
            cards.iter().map(|it| weakest_dimensions(it)).collect();
        let count = |it: &SiteDimension| weakest.iter().filter(|all| all.contains(&it.id)).count();
        let mut counted: Vec<(usize, String)> =
            dimensions.iter().map(|it| (count(it), self.dimension_title(it))).collect();
        counted.retain(|(n, _)| *n > 0);
        // The sort is stable, so equal ones keep the order of the framework.
        counted.sort_by_key(|(n, _)| std::cmp::Reverse(*n));
        let parts: Vec<String> = counted
            .into_iter()
            .map(|(n, title)| tr!("sites-weakest-at", title = title, n = n))
            .collect();
        let parts = parts.join(", ");
        (!parts.is_empty()).then(|| tr!("sites-weakest", parts = parts, n = cards.len()))
    }

    fn describe_changes(&self, card: &SiteCard) -> String {
        let Some(before) = &card.before else { return String::new() };
        if before.hash != card.result.hash {
            return tr!("sites-change-edition", version = &before.version);
        }
        let mut changes = Vec::new();
        let mut add = |what: &str, now: String, before: String| {
            if now != before {
                changes.push(tr!("sites-change", what = what, now = now, before = before));
            }
        };
        let tier =
            |it: &Option<Tier>| it.as_ref().map_or_else(|| "–".to_owned(), |it| self.tier_name(it));
        add(tr!("sites-tier"), tier(&card.result.tier), tier(&before.tier));
        for it in &card.dimensions {
            if let (Some(now), Some(before)) = (&it.score, &it.before) {
                let (now, before) = (labels::format_figure(now), labels::format_figure(before));
                add(&self.dimension_title(it), now, before);
            }
        }
        changes.join("; ")
    }
}

/// Returns the dimensions with the lowest score of a site, relative to their ranges; none if all scores are equal.
fn weakest_dimensions(card: &SiteCard) -> BTreeSet<&NodeId> {
    let scores: Vec<(&NodeId, Exact)> =
        card.dimensions.iter().filter_map(|it| Some((&it.id, it.relative_score()?))).collect();
    let lowest = scores.iter().map(|(_, score)| score).min();
    if scores.iter().all(|(_, score)| Some(score) == lowest) {
        return BTreeSet::new();
    }
    scores.iter().filter(|(_, score)| Some(score) == lowest).map(|(id, _)| *id).collect()
}

#[cfg(test)]
mod tests {
    use muster_model::{ids::WorkspaceId, site_card::SiteResult, time::Timestamp};

    use super::*;

    fn result(version: &str, rank: usize) -> SiteResult {
        let name = ["Low", "High"][rank];
        SiteResult {
            date: "2026-11-21".parse().unwrap(),
            tier: Some(Tier { id: name.parse().unwrap(), name: name.to_owned(), rank }),
            framework: "own".parse().unwrap(),
            title: "Own questions".to_owned(),
            version: version.to_owned(),
            hash: FrameworkHash::from_bytes([version.len().try_into().unwrap(); 32]),
        }
    }

    /// Returns a card with scores from 0 to 4 in the dimensions “a”, “b” and “c”, now and before.
    fn card(site: &str, version: &str, scores: [(usize, usize); 3]) -> SiteCard {
        let dimension = |(id, (now, before)): (&str, (usize, usize))| SiteDimension {
            id: id.parse().unwrap(),
            title: id.to_uppercase(),
            score: Some(Exact::count(now)),
            before: Some(Exact::count(before)),
            range: Some((Exact::zero(), Exact::count(4))),
        };
        SiteCard {
            workspace: WorkspaceId::from_bytes([1; 32]),
            site: site.to_owned(),
            review_ordinal: 1,
            written: Timestamp(0),
            result: result(version, 1),
            before: Some(result("1", 0)),
            tiers: 2,
            answered: 9,
            applicable: 10,
            dimensions: ["a", "b", "c"].into_iter().zip(scores).map(dimension).collect(),
        }
    }

    #[test]
    fn editions_are_kept_apart_and_the_weakest_dimensions_are_counted() {
        let cards = [
            card("Gdańsk", "1", [(1, 1), (2, 3), (4, 4)]),
            card("Lagos", "1", [(0, 0), (3, 3), (0, 0)]),
            card("Oslo", "1", [(2, 2), (2, 2), (2, 2)]),
            card("Porto", "1.1", [(1, 1), (2, 3), (4, 4)]),
        ];
        let cards: Vec<&SiteCard> = cards.iter().collect();
        let [first, second] = summarize_sites(&BTreeMap::new(), &cards).try_into().unwrap();
        assert_eq!((first.title.as_str(), first.sites.len()), ("Own questions, version 1", 3));
        assert_eq!((second.title.as_str(), second.sites.len()), ("Own questions, version 1.1", 1));
        let weakest = first.weakest.as_deref().unwrap();
        assert!(weakest.ends_with("out of 3: A 2, C 1"), "Oslo has no weakest one: {weakest}");
        let steps = first.sites[0].scores.iter().map(|it| it.step);
        assert_eq!(steps.collect::<Vec<_>>(), [Some((1, 5)), Some((2, 5)), Some((4, 5))]);
        let changed: Vec<String> = first.changed_sites().collect();
        assert_eq!(changed[0], "Gdańsk: Tier High, before Low; B 2, before 3");
        let other = &second.sites[0].changes;
        assert!(
            other.contains("version 1 of the framework") && !other.contains("before"),
            "{other}"
        );
    }
}
