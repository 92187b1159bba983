//! Redraws a status table periodically, with a list of changes below it.

use std::{
    collections::VecDeque,
    io::{IsTerminal as _, stdout},
    thread,
    time::Duration,
};

use jiff::Zoned;

use crate::{
    lang::t,
    platform,
    terminal::{print, width},
};

const REFRESH_INTERVAL: Duration = Duration::from_millis(500);
/// Two empty lines.
const LINES_BETWEEN: usize = 2;

fn footer() -> String {
    t!("watch-footer")
}

/// The terminal's lines and columns, or the usual size if it reports none.
fn terminal() -> (usize, usize) {
    platform::terminal::size().unwrap_or((24, 80))
}

/// The number of terminal lines that a text takes after wrapping.
fn height(text: &str, columns: usize) -> usize {
    text.lines().map(|line| width(line).div_ceil(columns).max(1)).sum()
}

/// Drops the oldest changes until the rest fits, so that the table does not scroll off the screen.
fn fit(
    changes: &mut VecDeque<String>,
    table: &str,
    legend: &str,
    (lines, columns): (usize, usize),
) {
    let taken = [table, legend, &footer()].iter().map(|text| height(text, columns)).sum::<usize>();
    let available = lines.saturating_sub(taken + LINES_BETWEEN);
    while changes.iter().map(|change| height(change, columns)).sum::<usize>() > available {
        changes.pop_front();
    }
}

/// Shows the table until Ctrl-C. `poll` returns the table and the changes since its last call. A
/// file or pipe gets the table once, then only the changes.
pub(crate) fn watch(legend: &str, mut poll: impl FnMut() -> (String, Vec<String>)) -> ! {
    let is_screen = stdout().is_terminal();
    let mut is_first = true;
    let mut changes: VecDeque<String> = VecDeque::new();
    loop {
        let (table, new) = poll();
        let time = Zoned::now().strftime("%H:%M:%S").to_string();
        let new = new.into_iter().map(|change| format!("{time}  {change}\n"));
        let new: Vec<String> = new.collect();
        if is_screen {
            changes.extend(new);
            let size = terminal();
            // On a small terminal, the changes matter more than the legend.
            let is_tight = height(&table, size.1) + height(legend, size.1) + 8 > size.0;
            let legend = if is_tight && !changes.is_empty() { "" } else { legend };
            fit(&mut changes, &table, legend, size);
            let history: String = changes.iter().map(String::as_str).collect();
            // Overwrite from the top left corner, and clear everything below.
            let text = format!("{table}\n{history}\n{legend}{}", footer());
            let text = crate::terminal::escape_controls(&text).replace('\n', "\x1b[K\n");
            crate::terminal::print_raw(&format!("\x1b[H{text}\x1b[J"));
        } else if is_first {
            print(&table);
        } else {
            print(&new.concat());
        }
        is_first = false;
        thread::sleep(REFRESH_INTERVAL);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_stays_on_the_screen() {
        let mut changes: VecDeque<String> = ["a".repeat(90), "b".into(), "c".into()].into();
        fit(&mut changes, "1\n2\n3\n", "words\n", (9, 80));
        assert_eq!(changes, ["b", "c"], "the first takes two lines, and there are three");
        fit(&mut changes, "1\n2\n3\n", "words\n", (2, 80));
        assert!(changes.is_empty());
    }
}
