//! Two facilitators write one summary or finding, each in a window with a real node.

use egui::{Event, Key, Modifiers, accesskit::Role as WidgetRole};
use egui_kittest::{Harness, kittest::Queryable as _};
use muster_core::{navigation::screen::Screen, text::advice::english_refusal};
use muster_model::{content::edit::Edit, control::op::Role};
use muster_scoring::answer::judgement::Severity;
use muster_sync::{format::address::NetworkMode, node::command::NodeOptions};
use muster_window::app::App;

use super::{
    open_with_node, press_anywhere, press_key, press_shortcut, shows, shows_text,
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
        let mut window = open_with_node(NodeOptions {
            data_dir: devices.data_dir(device),
            mode: Some(NetworkMode::Loopback),
            network: true,
            describe_refusal: english_refusal,
        });
        window.state_mut().state_mut().open(devices.workspace);
        window
    })
}

/// Opens an editor with `button`, and puts the cursor at the end of `field`. Returns the field's text.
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

fn save(window: &mut Window) {
    window.get_by_label("Save").click_accesskit();
    wait_until(window, |it| !shows(it, "Save"));
}

#[test]
fn offline_changes_of_a_suggested_finding_merge() {
    let devices = two_facilitators();
    let [mut mara, mut jonas] = [LAPTOP, PAD].map(|it| devices.open_window_on(it));
    let suggested = begin(&mut mara, "Edit the finding: ", "Next step");
    type_text(&mut mara, " Ask Jörg.");
    mara.get_by_label("Low").click_accesskit();
    mara.run_steps(2);
    save(&mut mara);
    begin(&mut jonas, "Edit the finding: ", "Next step");
    press_shortcut(&mut jonas, Modifiers::CTRL, Key::Home);
    type_text(&mut jonas, "Begin in May. ");
    save(&mut jonas);
    drop((mara, jonas));
    for workspace in devices.sync() {
        let review = workspace.current_review().unwrap();
        let finding = &review.findings(workspace.framework_of(review).unwrap())[0];
        assert_eq!(finding.content.next_step, format!("Begin in May. {suggested} Ask Jörg."));
        assert_eq!(finding.severity, Severity::Low);
        assert!(review.settings.judgement.values().all(|it| it.conflicting_values.is_empty()));
    }
}

#[test]
fn a_sentence_arrives_in_an_open_editor_and_the_cursor_stays() {
    let devices = two_facilitators();
    let [mut mara, mut jonas] = connected_windows(&devices);
    begin(&mut mara, "Write a summary", "Summary");
    type_text(&mut mara, "The gate is open.");
    save(&mut mara);

    for (button, field) in [("Edit the summary", "Summary"), ("Edit the finding: ", "Next step")] {
        let suggested = begin(&mut mara, button, field);
        assert!(suggested.ends_with('.'), "{suggested}");
        type_text(&mut mara, " We need a gu.");
        press_key(&mut mara, Key::ArrowLeft);

        begin(&mut jonas, button, field);
        press_shortcut(&mut jonas, Modifiers::CTRL, Key::Home);
        type_text(&mut jonas, "Jörg agrees. ");
        if field != "Summary" {
            jonas.get_by_label("Low").click_accesskit();
            jonas.run_steps(2);
        }
        save(&mut jonas);

        wait_until(&mut mara, |it| value(it, field).starts_with("Jörg"));
        // The field's own undo must not return to a text without Jonas's sentence.
        press_shortcut(&mut mara, Modifiers::COMMAND, Key::Z);
        type_text(&mut mara, "ard");
        let merged = format!("Jörg agrees. {suggested} We need a guard.");
        assert_eq!(value(&mara, field), merged);
        save(&mut mara);
        begin(&mut jonas, button, field);
        wait_until(&mut jonas, |it| value(it, field) == merged);
        save(&mut jonas);
    }
    press_shortcut(&mut mara, Modifiers::COMMAND, Key::Z);
    begin(&mut jonas, "Edit the finding: ", "Next step");
    wait_until(&mut jonas, |it| !value(it, "Next step").contains("a guard"));
    assert!(value(&jonas, "Next step").starts_with("Jörg agrees. "));
    save(&mut jonas);
    assert!(shows(&jonas, "Low"), "neither Mara's save nor her undo changed the severity");
}
