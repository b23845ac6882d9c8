//! Exact amounts of money, and their sums. Currencies are never converted or added to each other.

use std::{collections::BTreeMap, fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::language::COMMON_WORDS;

/// Codes of ISO 4217 that can be typed. Other words, such as “Mio”, must not pass as a currency.
/// Currencies with three decimals are left out.
const CODES: &str = "AED ARS AUD BAM BDT BGN BRL CAD CHF CLP CNY COP CZK DKK EGP EUR GBP GEL GHS HKD HUF IDR ILS INR \
    ISK JPY KES KRW KZT LKR MAD MDL MKD MXN MYR NGN NOK NZD PEN PHP PKR PLN QAR RON RSD RUB SAR SEK SGD THB TRY TWD TZS \
    UAH UGX USD UYU VND XAF XOF ZAR";

/// Currencies with their signs. Many countries use `$`, so it stands only for itself.
const SIGNS: [(&str, &str); 3] = [("EUR", "€"), ("GBP", "£"), ("$", "$")];

/// Maximum number of digits before the decimal mark.
const MAX_DIGITS: usize = 12;

/// A code of ISO 4217, or `$`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct Currency(String);

impl TryFrom<String> for Currency {
    type Error = AmountError;

    fn try_from(code: String) -> Result<Self, AmountError> {
        let is_code = code.len() == 3 && code.bytes().all(|it| it.is_ascii_uppercase());
        if is_code || code == "$" { Ok(Self(code)) } else { Err(AmountError::Unreadable) }
    }
}

impl Currency {
    fn parse(text: &str) -> Option<Self> {
        let by_sign = SIGNS.iter().find(|&&(_, sign)| sign == text).map(|&(code, _)| code);
        let code = by_sign.or_else(|| CODES.split(' ').find(|it| it.eq_ignore_ascii_case(text)))?;
        Some(Self(code.to_owned()))
    }

    pub fn code(&self) -> &str {
        &self.0
    }

    /// Returns its sign; `None` if it is written with its code.
    pub fn sign(&self) -> Option<&'static str> {
        SIGNS.iter().find(|&&(code, _)| code == self.0).map(|&(_, sign)| sign)
    }
}

/// An amount of money.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Money {
    /// Hundredths of the currency's unit.
    pub cents: u64,
    pub currency: Currency,
}

/// Reason why a text isn't taken as an amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum AmountError {
    #[error("not an amount")]
    Unreadable,
    #[error("the mark may separate thousands or decimals")]
    Ambiguous,
    #[error("the currency is missing")]
    NoCurrency,
}

impl Money {
    /// Parses an amount with its currency before or after it. Without one, `default` applies.
    ///
    /// `group_mark` separates thousands in the writer's language, if that is known. Any other
    /// single point or comma before three digits is [ambiguous](AmountError::Ambiguous).
    pub fn parse(
        text: &str,
        group_mark: Option<char>,
        default: Option<&Currency>,
    ) -> Result<Self, AmountError> {
        let number = text.trim_matches(|it: char| !it.is_ascii_digit());
        let (before, after) = text.split_once(number).ok_or(AmountError::Unreadable)?;
        let cents = parse_cents(number, group_mark)?;
        let currency = match (before.trim(), after.trim()) {
            ("", "") => default.cloned().ok_or(AmountError::NoCurrency)?,
            (word, "") | ("", word) => Currency::parse(word).ok_or(AmountError::Unreadable)?,
            _ => return Err(AmountError::Unreadable),
        };
        Ok(Self { cents, currency })
    }

    /// Like [`Self::parse`], but also takes what people type: `8k`, `500,- Euro`, and `12.000 €` in
    /// any language.
    pub fn parse_informal(
        text: &str,
        group_mark: char,
        default: Option<&Currency>,
    ) -> Result<Self, AmountError> {
        let mut text = text.to_owned();
        for word in &COMMON_WORDS.euro {
            text = text.replace(word, "EUR");
        }
        let number = text.trim_end_matches(|it: char| !it.is_ascii_digit());
        let rest = text.strip_prefix(number).unwrap_or_default();
        let rest = rest.strip_prefix(",-").unwrap_or(rest);
        if let Some(unit) = rest.strip_prefix(['k', 'K'])
            && Currency::parse(rest.trim()).is_none()
        {
            let Self { cents, currency } = Self::parse(&format!("{number}{unit}"), None, default)?;
            // A hundredth of a thousand is ten units.
            let cents = parse_cents(&format!("{cents}0"), None)?;
            return Ok(Self { cents, currency });
        }
        let is_continental = number.contains('.') && rest.trim() == "€";
        let group_mark = if is_continental { '.' } else { group_mark };
        Self::parse(&format!("{number}{rest}"), Some(group_mark), default)
    }
}

fn parse_cents(number: &str, group_mark: Option<char>) -> Result<u64, AmountError> {
    let mut marks: Vec<char> = number.chars().filter(|it| !it.is_ascii_digit()).collect();
    let mut groups: Vec<&str> = number.split(|it: char| !it.is_ascii_digit()).collect();
    let is_short = groups.last().is_some_and(|it| it.len() <= 2);
    let decimal_mark = marks.pop_if(|it| is_short && matches!(it, '.' | ','));
    let decimals = decimal_mark.and_then(|_| groups.pop()).unwrap_or_default();
    if let (Some(&mark), [first, rest @ ..]) = (marks.first(), groups.as_slice()) {
        let is_grouped = (mark.is_whitespace() || ".,'’".contains(mark))
            && marks.iter().all(|it| *it == mark)
            && decimal_mark != Some(mark)
            && first.len() <= 3
            && !first.starts_with('0')
            && rest.iter().all(|it| it.len() == 3);
        if !is_grouped {
            return Err(AmountError::Unreadable);
        }
        let may_be_decimal = matches!(marks.as_slice(), ['.' | ',']) && decimal_mark.is_none();
        if may_be_decimal && group_mark != Some(mark) {
            return Err(AmountError::Ambiguous);
        }
    }
    let whole = groups.concat();
    if !(1..=MAX_DIGITS).contains(&whole.len()) {
        return Err(AmountError::Unreadable);
    }
    format!("{whole}{decimals:0<2}").parse().or(Err(AmountError::Unreadable))
}

impl FromStr for Money {
    type Err = AmountError;

    fn from_str(text: &str) -> Result<Self, AmountError> {
        Self::parse(text, None, None)
    }
}

impl fmt::Display for Money {
    /// Writes `3000.50 EUR`, which is read the same in every language.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whole = self.cents / 100;
        let code = self.currency.code();
        match self.cents % 100 {
            0 => write!(f, "{whole} {code}"),
            cents => write!(f, "{whole}.{cents:02} {code}"),
        }
    }
}

/// The cost of several actions.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CostTotal {
    /// One sum for each currency, ordered by code.
    pub sums: Vec<Money>,
    /// Number of actions whose cost wasn't entered.
    pub without_cost: usize,
}

impl CostTotal {
    /// Adds up `costs`, one for each action.
    pub fn new<'a>(costs: impl IntoIterator<Item = Option<&'a Money>>) -> Self {
        let mut sums = BTreeMap::<Currency, u64>::new();
        let mut without_cost = 0;
        for cost in costs {
            if let Some(cost) = cost {
                let sum = sums.entry(cost.currency.clone()).or_default();
                *sum = sum.saturating_add(cost.cents);
            } else {
                without_cost += 1;
            }
        }
        let sums = sums.into_iter().map(|(currency, cents)| Money { cents, currency }).collect();
        Self { sums, without_cost }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn an_amount_is_read_in_each_notation() {
        for text in ["€1,234.50", "1.234,5 €", "eur 1 234,50", " 1'234.5EUR "] {
            assert_eq!(text.parse::<Money>().unwrap().to_string(), "1234.50 EUR", "{text}");
        }
    }

    #[test]
    fn an_informal_amount_is_read_unless_it_is_doubtful() {
        let pound = Currency::parse("£");
        for mark in [',', '.'] {
            let read = |text| Money::parse_informal(text, mark, pound.as_ref()).ok();
            for (text, amount) in [
                ("4k", "4000 GBP"),
                ("4,5K €", "4500 EUR"),
                ("4KES", "4 KES"),
                ("12.000 €", "12000 EUR"),
                ("12.50 EUR", "12.50 EUR"),
            ] {
                assert_eq!(read(text), Some(amount.parse().unwrap()), "{text}");
            }
            for text in ["k", "4kr", "1.250k", "1,250k", "3-4k", "999999999999k"] {
                assert_eq!(read(text), None, "{text}");
            }
        }
        assert_eq!(Money::parse_informal("£3.000", ',', None), Err(AmountError::Ambiguous));
    }

    #[test]
    fn a_doubtful_amount_is_refused() {
        let euro = Currency::parse("€");
        for text in [
            "", "€", "3k", "3 Mio", "-5", ".5", "2-300", "1,23,456", "0,500", "1,000,50", "$5 EUR",
            "1e3", "5 50",
        ] {
            let read = Money::parse(text, Some(','), euro.as_ref());
            assert_eq!(read, Err(AmountError::Unreadable), "{text}");
        }
        assert_eq!(Money::parse("€3.000", Some(','), None), Err(AmountError::Ambiguous));
        assert_eq!("€3,000".parse::<Money>(), Err(AmountError::Ambiguous));
        assert_eq!("3000".parse::<Money>(), Err(AmountError::NoCurrency));
    }

    #[test]
    fn a_total_keeps_currencies_apart_and_counts_missing_costs() {
        let costs = ["0.10 EUR", "5 CHF", "", "€0.20"].map(|it| it.parse::<Money>().ok());
        let sums = vec!["5 CHF".parse().unwrap(), "0.30 EUR".parse().unwrap()];
        assert_eq!(
            CostTotal::new(costs.iter().map(Option::as_ref)),
            CostTotal { sums, without_cost: 1 }
        );
    }

    proptest! {
        #[test]
        fn no_text_means_different_amounts_in_two_languages(text in "€[0-9]{1,4}([., ][0-9]{1,3}){0,3}") {
            let marks = [None, Some(','), Some('.')];
            let read: Vec<Money> = marks.into_iter().flat_map(|it| Money::parse(&text, it, None)).collect();
            for it in &read {
                prop_assert_eq!(&it.to_string().parse::<Money>().unwrap(), &read[0]);
            }
        }
    }
}
