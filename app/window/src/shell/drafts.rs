//! The state of all pages, and its exchange when another workspace is shown.

use std::mem::swap;

use muster_sync::node::command::{NewRecoveryCode, SyncSummary, VerifyReport};
use muster_view::text::guide::Guide;

use super::{correct, details};
use crate::{
    answer,
    collect::{self, ask, devices, invite, room},
    discuss::{self, conflicts, grid},
    home,
    intake::{earlier_review, reply_check},
    page::{cautions, early_reading, evidence, filter, names, packs},
    plan::{self, exercise},
    result::{self, changes, destroy_assessment, share, sites},
    setup::{
        bundles, folders, frameworks, join, join_file, new_review, recovery_code, safety, settings,
        welcome,
    },
    task::Task,
};

/// The state that each page keeps between frames, such as unsaved input. Drawing may change nothing else.
#[derive(Debug, Default)]
pub struct PageDrafts {
    /// On Welcome.
    pub welcome: welcome::WelcomeDraft,
    /// The guide that is shown in the help, which the key `?` opens.
    pub guide: Option<Guide>,
    /// The dialog that restores a backup, while it is open.
    pub restore: Option<welcome::RestoreDraft>,
    /// A new recovery code. It is shown until the user has written it down.
    pub recovery_code: Task<NewRecoveryCode>,
    /// Saving and printing of that code.
    pub recovery_file: recovery_code::CodeCopies,
    /// The dialog about backup and key, which any page can open.
    pub safety: safety::SafetyDraft,
    /// Names that replace the placeholders of the first start.
    pub names: names::NamesDraft,
    /// Attached files that are being opened or saved.
    pub evidence: evidence::EvidenceDraft,
    /// On Home.
    pub home: home::HomeDraft,
    /// On Answer.
    pub answer: answer::AnswerDraft,
    /// Filter of the list on the page shown.
    pub filter: filter::FilterDraft,
    /// Requests by mail, and the replies to them.
    pub ask: ask::AskDraft,
    /// Replies that aren't settled yet, and their preview.
    pub replies: reply_check::ReplyDraft,
    /// Blind reviews whose answers the user decided to read early.
    pub early_reading: early_reading::EarlyReadingDraft,
    /// The question about the cautions of a plan, which any page can raise.
    pub cautions: cautions::CautionsDraft,
    /// In the grid of all questions on Discuss.
    pub grid: grid::GridDraft,
    /// On Discuss.
    pub discuss: discuss::DiscussDraft,
    /// On Conflicts.
    pub conflicts: conflicts::ConflictsDraft,
    /// Corrections of names, due dates and reviews.
    pub correct: correct::CorrectionDialog,
    /// The import of an earlier review, which any page can open.
    pub earlier_review: earlier_review::EarlierReviewDraft,
    /// On Collect.
    pub collect: collect::CollectDraft,
    /// Invitations, which any page can make.
    pub invite: invite::InviteDraft,
    /// On Join.
    pub join: join::JoinDraft,
    /// The dialog for joining by file, which any page can open.
    pub join_file: join_file::JoinFileDraft,
    /// On New review.
    pub new_review: new_review::NewReviewDraft,
    /// On Frameworks.
    pub frameworks: frameworks::FrameworksDraft,
    /// The frameworks on this device.
    pub packs: packs::FrameworkPacks,
    /// On Devices and exchange.
    pub devices: devices::DevicesDraft,
    /// Folders that are being chosen, added, read or removed.
    pub folders: folders::FoldersDraft,
    /// The exchange over the network that Sync now began.
    pub exchange: Task<SyncSummary>,
    /// The check that Verify began.
    pub verification: Task<VerifyReport>,
    /// The dialog for exporting or importing a bundle.
    pub bundles: bundles::BundleDraft,
    /// The dialog for the user's own relay.
    pub relay: crate::state::relay::RelayDraft,
    /// In the details panel beside a page.
    pub details: details::DetailsDraft,
    /// On Result.
    pub result: result::ResultDraft,
    /// On Result, under “What changed”.
    pub changes: changes::ChangesDraft,
    /// On Result, in the form that destroys an assessment.
    pub destroy_assessment: destroy_assessment::DestroyDraft,
    /// On Plan.
    pub plan: plan::PlanDraft,
    /// On Exercises.
    pub exercise: exercise::ExerciseDraft,
    /// The dialog Share.
    pub share: share::ShareDraft,
    /// On the page for meetings in which guests answer on their phones.
    pub room: room::RoomDraft,
    /// On Sites.
    pub sites: sites::SitesDraft,
    /// On Settings.
    pub settings: settings::SettingsDraft,
}

impl PageDrafts {
    /// Exchanges the drafts with those of another workspace. A draft belongs to one workspace unless it is listed here.
    pub fn swap_workspace(&mut self, other: &mut Self) {
        swap(self, other);
        // These belong to the device.
        swap(&mut self.welcome, &mut other.welcome);
        swap(&mut self.restore, &mut other.restore);
        swap(&mut self.recovery_code, &mut other.recovery_code);
        swap(&mut self.recovery_file, &mut other.recovery_file);
        swap(&mut self.evidence, &mut other.evidence);
        swap(&mut self.home, &mut other.home);
        swap(&mut self.join, &mut other.join);
        swap(&mut self.join_file, &mut other.join_file);
        swap(&mut self.bundles, &mut other.bundles);
        swap(&mut self.settings, &mut other.settings);
        // These keep their input by workspace, and save or store it while another one is shown.
        swap(&mut self.answer, &mut other.answer);
        swap(&mut self.replies, &mut other.replies);
        swap(&mut self.discuss, &mut other.discuss);
        swap(&mut self.new_review, &mut other.new_review);
        swap(&mut self.result.editors, &mut other.result.editors);
        self.plan.swap_forms(&mut other.plan);
        // An open room goes on recording answers for its workspace.
        if matches!(other.room, room::RoomDraft::Open(..)) {
            swap(&mut self.room, &mut other.room);
        }
    }
}
