//! `muster sign`: requests signatures for a review, lists them, and signs.

use muster_model::{
    ids::{EnvelopeId, MemberId},
    intent::{AskToSign, SignOff},
    refusal::Refusal,
    rights::Permission,
    workspace::Member,
};
use muster_system::local_time;
use muster_view::text::{
    labels, recording, remarks,
    sign_off::{self, SignOffRow},
};

use super::{
    UserConsent,
    failure::Failure,
    find, json,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Sign the result of a review, ask others to, or see who did
///
/// A signature covers every answer that counts, the agreed answers and the result. Later edits do not undo it: changes
/// since then are listed, and `muster verify` can still compute what was signed.
///
/// Without --ask, --unask and --list the command signs with the key of this device. Members who were asked can sign,
/// and so can every facilitator and owner.
#[derive(Debug, clap::Args)]
pub(super) struct SignCommand {
    /// Ask these members to sign, without signing yourself
    #[arg(long, value_name = "MEMBER", num_args = 1.., conflicts_with_all = ["list", "note", "yes"])]
    ask: Vec<String>,
    /// Stop asking these members; their signatures stay
    #[arg(long, value_name = "MEMBER", num_args = 1.., conflicts_with_all = ["list", "note", "yes"])]
    unask: Vec<String>,
    /// List who was asked, who signed, and what changed since
    #[arg(long, conflicts_with_all = ["note", "yes"])]
    list: bool,
    /// Note to add to your signature [default: the note of your last one]
    #[arg(long, value_name = "TEXT")]
    note: Option<String>,
    /// Sign even if the X-ray has findings, or the clock looks wrong
    #[arg(long)]
    yes: bool,
}

impl SignCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let context = session.context()?;
        if self.list {
            return list_signatures(&context, out);
        }
        if self.ask.is_empty() && self.unask.is_empty() {
            let suggested = SignOff::suggested(context.workspace(), &context.review);
            let sign_off = SignOff { note: self.note.unwrap_or(suggested.note), ..suggested };
            let saved = session.commit(context.workspace(), &sign_off, self.yes.into()).await?;
            return print_signed(&context, &session.context()?, &saved.envelopes, out);
        }
        context.workspace().may(Permission::AskToSign(context.review.id))?;
        let (add, remove) =
            (find_members(&context, &self.ask)?, find_members(&context, &self.unask)?);
        let ids = |all: &[&Member]| all.iter().map(|it| it.id).collect::<Vec<MemberId>>();
        let ask = AskToSign { review: context.review.id, add: ids(&add), remove: ids(&remove) };
        let saved =
            session.commit(context.workspace(), &ask, UserConsent::Missing).await?.envelopes;
        for it in &add {
            out.line(format!("{} is asked to sign {} off", it.name, context.review.title))?;
        }
        for it in &remove {
            out.line(format!("{} is not asked any more", it.name))?;
        }
        let json = sign_off_json(&session.context()?);
        out.json(json::Signatures {
            review: context.review.id,
            sign_off: json,
            saved: Some(&saved),
        })
    }
}

fn find_members<'a>(
    context: &'a ReviewContext,
    wanted: &[String],
) -> Result<Vec<&'a Member>, Failure> {
    wanted.iter().map(|it| find::member(context.workspace(), it)).collect()
}

/// Returns a row for each member who was asked to sign, or has signed.
fn sign_off_rows(context: &ReviewContext) -> Vec<SignOffRow> {
    let workspace = context.workspace();
    let name = |it: MemberId| labels::member_name(workspace, it);
    sign_off::sign_off_rows(workspace, &context.framework, &context.review, &name)
}

fn list_signatures(context: &ReviewContext, out: &mut CliOutput) -> Result<(), Failure> {
    let review = &context.review;
    let sign_off = context.workspace().sign_offs.get(&review.id);
    out.line(format!("{}: {}", review.title, sign_off::describe_progress(sign_off)))?;
    for row in sign_off_rows(context) {
        out.line(format!("\n{}: {}", row.name, row.text))?;
        if !row.fingerprint.is_empty() {
            out.line(format!("  fingerprint {}", row.fingerprint))?;
        }
        if !row.note.is_empty() {
            out.line(format!("  “{}”", row.note))?;
        }
        for change in &row.changes {
            out.line(format!("  · {change}"))?;
        }
    }
    for line in sign_off::describe_earlier_signatures(context.workspace(), review) {
        out.line(format!("\n{line}"))?;
    }
    if let Some(n) = sign_off.map(|it| it.replaced).filter(|it| *it > 0) {
        let n = labels::count(n, "earlier signature was", "earlier signatures were");
        out.line(format!("\n{n} replaced by later ones."))?;
    }
    out.json(json::Signatures { review: review.id, sign_off: sign_off_json(context), saved: None })
}

/// Returns the sign-off as JSON.
fn sign_off_json(context: &ReviewContext) -> json::SignOffProgress {
    let sign_off = context.workspace().sign_offs.get(&context.review.id);
    let signature_of =
        |it: &SignOffRow| sign_off.and_then(|sign_off| sign_off.signature_of(it.member));
    let people: Vec<_> = sign_off_rows(context)
        .into_iter()
        .map(|it| {
            let signature = signature_of(&it);
            json::Signer {
                member: it.member,
                name: it.name,
                state: it.state,
                text: it.text,
                fingerprint: signature.map(|it| it.fingerprint.clone()),
                at: signature.map(|it| it.at),
                note: it.note,
                changes: it.changes,
            }
        })
        .collect();
    json::SignOffProgress { headline: sign_off::describe_progress(sign_off), people }
}

/// Prints the result that was signed. `updated` is the context after the signature, and `saved` are its envelopes.
fn print_signed(
    context: &ReviewContext,
    updated: &ReviewContext,
    saved: &[EnvelopeId],
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let review = &context.review;
    let result = review.result.as_ref().ok_or(Refusal::PackNotHere)?;
    let (tier, coverage) = (labels::tier(result.tier.as_ref()), &result.coverage);
    out.line(format!("{}: {tier}", review.title))?;
    out.line(format!("Evidence judged as of {}", local_time::judged_on(review)))?;
    if !review.rates_groups() {
        out.line(format!("{} of {} questions answered", coverage.answered, coverage.applicable))?;
    }
    if let Some(guests) =
        recording::list_guests(review, &|it| labels::member_name(context.workspace(), it))
    {
        out.line(guests)?;
    }
    remarks::review_remarks(context.workspace(), review).iter().try_for_each(|it| out.line(it))?;
    out.line(format!("Signed: {}", review.fingerprint))?;
    out.line(sign_off::describe_progress(updated.workspace().sign_offs.get(&review.id)))?;
    out.json(json::ResultSigned {
        review: review.id,
        fingerprint: &review.fingerprint,
        tier: &tier,
        sign_off: sign_off_json(updated),
        saved,
    })
}
