//! DUMP payloads: the type, the value as in a snapshot, the version u16 LE, the checksum u64 LE.

use super::{Object, RdbError, VERSION, ValueWriter, cursor::Cursor, is_supported, object};
use crate::server::formats::crc64::crc64;

use alloc::vec::Vec;

/// The payload of DUMP for the value that `write` writes.
#[must_use]
pub fn dump(write: impl FnOnce(ValueWriter<'_>)) -> Vec<u8> {
    dump_with_compression(true, write)
}

/// Like [`dump`], with compression set by the caller (`rdbcompression`).
pub(crate) fn dump_with_compression(
    compress: bool,
    write: impl FnOnce(ValueWriter<'_>),
) -> Vec<u8> {
    let mut out = super::write::value(compress, write);
    out.extend_from_slice(&VERSION.to_le_bytes());
    let sum = crc64(&out);
    out.extend_from_slice(&sum.to_le_bytes());
    out
}

/// Parses a DUMP payload. Never panics, whatever the input.
///
/// # Errors
/// An invalid footer gives [`RdbError::Checksum`], [`RdbError::Version`] or
/// [`RdbError::Truncated`], so that RESTORE can distinguish it from a corrupt body.
pub fn read_dump(payload: &[u8]) -> Result<Object, RdbError> {
    let body = verify_footer(payload)?;
    let mut cur = Cursor::new(body, 0);
    let damaged = |error| match error {
        // The footer is valid, so the value is corrupt rather than truncated.
        RdbError::Truncated(at) => RdbError::Damaged { at, what: "a value that does not end" },
        error => error,
    };
    let code = cur.byte().map_err(damaged)?;
    let value = object::read(&mut cur, code, b"").map_err(damaged)?;
    if cur.is_at_end() { Ok(value) } else { Err(cur.corrupt("something behind the value")) }
}

/// Whether a payload has a newer RDB version than the one that this server writes.
#[must_use]
pub(in crate::server) fn is_newer(payload: &[u8]) -> bool {
    let version = payload.split_last_chunk::<8>().and_then(|(rest, _)| rest.last_chunk::<2>());
    version.is_some_and(|version| u16::from_le_bytes(*version) > VERSION)
}

/// Verifies the footer and returns the body.
fn verify_footer(payload: &[u8]) -> Result<&[u8], RdbError> {
    let truncated = RdbError::Truncated(payload.len() as u64);
    let (rest, sum) = payload.split_last_chunk::<8>().ok_or(truncated.clone())?;
    let (body, version) = rest.split_last_chunk::<2>().ok_or(truncated)?;
    let version = u32::from(u16::from_le_bytes(*version));
    if version > 0 && !is_supported(version) {
        return Err(RdbError::Version(version));
    }
    let (found, computed) = (u64::from_le_bytes(*sum), crc64(rest));
    if found != computed {
        return Err(RdbError::Checksum { found, computed });
    }
    Ok(body)
}
