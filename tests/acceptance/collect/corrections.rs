//! Corrections by command line on two devices: renaming, changing due dates, and removing reviews
//! and answers.

use muster_model::{review::RestoreReview, series::CreateAssessment};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::support::devices::{Device, FRAMEWORK};

/// Returns the values of `key` in a list of objects.
fn values_of<'a>(list: &'a Value, key: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|it| it[key].as_str().unwrap()).collect()
}

/// Returns a workspace of Ana and Ben whose names contain typing errors.
fn workspace_with_typos() -> (TempDir, Device, Device) {
    let temp_dir = tempfile::tempdir().unwrap();
    let [ana, ben] = ["ana", "ben"].map(|it| Device::new(temp_dir.path().join(it)));
    ana.create_org("Harbor", "Dr. Anna Roth");
    ana.create_assessment(FRAMEWORK, "Securty");
    ana.ok(&["review", "open", "2026 H3", "--open", "--due", "2099-01-01"]);
    let ticket = ana.invite(&["Benn", "--area", "management"]);
    let online = ana.serve();
    ben.run_online(&["join", &ticket, "--me", "Benn"]);
    drop(online);
    ana.ok(&["member", "edit", "Benn", "--role", "facilitator"]);
    (temp_dir, ana, ben)
}

#[test]
fn typing_errors_are_corrected_on_every_device() {
    let (_temp_dir, ana, ben) = workspace_with_typos();
    ana.ok(&["org", "edit", "--name", "Harbour"]);
    ana.ok(&["member", "edit", "Roth", "--name", "Dr. Ana Roth"]);
    ana.ok(&["member", "edit", "benn", "--name", "Ben"]);
    let of = muster_model::control::op::RenameTarget::Device(ana.snapshot().workspace.device);
    ana.commit(&muster_model::review::Rename { of, to: "Laptop".to_owned() });
    ana.rename_assessment("Security", "Plant");
    ana.ok(&["review", "edit", "--review", "2026 H3", "--title", "2026 H2"]);
    ana.ok(&["review", "edit", "--due", "2099-06-30"]);
    ben.sync_with(&ana);
    for device in [&ana, &ben] {
        assert_eq!(device.json(&["status"])["name"], "Harbour");
        let members = device.json(&["member", "list"]);
        assert_eq!(values_of(&members["members"], "name"), ["Dr. Ana Roth", "Ben"]);
        assert_eq!(values_of(&members["members"][0]["devices"], "name"), ["Laptop"]);
        let workspace = &device.snapshot().workspace;
        let site = workspace.latest_assessments()[0];
        assert_eq!([&site.title, &site.scope], ["Security", "Plant"]);
        let reviews = device.json(&["review", "list"])["reviews"].clone();
        assert_eq!(
            (values_of(&reviews, "title"), values_of(&reviews, "due")),
            (vec!["2026 H2"], vec!["2099-06-30"])
        );
    }
    let history = ben.timeline();
    assert!(history.contains("renamed the organisation “Harbor” to “Harbour”"), "{history}");
    let framework = crate::support::reviewing::load_framework(FRAMEWORK);
    let twin = CreateAssessment { framework, title: "security".into(), scope: String::new() };
    assert!(ana.refusal(&twin).contains("already"));
    for taken in [
        ["init", "harbour", "--me", "Ana"].as_slice(),
        &["review", "open", "2026 h2", "--open"],
        &["member", "edit", "Ben", "--name", "dr. ana roth"],
    ] {
        let output = ana.run(taken);
        assert!(output.code == 1 && output.err.contains("already"), "{taken:?}: {output:?}");
    }
}

#[test]
fn of_two_reviews_with_the_same_title_one_can_be_removed_and_restored() {
    let (_temp_dir, ana, ben) = workspace_with_typos();
    ben.sync_with(&ana);
    ana.ok(&["review", "open", "2027 H1", "--open"]);
    ben.ok(&["review", "open", "2027 H1", "--open", "--assign", "me=all"]);
    ben.ok(&["answer", "staffing.capacity", "3"]);
    ben.sync_with(&ana);
    let output = ana.run(&["review", "delete", "2027 H1"]);
    assert_eq!(output.code, 2, "{output:?}");
    let reviews = ana.json(&["review", "list"])["reviews"].clone();
    let ids: Vec<&str> = values_of(&reviews, "id").into_iter().skip(1).collect();
    let is_named = |id: &&str| output.err.contains(id.get(..8).unwrap());
    assert!(ids.len() == 2 && ids.iter().all(is_named), "{output:?} names {ids:?}");
    let status = |it: &str| ana.json(&["status", "--review", it]);
    let review_of_ben =
        ids.into_iter().find(|it| status(it)["coverage"]["answered"] == json!(1)).unwrap();

    // Removing a review can be undone.
    ana.ok(&["review", "delete", review_of_ben]);
    ben.sync_with(&ana);
    assert_eq!(
        values_of(&ben.json(&["review", "list"])["reviews"], "title"),
        ["2026 H3", "2027 H1"]
    );
    let restore = RestoreReview { review: ben.review_id("2027 H1") };
    ben.ok(&["review", "edit", "--review", "2027 H1", "--title", "2027 H2"]);
    ben.commit(&restore);
    ben.sync_with(&ana);
    assert_eq!(status(review_of_ben)["coverage"]["answered"], json!(1));

    // Answers to unassigned questions count. The output says so.
    let in_bens_review = ["--review", review_of_ben];
    ana.ok(&[&in_bens_review[..], &["answer", "staffing.capacity", "2"]].concat());
    let output = ana.ok(&["status", "--review", review_of_ben]);
    assert!(output.contains("Not assigned, but counted: Dr. Anna Roth (1 answer)"), "{output}");
    ana.ok(&[&in_bens_review[..], &["answer", "S2", "--clear"]].concat());
    assert!(!ana.ok(&[&in_bens_review[..], &["status"]].concat()).contains("Roth"));
}

#[test]
fn an_answer_names_its_review_if_several_are_open_and_equal_titles_give_a_warning() {
    let (temp_dir, ana, ben) = workspace_with_typos();
    ben.sync_with(&ana);
    for device in [&ana, &ben] {
        device.ok(&["review", "open", "2027 H1", "--open"]);
    }
    let answer = ["answer", "staffing.capacity", "3"];
    let answered = ana.run(&answer);
    assert!(answered.err.contains("In “2027 H1”:"), "{answered:?}");
    let bundle = temp_dir.path().join("ben.bundle");
    ben.ok(&["export", bundle.to_str().unwrap()]);
    let imported = ana.run(&["import", bundle.to_str().unwrap()]);
    let [listed, status] = ["review", "status"].map(|it| ana.ok(&[it]));
    for output in [imported.err, listed, status] {
        assert!(output.contains("2 open reviews have the same title"), "{output}");
    }
    assert!(ana.run(&answer).err.contains("In “2027 H1” ("), "the id tells them apart");
}

/// Returns the respondent, question and level of each answer that `device` reads in its current
/// review.
fn levels_on(device: &Device) -> Vec<String> {
    let synced = device.snapshot();
    let review = device.review();
    let mut levels = Vec::new();
    for lane in review.lanes.values() {
        for question in lane.answers.keys() {
            let answer = review.answer_of(lane.member, question).unwrap();
            let name = &synced.workspace.members[&lane.member].name;
            levels.push(format!(
                "{name} {question} {} {}",
                answer.value.option().unwrap(),
                answer.note
            ));
        }
    }
    levels.sort();
    levels
}

#[test]
fn a_review_that_was_started_twice_is_merged_and_every_answer_stays_its_persons() {
    for secrecy in ["--open", "--blind"] {
        let (temp_dir, ana, ben) = workspace_with_typos();
        ana.ok(&["member", "add", "Gus <gus@example.org>", "--yes"]);
        ben.sync_with(&ana);
        let mut opened = Vec::new();
        for (device, own, guests) in [(&ana, "1", "S3"), (&ben, "2", "S4")] {
            let open =
                ["review", "open", "2027 H2", "--assign", "me=all", "--assign", "Gus=staffing"];
            device.ok(&[&open[..], &[secrecy]].concat());
            device.ok(&["answer", "S1", own, "--note", "Mine"]);
            device.ok(&["send", "--yes"]);
            device.ok(&["answer", guests, "3", "--for", "Gus", "--via", "mail"]);
            device.ok(&["answer", "S2", own, "--for", "Gus", "--via", "mail"]);
            let sheets = temp_dir.path().join(format!("mail-{own}"));
            device.ok(&["ask", "Gus", "--out", sheets.to_str().unwrap()]);
            opened.push((device.review().id, sheets));
        }
        ben.sync_with(&ana);
        let [merge] = ana.snapshot().workspace.duplicate_reviews()[..] else { panic!() };
        let is_anas = merge.duplicate == opened[0].0;
        let (holder, other) = if is_anas { (&ana, &ben) } else { (&ben, &ana) };

        // The duplicate stays while it has answers that only their author can copy.
        assert_eq!(other.json(&["review", "merge"])["waits_for"].as_array().unwrap().len(), 1);
        assert!(other.prepare(&merge).unwrap().is_empty());
        holder.sync_with(other);
        holder.ok(&["review", "merge"]);
        other.sync_with(holder);
        assert_eq!(
            values_of(&other.json(&["review", "list"])["reviews"], "title"),
            ["2026 H3", "2027 H2"]
        );

        // It can come back for answers that arrive later.
        other.commit(&RestoreReview { review: merge.duplicate });
        assert_eq!(other.snapshot().workspace.duplicate_reviews(), [merge]);
        other.ok(&["review", "merge"]);
        holder.sync_with(other);

        // A reply to the request from the duplicate arrives in the kept review.
        let outbox = std::fs::read_dir(&opened[usize::from(!is_anas)].1).unwrap().flatten();
        let outgoing =
            outbox.map(|it| it.path()).find(|it| it.extension().unwrap() == "eml").unwrap();
        let request = std::fs::read_to_string(outgoing).unwrap().replace("\r\n ", " ");
        let subject = request.lines().find(|it| it.starts_with("Subject:")).unwrap();
        let reply = temp_dir.path().join("reply.eml");
        std::fs::write(&reply, format!("From: gus@example.org\n{subject}\n\nS5: 4\n")).unwrap();
        holder.ok(&["import", reply.to_str().unwrap(), "--yes"]);
        ben.sync_with(&ana);

        ana.ok(&["review", "end", "--review", &merge.kept.short(), "--yes"]);
        for _ in 0..2 {
            ben.sync_with(&ana);
        }
        let framework = crate::support::reviewing::load_framework(FRAMEWORK);
        let id = |name: &str| {
            &framework.questions().into_iter().find(|it| it.reference == name).unwrap().id
        };
        let mut expected = [
            format!("Dr. Anna Roth {} level1 Mine", id("S1")),
            format!("Benn {} level2 Mine", id("S1")),
            format!("Gus {} level2 ", id("S2")),
            format!("Gus {} level3 ", id("S3")),
            format!("Gus {} level3 ", id("S4")),
            format!("Gus {} level4 ", id("S5")),
        ];
        expected.sort();
        assert_eq!([levels_on(&ana), levels_on(&ben)], [&expected; 2].map(|it| it.to_vec()));
        let restore = RestoreReview { review: merge.duplicate };
        assert!(ana.refusal(&restore).contains("already"), "its title is taken");
    }
}

#[test]
fn a_merge_keeps_answers_that_have_not_arrived_yet() {
    let (_temp_dir, ana, ben) = workspace_with_typos();
    ben.sync_with(&ana);
    let before = ana.review().id;
    for device in [&ana, &ben] {
        device.ok(&[
            "review",
            "open",
            "2027 H2",
            "--assign",
            "Roth=staffing",
            "--assign",
            "Benn=staffing",
        ]);
    }
    let bens = ben.review().id;
    ben.sync_with(&ana);
    let [merge] = ana.snapshot().workspace.duplicate_reviews()[..] else { panic!() };
    let (holder, other) = if merge.duplicate == bens { (&ben, &ana) } else { (&ana, &ben) };
    holder.ok(&["--offline", "answer", "S1", "2", "--review", &merge.duplicate.short()]);
    other.ok(&["--offline", "review", "merge"]);
    holder.sync_with(other);
    assert_eq!(holder.next_step(), muster_core::next_step::NextStep::Merge(merge));
    holder.ok(&["review", "merge"]);
    holder.ok(&["send", "--yes"]);
    other.sync_with(holder);
    let workspace = other.snapshot().workspace.clone();
    assert_eq!(workspace.review_before(&workspace.reviews[&merge.kept]).unwrap().id, before);

    other.ok(&["review", "end", "--review", &merge.kept.short(), "--yes"]);
    let workspace = other.snapshot().workspace.clone();
    assert!(!workspace.reviews.contains_key(&merge.duplicate));
    assert_eq!(workspace.reviews[&merge.kept].respondents().len(), 1);
}

#[test]
fn submitted_answers_can_be_taken_back() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    ana.ok(&["review", "open", "2026 H2", "--open", "--assign", "me=all"]);
    ana.ok(&["answer", "staffing.capacity", "3"]);
    ana.ok(&["send"]);
    ana.ok(&["member", "edit", "me", "--dimensions", "none"]);
    assert!(!ana.ok(&["result"]).contains("Not assigned"), "nobody is assigned anything");
    assert_eq!(ana.prepare(&ana.clear_intent(None)).unwrap().cautions(), []);
    ana.commit(&ana.clear_intent(None));
    let status = ana.json(&["status"]);
    assert_eq!((&status["people"], &status["coverage"]["answered"]), (&json!([]), &json!(0)));
    ana.ok(&["review", "end"]);
    assert_eq!(ana.json(&["result"])["coverage"]["people"], json!(0), "nobody has answered");
}

#[test]
fn a_facilitators_corrected_answers_count_until_the_review_is_finished() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    ana.ok(&["review", "open", "2026 H2", "--blind", "--assign", "me=S2,S3"]);
    let assigned = ana.ok(&["member", "list"]);
    assert!(assigned.contains("Staffing (2 questions)"), "{assigned}");
    ana.ok(&["answer", "S2", "3"]);
    let output = ana.ok(&["answer", "S1", "2"]);
    assert!(
        output.contains("S1 isn't assigned to you; your answer counts all the same"),
        "{output}"
    );
    let output = ana.ok(&["send"]);
    assert!(
        output.contains("1 of your 2 questions answered, and 1 answer to questions"),
        "{output}"
    );

    ana.ok(&["answer", "S2", "5"]);
    ana.ok(&["answer", "S1", "--clear"]);
    ana.ok(&["review", "end"]);
    let counted_value = || {
        let result = ana.json(&["result"]);
        assert_eq!(result["coverage"]["answered"], json!(1), "what was taken back is gone");
        result["ratings"]["staffing.capacity"].to_string()
    };
    let corrected = counted_value();
    assert!(corrected.contains('5'), "{corrected}");
    let output = ana.ok(&["answer", "S2", "1"]);
    assert!(output.contains("Saved and counted"), "{output}");
    let corrected = counted_value();
    assert!(corrected.contains('1'), "{corrected}");
    ana.ok(&["review", "finish", "--yes"]);
    let output = ana.run(&["send"]);
    assert!(output.code == 1 && output.err.contains("is finished"), "{output:?}");
    assert_eq!(counted_value(), corrected);
}

#[test]
fn future_dates_of_tests_are_refused_and_past_due_dates_need_a_decision() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = Device::new(temp_dir.path().join("ana"));
    ana.create_org("Harbour", "Ana");
    ana.create_assessment(FRAMEWORK, "Security");
    let open = ["review", "open", "2026 H2", "--open", "--due", "2020-01-01"];
    for (consent, code) in [(&[][..], 3), (&["--yes"], 0)] {
        let output = ana.run(&[&open[..], consent].concat());
        assert!(
            output.code == code && output.err.contains("1 January 2020 is in the past"),
            "{output:?}"
        );
    }
    ana.ok(&["answer", "S2", "3"]);
    let sheet = temp_dir.path().join("sheet.csv");
    std::fs::write(&sheet, "question,level,basis,date\nS2,4,tested,2999-01-01\n").unwrap();
    for args in [
        ["answer", "S2", "4", "--basis", "tested", "--date", "2999-01-01"].as_slice(),
        &["answer", "S2", "--evidence", "https://example.org/log", "--date", "2999-01-01"],
        &["import", sheet.to_str().unwrap(), "--yes"],
    ] {
        let output = ana.run(args);
        assert!(
            output.code != 0 && output.err.contains("1 January 2999 is in the future"),
            "{output:?}"
        );
    }
}
