//! The counters and events of pipeline applications.
//!
//! ```text
//! L: pipeline.done == 2          also `batches`, `refused`, `unknown` and `waiting`
//! L: pipeline("P").exact == 3    the counters that rose once for each batch
//! L: pipeline.excess > 0         by how much the counters are too high
//! L: pipeline.found == 300       the keys that SCAN returned; `scanned` counts the complete scans
//! T: saw BatchResult{key:"foo", result:refused, code:"CROSSSLOT"}      (or done, or unknown)
//! T: saw ScanEnded{node:7000}
//! ```

use slotscope_core::sim::{
    World,
    apps::pipeline::{CommandOutcome, CounterView, PipelineEvent, PipelineView, ScanStatus},
};

use super::{Counters, Ports, RawEvent, Topic, Value};

pub(super) const TOPIC: Topic = Topic {
    name: "pipeline",
    fields: &[
        "batches", "done", "refused", "unknown", "waiting", "exact", "excess", "found", "scanned",
    ],
    events: &[
        ("BatchResult", &["app", "node", "key", "result", "code"]),
        ("ScanEnded", &["app", "node", "found"]),
    ],
    capture,
};

fn capture(world: &World) -> Vec<Counters> {
    let apps = world.pipelines();
    let each = apps
        .iter()
        .map(|app| totals(Some(Value::Text(app.name.clone())), core::slice::from_ref(app)));
    each.chain([totals(None, &apps)]).collect()
}

fn totals(subject: Option<Value>, apps: &[PipelineView]) -> Counters {
    let counts = || apps.iter().map(|app| app.counts);
    let counters = || apps.iter().flat_map(|app| &app.counters);
    let scans = || apps.iter().flat_map(|app| &app.scans);
    let outcomes = apps.iter().filter_map(|app| app.history.last()).flat_map(|it| &it.outcomes);
    let values = vec![
        ("batches", sum(counts().map(|it| it.batches))),
        ("done", sum(counts().map(|it| it.done))),
        ("refused", sum(counts().map(|it| it.refused))),
        ("unknown", sum(counts().map(|it| it.unknown))),
        ("waiting", sum(outcomes.map(|it| *it == CommandOutcome::Waiting))),
        ("exact", sum(counters().map(|it| it.value == Some(it.expected)))),
        ("excess", sum(counters().map(CounterView::excess))),
        ("found", sum(scans().map(|it| it.found))),
        ("scanned", sum(scans().map(|it| it.status == ScanStatus::Complete))),
    ];
    Counters { subject, values }
}

fn sum(numbers: impl Iterator<Item = impl Into<u64>>) -> Value {
    Value::count(numbers.map(Into::into).fold(0, u64::saturating_add))
}

pub(super) fn event(event: &PipelineEvent, ports: Ports<'_>) -> Option<RawEvent> {
    let text = |text: &str| Value::Text(text.into());
    Some(match event {
        PipelineEvent::Result { app, key, server, outcome } => {
            let (result, code) = match outcome {
                CommandOutcome::Done(_) => ("done", ""),
                CommandOutcome::Refused(code) => ("refused", code.as_deref().unwrap_or_default()),
                _ => ("unknown", ""),
            };
            (
                "BatchResult",
                vec![text(app), ports.host(*server), text(key), Value::Word(result), text(code)],
            )
        }
        PipelineEvent::ScanEnded { app, scan } => {
            ("ScanEnded", vec![text(app), ports.host(scan.server), Value::count(scan.found)])
        }
        _ => return None,
    })
}
