//! Encodes replies in the client's protocol version.
//!
//! In RESP2, the RESP3 types fall back as in Redis: maps, sets and pushes become flat arrays,
//! doubles and verbatim strings become bulk strings, and booleans become 1 and 0.

use alloc::vec::Vec;
use core::fmt;

use super::{Protocol, write_double};

/// A buffer of encoded replies. Each command appends exactly one reply, and the driver takes a
/// whole batch at a time.
#[derive(Clone, Debug, Default)]
pub struct ReplyBuf {
    bytes: Vec<u8>,
    protocol: Protocol,
}

impl ReplyBuf {
    /// An empty buffer for RESP2.
    #[must_use]
    pub const fn new() -> Self {
        Self { bytes: Vec::new(), protocol: Protocol::Resp2 }
    }

    /// An empty buffer for `protocol`.
    #[must_use]
    pub const fn with_protocol(protocol: Protocol) -> Self {
        Self { bytes: Vec::new(), protocol }
    }

    /// The current protocol version.
    #[must_use]
    pub const fn protocol(&self) -> Protocol {
        self.protocol
    }

    /// Sets the protocol version for subsequent replies.
    pub const fn set_protocol(&mut self, protocol: Protocol) {
        self.protocol = protocol;
    }

    /// `+OK`.
    pub fn ok(&mut self) {
        self.raw(b"+OK\r\n");
    }

    /// A simple string.
    pub fn simple(&mut self, text: &str) {
        self.bytes.push(b'+');
        self.one_line(text);
    }

    /// An error. `text` begins with the error code: `ERR syntax error`.
    pub fn error(&mut self, text: &str) {
        self.bytes.push(b'-');
        self.one_line(text);
    }

    /// An error from format arguments, without an intermediate string.
    pub fn error_fmt(&mut self, text: fmt::Arguments<'_>) {
        self.bytes.push(b'-');
        // Writing to a vector cannot fail, and a failing Display would only shorten the text.
        let _ = fmt::Write::write_fmt(&mut OneLine(&mut self.bytes), text);
        self.crlf();
    }

    /// An integer.
    pub fn integer(&mut self, n: i64) {
        self.bytes.push(b':');
        self.bytes.extend_from_slice(itoa::Buffer::new().format(n).as_bytes());
        self.crlf();
    }

    /// A bulk string.
    pub fn bulk(&mut self, bytes: &[u8]) {
        self.header(b'$', bytes.len());
        self.bytes.extend_from_slice(bytes);
        self.crlf();
    }

    /// An integer as a bulk string.
    pub fn bulk_integer(&mut self, n: i64) {
        self.bulk(itoa::Buffer::new().format(n).as_bytes());
    }

    /// A null bulk string.
    pub fn null(&mut self) {
        match self.protocol {
            Protocol::Resp2 => self.raw(b"$-1\r\n"),
            Protocol::Resp3 => self.raw(b"_\r\n"),
        }
    }

    /// A null array.
    pub fn null_array(&mut self) {
        match self.protocol {
            Protocol::Resp2 => self.raw(b"*-1\r\n"),
            Protocol::Resp3 => self.raw(b"_\r\n"),
        }
    }

    /// An array of `n` elements, which follow.
    pub fn array(&mut self, n: usize) {
        self.header(b'*', n);
    }

    /// A map of `n` pairs, which follow key first; a flat array of twice as many in RESP2.
    pub fn map(&mut self, n: usize) {
        match self.protocol {
            Protocol::Resp2 => self.header(b'*', n.saturating_mul(2)),
            Protocol::Resp3 => self.header(b'%', n),
        }
    }

    /// A set of `n` elements, which follow.
    pub fn set(&mut self, n: usize) {
        match self.protocol {
            Protocol::Resp2 => self.header(b'*', n),
            Protocol::Resp3 => self.header(b'~', n),
        }
    }

    /// An out-of-band push of `n` elements, which follow.
    pub fn push(&mut self, n: usize) {
        match self.protocol {
            Protocol::Resp2 => self.header(b'*', n),
            Protocol::Resp3 => self.header(b'>', n),
        }
    }

    /// A double, printed as Redis 7.0 does: 17 significant digits.
    pub fn double(&mut self, value: f64) {
        match self.protocol {
            Protocol::Resp2 => {
                let mut text = Vec::new();
                write_double(&mut text, value);
                self.bulk(&text);
            }
            Protocol::Resp3 => {
                self.bytes.push(b',');
                write_double(&mut self.bytes, value);
                self.crlf();
            }
        }
    }

    /// A boolean.
    pub fn boolean(&mut self, value: bool) {
        match (self.protocol, value) {
            (Protocol::Resp2, true) => self.raw(b":1\r\n"),
            (Protocol::Resp2, false) => self.raw(b":0\r\n"),
            (Protocol::Resp3, true) => self.raw(b"#t\r\n"),
            (Protocol::Resp3, false) => self.raw(b"#f\r\n"),
        }
    }

    /// A verbatim string. `ext` is its three-letter format: `txt` or `mkd`.
    pub fn verbatim(&mut self, ext: &str, bytes: &[u8]) {
        debug_assert_eq!(ext.len(), 3, "RESP3 asks for three letters");
        match self.protocol {
            Protocol::Resp2 => self.bulk(bytes),
            Protocol::Resp3 => {
                self.header(b'=', bytes.len() + ext.len() + 1);
                self.bytes.extend_from_slice(ext.as_bytes());
                self.bytes.push(b':');
                self.bytes.extend_from_slice(bytes);
                self.crlf();
            }
        }
    }

    /// Bytes that are RESP already (or a replication payload).
    pub fn raw(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    /// The number of buffered bytes.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.bytes.len()
    }

    /// Whether the buffer is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    /// The buffered bytes.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Clears the buffer and keeps its capacity.
    pub fn clear(&mut self) {
        self.bytes.clear();
    }

    /// Keeps only the first `n` bytes, to discard a reply.
    pub fn truncate(&mut self, n: usize) {
        self.bytes.truncate(n);
    }

    /// Takes the buffered bytes.
    #[must_use]
    pub fn take(&mut self) -> Vec<u8> {
        core::mem::take(&mut self.bytes)
    }

    fn header(&mut self, prefix: u8, n: usize) {
        self.bytes.push(prefix);
        self.bytes.extend_from_slice(itoa::Buffer::new().format(n).as_bytes());
        self.crlf();
    }

    /// Writes a line with CR and LF replaced, since they would inject a second reply.
    fn one_line(&mut self, text: &str) {
        let _ = fmt::Write::write_str(&mut OneLine(&mut self.bytes), text);
        self.crlf();
    }

    fn crlf(&mut self) {
        self.bytes.extend_from_slice(b"\r\n");
    }
}

/// Appends text with each CR and LF replaced by a space.
struct OneLine<'a>(&'a mut Vec<u8>);

impl fmt::Write for OneLine<'_> {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let from = self.0.len();
        self.0.extend_from_slice(text.as_bytes());
        for byte in &mut self.0[from..] {
            if matches!(byte, b'\r' | b'\n') {
                *byte = b' ';
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn both(write: impl Fn(&mut ReplyBuf)) -> (Vec<u8>, Vec<u8>) {
        let [resp2, resp3] = [Protocol::Resp2, Protocol::Resp3].map(|protocol| {
            let mut reply = ReplyBuf::with_protocol(protocol);
            write(&mut reply);
            reply.take()
        });
        (resp2, resp3)
    }

    fn check(write: impl Fn(&mut ReplyBuf), resp2: &str, resp3: &str) {
        let (actual2, actual3) = both(write);
        assert_eq!(core::str::from_utf8(&actual2), Ok(resp2));
        assert_eq!(core::str::from_utf8(&actual3), Ok(resp3));
    }

    #[test]
    fn each_type_has_its_fallback() {
        check(ReplyBuf::ok, "+OK\r\n", "+OK\r\n");
        check(|r| r.simple("PONG"), "+PONG\r\n", "+PONG\r\n");
        check(|r| r.integer(i64::MIN), ":-9223372036854775808\r\n", ":-9223372036854775808\r\n");
        check(|r| r.bulk(b"a\r\nb"), "$4\r\na\r\nb\r\n", "$4\r\na\r\nb\r\n");
        check(ReplyBuf::null, "$-1\r\n", "_\r\n");
        check(ReplyBuf::null_array, "*-1\r\n", "_\r\n");
        check(|r| r.array(0), "*0\r\n", "*0\r\n");
        check(|r| r.map(7), "*14\r\n", "%7\r\n");
        check(|r| r.set(2), "*2\r\n", "~2\r\n");
        check(|r| r.push(3), "*3\r\n", ">3\r\n");
        check(|r| r.double(1.5), "$3\r\n1.5\r\n", ",1.5\r\n");
        check(|r| r.double(f64::NEG_INFINITY), "$4\r\n-inf\r\n", ",-inf\r\n");
        check(|r| r.boolean(true), ":1\r\n", "#t\r\n");
        check(|r| r.boolean(false), ":0\r\n", "#f\r\n");
        check(|r| r.verbatim("txt", b"hi\n"), "$3\r\nhi\n\r\n", "=7\r\ntxt:hi\n\r\n");
        check(|r| r.bulk_integer(-12), "$3\r\n-12\r\n", "$3\r\n-12\r\n");
    }

    #[test]
    fn an_error_is_one_line() {
        check(|r| r.error("ERR a\r\nb\nc"), "-ERR a  b c\r\n", "-ERR a  b c\r\n");
        check(
            |r| r.error_fmt(format_args!("ERR '{}'", "x\ny")),
            "-ERR 'x y'\r\n",
            "-ERR 'x y'\r\n",
        );
    }

    #[test]
    fn truncate_discards_a_partial_reply() {
        let mut reply = ReplyBuf::new();
        reply.ok();
        let prefix = reply.len();
        reply.array(3);
        reply.truncate(prefix);
        assert_eq!(reply.as_bytes(), b"+OK\r\n");
        assert_eq!(reply.take(), b"+OK\r\n");
        assert!(reply.is_empty());
    }
}
