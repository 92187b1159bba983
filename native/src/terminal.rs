//! Words for a person at a terminal.
//!
//! Many of them quote a server, which can put anything into a reply. So control characters are shown as text,
//! unless the caller asks for [`print_raw`].

use std::io::{self, Write as _};

use crate::platform;

/// One line on standard output, at once: a person, a test or a script may be waiting for it.
pub(crate) fn say(line: &str) {
    let mut out = io::stdout().lock();
    // Whoever read it may be gone (`| head`): the work goes on without a reader.
    drop(writeln!(out, "{}", escaped(line)).and_then(|()| out.flush()));
}

/// Text on standard output, at once, with its own line ends.
pub(crate) fn print(text: &str) {
    print_raw(&escaped(text));
}

/// The text with its control characters spelled out (`\x1b`), except for line ends and tabs.
pub(crate) fn escaped(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(next) = chars.next() {
        let is_layout = matches!(next, '\n' | '\t') || next == '\r' && chars.peek() == Some(&'\n');
        if next.is_control() && !is_layout {
            shown.push_str(&format!("\\x{:02x}", u32::from(next)));
        } else {
            shown.push(next);
        }
    }
    shown
}

/// Text with colours or cursor movements of our own. What it quotes must be [`escaped`] already.
pub(crate) fn print_raw(text: &str) {
    let mut out = io::stdout().lock();
    drop(write!(out, "{text}").and_then(|()| out.flush()));
}

/// The same for the cluster manager, whose lines begin with a mark: what is good is green on a
/// terminal, what is bad is red.
pub(crate) fn print_marked(text: &str) {
    if !platform::terminal::has_colors() {
        return print(text);
    }
    let marks =
        [("[OK]", "32"), ("[ERR]", "31"), ("[WARNING]", "33"), ("***", "33"), (">>>", "39")];
    let mut colored = String::new();
    for line in escaped(text).split_inclusive('\n') {
        match marks.iter().find(|(mark, _)| line.starts_with(mark)) {
            Some((_, color)) => {
                let words = line.trim_end_matches('\n');
                let end = line.get(words.len()..).unwrap_or_default();
                colored.push_str(&format!("\x1b[{color};1m{words}\x1b[0m{end}"));
            }
            None => colored.push_str(line),
        }
    }
    print_raw(&colored);
}

/// Asks for a password. What is typed at a terminal does not show.
pub(crate) fn ask_secretly(question: &str) -> String {
    print(question);
    // An empty password is what the end of the input means, too.
    platform::terminal::read_password().unwrap_or_default()
}

/// One line on standard error.
pub(crate) fn complain(line: &str) {
    drop(writeln!(io::stderr().lock(), "{}", escaped(line)));
}

/// Bytes on standard output, at once; an error means that nobody reads them any more.
pub(crate) fn print_bytes(bytes: &[u8]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(bytes)?;
    out.flush()
}

/// How many columns of a terminal a text takes: Chinese, Japanese and Korean signs take two.
pub(crate) fn width(text: &str) -> usize {
    let is_wide = |sign: char| matches!(sign, '\u{2e80}'..='\u{a4cf}' | '\u{ac00}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{ff01}'..='\u{ff60}');
    text.chars().map(|sign| 1 + usize::from(is_wide(sign))).sum()
}

/// The beginning of a text, in so many columns at most.
pub(crate) fn shortened(text: &str, columns: usize) -> String {
    if width(text) <= columns {
        return text.into();
    }
    let starts = text.char_indices().filter_map(|(end, _)| text.get(..end));
    let start = starts.take_while(|start| width(start) < columns).last();
    format!("{}…", start.unwrap_or_default().trim_end())
}

/// Lines of cells, as text in columns.
pub(crate) fn columns(lines: &[Vec<String>]) -> String {
    let cell = |line: &Vec<String>, n: usize| line.get(n).map_or(0, |cell| width(cell));
    let widest = |n: usize| lines.iter().map(|line| cell(line, n)).max().unwrap_or(0);
    let widths: Vec<usize> = (0..lines.first().map_or(0, Vec::len)).map(widest).collect();
    let mut text = String::new();
    for line in lines {
        let cells = line
            .iter()
            .zip(&widths)
            .map(|(cell, room)| cell.clone() + &" ".repeat(room - width(cell)));
        text.push_str(cells.collect::<Vec<_>>().join("  ").trim_end());
        text.push('\n');
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_shown_as_text() {
        let shown = escaped("ERR \x1b]0;title\x07\u{9b}2J\rover\r\n\t槽");
        assert_eq!(shown, "ERR \\x1b]0;title\\x07\\x9b2J\\x0dover\r\n\t槽");
    }
}
