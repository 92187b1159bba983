//! The application that sends the reads.
//!
//! It sends at a fixed rate, whether or not the servers keep up, as many independent users would.
//! Keys are taken in turn and not at random, so that one second is enough to measure the shares.

use alloc::{
    collections::BTreeMap,
    string::{String, ToString as _},
};

use super::{
    LoadOption, LoadSource,
    counts::Counter,
    options::{Settings, key_name},
};
use crate::{
    client::Value,
    sim::apps::{Context, Request, Response, Target},
    slot::key_slot,
    time::Instant,
};

/// The reads of this much time leave together, which saves most of the simulator's events.
const TICK_MS: u64 = 20;

/// The time between two reads of the big key.
const BIG_READ_INTERVAL_MS: u64 = 1000;

/// The value of a new hot key.
const FIRST_VALUE: &str = "100";

/// A longer value of the hot key is cut to this many bytes, since the counts keep it.
const VALUE_LEN_MAX: usize = 64;

/// An unanswered request.
#[derive(Clone, Debug)]
enum Pending {
    Read(String),
    HotRead(String),
    Write,
}

/// The hot key in the local cache.
#[derive(Clone, Debug)]
pub(super) struct Cached {
    pub value: Option<String>,
    pub until: Instant,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LoadApp {
    pub settings: Settings,
    pub counter: Counter,
    cached: Option<Cached>,
    /// The value that new copies get: the last one that was read or written.
    value: Option<String>,
    pending: BTreeMap<u64, Pending>,
    next_tag: u64,
    /// Thousandths of a read that are due.
    reads_due: u64,
    /// Hundredths of a read of the hot key that are due.
    hot_due: u64,
    next_key: u64,
    next_copy: u64,
    next_big_read: Instant,
}

impl LoadApp {
    pub fn configure(&mut self, cx: &mut Context<'_, '_>, options: &[LoadOption]) {
        let before = self.settings.clone();
        options.iter().for_each(|option| self.settings.apply(option));
        self.counter.restart(cx.now());
        let is_new_key = self.settings.hot != before.hot;
        if is_new_key {
            self.value = None;
        }
        if is_new_key || self.settings.cache_ms != before.cache_ms {
            self.cached = None;
        }
        if self.settings.copies != before.copies {
            self.set_copies(cx, &[]);
        } else if self.settings.share > 0 && (is_new_key || before.share == 0) {
            self.set_copies(cx, &["NX"]);
        }
    }

    /// Sets all copies of the hot key. The application knows of this write, so it drops its cache.
    pub fn write(&mut self, cx: &mut Context<'_, '_>, value: u64) {
        self.value = Some(value.to_string());
        self.cached = None;
        self.set_copies(cx, &[]);
    }

    /// The entry of the local cache, unless it has expired.
    pub fn cached(&self, now: Instant) -> Option<&Cached> {
        self.cached.as_ref().filter(|cached| now < cached.until)
    }

    pub fn tick(&mut self, cx: &mut Context<'_, '_>) {
        cx.set_timer(0, TICK_MS);
        self.counter.advance(cx.now());
        self.reads_due += self.settings.rate * TICK_MS;
        for _ in 0..self.reads_due / 1000 {
            self.hot_due += self.settings.share;
            if self.hot_due >= 100 {
                self.hot_due -= 100;
                self.read_hot_key(cx);
            } else {
                let key = key_name(&self.settings.name, self.next_key % self.settings.keys);
                self.next_key += 1;
                self.send(cx, self.read("GET", &key), Pending::Read(key));
            }
        }
        self.reads_due %= 1000;
        if cx.now() >= self.next_big_read
            && let Some(key) = self.settings.big.clone()
        {
            self.next_big_read = cx.now().plus_ms(BIG_READ_INTERVAL_MS);
            self.send(cx, self.read("SMEMBERS", &key), Pending::Read(key));
        }
    }

    pub fn on_response(&mut self, now: Instant, response: Response) {
        let Response { tag, server, sent_at, result, .. } = response;
        let Some(pending) = self.pending.remove(&tag) else { return };
        let reply = result.ok().filter(|reply| !matches!(reply, Value::Error(_)));
        if reply.is_none() {
            self.counter.count_error();
        }
        let key = match pending {
            Pending::Write => return,
            Pending::Read(key) => key,
            Pending::HotRead(key) => {
                if let Some(reply) = &reply {
                    self.on_hot_value(now, reply);
                }
                key
            }
        };
        if reply.is_some_and(|reply| reply == Value::Null || reply.as_array() == Some(&[])) {
            self.counter.count_miss();
        }
        self.counter.count_read(server, key, sent_at, now);
    }

    fn on_hot_value(&mut self, now: Instant, reply: &Value) {
        let value = if let Value::Bulk(bytes) = reply {
            let text = String::from_utf8_lossy(bytes.get(..VALUE_LEN_MAX).unwrap_or(bytes));
            Some(self.value.insert(text.into_owned()).clone())
        } else {
            None
        };
        self.counter.count_hot_value(value.clone());
        self.cached = self.settings.cache_ms.map(|ms| Cached { value, until: now.plus_ms(ms) });
    }

    fn read_hot_key(&mut self, cx: &mut Context<'_, '_>) {
        if let Some(cached) = self.cached(cx.now()) {
            return self.counter.count_cache_hit(cached.value.clone());
        }
        let key = self.settings.copy_name(self.next_copy % self.settings.copies);
        self.next_copy += 1;
        self.send(cx, self.read("GET", &key), Pending::HotRead(key));
    }

    fn set_copies(&mut self, cx: &mut Context<'_, '_>, flags: &[&str]) {
        for copy in 0..self.settings.copies {
            let key = self.settings.copy_name(copy);
            let set = ["SET", &key, self.value.as_deref().unwrap_or(FIRST_VALUE)];
            let target = Target::Master(key_slot(key.as_bytes()));
            let request = Request::new(target, &[&set[..], flags].concat());
            self.send(cx, request, Pending::Write);
        }
    }

    fn read(&self, command: &str, key: &str) -> Request {
        let slot = key_slot(key.as_bytes());
        let target = match self.settings.source {
            LoadSource::Masters => Target::Master(slot),
            LoadSource::Replicas => Target::Replicas(slot),
            LoadSource::Both => Target::Shard(slot),
        };
        Request::new(target, &[command, key])
    }

    fn send(&mut self, cx: &mut Context<'_, '_>, request: Request, pending: Pending) {
        self.next_tag += 1;
        self.pending.insert(self.next_tag, pending);
        cx.send(self.next_tag, request);
    }
}
