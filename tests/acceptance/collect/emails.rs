//! Emails to and from members carry a sync file, which holds only what its reader may have.

use std::{fs, path::Path, sync::Arc};

use muster_core::text::i18n::Locale;
use muster_intake::{
    ask::{AskTarget, answers::EmailAnswers, request::RequestText},
    mail::{AttachedFile, outgoing::OutgoingMail, unpack::UnpackedFiles},
};
use muster_model::content::edit::Contact;

use super::delivery::{ana_and_ben, beside, join_by_file};
use crate::support::devices::Device;

/// Writes Ana's emails, and returns the path of the one for `name`.
fn ask(ana: &Device, name: &str) -> String {
    ana.ok(&["ask", "--out", &beside(ana, "drafts"), "--force"]);
    beside(ana, &format!("drafts/{name}.eml"))
}

fn attachment_of(email: &str) -> Option<Vec<u8>> {
    UnpackedFiles::read(&[email.into()]).unwrap().own.first().map(|it| fs::read(it).unwrap())
}

/// Puts an email with an attachment into the folder `inbox`, and returns its path.
fn receive(device: &Device, body: &str, bytes: Vec<u8>) -> String {
    let email = OutgoingMail {
        name: String::new(),
        address: String::new(),
        text: RequestText { subject: "Questions".to_owned(), body: body.to_owned() },
        attachment: Some(AttachedFile { name: "../x.muster-bundle".to_owned(), bytes }),
    };
    fs::create_dir_all(beside(device, "inbox")).unwrap();
    let path = beside(device, "inbox/received.eml");
    fs::write(&path, email.to_text()).unwrap();
    path
}

fn attach(device: &Device, name: &str, length: usize) {
    let mut bytes = vec![0; length];
    blake3::Hasher::new().finalize_xof().fill(&mut bytes);
    fs::write(beside(device, name), bytes).unwrap();
    device.ok(&["answer", "staffing.capacity", "2", "--evidence", &beside(device, name)]);
}

/// Sends the answers, writes their email into `inbox`, and returns the warnings.
fn email_answers(device: &Device, inbox: &Path) -> Vec<String> {
    device.ok(&["send"]);
    let case = EmailAnswers {
        work: muster_intake::ask::answers::EmailedWork::Answers,
        workspace: Arc::clone(&device.snapshot().workspace),
        review: device.review(),
        recipient: Contact { name: "Ana".to_owned(), address: String::new() },
        target: AskTarget::Mails(inbox.to_owned()),
        language: Locale::English,
    };
    let outcome = device.run_case(&case).unwrap();
    fs::remove_file(&outcome.facts.files[1].path).unwrap();
    outcome.warnings
}

#[test]
fn a_request_has_no_evidence_and_a_guest_gets_no_file() {
    let (_folder, ana, ben) = ana_and_ben();
    attach(&ana, "audit.pdf", 1_000_000);
    ana.ok(&["member", "add", "Gus", "--dimensions", "leadership"]);
    assert_eq!(attachment_of(&ask(&ana, "Gus")), None);
    let request = ask(&ana, "Ben");
    assert!(attachment_of(&request).unwrap().len() < 500_000);
    ben.ok(&["import", &request]);
    assert!(ben.ok(&["member", "list"]).contains("Gus"));
}

#[test]
fn answers_bring_the_evidence_that_fits_and_name_the_rest() {
    let (folder, ana, ben) = ana_and_ben();
    let cleo = join_by_file(&ana, "Cleo");
    let inbox = folder.path().join("inbox");
    attach(&ben, "film.mp4", 10_500_000);
    attach(&ben, "rota.pdf", 1_000);
    attach(&cleo, "plan.pdf", 2_000);
    assert!(email_answers(&ben, &inbox)[0].starts_with("Too large for an email: film.mp4."));
    assert!(email_answers(&cleo, &inbox).is_empty());
    let said = ana.ok(&["import", inbox.to_str().unwrap()]);
    assert_eq!(said.matches("1 attached file").count(), 2, "{said}");
    assert_eq!(ana.review().lanes.values().filter(|it| it.submitted.is_some()).count(), 2);
}

#[test]
fn a_damaged_foreign_or_outdated_attachment_gets_one_sentence_and_changes_nothing() {
    let (_folder, ana, ben) = ana_and_ben();
    let (_other_folder, stranger, _) = ana_and_ben();
    let file = |from: &Device, name: &str| attachment_of(&ask(from, name)).unwrap();
    let outdated = file(&ana, "Ben");
    ben.ok(&["import", &ask(&ana, "Ben")]);
    let before = Arc::clone(&ben.snapshot().workspace);
    join_by_file(&ana, "Cleo");
    let whole = file(&ana, "Ben");
    let mut altered = whole.clone();
    altered[whole.len() / 2] ^= 1;
    let mut said = String::new();
    for bytes in [
        altered,
        whole[..whole.len() / 2].to_vec(),
        b"Removed by the virus scanner".to_vec(),
        file(&ana, "Cleo"),
        file(&stranger, "Ben"),
        outdated,
    ] {
        let output = ben.run(&["import", &receive(&ben, "", bytes)]);
        said.extend([output.out, output.err]);
        assert_eq!(*ben.snapshot().workspace, before);
    }
    expect_test::expect![[r"
        muster: The file was truncated or altered.
        Copy the file again, or ask for a new one.
        muster: The file was truncated or altered.
        Copy the file again, or ask for a new one.
        muster: This is not a Muster sync file.
        Choose a file created by Muster.
        muster: The file was not made for this device.
        If this device joined only recently, ask for a new file. If it was a member before, it may have been removed: ask an owner.
        muster: There is no such organisation on this device.
        On a new computer, reply to the email and ask for a new invitation. If this is your backup or a handover, restore it with the recovery code: `muster restore PATH`.
        For “Harbour” the file brought nothing new
        Next: `muster answer` asks your questions.
    "]].assert_eq(&said);
}

#[test]
fn a_strangers_invitation_among_the_replies_is_not_accepted() {
    let (_folder, ana, _ben) = ana_and_ben();
    let (_other_folder, stranger, _) = ana_and_ben();
    let ticket = beside(&stranger, "eve.muster-ticket");
    stranger.ok(&["invite", "Eve", "--area", "management", "--out", &ticket]);
    receive(&ana, "", fs::read(ticket).unwrap());
    let refused = ana.run(&["import", &beside(&ana, "inbox"), "--yes"]);
    assert!(refused.err.contains("Import it by itself"), "{refused:?}");
    ana.ok(&["status"]);
}

#[test]
fn an_invitation_from_an_organisation_with_a_known_name_warns() {
    const WARNING: &str = "This isn't the “Harbour” that you already have";
    let (folder, ana, ben) = ana_and_ben();
    // A command loads only the organisation that it names.
    ben.create_org("Quay", "Ben");
    let stranger = Device::new(folder.path().join("stranger"));
    stranger.ok(&["init", "HARB0UR", "--me", "Ana"]);
    let ticket = beside(&stranger, "ben.muster-ticket");
    stranger.ok(&["--offline", "invite", "Ben", "--dimensions", "all", "--out", &ticket]);
    for command in ["join", "import"] {
        let warned = ben.run(&["--offline", "--org", "Quay", command, &ticket]);
        assert!(warned.err.contains(WARNING), "{warned:?}");
    }

    let cleo = Device::new(folder.path().join("cleo"));
    let real = ana.invite(&["Cleo", "--dimensions", "all"]);
    for _ in 0..2 {
        let joined = cleo.run(&["--offline", "join", real.trim()]);
        assert!(joined.code == 0 && !joined.err.contains(WARNING), "{joined:?}");
    }
}

#[test]
fn an_email_that_outlook_has_wrapped_leads_to_its_attachment() {
    let (_folder, ana, _ben) = ana_and_ben();
    let path = receive(&ana, "My answers are attached.", b"\x78\x9f\x3e\x22".to_vec());
    let email = fs::read_to_string(&path).unwrap();
    fs::write(&path, email.replace("../x.muster-bundle", "winmail.dat")).unwrap();
    let said = ana.run(&["import", &path]);
    assert!(format!("{}{}", said.out, said.err).contains("save its attachment"), "{said:?}");
}

#[test]
fn answers_in_the_text_are_read_beside_a_sync_file() {
    let (_folder, ana, _ben) = ana_and_ben();
    for (body, others) in [("Sent at 10:30", 0), ("Hello\nL1: 3", 1)] {
        let files = UnpackedFiles::read(&[receive(&ana, body, vec![1]).into()]).unwrap();
        assert_eq!((files.own.len(), files.others.len()), (1, others));
    }
}
