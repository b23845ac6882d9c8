//! The keys of `muster result --json` that come from the brief.

use serde_json::{Value, json};

use super::{Brief, Topic};

impl Brief {
    /// Returns an object with the keys `brief` and `page`.
    pub fn to_json(&self) -> Value {
        let page = &self.page;
        let mut brief = json!({
            "selection": self.selection, "headline": self.headline, "basis": self.basis,
            "change": self.lines(&[Topic::Change]), "coverage": self.lines(&[Topic::Coverage]),
            "since": self.lines(&[Topic::Cause]), "firmness": self.lines(&[Topic::Doubt]),
            "note": self.say(&[Topic::NotReached, Topic::Reservation]),
            "judgements": self.judgements, "summary": self.summary, "paragraphs": self.paragraphs,
            "essentials": self.essentials, "scores": self.scores, "details": self.details,
            "findings": Vec::from_iter(self.findings()), "strengths": self.strengths,
            "moved": self.moved, "trend": self.trend, "checks": self.checks, "gaps": self.gaps,
            "explanation": self.explanation, "barriers": self.barriers, "featured": self.featured,
            "peers": self.peers.0, "peer_sources": self.peers.1,
        });
        for (key, topic) in [
            ("reliance", Topic::Reliance),
            ("new_rule", Topic::NewRule),
            ("unrated_beside_top", Topic::UnratedBesideTop),
            ("recalculation", Topic::Recalculation),
        ] {
            if let Some((keys, remark)) = brief.as_object_mut().zip(self.on(topic).next()) {
                keys.insert(key.to_owned(), json!(remark));
            }
        }
        let page = json!({
            "day": self.plan.day, "headline": page.headline, "status": page.status,
            "summary": self.summary, "decision": self.decision(), "standing": page.standing,
            "reliance": self.say(&[Topic::Reliance]), "held_back": self.say(&[Topic::HeldBack]),
            "outlook": self.say(&Topic::OUTLOOK), "footnote": self.say(&Topic::FOOTNOTE),
            "rated_in": page.rated_in, "written_in": page.written_in, "scores": self.ranked_scores(),
            "essentials": page.essentials, "open": page.open, "gaps": page.gaps,
            "total": self.plan.total().describe_now(), "fixed": page.fixed, "worse": page.worse,
            "better": page.better, "steps": self.next_steps(), "strengths": self.what_works(),
            "withdrawn": self.withdrawn(), "lowered": self.lowered(), "done": self.other_work(),
            "measured": self.measured(), "overdue_routines": self.overdue_routines(),
        });
        json!({ "brief": brief, "page": page })
    }
}
