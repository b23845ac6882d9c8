//! Tests of the page that shows a table before it is imported.

use egui::{Key, Modifiers, accesskit::Role};
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_window::app::App;
use muster_window_tests::{choose_in_table, wait_for_table};

use super::{
    SMALL_SIZES, assert_fits,
    frameworks::{
        drop_file_and_wait, empty_workspace, imported_frameworks, open_page, open_page_sized,
    },
    press, press_key, shows, tab_to, type_into, wait_for,
};

const TITLE: &str = "What is in this table?";
const KEEP: &str = "Keep on this device";

fn chosen(window: &Harness<'_, App>, list: &str) -> String {
    window.get_by_label(list).accesskit_node().value().unwrap()
}

fn can_keep(window: &Harness<'_, App>) -> bool {
    !window.get_by_label(KEEP).accesskit_node().is_disabled()
}

/// Opens `table` with “Import a framework”. Returns the folder of its file.
fn import_as_framework(window: &mut Harness<'_, App>, table: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("ours.csv");
    std::fs::write(&path, table).unwrap();
    super::folders::choose_path(window, "Import a framework", "File path", &path);
    wait_for(window, TITLE);
    wait_for_table(window);
    folder
}

/// Returns a table of numbers with the headings `c1`, `c2` and so on.
fn numbers(columns: usize, rows: usize) -> String {
    let headings: Vec<String> = (1..=columns).map(|it| format!("c{it}")).collect();
    headings.join(",") + &format!("\n{}", vec!["7"; columns].join(",")).repeat(rows)
}

#[test]
fn an_unknown_table_is_shown_with_nothing_chosen_and_a_choice_can_be_undone() {
    let (mut window, _, data) = open_page(empty_workspace());
    let table = "Pos,Thing,Score\n11,Locks,2\n12,Lights,3\n";
    let _source = import_as_framework(&mut window, table);
    assert!(shows(&window, "B2: Locks (not used)") && !can_keep(&window));
    choose_in_table(&mut window, "Column A · Pos", "Question");
    assert!(shows(&window, "0 questions"), "numbers are no questions");
    window.key_press_modifiers(Modifiers::COMMAND, Key::Z);
    wait_for_table(&mut window);
    assert_eq!(chosen(&window, "Column A · Pos"), "Not used");
    choose_in_table(&mut window, "Column B · Thing", "Question");
    assert!(shows(&window, "2 questions"));

    assert!(!can_keep(&window), "the values don't decide the scale");
    choose_in_table(&mut window, "Scale", "0 to 5");
    press(&mut window, KEEP);
    super::wait_until(&mut window, |it| super::shows_text(it, "imported on this device"));
    let framework = imported_frameworks(data.path()).remove(0);
    assert_eq!(framework.scale_of(framework.questions()[0]).unwrap().numbers, [0, 1, 2, 3, 4, 5]);
}

#[test]
fn keys_reach_every_list_and_cell_of_a_large_table_of_which_little_is_drawn() {
    let (mut window, _, _data) = open_page(empty_workspace());
    let _source = import_as_framework(&mut window, &numbers(60, 500));
    choose_in_table(&mut window, "Import as", "An earlier review");
    tab_to(&mut window, "Column A · c1");
    for key in [Key::End, Key::ArrowLeft, Key::Enter] {
        press_key(&mut window, key);
    }
    assert!(window.get_by_label("Type to filter").is_focused());
    type_into(&mut window, "Type to filter", "weig");
    window.key_press(Key::Enter);
    wait_for_table(&mut window);
    assert_eq!(chosen(&window, "Column BG · c59"), "Weight");
    for key in [Key::Tab, Key::End, Key::ArrowRight] {
        press_key(&mut window, key);
    }
    let last = window.get_by_label("BH501: 7 (not used)");
    assert!(last.is_focused(), "a screen reader follows the cursor");
    assert!(
        window.get_by_label("Cells of the table").rect().expand(1.0).contains_rect(last.rect())
    );
    assert!(window.query_all_by_role(Role::Cell).count() < 250);
}

#[test]
fn a_doubt_with_its_buttons_fits_a_small_window() {
    for size in SMALL_SIZES {
        let (mut window, _, _data) = open_page_sized(empty_workspace(), size);
        let table = "No,Question,Score\n1,Is it locked?,2\n";
        let _source =
            drop_file_and_wait(&mut window, ("ours.csv", table), "Which scale are the numbers on?");
        assert_fits(&window);
    }
}
