//! Writes an uncompressed ZIP archive.
//!
//! It uses only features that every unzip program supports: ASCII names, no folders, and the
//! earliest date of the format.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};

/// Without a lookup table, which every visitor would have to download.
const CRC: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);

/// 1980-01-01 as an MS-DOS date.
const FIRST_DAY: u32 = 1 << 5 | 1;
/// The version needed to extract: 1.0.
const VERSION: u32 = 10;

/// An archive of these files: a name and a text each.
#[must_use]
pub fn archive(files: &[(String, String)]) -> Vec<u8> {
    let (mut archive, mut directory) = (Vec::new(), Vec::new());
    for (name, text) in files {
        let offset = to_u32(archive.len());
        // The fields that the local header and the central directory share.
        let mut header = Vec::new();
        put(&mut header, &[(VERSION, 2), (0, 2), (0, 2), (0, 2), (FIRST_DAY, 2)]);
        let size = to_u32(text.len());
        put(&mut header, &[(CRC.checksum(text.as_bytes()), 4), (size, 4), (size, 4)]);
        put(&mut header, &[(to_u32(name.len()), 2), (0, 2)]);

        archive.extend(b"PK\x03\x04");
        archive.extend(&header);
        archive.extend(name.bytes().chain(text.bytes()));

        directory.extend(b"PK\x01\x02");
        put(&mut directory, &[(VERSION, 2)]);
        directory.extend(header);
        put(&mut directory, &[(0, 2), (0, 2), (0, 2), (0, 4), (offset, 4)]);
        directory.extend(name.bytes());
    }
    let (offset, count) = (to_u32(archive.len()), to_u32(files.len()));
    archive.extend(&directory);
    archive.extend(b"PK\x05\x06");
    put(
        &mut archive,
        &[(0, 2), (0, 2), (count, 2), (count, 2), (to_u32(directory.len()), 4), (offset, 4)],
    );
    put(&mut archive, &[(0, 2)]);
    archive
}

/// Appends little-endian numbers, each with its width in bytes.
fn put(to: &mut Vec<u8>, numbers: &[(u32, usize)]) {
    for (number, bytes) in numbers {
        to.extend(number.to_le_bytes().iter().take(*bytes));
    }
}

/// A browser tab holds far less than the format's limit of 4 GiB.
fn to_u32(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected CRC is the one that other programs compute.
    #[test]
    fn an_archive_holds_a_file_and_lists_it() {
        let files = [("a.log".to_string(), "hello\n".to_string())];
        let archive = archive(&files);
        assert_eq!(archive.len(), 30 + 5 + 6 + 46 + 5 + 22);
        assert_eq!(&archive[..4], b"PK\x03\x04");
        assert_eq!(&archive[14..18], 0x363a_3020_u32.to_le_bytes());
        assert_eq!(&archive[30..41], b"a.loghello\n");
        assert_eq!(&archive[41..45], b"PK\x01\x02");
    }
}
