//! The cover of the report.

use muster_core::{
    brief::Topic,
    result::version::ReportStanding,
    text::{
        i18n::tr,
        labels::{self, join_filled},
    },
};

use super::{ReportFacts, page::MAX_SIGNERS, pair};
use crate::document::{Cover, shorten};

/// Maximum length of a fact, so that the cover stays one page. The basis has them in full.
const MAX_FACT: usize = 200;

pub(super) fn compose_cover(facts: &ReportFacts) -> Cover {
    let review = &facts.review;
    let is_update = facts.standing == ReportStanding::Update;
    let day = labels::format_day(review.as_of);
    let mut pairs = vec![
        pair(tr!("reports-scope"), &shorten(&facts.assessment.scope, MAX_FACT)),
        pair(tr!("reports-review"), &shorten(&review.title, MAX_FACT)),
        pair(tr!("reports-framework"), &shorten(&facts.framework.title, MAX_FACT)),
        pair(tr!("brief-prepared-by"), &shorten(&review.prepared_by, MAX_FACT)),
    ];
    let names = facts.sign_off.names();
    let label = if is_update { tr!("reports-ratings-signed-by") } else { tr!("reports-signed-by") };
    pairs.extend((names.len() <= MAX_SIGNERS).then(|| pair(label, &names.join("\n"))));
    pairs.retain(|(_, value)| !value.is_empty());
    let [result, remark] = describe_result(facts).unwrap_or_default();
    Cover {
        client: facts.workspace.clone(),
        occasion: if is_update {
            tr!("reports-occasion-update", day = labels::format_day(facts.plan.day), signed = day)
        } else {
            tr!("reports-occasion", day = day)
        },
        result,
        remark,
        facts: pairs,
    }
}

/// Returns the tier and the line below it. Any other result needs its sentence to be understood.
fn describe_result(facts: &ReportFacts) -> Option<[String; 2]> {
    let brief = facts.brief.as_ref()?;
    let (standing, remark) =
        (&brief.page.standing, brief.say(&[Topic::Reliance, Topic::Clauses, Topic::Reservation]));
    Some(if standing.tier.is_empty() || brief.overall.is_in_headline {
        [brief.page.headline.clone(), remark]
    } else {
        [standing.tier.clone(), join_filled(&[&standing.score, &remark], "\n")]
    })
}
