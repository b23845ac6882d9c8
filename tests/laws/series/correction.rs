//! The correction of a signed review, after later checks and reviews.

use muster_core::brief::Brief;
use muster_model::{review::CorrectReview, snapshot::reports::ReportVersion};

use super::Series;
use crate::{files, laws, ledger::Round};

pub(super) const REASON: &str = "One check was missing";

impl Series {
    /// Adds a check to the review of `round`. Returns the round of the corrected version.
    pub(super) fn correct_review(&mut self, round: &Round) -> Round {
        let review = round.review;
        let proposed = self.ledger.proposals.clone();
        self.note_event("correct");
        self.commit(&CorrectReview { review, reason: REASON.to_owned() });
        laws::ratings_are_those_of_the_ledger(&self.snapshot(), round, "law 7: a later check");

        let mut ledger = round.ledger.clone();
        let mut unchecked =
            round.ratings.keys().filter(|it| !self.ledger.latest_checks.contains_key(*it));
        if let Some(question) = unchecked.next() {
            let check = self.note_check(review, question, ledger.levels(question).len() - 1);
            self.commit(&check);
            ledger.checks.insert(question.clone(), self.ledger.latest_checks[question].clone());
        }
        self.read_list(review);
        self.finish_review(review);
        if round.ledger.round == self.ledger.round {
            // A gap that the correction has moved among the worst is a finding of that review.
            for (id, proposal) in &mut self.ledger.proposals {
                if !proposed.contains_key(id) && !self.ledger.findings.contains_key(id) {
                    proposal.opened_after = round.ledger.round;
                }
            }
            self.take_proposals();
        }
        self.read_list(review);

        let workspace = self.snapshot();
        let first =
            workspace.as_reported(&workspace.reviews[&review], ReportVersion::Signed(1)).unwrap();
        laws::the_signed_version_has_its_own_list(&first, round);
        files::the_first_version_never_ages(&workspace, review);
        let corrected = Round::new(
            review,
            ledger,
            Brief::new(&workspace, &workspace.reviews[&review], self.now.date()).unwrap(),
        );
        laws::ratings_are_those_of_the_ledger(&workspace, &corrected, "law 7: the correction");
        corrected
    }
}
