//! A head of security with a quarter of an hour: from the first start to a result for the board.

use super::{User, assert_no_warnings, board};

#[test]
fn a_person_alone_gets_a_result_for_the_board() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click("Find out: 16 questions, about 20 minutes");
    mara.sees("Is it clear to everyone who is accountable for security?");
    assert_eq!(mara.take_clicks(), 1);
    let mut seen = mara.read();
    assert_eq!(mara.answer_all(3), 16);
    seen += &mara.read();

    mara.click("See the result");
    mara.sees("Strategic");
    seen += &mara.read();
    mara.click("Share");
    mara.give_names();
    seen += &mara.read();
    let page = mara.save("Save the page");
    assert!(mara.take_clicks() <= 4);
    for word in [
        "submit",
        "reveal",
        "collecting",
        "blind",
        "recovery code",
        "facilitator",
        "respondent",
        "fingerprint",
        "relay",
        "keychain",
        "passphrase",
        "bundle",
        "coverage",
    ] {
        assert!(!seen.to_lowercase().contains(word), "“{word}” is in: {seen}");
    }

    let bytes = std::fs::read(page).unwrap();
    assert!(!mara.read().contains("issuer code"));
    let synced = mara.window.state().node_state().workspaces.values().next().unwrap();
    let code = muster_report::IssuerCode::of(synced.workspace.device);
    muster_report::signed_file::check_report(&bytes, Some(code)).unwrap();
    assert!(bytes.starts_with(b"%PDF"));
    assert_no_warnings();
}

#[test]
fn the_blue_buttons_lead_to_a_summary_and_slides_with_a_fix_for_each_finding() {
    for level in [1, 2] {
        let home = tempfile::tempdir().unwrap();
        let mut mara = User::start(home.path());
        mara.follow_blue(&["Find out: 16 questions, about 20 minutes"]);
        mara.answer_all(level);
        mara.take_clicks();
        mara.follow_blue(&["See the result", "Share"]);
        mara.give_names();
        let page = board::read_page(&mut mara);
        mara.save("Save the page");
        assert!(mara.take_clicks() <= 4);
        mara.click("Slides");
        let slides = board::read_slides(&mara.save("Save the slides"));
        board::assert_advises(&page, &mara.plan());
        board::assert_advises(&slides, &mara.plan());
    }
    assert_no_warnings();
}

#[test]
fn a_correction_counts_until_the_review_is_finished() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(3);
    mara.sees("Strategic");
    mara.click("My answers");
    mara.answer_all(1);
    mara.click("See the result");
    mara.click("Finish review");
    mara.give_names();
    mara.click("Sign and finish");
    mara.sees("Start the next review");
    assert_eq!(mara.tier(), "Early-Stage");
}

#[test]
fn an_estimate_is_continued_with_colleagues_in_the_same_review() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.click("Find out: 16 questions, about 20 minutes");
    mara.answer_all(3);
    mara.click("See the result");
    mara.sees("Estimate");
    assert!(!mara.read().contains("Finish review"));
    mara.click("Assess with others");
    mara.follow_blue(&["Add people"]);
    mara.sees("With colleagues, the review keeps your answers and asks all 46 questions");
    mara.paste("Ida Berg <ida@example.com>");
    mara.give_names();
    // The short form has no question for HR.
    mara.click_each(&["HR: Ida Berg", "Email"]);
    mara.click("Add 1 person");
    mara.sees("Not asked yet");
    let review = mara.workspace().current_review().unwrap();
    assert!(review.due.is_some() && !review.is_short_form());
    assert_eq!(mara.workspace().reviews.len(), 1);
}

#[test]
fn colleagues_can_be_asked_after_finishing_without_answering_again() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(3);
    mara.click("Finish review");
    mara.give_names();
    mara.click_each(&["Sign and finish", "Ask more people"]);
    mara.sees("Add people");
    mara.click("My answers");
    mara.sees("0 changed, 46 as in");
}

#[test]
fn the_next_review_asks_again_about_what_was_fixed() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(2);
    mara.click("Finish review");
    mara.give_names();
    mara.click_each(&["Sign and finish", "Plan", "Fixed: Backup and restore"]);
    mara.sees("1 fixed");

    let mut mara = mara.return_after(190);
    mara.follow_home("Start the next review");
    mara.sees("since fixed");
    mara.sees("0 changed, 45 as in");
    mara.follow_blue(&["Next open question"]);
    mara.choose_level(3);
    mara.follow_blue(&["See the result", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    assert_eq!(mara.plan().count_findings(), "5 open · 1 fixed");
}

#[test]
fn the_blue_buttons_of_a_second_review_put_what_has_collapsed_first() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(2);
    mara.follow_blue(&["Finish review"]);
    mara.give_names();
    mara.follow_blue(&["Sign and finish"]);
    mara.sees("Start the next review");
    let fixed: Vec<_> = mara.plan().findings.into_iter().map(|it| it.finding.title).collect();
    let collapsed = ["Network separation", "Physical access control", "Intrusion detection"];

    let mut mara = mara.return_after(190);
    mara.follow_home("Start the next review");
    mara.change_each(|title| match title {
        _ if fixed.iter().any(|it| it == title) => 3,
        _ if collapsed.contains(&title) => 1,
        _ => 2,
    });
    mara.follow_blue(&["See the result"]);
    mara.sees("Rated lower: Network separation");
    mara.sees("36 more subjects are below level 3.");
    mara.follow_blue(&["Finish review", "Sign and finish", "Share"]);
    let plan = mara.plan();
    assert_eq!(plan.count_findings(), "5 open · 5 fixed");
    assert!(plan.findings.iter().map(|it| &it.finding.title).take(3).eq(collapsed));
    let page = board::read_page(&mut mara);
    board::assert_says(
        &page,
        &collapsed.map(|it| format!("High {it}")).each_ref().map(String::as_str),
    );
    board::assert_says(&page, &["is still Early-Stage", "36 more subjects", ", 5 of 5"]);
    assert_no_warnings();
}

#[test]
fn her_own_sections_are_typed_on_result() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(2);
    mara.click("Add your own sections to the report");
    mara.type_into("Your own sections of the report", "# Scope");
    mara.click("Show Staffing");
    mara.wait("the sections in the report", |window| {
        let workspace = &window.state().node_state().workspaces.values().next().unwrap().workspace;
        workspace.written_paragraphs(workspace.current_review().unwrap()).values().eq(["# Scope"])
    });
}

#[test]
fn a_paragraph_is_saved_when_another_dimension_takes_its_place() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    mara.assess_alone(2);
    mara.click_each(&["Show Leadership", "Write a paragraph for the report"]);
    mara.type_into("Paragraph on Leadership", "The board has a new chair.");
    mara.click("Show Staffing");
    mara.wait("the paragraph in the report", |window| {
        let workspace = &window.state().node_state().workspaces.values().next().unwrap().workspace;
        workspace
            .written_paragraphs(workspace.current_review().unwrap())
            .values()
            .eq(["The board has a new chair."])
    });
}
