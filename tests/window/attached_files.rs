//! Tests of attached files on the pages Answer and Discuss, and of unlocking a workspace on Home.

use std::sync::Arc;

use egui::accesskit::{Role, Toggled};
use egui_kittest::{
    Harness,
    kittest::{By, NodeT as _, Queryable as _},
};
use muster_base::ids::FileId;
use muster_core::navigation::screen::Screen;
use muster_model::control::{ReviewState, op::Secrecy};
use muster_scoring::answer::{
    Answer,
    evidence::{Evidence, FileRef},
};
use muster_sync::{
    node::state::{FileAvailability, NodeState},
    transport::attachments::FileStatus,
};
use muster_window::app::App;

use super::{
    drop_file,
    fake_node::{self, FakeNode},
    go_to, happens, open, open_on, press, press_anywhere, shows,
    test_review::{JONAS, MARA, TestReview, level, node_id},
    type_into,
};

const FILE_ID: FileId = FileId::from_bytes([0xab; 32]);
/// Name and size of the file as the window shows them.
const FILE_LABEL: &str = "minutes.pdf (2.2 MiB)";

/// Returns an answer with a typed remark, a file and a link as evidence.
fn answer_with_evidence() -> Answer {
    let size = 2_345_678;
    let name = "minutes.pdf".to_owned();
    let file = FileRef { id: FILE_ID, key: [7; 32], size, name };
    let link = Evidence::of_text("https://example.org/runs", "log", None);
    Answer {
        evidence: vec!["in the safe".into(), Evidence::of_file(file, "", None), link],
        ..level(3)
    }
}

/// Opens Answer with an attached file of this status. Another device, which is online, has the file
/// too.
fn open_answer_page(status: FileStatus) -> (Harness<'static, App>, FakeNode) {
    let test_review = TestReview::begin(Secrecy::Blind, ReviewState::Open);
    let mut node_state =
        test_review.answer(MARA, "leadership.ownership", answer_with_evidence()).node_state();
    for synced_workspace in node_state.workspaces.values_mut() {
        let sync = &mut Arc::make_mut(synced_workspace).sync;
        let online_holders = sync.peers.keys().next().copied().into_iter().collect();
        sync.files = Arc::new([(FILE_ID, FileAvailability { status, online_holders })].into());
    }
    let (mut window, fake_node) = open(node_state);
    window.state_mut().state_mut().open(fake_node::workspace_id(1));
    window.state_mut().state_mut().go(Screen::Answer);
    window.state_mut().state_mut().question = Some(node_id("leadership.ownership"));
    window.run();
    (window, fake_node)
}

#[test]
fn an_attached_file_can_be_saved_or_removed_without_losing_typed_evidence() {
    let (mut window, fake_node) = open_answer_page(FileStatus::Here);
    assert!(shows(&window, FILE_LABEL));
    assert!(shows(&window, "https://example.org/runs (log)"));
    press_anywhere(&mut window, &format!("Save a copy of {FILE_LABEL}"));
    let requested = fake_node.requested();
    assert!(requested.last().unwrap().contains("OpenFile"), "{requested:?}");
    let remove = format!("Remove {FILE_LABEL} from my answer");
    press_anywhere(&mut window, &remove);
    let requested = fake_node.requested();
    let last = requested.last().unwrap();
    assert!(last.contains("in the safe") && last.contains("runs (log)"), "{last}");
    assert!(!last.contains("minutes.pdf"), "{last}");
}

#[test]
fn a_facilitator_opens_a_colleagues_file_beside_the_answer() {
    let mut node_state = TestReview::begin(Secrecy::Open, ReviewState::Revealed)
        .answer(JONAS, "leadership.ownership", answer_with_evidence())
        .node_state();
    for synced in node_state.workspaces.values_mut() {
        let here = FileAvailability { status: FileStatus::Here, online_holders: [].into() };
        Arc::make_mut(synced).sync.files = Arc::new([(FILE_ID, here)].into());
    }
    let (mut window, fake_node) = open_on(Screen::Discuss, node_state);
    press(&mut window, "All questions");
    super::assert_fits(&window);
    press_anywhere(&mut window, &format!("Open {FILE_LABEL}"));
    assert!(fake_node.requested().pop().unwrap().contains("OpenFile"));
}

#[test]
fn a_missing_file_shows_its_status_and_the_members_who_have_it() {
    for (status, text) in [
        (FileStatus::Missing, "not here yet;"),
        (FileStatus::Damaged, "damaged on this device;"),
        (FileStatus::Downloading(3, 12), "downloading: 25 %"),
        (FileStatus::OverQuota, "not downloaded:"),
    ] {
        let (window, _) = open_answer_page(status);
        let found = window.query_all_by_label_contains(text).count();
        assert_eq!(found, 1, "{text}");
        assert!(!shows(&window, &format!("Save a copy of {FILE_LABEL}")));
    }
    let (window, _) = open_answer_page(FileStatus::Missing);
    assert!(window.query_all_by_label_contains(" has it").count() > 0);
}

#[test]
fn a_file_dropped_on_an_answer_is_attached_to_it() {
    let (mut window, fake_node) = open_answer_page(FileStatus::Here);
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("log.txt");
    std::fs::write(&path, "what happened").unwrap();
    drop_file(&mut window, &path);
    assert!(happens(&mut window, |_| !fake_node.state().changesets.is_empty()));
    let saved = format!("{:?}", fake_node.state().changesets);
    assert!(saved.contains("log.txt") && saved.contains("13 bytes"), "{saved}");
    assert!(shows(&window, "Encrypting the file"));
}

#[test]
fn a_workspace_under_a_passphrase_is_unlocked_on_home() {
    let mut node_state = fake_node::several_workspaces();
    node_state.unopened.push(fake_node::locked_workspace());
    let (mut window, fake_node) = open(node_state);
    go_to(&mut window, Screen::Home);
    press(&mut window, "Unlock");
    type_into(&mut window, "Passphrase", "four kettles on a hill");
    let unlock_buttons: Vec<_> = window
        .query_all(By::new().label("Unlock").predicate(|it| it.role() == Role::Button))
        .collect();
    unlock_buttons.last().unwrap().click_accesskit();
    drop(unlock_buttons);
    window.run();
    let requested = fake_node.requested();
    let last = requested.last().unwrap();
    assert!(last.contains("Unlock") && last.contains("Passphrase(…)"), "{last}");
    assert!(!last.contains("kettles"), "{last}");
}

/// Returns a review with a result, and with a file, a saved email and a file that hasn't arrived as
/// evidence.
pub(crate) fn review_with_attachments() -> NodeState {
    let names = [(1, "Jonas's minutes.pdf"), (2, "Re: your questions.eml"), (3, "rota.xlsx")];
    let id = |byte| FileId::from_bytes([byte; 32]);
    let evidence = names.map(|(byte, name)| {
        let file = FileRef { id: id(byte), key: [7; 32], size: 34_567, name: name.to_owned() };
        Evidence::of_file(file, "", None)
    });
    let answer = Answer { evidence: evidence.into(), ..level(3) };
    let review = TestReview::begin(Secrecy::Open, ReviewState::Revealed).answer_all(3);
    let mut node_state = review.answer(JONAS, "leadership.ownership", answer).node_state();
    let here = |byte| {
        (id(byte), FileAvailability { status: FileStatus::Here, online_holders: Vec::new() })
    };
    for synced in node_state.workspaces.values_mut() {
        Arc::make_mut(synced).sync.files = Arc::new([here(1), here(2)].into());
    }
    node_state
}

#[test]
fn the_files_of_a_package_are_shown_before_saving_and_can_be_unticked() {
    let (mut window, _) = open_on(Screen::Result, review_with_attachments());
    for button in ["Share", "Options", "Package for an auditor"] {
        press(&mut window, button);
    }
    let ticks = |window: &Harness<'_, App>| -> Vec<(String, bool)> {
        let boxes = window.query_all(By::new().role(Role::CheckBox)).map(|it| it.accesskit_node());
        boxes.map(|it| (it.label().unwrap(), it.toggled() == Some(Toggled::True))).collect()
    };
    let file = |end| format!("evidence/L1-Accountability-for-security-{end}");
    let ticked = ["report.pdf".to_owned(), "ratings.xlsx".to_owned()];
    let mut expected = ticked.clone().map(|it| (it, true)).to_vec();
    expected.extend([(file("1.pdf"), false), (file("2.eml"), false)]);
    assert_eq!(ticks(&window), expected);
    assert!(shows(&window, "Not on this computer yet") && shows(&window, &file("3.xlsx")));
    for path in ticked {
        assert!(!window.get_by_label("Save the package").accesskit_node().is_disabled());
        press(&mut window, &path);
    }
    assert!(window.get_by_label("Save the package").accesskit_node().is_disabled());
}
