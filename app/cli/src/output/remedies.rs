//! Remedies that name a command. The sentence about a refusal or a caution is the same as in the
//! window.

use muster_core::text::i18n::tr;
use muster_model::{
    intent::Caution,
    rights::{Permission, refusal::Refusal},
};
use muster_scoring::answer::{check::AnswerError, setting::supported::SettingError};

/// Returns the command that helps with `refusal`, if there is one.
#[expect(clippy::wildcard_enum_match_arm, reason = "most refusals need no command")]
#[expect(clippy::too_many_lines, reason = "one arm for each refusal")]
pub(crate) fn for_refusal(refusal: &Refusal) -> Option<&'static str> {
    Some(match refusal {
        Refusal::Undecided | Refusal::NoSuchSide => "`muster resolve` lists the sides",
        Refusal::LateWorkWaits => "Use `muster resolve`",
        Refusal::NeedsNewerMuster => "Update Muster on this device",
        Refusal::ReviewClosed => {
            "`muster review correct --reason TEXT` corrects it; `muster review open TITLE` opens the next one"
        }
        // Assessments and reviews.
        Refusal::RoleTooLow(Permission::OpenReview) => {
            "If none is left and the recovery code is lost, `muster org continue NAME` copies the finished reviews to a new organisation"
        }
        Refusal::RoleTooLow(Permission::SignOff(_)) => {
            "A facilitator asks with `muster review sign --ask NAME`"
        }
        Refusal::NotRevealed | Refusal::AgreedBeforeReveal => {
            "`muster review end` shows the answers to all"
        }
        Refusal::EstimateToSign => {
            "`muster report FILE.pdf` writes it; `muster review edit --questions all` continues with all questions"
        }
        Refusal::EstimateToContinue => {
            "`muster review edit --questions all` continues with all questions"
        }
        Refusal::JoinedAsOther { .. } => "Use --me NAME, or `muster org delete`",
        Refusal::PlanMoved => "`muster result` shows them",
        Refusal::RetestNoBetter => "Use --state open to record the retest",
        Refusal::NeedsRetest => "Add --retest LEVEL --seen TEXT, or report its action as done",
        Refusal::AcceptedWithoutResponse | Refusal::WithdrawnWithoutReason => "Add --reason TEXT",
        Refusal::PlannedAlready => "Give a title, or change the action with `muster action edit`",
        Refusal::NotClosed { .. } | Refusal::NotFinished => {
            "Finish it with `muster review finish` first"
        }
        Refusal::LateNotSubmitted => "Run `muster send` on their device, and sync",
        Refusal::OtherFramework => {
            "No more than half of the questions are the same. Omit --site, or give it a new name"
        }
        Refusal::ClosedToJudgement => "`muster review correct --reason TEXT` begins a new version",

        // Answers and agreed answers.
        Refusal::NotAGuest { .. } => {
            "Omit --for for your own answers. For someone without Muster: `muster member add NAME`"
        }
        Refusal::Answer(AnswerError::NoReason(_)) => "Give a reason with --na",
        Refusal::Answer(AnswerError::InFuture(..)) => {
            "Enter the date it took place, or omit the date"
        }
        Refusal::NoAnswerToProve => {
            "Answer with `muster answer QUESTION LEVEL`; for a guest, add --for NAME"
        }
        Refusal::AnsweringEnded => "`muster status` shows whose answers count",
        Refusal::AnswersFixed => {
            "Record the outcome with `muster agree`, or your own test with `muster check`"
        }
        Refusal::AgreedWithoutValue => "Add a level, or use --kind left-open",
        Refusal::LeftOpenWithValue => "Omit the level",
        Refusal::AgreedWithDissent => "Use --kind majority",
        Refusal::MajorityWithoutDissent => "Use --dissent \"NAME: reason\", or --kind agreed",

        // Members, devices and invitations.
        Refusal::NoOpenReview => {
            "Open one first with `muster review open TITLE`. Or omit --dimensions, and use `muster member edit NAME --dimensions DIM` later"
        }
        Refusal::FormerMember { .. } => {
            "`muster invite NAME` brings a member back, and `muster member add NAME` a guest"
        }
        Refusal::NothingToExclude => "Without --with-answers, only the member is removed",

        // Targets and actions.
        Refusal::ClosedToSettings | Refusal::Setting(SettingError::NoReview(_)) => {
            "`muster review open TITLE` opens a review, which begins with what was set last"
        }
        Refusal::JudgedBeforeReveal => "Once all have answered, use `muster review end`",
        _ => return None,
    })
}

/// Returns the command that resolves `caution`, if there is one, as a sentence with its full stop.
#[expect(clippy::wildcard_enum_match_arm, reason = "most cautions need no command")]
pub(crate) fn for_caution(caution: &Caution) -> Option<&'static str> {
    Some(match caution {
        Caution::Clock(_) => "`muster doctor` compares the clock with the records.",
        // Assessments and reviews.
        Caution::SkipsDiscussion => "`muster review end` does that.",
        Caution::UndecidedAnswers(_) | Caution::ConflictingAgreements(..) => {
            "`muster resolve` shows both."
        }
        Caution::LateSubmissions(_) => "`muster resolve MEMBER` lets them count.",
        Caution::Disagreement(..) | Caution::DecisionOutdated(..) => {
            "`muster discuss` shows the answers."
        }
        Caution::UnratedEssential(..) => "`muster answer` or `muster agree` rates it.",
        Caution::NeedsCheck(..) => "`muster check` settles it.",

        // Answers and agreed answers.
        Caution::SubmitsConflicts { .. } => "`muster resolve` lists the values.",
        Caution::SheetOfOtherReview { .. } => "--review names another review.",

        // Members, devices and invitations.
        Caution::AnswersStay { can_exclude: true, .. } => {
            "--with-answers also excludes the answers."
        }
        Caution::LastDevice(_) => "`muster invite NAME` creates the invitation.",
        _ => return None,
    })
}

/// Returns the remedy for a workspace that the keychain doesn't open.
pub(crate) fn keychain_remedy() -> String {
    format!("{}. `muster restore` asks for the code", tr!("safety-keychain-locked-remedy"))
}
