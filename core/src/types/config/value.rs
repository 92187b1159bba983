//! Parses and formats the values of directives.

use alloc::string::{String, ToString as _};

/// The type of a directive's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// `yes` or `no`.
    YesNo,
    /// A whole number within bounds, both included.
    Number(i64, i64),
    /// Bytes, with `kb`, `mb`, `gb` (powers of 1024) or `k`, `m`, `g` (of 1000); or, where the
    /// flag is set, a percentage.
    Memory(bool),
    /// Bytes from the first to the second number, both included.
    Bytes(i64, i64),
    /// One word of a list.
    OneOf(&'static [&'static str]),
    /// Any one word.
    Text,
    /// Several arguments, which the directive parses itself.
    Words,
}

/// A value that matches its [`Shape`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Value<'a> {
    /// `yes` is true.
    YesNo(bool),
    /// A number, or bytes.
    Number(i64),
    /// A word.
    Text(&'a str),
    /// The words.
    Words(&'a [&'a str]),
}

/// Why a value was rejected. The messages match Redis 7.0 where it has the same check.
#[derive(Debug, thiserror::Error)]
pub(super) enum ValueError {
    #[error("wrong number of arguments")]
    Arity,
    #[error("argument must be 'yes' or 'no'")]
    NotYesNo,
    #[error("argument couldn't be parsed into an integer")]
    NotInteger,
    #[error("argument out of range")]
    Overflow,
    #[error("argument must be a memory value")]
    NotMemory,
    #[error("argument must be a memory or percent value")]
    NotMemoryOrPercent,
    #[error("percentage argument must be less or equal to 100")]
    PercentTooHigh,
    #[error("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.")]
    EventClass,
    #[error("expected ports")]
    NotPorts,
    #[error("argument must be an IP address")]
    NotIp,
    #[error("Hostnames must be less than 256 characters")]
    HostnameLength,
    #[error("Hostnames may only contain alphanumeric characters, hyphens or dots")]
    HostnameCharacter,
    #[error("invalid master port")]
    MasterPort,
    #[error("Invalid save parameters")]
    SavePoints,
    #[error("Wrong number of arguments in buffer limit configuration.")]
    BufferLimitArity,
    #[error("Invalid client class specified in buffer limit configuration.")]
    BufferLimitClass,
    #[error("Error in hard, soft or soft_seconds setting in buffer limit configuration.")]
    BufferLimitAmount,
    #[error("argument must be between {min} and {max} inclusive")]
    OutOfRange { min: i64, max: i64 },
    #[error("argument(s) must be one of the following: {}", .0.join(", "))]
    NotOneOf(&'static [&'static str]),
    #[error("{directive} can't be a path, just a {expected}")]
    IsPath { directive: &'static str, expected: &'static str },
    #[error("Invalid latency-tracking-info-percentiles parameters")]
    NotPercentile,
    #[error("latency-tracking-info-percentiles parameters should sit between [0.0,100.0]")]
    PercentileRange,
    #[error("memory tracking cannot be enabled at runtime")]
    MemoryTrackingAtRuntime,
}

impl Shape {
    /// Parses a directive's arguments.
    pub(super) fn parse<'a>(self, args: &'a [&'a str]) -> Result<Value<'a>, ValueError> {
        if self == Self::Words {
            return Ok(Value::Words(args));
        }
        let [arg] = *args else { return Err(ValueError::Arity) };
        match self {
            Self::YesNo if arg.eq_ignore_ascii_case("yes") => Ok(Value::YesNo(true)),
            Self::YesNo if arg.eq_ignore_ascii_case("no") => Ok(Value::YesNo(false)),
            Self::YesNo => Err(ValueError::NotYesNo),
            Self::Number(min, max) => {
                let number: i64 = arg.parse().map_err(|_| ValueError::NotInteger)?;
                if (min..=max).contains(&number) {
                    Ok(Value::Number(number))
                } else {
                    Err(ValueError::OutOfRange { min, max })
                }
            }
            Self::Bytes(min, max) => match parse_memory(arg) {
                Some(number) if (min..=max).contains(&number) => Ok(Value::Number(number)),
                Some(_) => Err(ValueError::OutOfRange { min, max }),
                None => Err(ValueError::NotMemory),
            },
            Self::Memory(percent) => {
                let is_percent = || arg.strip_suffix('%').is_some_and(|n| n.parse::<u8>().is_ok());
                let is_too_much =
                    arg.strip_suffix('%').is_some_and(|n| n.parse::<u8>().is_ok_and(|n| n > 100));
                match parse_memory(arg) {
                    Some(number) => Ok(Value::Number(number)),
                    None if percent && is_percent() && is_too_much => {
                        Err(ValueError::PercentTooHigh)
                    }
                    None if percent && is_percent() => Ok(Value::Text(arg)),
                    None if percent => Err(ValueError::NotMemoryOrPercent),
                    None => Err(ValueError::NotMemory),
                }
            }
            Self::OneOf(known) => match known.iter().find(|k| k.eq_ignore_ascii_case(arg)) {
                Some(arg) => Ok(Value::Text(arg)),
                None => Err(ValueError::NotOneOf(known)),
            },
            Self::Text | Self::Words => Ok(Value::Text(arg)),
        }
    }
}

impl Value<'_> {
    /// As `CONFIG GET` prints it.
    pub(super) fn print(self) -> String {
        match self {
            Self::YesNo(yes) => yes_no(yes),
            Self::Number(number) => number.to_string(),
            Self::Text(text) => text.into(),
            Self::Words(args) => args.join(" "),
        }
    }
}

/// `yes` or `no`.
pub(super) fn yes_no(yes: bool) -> String {
    if yes { "yes" } else { "no" }.into()
}

/// `64mb` as bytes; `None` when it is not an amount of memory or does not fit 63 bits.
fn parse_memory(arg: &str) -> Option<i64> {
    let digits = arg.bytes().take_while(u8::is_ascii_digit).count();
    let (number, unit) = arg.split_at_checked(digits)?;
    let factor: i64 = match unit.to_ascii_lowercase().as_str() {
        "" | "b" => 1,
        "k" => 1000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return None,
    };
    number.parse::<i64>().ok()?.checked_mul(factor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_of_memory() {
        for (arg, want) in [
            ("0", Some(0)),
            ("1gb", Some(1 << 30)),
            ("64mb", Some(64 << 20)),
            ("1k", Some(1000)),
            ("1KB", Some(1024)),
            ("12b", Some(12)),
            ("1gbx", None),
            ("mb", None),
            ("-1", None),
            ("", None),
            ("99999999999gb", None),
        ] {
            assert_eq!(parse_memory(arg), want, "{arg}");
        }
    }

    #[test]
    fn errors_name_the_accepted_values() {
        let text =
            |shape: Shape, arg: &str| shape.parse(&[arg]).err().map(|error| error.to_string());
        assert_eq!(text(Shape::YesNo, "maybe").as_deref(), Some("argument must be 'yes' or 'no'"));
        assert_eq!(
            text(Shape::Number(0, 65_535), "70000").as_deref(),
            Some("argument must be between 0 and 65535 inclusive")
        );
        assert_eq!(
            text(Shape::OneOf(&["ip", "hostname"]), "x").as_deref(),
            Some("argument(s) must be one of the following: ip, hostname")
        );
        assert_eq!(text(Shape::Memory(true), "10%"), None);
        assert!(text(Shape::Memory(false), "10%").is_some());
    }
}
