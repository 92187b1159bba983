//! The append only file format: commands as RESP arrays of bulk strings, and annotation lines that
//! begin with `#`.
//!
//! The parser never panics, and its allocations are bounded by the input. A file that ends inside a
//! command is *truncated*, which a crash can cause. Any other invalid input is *malformed*: the
//! file is corrupt.
//!
//! Spec: Redis persistence, format of the append only file. The manifest is in `manifest`.

use alloc::vec::Vec;

/// One item of the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AofItem<'a> {
    /// A command with at least one argument.
    Command(Vec<&'a [u8]>),
    /// An annotation: a line that begins with `#`.
    Note,
}

/// The bytes are not a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{what} at byte {at}")]
pub struct Malformed {
    /// The offset from the start of the input.
    pub at: usize,
    /// A description of the problem.
    pub what: &'static str,
}

/// No server writes a command with more arguments.
const ARGS_MAX: u64 = 1 << 20;
/// The longest string that Redis reads.
const STRING_MAX: u64 = 512 << 20;
/// Limit on length lines and annotations, which are short.
const LINE_MAX: usize = 1024;

/// Parses the first item of `bytes` and returns it with its length, or `None` if it is incomplete.
///
/// # Errors
/// [`Malformed`].
pub fn next(bytes: &[u8]) -> Result<Option<(AofItem<'_>, usize)>, Malformed> {
    match bytes.first() {
        None => return Ok(None),
        Some(b'#') => {
            let Some(end) = line_end(bytes, 0)? else { return Ok(None) };
            return Ok(Some((AofItem::Note, end)));
        }
        Some(_) => {}
    }
    let Some((count, mut at)) = parse_length(bytes, 0, b'*')? else { return Ok(None) };
    if count == 0 || count > ARGS_MAX {
        return Err(Malformed { at: 0, what: "a command with an impossible number of words" });
    }
    let mut args = Vec::new();
    for _ in 0..count {
        let Some((length, start)) = parse_length(bytes, at, b'$')? else { return Ok(None) };
        let length = usize::try_from(length).ok().filter(|n| *n as u64 <= STRING_MAX);
        let end = length.and_then(|length| start.checked_add(length));
        let Some(end) = end else {
            return Err(Malformed { at, what: "a string of an impossible length" });
        };
        let (Some(arg), Some(tail)) = (bytes.get(start..end), bytes.get(end..)) else {
            return Ok(None);
        };
        match tail {
            [b'\r', b'\n', ..] => {}
            [] | [b'\r'] => return Ok(None),
            _ => return Err(Malformed { at: end, what: "a string without its end" }),
        }
        args.push(arg);
        at = end + 2;
    }
    Ok(Some((AofItem::Command(args), at)))
}

/// Finds the next complete command after the invalid start of `bytes`. A file that was only
/// truncated has none.
#[must_use]
pub fn next_whole(bytes: &[u8]) -> Option<usize> {
    memchr::memchr_iter(b'*', bytes).filter(|at| *at > 0).find(|at| {
        matches!(next(bytes.get(*at..).unwrap_or_default()), Ok(Some((AofItem::Command(_), _))))
    })
}

/// Parses a line of `prefix` and digits. Returns the number and the start of the next line.
fn parse_length(bytes: &[u8], at: usize, prefix: u8) -> Result<Option<(u64, usize)>, Malformed> {
    match bytes.get(at) {
        None => return Ok(None),
        Some(found) if *found == prefix => {}
        Some(_) if prefix == b'*' => return Err(Malformed { at, what: "no command" }),
        Some(_) => return Err(Malformed { at, what: "no string" }),
    }
    let Some(end) = line_end(bytes, at)? else { return Ok(None) };
    let text = bytes.get(at + 1..end - 2).unwrap_or_default();
    let number = core::str::from_utf8(text).ok().filter(|t| !t.starts_with('+'));
    match number.and_then(|text| text.parse().ok()) {
        Some(number) => Ok(Some((number, end))),
        None => Err(Malformed { at, what: "no number" }),
    }
}

/// Where the line that begins at `at` ends, its `\r\n` included.
fn line_end(bytes: &[u8], at: usize) -> Result<Option<usize>, Malformed> {
    let rest = bytes.get(at..).unwrap_or_default();
    match memchr::memchr(b'\n', rest.get(..LINE_MAX).unwrap_or(rest)) {
        Some(end) if end > 0 && rest.get(end - 1) == Some(&b'\r') => Ok(Some(at + end + 1)),
        Some(_) => Err(Malformed { at, what: "a line without \\r" }),
        None if rest.len() >= LINE_MAX => Err(Malformed { at, what: "a line that is too long" }),
        None => Ok(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_commands_and_annotations_in_order() {
        let bytes = b"*1\r\n$4\r\nPING\r\n#TS:12\r\n*2\r\n$3\r\nGET\r\n$2\r\n\r\n\r\n";
        let (first, used) = next(bytes).unwrap().unwrap();
        assert_eq!((first, used), (AofItem::Command(alloc::vec![&b"PING"[..]]), 14));
        let (second, more) = next(&bytes[used..]).unwrap().unwrap();
        assert_eq!((second, more), (AofItem::Note, 8));
        let (third, last) = next(&bytes[used + more..]).unwrap().unwrap();
        assert_eq!(third, AofItem::Command(alloc::vec![&b"GET"[..], b"\r\n"]));
        assert_eq!(used + more + last, bytes.len());
        assert_eq!(next(b""), Ok(None));
    }

    #[test]
    fn every_prefix_is_incomplete() {
        let bytes = b"*3\r\n$3\r\nSET\r\n$1\r\na\r\n$10\r\n0123456789\r\n";
        for end in 0..bytes.len() {
            assert_eq!(next(&bytes[..end]), Ok(None), "{end}");
        }
        assert!(next(bytes).unwrap().is_some());
    }

    #[test]
    fn invalid_commands_are_malformed() {
        for bad in [
            &b"SET a b\r\n"[..],
            b"*0\r\n",
            b"*-1\r\n",
            b"*x\r\n",
            b"*+1\r\n$1\r\na\r\n",
            b"*99999999999\r\n",
            b"*1\n$1\r\na\r\n",
            b"*1\r\n$1\r\nab\r\n",
            b"*1\r\n:1\r\n",
            b"*1\r\n$-1\r\n",
            b"*1\r\n$9999999999999999999\r\n",
        ] {
            assert!(next(bad).is_err(), "{}", alloc::string::String::from_utf8_lossy(bad));
        }
    }

    #[test]
    fn finds_the_next_command_after_corruption() {
        let good = b"*2\r\n$3\r\nGET\r\n$1\r\na\r\n";
        for damage in [&b"?2\r\n$3\r\nGET\r\n"[..], b"*2\r\n$9000\r\nGET\r\n$1\r\na\r\n", b"?"] {
            let bytes = [damage, good].concat();
            assert_eq!(next_whole(&bytes), Some(damage.len()), "{}", bytes.escape_ascii());
            assert_eq!(next_whole(&bytes[..bytes.len() - 1]), None);
        }
    }

    proptest::proptest! {
        #[test]
        fn arbitrary_input_never_panics(bytes: Vec<u8>) {
            if let Ok(Some((_, used))) = next(&bytes) {
                proptest::prop_assert!(used > 0 && used <= bytes.len());
            }
        }
    }
}
