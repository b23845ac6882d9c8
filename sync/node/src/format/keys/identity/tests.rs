//! Tests of device keys, key files and recovery codes.

use std::{fs, path::PathBuf};

use expect_test::expect;
use proptest::prelude::*;

use super::*;
use crate::{format::bundle::Passphrase, store::KeyProtection};

fn ann() -> Identity {
    Identity::from_seed([1; 32])
}

fn temp_key_path() -> (tempfile::TempDir, PathBuf) {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("workspace").join("device.key");
    (folder, path)
}

#[test]
fn the_keys_derived_from_a_seed_are_stable() {
    let card = ann().device_card("laptop");
    let local = blake3::hash(ann().local_key().as_bytes());
    let text = format!(
        "device {}\nrecipient {}\nendpoint {}\nlocal {local}\n",
        card.device,
        card.recipient,
        DeviceId::from_bytes(card.endpoint),
    );
    expect![[r"
        device 0bdc5eb9ccc6a76aab8de2f0c79aaeacca8cc3d42749f61cd5a5a5810682f277
        recipient age1awt029udrukdnx3x2nz0kv26lagm4qms2wxdnynul4z0vc647cfs3ah45q
        endpoint f721fa1a9cb2ff5e1e76866cd67ee5b2d854e80ef9a96e3ff091366191a28e27
        local 22e79577608e3be15a819140da484e6b002d37dbe533a6904d4528460ae7bac0
    "]]
    .assert_eq(&text);
}

#[test]
fn no_two_purposes_and_no_two_seeds_share_a_key() {
    let keys_of = |seed: u8| {
        let identity = Identity::from_seed([seed; 32]);
        let card = identity.device_card("laptop");
        [*card.device.as_bytes(), card.endpoint, *identity.local_key().as_bytes()]
    };
    let mut all = [keys_of(1), keys_of(2)].concat();
    all.sort_unstable();
    all.dedup();
    assert_eq!(all.len(), 6);
}

#[test]
fn the_card_names_the_endpoint_that_iroh_will_have() {
    let secret = iroh::SecretKey::from_bytes(&ann().endpoint_secret());
    assert_eq!(secret.public().as_bytes(), &ann().device_card("laptop").endpoint);
}

#[test]
fn a_signature_is_valid_only_for_its_author_and_content() {
    let signature = ann().signer().sign_digest(&[5; 32]);
    assert!(is_valid_signature(&ann().device_id(), &[5; 32], &signature));
    assert!(!is_valid_signature(&ann().device_id(), &[6; 32], &signature));
    assert!(!is_valid_signature(&Identity::from_seed([2; 32]).device_id(), &[5; 32], &signature));
    assert!(!is_valid_signature(&DeviceId::from_bytes([0xff; 32]), &[5; 32], &signature));
}

#[test]
fn the_key_file_round_trips_and_only_its_owner_can_read_it() {
    let (_folder, path) = temp_key_path();
    ann().save(&path).unwrap();
    assert_eq!(Identity::load(&path).unwrap().device_id(), ann().device_id());
    assert_eq!(fs::read_dir(path.parent().unwrap()).unwrap().count(), 1);
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode =
            |path: &std::path::Path| fs::metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!(mode(&path), 0o600);
        assert_eq!(mode(path.parent().unwrap()), 0o700);
        fs::set_permissions(&path, fs::Permissions::from_mode(0o644)).unwrap();
        assert_eq!(Identity::load(&path).unwrap().device_id(), ann().device_id());
        assert_eq!(mode(&path), 0o600);
    }
}

#[test]
fn the_text_format_of_the_key_file_is_stable() {
    expect![[r"
        muster device key 1
        # Whoever has this file can sign and read as this device. Keep it to yourself.
        seed 0101010101010101010101010101010101010101010101010101010101010101
        check 3c364cf0
    "]]
    .assert_eq(&ann().file_text());
}

#[test]
fn keys_are_never_overwritten() {
    let (_folder, path) = temp_key_path();
    ann().save(&path).unwrap();
    ann().save(&path).unwrap();
    let other = Identity::from_seed([2; 32]).save(&path);
    assert!(matches!(other, Err(IdentityError::OtherKeys)));
    assert_eq!(Identity::load(&path).unwrap().device_id(), ann().device_id());
}

#[test]
fn missing_damaged_and_newer_key_files_give_different_errors() {
    let (_folder, path) = temp_key_path();
    assert!(matches!(Identity::load(&path), Err(IdentityError::Missing)));
    assert!(matches!(
        Identity::load(path.parent().unwrap().parent().unwrap()),
        Err(IdentityError::Io(_))
    ));

    let text = ann().file_text();
    assert_eq!(Identity::parse(text.as_bytes()).unwrap().device_id(), ann().device_id());
    assert!(Identity::parse(text.replace('\n', "\r\n").as_bytes()).is_ok());
    let newer = Identity::parse(text.replace("key 1", "key 3").as_bytes()).unwrap_err().to_string();
    expect!["the key file was made by a newer version of Muster (format 3)"].assert_eq(&newer);
    for end in 0..text.len() - 1 {
        let truncated = Identity::parse(&text.as_bytes()[..end]);
        assert!(matches!(truncated, Err(IdentityError::Damaged)), "cut off at {end}");
    }
    let at = text.find("seed 01").unwrap() + 5;
    let mut altered = text.to_string();
    altered.replace_range(at..=at, "1");
    assert!(matches!(Identity::parse(altered.as_bytes()), Err(IdentityError::Damaged)));

    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, [0xff; 10_000]).unwrap();
    assert!(matches!(Identity::load(&path), Err(IdentityError::Damaged)));
    assert!(matches!(ann().save(&path), Err(IdentityError::Damaged)));
}

#[test]
fn after_a_crash_while_saving_the_next_save_succeeds() {
    let (_folder, path) = temp_key_path();
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path.with_extension("new"), "half").unwrap();
    ann().save(&path).unwrap();
    assert_eq!(Identity::load(&path).unwrap().device_id(), ann().device_id());
}

const PASSPHRASE: &str = "four kettles on a hill";

fn passphrase() -> Passphrase {
    Passphrase::new(PASSPHRASE)
}

#[test]
fn a_protected_key_file_opens_with_its_passphrase_only() {
    let (_folder, path) = temp_key_path();
    ann().save(&path).unwrap();
    ann().set_passphrase(&path, Some(&passphrase())).unwrap();
    let protected = fs::read(&path).unwrap();
    assert!(protected.starts_with(b"age-encryption.org/v1\n"));
    assert!(!protected.windows(4).any(|it| it == b"0101"));
    assert!(matches!(Identity::load(&path), Err(IdentityError::Locked)));
    assert_eq!(
        Identity::load_protected(&path, &passphrase()).unwrap().device_id(),
        ann().device_id()
    );
    let wrong = Identity::load_protected(&path, &Passphrase::new("four kettles on a hull"));
    assert!(matches!(wrong, Err(IdentityError::WrongPassphrase)));
    assert_eq!(fs::read(&path).unwrap(), protected);
    assert_eq!(fs::read_dir(path.parent().unwrap()).unwrap().count(), 1);

    ann().set_passphrase(&path, None).unwrap();
    assert_eq!(fs::read_to_string(&path).unwrap(), *ann().file_text());
    assert_eq!(
        Identity::load_protected(&path, &passphrase()).unwrap().device_id(),
        ann().device_id()
    );
}

#[test]
fn a_short_passphrase_is_refused_and_nothing_changes() {
    let (_folder, path) = temp_key_path();
    ann().save(&path).unwrap();
    let refused = ann().set_passphrase(&path, Some(&Passphrase::new("123456789")));
    assert!(matches!(refused, Err(IdentityError::WeakPassphrase)));
    assert_eq!(fs::read_to_string(&path).unwrap(), *ann().file_text());
}

#[test]
fn a_crash_while_protecting_never_loses_the_key() {
    let (_folder, path) = temp_key_path();
    ann().save(&path).unwrap();
    // A crash before the new file was renamed: the old one still opens, and the next attempt
    // succeeds.
    fs::write(path.with_extension("new"), "age-encryption.org/v1\n-> scr").unwrap();
    assert_eq!(Identity::load(&path).unwrap().device_id(), ann().device_id());
    ann().set_passphrase(&path, Some(&passphrase())).unwrap();
    assert_eq!(
        Identity::load_protected(&path, &passphrase()).unwrap().device_id(),
        ann().device_id()
    );
}

/// Key files that earlier versions protected must always open.
#[test]
fn a_key_file_that_was_protected_long_ago_opens() {
    let (_folder, path) = temp_key_path();
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, PROTECTED).unwrap();
    assert_eq!(
        Identity::load_protected(&path, &passphrase()).unwrap().device_id(),
        ann().device_id()
    );
    for end in [30, 60, PROTECTED.len() - 30] {
        fs::write(&path, &PROTECTED[..end]).unwrap();
        let truncated = Identity::load_protected(&path, &passphrase());
        assert!(
            matches!(truncated, Err(IdentityError::Damaged)),
            "cut off at {end}: {truncated:?}"
        );
    }
}

const PROTECTED: &[u8] = include_bytes!("protected-key.age");

fn recovery() -> RecoverySecret {
    RecoverySecret::from_bytes(std::array::from_fn(|n| u8::try_from(n).unwrap()))
}

#[test]
fn the_recovery_code_format_is_stable() {
    let text = format!("{}\n{}\n", recovery().to_text(), recovery().device_id());
    expect![[r"
        000G-40R4-0M30-E209-185G-R38E-1Y6W
        8c353a2f0f544afbb5820945eb512d63458cf372baf01747ed9424278056c3fc
    "]]
    .assert_eq(&text);
}

#[test]
fn a_recovery_code_is_read_as_people_write_it() {
    let code = recovery().to_text();
    let sloppy = code.to_lowercase().replace('-', " ").replace('0', "o").replace('1', "l");
    for text in [code.clone(), sloppy, code.replace('-', ""), format!("\n{code}\n")] {
        assert_eq!(RecoverySecret::parse(&text).as_ref(), Ok(&recovery()), "{text}");
    }
}

#[test]
fn a_typo_in_a_recovery_code_is_detected() {
    let code: Vec<char> = recovery().to_text().chars().collect();
    let mut undetected = 0;
    for at in (0..code.len()).filter(|at| code[*at] != '-') {
        for letter in "0123456789ABCDEFGHJKMNPQRSTVWXYZ".chars().filter(|it| *it != code[at]) {
            let mut typo = code.clone();
            typo[at] = letter;
            let typo: String = typo.into_iter().collect();
            match RecoverySecret::parse(&typo) {
                Ok(_) => undetected += 1,
                Err(err) => assert_eq!(err, RecoveryError::Mistyped),
            }
        }
    }
    assert!(undetected <= 2, "{undetected} of 868 typos were not detected");
    for text in ["", "0000", "muster1abc", "0000-0000-0000-0000-0000-0000-000U", &"0".repeat(29)] {
        assert_eq!(RecoverySecret::parse(text), Err(RecoveryError::NotACode), "{text}");
    }
}

proptest! {
    #[test]
    fn every_recovery_code_round_trips(secret in any::<[u8; 16]>()) {
        let recovery = RecoverySecret::from_bytes(secret);
        prop_assert_eq!(RecoverySecret::parse(&recovery.to_text()), Ok(recovery));
    }

    #[test]
    fn an_altered_key_file_never_gives_another_identity(
        at in any::<prop::sample::Index>(),
        inserted in prop::collection::vec(any::<char>(), 0..4),
        truncated in any::<bool>(),
    ) {
        let whole: Vec<char> = ann().file_text().chars().collect();
        let at = at.index(whole.len());
        let after = if truncated { whole.len() } else { at + 1 };
        let altered: String = whole[..at].iter().chain(&inserted).chain(&whole[after..]).collect();
        if let Ok(read) = Identity::parse(altered.as_bytes()) {
            prop_assert_eq!(read.device_id(), ann().device_id(), "an altered file gives another identity");
        } else {
            prop_assert_ne!(&altered, &*ann().file_text());
        }
    }

    #[test]
    fn hostile_texts_are_refused(text in "\\PC{0,60}") {
        prop_assert!(RecoverySecret::parse(&text).is_err());
        prop_assert!(Identity::parse(text.as_bytes()).is_err());
        let with_header = format!("muster device key 1\n{text}");
        prop_assert!(Identity::parse(with_header.as_bytes()).is_err());
    }
}

#[test]
fn a_key_file_says_that_the_keychain_opens_it() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("key");
    let identity = Identity::from_seed([7; 32]);
    identity.save(&path).unwrap();
    assert_eq!(KeyProtection::of_file(&path).unwrap(), KeyProtection::Plain);
    let [right, wrong] = ["a random passphrase", "another passphrase"].map(Passphrase::new);
    identity.set_keychain_passphrase(&path, &right).unwrap();
    assert_eq!(KeyProtection::of_file(&path).unwrap(), KeyProtection::Keychain);
    assert!(matches!(Identity::load(&path), Err(IdentityError::InKeychain)));
    assert!(matches!(Identity::load_protected(&path, &wrong), Err(IdentityError::WrongPassphrase)));
    assert_eq!(Identity::load_protected(&path, &right).unwrap().device_id(), identity.device_id());
}
