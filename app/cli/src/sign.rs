//! `muster sign`: requests signatures for a review, lists them, and signs.

use muster_model::{control::op::Role, edit::Edit, ids::MemberId, workspace::Member};
use muster_system::local_time;
use muster_view::text::{
    i18n::tr,
    labels, recording, remarks,
    sign_off::{self, SignOffRow},
    xray,
};
use serde_json::{Value, json};

use super::{
    UserConsent,
    clock_check::check_clock,
    failure::Failure,
    find,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Sign a review off, ask others to, or see who did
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
            check_revealed(&context)?;
            check_asked(&context)?;
            let edit = signature_edit(&context, self.note.as_deref());
            let findings = check_xray(&context, self.yes.into(), out);
            check_clock(context.workspace(), &edit, self.yes.into(), findings, out)?;
            return sign_review(session, &context, edit, out).await;
        }
        let (add, remove) =
            (find_members(&context, &self.ask)?, find_members(&context, &self.unask)?);
        let ids = |all: &[&Member]| all.iter().map(|it| it.id).collect::<Vec<MemberId>>();
        let edit =
            Edit::AskToSign { review: context.review.id, add: ids(&add), remove: ids(&remove) };
        let saved = session.edit(context.workspace().id, edit).await?;
        for it in &add {
            out.line(format!("{} is asked to sign {} off", it.name, context.review.title))?;
        }
        for it in &remove {
            out.line(format!("{} is not asked any more", it.name))?;
        }
        let json = sign_off_json(&session.context()?);
        out.json(json!({ "review": context.review.id, "sign_off": json, "saved": saved }))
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
    if let Some(n) = sign_off.map(|it| it.replaced).filter(|it| *it > 0) {
        let n = labels::count(n, "earlier signature was", "earlier signatures were");
        out.line(format!("\n{n} replaced by later ones."))?;
    }
    out.json(json!({ "review": review.id, "sign_off": sign_off_json(context) }))
}

/// Returns the sign-off as JSON.
fn sign_off_json(context: &ReviewContext) -> Value {
    let sign_off = context.workspace().sign_offs.get(&context.review.id);
    let signature_of =
        |it: &SignOffRow| sign_off.and_then(|sign_off| sign_off.signature_of(it.member));
    let people: Vec<Value> = sign_off_rows(context)
        .iter()
        .map(|it| {
            let signature = signature_of(it);
            json!({
                "member": it.member, "name": it.name, "state": it.state, "text": it.text,
                "fingerprint": signature.map(|it| &it.fingerprint),
                "at": signature.map(|it| it.at), "note": it.note, "changes": it.changes,
            })
        })
        .collect();
    json!({ "headline": sign_off::describe_progress(sign_off), "people": people })
}

/// Checks that the member was asked to sign, or is a facilitator or owner, who can always sign.
fn check_asked(context: &ReviewContext) -> Result<(), Failure> {
    let workspace = context.workspace();
    let sign_off = workspace.sign_offs.get(&context.review.id).zip(workspace.me);
    let is_asked = sign_off.is_some_and(|(it, me)| it.asked.contains_key(&me));
    if is_asked || workspace.my_role() >= Some(Role::Facilitator) {
        return Ok(());
    }
    Err(Failure::failed(
        format!("You aren't asked to sign “{}” off", context.review.title),
        "A facilitator asks with `muster sign --ask NAME`",
    ))
}

/// Refuses a signature under answers that others can't read yet.
fn check_revealed(context: &ReviewContext) -> Result<(), Failure> {
    if !context.review.is_secret() {
        return Ok(());
    }
    Err(Failure::failed(
        labels::capitalize(tr!("explain-refusal-not-revealed")),
        "Reveal it first with `muster review reveal`",
    ))
}

/// Prints the findings of the X-ray and asks for a decision, unless there are none or the user gave `--yes`.
fn check_xray(
    context: &ReviewContext,
    consent: UserConsent,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let today = local_time::local_day(muster_sync::node::clock::now());
    let findings =
        xray::run_checks(context.workspace(), &context.framework, &context.review, today);
    if findings.is_empty() || consent == UserConsent::Given {
        return Ok(());
    }
    for it in &findings {
        let places = xray::finding_places(context.workspace(), &context.framework, it);
        out.note(format!("{} ({}): {places}", xray::check_title(it.check), it.place_count()))?;
    }
    let n = labels::count(findings.len(), "finding", "findings");
    Err(Failure::decision(
        format!("The X-ray shows {n} to look at before you sign"),
        "`muster xray` says why each matters. To sign anyway, use --yes",
    ))
}

/// Returns the edit that signs the review. Without a `note`, it keeps that of the user's last signature.
fn signature_edit(context: &ReviewContext, note: Option<&str>) -> Edit {
    let review = &context.review;
    let sign_off = context.workspace().sign_offs.get(&review.id);
    let earlier = sign_off.zip(context.workspace().me).and_then(|(it, me)| it.signature_of(me));
    let note = note.or_else(|| Some(earlier?.note.as_str())).unwrap_or_default().to_owned();
    Edit::SignOff { review: review.id, fingerprint: review.fingerprint.clone(), note }
}

async fn sign_review(
    session: &CliSession,
    context: &ReviewContext,
    edit: Edit,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let review = &context.review;
    let result = review.result.as_ref().ok_or_else(|| {
        Failure::failed(tr!("results-sign-no-result"), "Sync first: part of the review is not here")
    })?;
    let (tier, coverage) = (labels::tier(result.tier.as_ref()), &result.coverage);
    out.line(format!("{}: {tier}", review.title))?;
    out.line(format!("Evidence judged as of {}", local_time::judged_on(review)))?;
    out.line(format!("{} of {} questions answered", coverage.answered, coverage.applicable))?;
    if let Some(guests) =
        recording::list_guests(review, &|it| labels::member_name(context.workspace(), it))
    {
        out.line(guests)?;
    }
    remarks::review_remarks(context.workspace(), review).iter().try_for_each(|it| out.line(it))?;
    let saved = session.edit(context.workspace().id, edit).await?;
    out.line(format!("Signed: {}", review.fingerprint))?;
    let updated = session.context()?;
    out.line(sign_off::describe_progress(updated.workspace().sign_offs.get(&review.id)))?;
    out.json(json!({
        "review": review.id, "fingerprint": review.fingerprint, "tier": tier,
        "sign_off": sign_off_json(&updated), "saved": saved,
    }))
}
