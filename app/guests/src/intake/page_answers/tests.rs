//! Tests with `answers.txt`, the encrypted text of a page that was filled in with Firefox, for the device with the seed
//! `[7; 32]`.

use muster_model::answer::answer_code;
use muster_sync::identity::Identity;

use super::*;

const ENCRYPTED: &str = include_str!("answers.txt");
/// The answer code that the page showed the guest: a short hash of all answers.
const CODE: &str = "ZMR6-BBA0-XX7Z";

fn opener(seed: u8) -> AnswerOpener {
    AnswerOpener::new(&Identity::from_seed([seed; 32]))
}

fn open(text: &str) -> PageAnswers {
    let files = find(text);
    assert_eq!(files.len(), 1);
    PageAnswers::open(&files[0], &opener(7)).unwrap()
}

#[test]
fn answers_from_a_browser_open_and_have_the_same_code() {
    let answers = open(ENCRYPTED);
    assert_eq!((answers.name.as_str(), answers.guest), ("Jana Weber", None));
    assert_eq!(answers.review, ReviewId::from_bytes([9; 16]));
    let given = answers.answers.iter().map(|(question, value, note)| {
        (question.clone(), Answer { note: note.clone(), ..Answer::new(value.clone()) })
    });
    let mut given: Vec<(NodeId, Answer)> = given.collect();
    assert_eq!(given.len(), 6);
    assert_eq!(answer_code(given.iter().map(|(question, it)| (question, it))), CODE);
    given[0].1.note.push('!');
    assert_ne!(answer_code(given.iter().map(|(question, it)| (question, it))), CODE);
}

#[test]
fn mail_programs_may_quote_wrap_and_correct_the_text() {
    let quoted: Vec<String> = ENCRYPTED.lines().map(|it| format!("> > {it}\r\n")).collect();
    let corrected = ENCRYPTED.replace("-----", "—–-");
    let on_one_line = ENCRYPTED.replace('\n', " ");
    let as_html = ENCRYPTED.replace('\n', "\u{a0}\n ");
    let answers = open(ENCRYPTED);
    for text in [quoted.concat(), format!("Hello Ana,\n{corrected}\nRegards"), on_one_line, as_html]
    {
        assert_eq!(open(&text), answers);
    }
    assert_eq!(find("Nothing is encrypted here"), Vec::<Vec<u8>>::new());
    assert_eq!(find(&ENCRYPTED.replace("END AGE", "")), Vec::<Vec<u8>>::new());
}

#[test]
fn other_devices_can_not_open_the_answers() {
    let file = &find(ENCRYPTED)[0];
    let refused = PageAnswers::open(file, &opener(8)).unwrap_err();
    assert_eq!(refused, PageAnswersError::Encrypted(OpenAnswersError::OtherDevices));
}

#[test]
fn every_changed_or_missing_byte_is_noticed() {
    let file = &find(ENCRYPTED)[0];
    for at in 0..file.len() {
        let mut damaged = file.clone();
        damaged[at] ^= 1;
        PageAnswers::open(&damaged, &opener(7)).unwrap_err();
        PageAnswers::open(&file[..at], &opener(7)).unwrap_err();
    }
}

#[test]
fn a_header_with_too_many_recipients_is_refused_before_it_is_parsed() {
    let file = &find(ENCRYPTED)[0];
    let (first_line, rest) = file.split_at(b"age-encryption.org/v1\n".len());
    let refusal = |count: usize| {
        let file = [first_line, &b"-> other\n\n".repeat(count), rest].concat();
        opener(8).open(&file).unwrap_err()
    };
    assert_eq!(refusal(10), OpenAnswersError::OtherDevices);
    assert_eq!(refusal(300), OpenAnswersError::Damaged);
}
