//! The counters of the uneven load. Shares are percentages of the last full second's reads.
//!
//! ```text
//! L: load.busiest_share < 40           also top_slot_share, top_key_share and cache_share
//! L: load.mean_wait < 20ms             also longest_wait; both within that second
//! L: load.errors == 0                  since the start; recent_errors and misses within that second
//! L: load(7000).recent_wait > 100ms    a server's longest wait in three seconds; also its share
//! L: load.hot_value == "100"           the value that most reads of the hot key returned
//! L: load.hot_value_share == 100       the percentage of those reads that returned it
//! ```

use slotscope_core::sim::{HostIdx, World, apps::load::LoadEvent};

use super::{Counters, Ports, RawEvent, Topic, Value};

pub(super) const TOPIC: Topic = Topic {
    name: "load",
    fields: &[
        "reads",
        "misses",
        "errors",
        "recent_errors",
        "busiest_share",
        "top_slot_share",
        "top_key_share",
        "cache_share",
        "mean_wait",
        "longest_wait",
        "hot_value",
        "hot_value_share",
        "share",
        "recent_wait",
    ],
    events: &[("Filled", &["written", "failed"])],
    capture,
};

fn capture(world: &World) -> Vec<Counters> {
    let Some(load) = world.load() else { return Vec::new() };
    let counts = &load.last_second;
    let share = |reads| Value::count(counts.percent(reads));
    let mut values = vec![
        ("reads", Value::count(counts.reads)),
        ("misses", Value::count(counts.misses)),
        ("errors", Value::count(load.errors)),
        ("recent_errors", Value::count(counts.errors)),
        ("busiest_share", Value::count(counts.busiest_share())),
        ("top_slot_share", share(counts.slots.first().map_or(0, |(_, reads)| *reads))),
        ("top_key_share", share(counts.top_keys.first().map_or(0, |(_, reads)| *reads))),
        ("cache_share", share(counts.cache_hits)),
        ("mean_wait", Value::millis(counts.mean_wait_ms())),
        ("longest_wait", Value::millis(counts.longest_wait_ms())),
    ];
    if let Some((value, reads)) = counts.hot_values.iter().max_by_key(|(_, reads)| **reads) {
        let total: u64 = counts.hot_values.values().sum();
        values.push(("hot_value", Value::Text(value.as_deref().unwrap_or("nil").into())));
        values.push(("hot_value_share", Value::count(reads * 100 / total)));
    }
    let servers = (0..).map(HostIdx).zip(world.ports()).map(|(server, port)| Counters {
        subject: Some(Value::count(port.into())),
        values: vec![
            ("share", Value::count(counts.share(server))),
            ("recent_wait", Value::millis(load.recent_wait_ms(server))),
        ],
    });
    servers.chain([Counters { subject: None, values }]).collect()
}

pub(super) fn event(event: &LoadEvent, _ports: Ports<'_>) -> Option<RawEvent> {
    let LoadEvent::Filled { written, failed } = event else { return None };
    Some(("Filled", vec![Value::count(*written), Value::count(*failed)]))
}
