//! The base64url of links and saved progress. It has no padding, and a link that was cut short still decodes.

use base64::{
    Engine as _,
    alphabet::URL_SAFE,
    engine::{GeneralPurpose, general_purpose::NO_PAD},
};

const ENGINE: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// Encodes `bytes`.
#[must_use]
pub fn encode(bytes: &[u8]) -> String {
    ENGINE.encode(bytes)
}

/// Decodes `text` up to its first invalid character. The flag is true if it has none.
#[must_use]
pub fn decode_prefix(text: &str) -> (Vec<u8>, bool) {
    let valid = text.bytes().take_while(|c| c.is_ascii_alphanumeric() || b"-_".contains(c)).count();
    // A single character after the last group of four holds less than a byte.
    let usable = valid - usize::from(valid % 4 == 1);
    let bytes = ENGINE.decode(&text[..usable]).expect("only valid characters and lengths are left");
    (bytes, valid == text.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_cut_anywhere_decodes_to_a_prefix() {
        let bytes: Vec<u8> = (0..=255).rev().collect();
        let text = encode(&bytes);
        for end in 0..=text.len() {
            let prefix = bytes[..end * 6 / 8].to_vec();
            assert_eq!(decode_prefix(&text[..end]), (prefix.clone(), true));
            assert_eq!(decode_prefix(&format!("{}。AAAA", &text[..end])), (prefix, false));
        }
    }
}
