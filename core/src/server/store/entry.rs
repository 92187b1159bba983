//! `Entry`: what a key holds, and until when.
//!
//! Only a key that expires pays for the time, with an allocation of its own. That makes all others a quarter smaller.

use alloc::boxed::Box;
use core::mem;

use super::{Str, Value};
use crate::time::UnixMillis;

/// A value and its expiry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Entry {
    /// It stays until it is deleted.
    Persistent(Value),
    /// It expires at this time.
    Volatile(Box<(Value, UnixMillis)>),
}

impl Entry {
    /// Without a time it never expires.
    pub fn new(value: Value, expire: Option<UnixMillis>) -> Self {
        match expire {
            None => Self::Persistent(value),
            Some(at) => Self::Volatile(Box::new((value, at))),
        }
    }

    /// The value.
    pub fn value(&self) -> &Value {
        match self {
            Self::Persistent(value) => value,
            Self::Volatile(entry) => &entry.0,
        }
    }

    /// The value, to be changed.
    pub(super) fn value_mut(&mut self) -> &mut Value {
        match self {
            Self::Persistent(value) => value,
            Self::Volatile(entry) => &mut entry.0,
        }
    }

    /// When it expires.
    pub fn expire(&self) -> Option<UnixMillis> {
        match self {
            Self::Persistent(_) => None,
            Self::Volatile(entry) => Some(entry.1),
        }
    }

    /// Whether it has expired.
    pub fn is_expired(&self, now: UnixMillis) -> bool {
        self.expire().is_some_and(|at| at < now)
    }

    /// Sets, moves or removes the expiry, and returns the old one.
    pub(super) fn replace_expire(&mut self, expire: Option<UnixMillis>) -> Option<UnixMillis> {
        let (value, old) =
            mem::replace(self, Self::Persistent(Value::Str(Str::Int(0)))).into_parts();
        *self = Self::new(value, expire);
        old
    }

    /// The value and its expiry.
    pub fn into_parts(self) -> (Value, Option<UnixMillis>) {
        match self {
            Self::Persistent(value) => (value, None),
            Self::Volatile(entry) => (entry.0, Some(entry.1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_expiry_takes_no_room_beside_the_value() {
        assert_eq!(size_of::<Entry>(), size_of::<Value>());
    }

    #[test]
    fn the_value_outlives_changes_of_its_expiry() {
        let mut entry = Entry::new(Value::str(b"kept"), None);
        let mut before = None;
        for expire in [Some(UnixMillis(5)), Some(UnixMillis(0)), None, None] {
            assert_eq!(entry.replace_expire(expire), before);
            assert_eq!((entry.value(), entry.expire()), (&Value::str(b"kept"), expire));
            before = expire;
        }
    }
}
