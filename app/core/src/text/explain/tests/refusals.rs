//! Tests of the sentences about refused edits, invalid input and failed imports.

use muster_base::version::OtherFormat;
use muster_formats::{ImportFault, ImportHint};
use muster_model::{
    content::action::PlanError,
    control::{InvitationEnd, fold::RejectReason},
    document::InvalidEdit,
    rights::refusal::{NamedItem, Refusal},
};
use muster_scoring::answer::{
    check::{AcceptedInput, AnswerError, AnswerPart},
    setting::supported::SettingError,
};
use muster_sync::{
    format::{
        address::AddressError, attachment::FileError, bundle::BundleError,
        keys::identity::IdentityError, ticket::TicketError,
    },
    node::command::CommandError,
};

use super::*;
use crate::text::{advice, labels::capitalize};

/// Refusals of a single answer, setting or action.
fn invalid_entries() -> Vec<Refusal> {
    let node = || "d0.q0".parse().unwrap();
    let name = || "small".parse().unwrap();
    let known = || text("1, 2");
    let mut all: Vec<Refusal> = vec![
        AnswerError::NoQuestion(node()).into(),
        AnswerError::NoOption { question: node(), option: name(), known: known() }.into(),
        AnswerError::LevelRequired(node()).into(),
        AnswerError::NotApplicableDenied(node()).into(),
        AnswerError::NoReason(node()).into(),
        AnswerError::TooMuchEvidence(node()).into(),
        SettingError::NoNode(node()).into(),
        SettingError::NoTargetLevel { node: node(), target_level: name(), known: known() }.into(),
        SettingError::NoLevels(node()).into(),
        SettingError::TooLong(name()).into(),
        SettingError::NoReview(name()).into(),
        Refusal::ClosedToJudgement,
        Refusal::JudgedBeforeReveal,
        Refusal::FindingWithoutTitle,
        Refusal::RetestUnstated,
        Refusal::NoCheck,
        Refusal::WithdrawnWithoutReason,
        Refusal::AcceptanceEnded,
        Refusal::Cancelled,
        Refusal::PlanMoved,
        Refusal::NeedsRetest,
        Refusal::RetestNoBetter,
        Refusal::AcceptedWithoutResponse,
        Refusal::PlannedAlready,
        Refusal::IncompleteCheck,
        Refusal::CheckSuperseded,
        PlanError::NoTitle.into(),
        PlanError::BadTitle.into(),
        PlanError::LongText.into(),
        PlanError::BadComment.into(),
        PlanError::NoAction.into(),
        PlanError::BadName.into(),
        PlanError::NoPlace(node()).into(),
        InvalidEdit::Empty.into(),
        InvalidEdit::Twice(node()).into(),
        InvalidEdit::SetTwice.into(),
        InvalidEdit::TooLarge.into(),
    ];
    for it in [AcceptedInput::Text, AcceptedInput::Share, AcceptedInput::Number] {
        all.push(AnswerError::LevelForOpenQuestion(node(), it).into());
        all.push(AnswerError::WrongKindOfInput(node(), it).into());
    }
    for it in [AnswerPart::Note, AnswerPart::Evidence, AnswerPart::Text, AnswerPart::Reason] {
        all.push(AnswerError::TooLong(node(), it).into());
    }
    for known in [vec![], vec![name(), name()]] {
        all.push(SettingError::NoBaseline { name: name(), known: known.clone() }.into());
        all.push(SettingError::NoFact { id: name(), known }.into());
    }
    all
}

#[test]
fn every_reject_reason_has_an_english_sentence() {
    let all = [
        RejectReason::AlreadyFounded,
        RejectReason::FoundedByOther,
        RejectReason::OtherWorkspace,
        RejectReason::NotMember,
        RejectReason::NotOwner,
        RejectReason::NotFacilitator,
        RejectReason::NotTheirInvite,
        RejectReason::NoSuchMember,
        RejectReason::InviteExists,
        RejectReason::NoSuchInvite,
        RejectReason::InviteUnseen,
        RejectReason::InviteRevoked,
        RejectReason::AlreadyAdmitted,
        RejectReason::NoProof,
        RejectReason::ForeignRecorder,
        RejectReason::Refused,
        RejectReason::TooManyWaiting,
        RejectReason::NotWaiting,
        RejectReason::NoSuchAssessment,
        RejectReason::NoSuchReview,
        RejectReason::Closed,
        RejectReason::AlreadyRevealed,
        RejectReason::NotRevealed,
        RejectReason::Observer,
        RejectReason::ForeignKey,
        RejectReason::SealedReview,
        RejectReason::NoLane,
        RejectReason::NothingLate,
        RejectReason::StillMember,
        RejectReason::AlreadyExcluded,
        RejectReason::StandIn,
        RejectReason::AlreadySigned,
        RejectReason::DuplicateId,
        RejectReason::AuthorRemoved,
        RejectReason::DeviceRevoked,
        RejectReason::MemberRemoved,
        RejectReason::AlreadyRemoved,
        RejectReason::AlreadyRevoked,
        RejectReason::NoSuchDevice,
        RejectReason::Overruled,
        RejectReason::Circular,
        RejectReason::NotAsked,
        RejectReason::NotTheirDevice,
        RejectReason::ReviewRemoved,
        RejectReason::SignedOff,
        RejectReason::NotClosed,
        RejectReason::NotApprover,
        RejectReason::NotMarked,
        RejectReason::CodeReplaced,
        RejectReason::Newer,
    ];
    expect_file!["reject_reasons.txt"].assert_eq(&lines(all.map(describe_reject_reason).map(text)));
}

/// Refusals of names.
fn refused_names_and_words() -> Vec<Refusal> {
    let named = [
        NamedItem::Workspace,
        NamedItem::Member,
        NamedItem::Device,
        NamedItem::Assessment,
        NamedItem::Scope,
        NamedItem::Review,
    ];
    let both = |what| {
        [Refusal::BadName { what, most: 3 }, Refusal::NameTaken { what, name: text("Acme") }]
    };
    let own = Refusal::OwnName { name: text("me") };
    named
        .into_iter()
        .flat_map(both)
        .chain([own, Refusal::NothingToWithdraw, Refusal::MemberErased])
        .collect()
}

#[test]
fn refusals_exist_in_both_languages() {
    let node = || "d0.q0".parse().unwrap();
    let all = [
        Refusal::Void(RejectReason::Closed),
        Refusal::NoReview,
        Refusal::NoReviewInAssessment,
        Refusal::NoAssessment,
        Refusal::ReviewClosed,
        Refusal::ClosedToSettings,
        Refusal::NotRevealed,
        Refusal::Observer,
        Refusal::NotAGuest { name: text("Ben") },
        Refusal::GuestRole,
        Refusal::NotAdmitted,
        Refusal::MemberRemoved,
        Refusal::DeviceRevoked,
        Refusal::AgreedBeforeReveal,
        Refusal::NothingToExclude,
        Refusal::TooManyPeople,
        Refusal::FormerMember { name: text("Ben") },
        Refusal::ActionOwnerUnknown,
        Refusal::AssignedStranger,
        Refusal::AssignedUnknown { node: node() },
        Refusal::NoQuestion { question: node() },
        Refusal::NothingToSubmit,
        Refusal::PackNotHere,
        Refusal::UpdateToSign { by: "Ben".to_owned() },
        Refusal::BadPack { problems: 3, first: text("x") },
        Refusal::OtherFramework,
        Refusal::NothingToSign,
        Refusal::EstimateToSign,
        Refusal::EstimateToContinue,
        Refusal::ResultMoved { fingerprint: text("x") },
        Refusal::NoKey,
        Refusal::LastOwner,
        Refusal::OtherCode,
        Refusal::CodeReplaced,
        Refusal::OtherDevice,
        Refusal::NotWaiting,
        Refusal::InvitationEnded(InvitationEnd::HolderRemoved),
        Refusal::InvitationEnded(InvitationEnd::ReviewFinished),
        Refusal::FileUnnamed,
        Refusal::NoAnswerToProve,
        Refusal::HereAlready,
        Refusal::SealedToSign,
        Refusal::NoUsableKey,
        Refusal::JoinIncomplete,
        Refusal::MemberAlready,
        Refusal::JoinedAsOther { name: "Di".to_owned() },
        Refusal::DeviceWasRemoved,
        Refusal::Void(RejectReason::NotTheirDevice),
        Refusal::Void(RejectReason::ForeignRecorder),
        Refusal::Void(RejectReason::ReviewRemoved),
        Refusal::Void(RejectReason::SignedOff),
    ];
    let all = all.into_iter().chain(refused_names_and_words()).chain(invalid_entries());
    let all: Vec<Refusal> = all.collect();
    let english: Vec<String> = all.iter().map(describe_refusal).collect();
    with_locale(Locale::German, || {
        for (it, english) in all.iter().zip(&english) {
            assert_ne!(describe_refusal(it), *english);
        }
    });
    expect_file!["refusals.txt"].assert_eq(&lines(english));
}

#[test]
fn invalid_tickets_addresses_and_bundles_have_english_headlines() {
    let tickets = [
        TicketError::Empty,
        TicketError::WebAddress,
        TicketError::NotATicket,
        TicketError::TooLong,
        TicketError::Damaged,
        TicketError::OtherFormat(OtherFormat::Newer),
    ];
    let addresses = [AddressError::Shape, AddressError::Endpoint, AddressError::Socket(text("x"))];
    let bundles = [
        BundleError::NotABundle,
        BundleError::Damaged,
        BundleError::OtherFormat(OtherFormat::Older),
    ];
    let mut all = Vec::from(tickets.map(advice::on_ticket));
    all.extend(addresses.iter().map(advice::on_address));
    all.extend(bundles.iter().map(advice::on_bundle));
    expect_file!["headlines.txt"].assert_eq(&lines(all.into_iter().map(|it| it.headline)));
}

#[test]
fn errors_of_commands_files_and_keys_exist_in_both_languages() {
    let x = || text("x");
    let io = || std::io::Error::other("x");
    let all = [
        CommandError::NoWorkspace,
        CommandError::Ticket(x()),
        CommandError::Request(x()),
        CommandError::NetworkOff,
        CommandError::Network(x()),
        CommandError::NetworkBusy,
        CommandError::DataDir { path: "x".into(), source: io() },
        CommandError::ReadOnly(x()),
        CommandError::Stopped,
        FileError::NotHere.into(),
        FileError::TooLarge.into(),
        FileError::OverQuota.into(),
        FileError::Damaged.into(),
        FileError::WrongKey.into(),
        FileError::Newer { found: 2 }.into(),
        FileError::Full.into(),
        FileError::Io(io()).into(),
        IdentityError::Newer { found: 2 }.into(),
        IdentityError::WrongPassphrase.into(),
        IdentityError::WeakPassphrase.into(),
        IdentityError::NotProtected(x()).into(),
        IdentityError::OtherKeys.into(),
        IdentityError::Io(io()).into(),
    ];
    for it in &all {
        let headline = || advice::on_command(it).headline;
        assert_eq!(headline(), capitalize(&it.to_string()));
        assert_ne!(with_locale(Locale::German, headline), headline());
    }
}

#[test]
fn a_headline_leaves_out_the_error_number_of_the_operating_system() {
    let err = FileError::Io(std::io::Error::other("Permission denied (os error 13)"));
    assert_eq!(advice::on_file(&err).headline, "The file can't be used: permission denied");
}

#[test]
fn import_problems_exist_in_both_languages() {
    let x = || text("x");
    let all = [
        ImportFault::TooManyBytes(40),
        ImportFault::Utf16,
        ImportFault::Empty,
        ImportFault::NotUtf8,
        ImportFault::DamagedWorkbook,
        ImportFault::NotWorkbook(x()),
        ImportFault::UnreadableSheet { name: x(), why: x() },
        ImportFault::LargeSheet(x()),
        ImportFault::TooManyParts,
        ImportFault::TooLargeUnpacked,
        ImportFault::ImpossibleSharedStringCount,
        ImportFault::LargeTable { columns: 3, rows: 4 },
        ImportFault::NotCsv(x()),
        ImportFault::UnclosedQuote,
        ImportFault::UncomputedFormula(x()),
        ImportFault::ErrorCell { cell: x(), error: x() },
        ImportFault::LargeCsv,
        ImportFault::OldExcel,
        ImportFault::Encrypted,
        ImportFault::OtherDocument,
        ImportFault::Pdf,
        ImportFault::Picture,
        ImportFault::Compressed,
        ImportFault::NoRows,
        ImportFault::UnsupportedOscalDocument("x"),
        ImportFault::UnsupportedFormat("x"),
        ImportFault::UnrecognisedTopLevelKeys(x()),
    ];
    for it in &all {
        assert_eq!(import_problem(it), capitalize(&it.to_string()));
    }
    with_locale(Locale::German, || {
        for it in &all {
            assert_eq!(find_english_word(&import_problem(it)), None, "{}", import_problem(it));
            assert_ne!(import_problem(it), capitalize(&it.to_string()));
        }
    });
}

#[test]
fn import_remedies_exist_in_both_languages() {
    let hints = [
        ImportHint::StayBelowSizeLimit,
        ImportHint::SaveItAsUtf8,
        ImportHint::SaveFileAsUtf8,
        ImportHint::CloseQuote,
        ImportHint::ComputeFormulas,
        ImportHint::CorrectCell,
        ImportHint::ChooseAnotherFile,
        ImportHint::ResaveAsXlsx,
        ImportHint::AskWithoutProtection,
        ImportHint::AskForTable,
        ImportHint::ResaveAsCsv,
        ImportHint::ImportSmallerPart,
        ImportHint::MayBeMalicious,
        ImportHint::StayBelowTableLimits,
        ImportHint::UseOscalCatalog,
        ImportHint::UseShippedSamm,
        ImportHint::UseActivityList,
        ImportHint::UseLibraryYaml,
        ImportHint::ListSupportedFormats,
    ];
    for it in &hints {
        assert_eq!(import_remedy(it), capitalize(&it.to_string()));
    }
    with_locale(Locale::German, || {
        for it in &hints {
            assert_eq!(find_english_word(&import_remedy(it)), None, "{}", import_remedy(it));
            assert_ne!(import_remedy(it), capitalize(&it.to_string()));
        }
    });
}
