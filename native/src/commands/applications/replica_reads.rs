//! `slotscope consistency-test --replica-reads`: writes rising numbers to masters, and reads each
//! one back from every replica.
//!
//! A replica that returns a lower number, or nothing, has given a stale read. If the master lacks
//! the number too, the write was lost, which is counted separately.

use std::time::{Duration, Instant};

use slotscope_core::{client::Value, endpoint::Addr};

use super::{
    ErrorReporter,
    client::{Client, CommandError},
};

/// Enough to reach each master of a small cluster.
const KEYS: usize = 100;
/// The keys expire, so that none remains long after Ctrl-C.
const KEY_LIFETIME: Duration = Duration::from_secs(600);
/// A new replica causes no redirection, so only a fresh slot map reveals it.
const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

/// An acknowledged write that has not been read back yet.
#[derive(Clone, Copy, Debug)]
struct Written {
    number: u64,
    at: Instant,
}

impl Written {
    fn is_missing_from(self, reply: &Value) -> bool {
        reply.as_str().and_then(|text| text.parse().ok()) < Some(self.number)
    }
}

/// The client, its last write to each key, and the totals so far.
#[derive(Debug)]
pub(super) struct ReplicaReadTest {
    client: Client,
    prefix: String,
    written: Vec<Option<Written>>,
    next: usize,
    last_number: u64,
    refreshed_at: Instant,
    read_after: Duration,
    /// How many replicas must confirm a write before it is read back.
    wait: Option<u32>,
    reads: u64,
    failed: u64,
    stale: u64,
    lost: u64,
}

impl ReplicaReadTest {
    pub(super) fn new(
        nodes: &[Addr],
        prefix: &str,
        read_after: Duration,
        wait: Option<u32>,
    ) -> Self {
        Self {
            client: Client::with_library_timeout(nodes.to_vec()),
            prefix: prefix.into(),
            written: vec![None; KEYS],
            next: 0,
            last_number: 0,
            refreshed_at: Instant::now(),
            read_after,
            wait,
            reads: 0,
            failed: 0,
            stale: 0,
            lost: 0,
        }
    }

    /// Writes the next key, and reads it back when that is due.
    pub(super) fn step(&mut self, errors: &mut ErrorReporter) {
        if self.refreshed_at.elapsed() >= REFRESH_INTERVAL {
            self.refreshed_at = Instant::now();
            self.client.forget_slots();
        }
        let key = format!("{}value:{}", self.prefix, self.next);
        if self.written[self.next].is_none() {
            match self.write(&key) {
                Ok(written) => self.written[self.next] = Some(written),
                Err(error) => self.fail(errors, format!("Writing: {error}")),
            }
        }
        let due = self.written[self.next].take_if(|it| it.at.elapsed() >= self.read_after);
        // If this process was suspended, the key may have expired.
        if let Some(written) = due.filter(|it| it.at.elapsed() < KEY_LIFETIME / 2) {
            self.read_back(&key, written, errors);
        }
        self.next = (self.next + 1) % KEYS;
    }

    /// `925 replica reads (0 err) | 14 stale | 2 lost | `
    pub(super) fn totals(&self) -> String {
        let Self { reads, failed, stale, lost, .. } = self;
        let lost = if *lost > 0 { format!("{lost} lost | ") } else { String::new() };
        format!("{reads} replica reads ({failed} err) | {stale} stale | {lost}")
    }

    fn write(&mut self, key: &str) -> Result<Written, CommandError> {
        self.last_number += 1;
        let (value, seconds) = (self.last_number.to_string(), KEY_LIFETIME.as_secs().to_string());
        self.client.write(&["SET", key, &value, "EX", &seconds], self.wait)?;
        Ok(Written { number: self.last_number, at: Instant::now() })
    }

    fn read_back(&mut self, key: &str, written: Written, errors: &mut ErrorReporter) {
        let replicas = match self.client.replicas_of(key) {
            Ok(replicas) => replicas,
            Err(error) => return self.fail(errors, format!("Reading: {error}")),
        };
        let mut behind = Vec::new();
        for replica in replicas {
            match self.client.get_from_replica(replica, key) {
                Ok(reply) => {
                    self.reads += 1;
                    behind.extend(written.is_missing_from(&reply).then_some(replica));
                }
                Err(error) => self.fail(errors, format!("Reading: {error}")),
            }
        }
        if behind.is_empty() {
            return;
        }
        if self.client.ask(&["GET", key]).is_ok_and(|reply| written.is_missing_from(&reply)) {
            self.lost += 1;
            return;
        }
        for replica in behind {
            self.stale += 1;
            errors.print(format!("Stale read: {replica} is missing an acknowledged write."));
        }
    }

    fn fail(&mut self, errors: &mut ErrorReporter, line: String) {
        self.failed += 1;
        errors.report(line);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lower_number_or_no_value_is_stale() {
        let written = Written { number: 10, at: Instant::now() };
        let replies = [Value::Null, Value::Bulk(b"9".into()), Value::Bulk(b"10".into())];
        assert_eq!(replies.map(|reply| written.is_missing_from(&reply)), [true, true, false]);
    }
}
