//! Writes a signed copy in parts, and reads it as of the heads that a `Finish` pins.

use muster_base::{
    encoding::to_json,
    ids::{EditId, ReviewId},
};
use muster_scoring::score::StoredResult;

use super::{
    Dossier, DossierEdit,
    entry::{DossierKey, from_json},
};
use crate::content::{
    last_ratings::{LastRatings, RatingsPart},
    signed_copy::{CopyHeader, CopyPart},
};

/// Length of a part as JSON, in bytes, from which the next part begins. It is half of what an edit
/// holds.
const PART_BYTES: usize = 128 * 1024;

impl DossierEdit {
    /// Returns the entries that store the last `ratings` of `review`. Each needs an edit of its
    /// own.
    pub fn for_last_ratings(review: ReviewId, ratings: LastRatings) -> Vec<Self> {
        let mut edits = Vec::new();
        let mut ratings = ratings.into_iter().peekable();
        while edits.is_empty() || ratings.peek().is_some() {
            let mut part = RatingsPart::default();
            let mut length = 0;
            while length < PART_BYTES
                && let Some((question, rating)) = ratings.next()
            {
                length += part.insert(question, rating);
            }
            part.continues = ratings.peek().is_some();
            edits.push(Self::Ratings { review, number: edits.len(), part });
        }
        edits
    }

    /// Returns the entries that store `result` for `review`. Each needs an edit of its own.
    pub fn for_signed_copy(
        review: ReviewId,
        builds_on: Option<ReviewId>,
        result: StoredResult,
    ) -> Vec<Self> {
        let mut edits = Vec::new();
        let mut nodes = result.nodes.into_iter().peekable();
        while nodes.peek().is_some() {
            let mut part = CopyPart::new();
            let mut length = 0;
            while length < PART_BYTES
                && let Some((node, figures)) = nodes.next()
            {
                length += to_json(&(&node, &figures)).len();
                part.insert(node, figures);
            }
            edits.push(Self::CopyPart { review, number: edits.len(), part });
        }
        let header = CopyHeader { builds_on, overall: result.overall, parts: edits.len() };
        edits.push(Self::Copy { review, header: Box::new(header) });
        edits
    }
}

impl Dossier<'_> {
    /// Returns the last ratings of `review` as of `heads`, or now; `None` unless all their parts
    /// can be read.
    pub fn last_ratings(self, review: ReviewId, heads: Option<&[EditId]>) -> Option<LastRatings> {
        let mut ratings = LastRatings::new();
        let mut number = 0;
        loop {
            let values = self.0.values(&DossierKey::Ratings(review, number).to_text(), heads);
            let part: RatingsPart = from_json(&values.first()?.value)?;
            let continues = part.continues;
            ratings.extend(part.into_ratings());
            if !continues {
                return Some(ratings);
            }
            number += 1;
        }
    }

    /// Returns the header of the signed copy of `review` as of `heads`. A review that 0.3.0
    /// finished has none.
    pub fn copy_header(self, review: ReviewId, heads: &[EditId]) -> Option<CopyHeader> {
        from_json(&self.0.values(&DossierKey::Copy(review).to_text(), Some(heads)).first()?.value)
    }

    /// Returns the signed copy of `review` as of `heads`, without its tier; `None` unless all its
    /// entries can be read.
    pub fn signed_copy(self, review: ReviewId, heads: &[EditId]) -> Option<StoredResult> {
        let header = self.copy_header(review, heads)?;
        let mut copy = StoredResult { overall: header.overall, ..StoredResult::default() };
        for number in 0..header.parts {
            let values =
                self.0.values(&DossierKey::CopyPart(review, number).to_text(), Some(heads));
            copy.nodes.extend(from_json::<CopyPart>(&values.first()?.value)?);
        }
        Some(copy)
    }
}
