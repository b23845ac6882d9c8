//! `muster import` opens any file, whatever its name, and a refused one leaves nothing behind.

use std::fs;

use super::mapped_tables::write;
use crate::support::devices::{Device, FRAMEWORK, Team, start_review};

#[test]
fn an_own_table_needs_no_option_and_gives_no_warning() {
    let Team { ana, .. } = &Team::new(&["--blind"]);
    let done = ana.run(&["import", &write(ana, "answers.csv", "question,level\nL1,2\nL2,3\n")]);
    assert!(done.code == 0 && done.out.contains("2 new"), "{done:?}");
    assert!(done.err.lines().all(|it| it.starts_with("Next")), "{done:?}");
}

#[test]
fn a_refused_table_leaves_nothing_behind() {
    let (_folder, ana) = start_review(FRAMEWORK);
    ana.ok(&["member", "add", "Dora", "--dimensions", "leadership"]);
    let before = ana.snapshot();
    for (name, rows, options) in [
        ("own.csv", "L1,2", &[][..]),
        ("own.csv", "L1,2", &["--accept"]),
        ("own.txt", "L1 2", &[]),
        ("own.csv", "L1,2 or 3", &["--for", "me", "--accept"]),
    ] {
        let file = write(&ana, name, format!("question,level\n{rows}\n"));
        let refused = ana.run(&[&["import", &file], options].concat());
        assert_ne!(refused.code, 0, "{refused:?}");
        let unsaved =
            ana.with_node(async |node| node.read_unsaved_text(before.workspace.id).await.unwrap());
        assert!(unsaved.is_empty(), "{refused:?}");
        assert_eq!(ana.snapshot().workspace.reviews, before.workspace.reviews);
    }
}

#[test]
fn an_invitation_a_bundle_and_a_backup_are_recognised() {
    let (folder, ana) = start_review(FRAMEWORK);
    let bundle = write(&ana, "changes.csv", fs::read(ana.export_bundle("all")).unwrap());
    assert!(ana.ok(&["import", &bundle]).contains("nothing new"));

    let code = ana.new_recovery_code();
    let backup = crate::storage::backup::add_backup(&ana);
    let laptop = Device::new(folder.path().join("laptop"));
    let asked = laptop.run_with_input(&code, &["import", &backup]);
    assert!(asked.code == 3 && asked.err.contains("one of the owners (Ana)"), "{asked:?}");

    let invitation =
        write(&ana, "attachment.dat", ana.invite(&["Ben", "--dimensions", "leadership"]));
    let ben = Device::new(folder.path().join("ben"));
    let _online = ana.serve();
    ben.run_online(&["import", &invitation]);
    assert_eq!(ben.snapshot().workspace.name, "Harbour");
}
