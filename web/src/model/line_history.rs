//! Recalls earlier lines of a terminal with the arrow keys.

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
