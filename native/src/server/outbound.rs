//! The output buffer of a connection.
//!
//! All senders append here, and only the connection's task writes to the socket. This preserves
//! order, and batches many replies into one write.

use std::{
    cell::{Cell, RefCell},
    future, io,
    task::{Poll, Waker},
    time::{Duration, Instant},
};

use slotscope_core::config::BufferLimit;
use tokio::sync::Notify;

use crate::platform::net::Writer;

/// A buffer larger than this is freed once it is empty.
const KEEP_BYTES: usize = 64 << 10;

/// A snapshot pauses while more than this is buffered.
const LOW_WATER_BYTES: usize = 256 << 10;

/// How long a closing connection may take to flush. A client that never reads would stay forever.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(10);

/// How to close a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CloseMode {
    /// After the buffer is sent.
    Flushed,
    /// Immediately, discarding the buffer.
    Now,
}

/// The unsent bytes of one connection.
#[derive(Debug, Default)]
pub(super) struct Outbound {
    bytes: RefCell<Vec<u8>>,
    /// How many bytes at the front are sent already.
    sent: Cell<usize>,
    close_mode: Cell<Option<CloseMode>>,
    /// The deadline for flushing after a close request.
    close_deadline: Cell<Option<Instant>>,
    /// Whether the connection's task has a pending wake-up.
    has_changed: Cell<bool>,
    /// The waker of that task. A `Notify` would have to be registered again for each request.
    waker: RefCell<Option<Waker>>,
    drained: Notify,
    /// Wakes the task that streams a snapshot.
    has_capacity: Notify,
    soft_since: Cell<Option<Instant>>,
    /// The buffered bytes that belong to a snapshot, and are exempt from limits. `None` before the
    /// first snapshot.
    snapshot: Cell<Option<usize>>,
    /// The client's last command has no reply yet, so its later requests wait.
    pub(super) is_blocked: Cell<bool>,
    /// The connection has buffered input that is not answered yet.
    pub(super) has_unread: Cell<bool>,
}

impl Outbound {
    /// Appends, and wakes the writer.
    pub(super) fn push(&self, bytes: &[u8]) {
        if !bytes.is_empty() {
            self.bytes.borrow_mut().extend_from_slice(bytes);
            self.wake();
        }
    }

    /// Appends a replica's initial payload, which is exempt from limits. Only the first call does
    /// so: later ones return false.
    pub(super) fn push_snapshot(&self, bytes: &[u8]) -> bool {
        if self.snapshot.get().is_some() {
            return false;
        }
        self.snapshot.set(Some(self.pending() + bytes.len()));
        self.push(bytes);
        true
    }

    /// Appends a chunk of a snapshot, which is exempt from limits.
    pub(super) fn push_snapshot_chunk(&self, bytes: &[u8]) {
        let before = self.snapshot.get().unwrap_or_else(|| self.pending());
        self.snapshot.set(Some(before + bytes.len()));
        self.push(bytes);
    }

    /// Resolves when the buffer is low or the connection is closing. Only one task may wait.
    pub(super) async fn wait_for_capacity(&self) {
        while self.pending() > LOW_WATER_BYTES && !self.is_closing() {
            self.has_capacity.notified().await;
        }
    }

    /// Appends without waking: for the connection's own task, which writes next anyway.
    pub(super) fn append(&self, bytes: &[u8]) {
        self.bytes.borrow_mut().extend_from_slice(bytes);
    }

    /// Resolves when the buffer is empty or discarded.
    pub(super) async fn drained(&self) {
        while self.pending() > 0 && self.close_mode.get() != Some(CloseMode::Now) {
            self.drained.notified().await;
        }
    }

    /// Bytes not yet sent.
    pub(super) fn pending(&self) -> usize {
        self.bytes.borrow().len() - self.sent.get()
    }

    /// Requests a close. [`CloseMode::Now`] overrides a flushing close.
    pub(super) fn close(&self, close_mode: CloseMode) {
        if self.close_mode.get() != Some(CloseMode::Now) {
            self.close_mode.set(Some(close_mode));
            self.close_deadline.set(
                self.close_deadline.get().or_else(|| Instant::now().checked_add(CLOSE_TIMEOUT)),
            );
        }
        self.wake();
        self.drained.notify_one();
        self.has_capacity.notify_one();
    }

    /// Whether the connection's task has nothing more to do.
    pub(super) fn is_closed(&self) -> bool {
        match self.close_mode.get() {
            None => false,
            Some(CloseMode::Flushed) => self.pending() == 0,
            Some(CloseMode::Now) => true,
        }
    }

    /// Whether a close was requested. No more requests are read then.
    pub(super) fn is_closing(&self) -> bool {
        self.close_mode.get().is_some()
    }

    /// Resolves when the deadline for closing has passed.
    pub(super) async fn close_timed_out(&self) {
        match self.close_deadline.get() {
            Some(deadline) => tokio::time::sleep_until(deadline.into()).await,
            None => future::pending().await,
        }
    }

    /// Wakes the connection's task, with nothing to send.
    pub(super) fn wake(&self) {
        self.has_changed.set(true);
        if let Some(waker) = self.waker.borrow_mut().take() {
            waker.wake();
        }
    }

    /// Resolves after an append or a close request. Only one task may wait.
    pub(super) async fn changed(&self) {
        future::poll_fn(|context| {
            if self.has_changed.replace(false) {
                return Poll::Ready(());
            }
            let mut waker = self.waker.borrow_mut();
            if !waker.as_ref().is_some_and(|known| known.will_wake(context.waker())) {
                *waker = Some(context.waker().clone());
            }
            Poll::Pending
        })
        .await;
    }

    /// Writes as much as the socket accepts, unless the buffer is to be discarded.
    pub(super) fn write_to(&self, stream: &impl Writer) -> io::Result<()> {
        if self.close_mode.get() == Some(CloseMode::Now) {
            return Ok(());
        }
        let mut bytes = self.bytes.borrow_mut();
        let mut sent = self.sent.get();
        while sent < bytes.len() {
            match stream.try_write(&bytes[sent..]) {
                Ok(0) => return Err(io::ErrorKind::WriteZero.into()),
                Ok(n) => {
                    sent += n;
                    self.snapshot.set(self.snapshot.get().map(|left| left.saturating_sub(n)));
                }
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => break,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        if bytes.len() - sent <= LOW_WATER_BYTES {
            self.has_capacity.notify_one();
        }
        if sent == bytes.len() {
            sent = 0;
            bytes.clear();
            self.drained.notify_one();
            if bytes.capacity() > KEEP_BYTES {
                *bytes = Vec::new();
            }
        } else if sent > KEEP_BYTES && sent > bytes.len() / 2 {
            // A slow reader that keeps moving must not make the buffer grow without end.
            bytes.drain(..sent);
            sent = 0;
        }
        self.sent.set(sent);
        Ok(())
    }

    /// Whether the buffer is above the hard limit, or has been above the soft limit for too long.
    pub(super) fn exceeds(&self, limit: BufferLimit) -> bool {
        let snapshot = self.snapshot.get().unwrap_or(0);
        let pending = self.pending().saturating_sub(snapshot) as u64;
        if limit.hard != 0 && pending > limit.hard {
            return true;
        }
        if limit.soft == 0 || pending <= limit.soft {
            self.soft_since.set(None);
            return false;
        }
        let since = self.soft_since.get().unwrap_or_else(Instant::now);
        self.soft_since.set(Some(since));
        since.elapsed() > Duration::from_secs(limit.soft_s)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_are_those_of_the_class() {
        let out = Outbound::default();
        out.push(&[0; 100]);
        assert!(!out.exceeds(BufferLimit::default()), "0 is no limit");
        assert!(!out.exceeds(BufferLimit { hard: 100, soft: 0, soft_s: 0 }));
        assert!(out.exceeds(BufferLimit { hard: 99, soft: 0, soft_s: 0 }));
        assert!(!out.exceeds(BufferLimit { hard: 0, soft: 50, soft_s: 60 }));
        out.soft_since.set(Instant::now().checked_sub(Duration::from_secs(61)));
        assert!(out.exceeds(BufferLimit { hard: 0, soft: 50, soft_s: 60 }));
    }

    #[test]
    fn a_snapshot_is_not_counted_and_what_follows_is() {
        let out = Outbound::default();
        let limit = BufferLimit { hard: 100, soft: 0, soft_s: 0 };
        assert!(out.push_snapshot(&[0; 5000]));
        assert!(!out.exceeds(limit));
        out.push(&[0; 100]);
        assert!(!out.exceeds(limit));
        assert!(!out.push_snapshot(&[0; 5000]), "once");
        out.push(&[0; 1]);
        assert!(out.exceeds(limit));
    }

    #[test]
    fn an_immediate_close_overrides_a_flushing_one() {
        let out = Outbound::default();
        out.push(b"x");
        out.close(CloseMode::Flushed);
        assert!(out.is_closing() && !out.is_closed());
        out.close(CloseMode::Now);
        out.close(CloseMode::Flushed);
        assert!(out.is_closed());
    }
}
