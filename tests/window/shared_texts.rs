//! Two members work on one summary or finding, each in a window with a real node.

use egui::{Event, Key, Modifiers, accesskit::Role as WidgetRole};
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};
use muster_core::navigation::screen::Screen;
use muster_model::{content::edit::Edit, control::op::Role};
use muster_scoring::answer::judgement::Severity;
use muster_window::app::App;
use muster_window_tests::loopback_options;

use super::{
    go_to, open_with_node,
    plan::edit_cell,
    press_anywhere, press_key, press_shortcut, shows, shows_text,
    two_devices::{self, LAPTOP, PAD, TwoDevices},
    wait_until,
};

type Window = Harness<'static, App>;

fn two_facilitators() -> TwoDevices {
    let devices = TwoDevices::of_two_members();
    two_devices::answer_offline(&devices, LAPTOP, "level1");
    two_devices::block_on(async {
        let node = two_devices::start_online(&devices.data_dir(LAPTOP)).await;
        let member = two_devices::member_named(&two_devices::synced_workspace(&node), "Jonas").id;
        two_devices::edit(
            &node,
            devices.workspace,
            Edit::SetRole { member, role: Role::Facilitator },
        )
        .await;
        node.stop().await;
    });
    devices.sync();
    devices
}

fn connected_windows(devices: &TwoDevices) -> [Window; 2] {
    [LAPTOP, PAD].map(|device| {
        let mut window = open_with_node(loopback_options(&devices.data_dir(device)));
        window.state_mut().state_mut().open(devices.workspace);
        window
    })
}

/// Opens an editor with `button`, and puts the cursor at the end of `field`. Returns the field's
/// text.
fn begin(window: &mut Window, button: &str, field: &str) -> String {
    window.state_mut().state_mut().go(Screen::Result);
    wait_until(window, |it| shows_text(it, button));
    press_anywhere(window, button);
    window.get_by_role_and_label(WidgetRole::MultilineTextInput, field).focus();
    window.run_steps(2);
    press_shortcut(window, Modifiers::CTRL, Key::End);
    value(window, field)
}

fn value(window: &Harness<'_, App>, field: &str) -> String {
    window.get_by_role_and_label(WidgetRole::MultilineTextInput, field).value().unwrap()
}

fn type_text(window: &mut Window, text: &str) {
    window.event(Event::Text(text.to_owned()));
    window.run_steps(2);
}

/// Leaves the field, which saves it.
fn save(window: &mut Window) {
    press_key(window, Key::Escape);
    wait_until(window, |it| shows_text(it, "Edit the summary"));
}

fn unfold_finding(window: &mut Window) {
    go_to(window, Screen::Plan);
    wait_until(window, |it| shows_text(it, "Details of “"));
    press_anywhere(window, "Details of “");
}

fn wait_until_saved(window: &mut Window) {
    wait_until(window, |it| it.state().is_idle(&it.ctx));
}

#[test]
fn offline_changes_of_different_fields_of_a_proposal_make_one_finding() {
    let devices = two_facilitators();
    for (device, cell, text) in
        [(LAPTOP, "Advice: ", "Ask Jörg."), (PAD, "Consequence: ", "We stand still.")]
    {
        let mut window = devices.open_window_on(device);
        unfold_finding(&mut window);
        edit_cell(&mut window, cell, text, Key::Enter);
        wait_until_saved(&mut window);
        press_anywhere(&mut window, "Severity: ");
        window.get_by_label("Low").click_accesskit();
        window.run_steps(2);
        wait_until_saved(&mut window);
    }
    for workspace in devices.sync() {
        let list = workspace.findings(workspace.current_review().unwrap());
        let [finding] = &list.findings[..] else { panic!("{:?}", list.findings) };
        assert_eq!(finding.advice, "Ask Jörg.");
        assert_eq!(finding.consequence, "We stand still.");
        assert_eq!(finding.severity, Severity::Low);
        assert!(workspace.rival_edits().is_empty(), "equal edits count once");
    }
}

#[test]
fn rival_summaries_get_the_conflict_card() {
    let devices = two_facilitators();
    let texts = ["The gate is open.", "We need a guard."];
    for (device, text) in [LAPTOP, PAD].into_iter().zip(texts) {
        let mut window = devices.open_window_on(device);
        begin(&mut window, "Write a summary", "Summary");
        type_text(&mut window, text);
        save(&mut window);
    }
    devices.sync();
    let mut mara = devices.open_window_on(LAPTOP);
    crate::open_conflicts(&mut mara);
    assert!(shows(&mara, "Two people changed this at the same time"));
    assert!(texts.iter().all(|it| shows_text(&mara, it)));
    let button = mara.get_by_label_contains("Keep that: ").accesskit_node().label().unwrap();
    press_anywhere(&mut mara, &button);
    wait_until(&mut mara, |it| !shows(it, &button));
    drop(mara);
    assert!(devices.sync().iter().all(|it| it.rival_edits().is_empty()));
    let kept = begin(&mut devices.open_window_on(PAD), "Edit the summary", "Summary");
    assert!(texts.contains(&kept.as_str()) && button.contains(&kept), "{kept}");
}

#[test]
fn a_summary_that_arrives_is_shown_beside_the_typed_one() {
    let devices = two_facilitators();
    let [mut mara, mut jonas] = connected_windows(&devices);
    begin(&mut mara, "Write a summary", "Summary");
    type_text(&mut mara, "We need a gu.");
    press_key(&mut mara, Key::ArrowLeft);
    begin(&mut jonas, "Write a summary", "Summary");
    type_text(&mut jonas, "The gate is open.");
    save(&mut jonas);

    wait_until(&mut mara, |it| shows_text(it, "Meanwhile, a colleague saved this summary"));
    assert!(shows_text(&mara, "The gate is open."));
    type_text(&mut mara, "ard");
    assert_eq!(value(&mara, "Summary"), "We need a guard.");
}

#[test]
fn the_tick_of_an_owner_is_a_report_that_can_be_undone() {
    let devices = TwoDevices::of_two_members();
    two_devices::answer_offline(&devices, LAPTOP, "level1");
    let [mut mara, mut jonas] = connected_windows(&devices);
    unfold_finding(&mut mara);
    press_anywhere(&mut mara, "Owner: ");
    edit_cell(&mut mara, "Someone else", "Jonas", Key::Enter);
    jonas.state_mut().state_mut().go(Screen::Plan);
    wait_until(&mut jonas, |window| {
        window
            .query_by_label_contains("Done: ")
            .is_some_and(|it| !it.accesskit_node().is_disabled())
    });
    press_anywhere(&mut jonas, "Done: ");
    wait_until(&mut mara, |it| shows(it, "Reported done"));
    assert!(shows_text(&mara, "1 open"));
    press_shortcut(&mut jonas, Modifiers::COMMAND, Key::Z);
    wait_until_saved(&mut jonas);
    wait_until(&mut mara, |it| !shows(it, "Reported done"));
}
