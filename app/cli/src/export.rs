//! `muster export`: a lane or a board as a plain Automerge file.

use std::path::PathBuf;

use muster_model::{
    ids::StreamId,
    workspace::{LaneAccess, Member},
};

use super::{
    failure::Failure,
    files, find, json,
    out::CliOutput,
    session::{CliSession, ReviewContext},
};

/// Write a member's answers or the shared decisions as an Automerge file, with their history
///
/// The Automerge library and the tools built on it can open the file. Its root map holds a JSON text for each question
/// that was answered. Its history holds every edit with device and time. The file is not encrypted, and Muster can't
/// read it back: `muster answers export` writes a sheet that can be imported again.
#[derive(Debug, clap::Args)]
pub(super) struct ExportCommand {
    /// Automerge file to write
    #[arg(long, value_name = "FILE")]
    automerge: PathBuf,
    /// Member whose answers to export; in a blind or strict review only after collecting has ended [default: you]
    #[arg(long, value_name = "MEMBER")]
    respondent: Option<String>,
    /// Export the assessment's shared decisions instead: agreed answers, comments, settings and the plan
    #[arg(long, conflicts_with = "respondent")]
    board: bool,
    /// Overwrite the file if it exists
    #[arg(long)]
    force: bool,
}

/// A lane or board to export.
struct ExportedDocument {
    stream: StreamId,
    /// Description of its content, for the middle of a sentence.
    description: String,
}

impl ExportCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        files::check_can_write(&self.automerge, self.force.into())?;
        let context = session.context()?;
        let document = if self.board { find_board(&context) } else { self.find_lane(&context)? };
        let ExportedDocument { stream, description } = document;
        let workspace = context.workspace().id;
        let bytes = session.node().export_document(workspace, stream).await?;
        let bytes = bytes.ok_or_else(|| {
            let remedy = "`muster sync` brings what others have written";
            Failure::failed("There is nothing to export yet", remedy)
        })?;
        files::write_file(&self.automerge, &bytes, self.force.into())?;
        let file = self.automerge.display().to_string();
        out.line(format!("{file} holds {description}, with their history"))?;
        out.note("The file is not encrypted.")?;
        out.json(json::FileWritten { file, bytes: bytes.len() })
    }

    /// Finds the lane of the given respondent. Fails if it is secret, or this device can't decrypt it.
    fn find_lane(&self, context: &ReviewContext) -> Result<ExportedDocument, Failure> {
        let (workspace, review) = (context.workspace(), &context.review);
        let wanted = self.respondent.as_deref().unwrap_or("me");
        let member: &Member = find::member(workspace, wanted)?;
        let title = &review.title;
        let description = if workspace.me == Some(member.id) {
            format!("your answers in “{title}”")
        } else {
            format!("{}'s answers in “{title}”", member.name)
        };
        let Ok(stream) = workspace.lane_to_export(review, member.id) else {
            let headline = format!("No file may hold {description} until they are shown to all");
            return Err(Failure::failed(
                headline,
                "A facilitator does that with `muster review end-collecting`",
            ));
        };
        let lane = review.lanes.get(&member.id);
        if lane.is_some_and(|it| it.access == LaneAccess::Sealed) {
            let headline = format!("This device can't read {description} yet");
            return Err(Failure::failed(headline, ""));
        }
        Ok(ExportedDocument { stream, description })
    }
}

/// Returns the board of the review's assessment.
fn find_board(context: &ReviewContext) -> ExportedDocument {
    let assessment = context.review.assessment;
    let title = context.workspace().assessments.get(&assessment).map_or("", |it| &it.title);
    let description = format!("the shared decisions of “{title}”");
    ExportedDocument { stream: StreamId::board(assessment), description }
}
