//! Amounts of money as users read and type them.

use muster_base::{
    language::Conventions,
    money::{AmountError, CostTotal, Currency, Money},
};

use muster_model::content::action::ActionPlan;

use super::i18n::{self, tr};

/// Currencies other than the euro, with the regions that use them.
const REGIONS: [(&str, &str); 22] = [
    ("$", "US CA AU NZ"),
    ("GBP", "GB"),
    ("CHF", "CH LI"),
    ("SEK", "SE"),
    ("NOK", "NO"),
    ("DKK", "DK"),
    ("ISK", "IS"),
    ("PLN", "PL"),
    ("CZK", "CZ"),
    ("HUF", "HU"),
    ("RON", "RO"),
    ("TRY", "TR"),
    ("UAH", "UA"),
    ("ILS", "IL"),
    ("INR", "IN"),
    ("SGD", "SG"),
    ("HKD", "HK"),
    ("JPY", "JP"),
    ("CNY", "CN"),
    ("BRL", "BR"),
    ("MXN", "MX"),
    ("ZAR", "ZA"),
];

/// Returns the currency of a cost that is typed without one: that of the other costs in `plan`, or
/// for the first, that of the computer's region. `None` if the plan has several.
pub fn default_currency(plan: Option<&ActionPlan>) -> Option<Currency> {
    if let Some(plan) = plan
        && plan.work().any(|it| it.cost.is_some())
    {
        return plan.currency().cloned();
    }
    let read = |name| std::env::var(name).ok().filter(|it| !it.is_empty());
    let locale = ["LC_ALL", "LC_MONETARY", "LANG"].into_iter().find_map(read);
    currency_of_locale(&locale.or_else(muster_system::desktop::language).unwrap_or_default())
}

/// Returns the currency of a locale such as `de_CH.UTF-8`; the euro for any region that isn't
/// listed.
fn currency_of_locale(locale: &str) -> Option<Currency> {
    let parts: Vec<&str> = locale.split(['_', '-', '.', '@']).skip(1).collect();
    let listed =
        REGIONS.iter().find(|(_, regions)| regions.split(' ').any(|it| parts.contains(&it)));
    Currency::try_from(listed.map_or("EUR", |(code, _)| code).to_owned()).ok()
}

/// Formats an amount: `€3,000`, or `3.000 €`.
pub fn format_money(money: &Money) -> String {
    let Conventions { group_mark, decimal_mark, .. } = *i18n::current_locale().conventions();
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

/// Parses an amount in the current language; `None` for a blank text. `default` applies if it names
/// no currency.
///
/// # Errors
///
/// A sentence that says how to write the amount.
pub fn parse_typed_money(text: &str, default: Option<&Currency>) -> Result<Option<Money>, String> {
    let text = text.trim();
    if text.is_empty() {
        return Ok(None);
    }
    let group_mark = i18n::current_locale().conventions().group_mark;
    Money::parse_informal(text, group_mark, default).map(Some).map_err(|err| match err {
        AmountError::Unreadable => tr!("plan-amount-unreadable", text = text),
        AmountError::Ambiguous => tr!("plan-amount-ambiguous", text = text),
        AmountError::NoCurrency => tr!("plan-amount-no-currency", text = text),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::i18n::Locale;

    #[test]
    fn the_region_decides_the_currency_and_not_the_language() {
        for (locale, code) in [
            ("de_CH.UTF-8", "CHF"),
            ("en-GB", "GBP"),
            ("en_US", "$"),
            ("en-IE", "EUR"),
            ("C", "EUR"),
        ] {
            assert_eq!(currency_of_locale(locale).unwrap().code(), code, "{locale}");
        }
    }

    #[test]
    fn an_amount_may_have_a_dash_for_its_cents_and_a_word_for_its_currency() {
        let parse = |text| i18n::with_locale(Locale::German, || parse_typed_money(text, None));
        for text in ["12.500,- €", "12.500 Euro"] {
            assert_eq!(parse(text), Ok(Some("12500 EUR".parse().unwrap())), "{text}");
        }
        assert!(parse("100,-200 €").is_err());
    }
}
