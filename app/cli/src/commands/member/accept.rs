//! `muster member accept`.

use std::path::{Path, PathBuf};

use muster_core::{
    collect::delivery::{ReceivedAnswers, received_answers},
    import::file_kind::FileKind,
    people::waiting::WaitingItem,
    use_case::node_calls::AnswerRequestFile,
};
use muster_model::people::DecideRequest;
use muster_sync::{
    format::bundle::RequestFile,
    node::command::{CommandError, JoinDecision, JoinFile},
};
use serde_json::json;

use crate::{
    arguments::{files, find},
    output::{CliOutput, failure::Failure},
    session::CliSession,
    shared::waiting,
};

/// Accept a join request
///
/// Answers that came with the request count at once. A request file without answers is answered
/// with a sync file beside it, which only their device can open. `muster resolve` lists the
/// requests.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Name of the person, or their request file
    #[arg(value_name = "WHO|FILE")]
    who: String,
    /// Accept a file that needs your approval
    #[arg(long)]
    yes: bool,
    /// The email that the request file came in
    #[arg(long, hide = true)]
    beside: Option<PathBuf>,
}

pub(super) async fn run(
    args: Args,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    if let Some(bytes) = read_request(&args.who)? {
        return answer_file(&args, bytes, session, out).await;
    }
    let workspace = &session.synced_workspace()?.workspace;
    let request = find::request(workspace, &args.who)?;
    let device = request.card.device;
    let name = workspace.requester_name(request);
    session.apply(&DecideRequest::Accept(device), args.yes.into()).await?;
    out.line(format!("{name} is in"))?;
    waiting::settle_admission(session, &session.synced_workspace()?.workspace, device, out).await?;
    out.json(json!({ "accepted": device, "name": name }))
}

async fn answer_file(
    args: &Args,
    bytes: Vec<u8>,
    session: &CliSession,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let decision = if args.yes { JoinDecision::Admit } else { JoinDecision::AsTicketAllows };
    let JoinFile { workspace, device, name, bundle, has_reply } =
        session.carry_out(&AnswerRequestFile { bytes, decision }).await?;
    let node_state = session.node_state();
    let workspace =
        &node_state.workspaces.get(&workspace).ok_or(CommandError::NoWorkspace)?.workspace;
    let Some(bundle) = bundle else {
        let item = WaitingItem::of_request(workspace, device);
        out.json(&item)?;
        let headline = item.as_ref().map_or(name, WaitingItem::to_line);
        let remedy = item
            .and_then(|it| it.why_not)
            .unwrap_or_else(|| "To accept them, add --yes".to_owned());
        return Err(Failure::decision(headline, remedy));
    };
    let answers = has_reply.then(|| received_answers(workspace, device));
    out.line(
        format!("{name} is in. {}", answers.map_or("", ReceivedAnswers::describe)).trim_end(),
    )?;
    let mut file = None;
    if answers.is_none_or(|it| it == ReceivedAnswers::Unread) {
        let path = free_name(args.beside.as_deref().unwrap_or(Path::new(&args.who)));
        session.save_sync_file(&path, &bundle, false.into())?;
        out.line(format!("Send them {}: only their device can open it", path.display()))?;
        file = Some(path.display().to_string());
    }
    waiting::settle_admission(session, workspace, device, out).await?;
    out.json(json!({ "accepted": device, "name": name, "file": file }))
}

/// Returns a name for the bundle beside `request` that no file has.
fn free_name(request: &Path) -> PathBuf {
    let extension = FileKind::Bundle.extension();
    let mut path = request.with_extension(extension);
    let mut number = 1;
    while path.exists() {
        number += 1;
        path = request.with_extension(format!("{number}.{extension}"));
    }
    path
}

/// Reads a request file. Returns `None` if `who` isn't the path of one.
fn read_request(who: &str) -> Result<Option<Vec<u8>>, Failure> {
    let path = Path::new(who);
    if !path.is_file() {
        return Ok(None);
    }
    let bytes = files::read_file(path, RequestFile::MAX_WITH_REPLY)?;
    Ok(RequestFile::is_request(&bytes).then_some(bytes))
}
