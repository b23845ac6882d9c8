//! 25 people who install nothing: from a list of names to their answers in the company's form, and
//! they hear back.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
    fs::{self, File},
    io,
    ops::Range,
    path::Path,
};

use muster_scoring::answer::AnswerValue;
use muster_system::local_time;

use super::{User, assert_no_warnings, leader::asked_about_network};

const LINK: &str = "https://forms.example.com/r/100001";

/// The job title of each person, and the section that they should be sent to.
const JOBS: [(&str, &str); 25] = [
    ("CEO", "Management"),
    ("CFO", "Finance"),
    ("Head of HR", "HR"),
    ("Head of IT", "IT"),
    ("Facilities Manager", "Facilities"),
    ("COO", "Management"),
    ("Controller", "Finance"),
    ("Recruiter", "HR"),
    ("System Administrator", "IT"),
    ("Plant Manager", "Operations"),
    ("Security Analyst", "Security"),
    ("Network Engineer", "IT"),
    ("Head of Purchasing", "Finance"),
    ("Office Manager", "Facilities"),
    ("Managing Director", "Management"),
    ("Network Marketing Lead", "Other"),
    ("Data Protection Officer", "Other"),
    ("Fleet Manager", "Other"),
    ("Head of Sales", "Other"),
    ("Legal Counsel", "Other"),
    ("Marketing Manager", "Other"),
    ("Head of Logistics", "Operations"),
    ("Compliance Officer", "Other"),
    ("Team Lead", "Other"),
    ("Executive Assistant", "Other"),
];
/// The one who answers every section.
const GUESSER: usize = 15;
/// Those who work in IT.
const IN_IT: [&str; 3] = ["Omar Park", "Tom Berg", "Tom Said"];

/// Returns the name and the address of a person.
fn person(index: usize) -> (String, String) {
    let first = ["Ida", "Omar", "Sue", "Tom", "Uma"][index % 5];
    let last = ["Berg", "Said", "Park", "Hale", "Roth"][index / 5];
    (format!("{first} {last}"), format!("{first}.{last}@example.com"))
}

/// A field of the form, as Quick Import makes it.
struct Field {
    title: String,
    choices: Vec<String>,
}

impl Field {
    fn is_in(&self, section: &str) -> bool {
        self.title.ends_with(&format!("({section})"))
    }

    fn level(&self, number: usize) -> Option<&str> {
        self.choices.iter().map(String::as_str).find(|it| it.starts_with(&format!("{number} ")))
    }
}

/// Saves the questions for Microsoft Forms, and reads the numbered fields with their lettered
/// choices.
fn save_form(mara: &mut User) -> Vec<Field> {
    let mut archive =
        zip::ZipArchive::new(File::open(mara.save("Save the questions…")).unwrap()).unwrap();
    let xml = io::read_to_string(archive.by_name("word/document.xml").unwrap()).unwrap();
    let mut fields: Vec<Field> = Vec::new();
    for paragraph in xml.split("</w:p>") {
        let text: String =
            paragraph.split('<').filter_map(|it| Some(it.split_once('>')?.1)).collect();
        let text = text.replace("&apos;", "'").replace("&quot;", "\"").replace("&amp;", "&");
        match text.split_once(". ") {
            Some((number, title)) if number.parse::<usize>().is_ok() => {
                fields.push(Field { title: title.to_owned(), choices: Vec::new() });
            }
            Some((letter, choice)) if letter.len() == 1 => {
                fields.last_mut().unwrap().choices.push(choice.to_owned());
            }
            Some(_) | None => {}
        }
    }
    fields
}

/// Adds the people, and returns the form.
fn prepare_form(mara: &mut User) -> Vec<Field> {
    mara.click_each(&["Assess with others", "Start review", "Add people"]);
    let line = |(index, (title, _))| {
        let (name, address) = person(index);
        format!("{name}, {title}, {address}")
    };
    mara.paste(&JOBS.into_iter().enumerate().map(line).collect::<Vec<_>>().join("\n"));
    mara.give_names();
    mara.sees("9 people need an area");
    mara.click_each(&["Choose Other for the rest", "Form"]);
    mara.follow_blue(&["Add and ask"]);
    mara.sees("The form, not Muster, verifies who answered.");
    assert!(!mara.read().contains(&person(0).1), "no address comes before the form is saved");
    save_form(mara)
}

fn answer_own(mara: &mut User) {
    mara.follow_blue(&["Start answering"]);
    mara.answer_all(2);
    mara.click("Finish");
}

/// Sends the one mail to `n` people from webmail. Returns its addresses and its text.
fn send(mara: &mut User, n: usize) -> (String, String) {
    mara.click_each(&["Options", "In the browser"]);
    let addresses = mara.copy("Copy the addresses for Bcc");
    assert_eq!(addresses.split(", ").count(), n);
    let text = mara.copy(&format!("Copy the text for {n} people"));
    mara.click("I have sent this email");
    (addresses, text)
}

/// Returns the one section that `mail` names for a person.
fn section_in(mail: &str, index: usize) -> &str {
    let lines: Vec<_> = mail.lines().filter(|it| it.contains(&person(index).0)).collect();
    let [line] = lines[..] else { panic!("{lines:?} in {mail}") };
    let (section, _) = line.strip_prefix("- ").unwrap().split_once(" (about ").unwrap();
    assert_eq!(section, JOBS[index].1);
    section
}

/// Writes the export of the form. `fill` returns what a person enters in a field.
fn write_export<'a>(
    form: &'a [Field],
    people: Range<usize>,
    path: &Path,
    fill: impl Fn(usize, &'a Field) -> Option<&'a str>,
) {
    let quote = |cell: &str| format!(",\"{}\"", cell.replace('"', "\"\""));
    let mut text = "ID,Completion time,Email,Name".to_owned();
    text.extend(form.iter().map(|it| quote(&it.title)));
    for index in people {
        let (name, address) = person(index);
        write!(text, "\n{index},{} 00:00:00,anonymous,,{name},{address}", local_time::today())
            .unwrap();
        text.extend(form[2..].iter().map(|it| quote(fill(index, it).unwrap_or_default())));
    }
    fs::write(path, text).unwrap();
}

/// Each of `people` gives level 2 in the section that `mail` names. The guesser gives level 1 in
/// all others. Writes the export, and returns the number of answers that were asked for.
fn export(form: &[Field], mail: &str, people: Range<usize>, path: &Path) -> usize {
    let is_own = |index, field: &Field| field.is_in(section_in(mail, index));
    write_export(form, people.clone(), path, |index, field| {
        if is_own(index, field) {
            field.level(2)
        } else {
            field.level(1).filter(|_| index == GUESSER)
        }
    });
    let count = |index| form.iter().filter(|it| it.level(2).is_some() && is_own(index, it)).count();
    people.map(count).sum()
}

/// Returns the levels of each guest who has answered.
fn levels_of_guests(mara: &User) -> BTreeMap<String, Vec<String>> {
    let workspace = mara.workspace();
    let review = workspace.current_review().unwrap();
    let mut all = BTreeMap::<_, Vec<_>>::new();
    for lane in review.lanes.values().filter(|it| Some(it.member) != workspace.me) {
        for question in lane.answers.keys() {
            let answer = review.answer_of(lane.member, question).unwrap();
            let AnswerValue::Option(level) = &answer.value else { panic!("{answer:?}") };
            all.entry(workspace.members[&lane.member].name.clone())
                .or_default()
                .push(level.to_string());
        }
    }
    all
}

#[test]
fn twenty_five_people_answer_in_a_form_and_hear_back() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    let form = prepare_form(&mut mara);
    let sections: BTreeSet<_> =
        form[2..].iter().map(|it| it.title.rsplit_once(" (").unwrap().1).collect();
    assert_eq!(sections.len(), 8, "{sections:?}");
    assert_eq!(asked_about_network(&mara), IN_IT);
    mara.type_into("Link to the form", LINK);
    let (_, request) = send(&mut mara, 25);
    mara.sees("Asked · ");

    let mut mara = mara.return_after(7);
    let file = home.path().join("responses.csv");
    let answers = export(&form, &request, 0..25, &file);
    mara.sees("Asked · 7 days ago");
    mara.drop_file(&file);
    mara.sees("Responses to the form");
    mara.sees("Uma Roth");
    mara.sees("that the person wasn’t asked: row 17 (Ida Hale)");
    mara.follow_blue(&[&format!("Record {answers} answers")]);
    answer_own(&mut mara);
    mara.click_each(&["End collecting", "End now", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    // None of the guesses counts, not even where another section repeats one of her own questions.
    assert_eq!(levels_of_guests(&mara)["Ida Hale"], ["level2"; 2]);
    assert_eq!(
        mara.workspace().current_review().unwrap().inputs.as_ref().unwrap().answers.len(),
        46
    );
    assert_eq!(mara.tier(), "Early-Stage");
    // Dropping the file is a step too. A mail program saves four clicks.
    assert_eq!(mara.take_clicks() + 1, 21);
    mara.click_each(&["More details…", "Tell everyone…"]);
    let (_, thanks) = send(&mut mara, 25);
    assert!(thanks.contains(&mara.tier()) && !thanks.contains("Ida"), "{thanks}");
    assert!(
        thanks.contains("highest: Early-Stage, ") && thanks.contains("needs attention first"),
        "{thanks}"
    );
    assert_eq!(mara.take_clicks(), 7);
    assert_no_warnings();

    review_again(mara.return_after(190), &file);
    let awaited = "Still waiting for answers from Tom Roth and Uma Roth";
    assert_eq!(super::user::warnings(), [awaited.to_owned()].into());
}

/// The form asks again. Tom Roth answers only one question, and Uma Roth none.
fn review_again(mut mara: User, file: &Path) {
    mara.sees("The next review is due");
    let before = levels_of_guests(&mara);
    mara.follow_home("Start the next review");
    mara.follow_blue(&["Ask 25 people"]);
    let form = save_form(&mut mara);
    assert_eq!(asked_about_network(&mara), IN_IT);
    mara.sees("25 people get the link");
    mara.type_into("Link to the form", LINK);
    let (_, request) = send(&mut mara, 25);

    let mut mara = mara.return_after(7);
    write_export(&form, 0..24, file, |index, field| {
        let mut own = form.iter().filter(|it| it.is_in(section_in(&request, index)));
        let place = own.position(|it| it.title == field.title)?;
        if place == 0 { field.level(3) } else { field.level(2).filter(|_| index != 23) }
    });
    let mut expected: BTreeMap<_, _> =
        before.iter().map(|(name, levels)| (name.clone(), levels.len())).collect();
    expected.remove("Uma Roth");
    expected.insert("Tom Roth".to_owned(), 1);
    mara.sees("Asked · 7 days ago");
    mara.drop_file(file);
    mara.sees("Responses to the form");
    mara.follow_blue(&[&format!("Record {} answers", expected.values().sum::<usize>())]);
    mara.follow_blue(&["Start answering", "Finish"]);
    mara.click("End collecting");
    mara.sees("Still waiting for answers from Tom Roth and Uma Roth");
    mara.click_each(&["End now", "Result", "Finish review", "Sign and finish"]);
    mara.sees("Start the next review");
    let after = levels_of_guests(&mara);
    assert_eq!(
        after.iter().map(|(name, levels)| (name.clone(), levels.len())).collect::<BTreeMap<_, _>>(),
        expected
    );
    assert_eq!(after.values().flatten().filter(|it| *it == "level3").count(), 24);
    assert_eq!(mara.take_clicks() + 1, 18);
}

#[test]
fn a_wrong_link_is_put_right_and_only_those_who_can_still_answer_are_reminded() {
    let home = tempfile::tempdir().unwrap();
    let mut mara = User::start(home.path());
    let form = prepare_form(&mut mara);
    mara.type_into("Link to the form", LINK.trim_end_matches('1'));
    mara.click_each(&["Options", "In the browser"]);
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
    mara.click_each(&["Mark Tom Roth as “Declined”", "Done"]);
    for text in ["Bounced · ", "“I would rather not take part.”", "“Back on Monday.”"] {
        mara.sees(text);
    }
    let file = home.path().join("responses.csv");
    let first = export(&form, &request, 0..15, &file);
    mara.drop_file(&file);
    mara.click(&format!("Record {first} answers"));
    answer_own(&mut mara);
    mara.click("Remind 8 people");
    let (addresses, reminder) = send(&mut mara, 8);
    assert!(addresses.contains("Sue.Roth") && !addresses.contains("Tom.Roth"), "{addresses}");
    assert!(reminder.contains("Answers were due on") && reminder.contains(LINK), "{reminder}");
    mara.sees("Reminded · ");
    let rest = export(&form, &request, 0..23, &file) - first;
    mara.drop_file(&file);
    mara.click(&format!("Record {rest} answers"));
    mara.wait("all replies", |it| {
        crate::shows(it, "Ask again: Uma Roth") && !crate::shows_text(it, "Reminded · ")
    });
    mara.click("End collecting");
    mara.sees("Still waiting for answers from");
}
