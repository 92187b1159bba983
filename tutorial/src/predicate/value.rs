//! Values that are compared and shown.

use core::fmt;

use super::ast::Op;

/// The value of an event field or a state path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A missing value. Every comparison with it is false.
    Unknown,
    /// A number, or a node's port.
    Int(i64),
    /// Milliseconds.
    Ms(i64),
    /// A keyword, such as a role.
    Word(&'static str),
    /// A set of keywords, such as flags.
    Words(Vec<&'static str>),
    /// Free text.
    Text(String),
    /// Slots as inclusive ranges, ascending.
    Slots(Vec<(u16, u16)>),
    /// A replica, of the node with this port if that is known.
    Replica(Option<u16>),
}

impl Value {
    /// A node, as its port.
    #[must_use]
    pub fn port(port: Option<u16>) -> Self {
        port.map_or(Self::Unknown, |port| Self::Int(i64::from(port)))
    }

    /// A count.
    #[must_use]
    pub fn count(n: u64) -> Self {
        Self::Int(i64::try_from(n).unwrap_or(i64::MAX))
    }

    /// A duration.
    pub(super) fn millis(ms: u64) -> Self {
        Self::Ms(i64::try_from(ms).unwrap_or(i64::MAX))
    }

    /// `yes` or `no`.
    pub(super) const fn flag(is_set: bool) -> Self {
        Self::Word(if is_set { "yes" } else { "no" })
    }

    fn number(&self) -> Option<i64> {
        match self {
            Self::Int(n) | Self::Ms(n) => Some(*n),
            Self::Unknown
            | Self::Word(_)
            | Self::Words(_)
            | Self::Text(_)
            | Self::Slots(_)
            | Self::Replica(_) => None,
        }
    }

    fn equals(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Unknown, _) | (_, Self::Unknown) => false,
            (Self::Word(a), Self::Text(b)) | (Self::Text(b), Self::Word(a)) => {
                a.eq_ignore_ascii_case(b)
            }
            // `role == replica` asks for any master's replica.
            (Self::Replica(_), Self::Text(word)) => word.eq_ignore_ascii_case("replica"),
            _ => match (self.number(), other.number()) {
                (Some(a), Some(b)) => a == b,
                _ => self == other,
            },
        }
    }

    /// A substring test for text, and a subset test for sets.
    fn has(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Words(all), Self::Text(word)) => {
                all.iter().any(|member| member.eq_ignore_ascii_case(word))
            }
            (Self::Slots(all), Self::Slots(some)) => some
                .iter()
                .all(|(from, to)| all.iter().any(|(first, last)| first <= from && to <= last)),
            (Self::Slots(all), Self::Int(slot)) => all
                .iter()
                .any(|(first, last)| (i64::from(*first)..=i64::from(*last)).contains(slot)),
            (Self::Text(text), Self::Text(part)) => text.contains(part.as_str()),
            _ => false,
        }
    }

    /// Whether `self op other` holds.
    #[must_use]
    pub(crate) fn holds(&self, op: Op, other: &Self) -> bool {
        let known = *self != Self::Unknown && *other != Self::Unknown;
        let order = || self.number().zip(other.number()).map(|(a, b)| a.cmp(&b));
        match op {
            Op::Eq => self.equals(other),
            Op::Ne => known && !self.equals(other),
            Op::Lt => order().is_some_and(core::cmp::Ordering::is_lt),
            Op::Le => order().is_some_and(core::cmp::Ordering::is_le),
            Op::Gt => order().is_some_and(core::cmp::Ordering::is_gt),
            Op::Ge => order().is_some_and(core::cmp::Ordering::is_ge),
            Op::Has => self.has(other),
            Op::In => other.has(self),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown => f.write_str("–"),
            Self::Int(n) => n.fmt(f),
            Self::Ms(n) if n % 1000 == 0 => write!(f, "{}s", n / 1000),
            Self::Ms(n) => write!(f, "{n}ms"),
            Self::Word(word) => f.write_str(word),
            Self::Words(words) => f.write_str(&words.join(",")),
            Self::Text(text) => f.write_str(text),
            Self::Slots(ranges) if ranges.is_empty() => f.write_str("no slots"),
            Self::Slots(ranges) => {
                for (at, (from, to)) in ranges.iter().enumerate() {
                    let comma = if at == 0 { "" } else { "," };
                    if from == to {
                        write!(f, "{comma}{from}")?;
                    } else {
                        write!(f, "{comma}{from}-{to}")?;
                    }
                }
                Ok(())
            }
            Self::Replica(Some(of)) => write!(f, "replica of {of}"),
            Self::Replica(None) => f.write_str("replica"),
        }
    }
}
