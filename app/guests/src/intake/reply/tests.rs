//! Tests of the reply parser with short texts, each with the expected answers.

use super::{AnswerForm, AskedLevel, AskedQuestion, AskedQuestions, ParsedReply, Statement};

/// The request that the replies answer.
const MAIL: &str = "\
Hello Ben,

Ana Sommer asks for your view on 4 questions about “Security programme”. Please reply by 2027-03-12.

Reply to this mail and write the number of a level behind “Answer”, with a comment if you like. For example: 3, two vacancies since May

Staffing

S1  Is the security team large enough for its tasks?
1 = Ad hoc: Nobody knows how many people the tasks need.
2 = Partial: The need is known for some of the tasks, at least
3 = Defined: The need is known and 3 of 4 positions are filled.
Answer S1: 

S2  Do employees report suspicious e-mails?
1 = Ad hoc: Few do, and there is no address for it.
2 = Partial: There is an address that some of them know.
3 = Defined: Everybody knows the address.
Answer S2: 

S3  What should the security team do next?
Answer S3: 

GV.OC-01  Is the mission understood?
1 = No
2 = Yes
Answer GV.OC-01: 

Thank you. Please leave this line in your reply:
";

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
    AskedQuestion { name: name.to_owned(), form, always_applies: name == "S2", texts }
}

fn asked() -> AskedQuestions {
    let (ad_hoc, partial, defined): (&[&str], &[&str], &[&str]) =
        (&["Ad hoc"], &["Partial", "Teilweise"], &["Defined", "Definiert"]);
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
    let phrases = [
        "Reply to this mail and write the number of a level behind “Answer”, with a comment if you like. For example: 3, two vacancies since May",
        "Thank you. Please leave this line in your reply",
    ];
    let titles = ["Staffing".to_owned()];
    let prompts = vec!["Answer".to_owned(), "Antwort".to_owned()];
    AskedQuestions::new(questions, &titles, prompts, &phrases.map(str::to_owned))
}

/// Describes the parsed reply in one line: `QUESTION_INDEX VALUE COMMENT` for an answer, `? TEXT` for an unread line.
fn describe(read: &ParsedReply) -> String {
    let mut parts: Vec<String> = Vec::new();
    for it in &read.answers {
        let value = match &it.statement {
            Statement::Level(level) => (level + 1).to_string(),
            Statement::Words(words) => format!("“{words}”"),
            it @ (Statement::NotApplicable(_) | Statement::DontKnow | Statement::AsLastTime) => {
                format!("{it:?}")
            }
        };
        parts.push(format!("{} {value} {}", it.question, it.comment).trim_end().to_owned());
    }
    parts.extend(read.unread.iter().map(|it| format!("? {}", it.text)));
    parts.join("; ")
}

#[test]
fn open_questions_accept_text_but_no_signature_and_no_text_of_the_request() {
    let asked = asked();
    let cases = [
        ("S3 train the night shift\nand the drivers", "2 “train the night shift and the drivers”"),
        (
            "> S3  What should the security team do next?\n> Answer S3: train the night shift",
            "2 “train the night shift”",
        ),
        (
            "> S3  What should the security team do next?\n> Answer S3:\ntrain the night shift",
            "2 “train the night shift”",
        ),
        (
            "> S3  What should the security team do next?\n> Answer S3:\n\nBen Adler\n3 Harbour Street",
            "",
        ),
        ("> S3  What should the security team do next?\n> Answer S3:\n\nBest regards", ""),
        ("S3  What should the security team do next?", ""),
        // Without our question above it, another person may have written it.
        ("> Answer S3: train the night shift", ""),
    ];
    for (text, meaning) in cases {
        assert_eq!(describe(&asked.parse_reply(text, "Ben Adler")), meaning, "{text}");
    }
}

#[test]
fn question_names_with_punctuation_and_level_labels_are_parsed() {
    let asked = asked();
    let cases = [
        ("GV.OC–01: yes", "3 2"),
        ("gv.oc-01 Nein.", "3 1"),
        ("GV.OC-01 yes we do", "? GV.OC-01 yes we do"),
        ("GV.OC-01 no longer", "? GV.OC-01 no longer"),
        ("GV.OC-011 yes", "? GV.OC-011 yes"),
        ("S2 n/a not here", "? S2 n/a not here"),
    ];
    for (text, meaning) in cases {
        assert_eq!(describe(&asked.parse_reply(text, "")), meaning, "{text}");
    }
}

#[test]
fn a_level_marked_in_the_quoted_text_is_left_unread() {
    let read =
        asked().parse_reply(&MAIL.replace("2 = Partial: The need", "-> 2 = Partial: The need"), "");
    assert_eq!(read.answers, []);
    assert!(describe(&read).contains("? -> 2 = Partial"), "{}", describe(&read));
}

#[test]
fn a_header_with_an_empty_field_begins_a_quoted_mail() {
    let text = "S1 2\n\n----- Original Message -----\nFrom: tom@example.org\nTo: ben@example.org\nCc: \n\
        Sent: Monday, April 5, 2027 5:44 PM\nSubject: Review\n\nAnswer S2: 3";
    let read = asked().parse_reply(text, "");
    let questions =
        [read.answers, read.quoted].map(|it| it.iter().map(|it| it.question).collect::<Vec<_>>());
    assert_eq!(questions, [[0], [1]]);
}
