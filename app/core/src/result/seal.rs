//! The notice that a result lacks answers, or isn't shown to all members yet.

use muster_model::snapshot::{LaneAccess, Review, Workspace, visible::Reading};

use crate::text::i18n::tr;

/// Notice that the shown result may differ from the one that all members will see, because answers
/// are still sealed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SealNotice {
    pub headline: String,
    pub sentence: String,
}

impl SealNotice {
    /// Returns `None` if all members see the same result as this device.
    pub fn new(workspace: &Workspace, review: &Review) -> Option<Self> {
        let sealed = review.lanes.values().filter(|it| it.access == LaneAccess::Sealed).count();
        let (headline, sentence) = match workspace.reading(review) {
            Err(_) => (tr!("results-seal-headline"), tr!("results-seal-own").to_owned()),
            Ok(Reading::Early) => {
                (tr!("results-seal-early-headline"), tr!("results-seal-early").to_owned())
            }
            Ok(Reading::Shared) if review.sealed => {
                (tr!("results-seal-part-headline"), tr!("results-seal-part", n = sealed.max(1)))
            }
            Ok(Reading::Shared) => return None,
        };
        Some(Self { headline: headline.to_owned(), sentence })
    }
}

/// Returns whether this device computes the result without some of the answers that count.
pub fn is_partial(workspace: &Workspace, review: &Review) -> bool {
    review.sealed || workspace.reading(review).is_err()
}
