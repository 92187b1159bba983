//! The results of [`crate::hashing`], for questions that arithmetic decides.

use std::sync::LazyLock;

use slotscope_core::{sim::World, slot::SLOTS};

use super::{Counters, Topic, Value};
use crate::hashing::{Heartbeat, moved_with_modulo, percent, ring_donors};

pub(super) const TOPIC: Topic = Topic { name: "hashing", fields: &FIELDS, events: &[], capture };

const FIELDS: [&str; 3] = ["modulo_moved", "ring_donors", "bitmap_percent"];

static VALUES: LazyLock<[u64; 3]> = LazyLock::new(|| {
    let heartbeat = Heartbeat::with_slots(SLOTS.into());
    [moved_with_modulo(), ring_donors(1), percent(heartbeat.bitmap, heartbeat.total())]
});

fn capture(_: &World) -> Vec<Counters> {
    let values = FIELDS.into_iter().zip(VALUES.map(Value::count)).collect();
    vec![Counters { subject: None, values }]
}
