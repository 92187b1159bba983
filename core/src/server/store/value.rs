//! The values that keys hold.
//!
//! Strings are defined here, and each collection in its own module. Collections are copy-on-write.

use alloc::{boxed::Box, sync::Arc, vec::Vec};

use super::{Digest, Hash, List, Set, ZSet};
use crate::{config::Packing, server::resp::parse_i64};

/// The longest string that Redis encodes as `embstr`.
const EMBSTR_MAX: usize = 44;

/// The value of a key.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    Str(Str),
    Hash(Arc<Hash>),
    List(Arc<List>),
    Set(Arc<Set>),
    ZSet(Arc<ZSet>),
}

/// One of the types that a value can have.
pub(crate) trait ValueType: Sized {
    /// Downcasts `value` to this type.
    fn from_value(value: &Value) -> Option<&Self>;
    /// Downcasts `value` mutably, unsharing it if necessary.
    fn from_value_mut(value: &mut Value) -> Option<&mut Self>;
}

impl ValueType for Str {
    fn from_value(value: &Value) -> Option<&Self> {
        if let Value::Str(text) = value { Some(text) } else { None }
    }

    fn from_value_mut(value: &mut Value) -> Option<&mut Self> {
        if let Value::Str(text) = value { Some(text) } else { None }
    }
}

/// A type made of elements. A key never holds an empty one: taking the last element deletes the
/// key.
pub(crate) trait Collection: ValueType + Default + Into<Value> {
    fn has_no_elements(&self) -> bool;
    /// Applies non-default encoding limits.
    fn apply_limits(&mut self, packing: &Packing);
}

macro_rules! collections {
    ($($type:ident)*) => {$(
        impl ValueType for $type {
            fn from_value(value: &Value) -> Option<&Self> {
                if let Value::$type(inner) = value { Some(inner) } else { None }
            }

            fn from_value_mut(value: &mut Value) -> Option<&mut Self> {
                if let Value::$type(inner) = value { Some(Arc::make_mut(inner)) } else { None }
            }
        }

        impl Collection for $type {
            fn has_no_elements(&self) -> bool {
                self.is_empty()
            }

            fn apply_limits(&mut self, packing: &Packing) {
                self.set_limits(packing);
            }
        }

        impl From<$type> for Value {
            fn from(inner: $type) -> Self {
                Self::$type(Arc::new(inner))
            }
        }
    )*};
}
collections!(Hash List Set ZSet);

impl Value {
    /// A string value; a canonical integer is kept as a number.
    pub fn str(bytes: &[u8]) -> Self {
        Self::Str(Str::new(bytes))
    }

    /// The number of elements of a collection. A string has none.
    #[cfg(feature = "sim")]
    pub fn element_count(&self) -> usize {
        match self {
            Self::Str(_) => 0,
            Self::Hash(hash) => hash.len(),
            Self::List(list) => list.len(),
            Self::Set(set) => set.len(),
            Self::ZSet(zset) => zset.len(),
        }
    }

    /// The name reported by TYPE.
    pub const fn type_name(&self) -> &'static str {
        match self {
            Self::Str(_) => "string",
            Self::Hash(_) => "hash",
            Self::List(_) => "list",
            Self::Set(_) => "set",
            Self::ZSet(_) => "zset",
        }
    }

    /// Applies non-default encoding limits.
    pub(super) fn apply_limits(&mut self, packing: &Packing) {
        match self {
            Self::Str(_) | Self::List(_) => {}
            Self::Hash(hash) => Arc::make_mut(hash).set_limits(packing),
            Self::Set(set) => Arc::make_mut(set).set_limits(packing),
            Self::ZSet(zset) => Arc::make_mut(zset).set_limits(packing),
        }
    }

    /// The name reported by OBJECT ENCODING.
    pub fn encoding(&self) -> &'static str {
        match self {
            Self::Str(Str::Int(_)) => "int",
            Self::Str(Str::Short(_)) => "embstr",
            Self::Str(Str::Fixed(bytes)) if bytes.len() <= EMBSTR_MAX => "embstr",
            Self::Str(Str::Fixed(_) | Str::Growable(_)) => "raw",
            Self::Hash(hash) => hash.encoding(),
            // Redis 7.0 has no other list encoding.
            Self::List(_) => "quicklist",
            Self::Set(set) => set.encoding(),
            Self::ZSet(zset) => zset.encoding(),
        }
    }

    /// The estimated memory usage in bytes.
    pub fn size(&self) -> u64 {
        match self {
            Self::Str(Str::Int(_)) => 8,
            Self::Str(Str::Short(bytes)) => bytes.len() as u64,
            Self::Str(Str::Fixed(bytes)) => bytes.len() as u64,
            Self::Str(Str::Growable(bytes)) => bytes.len() as u64,
            Self::Hash(hash) => hash.size(),
            Self::List(list) => list.size(),
            Self::Set(set) => set.size(),
            Self::ZSet(zset) => zset.size(),
        }
    }

    pub(super) fn hash_into(&self, hash: &mut Digest) {
        match self {
            Self::Str(text) => {
                hash.number(0);
                hash.bytes(text.as_bytes(&mut itoa::Buffer::new()));
            }
            Self::Hash(inner) => inner.hash_into(hash),
            Self::List(inner) => inner.hash_into(hash),
            Self::Set(inner) => inner.hash_into(hash),
            Self::ZSet(inner) => inner.hash_into(hash),
        }
    }
}

/// The longest [`Short`]. With its length byte it is the size of a boxed slice, which keeps a value
/// at 24 bytes.
const SHORT_MAX: usize = 15;

/// A few bytes, stored inline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Short {
    len: u8,
    bytes: [u8; SHORT_MAX],
}

impl Short {
    fn new(text: &[u8]) -> Option<Self> {
        let mut bytes = [0; SHORT_MAX];
        bytes.get_mut(..text.len())?.copy_from_slice(text);
        Some(Self { len: u8::try_from(text.len()).ok()?, bytes })
    }
}

impl core::ops::Deref for Short {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        self.bytes.get(..usize::from(self.len)).unwrap_or(&self.bytes)
    }
}

/// A string.
///
/// Equality includes the encoding: strings with the same bytes may differ in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Str {
    /// A canonical decimal integer: INCR does not parse, and GET prints it.
    Int(i64),
    /// Stored inline, without an allocation.
    Short(Short),
    /// Stored in an allocation of the exact size.
    Fixed(Box<[u8]>),
    /// Modified in place by APPEND or SETRANGE, so it keeps spare capacity.
    Growable(Vec<u8>),
}

impl Str {
    /// Whether the string consists of exactly these bytes.
    pub fn equals(&self, bytes: &[u8]) -> bool {
        self.as_bytes(&mut itoa::Buffer::new()) == bytes
    }

    /// Creates a string, integer-encoded if it is a canonical integer.
    pub fn new(bytes: &[u8]) -> Self {
        match parse_i64(bytes) {
            Some(n) => Self::Int(n),
            None => Self::text(bytes),
        }
    }

    /// Creates a string without integer encoding.
    pub fn text(bytes: &[u8]) -> Self {
        Short::new(bytes).map_or_else(|| Self::Fixed(Box::from(bytes)), Self::Short)
    }

    /// The bytes of the string. An integer is formatted into `buf`.
    pub fn as_bytes<'a>(&'a self, buf: &'a mut itoa::Buffer) -> &'a [u8] {
        match self {
            Self::Int(n) => buf.format(*n).as_bytes(),
            Self::Short(bytes) => bytes,
            Self::Fixed(bytes) => bytes,
            Self::Growable(bytes) => bytes,
        }
    }

    /// Length in bytes.
    pub fn len(&self) -> usize {
        match self {
            Self::Int(n) => itoa::Buffer::new().format(*n).len(),
            Self::Short(bytes) => bytes.len(),
            Self::Fixed(bytes) => bytes.len(),
            Self::Growable(bytes) => bytes.len(),
        }
    }

    /// The value as an integer, if it is a canonical one.
    pub fn as_i64(&self) -> Option<i64> {
        match self {
            Self::Int(n) => Some(*n),
            Self::Short(bytes) => parse_i64(bytes),
            Self::Fixed(bytes) => parse_i64(bytes),
            Self::Growable(bytes) => parse_i64(bytes),
        }
    }

    /// Converts to the growable encoding and returns its buffer.
    pub fn make_mut(&mut self) -> &mut Vec<u8> {
        if !matches!(self, Self::Growable(_)) {
            let bytes = match core::mem::replace(self, Self::Int(0)) {
                Self::Int(n) => Vec::from(itoa::Buffer::new().format(n)),
                Self::Short(bytes) => bytes.to_vec(),
                Self::Fixed(bytes) => bytes.into_vec(),
                Self::Growable(bytes) => bytes,
            };
            *self = Self::Growable(bytes);
        }
        match self {
            Self::Growable(bytes) => bytes,
            Self::Int(_) | Self::Short(_) | Self::Fixed(_) => {
                unreachable!("it has just been made growable")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A node holds millions of values.
    #[test]
    fn value_is_24_bytes() {
        assert_eq!(size_of::<Value>(), 24);
    }

    #[test]
    fn short_strings_are_stored_inline() {
        for len in [0, 1, SHORT_MAX, SHORT_MAX + 1, 60] {
            let bytes = alloc::vec![b'x'; len];
            let mut text = Str::new(&bytes);
            assert_eq!(matches!(text, Str::Short(_)), len <= SHORT_MAX, "{len}");
            assert_eq!(text.as_bytes(&mut itoa::Buffer::new()), bytes, "{len}");
            assert_eq!((text.len(), text.as_i64()), (len, None));
            text.make_mut().push(b'y');
            assert_eq!(text.len(), len + 1);
        }
        assert_eq!(Str::text(b"12").as_i64(), Some(12));
        assert_ne!(Str::text(b"12"), Str::new(b"12"), "kept as text");
    }
}
