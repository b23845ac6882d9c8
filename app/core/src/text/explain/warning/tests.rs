//! Tests of the warnings: in English they equal `tests/warnings.txt`, and in German they contain no
//! English words.

use muster_base::ids::{DeviceId, EditId, EnvelopeId, KeyId};
use muster_model::{
    control::{
        ReviewAlarm,
        fold::RejectReason,
        history_event::{EventKind, HistoryEvent},
    },
    document::EditError,
    snapshot::{
        ExpiredChanges,
        warning::{ChangeRefusal, DeviceExit, EnvelopeFlaw, PackFlaw, Warning},
    },
};

use super::{describe_expired, describe_removal, describe_warning};
use crate::text::{
    explain::tests::{find_english_word, text},
    i18n::{Locale, with_locale},
};

fn member_warnings() -> Vec<Warning> {
    let what = || HistoryEvent { who: Some(text("Ana")), kind: EventKind::Joined(text("Ben")) };
    let mut all = vec![
        Warning::NoEffect { what: what(), why: RejectReason::Closed },
        Warning::HistoryWaits(3),
        Warning::More(7),
        Warning::UnapprovedDevice { device: text("laptop"), by: Some(text("Ana")) },
        Warning::UnapprovedDevice { device: text("laptop"), by: None },
        Warning::SuspendedRecovery { device: text("laptop"), member: text("Ana") },
        Warning::NoRecoveryCode,
        Warning::NeedsRecoveryCode,
    ];
    for changes in [1, 3] {
        for (by, title) in [(Some(text("Ana")), Some(text("H2"))), (None, None)] {
            all.push(Warning::ChangesExpired { changes, by: by.clone(), title: title.clone() });
            all.push(Warning::ExpiredChangesAccepted { changes, by, title });
        }
    }
    for alarm in [ReviewAlarm::Altered, ReviewAlarm::LeftOut, ReviewAlarm::NotReceived] {
        all.push(Warning::ReviewAlarm { member: Some(text("Ana")), review: text("H2"), alarm });
    }
    for whose in [Some(text("Ben")), None] {
        let by = Some(text("Ana"));
        let review = text("H2");
        all.push(Warning::SignatureBroken { by, review, whose });
    }
    all
}

fn refused_change_warnings() -> Vec<Warning> {
    let edit_errors = [
        EditError::Missing(EditId::from_bytes([1; 32])),
        EditError::Unreadable,
        EditError::Misplaced,
        EditError::Misnumbered,
        EditError::TooMany,
        EditError::Inapplicable,
    ];
    [ChangeRefusal::ForeignLane, ChangeRefusal::Observer, ChangeRefusal::OnlyComments]
        .into_iter()
        .chain(edit_errors.map(ChangeRefusal::InvalidEdit))
        .zip([Some(text("Ana")), None].into_iter().cycle())
        .map(|(why, by)| Warning::ChangeRefused { by, why })
        .collect()
}

fn log_warnings() -> Vec<Warning> {
    let device = DeviceId::from_bytes([7; 32]);
    let envelope = EnvelopeId::from_bytes([8; 32]);
    let flaws = [
        EnvelopeFlaw::Damaged,
        EnvelopeFlaw::NewerFormat(9),
        EnvelopeFlaw::BadSignature,
        EnvelopeFlaw::DecryptionFailed,
        EnvelopeFlaw::TooLarge(7),
        EnvelopeFlaw::OverQuota(device),
        EnvelopeFlaw::UnreadableOperation,
        EnvelopeFlaw::DamagedKeyPayload,
        EnvelopeFlaw::NewerKeyPayloadFormat(9),
        EnvelopeFlaw::Pack(PackFlaw::Unreadable),
        EnvelopeFlaw::Pack(PackFlaw::TooLarge),
        EnvelopeFlaw::Pack(PackFlaw::Bad { problems: 3, first: text("x") }),
        EnvelopeFlaw::Pack(PackFlaw::WrongHash),
    ];
    let all = flaws.into_iter().flat_map(|why| {
        let record = Warning::InvalidRecord { row: 12_345, why: why.clone() };
        [record, Warning::InvalidEnvelope { envelope, device, why }]
    });
    let rest = [
        Warning::UnusableKey { key: KeyId::from_bytes([9; 32]), from: vec![device, device] },
        Warning::ForkedLog(device),
        Warning::EnvelopesWait(12_345),
        Warning::MissingContent(3),
    ];
    all.chain(rest).collect()
}

fn all_warnings() -> Vec<Warning> {
    [member_warnings(), refused_change_warnings(), log_warnings()].concat()
}

fn exits() -> [DeviceExit; 4] {
    let removed = |by| DeviceExit::Removed(by);
    [DeviceExit::Left, removed(Some(text("Ana"))), removed(None), DeviceExit::Revoked]
}

fn expired_changes() -> Vec<ExpiredChanges> {
    let questions = |n: usize| (0..n).map(|it| format!("d0.q{it}").parse().unwrap()).collect();
    let expired = |changes, n, title| ExpiredChanges {
        review: None,
        title: text(title),
        changes,
        questions: questions(n),
    };
    vec![expired(1, 0, "H2"), expired(3, 2, "H2"), expired(3, 7, "")]
}

/// Every sentence of warnings, exits and lost changes in the current language.
fn sentences() -> Vec<String> {
    let warnings = all_warnings();
    let exits = exits();
    let exits = exits.iter().map(describe_removal);
    let expired = expired_changes();
    let expired = expired.iter().map(describe_expired);
    warnings.iter().map(describe_warning).chain(exits).chain(expired).collect()
}

#[test]
fn every_warning_has_an_english_sentence() {
    expect_test::expect_file!["tests/warnings.txt"].assert_eq(&(sentences().join("\n") + "\n"));
}

#[test]
fn german_warnings_contain_no_english_words() {
    let english = sentences();
    let german = with_locale(Locale::German, sentences);
    for (described, english) in german.iter().zip(&english) {
        assert_ne!(described, english);
        assert_eq!(find_english_word(described), None, "{described}");
    }
}
