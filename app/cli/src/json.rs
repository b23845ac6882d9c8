//! The types that `--json` prints, and the commands that print them.
//!
//! `output.schema.json` is generated from these types and their doc comments. Scripts depend on it: a key may be added,
//! but it keeps its name and meaning within a format.

mod answers;
mod assessments;
mod discussion;
mod exchange;
mod frameworks;
mod people;
mod plan;
mod results;
mod reviews;
#[cfg(test)]
mod schema;
mod support;
mod workspaces;

use muster_guests::{ask::RequestsWritten, intake::status::preview::StatusRecorded};
use muster_report::share::ReportSaved;
use muster_sync::node::command::InvitePreview;
use muster_view::use_case::{
    Outcome, add_people::GuestAdded, continue_workspace::WorkspaceContinued,
    import_table::TableRead, join::JoinState, restore::RestoreSummary,
};
use serde::Serialize;

pub(crate) use self::{
    answers::*, assessments::*, discussion::*, exchange::*, frameworks::*, people::*, plan::*,
    results::*, reviews::*, support::*, workspaces::*,
};
use crate::result::{ResultJson, crosswalk_reading::ReadingJson};

/// The whole output of a command. Only `outputs!` implements it, so all output is in the schema.
pub(crate) trait JsonOutput: Serialize {}

/// Allows each type as output, and lists it in the schema for its commands.
macro_rules! outputs {
    ($($output:ty: $($command:literal),+;)+) => {
        $(impl JsonOutput for $output {})+

        #[cfg(test)]
        const OUTPUTS: &[(schema::AddType, &[&str])] =
            &[$((schemars::SchemaGenerator::subschema_for::<$output>, &[$($command),+])),+];
    };
}

outputs! {
    ActionSaved<'_>: "action add", "action set", "action close", "action remove";
    PlanItemSaved<'_>: "action comment";
    ActionsExported<'_>: "action export";
    ActionsImported<'_>: "action import";
    ActionList<'_>: "action list";
    RoutineList: "action routine", "action routine add", "action routine done";
    muster_view::review::plan::PlanView: "findings change";
    ActionDetails<'_>: "action show";
    OwnAddress<'_>: "address", "serve";
    AgreementSaved<'_>: "agree";
    AnswerSaved<'_>: "answer";
    AnswerShown<'_>: "answer";
    NoteSaved<'_>: "answer";
    NotesShared: "review share-notes";
    AnswersCleared: "answers clear";
    AnswersConfirmed<'_>: "answers confirm";
    AnswersExported: "answers export";
    AnswerFile<'_>: "answers export";
    SheetRefused<'_>: "answers import", "action import";
    SheetImported<'_>: "answers import";
    RepliesImported<'_>: "answers import", "answers settle";
    RepliesDiscarded: "answers settle";
    TableRead: "answers import", "review import";
    Outcome<RequestsWritten>: "ask", "action ask";
    ContactsNoted: "ask";
    OwnersAsked: "action ask";
    Outcome<StatusRecorded>: "action replies";
    AssessmentCreated: "assessment create";
    AssessmentList<'_>: "assessment list";
    Migration<'_>: "assessment migrate";
    AssessmentRenamed<'_>: "assessment rename";
    AssessmentSettings<'_>: "assessment show", "assessment set";
    Assigned<'_>: "assign";
    AssignmentList<'_>: "assign";
    BundleExported: "bundle export";
    BundleImported<'_>: "bundle import";
    CheckList<'_>: "check";
    CommentSaved<'_>: "comment";
    CommentList<'_>: "comment";
    ReviewsCompared<'_>: "compare";
    ConflictList<'_>: "conflicts", "conflicts list";
    FieldKept<'_>: "conflicts keep";
    AnswerKept<'_>: "conflicts keep", "answer";
    DeviceDefaults: "organisation defaults";
    DemoPlayed<'_>: "demo";
    DisagreementList<'_>: "disagreement";
    Diagnosis<'_>: "doctor";
    LinkAdded<'_>: "evidence add";
    FileAttached<'_>: "evidence add";
    EvidenceWritten<'_>: "evidence get";
    EvidenceList<'_>: "evidence list";
    EvidenceRemoved<'_>: "evidence remove";
    FileWritten: "export";
    Judgement<'_>: "findings", "findings summary", "findings strength", "findings add",
        "findings change", "findings remove";
    FindingPlanned<'_>: "findings plan";
    QuotableList: "findings quote";
    FolderAddedToList<'_>: "folder add", "folder move";
    FolderList<'_>: "folder list", "serve";
    FolderRemoved: "folder remove";
    FrameworkChecked<'_>: "framework check", "framework import";
    FrameworkDifference<'_>: "framework diff";
    FrameworkExported: "framework export";
    FrameworkImported<'_>: "framework import";
    CrosswalksImported<'_>: "framework import";
    ImportPreview<'_>: "framework import";
    FrameworkList<'_>: "framework list";
    QuestionList<'_>: "framework questions";
    FrameworkDetails<'_>: "framework show";
    GapList<'_>: "gaps";
    GuideText<'_>: "guide";
    GuideList<'_>: "guide";
    History<'_>: "history";
    AnswerHistory<'_>: "history";
    InvitationCreated<'_>: "invite";
    InvitationList<'_>: "invite";
    InvitationRevoked: "invite";
    Outcome<JoinState>: "join";
    JoinFileWritten: "join";
    FolderRequest<'_>: "join";
    &InvitePreview: "join";
    RequestAccepted<'_>: "members accept";
    WorkDecided: "members accept-work";
    Outcome<GuestAdded>: "members add";
    DeviceApproved<'_>: "members approve";
    DisputeShown: "members dispute";
    MemberErased: "members erase";
    Handover: "members hand-over";
    MemberList<'_>: "members list";
    OwnershipRecovered: "members recover";
    RequestRefused<'_>: "members refuse";
    MemberReinvited<'_>: "members reinvite";
    MemberRemoved<'_>: "members remove";
    MemberRenamed<'_>: "members rename";
    DeviceRenamed<'_>: "members rename-device";
    InvitationRenewed: "members renew-invite";
    DeviceRevoked<'_>: "members revoke-device";
    RoleSet: "members role";
    JobTitleSet<'_>: "members title";
    ProxySetting: "network";
    NetworkSetting<'_>: "network";
    RecoveryCodeCreated<'_>: "organisation create", "organisation new-recovery-code";
    WorkspaceList<'_>: "organisation list";
    KeyProtected: "organisation protect";
    WorkspaceRemoved: "organisation remove";
    WorkspaceRenamed<'_>: "organisation rename";
    Outcome<WorkspaceContinued>: "organisation continue";
    WorkspaceDetails<'_>: "organisation show";
    Outcome<ReportSaved>: "report";
    Outcome<RestoreSummary>: "restore";
    ErasureList: "erasure list", "erasure confirm";
    ResultJson<'_>: "result";
    ReadingJson<'_>: "result";
    LateAccepted<'_>: "review accept-late";
    DueChanged: "review due";
    UnaskedQuestions: "review leave-out";
    CollectingEnded: "review end-collecting", "review finish-unsigned";
    ReviewFinished<'_>: "review finish";
    Outcome<TableRead>: "answers import", "review import";
    ReviewList<'_>: "review list";
    DueReviews: "review next";
    FrameworkChanged: "review change-framework";
    ReviewCorrected: "review correct";
    ReviewOpened<'_>: "review open";
    NotesErased: "review erase-notes";
    ReviewRemoved<'_>: "review remove";
    ReviewRenamed<'_>: "review rename";
    ReviewRestored<'_>: "review restore";
    ReviewStatus<'_>: "review status";
    AnswersSent: "send";
    Signatures<'_>: "sign";
    ResultSigned<'_>: "sign";
    Synced<'_>: "sync";
    TargetsSaved<'_>: "target";
    TargetList<'_>: "target", "target list";
    Verification<'_>: "verify";
    OwnIssuerCode: "verify";
    ReportVerified<'_>: "verify";
    Xray<'_>: "xray";
}
