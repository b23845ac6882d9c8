//! A folder is copied, renamed or emptied, and the users are told.

use std::{fs, path::Path};

use serde_json::json;

use super::{SharedWorkspace, knows_note};
use crate::support::devices::{Device, copy_folder, read_files};

fn place(shared: &SharedWorkspace, name: &str) -> String {
    shared.temp_dir.path().join(name).to_str().unwrap().to_owned()
}

fn paths(device: &Device) -> Vec<String> {
    let folders = device.json(&["folder"])["folders"].as_array().unwrap().clone();
    folders.iter().map(|it| it["path"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn a_member_who_stays_in_the_old_folder_is_told_and_loses_nothing() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let ben = shared.admit("Ben");
    let new = place(&shared, "Cloud");
    copy_folder(shared.folder.as_ref(), new.as_ref());
    let moved = ana.json(&["folder", "add", "--replace", &shared.folder, &new]);
    assert_eq!(moved["replaced"], json!([shared.folder]));
    assert_eq!(
        ana.json(&["folder"])["folders"][0]["devices"],
        json!([]),
        "Ben's receipt was only copied"
    );

    shared.answer(&ben, "left behind");
    let sent = ben.run(&["send", "--yes"]);
    assert!(sent.out.contains("Choose the new folder, or email your answers"), "{sent:?}");
    assert!(sent.err.contains("Ana has moved from the shared folder “Team Drive” to “Cloud”"));
    assert_eq!(ben.run(&["doctor"]).code, 1);

    ben.ok(&["folder", "add", &new]);
    assert_eq!(paths(&ben), [new]);
    assert!(knows_note(ana, "left behind") && ana.ok(&["folder"]).contains("used by Ben"));
}

#[test]
fn a_renamed_folder_is_recognised_by_its_content() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let _ben = shared.admit("Ben");
    let new = place(&shared, "Cloud");
    let root = fs::read_dir(&shared.folder).unwrap().next().unwrap().unwrap().file_name();
    let usual = Path::new(&new).join(&root).to_str().unwrap().to_owned();
    let numbered = format!("{usual} (1)");
    let other = place(&shared, "Security");
    for (from, to, listed) in
        [(&shared.folder, &new, &new), (&usual, &numbered, &new), (&numbered, &other, &other)]
    {
        fs::rename(from, to).unwrap();
        ana.ok(&["folder", "add", to]);
        assert_eq!(paths(ana), [listed.as_str()]);
        assert!(ana.ok(&["--offline", "sync"]).contains("used by Ben"));
    }
    assert!(!Path::new(&other).join(root).exists() && !Path::new(&usual).exists());
}

#[test]
fn an_emptied_backup_is_reported_until_the_user_decides_and_an_unplugged_one_stays() {
    let shared = SharedWorkspace::new();
    let ana = &shared.ana;
    let [stick, cloud] = ["Stick", "Cloud"].map(|it| place(&shared, it));
    fs::create_dir(&stick).unwrap();
    ana.ok(&["folder", "add", &stick, "--backup"]);
    for (path, _) in read_files(stick.as_ref()) {
        fs::remove_file(path).unwrap();
    }
    let is_reported = || ana.run(&["review", "list"]).err.contains("were found deleted");
    assert!(is_reported());
    assert_eq!(ana.run(&["doctor"]).code, 1);
    ana.ok(&["folder", "add", &stick, "--backup"]);
    assert!(!is_reported());

    fs::remove_dir_all(&stick).unwrap();
    fs::create_dir(&cloud).unwrap();
    ana.ok(&["folder", "add", &cloud, "--backup"]);
    assert_eq!(paths(ana), [shared.folder.clone(), stick, cloud]);
}
