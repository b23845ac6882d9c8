//! Ten people reply as people in companies do: with reasons, signatures, disclaimers and banners,
//! in English and German.

use std::{fs, path::Path};

use muster_core::navigation::screen::Screen;
use muster_scoring::answer::AnswerValue;

use super::User;

const REASONS: [[&str; 6]; 2] = [
    [
        ", not enough people",
        " - no budget since 2021",
        "",
        " the alarm list failed in October",
        "; only on paper, but we have 2FA and 24/7 cover",
        ". We wrote it down after the last audit, but nobody has looked at it since, and the new colleagues have never heard of it",
    ],
    [
        ", keine Vertretung",
        " – nur im Büro, aber nicht im Lager",
        "",
        " wir üben das nicht",
        ": Ziel für Q3, siehe L2 oben",
        ". Das wurde nach der letzten Prüfung aufgeschrieben, aber seitdem hat niemand hineingeschaut, und die Neuen kennen es nicht",
    ],
];

/// Name, text above the answers, and text below them. The last five write German.
const PEOPLE: [(&str, &str, &str); 10] = [
    (
        "Ida",
        "Hi Mara, here are mine.",
        "Best wishes,\nIda Berg\nChief Financial Officer\nSaltmere Ferries · +44 20 7946 0123",
    ),
    (
        "Omar",
        "See below.",
        "Omar Said | Operations\nPhone: +44 161 496 2012\nMobile: 07700 900123\nEmail: omar@example.com\n1 Dock Road, Manchester M1 4BT",
    ),
    (
        "Sue",
        "CAUTION: This email is from outside the organisation. Do not click links.",
        "Get Outlook for Android",
    ),
    (
        "Tom",
        "Mara,",
        "-- \nTom Hale, Level 3 Support\nLiverpool\nL3 1BP\n\nThis message is confidential. If you are not the intended recipient, do not copy it, but delete it. Registered in England, no. 1234567.",
    ),
    ("Uma", "Sorry for the delay!", "Sent from my iPhone"),
    (
        "Jens",
        "Hallo Mara,\n\nanbei meine Einschätzung.",
        "Mit freundlichen Grüßen\ni. A. Jens Roth\nLeiter Einkauf, Gebäude P2\nTel.: 040 123-4\nFax: 040 123-5\nE-Mail: jens@example.com",
    ),
    (
        "Katrin",
        "Moin,",
        "VG Katrin\n\nSitz der Gesellschaft: Hamburg\nRegistergericht: HRB 12345\nGeschäftsführung: Eva Holm",
    ),
    ("Lutz", "[EXTERN] Öffnen Sie keine Anhänge.", "Von meinem iPad gesendet"),
    (
        "Nele",
        "Liebe Mara,",
        "Nele\n\nDiese E-Mail ist vertraulich und nur für den Empfänger bestimmt. Hinweise nach Art. 13 Abs. 1 DSGVO: https://example.com/datenschutz",
    ),
    (
        "Piet",
        "Siehe unten.",
        "Gruß\nPiet\nAnfahrt mit der S1 bis Landungsbrücken\nBitte drucken Sie diese E-Mail nicht aus.",
    ),
];

const OUTLOOK: [&str; 2] = [
    "From: Mara <mara@example.com>\nSent: Tuesday, 2 March 2027 10:14\nTo: Me\nSubject: Review\n",
    "Von: Mara <mara@example.com>\nGesendet: Dienstag, 2. März 2027 10:14\nAn: Mich\nBetreff: Review\n",
];

/// Returns the level and the reason with which a person answers their `nth` question.
fn answer(person: usize, nth: usize) -> (usize, &'static str) {
    (1 + (person + 2 * nth) % 5, REASONS[person / 5][(person + nth) % 6])
}

/// Returns whether a level counts with this reason: punctuation sets it off, and it has no number
/// that could be a level.
fn is_clear(reason: &str) -> bool {
    !reason.trim_start().starts_with(char::is_alphabetic) && !reason.contains("2FA")
}

/// Breaks lines after 72 characters at most, as plain text has them.
fn wrap(text: &str) -> String {
    let mut wrapped = String::new();
    let mut width = 0;
    for word in text.split_inclusive([' ', '\n']) {
        if width + word.chars().count() > 72 {
            wrapped.push('\n');
            width = 0;
        }
        wrapped.push_str(word);
        width = if word.ends_with('\n') { 0 } else { width + word.chars().count() };
    }
    wrapped
}

/// Writes a reply: in plain text above the request, or in Outlook inside it.
fn write_reply(folder: &Path, person: usize, request: &str, references: &[String]) {
    let (name, above, below) = PEOPLE[person];
    let mut lines = Vec::new();
    let mut filled = request.to_owned();
    for (nth, reference) in references.iter().enumerate() {
        let (level, reason) = answer(person, nth);
        lines.push(format!("{reference}: {level}{reason}"));
        let prompt = request.lines().rfind(|it| it.starts_with(&format!("{reference} "))).unwrap();
        filled = filled.replacen(prompt, &format!("{prompt} {level}{reason}"), 1);
    }
    let (kind, body) = if person.is_multiple_of(2) {
        let own = wrap(&format!("{above}\n\n{}\n\n{below}", lines.join("\n")));
        let quoted = wrap(request).replace('\n', "\n> ");
        ("plain", format!("{own}\n\nOn 2 March 2027 at 10:14, Mara wrote:\n> {quoted}"))
    } else {
        let text = format!("{above}\n\n{below}\n\n{}\n{filled}", OUTLOOK[person / 5]);
        ("html", text.replace('<', "&lt;").replace('\n', "<br>\n"))
    };
    let mail = format!(
        "From: {name}@example.com\nSubject: RE: Review\nContent-Type: text/{kind}; charset=utf-8\n\n{body}"
    );
    fs::write(folder.join(format!("{name}.eml")), mail).unwrap();
}

/// Returns the reference of each scored question of `name`, and its recorded level and note.
fn recorded(mara: &User, name: &str) -> Vec<(String, Option<(AnswerValue, String)>)> {
    let workspace = mara.workspace();
    let review = mara.workspace().current_review().unwrap();
    let framework = workspace.framework_of(review).unwrap();
    let member = workspace.members.values().find(|it| it.name == name).unwrap().id;
    let scored = review
        .questions_of(framework, member)
        .into_iter()
        .filter(|it| framework.scale_of(it).is_some());
    scored
        .map(|question| {
            (
                question.reference.clone(),
                review
                    .answer_of(member, &question.id)
                    .map(|it| (it.value.clone(), it.note.clone())),
            )
        })
        .collect()
}

fn level(number: usize) -> AnswerValue {
    AnswerValue::Option(format!("level{number}").parse().unwrap())
}

/// Adds the ten, and opens the dialog that asks them.
fn ask_all(home: &Path) -> User {
    let mut mara = User::start(home);
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    let list = PEOPLE.map(|(name, ..)| format!("{name} <{name}@example.com>"));
    mara.type_into("Paste names and addresses", &list.join("\n"));
    mara.give_names();
    let areas = ["Management", "Finance", "HR", "IT", "Facilities"];
    mara.choose_areas(&PEOPLE.map(|(name, ..)| name), &areas.repeat(2));
    mara.click_each(&["Email", "Add 10 people", "Ask 10 people"]);
    mara.wait("the drafts", |it| crate::shows(it, "Options"));
    mara.click_each(&["Options", "In the browser"]);
    mara
}

#[test]
fn ten_emails_are_read_to_the_end_and_one_click_records_every_clear_level_with_its_reason() {
    let home = tempfile::tempdir().unwrap();
    let replies = tempfile::tempdir().unwrap();
    let mut mara = ask_all(home.path());
    let mut count = 0;
    for (person, (name, ..)) in PEOPLE.into_iter().enumerate() {
        let request = mara.copy(&format!("Copy the text for {name}"));
        let references: Vec<_> = recorded(&mara, name).into_iter().map(|(id, _)| id).collect();
        write_reply(replies.path(), person, &request, &references);
        count += (0..references.len()).filter(|it| is_clear(answer(person, *it).1)).count();
    }
    mara.click("I have sent these 10 emails");
    mara.sees("Asked · ");
    mara.drop_file(replies.path());
    mara.sees("Chief Financial Officer");
    assert!(!crate::shows(&mara.window, &format!("Record {count} answers")), "some are unread");
    mara.read_replies();
    mara.click(&format!("Record {count} answers"));
    mara.sees(&format!("{count} answers recorded"));
    for (person, (name, ..)) in PEOPLE.into_iter().enumerate() {
        for (nth, (reference, given)) in recorded(&mara, name).into_iter().enumerate() {
            let (number, reason) = answer(person, nth);
            let note = reason.trim_start_matches(|it: char| !it.is_alphabetic());
            let expected = is_clear(reason).then(|| (level(number), note.to_owned()));
            assert_eq!(given, expected, "{name}, {reference}");
        }
    }
}

#[test]
fn an_unclear_line_waits_across_a_restart_and_goes_with_an_undo() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = ask_all(home.path());
    let request = mara.copy("Copy the text for Ida");
    mara.click("Close");
    mara.sees("Not marked as sent");
    let reply = request.replacen(":\n", ": 4\n", 1).replacen(":\n", ": 2 or 3\n", 1);
    mara.paste(&reply);
    mara.click("Record 1 answer");
    mara.sees("Check 1 unclear line");
    mara.click("Undo");
    mara.wait("no line", |it| !crate::shows(it, "Check 1 unclear line"));
    mara.paste(&reply);
    // What was withdrawn returns only if she says so.
    mara.click_each(&["Use this reply’s answers", "Record 1 answer"]);
    mara.sees("Check 1 unclear line");

    let mut mara = mara.return_after(1);
    mara.click_each(&["Collect", "Check 1 unclear line"]);
    mara.sees("2 or 3");
    mara.click_each(&["Answer: Security strategy", "3 Defined", "Record 1 answer"]);
    mara.sees("1 answer recorded");
    assert_eq!(recorded(&mara, "Ida")[1].1, Some((level(3), "2 or 3".to_owned())));
    assert!(!crate::shows(&mara.window, "Check 1 unclear line"));
}

#[test]
fn a_reply_after_the_end_of_collecting_needs_no_further_click() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = ask_all(home.path());
    let [first, late] = ["Ida", "Omar"]
        .map(|it| mara.copy(&format!("Copy the text for {it}")).replacen(":\n", ": 4\n", 1));
    mara.click("Close");
    mara.sees("Not marked as sent");
    mara.paste(&first);
    mara.click_each(&["Record 1 answer", "End collecting", "End now"]);
    mara.wait("the next page", |it| it.state().state().screen != Screen::Collect);
    mara.click("Collect");
    mara.sees("Omar");
    mara.paste(&late);
    mara.click("Record 1 answer");
    mara.wait("Collect", |it| !crate::shows(it, "Record 1 answer"));
    let inputs = mara.workspace().current_review().unwrap().inputs.as_ref().unwrap();
    assert_eq!(inputs.answers.values().map(|it| it.len()).sum::<usize>(), 2);
    assert!(!crate::shows_text(&mara.window, "late"));
}

#[test]
fn finishing_mentions_unclear_lines_and_leads_to_them() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = ask_all(home.path());
    let request = mara.copy("Copy the text for Ida");
    mara.click("Close");
    mara.sees("Not marked as sent");
    mara.paste(&request.replacen(":\n", ": 4\n", 1).replacen(":\n", ": 2 or 3\n", 1));
    mara.click("Record 1 answer");
    mara.sees("Check 1 unclear line");
    mara.click("End collecting");
    mara.sees("Unclear answers from Ida");
    mara.click("End now");
    mara.wait("the next page", |it| it.state().state().screen != Screen::Collect);
    mara.click_each(&["Result", "Finish review"]);
    mara.sees("1 unclear line in a reply");
    mara.click("Take a look");
    mara.sees("2 or 3");
}
