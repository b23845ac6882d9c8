//! Tests of reading the words in replies about actions.

use muster_base::{ids::ActionId, time::Date};
use muster_scoring::framework::FigureUnit;
use muster_sync::format::request_book::AskedAction;
use proptest::{prelude::*, sample::select};

use super::{ReportedStatus, request::StatusMail};
use crate::mail::reply::status_lines::{ParsedStatus, parse_reply};

const CLEAR: &[&str] = &[
    "done",
    "Erledigt",
    "on track",
    "im Plan",
    "2 May",
    "1. Juni 2027",
    "2027-06-01",
    "done, 38 min",
];
const QUALIFIERS: &[&str] = &[
    "not", "almost", "half", "will be", "mostly", "nicht", "fast", "wird", "bald", "?", "50%",
    "maybe", "un", "❌", "by May", "(I hope)",
];

fn day(text: &str) -> Date {
    text.parse().unwrap()
}

fn interpret(words: &str) -> Option<ReportedStatus> {
    ReportedStatus::parse(words, day("2027-04-12"), Some(FigureUnit::Minutes))
}

fn request(count: u8) -> (StatusMail, Vec<AskedAction>) {
    let title = "Get the “restore” done: 2 servers at 10:30";
    let mail = StatusMail {
        name: "Ben Adler".to_owned(),
        subject: "Where do your actions stand? [K7QM-2X9A]".to_owned(),
        opening: vec![
            "Hello Ben Adler,".to_owned(),
            "Write “done”, “on track” or a date, such as 12 May 2027.".to_owned(),
        ],
        prompts: (1..=count).map(|n| format!("{n}. {title} (due on 1 June 2027):")).collect(),
        closing: vec!["Thank you,\nAna".to_owned(), "Reference: K7QM-2X9A".to_owned()],
    };
    let action =
        |n| AskedAction { id: ActionId::from_bytes([n; 16]), title: title.to_owned(), due: None };
    (mail, (1..=count).map(action).collect())
}

fn parse(count: u8, text: &str) -> ParsedStatus {
    let (mail, actions) = request(count);
    parse_reply(&[mail], &actions, text)
}

fn words(count: u8, text: &str) -> Vec<String> {
    parse(count, text).lines.into_iter().map(|it| it.words).collect()
}

/// Introductions and quotation marks of Gmail, Thunderbird, Apple Mail and Outlook.
const PROGRAMS: &[(&str, &str)] = &[
    ("On Mon, 12 Apr 2027 at 10:14, Ana <ana@example.org>\nwrote:\n", "> "),
    ("Am 12.04.27 um 10:14 schrieb Ana <ana@example.org>:", "> "),
    ("> On 12 Apr 2027, at 10:14, Ana <ana@example.org> wrote:\n>", "> "),
    (
        "-----Original Message-----\nFrom: Ana <ana@example.org>\nSent: 12 April 2027 10:14\nTo: Ben\nSubject: Plan\n",
        "",
    ),
    (
        "________\nVon: Ana <ana@example.org>\nGesendet: Montag, 12. April 2027 10:14\nAn: Ben\nBetreff: Plan\n",
        "",
    ),
];

/// Quotes `text` in lines of at most `width` words.
fn quote(text: &str, mark: &str, width: usize) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    words.chunks(width).map(|it| format!("{mark}{}", it.join(" "))).collect::<Vec<_>>().join("\n")
}

#[test]
fn clear_words_have_their_meaning() {
    let done = |on, figure: Option<&str>| ReportedStatus::Done(day(on), figure.map(str::to_owned));
    let moved = |to| ReportedStatus::NewDate(day(to));
    for (words, meaning) in [
        ("Done!", done("2027-04-12", None)),
        ("*erledigt, danke*", done("2027-04-12", None)),
        ("done on 20 December", done("2026-12-20", None)),
        ("erledigt am 3.4., 6,5 Minuten", done("2027-04-03", Some("6.5"))),
        ("done, 38", done("2027-04-12", Some("38"))),
        ("On track.", ReportedStatus::OnTrack),
        ("by June 15th", moved("2027-06-15")),
        ("Neuer Termin: 15.5.", moved("2027-05-15")),
        ("5/31/2027", moved("2027-05-31")),
    ] {
        assert_eq!(interpret(words), Some(meaning), "{words}");
    }
}

#[test]
fn words_with_two_readings_have_no_meaning() {
    let unclear = "|yes|ok|May|31 March|1 April 2027|done on 1 May 2027|done by Friday|done...|done 3.4|done, 1,500 min|\
        done, 2 hours|done, -3|38 min|27-05-28|5.6|2 maybe|1-2 May|1 May 2072|May 2027";
    for words in unclear.split('|') {
        assert_eq!(interpret(words), None, "{words}");
    }
    assert_eq!(ReportedStatus::parse("done, 50 %", day("2027-04-12"), None), None);
}

#[test]
fn a_reservation_on_another_line_belongs_to_the_words() {
    assert_eq!(
        words(2, "1 done\nexcept the pier\n2 on track\nThanks, Ben"),
        ["done except the pier", "on track"]
    );
    assert_eq!(words(2, "1 done\n\n1: not yet"), ["done | not yet", ""]);
    assert_eq!(words(2, "1 done, 2 on track"), ["done", "on track"]);
    assert_eq!(words(2, "1 done, 2 to go"), ["done, 2 to go", ""]);
    let inline =
        format!("> {}\ndone\n\nfor one site\n> Thank you,\n> Eva", request(1).0.prompts[0]);
    assert_eq!(words(1, &inline), ["done for one site"]);
    assert_eq!(parse(1, "Hi Ana,\nit is not\ndone").remarks, ["Hi Ana,", "it is not", "done"]);
    assert_eq!(words(2, "1 done\nYours, Ben\nCFO\n1 Harbour Street"), ["done", ""]);
    assert_eq!(words(1, "Hi Ana,\n\n1 June\n\nBest regards\nBen\nHead of IT"), ["1 June"]);
    assert_eq!(parse(2, "2. Mai\n3 done").remarks, ["2. Mai", "3 done"]);
}

#[test]
fn the_words_of_an_earlier_reply_are_marked_as_quoted() {
    let prompts = request(2).0.prompts;
    let parsed =
        parse(2, &format!("1: 2 May\n\n>> {}\n> done\n>> {} done", prompts[0], prompts[1]));
    let lines: Vec<_> = parsed.lines.iter().map(|it| (it.words.as_str(), it.is_quoted)).collect();
    assert_eq!(lines, [("2 May", false), ("done", true)]);
}

#[test]
fn a_vague_date_reaches_its_action_and_is_not_guessed() {
    let quoted = format!("> {}\n> Thank you,\n> Ana\n\n", request(2).0.prompts.join("\n> "));
    for vague in ["end of March", "Ende März", "TBC", "Next week"] {
        for above in ["", quoted.as_str()] {
            assert_eq!(words(2, &format!("{above}1 done\n2 {vague}")), ["done", vague]);
        }
        assert_eq!(interpret(vague), None);
    }
}

proptest! {
    #[test]
    fn a_qualified_status_is_never_guessed(
        clear in select(CLEAR),
        qualifier in prop_oneof![select(QUALIFIERS).prop_map(str::to_owned), "[a-z]{2,8}q"],
        gap in select(&[" ", ", ", ". ", " - ", ": "][..]),
    ) {
        prop_assert!(interpret(clear).is_some());
        prop_assert_eq!(interpret(&[clear, &qualifier].join(gap)), None);
        prop_assert_eq!(interpret(&[&qualifier, clear].join(gap)), None);
    }

    #[test]
    fn the_order_of_day_and_month_is_never_guessed(
        first in 1..=12, second in 1..=12,
        before in "(|by |bis |done on |done, )", mark in "[-/ ]", year in "(|27|2027|2028)", end in "[.!]?",
    ) {
        prop_assume!(first != second);
        let year = if year.is_empty() { year } else { format!("{mark}{year}") };
        prop_assert_eq!(interpret(&format!("{before}{first:02}{mark}{second:02}{year}{end}")), None);
    }

    #[test]
    fn words_reach_their_action_however_the_request_is_quoted(
        written in prop::collection::vec(prop_oneof![select(CLEAR), select(QUALIFIERS), Just("")], 2..13),
        (heading, mark) in select(PROGRAMS), width in 2_usize..20, place in 0..3,
    ) {
        let count = u8::try_from(written.len()).unwrap();
        let mail = request(count).0;
        let mut top = vec!["Call me about the budget.".to_owned()];
        let mut below = vec![heading.to_owned(), quote(&mail.opening.join(" "), mark, width)];
        for ((prompt, words), n) in mail.prompts.iter().zip(&written).zip(1..) {
            let prompt = quote(prompt, mark, width);
            below.push(match place {
                0 => format!("{prompt} {words}\n{mark}"),
                1 => format!("{prompt}\n\n{words}\n"),
                _ => prompt,
            });
            top.extend((place == 2).then(|| format!("{n}: {words}")));
        }
        below.push(quote(&mail.closing.join(" "), mark, width));
        let text = format!("{}\n\n{}", top.join("\n"), below.join("\n"));
        prop_assert_eq!(words(count, &text), written, "{}", text);
        let parsed = parse(count, &text);
        prop_assert!(parsed.lines.iter().all(|it| !it.is_quoted), "{}", text);
        prop_assert_eq!(parsed.remarks, ["Call me about the budget."], "{}", text);
    }

    #[test]
    fn no_word_of_the_sender_is_dropped(
        added in prop::collection::vec((0_usize..12, "(|> |1 |2: |On |Note: )", "zq[a-z]{6}"), 1..6),
        (heading, mark) in select(PROGRAMS), count in 1_u8..4,
    ) {
        let body = request(count).0.into_draft("").text.body;
        let mut lines = vec![format!("\n{heading}")];
        lines.extend(body.lines().map(|it| format!("{mark}{it}")));
        for (at, before, word) in &added {
            lines.insert(*at, format!("{before}{word}"));
        }
        let shown = format!("{:?}", parse(count, &lines.join("\n")));
        prop_assert!(added.iter().all(|it| shown.contains(&it.2)), "{}", shown);
    }
}
