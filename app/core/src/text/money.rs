//! Amounts of money as users read and type them.

use muster_base::money::{AmountError, CostTotal, Currency, Money};

use super::i18n::{self, Locale, tr};

/// Returns the marks that separate thousands and decimals in the current language.
fn marks() -> (char, char) {
    if i18n::current_locale() == Locale::German { ('.', ',') } else { (',', '.') }
}

/// Formats an amount: `€3,000`, or `3.000 €`.
pub fn format_money(money: &Money) -> String {
    let (group_mark, decimal_mark) = marks();
    let mut number = (money.cents / 100).to_string();
    for at in (1..number.len().saturating_sub(2)).rev().step_by(3) {
        number.insert(at, group_mark);
    }
    let cents = money.cents % 100;
    if cents > 0 {
        number = format!("{number}{decimal_mark}{cents:02}");
    }
    match money.currency.sign() {
        Some(sign) => tr!("plan-money-sign", sign = sign, number = number),
        None => tr!("plan-money-code", code = money.currency.code(), number = number),
    }
}

/// Formats the sum of each currency; empty if there is none.
pub fn format_sums(total: &CostTotal) -> String {
    total.sums.iter().map(format_money).collect::<Vec<_>>().join(" + ")
}

/// Formats `total`, as a lower limit if costs are missing; `None` if there is no cost at all.
pub fn describe_total(total: &CostTotal) -> Option<String> {
    match total.without_cost {
        _ if total.sums.is_empty() => None,
        0 => Some(format_sums(total)),
        _ => Some(tr!("plan-at-least", sum = format_sums(total))),
    }
}

/// Parses an amount in the current language; `None` for a blank text. `default` applies if it names no currency.
///
/// # Errors
///
/// A sentence that says how to write the amount.
pub fn parse_typed_money(text: &str, default: Option<&Currency>) -> Result<Option<Money>, String> {
    let text = text.trim();
    if text.is_empty() {
        return Ok(None);
    }
    Money::parse_informal(text, marks().0, default).map(Some).map_err(|err| match err {
        AmountError::Unreadable => tr!("plan-amount-unreadable", text = text),
        AmountError::Ambiguous => tr!("plan-amount-ambiguous", text = text),
        AmountError::NoCurrency => tr!("plan-amount-no-currency", text = text),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amount_may_have_a_dash_for_its_cents_and_a_word_for_its_currency() {
        let parse = |text| i18n::with_locale(Locale::German, || parse_typed_money(text, None));
        for text in ["12.500,- €", "12.500 Euro"] {
            assert_eq!(parse(text), Ok(Some("12500 EUR".parse().unwrap())), "{text}");
        }
        assert!(parse("100,-200 €").is_err());
    }
}
