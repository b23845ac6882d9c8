//! Numbers of a workbook as a spreadsheet shows them: `0.85` in a percent cell is `85%`.
//!
//! Source of the number formats: ECMA-376, part 1, sections 18.8.30 and 18.8.31,
//! <https://ecma-international.org/publications-and-standards/standards/ecma-376/>.

use muster_base::exact::Exact;

/// Parts of a number format that affect the visible digits. Unlike in a spreadsheet, a format only
/// pads a number with zeros and never rounds it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct NumberFormat {
    is_percent: bool,
    /// Minimum numbers of digits before and after the decimal point.
    digits: (usize, usize),
}

impl NumberFormat {
    /// Returns whether a format code shows a date or a time.
    pub(super) fn is_date(code: &str) -> bool {
        Self::placeholders(code).to_lowercase().contains(['d', 'y', 'h', 'm'])
    }

    /// Returns the first section of a format code without its literal texts.
    fn placeholders(code: &str) -> String {
        let mut plain = String::new();
        let mut chars = code.chars();
        while let Some(char) = chars.next() {
            match char {
                ';' => break,
                '"' => while chars.next().is_some_and(|it| it != '"') {},
                // The next character is shown as it is, left as a space, or repeated to fill the
                // cell.
                '\\' | '_' | '*' => drop(chars.next()),
                '[' => while chars.next().is_some_and(|it| it != ']') {},
                _ => plain.push(char),
            }
        }
        plain
    }

    /// Parses a format code like `0.00` or `0%`.
    pub(super) fn parse_code(code: &str) -> Self {
        let plain = Self::placeholders(code);
        let is_percent = plain.contains('%');
        let plain = plain.trim().trim_end_matches('%').trim_end();
        // Formats of dates, fractions and texts don't affect the digits.
        if !plain.chars().all(|it| "#0,.".contains(it)) {
            return Self { is_percent, digits: (0, 0) };
        }
        let zeros = |it: &str| it.matches('0').count().min(15);
        let (whole, part) = plain.split_once('.').unwrap_or((plain, ""));
        Self { is_percent, digits: (zeros(whole), zeros(part)) }
    }

    /// Formats a number with at most fifteen significant digits, the precision of spreadsheets.
    /// This removes the noise of floating point, as in 0.30000000000000004.
    pub(super) fn format_number(self, number: f64) -> String {
        let rounded = format!("{number:.14e}").parse().unwrap_or(number).to_string();
        let text = match (self.is_percent, rounded.parse::<Exact>()) {
            (true, Ok(share)) => (&share * &Exact::whole(100)).to_string(),
            (_, _) => rounded,
        };
        let (sign, text) = text.strip_prefix('-').map_or(("", text.as_str()), |it| ("-", it));
        let (whole, part) = text.split_once('.').unwrap_or((text, ""));
        let (before, after) = self.digits;
        let point = if part.is_empty() && after == 0 { "" } else { "." };
        let percent = if self.is_percent { "%" } else { "" };
        format!("{sign}{whole:0>before$}{point}{part:0<after$}{percent}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_formatted_without_losing_digits() {
        for (code, number, expected) in [
            ("General", 3.0, "3"),
            ("General", 0.1 + 0.2, "0.3"),
            ("0%", 0.85, "85%"),
            ("0%", 0.285, "28.5%"),
            ("0.0%", 1.0, "100.0%"),
            ("0\"%\"", 85.0, "85"),
            ("0.00", 1.1, "1.10"),
            ("0", 2.5, "2.5"),
            ("000", 7.0, "007"),
            ("#,##0.00;[Red]-#,##0.00", -1234.5, "-1234.50"),
            ("@", 1.1, "1.1"),
        ] {
            let written = NumberFormat::parse_code(code).format_number(number);
            assert_eq!(written, expected, "{code} {number}");
        }
        let long = NumberFormat::parse_code("General").format_number(1e300);
        assert!(long.len() > 200, "all digits are written: {long}");
    }
}
