//! The keys of `muster result --json` that come from the brief.

use muster_core::brief::{Brief, Topic};
use serde_json::{Value, json};

/// Returns an object with the keys `brief` and `page`.
pub fn to_json(brief: &Brief) -> Value {
    let page = &brief.page;
    let mut keys = json!({
        "selection": brief.selection, "headline": brief.headline, "basis": brief.basis,
        "change": brief.lines(&[Topic::Change]), "coverage": brief.lines(&[Topic::Coverage]),
        "since": brief.lines(&[Topic::Cause]), "firmness": brief.lines(&[Topic::Doubt]),
        "note": brief.say(&[Topic::NotReached, Topic::Reservation]),
        "judgements": brief.judgements, "summary": brief.summary, "paragraphs": brief.paragraphs,
        "essentials": brief.essentials, "scores": brief.scores, "details": brief.details,
        "findings": Vec::from_iter(brief.findings()), "strengths": brief.strengths,
        "moved": brief.moved, "trend": brief.trend, "checks": brief.checks, "gaps": brief.gaps,
        "explanation": brief.explanation, "barriers": brief.barriers, "featured": brief.featured,
        "peers": brief.peers.0, "peer_sources": brief.peers.1,
    });
    for (key, topic) in [
        ("reliance", Topic::Reliance),
        ("new_rule", Topic::NewRule),
        ("unrated_beside_top", Topic::UnratedBesideTop),
        ("recalculation", Topic::Recalculation),
    ] {
        if let Some((keys, remark)) = keys.as_object_mut().zip(brief.on(topic).next()) {
            keys.insert(key.to_owned(), json!(remark));
        }
    }
    let page = json!({
        "day": brief.plan.day, "headline": page.headline, "status": page.status,
        "summary": brief.summary, "decision": brief.decision(), "standing": page.standing,
        "reliance": brief.say(&[Topic::Reliance]), "held_back": brief.say(&[Topic::HeldBack]),
        "outlook": brief.say(&Topic::OUTLOOK), "footnote": brief.say(&Topic::FOOTNOTE),
        "rated_in": page.rated_in, "written_in": page.written_in, "scores": brief.ranked_scores(),
        "essentials": page.essentials, "open": page.open, "gaps": page.gaps,
        "total": brief.plan.total().describe_now(), "fixed": page.fixed, "worse": page.worse,
        "better": page.better, "steps": brief.next_steps(), "strengths": brief.what_works(),
        "withdrawn": brief.withdrawn(), "lowered": brief.lowered(), "done": brief.other_work(),
        "measured": brief.measured(), "overdue_routines": brief.overdue_routines(),
    });
    json!({ "brief": keys, "page": page })
}
