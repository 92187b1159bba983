//! A table, live, with what changed below it.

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

const EVERY: Duration = Duration::from_millis(500);
/// Two empty lines.
const LINES_BETWEEN: usize = 2;

fn last_line() -> String {
    t!("watch-footer")
}

/// Lines and columns of the terminal; of one that does not tell, what most have.
fn terminal() -> (usize, usize) {
    platform::terminal::size().unwrap_or((24, 80))
}

/// How many lines of the terminal a text takes: long ones take several.
fn height(text: &str, columns: usize) -> usize {
    text.lines().map(|line| width(line).div_ceil(columns).max(1)).sum()
}

/// Forgets what is oldest until the rest fits: the table must not leave the screen at its top.
fn fit(changes: &mut VecDeque<String>, table: &str, words: &str, (lines, columns): (usize, usize)) {
    let taken =
        [table, words, &last_line()].iter().map(|text| height(text, columns)).sum::<usize>();
    let room = lines.saturating_sub(taken + LINES_BETWEEN);
    while changes.iter().map(|change| height(change, columns)).sum::<usize>() > room {
        changes.pop_front();
    }
}

/// Shows the table until Ctrl-C. Into a file or a pipe goes only what changes. `look` makes the table,
/// and tells what is different since its last call. `words` explains what stands in the table.
pub(crate) fn watch(words: &str, mut look: impl FnMut() -> (String, Vec<String>)) -> ! {
    let is_screen = stdout().is_terminal();
    let mut is_first = true;
    let mut changes: VecDeque<String> = VecDeque::new();
    loop {
        let (table, new) = look();
        let time = Zoned::now().strftime("%H:%M:%S").to_string();
        let new = new.into_iter().map(|what| format!("{time}  {what}\n"));
        let new: Vec<String> = new.collect();
        if is_screen {
            changes.extend(new);
            let size = terminal();
            // Whoever has read the legend needs the story more.
            let is_tight = height(&table, size.1) + height(words, size.1) + 8 > size.0;
            let words = if is_tight && !changes.is_empty() { "" } else { words };
            fit(&mut changes, &table, words, size);
            let news: String = changes.iter().map(String::as_str).collect();
            // From the upper left corner, over what stood there, and nothing below it.
            let text = format!("{table}\n{news}\n{words}{}", last_line());
            let text = crate::terminal::escaped(&text).replace('\n', "\x1b[K\n");
            crate::terminal::print_raw(&format!("\x1b[H{text}\x1b[J"));
        } else if is_first {
            print(&table);
        } else {
            print(&new.concat());
        }
        is_first = false;
        thread::sleep(EVERY);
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
