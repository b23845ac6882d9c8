//! Answers that wait on any of a person's computers count as unsent, also after a Send.

use muster_model::{intent::Caution, review::Reveal};
use muster_world::rng::SeededRng;

use super::{
    delivery::{ana_and_ben, beside},
    drafts::hand_over,
};
use crate::support::devices::{Device, seeds};

/// Adds Ben's second computer by file.
fn add_desktop(ana: &Device, ben: &Device) -> Device {
    let desktop = Device::new(ben.dir.with_file_name("desktop"));
    let ticket = ben.ok(&["--offline", "invite", "me", "--out=-"]);
    let request = beside(ben, "desktop.request");
    desktop.ok(&["--offline", "join", ticket.trim(), "--device", "desktop"]);
    desktop.ok(&["export", &request]);
    ben.ok(&["--offline", "member", "accept", &request]);
    desktop.ok(&["import", &beside(ben, "desktop.muster-bundle")]);
    hand_over(ben, ana);
    hand_over(ana, &desktop);
    desktop
}

#[test]
fn send_and_the_end_of_collecting_name_answers_on_the_other_computer() {
    let (_folder, ana, laptop) = ana_and_ben();
    let desktop = add_desktop(&ana, &laptop);
    desktop.ok(&["answer", "T5", "1"]);
    hand_over(&desktop, &laptop);
    hand_over(&desktop, &ana);
    assert!(laptop.ok(&["status"]).contains("more answers on your other computer"));
    laptop.ok(&["answer", "T6", "3"]);
    let sent = laptop.ok(&["send"]);
    assert!(sent.contains("more answers on your other computer, “desktop”"), "{sent}");
    hand_over(&laptop, &ana);
    let refused = ana.run(&["review", "end"]);
    assert!(refused.code == 3 && refused.err.contains("on a computer of Ben"), "{refused:?}");
    let removal = ana.run(&["--offline", "member", "remove", "--device", "desktop"]);
    assert!(removal.err.contains("“desktop” has answers that weren't sent"), "{removal:?}");

    desktop.ok(&["send"]);
    hand_over(&desktop, &ana);
    let refused = ana.run(&["review", "end"]);
    assert!(!refused.err.contains("on a computer of Ben"), "{refused:?}");
    assert!(refused.err.contains("Answers are missing from Ben"), "he has sent two: {refused:?}");
}

#[test]
fn collecting_never_ends_without_a_warning_while_a_device_is_known_to_have_drafts() {
    const ANA: usize = 2;
    let mut warnings_after_send = 0;
    for seed in seeds(2) {
        let mut rng = SeededRng::new(seed);
        let (_folder, ana, laptop) = ana_and_ben();
        let desktop = add_desktop(&ana, &laptop);
        let devices = [&laptop, &desktop, &ana];
        let (ben, review) = (ana.member("Ben"), ana.review().id);
        // The number of Sends of each of Ben's computers that each device has.
        let mut sends = [[0; 2]; 3];
        // The number of Sends at a computer's last report to Ana, if that report had drafts.
        let mut reported = [None; 2];
        let mut steps = Vec::new();
        for _ in 0..20 {
            let from = rng.below(2);
            let (from, to) = match rng.below(8) {
                0..3 => {
                    let question = *rng.one_of(&["S1", "S2", "T5"]).unwrap();
                    let level = (rng.below(5) + 1).to_string();
                    devices[from].ok(&["answer", question, &level]);
                    steps.push(format!("{from} answers {question} {level}"));
                    (from, ANA)
                }
                3..5 => {
                    let had_drafts = devices[from].snapshot().workspace.draft_count() > 0;
                    if had_drafts {
                        devices[from].ok(&["send", "--yes"]);
                        sends[from][from] += 1;
                        steps.push(format!("{from} sends"));
                    }
                    (from, [ANA, 1 - from][rng.below(2)])
                }
                5 => (ANA, from),
                _ => (from, [ANA, 1 - from][rng.below(2)]),
            };
            steps.push(format!("{from} writes to {to}"));
            hand_over(devices[from], devices[to]);
            sends[to] = [0, 1].map(|it| sends[to][it].max(sends[from][it]));
            if to != ANA {
                continue;
            }
            let has_drafts = devices[from].snapshot().workspace.draft_count() > 0;
            reported[from] = has_drafts.then_some(sends[from][from]);
            let is_known = [0, 1].iter().any(|it| reported[*it] == Some(sends[ANA][*it]));
            let changeset = ana.prepare(&Reveal { review }).unwrap();
            let names_drafts = changeset.cautions().contains(&Caution::UnsentAnswers(vec![ben]));
            let is_awaited = changeset
                .cautions()
                .iter()
                .any(|it| matches!(it, Caution::UnsubmittedCount(all) if all.contains(&ben)));
            assert!(is_awaited || names_drafts == is_known, "seed {seed}: {steps:#?}");
            warnings_after_send += usize::from(names_drafts);
        }
    }
    assert!(warnings_after_send > 0);
}
