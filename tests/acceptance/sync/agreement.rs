//! The count of devices that agree, from receipts by connection, file and folder.

use crate::support::devices::{Device, Team};

#[track_caller]
fn assert_status(device: &Device, line: &str) {
    let status = device.ok(&["--offline", "status"]);
    assert!(status.contains(line), "{status}");
}

fn answer(device: &Device, level: &str) {
    device.ok(&["--offline", "answer", "staffing.capacity", level]);
}

#[test]
fn devices_that_never_meet_agree_once_blind_collecting_has_ended() {
    let Team { ana, ben, cleo, .. } = &Team::new(&["--blind"]);
    // Receipts follow the changes, so a short connection may end before they are sent.
    let meet_ana_until = |visitors: &[&Device], line: &str| {
        let online = ana.serve();
        let last = visitors.last().unwrap();
        for _ in 0..10 {
            for visitor in visitors {
                visitor.sync_to(&online);
            }
            if last.ok(&["--offline", "status"]).contains(line) {
                break;
            }
        }
        assert_status(last, line);
    };
    answer(ben, "2");
    ben.ok(&["--offline", "send", "--yes"]);
    assert_status(ben, "1 of 3 devices up to date");
    meet_ana_until(&[cleo, ben], "3 of 3 devices up to date");
    assert_status(ana, "devices up to date");

    ana.ok(&["--offline", "review", "end", "--yes"]);
    assert_status(ana, "Same result on 1 of 3 devices");
    meet_ana_until(&[ben], "Same result on 2 of 3 devices\n  Not confirmed yet: Cleo");
    meet_ana_until(&[ben, cleo], "Same result on 3 of 3 devices");
}

#[test]
fn files_and_folders_confirm_a_result_until_it_changes() {
    let Team { ana, ben, cleo, .. } = &Team::new(&["--open"]);
    answer(ana, "2");
    ben.ok(&["--offline", "import", &ana.export_bundle("there")]);
    assert_status(ana, "Same result on 1 of 3 devices");
    ana.ok(&["--offline", "import", &ben.export_bundle("back")]);
    assert_status(ana, "Same result on 2 of 3 devices");

    let folder = tempfile::tempdir().unwrap();
    for device in [ana, cleo] {
        device.ok(&["--offline", "folder", "add", folder.path().to_str().unwrap()]);
    }
    ana.ok(&["--offline", "sync"]);
    assert_status(ana, "Same result on 3 of 3 devices");
    answer(ana, "3");
    assert_status(ana, "Same result on 1 of 3 devices");
}

#[test]
fn a_device_that_lacks_an_attachment_is_not_up_to_date() {
    let Team { ana, ben, cleo, .. } = &Team::new(&["--blind"]);
    crate::collect::evidence::attach(ben, "minutes.pdf", b"minutes");
    // Cleo is always online, and passes on Ben's answer, but not his file.
    let online = cleo.serve();
    // Receipts follow the changes, so a short connection may end before they are sent.
    let has_heard_from_all = || ana.snapshot().sync.peers.values().all(|it| it.has_everything);
    for _ in 0..10 {
        ben.sync_to(&online);
        ana.sync_to(&online);
        if has_heard_from_all() {
            break;
        }
    }
    drop(online);
    assert!(has_heard_from_all());
    assert_status(ana, "2 of 3 devices up to date");

    ana.ok(&["--offline", "import", &ben.export_bundle("with-file")]);
    assert_status(ana, "3 of 3 devices up to date");
}
