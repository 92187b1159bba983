//! Splits inline commands into arguments.
//!
//! Arguments are separated by white space. Double quotes support `\n \r \t \b \a \xHH`, and
//! `\` before any other byte; single quotes support only `\'`. A quote may begin inside an argument
//! but must end it.

use alloc::vec::Vec;

use smallvec::SmallVec;

/// A quote is not closed, or something other than white space follows the closing one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Unbalanced;

/// Splits a command line into arguments. Returns `None` if its quotes are unbalanced.
#[must_use]
pub fn split_line(line: &[u8]) -> Option<Vec<Vec<u8>>> {
    let (mut buf, mut ranges) = (Vec::new(), SmallVec::new());
    split(line, &mut buf, &mut ranges).ok()?;
    Some(ranges.iter().map(|&(start, end)| buf[start..end].to_vec()).collect())
}

/// Writes the unquoted arguments of `line` to `buf`, and their positions to `ranges`.
pub(super) fn split(
    line: &[u8],
    buf: &mut Vec<u8>,
    ranges: &mut SmallVec<[(usize, usize); 8]>,
) -> Result<(), Unbalanced> {
    buf.clear();
    ranges.clear();
    // Redis holds the line as a C string: a zero byte ends it.
    let mut rest = &line[..memchr::memchr(0, line).unwrap_or(line.len())];
    loop {
        rest = rest.trim_ascii_start();
        // Vertical tabs are space between words only.
        if let [0x0B, after @ ..] = rest {
            rest = after;
            continue;
        }
        if rest.is_empty() {
            return Ok(());
        }
        let from = buf.len();
        rest = read_arg(rest, buf)?;
        ranges.push((from, buf.len()));
    }
}

/// Consumes one argument from the front of `rest`.
fn read_arg<'a>(mut rest: &'a [u8], out: &mut Vec<u8>) -> Result<&'a [u8], Unbalanced> {
    loop {
        match rest {
            [] | [b' ' | b'\n' | b'\r' | b'\t', ..] => return Ok(rest),
            [b'"', after @ ..] => return expect_separator(double_quoted(after, out)?),
            [b'\'', after @ ..] => return expect_separator(single_quoted(after, out)?),
            [plain, after @ ..] => {
                out.push(*plain);
                rest = after;
            }
        }
    }
}

fn expect_separator(rest: &[u8]) -> Result<&[u8], Unbalanced> {
    match rest {
        [] | [b' ' | b'\t' | b'\n' | b'\r' | 0x0B | 0x0C, ..] => Ok(rest),
        _ => Err(Unbalanced),
    }
}

fn double_quoted<'a>(mut rest: &'a [u8], out: &mut Vec<u8>) -> Result<&'a [u8], Unbalanced> {
    loop {
        rest = match rest {
            [] => return Err(Unbalanced),
            [b'"', after @ ..] => return Ok(after),
            [b'\\', b'x', high, low, after @ ..]
                if high.is_ascii_hexdigit() && low.is_ascii_hexdigit() =>
            {
                out.push(hex(*high) << 4 | hex(*low));
                after
            }
            [b'\\', escaped, after @ ..] => {
                out.push(match escaped {
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    b'b' => 0x08,
                    b'a' => 0x07,
                    other => *other,
                });
                after
            }
            [plain, after @ ..] => {
                out.push(*plain);
                after
            }
        };
    }
}

fn single_quoted<'a>(mut rest: &'a [u8], out: &mut Vec<u8>) -> Result<&'a [u8], Unbalanced> {
    loop {
        rest = match rest {
            [] => return Err(Unbalanced),
            [b'\'', after @ ..] => return Ok(after),
            [b'\\', b'\'', after @ ..] => {
                out.push(b'\'');
                after
            }
            [plain, after @ ..] => {
                out.push(*plain);
                after
            }
        };
    }
}

fn hex(digit: u8) -> u8 {
    match digit {
        b'0'..=b'9' => digit - b'0',
        b'a'..=b'f' => digit - b'a' + 10,
        _ => digit.wrapping_sub(b'A').wrapping_add(10) & 15,
    }
}
