//! `notify-keyspace-events`: a letter for each class of events, and for each way to publish them.

use alloc::string::String;

/// Type-independent commands, such as DEL, EXPIRE and RENAME.
pub const GENERIC: u16 = 1 << 0;
/// Strings.
pub const STRING: u16 = 1 << 1;
/// Lists.
pub const LIST: u16 = 1 << 2;
/// Sets.
pub const SET: u16 = 1 << 3;
/// Hashes.
pub const HASH: u16 = 1 << 4;
/// Sorted sets.
pub const ZSET: u16 = 1 << 5;
/// A key has expired.
pub const EXPIRED: u16 = 1 << 6;
/// A new key; not part of `A`.
pub const NEW: u16 = 1 << 10;
/// To `__keyspace@0__:key`.
pub const KEYSPACE: u16 = 1 << 11;
/// To `__keyevent@0__:event`.
pub const KEYEVENT: u16 = 1 << 12;
/// A missing key was asked for; not part of `A`.
pub const MISS: u16 = 1 << 13;

/// Bit *i* has letter *i*. `e`, `t` and `d` (evictions, streams, modules) never happen here.
const LETTERS: &str = "g$lshzxetdnKEm";
/// What `A` stands for.
const ALL: u16 = NEW - 1;

/// Which events are published, and how.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Events(u16);

impl Events {
    /// Parses the letters. Returns `None` if one is unknown.
    pub(super) fn parse(letters: &str) -> Option<Self> {
        letters.chars().try_fold(Self(0), |Self(all), letter| {
            let bits = match (letter, LETTERS.find(letter)) {
                ('A', _) => ALL,
                (_, Some(at)) => 1 << at,
                (_, None) => return None,
            };
            Some(Self(all | bits))
        })
    }

    /// Formats the letters in a fixed order.
    pub(super) fn print(self) -> String {
        let all = self.0 & ALL == ALL;
        let single = if all { self.0 & !(ALL | NEW) } else { self.0 };
        let known = LETTERS.chars().enumerate();
        let letters = known.filter(|(at, _)| single & (1 << at) != 0).map(|(_, letter)| letter);
        all.then_some('A').into_iter().chain(letters).collect()
    }

    /// Whether any of these bits is set.
    #[must_use]
    pub const fn has(self, bits: u16) -> bool {
        self.0 & bits != 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_are_printed_in_the_order_of_redis() {
        for (given, printed) in [
            ("", ""),
            ("KEA", "AKE"),
            ("EKxg", "gxKE"),
            ("g$lshzxetdKE", "AKE"),
            ("Km", "Km"),
            ("En", "nE"),
        ] {
            assert_eq!(
                Events::parse(given).map(Events::print).as_deref(),
                Some(printed),
                "{given}"
            );
        }
        assert_eq!(Events::parse("KEy"), None);
    }
}
