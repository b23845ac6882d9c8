//! Old, finished reviews stay unread. Their attached files are kept, fetched and erased all the
//! same.

use crate::{
    collect::evidence::{attach, fetch_file, stored_files},
    support::devices::{Device, FRAMEWORK, Team, start_review},
};

/// Finishes the running review and one more, and opens a third.
fn move_on(ana: &Device) {
    for title in ["Second", "Third"] {
        ana.answer_and_finish();
        ana.ok(&["review", "open", title]);
    }
    assert!(ana.snapshot().workspace.reviews.values().any(|it| it.is_unread()));
}

#[test]
fn an_erasure_spares_a_file_that_an_unread_review_still_refers_to() {
    let (folder, ana) = start_review(FRAMEWORK);
    let id = attach(&ana, "minutes.pdf", b"minutes");
    let sheet = folder.path().join("answers.csv");
    ana.ok(&["export", sheet.to_str().unwrap()]);
    move_on(&ana);
    ana.ok(&["import", sheet.to_str().unwrap(), "--yes"]);
    assert!(ana.review().lanes.values().any(|lane| lane.files().any(|it| it.id.to_string() == id)));
    ana.answer_and_finish();

    ana.erase_notes("Third");
    assert_eq!(fetch_file(&ana, &id), b"minutes");
    ana.erase_notes("2026 H1");
    assert_eq!((stored_files(&ana).len(), ana.snapshot().sync.files.len()), (0, 0));
}

#[test]
fn a_new_facilitator_fetches_the_files_of_an_unread_review_and_erases_them() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    let id = attach(ana, "minutes.pdf", b"minutes");
    move_on(ana);
    ben.sync_with(ana);
    assert_eq!((stored_files(ben).len(), ben.snapshot().sync.files.len()), (0, 0));

    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    assert_eq!(fetch_file(ben, &id), b"minutes");

    ana.ok(&["--review", "2026 H2", "answer", "staffing.capacity", "--erase-note", "--yes"]);
    ben.sync_with(ana);
    for device in [ana, ben] {
        assert_eq!((stored_files(device).len(), device.snapshot().sync.files.len()), (0, 0));
    }
}

#[test]
fn only_a_command_that_names_an_old_review_loads_it() {
    let (_folder, ana) = start_review(FRAMEWORK);
    move_on(&ana);
    let loads = |command: &[&str]| {
        let output = ana.run(&[&["-v"], command].concat());
        assert_eq!(output.code, 0, "{output:?}");
        output.err.contains("an old review is loaded")
    };
    for command in [
        "answer M1 2",
        "status",
        "review end --yes",
        "discuss",
        "result",
        "finding list",
        "action list",
        "member list",
        "review list",
        "review finish --yes",
        "result",
        "review open Fourth",
    ] {
        assert!(!loads(&command.split(' ').collect::<Vec<_>>()), "{command}");
    }
    assert!(loads(&["result", "--review", "2026 H1"]));
}
