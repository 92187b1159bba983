//! What happens at the prompt? A line is read and obeyed, until there are no more. Without a
//! terminal the lines come from a file, and there is no prompt.

use std::{
    io::{self, BufRead as _, IsTerminal as _},
    process::ExitCode,
    time::{Duration, Instant},
};

use rustyline::{
    Config, Editor, Helper,
    completion::Completer,
    error::ReadlineError,
    highlight::Highlighter,
    hint::Hinter,
    history::{History as _, MemHistory},
    validate::Validator,
};
use slotscope_core::client::split_line;

use super::{
    docs::{self, Docs},
    history::{History, has_secret},
    session::Session,
};
use crate::terminal::print;

/// A command that takes so long is told its time.
const SLOW: Duration = Duration::from_millis(500);

/// Obeys lines to their end.
pub(super) fn run(mut session: Session) -> ExitCode {
    // What went wrong was said, and the next command tries again.
    drop(session.connect());
    if io::stdin().is_terminal() { at_terminal(session) } else { from_lines(session) }
}

fn from_lines(mut session: Session) -> ExitCode {
    let mut input = io::stdin().lock();
    let mut line = Vec::new();
    while input.read_until(b'\n', &mut line).is_ok_and(|read| read > 0) {
        if obey(split_line(&line), &mut session) == Then::Quit {
            break;
        }
        line.clear();
    }
    ExitCode::SUCCESS
}

fn at_terminal(mut session: Session) -> ExitCode {
    session.interrupt.begin();
    let mut history = History::load();
    // A text with several commands that is pasted shall run line by line.
    let config = Config::builder().bracketed_paste(false).build();
    let Ok(mut editor) = Editor::with_history(config, MemHistory::new()) else {
        return from_lines(session);
    };
    for line in history.lines() {
        drop(editor.history_mut().add(line));
    }
    editor.set_helper(Some(TabCompleter(Docs::load(&mut session))));
    loop {
        let line = match editor.readline(&session.prompt()) {
            Ok(line) => line,
            Err(ReadlineError::Interrupted | ReadlineError::Eof) => return ExitCode::SUCCESS,
            Err(error) => {
                crate::terminal::complain(&format!("Error: {error}"));
                return ExitCode::FAILURE;
            }
        };
        let words = split_line(line.as_bytes());
        let is_kept = match &words {
            Some(words) => {
                let (times, command) = repeated(words);
                times.is_some() && !command.is_empty() && !has_secret(command)
            }
            None => true,
        };
        if is_kept {
            history.add(&line);
            drop(editor.history_mut().add(&line));
        }
        if obey(words, &mut session) == Then::Quit {
            return ExitCode::SUCCESS;
        }
        if let Some(tab) = editor.helper_mut()
            && tab.0.is_empty()
        {
            // The server was not there at first.
            tab.0 = Docs::load(&mut session);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Then {
    GoOn,
    Quit,
}

/// Does what a line says; `None` is one whose quotes do not match.
fn obey(words: Option<Vec<Vec<u8>>>, session: &mut Session) -> Then {
    let Some(words) = words else {
        print("Invalid argument(s)\n");
        return Then::GoOn;
    };
    let lower: Vec<String> =
        words.iter().map(|word| String::from_utf8_lossy(word).to_lowercase()).collect();
    let lower: Vec<&str> = lower.iter().map(String::as_str).collect();
    match lower.as_slice() {
        [] => {}
        ["quit" | "exit", ..] => return Then::Quit,
        ["clear"] => crate::terminal::print_raw("\x1b[H\x1b[2J"),
        ["connect", host, port] => {
            session.address.host = (*host).to_owned();
            // What is no port is one where nobody answers.
            session.address.port = port.parse().unwrap_or(0);
            drop(session.connect());
        }
        [word, ..] if word.starts_with(':') => {
            print("slotscope cli has no preferences: there is nothing to set.\n");
        }
        [..] => {
            let (times, command) = repeated(&words);
            let Some(times) = times else {
                print("Invalid redis-cli repeat command option value.\n");
                return Then::GoOn;
            };
            if docs::is_help(command) {
                docs::answer(command, session);
                return Then::GoOn;
            }
            let begun = Instant::now();
            // What went wrong was said.
            drop(session.run(command, times));
            let taken = begun.elapsed();
            if taken >= SLOW && session.is_on_terminal() {
                print(&format!("({:.2}s)\n", taken.as_secs_f64()));
            }
        }
    }
    Then::GoOn
}

/// `5 INCR a` is INCR a, five times; `None` for a number of times that cannot be.
fn repeated(words: &[Vec<u8>]) -> (Option<u64>, &[Vec<u8>]) {
    if let [first, command @ ..] = words
        && !command.is_empty()
        && let Some(times) = str::from_utf8(first).ok().and_then(|text| text.parse::<i64>().ok())
    {
        return (u64::try_from(times).ok().filter(|times| *times > 0), command);
    }
    (Some(1), words)
}

/// What Tab does.
struct TabCompleter(Docs);

impl Completer for TabCompleter {
    type Candidate = String;

    fn complete(
        &self,
        line: &str,
        pos: usize,
        _: &rustyline::Context<'_>,
    ) -> rustyline::Result<(usize, Vec<String>)> {
        Ok((0, self.0.completions(line.get(..pos).unwrap_or(line))))
    }
}

impl Hinter for TabCompleter {
    type Hint = String;
}

impl Highlighter for TabCompleter {}

impl Validator for TabCompleter {}

impl Helper for TabCompleter {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_in_front_repeats() {
        let read = |line: &str| {
            let words = split_line(line.as_bytes()).unwrap();
            let (times, command) = repeated(&words);
            (times, command.len())
        };
        assert_eq!(read("5 INCR a"), (Some(5), 2));
        assert_eq!(read("INCR a"), (Some(1), 2));
        assert_eq!(read("5"), (Some(1), 1));
        assert_eq!(read("0 INCR a").0, None);
        assert_eq!(read("-1 INCR a").0, None);
    }
}
