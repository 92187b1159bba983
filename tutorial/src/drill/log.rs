//! The output of the `log` tool, for simulated and real servers.
//!
//! A replica without a master logs the same three lines every second, so repeated lines are folded,
//! as syslog does.

use std::{collections::BTreeMap, fmt, rc::Rc};

use slotscope_core::time::Instant;

use super::{Messages, format_clock};

/// A line that a server logs again within this time is a repetition.
const REPEAT_MS: u64 = 6000;

/// A line of a server's log.
#[derive(Clone, Debug)]
pub struct LogLine {
    /// The time on the server's clock.
    pub at: Instant,
    /// The server's port.
    pub port: u16,
    /// The role letter, such as `M` or `S`.
    pub role: char,
    /// The level mark and the message.
    pub text: Rc<str>,
}

impl fmt::Display for LogLine {
    /// Redis's format, with the port in place of the process ID, and without the date.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { at, port, role, text } = self;
        write!(f, "{port}:{role} {}.{:03} {text}", format_clock(*at), at.as_millis() % 1000)
    }
}

struct FoldedLine<'a> {
    first: &'a LogLine,
    last_at: Instant,
    repetitions: u32,
}

/// Formats lines that are sorted by time, and folds repetitions into their first occurrence.
///
/// Repetitions are detected by the servers' clock, because the clock of a real drill skips time.
/// `to_drill_time` converts the times that are shown.
pub fn fold_log<'a>(
    lines: impl IntoIterator<Item = &'a LogLine>,
    to_drill_time: impl Fn(Instant) -> Instant,
    messages: Messages,
) -> String {
    let mut folded: Vec<FoldedLine<'_>> = Vec::new();
    let mut indexes: BTreeMap<_, usize> = BTreeMap::new();
    for line in lines {
        let key = (line.port, &line.text);
        match indexes.get(&key).map(|index| &mut folded[*index]) {
            Some(earlier) if line.at.ms_since(earlier.last_at) <= REPEAT_MS => {
                earlier.last_at = line.at;
                earlier.repetitions += 1;
            }
            Some(_) | None => {
                indexes.insert(key, folded.len());
                folded.push(FoldedLine { first: line, last_at: line.at, repetitions: 0 });
            }
        }
    }
    let format = |FoldedLine { first, last_at, repetitions }| {
        let line = LogLine { at: to_drill_time(first.at), ..first.clone() };
        if repetitions == 0 {
            return line.to_string();
        }
        let time = format_clock(to_drill_time(last_at));
        format!("{line} {}", messages.format("repeated", &[("n", &repetitions), ("time", &time)]))
    };
    folded.into_iter().map(format).collect::<Vec<_>>().join("\n")
}
