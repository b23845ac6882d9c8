//! Numbers and dates in spreadsheet cells, in the notations of different countries.

use muster_base::{
    exact::Exact,
    money::{Currency, Money},
    time::Date,
};

use super::vocabulary::WORDS;

/// Returns a number with a decimal point: `0,5` → `0.5`, `1.234,5` → `1234.5`, `85 %` → `85`.
///
/// Returns `None` if it isn't a number or is ambiguous: `1,234` can mean 1234 or 1.234.
pub(crate) fn parse_decimal(text: &str) -> Option<String> {
    let is_space = |it: char| it.is_whitespace() || it == '\u{202f}';
    let text: String =
        text.trim().trim_end_matches('%').chars().filter(|it| !is_space(*it)).collect();
    let (sign, digits) = text.strip_prefix(['-', '−']).map_or(("", text.as_str()), |it| ("-", it));
    let only_digits =
        |digits: &str| !digits.is_empty() && digits.bytes().all(|it| it.is_ascii_digit());
    let commas = digits.matches(',').count();
    let points = digits.matches('.').count();
    // Removes the marks between groups of three digits.
    let join_thousands = |text: &str, mark: char| {
        let mut groups = text.split(mark);
        let first = groups.next().unwrap_or_default();
        let is_first_group = only_digits(first) && first.len() <= 3 && !first.starts_with('0');
        (is_first_group && groups.all(|it| it.len() == 3 && only_digits(it)))
            .then(|| text.replace(mark, ""))
    };
    let (whole, part) = match (commas, points) {
        (0, 0) => (digits.to_owned(), None),
        (0, 1) => digits.split_once('.').map(|(whole, part)| (whole.to_owned(), Some(part)))?,
        (1, 0) if join_thousands(digits, ',').is_some() => return None,
        (1, 0) => digits.split_once(',').map(|(whole, part)| (whole.to_owned(), Some(part)))?,
        (0, _) => (join_thousands(digits, '.')?, None),
        (_, 0) => (join_thousands(digits, ',')?, None),
        (_, _) => {
            let (decimal, group) =
                if digits.rfind(',') > digits.rfind('.') { (',', '.') } else { ('.', ',') };
            let (whole, part) = digits.split_once(decimal)?;
            (join_thousands(whole, group)?, Some(part))
        }
    };
    let is_valid = (only_digits(&whole) || (whole.is_empty() && part.is_some()))
        && part.is_none_or(only_digits)
        && digits.len() <= 40;
    let whole = if whole.is_empty() { "0" } else { &whole };
    is_valid
        .then(|| part.map_or_else(|| format!("{sign}{whole}"), |it| format!("{sign}{whole}.{it}")))
}

/// Returns an exact number. `50%` is read as 0.5.
pub(crate) fn parse_number(text: &str) -> Result<Exact, String> {
    let exact = text.trim().parse::<Exact>().ok();
    let exact = exact.or_else(|| parse_decimal(text)?.parse().ok());
    let exact = match exact {
        Some(share) if text.trim_end().ends_with('%') => share.checked_div(&Exact::whole(100)),
        other => other,
    };
    exact.ok_or_else(|| format!("“{}” is not a clear number", shorten_cell(text)))
}

/// Returns the day in a cell, as [`super::day::parse_day`] reads it. A time after it is ignored.
pub(crate) fn parse_day(text: &str) -> Result<Date, String> {
    let text = text.trim();
    let date = without_time(text);
    super::day::parse_day(date).ok_or_else(|| {
        let problem = parse_day_first(date)
            .and_then(|one| Some(format!("can be {one} or {}", swap_day_and_month(one)?)));
        let problem = problem.as_deref().unwrap_or("is not a day");
        format!("“{}” {problem}: write it as YYYY-MM-DD", shorten_cell(text))
    })
}

fn without_time(text: &str) -> &str {
    text.split_once(':')
        .and_then(|(start, _)| start.rsplit_once(['T', ' ']))
        .map_or(text, |(day, _)| day)
}

fn parse_day_first(text: &str) -> Option<Date> {
    super::day::parse_day(&without_time(text).replace(['/', '-'], "."))
}

fn swap_day_and_month(date: Date) -> Option<Date> {
    let (year, month, day) = date.parts();
    Date::new(year, day, month)
}

/// The notation on which the clear cells of a column agree. It decides the others.
#[derive(Debug)]
pub(crate) struct Notation {
    is_day_first: Option<bool>,
    currency: Option<Currency>,
}

impl Notation {
    pub(crate) fn new<'a>(cells: impl Iterator<Item = &'a str> + Clone) -> Self {
        let orders = cells.clone().filter(|it| parse_day(it).is_ok()).filter_map(|cell| {
            let mut numbers = cell.split(['/', '-']).map(|it| it.parse::<u8>().ok());
            let first = numbers.next()??;
            let second = numbers.next()??;
            (first != second).then_some(first > second)
        });
        let currencies = cells.filter_map(|it| Some(parse_cost(it, None)?.currency));
        Self { is_day_first: unanimous(orders), currency: unanimous(currencies) }
    }

    /// Takes the currency from a heading such as `Cost (£)`, unless a word in it may be a factor,
    /// as in `Cost (£ 000)`.
    pub(crate) fn with_heading(self, heading: &str) -> Self {
        let is_neutral = |word: &str| WORDS.beside_cost.split(' ').any(|it| it == word);
        let heading = heading.to_lowercase();
        let words = heading.split(|it: char| it.is_whitespace() || "()[],.:/".contains(it));
        let currencies = words
            .filter(|it| !it.is_empty() && !is_neutral(it))
            .map(|it| Some(parse_cost(&format!("{it} 1"), None)?.currency));
        Self { currency: unanimous(currencies).flatten().or(self.currency), ..self }
    }

    pub(crate) fn day(&self, text: &str) -> Option<Date> {
        parse_day(text).ok().or_else(|| {
            let date = parse_day_first(text)?;
            if self.is_day_first? { Some(date) } else { swap_day_and_month(date) }
        })
    }

    pub(crate) fn cost(&self, text: &str) -> Option<Money> {
        parse_cost(text, self.currency.as_ref()).or_else(|| {
            // Euros may have a full stop between the thousands.
            self.currency.as_ref().filter(|it| it.code() == "EUR")?;
            parse_cost(&format!("{text} €"), None)
        })
    }
}

fn unanimous<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    values.next().filter(|first| values.all(|it| it == *first))
}

/// Reads an amount such as `£12,000`, `12.000 €` or `8k`.
fn parse_cost(text: &str, default: Option<&Currency>) -> Option<Money> {
    let group_mark = if text.ends_with('€') { '.' } else { ',' };
    Money::parse_informal(text, group_mark, default).ok()
}

/// Shortens the text of a cell for an error message.
pub(crate) fn shorten_cell(text: &str) -> String {
    text.chars().filter(|it| !it.is_control()).take(40).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_decimal_marks_are_read_and_ambiguous_numbers_are_refused() {
        for (text, expected) in [
            ("0,5", Some("0.5")),
            ("0.5", Some("0.5")),
            ("1.10", Some("1.10")),
            ("-3", Some("-3")),
            (",5", Some("0.5")),
            ("85 %", Some("85")),
            ("12,5\u{a0}%", Some("12.5")),
            ("1.234,5", Some("1234.5")),
            ("1,234.5", Some("1234.5")),
            ("1,234,567", Some("1234567")),
            ("1 234,5", Some("1234.5")),
            ("0,125", Some("0.125")),
            ("1,234", None),
            ("1,2,3", None),
            ("n/a", None),
            ("", None),
            (".", None),
            ("1e5", None),
        ] {
            assert_eq!(parse_decimal(text).as_deref(), expected, "{text}");
        }
        let written = |text: &str| parse_number(text).map(|it| it.to_string());
        assert_eq!(written("50%").as_deref(), Ok("0.5"));
        assert_eq!(written("7/3").as_deref(), Ok("7/3"));
        assert!(parse_number("x").is_err());
    }

    #[test]
    fn the_clear_cells_of_a_column_decide_the_others() {
        let column = |cells: &str| Notation::new(cells.split('|'));
        for (cells, day) in [
            ("15/02/2027|4/4/2027|TBC", Date::new(2027, 3, 1)),
            ("02/15/2027 10:30", Date::new(2027, 1, 3)),
            ("15/02/2027|02/15/2027", None),
            ("2027-02-15|01/03/2027", None),
        ] {
            assert_eq!(column(cells).day("01/03/2027"), day, "{cells}");
        }
        for (cells, text, cost) in [
            ("", "£12,000", "12000 GBP"),
            ("", "12.000 €", "12000 EUR"),
            ("£12,000", "8.5k", "8500 GBP"),
            ("£12,000", "8km", ""),
            ("£5|€5", "8k", ""),
        ] {
            assert_eq!(column(cells).cost(text), cost.parse().ok(), "{text}");
        }
    }

    #[test]
    fn unambiguous_dates_are_read() {
        let read = |text: &str| parse_day(text).map(|it| it.to_string());
        for text in [
            "2026-03-01",
            "2026-03-01 00:00",
            "2026-03-01T10:30:00",
            "01.03.2026",
            "1.3.2026",
            "2026/3/1",
            "1 Mar 2026",
            "01/Mar/26 12:00 AM",
        ] {
            assert_eq!(read(text).as_deref(), Ok("2026-03-01"), "{text}");
        }
        assert_eq!(read("25/3/2026").as_deref(), Ok("2026-03-25"));
        assert_eq!(read("3/25/2026").as_deref(), Ok("2026-03-25"));
        assert_eq!(read("4/4/2026").as_deref(), Ok("2026-04-04"));
        assert!(read("3/4/2026").unwrap_err().contains("2026-04-03 or 2026-03-04"));
        for text in ["", "soon", "2026-02-30", "30.2.2026", "13.13.2026", "1-2-3-4"] {
            assert!(read(text).unwrap_err().contains("write it as YYYY-MM-DD"), "{text}");
        }
    }
}
