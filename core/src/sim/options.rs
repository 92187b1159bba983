//! Parses, limits and formats the arguments of an [`Operation`](super::Operation).
//!
//! Options are pairs in any order, such as `lease 10s wait 1`. A time has a unit: `500us`, `100ms`,
//! `8s` or `2min`. A size may have one, as in redis.conf: `512`, `64kb`, `100mb` or `2gb`.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::num::IntErrorKind;

use super::{
    HostIdx,
    syntax::{Hosts, ParseActionError},
};

/// Why an operation is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OperationError {
    /// The line does not have this form. It holds only syntax, which needs no translation.
    #[error("usage: {0}")]
    Usage(&'static str),
    /// A value is too small or too large.
    #[error("{what} must be from {} to {}", unit.format(*min), unit.format(*max))]
    Limit {
        /// The name of the option.
        what: &'static str,
        /// The smallest value allowed.
        min: u64,
        /// The largest value allowed.
        max: u64,
        /// The unit of both.
        unit: Unit,
    },
    /// No server has this port or index.
    #[error("there is no server {0}")]
    UnknownServer(String),
    /// The line is not a valid [`Action`](super::Action).
    #[error(transparent)]
    Action(#[from] ParseActionError),
}

/// What a number measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unit {
    /// A plain number.
    Count,
    /// Microseconds.
    Micros,
    /// Milliseconds.
    Millis,
    /// Bytes.
    Bytes,
}

impl Unit {
    /// Each suffix with its factor, ascending.
    const fn suffixes(self) -> &'static [(&'static str, u64)] {
        match self {
            Self::Count => &[("", 1)],
            Self::Micros => &[("us", 1), ("ms", 1000), ("s", 1_000_000), ("min", 60_000_000)],
            Self::Millis => &[("ms", 1), ("s", 1000), ("min", 60_000)],
            Self::Bytes => &[("", 1), ("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30)],
        }
    }

    /// Writes a value with the largest suffix that keeps it exact: `1500ms`, `2s`, `64kb`.
    #[must_use]
    pub fn format(self, value: u64) -> String {
        let suffixes = self.suffixes();
        let exact = suffixes.iter().rfind(|(_, factor)| value > 0 && value.is_multiple_of(*factor));
        let (suffix, factor) = exact.unwrap_or(&suffixes[0]);
        format!("{}{suffix}", value / factor)
    }

    /// Parses a whole number with a suffix. A value that overflows becomes `u64::MAX`.
    #[must_use]
    pub fn parse(self, text: &str) -> Option<u64> {
        let digits = text.bytes().take_while(u8::is_ascii_digit).count();
        let (number, suffix) = text.split_at(digits);
        let number = match number.parse::<u64>() {
            Err(error) if *error.kind() == IntErrorKind::PosOverflow => u64::MAX,
            other => other.ok()?,
        };
        let known = self.suffixes().iter().find(|(known, _)| known.eq_ignore_ascii_case(suffix));
        known.map(|(_, factor)| number.saturating_mul(*factor))
    }
}

/// The name of a numeric option and its allowed values.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limit {
    name: &'static str,
    unit: Unit,
    min: u64,
    max: u64,
}

impl Limit {
    pub(super) const fn new(name: &'static str, unit: Unit, min: u64, max: u64) -> Self {
        Self { name, unit, min, max }
    }

    const fn error(self) -> OperationError {
        OperationError::Limit { what: self.name, min: self.min, max: self.max, unit: self.unit }
    }

    pub(super) fn check(self, value: impl TryInto<u64>) -> Result<(), OperationError> {
        match value.try_into() {
            Ok(value) if (self.min..=self.max).contains(&value) => Ok(()),
            _ => Err(self.error()),
        }
    }

    /// Parses and checks a value. Malformed text also gets the limit, which shows the right form.
    pub(super) fn parse<N: TryFrom<u64>>(self, text: &str) -> Result<N, OperationError> {
        let value = self.unit.parse(text).ok_or_else(|| self.error())?;
        self.check(value)?;
        N::try_from(value).map_err(|_| self.error())
    }

    /// The option as it is typed: `lease 10s`.
    pub(super) fn format(self, value: impl Into<u64>) -> String {
        format!("{} {}", self.name, self.unit.format(value.into()))
    }
}

/// The `name value` pairs of a line that have not been read yet.
pub(super) struct Options<'a> {
    pairs: Vec<(&'a str, &'a str)>,
    usage: &'static str,
}

impl<'a> Options<'a> {
    pub(super) fn new(args: &[&'a str], usage: &'static str) -> Result<Self, OperationError> {
        let (pairs, []) = args.as_chunks() else { return Err(OperationError::Usage(usage)) };
        Ok(Self { pairs: pairs.iter().map(|&[name, value]| (name, value)).collect(), usage })
    }

    pub(super) fn text(&mut self, name: &str) -> Option<&'a str> {
        let index = self.pairs.iter().position(|(known, _)| *known == name)?;
        Some(self.pairs.remove(index).1)
    }

    /// The count, time or size that `limit` names.
    pub(super) fn number<N: TryFrom<u64>>(
        &mut self,
        limit: Limit,
    ) -> Result<Option<N>, OperationError> {
        self.text(limit.name).map(|text| limit.parse(text)).transpose()
    }

    /// An option whose value is one of a few words.
    pub(super) fn choice<T: Copy>(
        &mut self,
        name: &str,
        choices: &[(&str, T)],
    ) -> Result<Option<T>, OperationError> {
        let Some(text) = self.text(name) else { return Ok(None) };
        let found = choices.iter().find(|(word, _)| *word == text);
        found.map(|(_, value)| Some(*value)).ok_or(OperationError::Usage(self.usage))
    }

    /// An option that is `yes` or `no`.
    pub(super) fn flag(&mut self, name: &str) -> Result<Option<bool>, OperationError> {
        self.choice(name, &[("yes", true), ("no", false)])
    }

    /// Fails if an option is unknown or repeated.
    pub(super) fn finish(self) -> Result<(), OperationError> {
        if self.pairs.is_empty() { Ok(()) } else { Err(OperationError::Usage(self.usage)) }
    }
}

/// Parses `7002` or `n2`.
pub(super) fn parse_server(text: &str, ports: &[u16]) -> Result<HostIdx, OperationError> {
    Hosts(ports).parse(text).map_err(|_| OperationError::UnknownServer(text.into()))
}

/// The port of a server, or its index if `ports` does not have it.
pub(super) fn format_server(host: HostIdx, ports: &[u16]) -> String {
    ports.get(usize::from(host.0)).map_or_else(|| host.to_string(), u16::to_string)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: Limit = Limit::new("lease", Unit::Millis, 10, 120_000);

    #[test]
    fn values_keep_their_spelling() {
        for (unit, text, value) in [
            (Unit::Millis, "1500ms", 1500),
            (Unit::Millis, "0ms", 0),
            (Unit::Micros, "2s", 2_000_000),
            (Unit::Bytes, "64kb", 65_536),
            (Unit::Count, "1024", 1024),
        ] {
            assert_eq!(unit.parse(text), Some(value));
            assert_eq!(unit.format(value), text);
        }
    }

    #[test]
    fn a_bad_value_is_refused_with_the_limit() {
        for text in ["9ms", "121s", "-1s", "10", "", "十s", "99999999999999999999999min"] {
            let error = LEASE.parse::<u32>(text).unwrap_err();
            assert_eq!(error.to_string(), "lease must be from 10ms to 2min", "{text}");
        }
    }

    #[test]
    fn an_incomplete_unknown_or_repeated_option_is_refused() {
        let parse = |args: &[&str]| {
            let mut options = Options::new(args, "[lease TIME]")?;
            let lease = options.number::<u32>(LEASE)?;
            options.finish().map(|()| lease)
        };
        assert_eq!(parse(&["lease", "1s"]), Ok(Some(1000)));
        for args in [&["lease"][..], &["least", "1s"], &["lease", "1s", "lease", "2s"]] {
            assert_eq!(parse(args), Err(OperationError::Usage("[lease TIME]")));
        }
    }
}
