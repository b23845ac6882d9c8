//! The request, answered wherever people find room: between its lines, or at the top from a phone.

use std::sync::LazyLock;

use muster_core::text::i18n::Locale;
use muster_scoring::framework::{shipped_framework, shipped_frameworks};
use proptest::{prelude::*, sample::select};

use super::{
    request_text,
    sample_replies::{INTRO, OUTLOOK_HEADER},
    summary, wrap_lines,
};
use crate::{ask::question_text, mail::reply::AskedQuestions};

/// Questions from three dimensions, in the order of the request.
const NAMES: [&str; 4] = ["L3", "S1", "S2", "T5"];

static ASKED: LazyLock<AskedQuestions> = LazyLock::new(|| {
    question_text::prepare_questions(&shipped_framework("five-dimensions").unwrap())
});

fn request(language: Locale) -> String {
    request_text(&shipped_framework("five-dimensions").unwrap(), language, &NAMES)
}

fn read(text: &str) -> String {
    summary(&ASKED, &ASKED.parse_reply(text))
}

/// The place of an answer in the quoted request.
#[derive(Debug, Clone, Copy)]
enum Spot {
    AfterColon,
    BelowAnswerLine,
    BelowEmptyLine,
    BelowLevels,
    OwnParagraphBelowLevels,
    Nowhere,
}

impl Spot {
    const ALL: &[Self] = &[
        Self::AfterColon,
        Self::BelowAnswerLine,
        Self::BelowEmptyLine,
        Self::BelowLevels,
        Self::OwnParagraphBelowLevels,
        Self::Nowhere,
    ];

    /// Returns the quoted answer `line` with `answer` at this place.
    fn fill(self, line: &str, answer: &str) -> String {
        match self {
            Self::AfterColon => format!("{line} {answer}"),
            Self::BelowAnswerLine => format!("{line}\n{answer}"),
            Self::BelowEmptyLine => format!("{line}\n\n{answer}\n"),
            Self::BelowLevels => format!("{answer}\n{line}"),
            Self::OwnParagraphBelowLevels => format!("\n{answer}\n\n{line}"),
            Self::Nowhere => line.to_owned(),
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(500))]

    #[test]
    fn answers_between_the_lines_are_read_for_their_own_questions(
        answers in prop::collection::vec((select(Spot::ALL), 1..=5_usize, select(&["", "two vacancies"][..])), NAMES.len()),
        (header, mark, width) in select(&[(INTRO, "> ", 76), (INTRO, "> ", 1000), (OUTLOOK_HEADER, "", 1000), ("", "", 1000)][..]),
        language in select(&[Locale::English, Locale::German][..]),
    ) {
        let mut text = header.to_owned();
        let mut expected = Vec::new();
        for line in wrap_lines(&request(language), mark, width).lines() {
            let is_asked = |name: &&str| line.starts_with(&format!("{mark}{name} ")) && line.ends_with("):");
            let Some(index) = NAMES.iter().position(is_asked) else {
                text.extend([line, "\n"]);
                continue;
            };
            let (spot, level, reason) = answers[index];
            let (answer, note) = if reason.is_empty() {
                (level.to_string(), String::new())
            } else {
                (format!("{level}, {reason}"), format!(" ({reason})"))
            };
            text.extend([&spot.fill(line, &answer), "\n"]);
            if !matches!(spot, Spot::Nowhere) {
                expected.push(format!("{}={level}{note}", NAMES[index]));
            }
        }
        prop_assert_eq!(read(&text), expected.join("; "), "{}", text);
    }
}

#[test]
fn a_reason_below_an_answer_is_its_note_also_before_the_next_dimension() {
    let request = request(Locale::English);
    let line = "S2 Staffing levels (last time 2):";
    let filled = request.replace(line, &format!("{line} 3\n\nWe hired two."));
    assert_eq!(read(&format!("{OUTLOOK_HEADER}{filled}")), "S2=3 (We hired two.)");
}

#[test]
fn answers_at_the_top_are_read_by_name_title_or_order() {
    let quoted = wrap_lines(&request(Locale::English), "> ", 76);
    for top in [
        "S1 3\nS2 not sure\nT5 2\nL3 4",
        "s1: 3\ns2: unknown\nt5: 2\nl3: 4",
        "1. 4\n2. 3\n3. no idea\n4. 2",
        "Security roles 3\nStaffing levels: I'm not sure\n- backup and restore = Partial\nSecurity funding – 4",
    ] {
        let text = format!("{top}\n\nSent from my iPhone\n\n{INTRO}{quoted}");
        assert_eq!(read(&text), "L3=4; S1=3; S2=unknown; T5=2", "{top}");
    }
}

#[test]
fn a_title_in_a_sentence_or_signature_is_no_answer() {
    for (text, expected) in [
        ("Security funding is 2 years late", ""),
        ("Security funding - Harbour Ltd", ""),
        ("Security funding", ""),
        ("Security - 4", ""),
        ("> Security funding - 4", ""),
        ("Security funding - 2 or 3", "L3? 2 or 3"),
        ("Security funding 2 years late", "L3~2 (years late)"),
        ("Security funding - 4, see S3 too", "L3=4 (see S3 too)"),
        ("S1: unknown devices connect", "S1~unknown (devices connect)"),
        ("S1: not sure, maybe 2", "S1? not sure, maybe 2"),
        ("S1: DK: 3", "S1=3"),
    ] {
        assert_eq!(read(text), expected, "{text}");
    }
}

#[test]
fn no_title_of_any_framework_is_read_for_another_question_or_missed_in_a_sentence() {
    for framework in shipped_frameworks() {
        let asked = question_text::prepare_questions(&framework);
        for (index, question) in framework.questions().into_iter().enumerate() {
            let title = framework.short_title(question);
            let reply = asked.parse_reply(&format!("{title} - 1"));
            let mut clear = reply.answers.iter().filter(|it| it.doubt.is_none());
            assert!(clear.all(|it| it.question == index), "{title}: {reply:?}");
            for subject in [title, &asked.get(index).unwrap().name] {
                let reply = asked.parse_reply(&format!("Sadly {subject} got worse"));
                assert!(asked.find_mentions(&reply).contains_key(&index), "{subject}: {reply:?}");
            }
        }
    }
}

#[test]
fn a_mention_is_found_in_a_note_and_across_lines_but_not_in_the_quoted_request() {
    let quoted = wrap_lines(&request(Locale::English), "> ", 76);
    let reply = list_mentions(&format!(
        "S1 3, but t5 is worse\n\nSo is security\nfunding.\n\n{INTRO}{quoted}"
    ));
    assert_eq!(reply, ["L3: So is security funding.", "T5: but t5 is worse"]);
}

fn list_mentions(text: &str) -> Vec<String> {
    let mentions = ASKED.find_mentions(&ASKED.parse_reply(text)).into_iter();
    mentions.map(|(index, words)| format!("{}: {words}", ASKED.get(index).unwrap().name)).collect()
}
