//! The value and expiry time of a key.
//!
//! Only keys with a TTL store a time, in a separate allocation. This makes all other entries a
//! quarter smaller.

use alloc::boxed::Box;
use core::mem;

use super::{Str, Value};
use crate::time::UnixMillis;

/// A value and its expiry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Entry {
    /// A value without a TTL.
    Persistent(Value),
    /// A value and its expiry time.
    Volatile(Box<(Value, UnixMillis)>),
}

impl Entry {
    pub fn new(value: Value, expire: Option<UnixMillis>) -> Self {
        match expire {
            None => Self::Persistent(value),
            Some(at) => Self::Volatile(Box::new((value, at))),
        }
    }

    pub fn value(&self) -> &Value {
        match self {
            Self::Persistent(value) => value,
            Self::Volatile(entry) => &entry.0,
        }
    }

    pub(super) fn value_mut(&mut self) -> &mut Value {
        match self {
            Self::Persistent(value) => value,
            Self::Volatile(entry) => &mut entry.0,
        }
    }

    /// The expiry time, if any.
    pub fn expire(&self) -> Option<UnixMillis> {
        match self {
            Self::Persistent(_) => None,
            Self::Volatile(entry) => Some(entry.1),
        }
    }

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
    fn entry_is_no_larger_than_its_value() {
        assert_eq!(size_of::<Entry>(), size_of::<Value>());
    }

    #[test]
    fn changing_the_expiry_preserves_the_value() {
        let mut entry = Entry::new(Value::str(b"kept"), None);
        let mut before = None;
        for expire in [Some(UnixMillis(5)), Some(UnixMillis(0)), None, None] {
            assert_eq!(entry.replace_expire(expire), before);
            assert_eq!((entry.value(), entry.expire()), (&Value::str(b"kept"), expire));
            before = expire;
        }
    }
}
