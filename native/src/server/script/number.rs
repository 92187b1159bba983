//! Lua numbers: C-style formatting, integer conversion, and the random generator.

use slotscope_core::server::resp::parse_i64;

/// Formats like C's `%.<digits>g`.
pub(super) fn format_g(value: f64, digits: usize) -> String {
    if value.is_nan() {
        return if value.is_sign_negative() { "-nan".into() } else { "nan".into() };
    }
    if value.is_infinite() {
        return if value < 0.0 { "-inf".into() } else { "inf".into() };
    }
    let digits = digits.max(1);
    let text = format!("{value:.*e}", digits - 1);
    let (mantissa, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let exponent = exponent.parse::<i64>().unwrap_or(0);
    let last = i64::try_from(digits).unwrap_or(i64::MAX);
    if exponent < -4 || exponent >= last {
        let sign = if exponent < 0 { '-' } else { '+' };
        return format!("{}e{sign}{:02}", trim_zeros(mantissa), exponent.unsigned_abs());
    }
    let places = usize::try_from(last - 1 - exponent).unwrap_or(0);
    trim_zeros(&format!("{value:.places$}")).into()
}

fn trim_zeros(text: &str) -> &str {
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { text }
}

/// `%.17g`, as arguments of commands are written.
pub(super) fn as_argument(value: &mlua::Value) -> Option<String> {
    match value {
        mlua::Value::Integer(n) if n.unsigned_abs() < 100_000_000_000_000_000 => {
            Some(n.to_string())
        }
        _ => as_number(value).map(|value| format_g(value, 17)),
    }
}

/// The value, if it is a number.
pub(super) fn as_number(value: &mlua::Value) -> Option<f64> {
    match value {
        #[expect(clippy::cast_precision_loss, reason = "it was a double in Lua, exactly this one")]
        mlua::Value::Integer(n) => Some(*n as f64),
        mlua::Value::Number(value) => Some(*value),
        _ => None,
    }
}

/// Converts a number or numeric string, like `lua_tonumber`.
pub(super) fn coerce(value: &mlua::Value) -> Option<f64> {
    match value {
        mlua::Value::String(text) => {
            let text = text.to_string_lossy();
            let text = text.trim();
            match text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")) {
                Some(digits) => u64::from_str_radix(digits, 16).ok().map(|n| {
                    #[expect(clippy::cast_precision_loss, reason = "Lua has doubles only")]
                    let value = n as f64;
                    value
                }),
                None => text.parse().ok(),
            }
        }
        other => as_number(other),
    }
}

/// Truncates towards zero. Out-of-range values become `i64::MIN`, as on x86.
pub(super) fn truncate(value: f64) -> i64 {
    const EDGE: f64 = 9_223_372_036_854_775_808.0;
    if !(-EDGE..EDGE).contains(&value) {
        return i64::MIN;
    }
    #[expect(clippy::cast_possible_truncation, reason = "that is what is wanted")]
    let whole = value as i64;
    whole
}

/// The lowest 32 bits, as the `bit` library converts numbers.
pub(super) fn low_bits(value: f64) -> u32 {
    let rest = truncate(value.round_ties_even().rem_euclid(4_294_967_296.0));
    u32::try_from(rest).unwrap_or(0)
}

/// Parses a decimal integer.
pub(super) fn parse_integer(text: &[u8]) -> Option<i64> {
    parse_i64(text)
}

/// The `drand48` generator behind `math.random`. It gives the same sequence on every platform.
///
/// Spec: POSIX, `drand48`. Redis puts it in place of the C library's `rand`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Random(u64);

impl Default for Random {
    fn default() -> Self {
        Self(0x1234_ABCD_330E)
    }
}

impl Random {
    /// The exclusive upper bound that `math.random` reduces the output to.
    pub(super) const END: u64 = 0x7FFF_FFFF;

    /// Like `srand48`.
    pub(super) fn from_seed(seed: i64) -> Self {
        let low = u64::try_from(seed.rem_euclid(1 << 32)).unwrap_or(0);
        Self(low << 16 | 0x330E)
    }

    /// Returns the next state, and 31 random bits.
    pub(super) const fn next(self) -> (Self, u64) {
        let state = self.0.wrapping_mul(0x5_DEEC_E66D).wrapping_add(0xB) & 0xFFFF_FFFF_FFFF;
        (Self(state), state >> 17)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_as_c_writes_them() {
        for (value, digits, expected) in [
            (0.0, 17, "0"),
            (3.0, 17, "3"),
            (0.1, 17, "0.10000000000000001"),
            (0.1, 14, "0.1"),
            (-1.5, 14, "-1.5"),
            (1e15, 14, "1e+15"),
            (123_456.789, 14, "123456.789"),
            (1e-5, 14, "1e-05"),
            (0.0001, 14, "0.0001"),
            (1e300, 17, "1.0000000000000001e+300"),
            (99_999_999_999_999.9, 14, "1e+14"),
            (f64::INFINITY, 17, "inf"),
        ] {
            assert_eq!(format_g(value, digits), expected);
        }
    }

    #[test]
    fn out_of_range_values_become_the_minimum() {
        assert_eq!(truncate(3.99), 3);
        assert_eq!(truncate(-3.99), -3);
        assert_eq!(truncate(1e300), i64::MIN);
        assert_eq!(truncate(f64::NAN), i64::MIN);
        assert_eq!(low_bits(-1.0), u32::MAX);
        assert_eq!(low_bits(4_294_967_296.0), 0);
    }
}
