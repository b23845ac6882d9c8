//! 25 people who install nothing: from a list of names to their answers in the company's form, and they hear back.

use std::{collections::BTreeMap, fs, ops::Range, path::Path};

use muster_system::local_time;

use super::{User, assert_no_warnings};

const LINK: &str = "https://survey.example.com/100001";

/// Returns the name and the address of a person.
fn person(index: usize) -> (String, String) {
    let first = ["Ida", "Omar", "Sue", "Tom", "Uma"][index % 5];
    let last = ["Berg", "Said", "Park", "Hale", "Roth"][index / 5];
    (format!("{first} {last}"), format!("{first}.{last}@example.com"))
}

/// Adds the people, and returns the file for the form.
fn prepare_form(mara: &mut User) -> String {
    mara.click_each(&["Assess with others", "Start review"]);
    mara.click("Add people");
    let list: Vec<_> =
        (0..25).map(person).map(|(name, address)| format!("{name}, {address}")).collect();
    mara.type_into("Paste names and addresses", &list.join("\n"));
    mara.give_names();
    mara.click_each(&["Form", "Add 25 people", "Ask 25 people", "LimeSurvey"]);
    mara.sees("The form, not Muster, verifies who answered.");
    assert!(!mara.read().contains(&person(0).1), "no address comes before the form is saved");
    fs::read_to_string(mara.save("Save the questions…")).unwrap()
}

fn answer_own(mara: &mut User) {
    mara.follow_blue(&["Start answering"]);
    mara.answer_all(2);
    mara.click("Finish");
}

/// Sends the one mail to `n` people from webmail. Returns its addresses and its text.
fn send(mara: &mut User, n: usize) -> (String, String) {
    mara.click("In the browser");
    let addresses = mara.copy("Copy the addresses for Bcc");
    assert_eq!(addresses.split(", ").count(), n);
    let text = mara.copy(&format!("Copy the text for {n} people"));
    mara.click("I have sent this email");
    (addresses, text)
}

/// Plays the form tool: each of `people` chooses the part that `mail` names, and level 2 in every question that is
/// shown. Writes the export, and returns the number of answers.
fn export(survey: &str, mail: &str, people: Range<usize>, path: &Path) -> usize {
    let rows: Vec<Vec<&str>> = survey.lines().map(|it| it.split('\t').collect()).collect();
    let fields: Vec<_> =
        rows.chunk_by(|_, next| next[0] == "A").filter(|it| it[0][0] == "Q").collect();
    let headings: Vec<_> = fields.iter().map(|it| it[0][4]).collect();
    let mut lines = vec![format!("Response ID,Date submitted,\"{}\"", headings.join("\",\""))];
    let mut answers = 0;
    for index in people {
        let (name, address) = person(index);
        let line = mail.lines().find(|it| it.contains(&name)).unwrap();
        assert!(line.contains("about 10 minutes") || line.contains("about 15 minutes"), "{line}");
        let part = fields[2].iter().find(|it| line.contains(it[4])).unwrap();
        let mut cells = vec![name.as_str(), &address, part[4]];
        for field in &fields[3..] {
            let is_shown = field[0][3] == "1" || field[0][3].contains(part[2]);
            cells.push(
                field[1..].iter().find(|it| is_shown && it[2] == "L2").map_or("", |it| it[4]),
            );
        }
        let given = cells[3..].iter().filter(|it| !it.is_empty()).count();
        assert!((6..=10).contains(&given), "{name} meets {given} questions");
        answers += given;
        lines.push(format!("{index},{} 00:00:00,\"{}\"", local_time::today(), cells.join("\",\"")));
    }
    fs::write(path, lines.join("\n")).unwrap();
    answers
}

#[test]
fn twenty_five_people_answer_in_a_form_and_hear_back() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    let survey = prepare_form(&mut mara);
    mara.type_into("Link to the form", LINK);
    let (_, request) = send(&mut mara, 25);
    mara.sees("Asked · ");

    let mut mara = mara.return_after(7);
    let file = home.path().join("responses.csv");
    let answers = export(&survey, &request, 0..25, &file);
    mara.sees("Asked · 7 days ago");
    mara.drop_file(&file);
    mara.sees("Responses to the form");
    mara.sees("Uma Roth");
    mara.click(&format!("Record {answers} answers"));
    answer_own(&mut mara);
    mara.click_each(&["End collecting", "End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    let inputs = mara.workspace().current_review().unwrap().inputs.as_ref().unwrap();
    assert_eq!(inputs.answers.values().filter(|it| it.len() >= 5).count(), 46);
    assert_eq!(mara.tier(), "Early-Stage");
    // Dropping the file is a step too. A mail program saves two clicks.
    assert_eq!(mara.take_clicks() + 1, 21);
    mara.click("Thank everyone…");
    let (_, thanks) = send(&mut mara, 25);
    assert!(thanks.contains(&mara.tier()) && !thanks.contains("Ida"), "{thanks}");
    assert!(
        thanks.contains("highest: Early-Stage, ") && thanks.contains("needs attention first"),
        "{thanks}"
    );
    assert_eq!(mara.take_clicks(), 5);
    assert_no_warnings();

    review_again(mara.return_after(190), &file);
    assert_eq!(super::user::warnings(), ["No answers yet from Uma Roth".to_owned()].into());
}

/// Returns a person's `row` of the export as they submit it today, with only their first answer, which is now level 3.
fn report_one_change(row: &str) -> String {
    let (_, quoted) = row.split_once('"').unwrap();
    let mut cells: Vec<&str> = quoted.trim_end_matches('"').split("\",\"").collect();
    let answers = &mut cells[3..];
    let first = answers.iter().position(|it| !it.is_empty()).unwrap();
    answers.fill("");
    answers[first] = "3 = Defined";
    format!("\n99,{} 00:00:00,\"{}\"", local_time::today(), cells.join("\",\""))
}

/// The same form is used again, and still has the old responses. One person never answers, the others report a change.
fn review_again(mut mara: User, file: &Path) {
    let count_answers = |mara: &User| {
        let workspace = mara.workspace();
        let lanes = workspace.current_review().unwrap().lanes.values();
        let of_guests =
            lanes.filter(|it| Some(it.member) != workspace.me && !it.answers.is_empty());
        of_guests
            .map(|it| (workspace.members[&it.member].name.clone(), it.answers.len()))
            .collect::<BTreeMap<_, _>>()
    };
    mara.sees("Next security review");
    let mut expected = count_answers(&mara);
    expected.remove("Uma Roth");
    mara.click_each(&["Start the review: Next security review", "Ask 25 people"]);
    mara.save("Save the questions…");
    mara.sees("25 people get the link");
    mara.type_into("Link to the form", LINK);
    send(&mut mara, 25);

    let mut mara = mara.return_after(7);
    let old = fs::read_to_string(file).unwrap();
    let new: String = old.lines().skip(1).take(24).map(report_one_change).collect();
    fs::write(file, old + &new).unwrap();
    mara.sees("Asked · 7 days ago");
    mara.drop_file(file);
    mara.sees("sent before this review");
    mara.sees("Record 24 answers");
    let record = format!("Record {} answers", expected.values().sum::<usize>());
    mara.follow_blue(&["Keep the rest as last time", &record]);
    mara.follow_blue(&["Start answering", "Finish"]);
    mara.click_each(&["End collecting", "End now", "Result", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    assert_eq!(count_answers(&mara), expected);
    assert_eq!(mara.take_clicks() + 1, 18);
}

#[test]
fn a_wrong_link_is_put_right_and_only_those_who_can_still_answer_are_reminded() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    let survey = prepare_form(&mut mara);
    mara.type_into("Link to the form", LINK.trim_end_matches('1'));
    mara.click("In the browser");
    assert!(!mara.copy("Copy the text for 25 people").contains(LINK));
    mara.type_into("Link to the form", "1");
    let (_, request) = send(&mut mara, 25);
    assert!(request.contains(LINK), "{request}");
    mara.sees("Due on");

    let mut mara = mara.return_after(20);
    mara.click("Collect");
    let mails = tempfile::tempdir().unwrap();
    for (name, from, rest) in [
        ("1.eml", "postmaster", "\nUma.Roth@example.com is unknown."),
        ("2.eml", "Tom.Roth", "\nI would rather not take part."),
        ("3.eml", "Sue.Roth", "Auto-Submitted: auto-replied\n\nBack on Monday."),
    ] {
        fs::write(
            mails.path().join(name),
            format!("From: {from}@example.com\nSubject: Re\n{rest}"),
        )
        .unwrap();
    }
    mara.drop_file(mails.path());
    mara.click_each(&["Reply from Tom Roth", "Mark Tom Roth as “Declined”", "Done"]);
    for text in ["Bounced · ", "“I would rather not take part.”", "“Back on Monday.”"] {
        mara.sees(text);
    }
    let file = home.path().join("responses.csv");
    let first = export(&survey, &request, 0..15, &file);
    mara.drop_file(&file);
    mara.click(&format!("Record {first} answers"));
    answer_own(&mut mara);
    mara.click("Remind 8 people");
    let (addresses, reminder) = send(&mut mara, 8);
    assert!(addresses.contains("Sue.Roth") && !addresses.contains("Tom.Roth"), "{addresses}");
    assert!(reminder.contains("Answers were due on") && reminder.contains(LINK), "{reminder}");
    mara.sees("Reminded · ");
    let rest = export(&survey, &request, 0..23, &file) - first;
    mara.drop_file(&file);
    mara.click(&format!("Record {rest} answers"));
    mara.wait("all replies", |it| {
        crate::shows(it, "Ask again: Uma Roth") && !crate::shows_text(it, "Reminded · ")
    });
    mara.click("End collecting");
    mara.sees("No answers yet from");
}
