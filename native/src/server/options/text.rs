//! From the bytes of a configuration to its text, however an editor has saved it.

use std::{borrow::Cow, fs::File, io::Read};

use anyhow::{Context as _, anyhow, bail};

/// The longest configuration. Valkey's own, with all its comments, has a hundredth of it.
const BYTES_MAX: u64 = 16 << 20;

/// The text of the file at `path`, or one sentence that says why it has none.
pub(super) fn of_file(path: &str) -> anyhow::Result<String> {
    read(path, File::open(path).with_context(|| format!("{path}: cannot be read"))?)
}

/// The same for anything that can be read; messages call it `name`.
pub(super) fn read(name: &str, source: impl Read) -> anyhow::Result<String> {
    let mut bytes = Vec::new();
    let mut limited = source.take(BYTES_MAX);
    limited.read_to_end(&mut bytes).with_context(|| format!("{name}: cannot be read"))?;
    if limited.limit() == 0 {
        bail!("{name} is not a configuration: it has {} MB or more", BYTES_MAX >> 20);
    }
    decode(&bytes).ok_or_else(|| anyhow!("{name} is not a configuration: it is not text"))
}

/// UTF-8 or UTF-16 as text with `\n` between its lines; `None` for what is not text.
///
/// Bytes of other encodings become U+FFFD: in a comment they do no harm, and the reader of lines
/// refuses them anywhere else.
pub(crate) fn decode(bytes: &[u8]) -> Option<String> {
    let wide = |unit: fn([u8; 2]) -> u16| {
        let units = bytes.as_chunks().0.iter().copied().map(unit);
        String::from_utf16_lossy(&units.collect::<Vec<_>>())
    };
    let text = match bytes {
        // Without a mark, the first character tells: it is a letter, a blank or `#`.
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => wide(u16::from_be_bytes),
        _ => String::from_utf8_lossy(bytes).into_owned(),
    };
    // DOS ends a file with Ctrl-Z, and a crash can leave zeros behind it.
    let text = text.trim_end_matches(['\u{1a}', '\0']);
    if text.contains('\0') {
        return None;
    }
    let lines = text.split('\n').flat_map(|line| line.trim_end_matches('\r').split('\r'));
    // Files that were joined have their marks in the middle.
    let lines = lines.map(|line| with_plain_blanks(line.trim_start_matches('\u{feff}')));
    Some(lines.collect::<Vec<_>>().join("\n"))
}

/// The line with plain blanks, if a web page has put others behind its directive.
fn with_plain_blanks(line: &str) -> Cow<'_, str> {
    match line.trim_start().chars().find(|c| c.is_whitespace()) {
        Some(blank) if !blank.is_ascii() => line.replace(blank, " ").into(),
        Some(_) | None => line.into(),
    }
}
