//! The lines that the arrow keys recall, and their stored form: a version, then one line each.

/// The storage key of the history.
pub const HISTORY_KEY: &str = "terminal-history";
const VERSION: &str = "1";
const LINES_MAX: usize = 100;
/// A longer line is not stored, because lessons keep their progress in the same storage.
const STORED_BYTES_MAX: usize = 2000;
/// A line with one of these words may contain a password, so it is not stored.
const SECRET_WORDS: [&str; 11] = [
    "auth",
    "auth2",
    "auth-pass",
    "sentinel-pass",
    "-a",
    "-u",
    "--pass",
    "setuser",
    "requirepass",
    "masterauth",
    "primaryauth",
];

/// The lines that were run, oldest first, each with whether it may be stored.
#[derive(Debug, Default)]
pub struct LineHistory(Vec<(String, bool)>);

impl LineHistory {
    /// The lines, oldest first.
    #[must_use]
    pub fn lines(&self) -> Vec<String> {
        self.0.iter().map(|(line, _)| line.clone()).collect()
    }

    /// Reads a stored history. An unknown version gives an empty one.
    pub(super) fn decode(text: &str) -> Self {
        let (mut history, mut lines) = (Self::default(), text.lines());
        if lines.next() == Some(VERSION) {
            lines.for_each(|line| history.push(line));
        }
        history
    }

    pub(super) fn encode(&self) -> String {
        let stored = self.0.iter().filter(|(_, is_stored)| *is_stored);
        stored.fold(VERSION.to_owned(), |text, (line, _)| text + "\n" + line)
    }

    pub(super) fn push(&mut self, line: &str) {
        let has_secret =
            line.to_lowercase().split_whitespace().any(|word| SECRET_WORDS.contains(&word));
        self.add(line, !has_secret && line.len() <= STORED_BYTES_MAX);
    }

    /// Adds a line for this visit only.
    pub(in crate::model) fn push_unstored(&mut self, line: &str) {
        self.add(line, self.0.iter().any(|(known, is_stored)| known == line && *is_stored));
    }

    fn add(&mut self, line: &str, is_stored: bool) {
        if !line.is_empty() {
            self.0.retain(|(known, _)| known != line);
            self.0.push((line.into(), is_stored));
            self.0.drain(..self.0.len().saturating_sub(LINES_MAX));
        }
    }
}

/// The direction of an arrow key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recall {
    /// Arrow up.
    Earlier,
    /// Arrow down.
    Later,
}

/// A position in the history of a terminal. The default is the empty line after the newest one.
#[derive(Debug, Default)]
pub struct HistoryCursor {
    lines_back: usize,
}

impl HistoryCursor {
    /// Whether no earlier line is being shown.
    #[must_use]
    pub const fn is_at_end(&self) -> bool {
        self.lines_back == 0
    }

    /// Moves by one line in `history` (oldest first), and returns that line.
    pub fn recall(&mut self, history: &[impl AsRef<str>], direction: Recall) -> String {
        let lines_back = match direction {
            Recall::Earlier => self.lines_back + 1,
            Recall::Later => self.lines_back.saturating_sub(1),
        };
        self.lines_back = lines_back.min(history.len());
        history.get(history.len() - self.lines_back).map_or("", AsRef::as_ref).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Browsers hold histories in this form, so this sample must never change.
    const VERSION_1: &str = "1\nGET foo\nredis-cli -p 7001 SET \"a b\" 1 | wc -l";

    #[test]
    fn a_history_of_version_1_is_read_and_written() {
        let history = LineHistory::decode(VERSION_1);
        assert_eq!(history.lines(), ["GET foo", "redis-cli -p 7001 SET \"a b\" 1 | wc -l"]);
        assert_eq!(history.encode(), VERSION_1);
        assert!(LineHistory::decode("2\nGET foo").lines().is_empty());
    }

    #[test]
    fn passwords_are_recalled_but_not_stored() {
        let mut history = LineHistory::default();
        for line in ["AUTH x", "redis-cli -a x PING", "CONFIG SET masterauth x", "PING", "PING"] {
            history.push(line);
        }
        assert_eq!((history.lines().len(), history.encode().as_str()), (4, "1\nPING"));
    }
}
