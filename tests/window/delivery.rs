//! Answers that travel by file, from submitting to the facilitator's confirmation, over real nodes.

use std::{
    fs,
    path::{Path, PathBuf},
};

use egui_kittest::Harness;
use muster_base::ids::WorkspaceId;
use muster_core::navigation::screen::Screen;
use muster_model::content::edit::Edit;
use muster_sync::node::{NodeHandle, command::BundleImportMode};
use muster_window::{app::App, files};

use super::{
    drop_file, go_to, press, shows, shows_text,
    two_devices::{
        JoiningPerson, LAPTOP, PAD, TwoDevices, answer_offline, block_on, edit, join_with,
        make_ticket, member_named, start_online, synced_workspace,
    },
    wait_for, wait_until,
};

/// Presses `button`, which saves a bundle, and returns the file in the new folder `folder`.
fn save_file(window: &mut Harness<'_, App>, button: &str, folder: &Path) -> PathBuf {
    fs::create_dir(folder).unwrap();
    files::save_into(&window.ctx, folder);
    press(window, button);
    wait_until(window, |it| shows_text(it, ".muster-bundle was saved"));
    let path = fs::read_dir(folder).unwrap().next().unwrap().unwrap().path();
    assert!(path.to_string_lossy().contains("Changes-from-"), "{}", path.display());
    path
}

fn import(window: &mut Harness<'_, App>, bundle: &Path) {
    drop_file(window, bundle);
    wait_for(window, "The file was imported");
}

#[test]
fn a_respondent_is_done_only_after_the_facilitator_has_confirmed() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, PAD, "level2");
    let mut jonas = devices.open_window_on(PAD);
    go_to(&mut jonas, Screen::Answer);
    super::answer::end_answering(&mut jonas);
    wait_for(&mut jonas, "Save file for Mara");
    for screen in [Screen::Home, Screen::Answer] {
        go_to(&mut jonas, screen);
        assert!(shows(&jonas, "Send your answers to Mara") && !shows_text(&jonas, "Thank you"));
    }
    let answers = save_file(&mut jonas, "Save file for Mara", &devices.data_dir("to Mara"));
    assert!(fs::metadata(&answers).unwrap().len() < 8_000, "the framework doesn't travel back");
    wait_for(&mut jonas, "Your answers are in a file for Mara");
    assert!(!shows_text(&jonas, "Thank you") && shows(&jonas, "Import a colleague's file"));

    let mut mara = devices.open_window();
    import(&mut mara, &answers);
    let reply = save_file(&mut mara, "Save file for Jonas", &devices.data_dir("to Jonas"));
    import(&mut jonas, &reply);
    press(&mut jonas, "Close");
    wait_for(&mut jonas, "Mara has your answers");
    assert!(shows_text(&jonas, "You can close Muster"));

    go_to(&mut jonas, Screen::Collect);
    press(&mut jonas, "Show more about Mara");
    assert!(shows(&jonas, "Has everything"));
}

#[test]
fn a_finished_result_is_offered_as_a_file_for_those_who_have_no_other_way() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, LAPTOP, "level2");
    let mut mara = devices.open_window();
    go_to(&mut mara, Screen::Result);
    assert!(!shows_text(&mara, "may need"));
    press(&mut mara, "Finish review");
    press(&mut mara, "Sign and finish");
    wait_for(&mut mara, "Jonas may need the result as a file.");
    let result = save_file(&mut mara, "Save file for Jonas", &devices.data_dir("to Jonas"));

    let mut jonas = devices.open_window_on(PAD);
    import(&mut jonas, &result);
    press(&mut jonas, "Close");
    go_to(&mut jonas, Screen::Result);
    wait_until(&mut jonas, |it| shows_text(it, "Signed on"));
    assert!(!shows_text(&jonas, "may need"));
}

async fn export_to(node: &NodeHandle, workspace: WorkspaceId, path: &Path) {
    fs::write(path, node.export_bundle(workspace, None, None).await.unwrap().bytes).unwrap();
}

#[test]
fn a_later_member_opens_a_colleagues_bundle_until_they_are_removed() {
    let devices = TwoDevices::of_two_members();
    answer_offline(&devices, PAD, "level2");
    let [before, after] = ["before.bundle", "after.bundle"].map(|it| devices.data_dir(it));
    block_on(async {
        let id = devices.workspace;
        // Jonas writes his bundle before Fay joins.
        let jonas = start_online(&devices.data_dir(PAD)).await;
        export_to(&jonas, id, &before).await;
        jonas.stop().await;
        let mara = start_online(&devices.data_dir(LAPTOP)).await;
        let fay = start_online(&devices.data_dir("fay")).await;
        join_with(&fay, make_ticket(&mara, id, JoiningPerson::NewRespondent, "Fay").await).await;
        fay.stop().await;
        edit(&mara, id, Edit::Remove(member_named(&synced_workspace(&mara), "Fay").id)).await;
        let removal = mara.export_bundle(id, None, None).await.unwrap().bytes;
        mara.stop().await;
        let jonas = start_online(&devices.data_dir(PAD)).await;
        jonas.import_bundle(removal, None, BundleImportMode::Apply).await.unwrap();
        export_to(&jonas, id, &after).await;
        jonas.stop().await;
    });
    let mut fay = devices.open_window_on("fay");
    import(&mut fay, &before);
    assert!(shows(&fay, "+1 answer"));
    press(&mut fay, "Close");
    drop_file(&mut fay, &after);
    wait_for(&mut fay, "This file can't be used");
    assert!(shows_text(&fay, "This device was removed"));
}
