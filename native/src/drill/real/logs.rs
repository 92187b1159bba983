//! `log`: what the servers have written, in one row and by the drill's clock. Their files have the machine's.

use std::fs;

use jiff::{civil::DateTime, tz::TimeZone};
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::clock;

use super::{clock::Clock, servers::LOG};
use crate::processes::place::Place;

/// The lines of these servers, as `7002:M 00:01:30.123 # …`, in the order of time.
pub(super) fn of(places: &[&Place], drill_clock: &Clock) -> String {
    let zone = TimeZone::system();
    let mut lines = Vec::new();
    for place in places {
        let bytes = fs::read(place.folder.join(LOG)).unwrap_or_default();
        let mut at = Instant::ZERO;
        for line in String::from_utf8_lossy(&bytes).lines() {
            let Some((role, time, rest)) = parts(line) else {
                lines.push((at, format!("{}: {line}", place.port)));
                continue;
            };
            at = zone.to_timestamp(time).map_or(at, |wall| drill_clock.at(wall).max(at));
            let ms = at.as_millis() % 1000;
            lines.push((at, format!("{}:{role} {}.{ms:03} {rest}", place.port, clock(at))));
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    lines.into_iter().map(|(_, line)| line).collect::<Vec<_>>().join("\n")
}

/// Role, time and the rest of `12981:M 22 Dec 2026 10:55:08.165 # …`
fn parts(line: &str) -> Option<(&str, DateTime, &str)> {
    let (role, rest) = line.split_once(':')?.1.split_once(' ')?;
    let (end, _) = rest.match_indices(' ').nth(3)?;
    let time = DateTime::strptime("%d %b %Y %H:%M:%S%.f", &rest[..end]).ok()?;
    Some((role, time, &rest[end + 1..]))
}
