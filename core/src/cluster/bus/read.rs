//! A reader that takes fields off the front of a slice and cannot run past its end.

use core::net::{IpAddr, Ipv4Addr};

use super::layout::IP_LEN;
use crate::id::NodeId;

/// The unread part of a slice. Every method returns `None` if too few bytes are left.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reader<'a>(pub &'a [u8]);

impl<'a> Reader<'a> {
    pub(super) fn array<const N: usize>(&mut self) -> Option<&'a [u8; N]> {
        let (head, rest) = self.0.split_first_chunk::<N>()?;
        self.0 = rest;
        Some(head)
    }

    pub(super) fn bytes(&mut self, n: usize) -> Option<&'a [u8]> {
        let (head, rest) = self.0.split_at_checked(n)?;
        self.0 = rest;
        Some(head)
    }

    pub(super) fn u16(&mut self) -> Option<u16> {
        self.array().map(|b| u16::from_be_bytes(*b))
    }

    pub(super) fn u32(&mut self) -> Option<u32> {
        self.array().map(|b| u32::from_be_bytes(*b))
    }

    pub(super) fn u64(&mut self) -> Option<u64> {
        self.array().map(|b| u64::from_be_bytes(*b))
    }

    /// Reads a node ID. Returns `Some(None)` if the 40 bytes are malformed.
    pub(super) fn node_id(&mut self) -> Option<Option<NodeId>> {
        self.array::<40>().map(|b| NodeId::from_bytes(b))
    }

    /// A literal IP, or `Some(None)` if the field is empty or something else.
    pub(super) fn ip(&mut self) -> Option<Option<IpAddr>> {
        self.array::<IP_LEN>()
            .map(|b| parse_ipv4(b).map(IpAddr::V4).or_else(|| read_c_str(b).parse().ok()))
    }
}

/// Fast path for a zero-padded IPv4 address, which nearly every gossip entry has.
fn parse_ipv4(field: &[u8; IP_LEN]) -> Option<Ipv4Addr> {
    let mut octets = [0; 4];
    let mut at = 0;
    for (n, octet) in octets.iter_mut().enumerate() {
        let from = at;
        let mut value = 0_u16;
        while let digit @ b'0'..=b'9' = field[at] {
            value = value * 10 + u16::from(digit - b'0');
            at += 1;
            if at > from + 3 {
                return None;
            }
        }
        let has_leading_zero = at > from + 1 && field[from] == b'0';
        if at == from || has_leading_zero || field[at] != if n < 3 { b'.' } else { 0 } {
            return None;
        }
        *octet = u8::try_from(value).ok()?;
        at += 1;
    }
    Some(Ipv4Addr::from(octets))
}

/// The text before the first zero byte; empty if it is not UTF-8.
pub(super) fn read_c_str(bytes: &[u8]) -> &str {
    let end = memchr::memchr(0, bytes).unwrap_or(bytes.len());
    core::str::from_utf8(&bytes[..end]).unwrap_or("")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_read_as_the_standard_library_reads_them() {
        for address in [
            "127.0.0.1",
            "255.255.255.255",
            "0.0.0.0",
            "10.20.30.4",
            "256.1.1.1",
            "01.2.3.4",
            "1.2.3",
            "1.2.3.4.5",
            "1.2.3.4 ",
            "1..2.3",
            "1234.1.1.1",
            ".1.2.3",
            "::1",
            "",
            "host",
        ] {
            let mut field = [0; IP_LEN];
            field[..address.len()].copy_from_slice(address.as_bytes());
            assert_eq!(Reader(&field).ip(), Some(address.parse().ok()), "{address:?}");
        }
    }
}
