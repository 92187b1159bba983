//! Argument parsers shared by several commands. Those that take a [`Call`] reply with an error
//! before they return `None`.

use alloc::vec::Vec;

use super::NOT_AN_INTEGER;
use crate::server::{command::Call, resp::parse_i64};

pub(super) const NOT_A_FLOAT: &str = "ERR value is not a valid float";

/// Parses a non-negative count.
pub(super) fn parse_count(call: &mut Call<'_>, at: usize) -> Option<usize> {
    let count = parse_i64(call.arg(at)).and_then(|n| usize::try_from(n).ok());
    if count.is_none() {
        call.reply.error("ERR value is out of range, must be positive");
    }
    count
}

/// Parses the number of random elements to return. A negative count allows repeats.
pub(super) fn parse_random_count(call: &mut Call<'_>, at: usize) -> Option<i64> {
    let Some(n) = parse_i64(call.arg(at)) else {
        call.reply.error(NOT_AN_INTEGER);
        return None;
    };
    if n == i64::MIN {
        call.reply.error(
            "ERR value is out of range, value must between -9223372036854775807 and \
             9223372036854775807",
        );
        return None;
    }
    Some(n)
}

/// Parses a whole argument like `strtod`, rejecting NaN, overflow and underflow.
pub(super) fn parse_float(text: &[u8]) -> Option<f64> {
    let text = core::str::from_utf8(text).ok()?;
    let (negative, digits) = match text.as_bytes() {
        [b'-', rest @ ..] => (true, rest),
        [b'+', rest @ ..] => (false, rest),
        rest => (false, rest),
    };
    if let [b'0', b'x' | b'X', hex @ ..] = digits {
        let value = parse_hex(hex)?;
        return Some(if negative { -value } else { value });
    }
    let value: f64 = text.parse().ok()?;
    let is_infinity = digits.first().is_some_and(|byte| matches!(byte, b'i' | b'I'));
    let mantissa = digits.split(|byte| matches!(byte, b'e' | b'E')).next().unwrap_or_default();
    let is_zero = mantissa.iter().all(|byte| !matches!(byte, b'1'..=b'9'));
    let in_range = (is_infinity || value.is_finite()) && (value != 0.0 || is_zero);
    (in_range && !value.is_nan()).then_some(value)
}

/// Parses a C string like `strtod`: it ends at the first NUL, leading spaces are ignored, and an
/// empty string is 0.
pub(super) fn parse_float_lenient(text: &[u8]) -> Option<f64> {
    match text.split(|byte| *byte == 0).next().unwrap_or_default() {
        [] => Some(0.0),
        text => parse_float(text.trim_ascii_start()),
    }
}

/// Whole numbers only: hexadecimal fractions are not used in practice.
fn parse_hex(digits: &[u8]) -> Option<f64> {
    if digits.is_empty() {
        return None;
    }
    let mut value = 0.0;
    for byte in digits {
        value = value * 16.0 + f64::from(char::from(*byte).to_digit(16)?);
    }
    Some(value).filter(|value| value.is_finite())
}

/// Parses `numkeys key…` and returns the keys and the index after them. Replies with `error` unless
/// `numkeys` is positive, and with a syntax error if keys are missing.
pub(super) fn parse_numkeys<'a>(
    call: &mut Call<'a>,
    at: usize,
    error: &str,
) -> Option<(Vec<&'a [u8]>, usize)> {
    let count = parse_i64(call.arg(at)).and_then(|n| usize::try_from(n).ok());
    let Some(count) = count.filter(|n| *n > 0) else {
        call.reply.error(error);
        return None;
    };
    let end = count.saturating_add(at + 1);
    match call.args.get(at + 1..end) {
        Some(keys) => Some((keys.to_vec(), end)),
        None => {
            call.syntax_error();
            None
        }
    }
}

/// Converts a length for an integer reply, saturating.
pub(super) fn to_i64(n: usize) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}

/// Converts inclusive indexes, negative from the end, to a half-open range. Returns `None` if it is
/// empty.
pub(super) fn index_range(start: i64, end: i64, len: usize) -> Option<(usize, usize)> {
    let len = to_i64(len);
    let resolve = |at: i64| if at < 0 { at.saturating_add(len).max(0) } else { at };
    let end = if end < 0 { end.saturating_add(len) } else { end };
    let (start, end) = (resolve(start), end.min(len - 1));
    if start > end {
        return None;
    }
    Some((usize::try_from(start).ok()?, usize::try_from(end).ok()? + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn floats_parse_like_strtod() {
        for (text, value) in [
            ("3.1", Some(3.1)),
            ("-inf", Some(f64::NEG_INFINITY)),
            ("+Infinity", Some(f64::INFINITY)),
            (".5", Some(0.5)),
            ("5.", Some(5.0)),
            ("0e5", Some(0.0)),
            ("0x10", Some(16.0)),
            ("-0Xff", Some(-255.0)),
            ("1e400", None),
            ("1e-400", None),
            ("nan", None),
            ("", None),
            (" 1", None),
            ("1 ", None),
            ("0x", None),
        ] {
            assert_eq!(parse_float(text.as_bytes()), value, "{text}");
        }
    }

    #[test]
    fn ranges_are_clamped_to_the_length() {
        assert_eq!(index_range(0, -1, 3), Some((0, 3)));
        assert_eq!(index_range(-100, 100, 3), Some((0, 3)));
        assert_eq!(index_range(-2, -2, 3), Some((1, 2)));
        assert_eq!(index_range(3, 5, 3), None);
        assert_eq!(index_range(0, -4, 3), None);
        assert_eq!(index_range(0, 0, 0), None);
        assert_eq!(index_range(i64::MIN, i64::MAX, 1), Some((0, 1)));
    }
}
