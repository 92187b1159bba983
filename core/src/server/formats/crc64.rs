//! The checksum of RDB files and DUMP payloads: CRC-64 with the Jones polynomial, reflected,
//! starting at 0.

use crc::{CRC_64_REDIS, Crc, Table};

const CRC64: Crc<u64, Table<1>> = Crc::<u64, Table<1>>::new(&CRC_64_REDIS);

/// The checksum of `bytes`.
#[must_use]
pub fn crc64(bytes: &[u8]) -> u64 {
    CRC64.checksum(bytes)
}

/// Updates the checksum `crc` with `bytes`.
#[must_use]
pub fn crc64_on(crc: u64, bytes: &[u8]) -> u64 {
    // The `crc` crate reflects the initial value, and this algorithm has no final XOR.
    let mut digest = CRC64.digest_with_initial(crc.reverse_bits());
    digest.update(bytes);
    digest.finalize()
}

#[cfg(test)]
mod tests {
    use super::{crc64, crc64_on};

    #[test]
    fn check_value() {
        assert_eq!(crc64(b"123456789"), 0xe9c6_d914_c4b8_d9ca);
        assert_eq!(crc64(b""), 0);
    }

    #[test]
    fn incremental_checksum_matches_one_shot() {
        let all = b"123456789";
        for split in 0..=all.len() {
            assert_eq!(crc64_on(crc64(&all[..split]), &all[split..]), crc64(all));
        }
    }
}
