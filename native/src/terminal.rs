//! Terminal output.
//!
//! Much of it quotes a server, which can put anything into a reply. So control characters are
//! escaped, except by [`print_raw`] and [`print_bytes`].

use std::io::{self, Write as _};

use crate::platform;

/// Prints a line and flushes, because a user or script may be waiting for it.
pub(crate) fn print_line(line: &str) {
    let mut out = io::stdout().lock();
    // A closed pipe (`| head`) must not stop the command.
    drop(writeln!(out, "{}", escape_controls(line)).and_then(|()| out.flush()));
}

/// Prints text without adding a newline, and flushes.
pub(crate) fn print(text: &str) {
    print_raw(&escape_controls(text));
}

/// The text with its control characters spelled out (`\x1b`), except for line ends and tabs.
pub(crate) fn escape_controls(text: &str) -> String {
    let mut output = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(next) = chars.next() {
        let is_layout = matches!(next, '\n' | '\t') || next == '\r' && chars.peek() == Some(&'\n');
        if next.is_control() && !is_layout {
            output.push_str(&format!("\\x{:02x}", u32::from(next)));
        } else {
            output.push(next);
        }
    }
    output
}

/// Prints text with escape sequences. The caller must escape any untrusted parts.
pub(crate) fn print_raw(text: &str) {
    let mut out = io::stdout().lock();
    drop(write!(out, "{text}").and_then(|()| out.flush()));
}

/// Prints the cluster manager's output, colouring each line by its prefix.
pub(crate) fn print_marked(text: &str) {
    if !platform::terminal::has_colors() {
        return print(text);
    }
    let marks =
        [("[OK]", "32"), ("[ERR]", "31"), ("[WARNING]", "33"), ("***", "33"), (">>>", "39")];
    let mut colored = String::new();
    for line in escape_controls(text).split_inclusive('\n') {
        match marks.iter().find(|(mark, _)| line.starts_with(mark)) {
            Some((_, color)) => {
                let content = line.trim_end_matches('\n');
                let end = line.get(content.len()..).unwrap_or_default();
                colored.push_str(&format!("\x1b[{color};1m{content}\x1b[0m{end}"));
            }
            None => colored.push_str(line),
        }
    }
    print_raw(&colored);
}

/// Prompts for a password, without echoing it.
pub(crate) fn prompt_password(prompt: &str) -> String {
    print(prompt);
    // End of input counts as an empty password.
    platform::terminal::read_password().unwrap_or_default()
}

/// Prints a line to standard error.
pub(crate) fn print_error(line: &str) {
    drop(writeln!(io::stderr().lock(), "{}", escape_controls(line)));
}

/// Writes bytes to standard output, and flushes. Fails if the pipe is closed.
pub(crate) fn print_bytes(bytes: &[u8]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(bytes)?;
    out.flush()
}

/// The display width of a text. Chinese, Japanese and Korean characters take two columns.
pub(crate) fn width(text: &str) -> usize {
    let is_wide = |c: char| matches!(c, '\u{2e80}'..='\u{a4cf}' | '\u{ac00}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{ff01}'..='\u{ff60}');
    text.chars().map(|c| 1 + usize::from(is_wide(c))).sum()
}

/// Truncates a text to this display width, with an ellipsis.
pub(crate) fn truncate(text: &str, columns: usize) -> String {
    if width(text) <= columns {
        return text.into();
    }
    let starts = text.char_indices().filter_map(|(end, _)| text.get(..end));
    let start = starts.take_while(|start| width(start) < columns).last();
    format!("{}…", start.unwrap_or_default().trim_end())
}

/// Formats rows of cells as aligned columns.
pub(crate) fn format_columns(lines: &[Vec<String>]) -> String {
    let cell = |line: &Vec<String>, n: usize| line.get(n).map_or(0, |cell| width(cell));
    let widest = |n: usize| lines.iter().map(|line| cell(line, n)).max().unwrap_or(0);
    let widths: Vec<usize> = (0..lines.first().map_or(0, Vec::len)).map(widest).collect();
    let mut text = String::new();
    for line in lines {
        let cells = line
            .iter()
            .zip(&widths)
            .map(|(cell, column_width)| cell.clone() + &" ".repeat(column_width - width(cell)));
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
        let output = escape_controls("ERR \x1b]0;title\x07\u{9b}2J\rover\r\n\t槽");
        assert_eq!(output, "ERR \\x1b]0;title\\x07\\x9b2J\\x0dover\r\n\t槽");
    }
}
