//! Sync files between colleagues, over real nodes. `tests/journeys/by_email.rs` plays those that
//! travel by email.

use std::{fs, path::Path};

use muster_base::ids::WorkspaceId;
use muster_model::content::edit::Edit;
use muster_sync::node::{NodeHandle, command::BundleImportMode};

use super::{
    drop_file, shows_text,
    two_devices::{
        JoiningPerson, LAPTOP, PAD, TwoDevices, answer_offline, block_on, edit, join_with,
        make_ticket, member_named, start_online, synced_workspace,
    },
    wait_for,
};

async fn export_to(node: &NodeHandle, workspace: WorkspaceId, path: &Path) {
    fs::write(
        path,
        node.export_bundle(workspace, None, None).await.unwrap().content.to_bytes().unwrap(),
    )
    .unwrap();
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
        let removal = mara.export_bundle(id, None, None).await.unwrap().content.to_bytes().unwrap();
        mara.stop().await;
        let jonas = start_online(&devices.data_dir(PAD)).await;
        jonas.import_bundle(removal, None, BundleImportMode::Apply).await.unwrap();
        export_to(&jonas, id, &after).await;
        jonas.stop().await;
    });
    let mut fay = devices.open_window_on("fay");
    drop_file(&mut fay, &before);
    wait_for(&mut fay, "The file was imported");
    drop_file(&mut fay, &after);
    wait_for(&mut fay, "This file can't be used");
    assert!(shows_text(&fay, "This device was removed"));
}
