//! Model of the sign-off on Result: signatures and requests to sign.

use muster_base::ids::MemberId;
use muster_core::{
    brief,
    result::sign_off::{self, SignOffRow, SignOffRowState},
    text::{i18n::tr, labels},
};
use muster_model::{
    rights::Permission,
    snapshot::{
        Review, Workspace,
        signing::{SignOff, SignOffProgress},
    },
};
use muster_system::local_time;

/// Content of the section.
#[derive(Debug, Clone, PartialEq)]
pub struct SignOffPanel {
    /// Sentence about the progress.
    pub headline: String,
    /// Progress, which decides icon and colour.
    pub progress: SignOffProgress,
    /// Members who have signed or are asked to.
    pub rows: Vec<SignatoryRow>,
    /// Signatures of earlier versions, in one line each.
    pub earlier: Vec<String>,
    /// Whether the user may ask others to sign.
    pub can_ask: bool,
    /// Members who aren't asked yet: id and name.
    pub not_asked: Vec<(MemberId, String)>,
    /// Sentence about the result to sign.
    pub subject: String,
    /// Fingerprint of the result to sign.
    pub fingerprint: String,
}

/// A member who has signed or is asked to sign.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignatoryRow {
    /// Name and colour of the member.
    pub person: labels::PersonLabel,
    /// State, which decides icon and colour.
    pub state: SignOffRowState,
    /// Sentence about the state.
    pub text: String,
    /// Fingerprint of the signed result; empty without a signature.
    pub fingerprint: String,
    /// Note with the signature; may be empty.
    pub note: String,
    /// Whether the user can withdraw the request to sign.
    pub can_withdraw: bool,
}

impl SignOffPanel {
    /// Collects the content of the section.
    pub fn new(workspace: &Workspace, review: &Review) -> Self {
        let can_ask = workspace.may(Permission::AskToSign(review.id)).is_ok();
        let sign_off = workspace.sign_off(review.id);
        let name = |it: MemberId| labels::member_label(workspace, it).name;
        let rows = sign_off::sign_off_rows(workspace, review, &name);
        let is_asked = |it: &MemberId| sign_off.is_some_and(|all| all.asked.contains_key(it));
        let to_row = |it: SignOffRow| SignatoryRow {
            person: labels::member_label(workspace, it.member),
            state: it.state,
            text: labels::capitalize(&it.text),
            fingerprint: it.fingerprint,
            note: it.note,
            can_withdraw: can_ask && it.state == SignOffRowState::Asked,
        };
        let can_be_asked = |it: &&muster_model::control::Member| {
            it.removed.is_none() && !it.guest && !is_asked(&it.id)
        };
        let mut not_asked: Vec<_> = workspace.members.values().filter(can_be_asked).collect();
        not_asked.sort_by_key(|it| (it.seniority, it.id));
        let tier = brief::settled_tier(workspace, review).unwrap_or(tr!("results-no-tier"));
        let coverage = review.result.as_ref().map_or_default(|it| it.coverage);
        let basis = if review.rates_groups() {
            tr!("brief-from-groups").to_owned()
        } else {
            tr!("results-subject-answered", n = coverage.answered, of = coverage.applicable)
        };
        Self {
            earlier: sign_off::describe_earlier_signatures(workspace, review),
            headline: sign_off::describe_progress(sign_off),
            progress: sign_off.map_or(SignOffProgress::None, SignOff::progress),
            rows: rows.into_iter().map(to_row).collect(),
            can_ask,
            not_asked: not_asked.into_iter().map(|it| (it.id, it.name.clone())).collect(),
            subject: tr!(
                "results-subject",
                review = &review.title,
                day = labels::format_day(local_time::judged_on(review)),
                tier = tier,
                basis = basis,
            ),
            fingerprint: review.fingerprint.clone(),
        }
    }
}
