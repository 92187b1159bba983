//! Bytes in the letters that an address may hold (base64url, without padding).

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Bytes as text.
#[must_use]
pub fn written(bytes: &[u8]) -> String {
    let mut to = String::with_capacity(bytes.len() * 4 / 3 + 2);
    for chunk in bytes.chunks(3) {
        let mut three = [0; 3];
        three[..chunk.len()].copy_from_slice(chunk);
        let word = u32::from_be_bytes([0, three[0], three[1], three[2]]);
        for place in 0..=chunk.len() {
            let six = (word >> (18 - 6 * place)) & 63;
            to.push(char::from(ALPHABET[six as usize]));
        }
    }
    to
}

/// The bytes up to the first character that does not belong, and whether there was none.
#[must_use]
pub fn read(text: &str) -> (Vec<u8>, bool) {
    let mut bytes = Vec::with_capacity(text.len() / 4 * 3 + 2);
    let (mut word, mut bits) = (0_u32, 0_u32);
    for c in text.bytes() {
        let Some(six) = ALPHABET.iter().position(|a| *a == c) else { return (bytes, false) };
        word = (word << 6 | u32::try_from(six).unwrap_or(0)) & 0xFFFF;
        bits += 6;
        if bits >= 8 {
            bits -= 8;
            bytes.push((word >> bits & 0xFF) as u8);
        }
    }
    (bytes, true)
}
