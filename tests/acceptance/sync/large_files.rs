//! Sync files and emails of a workspace with much history or evidence.

use std::{fmt::Write as _, fs};

use muster_base::progress::WorkProgress;
use muster_sync::{format::bundle::BundleSource, node::command::BundleImportMode};

use crate::support::devices::{Device, copy_folder, start_review};

fn noise(length: usize) -> Vec<u8> {
    let mut bytes = vec![0; length];
    blake3::Hasher::new().finalize_xof().fill(&mut bytes);
    bytes
}

fn write_beside(device: &Device, name: &str, bytes: &[u8]) -> String {
    let path = device.dir.with_file_name(name);
    fs::write(&path, bytes).unwrap();
    path.display().to_string()
}

fn join(ana: &Device, name: &str) -> Device {
    let device = Device::new(ana.dir.with_file_name(name));
    let request = ana.dir.with_file_name(format!("{name}.muster-request"));
    let path = request.display().to_string();
    device.request_by_file(&ana.invite(&[name, "--yes"]), name, &path);
    ana.ok(&["import", &path]);
    device.ok(&["import", request.with_extension("muster-bundle").to_str().unwrap()]);
    device
}

#[test]
fn a_sync_file_that_is_cut_off_or_damaged_anywhere_imports_nothing() {
    let (_folder, ana) = start_review("five-dimensions");
    let ben = join(&ana, "Ben");
    ana.promote(&["Ben"]);
    let scan = write_beside(&ana, "scan.pdf", &noise(400_000));
    ana.ok(&["check", "S1", "2", "--document", "Read", "--file", &scan]);
    let whole = fs::read(ana.export_bundle("whole")).unwrap();
    // The records come first, so all of these places are after them.
    for at in [whole.len() / 2, whole.len() - 70_000, whole.len() - 1] {
        let mut altered = whole.clone();
        altered[at] ^= 1;
        for bytes in [&whole[..at], &altered] {
            let refused = ben.run(&["import", &write_beside(&ana, "bad.muster-bundle", bytes)]);
            assert!(
                refused.code == 1 && refused.err.contains("truncated or altered"),
                "{refused:?}"
            );
        }
    }
    assert!(!ben.ok(&["check", "S1"]).contains("Read"));
    let imported = ben.json(&["import", &write_beside(&ana, "good.muster-bundle", &whole)]);
    assert_eq!(imported["summary"]["new_files"], 1);
    assert!(ben.ok(&["check", "S1"]).contains("Read"));
}

#[test]
fn a_cancelled_import_is_completed_by_opening_the_file_again() {
    let (_folder, ana) = start_review("five-dimensions");
    let ben = join(&ana, "Ben");
    let scan = write_beside(&ana, "scan.pdf", &noise(400_000));
    ana.ok(&["check", "S1", "2", "--document", "Read", "--file", &scan]);
    let path = ana.export_bundle("whole");
    let progress = WorkProgress::default();
    progress.cancel();
    let file = BundleSource::from(fs::read(&path).unwrap()).with_progress(&progress);
    let cancelled =
        ben.with_node(async |node| node.import_bundle(file, None, BundleImportMode::Apply).await);
    assert!(cancelled.is_err() && !ben.ok(&["check", "S1"]).contains("Read"));
    assert_eq!(ben.json(&["import", &path])["summary"]["new_files"], 1);
    ben.ok(&["verify"]);
}

/// Gives the log more notes than an email carries unasked.
fn lengthen_log(ana: &Device) {
    let mut table = "respondent,question,level,note\n".to_owned();
    for (row, note) in noise(600_000).chunks(2_500).enumerate() {
        let note = data_encoding::BASE64URL_NOPAD.encode(note);
        writeln!(table, "Guest {},S{},2,The key is {note}", row / 8, row % 8 + 1).unwrap();
    }
    ana.ok(&["import", &write_beside(ana, "notes.csv", table.as_bytes()), "--accept", "--yes"]);
}

/// Writes an email to Ben. Returns its path and size.
fn ask_ben(ana: &Device, name: &str) -> (String, u64) {
    let folder = ana.dir.with_file_name(name);
    ana.ok(&["ask", "Ben", "--address", "ben@example.org", "--out", folder.to_str().unwrap()]);
    let mut files = fs::read_dir(&folder).unwrap().map(|it| it.unwrap().path());
    let email = files.find(|it| it.extension().is_some_and(|it| it == "eml")).unwrap();
    (email.display().to_string(), fs::metadata(&email).unwrap().len())
}

#[test]
fn an_email_carries_what_any_device_of_its_reader_lacks() {
    let (_folder, ana) = start_review("five-dimensions");
    let ben = join(&ana, "Ben");
    let restored = Device::new(ana.dir.with_file_name("restored"));
    copy_folder(&ben.dir, &restored.dir);
    lengthen_log(&ana);
    let exchange =
        |from: &Device, to: &Device, name: &str| to.ok(&["import", &from.export_bundle(name)]);
    exchange(&ana, &ben, "all");
    exchange(&ben, &ana, "confirmed");
    let is_up_to_date =
        |device: &Device, title: &str| device.ok(&["review", "list"]).contains(title);

    // He loses the first email.
    ana.ok(&["review", "edit", "--title", "Spring"]);
    ask_ben(&ana, "lost");
    let (email, size) = ask_ben(&ana, "second");
    assert!(size < 100_000, "{size} bytes");
    assert!(!ben.ok(&["import", &email]).contains("missing") && is_up_to_date(&ben, "Spring"));

    // A laptop from a backup has less than it reported.
    assert!(restored.ok(&["import", &email]).contains("is missing changes that Ana has"));
    exchange(&restored, &ana, "gap");
    restored.ok(&["import", &ask_ben(&ana, "third").0]);
    assert!(is_up_to_date(&restored, "Spring"));

    // Ana has no report of his second device.
    let phone = restored.add_phone();
    exchange(&restored, &ana, "phone");
    ana.ok(&["review", "edit", "--title", "Summer"]);
    assert!(!phone.ok(&["import", &ask_ben(&ana, "fourth").0]).contains("missing"));
    assert!(is_up_to_date(&phone, "Summer"));
}
