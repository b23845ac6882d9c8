//! Tests of the reply parser with short texts, each with the expected answers.

use super::{AnswerForm, AskedLevel, AskedQuestion, AskedQuestions};
use crate::response::tests::summary;

/// The request that the replies answer.
const MAIL: &str = "\
Hello Ben,

The board would like to hear from you.

S1:
S2:
S3:

Staffing

S1  Is the security team large enough for its tasks?
1 = Ad hoc: Nobody knows how many people the tasks need.
2 = Partial: The need is known for some of the tasks, at least
3 = Defined: The need is known and 3 of 4 positions are filled.

S2  Do employees report suspicious e-mails?
1 = Ad hoc: Few do, and there is no address for it.
2 = Partial: There is an address that some of them know.
3 = Defined: Everybody knows the address.

S3  What should the security team do next?

Regards, Ana
";
const HEADER: &str =
    "From: Ana <ana@example.org>\nSent: 5 April 2027\nTo: Ben\nSubject: Review\n\n";

fn level(number: &str, labels: &[&str], description: &str) -> AskedLevel {
    AskedLevel {
        number: number.to_owned(),
        labels: labels.iter().map(|it| (*it).to_owned()).collect(),
        descriptions: vec![description.to_owned()],
    }
}

fn question(name: &str, text: &str, levels: &[(&[&str], &str)]) -> AskedQuestion {
    let numbered = levels.iter().enumerate();
    let levels: Vec<AskedLevel> =
        numbered.map(|(at, (labels, text))| level(&(at + 1).to_string(), labels, text)).collect();
    let mut texts = vec![format!("{name}  {text}")];
    let line =
        |it: &AskedLevel| format!("{} = {}: {}", it.number, it.labels[0], it.descriptions[0]);
    texts.extend(levels.iter().map(line));
    let form = if levels.is_empty() { AnswerForm::Words } else { AnswerForm::Levels(levels) };
    AskedQuestion {
        name: name.to_owned(),
        titles: vec![text.to_owned(), "Team size".to_owned()],
        form,
        always_applies: name == "S2",
        texts,
    }
}

fn asked() -> AskedQuestions {
    let ad_hoc: &[&str] = &["Ad hoc"];
    let partial: &[&str] = &["Partial", "Teilweise"];
    let defined: &[&str] = &["Defined", "Definiert"];
    let questions = vec![
        question(
            "S1",
            "Is the security team large enough for its tasks?",
            &[
                (ad_hoc, "Nobody knows how many people the tasks need."),
                (partial, "The need is known for some of the tasks, at least"),
                (defined, "The need is known and 3 of 4 positions are filled."),
            ],
        ),
        question(
            "S2",
            "Do employees report suspicious e-mails?",
            &[
                (ad_hoc, "Few do, and there is no address for it."),
                (partial, "There is an address that some of them know."),
                (defined, "Everybody knows the address."),
            ],
        ),
        question("S3", "What should the security team do next?", &[]),
        question(
            "GV.OC-01",
            "Is the mission understood?",
            &[(&["No", "Nein"], ""), (&["Yes", "Ja"], "")],
        ),
    ];
    AskedQuestions::new(questions, &["Staffing".to_owned()])
}

fn assert_read(cases: &[(&str, &str)]) {
    let asked = asked();
    for (text, meaning) in cases {
        assert_eq!(summary(&asked, &asked.parse_reply(text)), *meaning, "{text}");
    }
}

fn quote(text: &str) -> String {
    text.lines().flat_map(|it| ["> ", it, "\n"]).collect()
}

/// Returns a reply in which `old` is replaced in the quoted request.
fn edited(old: &str, new: &str) -> String {
    format!("{HEADER}{}", MAIL.replacen(old, new, 1))
}

#[test]
fn open_questions_accept_text_but_no_signature_and_no_text_of_the_request() {
    assert_read(&[
        ("S3 train the night shift\n\nBen Adler", "S3=train the night shift"),
        (&edited("S3:", "S3: train the night shift"), "S3=train the night shift"),
        (&edited("S3:", "S3:\ntrain the night shift"), "S3~train the night shift"),
        ("> S3:\n\nBen Adler\n3 Harbour Street", ""),
        ("S3  What should the security team do next?", ""),
        // Without our questions around it, another person may have written it.
        ("> S3: train the night shift", "S3~train the night shift"),
    ]);
}

#[test]
fn question_names_with_punctuation_and_level_labels_are_parsed() {
    assert_read(&[
        ("GV.OC–01: yes", "GV.OC-01=2"),
        ("gv.oc-01 Nein.", "GV.OC-01=1"),
        ("GV.OC-01 no longer", "GV.OC-01? no longer"),
        ("GV.OC-011 yes", ""),
        ("S1 Team size: 2", "S1=2"),
        ("S2 n/a not here", "S2? n/a not here"),
    ]);
}

#[test]
fn a_filled_prompt_is_clear_in_a_direct_reply_and_open_at_any_other_depth() {
    let filled = MAIL.replace("S1:", "S1: 2");
    let apple = |text: &str| quote(&format!("On 5 Apr 2027, at 09:02, Ana wrote:\n\n{text}"));
    assert_read(&[
        (&apple(MAIL), ""),
        (&apple(&filled), "S1=2"),
        (&apple(&format!("A reminder.\n\n{}", apple(&filled))), "S1~2"),
        (&format!("{HEADER}A reminder.\n\n{HEADER}{filled}"), "S1~2"),
        (&format!("S1 3\n\n{HEADER}See below.\n\n{HEADER}{filled}"), "S1=3"),
        (&format!("S1 3\n\n{HEADER}{filled}"), "S1? 3 … 2"),
        (&edited("Regards, Ana", "My own view:\nS1: 3\nS2 1"), "S1~3; S2~1"),
    ]);
}

#[test]
fn a_level_that_is_chosen_in_the_quoted_question_is_read() {
    let others = "1 = Ad hoc: Few do, and there is no address for it.\n2 = Partial: There is an address that some of them know.\n";
    assert_read(&[
        (&edited("2 = Partial", "-> 2 = Partial"), "S1=2"),
        (&edited("at least", "at least X"), "S1=2"),
        (&edited("at least", "at least\u{2063}"), "S1=2"),
        (&edited(others, ""), "S2~3"),
        (&edited("at least", "at le"), "S1~2"),
        (&edited("at least", "at least\u{2063}\nTwo left."), "S1=2 (Two left.)"),
        (&edited("its tasks?", "its tasks? 3"), "S1~3"),
        (&edited("its tasks?", "its tasks?\n3"), "S1=3"),
        (&format!("3, 1\n\n{HEADER}{MAIL}"), "S1=3; S2=1"),
    ]);
}

#[test]
fn a_number_inside_a_sentence_is_no_level() {
    assert_read(&[
        ("S1: we hired 2 people in spring", "S1? we hired 2 people in spring"),
        ("S1: zuletzt vor 3 Jahren", "S1? zuletzt vor 3 Jahren"),
        ("S1: same as P4", "S1? same as P4"),
        ("S1: we use 2FA", "S1? we use 2FA"),
        ("S1: perhaps 2, hard to say", "S1? perhaps 2, hard to say"),
    ]);
}

#[test]
fn a_number_that_is_part_of_a_word_or_a_sentence_stays_open() {
    assert_read(&[
        ("S1: 2 years ago we hired", "S1~2 (years ago we hired)"),
        ("S1: 2 years ago, we hired", "S1~2 (years ago, we hired)"),
        ("S1: 2-factor login everywhere", "S1~2 (factor login everywhere)"),
        ("S1: 2 - two vacancies", "S1=2 (two vacancies)"),
        ("S1: 2-Partial", "S1=2"),
        ("S1: 3-6 people", "S1? 3-6 people"),
        ("S1: 3:30 each day", "S1? 3:30 each day"),
    ]);
}

#[test]
fn a_note_with_another_level_makes_an_answer_unclear() {
    assert_read(&[
        ("S1: don't know, probably 2", "S1? don't know, probably 2"),
        ("S1: unchanged, or 3 by now", "S1? unchanged, or 3 by now"),
        ("S1: 2, we have one", "S1=2 (we have one)"),
        ("S1: no idea, new since 2026", "S1=unknown (new since 2026)"),
    ]);
}

#[test]
fn a_header_with_an_empty_field_begins_a_quoted_mail() {
    let text = "S1 2\n\n----- Original Message -----\nFrom: tom@example.org\nTo: ben@example.org\nCc: \n\
        Sent: Monday, April 5, 2027 5:44 PM\nSubject: Review\n\nS2: 3";
    assert_read(&[(text, "S1=2; S2~3")]);
}

#[test]
fn a_line_that_begins_with_a_name_is_an_answer_or_unclear() {
    assert_read(&[
        ("s1 2FA at the gate", "S1? 2FA at the gate"),
        ("S1 2FA", "S1? 2FA"),
        ("S1 3PL does that", "S1? 3PL does that"),
        ("S1-unsure", "S1? S1-unsure"),
        ("s1-s3 all 3", "S1? s1-s3 all 3; S2? s1-s3 all 3; S3~all 3"),
        ("S1 bis S2: 2", "S1~2; S2~2"),
        ("S1: drei\nS2 dunno", "S1=3; S2=unknown"),
        ("S1: one site does", "S1? one site does"),
        ("S1 2\n\nSheffield\nS1 4BT", "S1=2"),
    ]);
}

#[test]
fn a_line_is_read_unless_its_note_has_another_number_whatever_its_words() {
    let open = "out of 10|max 10|2 or 3|target, 1 today|up from 2|we hired 12 people";
    let read =
        "planned for Q3|no idea really|maybe three|von 2019|2FA is missing|that is our target";
    for gap in [", ", " - ", ". ", "; "] {
        for words in open.split('|').map(|it| format!("3{gap}{it}")) {
            assert_read(&[(&format!("S1: {words}"), &format!("S1? {words}"))]);
        }
        for note in read.split('|') {
            assert_read(&[(&format!("S1: 3{gap}{note}"), &format!("S1=3 ({note})"))]);
        }
    }
    assert_read(&[
        ("S1: 1 never done", "S1~1 (never done)"),
        ("S1: -1", "S1~1"),
        ("S1 -1", "S1~1"),
        ("S1 - 1", "S1=1"),
    ]);
}
