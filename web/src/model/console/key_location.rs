//! The slot of the key that is being typed.

use slotscope_core::{
    config,
    server::command,
    slot::{Slot, checksum, hashed_part, key_slot},
};
use slotscope_tutorial::drill::is_server_command;

/// The steps from the first key of the line to its slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyLocation {
    /// The key in three parts: before the hashed part, the hashed part, and after it.
    pub key: [String; 3],
    /// Its CRC16.
    pub crc: u16,
    /// The CRC16 modulo 16384.
    pub slot: Slot,
}

impl KeyLocation {
    /// The location of the line's first key, if its command has one.
    pub(super) fn of_line(line: &str) -> Option<Self> {
        let words = config::words(line).ok()?;
        let is_cli = words.first()?.ends_with("-cli");
        let args = words.iter().skip_while(|word| is_cli && !is_server_command(word));
        let args: Vec<&[u8]> = args.map(String::as_bytes).collect();
        let key = *args.get(command::first_key(&args)?)?;
        if key.is_empty() {
            return None;
        }
        let hashed = hashed_part(key);
        // Without a hash tag, the whole key is hashed.
        let from = if hashed.len() == key.len() {
            0
        } else {
            key.iter().position(|byte| *byte == b'{').map_or(0, |open| open + 1)
        };
        let text = |part: &[u8]| String::from_utf8_lossy(part).into_owned();
        let (before, rest) = key.split_at(from);
        let (part, after) = rest.split_at(hashed.len());
        Some(Self {
            key: [text(before), text(part), text(after)],
            crc: checksum(key),
            slot: key_slot(key),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_key_location_shows_tag_checksum_and_slot() {
        let locate = KeyLocation::of_line;
        let foo = locate("get foo").unwrap();
        assert_eq!((foo.crc, foo.slot.get()), (0xAF96, 12182));
        assert_eq!(foo.key, ["", "foo", ""]);
        let tag = locate("SET {user1000}.following 1").unwrap();
        assert_eq!(tag.key, ["{", "user1000", "}.following"]);
        assert_eq!(tag.slot.get(), 3443);
        assert_eq!(locate("PING foo"), None);
        assert_eq!(locate("get"), None);
        assert_eq!(locate("nonsense foo"), None);
    }
}
