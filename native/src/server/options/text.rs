//! Decodes a configuration file, in any common encoding and with any line ends.

use std::{borrow::Cow, fs::File, io::Read};

use anyhow::{Context as _, anyhow, bail};

/// The size limit. Valkey's default file, with all its comments, is a hundredth of this.
const BYTES_MAX: u64 = 16 << 20;

/// Reads and decodes the file at `path`.
pub(super) fn read_file(path: &str) -> anyhow::Result<String> {
    read(path, File::open(path).with_context(|| format!("{path}: cannot be read"))?)
}

/// Reads and decodes any source. Error messages call it `name`.
pub(super) fn read(name: &str, source: impl Read) -> anyhow::Result<String> {
    let mut bytes = Vec::new();
    let mut limited = source.take(BYTES_MAX);
    limited.read_to_end(&mut bytes).with_context(|| format!("{name}: cannot be read"))?;
    if limited.limit() == 0 {
        bail!("{name} is not a configuration: it has {} MB or more", BYTES_MAX >> 20);
    }
    decode(&bytes).ok_or_else(|| anyhow!("{name} is not a configuration: it is not text"))
}

/// Decodes UTF-8 or UTF-16, and normalises line ends to LF. Returns `None` for binary data.
///
/// Bytes of other encodings become U+FFFD, which the parser rejects outside comments.
pub(crate) fn decode(bytes: &[u8]) -> Option<String> {
    let utf16 = |unit: fn([u8; 2]) -> u16| {
        let units = bytes.as_chunks().0.iter().copied().map(unit);
        String::from_utf16_lossy(&units.collect::<Vec<_>>())
    };
    let text = match bytes {
        // Without a BOM, the first character shows the byte order, because it is ASCII.
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => utf16(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => utf16(u16::from_be_bytes),
        _ => String::from_utf8_lossy(bytes).into_owned(),
    };
    // DOS ends a file with Ctrl-Z, and a crash can leave zeros behind it.
    let text = text.trim_end_matches(['\u{1a}', '\0']);
    if text.contains('\0') {
        return None;
    }
    let lines = text.split('\n').flat_map(|line| line.trim_end_matches('\r').split('\r'));
    // Concatenated files have BOMs in the middle.
    let lines = lines.map(|line| normalize_spaces(line.trim_start_matches('\u{feff}')));
    Some(lines.collect::<Vec<_>>().join("\n"))
}

/// Replaces non-ASCII spaces, as copied from a web page, if one follows the directive.
fn normalize_spaces(line: &str) -> Cow<'_, str> {
    match line.trim_start().chars().find(|c| c.is_whitespace()) {
        Some(space) if !space.is_ascii() => line.replace(space, " ").into(),
        Some(_) | None => line.into(),
    }
}
