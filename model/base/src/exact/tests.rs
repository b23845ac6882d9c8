//! Tests of exact numbers.

use proptest::prelude::*;

use super::*;

fn exact(text: &str) -> Exact {
    text.parse().unwrap()
}

#[test]
fn a_number_is_written_in_its_shortest_exact_form() {
    for (written, shown) in [
        ("2.60", "2.6"),
        ("99/20", "4.95"),
        ("-3", "-3"),
        ("-0.5", "-0.5"),
        ("14/6", "7/3"),
        ("0", "0"),
        ("-0.00", "0"),
        ("007", "7"),
        ("1/3", "1/3"),
        ("-7/3", "-7/3"),
        ("0.0001", "0.0001"),
    ] {
        assert_eq!(exact(written).to_string(), shown, "{written}");
    }
}

#[test]
fn texts_that_are_not_exact_numbers_are_refused() {
    let long = "1".repeat(65);
    for text in [
        "", "-", ".", "1.", ".5", "1e3", "1/0", "1/-2", "--1", "+1", " 1", "1 ", "1_000", "٣",
        "1/2/3", "1.2.3", "inf", "NaN", "0x10", "1/2.5", &long,
    ] {
        assert!(text.parse::<Exact>().is_err(), "{text}");
    }
    assert!("1".repeat(64).parse::<Exact>().is_ok());
}

#[test]
fn display_rounds_half_up() {
    for (number, digits, shown) in [
        ("4.95", 1, "5.0"),
        ("4.949", 1, "4.9"),
        ("7/3", 2, "2.33"),
        ("-0.05", 1, "-0.1"),
        ("-0.04", 1, "0.0"),
        ("2.5", 0, "3"),
        ("12", 2, "12.00"),
    ] {
        assert_eq!(exact(number).display(digits), shown, "{number}");
    }
    assert_eq!(exact("-2.79").truncated(1), exact("-2.7"));
}

#[test]
fn json_accepts_whole_numbers_and_texts_but_no_floats() {
    assert_eq!(serde_json::from_str::<Exact>("110").unwrap(), Exact::whole(110));
    assert_eq!(serde_json::from_str::<Exact>("\"2.6\"").unwrap(), exact("2.6"));
    let err = serde_json::from_str::<Exact>("2.6").unwrap_err().to_string();
    assert!(err.contains("in quotes, like \"2.6\""), "{err}");
    let bytes = postcard::to_vec(&exact("7/3")).unwrap();
    assert_eq!(postcard::from_bytes::<Exact>(&bytes).unwrap(), exact("7/3"));
}

proptest! {
    #[test]
    fn a_written_number_reads_back_the_same(numerator in any::<i64>(), denominator in 1_i64..100_000) {
        let number = Exact::whole(numerator).checked_div(&Exact::whole(denominator)).unwrap();
        prop_assert_eq!(exact(&number.to_string()), number);
    }

    #[test]
    fn small_numbers_are_computed_like_large_ones(
        (a, b, c, d) in (any::<i64>(), 1_i64.., any::<i64>(), 1_i64..),
        (few, other) in (-50_i64..50, 1_i64..12),
    ) {
        let exact = |a: i64, b: i64| Exact::whole(a).checked_div(&Exact::whole(b)).unwrap();
        for (x, y) in [(exact(a, b), exact(c, d)), (exact(few, other), exact(c % 50, other)), (exact(few, other), exact(a, b))] {
            prop_assert_eq!(&x + &y, Exact::from_rational(x.to_rational() + y.to_rational()));
            prop_assert_eq!(&x - &y, Exact::from_rational(x.to_rational() - y.to_rational()));
            prop_assert_eq!(&x * &y, Exact::from_rational(x.to_rational() * y.to_rational()));
            prop_assert_eq!(x.cmp(&y), x.to_rational().cmp(&y.to_rational()));
            for digits in [0, 1, 2, 9] {
                let unit = BigRational::from_integer(10.into()).pow(i32::try_from(digits).unwrap());
                prop_assert_eq!(x.rounded(digits), Exact::from_rational((x.to_rational() * &unit).round() / &unit));
                prop_assert_eq!(x.truncated(digits), Exact::from_rational((x.to_rational() * &unit).trunc() / unit));
            }
            prop_assert_eq!(x.checked_div(&y), (!y.is_zero()).then(|| Exact::from_rational(x.to_rational() / y.to_rational())));
        }
    }

    #[test]
    fn any_accepted_text_reads_back_the_same(text in "[-+0-9./eE ]{0,12}|\\PC{0,8}") {
        if let Ok(number) = text.parse::<Exact>() {
            prop_assert_eq!(exact(&number.to_string()), number);
        }
    }
}

#[test]
fn rounding_down_never_raises_a_number() {
    for (number, rounded) in [("2.596", "2.5"), ("2.6", "2.6"), ("-0.01", "-0.1")] {
        assert_eq!(exact(number).rounded_down(1), exact(rounded));
    }
}
