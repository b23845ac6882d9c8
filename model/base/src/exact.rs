//! Exact rational numbers for scoring.
//!
//! **Invariant:** no floating-point number is converted to [`Exact`]. Conversions to floating point
//! are for output only: [`Exact::for_drawing`], and cells of workbooks, which are converted from
//! the decimal text.

use std::{
    borrow::Cow,
    cmp::Ordering,
    fmt,
    iter::Sum,
    ops::{Add, Mul, Neg, Sub},
    str::FromStr,
};

use num_rational::BigRational;
use num_traits::{One as _, Pow as _, Signed as _, ToPrimitive as _, Zero as _};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{
    Deserialize, Deserializer, Serialize, Serializer,
    de::{Error as _, Visitor},
};

/// An exact rational number. It is written as a decimal (`2.6`) if that is exact, or else as a
/// fraction (`7/3`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Exact(ExactForm);

/// Representation of a number. **Invariant:** it is in lowest terms with a positive denominator,
/// and `Small` if it fits. So equal numbers have the same representation.
#[derive(Debug, Clone, PartialEq, Eq)]
enum ExactForm {
    /// Numerator and denominator. This form fits nearly every number and is many times faster.
    Small(i64, i64),
    Big(Box<BigRational>),
}

/// Direction of rounding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RoundingDirection {
    /// Half away from zero.
    Nearest,
    TowardsZero,
}

/// Error for a text that isn't an exact number.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("“{0}” is not an exact number: write it like 3, 2.6 or 7/3")]
pub struct ExactError(pub String);

impl Exact {
    /// Maximum number of digits of a written number.
    pub const MAX_DIGITS: usize = 64;

    /// Maximum size in bits of the numerator and denominator of a computed number.
    pub const MAX_BITS: u64 = 8192;

    /// Maximum number of decimal places. Numbers that need more are written as fractions.
    const MAX_PLACES: u32 = 60;

    /// Converts a whole number.
    pub const fn whole(number: i64) -> Self {
        Self(ExactForm::Small(number, 1))
    }

    /// Converts a count.
    pub fn count(number: usize) -> Self {
        Self::from_rational(BigRational::from_integer(number.into()))
    }

    pub const fn zero() -> Self {
        Self::whole(0)
    }

    pub const fn one() -> Self {
        Self::whole(1)
    }

    /// Converts a fraction in lowest terms.
    fn from_rational(number: BigRational) -> Self {
        match (number.numer().to_i64(), number.denom().to_i64()) {
            (Some(numerator), Some(denominator)) => Self(ExactForm::Small(numerator, denominator)),
            (None, _) | (_, None) => Self(ExactForm::Big(Box::new(number))),
        }
    }

    /// Returns the number as a fraction in lowest terms.
    fn to_rational(&self) -> BigRational {
        match &self.0 {
            ExactForm::Small(numerator, denominator) => {
                BigRational::new_raw((*numerator).into(), (*denominator).into())
            }
            ExactForm::Big(number) => (**number).clone(),
        }
    }

    /// Returns whether it is zero.
    pub fn is_zero(&self) -> bool {
        matches!(self.0, ExactForm::Small(0, _))
    }

    /// Returns whether it is negative.
    pub fn is_negative(&self) -> bool {
        match &self.0 {
            ExactForm::Small(numerator, _) => *numerator < 0,
            ExactForm::Big(number) => number.is_negative(),
        }
    }

    /// Returns the quotient; `None` for a division by zero.
    #[must_use]
    pub fn checked_div(&self, by: &Self) -> Option<Self> {
        if by.is_zero() {
            return None;
        }
        let small = self.small_parts().zip(by.small_parts());
        let small = small.and_then(|((a, b), (c, d))| {
            let numerator = a * d;
            let denominator = b * c;
            if denominator < 0 {
                from_fraction(-numerator, -denominator)
            } else {
                from_fraction(numerator, denominator)
            }
        });
        Some(small.unwrap_or_else(|| Self::from_rational(self.to_rational() / by.to_rational())))
    }

    /// Returns the middle of two numbers.
    #[must_use]
    pub fn midpoint(&self, other: &Self) -> Self {
        let sum = self + other;
        sum.checked_div(&Self::whole(2)).unwrap_or(sum)
    }

    /// Returns it rounded to `digits` decimal places, half away from zero.
    #[must_use]
    pub fn rounded(&self, digits: u32) -> Self {
        if let Some(number) = self.round_small(digits, RoundingDirection::Nearest) {
            return number;
        }
        let unit = ten_to(digits);
        Self::from_rational((self.to_rational() * &unit).round() / unit)
    }

    /// Returns it truncated to `digits` decimal places, towards zero.
    #[must_use]
    pub fn truncated(&self, digits: u32) -> Self {
        if let Some(number) = self.round_small(digits, RoundingDirection::TowardsZero) {
            return number;
        }
        let unit = ten_to(digits);
        Self::from_rational((self.to_rational() * &unit).trunc() / unit)
    }

    /// Returns the greatest number with `digits` decimal places that isn't above it.
    #[must_use]
    pub fn rounded_down(&self, digits: u32) -> Self {
        let unit = ten_to(digits);
        Self::from_rational((self.to_rational() * &unit).floor() / unit)
    }

    /// Rounds a number in small form; `None` if it or the result is too large for that form.
    fn round_small(&self, digits: u32, direction: RoundingDirection) -> Option<Self> {
        let (numerator, denominator) = self.small_parts()?;
        let unit = 10_i128.checked_pow(digits)?;
        let scaled = numerator.checked_abs()?.checked_mul(unit)?;
        let whole = scaled.checked_div(denominator)?;
        let rest = scaled.checked_rem(denominator)?;
        let round_up = i128::from(
            direction == RoundingDirection::Nearest && rest.checked_mul(2)? >= denominator,
        );
        from_fraction((whole + round_up) * numerator.signum(), unit)
    }

    /// Formats it for users, rounded half away from zero to exactly `digits` decimal places. For
    /// display only.
    pub fn display(&self, digits: u32) -> String {
        decimal_text(&self.rounded(digits).to_rational(), digits)
    }

    /// Returns the nearest floating-point number, for drawing only.
    #[expect(
        clippy::cast_possible_truncation,
        reason = "a pixel needs no more; nothing is decided by it"
    )]
    pub fn for_drawing(&self) -> f32 {
        self.to_rational().to_f64().unwrap_or_default() as f32
    }

    /// Returns whether numerator and denominator have at most [`Self::MAX_BITS`] bits. Larger
    /// numbers would let a hostile framework make scoring arbitrarily slow.
    pub fn is_manageable(&self) -> bool {
        match &self.0 {
            ExactForm::Small(..) => true,
            ExactForm::Big(it) => {
                it.numer().bits() <= Self::MAX_BITS && it.denom().bits() <= Self::MAX_BITS
            }
        }
    }

    /// Returns whether its numerator has at most `bits` bits, and it has at most `places` decimal
    /// places or a denominator of at most `max_denominator`.
    pub fn is_simple(&self, places: u32, max_denominator: u32, bits: u64) -> bool {
        let number = self.to_rational();
        let is_decimal = self.rounded(places) == *self;
        number.numer().bits() <= bits && (is_decimal || *number.denom() <= max_denominator.into())
    }

    /// Returns numerator and denominator if it is in small form. The product of two such parts
    /// always fits 128 bits. Arithmetic in this file names the parts of its operands a/b and c/d.
    pub fn small_parts(&self) -> Option<(i128, i128)> {
        match &self.0 {
            ExactForm::Small(numerator, denominator) => {
                Some(((*numerator).into(), (*denominator).into()))
            }
            ExactForm::Big(_) => None,
        }
    }

    /// Returns the number of decimal places; `None` for a repeating decimal, or if it needs more
    /// than [`MAX_PLACES`](Self::MAX_PLACES).
    fn decimal_places(&self) -> Option<u32> {
        // A decimal terminates if its denominator has no prime factors but 2 and 5.
        let mut rest = self.to_rational().denom().clone();
        let mut places = 0;
        for prime in [2_u32, 5] {
            let mut times = 0;
            while (&rest % prime).is_zero() {
                rest /= prime;
                times += 1;
                if times > Self::MAX_PLACES {
                    return None;
                }
            }
            places = places.max(times);
        }
        rest.is_one().then_some(places)
    }
}

impl PartialOrd for Exact {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Exact {
    fn cmp(&self, other: &Self) -> Ordering {
        match self.small_parts().zip(other.small_parts()) {
            Some(((a, b), (c, d))) => (a * d).cmp(&(c * b)),
            None => self.to_rational().cmp(&other.to_rational()),
        }
    }
}

fn ten_to(digits: u32) -> BigRational {
    BigRational::from_integer(10.into()).pow(digits)
}

/// Formats `number`, which has at most `digits` decimal places, with exactly `digits`.
fn decimal_text(number: &BigRational, digits: u32) -> String {
    let sign = if number.is_negative() { "-" } else { "" };
    let whole = (number.abs() * ten_to(digits)).to_integer().to_string();
    let digits = usize::try_from(digits).unwrap_or(usize::MAX);
    if digits == 0 {
        return format!("{sign}{whole}");
    }
    let padded = format!("{whole:0>width$}", width = digits.saturating_add(1));
    let (head, tail) = padded.split_at(padded.len() - digits);
    format!("{sign}{head}.{tail}")
}

impl fmt::Display for Exact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = self.decimal_places().map(|places| decimal_text(&self.to_rational(), places));
        match text {
            // A written number must be short enough to be read again.
            Some(text) if self.to_rational().is_integer() || text.len() <= Self::MAX_DIGITS => {
                f.write_str(&text)
            }
            Some(_) | None => {
                let number = self.to_rational();
                write!(f, "{}/{}", number.numer(), number.denom())
            }
        }
    }
}

impl FromStr for Exact {
    type Err = ExactError;

    fn from_str(text: &str) -> Result<Self, ExactError> {
        parse_exact(text).ok_or_else(|| ExactError(text.chars().take(40).collect()))
    }
}

fn parse_exact(text: &str) -> Option<Exact> {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    if digits > Exact::MAX_DIGITS || text.len() > digits + 2 {
        return None;
    }
    let (negative, plain) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text),
    };
    let number = if let Some((numerator, denominator)) = plain.split_once('/') {
        let numerator = parse_natural(numerator)?;
        let denominator = parse_natural(denominator)?;
        if denominator.is_zero() {
            return None;
        }
        numerator / denominator
    } else if let Some((whole, part)) = plain.split_once('.') {
        let places = u32::try_from(part.len()).ok()?;
        parse_natural(whole)? + parse_natural(part)? / ten_to(places)
    } else {
        parse_natural(plain)?
    };
    Some(Exact::from_rational(if negative { -number } else { number }))
}

fn parse_natural(text: &str) -> Option<BigRational> {
    let plain = !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    if plain { text.parse().ok() } else { None }
}

impl Serialize for Exact {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Exact {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        if from.is_human_readable() {
            from.deserialize_any(ExactVisitor)
        } else {
            String::deserialize(from)?.parse().map_err(D::Error::custom)
        }
    }
}

struct ExactVisitor;

impl Visitor<'_> for ExactVisitor {
    type Value = Exact;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an exact number in quotes, like \"2.6\"")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<Exact, E> {
        text.parse().map_err(E::custom)
    }

    fn visit_i64<E>(self, number: i64) -> Result<Exact, E> {
        Ok(Exact::whole(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Exact, E> {
        Ok(Exact::from_rational(BigRational::from_integer(number.into())))
    }
}

impl<'a> Add<&'a Exact> for &'a Exact {
    type Output = Exact;

    fn add(self, other: &Exact) -> Exact {
        let small = self.small_parts().zip(other.small_parts()).and_then(|((a, b), (c, d))| {
            if b == d {
                from_fraction(a + c, b)
            } else {
                from_fraction((a * d).checked_add(c * b)?, b * d)
            }
        });
        small.unwrap_or_else(|| Exact::from_rational(self.to_rational() + other.to_rational()))
    }
}

impl<'a> Sub<&'a Exact> for &'a Exact {
    type Output = Exact;

    fn sub(self, other: &Exact) -> Exact {
        self + &-other
    }
}

impl<'a> Mul<&'a Exact> for &'a Exact {
    type Output = Exact;

    fn mul(self, other: &Exact) -> Exact {
        let small = self.small_parts().zip(other.small_parts());
        let small = small.and_then(|((a, b), (c, d))| from_fraction(a * c, b * d));
        small.unwrap_or_else(|| Exact::from_rational(self.to_rational() * other.to_rational()))
    }
}

impl Neg for &Exact {
    type Output = Exact;

    fn neg(self) -> Exact {
        match self.0 {
            ExactForm::Small(numerator, denominator) if numerator != i64::MIN => {
                Exact(ExactForm::Small(-numerator, denominator))
            }
            ExactForm::Small(..) | ExactForm::Big(_) => Exact::from_rational(-self.to_rational()),
        }
    }
}

impl<'a> Sum<&'a Self> for Exact {
    fn sum<I: Iterator<Item = &'a Self>>(items: I) -> Self {
        items.fold(Self::zero(), |sum, it| &sum + it)
    }
}

impl Sum for Exact {
    fn sum<I: Iterator<Item = Self>>(items: I) -> Self {
        items.fold(Self::zero(), |sum, it| &sum + &it)
    }
}

/// Converts a fraction with a positive denominator to a number in small form, if it fits.
pub fn from_fraction(numerator: i128, denominator: i128) -> Option<Exact> {
    // Most numbers are whole, and a division of this width is slow.
    if denominator == 1 {
        return i64::try_from(numerator).ok().map(Exact::whole);
    }
    let divisor = greatest_common_divisor(numerator.checked_abs()?, denominator);
    let numerator = numerator.checked_div(divisor)?;
    let denominator = denominator.checked_div(divisor)?;
    Some(Exact(ExactForm::Small(i64::try_from(numerator).ok()?, i64::try_from(denominator).ok()?)))
}

/// Returns the greatest common divisor. Numbers that fit 64 bits take a much faster path.
fn greatest_common_divisor(numerator: i128, denominator: i128) -> i128 {
    if let (Ok(mut rest), Ok(mut divisor)) = (u64::try_from(numerator), u64::try_from(denominator))
    {
        while rest != 0 {
            (divisor, rest) = (rest, divisor % rest);
        }
        return divisor.into();
    }
    let mut divisor = denominator;
    let mut rest = numerator;
    while rest != 0 {
        (divisor, rest) = (rest, divisor.checked_rem(rest).unwrap_or(0));
    }
    divisor
}

/// Returns the median of `sorted`.
pub fn median(sorted: &[Exact]) -> Option<Exact> {
    let half = sorted.len() / 2;
    let upper = sorted.get(half)?;
    if sorted.len() % 2 == 1 {
        return Some(upper.clone());
    }
    Some(sorted.get(half.checked_sub(1)?)?.midpoint(upper))
}

impl JsonSchema for Exact {
    fn schema_name() -> Cow<'static, str> {
        "Exact".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let (description, types): (_, &[_]) = if generator.contract().is_serialize() {
            (
                "An exact number as text: a decimal such as 2.6, or else a fraction such as 7/3.",
                &["string"],
            )
        } else {
            ("A whole number, or a decimal or fraction in quotes.", &["string", "integer"])
        };
        json_schema!({
            "description": description,
            "type": types,
            "pattern": "^-?[0-9]+([./][0-9]+)?$",
        })
    }
}

#[cfg(test)]
mod tests;
