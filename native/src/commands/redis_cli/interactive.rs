//! The read-eval-print loop. If standard input is not a terminal, there is no prompt.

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

/// A command that takes this long has its duration printed.
const SLOW: Duration = Duration::from_millis(500);

/// Executes lines until the input ends.
pub(super) fn run(mut session: Session) -> ExitCode {
    // A failure has been printed, and the next command reconnects.
    drop(session.connect());
    if io::stdin().is_terminal() { run_prompt(session) } else { run_piped(session) }
}

fn run_piped(mut session: Session) -> ExitCode {
    let mut input = io::stdin().lock();
    let mut line = Vec::new();
    while input.read_until(b'\n', &mut line).is_ok_and(|read| read > 0) {
        if execute_line(split_line(&line), &mut session) == Flow::Quit {
            break;
        }
        line.clear();
    }
    ExitCode::SUCCESS
}

fn run_prompt(mut session: Session) -> ExitCode {
    session.interrupt.install();
    let mut history = History::load();
    // Pasted commands should run line by line.
    let config = Config::builder().bracketed_paste(false).build();
    let Ok(mut editor) = Editor::with_history(config, MemHistory::new()) else {
        return run_piped(session);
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
                crate::terminal::print_error(&format!("Error: {error}"));
                return ExitCode::FAILURE;
            }
        };
        let args = split_line(line.as_bytes());
        let should_save = match &args {
            Some(args) => {
                let (times, command) = split_repeat_count(args);
                times.is_some() && !command.is_empty() && !has_secret(command)
            }
            None => true,
        };
        if should_save {
            history.add(&line);
            drop(editor.history_mut().add(&line));
        }
        if execute_line(args, &mut session) == Flow::Quit {
            return ExitCode::SUCCESS;
        }
        if let Some(tab) = editor.helper_mut()
            && tab.0.is_empty()
        {
            // The server was unreachable earlier.
            tab.0 = Docs::load(&mut session);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Flow {
    Continue,
    Quit,
}

/// Executes a line. `None` stands for a line with unbalanced quotes.
fn execute_line(args: Option<Vec<Vec<u8>>>, session: &mut Session) -> Flow {
    let Some(args) = args else {
        print("Invalid argument(s)\n");
        return Flow::Continue;
    };
    let lower: Vec<String> =
        args.iter().map(|arg| String::from_utf8_lossy(arg).to_lowercase()).collect();
    let lower: Vec<&str> = lower.iter().map(String::as_str).collect();
    match lower.as_slice() {
        [] => {}
        ["quit" | "exit", ..] => return Flow::Quit,
        ["clear"] => crate::terminal::print_raw("\x1b[H\x1b[2J"),
        ["connect", host, port] => {
            session.address.host = (*host).to_owned();
            // An invalid port becomes 0, so that connecting fails.
            session.address.port = port.parse().unwrap_or(0);
            drop(session.connect());
        }
        [arg, ..] if arg.starts_with(':') => {
            print("slotscope cli has no preferences: there is nothing to set.\n");
        }
        [..] => {
            let (times, command) = split_repeat_count(&args);
            let Some(times) = times else {
                print("Invalid redis-cli repeat command option value.\n");
                return Flow::Continue;
            };
            if docs::is_help(command) {
                docs::print_help(command, session);
                return Flow::Continue;
            }
            let started_at = Instant::now();
            // A failure has been printed already.
            drop(session.run(command, times));
            let elapsed = started_at.elapsed();
            if elapsed >= SLOW && session.is_on_terminal() {
                print(&format!("({:.2}s)\n", elapsed.as_secs_f64()));
            }
        }
    }
    Flow::Continue
}

/// Splits off a repeat count, as in `5 INCR a`. The count is `None` if it is not positive.
fn split_repeat_count(args: &[Vec<u8>]) -> (Option<u64>, &[Vec<u8>]) {
    if let [first, command @ ..] = args
        && !command.is_empty()
        && let Some(times) = str::from_utf8(first).ok().and_then(|text| text.parse::<i64>().ok())
    {
        return (u64::try_from(times).ok().filter(|times| *times > 0), command);
    }
    (Some(1), args)
}

/// Completes command names and help topics.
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
            let args = split_line(line.as_bytes()).unwrap();
            let (times, command) = split_repeat_count(&args);
            (times, command.len())
        };
        assert_eq!(read("5 INCR a"), (Some(5), 2));
        assert_eq!(read("INCR a"), (Some(1), 2));
        assert_eq!(read("5"), (Some(1), 1));
        assert_eq!(read("0 INCR a").0, None);
        assert_eq!(read("-1 INCR a").0, None);
    }
}
