//! The incremental, zero-copy request parser.
//!
//! A request is an array of bulk strings or an inline command. The parser keeps its position, so a
//! large value that arrives in many chunks is scanned only once. It returns ranges of the caller's
//! buffer.
//!
//! Leniency and error texts follow Redis 7.0: the bytes after a bulk string are not looked at,
//! nor is the byte after the CR of a length line.

use alloc::vec::Vec;

use smallvec::SmallVec;

use super::{ReplyBuf, inline, parse_i64};

/// Size limits for requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Arguments in one request.
    pub args_max: usize,
    /// Bytes in one argument: `proto-max-bulk-len`.
    pub bulk_max: u64,
    /// Bytes in one line: a whole inline request, or the line that announces a length.
    pub line_max: usize,
}

impl Limits {
    /// The defaults of Redis: 512 MiB per argument and 64 KiB per line. The query buffer limit ends
    /// a long request before `args_max` does.
    pub const DEFAULT: Self =
        Self { args_max: 0x7fff_ffff, bulk_max: 512 << 20, line_max: 64 * 1024 };
    /// Before `AUTH`, a request may have 10 arguments of 16 KiB.
    const UNAUTH_ARGS_MAX: usize = 10;
    const UNAUTH_BULK_MAX: u64 = 16 * 1024;
}

impl Default for Limits {
    fn default() -> Self {
        Self::DEFAULT
    }
}

/// Reads requests off the front of a buffer that the caller owns.
#[derive(Clone, Debug)]
pub struct Parser {
    limits: Limits,
    unauthenticated: bool,
    /// The offset of the next unread byte, from the start of this request.
    at: usize,
    /// The number of bytes after `at` that are known to contain no line ending.
    scanned: usize,
    /// The number of arguments still to read; `None` before the array header.
    args_left: Option<usize>,
    /// The length of the argument at `at`, once its header has been read.
    bulk: Option<usize>,
    /// The start and end of each argument read so far.
    ranges: SmallVec<[(usize, usize); 8]>,
    /// The unquoted arguments of an inline request.
    unquoted: Vec<u8>,
}

/// One request, borrowed from the buffer and the parser.
#[derive(Clone, Copy, Debug)]
pub struct Parsed<'a> {
    /// Bytes to drop from the front of the buffer once the request has run.
    pub consumed: usize,
    buf: &'a [u8],
    ranges: &'a [(usize, usize)],
}

impl<'a> Parsed<'a> {
    /// The arguments. **Empty for an empty line or array**, which must not be executed or replied
    /// to.
    #[must_use]
    pub fn args(&self) -> SmallVec<[&'a [u8]; 8]> {
        // The parser checked each range against the same bytes.
        self.ranges.iter().map(|(from, to)| self.buf.get(*from..*to).unwrap_or(&[])).collect()
    }

    /// The number of arguments.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.ranges.len()
    }

    /// Whether there is nothing to run.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.ranges.is_empty()
    }
}

impl Default for Parser {
    fn default() -> Self {
        Self::new(Limits::DEFAULT)
    }
}

impl Parser {
    /// A parser at the start of a connection.
    #[must_use]
    pub fn new(limits: Limits) -> Self {
        Self {
            limits,
            unauthenticated: false,
            at: 0,
            scanned: 0,
            args_left: None,
            bulk: None,
            ranges: SmallVec::new(),
            unquoted: Vec::new(),
        }
    }

    /// Changes the limits, starting with the next line.
    pub const fn set_limits(&mut self, limits: Limits) {
        self.limits = limits;
    }

    /// Sets whether the client has yet to authenticate, which limits it to ten short arguments.
    pub const fn set_stranger(&mut self, unauthenticated: bool) {
        self.unauthenticated = unauthenticated;
    }

    /// The next request; `None` while more bytes are needed.
    ///
    /// `buf` must begin where the last request ended. After `None`, call again with more bytes
    /// appended. After `Some`, drop or skip `consumed` bytes before the next call.
    ///
    /// # Errors
    /// The client broke the protocol: send [`ProtocolError::write_reply`] and close.
    pub fn next<'a>(&'a mut self, buf: &'a [u8]) -> Result<Option<Parsed<'a>>, ProtocolError> {
        if self.args_left.is_none() {
            self.ranges.clear();
            match buf.first() {
                None => return Ok(None),
                Some(b'*') => {
                    let Some(count) = self.read_count(buf)? else { return Ok(None) };
                    self.args_left = Some(count);
                }
                Some(_) => return self.read_inline(buf),
            }
        }
        while let Some(left) = self.args_left.filter(|left| *left > 0) {
            let Some(arg) = self.read_arg(buf)? else { return Ok(None) };
            self.ranges.push(arg);
            self.args_left = Some(left - 1);
        }
        self.args_left = None;
        let consumed = core::mem::take(&mut self.at);
        Ok(Some(Parsed { consumed, buf, ranges: &self.ranges }))
    }

    /// The buffer length that [`Parser::next`] needs to make progress. Reserve this much before
    /// reading.
    #[must_use]
    pub fn needs(&self) -> usize {
        self.bulk.map_or(self.at + self.scanned + 1, |len| self.at.saturating_add(len + 2))
    }

    /// `*<count>`.
    fn read_count(&mut self, buf: &[u8]) -> Result<Option<usize>, ProtocolError> {
        if let Some((count, next)) = fast_length(buf, self.at, b'*')
            && count <= Limits::UNAUTH_ARGS_MAX.min(self.limits.args_max)
        {
            (self.at, self.scanned) = (next, 0);
            return Ok(Some(count));
        }
        let Some(line) = self.read_line(buf, ProtocolError::BigCount)? else { return Ok(None) };
        let count = parse_i64(line.get(1..).unwrap_or_default()).ok_or(ProtocolError::Count)?;
        // Zero and below: an empty array, skipped like an empty line.
        let count = usize::try_from(count.max(0)).map_err(|_| ProtocolError::Count)?;
        if count > self.limits.args_max {
            return Err(ProtocolError::Count);
        }
        if self.unauthenticated && count > Limits::UNAUTH_ARGS_MAX {
            return Err(ProtocolError::StrangerCount);
        }
        Ok(Some(count))
    }

    /// `$<length>` and the argument.
    fn read_arg(&mut self, buf: &[u8]) -> Result<Option<(usize, usize)>, ProtocolError> {
        let fast = fast_length(buf, self.at, b'$').filter(|_| self.bulk.is_none());
        let len = match (self.bulk, fast) {
            (Some(len), _) => len,
            (None, Some((len, next))) if len as u64 <= self.fast_bulk_max() => {
                (self.at, self.scanned) = (next, 0);
                self.bulk = Some(len);
                len
            }
            (None, _) => {
                let Some(line) = self.read_line(buf, ProtocolError::BigBulk)? else {
                    return Ok(None);
                };
                let len = self.bulk_len(line)?;
                self.bulk = Some(len);
                len
            }
        };
        // Two bytes of line end follow.
        let end = self.at.saturating_add(len);
        if buf.len() < end.saturating_add(2) {
            return Ok(None);
        }
        let arg = (self.at, end);
        self.at = end + 2;
        self.bulk = None;
        Ok(Some(arg))
    }

    /// Lengths up to this are allowed for every client.
    fn fast_bulk_max(&self) -> u64 {
        self.limits.bulk_max.min(Limits::UNAUTH_BULK_MAX)
    }

    fn bulk_len(&self, line: &[u8]) -> Result<usize, ProtocolError> {
        let digits = match line {
            [b'$', digits @ ..] => digits,
            [other, ..] => return Err(ProtocolError::NotBulk(*other)),
            // The line is empty, so the CR is where `$` should be.
            [] => return Err(ProtocolError::NotBulk(b'\r')),
        };
        let len = parse_i64(digits).and_then(|len| u64::try_from(len).ok());
        let len = len.filter(|len| *len <= self.limits.bulk_max).ok_or(ProtocolError::Bulk)?;
        if self.unauthenticated && len > Limits::UNAUTH_BULK_MAX {
            return Err(ProtocolError::StrangerBulk);
        }
        usize::try_from(len).map_err(|_| ProtocolError::Bulk)
    }

    /// The line at `at` up to its CR, which is stepped over together with the byte after it.
    fn read_line<'b>(
        &mut self,
        buf: &'b [u8],
        too_long: ProtocolError,
    ) -> Result<Option<&'b [u8]>, ProtocolError> {
        let rest = buf.get(self.at..).unwrap_or(&[]);
        match memchr::memchr(b'\r', rest.get(self.scanned..).unwrap_or(&[])) {
            None => {
                self.scanned = rest.len();
                if rest.len() > self.limits.line_max { Err(too_long) } else { Ok(None) }
            }
            Some(more) => {
                let len = self.scanned + more;
                if rest.len() < len + 2 {
                    self.scanned = len;
                    return Ok(None);
                }
                self.scanned = 0;
                self.at += len + 2;
                Ok(Some(&rest[..len]))
            }
        }
    }

    /// Parses an inline command, which ends with LF or CRLF.
    fn read_inline<'a>(&'a mut self, buf: &'a [u8]) -> Result<Option<Parsed<'a>>, ProtocolError> {
        let unseen = buf.get(self.scanned..).unwrap_or(&[]);
        let Some(more) = memchr::memchr(b'\n', unseen) else {
            self.scanned = buf.len();
            let too_long = buf.len() > self.limits.line_max;
            return if too_long { Err(ProtocolError::BigInline) } else { Ok(None) };
        };
        let end = self.scanned + more;
        self.scanned = 0;
        let line = &buf[..end];
        let line = line.strip_suffix(b"\r").unwrap_or(line);
        inline::split(line, &mut self.unquoted, &mut self.ranges)
            .map_err(|inline::Unbalanced| ProtocolError::Quotes)?;
        Ok(Some(Parsed { consumed: end + 1, buf: &self.unquoted, ranges: &self.ranges }))
    }
}

/// The fast path for length lines: `prefix`, one to four digits, CR and one more byte. Returns the
/// length and the end of the line, or `None` to take the slow path. A pipelined `SET` has four such
/// lines, and this halves its parsing time.
fn fast_length(buf: &[u8], at: usize, prefix: u8) -> Option<(usize, usize)> {
    let line = buf.get(at..)?;
    let (first, digits) = line.split_first()?;
    if *first != prefix {
        return None;
    }
    let mut value = 0;
    for (n, byte) in digits.iter().take(5).enumerate() {
        if *byte == b'\r' {
            let is_canonical = n == 1 || (n > 1 && digits[0] != b'0');
            // The CR and the byte after it.
            let is_complete = line.len() >= n + 3;
            return (is_canonical && is_complete).then_some((value, at + n + 3));
        }
        if !byte.is_ascii_digit() {
            return None;
        }
        value = value * 10 + usize::from(byte - b'0');
    }
    None
}

/// A protocol violation by a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProtocolError {
    /// The argument count is invalid or over the limit.
    #[error("Protocol error: invalid multibulk length")]
    Count,
    /// Too many arguments before `AUTH`.
    #[error("Protocol error: unauthenticated multibulk length")]
    StrangerCount,
    /// The line with the argument count is too long.
    #[error("Protocol error: too big mbulk count string")]
    BigCount,
    /// An argument does not begin with `$`.
    #[error("Protocol error: expected '$', got '{}'", *.0 as char)]
    NotBulk(u8),
    /// The length of an argument is invalid, negative or over the limit.
    #[error("Protocol error: invalid bulk length")]
    Bulk,
    /// An argument is too long for a client that has not authenticated.
    #[error("Protocol error: unauthenticated bulk length")]
    StrangerBulk,
    /// The line with an argument's length is too long.
    #[error("Protocol error: too big bulk count string")]
    BigBulk,
    /// An inline request is too long.
    #[error("Protocol error: too big inline request")]
    BigInline,
    /// An inline request whose quotes do not match.
    #[error("Protocol error: unbalanced quotes in request")]
    Quotes,
}

impl ProtocolError {
    /// Appends the error reply, after which the connection is closed.
    pub fn write_reply(self, reply: &mut ReplyBuf) {
        if let Self::NotBulk(byte) = self {
            // Echo the raw byte, unless it would end the line.
            let shown = if matches!(byte, b'\r' | b'\n') { b' ' } else { byte };
            reply.raw(b"-ERR Protocol error: expected '$', got '");
            reply.raw(&[shown, b'\'', b'\r', b'\n']);
        } else {
            reply.error_fmt(format_args!("ERR {self}"));
        }
    }
}

#[cfg(test)]
mod tests;
