//! Site cards: the result of a workspace in figures, for an overview of many sites.
//!
//! **Invariant:** a card contains no answer, and no name or id of a person.

#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, iter::successors};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    framework::Framework,
    ids::{FrameworkHash, Name, NodeId, WorkspaceId},
    names::is_same_name,
    scoring::{Exact, ReviewOutcome, Tier},
    time::{Date, Timestamp},
    workspace::{Review, ReviewState, Workspace},
};

/// First line of a card, without the version.
const FORMAT: &str = "muster site card ";
const VERSION: u32 = 1;
/// Maximum length of a card, in bytes.
const MAX_BYTES: usize = 256 << 10;
/// Maximum number of dimensions on a card.
const MAX_DIMENSIONS: usize = 500;
/// Maximum length of a text on a card, in characters.
const MAX_TEXT: usize = 300;

/// Result of a site.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SiteCard {
    /// Workspace in which the card was written.
    pub workspace: WorkspaceId,
    /// Name of the site.
    pub site: String,
    /// Position of the review in the order of the reviews of its workspace.
    pub review_ordinal: usize,
    /// Time of writing, as claimed.
    pub written: Timestamp,
    /// Result of the review that the card describes.
    pub result: SiteResult,
    /// Result of the previous review.
    pub before: Option<SiteResult>,
    /// Number of tiers of the framework.
    pub tiers: usize,
    /// Number of questions with a value.
    pub answered: usize,
    /// Number of questions that apply.
    pub applicable: usize,
    /// Dimensions in the order of the framework.
    pub dimensions: Vec<SiteDimension>,
}

/// Result of a site in one review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SiteResult {
    /// Day of the result.
    pub date: Date,
    /// Tier; `None` if it was undetermined.
    pub tier: Option<Tier>,
    /// Id of the framework.
    pub framework: Name,
    /// Title of the framework, in English.
    pub title: String,
    /// Edition of the framework.
    pub version: String,
    /// Hash of the framework. Figures are comparable only if it is equal.
    pub hash: FrameworkHash,
}

/// Figures of one dimension.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SiteDimension {
    pub id: NodeId,
    /// Its title, in English.
    pub title: String,
    /// Exact score, on the framework's own scale; `None` if the dimension has none.
    pub score: Option<Exact>,
    /// Score of the previous review, if it used the same edition of the framework.
    pub before: Option<Exact>,
    /// Lowest and highest score that any answers could give.
    pub range: Option<(Exact, Exact)>,
}

/// Reason why a card can't be written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CardBuildError {
    /// The review isn't finished, has no answers, or some of them are missing on this device.
    NoResult,
    /// The name of the site is missing or too long.
    SiteName,
}

/// Reason why bytes aren't a valid card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CardError {
    /// It isn't a card, or its content is invalid.
    Invalid,
    /// It was written by a newer version of Muster.
    Newer,
}

impl SiteCard {
    /// Creates the card of `review` for the site called `site`.
    pub fn from_review(
        workspace: &Workspace,
        review: &Review,
        site: &str,
        written: Timestamp,
    ) -> Result<Self, CardBuildError> {
        if !is_valid_text(site) {
            return Err(CardBuildError::SiteName);
        }
        let (outcome, framework) =
            final_result(workspace, review).ok_or(CardBuildError::NoResult)?;
        let earlier_review =
            workspace.review_before(review).and_then(|it| finished_up_to(workspace, it));
        let earlier_result = earlier_review.and_then(|it| final_result(workspace, it));
        let earlier_score = |id: &NodeId| {
            let (earlier_outcome, earlier_framework) = earlier_result?;
            if earlier_framework.hash() != framework.hash() {
                return None;
            }
            earlier_outcome.dimensions.iter().find(|it| it.id == *id)?.score.clone()
        };
        let dimensions = outcome.dimensions.iter().map(|it| SiteDimension {
            id: it.id.clone(),
            title: valid_text_or(&it.title, &it.id),
            score: it.score.clone(),
            before: earlier_score(&it.id),
            range: it.range.clone(),
        });
        let main_ladder = outcome.ladders.iter().find(|it| it.node.is_none());
        let before = earlier_review.zip(earlier_result);
        Ok(Self {
            workspace: workspace.id,
            site: site.trim().to_owned(),
            review_ordinal: review.ordinal,
            written,
            result: SiteResult::new(review, outcome, framework),
            before: before
                .map(|(it, (outcome, framework))| SiteResult::new(it, outcome, framework)),
            tiers: main_ladder.map_or(0, |it| it.rungs.len()),
            answered: outcome.coverage.answered,
            applicable: outcome.coverage.applicable,
            dimensions: dimensions.collect(),
        })
    }

    /// Returns the bytes that the author signs: a line with format and version, then JSON.
    pub fn to_bytes(&self) -> Vec<u8> {
        let body = serde_json::to_string(self).unwrap_or_default();
        format!("{FORMAT}{VERSION}\n{body}").into_bytes()
    }

    /// Reads the bytes of a card. The caller must verify their signature.
    pub fn parse(bytes: &[u8]) -> Result<Self, CardError> {
        if bytes.len() > MAX_BYTES {
            return Err(CardError::Invalid);
        }
        let text = std::str::from_utf8(bytes).ok().and_then(|it| it.strip_prefix(FORMAT));
        let (version, body) = text.and_then(|it| it.split_once('\n')).ok_or(CardError::Invalid)?;
        match version.parse::<u32>() {
            Ok(VERSION) => {}
            Ok(version) if version > VERSION => return Err(CardError::Newer),
            Ok(_) | Err(_) => return Err(CardError::Invalid),
        }
        let card: Option<Self> = serde_json::from_str(body).ok();
        card.filter(Self::is_plausible).ok_or(CardError::Invalid)
    }

    /// Returns whether both are cards of one site by the same framework. They are if they come from one workspace, or name
    /// the same site, whose workspace may have been created again.
    pub fn is_same_site(&self, other: &Self) -> bool {
        self.result.framework == other.result.framework
            && (self.workspace == other.workspace || is_same_name(&self.site, &other.site))
    }

    /// Returns whether it replaces `other`, a card of the same site. Within a workspace, the later review decides,
    /// whatever the days of the results are.
    pub fn is_newer_than(&self, other: &Self) -> bool {
        if self.workspace == other.workspace {
            (self.review_ordinal, self.written) > (other.review_ordinal, other.written)
        } else {
            (self.result.date, self.written) > (other.result.date, other.written)
        }
    }

    fn is_plausible(&self) -> bool {
        let ids: BTreeSet<&NodeId> = self.dimensions.iter().map(|it| &it.id).collect();
        let results = [Some(&self.result), self.before.as_ref()];
        let mut texts = vec![self.site.as_str()];
        texts.extend(self.dimensions.iter().map(|it| it.title.as_str()));
        for it in results.into_iter().flatten() {
            texts.extend([it.title.as_str(), it.version.as_str()]);
            texts.extend(it.tier.as_ref().map(|it| it.name.as_str()));
        }
        texts.into_iter().all(is_valid_text)
            && self.answered <= self.applicable
            && ids.len() == self.dimensions.len()
            && ids.len() <= MAX_DIMENSIONS
    }
}

impl SiteResult {
    fn new(review: &Review, outcome: &ReviewOutcome, framework: &Framework) -> Self {
        let pack = framework.pack();
        Self {
            date: review.as_of,
            tier: outcome
                .tier
                .as_ref()
                .map(|it| Tier { name: valid_text_or(&it.name, &it.id), ..it.clone() }),
            framework: pack.id.clone(),
            title: valid_text_or(pack.in_english(&pack.title), &pack.id),
            version: pack.version.clone(),
            hash: framework.hash(),
        }
    }
}

impl SiteDimension {
    /// Returns the position of the score in its range, from 0 to 1. Dimensions with different scales are comparable by
    /// it.
    pub fn relative_score(&self) -> Option<Exact> {
        let (low, high) = self.range.as_ref()?;
        (self.score.as_ref()? - low).checked_div(&(high - low))
    }
}

/// Returns the latest review with a final result in the series of `review`. It may be earlier or later than `review`.
pub fn latest_finished<'a>(workspace: &'a Workspace, review: &Review) -> Option<&'a Review> {
    let assessment = workspace.assessments.get(&review.assessment)?;
    finished_up_to(workspace, workspace.last_review(assessment)?)
}

/// Returns `review` if it has a final result, else the latest earlier review that has one.
fn finished_up_to<'a>(workspace: &'a Workspace, review: &'a Review) -> Option<&'a Review> {
    let mut reviews = successors(Some(review), |it| workspace.review_before(it));
    reviews.find(|it| final_result(workspace, it).is_some())
}

/// Returns the result of `review` with its framework, if people have finished answering, the answers aren't secret,
/// and none is missing on this device.
fn final_result<'a>(
    workspace: &'a Workspace,
    review: &'a Review,
) -> Option<(&'a ReviewOutcome, &'a Framework)> {
    let outcome = review.result.as_deref()?;
    let is_final = review.state != ReviewState::Open
        && !review.is_secret()
        && !review.sealed
        && outcome.coverage.answered > 0;
    is_final.then_some((outcome, workspace.framework_of(review)?))
}

fn valid_text_or(text: &str, id: &Name) -> String {
    if is_valid_text(text) { text.to_owned() } else { id.to_string() }
}

fn is_valid_text(text: &str) -> bool {
    let text = text.trim();
    let is_blank = is_same_name(text, "");
    !is_blank && text.chars().count() <= MAX_TEXT && !text.chars().any(char::is_control)
}
