//! Exports the logs of the simulated servers as files.
//!
//! Each server gets one file in the format of `redis-server`, up to the present.

use std::collections::BTreeMap;

use slotscope_core::{
    sim::{Action, WALL_START_MS, What},
    time::UnixMillis,
};

use super::{history::History, picture::Picture};

/// The logs up to the moment of `picture`, by port.
#[must_use]
pub fn files(history: &History, picture: &Picture) -> BTreeMap<u16, String> {
    let mut logs: BTreeMap<u16, String> = BTreeMap::new();
    // Clock steps show in the timestamps.
    let mut offsets_ms = vec![0_i64; picture.hosts.len()];
    for record in history.until(picture.now) {
        if let What::Did(Action::ClockStep(host, ms)) = &record.what
            && let Some(offset) = offsets_ms.get_mut(usize::from(host.0))
        {
            *offset = offset.saturating_add(*ms);
        }
        let (What::Log { level, role, line }, Some(host)) = (&record.what, record.host) else {
            continue;
        };
        let offset = offsets_ms.get(usize::from(host.0)).copied().unwrap_or(0);
        let wall = (WALL_START_MS + record.at.as_millis()).saturating_add_signed(offset);
        let ((day, month, year), (h, m, s)) =
            (UnixMillis(wall).day(), UnixMillis(wall).time_of_day());
        // The port replaces the process ID, so that lines stay distinguishable when files are
        // joined.
        let (port, ms, mark) = (picture.port(host), wall % 1000, level.mark());
        let line = line.replace(['\r', '\n'], " ");
        let line = format!(
            "{port}:{role} {day:02} {month} {year} {h:02}:{m:02}:{s:02}.{ms:03} {mark} {line}\n"
        );
        match logs.get_mut(&port) {
            Some(log) => log.push_str(&line),
            None => drop(logs.insert(port, line)),
        }
    }
    logs
}

#[cfg(test)]
mod tests {
    use slotscope_core::{sim::HostIdx, time::Instant};
    use slotscope_tutorial::{
        Lang,
        diagnose::logs::{Weight, explain_lines},
    };

    use super::*;
    use crate::source::sim::{Sim, lab_plan};

    #[test]
    fn each_server_has_a_log_in_the_format_of_redis() {
        let mut sim = Sim::new(lab_plan(7)).unwrap();
        sim.seek(Instant::from_millis(5000));
        sim.act(Action::ClockStep(HostIdx(0), 3_600_000));
        sim.act(Action::Kill(HostIdx(2)));
        sim.seek(Instant::from_millis(25_000));
        let picture = sim.picture();
        let files = files(sim.history(), &picture);
        assert!(files.keys().copied().eq(7000..=7005));
        for (port, log) in &files {
            let explained = explain_lines(log, Lang::En);
            assert!(
                explained.iter().all(|explained| explained.weight != Weight::Unknown),
                "{port}: {log}"
            );
        }
        let (first, other) = (&files[&7000], &files[&7001]);
        assert!(first.starts_with("7000:M 01 Jan 2024 00:00:0"), "{first}");
        assert!(first.contains(":M 01 Jan 2024 01:00:1") && !other.contains(" 01:"), "{first}");
        assert!(files[&7005].contains("Failover election won"), "{}", files[&7005]);
    }
}
