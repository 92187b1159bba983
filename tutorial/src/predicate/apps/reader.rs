//! The counters and events of readers.
//!
//! ```text
//! L: reader.stale == 0              L: reader("R").reads >= 3
//! T: saw Read{node:7005, value:"v1", result:stale}       (or result:current; a missing key is "nil")
//! T: saw ReaderWrote{value:"v2"}    T: saw ReaderWaited{replicas:1}
//! T: saw ReaderError{code:"MASTERDOWN"}                  (without a reply, the code is empty)
//! ```

use slotscope_core::sim::{
    World,
    apps::reader::{ReaderCounts, ReaderEvent, ReaderOutcome, ReaderView},
};

use super::{Counters, Ports, RawEvent, Topic, Value};

pub(super) const TOPIC: Topic = Topic {
    name: "reader",
    fields: &["writes", "reads", "stale", "backwards", "errors"],
    events: &[
        ("Read", &["app", "node", "value", "result"]),
        ("ReaderWrote", &["app", "node", "value"]),
        ("ReaderWaited", &["app", "node", "replicas"]),
        ("ReaderError", &["app", "node", "code"]),
    ],
    capture,
};

fn capture(world: &World) -> Vec<Counters> {
    let readers = world.readers();
    let each = readers.iter().map(|reader| {
        totals(Some(Value::Text(reader.name.clone())), core::slice::from_ref(reader))
    });
    each.chain([totals(None, &readers)]).collect()
}

fn totals(subject: Option<Value>, readers: &[ReaderView]) -> Counters {
    let sum = |count: fn(ReaderCounts) -> u64| {
        Value::count(readers.iter().map(|reader| count(reader.counts)).sum())
    };
    let values = vec![
        ("writes", sum(|counts| counts.writes)),
        ("reads", sum(|counts| counts.reads)),
        ("stale", sum(|counts| counts.stale)),
        ("backwards", sum(|counts| counts.backwards)),
        ("errors", sum(|counts| counts.errors)),
    ];
    Counters { subject, values }
}

pub(super) fn event(event: &ReaderEvent, ports: Ports<'_>) -> Option<RawEvent> {
    let (app, node) = (Value::Text(event.app.clone()), ports.host(event.step.server));
    Some(match &event.step.outcome {
        ReaderOutcome::Read { value, is_stale } => {
            let value = Value::Text(value.as_deref().unwrap_or("nil").into());
            let result = Value::Word(if *is_stale { "stale" } else { "current" });
            ("Read", vec![app, node, value, result])
        }
        ReaderOutcome::Written { version } => {
            ("ReaderWrote", vec![app, node, Value::Text(format!("v{version}"))])
        }
        ReaderOutcome::Confirmed { replicas, .. } => {
            ("ReaderWaited", vec![app, node, Value::Int(i64::from(*replicas))])
        }
        ReaderOutcome::Rejected { code } => {
            ("ReaderError", vec![app, node, Value::Text(code.clone())])
        }
        ReaderOutcome::Failed(_) => ("ReaderError", vec![app, node, Value::Text(String::new())]),
        _ => return None,
    })
}
