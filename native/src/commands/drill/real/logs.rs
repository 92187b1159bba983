//! `log`: what the servers have written, in one row and by the drill's clock. Their files have the machine's.
//!
//! A replica without a master says the same three things every second, so such lines are folded, as in a world.

use std::{collections::BTreeMap, fs};

use jiff::{SignedDuration, Timestamp, civil::DateTime, tz::TimeZone};
use slotscope_tutorial::drill::{Messages, clock};

use super::{clock::Clock, servers::LOG};
use crate::processes::instance::Instance;

/// A line that comes again within this time is a repetition.
const REPEAT: SignedDuration = SignedDuration::from_secs(6);

/// A line with its repetitions.
struct Folded {
    /// `7002:M`
    who: String,
    text: String,
    first: Timestamp,
    last: Timestamp,
    more: u32,
}

/// The lines of these servers, as `7002:M 00:01:30.123 # …`, in the order of time.
pub(super) fn of(places: &[&Instance], drill_clock: &Clock, words: Messages) -> String {
    let read = |place: &&Instance| {
        let bytes = fs::read(place.folder.join(LOG)).unwrap_or_default();
        folded(place.port, &String::from_utf8_lossy(&bytes))
    };
    let mut lines: Vec<Folded> = places.iter().flat_map(read).collect();
    lines.sort_by_key(|line| line.first);
    let shown = |Folded { who, text, first, last, more }: &Folded| {
        let at = drill_clock.at(*first);
        let line = format!("{who} {}.{:03} {text}", clock(at), at.as_millis() % 1000);
        let repeated =
            || words.with("repeated", &[("n", more), ("time", &clock(drill_clock.at(*last)))]);
        if *more == 0 { line } else { format!("{line} {}", repeated()) }
    };
    lines.iter().map(shown).collect::<Vec<_>>().join("\n")
}

fn folded(port: u16, log: &str) -> Vec<Folded> {
    let zone = TimeZone::system();
    let (mut lines, mut known) = (Vec::<Folded>::new(), BTreeMap::new());
    let mut at = Timestamp::UNIX_EPOCH;
    for line in log.lines().filter(|line| !line.trim().is_empty()) {
        // What a program says before it has a log has neither role nor time.
        let (role, time, text) =
            parts(line).map_or(("-", None, line), |(role, time, text)| (role, Some(time), text));
        at = time.and_then(|time| zone.to_timestamp(time).ok()).map_or(at, |time| time.max(at));
        let same = known.get(text).and_then(|n: &usize| lines.get_mut(*n));
        if let Some(same) = same.filter(|same| at.duration_since(same.last) <= REPEAT) {
            (same.last, same.more) = (at, same.more + 1);
        } else {
            known.insert(text, lines.len());
            lines.push(Folded {
                who: format!("{port}:{role}"),
                text: text.into(),
                first: at,
                last: at,
                more: 0,
            });
        }
    }
    lines
}

/// Role, time and the rest of `12981:M 22 Dec 2026 10:55:08.165 # …`
fn parts(line: &str) -> Option<(&str, DateTime, &str)> {
    let (role, rest) = line.split_once(':')?.1.split_once(' ')?;
    let (end, _) = rest.match_indices(' ').nth(3)?;
    let time = DateTime::strptime("%d %b %Y %H:%M:%S%.f", &rest[..end]).ok()?;
    Some((role, time, &rest[end + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_said_every_second_is_one_line() {
        let log = "9:S 22 Dec 2026 10:55:08.165 * Connecting\n9:S 22 Dec 2026 10:55:09.100 # Too old\n\
                   9:S 22 Dec 2026 10:55:09.165 * Connecting\n*** FATAL: no\n\
                   12:M 22 Dec 2026 10:56:00.000 * Connecting\n";
        let told = |line: &Folded| format!("{} {} {}", line.who, line.text, line.more);
        assert_eq!(
            folded(7005, log).iter().map(told).collect::<Vec<_>>(),
            [
                "7005:S * Connecting 1",
                "7005:S # Too old 0",
                "7005:- *** FATAL: no 0",
                "7005:M * Connecting 0"
            ]
        );
    }
}
