//! Reads the log files of real servers for the `log` tool, which shows them in drill time.

use std::fs;

use jiff::{Timestamp, civil::DateTime, tz::TimeZone};
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{LogLine, Messages, fold_log};

use super::{clock::Clock, servers::LOG};
use crate::processes::instance::Instance;

/// Merges the logs of these servers by time, as lines like `7002:M 00:01:30.123 # …`.
pub(super) fn merge(instances: &[&Instance], clock: &Clock, messages: Messages) -> String {
    let read = |instance: &&Instance| {
        let bytes = fs::read(instance.folder.join(LOG)).unwrap_or_default();
        parse(instance.port, &String::from_utf8_lossy(&bytes), &TimeZone::system())
    };
    let mut lines: Vec<LogLine> = instances.iter().flat_map(read).collect();
    lines.sort_by_key(|line| line.at);
    let to_drill_time = |at: Instant| {
        clock.at(Timestamp::from_millisecond(at.as_millis().cast_signed()).unwrap_or_default())
    };
    fold_log(&lines, to_drill_time, messages)
}

/// Parses a log file. The times count from the Unix epoch, and never decrease.
fn parse(port: u16, log: &str, zone: &TimeZone) -> Vec<LogLine> {
    let mut at = Timestamp::UNIX_EPOCH;
    let parse_line = |line| {
        // Output from before the server opened its log has neither role nor time.
        let (role, time, text) = split_line(line)
            .map_or(('-', None, line), |(role, time, text)| (role, Some(time), text));
        at = time.and_then(|time| zone.to_timestamp(time).ok()).map_or(at, |time| time.max(at));
        let at = Instant::from_millis(at.as_millisecond().unsigned_abs());
        LogLine { at, port, role, text: text.into() }
    };
    log.lines().filter(|line| !line.trim().is_empty()).map(parse_line).collect()
}

/// Splits `12981:M 22 Dec 2026 10:55:08.165 # …` into role, time and text.
fn split_line(line: &str) -> Option<(char, DateTime, &str)> {
    let (role, rest) = line.split_once(':')?.1.split_once(' ')?;
    let (end, _) = rest.match_indices(' ').nth(3)?;
    let time = DateTime::strptime("%d %b %Y %H:%M:%S%.f", &rest[..end]).ok()?;
    Some((role.parse().ok()?, time, &rest[end + 1..]))
}

#[cfg(test)]
mod tests {
    use slotscope_tutorial::Lang;

    use super::*;

    #[test]
    fn repeated_lines_are_folded() {
        let log = "9:S 22 Dec 2026 10:55:08.165 * Connecting\n9:S 22 Dec 2026 10:55:09.100 # Too old\n\
                   9:S 22 Dec 2026 10:55:09.165 * Connecting\n*** FATAL: no\n\
                   12:M 22 Dec 2026 10:56:00.000 * Connecting\n";
        let lines = parse(7005, log, &TimeZone::UTC);
        let time_of_day = |at: Instant| Instant::from_millis(at.as_millis() % 86_400_000);
        assert_eq!(
            fold_log(&lines, time_of_day, Messages(Lang::En)).lines().collect::<Vec<_>>(),
            [
                "7005:S 10:55:08.165 * Connecting (and again at 10:55:09)",
                "7005:S 10:55:09.100 # Too old",
                "7005:- 10:55:09.165 *** FATAL: no",
                "7005:M 10:56:00.000 * Connecting"
            ]
        );
    }
}
