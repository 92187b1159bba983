//! The counters and events of resyncs.
//!
//! ```text
//! L: sync.full == 1              also `partial` and `overflows`
//! L: sync.since_full > 60s       the time since a full sync last started
//! L: sync.unreplicated_kb < 5    the most that a master is ahead of its best replica
//! L: sync(7005).behind_kb < 5    also `buffer_kb`, and `size_kb` and `percent` of its last resync
//! T: saw SyncEnded{replica:7005, kind:full, outcome:overflow}
//! ```

use slotscope_core::sim::{
    World,
    sync::{MasterView, SyncEvent, SyncOutcome},
};

use super::{Counters, Ports, RawEvent, Topic, Value};

pub(super) const TOPIC: Topic = Topic {
    name: "sync",
    fields: &[
        "full",
        "partial",
        "overflows",
        "since_full",
        "unreplicated_kb",
        "behind_kb",
        "buffer_kb",
        "size_kb",
        "percent",
    ],
    events: &[
        ("SyncStarted", &["replica", "master", "kind"]),
        ("SyncEnded", &["replica", "master", "kind", "outcome"]),
    ],
    capture,
};

fn capture(world: &World) -> Vec<Counters> {
    let Some(view) = world.sync() else { return Vec::new() };
    let (counts, ports) = (view.counts, world.ports());
    let kb = |bytes: u64| Value::count(bytes / 1024);
    let values = vec![
        ("full", Value::count(counts.full)),
        ("partial", Value::count(counts.partial)),
        ("overflows", Value::count(counts.overflows)),
        (
            "since_full",
            Value::millis(world.now().ms_since(counts.last_full_at.unwrap_or_default())),
        ),
        ("unreplicated_kb", kb(view.masters.iter().map(unreplicated).max().unwrap_or(0))),
    ];
    let mut all = vec![Counters { subject: None, values }];
    for master in &view.masters {
        for replica in &master.replicas {
            let mut values = vec![
                ("behind_kb", kb(master.lag_of(replica))),
                ("buffer_kb", kb(replica.buffer_bytes)),
            ];
            if let Some(last) =
                view.attempts.iter().rfind(|attempt| attempt.replica == replica.host)
            {
                values.extend([
                    ("size_kb", kb(last.bytes)),
                    ("percent", Value::count(last.percent())),
                ]);
            }
            let port = ports.get(usize::from(replica.host.0)).copied();
            all.push(Counters { subject: Some(Value::port(port)), values });
        }
    }
    all
}

fn unreplicated(master: &MasterView<'_>) -> u64 {
    master.replicas.iter().map(|replica| master.lag_of(replica)).min().unwrap_or(master.offset)
}

pub(super) fn event(event: &SyncEvent, ports: Ports<'_>) -> Option<RawEvent> {
    let kind = |is_full| Value::Word(if is_full { "full" } else { "partial" });
    match *event {
        SyncEvent::Started { master, replica, is_full, .. } => {
            Some(("SyncStarted", vec![ports.host(replica), ports.host(master), kind(is_full)]))
        }
        SyncEvent::Ended { master, replica, is_full, outcome } => {
            let outcome = Value::Word(match outcome {
                SyncOutcome::Done => "done",
                SyncOutcome::Overflow => "overflow",
                _ => "interrupted",
            });
            Some((
                "SyncEnded",
                vec![ports.host(replica), ports.host(master), kind(is_full), outcome],
            ))
        }
        _ => None,
    }
}
