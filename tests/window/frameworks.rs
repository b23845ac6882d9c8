//! Tests of the frameworks on New review: shipped frameworks, their questions, and imports.
//!
//! A *crosswalk* is a file that relates the questions of one framework to those of another.

use std::{fs, path::Path, sync::Arc};

use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::{navigation::screen::Screen, setup::library};
use muster_scoring::framework::{Framework, shipped_framework, shipped_frameworks};
use muster_sync::{format::address::NetworkMode, node::state::NodeState};
use muster_window::app::App;
use muster_window_tests::choose_in_table;
use tempfile::TempDir;

use super::{
    DEFAULT_SIZE, SMALL_SIZES, assert_fits, drop_file,
    fake_node::{self, FakeNode, NO_REQUESTS},
    go_to, open_sized, open_workspace_on, press, press_anywhere, shows, shows_text,
    test_review::PEOPLE,
    wait_for, wait_until,
};

/// A list of controls that isn't a framework yet.
const LIST: &str = "Ref,Area,Control,Notes\n\
                    A1,Access,Accounts of leavers are closed the same day,Ask the help desk\n\
                    A2,Access,Administrators use a second factor,\n\
                    B1,Backup,Backups are restored once a year,\n";

/// Opens New review with a new data directory, and lists all frameworks.
pub(super) fn open_page(node_state: NodeState) -> (Harness<'static, App>, FakeNode, TempDir) {
    open_page_sized(node_state, DEFAULT_SIZE)
}

pub(super) fn open_page_sized(
    node_state: NodeState,
    size: egui::Vec2,
) -> (Harness<'static, App>, FakeNode, TempDir) {
    let folder = tempfile::tempdir().unwrap();
    let (mut window, fake_node) = open_sized(node_state, size);
    window.state_mut().state_mut().data_dir = Some(folder.path().to_owned());
    open_workspace_on(&mut window, Screen::NewReview);
    press_anywhere(&mut window, "Choose another framework");
    (window, fake_node, folder)
}

pub(super) fn empty_workspace() -> NodeState {
    let workspace = fake_node::workspace(1, "Northwind Hospitals", &PEOPLE);
    fake_node::node_state(vec![(workspace, NetworkMode::Off)])
}

fn title(framework: &Framework) -> String {
    framework.localized(&framework.pack().title).to_owned()
}

/// Returns the frameworks that were imported for the device or for its first workspace.
pub(super) fn imported_frameworks(data_dir: &Path) -> Vec<Arc<Framework>> {
    let workspace_folder =
        muster_sync::node::workspace_folder(data_dir, fake_node::workspace_id(1));
    library::read_library(&[data_dir.to_owned(), workspace_folder]).frameworks
}

/// Drops a file on the window, and waits until the window shows `expected`. Returns the folder of
/// the file.
pub(super) fn drop_file_and_wait(
    window: &mut Harness<'_, App>,
    (name, content): (&str, &str),
    expected: &str,
) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join(name);
    fs::write(&path, content).unwrap();
    drop_file(window, &path);
    wait_for(window, expected);
    folder
}

#[test]
fn every_shipped_framework_can_be_chosen() {
    let (mut window, _, _folder) = open_page(empty_workspace());
    for framework in shipped_frameworks() {
        assert!(shows_text(&window, &format!("{}: ", title(&framework))), "{}", title(&framework));
    }
    let samm = title(&shipped_framework("owasp-samm-2").unwrap());
    press_anywhere(&mut window, &format!("{samm}: "));
    press_anywhere(&mut window, "View questions");
    assert!(shows(&window, &samm));
}

#[test]
fn a_framework_states_its_time_tiers_and_licence() {
    let (mut window, _, _folder) = open_page(empty_workspace());
    press_anywhere(&mut window, "View questions");
    assert!(shows_text(&window, "for one person to answer all"));
    press(&mut window, "About this framework");
    assert!(shows(&window, "Tiers: Early-Stage, Strategic, Optimized"));
    assert!(shows_text(&window, "Licence: "));
}

#[test]
fn imported_frameworks_are_listed_and_bad_files_are_named() {
    let folder = tempfile::tempdir().unwrap();
    let mut pack = shipped_framework("cisa-secure-by-design").unwrap().pack().clone();
    pack.title.insert("en".to_owned(), "Our own goals".to_owned());
    let bytes = serde_json::to_vec(&pack).unwrap();
    let ours = Framework::parse(&bytes, "ours.json").unwrap();
    library::save_framework(folder.path(), &ours).unwrap();
    fs::write(folder.path().join("frameworks/bad.json"), "{").unwrap();
    let (mut window, _, _empty) = open_page(empty_workspace());
    window.state_mut().state_mut().data_dir = Some(folder.path().to_owned());
    wait_until(&mut window, |it| shows_text(it, "Our own goals: Version"));
    assert!(shows_text(&window, "bad.json"));
}

#[test]
fn the_questions_of_a_framework_can_be_read_with_their_levels() {
    let (mut window, fake_node, _folder) = open_page(empty_workspace());
    let framework = shipped_frameworks().remove(0);
    press_anywhere(&mut window, "View questions");
    let first = framework.questions()[0];
    let question_title = muster_core::text::labels::question_title(&framework, first);
    assert!(shows(&window, &question_title), "the first dimension is unfolded");
    let (option, anchor) = first.anchors.first_key_value().unwrap();
    let label =
        framework.localized(&framework.scale_of(first).unwrap().option(option).unwrap().label);
    let level = format!("{label}: {}", framework.localized(anchor));
    assert!(!shows(&window, &level));
    let row = window
        .get_all_by_label(&question_title)
        .find(|it| it.accesskit_node().role() == egui::accesskit::Role::Button)
        .unwrap();
    row.click();
    window.run();
    assert!(shows(&window, &level), "{level}");
    assert_eq!(fake_node.requested(), NO_REQUESTS, "reading changes nothing");
    press(&mut window, "Close");
    assert!(!shows(&window, &question_title));
}

#[test]
fn a_dropped_list_is_previewed_before_it_is_saved() {
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let _source = drop_file_and_wait(&mut window, ("controls.csv", LIST), "What is in this table?");
    assert!(shows(&window, "controls.csv · 3 rows"));
    assert!(shows(&window, "Column C · Control"));
    assert!(shows_text(&window, "Administrators use a second"));
    assert!(imported_frameworks(data_folder.path()).is_empty(), "the preview stores nothing");
    press(&mut window, "Keep on this device");
    wait_until(&mut window, |it| shows_text(it, "imported on this device"));
    let imported = imported_frameworks(data_folder.path());
    assert_eq!(imported.len(), 1);
    assert_eq!(imported[0].questions().len(), 3);
}

#[test]
fn a_dropped_crosswalk_is_saved_on_this_device() {
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let crosswalk = "muster_crosswalk: 1\nfrom: owasp-samm-2\nto: five-dimensions\n\
                     rows: [{node: G-SM, other: leadership.ownership, relation: superset}]\n";
    let _source = drop_file_and_wait(&mut window, ("ours.yaml", crosswalk), "Found: Crosswalk");
    assert!(shows(&window, "From owasp-samm-2 to five-dimensions"));
    press(&mut window, "Keep on this device");
    let own = muster_sync::node::workspace_folder(data_folder.path(), fake_node::workspace_id(1));
    let places = [data_folder.path().to_owned(), own];
    wait_until(&mut window, |_| library::read_library(&places).crosswalks.len() == 1);
    assert!(imported_frameworks(data_folder.path()).is_empty(), "a crosswalk is not a framework");
}

#[test]
fn a_column_is_given_another_role_and_the_list_is_read_again() {
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let _source = drop_file_and_wait(&mut window, ("controls.csv", LIST), "What is in this table?");
    let column_role = |window: &Harness<'_, App>| {
        window.get_by_label("Column D · Notes").accesskit_node().value()
    };
    assert_eq!(column_role(&window).as_deref(), Some("Not used"));
    choose_in_table(&mut window, "Column D · Notes", "Guidance");
    assert_eq!(column_role(&window).as_deref(), Some("Guidance"));
    press(&mut window, "Keep on this device");
    wait_until(&mut window, |it| shows_text(it, "imported on this device"));
    let imported = imported_frameworks(data_folder.path());
    let with_guidance =
        imported[0].questions().into_iter().filter(|it| !it.guidance.is_empty()).count();
    assert_eq!(with_guidance, 1, "the help desk is named in the guidance");
}

#[test]
fn texts_of_a_source_can_be_added_to_the_questions_of_a_shipped_framework() {
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let official = "Ref,Question\nS2,Official words about time\nZ9,Something else\n";
    let _source =
        drop_file_and_wait(&mut window, ("official.csv", official), "What is in this table?");
    choose_in_table(
        &mut window,
        "Framework",
        "Wording for the questions of Five dimensions, three tiers",
    );
    wait_for(&mut window, "1 part gets the source text alongside its own");
    assert!(shows(&window, "Unused in the source: 1 (Z9)"));
    press(&mut window, "Keep on this device");
    wait_until(&mut window, |it| shows_text(it, "imported on this device"));
    let imported = imported_frameworks(data_folder.path());
    assert_eq!(imported[0].pack().id.as_str(), "five-dimensions");
    let has_source_text =
        |it: &&&muster_scoring::framework::Node| it.extra.contains_key("official");
    assert_eq!(imported[0].questions().iter().filter(has_source_text).count(), 1);
}

#[test]
fn the_user_decides_whether_groups_of_a_library_include_earlier_ones() {
    let library = "urn: u\nref_id: R\nname: N\nobjects:\n  framework:\n    urn: f\n    \
                   implementation_groups_definition:\n    - {ref_id: L1, name: Low}\n    - {ref_id: L2, name: High}\n    \
                   requirement_nodes:\n    - {urn: a, assessable: true, name: A, implementation_groups: [L1]}\n    \
                   - {urn: b, assessable: true, name: B, implementation_groups: [L2]}\n";
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let _source =
        drop_file_and_wait(&mut window, ("library.yaml", library), "Found: CISO Assistant library");
    window.get_by_role_and_label(egui::accesskit::Role::ComboBox, "How groups combine").click();
    window.run();
    press(&mut window, "Each group includes all earlier groups");
    wait_until(&mut window, |it| !shows(it, "Reading the source"));
    press(&mut window, "Keep on this device");
    wait_until(&mut window, |it| shows_text(it, "imported on this device"));
    let imported = imported_frameworks(data_folder.path());
    // Each group becomes a baseline, which includes the questions of its tags.
    let tags: Vec<usize> =
        imported[0].pack().baselines.values().map(|baseline| baseline.tags.len()).collect();
    assert_eq!(tags, [1, 2], "the second group includes the first");
}

#[test]
fn a_pack_with_mistakes_is_refused_with_line_and_hint_for_each() {
    // Both nodes have the same id, and their scale doesn't exist.
    let pack = "muster_pack: 1\nid: ours\nversion: '1'\ntitle: Ours\nnodes:\n  - id: a\n    \
                text: One\n    assessable: true\n    scale: gone\n  - id: a\n    text: Two\n    \
                assessable: true\n    scale: gone\n";
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let _source = drop_file_and_wait(&mut window, ("ours.yaml", pack), "Nothing was stored.");
    let problems = window.query_all_by_label_contains("ours.yaml, line ").count();
    assert!(problems > 1, "{problems} problems are listed");
    assert!(!shows(&window, "Keep on this device"));
    assert!(imported_frameworks(data_folder.path()).is_empty());
    press(&mut window, "Back");
    assert!(shows(&window, "Import a framework"));
}

#[test]
fn a_file_without_a_framework_is_refused_with_an_explanation() {
    let (mut window, _, data_folder) = open_page(empty_workspace());
    let _source =
        drop_file_and_wait(&mut window, ("plan.pdf", "%PDF-1.7 …"), "Nothing was stored.");
    assert!(shows_text(&window, "PDF"));
    assert!(imported_frameworks(data_folder.path()).is_empty());
    let empty = tempfile::tempdir().unwrap();
    drop_file(&mut window, empty.path());
    wait_until(&mut window, |it| shows_text(it, "is a folder. Import one file"));
}

#[test]
fn a_list_dropped_on_home_is_offered_as_a_framework() {
    let (mut window, _, _folder) = open_page(empty_workspace());
    go_to(&mut window, Screen::Home);
    let _source = drop_file_and_wait(&mut window, ("controls.csv", LIST), "What is in this table?");
    assert!(shows(&window, "Keep on this device"));
}

#[test]
fn a_read_only_window_saves_no_framework() {
    let (mut window, _, data_folder) = open_page(empty_workspace());
    window.state_mut().state_mut().read_only = Some("another window is open".to_owned());
    window.run();
    assert!(!shows(&window, "Import a framework"));
    drop_file(&mut window, data_folder.path());
    assert!(!shows(&window, "Import a framework"), "a dropped folder begins no import");
}

#[test]
fn frameworks_fit_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _, _folder) = open_page_sized(empty_workspace(), size);
        assert_fits(&window);
        press_anywhere(&mut window, "View questions");
        assert_fits(&window);
        press(&mut window, "Close");
        let _source =
            drop_file_and_wait(&mut window, ("controls.csv", LIST), "What is in this table?");
        assert_fits(&window);
    }
}

#[test]
fn a_framework_is_offered_to_another_client_only_after_a_tick() {
    const SHARE: &str = "Offer in all organisations on this device";
    let folder = tempfile::tempdir().unwrap();
    let (mut window, _) = open_sized(fake_node::several_workspaces(), DEFAULT_SIZE);
    window.state_mut().state_mut().data_dir = Some(folder.path().to_owned());
    let mut pack = shipped_framework("cisa-secure-by-design").unwrap().pack().clone();
    pack.title.insert("en".to_owned(), "Our own goals".to_owned());
    let ours = Framework::parse(&serde_json::to_vec(&pack).unwrap(), "ours.json").unwrap();
    let folder_of =
        |it| muster_sync::node::workspace_folder(folder.path(), fake_node::workspace_id(it));
    library::save_framework(&folder_of(1), &ours).unwrap();
    let elsewhere = || {
        library::read_library(&library::roots(folder.path(), Some(folder_of(2)))).frameworks.len()
    };
    for (client, before, after) in [(1, 0, 1), (2, 1, 0)] {
        window.state_mut().state_mut().open(fake_node::workspace_id(client));
        go_to(&mut window, Screen::NewReview);
        for name in ["More", "Choose another framework"] {
            if let Some(button) = window.query_by_label(name) {
                button.click_accesskit();
                window.run();
            }
        }
        wait_until(&mut window, |it| shows_text(it, "Our own goals: "));
        press_anywhere(&mut window, "Our own goals: ");
        press_anywhere(&mut window, "View questions");
        assert_eq!(elsewhere(), before);
        press_anywhere(&mut window, SHARE);
        assert_eq!(elsewhere(), after);
        press(&mut window, "Close");
    }
}
