//! Tests of the reply parser, with replies as mail programs write them and with random ones.

mod answered_requests;
mod hostile_replies;
mod sample_replies;

use std::sync::Arc;

use muster_core::text::{
    i18n::{Locale, tr, with_locale},
    promise,
};
use muster_model::control::op::Secrecy;
use muster_scoring::{
    answer::AnswerValue,
    framework::{self, Framework, Node},
};
use proptest::prelude::*;

use super::{AnswerDoubt, UnreadReason};
use crate::{
    ask::{question_text, request},
    mail::{
        self,
        reply::{AskedQuestions, ParsedReply, Statement},
    },
    response::reader,
};

/// Returns the text of a request, without greeting and code. It asks the questions `names`, or all
/// if that is empty.
fn request_text(framework: &Arc<Framework>, language: Locale, names: &[&str]) -> String {
    let framework = framework.in_language(language.code());
    let mut questions: Vec<&Node> = framework.questions();
    questions.retain(|it| names.is_empty() || names.contains(&it.reference.as_str()));
    with_locale(language, || {
        let second_level = |it: &&Node| {
            let level = framework.scale_of(it)?.options.get(1)?;
            Some((it.id.clone(), AnswerValue::Option(level.id.clone())))
        };
        let last = questions.iter().filter_map(second_level).collect();
        let decided = |it: &Node| {
            question_text::standing_line(&framework, it, &framework.scale_of(it)?.options[0].id)
        };
        let blocks = request::write_questions(&framework, &questions, &last, &decided);
        [
            tr!("ask-purpose"),
            &promise::describe(Secrecy::Blind),
            tr!("ask-how"),
            tr!("ask-else"),
            tr!("ask-repeat"),
            &blocks.join("\n\n"),
            tr!("ask-thanks"),
            tr!("ask-reference"),
        ]
        .join("\n\n")
    })
}

/// Wraps lines at `width` characters, each behind `mark`.
fn wrap_lines(text: &str, mark: &str, width: usize) -> String {
    let mut out = String::new();
    for line in text.lines() {
        let mut row = String::new();
        for word in line.split(' ').filter(|it| !it.is_empty()) {
            if !row.is_empty() && row.chars().count() + word.chars().count() >= width {
                out.push_str(mark);
                out.push_str(&row);
                out.push('\n');
                row.clear();
            }
            row.push_str(if row.is_empty() { "" } else { " " });
            row.push_str(word);
        }
        out.push_str(format!("{mark}{row}").trim_end());
        out.push('\n');
    }
    out
}

/// Describes the parsed reply: `S1=3 (comment)` is read, `S1? words` open, `S1~3` open with a
/// button for 3, and `! line` hidden.
pub(crate) fn summary(asked: &AskedQuestions, read: &ParsedReply) -> String {
    let sign = |doubt: Option<AnswerDoubt>| if doubt.is_some() { '~' } else { '=' };
    let mut parts = Vec::new();
    for it in &read.answers {
        let name = &asked.get(it.question).unwrap().name;
        let value = match &it.statement {
            None => {
                parts.push(format!("{name}? {}", it.words));
                continue;
            }
            Some(Statement::Level(level)) => (level + 1).to_string(),
            Some(Statement::NotApplicable(reason)) => format!("n/a {reason}"),
            Some(Statement::DontKnow) => "unknown".to_owned(),
            Some(Statement::Words(words)) => words.clone(),
        };
        let comment =
            if it.comment.is_empty() { String::new() } else { format!(" ({})", it.comment) };
        parts.push(format!("{name}{}{value}{comment}", sign(it.doubt)));
    }
    parts.extend(read.hidden.iter().map(|it| format!("! {it}")));
    parts.join("; ")
}

#[test]
fn a_quoted_request_contains_no_answers_and_no_remarks() {
    let check = |language: Locale| {
        for framework in framework::shipped_frameworks() {
            let asked = question_text::prepare_questions(&framework);
            let text = request_text(&framework, language, &[]);
            let is_short = framework.questions().len() < 60;
            let narrow: &[(&str, usize)] =
                if is_short { &[("> > ", 60), ("", 30), ("", 12)] } else { &[] };
            for (mark, width) in [("> ", 76), ("", 1000)].iter().chain(narrow) {
                let mut read = asked.parse_reply(&wrap_lines(&text, mark, *width));
                let name = &framework.pack().id;
                // Lines of a word or two can't all be recognised. They may be shown, but nothing is
                // ticked.
                read.answers.retain(|it| *width >= 30 || it.doubt.is_none());
                assert_eq!(read.answers, [], "{name}, {language:?}, {mark}{width}");
                if *width >= 60 && !mark.is_empty() {
                    assert_eq!(read.remarks, [""; 0], "{name}, {language:?}, {mark}{width}");
                }
            }
        }
    };
    std::thread::scope(|scope| {
        scope.spawn(|| check(Locale::German));
        check(Locale::English);
    });
}

#[test]
fn a_quoted_request_has_no_answer_wherever_it_is_wrapped_or_cut_off() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    for language in [Locale::English, Locale::German] {
        let request = request_text(&framework, language, &["S1", "S9"]);
        let start = request.find("\nS1 ").unwrap();
        let ends = (start..start + 1200).filter_map(|end| request.get(start..end));
        let cut = ends.map(|it| wrap_lines(it, "> ", 1000));
        for quoted in cut.chain((15..80).map(|width| wrap_lines(&request, "> ", width))) {
            let read = asked.parse_reply(&format!("Back on 3 May.\n\n{quoted}"));
            assert!(read.answers.iter().all(|it| it.doubt.is_some()), "{quoted}\n{read:?}");
        }
    }
}

#[test]
fn every_titled_answer_line_is_read_when_it_is_filled_in() {
    let list = "id,question\nA1,Is the shed locked: every night and also on each public holiday?\nA2,Is A1 checked?\n";
    let file = muster_formats::SourceFile { path: "shed.csv", bytes: list.as_bytes() };
    let imported =
        muster_formats::import_framework(&file, &muster_formats::ImportOptions::default());
    for framework in
        framework::shipped_frameworks().into_iter().chain([Arc::new(imported.unwrap().framework)])
    {
        let asked = question_text::prepare_questions(&framework);
        let german = framework.in_language("de");
        let mut questions = german.questions();
        questions.retain(|it| german.scale_of(it).is_some());
        let earlier = questions.iter().step_by(2).map(|it| {
            (it.id.clone(), AnswerValue::Option(german.scale_of(it).unwrap().options[0].id.clone()))
        });
        let lines = with_locale(Locale::German, || {
            request::write_questions(&german, &questions, &earlier.collect(), &|_| None)
                .join("\n\n")
        }) + "\n";
        let filled =
            format!("{}\n\n{}", tr!("ask-how"), format!("{lines}\n").replace(":\n\n", ": 1\n\n"));
        let read = asked.parse_reply(&wrap_lines(&filled, "> ", 76));
        let clear = read.answers.iter().filter(|it| it.doubt.is_none() && it.words == "1");
        assert_eq!(clear.count(), questions.len(), "{}", summary(&asked, &read));
    }
}

#[test]
fn a_mail_without_a_date_has_no_time() {
    let sent = |header: &str| {
        let mail = format!("From: ben@example.org\r\n{header}Subject: Re\r\n\r\nS1 3\r\n");
        mail::read(mail.as_bytes()).unwrap().sent_ms
    };
    assert_eq!(sent("Date: Fri, 2 Jan 1970 00:00:00 +0000\r\n"), Some(86_400_000));
    assert_eq!((sent(""), sent("Date: yesterday\r\n")), (None, None));
}

#[test]
fn sample_replies_give_the_expected_answers() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    let samples = sample_replies::sample_replies(&framework);
    assert!(samples.len() >= 40, "{}", samples.len());
    let mut wrong = Vec::new();
    for sample in samples {
        assert!(mail::is_mail(&sample.mail), "{}", sample.name);
        let mail = mail::read(&sample.mail).unwrap();
        let read = reader::parse_shown_text(&asked, &mail.texts, "");
        let summary = summary(&asked, &read);
        if summary != sample.expected {
            wrong
                .push(format!("{}\nexpected {}\n   found {summary}", sample.name, sample.expected));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_second_level_or_a_word_in_a_sentence_leaves_a_line_open() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    for line in [
        "S7: 2 of our 5 sites have one",
        "S7: 2 von 5 Standorten",
        "S9: 1 last year, now 3",
        "Answer S4: 4 no wait, 2",
        "Answer S4: 4 (or 2)",
        "Answer S6: 3 = Partial",
        "S6 3 (Teilweise)",
        "S10: 1,5 days",
        "S5: 4 people were trained last year",
        "S5: 4 external people",
        "S5: 3 defined roles",
        "S5: 3 times a year",
        "S5: 3 mal im Jahr",
        "S8: 2 weeks delay usually",
        "S6 3 but rather partial",
        "S5: There is no defined owner",
        "S5: Managed by the provider",
        "S5: 3 -> 4",
        "S5: 2, or even 3",
        "S5: 5% of staff",
        "S5: Problem: 2 posts are empty",
    ] {
        let read = asked.parse_reply(line);
        assert!(matches!(read.answers.as_slice(), [it] if it.doubt.is_some()), "{line}: {read:?}");
    }
}

#[test]
fn one_number_a_separator_and_words_are_a_level_and_a_note() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    for (line, expected) in [
        ("S1 3, two vacancies since May", "S1=3 (two vacancies since May)"),
        ("S1 3 - partial cover at night", "S1=3 (partial cover at night)"),
        ("S1 3 Defined, mostly", "S1=3 (mostly)"),
        ("S1：３，欠員。", "S1=3 (欠員。)"),
        ("S1 3 S2 1", "S1=3; S2=1"),
        ("S10 40 %, roughly", "S10=40 (roughly)"),
        ("S1 3 we have a rota", "S1~3 (we have a rota)"),
        ("S1 5, that is our target", "S1=5 (that is our target)"),
        ("S1 2, one day we hope to get there", "S1=2 (one day we hope to get there)"),
        ("S1: more or less 4", "S1? more or less 4"),
        (
            "S1: roughly 4\nS2: 4/5\nS3: ?\nS10: some 15%",
            "S1? roughly 4; S2? 4/5; S3~unknown; S10~15",
        ),
        ("S1 3, only 2 posts are filled", "S1? 3, only 2 posts are filled"),
        ("S1 4 (was 3)", "S1? 4 (was 3)"),
        ("S1: [JN] 2\nS2: Antwort: 4\nS3: 2/5", "S1=2; S2=4; S3=2"),
        ("S1 3 we have vacancies", "S1~3 (we have vacancies)"),
        ("The only change is S2: 4", "S2=4"),
        ("S1\n> see S2 and S3\n1", "S1~1"),
        ("Sorry, S2 should be 2 not 1", "S2? Sorry, S2 should be 2 not 1"),
        (
            "S2 Staffing levels: 1, two of our five posts are still empty now\nBen",
            "S2=1 (two of our five posts are still empty now)",
        ),
        (
            "S1 3\nTwo left.\n\nOne came.\nProcesses\nP1 2\n\nBen",
            "S1=3 (Two left. One came.); P1=2",
        ),
        ("S1 3\n\nBen\nPS S2: 2", "S1=3; S2=2"),
        ("S1 3\nKeep this to yourself: Mia is leaving.", "S1=3"),
    ] {
        assert_eq!(summary(&asked, &asked.parse_reply(line)), expected);
    }
}

#[test]
fn a_mail_without_readable_answers_has_a_reason() {
    for (headers, reason) in [
        ("From: MAILER-DAEMON@example.org", Some(UnreadReason::NotDelivered)),
        (
            "Content-Type: multipart/report; report-type=delivery-status; boundary=b",
            Some(UnreadReason::NotDelivered),
        ),
        ("Auto-Submitted: auto-replied", Some(UnreadReason::AutomaticReply)),
        (
            "Content-Type: application/pkcs7-mime; smime-type=enveloped-data",
            Some(UnreadReason::Encrypted),
        ),
        ("Auto-Submitted: no", None),
    ] {
        assert_eq!(
            mail::read(format!("{headers}\n\nS1 3\n--b--").as_bytes()).unwrap().unread,
            reason,
            "{headers}"
        );
    }
}

/// Generates parts of replies, including texts that could be mistaken for answers.
fn fragment() -> impl Strategy<Value = String> {
    let fixed = [
        "S1",
        "S2",
        "s3",
        "L1",
        "S 1",
        "1",
        "2",
        "3",
        "5",
        "7",
        "12",
        "2.5",
        "3/4",
        "2027",
        ":",
        "-",
        "–",
        ",",
        ".",
        "(",
        ")",
        "?",
        "or",
        "bis",
        "n/a",
        "don't know",
        "Ad hoc",
        "Defined",
        "Teilweise",
        "Answer",
        "Antwort",
        "level",
        "vacancies",
        "we have",
        "\n",
        "\n",
        "\n\n",
        "\n> ",
        "=",
        "%",
        "not",
        "and",
        "since May",
        "as last time",
        "everything",
        "except",
    ];
    prop::sample::select(fixed.to_vec()).prop_map(str::to_owned)
}

/// Returns whether a line states `level`, as number or label, as the answer to the question `name`.
fn states_level(line: &str, name: &str, level: usize, labels: &[&str]) -> bool {
    let plain = line.replace(['–', '—'], "-").to_lowercase().replace("s ", "s");
    plain.match_indices(&name.to_lowercase()).any(|(start, _)| {
        let after = plain.get(start + name.len()..).unwrap();
        let signs = |it: char| !it.is_alphanumeric();
        let after = after.trim_start_matches(signs);
        let after = after.strip_prefix("level").unwrap_or(after).trim_start_matches(signs);
        let mut tagged = after.split(':').map(|it| it.trim_start_matches(signs));
        tagged.any(|it| it.starts_with(&level.to_string()))
            || labels.iter().any(|it| after.starts_with(&it.to_lowercase()))
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2000))]

    #[test]
    fn no_text_is_mistaken_for_an_answer(parts in prop::collection::vec(fragment(), 1..14)) {
        thread_local! {
            static QUESTIONS: AskedQuestions = question_text::prepare_questions(&framework::shipped_framework("five-dimensions").unwrap());
        }
        let text = parts.join(" ");
        QUESTIONS.with(|asked| {
            for answer in asked.parse_reply(&text).answers.into_iter().filter(|it| it.doubt.is_none()) {
                let name = &asked.get(answer.question).unwrap().name;
                let Some(Statement::Level(level)) = answer.statement else { continue };
                let labels: [&[&str]; 5] =
                    [&["Ad hoc"], &["Partial", "Teilweise"], &["Defined", "Definiert"], &["Managed"], &["Optimizing"]];
                // The answer may be on the next line with text, also behind a line of signs.
                let is_empty = |line: &str| !line.contains(char::is_alphanumeric);
                let lines: Vec<&str> = text.lines().filter(|it| !is_empty(it)).collect();
                let pairs = lines.iter().zip(lines.iter().skip(1)).map(|(line, next)| format!("{line} {next}"));
                let mut places = lines.iter().map(|it| (*it).to_owned()).chain(pairs);
                prop_assert!(places.any(|it| states_level(&it, name, level + 1, labels[level])), "{text:?}: {answer:?}");
            }
            Ok(())
        })?;
    }

    #[test]
    fn no_reason_costs_an_answer_its_level(
        level in 1_usize..=5,
        separator in "(, |; |: | - | – |\\. )",
        reason in "((no|not|but|only|kein|aber|2021|2FA|see S3 too|why\\?|yes,) ){0,30}so",
    ) {
        thread_local! {
            static QUESTIONS: AskedQuestions = question_text::prepare_questions(&framework::shipped_framework("five-dimensions").unwrap());
        }
        let text = format!("S1: {level}{separator}{reason}");
        let read = QUESTIONS.with(|asked| summary(asked, &asked.parse_reply(&text)));
        prop_assert_eq!(read, format!("S1={level} ({reason})"));
    }

    #[test]
    fn no_line_is_lost(parts in prop::collection::vec((answer_line(), courtesy_line()), 1..5)) {
        thread_local! {
            static QUESTIONS: AskedQuestions = question_text::prepare_questions(&framework::shipped_framework("five-dimensions").unwrap());
        }
        let text: Vec<String> = parts.iter().flat_map(|&(one, other)| [other, one]).map(str::to_owned).collect();
        QUESTIONS.with(|asked| {
            let read = asked.parse_reply(&text.join("\n"));
            let mut found = read.remarks.clone();
            found.extend(read.answers.iter().map(|it| it.words.clone()));
            for line in &text {
                // A row shows the words after the name of its question.
                let line = line.trim_start_matches("S1 ").trim_start_matches("Thanks, S2: ");
                prop_assert!(found.iter().any(|it| it.contains(line)), "{line:?} of {text:?}: {read:?}");
            }
            Ok(())
        })?;
    }
}

/// Generates lines that could be meant as answers.
fn answer_line() -> impl Strategy<Value = &'static str> {
    let lines = [
        "S1 3",
        "Hi Ana, S2 is 3",
        "Thanks, S2: 3",
        "For S4 I would say partial",
        "3",
        "Defined",
        "Level 3, I think",
        "Same as last year, I guess",
        "Best ask Tom about S3",
    ];
    prop::sample::select(lines.to_vec())
}

/// Generates greetings and other lines without an answer.
fn courtesy_line() -> impl Strategy<Value = &'static str> {
    let lines =
        ["", "Hi Ana,", "here are my answers:", "Sorry for the delay.", "Have a nice weekend"];
    prop::sample::select(lines.to_vec())
}

#[test]
fn the_answer_line_for_a_percentage_asks_for_one() {
    let framework = framework::shipped_framework("five-dimensions").unwrap();
    let asked = question_text::prepare_questions(&framework);
    let mut questions = framework.questions();
    questions.retain(|it| it.reference == "S10");
    let line = question_text::answer_line(&framework, questions[0], "S10", None);
    assert_eq!(line, "S10 Time spent preparing (in %, optional):");
    assert_eq!(summary(&asked, &asked.parse_reply(&format!("{line} 40"))), "S10=40");
}
