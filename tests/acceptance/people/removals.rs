//! Removals, reveals and closings by devices that haven't synced: nothing that they missed is lost.

use muster_core::next_step::NextStep;
use serde_json::{Value, json};

use crate::support::devices::{Device, Team};

/// Question that all members answer. The value of its result shows whose answers count.
const QUESTION: &str = "staffing.capacity";

/// Sends all changes that `from` has to `to`, in a bundle. Returns the output of the import.
pub(crate) fn send_bundle(from: &Device, to: &Device) -> String {
    let file = from.dir.join("changes.bundle");
    let path = file.to_str().unwrap();
    from.ok(&["--offline", "export", path]);
    let output = to.run(&["--offline", "import", path]);
    assert_eq!(output.code, 0, "{output:?}");
    std::fs::remove_file(file).unwrap();
    output.out + &output.err
}

fn submit_answer(device: &Device, level: &str) {
    device.ok(&["--offline", "answer", QUESTION, level]);
    device.ok(&["--offline", "send"]);
}

/// Returns a team in which Cleo is a facilitator, and knows it.
fn team_with_facilitator(options: &[&str]) -> Team {
    let team = Team::new(options);
    team.ana.ok(&["--offline", "member", "edit", "Cleo", "--role", "facilitator"]);
    send_bundle(&team.ana, &team.cleo);
    team
}

/// Returns the combined level of [`QUESTION`] in the result, as text.
fn counted_value(device: &Device) -> Value {
    let result = device.json(&["--offline", "result", "--early"]);
    result["ratings"][QUESTION]["value"]["value"].clone()
}

#[test]
fn submitted_answers_count_even_if_their_device_is_revoked_concurrently() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    let phone = ben.add_phone();
    submit_answer(ben, "3");
    send_bundle(ben, ana);

    // The phone revokes the laptop, and doesn't know the answer.
    let lost = phone.laptop_id("Ben");
    phone.ok(&["--offline", "member", "remove", "--device", &lost, "--yes"]);
    assert!(send_bundle(&phone, ana).contains("muster resolve"));
    ana.ok(&["--offline", "resolve", "Ben", "--yes"]);
    assert_eq!(counted_value(ana), json!("3"));
    // The finder of the laptop can't add anything.
    submit_answer(ben, "5");
    send_bundle(ben, ana);
    assert_eq!(counted_value(ana), json!("3"));
    ana.ok(&["--offline", "review", "end", "--yes"]);
    for device in [&phone, cleo] {
        send_bundle(ana, device);
        assert_eq!(counted_value(device), json!("3"));
    }
}

/// Returns the parts of a closed review that must not change: tier, fingerprint, coverage, whether
/// answers are sealed, and the states of its signatures.
fn closed_result(device: &Device) -> Value {
    let output = device.json(&["--offline", "--review", "2026 H2", "result"]);
    let signed = device.json(&["--offline", "review", "sign", "--list"]);
    let states = signed["people"].as_array().unwrap().iter().map(|it| &it["state"]);
    json!([
        output["tier"],
        output["fingerprint"],
        output["coverage"],
        output["sealed"],
        states.collect::<Vec<_>>()
    ])
}

#[test]
fn a_co_signed_result_survives_the_concurrent_removal_of_a_respondent() {
    // Ana is the owner. Cleo, a facilitator, reveals, signs and closes the review, while Ana
    // removes Ben or his device.
    for (removal, by_file) in [("Ben", true), ("--device=Ben", false)] {
        let team = Team::new(&["--blind"]);
        let Team { ana, ben, cleo, .. } = &team;
        ana.ok(&["member", "edit", "Cleo", "--role", "facilitator"]);
        cleo.sync_with(ana);
        submit_answer(cleo, "4");
        submit_answer(ben, "2");
        send_bundle(ben, cleo);
        cleo.ok(&["--offline", "review", "end", "--yes"]);
        cleo.ok(&["--offline", "review", "finish", "--yes"]);
        let closed = closed_result(cleo);
        assert_eq!((&closed[3], &closed[4]), (&json!(false), &json!(["signed"])), "{closed}");

        ana.ok(&["--offline", "member", "remove", removal, "--yes"]);
        if by_file {
            send_bundle(cleo, ana);
            assert_eq!(closed_result(ana), closed, "{removal}: before Cleo knows of it");
            send_bundle(ana, cleo);
            send_bundle(cleo, ana);
        } else {
            cleo.sync_with(ana);
        }
        for device in [ana, cleo] {
            assert_eq!(closed_result(device), closed, "{removal}");
            assert_eq!(device.json(&["--offline", "verify"])["ok"], json!(true), "{removal}");
        }
    }
}

/// Ben and Cleo facilitate. Ben opens a review, in which he also records a guest's answer, and Cleo
/// receives it. Ana, the owner, sees none of it.
fn team_with_review_of_ben() -> Team {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    for name in ["Ben", "Cleo"] {
        ana.ok(&["--offline", "member", "edit", name, "--role", "facilitator"]);
    }
    send_bundle(ana, ben);
    send_bundle(ana, cleo);
    ben.ok(&["--offline", "review", "open", "Autumn", "--open", "--assign", "me=all"]);
    ben.ok(&["--offline", "member", "add", "Jana", "--dimensions", "all"]);
    let answer = ["--offline", "--review", "Autumn", "answer", QUESTION];
    ben.ok(&[&answer[..], &["2"]].concat());
    ben.ok(&[&answer[..], &["4", "--for", "Jana"]].concat());
    ben.ok(&["--offline", "--review", "Autumn", "review", "finish", "--yes"]);
    send_bundle(ben, cleo);
    team
}

/// Returns fingerprint and coverage of the review “Autumn”, and whether the guest Jana is listed as
/// a member.
fn autumn_result(device: &Device) -> Value {
    let result = device.json(&["--offline", "--review", "Autumn", "result"]);
    let members = device.json(&["--offline", "member", "list"])["members"].clone();
    let names = members.as_array().unwrap().iter().map(|it| it["name"].clone());
    json!([
        result["fingerprint"],
        result["coverage"],
        names.collect::<Vec<_>>().contains(&json!("Jana"))
    ])
}

#[test]
fn a_review_survives_the_concurrent_removal_of_its_author() {
    let original = team_with_review_of_ben();
    let expected = autumn_result(&original.cleo);
    assert_eq!(expected[2], json!(true));
    let laptop = original.ana.laptop_id("Ben");
    let remove: &[&str] = &["remove", "Ben", "--yes"];
    let changes = [
        remove,
        &["remove", "--device", &laptop, "--yes"],
        &["edit", "Ben", "--role", "respondent"],
    ];
    for change in changes {
        let Team { ana, cleo, .. } = &original.copy();
        ana.ok(&[&["--offline", "member"], change].concat());
        // Ana's change arrives first, then what Cleo had received from Ben.
        send_bundle(ana, cleo);
        send_bundle(cleo, ana);
        ana.ok(&["--offline", "resolve", "Ben", "--yes"]);
        send_bundle(ana, cleo);
        assert_eq!(autumn_result(cleo), expected, "{change:?}");
        assert_eq!(autumn_result(ana), expected, "{change:?}");
        assert_eq!(ana.json(&["--offline", "verify"])["ok"], json!(true), "{change:?}");
    }
}

#[test]
fn a_closed_result_survives_a_concurrent_second_closing_by_an_owner() {
    let team = team_with_facilitator(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    submit_answer(ben, "2");
    send_bundle(ben, cleo);
    send_bundle(ben, ana);
    cleo.ok(&["--offline", "review", "finish", "--yes"]);
    cleo.ok(&["--offline", "review", "sign", "--ask", "Ben"]);
    send_bundle(cleo, ben);
    ben.ok(&["--offline", "review", "sign"]);
    send_bundle(ben, cleo);
    let closed = ben.review().fingerprint.clone();

    submit_answer(ana, "5");
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    for [from, to] in [[ana, cleo], [cleo, ana], [ana, ben]] {
        send_bundle(from, to);
    }
    for device in [ana, ben, cleo] {
        assert_eq!(device.review().fingerprint, closed);
        assert!(
            device.ok(&["--offline", "review", "sign", "--list"]).contains("for different results")
        );
    }
}

#[test]
fn answers_that_one_facilitators_ending_missed_count_when_another_accepts_them() {
    let team = team_with_facilitator(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    submit_answer(ben, "2");
    send_bundle(ben, ana);
    cleo.ok(&["--offline", "review", "end", "--yes"]);
    send_bundle(cleo, ana);
    ana.ok(&["--offline", "resolve", "Ben"]);
    for device in [cleo, ben] {
        send_bundle(ana, device);
    }
    for device in [ana, ben, cleo] {
        assert_eq!(counted_value(device), json!("2"));
    }
}

#[test]
fn after_two_concurrent_endings_the_answers_known_to_either_count() {
    let team = team_with_facilitator(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    submit_answer(ben, "2");
    send_bundle(ben, ana);
    submit_answer(ben, "4");
    send_bundle(ben, cleo);
    for device in [ana, cleo] {
        device.ok(&["--offline", "review", "end", "--yes"]);
    }
    for [from, to] in [[ana, cleo], [cleo, ana], [ana, cleo], [ana, ben]] {
        send_bundle(from, to);
    }
    for device in [ana, ben, cleo] {
        assert_eq!(counted_value(device), json!("4"));
    }
}

#[test]
fn a_signed_result_is_not_changed_by_answers_that_the_signer_had_not_received() {
    let team = team_with_facilitator(&["--blind"]);
    let Team { ana, ben, cleo, .. } = &team;
    submit_answer(ana, "5");
    submit_answer(ben, "2");
    send_bundle(ben, cleo);
    for command in [&["review", "end"][..], &["review", "finish"]] {
        ana.ok(&[&["--offline"], command, &["--yes"]].concat());
    }
    let closed = closed_result(ana);
    for [from, to] in [[ana, cleo], [cleo, ana], [ana, ben]] {
        send_bundle(from, to);
    }
    for device in [ana, ben, cleo] {
        assert_eq!(closed_result(device), closed);
    }
}

#[test]
fn an_import_reports_a_changed_result_and_the_signatures_under_the_earlier_one() {
    let team = team_with_facilitator(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    submit_answer(ben, "2");
    send_bundle(ben, ana);
    submit_answer(ben, "4");
    send_bundle(ben, cleo);
    for device in [ana, cleo] {
        device.ok(&["--offline", "review", "finish", "--yes"]);
    }
    let output = send_bundle(ana, cleo) + &send_bundle(cleo, ana);
    assert_eq!(output.matches("The finished review “2026 H2” changed").count(), 1, "{output}");
    assert!(output.contains("These signatures are for the earlier result: "), "{output}");
    let again = send_bundle(ana, cleo) + &send_bundle(cleo, ana);
    assert!(!again.contains("changed"), "{again}");
}

#[test]
fn an_import_names_the_removed_member() {
    let team = Team::new(&[]);
    let Team { ana, cleo, .. } = &team;
    ana.ok(&["--offline", "member", "remove", "Ben", "--yes"]);
    let output = send_bundle(ana, cleo);
    assert!(output.contains("Ana removed Ben") && !output.contains("can't be read"), "{output}");
}

#[test]
fn a_successor_reads_interview_notes_only_if_they_were_kept() {
    const NOTE: &str = "The boss ignores the alarms.";
    for options in [&[][..], &["--notes", "keep"]] {
        let Team { ana, .. } = &Team::new(&["--open"]);
        ana.ok(&["--offline", "member", "add", "Dora", "--dimensions", "all"]);
        ana.ok(&["--offline", "answer", QUESTION, "2", "--for", "Dora", "--note", NOTE]);
        let file = ana.dir.join("handover.bundle");
        let file = file.to_str().unwrap();
        let done = ana.json(
            &[&["--offline", "member", "hand-over", "--yes", "--out", file], options].concat(),
        );
        let tom = ana.restore_beside(
            "tom",
            done["recovery"].as_str().unwrap(),
            &[file, "--me", "Tom", "--yes"],
        );
        assert_eq!(counted_value(&tom), json!("2"));
        let shown = tom.ok(&["--offline", "answer", QUESTION, "--for", "Dora"]);
        assert_eq!(shown.contains(NOTE), !options.is_empty(), "{shown}");
    }
}

#[test]
fn making_a_member_an_owner_erases_no_notes_unasked() {
    let Team { ana, ben, .. } = &Team::new(&["--open"]);
    ana.ok(&["member", "add", "Dora", "--dimensions", "all"]);
    ana.ok(&["answer", QUESTION, "2", "--for", "Dora", "--note", "Frank words"]);
    assert!(ana.run(&["member", "hand-over", "Ben"]).err.contains("can read the notes"));
    ana.ok(&["member", "hand-over", "Ben", "--yes"]);
    send_bundle(ana, ben);
    assert!(ben.ok(&["answer", QUESTION, "--for", "Dora"]).contains("Frank words"));
}

#[test]
fn a_successor_cannot_bring_back_notes_that_they_could_never_read() {
    let Team { ana, ben, .. } = &Team::new(&["--open"]);
    ana.ok(&["--offline", "member", "add", "Dora", "--dimensions", "all"]);
    ana.ok(&["--offline", "answer", QUESTION, "2", "--for", "Dora", "--note", "Frank words"]);
    send_bundle(ana, ben);
    let done = ana.json(&["member", "hand-over", "Ben", "--notes", "erase", "--yes"]);
    assert!(done["recovery"].is_null());
    send_bundle(ana, ben);
    let code = ben.new_recovery_code();
    // He restores his own data folder with a new code, and poses as Ana.
    let source = [ben.dir.to_str().unwrap(), "--me", "Ana"];
    let second = ben.restore_beside("second", &code, &source);
    send_bundle(&second, ana);
    for device in [ben, &second] {
        send_bundle(ana, device);
        assert!(device.snapshot().sync.pending_erasures.is_empty());
        assert!(!device.ok(&["discuss", QUESTION]).contains("Frank words"));
    }
}

#[test]
fn a_correction_that_arrives_after_a_demotion_counts_once_accepted() {
    let Team { ana, ben, .. } = &Team::new(&["--open"]);
    ana.ok(&["--offline", "member", "edit", "Ben", "--role", "facilitator"]);
    submit_answer(ana, "2");
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    send_bundle(ana, ben);
    ben.ok(&["--offline", "review", "correct", "--reason", "A typo"]);
    ben.ok(&["--offline", "agree", QUESTION, "4", "--kind", "agreed"]);
    ben.ok(&["--offline", "review", "finish", "--yes"]);
    ana.ok(&["--offline", "member", "edit", "Ben", "--role", "respondent", "--yes"]);
    assert!(send_bundle(ben, ana).contains("muster resolve"));
    assert_eq!(counted_value(ana), json!("2"));
    ana.ok(&["--offline", "resolve", "Ben", "--yes"]);
    assert_eq!((counted_value(ana), closed_result(ana)), (json!("4"), closed_result(ben)));
}

#[test]
fn files_of_another_side_keep_no_answer_from_the_remover() {
    let Team { ana, ben, cleo, .. } = &Team::new(&["--open"]);
    ana.ok(&["--offline", "member", "edit", "Ben", "--role", "owner", "--yes"]);
    send_bundle(ana, ben);
    ben.ok(&["--offline", "member", "remove", "Ana", "--yes"]);
    ana.ok(&["--offline", "member", "remove", "Ben", "--yes"]);
    let folder = tempfile::tempdir().unwrap();
    for device in [ben, cleo] {
        device.ok(&["--offline", "folder", "add", folder.path().to_str().unwrap()]);
    }
    let root = std::fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();
    std::fs::copy(ana.export_bundle("return"), root.join("r-1.muster")).unwrap();
    submit_answer(cleo, "3");
    assert_eq!(counted_value(ben), json!("3"));
    assert!(ben.run(&["--offline", "resolve"]).out.contains("Ana removed Ben"));
}

#[test]
fn a_restore_with_a_replaced_code_can_be_repeated_with_the_current_one() {
    let Team { ana, .. } = &Team::new(&["--open"]);
    let code = ana.new_recovery_code();
    let old = ana.export_bundle("old");
    ana.restore_beside("laptop", &code, &[&old]);
    let code = ana.new_recovery_code();
    let new = ana.export_bundle("new");
    submit_answer(&ana.restore_beside("laptop", &code, &[&new]), "2");
}

#[test]
fn the_action_of_a_former_member_needs_an_owner_instead_of_a_status() {
    let Team { ana, .. } = &Team::new(&["--open"]);
    let yesterday = muster_system::local_time::today().plus_days(-1).to_string();
    ana.ok(&["--offline", "answer", "L1", "3"]);
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    ana.ok(&["--offline", "action", "add", "Hire", "--owner", "Ben", "--due", &yesterday]);
    ana.ok(&["--offline", "ask", "--thanks"]);
    ana.report();
    assert_eq!(ana.next_step(), NextStep::Share, "that email has named the overdue action");
    ana.ok(&["--offline", "member", "remove", "Ben", "--yes"]);
    assert_eq!(ana.next_step(), NextStep::GiveOwners);
}

#[test]
fn an_owner_who_leaves_before_the_handover_arrives_is_warned_and_can_still_send_it() {
    let Team { ana, ben, .. } = &Team::new(&["--open"]);
    submit_answer(ana, "2");
    ana.ok(&["--offline", "member", "hand-over", "Ben", "--yes"]);
    let asked = ana.run(&["--offline", "member", "remove", "me"]);
    assert!(asked.code == 3 && asked.err.contains("Ben may not have your latest"), "{asked:?}");
    ana.ok(&["--offline", "member", "remove", "me", "--yes"]);
    send_bundle(ana, ben);
    assert!(ben.snapshot().workspace.owners().map(|it| &it.name).eq(["Ben"]));
    assert_eq!(counted_value(ben), json!("2"));
}

#[test]
fn a_successor_discards_a_correction_and_inherits_no_author_line() {
    let Team { ana, ben, .. } = &Team::new(&["--open"]);
    ana.ok(&["--offline", "member", "add", "Dora", "--dimensions", "all"]);
    ana.ok(&["--offline", "answer", QUESTION, "2", "--for", "Dora"]);
    ana.ok(&["--offline", "review", "edit", "--summary", "Hire."]);
    ana.write_judgement(
        muster_scoring::answer::judgement::JudgementKey::PreparedBy,
        "Silva Consulting",
    );
    ana.ok(&["--offline", "review", "finish", "--yes"]);
    let done = ana.ok(&["--offline", "member", "hand-over", "Ben", "--yes"]);
    assert!(done.contains("Ben becomes an owner at the next sync"), "{done}");
    send_bundle(ana, ben);
    ben.ok(&["--offline", "review", "correct", "--reason", "Just looking"]);
    ben.ok(&["--offline", "answer", QUESTION, "4", "--for", "Dora"]);
    assert_eq!(counted_value(ben), json!("4"));
    ben.ok(&["--offline", "review", "correct", "--discard", "--yes"]);
    assert_eq!(closed_result(ben), closed_result(ana));
    assert!(ben.report().contains("Silva Consulting"));
    ben.ok(&["--offline", "review", "open", "Spring", "--open", "--assign", "me=all"]);
    submit_answer(ben, "3");
    assert!(!ben.report().contains("Silva Consulting"));
}
