//! Interprets an owner's words about one action, in English and German.
//!
//! **Invariant:** words have a meaning only if every one of them is understood. So “not done” and “done?” have none, without
//! a list of negations.

use muster_base::time::Date;
use muster_formats::parse_day;
use muster_scoring::framework::FigureUnit;

const DONE: &str = "done,all done,is done,it's done,already done,complete,completed,finished,erledigt,ist erledigt,\
    bereits erledigt,schon erledigt,fertig,abgeschlossen,umgesetzt";
const ON_TRACK: &str =
    "on track,still on track,on schedule,im plan,im zeitplan,nach plan,läuft nach plan,planmäßig";
const BEFORE_NEW_DATE: &str = "new date,by,moved to,postponed to,neuer termin,neues datum,bis,bis zum,verschoben auf,\
    verschoben auf den";
const MONTHS: &str = "january february march april may june july august september october november december \
    januar februar märz mai juni juli oktober dezember";
const VAGUE_DATES: &str =
    "tbc tbd q1 q2 q3 q4 week weeks month quarter kw woche wochen monat quartal";

/// Greatest distance of a date without a year, in days. Beyond it, the writer may mean another year.
const MAX_DAYS_WITHOUT_YEAR: i64 = 240;
/// Greatest distance of any date, in days. Beyond it, the year is probably mistyped.
const MAX_DAYS: i64 = 1100;

/// The status that an owner reports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ReportedStatus {
    /// Done on this day. A routine may have a figure, as a decimal number.
    Done(Date, Option<String>),
    OnTrack,
    NewDate(Date),
}

impl ReportedStatus {
    /// Interprets `words` that were written on the day `sent`. `unit` is that of a routine's figure.
    pub(super) fn parse(words: &str, sent: Date, unit: Option<FigureUnit>) -> Option<Self> {
        let text = normalize(words);
        if ON_TRACK.split(',').any(|it| it == text.trim_end_matches('.')) {
            return Some(Self::OnTrack);
        }
        if let Some(rest) = strip_phrase(&text, DONE) {
            return parse_completion(rest, sent, unit);
        }
        // An earlier day could be the one on which it was done.
        let day =
            parse_date(strip_phrase(&text, BEFORE_NEW_DATE).unwrap_or(&text), sent, |it| it > sent);
        day.map(Self::NewDate)
    }

    /// Returns whether `words` begin like a status, whatever follows.
    pub(crate) fn is_beginning_of(words: &str) -> bool {
        let text = normalize(words);
        let mut parts = text.split([' ', '.', ',']).filter(|it| !it.is_empty());
        let is_date = match (parts.next(), parts.next()) {
            (Some(first), Some(second)) if first.starts_with(char::is_numeric) => is_month(second),
            (Some(first), Some(second)) => is_month(first) && second.starts_with(char::is_numeric),
            _ => false,
        };
        is_date
            || is_numeric_date(&text)
            || [DONE, ON_TRACK, BEFORE_NEW_DATE].iter().any(|it| strip_phrase(&text, it).is_some())
    }
}

/// Returns `words` in lower case with single spaces, and without emphasis and thanks.
fn normalize(words: &str) -> String {
    let joined =
        words.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase().replace('’', "'");
    let text = joined.trim_matches(['*', ' ']).trim_end_matches('!');
    let thanks = [", thanks", ", thank you", ", danke"];
    thanks
        .iter()
        .find_map(|it| text.trim_end_matches('.').strip_suffix(it))
        .unwrap_or(text)
        .to_owned()
}

/// Returns the text behind the longest of `phrases` that begins it.
fn strip_phrase<'a>(text: &'a str, phrases: &str) -> Option<&'a str> {
    let rests = phrases.split(',').filter_map(|it| text.strip_prefix(it));
    let rest =
        rests.filter(|it| !it.starts_with(char::is_alphanumeric)).min_by_key(|it| it.len())?;
    Some(rest.trim_start_matches([',', ':']).trim_start())
}

/// Parses the text behind “done”: a day, a figure, both or neither.
fn parse_completion(text: &str, sent: Date, unit: Option<FigureUnit>) -> Option<ReportedStatus> {
    if matches!(text, "" | ".") {
        return Some(ReportedStatus::Done(sent, None));
    }
    let past_day = |text: &str| match text.trim_end_matches('.') {
        "today" | "heute" => Some(sent),
        "yesterday" | "gestern" => Some(Date::of_days(sent.days_since_epoch() - 1)),
        _ => parse_date(strip_phrase(text, "on,am")?, sent, |it| it <= sent),
    };
    if let Some(day) = past_day(text) {
        return Some(ReportedStatus::Done(day, None));
    }
    let (day, figure) = match text.rsplit_once(", ") {
        Some((day, figure)) => (past_day(day)?, figure),
        None => (sent, text),
    };
    Some(ReportedStatus::Done(day, Some(parse_figure(figure, unit?)?)))
}

/// Parses a number in `unit`. `1,500` has two readings, and so has `3.4` without a unit, which may be a date.
fn parse_figure(text: &str, unit: FigureUnit) -> Option<String> {
    let text = text.trim_end_matches('.');
    let rest = text.trim_start_matches(|it: char| it.is_ascii_digit() || ".,".contains(it));
    let (number, name) = (text.strip_suffix(rest)?.replace(',', "."), rest.trim());
    let (names, max) = match unit {
        FigureUnit::Percent => ("%,percent,per cent,prozent", 100),
        FigureUnit::Minutes => ("min,mins,minute,minutes,minuten", 999_999),
        FigureUnit::Hours => ("h,hrs,hour,hours,std,stunde,stunden", 999_999),
        FigureUnit::Count => ("", 999_999),
    };
    let is_clear = match number.split_once('.') {
        None => number.parse::<u32>().ok()? <= max,
        Some((whole, part)) => {
            !name.is_empty()
                && part.len() < 3
                && part.parse::<u8>().is_ok()
                && whole.parse::<u32>().ok()? < max
        }
    };
    (is_clear && (name.is_empty() || names.split(',').any(|it| it == name))).then_some(number)
}

/// Returns whether `text` speaks of a date, however vaguely: “end of March”, “TBC”.
pub(crate) fn mentions_date(text: &str) -> bool {
    // Disclaimers are full of the verb.
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| *it != "may");
    words
        .map(str::to_lowercase)
        .any(|word| MONTHS.split(' ').chain(VAGUE_DATES.split(' ')).any(|it| it == word))
}

/// Returns whether `word`, in lower case, is the full name of a month. “May” is more often the verb.
pub(crate) fn is_full_month(word: &str) -> bool {
    word != "may" && MONTHS.split(' ').any(|it| it == word)
}

/// Returns whether `word`, in lower case, is the name of a month or short for it.
fn is_month(word: &str) -> bool {
    word.chars().count() >= 3 && MONTHS.split(' ').any(|it| it.starts_with(word))
}

/// Returns whether `text` has only digits and one kind of separator.
fn is_numeric_date(text: &str) -> bool {
    let text = text.trim_end_matches('.');
    let has_only = |mark: char| {
        text.contains(mark) && text.chars().all(|it| it == mark || it.is_ascii_digit())
    };
    ['.', '/', '-'].into_iter().any(has_only)
}

/// Parses a date near `sent` that has only one reading, and that `fits`.
fn parse_date(typed: &str, sent: Date, fits: impl Fn(Date) -> bool) -> Option<Date> {
    let text = typed.trim_end_matches('.');
    let is_numeric = is_numeric_date(text);
    let marks: &[char] = if is_numeric { &['.', '/', '-'] } else { &[' ', '.', ','] };
    let parts: Vec<&str> = text.split(marks).filter(|it| !it.is_empty()).collect();
    let is_number =
        |it: &str| it.starts_with(char::is_numeric) && it.chars().all(char::is_alphanumeric);
    let is_spelled =
        parts.iter().any(|it| is_month(it)) && parts.iter().all(|it| is_month(it) || is_number(it));
    let is_dotted = is_numeric && text.contains('.');
    let is_near = |day: Date, max: i64| {
        fits(day) && (day.days_since_epoch() - sent.days_since_epoch()).abs() <= max
    };
    match parts.as_slice() {
        [_, _] if is_spelled || (is_dotted && typed.ends_with('.')) => {
            let year = sent.parts().0;
            let years = year.saturating_sub(1)..=year + 1;
            let mut days = years.filter_map(|it| parse_day(&format!("{text} {it}")));
            days.find(|it| is_near(*it, MAX_DAYS_WITHOUT_YEAR))
        }
        [first, _, last]
            if is_dotted
                || ((is_numeric || is_spelled)
                    && (last.len() == 4 || (is_numeric && first.len() == 4))) =>
        {
            parse_day(text).filter(|it| is_near(*it, MAX_DAYS))
        }
        _ => None,
    }
}
