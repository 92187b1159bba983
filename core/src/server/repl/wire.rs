//! Encodes commands for the replication stream. [`crate::server::resp`] parses them.

use alloc::vec::Vec;

/// Appends a command as an array of bulk strings.
pub(crate) fn encode(args: &[&[u8]], out: &mut Vec<u8>) {
    header(b'*', args.len(), out);
    for arg in args {
        bulk(arg, out);
    }
}

/// Encodes a command into a new buffer.
pub(crate) fn encode_to_vec(args: &[&[u8]]) -> Vec<u8> {
    let mut bytes = Vec::new();
    encode(args, &mut bytes);
    bytes
}

/// Appends the SELECT of a database.
pub(crate) fn select(database: u32, out: &mut Vec<u8>) {
    encode(&[b"SELECT", itoa::Buffer::new().format(database).as_bytes()], out);
}

/// Appends a bulk string.
pub(crate) fn bulk(arg: &[u8], out: &mut Vec<u8>) {
    header(b'$', arg.len(), out);
    out.extend_from_slice(arg);
    out.extend_from_slice(b"\r\n");
}

/// Appends `<prefix><n>\r\n`.
pub(crate) fn header(prefix: u8, n: usize, out: &mut Vec<u8>) {
    out.push(prefix);
    out.extend_from_slice(itoa::Buffer::new().format(n).as_bytes());
    out.extend_from_slice(b"\r\n");
}

#[cfg(test)]
mod tests {
    #[test]
    fn commands_are_arrays_of_bulk_strings() {
        let bytes = super::encode_to_vec(&[b"SET", b"", b"a\r\nb"]);
        assert_eq!(bytes, b"*3\r\n$3\r\nSET\r\n$0\r\n\r\n$4\r\na\r\nb\r\n");
        // These lengths count towards the replication offset.
        let mut select = alloc::vec::Vec::new();
        super::select(0, &mut select);
        assert_eq!(select.len(), 23);
        assert_eq!(super::encode_to_vec(&[b"REPLCONF", b"GETACK", b"*"]).len(), 37);
    }
}
