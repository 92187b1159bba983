//! The client side of RESP2 and RESP3: parsing and printing replies, and encoding requests.
//!
//! The parser never panics, and bounds nesting depth and allocations.

use alloc::{format, string::String, vec::Vec};

/// One reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// `+OK`
    Status(String),
    /// `-ERR …`, without the `-`.
    Error(String),
    /// `:1`
    Integer(i64),
    /// `$…`: bytes.
    Bulk(Vec<u8>),
    /// `=…`: a verbatim string.
    Verbatim(Vec<u8>),
    /// `$-1`, `*-1`, `_`
    Null,
    /// `*…`
    Array(Vec<Self>),
    /// `~…`
    Set(Vec<Self>),
    /// `%…`: alternating keys and values.
    Map(Vec<Self>),
    /// `>…`: an out-of-band message.
    Push(Vec<Self>),
    /// `#t`
    Boolean(bool),
    /// `,1.5`: kept as text, nothing here computes with it.
    Double(String),
    /// `(123…`: a big number, kept as text.
    Number(String),
}

/// Why a reply could not be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Incomplete {
    /// More bytes are needed.
    #[error("the reply is not complete yet")]
    More,
    /// The input is not valid RESP.
    #[error("not a RESP reply")]
    Broken,
}

/// Limit on nesting. No real reply is this deep, and each level uses stack.
const DEPTH_MAX: u32 = 32;

impl Value {
    /// Reads one reply from the front of `bytes`: the value, and how many bytes it took.
    ///
    /// # Errors
    /// [`Incomplete::More`] if the input is truncated, [`Incomplete::Broken`] if it is invalid.
    pub fn parse(bytes: &[u8]) -> Result<(Self, usize), Incomplete> {
        let mut at = 0;
        let value = parse_at(bytes, &mut at, DEPTH_MAX)?;
        Ok((value, at))
    }

    /// The text of a status, an error, a number or a string of UTF-8.
    #[must_use]
    pub fn as_str(&self) -> Option<&str> {
        match self {
            Self::Status(text) | Self::Error(text) | Self::Double(text) | Self::Number(text) => {
                Some(text)
            }
            Self::Bulk(bytes) | Self::Verbatim(bytes) => core::str::from_utf8(bytes).ok(),
            Self::Array(_) | Self::Set(_) | Self::Map(_) | Self::Push(_) => None,
            Self::Integer(_) | Self::Null | Self::Boolean(_) => None,
        }
    }

    /// The bytes of a string.
    #[must_use]
    pub fn as_bytes(&self) -> Option<&[u8]> {
        if let Self::Bulk(bytes) | Self::Verbatim(bytes) = self { Some(bytes) } else { None }
    }

    /// The number of an integer reply.
    #[must_use]
    pub const fn as_int(&self) -> Option<i64> {
        if let Self::Integer(n) = self { Some(*n) } else { None }
    }

    /// The elements of any aggregate. A map gives alternating keys and values.
    #[must_use]
    pub fn as_array(&self) -> Option<&[Self]> {
        match self {
            Self::Array(items) | Self::Set(items) | Self::Map(items) | Self::Push(items) => {
                Some(items)
            }
            Self::Status(_) | Self::Error(_) | Self::Integer(_) | Self::Bulk(_) => None,
            Self::Verbatim(_) | Self::Null | Self::Boolean(_) => None,
            Self::Double(_) | Self::Number(_) => None,
        }
    }

    /// The text that follows `name` in a map, or in a list of names and values.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<&str> {
        self.as_array()?.chunks_exact(2).find(|pair| pair[0].as_str() == Some(name))?[1].as_str()
    }

    /// The text of an error.
    #[must_use]
    pub fn as_error(&self) -> Option<&str> {
        if let Self::Error(text) = self { Some(text) } else { None }
    }

    /// The reply as `redis-cli` prints it on a terminal; but text of several lines is always
    /// printed as lines, not only where `redis-cli` knows the command.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.render(Lines::Verbatim)
    }

    /// The reply exactly as `redis-cli` prints it on a terminal: a string is one line.
    #[must_use]
    pub fn to_quoted_text(&self) -> String {
        self.render(Lines::Quoted)
    }

    fn render(&self, lines: Lines) -> String {
        let mut text = String::new();
        self.write_text("", lines, &mut text);
        text
    }

    fn write_text(&self, indent: &str, lines: Lines, text: &mut String) {
        match self {
            Self::Status(line) | Self::Number(line) => text.push_str(line),
            Self::Error(line) => {
                text.push_str("(error) ");
                text.push_str(line);
            }
            Self::Integer(n) => text.push_str(&format!("(integer) {n}")),
            Self::Double(n) => text.push_str(&format!("(double) {n}")),
            Self::Null => text.push_str("(nil)"),
            Self::Boolean(yes) => text.push_str(if *yes { "(true)" } else { "(false)" }),
            Self::Bulk(bytes) => match core::str::from_utf8(bytes) {
                // Lists of lines (CLUSTER NODES, INFO) are meant to be read as lines.
                Ok(whole) if lines == Lines::Verbatim && whole.contains('\n') => {
                    text.push_str(&whole.replace('\r', ""));
                }
                Ok(_) | Err(_) => write_quoted(bytes, text),
            },
            Self::Verbatim(bytes) => text.push_str(&String::from_utf8_lossy(bytes)),
            Self::Array(items) => write_list(items, ("array", ')'), indent, lines, text),
            Self::Push(items) => write_list(items, ("push", ')'), indent, lines, text),
            Self::Set(items) => write_list(items, ("set", '~'), indent, lines, text),
            Self::Map(items) => write_list(items, ("hash", '#'), indent, lines, text),
        }
    }

    /// Whether an aggregate needs more than one line, ignoring newlines inside strings.
    fn is_multiline(&self) -> bool {
        match self {
            Self::Map(items) => items.len() > 2 || items.get(1).is_some_and(Self::is_multiline),
            other => match other.as_array() {
                Some([only]) => only.is_multiline(),
                Some(items) => !items.is_empty(),
                None => false,
            },
        }
    }
}

/// How to print a string that contains newlines.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lines {
    Verbatim,
    Quoted,
}

/// Prints one element per line: `1) "a"`, `1~ "a"` in a set, `1# "a" => "b"` in a map.
fn write_list(
    items: &[Value],
    (name, mark): (&str, char),
    indent: &str,
    lines: Lines,
    text: &mut String,
) {
    if items.is_empty() {
        text.push_str(&format!("(empty {name})"));
        return;
    }
    let step = if mark == '#' { 2 } else { 1 };
    let width = format!("{}", items.len() / step).len();
    let deeper = format!("{indent}{}", " ".repeat(width + 2));
    for (n, item) in items.chunks(step).enumerate() {
        if n > 0 {
            text.push('\n');
            text.push_str(indent);
        }
        text.push_str(&format!("{:>width$}{mark} ", n + 1));
        for (part, value) in item.iter().enumerate() {
            if part > 0 {
                text.push_str(" => ");
                if value.is_multiline() {
                    text.push('\n');
                    text.push_str(&deeper);
                }
            }
            value.write_text(&deeper, lines, text);
        }
    }
}

/// Writes bytes as a quoted, escaped string that can be typed back in.
fn write_quoted(bytes: &[u8], text: &mut String) {
    text.push('"');
    for byte in bytes {
        match byte {
            b'"' | b'\\' => {
                text.push('\\');
                text.push(char::from(*byte));
            }
            b'\n' => text.push_str("\\n"),
            b'\r' => text.push_str("\\r"),
            b'\t' => text.push_str("\\t"),
            0x07 => text.push_str("\\a"),
            0x08 => text.push_str("\\b"),
            0x20..=0x7e => text.push(char::from(*byte)),
            _ => text.push_str(&format!("\\x{byte:02x}")),
        }
    }
    text.push('"');
}

/// Bytes in quotes, as `redis-cli` prints them.
#[must_use]
pub fn quoted(bytes: &[u8]) -> String {
    let mut text = String::new();
    write_quoted(bytes, &mut text);
    text
}

fn line<'a>(bytes: &'a [u8], at: &mut usize) -> Result<&'a [u8], Incomplete> {
    let rest = bytes.get(*at..).ok_or(Incomplete::More)?;
    let end = memchr::memchr(b'\n', rest).ok_or(Incomplete::More)?;
    *at += end + 1;
    rest[..end].strip_suffix(b"\r").ok_or(Incomplete::Broken)
}

fn number(line: &[u8]) -> Result<i64, Incomplete> {
    core::str::from_utf8(line).ok().and_then(|t| t.parse().ok()).ok_or(Incomplete::Broken)
}

fn text(line: &[u8]) -> String {
    String::from_utf8_lossy(line).into_owned()
}

fn parse_at(bytes: &[u8], at: &mut usize, depth: u32) -> Result<Value, Incomplete> {
    let kind = *bytes.get(*at).ok_or(Incomplete::More)?;
    *at += 1;
    let head = line(bytes, at)?;
    match kind {
        b'+' => Ok(Value::Status(text(head))),
        b'-' => Ok(Value::Error(text(head))),
        b':' => Ok(Value::Integer(number(head)?)),
        b',' => Ok(Value::Double(text(head))),
        b'(' => Ok(Value::Number(text(head))),
        b'_' => Ok(Value::Null),
        b'#' => Ok(Value::Boolean(head == b"t")),
        b'$' | b'=' | b'!' => {
            let Ok(len) = usize::try_from(number(head)?) else { return Ok(Value::Null) };
            let end = at.checked_add(len).ok_or(Incomplete::Broken)?;
            let after = end.checked_add(2).ok_or(Incomplete::Broken)?;
            let body = bytes.get(*at..end).ok_or(Incomplete::More)?;
            if bytes.get(end..after).ok_or(Incomplete::More)? != b"\r\n" {
                return Err(Incomplete::Broken);
            }
            *at = after;
            Ok(match kind {
                b'!' => Value::Error(text(body)),
                // A verbatim string names its format in four bytes.
                b'=' => Value::Verbatim(body.get(4..).unwrap_or(body).to_vec()),
                _ => Value::Bulk(body.to_vec()),
            })
        }
        b'*' | b'~' | b'>' | b'%' | b'|' => {
            let deeper = depth.checked_sub(1).ok_or(Incomplete::Broken)?;
            let Ok(count) = usize::try_from(number(head)?) else { return Ok(Value::Null) };
            let count = if matches!(kind, b'%' | b'|') {
                count.checked_mul(2).ok_or(Incomplete::Broken)?
            } else {
                count
            };
            // Memory grows with the elements received, not with the length announced.
            let mut items = Vec::new();
            for _ in 0..count {
                items.push(parse_at(bytes, at, deeper)?);
            }
            Ok(match kind {
                b'~' => Value::Set(items),
                b'>' => Value::Push(items),
                b'*' => Value::Array(items),
                _ => Value::Map(items),
            })
        }
        _ => Err(Incomplete::Broken),
    }
}

/// A command as a client sends it: an array of bulk strings.
#[must_use]
pub fn encode_command<W: AsRef<[u8]>>(args: &[W]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut digits = itoa::Buffer::new();
    bytes.push(b'*');
    bytes.extend_from_slice(digits.format(args.len()).as_bytes());
    bytes.extend_from_slice(b"\r\n");
    for arg in args {
        let arg = arg.as_ref();
        bytes.push(b'$');
        bytes.extend_from_slice(digits.format(arg.len()).as_bytes());
        bytes.extend_from_slice(b"\r\n");
        bytes.extend_from_slice(arg);
        bytes.extend_from_slice(b"\r\n");
    }
    bytes
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn resp2_prints_like_redis_cli() {
        let wire = b"*3\r\n$3\r\nfoo\r\n:42\r\n*2\r\n+OK\r\n$-1\r\n";
        let (value, used) = Value::parse(wire).unwrap();
        assert_eq!(used, wire.len());
        assert_eq!(value.to_text(), "1) \"foo\"\n2) (integer) 42\n3) 1) OK\n   2) (nil)");
    }

    #[test]
    fn resp3_prints_like_redis_cli() {
        let render = |wire: &[u8]| Value::parse(wire).unwrap().0.to_quoted_text();
        assert_eq!(render(b"%1\r\n+a\r\n#t\r\n"), "1# a => (true)");
        assert_eq!(
            render(b"%1\r\n+a\r\n*2\r\n:1\r\n,2.5\r\n"),
            "1# a => \n   1) (integer) 1\n   2) (double) 2.5"
        );
        assert_eq!(render(b"~1\r\n_\r\n"), "1~ (nil)");
        assert_eq!(render(b"=7\r\ntxt:a\nc\r\n"), "a\nc");
        assert_eq!(render(b"~0\r\n") + &render(b"%0\r\n"), "(empty set)(empty hash)");
    }

    #[test]
    fn quoted_text_escapes_newlines() {
        let value = Value::Bulk(b"a\r\n\x07\xff\"".to_vec());
        assert_eq!(value.to_quoted_text(), r#""a\r\n\a\xff\"""#);
        assert_eq!(Value::Bulk(b"a\r\nb".to_vec()).to_text(), "a\nb");
    }

    #[test]
    fn every_prefix_is_incomplete() {
        let wire = b"*2\r\n$3\r\nfoo\r\n%1\r\n+k\r\n:1\r\n";
        for cut in 0..wire.len() {
            assert_eq!(Value::parse(&wire[..cut]), Err(Incomplete::More), "{cut}");
        }
    }

    #[test]
    fn deep_nesting_is_refused() {
        let mut wire = Vec::new();
        for _ in 0..10_000 {
            wire.extend_from_slice(b"*1\r\n");
        }
        assert_eq!(Value::parse(&wire), Err(Incomplete::Broken));
    }

    proptest! {
        #[test]
        fn arbitrary_input_never_panics(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
            drop(Value::parse(&bytes));
        }
    }
}
