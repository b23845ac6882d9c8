//! Numbers that the user types into the window.

use muster_base::exact::Exact;
use muster_formats::answers::sheet;
use muster_scoring::framework::OpenAnswerKind;

use super::i18n;

/// Parses a typed number as the command line and sheets do. Returns `None` if it isn't a number or
/// is ambiguous, such as `1,500`. In German, `1.500` is ambiguous too.
pub fn parse_typed_number(text: &str) -> Option<Exact> {
    let parse = |text: &str| sheet::parse_number_answer(&OpenAnswerKind::Number, text);
    let point_may_group =
        i18n::current_locale().conventions().group_mark == '.' && !text.contains(',');
    let number = if point_may_group { parse(&text.replace('.', ",")) } else { parse(text) };
    number?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::i18n::Locale;

    #[test]
    fn a_mark_that_may_separate_thousands_is_refused() {
        let parse = |locale, text| {
            i18n::with_locale(locale, || parse_typed_number(text)).map(|it| it.to_string())
        };
        assert_eq!(parse(Locale::English, "1,500"), None);
        assert_eq!(parse(Locale::English, "1.125").as_deref(), Some("1.125"));
        assert_eq!(parse(Locale::German, "1.500"), None);
        assert_eq!(parse(Locale::German, "1.5").as_deref(), Some("1.5"));
        assert_eq!(parse(Locale::German, "1.500,5").as_deref(), Some("1500.5"));
    }
}
