//! Sentences about refused edits.

use muster_base::ids::Name;
use muster_model::{
    control::{
        InvitationEnd,
        op::{RenameTarget, Role},
    },
    document::InvalidEdit,
    review::size::MAX_PEOPLE,
    rights::{
        Permission,
        refusal::{LimitedText, NamedItem, Refusal},
    },
};
use muster_scoring::answer::{
    check::{AcceptedInput, AnswerError, AnswerPart, MAX_EVIDENCE, MAX_TEXT_KIB},
    setting::supported::{MAX_DIGITS, SettingError},
};

use super::explain::{describe_flaw, describe_reject_reason};
use crate::text::{advice, i18n::tr, labels, versions::with_download_address};

/// Explains why an edit was refused. The sentence has no full stop.
#[expect(clippy::too_many_lines, reason = "one arm for each refusal")]
pub fn describe_refusal(it: &Refusal) -> String {
    match it {
        Refusal::Void(why) => return describe_reject_reason(*why).to_owned(),
        Refusal::NoReview => tr!("explain-refusal-no-review"),
        Refusal::NoReviewInAssessment => tr!("explain-refusal-no-review-in-assessment"),
        Refusal::NoAssessment => tr!("explain-refusal-no-assessment"),
        Refusal::ReviewClosed => tr!("explain-refusal-review-closed"),
        Refusal::ClosedToJudgement => tr!("brief-refusal-closed"),
        Refusal::JudgedBeforeReveal => tr!("brief-refusal-secret"),
        Refusal::FindingWithoutTitle => tr!("brief-refusal-no-title"),
        Refusal::RetestUnstated => tr!("brief-refusal-retest-unstated"),
        Refusal::NoCheck => tr!("brief-refusal-no-check"),
        Refusal::WithdrawnWithoutReason => tr!("brief-refusal-no-withdrawal-reason"),
        Refusal::AcceptanceEnded => tr!("brief-refusal-acceptance-ended"),
        Refusal::Cancelled => tr!("brief-refusal-cancelled"),
        Refusal::PlanMoved => tr!("brief-refusal-plan-moved"),
        Refusal::RetestNoBetter => tr!("brief-refusal-no-better"),
        Refusal::NeedsRetest => tr!("brief-refusal-retest"),
        Refusal::AcceptedWithoutResponse => tr!("brief-refusal-no-response"),
        Refusal::CheckSuperseded => tr!("brief-refusal-check-superseded"),
        Refusal::PlannedAlready => tr!("brief-refusal-planned"),
        Refusal::IncompleteCheck => tr!("brief-refusal-check-incomplete"),
        Refusal::ClosedToSettings => tr!("explain-refusal-closed-to-settings"),
        Refusal::NotRevealed => tr!("explain-refusal-not-revealed"),
        Refusal::Observer => tr!("explain-refusal-observer"),
        Refusal::NotAGuest { name } => return tr!("explain-refusal-not-a-guest", name = name),
        Refusal::NothingToWithdraw => tr!("explain-refusal-nothing-to-withdraw"),
        Refusal::MemberErased => tr!("explain-refusal-member-erased"),
        Refusal::GuestRole => tr!("explain-refusal-guest-role"),
        Refusal::NotAdmitted => tr!("explain-refusal-not-admitted"),
        Refusal::MemberRemoved => tr!("explain-refusal-member-removed"),
        Refusal::DeviceRevoked => tr!("explain-refusal-device-revoked"),
        Refusal::AgreedBeforeReveal => tr!("explain-refusal-agreed-before-reveal"),
        Refusal::ActionOwnerUnknown => tr!("explain-refusal-action-owner-unknown"),
        Refusal::AssignedStranger => tr!("explain-refusal-assigned-stranger"),
        Refusal::AssignedUnknown { node } => {
            return tr!("explain-refusal-assigned-unknown", node = node.as_str());
        }
        Refusal::NoQuestion { question } => {
            return tr!("explain-refusal-no-question", question = question.as_str());
        }
        Refusal::NothingToSubmit => tr!("explain-refusal-nothing-to-submit"),
        Refusal::NothingToExclude => tr!("explain-refusal-nothing-to-exclude"),
        Refusal::TooManyPeople => return tr!("explain-refusal-too-many-people", most = MAX_PEOPLE),
        Refusal::Undecided => tr!("removals-refusal-undecided"),
        Refusal::LateWorkWaits => tr!("removals-refusal-late-work"),
        Refusal::NoSuchSide => tr!("removals-refusal-no-side"),
        Refusal::NeedsNewerMuster => return with_download_address(tr!("versions-needs-newer")),
        Refusal::UpdateToSign { by } => {
            return with_download_address(&tr!("versions-update-to-sign", name = by));
        }
        Refusal::PackNotHere => tr!("explain-refusal-pack-not-here"),
        Refusal::BadPack { problems, first } => return describe_invalid_pack(*problems, first),
        Refusal::OtherFramework => tr!("explain-refusal-other-framework"),
        Refusal::NothingToSign => tr!("explain-refusal-nothing-to-sign"),
        Refusal::EstimateToSign => tr!("explain-refusal-estimate-to-sign"),
        Refusal::EstimateToContinue => tr!("explain-refusal-estimate-to-continue"),
        Refusal::ResultMoved { fingerprint } => return describe_moved_result(fingerprint),
        Refusal::NoKey => tr!("explain-refusal-no-key"),
        Refusal::LastOwner => tr!("explain-refusal-last-owner"),
        Refusal::OtherCode => tr!("explain-refusal-other-code"),
        Refusal::CodeReplaced => tr!("explain-refusal-code-replaced"),
        Refusal::OtherDevice => tr!("explain-refusal-other-device"),
        Refusal::NotWaiting => tr!("explain-refusal-not-waiting"),
        Refusal::InvitationEnded(InvitationEnd::Withdrawn) => {
            tr!("explain-rejected-invite-revoked")
        }
        Refusal::InvitationEnded(InvitationEnd::HolderRemoved) => {
            tr!("explain-refusal-invitee-removed")
        }
        Refusal::InvitationEnded(InvitationEnd::ReviewFinished) => {
            tr!("explain-refusal-invitation-outdated")
        }
        Refusal::FileUnnamed => tr!("explain-refusal-file-unnamed"),
        Refusal::NoAnswerToProve => tr!("explain-refusal-no-answer-to-prove"),
        Refusal::HereAlready => tr!("explain-refusal-here-already"),
        Refusal::SealedToSign => tr!("explain-refusal-sealed-to-sign"),
        Refusal::NoUsableKey => tr!("explain-refusal-no-usable-key"),
        Refusal::JoinIncomplete => tr!("explain-refusal-join-incomplete"),
        Refusal::MemberAlready => tr!("explain-refusal-member-already"),
        Refusal::JoinedAsOther { name } => {
            return tr!("explain-refusal-joined-as-other", name = name);
        }
        Refusal::DeviceWasRemoved => tr!("explain-refusal-device-was-removed"),
        Refusal::BadName { what, most } => return describe_invalid_name(*what, *most),
        Refusal::TooLong { what, most } => return describe_long_text(*what, *most),
        Refusal::OwnName { name } => return tr!("explain-refusal-own-name", name = name),
        Refusal::NameTaken { what, name } => return describe_taken_name(*what, name),
        Refusal::Answer(why) => return describe_answer_error(why),
        Refusal::Setting(why) => return describe_setting_error(why),
        Refusal::Plan(why) => return advice::headlines::plan_headline(why),
        Refusal::InvalidEdit(why) => return describe_invalid_edit(why),
        Refusal::Envelope(flaw) => return describe_flaw(flaw),
        Refusal::RoleTooLow(permission) => describe_role_needed(*permission),
        // Assessments and reviews.
        Refusal::NoQuestions => tr!("rights-no-questions"),
        Refusal::SameVersion => tr!("rights-same-version"),
        Refusal::NotClosed { title } => return tr!("rights-not-closed", title = title),
        Refusal::EndedReviewNeedsOwner => tr!("rights-ended-review"),
        Refusal::LateNotSubmitted => tr!("rights-late-not-submitted"),
        Refusal::SignedAlready => tr!("rights-signed-already"),
        Refusal::ReviewInFuture(day) => {
            return tr!("rights-review-in-future", day = labels::format_day(*day));
        }
        Refusal::NothingToImport => tr!("rights-nothing-to-import"),

        // Answers and agreed answers.
        Refusal::AnsweredInFuture(day) => {
            return tr!("rights-answered-in-future", day = labels::format_day(*day));
        }
        Refusal::AnsweringEnded => tr!("rights-answering-ended"),
        Refusal::AnswersFixed => tr!("rights-answers-fixed"),
        Refusal::NothingToCorrect => tr!("correct-refusal-unfinished"),
        Refusal::NothingToDiscard => tr!("correct-refusal-none"),
        Refusal::NotFinished => tr!("results-refusal-unfinished"),
        Refusal::CorrectionWithoutReason => tr!("correct-refusal-reason"),
        Refusal::SameFramework => tr!("correct-refusal-framework"),
        Refusal::ForeignAnswer { name } => return tr!("rights-foreign-answer", name = name),
        Refusal::AgreedWithoutValue => tr!("rights-agreed-without-value"),
        Refusal::LeftOpenWithValue => tr!("rights-left-open-with-value"),
        Refusal::AgreedWithDissent => tr!("rights-agreed-with-dissent"),
        Refusal::MajorityWithoutDissent => tr!("rights-majority-without-dissent"),

        // Members, devices and invitations.
        Refusal::NoOpenReview => tr!("rights-no-open-review"),
        Refusal::InvitationNotHere => tr!("rights-invitation-not-here"),
        Refusal::FormerMember { name } => return tr!("rights-former-member", name = name),
        Refusal::OwnerAlready => tr!("rights-owner-already"),

        // Refusals from elsewhere.
        Refusal::Message(text) => text,
    }
    .to_owned()
}

/// Returns a refusal as the reason of a disabled control, or as the headline of an error.
pub fn headline(it: &Refusal) -> String {
    labels::capitalize(&describe_refusal(it))
}

/// Names the roles that have a permission.
fn describe_role_needed(permission: Permission) -> &'static str {
    match permission {
        Permission::SetDue(_) => tr!("rights-set-due"),
        // Assessments and reviews.
        Permission::CreateAssessment => tr!("rights-create-assessment"),
        Permission::EraseNotes(_) => tr!("notes-rights-erase-review"),
        Permission::OpenReview => tr!("rights-open-review"),
        Permission::Assign(_) => tr!("rights-assign"),
        Permission::Reveal(_) | Permission::CloseReview(_) => tr!("rights-end-review"),
        Permission::AcceptLate(_) => tr!("rights-accept-late"),
        Permission::CorrectReview(_) | Permission::ChangeFramework(_) => {
            tr!("rights-correct-review")
        }
        Permission::RemoveReview(_) | Permission::RestoreReview(_) => tr!("rights-remove-review"),
        Permission::Rename(RenameTarget::Workspace) => tr!("rights-rename-workspace"),
        Permission::Rename(RenameTarget::Member(_)) => tr!("rights-rename-member"),
        Permission::Rename(RenameTarget::Device(_)) => tr!("explain-rejected-not-their-device"),
        Permission::Rename(
            RenameTarget::Assessment(_) | RenameTarget::Scope(_) | RenameTarget::Review(_),
        ) => tr!("rights-rename-review"),
        Permission::AskToSign(_) => tr!("rights-ask-to-sign"),
        Permission::SignOff(_) => tr!("rights-sign"),
        // Answers and agreed answers.
        Permission::Answer(_, guest)
        | Permission::Submit(_, guest)
        | Permission::ClearAnswers(_, guest) => {
            if guest.is_some() {
                tr!("rights-answer-for-guest")
            } else {
                tr!("rights-answer")
            }
        }
        Permission::WithdrawFreeText(..) => tr!("notes-rights-withdraw"),
        Permission::Erase(_) => tr!("notes-rights-erase"),
        Permission::Agree(_) => tr!("rights-agree"),
        Permission::Comment(_) => tr!("rights-comment"),
        Permission::Resolve(..) | Permission::ChooseForGroup => tr!("rights-choose-for-group"),
        Permission::Ask(_) => tr!("rights-ask"),
        Permission::ImportReplies => tr!("rights-import-replies"),
        // Members, devices and invitations.
        Permission::SetSync => tr!("rights-set-sync"),
        Permission::AddGuest => tr!("rights-add-guest"),
        Permission::Invite(Role::Observer | Role::Respondent) => tr!("rights-invite"),
        Permission::Invite(Role::Facilitator | Role::Owner) => tr!("rights-invite-leads"),
        Permission::RevokeInvitation(_) => tr!("rights-revoke-invitation"),
        Permission::DecideRequest(_) => tr!("rights-decide-request"),
        Permission::InviteDevice(_)
        | Permission::DecideWork
        | Permission::ApproveDevice(_)
        | Permission::RevokeDevice(_)
        | Permission::SetRole(_)
        | Permission::RemoveMember(_)
        | Permission::ExcludeAnswers(_)
        | Permission::UseRecoveryCode
        | Permission::ReplaceRecoveryCode => tr!("rights-manage-members"),

        // Targets and actions.
        Permission::SetTargets(_) | Permission::SetBaselines(_) => tr!("rights-set-targets"),
        Permission::Judge | Permission::WriteFindings(_) => tr!("brief-rights-judge"),
        Permission::ChangePlan | Permission::ReportStatus(..) => tr!("rights-change-plan"),
    }
}

fn item_name(it: NamedItem) -> &'static str {
    match it {
        NamedItem::Workspace => tr!("explain-named-workspace"),
        NamedItem::Member => tr!("explain-named-member"),
        NamedItem::Device => tr!("explain-named-device"),
        NamedItem::Assessment => tr!("explain-named-assessment"),
        NamedItem::Scope => tr!("explain-named-scope"),
        NamedItem::Review => tr!("explain-named-review"),
    }
}

fn describe_moved_result(fingerprint: &str) -> String {
    tr!("explain-refusal-result-moved", fingerprint = fingerprint)
}

fn describe_long_text(what: LimitedText, most: usize) -> String {
    tr!("explain-refusal-too-long", what = limited_text_name(what), most = most)
}

fn describe_invalid_pack(problems: usize, first: &str) -> String {
    tr!("explain-refusal-bad-pack", problems = problems, first = first)
}

fn describe_invalid_name(what: NamedItem, most: usize) -> String {
    tr!("explain-refusal-bad-name", what = item_name(what), most = most)
}

fn limited_text_name(it: LimitedText) -> &'static str {
    match it {
        LimitedText::Reason => tr!("explain-limited-reason"),
        LimitedText::Dissent => tr!("explain-limited-dissent"),
        LimitedText::CorrectionReason => tr!("correct-limited-reason"),
        LimitedText::SignOffNote => tr!("explain-limited-sign-off-note"),
        LimitedText::Paragraph => tr!("brief-limited-paragraph"),
        LimitedText::Sections => tr!("brief-limited-sections"),
        LimitedText::Summary => tr!("brief-limited-summary"),
        LimitedText::Finding => tr!("brief-limited-finding"),
        LimitedText::Title => tr!("brief-limited-title"),
    }
}

fn describe_taken_name(what: NamedItem, name: &str) -> String {
    match what {
        NamedItem::Workspace => tr!("explain-taken-workspace", name = name),
        NamedItem::Member => tr!("explain-taken-member", name = name),
        NamedItem::Device => tr!("explain-taken-device", name = name),
        NamedItem::Assessment | NamedItem::Scope => tr!("explain-taken-assessment", name = name),
        NamedItem::Review => tr!("explain-taken-review", name = name),
    }
}

/// Explains why an answer doesn't fit its question.
pub fn describe_answer_error(it: &AnswerError) -> String {
    match it {
        AnswerError::NoQuestion(id) => tr!("explain-refusal-no-question", question = id.as_str()),
        AnswerError::NoOption { question, option, known } => tr!(
            "explain-answer-no-option",
            question = question.as_str(),
            option = option.as_str(),
            known = known
        ),
        AnswerError::LevelForOpenQuestion(id, what) => {
            tr!("explain-answer-open", question = id.as_str(), what = input_name(*what))
        }
        AnswerError::LevelRequired(id) => tr!("explain-answer-not-open", question = id.as_str()),
        AnswerError::NotApplicableDenied(_) => tr!("explain-answer-no-na").to_owned(),
        AnswerError::NoReason(id) => tr!("explain-answer-no-reason", question = id.as_str()),
        AnswerError::WrongKindOfInput(id, what) => {
            tr!("explain-answer-no-number", question = id.as_str(), what = input_name(*what))
        }
        AnswerError::TooLong(id, part) => tr!(
            "explain-answer-too-long",
            question = id.as_str(),
            what = answer_part_name(*part),
            most = MAX_TEXT_KIB
        ),
        AnswerError::TooMuchEvidence(id) => {
            tr!("explain-answer-too-much-evidence", question = id.as_str(), most = MAX_EVIDENCE)
        }
        AnswerError::InFuture(id, day) => {
            tr!("explain-answer-in-future", question = id.as_str(), day = labels::format_day(*day))
        }
    }
}

fn input_name(it: AcceptedInput) -> &'static str {
    match it {
        AcceptedInput::Text => tr!("explain-takes-text"),
        AcceptedInput::Share => tr!("explain-takes-share"),
        AcceptedInput::Number => tr!("explain-takes-number"),
    }
}

fn answer_part_name(it: AnswerPart) -> &'static str {
    match it {
        AnswerPart::Note => tr!("explain-part-note"),
        AnswerPart::Evidence => tr!("explain-part-evidence"),
        AnswerPart::Text => tr!("explain-part-text"),
        AnswerPart::Reason => tr!("explain-part-reason"),
    }
}

fn describe_setting_error(err: &SettingError) -> String {
    match err {
        SettingError::NoNode(id) => tr!("explain-setting-no-node", place = id.as_str()),
        SettingError::NoTargetLevel { node, target_level, known } => {
            tr!(
                "explain-setting-no-target-level",
                place = node.as_str(),
                level = target_level.as_str(),
                known = known
            )
        }
        SettingError::NoReason => tr!("questions-no-reason").to_owned(),
        SettingError::Indispensable(it) => tr!("questions-indispensable", title = it),
        SettingError::EmptyDimension(it) => tr!("questions-empty-dimension", title = it),
        SettingError::NoLevels(id) => tr!("explain-setting-no-levels", place = id.as_str()),
        SettingError::NoBaseline { name, known } => {
            tr!("explain-setting-no-baseline", name = name.as_str(), known = list_known(known))
        }
        SettingError::NoFact { id, known } => {
            tr!("explain-setting-no-fact", name = id.as_str(), known = list_known(known))
        }
        SettingError::TooLong(id) => {
            tr!("explain-setting-too-long", name = id.as_str(), most = MAX_DIGITS)
        }
        SettingError::NoReview(id) => tr!("explain-setting-no-review", name = id.as_str()),
    }
}

fn list_known(names: &[Name]) -> String {
    let names: Vec<&str> = names.iter().map(Name::as_str).collect();
    if names.is_empty() {
        tr!("explain-setting-has-none").to_owned()
    } else {
        tr!("explain-setting-has", names = names.join(", "))
    }
}

fn describe_invalid_edit(it: &InvalidEdit) -> String {
    match it {
        InvalidEdit::Empty => tr!("explain-invalid-edit-empty").to_owned(),
        InvalidEdit::Twice(id) => tr!("explain-invalid-edit-twice", question = id.as_str()),
        InvalidEdit::SetTwice => tr!("explain-invalid-edit-set-twice").to_owned(),
        InvalidEdit::TooLarge => tr!("explain-invalid-edit-too-large").to_owned(),
    }
}
