//! Old, finished reviews stay unread until the user opens one.

use egui_kittest::Harness;
use muster_core::navigation::screen::Screen;
use muster_window::app::App;
use muster_window_tests::node_options;
use muster_world::series::{Series, Team};

use super::{fake_node, go_to, open_on, open_with_node, shows_text};

#[test]
fn no_page_reads_an_old_review_until_it_is_opened() {
    let mut series = Series::new(Team { people: 2, ..Team::ORDINARY }, 1);
    series.play_until(4);
    let saved = series.save();
    let folder = tempfile::tempdir().unwrap();
    saved.install(folder.path());
    let mut window = open_with_node(node_options(folder.path()));
    let unread = |window: &Harness<'_, App>| {
        let workspace = &window.state().node_state().workspaces[&saved.workspace].workspace;
        [0, 1].map(|it| workspace.reviews[&series.reviews[it]].is_unread())
    };
    window.state_mut().state_mut().open(saved.workspace);
    for screen in [
        Screen::Home,
        Screen::Collect,
        Screen::Answer,
        Screen::Discuss,
        Screen::Plan,
        Screen::Result,
    ] {
        go_to(&mut window, screen);
        assert_eq!(unread(&window), [true, true], "{screen:?}");
    }

    window.state_mut().state_mut().review = Some(series.reviews[0]);
    window.run();
    assert_eq!(unread(&window), [false, true]);
    let workspace = series.world.snapshot(muster_world::series::FACILITATOR);
    let tier = workspace.past_result(&workspace.reviews[&series.reviews[0]]).unwrap().tier.unwrap();
    assert!(shows_text(&window, &tier.name));
}

#[test]
fn the_status_line_counts_down_a_long_sync() {
    let mut node_state = fake_node::several_workspaces();
    for synced in node_state.workspaces.values_mut() {
        std::sync::Arc::make_mut(synced).sync.incoming = 900;
    }
    let (window, _) = open_on(Screen::Collect, node_state);
    assert!(shows_text(&window, "Receiving changes, 900 to go"));
}
